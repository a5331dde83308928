var w,ct,On,W,Ue,Le,dt,ke,mt,qe,Fe,pt,fe=Symbol.for("pv"),De={},Pe=[],In=/^m(i|n|o|s|text|space)$/,ft=Array.isArray,_t=Pe.slice,J=Object.assign;function G(e){e&&
e.parentNode&&e.remove()}function xe(e,t,n,r,i){var s={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:fe,__v:i||++ct,__i:-1,__u:0};return!i&&w.vnode&&w.
vnode(s),s}function T(e){return e.children}function Ce(e,t){this.props=e,this.context=t,this.__g=0}function X(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&X(e.__,e.__i+1)}function He(e){(8&e.__g||(e.__g|=8,W.push(e),Le++))&&Ue==w.
debounceRendering||((Ue=w.debounceRendering)||queueMicrotask)(ht)}function ht(){try{for(var e,t,n,r,i,s,a,u=1;W.length;)if(w.__k&&w.__k(),W.length>u&&W.sort(dt),
e=W.shift(),u=W.length,e&&8&e.__g&&(i=e.__P)&&(r=(t=e.__v).__e,s=[],a=[],(n=J({constructor:fe},t)).__v=t.__v+1,w.vnode&&w.vnode(n),Ze(i,n,t,e.__n,i.namespaceURI,
32&t.__u?[r]:null,s,r||X(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,vt(s,n,a),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(
function(c){return c&&(n.__e=c.__e)})}finally{(Le=W.length)&&(Ue||queueMicrotask)(ht)}}function gt(e,t,n,r,i,s,a,u,c,l,m){var h,_,d,p,S,y,b,f=r.__k||Pe;for(ft(t)||
(t=[t]),c=An(n,t,f,c,y=t.length),h=0;h<y;h++)(d=n.__k[h])!=null&&(_=~d.__i&&f[d.__i]||De,d.__i=h,b=Ze(e,d,_,i,s,a,u,c,l,m),p=d.__e,(_.ref!=d.ref||8&_.__u)&&(_.ref&&
ze(_.ref,null,d,_),d.ref&&m.push(d.ref,d.__c||p,d)),S=S||p,!(4&d.__u)||d.__v&&c&&c==_.__e&&typeof d.type=="function"?typeof d.type=="function"&&b!==void 0?c=b:p&&
(c=p.nextSibling):c=yt(d,c,e,!_.__v),_.__&&(_.__=_.__e=null),d.__u&=-21);return n.__e=S,c}function An(e,t,n,r,i){var s,a,u,c,l,m,h,_,d,p=n.length,S=p,y=0,b=0,f=e.
__k=Array(i);for(s=0;s<i;s++)(a=t[s])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=f[s]=xe(null,a):ft(a)?a=f[s]=
xe(T,{children:a}):a.constructor===fe&&a.__b?a=f[s]=xe(a.type,a.props,a.key,a.ref,a.__v):f[s]=a,c=s+y,a.__=e,a.__b=e.__b+1,u=null,~(l=a.__i=En(a,n,c,S))&&(S--,(u=
n[l])&&(u.__u|=2)),u&&u.__v?(a.__u|=16,l==c-1?y--:l==c+1?y++:l!=c&&(l>c?y--:y++,b=1)):(~l||(i>p?y--:i<p&&y++),typeof a.type!="function"&&(a.__u|=4))):f[s]=null;
if(b){for(m=[],h=[],s=0;s<i;s++)if((a=f[s])&&16&a.__u){for(y=0,_=m.length;y<_;)m[d=y+_>>1]<a.__i?y=d+1:_=d;m[y]=a.__i,h[s]=y+1}for(y=m.length;s--;)h[s]&&(h[s]==
y?y--:f[s].__u|=4)}if(S)for(s=0;s<p;s++)!(u=n[s])||2&u.__u||(u.__e==r&&(r=X(u)),je(u,u));return r}function yt(e,t,n,r){var i,s,a,u,c;if(typeof e.type=="function"){
if(e.props.__P)return t;if(i=e.__k)for(s=0;s<i.length;s++)(a=i[s])&&(a.__=e,t=yt(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=X(e))&&!t.parentNode&&(t=null),u=e.
__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;for(u!=c&&(!r&&n.moveBefore&&u.parentNode?n.moveBefore(u,t):n.insertBefore(u,t||null)),t=u;(t=t&&t.nextSibling)&&t.nodeType==
8&&!t.data.startsWith("$s"););return t}function En(e,t,n,r){var i,s=e.key,a=e.type,u=t[n],c=u&&!(2&u.__u);if(u===null&&s==null||c&&s==u.key&&a==u.type)return n;if(r>(c?1:0)){for(i=n-1;i>=0;i--)if((u=
t[i])&&!(2&u.__u)&&s==u.key&&a==u.type)return i;for(i=n+1;i<t.length;i++)if((u=t[i])&&!(2&u.__u)&&s==u.key&&a==u.type)return i}return-1}function lt(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Se(e,t,n,r,i){var s,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof r=="string"&&(e.style.
cssText=r=""),r)for(t in r)n&&t in n||lt(e.style,t);if(n)for(t in n)r&&n[t]===r[t]||lt(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof r=="function"||(a=Fe[t]||(Fe[t]=Nn(t)),(e.__a||(e.__a={}))[t]=qe,s=t!=(t=t.replace(mt,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,s):e.removeEventListener(t,a,s));else{if(i=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Nn(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[ke]==null)t[ke]=qe++;else if(t[ke]<this.__a[e])return;return n(w.event?w.event(t):t)}}}function Ze(e,t,n,r,i,s,a,u,c,l){var m,h,
_,d,p,S,y,b,f,k,v,K,me,Te,q,pe,j,Y,Z=t.type;if(t.constructor!==fe)return null;128&n.__u&&(c=32&n.__u,m=n.__c.__z)&&(t.__u|=c,h=s=[],m.nodeType==8?u=Re(m,s):s.push(
m),u=s[0]||u),(m=w.__b)&&m(t);e:if(typeof Z=="function"){_=a.length;try{if(b=t.props,f=(m=Z.prototype)&&m.render,k=(m=Z.contextType)&&r[m.__c],v=m?k?k.props.value:
m.__:r,(d=n.__c)?(t.__c=d,2&d.__g&&(d.__g|=1)):(f?t.__c=d=new Z(b,v):(t.__c=d=new Ce(b,v),d.constructor=Z,d.render=Mn),k&&k.sub(d),d.state||(d.state={}),d.__n=r,
d.__g|=8,d.__h=[],d.__k=[]),f&&(d.__s||(d.__s=d.state),Z.getDerivedStateFromProps&&(d.__s==d.state&&(d.__s=J({},d.__s)),J(d.__s,Z.getDerivedStateFromProps(b,d.__s)))),
p=d.props,S=d.state,d.__v=t,n.__c){if(b!==p&&f&&!Z.getDerivedStateFromProps&&d.componentWillReceiveProps&&d.componentWillReceiveProps(b,v),t.__v==n.__v&&!(8&d.__g)||
!(4&d.__g)&&d.shouldComponentUpdate&&d.shouldComponentUpdate(b,d.__s,v)===!1){t.__v!=n.__v&&(d.props=b,d.state=d.__s,d.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(
function($){$&&($.__=t)}),Pe.push.apply(d.__h,d.__k),d.__k=[],d.__h.length&&a.push(d),u=X(n);break e}d.componentWillUpdate&&d.componentWillUpdate(b,d.__s,v),f&&
d.componentDidUpdate&&d.__h.push(function(){d.componentDidUpdate(p,S,y)})}else f&&!Z.getDerivedStateFromProps&&d.componentWillMount&&d.componentWillMount(),f&&d.
componentDidMount&&d.__h.push(d.componentDidMount);d.context=v,d.props=b,d.__P=e,d.__g&=-5,K=w.__r,me=f?1:25;do d.__g&=-9,K&&K(t),m=d.render(d.props,d.state=d.__s,
d.context);while(8&d.__g&&--me);f&&(Pe.push.apply(d.__h,d.__k),d.__k=[]),d.state=d.__s,d.getChildContext&&(r=J({},r,d.getChildContext())),f&&n.__c&&d.getSnapshotBeforeUpdate&&
(y=d.getSnapshotBeforeUpdate(p,S)),Te=m&&m.type===T&&m.key==null?m.props.children:m,b.__P&&(m=u,i=(e=b.__P).namespaceURI,c=s=null,n.props&&n.props.__P!=e&&(n.__k.
some(function($){$&&je($,$)}),n.__k=null),u=n.__k&&X(n,0)),u=gt(e,Te,t,n,r,i,s,a,u,c,l),b.__P&&(t.__e=null,u=m),t.__u&=-161,h&&h.some(G),d.__h.length&&a.push(d),
1&d.__g&&(d.__g&=-4)}catch($){if(a.length=_,t.__v=null,c||s)if($&&$.then){if(t.__u|=128|c,s){for(~(j=s.indexOf(u||void 0))||(j=s.length);(Y=s[j-1])&&Y.nodeType==
8;)j--;for(;j<s.length;j++)if(Y=s[j])if(s[j]=null,q){if(Y==pe)break}else{if(Y.nodeType!=8)break;Y.data.startsWith("$s")&&(pe=Re(q=Y))}}if(!q){for(;u&&u.nodeType==
8&&u.nextSibling;)u=u.nextSibling;q=u}(m=Re(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,u=m):t.__e=u,u=u&&u.nextSibling}else s&&s.some(G);else t.__e=n.__e;t.__k||(t.__k=
n.__k||[]),t.__k.some(function(ut){ut&&(ut.__=t)}),$&&$.then||bt(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),w.__e($,t,n)}}else u=t.__e=$n(n.__e,t,n,r,i,s,a,c,l,e);
return(m=w.diffed)&&m(t),u}function Re(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$\
s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function bt(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(bt))}function vt(e,t,n){for(var r=0;r<
n.length;)ze(n[r++],n[r++],n[r++]);w.__c&&w.__c(t,e),e.some(function(i){try{e=i.__h,i.__h=[],e.some(function(s){s.call(i)})}catch(s){w.__e(s,i.__v)}})}function $n(e,t,n,r,i,s,a,u,c,l){
var m,h,_,d,p,S,y,b,f=n.props||De,k=t.props,v=t.type;if(v=="svg"?i="http://www.w3.org/2000/svg":v=="math"?i="http://www.w3.org/1998/Math/MathML":i||(i="http://w\
ww.w3.org/1999/xhtml"),s){for(m=0;m<s.length;m++)if((p=s[m])&&(v?p.localName==v:p.nodeType==3)){e=p,s[m]=null;break}}if(!e){if(b=l.ownerDocument||document,!v)return b.
createTextNode(k);e=b.createElementNS(i,v,k.is?k:l),u&&(w.__m&&w.__m(t,s),u=!1),s=null}if(v){if(l=v=="template"&&e.content||e,s=v=="textarea"&&k.defaultValue!=null?
null:s&&_t.call(l.childNodes),!u&&s)for(f={},m=0;m<e.attributes.length;m++)f[(p=e.attributes[m]).name]=p.value;for(m in f)p=f[m],m=="dangerouslySetInnerHTML"?_=
p:m=="children"||m in k||m=="value"&&"defaultValue"in k||m=="checked"&&"defaultChecked"in k||Se(e,m,null,p,i);for(m in k)p=k[m],m=="children"?d=p:m=="dangerousl\
ySetInnerHTML"?h=p:m=="value"?S=p:m=="checked"?y=p:u&&typeof p!="function"||f[m]===p||Se(e,m,p,f[m],i);h?(u||_&&(h.__html==_.__html||h.__html==e.innerHTML)||(e.
innerHTML=h.__html),t.__k=[]):(_&&(e.textContent=""),(v=="foreignObject"||i=="http://www.w3.org/1998/Math/MathML"&&In.test(v))&&(i="http://www.w3.org/1999/xhtml"),
gt(l,d,t,n,r,i,s,a,s?s[0]:n.__k&&X(n,0),u,c),s&&s.some(G)),u&&v!="textarea"||(m="value",v=="progress"&&S==null?e.removeAttribute(m):S==null||S===e[m]&&(v!="prog\
ress"||S)||Se(e,m,S,f[m],i),m="checked",y!=null&&y!=e[m]&&Se(e,m,y,f[m],i))}else f===k||u&&e.data==k||(e.data=k);return e}function ze(e,t,n,r){try{typeof e=="fu\
nction"?t?t.__x=e(t)||1:r&&(r=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(i){w.__e(i,n)}}function je(e,t,n){var r,
i,s,a;if(w.unmount&&w.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||ze(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(u){
w.__e(u,t)}r.__P=r.__n=null}if(r=e.__k)for(a=0;a<r.length;a++)r[a]&&je(r[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((r=e.__c)&&(r=r.__z)&&(i=Re(r,s=[]))&&
(r==e.__e&&s.some(G),G(i),G(r)),G(e.__e)),e.__e=e.__c=e.__=null}function Mn(e,t,n){return this.constructor(e,n)}function wt(e,t){var n,r,i,s;w.__&&w.__(e,t),t.nodeType==
9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=xe(T,{children:[e]}),i=[],s=[],Ze(t,t.__k,r||De,De,t.namespaceURI,r?null:t.firstChild?_t.call(t.childNodes):
null,i,r?r.__e:t.firstChild,n,s),vt(i,t.__k,s),t.__k.props.children=null}function Tt(e){function t(n){var r,i;return this.getChildContext||(r=new Set,(i={})[t.__c]=this,this.getChildContext=function(){return i},this.shouldComponentUpdate=
function(s){this.props.value!=s.value&&r.forEach(function(a){a.__g|=4,He(a)})},this.sub=function(s){r.add(s);var a=s.componentWillUnmount;s.componentWillUnmount=
function(){r.delete(s),a&&a.call(s)}}),n.children}return t.__c="__cC"+pt++,t.__=e,t.Provider=(t.Consumer=function(n,r){return n.children(r)}).contextType=t,t}w={__e:function(e,t,n,r){for(var i,s,a;t=t.__;)if((i=t.__c)&&(t=i.__v)&&!(1&i.__g)){i.__g|=4;try{if((a=(s=i.constructor)&&s.getDerivedStateFromError)&&i.setState(
s.getDerivedStateFromError(e)),i.componentDidCatch&&(i.componentDidCatch(e,r||{}),a=1),a&&8&i.__g)return void(i.__g|=2)}catch(u){e=u}}throw Le=0,e}},ct=0,On=function(e){
return e!=null&&e.constructor===fe},Ce.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=J({},this.state)),typeof e=="function"&&(e=
e(J({},n),this.props)),e&&(J(n,e),this.__v&&(t&&this.__k.push(t),He(this)))},Ce.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),He(
this))},Ce.prototype.render=T,W=[],Le=0,dt=function(e,t){return e.__v.__b-t.__v.__b},ke=Symbol(),mt=/(PointerCapture)$|Capture$/i,qe=0,Fe={},pt=0;var Pt,D,St,We=Object.is,Oe=0,Ot=[],Ie=[],L=w,kt=L.__r,xt=L.diffed,Ct=L.__c,Rt=L.unmount;function se(e){var t=Pt++;L.__h&&L.__h(D,t,Oe||e),Oe=0;var n=D.__H||(D.
__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function g(e){return Oe=1,Un(Et,e)}function Un(e,t,n){var r,i=se(2);return i.t=e,i.__c||(i.__=[n?n(t):Et(void 0,
t),function(s){var a=(i.__N||i.__)[0],u=i.t(a,s);We(a,u)||(i.__N=[u,i.__[1]],i.__c.setState({}))}],i.__c=D,D.__f||(D.__f=!0,D.shouldComponentUpdate=(r=D.shouldComponentUpdate,
function(s,a,u){var c=this.__H;if(!c)return!0;var l=!1,m=this.props!=s;if(c.__.some(function(_){_.__N&&(l=!0,We(_.__[0],_.__N[0])||(m=!0))}),r){var h=r.call(this,
s,a,u);return l?h||m:h}return!l||m}))),i.__}function I(e,t){var n=se(3);!L.__s&&Be(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,D.__H.__h.push(n))}function V(e,t){var n=se(
4);!L.__s&&Be(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,D.__h.push(n))}function U(e){return Oe=5,Fn(function(){return{current:e}},[])}function Fn(e,t){var n=se(7);return Be(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Ae(e){var t=D.context[e.__c],n=se(9);return n.c=e,t?(n.__==null&&(n.__=!0,t.sub(D)),t.props.value):e.__}function It(){for(var e=se(11),t=D.__v;!e.__;){var n=t.__c||t,r=n.__m||!t.__&&(n.__m=["P0",0]);r&&(e.__=r[0]+"-"+r[1]++),t=t.__}return e.__}function At(e){for(var t,
n=[],r=function(){try{_e(t)}catch(i){e?L.__e(i,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw i},n.push(t))}};t=Ie.shift();)r();Ie=n}function Hn(){var e;do for(At(
1);e=Ot.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(_e),t.__h.some(Ve),t.__h=[]}catch(n){t.__h=[],L.__e(n,e.__v)}}while(Ie.length)}L.__k=At,L.__r=function(e){
kt&&kt(e);var t=e.__c,n=t.__H;n&&(D==t?t.__h=[]:(n.__h.some(_e),n.__h.some(Ve)),n.__h=[],n.__.some(function(r){r.__N&&(r.__=r.__N),r.u=r.__N=void 0})),D=t,Pt=0},
L.diffed=function(e){xt&&xt(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&Dt(Ot.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),D=null},L.__c=function(e,t){
t.some(function(n){try{n.__h.some(_e),n.__h=n.__h.filter(function(r){return!r.__||Ve(r)})}catch(r){n.__h=[function(){throw r}]}}),Ct&&Ct(e,t)},L.unmount=function(e){
Rt&&Rt(e);var t,n,r=e.__c;r&&r.__H&&(r.__H.__.some(function(i){try{if(i.__P&&i.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}i.__P=n,
Dt(Ie.push(i))}else _e(i)}catch(s){t=s}}),r.__H=void 0,t&&L.__e(t,r.__v))};var Lt=typeof requestAnimationFrame=="function";function qn(e){var t=function(){clearTimeout(
n),Lt&&cancelAnimationFrame(r),setTimeout(e)},n=setTimeout(t,35),r=Lt&&requestAnimationFrame(t)}function Dt(e){e!=1&&St==L.requestAnimationFrame||((St=L.requestAnimationFrame)||
qn)(Hn)}function _e(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function Ve(e){e.__c=e.__()}function Be(e,t){return!e||e.length!=t.length||t.some(function(n,r){
return!We(n,e[r])})}function Et(e,t){return typeof t=="function"?t(e):t}var Zn=Symbol.for("pv"),zn=0;function o(e,t,n,r,i,s){t||(t={});var a,u,c=t;if("ref"in c&&typeof e!="function")for(u in c={},t)u=="ref"?a=t[u]:c[u]=t[u];var l={type:e,props:c,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:Zn,__v:--zn,__i:-1,__u:0};return(i||s)&&(l.__source=i,l.__self=s),w.vnode&&w.vnode(l),l}var jn=1e4,Nt=()=>{};function ie(e){Nt(e)}function $t(){let[e,t]=g("");return Nt=t,I(()=>{let n=setTimeout(()=>t(""),jn);return()=>clearTimeout(n)},[e]),o("div",
{role:"status",class:"said",children:e&&o("p",{children:e})})}var Ee="pando.token";var E=class e extends Error{constructor(n,r,i){super(r);this.status=n;this.field=i}status;field;static of(n,r){let i=`the server answered ${n}`;try{let{error:s,
detail:a,field:u}=JSON.parse(r);return new e(n,s??a??i,u)}catch{return new e(n,r===""||r.startsWith("<")?i:r)}}},Mt=()=>Promise.reject(new Error("nobody can be \
asked for a token")),Qe;function Ut(e){Mt=e}function Ke(){sessionStorage.removeItem(Ee),location.reload()}async function Ye(e){for(;;){let t=sessionStorage.getItem(
Ee);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof E&&n.status===401))throw n}t===sessionStorage.getItem(Ee)&&(Qe??=Mt(t!==null).finally(
()=>Qe=void 0),sessionStorage.setItem(Ee,await Qe))}}function ee(e,t,n,r=15e3){return Ye(async i=>{let s=new Headers(t.headers);i&&s.set("Authorization",i);let a=new AbortController,
u=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,c=setTimeout(()=>a.abort(new Error("the server does not answer")),r);try{let l=await fetch(e,{...t,headers:s,
signal:u,cache:"no-store"});if(!l.ok)throw E.of(l.status,await l.text());return await n(l)}catch(l){throw l instanceof TypeError?new Error("the server cannot be\
 reached"):l}finally{clearTimeout(c)}})}function he(e){return ee(e,{},t=>t.json())}function Ft({closed:e,giver:t,verb:n}){let[r,i]=g(),s=U(null);return V(()=>Ut(u=>new Promise(c=>i({refused:u,answer:c}))),[]),I(()=>{r&&s.current.showModal()},[
r]),r?o("dialog",{ref:s,class:"login","aria-labelledby":"login-title",onClose:()=>s.current?.showModal(),children:o("form",{method:"dialog",onSubmit:u=>{u.preventDefault();
let c=new FormData(u.currentTarget).get("token");i(void 0),r.answer(c.trim())},children:[o("h2",{id:"login-title",children:"Sign in"}),o("p",{id:"login-problem",
children:[r.refused?"That token was refused.":e," ",t," can give you one."]}),o("label",{children:["Token",o("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),o("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:n})})]})}):null}var Wn=new Map;function Ge(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return Wn.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function Ht(){
let[e,t]=g(Ge);return I(()=>{let n=()=>t(Ge());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function z(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function te(e){let{view:t,params:n}=Ge();for(let[r,i]of Object.entries(e))
i?n.set(r,i):n.delete(r);history.replaceState(null,"",z(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}function R(e,t){return`${e.toLocaleString()} ${t}${e===1?"":"s"}`}function Je(e){return e.charAt(0).toUpperCase()+e.slice(1)}function O(e){return Je(e)+(/[.?!]$/.
test(e)?"":".")}function A(e,t){let n=Object.entries(t).flatMap(([r,i])=>[i??[]].flat().map(s=>`${r}=${encodeURIComponent(s)}`));return n.length===0?e:`${e}${e.
includes("?")?"&":"?"}${n.join("&")}`}var Vn="import",qt={first:100,max:1e3},Bn=10,Qn=404,Kn=413;function Zt(){let[e,t]=g(),n=U(void 0),r=async(i,s,a)=>{n.current?.abort();let{signal:u}=n.current=new AbortController,
c=l=>u.aborted||t(m=>({...m,...l}));t({file:i,options:s,dryRun:a,uploaded:0,ended:!1});try{let l=A("imports",{source:Vn,...s,name:i.name,"dry-run":String(a)}),m=await Yn(
l,i,u,h=>c({uploaded:h}));await Gn(m,u,h=>c({status:h,ended:zt(h)}))}catch(l){c({error:l,ended:!0})}};return{run:e,check:(i,s)=>{r(i,s,!0)},record:(i,s)=>{r(i,s,
!1)},reset:()=>{n.current?.abort(),t(void 0)}}}function zt({state:e}){return e==="done"||e==="failed"}function Yn(e,t,n,r){return Ye(s=>new Promise((a,u)=>{let c=new XMLHttpRequest;
c.open("POST",e),c.setRequestHeader("Content-Type","application/octet-stream"),s&&c.setRequestHeader("Authorization",s),c.upload.onprogress=l=>r(l.loaded/(l.total||
1)),c.onload=()=>{c.status===Kn?u(new Error("the file is too large for this service; split it into several")):c.status>=300?u(E.of(c.status,c.responseText)):a(c.
responseText)},c.onerror=c.onabort=()=>u(new Error("the upload broke off. If you have changed or moved the file, choose it again")),n.addEventListener("abort",()=>c.
abort()),c.send(t)})).then(JSON.parse)}async function Gn(e,t,n){let r=e,i=0;n(r);for(let s=qt.first;!zt(r)&&!t.aborted;s=Math.min(2*s,qt.max)){await new Promise(
a=>setTimeout(a,s));try{r=await he(`imports/${encodeURIComponent(e.id)}`),i=0,n(r)}catch(a){if(a instanceof E&&a.status===Qn)throw new Error("the server that ha\
d the file has stopped");if(++i===Bn)throw a}}}var Jn="50";function jt(e,t,n){let[r,i]=g({}),[s,a]=g(0);I(()=>{let c=!0;return n().then(l=>c&&i({key:e,value:l}),l=>c&&i({key:e,error:l})),()=>{c=!1}},[e,t,s]);
let u=()=>{r.error&&i({}),a(c=>c+1)};return{...r.key===e&&r,reload:u}}function B(e){return jt(e,0,()=>he(e))}function ae(e,t,n){let[r,i]=g({path:e,pages:1}),s=r.
path===e?r.pages:1;return jt(e,`${s} ${n}`,async()=>{let a=[],u;for(let c=0;c===0||c<s&&u;c++){let l=await he(A(e,{limit:Jn,after:u}));a.push(...l[t]),u=l.next}
return{rows:a,more:u?()=>i({path:e,pages:s+1}):void 0}})}function M({load:e,what:t,children:n}){return e.error?o("div",{class:"notice",role:"alert",children:[o(
"p",{class:"headline",children:["Could not load ",t]}),o("p",{children:O(e.error.message)}),o("button",{type:"button",onClick:e.reload,children:"Try again"})]}):
e.value===void 0?o("p",{class:"card empty loading",role:"status",children:["Loading ",t,"…"]}):o(T,{children:n(e.value)})}var Wt="pando.zone",Xe=864e5,et=Intl.DateTimeFormat().resolvedOptions().timeZone,tt=[...new Set(["UTC",et,...Intl.supportedValuesOf("timeZone")])],ge=Tt({zone:"\
UTC",setZone:e=>{}}),P=()=>Ae(ge).zone;function Vt(){let[e,t]=g(()=>tt.find(r=>r===localStorage.getItem(Wt))??"UTC");return{zone:e,setZone:r=>{localStorage.setItem(
Wt,r),t(r)}}}function Bt(e){return e!==null&&/^[1-9]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(Date.parse(e))}function F(e,t){let n=new Intl.DateTimeFormat("en",{
timeZone:t,year:"numeric",month:"2-digit",day:"2-digit"}).formatToParts(e);return["year","month","day"].map(r=>n.find(i=>i.type===r).value).join("-")}function ue(e,t,n){
return new Date(Date.UTC(e,t-1,n)).toISOString().slice(0,10)}function Qt(e){return F(Date.parse(e)+Xe,"UTC")}function ye(e,t){let n=Date.parse(e)-Xe,r=Date.parse(
e)+Xe;for(;r-n>1;){let i=Math.floor((n+r)/2);F(i,t)<e?n=i:r=i}return new Date(r)}var Kt="gregory";function H(e,t){if(!e)return"No date";let n=new Date(e).toLocaleTimeString(
"en-GB",{timeZone:t})==="00:00:00";return new Date(e).toLocaleString(void 0,{timeZone:t,calendar:Kt,dateStyle:"medium",timeStyle:n?void 0:"short"})}function be(e,t="\
long"){return e.includes("-")?new Date(e).toLocaleDateString(void 0,{timeZone:"UTC",calendar:Kt,year:"numeric",month:t}):e}function Yt(e,t){let[n,r]=e.split("-").
map(Number),i=[e];for(let s=1;i.at(-1)<t;s++)i.push(r?ue(n,r+s,1).slice(0,7):String(n+s));return i}var ve="custom";function Jt(e){let[t,n]=F(Date.now(),e).split("-").map(Number),r=(s,a)=>({title:s,from:ue(t,a,1),to:ue(t,a+1,0)}),i=(s,a)=>({title:s,from:ue(a,1,
1),to:ue(a,12,31)});return{"":{title:"All time"},"this-month":r("This month",n),"last-month":r("Last month",n-1),"this-year":i("This year",t),"last-year":i("Las\
t year",t-1)}}function Xt(e){return Object.fromEntries([...e].filter(([t])=>["period","from","to"].includes(t)))}function en(e,t){if(e.get("period")!==ve)return Jt(
t)[e.get("period")??""]??{};let[n,r]=[e.get("from"),e.get("to")].map(i=>Bt(i)?i:void 0);return{from:n,to:r}}function le(e){let t=P(),{from:n,to:r}=en(e,t);return{
from:n&&ye(n,t).toISOString(),until:r&&ye(Qt(r),t).toISOString()}}function ce({params:e,search:t,children:n}){let{zone:r,setZone:i}=Ae(ge),s=e.get("period")??"",
{from:a,to:u}=en(e,r),c=l=>te({period:l,from:l===ve?a:"",to:l===ve?u:""});return o("div",{class:"filters",children:[t,o("label",{children:["Period",o("select",{
name:"period",value:s,onChange:l=>c(l.currentTarget.value),children:[Object.entries(Jt(r)).map(([l,{title:m}])=>o("option",{value:l,children:m})),o("option",{value:ve,
children:"Other dates…"})]})]}),o("label",{children:["Time zone",o("select",{name:"zone",value:r,onChange:l=>i(l.currentTarget.value),children:tt.map(l=>o("op\
tion",{value:l,children:[l.replaceAll("_"," "),l===et&&l!=="UTC"?" (yours)":""]}))})]}),s===ve&&o(T,{children:[o(Gt,{title:"First day",name:"from",params:e}),o(
Gt,{title:"Last day",name:"to",params:e})]}),n,a&&u&&u<a&&o("p",{class:"problem",role:"alert",children:"The last day is before the first day."})]})}function Gt({
title:e,name:t,params:n}){return o("label",{children:[e,o("input",{type:"date",name:t,max:"9998-12-31",value:n.get(t)??"",onChange:r=>te({[t]:r.currentTarget.value})})]})}function tn(e){let[t,n]=g(e);return I(()=>{let r=setTimeout(()=>n(e),150);return()=>clearTimeout(r)},[e]),t}function nn(){let e=U(null),[t,n]=g({width:0,height:0});return V(()=>{let r=e.current,i=()=>n({width:r.clientWidth,height:r.clientHeight}),s=new ResizeObserver(
i);return s.observe(r),i(),()=>s.disconnect()},[]),{ref:e,...t}}function ne(e){return e.split(".")[1]?.length??0}function on(e,t){return BigInt(e.replace(".","")+"0".repeat(t-ne(e)))}function ot(e,t){let n=(e<0n?-e:e).toString().
padStart(t+1,"0"),r=n.length-t;return`${e<0n?"-":""}${n.slice(0,r)}${t>0?".":""}${n.slice(r)}`}function we(e){let t=e.reduce((n,r)=>Math.max(n,ne(r)),0);return ot(
e.reduce((n,r)=>n+on(r,t),0n),t)}function rt(e){return ot(-on(e,ne(e)),ne(e))}function oe(e,t){return we([e,rt(t)])}function Q(e){return Math.sign(Number(e))}var nt=new Map;
function x(e,t){let n=ne(e),r=t+n;return nt.has(r)||nt.set(r,new Intl.NumberFormat(void 0,{style:"currency",currency:t,minimumFractionDigits:n,maximumFractionDigits:n})),
nt.get(r).format(e)}function st(e){return .5.toLocaleString().includes(",")?e.replace(".",","):e}function rn(e,t){let n=e.trim().replace(/[٠-٩۰-۹]/g,s=>String(
s.charCodeAt(0)%16)),[,r,i=""]=/^(\d+)(?:[.,٫](\d*))?$/.exec(n)??[];if(!(r===void 0||i.length>t))return ot(BigInt(r+i.padEnd(t,"0")),t)}function de({title:e,verb:t,danger:n,disabled:r,problem:i,onSubmit:s,onClose:a,children:u}){let c=U(null),l=It(),m=U(!1),[h,_]=g(!1);return V(()=>c.current.showModal(),
[]),o("dialog",{ref:c,"aria-labelledby":l,onClose:a,onCancel:p=>h&&p.preventDefault(),children:o("form",{method:"dialog",onSubmit:async p=>{if(p.preventDefault(),
!(m.current||!c.current?.open)){_(m.current=!0);try{await s(new FormData(p.currentTarget))&&c.current?.close()}finally{_(m.current=!1)}}},children:[o("h2",{id:l,
children:e}),u,i&&o("p",{class:"notice",role:"alert",children:i}),o("div",{class:"buttons",children:[o("button",{type:"button",disabled:h,onClick:()=>c.current.
close(),children:"Cancel"}),o("button",{type:"submit",class:n?"danger":"primary",disabled:r,"aria-disabled":h,children:h?"Working…":t})]})]})})}function N({label:e,columns:t,rows:n,keyOf:r,total:i,more:s}){let a=u=>t.map(({title:c,cell:l,kind:m},h)=>h===0?o("th",{scope:"row",children:l(u)}):o("td",{class:m,
"data-title":c,children:l(u)}));return o("div",{class:"wide",children:[o("table",{"aria-label":e,children:[o("thead",{children:o("tr",{children:t.map(({title:u,
kind:c})=>o("th",{scope:"col",class:c,children:o("span",{class:c==="action"?"unseen":void 0,children:u})}))})}),o("tbody",{children:n.map((u,c)=>o("tr",{children:a(
u)},r?.(u)??c))}),i&&o("tfoot",{children:o("tr",{children:a(i)})})]}),s&&o("button",{type:"button",class:"more",onClick:s,children:"Show more"})]})}function C({
children:e}){return o("bdi",{class:"name",title:e,children:e})}function Ne({of:e}){return o("div",{children:Object.entries(e.sums).map(([t,n])=>o("span",{class:"\
sum",children:x(n,t)}))})}var Xn=12*36e5,sn="It is not known whether this refund was recorded. Send it again: it cannot be recorded twice.",$e=e=>`pando.refund.${e.id}`;function an(e){return JSON.
parse(sessionStorage.getItem($e(e))??"null")??void 0}function eo(){return Array.from(crypto.getRandomValues(new Uint32Array(4)),e=>e.toString(16).padStart(8,"0")).
join("")}function un(e){return e instanceof E&&[400,404,422].includes(e.status)}function ln({donation:e,onClose:t}){let n=P(),{currency:r}=e,i=oe(e.amount,e.refunded),
s=F(Date.now(),n),[a,u]=g(()=>an(e)),[c,l]=g(st(a?.body.amount??i)),[m,h]=g(a&&sn),_=rn(c,ne(i)),d=_!==void 0&&Q(_)>0&&Q(oe(i,_))>=0,p=b=>{let f=b.get("date"),k=ye(
f,n).getTime()+Xn,v=f===s?void 0:new Date(Math.max(k,e.time?Date.parse(e.time)+1:k)).toISOString();return{key:eo(),body:{donation:e.id,amount:_,currency:r,reason:b.
get("reason").trim(),time:v}}},S=async b=>{let f=a??p(b);sessionStorage.setItem($e(e),JSON.stringify(f));let k={"Content-Type":"application/json","Idempotency-K\
ey":f.key};try{return await ee("adjustments",{method:"POST",headers:k,body:JSON.stringify(f.body)},v=>v.json()),sessionStorage.removeItem($e(e)),ie(`Recorded a \
refund of ${x(f.body.amount,r)}.`),!0}catch(v){return un(v)&&sessionStorage.removeItem($e(e)),u(an(e)),h(`${O(v.message)} ${un(v)?"Nothing was recorded.":sn}`),
!1}},y=a?"Send again":d?`Refund ${x(_,r)}`:"Refund";return o(de,{title:"Record a refund",verb:y,danger:!0,disabled:!a&&!d,problem:m,onSubmit:S,onClose:t,children:[
o("div",{children:[o("strong",{children:o(C,{children:e.donor})}),o("p",{class:"quiet",children:[x(e.amount,r)," · ",H(e.time,n)]})]}),o("fieldset",{disabled:a!==
void 0,children:[o("label",{children:["Amount in ",r,o("input",{name:"amount",inputMode:"decimal",autocomplete:"off",value:c,"aria-invalid":!d,onInput:b=>l(b.currentTarget.
value)}),o("small",{class:d||a?void 0:"problem",children:["At most ",st(i),", without thousands separators."]})]}),o("label",{children:["Date",o("input",{name:"\
date",type:"date",required:!0,min:e.time&&[F(Date.parse(e.time),n),s].sort()[0],max:s,defaultValue:a?.body.time?F(Date.parse(a.body.time),n):s})]}),o("label",{children:[
"Reason",o("input",{name:"reason",required:!0,pattern:".*\\S.*",maxLength:1e3,autocomplete:"off",dir:"auto",defaultValue:a?.body.reason}),o("small",{children:"L\
eave out the donor's name: erasing a donor does not change this text."})]})]}),o("p",{class:"quiet",children:"This changes the books only. It sends no money."})]})}function cn({params:e,isAdmin:t}){let n=P(),[r,i]=g(""),s=tn(r.trim()),a=le(e),u=ae(A("donations",{donor:s,...a}),"donations"),[c,l]=g(),h=[{title:"Donor",cell:p=>o(
C,{children:p.donor})},{title:"Date",kind:"time",cell:p=>H(p.time,n)},{title:"Region",cell:p=>o(C,{children:p.region})},{title:"Amount",kind:"number",cell:p=>o(
"strong",{children:x(p.amount,p.currency)})},{title:"Refunded",kind:"number",cell:p=>Q(p.refunded)>0&&x(p.refunded,p.currency)},...t?[{title:"Action",kind:"acti\
on",cell:p=>Q(oe(p.amount,p.refunded))>0&&o("button",{type:"button","aria-label":`Refund ${x(p.amount,p.currency)} from ${p.donor}`,onClick:()=>l(p),children:"R\
efund…"})}]:[]];return o(T,{children:[o(ce,{params:e,search:o("label",{class:"search",children:["Search by donor",o("input",{type:"search",dir:"auto",placeholder:"\
Part of a name",maxLength:200,value:r,onInput:p=>i(p.currentTarget.value)})]})}),o(M,{load:u,what:"the donations",children:({rows:p,more:S})=>p.length===0&&!S?o(
"p",{class:"card empty",role:"status",children:[s?"No donor has such a name":"There are no donations",a.from||a.until?" in this period.":"."]}):o("section",{class:"\
card",children:[o("p",{class:"quiet",role:"status",children:S?`The newest ${R(p.length,"donation")}`:`${R(p.length,"donation")}, newest first`}),o(N,{label:"Don\
ations",columns:h,rows:p,keyOf:y=>y.id,more:S})]})}),c&&o(ln,{donation:c,onClose:()=>{l(void 0),u.reload()}})]})}var to=30*6e4,no={recording:"Running or interrupted",done:"Imported",undoing:"Undo not finished",undone:"Undone"};function pn({version:e,onUndone:t}){let n=P(),
r=ae("imports","imports",e),[i,s]=g(),a=({author:l,time:m})=>o("small",{class:"quiet",children:[H(m,n)," by ",o("bdi",{children:l})]}),u=[{title:"File",cell:l=>o(
T,{children:[o(C,{children:l.files.join(", ")}),a(l)]})},{title:"State",cell:l=>o("div",{children:[o("p",{class:l.state.endsWith("ing")?"warn":void 0,children:no[l.
state]}),l.undo&&a(l.undo)]})},{title:"Donations",kind:"number",cell:l=>o(dn,{tally:l.donations,noun:"donation",isUndone:l.state==="undone"})},{title:"Refunds",
kind:"number",cell:l=>l.refunds.rows>0&&o(dn,{tally:l.refunds,noun:"refund",isUndone:l.state==="undone"})},{title:"Action",kind:"action",cell:l=>l.state!=="undo\
ne"&&o("button",{type:"button","aria-label":`Undo the import of ${l.files.join(", ")}`,onClick:()=>s(l),children:"Undo…"})}];return o("section",{class:"card h\
istory",children:[o("h2",{children:"Past imports"}),o(M,{load:r,what:"the past imports",children:({rows:l,more:m})=>l.length===0?o("p",{class:"quiet",children:"\
No file has been imported yet."}):o(N,{label:"Past imports",columns:u,rows:l,keyOf:h=>h.number,more:m})}),i&&o(oo,{past:i,onUndone:t,onClose:()=>{s(void 0),r.reload()}})]})}
function dn({tally:e,noun:t,isUndone:n}){return o("div",{class:n?"undone":void 0,children:[o(Ne,{of:e}),o("small",{class:"quiet",children:R(e.rows,t)})]})}function mn({
rows:e,sums:t},n){let r=Object.entries(t).map(([i,s])=>x(s,i));return R(e,n)+(r.length>0?` of ${r.join(" and ")}`:"")}function oo({past:e,onUndone:t,onClose:n}){
let[r,i]=g(),[s,a]=g(!1);return o(de,{title:"Undo this import?",verb:"Undo the import",danger:!0,problem:r,onSubmit:async c=>{i(void 0);try{let l=A(`imports/${e.
number}/undo`,{"with-refunds":c.has("with-refunds")?"true":void 0}),{undo:m}=await ee(l,{method:"POST"},p=>p.json(),to),{donations:h,refunds:_,kept:d}=m;return ie(
`Removed ${R(h.rows,"donation")} and ${R(_.rows,"refund")}.${d>0?` Kept ${d.toLocaleString()} that another import has too.`:""}`),t(),!0}catch(l){return l instanceof
E&&l.field==="with-refunds"?a(!0):i(`${O(l.message)} The undo may be incomplete. It is safe to try again.`),!1}},onClose:n,children:[o("strong",{children:o(C,{children:e.
files.join(", ")})}),o("p",{children:"This removes from the books:"}),o("ul",{class:"removed",children:[o("li",{children:mn(e.donations,"donation")}),e.refunds.
rows>0&&o("li",{children:mn(e.refunds,"refund")})]}),o("p",{class:"quiet",children:"A donation stays if another imported file has it too. The list keeps a recor\
d of the undo, and you can import the file again."}),s&&o("div",{class:"notice warning",role:"alert",children:[o("p",{children:"Some of these donations were ref\
unded after the import. Nothing was removed yet."}),o("label",{class:"choice",children:[o("input",{type:"checkbox",name:"with-refunds",required:!0}),"Remove tho\
se refunds too"]})]})]})}function fn({options:e,onApply:t,onClose:n}){let r=B("import-options"),i=async s=>{let a=[...s].map(([u,c])=>[u,c.split(`
`).filter(l=>l.trim()!=="")]);return t(Object.fromEntries(a.filter(([,u])=>u.length>0))),!0};return o(de,{title:"Reading options",verb:"Check the file again",disabled:!r.
value,onSubmit:i,onClose:n,children:[o("p",{class:"quiet",children:"Leave a field empty, and Pando finds it out or asks."}),o(M,{load:r,what:"the options",children:s=>o(
"div",{class:"options",children:s.options.map(a=>o("label",{children:[Je(a.name.replaceAll("-"," ")),o(ro,{option:a,values:e[a.name]??[]}),o("small",{children:[
a.description," ",a.repeatable&&"One on each line."]})]}))})})]})}function ro({option:{name:e,choices:t,repeatable:n},values:r}){return n?o("textarea",{name:e,rows:Math.
max(1,r.length),dir:"auto",defaultValue:r.join(`
`)}):t.length===0?o("input",{name:e,dir:"auto",autocomplete:"off",defaultValue:r[0]}):o("select",{name:e,children:[...new Set(["",...t,...r])].map(i=>o("option",
{selected:i===r[0],children:i}))})}function _n({previews:e,onChoose:t}){let n=e.filter(({first:s})=>s.every(a=>!a.time)),r=[...new Set(n.flatMap(({ignored:s})=>s))];return r.length===0?null:o("fo\
rm",{class:"notice warning dates",onSubmit:s=>{s.preventDefault(),t(new FormData(s.currentTarget).get("column"))},children:[o("label",{for:"date-column",children:"\
These donations have no date, so they would count in no month. Does a column have it?"}),o("select",{id:"date-column",name:"column",required:!0,children:[o("opt\
ion",{value:"",children:"Choose a column…"}),r.map(s=>o("option",{value:s,children:s}))]}),o("button",{type:"submit",children:"Read the dates"})]})}function hn({
previews:e,isTentative:t}){let n=P(),r=[{title:"Donor",cell:i=>o(C,{children:i.donor})},{title:`Date (${n})`,kind:"time",cell:i=>H(i.time,n)},{title:"Region",cell:i=>o(
C,{children:i.region})},{title:"Kind",cell:i=>i.kind==="refund"?"Refund":"Donation"},{title:"Amount",kind:"number",cell:i=>o("strong",{children:x(i.kind==="refu\
nd"?rt(i.amount):i.amount,i.currency)})}];return o(T,{children:e.map(({file:i,layout:s,first:a,ignored:u,notes:c})=>o("div",{class:"preview",children:[o("h3",{children:[
"The first rows of ",o("bdi",{children:i}),t&&", with the suggested answers"]}),s&&o("p",{class:"quiet",children:["Recognised layout: ",s]}),c.map(l=>o("p",{class:"\
notice info",children:O(l)})),a.length>0?o(N,{label:`First rows of ${i}`,columns:r,rows:a}):o("p",{children:"No row is a donation or a refund."}),u.length>0&&o(
"p",{class:"quiet",children:["Columns that are not imported:"," ",u.map((l,m)=>o(T,{children:[m>0&&", ",o("bdi",{children:l})]}))]})]}))})}var it="other",so=["where","skip","accept","refund-where","reversed-where","debit-where","ignore"],gn={donor:"Which column names the donor?",amount:"Which colum\
n has the amount?",currency:"Which currency are the amounts in?",region:"Which region are these donations from?",where:"Which rows are donations?",overlap:"Are \
these the same donations?"};function yn({questions:e,options:t,onAnswer:n}){let r=[...new Map(e.map(u=>[`${u.option} ${u.text}`,u])).values()],i=new Set(e.map(u=>u.
file)),s=B("import-options").value?.options;return o("form",{class:"questions",onSubmit:u=>{u.preventDefault();let c=new FormData(u.currentTarget),l=r.map((m,h)=>{
let _=c.get(`${h}-text`);return _===null?bn(m)[Number(c.get(String(h)))].options:{[m.option]:[_.trim()]}});n(l.reduce(io,t))},children:[r.map((u,c)=>o(ao,{question:u,
name:String(c),known:s?.find(({name:l})=>l===u.option),showsFile:i.size>1})),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:"\
Continue to the preview"})})]})}function io(e,t){let n=Object.entries(t).map(([r,i])=>[r,so.includes(r)?[...new Set([...e[r]??[],...i])]:i]);return{...e,...Object.
fromEntries(n)}}function bn({choices:e,suggested:t}){return t?[t,...e.filter(n=>n.label!==t.label)]:e}function ao({question:e,name:t,known:n,showsFile:r}){let{text:i,
file:s,places:a=[],suggested:u}=e,c=bn(e),[l,m]=g(c.length===0?it:u?"0":void 0),h=_=>o("input",{type:"radio",name:t,value:_,required:!0,checked:l===_,onChange:()=>m(
_)});return o("fieldset",{children:[o("legend",{children:gn[e.option]??O(i)}),e.option in gn&&o("p",{class:"quiet",children:O(i)}),r&&s&&o(C,{children:`In ${s}`}),
a.length>0&&o(C,{children:`For example: ${a.join(", ")}`}),c.map((_,d)=>o("label",{class:"choice",children:[h(String(d)),o("span",{children:[o("bdi",{children:_.
label})," ",_===u&&o("span",{class:"quiet",children:"(suggested)"})]})]})),c.length>0&&n?.choices.length===0&&o("label",{class:"choice",children:[h(it),"Somethi\
ng else…"]}),l===it&&o("label",{class:"other",children:[o("span",{class:"quiet",children:n?.description??e.option}),o("input",{name:`${t}-text`,required:!0,pattern:"\
.*\\S.*",dir:"auto",autocomplete:"off"})]})]})}var uo=[{title:"Result",cell:e=>o("span",{class:e.needsAttention?"warn":void 0,children:e.title})},{title:"Rows",kind:"number",cell:e=>e.tally.rows.toLocaleString()},
{title:"Amount",kind:"number",cell:e=>Object.keys(e.tally.sums).length>0&&o(Ne,{of:e.tally})}];function vn({status:e,dryRun:t}){let{accounts:n,ledger:r,rejects:i,
rejected:s,notes:a=[]}=e;if(!n||!r)return o("p",{children:R(e.recorded,"new donation")});let u=[{title:t?"New donations":"Donations recorded",tally:r.recorded},
{title:t?"New refunds":"Refunds recorded",tally:r.refundsRecorded},{title:"Donations that were already there",tally:r.known},{title:"Refunds that were already t\
here",tally:r.refundsKnown},...n.leftOut.map(l=>({title:`Left out: ${l.reason}`,tally:l})),{title:"Not recorded: another donation has the same id",tally:r.different,
needsAttention:!0},{title:"Not recorded: refunds that match no donation",tally:r.refundsUnmatched,needsAttention:!0},{title:"Rejected: rows that cannot be read",
tally:n.rejected,needsAttention:!0}].filter((l,m)=>m===0||l.tally.rows>0),c=[...i.map(({file:l,line:m,reason:h})=>`${l}, line ${m}: ${h}`),...a];return o("div",
{class:"report",children:[o(N,{label:"Report",columns:uo,rows:u,total:{title:"In the file",tally:{rows:n.rows+n.extraItems,sums:{}}}}),n.extraItems>0&&o("p",{class:"\
quiet",children:["The file has ",R(n.rows,"row"),". A second amount or a refund in a row counts as a row of its own, ",R(n.extraItems,"time")," here."]}),c.length>
0&&o("div",{class:"notice warning",children:[o("h3",{children:["Rows to look at",s>i.length&&` (the first ${i.length} of ${s.toLocaleString()} rejected ones)`]}),
o("ul",{class:"plain",children:c.map(l=>o("li",{children:o(C,{children:l})}))})]})]})}function wn({run:e,flow:t}){let{file:n,options:r,dryRun:i,status:s,ended:a}=e,[u,c]=g(!1),l=s?.questions??[],m=s?.state==="done",h=l.length>0?void 0:e.error?.message??
s?.problem,_=U(null);return I(()=>_.current.focus(),[a]),o("section",{class:"card current",children:[o("header",{children:[o("div",{children:[o("h2",{ref:_,tabIndex:-1,
children:lo(e)}),o("p",{class:"quiet",children:o(C,{children:n.name})})]}),o("div",{class:"buttons",children:[a&&(i||!m)&&o("button",{type:"button",onClick:()=>c(
!0),children:"Reading options…"}),(a||i)&&o("button",{type:"button",onClick:t.reset,children:i?"Cancel":"Import another file"})]})]}),!a&&o(co,{run:e}),h&&o("\
div",{class:"notice",role:"alert",children:[o("p",{children:O(h)}),o("p",{children:i?"Nothing was recorded.":"A part of the file may be recorded. Try again to r\
ecord the rest: nothing is recorded twice."}),o("button",{type:"button",onClick:()=>(i?t.check:t.record)(n,r),children:"Try again"})]}),l.length>0&&o(yn,{questions:l,
options:r,onAnswer:d=>t.check(n,d)}),m&&s.previews&&o(_n,{previews:s.previews,onChoose:d=>t.check(n,{...r,"time-column":[d]})}),m&&o(vn,{status:s,dryRun:i}),a&&
s?.previews&&o(hn,{previews:s.previews,isTentative:l.length>0}),m&&(i?o(mo,{status:s,onConfirm:()=>t.record(n,r)}):o("a",{href:z(""),children:"See the totals"})),
u&&o(fn,{options:r,onApply:d=>t.check(n,d),onClose:()=>c(!1)})]})}function lo({dryRun:e,status:t,ended:n}){return n?t?.questions?.length?t.questions.length===1?
"One question about this file":"Some questions about this file":t?.state==="done"?e?"Preview: nothing is recorded yet":"Imported":e?"The file could not be check\
ed":"The import has stopped":e?"Checking the file":"Importing"}function co({run:{uploaded:e,status:t}}){let n=t?t.recorded+t.known+t.different:0,[r,i]=t?t.state===
"recording"?[`${n.toLocaleString()} of ${R(t.donations,"donation")}`,n/(t.donations||1)]:["Reading…"]:["Uploading…",e];return o("label",{class:"progress",children:[
r,i===void 0?o("progress",{},"unknown"):o("progress",{value:i})]})}function mo({status:{recorded:e,ledger:t},onConfirm:n}){let r=t?.refundsRecorded.rows??0,i=[e>
0&&R(e,"donation"),r>0&&R(r,"refund")].filter(Boolean);return i.length===0?o("p",{class:"notice info",children:"This file has nothing new to record."}):o("div",
{class:"buttons confirm",children:o("button",{type:"button",class:"primary",onClick:n,children:["Import ",i.join(" and ")]})})}function Tn({flow:e}){let[t,n]=g(),[r,i]=g(!1),s=e.run?.dryRun===!1&&!e.run.ended,a=u=>{!u?.length||s||(n(u.length>1?"Drop one file at a time, or put the files \
into a ZIP archive.":void 0),u.length===1&&e.check(u[0],{}))};return V(()=>{let u=l=>{l.dataTransfer?.types.includes("Files")&&(l.preventDefault(),i(l.type==="d\
ragover"),l.type==="drop"&&a(l.dataTransfer.files))},c=["dragover","dragleave","drop"];return c.forEach(l=>addEventListener(l,u)),()=>c.forEach(l=>removeEventListener(
l,u))},[s]),o(T,{children:[t&&o("p",{class:"notice",role:"alert",children:t}),e.run?o(wn,{run:e.run,flow:e}):o("label",{class:r?"drop dragging":"drop",children:[
o("strong",{children:"Drop a file here, or choose one"}),o("span",{children:"A download from PayPal, Stripe or your bank, or your own list: CSV, Excel (.xlsx) o\
r ZIP."}),o("span",{children:"You see a preview before anything is recorded."}),o("input",{type:"file",class:"unseen",onChange:u=>a(u.currentTarget.files)})]}),
o(pn,{version:s,onUndone:()=>s||e.reset()})]})}function Sn({params:e,isAdmin:t}){let n=P(),r=le(e),i=ae(A("adjustments",r),"adjustments"),s=[{title:"Donor",cell:a=>o(C,{children:a.donor})},{title:"Date",kind:"\
time",cell:a=>H(a.time,n)},{title:"Region",cell:a=>o(C,{children:a.region})},{title:"Reason",cell:a=>o(C,{children:a.reason})},{title:"Refunded",kind:"number",cell:a=>o(
"strong",{children:x(a.amount,a.currency)})}];return o(T,{children:[o(ce,{params:e}),o(M,{load:i,what:"the refunds",children:({rows:a,more:u})=>a.length===0?o("\
p",{class:"card empty",children:["There are no refunds",r.from||r.until?" in this period":"","."," ",t&&o("a",{href:z("donations"),children:"Find a donation to \
refund"})]}):o("section",{class:"card",children:[o("p",{class:"quiet",children:u?`The oldest ${R(a.length,"refund")}`:`${R(a.length,"refund")}, oldest first`}),
o(N,{label:"Refunds",columns:s,rows:a,keyOf:c=>c.id,more:u})]})})]})}var at=240,re={top:10,bottom:26,left:64},po=64,kn=68,xn=6;function Cn({title:e,currency:t,totals:n,regions:r}){let{ref:i,width:s}=nn(),a=r.length>xn?r.slice(0,xn-
1):r,u=a.length<r.length?[...a,"All other regions"]:a,c=({region:f})=>a.includes(f)?a.indexOf(f):a.length,l=Map.groupBy(n,f=>f.period),m=Yt(n[0].period,n.at(-1).
period).map(f=>({period:f,parts:fo(l.get(f)??[],c)})),h=m.flatMap(f=>f.parts),_=_o(Math.min(0,...h.map(f=>f.low)),Math.max(0,...h.map(f=>f.high))),d=f=>re.top+(_.
at(-1)-f)/(_.at(-1)-_[0])*(at-re.top-re.bottom),p=Math.max(1,s-re.left)/m.length,S=Math.min(po,p*.72),y=Math.ceil(kn/p),b=new Intl.NumberFormat(void 0,{style:"c\
urrency",currency:t,notation:"compact",maximumSignificantDigits:3});return o("figure",{class:"chart",children:[o("div",{ref:i,children:o("svg",{width:"100%",height:at,
role:"img","aria-label":`${e}, as a bar chart. The table below has the figures.`,children:[_.map(f=>o(T,{children:[o("line",{class:f===0?"zero":void 0,x1:re.left,
x2:"100%",y1:d(f),y2:d(f)}),o("text",{x:re.left-8,y:d(f)+4,"text-anchor":"end",children:b.format(f)})]})),m.map(({period:f,parts:k},v)=>{let K=re.left+(v+.5)*p;
return o("g",{children:[k.map(({series:me,net:Te,low:q,high:pe})=>o("rect",{class:`series-${me}`,x:K-S/2,width:S,y:d(pe),height:d(q)-d(pe),children:o("title",{children:`${be(
f)}: ${x(Te,t)}, ${u[me]}`})})),v%y===0&&K+kn/3<s&&o("text",{x:K,y:at-6,"text-anchor":"middle",children:be(f,"short")})]},f)})]})}),o("ul",{class:"legend","aria\
-label":"Regions in the chart",children:u.map((f,k)=>o("li",{class:`series-${k}`,children:o(C,{children:f})}))})]})}function fo(e,t){let n=0,r=0;return[...Map.groupBy(
e,t)].sort(([i],[s])=>i-s).map(([i,s])=>{let a=we(s.map(c=>c.net)),u=Number(a);return u<0?{series:i,net:a,high:r,low:r+=u}:{series:i,net:a,low:n,high:n+=u}})}function _o(e,t){
if(e===t)return[0,1];let n=(t-e)/5,r=10**Math.floor(Math.log10(n)),i=[1,2,5,10].map(a=>a*r).find(a=>a>=n),s=Math.floor(e/i);return Array.from({length:Math.ceil(
t/i)-s+1},(a,u)=>(s+u)*i)}var ho=30*6e4,go=6e4;function Rn({period:e}){let t=P(),[n,r]=g(!1),[i,s]=g();return o(T,{children:[o("button",{type:"button",class:"export","aria-disabled":n,onClick:async()=>{
if(!n){r(!0),s(void 0);try{let u=await ee(A("export",e),{},l=>l.blob(),ho),c=Object.assign(document.createElement("a"),{href:URL.createObjectURL(u),download:`do\
nations-${F(Date.now(),t)}.csv`});c.click(),setTimeout(()=>URL.revokeObjectURL(c.href),go),ie(`Exported all donations and refunds of the period to ${c.download}\
.`)}catch(u){s(`The export has failed. ${O(u.message)}`)}finally{r(!1)}}},children:n?"Exporting…":"Export as CSV"}),i&&o("p",{class:"problem",role:"alert",children:i})]})}function Ln(e,t){let n=i=>we(t.map(s=>s[i])),r=t.reduce((i,s)=>i+s.donations,0);return{name:e,donations:r,amount:n("amount"),refunded:n("refunded"),net:n("net"),
netZakat:n("netZakat")}}function Me(e,t){return[...Map.groupBy(e,t)].map(([n,r])=>Ln(n,r))}function Dn({params:e,isAdmin:t}){let n=le(e),r=e.get("by")==="year"?
"year":"month",i=B(A("totals",{...n,by:r,zone:P()})),s=!n.from&&!n.until;return o(T,{children:[o(ce,{params:e,children:o(Rn,{period:n})}),o(M,{load:i,what:"the \
totals",children:({totals:a,undated:u=[]})=>{let c=s?[...a,...u]:a;return o(T,{children:[!s&&u.length>0&&o(bo,{totals:u}),c.length>0?o(vo,{totals:c,by:r,chosen:e.
get("currency")}):o(yo,{isAllTime:s,isAdmin:t})]})}})]})}function yo({isAllTime:e,isAdmin:t}){return o("p",{class:"card empty",children:[e?"There are no donatio\
ns yet. ":"There are no donations or refunds in this period.",e&&t&&o("a",{href:z("import"),children:"Import a file"})]})}function bo({totals:e}){let t=Me(e,n=>n.
currency).map(n=>x(n.net,n.name));return o("p",{class:"notice warning",children:["Entries without a date belong to no period and are not counted here: ",t.join(
" and ")," net. “All time” includes them."]})}function vo({totals:e,by:t,chosen:n}){let r=Me(e,s=>s.currency).sort((s,a)=>a.donations-s.donations),i=(r.find(
s=>s.name===n)??r[0]).name;return o(T,{children:[o("div",{class:"currencies",role:"group","aria-label":"Currency",children:r.map(({name:s,donations:a,amount:u,refunded:c,
net:l})=>o("button",{type:"button",class:"card","data-currency":s,"aria-pressed":s===i,onClick:()=>te({currency:s}),children:[o("span",{class:"quiet",children:[
s," net · ",R(a,"donation")]}),o("strong",{children:x(l,s)}),o("span",{class:"quiet",children:[x(u,s)," gross, ",x(c,s)," refunded"]})]},s))}),o(wo,{currency:i,
totals:e.filter(s=>s.currency===i),by:t})]})}function wo({currency:e,totals:t,by:n}){let r=t.filter(c=>c.period),i=Me(t,c=>c.region).sort((c,l)=>Q(oe(l.net,c.net))),
s=Me(t,c=>c.period?be(c.period):"No date"),a=Ln("Total",t),u=c=>[{title:c,cell:l=>o(C,{children:l.name})},{title:"Donations",kind:"number",cell:l=>l.donations.toLocaleString()},
{title:"Gross",kind:"number",cell:l=>x(l.amount,e)},{title:"Refunded",kind:"number",cell:l=>x(l.refunded,e)},{title:"Net",kind:"number",cell:l=>o("strong",{children:x(
l.net,e)})},{title:"Zakat on net",kind:"number",cell:l=>x(l.netZakat,e)}];return o(T,{children:[o("section",{class:"card",children:[o("header",{children:[o("h2",
{children:[e," by ",n]}),o("div",{class:"switch",role:"group","aria-label":"Group by",children:[o("button",{type:"button","aria-pressed":n==="month",onClick:()=>te(
{by:""}),children:"Months"}),o("button",{type:"button","aria-pressed":n==="year",onClick:()=>te({by:"year"}),children:"Years"})]})]}),r.length>0&&o(Cn,{title:`N\
et ${e} by ${n} and region`,currency:e,totals:r,regions:i.map(c=>c.name)}),o(N,{label:`${e} by ${n}`,columns:u(n==="year"?"Year":"Month"),rows:s,total:a}),o("p",
{class:"quiet",children:["The chart shows net amounts. A refund counts in the ",n," in which it was made."]})]}),o("section",{class:"card",children:[o("h2",{children:[
e," by region"]}),o(N,{label:`${e} by region`,columns:u("Region"),rows:i,total:a})]})]})}var To=403,So=[{name:"",title:"Totals",view:Dn},{name:"donations",title:"Donations",view:cn},{name:"refunds",title:"Refunds",view:Sn},{name:"import",title:"Impo\
rt",view:Tn,adminOnly:!0}];function Pn(){let e=B("session"),{view:t,params:n}=Ht(),r=e.value?.role==="admin",i=Zt(),s=So.filter(l=>r||!l.adminOnly),{name:a,title:u,
view:c}=s.find(l=>l.name===t)??s[0];return I(()=>{document.title=`${u} · Pando donations`},[u]),o(ge.Provider,{value:Vt(),children:[o("header",{class:"top",children:[
o("a",{class:"brand",href:"#/",children:[o("img",{src:"icon.svg",alt:"",width:"24",height:"24"}),"Pando donations"]}),o("nav",{"aria-label":"Views",children:e.value&&
s.map(l=>o("a",{href:z(l.name,Xt(n)),"aria-current":l.name===a?"page":void 0,children:l.title},l.name))}),e.value?.name&&o("p",{class:"who quiet",children:[o("b\
di",{children:e.value.name}),r?"":" (read only)"," ",o("button",{type:"button",class:"link",onClick:Ke,children:"Sign out"})]})]}),o("main",{children:[o("h1",{class:"\
unseen",children:u}),e.error instanceof E&&e.error.status===To?o(ko,{reason:e.error.message}):o(M,{load:e,what:"this page",children:()=>o(c,{params:n,isAdmin:r,
flow:i},a)})]}),o($t,{}),o(Ft,{closed:"You need a token to see the donations.",giver:"Your administrator",verb:"Sign in"})]})}function ko({reason:e}){return o("\
div",{class:"notice",role:"alert",children:[o("p",{class:"headline",children:"You may not see the donations"}),o("p",{children:["The service says: ",e,"."]}),o(
"button",{type:"button",onClick:Ke,children:"Sign in with another token"})]})}wt(o(Pn,{}),document.body);
/*
This file has code of these libraries.

preact 11.3.0

The MIT License (MIT)

Copyright (c) 2015-present Jason Miller

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all
copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE
SOFTWARE.
*/

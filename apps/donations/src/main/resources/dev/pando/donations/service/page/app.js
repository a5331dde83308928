var w,ct,Pn,V,Me,Le,dt,ke,mt,qe,Fe,pt,fe=Symbol.for("pv"),Pe={},Oe=[],On=/^m(i|n|o|s|text|space)$/,ft=Array.isArray,_t=Oe.slice,J=Object.assign;function G(e){e&&
e.parentNode&&e.remove()}function xe(e,t,n,r,s){var i={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:fe,__v:s||++ct,__i:-1,__u:0};return!s&&w.vnode&&w.
vnode(i),i}function T(e){return e.children}function Ce(e,t){this.props=e,this.context=t,this.__g=0}function X(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&X(e.__,e.__i+1)}function He(e){(8&e.__g||(e.__g|=8,V.push(e),Le++))&&Me==w.
debounceRendering||((Me=w.debounceRendering)||queueMicrotask)(ht)}function ht(){try{for(var e,t,n,r,s,i,a,u=1;V.length;)if(w.__k&&w.__k(),V.length>u&&V.sort(dt),
e=V.shift(),u=V.length,e&&8&e.__g&&(s=e.__P)&&(r=(t=e.__v).__e,i=[],a=[],(n=J({constructor:fe},t)).__v=t.__v+1,w.vnode&&w.vnode(n),Ze(s,n,t,e.__n,s.namespaceURI,
32&t.__u?[r]:null,i,r||X(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,vt(i,n,a),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(
function(c){return c&&(n.__e=c.__e)})}finally{(Le=V.length)&&(Me||queueMicrotask)(ht)}}function gt(e,t,n,r,s,i,a,u,c,l,m){var h,_,d,p,S,y,b,f=r.__k||Oe;for(ft(t)||
(t=[t]),c=Dn(n,t,f,c,y=t.length),h=0;h<y;h++)(d=n.__k[h])!=null&&(_=~d.__i&&f[d.__i]||Pe,d.__i=h,b=Ze(e,d,_,s,i,a,u,c,l,m),p=d.__e,(_.ref!=d.ref||8&_.__u)&&(_.ref&&
ze(_.ref,null,d,_),d.ref&&m.push(d.ref,d.__c||p,d)),S=S||p,!(4&d.__u)||d.__v&&c&&c==_.__e&&typeof d.type=="function"?typeof d.type=="function"&&b!==void 0?c=b:p&&
(c=p.nextSibling):c=yt(d,c,e,!_.__v),_.__&&(_.__=_.__e=null),d.__u&=-21);return n.__e=S,c}function Dn(e,t,n,r,s){var i,a,u,c,l,m,h,_,d,p=n.length,S=p,y=0,b=0,f=e.
__k=Array(s);for(i=0;i<s;i++)(a=t[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=f[i]=xe(null,a):ft(a)?a=f[i]=
xe(T,{children:a}):a.constructor===fe&&a.__b?a=f[i]=xe(a.type,a.props,a.key,a.ref,a.__v):f[i]=a,c=i+y,a.__=e,a.__b=e.__b+1,u=null,~(l=a.__i=In(a,n,c,S))&&(S--,(u=
n[l])&&(u.__u|=2)),u&&u.__v?(a.__u|=16,l==c-1?y--:l==c+1?y++:l!=c&&(l>c?y--:y++,b=1)):(~l||(s>p?y--:s<p&&y++),typeof a.type!="function"&&(a.__u|=4))):f[i]=null;
if(b){for(m=[],h=[],i=0;i<s;i++)if((a=f[i])&&16&a.__u){for(y=0,_=m.length;y<_;)m[d=y+_>>1]<a.__i?y=d+1:_=d;m[y]=a.__i,h[i]=y+1}for(y=m.length;i--;)h[i]&&(h[i]==
y?y--:f[i].__u|=4)}if(S)for(i=0;i<p;i++)!(u=n[i])||2&u.__u||(u.__e==r&&(r=X(u)),je(u,u));return r}function yt(e,t,n,r){var s,i,a,u,c;if(typeof e.type=="function"){
if(e.props.__P)return t;if(s=e.__k)for(i=0;i<s.length;i++)(a=s[i])&&(a.__=e,t=yt(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=X(e))&&!t.parentNode&&(t=null),u=e.
__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;for(u!=c&&(!r&&n.moveBefore&&u.parentNode?n.moveBefore(u,t):n.insertBefore(u,t||null)),t=u;(t=t&&t.nextSibling)&&t.nodeType==
8&&!t.data.startsWith("$s"););return t}function In(e,t,n,r){var s,i=e.key,a=e.type,u=t[n],c=u&&!(2&u.__u);if(u===null&&i==null||c&&i==u.key&&a==u.type)return n;if(r>(c?1:0)){for(s=n-1;s>=0;s--)if((u=
t[s])&&!(2&u.__u)&&i==u.key&&a==u.type)return s;for(s=n+1;s<t.length;s++)if((u=t[s])&&!(2&u.__u)&&i==u.key&&a==u.type)return s}return-1}function lt(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Se(e,t,n,r,s){var i,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof r=="string"&&(e.style.
cssText=r=""),r)for(t in r)n&&t in n||lt(e.style,t);if(n)for(t in n)r&&n[t]===r[t]||lt(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof r=="function"||(a=Fe[t]||(Fe[t]=An(t)),(e.__a||(e.__a={}))[t]=qe,i=t!=(t=t.replace(mt,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,i):e.removeEventListener(t,a,i));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function An(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[ke]==null)t[ke]=qe++;else if(t[ke]<this.__a[e])return;return n(w.event?w.event(t):t)}}}function Ze(e,t,n,r,s,i,a,u,c,l){var m,h,
_,d,p,S,y,b,f,k,v,K,me,Te,q,pe,j,Y,Z=t.type;if(t.constructor!==fe)return null;128&n.__u&&(c=32&n.__u,m=n.__c.__z)&&(t.__u|=c,h=i=[],m.nodeType==8?u=Re(m,i):i.push(
m),u=i[0]||u),(m=w.__b)&&m(t);e:if(typeof Z=="function"){_=a.length;try{if(b=t.props,f=(m=Z.prototype)&&m.render,k=(m=Z.contextType)&&r[m.__c],v=m?k?k.props.value:
m.__:r,(d=n.__c)?(t.__c=d,2&d.__g&&(d.__g|=1)):(f?t.__c=d=new Z(b,v):(t.__c=d=new Ce(b,v),d.constructor=Z,d.render=Nn),k&&k.sub(d),d.state||(d.state={}),d.__n=r,
d.__g|=8,d.__h=[],d.__k=[]),f&&(d.__s||(d.__s=d.state),Z.getDerivedStateFromProps&&(d.__s==d.state&&(d.__s=J({},d.__s)),J(d.__s,Z.getDerivedStateFromProps(b,d.__s)))),
p=d.props,S=d.state,d.__v=t,n.__c){if(b!==p&&f&&!Z.getDerivedStateFromProps&&d.componentWillReceiveProps&&d.componentWillReceiveProps(b,v),t.__v==n.__v&&!(8&d.__g)||
!(4&d.__g)&&d.shouldComponentUpdate&&d.shouldComponentUpdate(b,d.__s,v)===!1){t.__v!=n.__v&&(d.props=b,d.state=d.__s,d.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(
function($){$&&($.__=t)}),Oe.push.apply(d.__h,d.__k),d.__k=[],d.__h.length&&a.push(d),u=X(n);break e}d.componentWillUpdate&&d.componentWillUpdate(b,d.__s,v),f&&
d.componentDidUpdate&&d.__h.push(function(){d.componentDidUpdate(p,S,y)})}else f&&!Z.getDerivedStateFromProps&&d.componentWillMount&&d.componentWillMount(),f&&d.
componentDidMount&&d.__h.push(d.componentDidMount);d.context=v,d.props=b,d.__P=e,d.__g&=-5,K=w.__r,me=f?1:25;do d.__g&=-9,K&&K(t),m=d.render(d.props,d.state=d.__s,
d.context);while(8&d.__g&&--me);f&&(Oe.push.apply(d.__h,d.__k),d.__k=[]),d.state=d.__s,d.getChildContext&&(r=J({},r,d.getChildContext())),f&&n.__c&&d.getSnapshotBeforeUpdate&&
(y=d.getSnapshotBeforeUpdate(p,S)),Te=m&&m.type===T&&m.key==null?m.props.children:m,b.__P&&(m=u,s=(e=b.__P).namespaceURI,c=i=null,n.props&&n.props.__P!=e&&(n.__k.
some(function($){$&&je($,$)}),n.__k=null),u=n.__k&&X(n,0)),u=gt(e,Te,t,n,r,s,i,a,u,c,l),b.__P&&(t.__e=null,u=m),t.__u&=-161,h&&h.some(G),d.__h.length&&a.push(d),
1&d.__g&&(d.__g&=-4)}catch($){if(a.length=_,t.__v=null,c||i)if($&&$.then){if(t.__u|=128|c,i){for(~(j=i.indexOf(u||void 0))||(j=i.length);(Y=i[j-1])&&Y.nodeType==
8;)j--;for(;j<i.length;j++)if(Y=i[j])if(i[j]=null,q){if(Y==pe)break}else{if(Y.nodeType!=8)break;Y.data.startsWith("$s")&&(pe=Re(q=Y))}}if(!q){for(;u&&u.nodeType==
8&&u.nextSibling;)u=u.nextSibling;q=u}(m=Re(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,u=m):t.__e=u,u=u&&u.nextSibling}else i&&i.some(G);else t.__e=n.__e;t.__k||(t.__k=
n.__k||[]),t.__k.some(function(ut){ut&&(ut.__=t)}),$&&$.then||bt(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),w.__e($,t,n)}}else u=t.__e=En(n.__e,t,n,r,s,i,a,c,l,e);
return(m=w.diffed)&&m(t),u}function Re(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$\
s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function bt(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(bt))}function vt(e,t,n){for(var r=0;r<
n.length;)ze(n[r++],n[r++],n[r++]);w.__c&&w.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(i){i.call(s)})}catch(i){w.__e(i,s.__v)}})}function En(e,t,n,r,s,i,a,u,c,l){
var m,h,_,d,p,S,y,b,f=n.props||Pe,k=t.props,v=t.type;if(v=="svg"?s="http://www.w3.org/2000/svg":v=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://w\
ww.w3.org/1999/xhtml"),i){for(m=0;m<i.length;m++)if((p=i[m])&&(v?p.localName==v:p.nodeType==3)){e=p,i[m]=null;break}}if(!e){if(b=l.ownerDocument||document,!v)return b.
createTextNode(k);e=b.createElementNS(s,v,k.is?k:l),u&&(w.__m&&w.__m(t,i),u=!1),i=null}if(v){if(l=v=="template"&&e.content||e,i=v=="textarea"&&k.defaultValue!=null?
null:i&&_t.call(l.childNodes),!u&&i)for(f={},m=0;m<e.attributes.length;m++)f[(p=e.attributes[m]).name]=p.value;for(m in f)p=f[m],m=="dangerouslySetInnerHTML"?_=
p:m=="children"||m in k||m=="value"&&"defaultValue"in k||m=="checked"&&"defaultChecked"in k||Se(e,m,null,p,s);for(m in k)p=k[m],m=="children"?d=p:m=="dangerousl\
ySetInnerHTML"?h=p:m=="value"?S=p:m=="checked"?y=p:u&&typeof p!="function"||f[m]===p||Se(e,m,p,f[m],s);h?(u||_&&(h.__html==_.__html||h.__html==e.innerHTML)||(e.
innerHTML=h.__html),t.__k=[]):(_&&(e.textContent=""),(v=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&On.test(v))&&(s="http://www.w3.org/1999/xhtml"),
gt(l,d,t,n,r,s,i,a,i?i[0]:n.__k&&X(n,0),u,c),i&&i.some(G)),u&&v!="textarea"||(m="value",v=="progress"&&S==null?e.removeAttribute(m):S==null||S===e[m]&&(v!="prog\
ress"||S)||Se(e,m,S,f[m],s),m="checked",y!=null&&y!=e[m]&&Se(e,m,y,f[m],s))}else f===k||u&&e.data==k||(e.data=k);return e}function ze(e,t,n,r){try{typeof e=="fu\
nction"?t?t.__x=e(t)||1:r&&(r=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){w.__e(s,n)}}function je(e,t,n){var r,
s,i,a;if(w.unmount&&w.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||ze(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(u){
w.__e(u,t)}r.__P=r.__n=null}if(r=e.__k)for(a=0;a<r.length;a++)r[a]&&je(r[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((r=e.__c)&&(r=r.__z)&&(s=Re(r,i=[]))&&
(r==e.__e&&i.some(G),G(s),G(r)),G(e.__e)),e.__e=e.__c=e.__=null}function Nn(e,t,n){return this.constructor(e,n)}function wt(e,t){var n,r,s,i;w.__&&w.__(e,t),t.nodeType==
9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=xe(T,{children:[e]}),s=[],i=[],Ze(t,t.__k,r||Pe,Pe,t.namespaceURI,r?null:t.firstChild?_t.call(t.childNodes):
null,s,r?r.__e:t.firstChild,n,i),vt(s,t.__k,i),t.__k.props.children=null}function Tt(e){function t(n){var r,s;return this.getChildContext||(r=new Set,(s={})[t.__c]=this,this.getChildContext=function(){return s},this.shouldComponentUpdate=
function(i){this.props.value!=i.value&&r.forEach(function(a){a.__g|=4,He(a)})},this.sub=function(i){r.add(i);var a=i.componentWillUnmount;i.componentWillUnmount=
function(){r.delete(i),a&&a.call(i)}}),n.children}return t.__c="__cC"+pt++,t.__=e,t.Provider=(t.Consumer=function(n,r){return n.children(r)}).contextType=t,t}w={__e:function(e,t,n,r){for(var s,i,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(i=s.constructor)&&i.getDerivedStateFromError)&&s.setState(
i.getDerivedStateFromError(e)),s.componentDidCatch&&(s.componentDidCatch(e,r||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(u){e=u}}throw Le=0,e}},ct=0,Pn=function(e){
return e!=null&&e.constructor===fe},Ce.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=J({},this.state)),typeof e=="function"&&(e=
e(J({},n),this.props)),e&&(J(n,e),this.__v&&(t&&this.__k.push(t),He(this)))},Ce.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),He(
this))},Ce.prototype.render=T,V=[],Le=0,dt=function(e,t){return e.__v.__b-t.__v.__b},ke=Symbol(),mt=/(PointerCapture)$|Capture$/i,qe=0,Fe={},pt=0;var Ot,P,St,Ve=Object.is,De=0,Dt=[],Ie=[],L=w,kt=L.__r,xt=L.diffed,Ct=L.__c,Rt=L.unmount;function se(e){var t=Ot++;L.__h&&L.__h(P,t,De||e),De=0;var n=P.__H||(P.
__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function g(e){return De=1,$n(Et,e)}function $n(e,t,n){var r,s=se(2);return s.t=e,s.__c||(s.__=[n?n(t):Et(void 0,
t),function(i){var a=(s.__N||s.__)[0],u=s.t(a,i);Ve(a,u)||(s.__N=[u,s.__[1]],s.__c.setState({}))}],s.__c=P,P.__f||(P.__f=!0,P.shouldComponentUpdate=(r=P.shouldComponentUpdate,
function(i,a,u){var c=this.__H;if(!c)return!0;var l=!1,m=this.props!=i;if(c.__.some(function(_){_.__N&&(l=!0,Ve(_.__[0],_.__N[0])||(m=!0))}),r){var h=r.call(this,
i,a,u);return l?h||m:h}return!l||m}))),s.__}function D(e,t){var n=se(3);!L.__s&&We(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,P.__H.__h.push(n))}function B(e,t){var n=se(
4);!L.__s&&We(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,P.__h.push(n))}function M(e){return De=5,Un(function(){return{current:e}},[])}function Un(e,t){var n=se(7);return We(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Ae(e){var t=P.context[e.__c],n=se(9);return n.c=e,t?(n.__==null&&(n.__=!0,t.sub(P)),t.props.value):e.__}function It(){for(var e=se(11),t=P.__v;!e.__;){var n=t.__c||t,r=n.__m||!t.__&&(n.__m=["P0",0]);r&&(e.__=r[0]+"-"+r[1]++),t=t.__}return e.__}function At(e){for(var t,
n=[],r=function(){try{_e(t)}catch(s){e?L.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=Ie.shift();)r();Ie=n}function Mn(){var e;do for(At(
1);e=Dt.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(_e),t.__h.some(Be),t.__h=[]}catch(n){t.__h=[],L.__e(n,e.__v)}}while(Ie.length)}L.__k=At,L.__r=function(e){
kt&&kt(e);var t=e.__c,n=t.__H;n&&(P==t?t.__h=[]:(n.__h.some(_e),n.__h.some(Be)),n.__h=[],n.__.some(function(r){r.__N&&(r.__=r.__N),r.u=r.__N=void 0})),P=t,Ot=0},
L.diffed=function(e){xt&&xt(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&Pt(Dt.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),P=null},L.__c=function(e,t){
t.some(function(n){try{n.__h.some(_e),n.__h=n.__h.filter(function(r){return!r.__||Be(r)})}catch(r){n.__h=[function(){throw r}]}}),Ct&&Ct(e,t)},L.unmount=function(e){
Rt&&Rt(e);var t,n,r=e.__c;r&&r.__H&&(r.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,
Pt(Ie.push(s))}else _e(s)}catch(i){t=i}}),r.__H=void 0,t&&L.__e(t,r.__v))};var Lt=typeof requestAnimationFrame=="function";function Fn(e){var t=function(){clearTimeout(
n),Lt&&cancelAnimationFrame(r),setTimeout(e)},n=setTimeout(t,35),r=Lt&&requestAnimationFrame(t)}function Pt(e){e!=1&&St==L.requestAnimationFrame||((St=L.requestAnimationFrame)||
Fn)(Mn)}function _e(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function Be(e){e.__c=e.__()}function We(e,t){return!e||e.length!=t.length||t.some(function(n,r){
return!Ve(n,e[r])})}function Et(e,t){return typeof t=="function"?t(e):t}var Hn=Symbol.for("pv"),qn=0;function o(e,t,n,r,s,i){t||(t={});var a,u,c=t;if("ref"in c&&typeof e!="function")for(u in c={},t)u=="ref"?a=t[u]:c[u]=t[u];var l={type:e,props:c,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:Hn,__v:--qn,__i:-1,__u:0};return(s||i)&&(l.__source=s,l.__self=i),w.vnode&&w.vnode(l),l}var Zn=1e4,Nt=()=>{};function ie(e){Nt(e)}function $t(){let[e,t]=g("");return Nt=t,D(()=>{let n=setTimeout(()=>t(""),Zn);return()=>clearTimeout(n)},[e]),o("div",
{role:"status",class:"said",children:e&&o("p",{children:e})})}var Ee="pando.token";var E=class e extends Error{constructor(n,r,s){super(r);this.status=n;this.field=s}status;field;static of(n,r){let s=`the server answered ${n}`;try{let{error:i,
detail:a,field:u}=JSON.parse(r);return new e(n,i??a??s,u)}catch{return new e(n,r===""||r.startsWith("<")?s:r)}}},Ut=()=>Promise.reject(new Error("nobody can be \
asked for a token")),Qe;function Mt(e){Ut=e}function Ke(){sessionStorage.removeItem(Ee),location.reload()}async function Ye(e){for(;;){let t=sessionStorage.getItem(
Ee);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof E&&n.status===401))throw n}t===sessionStorage.getItem(Ee)&&(Qe??=Ut(t!==null).finally(
()=>Qe=void 0),sessionStorage.setItem(Ee,await Qe))}}function ee(e,t,n,r=15e3){return Ye(async s=>{let i=new Headers(t.headers);s&&i.set("Authorization",s);let a=new AbortController,
u=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,c=setTimeout(()=>a.abort(new Error("the server does not answer")),r);try{let l=await fetch(e,{...t,headers:i,
signal:u,cache:"no-store"});if(!l.ok)throw E.of(l.status,await l.text());return await n(l)}catch(l){throw l instanceof TypeError?new Error("the server cannot be\
 reached"):l}finally{clearTimeout(c)}})}function he(e){return ee(e,{},t=>t.json())}function Ft({closed:e,giver:t,verb:n}){let[r,s]=g(),i=M(null);return B(()=>Mt(u=>new Promise(c=>s({refused:u,answer:c}))),[]),D(()=>{r&&i.current.showModal()},[
r]),r?o("dialog",{ref:i,class:"login","aria-labelledby":"login-title",onClose:()=>i.current?.showModal(),children:o("form",{method:"dialog",onSubmit:u=>{u.preventDefault();
let c=new FormData(u.currentTarget).get("token");s(void 0),r.answer(c.trim())},children:[o("h2",{id:"login-title",children:"Sign in"}),o("p",{id:"login-problem",
children:[r.refused?"That token was refused.":e," ",t," can give you one."]}),o("label",{children:["Token",o("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),o("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:n})})]})}):null}var zn=new Map;function Ge(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return zn.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function Ht(){
let[e,t]=g(Ge);return D(()=>{let n=()=>t(Ge());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function z(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function te(e){let{view:t,params:n}=Ge();for(let[r,s]of Object.entries(e))
s?n.set(r,s):n.delete(r);history.replaceState(null,"",z(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}function R(e,t){return`${e.toLocaleString()} ${t}${e===1?"":"s"}`}function Je(e){return e.charAt(0).toUpperCase()+e.slice(1)}function I(e){return Je(e)+(/[.?!]$/.
test(e)?"":".")}function A(e,t){let n=Object.entries(t).flatMap(([r,s])=>[s??[]].flat().map(i=>`${r}=${encodeURIComponent(i)}`));return n.length===0?e:`${e}${e.
includes("?")?"&":"?"}${n.join("&")}`}var jn="import",qt={first:100,max:1e3},Vn=10,Bn=404,Wn=413;function Zt(){let[e,t]=g(),n=M(void 0),r=async(s,i,a)=>{n.current?.abort();let{signal:u}=n.current=new AbortController,
c=l=>u.aborted||t(m=>({...m,...l}));t({file:s,options:i,dryRun:a,uploaded:0,ended:!1});try{let l=A("imports",{source:jn,...i,name:s.name,"dry-run":String(a)}),m=await Qn(
l,s,u,h=>c({uploaded:h}));await Kn(m,u,h=>c({status:h,ended:zt(h)}))}catch(l){c({error:l,ended:!0})}};return{run:e,check:(s,i)=>{r(s,i,!0)},record:(s,i)=>{r(s,i,
!1)},reset:()=>{n.current?.abort(),t(void 0)}}}function zt({state:e}){return e==="done"||e==="failed"}function Qn(e,t,n,r){return Ye(i=>new Promise((a,u)=>{let c=new XMLHttpRequest;
c.open("POST",e),c.setRequestHeader("Content-Type","application/octet-stream"),i&&c.setRequestHeader("Authorization",i),c.upload.onprogress=l=>r(l.loaded/(l.total||
1)),c.onload=()=>{c.status===Wn?u(new Error("the file is too large for this service; split it into several")):c.status>=300?u(E.of(c.status,c.responseText)):a(c.
responseText)},c.onerror=c.onabort=()=>u(new Error("the upload broke off. If you have changed or moved the file, choose it again")),n.addEventListener("abort",()=>c.
abort()),c.send(t)})).then(JSON.parse)}async function Kn(e,t,n){let r=e,s=0;n(r);for(let i=qt.first;!zt(r)&&!t.aborted;i=Math.min(2*i,qt.max)){await new Promise(
a=>setTimeout(a,i));try{r=await he(`imports/${encodeURIComponent(e.id)}`),s=0,n(r)}catch(a){if(a instanceof E&&a.status===Bn)throw new Error("the server that ha\
d the file has stopped");if(++s===Vn)throw a}}}var Yn="50";function jt(e,t,n){let[r,s]=g({}),[i,a]=g(0);D(()=>{let c=!0;return n().then(l=>c&&s({key:e,value:l}),l=>c&&s({key:e,error:l})),()=>{c=!1}},[e,t,i]);
let u=()=>{r.error&&s({}),a(c=>c+1)};return{...r.key===e&&r,reload:u}}function W(e){return jt(e,0,()=>he(e))}function ae(e,t,n){let[r,s]=g({path:e,pages:1}),i=r.
path===e?r.pages:1;return jt(e,`${i} ${n}`,async()=>{let a=[],u;for(let c=0;c===0||c<i&&u;c++){let l=await he(A(e,{limit:Yn,after:u}));a.push(...l[t]),u=l.next}
return{rows:a,more:u?()=>s({path:e,pages:i+1}):void 0}})}function U({load:e,what:t,children:n}){return e.error?o("div",{class:"notice",role:"alert",children:[o(
"p",{class:"headline",children:["Could not load ",t]}),o("p",{children:I(e.error.message)}),o("button",{type:"button",onClick:e.reload,children:"Try again"})]}):
e.value===void 0?o("p",{class:"card empty loading",role:"status",children:["Loading ",t,"…"]}):o(T,{children:n(e.value)})}var Vt="pando.zone",Xe=864e5,et=Intl.DateTimeFormat().resolvedOptions().timeZone,tt=[...new Set(["UTC",et,...Intl.supportedValuesOf("timeZone")])],ge=Tt({zone:"\
UTC",setZone:e=>{}}),O=()=>Ae(ge).zone;function Bt(){let[e,t]=g(()=>tt.find(r=>r===localStorage.getItem(Vt))??"UTC");return{zone:e,setZone:r=>{localStorage.setItem(
Vt,r),t(r)}}}function Wt(e){return e!==null&&/^[1-9]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(Date.parse(e))}function F(e,t){let n=new Intl.DateTimeFormat("en",{
timeZone:t,year:"numeric",month:"2-digit",day:"2-digit"}).formatToParts(e);return["year","month","day"].map(r=>n.find(s=>s.type===r).value).join("-")}function ue(e,t,n){
return new Date(Date.UTC(e,t-1,n)).toISOString().slice(0,10)}function Qt(e){return F(Date.parse(e)+Xe,"UTC")}function ye(e,t){let n=Date.parse(e)-Xe,r=Date.parse(
e)+Xe;for(;r-n>1;){let s=Math.floor((n+r)/2);F(s,t)<e?n=s:r=s}return new Date(r)}var Kt="gregory";function H(e,t){return e?new Date(e).toLocaleString(void 0,{timeZone:t,
calendar:Kt,dateStyle:"medium",timeStyle:"short"}):"No date"}function be(e,t="long"){return e.includes("-")?new Date(e).toLocaleDateString(void 0,{timeZone:"UTC",
calendar:Kt,year:"numeric",month:t}):e}function Yt(e,t){let[n,r]=e.split("-").map(Number),s=[e];for(let i=1;s.at(-1)<t;i++)s.push(r?ue(n,r+i,1).slice(0,7):String(
n+i));return s}var ve="custom";function Jt(e){let[t,n]=F(Date.now(),e).split("-").map(Number),r=(i,a)=>({title:i,from:ue(t,a,1),to:ue(t,a+1,0)}),s=(i,a)=>({title:i,from:ue(a,1,
1),to:ue(a,12,31)});return{"":{title:"All time"},"this-month":r("This month",n),"last-month":r("Last month",n-1),"this-year":s("This year",t),"last-year":s("Las\
t year",t-1)}}function Xt(e){return Object.fromEntries([...e].filter(([t])=>["period","from","to"].includes(t)))}function en(e,t){if(e.get("period")!==ve)return Jt(
t)[e.get("period")??""]??{};let[n,r]=[e.get("from"),e.get("to")].map(s=>Wt(s)?s:void 0);return{from:n,to:r}}function le(e){let t=O(),{from:n,to:r}=en(e,t);return{
from:n&&ye(n,t).toISOString(),until:r&&ye(Qt(r),t).toISOString()}}function ce({params:e,search:t,children:n}){let{zone:r,setZone:s}=Ae(ge),i=e.get("period")??"",
{from:a,to:u}=en(e,r),c=l=>te({period:l,from:l===ve?a:"",to:l===ve?u:""});return o("div",{class:"filters",children:[t,o("label",{children:["Period",o("select",{
name:"period",value:i,onChange:l=>c(l.currentTarget.value),children:[Object.entries(Jt(r)).map(([l,{title:m}])=>o("option",{value:l,children:m})),o("option",{value:ve,
children:"Other dates…"})]})]}),o("label",{children:["Time zone",o("select",{name:"zone",value:r,onChange:l=>s(l.currentTarget.value),children:tt.map(l=>o("op\
tion",{value:l,children:[l.replaceAll("_"," "),l===et&&l!=="UTC"?" (yours)":""]}))})]}),i===ve&&o(T,{children:[o(Gt,{title:"First day",name:"from",params:e}),o(
Gt,{title:"Last day",name:"to",params:e})]}),n,a&&u&&u<a&&o("p",{class:"problem",role:"alert",children:"The last day is before the first day."})]})}function Gt({
title:e,name:t,params:n}){return o("label",{children:[e,o("input",{type:"date",name:t,max:"9998-12-31",value:n.get(t)??"",onChange:r=>te({[t]:r.currentTarget.value})})]})}function tn(e){let[t,n]=g(e);return D(()=>{let r=setTimeout(()=>n(e),150);return()=>clearTimeout(r)},[e]),t}function nn(){let e=M(null),[t,n]=g({width:0,height:0});return B(()=>{let r=e.current,s=()=>n({width:r.clientWidth,height:r.clientHeight}),i=new ResizeObserver(
s);return i.observe(r),s(),()=>i.disconnect()},[]),{ref:e,...t}}function ne(e){return e.split(".")[1]?.length??0}function on(e,t){return BigInt(e.replace(".","")+"0".repeat(t-ne(e)))}function ot(e,t){let n=(e<0n?-e:e).toString().
padStart(t+1,"0"),r=n.length-t;return`${e<0n?"-":""}${n.slice(0,r)}${t>0?".":""}${n.slice(r)}`}function we(e){let t=e.reduce((n,r)=>Math.max(n,ne(r)),0);return ot(
e.reduce((n,r)=>n+on(r,t),0n),t)}function rt(e){return ot(-on(e,ne(e)),ne(e))}function oe(e,t){return we([e,rt(t)])}function Q(e){return Math.sign(Number(e))}var nt=new Map;
function x(e,t){let n=ne(e),r=t+n;return nt.has(r)||nt.set(r,new Intl.NumberFormat(void 0,{style:"currency",currency:t,minimumFractionDigits:n,maximumFractionDigits:n})),
nt.get(r).format(e)}function st(e){return .5.toLocaleString().includes(",")?e.replace(".",","):e}function rn(e,t){let n=e.trim().replace(/[٠-٩۰-۹]/g,i=>String(
i.charCodeAt(0)%16)),[,r,s=""]=/^(\d+)(?:[.,٫](\d*))?$/.exec(n)??[];if(!(r===void 0||s.length>t))return ot(BigInt(r+s.padEnd(t,"0")),t)}function de({title:e,verb:t,danger:n,disabled:r,problem:s,onSubmit:i,onClose:a,children:u}){let c=M(null),l=It(),m=M(!1),[h,_]=g(!1);return B(()=>c.current.showModal(),
[]),o("dialog",{ref:c,"aria-labelledby":l,onClose:a,onCancel:p=>h&&p.preventDefault(),children:o("form",{method:"dialog",onSubmit:async p=>{if(p.preventDefault(),
!(m.current||!c.current?.open)){_(m.current=!0);try{await i(new FormData(p.currentTarget))&&c.current?.close()}finally{_(m.current=!1)}}},children:[o("h2",{id:l,
children:e}),u,s&&o("p",{class:"notice",role:"alert",children:s}),o("div",{class:"buttons",children:[o("button",{type:"button",disabled:h,onClick:()=>c.current.
close(),children:"Cancel"}),o("button",{type:"submit",class:n?"danger":"primary",disabled:r,"aria-disabled":h,children:h?"Working…":t})]})]})})}function N({label:e,columns:t,rows:n,keyOf:r,total:s,more:i}){let a=u=>t.map(({title:c,cell:l,kind:m},h)=>h===0?o("th",{scope:"row",children:l(u)}):o("td",{class:m,
"data-title":c,children:l(u)}));return o("div",{class:"wide",children:[o("table",{"aria-label":e,children:[o("thead",{children:o("tr",{children:t.map(({title:u,
kind:c})=>o("th",{scope:"col",class:c,children:o("span",{class:c==="action"?"unseen":void 0,children:u})}))})}),o("tbody",{children:n.map((u,c)=>o("tr",{children:a(
u)},r?.(u)??c))}),s&&o("tfoot",{children:o("tr",{children:a(s)})})]}),i&&o("button",{type:"button",class:"more",onClick:i,children:"Show more"})]})}function C({
children:e}){return o("bdi",{class:"name",title:e,children:e})}function Ne({of:e}){return o("div",{children:Object.entries(e.sums).map(([t,n])=>o("span",{class:"\
sum",children:x(n,t)}))})}var Gn=12*36e5,sn="It is not known whether this refund was recorded. Send it again: it cannot be recorded twice.",$e=e=>`pando.refund.${e.id}`;function an(e){return JSON.
parse(sessionStorage.getItem($e(e))??"null")??void 0}function Jn(){return Array.from(crypto.getRandomValues(new Uint32Array(4)),e=>e.toString(16).padStart(8,"0")).
join("")}function un(e){return e instanceof E&&[400,404,422].includes(e.status)}function ln({donation:e,onClose:t}){let n=O(),{currency:r}=e,s=oe(e.amount,e.refunded),
i=F(Date.now(),n),[a,u]=g(()=>an(e)),[c,l]=g(st(a?.body.amount??s)),[m,h]=g(a&&sn),_=rn(c,ne(s)),d=_!==void 0&&Q(_)>0&&Q(oe(s,_))>=0,p=b=>{let f=b.get("date"),k=ye(
f,n).getTime()+Gn,v=f===i?void 0:new Date(Math.max(k,e.time?Date.parse(e.time)+1:k)).toISOString();return{key:Jn(),body:{donation:e.id,amount:_,currency:r,reason:b.
get("reason").trim(),time:v}}},S=async b=>{let f=a??p(b);sessionStorage.setItem($e(e),JSON.stringify(f));let k={"Content-Type":"application/json","Idempotency-K\
ey":f.key};try{return await ee("adjustments",{method:"POST",headers:k,body:JSON.stringify(f.body)},v=>v.json()),sessionStorage.removeItem($e(e)),ie(`Recorded a \
refund of ${x(f.body.amount,r)}.`),!0}catch(v){return un(v)&&sessionStorage.removeItem($e(e)),u(an(e)),h(`${I(v.message)} ${un(v)?"Nothing was recorded.":sn}`),
!1}},y=a?"Send again":d?`Refund ${x(_,r)}`:"Refund";return o(de,{title:"Record a refund",verb:y,danger:!0,disabled:!a&&!d,problem:m,onSubmit:S,onClose:t,children:[
o("div",{children:[o("strong",{children:o(C,{children:e.donor})}),o("p",{class:"quiet",children:[x(e.amount,r)," · ",H(e.time,n)]})]}),o("fieldset",{disabled:a!==
void 0,children:[o("label",{children:["Amount in ",r,o("input",{name:"amount",inputMode:"decimal",autocomplete:"off",value:c,"aria-invalid":!d,onInput:b=>l(b.currentTarget.
value)}),o("small",{class:d||a?void 0:"problem",children:["At most ",st(s),", without thousands separators."]})]}),o("label",{children:["Date",o("input",{name:"\
date",type:"date",required:!0,min:e.time&&[F(Date.parse(e.time),n),i].sort()[0],max:i,defaultValue:a?.body.time?F(Date.parse(a.body.time),n):i})]}),o("label",{children:[
"Reason",o("input",{name:"reason",required:!0,pattern:".*\\S.*",maxLength:1e3,autocomplete:"off",dir:"auto",defaultValue:a?.body.reason}),o("small",{children:"L\
eave out the donor's name: erasing a donor does not change this text."})]})]}),o("p",{class:"quiet",children:"This changes the books only. It sends no money."})]})}function cn({params:e,isAdmin:t}){let n=O(),[r,s]=g(""),i=tn(r.trim()),a=le(e),u=ae(A("donations",{donor:i,...a}),"donations"),[c,l]=g(),h=[{title:"Donor",cell:p=>o(
C,{children:p.donor})},{title:"Date",kind:"time",cell:p=>H(p.time,n)},{title:"Region",cell:p=>o(C,{children:p.region})},{title:"Amount",kind:"number",cell:p=>o(
"strong",{children:x(p.amount,p.currency)})},{title:"Refunded",kind:"number",cell:p=>Q(p.refunded)>0&&x(p.refunded,p.currency)},...t?[{title:"Action",kind:"acti\
on",cell:p=>Q(oe(p.amount,p.refunded))>0&&o("button",{type:"button","aria-label":`Refund ${x(p.amount,p.currency)} from ${p.donor}`,onClick:()=>l(p),children:"R\
efund…"})}]:[]];return o(T,{children:[o(ce,{params:e,search:o("label",{class:"search",children:["Search by donor",o("input",{type:"search",dir:"auto",placeholder:"\
Part of a name",maxLength:200,value:r,onInput:p=>s(p.currentTarget.value)})]})}),o(U,{load:u,what:"the donations",children:({rows:p,more:S})=>p.length===0&&!S?o(
"p",{class:"card empty",role:"status",children:[i?"No donor has such a name":"There are no donations",a.from||a.until?" in this period.":"."]}):o("section",{class:"\
card",children:[o("p",{class:"quiet",role:"status",children:S?`The newest ${R(p.length,"donation")}`:`${R(p.length,"donation")}, newest first`}),o(N,{label:"Don\
ations",columns:h,rows:p,keyOf:y=>y.id,more:S})]})}),c&&o(ln,{donation:c,onClose:()=>{l(void 0),u.reload()}})]})}var Xn=30*6e4,eo={recording:"Running or interrupted",done:"Imported",undoing:"Undo not finished",undone:"Undone"};function pn({version:e,onUndone:t}){let n=O(),
r=ae("imports","imports",e),[s,i]=g(),a=({author:l,time:m})=>o("small",{class:"quiet",children:[H(m,n)," by ",o("bdi",{children:l})]}),u=[{title:"File",cell:l=>o(
T,{children:[o(C,{children:l.files.join(", ")}),a(l)]})},{title:"State",cell:l=>o("div",{children:[o("p",{class:l.state.endsWith("ing")?"warn":void 0,children:eo[l.
state]}),l.undo&&a(l.undo)]})},{title:"Donations",kind:"number",cell:l=>o(dn,{tally:l.donations,noun:"donation",isUndone:l.state==="undone"})},{title:"Refunds",
kind:"number",cell:l=>l.refunds.rows>0&&o(dn,{tally:l.refunds,noun:"refund",isUndone:l.state==="undone"})},{title:"Action",kind:"action",cell:l=>l.state!=="undo\
ne"&&o("button",{type:"button","aria-label":`Undo the import of ${l.files.join(", ")}`,onClick:()=>i(l),children:"Undo…"})}];return o("section",{class:"card h\
istory",children:[o("h2",{children:"Past imports"}),o(U,{load:r,what:"the past imports",children:({rows:l,more:m})=>l.length===0?o("p",{class:"quiet",children:"\
No file has been imported yet."}):o(N,{label:"Past imports",columns:u,rows:l,keyOf:h=>h.number,more:m})}),s&&o(to,{past:s,onUndone:t,onClose:()=>{i(void 0),r.reload()}})]})}
function dn({tally:e,noun:t,isUndone:n}){return o("div",{class:n?"undone":void 0,children:[o(Ne,{of:e}),o("small",{class:"quiet",children:R(e.rows,t)})]})}function mn({
rows:e,sums:t},n){let r=Object.entries(t).map(([s,i])=>x(i,s));return R(e,n)+(r.length>0?` of ${r.join(" and ")}`:"")}function to({past:e,onUndone:t,onClose:n}){
let[r,s]=g(),[i,a]=g(!1);return o(de,{title:"Undo this import?",verb:"Undo the import",danger:!0,problem:r,onSubmit:async c=>{s(void 0);try{let l=A(`imports/${e.
number}/undo`,{"with-refunds":c.has("with-refunds")?"true":void 0}),{undo:m}=await ee(l,{method:"POST"},p=>p.json(),Xn),{donations:h,refunds:_,kept:d}=m;return ie(
`Removed ${R(h.rows,"donation")} and ${R(_.rows,"refund")}.${d>0?` Kept ${d.toLocaleString()} that another import has too.`:""}`),t(),!0}catch(l){return l instanceof
E&&l.field==="with-refunds"?a(!0):s(`${I(l.message)} The undo may be incomplete. It is safe to try again.`),!1}},onClose:n,children:[o("strong",{children:o(C,{children:e.
files.join(", ")})}),o("p",{children:"This removes from the books:"}),o("ul",{class:"removed",children:[o("li",{children:mn(e.donations,"donation")}),e.refunds.
rows>0&&o("li",{children:mn(e.refunds,"refund")})]}),o("p",{class:"quiet",children:"A donation stays if another imported file has it too. The list keeps a recor\
d of the undo, and you can import the file again."}),i&&o("div",{class:"notice warning",role:"alert",children:[o("p",{children:"Some of these donations were ref\
unded after the import. Nothing was removed yet."}),o("label",{class:"choice",children:[o("input",{type:"checkbox",name:"with-refunds",required:!0}),"Remove tho\
se refunds too"]})]})]})}function fn({options:e,onApply:t,onClose:n}){let r=W("import-options"),s=async i=>{let a=[...i].map(([u,c])=>[u,c.split(`
`).filter(l=>l.trim()!=="")]);return t(Object.fromEntries(a.filter(([,u])=>u.length>0))),!0};return o(de,{title:"Reading options",verb:"Check the file again",disabled:!r.
value,onSubmit:s,onClose:n,children:[o("p",{class:"quiet",children:"Leave a field empty, and Pando finds it out or asks."}),o(U,{load:r,what:"the options",children:i=>o(
"div",{class:"options",children:i.options.map(a=>o("label",{children:[Je(a.name.replaceAll("-"," ")),o(no,{option:a,values:e[a.name]??[]}),o("small",{children:[
a.description," ",a.repeatable&&"One on each line."]})]}))})})]})}function no({option:{name:e,choices:t,repeatable:n},values:r}){return n?o("textarea",{name:e,rows:Math.
max(1,r.length),dir:"auto",defaultValue:r.join(`
`)}):t.length===0?o("input",{name:e,dir:"auto",autocomplete:"off",defaultValue:r[0]}):o("select",{name:e,children:[...new Set(["",...t,...r])].map(s=>o("option",
{selected:s===r[0],children:s}))})}function _n({previews:e,isTentative:t}){let n=O(),r=[{title:"Donor",cell:s=>o(C,{children:s.donor})},{title:`Date (${n})`,kind:"time",cell:s=>H(s.time,n)},{title:"\
Region",cell:s=>o(C,{children:s.region})},{title:"Kind",cell:s=>s.kind==="refund"?"Refund":"Donation"},{title:"Amount",kind:"number",cell:s=>o("strong",{children:x(
s.kind==="refund"?rt(s.amount):s.amount,s.currency)})}];return o(T,{children:e.map(({file:s,layout:i,first:a,ignored:u,notes:c})=>o("div",{class:"preview",children:[
o("h3",{children:["The first rows of ",o("bdi",{children:s}),t&&", with the suggested answers"]}),i&&o("p",{class:"quiet",children:["Recognised layout: ",i]}),c.
map(l=>o("p",{class:"notice info",children:I(l)})),a.length>0?o(N,{label:`First rows of ${s}`,columns:r,rows:a}):o("p",{children:"No row is a donation or a refu\
nd."}),u.length>0&&o("p",{class:"quiet",children:["Columns that are not imported:"," ",u.map((l,m)=>o(T,{children:[m>0&&", ",o("bdi",{children:l})]}))]})]}))})}var it="other",oo=["where","skip","accept","refund-where","reversed-where","debit-where","ignore"];function hn({questions:e,options:t,onAnswer:n}){let r=[...new Map(
e.map(u=>[`${u.option} ${u.text}`,u])).values()],s=new Set(e.map(u=>u.file)),i=W("import-options").value?.options;return o("form",{class:"questions",onSubmit:u=>{
u.preventDefault();let c=new FormData(u.currentTarget),l=r.map((m,h)=>{let _=c.get(`${h}-text`);return _===null?gn(m)[Number(c.get(String(h)))].options:{[m.option]:[
_.trim()]}});n(l.reduce(ro,t))},children:[r.map((u,c)=>o(so,{question:u,name:String(c),known:i?.find(({name:l})=>l===u.option),showsFile:s.size>1})),o("div",{class:"\
buttons",children:o("button",{type:"submit",class:"primary",children:"Continue to the preview"})})]})}function ro(e,t){let n=Object.entries(t).map(([r,s])=>[r,oo.
includes(r)?[...new Set([...e[r]??[],...s])]:s]);return{...e,...Object.fromEntries(n)}}function gn({choices:e,suggested:t}){return t?[t,...e.filter(n=>n.label!==
t.label)]:e}function so({question:e,name:t,known:n,showsFile:r}){let{text:s,file:i,places:a=[],suggested:u}=e,c=gn(e),[l,m]=g(c.length===0?it:u?"0":void 0),h=_=>o(
"input",{type:"radio",name:t,value:_,required:!0,checked:l===_,onChange:()=>m(_)});return o("fieldset",{children:[o("legend",{children:I(s)}),r&&i&&o(C,{children:`\
In ${i}`}),a.length>0&&o(C,{children:`For example: ${a.join(", ")}`}),c.map((_,d)=>o("label",{class:"choice",children:[h(String(d)),o("span",{children:[o("bdi",
{children:_.label})," ",_===u&&o("span",{class:"quiet",children:"(suggested)"})]})]})),c.length>0&&n?.choices.length===0&&o("label",{class:"choice",children:[h(
it),"Something else…"]}),l===it&&o("label",{class:"other",children:[o("span",{class:"quiet",children:n?.description??e.option}),o("input",{name:`${t}-text`,required:!0,
pattern:".*\\S.*",dir:"auto",autocomplete:"off"})]})]})}var io=[{title:"Result",cell:e=>o("span",{class:e.needsAttention?"warn":void 0,children:e.title})},{title:"Rows",kind:"number",cell:e=>e.tally.rows.toLocaleString()},
{title:"Amount",kind:"number",cell:e=>Object.keys(e.tally.sums).length>0&&o(Ne,{of:e.tally})}];function yn({status:e,dryRun:t}){let{accounts:n,ledger:r,rejects:s,
rejected:i,notes:a=[]}=e;if(!n||!r)return o("p",{children:R(e.recorded,"new donation")});let u=[{title:t?"New donations":"Donations recorded",tally:r.recorded},
{title:t?"New refunds":"Refunds recorded",tally:r.refundsRecorded},{title:"Donations that were already there",tally:r.known},{title:"Refunds that were already t\
here",tally:r.refundsKnown},...n.leftOut.map(l=>({title:`Left out: ${l.reason}`,tally:l})),{title:"Not recorded: another donation has the same id",tally:r.different,
needsAttention:!0},{title:"Not recorded: refunds that match no donation",tally:r.refundsUnmatched,needsAttention:!0},{title:"Rejected: rows that cannot be read",
tally:n.rejected,needsAttention:!0}].filter((l,m)=>m===0||l.tally.rows>0),c=[...s.map(({file:l,line:m,reason:h})=>`${l}, line ${m}: ${h}`),...a];return o("div",
{class:"report",children:[o(N,{label:"Report",columns:io,rows:u,total:{title:"In the file",tally:{rows:n.rows+n.extraItems,sums:{}}}}),n.extraItems>0&&o("p",{class:"\
quiet",children:["The file has ",R(n.rows,"row"),". A second amount or a refund in a row counts as a row of its own, ",R(n.extraItems,"time")," here."]}),c.length>
0&&o("div",{class:"notice warning",children:[o("h3",{children:["Rows to look at",i>s.length&&` (the first ${s.length} of ${i.toLocaleString()} rejected ones)`]}),
o("ul",{class:"plain",children:c.map(l=>o("li",{children:o(C,{children:l})}))})]})]})}function bn({run:e,flow:t}){let{file:n,options:r,dryRun:s,status:i,ended:a}=e,[u,c]=g(!1),l=i?.questions??[],m=i?.state==="done",h=l.length>0?void 0:e.error?.message??
i?.problem,_=M(null);return D(()=>_.current.focus(),[a]),o("section",{class:"card current",children:[o("header",{children:[o("div",{children:[o("h2",{ref:_,tabIndex:-1,
children:ao(e)}),o("p",{class:"quiet",children:o(C,{children:n.name})})]}),o("div",{class:"buttons",children:[a&&(s||!m)&&o("button",{type:"button",onClick:()=>c(
!0),children:"Reading options…"}),(a||s)&&o("button",{type:"button",onClick:t.reset,children:s?"Cancel":"Import another file"})]})]}),!a&&o(uo,{run:e}),h&&o("\
div",{class:"notice",role:"alert",children:[o("p",{children:I(h)}),o("p",{children:s?"Nothing was recorded.":"A part of the file may be recorded. Try again to r\
ecord the rest: nothing is recorded twice."}),o("button",{type:"button",onClick:()=>(s?t.check:t.record)(n,r),children:"Try again"})]}),l.length>0&&o(hn,{questions:l,
options:r,onAnswer:d=>t.check(n,d)}),m&&o(yn,{status:i,dryRun:s}),a&&i?.previews&&o(_n,{previews:i.previews,isTentative:l.length>0}),m&&(s?o(lo,{status:i,onConfirm:()=>t.
record(n,r)}):o("a",{href:z(""),children:"See the totals"})),u&&o(fn,{options:r,onApply:d=>t.check(n,d),onClose:()=>c(!1)})]})}function ao({dryRun:e,status:t,ended:n}){
return n?t?.questions?.length?t.questions.length===1?"One question about this file":"Some questions about this file":t?.state==="done"?e?"Preview: nothing is re\
corded yet":"Imported":e?"The file could not be checked":"The import has stopped":e?"Checking the file":"Importing"}function uo({run:{uploaded:e,status:t}}){let n=t?
t.recorded+t.known+t.different:0,[r,s]=t?t.state==="recording"?[`${n.toLocaleString()} of ${R(t.donations,"donation")}`,n/(t.donations||1)]:["Reading…"]:["Upl\
oading…",e];return o("label",{class:"progress",children:[r,s===void 0?o("progress",{},"unknown"):o("progress",{value:s})]})}function lo({status:{recorded:e,ledger:t},
onConfirm:n}){let r=t?.refundsRecorded.rows??0,s=[e>0&&R(e,"donation"),r>0&&R(r,"refund")].filter(Boolean);return s.length===0?o("p",{class:"notice info",children:"\
This file has nothing new to record."}):o("div",{class:"buttons confirm",children:o("button",{type:"button",class:"primary",onClick:n,children:["Import ",s.join(
" and ")]})})}function vn({flow:e}){let[t,n]=g(),[r,s]=g(!1),i=e.run?.dryRun===!1&&!e.run.ended,a=u=>{!u?.length||i||(n(u.length>1?"Drop one file at a time, or put the files \
into a ZIP archive.":void 0),u.length===1&&e.check(u[0],{}))};return B(()=>{let u=l=>{l.dataTransfer?.types.includes("Files")&&(l.preventDefault(),s(l.type==="d\
ragover"),l.type==="drop"&&a(l.dataTransfer.files))},c=["dragover","dragleave","drop"];return c.forEach(l=>addEventListener(l,u)),()=>c.forEach(l=>removeEventListener(
l,u))},[i]),o(T,{children:[t&&o("p",{class:"notice",role:"alert",children:t}),e.run?o(bn,{run:e.run,flow:e}):o("label",{class:r?"drop dragging":"drop",children:[
o("strong",{children:"Drop a file here, or choose one"}),o("span",{children:"A download from PayPal, Stripe or your bank, or your own list: CSV, Excel (.xlsx) o\
r ZIP."}),o("span",{children:"You see a preview before anything is recorded."}),o("input",{type:"file",class:"unseen",onChange:u=>a(u.currentTarget.files)})]}),
o(pn,{version:i,onUndone:()=>i||e.reset()})]})}function wn({params:e,isAdmin:t}){let n=O(),r=le(e),s=ae(A("adjustments",r),"adjustments"),i=[{title:"Donor",cell:a=>o(C,{children:a.donor})},{title:"Date",kind:"\
time",cell:a=>H(a.time,n)},{title:"Region",cell:a=>o(C,{children:a.region})},{title:"Reason",cell:a=>o(C,{children:a.reason})},{title:"Refunded",kind:"number",cell:a=>o(
"strong",{children:x(a.amount,a.currency)})}];return o(T,{children:[o(ce,{params:e}),o(U,{load:s,what:"the refunds",children:({rows:a,more:u})=>a.length===0?o("\
p",{class:"card empty",children:["There are no refunds",r.from||r.until?" in this period":"","."," ",t&&o("a",{href:z("donations"),children:"Find a donation to \
refund"})]}):o("section",{class:"card",children:[o("p",{class:"quiet",children:u?`The oldest ${R(a.length,"refund")}`:`${R(a.length,"refund")}, oldest first`}),
o(N,{label:"Refunds",columns:i,rows:a,keyOf:c=>c.id,more:u})]})})]})}var at=240,re={top:10,bottom:26,left:64},co=64,Tn=68,Sn=6;function kn({title:e,currency:t,totals:n,regions:r}){let{ref:s,width:i}=nn(),a=r.length>Sn?r.slice(0,Sn-
1):r,u=a.length<r.length?[...a,"All other regions"]:a,c=({region:f})=>a.includes(f)?a.indexOf(f):a.length,l=Map.groupBy(n,f=>f.period),m=Yt(n[0].period,n.at(-1).
period).map(f=>({period:f,parts:mo(l.get(f)??[],c)})),h=m.flatMap(f=>f.parts),_=po(Math.min(0,...h.map(f=>f.low)),Math.max(0,...h.map(f=>f.high))),d=f=>re.top+(_.
at(-1)-f)/(_.at(-1)-_[0])*(at-re.top-re.bottom),p=Math.max(1,i-re.left)/m.length,S=Math.min(co,p*.72),y=Math.ceil(Tn/p),b=new Intl.NumberFormat(void 0,{style:"c\
urrency",currency:t,notation:"compact",maximumSignificantDigits:3});return o("figure",{class:"chart",children:[o("div",{ref:s,children:o("svg",{width:"100%",height:at,
role:"img","aria-label":`${e}, as a bar chart. The table below has the figures.`,children:[_.map(f=>o(T,{children:[o("line",{class:f===0?"zero":void 0,x1:re.left,
x2:"100%",y1:d(f),y2:d(f)}),o("text",{x:re.left-8,y:d(f)+4,"text-anchor":"end",children:b.format(f)})]})),m.map(({period:f,parts:k},v)=>{let K=re.left+(v+.5)*p;
return o("g",{children:[k.map(({series:me,net:Te,low:q,high:pe})=>o("rect",{class:`series-${me}`,x:K-S/2,width:S,y:d(pe),height:d(q)-d(pe),children:o("title",{children:`${be(
f)}: ${x(Te,t)}, ${u[me]}`})})),v%y===0&&K+Tn/3<i&&o("text",{x:K,y:at-6,"text-anchor":"middle",children:be(f,"short")})]},f)})]})}),o("ul",{class:"legend","aria\
-label":"Regions in the chart",children:u.map((f,k)=>o("li",{class:`series-${k}`,children:o(C,{children:f})}))})]})}function mo(e,t){let n=0,r=0;return[...Map.groupBy(
e,t)].sort(([s],[i])=>s-i).map(([s,i])=>{let a=we(i.map(c=>c.net)),u=Number(a);return u<0?{series:s,net:a,high:r,low:r+=u}:{series:s,net:a,low:n,high:n+=u}})}function po(e,t){
if(e===t)return[0,1];let n=(t-e)/5,r=10**Math.floor(Math.log10(n)),s=[1,2,5,10].map(a=>a*r).find(a=>a>=n),i=Math.floor(e/s);return Array.from({length:Math.ceil(
t/s)-i+1},(a,u)=>(i+u)*s)}var fo=30*6e4,_o=6e4;function xn({period:e}){let t=O(),[n,r]=g(!1),[s,i]=g();return o(T,{children:[o("button",{type:"button",class:"export","aria-disabled":n,onClick:async()=>{
if(!n){r(!0),i(void 0);try{let u=await ee(A("export",e),{},l=>l.blob(),fo),c=Object.assign(document.createElement("a"),{href:URL.createObjectURL(u),download:`do\
nations-${F(Date.now(),t)}.csv`});c.click(),setTimeout(()=>URL.revokeObjectURL(c.href),_o),ie(`Exported all donations and refunds of the period to ${c.download}\
.`)}catch(u){i(`The export has failed. ${I(u.message)}`)}finally{r(!1)}}},children:n?"Exporting…":"Export as CSV"}),s&&o("p",{class:"problem",role:"alert",children:s})]})}function Cn(e,t){let n=s=>we(t.map(i=>i[s])),r=t.reduce((s,i)=>s+i.donations,0);return{name:e,donations:r,amount:n("amount"),refunded:n("refunded"),net:n("net"),
netZakat:n("netZakat")}}function Ue(e,t){return[...Map.groupBy(e,t)].map(([n,r])=>Cn(n,r))}function Rn({params:e,isAdmin:t}){let n=le(e),r=e.get("by")==="year"?
"year":"month",s=W(A("totals",{...n,by:r,zone:O()})),i=!n.from&&!n.until;return o(T,{children:[o(ce,{params:e,children:o(xn,{period:n})}),o(U,{load:s,what:"the \
totals",children:({totals:a,undated:u=[]})=>{let c=i?[...a,...u]:a;return o(T,{children:[!i&&u.length>0&&o(go,{totals:u}),c.length>0?o(yo,{totals:c,by:r,chosen:e.
get("currency")}):o(ho,{isAllTime:i,isAdmin:t})]})}})]})}function ho({isAllTime:e,isAdmin:t}){return o("p",{class:"card empty",children:[e?"There are no donatio\
ns yet. ":"There are no donations or refunds in this period.",e&&t&&o("a",{href:z("import"),children:"Import a file"})]})}function go({totals:e}){let t=Ue(e,n=>n.
currency).map(n=>x(n.net,n.name));return o("p",{class:"notice warning",children:["Entries without a date belong to no period and are not counted here: ",t.join(
" and ")," net. “All time” includes them."]})}function yo({totals:e,by:t,chosen:n}){let r=Ue(e,i=>i.currency).sort((i,a)=>a.donations-i.donations),s=(r.find(
i=>i.name===n)??r[0]).name;return o(T,{children:[o("div",{class:"currencies",role:"group","aria-label":"Currency",children:r.map(({name:i,donations:a,amount:u,refunded:c,
net:l})=>o("button",{type:"button",class:"card","data-currency":i,"aria-pressed":i===s,onClick:()=>te({currency:i}),children:[o("span",{class:"quiet",children:[
i," net · ",R(a,"donation")]}),o("strong",{children:x(l,i)}),o("span",{class:"quiet",children:[x(u,i)," gross, ",x(c,i)," refunded"]})]},i))}),o(bo,{currency:s,
totals:e.filter(i=>i.currency===s),by:t})]})}function bo({currency:e,totals:t,by:n}){let r=t.filter(c=>c.period),s=Ue(t,c=>c.region).sort((c,l)=>Q(oe(l.net,c.net))),
i=Ue(t,c=>c.period?be(c.period):"No date"),a=Cn("Total",t),u=c=>[{title:c,cell:l=>o(C,{children:l.name})},{title:"Donations",kind:"number",cell:l=>l.donations.toLocaleString()},
{title:"Gross",kind:"number",cell:l=>x(l.amount,e)},{title:"Refunded",kind:"number",cell:l=>x(l.refunded,e)},{title:"Net",kind:"number",cell:l=>o("strong",{children:x(
l.net,e)})},{title:"Zakat on net",kind:"number",cell:l=>x(l.netZakat,e)}];return o(T,{children:[o("section",{class:"card",children:[o("header",{children:[o("h2",
{children:[e," by ",n]}),o("div",{class:"switch",role:"group","aria-label":"Group by",children:[o("button",{type:"button","aria-pressed":n==="month",onClick:()=>te(
{by:""}),children:"Months"}),o("button",{type:"button","aria-pressed":n==="year",onClick:()=>te({by:"year"}),children:"Years"})]})]}),r.length>0&&o(kn,{title:`N\
et ${e} by ${n} and region`,currency:e,totals:r,regions:s.map(c=>c.name)}),o(N,{label:`${e} by ${n}`,columns:u(n==="year"?"Year":"Month"),rows:i,total:a}),o("p",
{class:"quiet",children:["The chart shows net amounts. A refund counts in the ",n," in which it was made."]})]}),o("section",{class:"card",children:[o("h2",{children:[
e," by region"]}),o(N,{label:`${e} by region`,columns:u("Region"),rows:s,total:a})]})]})}var vo=403,wo=[{name:"",title:"Totals",view:Rn},{name:"donations",title:"Donations",view:cn},{name:"refunds",title:"Refunds",view:wn},{name:"import",title:"Impo\
rt",view:vn,adminOnly:!0}];function Ln(){let e=W("session"),{view:t,params:n}=Ht(),r=e.value?.role==="admin",s=Zt(),i=wo.filter(l=>r||!l.adminOnly),{name:a,title:u,
view:c}=i.find(l=>l.name===t)??i[0];return D(()=>{document.title=`${u} · Pando donations`},[u]),o(ge.Provider,{value:Bt(),children:[o("header",{class:"top",children:[
o("a",{class:"brand",href:"#/",children:[o("img",{src:"icon.svg",alt:"",width:"24",height:"24"}),"Pando donations"]}),o("nav",{"aria-label":"Views",children:e.value&&
i.map(l=>o("a",{href:z(l.name,Xt(n)),"aria-current":l.name===a?"page":void 0,children:l.title},l.name))}),e.value?.name&&o("p",{class:"who quiet",children:[o("b\
di",{children:e.value.name}),r?"":" (read only)"," ",o("button",{type:"button",class:"link",onClick:Ke,children:"Sign out"})]})]}),o("main",{children:[o("h1",{class:"\
unseen",children:u}),e.error instanceof E&&e.error.status===vo?o(To,{reason:e.error.message}):o(U,{load:e,what:"this page",children:()=>o(c,{params:n,isAdmin:r,
flow:s},a)})]}),o($t,{}),o(Ft,{closed:"You need a token to see the donations.",giver:"Your administrator",verb:"Sign in"})]})}function To({reason:e}){return o("\
div",{class:"notice",role:"alert",children:[o("p",{class:"headline",children:"You may not see the donations"}),o("p",{children:["The service says: ",e,"."]}),o(
"button",{type:"button",onClick:Ke,children:"Sign in with another token"})]})}wt(o(Ln,{}),document.body);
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

var T,ut,Rn,V,Me,Le,lt,Se,ct,qe,Fe,dt,fe=Symbol.for("pv"),Pe={},De=[],Ln=/^m(i|n|o|s|text|space)$/,mt=Array.isArray,pt=De.slice,G=Object.assign;function Y(e){e&&
e.parentNode&&e.remove()}function xe(e,t,n,r,i){var s={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:fe,__v:i||++ut,__i:-1,__u:0};return!i&&T.vnode&&T.
vnode(s),s}function w(e){return e.children}function Ce(e,t){this.props=e,this.context=t,this.__g=0}function J(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&J(e.__,e.__i+1)}function He(e){(8&e.__g||(e.__g|=8,V.push(e),Le++))&&Me==T.
debounceRendering||((Me=T.debounceRendering)||queueMicrotask)(ft)}function ft(){try{for(var e,t,n,r,i,s,a,u=1;V.length;)if(T.__k&&T.__k(),V.length>u&&V.sort(lt),
e=V.shift(),u=V.length,e&&8&e.__g&&(i=e.__P)&&(r=(t=e.__v).__e,s=[],a=[],(n=G({constructor:fe},t)).__v=t.__v+1,T.vnode&&T.vnode(n),Ze(i,n,t,e.__n,i.namespaceURI,
32&t.__u?[r]:null,s,r||J(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,yt(s,n,a),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(
function(c){return c&&(n.__e=c.__e)})}finally{(Le=V.length)&&(Me||queueMicrotask)(ft)}}function _t(e,t,n,r,i,s,a,u,c,l,m){var _,h,d,p,k,y,b,f=r.__k||De;for(mt(t)||
(t=[t]),c=Pn(n,t,f,c,y=t.length),_=0;_<y;_++)(d=n.__k[_])!=null&&(h=~d.__i&&f[d.__i]||Pe,d.__i=_,b=Ze(e,d,h,i,s,a,u,c,l,m),p=d.__e,(h.ref!=d.ref||8&h.__u)&&(h.ref&&
je(h.ref,null,d,h),d.ref&&m.push(d.ref,d.__c||p,d)),k=k||p,!(4&d.__u)||d.__v&&c&&c==h.__e&&typeof d.type=="function"?typeof d.type=="function"&&b!==void 0?c=b:p&&
(c=p.nextSibling):c=ht(d,c,e,!h.__v),h.__&&(h.__=h.__e=null),d.__u&=-21);return n.__e=k,c}function Pn(e,t,n,r,i){var s,a,u,c,l,m,_,h,d,p=n.length,k=p,y=0,b=0,f=e.
__k=Array(i);for(s=0;s<i;s++)(a=t[s])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=f[s]=xe(null,a):mt(a)?a=f[s]=
xe(w,{children:a}):a.constructor===fe&&a.__b?a=f[s]=xe(a.type,a.props,a.key,a.ref,a.__v):f[s]=a,c=s+y,a.__=e,a.__b=e.__b+1,u=null,~(l=a.__i=Dn(a,n,c,k))&&(k--,(u=
n[l])&&(u.__u|=2)),u&&u.__v?(a.__u|=16,l==c-1?y--:l==c+1?y++:l!=c&&(l>c?y--:y++,b=1)):(~l||(i>p?y--:i<p&&y++),typeof a.type!="function"&&(a.__u|=4))):f[s]=null;
if(b){for(m=[],_=[],s=0;s<i;s++)if((a=f[s])&&16&a.__u){for(y=0,h=m.length;y<h;)m[d=y+h>>1]<a.__i?y=d+1:h=d;m[y]=a.__i,_[s]=y+1}for(y=m.length;s--;)_[s]&&(_[s]==
y?y--:f[s].__u|=4)}if(k)for(s=0;s<p;s++)!(u=n[s])||2&u.__u||(u.__e==r&&(r=J(u)),ze(u,u));return r}function ht(e,t,n,r){var i,s,a,u,c;if(typeof e.type=="function"){
if(e.props.__P)return t;if(i=e.__k)for(s=0;s<i.length;s++)(a=i[s])&&(a.__=e,t=ht(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=J(e))&&!t.parentNode&&(t=null),u=e.
__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;for(u!=c&&(!r&&n.moveBefore&&u.parentNode?n.moveBefore(u,t):n.insertBefore(u,t||null)),t=u;(t=t&&t.nextSibling)&&t.nodeType==
8&&!t.data.startsWith("$s"););return t}function Dn(e,t,n,r){var i,s=e.key,a=e.type,u=t[n],c=u&&!(2&u.__u);if(u===null&&s==null||c&&s==u.key&&a==u.type)return n;if(r>(c?1:0)){for(i=n-1;i>=0;i--)if((u=
t[i])&&!(2&u.__u)&&s==u.key&&a==u.type)return i;for(i=n+1;i<t.length;i++)if((u=t[i])&&!(2&u.__u)&&s==u.key&&a==u.type)return i}return-1}function at(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function ke(e,t,n,r,i){var s,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof r=="string"&&(e.style.
cssText=r=""),r)for(t in r)n&&t in n||at(e.style,t);if(n)for(t in n)r&&n[t]===r[t]||at(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof r=="function"||(a=Fe[t]||(Fe[t]=An(t)),(e.__a||(e.__a={}))[t]=qe,s=t!=(t=t.replace(ct,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,s):e.removeEventListener(t,a,s));else{if(i=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function An(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[Se]==null)t[Se]=qe++;else if(t[Se]<this.__a[e])return;return n(T.event?T.event(t):t)}}}function Ze(e,t,n,r,i,s,a,u,c,l){var m,_,
h,d,p,k,y,b,f,S,v,Q,me,Te,q,pe,z,K,Z=t.type;if(t.constructor!==fe)return null;128&n.__u&&(c=32&n.__u,m=n.__c.__z)&&(t.__u|=c,_=s=[],m.nodeType==8?u=Re(m,s):s.push(
m),u=s[0]||u),(m=T.__b)&&m(t);e:if(typeof Z=="function"){h=a.length;try{if(b=t.props,f=(m=Z.prototype)&&m.render,S=(m=Z.contextType)&&r[m.__c],v=m?S?S.props.value:
m.__:r,(d=n.__c)?(t.__c=d,2&d.__g&&(d.__g|=1)):(f?t.__c=d=new Z(b,v):(t.__c=d=new Ce(b,v),d.constructor=Z,d.render=On),S&&S.sub(d),d.state||(d.state={}),d.__n=r,
d.__g|=8,d.__h=[],d.__k=[]),f&&(d.__s||(d.__s=d.state),Z.getDerivedStateFromProps&&(d.__s==d.state&&(d.__s=G({},d.__s)),G(d.__s,Z.getDerivedStateFromProps(b,d.__s)))),
p=d.props,k=d.state,d.__v=t,n.__c){if(b!==p&&f&&!Z.getDerivedStateFromProps&&d.componentWillReceiveProps&&d.componentWillReceiveProps(b,v),t.__v==n.__v&&!(8&d.__g)||
!(4&d.__g)&&d.shouldComponentUpdate&&d.shouldComponentUpdate(b,d.__s,v)===!1){t.__v!=n.__v&&(d.props=b,d.state=d.__s,d.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(
function($){$&&($.__=t)}),De.push.apply(d.__h,d.__k),d.__k=[],d.__h.length&&a.push(d),u=J(n);break e}d.componentWillUpdate&&d.componentWillUpdate(b,d.__s,v),f&&
d.componentDidUpdate&&d.__h.push(function(){d.componentDidUpdate(p,k,y)})}else f&&!Z.getDerivedStateFromProps&&d.componentWillMount&&d.componentWillMount(),f&&d.
componentDidMount&&d.__h.push(d.componentDidMount);d.context=v,d.props=b,d.__P=e,d.__g&=-5,Q=T.__r,me=f?1:25;do d.__g&=-9,Q&&Q(t),m=d.render(d.props,d.state=d.__s,
d.context);while(8&d.__g&&--me);f&&(De.push.apply(d.__h,d.__k),d.__k=[]),d.state=d.__s,d.getChildContext&&(r=G({},r,d.getChildContext())),f&&n.__c&&d.getSnapshotBeforeUpdate&&
(y=d.getSnapshotBeforeUpdate(p,k)),Te=m&&m.type===w&&m.key==null?m.props.children:m,b.__P&&(m=u,i=(e=b.__P).namespaceURI,c=s=null,n.props&&n.props.__P!=e&&(n.__k.
some(function($){$&&ze($,$)}),n.__k=null),u=n.__k&&J(n,0)),u=_t(e,Te,t,n,r,i,s,a,u,c,l),b.__P&&(t.__e=null,u=m),t.__u&=-161,_&&_.some(Y),d.__h.length&&a.push(d),
1&d.__g&&(d.__g&=-4)}catch($){if(a.length=h,t.__v=null,c||s)if($&&$.then){if(t.__u|=128|c,s){for(~(z=s.indexOf(u||void 0))||(z=s.length);(K=s[z-1])&&K.nodeType==
8;)z--;for(;z<s.length;z++)if(K=s[z])if(s[z]=null,q){if(K==pe)break}else{if(K.nodeType!=8)break;K.data.startsWith("$s")&&(pe=Re(q=K))}}if(!q){for(;u&&u.nodeType==
8&&u.nextSibling;)u=u.nextSibling;q=u}(m=Re(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,u=m):t.__e=u,u=u&&u.nextSibling}else s&&s.some(Y);else t.__e=n.__e;t.__k||(t.__k=
n.__k||[]),t.__k.some(function(it){it&&(it.__=t)}),$&&$.then||gt(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),T.__e($,t,n)}}else u=t.__e=In(n.__e,t,n,r,i,s,a,c,l,e);
return(m=T.diffed)&&m(t),u}function Re(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$\
s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function gt(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(gt))}function yt(e,t,n){for(var r=0;r<
n.length;)je(n[r++],n[r++],n[r++]);T.__c&&T.__c(t,e),e.some(function(i){try{e=i.__h,i.__h=[],e.some(function(s){s.call(i)})}catch(s){T.__e(s,i.__v)}})}function In(e,t,n,r,i,s,a,u,c,l){
var m,_,h,d,p,k,y,b,f=n.props||Pe,S=t.props,v=t.type;if(v=="svg"?i="http://www.w3.org/2000/svg":v=="math"?i="http://www.w3.org/1998/Math/MathML":i||(i="http://w\
ww.w3.org/1999/xhtml"),s){for(m=0;m<s.length;m++)if((p=s[m])&&(v?p.localName==v:p.nodeType==3)){e=p,s[m]=null;break}}if(!e){if(b=l.ownerDocument||document,!v)return b.
createTextNode(S);e=b.createElementNS(i,v,S.is?S:l),u&&(T.__m&&T.__m(t,s),u=!1),s=null}if(v){if(l=v=="template"&&e.content||e,s=v=="textarea"&&S.defaultValue!=null?
null:s&&pt.call(l.childNodes),!u&&s)for(f={},m=0;m<e.attributes.length;m++)f[(p=e.attributes[m]).name]=p.value;for(m in f)p=f[m],m=="dangerouslySetInnerHTML"?h=
p:m=="children"||m in S||m=="value"&&"defaultValue"in S||m=="checked"&&"defaultChecked"in S||ke(e,m,null,p,i);for(m in S)p=S[m],m=="children"?d=p:m=="dangerousl\
ySetInnerHTML"?_=p:m=="value"?k=p:m=="checked"?y=p:u&&typeof p!="function"||f[m]===p||ke(e,m,p,f[m],i);_?(u||h&&(_.__html==h.__html||_.__html==e.innerHTML)||(e.
innerHTML=_.__html),t.__k=[]):(h&&(e.textContent=""),(v=="foreignObject"||i=="http://www.w3.org/1998/Math/MathML"&&Ln.test(v))&&(i="http://www.w3.org/1999/xhtml"),
_t(l,d,t,n,r,i,s,a,s?s[0]:n.__k&&J(n,0),u,c),s&&s.some(Y)),u&&v!="textarea"||(m="value",v=="progress"&&k==null?e.removeAttribute(m):k==null||k===e[m]&&(v!="prog\
ress"||k)||ke(e,m,k,f[m],i),m="checked",y!=null&&y!=e[m]&&ke(e,m,y,f[m],i))}else f===S||u&&e.data==S||(e.data=S);return e}function je(e,t,n,r){try{typeof e=="fu\
nction"?t?t.__x=e(t)||1:r&&(r=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(i){T.__e(i,n)}}function ze(e,t,n){var r,
i,s,a;if(T.unmount&&T.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||je(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(u){
T.__e(u,t)}r.__P=r.__n=null}if(r=e.__k)for(a=0;a<r.length;a++)r[a]&&ze(r[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((r=e.__c)&&(r=r.__z)&&(i=Re(r,s=[]))&&
(r==e.__e&&s.some(Y),Y(i),Y(r)),Y(e.__e)),e.__e=e.__c=e.__=null}function On(e,t,n){return this.constructor(e,n)}function bt(e,t){var n,r,i,s;T.__&&T.__(e,t),t.nodeType==
9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=xe(w,{children:[e]}),i=[],s=[],Ze(t,t.__k,r||Pe,Pe,t.namespaceURI,r?null:t.firstChild?pt.call(t.childNodes):
null,i,r?r.__e:t.firstChild,n,s),yt(i,t.__k,s),t.__k.props.children=null}function vt(e){function t(n){var r,i;return this.getChildContext||(r=new Set,(i={})[t.__c]=this,this.getChildContext=function(){return i},this.shouldComponentUpdate=
function(s){this.props.value!=s.value&&r.forEach(function(a){a.__g|=4,He(a)})},this.sub=function(s){r.add(s);var a=s.componentWillUnmount;s.componentWillUnmount=
function(){r.delete(s),a&&a.call(s)}}),n.children}return t.__c="__cC"+dt++,t.__=e,t.Provider=(t.Consumer=function(n,r){return n.children(r)}).contextType=t,t}T={__e:function(e,t,n,r){for(var i,s,a;t=t.__;)if((i=t.__c)&&(t=i.__v)&&!(1&i.__g)){i.__g|=4;try{if((a=(s=i.constructor)&&s.getDerivedStateFromError)&&i.setState(
s.getDerivedStateFromError(e)),i.componentDidCatch&&(i.componentDidCatch(e,r||{}),a=1),a&&8&i.__g)return void(i.__g|=2)}catch(u){e=u}}throw Le=0,e}},ut=0,Rn=function(e){
return e!=null&&e.constructor===fe},Ce.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=G({},this.state)),typeof e=="function"&&(e=
e(G({},n),this.props)),e&&(G(n,e),this.__v&&(t&&this.__k.push(t),He(this)))},Ce.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),He(
this))},Ce.prototype.render=w,V=[],Le=0,lt=function(e,t){return e.__v.__b-t.__v.__b},Se=Symbol(),ct=/(PointerCapture)$|Capture$/i,qe=0,Fe={},dt=0;var Lt,P,wt,Ve=Object.is,Ae=0,Pt=[],Ie=[],L=T,Tt=L.__r,kt=L.diffed,St=L.__c,xt=L.unmount;function re(e){var t=Lt++;L.__h&&L.__h(P,t,Ae||e),Ae=0;var n=P.__H||(P.
__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function g(e){return Ae=1,En(It,e)}function En(e,t,n){var r,i=re(2);return i.t=e,i.__c||(i.__=[n?n(t):It(void 0,
t),function(s){var a=(i.__N||i.__)[0],u=i.t(a,s);Ve(a,u)||(i.__N=[u,i.__[1]],i.__c.setState({}))}],i.__c=P,P.__f||(P.__f=!0,P.shouldComponentUpdate=(r=P.shouldComponentUpdate,
function(s,a,u){var c=this.__H;if(!c)return!0;var l=!1,m=this.props!=s;if(c.__.some(function(h){h.__N&&(l=!0,Ve(h.__[0],h.__N[0])||(m=!0))}),r){var _=r.call(this,
s,a,u);return l?_||m:_}return!l||m}))),i.__}function A(e,t){var n=re(3);!L.__s&&We(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,P.__H.__h.push(n))}function B(e,t){var n=re(
4);!L.__s&&We(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,P.__h.push(n))}function M(e){return Ae=5,Nn(function(){return{current:e}},[])}function Nn(e,t){var n=re(7);return We(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Oe(e){var t=P.context[e.__c],n=re(9);return n.c=e,t?(n.__==null&&(n.__=!0,t.sub(P)),t.props.value):e.__}function Dt(){for(var e=re(11),t=P.__v;!e.__;){var n=t.__c||t,r=n.__m||!t.__&&(n.__m=["P0",0]);r&&(e.__=r[0]+"-"+r[1]++),t=t.__}return e.__}function At(e){for(var t,
n=[],r=function(){try{_e(t)}catch(i){e?L.__e(i,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw i},n.push(t))}};t=Ie.shift();)r();Ie=n}function $n(){var e;do for(At(
1);e=Pt.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(_e),t.__h.some(Be),t.__h=[]}catch(n){t.__h=[],L.__e(n,e.__v)}}while(Ie.length)}L.__k=At,L.__r=function(e){
Tt&&Tt(e);var t=e.__c,n=t.__H;n&&(P==t?t.__h=[]:(n.__h.some(_e),n.__h.some(Be)),n.__h=[],n.__.some(function(r){r.__N&&(r.__=r.__N),r.u=r.__N=void 0})),P=t,Lt=0},
L.diffed=function(e){kt&&kt(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&Rt(Pt.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),P=null},L.__c=function(e,t){
t.some(function(n){try{n.__h.some(_e),n.__h=n.__h.filter(function(r){return!r.__||Be(r)})}catch(r){n.__h=[function(){throw r}]}}),St&&St(e,t)},L.unmount=function(e){
xt&&xt(e);var t,n,r=e.__c;r&&r.__H&&(r.__H.__.some(function(i){try{if(i.__P&&i.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}i.__P=n,
Rt(Ie.push(i))}else _e(i)}catch(s){t=s}}),r.__H=void 0,t&&L.__e(t,r.__v))};var Ct=typeof requestAnimationFrame=="function";function Un(e){var t=function(){clearTimeout(
n),Ct&&cancelAnimationFrame(r),setTimeout(e)},n=setTimeout(t,35),r=Ct&&requestAnimationFrame(t)}function Rt(e){e!=1&&wt==L.requestAnimationFrame||((wt=L.requestAnimationFrame)||
Un)($n)}function _e(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function Be(e){e.__c=e.__()}function We(e,t){return!e||e.length!=t.length||t.some(function(n,r){
return!Ve(n,e[r])})}function It(e,t){return typeof t=="function"?t(e):t}var Mn=Symbol.for("pv"),Fn=0;function o(e,t,n,r,i,s){t||(t={});var a,u,c=t;if("ref"in c&&typeof e!="function")for(u in c={},t)u=="ref"?a=t[u]:c[u]=t[u];var l={type:e,props:c,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:Mn,__v:--Fn,__i:-1,__u:0};return(i||s)&&(l.__source=i,l.__self=s),T.vnode&&T.vnode(l),l}var Hn=1e4,Ot=()=>{};function se(e){Ot(e)}function Et(){let[e,t]=g("");return Ot=t,A(()=>{let n=setTimeout(()=>t(""),Hn);return()=>clearTimeout(n)},[e]),o("div",
{role:"status",class:"said",children:e&&o("p",{children:e})})}var Ee="pando.token";var E=class e extends Error{constructor(n,r,i){super(r);this.status=n;this.field=i}status;field;static of(n,r){let i=`the server answered ${n}`;try{let{error:s,
detail:a,field:u}=JSON.parse(r);return new e(n,s??a??i,u)}catch{return new e(n,r===""||r.startsWith("<")?i:r)}}},Nt=()=>Promise.reject(new Error("nobody can be \
asked for a token")),Qe;function $t(e){Nt=e}function Ke(){sessionStorage.removeItem(Ee),location.reload()}async function Ye(e){for(;;){let t=sessionStorage.getItem(
Ee);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof E&&n.status===401))throw n}t===sessionStorage.getItem(Ee)&&(Qe??=Nt(t!==null).finally(
()=>Qe=void 0),sessionStorage.setItem(Ee,await Qe))}}function X(e,t,n,r=15e3){return Ye(async i=>{let s=new Headers(t.headers);i&&s.set("Authorization",i);let a=new AbortController,
u=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,c=setTimeout(()=>a.abort(new Error("the server does not answer")),r);try{let l=await fetch(e,{...t,headers:s,
signal:u,cache:"no-store"});if(!l.ok)throw E.of(l.status,await l.text());return await n(l)}catch(l){throw l instanceof TypeError?new Error("the server cannot be\
 reached"):l}finally{clearTimeout(c)}})}function he(e){return X(e,{},t=>t.json())}function Ut({closed:e,giver:t,verb:n}){let[r,i]=g(),s=M(null);return B(()=>$t(u=>new Promise(c=>i({refused:u,answer:c}))),[]),A(()=>{r&&s.current.showModal()},[
r]),r?o("dialog",{ref:s,class:"login","aria-labelledby":"login-title",onClose:()=>s.current?.showModal(),children:o("form",{method:"dialog",onSubmit:u=>{u.preventDefault();
let c=new FormData(u.currentTarget).get("token");i(void 0),r.answer(c.trim())},children:[o("h2",{id:"login-title",children:"Sign in"}),o("p",{id:"login-problem",
children:[r.refused?"That token was refused.":e," ",t," can give you one."]}),o("label",{children:["Token",o("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),o("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:n})})]})}):null}var qn=new Map;function Ge(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return qn.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function Mt(){
let[e,t]=g(Ge);return A(()=>{let n=()=>t(Ge());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function j(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function ee(e){let{view:t,params:n}=Ge();for(let[r,i]of Object.entries(e))
i?n.set(r,i):n.delete(r);history.replaceState(null,"",j(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}function R(e,t){return`${e.toLocaleString()} ${t}${e===1?"":"s"}`}function I(e){return e.charAt(0).toUpperCase()+e.slice(1)+(/[.?!]$/.test(e)?"":".")}function O(e,t){
let n=Object.entries(t).flatMap(([r,i])=>[i??[]].flat().map(s=>`${r}=${encodeURIComponent(s)}`));return n.length===0?e:`${e}${e.includes("?")?"&":"?"}${n.join("\
&")}`}var Zn="import",Ft={first:100,max:1e3},jn=10,zn=404,Vn=413;function Ht(){let[e,t]=g(),n=M(void 0),r=async(i,s,a)=>{n.current?.abort();let{signal:u}=n.current=new AbortController,
c=l=>u.aborted||t(m=>({...m,...l}));t({file:i,options:s,dryRun:a,uploaded:0,ended:!1});try{let l=O("imports",{source:Zn,...s,name:i.name,"dry-run":String(a)}),m=await Bn(
l,i,u,_=>c({uploaded:_}));await Wn(m,u,_=>c({status:_,ended:qt(_)}))}catch(l){c({error:l,ended:!0})}};return{run:e,check:(i,s)=>{r(i,s,!0)},record:(i,s)=>{r(i,s,
!1)},reset:()=>{n.current?.abort(),t(void 0)}}}function qt({state:e}){return e==="done"||e==="failed"}function Bn(e,t,n,r){return Ye(s=>new Promise((a,u)=>{let c=new XMLHttpRequest;
c.open("POST",e),c.setRequestHeader("Content-Type","application/octet-stream"),s&&c.setRequestHeader("Authorization",s),c.upload.onprogress=l=>r(l.loaded/(l.total||
1)),c.onload=()=>{c.status===Vn?u(new Error("the file is too large for this service; split it into several")):c.status>=300?u(E.of(c.status,c.responseText)):a(c.
responseText)},c.onerror=c.onabort=()=>u(new Error("the upload broke off. If you have changed or moved the file, choose it again")),n.addEventListener("abort",()=>c.
abort()),c.send(t)})).then(JSON.parse)}async function Wn(e,t,n){let r=e,i=0;n(r);for(let s=Ft.first;!qt(r)&&!t.aborted;s=Math.min(2*s,Ft.max)){await new Promise(
a=>setTimeout(a,s));try{r=await he(`imports/${encodeURIComponent(e.id)}`),i=0,n(r)}catch(a){if(a instanceof E&&a.status===zn)throw new Error("the server that ha\
d the file has stopped");if(++i===jn)throw a}}}var Qn="50";function Zt(e,t,n){let[r,i]=g({}),[s,a]=g(0);A(()=>{let c=!0;return n().then(l=>c&&i({key:e,value:l}),l=>c&&i({key:e,error:l})),()=>{c=!1}},[e,t,s]);
let u=()=>{r.error&&i({}),a(c=>c+1)};return{...r.key===e&&r,reload:u}}function ie(e){return Zt(e,0,()=>he(e))}function ae(e,t,n){let[r,i]=g({path:e,pages:1}),s=r.
path===e?r.pages:1;return Zt(e,`${s} ${n}`,async()=>{let a=[],u;for(let c=0;c===0||c<s&&u;c++){let l=await he(O(e,{limit:Qn,after:u}));a.push(...l[t]),u=l.next}
return{rows:a,more:u?()=>i({path:e,pages:s+1}):void 0}})}function U({load:e,what:t,children:n}){return e.error?o("div",{class:"notice",role:"alert",children:[o(
"p",{class:"headline",children:["Could not load ",t]}),o("p",{children:I(e.error.message)}),o("button",{type:"button",onClick:e.reload,children:"Try again"})]}):
e.value===void 0?o("p",{class:"card empty loading",role:"status",children:["Loading ",t,"…"]}):o(w,{children:n(e.value)})}var jt="pando.zone",Je=864e5,Xe=Intl.DateTimeFormat().resolvedOptions().timeZone,et=[...new Set(["UTC",Xe,...Intl.supportedValuesOf("timeZone")])],ge=vt({zone:"\
UTC",setZone:e=>{}}),D=()=>Oe(ge).zone;function zt(){let[e,t]=g(()=>et.find(r=>r===localStorage.getItem(jt))??"UTC");return{zone:e,setZone:r=>{localStorage.setItem(
jt,r),t(r)}}}function Vt(e){return e!==null&&/^[1-9]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(Date.parse(e))}function F(e,t){let n=new Intl.DateTimeFormat("en",{
timeZone:t,year:"numeric",month:"2-digit",day:"2-digit"}).formatToParts(e);return["year","month","day"].map(r=>n.find(i=>i.type===r).value).join("-")}function ue(e,t,n){
return new Date(Date.UTC(e,t-1,n)).toISOString().slice(0,10)}function Bt(e){return F(Date.parse(e)+Je,"UTC")}function ye(e,t){let n=Date.parse(e)-Je,r=Date.parse(
e)+Je;for(;r-n>1;){let i=Math.floor((n+r)/2);F(i,t)<e?n=i:r=i}return new Date(r)}var Wt="gregory";function H(e,t){return e?new Date(e).toLocaleString(void 0,{timeZone:t,
calendar:Wt,dateStyle:"medium",timeStyle:"short"}):"No date"}function be(e,t="long"){return e.includes("-")?new Date(e).toLocaleDateString(void 0,{timeZone:"UTC",
calendar:Wt,year:"numeric",month:t}):e}function Qt(e,t){let[n,r]=e.split("-").map(Number),i=[e];for(let s=1;i.at(-1)<t;s++)i.push(r?ue(n,r+s,1).slice(0,7):String(
n+s));return i}var ve="custom";function Yt(e){let[t,n]=F(Date.now(),e).split("-").map(Number),r=(s,a)=>({title:s,from:ue(t,a,1),to:ue(t,a+1,0)}),i=(s,a)=>({title:s,from:ue(a,1,
1),to:ue(a,12,31)});return{"":{title:"All time"},"this-month":r("This month",n),"last-month":r("Last month",n-1),"this-year":i("This year",t),"last-year":i("Las\
t year",t-1)}}function Gt(e){return Object.fromEntries([...e].filter(([t])=>["period","from","to"].includes(t)))}function Jt(e,t){if(e.get("period")!==ve)return Yt(
t)[e.get("period")??""]??{};let[n,r]=[e.get("from"),e.get("to")].map(i=>Vt(i)?i:void 0);return{from:n,to:r}}function le(e){let t=D(),{from:n,to:r}=Jt(e,t);return{
from:n&&ye(n,t).toISOString(),until:r&&ye(Bt(r),t).toISOString()}}function ce({params:e,search:t,children:n}){let{zone:r,setZone:i}=Oe(ge),s=e.get("period")??"",
{from:a,to:u}=Jt(e,r),c=l=>ee({period:l,from:l===ve?a:"",to:l===ve?u:""});return o("div",{class:"filters",children:[t,o("label",{children:["Period",o("select",{
name:"period",value:s,onChange:l=>c(l.currentTarget.value),children:[Object.entries(Yt(r)).map(([l,{title:m}])=>o("option",{value:l,children:m})),o("option",{value:ve,
children:"Other dates…"})]})]}),o("label",{children:["Time zone",o("select",{name:"zone",value:r,onChange:l=>i(l.currentTarget.value),children:et.map(l=>o("op\
tion",{value:l,children:[l.replaceAll("_"," "),l===Xe&&l!=="UTC"?" (yours)":""]}))})]}),s===ve&&o(w,{children:[o(Kt,{title:"First day",name:"from",params:e}),o(
Kt,{title:"Last day",name:"to",params:e})]}),n,a&&u&&u<a&&o("p",{class:"problem",role:"alert",children:"The last day is before the first day."})]})}function Kt({
title:e,name:t,params:n}){return o("label",{children:[e,o("input",{type:"date",name:t,max:"9998-12-31",value:n.get(t)??"",onChange:r=>ee({[t]:r.currentTarget.value})})]})}function Xt(e){let[t,n]=g(e);return A(()=>{let r=setTimeout(()=>n(e),150);return()=>clearTimeout(r)},[e]),t}function en(){let e=M(null),[t,n]=g({width:0,height:0});return B(()=>{let r=e.current,i=()=>n({width:r.clientWidth,height:r.clientHeight}),s=new ResizeObserver(
i);return s.observe(r),i(),()=>s.disconnect()},[]),{ref:e,...t}}function te(e){return e.split(".")[1]?.length??0}function tn(e,t){return BigInt(e.replace(".","")+"0".repeat(t-te(e)))}function nt(e,t){let n=(e<0n?-e:e).toString().
padStart(t+1,"0"),r=n.length-t;return`${e<0n?"-":""}${n.slice(0,r)}${t>0?".":""}${n.slice(r)}`}function we(e){let t=e.reduce((n,r)=>Math.max(n,te(r)),0);return nt(
e.reduce((n,r)=>n+tn(r,t),0n),t)}function ot(e){return nt(-tn(e,te(e)),te(e))}function ne(e,t){return we([e,ot(t)])}function W(e){return Math.sign(Number(e))}var tt=new Map;
function x(e,t){let n=te(e),r=t+n;return tt.has(r)||tt.set(r,new Intl.NumberFormat(void 0,{style:"currency",currency:t,minimumFractionDigits:n,maximumFractionDigits:n})),
tt.get(r).format(e)}function rt(e){return .5.toLocaleString().includes(",")?e.replace(".",","):e}function nn(e,t){let n=e.trim().replace(/[٠-٩۰-۹]/g,s=>String(
s.charCodeAt(0)%16)),[,r,i=""]=/^(\d+)(?:[.,٫](\d*))?$/.exec(n)??[];if(!(r===void 0||i.length>t))return nt(BigInt(r+i.padEnd(t,"0")),t)}function de({title:e,verb:t,danger:n,disabled:r,problem:i,onSubmit:s,onClose:a,children:u}){let c=M(null),l=Dt(),m=M(!1),[_,h]=g(!1);return B(()=>c.current.showModal(),
[]),o("dialog",{ref:c,"aria-labelledby":l,onClose:a,onCancel:p=>_&&p.preventDefault(),children:o("form",{method:"dialog",onSubmit:async p=>{if(p.preventDefault(),
!(m.current||!c.current?.open)){h(m.current=!0);try{await s(new FormData(p.currentTarget))&&c.current?.close()}finally{h(m.current=!1)}}},children:[o("h2",{id:l,
children:e}),u,i&&o("p",{class:"notice",role:"alert",children:i}),o("div",{class:"buttons",children:[o("button",{type:"button",disabled:_,onClick:()=>c.current.
close(),children:"Cancel"}),o("button",{type:"submit",class:n?"danger":"primary",disabled:r,"aria-disabled":_,children:_?"Working…":t})]})]})})}function N({label:e,columns:t,rows:n,keyOf:r,total:i,more:s}){let a=u=>t.map(({title:c,cell:l,kind:m},_)=>_===0?o("th",{scope:"row",children:l(u)}):o("td",{class:m,
"data-title":c,children:l(u)}));return o("div",{class:"wide",children:[o("table",{"aria-label":e,children:[o("thead",{children:o("tr",{children:t.map(({title:u,
kind:c})=>o("th",{scope:"col",class:c,children:o("span",{class:c==="action"?"unseen":void 0,children:u})}))})}),o("tbody",{children:n.map((u,c)=>o("tr",{children:a(
u)},r?.(u)??c))}),i&&o("tfoot",{children:o("tr",{children:a(i)})})]}),s&&o("button",{type:"button",class:"more",onClick:s,children:"Show more"})]})}function C({
children:e}){return o("bdi",{class:"name",title:e,children:e})}function Ne({of:e}){return o("div",{children:Object.entries(e.sums).map(([t,n])=>o("span",{class:"\
sum",children:x(n,t)}))})}var Kn=12*36e5,on="It is not known whether this refund was recorded. Send it again: it cannot be recorded twice.",$e=e=>`pando.refund.${e.id}`;function rn(e){return JSON.
parse(sessionStorage.getItem($e(e))??"null")??void 0}function Yn(){return Array.from(crypto.getRandomValues(new Uint32Array(4)),e=>e.toString(16).padStart(8,"0")).
join("")}function sn(e){return e instanceof E&&[400,404,422].includes(e.status)}function an({donation:e,onClose:t}){let n=D(),{currency:r}=e,i=ne(e.amount,e.refunded),
s=F(Date.now(),n),[a,u]=g(()=>rn(e)),[c,l]=g(rt(a?.body.amount??i)),[m,_]=g(a&&on),h=nn(c,te(i)),d=h!==void 0&&W(h)>0&&W(ne(i,h))>=0,p=b=>{let f=b.get("date"),S=ye(
f,n).getTime()+Kn,v=f===s?void 0:new Date(Math.max(S,e.time?Date.parse(e.time)+1:S)).toISOString();return{key:Yn(),body:{donation:e.id,amount:h,currency:r,reason:b.
get("reason").trim(),time:v}}},k=async b=>{let f=a??p(b);sessionStorage.setItem($e(e),JSON.stringify(f));let S={"Content-Type":"application/json","Idempotency-K\
ey":f.key};try{return await X("adjustments",{method:"POST",headers:S,body:JSON.stringify(f.body)},v=>v.json()),sessionStorage.removeItem($e(e)),se(`Recorded a r\
efund of ${x(f.body.amount,r)}.`),!0}catch(v){return sn(v)&&sessionStorage.removeItem($e(e)),u(rn(e)),_(`${I(v.message)} ${sn(v)?"Nothing was recorded.":on}`),!1}},
y=a?"Send again":d?`Refund ${x(h,r)}`:"Refund";return o(de,{title:"Record a refund",verb:y,danger:!0,disabled:!a&&!d,problem:m,onSubmit:k,onClose:t,children:[o(
"div",{children:[o("strong",{children:o(C,{children:e.donor})}),o("p",{class:"quiet",children:[x(e.amount,r)," · ",H(e.time,n)]})]}),o("fieldset",{disabled:a!==
void 0,children:[o("label",{children:["Amount in ",r,o("input",{name:"amount",inputMode:"decimal",autocomplete:"off",value:c,"aria-invalid":!d,onInput:b=>l(b.currentTarget.
value)}),o("small",{class:d||a?void 0:"problem",children:["At most ",rt(i),", without thousands separators."]})]}),o("label",{children:["Date",o("input",{name:"\
date",type:"date",required:!0,min:e.time&&[F(Date.parse(e.time),n),s].sort()[0],max:s,defaultValue:a?.body.time?F(Date.parse(a.body.time),n):s})]}),o("label",{children:[
"Reason",o("input",{name:"reason",required:!0,pattern:".*\\S.*",maxLength:1e3,autocomplete:"off",dir:"auto",defaultValue:a?.body.reason}),o("small",{children:"L\
eave out the donor's name: erasing a donor does not change this text."})]})]}),o("p",{class:"quiet",children:"This changes the books only. It sends no money."})]})}function un({params:e,isAdmin:t}){let n=D(),[r,i]=g(""),s=Xt(r.trim()),a=le(e),u=ae(O("donations",{donor:s,...a}),"donations"),[c,l]=g(),_=[{title:"Donor",cell:p=>o(
C,{children:p.donor})},{title:"Date",kind:"time",cell:p=>H(p.time,n)},{title:"Region",cell:p=>o(C,{children:p.region})},{title:"Amount",kind:"number",cell:p=>o(
"strong",{children:x(p.amount,p.currency)})},{title:"Refunded",kind:"number",cell:p=>W(p.refunded)>0&&x(p.refunded,p.currency)},...t?[{title:"Action",kind:"acti\
on",cell:p=>W(ne(p.amount,p.refunded))>0&&o("button",{type:"button","aria-label":`Refund ${x(p.amount,p.currency)} from ${p.donor}`,onClick:()=>l(p),children:"R\
efund…"})}]:[]];return o(w,{children:[o(ce,{params:e,search:o("label",{class:"search",children:["Search by donor",o("input",{type:"search",dir:"auto",placeholder:"\
Part of a name",maxLength:200,value:r,onInput:p=>i(p.currentTarget.value)})]})}),o(U,{load:u,what:"the donations",children:({rows:p,more:k})=>p.length===0&&!k?o(
"p",{class:"card empty",role:"status",children:[s?"No donor has such a name":"There are no donations",a.from||a.until?" in this period.":"."]}):o("section",{class:"\
card",children:[o("p",{class:"quiet",role:"status",children:k?`The newest ${R(p.length,"donation")}`:`${R(p.length,"donation")}, newest first`}),o(N,{label:"Don\
ations",columns:_,rows:p,keyOf:y=>y.id,more:k})]})}),c&&o(an,{donation:c,onClose:()=>{l(void 0),u.reload()}})]})}var Gn=30*6e4,Jn={recording:"Running or interrupted",done:"Imported",undoing:"Undo not finished",undone:"Undone"};function dn({version:e,onUndone:t}){let n=D(),
r=ae("imports","imports",e),[i,s]=g(),a=({author:l,time:m})=>o("small",{class:"quiet",children:[H(m,n)," by ",o("bdi",{children:l})]}),u=[{title:"File",cell:l=>o(
w,{children:[o(C,{children:l.files.join(", ")}),a(l)]})},{title:"State",cell:l=>o("div",{children:[o("p",{class:l.state.endsWith("ing")?"warn":void 0,children:Jn[l.
state]}),l.undo&&a(l.undo)]})},{title:"Donations",kind:"number",cell:l=>o(ln,{tally:l.donations,noun:"donation",isUndone:l.state==="undone"})},{title:"Refunds",
kind:"number",cell:l=>l.refunds.rows>0&&o(ln,{tally:l.refunds,noun:"refund",isUndone:l.state==="undone"})},{title:"Action",kind:"action",cell:l=>l.state!=="undo\
ne"&&o("button",{type:"button","aria-label":`Undo the import of ${l.files.join(", ")}`,onClick:()=>s(l),children:"Undo…"})}];return o("section",{class:"card h\
istory",children:[o("h2",{children:"Past imports"}),o(U,{load:r,what:"the past imports",children:({rows:l,more:m})=>l.length===0?o("p",{class:"quiet",children:"\
No file has been imported yet."}):o(N,{label:"Past imports",columns:u,rows:l,keyOf:_=>_.number,more:m})}),i&&o(Xn,{past:i,onUndone:t,onClose:()=>{s(void 0),r.reload()}})]})}
function ln({tally:e,noun:t,isUndone:n}){return o("div",{class:n?"undone":void 0,children:[o(Ne,{of:e}),o("small",{class:"quiet",children:R(e.rows,t)})]})}function cn({
rows:e,sums:t},n){let r=Object.entries(t).map(([i,s])=>x(s,i));return R(e,n)+(r.length>0?` of ${r.join(" and ")}`:"")}function Xn({past:e,onUndone:t,onClose:n}){
let[r,i]=g(),[s,a]=g(!1);return o(de,{title:"Undo this import?",verb:"Undo the import",danger:!0,problem:r,onSubmit:async c=>{i(void 0);try{let l=O(`imports/${e.
number}/undo`,{"with-refunds":c.has("with-refunds")?"true":void 0}),{undo:m}=await X(l,{method:"POST"},p=>p.json(),Gn),{donations:_,refunds:h,kept:d}=m;return se(
`Removed ${R(_.rows,"donation")} and ${R(h.rows,"refund")}.${d>0?` Kept ${d.toLocaleString()} that another import has too.`:""}`),t(),!0}catch(l){return l instanceof
E&&l.field==="with-refunds"?a(!0):i(`${I(l.message)} The undo may be incomplete. It is safe to try again.`),!1}},onClose:n,children:[o("strong",{children:o(C,{children:e.
files.join(", ")})}),o("p",{children:"This removes from the books:"}),o("ul",{class:"removed",children:[o("li",{children:cn(e.donations,"donation")}),e.refunds.
rows>0&&o("li",{children:cn(e.refunds,"refund")})]}),o("p",{class:"quiet",children:"A donation stays if another imported file has it too. The list keeps a recor\
d of the undo, and you can import the file again."}),s&&o("div",{class:"notice warning",role:"alert",children:[o("p",{children:"Some of these donations were ref\
unded after the import. Nothing was removed yet."}),o("label",{class:"choice",children:[o("input",{type:"checkbox",name:"with-refunds",required:!0}),"Remove tho\
se refunds too"]})]})]})}function mn({options:e,onApply:t,onClose:n}){let r=ie("import-options"),i=async s=>{let a=[...s].map(([u,c])=>[u,c.split(`
`).filter(l=>l.trim()!=="")]);return t(Object.fromEntries(a.filter(([,u])=>u.length>0))),!0};return o(de,{title:"Reading options",verb:"Check the file again",disabled:!r.
value,onSubmit:i,onClose:n,children:[o("p",{class:"quiet",children:"Leave a field empty, and Pando finds it out or asks."}),o(U,{load:r,what:"the options",children:s=>o(
"div",{class:"options",children:s.options.map(a=>o("label",{children:[a.name.charAt(0).toUpperCase()+a.name.slice(1).replaceAll("-"," "),o(eo,{option:a,values:e[a.
name]??[]}),o("small",{children:[a.description," ",a.repeatable&&"One on each line."]})]}))})})]})}function eo({option:{name:e,choices:t,repeatable:n},values:r}){
return n?o("textarea",{name:e,rows:Math.max(1,r.length),dir:"auto",defaultValue:r.join(`
`)}):t.length===0?o("input",{name:e,dir:"auto",autocomplete:"off",defaultValue:r[0]}):o("select",{name:e,children:[...new Set(["",...t,...r])].map(i=>o("option",
{selected:i===r[0],children:i}))})}function pn({previews:e,isTentative:t}){let n=D(),r=[{title:"Donor",cell:i=>o(C,{children:i.donor})},{title:`Date (${n})`,kind:"time",cell:i=>H(i.time,n)},{title:"\
Region",cell:i=>o(C,{children:i.region})},{title:"Kind",cell:i=>i.kind==="refund"?"Refund":"Donation"},{title:"Amount",kind:"number",cell:i=>o("strong",{children:x(
i.kind==="refund"?ot(i.amount):i.amount,i.currency)})}];return o(w,{children:e.map(({file:i,layout:s,first:a,ignored:u,notes:c})=>o("div",{class:"preview",children:[
o("h3",{children:["The first rows of ",o("bdi",{children:i}),t&&", with the suggested answers"]}),s&&o("p",{class:"quiet",children:["Recognised layout: ",s]}),c.
map(l=>o("p",{class:"notice info",children:I(l)})),a.length>0?o(N,{label:`First rows of ${i}`,columns:r,rows:a}):o("p",{children:"No row is a donation or a refu\
nd."}),u.length>0&&o("p",{class:"quiet",children:["Columns that are not imported:"," ",u.map((l,m)=>o(w,{children:[m>0&&", ",o("bdi",{children:l})]}))]})]}))})}var to=6,no=["where","skip","accept","refund-where","reversed-where","debit-where","ignore"];function fn({questions:e,options:t,onAnswer:n}){let r=[...new Map(e.
map(s=>[`${s.option} ${s.text}`,s])).values()];return o("form",{class:"questions",onSubmit:s=>{s.preventDefault();let a=new FormData(s.currentTarget),u=r.map((c,l)=>{
let m=a.get(String(l));return c.choices.length>0?_n(c)[Number(m)].options:{[c.option]:[m.trim()]}});n(u.reduce(oo,t))},children:[r.map((s,a)=>o("fieldset",{children:[
o("legend",{id:`question-${a}`,children:I(s.text)}),s.places&&s.places.length>0&&o("p",{class:"quiet",children:o(C,{children:`For example: ${s.places.join(", ")}`})}),
o(ro,{question:s,name:String(a),labelId:`question-${a}`})]})),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:"Continue to \
the preview"})})]})}function oo(e,t){let n=Object.entries(t).map(([r,i])=>[r,no.includes(r)?[...new Set([...e[r]??[],...i])]:i]);return{...e,...Object.fromEntries(
n)}}function _n({choices:e,suggested:t}){return t?[t,...e.filter(n=>n.label!==t.label)]:e}function ro({question:e,name:t,labelId:n}){let{option:r,suggested:i}=e;
if(e.choices.length===0)return o("input",{name:t,required:!0,pattern:".*\\S.*",dir:"auto","aria-labelledby":n,defaultValue:i?.options[r]?.[0]});let s=_n(e);return s.
length>to?o("select",{name:t,required:!0,"aria-labelledby":n,children:[!i&&o("option",{value:"",children:"Choose…"}),s.map((a,u)=>o("option",{value:u,children:a===
i?`${a.label} (suggested)`:a.label}))]}):o(w,{children:s.map((a,u)=>o("label",{class:"choice",children:[o("input",{type:"radio",name:t,value:u,required:!0,defaultChecked:a===
i}),o("span",{children:[o("bdi",{children:a.label})," ",a===i&&o("span",{class:"quiet",children:"(suggested)"})]})]}))})}var so=[{title:"Result",cell:e=>o("span",{class:e.needsAttention?"warn":void 0,children:e.title})},{title:"Rows",kind:"number",cell:e=>e.tally.rows.toLocaleString()},
{title:"Amount",kind:"number",cell:e=>Object.keys(e.tally.sums).length>0&&o(Ne,{of:e.tally})}];function hn({status:e,dryRun:t}){let{accounts:n,ledger:r,rejects:i,
rejected:s,notes:a=[]}=e;if(!n||!r)return o("p",{children:R(e.recorded,"new donation")});let u=[{title:t?"New donations":"Donations recorded",tally:r.recorded},
{title:t?"New refunds":"Refunds recorded",tally:r.refundsRecorded},{title:"Donations that were already there",tally:r.known},{title:"Refunds that were already t\
here",tally:r.refundsKnown},...n.leftOut.map(l=>({title:`Left out: ${l.reason}`,tally:l})),{title:"Not recorded: another donation has the same id",tally:r.different,
needsAttention:!0},{title:"Not recorded: refunds that match no donation",tally:r.refundsUnmatched,needsAttention:!0},{title:"Rejected: rows that cannot be read",
tally:n.rejected,needsAttention:!0}].filter((l,m)=>m===0||l.tally.rows>0),c=[...i.map(({file:l,line:m,reason:_})=>`${l}, line ${m}: ${_}`),...a];return o("div",
{class:"report",children:[o(N,{label:"Report",columns:so,rows:u,total:{title:"In the file",tally:{rows:n.rows+n.extraItems,sums:{}}}}),n.extraItems>0&&o("p",{class:"\
quiet",children:["The file has ",R(n.rows,"row"),". A second amount or a refund in a row counts as a row of its own, ",R(n.extraItems,"time")," here."]}),c.length>
0&&o("div",{class:"notice warning",children:[o("h3",{children:["Rows to look at",s>i.length&&` (the first ${i.length} of ${s.toLocaleString()} rejected ones)`]}),
o("ul",{class:"plain",children:c.map(l=>o("li",{children:o(C,{children:l})}))})]})]})}function gn({run:e,flow:t}){let{file:n,options:r,dryRun:i,status:s,ended:a}=e,[u,c]=g(!1),l=s?.questions??[],m=s?.state==="done",_=l.length>0?void 0:e.error?.message??
s?.problem,h=M(null);return A(()=>h.current.focus(),[a]),o("section",{class:"card current",children:[o("header",{children:[o("div",{children:[o("h2",{ref:h,tabIndex:-1,
children:io(e)}),o("p",{class:"quiet",children:o(C,{children:n.name})})]}),o("div",{class:"buttons",children:[a&&(i||!m)&&o("button",{type:"button",onClick:()=>c(
!0),children:"Reading options…"}),(a||i)&&o("button",{type:"button",onClick:t.reset,children:i?"Cancel":"Import another file"})]})]}),!a&&o(ao,{run:e}),_&&o("\
div",{class:"notice",role:"alert",children:[o("p",{children:I(_)}),o("p",{children:i?"Nothing was recorded.":"A part of the file may be recorded. Try again to r\
ecord the rest: nothing is recorded twice."}),o("button",{type:"button",onClick:()=>(i?t.check:t.record)(n,r),children:"Try again"})]}),l.length>0&&o(fn,{questions:l,
options:r,onAnswer:d=>t.check(n,d)}),m&&o(hn,{status:s,dryRun:i}),a&&s?.previews&&o(pn,{previews:s.previews,isTentative:l.length>0}),m&&(i?o(uo,{status:s,onConfirm:()=>t.
record(n,r)}):o("a",{href:j(""),children:"See the totals"})),u&&o(mn,{options:r,onApply:d=>t.check(n,d),onClose:()=>c(!1)})]})}function io({dryRun:e,status:t,ended:n}){
return n?t?.questions?.length?t.questions.length===1?"One question about this file":"Some questions about this file":t?.state==="done"?e?"Preview: nothing is re\
corded yet":"Imported":e?"The file could not be checked":"The import has stopped":e?"Checking the file":"Importing"}function ao({run:{uploaded:e,status:t}}){let n=t?
t.recorded+t.known+t.different:0,[r,i]=t?t.state==="recording"?[`${n.toLocaleString()} of ${R(t.donations,"donation")}`,n/(t.donations||1)]:["Reading…"]:["Upl\
oading…",e];return o("label",{class:"progress",children:[r,i===void 0?o("progress",{},"unknown"):o("progress",{value:i})]})}function uo({status:{recorded:e,ledger:t},
onConfirm:n}){let r=t?.refundsRecorded.rows??0,i=[e>0&&R(e,"donation"),r>0&&R(r,"refund")].filter(Boolean);return i.length===0?o("p",{class:"notice info",children:"\
This file has nothing new to record."}):o("div",{class:"buttons confirm",children:o("button",{type:"button",class:"primary",onClick:n,children:["Import ",i.join(
" and ")]})})}function yn({flow:e}){let[t,n]=g(),[r,i]=g(!1),s=e.run?.dryRun===!1&&!e.run.ended,a=u=>{!u?.length||s||(n(u.length>1?"Drop one file at a time, or put the files \
into a ZIP archive.":void 0),u.length===1&&e.check(u[0],{}))};return B(()=>{let u=l=>{l.dataTransfer?.types.includes("Files")&&(l.preventDefault(),i(l.type==="d\
ragover"),l.type==="drop"&&a(l.dataTransfer.files))},c=["dragover","dragleave","drop"];return c.forEach(l=>addEventListener(l,u)),()=>c.forEach(l=>removeEventListener(
l,u))},[s]),o(w,{children:[t&&o("p",{class:"notice",role:"alert",children:t}),e.run?o(gn,{run:e.run,flow:e}):o("label",{class:r?"drop dragging":"drop",children:[
o("strong",{children:"Drop a file here, or choose one"}),o("span",{children:"A download from PayPal, Stripe or your bank, or your own list: CSV, Excel (.xlsx) o\
r ZIP."}),o("span",{children:"You see a preview before anything is recorded."}),o("input",{type:"file",class:"unseen",onChange:u=>a(u.currentTarget.files)})]}),
o(dn,{version:s,onUndone:()=>s||e.reset()})]})}function bn({params:e,isAdmin:t}){let n=D(),r=le(e),i=ae(O("adjustments",r),"adjustments"),s=[{title:"Donor",cell:a=>o(C,{children:a.donor})},{title:"Date",kind:"\
time",cell:a=>H(a.time,n)},{title:"Region",cell:a=>o(C,{children:a.region})},{title:"Reason",cell:a=>o(C,{children:a.reason})},{title:"Refunded",kind:"number",cell:a=>o(
"strong",{children:x(a.amount,a.currency)})}];return o(w,{children:[o(ce,{params:e}),o(U,{load:i,what:"the refunds",children:({rows:a,more:u})=>a.length===0?o("\
p",{class:"card empty",children:["There are no refunds",r.from||r.until?" in this period":"","."," ",t&&o("a",{href:j("donations"),children:"Find a donation to \
refund"})]}):o("section",{class:"card",children:[o("p",{class:"quiet",children:u?`The oldest ${R(a.length,"refund")}`:`${R(a.length,"refund")}, oldest first`}),
o(N,{label:"Refunds",columns:s,rows:a,keyOf:c=>c.id,more:u})]})})]})}var st=240,oe={top:10,bottom:26,left:64},lo=64,vn=68,wn=6;function Tn({title:e,currency:t,totals:n,regions:r}){let{ref:i,width:s}=en(),a=r.length>wn?r.slice(0,wn-
1):r,u=a.length<r.length?[...a,"All other regions"]:a,c=({region:f})=>a.includes(f)?a.indexOf(f):a.length,l=Map.groupBy(n,f=>f.period),m=Qt(n[0].period,n.at(-1).
period).map(f=>({period:f,parts:co(l.get(f)??[],c)})),_=m.flatMap(f=>f.parts),h=mo(Math.min(0,..._.map(f=>f.low)),Math.max(0,..._.map(f=>f.high))),d=f=>oe.top+(h.
at(-1)-f)/(h.at(-1)-h[0])*(st-oe.top-oe.bottom),p=Math.max(1,s-oe.left)/m.length,k=Math.min(lo,p*.72),y=Math.ceil(vn/p),b=new Intl.NumberFormat(void 0,{style:"c\
urrency",currency:t,notation:"compact",maximumSignificantDigits:3});return o("figure",{class:"chart",children:[o("div",{ref:i,children:o("svg",{width:"100%",height:st,
role:"img","aria-label":`${e}, as a bar chart. The table below has the figures.`,children:[h.map(f=>o(w,{children:[o("line",{class:f===0?"zero":void 0,x1:oe.left,
x2:"100%",y1:d(f),y2:d(f)}),o("text",{x:oe.left-8,y:d(f)+4,"text-anchor":"end",children:b.format(f)})]})),m.map(({period:f,parts:S},v)=>{let Q=oe.left+(v+.5)*p;
return o("g",{children:[S.map(({series:me,net:Te,low:q,high:pe})=>o("rect",{class:`series-${me}`,x:Q-k/2,width:k,y:d(pe),height:d(q)-d(pe),children:o("title",{children:`${be(
f)}: ${x(Te,t)}, ${u[me]}`})})),v%y===0&&Q+vn/3<s&&o("text",{x:Q,y:st-6,"text-anchor":"middle",children:be(f,"short")})]},f)})]})}),o("ul",{class:"legend","aria\
-label":"Regions in the chart",children:u.map((f,S)=>o("li",{class:`series-${S}`,children:o(C,{children:f})}))})]})}function co(e,t){let n=0,r=0;return[...Map.groupBy(
e,t)].sort(([i],[s])=>i-s).map(([i,s])=>{let a=we(s.map(c=>c.net)),u=Number(a);return u<0?{series:i,net:a,high:r,low:r+=u}:{series:i,net:a,low:n,high:n+=u}})}function mo(e,t){
if(e===t)return[0,1];let n=(t-e)/5,r=10**Math.floor(Math.log10(n)),i=[1,2,5,10].map(a=>a*r).find(a=>a>=n),s=Math.floor(e/i);return Array.from({length:Math.ceil(
t/i)-s+1},(a,u)=>(s+u)*i)}var po=30*6e4,fo=6e4;function kn({period:e}){let t=D(),[n,r]=g(!1),[i,s]=g();return o(w,{children:[o("button",{type:"button",class:"export","aria-disabled":n,onClick:async()=>{
if(!n){r(!0),s(void 0);try{let u=await X(O("export",e),{},l=>l.blob(),po),c=Object.assign(document.createElement("a"),{href:URL.createObjectURL(u),download:`don\
ations-${F(Date.now(),t)}.csv`});c.click(),setTimeout(()=>URL.revokeObjectURL(c.href),fo),se(`Exported all donations and refunds of the period to ${c.download}.`)}catch(u){
s(`The export has failed. ${I(u.message)}`)}finally{r(!1)}}},children:n?"Exporting…":"Export as CSV"}),i&&o("p",{class:"problem",role:"alert",children:i})]})}function Sn(e,t){let n=i=>we(t.map(s=>s[i])),r=t.reduce((i,s)=>i+s.donations,0);return{name:e,donations:r,amount:n("amount"),refunded:n("refunded"),net:n("net"),
netZakat:n("netZakat")}}function Ue(e,t){return[...Map.groupBy(e,t)].map(([n,r])=>Sn(n,r))}function xn({params:e,isAdmin:t}){let n=le(e),r=e.get("by")==="year"?
"year":"month",i=ie(O("totals",{...n,by:r,zone:D()})),s=!n.from&&!n.until;return o(w,{children:[o(ce,{params:e,children:o(kn,{period:n})}),o(U,{load:i,what:"the\
 totals",children:({totals:a,undated:u=[]})=>{let c=s?[...a,...u]:a;return o(w,{children:[!s&&u.length>0&&o(ho,{totals:u}),c.length>0?o(go,{totals:c,by:r,chosen:e.
get("currency")}):o(_o,{isAllTime:s,isAdmin:t})]})}})]})}function _o({isAllTime:e,isAdmin:t}){return o("p",{class:"card empty",children:[e?"There are no donatio\
ns yet. ":"There are no donations or refunds in this period.",e&&t&&o("a",{href:j("import"),children:"Import a file"})]})}function ho({totals:e}){let t=Ue(e,n=>n.
currency).map(n=>x(n.net,n.name));return o("p",{class:"notice warning",children:["Entries without a date belong to no period and are not counted here: ",t.join(
" and ")," net. “All time” includes them."]})}function go({totals:e,by:t,chosen:n}){let r=Ue(e,s=>s.currency).sort((s,a)=>a.donations-s.donations),i=(r.find(
s=>s.name===n)??r[0]).name;return o(w,{children:[o("div",{class:"currencies",role:"group","aria-label":"Currency",children:r.map(({name:s,donations:a,amount:u,refunded:c,
net:l})=>o("button",{type:"button",class:"card","data-currency":s,"aria-pressed":s===i,onClick:()=>ee({currency:s}),children:[o("span",{class:"quiet",children:[
s," net · ",R(a,"donation")]}),o("strong",{children:x(l,s)}),o("span",{class:"quiet",children:[x(u,s)," gross, ",x(c,s)," refunded"]})]},s))}),o(yo,{currency:i,
totals:e.filter(s=>s.currency===i),by:t})]})}function yo({currency:e,totals:t,by:n}){let r=t.filter(c=>c.period),i=Ue(t,c=>c.region).sort((c,l)=>W(ne(l.net,c.net))),
s=Ue(t,c=>c.period?be(c.period):"No date"),a=Sn("Total",t),u=c=>[{title:c,cell:l=>o(C,{children:l.name})},{title:"Donations",kind:"number",cell:l=>l.donations.toLocaleString()},
{title:"Gross",kind:"number",cell:l=>x(l.amount,e)},{title:"Refunded",kind:"number",cell:l=>x(l.refunded,e)},{title:"Net",kind:"number",cell:l=>o("strong",{children:x(
l.net,e)})},{title:"Zakat on net",kind:"number",cell:l=>x(l.netZakat,e)}];return o(w,{children:[o("section",{class:"card",children:[o("header",{children:[o("h2",
{children:[e," by ",n]}),o("div",{class:"switch",role:"group","aria-label":"Group by",children:[o("button",{type:"button","aria-pressed":n==="month",onClick:()=>ee(
{by:""}),children:"Months"}),o("button",{type:"button","aria-pressed":n==="year",onClick:()=>ee({by:"year"}),children:"Years"})]})]}),r.length>0&&o(Tn,{title:`N\
et ${e} by ${n} and region`,currency:e,totals:r,regions:i.map(c=>c.name)}),o(N,{label:`${e} by ${n}`,columns:u(n==="year"?"Year":"Month"),rows:s,total:a}),o("p",
{class:"quiet",children:["The chart shows net amounts. A refund counts in the ",n," in which it was made."]})]}),o("section",{class:"card",children:[o("h2",{children:[
e," by region"]}),o(N,{label:`${e} by region`,columns:u("Region"),rows:i,total:a})]})]})}var bo=403,vo=[{name:"",title:"Totals",view:xn},{name:"donations",title:"Donations",view:un},{name:"refunds",title:"Refunds",view:bn},{name:"import",title:"Impo\
rt",view:yn,adminOnly:!0}];function Cn(){let e=ie("session"),{view:t,params:n}=Mt(),r=e.value?.role==="admin",i=Ht(),s=vo.filter(l=>r||!l.adminOnly),{name:a,title:u,
view:c}=s.find(l=>l.name===t)??s[0];return A(()=>{document.title=`${u} · Pando donations`},[u]),o(ge.Provider,{value:zt(),children:[o("header",{class:"top",children:[
o("a",{class:"brand",href:"#/",children:[o("img",{src:"icon.svg",alt:"",width:"24",height:"24"}),"Pando donations"]}),o("nav",{"aria-label":"Views",children:e.value&&
s.map(l=>o("a",{href:j(l.name,Gt(n)),"aria-current":l.name===a?"page":void 0,children:l.title},l.name))}),e.value?.name&&o("p",{class:"who quiet",children:[o("b\
di",{children:e.value.name}),r?"":" (read only)"," ",o("button",{type:"button",class:"link",onClick:Ke,children:"Sign out"})]})]}),o("main",{children:[o("h1",{class:"\
unseen",children:u}),e.error instanceof E&&e.error.status===bo?o(wo,{reason:e.error.message}):o(U,{load:e,what:"this page",children:()=>o(c,{params:n,isAdmin:r,
flow:i},a)})]}),o(Et,{}),o(Ut,{closed:"You need a token to see the donations.",giver:"Your administrator",verb:"Sign in"})]})}function wo({reason:e}){return o("\
div",{class:"notice",role:"alert",children:[o("p",{class:"headline",children:"You may not see the donations"}),o("p",{children:["The service says: ",e,"."]}),o(
"button",{type:"button",onClick:Ke,children:"Sign in with another token"})]})}bt(o(Cn,{}),document.body);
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

var T,pt,$n,V,$e,Re,ft,ke,_t,qe,Fe,ht,_e=Symbol.for("pv"),Pe={},De=[],Fn=/^m(i|n|o|s|text|space)$/,gt=Array.isArray,yt=De.slice,J=Object.assign;function Y(e){e&&
e.parentNode&&e.remove()}function xe(e,t,n,r,i){var s={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:_e,__v:i||++pt,__i:-1,__u:0};return!i&&T.vnode&&T.
vnode(s),s}function S(e){return e.children}function Ce(e,t){this.props=e,this.context=t,this.__g=0}function X(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&X(e.__,e.__i+1)}function He(e){(8&e.__g||(e.__g|=8,V.push(e),Re++))&&$e==T.
debounceRendering||(($e=T.debounceRendering)||queueMicrotask)(bt)}function bt(){try{for(var e,t,n,r,i,s,a,l=1;V.length;)if(T.__k&&T.__k(),V.length>l&&V.sort(ft),
e=V.shift(),l=V.length,e&&8&e.__g&&(i=e.__P)&&(r=(t=e.__v).__e,s=[],a=[],(n=J({constructor:_e},t)).__v=t.__v+1,T.vnode&&T.vnode(n),ze(i,n,t,e.__n,i.namespaceURI,
32&t.__u?[r]:null,s,r||X(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,St(s,n,a),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(
function(u){return u&&(n.__e=u.__e)})}finally{(Re=V.length)&&($e||queueMicrotask)(bt)}}function vt(e,t,n,r,i,s,a,l,u,c,d){var f,_,m,p,y,b,v,h=r.__k||De;for(gt(t)||
(t=[t]),u=Hn(n,t,h,u,b=t.length),f=0;f<b;f++)(m=n.__k[f])!=null&&(_=~m.__i&&h[m.__i]||Pe,m.__i=f,v=ze(e,m,_,i,s,a,l,u,c,d),p=m.__e,(_.ref!=m.ref||8&_.__u)&&(_.ref&&
Ze(_.ref,null,m,_),m.ref&&d.push(m.ref,m.__c||p,m)),y=y||p,!(4&m.__u)||m.__v&&u&&u==_.__e&&typeof m.type=="function"?typeof m.type=="function"&&v!==void 0?u=v:p&&
(u=p.nextSibling):u=wt(m,u,e,!_.__v),_.__&&(_.__=_.__e=null),m.__u&=-21);return n.__e=y,u}function Hn(e,t,n,r,i){var s,a,l,u,c,d,f,_,m,p=n.length,y=p,b=0,v=0,h=e.
__k=Array(i);for(s=0;s<i;s++)(a=t[s])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=h[s]=xe(null,a):gt(a)?a=h[s]=
xe(S,{children:a}):a.constructor===_e&&a.__b?a=h[s]=xe(a.type,a.props,a.key,a.ref,a.__v):h[s]=a,u=s+b,a.__=e,a.__b=e.__b+1,l=null,~(c=a.__i=qn(a,n,u,y))&&(y--,(l=
n[c])&&(l.__u|=2)),l&&l.__v?(a.__u|=16,c==u-1?b--:c==u+1?b++:c!=u&&(c>u?b--:b++,v=1)):(~c||(i>p?b--:i<p&&b++),typeof a.type!="function"&&(a.__u|=4))):h[s]=null;
if(v){for(d=[],f=[],s=0;s<i;s++)if((a=h[s])&&16&a.__u){for(b=0,_=d.length;b<_;)d[m=b+_>>1]<a.__i?b=m+1:_=m;d[b]=a.__i,f[s]=b+1}for(b=d.length;s--;)f[s]&&(f[s]==
b?b--:h[s].__u|=4)}if(y)for(s=0;s<p;s++)!(l=n[s])||2&l.__u||(l.__e==r&&(r=X(l)),We(l,l));return r}function wt(e,t,n,r){var i,s,a,l,u;if(typeof e.type=="function"){
if(e.props.__P)return t;if(i=e.__k)for(s=0;s<i.length;s++)(a=i[s])&&(a.__=e,t=wt(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=X(e))&&!t.parentNode&&(t=null),l=e.
__e,u=t;u&&u.nodeType==8;)u=u.nextSibling;for(l!=u&&(!r&&n.moveBefore&&l.parentNode?n.moveBefore(l,t):n.insertBefore(l,t||null)),t=l;(t=t&&t.nextSibling)&&t.nodeType==
8&&!t.data.startsWith("$s"););return t}function qn(e,t,n,r){var i,s=e.key,a=e.type,l=t[n],u=l&&!(2&l.__u);if(l===null&&s==null||u&&s==l.key&&a==l.type)return n;if(r>(u?1:0)){for(i=n-1;i>=0;i--)if((l=
t[i])&&!(2&l.__u)&&s==l.key&&a==l.type)return i;for(i=n+1;i<t.length;i++)if((l=t[i])&&!(2&l.__u)&&s==l.key&&a==l.type)return i}return-1}function mt(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Se(e,t,n,r,i){var s,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof r=="string"&&(e.style.
cssText=r=""),r)for(t in r)n&&t in n||mt(e.style,t);if(n)for(t in n)r&&n[t]===r[t]||mt(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof r=="function"||(a=Fe[t]||(Fe[t]=zn(t)),(e.__a||(e.__a={}))[t]=qe,s=t!=(t=t.replace(_t,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,s):e.removeEventListener(t,a,s));else{if(i=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function zn(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[ke]==null)t[ke]=qe++;else if(t[ke]<this.__a[e])return;return n(T.event?T.event(t):t)}}}function ze(e,t,n,r,i,s,a,l,u,c){var d,f,
_,m,p,y,b,v,h,k,w,K,pe,Te,q,fe,j,G,z=t.type;if(t.constructor!==_e)return null;128&n.__u&&(u=32&n.__u,d=n.__c.__z)&&(t.__u|=u,f=s=[],d.nodeType==8?l=Le(d,s):s.push(
d),l=s[0]||l),(d=T.__b)&&d(t);e:if(typeof z=="function"){_=a.length;try{if(v=t.props,h=(d=z.prototype)&&d.render,k=(d=z.contextType)&&r[d.__c],w=d?k?k.props.value:
d.__:r,(m=n.__c)?(t.__c=m,2&m.__g&&(m.__g|=1)):(h?t.__c=m=new z(v,w):(t.__c=m=new Ce(v,w),m.constructor=z,m.render=Wn),k&&k.sub(m),m.state||(m.state={}),m.__n=r,
m.__g|=8,m.__h=[],m.__k=[]),h&&(m.__s||(m.__s=m.state),z.getDerivedStateFromProps&&(m.__s==m.state&&(m.__s=J({},m.__s)),J(m.__s,z.getDerivedStateFromProps(v,m.__s)))),
p=m.props,y=m.state,m.__v=t,n.__c){if(v!==p&&h&&!z.getDerivedStateFromProps&&m.componentWillReceiveProps&&m.componentWillReceiveProps(v,w),t.__v==n.__v&&!(8&m.__g)||
!(4&m.__g)&&m.shouldComponentUpdate&&m.shouldComponentUpdate(v,m.__s,w)===!1){t.__v!=n.__v&&(m.props=v,m.state=m.__s,m.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(
function(M){M&&(M.__=t)}),De.push.apply(m.__h,m.__k),m.__k=[],m.__h.length&&a.push(m),l=X(n);break e}m.componentWillUpdate&&m.componentWillUpdate(v,m.__s,w),h&&
m.componentDidUpdate&&m.__h.push(function(){m.componentDidUpdate(p,y,b)})}else h&&!z.getDerivedStateFromProps&&m.componentWillMount&&m.componentWillMount(),h&&m.
componentDidMount&&m.__h.push(m.componentDidMount);m.context=w,m.props=v,m.__P=e,m.__g&=-5,K=T.__r,pe=h?1:25;do m.__g&=-9,K&&K(t),d=m.render(m.props,m.state=m.__s,
m.context);while(8&m.__g&&--pe);h&&(De.push.apply(m.__h,m.__k),m.__k=[]),m.state=m.__s,m.getChildContext&&(r=J({},r,m.getChildContext())),h&&n.__c&&m.getSnapshotBeforeUpdate&&
(b=m.getSnapshotBeforeUpdate(p,y)),Te=d&&d.type===S&&d.key==null?d.props.children:d,v.__P&&(d=l,i=(e=v.__P).namespaceURI,u=s=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(M){M&&We(M,M)}),n.__k=null),l=n.__k&&X(n,0)),l=vt(e,Te,t,n,r,i,s,a,l,u,c),v.__P&&(t.__e=null,l=d),t.__u&=-161,f&&f.some(Y),m.__h.length&&a.push(m),
1&m.__g&&(m.__g&=-4)}catch(M){if(a.length=_,t.__v=null,u||s)if(M&&M.then){if(t.__u|=128|u,s){for(~(j=s.indexOf(l||void 0))||(j=s.length);(G=s[j-1])&&G.nodeType==
8;)j--;for(;j<s.length;j++)if(G=s[j])if(s[j]=null,q){if(G==fe)break}else{if(G.nodeType!=8)break;G.data.startsWith("$s")&&(fe=Le(q=G))}}if(!q){for(;l&&l.nodeType==
8&&l.nextSibling;)l=l.nextSibling;q=l}(d=Le(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,l=d):t.__e=l,l=l&&l.nextSibling}else s&&s.some(Y);else t.__e=n.__e;t.__k||(t.__k=
n.__k||[]),t.__k.some(function(dt){dt&&(dt.__=t)}),M&&M.then||Tt(t),(d=n.__c)&&d.__v!=t&&((t.__c=d).__v=t),T.__e(M,t,n)}}else l=t.__e=Zn(n.__e,t,n,r,i,s,a,u,c,e);
return(d=T.diffed)&&d(t),l}function Le(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$\
s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Tt(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Tt))}function St(e,t,n){for(var r=0;r<
n.length;)Ze(n[r++],n[r++],n[r++]);T.__c&&T.__c(t,e),e.some(function(i){try{e=i.__h,i.__h=[],e.some(function(s){s.call(i)})}catch(s){T.__e(s,i.__v)}})}function Zn(e,t,n,r,i,s,a,l,u,c){
var d,f,_,m,p,y,b,v,h=n.props||Pe,k=t.props,w=t.type;if(w=="svg"?i="http://www.w3.org/2000/svg":w=="math"?i="http://www.w3.org/1998/Math/MathML":i||(i="http://w\
ww.w3.org/1999/xhtml"),s){for(d=0;d<s.length;d++)if((p=s[d])&&(w?p.localName==w:p.nodeType==3)){e=p,s[d]=null;break}}if(!e){if(v=c.ownerDocument||document,!w)return v.
createTextNode(k);e=v.createElementNS(i,w,k.is?k:c),l&&(T.__m&&T.__m(t,s),l=!1),s=null}if(w){if(c=w=="template"&&e.content||e,s=w=="textarea"&&k.defaultValue!=null?
null:s&&yt.call(c.childNodes),!l&&s)for(h={},d=0;d<e.attributes.length;d++)h[(p=e.attributes[d]).name]=p.value;for(d in h)p=h[d],d=="dangerouslySetInnerHTML"?_=
p:d=="children"||d in k||d=="value"&&"defaultValue"in k||d=="checked"&&"defaultChecked"in k||Se(e,d,null,p,i);for(d in k)p=k[d],d=="children"?m=p:d=="dangerousl\
ySetInnerHTML"?f=p:d=="value"?y=p:d=="checked"?b=p:l&&typeof p!="function"||h[d]===p||Se(e,d,p,h[d],i);f?(l||_&&(f.__html==_.__html||f.__html==e.innerHTML)||(e.
innerHTML=f.__html),t.__k=[]):(_&&(e.textContent=""),(w=="foreignObject"||i=="http://www.w3.org/1998/Math/MathML"&&Fn.test(w))&&(i="http://www.w3.org/1999/xhtml"),
vt(c,m,t,n,r,i,s,a,s?s[0]:n.__k&&X(n,0),l,u),s&&s.some(Y)),l&&w!="textarea"||(d="value",w=="progress"&&y==null?e.removeAttribute(d):y==null||y===e[d]&&(w!="prog\
ress"||y)||Se(e,d,y,h[d],i),d="checked",b!=null&&b!=e[d]&&Se(e,d,b,h[d],i))}else h===k||l&&e.data==k||(e.data=k);return e}function Ze(e,t,n,r){try{typeof e=="fu\
nction"?t?t.__x=e(t)||1:r&&(r=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(i){T.__e(i,n)}}function We(e,t,n){var r,
i,s,a;if(T.unmount&&T.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||Ze(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(l){
T.__e(l,t)}r.__P=r.__n=null}if(r=e.__k)for(a=0;a<r.length;a++)r[a]&&We(r[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((r=e.__c)&&(r=r.__z)&&(i=Le(r,s=[]))&&
(r==e.__e&&s.some(Y),Y(i),Y(r)),Y(e.__e)),e.__e=e.__c=e.__=null}function Wn(e,t,n){return this.constructor(e,n)}function kt(e,t){var n,r,i,s;T.__&&T.__(e,t),t.nodeType==
9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=xe(S,{children:[e]}),i=[],s=[],ze(t,t.__k,r||Pe,Pe,t.namespaceURI,r?null:t.firstChild?yt.call(t.childNodes):
null,i,r?r.__e:t.firstChild,n,s),St(i,t.__k,s),t.__k.props.children=null}function xt(e){function t(n){var r,i;return this.getChildContext||(r=new Set,(i={})[t.__c]=this,this.getChildContext=function(){return i},this.shouldComponentUpdate=
function(s){this.props.value!=s.value&&r.forEach(function(a){a.__g|=4,He(a)})},this.sub=function(s){r.add(s);var a=s.componentWillUnmount;s.componentWillUnmount=
function(){r.delete(s),a&&a.call(s)}}),n.children}return t.__c="__cC"+ht++,t.__=e,t.Provider=(t.Consumer=function(n,r){return n.children(r)}).contextType=t,t}T={__e:function(e,t,n,r){for(var i,s,a;t=t.__;)if((i=t.__c)&&(t=i.__v)&&!(1&i.__g)){i.__g|=4;try{if((a=(s=i.constructor)&&s.getDerivedStateFromError)&&i.setState(
s.getDerivedStateFromError(e)),i.componentDidCatch&&(i.componentDidCatch(e,r||{}),a=1),a&&8&i.__g)return void(i.__g|=2)}catch(l){e=l}}throw Re=0,e}},pt=0,$n=function(e){
return e!=null&&e.constructor===_e},Ce.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=J({},this.state)),typeof e=="function"&&(e=
e(J({},n),this.props)),e&&(J(n,e),this.__v&&(t&&this.__k.push(t),He(this)))},Ce.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),He(
this))},Ce.prototype.render=S,V=[],Re=0,ft=function(e,t){return e.__v.__b-t.__v.__b},ke=Symbol(),_t=/(PointerCapture)$|Capture$/i,qe=0,Fe={},ht=0;var At,D,Ct,je=Object.is,Ee=0,Ot=[],Ie=[],P=T,Lt=P.__r,Rt=P.diffed,Pt=P.__c,Dt=P.unmount;function re(e){var t=At++;P.__h&&P.__h(D,t,Ee||e),Ee=0;var n=D.__H||(D.
__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function g(e){return Ee=1,jn(Ut,e)}function jn(e,t,n){var r,i=re(2);return i.t=e,i.__c||(i.__=[n?n(t):Ut(void 0,
t),function(s){var a=(i.__N||i.__)[0],l=i.t(a,s);je(a,l)||(i.__N=[l,i.__[1]],i.__c.setState({}))}],i.__c=D,D.__f||(D.__f=!0,D.shouldComponentUpdate=(r=D.shouldComponentUpdate,
function(s,a,l){var u=this.__H;if(!u)return!0;var c=!1,d=this.props!=s;if(u.__.some(function(_){_.__N&&(c=!0,je(_.__[0],_.__N[0])||(d=!0))}),r){var f=r.call(this,
s,a,l);return c?f||d:f}return!c||d}))),i.__}function E(e,t){var n=re(3);!P.__s&&Be(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,D.__H.__h.push(n))}function B(e,t){var n=re(
4);!P.__s&&Be(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,D.__h.push(n))}function $(e){return Ee=5,Vn(function(){return{current:e}},[])}function Vn(e,t){var n=re(7);return Be(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Ae(e){var t=D.context[e.__c],n=re(9);return n.c=e,t?(n.__==null&&(n.__=!0,t.sub(D)),t.props.value):e.__}function Nt(){for(var e=re(11),t=D.__v;!e.__;){var n=t.__c||t,r=n.__m||!t.__&&(n.__m=["P0",0]);r&&(e.__=r[0]+"-"+r[1]++),t=t.__}return e.__}function Mt(e){for(var t,
n=[],r=function(){try{he(t)}catch(i){e?P.__e(i,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw i},n.push(t))}};t=Ie.shift();)r();Ie=n}function Bn(){var e;do for(Mt(
1);e=Ot.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(he),t.__h.some(Ve),t.__h=[]}catch(n){t.__h=[],P.__e(n,e.__v)}}while(Ie.length)}P.__k=Mt,P.__r=function(e){
Lt&&Lt(e);var t=e.__c,n=t.__H;n&&(D==t?t.__h=[]:(n.__h.some(he),n.__h.some(Ve)),n.__h=[],n.__.some(function(r){r.__N&&(r.__=r.__N),r.u=r.__N=void 0})),D=t,At=0},
P.diffed=function(e){Rt&&Rt(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&It(Ot.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),D=null},P.__c=function(e,t){
t.some(function(n){try{n.__h.some(he),n.__h=n.__h.filter(function(r){return!r.__||Ve(r)})}catch(r){n.__h=[function(){throw r}]}}),Pt&&Pt(e,t)},P.unmount=function(e){
Dt&&Dt(e);var t,n,r=e.__c;r&&r.__H&&(r.__H.__.some(function(i){try{if(i.__P&&i.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}i.__P=n,
It(Ie.push(i))}else he(i)}catch(s){t=s}}),r.__H=void 0,t&&P.__e(t,r.__v))};var Et=typeof requestAnimationFrame=="function";function Qn(e){var t=function(){clearTimeout(
n),Et&&cancelAnimationFrame(r),setTimeout(e)},n=setTimeout(t,35),r=Et&&requestAnimationFrame(t)}function It(e){e!=1&&Ct==P.requestAnimationFrame||((Ct=P.requestAnimationFrame)||
Qn)(Bn)}function he(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function Ve(e){e.__c=e.__()}function Be(e,t){return!e||e.length!=t.length||t.some(function(n,r){
return!je(n,e[r])})}function Ut(e,t){return typeof t=="function"?t(e):t}var Kn=Symbol.for("pv"),Gn=0;function o(e,t,n,r,i,s){t||(t={});var a,l,u=t;if("ref"in u&&typeof e!="function")for(l in u={},t)l=="ref"?a=t[l]:u[l]=t[l];var c={type:e,props:u,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:Kn,__v:--Gn,__i:-1,__u:0};return(i||s)&&(c.__source=i,c.__self=s),T.vnode&&T.vnode(c),c}var Yn=1e4,$t=()=>{};function se(e){$t(e)}function Ft(){let[e,t]=g("");return $t=t,E(()=>{let n=setTimeout(()=>t(""),Yn);return()=>clearTimeout(n)},[e]),o("div",
{role:"status",class:"said",children:e&&o("p",{children:e})})}var Oe="pando.token";var O=class e extends Error{constructor(n,r,i){super(r);this.status=n;this.field=i}status;field;static of(n,r){let i=`the server answered ${n}`;try{let{error:s,
detail:a,field:l}=JSON.parse(r);return new e(n,s??a??i,l)}catch{return new e(n,r===""||r.startsWith("<")?i:r)}}},Ht=()=>Promise.reject(new Error("nobody can be \
asked for a token")),Qe;function qt(e){Ht=e}function Ke(){sessionStorage.removeItem(Oe),location.reload()}async function Ge(e){for(;;){let t=sessionStorage.getItem(
Oe);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof O&&n.status===401))throw n}t===sessionStorage.getItem(Oe)&&(Qe??=Ht(t!==null).finally(
()=>Qe=void 0),sessionStorage.setItem(Oe,await Qe))}}function Z(e,t,n,r=15e3){return Ge(async i=>{let s=new Headers(t.headers);i&&s.set("Authorization",i);let a=new AbortController,
l=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,u=setTimeout(()=>a.abort(new Error("the server does not answer")),r);try{let c=await fetch(e,{...t,headers:s,
signal:l,cache:"no-store"});if(!c.ok)throw O.of(c.status,await c.text());return await n(c)}catch(c){throw c instanceof TypeError?new Error("the server cannot be\
 reached"):c}finally{clearTimeout(u)}})}function ie(e){return Z(e,{},t=>t.json())}function zt({closed:e,giver:t,verb:n}){let[r,i]=g(),s=$(null);return B(()=>qt(l=>new Promise(u=>i({refused:l,answer:u}))),[]),E(()=>{r&&s.current.showModal()},[
r]),r?o("dialog",{ref:s,class:"login","aria-labelledby":"login-title",onClose:()=>s.current?.showModal(),children:o("form",{method:"dialog",onSubmit:l=>{l.preventDefault();
let u=new FormData(l.currentTarget).get("token");i(void 0),r.answer(u.trim())},children:[o("h2",{id:"login-title",children:"Sign in"}),o("p",{id:"login-problem",
children:[r.refused?"That token was refused.":e," ",t," can give you one."]}),o("label",{children:["Token",o("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),o("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:n})})]})}):null}var Jn=new Map;function Ye(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return Jn.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function Zt(){
let[e,t]=g(Ye);return E(()=>{let n=()=>t(Ye());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function W(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function ee(e){let{view:t,params:n}=Ye();for(let[r,i]of Object.entries(e))
i?n.set(r,i):n.delete(r);history.replaceState(null,"",W(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}var Xn=25e3,Wt=250,eo=5e3;async function jt(e,t,n=new AbortController().signal){let r=Wt,i;for(;!n.aborted;){try{await to(e,i,n,{...t,message(s){i=s.id??i,r=Wt,
t.message(s)}})}catch(s){if(n.aborted)return;t.failed(s instanceof TypeError?"the connection broke":s.message)}await new Promise(s=>setTimeout(s,r)),r=Math.min(
2*r,eo)}}async function to(e,t,n,r){let i=new AbortController,s=()=>setTimeout(()=>i.abort(new Error("the server is silent")),Xn),l=await Z(e,{headers:t===void 0?
{}:{"Last-Event-ID":t},signal:AbortSignal.any([i.signal,n])},async c=>c);r.opened();let u=s();try{let c=no(r.message),d=l.body.pipeThrough(new TextDecoderStream).
getReader();for(let f=await d.read();!f.done;f=await d.read())clearTimeout(u),u=s(),c(f.value)}finally{clearTimeout(u)}}function no(e){let t="",n={event:"messag\
e",data:""};return r=>{let i=(t+r).split(/\r?\n/);t=i.pop();for(let s of i){let a=s.indexOf(":"),l=a<0?s:s.slice(0,a),u=a<0?"":s.slice(a+1).replace(/^ /,"");s===
""?(n.data&&e(n),n={event:"message",data:""}):l==="data"?n.data+=n.data?`
${u}`:u:l==="event"?n.event=u:l==="id"&&(n.id=u)}}}var Je=new Set;function Vt(e){return Je.add(e),()=>{Je.delete(e)}}function Bt(){let[e,t]=g();return E(()=>{let n=new AbortController,r=()=>{if(n.abort(),n=new AbortController,
document.hidden)return;jt("changes",{opened:()=>t(null),message:()=>Je.forEach(s=>s()),failed:t},n.signal)};return r(),document.addEventListener("visibilitychan\
ge",r),()=>{document.removeEventListener("visibilitychange",r),n.abort()}},[]),e===void 0?null:o("p",{class:e===null?"live quiet":"live lost",title:e===null?"Ch\
anges appear by themselves":`Changes do not appear now: ${e}`,children:e===null?"Live":"Reconnecting…"})}function L(e,t){return`${e.toLocaleString()} ${t}${e===1?"":"s"}`}function Xe(e){return e.charAt(0).toUpperCase()+e.slice(1)}function I(e){return Xe(e)+(/[.?!]$/.
test(e)?"":".")}function A(e,t){let n=Object.entries(t).flatMap(([r,i])=>[i??[]].flat().map(s=>`${r}=${encodeURIComponent(s)}`));return n.length===0?e:`${e}${e.
includes("?")?"&":"?"}${n.join("&")}`}var oo="import",Qt={first:100,max:1e3},ro=10,so=404,io=413;function Kt(){let[e,t]=g(),n=$(void 0),r=async(i,s,a)=>{n.current?.abort();let{signal:l}=n.current=new AbortController,
u=c=>l.aborted||t(d=>({...d,...c}));t({file:i,options:s,dryRun:a,uploaded:0,ended:!1});try{let c=A("imports",{source:oo,...s,name:i.name,"dry-run":String(a)}),d=await ao(
c,i,l,f=>u({uploaded:f}));await lo(d,l,f=>u({status:f,ended:Gt(f)}))}catch(c){u({error:c,ended:!0})}};return{run:e,check:(i,s)=>{r(i,s,!0)},record:(i,s)=>{r(i,s,
!1)},reset:()=>{n.current?.abort(),t(void 0)}}}function Gt({state:e}){return e==="done"||e==="failed"}function ao(e,t,n,r){return Ge(s=>new Promise((a,l)=>{let u=new XMLHttpRequest;
u.open("POST",e),u.setRequestHeader("Content-Type","application/octet-stream"),s&&u.setRequestHeader("Authorization",s),u.upload.onprogress=c=>r(c.loaded/(c.total||
1)),u.onload=()=>{u.status===io?l(new Error("the file is too large for this service; split it into several")):u.status>=300?l(O.of(u.status,u.responseText)):a(u.
responseText)},u.onerror=u.onabort=()=>l(new Error("the upload broke off. If you have changed or moved the file, choose it again")),n.addEventListener("abort",()=>u.
abort()),u.send(t)})).then(JSON.parse)}async function lo(e,t,n){let r=e,i=0;n(r);for(let s=Qt.first;!Gt(r)&&!t.aborted;s=Math.min(2*s,Qt.max)){await new Promise(
a=>setTimeout(a,s));try{r=await ie(`imports/${encodeURIComponent(e.id)}`),i=0,n(r)}catch(a){if(a instanceof O&&a.status===so)throw new Error("the server that ha\
d the file has stopped");if(++i===ro)throw a}}}var uo="50";function et(e,t,n,r){let[i,s]=g({}),[a,l]=g(0);E(()=>{let c=!0,d=!1,f=!1,_=async()=>{if(f=!0,!d){for(d=!0;f&&c;){f=!1;let p=performance.now();await r().
then(y=>c&&s({key:e,value:y}),y=>c&&s({key:e,error:y})),await new Promise(y=>setTimeout(y,performance.now()-p))}d=!1}};_();let m=n?Vt(()=>{_()}):void 0;return()=>{
c=!1,m?.()}},[e,t,a]);let u=()=>{i.error&&s({}),l(c=>c+1)};return{...i.key===e&&i,reload:u}}function ae(e){return et(e,0,!1,()=>ie(e))}function Yt(e){return et(
e,0,!0,()=>ie(e))}function le(e,t,n){let[r,i]=g({path:e,pages:1}),s=r.path===e?r.pages:1;return et(e,`${s} ${n}`,!0,async()=>{let a=[],l;for(let u=0;u===0||u<s&&
l;u++){let c=await ie(A(e,{limit:uo,after:l}));a.push(...c[t]),l=c.next}return{rows:a,more:l?()=>i({path:e,pages:s+1}):void 0}})}function U({load:e,what:t,children:n}){
return e.error?o("div",{class:"notice",role:"alert",children:[o("p",{class:"headline",children:["Could not load ",t]}),o("p",{children:I(e.error.message)}),o("b\
utton",{type:"button",onClick:e.reload,children:"Try again"})]}):e.value===void 0?o("p",{class:"card empty loading",role:"status",children:["Loading ",t,"…"]}):
o(S,{children:n(e.value)})}var Jt="pando.zone",tt=864e5,nt=Intl.DateTimeFormat().resolvedOptions().timeZone,ot=[...new Set(["UTC",nt,...Intl.supportedValuesOf("timeZone")])],ge=xt({zone:"\
UTC",setZone:e=>{}}),R=()=>Ae(ge).zone;function Xt(){let[e,t]=g(()=>ot.find(r=>r===localStorage.getItem(Jt))??"UTC");return{zone:e,setZone:r=>{localStorage.setItem(
Jt,r),t(r)}}}function en(e){return e!==null&&/^[1-9]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(Date.parse(e))}function F(e,t){let n=new Intl.DateTimeFormat("en",{
timeZone:t,year:"numeric",month:"2-digit",day:"2-digit"}).formatToParts(e);return["year","month","day"].map(r=>n.find(i=>i.type===r).value).join("-")}function ue(e,t,n){
return new Date(Date.UTC(e,t-1,n)).toISOString().slice(0,10)}function tn(e){return F(Date.parse(e)+tt,"UTC")}function ye(e,t){let n=Date.parse(e)-tt,r=Date.parse(
e)+tt;for(;r-n>1;){let i=Math.floor((n+r)/2);F(i,t)<e?n=i:r=i}return new Date(r)}var nn="gregory";function H(e,t){if(!e)return"No date";let n=new Date(e).toLocaleTimeString(
"en-GB",{timeZone:t})==="00:00:00";return new Date(e).toLocaleString(void 0,{timeZone:t,calendar:nn,dateStyle:"medium",timeStyle:n?void 0:"short"})}function be(e,t="\
long"){return e.includes("-")?new Date(e).toLocaleDateString(void 0,{timeZone:"UTC",calendar:nn,year:"numeric",month:t}):e}function on(e,t){let[n,r]=e.split("-").
map(Number),i=[e];for(let s=1;i.at(-1)<t;s++)i.push(r?ue(n,r+s,1).slice(0,7):String(n+s));return i}var ve="custom";function sn(e){let[t,n]=F(Date.now(),e).split("-").map(Number),r=(s,a)=>({title:s,from:ue(t,a,1),to:ue(t,a+1,0)}),i=(s,a)=>({title:s,from:ue(a,1,
1),to:ue(a,12,31)});return{"":{title:"All time"},"this-month":r("This month",n),"last-month":r("Last month",n-1),"this-year":i("This year",t),"last-year":i("Las\
t year",t-1)}}function an(e){return Object.fromEntries([...e].filter(([t])=>["period","from","to"].includes(t)))}function ln(e,t){if(e.get("period")!==ve)return sn(
t)[e.get("period")??""]??{};let[n,r]=[e.get("from"),e.get("to")].map(i=>en(i)?i:void 0);return{from:n,to:r}}function ce(e){let t=R(),{from:n,to:r}=ln(e,t);return{
from:n&&ye(n,t).toISOString(),until:r&&ye(tn(r),t).toISOString()}}function de({params:e,search:t,children:n}){let r=R(),i=e.get("period")??"",{from:s,to:a}=ln(e,
r),l=u=>ee({period:u,from:u===ve?s:"",to:u===ve?a:""});return o("div",{class:"filters",children:[t,o("label",{children:["Period",o("select",{name:"period",value:i,
onChange:u=>l(u.currentTarget.value),children:[Object.entries(sn(r)).map(([u,{title:c}])=>o("option",{value:u,children:c})),o("option",{value:ve,children:"Other\
 dates…"})]})]}),o(rt,{}),i===ve&&o(S,{children:[o(rn,{title:"First day",name:"from",params:e}),o(rn,{title:"Last day",name:"to",params:e})]}),n,s&&a&&a<s&&o(
"p",{class:"problem",role:"alert",children:"The last day is before the first day."})]})}function rt(){let{zone:e,setZone:t}=Ae(ge);return o("label",{children:["\
Time zone",o("select",{name:"zone",value:e,onChange:n=>t(n.currentTarget.value),children:ot.map(n=>o("option",{value:n,children:[n.replaceAll("_"," "),n===nt&&n!==
"UTC"?" (yours)":""]}))})]})}function rn({title:e,name:t,params:n}){return o("label",{children:[e,o("input",{type:"date",name:t,max:"9998-12-31",value:n.get(t)??
"",onChange:r=>ee({[t]:r.currentTarget.value})})]})}function un(e){let[t,n]=g(e);return E(()=>{let r=setTimeout(()=>n(e),150);return()=>clearTimeout(r)},[e]),t}function cn(){let e=$(null),[t,n]=g({width:0,height:0});return B(()=>{let r=e.current,i=()=>n({width:r.clientWidth,height:r.clientHeight}),s=new ResizeObserver(
i);return s.observe(r),i(),()=>s.disconnect()},[]),{ref:e,...t}}function te(e){return e.split(".")[1]?.length??0}function dn(e,t){return BigInt(e.replace(".","")+"0".repeat(t-te(e)))}function it(e,t){let n=(e<0n?-e:e).toString().
padStart(t+1,"0"),r=n.length-t;return`${e<0n?"-":""}${n.slice(0,r)}${t>0?".":""}${n.slice(r)}`}function we(e){let t=e.reduce((n,r)=>Math.max(n,te(r)),0);return it(
e.reduce((n,r)=>n+dn(r,t),0n),t)}function at(e){return it(-dn(e,te(e)),te(e))}function ne(e,t){return we([e,at(t)])}function Q(e){return Math.sign(Number(e))}var st=new Map;
function x(e,t){let n=te(e),r=t+n;return st.has(r)||st.set(r,new Intl.NumberFormat(void 0,{style:"currency",currency:t,minimumFractionDigits:n,maximumFractionDigits:n})),
st.get(r).format(e)}function lt(e){return .5.toLocaleString().includes(",")?e.replace(".",","):e}function mn(e,t){let n=e.trim().replace(/[٠-٩۰-۹]/g,s=>String(
s.charCodeAt(0)%16)),[,r,i=""]=/^(\d+)(?:[.,٫](\d*))?$/.exec(n)??[];if(!(r===void 0||i.length>t))return it(BigInt(r+i.padEnd(t,"0")),t)}function me({title:e,verb:t,danger:n,disabled:r,problem:i,onSubmit:s,onClose:a,children:l}){let u=$(null),c=Nt(),d=$(!1),[f,_]=g(!1);return B(()=>u.current.showModal(),
[]),o("dialog",{ref:u,"aria-labelledby":c,onClose:a,onCancel:p=>f&&p.preventDefault(),children:o("form",{method:"dialog",onSubmit:async p=>{if(p.preventDefault(),
!(d.current||!u.current?.open)){_(d.current=!0);try{await s(new FormData(p.currentTarget))&&u.current?.close()}finally{_(d.current=!1)}}},children:[o("h2",{id:c,
children:e}),l,i&&o("p",{class:"notice",role:"alert",children:i}),o("div",{class:"buttons",children:[o("button",{type:"button",disabled:f,onClick:()=>u.current.
close(),children:"Cancel"}),o("button",{type:"submit",class:n?"danger":"primary",disabled:r,"aria-disabled":f,children:f?"Working…":t})]})]})})}function N({label:e,columns:t,rows:n,keyOf:r,total:i,more:s}){let a=l=>t.map(({title:u,cell:c,kind:d},f)=>f===0?o("th",{scope:"row",children:c(l)}):o("td",{class:d,
"data-title":u,children:c(l)}));return o("div",{class:"wide",children:[o("table",{"aria-label":e,children:[o("thead",{children:o("tr",{children:t.map(({title:l,
kind:u})=>o("th",{scope:"col",class:u,children:o("span",{class:u==="action"?"unseen":void 0,children:l})}))})}),o("tbody",{children:n.map((l,u)=>o("tr",{children:a(
l)},r?.(l)??u))}),i&&o("tfoot",{children:o("tr",{children:a(i)})})]}),s&&o("button",{type:"button",class:"more",onClick:s,children:"Show more"})]})}function C({
children:e}){return o("bdi",{class:"name",title:e,children:e})}function Ne({of:e}){return o("div",{children:Object.entries(e.sums).map(([t,n])=>o("span",{class:"\
sum",children:x(n,t)}))})}var co=12*36e5,pn="It is not known whether this refund was recorded. Send it again: it cannot be recorded twice.",Me=e=>`pando.refund.${e.id}`;function fn(e){return JSON.
parse(sessionStorage.getItem(Me(e))??"null")??void 0}function mo(){return Array.from(crypto.getRandomValues(new Uint32Array(4)),e=>e.toString(16).padStart(8,"0")).
join("")}function _n(e){return e instanceof O&&[400,404,422].includes(e.status)}function hn({donation:e,onClose:t}){let n=R(),{currency:r}=e,i=ne(e.amount,e.refunded),
s=F(Date.now(),n),[a,l]=g(()=>fn(e)),[u,c]=g(lt(a?.body.amount??i)),[d,f]=g(a&&pn),_=mn(u,te(i)),m=_!==void 0&&Q(_)>0&&Q(ne(i,_))>=0,p=v=>{let h=v.get("date"),k=ye(
h,n).getTime()+co,w=h===s?void 0:new Date(Math.max(k,e.time?Date.parse(e.time)+1:k)).toISOString();return{key:mo(),body:{donation:e.id,amount:_,currency:r,reason:v.
get("reason").trim(),time:w}}},y=async v=>{let h=a??p(v);sessionStorage.setItem(Me(e),JSON.stringify(h));let k={"Content-Type":"application/json","Idempotency-K\
ey":h.key};try{return await Z("adjustments",{method:"POST",headers:k,body:JSON.stringify(h.body)},w=>w.json()),sessionStorage.removeItem(Me(e)),se(`Recorded a r\
efund of ${x(h.body.amount,r)}.`),!0}catch(w){return _n(w)&&sessionStorage.removeItem(Me(e)),l(fn(e)),f(`${I(w.message)} ${_n(w)?"Nothing was recorded.":pn}`),!1}},
b=a?"Send again":m?`Refund ${x(_,r)}`:"Refund";return o(me,{title:"Record a refund",verb:b,danger:!0,disabled:!a&&!m,problem:d,onSubmit:y,onClose:t,children:[o(
"div",{children:[o("strong",{children:o(C,{children:e.donor})}),o("p",{class:"quiet",children:[x(e.amount,r)," · ",H(e.time,n)]})]}),o("fieldset",{disabled:a!==
void 0,children:[o("label",{children:["Amount in ",r,o("input",{name:"amount",inputMode:"decimal",autocomplete:"off",value:u,"aria-invalid":!m,onInput:v=>c(v.currentTarget.
value)}),o("small",{class:m||a?void 0:"problem",children:["At most ",lt(i),", without thousands separators."]})]}),o("label",{children:["Date",o("input",{name:"\
date",type:"date",required:!0,min:e.time&&[F(Date.parse(e.time),n),s].sort()[0],max:s,defaultValue:a?.body.time?F(Date.parse(a.body.time),n):s})]}),o("label",{children:[
"Reason",o("input",{name:"reason",required:!0,pattern:".*\\S.*",maxLength:1e3,autocomplete:"off",dir:"auto",defaultValue:a?.body.reason}),o("small",{children:"L\
eave out the donor's name: erasing a donor does not change this text."})]})]}),o("p",{class:"quiet",children:"This changes the books only. It sends no money."})]})}function gn({params:e,isAdmin:t}){let n=R(),[r,i]=g(""),s=un(r.trim()),a=ce(e),l=le(A("donations",{donor:s,...a}),"donations"),[u,c]=g(),f=[{title:"Donor",cell:p=>o(
C,{children:p.donor})},{title:"Date",kind:"time",cell:p=>H(p.time,n)},{title:"Region",cell:p=>o(C,{children:p.region})},{title:"Amount",kind:"number",cell:p=>o(
"strong",{children:x(p.amount,p.currency)})},{title:"Refunded",kind:"number",cell:p=>Q(p.refunded)>0&&x(p.refunded,p.currency)},...t?[{title:"Action",kind:"acti\
on",cell:p=>Q(ne(p.amount,p.refunded))>0&&o("button",{type:"button","aria-label":`Refund ${x(p.amount,p.currency)} from ${p.donor}`,onClick:()=>c(p),children:"R\
efund…"})}]:[]];return o(S,{children:[o(de,{params:e,search:o("label",{class:"search",children:["Search by donor",o("input",{type:"search",dir:"auto",placeholder:"\
Part of a name",maxLength:200,value:r,onInput:p=>i(p.currentTarget.value)})]})}),o(U,{load:l,what:"the donations",children:({rows:p,more:y})=>p.length===0&&!y?o(
"p",{class:"card empty",role:"status",children:[s?"No donor has such a name":"There are no donations",a.from||a.until?" in this period.":"."]}):o("section",{class:"\
card",children:[o("p",{class:"quiet",role:"status",children:y?`The newest ${L(p.length,"donation")}`:`${L(p.length,"donation")}, newest first`}),o(N,{label:"Don\
ations",columns:f,rows:p,keyOf:b=>b.id,more:y})]})}),u&&o(hn,{donation:u,onClose:()=>{c(void 0),l.reload()}})]})}var po=30*6e4,fo={recording:"Running or interrupted",done:"Imported",undoing:"Undo not finished",undone:"Undone"};function vn({version:e,onUndone:t}){let n=R(),
r=le("imports","imports",e),[i,s]=g(),a=({author:c,time:d})=>o("small",{class:"quiet",children:[H(d,n)," by ",o("bdi",{children:c})]}),l=[{title:"File",cell:c=>o(
S,{children:[o(C,{children:c.files.join(", ")}),a(c)]})},{title:"State",cell:c=>o("div",{children:[o("p",{class:c.state.endsWith("ing")?"warn":void 0,children:fo[c.
state]}),c.undo&&a(c.undo)]})},{title:"Donations",kind:"number",cell:c=>o(yn,{tally:c.donations,noun:"donation",isUndone:c.state==="undone"})},{title:"Refunds",
kind:"number",cell:c=>c.refunds.rows>0&&o(yn,{tally:c.refunds,noun:"refund",isUndone:c.state==="undone"})},{title:"Action",kind:"action",cell:c=>c.state!=="undo\
ne"&&o("button",{type:"button","aria-label":`Undo the import of ${c.files.join(", ")}`,onClick:()=>s(c),children:"Undo…"})}];return o("section",{class:"card h\
istory",children:[o("h2",{children:"Past imports"}),o(U,{load:r,what:"the past imports",children:({rows:c,more:d})=>c.length===0?o("p",{class:"quiet",children:"\
No file has been imported yet."}):o(N,{label:"Past imports",columns:l,rows:c,keyOf:f=>f.number,more:d})}),i&&o(_o,{past:i,onUndone:t,onClose:()=>{s(void 0),r.reload()}})]})}
function yn({tally:e,noun:t,isUndone:n}){return o("div",{class:n?"undone":void 0,children:[o(Ne,{of:e}),o("small",{class:"quiet",children:L(e.rows,t)})]})}function bn({
rows:e,sums:t},n){let r=Object.entries(t).map(([i,s])=>x(s,i));return L(e,n)+(r.length>0?` of ${r.join(" and ")}`:"")}function _o({past:e,onUndone:t,onClose:n}){
let[r,i]=g(),[s,a]=g(!1);return o(me,{title:"Undo this import?",verb:"Undo the import",danger:!0,problem:r,onSubmit:async u=>{i(void 0);try{let c=A(`imports/${e.
number}/undo`,{"with-refunds":u.has("with-refunds")?"true":void 0}),{undo:d}=await Z(c,{method:"POST"},p=>p.json(),po),{donations:f,refunds:_,kept:m}=d;return se(
`Removed ${L(f.rows,"donation")} and ${L(_.rows,"refund")}.${m>0?` Kept ${m.toLocaleString()} that another import has too.`:""}`),t(),!0}catch(c){return c instanceof
O&&c.field==="with-refunds"?a(!0):i(`${I(c.message)} The undo may be incomplete. It is safe to try again.`),!1}},onClose:n,children:[o("strong",{children:o(C,{children:e.
files.join(", ")})}),o("p",{children:"This removes from the books:"}),o("ul",{class:"removed",children:[o("li",{children:bn(e.donations,"donation")}),e.refunds.
rows>0&&o("li",{children:bn(e.refunds,"refund")})]}),o("p",{class:"quiet",children:"A donation stays if another imported file has it too. The list keeps a recor\
d of the undo, and you can import the file again."}),s&&o("div",{class:"notice warning",role:"alert",children:[o("p",{children:"Some of these donations were ref\
unded after the import. Nothing was removed yet."}),o("label",{class:"choice",children:[o("input",{type:"checkbox",name:"with-refunds",required:!0}),"Remove tho\
se refunds too"]})]})]})}var ho=/(^|[^a-z])(UTC|GMT)([^a-z]|$)/i;function wn({previews:e,options:t,onChange:n}){let r=R(),{overlap:i,...s}=t,a=!t.zone&&e.every(({layout:d})=>!d),l=e.filter(
({first:d})=>d.length>0&&d.every(f=>!f.time)),u=[...new Set(l.flatMap(({ignored:d})=>d))];if(u.length>0)return o("form",{class:"notice warning dates",onSubmit:f=>{
f.preventDefault();let _=new FormData(f.currentTarget).get("column"),m=a&&r!=="UTC"&&!ho.test(_);n({...s,"time-column":[_],...m&&{zone:[r]}})},children:[o("labe\
l",{for:"date-column",children:"These donations have no date, so they would count in no month. Does a column have it?"}),o("select",{id:"date-column",name:"colu\
mn",required:!0,children:[o("option",{value:"",children:"Choose a column…"}),u.map(f=>o("option",{value:f,children:f}))]}),a&&o(rt,{}),o("button",{type:"submi\
t",children:"Read the dates"})]});let c=e.some(({first:d})=>d.length>0&&d.every(f=>f.time?.endsWith("T00:00:00Z")));return!a||r==="UTC"||!c?null:o("div",{class:"\
notice warning dates",children:[o("p",{children:["These dates are read as midnight in UTC, which may be another day in ",r,"."]}),o("button",{type:"button",onClick:()=>n(
{...s,zone:[r]}),children:["Read them in ",r]})]})}function Tn({options:e,onApply:t,onClose:n}){let r=ae("import-options"),i=async s=>{let a=[...s].map(([l,u])=>[l,u.split(`
`).filter(c=>c.trim()!=="")]);return t(Object.fromEntries(a.filter(([,l])=>l.length>0))),!0};return o(me,{title:"Reading options",verb:"Check the file again",disabled:!r.
value,onSubmit:i,onClose:n,children:[o("p",{class:"quiet",children:"Leave a field empty, and Pando finds it out or asks."}),o(U,{load:r,what:"the options",children:s=>o(
"div",{class:"options",children:s.options.map(a=>o("label",{children:[Xe(a.name.replaceAll("-"," ")),o(go,{option:a,values:e[a.name]??[]}),o("small",{children:[
a.description," ",a.repeatable&&"One on each line."]})]}))})})]})}function go({option:{name:e,choices:t,repeatable:n},values:r}){return n?o("textarea",{name:e,rows:Math.
max(1,r.length),dir:"auto",defaultValue:r.join(`
`)}):t.length===0?o("input",{name:e,dir:"auto",autocomplete:"off",defaultValue:r[0]}):o("select",{name:e,children:[...new Set(["",...t,...r])].map(i=>o("option",
{selected:i===r[0],children:i}))})}function Sn({previews:e,isTentative:t}){let n=R(),r=[{title:"Donor",cell:i=>o(C,{children:i.donor})},{title:`Date (${n})`,kind:"time",cell:i=>H(i.time,n)},{title:"\
Region",cell:i=>o(C,{children:i.region})},{title:"Kind",cell:i=>i.kind==="refund"?"Refund":"Donation"},{title:"Amount",kind:"number",cell:i=>o("strong",{children:x(
i.kind==="refund"?at(i.amount):i.amount,i.currency)})}];return o(S,{children:e.map(({file:i,layout:s,first:a,ignored:l,notes:u})=>o("div",{class:"preview",children:[
o("h3",{children:["The first rows of ",o("bdi",{children:i}),t&&", with the suggested answers"]}),s&&o("p",{class:"quiet",children:["Recognised layout: ",s]}),u.
map(c=>o("p",{class:"notice info",children:I(c)})),a.length>0?o(N,{label:`First rows of ${i}`,columns:r,rows:a}):o("p",{children:"No row is a donation or a refu\
nd."}),l.length>0&&o("p",{class:"quiet",children:["Columns that are not imported:"," ",l.map((c,d)=>o(S,{children:[d>0&&", ",o("bdi",{children:c})]}))]})]}))})}var ut="other",yo=["where","skip","accept","refund-where","reversed-where","debit-where","ignore"],kn={donor:"Which column names the donor?",amount:"Which colum\
n has the amount?",currency:"Which currency are the amounts in?",region:"Which region are these donations from?",where:"Which rows are donations?",overlap:"Are \
these the same donations?"};function xn({questions:e,options:t,onAnswer:n}){let r=[...new Map(e.map(l=>[`${l.option} ${l.text}`,l])).values()],i=new Set(e.map(l=>l.
file)),s=ae("import-options").value?.options;return o("form",{class:"questions",onSubmit:l=>{l.preventDefault();let u=new FormData(l.currentTarget),c=r.map((d,f)=>{
let _=u.get(`${f}-text`);return _===null?Cn(d)[Number(u.get(String(f)))].options:{[d.option]:[_.trim()]}});n(c.reduce(bo,t))},children:[r.map((l,u)=>o(vo,{question:l,
name:String(u),known:s?.find(({name:c})=>c===l.option),showsFile:i.size>1})),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:"\
Continue to the preview"})})]})}function bo(e,t){let n=Object.entries(t).map(([r,i])=>[r,yo.includes(r)?[...new Set([...e[r]??[],...i])]:i]);return{...e,...Object.
fromEntries(n)}}function Cn({choices:e,suggested:t}){return t?[t,...e.filter(n=>n.label!==t.label)]:e}function vo({question:e,name:t,known:n,showsFile:r}){let{text:i,
file:s,places:a=[],suggested:l}=e,u=Cn(e),[c,d]=g(u.length===0?ut:l?"0":void 0),f=_=>o("input",{type:"radio",name:t,value:_,required:!0,checked:c===_,onChange:()=>d(
_)});return o("fieldset",{children:[o("legend",{children:kn[e.option]??I(i)}),e.option in kn&&o("p",{class:"quiet",children:I(i)}),r&&s&&o(C,{children:`In ${s}`}),
a.some(_=>!i.includes(_))&&o(C,{children:`For example: ${a.join(", ")}`}),u.map((_,m)=>o("label",{class:"choice",children:[f(String(m)),o("span",{children:[o("b\
di",{children:_.label})," ",_===l&&o("span",{class:"quiet",children:"(suggested)"})]})]})),u.length>0&&n?.choices.length===0&&o("label",{class:"choice",children:[
f(ut),"Something else…"]}),c===ut&&o("label",{class:"other",children:[o("span",{class:"quiet",children:n?.description??e.option}),o("input",{name:`${t}-text`,
required:!0,pattern:".*\\S.*",dir:"auto",autocomplete:"off"})]})]})}var wo=[{title:"Result",cell:e=>o("span",{class:e.needsAttention?"warn":void 0,children:e.title})},{title:"Rows",kind:"number",cell:e=>e.tally.rows.toLocaleString()},
{title:"Amount",kind:"number",cell:e=>Object.keys(e.tally.sums).length>0&&o(Ne,{of:e.tally})}];function Ln({status:e,dryRun:t}){let{accounts:n,ledger:r,rejects:i,
rejected:s,notes:a=[]}=e;if(!n||!r)return o("p",{children:L(e.recorded,"new donation")});let l=[{title:t?"New donations":"Donations recorded",tally:r.recorded},
{title:t?"New refunds":"Refunds recorded",tally:r.refundsRecorded},{title:"Donations that were already there",tally:r.known},{title:"Refunds that were already t\
here",tally:r.refundsKnown},...n.leftOut.map(c=>({title:`Left out: ${c.reason}`,tally:c})),{title:"Not recorded: another donation has the same id",tally:r.different,
needsAttention:!0},{title:"Not recorded: refunds that match no donation",tally:r.refundsUnmatched,needsAttention:!0},{title:"Rejected: rows that cannot be read",
tally:n.rejected,needsAttention:!0}].filter((c,d)=>d===0||c.tally.rows>0),u=[...i.map(({file:c,line:d,reason:f})=>`${c}, line ${d}: ${f}`),...a];return o("div",
{class:"report",children:[o(N,{label:"Report",columns:wo,rows:l,total:{title:"In the file",tally:{rows:n.rows+n.extraItems,sums:{}}}}),n.extraItems>0&&o("p",{class:"\
quiet",children:["The file has ",L(n.rows,"row"),". A second amount or a refund in a row counts as a row of its own, ",L(n.extraItems,"time")," here."]}),u.length>
0&&o("div",{class:"notice warning",children:[o("h3",{children:["Rows to look at",s>i.length&&` (the first ${i.length} of ${s.toLocaleString()} rejected ones)`]}),
o("ul",{class:"plain",children:u.map(c=>o("li",{children:o(C,{children:c})}))}),s>0&&o("p",{children:"Correct the rejected rows in the file, then import the who\
le file again with the same answers."})]})]})}function Rn({run:e,flow:t}){let{file:n,options:r,dryRun:i,status:s,ended:a}=e,[l,u]=g(!1),c=s?.questions??[],d=s?.state==="done",f=i&&(d||c.some(({option:p})=>p===
"overlap")),_=c.length>0?void 0:e.error?.message??s?.problem,m=$(null);return E(()=>m.current.focus(),[a]),o("section",{class:"card current",children:[o("header",
{children:[o("div",{children:[o("h2",{ref:m,tabIndex:-1,children:To(e)}),o("p",{class:"quiet",children:o(C,{children:n.name})})]}),o("div",{class:"buttons",children:[
a&&(i||!d)&&o("button",{type:"button",onClick:()=>u(!0),children:"Reading options…"}),(a||i)&&o("button",{type:"button",onClick:t.reset,children:i?"Cancel":"I\
mport another file"})]})]}),!a&&o(So,{run:e}),_&&o("div",{class:"notice",role:"alert",children:[o("p",{children:I(_)}),o("p",{children:i?"Nothing was recorded.":
"A part of the file may be recorded. Try again to record the rest: nothing is recorded twice."}),o("button",{type:"button",onClick:()=>(i?t.check:t.record)(n,r),
children:"Try again"})]}),f&&s?.previews&&o(wn,{previews:s.previews,options:r,onChange:p=>t.check(n,p)}),c.length>0&&o(xn,{questions:c,options:r,onAnswer:p=>t.check(
n,p)}),d&&o(Ln,{status:s,dryRun:i}),a&&s?.previews&&o(Sn,{previews:s.previews,isTentative:c.length>0}),d&&(i?o(ko,{status:s,onConfirm:()=>t.record(n,r)}):o("a",
{href:W(""),children:"See the totals"})),l&&o(Tn,{options:r,onApply:p=>t.check(n,p),onClose:()=>u(!1)})]})}function To({dryRun:e,status:t,ended:n}){return n?t?.
questions?.length?t.questions.length===1?"One question about this file":"Some questions about this file":t?.state==="done"?e?"Preview: nothing is recorded yet":
"Imported":e?"The file could not be checked":"The import has stopped":e?"Checking the file":"Importing"}function So({run:{uploaded:e,status:t}}){let n=t?t.recorded+
t.known+t.different:0,[r,i]=t?t.state==="recording"?[`${n.toLocaleString()} of ${L(t.donations,"donation")}`,n/(t.donations||1)]:["Reading…"]:["Uploading…",
e];return o("label",{class:"progress",children:[r,i===void 0?o("progress",{},"unknown"):o("progress",{value:i})]})}function ko({status:{recorded:e,ledger:t},onConfirm:n}){
let r=t?.refundsRecorded.rows??0,i=[e>0&&L(e,"donation"),r>0&&L(r,"refund")].filter(Boolean);return i.length===0?o("p",{class:"notice info",children:"This file \
has nothing new to record."}):o("div",{class:"buttons confirm",children:o("button",{type:"button",class:"primary",onClick:n,children:["Import ",i.join(" and ")]})})}function Pn({flow:e}){let[t,n]=g(),[r,i]=g(!1),s=e.run?.dryRun===!1&&!e.run.ended,a=l=>{!l?.length||s||(n(l.length>1?"Drop one file at a time, or put the files \
into a ZIP archive.":void 0),l.length===1&&e.check(l[0],{}))};return B(()=>{let l=c=>{c.dataTransfer?.types.includes("Files")&&(c.preventDefault(),i(c.type==="d\
ragover"),c.type==="drop"&&a(c.dataTransfer.files))},u=["dragover","dragleave","drop"];return u.forEach(c=>addEventListener(c,l)),()=>u.forEach(c=>removeEventListener(
c,l))},[s]),o(S,{children:[t&&o("p",{class:"notice",role:"alert",children:t}),e.run?o(Rn,{run:e.run,flow:e}):o("label",{class:r?"drop dragging":"drop",children:[
o("strong",{children:"Drop a file here, or choose one"}),o("span",{children:"A download from PayPal, Stripe or your bank, or your own list: CSV, Excel (.xlsx) o\
r ZIP."}),o("span",{children:"You see a preview before anything is recorded."}),o("input",{type:"file",class:"unseen",onChange:l=>a(l.currentTarget.files)})]}),
o(vn,{version:s,onUndone:()=>s||e.reset()})]})}function Dn({params:e,isAdmin:t}){let n=R(),r=ce(e),i=le(A("adjustments",r),"adjustments"),s=[{title:"Donor",cell:a=>o(C,{children:a.donor})},{title:"Date",kind:"\
time",cell:a=>H(a.time,n)},{title:"Region",cell:a=>o(C,{children:a.region})},{title:"Reason",cell:a=>o(C,{children:a.reason})},{title:"Refunded",kind:"number",cell:a=>o(
"strong",{children:x(a.amount,a.currency)})}];return o(S,{children:[o(de,{params:e}),o(U,{load:i,what:"the refunds",children:({rows:a,more:l})=>a.length===0?o("\
p",{class:"card empty",children:["There are no refunds",r.from||r.until?" in this period":"","."," ",t&&o("a",{href:W("donations"),children:"Find a donation to \
refund"})]}):o("section",{class:"card",children:[o("p",{class:"quiet",children:l?`The oldest ${L(a.length,"refund")}`:`${L(a.length,"refund")}, oldest first`}),
o(N,{label:"Refunds",columns:s,rows:a,keyOf:u=>u.id,more:l})]})})]})}var ct=240,oe={top:10,bottom:26,left:64},xo=64,En=68,In=6;function An({title:e,currency:t,totals:n,regions:r}){let{ref:i,width:s}=cn(),a=r.length>In?r.slice(0,In-
1):r,l=a.length<r.length?[...a,"All other regions"]:a,u=({region:h})=>a.includes(h)?a.indexOf(h):a.length,c=Map.groupBy(n,h=>h.period),d=on(n[0].period,n.at(-1).
period).map(h=>({period:h,parts:Co(c.get(h)??[],u)})),f=d.flatMap(h=>h.parts),_=Lo(Math.min(0,...f.map(h=>h.low)),Math.max(0,...f.map(h=>h.high))),m=h=>oe.top+(_.
at(-1)-h)/(_.at(-1)-_[0])*(ct-oe.top-oe.bottom),p=Math.max(1,s-oe.left)/d.length,y=Math.min(xo,p*.72),b=Math.ceil(En/p),v=new Intl.NumberFormat(void 0,{style:"c\
urrency",currency:t,notation:"compact",maximumSignificantDigits:3});return o("figure",{class:"chart",children:[o("div",{ref:i,children:o("svg",{width:"100%",height:ct,
role:"img","aria-label":`${e}, as a bar chart. The table below has the figures.`,children:[_.map(h=>o(S,{children:[o("line",{class:h===0?"zero":void 0,x1:oe.left,
x2:"100%",y1:m(h),y2:m(h)}),o("text",{x:oe.left-8,y:m(h)+4,"text-anchor":"end",children:v.format(h)})]})),d.map(({period:h,parts:k},w)=>{let K=oe.left+(w+.5)*p;
return o("g",{children:[k.map(({series:pe,net:Te,low:q,high:fe})=>o("rect",{class:`series-${pe}`,x:K-y/2,width:y,y:m(fe),height:m(q)-m(fe),children:o("title",{children:`${be(
h)}: ${x(Te,t)}, ${l[pe]}`})})),w%b===0&&K+En/3<s&&o("text",{x:K,y:ct-6,"text-anchor":"middle",children:be(h,"short")})]},h)})]})}),o("ul",{class:"legend","aria\
-label":"Regions in the chart",children:l.map((h,k)=>o("li",{class:`series-${k}`,children:o(C,{children:h})}))})]})}function Co(e,t){let n=0,r=0;return[...Map.groupBy(
e,t)].sort(([i],[s])=>i-s).map(([i,s])=>{let a=we(s.map(u=>u.net)),l=Number(a);return l<0?{series:i,net:a,high:r,low:r+=l}:{series:i,net:a,low:n,high:n+=l}})}function Lo(e,t){
if(e===t)return[0,1];let n=(t-e)/5,r=10**Math.floor(Math.log10(n)),i=[1,2,5,10].map(a=>a*r).find(a=>a>=n),s=Math.floor(e/i);return Array.from({length:Math.ceil(
t/i)-s+1},(a,l)=>(s+l)*i)}var Ro=30*6e4,Po=6e4;function On({period:e}){let t=R(),[n,r]=g(!1),[i,s]=g();return o(S,{children:[o("button",{type:"button",class:"export","aria-disabled":n,onClick:async()=>{
if(!n){r(!0),s(void 0);try{let l=await Z(A("export",e),{},c=>c.blob(),Ro),u=Object.assign(document.createElement("a"),{href:URL.createObjectURL(l),download:`don\
ations-${F(Date.now(),t)}.csv`});u.click(),setTimeout(()=>URL.revokeObjectURL(u.href),Po),se(`Exported all donations and refunds of the period to ${u.download}.`)}catch(l){
s(`The export has failed. ${I(l.message)}`)}finally{r(!1)}}},children:n?"Exporting…":"Export as CSV"}),i&&o("p",{class:"problem",role:"alert",children:i})]})}function Nn(e,t){let n=i=>we(t.map(s=>s[i])),r=t.reduce((i,s)=>i+s.donations,0);return{name:e,donations:r,amount:n("amount"),refunded:n("refunded"),net:n("net"),
netZakat:n("netZakat")}}function Ue(e,t){return[...Map.groupBy(e,t)].map(([n,r])=>Nn(n,r))}function Mn({params:e,isAdmin:t}){let n=ce(e),r=e.get("by")==="year"?
"year":"month",i=Yt(A("totals",{...n,by:r,zone:R()})),s=!n.from&&!n.until;return o(S,{children:[o(de,{params:e,children:o(On,{period:n})}),o(U,{load:i,what:"the\
 totals",children:({totals:a,undated:l=[]})=>{let u=s?[...a,...l]:a;return o(S,{children:[!s&&l.length>0&&o(Eo,{totals:l}),u.length>0?o(Io,{totals:u,by:r,chosen:e.
get("currency")}):o(Do,{isAllTime:s,isAdmin:t})]})}})]})}function Do({isAllTime:e,isAdmin:t}){return o("p",{class:"card empty",children:[e?"There are no donatio\
ns yet. ":"There are no donations or refunds in this period.",e&&t&&o("a",{href:W("import"),children:"Import a file"})]})}function Eo({totals:e}){let t=Ue(e,n=>n.
currency).map(n=>x(n.net,n.name));return o("p",{class:"notice warning",children:["Entries without a date belong to no period and are not counted here: ",t.join(
" and ")," net. “All time” includes them."]})}function Io({totals:e,by:t,chosen:n}){let r=Ue(e,s=>s.currency).sort((s,a)=>a.donations-s.donations),i=(r.find(
s=>s.name===n)??r[0]).name;return o(S,{children:[o("div",{class:"currencies",role:"group","aria-label":"Currency",children:r.map(({name:s,donations:a,amount:l,refunded:u,
net:c})=>o("button",{type:"button",class:"card","data-currency":s,"aria-pressed":s===i,onClick:()=>ee({currency:s}),children:[o("span",{class:"quiet",children:[
s," net · ",L(a,"donation")]}),o("strong",{children:x(c,s)}),o("span",{class:"quiet",children:[x(l,s)," gross, ",x(u,s)," refunded"]})]},s))}),o(Ao,{currency:i,
totals:e.filter(s=>s.currency===i),by:t})]})}function Ao({currency:e,totals:t,by:n}){let r=t.filter(u=>u.period),i=Ue(t,u=>u.region).sort((u,c)=>Q(ne(c.net,u.net))),
s=Ue(t,u=>u.period?be(u.period):"No date"),a=Nn("Total",t),l=u=>[{title:u,cell:c=>o(C,{children:c.name})},{title:"Donations",kind:"number",cell:c=>c.donations.toLocaleString()},
{title:"Gross",kind:"number",cell:c=>x(c.amount,e)},{title:"Refunded",kind:"number",cell:c=>x(c.refunded,e)},{title:"Net",kind:"number",cell:c=>o("strong",{children:x(
c.net,e)})},{title:"Zakat on net",kind:"number",cell:c=>x(c.netZakat,e)}];return o(S,{children:[o("section",{class:"card",children:[o("header",{children:[o("h2",
{children:[e," by ",n]}),o("div",{class:"switch",role:"group","aria-label":"Group by",children:[o("button",{type:"button","aria-pressed":n==="month",onClick:()=>ee(
{by:""}),children:"Months"}),o("button",{type:"button","aria-pressed":n==="year",onClick:()=>ee({by:"year"}),children:"Years"})]})]}),r.length>0&&o(An,{title:`N\
et ${e} by ${n} and region`,currency:e,totals:r,regions:i.map(u=>u.name)}),o(N,{label:`${e} by ${n}`,columns:l(n==="year"?"Year":"Month"),rows:s,total:a}),o("p",
{class:"quiet",children:["The chart shows net amounts. A refund counts in the ",n," in which it was made."]})]}),o("section",{class:"card",children:[o("h2",{children:[
e," by region"]}),o(N,{label:`${e} by region`,columns:l("Region"),rows:i,total:a})]})]})}var Oo=403,No=[{name:"",title:"Totals",view:Mn},{name:"donations",title:"Donations",view:gn},{name:"refunds",title:"Refunds",view:Dn},{name:"import",title:"Impo\
rt",view:Pn,adminOnly:!0}];function Un(){let e=ae("session"),{view:t,params:n}=Zt(),r=e.value?.role==="admin",i=Kt(),s=No.filter(c=>r||!c.adminOnly),{name:a,title:l,
view:u}=s.find(c=>c.name===t)??s[0];return E(()=>{document.title=`${l} · Pando donations`},[l]),o(ge.Provider,{value:Xt(),children:[o("header",{class:"top",children:[
o("a",{class:"brand",href:"#/",children:[o("img",{src:"icon.svg",alt:"",width:"24",height:"24"}),"Pando donations"]}),o("nav",{"aria-label":"Views",children:e.value&&
s.map(c=>o("a",{href:W(c.name,an(n)),"aria-current":c.name===a?"page":void 0,children:c.title},c.name))}),e.value&&o(Bt,{}),e.value?.name&&o("p",{class:"who qui\
et",children:[o("bdi",{children:e.value.name}),r?"":" (read only)"," ",o("button",{type:"button",class:"link",onClick:Ke,children:"Sign out"})]})]}),o("main",{children:[
o("h1",{class:"unseen",children:l}),e.error instanceof O&&e.error.status===Oo?o(Mo,{reason:e.error.message}):o(U,{load:e,what:"this page",children:()=>o(u,{params:n,
isAdmin:r,flow:i},a)})]}),o(Ft,{}),o(zt,{closed:"You need a token to see the donations.",giver:"Your administrator",verb:"Sign in"})]})}function Mo({reason:e}){
return o("div",{class:"notice",role:"alert",children:[o("p",{class:"headline",children:"You may not see the donations"}),o("p",{children:["The service says: ",e,
"."]}),o("button",{type:"button",onClick:Ke,children:"Sign in with another token"})]})}kt(o(Un,{}),document.body);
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

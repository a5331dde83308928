var T,lt,Cn,V,Fe,Le,ct,Se,dt,Ze,qe,pt,fe=Symbol.for("pv"),De={},Pe=[],Rn=/^m(i|n|o|s|text|space)$/,mt=Array.isArray,ft=Pe.slice,Y=Object.assign;function K(e){e&&
e.parentNode&&e.remove()}function xe(e,t,n,r,i){var s={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:fe,__v:i||++lt,__i:-1,__u:0};return!i&&T.vnode&&T.
vnode(s),s}function v(e){return e.children}function Ce(e,t){this.props=e,this.context=t,this.__g=0}function G(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&G(e.__,e.__i+1)}function He(e){(8&e.__g||(e.__g|=8,V.push(e),Le++))&&Fe==T.
debounceRendering||((Fe=T.debounceRendering)||queueMicrotask)(_t)}function _t(){try{for(var e,t,n,r,i,s,a,u=1;V.length;)if(T.__k&&T.__k(),V.length>u&&V.sort(ct),
e=V.shift(),u=V.length,e&&8&e.__g&&(i=e.__P)&&(r=(t=e.__v).__e,s=[],a=[],(n=Y({constructor:fe},t)).__v=t.__v+1,T.vnode&&T.vnode(n),je(i,n,t,e.__n,i.namespaceURI,
32&t.__u?[r]:null,s,r||G(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,bt(s,n,a),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(
function(l){return l&&(n.__e=l.__e)})}finally{(Le=V.length)&&(Fe||queueMicrotask)(_t)}}function ht(e,t,n,r,i,s,a,u,l,c,p){var f,h,d,_,S,w,y,m=r.__k||Pe;for(mt(t)||
(t=[t]),l=Ln(n,t,m,l,w=t.length),f=0;f<w;f++)(d=n.__k[f])!=null&&(h=~d.__i&&m[d.__i]||De,d.__i=f,y=je(e,d,h,i,s,a,u,l,c,p),_=d.__e,(h.ref!=d.ref||8&h.__u)&&(h.ref&&
ze(h.ref,null,d,h),d.ref&&p.push(d.ref,d.__c||_,d)),S=S||_,!(4&d.__u)||d.__v&&l&&l==h.__e&&typeof d.type=="function"?typeof d.type=="function"&&y!==void 0?l=y:_&&
(l=_.nextSibling):l=gt(d,l,e,!h.__v),h.__&&(h.__=h.__e=null),d.__u&=-21);return n.__e=S,l}function Ln(e,t,n,r,i){var s,a,u,l,c,p,f,h,d,_=n.length,S=_,w=0,y=0,m=e.
__k=Array(i);for(s=0;s<i;s++)(a=t[s])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=m[s]=xe(null,a):mt(a)?a=m[s]=
xe(v,{children:a}):a.constructor===fe&&a.__b?a=m[s]=xe(a.type,a.props,a.key,a.ref,a.__v):m[s]=a,l=s+w,a.__=e,a.__b=e.__b+1,u=null,~(c=a.__i=Dn(a,n,l,S))&&(S--,(u=
n[c])&&(u.__u|=2)),u&&u.__v?(a.__u|=16,c==l-1?w--:c==l+1?w++:c!=l&&(c>l?w--:w++,y=1)):(~c||(i>_?w--:i<_&&w++),typeof a.type!="function"&&(a.__u|=4))):m[s]=null;
if(y){for(p=[],f=[],s=0;s<i;s++)if((a=m[s])&&16&a.__u){for(w=0,h=p.length;w<h;)p[d=w+h>>1]<a.__i?w=d+1:h=d;p[w]=a.__i,f[s]=w+1}for(w=p.length;s--;)f[s]&&(f[s]==
w?w--:m[s].__u|=4)}if(S)for(s=0;s<_;s++)!(u=n[s])||2&u.__u||(u.__e==r&&(r=G(u)),Ve(u,u));return r}function gt(e,t,n,r){var i,s,a,u,l;if(typeof e.type=="function"){
if(e.props.__P)return t;if(i=e.__k)for(s=0;s<i.length;s++)(a=i[s])&&(a.__=e,t=gt(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=G(e))&&!t.parentNode&&(t=null),u=e.
__e,l=t;l&&l.nodeType==8;)l=l.nextSibling;for(u!=l&&(!r&&n.moveBefore&&u.parentNode?n.moveBefore(u,t):n.insertBefore(u,t||null)),t=u;(t=t&&t.nextSibling)&&t.nodeType==
8&&!t.data.startsWith("$s"););return t}function Dn(e,t,n,r){var i,s=e.key,a=e.type,u=t[n],l=u&&!(2&u.__u);if(u===null&&s==null||l&&s==u.key&&a==u.type)return n;if(r>(l?1:0)){for(i=n-1;i>=0;i--)if((u=
t[i])&&!(2&u.__u)&&s==u.key&&a==u.type)return i;for(i=n+1;i<t.length;i++)if((u=t[i])&&!(2&u.__u)&&s==u.key&&a==u.type)return i}return-1}function ut(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function ke(e,t,n,r,i){var s,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof r=="string"&&(e.style.
cssText=r=""),r)for(t in r)n&&t in n||ut(e.style,t);if(n)for(t in n)r&&n[t]===r[t]||ut(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof r=="function"||(a=qe[t]||(qe[t]=Pn(t)),(e.__a||(e.__a={}))[t]=Ze,s=t!=(t=t.replace(dt,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,s):e.removeEventListener(t,a,s));else{if(i=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Pn(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[Se]==null)t[Se]=Ze++;else if(t[Se]<this.__a[e])return;return n(T.event?T.event(t):t)}}}function je(e,t,n,r,i,s,a,u,l,c){var p,f,
h,d,_,S,w,y,m,k,b,W,pe,Te,H,me,z,Q,Z=t.type;if(t.constructor!==fe)return null;128&n.__u&&(l=32&n.__u,p=n.__c.__z)&&(t.__u|=l,f=s=[],p.nodeType==8?u=Re(p,s):s.push(
p),u=s[0]||u),(p=T.__b)&&p(t);e:if(typeof Z=="function"){h=a.length;try{if(y=t.props,m=(p=Z.prototype)&&p.render,k=(p=Z.contextType)&&r[p.__c],b=p?k?k.props.value:
p.__:r,(d=n.__c)?(t.__c=d,2&d.__g&&(d.__g|=1)):(m?t.__c=d=new Z(y,b):(t.__c=d=new Ce(y,b),d.constructor=Z,d.render=An),k&&k.sub(d),d.state||(d.state={}),d.__n=r,
d.__g|=8,d.__h=[],d.__k=[]),m&&(d.__s||(d.__s=d.state),Z.getDerivedStateFromProps&&(d.__s==d.state&&(d.__s=Y({},d.__s)),Y(d.__s,Z.getDerivedStateFromProps(y,d.__s)))),
_=d.props,S=d.state,d.__v=t,n.__c){if(y!==_&&m&&!Z.getDerivedStateFromProps&&d.componentWillReceiveProps&&d.componentWillReceiveProps(y,b),t.__v==n.__v&&!(8&d.__g)||
!(4&d.__g)&&d.shouldComponentUpdate&&d.shouldComponentUpdate(y,d.__s,b)===!1){t.__v!=n.__v&&(d.props=y,d.state=d.__s,d.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(
function($){$&&($.__=t)}),Pe.push.apply(d.__h,d.__k),d.__k=[],d.__h.length&&a.push(d),u=G(n);break e}d.componentWillUpdate&&d.componentWillUpdate(y,d.__s,b),m&&
d.componentDidUpdate&&d.__h.push(function(){d.componentDidUpdate(_,S,w)})}else m&&!Z.getDerivedStateFromProps&&d.componentWillMount&&d.componentWillMount(),m&&d.
componentDidMount&&d.__h.push(d.componentDidMount);d.context=b,d.props=y,d.__P=e,d.__g&=-5,W=T.__r,pe=m?1:25;do d.__g&=-9,W&&W(t),p=d.render(d.props,d.state=d.__s,
d.context);while(8&d.__g&&--pe);m&&(Pe.push.apply(d.__h,d.__k),d.__k=[]),d.state=d.__s,d.getChildContext&&(r=Y({},r,d.getChildContext())),m&&n.__c&&d.getSnapshotBeforeUpdate&&
(w=d.getSnapshotBeforeUpdate(_,S)),Te=p&&p.type===v&&p.key==null?p.props.children:p,y.__P&&(p=u,i=(e=y.__P).namespaceURI,l=s=null,n.props&&n.props.__P!=e&&(n.__k.
some(function($){$&&Ve($,$)}),n.__k=null),u=n.__k&&G(n,0)),u=ht(e,Te,t,n,r,i,s,a,u,l,c),y.__P&&(t.__e=null,u=p),t.__u&=-161,f&&f.some(K),d.__h.length&&a.push(d),
1&d.__g&&(d.__g&=-4)}catch($){if(a.length=h,t.__v=null,l||s)if($&&$.then){if(t.__u|=128|l,s){for(~(z=s.indexOf(u||void 0))||(z=s.length);(Q=s[z-1])&&Q.nodeType==
8;)z--;for(;z<s.length;z++)if(Q=s[z])if(s[z]=null,H){if(Q==me)break}else{if(Q.nodeType!=8)break;Q.data.startsWith("$s")&&(me=Re(H=Q))}}if(!H){for(;u&&u.nodeType==
8&&u.nextSibling;)u=u.nextSibling;H=u}(p=Re(H=t.__c.__z||(t.__c.__z=H)))?(t.__e=H,u=p):t.__e=u,u=u&&u.nextSibling}else s&&s.some(K);else t.__e=n.__e;t.__k||(t.__k=
n.__k||[]),t.__k.some(function(at){at&&(at.__=t)}),$&&$.then||yt(t),(p=n.__c)&&p.__v!=t&&((t.__c=p).__v=t),T.__e($,t,n)}}else u=t.__e=In(n.__e,t,n,r,i,s,a,l,c,e);
return(p=T.diffed)&&p(t),u}function Re(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$\
s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function yt(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(yt))}function bt(e,t,n){for(var r=0;r<
n.length;)ze(n[r++],n[r++],n[r++]);T.__c&&T.__c(t,e),e.some(function(i){try{e=i.__h,i.__h=[],e.some(function(s){s.call(i)})}catch(s){T.__e(s,i.__v)}})}function In(e,t,n,r,i,s,a,u,l,c){
var p,f,h,d,_,S,w,y,m=n.props||De,k=t.props,b=t.type;if(b=="svg"?i="http://www.w3.org/2000/svg":b=="math"?i="http://www.w3.org/1998/Math/MathML":i||(i="http://w\
ww.w3.org/1999/xhtml"),s){for(p=0;p<s.length;p++)if((_=s[p])&&(b?_.localName==b:_.nodeType==3)){e=_,s[p]=null;break}}if(!e){if(y=c.ownerDocument||document,!b)return y.
createTextNode(k);e=y.createElementNS(i,b,k.is?k:c),u&&(T.__m&&T.__m(t,s),u=!1),s=null}if(b){if(c=b=="template"&&e.content||e,s=b=="textarea"&&k.defaultValue!=null?
null:s&&ft.call(c.childNodes),!u&&s)for(m={},p=0;p<e.attributes.length;p++)m[(_=e.attributes[p]).name]=_.value;for(p in m)_=m[p],p=="dangerouslySetInnerHTML"?h=
_:p=="children"||p in k||p=="value"&&"defaultValue"in k||p=="checked"&&"defaultChecked"in k||ke(e,p,null,_,i);for(p in k)_=k[p],p=="children"?d=_:p=="dangerousl\
ySetInnerHTML"?f=_:p=="value"?S=_:p=="checked"?w=_:u&&typeof _!="function"||m[p]===_||ke(e,p,_,m[p],i);f?(u||h&&(f.__html==h.__html||f.__html==e.innerHTML)||(e.
innerHTML=f.__html),t.__k=[]):(h&&(e.textContent=""),(b=="foreignObject"||i=="http://www.w3.org/1998/Math/MathML"&&Rn.test(b))&&(i="http://www.w3.org/1999/xhtml"),
ht(c,d,t,n,r,i,s,a,s?s[0]:n.__k&&G(n,0),u,l),s&&s.some(K)),u&&b!="textarea"||(p="value",b=="progress"&&S==null?e.removeAttribute(p):S==null||S===e[p]&&(b!="prog\
ress"||S)||ke(e,p,S,m[p],i),p="checked",w!=null&&w!=e[p]&&ke(e,p,w,m[p],i))}else m===k||u&&e.data==k||(e.data=k);return e}function ze(e,t,n,r){try{typeof e=="fu\
nction"?t?t.__x=e(t)||1:r&&(r=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(i){T.__e(i,n)}}function Ve(e,t,n){var r,
i,s,a;if(T.unmount&&T.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||ze(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(u){
T.__e(u,t)}r.__P=r.__n=null}if(r=e.__k)for(a=0;a<r.length;a++)r[a]&&Ve(r[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((r=e.__c)&&(r=r.__z)&&(i=Re(r,s=[]))&&
(r==e.__e&&s.some(K),K(i),K(r)),K(e.__e)),e.__e=e.__c=e.__=null}function An(e,t,n){return this.constructor(e,n)}function vt(e,t){var n,r,i,s;T.__&&T.__(e,t),t.nodeType==
9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=xe(v,{children:[e]}),i=[],s=[],je(t,t.__k,r||De,De,t.namespaceURI,r?null:t.firstChild?ft.call(t.childNodes):
null,i,r?r.__e:t.firstChild,n,s),bt(i,t.__k,s),t.__k.props.children=null}function wt(e){function t(n){var r,i;return this.getChildContext||(r=new Set,(i={})[t.__c]=this,this.getChildContext=function(){return i},this.shouldComponentUpdate=
function(s){this.props.value!=s.value&&r.forEach(function(a){a.__g|=4,He(a)})},this.sub=function(s){r.add(s);var a=s.componentWillUnmount;s.componentWillUnmount=
function(){r.delete(s),a&&a.call(s)}}),n.children}return t.__c="__cC"+pt++,t.__=e,t.Provider=(t.Consumer=function(n,r){return n.children(r)}).contextType=t,t}T={__e:function(e,t,n,r){for(var i,s,a;t=t.__;)if((i=t.__c)&&(t=i.__v)&&!(1&i.__g)){i.__g|=4;try{if((a=(s=i.constructor)&&s.getDerivedStateFromError)&&i.setState(
s.getDerivedStateFromError(e)),i.componentDidCatch&&(i.componentDidCatch(e,r||{}),a=1),a&&8&i.__g)return void(i.__g|=2)}catch(u){e=u}}throw Le=0,e}},lt=0,Cn=function(e){
return e!=null&&e.constructor===fe},Ce.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=Y({},this.state)),typeof e=="function"&&(e=
e(Y({},n),this.props)),e&&(Y(n,e),this.__v&&(t&&this.__k.push(t),He(this)))},Ce.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),He(
this))},Ce.prototype.render=v,V=[],Le=0,ct=function(e,t){return e.__v.__b-t.__v.__b},Se=Symbol(),dt=/(PointerCapture)$|Capture$/i,Ze=0,qe={},pt=0;var Dt,D,Tt,Be=Object.is,Ie=0,Pt=[],Ae=[],L=T,kt=L.__r,St=L.diffed,xt=L.__c,Ct=L.unmount;function oe(e){var t=Dt++;L.__h&&L.__h(D,t,Ie||e),Ie=0;var n=D.__H||(D.
__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function g(e){return Ie=1,On(Ot,e)}function On(e,t,n){var r,i=oe(2);return i.t=e,i.__c||(i.__=[n?n(t):Ot(void 0,
t),function(s){var a=(i.__N||i.__)[0],u=i.t(a,s);Be(a,u)||(i.__N=[u,i.__[1]],i.__c.setState({}))}],i.__c=D,D.__f||(D.__f=!0,D.shouldComponentUpdate=(r=D.shouldComponentUpdate,
function(s,a,u){var l=this.__H;if(!l)return!0;var c=!1,p=this.props!=s;if(l.__.some(function(h){h.__N&&(c=!0,Be(h.__[0],h.__N[0])||(p=!0))}),r){var f=r.call(this,
s,a,u);return c?f||p:f}return!c||p}))),i.__}function P(e,t){var n=oe(3);!L.__s&&Qe(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,D.__H.__h.push(n))}function re(e,t){var n=oe(
4);!L.__s&&Qe(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,D.__h.push(n))}function M(e){return Ie=5,En(function(){return{current:e}},[])}function En(e,t){var n=oe(7);return Qe(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Oe(e){var t=D.context[e.__c],n=oe(9);return n.c=e,t?(n.__==null&&(n.__=!0,t.sub(D)),t.props.value):e.__}function It(){for(var e=oe(11),t=D.__v;!e.__;){var n=t.__c||t,r=n.__m||!t.__&&(n.__m=["P0",0]);r&&(e.__=r[0]+"-"+r[1]++),t=t.__}return e.__}function At(e){for(var t,
n=[],r=function(){try{_e(t)}catch(i){e?L.__e(i,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw i},n.push(t))}};t=Ae.shift();)r();Ae=n}function Nn(){var e;do for(At(
1);e=Pt.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(_e),t.__h.some(We),t.__h=[]}catch(n){t.__h=[],L.__e(n,e.__v)}}while(Ae.length)}L.__k=At,L.__r=function(e){
kt&&kt(e);var t=e.__c,n=t.__H;n&&(D==t?t.__h=[]:(n.__h.some(_e),n.__h.some(We)),n.__h=[],n.__.some(function(r){r.__N&&(r.__=r.__N),r.u=r.__N=void 0})),D=t,Dt=0},
L.diffed=function(e){St&&St(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&Lt(Pt.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),D=null},L.__c=function(e,t){
t.some(function(n){try{n.__h.some(_e),n.__h=n.__h.filter(function(r){return!r.__||We(r)})}catch(r){n.__h=[function(){throw r}]}}),xt&&xt(e,t)},L.unmount=function(e){
Ct&&Ct(e);var t,n,r=e.__c;r&&r.__H&&(r.__H.__.some(function(i){try{if(i.__P&&i.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}i.__P=n,
Lt(Ae.push(i))}else _e(i)}catch(s){t=s}}),r.__H=void 0,t&&L.__e(t,r.__v))};var Rt=typeof requestAnimationFrame=="function";function $n(e){var t=function(){clearTimeout(
n),Rt&&cancelAnimationFrame(r),setTimeout(e)},n=setTimeout(t,35),r=Rt&&requestAnimationFrame(t)}function Lt(e){e!=1&&Tt==L.requestAnimationFrame||((Tt=L.requestAnimationFrame)||
$n)(Nn)}function _e(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function We(e){e.__c=e.__()}function Qe(e,t){return!e||e.length!=t.length||t.some(function(n,r){
return!Be(n,e[r])})}function Ot(e,t){return typeof t=="function"?t(e):t}var Ee="pando.token";var E=class e extends Error{constructor(n,r,i){super(r);this.status=n;this.field=i}status;field;static of(n,r){let i=`the server answered ${n}`;try{let{error:s,
detail:a,field:u}=JSON.parse(r);return new e(n,s??a??i,u)}catch{return new e(n,r===""||r.startsWith("<")?i:r)}}},Et=()=>Promise.reject(new Error("nobody can be \
asked for a token")),Ke;function Nt(e){Et=e}function Ye(){sessionStorage.removeItem(Ee),location.reload()}async function Ge(e){for(;;){let t=sessionStorage.getItem(
Ee);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof E&&n.status===401))throw n}t===sessionStorage.getItem(Ee)&&(Ke??=Et(t!==null).finally(
()=>Ke=void 0),sessionStorage.setItem(Ee,await Ke))}}function J(e,t,n,r=15e3){return Ge(async i=>{let s=new Headers(t.headers);i&&s.set("Authorization",i);let a=new AbortController,
u=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,l=setTimeout(()=>a.abort(new Error("the server does not answer")),r);try{let c=await fetch(e,{...t,headers:s,
signal:u,cache:"no-store"});if(!c.ok)throw E.of(c.status,await c.text());return await n(c)}catch(c){throw c instanceof TypeError?new Error("the server cannot be\
 reached"):c}finally{clearTimeout(l)}})}function he(e){return J(e,{},t=>t.json())}var Un=Symbol.for("pv"),Mn=0;function o(e,t,n,r,i,s){t||(t={});var a,u,l=t;if("ref"in l&&typeof e!="function")for(u in l={},t)u=="ref"?a=t[u]:l[u]=t[u];var c={type:e,props:l,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:Un,__v:--Mn,__i:-1,__u:0};return(i||s)&&(c.__source=i,c.__self=s),T.vnode&&T.vnode(c),c}function $t({closed:e,giver:t,verb:n}){let[r,i]=g(),s=M(null);return re(()=>Nt(u=>new Promise(l=>i({refused:u,answer:l}))),[]),P(()=>{r&&s.current.showModal()},
[r]),r?o("dialog",{ref:s,class:"login","aria-labelledby":"login-title",onClose:()=>s.current?.showModal(),children:o("form",{method:"dialog",onSubmit:u=>{u.preventDefault();
let l=new FormData(u.currentTarget).get("token");i(void 0),r.answer(l.trim())},children:[o("h2",{id:"login-title",children:"Sign in"}),o("p",{id:"login-problem",
children:[r.refused?"That token was refused.":e," ",t," can give you one."]}),o("label",{children:["Token",o("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),o("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:n})})]})}):null}var Fn=new Map;function Je(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return Fn.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function Ut(){
let[e,t]=g(Je);return P(()=>{let n=()=>t(Je());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function j(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function X(e){let{view:t,params:n}=Je();for(let[r,i]of Object.entries(e))
i?n.set(r,i):n.delete(r);history.replaceState(null,"",j(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}function R(e,t){return`${e.toLocaleString()} ${t}${e===1?"":"s"}`}function A(e){return e.charAt(0).toUpperCase()+e.slice(1)+(/[.?!]$/.test(e)?"":".")}function O(e,t){
let n=Object.entries(t).flatMap(([r,i])=>[i??[]].flat().map(s=>`${r}=${encodeURIComponent(s)}`));return n.length===0?e:`${e}${e.includes("?")?"&":"?"}${n.join("\
&")}`}var qn="import",Mt={first:100,max:1e3},Hn=10,Zn=404,jn=413;function Ft(){let[e,t]=g(),n=M(void 0),r=async(i,s,a)=>{n.current?.abort();let{signal:u}=n.current=new AbortController,
l=c=>u.aborted||t(p=>({...p,...c}));t({file:i,options:s,dryRun:a,uploaded:0,ended:!1});try{let c=O("imports",{source:qn,...s,name:i.name,"dry-run":String(a)}),p=await zn(
c,i,u,f=>l({uploaded:f}));await Vn(p,u,f=>l({status:f,ended:qt(f)}))}catch(c){l({error:c,ended:!0})}};return{run:e,check:(i,s)=>{r(i,s,!0)},record:(i,s)=>{r(i,s,
!1)},reset:()=>{n.current?.abort(),t(void 0)}}}function qt({state:e}){return e==="done"||e==="failed"}function zn(e,t,n,r){return Ge(s=>new Promise((a,u)=>{let l=new XMLHttpRequest;
l.open("POST",e),l.setRequestHeader("Content-Type","application/octet-stream"),s&&l.setRequestHeader("Authorization",s),l.upload.onprogress=c=>r(c.loaded/(c.total||
1)),l.onload=()=>{l.status===jn?u(new Error("the file is too large for this service; split it into several")):l.status>=300?u(E.of(l.status,l.responseText)):a(l.
responseText)},l.onerror=l.onabort=()=>u(new Error("the upload broke off. If you have changed or moved the file, choose it again")),n.addEventListener("abort",()=>l.
abort()),l.send(t)})).then(JSON.parse)}async function Vn(e,t,n){let r=e,i=0;n(r);for(let s=Mt.first;!qt(r)&&!t.aborted;s=Math.min(2*s,Mt.max)){await new Promise(
a=>setTimeout(a,s));try{r=await he(`imports/${encodeURIComponent(e.id)}`),i=0,n(r)}catch(a){if(a instanceof E&&a.status===Zn)throw new Error("the server that ha\
d the file has stopped");if(++i===Hn)throw a}}}var Bn="50";function Ht(e,t,n){let[r,i]=g({}),[s,a]=g(0);P(()=>{let l=!0;return n().then(c=>l&&i({key:e,value:c}),c=>l&&i({key:e,error:c})),()=>{l=!1}},[e,t,s]);
let u=()=>{r.error&&i({}),a(l=>l+1)};return{...r.key===e&&r,reload:u}}function se(e){return Ht(e,0,()=>he(e))}function ie(e,t,n){let[r,i]=g({path:e,pages:1}),s=r.
path===e?r.pages:1;return Ht(e,`${s} ${n}`,async()=>{let a=[],u;for(let l=0;l===0||l<s&&u;l++){let c=await he(O(e,{limit:Bn,after:u}));a.push(...c[t]),u=c.next}
return{rows:a,more:u?()=>i({path:e,pages:s+1}):void 0}})}function U({load:e,what:t,children:n}){return e.error?o("div",{class:"notice",role:"alert",children:[o(
"p",{class:"headline",children:["Could not load ",t]}),o("p",{children:A(e.error.message)}),o("button",{type:"button",onClick:e.reload,children:"Try again"})]}):
e.value===void 0?o("p",{class:"card empty loading",role:"status",children:["Loading ",t,"…"]}):o(v,{children:n(e.value)})}var Wn=1e4,Zt=()=>{};function ae(e){Zt(e)}function jt(){let[e,t]=g("");return Zt=t,P(()=>{let n=setTimeout(()=>t(""),Wn);return()=>clearTimeout(n)},[e]),o("div",
{role:"status",class:"said",children:e&&o("p",{children:e})})}var zt="pando.zone",Xe=864e5,et=Intl.DateTimeFormat().resolvedOptions().timeZone,tt=[...new Set(["UTC",et,...Intl.supportedValuesOf("timeZone")])],ge=wt({zone:"\
UTC",setZone:e=>{}}),I=()=>Oe(ge).zone;function Vt(){let[e,t]=g(()=>tt.find(r=>r===localStorage.getItem(zt))??"UTC");return{zone:e,setZone:r=>{localStorage.setItem(
zt,r),t(r)}}}function Bt(e){return e!==null&&/^[1-9]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(Date.parse(e))}function F(e,t){let n=new Intl.DateTimeFormat("en",{
timeZone:t,year:"numeric",month:"2-digit",day:"2-digit"}).formatToParts(e);return["year","month","day"].map(r=>n.find(i=>i.type===r).value).join("-")}function ue(e,t,n){
return new Date(Date.UTC(e,t-1,n)).toISOString().slice(0,10)}function Wt(e){return F(Date.parse(e)+Xe,"UTC")}function ye(e,t){let n=Date.parse(e)-Xe,r=Date.parse(
e)+Xe;for(;r-n>1;){let i=Math.floor((n+r)/2);F(i,t)<e?n=i:r=i}return new Date(r)}var Qt="gregory";function q(e,t){return e?new Date(e).toLocaleString(void 0,{timeZone:t,
calendar:Qt,dateStyle:"medium",timeStyle:"short"}):"No date"}function be(e,t="long"){return e.includes("-")?new Date(e).toLocaleDateString(void 0,{timeZone:"UTC",
calendar:Qt,year:"numeric",month:t}):e}function Kt(e,t){let[n,r]=e.split("-").map(Number),i=[e];for(let s=1;i.at(-1)<t;s++)i.push(r?ue(n,r+s,1).slice(0,7):String(
n+s));return i}var ve="custom";function Gt(e){let[t,n]=F(Date.now(),e).split("-").map(Number),r=(s,a)=>({title:s,from:ue(t,a,1),to:ue(t,a+1,0)}),i=(s,a)=>({title:s,from:ue(a,1,
1),to:ue(a,12,31)});return{"":{title:"All time"},"this-month":r("This month",n),"last-month":r("Last month",n-1),"this-year":i("This year",t),"last-year":i("Las\
t year",t-1)}}function Jt(e){return Object.fromEntries([...e].filter(([t])=>["period","from","to"].includes(t)))}function Xt(e,t){if(e.get("period")!==ve)return Gt(
t)[e.get("period")??""]??{};let[n,r]=[e.get("from"),e.get("to")].map(i=>Bt(i)?i:void 0);return{from:n,to:r}}function le(e){let t=I(),{from:n,to:r}=Xt(e,t);return{
from:n&&ye(n,t).toISOString(),until:r&&ye(Wt(r),t).toISOString()}}function ce({params:e,children:t}){let{zone:n,setZone:r}=Oe(ge),i=e.get("period")??"",{from:s,
to:a}=Xt(e,n),u=l=>X({period:l,from:l===ve?s:"",to:l===ve?a:""});return o("div",{class:"filters",children:[o("label",{children:["Period",o("select",{name:"perio\
d",value:i,onChange:l=>u(l.currentTarget.value),children:[Object.entries(Gt(n)).map(([l,{title:c}])=>o("option",{value:l,children:c})),o("option",{value:ve,children:"\
Other dates…"})]})]}),o("label",{children:["Time zone",o("select",{name:"zone",value:n,onChange:l=>r(l.currentTarget.value),children:tt.map(l=>o("option",{value:l,
children:[l.replaceAll("_"," "),l===et&&l!=="UTC"?" (yours)":""]}))})]}),i===ve&&o(v,{children:[o(Yt,{title:"First day",name:"from",params:e}),o(Yt,{title:"Last\
 day",name:"to",params:e})]}),t,s&&a&&a<s&&o("p",{class:"problem",role:"alert",children:"The last day is before the first day."})]})}function Yt({title:e,name:t,
params:n}){return o("label",{children:[e,o("input",{type:"date",name:t,max:"9998-12-31",value:n.get(t)??"",onChange:r=>X({[t]:r.currentTarget.value})})]})}function en(e){let[t,n]=g(e);return P(()=>{let r=setTimeout(()=>n(e),150);return()=>clearTimeout(r)},[e]),t}function tn(){let e=M(null),[t,n]=g({width:0,height:0});return re(()=>{let r=e.current,i=()=>n({width:r.clientWidth,height:r.clientHeight}),s=new ResizeObserver(
i);return s.observe(r),i(),()=>s.disconnect()},[]),{ref:e,...t}}function ee(e){return e.split(".")[1]?.length??0}function nn(e,t){return BigInt(e.replace(".","")+"0".repeat(t-ee(e)))}function ot(e,t){let n=(e<0n?-e:e).toString().
padStart(t+1,"0"),r=n.length-t;return`${e<0n?"-":""}${n.slice(0,r)}${t>0?".":""}${n.slice(r)}`}function we(e){let t=e.reduce((n,r)=>Math.max(n,ee(r)),0);return ot(
e.reduce((n,r)=>n+nn(r,t),0n),t)}function rt(e){return ot(-nn(e,ee(e)),ee(e))}function te(e,t){return we([e,rt(t)])}function B(e){return Math.sign(Number(e))}var nt=new Map;
function x(e,t){let n=ee(e),r=t+n;return nt.has(r)||nt.set(r,new Intl.NumberFormat(void 0,{style:"currency",currency:t,minimumFractionDigits:n,maximumFractionDigits:n})),
nt.get(r).format(e)}function st(e){return .5.toLocaleString().includes(",")?e.replace(".",","):e}function on(e,t){let n=e.trim().replace(/[٠-٩۰-۹]/g,s=>String(
s.charCodeAt(0)%16)),[,r,i=""]=/^(\d+)(?:[.,٫](\d*))?$/.exec(n)??[];if(!(r===void 0||i.length>t))return ot(BigInt(r+i.padEnd(t,"0")),t)}function de({title:e,verb:t,danger:n,disabled:r,problem:i,onSubmit:s,onClose:a,children:u}){let l=M(null),c=It(),p=M(!1),[f,h]=g(!1);return re(()=>l.current.showModal(),
[]),o("dialog",{ref:l,"aria-labelledby":c,onClose:a,onCancel:_=>f&&_.preventDefault(),children:o("form",{method:"dialog",onSubmit:async _=>{if(_.preventDefault(),
!(p.current||!l.current?.open)){h(p.current=!0);try{await s(new FormData(_.currentTarget))&&l.current?.close()}finally{h(p.current=!1)}}},children:[o("h2",{id:c,
children:e}),u,i&&o("p",{class:"notice",role:"alert",children:i}),o("div",{class:"buttons",children:[o("button",{type:"button",disabled:f,onClick:()=>l.current.
close(),children:"Cancel"}),o("button",{type:"submit",class:n?"danger":"primary",disabled:r,"aria-disabled":f,children:f?"Working…":t})]})]})})}function N({label:e,columns:t,rows:n,keyOf:r,total:i,more:s}){let a=u=>t.map(({title:l,cell:c,kind:p},f)=>f===0?o("th",{scope:"row",children:c(u)}):o("td",{class:p,
"data-title":l,children:c(u)}));return o("div",{class:"wide",children:[o("table",{"aria-label":e,children:[o("thead",{children:o("tr",{children:t.map(({title:u,
kind:l})=>o("th",{scope:"col",class:l,children:o("span",{class:l==="action"?"unseen":void 0,children:u})}))})}),o("tbody",{children:n.map((u,l)=>o("tr",{children:a(
u)},r?.(u)??l))}),i&&o("tfoot",{children:o("tr",{children:a(i)})})]}),s&&o("button",{type:"button",class:"more",onClick:s,children:"Show more"})]})}function C({
children:e}){return o("bdi",{class:"name",title:e,children:e})}function Ne({of:e}){return o("div",{children:Object.entries(e.sums).map(([t,n])=>o("span",{class:"\
sum",children:x(n,t)}))})}var Qn=12*36e5,rn="It is not known whether this refund was recorded. Send it again: it cannot be recorded twice.",$e=e=>`pando.refund.${e.id}`;function sn(e){return JSON.
parse(sessionStorage.getItem($e(e))??"null")??void 0}function Kn(){return Array.from(crypto.getRandomValues(new Uint32Array(4)),e=>e.toString(16).padStart(8,"0")).
join("")}function an(e){return e instanceof E&&[400,404,422].includes(e.status)}function un({donation:e,onClose:t}){let n=I(),{currency:r}=e,i=te(e.amount,e.refunded),
s=F(Date.now(),n),[a,u]=g(()=>sn(e)),[l,c]=g(st(a?.body.amount??i)),[p,f]=g(a&&rn),h=on(l,ee(i)),d=h!==void 0&&B(h)>0&&B(te(i,h))>=0,_=y=>{let m=y.get("date"),k=ye(
m,n).getTime()+Qn,b=m===s?void 0:new Date(Math.max(k,e.time?Date.parse(e.time)+1:k)).toISOString();return{key:Kn(),body:{donation:e.id,amount:h,currency:r,reason:y.
get("reason").trim(),time:b}}},S=async y=>{let m=a??_(y);sessionStorage.setItem($e(e),JSON.stringify(m));let k={"Content-Type":"application/json","Idempotency-K\
ey":m.key};try{return await J("adjustments",{method:"POST",headers:k,body:JSON.stringify(m.body)},b=>b.json()),sessionStorage.removeItem($e(e)),ae(`Recorded a r\
efund of ${x(m.body.amount,r)}.`),!0}catch(b){return an(b)&&sessionStorage.removeItem($e(e)),u(sn(e)),f(`${A(b.message)} ${an(b)?"Nothing was recorded.":rn}`),!1}},
w=a?"Send again":d?`Refund ${x(h,r)}`:"Refund";return o(de,{title:"Record a refund",verb:w,danger:!0,disabled:!a&&!d,problem:p,onSubmit:S,onClose:t,children:[o(
"div",{children:[o("strong",{children:o(C,{children:e.donor})}),o("p",{class:"quiet",children:[x(e.amount,r)," · ",q(e.time,n)]})]}),o("fieldset",{disabled:a!==
void 0,children:[o("label",{children:["Amount in ",r,o("input",{name:"amount",inputMode:"decimal",autocomplete:"off",value:l,"aria-invalid":!d,onInput:y=>c(y.currentTarget.
value)}),o("small",{class:d||a?void 0:"problem",children:["At most ",st(i),", without thousands separators."]})]}),o("label",{children:["Date",o("input",{name:"\
date",type:"date",required:!0,min:e.time&&[F(Date.parse(e.time),n),s].sort()[0],max:s,defaultValue:a?.body.time?F(Date.parse(a.body.time),n):s})]}),o("label",{children:[
"Reason",o("input",{name:"reason",required:!0,pattern:".*\\S.*",maxLength:1e3,autocomplete:"off",dir:"auto",defaultValue:a?.body.reason}),o("small",{children:"L\
eave out the donor's name: erasing a donor does not change this text."})]})]}),o("p",{class:"quiet",children:"This changes the books only. It sends no money."})]})}function ln({params:e,isAdmin:t}){let n=I(),[r,i]=g(""),s=en(r.trim()),a=le(e),u=ie(O("donations",{donor:s,...a}),"donations"),[l,c]=g(),f=[{title:"Donor",cell:d=>o(
C,{children:d.donor})},{title:"Date",kind:"time",cell:d=>q(d.time,n)},{title:"Region",cell:d=>o(C,{children:d.region})},{title:"Amount",kind:"number",cell:d=>o(
"strong",{children:x(d.amount,d.currency)})},{title:"Refunded",kind:"number",cell:d=>B(d.refunded)>0&&x(d.refunded,d.currency)},...t?[{title:"Action",kind:"acti\
on",cell:d=>B(te(d.amount,d.refunded))>0&&o("button",{type:"button","aria-label":`Refund ${x(d.amount,d.currency)} from ${d.donor}`,onClick:()=>c(d),children:"R\
efund…"})}]:[]];return o(v,{children:[o(ce,{params:e,children:o("label",{class:"search",children:["Donor",o("input",{type:"search",dir:"auto",placeholder:"Par\
t of a name",maxLength:200,value:r,onInput:d=>i(d.currentTarget.value)})]})}),o(U,{load:u,what:"the donations",children:({rows:d,more:_})=>d.length===0&&!_?o("p",
{class:"card empty",role:"status",children:[s?"No donor has such a name":"There are no donations",a.from||a.until?" in this period.":"."]}):o("section",{class:"\
card",children:[o("p",{class:"quiet",role:"status",children:_?`The newest ${R(d.length,"donation")}`:`${R(d.length,"donation")}, newest first`}),o(N,{label:"Don\
ations",columns:f,rows:d,keyOf:S=>S.id,more:_})]})}),l&&o(un,{donation:l,onClose:()=>{c(void 0),u.reload()}})]})}var Yn=30*6e4,Gn={recording:"Running or interrupted",done:"Imported",undoing:"Undo not finished",undone:"Undone"};function cn({version:e,onUndone:t}){let n=I(),
r=ie("imports","imports",e),[i,s]=g(),a=({author:c,time:p})=>o("small",{class:"quiet",children:[q(p,n)," by ",o("bdi",{children:c})]}),u=[{title:"File",cell:c=>o(
v,{children:[o(C,{children:c.files.join(", ")}),a(c)]})},{title:"State",cell:c=>o("div",{children:[o("p",{class:c.state.endsWith("ing")?"warn":void 0,children:Gn[c.
state]}),c.undo&&a(c.undo)]})},{title:"Donations",kind:"number",cell:c=>o(Ue,{tally:c.donations,noun:"donation",isUndone:c.state==="undone"})},{title:"Refunds",
kind:"number",cell:c=>c.refunds.rows>0&&o(Ue,{tally:c.refunds,noun:"refund",isUndone:c.state==="undone"})},{title:"Action",kind:"action",cell:c=>c.state!=="undo\
ne"&&o("button",{type:"button","aria-label":`Undo the import of ${c.files.join(", ")}`,onClick:()=>s(c),children:"Undo…"})}];return o("section",{class:"card h\
istory",children:[o("h2",{children:"Past imports"}),o(U,{load:r,what:"the past imports",children:({rows:c,more:p})=>c.length===0?o("p",{class:"quiet",children:"\
No file has been imported yet."}):o(N,{label:"Past imports",columns:u,rows:c,keyOf:f=>f.number,more:p})}),i&&o(Jn,{past:i,onUndone:t,onClose:()=>{s(void 0),r.reload()}})]})}
function Ue({tally:e,noun:t,isUndone:n}){return o("div",{class:n?"undone":void 0,children:[o(Ne,{of:e}),o("small",{class:"quiet",children:R(e.rows,t)})]})}function Jn({
past:e,onUndone:t,onClose:n}){let[r,i]=g(),[s,a]=g();return o(de,{title:"Undo this import?",verb:"Undo the import",danger:!0,problem:r,onSubmit:async l=>{i(void 0);
try{let c=O(`imports/${e.number}/undo`,{"with-refunds":l.has("with-refunds")?"true":void 0}),{undo:p}=await J(c,{method:"POST"},_=>_.json(),Yn),{donations:f,refunds:h,
kept:d}=p;return ae(`Removed ${R(f.rows,"donation")} and ${R(h.rows,"refund")}.${d>0?` Kept ${d.toLocaleString()} that another import has too.`:""}`),t(),!0}catch(c){
return c instanceof E&&c.field==="with-refunds"?a(c.message):i(`${A(c.message)} The undo may be incomplete. It is safe to try again.`),!1}},onClose:n,children:[
o("strong",{children:o(C,{children:e.files.join(", ")})}),o("p",{children:"This removes from the books:"}),o("div",{class:"facts",children:[o(Ue,{tally:e.donations,
noun:"donation"}),e.refunds.rows>0&&o(Ue,{tally:e.refunds,noun:"refund"})]}),o("p",{class:"quiet",children:"Donations that another import has too stay. The list\
 keeps a record of the undo, and you can import the file again."}),s&&o("div",{class:"notice warning",role:"alert",children:[o("p",{children:"Some of these dona\
tions were refunded after the import. Nothing was removed yet."}),o("label",{class:"choice",children:[o("input",{type:"checkbox",name:"with-refunds",required:!0}),
"Remove those refunds too"]})]})]})}function dn({options:e,onApply:t,onClose:n}){let r=se("import-options"),i=async s=>{let a=[...s].map(([u,l])=>[u,l.split(`
`).filter(c=>c.trim()!=="")]);return t(Object.fromEntries(a.filter(([,u])=>u.length>0))),!0};return o(de,{title:"Reading options",verb:"Check the file again",disabled:!r.
value,onSubmit:i,onClose:n,children:[o("p",{class:"quiet",children:"Leave a field empty, and Pando finds it out or asks."}),o(U,{load:r,what:"the options",children:s=>o(
"div",{class:"options",children:s.options.map(a=>o("label",{children:[a.name.charAt(0).toUpperCase()+a.name.slice(1).replaceAll("-"," "),o(Xn,{option:a,values:e[a.
name]??[]}),o("small",{children:[a.description," ",a.repeatable&&"One on each line."]})]}))})})]})}function Xn({option:{name:e,choices:t,repeatable:n},values:r}){
return n?o("textarea",{name:e,rows:Math.max(1,r.length),dir:"auto",defaultValue:r.join(`
`)}):t.length===0?o("input",{name:e,dir:"auto",autocomplete:"off",defaultValue:r[0]}):o("select",{name:e,children:[...new Set(["",...t,...r])].map(i=>o("option",
{selected:i===r[0],children:i}))})}function pn({previews:e,isTentative:t}){let n=I(),r=[{title:"Donor",cell:i=>o(C,{children:i.donor})},{title:`Date (${n})`,kind:"time",cell:i=>q(i.time,n)},{title:"\
Region",cell:i=>o(C,{children:i.region})},{title:"Kind",cell:i=>i.kind==="refund"?"Refund":"Donation"},{title:"Amount",kind:"number",cell:i=>o("strong",{children:x(
i.kind==="refund"?rt(i.amount):i.amount,i.currency)})}];return o(v,{children:e.map(({file:i,layout:s,first:a,ignored:u,notes:l})=>o("div",{class:"preview",children:[
o("h3",{children:["The first rows of ",o("bdi",{children:i}),t&&", with the suggested answers"]}),s&&o("p",{class:"quiet",children:["Recognised layout: ",s]}),l.
map(c=>o("p",{class:"notice info",children:A(c)})),a.length>0?o(N,{label:`First rows of ${i}`,columns:r,rows:a}):o("p",{children:"No row is a donation or a refu\
nd."}),u.length>0&&o("p",{class:"quiet",children:["Columns that are not imported:"," ",u.map((c,p)=>o(v,{children:[p>0&&", ",o("bdi",{children:c})]}))]})]}))})}var eo=6,to=["where","skip","accept","refund-where","reversed-where","debit-where","ignore"];function mn({questions:e,options:t,onAnswer:n}){let r=[...new Map(e.
map(s=>[`${s.option} ${s.text}`,s])).values()];return o("form",{class:"questions",onSubmit:s=>{s.preventDefault();let a=new FormData(s.currentTarget),u=r.map((l,c)=>{
let p=a.get(String(c));return l.choices.length>0?fn(l)[Number(p)].options:{[l.option]:[p.trim()]}});n(u.reduce(no,t))},children:[r.map((s,a)=>o("fieldset",{children:[
o("legend",{id:`question-${a}`,children:A(s.text)}),s.places&&s.places.length>0&&o("p",{class:"quiet",children:o(C,{children:`For example: ${s.places.join(", ")}`})}),
o(oo,{question:s,name:String(a),labelId:`question-${a}`})]})),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:"Continue to \
the preview"})})]})}function no(e,t){let n=Object.entries(t).map(([r,i])=>[r,to.includes(r)?[...new Set([...e[r]??[],...i])]:i]);return{...e,...Object.fromEntries(
n)}}function fn({choices:e,suggested:t}){return t?[t,...e.filter(n=>n.label!==t.label)]:e}function oo({question:e,name:t,labelId:n}){let{option:r,suggested:i}=e;
if(e.choices.length===0)return o("input",{name:t,required:!0,pattern:".*\\S.*",dir:"auto","aria-labelledby":n,defaultValue:i?.options[r]?.[0]});let s=fn(e);return s.
length>eo?o("select",{name:t,required:!0,"aria-labelledby":n,children:[!i&&o("option",{value:"",children:"Choose…"}),s.map((a,u)=>o("option",{value:u,children:a===
i?`${a.label} (suggested)`:a.label}))]}):o(v,{children:s.map((a,u)=>o("label",{class:"choice",children:[o("input",{type:"radio",name:t,value:u,required:!0,defaultChecked:a===
i}),o("span",{children:[o("bdi",{children:a.label})," ",a===i&&o("span",{class:"quiet",children:"(suggested)"})]})]}))})}var ro=[{title:"Result",cell:e=>o("span",{class:e.needsAttention?"warn":void 0,children:e.title})},{title:"Rows",kind:"number",cell:e=>e.tally.rows.toLocaleString()},
{title:"Amount",kind:"number",cell:e=>Object.keys(e.tally.sums).length>0&&o(Ne,{of:e.tally})}];function _n({status:e,dryRun:t}){let{accounts:n,ledger:r,rejects:i,
rejected:s,notes:a=[]}=e;if(!n||!r)return o("p",{children:R(e.recorded,"new donation")});let u=[{title:t?"New donations":"Donations recorded",tally:r.recorded},
{title:t?"New refunds":"Refunds recorded",tally:r.refundsRecorded},{title:"Donations that were already there",tally:r.known},{title:"Refunds that were already t\
here",tally:r.refundsKnown},...n.leftOut.map(c=>({title:`Left out: ${c.reason}`,tally:c})),{title:"Not recorded: another donation has the same id",tally:r.different,
needsAttention:!0},{title:"Not recorded: refunds that match no donation",tally:r.refundsUnmatched,needsAttention:!0},{title:"Rejected: rows that cannot be read",
tally:n.rejected,needsAttention:!0}].filter((c,p)=>p===0||c.tally.rows>0),l=[...i.map(({file:c,line:p,reason:f})=>`${c}, line ${p}: ${f}`),...a];return o("div",
{class:"report",children:[o(N,{label:"Report",columns:ro,rows:u,total:{title:"In the file",tally:{rows:n.rows+n.extraItems,sums:{}}}}),n.extraItems>0&&o("p",{class:"\
quiet",children:["The file has ",R(n.rows,"row"),". A second amount or a refund in a row counts as a row of its own, ",R(n.extraItems,"time")," here."]}),l.length>
0&&o("div",{class:"notice warning",children:[o("h3",{children:["Rows to look at",s>i.length&&` (the first ${i.length} of ${s.toLocaleString()} rejected ones)`]}),
o("ul",{class:"plain",children:l.map(c=>o("li",{children:o(C,{children:c})}))})]})]})}function hn({run:e,flow:t}){let{file:n,options:r,dryRun:i,status:s,ended:a}=e,[u,l]=g(!1),c=s?.questions??[],p=s?.state==="done",f=c.length>0?void 0:e.error?.message??
s?.problem,h=M(null);return P(()=>h.current.focus(),[a]),o("section",{class:"card current",children:[o("header",{children:[o("div",{children:[o("h2",{ref:h,tabIndex:-1,
children:so(e)}),o("p",{class:"quiet",children:o(C,{children:n.name})})]}),o("div",{class:"buttons",children:[a&&(i||!p)&&o("button",{type:"button",onClick:()=>l(
!0),children:"Reading options…"}),(a||i)&&o("button",{type:"button",onClick:t.reset,children:i?"Cancel":"Import another file"})]})]}),!a&&o(io,{run:e}),f&&o("\
div",{class:"notice",role:"alert",children:[o("p",{children:A(f)}),o("p",{children:i?"Nothing was recorded.":"A part of the file may be recorded. Try again to r\
ecord the rest: nothing is recorded twice."}),o("button",{type:"button",onClick:()=>(i?t.check:t.record)(n,r),children:"Try again"})]}),c.length>0&&o(mn,{questions:c,
options:r,onAnswer:d=>t.check(n,d)}),p&&o(_n,{status:s,dryRun:i}),a&&s?.previews&&o(pn,{previews:s.previews,isTentative:c.length>0}),p&&(i?o(ao,{status:s,onConfirm:()=>t.
record(n,r)}):o("a",{href:j(""),children:"See the totals"})),u&&o(dn,{options:r,onApply:d=>t.check(n,d),onClose:()=>l(!1)})]})}function so({dryRun:e,status:t,ended:n}){
return n?t?.questions?.length?t.questions.length===1?"One question about this file":"Some questions about this file":t?.state==="done"?e?"Preview: nothing is re\
corded yet":"Imported":e?"The file could not be checked":"The import has stopped":e?"Checking the file":"Importing"}function io({run:{uploaded:e,status:t}}){let n=t?
t.recorded+t.known+t.different:0,[r,i]=t?t.state==="recording"?[`${n.toLocaleString()} of ${R(t.donations,"donation")}`,n/(t.donations||1)]:["Reading…"]:["Upl\
oading…",e];return o("label",{class:"progress",children:[r,i===void 0?o("progress",{},"unknown"):o("progress",{value:i})]})}function ao({status:{recorded:e,ledger:t},
onConfirm:n}){let r=t?.refundsRecorded.rows??0,i=[e>0&&R(e,"donation"),r>0&&R(r,"refund")].filter(Boolean);return i.length===0?o("p",{class:"notice info",children:"\
This file has nothing new to record."}):o("div",{class:"buttons confirm",children:o("button",{type:"button",class:"primary",onClick:n,children:["Import ",i.join(
" and ")]})})}function gn({flow:e}){let[t,n]=g(),[r,i]=g(!1),s=e.run?.dryRun===!1&&!e.run.ended,a=u=>{!u?.length||s||(n(u.length>1?"Drop one file at a time, or put the files \
into a ZIP archive.":void 0),u.length===1&&e.check(u[0],{}))};return P(()=>{let u=c=>{c.dataTransfer?.types.includes("Files")&&(c.preventDefault(),i(c.type==="d\
ragover"),c.type==="drop"&&a(c.dataTransfer.files))},l=["dragover","dragleave","drop"];return l.forEach(c=>addEventListener(c,u)),()=>l.forEach(c=>removeEventListener(
c,u))},[s]),o(v,{children:[t&&o("p",{class:"notice",role:"alert",children:t}),e.run?o(hn,{run:e.run,flow:e}):o("label",{class:r?"drop dragging":"drop",children:[
o("strong",{children:"Drop a file here, or choose one"}),o("span",{children:"A download from PayPal, Stripe or your bank, or your own list: CSV, Excel (.xlsx) o\
r ZIP."}),o("span",{children:"You see a preview before anything is recorded."}),o("input",{type:"file",class:"unseen",onChange:u=>a(u.currentTarget.files)})]}),
o(cn,{version:s,onUndone:()=>s||e.reset()})]})}function yn({params:e,isAdmin:t}){let n=I(),r=le(e),i=ie(O("adjustments",r),"adjustments"),s=[{title:"Donor",cell:a=>o(C,{children:a.donor})},{title:"Date",kind:"\
time",cell:a=>q(a.time,n)},{title:"Region",cell:a=>o(C,{children:a.region})},{title:"Reason",cell:a=>o(C,{children:a.reason})},{title:"Refunded",kind:"number",cell:a=>o(
"strong",{children:x(a.amount,a.currency)})}];return o(v,{children:[o(ce,{params:e}),o(U,{load:i,what:"the refunds",children:({rows:a,more:u})=>a.length===0?o("\
p",{class:"card empty",children:["There are no refunds",r.from||r.until?" in this period":"","."," ",t&&o("a",{href:j("donations"),children:"Find a donation to \
refund"})]}):o("section",{class:"card",children:[o("p",{class:"quiet",children:u?`The oldest ${R(a.length,"refund")}`:`${R(a.length,"refund")}, oldest first`}),
o(N,{label:"Refunds",columns:s,rows:a,keyOf:l=>l.id,more:u})]})})]})}var it=240,ne={top:10,bottom:26,left:64},uo=64,bn=76,vn=6;function wn({title:e,currency:t,totals:n,regions:r}){let{ref:i,width:s}=tn(),a=r.length>vn?r.slice(0,vn-
1):r,u=a.length<r.length?[...a,"All other regions"]:a,l=({region:m})=>a.includes(m)?a.indexOf(m):a.length,c=Map.groupBy(n,m=>m.period),p=Kt(n[0].period,n.at(-1).
period).map(m=>({period:m,parts:lo(c.get(m)??[],l)})),f=p.flatMap(m=>m.parts),h=co(Math.min(0,...f.map(m=>m.low)),Math.max(0,...f.map(m=>m.high))),d=m=>ne.top+(h.
at(-1)-m)/(h.at(-1)-h[0])*(it-ne.top-ne.bottom),_=Math.max(1,s-ne.left)/p.length,S=Math.min(uo,_*.72),w=Math.ceil(bn/_),y=new Intl.NumberFormat(void 0,{style:"c\
urrency",currency:t,notation:"compact",maximumSignificantDigits:3});return o("figure",{class:"chart",children:[o("div",{ref:i,children:o("svg",{width:"100%",height:it,
role:"img","aria-label":`${e}, as a bar chart. The table below has the figures.`,children:[h.map(m=>o(v,{children:[o("line",{class:m===0?"zero":void 0,x1:ne.left,
x2:"100%",y1:d(m),y2:d(m)}),o("text",{x:ne.left-8,y:d(m)+4,"text-anchor":"end",children:y.format(m)})]})),p.map(({period:m,parts:k},b)=>{let W=ne.left+(b+.5)*_;
return o("g",{children:[k.map(({series:pe,net:Te,low:H,high:me})=>o("rect",{class:`series-${pe}`,x:W-S/2,width:S,y:d(me),height:d(H)-d(me),children:o("title",{children:`${be(
m)}: ${x(Te,t)}, ${u[pe]}`})})),b%w===0&&W+bn/3<s&&o("text",{x:W,y:it-6,"text-anchor":"middle",children:be(m,"short")})]},m)})]})}),o("ul",{class:"legend","aria\
-label":"Regions in the chart",children:u.map((m,k)=>o("li",{class:`series-${k}`,children:o(C,{children:m})}))})]})}function lo(e,t){let n=0,r=0;return[...Map.groupBy(
e,t)].sort(([i],[s])=>i-s).map(([i,s])=>{let a=we(s.map(l=>l.net)),u=Number(a);return u<0?{series:i,net:a,high:r,low:r+=u}:{series:i,net:a,low:n,high:n+=u}})}function co(e,t){
if(e===t)return[0,1];let n=(t-e)/4,r=10**Math.floor(Math.log10(n)),i=[1,2,5,10].map(a=>a*r).find(a=>a>=n),s=Math.floor(e/i);return Array.from({length:Math.ceil(
t/i)-s+1},(a,u)=>(s+u)*i)}var po=30*6e4,mo=6e4;function Tn({period:e}){let t=I(),[n,r]=g(!1),[i,s]=g();return o(v,{children:[o("button",{type:"button",class:"export","aria-disabled":n,onClick:async()=>{
if(!n){r(!0),s(void 0);try{let u=await J(O("export",e),{},c=>c.blob(),po),l=Object.assign(document.createElement("a"),{href:URL.createObjectURL(u),download:`don\
ations-${F(Date.now(),t)}.csv`});l.click(),setTimeout(()=>URL.revokeObjectURL(l.href),mo),ae(`Exported all donations and refunds of the period to ${l.download}.`)}catch(u){
s(`The export has failed. ${A(u.message)}`)}finally{r(!1)}}},children:n?"Exporting…":"Export period as CSV"}),i&&o("p",{class:"problem",role:"alert",children:i})]})}function kn(e,t){let n=i=>we(t.map(s=>s[i])),r=t.reduce((i,s)=>i+s.donations,0);return{name:e,donations:r,amount:n("amount"),refunded:n("refunded"),net:n("net"),
netZakat:n("netZakat")}}function Me(e,t){return[...Map.groupBy(e,t)].map(([n,r])=>kn(n,r))}function Sn({params:e,isAdmin:t}){let n=le(e),r=e.get("by")==="year"?
"year":"month",i=se(O("totals",{...n,by:r,zone:I()})),s=!n.from&&!n.until;return o(v,{children:[o(ce,{params:e,children:o(Tn,{period:n})}),o(U,{load:i,what:"the\
 totals",children:({totals:a,undated:u=[]})=>{let l=s?[...a,...u]:a;return o(v,{children:[!s&&u.length>0&&o(_o,{totals:u}),l.length>0?o(ho,{totals:l,by:r,chosen:e.
get("currency")}):o(fo,{isAllTime:s,isAdmin:t})]})}})]})}function fo({isAllTime:e,isAdmin:t}){return o("p",{class:"card empty",children:[e?"There are no donatio\
ns yet. ":"There are no donations or refunds in this period.",e&&t&&o("a",{href:j("import"),children:"Import a file"})]})}function _o({totals:e}){let t=Me(e,n=>n.
currency).map(n=>x(n.net,n.name));return o("p",{class:"notice warning",children:["Entries without a date belong to no period and are not counted here: ",t.join(
" and ")," net. “All time” includes them."]})}function ho({totals:e,by:t,chosen:n}){let r=Me(e,s=>s.currency).sort((s,a)=>a.donations-s.donations),i=(r.find(
s=>s.name===n)??r[0]).name;return o(v,{children:[o("div",{class:"currencies",role:"group","aria-label":"Currency",children:r.map(({name:s,donations:a,amount:u,refunded:l,
net:c})=>o("button",{type:"button",class:"card","data-currency":s,"aria-pressed":s===i,onClick:()=>X({currency:s}),children:[o("span",{class:"quiet",children:[s,
" net · ",R(a,"donation")]}),o("strong",{children:x(c,s)}),o("span",{class:"quiet",children:[x(u,s)," gross, ",x(l,s)," refunded"]})]},s))}),o(go,{currency:i,totals:e.
filter(s=>s.currency===i),by:t})]})}function go({currency:e,totals:t,by:n}){let r=t.filter(l=>l.period),i=Me(t,l=>l.region).sort((l,c)=>B(te(c.net,l.net))),s=Me(
t,l=>l.period?be(l.period):"No date"),a=kn("Total",t),u=l=>[{title:l,cell:c=>o(C,{children:c.name})},{title:"Donations",kind:"number",cell:c=>c.donations.toLocaleString()},
{title:"Gross",kind:"number",cell:c=>x(c.amount,e)},{title:"Refunded",kind:"number",cell:c=>x(c.refunded,e)},{title:"Net",kind:"number",cell:c=>o("strong",{children:x(
c.net,e)})},{title:"Zakat on net",kind:"number",cell:c=>x(c.netZakat,e)}];return o(v,{children:[o("section",{class:"card",children:[o("header",{children:[o("h2",
{children:[e," by ",n]}),o("div",{class:"switch",role:"group","aria-label":"Group by",children:[o("button",{type:"button","aria-pressed":n==="month",onClick:()=>X(
{by:""}),children:"Months"}),o("button",{type:"button","aria-pressed":n==="year",onClick:()=>X({by:"year"}),children:"Years"})]})]}),r.length>0&&o(wn,{title:`Ne\
t ${e} by ${n} and region`,currency:e,totals:r,regions:i.map(l=>l.name)}),o(N,{label:`${e} by ${n}`,columns:u(n==="year"?"Year":"Month"),rows:s,total:a}),o("p",
{class:"quiet",children:["The chart shows net amounts. A refund counts in the ",n," in which it was made."]})]}),o("section",{class:"card",children:[o("h2",{children:[
e," by region"]}),o(N,{label:`${e} by region`,columns:u("Region"),rows:i,total:a})]})]})}var yo=403,bo=[{name:"",title:"Totals",view:Sn},{name:"donations",title:"Donations",view:ln},{name:"refunds",title:"Refunds",view:yn},{name:"import",title:"Impo\
rt",view:gn,adminOnly:!0}];function xn(){let e=se("session"),{view:t,params:n}=Ut(),r=e.value?.role==="admin",i=Ft(),s=bo.filter(c=>r||!c.adminOnly),{name:a,title:u,
view:l}=s.find(c=>c.name===t)??s[0];return P(()=>{document.title=`${u} · Pando donations`},[u]),o(ge.Provider,{value:Vt(),children:[o("header",{class:"top",children:[
o("a",{class:"brand",href:"#/",children:[o("img",{src:"icon.svg",alt:"",width:"24",height:"24"}),"Pando donations"]}),o("nav",{"aria-label":"Views",children:e.value&&
s.map(c=>o("a",{href:j(c.name,Jt(n)),"aria-current":c.name===a?"page":void 0,children:c.title},c.name))}),e.value?.name&&o("p",{class:"who quiet",children:[o("b\
di",{children:e.value.name}),r?"":" (read only)"," ",o("button",{type:"button",class:"link",onClick:Ye,children:"Sign out"})]})]}),o("main",{children:[o("h1",{class:"\
unseen",children:u}),e.error instanceof E&&e.error.status===yo?o(vo,{reason:e.error.message}):o(U,{load:e,what:"this page",children:()=>o(l,{params:n,isAdmin:r,
flow:i},a)})]}),o(jt,{}),o($t,{closed:"You need a token to see the donations.",giver:"Your administrator",verb:"Sign in"})]})}function vo({reason:e}){return o("\
div",{class:"notice",role:"alert",children:[o("p",{class:"headline",children:"You may not see the donations"}),o("p",{children:["The service says: ",e,"."]}),o(
"button",{type:"button",onClick:Ye,children:"Sign in with another token"})]})}vt(o(xn,{}),document.body);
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

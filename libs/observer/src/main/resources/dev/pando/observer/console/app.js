var fe,Ul,gc,ln,lr,is,zl,os,Wl,ar,ir,_c,Mo=Symbol.for("pv"),as={},us=[],yc=/^m(i|n|o|s|text|space)$/,Kl=Array.isArray,Bl=us.slice,Cn=Object.assign;function Tn(e){
e&&e.parentNode&&e.remove()}function ss(e,t,n,o,s){var l={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Mo,__v:s||++Ul,__i:-1,__u:0};return!s&&fe.vnode&&fe.
vnode(l),l}function ne(e){return e.children}function rs(e,t){this.props=e,this.context=t,this.__g=0}function Mn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&Mn(e.__,e.__i+1)}function Vl(e){(8&e.__g||(e.__g|=8,ln.push(e),is++))&&lr==
fe.debounceRendering||((lr=fe.debounceRendering)||queueMicrotask)(Gl)}function Gl(){try{for(var e,t,n,o,s,l,a,u=1;ln.length;)if(fe.__k&&fe.__k(),ln.length>u&&ln.
sort(zl),e=ln.shift(),u=ln.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,l=[],a=[],(n=Cn({constructor:Mo},t)).__v=t.__v+1,fe.vnode&&fe.vnode(n),ur(s,n,t,e.__n,
s.namespaceURI,32&t.__u?[o]:null,l,o||Mn(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,Ql(l,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.
__e=null,n.__k.some(function(f){return f&&(n.__e=f.__e)})}finally{(is=ln.length)&&(lr||queueMicrotask)(Gl)}}function jl(e,t,n,o,s,l,a,u,f,p,h){var _,b,g,w,k,M,L,
S=o.__k||us;for(Kl(t)||(t=[t]),f=bc(n,t,S,f,M=t.length),_=0;_<M;_++)(g=n.__k[_])!=null&&(b=~g.__i&&S[g.__i]||as,g.__i=_,L=ur(e,g,b,s,l,a,u,f,p,h),w=g.__e,(b.ref!=
g.ref||8&b.__u)&&(b.ref&&cr(b.ref,null,g,b),g.ref&&h.push(g.ref,g.__c||w,g)),k=k||w,!(4&g.__u)||g.__v&&f&&f==b.__e&&typeof g.type=="function"?typeof g.type=="fu\
nction"&&L!==void 0?f=L:w&&(f=w.nextSibling):f=Yl(g,f,e,!b.__v),b.__&&(b.__=b.__e=null),g.__u&=-21);return n.__e=k,f}function bc(e,t,n,o,s){var l,a,u,f,p,h,_,b,
g,w=n.length,k=w,M=0,L=0,S=e.__k=Array(s);for(l=0;l<s;l++)(a=t[l])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?
a=S[l]=ss(null,a):Kl(a)?a=S[l]=ss(ne,{children:a}):a.constructor===Mo&&a.__b?a=S[l]=ss(a.type,a.props,a.key,a.ref,a.__v):S[l]=a,f=l+M,a.__=e,a.__b=e.__b+1,u=null,
~(p=a.__i=vc(a,n,f,k))&&(k--,(u=n[p])&&(u.__u|=2)),u&&u.__v?(a.__u|=16,p==f-1?M--:p==f+1?M++:p!=f&&(p>f?M--:M++,L=1)):(~p||(s>w?M--:s<w&&M++),typeof a.type!="fu\
nction"&&(a.__u|=4))):S[l]=null;if(L){for(h=[],_=[],l=0;l<s;l++)if((a=S[l])&&16&a.__u){for(M=0,b=h.length;M<b;)h[g=M+b>>1]<a.__i?M=g+1:b=g;h[M]=a.__i,_[l]=M+1}for(M=
h.length;l--;)_[l]&&(_[l]==M?M--:S[l].__u|=4)}if(k)for(l=0;l<w;l++)!(u=n[l])||2&u.__u||(u.__e==o&&(o=Mn(u)),fr(u,u));return o}function Yl(e,t,n,o){var s,l,a,u,f;
if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(l=0;l<s.length;l++)(a=s[l])&&(a.__=e,t=Yl(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=Mn(e))&&
!t.parentNode&&(t=null),u=e.__e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(u!=f&&(!o&&n.moveBefore&&u.parentNode?n.moveBefore(u,t):n.insertBefore(u,t||null)),t=u;(t=
t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s"););return t}function vc(e,t,n,o){var s,l=e.key,a=e.type,u=t[n],f=u&&!(2&u.__u);if(u===null&&l==null||f&&l==u.key&&a==u.type)return n;if(o>(f?1:0)){for(s=n-1;s>=0;s--)if((u=
t[s])&&!(2&u.__u)&&l==u.key&&a==u.type)return s;for(s=n+1;s<t.length;s++)if((u=t[s])&&!(2&u.__u)&&l==u.key&&a==u.type)return s}return-1}function ql(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function ns(e,t,n,o,s){var l,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.
cssText=o=""),o)for(t in o)n&&t in n||ql(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||ql(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=ir[t]||(ir[t]=wc(t)),(e.__a||(e.__a={}))[t]=ar,l=t!=(t=t.replace(Wl,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,l):e.removeEventListener(t,a,l));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function wc(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[os]==null)t[os]=ar++;else if(t[os]<this.__a[e])return;return n(fe.event?fe.event(t):t)}}}function ur(e,t,n,o,s,l,a,u,f,p){var h,
_,b,g,w,k,M,L,S,A,T,j,D,Y,K,ee,W,P,B=t.type;if(t.constructor!==Mo)return null;128&n.__u&&(f=32&n.__u,h=n.__c.__z)&&(t.__u|=f,_=l=[],h.nodeType==8?u=ls(h,l):l.push(
h),u=l[0]||u),(h=fe.__b)&&h(t);e:if(typeof B=="function"){b=a.length;try{if(L=t.props,S=(h=B.prototype)&&h.render,A=(h=B.contextType)&&o[h.__c],T=h?A?A.props.value:
h.__:o,(g=n.__c)?(t.__c=g,2&g.__g&&(g.__g|=1)):(S?t.__c=g=new B(L,T):(t.__c=g=new rs(L,T),g.constructor=B,g.render=kc),A&&A.sub(g),g.state||(g.state={}),g.__n=o,
g.__g|=8,g.__h=[],g.__k=[]),S&&(g.__s||(g.__s=g.state),B.getDerivedStateFromProps&&(g.__s==g.state&&(g.__s=Cn({},g.__s)),Cn(g.__s,B.getDerivedStateFromProps(L,g.
__s)))),w=g.props,k=g.state,g.__v=t,n.__c){if(L!==w&&S&&!B.getDerivedStateFromProps&&g.componentWillReceiveProps&&g.componentWillReceiveProps(L,T),t.__v==n.__v&&
!(8&g.__g)||!(4&g.__g)&&g.shouldComponentUpdate&&g.shouldComponentUpdate(L,g.__s,T)===!1){t.__v!=n.__v&&(g.props=L,g.state=g.__s,g.__g&=-9),t.__e=n.__e,t.__k=n.
__k,t.__k.some(function(R){R&&(R.__=t)}),us.push.apply(g.__h,g.__k),g.__k=[],g.__h.length&&a.push(g),u=Mn(n);break e}g.componentWillUpdate&&g.componentWillUpdate(
L,g.__s,T),S&&g.componentDidUpdate&&g.__h.push(function(){g.componentDidUpdate(w,k,M)})}else S&&!B.getDerivedStateFromProps&&g.componentWillMount&&g.componentWillMount(),
S&&g.componentDidMount&&g.__h.push(g.componentDidMount);g.context=T,g.props=L,g.__P=e,g.__g&=-5,j=fe.__r,D=S?1:25;do g.__g&=-9,j&&j(t),h=g.render(g.props,g.state=
g.__s,g.context);while(8&g.__g&&--D);S&&(us.push.apply(g.__h,g.__k),g.__k=[]),g.state=g.__s,g.getChildContext&&(o=Cn({},o,g.getChildContext())),S&&n.__c&&g.getSnapshotBeforeUpdate&&
(M=g.getSnapshotBeforeUpdate(w,k)),Y=h&&h.type===ne&&h.key==null?h.props.children:h,L.__P&&(h=u,s=(e=L.__P).namespaceURI,f=l=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(R){R&&fr(R,R)}),n.__k=null),u=n.__k&&Mn(n,0)),u=jl(e,Y,t,n,o,s,l,a,u,f,p),L.__P&&(t.__e=null,u=h),t.__u&=-161,_&&_.some(Tn),g.__h.length&&a.push(g),
1&g.__g&&(g.__g&=-4)}catch(R){if(a.length=b,t.__v=null,f||l)if(R&&R.then){if(t.__u|=128|f,l){for(~(W=l.indexOf(u||void 0))||(W=l.length);(P=l[W-1])&&P.nodeType==
8;)W--;for(;W<l.length;W++)if(P=l[W])if(l[W]=null,K){if(P==ee)break}else{if(P.nodeType!=8)break;P.data.startsWith("$s")&&(ee=ls(K=P))}}if(!K){for(;u&&u.nodeType==
8&&u.nextSibling;)u=u.nextSibling;K=u}(h=ls(K=t.__c.__z||(t.__c.__z=K)))?(t.__e=K,u=h):t.__e=u,u=u&&u.nextSibling}else l&&l.some(Tn);else t.__e=n.__e;t.__k||(t.
__k=n.__k||[]),t.__k.some(function($){$&&($.__=t)}),R&&R.then||Jl(t),(h=n.__c)&&h.__v!=t&&((t.__c=h).__v=t),fe.__e(R,t,n)}}else u=t.__e=Sc(n.__e,t,n,o,s,l,a,f,p,
e);return(h=fe.diffed)&&h(t),u}function ls(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(
"$s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Jl(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Jl))}function Ql(e,t,n){for(var o=0;o<
n.length;)cr(n[o++],n[o++],n[o++]);fe.__c&&fe.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(l){l.call(s)})}catch(l){fe.__e(l,s.__v)}})}function Sc(e,t,n,o,s,l,a,u,f,p){
var h,_,b,g,w,k,M,L,S=n.props||as,A=t.props,T=t.type;if(T=="svg"?s="http://www.w3.org/2000/svg":T=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://w\
ww.w3.org/1999/xhtml"),l){for(h=0;h<l.length;h++)if((w=l[h])&&(T?w.localName==T:w.nodeType==3)){e=w,l[h]=null;break}}if(!e){if(L=p.ownerDocument||document,!T)return L.
createTextNode(A);e=L.createElementNS(s,T,A.is?A:p),u&&(fe.__m&&fe.__m(t,l),u=!1),l=null}if(T){if(p=T=="template"&&e.content||e,l=T=="textarea"&&A.defaultValue!=
null?null:l&&Bl.call(p.childNodes),!u&&l)for(S={},h=0;h<e.attributes.length;h++)S[(w=e.attributes[h]).name]=w.value;for(h in S)w=S[h],h=="dangerouslySetInnerHTM\
L"?b=w:h=="children"||h in A||h=="value"&&"defaultValue"in A||h=="checked"&&"defaultChecked"in A||ns(e,h,null,w,s);for(h in A)w=A[h],h=="children"?g=w:h=="dange\
rouslySetInnerHTML"?_=w:h=="value"?k=w:h=="checked"?M=w:u&&typeof w!="function"||S[h]===w||ns(e,h,w,S[h],s);_?(u||b&&(_.__html==b.__html||_.__html==e.innerHTML)||
(e.innerHTML=_.__html),t.__k=[]):(b&&(e.textContent=""),(T=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&yc.test(T))&&(s="http://www.w3.org/1999/xh\
tml"),jl(p,g,t,n,o,s,l,a,l?l[0]:n.__k&&Mn(n,0),u,f),l&&l.some(Tn)),u&&T!="textarea"||(h="value",T=="progress"&&k==null?e.removeAttribute(h):k==null||k===e[h]&&(T!=
"progress"||k)||ns(e,h,k,S[h],s),h="checked",M!=null&&M!=e[h]&&ns(e,h,M,S[h],s))}else S===A||u&&e.data==A||(e.data=A);return e}function cr(e,t,n,o){try{typeof e==
"function"?t?t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){fe.__e(s,n)}}function fr(e,t,n){var o,
s,l,a;if(fe.unmount&&fe.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||cr(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(u){
fe.__e(u,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&fr(o[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=ls(o,l=[]))&&
(o==e.__e&&l.some(Tn),Tn(s),Tn(o)),Tn(e.__e)),e.__e=e.__c=e.__=null}function kc(e,t,n){return this.constructor(e,n)}function Zl(e,t){var n,o,s,l;fe.__&&fe.__(e,
t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=ss(ne,{children:[e]}),s=[],l=[],ur(t,t.__k,o||as,as,t.namespaceURI,o?null:t.firstChild?
Bl.call(t.childNodes):null,s,o?o.__e:t.firstChild,n,l),Ql(s,t.__k,l),t.__k.props.children=null}fe={__e:function(e,t,n,o){for(var s,l,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(l=s.constructor)&&l.getDerivedStateFromError)&&s.setState(
l.getDerivedStateFromError(e)),s.componentDidCatch&&(s.componentDidCatch(e,o||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(u){e=u}}throw is=0,e}},Ul=0,gc=function(e){
return e!=null&&e.constructor===Mo},rs.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=Cn({},this.state)),typeof e=="function"&&(e=
e(Cn({},n),this.props)),e&&(Cn(n,e),this.__v&&(t&&this.__k.push(t),Vl(this)))},rs.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),Vl(
this))},rs.prototype.render=ne,ln=[],is=0,zl=function(e,t){return e.__v.__b-t.__v.__b},os=Symbol(),Wl=/(PointerCapture)$|Capture$/i,ar=0,ir={},_c=0;var li,ct,Xl,dr=Object.is,cs=0,ii=[],fs=[],je=fe,ei=je.__r,ti=je.diffed,ni=je.__c,oi=je.unmount;function Po(e){var t=li++;je.__h&&je.__h(ct,t,cs||e),cs=0;var n=ct.
__H||(ct.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function oe(e){return cs=1,ds(ci,e)}function ds(e,t,n){var o,s=Po(2);return s.t=e,s.__c||(s.__=[n?n(t):
ci(void 0,t),function(l){var a=(s.__N||s.__)[0],u=s.t(a,l);dr(a,u)||(s.__N=[u,s.__[1]],s.__c.setState({}))}],s.__c=ct,ct.__f||(ct.__f=!0,ct.shouldComponentUpdate=
(o=ct.shouldComponentUpdate,function(l,a,u){var f=this.__H;if(!f)return!0;var p=!1,h=this.props!=l;if(f.__.some(function(b){b.__N&&(p=!0,dr(b.__[0],b.__N[0])||(h=
!0))}),o){var _=o.call(this,l,a,u);return p?_||h:_}return!p||h}))),s.__}function de(e,t){var n=Po(3);!je.__s&&mr(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,ct.__H.__h.push(
n))}function ps(e,t){var n=Po(4);!je.__s&&mr(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,ct.__h.push(n))}function Xe(e){return cs=5,an(function(){return{current:e}},[])}function an(e,t){var n=Po(7);return mr(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function ai(){for(var e=Po(11),t=ct.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function ui(e){for(var t,
n=[],o=function(){try{Eo(t)}catch(s){e?je.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=fs.shift();)o();fs=n}function xc(){var e;do for(ui(
1);e=ii.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Eo),t.__h.some(pr),t.__h=[]}catch(n){t.__h=[],je.__e(n,e.__v)}}while(fs.length)}je.__k=ui,je.__r=function(e){
ei&&ei(e);var t=e.__c,n=t.__H;n&&(ct==t?t.__h=[]:(n.__h.some(Eo),n.__h.some(pr)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),ct=t,li=
0},je.diffed=function(e){ti&&ti(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&ri(ii.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),ct=null},je.__c=function(e,t){
t.some(function(n){try{n.__h.some(Eo),n.__h=n.__h.filter(function(o){return!o.__||pr(o)})}catch(o){n.__h=[function(){throw o}]}}),ni&&ni(e,t)},je.unmount=function(e){
oi&&oi(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,
ri(fs.push(s))}else Eo(s)}catch(l){t=l}}),o.__H=void 0,t&&je.__e(t,o.__v))};var si=typeof requestAnimationFrame=="function";function Tc(e){var t=function(){clearTimeout(
n),si&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=si&&requestAnimationFrame(t)}function ri(e){e!=1&&Xl==je.requestAnimationFrame||((Xl=je.requestAnimationFrame)||
Tc)(xc)}function Eo(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function pr(e){e.__c=e.__()}function mr(e,t){return!e||e.length!=t.length||t.some(function(n,o){
return!dr(n,e[o])})}function ci(e,t){return typeof t=="function"?t(e):t}var hr="pando.token";var ms=class e extends Error{constructor(n,o,s){super(o);this.status=n;this.field=s}status;field;static of(n,o){let s=`the server answered ${n}`;try{let{error:l,
detail:a,field:u}=JSON.parse(o);return new e(n,l??a??s,u)}catch{return new e(n,o===""||o.startsWith("<")?s:o)}}},fi=()=>Promise.reject(new Error("nobody can be \
asked for a token")),gr;function di(e){fi=e}async function Cc(e){for(;;){let t=sessionStorage.getItem(hr);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof ms&&n.status===401))throw n}
t===sessionStorage.getItem(hr)&&(gr??=fi(t!==null).finally(()=>gr=void 0),sessionStorage.setItem(hr,await gr))}}function Ao(e,t,n,o=15e3){return Cc(async s=>{let l=new Headers(
t.headers);s&&l.set("Authorization",s);let a=new AbortController,u=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,f=setTimeout(()=>a.abort(new Error("th\
e server does not answer")),o);try{let p=await fetch(e,{...t,headers:l,signal:u,cache:"no-store"});if(!p.ok)throw ms.of(p.status,await p.text());return await n(
p)}catch(p){throw p instanceof TypeError?new Error("the server cannot be reached"):p}finally{clearTimeout(f)}})}function En(e){return Ao(e,{},t=>t.json())}var Mc=Symbol.for("pv"),Ec=0;function r(e,t,n,o,s,l){t||(t={});var a,u,f=t;if("ref"in f&&typeof e!="function")for(u in f={},t)u=="ref"?a=t[u]:f[u]=t[u];var p={type:e,props:f,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:Mc,__v:--Ec,__i:-1,__u:0};return(s||l)&&(p.__source=s,p.__self=l),fe.vnode&&fe.vnode(p),p}function pi({closed:e,giver:t,verb:n}){let[o,s]=oe(),l=Xe(null);return ps(()=>di(u=>new Promise(f=>s({refused:u,answer:f}))),[]),de(()=>{o&&l.current.showModal()},
[o]),o?r("dialog",{ref:l,class:"login","aria-labelledby":"login-title",onClose:()=>l.current?.showModal(),children:r("form",{method:"dialog",onSubmit:u=>{u.preventDefault();
let f=new FormData(u.currentTarget).get("token");s(void 0),o.answer(f.trim())},children:[r("h2",{id:"login-title",children:"Sign in"}),r("p",{id:"login-problem",
children:[o.refused?"That token was refused.":e," ",t," can give you one."]}),r("label",{children:["Token",r("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),r("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),r("div",{class:"buttons",children:r("button",{type:"submit",class:"primary",children:n})})]})}):null}var mi=new Map;function _r(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return mi.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function hi(){
let[e,t]=oe(_r);return de(()=>{let n=()=>t(_r());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function gi(e){return mi.
get(e)??`#/${e}`}function gt(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function Me(e){let{view:t,params:n}=_r();for(let[o,s]of Object.
entries(e))s?n.set(o,s):n.delete(o);history.replaceState(null,"",gt(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}var Pc=25e3,_i=250,Ac=5e3;async function yi(e,t,n=new AbortController().signal){let o=_i,s;for(;!n.aborted;){try{await Lc(e,s,n,{...t,message(l){s=l.id??s,o=_i,
t.message(l)}})}catch(l){if(n.aborted)return;t.failed(l instanceof TypeError?"the connection broke":l.message)}await new Promise(l=>setTimeout(l,o)),o=Math.min(
2*o,Ac)}}async function Lc(e,t,n,o){let s=new AbortController,l=()=>setTimeout(()=>s.abort(new Error("the server is silent")),Pc),u=await Ao(e,{headers:t===void 0?
{}:{"Last-Event-ID":t},signal:AbortSignal.any([s.signal,n])},async p=>p);o.opened();let f=l();try{let p=Dc(o.message),h=u.body.pipeThrough(new TextDecoderStream).
getReader();for(let _=await h.read();!_.done;_=await h.read())clearTimeout(f),f=l(),p(_.value)}finally{clearTimeout(f)}}function Dc(e){let t="",n={event:"messag\
e",data:""};return o=>{let s=(t+o).split(/\r?\n/);t=s.pop();for(let l of s){let a=l.indexOf(":"),u=a<0?l:l.slice(0,a),f=a<0?"":l.slice(a+1).replace(/^ /,"");l===
""?(n.data&&e(n),n={event:"message",data:""}):u==="data"?n.data+=n.data?`
${f}`:f:u==="event"?n.event=f:u==="id"&&(n.id=f)}}}var $c=new Intl.NumberFormat("en"),Rc=new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit",second:"2-digit"}),Nc=new Intl.DateTimeFormat("en-GB",{day:"\
numeric",month:"short",hour:"2-digit",minute:"2-digit"});function J(e){return e===void 0?"–":$c.format(e)}function ke(e,t,n=`${t}s`){return`${J(e)} ${e===1?t:
n}`}function Ct(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=999.5&&n<t.length-1;)e/=1e3,n++;return`${e>=10||n===0?Math.round(e):e.toFixed(1)} ${t[n]}`}function Lo(e){
return`${Math.round(100*e)} %`}function Pn(e){return`${e<9.95?Math.max(.1,e).toFixed(1):J(Math.round(e))} ms`}function et(e){let t=Math.max(0,Math.round(e/1e3));
return t<100?`${t} s`:t<6e3?`${Math.round(t/60)} min`:t<48*3600?`${Math.round(t/3600)} h`:`${Math.round(t/86400)} days`}function ye(e){if(!e)return"–";let t=new Date(
e);return t.toDateString()===new Date().toDateString()?Rc.format(t):Nc.format(t)}var yr=new Set;function bi(e){let t=new Set;yr=new Set;for(let n of e.map(vi))(t.
has(n)?yr:t).add(n)}function Z(e){let t=vi(e);return t&&!yr.has(t)?t:e}function vi(e){return e.split("@")[0]}var un={DOWN:"not running",TAKEN_OVER:"taken over",
DRAINED:"handed over",MOVED:"moved",REDISTRIBUTED:"redistributed",STARTED:"started"},Do=Object.keys(un),wi={PENDING:"Its start failed, and is tried again",CRASHED:"\
It crashed too often, and starts again on demand after a pause",SUSPENDED:"Stopped: its node sees no majority",LOST_OWNER:"Its node is lost, and no other has ta\
ken it over yet"};function Mt(e){return e.state&&wi[e.state]?"DOWN":e.cause??"STARTED"}function so(e){let t=e.state&&wi[e.state];if(t)return t;let n=e.from&&Z(e.
from);switch(e.cause){case"STARTED":return"Started on request";case"TAKEN_OVER":return`Taken over: ${n??"its former node"} was lost or stopped`;case"DRAINED":return`\
Handed over by ${n??"its former node"} before it stopped`;case"MOVED":return`Moved${n?` from ${n}`:""} on request`;case"REDISTRIBUTED":return`Redistributed${n?`\
 from ${n}`:""}`;default:return"Unknown"}}function $o(e,t){return`${J(e)}${t?" or more":""}`}function Nt(e){return e.charAt(0).toUpperCase()+e.slice(1)}function ro(e){
return e.replace(/%([0-9a-f]{4})/g,(t,n)=>String.fromCharCode(parseInt(n,16)))}function An(e){return e.slice(e.lastIndexOf("$")+1)||e}var Ic=6,Oc=1800,Fc=5e3,Hc=20,br=class{constructor(t){this.supervisor=t}supervisor;byId=new Map;version=0;#e=[];#n=-1;#t=new Map;change({reset:t,changed:n=[],gone:o=[]}){
t&&(this.#t=new Map(this.byId),this.byId.clear());for(let s of n){let l=this.byId.get(s.id)??this.#t.get(s.id);this.byId.set(s.id,Vc(l,s))}for(let s of o)this.byId.
delete(s);this.version++}all(){return this.#n!==this.version&&(this.#e=[...this.byId.values()].sort((t,n)=>t.order<n.order?-1:t.order>n.order?1:0),this.#n=this.
version),this.#e}};function Vc(e,t){let n=e?.order??t.id.replace(/\d+/g,u=>u.padStart(12,"0")).toLowerCase(),s=e&&e.node===t.node&&e.since===t.since?e.former:e,
l={...t,order:n,...s&&{former:s}},a=l;for(let u=0;a&&u<Hc;u++)a=a.former;return a&&delete a.former,l}function wr(e,t){return e.from===t&&e.node!==t}function Sr(e){
return e.kind==="child-started"||e.kind==="child-ended"}function Si(e,t){return{time:Date.parse(e)/1e3,nodes:new Map(t)}}function ki(e,t,n,o){let[s,l]=[e,t].map(
a=>{let u=a?.nodes.find(p=>p.name===n),f=u?.links?.find(p=>p.peer===o);return f&&{sent:f.sentBytes,seconds:Date.parse(u.reportedAt??a.time)/1e3}});if(!(!s||!l||
l.sent<s.sent||l.seconds<=s.seconds))return(l.sent-s.sent)/(l.seconds-s.seconds)}var vr=class{session;cluster;recent=[];history=[];supervisors=new Map;events=[];connected=!1;problem;#e=new Set;#n=0;#t=!1;#s=0;listen(t){
return this.#e.add(t),()=>this.#e.delete(t)}start(){yi("api/live",{opened:()=>{this.connected=!0,En("api/session").then(t=>this.#o(()=>this.session=t),t=>this.#o(
()=>this.problem=t.message)),En("api/history").then(t=>this.#o(()=>this.#a(t)),()=>{})},message:t=>this.#o(()=>this.#l(t)),failed:t=>this.#o(()=>{this.connected=
!1,this.problem=t})})}now(){return this.cluster?Date.parse(this.cluster.time)+performance.now()-this.#s:Date.now()}get noun(){return this.session?.noun??{one:"c\
hild",many:"children"}}counted(t){return ke(t,this.noun.one,this.noun.many)}node(t){return this.cluster?.nodes.find(n=>n.name===t)}up(){return this.cluster?.nodes.
filter(t=>t.state==="up")??[]}childrenOn(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())s.node===t&&n++;return n}childrenFrom(t){
let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())wr(s,t)&&n++;return n}takenOverSince(t){let n=new Date(t).toISOString(),o=0;for(let{
byId:s}of this.supervisors.values())for(let l of s.values())l.cause==="TAKEN_OVER"&&(l.since??"")>=n&&o++;return o}#l({event:t,data:n}){t==="cluster"?this.#i(JSON.
parse(n)):t==="children"?this.#u(JSON.parse(n)):t==="event"&&this.#c(JSON.parse(n))}#i(t){this.cluster=t,bi(t.nodes.map(o=>o.name)),this.#s=performance.now(),this.#r(
[Si(t.time,t.nodes.flatMap(o=>o.load?[[o.name,o.load]]:[]))]),this.recent.push(t),this.recent.length>Ic&&this.recent.shift();let n=t.supervisors?.map(o=>o.name);
if(n)for(let o of this.supervisors.keys())n.includes(o)||this.supervisors.delete(o)}#a({samples:t}){this.#r(t.map(({time:n,nodes:o})=>Si(n,Object.entries(o))))}#r(t){
let n=new Map([...this.history,...t].map(o=>[o.time,o]));this.history=[...n.values()].sort((o,s)=>o.time-s.time).slice(-Oc)}#u(t){let n=this.supervisors.get(t.supervisor);
n||this.supervisors.set(t.supervisor,n=new br(t.supervisor)),n.change(t)}#c(t){if(t.id<=this.#n&&(this.events=[]),this.#n=t.id,this.events.splice(this.events.findLastIndex(
n=>n.time<=t.time)+1,0,t),this.events.length>Fc){let n=this.events.findIndex(Sr);this.events.splice(Math.max(0,n),1)}}#o(t){t(),!this.#t&&(this.#t=!0,requestAnimationFrame(
()=>{this.#t=!1;for(let n of this.#e)n()}))}},z=new vr;function Bt(){let[,e]=ds(t=>t+1,0);return de(()=>z.listen(()=>e(void 0)),[]),z}function lt(e,t=2e3){let[n,o]=oe({});return de(()=>{if(e===void 0)return;let s,l=!1,
a=async()=>{if(!document.hidden){let u=await Ti(e);if(l)return;o({...u,path:e})}s=setTimeout(a,t)};return a(),()=>{l=!0,clearTimeout(s)}},[e,t]),n.path===e?n:{}}
function xi(e){let[t,n]=ds(l=>l+1,0),[o,s]=oe({});return de(()=>{let l=!1;return Ti(e).then(a=>!l&&s({...a,round:t})),()=>{l=!0}},[e,t]),{...o,busy:o.round!==t,
reload:()=>n(void 0)}}function Ti(e){return En(e).then(t=>({value:t}),t=>({problem:t.message}))}var qc=1e4,Ci=()=>{};function kr(e){Ci(e)}function Mi(){let[e,t]=oe("");return Ci=t,de(()=>{let n=setTimeout(()=>t(""),qc);return()=>clearTimeout(n)},[e]),r("di\
v",{role:"status",class:"said",children:e&&r("p",{children:e})})}function xr(e,t,n){let o={method:"POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(t)};return Ao(`api/actions/${e}${n?"?dry-run=true":""}`,
o,s=>s.json())}var Ei=()=>{};function Re({action:e,label:t=`${e.verb}…`}){return z.session?.role!=="operate"?null:r("button",{type:"button",class:"action",onClick:()=>Ei(e),
children:t})}function Pi(){let[e,t]=oe();return de(()=>{Ei=o=>{kr(""),t(o)}},[]),r(ne,{children:[e&&r(Uc,{action:e,closed:o=>{t(void 0),kr(o)}}),r(Mi,{})]})}function Uc({
action:e,closed:t}){let n=Xe(null),[o,s]=oe(e.choice?.options[0]?.value??""),[l,a]=oe(),[u,f]=oe(),[p,h]=oe(!1),_=Xe(""),b=e.choice?{...e.body,[e.choice.field]:o}:
e.body;return de(()=>n.current.showModal(),[]),de(()=>{let w=!1;return a(void 0),f(void 0),xr(e.name,b,!0).then(k=>!w&&a(k),k=>!w&&f(k.message)),()=>{w=!0}},[o]),
r("dialog",{ref:n,class:"confirmation","aria-labelledby":"action-title",onClose:()=>t(_.current),children:r("form",{method:"dialog",onSubmit:async w=>{w.preventDefault(),
h(!0);try{_.current=`Done: ${(await xr(e.name,b,!1)).text}`,e.done?.(),n.current?.close()}catch(k){f(k.message),h(!1)}},children:[r("h2",{id:"action-title",children:e.
title}),e.choice&&r("label",{children:[e.choice.label,r("select",{value:o,onChange:w=>s(w.currentTarget.value),children:e.choice.options.map(w=>r("option",{value:w.
value,children:w.text},w.value))})]}),r("div",{class:"plan","aria-live":"polite",children:[u&&r("p",{class:"problem",children:u}),!u&&(l?r("p",{children:l.text}):
r("p",{class:"quiet",children:"Asking what would happen…"}))]}),r("div",{class:"buttons",children:[r("button",{type:"button",onClick:()=>n.current.close(),children:"\
Cancel"}),r("button",{type:"submit",class:"danger",disabled:p||!l||u!==void 0,children:p?"Working…":e.verb})]})]})})}function Ro(e,t){return e.state==="up"?e.sees?.includes(t.name):void 0}function Ai(e){let t=e.nodes.filter(n=>e.nodes.some(o=>o!==n&&Ro(o,n)));return t.flatMap(
(n,o)=>t.slice(o+1).filter(s=>Ro(n,s)===!1||Ro(s,n)===!1).map(s=>[n,s]))}var Tr=4;function Li(){let{cluster:e,connected:t,problem:n}=z,o=!t&&n,s=e?.problems??[],l=e&&Wc(e),a=o||l?"critical":s[0]?.severity;return r("div",{class:a?`not\
ice ${a}`:"unseen",role:"status",children:[o&&r("p",{class:"headline",children:["No connection: ",n,".",e&&` You see the state of ${ye(e.time)}.`," Try another \
node's console."]}),!o&&s[0]&&r("p",{class:"headline",children:zc(e,s)}),l&&r("p",{children:l}),s.map(({check:u,reason:f,nodes:p})=>r("p",{children:[r("strong",
{children:[u!=="node"&&`${u} on `,Di(p.map(Z),"other node"),":"]})," ",f,"."]},`${u} ${f}`))]})}function zc({nodes:e},t){let n=e.filter(s=>s.state!=="left").length,
o=e.filter(s=>s.ready).length;return o===0?"Outage: no node in reach is ready, so requests fail.":t.every(({severity:s,check:l})=>s==="info"||l==="zones")?"All \
nodes are ready.":`Degraded: ${o} of ${ke(n,"node")} ready to serve requests.`}function Wc(e){let t=Ai(e).map(([n,o])=>`${Z(n.name)} and ${Z(o.name)}`);return t.
length>0?`A partition: ${Di(t,"other pair")} do not see each other.`:void 0}function Di(e,t){return e.slice(0,Tr).join(", ")+(e.length>Tr?`, and ${ke(e.length-Tr,
t)}`:"")}function Ln({entity:e}){let[t="",...n]=e.split("/");return r("a",{href:gt("entity",{kind:t,id:n.join("/")}),children:ro(e)})}function hs({kind:e="",id:t=""}){let{value:n}=lt("api/entities?bounded=true",5e3),[o,s]=oe(e),[l,a]=oe(t),u=[...new Set([...n?.kinds.map(h=>h.kind)??[],o])].filter(
Boolean),f=o||u[0];return r("form",{class:"entity-search",role:"search",onSubmit:h=>{h.preventDefault(),f&&(location.hash=gt("entity",{kind:f,id:l}))},children:[
r("select",{"aria-label":"Kind",value:f,onChange:h=>s(h.currentTarget.value),children:u.map(h=>r("option",{children:h},h))}),r("input",{type:"search","aria-labe\
l":"Id",placeholder:"Id of an entity",value:l,onInput:h=>a(h.currentTarget.value)}),r("button",{type:"submit",class:"primary",disabled:!f,children:"Find"})]})}function cn({columns:e,numbers:t,rows:n}){let o=t?"number":void 0;return r("table",{children:[r("thead",{children:r("tr",{children:e.map((s,l)=>r("th",{scope:"c\
ol",class:l>0?o:void 0,children:s},s))})}),r("tbody",{children:n.map(([s,...l],a)=>r("tr",{children:[r("th",{scope:"row",children:s}),l.map((u,f)=>r("td",{class:o,
"data-title":e[f+1],children:u},f))]},a))})]})}function $i(){let{value:e,problem:t}=lt("api/application");return r(ne,{children:[r(hs,{}),t&&r("p",{class:"problem",children:t}),e?r(Kc,{...e}):!t&&r("p",{class:"\
quiet",children:"Asking the nodes…"})]})}function Kc({minutes:e,deadLetters:t,requests:n,jobs:o,schedules:s,singletons:l}){let a=`last ${e} minutes`;return r(
ne,{children:[r(No,{title:"Dead letters",note:"by cause",section:t,children:r("ul",{class:"plain entries",children:t.rows.map(u=>r(Bc,{...u},JSON.stringify(u.cause)))})}),
r(No,{title:"Requests",note:a,section:n,empty:"No entity has had a request.",children:r(cn,{numbers:!0,columns:["Request","Count","Errors","Median","p99"],rows:n.
rows.map(Gc)})}),r(No,{title:"Jobs",note:`attempts of the ${a}`,section:o,children:r(cn,{numbers:!0,columns:["Class","Waiting","Longest wait","Running","Attempt\
s","Failures","Median","p99",""],rows:o.rows.map(jc)})}),r(No,{title:"Schedules",section:s,children:r(cn,{columns:["Schedule","Last run","Next run"],rows:s.rows.
map(Yc)})}),r(No,{title:"Singletons",section:{rows:l,missing:[]},children:r(cn,{columns:["Singleton","Node"],rows:l.map(Jc)})})]})}function No({title:e,note:t,section:{
rows:n,missing:o},empty:s,children:l}){return n.length===0&&o.length===0&&!s?null:r("section",{class:"card","aria-label":e,children:[r("h2",{children:[e," ",r("\
small",{class:"quiet",children:t})]}),o.map(a=>r("p",{class:"problem",children:["Incomplete: ",a]},a)),n.length>0?l:o.length===0&&r("p",{class:"quiet",children:s})]})}
function Bc({cause:e,count:t,more:n,latest:o,entity:s}){return r("li",{children:[r("div",{class:"what",children:[r("p",{children:[r("strong",{children:[$o(t,n),
" × ",e.kind]}),": ",e.type," ",An(e.content)]}),r("p",{class:"bad",children:e.error}),r("p",{class:"quiet",children:["The latest at ",ye(o),", for ",r(Ln,{entity:s})]})]}),
r(Re,{action:{name:"retry-cause",verb:"Retry",title:"Retry the dead letters of this cause",body:{...e}}})]})}function Gc({kind:e,request:t,way:n,traffic:o}){return[
r(ne,{children:[r("strong",{children:e})," ",t," ",r("span",{class:"quiet",children:n})]}),...Ri(o)]}function jc({name:e,backlog:t,attempts:n}){let o=t?.paused?
{name:"resume-jobs",verb:"Resume",title:`Resume ${An(e)}`}:{name:"pause-jobs",verb:"Pause",title:`Pause ${An(e)}`};return[r(ne,{children:[r("strong",{title:e,children:An(
e)})," ",t?.paused&&r("span",{class:"bad",children:"paused"})]}),t?$o(t.waiting,t.moreWaiting):"–",t?.waitMillis?et(t.waitMillis):"–",J(t?.running),...n?Ri(
n):["0","0","–","–"],r(Re,{action:{...o,body:{class:e}}})]}function Ri({count:e,errors:t,medianMillis:n,p99Millis:o}){return[J(e),r("span",{class:t>0?"bad":
void 0,children:J(t)}),Pn(n),Pn(o)]}function Yc({name:e,timetable:t,last:n,next:o,problem:s}){return[r(Ni,{name:e,note:t,problem:s}),n?`${ye(n.due)} on ${Z(n.node)}\
, ${n.status}`:"–",ye(o)]}function Jc({name:e,node:t,problem:n}){return[r(Ni,{name:e,problem:n}),t?Z(t):r("span",{class:"bad",children:"none"})]}function Ni({
name:e,note:t,problem:n}){return r(ne,{children:[r("strong",{children:e})," ",r("span",{class:"quiet",children:t}),n&&r("p",{class:"bad",children:n})]})}function gs({title:e,onClose:t,children:n}){let o=Xe(null),s=()=>{o.current.contains(document.activeElement)&&document.querySelector(".list")?.focus(),t()};return de(
()=>{let l=a=>{a.key==="Escape"&&!document.querySelector("dialog[open]")&&s()};return addEventListener("keydown",l),()=>removeEventListener("keydown",l)},[t]),r(
"aside",{ref:o,class:"panel card","aria-label":e,children:[r("header",{children:[r("h2",{children:e}),r("button",{type:"button",class:"close","aria-label":"Clos\
e",onClick:s,children:"✕"})]}),n]})}function Io({node:e,pid:t}){return r("a",{href:gt("processes",{node:e,pid:t}),onClick:n=>n.stopPropagation(),children:t})}function Ii({child:e,supervisor:t}){let n=[];for(let s=e;s;s=s.former)n.push(s);let o=z.events.filter(s=>s.subject===e.id);return r(gs,{title:e.id,onClose:()=>Me(
{child:""}),children:[r("dl",{class:"facts rows",children:[r("div",{children:[r("dt",{children:"Node"}),r("dd",{children:e.node})]}),r("div",{children:[r("dt",{
children:"Since"}),r("dd",{children:ye(e.since)})]}),e.pid&&r("div",{children:[r("dt",{children:"Process"}),r("dd",{children:r(Io,{node:e.node,pid:e.pid})})]})]}),
r("h3",{children:"Where it has been"}),r("ol",{class:"moves",children:n.map(s=>r("li",{class:`fate-${Mt(s)}`,children:[r("strong",{children:Z(s.node)}),", since\
 ",ye(s.since),r("br",{}),so(s)]},`${s.node} ${s.since}`))}),r("p",{class:"quiet",children:"The list begins with the last move before this page was opened."}),o.
length>0&&r(ne,{children:[r("h3",{children:"Events"}),r("ol",{class:"moves",children:o.map(s=>r("li",{children:[ye(s.time),": ",s.text]},s.id))})]}),r(Qc,{child:e,
supervisor:t})]})}function Qc({child:e,supervisor:t}){let n={supervisor:t,child:e.id},o=z.up().filter(l=>l.name!==e.node),s=o.map(l=>({value:l.name,text:l.name}));
return r("div",{class:"buttons",children:[o.length>0&&r(Re,{action:{name:"move",verb:"Move",title:`Move ${e.id}`,body:n,choice:{field:"to",label:"To",options:s}}}),
r(Re,{action:{name:"restart",verb:"Restart",title:`Restart ${e.id}`,body:n}})]})}function Dn(e){let[t,n]=oe(()=>matchMedia(e).matches);return de(()=>{let o=matchMedia(e),s=()=>n(o.matches);return o.addEventListener("change",s),()=>o.removeEventListener(
"change",s)},[e]),t}function _s(e){let[t,n]=oe(e);return de(()=>{let o=setTimeout(()=>n(e),150);return()=>clearTimeout(o)},[e]),t}var ys="(max-width: 44rem)";function lo(){
let e=Xe(null),[t,n]=oe({width:0,height:0});return ps(()=>{let o=e.current,s=()=>n({width:o.clientWidth,height:o.clientHeight}),l=new ResizeObserver(s);return l.
observe(o),s(),()=>l.disconnect()},[]),{ref:e,...t}}var Oi=8,Cr=34,Zc=34,Xc=56;function fn({label:e,kind:t,columns:n,count:o,row:s,sorted:l,onSort:a,selected:u,onSelect:f,branch:p,onShow:h,empty:_}){let b=ai(),g=Dn(
ys)?Xc:Zc,{ref:w,height:k}=lo(),[M,L]=oe(0),[S,A]=oe(-1),T=Math.max(0,Math.min(Math.floor(M/g),o-1)-Oi),j=Math.min(o,Math.ceil((M+k)/g)+Oi),D=Math.min(S,o-1);de(
()=>h?.(T,j),[T,j]);let Y=$=>{let F=Math.max(0,Math.min(o-1,$)),X=w.current;A(F);let V=F*g,Oe=V+g-(X.clientHeight-Cr);V<X.scrollTop?X.scrollTop=V:Oe>X.scrollTop&&
(X.scrollTop=Oe)},K=$=>{let F=D<0?void 0:p?.(D);F?.open===!$&&F.toggle()},ee=()=>{D>=0&&f?.(D)},W=Math.max(1,Math.floor((k-Cr)/g)-1),P={ArrowDown:()=>Y(D+1),ArrowUp:()=>Y(
D-1),PageDown:()=>Y(D+W),PageUp:()=>Y(D-W),Home:()=>Y(0),End:()=>Y(o-1),Enter:ee," ":ee,...p&&{ArrowRight:()=>K(!0),ArrowLeft:()=>K(!1)}},B=$=>{let F=$.ctrlKey||
$.altKey||$.metaKey?void 0:P[$.key];!F||o===0||$.target!==$.currentTarget||($.preventDefault(),F())},R=[];for(let $=T;$<j;$++){let F=p?.($),[X,...V]=s($);R.push(
r("div",{id:`${b}-${$}`,role:"row","aria-rowindex":$+2,"aria-selected":f&&(u?.($)??!1),"aria-level":F?.level,"aria-expanded":F?.open,class:$===D?"row cursor":"r\
ow",style:{height:`${g}px`},onClick:()=>{A($),f?.($)},children:[r("div",{role:"gridcell",class:"cell",children:X}),r("div",{role:"presentation",class:"rest",children:V.
map((Oe,we)=>r("div",{role:"gridcell",class:"cell",children:Oe},we))})]},$))}return r("div",{ref:w,class:`list ${t} ${f?"selectable":""}`,role:p?"treegrid":"gri\
d","aria-label":e,"aria-rowcount":o+1,"aria-activedescendant":D>=T&&D<j?`${b}-${D}`:void 0,tabIndex:0,onKeyDown:B,onScroll:$=>L($.currentTarget.scrollTop),children:[
r("div",{role:"rowgroup",class:"head",style:{height:`${Cr}px`},children:r("div",{role:"row","aria-rowindex":1,class:"row",children:n.map($=>r(ef,{column:$,sorted:l,
onSort:a},$.title))})}),r("div",{role:"rowgroup",class:"body",children:[o===0&&r("div",{role:"row",children:r("div",{role:"gridcell",class:"empty",children:_})}),
r("div",{role:"presentation",style:{height:`${o*g}px`},children:r("div",{role:"presentation",style:{transform:`translateY(${T*g}px)`},children:R})})]})]})}function ef({
column:e,sorted:t,onSort:n}){let o=t!==void 0&&t.by===e.sort,s=t?.down?"descending":"ascending";return r("div",{role:"columnheader",class:"cell","aria-sort":o?s:
void 0,children:e.sort&&n?r("button",{type:"button",class:"sort",onClick:()=>n(e.sort),children:[e.title,r("span",{"aria-hidden":"true",children:o?t.down?" ↓":
" ↑":""})]}):e.title})}function Fi({label:e,children:t,total:n,matches:o,version:s,onPick:l}){let{ref:a,width:u}=lo(),f=Dn("(prefers-color-scheme: dark)"),p=Dn(ys),h=tf(n)-(p?2:0),_=Math.
max(1,Math.floor(u/h)),b=Math.max(1,Math.ceil(t.length/_))*h;de(()=>{let w=a.current.querySelector("canvas"),k=devicePixelRatio;w.width=u*k,w.height=b*k;let M=w.
getContext("2d");M.scale(k,k);let L=getComputedStyle(w),S=Object.fromEntries(Object.keys(un).map(A=>[A,L.getPropertyValue(`--fate-${A}`)]));t.forEach((A,T)=>{M.
fillStyle=S[Mt(A)],M.globalAlpha=o(A)?1:.15,M.fillRect(T%_*h,Math.floor(T/_)*h,h-1,h-1)})},[s,u,b,f]);let g=w=>{let k=Math.min(_-1,Math.floor(w.offsetX/h));return t[Math.
floor(w.offsetY/h)*_+k]};return r("div",{ref:a,class:"map",children:r("canvas",{role:"img","aria-label":e,style:{height:`${b}px`,width:`${u}px`},onMouseMove:w=>{
let k=g(w);w.currentTarget.title=k?`${k.id}: ${so(k)}`:""},onClick:w=>{let k=g(w);k&&l(k)}})})}function tf(e){return e>12e3?4:e>4e3?5:e>800?8:12}function Hi({children:e,matches:t,filter:n,chosen:o}){let s=an(()=>Object.groupBy(nf(e.all()),a=>a.node),[e,e.version]),l=[...new Set([...z.up().map(a=>a.name),
...Object.keys(s)])].sort();return r("div",{class:"maps",children:l.map(a=>{let u=s[a]??[];return r("section",{class:o===a?"chosen":"",children:[r("h2",{children:r(
"button",{type:"button","aria-pressed":o===a,title:a,onClick:()=>Me({node:o===a?"":a}),children:[Z(a)," ",r("span",{class:"quiet",children:J(u.length)})]})}),r(
Fi,{label:`${z.counted(u.length)} on ${Z(a)}: ${of(u)}`,children:u,total:e.byId.size,matches:t,version:`${e.version} ${n}`,onPick:f=>Me({child:f.id})})]},a)})})}
function nf(e){let t=Object.groupBy(e,Mt);return Do.flatMap(n=>t[n]??[])}function of(e){let t=Object.groupBy(e,Mt);return Do.flatMap(n=>t[n]?`${J(t[n].length)} ${un[n]}`:
[]).join(", ")}function dn({what:e,value:t,onChange:n}){return r("input",{type:"search","aria-label":e,placeholder:e,value:t,onInput:o=>{n(o.currentTarget.value),Me({search:o.
currentTarget.value})}})}var sf=[{title:"Node",sort:"node"},{title:"Since",sort:"since"},{title:"Why there",sort:"why"}];function qi({params:e}){let{supervisors:t,cluster:n}=Bt(),o=n?.supervisors?.
map(a=>a.name)??[...t.keys()],s=e.get("supervisor")??o[0],l=s===void 0?void 0:t.get(s);return r(ne,{children:[o.length>1&&r("label",{class:"field",children:["Su\
pervisor",r("select",{value:s,onChange:a=>Me({supervisor:a.currentTarget.value,child:""}),children:o.map(a=>r("option",{children:a},a))})]}),l?r(rf,{children:l,
params:e},s):r("p",{class:"quiet",children:n&&o.length===0?"No distributed supervisor runs here.":`Waiting for the ${z.noun.many}…`})]})}function rf({children:e,
params:t}){let[n,o]=oe(t.get("search")??""),[s,l,a]=["node","from","why"].map(k=>t.get(k)??""),u=t.get("sort")??"id",f=t.get("down")==="yes",p=JSON.stringify([n,
s,l,a]),h=n.toLowerCase(),_=k=>(!s||k.node===s)&&(!l||wr(k,l))&&(!a||Mt(k)===a)&&(!h||k.id.toLowerCase().includes(h)),b=an(()=>lf(e.all().filter(_),u,f),[e.version,
p,u,f]),g=z.counted(e.byId.size),w=e.byId.get(t.get("child")??"");return r("div",{class:`split ${w?"open":""}`,children:[r("div",{class:"main",children:[r("div",
{class:"filters",children:[r(dn,{what:`Search for a ${z.noun.one}`,value:n,onChange:o}),r(uf,{children:e,chosen:a})]}),r(Hi,{children:e,matches:_,filter:p,chosen:s}),
r("div",{class:"found",children:[r("p",{role:"status",children:b.length===e.byId.size?g:`${J(b.length)} of ${g}`}),s&&r(Vi,{name:"node",text:`on ${Z(s)}`}),l&&r(
Vi,{name:"from",text:`from ${Z(l)}`})]}),r(fn,{label:Nt(z.noun.many),kind:"children",columns:[{title:Nt(z.noun.one),sort:"id"},...sf],count:b.length,row:k=>af(b[k]),
sorted:{by:u,down:f},onSort:k=>Me({sort:k,down:k===u&&!f?"yes":""}),selected:k=>b[k]===w,onSelect:k=>Me({child:b[k].id}),empty:`No ${z.noun.one} matches.`})]}),
w&&r(Ii,{child:w,supervisor:e.supervisor})]})}function lf(e,t,n){if(t!=="id"){let o=s=>t==="why"?un[Mt(s)]:s[t]??"";e.sort((s,l)=>o(s)<o(l)?-1:o(s)>o(l)?1:0)}return n?
e.reverse():e}function af(e){return[e.id,r("span",{title:e.node,children:Z(e.node)}),ye(e.since),r("span",{class:`why fate-${Mt(e)}`,children:so(e)})]}function uf({
children:e,chosen:t}){let n=an(()=>Object.groupBy(e.byId.values(),Mt),[e.version]);return r("div",{class:"fates",role:"group","aria-label":"Why they run there",
children:Do.filter(o=>n[o]||o===t).map(o=>r("button",{type:"button",class:`chip fate-${o}`,"aria-pressed":t===o,onClick:()=>Me({why:t===o?"":o}),children:[un[o],
" ",J(n[o]?.length??0)]},o))})}function Vi({name:e,text:t}){return r("button",{type:"button",class:"chip","aria-label":`${t}: remove this filter`,onClick:()=>Me(
{[e]:""}),children:[t," ✕"]})}var cf="uplot",ff="u-hz",df="u-vt",pf="u-title",mf="u-wrap",hf="u-under",gf="u-over",_f="u-axis",Nn="u-off",yf="u-select",bf="u-cursor-x",vf="u-cursor-y",wf="u-\
cursor-pt",Sf="u-legend",kf="u-live",xf="u-inline",Tf="u-series",Cf="u-marker",Ui="u-label",Mf="u-value",Fo="width",Ho="height";var zi="bottom",io="left",Mr="right",Wr="#000",Wi=Wr+"0",Er="mousemove",Ki="mousedown",Pr="mouseup",Bi="mouseenter",Gi="mouseleave",ji="dblclick",Ef="resize",Pf="\
scroll",Yi="change",ks="dppxchange",Kr="--",ho=typeof window<"u",Rr=ho?document:null,uo=ho?window:null,Af=ho?navigator:null,pe,bs;function Nr(){let e=devicePixelRatio;
pe!=e&&(pe=e,bs&&Or(Yi,bs,Nr),bs=matchMedia(`(min-resolution: ${pe-.001}dppx) and (max-resolution: ${pe+.001}dppx)`),In(Yi,bs,Nr),uo.dispatchEvent(new CustomEvent(
ks)))}function _t(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Ir(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function Ee(e,t,n){
e.style[t]=n+"px"}function It(e,t,n,o){let s=Rr.createElement(e);return t!=null&&_t(s,t),n?.insertBefore(s,o),s}function Et(e,t){return It("div",e,t)}var Ji=new WeakMap;
function Gt(e,t,n,o,s){let l="translate("+t+"px,"+n+"px)",a=Ji.get(e);l!=a&&(e.style.transform=l,Ji.set(e,l),t<0||n<0||t>o||n>s?_t(e,Nn):Ir(e,Nn))}var Qi=new WeakMap;
function Zi(e,t,n){let o=t+n,s=Qi.get(e);o!=s&&(Qi.set(e,o),e.style.background=t,e.style.borderColor=n)}var Xi=new WeakMap;function ea(e,t,n,o){let s=t+""+n,l=Xi.
get(e);s!=l&&(Xi.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Br={passive:!0},Lf={...Br,
capture:!0};function In(e,t,n,o){t.addEventListener(e,n,o?Lf:Br)}function Or(e,t,n,o){t.removeEventListener(e,n,Br)}ho&&Nr();function Ot(e,t,n,o){let s;n=n||0,o=
o||t.length-1;let l=o<=2147483647;for(;o-n>1;)s=l?n+o>>1:yt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Ea(e){return(n,o,s)=>{let l=-1,a=-1;for(let u=o;u<=
s;u++)if(e(n[u])){l=u;break}for(let u=s;u>=o;u--)if(e(n[u])){a=u;break}return[l,a]}}var Pa=e=>e!=null,Aa=e=>e!=null&&e>0,Cs=Ea(Pa),Df=Ea(Aa);function $f(e,t,n,o=0,s=!1){
let l=s?Df:Cs,a=s?Aa:Pa;[t,n]=l(e,t,n);let u=e[t],f=e[t];if(t>-1)if(o==1)u=e[t],f=e[n];else if(o==-1)u=e[n],f=e[t];else for(let p=t;p<=n;p++){let h=e[p];a(h)&&(h<
u?u=h:h>f&&(f=h))}return[u??be,f??-be]}function Ms(e,t,n,o){let s=oa(e),l=oa(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Zt:La,u=s==1?yt:Pt,f=l==1?Pt:yt,
p=u(a(qe(e))),h=f(a(qe(t))),_=co(n,p),b=co(n,h);return n==10&&(p<0&&(_=ve(_,-p)),h<0&&(b=ve(b,-h))),o||n==2?(e=_*s,t=b*l):(e=Na(e,_),t=Es(t,b)),[e,t]}function Gr(e,t,n,o){
let s=Ms(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var jr=.1,ta={mode:3,pad:jr},qo={pad:0,soft:null,mode:0},Rf={min:qo,max:qo};function xs(e,t,n,o){return Ps(
n)?na(e,t,n):(qo.pad=n,qo.soft=o?0:null,qo.mode=o?3:0,na(e,t,Rf))}function ue(e,t){return e??t}function Nf(e,t,n){for(t=ue(t,0),n=ue(n,e.length-1);t<=n;){if(e[t]!=
null)return!0;t++}return!1}function na(e,t,n){let o=n.min,s=n.max,l=ue(o.pad,0),a=ue(s.pad,0),u=ue(o.hard,-be),f=ue(s.hard,be),p=ue(o.soft,be),h=ue(s.soft,-be),
_=ue(o.mode,0),b=ue(s.mode,0),g=t-e,w=Zt(g),k=it(qe(e),qe(t)),M=Zt(k),L=qe(M-w);(g<1e-24||L>10)&&(g=0,(e==0||t==0)&&(g=1e-24,_==2&&p!=be&&(l=0),b==2&&h!=-be&&(a=
0)));let S=g||k||1e3,A=Zt(S),T=co(10,yt(A)),j=S*(g==0?e==0?.1:1:l),D=ve(Na(e-j,T/10),24),Y=e>=p&&(_==1||_==3&&D<=p||_==2&&D>=p)?p:be,K=it(u,D<Y&&e>=Y?Y:Ft(Y,D)),
ee=S*(g==0?t==0?.1:1:a),W=ve(Es(t+ee,T/10),24),P=t<=h&&(b==1||b==3&&W>=h||b==2&&W<=h)?h:-be,B=Ft(f,W>P&&t<=P?P:it(P,W));return K==B&&K==0&&(B=100),[K,B]}var If=new Intl.
NumberFormat(ho?Af.language:"en-US"),Yr=e=>If.format(e),bt=Math,Ss=bt.PI,qe=bt.abs,yt=bt.floor,Ve=bt.round,Pt=bt.ceil,Ft=bt.min,it=bt.max,co=bt.pow,oa=bt.sign,Zt=bt.
log10,La=bt.log2,Of=(e,t=1)=>bt.sinh(e)*t,Ar=(e,t=1)=>bt.asinh(e/t),be=1/0;function sa(e){return(Zt((e^e>>31)-(e>>31))|0)+1}function Fr(e,t,n){return Ft(it(e,t),
n)}function Da(e){return typeof e=="function"}function le(e){return Da(e)?e:()=>e}var Ff=()=>{},$a=e=>e,Ra=(e,t)=>t,Hf=e=>null,ra=e=>!0,la=(e,t)=>e==t,Vf=/\.\d*?(?=9{6,}|0{6,})/gm,
On=e=>{if(Oa(e)||mn.has(e))return e;let t=`${e}`,n=t.match(Vf);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,l]=t.split("e");return+`${On(
s)}e${l}`}return ve(e,o)};function $n(e,t){return On(ve(On(e/t))*t)}function Es(e,t){return On(Pt(On(e/t))*t)}function Na(e,t){return On(yt(On(e/t))*t)}function ve(e,t=0){
if(Oa(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return Ve(o)/n}var mn=new Map;function Ia(e){return((""+e).split(".")[1]||"").length}function zo(e,t,n,o){
let s=[],l=o.map(Ia);for(let a=t;a<n;a++){let u=qe(a),f=ve(co(e,a),u);for(let p=0;p<o.length;p++){let h=e==10?+`${o[p]}e${a}`:o[p]*f,_=(a>=0?0:u)+(a>=l[p]?0:l[p]),
b=e==10?h:ve(h,_);s.push(b),mn.set(b,_)}}return s}var Uo={},Jr=[],fo=[null,null],pn=Array.isArray,Oa=Number.isInteger,qf=e=>e===void 0;function ia(e){return typeof e==
"string"}function Ps(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null||n==Object}return t}function Uf(e){return e!=null&&typeof e=="object"}var zf=Object.getPrototypeOf(
Uint8Array),Fa="__proto__";function po(e,t=Ps){let n;if(pn(e)){let o=e.find(s=>s!=null);if(pn(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=po(e[s],
t)}else n=e.slice()}else if(e instanceof zf)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Fa&&(n[o]=po(e[o],t))}else n=e;return n}function Ie(e){let t=arguments;
for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Fa&&(Ps(e[s])?Ie(e[s],po(o[s])):e[s]=po(o[s]))}return e}var Wf=0,Kf=1,Bf=2;function Gf(e,t,n){for(let o=0,
s,l=-1;o<t.length;o++){let a=t[o];if(a>l){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[l=s++]=null}}}function jf(e,t){if(Qf(e)){let a=e[0].
slice();for(let u=1;u<e.length;u++)a.push(...e[u].slice(1));return Zf(a[0])||(a=Jf(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let f=e[a][0],p=f.length;for(let h=0;h<
p;h++)n.add(f[h])}let o=[Array.from(n).sort((a,u)=>a-u)],s=o[0].length,l=new Map;for(let a=0;a<s;a++)l.set(o[0][a],a);for(let a=0;a<e.length;a++){let u=e[a],f=u[0];
for(let p=1;p<u.length;p++){let h=u[p],_=Array(s).fill(void 0),b=t?t[a][p]:Kf,g=[];for(let w=0;w<h.length;w++){let k=h[w],M=l.get(f[w]);k===null?b!=Wf&&(_[M]=k,
b==Bf&&g.push(M)):_[M]=k}Gf(_,g,s),o.push(_)}}return o}var Yf=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Jf(e){let t=e[0],n=t.
length,o=Array(n);for(let l=0;l<o.length;l++)o[l]=l;o.sort((l,a)=>t[l]-t[a]);let s=[];for(let l=0;l<e.length;l++){let a=e[l],u=Array(n);for(let f=0;f<n;f++)u[f]=
a[o[f]];s.push(u)}return s}function Qf(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let l=0;l<n;l++)
if(s[l]!=t[l])return!1}}return!0}function Zf(e,t=100){let n=e.length;if(n<=1)return!0;let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=
o)return!0;let l=it(1,yt((s-o+1)/t));for(let a=e[o],u=o+l;u<=s;u+=l){let f=e[u];if(f!=null){if(f<=a)return!1;a=f}}return!0}var Ha=["January","February","March",
"April","May","June","July","August","September","October","November","December"],Va=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function qa(e){
return e.slice(0,3)}var Xf=Va.map(qa),ed=Ha.map(qa),td={MMMM:Ha,MMM:ed,WWWW:Va,WWW:Xf};function Oo(e){return(e<10?"0":"")+e}function nd(e){return(e<10?"00":e<100?
"0":"")+e}var od={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Oo(e.getMonth()+
1),M:e=>e.getMonth()+1,DD:e=>Oo(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Oo(e.getHours()),H:e=>e.getHours(),
h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Oo(e.
getMinutes()),m:e=>e.getMinutes(),ss:e=>Oo(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>nd(e.getMilliseconds())};function Qr(e,t){t=t||td;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?od[s[1]]:s[0]);return l=>{let a="";for(let u=0;u<n.length;u++)a+=typeof n[u]=="string"?n[u]:n[u](l,t);return a}}var sd=new Intl.
DateTimeFormat().resolvedOptions().timeZone;function rd(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==sd?n=e:(n=new Date(
e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Ua=e=>e%1==0,Ts=[1,2,2.5,5],ld=zo(10,-32,0,Ts),za=zo(10,0,32,Ts),id=za.filter(
Ua),Rn=ld.concat(za),Zr=`
`,Wa="{YYYY}",aa=Zr+Wa,Ka="{M}/{D}",Vo=Zr+Ka,vs=Vo+"/{YY}",Ba="{aa}",ad="{h}:{mm}",ao=ad+Ba,ua=Zr+ao,ca=":{ss}",he=null;function Ga(e){let t=e*1e3,n=t*60,o=n*60,
s=o*24,l=s*30,a=s*365,f=(e==1?zo(10,0,3,Ts).filter(Ua):zo(10,-3,0,Ts)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*
4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,l,l*2,l*3,l*4,l*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),p=[[a,Wa,he,he,he,he,he,he,1],[s*28,"{MMM}",aa,he,he,he,he,he,1],[s,Ka,aa,he,
he,he,he,he,1],[o,"{h}"+Ba,vs,he,Vo,he,he,he,1],[n,ao,vs,he,Vo,he,he,he,1],[t,ca,vs+" "+ao,he,Vo+" "+ao,he,ua,he,1],[e,ca+".{fff}",vs+" "+ao,he,Vo+" "+ao,he,ua,
he,1]];function h(_){return(b,g,w,k,M,L)=>{let S=[],A=M>=a,T=M>=l&&M<a,j=_(w),D=ve(j*e,3),Y=Lr(j.getFullYear(),A?0:j.getMonth(),T||A?1:j.getDate()),K=ve(Y*e,3);
if(T||A){let ee=T?M/l:0,W=A?M/a:0,P=D==K?D:ve(Lr(Y.getFullYear()+W,Y.getMonth()+ee,1)*e,3),B=new Date(Ve(P/e)),R=B.getFullYear(),$=B.getMonth();for(let F=0;P<=k;F++){
let X=Lr(R+W*F,$+ee*F,1),V=X-_(ve(X*e,3));P=ve((+X+V)*e,3),P<=k&&S.push(P)}}else{let ee=M>=s?s:M,W=yt(w)-yt(D),P=K+W+Es(D-K,ee);S.push(P);let B=_(P),R=B.getHours()+
B.getMinutes()/n+B.getSeconds()/o,$=M/o,F=b.axes[g]._space,X=L/F;for(;P=ve(P+M,e==1?0:3),!(P>k);)if($>1){let V=yt(ve(R+$,6))%24,ie=_(P).getHours()-V;ie>1&&(ie=-1),
P-=ie*o,R=(R+$)%24;let ge=S[S.length-1];ve((P-ge)/M,3)*X>=.7&&S.push(P)}else S.push(P)}return S}}return[f,p,h]}var[ud,cd,fd]=Ga(1),[dd,pd,md]=Ga(.001);zo(2,-53,
53,[1]);function fa(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function da(e,t){return(n,o,s,l,a)=>{let u=t.find(w=>a>=
w[0])||t[t.length-1],f,p,h,_,b,g;return o.map(w=>{let k=e(w),M=k.getFullYear(),L=k.getMonth(),S=k.getDate(),A=k.getHours(),T=k.getMinutes(),j=k.getSeconds(),D=M!=
f&&u[2]||L!=p&&u[3]||S!=h&&u[4]||A!=_&&u[5]||T!=b&&u[6]||j!=g&&u[7]||u[1];return f=M,p=L,h=S,_=A,b=T,g=j,D(k)})}}function hd(e,t){let n=Qr(t);return(o,s,l,a,u)=>s.
map(f=>n(e(f)))}function Lr(e,t,n){return new Date(e,t,n)}function pa(e,t){return t(e)}var gd="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function ma(e,t){return(n,o,s,l)=>l==
null?Kr:t(e(o))}function _d(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,t):null}function yd(e,t){return e.series[t].fill(
e,t)}var bd={show:!0,live:!0,isolate:!1,mount:Ff,markers:{show:!0,width:2,stroke:_d,fill:yd,dash:"solid"},idx:null,idxs:null,values:[]};function vd(e,t){let n=e.
cursor.points,o=Et(),s=n.size(e,t);Ee(o,Fo,s),Ee(o,Ho,s);let l=s/-2;Ee(o,"marginLeft",l),Ee(o,"marginTop",l);let a=n.width(e,t,s);return a&&Ee(o,"borderWidth",a),
o}function wd(e,t){let n=e.series[t].points;return n._fill||n._stroke}function Sd(e,t){let n=e.series[t].points;return n._stroke||n._fill}function kd(e,t){return e.
series[t].points.size}var Dr=[0,0];function xd(e,t,n){return Dr[0]=t,Dr[1]=n,Dr}function ws(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function $r(e,t,n,o=!0){
return s=>{(!o||s.target==t)&&n(s)}}var Td={show:!0,x:!0,y:!0,lock:!1,move:xd,points:{one:!1,show:vd,size:kd,width:0,stroke:Sd,fill:wd},bind:{mousedown:ws,mouseup:ws,
click:ws,dblclick:ws,mousemove:$r,mouseleave:$r,mouseenter:$r},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},
_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},ja={
show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Xr=Ie({},ja,{filter:Ra}),Ya=Ie({},Xr,{size:10}),Ja=Ie({},ja,{show:!1}),el='12px system-ui, -apple-system, "Segoe UI",\
 Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Qa="bold "+el,Za=1.5,ha={
show:!0,scale:"x",stroke:Wr,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Qa,side:2,grid:Xr,ticks:Ya,border:Ja,font:el,lineGap:Za,rotate:0},
Cd="Value",Md="Time",ga={show:!0,scale:"x",auto:!1,sorted:1,min:be,max:-be,idxs:[]};function Ed(e,t,n,o,s){return t.map(l=>l==null?"":Yr(l))}function Pd(e,t,n,o,s,l,a){
let u=[],f=mn.get(s)||0;n=a?n:ve(Es(n,s),f);for(let p=n;p<=o;p=ve(p+s,f))u.push(Object.is(p,-0)?0:p);return u}function Hr(e,t,n,o,s,l,a){let u=[],f=e.scales[e.axes[t].
scale].log,p=f==10?Zt:La,h=yt(p(n));s=co(f,h),f==10&&(s=Rn[Ot(s,Rn)]);let _=n,b=s*f;f==10&&(b=Rn[Ot(b,Rn)]);do u.push(_),_=_+s,f==10&&!mn.has(_)&&(_=ve(_,mn.get(
s))),_>=b&&(s=_,b=s*f,f==10&&(b=Rn[Ot(b,Rn)]));while(_<=o);return u}function Ad(e,t,n,o,s,l,a){let f=e.scales[e.axes[t].scale].asinh,p=o>f?Hr(e,t,it(f,n),o,s):[
f],h=o>=0&&n<=0?[0]:[];return(n<-f?Hr(e,t,it(f,-o),-n,s):[f]).reverse().map(b=>-b).concat(h,p)}var Xa=/./,Ld=/[12357]/,Dd=/[125]/,_a=/1/,Vr=(e,t,n,o)=>e.map((s,l)=>t==
4&&s==0||l%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function $d(e,t,n,o,s){let l=e.axes[n],a=l.scale,u=e.scales[a],f=e.valToPos,p=l._space,h=f(10,a),_=f(
9,a)-h>=p?Xa:f(7,a)-h>=p?Ld:f(5,a)-h>=p?Dd:_a;if(_==_a){let b=qe(f(1,a)-h);if(b<p)return Vr(t.slice().reverse(),u.distr,_,Pt(p/b)).reverse()}return Vr(t,u.distr,
_,1)}function Rd(e,t,n,o,s){let l=e.axes[n],a=l.scale,u=l._space,f=e.valToPos,p=qe(f(1,a)-f(2,a));return p<u?Vr(t.slice().reverse(),3,Xa,Pt(u/p)).reverse():t}function Nd(e,t,n,o){
return o==null?Kr:t==null?"":Yr(t)}var ya={show:!0,scale:"y",stroke:Wr,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Qa,side:3,grid:Xr,ticks:Ya,
border:Ja,font:el,lineGap:Za,rotate:0};function Id(e,t){let n=3+(e||1)*2;return ve(n*t,3)}function Od(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],l=e.valToPos(
s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),u=qe(a-l),f=e.series[t],p=u/(f.points.space*pe);return o[1]-o[0]<=p}var ba={scale:null,auto:!0,sorted:0,min:be,max:-be},
eu=(e,t,n,o,s)=>s,va={show:!0,auto:!0,sorted:0,gaps:eu,alpha:1,facets:[Ie({},ba,{scale:"x"}),Ie({},ba,{scale:"y"})]},wa={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:eu,alpha:1,points:{show:Od,filter:null},values:null,min:be,max:-be,idxs:[],path:null,clip:null};function Fd(e,t,n,o,s){return n/10}var tu={time:!0,auto:!0,
distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},Hd=Ie({},tu,{time:!1,ori:1}),Sa={};function nu(e,t){let n=Sa[e];return n||(n={key:e,plots:[],sub(o){n.plots.
push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,l,a,u,f,p){for(let h=0;h<n.plots.length;h++)n.plots[h]!=s&&n.plots[h].pub(o,s,l,a,u,f,p)}},e!=null&&(Sa[e]=
n)),n}var mo=1,qr=2;function Fn(e,t,n){let o=e.mode,s=e.series[t],l=o==2?e._data[t]:e._data,a=e.scales,u=e.bbox,f=l[0],p=o==2?l[1]:l[t],h=o==2?a[s.facets[0].scale]:
a[e.series[0].scale],_=o==2?a[s.facets[1].scale]:a[s.scale],b=u.left,g=u.top,w=u.width,k=u.height,M=e.valToPosH,L=e.valToPosV;return h.ori==0?n(s,f,p,h,_,M,L,b,
g,w,k,Ls,go,$s,su,lu):n(s,f,p,h,_,L,M,g,b,k,w,Ds,_o,ol,ru,iu)}function tl(e,t){let n=0,o=0,s=ue(e.bands,Jr);for(let l=0;l<s.length;l++){let a=s[l];a.series[0]==
t?n=a.dir:a.series[1]==t&&(a.dir==1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Vd(e,t,n,o,s){let l=e.mode,a=e.series[t],u=l==2?a.facets[1].scale:a.scale,
f=e.scales[u];return s==-1?f.min:s==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function Xt(e,t,n,o,s,l){return Fn(e,t,(a,u,f,p,h,_,b,g,w,k,M)=>{let L=a.pxRound,S=p.
dir*(p.ori==0?1:-1),A=p.ori==0?go:_o,T,j;S==1?(T=n,j=o):(T=o,j=n);let D=L(_(u[T],p,k,g)),Y=L(b(f[T],h,M,w)),K=L(_(u[j],p,k,g)),ee=L(b(l==1?h.max:h.min,h,M,w)),W=new Path2D(
s);return A(W,K,ee),A(W,D,ee),A(W,D,Y),W})}function As(e,t,n,o,s,l){let a=null;if(e.length>0){a=new Path2D;let u=t==0?$s:ol,f=n;for(let _=0;_<e.length;_++){let b=e[_];
if(b[1]>b[0]){let g=b[0]-f;g>0&&u(a,f,o,g,o+l),f=b[1]}}let p=n+s-f,h=10;p>0&&u(a,f,o-h/2,p,o+l+h)}return a}function qd(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=
n:e.push([t,n])}function nl(e,t,n,o,s,l,a){let u=[],f=e.length;for(let p=s==1?n:o;p>=n&&p<=o;p+=s)if(t[p]===null){let _=p,b=p;if(s==1)for(;++p<=o&&t[p]===null;)
b=p;else for(;--p>=n&&t[p]===null;)b=p;let g=l(e[_]),w=b==_?g:l(e[b]),k=_-s;g=a<=0&&k>=0&&k<f?l(e[k]):g;let L=b+s;w=a>=0&&L>=0&&L<f?l(e[L]):w,w>=g&&u.push([g,w])}
return u}function ka(e){return e==0?$a:e==1?Ve:t=>$n(t,e)}function ou(e){let t=e==0?Ls:Ds,n=e==0?(s,l,a,u,f,p)=>{s.arcTo(l,a,u,f,p)}:(s,l,a,u,f,p)=>{s.arcTo(a,l,
f,u,p)},o=e==0?(s,l,a,u,f)=>{s.rect(l,a,u,f)}:(s,l,a,u,f)=>{s.rect(a,l,f,u)};return(s,l,a,u,f,p=0,h=0)=>{p==0&&h==0?o(s,l,a,u,f):(p=Ft(p,u/2,f/2),h=Ft(h,u/2,f/2),
t(s,l+p,a),n(s,l+u,a,l+u,a+f,p),n(s,l+u,a+f,l,a+f,h),n(s,l,a+f,l,a,h),n(s,l,a,l+u,a,p),s.closePath())}}var Ls=(e,t,n)=>{e.moveTo(t,n)},Ds=(e,t,n)=>{e.moveTo(n,t)},
go=(e,t,n)=>{e.lineTo(t,n)},_o=(e,t,n)=>{e.lineTo(n,t)},$s=ou(0),ol=ou(1),su=(e,t,n,o,s,l)=>{e.arc(t,n,o,s,l)},ru=(e,t,n,o,s,l)=>{e.arc(n,t,o,s,l)},lu=(e,t,n,o,s,l,a)=>{
e.bezierCurveTo(t,n,o,s,l,a)},iu=(e,t,n,o,s,l,a)=>{e.bezierCurveTo(n,t,s,o,a,l)};function au(e){return(t,n,o,s,l)=>Fn(t,n,(a,u,f,p,h,_,b,g,w,k,M)=>{let{pxRound:L,
points:S}=a,A,T;p.ori==0?(A=Ls,T=su):(A=Ds,T=ru);let j=ve(S.width*pe,3),D=(S.size-S.width)/2*pe,Y=ve(D*2,3),K=new Path2D,ee=new Path2D,{left:W,top:P,width:B,height:R}=t.
bbox;$s(ee,W-Y,P-Y,B+Y*2,R+Y*2);let $=F=>{if(f[F]!=null){let X=L(_(u[F],p,k,g)),V=L(b(f[F],h,M,w));A(K,X+D,V),T(K,X,V,D,0,Ss*2)}};if(l)l.forEach($);else for(let F=o;F<=
s;F++)$(F);return{stroke:j>0?K:null,fill:K,clip:ee,flags:mo|qr}})}function uu(e){return(t,n,o,s,l,a)=>{o!=s&&(l!=o&&a!=o&&e(t,n,o),l!=s&&a!=s&&e(t,n,s),e(t,n,a))}}
var Ud=uu(go),zd=uu(_o);function cu(e){let t=ue(e?.alignGaps,0);return(n,o,s,l)=>Fn(n,o,(a,u,f,p,h,_,b,g,w,k,M)=>{[s,l]=Cs(f,s,l);let L=a.pxRound,S=R=>L(_(R,p,k,
g)),A=R=>L(b(R,h,M,w)),T,j;p.ori==0?(T=go,j=Ud):(T=_o,j=zd);let D=p.dir*(p.ori==0?1:-1),Y={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:mo},K=Y.
stroke,ee=!1;if(l-s>=k*4){let R=q=>n.posToVal(q,p.key,!0),$=null,F=null,X,V,Oe,we=S(u[D==1?s:l]),ie=S(u[s]),ge=S(u[l]),se=R(D==1?ie+1:ge-1);for(let q=D==1?s:l;q>=
s&&q<=l;q+=D){let Fe=u[q],Pe=(D==1?Fe<se:Fe>se)?we:S(Fe),me=f[q];Pe==we?me!=null?(V=me,$==null?(T(K,Pe,A(V)),X=$=F=V):V<$?$=V:V>F&&(F=V)):me===null&&(ee=!0):($!=
null&&j(K,we,A($),A(F),A(X),A(V)),me!=null?(V=me,T(K,Pe,A(V)),$=F=X=V):($=F=null,me===null&&(ee=!0)),we=Pe,se=R(we+D))}$!=null&&$!=F&&Oe!=we&&j(K,we,A($),A(F),A(
X),A(V))}else for(let R=D==1?s:l;R>=s&&R<=l;R+=D){let $=f[R];$===null?ee=!0:$!=null&&T(K,S(u[R]),A($))}let[P,B]=tl(n,o);if(a.fill!=null||P!=0){let R=Y.fill=new Path2D(
K),$=a.fillTo(n,o,a.min,a.max,P),F=A($),X=S(u[s]),V=S(u[l]);D==-1&&([V,X]=[X,V]),T(R,V,F),T(R,X,F)}if(!a.spanGaps){let R=[];ee&&R.push(...nl(u,f,s,l,D,S,t)),Y.gaps=
R=a.gaps(n,o,s,l,R),Y.clip=As(R,p.ori,g,w,k,M)}return B!=0&&(Y.band=B==2?[Xt(n,o,s,l,K,-1),Xt(n,o,s,l,K,1)]:Xt(n,o,s,l,K,B)),Y})}function Wd(e){let t=ue(e.align,
1),n=ue(e.ascDesc,!1),o=ue(e.alignGaps,0),s=ue(e.extend,!1);return(l,a,u,f)=>Fn(l,a,(p,h,_,b,g,w,k,M,L,S,A)=>{[u,f]=Cs(_,u,f);let T=p.pxRound,{left:j,width:D}=l.
bbox,Y=ie=>T(w(ie,b,S,M)),K=ie=>T(k(ie,g,A,L)),ee=b.ori==0?go:_o,W={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:mo},P=W.stroke,B=b.dir*(b.ori==
0?1:-1),R=K(_[B==1?u:f]),$=Y(h[B==1?u:f]),F=$,X=$;s&&t==-1&&(X=j,ee(P,X,R)),ee(P,$,R);for(let ie=B==1?u:f;ie>=u&&ie<=f;ie+=B){let ge=_[ie];if(ge==null)continue;
let se=Y(h[ie]),q=K(ge);t==1?ee(P,se,R):ee(P,F,q),ee(P,se,q),R=q,F=se}let V=F;s&&t==1&&(V=j+D,ee(P,V,R));let[Oe,we]=tl(l,a);if(p.fill!=null||Oe!=0){let ie=W.fill=
new Path2D(P),ge=p.fillTo(l,a,p.min,p.max,Oe),se=K(ge);ee(ie,V,se),ee(ie,X,se)}if(!p.spanGaps){let ie=[];ie.push(...nl(h,_,u,f,B,Y,o));let ge=p.width*pe/2,se=n||
t==1?ge:-ge,q=n||t==-1?-ge:ge;ie.forEach(Fe=>{Fe[0]+=se,Fe[1]+=q}),W.gaps=ie=p.gaps(l,a,u,f,ie),W.clip=As(ie,b.ori,M,L,S,A)}return we!=0&&(W.band=we==2?[Xt(l,a,
u,f,P,-1),Xt(l,a,u,f,P,1)]:Xt(l,a,u,f,P,we)),W})}function xa(e,t,n,o,s,l,a=be){if(e.length>1){let u=null;for(let f=0,p=1/0;f<e.length;f++)if(t[f]!==void 0){if(u!=
null){let h=qe(e[f]-e[u]);h<p&&(p=h,a=qe(n(e[f],o,s,l)-n(e[u],o,s,l)))}u=f}}return a}function Kd(e){e=e||Uo;let t=ue(e.size,[.6,be,1]),n=e.align||0,o=e.gap||0,s=e.
radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let l=le(s),a=1-t[0],u=ue(t[1],be),f=ue(t[2],1),p=ue(e.disp,Uo),h=ue(e.each,g=>{}),{fill:_,stroke:b}=p;return(g,w,k,M)=>Fn(
g,w,(L,S,A,T,j,D,Y,K,ee,W,P)=>{let B=L.pxRound,R=n,$=o*pe,F=u*pe,X=f*pe,V,Oe;T.ori==0?[V,Oe]=l(g,w):[Oe,V]=l(g,w);let we=T.dir*(T.ori==0?1:-1),ie=T.ori==0?$s:ol,
ge=T.ori==0?h:(O,Se,He,Un,_n,Vt,yn)=>{h(O,Se,He,_n,Un,yn,Vt)},se=ue(g.bands,Jr).find(O=>O.series[0]==w),q=se!=null?se.dir:0,Fe=L.fillTo(g,w,L.min,L.max,q),tt=B(
Y(Fe,j,P,ee)),Pe,me,At,ft=W,Le=B(L.width*pe),Ht=!1,Yt=null,vt=null,en=null,Hn=null;_!=null&&(Le==0||b!=null)&&(Ht=!0,Yt=_.values(g,w,k,M),vt=new Map,new Set(Yt).
forEach(O=>{O!=null&&vt.set(O,new Path2D)}),Le>0&&(en=b.values(g,w,k,M),Hn=new Map,new Set(en).forEach(O=>{O!=null&&Hn.set(O,new Path2D)})));let{x0:Vn,size:bo}=p;
if(Vn!=null&&bo!=null){R=1,S=Vn.values(g,w,k,M),Vn.unit==2&&(S=S.map(He=>g.posToVal(K+He*W,T.key,!0)));let O=bo.values(g,w,k,M);bo.unit==2?me=O[0]*W:me=D(O[0],T,
W,K)-D(0,T,W,K),ft=xa(S,A,D,T,W,K,ft),At=ft-me+$}else ft=xa(S,A,D,T,W,K,ft),At=ft*a+$,me=ft-At;At<1&&(At=0),Le>=me/2&&(Le=0),At<5&&(B=$a);let Bo=At>0,hn=ft-At-(Bo?
Le:0);me=B(Fr(hn,X,F)),Pe=(R==0?me/2:R==we?0:me)-R*we*((R==0?$/2:0)+(Bo?Le/2:0));let nt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},qn=Ht?null:
new Path2D,Jt=null;if(se!=null)Jt=g.data[se.series[1]];else{let{y0:O,y1:Se}=p;O!=null&&Se!=null&&(A=Se.values(g,w,k,M),Jt=O.values(g,w,k,M))}let gn=V*me,te=Oe*me;
for(let O=we==1?k:M;O>=k&&O<=M;O+=we){let Se=A[O];if(Se==null)continue;if(Jt!=null){let at=Jt[O]??0;if(Se-at==0)continue;tt=Y(at,j,P,ee)}let He=T.distr!=2||p!=null?
S[O]:O,Un=D(He,T,W,K),_n=Y(ue(Se,Fe),j,P,ee),Vt=B(Un-Pe),yn=B(it(_n,tt)),dt=B(Ft(_n,tt)),wt=yn-dt;if(Se!=null){let at=Se<0?te:gn,Lt=Se<0?gn:te;Ht?(Le>0&&en[O]!=
null&&ie(Hn.get(en[O]),Vt,dt+yt(Le/2),me,it(0,wt-Le),at,Lt),Yt[O]!=null&&ie(vt.get(Yt[O]),Vt,dt+yt(Le/2),me,it(0,wt-Le),at,Lt)):ie(qn,Vt,dt+yt(Le/2),me,it(0,wt-
Le),at,Lt),ge(g,w,O,Vt-Le/2,dt,me+Le,wt)}}return Le>0?nt.stroke=Ht?Hn:qn:Ht||(nt._fill=L.width==0?L._fill:L._stroke??L._fill,nt.width=0),nt.fill=Ht?vt:qn,nt})}function Bd(e,t){
let n=ue(t?.alignGaps,0);return(o,s,l,a)=>Fn(o,s,(u,f,p,h,_,b,g,w,k,M,L)=>{[l,a]=Cs(p,l,a);let S=u.pxRound,A=V=>S(b(V,h,M,w)),T=V=>S(g(V,_,L,k)),j,D,Y;h.ori==0?
(j=Ls,Y=go,D=lu):(j=Ds,Y=_o,D=iu);let K=h.dir*(h.ori==0?1:-1),ee=A(f[K==1?l:a]),W=ee,P=[],B=[];for(let V=K==1?l:a;V>=l&&V<=a;V+=K)if(p[V]!=null){let we=f[V],ie=A(
we);P.push(W=ie),B.push(T(p[V]))}let R={stroke:e(P,B,j,Y,D,S),fill:null,clip:null,band:null,gaps:null,flags:mo},$=R.stroke,[F,X]=tl(o,s);if(u.fill!=null||F!=0){
let V=R.fill=new Path2D($),Oe=u.fillTo(o,s,u.min,u.max,F),we=T(Oe);Y(V,W,we),Y(V,ee,we)}if(!u.spanGaps){let V=[];V.push(...nl(f,p,l,a,K,A,n)),R.gaps=V=u.gaps(o,
s,l,a,V),R.clip=As(V,h.ori,w,k,M,L)}return X!=0&&(R.band=X==2?[Xt(o,s,l,a,$,-1),Xt(o,s,l,a,$,1)]:Xt(o,s,l,a,$,X)),R})}function Gd(e){return Bd(jd,e)}function jd(e,t,n,o,s,l){
let a=e.length;if(a<2)return null;let u=new Path2D;if(n(u,e[0],t[0]),a==2)o(u,e[1],t[1]);else{let f=Array(a),p=Array(a-1),h=Array(a-1),_=Array(a-1);for(let b=0;b<
a-1;b++)h[b]=t[b+1]-t[b],_[b]=e[b+1]-e[b],p[b]=h[b]/_[b];f[0]=p[0];for(let b=1;b<a-1;b++)p[b]===0||p[b-1]===0||p[b-1]>0!=p[b]>0?f[b]=0:(f[b]=3*(_[b-1]+_[b])/((2*
_[b]+_[b-1])/p[b-1]+(_[b]+2*_[b-1])/p[b]),isFinite(f[b])||(f[b]=0));f[a-1]=p[a-2];for(let b=0;b<a-1;b++)s(u,e[b]+_[b]/3,t[b]+f[b]*_[b]/3,e[b+1]-_[b]/3,t[b+1]-f[b+
1]*_[b]/3,e[b+1],t[b+1])}return u}var Ur=new Set;function Ta(){for(let e of Ur)e.syncRect(!0)}ho&&(In(Ef,uo,Ta),In(Pf,uo,Ta,!0),In(ks,uo,()=>{Qe.pxRatio=pe}));var Yd=cu(),
Jd=au();function Ca(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((l,a)=>zr(l,a,t,n))}function Qd(e,t){return e.map((n,o)=>o==
0?{}:Ie({},t,n))}function zr(e,t,n,o){return Ie({},t==0?n:o,e)}function fu(e,t,n){return t==null?fo:[t,n]}var Zd=fu;function Xd(e,t,n){return t==null?fo:xs(t,n,
jr,!0)}function du(e,t,n,o){return t==null?fo:Ms(t,n,e.scales[o].log,!1)}var ep=du;function pu(e,t,n,o){return t==null?fo:Gr(t,n,e.scales[o].log,!1)}var tp=pu;function np(e,t,n,o,s){
let l=it(sa(e),sa(t)),a=t-e,u=Ot(s/o*a,n);do{let f=n[u],p=o*f/a;if(p>=s&&l+(f<5?mn.get(f):0)<=17)return[f,p]}while(++u<n.length);return[0,0]}function Ma(e){let t,
n;return e=e.replace(/(\d+)px/,(o,s)=>(t=Ve((n=+s)*pe))+"px"),[e,t,n]}function op(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=ve(t[2]*pe,1);t[0]=t[0].replace(
/[0-9.]+px/,n+"px"),t[1]=n})}function Qe(e,t,n){let o={mode:ue(e.mode,1)},s=o.mode;function l(i,c,d,m){let y=c.valToPct(i);return m+d*(c.dir==-1?1-y:y)}function a(i,c,d,m){
let y=c.valToPct(i);return m+d*(c.dir==-1?y:1-y)}function u(i,c,d,m){return c.ori==0?l(i,c,d,m):a(i,c,d,m)}o.valToPosH=l,o.valToPosV=a;let f=!1;o.status=0;let p=o.
root=Et(cf);if(e.id!=null&&(p.id=e.id),_t(p,e.class),e.title){let i=Et(pf,p);i.textContent=e.title}let h=It("canvas"),_=o.ctx=h.getContext("2d"),b=Et(mf,p);In("\
click",b,i=>{i.target===w&&(xe!=Xn||Ae!=eo)&&Je.click(o,i)},!0);let g=o.under=Et(hf,b);b.appendChild(h);let w=o.over=Et(gf,b);e=po(e);let k=+ue(e.pxAlign,1),M=ka(
k);(e.plugins||[]).forEach(i=>{i.opts&&(e=i.opts(o,e)||e)});let L=e.ms||.001,S=o.series=s==1?Ca(e.series||[],ga,wa,!1):Qd(e.series||[null],va),A=o.axes=Ca(e.axes||
[],ha,ya,!0),T=o.scales={},j=o.bands=e.bands||[];j.forEach(i=>{i.fill=le(i.fill||null),i.dir=ue(i.dir,-1)});let D=s==2?S[1].facets[0].scale:S[0].scale,Y={axes:tc,
series:Ju},K=(e.drawOrder||["axes","series"]).map(i=>Y[i]);function ee(i){let c=i.distr==3?d=>Zt(d>0?d:i.clamp(o,d,i.min,i.max,i.key)):i.distr==4?d=>Ar(d,i.asinh):
i.distr==100?d=>i.fwd(d):d=>d;return d=>{let m=c(d),{_min:y,_max:v}=i,x=v-y;return(m-y)/x}}function W(i){let c=T[i];if(c==null){let d=(e.scales||Uo)[i]||Uo;if(d.
from!=null){W(d.from);let m=Ie({},T[d.from],d,{key:i});m.valToPct=ee(m),T[i]=m}else{c=T[i]=Ie({},i==D?tu:Hd,d),c.key=i;let m=c.time,y=c.range,v=pn(y);if((i!=D||
s==2&&!m)&&(v&&(y[0]==null||y[1]==null)&&(y={min:y[0]==null?ta:{mode:1,hard:y[0],soft:y[0]},max:y[1]==null?ta:{mode:1,hard:y[1],soft:y[1]}},v=!1),!v&&Ps(y))){let x=y;
y=(C,E,N)=>E==null?fo:xs(E,N,x)}c.range=le(y||(m?Zd:i==D?c.distr==3?ep:c.distr==4?tp:fu:c.distr==3?du:c.distr==4?pu:Xd)),c.auto=le(v?!1:c.auto),c.clamp=le(c.clamp||
Fd),c._min=c._max=null,c.valToPct=ee(c)}}}W("x"),W("y"),s==1&&S.forEach(i=>{W(i.scale)}),A.forEach(i=>{W(i.scale)});for(let i in e.scales)W(i);let P=T[D],B=P.distr,
R,$;P.ori==0?(_t(p,ff),R=l,$=a):(_t(p,df),R=a,$=l);let F={};for(let i in T){let c=T[i];(c.min!=null||c.max!=null)&&(F[i]={min:c.min,max:c.max},c.min=c.max=null)}
let X=e.tzDate||(i=>new Date(Ve(i/L))),V=e.fmtDate||Qr,Oe=L==1?fd(X):md(X),we=da(X,fa(L==1?cd:pd,V)),ie=ma(X,pa(gd,V)),ge=[],se=o.legend=Ie({},bd,e.legend),q=o.
cursor=Ie({},Td,{drag:{y:s==2}},e.cursor),Fe=se.show,tt=q.show,Pe=se.markers;se.idxs=ge,Pe.width=le(Pe.width),Pe.dash=le(Pe.dash),Pe.stroke=le(Pe.stroke),Pe.fill=
le(Pe.fill);let me,At,ft,Le=[],Ht=[],Yt,vt=!1,en={};if(se.live){let i=S[1]?S[1].values:null;vt=i!=null,Yt=vt?i(o,1,0):{_:0};for(let c in Yt)en[c]=Kr}if(Fe)if(me=
It("table",Sf,p),ft=It("tbody",null,me),se.mount(o,me),vt){At=It("thead",null,me,ft);let i=It("tr",null,At);It("th",null,i);for(var Hn in Yt)It("th",Ui,i).textContent=
Hn}else _t(me,xf),se.live&&_t(me,kf);let Vn={show:!0},bo={show:!1};function Bo(i,c){if(c==0&&(vt||!se.live||s==2))return fo;let d=[],m=It("tr",Tf,ft,ft.childNodes[c]);
_t(m,i.class),i.show||_t(m,Nn);let y=It("th",null,m);if(Pe.show){let C=Et(Cf,y);if(c>0){let E=Pe.width(o,c);E&&(C.style.border=E+"px "+Pe.dash(o,c)+" "+Pe.stroke(
o,c)),C.style.background=Pe.fill(o,c)}}let v=Et(Ui,y);i.label instanceof HTMLElement?v.appendChild(i.label):v.textContent=i.label,c>0&&(Pe.show||(v.style.color=
i.width>0?Pe.stroke(o,c):Pe.fill(o,c)),nt("click",y,C=>{if(q._lock)return;vn(C);let E=S.indexOf(i);if((C.ctrlKey||C.metaKey)!=se.isolate){let N=S.some((I,H)=>H>
0&&H!=E&&I.show);S.forEach((I,H)=>{H>0&&Ut(H,N?H==E?Vn:bo:Vn,!0,Ne.setSeries)})}else Ut(E,{show:!i.show},!0,Ne.setSeries)},!1),Wn&&nt(Bi,y,C=>{q._lock||(vn(C),Ut(
S.indexOf(i),no,!0,Ne.setSeries))},!1));for(var x in Yt){let C=It("td",Mf,m);C.textContent="--",d.push(C)}return[m,d]}let hn=new Map;function nt(i,c,d,m=!0){let y=hn.
get(c)||{},v=q.bind[i](o,c,d,m);v&&(In(i,c,y[i]=v),hn.set(c,y))}function qn(i,c,d){let m=hn.get(c)||{};for(let y in m)(i==null||y==i)&&(Or(y,c,m[y]),delete m[y]);
i==null&&hn.delete(c)}let Jt=0,gn=0,te=0,O=0,Se=0,He=0,Un=Se,_n=He,Vt=te,yn=O,dt=0,wt=0,at=0,Lt=0;o.bbox={};let Os=!1,Go=!1,zn=!1,bn=!1,jo=!1,St=!1;function Fs(i,c,d){
(d||i!=o.width||c!=o.height)&&cl(i,c),Yn(!1),zn=!0,Go=!0,Jn()}function cl(i,c){o.width=Jt=te=i,o.height=gn=O=c,Se=He=0,zu(),Wu();let d=o.bbox;dt=d.left=$n(Se*pe,
.5),wt=d.top=$n(He*pe,.5),at=d.width=$n(te*pe,.5),Lt=d.height=$n(O*pe,.5)}let Vu=3;function qu(){let i=!1,c=0;for(;!i;){c++;let d=Xu(c),m=ec(c);i=c==Vu||d&&m,i||
(cl(o.width,o.height),Go=!0)}}function Uu({width:i,height:c}){Fs(i,c)}o.setSize=Uu;function zu(){let i=!1,c=!1,d=!1,m=!1;A.forEach((y,v)=>{if(y.show&&y._show){let{
side:x,_size:C}=y,E=x%2,N=y.label!=null?y.labelSize:0,I=C+N;I>0&&(E?(te-=I,x==3?(Se+=I,m=!0):d=!0):(O-=I,x==0?(He+=I,i=!0):c=!0))}}),wn[0]=i,wn[1]=d,wn[2]=c,wn[3]=
m,te-=tn[1]+tn[3],Se+=tn[3],O-=tn[2]+tn[0],He+=tn[0]}function Wu(){let i=Se+te,c=He+O,d=Se,m=He;function y(v,x){switch(v){case 1:return i+=x,i-x;case 2:return c+=
x,c-x;case 3:return d-=x,d+x;case 0:return m-=x,m+x}}A.forEach((v,x)=>{if(v.show&&v._show){let C=v.side;v._pos=y(C,v._size),v.label!=null&&(v._lpos=y(C,v.labelSize))}})}
if(q.dataIdx==null){let i=q.hover,c=i.skip=new Set(i.skip??[]);c.add(void 0);let d=i.prox=le(i.prox),m=i.bias??=0;q.dataIdx=(y,v,x,C)=>{if(v==0)return x;let E=x,
N=d(y,v,x,C)??be,I=N>=0&&N<be,H=P.ori==0?te:O,Q=q.left,ce=t[0],ae=t[v];if(c.has(ae[x])){E=null;let re=null,G=null,U;if(m==0||m==-1)for(U=x;re==null&&U-- >0;)c.has(
ae[U])||(re=U);if(m==0||m==1)for(U=x;G==null&&U++<ae.length;)c.has(ae[U])||(G=U);if(re!=null||G!=null)if(I){let Ce=re==null?-1/0:R(ce[re],P,H,0),De=G==null?1/0:
R(ce[G],P,H,0),Ge=Q-Ce,_e=De-Q;Ge<=_e?Ge<=N&&(E=re):_e<=N&&(E=G)}else E=G==null?re:re==null?G:x-re<=G-x?re:G}else I&&qe(Q-R(ce[x],P,H,0))>N&&(E=null);return E}}
let vn=i=>{q.event=i};q.idxs=ge,q._lock=!1;let Ze=q.points;Ze.show=le(Ze.show),Ze.size=le(Ze.size),Ze.stroke=le(Ze.stroke),Ze.width=le(Ze.width),Ze.fill=le(Ze.fill);
let qt=o.focus=Ie({},e.focus||{alpha:.3},q.focus),Wn=qt.prox>=0,Kn=Wn&&Ze.one,kt=[],Bn=[],Gn=[];function fl(i,c){let d=Ze.show(o,c);if(d instanceof HTMLElement)
return _t(d,wf),_t(d,i.class),Gt(d,-10,-10,te,O),w.insertBefore(d,kt[c]),d}function dl(i,c){if(s==1||c>0){let d=s==1&&T[i.scale].time,m=i.value;i.value=d?ia(m)?
ma(X,pa(m,V)):m||ie:m||Nd,i.label=i.label||(d?Md:Cd)}if(Kn||c>0){i.width=i.width==null?1:i.width,i.paths=i.paths||Yd||Hf,i.fillTo=le(i.fillTo||Vd),i.pxAlign=+ue(
i.pxAlign,k),i.pxRound=ka(i.pxAlign),i.stroke=le(i.stroke||null),i.fill=le(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let d=Id(it(1,i.width),1),m=i.
points=Ie({},{size:d,width:it(1,d*.2),stroke:i.stroke,space:d*2,paths:Jd,_stroke:null,_fill:null},i.points);m.show=le(m.show),m.filter=le(m.filter),m.fill=le(m.
fill),m.stroke=le(m.stroke),m.paths=le(m.paths),m.pxAlign=i.pxAlign}if(Fe){let d=Bo(i,c);Le.splice(c,0,d[0]),Ht.splice(c,0,d[1]),se.values.push(null)}if(tt){ge.
splice(c,0,null);let d=null;Kn?c==0&&(d=fl(i,c)):c>0&&(d=fl(i,c)),kt.splice(c,0,d),Bn.splice(c,0,0),Gn.splice(c,0,0)}Be("addSeries",c)}function Ku(i,c){c=c??S.length,
i=s==1?zr(i,c,ga,wa):zr(i,c,{},va),S.splice(c,0,i),dl(S[c],c)}o.addSeries=Ku;function Bu(i){if(S.splice(i,1),Fe){se.values.splice(i,1),Ht.splice(i,1);let c=Le.splice(
i,1)[0];qn(null,c.firstChild),c.remove()}tt&&(ge.splice(i,1),kt.splice(i,1)[0].remove(),Bn.splice(i,1),Gn.splice(i,1)),Be("delSeries",i)}o.delSeries=Bu;let wn=[
!1,!1,!1,!1];function Gu(i,c){if(i._show=i.show,i.show){let d=i.side%2,m=T[i.scale];m==null&&(i.scale=d?S[1].scale:D,m=T[i.scale]);let y=m.time;i.size=le(i.size),
i.space=le(i.space),i.rotate=le(i.rotate),pn(i.incrs)&&i.incrs.forEach(x=>{!mn.has(x)&&mn.set(x,Ia(x))}),i.incrs=le(i.incrs||(m.distr==2?id:y?L==1?ud:dd:Rn)),i.
splits=le(i.splits||(y&&m.distr==1?Oe:m.distr==3?Hr:m.distr==4?Ad:Pd)),i.stroke=le(i.stroke),i.grid.stroke=le(i.grid.stroke),i.ticks.stroke=le(i.ticks.stroke),i.
border.stroke=le(i.border.stroke);let v=i.values;i.values=pn(v)&&!pn(v[0])?le(v):y?pn(v)?da(X,fa(v,V)):ia(v)?hd(X,v):v||we:v||Ed,i.filter=le(i.filter||(m.distr>=
3&&m.log==10?$d:m.distr==3&&m.log==2?Rd:Ra)),i.font=Ma(i.font),i.labelFont=Ma(i.labelFont),i._size=i.size(o,null,c,0),i._space=i._rotate=i._incrs=i._found=i._splits=
i._values=null,i._size>0&&(wn[c]=!0,i._el=Et(_f,b))}}function vo(i,c,d,m){let[y,v,x,C]=d,E=c%2,N=0;return E==0&&(C||v)&&(N=c==0&&!y||c==2&&!x?Ve(ha.size/3):0),E==
1&&(y||x)&&(N=c==1&&!v||c==3&&!C?Ve(ya.size/2):0),N}let pl=o.padding=(e.padding||[vo,vo,vo,vo]).map(i=>le(ue(i,vo))),tn=o._padding=pl.map((i,c)=>i(o,c,wn,0)),Ye,
Ue=null,ze=null,Yo=s==1?S[0].idxs:null,Dt=null,wo=!1;function ml(i,c){if(t=i??[],o.data=o._data=t,s==2){Ye=0;for(let d=1;d<S.length;d++)Ye+=t[d][0].length}else{
t.length==0&&(o.data=o._data=t=[[]]),Dt=t[0],Ye=Dt.length;let d=t;if(B==2){d=t.slice();let m=d[0]=Array(Ye);for(let y=0;y<Ye;y++)m[y]=y}o._data=t=d}if(Yn(!0),Be(
"setData"),B==2&&(zn=!0),c!==!1){let d=P;d.auto(o,wo)?Hs():on(D,d.min,d.max),bn=bn||q.left>=0,St=!0,Jn()}}o.setData=ml;function Hs(){wo=!0;let i,c;s==1&&(Ye>0?(Ue=
Yo[0]=0,ze=Yo[1]=Ye-1,i=t[0][Ue],c=t[0][ze],B==2?(i=Ue,c=ze):i==c&&(B==3?[i,c]=Ms(i,i,P.log,!1):B==4?[i,c]=Gr(i,i,P.log,!1):P.time?c=i+Ve(86400/L):[i,c]=xs(i,c,
jr,!0))):(Ue=Yo[0]=i=null,ze=Yo[1]=c=null)),on(D,i,c)}let Jo,jn,Vs,qs,Us,zs,Ws,Ks,Bs,ut;function hl(i,c,d,m,y,v){i??=Wi,d??=Jr,m??="butt",y??=Wi,v??="round",i!=
Jo&&(_.strokeStyle=Jo=i),y!=jn&&(_.fillStyle=jn=y),c!=Vs&&(_.lineWidth=Vs=c),v!=Us&&(_.lineJoin=Us=v),m!=zs&&(_.lineCap=zs=m),d!=qs&&_.setLineDash(qs=d)}function gl(i,c,d,m){
c!=jn&&(_.fillStyle=jn=c),i!=Ws&&(_.font=Ws=i),d!=Ks&&(_.textAlign=Ks=d),m!=Bs&&(_.textBaseline=Bs=m)}function Gs(i,c,d,m,y=0){if(m.length>0&&i.auto(o,wo)&&(c==
null||c.min==null)){let v=ue(Ue,0),x=ue(ze,m.length-1),C=d.min==null?$f(m,v,x,y,i.distr==3):[d.min,d.max];i.min=Ft(i.min,d.min=C[0]),i.max=it(i.max,d.max=C[1])}}
let _l={min:null,max:null};function ju(){for(let m in T){let y=T[m];F[m]==null&&(y.min==null||F[D]!=null&&y.auto(o,wo))&&(F[m]=_l)}for(let m in T){let y=T[m];F[m]==
null&&y.from!=null&&F[y.from]!=null&&(F[m]=_l)}F[D]!=null&&Yn(!0);let i={};for(let m in F){let y=F[m];if(y!=null){let v=i[m]=po(T[m],Uf);if(y.min!=null)Ie(v,y);else if(m!=
D||s==2)if(Ye==0&&v.from==null){let x=v.range(o,null,null,m);v.min=x[0],v.max=x[1]}else v.min=be,v.max=-be}}if(Ye>0){S.forEach((m,y)=>{if(s==1){let v=m.scale,x=F[v];
if(x==null)return;let C=i[v];if(y==0){let E=C.range(o,C.min,C.max,v);C.min=E[0],C.max=E[1],Ue=Ot(C.min,t[0]),ze=Ot(C.max,t[0]),ze-Ue>1&&(t[0][Ue]<C.min&&Ue++,t[0][ze]>
C.max&&ze--),m.min=Dt[Ue],m.max=Dt[ze]}else m.show&&m.auto&&Gs(C,x,m,t[y],m.sorted);m.idxs[0]=Ue,m.idxs[1]=ze}else if(y>0&&m.show&&m.auto){let[v,x]=m.facets,C=v.
scale,E=x.scale,[N,I]=t[y],H=i[C],Q=i[E];H!=null&&Gs(H,F[C],v,N,v.sorted),Q!=null&&Gs(Q,F[E],x,I,x.sorted),m.min=x.min,m.max=x.max}});for(let m in i){let y=i[m],
v=F[m];if(y.from==null&&(v==null||v.min==null)){let x=y.range(o,y.min==be?null:y.min,y.max==-be?null:y.max,m);y.min=x[0],y.max=x[1]}}}for(let m in i){let y=i[m];
if(y.from!=null){let v=i[y.from];if(v.min==null)y.min=y.max=null;else{let x=y.range(o,v.min,v.max,m);y.min=x[0],y.max=x[1]}}}let c={},d=!1;for(let m in i){let y=i[m],
v=T[m];if(v.min!=y.min||v.max!=y.max){v.min=y.min,v.max=y.max;let x=v.distr;v._min=x==3?Zt(v.min):x==4?Ar(v.min,v.asinh):x==100?v.fwd(v.min):v.min,v._max=x==3?Zt(
v.max):x==4?Ar(v.max,v.asinh):x==100?v.fwd(v.max):v.max,c[m]=d=!0}}if(d){S.forEach((m,y)=>{s==2?y>0&&c.y&&(m._paths=null):c[m.scale]&&(m._paths=null)});for(let m in c)
zn=!0,Be("setScale",m);tt&&q.left>=0&&(bn=St=!0)}for(let m in F)F[m]=null}function Yu(i){let c=Fr(Ue-1,0,Ye-1),d=Fr(ze+1,0,Ye-1);for(;i[c]==null&&c>0;)c--;for(;i[d]==
null&&d<Ye-1;)d++;return[c,d]}function Ju(){if(Ye>0){let i=S.some(c=>c._focus)&&ut!=qt.alpha;i&&(_.globalAlpha=ut=qt.alpha),S.forEach((c,d)=>{if(d>0&&c.show&&(yl(
d,!1),yl(d,!0),c._paths==null)){let m=ut;ut!=c.alpha&&(_.globalAlpha=ut=c.alpha);let y=s==2?[0,t[d][0].length-1]:Yu(t[d]);c._paths=c.paths(o,d,y[0],y[1]),ut!=m&&
(_.globalAlpha=ut=m)}}),S.forEach((c,d)=>{if(d>0&&c.show){let m=ut;ut!=c.alpha&&(_.globalAlpha=ut=c.alpha),c._paths!=null&&bl(d,!1);{let y=c._paths!=null?c._paths.
gaps:null,v=c.points.show(o,d,Ue,ze,y),x=c.points.filter(o,d,v,y);(v||x)&&(c.points._paths=c.points.paths(o,d,Ue,ze,x),bl(d,!0))}ut!=m&&(_.globalAlpha=ut=m),Be(
"drawSeries",d)}}),i&&(_.globalAlpha=ut=1)}}function yl(i,c){let d=c?S[i].points:S[i];d._stroke=d.stroke(o,i),d._fill=d.fill(o,i)}function bl(i,c){let d=c?S[i].
points:S[i],{stroke:m,fill:y,clip:v,flags:x,_stroke:C=d._stroke,_fill:E=d._fill,_width:N=d.width}=d._paths;N=ve(N*pe,3);let I=null,H=N%2/2;c&&E==null&&(E=N>0?"#\
fff":C);let Q=d.pxAlign==1&&H>0;if(Q&&_.translate(H,H),!c){let ce=dt-N/2,ae=wt-N/2,re=at+N,G=Lt+N;I=new Path2D,I.rect(ce,ae,re,G)}c?js(C,N,d.dash,d.cap,E,m,y,x,
v):Qu(i,C,N,d.dash,d.cap,E,m,y,x,I,v),Q&&_.translate(-H,-H)}function Qu(i,c,d,m,y,v,x,C,E,N,I){let H=!1;E!=0&&j.forEach((Q,ce)=>{if(Q.series[0]==i){let ae=S[Q.series[1]],
re=t[Q.series[1]],G=(ae._paths||Uo).band;pn(G)&&(G=Q.dir==1?G[0]:G[1]);let U,Ce=null;ae.show&&G&&Nf(re,Ue,ze)?(Ce=Q.fill(o,ce)||v,U=ae._paths.clip):G=null,js(c,
d,m,y,Ce,x,C,E,N,I,U,G),H=!0}}),H||js(c,d,m,y,v,x,C,E,N,I)}let vl=mo|qr;function js(i,c,d,m,y,v,x,C,E,N,I,H){hl(i,c,d,m,y),(E||N||H)&&(_.save(),E&&_.clip(E),N&&
_.clip(N)),H?(C&vl)==vl?(_.clip(H),I&&_.clip(I),Zo(y,x),Qo(i,v,c)):C&qr?(Zo(y,x),_.clip(H),Qo(i,v,c)):C&mo&&(_.save(),_.clip(H),I&&_.clip(I),Zo(y,x),_.restore(),
Qo(i,v,c)):(Zo(y,x),Qo(i,v,c)),(E||N||H)&&_.restore()}function Qo(i,c,d){d>0&&(c instanceof Map?c.forEach((m,y)=>{_.strokeStyle=Jo=y,_.stroke(m)}):c!=null&&i&&_.
stroke(c))}function Zo(i,c){c instanceof Map?c.forEach((d,m)=>{_.fillStyle=jn=m,_.fill(d)}):c!=null&&i&&_.fill(c)}function Zu(i,c,d,m){let y=A[i],v;if(m<=0)v=[0,
0];else{let x=y._space=y.space(o,i,c,d,m),C=y._incrs=y.incrs(o,i,c,d,m,x);v=np(c,d,C,m,x)}return y._found=v}function Ys(i,c,d,m,y,v,x,C,E,N){let I=x%2/2;k==1&&_.
translate(I,I),hl(C,x,E,N,C),_.beginPath();let H,Q,ce,ae,re=y+(m==0||m==3?-v:v);d==0?(Q=y,ae=re):(H=y,ce=re);for(let G=0;G<i.length;G++)c[G]!=null&&(d==0?H=ce=i[G]:
Q=ae=i[G],_.moveTo(H,Q),_.lineTo(ce,ae));_.stroke(),k==1&&_.translate(-I,-I)}function Xu(i){let c=!0;return A.forEach((d,m)=>{if(!d.show)return;let y=T[d.scale];
if(y.min==null){d._show&&(c=!1,d._show=!1,Yn(!1));return}else d._show||(c=!1,d._show=!0,Yn(!1));let v=d.side,x=v%2,{min:C,max:E}=y,[N,I]=Zu(m,C,E,x==0?te:O);if(I==
0)return;let H=y.distr==2,Q=d._splits=d.splits(o,m,C,E,N,I,H),ce=y.distr==2?Q.map(U=>Dt[U]):Q,ae=y.distr==2?Dt[Q[1]]-Dt[Q[0]]:N,re=d._values=d.values(o,d.filter(
o,ce,m,I,ae),m,I,ae);d._rotate=v==2?d.rotate(o,re,m,I):0;let G=d._size;d._size=Pt(d.size(o,re,m,i)),G!=null&&d._size!=G&&(c=!1)}),c}function ec(i){let c=!0;return pl.
forEach((d,m)=>{let y=d(o,m,wn,i);y!=tn[m]&&(c=!1),tn[m]=y}),c}function tc(){for(let i=0;i<A.length;i++){let c=A[i];if(!c.show||!c._show)continue;let d=c.side,m=d%
2,y,v,x=c.stroke(o,i),C=d==0||d==3?-1:1,[E,N]=c._found;if(c.label!=null){let st=c.labelGap*C,ht=Ve((c._lpos+st)*pe);gl(c.labelFont[0],x,"center",d==2?"top":zi),
_.save(),m==1?(y=v=0,_.translate(ht,Ve(wt+Lt/2)),_.rotate((d==3?-Ss:Ss)/2)):(y=Ve(dt+at/2),v=ht);let xn=Da(c.label)?c.label(o,i,E,N):c.label;_.fillText(xn,y,v),
_.restore()}if(N==0)continue;let I=T[c.scale],H=m==0?at:Lt,Q=m==0?dt:wt,ce=c._splits,ae=I.distr==2?ce.map(st=>Dt[st]):ce,re=I.distr==2?Dt[ce[1]]-Dt[ce[0]]:E,G=c.
ticks,U=c.border,Ce=G.show?G.size:0,De=Ve(Ce*pe),Ge=Ve((c.alignTo==2?c._size-Ce-c.gap:c.gap)*pe),_e=c._rotate*-Ss/180,$e=M(c._pos*pe),pt=(De+Ge)*C,ot=$e+pt;v=m==
0?ot:0,y=m==1?ot:0;let xt=c.font[0],$t=c.align==1?io:c.align==2?Mr:_e>0?io:_e<0?Mr:m==0?"center":d==3?Mr:io,Wt=_e||m==1?"middle":d==2?"top":zi;gl(xt,x,$t,Wt);let mt=c.
font[1]*c.lineGap,Tt=ce.map(st=>M(u(st,I,H,Q))),Rt=c._values;for(let st=0;st<Rt.length;st++){let ht=Rt[st];if(ht!=null){m==0?y=Tt[st]:v=Tt[st],ht=""+ht;let xn=ht.
indexOf(`
`)==-1?[ht]:ht.split(/\n/gm);for(let rt=0;rt<xn.length;rt++){let Hl=xn[rt];_e?(_.save(),_.translate(y,v+rt*mt),_.rotate(_e),_.fillText(Hl,0,0),_.restore()):_.fillText(
Hl,y,v+rt*mt)}}}G.show&&Ys(Tt,G.filter(o,ae,i,N,re),m,d,$e,De,ve(G.width*pe,3),G.stroke(o,i),G.dash,G.cap);let Kt=c.grid;Kt.show&&Ys(Tt,Kt.filter(o,ae,i,N,re),m,
m==0?2:1,m==0?wt:dt,m==0?Lt:at,ve(Kt.width*pe,3),Kt.stroke(o,i),Kt.dash,Kt.cap),U.show&&Ys([$e],[1],m==0?1:0,m==0?1:2,m==1?wt:dt,m==1?Lt:at,ve(U.width*pe,3),U.stroke(
o,i),U.dash,U.cap)}Be("drawAxes")}function Yn(i){S.forEach((c,d)=>{d>0&&(c._paths=null,i&&(s==1?(c.min=null,c.max=null):c.facets.forEach(m=>{m.min=null,m.max=null})))})}
let Xo=!1,Js=!1,So=[];function nc(){Js=!1;for(let i=0;i<So.length;i++)Be(...So[i]);So.length=0}function Jn(){Xo||(Yf(wl),Xo=!0)}function oc(i,c=!1){Xo=!0,Js=c,i(
o),wl(),c&&So.length>0&&queueMicrotask(nc)}o.batch=oc;function wl(){if(Os&&(ju(),Os=!1),zn&&(qu(),zn=!1),Go){if(Ee(g,io,Se),Ee(g,"top",He),Ee(g,Fo,te),Ee(g,Ho,O),
Ee(w,io,Se),Ee(w,"top",He),Ee(w,Fo,te),Ee(w,Ho,O),Ee(b,Fo,Jt),Ee(b,Ho,gn),h.width=Ve(Jt*pe),h.height=Ve(gn*pe),A.forEach(({_el:i,_show:c,_size:d,_pos:m,side:y})=>{
if(i!=null)if(c){let v=y===3||y===0?d:0,x=y%2==1;Ee(i,x?"left":"top",m-v),Ee(i,x?"width":"height",d),Ee(i,x?"top":"left",x?He:Se),Ee(i,x?"height":"width",x?O:te),
Ir(i,Nn)}else _t(i,Nn)}),Jo=jn=Vs=Us=zs=Ws=Ks=Bs=qs=null,ut=1,To(!0),Se!=Un||He!=_n||te!=Vt||O!=yn){Yn(!1);let i=te/Vt,c=O/yn;if(tt&&!bn&&q.left>=0){q.left*=i,q.
top*=c,Qn&&Gt(Qn,Ve(q.left),0,te,O),Zn&&Gt(Zn,0,Ve(q.top),te,O);for(let d=0;d<kt.length;d++){let m=kt[d];m!=null&&(Bn[d]*=i,Gn[d]*=c,Gt(m,Pt(Bn[d]),Pt(Gn[d]),te,
O))}}if(Te.show&&!jo&&Te.left>=0&&Te.width>0){Te.left*=i,Te.width*=i,Te.top*=c,Te.height*=c;for(let d in nr)Ee(to,d,Te[d])}Un=Se,_n=He,Vt=te,yn=O}Be("setSize"),
Go=!1}Jt>0&&gn>0&&(_.clearRect(0,0,h.width,h.height),Be("drawClear"),K.forEach(i=>i()),Be("draw")),Te.show&&jo&&(es(Te),jo=!1),tt&&bn&&(kn(null,!0,!1),bn=!1),se.
show&&se.live&&St&&(er(),St=!1),f||(f=!0,o.status=1,Be("ready")),wo=!1,Xo=!1}o.redraw=(i,c)=>{zn=c||!1,i!==!1?on(D,P.min,P.max):Jn()};function Qs(i,c){let d=T[i];
if(d.from==null){if(Ye==0){let m=d.range(o,c.min,c.max,i);c.min=m[0],c.max=m[1]}if(c.min>c.max){let m=c.min;c.min=c.max,c.max=m}if(Ye>1&&c.min!=null&&c.max!=null&&
c.max-c.min<1e-16)return;i==D&&d.distr==2&&Ye>0&&(c.min=Ot(c.min,t[0]),c.max=Ot(c.max,t[0]),c.min==c.max&&c.max++),F[i]=c,Os=!0,Jn()}}o.setScale=Qs;let Zs,Xs,Qn,
Zn,Sl,kl,Xn,eo,xl,Tl,xe,Ae,nn=!1,Je=q.drag,We=Je.x,Ke=Je.y;tt&&(q.x&&(Zs=Et(bf,w)),q.y&&(Xs=Et(vf,w)),P.ori==0?(Qn=Zs,Zn=Xs):(Qn=Xs,Zn=Zs),xe=q.left,Ae=q.top);let Te=o.
select=Ie({show:!0,over:!0,left:0,width:0,top:0,height:0},e.select),to=Te.show?Et(yf,Te.over?w:g):null;function es(i,c){if(Te.show){for(let d in i)Te[d]=i[d],d in
nr&&Ee(to,d,i[d]);c!==!1&&Be("setSelect")}}o.setSelect=es;function sc(i){if(S[i].show)Fe&&Ir(Le[i],Nn);else if(Fe&&_t(Le[i],Nn),tt){let d=Kn?kt[0]:kt[i];d!=null&&
Gt(d,-10,-10,te,O)}}function on(i,c,d){Qs(i,{min:c,max:d})}function Ut(i,c,d,m){c.focus!=null&&uc(i),c.show!=null&&S.forEach((y,v)=>{v>0&&(i==v||i==null)&&(y.show=
c.show,sc(v),s==2?(on(y.facets[0].scale,null,null),on(y.facets[1].scale,null,null)):on(y.scale,null,null),Jn())}),d!==!1&&Be("setSeries",i,c),m&&Co("setSeries",
o,i,c)}o.setSeries=Ut;function rc(i,c){Ie(j[i],c)}function lc(i,c){i.fill=le(i.fill||null),i.dir=ue(i.dir,-1),c=c??j.length,j.splice(c,0,i)}function ic(i){i==null?
j.length=0:j.splice(i,1)}o.addBand=lc,o.setBand=rc,o.delBand=ic;function ac(i,c){S[i].alpha=c,tt&&kt[i]!=null&&(kt[i].style.opacity=c),Fe&&Le[i]&&(Le[i].style.opacity=
c)}let Qt,sn,Sn,no={focus:!0};function uc(i){if(i!=Sn){let c=i==null,d=qt.alpha!=1;S.forEach((m,y)=>{if(s==1||y>0){let v=c||y==0||y==i;m._focus=c?null:v,d&&ac(y,
v?1:qt.alpha)}}),Sn=i,d&&Jn()}}Fe&&Wn&&nt(Gi,me,i=>{q._lock||(vn(i),Sn!=null&&Ut(null,no,!0,Ne.setSeries))});function zt(i,c,d){let m=T[c];d&&(i=i/pe-(m.ori==1?
He:Se));let y=te;m.ori==1&&(y=O,i=y-i),m.dir==-1&&(i=y-i);let v=m._min,x=m._max,C=i/y,E=v+(x-v)*C,N=m.distr;return N==3?co(10,E):N==4?Of(E,m.asinh):N==100?m.bwd(
E):E}function cc(i,c){let d=zt(i,D,c);return Ot(d,t[0],Ue,ze)}o.valToIdx=i=>Ot(i,t[0]),o.posToIdx=cc,o.posToVal=zt,o.valToPos=(i,c,d)=>T[c].ori==0?l(i,T[c],d?at:
te,d?dt:0):a(i,T[c],d?Lt:O,d?wt:0),o.setCursor=(i,c,d)=>{xe=i.left,Ae=i.top,kn(null,c,d)};function Cl(i,c){Ee(to,io,Te.left=i),Ee(to,Fo,Te.width=c)}function Ml(i,c){
Ee(to,"top",Te.top=i),Ee(to,Ho,Te.height=c)}let ko=P.ori==0?Cl:Ml,xo=P.ori==1?Cl:Ml;function fc(){if(Fe&&se.live)for(let i=s==2?1:0;i<S.length;i++){if(i==0&&vt)
continue;let c=se.values[i],d=0;for(let m in c)Ht[i][d++].firstChild.nodeValue=c[m]}}function er(i,c){if(i!=null&&(i.idxs?i.idxs.forEach((d,m)=>{ge[m]=d}):qf(i.
idx)||ge.fill(i.idx),se.idx=ge[0]),Fe&&se.live){for(let d=0;d<S.length;d++)(d>0||s==1&&!vt)&&dc(d,ge[d]);fc()}St=!1,c!==!1&&Be("setLegend")}o.setLegend=er;function dc(i,c){
let d=S[i],m=i==0&&B==2?Dt:t[i],y;vt?y=d.values(o,i,c)??en:(y=d.value(o,c==null?null:m[c],i,c),y=y==null?en:{_:y}),se.values[i]=y}function kn(i,c,d){xl=xe,Tl=Ae,
[xe,Ae]=q.move(o,xe,Ae),q.left=xe,q.top=Ae,tt&&(Qn&&Gt(Qn,Ve(xe),0,te,O),Zn&&Gt(Zn,0,Ve(Ae),te,O));let m,y=Ue>ze;Qt=be,sn=null;let v=P.ori==0?te:O,x=P.ori==1?te:
O;if(xe<0||Ye==0||y){m=q.idx=null;for(let C=0;C<S.length;C++){let E=kt[C];E!=null&&Gt(E,-10,-10,te,O)}Wn&&Ut(null,no,!0,i==null&&Ne.setSeries),se.live&&(ge.fill(
m),St=!0)}else{let C,E,N;s==1&&(C=P.ori==0?xe:Ae,E=zt(C,D),m=q.idx=Ot(E,t[0],Ue,ze),N=R(t[0][m],P,v,0));let I=-10,H=-10,Q=0,ce=0,ae=!0,re="",G="";for(let U=s==2?
1:0;U<S.length;U++){let Ce=S[U],De=ge[U],Ge=De==null?null:s==1?t[U][De]:t[U][1][De],_e=q.dataIdx(o,U,m,E),$e=_e==null?null:s==1?t[U][_e]:t[U][1][_e];if(St=St||$e!=
Ge||_e!=De,ge[U]=_e,U>0&&Ce.show){let pt=_e==null?-10:_e==m?N:R(s==1?t[0][_e]:t[U][0][_e],P,v,0),ot=$e==null?-10:$($e,s==1?T[Ce.scale]:T[Ce.facets[1].scale],x,0);
if(Wn&&$e!=null){let xt=P.ori==1?xe:Ae,$t=qe(qt.dist(o,U,_e,ot,xt));if($t<Qt){let Wt=qt.bias;if(Wt!=0){let mt=zt(xt,Ce.scale),Tt=$e>=0?1:-1,Rt=mt>=0?1:-1;Rt==Tt&&
(Rt==1?Wt==1?$e>=mt:$e<=mt:Wt==1?$e<=mt:$e>=mt)&&(Qt=$t,sn=U)}else Qt=$t,sn=U}}if(St||Kn){let xt,$t;P.ori==0?(xt=pt,$t=ot):(xt=ot,$t=pt);let Wt,mt,Tt,Rt,Kt,st,ht=!0,
xn=Ze.bbox;if(xn!=null){ht=!1;let rt=xn(o,U);Tt=rt.left,Rt=rt.top,Wt=rt.width,mt=rt.height}else Tt=xt,Rt=$t,Wt=mt=Ze.size(o,U);if(st=Ze.fill(o,U),Kt=Ze.stroke(o,
U),Kn)U==sn&&Qt<=qt.prox&&(I=Tt,H=Rt,Q=Wt,ce=mt,ae=ht,re=st,G=Kt);else{let rt=kt[U];rt!=null&&(Bn[U]=Tt,Gn[U]=Rt,ea(rt,Wt,mt,ht),Zi(rt,st,Kt),Gt(rt,Pt(Tt),Pt(Rt),
te,O))}}}}if(Kn){let U=qt.prox,Ce=Sn==null?Qt<=U:Qt>U||sn!=Sn;if(St||Ce){let De=kt[0];De!=null&&(Bn[0]=I,Gn[0]=H,ea(De,Q,ce,ae),Zi(De,re,G),Gt(De,Pt(I),Pt(H),te,
O))}}}if(Te.show&&nn)if(i!=null){let[C,E]=Ne.scales,[N,I]=Ne.match,[H,Q]=i.cursor.sync.scales,ce=i.cursor.drag;if(We=ce._x,Ke=ce._y,We||Ke){let{left:ae,top:re,width:G,
height:U}=i.select,Ce=i.scales[H].ori,De=i.posToVal,Ge,_e,$e,pt,ot,xt=C!=null&&N(C,H),$t=E!=null&&I(E,Q);xt&&We?(Ce==0?(Ge=ae,_e=G):(Ge=re,_e=U),$e=T[C],pt=R(De(
Ge,H),$e,v,0),ot=R(De(Ge+_e,H),$e,v,0),ko(Ft(pt,ot),qe(ot-pt))):ko(0,v),$t&&Ke?(Ce==1?(Ge=ae,_e=G):(Ge=re,_e=U),$e=T[E],pt=$(De(Ge,Q),$e,x,0),ot=$(De(Ge+_e,Q),$e,
x,0),xo(Ft(pt,ot),qe(ot-pt))):xo(0,x)}else or()}else{let C=qe(xl-Sl),E=qe(Tl-kl);if(P.ori==1){let Q=C;C=E,E=Q}We=Je.x&&C>=Je.dist,Ke=Je.y&&E>=Je.dist;let N=Je.uni;
N!=null?We&&Ke&&(We=C>=N,Ke=E>=N,!We&&!Ke&&(E>C?Ke=!0:We=!0)):Je.x&&Je.y&&(We||Ke)&&(We=Ke=!0);let I,H;We&&(P.ori==0?(I=Xn,H=xe):(I=eo,H=Ae),ko(Ft(I,H),qe(H-I)),
Ke||xo(0,x)),Ke&&(P.ori==1?(I=Xn,H=xe):(I=eo,H=Ae),xo(Ft(I,H),qe(H-I)),We||ko(0,v)),!We&&!Ke&&(ko(0,0),xo(0,0))}if(Je._x=We,Je._y=Ke,i==null){if(d){if(Fl!=null){
let[C,E]=Ne.scales;Ne.values[0]=C!=null?zt(P.ori==0?xe:Ae,C):null,Ne.values[1]=E!=null?zt(P.ori==1?xe:Ae,E):null}Co(Er,o,xe,Ae,te,O,m)}if(Wn){let C=d&&Ne.setSeries,
E=qt.prox;Sn==null?Qt<=E&&Ut(sn,no,!0,C):Qt>E?Ut(null,no,!0,C):sn!=Sn&&Ut(sn,no,!0,C)}}St&&(se.idx=m,er()),c!==!1&&Be("setCursor")}let rn=null;Object.defineProperty(
o,"rect",{get(){return rn==null&&To(!1),rn}});function To(i=!1){i?rn=null:(rn=w.getBoundingClientRect(),Be("syncRect",rn))}function El(i,c,d,m,y,v,x){q._lock||nn&&
i!=null&&i.movementX==0&&i.movementY==0||(tr(i,c,d,m,y,v,x,!1,i!=null),i!=null?kn(null,!0,!0):kn(c,!0,!1))}function tr(i,c,d,m,y,v,x,C,E){if(rn==null&&To(!1),vn(
i),i!=null)d=i.clientX-rn.left,m=i.clientY-rn.top;else{if(d<0||m<0){xe=-10,Ae=-10;return}let[N,I]=Ne.scales,H=c.cursor.sync,[Q,ce]=H.values,[ae,re]=H.scales,[G,
U]=Ne.match,Ce=c.axes[0].side%2==1,De=P.ori==0?te:O,Ge=P.ori==1?te:O,_e=Ce?v:y,$e=Ce?y:v,pt=Ce?m:d,ot=Ce?d:m;if(ae!=null?d=G(N,ae)?u(Q,T[N],De,0):-10:d=De*(pt/_e),
re!=null?m=U(I,re)?u(ce,T[I],Ge,0):-10:m=Ge*(ot/$e),P.ori==1){let xt=d;d=m,m=xt}}E&&(c==null||c.cursor.event.type==Er)&&((d<=1||d>=te-1)&&(d=$n(d,te)),(m<=1||m>=
O-1)&&(m=$n(m,O))),C?(Sl=d,kl=m,[Xn,eo]=q.move(o,d,m)):(xe=d,Ae=m)}let nr={width:0,height:0,left:0,top:0};function or(){es(nr,!1)}let Pl,Al,Ll,Dl;function $l(i,c,d,m,y,v,x){
nn=!0,We=Ke=Je._x=Je._y=!1,tr(i,c,d,m,y,v,x,!0,!1),i!=null&&(nt(Pr,Rr,Rl,!1),Co(Ki,o,Xn,eo,te,O,null));let{left:C,top:E,width:N,height:I}=Te;Pl=C,Al=E,Ll=N,Dl=I}
function Rl(i,c,d,m,y,v,x){nn=Je._x=Je._y=!1,tr(i,c,d,m,y,v,x,!1,!0);let{left:C,top:E,width:N,height:I}=Te,H=N>0||I>0,Q=Pl!=C||Al!=E||Ll!=N||Dl!=I;if(H&&Q&&es(Te),
Je.setScale&&H&&Q){let ce=C,ae=N,re=E,G=I;if(P.ori==1&&(ce=E,ae=I,re=C,G=N),We&&on(D,zt(ce,D),zt(ce+ae,D)),Ke)for(let U in T){let Ce=T[U];U!=D&&Ce.from==null&&Ce.
min!=be&&on(U,zt(re+G,U),zt(re,U))}or()}else q.lock&&(q._lock=!q._lock,kn(c,!0,i!=null));i!=null&&(qn(Pr,Rr),Co(Pr,o,xe,Ae,te,O,null))}function pc(i,c,d,m,y,v,x){
if(q._lock)return;vn(i);let C=nn;if(nn){let E=!0,N=!0,I=10,H,Q;P.ori==0?(H=We,Q=Ke):(H=Ke,Q=We),H&&Q&&(E=xe<=I||xe>=te-I,N=Ae<=I||Ae>=O-I),H&&E&&(xe=xe<Xn?0:te),
Q&&N&&(Ae=Ae<eo?0:O),kn(null,!0,!0),nn=!1}xe=-10,Ae=-10,ge.fill(null),kn(null,!0,!0),C&&(nn=C)}function Nl(i,c,d,m,y,v,x){q._lock||(vn(i),Hs(),or(),i!=null&&Co(
ji,o,xe,Ae,te,O,null))}function Il(){A.forEach(op),Fs(o.width,o.height,!0)}In(ks,uo,Il);let oo={};oo.mousedown=$l,oo.mousemove=El,oo.mouseup=Rl,oo.dblclick=Nl,oo.
setSeries=(i,c,d,m)=>{let y=Ne.match[2];d=y(o,c,d),d!=-1&&Ut(d,m,!0,!1)},tt&&(nt(Ki,w,$l),nt(Er,w,El),nt(Bi,w,i=>{vn(i),To(!1)}),nt(Gi,w,pc),nt(ji,w,Nl),Ur.add(
o),o.syncRect=To);let ts=o.hooks=e.hooks||{};function Be(i,c,d){Js?So.push([i,c,d]):i in ts&&ts[i].forEach(m=>{m.call(null,o,c,d)})}(e.plugins||[]).forEach(i=>{
for(let c in i.hooks)ts[c]=(ts[c]||[]).concat(i.hooks[c])});let Ol=(i,c,d)=>d,Ne=Ie({key:null,setSeries:!1,filters:{pub:ra,sub:ra},scales:[D,S[1]?S[1].scale:null],
match:[la,la,Ol],values:[null,null]},q.sync);Ne.match.length==2&&Ne.match.push(Ol),q.sync=Ne;let Fl=Ne.key,sr=nu(Fl);function Co(i,c,d,m,y,v,x){Ne.filters.pub(i,
c,d,m,y,v,x)&&sr.pub(i,c,d,m,y,v,x)}sr.sub(o);function mc(i,c,d,m,y,v,x){Ne.filters.sub(i,c,d,m,y,v,x)&&oo[i](null,c,d,m,y,v,x)}o.pub=mc;function hc(){sr.unsub(
o),Ur.delete(o),hn.clear(),Or(ks,uo,Il),p.remove(),me?.remove(),Be("destroy")}o.destroy=hc;function rr(){Be("init",e,t),ml(t||e.data,!1),F[D]?Qs(D,F[D]):Hs(),jo=
Te.show&&(Te.width>0||Te.height>0),bn=St=!0,Fs(e.width,e.height)}return S.forEach(dl),A.forEach(Gu),n?n instanceof HTMLElement?(n.appendChild(p),rr()):n(o,rr):rr(),
o}Qe.assign=Ie;Qe.fmtNum=Yr;Qe.rangeNum=xs;Qe.rangeLog=Ms;Qe.rangeAsinh=Gr;Qe.orient=Fn;Qe.pxRatio=pe;Qe.join=jf;Qe.fmtDate=Qr,Qe.tzDate=rd;Qe.sync=nu;{Qe.addGap=
qd,Qe.clipGaps=As;let e=Qe.paths={points:au};e.linear=cu,e.stepped=Wd,e.bars=Kd,e.spline=Gd}var sp=150,rp=60,lp=[1,2,5].flatMap(e=>Array.from({length:10},(t,n)=>e*10**n)).sort((e,t)=>e-t);function mu({title:e,times:t,nodes:n,values:o,format:s,max:l,whole:a}){
let{ref:u,width:f}=lo(),p=Dn("(prefers-color-scheme: dark)"),h=Xe(void 0),_=n.map((g,w)=>{let k=o[w].at(-1);return`${Z(g)} ${k==null?"unknown":s(k)}`}),b=et(1e3*
((t.at(-1)??0)-(t[0]??0)));return de(()=>{if(f===0)return;let g=getComputedStyle(u.current),w=L=>g.getPropertyValue(L),k={stroke:w("--quiet"),font:`11px ${g.fontFamily}`,
grid:{stroke:w("--line"),width:1},ticks:{show:!1}},M={width:f,height:sp,legend:{show:!1},cursor:{y:!1,points:{size:5}},scales:{x:{range:(L,S,A)=>[Math.min(S,A-rp),
A]},y:{range:(L,S,A)=>[0,l??Math.max(a?4:0,A*1.15)]}},series:[{},...n.map((L,S)=>({stroke:w(`--series-${S%8}`),width:1.5,points:{show:!1}}))],axes:[{...k,size:24,
space:70,values:(L,S)=>S.map(ip)},{...k,size:58,space:36,values:(L,S)=>S.map(s),...a&&{incrs:lp}}]};return h.current=new Qe(M,[t,...o],u.current),()=>h.current?.
destroy()},[f,p,n.join()]),de(()=>h.current?.setData([t,...o]),[t[0],t.at(-1)]),r("figure",{class:"chart",children:[r("figcaption",{children:e}),r("div",{ref:u,
class:"plot",role:"img","aria-label":`${e} in the last ${b}; now ${_.join(", ")}`})]})}function ip(e){return new Date(e*1e3).toLocaleTimeString("en-GB",{hour:"2\
-digit",minute:"2-digit",second:"2-digit"})}var jt=e=>J(Math.round(e)),sl=e=>e>=1e3?`${(e/1e3).toFixed(1)} s`:`${J(Number(e.toPrecision(2)))} ms`,ap=[{title:"Requests a second",key:"requests",needs:"reque\
sts",format:jt,whole:!0},{title:"Failed requests a second (5xx)",key:"requestErrors",needs:"requests",format:jt,whole:!0},{title:"Mean time of a request",key:"r\
equestsMillis",needs:"requests",format:sl},{title:"Commits a second",key:"commits",needs:"commits",format:jt,whole:!0},{title:"Mean time of a commit",key:"commi\
tsMillis",needs:"commits",format:sl},{title:"Writes that wait for the database",key:"storeQueue",needs:"commits",format:jt,whole:!0},{title:"Calls a second",key:"\
calls",needs:"calls",format:jt,whole:!0},{title:"Failed calls a second",key:"callErrors",needs:"calls",format:jt,whole:!0},{title:"Mean time of a call",key:"cal\
lsMillis",needs:"calls",format:sl},{title:"Receivers with late timers",key:"lateTimers",needs:"lateTimers",format:jt,whole:!0},{title:"Dead timers",key:"deadTim\
ers",needs:"deadTimers",format:jt,whole:!0},{title:"Processor",key:"cpu",format:Lo,max:1},{title:"Heap",key:"heap",format:Ct},{title:"Processes",key:"processes",
format:jt,whole:!0},{title:"Messages a second to other nodes",key:"messages",format:jt,whole:!0}];function hu(){let{history:e}=z,t=[...new Set(e.flatMap(l=>[...l.
nodes.keys()]))].sort(),n=e.map(l=>l.time),o=(l,a)=>e.map(({nodes:u})=>u.get(l)?.[a]??null),s=l=>e.some(a=>[...a.nodes.values()].some(u=>l in u));return r("sect\
ion",{class:"card",children:[r("h2",{children:"Traffic and load"}),r("ul",{class:"legend","aria-hidden":"true",children:t.map((l,a)=>r("li",{class:`series-${a%8}`,
children:Z(l)},l))}),r("div",{class:"charts",children:ap.filter(({needs:l})=>!l||s(l)).map(({title:l,key:a,needs:u,...f})=>r(mu,{title:l,times:n,nodes:t,...f,values:t.
map(p=>o(p,a))},l))})]})}function Rs(e){let t=n=>n.labels?.zone??"";return[...Map.groupBy(e,n=>n.labels?.region)].map(([n,o])=>({name:n,nodes:n===void 0?o:o.toSorted((s,l)=>t(s).localeCompare(
t(l)))})).sort((n,o)=>n.name===void 0?1:o.name===void 0?-1:n.name.localeCompare(o.name))}function gu(e,t){let n=new Set(t.nodes.map(s=>s.name)),o=e.nodes.flatMap(
s=>s.links??[]).flatMap(s=>n.has(s.peer)&&s.roundTripMillis!==void 0?[s.roundTripMillis]:[]).sort((s,l)=>s-l);return o[Math.floor(o.length/2)]}var up=8;function _u({cluster:e}){let t=Rs(e.nodes.filter(n=>n.state!=="left")).flatMap(n=>n.nodes);return r("section",{class:"card",children:[r("h2",{children:"\
Who sees whom"}),r("p",{class:"quiet",children:"Each row tells what one node sees, its round trip, and how much it sends there. A lost node cannot be asked."}),
r("div",{class:"wide",tabIndex:0,role:"region","aria-label":"Who sees whom",children:r("table",{class:t.length>up?"links many":"links",children:[r("thead",{children:r(
"tr",{children:[r("td",{}),t.map(n=>r("th",{scope:"col",title:n.name,children:Z(n.name)},n.name))]})}),r("tbody",{children:t.map(n=>r("tr",{children:[r("th",{scope:"\
row",title:n.name,children:Z(n.name)}),t.map(o=>r(cp,{from:n,to:o},o.name))]},n.name))})]})})]})}function cp({from:e,to:t}){if(e===t)return r("td",{class:"self",
children:"·"});let n=Ro(e,t);if(n===void 0)return r("td",{class:"unknown",children:"?"});if(!n)return r("td",{class:"blind",children:"✕ no"});let o=e.links?.
find(a=>a.peer===t.name),s=ki(z.recent[0],z.cluster,e.name,t.name),l=o?.queuedBytes??0;return r("td",{class:"seen",title:o&&`${J(o.waiting)} senders wait, ${Ct(
l)} queued`,children:["✓ ",o?.roundTripMillis!==void 0&&Pn(o.roundTripMillis),s!==void 0&&r("span",{class:"rate",children:`${Ct(s)}/s`}),l>1e6&&r("span",{class:"\
warn",children:[" ",Ct(l)," queued"]})]})}function vu(){let{cluster:e}=Bt();if(!e)return r("p",{class:"quiet",children:"Waiting for the first answer…"});let t=Rs(e.nodes);return r(ne,{children:[t.some(
n=>n.name!==void 0)?t.map(n=>r(fp,{region:n,all:t},n.name??"")):r(wu,{label:"Nodes",nodes:e.nodes}),r(hu,{}),r("div",{class:"pair",children:[r(_u,{cluster:e}),r(
"div",{children:[r(gp,{supervisors:e.supervisors??[]}),r(_p,{problems:e.discovery??[]})]})]})]})}function fp({region:e,all:t}){let n=a=>a.name??"No region",o=e.
nodes.filter(a=>a.state!=="left"),s=o.filter(a=>a.state==="up").length,l=[e,...t.filter(a=>a!==e)].flatMap(a=>{let u=gu(e,a);return u===void 0?[]:[`${Pn(u)} ${a===
e?"inside":`to ${a.name??"nodes without a region"}`}`]});return r("section",{class:"region","data-region":e.name,children:[r("header",{children:[r("h2",{children:n(
e)}),r("span",{class:s<o.length?"warn":"quiet",children:[J(s)," of ",ke(o.length,"node")," up"]}),l.length>0&&r("span",{class:"quiet",children:["Round trips: ",
l.join(" · ")]})]}),r(wu,{label:`Nodes: ${n(e)}`,nodes:e.nodes})]})}function wu({label:e,nodes:t}){return r("ul",{class:"nodes","aria-label":e,children:t.map(n=>r(
pp,{node:n},n.name))})}function dp(e,t){return e.state==="missing"?["lost","Missing"]:e.state!=="up"?[e.state,`${e.state==="lost"?"Lost":"Left"}${t?` ${t} ago`:
""}`]:e.silent?["up unready","No report"]:e.ready===!1?["up unready","Not ready"]:e.drained?["up drained","Drained"]:["up",`Up${t?` for ${t}`:""}`]}function pp({
node:e}){let t=e.since&&et(z.now()-Date.parse(e.since)),n=e.links?.reduce((f,p)=>f+p.queuedBytes,0)??0,o=e.clockSkewMillis,s=Object.entries(e.labels??{}).map(([
f,p])=>`${f} ${p}`),[l,a]=dp(e,t),u=e.problems?.filter(f=>f.severity==="critical")??[];return r("li",{class:`card node ${l}`,"data-node":e.name,children:[r("hea\
der",{children:[r("h2",{title:e.name,children:Z(e.name)}),r("span",{class:`state ${l}`,children:a})]}),r("p",{class:"quiet",children:[e.name,e.voter&&"voter",e.
version&&`Pando ${e.version}`,...s].filter(Boolean).join(" · ")}),r(mp,{node:e}),e.state!=="up"&&r(hp,{node:e}),e.state==="up"&&r(ne,{children:[e.silent&&r("p",
{class:"problem",children:"It did not answer in time: some numbers are missing."}),u.length>0&&r("p",{class:"problem",children:["Failing: ",u.map(f=>f.check).join(
", ")]}),u.length===0&&e.problem&&r("p",{class:"problem",children:e.problem}),r(yu,{name:"Processor",share:e.cpu,text:e.cpu===void 0?"–":Lo(e.cpu)}),r(yu,{name:"\
Heap",share:e.heapUsed&&e.heapMax&&e.heapUsed/e.heapMax,text:e.heapUsed===void 0?"–":`${Ct(e.heapUsed)}${e.heapMax?` of ${Ct(e.heapMax)}`:""}`})]}),e.state===
"up"&&r(ne,{children:[r("dl",{class:"facts",children:[r("div",{children:[r("dt",{children:Nt(z.noun.many)}),r("dd",{children:r("a",{href:gt("children",{node:e.name}),
children:J(z.childrenOn(e.name))})})]}),r("div",{children:[r("dt",{children:"Processes"}),r("dd",{children:r("a",{href:gt("processes",{node:e.name}),children:J(
e.processes)})})]}),r("div",{class:Math.abs(o??0)>1e3?"warn":"",children:[r("dt",{children:"Clock"}),r("dd",{children:o===void 0?"–":`${o>0?"+":o<0?"−":"±"}${J(
Math.abs(o))} ms`})]}),r("div",{class:n>1e6?"warn":"",children:[r("dt",{children:"Queued"}),r("dd",{children:Ct(n)})]})]}),e.drained?r(Re,{action:{name:"undrain",
verb:"Undrain",title:`Undrain ${e.name}`,body:{node:e.name}}}):r(Re,{action:{name:"drain",verb:"Drain",title:`Drain ${e.name}`,body:{node:e.name}}})]})]})}function mp({
node:e}){let t=Object.entries({Host:e.host,Address:e.address,Build:e.build}).filter(([,n])=>n);return t.length===0?null:r("dl",{class:"facts rows",children:t.map(
([n,o])=>r("div",{children:[r("dt",{children:n}),r("dd",{children:o})]},n))})}function hp({node:e}){let t=z.events.findLast(s=>s.kind==="node-down"&&s.subject===
e.name),n=z.childrenFrom(e.name),o=n===0&&e.since?z.takenOverSince(Date.parse(e.since)-1e3):0;return r(ne,{children:[t&&r("p",{children:t.text}),n>0&&r("p",{children:[
r("a",{href:gt("children",{from:e.name}),children:z.counted(n)})," moved to other nodes."]}),o>0&&r("p",{children:[r("a",{href:gt("children",{why:"TAKEN_OVER"}),
children:z.counted(o)})," taken over since then."]})]})}function yu({name:e,share:t=0,text:n}){return r("div",{class:`meter ${t>.9?"full":""}`,children:[r("span",
{children:e}),r("span",{children:n}),r("div",{"aria-hidden":"true",children:r("div",{style:{width:Lo(Math.min(1,t)).replace(" ","")}})})]})}function gp({supervisors:e}){
return r("section",{class:"card",children:[r("h2",{children:"Distributed supervisors"}),e.length===0&&r("p",{class:"quiet",children:"None runs here."}),e.map(t=>r(
"div",{class:"supervisor",children:[r("p",{children:[r("a",{href:gt("children",{supervisor:t.name}),children:t.name}),": ",z.counted(t.children)]}),r("p",{class:"\
quiet",children:t.placement==="quorum"?"Runs where a majority is seen":"Stays available on each side of a partition"}),t.quorum===!1&&r("p",{class:"problem",children:[
"No majority: its ",z.noun.many," are stopped."]}),r(Re,{action:{name:"redistribute",verb:"Redistribute",title:`Redistribute the ${z.noun.many} of ${t.name}`,body:{
supervisor:t.name}}})]},t.name))]})}function _p({problems:e}){return r("section",{class:"card",children:[r("h2",{children:"Discovery"}),e.length===0&&r("p",{class:"\
quiet",children:"All lookups of other nodes succeed."}),e.map(t=>r("p",{class:"problem",children:[t.node&&`${Z(t.node)}, `,t.strategy,": ",t.problem,t.since&&` \
(last answer ${et(z.now()-Date.parse(t.since))} ago)`]},`${t.node} ${t.strategy}`))]})}function Ns({number:e,done:t}){let n={number:String(e)};return r("div",{class:"choices",children:[r(Re,{action:{name:"retry-dead-letter",verb:"Retry",title:`Ret\
ry dead letter ${e}`,body:n,done:t}}),r(Re,{action:{name:"discard-dead-letter",verb:"Discard",title:`Discard dead letter ${e}`,body:n,done:t}})]})}var yp=20,bp=6e4,vp=[["message","Oldest message"],["timer","Oldest due timer"],["action","Oldest action"]];function ku(){let{value:e,problem:t}=lt("api/entities\
?bounded=true",1e3);return t?r("p",{class:"problem",children:t}):e?r(ne,{children:[r(wp,{entities:e}),r("div",{class:"pair",children:[r(Sp,{entities:e}),r(kp,{entities:e})]}),
r(xp,{total:e.deadLetters})]}):r("p",{class:"quiet",children:"Asking the node…"})}function wp({entities:e}){return r("dl",{class:"card figures",children:[r("d\
iv",{children:[r("dt",{children:"Entities in memory"}),r("dd",{children:J(Su(e.kinds.map(t=>t.active)))})]}),r("div",{children:[r("dt",{children:"Shards in use"}),
r("dd",{children:[J(Su(e.nodes.map(t=>t.shards)))," of ",J(e.shards)]})]}),vp.map(([t,n])=>{let o=e.latenessMillis[t];return r("div",{children:[r("dt",{children:n}),
r("dd",{class:o>bp?"bad":void 0,children:o<1e3?"on time":`${et(o)} late`})]},t)}),r("div",{children:[r("dt",{children:"Dead letters"}),r("dd",{class:e.deadLetters>
0?"bad":void 0,children:$o(e.deadLetters,e.moreDeadLetters)})]})]})}function Su(e){return e.reduce((t,n)=>t+n,0)}function Sp({entities:e}){let t=e.kinds.map(({kind:n,
active:o,nodes:s})=>[n,J(o),s===0?r("span",{class:"bad",children:"no node"}):ke(s,"node")]);return r("section",{class:"card kinds",children:[r("h2",{children:"K\
inds"}),r(cn,{numbers:!0,columns:["Kind","In memory","Known to"],rows:t})]})}function kp({entities:e}){let t=e.nodes.map(({node:n,build:o,shards:s,active:l})=>[
r("span",{title:n,children:Z(n)}),o??"–",J(s),l===void 0?r("span",{class:"bad",children:"no answer"}):J(l)]);return r("section",{class:"card shards",children:[
r("h2",{children:"Nodes"}),r(cn,{numbers:!0,columns:["Node","Build","Shards","In memory"],rows:t})]})}function xp({total:e}){let[t,n]=oe([]),o=`api/dead-letters\
?after=${t.at(-1)??0}&limit=${yp}`,{value:s,problem:l}=lt(o,1e3),a=s?.deadLetters??[];return r("section",{class:"card dead-letters",children:[r("header",{children:[
r("h2",{children:"Dead letters"}),e>1&&r(Re,{action:{name:"retry-dead-letters",verb:"Retry all",title:"Retry all dead letters",body:{}}})]}),l&&r("p",{class:"pr\
oblem",children:l}),s&&a.length===0&&r("p",{class:"quiet",children:t.length>0?"There are no more.":"No message, timer or action has run out of attempts."}),r("u\
l",{class:"plain entries",children:a.map(u=>r(Tp,{letter:u},u.number))}),(t.length>0||s?.more)&&r("footer",{children:[r("button",{type:"button",disabled:t.length===
0,onClick:()=>n(t.slice(0,-1)),children:"Previous"}),r("button",{type:"button",disabled:!s?.more,onClick:()=>n([...t,a.at(-1).number]),children:"Next"})]})]})}function Tp({
letter:e}){let t={message:`message from ${ro(e.name)}`,timer:`timer ${e.name}`,action:"action"}[e.type];return r("li",{children:[r("div",{class:"what",children:[
r("p",{children:[r("strong",{children:r(Ln,{entity:e.entity})}),": ",t]}),r("p",{class:"bad",children:e.error}),r("p",{class:"quiet",children:["No. ",e.number,"\
 · ",e.content," · ",ke(e.attempts,"attempt"),", the last at ",ye(e.time)]})]}),r(Ns,{number:e.number})]})}var Cp=/"[^"\\]*(?:\\.[^"\\]*)*"?|\{\}|\[\]|[{}[\],:]|\s+/g;function ll(e){let t=0,n=()=>`
${"  ".repeat(Math.max(0,Math.min(t,30)))}`;return e.replace(Cp,o=>{switch(o){case"{":case"[":return t++,o+n();case"}":case"]":return t--,n()+o;case",":return o+
n();case":":return": ";default:return o.trim()}})}function xu({handler:e,holder:t,holderAnswers:n,items:o,stateBytes:s,failedReceivers:l},a){let u=w=>o.filter(k=>k.status===w),[f]=u("dead"),[p]=u("retrying"),[h]=[
...u("running"),...u("ready"),...u("held-back")],[_]=u("scheduled").sort((w,k)=>Date.parse(w.due)-Date.parse(k.due)),b=e&&`The handler of ${e.request} has been \
running for ${et(e.runningMillis)}`,g=(w,k)=>{let M=o.filter(L=>L.heldBackBy===w.number).length;return`The ${Wo(w)} ${k}${M>0?`, and holds back ${ke(M,"later me\
ssage")}`:""}.`};if(e?.hung)return{severity:"critical",text:`${b}, and blocks all other requests.`};if(f)return{severity:"critical",text:g(f,"is a dead letter"),
error:f.error};if(p){let k=`${p.attempts>0?`has failed ${ke(p.attempts,"time")}`:"is postponed"} and is tried again at ${ye(p.nextAttempt)}`;return{severity:"wa\
rning",text:g(p,k),error:p.error}}if(l.length>0)return{severity:"critical",text:"A message that it has sent is a dead letter."};if(t&&!n)return{severity:"warnin\
g",text:`Its node ${Z(t)} does not say whether a handler runs.`};if(b)return{severity:"fine",text:`${b}.`};if(h){let w=`The ${Wo(h)} ${h.reason}${t?"":", and no\
 node holds the entity's shard"}.`;return{severity:h.error||!t?"warning":"fine",text:w,error:h.error}}if(_){let w=et(Date.parse(_.due)-a);return{severity:"fine",
text:`It waits for the ${Wo(_)}, which is due in ${w}.`}}return s===0?{severity:"warning",text:"Nothing is stored under this kind and id."}:{severity:"fine",text:"\
No message, timer or job waits for it."}}function Wo(e){return`${e.type} ${An(e.content)}`}var Mp=750;function Tu({params:e}){let[t,n]=[e.get("kind")??"",e.get("id")??""],o=`api/entity?${new URLSearchParams({kind:t,id:n})}`;return r(Ep,{path:o,kind:t,
id:n},o)}function Ep({path:e,kind:t,id:n}){let{value:o,problem:s,busy:l,reload:a}=xi(e),u=()=>{setTimeout(a,Mp)};return r(ne,{children:[r(hs,{kind:t,id:n}),r("h\
eader",{class:"entity-title",children:[r("h2",{children:o?ro(o.entity):`${t}/${n}`}),r("button",{type:"button",disabled:l,onClick:a,children:"Refresh"})]}),s&&r(
"p",{class:"problem",children:s}),!o&&!s&&r("p",{class:"quiet",children:"Reading the entity…"}),o&&r(ne,{children:[r(Pp,{details:o}),o.handler&&r(Ap,{handler:o.
handler,kind:t,id:n,done:u}),o.items.length>0&&r(Lp,{details:o,done:u}),r(Rp,{...o})]})]})}function Pp({details:e}){let{severity:t,text:n,error:o}=xu(e,z.now());
return r("div",{class:`notice verdict ${t}`,children:[r("p",{class:"headline",children:n}),o&&r("p",{children:o}),e.failedReceivers.map(s=>r("p",{children:[r(Ln,
{entity:s})," has failed to handle a message from it."]},s)),r("p",{class:"quiet holder",children:e.holder?`Its shard is on ${e.holder}${e.holderAnswers?"":", w\
hich does not answer"}.`:"No node holds its shard."})]})}function Ap({handler:e,kind:t,id:n,done:o}){return r("section",{class:"card","aria-label":"Handler",children:[
r("header",{children:[r("h2",{children:["Handler of ",e.request," ",r("small",{class:"quiet",children:["running for ",et(e.runningMillis)]})]}),e.hung&&r(Re,{action:{
name:"end-handler",verb:"End",title:"End the hung handler",body:{kind:t,id:n},done:o}})]}),r("pre",{class:"stack",tabIndex:0,children:e.stack})]})}function Lp({
details:e,done:t}){return r("section",{class:"card","aria-label":"Items",children:[r("h2",{children:"Messages, timers and jobs"}),r("ul",{class:"plain entries",
children:e.items.map(n=>r(Dp,{item:n,done:t},n.number))}),e.truncated&&r("p",{class:"quiet",children:"There may be more. The list has the first 100 of each type\
 and status."})]})}function Dp({item:e,done:t}){let n=[`${e.type==="timer"?"due":"stored"} at ${ye(e.due)}`,e.attempts>0&&ke(e.attempts,"failed attempt"),e.nextAttempt&&
`the next at ${ye(e.nextAttempt)}`];return r("li",{"data-status":e.status,children:[r("div",{class:"what",children:[r("p",{children:[r("strong",{children:Nt(Wo(
e))})," ",e.reason,"."]}),e.error&&r("p",{class:"bad",children:e.error}),r("p",{class:"quiet",children:["No. ",e.number," · ",r($p,{...e})," · ",n.filter(Boolean).
join(" · ")]}),e.json&&r("details",{children:[r("summary",{children:"Content"}),r("pre",{children:ll(e.json)})]})]}),e.status==="dead"&&r(Ns,{number:e.number,done:t})]})}
function $p({type:e,name:t}){return e!=="message"?r(ne,{children:`${e==="timer"?"name":"id"} ${t}`}):r(ne,{children:["from ",t.includes("/")?r(Ln,{entity:t}):t]})}
function Rp({state:e,stateBytes:t,withData:n}){let o=n?t>0?"The stored bytes are damaged.":"No state is stored.":"The state and the content of messages, timers \
and jobs can be personal data. Only a user who may act sees them.";return r("section",{class:"card","aria-label":"State",children:[r("h2",{children:["State ",r(
"small",{class:"quiet",children:t>0&&Ct(t)})]}),e===void 0?r("p",{class:"quiet",children:o}):r("pre",{tabIndex:0,children:ll(e)})]})}var Ko=200,Np=3e3;function Is(e,t){let[n,o]=oe({rows:new Map}),s=Xe({first:0,last:0}),l=Xe(()=>{});de(()=>{if(e===void 0)return;let u=!1,f,p=new Map,h=async()=>{
clearTimeout(f);let _=Math.floor(s.current.first/Ko)*Ko;try{for(let b=_;b===_||b<s.current.last;b+=Ko){let g=e.includes("?")?"&":"?",w=await En(`${e}${g}offset=${b}\
&limit=${Ko}`);if(u)return;if(p=new Map(p),w[t].forEach((k,M)=>p.set(b+M,k)),o({path:e,total:w.total,rows:p}),b+Ko>=w.total)break}}catch(b){if(u)return;o({path:e,
rows:new Map,problem:b.message})}clearTimeout(f),f=setTimeout(h,Np)};return l.current=()=>{h()},h(),()=>{u=!0,clearTimeout(f)}},[e,t]);let a=(u,f)=>{s.current={
first:u,last:f},n.path===e&&!(n.rows.has(u)&&n.rows.has(Math.min(f,n.total??0)-1))&&l.current()};return{...n.path===e?n:{rows:new Map},show:a}}var Ip=[{title:"Name"},{title:"Registry"},{title:"Node"},{title:"Process"},{title:"Token"}];function Cu({params:e}){let[t,n]=oe(e.get("search")??""),o=_s(t),s=o?
`api/names?${new URLSearchParams({search:o})}`:"api/names",{total:l,rows:a,problem:u,show:f}=Is(s,"names");return r("div",{class:"split names",children:[r("div",
{class:"main",children:[r(dn,{what:"Search for a name",value:t,onChange:n}),r("p",{class:"found",role:"status",children:l!==void 0&&ke(l,"name")}),r(fn,{label:"\
Names",kind:"names",columns:Ip,count:l??0,row:p=>Op(a.get(p)),onShow:f,empty:u??(l===void 0?"Asking the node…":o?"No name matches.":"No name is registered.")})]}),
r(Fp,{})]})}function Op(e){return e?[e.key,e.registry,e.node&&Z(e.node),e.pid&&e.node&&r(Io,{node:e.node,pid:e.pid}),e.token]:["…"]}function Fp(){let{value:e,
problem:t}=lt("api/groups",3e3);return r("section",{class:"card groups",children:[r("h2",{children:"Groups"}),t&&r("p",{class:"problem",children:t}),e?.groups.length===
0&&r("p",{class:"quiet",children:"No process is in a group."}),e?.groups.map(n=>r("details",{children:[r("summary",{children:[n.name," ",r("span",{class:"quiet",
children:ke(n.members.length,"member")})]}),r("ul",{class:"plain",children:n.members.map(o=>r("li",{children:r(Io,{node:o.node,pid:o.pid})},o.pid))})]},n.name))]})}function Eu({node:e,pid:t}){let{value:n,problem:o}=lt(`api/nodes/${encodeURIComponent(e)}/processes/${encodeURIComponent(t)}`),s=n?.name||t;return r(gs,{title:s,
onClose:()=>Me({pid:""}),children:[o&&r("p",{class:"problem",children:o}),!n&&!o&&r("p",{class:"quiet",children:"Asking the process…"}),n&&r(ne,{children:[r("\
dl",{class:"facts rows",children:[r(yo,{name:"Process",children:n.pid}),r(yo,{name:"Type",children:n.type}),r(yo,{name:"Status",children:n.status}),r(yo,{name:"\
Mailbox",children:J(n.mailbox)}),r(yo,{name:"Restarts",children:J(n.restarts)}),r(yo,{name:"Started",children:n.since&&ye(n.since)})]}),r("h3",{children:"State"}),
r("pre",{tabIndex:0,"aria-label":"State",children:n.state??"It told none."}),r(Mu,{title:"Links",pids:n.links}),r(Mu,{title:"Monitors",pids:n.monitors}),r("div",
{class:"buttons",children:r(Re,{action:{name:"stop",verb:"Stop",title:`Stop ${s}`,body:{pid:t}}})})]})]})}function yo({name:e,children:t}){return t?r("div",{children:[
r("dt",{children:e}),r("dd",{children:t})]}):null}function Mu({title:e,pids:t=[]}){return t.length===0?null:r(ne,{children:[r("h3",{children:e}),r("ul",{class:"\
plain",children:t.map(n=>r("li",{children:n},n))})]})}var Hp=50,Vp=[{title:"Process"},{title:"Type"},{title:"Mailbox"},{title:"Restarts"}];function Pu({root:e,label:t,selected:n,onSelect:o}){let[s,l]=oe(new Set),a=an(
()=>qp(e,s),[e,s]),u=f=>{let p=new Set(s);p.delete(f)||p.add(f),l(p)};return r(fn,{label:t,kind:"tree",columns:Vp,count:a.length,row:f=>Up(a[f],u),branch:f=>{let{
process:p,depth:h,open:_}=a[f];return{level:h+1,open:_,toggle:()=>u(il(p))}},selected:f=>n!==null&&a[f].more===void 0&&a[f].process.pid===n,onSelect:f=>{let{process:p,
more:h}=a[f];h===void 0&&p.pid&&o(p.pid)},empty:"Nothing runs here."})}function il(e){return e.pid??"root"}function qp(e,t){let n=[],o=(s,l)=>{let a=s.children??
[];if(a.length===0&&!s.more){n.push({process:s,depth:l});return}let u=a.length<=Hp!==t.has(il(s));if(n.push({process:s,depth:l,open:u}),!!u){for(let f of a)o(f,
l+1);s.more&&n.push({process:s,depth:l+1,more:s.more})}};return o(e,0),n}function Up({process:e,depth:t,open:n,more:o},s){let l={paddingInlineStart:`${t*1.25}re\
m`};if(o)return[r("span",{style:l,class:"quiet",children:`${J(o)} more are in the list`})];let a=e.children?.length??0,u=e.name||e.pid||e.type,f=r("span",{style:l,
class:"branch",children:[n===void 0?r("span",{class:"leaf"}):r("button",{type:"button",class:"twig",tabIndex:-1,"aria-label":`${n?"Hide":"Show"} ${J(a)} below ${u}`,
onClick:p=>{p.stopPropagation(),s(il(e))},children:n?"▾":"▸"}),r("span",{children:u}),n!==void 0&&r("span",{class:"quiet",children:[" ",J(a)]})]});return e.
pid?[f,e.strategy?`${e.type??"Supervisor"}, ${e.strategy.toLowerCase().replaceAll("_"," ")}`:e.type,r("span",{class:e.mailbox?"busy":"quiet",children:[J(e.mailbox),
r("span",{class:"unit",children:" waiting"})]}),r("span",{class:e.restarts?"busy":"quiet",children:[J(e.restarts),r("span",{class:"unit",children:" restarts"})]})]:
[f]}var zp=[{title:"Process",sort:"name"},{title:"Type",sort:"type"},{title:"Mailbox",sort:"mailbox"},{title:"Restarts",sort:"restarts"}],Wp=["mailbox","restarts"];
function Au({params:e}){Bt();let[t,n]=oe(e.get("search")??""),o=z.up().map(u=>u.name),s=e.get("node")??z.session?.node??o[0];if(!s)return r("p",{class:"quiet",children:"\
Waiting for the first answer…"});let l=e.get("pid"),a=e.get("as")==="tree";return r("div",{class:`split ${l?"open":""}`,children:[r("div",{class:"main",children:[
r("div",{class:"filters",children:[r("label",{class:"field",children:["Node",r("select",{value:s,onChange:u=>Me({node:u.currentTarget.value,pid:""}),children:[...new Set(
[...o,s])].sort().map(u=>r("option",{children:u},u))})]}),r("div",{class:"switch",role:"group","aria-label":"Show as",children:[r("button",{type:"button","aria-\
pressed":!a,onClick:()=>Me({as:""}),children:"List"}),r("button",{type:"button","aria-pressed":a,onClick:()=>Me({as:"tree"}),children:"Tree"})]}),!a&&r(dn,{what:"\
Search for a process",value:t,onChange:n})]}),a?r(Gp,{node:s,pid:l}):r(Kp,{node:s,pid:l,search:t,sort:e.get("sort")})]}),l&&r(Eu,{node:s,pid:l},l)]})}function Kp({
node:e,pid:t,search:n,sort:o}){let s=o??"mailbox",l=_s(n),a=new URLSearchParams({sort:s,...l&&{search:l}}),{total:u,rows:f,problem:p,show:h}=Is(`api/nodes/${encodeURIComponent(
e)}/processes?${a}`,"processes");return r(ne,{children:[r("p",{class:"found",role:"status",children:u!==void 0&&ke(u,"process","processes")}),r(fn,{label:`Proce\
sses of ${e}`,kind:"processes",columns:zp,count:u??0,row:_=>Bp(f.get(_)),sorted:{by:s,down:Wp.includes(s)},onSort:_=>Me({sort:_}),selected:_=>t!==null&&f.get(_)?.
pid===t,onSelect:_=>Me({pid:f.get(_)?.pid}),onShow:h,empty:p??(u===void 0?"Asking the node…":"No process matches.")})]})}function Bp(e){return e?[e.name||e.pid,
e.type,r("span",{class:e.mailbox?"busy":"quiet",children:[J(e.mailbox),r("span",{class:"unit",children:" waiting"})]}),r("span",{class:e.restarts?"busy":"quiet",
children:[J(e.restarts),r("span",{class:"unit",children:" restarts"})]})]:["…"]}function Gp({node:e,pid:t}){let{value:n,problem:o}=lt(`api/nodes/${encodeURIComponent(
e)}/tree`,5e3);return o?r("p",{class:"problem",children:o}):n?r(Pu,{root:n,label:`Supervision tree of ${Z(e)}`,selected:t,onSelect:s=>Me({pid:s})},e):r("p",{class:"\
quiet",children:"Asking the node…"})}var jp=6e4;function Du({events:e,longestMillis:t}){let n=z.now(),o=Math.min(...[z.events[0]?.time,...z.cluster?.nodes.map(f=>f.since)??[]].map(Yp)),s=Math.max(n-
t,Math.min(o,n-jp)),l=n-s,a=f=>`${100*(Math.max(s,Math.min(n,f))-s)/l}%`,u=e.filter(f=>Date.parse(f.time)>s&&!$u(f));return r("div",{class:"lanes card",children:[
z.cluster?.nodes.map(f=>{let p=Jp(f,s,n);return r("div",{class:"lane",children:[r("span",{title:f.name,children:Z(f.name)}),r("div",{role:"img","aria-label":`${Z(
f.name)}: ${p.map(Lu).join(", ")}`,children:[p.map(h=>r("div",{class:h.up?"stretch":"stretch down",title:Lu(h),style:{left:a(h.from),right:`calc(100% - ${a(h.to)}\
)`}},h.from)),u.filter(h=>h.node===f.name).map(h=>r("div",{class:`mark kind-${h.kind}`,title:`${ye(h.time)}: ${h.text}`,style:{left:a(Date.parse(h.time))}},h.id))]})]},
f.name)}),r("div",{class:"lane quiet","aria-hidden":"true",children:[r("span",{}),r("p",{children:[r("span",{children:[et(l)," ago"]}),r("span",{children:"now"})]})]})]})}
function Yp(e){return e?Date.parse(e):Number.POSITIVE_INFINITY}function $u(e){return e.kind==="node-up"||e.kind==="node-down"}function Jp(e,t,n){let o=z.events.
filter(u=>$u(u)&&u.subject===e.name&&Date.parse(u.time)>t).map(u=>({up:u.kind==="node-up",at:Date.parse(u.time)})),s=e.since?Date.parse(e.since):0;o.length===0&&
o.push({up:e.state==="up",at:s});let l=o[0],a=l.at>t&&!l.up?[{up:!0,from:t,to:l.at}]:[];return o.forEach((u,f)=>{let p=o[f+1]?.at??n;a.push({up:u.up,from:Math.max(
t,u.at),to:p})}),a}function Lu({up:e,from:t,to:n}){return`${e?"up":"away"} from ${ye(new Date(t).toISOString())} to ${ye(new Date(n).toISOString())}`}var Ru=200,al=6e4,ul=[{text:"10 min",millis:10*al},{text:"1 hour",millis:60*al},{text:"1 day",millis:1440*al}],Qp={"node-up":"Node up","node-down":"Node down","\
process-crashed":"Process crashed",refused:"Refused",discovery:"Discovery",action:"Action","below-expected":"Too few nodes",problem:"Problem",resolved:"Resolved"};
function Iu(e){return Qp[e]??e.replace(/^child-/,`${Nt(z.noun.one)} `)}function Ou({params:e}){let{events:t}=Bt(),[n,o]=oe(Ru),[s,l]=oe(e.get("search")??""),a=e.
get("kind")??"",u=e.get("node")??"",f=s.toLowerCase(),p=ul.find(g=>g.text===e.get("span"))??ul[1],h=t.filter(g=>(a?g.kind===a:f||!Sr(g))&&(!u||g.node===u||g.subject===
u)&&(!f||`${g.text} ${g.subject} ${g.node}`.toLowerCase().includes(f))),_=[...new Set(t.map(g=>g.kind))].sort(),b=[...new Set(t.flatMap(g=>g.node??[]))].sort();
return r(ne,{children:[r("div",{class:"filters",children:[r(dn,{what:"Search the events",value:s,onChange:l}),r(Nu,{name:"kind",label:"Kind",value:a,options:_,all:`\
All but starts and ends of ${z.noun.many}`,text:Iu}),r(Nu,{name:"node",label:"Node",value:u,options:b,text:Z}),r("div",{class:"switch",role:"group","aria-label":"\
Time that is drawn",children:ul.map(g=>r("button",{type:"button","aria-pressed":g===p,onClick:()=>Me({span:g.text}),children:g.text},g.text))})]}),r(Du,{events:h,
longestMillis:p.millis}),r("p",{class:"found",role:"status",children:h.length===t.length?ke(t.length,"event"):`${J(h.length)} of ${ke(t.length,"event")}`}),r("o\
l",{class:"timeline card",reversed:!0,children:h.slice(-n).reverse().map(g=>r(Zp,{event:g},g.id))}),h.length>n&&r("button",{type:"button",onClick:()=>o(n+Ru),children:"\
Show older events"})]})}function Zp({event:e}){return r("li",{class:`kind-${e.kind}`,children:[r("time",{dateTime:e.time,children:ye(e.time)}),r("span",{class:"\
kind",children:Iu(e.kind)}),r("span",{class:"text",children:[e.count!==void 0&&e.count>1&&r("strong",{children:[J(e.count)," × "]}),(e.kind==="problem"||e.kind===
"resolved")&&r("strong",{children:[e.subject,": "]}),e.text]}),r("span",{class:"quiet node",title:e.node,children:e.node&&Z(e.node)})]})}function Nu({name:e,label:t,
value:n,options:o,all:s="All",text:l}){return r("label",{class:"field",children:[t,r("select",{value:n,onChange:a=>Me({[e]:a.currentTarget.value}),children:[r("\
option",{value:"",children:s}),o.map(a=>r("option",{value:a,children:l(a)},a))]})]})}function Fu(){let{value:e,problem:t}=lt("api/voters",1e3);return t?r("p",{class:"problem",children:t}):e?e.registries.length===0?r("p",{class:"quiet",children:"\
No registry or supervisor with voters runs here."}):r(ne,{children:e.registries.map(n=>r(Xp,{registry:n},n.name))}):r("p",{class:"quiet",children:"Asking the no\
de…"})}function Xp({registry:e}){let{name:t,leader:n,term:o,quorum:s,voters:l,sessions:a=[]}=e,u=e.kind!=="supervisor",f=l.filter(p=>p.state==="up").length;return r(
"section",{class:"card",children:[r("h2",{children:t}),s===!1?r("p",{class:"problem",children:["No majority: ",f," of ",ke(l.length,"voter")," up. ",u?"No name \
is granted":"No child runs"," until more come back."]}):r("p",{children:[f," of ",ke(l.length,"voter")," up",u?n?`, led by ${Z(n)}`:", electing a leader":"; chi\
ldren run while a majority is",u&&o!==void 0&&` in term ${J(o)}`,"."]}),r("div",{class:"pair",children:[r("table",{children:[r("caption",{children:"Voters"}),r(
"thead",{children:r("tr",{children:[r("th",{scope:"col",children:"Node"}),r("th",{scope:"col",children:"State"}),u&&r("th",{scope:"col",class:"number",children:"\
Entries behind"}),r("td",{})]})}),r("tbody",{children:l.map(p=>r("tr",{children:[r("th",{scope:"row",title:p.node,children:Z(p.node)}),r("td",{children:r("span",
{class:`state ${p.state}`,children:p.state==="lost"?"Lost":p.node===n?"Leader":"Up"})}),u&&r("td",{class:"number",children:J(p.behind)}),r("td",{children:u&&p.state===
"lost"&&r(Re,{action:{name:"remove-voter",verb:"Remove",title:`Remove ${p.node} from the voters of ${t}`,body:{registry:t,node:p.node}}})})]},p.node))})]}),r("t\
able",{hidden:!u,children:[r("caption",{children:"Nodes that use it"}),r("thead",{children:r("tr",{children:[r("th",{scope:"col",children:"Node"}),r("th",{scope:"\
col",class:"number",children:"Lease left"})]})}),r("tbody",{children:a.map(p=>r("tr",{children:[r("th",{scope:"row",title:p.node,children:Z(p.node)}),r("td",{class:"\
number",children:p.leaseMillis===void 0?"–":`${(p.leaseMillis/1e3).toFixed(1)} s`})]},p.node))})]})]})]})}function em({session:e,noun:t}){let n=e?.entities===!0,o=s=>!e?.emptyViews?.includes(s);return[{name:"application",title:"Application",view:$i,tab:n},{name:"ent\
ity",title:"Entity",view:Tu,tab:!1},{name:"entities",title:"Entities",view:ku,tab:n},{name:"cluster",title:"Cluster",view:vu,tab:!0},{name:"children",title:Nt(t.
many),view:qi,tab:o("children")},{name:"processes",title:"Processes",view:Au,tab:!0},{name:"names",title:"Names",view:Cu,tab:o("names")},{name:"voters",title:"V\
oters",view:Fu,tab:o("voters")},{name:"timeline",title:"Timeline",view:Ou,tab:!0}]}function Hu(){let{session:e,problem:t}=Bt(),n=hi(),o=Xe(null),s=em(z),l=s.filter(
h=>h.tab),a=s.find(h=>h.name===n.view),{name:u,title:f,view:p}=a??l[0];return de(()=>{document.title=[f,e?.cluster,"Pando"].filter(Boolean).join(" · ")},[f,e?.
cluster]),de(()=>{let h=_=>{let b=_.target.matches("input, select, textarea"),g=o.current.querySelector("input[type=search]");_.key!=="/"||b||!g||(_.preventDefault(),
g.focus())};return addEventListener("keydown",h),()=>removeEventListener("keydown",h)},[]),r(ne,{children:[r("header",{class:"top",children:[r("a",{class:"brand",
href:"#/",children:[r("img",{src:"icon.svg",alt:"",width:"24",height:"24"}),e?.cluster||"Pando"]}),r("nav",{"aria-label":"Views",children:l.map(h=>r("a",{href:gi(
h.name),"aria-current":h.name===u?"page":void 0,children:h.title},h.name))}),e&&r("p",{class:"who quiet",children:[e.user,", ",e.role==="operate"?"may act":"rea\
ds only"]})]}),r("main",{ref:o,class:`view-${u}`,children:[r("h1",{class:"unseen",children:f}),r(Li,{}),(a||e||t)&&r(p,{...n},u)]}),r(Pi,{}),r(pi,{closed:"This \
console is not open to all.",giver:"The cluster's operator",verb:"Open the console"})]})}Zl(r(Hu,{}),document.body);z.start();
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

uplot 1.6.32

The MIT License (MIT)

Copyright (c) 2022 Leon Sorokin

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in
all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN
THE SOFTWARE.*/

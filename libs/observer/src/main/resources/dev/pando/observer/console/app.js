var ce,Dr,ec,ln,Ys,Zo,Rr,jo,Nr,Qs,Js,tc,wo=Symbol.for("pv"),Xo={},es=[],nc=/^m(i|n|o|s|text|space)$/,$r=Array.isArray,Ir=es.slice,xn=Object.assign;function kn(e){
e&&e.parentNode&&e.remove()}function Yo(e,t,n,o,s){var i={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:wo,__v:s||++Dr,__i:-1,__u:0};return!s&&ce.vnode&&ce.
vnode(i),i}function pe(e){return e.children}function Jo(e,t){this.props=e,this.context=t,this.__g=0}function Tn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&Tn(e.__,e.__i+1)}function Ar(e){(8&e.__g||(e.__g|=8,ln.push(e),Zo++))&&Ys==
ce.debounceRendering||((Ys=ce.debounceRendering)||queueMicrotask)(Or)}function Or(){try{for(var e,t,n,o,s,i,a,u=1;ln.length;)if(ce.__k&&ce.__k(),ln.length>u&&ln.
sort(Rr),e=ln.shift(),u=ln.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,i=[],a=[],(n=xn({constructor:wo},t)).__v=t.__v+1,ce.vnode&&ce.vnode(n),Zs(s,n,t,e.__n,
s.namespaceURI,32&t.__u?[o]:null,i,o||Tn(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,Ur(i,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.
__e=null,n.__k.some(function(f){return f&&(n.__e=f.__e)})}finally{(Zo=ln.length)&&(Ys||queueMicrotask)(Or)}}function Fr(e,t,n,o,s,i,a,u,f,p,h){var y,v,g,w,k,C,L,
S=o.__k||es;for($r(t)||(t=[t]),f=oc(n,t,S,f,C=t.length),y=0;y<C;y++)(g=n.__k[y])!=null&&(v=~g.__i&&S[g.__i]||Xo,g.__i=y,L=Zs(e,g,v,s,i,a,u,f,p,h),w=g.__e,(v.ref!=
g.ref||8&v.__u)&&(v.ref&&Xs(v.ref,null,g,v),g.ref&&h.push(g.ref,g.__c||w,g)),k=k||w,!(4&g.__u)||g.__v&&f&&f==v.__e&&typeof g.type=="function"?typeof g.type=="fu\
nction"&&L!==void 0?f=L:w&&(f=w.nextSibling):f=Hr(g,f,e,!v.__v),v.__&&(v.__=v.__e=null),g.__u&=-21);return n.__e=k,f}function oc(e,t,n,o,s){var i,a,u,f,p,h,y,v,
g,w=n.length,k=w,C=0,L=0,S=e.__k=Array(s);for(i=0;i<s;i++)(a=t[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?
a=S[i]=Yo(null,a):$r(a)?a=S[i]=Yo(pe,{children:a}):a.constructor===wo&&a.__b?a=S[i]=Yo(a.type,a.props,a.key,a.ref,a.__v):S[i]=a,f=i+C,a.__=e,a.__b=e.__b+1,u=null,
~(p=a.__i=sc(a,n,f,k))&&(k--,(u=n[p])&&(u.__u|=2)),u&&u.__v?(a.__u|=16,p==f-1?C--:p==f+1?C++:p!=f&&(p>f?C--:C++,L=1)):(~p||(s>w?C--:s<w&&C++),typeof a.type!="fu\
nction"&&(a.__u|=4))):S[i]=null;if(L){for(h=[],y=[],i=0;i<s;i++)if((a=S[i])&&16&a.__u){for(C=0,v=h.length;C<v;)h[g=C+v>>1]<a.__i?C=g+1:v=g;h[C]=a.__i,y[i]=C+1}for(C=
h.length;i--;)y[i]&&(y[i]==C?C--:S[i].__u|=4)}if(k)for(i=0;i<w;i++)!(u=n[i])||2&u.__u||(u.__e==o&&(o=Tn(u)),el(u,u));return o}function Hr(e,t,n,o){var s,i,a,u,f;
if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(i=0;i<s.length;i++)(a=s[i])&&(a.__=e,t=Hr(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=Tn(e))&&
!t.parentNode&&(t=null),u=e.__e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(u!=f&&(!o&&n.moveBefore&&u.parentNode?n.moveBefore(u,t):n.insertBefore(u,t||null)),t=u;(t=
t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s"););return t}function sc(e,t,n,o){var s,i=e.key,a=e.type,u=t[n],f=u&&!(2&u.__u);if(u===null&&i==null||f&&i==u.key&&a==u.type)return n;if(o>(f?1:0)){for(s=n-1;s>=0;s--)if((u=
t[s])&&!(2&u.__u)&&i==u.key&&a==u.type)return s;for(s=n+1;s<t.length;s++)if((u=t[s])&&!(2&u.__u)&&i==u.key&&a==u.type)return s}return-1}function Lr(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Go(e,t,n,o,s){var i,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.
cssText=o=""),o)for(t in o)n&&t in n||Lr(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||Lr(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=Js[t]||(Js[t]=lc(t)),(e.__a||(e.__a={}))[t]=Qs,i=t!=(t=t.replace(Nr,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,i):e.removeEventListener(t,a,i));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function lc(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[jo]==null)t[jo]=Qs++;else if(t[jo]<this.__a[e])return;return n(ce.event?ce.event(t):t)}}}function Zs(e,t,n,o,s,i,a,u,f,p){var h,
y,v,g,w,k,C,L,S,A,T,G,D,j,q,Z,W,P,K=t.type;if(t.constructor!==wo)return null;128&n.__u&&(f=32&n.__u,h=n.__c.__z)&&(t.__u|=f,y=i=[],h.nodeType==8?u=Qo(h,i):i.push(
h),u=i[0]||u),(h=ce.__b)&&h(t);e:if(typeof K=="function"){v=a.length;try{if(L=t.props,S=(h=K.prototype)&&h.render,A=(h=K.contextType)&&o[h.__c],T=h?A?A.props.value:
h.__:o,(g=n.__c)?(t.__c=g,2&g.__g&&(g.__g|=1)):(S?t.__c=g=new K(L,T):(t.__c=g=new Jo(L,T),g.constructor=K,g.render=ic),A&&A.sub(g),g.state||(g.state={}),g.__n=o,
g.__g|=8,g.__h=[],g.__k=[]),S&&(g.__s||(g.__s=g.state),K.getDerivedStateFromProps&&(g.__s==g.state&&(g.__s=xn({},g.__s)),xn(g.__s,K.getDerivedStateFromProps(L,g.
__s)))),w=g.props,k=g.state,g.__v=t,n.__c){if(L!==w&&S&&!K.getDerivedStateFromProps&&g.componentWillReceiveProps&&g.componentWillReceiveProps(L,T),t.__v==n.__v&&
!(8&g.__g)||!(4&g.__g)&&g.shouldComponentUpdate&&g.shouldComponentUpdate(L,g.__s,T)===!1){t.__v!=n.__v&&(g.props=L,g.state=g.__s,g.__g&=-9),t.__e=n.__e,t.__k=n.
__k,t.__k.some(function(N){N&&(N.__=t)}),es.push.apply(g.__h,g.__k),g.__k=[],g.__h.length&&a.push(g),u=Tn(n);break e}g.componentWillUpdate&&g.componentWillUpdate(
L,g.__s,T),S&&g.componentDidUpdate&&g.__h.push(function(){g.componentDidUpdate(w,k,C)})}else S&&!K.getDerivedStateFromProps&&g.componentWillMount&&g.componentWillMount(),
S&&g.componentDidMount&&g.__h.push(g.componentDidMount);g.context=T,g.props=L,g.__P=e,g.__g&=-5,G=ce.__r,D=S?1:25;do g.__g&=-9,G&&G(t),h=g.render(g.props,g.state=
g.__s,g.context);while(8&g.__g&&--D);S&&(es.push.apply(g.__h,g.__k),g.__k=[]),g.state=g.__s,g.getChildContext&&(o=xn({},o,g.getChildContext())),S&&n.__c&&g.getSnapshotBeforeUpdate&&
(C=g.getSnapshotBeforeUpdate(w,k)),j=h&&h.type===pe&&h.key==null?h.props.children:h,L.__P&&(h=u,s=(e=L.__P).namespaceURI,f=i=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(N){N&&el(N,N)}),n.__k=null),u=n.__k&&Tn(n,0)),u=Fr(e,j,t,n,o,s,i,a,u,f,p),L.__P&&(t.__e=null,u=h),t.__u&=-161,y&&y.some(kn),g.__h.length&&a.push(g),
1&g.__g&&(g.__g&=-4)}catch(N){if(a.length=v,t.__v=null,f||i)if(N&&N.then){if(t.__u|=128|f,i){for(~(W=i.indexOf(u||void 0))||(W=i.length);(P=i[W-1])&&P.nodeType==
8;)W--;for(;W<i.length;W++)if(P=i[W])if(i[W]=null,q){if(P==Z)break}else{if(P.nodeType!=8)break;P.data.startsWith("$s")&&(Z=Qo(q=P))}}if(!q){for(;u&&u.nodeType==
8&&u.nextSibling;)u=u.nextSibling;q=u}(h=Qo(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,u=h):t.__e=u,u=u&&u.nextSibling}else i&&i.some(kn);else t.__e=n.__e;t.__k||(t.
__k=n.__k||[]),t.__k.some(function(R){R&&(R.__=t)}),N&&N.then||Vr(t),(h=n.__c)&&h.__v!=t&&((t.__c=h).__v=t),ce.__e(N,t,n)}}else u=t.__e=rc(n.__e,t,n,o,s,i,a,f,p,
e);return(h=ce.diffed)&&h(t),u}function Qo(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(
"$s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Vr(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Vr))}function Ur(e,t,n){for(var o=0;o<
n.length;)Xs(n[o++],n[o++],n[o++]);ce.__c&&ce.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(i){i.call(s)})}catch(i){ce.__e(i,s.__v)}})}function rc(e,t,n,o,s,i,a,u,f,p){
var h,y,v,g,w,k,C,L,S=n.props||Xo,A=t.props,T=t.type;if(T=="svg"?s="http://www.w3.org/2000/svg":T=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://w\
ww.w3.org/1999/xhtml"),i){for(h=0;h<i.length;h++)if((w=i[h])&&(T?w.localName==T:w.nodeType==3)){e=w,i[h]=null;break}}if(!e){if(L=p.ownerDocument||document,!T)return L.
createTextNode(A);e=L.createElementNS(s,T,A.is?A:p),u&&(ce.__m&&ce.__m(t,i),u=!1),i=null}if(T){if(p=T=="template"&&e.content||e,i=T=="textarea"&&A.defaultValue!=
null?null:i&&Ir.call(p.childNodes),!u&&i)for(S={},h=0;h<e.attributes.length;h++)S[(w=e.attributes[h]).name]=w.value;for(h in S)w=S[h],h=="dangerouslySetInnerHTM\
L"?v=w:h=="children"||h in A||h=="value"&&"defaultValue"in A||h=="checked"&&"defaultChecked"in A||Go(e,h,null,w,s);for(h in A)w=A[h],h=="children"?g=w:h=="dange\
rouslySetInnerHTML"?y=w:h=="value"?k=w:h=="checked"?C=w:u&&typeof w!="function"||S[h]===w||Go(e,h,w,S[h],s);y?(u||v&&(y.__html==v.__html||y.__html==e.innerHTML)||
(e.innerHTML=y.__html),t.__k=[]):(v&&(e.textContent=""),(T=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&nc.test(T))&&(s="http://www.w3.org/1999/xh\
tml"),Fr(p,g,t,n,o,s,i,a,i?i[0]:n.__k&&Tn(n,0),u,f),i&&i.some(kn)),u&&T!="textarea"||(h="value",T=="progress"&&k==null?e.removeAttribute(h):k==null||k===e[h]&&(T!=
"progress"||k)||Go(e,h,k,S[h],s),h="checked",C!=null&&C!=e[h]&&Go(e,h,C,S[h],s))}else S===A||u&&e.data==A||(e.data=A);return e}function Xs(e,t,n,o){try{typeof e==
"function"?t?t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){ce.__e(s,n)}}function el(e,t,n){var o,
s,i,a;if(ce.unmount&&ce.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Xs(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(u){
ce.__e(u,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&el(o[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=Qo(o,i=[]))&&
(o==e.__e&&i.some(kn),kn(s),kn(o)),kn(e.__e)),e.__e=e.__c=e.__=null}function ic(e,t,n){return this.constructor(e,n)}function zr(e,t){var n,o,s,i;ce.__&&ce.__(e,
t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=Yo(pe,{children:[e]}),s=[],i=[],Zs(t,t.__k,o||Xo,Xo,t.namespaceURI,o?null:t.firstChild?
Ir.call(t.childNodes):null,s,o?o.__e:t.firstChild,n,i),Ur(s,t.__k,i),t.__k.props.children=null}ce={__e:function(e,t,n,o){for(var s,i,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(i=s.constructor)&&i.getDerivedStateFromError)&&s.setState(
i.getDerivedStateFromError(e)),s.componentDidCatch&&(s.componentDidCatch(e,o||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(u){e=u}}throw Zo=0,e}},Dr=0,ec=function(e){
return e!=null&&e.constructor===wo},Jo.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=xn({},this.state)),typeof e=="function"&&(e=
e(xn({},n),this.props)),e&&(xn(n,e),this.__v&&(t&&this.__k.push(t),Ar(this)))},Jo.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),Ar(
this))},Jo.prototype.render=pe,ln=[],Zo=0,Rr=function(e,t){return e.__v.__b-t.__v.__b},jo=Symbol(),Nr=/(PointerCapture)$|Capture$/i,Qs=0,Js={},tc=0;var Jr,at,Wr,tl=Object.is,ts=0,Qr=[],ns=[],Be=ce,qr=Be.__r,Kr=Be.diffed,Br=Be.__c,Gr=Be.unmount;function ko(e){var t=Jr++;Be.__h&&Be.__h(at,t,ts||e),ts=0;var n=at.
__H||(at.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function oe(e){return ts=1,ol(ei,e)}function ol(e,t,n){var o,s=ko(2);return s.t=e,s.__c||(s.__=[n?n(t):
ei(void 0,t),function(i){var a=(s.__N||s.__)[0],u=s.t(a,i);tl(a,u)||(s.__N=[u,s.__[1]],s.__c.setState({}))}],s.__c=at,at.__f||(at.__f=!0,at.shouldComponentUpdate=
(o=at.shouldComponentUpdate,function(i,a,u){var f=this.__H;if(!f)return!0;var p=!1,h=this.props!=i;if(f.__.some(function(v){v.__N&&(p=!0,tl(v.__[0],v.__N[0])||(h=
!0))}),o){var y=o.call(this,i,a,u);return p?y||h:y}return!p||h}))),s.__}function me(e,t){var n=ko(3);!Be.__s&&sl(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,at.__H.__h.push(
n))}function os(e,t){var n=ko(4);!Be.__s&&sl(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,at.__h.push(n))}function Ze(e){return ts=5,rn(function(){return{current:e}},[])}function rn(e,t){var n=ko(7);return sl(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Zr(){for(var e=ko(11),t=at.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function Xr(e){for(var t,
n=[],o=function(){try{So(t)}catch(s){e?Be.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=ns.shift();)o();ns=n}function ac(){var e;do for(Xr(
1);e=Qr.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(So),t.__h.some(nl),t.__h=[]}catch(n){t.__h=[],Be.__e(n,e.__v)}}while(ns.length)}Be.__k=Xr,Be.__r=function(e){
qr&&qr(e);var t=e.__c,n=t.__H;n&&(at==t?t.__h=[]:(n.__h.some(So),n.__h.some(nl)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),at=t,Jr=
0},Be.diffed=function(e){Kr&&Kr(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&Yr(Qr.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),at=null},Be.__c=function(e,t){
t.some(function(n){try{n.__h.some(So),n.__h=n.__h.filter(function(o){return!o.__||nl(o)})}catch(o){n.__h=[function(){throw o}]}}),Br&&Br(e,t)},Be.unmount=function(e){
Gr&&Gr(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,
Yr(ns.push(s))}else So(s)}catch(i){t=i}}),o.__H=void 0,t&&Be.__e(t,o.__v))};var jr=typeof requestAnimationFrame=="function";function uc(e){var t=function(){clearTimeout(
n),jr&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=jr&&requestAnimationFrame(t)}function Yr(e){e!=1&&Wr==Be.requestAnimationFrame||((Wr=Be.requestAnimationFrame)||
uc)(ac)}function So(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function nl(e){e.__c=e.__()}function sl(e,t){return!e||e.length!=t.length||t.some(function(n,o){
return!tl(n,e[o])})}function ei(e,t){return typeof t=="function"?t(e):t}var ll="pando.token";var ss=class e extends Error{constructor(n,o,s){super(o);this.status=n;this.field=s}status;field;static of(n,o){let s=`the server answered ${n}`;try{let{error:i,
detail:a,field:u}=JSON.parse(o);return new e(n,i??a??s,u)}catch{return new e(n,o===""||o.startsWith("<")?s:o)}}},ti=()=>Promise.reject(new Error("nobody can be \
asked for a token")),rl;function ni(e){ti=e}async function cc(e){for(;;){let t=sessionStorage.getItem(ll);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof ss&&n.status===401))throw n}
t===sessionStorage.getItem(ll)&&(rl??=ti(t!==null).finally(()=>rl=void 0),sessionStorage.setItem(ll,await rl))}}function xo(e,t,n,o=15e3){return cc(async s=>{let i=new Headers(
t.headers);s&&i.set("Authorization",s);let a=new AbortController,u=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,f=setTimeout(()=>a.abort(new Error("th\
e server does not answer")),o);try{let p=await fetch(e,{...t,headers:i,signal:u,cache:"no-store"});if(!p.ok)throw ss.of(p.status,await p.text());return await n(
p)}catch(p){throw p instanceof TypeError?new Error("the server cannot be reached"):p}finally{clearTimeout(f)}})}function Mn(e){return xo(e,{},t=>t.json())}var fc=Symbol.for("pv"),dc=0;function l(e,t,n,o,s,i){t||(t={});var a,u,f=t;if("ref"in f&&typeof e!="function")for(u in f={},t)u=="ref"?a=t[u]:f[u]=t[u];var p={type:e,props:f,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:fc,__v:--dc,__i:-1,__u:0};return(s||i)&&(p.__source=s,p.__self=i),ce.vnode&&ce.vnode(p),p}function oi({closed:e,giver:t,verb:n}){let[o,s]=oe(),i=Ze(null);return os(()=>ni(u=>new Promise(f=>s({refused:u,answer:f}))),[]),me(()=>{o&&i.current.showModal()},
[o]),o?l("dialog",{ref:i,class:"login","aria-labelledby":"login-title",onClose:()=>i.current?.showModal(),children:l("form",{method:"dialog",onSubmit:u=>{u.preventDefault();
let f=new FormData(u.currentTarget).get("token");s(void 0),o.answer(f.trim())},children:[l("h2",{id:"login-title",children:"Sign in"}),l("p",{id:"login-problem",
children:[o.refused?"That token was refused.":e," ",t," can give you one."]}),l("label",{children:["Token",l("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),l("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),l("div",{class:"buttons",children:l("button",{type:"submit",class:"primary",children:n})})]})}):null}var si=new Map;function il(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return si.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function li(){
let[e,t]=oe(il);return me(()=>{let n=()=>t(il());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function ri(e){return si.
get(e)??`#/${e}`}function Yt(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function Me(e){let{view:t,params:n}=il();for(let[o,s]of Object.
entries(e))s?n.set(o,s):n.delete(o);history.replaceState(null,"",Yt(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}var pc=25e3,ii=250,mc=5e3;async function ai(e,t,n=new AbortController().signal){let o=ii,s;for(;!n.aborted;){try{await hc(e,s,n,{...t,message(i){s=i.id??s,o=ii,
t.message(i)}})}catch(i){if(n.aborted)return;t.failed(i instanceof TypeError?"the connection broke":i.message)}await new Promise(i=>setTimeout(i,o)),o=Math.min(
2*o,mc)}}async function hc(e,t,n,o){let s=new AbortController,i=()=>setTimeout(()=>s.abort(new Error("the server is silent")),pc),u=await xo(e,{headers:t===void 0?
{}:{"Last-Event-ID":t},signal:AbortSignal.any([s.signal,n])},async p=>p);o.opened();let f=i();try{let p=gc(o.message),h=u.body.pipeThrough(new TextDecoderStream).
getReader();for(let y=await h.read();!y.done;y=await h.read())clearTimeout(f),f=i(),p(y.value)}finally{clearTimeout(f)}}function gc(e){let t="",n={event:"messag\
e",data:""};return o=>{let s=(t+o).split(/\r?\n/);t=s.pop();for(let i of s){let a=i.indexOf(":"),u=a<0?i:i.slice(0,a),f=a<0?"":i.slice(a+1).replace(/^ /,"");i===
""?(n.data&&e(n),n={event:"message",data:""}):u==="data"?n.data+=n.data?`
${f}`:f:u==="event"?n.event=f:u==="id"&&(n.id=f)}}}var _c=new Intl.NumberFormat("en"),yc=new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit",second:"2-digit"}),vc=new Intl.DateTimeFormat("en-GB",{day:"\
numeric",month:"short",hour:"2-digit",minute:"2-digit"});function J(e){return e===void 0?"–":_c.format(e)}function Se(e,t,n=`${t}s`){return`${J(e)} ${e===1?t:
n}`}function zt(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=999.5&&n<t.length-1;)e/=1e3,n++;return`${e>=10||n===0?Math.round(e):e.toFixed(1)} ${t[n]}`}function To(e){
return`${Math.round(100*e)} %`}function ls(e){return`${e<9.95?Math.max(.1,e).toFixed(1):J(Math.round(e))} ms`}function Jt(e){let t=Math.max(0,Math.round(e/1e3));
return t<100?`${t} s`:t<6e3?`${Math.round(t/60)} min`:t<48*3600?`${Math.round(t/3600)} h`:`${Math.round(t/86400)} days`}function Ge(e){if(!e)return"–";let t=new Date(
e);return t.toDateString()===new Date().toDateString()?yc.format(t):vc.format(t)}var al=new Set;function ui(e){let t=new Set;al=new Set;for(let n of e.map(ci))(t.
has(n)?al:t).add(n)}function ee(e){let t=ci(e);return t&&!al.has(t)?t:e}function ci(e){return e.split("@")[0]}var an={DOWN:"not running",TAKEN_OVER:"taken over",
DRAINED:"handed over",MOVED:"moved",REDISTRIBUTED:"redistributed",STARTED:"started"},Mo=Object.keys(an),fi={PENDING:"Its start failed, and is tried again",CRASHED:"\
It crashed too often, and starts again on demand after a pause",SUSPENDED:"Stopped: its node sees no majority",LOST_OWNER:"Its node is lost, and no other has ta\
ken it over yet"};function kt(e){return e.state&&fi[e.state]?"DOWN":e.cause??"STARTED"}function Xn(e){let t=e.state&&fi[e.state];if(t)return t;let n=e.from&&ee(
e.from);switch(e.cause){case"STARTED":return"Started on request";case"TAKEN_OVER":return`Taken over: ${n??"its former node"} was lost or stopped`;case"DRAINED":
return`Handed over by ${n??"its former node"} before it stopped`;case"MOVED":return`Moved${n?` from ${n}`:""} on request`;case"REDISTRIBUTED":return`Redistribut\
ed${n?` from ${n}`:""}`;default:return"Unknown"}}var bc=6,wc=1800,Sc=5e3,kc=20,ul=class{constructor(t){this.supervisor=t}supervisor;byId=new Map;version=0;#e=[];#n=-1;#t=new Map;change({reset:t,changed:n=[],gone:o=[]}){
t&&(this.#t=new Map(this.byId),this.byId.clear());for(let s of n){let i=this.byId.get(s.id)??this.#t.get(s.id);this.byId.set(s.id,xc(i,s))}for(let s of o)this.byId.
delete(s);this.version++}all(){return this.#n!==this.version&&(this.#e=[...this.byId.values()].sort((t,n)=>t.order<n.order?-1:t.order>n.order?1:0),this.#n=this.
version),this.#e}};function xc(e,t){let n=e?.order??t.id.replace(/\d+/g,u=>u.padStart(12,"0")).toLowerCase(),s=e&&e.node===t.node&&e.since===t.since?e.former:e,
i={...t,order:n,...s&&{former:s}},a=i;for(let u=0;a&&u<kc;u++)a=a.former;return a&&delete a.former,i}function fl(e,t){return e.from===t&&e.node!==t}function dl(e){
return e.kind==="child-started"||e.kind==="child-ended"}function di(e,t){return{time:Date.parse(e)/1e3,nodes:new Map(t)}}function pi(e,t,n,o){let[s,i]=[e,t].map(
a=>{let u=a?.nodes.find(p=>p.name===n),f=u?.links?.find(p=>p.peer===o);return f&&{sent:f.sentBytes,seconds:Date.parse(u.reportedAt??a.time)/1e3}});if(!(!s||!i||
i.sent<s.sent||i.seconds<=s.seconds))return(i.sent-s.sent)/(i.seconds-s.seconds)}var cl=class{session;cluster;recent=[];history=[];supervisors=new Map;events=[];connected=!1;problem;#e=new Set;#n=0;#t=!1;#s=0;listen(t){
return this.#e.add(t),()=>this.#e.delete(t)}start(){ai("api/live",{opened:()=>{this.connected=!0,Mn("api/session").then(t=>this.#o(()=>this.session=t),t=>this.#o(
()=>this.problem=t.message)),Mn("api/history").then(t=>this.#o(()=>this.#a(t)),()=>{})},message:t=>this.#o(()=>this.#r(t)),failed:t=>this.#o(()=>{this.connected=
!1,this.problem=t})})}now(){return this.cluster?Date.parse(this.cluster.time)+performance.now()-this.#s:Date.now()}node(t){return this.cluster?.nodes.find(n=>n.
name===t)}up(){return this.cluster?.nodes.filter(t=>t.state==="up")??[]}childrenOn(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())
s.node===t&&n++;return n}childrenFrom(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())fl(s,t)&&n++;return n}takenOverSince(t){let n=new Date(
t).toISOString(),o=0;for(let{byId:s}of this.supervisors.values())for(let i of s.values())i.cause==="TAKEN_OVER"&&(i.since??"")>=n&&o++;return o}#r({event:t,data:n}){
t==="cluster"?this.#i(JSON.parse(n)):t==="children"?this.#u(JSON.parse(n)):t==="event"&&this.#c(JSON.parse(n))}#i(t){this.cluster=t,ui(t.nodes.map(o=>o.name)),this.#s=
performance.now(),this.#l([di(t.time,t.nodes.flatMap(o=>o.load?[[o.name,o.load]]:[]))]),this.recent.push(t),this.recent.length>bc&&this.recent.shift();let n=t.supervisors?.
map(o=>o.name);if(n)for(let o of this.supervisors.keys())n.includes(o)||this.supervisors.delete(o)}#a({samples:t}){this.#l(t.map(({time:n,nodes:o})=>di(n,Object.
entries(o))))}#l(t){let n=new Map([...this.history,...t].map(o=>[o.time,o]));this.history=[...n.values()].sort((o,s)=>o.time-s.time).slice(-wc)}#u(t){let n=this.
supervisors.get(t.supervisor);n||this.supervisors.set(t.supervisor,n=new ul(t.supervisor)),n.change(t)}#c(t){if(t.id<=this.#n&&(this.events=[]),this.#n=t.id,this.
events.splice(this.events.findLastIndex(n=>n.time<=t.time)+1,0,t),this.events.length>Sc){let n=this.events.findIndex(dl);this.events.splice(Math.max(0,n),1)}}#o(t){
t(),!this.#t&&(this.#t=!0,requestAnimationFrame(()=>{this.#t=!1;for(let n of this.#e)n()}))}},le=new cl;function Wt(){let[,e]=ol(t=>t+1,0);return me(()=>le.listen(()=>e(void 0)),[]),le}function Lt(e,t=2e3){let[n,o]=oe({});return me(()=>{if(e===void 0)return;let s,
i=!1,a=async()=>{if(!document.hidden){let u=await Mn(e).then(f=>({value:f}),f=>({problem:f.message}));if(i)return;o({...u,path:e})}s=setTimeout(a,t)};return a(),
()=>{i=!0,clearTimeout(s)}},[e,t]),n.path===e?n:{}}var Tc=1e4,mi=()=>{};function pl(e){mi(e)}function hi(){let[e,t]=oe("");return mi=t,me(()=>{let n=setTimeout(()=>t(""),Tc);return()=>clearTimeout(n)},[e]),l("di\
v",{role:"status",class:"said",children:e&&l("p",{children:e})})}function ml(e,t,n){let o={method:"POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(t)};return xo(`api/actions/${e}${n?"?dry-run=true":""}`,
o,s=>s.json())}var gi=()=>{};function st({action:e,label:t=`${e.verb}…`}){return le.session?.role!=="operate"?null:l("button",{type:"button",class:"action",onClick:()=>gi(e),
children:t})}function _i(){let[e,t]=oe();return me(()=>{gi=o=>{pl(""),t(o)}},[]),l(pe,{children:[e&&l(Mc,{action:e,closed:o=>{t(void 0),pl(o)}}),l(hi,{})]})}function Mc({
action:e,closed:t}){let n=Ze(null),[o,s]=oe(e.choice?.options[0]?.value??""),[i,a]=oe(),[u,f]=oe(),[p,h]=oe(!1),y=Ze(""),v=e.choice?{...e.body,[e.choice.field]:o}:
e.body;return me(()=>n.current.showModal(),[]),me(()=>{let w=!1;return a(void 0),f(void 0),ml(e.name,v,!0).then(k=>!w&&a(k),k=>!w&&f(k.message)),()=>{w=!0}},[o]),
l("dialog",{ref:n,class:"confirmation","aria-labelledby":"action-title",onClose:()=>t(y.current),children:l("form",{method:"dialog",onSubmit:async w=>{w.preventDefault(),
h(!0);try{y.current=`Done: ${(await ml(e.name,v,!1)).text}`,n.current?.close()}catch(k){f(k.message),h(!1)}},children:[l("h2",{id:"action-title",children:e.title}),
e.choice&&l("label",{children:[e.choice.label,l("select",{value:o,onChange:w=>s(w.currentTarget.value),children:e.choice.options.map(w=>l("option",{value:w.value,
children:w.text},w.value))})]}),l("div",{class:"plan","aria-live":"polite",children:[u&&l("p",{class:"problem",children:u}),!u&&(i?l("p",{children:i.text}):l("p",
{class:"quiet",children:"Asking what would happen…"}))]}),l("div",{class:"buttons",children:[l("button",{type:"button",onClick:()=>n.current.close(),children:"\
Cancel"}),l("button",{type:"submit",class:"danger",disabled:p||!i||u!==void 0,children:p?"Working…":e.verb})]})]})})}function Co(e,t){return e.state==="up"?e.sees?.includes(t.name):void 0}function yi(e){let t=e.nodes.filter(n=>e.nodes.some(o=>o!==n&&Co(o,n)));return t.flatMap(
(n,o)=>t.slice(o+1).filter(s=>Co(n,s)===!1||Co(s,n)===!1).map(s=>[n,s]))}var hl=4;function vi(){let{cluster:e,connected:t,problem:n}=le,o=!t&&n,s=e?.problems??[],i=e&&Ec(e),a=o||i?"critical":s[0]?.severity;return l("div",{class:a?`no\
tice ${a}`:"unseen",role:"status",children:[o&&l("p",{class:"headline",children:["No connection: ",n,".",e&&` You see the state of ${Ge(e.time)}.`," Try another\
 node's console."]}),!o&&s[0]&&l("p",{class:"headline",children:Cc(e,s)}),i&&l("p",{children:i}),s.map(({check:u,reason:f,nodes:p})=>l("p",{children:[l("strong",
{children:[u!=="node"&&`${u} on `,bi(p.map(ee),"other node"),":"]})," ",f,"."]},`${u} ${f}`))]})}function Cc({nodes:e},t){let n=e.filter(s=>s.state!=="left").length,
o=e.filter(s=>s.ready).length;return o===0?"Outage: no node in reach is ready, so requests fail.":t.every(({severity:s,check:i})=>s==="info"||i==="zones")?"All \
nodes are ready.":`Degraded: ${o} of ${Se(n,"node")} ready to serve requests.`}function Ec(e){let t=yi(e).map(([n,o])=>`${ee(n.name)} and ${ee(o.name)}`);return t.
length>0?`A partition: ${bi(t,"other pair")} do not see each other.`:void 0}function bi(e,t){return e.slice(0,hl).join(", ")+(e.length>hl?`, and ${Se(e.length-hl,
t)}`:"")}function rs({title:e,onClose:t,children:n}){let o=Ze(null),s=()=>{o.current.contains(document.activeElement)&&document.querySelector(".list")?.focus(),t()};return me(
()=>{let i=a=>{a.key==="Escape"&&!document.querySelector("dialog[open]")&&s()};return addEventListener("keydown",i),()=>removeEventListener("keydown",i)},[t]),l(
"aside",{ref:o,class:"panel card","aria-label":e,children:[l("header",{children:[l("h2",{children:e}),l("button",{type:"button",class:"close","aria-label":"Clos\
e",onClick:s,children:"✕"})]}),n]})}function Eo({node:e,pid:t}){return l("a",{href:Yt("processes",{node:e,pid:t}),onClick:n=>n.stopPropagation(),children:t})}function wi({child:e,supervisor:t}){let n=[];for(let s=e;s;s=s.former)n.push(s);let o=le.events.filter(s=>s.subject===e.id);return l(rs,{title:e.id,onClose:()=>Me(
{child:""}),children:[l("dl",{class:"facts rows",children:[l("div",{children:[l("dt",{children:"Node"}),l("dd",{children:e.node})]}),l("div",{children:[l("dt",{
children:"Since"}),l("dd",{children:Ge(e.since)})]}),e.pid&&l("div",{children:[l("dt",{children:"Process"}),l("dd",{children:l(Eo,{node:e.node,pid:e.pid})})]})]}),
l("h3",{children:"Where it has been"}),l("ol",{class:"moves",children:n.map(s=>l("li",{class:`fate-${kt(s)}`,children:[l("strong",{children:ee(s.node)}),", sinc\
e ",Ge(s.since),l("br",{}),Xn(s)]},`${s.node} ${s.since}`))}),l("p",{class:"quiet",children:"The list begins with the last move before this page was opened."}),
o.length>0&&l(pe,{children:[l("h3",{children:"Events"}),l("ol",{class:"moves",children:o.map(s=>l("li",{children:[Ge(s.time),": ",s.text]},s.id))})]}),l(Pc,{child:e,
supervisor:t})]})}function Pc({child:e,supervisor:t}){let n={supervisor:t,child:e.id},o=le.up().filter(i=>i.name!==e.node),s=o.map(i=>({value:i.name,text:i.name}));
return l("div",{class:"buttons",children:[o.length>0&&l(st,{action:{name:"move",verb:"Move",title:`Move ${e.id}`,body:n,choice:{field:"to",label:"To",options:s}}}),
l(st,{action:{name:"restart",verb:"Restart",title:`Restart ${e.id}`,body:n}})]})}function Cn(e){let[t,n]=oe(()=>matchMedia(e).matches);return me(()=>{let o=matchMedia(e),s=()=>n(o.matches);return o.addEventListener("change",s),()=>o.removeEventListener(
"change",s)},[e]),t}function is(e){let[t,n]=oe(e);return me(()=>{let o=setTimeout(()=>n(e),150);return()=>clearTimeout(o)},[e]),t}var as="(max-width: 44rem)";function eo(){
let e=Ze(null),[t,n]=oe({width:0,height:0});return os(()=>{let o=e.current,s=()=>n({width:o.clientWidth,height:o.clientHeight}),i=new ResizeObserver(s);return i.
observe(o),s(),()=>i.disconnect()},[]),{ref:e,...t}}var Si=8,gl=34,Ac=34,Lc=56;function un({label:e,kind:t,columns:n,count:o,row:s,sorted:i,onSort:a,selected:u,onSelect:f,branch:p,onShow:h,empty:y}){let v=Zr(),g=Cn(
as)?Lc:Ac,{ref:w,height:k}=eo(),[C,L]=oe(0),[S,A]=oe(-1),T=Math.max(0,Math.min(Math.floor(C/g),o-1)-Si),G=Math.min(o,Math.ceil((C+k)/g)+Si),D=Math.min(S,o-1);me(
()=>h?.(T,G),[T,G]);let j=R=>{let F=Math.max(0,Math.min(o-1,R)),Q=w.current;A(F);let V=F*g,$e=V+g-(Q.clientHeight-gl);V<Q.scrollTop?Q.scrollTop=V:$e>Q.scrollTop&&
(Q.scrollTop=$e)},q=R=>{let F=D<0?void 0:p?.(D);F?.open===!R&&F.toggle()},Z=()=>{D>=0&&f?.(D)},W=Math.max(1,Math.floor((k-gl)/g)-1),P={ArrowDown:()=>j(D+1),ArrowUp:()=>j(
D-1),PageDown:()=>j(D+W),PageUp:()=>j(D-W),Home:()=>j(0),End:()=>j(o-1),Enter:Z," ":Z,...p&&{ArrowRight:()=>q(!0),ArrowLeft:()=>q(!1)}},K=R=>{let F=R.ctrlKey||R.
altKey||R.metaKey?void 0:P[R.key];!F||o===0||R.target!==R.currentTarget||(R.preventDefault(),F())},N=[];for(let R=T;R<G;R++){let F=p?.(R),[Q,...V]=s(R);N.push(l(
"div",{id:`${v}-${R}`,role:"row","aria-rowindex":R+2,"aria-selected":f&&(u?.(R)??!1),"aria-level":F?.level,"aria-expanded":F?.open,class:R===D?"row cursor":"row",
style:{height:`${g}px`},onClick:()=>{A(R),f?.(R)},children:[l("div",{role:"gridcell",class:"cell",children:Q}),l("div",{role:"presentation",class:"rest",children:V.
map(($e,be)=>l("div",{role:"gridcell",class:"cell",children:$e},be))})]},R))}return l("div",{ref:w,class:`list ${t} ${f?"selectable":""}`,role:p?"treegrid":"gri\
d","aria-label":e,"aria-rowcount":o+1,"aria-activedescendant":D>=T&&D<G?`${v}-${D}`:void 0,tabIndex:0,onKeyDown:K,onScroll:R=>L(R.currentTarget.scrollTop),children:[
l("div",{role:"rowgroup",class:"head",style:{height:`${gl}px`},children:l("div",{role:"row","aria-rowindex":1,class:"row",children:n.map(R=>l(Dc,{column:R,sorted:i,
onSort:a},R.title))})}),l("div",{role:"rowgroup",class:"body",children:[o===0&&l("div",{role:"row",children:l("div",{role:"gridcell",class:"empty",children:y})}),
l("div",{role:"presentation",style:{height:`${o*g}px`},children:l("div",{role:"presentation",style:{transform:`translateY(${T*g}px)`},children:N})})]})]})}function Dc({
column:e,sorted:t,onSort:n}){let o=t!==void 0&&t.by===e.sort,s=t?.down?"descending":"ascending";return l("div",{role:"columnheader",class:"cell","aria-sort":o?s:
void 0,children:e.sort&&n?l("button",{type:"button",class:"sort",onClick:()=>n(e.sort),children:[e.title,l("span",{"aria-hidden":"true",children:o?t.down?" ↓":
" ↑":""})]}):e.title})}function ki({label:e,children:t,total:n,matches:o,version:s,onPick:i}){let{ref:a,width:u}=eo(),f=Cn("(prefers-color-scheme: dark)"),p=Cn(as),h=Rc(n)-(p?2:0),y=Math.
max(1,Math.floor(u/h)),v=Math.max(1,Math.ceil(t.length/y))*h;me(()=>{let w=a.current.querySelector("canvas"),k=devicePixelRatio;w.width=u*k,w.height=v*k;let C=w.
getContext("2d");C.scale(k,k);let L=getComputedStyle(w),S=Object.fromEntries(Object.keys(an).map(A=>[A,L.getPropertyValue(`--fate-${A}`)]));t.forEach((A,T)=>{C.
fillStyle=S[kt(A)],C.globalAlpha=o(A)?1:.15,C.fillRect(T%y*h,Math.floor(T/y)*h,h-1,h-1)})},[s,u,v,f]);let g=w=>{let k=Math.min(y-1,Math.floor(w.offsetX/h));return t[Math.
floor(w.offsetY/h)*y+k]};return l("div",{ref:a,class:"map",children:l("canvas",{role:"img","aria-label":e,style:{height:`${v}px`,width:`${u}px`},onMouseMove:w=>{
let k=g(w);w.currentTarget.title=k?`${k.id}: ${Xn(k)}`:""},onClick:w=>{let k=g(w);k&&i(k)}})})}function Rc(e){return e>12e3?4:e>4e3?5:e>800?8:12}function xi({children:e,matches:t,filter:n,chosen:o}){let s=rn(()=>Object.groupBy(Nc(e.all()),a=>a.node),[e,e.version]),i=[...new Set([...le.up().map(a=>a.name),
...Object.keys(s)])].sort();return l("div",{class:"maps",children:i.map(a=>{let u=s[a]??[];return l("section",{class:o===a?"chosen":"",children:[l("h2",{children:l(
"button",{type:"button","aria-pressed":o===a,title:a,onClick:()=>Me({node:o===a?"":a}),children:[ee(a)," ",l("span",{class:"quiet",children:J(u.length)})]})}),l(
ki,{label:`${Se(u.length,"child","children")} on ${ee(a)}: ${$c(u)}`,children:u,total:e.byId.size,matches:t,version:`${e.version} ${n}`,onPick:f=>Me({child:f.id})})]},
a)})})}function Nc(e){let t=Object.groupBy(e,kt);return Mo.flatMap(n=>t[n]??[])}function $c(e){let t=Object.groupBy(e,kt);return Mo.flatMap(n=>t[n]?`${J(t[n].length)}\
 ${an[n]}`:[]).join(", ")}function cn({what:e,value:t,onChange:n}){return l("input",{type:"search","aria-label":e,placeholder:e,value:t,onInput:o=>{n(o.currentTarget.value),Me({search:o.
currentTarget.value})}})}var Ic=[{title:"Child",sort:"id"},{title:"Node",sort:"node"},{title:"Since",sort:"since"},{title:"Why there",sort:"why"}];function Mi({params:e}){let{supervisors:t,
cluster:n}=Wt(),o=n?.supervisors?.map(a=>a.name)??[...t.keys()],s=e.get("supervisor")??o[0],i=s===void 0?void 0:t.get(s);return l(pe,{children:[o.length>1&&l("l\
abel",{class:"field",children:["Supervisor",l("select",{value:s,onChange:a=>Me({supervisor:a.currentTarget.value,child:""}),children:o.map(a=>l("option",{children:a},
a))})]}),i?l(Oc,{children:i,params:e},s):l("p",{class:"quiet",children:n&&o.length===0?"No distributed supervisor runs here.":"Waiting for the children…"})]})}
function Oc({children:e,params:t}){let[n,o]=oe(t.get("search")??""),[s,i,a]=["node","from","why"].map(k=>t.get(k)??""),u=t.get("sort")??"id",f=t.get("down")==="\
yes",p=JSON.stringify([n,s,i,a]),h=n.toLowerCase(),y=k=>(!s||k.node===s)&&(!i||fl(k,i))&&(!a||kt(k)===a)&&(!h||k.id.toLowerCase().includes(h)),v=rn(()=>Fc(e.all().
filter(y),u,f),[e.version,p,u,f]),g=Se(e.byId.size,"child","children"),w=e.byId.get(t.get("child")??"");return l("div",{class:`split ${w?"open":""}`,children:[l(
"div",{class:"main",children:[l("div",{class:"filters",children:[l(cn,{what:"Search for a child",value:n,onChange:o}),l(Vc,{children:e,chosen:a})]}),l(xi,{children:e,
matches:y,filter:p,chosen:s}),l("div",{class:"found",children:[l("p",{role:"status",children:v.length===e.byId.size?g:`${J(v.length)} of ${g}`}),s&&l(Ti,{name:"\
node",text:`on ${ee(s)}`}),i&&l(Ti,{name:"from",text:`from ${ee(i)}`})]}),l(un,{label:"Children",kind:"children",columns:Ic,count:v.length,row:k=>Hc(v[k]),sorted:{
by:u,down:f},onSort:k=>Me({sort:k,down:k===u&&!f?"yes":""}),selected:k=>v[k]===w,onSelect:k=>Me({child:v[k].id}),empty:"No child matches."})]}),w&&l(wi,{child:w,
supervisor:e.supervisor})]})}function Fc(e,t,n){if(t!=="id"){let o=s=>t==="why"?an[kt(s)]:s[t]??"";e.sort((s,i)=>o(s)<o(i)?-1:o(s)>o(i)?1:0)}return n?e.reverse():
e}function Hc(e){return[e.id,l("span",{title:e.node,children:ee(e.node)}),Ge(e.since),l("span",{class:`why fate-${kt(e)}`,children:Xn(e)})]}function Vc({children:e,
chosen:t}){let n=rn(()=>Object.groupBy(e.byId.values(),kt),[e.version]);return l("div",{class:"fates",role:"group","aria-label":"Why they run there",children:Mo.
filter(o=>n[o]||o===t).map(o=>l("button",{type:"button",class:`chip fate-${o}`,"aria-pressed":t===o,onClick:()=>Me({why:t===o?"":o}),children:[an[o]," ",J(n[o]?.
length??0)]},o))})}function Ti({name:e,text:t}){return l("button",{type:"button",class:"chip","aria-label":`${t}: remove this filter`,onClick:()=>Me({[e]:""}),children:[
t," ✕"]})}var Uc="uplot",zc="u-hz",Wc="u-vt",qc="u-title",Kc="u-wrap",Bc="u-under",Gc="u-over",jc="u-axis",An="u-off",Yc="u-select",Jc="u-cursor-x",Qc="u-cursor-y",Zc="u-\
cursor-pt",Xc="u-legend",ef="u-live",tf="u-inline",nf="u-series",of="u-marker",Ci="u-label",sf="u-value",Ao="width",Lo="height";var Ei="bottom",to="left",_l="right",Nl="#000",Pi=Nl+"0",yl="mousemove",Ai="mousedown",vl="mouseup",Li="mouseenter",Di="mouseleave",Ri="dblclick",lf="resize",rf="\
scroll",Ni="change",ps="dppxchange",$l="--",ao=typeof window<"u",xl=ao?document:null,oo=ao?window:null,af=ao?navigator:null,fe,us;function Tl(){let e=devicePixelRatio;
fe!=e&&(fe=e,us&&Cl(Ni,us,Tl),us=matchMedia(`(min-resolution: ${fe-.001}dppx) and (max-resolution: ${fe+.001}dppx)`),Ln(Ni,us,Tl),oo.dispatchEvent(new CustomEvent(
ps)))}function mt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Ml(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function Ce(e,t,n){
e.style[t]=n+"px"}function Dt(e,t,n,o){let s=xl.createElement(e);return t!=null&&mt(s,t),n?.insertBefore(s,o),s}function xt(e,t){return Dt("div",e,t)}var $i=new WeakMap;
function qt(e,t,n,o,s){let i="translate("+t+"px,"+n+"px)",a=$i.get(e);i!=a&&(e.style.transform=i,$i.set(e,i),t<0||n<0||t>o||n>s?mt(e,An):Ml(e,An))}var Ii=new WeakMap;
function Oi(e,t,n){let o=t+n,s=Ii.get(e);o!=s&&(Ii.set(e,o),e.style.background=t,e.style.borderColor=n)}var Fi=new WeakMap;function Hi(e,t,n,o){let s=t+""+n,i=Fi.
get(e);s!=i&&(Fi.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Il={passive:!0},uf={...Il,
capture:!0};function Ln(e,t,n,o){t.addEventListener(e,n,o?uf:Il)}function Cl(e,t,n,o){t.removeEventListener(e,n,Il)}ao&&Tl();function Rt(e,t,n,o){let s;n=n||0,o=
o||t.length-1;let i=o<=2147483647;for(;o-n>1;)s=i?n+o>>1:ht((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function pa(e){return(n,o,s)=>{let i=-1,a=-1;for(let u=o;u<=
s;u++)if(e(n[u])){i=u;break}for(let u=s;u>=o;u--)if(e(n[u])){a=u;break}return[i,a]}}var ma=e=>e!=null,ha=e=>e!=null&&e>0,gs=pa(ma),cf=pa(ha);function ff(e,t,n,o=0,s=!1){
let i=s?cf:gs,a=s?ha:ma;[t,n]=i(e,t,n);let u=e[t],f=e[t];if(t>-1)if(o==1)u=e[t],f=e[n];else if(o==-1)u=e[n],f=e[t];else for(let p=t;p<=n;p++){let h=e[p];a(h)&&(h<
u?u=h:h>f&&(f=h))}return[u??ye,f??-ye]}function _s(e,t,n,o){let s=zi(e),i=zi(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Qt:ga,u=s==1?ht:Tt,f=i==1?Tt:ht,
p=u(a(He(e))),h=f(a(He(t))),y=so(n,p),v=so(n,h);return n==10&&(p<0&&(y=ve(y,-p)),h<0&&(v=ve(v,-h))),o||n==2?(e=y*s,t=v*i):(e=ba(e,y),t=ys(t,v)),[e,t]}function Ol(e,t,n,o){
let s=_s(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Fl=.1,Vi={mode:3,pad:Fl},Ro={pad:0,soft:null,mode:0},df={min:Ro,max:Ro};function ms(e,t,n,o){return vs(
n)?Ui(e,t,n):(Ro.pad=n,Ro.soft=o?0:null,Ro.mode=o?3:0,Ui(e,t,df))}function ae(e,t){return e??t}function pf(e,t,n){for(t=ae(t,0),n=ae(n,e.length-1);t<=n;){if(e[t]!=
null)return!0;t++}return!1}function Ui(e,t,n){let o=n.min,s=n.max,i=ae(o.pad,0),a=ae(s.pad,0),u=ae(o.hard,-ye),f=ae(s.hard,ye),p=ae(o.soft,ye),h=ae(s.soft,-ye),
y=ae(o.mode,0),v=ae(s.mode,0),g=t-e,w=Qt(g),k=lt(He(e),He(t)),C=Qt(k),L=He(C-w);(g<1e-24||L>10)&&(g=0,(e==0||t==0)&&(g=1e-24,y==2&&p!=ye&&(i=0),v==2&&h!=-ye&&(a=
0)));let S=g||k||1e3,A=Qt(S),T=so(10,ht(A)),G=S*(g==0?e==0?.1:1:i),D=ve(ba(e-G,T/10),24),j=e>=p&&(y==1||y==3&&D<=p||y==2&&D>=p)?p:ye,q=lt(u,D<j&&e>=j?j:Nt(j,D)),
Z=S*(g==0?t==0?.1:1:a),W=ve(ys(t+Z,T/10),24),P=t<=h&&(v==1||v==3&&W>=h||v==2&&W<=h)?h:-ye,K=Nt(f,W>P&&t<=P?P:lt(P,W));return q==K&&q==0&&(K=100),[q,K]}var mf=new Intl.
NumberFormat(ao?af.language:"en-US"),Hl=e=>mf.format(e),gt=Math,ds=gt.PI,He=gt.abs,ht=gt.floor,Fe=gt.round,Tt=gt.ceil,Nt=gt.min,lt=gt.max,so=gt.pow,zi=gt.sign,Qt=gt.
log10,ga=gt.log2,hf=(e,t=1)=>gt.sinh(e)*t,bl=(e,t=1)=>gt.asinh(e/t),ye=1/0;function Wi(e){return(Qt((e^e>>31)-(e>>31))|0)+1}function El(e,t,n){return Nt(lt(e,t),
n)}function _a(e){return typeof e=="function"}function se(e){return _a(e)?e:()=>e}var gf=()=>{},ya=e=>e,va=(e,t)=>t,_f=e=>null,qi=e=>!0,Ki=(e,t)=>e==t,yf=/\.\d*?(?=9{6,}|0{6,})/gm,
Dn=e=>{if(Sa(e)||dn.has(e))return e;let t=`${e}`,n=t.match(yf);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,i]=t.split("e");return+`${Dn(
s)}e${i}`}return ve(e,o)};function En(e,t){return Dn(ve(Dn(e/t))*t)}function ys(e,t){return Dn(Tt(Dn(e/t))*t)}function ba(e,t){return Dn(ht(Dn(e/t))*t)}function ve(e,t=0){
if(Sa(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return Fe(o)/n}var dn=new Map;function wa(e){return((""+e).split(".")[1]||"").length}function $o(e,t,n,o){
let s=[],i=o.map(wa);for(let a=t;a<n;a++){let u=He(a),f=ve(so(e,a),u);for(let p=0;p<o.length;p++){let h=e==10?+`${o[p]}e${a}`:o[p]*f,y=(a>=0?0:u)+(a>=i[p]?0:i[p]),
v=e==10?h:ve(h,y);s.push(v),dn.set(v,y)}}return s}var No={},Vl=[],lo=[null,null],fn=Array.isArray,Sa=Number.isInteger,vf=e=>e===void 0;function Bi(e){return typeof e==
"string"}function vs(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null||n==Object}return t}function bf(e){return e!=null&&typeof e=="object"}var wf=Object.getPrototypeOf(
Uint8Array),ka="__proto__";function ro(e,t=vs){let n;if(fn(e)){let o=e.find(s=>s!=null);if(fn(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ro(e[s],
t)}else n=e.slice()}else if(e instanceof wf)n=e.slice();else if(t(e)){n={};for(let o in e)o!=ka&&(n[o]=ro(e[o],t))}else n=e;return n}function Ne(e){let t=arguments;
for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=ka&&(vs(e[s])?Ne(e[s],ro(o[s])):e[s]=ro(o[s]))}return e}var Sf=0,kf=1,xf=2;function Tf(e,t,n){for(let o=0,
s,i=-1;o<t.length;o++){let a=t[o];if(a>i){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[i=s++]=null}}}function Mf(e,t){if(Pf(e)){let a=e[0].
slice();for(let u=1;u<e.length;u++)a.push(...e[u].slice(1));return Af(a[0])||(a=Ef(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let f=e[a][0],p=f.length;for(let h=0;h<
p;h++)n.add(f[h])}let o=[Array.from(n).sort((a,u)=>a-u)],s=o[0].length,i=new Map;for(let a=0;a<s;a++)i.set(o[0][a],a);for(let a=0;a<e.length;a++){let u=e[a],f=u[0];
for(let p=1;p<u.length;p++){let h=u[p],y=Array(s).fill(void 0),v=t?t[a][p]:kf,g=[];for(let w=0;w<h.length;w++){let k=h[w],C=i.get(f[w]);k===null?v!=Sf&&(y[C]=k,
v==xf&&g.push(C)):y[C]=k}Tf(y,g,s),o.push(y)}}return o}var Cf=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Ef(e){let t=e[0],n=t.
length,o=Array(n);for(let i=0;i<o.length;i++)o[i]=i;o.sort((i,a)=>t[i]-t[a]);let s=[];for(let i=0;i<e.length;i++){let a=e[i],u=Array(n);for(let f=0;f<n;f++)u[f]=
a[o[f]];s.push(u)}return s}function Pf(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let i=0;i<n;i++)
if(s[i]!=t[i])return!1}}return!0}function Af(e,t=100){let n=e.length;if(n<=1)return!0;let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=
o)return!0;let i=lt(1,ht((s-o+1)/t));for(let a=e[o],u=o+i;u<=s;u+=i){let f=e[u];if(f!=null){if(f<=a)return!1;a=f}}return!0}var xa=["January","February","March",
"April","May","June","July","August","September","October","November","December"],Ta=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Ma(e){
return e.slice(0,3)}var Lf=Ta.map(Ma),Df=xa.map(Ma),Rf={MMMM:xa,MMM:Df,WWWW:Ta,WWW:Lf};function Po(e){return(e<10?"0":"")+e}function Nf(e){return(e<10?"00":e<100?
"0":"")+e}var $f={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Po(e.getMonth()+
1),M:e=>e.getMonth()+1,DD:e=>Po(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Po(e.getHours()),H:e=>e.getHours(),
h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Po(e.
getMinutes()),m:e=>e.getMinutes(),ss:e=>Po(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Nf(e.getMilliseconds())};function Ul(e,t){t=t||Rf;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?$f[s[1]]:s[0]);return i=>{let a="";for(let u=0;u<n.length;u++)a+=typeof n[u]=="string"?n[u]:n[u](i,t);return a}}var If=new Intl.
DateTimeFormat().resolvedOptions().timeZone;function Of(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==If?n=e:(n=new Date(
e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Ca=e=>e%1==0,hs=[1,2,2.5,5],Ff=$o(10,-32,0,hs),Ea=$o(10,0,32,hs),Hf=Ea.filter(
Ca),Pn=Ff.concat(Ea),zl=`
`,Pa="{YYYY}",Gi=zl+Pa,Aa="{M}/{D}",Do=zl+Aa,cs=Do+"/{YY}",La="{aa}",Vf="{h}:{mm}",no=Vf+La,ji=zl+no,Yi=":{ss}",he=null;function Da(e){let t=e*1e3,n=t*60,o=n*60,
s=o*24,i=s*30,a=s*365,f=(e==1?$o(10,0,3,hs).filter(Ca):$o(10,-3,0,hs)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*
4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,i,i*2,i*3,i*4,i*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),p=[[a,Pa,he,he,he,he,he,he,1],[s*28,"{MMM}",Gi,he,he,he,he,he,1],[s,Aa,Gi,he,
he,he,he,he,1],[o,"{h}"+La,cs,he,Do,he,he,he,1],[n,no,cs,he,Do,he,he,he,1],[t,Yi,cs+" "+no,he,Do+" "+no,he,ji,he,1],[e,Yi+".{fff}",cs+" "+no,he,Do+" "+no,he,ji,
he,1]];function h(y){return(v,g,w,k,C,L)=>{let S=[],A=C>=a,T=C>=i&&C<a,G=y(w),D=ve(G*e,3),j=wl(G.getFullYear(),A?0:G.getMonth(),T||A?1:G.getDate()),q=ve(j*e,3);
if(T||A){let Z=T?C/i:0,W=A?C/a:0,P=D==q?D:ve(wl(j.getFullYear()+W,j.getMonth()+Z,1)*e,3),K=new Date(Fe(P/e)),N=K.getFullYear(),R=K.getMonth();for(let F=0;P<=k;F++){
let Q=wl(N+W*F,R+Z*F,1),V=Q-y(ve(Q*e,3));P=ve((+Q+V)*e,3),P<=k&&S.push(P)}}else{let Z=C>=s?s:C,W=ht(w)-ht(D),P=q+W+ys(D-q,Z);S.push(P);let K=y(P),N=K.getHours()+
K.getMinutes()/n+K.getSeconds()/o,R=C/o,F=v.axes[g]._space,Q=L/F;for(;P=ve(P+C,e==1?0:3),!(P>k);)if(R>1){let V=ht(ve(N+R,6))%24,re=y(P).getHours()-V;re>1&&(re=-1),
P-=re*o,N=(N+R)%24;let ge=S[S.length-1];ve((P-ge)/C,3)*Q>=.7&&S.push(P)}else S.push(P)}return S}}return[f,p,h]}var[Uf,zf,Wf]=Da(1),[qf,Kf,Bf]=Da(.001);$o(2,-53,
53,[1]);function Ji(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Qi(e,t){return(n,o,s,i,a)=>{let u=t.find(w=>a>=
w[0])||t[t.length-1],f,p,h,y,v,g;return o.map(w=>{let k=e(w),C=k.getFullYear(),L=k.getMonth(),S=k.getDate(),A=k.getHours(),T=k.getMinutes(),G=k.getSeconds(),D=C!=
f&&u[2]||L!=p&&u[3]||S!=h&&u[4]||A!=y&&u[5]||T!=v&&u[6]||G!=g&&u[7]||u[1];return f=C,p=L,h=S,y=A,v=T,g=G,D(k)})}}function Gf(e,t){let n=Ul(t);return(o,s,i,a,u)=>s.
map(f=>n(e(f)))}function wl(e,t,n){return new Date(e,t,n)}function Zi(e,t){return t(e)}var jf="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Xi(e,t){return(n,o,s,i)=>i==
null?$l:t(e(o))}function Yf(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,t):null}function Jf(e,t){return e.series[t].fill(
e,t)}var Qf={show:!0,live:!0,isolate:!1,mount:gf,markers:{show:!0,width:2,stroke:Yf,fill:Jf,dash:"solid"},idx:null,idxs:null,values:[]};function Zf(e,t){let n=e.
cursor.points,o=xt(),s=n.size(e,t);Ce(o,Ao,s),Ce(o,Lo,s);let i=s/-2;Ce(o,"marginLeft",i),Ce(o,"marginTop",i);let a=n.width(e,t,s);return a&&Ce(o,"borderWidth",a),
o}function Xf(e,t){let n=e.series[t].points;return n._fill||n._stroke}function ed(e,t){let n=e.series[t].points;return n._stroke||n._fill}function td(e,t){return e.
series[t].points.size}var Sl=[0,0];function nd(e,t,n){return Sl[0]=t,Sl[1]=n,Sl}function fs(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function kl(e,t,n,o=!0){
return s=>{(!o||s.target==t)&&n(s)}}var od={show:!0,x:!0,y:!0,lock:!1,move:nd,points:{one:!1,show:Zf,size:td,width:0,stroke:ed,fill:Xf},bind:{mousedown:fs,mouseup:fs,
click:fs,dblclick:fs,mousemove:kl,mouseleave:kl,mouseenter:kl},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},
_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Ra={
show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Wl=Ne({},Ra,{filter:va}),Na=Ne({},Wl,{size:10}),$a=Ne({},Ra,{show:!1}),ql='12px system-ui, -apple-system, "Segoe UI",\
 Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Ia="bold "+ql,Oa=1.5,ea={
show:!0,scale:"x",stroke:Nl,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ia,side:2,grid:Wl,ticks:Na,border:$a,font:ql,lineGap:Oa,rotate:0},
sd="Value",ld="Time",ta={show:!0,scale:"x",auto:!1,sorted:1,min:ye,max:-ye,idxs:[]};function rd(e,t,n,o,s){return t.map(i=>i==null?"":Hl(i))}function id(e,t,n,o,s,i,a){
let u=[],f=dn.get(s)||0;n=a?n:ve(ys(n,s),f);for(let p=n;p<=o;p=ve(p+s,f))u.push(Object.is(p,-0)?0:p);return u}function Pl(e,t,n,o,s,i,a){let u=[],f=e.scales[e.axes[t].
scale].log,p=f==10?Qt:ga,h=ht(p(n));s=so(f,h),f==10&&(s=Pn[Rt(s,Pn)]);let y=n,v=s*f;f==10&&(v=Pn[Rt(v,Pn)]);do u.push(y),y=y+s,f==10&&!dn.has(y)&&(y=ve(y,dn.get(
s))),y>=v&&(s=y,v=s*f,f==10&&(v=Pn[Rt(v,Pn)]));while(y<=o);return u}function ad(e,t,n,o,s,i,a){let f=e.scales[e.axes[t].scale].asinh,p=o>f?Pl(e,t,lt(f,n),o,s):[
f],h=o>=0&&n<=0?[0]:[];return(n<-f?Pl(e,t,lt(f,-o),-n,s):[f]).reverse().map(v=>-v).concat(h,p)}var Fa=/./,ud=/[12357]/,cd=/[125]/,na=/1/,Al=(e,t,n,o)=>e.map((s,i)=>t==
4&&s==0||i%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function fd(e,t,n,o,s){let i=e.axes[n],a=i.scale,u=e.scales[a],f=e.valToPos,p=i._space,h=f(10,a),y=f(
9,a)-h>=p?Fa:f(7,a)-h>=p?ud:f(5,a)-h>=p?cd:na;if(y==na){let v=He(f(1,a)-h);if(v<p)return Al(t.slice().reverse(),u.distr,y,Tt(p/v)).reverse()}return Al(t,u.distr,
y,1)}function dd(e,t,n,o,s){let i=e.axes[n],a=i.scale,u=i._space,f=e.valToPos,p=He(f(1,a)-f(2,a));return p<u?Al(t.slice().reverse(),3,Fa,Tt(u/p)).reverse():t}function pd(e,t,n,o){
return o==null?$l:t==null?"":Hl(t)}var oa={show:!0,scale:"y",stroke:Nl,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ia,side:3,grid:Wl,ticks:Na,
border:$a,font:ql,lineGap:Oa,rotate:0};function md(e,t){let n=3+(e||1)*2;return ve(n*t,3)}function hd(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],i=e.valToPos(
s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),u=He(a-i),f=e.series[t],p=u/(f.points.space*fe);return o[1]-o[0]<=p}var sa={scale:null,auto:!0,sorted:0,min:ye,max:-ye},
Ha=(e,t,n,o,s)=>s,la={show:!0,auto:!0,sorted:0,gaps:Ha,alpha:1,facets:[Ne({},sa,{scale:"x"}),Ne({},sa,{scale:"y"})]},ra={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Ha,alpha:1,points:{show:hd,filter:null},values:null,min:ye,max:-ye,idxs:[],path:null,clip:null};function gd(e,t,n,o,s){return n/10}var Va={time:!0,auto:!0,
distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},_d=Ne({},Va,{time:!1,ori:1}),ia={};function Ua(e,t){let n=ia[e];return n||(n={key:e,plots:[],sub(o){n.plots.
push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,i,a,u,f,p){for(let h=0;h<n.plots.length;h++)n.plots[h]!=s&&n.plots[h].pub(o,s,i,a,u,f,p)}},e!=null&&(ia[e]=
n)),n}var io=1,Ll=2;function Rn(e,t,n){let o=e.mode,s=e.series[t],i=o==2?e._data[t]:e._data,a=e.scales,u=e.bbox,f=i[0],p=o==2?i[1]:i[t],h=o==2?a[s.facets[0].scale]:
a[e.series[0].scale],y=o==2?a[s.facets[1].scale]:a[s.scale],v=u.left,g=u.top,w=u.width,k=u.height,C=e.valToPosH,L=e.valToPosV;return h.ori==0?n(s,f,p,h,y,C,L,v,
g,w,k,ws,uo,ks,Wa,Ka):n(s,f,p,h,y,L,C,g,v,k,w,Ss,co,Gl,qa,Ba)}function Kl(e,t){let n=0,o=0,s=ae(e.bands,Vl);for(let i=0;i<s.length;i++){let a=s[i];a.series[0]==
t?n=a.dir:a.series[1]==t&&(a.dir==1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function yd(e,t,n,o,s){let i=e.mode,a=e.series[t],u=i==2?a.facets[1].scale:a.scale,
f=e.scales[u];return s==-1?f.min:s==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function Zt(e,t,n,o,s,i){return Rn(e,t,(a,u,f,p,h,y,v,g,w,k,C)=>{let L=a.pxRound,S=p.
dir*(p.ori==0?1:-1),A=p.ori==0?uo:co,T,G;S==1?(T=n,G=o):(T=o,G=n);let D=L(y(u[T],p,k,g)),j=L(v(f[T],h,C,w)),q=L(y(u[G],p,k,g)),Z=L(v(i==1?h.max:h.min,h,C,w)),W=new Path2D(
s);return A(W,q,Z),A(W,D,Z),A(W,D,j),W})}function bs(e,t,n,o,s,i){let a=null;if(e.length>0){a=new Path2D;let u=t==0?ks:Gl,f=n;for(let y=0;y<e.length;y++){let v=e[y];
if(v[1]>v[0]){let g=v[0]-f;g>0&&u(a,f,o,g,o+i),f=v[1]}}let p=n+s-f,h=10;p>0&&u(a,f,o-h/2,p,o+i+h)}return a}function vd(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=
n:e.push([t,n])}function Bl(e,t,n,o,s,i,a){let u=[],f=e.length;for(let p=s==1?n:o;p>=n&&p<=o;p+=s)if(t[p]===null){let y=p,v=p;if(s==1)for(;++p<=o&&t[p]===null;)
v=p;else for(;--p>=n&&t[p]===null;)v=p;let g=i(e[y]),w=v==y?g:i(e[v]),k=y-s;g=a<=0&&k>=0&&k<f?i(e[k]):g;let L=v+s;w=a>=0&&L>=0&&L<f?i(e[L]):w,w>=g&&u.push([g,w])}
return u}function aa(e){return e==0?ya:e==1?Fe:t=>En(t,e)}function za(e){let t=e==0?ws:Ss,n=e==0?(s,i,a,u,f,p)=>{s.arcTo(i,a,u,f,p)}:(s,i,a,u,f,p)=>{s.arcTo(a,i,
f,u,p)},o=e==0?(s,i,a,u,f)=>{s.rect(i,a,u,f)}:(s,i,a,u,f)=>{s.rect(a,i,f,u)};return(s,i,a,u,f,p=0,h=0)=>{p==0&&h==0?o(s,i,a,u,f):(p=Nt(p,u/2,f/2),h=Nt(h,u/2,f/2),
t(s,i+p,a),n(s,i+u,a,i+u,a+f,p),n(s,i+u,a+f,i,a+f,h),n(s,i,a+f,i,a,h),n(s,i,a,i+u,a,p),s.closePath())}}var ws=(e,t,n)=>{e.moveTo(t,n)},Ss=(e,t,n)=>{e.moveTo(n,t)},
uo=(e,t,n)=>{e.lineTo(t,n)},co=(e,t,n)=>{e.lineTo(n,t)},ks=za(0),Gl=za(1),Wa=(e,t,n,o,s,i)=>{e.arc(t,n,o,s,i)},qa=(e,t,n,o,s,i)=>{e.arc(n,t,o,s,i)},Ka=(e,t,n,o,s,i,a)=>{
e.bezierCurveTo(t,n,o,s,i,a)},Ba=(e,t,n,o,s,i,a)=>{e.bezierCurveTo(n,t,s,o,a,i)};function Ga(e){return(t,n,o,s,i)=>Rn(t,n,(a,u,f,p,h,y,v,g,w,k,C)=>{let{pxRound:L,
points:S}=a,A,T;p.ori==0?(A=ws,T=Wa):(A=Ss,T=qa);let G=ve(S.width*fe,3),D=(S.size-S.width)/2*fe,j=ve(D*2,3),q=new Path2D,Z=new Path2D,{left:W,top:P,width:K,height:N}=t.
bbox;ks(Z,W-j,P-j,K+j*2,N+j*2);let R=F=>{if(f[F]!=null){let Q=L(y(u[F],p,k,g)),V=L(v(f[F],h,C,w));A(q,Q+D,V),T(q,Q,V,D,0,ds*2)}};if(i)i.forEach(R);else for(let F=o;F<=
s;F++)R(F);return{stroke:G>0?q:null,fill:q,clip:Z,flags:io|Ll}})}function ja(e){return(t,n,o,s,i,a)=>{o!=s&&(i!=o&&a!=o&&e(t,n,o),i!=s&&a!=s&&e(t,n,s),e(t,n,a))}}
var bd=ja(uo),wd=ja(co);function Ya(e){let t=ae(e?.alignGaps,0);return(n,o,s,i)=>Rn(n,o,(a,u,f,p,h,y,v,g,w,k,C)=>{[s,i]=gs(f,s,i);let L=a.pxRound,S=N=>L(y(N,p,k,
g)),A=N=>L(v(N,h,C,w)),T,G;p.ori==0?(T=uo,G=bd):(T=co,G=wd);let D=p.dir*(p.ori==0?1:-1),j={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},q=j.
stroke,Z=!1;if(i-s>=k*4){let N=U=>n.posToVal(U,p.key,!0),R=null,F=null,Q,V,$e,be=S(u[D==1?s:i]),re=S(u[s]),ge=S(u[i]),te=N(D==1?re+1:ge-1);for(let U=D==1?s:i;U>=
s&&U<=i;U+=D){let Ie=u[U],Ee=(D==1?Ie<te:Ie>te)?be:S(Ie),de=f[U];Ee==be?de!=null?(V=de,R==null?(T(q,Ee,A(V)),Q=R=F=V):V<R?R=V:V>F&&(F=V)):de===null&&(Z=!0):(R!=
null&&G(q,be,A(R),A(F),A(Q),A(V)),de!=null?(V=de,T(q,Ee,A(V)),R=F=Q=V):(R=F=null,de===null&&(Z=!0)),be=Ee,te=N(be+D))}R!=null&&R!=F&&$e!=be&&G(q,be,A(R),A(F),A(
Q),A(V))}else for(let N=D==1?s:i;N>=s&&N<=i;N+=D){let R=f[N];R===null?Z=!0:R!=null&&T(q,S(u[N]),A(R))}let[P,K]=Kl(n,o);if(a.fill!=null||P!=0){let N=j.fill=new Path2D(
q),R=a.fillTo(n,o,a.min,a.max,P),F=A(R),Q=S(u[s]),V=S(u[i]);D==-1&&([V,Q]=[Q,V]),T(N,V,F),T(N,Q,F)}if(!a.spanGaps){let N=[];Z&&N.push(...Bl(u,f,s,i,D,S,t)),j.gaps=
N=a.gaps(n,o,s,i,N),j.clip=bs(N,p.ori,g,w,k,C)}return K!=0&&(j.band=K==2?[Zt(n,o,s,i,q,-1),Zt(n,o,s,i,q,1)]:Zt(n,o,s,i,q,K)),j})}function Sd(e){let t=ae(e.align,
1),n=ae(e.ascDesc,!1),o=ae(e.alignGaps,0),s=ae(e.extend,!1);return(i,a,u,f)=>Rn(i,a,(p,h,y,v,g,w,k,C,L,S,A)=>{[u,f]=gs(y,u,f);let T=p.pxRound,{left:G,width:D}=i.
bbox,j=re=>T(w(re,v,S,C)),q=re=>T(k(re,g,A,L)),Z=v.ori==0?uo:co,W={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},P=W.stroke,K=v.dir*(v.ori==
0?1:-1),N=q(y[K==1?u:f]),R=j(h[K==1?u:f]),F=R,Q=R;s&&t==-1&&(Q=G,Z(P,Q,N)),Z(P,R,N);for(let re=K==1?u:f;re>=u&&re<=f;re+=K){let ge=y[re];if(ge==null)continue;let te=j(
h[re]),U=q(ge);t==1?Z(P,te,N):Z(P,F,U),Z(P,te,U),N=U,F=te}let V=F;s&&t==1&&(V=G+D,Z(P,V,N));let[$e,be]=Kl(i,a);if(p.fill!=null||$e!=0){let re=W.fill=new Path2D(
P),ge=p.fillTo(i,a,p.min,p.max,$e),te=q(ge);Z(re,V,te),Z(re,Q,te)}if(!p.spanGaps){let re=[];re.push(...Bl(h,y,u,f,K,j,o));let ge=p.width*fe/2,te=n||t==1?ge:-ge,
U=n||t==-1?-ge:ge;re.forEach(Ie=>{Ie[0]+=te,Ie[1]+=U}),W.gaps=re=p.gaps(i,a,u,f,re),W.clip=bs(re,v.ori,C,L,S,A)}return be!=0&&(W.band=be==2?[Zt(i,a,u,f,P,-1),Zt(
i,a,u,f,P,1)]:Zt(i,a,u,f,P,be)),W})}function ua(e,t,n,o,s,i,a=ye){if(e.length>1){let u=null;for(let f=0,p=1/0;f<e.length;f++)if(t[f]!==void 0){if(u!=null){let h=He(
e[f]-e[u]);h<p&&(p=h,a=He(n(e[f],o,s,i)-n(e[u],o,s,i)))}u=f}}return a}function kd(e){e=e||No;let t=ae(e.size,[.6,ye,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==
null?[0,0]:typeof s=="number"?[s,0]:s;let i=se(s),a=1-t[0],u=ae(t[1],ye),f=ae(t[2],1),p=ae(e.disp,No),h=ae(e.each,g=>{}),{fill:y,stroke:v}=p;return(g,w,k,C)=>Rn(
g,w,(L,S,A,T,G,D,j,q,Z,W,P)=>{let K=L.pxRound,N=n,R=o*fe,F=u*fe,Q=f*fe,V,$e;T.ori==0?[V,$e]=i(g,w):[$e,V]=i(g,w);let be=T.dir*(T.ori==0?1:-1),re=T.ori==0?ks:Gl,
ge=T.ori==0?h:(O,we,Oe,On,hn,It,gn)=>{h(O,we,Oe,hn,On,gn,It)},te=ae(g.bands,Vl).find(O=>O.series[0]==w),U=te!=null?te.dir:0,Ie=L.fillTo(g,w,L.min,L.max,U),Xe=K(
j(Ie,G,P,Z)),Ee,de,Mt,ut=W,Ae=K(L.width*fe),$t=!1,Bt=null,_t=null,Xt=null,Nn=null;y!=null&&(Ae==0||v!=null)&&($t=!0,Bt=y.values(g,w,k,C),_t=new Map,new Set(Bt).
forEach(O=>{O!=null&&_t.set(O,new Path2D)}),Ae>0&&(Xt=v.values(g,w,k,C),Nn=new Map,new Set(Xt).forEach(O=>{O!=null&&Nn.set(O,new Path2D)})));let{x0:$n,size:po}=p;
if($n!=null&&po!=null){N=1,S=$n.values(g,w,k,C),$n.unit==2&&(S=S.map(Oe=>g.posToVal(q+Oe*W,T.key,!0)));let O=po.values(g,w,k,C);po.unit==2?de=O[0]*W:de=D(O[0],T,
W,q)-D(0,T,W,q),ut=ua(S,A,D,T,W,q,ut),Mt=ut-de+R}else ut=ua(S,A,D,T,W,q,ut),Mt=ut*a+R,de=ut-Mt;Mt<1&&(Mt=0),Ae>=de/2&&(Ae=0),Mt<5&&(K=ya);let Oo=Mt>0,pn=ut-Mt-(Oo?
Ae:0);de=K(El(pn,Q,F)),Ee=(N==0?de/2:N==be?0:de)-N*be*((N==0?R/2:0)+(Oo?Ae/2:0));let et={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},In=$t?null:
new Path2D,Gt=null;if(te!=null)Gt=g.data[te.series[1]];else{let{y0:O,y1:we}=p;O!=null&&we!=null&&(A=we.values(g,w,k,C),Gt=O.values(g,w,k,C))}let mn=V*de,X=$e*de;
for(let O=be==1?k:C;O>=k&&O<=C;O+=be){let we=A[O];if(we==null)continue;if(Gt!=null){let rt=Gt[O]??0;if(we-rt==0)continue;Xe=j(rt,G,P,Z)}let Oe=T.distr!=2||p!=null?
S[O]:O,On=D(Oe,T,W,q),hn=j(ae(we,Ie),G,P,Z),It=K(On-Ee),gn=K(lt(hn,Xe)),ct=K(Nt(hn,Xe)),yt=gn-ct;if(we!=null){let rt=we<0?X:mn,Ct=we<0?mn:X;$t?(Ae>0&&Xt[O]!=null&&
re(Nn.get(Xt[O]),It,ct+ht(Ae/2),de,lt(0,yt-Ae),rt,Ct),Bt[O]!=null&&re(_t.get(Bt[O]),It,ct+ht(Ae/2),de,lt(0,yt-Ae),rt,Ct)):re(In,It,ct+ht(Ae/2),de,lt(0,yt-Ae),rt,
Ct),ge(g,w,O,It-Ae/2,ct,de+Ae,yt)}}return Ae>0?et.stroke=$t?Nn:In:$t||(et._fill=L.width==0?L._fill:L._stroke??L._fill,et.width=0),et.fill=$t?_t:In,et})}function xd(e,t){
let n=ae(t?.alignGaps,0);return(o,s,i,a)=>Rn(o,s,(u,f,p,h,y,v,g,w,k,C,L)=>{[i,a]=gs(p,i,a);let S=u.pxRound,A=V=>S(v(V,h,C,w)),T=V=>S(g(V,y,L,k)),G,D,j;h.ori==0?
(G=ws,j=uo,D=Ka):(G=Ss,j=co,D=Ba);let q=h.dir*(h.ori==0?1:-1),Z=A(f[q==1?i:a]),W=Z,P=[],K=[];for(let V=q==1?i:a;V>=i&&V<=a;V+=q)if(p[V]!=null){let be=f[V],re=A(
be);P.push(W=re),K.push(T(p[V]))}let N={stroke:e(P,K,G,j,D,S),fill:null,clip:null,band:null,gaps:null,flags:io},R=N.stroke,[F,Q]=Kl(o,s);if(u.fill!=null||F!=0){
let V=N.fill=new Path2D(R),$e=u.fillTo(o,s,u.min,u.max,F),be=T($e);j(V,W,be),j(V,Z,be)}if(!u.spanGaps){let V=[];V.push(...Bl(f,p,i,a,q,A,n)),N.gaps=V=u.gaps(o,s,
i,a,V),N.clip=bs(V,h.ori,w,k,C,L)}return Q!=0&&(N.band=Q==2?[Zt(o,s,i,a,R,-1),Zt(o,s,i,a,R,1)]:Zt(o,s,i,a,R,Q)),N})}function Td(e){return xd(Md,e)}function Md(e,t,n,o,s,i){
let a=e.length;if(a<2)return null;let u=new Path2D;if(n(u,e[0],t[0]),a==2)o(u,e[1],t[1]);else{let f=Array(a),p=Array(a-1),h=Array(a-1),y=Array(a-1);for(let v=0;v<
a-1;v++)h[v]=t[v+1]-t[v],y[v]=e[v+1]-e[v],p[v]=h[v]/y[v];f[0]=p[0];for(let v=1;v<a-1;v++)p[v]===0||p[v-1]===0||p[v-1]>0!=p[v]>0?f[v]=0:(f[v]=3*(y[v-1]+y[v])/((2*
y[v]+y[v-1])/p[v-1]+(y[v]+2*y[v-1])/p[v]),isFinite(f[v])||(f[v]=0));f[a-1]=p[a-2];for(let v=0;v<a-1;v++)s(u,e[v]+y[v]/3,t[v]+f[v]*y[v]/3,e[v+1]-y[v]/3,t[v+1]-f[v+
1]*y[v]/3,e[v+1],t[v+1])}return u}var Dl=new Set;function ca(){for(let e of Dl)e.syncRect(!0)}ao&&(Ln(lf,oo,ca),Ln(rf,oo,ca,!0),Ln(ps,oo,()=>{Je.pxRatio=fe}));var Cd=Ya(),
Ed=Ga();function fa(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((i,a)=>Rl(i,a,t,n))}function Pd(e,t){return e.map((n,o)=>o==
0?{}:Ne({},t,n))}function Rl(e,t,n,o){return Ne({},t==0?n:o,e)}function Ja(e,t,n){return t==null?lo:[t,n]}var Ad=Ja;function Ld(e,t,n){return t==null?lo:ms(t,n,
Fl,!0)}function Qa(e,t,n,o){return t==null?lo:_s(t,n,e.scales[o].log,!1)}var Dd=Qa;function Za(e,t,n,o){return t==null?lo:Ol(t,n,e.scales[o].log,!1)}var Rd=Za;function Nd(e,t,n,o,s){
let i=lt(Wi(e),Wi(t)),a=t-e,u=Rt(s/o*a,n);do{let f=n[u],p=o*f/a;if(p>=s&&i+(f<5?dn.get(f):0)<=17)return[f,p]}while(++u<n.length);return[0,0]}function da(e){let t,
n;return e=e.replace(/(\d+)px/,(o,s)=>(t=Fe((n=+s)*fe))+"px"),[e,t,n]}function $d(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=ve(t[2]*fe,1);t[0]=t[0].replace(
/[0-9.]+px/,n+"px"),t[1]=n})}function Je(e,t,n){let o={mode:ae(e.mode,1)},s=o.mode;function i(r,c,d,m){let _=c.valToPct(r);return m+d*(c.dir==-1?1-_:_)}function a(r,c,d,m){
let _=c.valToPct(r);return m+d*(c.dir==-1?_:1-_)}function u(r,c,d,m){return c.ori==0?i(r,c,d,m):a(r,c,d,m)}o.valToPosH=i,o.valToPosV=a;let f=!1;o.status=0;let p=o.
root=xt(Uc);if(e.id!=null&&(p.id=e.id),mt(p,e.class),e.title){let r=xt(qc,p);r.textContent=e.title}let h=Dt("canvas"),y=o.ctx=h.getContext("2d"),v=xt(Kc,p);Ln("\
click",v,r=>{r.target===w&&(ke!=jn||Pe!=Yn)&&Ye.click(o,r)},!0);let g=o.under=xt(Bc,v);v.appendChild(h);let w=o.over=xt(Gc,v);e=ro(e);let k=+ae(e.pxAlign,1),C=aa(
k);(e.plugins||[]).forEach(r=>{r.opts&&(e=r.opts(o,e)||e)});let L=e.ms||.001,S=o.series=s==1?fa(e.series||[],ta,ra,!1):Pd(e.series||[null],la),A=o.axes=fa(e.axes||
[],ea,oa,!0),T=o.scales={},G=o.bands=e.bands||[];G.forEach(r=>{r.fill=se(r.fill||null),r.dir=ae(r.dir,-1)});let D=s==2?S[1].facets[0].scale:S[0].scale,j={axes:Hu,
series:Nu},q=(e.drawOrder||["axes","series"]).map(r=>j[r]);function Z(r){let c=r.distr==3?d=>Qt(d>0?d:r.clamp(o,d,r.min,r.max,r.key)):r.distr==4?d=>bl(d,r.asinh):
r.distr==100?d=>r.fwd(d):d=>d;return d=>{let m=c(d),{_min:_,_max:b}=r,x=b-_;return(m-_)/x}}function W(r){let c=T[r];if(c==null){let d=(e.scales||No)[r]||No;if(d.
from!=null){W(d.from);let m=Ne({},T[d.from],d,{key:r});m.valToPct=Z(m),T[r]=m}else{c=T[r]=Ne({},r==D?Va:_d,d),c.key=r;let m=c.time,_=c.range,b=fn(_);if((r!=D||s==
2&&!m)&&(b&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?Vi:{mode:1,hard:_[0],soft:_[0]},max:_[1]==null?Vi:{mode:1,hard:_[1],soft:_[1]}},b=!1),!b&&vs(_))){let x=_;
_=(M,E,$)=>E==null?lo:ms(E,$,x)}c.range=se(_||(m?Ad:r==D?c.distr==3?Dd:c.distr==4?Rd:Ja:c.distr==3?Qa:c.distr==4?Za:Ld)),c.auto=se(b?!1:c.auto),c.clamp=se(c.clamp||
gd),c._min=c._max=null,c.valToPct=Z(c)}}}W("x"),W("y"),s==1&&S.forEach(r=>{W(r.scale)}),A.forEach(r=>{W(r.scale)});for(let r in e.scales)W(r);let P=T[D],K=P.distr,
N,R;P.ori==0?(mt(p,zc),N=i,R=a):(mt(p,Wc),N=a,R=i);let F={};for(let r in T){let c=T[r];(c.min!=null||c.max!=null)&&(F[r]={min:c.min,max:c.max},c.min=c.max=null)}
let Q=e.tzDate||(r=>new Date(Fe(r/L))),V=e.fmtDate||Ul,$e=L==1?Wf(Q):Bf(Q),be=Qi(Q,Ji(L==1?zf:Kf,V)),re=Xi(Q,Zi(jf,V)),ge=[],te=o.legend=Ne({},Qf,e.legend),U=o.
cursor=Ne({},od,{drag:{y:s==2}},e.cursor),Ie=te.show,Xe=U.show,Ee=te.markers;te.idxs=ge,Ee.width=se(Ee.width),Ee.dash=se(Ee.dash),Ee.stroke=se(Ee.stroke),Ee.fill=
se(Ee.fill);let de,Mt,ut,Ae=[],$t=[],Bt,_t=!1,Xt={};if(te.live){let r=S[1]?S[1].values:null;_t=r!=null,Bt=_t?r(o,1,0):{_:0};for(let c in Bt)Xt[c]=$l}if(Ie)if(de=
Dt("table",Xc,p),ut=Dt("tbody",null,de),te.mount(o,de),_t){Mt=Dt("thead",null,de,ut);let r=Dt("tr",null,Mt);Dt("th",null,r);for(var Nn in Bt)Dt("th",Ci,r).textContent=
Nn}else mt(de,tf),te.live&&mt(de,ef);let $n={show:!0},po={show:!1};function Oo(r,c){if(c==0&&(_t||!te.live||s==2))return lo;let d=[],m=Dt("tr",nf,ut,ut.childNodes[c]);
mt(m,r.class),r.show||mt(m,An);let _=Dt("th",null,m);if(Ee.show){let M=xt(of,_);if(c>0){let E=Ee.width(o,c);E&&(M.style.border=E+"px "+Ee.dash(o,c)+" "+Ee.stroke(
o,c)),M.style.background=Ee.fill(o,c)}}let b=xt(Ci,_);r.label instanceof HTMLElement?b.appendChild(r.label):b.textContent=r.label,c>0&&(Ee.show||(b.style.color=
r.width>0?Ee.stroke(o,c):Ee.fill(o,c)),et("click",_,M=>{if(U._lock)return;yn(M);let E=S.indexOf(r);if((M.ctrlKey||M.metaKey)!=te.isolate){let $=S.some((I,H)=>H>
0&&H!=E&&I.show);S.forEach((I,H)=>{H>0&&Ft(H,$?H==E?$n:po:$n,!0,Re.setSeries)})}else Ft(E,{show:!r.show},!0,Re.setSeries)},!1),Hn&&et(Li,_,M=>{U._lock||(yn(M),Ft(
S.indexOf(r),Qn,!0,Re.setSeries))},!1));for(var x in Bt){let M=Dt("td",sf,m);M.textContent="--",d.push(M)}return[m,d]}let pn=new Map;function et(r,c,d,m=!0){let _=pn.
get(c)||{},b=U.bind[r](o,c,d,m);b&&(Ln(r,c,_[r]=b),pn.set(c,_))}function In(r,c,d){let m=pn.get(c)||{};for(let _ in m)(r==null||_==r)&&(Cl(_,c,m[_]),delete m[_]);
r==null&&pn.delete(c)}let Gt=0,mn=0,X=0,O=0,we=0,Oe=0,On=we,hn=Oe,It=X,gn=O,ct=0,yt=0,rt=0,Ct=0;o.bbox={};let Ms=!1,Fo=!1,Fn=!1,_n=!1,Ho=!1,vt=!1;function Cs(r,c,d){
(d||r!=o.width||c!=o.height)&&er(r,c),qn(!1),Fn=!0,Fo=!0,Kn()}function er(r,c){o.width=Gt=X=r,o.height=mn=O=c,we=Oe=0,Cu(),Eu();let d=o.bbox;ct=d.left=En(we*fe,
.5),yt=d.top=En(Oe*fe,.5),rt=d.width=En(X*fe,.5),Ct=d.height=En(O*fe,.5)}let xu=3;function Tu(){let r=!1,c=0;for(;!r;){c++;let d=Ou(c),m=Fu(c);r=c==xu||d&&m,r||
(er(o.width,o.height),Fo=!0)}}function Mu({width:r,height:c}){Cs(r,c)}o.setSize=Mu;function Cu(){let r=!1,c=!1,d=!1,m=!1;A.forEach((_,b)=>{if(_.show&&_._show){let{
side:x,_size:M}=_,E=x%2,$=_.label!=null?_.labelSize:0,I=M+$;I>0&&(E?(X-=I,x==3?(we+=I,m=!0):d=!0):(O-=I,x==0?(Oe+=I,r=!0):c=!0))}}),vn[0]=r,vn[1]=d,vn[2]=c,vn[3]=
m,X-=en[1]+en[3],we+=en[3],O-=en[2]+en[0],Oe+=en[0]}function Eu(){let r=we+X,c=Oe+O,d=we,m=Oe;function _(b,x){switch(b){case 1:return r+=x,r-x;case 2:return c+=
x,c-x;case 3:return d-=x,d+x;case 0:return m-=x,m+x}}A.forEach((b,x)=>{if(b.show&&b._show){let M=b.side;b._pos=_(M,b._size),b.label!=null&&(b._lpos=_(M,b.labelSize))}})}
if(U.dataIdx==null){let r=U.hover,c=r.skip=new Set(r.skip??[]);c.add(void 0);let d=r.prox=se(r.prox),m=r.bias??=0;U.dataIdx=(_,b,x,M)=>{if(b==0)return x;let E=x,
$=d(_,b,x,M)??ye,I=$>=0&&$<ye,H=P.ori==0?X:O,Y=U.left,ue=t[0],ie=t[b];if(c.has(ie[x])){E=null;let ne=null,B=null,z;if(m==0||m==-1)for(z=x;ne==null&&z-- >0;)c.has(
ie[z])||(ne=z);if(m==0||m==1)for(z=x;B==null&&z++<ie.length;)c.has(ie[z])||(B=z);if(ne!=null||B!=null)if(I){let Te=ne==null?-1/0:N(ue[ne],P,H,0),Le=B==null?1/0:
N(ue[B],P,H,0),Ke=Y-Te,_e=Le-Y;Ke<=_e?Ke<=$&&(E=ne):_e<=$&&(E=B)}else E=B==null?ne:ne==null?B:x-ne<=B-x?ne:B}else I&&He(Y-N(ue[x],P,H,0))>$&&(E=null);return E}}
let yn=r=>{U.event=r};U.idxs=ge,U._lock=!1;let Qe=U.points;Qe.show=se(Qe.show),Qe.size=se(Qe.size),Qe.stroke=se(Qe.stroke),Qe.width=se(Qe.width),Qe.fill=se(Qe.fill);
let Ot=o.focus=Ne({},e.focus||{alpha:.3},U.focus),Hn=Ot.prox>=0,Vn=Hn&&Qe.one,bt=[],Un=[],zn=[];function tr(r,c){let d=Qe.show(o,c);if(d instanceof HTMLElement)
return mt(d,Zc),mt(d,r.class),qt(d,-10,-10,X,O),w.insertBefore(d,bt[c]),d}function nr(r,c){if(s==1||c>0){let d=s==1&&T[r.scale].time,m=r.value;r.value=d?Bi(m)?Xi(
Q,Zi(m,V)):m||re:m||pd,r.label=r.label||(d?ld:sd)}if(Vn||c>0){r.width=r.width==null?1:r.width,r.paths=r.paths||Cd||_f,r.fillTo=se(r.fillTo||yd),r.pxAlign=+ae(r.
pxAlign,k),r.pxRound=aa(r.pxAlign),r.stroke=se(r.stroke||null),r.fill=se(r.fill||null),r._stroke=r._fill=r._paths=r._focus=null;let d=md(lt(1,r.width),1),m=r.points=
Ne({},{size:d,width:lt(1,d*.2),stroke:r.stroke,space:d*2,paths:Ed,_stroke:null,_fill:null},r.points);m.show=se(m.show),m.filter=se(m.filter),m.fill=se(m.fill),m.
stroke=se(m.stroke),m.paths=se(m.paths),m.pxAlign=r.pxAlign}if(Ie){let d=Oo(r,c);Ae.splice(c,0,d[0]),$t.splice(c,0,d[1]),te.values.push(null)}if(Xe){ge.splice(c,
0,null);let d=null;Vn?c==0&&(d=tr(r,c)):c>0&&(d=tr(r,c)),bt.splice(c,0,d),Un.splice(c,0,0),zn.splice(c,0,0)}qe("addSeries",c)}function Pu(r,c){c=c??S.length,r=s==
1?Rl(r,c,ta,ra):Rl(r,c,{},la),S.splice(c,0,r),nr(S[c],c)}o.addSeries=Pu;function Au(r){if(S.splice(r,1),Ie){te.values.splice(r,1),$t.splice(r,1);let c=Ae.splice(
r,1)[0];In(null,c.firstChild),c.remove()}Xe&&(ge.splice(r,1),bt.splice(r,1)[0].remove(),Un.splice(r,1),zn.splice(r,1)),qe("delSeries",r)}o.delSeries=Au;let vn=[
!1,!1,!1,!1];function Lu(r,c){if(r._show=r.show,r.show){let d=r.side%2,m=T[r.scale];m==null&&(r.scale=d?S[1].scale:D,m=T[r.scale]);let _=m.time;r.size=se(r.size),
r.space=se(r.space),r.rotate=se(r.rotate),fn(r.incrs)&&r.incrs.forEach(x=>{!dn.has(x)&&dn.set(x,wa(x))}),r.incrs=se(r.incrs||(m.distr==2?Hf:_?L==1?Uf:qf:Pn)),r.
splits=se(r.splits||(_&&m.distr==1?$e:m.distr==3?Pl:m.distr==4?ad:id)),r.stroke=se(r.stroke),r.grid.stroke=se(r.grid.stroke),r.ticks.stroke=se(r.ticks.stroke),r.
border.stroke=se(r.border.stroke);let b=r.values;r.values=fn(b)&&!fn(b[0])?se(b):_?fn(b)?Qi(Q,Ji(b,V)):Bi(b)?Gf(Q,b):b||be:b||rd,r.filter=se(r.filter||(m.distr>=
3&&m.log==10?fd:m.distr==3&&m.log==2?dd:va)),r.font=da(r.font),r.labelFont=da(r.labelFont),r._size=r.size(o,null,c,0),r._space=r._rotate=r._incrs=r._found=r._splits=
r._values=null,r._size>0&&(vn[c]=!0,r._el=xt(jc,v))}}function mo(r,c,d,m){let[_,b,x,M]=d,E=c%2,$=0;return E==0&&(M||b)&&($=c==0&&!_||c==2&&!x?Fe(ea.size/3):0),E==
1&&(_||x)&&($=c==1&&!b||c==3&&!M?Fe(oa.size/2):0),$}let or=o.padding=(e.padding||[mo,mo,mo,mo]).map(r=>se(ae(r,mo))),en=o._padding=or.map((r,c)=>r(o,c,vn,0)),je,
Ve=null,Ue=null,Vo=s==1?S[0].idxs:null,Et=null,ho=!1;function sr(r,c){if(t=r??[],o.data=o._data=t,s==2){je=0;for(let d=1;d<S.length;d++)je+=t[d][0].length}else{
t.length==0&&(o.data=o._data=t=[[]]),Et=t[0],je=Et.length;let d=t;if(K==2){d=t.slice();let m=d[0]=Array(je);for(let _=0;_<je;_++)m[_]=_}o._data=t=d}if(qn(!0),qe(
"setData"),K==2&&(Fn=!0),c!==!1){let d=P;d.auto(o,ho)?Es():nn(D,d.min,d.max),_n=_n||U.left>=0,vt=!0,Kn()}}o.setData=sr;function Es(){ho=!0;let r,c;s==1&&(je>0?(Ve=
Vo[0]=0,Ue=Vo[1]=je-1,r=t[0][Ve],c=t[0][Ue],K==2?(r=Ve,c=Ue):r==c&&(K==3?[r,c]=_s(r,r,P.log,!1):K==4?[r,c]=Ol(r,r,P.log,!1):P.time?c=r+Fe(86400/L):[r,c]=ms(r,c,
Fl,!0))):(Ve=Vo[0]=r=null,Ue=Vo[1]=c=null)),nn(D,r,c)}let Uo,Wn,Ps,As,Ls,Ds,Rs,Ns,$s,it;function lr(r,c,d,m,_,b){r??=Pi,d??=Vl,m??="butt",_??=Pi,b??="round",r!=
Uo&&(y.strokeStyle=Uo=r),_!=Wn&&(y.fillStyle=Wn=_),c!=Ps&&(y.lineWidth=Ps=c),b!=Ls&&(y.lineJoin=Ls=b),m!=Ds&&(y.lineCap=Ds=m),d!=As&&y.setLineDash(As=d)}function rr(r,c,d,m){
c!=Wn&&(y.fillStyle=Wn=c),r!=Rs&&(y.font=Rs=r),d!=Ns&&(y.textAlign=Ns=d),m!=$s&&(y.textBaseline=$s=m)}function Is(r,c,d,m,_=0){if(m.length>0&&r.auto(o,ho)&&(c==
null||c.min==null)){let b=ae(Ve,0),x=ae(Ue,m.length-1),M=d.min==null?ff(m,b,x,_,r.distr==3):[d.min,d.max];r.min=Nt(r.min,d.min=M[0]),r.max=lt(r.max,d.max=M[1])}}
let ir={min:null,max:null};function Du(){for(let m in T){let _=T[m];F[m]==null&&(_.min==null||F[D]!=null&&_.auto(o,ho))&&(F[m]=ir)}for(let m in T){let _=T[m];F[m]==
null&&_.from!=null&&F[_.from]!=null&&(F[m]=ir)}F[D]!=null&&qn(!0);let r={};for(let m in F){let _=F[m];if(_!=null){let b=r[m]=ro(T[m],bf);if(_.min!=null)Ne(b,_);else if(m!=
D||s==2)if(je==0&&b.from==null){let x=b.range(o,null,null,m);b.min=x[0],b.max=x[1]}else b.min=ye,b.max=-ye}}if(je>0){S.forEach((m,_)=>{if(s==1){let b=m.scale,x=F[b];
if(x==null)return;let M=r[b];if(_==0){let E=M.range(o,M.min,M.max,b);M.min=E[0],M.max=E[1],Ve=Rt(M.min,t[0]),Ue=Rt(M.max,t[0]),Ue-Ve>1&&(t[0][Ve]<M.min&&Ve++,t[0][Ue]>
M.max&&Ue--),m.min=Et[Ve],m.max=Et[Ue]}else m.show&&m.auto&&Is(M,x,m,t[_],m.sorted);m.idxs[0]=Ve,m.idxs[1]=Ue}else if(_>0&&m.show&&m.auto){let[b,x]=m.facets,M=b.
scale,E=x.scale,[$,I]=t[_],H=r[M],Y=r[E];H!=null&&Is(H,F[M],b,$,b.sorted),Y!=null&&Is(Y,F[E],x,I,x.sorted),m.min=x.min,m.max=x.max}});for(let m in r){let _=r[m],
b=F[m];if(_.from==null&&(b==null||b.min==null)){let x=_.range(o,_.min==ye?null:_.min,_.max==-ye?null:_.max,m);_.min=x[0],_.max=x[1]}}}for(let m in r){let _=r[m];
if(_.from!=null){let b=r[_.from];if(b.min==null)_.min=_.max=null;else{let x=_.range(o,b.min,b.max,m);_.min=x[0],_.max=x[1]}}}let c={},d=!1;for(let m in r){let _=r[m],
b=T[m];if(b.min!=_.min||b.max!=_.max){b.min=_.min,b.max=_.max;let x=b.distr;b._min=x==3?Qt(b.min):x==4?bl(b.min,b.asinh):x==100?b.fwd(b.min):b.min,b._max=x==3?Qt(
b.max):x==4?bl(b.max,b.asinh):x==100?b.fwd(b.max):b.max,c[m]=d=!0}}if(d){S.forEach((m,_)=>{s==2?_>0&&c.y&&(m._paths=null):c[m.scale]&&(m._paths=null)});for(let m in c)
Fn=!0,qe("setScale",m);Xe&&U.left>=0&&(_n=vt=!0)}for(let m in F)F[m]=null}function Ru(r){let c=El(Ve-1,0,je-1),d=El(Ue+1,0,je-1);for(;r[c]==null&&c>0;)c--;for(;r[d]==
null&&d<je-1;)d++;return[c,d]}function Nu(){if(je>0){let r=S.some(c=>c._focus)&&it!=Ot.alpha;r&&(y.globalAlpha=it=Ot.alpha),S.forEach((c,d)=>{if(d>0&&c.show&&(ar(
d,!1),ar(d,!0),c._paths==null)){let m=it;it!=c.alpha&&(y.globalAlpha=it=c.alpha);let _=s==2?[0,t[d][0].length-1]:Ru(t[d]);c._paths=c.paths(o,d,_[0],_[1]),it!=m&&
(y.globalAlpha=it=m)}}),S.forEach((c,d)=>{if(d>0&&c.show){let m=it;it!=c.alpha&&(y.globalAlpha=it=c.alpha),c._paths!=null&&ur(d,!1);{let _=c._paths!=null?c._paths.
gaps:null,b=c.points.show(o,d,Ve,Ue,_),x=c.points.filter(o,d,b,_);(b||x)&&(c.points._paths=c.points.paths(o,d,Ve,Ue,x),ur(d,!0))}it!=m&&(y.globalAlpha=it=m),qe(
"drawSeries",d)}}),r&&(y.globalAlpha=it=1)}}function ar(r,c){let d=c?S[r].points:S[r];d._stroke=d.stroke(o,r),d._fill=d.fill(o,r)}function ur(r,c){let d=c?S[r].
points:S[r],{stroke:m,fill:_,clip:b,flags:x,_stroke:M=d._stroke,_fill:E=d._fill,_width:$=d.width}=d._paths;$=ve($*fe,3);let I=null,H=$%2/2;c&&E==null&&(E=$>0?"#\
fff":M);let Y=d.pxAlign==1&&H>0;if(Y&&y.translate(H,H),!c){let ue=ct-$/2,ie=yt-$/2,ne=rt+$,B=Ct+$;I=new Path2D,I.rect(ue,ie,ne,B)}c?Os(M,$,d.dash,d.cap,E,m,_,x,
b):$u(r,M,$,d.dash,d.cap,E,m,_,x,I,b),Y&&y.translate(-H,-H)}function $u(r,c,d,m,_,b,x,M,E,$,I){let H=!1;E!=0&&G.forEach((Y,ue)=>{if(Y.series[0]==r){let ie=S[Y.series[1]],
ne=t[Y.series[1]],B=(ie._paths||No).band;fn(B)&&(B=Y.dir==1?B[0]:B[1]);let z,Te=null;ie.show&&B&&pf(ne,Ve,Ue)?(Te=Y.fill(o,ue)||b,z=ie._paths.clip):B=null,Os(c,
d,m,_,Te,x,M,E,$,I,z,B),H=!0}}),H||Os(c,d,m,_,b,x,M,E,$,I)}let cr=io|Ll;function Os(r,c,d,m,_,b,x,M,E,$,I,H){lr(r,c,d,m,_),(E||$||H)&&(y.save(),E&&y.clip(E),$&&
y.clip($)),H?(M&cr)==cr?(y.clip(H),I&&y.clip(I),Wo(_,x),zo(r,b,c)):M&Ll?(Wo(_,x),y.clip(H),zo(r,b,c)):M&io&&(y.save(),y.clip(H),I&&y.clip(I),Wo(_,x),y.restore(),
zo(r,b,c)):(Wo(_,x),zo(r,b,c)),(E||$||H)&&y.restore()}function zo(r,c,d){d>0&&(c instanceof Map?c.forEach((m,_)=>{y.strokeStyle=Uo=_,y.stroke(m)}):c!=null&&r&&y.
stroke(c))}function Wo(r,c){c instanceof Map?c.forEach((d,m)=>{y.fillStyle=Wn=m,y.fill(d)}):c!=null&&r&&y.fill(c)}function Iu(r,c,d,m){let _=A[r],b;if(m<=0)b=[0,
0];else{let x=_._space=_.space(o,r,c,d,m),M=_._incrs=_.incrs(o,r,c,d,m,x);b=Nd(c,d,M,m,x)}return _._found=b}function Fs(r,c,d,m,_,b,x,M,E,$){let I=x%2/2;k==1&&y.
translate(I,I),lr(M,x,E,$,M),y.beginPath();let H,Y,ue,ie,ne=_+(m==0||m==3?-b:b);d==0?(Y=_,ie=ne):(H=_,ue=ne);for(let B=0;B<r.length;B++)c[B]!=null&&(d==0?H=ue=r[B]:
Y=ie=r[B],y.moveTo(H,Y),y.lineTo(ue,ie));y.stroke(),k==1&&y.translate(-I,-I)}function Ou(r){let c=!0;return A.forEach((d,m)=>{if(!d.show)return;let _=T[d.scale];
if(_.min==null){d._show&&(c=!1,d._show=!1,qn(!1));return}else d._show||(c=!1,d._show=!0,qn(!1));let b=d.side,x=b%2,{min:M,max:E}=_,[$,I]=Iu(m,M,E,x==0?X:O);if(I==
0)return;let H=_.distr==2,Y=d._splits=d.splits(o,m,M,E,$,I,H),ue=_.distr==2?Y.map(z=>Et[z]):Y,ie=_.distr==2?Et[Y[1]]-Et[Y[0]]:$,ne=d._values=d.values(o,d.filter(
o,ue,m,I,ie),m,I,ie);d._rotate=b==2?d.rotate(o,ne,m,I):0;let B=d._size;d._size=Tt(d.size(o,ne,m,r)),B!=null&&d._size!=B&&(c=!1)}),c}function Fu(r){let c=!0;return or.
forEach((d,m)=>{let _=d(o,m,vn,r);_!=en[m]&&(c=!1),en[m]=_}),c}function Hu(){for(let r=0;r<A.length;r++){let c=A[r];if(!c.show||!c._show)continue;let d=c.side,m=d%
2,_,b,x=c.stroke(o,r),M=d==0||d==3?-1:1,[E,$]=c._found;if(c.label!=null){let nt=c.labelGap*M,pt=Fe((c._lpos+nt)*fe);rr(c.labelFont[0],x,"center",d==2?"top":Ei),
y.save(),m==1?(_=b=0,y.translate(pt,Fe(yt+Ct/2)),y.rotate((d==3?-ds:ds)/2)):(_=Fe(ct+rt/2),b=pt);let Sn=_a(c.label)?c.label(o,r,E,$):c.label;y.fillText(Sn,_,b),
y.restore()}if($==0)continue;let I=T[c.scale],H=m==0?rt:Ct,Y=m==0?ct:yt,ue=c._splits,ie=I.distr==2?ue.map(nt=>Et[nt]):ue,ne=I.distr==2?Et[ue[1]]-Et[ue[0]]:E,B=c.
ticks,z=c.border,Te=B.show?B.size:0,Le=Fe(Te*fe),Ke=Fe((c.alignTo==2?c._size-Te-c.gap:c.gap)*fe),_e=c._rotate*-ds/180,De=C(c._pos*fe),ft=(Le+Ke)*M,tt=De+ft;b=m==
0?tt:0,_=m==1?tt:0;let wt=c.font[0],Pt=c.align==1?to:c.align==2?_l:_e>0?to:_e<0?_l:m==0?"center":d==3?_l:to,Vt=_e||m==1?"middle":d==2?"top":Ei;rr(wt,x,Pt,Vt);let dt=c.
font[1]*c.lineGap,St=ue.map(nt=>C(u(nt,I,H,Y))),At=c._values;for(let nt=0;nt<At.length;nt++){let pt=At[nt];if(pt!=null){m==0?_=St[nt]:b=St[nt],pt=""+pt;let Sn=pt.
indexOf(`
`)==-1?[pt]:pt.split(/\n/gm);for(let ot=0;ot<Sn.length;ot++){let Pr=Sn[ot];_e?(y.save(),y.translate(_,b+ot*dt),y.rotate(_e),y.fillText(Pr,0,0),y.restore()):y.fillText(
Pr,_,b+ot*dt)}}}B.show&&Fs(St,B.filter(o,ie,r,$,ne),m,d,De,Le,ve(B.width*fe,3),B.stroke(o,r),B.dash,B.cap);let Ut=c.grid;Ut.show&&Fs(St,Ut.filter(o,ie,r,$,ne),m,
m==0?2:1,m==0?yt:ct,m==0?Ct:rt,ve(Ut.width*fe,3),Ut.stroke(o,r),Ut.dash,Ut.cap),z.show&&Fs([De],[1],m==0?1:0,m==0?1:2,m==1?yt:ct,m==1?Ct:rt,ve(z.width*fe,3),z.stroke(
o,r),z.dash,z.cap)}qe("drawAxes")}function qn(r){S.forEach((c,d)=>{d>0&&(c._paths=null,r&&(s==1?(c.min=null,c.max=null):c.facets.forEach(m=>{m.min=null,m.max=null})))})}
let qo=!1,Hs=!1,go=[];function Vu(){Hs=!1;for(let r=0;r<go.length;r++)qe(...go[r]);go.length=0}function Kn(){qo||(Cf(fr),qo=!0)}function Uu(r,c=!1){qo=!0,Hs=c,r(
o),fr(),c&&go.length>0&&queueMicrotask(Vu)}o.batch=Uu;function fr(){if(Ms&&(Du(),Ms=!1),Fn&&(Tu(),Fn=!1),Fo){if(Ce(g,to,we),Ce(g,"top",Oe),Ce(g,Ao,X),Ce(g,Lo,O),
Ce(w,to,we),Ce(w,"top",Oe),Ce(w,Ao,X),Ce(w,Lo,O),Ce(v,Ao,Gt),Ce(v,Lo,mn),h.width=Fe(Gt*fe),h.height=Fe(mn*fe),A.forEach(({_el:r,_show:c,_size:d,_pos:m,side:_})=>{
if(r!=null)if(c){let b=_===3||_===0?d:0,x=_%2==1;Ce(r,x?"left":"top",m-b),Ce(r,x?"width":"height",d),Ce(r,x?"top":"left",x?Oe:we),Ce(r,x?"height":"width",x?O:X),
Ml(r,An)}else mt(r,An)}),Uo=Wn=Ps=Ls=Ds=Rs=Ns=$s=As=null,it=1,vo(!0),we!=On||Oe!=hn||X!=It||O!=gn){qn(!1);let r=X/It,c=O/gn;if(Xe&&!_n&&U.left>=0){U.left*=r,U.top*=
c,Bn&&qt(Bn,Fe(U.left),0,X,O),Gn&&qt(Gn,0,Fe(U.top),X,O);for(let d=0;d<bt.length;d++){let m=bt[d];m!=null&&(Un[d]*=r,zn[d]*=c,qt(m,Tt(Un[d]),Tt(zn[d]),X,O))}}if(xe.
show&&!Ho&&xe.left>=0&&xe.width>0){xe.left*=r,xe.width*=r,xe.top*=c,xe.height*=c;for(let d in Ks)Ce(Jn,d,xe[d])}On=we,hn=Oe,It=X,gn=O}qe("setSize"),Fo=!1}Gt>0&&
mn>0&&(y.clearRect(0,0,h.width,h.height),qe("drawClear"),q.forEach(r=>r()),qe("draw")),xe.show&&Ho&&(Ko(xe),Ho=!1),Xe&&_n&&(wn(null,!0,!1),_n=!1),te.show&&te.live&&
vt&&(Ws(),vt=!1),f||(f=!0,o.status=1,qe("ready")),ho=!1,qo=!1}o.redraw=(r,c)=>{Fn=c||!1,r!==!1?nn(D,P.min,P.max):Kn()};function Vs(r,c){let d=T[r];if(d.from==null){
if(je==0){let m=d.range(o,c.min,c.max,r);c.min=m[0],c.max=m[1]}if(c.min>c.max){let m=c.min;c.min=c.max,c.max=m}if(je>1&&c.min!=null&&c.max!=null&&c.max-c.min<1e-16)
return;r==D&&d.distr==2&&je>0&&(c.min=Rt(c.min,t[0]),c.max=Rt(c.max,t[0]),c.min==c.max&&c.max++),F[r]=c,Ms=!0,Kn()}}o.setScale=Vs;let Us,zs,Bn,Gn,dr,pr,jn,Yn,mr,
hr,ke,Pe,tn=!1,Ye=U.drag,ze=Ye.x,We=Ye.y;Xe&&(U.x&&(Us=xt(Jc,w)),U.y&&(zs=xt(Qc,w)),P.ori==0?(Bn=Us,Gn=zs):(Bn=zs,Gn=Us),ke=U.left,Pe=U.top);let xe=o.select=Ne(
{show:!0,over:!0,left:0,width:0,top:0,height:0},e.select),Jn=xe.show?xt(Yc,xe.over?w:g):null;function Ko(r,c){if(xe.show){for(let d in r)xe[d]=r[d],d in Ks&&Ce(
Jn,d,r[d]);c!==!1&&qe("setSelect")}}o.setSelect=Ko;function zu(r){if(S[r].show)Ie&&Ml(Ae[r],An);else if(Ie&&mt(Ae[r],An),Xe){let d=Vn?bt[0]:bt[r];d!=null&&qt(d,
-10,-10,X,O)}}function nn(r,c,d){Vs(r,{min:c,max:d})}function Ft(r,c,d,m){c.focus!=null&&Gu(r),c.show!=null&&S.forEach((_,b)=>{b>0&&(r==b||r==null)&&(_.show=c.show,
zu(b),s==2?(nn(_.facets[0].scale,null,null),nn(_.facets[1].scale,null,null)):nn(_.scale,null,null),Kn())}),d!==!1&&qe("setSeries",r,c),m&&bo("setSeries",o,r,c)}
o.setSeries=Ft;function Wu(r,c){Ne(G[r],c)}function qu(r,c){r.fill=se(r.fill||null),r.dir=ae(r.dir,-1),c=c??G.length,G.splice(c,0,r)}function Ku(r){r==null?G.length=
0:G.splice(r,1)}o.addBand=qu,o.setBand=Wu,o.delBand=Ku;function Bu(r,c){S[r].alpha=c,Xe&&bt[r]!=null&&(bt[r].style.opacity=c),Ie&&Ae[r]&&(Ae[r].style.opacity=c)}
let jt,on,bn,Qn={focus:!0};function Gu(r){if(r!=bn){let c=r==null,d=Ot.alpha!=1;S.forEach((m,_)=>{if(s==1||_>0){let b=c||_==0||_==r;m._focus=c?null:b,d&&Bu(_,b?
1:Ot.alpha)}}),bn=r,d&&Kn()}}Ie&&Hn&&et(Di,de,r=>{U._lock||(yn(r),bn!=null&&Ft(null,Qn,!0,Re.setSeries))});function Ht(r,c,d){let m=T[c];d&&(r=r/fe-(m.ori==1?Oe:
we));let _=X;m.ori==1&&(_=O,r=_-r),m.dir==-1&&(r=_-r);let b=m._min,x=m._max,M=r/_,E=b+(x-b)*M,$=m.distr;return $==3?so(10,E):$==4?hf(E,m.asinh):$==100?m.bwd(E):
E}function ju(r,c){let d=Ht(r,D,c);return Rt(d,t[0],Ve,Ue)}o.valToIdx=r=>Rt(r,t[0]),o.posToIdx=ju,o.posToVal=Ht,o.valToPos=(r,c,d)=>T[c].ori==0?i(r,T[c],d?rt:X,
d?ct:0):a(r,T[c],d?Ct:O,d?yt:0),o.setCursor=(r,c,d)=>{ke=r.left,Pe=r.top,wn(null,c,d)};function gr(r,c){Ce(Jn,to,xe.left=r),Ce(Jn,Ao,xe.width=c)}function _r(r,c){
Ce(Jn,"top",xe.top=r),Ce(Jn,Lo,xe.height=c)}let _o=P.ori==0?gr:_r,yo=P.ori==1?gr:_r;function Yu(){if(Ie&&te.live)for(let r=s==2?1:0;r<S.length;r++){if(r==0&&_t)
continue;let c=te.values[r],d=0;for(let m in c)$t[r][d++].firstChild.nodeValue=c[m]}}function Ws(r,c){if(r!=null&&(r.idxs?r.idxs.forEach((d,m)=>{ge[m]=d}):vf(r.
idx)||ge.fill(r.idx),te.idx=ge[0]),Ie&&te.live){for(let d=0;d<S.length;d++)(d>0||s==1&&!_t)&&Ju(d,ge[d]);Yu()}vt=!1,c!==!1&&qe("setLegend")}o.setLegend=Ws;function Ju(r,c){
let d=S[r],m=r==0&&K==2?Et:t[r],_;_t?_=d.values(o,r,c)??Xt:(_=d.value(o,c==null?null:m[c],r,c),_=_==null?Xt:{_}),te.values[r]=_}function wn(r,c,d){mr=ke,hr=Pe,[
ke,Pe]=U.move(o,ke,Pe),U.left=ke,U.top=Pe,Xe&&(Bn&&qt(Bn,Fe(ke),0,X,O),Gn&&qt(Gn,0,Fe(Pe),X,O));let m,_=Ve>Ue;jt=ye,on=null;let b=P.ori==0?X:O,x=P.ori==1?X:O;if(ke<
0||je==0||_){m=U.idx=null;for(let M=0;M<S.length;M++){let E=bt[M];E!=null&&qt(E,-10,-10,X,O)}Hn&&Ft(null,Qn,!0,r==null&&Re.setSeries),te.live&&(ge.fill(m),vt=!0)}else{
let M,E,$;s==1&&(M=P.ori==0?ke:Pe,E=Ht(M,D),m=U.idx=Rt(E,t[0],Ve,Ue),$=N(t[0][m],P,b,0));let I=-10,H=-10,Y=0,ue=0,ie=!0,ne="",B="";for(let z=s==2?1:0;z<S.length;z++){
let Te=S[z],Le=ge[z],Ke=Le==null?null:s==1?t[z][Le]:t[z][1][Le],_e=U.dataIdx(o,z,m,E),De=_e==null?null:s==1?t[z][_e]:t[z][1][_e];if(vt=vt||De!=Ke||_e!=Le,ge[z]=
_e,z>0&&Te.show){let ft=_e==null?-10:_e==m?$:N(s==1?t[0][_e]:t[z][0][_e],P,b,0),tt=De==null?-10:R(De,s==1?T[Te.scale]:T[Te.facets[1].scale],x,0);if(Hn&&De!=null){
let wt=P.ori==1?ke:Pe,Pt=He(Ot.dist(o,z,_e,tt,wt));if(Pt<jt){let Vt=Ot.bias;if(Vt!=0){let dt=Ht(wt,Te.scale),St=De>=0?1:-1,At=dt>=0?1:-1;At==St&&(At==1?Vt==1?De>=
dt:De<=dt:Vt==1?De<=dt:De>=dt)&&(jt=Pt,on=z)}else jt=Pt,on=z}}if(vt||Vn){let wt,Pt;P.ori==0?(wt=ft,Pt=tt):(wt=tt,Pt=ft);let Vt,dt,St,At,Ut,nt,pt=!0,Sn=Qe.bbox;if(Sn!=
null){pt=!1;let ot=Sn(o,z);St=ot.left,At=ot.top,Vt=ot.width,dt=ot.height}else St=wt,At=Pt,Vt=dt=Qe.size(o,z);if(nt=Qe.fill(o,z),Ut=Qe.stroke(o,z),Vn)z==on&&jt<=
Ot.prox&&(I=St,H=At,Y=Vt,ue=dt,ie=pt,ne=nt,B=Ut);else{let ot=bt[z];ot!=null&&(Un[z]=St,zn[z]=At,Hi(ot,Vt,dt,pt),Oi(ot,nt,Ut),qt(ot,Tt(St),Tt(At),X,O))}}}}if(Vn){
let z=Ot.prox,Te=bn==null?jt<=z:jt>z||on!=bn;if(vt||Te){let Le=bt[0];Le!=null&&(Un[0]=I,zn[0]=H,Hi(Le,Y,ue,ie),Oi(Le,ne,B),qt(Le,Tt(I),Tt(H),X,O))}}}if(xe.show&&
tn)if(r!=null){let[M,E]=Re.scales,[$,I]=Re.match,[H,Y]=r.cursor.sync.scales,ue=r.cursor.drag;if(ze=ue._x,We=ue._y,ze||We){let{left:ie,top:ne,width:B,height:z}=r.
select,Te=r.scales[H].ori,Le=r.posToVal,Ke,_e,De,ft,tt,wt=M!=null&&$(M,H),Pt=E!=null&&I(E,Y);wt&&ze?(Te==0?(Ke=ie,_e=B):(Ke=ne,_e=z),De=T[M],ft=N(Le(Ke,H),De,b,
0),tt=N(Le(Ke+_e,H),De,b,0),_o(Nt(ft,tt),He(tt-ft))):_o(0,b),Pt&&We?(Te==1?(Ke=ie,_e=B):(Ke=ne,_e=z),De=T[E],ft=R(Le(Ke,Y),De,x,0),tt=R(Le(Ke+_e,Y),De,x,0),yo(Nt(
ft,tt),He(tt-ft))):yo(0,x)}else Bs()}else{let M=He(mr-dr),E=He(hr-pr);if(P.ori==1){let Y=M;M=E,E=Y}ze=Ye.x&&M>=Ye.dist,We=Ye.y&&E>=Ye.dist;let $=Ye.uni;$!=null?
ze&&We&&(ze=M>=$,We=E>=$,!ze&&!We&&(E>M?We=!0:ze=!0)):Ye.x&&Ye.y&&(ze||We)&&(ze=We=!0);let I,H;ze&&(P.ori==0?(I=jn,H=ke):(I=Yn,H=Pe),_o(Nt(I,H),He(H-I)),We||yo(
0,x)),We&&(P.ori==1?(I=jn,H=ke):(I=Yn,H=Pe),yo(Nt(I,H),He(H-I)),ze||_o(0,b)),!ze&&!We&&(_o(0,0),yo(0,0))}if(Ye._x=ze,Ye._y=We,r==null){if(d){if(Er!=null){let[M,
E]=Re.scales;Re.values[0]=M!=null?Ht(P.ori==0?ke:Pe,M):null,Re.values[1]=E!=null?Ht(P.ori==1?ke:Pe,E):null}bo(yl,o,ke,Pe,X,O,m)}if(Hn){let M=d&&Re.setSeries,E=Ot.
prox;bn==null?jt<=E&&Ft(on,Qn,!0,M):jt>E?Ft(null,Qn,!0,M):on!=bn&&Ft(on,Qn,!0,M)}}vt&&(te.idx=m,Ws()),c!==!1&&qe("setCursor")}let sn=null;Object.defineProperty(
o,"rect",{get(){return sn==null&&vo(!1),sn}});function vo(r=!1){r?sn=null:(sn=w.getBoundingClientRect(),qe("syncRect",sn))}function yr(r,c,d,m,_,b,x){U._lock||tn&&
r!=null&&r.movementX==0&&r.movementY==0||(qs(r,c,d,m,_,b,x,!1,r!=null),r!=null?wn(null,!0,!0):wn(c,!0,!1))}function qs(r,c,d,m,_,b,x,M,E){if(sn==null&&vo(!1),yn(
r),r!=null)d=r.clientX-sn.left,m=r.clientY-sn.top;else{if(d<0||m<0){ke=-10,Pe=-10;return}let[$,I]=Re.scales,H=c.cursor.sync,[Y,ue]=H.values,[ie,ne]=H.scales,[B,
z]=Re.match,Te=c.axes[0].side%2==1,Le=P.ori==0?X:O,Ke=P.ori==1?X:O,_e=Te?b:_,De=Te?_:b,ft=Te?m:d,tt=Te?d:m;if(ie!=null?d=B($,ie)?u(Y,T[$],Le,0):-10:d=Le*(ft/_e),
ne!=null?m=z(I,ne)?u(ue,T[I],Ke,0):-10:m=Ke*(tt/De),P.ori==1){let wt=d;d=m,m=wt}}E&&(c==null||c.cursor.event.type==yl)&&((d<=1||d>=X-1)&&(d=En(d,X)),(m<=1||m>=O-
1)&&(m=En(m,O))),M?(dr=d,pr=m,[jn,Yn]=U.move(o,d,m)):(ke=d,Pe=m)}let Ks={width:0,height:0,left:0,top:0};function Bs(){Ko(Ks,!1)}let vr,br,wr,Sr;function kr(r,c,d,m,_,b,x){
tn=!0,ze=We=Ye._x=Ye._y=!1,qs(r,c,d,m,_,b,x,!0,!1),r!=null&&(et(vl,xl,xr,!1),bo(Ai,o,jn,Yn,X,O,null));let{left:M,top:E,width:$,height:I}=xe;vr=M,br=E,wr=$,Sr=I}
function xr(r,c,d,m,_,b,x){tn=Ye._x=Ye._y=!1,qs(r,c,d,m,_,b,x,!1,!0);let{left:M,top:E,width:$,height:I}=xe,H=$>0||I>0,Y=vr!=M||br!=E||wr!=$||Sr!=I;if(H&&Y&&Ko(xe),
Ye.setScale&&H&&Y){let ue=M,ie=$,ne=E,B=I;if(P.ori==1&&(ue=E,ie=I,ne=M,B=$),ze&&nn(D,Ht(ue,D),Ht(ue+ie,D)),We)for(let z in T){let Te=T[z];z!=D&&Te.from==null&&Te.
min!=ye&&nn(z,Ht(ne+B,z),Ht(ne,z))}Bs()}else U.lock&&(U._lock=!U._lock,wn(c,!0,r!=null));r!=null&&(In(vl,xl),bo(vl,o,ke,Pe,X,O,null))}function Qu(r,c,d,m,_,b,x){
if(U._lock)return;yn(r);let M=tn;if(tn){let E=!0,$=!0,I=10,H,Y;P.ori==0?(H=ze,Y=We):(H=We,Y=ze),H&&Y&&(E=ke<=I||ke>=X-I,$=Pe<=I||Pe>=O-I),H&&E&&(ke=ke<jn?0:X),Y&&
$&&(Pe=Pe<Yn?0:O),wn(null,!0,!0),tn=!1}ke=-10,Pe=-10,ge.fill(null),wn(null,!0,!0),M&&(tn=M)}function Tr(r,c,d,m,_,b,x){U._lock||(yn(r),Es(),Bs(),r!=null&&bo(Ri,
o,ke,Pe,X,O,null))}function Mr(){A.forEach($d),Cs(o.width,o.height,!0)}Ln(ps,oo,Mr);let Zn={};Zn.mousedown=kr,Zn.mousemove=yr,Zn.mouseup=xr,Zn.dblclick=Tr,Zn.setSeries=
(r,c,d,m)=>{let _=Re.match[2];d=_(o,c,d),d!=-1&&Ft(d,m,!0,!1)},Xe&&(et(Ai,w,kr),et(yl,w,yr),et(Li,w,r=>{yn(r),vo(!1)}),et(Di,w,Qu),et(Ri,w,Tr),Dl.add(o),o.syncRect=
vo);let Bo=o.hooks=e.hooks||{};function qe(r,c,d){Hs?go.push([r,c,d]):r in Bo&&Bo[r].forEach(m=>{m.call(null,o,c,d)})}(e.plugins||[]).forEach(r=>{for(let c in r.
hooks)Bo[c]=(Bo[c]||[]).concat(r.hooks[c])});let Cr=(r,c,d)=>d,Re=Ne({key:null,setSeries:!1,filters:{pub:qi,sub:qi},scales:[D,S[1]?S[1].scale:null],match:[Ki,Ki,
Cr],values:[null,null]},U.sync);Re.match.length==2&&Re.match.push(Cr),U.sync=Re;let Er=Re.key,Gs=Ua(Er);function bo(r,c,d,m,_,b,x){Re.filters.pub(r,c,d,m,_,b,x)&&
Gs.pub(r,c,d,m,_,b,x)}Gs.sub(o);function Zu(r,c,d,m,_,b,x){Re.filters.sub(r,c,d,m,_,b,x)&&Zn[r](null,c,d,m,_,b,x)}o.pub=Zu;function Xu(){Gs.unsub(o),Dl.delete(o),
pn.clear(),Cl(ps,oo,Mr),p.remove(),de?.remove(),qe("destroy")}o.destroy=Xu;function js(){qe("init",e,t),sr(t||e.data,!1),F[D]?Vs(D,F[D]):Es(),Ho=xe.show&&(xe.width>
0||xe.height>0),_n=vt=!0,Cs(e.width,e.height)}return S.forEach(nr),A.forEach(Lu),n?n instanceof HTMLElement?(n.appendChild(p),js()):n(o,js):js(),o}Je.assign=Ne;
Je.fmtNum=Hl;Je.rangeNum=ms;Je.rangeLog=_s;Je.rangeAsinh=Ol;Je.orient=Rn;Je.pxRatio=fe;Je.join=Mf;Je.fmtDate=Ul,Je.tzDate=Of;Je.sync=Ua;{Je.addGap=vd,Je.clipGaps=
bs;let e=Je.paths={points:Ga};e.linear=Ya,e.stepped=Sd,e.bars=kd,e.spline=Td}var Id=150,Od=60,Fd=[1,2,5].flatMap(e=>Array.from({length:10},(t,n)=>e*10**n)).sort((e,t)=>e-t);function Xa({title:e,times:t,nodes:n,values:o,format:s,max:i,whole:a}){
let{ref:u,width:f}=eo(),p=Cn("(prefers-color-scheme: dark)"),h=Ze(void 0),y=n.map((g,w)=>{let k=o[w].at(-1);return`${ee(g)} ${k==null?"unknown":s(k)}`}),v=Jt(1e3*
((t.at(-1)??0)-(t[0]??0)));return me(()=>{if(f===0)return;let g=getComputedStyle(u.current),w=L=>g.getPropertyValue(L),k={stroke:w("--quiet"),font:`11px ${g.fontFamily}`,
grid:{stroke:w("--line"),width:1},ticks:{show:!1}},C={width:f,height:Id,legend:{show:!1},cursor:{y:!1,points:{size:5}},scales:{x:{range:(L,S,A)=>[Math.min(S,A-Od),
A]},y:{range:(L,S,A)=>[0,i??Math.max(a?4:0,A*1.15)]}},series:[{},...n.map((L,S)=>({stroke:w(`--series-${S%8}`),width:1.5,points:{show:!1}}))],axes:[{...k,size:24,
space:70,values:(L,S)=>S.map(Hd)},{...k,size:58,space:36,values:(L,S)=>S.map(s),...a&&{incrs:Fd}}]};return h.current=new Je(C,[t,...o],u.current),()=>h.current?.
destroy()},[f,p,n.join()]),me(()=>h.current?.setData([t,...o]),[t[0],t.at(-1)]),l("figure",{class:"chart",children:[l("figcaption",{children:e}),l("div",{ref:u,
class:"plot",role:"img","aria-label":`${e} in the last ${v}; now ${y.join(", ")}`})]})}function Hd(e){return new Date(e*1e3).toLocaleTimeString("en-GB",{hour:"2\
-digit",minute:"2-digit",second:"2-digit"})}var Kt=e=>J(Math.round(e)),jl=e=>e>=1e3?`${(e/1e3).toFixed(1)} s`:`${J(Number(e.toPrecision(2)))} ms`,Vd=[{title:"Requests a second",key:"requests",needs:"reque\
sts",format:Kt,whole:!0},{title:"Failed requests a second (5xx)",key:"requestErrors",needs:"requests",format:Kt,whole:!0},{title:"Mean time of a request",key:"r\
equestsMillis",needs:"requests",format:jl},{title:"Commits a second",key:"commits",needs:"commits",format:Kt,whole:!0},{title:"Mean time of a commit",key:"commi\
tsMillis",needs:"commits",format:jl},{title:"Writes that wait for the database",key:"storeQueue",needs:"commits",format:Kt,whole:!0},{title:"Calls a second",key:"\
calls",needs:"calls",format:Kt,whole:!0},{title:"Failed calls a second",key:"callErrors",needs:"calls",format:Kt,whole:!0},{title:"Mean time of a call",key:"cal\
lsMillis",needs:"calls",format:jl},{title:"Receivers with late timers",key:"lateTimers",needs:"lateTimers",format:Kt,whole:!0},{title:"Dead timers",key:"deadTim\
ers",needs:"deadTimers",format:Kt,whole:!0},{title:"Processor",key:"cpu",format:To,max:1},{title:"Heap",key:"heap",format:zt},{title:"Processes",key:"processes",
format:Kt,whole:!0},{title:"Messages a second to other nodes",key:"messages",format:Kt,whole:!0}];function eu(){let{history:e}=le,t=[...new Set(e.flatMap(i=>[...i.
nodes.keys()]))].sort(),n=e.map(i=>i.time),o=(i,a)=>e.map(({nodes:u})=>u.get(i)?.[a]??null),s=i=>e.some(a=>[...a.nodes.values()].some(u=>i in u));return l("sect\
ion",{class:"card",children:[l("h2",{children:"Traffic and load"}),l("ul",{class:"legend","aria-hidden":"true",children:t.map((i,a)=>l("li",{class:`series-${a%8}`,
children:ee(i)},i))}),l("div",{class:"charts",children:Vd.filter(({needs:i})=>!i||s(i)).map(({title:i,key:a,needs:u,...f})=>l(Xa,{title:i,times:n,nodes:t,...f,values:t.
map(p=>o(p,a))},i))})]})}function xs(e){let t=n=>n.labels?.zone??"";return[...Map.groupBy(e,n=>n.labels?.region)].map(([n,o])=>({name:n,nodes:n===void 0?o:o.toSorted((s,i)=>t(s).localeCompare(
t(i)))})).sort((n,o)=>n.name===void 0?1:o.name===void 0?-1:n.name.localeCompare(o.name))}function tu(e,t){let n=new Set(t.nodes.map(s=>s.name)),o=e.nodes.flatMap(
s=>s.links??[]).flatMap(s=>n.has(s.peer)&&s.roundTripMillis!==void 0?[s.roundTripMillis]:[]).sort((s,i)=>s-i);return o[Math.floor(o.length/2)]}var Ud=8;function nu({cluster:e}){let t=xs(e.nodes.filter(n=>n.state!=="left")).flatMap(n=>n.nodes);return l("section",{class:"card",children:[l("h2",{children:"\
Who sees whom"}),l("p",{class:"quiet",children:"Each row tells what one node sees, its round trip, and how much it sends there. A lost node cannot be asked."}),
l("div",{class:"wide",tabIndex:0,role:"region","aria-label":"Who sees whom",children:l("table",{class:t.length>Ud?"links many":"links",children:[l("thead",{children:l(
"tr",{children:[l("td",{}),t.map(n=>l("th",{scope:"col",title:n.name,children:ee(n.name)},n.name))]})}),l("tbody",{children:t.map(n=>l("tr",{children:[l("th",{scope:"\
row",title:n.name,children:ee(n.name)}),t.map(o=>l(zd,{from:n,to:o},o.name))]},n.name))})]})})]})}function zd({from:e,to:t}){if(e===t)return l("td",{class:"self",
children:"·"});let n=Co(e,t);if(n===void 0)return l("td",{class:"unknown",children:"?"});if(!n)return l("td",{class:"blind",children:"✕ no"});let o=e.links?.
find(a=>a.peer===t.name),s=pi(le.recent[0],le.cluster,e.name,t.name),i=o?.queuedBytes??0;return l("td",{class:"seen",title:o&&`${J(o.waiting)} senders wait, ${zt(
i)} queued`,children:["✓ ",o?.roundTripMillis!==void 0&&ls(o.roundTripMillis),s!==void 0&&l("span",{class:"rate",children:`${zt(s)}/s`}),i>1e6&&l("span",{class:"\
warn",children:[" ",zt(i)," queued"]})]})}function lu(){let{cluster:e}=Wt();if(!e)return l("p",{class:"quiet",children:"Waiting for the first answer…"});let t=xs(e.nodes);return l(pe,{children:[t.some(
n=>n.name!==void 0)?t.map(n=>l(Wd,{region:n,all:t},n.name??"")):l(ru,{label:"Nodes",nodes:e.nodes}),l(eu,{}),l("div",{class:"pair",children:[l(nu,{cluster:e}),l(
"div",{children:[l(Gd,{supervisors:e.supervisors??[]}),l(jd,{problems:e.discovery??[]})]})]})]})}function Wd({region:e,all:t}){let n=a=>a.name??"No region",o=e.
nodes.filter(a=>a.state!=="left"),s=o.filter(a=>a.state==="up").length,i=[e,...t.filter(a=>a!==e)].flatMap(a=>{let u=tu(e,a);return u===void 0?[]:[`${ls(u)} ${a===
e?"inside":`to ${a.name??"nodes without a region"}`}`]});return l("section",{class:"region","data-region":e.name,children:[l("header",{children:[l("h2",{children:n(
e)}),l("span",{class:s<o.length?"warn":"quiet",children:[J(s)," of ",Se(o.length,"node")," up"]}),i.length>0&&l("span",{class:"quiet",children:["Round trips: ",
i.join(" · ")]})]}),l(ru,{label:`Nodes: ${n(e)}`,nodes:e.nodes})]})}function ru({label:e,nodes:t}){return l("ul",{class:"nodes","aria-label":e,children:t.map(n=>l(
Kd,{node:n},n.name))})}function qd(e,t){return e.state==="missing"?["lost","Missing"]:e.state!=="up"?[e.state,`${e.state==="lost"?"Lost":"Left"}${t?` ${t} ago`:
""}`]:e.silent?["up unready","No report"]:e.ready===!1?["up unready","Not ready"]:e.drained?["up drained","Drained"]:["up",`Up${t?` for ${t}`:""}`]}function Kd({
node:e}){let t=e.since&&Jt(le.now()-Date.parse(e.since)),n=e.links?.reduce((f,p)=>f+p.queuedBytes,0)??0,o=e.clockSkewMillis,s=Object.entries(e.labels??{}).map(([
f,p])=>`${f} ${p}`),[i,a]=qd(e,t),u=e.problems?.filter(f=>f.severity==="critical")??[];return l("li",{class:`card node ${i}`,"data-node":e.name,children:[l("hea\
der",{children:[l("h2",{title:e.name,children:ee(e.name)}),l("span",{class:`state ${i}`,children:a})]}),l("p",{class:"quiet",children:[e.name,e.voter&&"voter",e.
version,...s].filter(Boolean).join(" · ")}),e.state!=="up"&&l(Bd,{node:e}),e.state==="up"&&l(pe,{children:[e.silent&&l("p",{class:"problem",children:"It did no\
t answer in time: some numbers are missing."}),u.length>0&&l("p",{class:"problem",children:["Failing: ",u.map(f=>f.check).join(", ")]}),u.length===0&&e.problem&&
l("p",{class:"problem",children:e.problem}),l(ou,{name:"Processor",share:e.cpu,text:e.cpu===void 0?"–":To(e.cpu)}),l(ou,{name:"Heap",share:e.heapUsed&&e.heapMax&&
e.heapUsed/e.heapMax,text:e.heapUsed===void 0?"–":`${zt(e.heapUsed)}${e.heapMax?` of ${zt(e.heapMax)}`:""}`})]}),e.state==="up"&&l(pe,{children:[l("dl",{class:"\
facts",children:[l("div",{children:[l("dt",{children:"Children"}),l("dd",{children:l("a",{href:Yt("children",{node:e.name}),children:J(le.childrenOn(e.name))})})]}),
l("div",{children:[l("dt",{children:"Processes"}),l("dd",{children:l("a",{href:Yt("processes",{node:e.name}),children:J(e.processes)})})]}),l("div",{class:Math.
abs(o??0)>1e3?"warn":"",children:[l("dt",{children:"Clock"}),l("dd",{children:o===void 0?"–":`${o>0?"+":o<0?"−":"±"}${J(Math.abs(o))} ms`})]}),l("div",{class:n>
1e6?"warn":"",children:[l("dt",{children:"Queued"}),l("dd",{children:zt(n)})]})]}),e.drained?l(st,{action:{name:"undrain",verb:"Undrain",title:`Undrain ${e.name}`,
body:{node:e.name}}}):l(st,{action:{name:"drain",verb:"Drain",title:`Drain ${e.name}`,body:{node:e.name}}})]})]})}function Bd({node:e}){let t=le.events.findLast(
s=>s.kind==="node-down"&&s.subject===e.name),n=le.childrenFrom(e.name),o=n===0&&e.since?le.takenOverSince(Date.parse(e.since)-1e3):0;return l(pe,{children:[t&&l(
"p",{children:t.text}),n>0&&l("p",{children:[l("a",{href:Yt("children",{from:e.name}),children:Se(n,"child","children")})," moved to other nodes."]}),o>0&&l("p",
{children:[l("a",{href:Yt("children",{why:"TAKEN_OVER"}),children:Se(o,"child","children")})," taken over since then."]})]})}function ou({name:e,share:t=0,text:n}){
return l("div",{class:`meter ${t>.9?"full":""}`,children:[l("span",{children:e}),l("span",{children:n}),l("div",{"aria-hidden":"true",children:l("div",{style:{width:To(
Math.min(1,t)).replace(" ","")}})})]})}function Gd({supervisors:e}){return l("section",{class:"card",children:[l("h2",{children:"Distributed supervisors"}),e.length===
0&&l("p",{class:"quiet",children:"None runs here."}),e.map(t=>l("div",{class:"supervisor",children:[l("p",{children:[l("a",{href:Yt("children",{supervisor:t.name}),
children:t.name}),": ",Se(t.children,"child","children")]}),l("p",{class:"quiet",children:t.placement==="quorum"?"Runs where a majority is seen":"Stays availabl\
e on each side of a partition"}),t.quorum===!1&&l("p",{class:"problem",children:"No majority: its children are stopped."}),l(st,{action:{name:"redistribute",verb:"\
Redistribute",title:`Redistribute the children of ${t.name}`,body:{supervisor:t.name}}})]},t.name))]})}function jd({problems:e}){return l("section",{class:"card",
children:[l("h2",{children:"Discovery"}),e.length===0&&l("p",{class:"quiet",children:"All lookups of other nodes succeed."}),e.map(t=>l("p",{class:"problem",children:[
t.node&&`${ee(t.node)}, `,t.strategy,": ",t.problem,t.since&&` (last answer ${Jt(le.now()-Date.parse(t.since))} ago)`]},`${t.node} ${t.strategy}`))]})}var Yd=20,Jd=6e4,Qd=[["message","Oldest message"],["timer","Oldest due timer"],["action","Oldest action"]];function au(){let{value:e,problem:t}=Lt("api/entities",
1e3);return t?l("p",{class:"problem",children:t}):e?l(pe,{children:[l(Zd,{entities:e}),l("div",{class:"pair",children:[l(Xd,{entities:e}),l(ep,{entities:e})]}),
l(tp,{total:e.deadLetters})]}):l("p",{class:"quiet",children:"Asking the node…"})}function Zd({entities:e}){return l("dl",{class:"card figures",children:[l("d\
iv",{children:[l("dt",{children:"Entities in memory"}),l("dd",{children:J(iu(e.kinds.map(t=>t.active)))})]}),l("div",{children:[l("dt",{children:"Shards in use"}),
l("dd",{children:[J(iu(e.nodes.map(t=>t.shards)))," of ",J(e.shards)]})]}),Qd.map(([t,n])=>{let o=e.latenessMillis[t];return l("div",{children:[l("dt",{children:n}),
l("dd",{class:o>Jd?"bad":void 0,children:o<1e3?"on time":`${Jt(o)} late`})]},t)}),l("div",{children:[l("dt",{children:"Dead letters"}),l("dd",{class:e.deadLetters>
0?"bad":void 0,children:J(e.deadLetters)})]})]})}function iu(e){return e.reduce((t,n)=>t+n,0)}function Xd({entities:e}){return l("section",{class:"card kinds",children:l(
"table",{children:[l("caption",{children:"Kinds"}),l(uu,{columns:["Kind","In memory","Known to"]}),l("tbody",{children:e.kinds.map(t=>l("tr",{children:[l("th",{
scope:"row",children:t.kind}),l("td",{class:"number",children:J(t.active)}),l("td",{class:t.nodes===0?"number bad":"number",children:t.nodes===0?"no node":Se(t.
nodes,"node")})]},t.kind))})]})})}function ep({entities:e}){return l("section",{class:"card shards",children:l("table",{children:[l("caption",{children:"Nodes"}),
l(uu,{columns:["Node","Shards","In memory"]}),l("tbody",{children:e.nodes.map(t=>l("tr",{children:[l("th",{scope:"row",title:t.node,children:ee(t.node)}),l("td",
{class:"number",children:J(t.shards)}),t.active===void 0?l("td",{class:"number bad",children:"no answer"}):l("td",{class:"number",children:J(t.active)})]},t.node))})]})})}
function uu({columns:e}){return l("thead",{children:l("tr",{children:e.map((t,n)=>l("th",{scope:"col",class:n>0?"number":void 0,children:t},t))})})}function tp({
total:e}){let[t,n]=oe([]),o=`api/dead-letters?after=${t.at(-1)??0}&limit=${Yd}`,{value:s,problem:i}=Lt(o,1e3),a=s?.deadLetters??[];return l("section",{class:"ca\
rd dead-letters",children:[l("header",{children:[l("h2",{children:"Dead letters"}),e>1&&l(st,{action:{name:"retry-dead-letters",verb:"Retry all",title:"Retry al\
l dead letters",body:{}}})]}),i&&l("p",{class:"problem",children:i}),s&&a.length===0&&l("p",{class:"quiet",children:t.length>0?"There are no more.":"No message,\
 timer or action has run out of attempts."}),l("ul",{class:"plain",children:a.map(u=>l(np,{letter:u},u.number))}),(t.length>0||s?.more)&&l("footer",{children:[l(
"button",{type:"button",disabled:t.length===0,onClick:()=>n(t.slice(0,-1)),children:"Previous"}),l("button",{type:"button",disabled:!s?.more,onClick:()=>n([...t,
a.at(-1).number]),children:"Next"})]})]})}function np({letter:e}){let t={number:String(e.number)},n={message:`message from ${e.name}`,timer:`timer ${e.name}`,action:"\
action"}[e.type];return l("li",{children:[l("div",{class:"what",children:[l("p",{children:[l("strong",{children:e.entity}),": ",n]}),l("p",{class:"bad",children:e.
error}),l("p",{class:"quiet",children:["No. ",e.number," · ",e.content," · ",Se(e.attempts,"attempt"),", the last at ",Ge(e.time)]})]}),l("div",{class:"choice\
s",children:[l(st,{action:{name:"retry-dead-letter",verb:"Retry",title:`Retry dead letter ${e.number}`,body:t}}),l(st,{action:{name:"discard-dead-letter",verb:"\
Discard",title:`Discard dead letter ${e.number}`,body:t}})]})]})}var Io=200,op=3e3;function Ts(e,t){let[n,o]=oe({rows:new Map}),s=Ze({first:0,last:0}),i=Ze(()=>{});me(()=>{if(e===void 0)return;let u=!1,f,p=new Map,h=async()=>{
clearTimeout(f);let y=Math.floor(s.current.first/Io)*Io;try{for(let v=y;v===y||v<s.current.last;v+=Io){let g=e.includes("?")?"&":"?",w=await Mn(`${e}${g}offset=${v}\
&limit=${Io}`);if(u)return;if(p=new Map(p),w[t].forEach((k,C)=>p.set(v+C,k)),o({path:e,total:w.total,rows:p}),v+Io>=w.total)break}}catch(v){if(u)return;o({path:e,
rows:new Map,problem:v.message})}clearTimeout(f),f=setTimeout(h,op)};return i.current=()=>{h()},h(),()=>{u=!0,clearTimeout(f)}},[e,t]);let a=(u,f)=>{s.current={
first:u,last:f},n.path===e&&!(n.rows.has(u)&&n.rows.has(Math.min(f,n.total??0)-1))&&i.current()};return{...n.path===e?n:{rows:new Map},show:a}}var sp=[{title:"Name"},{title:"Registry"},{title:"Node"},{title:"Process"},{title:"Token"}];function cu({params:e}){let[t,n]=oe(e.get("search")??""),o=is(t),s=o?
`api/names?${new URLSearchParams({search:o})}`:"api/names",{total:i,rows:a,problem:u,show:f}=Ts(s,"names");return l("div",{class:"split names",children:[l("div",
{class:"main",children:[l(cn,{what:"Search for a name",value:t,onChange:n}),l("p",{class:"found",role:"status",children:i!==void 0&&Se(i,"name")}),l(un,{label:"\
Names",kind:"names",columns:sp,count:i??0,row:p=>lp(a.get(p)),onShow:f,empty:u??(i===void 0?"Asking the node…":o?"No name matches.":"No name is registered.")})]}),
l(rp,{})]})}function lp(e){return e?[e.key,e.registry,e.node&&ee(e.node),e.pid&&e.node&&l(Eo,{node:e.node,pid:e.pid}),e.token]:["…"]}function rp(){let{value:e,
problem:t}=Lt("api/groups",3e3);return l("section",{class:"card groups",children:[l("h2",{children:"Groups"}),t&&l("p",{class:"problem",children:t}),e?.groups.length===
0&&l("p",{class:"quiet",children:"No process is in a group."}),e?.groups.map(n=>l("details",{children:[l("summary",{children:[n.name," ",l("span",{class:"quiet",
children:Se(n.members.length,"member")})]}),l("ul",{class:"plain",children:n.members.map(o=>l("li",{children:l(Eo,{node:o.node,pid:o.pid})},o.pid))})]},n.name))]})}function du({node:e,pid:t}){let{value:n,problem:o}=Lt(`api/nodes/${encodeURIComponent(e)}/processes/${encodeURIComponent(t)}`),s=n?.name||t;return l(rs,{title:s,
onClose:()=>Me({pid:""}),children:[o&&l("p",{class:"problem",children:o}),!n&&!o&&l("p",{class:"quiet",children:"Asking the process…"}),n&&l(pe,{children:[l("\
dl",{class:"facts rows",children:[l(fo,{name:"Process",children:n.pid}),l(fo,{name:"Type",children:n.type}),l(fo,{name:"Status",children:n.status}),l(fo,{name:"\
Mailbox",children:J(n.mailbox)}),l(fo,{name:"Restarts",children:J(n.restarts)}),l(fo,{name:"Started",children:n.since&&Ge(n.since)})]}),l("h3",{children:"State"}),
l("pre",{tabIndex:0,"aria-label":"State",children:n.state??"It told none."}),l(fu,{title:"Links",pids:n.links}),l(fu,{title:"Monitors",pids:n.monitors}),l("div",
{class:"buttons",children:l(st,{action:{name:"stop",verb:"Stop",title:`Stop ${s}`,body:{pid:t}}})})]})]})}function fo({name:e,children:t}){return t?l("div",{children:[
l("dt",{children:e}),l("dd",{children:t})]}):null}function fu({title:e,pids:t=[]}){return t.length===0?null:l(pe,{children:[l("h3",{children:e}),l("ul",{class:"\
plain",children:t.map(n=>l("li",{children:n},n))})]})}var ip=50,ap=[{title:"Process"},{title:"Type"},{title:"Mailbox"},{title:"Restarts"}];function pu({root:e,label:t,selected:n,onSelect:o}){let[s,i]=oe(new Set),a=rn(
()=>up(e,s),[e,s]),u=f=>{let p=new Set(s);p.delete(f)||p.add(f),i(p)};return l(un,{label:t,kind:"tree",columns:ap,count:a.length,row:f=>cp(a[f],u),branch:f=>{let{
process:p,depth:h,open:y}=a[f];return{level:h+1,open:y,toggle:()=>u(Jl(p))}},selected:f=>n!==null&&a[f].more===void 0&&a[f].process.pid===n,onSelect:f=>{let{process:p,
more:h}=a[f];h===void 0&&p.pid&&o(p.pid)},empty:"Nothing runs here."})}function Jl(e){return e.pid??"root"}function up(e,t){let n=[],o=(s,i)=>{let a=s.children??
[];if(a.length===0&&!s.more){n.push({process:s,depth:i});return}let u=a.length<=ip!==t.has(Jl(s));if(n.push({process:s,depth:i,open:u}),!!u){for(let f of a)o(f,
i+1);s.more&&n.push({process:s,depth:i+1,more:s.more})}};return o(e,0),n}function cp({process:e,depth:t,open:n,more:o},s){let i={paddingInlineStart:`${t*1.25}re\
m`};if(o)return[l("span",{style:i,class:"quiet",children:`${J(o)} more are in the list`})];let a=e.children?.length??0,u=e.name||e.pid||e.type,f=l("span",{style:i,
class:"branch",children:[n===void 0?l("span",{class:"leaf"}):l("button",{type:"button",class:"twig",tabIndex:-1,"aria-label":`${n?"Hide":"Show"} ${J(a)} below ${u}`,
onClick:p=>{p.stopPropagation(),s(Jl(e))},children:n?"▾":"▸"}),l("span",{children:u}),n!==void 0&&l("span",{class:"quiet",children:[" ",J(a)]})]});return e.
pid?[f,e.strategy?`${e.type??"Supervisor"}, ${e.strategy.toLowerCase().replaceAll("_"," ")}`:e.type,l("span",{class:e.mailbox?"busy":"quiet",children:[J(e.mailbox),
l("span",{class:"unit",children:" waiting"})]}),l("span",{class:e.restarts?"busy":"quiet",children:[J(e.restarts),l("span",{class:"unit",children:" restarts"})]})]:
[f]}var fp=[{title:"Process",sort:"name"},{title:"Type",sort:"type"},{title:"Mailbox",sort:"mailbox"},{title:"Restarts",sort:"restarts"}],dp=["mailbox","restarts"];
function mu({params:e}){Wt();let[t,n]=oe(e.get("search")??""),o=le.up().map(u=>u.name),s=e.get("node")??le.session?.node??o[0];if(!s)return l("p",{class:"quiet",
children:"Waiting for the first answer…"});let i=e.get("pid"),a=e.get("as")==="tree";return l("div",{class:`split ${i?"open":""}`,children:[l("div",{class:"ma\
in",children:[l("div",{class:"filters",children:[l("label",{class:"field",children:["Node",l("select",{value:s,onChange:u=>Me({node:u.currentTarget.value,pid:""}),
children:[...new Set([...o,s])].sort().map(u=>l("option",{children:u},u))})]}),l("div",{class:"switch",role:"group","aria-label":"Show as",children:[l("button",
{type:"button","aria-pressed":!a,onClick:()=>Me({as:""}),children:"List"}),l("button",{type:"button","aria-pressed":a,onClick:()=>Me({as:"tree"}),children:"Tree"})]}),
!a&&l(cn,{what:"Search for a process",value:t,onChange:n})]}),a?l(hp,{node:s,pid:i}):l(pp,{node:s,pid:i,search:t,sort:e.get("sort")})]}),i&&l(du,{node:s,pid:i},
i)]})}function pp({node:e,pid:t,search:n,sort:o}){let s=o??"mailbox",i=is(n),a=new URLSearchParams({sort:s,...i&&{search:i}}),{total:u,rows:f,problem:p,show:h}=Ts(
`api/nodes/${encodeURIComponent(e)}/processes?${a}`,"processes");return l(pe,{children:[l("p",{class:"found",role:"status",children:u!==void 0&&Se(u,"process","\
processes")}),l(un,{label:`Processes of ${e}`,kind:"processes",columns:fp,count:u??0,row:y=>mp(f.get(y)),sorted:{by:s,down:dp.includes(s)},onSort:y=>Me({sort:y}),
selected:y=>t!==null&&f.get(y)?.pid===t,onSelect:y=>Me({pid:f.get(y)?.pid}),onShow:h,empty:p??(u===void 0?"Asking the node…":"No process matches.")})]})}function mp(e){
return e?[e.name||e.pid,e.type,l("span",{class:e.mailbox?"busy":"quiet",children:[J(e.mailbox),l("span",{class:"unit",children:" waiting"})]}),l("span",{class:e.
restarts?"busy":"quiet",children:[J(e.restarts),l("span",{class:"unit",children:" restarts"})]})]:["…"]}function hp({node:e,pid:t}){let{value:n,problem:o}=Lt(
`api/nodes/${encodeURIComponent(e)}/tree`,5e3);return o?l("p",{class:"problem",children:o}):n?l(pu,{root:n,label:`Supervision tree of ${ee(e)}`,selected:t,onSelect:s=>Me(
{pid:s})},e):l("p",{class:"quiet",children:"Asking the node…"})}var gp=6e4;function gu({events:e,longestMillis:t}){let n=le.now(),o=Math.min(...[le.events[0]?.time,...le.cluster?.nodes.map(f=>f.since)??[]].map(_p)),s=Math.max(
n-t,Math.min(o,n-gp)),i=n-s,a=f=>`${100*(Math.max(s,Math.min(n,f))-s)/i}%`,u=e.filter(f=>Date.parse(f.time)>s&&!_u(f));return l("div",{class:"lanes card",children:[
le.cluster?.nodes.map(f=>{let p=yp(f,s,n);return l("div",{class:"lane",children:[l("span",{title:f.name,children:ee(f.name)}),l("div",{role:"img","aria-label":`${ee(
f.name)}: ${p.map(hu).join(", ")}`,children:[p.map(h=>l("div",{class:h.up?"stretch":"stretch down",title:hu(h),style:{left:a(h.from),right:`calc(100% - ${a(h.to)}\
)`}},h.from)),u.filter(h=>h.node===f.name).map(h=>l("div",{class:`mark kind-${h.kind}`,title:`${Ge(h.time)}: ${h.text}`,style:{left:a(Date.parse(h.time))}},h.id))]})]},
f.name)}),l("div",{class:"lane quiet","aria-hidden":"true",children:[l("span",{}),l("p",{children:[l("span",{children:[Jt(i)," ago"]}),l("span",{children:"now"})]})]})]})}
function _p(e){return e?Date.parse(e):Number.POSITIVE_INFINITY}function _u(e){return e.kind==="node-up"||e.kind==="node-down"}function yp(e,t,n){let o=le.events.
filter(u=>_u(u)&&u.subject===e.name&&Date.parse(u.time)>t).map(u=>({up:u.kind==="node-up",at:Date.parse(u.time)})),s=e.since?Date.parse(e.since):0;o.length===0&&
o.push({up:e.state==="up",at:s});let i=o[0],a=i.at>t&&!i.up?[{up:!0,from:t,to:i.at}]:[];return o.forEach((u,f)=>{let p=o[f+1]?.at??n;a.push({up:u.up,from:Math.max(
t,u.at),to:p})}),a}function hu({up:e,from:t,to:n}){return`${e?"up":"away"} from ${Ge(new Date(t).toISOString())} to ${Ge(new Date(n).toISOString())}`}var yu=200,Ql=6e4,Zl=[{text:"10 min",millis:10*Ql},{text:"1 hour",millis:60*Ql},{text:"1 day",millis:1440*Ql}],bu={"node-up":"Node up","node-down":"Node down","\
child-moved":"Child moved","child-started":"Child started","child-ended":"Child ended","process-crashed":"Process crashed",refused:"Refused",discovery:"Discover\
y",action:"Action","below-expected":"Too few nodes",problem:"Problem",resolved:"Resolved"};function wu({params:e}){let{events:t}=Wt(),[n,o]=oe(yu),[s,i]=oe(e.get(
"search")??""),a=e.get("kind")??"",u=e.get("node")??"",f=s.toLowerCase(),p=Zl.find(g=>g.text===e.get("span"))??Zl[1],h=t.filter(g=>(a?g.kind===a:f||!dl(g))&&(!u||
g.node===u||g.subject===u)&&(!f||`${g.text} ${g.subject} ${g.node}`.toLowerCase().includes(f))),y=[...new Set(t.map(g=>g.kind))].sort(),v=[...new Set(t.flatMap(
g=>g.node??[]))].sort();return l(pe,{children:[l("div",{class:"filters",children:[l(cn,{what:"Search the events",value:s,onChange:i}),l(vu,{name:"kind",label:"K\
ind",value:a,options:y,all:"All but starts and ends of children",text:g=>bu[g]??g}),l(vu,{name:"node",label:"Node",value:u,options:v,text:ee}),l("div",{class:"s\
witch",role:"group","aria-label":"Time that is drawn",children:Zl.map(g=>l("button",{type:"button","aria-pressed":g===p,onClick:()=>Me({span:g.text}),children:g.
text},g.text))})]}),l(gu,{events:h,longestMillis:p.millis}),l("p",{class:"found",role:"status",children:h.length===t.length?Se(t.length,"event"):`${J(h.length)}\
 of ${Se(t.length,"event")}`}),l("ol",{class:"timeline card",reversed:!0,children:h.slice(-n).reverse().map(g=>l(vp,{event:g},g.id))}),h.length>n&&l("button",{type:"\
button",onClick:()=>o(n+yu),children:"Show older events"})]})}function vp({event:e}){return l("li",{class:`kind-${e.kind}`,children:[l("time",{dateTime:e.time,children:Ge(
e.time)}),l("span",{class:"kind",children:bu[e.kind]??e.kind}),l("span",{class:"text",children:[e.count!==void 0&&e.count>1&&l("strong",{children:[J(e.count)," \
× "]}),(e.kind==="problem"||e.kind==="resolved")&&l("strong",{children:[e.subject,": "]}),e.text]}),l("span",{class:"quiet node",title:e.node,children:e.node&&
ee(e.node)})]})}function vu({name:e,label:t,value:n,options:o,all:s="All",text:i}){return l("label",{class:"field",children:[t,l("select",{value:n,onChange:a=>Me(
{[e]:a.currentTarget.value}),children:[l("option",{value:"",children:s}),o.map(a=>l("option",{value:a,children:i(a)},a))]})]})}function Su(){let{value:e,problem:t}=Lt("api/voters",1e3);return t?l("p",{class:"problem",children:t}):e?e.registries.length===0?l("p",{class:"quiet",children:"\
No registry or supervisor with voters runs here."}):l(pe,{children:e.registries.map(n=>l(bp,{registry:n},n.name))}):l("p",{class:"quiet",children:"Asking the no\
de…"})}function bp({registry:e}){let{name:t,leader:n,term:o,quorum:s,voters:i,sessions:a=[]}=e,u=e.kind!=="supervisor",f=i.filter(p=>p.state==="up").length;return l(
"section",{class:"card",children:[l("h2",{children:t}),s===!1?l("p",{class:"problem",children:["No majority: ",f," of ",Se(i.length,"voter")," up. ",u?"No name \
is granted":"No child runs"," until more come back."]}):l("p",{children:[f," of ",Se(i.length,"voter")," up",u?n?`, led by ${ee(n)}`:", electing a leader":"; ch\
ildren run while a majority is",u&&o!==void 0&&` in term ${J(o)}`,"."]}),l("div",{class:"pair",children:[l("table",{children:[l("caption",{children:"Voters"}),l(
"thead",{children:l("tr",{children:[l("th",{scope:"col",children:"Node"}),l("th",{scope:"col",children:"State"}),u&&l("th",{scope:"col",class:"number",children:"\
Entries behind"}),l("td",{})]})}),l("tbody",{children:i.map(p=>l("tr",{children:[l("th",{scope:"row",title:p.node,children:ee(p.node)}),l("td",{children:l("span",
{class:`state ${p.state}`,children:p.state==="lost"?"Lost":p.node===n?"Leader":"Up"})}),u&&l("td",{class:"number",children:J(p.behind)}),l("td",{children:u&&p.state===
"lost"&&l(st,{action:{name:"remove-voter",verb:"Remove",title:`Remove ${p.node} from the voters of ${t}`,body:{registry:t,node:p.node}}})})]},p.node))})]}),l("t\
able",{hidden:!u,children:[l("caption",{children:"Nodes that use it"}),l("thead",{children:l("tr",{children:[l("th",{scope:"col",children:"Node"}),l("th",{scope:"\
col",class:"number",children:"Lease left"})]})}),l("tbody",{children:a.map(p=>l("tr",{children:[l("th",{scope:"row",title:p.node,children:ee(p.node)}),l("td",{class:"\
number",children:p.leaseMillis===void 0?"–":`${(p.leaseMillis/1e3).toFixed(1)} s`})]},p.node))})]})]})]})}var Xl=[{name:"",title:"Cluster",view:lu},{name:"entities",title:"Entities",view:au},{name:"children",title:"Children",view:Mi},{name:"processes",title:"Process\
es",view:mu},{name:"names",title:"Names",view:cu},{name:"voters",title:"Voters",view:Su},{name:"timeline",title:"Timeline",view:wu}];function ku(){let{session:e}=Wt(),
t=li(),n=Ze(null),{name:o,title:s,view:i}=Xl.find(a=>a.name===t.view)??Xl[0];return me(()=>{document.title=[s,e?.cluster,"Pando"].filter(Boolean).join(" · ")},
[s,e?.cluster]),me(()=>{let a=u=>{let f=u.target.matches("input, select, textarea"),p=n.current.querySelector("input[type=search]");u.key!=="/"||f||!p||(u.preventDefault(),
p.focus())};return addEventListener("keydown",a),()=>removeEventListener("keydown",a)},[]),l(pe,{children:[l("header",{class:"top",children:[l("a",{class:"brand",
href:"#/",children:[l("img",{src:"icon.svg",alt:"",width:"24",height:"24"}),e?.cluster||"Pando"]}),l("nav",{"aria-label":"Views",children:Xl.filter(a=>a.name!==
"entities"||e?.entities).map(a=>l("a",{href:ri(a.name),"aria-current":a.name===o?"page":void 0,children:a.title},a.name))}),e&&l("p",{class:"who quiet",children:[
e.user,", ",e.role==="operate"?"may act":"reads only"]})]}),l("main",{ref:n,class:`view-${o||"cluster"}`,children:[l("h1",{class:"unseen",children:s}),l(vi,{}),
l(i,{...t},o)]}),l(_i,{}),l(oi,{closed:"This console is not open to all.",giver:"The cluster's operator",verb:"Open the console"})]})}zr(l(ku,{}),document.body);le.start();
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

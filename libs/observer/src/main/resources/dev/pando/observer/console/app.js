var ce,Cr,Uu,on,Ks,Qo,Er,Go,Pr,Gs,Bs,qu,bo=Symbol.for("pv"),Zo={},Xo=[],Ku=/^m(i|n|o|s|text|space)$/,Ar=Array.isArray,Lr=Xo.slice,kn=Object.assign;function Sn(e){
e&&e.parentNode&&e.remove()}function jo(e,t,n,o,s){var r={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:bo,__v:s||++Cr,__i:-1,__u:0};return!s&&ce.vnode&&ce.
vnode(r),r}function ge(e){return e.children}function Yo(e,t){this.props=e,this.context=t,this.__g=0}function xn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&xn(e.__,e.__i+1)}function Tr(e){(8&e.__g||(e.__g|=8,on.push(e),Qo++))&&Ks==
ce.debounceRendering||((Ks=ce.debounceRendering)||queueMicrotask)(Dr)}function Dr(){try{for(var e,t,n,o,s,r,a,c=1;on.length;)if(ce.__k&&ce.__k(),on.length>c&&on.
sort(Er),e=on.shift(),c=on.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,r=[],a=[],(n=kn({constructor:bo},t)).__v=t.__v+1,ce.vnode&&ce.vnode(n),js(s,n,t,e.__n,
s.namespaceURI,32&t.__u?[o]:null,r,o||xn(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,Or(r,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.
__e=null,n.__k.some(function(f){return f&&(n.__e=f.__e)})}finally{(Qo=on.length)&&(Ks||queueMicrotask)(Dr)}}function Rr(e,t,n,o,s,r,a,c,f,m,h){var y,v,_,b,k,C,L,
S=o.__k||Xo;for(Ar(t)||(t=[t]),f=Bu(n,t,S,f,C=t.length),y=0;y<C;y++)(_=n.__k[y])!=null&&(v=~_.__i&&S[_.__i]||Zo,_.__i=y,L=js(e,_,v,s,r,a,c,f,m,h),b=_.__e,(v.ref!=
_.ref||8&v.__u)&&(v.ref&&Ys(v.ref,null,_,v),_.ref&&h.push(_.ref,_.__c||b,_)),k=k||b,!(4&_.__u)||_.__v&&f&&f==v.__e&&typeof _.type=="function"?typeof _.type=="fu\
nction"&&L!==void 0?f=L:b&&(f=b.nextSibling):f=Nr(_,f,e,!v.__v),v.__&&(v.__=v.__e=null),_.__u&=-21);return n.__e=k,f}function Bu(e,t,n,o,s){var r,a,c,f,m,h,y,v,
_,b=n.length,k=b,C=0,L=0,S=e.__k=Array(s);for(r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?
a=S[r]=jo(null,a):Ar(a)?a=S[r]=jo(ge,{children:a}):a.constructor===bo&&a.__b?a=S[r]=jo(a.type,a.props,a.key,a.ref,a.__v):S[r]=a,f=r+C,a.__=e,a.__b=e.__b+1,c=null,
~(m=a.__i=Gu(a,n,f,k))&&(k--,(c=n[m])&&(c.__u|=2)),c&&c.__v?(a.__u|=16,m==f-1?C--:m==f+1?C++:m!=f&&(m>f?C--:C++,L=1)):(~m||(s>b?C--:s<b&&C++),typeof a.type!="fu\
nction"&&(a.__u|=4))):S[r]=null;if(L){for(h=[],y=[],r=0;r<s;r++)if((a=S[r])&&16&a.__u){for(C=0,v=h.length;C<v;)h[_=C+v>>1]<a.__i?C=_+1:v=_;h[C]=a.__i,y[r]=C+1}for(C=
h.length;r--;)y[r]&&(y[r]==C?C--:S[r].__u|=4)}if(k)for(r=0;r<b;r++)!(c=n[r])||2&c.__u||(c.__e==o&&(o=xn(c)),Js(c,c));return o}function Nr(e,t,n,o){var s,r,a,c,f;
if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(r=0;r<s.length;r++)(a=s[r])&&(a.__=e,t=Nr(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=xn(e))&&
!t.parentNode&&(t=null),c=e.__e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(c!=f&&(!o&&n.moveBefore&&c.parentNode?n.moveBefore(c,t):n.insertBefore(c,t||null)),t=c;(t=
t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s"););return t}function Gu(e,t,n,o){var s,r=e.key,a=e.type,c=t[n],f=c&&!(2&c.__u);if(c===null&&r==null||f&&r==c.key&&a==c.type)return n;if(o>(f?1:0)){for(s=n-1;s>=0;s--)if((c=
t[s])&&!(2&c.__u)&&r==c.key&&a==c.type)return s;for(s=n+1;s<t.length;s++)if((c=t[s])&&!(2&c.__u)&&r==c.key&&a==c.type)return s}return-1}function Mr(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Bo(e,t,n,o,s){var r,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.
cssText=o=""),o)for(t in o)n&&t in n||Mr(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||Mr(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=Bs[t]||(Bs[t]=ju(t)),(e.__a||(e.__a={}))[t]=Gs,r=t!=(t=t.replace(Pr,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,r):e.removeEventListener(t,a,r));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function ju(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[Go]==null)t[Go]=Gs++;else if(t[Go]<this.__a[e])return;return n(ce.event?ce.event(t):t)}}}function js(e,t,n,o,s,r,a,c,f,m){var h,
y,v,_,b,k,C,L,S,A,T,G,D,j,q,Q,U,P,K=t.type;if(t.constructor!==bo)return null;128&n.__u&&(f=32&n.__u,h=n.__c.__z)&&(t.__u|=f,y=r=[],h.nodeType==8?c=Jo(h,r):r.push(
h),c=r[0]||c),(h=ce.__b)&&h(t);e:if(typeof K=="function"){v=a.length;try{if(L=t.props,S=(h=K.prototype)&&h.render,A=(h=K.contextType)&&o[h.__c],T=h?A?A.props.value:
h.__:o,(_=n.__c)?(t.__c=_,2&_.__g&&(_.__g|=1)):(S?t.__c=_=new K(L,T):(t.__c=_=new Yo(L,T),_.constructor=K,_.render=Ju),A&&A.sub(_),_.state||(_.state={}),_.__n=o,
_.__g|=8,_.__h=[],_.__k=[]),S&&(_.__s||(_.__s=_.state),K.getDerivedStateFromProps&&(_.__s==_.state&&(_.__s=kn({},_.__s)),kn(_.__s,K.getDerivedStateFromProps(L,_.
__s)))),b=_.props,k=_.state,_.__v=t,n.__c){if(L!==b&&S&&!K.getDerivedStateFromProps&&_.componentWillReceiveProps&&_.componentWillReceiveProps(L,T),t.__v==n.__v&&
!(8&_.__g)||!(4&_.__g)&&_.shouldComponentUpdate&&_.shouldComponentUpdate(L,_.__s,T)===!1){t.__v!=n.__v&&(_.props=L,_.state=_.__s,_.__g&=-9),t.__e=n.__e,t.__k=n.
__k,t.__k.some(function(N){N&&(N.__=t)}),Xo.push.apply(_.__h,_.__k),_.__k=[],_.__h.length&&a.push(_),c=xn(n);break e}_.componentWillUpdate&&_.componentWillUpdate(
L,_.__s,T),S&&_.componentDidUpdate&&_.__h.push(function(){_.componentDidUpdate(b,k,C)})}else S&&!K.getDerivedStateFromProps&&_.componentWillMount&&_.componentWillMount(),
S&&_.componentDidMount&&_.__h.push(_.componentDidMount);_.context=T,_.props=L,_.__P=e,_.__g&=-5,G=ce.__r,D=S?1:25;do _.__g&=-9,G&&G(t),h=_.render(_.props,_.state=
_.__s,_.context);while(8&_.__g&&--D);S&&(Xo.push.apply(_.__h,_.__k),_.__k=[]),_.state=_.__s,_.getChildContext&&(o=kn({},o,_.getChildContext())),S&&n.__c&&_.getSnapshotBeforeUpdate&&
(C=_.getSnapshotBeforeUpdate(b,k)),j=h&&h.type===ge&&h.key==null?h.props.children:h,L.__P&&(h=c,s=(e=L.__P).namespaceURI,f=r=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(N){N&&Js(N,N)}),n.__k=null),c=n.__k&&xn(n,0)),c=Rr(e,j,t,n,o,s,r,a,c,f,m),L.__P&&(t.__e=null,c=h),t.__u&=-161,y&&y.some(Sn),_.__h.length&&a.push(_),
1&_.__g&&(_.__g&=-4)}catch(N){if(a.length=v,t.__v=null,f||r)if(N&&N.then){if(t.__u|=128|f,r){for(~(U=r.indexOf(c||void 0))||(U=r.length);(P=r[U-1])&&P.nodeType==
8;)U--;for(;U<r.length;U++)if(P=r[U])if(r[U]=null,q){if(P==Q)break}else{if(P.nodeType!=8)break;P.data.startsWith("$s")&&(Q=Jo(q=P))}}if(!q){for(;c&&c.nodeType==
8&&c.nextSibling;)c=c.nextSibling;q=c}(h=Jo(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,c=h):t.__e=c,c=c&&c.nextSibling}else r&&r.some(Sn);else t.__e=n.__e;t.__k||(t.
__k=n.__k||[]),t.__k.some(function(R){R&&(R.__=t)}),N&&N.then||$r(t),(h=n.__c)&&h.__v!=t&&((t.__c=h).__v=t),ce.__e(N,t,n)}}else c=t.__e=Yu(n.__e,t,n,o,s,r,a,f,m,
e);return(h=ce.diffed)&&h(t),c}function Jo(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(
"$s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function $r(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some($r))}function Or(e,t,n){for(var o=0;o<
n.length;)Ys(n[o++],n[o++],n[o++]);ce.__c&&ce.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){ce.__e(r,s.__v)}})}function Yu(e,t,n,o,s,r,a,c,f,m){
var h,y,v,_,b,k,C,L,S=n.props||Zo,A=t.props,T=t.type;if(T=="svg"?s="http://www.w3.org/2000/svg":T=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://w\
ww.w3.org/1999/xhtml"),r){for(h=0;h<r.length;h++)if((b=r[h])&&(T?b.localName==T:b.nodeType==3)){e=b,r[h]=null;break}}if(!e){if(L=m.ownerDocument||document,!T)return L.
createTextNode(A);e=L.createElementNS(s,T,A.is?A:m),c&&(ce.__m&&ce.__m(t,r),c=!1),r=null}if(T){if(m=T=="template"&&e.content||e,r=T=="textarea"&&A.defaultValue!=
null?null:r&&Lr.call(m.childNodes),!c&&r)for(S={},h=0;h<e.attributes.length;h++)S[(b=e.attributes[h]).name]=b.value;for(h in S)b=S[h],h=="dangerouslySetInnerHTM\
L"?v=b:h=="children"||h in A||h=="value"&&"defaultValue"in A||h=="checked"&&"defaultChecked"in A||Bo(e,h,null,b,s);for(h in A)b=A[h],h=="children"?_=b:h=="dange\
rouslySetInnerHTML"?y=b:h=="value"?k=b:h=="checked"?C=b:c&&typeof b!="function"||S[h]===b||Bo(e,h,b,S[h],s);y?(c||v&&(y.__html==v.__html||y.__html==e.innerHTML)||
(e.innerHTML=y.__html),t.__k=[]):(v&&(e.textContent=""),(T=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&Ku.test(T))&&(s="http://www.w3.org/1999/xh\
tml"),Rr(m,_,t,n,o,s,r,a,r?r[0]:n.__k&&xn(n,0),c,f),r&&r.some(Sn)),c&&T!="textarea"||(h="value",T=="progress"&&k==null?e.removeAttribute(h):k==null||k===e[h]&&(T!=
"progress"||k)||Bo(e,h,k,S[h],s),h="checked",C!=null&&C!=e[h]&&Bo(e,h,C,S[h],s))}else S===A||c&&e.data==A||(e.data=A);return e}function Ys(e,t,n,o){try{typeof e==
"function"?t?t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){ce.__e(s,n)}}function Js(e,t,n){var o,
s,r,a;if(ce.unmount&&ce.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Ys(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(c){
ce.__e(c,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&Js(o[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=Jo(o,r=[]))&&
(o==e.__e&&r.some(Sn),Sn(s),Sn(o)),Sn(e.__e)),e.__e=e.__c=e.__=null}function Ju(e,t,n){return this.constructor(e,n)}function Ir(e,t){var n,o,s,r;ce.__&&ce.__(e,
t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=jo(ge,{children:[e]}),s=[],r=[],js(t,t.__k,o||Zo,Zo,t.namespaceURI,o?null:t.firstChild?
Lr.call(t.childNodes):null,s,o?o.__e:t.firstChild,n,r),Or(s,t.__k,r),t.__k.props.children=null}ce={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(r=s.constructor)&&r.getDerivedStateFromError)&&s.setState(
r.getDerivedStateFromError(e)),s.componentDidCatch&&(s.componentDidCatch(e,o||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(c){e=c}}throw Qo=0,e}},Cr=0,Uu=function(e){
return e!=null&&e.constructor===bo},Yo.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=kn({},this.state)),typeof e=="function"&&(e=
e(kn({},n),this.props)),e&&(kn(n,e),this.__v&&(t&&this.__k.push(t),Tr(this)))},Yo.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),Tr(
this))},Yo.prototype.render=ge,on=[],Qo=0,Er=function(e,t){return e.__v.__b-t.__v.__b},Go=Symbol(),Pr=/(PointerCapture)$|Capture$/i,Gs=0,Bs={},qu=0;var Kr,it,Fr,Qs=Object.is,es=0,Br=[],ts=[],Be=ce,Hr=Be.__r,Vr=Be.diffed,Wr=Be.__c,zr=Be.unmount;function ko(e){var t=Kr++;Be.__h&&Be.__h(it,t,es||e),es=0;var n=it.
__H||(it.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function ie(e){return es=1,Xs(Jr,e)}function Xs(e,t,n){var o,s=ko(2);return s.t=e,s.__c||(s.__=[n?n(t):
Jr(void 0,t),function(r){var a=(s.__N||s.__)[0],c=s.t(a,r);Qs(a,c)||(s.__N=[c,s.__[1]],s.__c.setState({}))}],s.__c=it,it.__f||(it.__f=!0,it.shouldComponentUpdate=
(o=it.shouldComponentUpdate,function(r,a,c){var f=this.__H;if(!f)return!0;var m=!1,h=this.props!=r;if(f.__.some(function(v){v.__N&&(m=!0,Qs(v.__[0],v.__N[0])||(h=
!0))}),o){var y=o.call(this,r,a,c);return m?y||h:y}return!m||h}))),s.__}function me(e,t){var n=ko(3);!Be.__s&&el(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,it.__H.__h.push(
n))}function Gr(e,t){var n=ko(4);!Be.__s&&el(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,it.__h.push(n))}function Qe(e){return es=5,sn(function(){return{current:e}},[])}function sn(e,t){var n=ko(7);return el(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function jr(){for(var e=ko(11),t=it.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function Yr(e){for(var t,
n=[],o=function(){try{So(t)}catch(s){e?Be.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=ts.shift();)o();ts=n}function Qu(){var e;do for(Yr(
1);e=Br.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(So),t.__h.some(Zs),t.__h=[]}catch(n){t.__h=[],Be.__e(n,e.__v)}}while(ts.length)}Be.__k=Yr,Be.__r=function(e){
Hr&&Hr(e);var t=e.__c,n=t.__H;n&&(it==t?t.__h=[]:(n.__h.some(So),n.__h.some(Zs)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),it=t,Kr=
0},Be.diffed=function(e){Vr&&Vr(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&qr(Br.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),it=null},Be.__c=function(e,t){
t.some(function(n){try{n.__h.some(So),n.__h=n.__h.filter(function(o){return!o.__||Zs(o)})}catch(o){n.__h=[function(){throw o}]}}),Wr&&Wr(e,t)},Be.unmount=function(e){
zr&&zr(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,
qr(ts.push(s))}else So(s)}catch(r){t=r}}),o.__H=void 0,t&&Be.__e(t,o.__v))};var Ur=typeof requestAnimationFrame=="function";function Zu(e){var t=function(){clearTimeout(
n),Ur&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=Ur&&requestAnimationFrame(t)}function qr(e){e!=1&&Fr==Be.requestAnimationFrame||((Fr=Be.requestAnimationFrame)||
Zu)(Qu)}function So(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function Zs(e){e.__c=e.__()}function el(e,t){return!e||e.length!=t.length||t.some(function(n,o){
return!Qs(n,e[o])})}function Jr(e,t){return typeof t=="function"?t(e):t}var tl="pando.token";var Qr=()=>Promise.reject(new Error("nobody can be asked for a token")),nl;function Zr(e){Qr=e}async function ns(e,t,n){for(;;){let o=sessionStorage.getItem(tl),
s=new Headers(t.headers);o&&s.set("Authorization",`Bearer ${o}`);let r=new AbortController,a=t.signal?AbortSignal.any([t.signal,r.signal]):r.signal,c=setTimeout(
()=>r.abort(new Error("the server does not answer")),15e3);try{let f=await fetch(e,{...t,headers:s,signal:a,cache:"no-store"});if(f.ok)return await n(f);if(f.status!==
401)throw new Error(await Xu(f))}catch(f){throw f instanceof TypeError?new Error("the server cannot be reached"):f}finally{clearTimeout(c)}o===sessionStorage.getItem(
tl)&&(nl??=Qr(o!==null).finally(()=>nl=void 0),sessionStorage.setItem(tl,await nl))}}function Tn(e){return ns(e,{},t=>t.json())}function ol(e,t,n){let o={method:"\
POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(t)};return ns(`api/actions/${e}${n?"?dry-run=true":""}`,o,s=>s.json())}async function Xu(e){
let t=await e.text();try{return JSON.parse(t).error??t}catch{return t||`the server answered ${e.status}`}}var ec=25e3,Xr=250,tc=5e3;async function ei(e,t){let n=Xr,o;for(;;){try{await nc(e,o,{...t,message(s){o=s.id??o,n=Xr,t.message(s)}})}catch(s){t.failed(s instanceof
TypeError?"the connection broke":s.message)}await new Promise(s=>setTimeout(s,n)),n=Math.min(2*n,tc)}}async function nc(e,t,n){let o=new AbortController,s=()=>setTimeout(
()=>o.abort(new Error("the server is silent")),ec),a=await ns(e,{headers:t===void 0?{}:{"Last-Event-ID":t},signal:o.signal},async f=>f);n.opened();let c=s();try{
let f=oc(n.message),m=a.body.pipeThrough(new TextDecoderStream).getReader();for(let h=await m.read();!h.done;h=await m.read())clearTimeout(c),c=s(),f(h.value)}finally{
clearTimeout(c)}}function oc(e){let t="",n={event:"message",data:""};return o=>{let s=(t+o).split(/\r?\n/);t=s.pop();for(let r of s){let a=r.indexOf(":"),c=a<0?
r:r.slice(0,a),f=a<0?"":r.slice(a+1).replace(/^ /,"");r===""?(n.data&&e(n),n={event:"message",data:""}):c==="data"?n.data+=n.data?`
${f}`:f:c==="event"?n.event=f:c==="id"&&(n.id=f)}}}var sc=new Intl.NumberFormat("en"),lc=new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit",second:"2-digit"}),rc=new Intl.DateTimeFormat("en-GB",{day:"\
numeric",month:"short",hour:"2-digit",minute:"2-digit"});function se(e){return e===void 0?"–":sc.format(e)}function De(e,t,n=`${t}s`){return`${se(e)} ${e===1?
t:n}`}function Wt(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=999.5&&n<t.length-1;)e/=1e3,n++;return`${e>=10||n===0?Math.round(e):e.toFixed(1)} ${t[n]}`}function xo(e){
return`${Math.round(100*e)} %`}function Mn(e){let t=Math.max(0,Math.round(e/1e3));return t<100?`${t} s`:t<6e3?`${Math.round(t/60)} min`:t<48*3600?`${Math.round(
t/3600)} h`:`${Math.round(t/86400)} days`}function Ze(e){if(!e)return"–";let t=new Date(e);return t.toDateString()===new Date().toDateString()?lc.format(t):rc.
format(t)}var sl=new Set;function ti(e){let t=new Set;sl=new Set;for(let n of e.map(ni))(t.has(n)?sl:t).add(n)}function ee(e){let t=ni(e);return t&&!sl.has(t)?t:
e}function ni(e){return e.split("@")[0]}var ln={DOWN:"not running",TAKEN_OVER:"taken over",DRAINED:"handed over",MOVED:"moved",REDISTRIBUTED:"redistributed",STARTED:"\
started"},To=Object.keys(ln),oi={PENDING:"Its start failed, and is tried again",CRASHED:"It crashed too often, and starts again on demand after a pause",SUSPENDED:"\
Stopped: its node sees no majority",LOST_OWNER:"Its node is lost, and no other has taken it over yet"};function St(e){return e.state&&oi[e.state]?"DOWN":e.cause??
"STARTED"}function Xn(e){let t=e.state&&oi[e.state];if(t)return t;let n=e.from&&ee(e.from);switch(e.cause){case"STARTED":return"Started on request";case"TAKEN_O\
VER":return`Taken over: ${n??"its former node"} was lost or stopped`;case"DRAINED":return`Handed over by ${n??"its former node"} before it stopped`;case"MOVED":
return`Moved${n?` from ${n}`:""} on request`;case"REDISTRIBUTED":return`Redistributed${n?` from ${n}`:""}`;default:return"Unknown"}}var ic=6,ac=1800,uc=5e3,cc=20,ll=class{constructor(t){this.supervisor=t}supervisor;byId=new Map;version=0;#e=[];#n=-1;#t=new Map;change({reset:t,changed:n=[],gone:o=[]}){
t&&(this.#t=new Map(this.byId),this.byId.clear());for(let s of n){let r=this.byId.get(s.id)??this.#t.get(s.id);this.byId.set(s.id,fc(r,s))}for(let s of o)this.byId.
delete(s);this.version++}all(){return this.#n!==this.version&&(this.#e=[...this.byId.values()].sort((t,n)=>t.order<n.order?-1:t.order>n.order?1:0),this.#n=this.
version),this.#e}};function fc(e,t){let n=e?.order??t.id.replace(/\d+/g,c=>c.padStart(12,"0")).toLowerCase(),s=e&&e.node===t.node&&e.since===t.since?e.former:e,
r={...t,order:n,...s&&{former:s}},a=r;for(let c=0;a&&c<cc;c++)a=a.former;return a&&delete a.former,r}function il(e,t){return e.from===t&&e.node!==t}function al(e){
return e.kind==="child-started"||e.kind==="child-ended"}function si(e,t){return{time:Date.parse(e)/1e3,nodes:new Map(t)}}function li(e,t,n,o){let[s,r]=[e,t].map(
a=>{let c=a?.nodes.find(m=>m.name===n),f=c?.links?.find(m=>m.peer===o);return f&&{sent:f.sentBytes,seconds:Date.parse(c.reportedAt??a.time)/1e3}});if(!(!s||!r||
r.sent<s.sent||r.seconds<=s.seconds))return(r.sent-s.sent)/(r.seconds-s.seconds)}var rl=class{session;cluster;recent=[];history=[];supervisors=new Map;events=[];connected=!1;problem;#e=new Set;#n=0;#t=!1;#s=0;listen(t){
return this.#e.add(t),()=>this.#e.delete(t)}start(){ei("api/live",{opened:()=>{this.connected=!0,Tn("api/session").then(t=>this.#o(()=>this.session=t),t=>this.#o(
()=>this.problem=t.message)),Tn("api/history").then(t=>this.#o(()=>this.#a(t)),()=>{})},message:t=>this.#o(()=>this.#r(t)),failed:t=>this.#o(()=>{this.connected=
!1,this.problem=t})})}now(){return this.cluster?Date.parse(this.cluster.time)+performance.now()-this.#s:Date.now()}node(t){return this.cluster?.nodes.find(n=>n.
name===t)}up(){return this.cluster?.nodes.filter(t=>t.state==="up")??[]}childrenOn(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())
s.node===t&&n++;return n}childrenFrom(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())il(s,t)&&n++;return n}takenOverSince(t){let n=new Date(
t).toISOString(),o=0;for(let{byId:s}of this.supervisors.values())for(let r of s.values())r.cause==="TAKEN_OVER"&&(r.since??"")>=n&&o++;return o}#r({event:t,data:n}){
t==="cluster"?this.#i(JSON.parse(n)):t==="children"?this.#u(JSON.parse(n)):t==="event"&&this.#c(JSON.parse(n))}#i(t){this.cluster=t,ti(t.nodes.map(o=>o.name)),this.#s=
performance.now(),this.#l([si(t.time,t.nodes.flatMap(o=>o.load?[[o.name,o.load]]:[]))]),this.recent.push(t),this.recent.length>ic&&this.recent.shift();let n=t.supervisors?.
map(o=>o.name);if(n)for(let o of this.supervisors.keys())n.includes(o)||this.supervisors.delete(o)}#a({samples:t}){this.#l(t.map(({time:n,nodes:o})=>si(n,Object.
entries(o))))}#l(t){let n=new Map([...this.history,...t].map(o=>[o.time,o]));this.history=[...n.values()].sort((o,s)=>o.time-s.time).slice(-ac)}#u(t){let n=this.
supervisors.get(t.supervisor);n||this.supervisors.set(t.supervisor,n=new ll(t.supervisor)),n.change(t)}#c(t){if(t.id<=this.#n&&(this.events=[]),this.#n=t.id,this.
events.splice(this.events.findLastIndex(n=>n.time<=t.time)+1,0,t),this.events.length>uc){let n=this.events.findIndex(al);this.events.splice(Math.max(0,n),1)}}#o(t){
t(),!this.#t&&(this.#t=!0,requestAnimationFrame(()=>{this.#t=!1;for(let n of this.#e)n()}))}},oe=new rl;function zt(){let[,e]=Xs(t=>t+1,0);return me(()=>oe.listen(()=>e(void 0)),[]),oe}function Cn(e){let[t,n]=ie(()=>matchMedia(e).matches);return me(()=>{let o=matchMedia(
e),s=()=>n(o.matches);return o.addEventListener("change",s),()=>o.removeEventListener("change",s)},[e]),t}function os(e){let[t,n]=ie(e);return me(()=>{let o=setTimeout(
()=>n(e),150);return()=>clearTimeout(o)},[e]),t}var ss="(max-width: 44rem)";function eo(){let e=Qe(null),[t,n]=ie({width:0,height:0});return Gr(()=>{let o=e.current,
s=()=>n({width:o.clientWidth,height:o.clientHeight}),r=new ResizeObserver(s);return r.observe(o),s(),()=>r.disconnect()},[]),{ref:e,...t}}function rn(e,t=2e3){let[
n,o]=ie({});return me(()=>{if(e===void 0)return;let s,r=!1,a=async()=>{if(!document.hidden){let c=await Tn(e).then(f=>({value:f}),f=>({problem:f.message}));if(r)
return;o({...c,path:e})}s=setTimeout(a,t)};return a(),()=>{r=!0,clearTimeout(s)}},[e,t]),n.path===e?n:{}}var pc=Symbol.for("pv"),dc=0;function i(e,t,n,o,s,r){t||(t={});var a,c,f=t;if("ref"in f&&typeof e!="function")for(c in f={},t)c=="ref"?a=t[c]:f[c]=t[c];var m={type:e,props:f,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:pc,__v:--dc,__i:-1,__u:0};return(s||r)&&(m.__source=s,m.__self=r),ce.vnode&&ce.vnode(m),m}var ri=()=>{};function At({action:e,label:t=`${e.verb}…`}){return oe.session?.role!=="operate"?null:i("button",{type:"button",class:"action",onClick:()=>ri(e),
children:t})}function ii(){let[e,t]=ie(),[n,o]=ie("");return me(()=>{ri=r=>{o(""),t(r)}},[]),me(()=>{let r=setTimeout(()=>o(""),1e4);return()=>clearTimeout(r)},
[n]),i(ge,{children:[e&&i(mc,{action:e,closed:r=>{t(void 0),o(r)}}),i("div",{role:"status",class:"said",children:n&&i("p",{children:n})})]})}function mc({action:e,
closed:t}){let n=Qe(null),[o,s]=ie(e.choice?.options[0]?.value??""),[r,a]=ie(),[c,f]=ie(),[m,h]=ie(!1),y=Qe(""),v=e.choice?{...e.body,[e.choice.field]:o}:e.body;
return me(()=>n.current.showModal(),[]),me(()=>{let b=!1;return a(void 0),f(void 0),ol(e.name,v,!0).then(k=>!b&&a(k),k=>!b&&f(k.message)),()=>{b=!0}},[o]),i("di\
alog",{ref:n,class:"confirmation","aria-labelledby":"action-title",onClose:()=>t(y.current),children:i("form",{method:"dialog",onSubmit:async b=>{b.preventDefault(),
h(!0);try{y.current=`Done: ${(await ol(e.name,v,!1)).text}`,n.current?.close()}catch(k){f(k.message),h(!1)}},children:[i("h2",{id:"action-title",children:e.title}),
e.choice&&i("label",{children:[e.choice.label,i("select",{value:o,onChange:b=>s(b.currentTarget.value),children:e.choice.options.map(b=>i("option",{value:b.value,
children:b.text},b.value))})]}),i("div",{class:"plan","aria-live":"polite",children:[c&&i("p",{class:"problem",children:c}),!c&&(r?i("p",{children:r.text}):i("p",
{class:"quiet",children:"Asking what would happen…"}))]}),i("div",{class:"buttons",children:[i("button",{type:"button",onClick:()=>n.current.close(),children:"\
Cancel"}),i("button",{type:"submit",class:"danger",disabled:m||!r||c!==void 0,children:m?"Working…":e.verb})]})]})})}function ai(){let[e,t]=ie(),n=Qe(null);return me(()=>Zr(s=>new Promise(r=>t({refused:s,answer:r}))),[]),me(()=>{e&&n.current.showModal()},[e]),e?i("dialog",{ref:n,
class:"login","aria-labelledby":"login-title",onClose:()=>n.current?.showModal(),children:i("form",{method:"dialog",onSubmit:s=>{s.preventDefault();let r=new FormData(
s.currentTarget).get("token");t(void 0),e.answer(r.trim())},children:[i("h2",{id:"login-title",children:"A token, please"}),i("p",{id:"login-problem",children:[
e.refused?"That token was refused. ":"This console is not open to all. ","Whoever runs the cluster can give you one."]}),i("label",{children:["Token",i("input",
{name:"token",type:"password",required:!0,autocomplete:"off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login\
-problem"})]}),i("p",{class:"quiet",children:"The browser forgets it when you close this tab."}),i("div",{class:"buttons",children:i("button",{type:"submit",class:"\
primary",children:"Open the console"})})]})}):null}function Mo(e,t){return e.state==="up"?e.sees?.includes(t.name):void 0}function ui(e){let t=e.nodes.filter(n=>e.nodes.some(o=>o!==n&&Mo(o,n)));return t.flatMap(
(n,o)=>t.slice(o+1).filter(s=>Mo(n,s)===!1||Mo(s,n)===!1).map(s=>[n,s]))}var ul=4;function ci(){let{cluster:e,connected:t,problem:n}=oe,o=!t&&n,s=e?.problems??[],r=e&&_c(e),a=o||r?"critical":s[0]?.severity;return i("div",{class:a?`no\
tice ${a}`:"unseen",role:"status",children:[o&&i("p",{class:"headline",children:["No connection: ",n,".",e&&` You see the state of ${Ze(e.time)}.`," Try another\
 node's console."]}),!o&&s[0]&&i("p",{class:"headline",children:hc(e,s[0].severity)}),r&&i("p",{children:r}),s.map(({check:c,reason:f,nodes:m})=>i("p",{children:[
i("strong",{children:[c!=="node"&&`${c} on `,fi(m.map(ee),"other node"),":"]})," ",f,"."]},`${c} ${f}`))]})}function hc({nodes:e},t){let n=e.filter(s=>s.state!==
"left").length,o=e.filter(s=>s.ready).length;return o===0?"Outage: no node in reach is ready, so requests fail.":t==="info"?"All nodes are ready.":`Degraded: ${o}\
 of ${De(n,"node")} ready to serve requests.`}function _c(e){let t=ui(e).map(([n,o])=>`${ee(n.name)} and ${ee(o.name)}`);return t.length>0?`A partition: ${fi(t,
"other pair")} do not see each other.`:void 0}function fi(e,t){return e.slice(0,ul).join(", ")+(e.length>ul?`, and ${De(e.length-ul,t)}`:"")}var pi=new Map;function cl(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return pi.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function di(){
let[e,t]=ie(cl);return me(()=>{let n=()=>t(cl());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function mi(e){return pi.
get(e)??`#/${e}`}function jt(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function Te(e){let{view:t,params:n}=cl();for(let[o,s]of Object.
entries(e))s?n.set(o,s):n.delete(o);history.replaceState(null,"",jt(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}function ls({title:e,onClose:t,children:n}){let o=Qe(null),s=()=>{o.current.contains(document.activeElement)&&document.querySelector(".list")?.focus(),t()};return me(
()=>{let r=a=>{a.key==="Escape"&&!document.querySelector("dialog[open]")&&s()};return addEventListener("keydown",r),()=>removeEventListener("keydown",r)},[t]),i(
"aside",{ref:o,class:"panel card","aria-label":e,children:[i("header",{children:[i("h2",{children:e}),i("button",{type:"button",class:"close","aria-label":"Clos\
e",onClick:s,children:"✕"})]}),n]})}function Co({node:e,pid:t}){return i("a",{href:jt("processes",{node:e,pid:t}),onClick:n=>n.stopPropagation(),children:t})}function hi({child:e,supervisor:t}){let n=[];for(let s=e;s;s=s.former)n.push(s);let o=oe.events.filter(s=>s.subject===e.id);return i(ls,{title:e.id,onClose:()=>Te(
{child:""}),children:[i("dl",{class:"facts rows",children:[i("div",{children:[i("dt",{children:"Node"}),i("dd",{children:e.node})]}),i("div",{children:[i("dt",{
children:"Since"}),i("dd",{children:Ze(e.since)})]}),e.pid&&i("div",{children:[i("dt",{children:"Process"}),i("dd",{children:i(Co,{node:e.node,pid:e.pid})})]})]}),
i("h3",{children:"Where it has been"}),i("ol",{class:"moves",children:n.map(s=>i("li",{class:`fate-${St(s)}`,children:[i("strong",{children:ee(s.node)}),", sinc\
e ",Ze(s.since),i("br",{}),Xn(s)]},`${s.node} ${s.since}`))}),i("p",{class:"quiet",children:"The list begins with the last move before this page was opened."}),
o.length>0&&i(ge,{children:[i("h3",{children:"Events"}),i("ol",{class:"moves",children:o.map(s=>i("li",{children:[Ze(s.time),": ",s.text]},s.id))})]}),i(gc,{child:e,
supervisor:t})]})}function gc({child:e,supervisor:t}){let n={supervisor:t,child:e.id},o=oe.up().filter(r=>r.name!==e.node),s=o.map(r=>({value:r.name,text:r.name}));
return i("div",{class:"buttons",children:[o.length>0&&i(At,{action:{name:"move",verb:"Move",title:`Move ${e.id}`,body:n,choice:{field:"to",label:"To",options:s}}}),
i(At,{action:{name:"restart",verb:"Restart",title:`Restart ${e.id}`,body:n}})]})}var _i=8,fl=34,yc=34,vc=56;function an({label:e,kind:t,columns:n,count:o,row:s,sorted:r,onSort:a,selected:c,onSelect:f,branch:m,onShow:h,empty:y}){let v=jr(),_=Cn(
ss)?vc:yc,{ref:b,height:k}=eo(),[C,L]=ie(0),[S,A]=ie(-1),T=Math.max(0,Math.min(Math.floor(C/_),o-1)-_i),G=Math.min(o,Math.ceil((C+k)/_)+_i),D=Math.min(S,o-1);me(
()=>h?.(T,G),[T,G]);let j=R=>{let F=Math.max(0,Math.min(o-1,R)),J=b.current;A(F);let V=F*_,$e=V+_-(J.clientHeight-fl);V<J.scrollTop?J.scrollTop=V:$e>J.scrollTop&&
(J.scrollTop=$e)},q=R=>{let F=D<0?void 0:m?.(D);F?.open===!R&&F.toggle()},Q=()=>{D>=0&&f?.(D)},U=Math.max(1,Math.floor((k-fl)/_)-1),P={ArrowDown:()=>j(D+1),ArrowUp:()=>j(
D-1),PageDown:()=>j(D+U),PageUp:()=>j(D-U),Home:()=>j(0),End:()=>j(o-1),Enter:Q," ":Q,...m&&{ArrowRight:()=>q(!0),ArrowLeft:()=>q(!1)}},K=R=>{let F=R.ctrlKey||R.
altKey||R.metaKey?void 0:P[R.key];!F||o===0||R.target!==R.currentTarget||(R.preventDefault(),F())},N=[];for(let R=T;R<G;R++){let F=m?.(R),[J,...V]=s(R);N.push(i(
"div",{id:`${v}-${R}`,role:"row","aria-rowindex":R+2,"aria-selected":f&&(c?.(R)??!1),"aria-level":F?.level,"aria-expanded":F?.open,class:R===D?"row cursor":"row",
style:{height:`${_}px`},onClick:()=>{A(R),f?.(R)},children:[i("div",{role:"gridcell",class:"cell",children:J}),i("div",{role:"presentation",class:"rest",children:V.
map(($e,we)=>i("div",{role:"gridcell",class:"cell",children:$e},we))})]},R))}return i("div",{ref:b,class:`list ${t} ${f?"selectable":""}`,role:m?"treegrid":"gri\
d","aria-label":e,"aria-rowcount":o+1,"aria-activedescendant":D>=T&&D<G?`${v}-${D}`:void 0,tabIndex:0,onKeyDown:K,onScroll:R=>L(R.currentTarget.scrollTop),children:[
i("div",{role:"rowgroup",class:"head",style:{height:`${fl}px`},children:i("div",{role:"row","aria-rowindex":1,class:"row",children:n.map(R=>i(wc,{column:R,sorted:r,
onSort:a},R.title))})}),i("div",{role:"rowgroup",class:"body",children:[o===0&&i("div",{role:"row",children:i("div",{role:"gridcell",class:"empty",children:y})}),
i("div",{role:"presentation",style:{height:`${o*_}px`},children:i("div",{role:"presentation",style:{transform:`translateY(${T*_}px)`},children:N})})]})]})}function wc({
column:e,sorted:t,onSort:n}){let o=t!==void 0&&t.by===e.sort,s=t?.down?"descending":"ascending";return i("div",{role:"columnheader",class:"cell","aria-sort":o?s:
void 0,children:e.sort&&n?i("button",{type:"button",class:"sort",onClick:()=>n(e.sort),children:[e.title,i("span",{"aria-hidden":"true",children:o?t.down?" ↓":
" ↑":""})]}):e.title})}function gi({label:e,children:t,total:n,matches:o,version:s,onPick:r}){let{ref:a,width:c}=eo(),f=Cn("(prefers-color-scheme: dark)"),m=Cn(ss),h=bc(n)-(m?2:0),y=Math.
max(1,Math.floor(c/h)),v=Math.max(1,Math.ceil(t.length/y))*h;me(()=>{let b=a.current.querySelector("canvas"),k=devicePixelRatio;b.width=c*k,b.height=v*k;let C=b.
getContext("2d");C.scale(k,k);let L=getComputedStyle(b),S=Object.fromEntries(Object.keys(ln).map(A=>[A,L.getPropertyValue(`--fate-${A}`)]));t.forEach((A,T)=>{C.
fillStyle=S[St(A)],C.globalAlpha=o(A)?1:.15,C.fillRect(T%y*h,Math.floor(T/y)*h,h-1,h-1)})},[s,c,v,f]);let _=b=>{let k=Math.min(y-1,Math.floor(b.offsetX/h));return t[Math.
floor(b.offsetY/h)*y+k]};return i("div",{ref:a,class:"map",children:i("canvas",{role:"img","aria-label":e,style:{height:`${v}px`,width:`${c}px`},onMouseMove:b=>{
let k=_(b);b.currentTarget.title=k?`${k.id}: ${Xn(k)}`:""},onClick:b=>{let k=_(b);k&&r(k)}})})}function bc(e){return e>12e3?4:e>4e3?5:e>800?8:12}function yi({children:e,matches:t,filter:n,chosen:o}){let s=sn(()=>Object.groupBy(Sc(e.all()),a=>a.node),[e,e.version]),r=[...new Set([...oe.up().map(a=>a.name),
...Object.keys(s)])].sort();return i("div",{class:"maps",children:r.map(a=>{let c=s[a]??[];return i("section",{class:o===a?"chosen":"",children:[i("h2",{children:i(
"button",{type:"button","aria-pressed":o===a,title:a,onClick:()=>Te({node:o===a?"":a}),children:[ee(a)," ",i("span",{class:"quiet",children:se(c.length)})]})}),
i(gi,{label:`${De(c.length,"child","children")} on ${ee(a)}: ${kc(c)}`,children:c,total:e.byId.size,matches:t,version:`${e.version} ${n}`,onPick:f=>Te({child:f.
id})})]},a)})})}function Sc(e){let t=Object.groupBy(e,St);return To.flatMap(n=>t[n]??[])}function kc(e){let t=Object.groupBy(e,St);return To.flatMap(n=>t[n]?`${se(
t[n].length)} ${ln[n]}`:[]).join(", ")}function un({what:e,value:t,onChange:n}){return i("input",{type:"search","aria-label":e,placeholder:e,value:t,onInput:o=>{n(o.currentTarget.value),Te({search:o.
currentTarget.value})}})}var xc=[{title:"Child",sort:"id"},{title:"Node",sort:"node"},{title:"Since",sort:"since"},{title:"Why there",sort:"why"}];function wi({params:e}){let{supervisors:t,
cluster:n}=zt(),o=n?.supervisors?.map(a=>a.name)??[...t.keys()],s=e.get("supervisor")??o[0],r=s===void 0?void 0:t.get(s);return i(ge,{children:[o.length>1&&i("l\
abel",{class:"field",children:["Supervisor",i("select",{value:s,onChange:a=>Te({supervisor:a.currentTarget.value,child:""}),children:o.map(a=>i("option",{children:a},
a))})]}),r?i(Tc,{children:r,params:e},s):i("p",{class:"quiet",children:n&&o.length===0?"No distributed supervisor runs here.":"Waiting for the children…"})]})}
function Tc({children:e,params:t}){let[n,o]=ie(t.get("search")??""),[s,r,a]=["node","from","why"].map(k=>t.get(k)??""),c=t.get("sort")??"id",f=t.get("down")==="\
yes",m=JSON.stringify([n,s,r,a]),h=n.toLowerCase(),y=k=>(!s||k.node===s)&&(!r||il(k,r))&&(!a||St(k)===a)&&(!h||k.id.toLowerCase().includes(h)),v=sn(()=>Mc(e.all().
filter(y),c,f),[e.version,m,c,f]),_=De(e.byId.size,"child","children"),b=e.byId.get(t.get("child")??"");return i("div",{class:`split ${b?"open":""}`,children:[i(
"div",{class:"main",children:[i("div",{class:"filters",children:[i(un,{what:"Search for a child",value:n,onChange:o}),i(Ec,{children:e,chosen:a})]}),i(yi,{children:e,
matches:y,filter:m,chosen:s}),i("div",{class:"found",children:[i("p",{role:"status",children:v.length===e.byId.size?_:`${se(v.length)} of ${_}`}),s&&i(vi,{name:"\
node",text:`on ${ee(s)}`}),r&&i(vi,{name:"from",text:`from ${ee(r)}`})]}),i(an,{label:"Children",kind:"children",columns:xc,count:v.length,row:k=>Cc(v[k]),sorted:{
by:c,down:f},onSort:k=>Te({sort:k,down:k===c&&!f?"yes":""}),selected:k=>v[k]===b,onSelect:k=>Te({child:v[k].id}),empty:"No child matches."})]}),b&&i(hi,{child:b,
supervisor:e.supervisor})]})}function Mc(e,t,n){if(t!=="id"){let o=s=>t==="why"?ln[St(s)]:s[t]??"";e.sort((s,r)=>o(s)<o(r)?-1:o(s)>o(r)?1:0)}return n?e.reverse():
e}function Cc(e){return[e.id,i("span",{title:e.node,children:ee(e.node)}),Ze(e.since),i("span",{class:`why fate-${St(e)}`,children:Xn(e)})]}function Ec({children:e,
chosen:t}){let n=sn(()=>Object.groupBy(e.byId.values(),St),[e.version]);return i("div",{class:"fates",role:"group","aria-label":"Why they run there",children:To.
filter(o=>n[o]||o===t).map(o=>i("button",{type:"button",class:`chip fate-${o}`,"aria-pressed":t===o,onClick:()=>Te({why:t===o?"":o}),children:[ln[o]," ",se(n[o]?.
length??0)]},o))})}function vi({name:e,text:t}){return i("button",{type:"button",class:"chip","aria-label":`${t}: remove this filter`,onClick:()=>Te({[e]:""}),children:[
t," ✕"]})}var Pc="uplot",Ac="u-hz",Lc="u-vt",Dc="u-title",Rc="u-wrap",Nc="u-under",$c="u-over",Oc="u-axis",An="u-off",Ic="u-select",Fc="u-cursor-x",Hc="u-cursor-y",Vc="u-\
cursor-pt",Wc="u-legend",zc="u-live",Uc="u-inline",qc="u-series",Kc="u-marker",bi="u-label",Bc="u-value",Po="width",Ao="height";var Si="bottom",to="left",pl="right",Pl="#000",ki=Pl+"0",dl="mousemove",xi="mousedown",ml="mouseup",Ti="mouseenter",Mi="mouseleave",Ci="dblclick",Gc="resize",jc="\
scroll",Ei="change",cs="dppxchange",Al="--",ao=typeof window<"u",vl=ao?document:null,oo=ao?window:null,Yc=ao?navigator:null,fe,rs;function wl(){let e=devicePixelRatio;
fe!=e&&(fe=e,rs&&Sl(Ei,rs,wl),rs=matchMedia(`(min-resolution: ${fe-.001}dppx) and (max-resolution: ${fe+.001}dppx)`),Ln(Ei,rs,wl),oo.dispatchEvent(new CustomEvent(
cs)))}function dt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function bl(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function Me(e,t,n){
e.style[t]=n+"px"}function Lt(e,t,n,o){let s=vl.createElement(e);return t!=null&&dt(s,t),n?.insertBefore(s,o),s}function kt(e,t){return Lt("div",e,t)}var Pi=new WeakMap;
function Ut(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=Pi.get(e);r!=a&&(e.style.transform=r,Pi.set(e,r),t<0||n<0||t>o||n>s?dt(e,An):bl(e,An))}var Ai=new WeakMap;
function Li(e,t,n){let o=t+n,s=Ai.get(e);o!=s&&(Ai.set(e,o),e.style.background=t,e.style.borderColor=n)}var Di=new WeakMap;function Ri(e,t,n,o){let s=t+""+n,r=Di.
get(e);s!=r&&(Di.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Ll={passive:!0},Jc={...Ll,
capture:!0};function Ln(e,t,n,o){t.addEventListener(e,n,o?Jc:Ll)}function Sl(e,t,n,o){t.removeEventListener(e,n,Ll)}ao&&wl();function Dt(e,t,n,o){let s;n=n||0,o=
o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:mt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function ia(e){return(n,o,s)=>{let r=-1,a=-1;for(let c=o;c<=
s;c++)if(e(n[c])){r=c;break}for(let c=s;c>=o;c--)if(e(n[c])){a=c;break}return[r,a]}}var aa=e=>e!=null,ua=e=>e!=null&&e>0,ds=ia(aa),Qc=ia(ua);function Zc(e,t,n,o=0,s=!1){
let r=s?Qc:ds,a=s?ua:aa;[t,n]=r(e,t,n);let c=e[t],f=e[t];if(t>-1)if(o==1)c=e[t],f=e[n];else if(o==-1)c=e[n],f=e[t];else for(let m=t;m<=n;m++){let h=e[m];a(h)&&(h<
c?c=h:h>f&&(f=h))}return[c??ye,f??-ye]}function ms(e,t,n,o){let s=Oi(e),r=Oi(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Yt:ca,c=s==1?mt:xt,f=r==1?xt:mt,
m=c(a(He(e))),h=f(a(He(t))),y=so(n,m),v=so(n,h);return n==10&&(m<0&&(y=ve(y,-m)),h<0&&(v=ve(v,-h))),o||n==2?(e=y*s,t=v*r):(e=ma(e,y),t=hs(t,v)),[e,t]}function Dl(e,t,n,o){
let s=ms(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Rl=.1,Ni={mode:3,pad:Rl},Do={pad:0,soft:null,mode:0},Xc={min:Do,max:Do};function fs(e,t,n,o){return _s(
n)?$i(e,t,n):(Do.pad=n,Do.soft=o?0:null,Do.mode=o?3:0,$i(e,t,Xc))}function ae(e,t){return e??t}function ef(e,t,n){for(t=ae(t,0),n=ae(n,e.length-1);t<=n;){if(e[t]!=
null)return!0;t++}return!1}function $i(e,t,n){let o=n.min,s=n.max,r=ae(o.pad,0),a=ae(s.pad,0),c=ae(o.hard,-ye),f=ae(s.hard,ye),m=ae(o.soft,ye),h=ae(s.soft,-ye),
y=ae(o.mode,0),v=ae(s.mode,0),_=t-e,b=Yt(_),k=st(He(e),He(t)),C=Yt(k),L=He(C-b);(_<1e-24||L>10)&&(_=0,(e==0||t==0)&&(_=1e-24,y==2&&m!=ye&&(r=0),v==2&&h!=-ye&&(a=
0)));let S=_||k||1e3,A=Yt(S),T=so(10,mt(A)),G=S*(_==0?e==0?.1:1:r),D=ve(ma(e-G,T/10),24),j=e>=m&&(y==1||y==3&&D<=m||y==2&&D>=m)?m:ye,q=st(c,D<j&&e>=j?j:Rt(j,D)),
Q=S*(_==0?t==0?.1:1:a),U=ve(hs(t+Q,T/10),24),P=t<=h&&(v==1||v==3&&U>=h||v==2&&U<=h)?h:-ye,K=Rt(f,U>P&&t<=P?P:st(P,U));return q==K&&q==0&&(K=100),[q,K]}var tf=new Intl.
NumberFormat(ao?Yc.language:"en-US"),Nl=e=>tf.format(e),ht=Math,us=ht.PI,He=ht.abs,mt=ht.floor,Fe=ht.round,xt=ht.ceil,Rt=ht.min,st=ht.max,so=ht.pow,Oi=ht.sign,Yt=ht.
log10,ca=ht.log2,nf=(e,t=1)=>ht.sinh(e)*t,hl=(e,t=1)=>ht.asinh(e/t),ye=1/0;function Ii(e){return(Yt((e^e>>31)-(e>>31))|0)+1}function kl(e,t,n){return Rt(st(e,t),
n)}function fa(e){return typeof e=="function"}function ne(e){return fa(e)?e:()=>e}var of=()=>{},pa=e=>e,da=(e,t)=>t,sf=e=>null,Fi=e=>!0,Hi=(e,t)=>e==t,lf=/\.\d*?(?=9{6,}|0{6,})/gm,
Dn=e=>{if(_a(e)||fn.has(e))return e;let t=`${e}`,n=t.match(lf);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Dn(
s)}e${r}`}return ve(e,o)};function En(e,t){return Dn(ve(Dn(e/t))*t)}function hs(e,t){return Dn(xt(Dn(e/t))*t)}function ma(e,t){return Dn(mt(Dn(e/t))*t)}function ve(e,t=0){
if(_a(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return Fe(o)/n}var fn=new Map;function ha(e){return((""+e).split(".")[1]||"").length}function No(e,t,n,o){
let s=[],r=o.map(ha);for(let a=t;a<n;a++){let c=He(a),f=ve(so(e,a),c);for(let m=0;m<o.length;m++){let h=e==10?+`${o[m]}e${a}`:o[m]*f,y=(a>=0?0:c)+(a>=r[m]?0:r[m]),
v=e==10?h:ve(h,y);s.push(v),fn.set(v,y)}}return s}var Ro={},$l=[],lo=[null,null],cn=Array.isArray,_a=Number.isInteger,rf=e=>e===void 0;function Vi(e){return typeof e==
"string"}function _s(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null||n==Object}return t}function af(e){return e!=null&&typeof e=="object"}var uf=Object.getPrototypeOf(
Uint8Array),ga="__proto__";function ro(e,t=_s){let n;if(cn(e)){let o=e.find(s=>s!=null);if(cn(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ro(e[s],
t)}else n=e.slice()}else if(e instanceof uf)n=e.slice();else if(t(e)){n={};for(let o in e)o!=ga&&(n[o]=ro(e[o],t))}else n=e;return n}function Ne(e){let t=arguments;
for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=ga&&(_s(e[s])?Ne(e[s],ro(o[s])):e[s]=ro(o[s]))}return e}var cf=0,ff=1,pf=2;function df(e,t,n){for(let o=0,
s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function mf(e,t){if(gf(e)){let a=e[0].
slice();for(let c=1;c<e.length;c++)a.push(...e[c].slice(1));return yf(a[0])||(a=_f(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let f=e[a][0],m=f.length;for(let h=0;h<
m;h++)n.add(f[h])}let o=[Array.from(n).sort((a,c)=>a-c)],s=o[0].length,r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let c=e[a],f=c[0];
for(let m=1;m<c.length;m++){let h=c[m],y=Array(s).fill(void 0),v=t?t[a][m]:ff,_=[];for(let b=0;b<h.length;b++){let k=h[b],C=r.get(f[b]);k===null?v!=cf&&(y[C]=k,
v==pf&&_.push(C)):y[C]=k}df(y,_,s),o.push(y)}}return o}var hf=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function _f(e){let t=e[0],n=t.
length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],c=Array(n);for(let f=0;f<n;f++)c[f]=
a[o[f]];s.push(c)}return s}function gf(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)
if(s[r]!=t[r])return!1}}return!0}function yf(e,t=100){let n=e.length;if(n<=1)return!0;let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=
o)return!0;let r=st(1,mt((s-o+1)/t));for(let a=e[o],c=o+r;c<=s;c+=r){let f=e[c];if(f!=null){if(f<=a)return!1;a=f}}return!0}var ya=["January","February","March",
"April","May","June","July","August","September","October","November","December"],va=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function wa(e){
return e.slice(0,3)}var vf=va.map(wa),wf=ya.map(wa),bf={MMMM:ya,MMM:wf,WWWW:va,WWW:vf};function Eo(e){return(e<10?"0":"")+e}function Sf(e){return(e<10?"00":e<100?
"0":"")+e}var kf={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Eo(e.getMonth()+
1),M:e=>e.getMonth()+1,DD:e=>Eo(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Eo(e.getHours()),H:e=>e.getHours(),
h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Eo(e.
getMinutes()),m:e=>e.getMinutes(),ss:e=>Eo(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Sf(e.getMilliseconds())};function Ol(e,t){t=t||bf;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?kf[s[1]]:s[0]);return r=>{let a="";for(let c=0;c<n.length;c++)a+=typeof n[c]=="string"?n[c]:n[c](r,t);return a}}var xf=new Intl.
DateTimeFormat().resolvedOptions().timeZone;function Tf(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==xf?n=e:(n=new Date(
e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var ba=e=>e%1==0,ps=[1,2,2.5,5],Mf=No(10,-32,0,ps),Sa=No(10,0,32,ps),Cf=Sa.filter(
ba),Pn=Mf.concat(Sa),Il=`
`,ka="{YYYY}",Wi=Il+ka,xa="{M}/{D}",Lo=Il+xa,is=Lo+"/{YY}",Ta="{aa}",Ef="{h}:{mm}",no=Ef+Ta,zi=Il+no,Ui=":{ss}",de=null;function Ma(e){let t=e*1e3,n=t*60,o=n*60,
s=o*24,r=s*30,a=s*365,f=(e==1?No(10,0,3,ps).filter(ba):No(10,-3,0,ps)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*
4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),m=[[a,ka,de,de,de,de,de,de,1],[s*28,"{MMM}",Wi,de,de,de,de,de,1],[s,xa,Wi,de,
de,de,de,de,1],[o,"{h}"+Ta,is,de,Lo,de,de,de,1],[n,no,is,de,Lo,de,de,de,1],[t,Ui,is+" "+no,de,Lo+" "+no,de,zi,de,1],[e,Ui+".{fff}",is+" "+no,de,Lo+" "+no,de,zi,
de,1]];function h(y){return(v,_,b,k,C,L)=>{let S=[],A=C>=a,T=C>=r&&C<a,G=y(b),D=ve(G*e,3),j=_l(G.getFullYear(),A?0:G.getMonth(),T||A?1:G.getDate()),q=ve(j*e,3);
if(T||A){let Q=T?C/r:0,U=A?C/a:0,P=D==q?D:ve(_l(j.getFullYear()+U,j.getMonth()+Q,1)*e,3),K=new Date(Fe(P/e)),N=K.getFullYear(),R=K.getMonth();for(let F=0;P<=k;F++){
let J=_l(N+U*F,R+Q*F,1),V=J-y(ve(J*e,3));P=ve((+J+V)*e,3),P<=k&&S.push(P)}}else{let Q=C>=s?s:C,U=mt(b)-mt(D),P=q+U+hs(D-q,Q);S.push(P);let K=y(P),N=K.getHours()+
K.getMinutes()/n+K.getSeconds()/o,R=C/o,F=v.axes[_]._space,J=L/F;for(;P=ve(P+C,e==1?0:3),!(P>k);)if(R>1){let V=mt(ve(N+R,6))%24,le=y(P).getHours()-V;le>1&&(le=-1),
P-=le*o,N=(N+R)%24;let he=S[S.length-1];ve((P-he)/C,3)*J>=.7&&S.push(P)}else S.push(P)}return S}}return[f,m,h]}var[Pf,Af,Lf]=Ma(1),[Df,Rf,Nf]=Ma(.001);No(2,-53,
53,[1]);function qi(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Ki(e,t){return(n,o,s,r,a)=>{let c=t.find(b=>a>=
b[0])||t[t.length-1],f,m,h,y,v,_;return o.map(b=>{let k=e(b),C=k.getFullYear(),L=k.getMonth(),S=k.getDate(),A=k.getHours(),T=k.getMinutes(),G=k.getSeconds(),D=C!=
f&&c[2]||L!=m&&c[3]||S!=h&&c[4]||A!=y&&c[5]||T!=v&&c[6]||G!=_&&c[7]||c[1];return f=C,m=L,h=S,y=A,v=T,_=G,D(k)})}}function $f(e,t){let n=Ol(t);return(o,s,r,a,c)=>s.
map(f=>n(e(f)))}function _l(e,t,n){return new Date(e,t,n)}function Bi(e,t){return t(e)}var Of="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Gi(e,t){return(n,o,s,r)=>r==
null?Al:t(e(o))}function If(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,t):null}function Ff(e,t){return e.series[t].fill(
e,t)}var Hf={show:!0,live:!0,isolate:!1,mount:of,markers:{show:!0,width:2,stroke:If,fill:Ff,dash:"solid"},idx:null,idxs:null,values:[]};function Vf(e,t){let n=e.
cursor.points,o=kt(),s=n.size(e,t);Me(o,Po,s),Me(o,Ao,s);let r=s/-2;Me(o,"marginLeft",r),Me(o,"marginTop",r);let a=n.width(e,t,s);return a&&Me(o,"borderWidth",a),
o}function Wf(e,t){let n=e.series[t].points;return n._fill||n._stroke}function zf(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Uf(e,t){return e.
series[t].points.size}var gl=[0,0];function qf(e,t,n){return gl[0]=t,gl[1]=n,gl}function as(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function yl(e,t,n,o=!0){
return s=>{(!o||s.target==t)&&n(s)}}var Kf={show:!0,x:!0,y:!0,lock:!1,move:qf,points:{one:!1,show:Vf,size:Uf,width:0,stroke:zf,fill:Wf},bind:{mousedown:as,mouseup:as,
click:as,dblclick:as,mousemove:yl,mouseleave:yl,mouseenter:yl},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},
_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Ca={
show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Fl=Ne({},Ca,{filter:da}),Ea=Ne({},Fl,{size:10}),Pa=Ne({},Ca,{show:!1}),Hl='12px system-ui, -apple-system, "Segoe UI",\
 Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Aa="bold "+Hl,La=1.5,ji={
show:!0,scale:"x",stroke:Pl,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Aa,side:2,grid:Fl,ticks:Ea,border:Pa,font:Hl,lineGap:La,rotate:0},
Bf="Value",Gf="Time",Yi={show:!0,scale:"x",auto:!1,sorted:1,min:ye,max:-ye,idxs:[]};function jf(e,t,n,o,s){return t.map(r=>r==null?"":Nl(r))}function Yf(e,t,n,o,s,r,a){
let c=[],f=fn.get(s)||0;n=a?n:ve(hs(n,s),f);for(let m=n;m<=o;m=ve(m+s,f))c.push(Object.is(m,-0)?0:m);return c}function xl(e,t,n,o,s,r,a){let c=[],f=e.scales[e.axes[t].
scale].log,m=f==10?Yt:ca,h=mt(m(n));s=so(f,h),f==10&&(s=Pn[Dt(s,Pn)]);let y=n,v=s*f;f==10&&(v=Pn[Dt(v,Pn)]);do c.push(y),y=y+s,f==10&&!fn.has(y)&&(y=ve(y,fn.get(
s))),y>=v&&(s=y,v=s*f,f==10&&(v=Pn[Dt(v,Pn)]));while(y<=o);return c}function Jf(e,t,n,o,s,r,a){let f=e.scales[e.axes[t].scale].asinh,m=o>f?xl(e,t,st(f,n),o,s):[
f],h=o>=0&&n<=0?[0]:[];return(n<-f?xl(e,t,st(f,-o),-n,s):[f]).reverse().map(v=>-v).concat(h,m)}var Da=/./,Qf=/[12357]/,Zf=/[125]/,Ji=/1/,Tl=(e,t,n,o)=>e.map((s,r)=>t==
4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function Xf(e,t,n,o,s){let r=e.axes[n],a=r.scale,c=e.scales[a],f=e.valToPos,m=r._space,h=f(10,a),y=f(
9,a)-h>=m?Da:f(7,a)-h>=m?Qf:f(5,a)-h>=m?Zf:Ji;if(y==Ji){let v=He(f(1,a)-h);if(v<m)return Tl(t.slice().reverse(),c.distr,y,xt(m/v)).reverse()}return Tl(t,c.distr,
y,1)}function ep(e,t,n,o,s){let r=e.axes[n],a=r.scale,c=r._space,f=e.valToPos,m=He(f(1,a)-f(2,a));return m<c?Tl(t.slice().reverse(),3,Da,xt(c/m)).reverse():t}function tp(e,t,n,o){
return o==null?Al:t==null?"":Nl(t)}var Qi={show:!0,scale:"y",stroke:Pl,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Aa,side:3,grid:Fl,ticks:Ea,
border:Pa,font:Hl,lineGap:La,rotate:0};function np(e,t){let n=3+(e||1)*2;return ve(n*t,3)}function op(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(
s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),c=He(a-r),f=e.series[t],m=c/(f.points.space*fe);return o[1]-o[0]<=m}var Zi={scale:null,auto:!0,sorted:0,min:ye,max:-ye},
Ra=(e,t,n,o,s)=>s,Xi={show:!0,auto:!0,sorted:0,gaps:Ra,alpha:1,facets:[Ne({},Zi,{scale:"x"}),Ne({},Zi,{scale:"y"})]},ea={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Ra,alpha:1,points:{show:op,filter:null},values:null,min:ye,max:-ye,idxs:[],path:null,clip:null};function sp(e,t,n,o,s){return n/10}var Na={time:!0,auto:!0,
distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},lp=Ne({},Na,{time:!1,ori:1}),ta={};function $a(e,t){let n=ta[e];return n||(n={key:e,plots:[],sub(o){n.plots.
push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,c,f,m){for(let h=0;h<n.plots.length;h++)n.plots[h]!=s&&n.plots[h].pub(o,s,r,a,c,f,m)}},e!=null&&(ta[e]=
n)),n}var io=1,Ml=2;function Rn(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,c=e.bbox,f=r[0],m=o==2?r[1]:r[t],h=o==2?a[s.facets[0].scale]:
a[e.series[0].scale],y=o==2?a[s.facets[1].scale]:a[s.scale],v=c.left,_=c.top,b=c.width,k=c.height,C=e.valToPosH,L=e.valToPosV;return h.ori==0?n(s,f,m,h,y,C,L,v,
_,b,k,ys,uo,ws,Ia,Ha):n(s,f,m,h,y,L,C,_,v,k,b,vs,co,zl,Fa,Va)}function Vl(e,t){let n=0,o=0,s=ae(e.bands,$l);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==
t?n=a.dir:a.series[1]==t&&(a.dir==1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function rp(e,t,n,o,s){let r=e.mode,a=e.series[t],c=r==2?a.facets[1].scale:a.scale,
f=e.scales[c];return s==-1?f.min:s==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function Jt(e,t,n,o,s,r){return Rn(e,t,(a,c,f,m,h,y,v,_,b,k,C)=>{let L=a.pxRound,S=m.
dir*(m.ori==0?1:-1),A=m.ori==0?uo:co,T,G;S==1?(T=n,G=o):(T=o,G=n);let D=L(y(c[T],m,k,_)),j=L(v(f[T],h,C,b)),q=L(y(c[G],m,k,_)),Q=L(v(r==1?h.max:h.min,h,C,b)),U=new Path2D(
s);return A(U,q,Q),A(U,D,Q),A(U,D,j),U})}function gs(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let c=t==0?ws:zl,f=n;for(let y=0;y<e.length;y++){let v=e[y];
if(v[1]>v[0]){let _=v[0]-f;_>0&&c(a,f,o,_,o+r),f=v[1]}}let m=n+s-f,h=10;m>0&&c(a,f,o-h/2,m,o+r+h)}return a}function ip(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=
n:e.push([t,n])}function Wl(e,t,n,o,s,r,a){let c=[],f=e.length;for(let m=s==1?n:o;m>=n&&m<=o;m+=s)if(t[m]===null){let y=m,v=m;if(s==1)for(;++m<=o&&t[m]===null;)
v=m;else for(;--m>=n&&t[m]===null;)v=m;let _=r(e[y]),b=v==y?_:r(e[v]),k=y-s;_=a<=0&&k>=0&&k<f?r(e[k]):_;let L=v+s;b=a>=0&&L>=0&&L<f?r(e[L]):b,b>=_&&c.push([_,b])}
return c}function na(e){return e==0?pa:e==1?Fe:t=>En(t,e)}function Oa(e){let t=e==0?ys:vs,n=e==0?(s,r,a,c,f,m)=>{s.arcTo(r,a,c,f,m)}:(s,r,a,c,f,m)=>{s.arcTo(a,r,
f,c,m)},o=e==0?(s,r,a,c,f)=>{s.rect(r,a,c,f)}:(s,r,a,c,f)=>{s.rect(a,r,f,c)};return(s,r,a,c,f,m=0,h=0)=>{m==0&&h==0?o(s,r,a,c,f):(m=Rt(m,c/2,f/2),h=Rt(h,c/2,f/2),
t(s,r+m,a),n(s,r+c,a,r+c,a+f,m),n(s,r+c,a+f,r,a+f,h),n(s,r,a+f,r,a,h),n(s,r,a,r+c,a,m),s.closePath())}}var ys=(e,t,n)=>{e.moveTo(t,n)},vs=(e,t,n)=>{e.moveTo(n,t)},
uo=(e,t,n)=>{e.lineTo(t,n)},co=(e,t,n)=>{e.lineTo(n,t)},ws=Oa(0),zl=Oa(1),Ia=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Fa=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},Ha=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(t,n,o,s,r,a)},Va=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(n,t,s,o,a,r)};function Wa(e){return(t,n,o,s,r)=>Rn(t,n,(a,c,f,m,h,y,v,_,b,k,C)=>{let{pxRound:L,
points:S}=a,A,T;m.ori==0?(A=ys,T=Ia):(A=vs,T=Fa);let G=ve(S.width*fe,3),D=(S.size-S.width)/2*fe,j=ve(D*2,3),q=new Path2D,Q=new Path2D,{left:U,top:P,width:K,height:N}=t.
bbox;ws(Q,U-j,P-j,K+j*2,N+j*2);let R=F=>{if(f[F]!=null){let J=L(y(c[F],m,k,_)),V=L(v(f[F],h,C,b));A(q,J+D,V),T(q,J,V,D,0,us*2)}};if(r)r.forEach(R);else for(let F=o;F<=
s;F++)R(F);return{stroke:G>0?q:null,fill:q,clip:Q,flags:io|Ml}})}function za(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&e(t,n,s),e(t,n,a))}}
var ap=za(uo),up=za(co);function Ua(e){let t=ae(e?.alignGaps,0);return(n,o,s,r)=>Rn(n,o,(a,c,f,m,h,y,v,_,b,k,C)=>{[s,r]=ds(f,s,r);let L=a.pxRound,S=N=>L(y(N,m,k,
_)),A=N=>L(v(N,h,C,b)),T,G;m.ori==0?(T=uo,G=ap):(T=co,G=up);let D=m.dir*(m.ori==0?1:-1),j={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},q=j.
stroke,Q=!1;if(r-s>=k*4){let N=W=>n.posToVal(W,m.key,!0),R=null,F=null,J,V,$e,we=S(c[D==1?s:r]),le=S(c[s]),he=S(c[r]),X=N(D==1?le+1:he-1);for(let W=D==1?s:r;W>=
s&&W<=r;W+=D){let Oe=c[W],Ce=(D==1?Oe<X:Oe>X)?we:S(Oe),pe=f[W];Ce==we?pe!=null?(V=pe,R==null?(T(q,Ce,A(V)),J=R=F=V):V<R?R=V:V>F&&(F=V)):pe===null&&(Q=!0):(R!=null&&
G(q,we,A(R),A(F),A(J),A(V)),pe!=null?(V=pe,T(q,Ce,A(V)),R=F=J=V):(R=F=null,pe===null&&(Q=!0)),we=Ce,X=N(we+D))}R!=null&&R!=F&&$e!=we&&G(q,we,A(R),A(F),A(J),A(V))}else
for(let N=D==1?s:r;N>=s&&N<=r;N+=D){let R=f[N];R===null?Q=!0:R!=null&&T(q,S(c[N]),A(R))}let[P,K]=Vl(n,o);if(a.fill!=null||P!=0){let N=j.fill=new Path2D(q),R=a.fillTo(
n,o,a.min,a.max,P),F=A(R),J=S(c[s]),V=S(c[r]);D==-1&&([V,J]=[J,V]),T(N,V,F),T(N,J,F)}if(!a.spanGaps){let N=[];Q&&N.push(...Wl(c,f,s,r,D,S,t)),j.gaps=N=a.gaps(n,
o,s,r,N),j.clip=gs(N,m.ori,_,b,k,C)}return K!=0&&(j.band=K==2?[Jt(n,o,s,r,q,-1),Jt(n,o,s,r,q,1)]:Jt(n,o,s,r,q,K)),j})}function cp(e){let t=ae(e.align,1),n=ae(e.
ascDesc,!1),o=ae(e.alignGaps,0),s=ae(e.extend,!1);return(r,a,c,f)=>Rn(r,a,(m,h,y,v,_,b,k,C,L,S,A)=>{[c,f]=ds(y,c,f);let T=m.pxRound,{left:G,width:D}=r.bbox,j=le=>T(
b(le,v,S,C)),q=le=>T(k(le,_,A,L)),Q=v.ori==0?uo:co,U={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},P=U.stroke,K=v.dir*(v.ori==0?1:-1),N=q(
y[K==1?c:f]),R=j(h[K==1?c:f]),F=R,J=R;s&&t==-1&&(J=G,Q(P,J,N)),Q(P,R,N);for(let le=K==1?c:f;le>=c&&le<=f;le+=K){let he=y[le];if(he==null)continue;let X=j(h[le]),
W=q(he);t==1?Q(P,X,N):Q(P,F,W),Q(P,X,W),N=W,F=X}let V=F;s&&t==1&&(V=G+D,Q(P,V,N));let[$e,we]=Vl(r,a);if(m.fill!=null||$e!=0){let le=U.fill=new Path2D(P),he=m.fillTo(
r,a,m.min,m.max,$e),X=q(he);Q(le,V,X),Q(le,J,X)}if(!m.spanGaps){let le=[];le.push(...Wl(h,y,c,f,K,j,o));let he=m.width*fe/2,X=n||t==1?he:-he,W=n||t==-1?-he:he;le.
forEach(Oe=>{Oe[0]+=X,Oe[1]+=W}),U.gaps=le=m.gaps(r,a,c,f,le),U.clip=gs(le,v.ori,C,L,S,A)}return we!=0&&(U.band=we==2?[Jt(r,a,c,f,P,-1),Jt(r,a,c,f,P,1)]:Jt(r,a,
c,f,P,we)),U})}function oa(e,t,n,o,s,r,a=ye){if(e.length>1){let c=null;for(let f=0,m=1/0;f<e.length;f++)if(t[f]!==void 0){if(c!=null){let h=He(e[f]-e[c]);h<m&&(m=
h,a=He(n(e[f],o,s,r)-n(e[c],o,s,r)))}c=f}}return a}function fp(e){e=e||Ro;let t=ae(e.size,[.6,ye,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s==
"number"?[s,0]:s;let r=ne(s),a=1-t[0],c=ae(t[1],ye),f=ae(t[2],1),m=ae(e.disp,Ro),h=ae(e.each,_=>{}),{fill:y,stroke:v}=m;return(_,b,k,C)=>Rn(_,b,(L,S,A,T,G,D,j,q,Q,U,P)=>{
let K=L.pxRound,N=n,R=o*fe,F=c*fe,J=f*fe,V,$e;T.ori==0?[V,$e]=r(_,b):[$e,V]=r(_,b);let we=T.dir*(T.ori==0?1:-1),le=T.ori==0?ws:zl,he=T.ori==0?h:(I,be,Ie,In,mn,$t,hn)=>{
h(I,be,Ie,mn,In,hn,$t)},X=ae(_.bands,$l).find(I=>I.series[0]==b),W=X!=null?X.dir:0,Oe=L.fillTo(_,b,L.min,L.max,W),Xe=K(j(Oe,G,P,Q)),Ce,pe,Tt,at=U,Pe=K(L.width*fe),
Nt=!1,Kt=null,_t=null,Qt=null,Nn=null;y!=null&&(Pe==0||v!=null)&&(Nt=!0,Kt=y.values(_,b,k,C),_t=new Map,new Set(Kt).forEach(I=>{I!=null&&_t.set(I,new Path2D)}),
Pe>0&&(Qt=v.values(_,b,k,C),Nn=new Map,new Set(Qt).forEach(I=>{I!=null&&Nn.set(I,new Path2D)})));let{x0:$n,size:po}=m;if($n!=null&&po!=null){N=1,S=$n.values(_,b,
k,C),$n.unit==2&&(S=S.map(Ie=>_.posToVal(q+Ie*U,T.key,!0)));let I=po.values(_,b,k,C);po.unit==2?pe=I[0]*U:pe=D(I[0],T,U,q)-D(0,T,U,q),at=oa(S,A,D,T,U,q,at),Tt=at-
pe+R}else at=oa(S,A,D,T,U,q,at),Tt=at*a+R,pe=at-Tt;Tt<1&&(Tt=0),Pe>=pe/2&&(Pe=0),Tt<5&&(K=pa);let Oo=Tt>0,pn=at-Tt-(Oo?Pe:0);pe=K(kl(pn,J,F)),Ce=(N==0?pe/2:N==we?
0:pe)-N*we*((N==0?R/2:0)+(Oo?Pe/2:0));let et={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},On=Nt?null:new Path2D,Bt=null;if(X!=null)Bt=_.data[X.
series[1]];else{let{y0:I,y1:be}=m;I!=null&&be!=null&&(A=be.values(_,b,k,C),Bt=I.values(_,b,k,C))}let dn=V*pe,Z=$e*pe;for(let I=we==1?k:C;I>=k&&I<=C;I+=we){let be=A[I];
if(be==null)continue;if(Bt!=null){let lt=Bt[I]??0;if(be-lt==0)continue;Xe=j(lt,G,P,Q)}let Ie=T.distr!=2||m!=null?S[I]:I,In=D(Ie,T,U,q),mn=j(ae(be,Oe),G,P,Q),$t=K(
In-Ce),hn=K(st(mn,Xe)),ut=K(Rt(mn,Xe)),gt=hn-ut;if(be!=null){let lt=be<0?Z:dn,Mt=be<0?dn:Z;Nt?(Pe>0&&Qt[I]!=null&&le(Nn.get(Qt[I]),$t,ut+mt(Pe/2),pe,st(0,gt-Pe),
lt,Mt),Kt[I]!=null&&le(_t.get(Kt[I]),$t,ut+mt(Pe/2),pe,st(0,gt-Pe),lt,Mt)):le(On,$t,ut+mt(Pe/2),pe,st(0,gt-Pe),lt,Mt),he(_,b,I,$t-Pe/2,ut,pe+Pe,gt)}}return Pe>0?
et.stroke=Nt?Nn:On:Nt||(et._fill=L.width==0?L._fill:L._stroke??L._fill,et.width=0),et.fill=Nt?_t:On,et})}function pp(e,t){let n=ae(t?.alignGaps,0);return(o,s,r,a)=>Rn(
o,s,(c,f,m,h,y,v,_,b,k,C,L)=>{[r,a]=ds(m,r,a);let S=c.pxRound,A=V=>S(v(V,h,C,b)),T=V=>S(_(V,y,L,k)),G,D,j;h.ori==0?(G=ys,j=uo,D=Ha):(G=vs,j=co,D=Va);let q=h.dir*
(h.ori==0?1:-1),Q=A(f[q==1?r:a]),U=Q,P=[],K=[];for(let V=q==1?r:a;V>=r&&V<=a;V+=q)if(m[V]!=null){let we=f[V],le=A(we);P.push(U=le),K.push(T(m[V]))}let N={stroke:e(
P,K,G,j,D,S),fill:null,clip:null,band:null,gaps:null,flags:io},R=N.stroke,[F,J]=Vl(o,s);if(c.fill!=null||F!=0){let V=N.fill=new Path2D(R),$e=c.fillTo(o,s,c.min,
c.max,F),we=T($e);j(V,U,we),j(V,Q,we)}if(!c.spanGaps){let V=[];V.push(...Wl(f,m,r,a,q,A,n)),N.gaps=V=c.gaps(o,s,r,a,V),N.clip=gs(V,h.ori,b,k,C,L)}return J!=0&&(N.
band=J==2?[Jt(o,s,r,a,R,-1),Jt(o,s,r,a,R,1)]:Jt(o,s,r,a,R,J)),N})}function dp(e){return pp(mp,e)}function mp(e,t,n,o,s,r){let a=e.length;if(a<2)return null;let c=new Path2D;
if(n(c,e[0],t[0]),a==2)o(c,e[1],t[1]);else{let f=Array(a),m=Array(a-1),h=Array(a-1),y=Array(a-1);for(let v=0;v<a-1;v++)h[v]=t[v+1]-t[v],y[v]=e[v+1]-e[v],m[v]=h[v]/
y[v];f[0]=m[0];for(let v=1;v<a-1;v++)m[v]===0||m[v-1]===0||m[v-1]>0!=m[v]>0?f[v]=0:(f[v]=3*(y[v-1]+y[v])/((2*y[v]+y[v-1])/m[v-1]+(y[v]+2*y[v-1])/m[v]),isFinite(
f[v])||(f[v]=0));f[a-1]=m[a-2];for(let v=0;v<a-1;v++)s(c,e[v]+y[v]/3,t[v]+f[v]*y[v]/3,e[v+1]-y[v]/3,t[v+1]-f[v+1]*y[v]/3,e[v+1],t[v+1])}return c}var Cl=new Set;
function sa(){for(let e of Cl)e.syncRect(!0)}ao&&(Ln(Gc,oo,sa),Ln(jc,oo,sa,!0),Ln(cs,oo,()=>{Ye.pxRatio=fe}));var hp=Ua(),_p=Wa();function la(e,t,n,o){return(o?
[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>El(r,a,t,n))}function gp(e,t){return e.map((n,o)=>o==0?{}:Ne({},t,n))}function El(e,t,n,o){
return Ne({},t==0?n:o,e)}function qa(e,t,n){return t==null?lo:[t,n]}var yp=qa;function vp(e,t,n){return t==null?lo:fs(t,n,Rl,!0)}function Ka(e,t,n,o){return t==
null?lo:ms(t,n,e.scales[o].log,!1)}var wp=Ka;function Ba(e,t,n,o){return t==null?lo:Dl(t,n,e.scales[o].log,!1)}var bp=Ba;function Sp(e,t,n,o,s){let r=st(Ii(e),Ii(
t)),a=t-e,c=Dt(s/o*a,n);do{let f=n[c],m=o*f/a;if(m>=s&&r+(f<5?fn.get(f):0)<=17)return[f,m]}while(++c<n.length);return[0,0]}function ra(e){let t,n;return e=e.replace(
/(\d+)px/,(o,s)=>(t=Fe((n=+s)*fe))+"px"),[e,t,n]}function kp(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=ve(t[2]*fe,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),
t[1]=n})}function Ye(e,t,n){let o={mode:ae(e.mode,1)},s=o.mode;function r(l,u,p,d){let g=u.valToPct(l);return d+p*(u.dir==-1?1-g:g)}function a(l,u,p,d){let g=u.
valToPct(l);return d+p*(u.dir==-1?g:1-g)}function c(l,u,p,d){return u.ori==0?r(l,u,p,d):a(l,u,p,d)}o.valToPosH=r,o.valToPosV=a;let f=!1;o.status=0;let m=o.root=
kt(Pc);if(e.id!=null&&(m.id=e.id),dt(m,e.class),e.title){let l=kt(Dc,m);l.textContent=e.title}let h=Lt("canvas"),y=o.ctx=h.getContext("2d"),v=kt(Rc,m);Ln("click",
v,l=>{l.target===b&&(Se!=jn||Ee!=Yn)&&je.click(o,l)},!0);let _=o.under=kt(Nc,v);v.appendChild(h);let b=o.over=kt($c,v);e=ro(e);let k=+ae(e.pxAlign,1),C=na(k);(e.
plugins||[]).forEach(l=>{l.opts&&(e=l.opts(o,e)||e)});let L=e.ms||.001,S=o.series=s==1?la(e.series||[],Yi,ea,!1):gp(e.series||[null],Xi),A=o.axes=la(e.axes||[],
ji,Qi,!0),T=o.scales={},G=o.bands=e.bands||[];G.forEach(l=>{l.fill=ne(l.fill||null),l.dir=ae(l.dir,-1)});let D=s==2?S[1].facets[0].scale:S[0].scale,j={axes:Eu,series:ku},
q=(e.drawOrder||["axes","series"]).map(l=>j[l]);function Q(l){let u=l.distr==3?p=>Yt(p>0?p:l.clamp(o,p,l.min,l.max,l.key)):l.distr==4?p=>hl(p,l.asinh):l.distr==
100?p=>l.fwd(p):p=>p;return p=>{let d=u(p),{_min:g,_max:w}=l,x=w-g;return(d-g)/x}}function U(l){let u=T[l];if(u==null){let p=(e.scales||Ro)[l]||Ro;if(p.from!=null){
U(p.from);let d=Ne({},T[p.from],p,{key:l});d.valToPct=Q(d),T[l]=d}else{u=T[l]=Ne({},l==D?Na:lp,p),u.key=l;let d=u.time,g=u.range,w=cn(g);if((l!=D||s==2&&!d)&&(w&&
(g[0]==null||g[1]==null)&&(g={min:g[0]==null?Ni:{mode:1,hard:g[0],soft:g[0]},max:g[1]==null?Ni:{mode:1,hard:g[1],soft:g[1]}},w=!1),!w&&_s(g))){let x=g;g=(M,E,$)=>E==
null?lo:fs(E,$,x)}u.range=ne(g||(d?yp:l==D?u.distr==3?wp:u.distr==4?bp:qa:u.distr==3?Ka:u.distr==4?Ba:vp)),u.auto=ne(w?!1:u.auto),u.clamp=ne(u.clamp||sp),u._min=
u._max=null,u.valToPct=Q(u)}}}U("x"),U("y"),s==1&&S.forEach(l=>{U(l.scale)}),A.forEach(l=>{U(l.scale)});for(let l in e.scales)U(l);let P=T[D],K=P.distr,N,R;P.ori==
0?(dt(m,Ac),N=r,R=a):(dt(m,Lc),N=a,R=r);let F={};for(let l in T){let u=T[l];(u.min!=null||u.max!=null)&&(F[l]={min:u.min,max:u.max},u.min=u.max=null)}let J=e.tzDate||
(l=>new Date(Fe(l/L))),V=e.fmtDate||Ol,$e=L==1?Lf(J):Nf(J),we=Ki(J,qi(L==1?Af:Rf,V)),le=Gi(J,Bi(Of,V)),he=[],X=o.legend=Ne({},Hf,e.legend),W=o.cursor=Ne({},Kf,{
drag:{y:s==2}},e.cursor),Oe=X.show,Xe=W.show,Ce=X.markers;X.idxs=he,Ce.width=ne(Ce.width),Ce.dash=ne(Ce.dash),Ce.stroke=ne(Ce.stroke),Ce.fill=ne(Ce.fill);let pe,
Tt,at,Pe=[],Nt=[],Kt,_t=!1,Qt={};if(X.live){let l=S[1]?S[1].values:null;_t=l!=null,Kt=_t?l(o,1,0):{_:0};for(let u in Kt)Qt[u]=Al}if(Oe)if(pe=Lt("table",Wc,m),at=
Lt("tbody",null,pe),X.mount(o,pe),_t){Tt=Lt("thead",null,pe,at);let l=Lt("tr",null,Tt);Lt("th",null,l);for(var Nn in Kt)Lt("th",bi,l).textContent=Nn}else dt(pe,
Uc),X.live&&dt(pe,zc);let $n={show:!0},po={show:!1};function Oo(l,u){if(u==0&&(_t||!X.live||s==2))return lo;let p=[],d=Lt("tr",qc,at,at.childNodes[u]);dt(d,l.class),
l.show||dt(d,An);let g=Lt("th",null,d);if(Ce.show){let M=kt(Kc,g);if(u>0){let E=Ce.width(o,u);E&&(M.style.border=E+"px "+Ce.dash(o,u)+" "+Ce.stroke(o,u)),M.style.
background=Ce.fill(o,u)}}let w=kt(bi,g);l.label instanceof HTMLElement?w.appendChild(l.label):w.textContent=l.label,u>0&&(Ce.show||(w.style.color=l.width>0?Ce.stroke(
o,u):Ce.fill(o,u)),et("click",g,M=>{if(W._lock)return;gn(M);let E=S.indexOf(l);if((M.ctrlKey||M.metaKey)!=X.isolate){let $=S.some((O,H)=>H>0&&H!=E&&O.show);S.forEach(
(O,H)=>{H>0&&It(H,$?H==E?$n:po:$n,!0,Re.setSeries)})}else It(E,{show:!l.show},!0,Re.setSeries)},!1),Hn&&et(Ti,g,M=>{W._lock||(gn(M),It(S.indexOf(l),Qn,!0,Re.setSeries))},
!1));for(var x in Kt){let M=Lt("td",Bc,d);M.textContent="--",p.push(M)}return[d,p]}let pn=new Map;function et(l,u,p,d=!0){let g=pn.get(u)||{},w=W.bind[l](o,u,p,
d);w&&(Ln(l,u,g[l]=w),pn.set(u,g))}function On(l,u,p){let d=pn.get(u)||{};for(let g in d)(l==null||g==l)&&(Sl(g,u,d[g]),delete d[g]);l==null&&pn.delete(u)}let Bt=0,
dn=0,Z=0,I=0,be=0,Ie=0,In=be,mn=Ie,$t=Z,hn=I,ut=0,gt=0,lt=0,Mt=0;o.bbox={};let Ss=!1,Io=!1,Fn=!1,_n=!1,Fo=!1,yt=!1;function ks(l,u,p){(p||l!=o.width||u!=o.height)&&
Yl(l,u),qn(!1),Fn=!0,Io=!0,Kn()}function Yl(l,u){o.width=Bt=Z=l,o.height=dn=I=u,be=Ie=0,_u(),gu();let p=o.bbox;ut=p.left=En(be*fe,.5),gt=p.top=En(Ie*fe,.5),lt=p.
width=En(Z*fe,.5),Mt=p.height=En(I*fe,.5)}let du=3;function mu(){let l=!1,u=0;for(;!l;){u++;let p=Mu(u),d=Cu(u);l=u==du||p&&d,l||(Yl(o.width,o.height),Io=!0)}}function hu({
width:l,height:u}){ks(l,u)}o.setSize=hu;function _u(){let l=!1,u=!1,p=!1,d=!1;A.forEach((g,w)=>{if(g.show&&g._show){let{side:x,_size:M}=g,E=x%2,$=g.label!=null?
g.labelSize:0,O=M+$;O>0&&(E?(Z-=O,x==3?(be+=O,d=!0):p=!0):(I-=O,x==0?(Ie+=O,l=!0):u=!0))}}),yn[0]=l,yn[1]=p,yn[2]=u,yn[3]=d,Z-=Zt[1]+Zt[3],be+=Zt[3],I-=Zt[2]+Zt[0],
Ie+=Zt[0]}function gu(){let l=be+Z,u=Ie+I,p=be,d=Ie;function g(w,x){switch(w){case 1:return l+=x,l-x;case 2:return u+=x,u-x;case 3:return p-=x,p+x;case 0:return d-=
x,d+x}}A.forEach((w,x)=>{if(w.show&&w._show){let M=w.side;w._pos=g(M,w._size),w.label!=null&&(w._lpos=g(M,w.labelSize))}})}if(W.dataIdx==null){let l=W.hover,u=l.
skip=new Set(l.skip??[]);u.add(void 0);let p=l.prox=ne(l.prox),d=l.bias??=0;W.dataIdx=(g,w,x,M)=>{if(w==0)return x;let E=x,$=p(g,w,x,M)??ye,O=$>=0&&$<ye,H=P.ori==
0?Z:I,Y=W.left,ue=t[0],re=t[w];if(u.has(re[x])){E=null;let te=null,B=null,z;if(d==0||d==-1)for(z=x;te==null&&z-- >0;)u.has(re[z])||(te=z);if(d==0||d==1)for(z=x;B==
null&&z++<re.length;)u.has(re[z])||(B=z);if(te!=null||B!=null)if(O){let xe=te==null?-1/0:N(ue[te],P,H,0),Ae=B==null?1/0:N(ue[B],P,H,0),Ke=Y-xe,_e=Ae-Y;Ke<=_e?Ke<=
$&&(E=te):_e<=$&&(E=B)}else E=B==null?te:te==null?B:x-te<=B-x?te:B}else O&&He(Y-N(ue[x],P,H,0))>$&&(E=null);return E}}let gn=l=>{W.event=l};W.idxs=he,W._lock=!1;
let Je=W.points;Je.show=ne(Je.show),Je.size=ne(Je.size),Je.stroke=ne(Je.stroke),Je.width=ne(Je.width),Je.fill=ne(Je.fill);let Ot=o.focus=Ne({},e.focus||{alpha:.3},
W.focus),Hn=Ot.prox>=0,Vn=Hn&&Je.one,vt=[],Wn=[],zn=[];function Jl(l,u){let p=Je.show(o,u);if(p instanceof HTMLElement)return dt(p,Vc),dt(p,l.class),Ut(p,-10,-10,
Z,I),b.insertBefore(p,vt[u]),p}function Ql(l,u){if(s==1||u>0){let p=s==1&&T[l.scale].time,d=l.value;l.value=p?Vi(d)?Gi(J,Bi(d,V)):d||le:d||tp,l.label=l.label||(p?
Gf:Bf)}if(Vn||u>0){l.width=l.width==null?1:l.width,l.paths=l.paths||hp||sf,l.fillTo=ne(l.fillTo||rp),l.pxAlign=+ae(l.pxAlign,k),l.pxRound=na(l.pxAlign),l.stroke=
ne(l.stroke||null),l.fill=ne(l.fill||null),l._stroke=l._fill=l._paths=l._focus=null;let p=np(st(1,l.width),1),d=l.points=Ne({},{size:p,width:st(1,p*.2),stroke:l.
stroke,space:p*2,paths:_p,_stroke:null,_fill:null},l.points);d.show=ne(d.show),d.filter=ne(d.filter),d.fill=ne(d.fill),d.stroke=ne(d.stroke),d.paths=ne(d.paths),
d.pxAlign=l.pxAlign}if(Oe){let p=Oo(l,u);Pe.splice(u,0,p[0]),Nt.splice(u,0,p[1]),X.values.push(null)}if(Xe){he.splice(u,0,null);let p=null;Vn?u==0&&(p=Jl(l,u)):
u>0&&(p=Jl(l,u)),vt.splice(u,0,p),Wn.splice(u,0,0),zn.splice(u,0,0)}qe("addSeries",u)}function yu(l,u){u=u??S.length,l=s==1?El(l,u,Yi,ea):El(l,u,{},Xi),S.splice(
u,0,l),Ql(S[u],u)}o.addSeries=yu;function vu(l){if(S.splice(l,1),Oe){X.values.splice(l,1),Nt.splice(l,1);let u=Pe.splice(l,1)[0];On(null,u.firstChild),u.remove()}
Xe&&(he.splice(l,1),vt.splice(l,1)[0].remove(),Wn.splice(l,1),zn.splice(l,1)),qe("delSeries",l)}o.delSeries=vu;let yn=[!1,!1,!1,!1];function wu(l,u){if(l._show=
l.show,l.show){let p=l.side%2,d=T[l.scale];d==null&&(l.scale=p?S[1].scale:D,d=T[l.scale]);let g=d.time;l.size=ne(l.size),l.space=ne(l.space),l.rotate=ne(l.rotate),
cn(l.incrs)&&l.incrs.forEach(x=>{!fn.has(x)&&fn.set(x,ha(x))}),l.incrs=ne(l.incrs||(d.distr==2?Cf:g?L==1?Pf:Df:Pn)),l.splits=ne(l.splits||(g&&d.distr==1?$e:d.distr==
3?xl:d.distr==4?Jf:Yf)),l.stroke=ne(l.stroke),l.grid.stroke=ne(l.grid.stroke),l.ticks.stroke=ne(l.ticks.stroke),l.border.stroke=ne(l.border.stroke);let w=l.values;
l.values=cn(w)&&!cn(w[0])?ne(w):g?cn(w)?Ki(J,qi(w,V)):Vi(w)?$f(J,w):w||we:w||jf,l.filter=ne(l.filter||(d.distr>=3&&d.log==10?Xf:d.distr==3&&d.log==2?ep:da)),l.font=
ra(l.font),l.labelFont=ra(l.labelFont),l._size=l.size(o,null,u,0),l._space=l._rotate=l._incrs=l._found=l._splits=l._values=null,l._size>0&&(yn[u]=!0,l._el=kt(Oc,
v))}}function mo(l,u,p,d){let[g,w,x,M]=p,E=u%2,$=0;return E==0&&(M||w)&&($=u==0&&!g||u==2&&!x?Fe(ji.size/3):0),E==1&&(g||x)&&($=u==1&&!w||u==3&&!M?Fe(Qi.size/2):
0),$}let Zl=o.padding=(e.padding||[mo,mo,mo,mo]).map(l=>ne(ae(l,mo))),Zt=o._padding=Zl.map((l,u)=>l(o,u,yn,0)),Ge,Ve=null,We=null,Ho=s==1?S[0].idxs:null,Ct=null,
ho=!1;function Xl(l,u){if(t=l??[],o.data=o._data=t,s==2){Ge=0;for(let p=1;p<S.length;p++)Ge+=t[p][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),Ct=t[0],Ge=
Ct.length;let p=t;if(K==2){p=t.slice();let d=p[0]=Array(Ge);for(let g=0;g<Ge;g++)d[g]=g}o._data=t=p}if(qn(!0),qe("setData"),K==2&&(Fn=!0),u!==!1){let p=P;p.auto(
o,ho)?xs():en(D,p.min,p.max),_n=_n||W.left>=0,yt=!0,Kn()}}o.setData=Xl;function xs(){ho=!0;let l,u;s==1&&(Ge>0?(Ve=Ho[0]=0,We=Ho[1]=Ge-1,l=t[0][Ve],u=t[0][We],K==
2?(l=Ve,u=We):l==u&&(K==3?[l,u]=ms(l,l,P.log,!1):K==4?[l,u]=Dl(l,l,P.log,!1):P.time?u=l+Fe(86400/L):[l,u]=fs(l,u,Rl,!0))):(Ve=Ho[0]=l=null,We=Ho[1]=u=null)),en(
D,l,u)}let Vo,Un,Ts,Ms,Cs,Es,Ps,As,Ls,rt;function er(l,u,p,d,g,w){l??=ki,p??=$l,d??="butt",g??=ki,w??="round",l!=Vo&&(y.strokeStyle=Vo=l),g!=Un&&(y.fillStyle=Un=
g),u!=Ts&&(y.lineWidth=Ts=u),w!=Cs&&(y.lineJoin=Cs=w),d!=Es&&(y.lineCap=Es=d),p!=Ms&&y.setLineDash(Ms=p)}function tr(l,u,p,d){u!=Un&&(y.fillStyle=Un=u),l!=Ps&&(y.
font=Ps=l),p!=As&&(y.textAlign=As=p),d!=Ls&&(y.textBaseline=Ls=d)}function Ds(l,u,p,d,g=0){if(d.length>0&&l.auto(o,ho)&&(u==null||u.min==null)){let w=ae(Ve,0),x=ae(
We,d.length-1),M=p.min==null?Zc(d,w,x,g,l.distr==3):[p.min,p.max];l.min=Rt(l.min,p.min=M[0]),l.max=st(l.max,p.max=M[1])}}let nr={min:null,max:null};function bu(){
for(let d in T){let g=T[d];F[d]==null&&(g.min==null||F[D]!=null&&g.auto(o,ho))&&(F[d]=nr)}for(let d in T){let g=T[d];F[d]==null&&g.from!=null&&F[g.from]!=null&&
(F[d]=nr)}F[D]!=null&&qn(!0);let l={};for(let d in F){let g=F[d];if(g!=null){let w=l[d]=ro(T[d],af);if(g.min!=null)Ne(w,g);else if(d!=D||s==2)if(Ge==0&&w.from==
null){let x=w.range(o,null,null,d);w.min=x[0],w.max=x[1]}else w.min=ye,w.max=-ye}}if(Ge>0){S.forEach((d,g)=>{if(s==1){let w=d.scale,x=F[w];if(x==null)return;let M=l[w];
if(g==0){let E=M.range(o,M.min,M.max,w);M.min=E[0],M.max=E[1],Ve=Dt(M.min,t[0]),We=Dt(M.max,t[0]),We-Ve>1&&(t[0][Ve]<M.min&&Ve++,t[0][We]>M.max&&We--),d.min=Ct[Ve],
d.max=Ct[We]}else d.show&&d.auto&&Ds(M,x,d,t[g],d.sorted);d.idxs[0]=Ve,d.idxs[1]=We}else if(g>0&&d.show&&d.auto){let[w,x]=d.facets,M=w.scale,E=x.scale,[$,O]=t[g],
H=l[M],Y=l[E];H!=null&&Ds(H,F[M],w,$,w.sorted),Y!=null&&Ds(Y,F[E],x,O,x.sorted),d.min=x.min,d.max=x.max}});for(let d in l){let g=l[d],w=F[d];if(g.from==null&&(w==
null||w.min==null)){let x=g.range(o,g.min==ye?null:g.min,g.max==-ye?null:g.max,d);g.min=x[0],g.max=x[1]}}}for(let d in l){let g=l[d];if(g.from!=null){let w=l[g.
from];if(w.min==null)g.min=g.max=null;else{let x=g.range(o,w.min,w.max,d);g.min=x[0],g.max=x[1]}}}let u={},p=!1;for(let d in l){let g=l[d],w=T[d];if(w.min!=g.min||
w.max!=g.max){w.min=g.min,w.max=g.max;let x=w.distr;w._min=x==3?Yt(w.min):x==4?hl(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?Yt(w.max):x==4?hl(w.max,w.
asinh):x==100?w.fwd(w.max):w.max,u[d]=p=!0}}if(p){S.forEach((d,g)=>{s==2?g>0&&u.y&&(d._paths=null):u[d.scale]&&(d._paths=null)});for(let d in u)Fn=!0,qe("setSca\
le",d);Xe&&W.left>=0&&(_n=yt=!0)}for(let d in F)F[d]=null}function Su(l){let u=kl(Ve-1,0,Ge-1),p=kl(We+1,0,Ge-1);for(;l[u]==null&&u>0;)u--;for(;l[p]==null&&p<Ge-
1;)p++;return[u,p]}function ku(){if(Ge>0){let l=S.some(u=>u._focus)&&rt!=Ot.alpha;l&&(y.globalAlpha=rt=Ot.alpha),S.forEach((u,p)=>{if(p>0&&u.show&&(or(p,!1),or(
p,!0),u._paths==null)){let d=rt;rt!=u.alpha&&(y.globalAlpha=rt=u.alpha);let g=s==2?[0,t[p][0].length-1]:Su(t[p]);u._paths=u.paths(o,p,g[0],g[1]),rt!=d&&(y.globalAlpha=
rt=d)}}),S.forEach((u,p)=>{if(p>0&&u.show){let d=rt;rt!=u.alpha&&(y.globalAlpha=rt=u.alpha),u._paths!=null&&sr(p,!1);{let g=u._paths!=null?u._paths.gaps:null,w=u.
points.show(o,p,Ve,We,g),x=u.points.filter(o,p,w,g);(w||x)&&(u.points._paths=u.points.paths(o,p,Ve,We,x),sr(p,!0))}rt!=d&&(y.globalAlpha=rt=d),qe("drawSeries",p)}}),
l&&(y.globalAlpha=rt=1)}}function or(l,u){let p=u?S[l].points:S[l];p._stroke=p.stroke(o,l),p._fill=p.fill(o,l)}function sr(l,u){let p=u?S[l].points:S[l],{stroke:d,
fill:g,clip:w,flags:x,_stroke:M=p._stroke,_fill:E=p._fill,_width:$=p.width}=p._paths;$=ve($*fe,3);let O=null,H=$%2/2;u&&E==null&&(E=$>0?"#fff":M);let Y=p.pxAlign==
1&&H>0;if(Y&&y.translate(H,H),!u){let ue=ut-$/2,re=gt-$/2,te=lt+$,B=Mt+$;O=new Path2D,O.rect(ue,re,te,B)}u?Rs(M,$,p.dash,p.cap,E,d,g,x,w):xu(l,M,$,p.dash,p.cap,
E,d,g,x,O,w),Y&&y.translate(-H,-H)}function xu(l,u,p,d,g,w,x,M,E,$,O){let H=!1;E!=0&&G.forEach((Y,ue)=>{if(Y.series[0]==l){let re=S[Y.series[1]],te=t[Y.series[1]],
B=(re._paths||Ro).band;cn(B)&&(B=Y.dir==1?B[0]:B[1]);let z,xe=null;re.show&&B&&ef(te,Ve,We)?(xe=Y.fill(o,ue)||w,z=re._paths.clip):B=null,Rs(u,p,d,g,xe,x,M,E,$,O,
z,B),H=!0}}),H||Rs(u,p,d,g,w,x,M,E,$,O)}let lr=io|Ml;function Rs(l,u,p,d,g,w,x,M,E,$,O,H){er(l,u,p,d,g),(E||$||H)&&(y.save(),E&&y.clip(E),$&&y.clip($)),H?(M&lr)==
lr?(y.clip(H),O&&y.clip(O),zo(g,x),Wo(l,w,u)):M&Ml?(zo(g,x),y.clip(H),Wo(l,w,u)):M&io&&(y.save(),y.clip(H),O&&y.clip(O),zo(g,x),y.restore(),Wo(l,w,u)):(zo(g,x),
Wo(l,w,u)),(E||$||H)&&y.restore()}function Wo(l,u,p){p>0&&(u instanceof Map?u.forEach((d,g)=>{y.strokeStyle=Vo=g,y.stroke(d)}):u!=null&&l&&y.stroke(u))}function zo(l,u){
u instanceof Map?u.forEach((p,d)=>{y.fillStyle=Un=d,y.fill(p)}):u!=null&&l&&y.fill(u)}function Tu(l,u,p,d){let g=A[l],w;if(d<=0)w=[0,0];else{let x=g._space=g.space(
o,l,u,p,d),M=g._incrs=g.incrs(o,l,u,p,d,x);w=Sp(u,p,M,d,x)}return g._found=w}function Ns(l,u,p,d,g,w,x,M,E,$){let O=x%2/2;k==1&&y.translate(O,O),er(M,x,E,$,M),y.
beginPath();let H,Y,ue,re,te=g+(d==0||d==3?-w:w);p==0?(Y=g,re=te):(H=g,ue=te);for(let B=0;B<l.length;B++)u[B]!=null&&(p==0?H=ue=l[B]:Y=re=l[B],y.moveTo(H,Y),y.lineTo(
ue,re));y.stroke(),k==1&&y.translate(-O,-O)}function Mu(l){let u=!0;return A.forEach((p,d)=>{if(!p.show)return;let g=T[p.scale];if(g.min==null){p._show&&(u=!1,p.
_show=!1,qn(!1));return}else p._show||(u=!1,p._show=!0,qn(!1));let w=p.side,x=w%2,{min:M,max:E}=g,[$,O]=Tu(d,M,E,x==0?Z:I);if(O==0)return;let H=g.distr==2,Y=p._splits=
p.splits(o,d,M,E,$,O,H),ue=g.distr==2?Y.map(z=>Ct[z]):Y,re=g.distr==2?Ct[Y[1]]-Ct[Y[0]]:$,te=p._values=p.values(o,p.filter(o,ue,d,O,re),d,O,re);p._rotate=w==2?p.
rotate(o,te,d,O):0;let B=p._size;p._size=xt(p.size(o,te,d,l)),B!=null&&p._size!=B&&(u=!1)}),u}function Cu(l){let u=!0;return Zl.forEach((p,d)=>{let g=p(o,d,yn,l);
g!=Zt[d]&&(u=!1),Zt[d]=g}),u}function Eu(){for(let l=0;l<A.length;l++){let u=A[l];if(!u.show||!u._show)continue;let p=u.side,d=p%2,g,w,x=u.stroke(o,l),M=p==0||p==
3?-1:1,[E,$]=u._found;if(u.label!=null){let nt=u.labelGap*M,pt=Fe((u._lpos+nt)*fe);tr(u.labelFont[0],x,"center",p==2?"top":Si),y.save(),d==1?(g=w=0,y.translate(
pt,Fe(gt+Mt/2)),y.rotate((p==3?-us:us)/2)):(g=Fe(ut+lt/2),w=pt);let bn=fa(u.label)?u.label(o,l,E,$):u.label;y.fillText(bn,g,w),y.restore()}if($==0)continue;let O=T[u.
scale],H=d==0?lt:Mt,Y=d==0?ut:gt,ue=u._splits,re=O.distr==2?ue.map(nt=>Ct[nt]):ue,te=O.distr==2?Ct[ue[1]]-Ct[ue[0]]:E,B=u.ticks,z=u.border,xe=B.show?B.size:0,Ae=Fe(
xe*fe),Ke=Fe((u.alignTo==2?u._size-xe-u.gap:u.gap)*fe),_e=u._rotate*-us/180,Le=C(u._pos*fe),ct=(Ae+Ke)*M,tt=Le+ct;w=d==0?tt:0,g=d==1?tt:0;let wt=u.font[0],Et=u.
align==1?to:u.align==2?pl:_e>0?to:_e<0?pl:d==0?"center":p==3?pl:to,Ht=_e||d==1?"middle":p==2?"top":Si;tr(wt,x,Et,Ht);let ft=u.font[1]*u.lineGap,bt=ue.map(nt=>C(
c(nt,O,H,Y))),Pt=u._values;for(let nt=0;nt<Pt.length;nt++){let pt=Pt[nt];if(pt!=null){d==0?g=bt[nt]:w=bt[nt],pt=""+pt;let bn=pt.indexOf(`
`)==-1?[pt]:pt.split(/\n/gm);for(let ot=0;ot<bn.length;ot++){let xr=bn[ot];_e?(y.save(),y.translate(g,w+ot*ft),y.rotate(_e),y.fillText(xr,0,0),y.restore()):y.fillText(
xr,g,w+ot*ft)}}}B.show&&Ns(bt,B.filter(o,re,l,$,te),d,p,Le,Ae,ve(B.width*fe,3),B.stroke(o,l),B.dash,B.cap);let Vt=u.grid;Vt.show&&Ns(bt,Vt.filter(o,re,l,$,te),d,
d==0?2:1,d==0?gt:ut,d==0?Mt:lt,ve(Vt.width*fe,3),Vt.stroke(o,l),Vt.dash,Vt.cap),z.show&&Ns([Le],[1],d==0?1:0,d==0?1:2,d==1?gt:ut,d==1?Mt:lt,ve(z.width*fe,3),z.stroke(
o,l),z.dash,z.cap)}qe("drawAxes")}function qn(l){S.forEach((u,p)=>{p>0&&(u._paths=null,l&&(s==1?(u.min=null,u.max=null):u.facets.forEach(d=>{d.min=null,d.max=null})))})}
let Uo=!1,$s=!1,_o=[];function Pu(){$s=!1;for(let l=0;l<_o.length;l++)qe(..._o[l]);_o.length=0}function Kn(){Uo||(hf(rr),Uo=!0)}function Au(l,u=!1){Uo=!0,$s=u,l(
o),rr(),u&&_o.length>0&&queueMicrotask(Pu)}o.batch=Au;function rr(){if(Ss&&(bu(),Ss=!1),Fn&&(mu(),Fn=!1),Io){if(Me(_,to,be),Me(_,"top",Ie),Me(_,Po,Z),Me(_,Ao,I),
Me(b,to,be),Me(b,"top",Ie),Me(b,Po,Z),Me(b,Ao,I),Me(v,Po,Bt),Me(v,Ao,dn),h.width=Fe(Bt*fe),h.height=Fe(dn*fe),A.forEach(({_el:l,_show:u,_size:p,_pos:d,side:g})=>{
if(l!=null)if(u){let w=g===3||g===0?p:0,x=g%2==1;Me(l,x?"left":"top",d-w),Me(l,x?"width":"height",p),Me(l,x?"top":"left",x?Ie:be),Me(l,x?"height":"width",x?I:Z),
bl(l,An)}else dt(l,An)}),Vo=Un=Ts=Cs=Es=Ps=As=Ls=Ms=null,rt=1,vo(!0),be!=In||Ie!=mn||Z!=$t||I!=hn){qn(!1);let l=Z/$t,u=I/hn;if(Xe&&!_n&&W.left>=0){W.left*=l,W.top*=
u,Bn&&Ut(Bn,Fe(W.left),0,Z,I),Gn&&Ut(Gn,0,Fe(W.top),Z,I);for(let p=0;p<vt.length;p++){let d=vt[p];d!=null&&(Wn[p]*=l,zn[p]*=u,Ut(d,xt(Wn[p]),xt(zn[p]),Z,I))}}if(ke.
show&&!Fo&&ke.left>=0&&ke.width>0){ke.left*=l,ke.width*=l,ke.top*=u,ke.height*=u;for(let p in Ws)Me(Jn,p,ke[p])}In=be,mn=Ie,$t=Z,hn=I}qe("setSize"),Io=!1}Bt>0&&
dn>0&&(y.clearRect(0,0,h.width,h.height),qe("drawClear"),q.forEach(l=>l()),qe("draw")),ke.show&&Fo&&(qo(ke),Fo=!1),Xe&&_n&&(wn(null,!0,!1),_n=!1),X.show&&X.live&&
yt&&(Hs(),yt=!1),f||(f=!0,o.status=1,qe("ready")),ho=!1,Uo=!1}o.redraw=(l,u)=>{Fn=u||!1,l!==!1?en(D,P.min,P.max):Kn()};function Os(l,u){let p=T[l];if(p.from==null){
if(Ge==0){let d=p.range(o,u.min,u.max,l);u.min=d[0],u.max=d[1]}if(u.min>u.max){let d=u.min;u.min=u.max,u.max=d}if(Ge>1&&u.min!=null&&u.max!=null&&u.max-u.min<1e-16)
return;l==D&&p.distr==2&&Ge>0&&(u.min=Dt(u.min,t[0]),u.max=Dt(u.max,t[0]),u.min==u.max&&u.max++),F[l]=u,Ss=!0,Kn()}}o.setScale=Os;let Is,Fs,Bn,Gn,ir,ar,jn,Yn,ur,
cr,Se,Ee,Xt=!1,je=W.drag,ze=je.x,Ue=je.y;Xe&&(W.x&&(Is=kt(Fc,b)),W.y&&(Fs=kt(Hc,b)),P.ori==0?(Bn=Is,Gn=Fs):(Bn=Fs,Gn=Is),Se=W.left,Ee=W.top);let ke=o.select=Ne(
{show:!0,over:!0,left:0,width:0,top:0,height:0},e.select),Jn=ke.show?kt(Ic,ke.over?b:_):null;function qo(l,u){if(ke.show){for(let p in l)ke[p]=l[p],p in Ws&&Me(
Jn,p,l[p]);u!==!1&&qe("setSelect")}}o.setSelect=qo;function Lu(l){if(S[l].show)Oe&&bl(Pe[l],An);else if(Oe&&dt(Pe[l],An),Xe){let p=Vn?vt[0]:vt[l];p!=null&&Ut(p,
-10,-10,Z,I)}}function en(l,u,p){Os(l,{min:u,max:p})}function It(l,u,p,d){u.focus!=null&&Ou(l),u.show!=null&&S.forEach((g,w)=>{w>0&&(l==w||l==null)&&(g.show=u.show,
Lu(w),s==2?(en(g.facets[0].scale,null,null),en(g.facets[1].scale,null,null)):en(g.scale,null,null),Kn())}),p!==!1&&qe("setSeries",l,u),d&&wo("setSeries",o,l,u)}
o.setSeries=It;function Du(l,u){Ne(G[l],u)}function Ru(l,u){l.fill=ne(l.fill||null),l.dir=ae(l.dir,-1),u=u??G.length,G.splice(u,0,l)}function Nu(l){l==null?G.length=
0:G.splice(l,1)}o.addBand=Ru,o.setBand=Du,o.delBand=Nu;function $u(l,u){S[l].alpha=u,Xe&&vt[l]!=null&&(vt[l].style.opacity=u),Oe&&Pe[l]&&(Pe[l].style.opacity=u)}
let Gt,tn,vn,Qn={focus:!0};function Ou(l){if(l!=vn){let u=l==null,p=Ot.alpha!=1;S.forEach((d,g)=>{if(s==1||g>0){let w=u||g==0||g==l;d._focus=u?null:w,p&&$u(g,w?
1:Ot.alpha)}}),vn=l,p&&Kn()}}Oe&&Hn&&et(Mi,pe,l=>{W._lock||(gn(l),vn!=null&&It(null,Qn,!0,Re.setSeries))});function Ft(l,u,p){let d=T[u];p&&(l=l/fe-(d.ori==1?Ie:
be));let g=Z;d.ori==1&&(g=I,l=g-l),d.dir==-1&&(l=g-l);let w=d._min,x=d._max,M=l/g,E=w+(x-w)*M,$=d.distr;return $==3?so(10,E):$==4?nf(E,d.asinh):$==100?d.bwd(E):
E}function Iu(l,u){let p=Ft(l,D,u);return Dt(p,t[0],Ve,We)}o.valToIdx=l=>Dt(l,t[0]),o.posToIdx=Iu,o.posToVal=Ft,o.valToPos=(l,u,p)=>T[u].ori==0?r(l,T[u],p?lt:Z,
p?ut:0):a(l,T[u],p?Mt:I,p?gt:0),o.setCursor=(l,u,p)=>{Se=l.left,Ee=l.top,wn(null,u,p)};function fr(l,u){Me(Jn,to,ke.left=l),Me(Jn,Po,ke.width=u)}function pr(l,u){
Me(Jn,"top",ke.top=l),Me(Jn,Ao,ke.height=u)}let go=P.ori==0?fr:pr,yo=P.ori==1?fr:pr;function Fu(){if(Oe&&X.live)for(let l=s==2?1:0;l<S.length;l++){if(l==0&&_t)continue;
let u=X.values[l],p=0;for(let d in u)Nt[l][p++].firstChild.nodeValue=u[d]}}function Hs(l,u){if(l!=null&&(l.idxs?l.idxs.forEach((p,d)=>{he[d]=p}):rf(l.idx)||he.fill(
l.idx),X.idx=he[0]),Oe&&X.live){for(let p=0;p<S.length;p++)(p>0||s==1&&!_t)&&Hu(p,he[p]);Fu()}yt=!1,u!==!1&&qe("setLegend")}o.setLegend=Hs;function Hu(l,u){let p=S[l],
d=l==0&&K==2?Ct:t[l],g;_t?g=p.values(o,l,u)??Qt:(g=p.value(o,u==null?null:d[u],l,u),g=g==null?Qt:{_:g}),X.values[l]=g}function wn(l,u,p){ur=Se,cr=Ee,[Se,Ee]=W.move(
o,Se,Ee),W.left=Se,W.top=Ee,Xe&&(Bn&&Ut(Bn,Fe(Se),0,Z,I),Gn&&Ut(Gn,0,Fe(Ee),Z,I));let d,g=Ve>We;Gt=ye,tn=null;let w=P.ori==0?Z:I,x=P.ori==1?Z:I;if(Se<0||Ge==0||
g){d=W.idx=null;for(let M=0;M<S.length;M++){let E=vt[M];E!=null&&Ut(E,-10,-10,Z,I)}Hn&&It(null,Qn,!0,l==null&&Re.setSeries),X.live&&(he.fill(d),yt=!0)}else{let M,
E,$;s==1&&(M=P.ori==0?Se:Ee,E=Ft(M,D),d=W.idx=Dt(E,t[0],Ve,We),$=N(t[0][d],P,w,0));let O=-10,H=-10,Y=0,ue=0,re=!0,te="",B="";for(let z=s==2?1:0;z<S.length;z++){
let xe=S[z],Ae=he[z],Ke=Ae==null?null:s==1?t[z][Ae]:t[z][1][Ae],_e=W.dataIdx(o,z,d,E),Le=_e==null?null:s==1?t[z][_e]:t[z][1][_e];if(yt=yt||Le!=Ke||_e!=Ae,he[z]=
_e,z>0&&xe.show){let ct=_e==null?-10:_e==d?$:N(s==1?t[0][_e]:t[z][0][_e],P,w,0),tt=Le==null?-10:R(Le,s==1?T[xe.scale]:T[xe.facets[1].scale],x,0);if(Hn&&Le!=null){
let wt=P.ori==1?Se:Ee,Et=He(Ot.dist(o,z,_e,tt,wt));if(Et<Gt){let Ht=Ot.bias;if(Ht!=0){let ft=Ft(wt,xe.scale),bt=Le>=0?1:-1,Pt=ft>=0?1:-1;Pt==bt&&(Pt==1?Ht==1?Le>=
ft:Le<=ft:Ht==1?Le<=ft:Le>=ft)&&(Gt=Et,tn=z)}else Gt=Et,tn=z}}if(yt||Vn){let wt,Et;P.ori==0?(wt=ct,Et=tt):(wt=tt,Et=ct);let Ht,ft,bt,Pt,Vt,nt,pt=!0,bn=Je.bbox;if(bn!=
null){pt=!1;let ot=bn(o,z);bt=ot.left,Pt=ot.top,Ht=ot.width,ft=ot.height}else bt=wt,Pt=Et,Ht=ft=Je.size(o,z);if(nt=Je.fill(o,z),Vt=Je.stroke(o,z),Vn)z==tn&&Gt<=
Ot.prox&&(O=bt,H=Pt,Y=Ht,ue=ft,re=pt,te=nt,B=Vt);else{let ot=vt[z];ot!=null&&(Wn[z]=bt,zn[z]=Pt,Ri(ot,Ht,ft,pt),Li(ot,nt,Vt),Ut(ot,xt(bt),xt(Pt),Z,I))}}}}if(Vn){
let z=Ot.prox,xe=vn==null?Gt<=z:Gt>z||tn!=vn;if(yt||xe){let Ae=vt[0];Ae!=null&&(Wn[0]=O,zn[0]=H,Ri(Ae,Y,ue,re),Li(Ae,te,B),Ut(Ae,xt(O),xt(H),Z,I))}}}if(ke.show&&
Xt)if(l!=null){let[M,E]=Re.scales,[$,O]=Re.match,[H,Y]=l.cursor.sync.scales,ue=l.cursor.drag;if(ze=ue._x,Ue=ue._y,ze||Ue){let{left:re,top:te,width:B,height:z}=l.
select,xe=l.scales[H].ori,Ae=l.posToVal,Ke,_e,Le,ct,tt,wt=M!=null&&$(M,H),Et=E!=null&&O(E,Y);wt&&ze?(xe==0?(Ke=re,_e=B):(Ke=te,_e=z),Le=T[M],ct=N(Ae(Ke,H),Le,w,
0),tt=N(Ae(Ke+_e,H),Le,w,0),go(Rt(ct,tt),He(tt-ct))):go(0,w),Et&&Ue?(xe==1?(Ke=re,_e=B):(Ke=te,_e=z),Le=T[E],ct=R(Ae(Ke,Y),Le,x,0),tt=R(Ae(Ke+_e,Y),Le,x,0),yo(Rt(
ct,tt),He(tt-ct))):yo(0,x)}else zs()}else{let M=He(ur-ir),E=He(cr-ar);if(P.ori==1){let Y=M;M=E,E=Y}ze=je.x&&M>=je.dist,Ue=je.y&&E>=je.dist;let $=je.uni;$!=null?
ze&&Ue&&(ze=M>=$,Ue=E>=$,!ze&&!Ue&&(E>M?Ue=!0:ze=!0)):je.x&&je.y&&(ze||Ue)&&(ze=Ue=!0);let O,H;ze&&(P.ori==0?(O=jn,H=Se):(O=Yn,H=Ee),go(Rt(O,H),He(H-O)),Ue||yo(
0,x)),Ue&&(P.ori==1?(O=jn,H=Se):(O=Yn,H=Ee),yo(Rt(O,H),He(H-O)),ze||go(0,w)),!ze&&!Ue&&(go(0,0),yo(0,0))}if(je._x=ze,je._y=Ue,l==null){if(p){if(kr!=null){let[M,
E]=Re.scales;Re.values[0]=M!=null?Ft(P.ori==0?Se:Ee,M):null,Re.values[1]=E!=null?Ft(P.ori==1?Se:Ee,E):null}wo(dl,o,Se,Ee,Z,I,d)}if(Hn){let M=p&&Re.setSeries,E=Ot.
prox;vn==null?Gt<=E&&It(tn,Qn,!0,M):Gt>E?It(null,Qn,!0,M):tn!=vn&&It(tn,Qn,!0,M)}}yt&&(X.idx=d,Hs()),u!==!1&&qe("setCursor")}let nn=null;Object.defineProperty(o,
"rect",{get(){return nn==null&&vo(!1),nn}});function vo(l=!1){l?nn=null:(nn=b.getBoundingClientRect(),qe("syncRect",nn))}function dr(l,u,p,d,g,w,x){W._lock||Xt&&
l!=null&&l.movementX==0&&l.movementY==0||(Vs(l,u,p,d,g,w,x,!1,l!=null),l!=null?wn(null,!0,!0):wn(u,!0,!1))}function Vs(l,u,p,d,g,w,x,M,E){if(nn==null&&vo(!1),gn(
l),l!=null)p=l.clientX-nn.left,d=l.clientY-nn.top;else{if(p<0||d<0){Se=-10,Ee=-10;return}let[$,O]=Re.scales,H=u.cursor.sync,[Y,ue]=H.values,[re,te]=H.scales,[B,
z]=Re.match,xe=u.axes[0].side%2==1,Ae=P.ori==0?Z:I,Ke=P.ori==1?Z:I,_e=xe?w:g,Le=xe?g:w,ct=xe?d:p,tt=xe?p:d;if(re!=null?p=B($,re)?c(Y,T[$],Ae,0):-10:p=Ae*(ct/_e),
te!=null?d=z(O,te)?c(ue,T[O],Ke,0):-10:d=Ke*(tt/Le),P.ori==1){let wt=p;p=d,d=wt}}E&&(u==null||u.cursor.event.type==dl)&&((p<=1||p>=Z-1)&&(p=En(p,Z)),(d<=1||d>=I-
1)&&(d=En(d,I))),M?(ir=p,ar=d,[jn,Yn]=W.move(o,p,d)):(Se=p,Ee=d)}let Ws={width:0,height:0,left:0,top:0};function zs(){qo(Ws,!1)}let mr,hr,_r,gr;function yr(l,u,p,d,g,w,x){
Xt=!0,ze=Ue=je._x=je._y=!1,Vs(l,u,p,d,g,w,x,!0,!1),l!=null&&(et(ml,vl,vr,!1),wo(xi,o,jn,Yn,Z,I,null));let{left:M,top:E,width:$,height:O}=ke;mr=M,hr=E,_r=$,gr=O}
function vr(l,u,p,d,g,w,x){Xt=je._x=je._y=!1,Vs(l,u,p,d,g,w,x,!1,!0);let{left:M,top:E,width:$,height:O}=ke,H=$>0||O>0,Y=mr!=M||hr!=E||_r!=$||gr!=O;if(H&&Y&&qo(ke),
je.setScale&&H&&Y){let ue=M,re=$,te=E,B=O;if(P.ori==1&&(ue=E,re=O,te=M,B=$),ze&&en(D,Ft(ue,D),Ft(ue+re,D)),Ue)for(let z in T){let xe=T[z];z!=D&&xe.from==null&&xe.
min!=ye&&en(z,Ft(te+B,z),Ft(te,z))}zs()}else W.lock&&(W._lock=!W._lock,wn(u,!0,l!=null));l!=null&&(On(ml,vl),wo(ml,o,Se,Ee,Z,I,null))}function Vu(l,u,p,d,g,w,x){
if(W._lock)return;gn(l);let M=Xt;if(Xt){let E=!0,$=!0,O=10,H,Y;P.ori==0?(H=ze,Y=Ue):(H=Ue,Y=ze),H&&Y&&(E=Se<=O||Se>=Z-O,$=Ee<=O||Ee>=I-O),H&&E&&(Se=Se<jn?0:Z),Y&&
$&&(Ee=Ee<Yn?0:I),wn(null,!0,!0),Xt=!1}Se=-10,Ee=-10,he.fill(null),wn(null,!0,!0),M&&(Xt=M)}function wr(l,u,p,d,g,w,x){W._lock||(gn(l),xs(),zs(),l!=null&&wo(Ci,
o,Se,Ee,Z,I,null))}function br(){A.forEach(kp),ks(o.width,o.height,!0)}Ln(cs,oo,br);let Zn={};Zn.mousedown=yr,Zn.mousemove=dr,Zn.mouseup=vr,Zn.dblclick=wr,Zn.setSeries=
(l,u,p,d)=>{let g=Re.match[2];p=g(o,u,p),p!=-1&&It(p,d,!0,!1)},Xe&&(et(xi,b,yr),et(dl,b,dr),et(Ti,b,l=>{gn(l),vo(!1)}),et(Mi,b,Vu),et(Ci,b,wr),Cl.add(o),o.syncRect=
vo);let Ko=o.hooks=e.hooks||{};function qe(l,u,p){$s?_o.push([l,u,p]):l in Ko&&Ko[l].forEach(d=>{d.call(null,o,u,p)})}(e.plugins||[]).forEach(l=>{for(let u in l.
hooks)Ko[u]=(Ko[u]||[]).concat(l.hooks[u])});let Sr=(l,u,p)=>p,Re=Ne({key:null,setSeries:!1,filters:{pub:Fi,sub:Fi},scales:[D,S[1]?S[1].scale:null],match:[Hi,Hi,
Sr],values:[null,null]},W.sync);Re.match.length==2&&Re.match.push(Sr),W.sync=Re;let kr=Re.key,Us=$a(kr);function wo(l,u,p,d,g,w,x){Re.filters.pub(l,u,p,d,g,w,x)&&
Us.pub(l,u,p,d,g,w,x)}Us.sub(o);function Wu(l,u,p,d,g,w,x){Re.filters.sub(l,u,p,d,g,w,x)&&Zn[l](null,u,p,d,g,w,x)}o.pub=Wu;function zu(){Us.unsub(o),Cl.delete(o),
pn.clear(),Sl(cs,oo,br),m.remove(),pe?.remove(),qe("destroy")}o.destroy=zu;function qs(){qe("init",e,t),Xl(t||e.data,!1),F[D]?Os(D,F[D]):xs(),Fo=ke.show&&(ke.width>
0||ke.height>0),_n=yt=!0,ks(e.width,e.height)}return S.forEach(Ql),A.forEach(wu),n?n instanceof HTMLElement?(n.appendChild(m),qs()):n(o,qs):qs(),o}Ye.assign=Ne;
Ye.fmtNum=Nl;Ye.rangeNum=fs;Ye.rangeLog=ms;Ye.rangeAsinh=Dl;Ye.orient=Rn;Ye.pxRatio=fe;Ye.join=mf;Ye.fmtDate=Ol,Ye.tzDate=Tf;Ye.sync=$a;{Ye.addGap=ip,Ye.clipGaps=
gs;let e=Ye.paths={points:Wa};e.linear=Ua,e.stepped=cp,e.bars=fp,e.spline=dp}var xp=150,Tp=60,Mp=[1,2,5].flatMap(e=>Array.from({length:10},(t,n)=>e*10**n)).sort((e,t)=>e-t);function Ga({title:e,times:t,nodes:n,values:o,format:s,max:r,whole:a}){
let{ref:c,width:f}=eo(),m=Cn("(prefers-color-scheme: dark)"),h=Qe(void 0),y=n.map((_,b)=>{let k=o[b].at(-1);return`${ee(_)} ${k==null?"unknown":s(k)}`}),v=Mn(1e3*
((t.at(-1)??0)-(t[0]??0)));return me(()=>{if(f===0)return;let _=getComputedStyle(c.current),b=L=>_.getPropertyValue(L),k={stroke:b("--quiet"),font:`11px ${_.fontFamily}`,
grid:{stroke:b("--line"),width:1},ticks:{show:!1}},C={width:f,height:xp,legend:{show:!1},cursor:{y:!1,points:{size:5}},scales:{x:{range:(L,S,A)=>[Math.min(S,A-Tp),
A]},y:{range:(L,S,A)=>[0,r??Math.max(a?4:0,A*1.15)]}},series:[{},...n.map((L,S)=>({stroke:b(`--series-${S%8}`),width:1.5,points:{show:!1}}))],axes:[{...k,size:24,
space:70,values:(L,S)=>S.map(Cp)},{...k,size:58,space:36,values:(L,S)=>S.map(s),...a&&{incrs:Mp}}]};return h.current=new Ye(C,[t,...o],c.current),()=>h.current?.
destroy()},[f,m,n.join()]),me(()=>h.current?.setData([t,...o]),[t[0],t.at(-1)]),i("figure",{class:"chart",children:[i("figcaption",{children:e}),i("div",{ref:c,
class:"plot",role:"img","aria-label":`${e} in the last ${v}; now ${y.join(", ")}`})]})}function Cp(e){return new Date(e*1e3).toLocaleTimeString("en-GB",{hour:"2\
-digit",minute:"2-digit",second:"2-digit"})}var qt=e=>se(Math.round(e)),Ul=e=>e>=1e3?`${(e/1e3).toFixed(1)} s`:`${se(Number(e.toPrecision(2)))} ms`,Ep=[{title:"Requests a second",key:"requests",needs:"req\
uests",format:qt,whole:!0},{title:"Failed requests a second (5xx)",key:"requestErrors",needs:"requests",format:qt,whole:!0},{title:"Mean time of a request",key:"\
requestsMillis",needs:"requests",format:Ul},{title:"Commits a second",key:"commits",needs:"commits",format:qt,whole:!0},{title:"Mean time of a commit",key:"comm\
itsMillis",needs:"commits",format:Ul},{title:"Writes that wait for the database",key:"storeQueue",needs:"commits",format:qt,whole:!0},{title:"Calls a second",key:"\
calls",needs:"calls",format:qt,whole:!0},{title:"Failed calls a second",key:"callErrors",needs:"calls",format:qt,whole:!0},{title:"Mean time of a call",key:"cal\
lsMillis",needs:"calls",format:Ul},{title:"Receivers with late timers",key:"lateTimers",needs:"lateTimers",format:qt,whole:!0},{title:"Dead timers",key:"deadTim\
ers",needs:"deadTimers",format:qt,whole:!0},{title:"Processor",key:"cpu",format:xo,max:1},{title:"Heap",key:"heap",format:Wt},{title:"Processes",key:"processes",
format:qt,whole:!0},{title:"Messages a second to other nodes",key:"messages",format:qt,whole:!0}];function ja(){let{history:e}=oe,t=[...new Set(e.flatMap(r=>[...r.
nodes.keys()]))].sort(),n=e.map(r=>r.time),o=(r,a)=>e.map(({nodes:c})=>c.get(r)?.[a]??null),s=r=>e.some(a=>[...a.nodes.values()].some(c=>r in c));return i("sect\
ion",{class:"card",children:[i("h2",{children:"Traffic and load"}),i("ul",{class:"legend","aria-hidden":"true",children:t.map((r,a)=>i("li",{class:`series-${a%8}`,
children:ee(r)},r))}),i("div",{class:"charts",children:Ep.filter(({needs:r})=>!r||s(r)).map(({title:r,key:a,needs:c,...f})=>i(Ga,{title:r,times:n,nodes:t,...f,values:t.
map(m=>o(m,a))},r))})]})}var Pp=8;function Ya({cluster:e}){let t=e.nodes.filter(n=>n.state!=="left");return i("section",{class:"card",children:[i("h2",{children:"Who sees whom"}),i("p",
{class:"quiet",children:"Each row tells what one node sees, and how much it sends there. A lost node cannot be asked."}),i("div",{class:"wide",tabIndex:0,role:"\
region","aria-label":"Who sees whom",children:i("table",{class:t.length>Pp?"links many":"links",children:[i("thead",{children:i("tr",{children:[i("td",{}),t.map(
n=>i("th",{scope:"col",title:n.name,children:ee(n.name)},n.name))]})}),i("tbody",{children:t.map(n=>i("tr",{children:[i("th",{scope:"row",title:n.name,children:ee(
n.name)}),t.map(o=>i(Ap,{from:n,to:o},o.name))]},n.name))})]})})]})}function Ap({from:e,to:t}){if(e===t)return i("td",{class:"self",children:"·"});let n=Mo(e,t);
if(n===void 0)return i("td",{class:"unknown",children:"?"});if(!n)return i("td",{class:"blind",children:"✕ no"});let o=e.links?.find(a=>a.peer===t.name),s=li(
oe.recent[0],oe.cluster,e.name,t.name),r=o?.queuedBytes??0;return i("td",{class:"seen",title:o&&`${se(o.waiting)} senders wait, ${Wt(r)} queued`,children:["✓ ",
s!==void 0&&i("span",{class:"rate",children:`${Wt(s)}/s`}),r>1e6&&i("span",{class:"warn",children:[" ",Wt(r)," queued"]})]})}function Za(){let{cluster:e}=zt();return e?i(ge,{children:[i("ul",{class:"nodes","aria-label":"Nodes",children:e.nodes.map(t=>i(Dp,{node:t},t.name))}),i(ja,{}),
i("div",{class:"pair",children:[i(Ya,{cluster:e}),i("div",{children:[i(Np,{supervisors:e.supervisors??[]}),i($p,{problems:e.discovery??[]})]})]})]}):i("p",{class:"\
quiet",children:"Waiting for the first answer…"})}function Lp(e,t){return e.state==="missing"?["lost","Missing"]:e.state!=="up"?[e.state,`${e.state==="lost"?"\
Lost":"Left"}${t?` ${t} ago`:""}`]:e.silent?["up unready","No report"]:e.ready===!1?["up unready","Not ready"]:e.drained?["up drained","Drained"]:["up",`Up${t?`\
 for ${t}`:""}`]}function Dp({node:e}){let t=e.since&&Mn(oe.now()-Date.parse(e.since)),n=e.links?.reduce((f,m)=>f+m.queuedBytes,0)??0,o=e.clockSkewMillis,s=Object.
entries(e.labels??{}).map(([f,m])=>`${f} ${m}`),[r,a]=Lp(e,t),c=e.problems?.filter(f=>f.severity==="critical")??[];return i("li",{class:`card node ${r}`,"data-n\
ode":e.name,children:[i("header",{children:[i("h2",{title:e.name,children:ee(e.name)}),i("span",{class:`state ${r}`,children:a})]}),i("p",{class:"quiet",children:[
e.name,e.voter&&"voter",e.version,...s].filter(Boolean).join(" · ")}),e.state!=="up"&&i(Rp,{node:e}),e.state==="up"&&i(ge,{children:[e.silent&&i("p",{class:"pr\
oblem",children:"It did not answer in time: some numbers are missing."}),c.length>0&&i("p",{class:"problem",children:["Failing: ",c.map(f=>f.check).join(", ")]}),
c.length===0&&e.problem&&i("p",{class:"problem",children:e.problem}),i(Ja,{name:"Processor",share:e.cpu,text:e.cpu===void 0?"–":xo(e.cpu)}),i(Ja,{name:"Heap",
share:e.heapUsed&&e.heapMax&&e.heapUsed/e.heapMax,text:e.heapUsed===void 0?"–":`${Wt(e.heapUsed)}${e.heapMax?` of ${Wt(e.heapMax)}`:""}`})]}),e.state==="up"&&
i(ge,{children:[i("dl",{class:"facts",children:[i("div",{children:[i("dt",{children:"Children"}),i("dd",{children:i("a",{href:jt("children",{node:e.name}),children:se(
oe.childrenOn(e.name))})})]}),i("div",{children:[i("dt",{children:"Processes"}),i("dd",{children:i("a",{href:jt("processes",{node:e.name}),children:se(e.processes)})})]}),
i("div",{class:Math.abs(o??0)>1e3?"warn":"",children:[i("dt",{children:"Clock"}),i("dd",{children:o===void 0?"–":`${o>0?"+":o<0?"−":"±"}${se(Math.abs(o))} \
ms`})]}),i("div",{class:n>1e6?"warn":"",children:[i("dt",{children:"Queued"}),i("dd",{children:Wt(n)})]})]}),e.drained?i(At,{action:{name:"undrain",verb:"Undrai\
n",title:`Undrain ${e.name}`,body:{node:e.name}}}):i(At,{action:{name:"drain",verb:"Drain",title:`Drain ${e.name}`,body:{node:e.name}}})]})]})}function Rp({node:e}){
let t=oe.events.findLast(s=>s.kind==="node-down"&&s.subject===e.name),n=oe.childrenFrom(e.name),o=n===0&&e.since?oe.takenOverSince(Date.parse(e.since)-1e3):0;return i(
ge,{children:[t&&i("p",{children:t.text}),n>0&&i("p",{children:[i("a",{href:jt("children",{from:e.name}),children:De(n,"child","children")})," moved to other no\
des."]}),o>0&&i("p",{children:[i("a",{href:jt("children",{why:"TAKEN_OVER"}),children:De(o,"child","children")})," taken over since then."]})]})}function Ja({name:e,
share:t=0,text:n}){return i("div",{class:`meter ${t>.9?"full":""}`,children:[i("span",{children:e}),i("span",{children:n}),i("div",{"aria-hidden":"true",children:i(
"div",{style:{width:xo(Math.min(1,t)).replace(" ","")}})})]})}function Np({supervisors:e}){return i("section",{class:"card",children:[i("h2",{children:"Distribu\
ted supervisors"}),e.length===0&&i("p",{class:"quiet",children:"None runs here."}),e.map(t=>i("div",{class:"supervisor",children:[i("p",{children:[i("a",{href:jt(
"children",{supervisor:t.name}),children:t.name}),": ",De(t.children,"child","children")]}),i("p",{class:"quiet",children:t.placement==="quorum"?"Runs where a m\
ajority is seen":"Stays available on each side of a partition"}),t.quorum===!1&&i("p",{class:"problem",children:"No majority: its children are stopped."}),i(At,
{action:{name:"redistribute",verb:"Redistribute",title:`Redistribute the children of ${t.name}`,body:{supervisor:t.name}}})]},t.name))]})}function $p({problems:e}){
return i("section",{class:"card",children:[i("h2",{children:"Discovery"}),e.length===0&&i("p",{class:"quiet",children:"All lookups of other nodes succeed."}),e.
map(t=>i("p",{class:"problem",children:[t.node&&`${ee(t.node)}, `,t.strategy,": ",t.problem,t.since&&` (last answer ${Mn(oe.now()-Date.parse(t.since))} ago)`]},
`${t.node} ${t.strategy}`))]})}var $o=200,Op=3e3;function bs(e,t){let[n,o]=ie({rows:new Map}),s=Qe({first:0,last:0}),r=Qe(()=>{});me(()=>{if(e===void 0)return;let c=!1,f,m=new Map,h=async()=>{
clearTimeout(f);let y=Math.floor(s.current.first/$o)*$o;try{for(let v=y;v===y||v<s.current.last;v+=$o){let _=e.includes("?")?"&":"?",b=await Tn(`${e}${_}offset=${v}\
&limit=${$o}`);if(c)return;if(m=new Map(m),b[t].forEach((k,C)=>m.set(v+C,k)),o({path:e,total:b.total,rows:m}),v+$o>=b.total)break}}catch(v){if(c)return;o({path:e,
rows:new Map,problem:v.message})}clearTimeout(f),f=setTimeout(h,Op)};return r.current=()=>{h()},h(),()=>{c=!0,clearTimeout(f)}},[e,t]);let a=(c,f)=>{s.current={
first:c,last:f},n.path===e&&!(n.rows.has(c)&&n.rows.has(Math.min(f,n.total??0)-1))&&r.current()};return{...n.path===e?n:{rows:new Map},show:a}}var Ip=[{title:"Name"},{title:"Registry"},{title:"Node"},{title:"Process"},{title:"Token"}];function Xa({params:e}){let[t,n]=ie(e.get("search")??""),o=os(t),s=o?
`api/names?${new URLSearchParams({search:o})}`:"api/names",{total:r,rows:a,problem:c,show:f}=bs(s,"names");return i("div",{class:"split names",children:[i("div",
{class:"main",children:[i(un,{what:"Search for a name",value:t,onChange:n}),i("p",{class:"found",role:"status",children:r!==void 0&&De(r,"name")}),i(an,{label:"\
Names",kind:"names",columns:Ip,count:r??0,row:m=>Fp(a.get(m)),onShow:f,empty:c??(r===void 0?"Asking the node…":o?"No name matches.":"No name is registered.")})]}),
i(Hp,{})]})}function Fp(e){return e?[e.key,e.registry,e.node&&ee(e.node),e.pid&&e.node&&i(Co,{node:e.node,pid:e.pid}),e.token]:["…"]}function Hp(){let{value:e,
problem:t}=rn("api/groups",3e3);return i("section",{class:"card groups",children:[i("h2",{children:"Groups"}),t&&i("p",{class:"problem",children:t}),e?.groups.length===
0&&i("p",{class:"quiet",children:"No process is in a group."}),e?.groups.map(n=>i("details",{children:[i("summary",{children:[n.name," ",i("span",{class:"quiet",
children:De(n.members.length,"member")})]}),i("ul",{class:"plain",children:n.members.map(o=>i("li",{children:i(Co,{node:o.node,pid:o.pid})},o.pid))})]},n.name))]})}function tu({node:e,pid:t}){let{value:n,problem:o}=rn(`api/nodes/${encodeURIComponent(e)}/processes/${encodeURIComponent(t)}`),s=n?.name||t;return i(ls,{title:s,
onClose:()=>Te({pid:""}),children:[o&&i("p",{class:"problem",children:o}),!n&&!o&&i("p",{class:"quiet",children:"Asking the process…"}),n&&i(ge,{children:[i("\
dl",{class:"facts rows",children:[i(fo,{name:"Process",children:n.pid}),i(fo,{name:"Type",children:n.type}),i(fo,{name:"Status",children:n.status}),i(fo,{name:"\
Mailbox",children:se(n.mailbox)}),i(fo,{name:"Restarts",children:se(n.restarts)}),i(fo,{name:"Started",children:n.since&&Ze(n.since)})]}),i("h3",{children:"Stat\
e"}),i("pre",{tabIndex:0,"aria-label":"State",children:n.state??"It told none."}),i(eu,{title:"Links",pids:n.links}),i(eu,{title:"Monitors",pids:n.monitors}),i(
"div",{class:"buttons",children:i(At,{action:{name:"stop",verb:"Stop",title:`Stop ${s}`,body:{pid:t}}})})]})]})}function fo({name:e,children:t}){return t?i("div",
{children:[i("dt",{children:e}),i("dd",{children:t})]}):null}function eu({title:e,pids:t=[]}){return t.length===0?null:i(ge,{children:[i("h3",{children:e}),i("u\
l",{class:"plain",children:t.map(n=>i("li",{children:n},n))})]})}var Vp=50,Wp=[{title:"Process"},{title:"Type"},{title:"Mailbox"},{title:"Restarts"}];function nu({root:e,label:t,selected:n,onSelect:o}){let[s,r]=ie(new Set),a=sn(
()=>zp(e,s),[e,s]),c=f=>{let m=new Set(s);m.delete(f)||m.add(f),r(m)};return i(an,{label:t,kind:"tree",columns:Wp,count:a.length,row:f=>Up(a[f],c),branch:f=>{let{
process:m,depth:h,open:y}=a[f];return{level:h+1,open:y,toggle:()=>c(Kl(m))}},selected:f=>n!==null&&a[f].more===void 0&&a[f].process.pid===n,onSelect:f=>{let{process:m,
more:h}=a[f];h===void 0&&m.pid&&o(m.pid)},empty:"Nothing runs here."})}function Kl(e){return e.pid??"root"}function zp(e,t){let n=[],o=(s,r)=>{let a=s.children??
[];if(a.length===0&&!s.more){n.push({process:s,depth:r});return}let c=a.length<=Vp!==t.has(Kl(s));if(n.push({process:s,depth:r,open:c}),!!c){for(let f of a)o(f,
r+1);s.more&&n.push({process:s,depth:r+1,more:s.more})}};return o(e,0),n}function Up({process:e,depth:t,open:n,more:o},s){let r={paddingInlineStart:`${t*1.25}re\
m`};if(o)return[i("span",{style:r,class:"quiet",children:`${se(o)} more are in the list`})];let a=e.children?.length??0,c=e.name||e.pid||e.type,f=i("span",{style:r,
class:"branch",children:[n===void 0?i("span",{class:"leaf"}):i("button",{type:"button",class:"twig",tabIndex:-1,"aria-label":`${n?"Hide":"Show"} ${se(a)} below ${c}`,
onClick:m=>{m.stopPropagation(),s(Kl(e))},children:n?"▾":"▸"}),i("span",{children:c}),n!==void 0&&i("span",{class:"quiet",children:[" ",se(a)]})]});return e.
pid?[f,e.strategy?`${e.type??"Supervisor"}, ${e.strategy.toLowerCase().replaceAll("_"," ")}`:e.type,i("span",{class:e.mailbox?"busy":"quiet",children:[se(e.mailbox),
i("span",{class:"unit",children:" waiting"})]}),i("span",{class:e.restarts?"busy":"quiet",children:[se(e.restarts),i("span",{class:"unit",children:" restarts"})]})]:
[f]}var qp=[{title:"Process",sort:"name"},{title:"Type",sort:"type"},{title:"Mailbox",sort:"mailbox"},{title:"Restarts",sort:"restarts"}],Kp=["mailbox","restarts"];
function ou({params:e}){zt();let[t,n]=ie(e.get("search")??""),o=oe.up().map(c=>c.name),s=e.get("node")??oe.session?.node??o[0];if(!s)return i("p",{class:"quiet",
children:"Waiting for the first answer…"});let r=e.get("pid"),a=e.get("as")==="tree";return i("div",{class:`split ${r?"open":""}`,children:[i("div",{class:"ma\
in",children:[i("div",{class:"filters",children:[i("label",{class:"field",children:["Node",i("select",{value:s,onChange:c=>Te({node:c.currentTarget.value,pid:""}),
children:[...new Set([...o,s])].sort().map(c=>i("option",{children:c},c))})]}),i("div",{class:"switch",role:"group","aria-label":"Show as",children:[i("button",
{type:"button","aria-pressed":!a,onClick:()=>Te({as:""}),children:"List"}),i("button",{type:"button","aria-pressed":a,onClick:()=>Te({as:"tree"}),children:"Tree"})]}),
!a&&i(un,{what:"Search for a process",value:t,onChange:n})]}),a?i(jp,{node:s,pid:r}):i(Bp,{node:s,pid:r,search:t,sort:e.get("sort")})]}),r&&i(tu,{node:s,pid:r},
r)]})}function Bp({node:e,pid:t,search:n,sort:o}){let s=o??"mailbox",r=os(n),a=new URLSearchParams({sort:s,...r&&{search:r}}),{total:c,rows:f,problem:m,show:h}=bs(
`api/nodes/${encodeURIComponent(e)}/processes?${a}`,"processes");return i(ge,{children:[i("p",{class:"found",role:"status",children:c!==void 0&&De(c,"process","\
processes")}),i(an,{label:`Processes of ${e}`,kind:"processes",columns:qp,count:c??0,row:y=>Gp(f.get(y)),sorted:{by:s,down:Kp.includes(s)},onSort:y=>Te({sort:y}),
selected:y=>t!==null&&f.get(y)?.pid===t,onSelect:y=>Te({pid:f.get(y)?.pid}),onShow:h,empty:m??(c===void 0?"Asking the node…":"No process matches.")})]})}function Gp(e){
return e?[e.name||e.pid,e.type,i("span",{class:e.mailbox?"busy":"quiet",children:[se(e.mailbox),i("span",{class:"unit",children:" waiting"})]}),i("span",{class:e.
restarts?"busy":"quiet",children:[se(e.restarts),i("span",{class:"unit",children:" restarts"})]})]:["…"]}function jp({node:e,pid:t}){let{value:n,problem:o}=rn(
`api/nodes/${encodeURIComponent(e)}/tree`,5e3);return o?i("p",{class:"problem",children:o}):n?i(nu,{root:n,label:`Supervision tree of ${ee(e)}`,selected:t,onSelect:s=>Te(
{pid:s})},e):i("p",{class:"quiet",children:"Asking the node…"})}var Yp=6e4;function lu({events:e,longestMillis:t}){let n=oe.now(),o=Math.min(...[oe.events[0]?.time,...oe.cluster?.nodes.map(f=>f.since)??[]].map(Jp)),s=Math.max(
n-t,Math.min(o,n-Yp)),r=n-s,a=f=>`${100*(Math.max(s,Math.min(n,f))-s)/r}%`,c=e.filter(f=>Date.parse(f.time)>s&&!ru(f));return i("div",{class:"lanes card",children:[
oe.cluster?.nodes.map(f=>{let m=Qp(f,s,n);return i("div",{class:"lane",children:[i("span",{title:f.name,children:ee(f.name)}),i("div",{role:"img","aria-label":`${ee(
f.name)}: ${m.map(su).join(", ")}`,children:[m.map(h=>i("div",{class:h.up?"stretch":"stretch down",title:su(h),style:{left:a(h.from),right:`calc(100% - ${a(h.to)}\
)`}},h.from)),c.filter(h=>h.node===f.name).map(h=>i("div",{class:`mark kind-${h.kind}`,title:`${Ze(h.time)}: ${h.text}`,style:{left:a(Date.parse(h.time))}},h.id))]})]},
f.name)}),i("div",{class:"lane quiet","aria-hidden":"true",children:[i("span",{}),i("p",{children:[i("span",{children:[Mn(r)," ago"]}),i("span",{children:"now"})]})]})]})}
function Jp(e){return e?Date.parse(e):Number.POSITIVE_INFINITY}function ru(e){return e.kind==="node-up"||e.kind==="node-down"}function Qp(e,t,n){let o=oe.events.
filter(c=>ru(c)&&c.subject===e.name&&Date.parse(c.time)>t).map(c=>({up:c.kind==="node-up",at:Date.parse(c.time)})),s=e.since?Date.parse(e.since):0;o.length===0&&
o.push({up:e.state==="up",at:s});let r=o[0],a=r.at>t&&!r.up?[{up:!0,from:t,to:r.at}]:[];return o.forEach((c,f)=>{let m=o[f+1]?.at??n;a.push({up:c.up,from:Math.max(
t,c.at),to:m})}),a}function su({up:e,from:t,to:n}){return`${e?"up":"away"} from ${Ze(new Date(t).toISOString())} to ${Ze(new Date(n).toISOString())}`}var iu=200,Bl=6e4,Gl=[{text:"10 min",millis:10*Bl},{text:"1 hour",millis:60*Bl},{text:"1 day",millis:1440*Bl}],uu={"node-up":"Node up","node-down":"Node down","\
child-moved":"Child moved","child-started":"Child started","child-ended":"Child ended","process-crashed":"Process crashed",refused:"Refused",discovery:"Discover\
y",action:"Action","below-expected":"Too few nodes",problem:"Problem",resolved:"Resolved"};function cu({params:e}){let{events:t}=zt(),[n,o]=ie(iu),[s,r]=ie(e.get(
"search")??""),a=e.get("kind")??"",c=e.get("node")??"",f=s.toLowerCase(),m=Gl.find(_=>_.text===e.get("span"))??Gl[1],h=t.filter(_=>(a?_.kind===a:f||!al(_))&&(!c||
_.node===c||_.subject===c)&&(!f||`${_.text} ${_.subject} ${_.node}`.toLowerCase().includes(f))),y=[...new Set(t.map(_=>_.kind))].sort(),v=[...new Set(t.flatMap(
_=>_.node??[]))].sort();return i(ge,{children:[i("div",{class:"filters",children:[i(un,{what:"Search the events",value:s,onChange:r}),i(au,{name:"kind",label:"K\
ind",value:a,options:y,all:"All but starts and ends of children",text:_=>uu[_]??_}),i(au,{name:"node",label:"Node",value:c,options:v,text:ee}),i("div",{class:"s\
witch",role:"group","aria-label":"Time that is drawn",children:Gl.map(_=>i("button",{type:"button","aria-pressed":_===m,onClick:()=>Te({span:_.text}),children:_.
text},_.text))})]}),i(lu,{events:h,longestMillis:m.millis}),i("p",{class:"found",role:"status",children:h.length===t.length?De(t.length,"event"):`${se(h.length)}\
 of ${De(t.length,"event")}`}),i("ol",{class:"timeline card",reversed:!0,children:h.slice(-n).reverse().map(_=>i(Zp,{event:_},_.id))}),h.length>n&&i("button",{type:"\
button",onClick:()=>o(n+iu),children:"Show older events"})]})}function Zp({event:e}){return i("li",{class:`kind-${e.kind}`,children:[i("time",{dateTime:e.time,children:Ze(
e.time)}),i("span",{class:"kind",children:uu[e.kind]??e.kind}),i("span",{class:"text",children:[e.count!==void 0&&e.count>1&&i("strong",{children:[se(e.count),"\
 × "]}),(e.kind==="problem"||e.kind==="resolved")&&i("strong",{children:[e.subject,": "]}),e.text]}),i("span",{class:"quiet node",title:e.node,children:e.node&&
ee(e.node)})]})}function au({name:e,label:t,value:n,options:o,all:s="All",text:r}){return i("label",{class:"field",children:[t,i("select",{value:n,onChange:a=>Te(
{[e]:a.currentTarget.value}),children:[i("option",{value:"",children:s}),o.map(a=>i("option",{value:a,children:r(a)},a))]})]})}function fu(){let{value:e,problem:t}=rn("api/voters",1e3);return t?i("p",{class:"problem",children:t}):e?e.registries.length===0?i("p",{class:"quiet",children:"\
No registry or supervisor with voters runs here."}):i(ge,{children:e.registries.map(n=>i(Xp,{registry:n},n.name))}):i("p",{class:"quiet",children:"Asking the no\
de…"})}function Xp({registry:e}){let{name:t,leader:n,term:o,quorum:s,voters:r,sessions:a=[]}=e,c=e.kind!=="supervisor",f=r.filter(m=>m.state==="up").length;return i(
"section",{class:"card",children:[i("h2",{children:t}),s===!1?i("p",{class:"problem",children:["No majority: ",f," of ",De(r.length,"voter")," up. ",c?"No name \
is granted":"No child runs"," until more come back."]}):i("p",{children:[f," of ",De(r.length,"voter")," up",c?n?`, led by ${ee(n)}`:", electing a leader":"; ch\
ildren run while a majority is",c&&o!==void 0&&` in term ${se(o)}`,"."]}),i("div",{class:"pair",children:[i("table",{children:[i("caption",{children:"Voters"}),
i("thead",{children:i("tr",{children:[i("th",{scope:"col",children:"Node"}),i("th",{scope:"col",children:"State"}),c&&i("th",{scope:"col",class:"number",children:"\
Entries behind"}),i("td",{})]})}),i("tbody",{children:r.map(m=>i("tr",{children:[i("th",{scope:"row",title:m.node,children:ee(m.node)}),i("td",{children:i("span",
{class:`state ${m.state}`,children:m.state==="lost"?"Lost":m.node===n?"Leader":"Up"})}),c&&i("td",{class:"number",children:se(m.behind)}),i("td",{children:c&&m.
state==="lost"&&i(At,{action:{name:"remove-voter",verb:"Remove",title:`Remove ${m.node} from the voters of ${t}`,body:{registry:t,node:m.node}}})})]},m.node))})]}),
i("table",{hidden:!c,children:[i("caption",{children:"Nodes that use it"}),i("thead",{children:i("tr",{children:[i("th",{scope:"col",children:"Node"}),i("th",{scope:"\
col",class:"number",children:"Lease left"})]})}),i("tbody",{children:a.map(m=>i("tr",{children:[i("th",{scope:"row",title:m.node,children:ee(m.node)}),i("td",{class:"\
number",children:m.leaseMillis===void 0?"–":`${(m.leaseMillis/1e3).toFixed(1)} s`})]},m.node))})]})]})]})}var jl=[{name:"",title:"Cluster",view:Za},{name:"children",title:"Children",view:wi},{name:"processes",title:"Processes",view:ou},{name:"names",title:"Names",view:Xa},
{name:"voters",title:"Voters",view:fu},{name:"timeline",title:"Timeline",view:cu}];function pu(){let{session:e}=zt(),t=di(),n=Qe(null),{name:o,title:s,view:r}=jl.
find(a=>a.name===t.view)??jl[0];return me(()=>{document.title=[s,e?.cluster,"Pando"].filter(Boolean).join(" · ")},[s,e?.cluster]),me(()=>{let a=c=>{let f=c.target.
matches("input, select, textarea"),m=n.current.querySelector("input[type=search]");c.key!=="/"||f||!m||(c.preventDefault(),m.focus())};return addEventListener("\
keydown",a),()=>removeEventListener("keydown",a)},[]),i(ge,{children:[i("header",{class:"top",children:[i("a",{class:"brand",href:"#/",children:[i("img",{src:"i\
con.svg",alt:"",width:"24",height:"24"}),e?.cluster||"Pando"]}),i("nav",{"aria-label":"Views",children:jl.map(a=>i("a",{href:mi(a.name),"aria-current":a.name===
o?"page":void 0,children:a.title},a.name))}),e&&i("p",{class:"who quiet",children:[e.user,", ",e.role==="operate"?"may act":"reads only"]})]}),i("main",{ref:n,class:`\
view-${o||"cluster"}`,children:[i("h1",{class:"unseen",children:s}),i(ci,{}),i(r,{...t},o)]}),i(ii,{}),i(ai,{})]})}Ir(i(pu,{}),document.body);oe.start();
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

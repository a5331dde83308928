var ce,Tr,Vu,nn,qs,Jo,Cr,Bo,Mr,Bs,Ks,Wu,wo=Symbol.for("pv"),Qo={},Zo=[],zu=/^m(i|n|o|s|text|space)$/,Er=Array.isArray,Pr=Zo.slice,Sn=Object.assign;function bn(e){
e&&e.parentNode&&e.remove()}function Go(e,t,n,o,s){var r={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:wo,__v:s||++Tr,__i:-1,__u:0};return!s&&ce.vnode&&ce.
vnode(r),r}function ge(e){return e.children}function jo(e,t){this.props=e,this.context=t,this.__g=0}function kn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&kn(e.__,e.__i+1)}function kr(e){(8&e.__g||(e.__g|=8,nn.push(e),Jo++))&&qs==
ce.debounceRendering||((qs=ce.debounceRendering)||queueMicrotask)(Ar)}function Ar(){try{for(var e,t,n,o,s,r,a,c=1;nn.length;)if(ce.__k&&ce.__k(),nn.length>c&&nn.
sort(Cr),e=nn.shift(),c=nn.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,r=[],a=[],(n=Sn({constructor:wo},t)).__v=t.__v+1,ce.vnode&&ce.vnode(n),Gs(s,n,t,e.__n,
s.namespaceURI,32&t.__u?[o]:null,r,o||kn(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,Nr(r,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.
__e=null,n.__k.some(function(f){return f&&(n.__e=f.__e)})}finally{(Jo=nn.length)&&(qs||queueMicrotask)(Ar)}}function Lr(e,t,n,o,s,r,a,c,f,h,m){var y,v,_,b,k,M,L,
S=o.__k||Zo;for(Er(t)||(t=[t]),f=Uu(n,t,S,f,M=t.length),y=0;y<M;y++)(_=n.__k[y])!=null&&(v=~_.__i&&S[_.__i]||Qo,_.__i=y,L=Gs(e,_,v,s,r,a,c,f,h,m),b=_.__e,(v.ref!=
_.ref||8&v.__u)&&(v.ref&&js(v.ref,null,_,v),_.ref&&m.push(_.ref,_.__c||b,_)),k=k||b,!(4&_.__u)||_.__v&&f&&f==v.__e&&typeof _.type=="function"?typeof _.type=="fu\
nction"&&L!==void 0?f=L:b&&(f=b.nextSibling):f=Dr(_,f,e,!v.__v),v.__&&(v.__=v.__e=null),_.__u&=-21);return n.__e=k,f}function Uu(e,t,n,o,s){var r,a,c,f,h,m,y,v,
_,b=n.length,k=b,M=0,L=0,S=e.__k=Array(s);for(r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?
a=S[r]=Go(null,a):Er(a)?a=S[r]=Go(ge,{children:a}):a.constructor===wo&&a.__b?a=S[r]=Go(a.type,a.props,a.key,a.ref,a.__v):S[r]=a,f=r+M,a.__=e,a.__b=e.__b+1,c=null,
~(h=a.__i=qu(a,n,f,k))&&(k--,(c=n[h])&&(c.__u|=2)),c&&c.__v?(a.__u|=16,h==f-1?M--:h==f+1?M++:h!=f&&(h>f?M--:M++,L=1)):(~h||(s>b?M--:s<b&&M++),typeof a.type!="fu\
nction"&&(a.__u|=4))):S[r]=null;if(L){for(m=[],y=[],r=0;r<s;r++)if((a=S[r])&&16&a.__u){for(M=0,v=m.length;M<v;)m[_=M+v>>1]<a.__i?M=_+1:v=_;m[M]=a.__i,y[r]=M+1}for(M=
m.length;r--;)y[r]&&(y[r]==M?M--:S[r].__u|=4)}if(k)for(r=0;r<b;r++)!(c=n[r])||2&c.__u||(c.__e==o&&(o=kn(c)),Ys(c,c));return o}function Dr(e,t,n,o){var s,r,a,c,f;
if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(r=0;r<s.length;r++)(a=s[r])&&(a.__=e,t=Dr(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=kn(e))&&
!t.parentNode&&(t=null),c=e.__e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(c!=f&&(!o&&n.moveBefore&&c.parentNode?n.moveBefore(c,t):n.insertBefore(c,t||null)),t=c;(t=
t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s"););return t}function qu(e,t,n,o){var s,r=e.key,a=e.type,c=t[n],f=c&&!(2&c.__u);if(c===null&&r==null||f&&r==c.key&&a==c.type)return n;if(o>(f?1:0)){for(s=n-1;s>=0;s--)if((c=
t[s])&&!(2&c.__u)&&r==c.key&&a==c.type)return s;for(s=n+1;s<t.length;s++)if((c=t[s])&&!(2&c.__u)&&r==c.key&&a==c.type)return s}return-1}function xr(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Ko(e,t,n,o,s){var r,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.
cssText=o=""),o)for(t in o)n&&t in n||xr(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||xr(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=Ks[t]||(Ks[t]=Ku(t)),(e.__a||(e.__a={}))[t]=Bs,r=t!=(t=t.replace(Mr,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,r):e.removeEventListener(t,a,r));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Ku(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[Bo]==null)t[Bo]=Bs++;else if(t[Bo]<this.__a[e])return;return n(ce.event?ce.event(t):t)}}}function Gs(e,t,n,o,s,r,a,c,f,h){var m,
y,v,_,b,k,M,L,S,A,T,G,D,j,q,Q,U,P,K=t.type;if(t.constructor!==wo)return null;128&n.__u&&(f=32&n.__u,m=n.__c.__z)&&(t.__u|=f,y=r=[],m.nodeType==8?c=Yo(m,r):r.push(
m),c=r[0]||c),(m=ce.__b)&&m(t);e:if(typeof K=="function"){v=a.length;try{if(L=t.props,S=(m=K.prototype)&&m.render,A=(m=K.contextType)&&o[m.__c],T=m?A?A.props.value:
m.__:o,(_=n.__c)?(t.__c=_,2&_.__g&&(_.__g|=1)):(S?t.__c=_=new K(L,T):(t.__c=_=new jo(L,T),_.constructor=K,_.render=Gu),A&&A.sub(_),_.state||(_.state={}),_.__n=o,
_.__g|=8,_.__h=[],_.__k=[]),S&&(_.__s||(_.__s=_.state),K.getDerivedStateFromProps&&(_.__s==_.state&&(_.__s=Sn({},_.__s)),Sn(_.__s,K.getDerivedStateFromProps(L,_.
__s)))),b=_.props,k=_.state,_.__v=t,n.__c){if(L!==b&&S&&!K.getDerivedStateFromProps&&_.componentWillReceiveProps&&_.componentWillReceiveProps(L,T),t.__v==n.__v&&
!(8&_.__g)||!(4&_.__g)&&_.shouldComponentUpdate&&_.shouldComponentUpdate(L,_.__s,T)===!1){t.__v!=n.__v&&(_.props=L,_.state=_.__s,_.__g&=-9),t.__e=n.__e,t.__k=n.
__k,t.__k.some(function(N){N&&(N.__=t)}),Zo.push.apply(_.__h,_.__k),_.__k=[],_.__h.length&&a.push(_),c=kn(n);break e}_.componentWillUpdate&&_.componentWillUpdate(
L,_.__s,T),S&&_.componentDidUpdate&&_.__h.push(function(){_.componentDidUpdate(b,k,M)})}else S&&!K.getDerivedStateFromProps&&_.componentWillMount&&_.componentWillMount(),
S&&_.componentDidMount&&_.__h.push(_.componentDidMount);_.context=T,_.props=L,_.__P=e,_.__g&=-5,G=ce.__r,D=S?1:25;do _.__g&=-9,G&&G(t),m=_.render(_.props,_.state=
_.__s,_.context);while(8&_.__g&&--D);S&&(Zo.push.apply(_.__h,_.__k),_.__k=[]),_.state=_.__s,_.getChildContext&&(o=Sn({},o,_.getChildContext())),S&&n.__c&&_.getSnapshotBeforeUpdate&&
(M=_.getSnapshotBeforeUpdate(b,k)),j=m&&m.type===ge&&m.key==null?m.props.children:m,L.__P&&(m=c,s=(e=L.__P).namespaceURI,f=r=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(N){N&&Ys(N,N)}),n.__k=null),c=n.__k&&kn(n,0)),c=Lr(e,j,t,n,o,s,r,a,c,f,h),L.__P&&(t.__e=null,c=m),t.__u&=-161,y&&y.some(bn),_.__h.length&&a.push(_),
1&_.__g&&(_.__g&=-4)}catch(N){if(a.length=v,t.__v=null,f||r)if(N&&N.then){if(t.__u|=128|f,r){for(~(U=r.indexOf(c||void 0))||(U=r.length);(P=r[U-1])&&P.nodeType==
8;)U--;for(;U<r.length;U++)if(P=r[U])if(r[U]=null,q){if(P==Q)break}else{if(P.nodeType!=8)break;P.data.startsWith("$s")&&(Q=Yo(q=P))}}if(!q){for(;c&&c.nodeType==
8&&c.nextSibling;)c=c.nextSibling;q=c}(m=Yo(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,c=m):t.__e=c,c=c&&c.nextSibling}else r&&r.some(bn);else t.__e=n.__e;t.__k||(t.
__k=n.__k||[]),t.__k.some(function(R){R&&(R.__=t)}),N&&N.then||Rr(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),ce.__e(N,t,n)}}else c=t.__e=Bu(n.__e,t,n,o,s,r,a,f,h,
e);return(m=ce.diffed)&&m(t),c}function Yo(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(
"$s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Rr(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Rr))}function Nr(e,t,n){for(var o=0;o<
n.length;)js(n[o++],n[o++],n[o++]);ce.__c&&ce.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){ce.__e(r,s.__v)}})}function Bu(e,t,n,o,s,r,a,c,f,h){
var m,y,v,_,b,k,M,L,S=n.props||Qo,A=t.props,T=t.type;if(T=="svg"?s="http://www.w3.org/2000/svg":T=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://w\
ww.w3.org/1999/xhtml"),r){for(m=0;m<r.length;m++)if((b=r[m])&&(T?b.localName==T:b.nodeType==3)){e=b,r[m]=null;break}}if(!e){if(L=h.ownerDocument||document,!T)return L.
createTextNode(A);e=L.createElementNS(s,T,A.is?A:h),c&&(ce.__m&&ce.__m(t,r),c=!1),r=null}if(T){if(h=T=="template"&&e.content||e,r=T=="textarea"&&A.defaultValue!=
null?null:r&&Pr.call(h.childNodes),!c&&r)for(S={},m=0;m<e.attributes.length;m++)S[(b=e.attributes[m]).name]=b.value;for(m in S)b=S[m],m=="dangerouslySetInnerHTM\
L"?v=b:m=="children"||m in A||m=="value"&&"defaultValue"in A||m=="checked"&&"defaultChecked"in A||Ko(e,m,null,b,s);for(m in A)b=A[m],m=="children"?_=b:m=="dange\
rouslySetInnerHTML"?y=b:m=="value"?k=b:m=="checked"?M=b:c&&typeof b!="function"||S[m]===b||Ko(e,m,b,S[m],s);y?(c||v&&(y.__html==v.__html||y.__html==e.innerHTML)||
(e.innerHTML=y.__html),t.__k=[]):(v&&(e.textContent=""),(T=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&zu.test(T))&&(s="http://www.w3.org/1999/xh\
tml"),Lr(h,_,t,n,o,s,r,a,r?r[0]:n.__k&&kn(n,0),c,f),r&&r.some(bn)),c&&T!="textarea"||(m="value",T=="progress"&&k==null?e.removeAttribute(m):k==null||k===e[m]&&(T!=
"progress"||k)||Ko(e,m,k,S[m],s),m="checked",M!=null&&M!=e[m]&&Ko(e,m,M,S[m],s))}else S===A||c&&e.data==A||(e.data=A);return e}function js(e,t,n,o){try{typeof e==
"function"?t?t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){ce.__e(s,n)}}function Ys(e,t,n){var o,
s,r,a;if(ce.unmount&&ce.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||js(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(c){
ce.__e(c,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&Ys(o[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=Yo(o,r=[]))&&
(o==e.__e&&r.some(bn),bn(s),bn(o)),bn(e.__e)),e.__e=e.__c=e.__=null}function Gu(e,t,n){return this.constructor(e,n)}function $r(e,t){var n,o,s,r;ce.__&&ce.__(e,
t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=Go(ge,{children:[e]}),s=[],r=[],Gs(t,t.__k,o||Qo,Qo,t.namespaceURI,o?null:t.firstChild?
Pr.call(t.childNodes):null,s,o?o.__e:t.firstChild,n,r),Nr(s,t.__k,r),t.__k.props.children=null}ce={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(r=s.constructor)&&r.getDerivedStateFromError)&&s.setState(
r.getDerivedStateFromError(e)),s.componentDidCatch&&(s.componentDidCatch(e,o||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(c){e=c}}throw Jo=0,e}},Tr=0,Vu=function(e){
return e!=null&&e.constructor===wo},jo.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=Sn({},this.state)),typeof e=="function"&&(e=
e(Sn({},n),this.props)),e&&(Sn(n,e),this.__v&&(t&&this.__k.push(t),kr(this)))},jo.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),kr(
this))},jo.prototype.render=ge,nn=[],Jo=0,Cr=function(e,t){return e.__v.__b-t.__v.__b},Bo=Symbol(),Mr=/(PointerCapture)$|Capture$/i,Bs=0,Ks={},Wu=0;var Ur,it,Or,Js=Object.is,Xo=0,qr=[],es=[],Be=ce,Ir=Be.__r,Fr=Be.diffed,Hr=Be.__c,Vr=Be.unmount;function So(e){var t=Ur++;Be.__h&&Be.__h(it,t,Xo||e),Xo=0;var n=it.
__H||(it.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function ie(e){return Xo=1,Zs(jr,e)}function Zs(e,t,n){var o,s=So(2);return s.t=e,s.__c||(s.__=[n?n(t):
jr(void 0,t),function(r){var a=(s.__N||s.__)[0],c=s.t(a,r);Js(a,c)||(s.__N=[c,s.__[1]],s.__c.setState({}))}],s.__c=it,it.__f||(it.__f=!0,it.shouldComponentUpdate=
(o=it.shouldComponentUpdate,function(r,a,c){var f=this.__H;if(!f)return!0;var h=!1,m=this.props!=r;if(f.__.some(function(v){v.__N&&(h=!0,Js(v.__[0],v.__N[0])||(m=
!0))}),o){var y=o.call(this,r,a,c);return h?y||m:y}return!h||m}))),s.__}function me(e,t){var n=So(3);!Be.__s&&Xs(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,it.__H.__h.push(
n))}function Kr(e,t){var n=So(4);!Be.__s&&Xs(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,it.__h.push(n))}function Qe(e){return Xo=5,on(function(){return{current:e}},[])}function on(e,t){var n=So(7);return Xs(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Br(){for(var e=So(11),t=it.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function Gr(e){for(var t,
n=[],o=function(){try{bo(t)}catch(s){e?Be.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=es.shift();)o();es=n}function ju(){var e;do for(Gr(
1);e=qr.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(bo),t.__h.some(Qs),t.__h=[]}catch(n){t.__h=[],Be.__e(n,e.__v)}}while(es.length)}Be.__k=Gr,Be.__r=function(e){
Ir&&Ir(e);var t=e.__c,n=t.__H;n&&(it==t?t.__h=[]:(n.__h.some(bo),n.__h.some(Qs)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),it=t,Ur=
0},Be.diffed=function(e){Fr&&Fr(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&zr(qr.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),it=null},Be.__c=function(e,t){
t.some(function(n){try{n.__h.some(bo),n.__h=n.__h.filter(function(o){return!o.__||Qs(o)})}catch(o){n.__h=[function(){throw o}]}}),Hr&&Hr(e,t)},Be.unmount=function(e){
Vr&&Vr(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,
zr(es.push(s))}else bo(s)}catch(r){t=r}}),o.__H=void 0,t&&Be.__e(t,o.__v))};var Wr=typeof requestAnimationFrame=="function";function Yu(e){var t=function(){clearTimeout(
n),Wr&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=Wr&&requestAnimationFrame(t)}function zr(e){e!=1&&Or==Be.requestAnimationFrame||((Or=Be.requestAnimationFrame)||
Yu)(ju)}function bo(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function Qs(e){e.__c=e.__()}function Xs(e,t){return!e||e.length!=t.length||t.some(function(n,o){
return!Js(n,e[o])})}function jr(e,t){return typeof t=="function"?t(e):t}var el="pando.token";var Yr=()=>Promise.reject(new Error("nobody can be asked for a token")),tl;function Jr(e){Yr=e}async function ts(e,t,n){for(;;){let o=sessionStorage.getItem(el),
s=new Headers(t.headers);o&&s.set("Authorization",`Bearer ${o}`);let r=new AbortController,a=t.signal?AbortSignal.any([t.signal,r.signal]):r.signal,c=setTimeout(
()=>r.abort(new Error("the server does not answer")),15e3);try{let f=await fetch(e,{...t,headers:s,signal:a,cache:"no-store"});if(f.ok)return await n(f);if(f.status!==
401)throw new Error(await Ju(f))}catch(f){throw f instanceof TypeError?new Error("the server cannot be reached"):f}finally{clearTimeout(c)}o===sessionStorage.getItem(
el)&&(tl??=Yr(o!==null).finally(()=>tl=void 0),sessionStorage.setItem(el,await tl))}}function Qn(e){return ts(e,{},t=>t.json())}function nl(e,t,n){let o={method:"\
POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(t)};return ts(`api/actions/${e}${n?"?dry-run=true":""}`,o,s=>s.json())}async function Ju(e){
let t=await e.text();try{return JSON.parse(t).error??t}catch{return t||`the server answered ${e.status}`}}var Qu=25e3,Qr=250,Zu=5e3;async function Zr(e,t){let n=Qr,o;for(;;){try{await Xu(e,o,{...t,message(s){o=s.id??o,n=Qr,t.message(s)}})}catch(s){t.failed(s instanceof
TypeError?"the connection broke":s.message)}await new Promise(s=>setTimeout(s,n)),n=Math.min(2*n,Zu)}}async function Xu(e,t,n){let o=new AbortController,s=()=>setTimeout(
()=>o.abort(new Error("the server is silent")),Qu),a=await ts(e,{headers:t===void 0?{}:{"Last-Event-ID":t},signal:o.signal},async f=>f);n.opened();let c=s();try{
let f=ec(n.message),h=a.body.pipeThrough(new TextDecoderStream).getReader();for(let m=await h.read();!m.done;m=await h.read())clearTimeout(c),c=s(),f(m.value)}finally{
clearTimeout(c)}}function ec(e){let t="",n={event:"message",data:""};return o=>{let s=(t+o).split(/\r?\n/);t=s.pop();for(let r of s){let a=r.indexOf(":"),c=a<0?
r:r.slice(0,a),f=a<0?"":r.slice(a+1).replace(/^ /,"");r===""?(n.data&&e(n),n={event:"message",data:""}):c==="data"?n.data+=n.data?`
${f}`:f:c==="event"?n.event=f:c==="id"&&(n.id=f)}}}var tc=new Intl.NumberFormat("en"),nc=new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit",second:"2-digit"}),oc=new Intl.DateTimeFormat("en-GB",{day:"\
numeric",month:"short",hour:"2-digit",minute:"2-digit"});function se(e){return e===void 0?"–":tc.format(e)}function De(e,t,n=`${t}s`){return`${se(e)} ${e===1?
t:n}`}function Vt(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=999.5&&n<t.length-1;)e/=1e3,n++;return`${e>=10||n===0?Math.round(e):e.toFixed(1)} ${t[n]}`}function ko(e){
return`${Math.round(100*e)} %`}function xn(e){let t=Math.max(0,Math.round(e/1e3));return t<100?`${t} s`:t<6e3?`${Math.round(t/60)} min`:t<48*3600?`${Math.round(
t/3600)} h`:`${Math.round(t/86400)} days`}function Ze(e){if(!e)return"–";let t=new Date(e);return t.toDateString()===new Date().toDateString()?nc.format(t):oc.
format(t)}var ol=new Set;function Xr(e){let t=new Set;ol=new Set;for(let n of e.map(ei))(t.has(n)?ol:t).add(n)}function ee(e){let t=ei(e);return t&&!ol.has(t)?t:
e}function ei(e){return e.split("@")[0]}var sn={DOWN:"not running",TAKEN_OVER:"taken over",DRAINED:"handed over",MOVED:"moved",REDISTRIBUTED:"redistributed",STARTED:"\
started"},xo=Object.keys(sn),ti={PENDING:"Its start failed, and is tried again",CRASHED:"It crashed too often, and starts again on demand after a pause",SUSPENDED:"\
Stopped: its node sees no majority",LOST_OWNER:"Its node is lost, and no other has taken it over yet"};function St(e){return e.state&&ti[e.state]?"DOWN":e.cause??
"STARTED"}function Zn(e){let t=e.state&&ti[e.state];if(t)return t;let n=e.from&&ee(e.from);switch(e.cause){case"STARTED":return"Started on request";case"TAKEN_O\
VER":return`Taken over: ${n??"its former node"} was lost or stopped`;case"DRAINED":return`Handed over by ${n??"its former node"} before it stopped`;case"MOVED":
return`Moved${n?` from ${n}`:""} on request`;case"REDISTRIBUTED":return`Redistributed${n?` from ${n}`:""}`;default:return"Unknown"}}var sc=6,lc=1800,ni=5e3,rc=20,sl=class{constructor(t){this.supervisor=t}supervisor;byId=new Map;version=0;#e=[];#t=-1;#n=new Map;change({reset:t,changed:n=[],gone:o=[]}){
t&&(this.#n=new Map(this.byId),this.byId.clear());for(let s of n){let r=this.byId.get(s.id)??this.#n.get(s.id);this.byId.set(s.id,ic(r,s))}for(let s of o)this.byId.
delete(s);this.version++}all(){return this.#t!==this.version&&(this.#e=[...this.byId.values()].sort((t,n)=>t.order<n.order?-1:t.order>n.order?1:0),this.#t=this.
version),this.#e}};function ic(e,t){let n=e?.order??t.id.replace(/\d+/g,c=>c.padStart(12,"0")).toLowerCase(),s=e&&e.node===t.node&&e.since===t.since?e.former:e,
r={...t,order:n,...s&&{former:s}},a=r;for(let c=0;a&&c<rc;c++)a=a.former;return a&&delete a.former,r}function rl(e,t){return e.from===t&&e.node!==t}function ac(e,t){
let n=s=>({cpu:s.cpu,heap:s.heapUsed,processes:s.processes,messages:t&&s.links?.reduce((r,{peer:a})=>r+(il(t,e,s.name,a,"sentSignals")??0),0)}),o=e.nodes.filter(
s=>s.state==="up");return{time:Date.parse(e.time)/1e3,nodes:new Map(o.map(s=>[s.name,n(s)]))}}function il(e,t,n,o,s){let r=h=>h?.nodes.find(m=>m.name===n)?.links?.
find(m=>m.peer===o)?.[s],[a,c]=[r(e),r(t)];if(!e||a===void 0||c===void 0||c<a)return;let f=(Date.parse(t.time)-Date.parse(e.time))/1e3;return f>0?(c-a)/f:void 0}
var ll=class{session;cluster;recent=[];history=[];supervisors=new Map;events=[];connected=!1;problem;#e=new Set;#t=!1;#n=0;listen(t){return this.#e.add(t),()=>this.#e.
delete(t)}start(){Zr("api/live",{opened:()=>{this.connected=!0,Qn("api/session").then(t=>this.#o(()=>this.session=t),t=>this.#o(()=>this.problem=t.message))},message:t=>this.#o(
()=>this.#s(t)),failed:t=>this.#o(()=>{this.connected=!1,this.problem=t})})}now(){return this.cluster?Date.parse(this.cluster.time)+performance.now()-this.#n:Date.
now()}node(t){return this.cluster?.nodes.find(n=>n.name===t)}up(){return this.cluster?.nodes.filter(t=>t.state==="up")??[]}childrenOn(t){let n=0;for(let{byId:o}of this.
supervisors.values())for(let s of o.values())s.node===t&&n++;return n}childrenFrom(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())
rl(s,t)&&n++;return n}takenOverSince(t){let n=new Date(t).toISOString(),o=0;for(let{byId:s}of this.supervisors.values())for(let r of s.values())r.cause==="TAKEN\
_OVER"&&(r.since??"")>=n&&o++;return o}#s({event:t,data:n}){t==="cluster"?this.#l(JSON.parse(n)):t==="children"?this.#r(JSON.parse(n)):t==="event"&&this.#i(JSON.
parse(n))}#l(t){this.cluster=t,Xr(t.nodes.map(o=>o.name)),this.#n=performance.now(),this.history.push(ac(t,this.recent.at(-1))),this.recent.push(t),this.recent.
length>sc&&this.recent.shift(),this.history.length>lc&&this.history.shift();let n=t.supervisors?.map(o=>o.name);if(n)for(let o of this.supervisors.keys())n.includes(
o)||this.supervisors.delete(o)}#r(t){let n=this.supervisors.get(t.supervisor);n||this.supervisors.set(t.supervisor,n=new sl(t.supervisor)),n.change(t)}#i(t){t.id<=
(this.events.at(-1)?.id??0)&&(this.events=[]),this.events.push(t),this.events.length>ni&&this.events.splice(0,ni/10)}#o(t){t(),!this.#t&&(this.#t=!0,requestAnimationFrame(
()=>{this.#t=!1;for(let n of this.#e)n()}))}},oe=new ll;function Wt(){let[,e]=Zs(t=>t+1,0);return me(()=>oe.listen(()=>e(void 0)),[]),oe}function Tn(e){let[t,n]=ie(()=>matchMedia(e).matches);return me(()=>{let o=matchMedia(
e),s=()=>n(o.matches);return o.addEventListener("change",s),()=>o.removeEventListener("change",s)},[e]),t}function ns(e){let[t,n]=ie(e);return me(()=>{let o=setTimeout(
()=>n(e),150);return()=>clearTimeout(o)},[e]),t}var os="(max-width: 44rem)";function Xn(){let e=Qe(null),[t,n]=ie({width:0,height:0});return Kr(()=>{let o=e.current,
s=()=>n({width:o.clientWidth,height:o.clientHeight}),r=new ResizeObserver(s);return r.observe(o),s(),()=>r.disconnect()},[]),{ref:e,...t}}function ln(e,t=2e3){let[
n,o]=ie({});return me(()=>{if(e===void 0)return;let s,r=!1,a=async()=>{if(!document.hidden){let c=await Qn(e).then(f=>({value:f}),f=>({problem:f.message}));if(r)
return;o({...c,path:e})}s=setTimeout(a,t)};return a(),()=>{r=!0,clearTimeout(s)}},[e,t]),n.path===e?n:{}}var uc=Symbol.for("pv"),cc=0;function i(e,t,n,o,s,r){t||(t={});var a,c,f=t;if("ref"in f&&typeof e!="function")for(c in f={},t)c=="ref"?a=t[c]:f[c]=t[c];var h={type:e,props:f,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:uc,__v:--cc,__i:-1,__u:0};return(s||r)&&(h.__source=s,h.__self=r),ce.vnode&&ce.vnode(h),h}var oi=()=>{};function zt({action:e,label:t=`${e.verb}…`}){return oe.session?.role!=="operate"?null:i("button",{type:"button",class:"action",onClick:()=>oi(e),
children:t})}function si(){let[e,t]=ie(),[n,o]=ie("");return me(()=>{oi=r=>{o(""),t(r)}},[]),me(()=>{let r=setTimeout(()=>o(""),1e4);return()=>clearTimeout(r)},
[n]),i(ge,{children:[e&&i(fc,{action:e,closed:r=>{t(void 0),o(r)}}),i("div",{role:"status",class:"said",children:n&&i("p",{children:n})})]})}function fc({action:e,
closed:t}){let n=Qe(null),[o,s]=ie(e.choice?.options[0]?.value??""),[r,a]=ie(),[c,f]=ie(),[h,m]=ie(!1),y=Qe(""),v=e.choice?{...e.body,[e.choice.field]:o}:e.body;
return me(()=>n.current.showModal(),[]),me(()=>{let b=!1;return a(void 0),f(void 0),nl(e.name,v,!0).then(k=>!b&&a(k),k=>!b&&f(k.message)),()=>{b=!0}},[o]),i("di\
alog",{ref:n,class:"confirmation","aria-labelledby":"action-title",onClose:()=>t(y.current),children:i("form",{method:"dialog",onSubmit:async b=>{b.preventDefault(),
m(!0);try{y.current=`Done: ${(await nl(e.name,v,!1)).text}`,n.current?.close()}catch(k){f(k.message),m(!1)}},children:[i("h2",{id:"action-title",children:e.title}),
e.choice&&i("label",{children:[e.choice.label,i("select",{value:o,onChange:b=>s(b.currentTarget.value),children:e.choice.options.map(b=>i("option",{value:b.value,
children:b.text},b.value))})]}),i("div",{class:"plan","aria-live":"polite",children:[c&&i("p",{class:"problem",children:c}),!c&&(r?i("p",{children:r.text}):i("p",
{class:"quiet",children:"Asking what would happen…"}))]}),i("div",{class:"buttons",children:[i("button",{type:"button",onClick:()=>n.current.close(),children:"\
Cancel"}),i("button",{type:"submit",class:"danger",disabled:h||!r||c!==void 0,children:h?"Working…":e.verb})]})]})})}function li(){let[e,t]=ie(),n=Qe(null);return me(()=>Jr(s=>new Promise(r=>t({refused:s,answer:r}))),[]),me(()=>{e&&n.current.showModal()},[e]),e?i("dialog",{ref:n,
class:"login","aria-labelledby":"login-title",onClose:()=>n.current?.showModal(),children:i("form",{method:"dialog",onSubmit:s=>{s.preventDefault();let r=new FormData(
s.currentTarget).get("token");t(void 0),e.answer(r.trim())},children:[i("h2",{id:"login-title",children:"A token, please"}),i("p",{id:"login-problem",children:[
e.refused?"That token was refused. ":"This console is not open to all. ","Whoever runs the cluster can give you one."]}),i("label",{children:["Token",i("input",
{name:"token",type:"password",required:!0,autocomplete:"off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login\
-problem"})]}),i("p",{class:"quiet",children:"The browser forgets it when you close this tab."}),i("div",{class:"buttons",children:i("button",{type:"submit",class:"\
primary",children:"Open the console"})})]})}):null}function To(e,t){return e.state==="up"?e.sees?.includes(t.name):void 0}function ri(e){let t=e.nodes.filter(n=>e.nodes.some(o=>o!==n&&To(o,n)));return t.flatMap(
(n,o)=>t.slice(o+1).filter(s=>To(n,s)===!1||To(s,n)===!1).map(s=>[n,s]))}var al=4;function ii(){let{cluster:e,connected:t,problem:n}=oe,o=e?pc(e):[];return!t&&n&&o.unshift(`No connection: ${n}.${e?` You see the state of ${Ze(e.time)}\
.`:""}`),i("div",{class:o.length?"notice":"unseen",role:"status",children:o.map(s=>i("p",{children:s},s))})}function pc(e){let t=[],n=ri(e).map(([s,r])=>`${ee(s.
name)} and ${ee(r.name)}`);if(n.length>0){let s=n.length>al?`, and ${De(n.length-al,"other pair")}`:"";t.push(`A partition: ${n.slice(0,al).join(", ")}${s} do n\
ot see each other.`)}let o=e.nodes.filter(s=>s.state==="lost").map(s=>ee(s.name));o.length>0&&t.push(`${De(o.length,"node")} lost: ${o.join(", ")}. Such a node \
has died or is cut off.`);for(let{name:s,quorum:r}of e.supervisors??[])r===!1&&t.push(`${s} sees no majority, so its children are stopped here.`);return t}var ai=new Map;function ul(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return ai.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function ui(){
let[e,t]=ie(ul);return me(()=>{let n=()=>t(ul());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function ci(e){return ai.
get(e)??`#/${e}`}function Gt(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function Te(e){let{view:t,params:n}=ul();for(let[o,s]of Object.
entries(e))s?n.set(o,s):n.delete(o);history.replaceState(null,"",Gt(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}function ss({title:e,onClose:t,children:n}){let o=Qe(null),s=()=>{o.current.contains(document.activeElement)&&document.querySelector(".list")?.focus(),t()};return me(
()=>{let r=a=>{a.key==="Escape"&&!document.querySelector("dialog[open]")&&s()};return addEventListener("keydown",r),()=>removeEventListener("keydown",r)},[t]),i(
"aside",{ref:o,class:"panel card","aria-label":e,children:[i("header",{children:[i("h2",{children:e}),i("button",{type:"button",class:"close","aria-label":"Clos\
e",onClick:s,children:"✕"})]}),n]})}function Co({node:e,pid:t}){return i("a",{href:Gt("processes",{node:e,pid:t}),onClick:n=>n.stopPropagation(),children:t})}function fi({child:e,supervisor:t}){let n=[];for(let s=e;s;s=s.former)n.push(s);let o=oe.events.filter(s=>s.subject===e.id);return i(ss,{title:e.id,onClose:()=>Te(
{child:""}),children:[i("dl",{class:"facts rows",children:[i("div",{children:[i("dt",{children:"Node"}),i("dd",{children:e.node})]}),i("div",{children:[i("dt",{
children:"Since"}),i("dd",{children:Ze(e.since)})]}),e.pid&&i("div",{children:[i("dt",{children:"Process"}),i("dd",{children:i(Co,{node:e.node,pid:e.pid})})]})]}),
i("h3",{children:"Where it has been"}),i("ol",{class:"moves",children:n.map(s=>i("li",{class:`fate-${St(s)}`,children:[i("strong",{children:ee(s.node)}),", sinc\
e ",Ze(s.since),i("br",{}),Zn(s)]},`${s.node} ${s.since}`))}),i("p",{class:"quiet",children:"The list begins with the last move before this page was opened."}),
o.length>0&&i(ge,{children:[i("h3",{children:"Events"}),i("ol",{class:"moves",children:o.map(s=>i("li",{children:[Ze(s.time),": ",s.text]},s.id))})]}),i(dc,{child:e,
supervisor:t})]})}function dc({child:e,supervisor:t}){let n={supervisor:t,child:e.id},o=oe.up().filter(r=>r.name!==e.node),s=o.map(r=>({value:r.name,text:r.name}));
return i("div",{class:"buttons",children:[o.length>0&&i(zt,{action:{name:"move",verb:"Move",title:`Move ${e.id}`,body:n,choice:{field:"to",label:"To",options:s}}}),
i(zt,{action:{name:"restart",verb:"Restart",title:`Restart ${e.id}`,body:n}})]})}var pi=8,cl=34,mc=34,hc=56;function rn({label:e,kind:t,columns:n,count:o,row:s,sorted:r,onSort:a,selected:c,onSelect:f,branch:h,onShow:m,empty:y}){let v=Br(),_=Tn(
os)?hc:mc,{ref:b,height:k}=Xn(),[M,L]=ie(0),[S,A]=ie(-1),T=Math.max(0,Math.min(Math.floor(M/_),o-1)-pi),G=Math.min(o,Math.ceil((M+k)/_)+pi),D=Math.min(S,o-1);me(
()=>m?.(T,G),[T,G]);let j=R=>{let F=Math.max(0,Math.min(o-1,R)),J=b.current;A(F);let V=F*_,$e=V+_-(J.clientHeight-cl);V<J.scrollTop?J.scrollTop=V:$e>J.scrollTop&&
(J.scrollTop=$e)},q=R=>{let F=D<0?void 0:h?.(D);F?.open===!R&&F.toggle()},Q=()=>{D>=0&&f?.(D)},U=Math.max(1,Math.floor((k-cl)/_)-1),P={ArrowDown:()=>j(D+1),ArrowUp:()=>j(
D-1),PageDown:()=>j(D+U),PageUp:()=>j(D-U),Home:()=>j(0),End:()=>j(o-1),Enter:Q," ":Q,...h&&{ArrowRight:()=>q(!0),ArrowLeft:()=>q(!1)}},K=R=>{let F=R.ctrlKey||R.
altKey||R.metaKey?void 0:P[R.key];!F||o===0||R.target!==R.currentTarget||(R.preventDefault(),F())},N=[];for(let R=T;R<G;R++){let F=h?.(R),[J,...V]=s(R);N.push(i(
"div",{id:`${v}-${R}`,role:"row","aria-rowindex":R+2,"aria-selected":f&&(c?.(R)??!1),"aria-level":F?.level,"aria-expanded":F?.open,class:R===D?"row cursor":"row",
style:{height:`${_}px`},onClick:()=>{A(R),f?.(R)},children:[i("div",{role:"gridcell",class:"cell",children:J}),i("div",{role:"presentation",class:"rest",children:V.
map(($e,we)=>i("div",{role:"gridcell",class:"cell",children:$e},we))})]},R))}return i("div",{ref:b,class:`list ${t} ${f?"selectable":""}`,role:h?"treegrid":"gri\
d","aria-label":e,"aria-rowcount":o+1,"aria-activedescendant":D>=T&&D<G?`${v}-${D}`:void 0,tabIndex:0,onKeyDown:K,onScroll:R=>L(R.currentTarget.scrollTop),children:[
i("div",{role:"rowgroup",class:"head",style:{height:`${cl}px`},children:i("div",{role:"row","aria-rowindex":1,class:"row",children:n.map(R=>i(_c,{column:R,sorted:r,
onSort:a},R.title))})}),i("div",{role:"rowgroup",class:"body",children:[o===0&&i("div",{role:"row",children:i("div",{role:"gridcell",class:"empty",children:y})}),
i("div",{role:"presentation",style:{height:`${o*_}px`},children:i("div",{role:"presentation",style:{transform:`translateY(${T*_}px)`},children:N})})]})]})}function _c({
column:e,sorted:t,onSort:n}){let o=t!==void 0&&t.by===e.sort,s=t?.down?"descending":"ascending";return i("div",{role:"columnheader",class:"cell","aria-sort":o?s:
void 0,children:e.sort&&n?i("button",{type:"button",class:"sort",onClick:()=>n(e.sort),children:[e.title,i("span",{"aria-hidden":"true",children:o?t.down?" ↓":
" ↑":""})]}):e.title})}function di({label:e,children:t,total:n,matches:o,version:s,onPick:r}){let{ref:a,width:c}=Xn(),f=Tn("(prefers-color-scheme: dark)"),h=Tn(os),m=gc(n)-(h?2:0),y=Math.
max(1,Math.floor(c/m)),v=Math.max(1,Math.ceil(t.length/y))*m;me(()=>{let b=a.current.querySelector("canvas"),k=devicePixelRatio;b.width=c*k,b.height=v*k;let M=b.
getContext("2d");M.scale(k,k);let L=getComputedStyle(b),S=Object.fromEntries(Object.keys(sn).map(A=>[A,L.getPropertyValue(`--fate-${A}`)]));t.forEach((A,T)=>{M.
fillStyle=S[St(A)],M.globalAlpha=o(A)?1:.15,M.fillRect(T%y*m,Math.floor(T/y)*m,m-1,m-1)})},[s,c,v,f]);let _=b=>{let k=Math.min(y-1,Math.floor(b.offsetX/m));return t[Math.
floor(b.offsetY/m)*y+k]};return i("div",{ref:a,class:"map",children:i("canvas",{role:"img","aria-label":e,style:{height:`${v}px`,width:`${c}px`},onMouseMove:b=>{
let k=_(b);b.currentTarget.title=k?`${k.id}: ${Zn(k)}`:""},onClick:b=>{let k=_(b);k&&r(k)}})})}function gc(e){return e>12e3?4:e>4e3?5:e>800?8:12}function mi({children:e,matches:t,filter:n,chosen:o}){let s=on(()=>Object.groupBy(yc(e.all()),a=>a.node),[e,e.version]),r=[...new Set([...oe.up().map(a=>a.name),
...Object.keys(s)])].sort();return i("div",{class:"maps",children:r.map(a=>{let c=s[a]??[];return i("section",{class:o===a?"chosen":"",children:[i("h2",{children:i(
"button",{type:"button","aria-pressed":o===a,title:a,onClick:()=>Te({node:o===a?"":a}),children:[ee(a)," ",i("span",{class:"quiet",children:se(c.length)})]})}),
i(di,{label:`${De(c.length,"child","children")} on ${ee(a)}: ${vc(c)}`,children:c,total:e.byId.size,matches:t,version:`${e.version} ${n}`,onPick:f=>Te({child:f.
id})})]},a)})})}function yc(e){let t=Object.groupBy(e,St);return xo.flatMap(n=>t[n]??[])}function vc(e){let t=Object.groupBy(e,St);return xo.flatMap(n=>t[n]?`${se(
t[n].length)} ${sn[n]}`:[]).join(", ")}function an({what:e,value:t,onChange:n}){return i("input",{type:"search","aria-label":e,placeholder:e,value:t,onInput:o=>{n(o.currentTarget.value),Te({search:o.
currentTarget.value})}})}var wc=[{title:"Child",sort:"id"},{title:"Node",sort:"node"},{title:"Since",sort:"since"},{title:"Why there",sort:"why"}];function _i({params:e}){let{supervisors:t,
cluster:n}=Wt(),o=n?.supervisors?.map(a=>a.name)??[...t.keys()],s=e.get("supervisor")??o[0],r=s===void 0?void 0:t.get(s);return i(ge,{children:[o.length>1&&i("l\
abel",{class:"field",children:["Supervisor",i("select",{value:s,onChange:a=>Te({supervisor:a.currentTarget.value,child:""}),children:o.map(a=>i("option",{children:a},
a))})]}),r?i(bc,{children:r,params:e},s):i("p",{class:"quiet",children:n&&o.length===0?"No distributed supervisor runs here.":"Waiting for the children…"})]})}
function bc({children:e,params:t}){let[n,o]=ie(t.get("search")??""),[s,r,a]=["node","from","why"].map(k=>t.get(k)??""),c=t.get("sort")??"id",f=t.get("down")==="\
yes",h=JSON.stringify([n,s,r,a]),m=n.toLowerCase(),y=k=>(!s||k.node===s)&&(!r||rl(k,r))&&(!a||St(k)===a)&&(!m||k.id.toLowerCase().includes(m)),v=on(()=>Sc(e.all().
filter(y),c,f),[e.version,h,c,f]),_=De(e.byId.size,"child","children"),b=e.byId.get(t.get("child")??"");return i("div",{class:`split ${b?"open":""}`,children:[i(
"div",{class:"main",children:[i("div",{class:"filters",children:[i(an,{what:"Search for a child",value:n,onChange:o}),i(xc,{children:e,chosen:a})]}),i(mi,{children:e,
matches:y,filter:h,chosen:s}),i("div",{class:"found",children:[i("p",{role:"status",children:v.length===e.byId.size?_:`${se(v.length)} of ${_}`}),s&&i(hi,{name:"\
node",text:`on ${ee(s)}`}),r&&i(hi,{name:"from",text:`from ${ee(r)}`})]}),i(rn,{label:"Children",kind:"children",columns:wc,count:v.length,row:k=>kc(v[k]),sorted:{
by:c,down:f},onSort:k=>Te({sort:k,down:k===c&&!f?"yes":""}),selected:k=>v[k]===b,onSelect:k=>Te({child:v[k].id}),empty:"No child matches."})]}),b&&i(fi,{child:b,
supervisor:e.supervisor})]})}function Sc(e,t,n){if(t!=="id"){let o=s=>t==="why"?sn[St(s)]:s[t]??"";e.sort((s,r)=>o(s)<o(r)?-1:o(s)>o(r)?1:0)}return n?e.reverse():
e}function kc(e){return[e.id,i("span",{title:e.node,children:ee(e.node)}),Ze(e.since),i("span",{class:`why fate-${St(e)}`,children:Zn(e)})]}function xc({children:e,
chosen:t}){let n=on(()=>Object.groupBy(e.byId.values(),St),[e.version]);return i("div",{class:"fates",role:"group","aria-label":"Why they run there",children:xo.
filter(o=>n[o]||o===t).map(o=>i("button",{type:"button",class:`chip fate-${o}`,"aria-pressed":t===o,onClick:()=>Te({why:t===o?"":o}),children:[sn[o]," ",se(n[o]?.
length??0)]},o))})}function hi({name:e,text:t}){return i("button",{type:"button",class:"chip","aria-label":`${t}: remove this filter`,onClick:()=>Te({[e]:""}),children:[
t," ✕"]})}var Tc="uplot",Cc="u-hz",Mc="u-vt",Ec="u-title",Pc="u-wrap",Ac="u-under",Lc="u-over",Dc="u-axis",En="u-off",Rc="u-select",Nc="u-cursor-x",$c="u-cursor-y",Oc="u-\
cursor-pt",Ic="u-legend",Fc="u-live",Hc="u-inline",Vc="u-series",Wc="u-marker",gi="u-label",zc="u-value",Eo="width",Po="height";var yi="bottom",eo="left",fl="right",El="#000",vi=El+"0",pl="mousemove",wi="mousedown",dl="mouseup",bi="mouseenter",Si="mouseleave",ki="dblclick",Uc="resize",qc="\
scroll",xi="change",us="dppxchange",Pl="--",io=typeof window<"u",yl=io?document:null,no=io?window:null,Kc=io?navigator:null,fe,ls;function vl(){let e=devicePixelRatio;
fe!=e&&(fe=e,ls&&bl(xi,ls,vl),ls=matchMedia(`(min-resolution: ${fe-.001}dppx) and (max-resolution: ${fe+.001}dppx)`),Pn(xi,ls,vl),no.dispatchEvent(new CustomEvent(
us)))}function dt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function wl(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function Ce(e,t,n){
e.style[t]=n+"px"}function At(e,t,n,o){let s=yl.createElement(e);return t!=null&&dt(s,t),n?.insertBefore(s,o),s}function kt(e,t){return At("div",e,t)}var Ti=new WeakMap;
function Ut(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=Ti.get(e);r!=a&&(e.style.transform=r,Ti.set(e,r),t<0||n<0||t>o||n>s?dt(e,En):wl(e,En))}var Ci=new WeakMap;
function Mi(e,t,n){let o=t+n,s=Ci.get(e);o!=s&&(Ci.set(e,o),e.style.background=t,e.style.borderColor=n)}var Ei=new WeakMap;function Pi(e,t,n,o){let s=t+""+n,r=Ei.
get(e);s!=r&&(Ei.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Al={passive:!0},Bc={...Al,
capture:!0};function Pn(e,t,n,o){t.addEventListener(e,n,o?Bc:Al)}function bl(e,t,n,o){t.removeEventListener(e,n,Al)}io&&vl();function Lt(e,t,n,o){let s;n=n||0,o=
o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:mt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function oa(e){return(n,o,s)=>{let r=-1,a=-1;for(let c=o;c<=
s;c++)if(e(n[c])){r=c;break}for(let c=s;c>=o;c--)if(e(n[c])){a=c;break}return[r,a]}}var sa=e=>e!=null,la=e=>e!=null&&e>0,ps=oa(sa),Gc=oa(la);function jc(e,t,n,o=0,s=!1){
let r=s?Gc:ps,a=s?la:sa;[t,n]=r(e,t,n);let c=e[t],f=e[t];if(t>-1)if(o==1)c=e[t],f=e[n];else if(o==-1)c=e[n],f=e[t];else for(let h=t;h<=n;h++){let m=e[h];a(m)&&(m<
c?c=m:m>f&&(f=m))}return[c??ye,f??-ye]}function ds(e,t,n,o){let s=Di(e),r=Di(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?jt:ra,c=s==1?mt:xt,f=r==1?xt:mt,
h=c(a(He(e))),m=f(a(He(t))),y=oo(n,h),v=oo(n,m);return n==10&&(h<0&&(y=ve(y,-h)),m<0&&(v=ve(v,-m))),o||n==2?(e=y*s,t=v*r):(e=ca(e,y),t=ms(t,v)),[e,t]}function Ll(e,t,n,o){
let s=ds(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Dl=.1,Ai={mode:3,pad:Dl},Lo={pad:0,soft:null,mode:0},Yc={min:Lo,max:Lo};function cs(e,t,n,o){return hs(
n)?Li(e,t,n):(Lo.pad=n,Lo.soft=o?0:null,Lo.mode=o?3:0,Li(e,t,Yc))}function ae(e,t){return e??t}function Jc(e,t,n){for(t=ae(t,0),n=ae(n,e.length-1);t<=n;){if(e[t]!=
null)return!0;t++}return!1}function Li(e,t,n){let o=n.min,s=n.max,r=ae(o.pad,0),a=ae(s.pad,0),c=ae(o.hard,-ye),f=ae(s.hard,ye),h=ae(o.soft,ye),m=ae(s.soft,-ye),
y=ae(o.mode,0),v=ae(s.mode,0),_=t-e,b=jt(_),k=st(He(e),He(t)),M=jt(k),L=He(M-b);(_<1e-24||L>10)&&(_=0,(e==0||t==0)&&(_=1e-24,y==2&&h!=ye&&(r=0),v==2&&m!=-ye&&(a=
0)));let S=_||k||1e3,A=jt(S),T=oo(10,mt(A)),G=S*(_==0?e==0?.1:1:r),D=ve(ca(e-G,T/10),24),j=e>=h&&(y==1||y==3&&D<=h||y==2&&D>=h)?h:ye,q=st(c,D<j&&e>=j?j:Dt(j,D)),
Q=S*(_==0?t==0?.1:1:a),U=ve(ms(t+Q,T/10),24),P=t<=m&&(v==1||v==3&&U>=m||v==2&&U<=m)?m:-ye,K=Dt(f,U>P&&t<=P?P:st(P,U));return q==K&&q==0&&(K=100),[q,K]}var Qc=new Intl.
NumberFormat(io?Kc.language:"en-US"),Rl=e=>Qc.format(e),ht=Math,as=ht.PI,He=ht.abs,mt=ht.floor,Fe=ht.round,xt=ht.ceil,Dt=ht.min,st=ht.max,oo=ht.pow,Di=ht.sign,jt=ht.
log10,ra=ht.log2,Zc=(e,t=1)=>ht.sinh(e)*t,ml=(e,t=1)=>ht.asinh(e/t),ye=1/0;function Ri(e){return(jt((e^e>>31)-(e>>31))|0)+1}function Sl(e,t,n){return Dt(st(e,t),
n)}function ia(e){return typeof e=="function"}function ne(e){return ia(e)?e:()=>e}var Xc=()=>{},aa=e=>e,ua=(e,t)=>t,ef=e=>null,Ni=e=>!0,$i=(e,t)=>e==t,tf=/\.\d*?(?=9{6,}|0{6,})/gm,
An=e=>{if(pa(e)||cn.has(e))return e;let t=`${e}`,n=t.match(tf);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${An(
s)}e${r}`}return ve(e,o)};function Cn(e,t){return An(ve(An(e/t))*t)}function ms(e,t){return An(xt(An(e/t))*t)}function ca(e,t){return An(mt(An(e/t))*t)}function ve(e,t=0){
if(pa(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return Fe(o)/n}var cn=new Map;function fa(e){return((""+e).split(".")[1]||"").length}function Ro(e,t,n,o){
let s=[],r=o.map(fa);for(let a=t;a<n;a++){let c=He(a),f=ve(oo(e,a),c);for(let h=0;h<o.length;h++){let m=e==10?+`${o[h]}e${a}`:o[h]*f,y=(a>=0?0:c)+(a>=r[h]?0:r[h]),
v=e==10?m:ve(m,y);s.push(v),cn.set(v,y)}}return s}var Do={},Nl=[],so=[null,null],un=Array.isArray,pa=Number.isInteger,nf=e=>e===void 0;function Oi(e){return typeof e==
"string"}function hs(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null||n==Object}return t}function of(e){return e!=null&&typeof e=="object"}var sf=Object.getPrototypeOf(
Uint8Array),da="__proto__";function lo(e,t=hs){let n;if(un(e)){let o=e.find(s=>s!=null);if(un(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=lo(e[s],
t)}else n=e.slice()}else if(e instanceof sf)n=e.slice();else if(t(e)){n={};for(let o in e)o!=da&&(n[o]=lo(e[o],t))}else n=e;return n}function Ne(e){let t=arguments;
for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=da&&(hs(e[s])?Ne(e[s],lo(o[s])):e[s]=lo(o[s]))}return e}var lf=0,rf=1,af=2;function uf(e,t,n){for(let o=0,
s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function cf(e,t){if(df(e)){let a=e[0].
slice();for(let c=1;c<e.length;c++)a.push(...e[c].slice(1));return mf(a[0])||(a=pf(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let f=e[a][0],h=f.length;for(let m=0;m<
h;m++)n.add(f[m])}let o=[Array.from(n).sort((a,c)=>a-c)],s=o[0].length,r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let c=e[a],f=c[0];
for(let h=1;h<c.length;h++){let m=c[h],y=Array(s).fill(void 0),v=t?t[a][h]:rf,_=[];for(let b=0;b<m.length;b++){let k=m[b],M=r.get(f[b]);k===null?v!=lf&&(y[M]=k,
v==af&&_.push(M)):y[M]=k}uf(y,_,s),o.push(y)}}return o}var ff=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function pf(e){let t=e[0],n=t.
length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],c=Array(n);for(let f=0;f<n;f++)c[f]=
a[o[f]];s.push(c)}return s}function df(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)
if(s[r]!=t[r])return!1}}return!0}function mf(e,t=100){let n=e.length;if(n<=1)return!0;let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=
o)return!0;let r=st(1,mt((s-o+1)/t));for(let a=e[o],c=o+r;c<=s;c+=r){let f=e[c];if(f!=null){if(f<=a)return!1;a=f}}return!0}var ma=["January","February","March",
"April","May","June","July","August","September","October","November","December"],ha=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function _a(e){
return e.slice(0,3)}var hf=ha.map(_a),_f=ma.map(_a),gf={MMMM:ma,MMM:_f,WWWW:ha,WWW:hf};function Mo(e){return(e<10?"0":"")+e}function yf(e){return(e<10?"00":e<100?
"0":"")+e}var vf={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Mo(e.getMonth()+
1),M:e=>e.getMonth()+1,DD:e=>Mo(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Mo(e.getHours()),H:e=>e.getHours(),
h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Mo(e.
getMinutes()),m:e=>e.getMinutes(),ss:e=>Mo(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>yf(e.getMilliseconds())};function $l(e,t){t=t||gf;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?vf[s[1]]:s[0]);return r=>{let a="";for(let c=0;c<n.length;c++)a+=typeof n[c]=="string"?n[c]:n[c](r,t);return a}}var wf=new Intl.
DateTimeFormat().resolvedOptions().timeZone;function bf(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==wf?n=e:(n=new Date(
e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var ga=e=>e%1==0,fs=[1,2,2.5,5],Sf=Ro(10,-32,0,fs),ya=Ro(10,0,32,fs),kf=ya.filter(
ga),Mn=Sf.concat(ya),Ol=`
`,va="{YYYY}",Ii=Ol+va,wa="{M}/{D}",Ao=Ol+wa,rs=Ao+"/{YY}",ba="{aa}",xf="{h}:{mm}",to=xf+ba,Fi=Ol+to,Hi=":{ss}",de=null;function Sa(e){let t=e*1e3,n=t*60,o=n*60,
s=o*24,r=s*30,a=s*365,f=(e==1?Ro(10,0,3,fs).filter(ga):Ro(10,-3,0,fs)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*
4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),h=[[a,va,de,de,de,de,de,de,1],[s*28,"{MMM}",Ii,de,de,de,de,de,1],[s,wa,Ii,de,
de,de,de,de,1],[o,"{h}"+ba,rs,de,Ao,de,de,de,1],[n,to,rs,de,Ao,de,de,de,1],[t,Hi,rs+" "+to,de,Ao+" "+to,de,Fi,de,1],[e,Hi+".{fff}",rs+" "+to,de,Ao+" "+to,de,Fi,
de,1]];function m(y){return(v,_,b,k,M,L)=>{let S=[],A=M>=a,T=M>=r&&M<a,G=y(b),D=ve(G*e,3),j=hl(G.getFullYear(),A?0:G.getMonth(),T||A?1:G.getDate()),q=ve(j*e,3);
if(T||A){let Q=T?M/r:0,U=A?M/a:0,P=D==q?D:ve(hl(j.getFullYear()+U,j.getMonth()+Q,1)*e,3),K=new Date(Fe(P/e)),N=K.getFullYear(),R=K.getMonth();for(let F=0;P<=k;F++){
let J=hl(N+U*F,R+Q*F,1),V=J-y(ve(J*e,3));P=ve((+J+V)*e,3),P<=k&&S.push(P)}}else{let Q=M>=s?s:M,U=mt(b)-mt(D),P=q+U+ms(D-q,Q);S.push(P);let K=y(P),N=K.getHours()+
K.getMinutes()/n+K.getSeconds()/o,R=M/o,F=v.axes[_]._space,J=L/F;for(;P=ve(P+M,e==1?0:3),!(P>k);)if(R>1){let V=mt(ve(N+R,6))%24,le=y(P).getHours()-V;le>1&&(le=-1),
P-=le*o,N=(N+R)%24;let he=S[S.length-1];ve((P-he)/M,3)*J>=.7&&S.push(P)}else S.push(P)}return S}}return[f,h,m]}var[Tf,Cf,Mf]=Sa(1),[Ef,Pf,Af]=Sa(.001);Ro(2,-53,
53,[1]);function Vi(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Wi(e,t){return(n,o,s,r,a)=>{let c=t.find(b=>a>=
b[0])||t[t.length-1],f,h,m,y,v,_;return o.map(b=>{let k=e(b),M=k.getFullYear(),L=k.getMonth(),S=k.getDate(),A=k.getHours(),T=k.getMinutes(),G=k.getSeconds(),D=M!=
f&&c[2]||L!=h&&c[3]||S!=m&&c[4]||A!=y&&c[5]||T!=v&&c[6]||G!=_&&c[7]||c[1];return f=M,h=L,m=S,y=A,v=T,_=G,D(k)})}}function Lf(e,t){let n=$l(t);return(o,s,r,a,c)=>s.
map(f=>n(e(f)))}function hl(e,t,n){return new Date(e,t,n)}function zi(e,t){return t(e)}var Df="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Ui(e,t){return(n,o,s,r)=>r==
null?Pl:t(e(o))}function Rf(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,t):null}function Nf(e,t){return e.series[t].fill(
e,t)}var $f={show:!0,live:!0,isolate:!1,mount:Xc,markers:{show:!0,width:2,stroke:Rf,fill:Nf,dash:"solid"},idx:null,idxs:null,values:[]};function Of(e,t){let n=e.
cursor.points,o=kt(),s=n.size(e,t);Ce(o,Eo,s),Ce(o,Po,s);let r=s/-2;Ce(o,"marginLeft",r),Ce(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ce(o,"borderWidth",a),
o}function If(e,t){let n=e.series[t].points;return n._fill||n._stroke}function Ff(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Hf(e,t){return e.
series[t].points.size}var _l=[0,0];function Vf(e,t,n){return _l[0]=t,_l[1]=n,_l}function is(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function gl(e,t,n,o=!0){
return s=>{(!o||s.target==t)&&n(s)}}var Wf={show:!0,x:!0,y:!0,lock:!1,move:Vf,points:{one:!1,show:Of,size:Hf,width:0,stroke:Ff,fill:If},bind:{mousedown:is,mouseup:is,
click:is,dblclick:is,mousemove:gl,mouseleave:gl,mouseenter:gl},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},
_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},ka={
show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Il=Ne({},ka,{filter:ua}),xa=Ne({},Il,{size:10}),Ta=Ne({},ka,{show:!1}),Fl='12px system-ui, -apple-system, "Segoe UI",\
 Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Ca="bold "+Fl,Ma=1.5,qi={
show:!0,scale:"x",stroke:El,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ca,side:2,grid:Il,ticks:xa,border:Ta,font:Fl,lineGap:Ma,rotate:0},
zf="Value",Uf="Time",Ki={show:!0,scale:"x",auto:!1,sorted:1,min:ye,max:-ye,idxs:[]};function qf(e,t,n,o,s){return t.map(r=>r==null?"":Rl(r))}function Kf(e,t,n,o,s,r,a){
let c=[],f=cn.get(s)||0;n=a?n:ve(ms(n,s),f);for(let h=n;h<=o;h=ve(h+s,f))c.push(Object.is(h,-0)?0:h);return c}function kl(e,t,n,o,s,r,a){let c=[],f=e.scales[e.axes[t].
scale].log,h=f==10?jt:ra,m=mt(h(n));s=oo(f,m),f==10&&(s=Mn[Lt(s,Mn)]);let y=n,v=s*f;f==10&&(v=Mn[Lt(v,Mn)]);do c.push(y),y=y+s,f==10&&!cn.has(y)&&(y=ve(y,cn.get(
s))),y>=v&&(s=y,v=s*f,f==10&&(v=Mn[Lt(v,Mn)]));while(y<=o);return c}function Bf(e,t,n,o,s,r,a){let f=e.scales[e.axes[t].scale].asinh,h=o>f?kl(e,t,st(f,n),o,s):[
f],m=o>=0&&n<=0?[0]:[];return(n<-f?kl(e,t,st(f,-o),-n,s):[f]).reverse().map(v=>-v).concat(m,h)}var Ea=/./,Gf=/[12357]/,jf=/[125]/,Bi=/1/,xl=(e,t,n,o)=>e.map((s,r)=>t==
4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function Yf(e,t,n,o,s){let r=e.axes[n],a=r.scale,c=e.scales[a],f=e.valToPos,h=r._space,m=f(10,a),y=f(
9,a)-m>=h?Ea:f(7,a)-m>=h?Gf:f(5,a)-m>=h?jf:Bi;if(y==Bi){let v=He(f(1,a)-m);if(v<h)return xl(t.slice().reverse(),c.distr,y,xt(h/v)).reverse()}return xl(t,c.distr,
y,1)}function Jf(e,t,n,o,s){let r=e.axes[n],a=r.scale,c=r._space,f=e.valToPos,h=He(f(1,a)-f(2,a));return h<c?xl(t.slice().reverse(),3,Ea,xt(c/h)).reverse():t}function Qf(e,t,n,o){
return o==null?Pl:t==null?"":Rl(t)}var Gi={show:!0,scale:"y",stroke:El,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ca,side:3,grid:Il,ticks:xa,
border:Ta,font:Fl,lineGap:Ma,rotate:0};function Zf(e,t){let n=3+(e||1)*2;return ve(n*t,3)}function Xf(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(
s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),c=He(a-r),f=e.series[t],h=c/(f.points.space*fe);return o[1]-o[0]<=h}var ji={scale:null,auto:!0,sorted:0,min:ye,max:-ye},
Pa=(e,t,n,o,s)=>s,Yi={show:!0,auto:!0,sorted:0,gaps:Pa,alpha:1,facets:[Ne({},ji,{scale:"x"}),Ne({},ji,{scale:"y"})]},Ji={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Pa,alpha:1,points:{show:Xf,filter:null},values:null,min:ye,max:-ye,idxs:[],path:null,clip:null};function ep(e,t,n,o,s){return n/10}var Aa={time:!0,auto:!0,
distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},tp=Ne({},Aa,{time:!1,ori:1}),Qi={};function La(e,t){let n=Qi[e];return n||(n={key:e,plots:[],sub(o){n.plots.
push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,c,f,h){for(let m=0;m<n.plots.length;m++)n.plots[m]!=s&&n.plots[m].pub(o,s,r,a,c,f,h)}},e!=null&&(Qi[e]=
n)),n}var ro=1,Tl=2;function Ln(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,c=e.bbox,f=r[0],h=o==2?r[1]:r[t],m=o==2?a[s.facets[0].scale]:
a[e.series[0].scale],y=o==2?a[s.facets[1].scale]:a[s.scale],v=c.left,_=c.top,b=c.width,k=c.height,M=e.valToPosH,L=e.valToPosV;return m.ori==0?n(s,f,h,m,y,M,L,v,
_,b,k,gs,ao,vs,Ra,$a):n(s,f,h,m,y,L,M,_,v,k,b,ys,uo,Wl,Na,Oa)}function Hl(e,t){let n=0,o=0,s=ae(e.bands,Nl);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==
t?n=a.dir:a.series[1]==t&&(a.dir==1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function np(e,t,n,o,s){let r=e.mode,a=e.series[t],c=r==2?a.facets[1].scale:a.scale,
f=e.scales[c];return s==-1?f.min:s==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function Yt(e,t,n,o,s,r){return Ln(e,t,(a,c,f,h,m,y,v,_,b,k,M)=>{let L=a.pxRound,S=h.
dir*(h.ori==0?1:-1),A=h.ori==0?ao:uo,T,G;S==1?(T=n,G=o):(T=o,G=n);let D=L(y(c[T],h,k,_)),j=L(v(f[T],m,M,b)),q=L(y(c[G],h,k,_)),Q=L(v(r==1?m.max:m.min,m,M,b)),U=new Path2D(
s);return A(U,q,Q),A(U,D,Q),A(U,D,j),U})}function _s(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let c=t==0?vs:Wl,f=n;for(let y=0;y<e.length;y++){let v=e[y];
if(v[1]>v[0]){let _=v[0]-f;_>0&&c(a,f,o,_,o+r),f=v[1]}}let h=n+s-f,m=10;h>0&&c(a,f,o-m/2,h,o+r+m)}return a}function op(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=
n:e.push([t,n])}function Vl(e,t,n,o,s,r,a){let c=[],f=e.length;for(let h=s==1?n:o;h>=n&&h<=o;h+=s)if(t[h]===null){let y=h,v=h;if(s==1)for(;++h<=o&&t[h]===null;)
v=h;else for(;--h>=n&&t[h]===null;)v=h;let _=r(e[y]),b=v==y?_:r(e[v]),k=y-s;_=a<=0&&k>=0&&k<f?r(e[k]):_;let L=v+s;b=a>=0&&L>=0&&L<f?r(e[L]):b,b>=_&&c.push([_,b])}
return c}function Zi(e){return e==0?aa:e==1?Fe:t=>Cn(t,e)}function Da(e){let t=e==0?gs:ys,n=e==0?(s,r,a,c,f,h)=>{s.arcTo(r,a,c,f,h)}:(s,r,a,c,f,h)=>{s.arcTo(a,r,
f,c,h)},o=e==0?(s,r,a,c,f)=>{s.rect(r,a,c,f)}:(s,r,a,c,f)=>{s.rect(a,r,f,c)};return(s,r,a,c,f,h=0,m=0)=>{h==0&&m==0?o(s,r,a,c,f):(h=Dt(h,c/2,f/2),m=Dt(m,c/2,f/2),
t(s,r+h,a),n(s,r+c,a,r+c,a+f,h),n(s,r+c,a+f,r,a+f,m),n(s,r,a+f,r,a,m),n(s,r,a,r+c,a,h),s.closePath())}}var gs=(e,t,n)=>{e.moveTo(t,n)},ys=(e,t,n)=>{e.moveTo(n,t)},
ao=(e,t,n)=>{e.lineTo(t,n)},uo=(e,t,n)=>{e.lineTo(n,t)},vs=Da(0),Wl=Da(1),Ra=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Na=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},$a=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(t,n,o,s,r,a)},Oa=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(n,t,s,o,a,r)};function Ia(e){return(t,n,o,s,r)=>Ln(t,n,(a,c,f,h,m,y,v,_,b,k,M)=>{let{pxRound:L,
points:S}=a,A,T;h.ori==0?(A=gs,T=Ra):(A=ys,T=Na);let G=ve(S.width*fe,3),D=(S.size-S.width)/2*fe,j=ve(D*2,3),q=new Path2D,Q=new Path2D,{left:U,top:P,width:K,height:N}=t.
bbox;vs(Q,U-j,P-j,K+j*2,N+j*2);let R=F=>{if(f[F]!=null){let J=L(y(c[F],h,k,_)),V=L(v(f[F],m,M,b));A(q,J+D,V),T(q,J,V,D,0,as*2)}};if(r)r.forEach(R);else for(let F=o;F<=
s;F++)R(F);return{stroke:G>0?q:null,fill:q,clip:Q,flags:ro|Tl}})}function Fa(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&e(t,n,s),e(t,n,a))}}
var sp=Fa(ao),lp=Fa(uo);function Ha(e){let t=ae(e?.alignGaps,0);return(n,o,s,r)=>Ln(n,o,(a,c,f,h,m,y,v,_,b,k,M)=>{[s,r]=ps(f,s,r);let L=a.pxRound,S=N=>L(y(N,h,k,
_)),A=N=>L(v(N,m,M,b)),T,G;h.ori==0?(T=ao,G=sp):(T=uo,G=lp);let D=h.dir*(h.ori==0?1:-1),j={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ro},q=j.
stroke,Q=!1;if(r-s>=k*4){let N=W=>n.posToVal(W,h.key,!0),R=null,F=null,J,V,$e,we=S(c[D==1?s:r]),le=S(c[s]),he=S(c[r]),X=N(D==1?le+1:he-1);for(let W=D==1?s:r;W>=
s&&W<=r;W+=D){let Oe=c[W],Me=(D==1?Oe<X:Oe>X)?we:S(Oe),pe=f[W];Me==we?pe!=null?(V=pe,R==null?(T(q,Me,A(V)),J=R=F=V):V<R?R=V:V>F&&(F=V)):pe===null&&(Q=!0):(R!=null&&
G(q,we,A(R),A(F),A(J),A(V)),pe!=null?(V=pe,T(q,Me,A(V)),R=F=J=V):(R=F=null,pe===null&&(Q=!0)),we=Me,X=N(we+D))}R!=null&&R!=F&&$e!=we&&G(q,we,A(R),A(F),A(J),A(V))}else
for(let N=D==1?s:r;N>=s&&N<=r;N+=D){let R=f[N];R===null?Q=!0:R!=null&&T(q,S(c[N]),A(R))}let[P,K]=Hl(n,o);if(a.fill!=null||P!=0){let N=j.fill=new Path2D(q),R=a.fillTo(
n,o,a.min,a.max,P),F=A(R),J=S(c[s]),V=S(c[r]);D==-1&&([V,J]=[J,V]),T(N,V,F),T(N,J,F)}if(!a.spanGaps){let N=[];Q&&N.push(...Vl(c,f,s,r,D,S,t)),j.gaps=N=a.gaps(n,
o,s,r,N),j.clip=_s(N,h.ori,_,b,k,M)}return K!=0&&(j.band=K==2?[Yt(n,o,s,r,q,-1),Yt(n,o,s,r,q,1)]:Yt(n,o,s,r,q,K)),j})}function rp(e){let t=ae(e.align,1),n=ae(e.
ascDesc,!1),o=ae(e.alignGaps,0),s=ae(e.extend,!1);return(r,a,c,f)=>Ln(r,a,(h,m,y,v,_,b,k,M,L,S,A)=>{[c,f]=ps(y,c,f);let T=h.pxRound,{left:G,width:D}=r.bbox,j=le=>T(
b(le,v,S,M)),q=le=>T(k(le,_,A,L)),Q=v.ori==0?ao:uo,U={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ro},P=U.stroke,K=v.dir*(v.ori==0?1:-1),N=q(
y[K==1?c:f]),R=j(m[K==1?c:f]),F=R,J=R;s&&t==-1&&(J=G,Q(P,J,N)),Q(P,R,N);for(let le=K==1?c:f;le>=c&&le<=f;le+=K){let he=y[le];if(he==null)continue;let X=j(m[le]),
W=q(he);t==1?Q(P,X,N):Q(P,F,W),Q(P,X,W),N=W,F=X}let V=F;s&&t==1&&(V=G+D,Q(P,V,N));let[$e,we]=Hl(r,a);if(h.fill!=null||$e!=0){let le=U.fill=new Path2D(P),he=h.fillTo(
r,a,h.min,h.max,$e),X=q(he);Q(le,V,X),Q(le,J,X)}if(!h.spanGaps){let le=[];le.push(...Vl(m,y,c,f,K,j,o));let he=h.width*fe/2,X=n||t==1?he:-he,W=n||t==-1?-he:he;le.
forEach(Oe=>{Oe[0]+=X,Oe[1]+=W}),U.gaps=le=h.gaps(r,a,c,f,le),U.clip=_s(le,v.ori,M,L,S,A)}return we!=0&&(U.band=we==2?[Yt(r,a,c,f,P,-1),Yt(r,a,c,f,P,1)]:Yt(r,a,
c,f,P,we)),U})}function Xi(e,t,n,o,s,r,a=ye){if(e.length>1){let c=null;for(let f=0,h=1/0;f<e.length;f++)if(t[f]!==void 0){if(c!=null){let m=He(e[f]-e[c]);m<h&&(h=
m,a=He(n(e[f],o,s,r)-n(e[c],o,s,r)))}c=f}}return a}function ip(e){e=e||Do;let t=ae(e.size,[.6,ye,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s==
"number"?[s,0]:s;let r=ne(s),a=1-t[0],c=ae(t[1],ye),f=ae(t[2],1),h=ae(e.disp,Do),m=ae(e.each,_=>{}),{fill:y,stroke:v}=h;return(_,b,k,M)=>Ln(_,b,(L,S,A,T,G,D,j,q,Q,U,P)=>{
let K=L.pxRound,N=n,R=o*fe,F=c*fe,J=f*fe,V,$e;T.ori==0?[V,$e]=r(_,b):[$e,V]=r(_,b);let we=T.dir*(T.ori==0?1:-1),le=T.ori==0?vs:Wl,he=T.ori==0?m:(I,be,Ie,$n,dn,Nt,mn)=>{
m(I,be,Ie,dn,$n,mn,Nt)},X=ae(_.bands,Nl).find(I=>I.series[0]==b),W=X!=null?X.dir:0,Oe=L.fillTo(_,b,L.min,L.max,W),Xe=K(j(Oe,G,P,Q)),Me,pe,Tt,at=U,Pe=K(L.width*fe),
Rt=!1,qt=null,_t=null,Jt=null,Dn=null;y!=null&&(Pe==0||v!=null)&&(Rt=!0,qt=y.values(_,b,k,M),_t=new Map,new Set(qt).forEach(I=>{I!=null&&_t.set(I,new Path2D)}),
Pe>0&&(Jt=v.values(_,b,k,M),Dn=new Map,new Set(Jt).forEach(I=>{I!=null&&Dn.set(I,new Path2D)})));let{x0:Rn,size:fo}=h;if(Rn!=null&&fo!=null){N=1,S=Rn.values(_,b,
k,M),Rn.unit==2&&(S=S.map(Ie=>_.posToVal(q+Ie*U,T.key,!0)));let I=fo.values(_,b,k,M);fo.unit==2?pe=I[0]*U:pe=D(I[0],T,U,q)-D(0,T,U,q),at=Xi(S,A,D,T,U,q,at),Tt=at-
pe+R}else at=Xi(S,A,D,T,U,q,at),Tt=at*a+R,pe=at-Tt;Tt<1&&(Tt=0),Pe>=pe/2&&(Pe=0),Tt<5&&(K=aa);let $o=Tt>0,fn=at-Tt-($o?Pe:0);pe=K(Sl(fn,J,F)),Me=(N==0?pe/2:N==we?
0:pe)-N*we*((N==0?R/2:0)+($o?Pe/2:0));let et={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Nn=Rt?null:new Path2D,Kt=null;if(X!=null)Kt=_.data[X.
series[1]];else{let{y0:I,y1:be}=h;I!=null&&be!=null&&(A=be.values(_,b,k,M),Kt=I.values(_,b,k,M))}let pn=V*pe,Z=$e*pe;for(let I=we==1?k:M;I>=k&&I<=M;I+=we){let be=A[I];
if(be==null)continue;if(Kt!=null){let lt=Kt[I]??0;if(be-lt==0)continue;Xe=j(lt,G,P,Q)}let Ie=T.distr!=2||h!=null?S[I]:I,$n=D(Ie,T,U,q),dn=j(ae(be,Oe),G,P,Q),Nt=K(
$n-Me),mn=K(st(dn,Xe)),ut=K(Dt(dn,Xe)),gt=mn-ut;if(be!=null){let lt=be<0?Z:pn,Ct=be<0?pn:Z;Rt?(Pe>0&&Jt[I]!=null&&le(Dn.get(Jt[I]),Nt,ut+mt(Pe/2),pe,st(0,gt-Pe),
lt,Ct),qt[I]!=null&&le(_t.get(qt[I]),Nt,ut+mt(Pe/2),pe,st(0,gt-Pe),lt,Ct)):le(Nn,Nt,ut+mt(Pe/2),pe,st(0,gt-Pe),lt,Ct),he(_,b,I,Nt-Pe/2,ut,pe+Pe,gt)}}return Pe>0?
et.stroke=Rt?Dn:Nn:Rt||(et._fill=L.width==0?L._fill:L._stroke??L._fill,et.width=0),et.fill=Rt?_t:Nn,et})}function ap(e,t){let n=ae(t?.alignGaps,0);return(o,s,r,a)=>Ln(
o,s,(c,f,h,m,y,v,_,b,k,M,L)=>{[r,a]=ps(h,r,a);let S=c.pxRound,A=V=>S(v(V,m,M,b)),T=V=>S(_(V,y,L,k)),G,D,j;m.ori==0?(G=gs,j=ao,D=$a):(G=ys,j=uo,D=Oa);let q=m.dir*
(m.ori==0?1:-1),Q=A(f[q==1?r:a]),U=Q,P=[],K=[];for(let V=q==1?r:a;V>=r&&V<=a;V+=q)if(h[V]!=null){let we=f[V],le=A(we);P.push(U=le),K.push(T(h[V]))}let N={stroke:e(
P,K,G,j,D,S),fill:null,clip:null,band:null,gaps:null,flags:ro},R=N.stroke,[F,J]=Hl(o,s);if(c.fill!=null||F!=0){let V=N.fill=new Path2D(R),$e=c.fillTo(o,s,c.min,
c.max,F),we=T($e);j(V,U,we),j(V,Q,we)}if(!c.spanGaps){let V=[];V.push(...Vl(f,h,r,a,q,A,n)),N.gaps=V=c.gaps(o,s,r,a,V),N.clip=_s(V,m.ori,b,k,M,L)}return J!=0&&(N.
band=J==2?[Yt(o,s,r,a,R,-1),Yt(o,s,r,a,R,1)]:Yt(o,s,r,a,R,J)),N})}function up(e){return ap(cp,e)}function cp(e,t,n,o,s,r){let a=e.length;if(a<2)return null;let c=new Path2D;
if(n(c,e[0],t[0]),a==2)o(c,e[1],t[1]);else{let f=Array(a),h=Array(a-1),m=Array(a-1),y=Array(a-1);for(let v=0;v<a-1;v++)m[v]=t[v+1]-t[v],y[v]=e[v+1]-e[v],h[v]=m[v]/
y[v];f[0]=h[0];for(let v=1;v<a-1;v++)h[v]===0||h[v-1]===0||h[v-1]>0!=h[v]>0?f[v]=0:(f[v]=3*(y[v-1]+y[v])/((2*y[v]+y[v-1])/h[v-1]+(y[v]+2*y[v-1])/h[v]),isFinite(
f[v])||(f[v]=0));f[a-1]=h[a-2];for(let v=0;v<a-1;v++)s(c,e[v]+y[v]/3,t[v]+f[v]*y[v]/3,e[v+1]-y[v]/3,t[v+1]-f[v+1]*y[v]/3,e[v+1],t[v+1])}return c}var Cl=new Set;
function ea(){for(let e of Cl)e.syncRect(!0)}io&&(Pn(Uc,no,ea),Pn(qc,no,ea,!0),Pn(us,no,()=>{Ye.pxRatio=fe}));var fp=Ha(),pp=Ia();function ta(e,t,n,o){return(o?
[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>Ml(r,a,t,n))}function dp(e,t){return e.map((n,o)=>o==0?{}:Ne({},t,n))}function Ml(e,t,n,o){
return Ne({},t==0?n:o,e)}function Va(e,t,n){return t==null?so:[t,n]}var mp=Va;function hp(e,t,n){return t==null?so:cs(t,n,Dl,!0)}function Wa(e,t,n,o){return t==
null?so:ds(t,n,e.scales[o].log,!1)}var _p=Wa;function za(e,t,n,o){return t==null?so:Ll(t,n,e.scales[o].log,!1)}var gp=za;function yp(e,t,n,o,s){let r=st(Ri(e),Ri(
t)),a=t-e,c=Lt(s/o*a,n);do{let f=n[c],h=o*f/a;if(h>=s&&r+(f<5?cn.get(f):0)<=17)return[f,h]}while(++c<n.length);return[0,0]}function na(e){let t,n;return e=e.replace(
/(\d+)px/,(o,s)=>(t=Fe((n=+s)*fe))+"px"),[e,t,n]}function vp(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=ve(t[2]*fe,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),
t[1]=n})}function Ye(e,t,n){let o={mode:ae(e.mode,1)},s=o.mode;function r(l,u,p,d){let g=u.valToPct(l);return d+p*(u.dir==-1?1-g:g)}function a(l,u,p,d){let g=u.
valToPct(l);return d+p*(u.dir==-1?g:1-g)}function c(l,u,p,d){return u.ori==0?r(l,u,p,d):a(l,u,p,d)}o.valToPosH=r,o.valToPosV=a;let f=!1;o.status=0;let h=o.root=
kt(Tc);if(e.id!=null&&(h.id=e.id),dt(h,e.class),e.title){let l=kt(Ec,h);l.textContent=e.title}let m=At("canvas"),y=o.ctx=m.getContext("2d"),v=kt(Pc,h);Pn("click",
v,l=>{l.target===b&&(Se!=Bn||Ee!=Gn)&&je.click(o,l)},!0);let _=o.under=kt(Ac,v);v.appendChild(m);let b=o.over=kt(Lc,v);e=lo(e);let k=+ae(e.pxAlign,1),M=Zi(k);(e.
plugins||[]).forEach(l=>{l.opts&&(e=l.opts(o,e)||e)});let L=e.ms||.001,S=o.series=s==1?ta(e.series||[],Ki,Ji,!1):dp(e.series||[null],Yi),A=o.axes=ta(e.axes||[],
qi,Gi,!0),T=o.scales={},G=o.bands=e.bands||[];G.forEach(l=>{l.fill=ne(l.fill||null),l.dir=ae(l.dir,-1)});let D=s==2?S[1].facets[0].scale:S[0].scale,j={axes:Tu,series:wu},
q=(e.drawOrder||["axes","series"]).map(l=>j[l]);function Q(l){let u=l.distr==3?p=>jt(p>0?p:l.clamp(o,p,l.min,l.max,l.key)):l.distr==4?p=>ml(p,l.asinh):l.distr==
100?p=>l.fwd(p):p=>p;return p=>{let d=u(p),{_min:g,_max:w}=l,x=w-g;return(d-g)/x}}function U(l){let u=T[l];if(u==null){let p=(e.scales||Do)[l]||Do;if(p.from!=null){
U(p.from);let d=Ne({},T[p.from],p,{key:l});d.valToPct=Q(d),T[l]=d}else{u=T[l]=Ne({},l==D?Aa:tp,p),u.key=l;let d=u.time,g=u.range,w=un(g);if((l!=D||s==2&&!d)&&(w&&
(g[0]==null||g[1]==null)&&(g={min:g[0]==null?Ai:{mode:1,hard:g[0],soft:g[0]},max:g[1]==null?Ai:{mode:1,hard:g[1],soft:g[1]}},w=!1),!w&&hs(g))){let x=g;g=(C,E,$)=>E==
null?so:cs(E,$,x)}u.range=ne(g||(d?mp:l==D?u.distr==3?_p:u.distr==4?gp:Va:u.distr==3?Wa:u.distr==4?za:hp)),u.auto=ne(w?!1:u.auto),u.clamp=ne(u.clamp||ep),u._min=
u._max=null,u.valToPct=Q(u)}}}U("x"),U("y"),s==1&&S.forEach(l=>{U(l.scale)}),A.forEach(l=>{U(l.scale)});for(let l in e.scales)U(l);let P=T[D],K=P.distr,N,R;P.ori==
0?(dt(h,Cc),N=r,R=a):(dt(h,Mc),N=a,R=r);let F={};for(let l in T){let u=T[l];(u.min!=null||u.max!=null)&&(F[l]={min:u.min,max:u.max},u.min=u.max=null)}let J=e.tzDate||
(l=>new Date(Fe(l/L))),V=e.fmtDate||$l,$e=L==1?Mf(J):Af(J),we=Wi(J,Vi(L==1?Cf:Pf,V)),le=Ui(J,zi(Df,V)),he=[],X=o.legend=Ne({},$f,e.legend),W=o.cursor=Ne({},Wf,{
drag:{y:s==2}},e.cursor),Oe=X.show,Xe=W.show,Me=X.markers;X.idxs=he,Me.width=ne(Me.width),Me.dash=ne(Me.dash),Me.stroke=ne(Me.stroke),Me.fill=ne(Me.fill);let pe,
Tt,at,Pe=[],Rt=[],qt,_t=!1,Jt={};if(X.live){let l=S[1]?S[1].values:null;_t=l!=null,qt=_t?l(o,1,0):{_:0};for(let u in qt)Jt[u]=Pl}if(Oe)if(pe=At("table",Ic,h),at=
At("tbody",null,pe),X.mount(o,pe),_t){Tt=At("thead",null,pe,at);let l=At("tr",null,Tt);At("th",null,l);for(var Dn in qt)At("th",gi,l).textContent=Dn}else dt(pe,
Hc),X.live&&dt(pe,Fc);let Rn={show:!0},fo={show:!1};function $o(l,u){if(u==0&&(_t||!X.live||s==2))return so;let p=[],d=At("tr",Vc,at,at.childNodes[u]);dt(d,l.class),
l.show||dt(d,En);let g=At("th",null,d);if(Me.show){let C=kt(Wc,g);if(u>0){let E=Me.width(o,u);E&&(C.style.border=E+"px "+Me.dash(o,u)+" "+Me.stroke(o,u)),C.style.
background=Me.fill(o,u)}}let w=kt(gi,g);l.label instanceof HTMLElement?w.appendChild(l.label):w.textContent=l.label,u>0&&(Me.show||(w.style.color=l.width>0?Me.stroke(
o,u):Me.fill(o,u)),et("click",g,C=>{if(W._lock)return;_n(C);let E=S.indexOf(l);if((C.ctrlKey||C.metaKey)!=X.isolate){let $=S.some((O,H)=>H>0&&H!=E&&O.show);S.forEach(
(O,H)=>{H>0&&Ot(H,$?H==E?Rn:fo:Rn,!0,Re.setSeries)})}else Ot(E,{show:!l.show},!0,Re.setSeries)},!1),In&&et(bi,g,C=>{W._lock||(_n(C),Ot(S.indexOf(l),Yn,!0,Re.setSeries))},
!1));for(var x in qt){let C=At("td",zc,d);C.textContent="--",p.push(C)}return[d,p]}let fn=new Map;function et(l,u,p,d=!0){let g=fn.get(u)||{},w=W.bind[l](o,u,p,
d);w&&(Pn(l,u,g[l]=w),fn.set(u,g))}function Nn(l,u,p){let d=fn.get(u)||{};for(let g in d)(l==null||g==l)&&(bl(g,u,d[g]),delete d[g]);l==null&&fn.delete(u)}let Kt=0,
pn=0,Z=0,I=0,be=0,Ie=0,$n=be,dn=Ie,Nt=Z,mn=I,ut=0,gt=0,lt=0,Ct=0;o.bbox={};let bs=!1,Oo=!1,On=!1,hn=!1,Io=!1,yt=!1;function Ss(l,u,p){(p||l!=o.width||u!=o.height)&&
Gl(l,u),zn(!1),On=!0,Oo=!0,Un()}function Gl(l,u){o.width=Kt=Z=l,o.height=pn=I=u,be=Ie=0,du(),mu();let p=o.bbox;ut=p.left=Cn(be*fe,.5),gt=p.top=Cn(Ie*fe,.5),lt=p.
width=Cn(Z*fe,.5),Ct=p.height=Cn(I*fe,.5)}let cu=3;function fu(){let l=!1,u=0;for(;!l;){u++;let p=ku(u),d=xu(u);l=u==cu||p&&d,l||(Gl(o.width,o.height),Oo=!0)}}function pu({
width:l,height:u}){Ss(l,u)}o.setSize=pu;function du(){let l=!1,u=!1,p=!1,d=!1;A.forEach((g,w)=>{if(g.show&&g._show){let{side:x,_size:C}=g,E=x%2,$=g.label!=null?
g.labelSize:0,O=C+$;O>0&&(E?(Z-=O,x==3?(be+=O,d=!0):p=!0):(I-=O,x==0?(Ie+=O,l=!0):u=!0))}}),gn[0]=l,gn[1]=p,gn[2]=u,gn[3]=d,Z-=Qt[1]+Qt[3],be+=Qt[3],I-=Qt[2]+Qt[0],
Ie+=Qt[0]}function mu(){let l=be+Z,u=Ie+I,p=be,d=Ie;function g(w,x){switch(w){case 1:return l+=x,l-x;case 2:return u+=x,u-x;case 3:return p-=x,p+x;case 0:return d-=
x,d+x}}A.forEach((w,x)=>{if(w.show&&w._show){let C=w.side;w._pos=g(C,w._size),w.label!=null&&(w._lpos=g(C,w.labelSize))}})}if(W.dataIdx==null){let l=W.hover,u=l.
skip=new Set(l.skip??[]);u.add(void 0);let p=l.prox=ne(l.prox),d=l.bias??=0;W.dataIdx=(g,w,x,C)=>{if(w==0)return x;let E=x,$=p(g,w,x,C)??ye,O=$>=0&&$<ye,H=P.ori==
0?Z:I,Y=W.left,ue=t[0],re=t[w];if(u.has(re[x])){E=null;let te=null,B=null,z;if(d==0||d==-1)for(z=x;te==null&&z-- >0;)u.has(re[z])||(te=z);if(d==0||d==1)for(z=x;B==
null&&z++<re.length;)u.has(re[z])||(B=z);if(te!=null||B!=null)if(O){let xe=te==null?-1/0:N(ue[te],P,H,0),Ae=B==null?1/0:N(ue[B],P,H,0),Ke=Y-xe,_e=Ae-Y;Ke<=_e?Ke<=
$&&(E=te):_e<=$&&(E=B)}else E=B==null?te:te==null?B:x-te<=B-x?te:B}else O&&He(Y-N(ue[x],P,H,0))>$&&(E=null);return E}}let _n=l=>{W.event=l};W.idxs=he,W._lock=!1;
let Je=W.points;Je.show=ne(Je.show),Je.size=ne(Je.size),Je.stroke=ne(Je.stroke),Je.width=ne(Je.width),Je.fill=ne(Je.fill);let $t=o.focus=Ne({},e.focus||{alpha:.3},
W.focus),In=$t.prox>=0,Fn=In&&Je.one,vt=[],Hn=[],Vn=[];function jl(l,u){let p=Je.show(o,u);if(p instanceof HTMLElement)return dt(p,Oc),dt(p,l.class),Ut(p,-10,-10,
Z,I),b.insertBefore(p,vt[u]),p}function Yl(l,u){if(s==1||u>0){let p=s==1&&T[l.scale].time,d=l.value;l.value=p?Oi(d)?Ui(J,zi(d,V)):d||le:d||Qf,l.label=l.label||(p?
Uf:zf)}if(Fn||u>0){l.width=l.width==null?1:l.width,l.paths=l.paths||fp||ef,l.fillTo=ne(l.fillTo||np),l.pxAlign=+ae(l.pxAlign,k),l.pxRound=Zi(l.pxAlign),l.stroke=
ne(l.stroke||null),l.fill=ne(l.fill||null),l._stroke=l._fill=l._paths=l._focus=null;let p=Zf(st(1,l.width),1),d=l.points=Ne({},{size:p,width:st(1,p*.2),stroke:l.
stroke,space:p*2,paths:pp,_stroke:null,_fill:null},l.points);d.show=ne(d.show),d.filter=ne(d.filter),d.fill=ne(d.fill),d.stroke=ne(d.stroke),d.paths=ne(d.paths),
d.pxAlign=l.pxAlign}if(Oe){let p=$o(l,u);Pe.splice(u,0,p[0]),Rt.splice(u,0,p[1]),X.values.push(null)}if(Xe){he.splice(u,0,null);let p=null;Fn?u==0&&(p=jl(l,u)):
u>0&&(p=jl(l,u)),vt.splice(u,0,p),Hn.splice(u,0,0),Vn.splice(u,0,0)}qe("addSeries",u)}function hu(l,u){u=u??S.length,l=s==1?Ml(l,u,Ki,Ji):Ml(l,u,{},Yi),S.splice(
u,0,l),Yl(S[u],u)}o.addSeries=hu;function _u(l){if(S.splice(l,1),Oe){X.values.splice(l,1),Rt.splice(l,1);let u=Pe.splice(l,1)[0];Nn(null,u.firstChild),u.remove()}
Xe&&(he.splice(l,1),vt.splice(l,1)[0].remove(),Hn.splice(l,1),Vn.splice(l,1)),qe("delSeries",l)}o.delSeries=_u;let gn=[!1,!1,!1,!1];function gu(l,u){if(l._show=
l.show,l.show){let p=l.side%2,d=T[l.scale];d==null&&(l.scale=p?S[1].scale:D,d=T[l.scale]);let g=d.time;l.size=ne(l.size),l.space=ne(l.space),l.rotate=ne(l.rotate),
un(l.incrs)&&l.incrs.forEach(x=>{!cn.has(x)&&cn.set(x,fa(x))}),l.incrs=ne(l.incrs||(d.distr==2?kf:g?L==1?Tf:Ef:Mn)),l.splits=ne(l.splits||(g&&d.distr==1?$e:d.distr==
3?kl:d.distr==4?Bf:Kf)),l.stroke=ne(l.stroke),l.grid.stroke=ne(l.grid.stroke),l.ticks.stroke=ne(l.ticks.stroke),l.border.stroke=ne(l.border.stroke);let w=l.values;
l.values=un(w)&&!un(w[0])?ne(w):g?un(w)?Wi(J,Vi(w,V)):Oi(w)?Lf(J,w):w||we:w||qf,l.filter=ne(l.filter||(d.distr>=3&&d.log==10?Yf:d.distr==3&&d.log==2?Jf:ua)),l.font=
na(l.font),l.labelFont=na(l.labelFont),l._size=l.size(o,null,u,0),l._space=l._rotate=l._incrs=l._found=l._splits=l._values=null,l._size>0&&(gn[u]=!0,l._el=kt(Dc,
v))}}function po(l,u,p,d){let[g,w,x,C]=p,E=u%2,$=0;return E==0&&(C||w)&&($=u==0&&!g||u==2&&!x?Fe(qi.size/3):0),E==1&&(g||x)&&($=u==1&&!w||u==3&&!C?Fe(Gi.size/2):
0),$}let Jl=o.padding=(e.padding||[po,po,po,po]).map(l=>ne(ae(l,po))),Qt=o._padding=Jl.map((l,u)=>l(o,u,gn,0)),Ge,Ve=null,We=null,Fo=s==1?S[0].idxs:null,Mt=null,
mo=!1;function Ql(l,u){if(t=l??[],o.data=o._data=t,s==2){Ge=0;for(let p=1;p<S.length;p++)Ge+=t[p][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),Mt=t[0],Ge=
Mt.length;let p=t;if(K==2){p=t.slice();let d=p[0]=Array(Ge);for(let g=0;g<Ge;g++)d[g]=g}o._data=t=p}if(zn(!0),qe("setData"),K==2&&(On=!0),u!==!1){let p=P;p.auto(
o,mo)?ks():Xt(D,p.min,p.max),hn=hn||W.left>=0,yt=!0,Un()}}o.setData=Ql;function ks(){mo=!0;let l,u;s==1&&(Ge>0?(Ve=Fo[0]=0,We=Fo[1]=Ge-1,l=t[0][Ve],u=t[0][We],K==
2?(l=Ve,u=We):l==u&&(K==3?[l,u]=ds(l,l,P.log,!1):K==4?[l,u]=Ll(l,l,P.log,!1):P.time?u=l+Fe(86400/L):[l,u]=cs(l,u,Dl,!0))):(Ve=Fo[0]=l=null,We=Fo[1]=u=null)),Xt(
D,l,u)}let Ho,Wn,xs,Ts,Cs,Ms,Es,Ps,As,rt;function Zl(l,u,p,d,g,w){l??=vi,p??=Nl,d??="butt",g??=vi,w??="round",l!=Ho&&(y.strokeStyle=Ho=l),g!=Wn&&(y.fillStyle=Wn=
g),u!=xs&&(y.lineWidth=xs=u),w!=Cs&&(y.lineJoin=Cs=w),d!=Ms&&(y.lineCap=Ms=d),p!=Ts&&y.setLineDash(Ts=p)}function Xl(l,u,p,d){u!=Wn&&(y.fillStyle=Wn=u),l!=Es&&(y.
font=Es=l),p!=Ps&&(y.textAlign=Ps=p),d!=As&&(y.textBaseline=As=d)}function Ls(l,u,p,d,g=0){if(d.length>0&&l.auto(o,mo)&&(u==null||u.min==null)){let w=ae(Ve,0),x=ae(
We,d.length-1),C=p.min==null?jc(d,w,x,g,l.distr==3):[p.min,p.max];l.min=Dt(l.min,p.min=C[0]),l.max=st(l.max,p.max=C[1])}}let er={min:null,max:null};function yu(){
for(let d in T){let g=T[d];F[d]==null&&(g.min==null||F[D]!=null&&g.auto(o,mo))&&(F[d]=er)}for(let d in T){let g=T[d];F[d]==null&&g.from!=null&&F[g.from]!=null&&
(F[d]=er)}F[D]!=null&&zn(!0);let l={};for(let d in F){let g=F[d];if(g!=null){let w=l[d]=lo(T[d],of);if(g.min!=null)Ne(w,g);else if(d!=D||s==2)if(Ge==0&&w.from==
null){let x=w.range(o,null,null,d);w.min=x[0],w.max=x[1]}else w.min=ye,w.max=-ye}}if(Ge>0){S.forEach((d,g)=>{if(s==1){let w=d.scale,x=F[w];if(x==null)return;let C=l[w];
if(g==0){let E=C.range(o,C.min,C.max,w);C.min=E[0],C.max=E[1],Ve=Lt(C.min,t[0]),We=Lt(C.max,t[0]),We-Ve>1&&(t[0][Ve]<C.min&&Ve++,t[0][We]>C.max&&We--),d.min=Mt[Ve],
d.max=Mt[We]}else d.show&&d.auto&&Ls(C,x,d,t[g],d.sorted);d.idxs[0]=Ve,d.idxs[1]=We}else if(g>0&&d.show&&d.auto){let[w,x]=d.facets,C=w.scale,E=x.scale,[$,O]=t[g],
H=l[C],Y=l[E];H!=null&&Ls(H,F[C],w,$,w.sorted),Y!=null&&Ls(Y,F[E],x,O,x.sorted),d.min=x.min,d.max=x.max}});for(let d in l){let g=l[d],w=F[d];if(g.from==null&&(w==
null||w.min==null)){let x=g.range(o,g.min==ye?null:g.min,g.max==-ye?null:g.max,d);g.min=x[0],g.max=x[1]}}}for(let d in l){let g=l[d];if(g.from!=null){let w=l[g.
from];if(w.min==null)g.min=g.max=null;else{let x=g.range(o,w.min,w.max,d);g.min=x[0],g.max=x[1]}}}let u={},p=!1;for(let d in l){let g=l[d],w=T[d];if(w.min!=g.min||
w.max!=g.max){w.min=g.min,w.max=g.max;let x=w.distr;w._min=x==3?jt(w.min):x==4?ml(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?jt(w.max):x==4?ml(w.max,w.
asinh):x==100?w.fwd(w.max):w.max,u[d]=p=!0}}if(p){S.forEach((d,g)=>{s==2?g>0&&u.y&&(d._paths=null):u[d.scale]&&(d._paths=null)});for(let d in u)On=!0,qe("setSca\
le",d);Xe&&W.left>=0&&(hn=yt=!0)}for(let d in F)F[d]=null}function vu(l){let u=Sl(Ve-1,0,Ge-1),p=Sl(We+1,0,Ge-1);for(;l[u]==null&&u>0;)u--;for(;l[p]==null&&p<Ge-
1;)p++;return[u,p]}function wu(){if(Ge>0){let l=S.some(u=>u._focus)&&rt!=$t.alpha;l&&(y.globalAlpha=rt=$t.alpha),S.forEach((u,p)=>{if(p>0&&u.show&&(tr(p,!1),tr(
p,!0),u._paths==null)){let d=rt;rt!=u.alpha&&(y.globalAlpha=rt=u.alpha);let g=s==2?[0,t[p][0].length-1]:vu(t[p]);u._paths=u.paths(o,p,g[0],g[1]),rt!=d&&(y.globalAlpha=
rt=d)}}),S.forEach((u,p)=>{if(p>0&&u.show){let d=rt;rt!=u.alpha&&(y.globalAlpha=rt=u.alpha),u._paths!=null&&nr(p,!1);{let g=u._paths!=null?u._paths.gaps:null,w=u.
points.show(o,p,Ve,We,g),x=u.points.filter(o,p,w,g);(w||x)&&(u.points._paths=u.points.paths(o,p,Ve,We,x),nr(p,!0))}rt!=d&&(y.globalAlpha=rt=d),qe("drawSeries",p)}}),
l&&(y.globalAlpha=rt=1)}}function tr(l,u){let p=u?S[l].points:S[l];p._stroke=p.stroke(o,l),p._fill=p.fill(o,l)}function nr(l,u){let p=u?S[l].points:S[l],{stroke:d,
fill:g,clip:w,flags:x,_stroke:C=p._stroke,_fill:E=p._fill,_width:$=p.width}=p._paths;$=ve($*fe,3);let O=null,H=$%2/2;u&&E==null&&(E=$>0?"#fff":C);let Y=p.pxAlign==
1&&H>0;if(Y&&y.translate(H,H),!u){let ue=ut-$/2,re=gt-$/2,te=lt+$,B=Ct+$;O=new Path2D,O.rect(ue,re,te,B)}u?Ds(C,$,p.dash,p.cap,E,d,g,x,w):bu(l,C,$,p.dash,p.cap,
E,d,g,x,O,w),Y&&y.translate(-H,-H)}function bu(l,u,p,d,g,w,x,C,E,$,O){let H=!1;E!=0&&G.forEach((Y,ue)=>{if(Y.series[0]==l){let re=S[Y.series[1]],te=t[Y.series[1]],
B=(re._paths||Do).band;un(B)&&(B=Y.dir==1?B[0]:B[1]);let z,xe=null;re.show&&B&&Jc(te,Ve,We)?(xe=Y.fill(o,ue)||w,z=re._paths.clip):B=null,Ds(u,p,d,g,xe,x,C,E,$,O,
z,B),H=!0}}),H||Ds(u,p,d,g,w,x,C,E,$,O)}let or=ro|Tl;function Ds(l,u,p,d,g,w,x,C,E,$,O,H){Zl(l,u,p,d,g),(E||$||H)&&(y.save(),E&&y.clip(E),$&&y.clip($)),H?(C&or)==
or?(y.clip(H),O&&y.clip(O),Wo(g,x),Vo(l,w,u)):C&Tl?(Wo(g,x),y.clip(H),Vo(l,w,u)):C&ro&&(y.save(),y.clip(H),O&&y.clip(O),Wo(g,x),y.restore(),Vo(l,w,u)):(Wo(g,x),
Vo(l,w,u)),(E||$||H)&&y.restore()}function Vo(l,u,p){p>0&&(u instanceof Map?u.forEach((d,g)=>{y.strokeStyle=Ho=g,y.stroke(d)}):u!=null&&l&&y.stroke(u))}function Wo(l,u){
u instanceof Map?u.forEach((p,d)=>{y.fillStyle=Wn=d,y.fill(p)}):u!=null&&l&&y.fill(u)}function Su(l,u,p,d){let g=A[l],w;if(d<=0)w=[0,0];else{let x=g._space=g.space(
o,l,u,p,d),C=g._incrs=g.incrs(o,l,u,p,d,x);w=yp(u,p,C,d,x)}return g._found=w}function Rs(l,u,p,d,g,w,x,C,E,$){let O=x%2/2;k==1&&y.translate(O,O),Zl(C,x,E,$,C),y.
beginPath();let H,Y,ue,re,te=g+(d==0||d==3?-w:w);p==0?(Y=g,re=te):(H=g,ue=te);for(let B=0;B<l.length;B++)u[B]!=null&&(p==0?H=ue=l[B]:Y=re=l[B],y.moveTo(H,Y),y.lineTo(
ue,re));y.stroke(),k==1&&y.translate(-O,-O)}function ku(l){let u=!0;return A.forEach((p,d)=>{if(!p.show)return;let g=T[p.scale];if(g.min==null){p._show&&(u=!1,p.
_show=!1,zn(!1));return}else p._show||(u=!1,p._show=!0,zn(!1));let w=p.side,x=w%2,{min:C,max:E}=g,[$,O]=Su(d,C,E,x==0?Z:I);if(O==0)return;let H=g.distr==2,Y=p._splits=
p.splits(o,d,C,E,$,O,H),ue=g.distr==2?Y.map(z=>Mt[z]):Y,re=g.distr==2?Mt[Y[1]]-Mt[Y[0]]:$,te=p._values=p.values(o,p.filter(o,ue,d,O,re),d,O,re);p._rotate=w==2?p.
rotate(o,te,d,O):0;let B=p._size;p._size=xt(p.size(o,te,d,l)),B!=null&&p._size!=B&&(u=!1)}),u}function xu(l){let u=!0;return Jl.forEach((p,d)=>{let g=p(o,d,gn,l);
g!=Qt[d]&&(u=!1),Qt[d]=g}),u}function Tu(){for(let l=0;l<A.length;l++){let u=A[l];if(!u.show||!u._show)continue;let p=u.side,d=p%2,g,w,x=u.stroke(o,l),C=p==0||p==
3?-1:1,[E,$]=u._found;if(u.label!=null){let nt=u.labelGap*C,pt=Fe((u._lpos+nt)*fe);Xl(u.labelFont[0],x,"center",p==2?"top":yi),y.save(),d==1?(g=w=0,y.translate(
pt,Fe(gt+Ct/2)),y.rotate((p==3?-as:as)/2)):(g=Fe(ut+lt/2),w=pt);let wn=ia(u.label)?u.label(o,l,E,$):u.label;y.fillText(wn,g,w),y.restore()}if($==0)continue;let O=T[u.
scale],H=d==0?lt:Ct,Y=d==0?ut:gt,ue=u._splits,re=O.distr==2?ue.map(nt=>Mt[nt]):ue,te=O.distr==2?Mt[ue[1]]-Mt[ue[0]]:E,B=u.ticks,z=u.border,xe=B.show?B.size:0,Ae=Fe(
xe*fe),Ke=Fe((u.alignTo==2?u._size-xe-u.gap:u.gap)*fe),_e=u._rotate*-as/180,Le=M(u._pos*fe),ct=(Ae+Ke)*C,tt=Le+ct;w=d==0?tt:0,g=d==1?tt:0;let wt=u.font[0],Et=u.
align==1?eo:u.align==2?fl:_e>0?eo:_e<0?fl:d==0?"center":p==3?fl:eo,Ft=_e||d==1?"middle":p==2?"top":yi;Xl(wt,x,Et,Ft);let ft=u.font[1]*u.lineGap,bt=ue.map(nt=>M(
c(nt,O,H,Y))),Pt=u._values;for(let nt=0;nt<Pt.length;nt++){let pt=Pt[nt];if(pt!=null){d==0?g=bt[nt]:w=bt[nt],pt=""+pt;let wn=pt.indexOf(`
`)==-1?[pt]:pt.split(/\n/gm);for(let ot=0;ot<wn.length;ot++){let Sr=wn[ot];_e?(y.save(),y.translate(g,w+ot*ft),y.rotate(_e),y.fillText(Sr,0,0),y.restore()):y.fillText(
Sr,g,w+ot*ft)}}}B.show&&Rs(bt,B.filter(o,re,l,$,te),d,p,Le,Ae,ve(B.width*fe,3),B.stroke(o,l),B.dash,B.cap);let Ht=u.grid;Ht.show&&Rs(bt,Ht.filter(o,re,l,$,te),d,
d==0?2:1,d==0?gt:ut,d==0?Ct:lt,ve(Ht.width*fe,3),Ht.stroke(o,l),Ht.dash,Ht.cap),z.show&&Rs([Le],[1],d==0?1:0,d==0?1:2,d==1?gt:ut,d==1?Ct:lt,ve(z.width*fe,3),z.stroke(
o,l),z.dash,z.cap)}qe("drawAxes")}function zn(l){S.forEach((u,p)=>{p>0&&(u._paths=null,l&&(s==1?(u.min=null,u.max=null):u.facets.forEach(d=>{d.min=null,d.max=null})))})}
let zo=!1,Ns=!1,ho=[];function Cu(){Ns=!1;for(let l=0;l<ho.length;l++)qe(...ho[l]);ho.length=0}function Un(){zo||(ff(sr),zo=!0)}function Mu(l,u=!1){zo=!0,Ns=u,l(
o),sr(),u&&ho.length>0&&queueMicrotask(Cu)}o.batch=Mu;function sr(){if(bs&&(yu(),bs=!1),On&&(fu(),On=!1),Oo){if(Ce(_,eo,be),Ce(_,"top",Ie),Ce(_,Eo,Z),Ce(_,Po,I),
Ce(b,eo,be),Ce(b,"top",Ie),Ce(b,Eo,Z),Ce(b,Po,I),Ce(v,Eo,Kt),Ce(v,Po,pn),m.width=Fe(Kt*fe),m.height=Fe(pn*fe),A.forEach(({_el:l,_show:u,_size:p,_pos:d,side:g})=>{
if(l!=null)if(u){let w=g===3||g===0?p:0,x=g%2==1;Ce(l,x?"left":"top",d-w),Ce(l,x?"width":"height",p),Ce(l,x?"top":"left",x?Ie:be),Ce(l,x?"height":"width",x?I:Z),
wl(l,En)}else dt(l,En)}),Ho=Wn=xs=Cs=Ms=Es=Ps=As=Ts=null,rt=1,yo(!0),be!=$n||Ie!=dn||Z!=Nt||I!=mn){zn(!1);let l=Z/Nt,u=I/mn;if(Xe&&!hn&&W.left>=0){W.left*=l,W.top*=
u,qn&&Ut(qn,Fe(W.left),0,Z,I),Kn&&Ut(Kn,0,Fe(W.top),Z,I);for(let p=0;p<vt.length;p++){let d=vt[p];d!=null&&(Hn[p]*=l,Vn[p]*=u,Ut(d,xt(Hn[p]),xt(Vn[p]),Z,I))}}if(ke.
show&&!Io&&ke.left>=0&&ke.width>0){ke.left*=l,ke.width*=l,ke.top*=u,ke.height*=u;for(let p in Vs)Ce(jn,p,ke[p])}$n=be,dn=Ie,Nt=Z,mn=I}qe("setSize"),Oo=!1}Kt>0&&
pn>0&&(y.clearRect(0,0,m.width,m.height),qe("drawClear"),q.forEach(l=>l()),qe("draw")),ke.show&&Io&&(Uo(ke),Io=!1),Xe&&hn&&(vn(null,!0,!1),hn=!1),X.show&&X.live&&
yt&&(Fs(),yt=!1),f||(f=!0,o.status=1,qe("ready")),mo=!1,zo=!1}o.redraw=(l,u)=>{On=u||!1,l!==!1?Xt(D,P.min,P.max):Un()};function $s(l,u){let p=T[l];if(p.from==null){
if(Ge==0){let d=p.range(o,u.min,u.max,l);u.min=d[0],u.max=d[1]}if(u.min>u.max){let d=u.min;u.min=u.max,u.max=d}if(Ge>1&&u.min!=null&&u.max!=null&&u.max-u.min<1e-16)
return;l==D&&p.distr==2&&Ge>0&&(u.min=Lt(u.min,t[0]),u.max=Lt(u.max,t[0]),u.min==u.max&&u.max++),F[l]=u,bs=!0,Un()}}o.setScale=$s;let Os,Is,qn,Kn,lr,rr,Bn,Gn,ir,
ar,Se,Ee,Zt=!1,je=W.drag,ze=je.x,Ue=je.y;Xe&&(W.x&&(Os=kt(Nc,b)),W.y&&(Is=kt($c,b)),P.ori==0?(qn=Os,Kn=Is):(qn=Is,Kn=Os),Se=W.left,Ee=W.top);let ke=o.select=Ne(
{show:!0,over:!0,left:0,width:0,top:0,height:0},e.select),jn=ke.show?kt(Rc,ke.over?b:_):null;function Uo(l,u){if(ke.show){for(let p in l)ke[p]=l[p],p in Vs&&Ce(
jn,p,l[p]);u!==!1&&qe("setSelect")}}o.setSelect=Uo;function Eu(l){if(S[l].show)Oe&&wl(Pe[l],En);else if(Oe&&dt(Pe[l],En),Xe){let p=Fn?vt[0]:vt[l];p!=null&&Ut(p,
-10,-10,Z,I)}}function Xt(l,u,p){$s(l,{min:u,max:p})}function Ot(l,u,p,d){u.focus!=null&&Ru(l),u.show!=null&&S.forEach((g,w)=>{w>0&&(l==w||l==null)&&(g.show=u.show,
Eu(w),s==2?(Xt(g.facets[0].scale,null,null),Xt(g.facets[1].scale,null,null)):Xt(g.scale,null,null),Un())}),p!==!1&&qe("setSeries",l,u),d&&vo("setSeries",o,l,u)}
o.setSeries=Ot;function Pu(l,u){Ne(G[l],u)}function Au(l,u){l.fill=ne(l.fill||null),l.dir=ae(l.dir,-1),u=u??G.length,G.splice(u,0,l)}function Lu(l){l==null?G.length=
0:G.splice(l,1)}o.addBand=Au,o.setBand=Pu,o.delBand=Lu;function Du(l,u){S[l].alpha=u,Xe&&vt[l]!=null&&(vt[l].style.opacity=u),Oe&&Pe[l]&&(Pe[l].style.opacity=u)}
let Bt,en,yn,Yn={focus:!0};function Ru(l){if(l!=yn){let u=l==null,p=$t.alpha!=1;S.forEach((d,g)=>{if(s==1||g>0){let w=u||g==0||g==l;d._focus=u?null:w,p&&Du(g,w?
1:$t.alpha)}}),yn=l,p&&Un()}}Oe&&In&&et(Si,pe,l=>{W._lock||(_n(l),yn!=null&&Ot(null,Yn,!0,Re.setSeries))});function It(l,u,p){let d=T[u];p&&(l=l/fe-(d.ori==1?Ie:
be));let g=Z;d.ori==1&&(g=I,l=g-l),d.dir==-1&&(l=g-l);let w=d._min,x=d._max,C=l/g,E=w+(x-w)*C,$=d.distr;return $==3?oo(10,E):$==4?Zc(E,d.asinh):$==100?d.bwd(E):
E}function Nu(l,u){let p=It(l,D,u);return Lt(p,t[0],Ve,We)}o.valToIdx=l=>Lt(l,t[0]),o.posToIdx=Nu,o.posToVal=It,o.valToPos=(l,u,p)=>T[u].ori==0?r(l,T[u],p?lt:Z,
p?ut:0):a(l,T[u],p?Ct:I,p?gt:0),o.setCursor=(l,u,p)=>{Se=l.left,Ee=l.top,vn(null,u,p)};function ur(l,u){Ce(jn,eo,ke.left=l),Ce(jn,Eo,ke.width=u)}function cr(l,u){
Ce(jn,"top",ke.top=l),Ce(jn,Po,ke.height=u)}let _o=P.ori==0?ur:cr,go=P.ori==1?ur:cr;function $u(){if(Oe&&X.live)for(let l=s==2?1:0;l<S.length;l++){if(l==0&&_t)continue;
let u=X.values[l],p=0;for(let d in u)Rt[l][p++].firstChild.nodeValue=u[d]}}function Fs(l,u){if(l!=null&&(l.idxs?l.idxs.forEach((p,d)=>{he[d]=p}):nf(l.idx)||he.fill(
l.idx),X.idx=he[0]),Oe&&X.live){for(let p=0;p<S.length;p++)(p>0||s==1&&!_t)&&Ou(p,he[p]);$u()}yt=!1,u!==!1&&qe("setLegend")}o.setLegend=Fs;function Ou(l,u){let p=S[l],
d=l==0&&K==2?Mt:t[l],g;_t?g=p.values(o,l,u)??Jt:(g=p.value(o,u==null?null:d[u],l,u),g=g==null?Jt:{_:g}),X.values[l]=g}function vn(l,u,p){ir=Se,ar=Ee,[Se,Ee]=W.move(
o,Se,Ee),W.left=Se,W.top=Ee,Xe&&(qn&&Ut(qn,Fe(Se),0,Z,I),Kn&&Ut(Kn,0,Fe(Ee),Z,I));let d,g=Ve>We;Bt=ye,en=null;let w=P.ori==0?Z:I,x=P.ori==1?Z:I;if(Se<0||Ge==0||
g){d=W.idx=null;for(let C=0;C<S.length;C++){let E=vt[C];E!=null&&Ut(E,-10,-10,Z,I)}In&&Ot(null,Yn,!0,l==null&&Re.setSeries),X.live&&(he.fill(d),yt=!0)}else{let C,
E,$;s==1&&(C=P.ori==0?Se:Ee,E=It(C,D),d=W.idx=Lt(E,t[0],Ve,We),$=N(t[0][d],P,w,0));let O=-10,H=-10,Y=0,ue=0,re=!0,te="",B="";for(let z=s==2?1:0;z<S.length;z++){
let xe=S[z],Ae=he[z],Ke=Ae==null?null:s==1?t[z][Ae]:t[z][1][Ae],_e=W.dataIdx(o,z,d,E),Le=_e==null?null:s==1?t[z][_e]:t[z][1][_e];if(yt=yt||Le!=Ke||_e!=Ae,he[z]=
_e,z>0&&xe.show){let ct=_e==null?-10:_e==d?$:N(s==1?t[0][_e]:t[z][0][_e],P,w,0),tt=Le==null?-10:R(Le,s==1?T[xe.scale]:T[xe.facets[1].scale],x,0);if(In&&Le!=null){
let wt=P.ori==1?Se:Ee,Et=He($t.dist(o,z,_e,tt,wt));if(Et<Bt){let Ft=$t.bias;if(Ft!=0){let ft=It(wt,xe.scale),bt=Le>=0?1:-1,Pt=ft>=0?1:-1;Pt==bt&&(Pt==1?Ft==1?Le>=
ft:Le<=ft:Ft==1?Le<=ft:Le>=ft)&&(Bt=Et,en=z)}else Bt=Et,en=z}}if(yt||Fn){let wt,Et;P.ori==0?(wt=ct,Et=tt):(wt=tt,Et=ct);let Ft,ft,bt,Pt,Ht,nt,pt=!0,wn=Je.bbox;if(wn!=
null){pt=!1;let ot=wn(o,z);bt=ot.left,Pt=ot.top,Ft=ot.width,ft=ot.height}else bt=wt,Pt=Et,Ft=ft=Je.size(o,z);if(nt=Je.fill(o,z),Ht=Je.stroke(o,z),Fn)z==en&&Bt<=
$t.prox&&(O=bt,H=Pt,Y=Ft,ue=ft,re=pt,te=nt,B=Ht);else{let ot=vt[z];ot!=null&&(Hn[z]=bt,Vn[z]=Pt,Pi(ot,Ft,ft,pt),Mi(ot,nt,Ht),Ut(ot,xt(bt),xt(Pt),Z,I))}}}}if(Fn){
let z=$t.prox,xe=yn==null?Bt<=z:Bt>z||en!=yn;if(yt||xe){let Ae=vt[0];Ae!=null&&(Hn[0]=O,Vn[0]=H,Pi(Ae,Y,ue,re),Mi(Ae,te,B),Ut(Ae,xt(O),xt(H),Z,I))}}}if(ke.show&&
Zt)if(l!=null){let[C,E]=Re.scales,[$,O]=Re.match,[H,Y]=l.cursor.sync.scales,ue=l.cursor.drag;if(ze=ue._x,Ue=ue._y,ze||Ue){let{left:re,top:te,width:B,height:z}=l.
select,xe=l.scales[H].ori,Ae=l.posToVal,Ke,_e,Le,ct,tt,wt=C!=null&&$(C,H),Et=E!=null&&O(E,Y);wt&&ze?(xe==0?(Ke=re,_e=B):(Ke=te,_e=z),Le=T[C],ct=N(Ae(Ke,H),Le,w,
0),tt=N(Ae(Ke+_e,H),Le,w,0),_o(Dt(ct,tt),He(tt-ct))):_o(0,w),Et&&Ue?(xe==1?(Ke=re,_e=B):(Ke=te,_e=z),Le=T[E],ct=R(Ae(Ke,Y),Le,x,0),tt=R(Ae(Ke+_e,Y),Le,x,0),go(Dt(
ct,tt),He(tt-ct))):go(0,x)}else Ws()}else{let C=He(ir-lr),E=He(ar-rr);if(P.ori==1){let Y=C;C=E,E=Y}ze=je.x&&C>=je.dist,Ue=je.y&&E>=je.dist;let $=je.uni;$!=null?
ze&&Ue&&(ze=C>=$,Ue=E>=$,!ze&&!Ue&&(E>C?Ue=!0:ze=!0)):je.x&&je.y&&(ze||Ue)&&(ze=Ue=!0);let O,H;ze&&(P.ori==0?(O=Bn,H=Se):(O=Gn,H=Ee),_o(Dt(O,H),He(H-O)),Ue||go(
0,x)),Ue&&(P.ori==1?(O=Bn,H=Se):(O=Gn,H=Ee),go(Dt(O,H),He(H-O)),ze||_o(0,w)),!ze&&!Ue&&(_o(0,0),go(0,0))}if(je._x=ze,je._y=Ue,l==null){if(p){if(br!=null){let[C,
E]=Re.scales;Re.values[0]=C!=null?It(P.ori==0?Se:Ee,C):null,Re.values[1]=E!=null?It(P.ori==1?Se:Ee,E):null}vo(pl,o,Se,Ee,Z,I,d)}if(In){let C=p&&Re.setSeries,E=$t.
prox;yn==null?Bt<=E&&Ot(en,Yn,!0,C):Bt>E?Ot(null,Yn,!0,C):en!=yn&&Ot(en,Yn,!0,C)}}yt&&(X.idx=d,Fs()),u!==!1&&qe("setCursor")}let tn=null;Object.defineProperty(o,
"rect",{get(){return tn==null&&yo(!1),tn}});function yo(l=!1){l?tn=null:(tn=b.getBoundingClientRect(),qe("syncRect",tn))}function fr(l,u,p,d,g,w,x){W._lock||Zt&&
l!=null&&l.movementX==0&&l.movementY==0||(Hs(l,u,p,d,g,w,x,!1,l!=null),l!=null?vn(null,!0,!0):vn(u,!0,!1))}function Hs(l,u,p,d,g,w,x,C,E){if(tn==null&&yo(!1),_n(
l),l!=null)p=l.clientX-tn.left,d=l.clientY-tn.top;else{if(p<0||d<0){Se=-10,Ee=-10;return}let[$,O]=Re.scales,H=u.cursor.sync,[Y,ue]=H.values,[re,te]=H.scales,[B,
z]=Re.match,xe=u.axes[0].side%2==1,Ae=P.ori==0?Z:I,Ke=P.ori==1?Z:I,_e=xe?w:g,Le=xe?g:w,ct=xe?d:p,tt=xe?p:d;if(re!=null?p=B($,re)?c(Y,T[$],Ae,0):-10:p=Ae*(ct/_e),
te!=null?d=z(O,te)?c(ue,T[O],Ke,0):-10:d=Ke*(tt/Le),P.ori==1){let wt=p;p=d,d=wt}}E&&(u==null||u.cursor.event.type==pl)&&((p<=1||p>=Z-1)&&(p=Cn(p,Z)),(d<=1||d>=I-
1)&&(d=Cn(d,I))),C?(lr=p,rr=d,[Bn,Gn]=W.move(o,p,d)):(Se=p,Ee=d)}let Vs={width:0,height:0,left:0,top:0};function Ws(){Uo(Vs,!1)}let pr,dr,mr,hr;function _r(l,u,p,d,g,w,x){
Zt=!0,ze=Ue=je._x=je._y=!1,Hs(l,u,p,d,g,w,x,!0,!1),l!=null&&(et(dl,yl,gr,!1),vo(wi,o,Bn,Gn,Z,I,null));let{left:C,top:E,width:$,height:O}=ke;pr=C,dr=E,mr=$,hr=O}
function gr(l,u,p,d,g,w,x){Zt=je._x=je._y=!1,Hs(l,u,p,d,g,w,x,!1,!0);let{left:C,top:E,width:$,height:O}=ke,H=$>0||O>0,Y=pr!=C||dr!=E||mr!=$||hr!=O;if(H&&Y&&Uo(ke),
je.setScale&&H&&Y){let ue=C,re=$,te=E,B=O;if(P.ori==1&&(ue=E,re=O,te=C,B=$),ze&&Xt(D,It(ue,D),It(ue+re,D)),Ue)for(let z in T){let xe=T[z];z!=D&&xe.from==null&&xe.
min!=ye&&Xt(z,It(te+B,z),It(te,z))}Ws()}else W.lock&&(W._lock=!W._lock,vn(u,!0,l!=null));l!=null&&(Nn(dl,yl),vo(dl,o,Se,Ee,Z,I,null))}function Iu(l,u,p,d,g,w,x){
if(W._lock)return;_n(l);let C=Zt;if(Zt){let E=!0,$=!0,O=10,H,Y;P.ori==0?(H=ze,Y=Ue):(H=Ue,Y=ze),H&&Y&&(E=Se<=O||Se>=Z-O,$=Ee<=O||Ee>=I-O),H&&E&&(Se=Se<Bn?0:Z),Y&&
$&&(Ee=Ee<Gn?0:I),vn(null,!0,!0),Zt=!1}Se=-10,Ee=-10,he.fill(null),vn(null,!0,!0),C&&(Zt=C)}function yr(l,u,p,d,g,w,x){W._lock||(_n(l),ks(),Ws(),l!=null&&vo(ki,
o,Se,Ee,Z,I,null))}function vr(){A.forEach(vp),Ss(o.width,o.height,!0)}Pn(us,no,vr);let Jn={};Jn.mousedown=_r,Jn.mousemove=fr,Jn.mouseup=gr,Jn.dblclick=yr,Jn.setSeries=
(l,u,p,d)=>{let g=Re.match[2];p=g(o,u,p),p!=-1&&Ot(p,d,!0,!1)},Xe&&(et(wi,b,_r),et(pl,b,fr),et(bi,b,l=>{_n(l),yo(!1)}),et(Si,b,Iu),et(ki,b,yr),Cl.add(o),o.syncRect=
yo);let qo=o.hooks=e.hooks||{};function qe(l,u,p){Ns?ho.push([l,u,p]):l in qo&&qo[l].forEach(d=>{d.call(null,o,u,p)})}(e.plugins||[]).forEach(l=>{for(let u in l.
hooks)qo[u]=(qo[u]||[]).concat(l.hooks[u])});let wr=(l,u,p)=>p,Re=Ne({key:null,setSeries:!1,filters:{pub:Ni,sub:Ni},scales:[D,S[1]?S[1].scale:null],match:[$i,$i,
wr],values:[null,null]},W.sync);Re.match.length==2&&Re.match.push(wr),W.sync=Re;let br=Re.key,zs=La(br);function vo(l,u,p,d,g,w,x){Re.filters.pub(l,u,p,d,g,w,x)&&
zs.pub(l,u,p,d,g,w,x)}zs.sub(o);function Fu(l,u,p,d,g,w,x){Re.filters.sub(l,u,p,d,g,w,x)&&Jn[l](null,u,p,d,g,w,x)}o.pub=Fu;function Hu(){zs.unsub(o),Cl.delete(o),
fn.clear(),bl(us,no,vr),h.remove(),pe?.remove(),qe("destroy")}o.destroy=Hu;function Us(){qe("init",e,t),Ql(t||e.data,!1),F[D]?$s(D,F[D]):ks(),Io=ke.show&&(ke.width>
0||ke.height>0),hn=yt=!0,Ss(e.width,e.height)}return S.forEach(Yl),A.forEach(gu),n?n instanceof HTMLElement?(n.appendChild(h),Us()):n(o,Us):Us(),o}Ye.assign=Ne;
Ye.fmtNum=Rl;Ye.rangeNum=cs;Ye.rangeLog=ds;Ye.rangeAsinh=Ll;Ye.orient=Ln;Ye.pxRatio=fe;Ye.join=cf;Ye.fmtDate=$l,Ye.tzDate=bf;Ye.sync=La;{Ye.addGap=op,Ye.clipGaps=
_s;let e=Ye.paths={points:Ia};e.linear=Ha,e.stepped=rp,e.bars=ip,e.spline=up}var wp=150,bp=60,Sp=[1,2,5].flatMap(e=>Array.from({length:10},(t,n)=>e*10**n)).sort((e,t)=>e-t);function Ua({title:e,times:t,nodes:n,values:o,format:s,max:r,whole:a}){
let{ref:c,width:f}=Xn(),h=Tn("(prefers-color-scheme: dark)"),m=Qe(void 0),y=n.map((_,b)=>{let k=o[b].at(-1);return`${ee(_)} ${k==null?"unknown":s(k)}`}),v=xn(1e3*
((t.at(-1)??0)-(t[0]??0)));return me(()=>{if(f===0)return;let _=getComputedStyle(c.current),b=L=>_.getPropertyValue(L),k={stroke:b("--quiet"),font:`11px ${_.fontFamily}`,
grid:{stroke:b("--line"),width:1},ticks:{show:!1}},M={width:f,height:wp,legend:{show:!1},cursor:{y:!1,points:{size:5}},scales:{x:{range:(L,S,A)=>[Math.min(S,A-bp),
A]},y:{range:(L,S,A)=>[0,r??Math.max(a?4:0,A*1.15)]}},series:[{},...n.map((L,S)=>({stroke:b(`--series-${S%8}`),width:1.5,points:{show:!1}}))],axes:[{...k,size:24,
space:70,values:(L,S)=>S.map(kp)},{...k,size:58,space:36,values:(L,S)=>S.map(s),...a&&{incrs:Sp}}]};return m.current=new Ye(M,[t,...o],c.current),()=>m.current?.
destroy()},[f,h,n.join()]),me(()=>m.current?.setData([t,...o]),[t.at(-1)]),i("figure",{class:"chart",children:[i("figcaption",{children:e}),i("div",{ref:c,class:"\
plot",role:"img","aria-label":`${e} in the last ${v}; now ${y.join(", ")}`})]})}function kp(e){return new Date(e*1e3).toLocaleTimeString("en-GB",{hour:"2-digit",
minute:"2-digit",second:"2-digit"})}var qa=e=>se(Math.round(e)),xp=[{title:"Processor",read:e=>e.cpu,format:ko,max:1},{title:"Heap",read:e=>e.heap,format:Vt},{title:"Processes",read:e=>e.processes,
format:qa,whole:!0},{title:"Messages a second to other nodes",read:e=>e.messages,format:qa,whole:!0}];function Ka(){let{history:e}=oe,t=[...new Set(e.flatMap(s=>[
...s.nodes.keys()]))],n=e.map(s=>s.time),o=(s,r)=>e.map(({nodes:a})=>{let c=a.get(s);return(c&&r(c))??null});return i("section",{class:"card",children:[i("h2",{
children:"Load"}),i("ul",{class:"legend","aria-hidden":"true",children:t.map((s,r)=>i("li",{class:`series-${r%8}`,children:ee(s)},s))}),i("div",{class:"charts",
children:xp.map(({title:s,read:r,...a})=>i(Ua,{title:s,times:n,nodes:t,...a,values:t.map(c=>o(c,r))},s))})]})}var Tp=8;function Ba({cluster:e}){let t=e.nodes.filter(n=>n.state!=="left");return i("section",{class:"card",children:[i("h2",{children:"Who sees whom"}),i("p",
{class:"quiet",children:"Each row tells what one node sees, and how much it sends there. A lost node cannot be asked."}),i("div",{class:"wide",tabIndex:0,role:"\
region","aria-label":"Who sees whom",children:i("table",{class:t.length>Tp?"links many":"links",children:[i("thead",{children:i("tr",{children:[i("td",{}),t.map(
n=>i("th",{scope:"col",title:n.name,children:ee(n.name)},n.name))]})}),i("tbody",{children:t.map(n=>i("tr",{children:[i("th",{scope:"row",title:n.name,children:ee(
n.name)}),t.map(o=>i(Cp,{from:n,to:o},o.name))]},n.name))})]})})]})}function Cp({from:e,to:t}){if(e===t)return i("td",{class:"self",children:"·"});let n=To(e,t);
if(n===void 0)return i("td",{class:"unknown",children:"?"});if(!n)return i("td",{class:"blind",children:"✕ no"});let o=e.links?.find(a=>a.peer===t.name),s=il(
oe.recent[0],oe.cluster,e.name,t.name,"sentBytes"),r=o?.queuedBytes??0;return i("td",{class:"seen",title:o&&`${se(o.waiting)} senders wait, ${Vt(r)} queued`,children:[
"✓ ",s!==void 0&&i("span",{class:"rate",children:`${Vt(s)}/s`}),r>1e6&&i("span",{class:"warn",children:[" ",Vt(r)," queued"]})]})}function Ya(){let{cluster:e}=Wt();return e?i(ge,{children:[i("ul",{class:"nodes","aria-label":"Nodes",children:e.nodes.map(t=>i(Ep,{node:t},t.name))}),i("div",{
class:"pair",children:[i(Ba,{cluster:e}),i("div",{children:[i(Ap,{supervisors:e.supervisors??[]}),i(Lp,{problems:e.discovery??[]})]})]}),i(Ka,{})]}):i("p",{class:"\
quiet",children:"Waiting for the first answer…"})}var Mp={up:"Up",lost:"Lost",left:"Left"};function Ep({node:e}){let t=e.since&&xn(oe.now()-Date.parse(e.since)),
n=e.links?.reduce((r,a)=>r+a.queuedBytes,0)??0,o=e.clockSkewMillis,s=Object.entries(e.labels??{}).map(([r,a])=>`${r} ${a}`);return i("li",{class:`card node ${e.
state}`,"data-node":e.name,children:[i("header",{children:[i("h2",{title:e.name,children:ee(e.name)}),i("span",{class:`state ${e.state}`,children:[Mp[e.state],t&&
(e.state==="up"?` for ${t}`:` ${t} ago`)]})]}),i("p",{class:"quiet",children:[e.name,e.version,...s].filter(Boolean).join(" · ")}),e.state!=="up"&&i(Pp,{node:e}),
e.state==="up"&&i(ge,{children:[e.silent&&i("p",{class:"problem",children:"It did not answer in time: some numbers are missing."}),(e.problem||e.ready===!1)&&i(
"p",{class:"problem",children:e.problem??"Not ready"}),i(Ga,{name:"Processor",share:e.cpu,text:e.cpu===void 0?"–":ko(e.cpu)}),i(Ga,{name:"Heap",share:e.heapUsed&&
e.heapMax&&e.heapUsed/e.heapMax,text:e.heapUsed===void 0?"–":`${Vt(e.heapUsed)}${e.heapMax?` of ${Vt(e.heapMax)}`:""}`})]}),e.state==="up"&&i(ge,{children:[i(
"dl",{class:"facts",children:[i("div",{children:[i("dt",{children:"Children"}),i("dd",{children:i("a",{href:Gt("children",{node:e.name}),children:se(oe.childrenOn(
e.name))})})]}),i("div",{children:[i("dt",{children:"Processes"}),i("dd",{children:i("a",{href:Gt("processes",{node:e.name}),children:se(e.processes)})})]}),i("\
div",{class:Math.abs(o??0)>1e3?"warn":"",children:[i("dt",{children:"Clock"}),i("dd",{children:o===void 0?"–":`${o>0?"+":o<0?"−":"±"}${se(Math.abs(o))} ms`})]}),
i("div",{class:n>1e6?"warn":"",children:[i("dt",{children:"Queued"}),i("dd",{children:Vt(n)})]})]}),i(zt,{action:{name:"drain",verb:"Drain",title:`Drain ${e.name}`,
body:{node:e.name}}})]})]})}function Pp({node:e}){let t=oe.events.findLast(s=>s.kind==="node-down"&&s.subject===e.name),n=oe.childrenFrom(e.name),o=n===0&&e.since?
oe.takenOverSince(Date.parse(e.since)-1e3):0;return i(ge,{children:[t&&i("p",{children:t.text}),n>0&&i("p",{children:[i("a",{href:Gt("children",{from:e.name}),children:De(
n,"child","children")})," moved to other nodes."]}),o>0&&i("p",{children:[i("a",{href:Gt("children",{why:"TAKEN_OVER"}),children:De(o,"child","children")})," ta\
ken over since then."]})]})}function Ga({name:e,share:t=0,text:n}){return i("div",{class:`meter ${t>.9?"full":""}`,children:[i("span",{children:e}),i("span",{children:n}),
i("div",{"aria-hidden":"true",children:i("div",{style:{width:ko(Math.min(1,t)).replace(" ","")}})})]})}function Ap({supervisors:e}){return i("section",{class:"c\
ard",children:[i("h2",{children:"Distributed supervisors"}),e.length===0&&i("p",{class:"quiet",children:"None runs here."}),e.map(t=>i("div",{class:"supervisor",
children:[i("p",{children:[i("a",{href:Gt("children",{supervisor:t.name}),children:t.name}),": ",De(t.children,"child","children")]}),i("p",{class:"quiet",children:t.
placement==="quorum"?"Runs where a majority is seen":"Stays available on each side of a partition"}),t.quorum===!1&&i("p",{class:"problem",children:"No majority\
: its children are stopped."}),i(zt,{action:{name:"redistribute",verb:"Redistribute",title:`Redistribute the children of ${t.name}`,body:{supervisor:t.name}}})]},
t.name))]})}function Lp({problems:e}){return i("section",{class:"card",children:[i("h2",{children:"Discovery"}),e.length===0&&i("p",{class:"quiet",children:"All\
 lookups of other nodes succeed."}),e.map(t=>i("p",{class:"problem",children:[t.node&&`${ee(t.node)}, `,t.strategy,": ",t.problem,t.since&&` (last answer ${xn(oe.
now()-Date.parse(t.since))} ago)`]},`${t.node} ${t.strategy}`))]})}var No=200,Dp=3e3;function ws(e,t){let[n,o]=ie({rows:new Map}),s=Qe({first:0,last:0}),r=Qe(()=>{});me(()=>{if(e===void 0)return;let c=!1,f,h=new Map,m=async()=>{
clearTimeout(f);let y=Math.floor(s.current.first/No)*No;try{for(let v=y;v===y||v<s.current.last;v+=No){let _=e.includes("?")?"&":"?",b=await Qn(`${e}${_}offset=${v}\
&limit=${No}`);if(c)return;if(h=new Map(h),b[t].forEach((k,M)=>h.set(v+M,k)),o({path:e,total:b.total,rows:h}),v+No>=b.total)break}}catch(v){if(c)return;o({path:e,
rows:new Map,problem:v.message})}clearTimeout(f),f=setTimeout(m,Dp)};return r.current=()=>{m()},m(),()=>{c=!0,clearTimeout(f)}},[e,t]);let a=(c,f)=>{s.current={
first:c,last:f},n.path===e&&!(n.rows.has(c)&&n.rows.has(Math.min(f,n.total??0)-1))&&r.current()};return{...n.path===e?n:{rows:new Map},show:a}}var Rp=[{title:"Name"},{title:"Registry"},{title:"Node"},{title:"Process"},{title:"Token"}];function Ja({params:e}){let[t,n]=ie(e.get("search")??""),o=ns(t),s=o?
`api/names?${new URLSearchParams({search:o})}`:"api/names",{total:r,rows:a,problem:c,show:f}=ws(s,"names");return i("div",{class:"split names",children:[i("div",
{class:"main",children:[i(an,{what:"Search for a name",value:t,onChange:n}),i("p",{class:"found",role:"status",children:r!==void 0&&De(r,"name")}),i(rn,{label:"\
Names",kind:"names",columns:Rp,count:r??0,row:h=>Np(a.get(h)),onShow:f,empty:c??(r===void 0?"Asking the node…":o?"No name matches.":"No name is registered.")})]}),
i($p,{})]})}function Np(e){return e?[e.key,e.registry,e.node&&ee(e.node),e.pid&&e.node&&i(Co,{node:e.node,pid:e.pid}),e.token]:["…"]}function $p(){let{value:e,
problem:t}=ln("api/groups",3e3);return i("section",{class:"card groups",children:[i("h2",{children:"Groups"}),t&&i("p",{class:"problem",children:t}),e?.groups.length===
0&&i("p",{class:"quiet",children:"No process is in a group."}),e?.groups.map(n=>i("details",{children:[i("summary",{children:[n.name," ",i("span",{class:"quiet",
children:De(n.members.length,"member")})]}),i("ul",{class:"plain",children:n.members.map(o=>i("li",{children:i(Co,{node:o.node,pid:o.pid})},o.pid))})]},n.name))]})}function Za({node:e,pid:t}){let{value:n,problem:o}=ln(`api/nodes/${encodeURIComponent(e)}/processes/${encodeURIComponent(t)}`),s=n?.name||t;return i(ss,{title:s,
onClose:()=>Te({pid:""}),children:[o&&i("p",{class:"problem",children:o}),!n&&!o&&i("p",{class:"quiet",children:"Asking the process…"}),n&&i(ge,{children:[i("\
dl",{class:"facts rows",children:[i(co,{name:"Process",children:n.pid}),i(co,{name:"Type",children:n.type}),i(co,{name:"Status",children:n.status}),i(co,{name:"\
Mailbox",children:se(n.mailbox)}),i(co,{name:"Restarts",children:se(n.restarts)}),i(co,{name:"Started",children:n.since&&Ze(n.since)})]}),i("h3",{children:"Stat\
e"}),i("pre",{tabIndex:0,"aria-label":"State",children:n.state??"It told none."}),i(Qa,{title:"Links",pids:n.links}),i(Qa,{title:"Monitors",pids:n.monitors}),i(
"div",{class:"buttons",children:i(zt,{action:{name:"stop",verb:"Stop",title:`Stop ${s}`,body:{pid:t}}})})]})]})}function co({name:e,children:t}){return t?i("div",
{children:[i("dt",{children:e}),i("dd",{children:t})]}):null}function Qa({title:e,pids:t=[]}){return t.length===0?null:i(ge,{children:[i("h3",{children:e}),i("u\
l",{class:"plain",children:t.map(n=>i("li",{children:n},n))})]})}var Op=50,Ip=[{title:"Process"},{title:"Type"},{title:"Mailbox"},{title:"Restarts"}];function Xa({root:e,label:t,selected:n,onSelect:o}){let[s,r]=ie(new Set),a=on(
()=>Fp(e,s),[e,s]),c=f=>{let h=new Set(s);h.delete(f)||h.add(f),r(h)};return i(rn,{label:t,kind:"tree",columns:Ip,count:a.length,row:f=>Hp(a[f],c),branch:f=>{let{
process:h,depth:m,open:y}=a[f];return{level:m+1,open:y,toggle:()=>c(Ul(h))}},selected:f=>n!==null&&a[f].more===void 0&&a[f].process.pid===n,onSelect:f=>{let{process:h,
more:m}=a[f];m===void 0&&h.pid&&o(h.pid)},empty:"Nothing runs here."})}function Ul(e){return e.pid??"root"}function Fp(e,t){let n=[],o=(s,r)=>{let a=s.children??
[];if(a.length===0&&!s.more){n.push({process:s,depth:r});return}let c=a.length<=Op!==t.has(Ul(s));if(n.push({process:s,depth:r,open:c}),!!c){for(let f of a)o(f,
r+1);s.more&&n.push({process:s,depth:r+1,more:s.more})}};return o(e,0),n}function Hp({process:e,depth:t,open:n,more:o},s){let r={paddingInlineStart:`${t*1.25}re\
m`};if(o)return[i("span",{style:r,class:"quiet",children:`${se(o)} more are in the list`})];let a=e.children?.length??0,c=e.name||e.pid||e.type,f=i("span",{style:r,
class:"branch",children:[n===void 0?i("span",{class:"leaf"}):i("button",{type:"button",class:"twig",tabIndex:-1,"aria-label":`${n?"Hide":"Show"} ${se(a)} below ${c}`,
onClick:h=>{h.stopPropagation(),s(Ul(e))},children:n?"▾":"▸"}),i("span",{children:c}),n!==void 0&&i("span",{class:"quiet",children:[" ",se(a)]})]});return e.
pid?[f,e.strategy?`${e.type??"Supervisor"}, ${e.strategy.toLowerCase().replaceAll("_"," ")}`:e.type,i("span",{class:e.mailbox?"busy":"quiet",children:[se(e.mailbox),
i("span",{class:"unit",children:" waiting"})]}),i("span",{class:e.restarts?"busy":"quiet",children:[se(e.restarts),i("span",{class:"unit",children:" restarts"})]})]:
[f]}var Vp=[{title:"Process",sort:"name"},{title:"Type",sort:"type"},{title:"Mailbox",sort:"mailbox"},{title:"Restarts",sort:"restarts"}],Wp=["mailbox","restarts"];
function eu({params:e}){Wt();let[t,n]=ie(e.get("search")??""),o=oe.up().map(c=>c.name),s=e.get("node")??oe.session?.node??o[0];if(!s)return i("p",{class:"quiet",
children:"Waiting for the first answer…"});let r=e.get("pid"),a=e.get("as")==="tree";return i("div",{class:`split ${r?"open":""}`,children:[i("div",{class:"ma\
in",children:[i("div",{class:"filters",children:[i("label",{class:"field",children:["Node",i("select",{value:s,onChange:c=>Te({node:c.currentTarget.value,pid:""}),
children:[...new Set([...o,s])].sort().map(c=>i("option",{children:c},c))})]}),i("div",{class:"switch",role:"group","aria-label":"Show as",children:[i("button",
{type:"button","aria-pressed":!a,onClick:()=>Te({as:""}),children:"List"}),i("button",{type:"button","aria-pressed":a,onClick:()=>Te({as:"tree"}),children:"Tree"})]}),
!a&&i(an,{what:"Search for a process",value:t,onChange:n})]}),a?i(qp,{node:s,pid:r}):i(zp,{node:s,pid:r,search:t,sort:e.get("sort")})]}),r&&i(Za,{node:s,pid:r},
r)]})}function zp({node:e,pid:t,search:n,sort:o}){let s=o??"mailbox",r=ns(n),a=new URLSearchParams({sort:s,...r&&{search:r}}),{total:c,rows:f,problem:h,show:m}=ws(
`api/nodes/${encodeURIComponent(e)}/processes?${a}`,"processes");return i(ge,{children:[i("p",{class:"found",role:"status",children:c!==void 0&&De(c,"process","\
processes")}),i(rn,{label:`Processes of ${e}`,kind:"processes",columns:Vp,count:c??0,row:y=>Up(f.get(y)),sorted:{by:s,down:Wp.includes(s)},onSort:y=>Te({sort:y}),
selected:y=>t!==null&&f.get(y)?.pid===t,onSelect:y=>Te({pid:f.get(y)?.pid}),onShow:m,empty:h??(c===void 0?"Asking the node…":"No process matches.")})]})}function Up(e){
return e?[e.name||e.pid,e.type,i("span",{class:e.mailbox?"busy":"quiet",children:[se(e.mailbox),i("span",{class:"unit",children:" waiting"})]}),i("span",{class:e.
restarts?"busy":"quiet",children:[se(e.restarts),i("span",{class:"unit",children:" restarts"})]})]:["…"]}function qp({node:e,pid:t}){let{value:n,problem:o}=ln(
`api/nodes/${encodeURIComponent(e)}/tree`,5e3);return o?i("p",{class:"problem",children:o}):n?i(Xa,{root:n,label:`Supervision tree of ${ee(e)}`,selected:t,onSelect:s=>Te(
{pid:s})},e):i("p",{class:"quiet",children:"Asking the node…"})}var Kp=6e4;function nu({events:e,longestMillis:t}){let n=oe.now(),o=Math.min(...[oe.events[0]?.time,...oe.cluster?.nodes.map(f=>f.since)??[]].map(Bp)),s=Math.max(
n-t,Math.min(o,n-Kp)),r=n-s,a=f=>`${100*(Math.max(s,Math.min(n,f))-s)/r}%`,c=e.filter(f=>Date.parse(f.time)>s&&!ou(f));return i("div",{class:"lanes card",children:[
oe.cluster?.nodes.map(f=>{let h=Gp(f,s,n);return i("div",{class:"lane",children:[i("span",{title:f.name,children:ee(f.name)}),i("div",{role:"img","aria-label":`${ee(
f.name)}: ${h.map(tu).join(", ")}`,children:[h.map(m=>i("div",{class:m.up?"stretch":"stretch down",title:tu(m),style:{left:a(m.from),right:`calc(100% - ${a(m.to)}\
)`}},m.from)),c.filter(m=>m.node===f.name).map(m=>i("div",{class:`mark kind-${m.kind}`,title:`${Ze(m.time)}: ${m.text}`,style:{left:a(Date.parse(m.time))}},m.id))]})]},
f.name)}),i("div",{class:"lane quiet","aria-hidden":"true",children:[i("span",{}),i("p",{children:[i("span",{children:[xn(r)," ago"]}),i("span",{children:"now"})]})]})]})}
function Bp(e){return e?Date.parse(e):Number.POSITIVE_INFINITY}function ou(e){return e.kind==="node-up"||e.kind==="node-down"}function Gp(e,t,n){let o=oe.events.
filter(c=>ou(c)&&c.subject===e.name&&Date.parse(c.time)>t).map(c=>({up:c.kind==="node-up",at:Date.parse(c.time)})),s=e.since?Date.parse(e.since):0;o.length===0&&
o.push({up:e.state==="up",at:s});let r=o[0],a=r.at>t&&!r.up?[{up:!0,from:t,to:r.at}]:[];return o.forEach((c,f)=>{let h=o[f+1]?.at??n;a.push({up:c.up,from:Math.max(
t,c.at),to:h})}),a}function tu({up:e,from:t,to:n}){return`${e?"up":"away"} from ${Ze(new Date(t).toISOString())} to ${Ze(new Date(n).toISOString())}`}var su=200,ql=6e4,Kl=[{text:"10 min",millis:10*ql},{text:"1 hour",millis:60*ql},{text:"1 day",millis:1440*ql}],ru={"node-up":"Node up","node-down":"Node down","\
child-moved":"Child moved","child-started":"Child started","child-ended":"Child ended","process-crashed":"Process crashed",refused:"Refused",discovery:"Discover\
y",action:"Action","below-expected":"Too few nodes"};function iu({params:e}){let{events:t}=Wt(),[n,o]=ie(su),[s,r]=ie(e.get("search")??""),a=e.get("kind")??"",c=e.
get("node")??"",f=s.toLowerCase(),h=Kl.find(_=>_.text===e.get("span"))??Kl[1],m=t.filter(_=>(!a||_.kind===a)&&(!c||_.node===c||_.subject===c)&&(!f||`${_.text} ${_.
subject} ${_.node}`.toLowerCase().includes(f))),y=[...new Set(t.map(_=>_.kind))].sort(),v=[...new Set(t.flatMap(_=>_.node??[]))].sort();return i(ge,{children:[i(
"div",{class:"filters",children:[i(an,{what:"Search the events",value:s,onChange:r}),i(lu,{name:"kind",label:"Kind",value:a,options:y,text:_=>ru[_]??_}),i(lu,{name:"\
node",label:"Node",value:c,options:v,text:ee}),i("div",{class:"switch",role:"group","aria-label":"Time that is drawn",children:Kl.map(_=>i("button",{type:"butto\
n","aria-pressed":_===h,onClick:()=>Te({span:_.text}),children:_.text},_.text))})]}),i(nu,{events:m,longestMillis:h.millis}),i("p",{class:"found",role:"status",
children:m.length===t.length?De(t.length,"event"):`${se(m.length)} of ${De(t.length,"event")}`}),i("ol",{class:"timeline card",reversed:!0,children:m.slice(-n).
reverse().map(_=>i(jp,{event:_},_.id))}),m.length>n&&i("button",{type:"button",onClick:()=>o(n+su),children:"Show older events"})]})}function jp({event:e}){return i(
"li",{class:`kind-${e.kind}`,children:[i("time",{dateTime:e.time,children:Ze(e.time)}),i("span",{class:"kind",children:ru[e.kind]??e.kind}),i("span",{class:"tex\
t",children:[e.count!==void 0&&e.count>1&&i("strong",{children:[se(e.count)," × "]}),e.text]}),i("span",{class:"quiet node",title:e.node,children:e.node&&ee(e.
node)})]})}function lu({name:e,label:t,value:n,options:o,text:s}){return i("label",{class:"field",children:[t,i("select",{value:n,onChange:r=>Te({[e]:r.currentTarget.
value}),children:[i("option",{value:"",children:"All"}),o.map(r=>i("option",{value:r,children:s(r)},r))]})]})}function au(){let{value:e,problem:t}=ln("api/voters",1e3);return t?i("p",{class:"problem",children:t}):e?e.registries.length===0?i("p",{class:"quiet",children:"\
No registry with voters runs here."}):i(ge,{children:e.registries.map(n=>i(Yp,{registry:n},n.name))}):i("p",{class:"quiet",children:"Asking the node…"})}function Yp({
registry:e}){let{name:t,leader:n,term:o,quorum:s,voters:r,sessions:a=[]}=e,c=r.filter(f=>f.state==="up").length;return i("section",{class:"card",children:[i("h2",
{children:t}),s===!1?i("p",{class:"problem",children:["No majority: ",c," of ",De(r.length,"voter")," up. No name is granted until more come back."]}):i("p",{children:[
c," of ",De(r.length,"voter")," up",n?`, led by ${ee(n)}`:", electing a leader",o!==void 0&&` in term ${se(o)}`,"."]}),i("div",{class:"pair",children:[i("table",
{children:[i("caption",{children:"Voters"}),i("thead",{children:i("tr",{children:[i("th",{scope:"col",children:"Node"}),i("th",{scope:"col",children:"State"}),i(
"th",{scope:"col",class:"number",children:"Entries behind"}),i("td",{})]})}),i("tbody",{children:r.map(f=>i("tr",{children:[i("th",{scope:"row",title:f.node,children:ee(
f.node)}),i("td",{children:i("span",{class:`state ${f.state}`,children:f.state==="lost"?"Lost":f.node===n?"Leader":"Up"})}),i("td",{class:"number",children:se(f.
behind)}),i("td",{children:f.state==="lost"&&i(zt,{action:{name:"remove-voter",verb:"Remove",title:`Remove ${f.node} from the voters of ${t}`,body:{registry:t,node:f.
node}}})})]},f.node))})]}),i("table",{children:[i("caption",{children:"Nodes that use it"}),i("thead",{children:i("tr",{children:[i("th",{scope:"col",children:"\
Node"}),i("th",{scope:"col",class:"number",children:"Lease left"})]})}),i("tbody",{children:a.map(f=>i("tr",{children:[i("th",{scope:"row",title:f.node,children:ee(
f.node)}),i("td",{class:"number",children:f.leaseMillis===void 0?"–":`${(f.leaseMillis/1e3).toFixed(1)} s`})]},f.node))})]})]})]})}var Bl=[{name:"",title:"Cluster",view:Ya},{name:"children",title:"Children",view:_i},{name:"processes",title:"Processes",view:eu},{name:"names",title:"Names",view:Ja},
{name:"voters",title:"Voters",view:au},{name:"timeline",title:"Timeline",view:iu}];function uu(){let{session:e}=Wt(),t=ui(),n=Qe(null),{name:o,title:s,view:r}=Bl.
find(a=>a.name===t.view)??Bl[0];return me(()=>{document.title=[s,e?.cluster,"Pando"].filter(Boolean).join(" · ")},[s,e?.cluster]),me(()=>{let a=c=>{let f=c.target.
matches("input, select, textarea"),h=n.current.querySelector("input[type=search]");c.key!=="/"||f||!h||(c.preventDefault(),h.focus())};return addEventListener("\
keydown",a),()=>removeEventListener("keydown",a)},[]),i(ge,{children:[i("header",{class:"top",children:[i("a",{class:"brand",href:"#/",children:[i("img",{src:"i\
con.svg",alt:"",width:"24",height:"24"}),e?.cluster||"Pando"]}),i("nav",{"aria-label":"Views",children:Bl.map(a=>i("a",{href:ci(a.name),"aria-current":a.name===
o?"page":void 0,children:a.title},a.name))}),e&&i("p",{class:"who quiet",children:[e.user,", ",e.role==="operate"?"may act":"reads only"]})]}),i("main",{ref:n,class:`\
view-${o||"cluster"}`,children:[i("h1",{class:"unseen",children:s}),i(ii,{}),i(r,{...t},o)]}),i(si,{}),i(li,{})]})}$r(i(uu,{}),document.body);oe.start();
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

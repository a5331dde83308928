var ce,Pr,qu,on,Gs,Zo,Ar,jo,Lr,Ys,js,Ku,bo=Symbol.for("pv"),Xo={},es=[],Bu=/^m(i|n|o|s|text|space)$/,Dr=Array.isArray,Rr=es.slice,kn=Object.assign;function Sn(e){
e&&e.parentNode&&e.remove()}function Yo(e,t,n,o,s){var r={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:bo,__v:s||++Pr,__i:-1,__u:0};return!s&&ce.vnode&&ce.
vnode(r),r}function ge(e){return e.children}function Jo(e,t){this.props=e,this.context=t,this.__g=0}function xn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&xn(e.__,e.__i+1)}function Cr(e){(8&e.__g||(e.__g|=8,on.push(e),Zo++))&&Gs==
ce.debounceRendering||((Gs=ce.debounceRendering)||queueMicrotask)(Nr)}function Nr(){try{for(var e,t,n,o,s,r,i,c=1;on.length;)if(ce.__k&&ce.__k(),on.length>c&&on.
sort(Ar),e=on.shift(),c=on.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,r=[],i=[],(n=kn({constructor:bo},t)).__v=t.__v+1,ce.vnode&&ce.vnode(n),Js(s,n,t,e.__n,
s.namespaceURI,32&t.__u?[o]:null,r,o||xn(t),32&t.__u,i),n.__v=t.__v,n.__.__k[n.__i]=n,Fr(r,n,i),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.
__e=null,n.__k.some(function(f){return f&&(n.__e=f.__e)})}finally{(Zo=on.length)&&(Gs||queueMicrotask)(Nr)}}function $r(e,t,n,o,s,r,i,c,f,d,h){var y,v,_,b,k,C,L,
S=o.__k||es;for(Dr(t)||(t=[t]),f=Gu(n,t,S,f,C=t.length),y=0;y<C;y++)(_=n.__k[y])!=null&&(v=~_.__i&&S[_.__i]||Xo,_.__i=y,L=Js(e,_,v,s,r,i,c,f,d,h),b=_.__e,(v.ref!=
_.ref||8&v.__u)&&(v.ref&&Qs(v.ref,null,_,v),_.ref&&h.push(_.ref,_.__c||b,_)),k=k||b,!(4&_.__u)||_.__v&&f&&f==v.__e&&typeof _.type=="function"?typeof _.type=="fu\
nction"&&L!==void 0?f=L:b&&(f=b.nextSibling):f=Or(_,f,e,!v.__v),v.__&&(v.__=v.__e=null),_.__u&=-21);return n.__e=k,f}function Gu(e,t,n,o,s){var r,i,c,f,d,h,y,v,
_,b=n.length,k=b,C=0,L=0,S=e.__k=Array(s);for(r=0;r<s;r++)(i=t[r])!=null&&typeof i!="boolean"&&typeof i!="function"?(typeof i!="object"||i.constructor===String?
i=S[r]=Yo(null,i):Dr(i)?i=S[r]=Yo(ge,{children:i}):i.constructor===bo&&i.__b?i=S[r]=Yo(i.type,i.props,i.key,i.ref,i.__v):S[r]=i,f=r+C,i.__=e,i.__b=e.__b+1,c=null,
~(d=i.__i=ju(i,n,f,k))&&(k--,(c=n[d])&&(c.__u|=2)),c&&c.__v?(i.__u|=16,d==f-1?C--:d==f+1?C++:d!=f&&(d>f?C--:C++,L=1)):(~d||(s>b?C--:s<b&&C++),typeof i.type!="fu\
nction"&&(i.__u|=4))):S[r]=null;if(L){for(h=[],y=[],r=0;r<s;r++)if((i=S[r])&&16&i.__u){for(C=0,v=h.length;C<v;)h[_=C+v>>1]<i.__i?C=_+1:v=_;h[C]=i.__i,y[r]=C+1}for(C=
h.length;r--;)y[r]&&(y[r]==C?C--:S[r].__u|=4)}if(k)for(r=0;r<b;r++)!(c=n[r])||2&c.__u||(c.__e==o&&(o=xn(c)),Zs(c,c));return o}function Or(e,t,n,o){var s,r,i,c,f;
if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(r=0;r<s.length;r++)(i=s[r])&&(i.__=e,t=Or(i,t,n,!1));return t}for(t&&!t.parentNode&&(t=xn(e))&&
!t.parentNode&&(t=null),c=e.__e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(c!=f&&(!o&&n.moveBefore&&c.parentNode?n.moveBefore(c,t):n.insertBefore(c,t||null)),t=c;(t=
t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s"););return t}function ju(e,t,n,o){var s,r=e.key,i=e.type,c=t[n],f=c&&!(2&c.__u);if(c===null&&r==null||f&&r==c.key&&i==c.type)return n;if(o>(f?1:0)){for(s=n-1;s>=0;s--)if((c=
t[s])&&!(2&c.__u)&&r==c.key&&i==c.type)return s;for(s=n+1;s<t.length;s++)if((c=t[s])&&!(2&c.__u)&&r==c.key&&i==c.type)return s}return-1}function Er(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Go(e,t,n,o,s){var r,i;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.
cssText=o=""),o)for(t in o)n&&t in n||Er(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||Er(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(i=js[t]||(js[t]=Yu(t)),(e.__a||(e.__a={}))[t]=Ys,r=t!=(t=t.replace(Lr,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,i,r):e.removeEventListener(t,i,r));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Yu(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[jo]==null)t[jo]=Ys++;else if(t[jo]<this.__a[e])return;return n(ce.event?ce.event(t):t)}}}function Js(e,t,n,o,s,r,i,c,f,d){var h,
y,v,_,b,k,C,L,S,A,T,G,D,j,q,Q,z,P,K=t.type;if(t.constructor!==bo)return null;128&n.__u&&(f=32&n.__u,h=n.__c.__z)&&(t.__u|=f,y=r=[],h.nodeType==8?c=Qo(h,r):r.push(
h),c=r[0]||c),(h=ce.__b)&&h(t);e:if(typeof K=="function"){v=i.length;try{if(L=t.props,S=(h=K.prototype)&&h.render,A=(h=K.contextType)&&o[h.__c],T=h?A?A.props.value:
h.__:o,(_=n.__c)?(t.__c=_,2&_.__g&&(_.__g|=1)):(S?t.__c=_=new K(L,T):(t.__c=_=new Jo(L,T),_.constructor=K,_.render=Qu),A&&A.sub(_),_.state||(_.state={}),_.__n=o,
_.__g|=8,_.__h=[],_.__k=[]),S&&(_.__s||(_.__s=_.state),K.getDerivedStateFromProps&&(_.__s==_.state&&(_.__s=kn({},_.__s)),kn(_.__s,K.getDerivedStateFromProps(L,_.
__s)))),b=_.props,k=_.state,_.__v=t,n.__c){if(L!==b&&S&&!K.getDerivedStateFromProps&&_.componentWillReceiveProps&&_.componentWillReceiveProps(L,T),t.__v==n.__v&&
!(8&_.__g)||!(4&_.__g)&&_.shouldComponentUpdate&&_.shouldComponentUpdate(L,_.__s,T)===!1){t.__v!=n.__v&&(_.props=L,_.state=_.__s,_.__g&=-9),t.__e=n.__e,t.__k=n.
__k,t.__k.some(function(N){N&&(N.__=t)}),es.push.apply(_.__h,_.__k),_.__k=[],_.__h.length&&i.push(_),c=xn(n);break e}_.componentWillUpdate&&_.componentWillUpdate(
L,_.__s,T),S&&_.componentDidUpdate&&_.__h.push(function(){_.componentDidUpdate(b,k,C)})}else S&&!K.getDerivedStateFromProps&&_.componentWillMount&&_.componentWillMount(),
S&&_.componentDidMount&&_.__h.push(_.componentDidMount);_.context=T,_.props=L,_.__P=e,_.__g&=-5,G=ce.__r,D=S?1:25;do _.__g&=-9,G&&G(t),h=_.render(_.props,_.state=
_.__s,_.context);while(8&_.__g&&--D);S&&(es.push.apply(_.__h,_.__k),_.__k=[]),_.state=_.__s,_.getChildContext&&(o=kn({},o,_.getChildContext())),S&&n.__c&&_.getSnapshotBeforeUpdate&&
(C=_.getSnapshotBeforeUpdate(b,k)),j=h&&h.type===ge&&h.key==null?h.props.children:h,L.__P&&(h=c,s=(e=L.__P).namespaceURI,f=r=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(N){N&&Zs(N,N)}),n.__k=null),c=n.__k&&xn(n,0)),c=$r(e,j,t,n,o,s,r,i,c,f,d),L.__P&&(t.__e=null,c=h),t.__u&=-161,y&&y.some(Sn),_.__h.length&&i.push(_),
1&_.__g&&(_.__g&=-4)}catch(N){if(i.length=v,t.__v=null,f||r)if(N&&N.then){if(t.__u|=128|f,r){for(~(z=r.indexOf(c||void 0))||(z=r.length);(P=r[z-1])&&P.nodeType==
8;)z--;for(;z<r.length;z++)if(P=r[z])if(r[z]=null,q){if(P==Q)break}else{if(P.nodeType!=8)break;P.data.startsWith("$s")&&(Q=Qo(q=P))}}if(!q){for(;c&&c.nodeType==
8&&c.nextSibling;)c=c.nextSibling;q=c}(h=Qo(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,c=h):t.__e=c,c=c&&c.nextSibling}else r&&r.some(Sn);else t.__e=n.__e;t.__k||(t.
__k=n.__k||[]),t.__k.some(function(R){R&&(R.__=t)}),N&&N.then||Ir(t),(h=n.__c)&&h.__v!=t&&((t.__c=h).__v=t),ce.__e(N,t,n)}}else c=t.__e=Ju(n.__e,t,n,o,s,r,i,f,d,
e);return(h=ce.diffed)&&h(t),c}function Qo(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(
"$s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Ir(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Ir))}function Fr(e,t,n){for(var o=0;o<
n.length;)Qs(n[o++],n[o++],n[o++]);ce.__c&&ce.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){ce.__e(r,s.__v)}})}function Ju(e,t,n,o,s,r,i,c,f,d){
var h,y,v,_,b,k,C,L,S=n.props||Xo,A=t.props,T=t.type;if(T=="svg"?s="http://www.w3.org/2000/svg":T=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://w\
ww.w3.org/1999/xhtml"),r){for(h=0;h<r.length;h++)if((b=r[h])&&(T?b.localName==T:b.nodeType==3)){e=b,r[h]=null;break}}if(!e){if(L=d.ownerDocument||document,!T)return L.
createTextNode(A);e=L.createElementNS(s,T,A.is?A:d),c&&(ce.__m&&ce.__m(t,r),c=!1),r=null}if(T){if(d=T=="template"&&e.content||e,r=T=="textarea"&&A.defaultValue!=
null?null:r&&Rr.call(d.childNodes),!c&&r)for(S={},h=0;h<e.attributes.length;h++)S[(b=e.attributes[h]).name]=b.value;for(h in S)b=S[h],h=="dangerouslySetInnerHTM\
L"?v=b:h=="children"||h in A||h=="value"&&"defaultValue"in A||h=="checked"&&"defaultChecked"in A||Go(e,h,null,b,s);for(h in A)b=A[h],h=="children"?_=b:h=="dange\
rouslySetInnerHTML"?y=b:h=="value"?k=b:h=="checked"?C=b:c&&typeof b!="function"||S[h]===b||Go(e,h,b,S[h],s);y?(c||v&&(y.__html==v.__html||y.__html==e.innerHTML)||
(e.innerHTML=y.__html),t.__k=[]):(v&&(e.textContent=""),(T=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&Bu.test(T))&&(s="http://www.w3.org/1999/xh\
tml"),$r(d,_,t,n,o,s,r,i,r?r[0]:n.__k&&xn(n,0),c,f),r&&r.some(Sn)),c&&T!="textarea"||(h="value",T=="progress"&&k==null?e.removeAttribute(h):k==null||k===e[h]&&(T!=
"progress"||k)||Go(e,h,k,S[h],s),h="checked",C!=null&&C!=e[h]&&Go(e,h,C,S[h],s))}else S===A||c&&e.data==A||(e.data=A);return e}function Qs(e,t,n,o){try{typeof e==
"function"?t?t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){ce.__e(s,n)}}function Zs(e,t,n){var o,
s,r,i;if(ce.unmount&&ce.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Qs(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(c){
ce.__e(c,t)}o.__P=o.__n=null}if(o=e.__k)for(i=0;i<o.length;i++)o[i]&&Zs(o[i],t,typeof e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=Qo(o,r=[]))&&
(o==e.__e&&r.some(Sn),Sn(s),Sn(o)),Sn(e.__e)),e.__e=e.__c=e.__=null}function Qu(e,t,n){return this.constructor(e,n)}function Hr(e,t){var n,o,s,r;ce.__&&ce.__(e,
t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=Yo(ge,{children:[e]}),s=[],r=[],Js(t,t.__k,o||Xo,Xo,t.namespaceURI,o?null:t.firstChild?
Rr.call(t.childNodes):null,s,o?o.__e:t.firstChild,n,r),Fr(s,t.__k,r),t.__k.props.children=null}ce={__e:function(e,t,n,o){for(var s,r,i;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((i=(r=s.constructor)&&r.getDerivedStateFromError)&&s.setState(
r.getDerivedStateFromError(e)),s.componentDidCatch&&(s.componentDidCatch(e,o||{}),i=1),i&&8&s.__g)return void(s.__g|=2)}catch(c){e=c}}throw Zo=0,e}},Pr=0,qu=function(e){
return e!=null&&e.constructor===bo},Jo.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=kn({},this.state)),typeof e=="function"&&(e=
e(kn({},n),this.props)),e&&(kn(n,e),this.__v&&(t&&this.__k.push(t),Cr(this)))},Jo.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),Cr(
this))},Jo.prototype.render=ge,on=[],Zo=0,Ar=function(e,t){return e.__v.__b-t.__v.__b},jo=Symbol(),Lr=/(PointerCapture)$|Capture$/i,Ys=0,js={},Ku=0;var Gr,it,Vr,Xs=Object.is,ts=0,jr=[],ns=[],Be=ce,Ur=Be.__r,Wr=Be.diffed,zr=Be.__c,qr=Be.unmount;function ko(e){var t=Gr++;Be.__h&&Be.__h(it,t,ts||e),ts=0;var n=it.
__H||(it.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function le(e){return ts=1,tl(Qr,e)}function tl(e,t,n){var o,s=ko(2);return s.t=e,s.__c||(s.__=[n?n(t):
Qr(void 0,t),function(r){var i=(s.__N||s.__)[0],c=s.t(i,r);Xs(i,c)||(s.__N=[c,s.__[1]],s.__c.setState({}))}],s.__c=it,it.__f||(it.__f=!0,it.shouldComponentUpdate=
(o=it.shouldComponentUpdate,function(r,i,c){var f=this.__H;if(!f)return!0;var d=!1,h=this.props!=r;if(f.__.some(function(v){v.__N&&(d=!0,Xs(v.__[0],v.__N[0])||(h=
!0))}),o){var y=o.call(this,r,i,c);return d?y||h:y}return!d||h}))),s.__}function me(e,t){var n=ko(3);!Be.__s&&nl(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,it.__H.__h.push(
n))}function os(e,t){var n=ko(4);!Be.__s&&nl(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,it.__h.push(n))}function Qe(e){return ts=5,sn(function(){return{current:e}},[])}function sn(e,t){var n=ko(7);return nl(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Yr(){for(var e=ko(11),t=it.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function Jr(e){for(var t,
n=[],o=function(){try{So(t)}catch(s){e?Be.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=ns.shift();)o();ns=n}function Zu(){var e;do for(Jr(
1);e=jr.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(So),t.__h.some(el),t.__h=[]}catch(n){t.__h=[],Be.__e(n,e.__v)}}while(ns.length)}Be.__k=Jr,Be.__r=function(e){
Ur&&Ur(e);var t=e.__c,n=t.__H;n&&(it==t?t.__h=[]:(n.__h.some(So),n.__h.some(el)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),it=t,Gr=
0},Be.diffed=function(e){Wr&&Wr(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&Br(jr.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),it=null},Be.__c=function(e,t){
t.some(function(n){try{n.__h.some(So),n.__h=n.__h.filter(function(o){return!o.__||el(o)})}catch(o){n.__h=[function(){throw o}]}}),zr&&zr(e,t)},Be.unmount=function(e){
qr&&qr(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,
Br(ns.push(s))}else So(s)}catch(r){t=r}}),o.__H=void 0,t&&Be.__e(t,o.__v))};var Kr=typeof requestAnimationFrame=="function";function Xu(e){var t=function(){clearTimeout(
n),Kr&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=Kr&&requestAnimationFrame(t)}function Br(e){e!=1&&Vr==Be.requestAnimationFrame||((Vr=Be.requestAnimationFrame)||
Xu)(Zu)}function So(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function el(e){e.__c=e.__()}function nl(e,t){return!e||e.length!=t.length||t.some(function(n,o){
return!Xs(n,e[o])})}function Qr(e,t){return typeof t=="function"?t(e):t}var ol="pando.token";var ss=class e extends Error{constructor(n,o,s){super(o);this.status=n;this.field=s}status;field;static of(n,o){let s=`the server answered ${n}`;try{let{error:r,
detail:i,field:c}=JSON.parse(o);return new e(n,r??i??s,c)}catch{return new e(n,o===""||o.startsWith("<")?s:o)}}},Zr=()=>Promise.reject(new Error("nobody can be \
asked for a token")),sl;function Xr(e){Zr=e}async function ec(e){for(;;){let t=sessionStorage.getItem(ol);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof ss&&n.status===401))throw n}
t===sessionStorage.getItem(ol)&&(sl??=Zr(t!==null).finally(()=>sl=void 0),sessionStorage.setItem(ol,await sl))}}function xo(e,t,n,o=15e3){return ec(async s=>{let r=new Headers(
t.headers);s&&r.set("Authorization",s);let i=new AbortController,c=t.signal?AbortSignal.any([t.signal,i.signal]):i.signal,f=setTimeout(()=>i.abort(new Error("th\
e server does not answer")),o);try{let d=await fetch(e,{...t,headers:r,signal:c,cache:"no-store"});if(!d.ok)throw ss.of(d.status,await d.text());return await n(
d)}catch(d){throw d instanceof TypeError?new Error("the server cannot be reached"):d}finally{clearTimeout(f)}})}function Tn(e){return xo(e,{},t=>t.json())}var tc=Symbol.for("pv"),nc=0;function a(e,t,n,o,s,r){t||(t={});var i,c,f=t;if("ref"in f&&typeof e!="function")for(c in f={},t)c=="ref"?i=t[c]:f[c]=t[c];var d={type:e,props:f,key:n,ref:i,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:tc,__v:--nc,__i:-1,__u:0};return(s||r)&&(d.__source=s,d.__self=r),ce.vnode&&ce.vnode(d),d}function ei({closed:e,giver:t,verb:n}){let[o,s]=le(),r=Qe(null);return os(()=>Xr(c=>new Promise(f=>s({refused:c,answer:f}))),[]),me(()=>{o&&r.current.showModal()},
[o]),o?a("dialog",{ref:r,class:"login","aria-labelledby":"login-title",onClose:()=>r.current?.showModal(),children:a("form",{method:"dialog",onSubmit:c=>{c.preventDefault();
let f=new FormData(c.currentTarget).get("token");s(void 0),o.answer(f.trim())},children:[a("h2",{id:"login-title",children:"Sign in"}),a("p",{id:"login-problem",
children:[o.refused?"That token was refused.":e," ",t," can give you one."]}),a("label",{children:["Token",a("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),a("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),a("div",{class:"buttons",children:a("button",{type:"submit",class:"primary",children:n})})]})}):null}var ti=new Map;function ll(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return ti.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function ni(){
let[e,t]=le(ll);return me(()=>{let n=()=>t(ll());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function oi(e){return ti.
get(e)??`#/${e}`}function jt(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function Te(e){let{view:t,params:n}=ll();for(let[o,s]of Object.
entries(e))s?n.set(o,s):n.delete(o);history.replaceState(null,"",jt(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}var oc=25e3,si=250,sc=5e3;async function li(e,t){let n=si,o;for(;;){try{await lc(e,o,{...t,message(s){o=s.id??o,n=si,t.message(s)}})}catch(s){t.failed(s instanceof
TypeError?"the connection broke":s.message)}await new Promise(s=>setTimeout(s,n)),n=Math.min(2*n,sc)}}async function lc(e,t,n){let o=new AbortController,s=()=>setTimeout(
()=>o.abort(new Error("the server is silent")),oc),i=await xo(e,{headers:t===void 0?{}:{"Last-Event-ID":t},signal:o.signal},async f=>f);n.opened();let c=s();try{
let f=rc(n.message),d=i.body.pipeThrough(new TextDecoderStream).getReader();for(let h=await d.read();!h.done;h=await d.read())clearTimeout(c),c=s(),f(h.value)}finally{
clearTimeout(c)}}function rc(e){let t="",n={event:"message",data:""};return o=>{let s=(t+o).split(/\r?\n/);t=s.pop();for(let r of s){let i=r.indexOf(":"),c=i<0?
r:r.slice(0,i),f=i<0?"":r.slice(i+1).replace(/^ /,"");r===""?(n.data&&e(n),n={event:"message",data:""}):c==="data"?n.data+=n.data?`
${f}`:f:c==="event"?n.event=f:c==="id"&&(n.id=f)}}}var ic=new Intl.NumberFormat("en"),ac=new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit",second:"2-digit"}),uc=new Intl.DateTimeFormat("en-GB",{day:"\
numeric",month:"short",hour:"2-digit",minute:"2-digit"});function se(e){return e===void 0?"–":ic.format(e)}function De(e,t,n=`${t}s`){return`${se(e)} ${e===1?
t:n}`}function Ut(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=999.5&&n<t.length-1;)e/=1e3,n++;return`${e>=10||n===0?Math.round(e):e.toFixed(1)} ${t[n]}`}function To(e){
return`${Math.round(100*e)} %`}function Mn(e){let t=Math.max(0,Math.round(e/1e3));return t<100?`${t} s`:t<6e3?`${Math.round(t/60)} min`:t<48*3600?`${Math.round(
t/3600)} h`:`${Math.round(t/86400)} days`}function Ze(e){if(!e)return"–";let t=new Date(e);return t.toDateString()===new Date().toDateString()?ac.format(t):uc.
format(t)}var rl=new Set;function ri(e){let t=new Set;rl=new Set;for(let n of e.map(ii))(t.has(n)?rl:t).add(n)}function ee(e){let t=ii(e);return t&&!rl.has(t)?t:
e}function ii(e){return e.split("@")[0]}var ln={DOWN:"not running",TAKEN_OVER:"taken over",DRAINED:"handed over",MOVED:"moved",REDISTRIBUTED:"redistributed",STARTED:"\
started"},Mo=Object.keys(ln),ai={PENDING:"Its start failed, and is tried again",CRASHED:"It crashed too often, and starts again on demand after a pause",SUSPENDED:"\
Stopped: its node sees no majority",LOST_OWNER:"Its node is lost, and no other has taken it over yet"};function St(e){return e.state&&ai[e.state]?"DOWN":e.cause??
"STARTED"}function Xn(e){let t=e.state&&ai[e.state];if(t)return t;let n=e.from&&ee(e.from);switch(e.cause){case"STARTED":return"Started on request";case"TAKEN_O\
VER":return`Taken over: ${n??"its former node"} was lost or stopped`;case"DRAINED":return`Handed over by ${n??"its former node"} before it stopped`;case"MOVED":
return`Moved${n?` from ${n}`:""} on request`;case"REDISTRIBUTED":return`Redistributed${n?` from ${n}`:""}`;default:return"Unknown"}}var cc=6,fc=1800,pc=5e3,dc=20,il=class{constructor(t){this.supervisor=t}supervisor;byId=new Map;version=0;#e=[];#n=-1;#t=new Map;change({reset:t,changed:n=[],gone:o=[]}){
t&&(this.#t=new Map(this.byId),this.byId.clear());for(let s of n){let r=this.byId.get(s.id)??this.#t.get(s.id);this.byId.set(s.id,mc(r,s))}for(let s of o)this.byId.
delete(s);this.version++}all(){return this.#n!==this.version&&(this.#e=[...this.byId.values()].sort((t,n)=>t.order<n.order?-1:t.order>n.order?1:0),this.#n=this.
version),this.#e}};function mc(e,t){let n=e?.order??t.id.replace(/\d+/g,c=>c.padStart(12,"0")).toLowerCase(),s=e&&e.node===t.node&&e.since===t.since?e.former:e,
r={...t,order:n,...s&&{former:s}},i=r;for(let c=0;i&&c<dc;c++)i=i.former;return i&&delete i.former,r}function ul(e,t){return e.from===t&&e.node!==t}function cl(e){
return e.kind==="child-started"||e.kind==="child-ended"}function ui(e,t){return{time:Date.parse(e)/1e3,nodes:new Map(t)}}function ci(e,t,n,o){let[s,r]=[e,t].map(
i=>{let c=i?.nodes.find(d=>d.name===n),f=c?.links?.find(d=>d.peer===o);return f&&{sent:f.sentBytes,seconds:Date.parse(c.reportedAt??i.time)/1e3}});if(!(!s||!r||
r.sent<s.sent||r.seconds<=s.seconds))return(r.sent-s.sent)/(r.seconds-s.seconds)}var al=class{session;cluster;recent=[];history=[];supervisors=new Map;events=[];connected=!1;problem;#e=new Set;#n=0;#t=!1;#s=0;listen(t){
return this.#e.add(t),()=>this.#e.delete(t)}start(){li("api/live",{opened:()=>{this.connected=!0,Tn("api/session").then(t=>this.#o(()=>this.session=t),t=>this.#o(
()=>this.problem=t.message)),Tn("api/history").then(t=>this.#o(()=>this.#a(t)),()=>{})},message:t=>this.#o(()=>this.#r(t)),failed:t=>this.#o(()=>{this.connected=
!1,this.problem=t})})}now(){return this.cluster?Date.parse(this.cluster.time)+performance.now()-this.#s:Date.now()}node(t){return this.cluster?.nodes.find(n=>n.
name===t)}up(){return this.cluster?.nodes.filter(t=>t.state==="up")??[]}childrenOn(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())
s.node===t&&n++;return n}childrenFrom(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())ul(s,t)&&n++;return n}takenOverSince(t){let n=new Date(
t).toISOString(),o=0;for(let{byId:s}of this.supervisors.values())for(let r of s.values())r.cause==="TAKEN_OVER"&&(r.since??"")>=n&&o++;return o}#r({event:t,data:n}){
t==="cluster"?this.#i(JSON.parse(n)):t==="children"?this.#u(JSON.parse(n)):t==="event"&&this.#c(JSON.parse(n))}#i(t){this.cluster=t,ri(t.nodes.map(o=>o.name)),this.#s=
performance.now(),this.#l([ui(t.time,t.nodes.flatMap(o=>o.load?[[o.name,o.load]]:[]))]),this.recent.push(t),this.recent.length>cc&&this.recent.shift();let n=t.supervisors?.
map(o=>o.name);if(n)for(let o of this.supervisors.keys())n.includes(o)||this.supervisors.delete(o)}#a({samples:t}){this.#l(t.map(({time:n,nodes:o})=>ui(n,Object.
entries(o))))}#l(t){let n=new Map([...this.history,...t].map(o=>[o.time,o]));this.history=[...n.values()].sort((o,s)=>o.time-s.time).slice(-fc)}#u(t){let n=this.
supervisors.get(t.supervisor);n||this.supervisors.set(t.supervisor,n=new il(t.supervisor)),n.change(t)}#c(t){if(t.id<=this.#n&&(this.events=[]),this.#n=t.id,this.
events.splice(this.events.findLastIndex(n=>n.time<=t.time)+1,0,t),this.events.length>pc){let n=this.events.findIndex(cl);this.events.splice(Math.max(0,n),1)}}#o(t){
t(),!this.#t&&(this.#t=!0,requestAnimationFrame(()=>{this.#t=!1;for(let n of this.#e)n()}))}},oe=new al;function Wt(){let[,e]=tl(t=>t+1,0);return me(()=>oe.listen(()=>e(void 0)),[]),oe}function rn(e,t=2e3){let[n,o]=le({});return me(()=>{if(e===void 0)return;let s,
r=!1,i=async()=>{if(!document.hidden){let c=await Tn(e).then(f=>({value:f}),f=>({problem:f.message}));if(r)return;o({...c,path:e})}s=setTimeout(i,t)};return i(),
()=>{r=!0,clearTimeout(s)}},[e,t]),n.path===e?n:{}}function fl(e,t,n){let o={method:"POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(t)};return xo(`api/actions/${e}${n?"?dry-run=true":""}`,
o,s=>s.json())}var fi=()=>{};function At({action:e,label:t=`${e.verb}…`}){return oe.session?.role!=="operate"?null:a("button",{type:"button",class:"action",onClick:()=>fi(e),
children:t})}function pi(){let[e,t]=le(),[n,o]=le("");return me(()=>{fi=r=>{o(""),t(r)}},[]),me(()=>{let r=setTimeout(()=>o(""),1e4);return()=>clearTimeout(r)},
[n]),a(ge,{children:[e&&a(hc,{action:e,closed:r=>{t(void 0),o(r)}}),a("div",{role:"status",class:"said",children:n&&a("p",{children:n})})]})}function hc({action:e,
closed:t}){let n=Qe(null),[o,s]=le(e.choice?.options[0]?.value??""),[r,i]=le(),[c,f]=le(),[d,h]=le(!1),y=Qe(""),v=e.choice?{...e.body,[e.choice.field]:o}:e.body;
return me(()=>n.current.showModal(),[]),me(()=>{let b=!1;return i(void 0),f(void 0),fl(e.name,v,!0).then(k=>!b&&i(k),k=>!b&&f(k.message)),()=>{b=!0}},[o]),a("di\
alog",{ref:n,class:"confirmation","aria-labelledby":"action-title",onClose:()=>t(y.current),children:a("form",{method:"dialog",onSubmit:async b=>{b.preventDefault(),
h(!0);try{y.current=`Done: ${(await fl(e.name,v,!1)).text}`,n.current?.close()}catch(k){f(k.message),h(!1)}},children:[a("h2",{id:"action-title",children:e.title}),
e.choice&&a("label",{children:[e.choice.label,a("select",{value:o,onChange:b=>s(b.currentTarget.value),children:e.choice.options.map(b=>a("option",{value:b.value,
children:b.text},b.value))})]}),a("div",{class:"plan","aria-live":"polite",children:[c&&a("p",{class:"problem",children:c}),!c&&(r?a("p",{children:r.text}):a("p",
{class:"quiet",children:"Asking what would happen…"}))]}),a("div",{class:"buttons",children:[a("button",{type:"button",onClick:()=>n.current.close(),children:"\
Cancel"}),a("button",{type:"submit",class:"danger",disabled:d||!r||c!==void 0,children:d?"Working…":e.verb})]})]})})}function Co(e,t){return e.state==="up"?e.sees?.includes(t.name):void 0}function di(e){let t=e.nodes.filter(n=>e.nodes.some(o=>o!==n&&Co(o,n)));return t.flatMap(
(n,o)=>t.slice(o+1).filter(s=>Co(n,s)===!1||Co(s,n)===!1).map(s=>[n,s]))}var pl=4;function mi(){let{cluster:e,connected:t,problem:n}=oe,o=!t&&n,s=e?.problems??[],r=e&&gc(e),i=o||r?"critical":s[0]?.severity;return a("div",{class:i?`no\
tice ${i}`:"unseen",role:"status",children:[o&&a("p",{class:"headline",children:["No connection: ",n,".",e&&` You see the state of ${Ze(e.time)}.`," Try another\
 node's console."]}),!o&&s[0]&&a("p",{class:"headline",children:_c(e,s[0].severity)}),r&&a("p",{children:r}),s.map(({check:c,reason:f,nodes:d})=>a("p",{children:[
a("strong",{children:[c!=="node"&&`${c} on `,hi(d.map(ee),"other node"),":"]})," ",f,"."]},`${c} ${f}`))]})}function _c({nodes:e},t){let n=e.filter(s=>s.state!==
"left").length,o=e.filter(s=>s.ready).length;return o===0?"Outage: no node in reach is ready, so requests fail.":t==="info"?"All nodes are ready.":`Degraded: ${o}\
 of ${De(n,"node")} ready to serve requests.`}function gc(e){let t=di(e).map(([n,o])=>`${ee(n.name)} and ${ee(o.name)}`);return t.length>0?`A partition: ${hi(t,
"other pair")} do not see each other.`:void 0}function hi(e,t){return e.slice(0,pl).join(", ")+(e.length>pl?`, and ${De(e.length-pl,t)}`:"")}function ls({title:e,onClose:t,children:n}){let o=Qe(null),s=()=>{o.current.contains(document.activeElement)&&document.querySelector(".list")?.focus(),t()};return me(
()=>{let r=i=>{i.key==="Escape"&&!document.querySelector("dialog[open]")&&s()};return addEventListener("keydown",r),()=>removeEventListener("keydown",r)},[t]),a(
"aside",{ref:o,class:"panel card","aria-label":e,children:[a("header",{children:[a("h2",{children:e}),a("button",{type:"button",class:"close","aria-label":"Clos\
e",onClick:s,children:"✕"})]}),n]})}function Eo({node:e,pid:t}){return a("a",{href:jt("processes",{node:e,pid:t}),onClick:n=>n.stopPropagation(),children:t})}function _i({child:e,supervisor:t}){let n=[];for(let s=e;s;s=s.former)n.push(s);let o=oe.events.filter(s=>s.subject===e.id);return a(ls,{title:e.id,onClose:()=>Te(
{child:""}),children:[a("dl",{class:"facts rows",children:[a("div",{children:[a("dt",{children:"Node"}),a("dd",{children:e.node})]}),a("div",{children:[a("dt",{
children:"Since"}),a("dd",{children:Ze(e.since)})]}),e.pid&&a("div",{children:[a("dt",{children:"Process"}),a("dd",{children:a(Eo,{node:e.node,pid:e.pid})})]})]}),
a("h3",{children:"Where it has been"}),a("ol",{class:"moves",children:n.map(s=>a("li",{class:`fate-${St(s)}`,children:[a("strong",{children:ee(s.node)}),", sinc\
e ",Ze(s.since),a("br",{}),Xn(s)]},`${s.node} ${s.since}`))}),a("p",{class:"quiet",children:"The list begins with the last move before this page was opened."}),
o.length>0&&a(ge,{children:[a("h3",{children:"Events"}),a("ol",{class:"moves",children:o.map(s=>a("li",{children:[Ze(s.time),": ",s.text]},s.id))})]}),a(yc,{child:e,
supervisor:t})]})}function yc({child:e,supervisor:t}){let n={supervisor:t,child:e.id},o=oe.up().filter(r=>r.name!==e.node),s=o.map(r=>({value:r.name,text:r.name}));
return a("div",{class:"buttons",children:[o.length>0&&a(At,{action:{name:"move",verb:"Move",title:`Move ${e.id}`,body:n,choice:{field:"to",label:"To",options:s}}}),
a(At,{action:{name:"restart",verb:"Restart",title:`Restart ${e.id}`,body:n}})]})}function Cn(e){let[t,n]=le(()=>matchMedia(e).matches);return me(()=>{let o=matchMedia(e),s=()=>n(o.matches);return o.addEventListener("change",s),()=>o.removeEventListener(
"change",s)},[e]),t}function rs(e){let[t,n]=le(e);return me(()=>{let o=setTimeout(()=>n(e),150);return()=>clearTimeout(o)},[e]),t}var is="(max-width: 44rem)";function eo(){
let e=Qe(null),[t,n]=le({width:0,height:0});return os(()=>{let o=e.current,s=()=>n({width:o.clientWidth,height:o.clientHeight}),r=new ResizeObserver(s);return r.
observe(o),s(),()=>r.disconnect()},[]),{ref:e,...t}}var gi=8,dl=34,vc=34,wc=56;function an({label:e,kind:t,columns:n,count:o,row:s,sorted:r,onSort:i,selected:c,onSelect:f,branch:d,onShow:h,empty:y}){let v=Yr(),_=Cn(
is)?wc:vc,{ref:b,height:k}=eo(),[C,L]=le(0),[S,A]=le(-1),T=Math.max(0,Math.min(Math.floor(C/_),o-1)-gi),G=Math.min(o,Math.ceil((C+k)/_)+gi),D=Math.min(S,o-1);me(
()=>h?.(T,G),[T,G]);let j=R=>{let F=Math.max(0,Math.min(o-1,R)),J=b.current;A(F);let V=F*_,$e=V+_-(J.clientHeight-dl);V<J.scrollTop?J.scrollTop=V:$e>J.scrollTop&&
(J.scrollTop=$e)},q=R=>{let F=D<0?void 0:d?.(D);F?.open===!R&&F.toggle()},Q=()=>{D>=0&&f?.(D)},z=Math.max(1,Math.floor((k-dl)/_)-1),P={ArrowDown:()=>j(D+1),ArrowUp:()=>j(
D-1),PageDown:()=>j(D+z),PageUp:()=>j(D-z),Home:()=>j(0),End:()=>j(o-1),Enter:Q," ":Q,...d&&{ArrowRight:()=>q(!0),ArrowLeft:()=>q(!1)}},K=R=>{let F=R.ctrlKey||R.
altKey||R.metaKey?void 0:P[R.key];!F||o===0||R.target!==R.currentTarget||(R.preventDefault(),F())},N=[];for(let R=T;R<G;R++){let F=d?.(R),[J,...V]=s(R);N.push(a(
"div",{id:`${v}-${R}`,role:"row","aria-rowindex":R+2,"aria-selected":f&&(c?.(R)??!1),"aria-level":F?.level,"aria-expanded":F?.open,class:R===D?"row cursor":"row",
style:{height:`${_}px`},onClick:()=>{A(R),f?.(R)},children:[a("div",{role:"gridcell",class:"cell",children:J}),a("div",{role:"presentation",class:"rest",children:V.
map(($e,we)=>a("div",{role:"gridcell",class:"cell",children:$e},we))})]},R))}return a("div",{ref:b,class:`list ${t} ${f?"selectable":""}`,role:d?"treegrid":"gri\
d","aria-label":e,"aria-rowcount":o+1,"aria-activedescendant":D>=T&&D<G?`${v}-${D}`:void 0,tabIndex:0,onKeyDown:K,onScroll:R=>L(R.currentTarget.scrollTop),children:[
a("div",{role:"rowgroup",class:"head",style:{height:`${dl}px`},children:a("div",{role:"row","aria-rowindex":1,class:"row",children:n.map(R=>a(bc,{column:R,sorted:r,
onSort:i},R.title))})}),a("div",{role:"rowgroup",class:"body",children:[o===0&&a("div",{role:"row",children:a("div",{role:"gridcell",class:"empty",children:y})}),
a("div",{role:"presentation",style:{height:`${o*_}px`},children:a("div",{role:"presentation",style:{transform:`translateY(${T*_}px)`},children:N})})]})]})}function bc({
column:e,sorted:t,onSort:n}){let o=t!==void 0&&t.by===e.sort,s=t?.down?"descending":"ascending";return a("div",{role:"columnheader",class:"cell","aria-sort":o?s:
void 0,children:e.sort&&n?a("button",{type:"button",class:"sort",onClick:()=>n(e.sort),children:[e.title,a("span",{"aria-hidden":"true",children:o?t.down?" ↓":
" ↑":""})]}):e.title})}function yi({label:e,children:t,total:n,matches:o,version:s,onPick:r}){let{ref:i,width:c}=eo(),f=Cn("(prefers-color-scheme: dark)"),d=Cn(is),h=Sc(n)-(d?2:0),y=Math.
max(1,Math.floor(c/h)),v=Math.max(1,Math.ceil(t.length/y))*h;me(()=>{let b=i.current.querySelector("canvas"),k=devicePixelRatio;b.width=c*k,b.height=v*k;let C=b.
getContext("2d");C.scale(k,k);let L=getComputedStyle(b),S=Object.fromEntries(Object.keys(ln).map(A=>[A,L.getPropertyValue(`--fate-${A}`)]));t.forEach((A,T)=>{C.
fillStyle=S[St(A)],C.globalAlpha=o(A)?1:.15,C.fillRect(T%y*h,Math.floor(T/y)*h,h-1,h-1)})},[s,c,v,f]);let _=b=>{let k=Math.min(y-1,Math.floor(b.offsetX/h));return t[Math.
floor(b.offsetY/h)*y+k]};return a("div",{ref:i,class:"map",children:a("canvas",{role:"img","aria-label":e,style:{height:`${v}px`,width:`${c}px`},onMouseMove:b=>{
let k=_(b);b.currentTarget.title=k?`${k.id}: ${Xn(k)}`:""},onClick:b=>{let k=_(b);k&&r(k)}})})}function Sc(e){return e>12e3?4:e>4e3?5:e>800?8:12}function vi({children:e,matches:t,filter:n,chosen:o}){let s=sn(()=>Object.groupBy(kc(e.all()),i=>i.node),[e,e.version]),r=[...new Set([...oe.up().map(i=>i.name),
...Object.keys(s)])].sort();return a("div",{class:"maps",children:r.map(i=>{let c=s[i]??[];return a("section",{class:o===i?"chosen":"",children:[a("h2",{children:a(
"button",{type:"button","aria-pressed":o===i,title:i,onClick:()=>Te({node:o===i?"":i}),children:[ee(i)," ",a("span",{class:"quiet",children:se(c.length)})]})}),
a(yi,{label:`${De(c.length,"child","children")} on ${ee(i)}: ${xc(c)}`,children:c,total:e.byId.size,matches:t,version:`${e.version} ${n}`,onPick:f=>Te({child:f.
id})})]},i)})})}function kc(e){let t=Object.groupBy(e,St);return Mo.flatMap(n=>t[n]??[])}function xc(e){let t=Object.groupBy(e,St);return Mo.flatMap(n=>t[n]?`${se(
t[n].length)} ${ln[n]}`:[]).join(", ")}function un({what:e,value:t,onChange:n}){return a("input",{type:"search","aria-label":e,placeholder:e,value:t,onInput:o=>{n(o.currentTarget.value),Te({search:o.
currentTarget.value})}})}var Tc=[{title:"Child",sort:"id"},{title:"Node",sort:"node"},{title:"Since",sort:"since"},{title:"Why there",sort:"why"}];function bi({params:e}){let{supervisors:t,
cluster:n}=Wt(),o=n?.supervisors?.map(i=>i.name)??[...t.keys()],s=e.get("supervisor")??o[0],r=s===void 0?void 0:t.get(s);return a(ge,{children:[o.length>1&&a("l\
abel",{class:"field",children:["Supervisor",a("select",{value:s,onChange:i=>Te({supervisor:i.currentTarget.value,child:""}),children:o.map(i=>a("option",{children:i},
i))})]}),r?a(Mc,{children:r,params:e},s):a("p",{class:"quiet",children:n&&o.length===0?"No distributed supervisor runs here.":"Waiting for the children…"})]})}
function Mc({children:e,params:t}){let[n,o]=le(t.get("search")??""),[s,r,i]=["node","from","why"].map(k=>t.get(k)??""),c=t.get("sort")??"id",f=t.get("down")==="\
yes",d=JSON.stringify([n,s,r,i]),h=n.toLowerCase(),y=k=>(!s||k.node===s)&&(!r||ul(k,r))&&(!i||St(k)===i)&&(!h||k.id.toLowerCase().includes(h)),v=sn(()=>Cc(e.all().
filter(y),c,f),[e.version,d,c,f]),_=De(e.byId.size,"child","children"),b=e.byId.get(t.get("child")??"");return a("div",{class:`split ${b?"open":""}`,children:[a(
"div",{class:"main",children:[a("div",{class:"filters",children:[a(un,{what:"Search for a child",value:n,onChange:o}),a(Pc,{children:e,chosen:i})]}),a(vi,{children:e,
matches:y,filter:d,chosen:s}),a("div",{class:"found",children:[a("p",{role:"status",children:v.length===e.byId.size?_:`${se(v.length)} of ${_}`}),s&&a(wi,{name:"\
node",text:`on ${ee(s)}`}),r&&a(wi,{name:"from",text:`from ${ee(r)}`})]}),a(an,{label:"Children",kind:"children",columns:Tc,count:v.length,row:k=>Ec(v[k]),sorted:{
by:c,down:f},onSort:k=>Te({sort:k,down:k===c&&!f?"yes":""}),selected:k=>v[k]===b,onSelect:k=>Te({child:v[k].id}),empty:"No child matches."})]}),b&&a(_i,{child:b,
supervisor:e.supervisor})]})}function Cc(e,t,n){if(t!=="id"){let o=s=>t==="why"?ln[St(s)]:s[t]??"";e.sort((s,r)=>o(s)<o(r)?-1:o(s)>o(r)?1:0)}return n?e.reverse():
e}function Ec(e){return[e.id,a("span",{title:e.node,children:ee(e.node)}),Ze(e.since),a("span",{class:`why fate-${St(e)}`,children:Xn(e)})]}function Pc({children:e,
chosen:t}){let n=sn(()=>Object.groupBy(e.byId.values(),St),[e.version]);return a("div",{class:"fates",role:"group","aria-label":"Why they run there",children:Mo.
filter(o=>n[o]||o===t).map(o=>a("button",{type:"button",class:`chip fate-${o}`,"aria-pressed":t===o,onClick:()=>Te({why:t===o?"":o}),children:[ln[o]," ",se(n[o]?.
length??0)]},o))})}function wi({name:e,text:t}){return a("button",{type:"button",class:"chip","aria-label":`${t}: remove this filter`,onClick:()=>Te({[e]:""}),children:[
t," ✕"]})}var Ac="uplot",Lc="u-hz",Dc="u-vt",Rc="u-title",Nc="u-wrap",$c="u-under",Oc="u-over",Ic="u-axis",An="u-off",Fc="u-select",Hc="u-cursor-x",Vc="u-cursor-y",Uc="u-\
cursor-pt",Wc="u-legend",zc="u-live",qc="u-inline",Kc="u-series",Bc="u-marker",Si="u-label",Gc="u-value",Ao="width",Lo="height";var ki="bottom",to="left",ml="right",Ll="#000",xi=Ll+"0",hl="mousemove",Ti="mousedown",_l="mouseup",Mi="mouseenter",Ci="mouseleave",Ei="dblclick",jc="resize",Yc="\
scroll",Pi="change",ps="dppxchange",Dl="--",ao=typeof window<"u",bl=ao?document:null,oo=ao?window:null,Jc=ao?navigator:null,fe,as;function Sl(){let e=devicePixelRatio;
fe!=e&&(fe=e,as&&xl(Pi,as,Sl),as=matchMedia(`(min-resolution: ${fe-.001}dppx) and (max-resolution: ${fe+.001}dppx)`),Ln(Pi,as,Sl),oo.dispatchEvent(new CustomEvent(
ps)))}function dt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function kl(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function Me(e,t,n){
e.style[t]=n+"px"}function Lt(e,t,n,o){let s=bl.createElement(e);return t!=null&&dt(s,t),n?.insertBefore(s,o),s}function kt(e,t){return Lt("div",e,t)}var Ai=new WeakMap;
function zt(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",i=Ai.get(e);r!=i&&(e.style.transform=r,Ai.set(e,r),t<0||n<0||t>o||n>s?dt(e,An):kl(e,An))}var Li=new WeakMap;
function Di(e,t,n){let o=t+n,s=Li.get(e);o!=s&&(Li.set(e,o),e.style.background=t,e.style.borderColor=n)}var Ri=new WeakMap;function Ni(e,t,n,o){let s=t+""+n,r=Ri.
get(e);s!=r&&(Ri.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Rl={passive:!0},Qc={...Rl,
capture:!0};function Ln(e,t,n,o){t.addEventListener(e,n,o?Qc:Rl)}function xl(e,t,n,o){t.removeEventListener(e,n,Rl)}ao&&Sl();function Dt(e,t,n,o){let s;n=n||0,o=
o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:mt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function aa(e){return(n,o,s)=>{let r=-1,i=-1;for(let c=o;c<=
s;c++)if(e(n[c])){r=c;break}for(let c=s;c>=o;c--)if(e(n[c])){i=c;break}return[r,i]}}var ua=e=>e!=null,ca=e=>e!=null&&e>0,hs=aa(ua),Zc=aa(ca);function Xc(e,t,n,o=0,s=!1){
let r=s?Zc:hs,i=s?ca:ua;[t,n]=r(e,t,n);let c=e[t],f=e[t];if(t>-1)if(o==1)c=e[t],f=e[n];else if(o==-1)c=e[n],f=e[t];else for(let d=t;d<=n;d++){let h=e[d];i(h)&&(h<
c?c=h:h>f&&(f=h))}return[c??ye,f??-ye]}function _s(e,t,n,o){let s=Ii(e),r=Ii(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let i=n==10?Yt:fa,c=s==1?mt:xt,f=r==1?xt:mt,
d=c(i(He(e))),h=f(i(He(t))),y=so(n,d),v=so(n,h);return n==10&&(d<0&&(y=ve(y,-d)),h<0&&(v=ve(v,-h))),o||n==2?(e=y*s,t=v*r):(e=ha(e,y),t=gs(t,v)),[e,t]}function Nl(e,t,n,o){
let s=_s(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var $l=.1,$i={mode:3,pad:$l},Ro={pad:0,soft:null,mode:0},ef={min:Ro,max:Ro};function ds(e,t,n,o){return ys(
n)?Oi(e,t,n):(Ro.pad=n,Ro.soft=o?0:null,Ro.mode=o?3:0,Oi(e,t,ef))}function ae(e,t){return e??t}function tf(e,t,n){for(t=ae(t,0),n=ae(n,e.length-1);t<=n;){if(e[t]!=
null)return!0;t++}return!1}function Oi(e,t,n){let o=n.min,s=n.max,r=ae(o.pad,0),i=ae(s.pad,0),c=ae(o.hard,-ye),f=ae(s.hard,ye),d=ae(o.soft,ye),h=ae(s.soft,-ye),
y=ae(o.mode,0),v=ae(s.mode,0),_=t-e,b=Yt(_),k=st(He(e),He(t)),C=Yt(k),L=He(C-b);(_<1e-24||L>10)&&(_=0,(e==0||t==0)&&(_=1e-24,y==2&&d!=ye&&(r=0),v==2&&h!=-ye&&(i=
0)));let S=_||k||1e3,A=Yt(S),T=so(10,mt(A)),G=S*(_==0?e==0?.1:1:r),D=ve(ha(e-G,T/10),24),j=e>=d&&(y==1||y==3&&D<=d||y==2&&D>=d)?d:ye,q=st(c,D<j&&e>=j?j:Rt(j,D)),
Q=S*(_==0?t==0?.1:1:i),z=ve(gs(t+Q,T/10),24),P=t<=h&&(v==1||v==3&&z>=h||v==2&&z<=h)?h:-ye,K=Rt(f,z>P&&t<=P?P:st(P,z));return q==K&&q==0&&(K=100),[q,K]}var nf=new Intl.
NumberFormat(ao?Jc.language:"en-US"),Ol=e=>nf.format(e),ht=Math,fs=ht.PI,He=ht.abs,mt=ht.floor,Fe=ht.round,xt=ht.ceil,Rt=ht.min,st=ht.max,so=ht.pow,Ii=ht.sign,Yt=ht.
log10,fa=ht.log2,of=(e,t=1)=>ht.sinh(e)*t,gl=(e,t=1)=>ht.asinh(e/t),ye=1/0;function Fi(e){return(Yt((e^e>>31)-(e>>31))|0)+1}function Tl(e,t,n){return Rt(st(e,t),
n)}function pa(e){return typeof e=="function"}function ne(e){return pa(e)?e:()=>e}var sf=()=>{},da=e=>e,ma=(e,t)=>t,lf=e=>null,Hi=e=>!0,Vi=(e,t)=>e==t,rf=/\.\d*?(?=9{6,}|0{6,})/gm,
Dn=e=>{if(ga(e)||fn.has(e))return e;let t=`${e}`,n=t.match(rf);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Dn(
s)}e${r}`}return ve(e,o)};function En(e,t){return Dn(ve(Dn(e/t))*t)}function gs(e,t){return Dn(xt(Dn(e/t))*t)}function ha(e,t){return Dn(mt(Dn(e/t))*t)}function ve(e,t=0){
if(ga(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return Fe(o)/n}var fn=new Map;function _a(e){return((""+e).split(".")[1]||"").length}function $o(e,t,n,o){
let s=[],r=o.map(_a);for(let i=t;i<n;i++){let c=He(i),f=ve(so(e,i),c);for(let d=0;d<o.length;d++){let h=e==10?+`${o[d]}e${i}`:o[d]*f,y=(i>=0?0:c)+(i>=r[d]?0:r[d]),
v=e==10?h:ve(h,y);s.push(v),fn.set(v,y)}}return s}var No={},Il=[],lo=[null,null],cn=Array.isArray,ga=Number.isInteger,af=e=>e===void 0;function Ui(e){return typeof e==
"string"}function ys(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null||n==Object}return t}function uf(e){return e!=null&&typeof e=="object"}var cf=Object.getPrototypeOf(
Uint8Array),ya="__proto__";function ro(e,t=ys){let n;if(cn(e)){let o=e.find(s=>s!=null);if(cn(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ro(e[s],
t)}else n=e.slice()}else if(e instanceof cf)n=e.slice();else if(t(e)){n={};for(let o in e)o!=ya&&(n[o]=ro(e[o],t))}else n=e;return n}function Ne(e){let t=arguments;
for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=ya&&(ys(e[s])?Ne(e[s],ro(o[s])):e[s]=ro(o[s]))}return e}var ff=0,pf=1,df=2;function mf(e,t,n){for(let o=0,
s,r=-1;o<t.length;o++){let i=t[o];if(i>r){for(s=i-1;s>=0&&e[s]==null;)e[s--]=null;for(s=i+1;s<n&&e[s]==null;)e[r=s++]=null}}}function hf(e,t){if(yf(e)){let i=e[0].
slice();for(let c=1;c<e.length;c++)i.push(...e[c].slice(1));return vf(i[0])||(i=gf(i)),i}let n=new Set;for(let i=0;i<e.length;i++){let f=e[i][0],d=f.length;for(let h=0;h<
d;h++)n.add(f[h])}let o=[Array.from(n).sort((i,c)=>i-c)],s=o[0].length,r=new Map;for(let i=0;i<s;i++)r.set(o[0][i],i);for(let i=0;i<e.length;i++){let c=e[i],f=c[0];
for(let d=1;d<c.length;d++){let h=c[d],y=Array(s).fill(void 0),v=t?t[i][d]:pf,_=[];for(let b=0;b<h.length;b++){let k=h[b],C=r.get(f[b]);k===null?v!=ff&&(y[C]=k,
v==df&&_.push(C)):y[C]=k}mf(y,_,s),o.push(y)}}return o}var _f=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function gf(e){let t=e[0],n=t.
length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,i)=>t[r]-t[i]);let s=[];for(let r=0;r<e.length;r++){let i=e[r],c=Array(n);for(let f=0;f<n;f++)c[f]=
i[o[f]];s.push(c)}return s}function yf(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)
if(s[r]!=t[r])return!1}}return!0}function vf(e,t=100){let n=e.length;if(n<=1)return!0;let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=
o)return!0;let r=st(1,mt((s-o+1)/t));for(let i=e[o],c=o+r;c<=s;c+=r){let f=e[c];if(f!=null){if(f<=i)return!1;i=f}}return!0}var va=["January","February","March",
"April","May","June","July","August","September","October","November","December"],wa=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function ba(e){
return e.slice(0,3)}var wf=wa.map(ba),bf=va.map(ba),Sf={MMMM:va,MMM:bf,WWWW:wa,WWW:wf};function Po(e){return(e<10?"0":"")+e}function kf(e){return(e<10?"00":e<100?
"0":"")+e}var xf={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Po(e.getMonth()+
1),M:e=>e.getMonth()+1,DD:e=>Po(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Po(e.getHours()),H:e=>e.getHours(),
h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Po(e.
getMinutes()),m:e=>e.getMinutes(),ss:e=>Po(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>kf(e.getMilliseconds())};function Fl(e,t){t=t||Sf;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?xf[s[1]]:s[0]);return r=>{let i="";for(let c=0;c<n.length;c++)i+=typeof n[c]=="string"?n[c]:n[c](r,t);return i}}var Tf=new Intl.
DateTimeFormat().resolvedOptions().timeZone;function Mf(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Tf?n=e:(n=new Date(
e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Sa=e=>e%1==0,ms=[1,2,2.5,5],Cf=$o(10,-32,0,ms),ka=$o(10,0,32,ms),Ef=ka.filter(
Sa),Pn=Cf.concat(ka),Hl=`
`,xa="{YYYY}",Wi=Hl+xa,Ta="{M}/{D}",Do=Hl+Ta,us=Do+"/{YY}",Ma="{aa}",Pf="{h}:{mm}",no=Pf+Ma,zi=Hl+no,qi=":{ss}",de=null;function Ca(e){let t=e*1e3,n=t*60,o=n*60,
s=o*24,r=s*30,i=s*365,f=(e==1?$o(10,0,3,ms).filter(Sa):$o(10,-3,0,ms)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*
4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,i,i*2,i*5,i*10,i*25,i*50,i*100]),d=[[i,xa,de,de,de,de,de,de,1],[s*28,"{MMM}",Wi,de,de,de,de,de,1],[s,Ta,Wi,de,
de,de,de,de,1],[o,"{h}"+Ma,us,de,Do,de,de,de,1],[n,no,us,de,Do,de,de,de,1],[t,qi,us+" "+no,de,Do+" "+no,de,zi,de,1],[e,qi+".{fff}",us+" "+no,de,Do+" "+no,de,zi,
de,1]];function h(y){return(v,_,b,k,C,L)=>{let S=[],A=C>=i,T=C>=r&&C<i,G=y(b),D=ve(G*e,3),j=yl(G.getFullYear(),A?0:G.getMonth(),T||A?1:G.getDate()),q=ve(j*e,3);
if(T||A){let Q=T?C/r:0,z=A?C/i:0,P=D==q?D:ve(yl(j.getFullYear()+z,j.getMonth()+Q,1)*e,3),K=new Date(Fe(P/e)),N=K.getFullYear(),R=K.getMonth();for(let F=0;P<=k;F++){
let J=yl(N+z*F,R+Q*F,1),V=J-y(ve(J*e,3));P=ve((+J+V)*e,3),P<=k&&S.push(P)}}else{let Q=C>=s?s:C,z=mt(b)-mt(D),P=q+z+gs(D-q,Q);S.push(P);let K=y(P),N=K.getHours()+
K.getMinutes()/n+K.getSeconds()/o,R=C/o,F=v.axes[_]._space,J=L/F;for(;P=ve(P+C,e==1?0:3),!(P>k);)if(R>1){let V=mt(ve(N+R,6))%24,re=y(P).getHours()-V;re>1&&(re=-1),
P-=re*o,N=(N+R)%24;let he=S[S.length-1];ve((P-he)/C,3)*J>=.7&&S.push(P)}else S.push(P)}return S}}return[f,d,h]}var[Af,Lf,Df]=Ca(1),[Rf,Nf,$f]=Ca(.001);$o(2,-53,
53,[1]);function Ki(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Bi(e,t){return(n,o,s,r,i)=>{let c=t.find(b=>i>=
b[0])||t[t.length-1],f,d,h,y,v,_;return o.map(b=>{let k=e(b),C=k.getFullYear(),L=k.getMonth(),S=k.getDate(),A=k.getHours(),T=k.getMinutes(),G=k.getSeconds(),D=C!=
f&&c[2]||L!=d&&c[3]||S!=h&&c[4]||A!=y&&c[5]||T!=v&&c[6]||G!=_&&c[7]||c[1];return f=C,d=L,h=S,y=A,v=T,_=G,D(k)})}}function Of(e,t){let n=Fl(t);return(o,s,r,i,c)=>s.
map(f=>n(e(f)))}function yl(e,t,n){return new Date(e,t,n)}function Gi(e,t){return t(e)}var If="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function ji(e,t){return(n,o,s,r)=>r==
null?Dl:t(e(o))}function Ff(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,t):null}function Hf(e,t){return e.series[t].fill(
e,t)}var Vf={show:!0,live:!0,isolate:!1,mount:sf,markers:{show:!0,width:2,stroke:Ff,fill:Hf,dash:"solid"},idx:null,idxs:null,values:[]};function Uf(e,t){let n=e.
cursor.points,o=kt(),s=n.size(e,t);Me(o,Ao,s),Me(o,Lo,s);let r=s/-2;Me(o,"marginLeft",r),Me(o,"marginTop",r);let i=n.width(e,t,s);return i&&Me(o,"borderWidth",i),
o}function Wf(e,t){let n=e.series[t].points;return n._fill||n._stroke}function zf(e,t){let n=e.series[t].points;return n._stroke||n._fill}function qf(e,t){return e.
series[t].points.size}var vl=[0,0];function Kf(e,t,n){return vl[0]=t,vl[1]=n,vl}function cs(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function wl(e,t,n,o=!0){
return s=>{(!o||s.target==t)&&n(s)}}var Bf={show:!0,x:!0,y:!0,lock:!1,move:Kf,points:{one:!1,show:Uf,size:qf,width:0,stroke:zf,fill:Wf},bind:{mousedown:cs,mouseup:cs,
click:cs,dblclick:cs,mousemove:wl,mouseleave:wl,mouseenter:wl},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},
_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Ea={
show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Vl=Ne({},Ea,{filter:ma}),Pa=Ne({},Vl,{size:10}),Aa=Ne({},Ea,{show:!1}),Ul='12px system-ui, -apple-system, "Segoe UI",\
 Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',La="bold "+Ul,Da=1.5,Yi={
show:!0,scale:"x",stroke:Ll,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:La,side:2,grid:Vl,ticks:Pa,border:Aa,font:Ul,lineGap:Da,rotate:0},
Gf="Value",jf="Time",Ji={show:!0,scale:"x",auto:!1,sorted:1,min:ye,max:-ye,idxs:[]};function Yf(e,t,n,o,s){return t.map(r=>r==null?"":Ol(r))}function Jf(e,t,n,o,s,r,i){
let c=[],f=fn.get(s)||0;n=i?n:ve(gs(n,s),f);for(let d=n;d<=o;d=ve(d+s,f))c.push(Object.is(d,-0)?0:d);return c}function Ml(e,t,n,o,s,r,i){let c=[],f=e.scales[e.axes[t].
scale].log,d=f==10?Yt:fa,h=mt(d(n));s=so(f,h),f==10&&(s=Pn[Dt(s,Pn)]);let y=n,v=s*f;f==10&&(v=Pn[Dt(v,Pn)]);do c.push(y),y=y+s,f==10&&!fn.has(y)&&(y=ve(y,fn.get(
s))),y>=v&&(s=y,v=s*f,f==10&&(v=Pn[Dt(v,Pn)]));while(y<=o);return c}function Qf(e,t,n,o,s,r,i){let f=e.scales[e.axes[t].scale].asinh,d=o>f?Ml(e,t,st(f,n),o,s):[
f],h=o>=0&&n<=0?[0]:[];return(n<-f?Ml(e,t,st(f,-o),-n,s):[f]).reverse().map(v=>-v).concat(h,d)}var Ra=/./,Zf=/[12357]/,Xf=/[125]/,Qi=/1/,Cl=(e,t,n,o)=>e.map((s,r)=>t==
4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function ep(e,t,n,o,s){let r=e.axes[n],i=r.scale,c=e.scales[i],f=e.valToPos,d=r._space,h=f(10,i),y=f(
9,i)-h>=d?Ra:f(7,i)-h>=d?Zf:f(5,i)-h>=d?Xf:Qi;if(y==Qi){let v=He(f(1,i)-h);if(v<d)return Cl(t.slice().reverse(),c.distr,y,xt(d/v)).reverse()}return Cl(t,c.distr,
y,1)}function tp(e,t,n,o,s){let r=e.axes[n],i=r.scale,c=r._space,f=e.valToPos,d=He(f(1,i)-f(2,i));return d<c?Cl(t.slice().reverse(),3,Ra,xt(c/d)).reverse():t}function np(e,t,n,o){
return o==null?Dl:t==null?"":Ol(t)}var Zi={show:!0,scale:"y",stroke:Ll,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:La,side:3,grid:Vl,ticks:Pa,
border:Aa,font:Ul,lineGap:Da,rotate:0};function op(e,t){let n=3+(e||1)*2;return ve(n*t,3)}function sp(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(
s[o[0]],n,!0),i=e.valToPos(s[o[1]],n,!0),c=He(i-r),f=e.series[t],d=c/(f.points.space*fe);return o[1]-o[0]<=d}var Xi={scale:null,auto:!0,sorted:0,min:ye,max:-ye},
Na=(e,t,n,o,s)=>s,ea={show:!0,auto:!0,sorted:0,gaps:Na,alpha:1,facets:[Ne({},Xi,{scale:"x"}),Ne({},Xi,{scale:"y"})]},ta={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Na,alpha:1,points:{show:sp,filter:null},values:null,min:ye,max:-ye,idxs:[],path:null,clip:null};function lp(e,t,n,o,s){return n/10}var $a={time:!0,auto:!0,
distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},rp=Ne({},$a,{time:!1,ori:1}),na={};function Oa(e,t){let n=na[e];return n||(n={key:e,plots:[],sub(o){n.plots.
push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,i,c,f,d){for(let h=0;h<n.plots.length;h++)n.plots[h]!=s&&n.plots[h].pub(o,s,r,i,c,f,d)}},e!=null&&(na[e]=
n)),n}var io=1,El=2;function Rn(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,i=e.scales,c=e.bbox,f=r[0],d=o==2?r[1]:r[t],h=o==2?i[s.facets[0].scale]:
i[e.series[0].scale],y=o==2?i[s.facets[1].scale]:i[s.scale],v=c.left,_=c.top,b=c.width,k=c.height,C=e.valToPosH,L=e.valToPosV;return h.ori==0?n(s,f,d,h,y,C,L,v,
_,b,k,ws,uo,Ss,Fa,Va):n(s,f,d,h,y,L,C,_,v,k,b,bs,co,ql,Ha,Ua)}function Wl(e,t){let n=0,o=0,s=ae(e.bands,Il);for(let r=0;r<s.length;r++){let i=s[r];i.series[0]==
t?n=i.dir:i.series[1]==t&&(i.dir==1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function ip(e,t,n,o,s){let r=e.mode,i=e.series[t],c=r==2?i.facets[1].scale:i.scale,
f=e.scales[c];return s==-1?f.min:s==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function Jt(e,t,n,o,s,r){return Rn(e,t,(i,c,f,d,h,y,v,_,b,k,C)=>{let L=i.pxRound,S=d.
dir*(d.ori==0?1:-1),A=d.ori==0?uo:co,T,G;S==1?(T=n,G=o):(T=o,G=n);let D=L(y(c[T],d,k,_)),j=L(v(f[T],h,C,b)),q=L(y(c[G],d,k,_)),Q=L(v(r==1?h.max:h.min,h,C,b)),z=new Path2D(
s);return A(z,q,Q),A(z,D,Q),A(z,D,j),z})}function vs(e,t,n,o,s,r){let i=null;if(e.length>0){i=new Path2D;let c=t==0?Ss:ql,f=n;for(let y=0;y<e.length;y++){let v=e[y];
if(v[1]>v[0]){let _=v[0]-f;_>0&&c(i,f,o,_,o+r),f=v[1]}}let d=n+s-f,h=10;d>0&&c(i,f,o-h/2,d,o+r+h)}return i}function ap(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=
n:e.push([t,n])}function zl(e,t,n,o,s,r,i){let c=[],f=e.length;for(let d=s==1?n:o;d>=n&&d<=o;d+=s)if(t[d]===null){let y=d,v=d;if(s==1)for(;++d<=o&&t[d]===null;)
v=d;else for(;--d>=n&&t[d]===null;)v=d;let _=r(e[y]),b=v==y?_:r(e[v]),k=y-s;_=i<=0&&k>=0&&k<f?r(e[k]):_;let L=v+s;b=i>=0&&L>=0&&L<f?r(e[L]):b,b>=_&&c.push([_,b])}
return c}function oa(e){return e==0?da:e==1?Fe:t=>En(t,e)}function Ia(e){let t=e==0?ws:bs,n=e==0?(s,r,i,c,f,d)=>{s.arcTo(r,i,c,f,d)}:(s,r,i,c,f,d)=>{s.arcTo(i,r,
f,c,d)},o=e==0?(s,r,i,c,f)=>{s.rect(r,i,c,f)}:(s,r,i,c,f)=>{s.rect(i,r,f,c)};return(s,r,i,c,f,d=0,h=0)=>{d==0&&h==0?o(s,r,i,c,f):(d=Rt(d,c/2,f/2),h=Rt(h,c/2,f/2),
t(s,r+d,i),n(s,r+c,i,r+c,i+f,d),n(s,r+c,i+f,r,i+f,h),n(s,r,i+f,r,i,h),n(s,r,i,r+c,i,d),s.closePath())}}var ws=(e,t,n)=>{e.moveTo(t,n)},bs=(e,t,n)=>{e.moveTo(n,t)},
uo=(e,t,n)=>{e.lineTo(t,n)},co=(e,t,n)=>{e.lineTo(n,t)},Ss=Ia(0),ql=Ia(1),Fa=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Ha=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},Va=(e,t,n,o,s,r,i)=>{
e.bezierCurveTo(t,n,o,s,r,i)},Ua=(e,t,n,o,s,r,i)=>{e.bezierCurveTo(n,t,s,o,i,r)};function Wa(e){return(t,n,o,s,r)=>Rn(t,n,(i,c,f,d,h,y,v,_,b,k,C)=>{let{pxRound:L,
points:S}=i,A,T;d.ori==0?(A=ws,T=Fa):(A=bs,T=Ha);let G=ve(S.width*fe,3),D=(S.size-S.width)/2*fe,j=ve(D*2,3),q=new Path2D,Q=new Path2D,{left:z,top:P,width:K,height:N}=t.
bbox;Ss(Q,z-j,P-j,K+j*2,N+j*2);let R=F=>{if(f[F]!=null){let J=L(y(c[F],d,k,_)),V=L(v(f[F],h,C,b));A(q,J+D,V),T(q,J,V,D,0,fs*2)}};if(r)r.forEach(R);else for(let F=o;F<=
s;F++)R(F);return{stroke:G>0?q:null,fill:q,clip:Q,flags:io|El}})}function za(e){return(t,n,o,s,r,i)=>{o!=s&&(r!=o&&i!=o&&e(t,n,o),r!=s&&i!=s&&e(t,n,s),e(t,n,i))}}
var up=za(uo),cp=za(co);function qa(e){let t=ae(e?.alignGaps,0);return(n,o,s,r)=>Rn(n,o,(i,c,f,d,h,y,v,_,b,k,C)=>{[s,r]=hs(f,s,r);let L=i.pxRound,S=N=>L(y(N,d,k,
_)),A=N=>L(v(N,h,C,b)),T,G;d.ori==0?(T=uo,G=up):(T=co,G=cp);let D=d.dir*(d.ori==0?1:-1),j={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},q=j.
stroke,Q=!1;if(r-s>=k*4){let N=U=>n.posToVal(U,d.key,!0),R=null,F=null,J,V,$e,we=S(c[D==1?s:r]),re=S(c[s]),he=S(c[r]),X=N(D==1?re+1:he-1);for(let U=D==1?s:r;U>=
s&&U<=r;U+=D){let Oe=c[U],Ce=(D==1?Oe<X:Oe>X)?we:S(Oe),pe=f[U];Ce==we?pe!=null?(V=pe,R==null?(T(q,Ce,A(V)),J=R=F=V):V<R?R=V:V>F&&(F=V)):pe===null&&(Q=!0):(R!=null&&
G(q,we,A(R),A(F),A(J),A(V)),pe!=null?(V=pe,T(q,Ce,A(V)),R=F=J=V):(R=F=null,pe===null&&(Q=!0)),we=Ce,X=N(we+D))}R!=null&&R!=F&&$e!=we&&G(q,we,A(R),A(F),A(J),A(V))}else
for(let N=D==1?s:r;N>=s&&N<=r;N+=D){let R=f[N];R===null?Q=!0:R!=null&&T(q,S(c[N]),A(R))}let[P,K]=Wl(n,o);if(i.fill!=null||P!=0){let N=j.fill=new Path2D(q),R=i.fillTo(
n,o,i.min,i.max,P),F=A(R),J=S(c[s]),V=S(c[r]);D==-1&&([V,J]=[J,V]),T(N,V,F),T(N,J,F)}if(!i.spanGaps){let N=[];Q&&N.push(...zl(c,f,s,r,D,S,t)),j.gaps=N=i.gaps(n,
o,s,r,N),j.clip=vs(N,d.ori,_,b,k,C)}return K!=0&&(j.band=K==2?[Jt(n,o,s,r,q,-1),Jt(n,o,s,r,q,1)]:Jt(n,o,s,r,q,K)),j})}function fp(e){let t=ae(e.align,1),n=ae(e.
ascDesc,!1),o=ae(e.alignGaps,0),s=ae(e.extend,!1);return(r,i,c,f)=>Rn(r,i,(d,h,y,v,_,b,k,C,L,S,A)=>{[c,f]=hs(y,c,f);let T=d.pxRound,{left:G,width:D}=r.bbox,j=re=>T(
b(re,v,S,C)),q=re=>T(k(re,_,A,L)),Q=v.ori==0?uo:co,z={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},P=z.stroke,K=v.dir*(v.ori==0?1:-1),N=q(
y[K==1?c:f]),R=j(h[K==1?c:f]),F=R,J=R;s&&t==-1&&(J=G,Q(P,J,N)),Q(P,R,N);for(let re=K==1?c:f;re>=c&&re<=f;re+=K){let he=y[re];if(he==null)continue;let X=j(h[re]),
U=q(he);t==1?Q(P,X,N):Q(P,F,U),Q(P,X,U),N=U,F=X}let V=F;s&&t==1&&(V=G+D,Q(P,V,N));let[$e,we]=Wl(r,i);if(d.fill!=null||$e!=0){let re=z.fill=new Path2D(P),he=d.fillTo(
r,i,d.min,d.max,$e),X=q(he);Q(re,V,X),Q(re,J,X)}if(!d.spanGaps){let re=[];re.push(...zl(h,y,c,f,K,j,o));let he=d.width*fe/2,X=n||t==1?he:-he,U=n||t==-1?-he:he;re.
forEach(Oe=>{Oe[0]+=X,Oe[1]+=U}),z.gaps=re=d.gaps(r,i,c,f,re),z.clip=vs(re,v.ori,C,L,S,A)}return we!=0&&(z.band=we==2?[Jt(r,i,c,f,P,-1),Jt(r,i,c,f,P,1)]:Jt(r,i,
c,f,P,we)),z})}function sa(e,t,n,o,s,r,i=ye){if(e.length>1){let c=null;for(let f=0,d=1/0;f<e.length;f++)if(t[f]!==void 0){if(c!=null){let h=He(e[f]-e[c]);h<d&&(d=
h,i=He(n(e[f],o,s,r)-n(e[c],o,s,r)))}c=f}}return i}function pp(e){e=e||No;let t=ae(e.size,[.6,ye,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s==
"number"?[s,0]:s;let r=ne(s),i=1-t[0],c=ae(t[1],ye),f=ae(t[2],1),d=ae(e.disp,No),h=ae(e.each,_=>{}),{fill:y,stroke:v}=d;return(_,b,k,C)=>Rn(_,b,(L,S,A,T,G,D,j,q,Q,z,P)=>{
let K=L.pxRound,N=n,R=o*fe,F=c*fe,J=f*fe,V,$e;T.ori==0?[V,$e]=r(_,b):[$e,V]=r(_,b);let we=T.dir*(T.ori==0?1:-1),re=T.ori==0?Ss:ql,he=T.ori==0?h:(I,be,Ie,In,mn,$t,hn)=>{
h(I,be,Ie,mn,In,hn,$t)},X=ae(_.bands,Il).find(I=>I.series[0]==b),U=X!=null?X.dir:0,Oe=L.fillTo(_,b,L.min,L.max,U),Xe=K(j(Oe,G,P,Q)),Ce,pe,Tt,at=z,Pe=K(L.width*fe),
Nt=!1,Kt=null,_t=null,Qt=null,Nn=null;y!=null&&(Pe==0||v!=null)&&(Nt=!0,Kt=y.values(_,b,k,C),_t=new Map,new Set(Kt).forEach(I=>{I!=null&&_t.set(I,new Path2D)}),
Pe>0&&(Qt=v.values(_,b,k,C),Nn=new Map,new Set(Qt).forEach(I=>{I!=null&&Nn.set(I,new Path2D)})));let{x0:$n,size:po}=d;if($n!=null&&po!=null){N=1,S=$n.values(_,b,
k,C),$n.unit==2&&(S=S.map(Ie=>_.posToVal(q+Ie*z,T.key,!0)));let I=po.values(_,b,k,C);po.unit==2?pe=I[0]*z:pe=D(I[0],T,z,q)-D(0,T,z,q),at=sa(S,A,D,T,z,q,at),Tt=at-
pe+R}else at=sa(S,A,D,T,z,q,at),Tt=at*i+R,pe=at-Tt;Tt<1&&(Tt=0),Pe>=pe/2&&(Pe=0),Tt<5&&(K=da);let Io=Tt>0,pn=at-Tt-(Io?Pe:0);pe=K(Tl(pn,J,F)),Ce=(N==0?pe/2:N==we?
0:pe)-N*we*((N==0?R/2:0)+(Io?Pe/2:0));let et={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},On=Nt?null:new Path2D,Bt=null;if(X!=null)Bt=_.data[X.
series[1]];else{let{y0:I,y1:be}=d;I!=null&&be!=null&&(A=be.values(_,b,k,C),Bt=I.values(_,b,k,C))}let dn=V*pe,Z=$e*pe;for(let I=we==1?k:C;I>=k&&I<=C;I+=we){let be=A[I];
if(be==null)continue;if(Bt!=null){let lt=Bt[I]??0;if(be-lt==0)continue;Xe=j(lt,G,P,Q)}let Ie=T.distr!=2||d!=null?S[I]:I,In=D(Ie,T,z,q),mn=j(ae(be,Oe),G,P,Q),$t=K(
In-Ce),hn=K(st(mn,Xe)),ut=K(Rt(mn,Xe)),gt=hn-ut;if(be!=null){let lt=be<0?Z:dn,Mt=be<0?dn:Z;Nt?(Pe>0&&Qt[I]!=null&&re(Nn.get(Qt[I]),$t,ut+mt(Pe/2),pe,st(0,gt-Pe),
lt,Mt),Kt[I]!=null&&re(_t.get(Kt[I]),$t,ut+mt(Pe/2),pe,st(0,gt-Pe),lt,Mt)):re(On,$t,ut+mt(Pe/2),pe,st(0,gt-Pe),lt,Mt),he(_,b,I,$t-Pe/2,ut,pe+Pe,gt)}}return Pe>0?
et.stroke=Nt?Nn:On:Nt||(et._fill=L.width==0?L._fill:L._stroke??L._fill,et.width=0),et.fill=Nt?_t:On,et})}function dp(e,t){let n=ae(t?.alignGaps,0);return(o,s,r,i)=>Rn(
o,s,(c,f,d,h,y,v,_,b,k,C,L)=>{[r,i]=hs(d,r,i);let S=c.pxRound,A=V=>S(v(V,h,C,b)),T=V=>S(_(V,y,L,k)),G,D,j;h.ori==0?(G=ws,j=uo,D=Va):(G=bs,j=co,D=Ua);let q=h.dir*
(h.ori==0?1:-1),Q=A(f[q==1?r:i]),z=Q,P=[],K=[];for(let V=q==1?r:i;V>=r&&V<=i;V+=q)if(d[V]!=null){let we=f[V],re=A(we);P.push(z=re),K.push(T(d[V]))}let N={stroke:e(
P,K,G,j,D,S),fill:null,clip:null,band:null,gaps:null,flags:io},R=N.stroke,[F,J]=Wl(o,s);if(c.fill!=null||F!=0){let V=N.fill=new Path2D(R),$e=c.fillTo(o,s,c.min,
c.max,F),we=T($e);j(V,z,we),j(V,Q,we)}if(!c.spanGaps){let V=[];V.push(...zl(f,d,r,i,q,A,n)),N.gaps=V=c.gaps(o,s,r,i,V),N.clip=vs(V,h.ori,b,k,C,L)}return J!=0&&(N.
band=J==2?[Jt(o,s,r,i,R,-1),Jt(o,s,r,i,R,1)]:Jt(o,s,r,i,R,J)),N})}function mp(e){return dp(hp,e)}function hp(e,t,n,o,s,r){let i=e.length;if(i<2)return null;let c=new Path2D;
if(n(c,e[0],t[0]),i==2)o(c,e[1],t[1]);else{let f=Array(i),d=Array(i-1),h=Array(i-1),y=Array(i-1);for(let v=0;v<i-1;v++)h[v]=t[v+1]-t[v],y[v]=e[v+1]-e[v],d[v]=h[v]/
y[v];f[0]=d[0];for(let v=1;v<i-1;v++)d[v]===0||d[v-1]===0||d[v-1]>0!=d[v]>0?f[v]=0:(f[v]=3*(y[v-1]+y[v])/((2*y[v]+y[v-1])/d[v-1]+(y[v]+2*y[v-1])/d[v]),isFinite(
f[v])||(f[v]=0));f[i-1]=d[i-2];for(let v=0;v<i-1;v++)s(c,e[v]+y[v]/3,t[v]+f[v]*y[v]/3,e[v+1]-y[v]/3,t[v+1]-f[v+1]*y[v]/3,e[v+1],t[v+1])}return c}var Pl=new Set;
function la(){for(let e of Pl)e.syncRect(!0)}ao&&(Ln(jc,oo,la),Ln(Yc,oo,la,!0),Ln(ps,oo,()=>{Ye.pxRatio=fe}));var _p=qa(),gp=Wa();function ra(e,t,n,o){return(o?
[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,i)=>Al(r,i,t,n))}function yp(e,t){return e.map((n,o)=>o==0?{}:Ne({},t,n))}function Al(e,t,n,o){
return Ne({},t==0?n:o,e)}function Ka(e,t,n){return t==null?lo:[t,n]}var vp=Ka;function wp(e,t,n){return t==null?lo:ds(t,n,$l,!0)}function Ba(e,t,n,o){return t==
null?lo:_s(t,n,e.scales[o].log,!1)}var bp=Ba;function Ga(e,t,n,o){return t==null?lo:Nl(t,n,e.scales[o].log,!1)}var Sp=Ga;function kp(e,t,n,o,s){let r=st(Fi(e),Fi(
t)),i=t-e,c=Dt(s/o*i,n);do{let f=n[c],d=o*f/i;if(d>=s&&r+(f<5?fn.get(f):0)<=17)return[f,d]}while(++c<n.length);return[0,0]}function ia(e){let t,n;return e=e.replace(
/(\d+)px/,(o,s)=>(t=Fe((n=+s)*fe))+"px"),[e,t,n]}function xp(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=ve(t[2]*fe,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),
t[1]=n})}function Ye(e,t,n){let o={mode:ae(e.mode,1)},s=o.mode;function r(l,u,p,m){let g=u.valToPct(l);return m+p*(u.dir==-1?1-g:g)}function i(l,u,p,m){let g=u.
valToPct(l);return m+p*(u.dir==-1?g:1-g)}function c(l,u,p,m){return u.ori==0?r(l,u,p,m):i(l,u,p,m)}o.valToPosH=r,o.valToPosV=i;let f=!1;o.status=0;let d=o.root=
kt(Ac);if(e.id!=null&&(d.id=e.id),dt(d,e.class),e.title){let l=kt(Rc,d);l.textContent=e.title}let h=Lt("canvas"),y=o.ctx=h.getContext("2d"),v=kt(Nc,d);Ln("click",
v,l=>{l.target===b&&(Se!=jn||Ee!=Yn)&&je.click(o,l)},!0);let _=o.under=kt($c,v);v.appendChild(h);let b=o.over=kt(Oc,v);e=ro(e);let k=+ae(e.pxAlign,1),C=oa(k);(e.
plugins||[]).forEach(l=>{l.opts&&(e=l.opts(o,e)||e)});let L=e.ms||.001,S=o.series=s==1?ra(e.series||[],Ji,ta,!1):yp(e.series||[null],ea),A=o.axes=ra(e.axes||[],
Yi,Zi,!0),T=o.scales={},G=o.bands=e.bands||[];G.forEach(l=>{l.fill=ne(l.fill||null),l.dir=ae(l.dir,-1)});let D=s==2?S[1].facets[0].scale:S[0].scale,j={axes:Pu,series:xu},
q=(e.drawOrder||["axes","series"]).map(l=>j[l]);function Q(l){let u=l.distr==3?p=>Yt(p>0?p:l.clamp(o,p,l.min,l.max,l.key)):l.distr==4?p=>gl(p,l.asinh):l.distr==
100?p=>l.fwd(p):p=>p;return p=>{let m=u(p),{_min:g,_max:w}=l,x=w-g;return(m-g)/x}}function z(l){let u=T[l];if(u==null){let p=(e.scales||No)[l]||No;if(p.from!=null){
z(p.from);let m=Ne({},T[p.from],p,{key:l});m.valToPct=Q(m),T[l]=m}else{u=T[l]=Ne({},l==D?$a:rp,p),u.key=l;let m=u.time,g=u.range,w=cn(g);if((l!=D||s==2&&!m)&&(w&&
(g[0]==null||g[1]==null)&&(g={min:g[0]==null?$i:{mode:1,hard:g[0],soft:g[0]},max:g[1]==null?$i:{mode:1,hard:g[1],soft:g[1]}},w=!1),!w&&ys(g))){let x=g;g=(M,E,$)=>E==
null?lo:ds(E,$,x)}u.range=ne(g||(m?vp:l==D?u.distr==3?bp:u.distr==4?Sp:Ka:u.distr==3?Ba:u.distr==4?Ga:wp)),u.auto=ne(w?!1:u.auto),u.clamp=ne(u.clamp||lp),u._min=
u._max=null,u.valToPct=Q(u)}}}z("x"),z("y"),s==1&&S.forEach(l=>{z(l.scale)}),A.forEach(l=>{z(l.scale)});for(let l in e.scales)z(l);let P=T[D],K=P.distr,N,R;P.ori==
0?(dt(d,Lc),N=r,R=i):(dt(d,Dc),N=i,R=r);let F={};for(let l in T){let u=T[l];(u.min!=null||u.max!=null)&&(F[l]={min:u.min,max:u.max},u.min=u.max=null)}let J=e.tzDate||
(l=>new Date(Fe(l/L))),V=e.fmtDate||Fl,$e=L==1?Df(J):$f(J),we=Bi(J,Ki(L==1?Lf:Nf,V)),re=ji(J,Gi(If,V)),he=[],X=o.legend=Ne({},Vf,e.legend),U=o.cursor=Ne({},Bf,{
drag:{y:s==2}},e.cursor),Oe=X.show,Xe=U.show,Ce=X.markers;X.idxs=he,Ce.width=ne(Ce.width),Ce.dash=ne(Ce.dash),Ce.stroke=ne(Ce.stroke),Ce.fill=ne(Ce.fill);let pe,
Tt,at,Pe=[],Nt=[],Kt,_t=!1,Qt={};if(X.live){let l=S[1]?S[1].values:null;_t=l!=null,Kt=_t?l(o,1,0):{_:0};for(let u in Kt)Qt[u]=Dl}if(Oe)if(pe=Lt("table",Wc,d),at=
Lt("tbody",null,pe),X.mount(o,pe),_t){Tt=Lt("thead",null,pe,at);let l=Lt("tr",null,Tt);Lt("th",null,l);for(var Nn in Kt)Lt("th",Si,l).textContent=Nn}else dt(pe,
qc),X.live&&dt(pe,zc);let $n={show:!0},po={show:!1};function Io(l,u){if(u==0&&(_t||!X.live||s==2))return lo;let p=[],m=Lt("tr",Kc,at,at.childNodes[u]);dt(m,l.class),
l.show||dt(m,An);let g=Lt("th",null,m);if(Ce.show){let M=kt(Bc,g);if(u>0){let E=Ce.width(o,u);E&&(M.style.border=E+"px "+Ce.dash(o,u)+" "+Ce.stroke(o,u)),M.style.
background=Ce.fill(o,u)}}let w=kt(Si,g);l.label instanceof HTMLElement?w.appendChild(l.label):w.textContent=l.label,u>0&&(Ce.show||(w.style.color=l.width>0?Ce.stroke(
o,u):Ce.fill(o,u)),et("click",g,M=>{if(U._lock)return;gn(M);let E=S.indexOf(l);if((M.ctrlKey||M.metaKey)!=X.isolate){let $=S.some((O,H)=>H>0&&H!=E&&O.show);S.forEach(
(O,H)=>{H>0&&It(H,$?H==E?$n:po:$n,!0,Re.setSeries)})}else It(E,{show:!l.show},!0,Re.setSeries)},!1),Hn&&et(Mi,g,M=>{U._lock||(gn(M),It(S.indexOf(l),Qn,!0,Re.setSeries))},
!1));for(var x in Kt){let M=Lt("td",Gc,m);M.textContent="--",p.push(M)}return[m,p]}let pn=new Map;function et(l,u,p,m=!0){let g=pn.get(u)||{},w=U.bind[l](o,u,p,
m);w&&(Ln(l,u,g[l]=w),pn.set(u,g))}function On(l,u,p){let m=pn.get(u)||{};for(let g in m)(l==null||g==l)&&(xl(g,u,m[g]),delete m[g]);l==null&&pn.delete(u)}let Bt=0,
dn=0,Z=0,I=0,be=0,Ie=0,In=be,mn=Ie,$t=Z,hn=I,ut=0,gt=0,lt=0,Mt=0;o.bbox={};let xs=!1,Fo=!1,Fn=!1,_n=!1,Ho=!1,yt=!1;function Ts(l,u,p){(p||l!=o.width||u!=o.height)&&
Ql(l,u),qn(!1),Fn=!0,Fo=!0,Kn()}function Ql(l,u){o.width=Bt=Z=l,o.height=dn=I=u,be=Ie=0,gu(),yu();let p=o.bbox;ut=p.left=En(be*fe,.5),gt=p.top=En(Ie*fe,.5),lt=p.
width=En(Z*fe,.5),Mt=p.height=En(I*fe,.5)}let mu=3;function hu(){let l=!1,u=0;for(;!l;){u++;let p=Cu(u),m=Eu(u);l=u==mu||p&&m,l||(Ql(o.width,o.height),Fo=!0)}}function _u({
width:l,height:u}){Ts(l,u)}o.setSize=_u;function gu(){let l=!1,u=!1,p=!1,m=!1;A.forEach((g,w)=>{if(g.show&&g._show){let{side:x,_size:M}=g,E=x%2,$=g.label!=null?
g.labelSize:0,O=M+$;O>0&&(E?(Z-=O,x==3?(be+=O,m=!0):p=!0):(I-=O,x==0?(Ie+=O,l=!0):u=!0))}}),yn[0]=l,yn[1]=p,yn[2]=u,yn[3]=m,Z-=Zt[1]+Zt[3],be+=Zt[3],I-=Zt[2]+Zt[0],
Ie+=Zt[0]}function yu(){let l=be+Z,u=Ie+I,p=be,m=Ie;function g(w,x){switch(w){case 1:return l+=x,l-x;case 2:return u+=x,u-x;case 3:return p-=x,p+x;case 0:return m-=
x,m+x}}A.forEach((w,x)=>{if(w.show&&w._show){let M=w.side;w._pos=g(M,w._size),w.label!=null&&(w._lpos=g(M,w.labelSize))}})}if(U.dataIdx==null){let l=U.hover,u=l.
skip=new Set(l.skip??[]);u.add(void 0);let p=l.prox=ne(l.prox),m=l.bias??=0;U.dataIdx=(g,w,x,M)=>{if(w==0)return x;let E=x,$=p(g,w,x,M)??ye,O=$>=0&&$<ye,H=P.ori==
0?Z:I,Y=U.left,ue=t[0],ie=t[w];if(u.has(ie[x])){E=null;let te=null,B=null,W;if(m==0||m==-1)for(W=x;te==null&&W-- >0;)u.has(ie[W])||(te=W);if(m==0||m==1)for(W=x;B==
null&&W++<ie.length;)u.has(ie[W])||(B=W);if(te!=null||B!=null)if(O){let xe=te==null?-1/0:N(ue[te],P,H,0),Ae=B==null?1/0:N(ue[B],P,H,0),Ke=Y-xe,_e=Ae-Y;Ke<=_e?Ke<=
$&&(E=te):_e<=$&&(E=B)}else E=B==null?te:te==null?B:x-te<=B-x?te:B}else O&&He(Y-N(ue[x],P,H,0))>$&&(E=null);return E}}let gn=l=>{U.event=l};U.idxs=he,U._lock=!1;
let Je=U.points;Je.show=ne(Je.show),Je.size=ne(Je.size),Je.stroke=ne(Je.stroke),Je.width=ne(Je.width),Je.fill=ne(Je.fill);let Ot=o.focus=Ne({},e.focus||{alpha:.3},
U.focus),Hn=Ot.prox>=0,Vn=Hn&&Je.one,vt=[],Un=[],Wn=[];function Zl(l,u){let p=Je.show(o,u);if(p instanceof HTMLElement)return dt(p,Uc),dt(p,l.class),zt(p,-10,-10,
Z,I),b.insertBefore(p,vt[u]),p}function Xl(l,u){if(s==1||u>0){let p=s==1&&T[l.scale].time,m=l.value;l.value=p?Ui(m)?ji(J,Gi(m,V)):m||re:m||np,l.label=l.label||(p?
jf:Gf)}if(Vn||u>0){l.width=l.width==null?1:l.width,l.paths=l.paths||_p||lf,l.fillTo=ne(l.fillTo||ip),l.pxAlign=+ae(l.pxAlign,k),l.pxRound=oa(l.pxAlign),l.stroke=
ne(l.stroke||null),l.fill=ne(l.fill||null),l._stroke=l._fill=l._paths=l._focus=null;let p=op(st(1,l.width),1),m=l.points=Ne({},{size:p,width:st(1,p*.2),stroke:l.
stroke,space:p*2,paths:gp,_stroke:null,_fill:null},l.points);m.show=ne(m.show),m.filter=ne(m.filter),m.fill=ne(m.fill),m.stroke=ne(m.stroke),m.paths=ne(m.paths),
m.pxAlign=l.pxAlign}if(Oe){let p=Io(l,u);Pe.splice(u,0,p[0]),Nt.splice(u,0,p[1]),X.values.push(null)}if(Xe){he.splice(u,0,null);let p=null;Vn?u==0&&(p=Zl(l,u)):
u>0&&(p=Zl(l,u)),vt.splice(u,0,p),Un.splice(u,0,0),Wn.splice(u,0,0)}qe("addSeries",u)}function vu(l,u){u=u??S.length,l=s==1?Al(l,u,Ji,ta):Al(l,u,{},ea),S.splice(
u,0,l),Xl(S[u],u)}o.addSeries=vu;function wu(l){if(S.splice(l,1),Oe){X.values.splice(l,1),Nt.splice(l,1);let u=Pe.splice(l,1)[0];On(null,u.firstChild),u.remove()}
Xe&&(he.splice(l,1),vt.splice(l,1)[0].remove(),Un.splice(l,1),Wn.splice(l,1)),qe("delSeries",l)}o.delSeries=wu;let yn=[!1,!1,!1,!1];function bu(l,u){if(l._show=
l.show,l.show){let p=l.side%2,m=T[l.scale];m==null&&(l.scale=p?S[1].scale:D,m=T[l.scale]);let g=m.time;l.size=ne(l.size),l.space=ne(l.space),l.rotate=ne(l.rotate),
cn(l.incrs)&&l.incrs.forEach(x=>{!fn.has(x)&&fn.set(x,_a(x))}),l.incrs=ne(l.incrs||(m.distr==2?Ef:g?L==1?Af:Rf:Pn)),l.splits=ne(l.splits||(g&&m.distr==1?$e:m.distr==
3?Ml:m.distr==4?Qf:Jf)),l.stroke=ne(l.stroke),l.grid.stroke=ne(l.grid.stroke),l.ticks.stroke=ne(l.ticks.stroke),l.border.stroke=ne(l.border.stroke);let w=l.values;
l.values=cn(w)&&!cn(w[0])?ne(w):g?cn(w)?Bi(J,Ki(w,V)):Ui(w)?Of(J,w):w||we:w||Yf,l.filter=ne(l.filter||(m.distr>=3&&m.log==10?ep:m.distr==3&&m.log==2?tp:ma)),l.font=
ia(l.font),l.labelFont=ia(l.labelFont),l._size=l.size(o,null,u,0),l._space=l._rotate=l._incrs=l._found=l._splits=l._values=null,l._size>0&&(yn[u]=!0,l._el=kt(Ic,
v))}}function mo(l,u,p,m){let[g,w,x,M]=p,E=u%2,$=0;return E==0&&(M||w)&&($=u==0&&!g||u==2&&!x?Fe(Yi.size/3):0),E==1&&(g||x)&&($=u==1&&!w||u==3&&!M?Fe(Zi.size/2):
0),$}let er=o.padding=(e.padding||[mo,mo,mo,mo]).map(l=>ne(ae(l,mo))),Zt=o._padding=er.map((l,u)=>l(o,u,yn,0)),Ge,Ve=null,Ue=null,Vo=s==1?S[0].idxs:null,Ct=null,
ho=!1;function tr(l,u){if(t=l??[],o.data=o._data=t,s==2){Ge=0;for(let p=1;p<S.length;p++)Ge+=t[p][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),Ct=t[0],Ge=
Ct.length;let p=t;if(K==2){p=t.slice();let m=p[0]=Array(Ge);for(let g=0;g<Ge;g++)m[g]=g}o._data=t=p}if(qn(!0),qe("setData"),K==2&&(Fn=!0),u!==!1){let p=P;p.auto(
o,ho)?Ms():en(D,p.min,p.max),_n=_n||U.left>=0,yt=!0,Kn()}}o.setData=tr;function Ms(){ho=!0;let l,u;s==1&&(Ge>0?(Ve=Vo[0]=0,Ue=Vo[1]=Ge-1,l=t[0][Ve],u=t[0][Ue],K==
2?(l=Ve,u=Ue):l==u&&(K==3?[l,u]=_s(l,l,P.log,!1):K==4?[l,u]=Nl(l,l,P.log,!1):P.time?u=l+Fe(86400/L):[l,u]=ds(l,u,$l,!0))):(Ve=Vo[0]=l=null,Ue=Vo[1]=u=null)),en(
D,l,u)}let Uo,zn,Cs,Es,Ps,As,Ls,Ds,Rs,rt;function nr(l,u,p,m,g,w){l??=xi,p??=Il,m??="butt",g??=xi,w??="round",l!=Uo&&(y.strokeStyle=Uo=l),g!=zn&&(y.fillStyle=zn=
g),u!=Cs&&(y.lineWidth=Cs=u),w!=Ps&&(y.lineJoin=Ps=w),m!=As&&(y.lineCap=As=m),p!=Es&&y.setLineDash(Es=p)}function or(l,u,p,m){u!=zn&&(y.fillStyle=zn=u),l!=Ls&&(y.
font=Ls=l),p!=Ds&&(y.textAlign=Ds=p),m!=Rs&&(y.textBaseline=Rs=m)}function Ns(l,u,p,m,g=0){if(m.length>0&&l.auto(o,ho)&&(u==null||u.min==null)){let w=ae(Ve,0),x=ae(
Ue,m.length-1),M=p.min==null?Xc(m,w,x,g,l.distr==3):[p.min,p.max];l.min=Rt(l.min,p.min=M[0]),l.max=st(l.max,p.max=M[1])}}let sr={min:null,max:null};function Su(){
for(let m in T){let g=T[m];F[m]==null&&(g.min==null||F[D]!=null&&g.auto(o,ho))&&(F[m]=sr)}for(let m in T){let g=T[m];F[m]==null&&g.from!=null&&F[g.from]!=null&&
(F[m]=sr)}F[D]!=null&&qn(!0);let l={};for(let m in F){let g=F[m];if(g!=null){let w=l[m]=ro(T[m],uf);if(g.min!=null)Ne(w,g);else if(m!=D||s==2)if(Ge==0&&w.from==
null){let x=w.range(o,null,null,m);w.min=x[0],w.max=x[1]}else w.min=ye,w.max=-ye}}if(Ge>0){S.forEach((m,g)=>{if(s==1){let w=m.scale,x=F[w];if(x==null)return;let M=l[w];
if(g==0){let E=M.range(o,M.min,M.max,w);M.min=E[0],M.max=E[1],Ve=Dt(M.min,t[0]),Ue=Dt(M.max,t[0]),Ue-Ve>1&&(t[0][Ve]<M.min&&Ve++,t[0][Ue]>M.max&&Ue--),m.min=Ct[Ve],
m.max=Ct[Ue]}else m.show&&m.auto&&Ns(M,x,m,t[g],m.sorted);m.idxs[0]=Ve,m.idxs[1]=Ue}else if(g>0&&m.show&&m.auto){let[w,x]=m.facets,M=w.scale,E=x.scale,[$,O]=t[g],
H=l[M],Y=l[E];H!=null&&Ns(H,F[M],w,$,w.sorted),Y!=null&&Ns(Y,F[E],x,O,x.sorted),m.min=x.min,m.max=x.max}});for(let m in l){let g=l[m],w=F[m];if(g.from==null&&(w==
null||w.min==null)){let x=g.range(o,g.min==ye?null:g.min,g.max==-ye?null:g.max,m);g.min=x[0],g.max=x[1]}}}for(let m in l){let g=l[m];if(g.from!=null){let w=l[g.
from];if(w.min==null)g.min=g.max=null;else{let x=g.range(o,w.min,w.max,m);g.min=x[0],g.max=x[1]}}}let u={},p=!1;for(let m in l){let g=l[m],w=T[m];if(w.min!=g.min||
w.max!=g.max){w.min=g.min,w.max=g.max;let x=w.distr;w._min=x==3?Yt(w.min):x==4?gl(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?Yt(w.max):x==4?gl(w.max,w.
asinh):x==100?w.fwd(w.max):w.max,u[m]=p=!0}}if(p){S.forEach((m,g)=>{s==2?g>0&&u.y&&(m._paths=null):u[m.scale]&&(m._paths=null)});for(let m in u)Fn=!0,qe("setSca\
le",m);Xe&&U.left>=0&&(_n=yt=!0)}for(let m in F)F[m]=null}function ku(l){let u=Tl(Ve-1,0,Ge-1),p=Tl(Ue+1,0,Ge-1);for(;l[u]==null&&u>0;)u--;for(;l[p]==null&&p<Ge-
1;)p++;return[u,p]}function xu(){if(Ge>0){let l=S.some(u=>u._focus)&&rt!=Ot.alpha;l&&(y.globalAlpha=rt=Ot.alpha),S.forEach((u,p)=>{if(p>0&&u.show&&(lr(p,!1),lr(
p,!0),u._paths==null)){let m=rt;rt!=u.alpha&&(y.globalAlpha=rt=u.alpha);let g=s==2?[0,t[p][0].length-1]:ku(t[p]);u._paths=u.paths(o,p,g[0],g[1]),rt!=m&&(y.globalAlpha=
rt=m)}}),S.forEach((u,p)=>{if(p>0&&u.show){let m=rt;rt!=u.alpha&&(y.globalAlpha=rt=u.alpha),u._paths!=null&&rr(p,!1);{let g=u._paths!=null?u._paths.gaps:null,w=u.
points.show(o,p,Ve,Ue,g),x=u.points.filter(o,p,w,g);(w||x)&&(u.points._paths=u.points.paths(o,p,Ve,Ue,x),rr(p,!0))}rt!=m&&(y.globalAlpha=rt=m),qe("drawSeries",p)}}),
l&&(y.globalAlpha=rt=1)}}function lr(l,u){let p=u?S[l].points:S[l];p._stroke=p.stroke(o,l),p._fill=p.fill(o,l)}function rr(l,u){let p=u?S[l].points:S[l],{stroke:m,
fill:g,clip:w,flags:x,_stroke:M=p._stroke,_fill:E=p._fill,_width:$=p.width}=p._paths;$=ve($*fe,3);let O=null,H=$%2/2;u&&E==null&&(E=$>0?"#fff":M);let Y=p.pxAlign==
1&&H>0;if(Y&&y.translate(H,H),!u){let ue=ut-$/2,ie=gt-$/2,te=lt+$,B=Mt+$;O=new Path2D,O.rect(ue,ie,te,B)}u?$s(M,$,p.dash,p.cap,E,m,g,x,w):Tu(l,M,$,p.dash,p.cap,
E,m,g,x,O,w),Y&&y.translate(-H,-H)}function Tu(l,u,p,m,g,w,x,M,E,$,O){let H=!1;E!=0&&G.forEach((Y,ue)=>{if(Y.series[0]==l){let ie=S[Y.series[1]],te=t[Y.series[1]],
B=(ie._paths||No).band;cn(B)&&(B=Y.dir==1?B[0]:B[1]);let W,xe=null;ie.show&&B&&tf(te,Ve,Ue)?(xe=Y.fill(o,ue)||w,W=ie._paths.clip):B=null,$s(u,p,m,g,xe,x,M,E,$,O,
W,B),H=!0}}),H||$s(u,p,m,g,w,x,M,E,$,O)}let ir=io|El;function $s(l,u,p,m,g,w,x,M,E,$,O,H){nr(l,u,p,m,g),(E||$||H)&&(y.save(),E&&y.clip(E),$&&y.clip($)),H?(M&ir)==
ir?(y.clip(H),O&&y.clip(O),zo(g,x),Wo(l,w,u)):M&El?(zo(g,x),y.clip(H),Wo(l,w,u)):M&io&&(y.save(),y.clip(H),O&&y.clip(O),zo(g,x),y.restore(),Wo(l,w,u)):(zo(g,x),
Wo(l,w,u)),(E||$||H)&&y.restore()}function Wo(l,u,p){p>0&&(u instanceof Map?u.forEach((m,g)=>{y.strokeStyle=Uo=g,y.stroke(m)}):u!=null&&l&&y.stroke(u))}function zo(l,u){
u instanceof Map?u.forEach((p,m)=>{y.fillStyle=zn=m,y.fill(p)}):u!=null&&l&&y.fill(u)}function Mu(l,u,p,m){let g=A[l],w;if(m<=0)w=[0,0];else{let x=g._space=g.space(
o,l,u,p,m),M=g._incrs=g.incrs(o,l,u,p,m,x);w=kp(u,p,M,m,x)}return g._found=w}function Os(l,u,p,m,g,w,x,M,E,$){let O=x%2/2;k==1&&y.translate(O,O),nr(M,x,E,$,M),y.
beginPath();let H,Y,ue,ie,te=g+(m==0||m==3?-w:w);p==0?(Y=g,ie=te):(H=g,ue=te);for(let B=0;B<l.length;B++)u[B]!=null&&(p==0?H=ue=l[B]:Y=ie=l[B],y.moveTo(H,Y),y.lineTo(
ue,ie));y.stroke(),k==1&&y.translate(-O,-O)}function Cu(l){let u=!0;return A.forEach((p,m)=>{if(!p.show)return;let g=T[p.scale];if(g.min==null){p._show&&(u=!1,p.
_show=!1,qn(!1));return}else p._show||(u=!1,p._show=!0,qn(!1));let w=p.side,x=w%2,{min:M,max:E}=g,[$,O]=Mu(m,M,E,x==0?Z:I);if(O==0)return;let H=g.distr==2,Y=p._splits=
p.splits(o,m,M,E,$,O,H),ue=g.distr==2?Y.map(W=>Ct[W]):Y,ie=g.distr==2?Ct[Y[1]]-Ct[Y[0]]:$,te=p._values=p.values(o,p.filter(o,ue,m,O,ie),m,O,ie);p._rotate=w==2?p.
rotate(o,te,m,O):0;let B=p._size;p._size=xt(p.size(o,te,m,l)),B!=null&&p._size!=B&&(u=!1)}),u}function Eu(l){let u=!0;return er.forEach((p,m)=>{let g=p(o,m,yn,l);
g!=Zt[m]&&(u=!1),Zt[m]=g}),u}function Pu(){for(let l=0;l<A.length;l++){let u=A[l];if(!u.show||!u._show)continue;let p=u.side,m=p%2,g,w,x=u.stroke(o,l),M=p==0||p==
3?-1:1,[E,$]=u._found;if(u.label!=null){let nt=u.labelGap*M,pt=Fe((u._lpos+nt)*fe);or(u.labelFont[0],x,"center",p==2?"top":ki),y.save(),m==1?(g=w=0,y.translate(
pt,Fe(gt+Mt/2)),y.rotate((p==3?-fs:fs)/2)):(g=Fe(ut+lt/2),w=pt);let bn=pa(u.label)?u.label(o,l,E,$):u.label;y.fillText(bn,g,w),y.restore()}if($==0)continue;let O=T[u.
scale],H=m==0?lt:Mt,Y=m==0?ut:gt,ue=u._splits,ie=O.distr==2?ue.map(nt=>Ct[nt]):ue,te=O.distr==2?Ct[ue[1]]-Ct[ue[0]]:E,B=u.ticks,W=u.border,xe=B.show?B.size:0,Ae=Fe(
xe*fe),Ke=Fe((u.alignTo==2?u._size-xe-u.gap:u.gap)*fe),_e=u._rotate*-fs/180,Le=C(u._pos*fe),ct=(Ae+Ke)*M,tt=Le+ct;w=m==0?tt:0,g=m==1?tt:0;let wt=u.font[0],Et=u.
align==1?to:u.align==2?ml:_e>0?to:_e<0?ml:m==0?"center":p==3?ml:to,Ht=_e||m==1?"middle":p==2?"top":ki;or(wt,x,Et,Ht);let ft=u.font[1]*u.lineGap,bt=ue.map(nt=>C(
c(nt,O,H,Y))),Pt=u._values;for(let nt=0;nt<Pt.length;nt++){let pt=Pt[nt];if(pt!=null){m==0?g=bt[nt]:w=bt[nt],pt=""+pt;let bn=pt.indexOf(`
`)==-1?[pt]:pt.split(/\n/gm);for(let ot=0;ot<bn.length;ot++){let Mr=bn[ot];_e?(y.save(),y.translate(g,w+ot*ft),y.rotate(_e),y.fillText(Mr,0,0),y.restore()):y.fillText(
Mr,g,w+ot*ft)}}}B.show&&Os(bt,B.filter(o,ie,l,$,te),m,p,Le,Ae,ve(B.width*fe,3),B.stroke(o,l),B.dash,B.cap);let Vt=u.grid;Vt.show&&Os(bt,Vt.filter(o,ie,l,$,te),m,
m==0?2:1,m==0?gt:ut,m==0?Mt:lt,ve(Vt.width*fe,3),Vt.stroke(o,l),Vt.dash,Vt.cap),W.show&&Os([Le],[1],m==0?1:0,m==0?1:2,m==1?gt:ut,m==1?Mt:lt,ve(W.width*fe,3),W.stroke(
o,l),W.dash,W.cap)}qe("drawAxes")}function qn(l){S.forEach((u,p)=>{p>0&&(u._paths=null,l&&(s==1?(u.min=null,u.max=null):u.facets.forEach(m=>{m.min=null,m.max=null})))})}
let qo=!1,Is=!1,_o=[];function Au(){Is=!1;for(let l=0;l<_o.length;l++)qe(..._o[l]);_o.length=0}function Kn(){qo||(_f(ar),qo=!0)}function Lu(l,u=!1){qo=!0,Is=u,l(
o),ar(),u&&_o.length>0&&queueMicrotask(Au)}o.batch=Lu;function ar(){if(xs&&(Su(),xs=!1),Fn&&(hu(),Fn=!1),Fo){if(Me(_,to,be),Me(_,"top",Ie),Me(_,Ao,Z),Me(_,Lo,I),
Me(b,to,be),Me(b,"top",Ie),Me(b,Ao,Z),Me(b,Lo,I),Me(v,Ao,Bt),Me(v,Lo,dn),h.width=Fe(Bt*fe),h.height=Fe(dn*fe),A.forEach(({_el:l,_show:u,_size:p,_pos:m,side:g})=>{
if(l!=null)if(u){let w=g===3||g===0?p:0,x=g%2==1;Me(l,x?"left":"top",m-w),Me(l,x?"width":"height",p),Me(l,x?"top":"left",x?Ie:be),Me(l,x?"height":"width",x?I:Z),
kl(l,An)}else dt(l,An)}),Uo=zn=Cs=Ps=As=Ls=Ds=Rs=Es=null,rt=1,vo(!0),be!=In||Ie!=mn||Z!=$t||I!=hn){qn(!1);let l=Z/$t,u=I/hn;if(Xe&&!_n&&U.left>=0){U.left*=l,U.top*=
u,Bn&&zt(Bn,Fe(U.left),0,Z,I),Gn&&zt(Gn,0,Fe(U.top),Z,I);for(let p=0;p<vt.length;p++){let m=vt[p];m!=null&&(Un[p]*=l,Wn[p]*=u,zt(m,xt(Un[p]),xt(Wn[p]),Z,I))}}if(ke.
show&&!Ho&&ke.left>=0&&ke.width>0){ke.left*=l,ke.width*=l,ke.top*=u,ke.height*=u;for(let p in zs)Me(Jn,p,ke[p])}In=be,mn=Ie,$t=Z,hn=I}qe("setSize"),Fo=!1}Bt>0&&
dn>0&&(y.clearRect(0,0,h.width,h.height),qe("drawClear"),q.forEach(l=>l()),qe("draw")),ke.show&&Ho&&(Ko(ke),Ho=!1),Xe&&_n&&(wn(null,!0,!1),_n=!1),X.show&&X.live&&
yt&&(Us(),yt=!1),f||(f=!0,o.status=1,qe("ready")),ho=!1,qo=!1}o.redraw=(l,u)=>{Fn=u||!1,l!==!1?en(D,P.min,P.max):Kn()};function Fs(l,u){let p=T[l];if(p.from==null){
if(Ge==0){let m=p.range(o,u.min,u.max,l);u.min=m[0],u.max=m[1]}if(u.min>u.max){let m=u.min;u.min=u.max,u.max=m}if(Ge>1&&u.min!=null&&u.max!=null&&u.max-u.min<1e-16)
return;l==D&&p.distr==2&&Ge>0&&(u.min=Dt(u.min,t[0]),u.max=Dt(u.max,t[0]),u.min==u.max&&u.max++),F[l]=u,xs=!0,Kn()}}o.setScale=Fs;let Hs,Vs,Bn,Gn,ur,cr,jn,Yn,fr,
pr,Se,Ee,Xt=!1,je=U.drag,We=je.x,ze=je.y;Xe&&(U.x&&(Hs=kt(Hc,b)),U.y&&(Vs=kt(Vc,b)),P.ori==0?(Bn=Hs,Gn=Vs):(Bn=Vs,Gn=Hs),Se=U.left,Ee=U.top);let ke=o.select=Ne(
{show:!0,over:!0,left:0,width:0,top:0,height:0},e.select),Jn=ke.show?kt(Fc,ke.over?b:_):null;function Ko(l,u){if(ke.show){for(let p in l)ke[p]=l[p],p in zs&&Me(
Jn,p,l[p]);u!==!1&&qe("setSelect")}}o.setSelect=Ko;function Du(l){if(S[l].show)Oe&&kl(Pe[l],An);else if(Oe&&dt(Pe[l],An),Xe){let p=Vn?vt[0]:vt[l];p!=null&&zt(p,
-10,-10,Z,I)}}function en(l,u,p){Fs(l,{min:u,max:p})}function It(l,u,p,m){u.focus!=null&&Iu(l),u.show!=null&&S.forEach((g,w)=>{w>0&&(l==w||l==null)&&(g.show=u.show,
Du(w),s==2?(en(g.facets[0].scale,null,null),en(g.facets[1].scale,null,null)):en(g.scale,null,null),Kn())}),p!==!1&&qe("setSeries",l,u),m&&wo("setSeries",o,l,u)}
o.setSeries=It;function Ru(l,u){Ne(G[l],u)}function Nu(l,u){l.fill=ne(l.fill||null),l.dir=ae(l.dir,-1),u=u??G.length,G.splice(u,0,l)}function $u(l){l==null?G.length=
0:G.splice(l,1)}o.addBand=Nu,o.setBand=Ru,o.delBand=$u;function Ou(l,u){S[l].alpha=u,Xe&&vt[l]!=null&&(vt[l].style.opacity=u),Oe&&Pe[l]&&(Pe[l].style.opacity=u)}
let Gt,tn,vn,Qn={focus:!0};function Iu(l){if(l!=vn){let u=l==null,p=Ot.alpha!=1;S.forEach((m,g)=>{if(s==1||g>0){let w=u||g==0||g==l;m._focus=u?null:w,p&&Ou(g,w?
1:Ot.alpha)}}),vn=l,p&&Kn()}}Oe&&Hn&&et(Ci,pe,l=>{U._lock||(gn(l),vn!=null&&It(null,Qn,!0,Re.setSeries))});function Ft(l,u,p){let m=T[u];p&&(l=l/fe-(m.ori==1?Ie:
be));let g=Z;m.ori==1&&(g=I,l=g-l),m.dir==-1&&(l=g-l);let w=m._min,x=m._max,M=l/g,E=w+(x-w)*M,$=m.distr;return $==3?so(10,E):$==4?of(E,m.asinh):$==100?m.bwd(E):
E}function Fu(l,u){let p=Ft(l,D,u);return Dt(p,t[0],Ve,Ue)}o.valToIdx=l=>Dt(l,t[0]),o.posToIdx=Fu,o.posToVal=Ft,o.valToPos=(l,u,p)=>T[u].ori==0?r(l,T[u],p?lt:Z,
p?ut:0):i(l,T[u],p?Mt:I,p?gt:0),o.setCursor=(l,u,p)=>{Se=l.left,Ee=l.top,wn(null,u,p)};function dr(l,u){Me(Jn,to,ke.left=l),Me(Jn,Ao,ke.width=u)}function mr(l,u){
Me(Jn,"top",ke.top=l),Me(Jn,Lo,ke.height=u)}let go=P.ori==0?dr:mr,yo=P.ori==1?dr:mr;function Hu(){if(Oe&&X.live)for(let l=s==2?1:0;l<S.length;l++){if(l==0&&_t)continue;
let u=X.values[l],p=0;for(let m in u)Nt[l][p++].firstChild.nodeValue=u[m]}}function Us(l,u){if(l!=null&&(l.idxs?l.idxs.forEach((p,m)=>{he[m]=p}):af(l.idx)||he.fill(
l.idx),X.idx=he[0]),Oe&&X.live){for(let p=0;p<S.length;p++)(p>0||s==1&&!_t)&&Vu(p,he[p]);Hu()}yt=!1,u!==!1&&qe("setLegend")}o.setLegend=Us;function Vu(l,u){let p=S[l],
m=l==0&&K==2?Ct:t[l],g;_t?g=p.values(o,l,u)??Qt:(g=p.value(o,u==null?null:m[u],l,u),g=g==null?Qt:{_:g}),X.values[l]=g}function wn(l,u,p){fr=Se,pr=Ee,[Se,Ee]=U.move(
o,Se,Ee),U.left=Se,U.top=Ee,Xe&&(Bn&&zt(Bn,Fe(Se),0,Z,I),Gn&&zt(Gn,0,Fe(Ee),Z,I));let m,g=Ve>Ue;Gt=ye,tn=null;let w=P.ori==0?Z:I,x=P.ori==1?Z:I;if(Se<0||Ge==0||
g){m=U.idx=null;for(let M=0;M<S.length;M++){let E=vt[M];E!=null&&zt(E,-10,-10,Z,I)}Hn&&It(null,Qn,!0,l==null&&Re.setSeries),X.live&&(he.fill(m),yt=!0)}else{let M,
E,$;s==1&&(M=P.ori==0?Se:Ee,E=Ft(M,D),m=U.idx=Dt(E,t[0],Ve,Ue),$=N(t[0][m],P,w,0));let O=-10,H=-10,Y=0,ue=0,ie=!0,te="",B="";for(let W=s==2?1:0;W<S.length;W++){
let xe=S[W],Ae=he[W],Ke=Ae==null?null:s==1?t[W][Ae]:t[W][1][Ae],_e=U.dataIdx(o,W,m,E),Le=_e==null?null:s==1?t[W][_e]:t[W][1][_e];if(yt=yt||Le!=Ke||_e!=Ae,he[W]=
_e,W>0&&xe.show){let ct=_e==null?-10:_e==m?$:N(s==1?t[0][_e]:t[W][0][_e],P,w,0),tt=Le==null?-10:R(Le,s==1?T[xe.scale]:T[xe.facets[1].scale],x,0);if(Hn&&Le!=null){
let wt=P.ori==1?Se:Ee,Et=He(Ot.dist(o,W,_e,tt,wt));if(Et<Gt){let Ht=Ot.bias;if(Ht!=0){let ft=Ft(wt,xe.scale),bt=Le>=0?1:-1,Pt=ft>=0?1:-1;Pt==bt&&(Pt==1?Ht==1?Le>=
ft:Le<=ft:Ht==1?Le<=ft:Le>=ft)&&(Gt=Et,tn=W)}else Gt=Et,tn=W}}if(yt||Vn){let wt,Et;P.ori==0?(wt=ct,Et=tt):(wt=tt,Et=ct);let Ht,ft,bt,Pt,Vt,nt,pt=!0,bn=Je.bbox;if(bn!=
null){pt=!1;let ot=bn(o,W);bt=ot.left,Pt=ot.top,Ht=ot.width,ft=ot.height}else bt=wt,Pt=Et,Ht=ft=Je.size(o,W);if(nt=Je.fill(o,W),Vt=Je.stroke(o,W),Vn)W==tn&&Gt<=
Ot.prox&&(O=bt,H=Pt,Y=Ht,ue=ft,ie=pt,te=nt,B=Vt);else{let ot=vt[W];ot!=null&&(Un[W]=bt,Wn[W]=Pt,Ni(ot,Ht,ft,pt),Di(ot,nt,Vt),zt(ot,xt(bt),xt(Pt),Z,I))}}}}if(Vn){
let W=Ot.prox,xe=vn==null?Gt<=W:Gt>W||tn!=vn;if(yt||xe){let Ae=vt[0];Ae!=null&&(Un[0]=O,Wn[0]=H,Ni(Ae,Y,ue,ie),Di(Ae,te,B),zt(Ae,xt(O),xt(H),Z,I))}}}if(ke.show&&
Xt)if(l!=null){let[M,E]=Re.scales,[$,O]=Re.match,[H,Y]=l.cursor.sync.scales,ue=l.cursor.drag;if(We=ue._x,ze=ue._y,We||ze){let{left:ie,top:te,width:B,height:W}=l.
select,xe=l.scales[H].ori,Ae=l.posToVal,Ke,_e,Le,ct,tt,wt=M!=null&&$(M,H),Et=E!=null&&O(E,Y);wt&&We?(xe==0?(Ke=ie,_e=B):(Ke=te,_e=W),Le=T[M],ct=N(Ae(Ke,H),Le,w,
0),tt=N(Ae(Ke+_e,H),Le,w,0),go(Rt(ct,tt),He(tt-ct))):go(0,w),Et&&ze?(xe==1?(Ke=ie,_e=B):(Ke=te,_e=W),Le=T[E],ct=R(Ae(Ke,Y),Le,x,0),tt=R(Ae(Ke+_e,Y),Le,x,0),yo(Rt(
ct,tt),He(tt-ct))):yo(0,x)}else qs()}else{let M=He(fr-ur),E=He(pr-cr);if(P.ori==1){let Y=M;M=E,E=Y}We=je.x&&M>=je.dist,ze=je.y&&E>=je.dist;let $=je.uni;$!=null?
We&&ze&&(We=M>=$,ze=E>=$,!We&&!ze&&(E>M?ze=!0:We=!0)):je.x&&je.y&&(We||ze)&&(We=ze=!0);let O,H;We&&(P.ori==0?(O=jn,H=Se):(O=Yn,H=Ee),go(Rt(O,H),He(H-O)),ze||yo(
0,x)),ze&&(P.ori==1?(O=jn,H=Se):(O=Yn,H=Ee),yo(Rt(O,H),He(H-O)),We||go(0,w)),!We&&!ze&&(go(0,0),yo(0,0))}if(je._x=We,je._y=ze,l==null){if(p){if(Tr!=null){let[M,
E]=Re.scales;Re.values[0]=M!=null?Ft(P.ori==0?Se:Ee,M):null,Re.values[1]=E!=null?Ft(P.ori==1?Se:Ee,E):null}wo(hl,o,Se,Ee,Z,I,m)}if(Hn){let M=p&&Re.setSeries,E=Ot.
prox;vn==null?Gt<=E&&It(tn,Qn,!0,M):Gt>E?It(null,Qn,!0,M):tn!=vn&&It(tn,Qn,!0,M)}}yt&&(X.idx=m,Us()),u!==!1&&qe("setCursor")}let nn=null;Object.defineProperty(o,
"rect",{get(){return nn==null&&vo(!1),nn}});function vo(l=!1){l?nn=null:(nn=b.getBoundingClientRect(),qe("syncRect",nn))}function hr(l,u,p,m,g,w,x){U._lock||Xt&&
l!=null&&l.movementX==0&&l.movementY==0||(Ws(l,u,p,m,g,w,x,!1,l!=null),l!=null?wn(null,!0,!0):wn(u,!0,!1))}function Ws(l,u,p,m,g,w,x,M,E){if(nn==null&&vo(!1),gn(
l),l!=null)p=l.clientX-nn.left,m=l.clientY-nn.top;else{if(p<0||m<0){Se=-10,Ee=-10;return}let[$,O]=Re.scales,H=u.cursor.sync,[Y,ue]=H.values,[ie,te]=H.scales,[B,
W]=Re.match,xe=u.axes[0].side%2==1,Ae=P.ori==0?Z:I,Ke=P.ori==1?Z:I,_e=xe?w:g,Le=xe?g:w,ct=xe?m:p,tt=xe?p:m;if(ie!=null?p=B($,ie)?c(Y,T[$],Ae,0):-10:p=Ae*(ct/_e),
te!=null?m=W(O,te)?c(ue,T[O],Ke,0):-10:m=Ke*(tt/Le),P.ori==1){let wt=p;p=m,m=wt}}E&&(u==null||u.cursor.event.type==hl)&&((p<=1||p>=Z-1)&&(p=En(p,Z)),(m<=1||m>=I-
1)&&(m=En(m,I))),M?(ur=p,cr=m,[jn,Yn]=U.move(o,p,m)):(Se=p,Ee=m)}let zs={width:0,height:0,left:0,top:0};function qs(){Ko(zs,!1)}let _r,gr,yr,vr;function wr(l,u,p,m,g,w,x){
Xt=!0,We=ze=je._x=je._y=!1,Ws(l,u,p,m,g,w,x,!0,!1),l!=null&&(et(_l,bl,br,!1),wo(Ti,o,jn,Yn,Z,I,null));let{left:M,top:E,width:$,height:O}=ke;_r=M,gr=E,yr=$,vr=O}
function br(l,u,p,m,g,w,x){Xt=je._x=je._y=!1,Ws(l,u,p,m,g,w,x,!1,!0);let{left:M,top:E,width:$,height:O}=ke,H=$>0||O>0,Y=_r!=M||gr!=E||yr!=$||vr!=O;if(H&&Y&&Ko(ke),
je.setScale&&H&&Y){let ue=M,ie=$,te=E,B=O;if(P.ori==1&&(ue=E,ie=O,te=M,B=$),We&&en(D,Ft(ue,D),Ft(ue+ie,D)),ze)for(let W in T){let xe=T[W];W!=D&&xe.from==null&&xe.
min!=ye&&en(W,Ft(te+B,W),Ft(te,W))}qs()}else U.lock&&(U._lock=!U._lock,wn(u,!0,l!=null));l!=null&&(On(_l,bl),wo(_l,o,Se,Ee,Z,I,null))}function Uu(l,u,p,m,g,w,x){
if(U._lock)return;gn(l);let M=Xt;if(Xt){let E=!0,$=!0,O=10,H,Y;P.ori==0?(H=We,Y=ze):(H=ze,Y=We),H&&Y&&(E=Se<=O||Se>=Z-O,$=Ee<=O||Ee>=I-O),H&&E&&(Se=Se<jn?0:Z),Y&&
$&&(Ee=Ee<Yn?0:I),wn(null,!0,!0),Xt=!1}Se=-10,Ee=-10,he.fill(null),wn(null,!0,!0),M&&(Xt=M)}function Sr(l,u,p,m,g,w,x){U._lock||(gn(l),Ms(),qs(),l!=null&&wo(Ei,
o,Se,Ee,Z,I,null))}function kr(){A.forEach(xp),Ts(o.width,o.height,!0)}Ln(ps,oo,kr);let Zn={};Zn.mousedown=wr,Zn.mousemove=hr,Zn.mouseup=br,Zn.dblclick=Sr,Zn.setSeries=
(l,u,p,m)=>{let g=Re.match[2];p=g(o,u,p),p!=-1&&It(p,m,!0,!1)},Xe&&(et(Ti,b,wr),et(hl,b,hr),et(Mi,b,l=>{gn(l),vo(!1)}),et(Ci,b,Uu),et(Ei,b,Sr),Pl.add(o),o.syncRect=
vo);let Bo=o.hooks=e.hooks||{};function qe(l,u,p){Is?_o.push([l,u,p]):l in Bo&&Bo[l].forEach(m=>{m.call(null,o,u,p)})}(e.plugins||[]).forEach(l=>{for(let u in l.
hooks)Bo[u]=(Bo[u]||[]).concat(l.hooks[u])});let xr=(l,u,p)=>p,Re=Ne({key:null,setSeries:!1,filters:{pub:Hi,sub:Hi},scales:[D,S[1]?S[1].scale:null],match:[Vi,Vi,
xr],values:[null,null]},U.sync);Re.match.length==2&&Re.match.push(xr),U.sync=Re;let Tr=Re.key,Ks=Oa(Tr);function wo(l,u,p,m,g,w,x){Re.filters.pub(l,u,p,m,g,w,x)&&
Ks.pub(l,u,p,m,g,w,x)}Ks.sub(o);function Wu(l,u,p,m,g,w,x){Re.filters.sub(l,u,p,m,g,w,x)&&Zn[l](null,u,p,m,g,w,x)}o.pub=Wu;function zu(){Ks.unsub(o),Pl.delete(o),
pn.clear(),xl(ps,oo,kr),d.remove(),pe?.remove(),qe("destroy")}o.destroy=zu;function Bs(){qe("init",e,t),tr(t||e.data,!1),F[D]?Fs(D,F[D]):Ms(),Ho=ke.show&&(ke.width>
0||ke.height>0),_n=yt=!0,Ts(e.width,e.height)}return S.forEach(Xl),A.forEach(bu),n?n instanceof HTMLElement?(n.appendChild(d),Bs()):n(o,Bs):Bs(),o}Ye.assign=Ne;
Ye.fmtNum=Ol;Ye.rangeNum=ds;Ye.rangeLog=_s;Ye.rangeAsinh=Nl;Ye.orient=Rn;Ye.pxRatio=fe;Ye.join=hf;Ye.fmtDate=Fl,Ye.tzDate=Mf;Ye.sync=Oa;{Ye.addGap=ap,Ye.clipGaps=
vs;let e=Ye.paths={points:Wa};e.linear=qa,e.stepped=fp,e.bars=pp,e.spline=mp}var Tp=150,Mp=60,Cp=[1,2,5].flatMap(e=>Array.from({length:10},(t,n)=>e*10**n)).sort((e,t)=>e-t);function ja({title:e,times:t,nodes:n,values:o,format:s,max:r,whole:i}){
let{ref:c,width:f}=eo(),d=Cn("(prefers-color-scheme: dark)"),h=Qe(void 0),y=n.map((_,b)=>{let k=o[b].at(-1);return`${ee(_)} ${k==null?"unknown":s(k)}`}),v=Mn(1e3*
((t.at(-1)??0)-(t[0]??0)));return me(()=>{if(f===0)return;let _=getComputedStyle(c.current),b=L=>_.getPropertyValue(L),k={stroke:b("--quiet"),font:`11px ${_.fontFamily}`,
grid:{stroke:b("--line"),width:1},ticks:{show:!1}},C={width:f,height:Tp,legend:{show:!1},cursor:{y:!1,points:{size:5}},scales:{x:{range:(L,S,A)=>[Math.min(S,A-Mp),
A]},y:{range:(L,S,A)=>[0,r??Math.max(i?4:0,A*1.15)]}},series:[{},...n.map((L,S)=>({stroke:b(`--series-${S%8}`),width:1.5,points:{show:!1}}))],axes:[{...k,size:24,
space:70,values:(L,S)=>S.map(Ep)},{...k,size:58,space:36,values:(L,S)=>S.map(s),...i&&{incrs:Cp}}]};return h.current=new Ye(C,[t,...o],c.current),()=>h.current?.
destroy()},[f,d,n.join()]),me(()=>h.current?.setData([t,...o]),[t[0],t.at(-1)]),a("figure",{class:"chart",children:[a("figcaption",{children:e}),a("div",{ref:c,
class:"plot",role:"img","aria-label":`${e} in the last ${v}; now ${y.join(", ")}`})]})}function Ep(e){return new Date(e*1e3).toLocaleTimeString("en-GB",{hour:"2\
-digit",minute:"2-digit",second:"2-digit"})}var qt=e=>se(Math.round(e)),Kl=e=>e>=1e3?`${(e/1e3).toFixed(1)} s`:`${se(Number(e.toPrecision(2)))} ms`,Pp=[{title:"Requests a second",key:"requests",needs:"req\
uests",format:qt,whole:!0},{title:"Failed requests a second (5xx)",key:"requestErrors",needs:"requests",format:qt,whole:!0},{title:"Mean time of a request",key:"\
requestsMillis",needs:"requests",format:Kl},{title:"Commits a second",key:"commits",needs:"commits",format:qt,whole:!0},{title:"Mean time of a commit",key:"comm\
itsMillis",needs:"commits",format:Kl},{title:"Writes that wait for the database",key:"storeQueue",needs:"commits",format:qt,whole:!0},{title:"Calls a second",key:"\
calls",needs:"calls",format:qt,whole:!0},{title:"Failed calls a second",key:"callErrors",needs:"calls",format:qt,whole:!0},{title:"Mean time of a call",key:"cal\
lsMillis",needs:"calls",format:Kl},{title:"Receivers with late timers",key:"lateTimers",needs:"lateTimers",format:qt,whole:!0},{title:"Dead timers",key:"deadTim\
ers",needs:"deadTimers",format:qt,whole:!0},{title:"Processor",key:"cpu",format:To,max:1},{title:"Heap",key:"heap",format:Ut},{title:"Processes",key:"processes",
format:qt,whole:!0},{title:"Messages a second to other nodes",key:"messages",format:qt,whole:!0}];function Ya(){let{history:e}=oe,t=[...new Set(e.flatMap(r=>[...r.
nodes.keys()]))].sort(),n=e.map(r=>r.time),o=(r,i)=>e.map(({nodes:c})=>c.get(r)?.[i]??null),s=r=>e.some(i=>[...i.nodes.values()].some(c=>r in c));return a("sect\
ion",{class:"card",children:[a("h2",{children:"Traffic and load"}),a("ul",{class:"legend","aria-hidden":"true",children:t.map((r,i)=>a("li",{class:`series-${i%8}`,
children:ee(r)},r))}),a("div",{class:"charts",children:Pp.filter(({needs:r})=>!r||s(r)).map(({title:r,key:i,needs:c,...f})=>a(ja,{title:r,times:n,nodes:t,...f,values:t.
map(d=>o(d,i))},r))})]})}var Ap=8;function Ja({cluster:e}){let t=e.nodes.filter(n=>n.state!=="left");return a("section",{class:"card",children:[a("h2",{children:"Who sees whom"}),a("p",
{class:"quiet",children:"Each row tells what one node sees, and how much it sends there. A lost node cannot be asked."}),a("div",{class:"wide",tabIndex:0,role:"\
region","aria-label":"Who sees whom",children:a("table",{class:t.length>Ap?"links many":"links",children:[a("thead",{children:a("tr",{children:[a("td",{}),t.map(
n=>a("th",{scope:"col",title:n.name,children:ee(n.name)},n.name))]})}),a("tbody",{children:t.map(n=>a("tr",{children:[a("th",{scope:"row",title:n.name,children:ee(
n.name)}),t.map(o=>a(Lp,{from:n,to:o},o.name))]},n.name))})]})})]})}function Lp({from:e,to:t}){if(e===t)return a("td",{class:"self",children:"·"});let n=Co(e,t);
if(n===void 0)return a("td",{class:"unknown",children:"?"});if(!n)return a("td",{class:"blind",children:"✕ no"});let o=e.links?.find(i=>i.peer===t.name),s=ci(
oe.recent[0],oe.cluster,e.name,t.name),r=o?.queuedBytes??0;return a("td",{class:"seen",title:o&&`${se(o.waiting)} senders wait, ${Ut(r)} queued`,children:["✓ ",
s!==void 0&&a("span",{class:"rate",children:`${Ut(s)}/s`}),r>1e6&&a("span",{class:"warn",children:[" ",Ut(r)," queued"]})]})}function Xa(){let{cluster:e}=Wt();return e?a(ge,{children:[a("ul",{class:"nodes","aria-label":"Nodes",children:e.nodes.map(t=>a(Rp,{node:t},t.name))}),a(Ya,{}),
a("div",{class:"pair",children:[a(Ja,{cluster:e}),a("div",{children:[a($p,{supervisors:e.supervisors??[]}),a(Op,{problems:e.discovery??[]})]})]})]}):a("p",{class:"\
quiet",children:"Waiting for the first answer…"})}function Dp(e,t){return e.state==="missing"?["lost","Missing"]:e.state!=="up"?[e.state,`${e.state==="lost"?"\
Lost":"Left"}${t?` ${t} ago`:""}`]:e.silent?["up unready","No report"]:e.ready===!1?["up unready","Not ready"]:e.drained?["up drained","Drained"]:["up",`Up${t?`\
 for ${t}`:""}`]}function Rp({node:e}){let t=e.since&&Mn(oe.now()-Date.parse(e.since)),n=e.links?.reduce((f,d)=>f+d.queuedBytes,0)??0,o=e.clockSkewMillis,s=Object.
entries(e.labels??{}).map(([f,d])=>`${f} ${d}`),[r,i]=Dp(e,t),c=e.problems?.filter(f=>f.severity==="critical")??[];return a("li",{class:`card node ${r}`,"data-n\
ode":e.name,children:[a("header",{children:[a("h2",{title:e.name,children:ee(e.name)}),a("span",{class:`state ${r}`,children:i})]}),a("p",{class:"quiet",children:[
e.name,e.voter&&"voter",e.version,...s].filter(Boolean).join(" · ")}),e.state!=="up"&&a(Np,{node:e}),e.state==="up"&&a(ge,{children:[e.silent&&a("p",{class:"pr\
oblem",children:"It did not answer in time: some numbers are missing."}),c.length>0&&a("p",{class:"problem",children:["Failing: ",c.map(f=>f.check).join(", ")]}),
c.length===0&&e.problem&&a("p",{class:"problem",children:e.problem}),a(Qa,{name:"Processor",share:e.cpu,text:e.cpu===void 0?"–":To(e.cpu)}),a(Qa,{name:"Heap",
share:e.heapUsed&&e.heapMax&&e.heapUsed/e.heapMax,text:e.heapUsed===void 0?"–":`${Ut(e.heapUsed)}${e.heapMax?` of ${Ut(e.heapMax)}`:""}`})]}),e.state==="up"&&
a(ge,{children:[a("dl",{class:"facts",children:[a("div",{children:[a("dt",{children:"Children"}),a("dd",{children:a("a",{href:jt("children",{node:e.name}),children:se(
oe.childrenOn(e.name))})})]}),a("div",{children:[a("dt",{children:"Processes"}),a("dd",{children:a("a",{href:jt("processes",{node:e.name}),children:se(e.processes)})})]}),
a("div",{class:Math.abs(o??0)>1e3?"warn":"",children:[a("dt",{children:"Clock"}),a("dd",{children:o===void 0?"–":`${o>0?"+":o<0?"−":"±"}${se(Math.abs(o))} \
ms`})]}),a("div",{class:n>1e6?"warn":"",children:[a("dt",{children:"Queued"}),a("dd",{children:Ut(n)})]})]}),e.drained?a(At,{action:{name:"undrain",verb:"Undrai\
n",title:`Undrain ${e.name}`,body:{node:e.name}}}):a(At,{action:{name:"drain",verb:"Drain",title:`Drain ${e.name}`,body:{node:e.name}}})]})]})}function Np({node:e}){
let t=oe.events.findLast(s=>s.kind==="node-down"&&s.subject===e.name),n=oe.childrenFrom(e.name),o=n===0&&e.since?oe.takenOverSince(Date.parse(e.since)-1e3):0;return a(
ge,{children:[t&&a("p",{children:t.text}),n>0&&a("p",{children:[a("a",{href:jt("children",{from:e.name}),children:De(n,"child","children")})," moved to other no\
des."]}),o>0&&a("p",{children:[a("a",{href:jt("children",{why:"TAKEN_OVER"}),children:De(o,"child","children")})," taken over since then."]})]})}function Qa({name:e,
share:t=0,text:n}){return a("div",{class:`meter ${t>.9?"full":""}`,children:[a("span",{children:e}),a("span",{children:n}),a("div",{"aria-hidden":"true",children:a(
"div",{style:{width:To(Math.min(1,t)).replace(" ","")}})})]})}function $p({supervisors:e}){return a("section",{class:"card",children:[a("h2",{children:"Distribu\
ted supervisors"}),e.length===0&&a("p",{class:"quiet",children:"None runs here."}),e.map(t=>a("div",{class:"supervisor",children:[a("p",{children:[a("a",{href:jt(
"children",{supervisor:t.name}),children:t.name}),": ",De(t.children,"child","children")]}),a("p",{class:"quiet",children:t.placement==="quorum"?"Runs where a m\
ajority is seen":"Stays available on each side of a partition"}),t.quorum===!1&&a("p",{class:"problem",children:"No majority: its children are stopped."}),a(At,
{action:{name:"redistribute",verb:"Redistribute",title:`Redistribute the children of ${t.name}`,body:{supervisor:t.name}}})]},t.name))]})}function Op({problems:e}){
return a("section",{class:"card",children:[a("h2",{children:"Discovery"}),e.length===0&&a("p",{class:"quiet",children:"All lookups of other nodes succeed."}),e.
map(t=>a("p",{class:"problem",children:[t.node&&`${ee(t.node)}, `,t.strategy,": ",t.problem,t.since&&` (last answer ${Mn(oe.now()-Date.parse(t.since))} ago)`]},
`${t.node} ${t.strategy}`))]})}var Oo=200,Ip=3e3;function ks(e,t){let[n,o]=le({rows:new Map}),s=Qe({first:0,last:0}),r=Qe(()=>{});me(()=>{if(e===void 0)return;let c=!1,f,d=new Map,h=async()=>{
clearTimeout(f);let y=Math.floor(s.current.first/Oo)*Oo;try{for(let v=y;v===y||v<s.current.last;v+=Oo){let _=e.includes("?")?"&":"?",b=await Tn(`${e}${_}offset=${v}\
&limit=${Oo}`);if(c)return;if(d=new Map(d),b[t].forEach((k,C)=>d.set(v+C,k)),o({path:e,total:b.total,rows:d}),v+Oo>=b.total)break}}catch(v){if(c)return;o({path:e,
rows:new Map,problem:v.message})}clearTimeout(f),f=setTimeout(h,Ip)};return r.current=()=>{h()},h(),()=>{c=!0,clearTimeout(f)}},[e,t]);let i=(c,f)=>{s.current={
first:c,last:f},n.path===e&&!(n.rows.has(c)&&n.rows.has(Math.min(f,n.total??0)-1))&&r.current()};return{...n.path===e?n:{rows:new Map},show:i}}var Fp=[{title:"Name"},{title:"Registry"},{title:"Node"},{title:"Process"},{title:"Token"}];function eu({params:e}){let[t,n]=le(e.get("search")??""),o=rs(t),s=o?
`api/names?${new URLSearchParams({search:o})}`:"api/names",{total:r,rows:i,problem:c,show:f}=ks(s,"names");return a("div",{class:"split names",children:[a("div",
{class:"main",children:[a(un,{what:"Search for a name",value:t,onChange:n}),a("p",{class:"found",role:"status",children:r!==void 0&&De(r,"name")}),a(an,{label:"\
Names",kind:"names",columns:Fp,count:r??0,row:d=>Hp(i.get(d)),onShow:f,empty:c??(r===void 0?"Asking the node…":o?"No name matches.":"No name is registered.")})]}),
a(Vp,{})]})}function Hp(e){return e?[e.key,e.registry,e.node&&ee(e.node),e.pid&&e.node&&a(Eo,{node:e.node,pid:e.pid}),e.token]:["…"]}function Vp(){let{value:e,
problem:t}=rn("api/groups",3e3);return a("section",{class:"card groups",children:[a("h2",{children:"Groups"}),t&&a("p",{class:"problem",children:t}),e?.groups.length===
0&&a("p",{class:"quiet",children:"No process is in a group."}),e?.groups.map(n=>a("details",{children:[a("summary",{children:[n.name," ",a("span",{class:"quiet",
children:De(n.members.length,"member")})]}),a("ul",{class:"plain",children:n.members.map(o=>a("li",{children:a(Eo,{node:o.node,pid:o.pid})},o.pid))})]},n.name))]})}function nu({node:e,pid:t}){let{value:n,problem:o}=rn(`api/nodes/${encodeURIComponent(e)}/processes/${encodeURIComponent(t)}`),s=n?.name||t;return a(ls,{title:s,
onClose:()=>Te({pid:""}),children:[o&&a("p",{class:"problem",children:o}),!n&&!o&&a("p",{class:"quiet",children:"Asking the process…"}),n&&a(ge,{children:[a("\
dl",{class:"facts rows",children:[a(fo,{name:"Process",children:n.pid}),a(fo,{name:"Type",children:n.type}),a(fo,{name:"Status",children:n.status}),a(fo,{name:"\
Mailbox",children:se(n.mailbox)}),a(fo,{name:"Restarts",children:se(n.restarts)}),a(fo,{name:"Started",children:n.since&&Ze(n.since)})]}),a("h3",{children:"Stat\
e"}),a("pre",{tabIndex:0,"aria-label":"State",children:n.state??"It told none."}),a(tu,{title:"Links",pids:n.links}),a(tu,{title:"Monitors",pids:n.monitors}),a(
"div",{class:"buttons",children:a(At,{action:{name:"stop",verb:"Stop",title:`Stop ${s}`,body:{pid:t}}})})]})]})}function fo({name:e,children:t}){return t?a("div",
{children:[a("dt",{children:e}),a("dd",{children:t})]}):null}function tu({title:e,pids:t=[]}){return t.length===0?null:a(ge,{children:[a("h3",{children:e}),a("u\
l",{class:"plain",children:t.map(n=>a("li",{children:n},n))})]})}var Up=50,Wp=[{title:"Process"},{title:"Type"},{title:"Mailbox"},{title:"Restarts"}];function ou({root:e,label:t,selected:n,onSelect:o}){let[s,r]=le(new Set),i=sn(
()=>zp(e,s),[e,s]),c=f=>{let d=new Set(s);d.delete(f)||d.add(f),r(d)};return a(an,{label:t,kind:"tree",columns:Wp,count:i.length,row:f=>qp(i[f],c),branch:f=>{let{
process:d,depth:h,open:y}=i[f];return{level:h+1,open:y,toggle:()=>c(Gl(d))}},selected:f=>n!==null&&i[f].more===void 0&&i[f].process.pid===n,onSelect:f=>{let{process:d,
more:h}=i[f];h===void 0&&d.pid&&o(d.pid)},empty:"Nothing runs here."})}function Gl(e){return e.pid??"root"}function zp(e,t){let n=[],o=(s,r)=>{let i=s.children??
[];if(i.length===0&&!s.more){n.push({process:s,depth:r});return}let c=i.length<=Up!==t.has(Gl(s));if(n.push({process:s,depth:r,open:c}),!!c){for(let f of i)o(f,
r+1);s.more&&n.push({process:s,depth:r+1,more:s.more})}};return o(e,0),n}function qp({process:e,depth:t,open:n,more:o},s){let r={paddingInlineStart:`${t*1.25}re\
m`};if(o)return[a("span",{style:r,class:"quiet",children:`${se(o)} more are in the list`})];let i=e.children?.length??0,c=e.name||e.pid||e.type,f=a("span",{style:r,
class:"branch",children:[n===void 0?a("span",{class:"leaf"}):a("button",{type:"button",class:"twig",tabIndex:-1,"aria-label":`${n?"Hide":"Show"} ${se(i)} below ${c}`,
onClick:d=>{d.stopPropagation(),s(Gl(e))},children:n?"▾":"▸"}),a("span",{children:c}),n!==void 0&&a("span",{class:"quiet",children:[" ",se(i)]})]});return e.
pid?[f,e.strategy?`${e.type??"Supervisor"}, ${e.strategy.toLowerCase().replaceAll("_"," ")}`:e.type,a("span",{class:e.mailbox?"busy":"quiet",children:[se(e.mailbox),
a("span",{class:"unit",children:" waiting"})]}),a("span",{class:e.restarts?"busy":"quiet",children:[se(e.restarts),a("span",{class:"unit",children:" restarts"})]})]:
[f]}var Kp=[{title:"Process",sort:"name"},{title:"Type",sort:"type"},{title:"Mailbox",sort:"mailbox"},{title:"Restarts",sort:"restarts"}],Bp=["mailbox","restarts"];
function su({params:e}){Wt();let[t,n]=le(e.get("search")??""),o=oe.up().map(c=>c.name),s=e.get("node")??oe.session?.node??o[0];if(!s)return a("p",{class:"quiet",
children:"Waiting for the first answer…"});let r=e.get("pid"),i=e.get("as")==="tree";return a("div",{class:`split ${r?"open":""}`,children:[a("div",{class:"ma\
in",children:[a("div",{class:"filters",children:[a("label",{class:"field",children:["Node",a("select",{value:s,onChange:c=>Te({node:c.currentTarget.value,pid:""}),
children:[...new Set([...o,s])].sort().map(c=>a("option",{children:c},c))})]}),a("div",{class:"switch",role:"group","aria-label":"Show as",children:[a("button",
{type:"button","aria-pressed":!i,onClick:()=>Te({as:""}),children:"List"}),a("button",{type:"button","aria-pressed":i,onClick:()=>Te({as:"tree"}),children:"Tree"})]}),
!i&&a(un,{what:"Search for a process",value:t,onChange:n})]}),i?a(Yp,{node:s,pid:r}):a(Gp,{node:s,pid:r,search:t,sort:e.get("sort")})]}),r&&a(nu,{node:s,pid:r},
r)]})}function Gp({node:e,pid:t,search:n,sort:o}){let s=o??"mailbox",r=rs(n),i=new URLSearchParams({sort:s,...r&&{search:r}}),{total:c,rows:f,problem:d,show:h}=ks(
`api/nodes/${encodeURIComponent(e)}/processes?${i}`,"processes");return a(ge,{children:[a("p",{class:"found",role:"status",children:c!==void 0&&De(c,"process","\
processes")}),a(an,{label:`Processes of ${e}`,kind:"processes",columns:Kp,count:c??0,row:y=>jp(f.get(y)),sorted:{by:s,down:Bp.includes(s)},onSort:y=>Te({sort:y}),
selected:y=>t!==null&&f.get(y)?.pid===t,onSelect:y=>Te({pid:f.get(y)?.pid}),onShow:h,empty:d??(c===void 0?"Asking the node…":"No process matches.")})]})}function jp(e){
return e?[e.name||e.pid,e.type,a("span",{class:e.mailbox?"busy":"quiet",children:[se(e.mailbox),a("span",{class:"unit",children:" waiting"})]}),a("span",{class:e.
restarts?"busy":"quiet",children:[se(e.restarts),a("span",{class:"unit",children:" restarts"})]})]:["…"]}function Yp({node:e,pid:t}){let{value:n,problem:o}=rn(
`api/nodes/${encodeURIComponent(e)}/tree`,5e3);return o?a("p",{class:"problem",children:o}):n?a(ou,{root:n,label:`Supervision tree of ${ee(e)}`,selected:t,onSelect:s=>Te(
{pid:s})},e):a("p",{class:"quiet",children:"Asking the node…"})}var Jp=6e4;function ru({events:e,longestMillis:t}){let n=oe.now(),o=Math.min(...[oe.events[0]?.time,...oe.cluster?.nodes.map(f=>f.since)??[]].map(Qp)),s=Math.max(
n-t,Math.min(o,n-Jp)),r=n-s,i=f=>`${100*(Math.max(s,Math.min(n,f))-s)/r}%`,c=e.filter(f=>Date.parse(f.time)>s&&!iu(f));return a("div",{class:"lanes card",children:[
oe.cluster?.nodes.map(f=>{let d=Zp(f,s,n);return a("div",{class:"lane",children:[a("span",{title:f.name,children:ee(f.name)}),a("div",{role:"img","aria-label":`${ee(
f.name)}: ${d.map(lu).join(", ")}`,children:[d.map(h=>a("div",{class:h.up?"stretch":"stretch down",title:lu(h),style:{left:i(h.from),right:`calc(100% - ${i(h.to)}\
)`}},h.from)),c.filter(h=>h.node===f.name).map(h=>a("div",{class:`mark kind-${h.kind}`,title:`${Ze(h.time)}: ${h.text}`,style:{left:i(Date.parse(h.time))}},h.id))]})]},
f.name)}),a("div",{class:"lane quiet","aria-hidden":"true",children:[a("span",{}),a("p",{children:[a("span",{children:[Mn(r)," ago"]}),a("span",{children:"now"})]})]})]})}
function Qp(e){return e?Date.parse(e):Number.POSITIVE_INFINITY}function iu(e){return e.kind==="node-up"||e.kind==="node-down"}function Zp(e,t,n){let o=oe.events.
filter(c=>iu(c)&&c.subject===e.name&&Date.parse(c.time)>t).map(c=>({up:c.kind==="node-up",at:Date.parse(c.time)})),s=e.since?Date.parse(e.since):0;o.length===0&&
o.push({up:e.state==="up",at:s});let r=o[0],i=r.at>t&&!r.up?[{up:!0,from:t,to:r.at}]:[];return o.forEach((c,f)=>{let d=o[f+1]?.at??n;i.push({up:c.up,from:Math.max(
t,c.at),to:d})}),i}function lu({up:e,from:t,to:n}){return`${e?"up":"away"} from ${Ze(new Date(t).toISOString())} to ${Ze(new Date(n).toISOString())}`}var au=200,jl=6e4,Yl=[{text:"10 min",millis:10*jl},{text:"1 hour",millis:60*jl},{text:"1 day",millis:1440*jl}],cu={"node-up":"Node up","node-down":"Node down","\
child-moved":"Child moved","child-started":"Child started","child-ended":"Child ended","process-crashed":"Process crashed",refused:"Refused",discovery:"Discover\
y",action:"Action","below-expected":"Too few nodes",problem:"Problem",resolved:"Resolved"};function fu({params:e}){let{events:t}=Wt(),[n,o]=le(au),[s,r]=le(e.get(
"search")??""),i=e.get("kind")??"",c=e.get("node")??"",f=s.toLowerCase(),d=Yl.find(_=>_.text===e.get("span"))??Yl[1],h=t.filter(_=>(i?_.kind===i:f||!cl(_))&&(!c||
_.node===c||_.subject===c)&&(!f||`${_.text} ${_.subject} ${_.node}`.toLowerCase().includes(f))),y=[...new Set(t.map(_=>_.kind))].sort(),v=[...new Set(t.flatMap(
_=>_.node??[]))].sort();return a(ge,{children:[a("div",{class:"filters",children:[a(un,{what:"Search the events",value:s,onChange:r}),a(uu,{name:"kind",label:"K\
ind",value:i,options:y,all:"All but starts and ends of children",text:_=>cu[_]??_}),a(uu,{name:"node",label:"Node",value:c,options:v,text:ee}),a("div",{class:"s\
witch",role:"group","aria-label":"Time that is drawn",children:Yl.map(_=>a("button",{type:"button","aria-pressed":_===d,onClick:()=>Te({span:_.text}),children:_.
text},_.text))})]}),a(ru,{events:h,longestMillis:d.millis}),a("p",{class:"found",role:"status",children:h.length===t.length?De(t.length,"event"):`${se(h.length)}\
 of ${De(t.length,"event")}`}),a("ol",{class:"timeline card",reversed:!0,children:h.slice(-n).reverse().map(_=>a(Xp,{event:_},_.id))}),h.length>n&&a("button",{type:"\
button",onClick:()=>o(n+au),children:"Show older events"})]})}function Xp({event:e}){return a("li",{class:`kind-${e.kind}`,children:[a("time",{dateTime:e.time,children:Ze(
e.time)}),a("span",{class:"kind",children:cu[e.kind]??e.kind}),a("span",{class:"text",children:[e.count!==void 0&&e.count>1&&a("strong",{children:[se(e.count),"\
 × "]}),(e.kind==="problem"||e.kind==="resolved")&&a("strong",{children:[e.subject,": "]}),e.text]}),a("span",{class:"quiet node",title:e.node,children:e.node&&
ee(e.node)})]})}function uu({name:e,label:t,value:n,options:o,all:s="All",text:r}){return a("label",{class:"field",children:[t,a("select",{value:n,onChange:i=>Te(
{[e]:i.currentTarget.value}),children:[a("option",{value:"",children:s}),o.map(i=>a("option",{value:i,children:r(i)},i))]})]})}function pu(){let{value:e,problem:t}=rn("api/voters",1e3);return t?a("p",{class:"problem",children:t}):e?e.registries.length===0?a("p",{class:"quiet",children:"\
No registry or supervisor with voters runs here."}):a(ge,{children:e.registries.map(n=>a(ed,{registry:n},n.name))}):a("p",{class:"quiet",children:"Asking the no\
de…"})}function ed({registry:e}){let{name:t,leader:n,term:o,quorum:s,voters:r,sessions:i=[]}=e,c=e.kind!=="supervisor",f=r.filter(d=>d.state==="up").length;return a(
"section",{class:"card",children:[a("h2",{children:t}),s===!1?a("p",{class:"problem",children:["No majority: ",f," of ",De(r.length,"voter")," up. ",c?"No name \
is granted":"No child runs"," until more come back."]}):a("p",{children:[f," of ",De(r.length,"voter")," up",c?n?`, led by ${ee(n)}`:", electing a leader":"; ch\
ildren run while a majority is",c&&o!==void 0&&` in term ${se(o)}`,"."]}),a("div",{class:"pair",children:[a("table",{children:[a("caption",{children:"Voters"}),
a("thead",{children:a("tr",{children:[a("th",{scope:"col",children:"Node"}),a("th",{scope:"col",children:"State"}),c&&a("th",{scope:"col",class:"number",children:"\
Entries behind"}),a("td",{})]})}),a("tbody",{children:r.map(d=>a("tr",{children:[a("th",{scope:"row",title:d.node,children:ee(d.node)}),a("td",{children:a("span",
{class:`state ${d.state}`,children:d.state==="lost"?"Lost":d.node===n?"Leader":"Up"})}),c&&a("td",{class:"number",children:se(d.behind)}),a("td",{children:c&&d.
state==="lost"&&a(At,{action:{name:"remove-voter",verb:"Remove",title:`Remove ${d.node} from the voters of ${t}`,body:{registry:t,node:d.node}}})})]},d.node))})]}),
a("table",{hidden:!c,children:[a("caption",{children:"Nodes that use it"}),a("thead",{children:a("tr",{children:[a("th",{scope:"col",children:"Node"}),a("th",{scope:"\
col",class:"number",children:"Lease left"})]})}),a("tbody",{children:i.map(d=>a("tr",{children:[a("th",{scope:"row",title:d.node,children:ee(d.node)}),a("td",{class:"\
number",children:d.leaseMillis===void 0?"–":`${(d.leaseMillis/1e3).toFixed(1)} s`})]},d.node))})]})]})]})}var Jl=[{name:"",title:"Cluster",view:Xa},{name:"children",title:"Children",view:bi},{name:"processes",title:"Processes",view:su},{name:"names",title:"Names",view:eu},
{name:"voters",title:"Voters",view:pu},{name:"timeline",title:"Timeline",view:fu}];function du(){let{session:e}=Wt(),t=ni(),n=Qe(null),{name:o,title:s,view:r}=Jl.
find(i=>i.name===t.view)??Jl[0];return me(()=>{document.title=[s,e?.cluster,"Pando"].filter(Boolean).join(" · ")},[s,e?.cluster]),me(()=>{let i=c=>{let f=c.target.
matches("input, select, textarea"),d=n.current.querySelector("input[type=search]");c.key!=="/"||f||!d||(c.preventDefault(),d.focus())};return addEventListener("\
keydown",i),()=>removeEventListener("keydown",i)},[]),a(ge,{children:[a("header",{class:"top",children:[a("a",{class:"brand",href:"#/",children:[a("img",{src:"i\
con.svg",alt:"",width:"24",height:"24"}),e?.cluster||"Pando"]}),a("nav",{"aria-label":"Views",children:Jl.map(i=>a("a",{href:oi(i.name),"aria-current":i.name===
o?"page":void 0,children:i.title},i.name))}),e&&a("p",{class:"who quiet",children:[e.user,", ",e.role==="operate"?"may act":"reads only"]})]}),a("main",{ref:n,class:`\
view-${o||"cluster"}`,children:[a("h1",{class:"unseen",children:s}),a(mi,{}),a(r,{...t},o)]}),a(pi,{}),a(ei,{closed:"This console is not open to all.",giver:"Th\
e cluster's operator",verb:"Open the console"})]})}Hr(a(du,{}),document.body);oe.start();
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

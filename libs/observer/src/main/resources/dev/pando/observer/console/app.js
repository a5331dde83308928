var ce,Ar,Gu,on,Gs,Zo,Lr,jo,Dr,Ys,js,ju,bo=Symbol.for("pv"),Xo={},es=[],Yu=/^m(i|n|o|s|text|space)$/,Rr=Array.isArray,Nr=es.slice,kn=Object.assign;function Sn(e){
e&&e.parentNode&&e.remove()}function Yo(e,t,n,o,s){var r={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:bo,__v:s||++Ar,__i:-1,__u:0};return!s&&ce.vnode&&ce.
vnode(r),r}function ge(e){return e.children}function Jo(e,t){this.props=e,this.context=t,this.__g=0}function xn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&xn(e.__,e.__i+1)}function Er(e){(8&e.__g||(e.__g|=8,on.push(e),Zo++))&&Gs==
ce.debounceRendering||((Gs=ce.debounceRendering)||queueMicrotask)($r)}function $r(){try{for(var e,t,n,o,s,r,a,c=1;on.length;)if(ce.__k&&ce.__k(),on.length>c&&on.
sort(Lr),e=on.shift(),c=on.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,r=[],a=[],(n=kn({constructor:bo},t)).__v=t.__v+1,ce.vnode&&ce.vnode(n),Js(s,n,t,e.__n,
s.namespaceURI,32&t.__u?[o]:null,r,o||xn(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,Hr(r,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.
__e=null,n.__k.some(function(f){return f&&(n.__e=f.__e)})}finally{(Zo=on.length)&&(Gs||queueMicrotask)($r)}}function Ir(e,t,n,o,s,r,a,c,f,d,h){var y,v,_,b,k,C,L,
S=o.__k||es;for(Rr(t)||(t=[t]),f=Ju(n,t,S,f,C=t.length),y=0;y<C;y++)(_=n.__k[y])!=null&&(v=~_.__i&&S[_.__i]||Xo,_.__i=y,L=Js(e,_,v,s,r,a,c,f,d,h),b=_.__e,(v.ref!=
_.ref||8&v.__u)&&(v.ref&&Qs(v.ref,null,_,v),_.ref&&h.push(_.ref,_.__c||b,_)),k=k||b,!(4&_.__u)||_.__v&&f&&f==v.__e&&typeof _.type=="function"?typeof _.type=="fu\
nction"&&L!==void 0?f=L:b&&(f=b.nextSibling):f=Or(_,f,e,!v.__v),v.__&&(v.__=v.__e=null),_.__u&=-21);return n.__e=k,f}function Ju(e,t,n,o,s){var r,a,c,f,d,h,y,v,
_,b=n.length,k=b,C=0,L=0,S=e.__k=Array(s);for(r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?
a=S[r]=Yo(null,a):Rr(a)?a=S[r]=Yo(ge,{children:a}):a.constructor===bo&&a.__b?a=S[r]=Yo(a.type,a.props,a.key,a.ref,a.__v):S[r]=a,f=r+C,a.__=e,a.__b=e.__b+1,c=null,
~(d=a.__i=Qu(a,n,f,k))&&(k--,(c=n[d])&&(c.__u|=2)),c&&c.__v?(a.__u|=16,d==f-1?C--:d==f+1?C++:d!=f&&(d>f?C--:C++,L=1)):(~d||(s>b?C--:s<b&&C++),typeof a.type!="fu\
nction"&&(a.__u|=4))):S[r]=null;if(L){for(h=[],y=[],r=0;r<s;r++)if((a=S[r])&&16&a.__u){for(C=0,v=h.length;C<v;)h[_=C+v>>1]<a.__i?C=_+1:v=_;h[C]=a.__i,y[r]=C+1}for(C=
h.length;r--;)y[r]&&(y[r]==C?C--:S[r].__u|=4)}if(k)for(r=0;r<b;r++)!(c=n[r])||2&c.__u||(c.__e==o&&(o=xn(c)),Zs(c,c));return o}function Or(e,t,n,o){var s,r,a,c,f;
if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(r=0;r<s.length;r++)(a=s[r])&&(a.__=e,t=Or(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=xn(e))&&
!t.parentNode&&(t=null),c=e.__e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(c!=f&&(!o&&n.moveBefore&&c.parentNode?n.moveBefore(c,t):n.insertBefore(c,t||null)),t=c;(t=
t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s"););return t}function Qu(e,t,n,o){var s,r=e.key,a=e.type,c=t[n],f=c&&!(2&c.__u);if(c===null&&r==null||f&&r==c.key&&a==c.type)return n;if(o>(f?1:0)){for(s=n-1;s>=0;s--)if((c=
t[s])&&!(2&c.__u)&&r==c.key&&a==c.type)return s;for(s=n+1;s<t.length;s++)if((c=t[s])&&!(2&c.__u)&&r==c.key&&a==c.type)return s}return-1}function Pr(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Go(e,t,n,o,s){var r,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.
cssText=o=""),o)for(t in o)n&&t in n||Pr(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||Pr(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=js[t]||(js[t]=Zu(t)),(e.__a||(e.__a={}))[t]=Ys,r=t!=(t=t.replace(Dr,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,r):e.removeEventListener(t,a,r));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Zu(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[jo]==null)t[jo]=Ys++;else if(t[jo]<this.__a[e])return;return n(ce.event?ce.event(t):t)}}}function Js(e,t,n,o,s,r,a,c,f,d){var h,
y,v,_,b,k,C,L,S,A,T,G,D,j,q,Q,z,P,K=t.type;if(t.constructor!==bo)return null;128&n.__u&&(f=32&n.__u,h=n.__c.__z)&&(t.__u|=f,y=r=[],h.nodeType==8?c=Qo(h,r):r.push(
h),c=r[0]||c),(h=ce.__b)&&h(t);e:if(typeof K=="function"){v=a.length;try{if(L=t.props,S=(h=K.prototype)&&h.render,A=(h=K.contextType)&&o[h.__c],T=h?A?A.props.value:
h.__:o,(_=n.__c)?(t.__c=_,2&_.__g&&(_.__g|=1)):(S?t.__c=_=new K(L,T):(t.__c=_=new Jo(L,T),_.constructor=K,_.render=ec),A&&A.sub(_),_.state||(_.state={}),_.__n=o,
_.__g|=8,_.__h=[],_.__k=[]),S&&(_.__s||(_.__s=_.state),K.getDerivedStateFromProps&&(_.__s==_.state&&(_.__s=kn({},_.__s)),kn(_.__s,K.getDerivedStateFromProps(L,_.
__s)))),b=_.props,k=_.state,_.__v=t,n.__c){if(L!==b&&S&&!K.getDerivedStateFromProps&&_.componentWillReceiveProps&&_.componentWillReceiveProps(L,T),t.__v==n.__v&&
!(8&_.__g)||!(4&_.__g)&&_.shouldComponentUpdate&&_.shouldComponentUpdate(L,_.__s,T)===!1){t.__v!=n.__v&&(_.props=L,_.state=_.__s,_.__g&=-9),t.__e=n.__e,t.__k=n.
__k,t.__k.some(function(N){N&&(N.__=t)}),es.push.apply(_.__h,_.__k),_.__k=[],_.__h.length&&a.push(_),c=xn(n);break e}_.componentWillUpdate&&_.componentWillUpdate(
L,_.__s,T),S&&_.componentDidUpdate&&_.__h.push(function(){_.componentDidUpdate(b,k,C)})}else S&&!K.getDerivedStateFromProps&&_.componentWillMount&&_.componentWillMount(),
S&&_.componentDidMount&&_.__h.push(_.componentDidMount);_.context=T,_.props=L,_.__P=e,_.__g&=-5,G=ce.__r,D=S?1:25;do _.__g&=-9,G&&G(t),h=_.render(_.props,_.state=
_.__s,_.context);while(8&_.__g&&--D);S&&(es.push.apply(_.__h,_.__k),_.__k=[]),_.state=_.__s,_.getChildContext&&(o=kn({},o,_.getChildContext())),S&&n.__c&&_.getSnapshotBeforeUpdate&&
(C=_.getSnapshotBeforeUpdate(b,k)),j=h&&h.type===ge&&h.key==null?h.props.children:h,L.__P&&(h=c,s=(e=L.__P).namespaceURI,f=r=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(N){N&&Zs(N,N)}),n.__k=null),c=n.__k&&xn(n,0)),c=Ir(e,j,t,n,o,s,r,a,c,f,d),L.__P&&(t.__e=null,c=h),t.__u&=-161,y&&y.some(Sn),_.__h.length&&a.push(_),
1&_.__g&&(_.__g&=-4)}catch(N){if(a.length=v,t.__v=null,f||r)if(N&&N.then){if(t.__u|=128|f,r){for(~(z=r.indexOf(c||void 0))||(z=r.length);(P=r[z-1])&&P.nodeType==
8;)z--;for(;z<r.length;z++)if(P=r[z])if(r[z]=null,q){if(P==Q)break}else{if(P.nodeType!=8)break;P.data.startsWith("$s")&&(Q=Qo(q=P))}}if(!q){for(;c&&c.nodeType==
8&&c.nextSibling;)c=c.nextSibling;q=c}(h=Qo(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,c=h):t.__e=c,c=c&&c.nextSibling}else r&&r.some(Sn);else t.__e=n.__e;t.__k||(t.
__k=n.__k||[]),t.__k.some(function(R){R&&(R.__=t)}),N&&N.then||Fr(t),(h=n.__c)&&h.__v!=t&&((t.__c=h).__v=t),ce.__e(N,t,n)}}else c=t.__e=Xu(n.__e,t,n,o,s,r,a,f,d,
e);return(h=ce.diffed)&&h(t),c}function Qo(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(
"$s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Fr(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Fr))}function Hr(e,t,n){for(var o=0;o<
n.length;)Qs(n[o++],n[o++],n[o++]);ce.__c&&ce.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){ce.__e(r,s.__v)}})}function Xu(e,t,n,o,s,r,a,c,f,d){
var h,y,v,_,b,k,C,L,S=n.props||Xo,A=t.props,T=t.type;if(T=="svg"?s="http://www.w3.org/2000/svg":T=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://w\
ww.w3.org/1999/xhtml"),r){for(h=0;h<r.length;h++)if((b=r[h])&&(T?b.localName==T:b.nodeType==3)){e=b,r[h]=null;break}}if(!e){if(L=d.ownerDocument||document,!T)return L.
createTextNode(A);e=L.createElementNS(s,T,A.is?A:d),c&&(ce.__m&&ce.__m(t,r),c=!1),r=null}if(T){if(d=T=="template"&&e.content||e,r=T=="textarea"&&A.defaultValue!=
null?null:r&&Nr.call(d.childNodes),!c&&r)for(S={},h=0;h<e.attributes.length;h++)S[(b=e.attributes[h]).name]=b.value;for(h in S)b=S[h],h=="dangerouslySetInnerHTM\
L"?v=b:h=="children"||h in A||h=="value"&&"defaultValue"in A||h=="checked"&&"defaultChecked"in A||Go(e,h,null,b,s);for(h in A)b=A[h],h=="children"?_=b:h=="dange\
rouslySetInnerHTML"?y=b:h=="value"?k=b:h=="checked"?C=b:c&&typeof b!="function"||S[h]===b||Go(e,h,b,S[h],s);y?(c||v&&(y.__html==v.__html||y.__html==e.innerHTML)||
(e.innerHTML=y.__html),t.__k=[]):(v&&(e.textContent=""),(T=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&Yu.test(T))&&(s="http://www.w3.org/1999/xh\
tml"),Ir(d,_,t,n,o,s,r,a,r?r[0]:n.__k&&xn(n,0),c,f),r&&r.some(Sn)),c&&T!="textarea"||(h="value",T=="progress"&&k==null?e.removeAttribute(h):k==null||k===e[h]&&(T!=
"progress"||k)||Go(e,h,k,S[h],s),h="checked",C!=null&&C!=e[h]&&Go(e,h,C,S[h],s))}else S===A||c&&e.data==A||(e.data=A);return e}function Qs(e,t,n,o){try{typeof e==
"function"?t?t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){ce.__e(s,n)}}function Zs(e,t,n){var o,
s,r,a;if(ce.unmount&&ce.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||Qs(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(c){
ce.__e(c,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&Zs(o[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=Qo(o,r=[]))&&
(o==e.__e&&r.some(Sn),Sn(s),Sn(o)),Sn(e.__e)),e.__e=e.__c=e.__=null}function ec(e,t,n){return this.constructor(e,n)}function Vr(e,t){var n,o,s,r;ce.__&&ce.__(e,
t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=Yo(ge,{children:[e]}),s=[],r=[],Js(t,t.__k,o||Xo,Xo,t.namespaceURI,o?null:t.firstChild?
Nr.call(t.childNodes):null,s,o?o.__e:t.firstChild,n,r),Hr(s,t.__k,r),t.__k.props.children=null}ce={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(r=s.constructor)&&r.getDerivedStateFromError)&&s.setState(
r.getDerivedStateFromError(e)),s.componentDidCatch&&(s.componentDidCatch(e,o||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(c){e=c}}throw Zo=0,e}},Ar=0,Gu=function(e){
return e!=null&&e.constructor===bo},Jo.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=kn({},this.state)),typeof e=="function"&&(e=
e(kn({},n),this.props)),e&&(kn(n,e),this.__v&&(t&&this.__k.push(t),Er(this)))},Jo.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),Er(
this))},Jo.prototype.render=ge,on=[],Zo=0,Lr=function(e,t){return e.__v.__b-t.__v.__b},jo=Symbol(),Dr=/(PointerCapture)$|Capture$/i,Ys=0,js={},ju=0;var jr,it,Ur,Xs=Object.is,ts=0,Yr=[],ns=[],Be=ce,Wr=Be.__r,zr=Be.diffed,qr=Be.__c,Kr=Be.unmount;function ko(e){var t=jr++;Be.__h&&Be.__h(it,t,ts||e),ts=0;var n=it.
__H||(it.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function se(e){return ts=1,tl(Zr,e)}function tl(e,t,n){var o,s=ko(2);return s.t=e,s.__c||(s.__=[n?n(t):
Zr(void 0,t),function(r){var a=(s.__N||s.__)[0],c=s.t(a,r);Xs(a,c)||(s.__N=[c,s.__[1]],s.__c.setState({}))}],s.__c=it,it.__f||(it.__f=!0,it.shouldComponentUpdate=
(o=it.shouldComponentUpdate,function(r,a,c){var f=this.__H;if(!f)return!0;var d=!1,h=this.props!=r;if(f.__.some(function(v){v.__N&&(d=!0,Xs(v.__[0],v.__N[0])||(h=
!0))}),o){var y=o.call(this,r,a,c);return d?y||h:y}return!d||h}))),s.__}function de(e,t){var n=ko(3);!Be.__s&&nl(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,it.__H.__h.push(
n))}function os(e,t){var n=ko(4);!Be.__s&&nl(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,it.__h.push(n))}function Qe(e){return ts=5,sn(function(){return{current:e}},[])}function sn(e,t){var n=ko(7);return nl(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Jr(){for(var e=ko(11),t=it.__v;!e.__;){var n=t.__c||t,o=n.__m||!t.__&&(n.__m=["P0",0]);o&&(e.__=o[0]+"-"+o[1]++),t=t.__}return e.__}function Qr(e){for(var t,
n=[],o=function(){try{So(t)}catch(s){e?Be.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=ns.shift();)o();ns=n}function tc(){var e;do for(Qr(
1);e=Yr.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(So),t.__h.some(el),t.__h=[]}catch(n){t.__h=[],Be.__e(n,e.__v)}}while(ns.length)}Be.__k=Qr,Be.__r=function(e){
Wr&&Wr(e);var t=e.__c,n=t.__H;n&&(it==t?t.__h=[]:(n.__h.some(So),n.__h.some(el)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),it=t,jr=
0},Be.diffed=function(e){zr&&zr(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&Gr(Yr.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),it=null},Be.__c=function(e,t){
t.some(function(n){try{n.__h.some(So),n.__h=n.__h.filter(function(o){return!o.__||el(o)})}catch(o){n.__h=[function(){throw o}]}}),qr&&qr(e,t)},Be.unmount=function(e){
Kr&&Kr(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,
Gr(ns.push(s))}else So(s)}catch(r){t=r}}),o.__H=void 0,t&&Be.__e(t,o.__v))};var Br=typeof requestAnimationFrame=="function";function nc(e){var t=function(){clearTimeout(
n),Br&&cancelAnimationFrame(o),setTimeout(e)},n=setTimeout(t,35),o=Br&&requestAnimationFrame(t)}function Gr(e){e!=1&&Ur==Be.requestAnimationFrame||((Ur=Be.requestAnimationFrame)||
nc)(tc)}function So(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function el(e){e.__c=e.__()}function nl(e,t){return!e||e.length!=t.length||t.some(function(n,o){
return!Xs(n,e[o])})}function Zr(e,t){return typeof t=="function"?t(e):t}var ol="pando.token";var ss=class e extends Error{constructor(n,o,s){super(o);this.status=n;this.field=s}status;field;static of(n,o){let s=`the server answered ${n}`;try{let{error:r,
detail:a,field:c}=JSON.parse(o);return new e(n,r??a??s,c)}catch{return new e(n,o===""||o.startsWith("<")?s:o)}}},Xr=()=>Promise.reject(new Error("nobody can be \
asked for a token")),sl;function ei(e){Xr=e}async function oc(e){for(;;){let t=sessionStorage.getItem(ol);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof ss&&n.status===401))throw n}
t===sessionStorage.getItem(ol)&&(sl??=Xr(t!==null).finally(()=>sl=void 0),sessionStorage.setItem(ol,await sl))}}function xo(e,t,n,o=15e3){return oc(async s=>{let r=new Headers(
t.headers);s&&r.set("Authorization",s);let a=new AbortController,c=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,f=setTimeout(()=>a.abort(new Error("th\
e server does not answer")),o);try{let d=await fetch(e,{...t,headers:r,signal:c,cache:"no-store"});if(!d.ok)throw ss.of(d.status,await d.text());return await n(
d)}catch(d){throw d instanceof TypeError?new Error("the server cannot be reached"):d}finally{clearTimeout(f)}})}function Tn(e){return xo(e,{},t=>t.json())}var sc=Symbol.for("pv"),lc=0;function i(e,t,n,o,s,r){t||(t={});var a,c,f=t;if("ref"in f&&typeof e!="function")for(c in f={},t)c=="ref"?a=t[c]:f[c]=t[c];var d={type:e,props:f,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:sc,__v:--lc,__i:-1,__u:0};return(s||r)&&(d.__source=s,d.__self=r),ce.vnode&&ce.vnode(d),d}function ti({closed:e,giver:t,verb:n}){let[o,s]=se(),r=Qe(null);return os(()=>ei(c=>new Promise(f=>s({refused:c,answer:f}))),[]),de(()=>{o&&r.current.showModal()},
[o]),o?i("dialog",{ref:r,class:"login","aria-labelledby":"login-title",onClose:()=>r.current?.showModal(),children:i("form",{method:"dialog",onSubmit:c=>{c.preventDefault();
let f=new FormData(c.currentTarget).get("token");s(void 0),o.answer(f.trim())},children:[i("h2",{id:"login-title",children:"Sign in"}),i("p",{id:"login-problem",
children:[o.refused?"That token was refused.":e," ",t," can give you one."]}),i("label",{children:["Token",i("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),i("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),i("div",{class:"buttons",children:i("button",{type:"submit",class:"primary",children:n})})]})}):null}var ni=new Map;function ll(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return ni.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function oi(){
let[e,t]=se(ll);return de(()=>{let n=()=>t(ll());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function si(e){return ni.
get(e)??`#/${e}`}function jt(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function Te(e){let{view:t,params:n}=ll();for(let[o,s]of Object.
entries(e))s?n.set(o,s):n.delete(o);history.replaceState(null,"",jt(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}var rc=25e3,li=250,ic=5e3;async function ri(e,t,n=new AbortController().signal){let o=li,s;for(;!n.aborted;){try{await ac(e,s,n,{...t,message(r){s=r.id??s,o=li,
t.message(r)}})}catch(r){if(n.aborted)return;t.failed(r instanceof TypeError?"the connection broke":r.message)}await new Promise(r=>setTimeout(r,o)),o=Math.min(
2*o,ic)}}async function ac(e,t,n,o){let s=new AbortController,r=()=>setTimeout(()=>s.abort(new Error("the server is silent")),rc),c=await xo(e,{headers:t===void 0?
{}:{"Last-Event-ID":t},signal:AbortSignal.any([s.signal,n])},async d=>d);o.opened();let f=r();try{let d=uc(o.message),h=c.body.pipeThrough(new TextDecoderStream).
getReader();for(let y=await h.read();!y.done;y=await h.read())clearTimeout(f),f=r(),d(y.value)}finally{clearTimeout(f)}}function uc(e){let t="",n={event:"messag\
e",data:""};return o=>{let s=(t+o).split(/\r?\n/);t=s.pop();for(let r of s){let a=r.indexOf(":"),c=a<0?r:r.slice(0,a),f=a<0?"":r.slice(a+1).replace(/^ /,"");r===
""?(n.data&&e(n),n={event:"message",data:""}):c==="data"?n.data+=n.data?`
${f}`:f:c==="event"?n.event=f:c==="id"&&(n.id=f)}}}var cc=new Intl.NumberFormat("en"),fc=new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit",second:"2-digit"}),pc=new Intl.DateTimeFormat("en-GB",{day:"\
numeric",month:"short",hour:"2-digit",minute:"2-digit"});function le(e){return e===void 0?"–":cc.format(e)}function De(e,t,n=`${t}s`){return`${le(e)} ${e===1?
t:n}`}function Ut(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=999.5&&n<t.length-1;)e/=1e3,n++;return`${e>=10||n===0?Math.round(e):e.toFixed(1)} ${t[n]}`}function To(e){
return`${Math.round(100*e)} %`}function Mn(e){let t=Math.max(0,Math.round(e/1e3));return t<100?`${t} s`:t<6e3?`${Math.round(t/60)} min`:t<48*3600?`${Math.round(
t/3600)} h`:`${Math.round(t/86400)} days`}function Ze(e){if(!e)return"–";let t=new Date(e);return t.toDateString()===new Date().toDateString()?fc.format(t):pc.
format(t)}var rl=new Set;function ii(e){let t=new Set;rl=new Set;for(let n of e.map(ai))(t.has(n)?rl:t).add(n)}function ee(e){let t=ai(e);return t&&!rl.has(t)?t:
e}function ai(e){return e.split("@")[0]}var ln={DOWN:"not running",TAKEN_OVER:"taken over",DRAINED:"handed over",MOVED:"moved",REDISTRIBUTED:"redistributed",STARTED:"\
started"},Mo=Object.keys(ln),ui={PENDING:"Its start failed, and is tried again",CRASHED:"It crashed too often, and starts again on demand after a pause",SUSPENDED:"\
Stopped: its node sees no majority",LOST_OWNER:"Its node is lost, and no other has taken it over yet"};function St(e){return e.state&&ui[e.state]?"DOWN":e.cause??
"STARTED"}function Xn(e){let t=e.state&&ui[e.state];if(t)return t;let n=e.from&&ee(e.from);switch(e.cause){case"STARTED":return"Started on request";case"TAKEN_O\
VER":return`Taken over: ${n??"its former node"} was lost or stopped`;case"DRAINED":return`Handed over by ${n??"its former node"} before it stopped`;case"MOVED":
return`Moved${n?` from ${n}`:""} on request`;case"REDISTRIBUTED":return`Redistributed${n?` from ${n}`:""}`;default:return"Unknown"}}var dc=6,mc=1800,hc=5e3,_c=20,il=class{constructor(t){this.supervisor=t}supervisor;byId=new Map;version=0;#e=[];#n=-1;#t=new Map;change({reset:t,changed:n=[],gone:o=[]}){
t&&(this.#t=new Map(this.byId),this.byId.clear());for(let s of n){let r=this.byId.get(s.id)??this.#t.get(s.id);this.byId.set(s.id,gc(r,s))}for(let s of o)this.byId.
delete(s);this.version++}all(){return this.#n!==this.version&&(this.#e=[...this.byId.values()].sort((t,n)=>t.order<n.order?-1:t.order>n.order?1:0),this.#n=this.
version),this.#e}};function gc(e,t){let n=e?.order??t.id.replace(/\d+/g,c=>c.padStart(12,"0")).toLowerCase(),s=e&&e.node===t.node&&e.since===t.since?e.former:e,
r={...t,order:n,...s&&{former:s}},a=r;for(let c=0;a&&c<_c;c++)a=a.former;return a&&delete a.former,r}function ul(e,t){return e.from===t&&e.node!==t}function cl(e){
return e.kind==="child-started"||e.kind==="child-ended"}function ci(e,t){return{time:Date.parse(e)/1e3,nodes:new Map(t)}}function fi(e,t,n,o){let[s,r]=[e,t].map(
a=>{let c=a?.nodes.find(d=>d.name===n),f=c?.links?.find(d=>d.peer===o);return f&&{sent:f.sentBytes,seconds:Date.parse(c.reportedAt??a.time)/1e3}});if(!(!s||!r||
r.sent<s.sent||r.seconds<=s.seconds))return(r.sent-s.sent)/(r.seconds-s.seconds)}var al=class{session;cluster;recent=[];history=[];supervisors=new Map;events=[];connected=!1;problem;#e=new Set;#n=0;#t=!1;#s=0;listen(t){
return this.#e.add(t),()=>this.#e.delete(t)}start(){ri("api/live",{opened:()=>{this.connected=!0,Tn("api/session").then(t=>this.#o(()=>this.session=t),t=>this.#o(
()=>this.problem=t.message)),Tn("api/history").then(t=>this.#o(()=>this.#a(t)),()=>{})},message:t=>this.#o(()=>this.#r(t)),failed:t=>this.#o(()=>{this.connected=
!1,this.problem=t})})}now(){return this.cluster?Date.parse(this.cluster.time)+performance.now()-this.#s:Date.now()}node(t){return this.cluster?.nodes.find(n=>n.
name===t)}up(){return this.cluster?.nodes.filter(t=>t.state==="up")??[]}childrenOn(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())
s.node===t&&n++;return n}childrenFrom(t){let n=0;for(let{byId:o}of this.supervisors.values())for(let s of o.values())ul(s,t)&&n++;return n}takenOverSince(t){let n=new Date(
t).toISOString(),o=0;for(let{byId:s}of this.supervisors.values())for(let r of s.values())r.cause==="TAKEN_OVER"&&(r.since??"")>=n&&o++;return o}#r({event:t,data:n}){
t==="cluster"?this.#i(JSON.parse(n)):t==="children"?this.#u(JSON.parse(n)):t==="event"&&this.#c(JSON.parse(n))}#i(t){this.cluster=t,ii(t.nodes.map(o=>o.name)),this.#s=
performance.now(),this.#l([ci(t.time,t.nodes.flatMap(o=>o.load?[[o.name,o.load]]:[]))]),this.recent.push(t),this.recent.length>dc&&this.recent.shift();let n=t.supervisors?.
map(o=>o.name);if(n)for(let o of this.supervisors.keys())n.includes(o)||this.supervisors.delete(o)}#a({samples:t}){this.#l(t.map(({time:n,nodes:o})=>ci(n,Object.
entries(o))))}#l(t){let n=new Map([...this.history,...t].map(o=>[o.time,o]));this.history=[...n.values()].sort((o,s)=>o.time-s.time).slice(-mc)}#u(t){let n=this.
supervisors.get(t.supervisor);n||this.supervisors.set(t.supervisor,n=new il(t.supervisor)),n.change(t)}#c(t){if(t.id<=this.#n&&(this.events=[]),this.#n=t.id,this.
events.splice(this.events.findLastIndex(n=>n.time<=t.time)+1,0,t),this.events.length>hc){let n=this.events.findIndex(cl);this.events.splice(Math.max(0,n),1)}}#o(t){
t(),!this.#t&&(this.#t=!0,requestAnimationFrame(()=>{this.#t=!1;for(let n of this.#e)n()}))}},oe=new al;function Wt(){let[,e]=tl(t=>t+1,0);return de(()=>oe.listen(()=>e(void 0)),[]),oe}function rn(e,t=2e3){let[n,o]=se({});return de(()=>{if(e===void 0)return;let s,
r=!1,a=async()=>{if(!document.hidden){let c=await Tn(e).then(f=>({value:f}),f=>({problem:f.message}));if(r)return;o({...c,path:e})}s=setTimeout(a,t)};return a(),
()=>{r=!0,clearTimeout(s)}},[e,t]),n.path===e?n:{}}var yc=1e4,pi=()=>{};function fl(e){pi(e)}function di(){let[e,t]=se("");return pi=t,de(()=>{let n=setTimeout(()=>t(""),yc);return()=>clearTimeout(n)},[e]),i("di\
v",{role:"status",class:"said",children:e&&i("p",{children:e})})}function pl(e,t,n){let o={method:"POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(t)};return xo(`api/actions/${e}${n?"?dry-run=true":""}`,
o,s=>s.json())}var mi=()=>{};function At({action:e,label:t=`${e.verb}…`}){return oe.session?.role!=="operate"?null:i("button",{type:"button",class:"action",onClick:()=>mi(e),
children:t})}function hi(){let[e,t]=se();return de(()=>{mi=o=>{fl(""),t(o)}},[]),i(ge,{children:[e&&i(vc,{action:e,closed:o=>{t(void 0),fl(o)}}),i(di,{})]})}function vc({
action:e,closed:t}){let n=Qe(null),[o,s]=se(e.choice?.options[0]?.value??""),[r,a]=se(),[c,f]=se(),[d,h]=se(!1),y=Qe(""),v=e.choice?{...e.body,[e.choice.field]:o}:
e.body;return de(()=>n.current.showModal(),[]),de(()=>{let b=!1;return a(void 0),f(void 0),pl(e.name,v,!0).then(k=>!b&&a(k),k=>!b&&f(k.message)),()=>{b=!0}},[o]),
i("dialog",{ref:n,class:"confirmation","aria-labelledby":"action-title",onClose:()=>t(y.current),children:i("form",{method:"dialog",onSubmit:async b=>{b.preventDefault(),
h(!0);try{y.current=`Done: ${(await pl(e.name,v,!1)).text}`,n.current?.close()}catch(k){f(k.message),h(!1)}},children:[i("h2",{id:"action-title",children:e.title}),
e.choice&&i("label",{children:[e.choice.label,i("select",{value:o,onChange:b=>s(b.currentTarget.value),children:e.choice.options.map(b=>i("option",{value:b.value,
children:b.text},b.value))})]}),i("div",{class:"plan","aria-live":"polite",children:[c&&i("p",{class:"problem",children:c}),!c&&(r?i("p",{children:r.text}):i("p",
{class:"quiet",children:"Asking what would happen…"}))]}),i("div",{class:"buttons",children:[i("button",{type:"button",onClick:()=>n.current.close(),children:"\
Cancel"}),i("button",{type:"submit",class:"danger",disabled:d||!r||c!==void 0,children:d?"Working…":e.verb})]})]})})}function Co(e,t){return e.state==="up"?e.sees?.includes(t.name):void 0}function _i(e){let t=e.nodes.filter(n=>e.nodes.some(o=>o!==n&&Co(o,n)));return t.flatMap(
(n,o)=>t.slice(o+1).filter(s=>Co(n,s)===!1||Co(s,n)===!1).map(s=>[n,s]))}var dl=4;function gi(){let{cluster:e,connected:t,problem:n}=oe,o=!t&&n,s=e?.problems??[],r=e&&bc(e),a=o||r?"critical":s[0]?.severity;return i("div",{class:a?`no\
tice ${a}`:"unseen",role:"status",children:[o&&i("p",{class:"headline",children:["No connection: ",n,".",e&&` You see the state of ${Ze(e.time)}.`," Try another\
 node's console."]}),!o&&s[0]&&i("p",{class:"headline",children:wc(e,s[0].severity)}),r&&i("p",{children:r}),s.map(({check:c,reason:f,nodes:d})=>i("p",{children:[
i("strong",{children:[c!=="node"&&`${c} on `,yi(d.map(ee),"other node"),":"]})," ",f,"."]},`${c} ${f}`))]})}function wc({nodes:e},t){let n=e.filter(s=>s.state!==
"left").length,o=e.filter(s=>s.ready).length;return o===0?"Outage: no node in reach is ready, so requests fail.":t==="info"?"All nodes are ready.":`Degraded: ${o}\
 of ${De(n,"node")} ready to serve requests.`}function bc(e){let t=_i(e).map(([n,o])=>`${ee(n.name)} and ${ee(o.name)}`);return t.length>0?`A partition: ${yi(t,
"other pair")} do not see each other.`:void 0}function yi(e,t){return e.slice(0,dl).join(", ")+(e.length>dl?`, and ${De(e.length-dl,t)}`:"")}function ls({title:e,onClose:t,children:n}){let o=Qe(null),s=()=>{o.current.contains(document.activeElement)&&document.querySelector(".list")?.focus(),t()};return de(
()=>{let r=a=>{a.key==="Escape"&&!document.querySelector("dialog[open]")&&s()};return addEventListener("keydown",r),()=>removeEventListener("keydown",r)},[t]),i(
"aside",{ref:o,class:"panel card","aria-label":e,children:[i("header",{children:[i("h2",{children:e}),i("button",{type:"button",class:"close","aria-label":"Clos\
e",onClick:s,children:"✕"})]}),n]})}function Eo({node:e,pid:t}){return i("a",{href:jt("processes",{node:e,pid:t}),onClick:n=>n.stopPropagation(),children:t})}function vi({child:e,supervisor:t}){let n=[];for(let s=e;s;s=s.former)n.push(s);let o=oe.events.filter(s=>s.subject===e.id);return i(ls,{title:e.id,onClose:()=>Te(
{child:""}),children:[i("dl",{class:"facts rows",children:[i("div",{children:[i("dt",{children:"Node"}),i("dd",{children:e.node})]}),i("div",{children:[i("dt",{
children:"Since"}),i("dd",{children:Ze(e.since)})]}),e.pid&&i("div",{children:[i("dt",{children:"Process"}),i("dd",{children:i(Eo,{node:e.node,pid:e.pid})})]})]}),
i("h3",{children:"Where it has been"}),i("ol",{class:"moves",children:n.map(s=>i("li",{class:`fate-${St(s)}`,children:[i("strong",{children:ee(s.node)}),", sinc\
e ",Ze(s.since),i("br",{}),Xn(s)]},`${s.node} ${s.since}`))}),i("p",{class:"quiet",children:"The list begins with the last move before this page was opened."}),
o.length>0&&i(ge,{children:[i("h3",{children:"Events"}),i("ol",{class:"moves",children:o.map(s=>i("li",{children:[Ze(s.time),": ",s.text]},s.id))})]}),i(Sc,{child:e,
supervisor:t})]})}function Sc({child:e,supervisor:t}){let n={supervisor:t,child:e.id},o=oe.up().filter(r=>r.name!==e.node),s=o.map(r=>({value:r.name,text:r.name}));
return i("div",{class:"buttons",children:[o.length>0&&i(At,{action:{name:"move",verb:"Move",title:`Move ${e.id}`,body:n,choice:{field:"to",label:"To",options:s}}}),
i(At,{action:{name:"restart",verb:"Restart",title:`Restart ${e.id}`,body:n}})]})}function Cn(e){let[t,n]=se(()=>matchMedia(e).matches);return de(()=>{let o=matchMedia(e),s=()=>n(o.matches);return o.addEventListener("change",s),()=>o.removeEventListener(
"change",s)},[e]),t}function rs(e){let[t,n]=se(e);return de(()=>{let o=setTimeout(()=>n(e),150);return()=>clearTimeout(o)},[e]),t}var is="(max-width: 44rem)";function eo(){
let e=Qe(null),[t,n]=se({width:0,height:0});return os(()=>{let o=e.current,s=()=>n({width:o.clientWidth,height:o.clientHeight}),r=new ResizeObserver(s);return r.
observe(o),s(),()=>r.disconnect()},[]),{ref:e,...t}}var wi=8,ml=34,kc=34,xc=56;function an({label:e,kind:t,columns:n,count:o,row:s,sorted:r,onSort:a,selected:c,onSelect:f,branch:d,onShow:h,empty:y}){let v=Jr(),_=Cn(
is)?xc:kc,{ref:b,height:k}=eo(),[C,L]=se(0),[S,A]=se(-1),T=Math.max(0,Math.min(Math.floor(C/_),o-1)-wi),G=Math.min(o,Math.ceil((C+k)/_)+wi),D=Math.min(S,o-1);de(
()=>h?.(T,G),[T,G]);let j=R=>{let F=Math.max(0,Math.min(o-1,R)),J=b.current;A(F);let V=F*_,$e=V+_-(J.clientHeight-ml);V<J.scrollTop?J.scrollTop=V:$e>J.scrollTop&&
(J.scrollTop=$e)},q=R=>{let F=D<0?void 0:d?.(D);F?.open===!R&&F.toggle()},Q=()=>{D>=0&&f?.(D)},z=Math.max(1,Math.floor((k-ml)/_)-1),P={ArrowDown:()=>j(D+1),ArrowUp:()=>j(
D-1),PageDown:()=>j(D+z),PageUp:()=>j(D-z),Home:()=>j(0),End:()=>j(o-1),Enter:Q," ":Q,...d&&{ArrowRight:()=>q(!0),ArrowLeft:()=>q(!1)}},K=R=>{let F=R.ctrlKey||R.
altKey||R.metaKey?void 0:P[R.key];!F||o===0||R.target!==R.currentTarget||(R.preventDefault(),F())},N=[];for(let R=T;R<G;R++){let F=d?.(R),[J,...V]=s(R);N.push(i(
"div",{id:`${v}-${R}`,role:"row","aria-rowindex":R+2,"aria-selected":f&&(c?.(R)??!1),"aria-level":F?.level,"aria-expanded":F?.open,class:R===D?"row cursor":"row",
style:{height:`${_}px`},onClick:()=>{A(R),f?.(R)},children:[i("div",{role:"gridcell",class:"cell",children:J}),i("div",{role:"presentation",class:"rest",children:V.
map(($e,we)=>i("div",{role:"gridcell",class:"cell",children:$e},we))})]},R))}return i("div",{ref:b,class:`list ${t} ${f?"selectable":""}`,role:d?"treegrid":"gri\
d","aria-label":e,"aria-rowcount":o+1,"aria-activedescendant":D>=T&&D<G?`${v}-${D}`:void 0,tabIndex:0,onKeyDown:K,onScroll:R=>L(R.currentTarget.scrollTop),children:[
i("div",{role:"rowgroup",class:"head",style:{height:`${ml}px`},children:i("div",{role:"row","aria-rowindex":1,class:"row",children:n.map(R=>i(Tc,{column:R,sorted:r,
onSort:a},R.title))})}),i("div",{role:"rowgroup",class:"body",children:[o===0&&i("div",{role:"row",children:i("div",{role:"gridcell",class:"empty",children:y})}),
i("div",{role:"presentation",style:{height:`${o*_}px`},children:i("div",{role:"presentation",style:{transform:`translateY(${T*_}px)`},children:N})})]})]})}function Tc({
column:e,sorted:t,onSort:n}){let o=t!==void 0&&t.by===e.sort,s=t?.down?"descending":"ascending";return i("div",{role:"columnheader",class:"cell","aria-sort":o?s:
void 0,children:e.sort&&n?i("button",{type:"button",class:"sort",onClick:()=>n(e.sort),children:[e.title,i("span",{"aria-hidden":"true",children:o?t.down?" ↓":
" ↑":""})]}):e.title})}function bi({label:e,children:t,total:n,matches:o,version:s,onPick:r}){let{ref:a,width:c}=eo(),f=Cn("(prefers-color-scheme: dark)"),d=Cn(is),h=Mc(n)-(d?2:0),y=Math.
max(1,Math.floor(c/h)),v=Math.max(1,Math.ceil(t.length/y))*h;de(()=>{let b=a.current.querySelector("canvas"),k=devicePixelRatio;b.width=c*k,b.height=v*k;let C=b.
getContext("2d");C.scale(k,k);let L=getComputedStyle(b),S=Object.fromEntries(Object.keys(ln).map(A=>[A,L.getPropertyValue(`--fate-${A}`)]));t.forEach((A,T)=>{C.
fillStyle=S[St(A)],C.globalAlpha=o(A)?1:.15,C.fillRect(T%y*h,Math.floor(T/y)*h,h-1,h-1)})},[s,c,v,f]);let _=b=>{let k=Math.min(y-1,Math.floor(b.offsetX/h));return t[Math.
floor(b.offsetY/h)*y+k]};return i("div",{ref:a,class:"map",children:i("canvas",{role:"img","aria-label":e,style:{height:`${v}px`,width:`${c}px`},onMouseMove:b=>{
let k=_(b);b.currentTarget.title=k?`${k.id}: ${Xn(k)}`:""},onClick:b=>{let k=_(b);k&&r(k)}})})}function Mc(e){return e>12e3?4:e>4e3?5:e>800?8:12}function Si({children:e,matches:t,filter:n,chosen:o}){let s=sn(()=>Object.groupBy(Cc(e.all()),a=>a.node),[e,e.version]),r=[...new Set([...oe.up().map(a=>a.name),
...Object.keys(s)])].sort();return i("div",{class:"maps",children:r.map(a=>{let c=s[a]??[];return i("section",{class:o===a?"chosen":"",children:[i("h2",{children:i(
"button",{type:"button","aria-pressed":o===a,title:a,onClick:()=>Te({node:o===a?"":a}),children:[ee(a)," ",i("span",{class:"quiet",children:le(c.length)})]})}),
i(bi,{label:`${De(c.length,"child","children")} on ${ee(a)}: ${Ec(c)}`,children:c,total:e.byId.size,matches:t,version:`${e.version} ${n}`,onPick:f=>Te({child:f.
id})})]},a)})})}function Cc(e){let t=Object.groupBy(e,St);return Mo.flatMap(n=>t[n]??[])}function Ec(e){let t=Object.groupBy(e,St);return Mo.flatMap(n=>t[n]?`${le(
t[n].length)} ${ln[n]}`:[]).join(", ")}function un({what:e,value:t,onChange:n}){return i("input",{type:"search","aria-label":e,placeholder:e,value:t,onInput:o=>{n(o.currentTarget.value),Te({search:o.
currentTarget.value})}})}var Pc=[{title:"Child",sort:"id"},{title:"Node",sort:"node"},{title:"Since",sort:"since"},{title:"Why there",sort:"why"}];function xi({params:e}){let{supervisors:t,
cluster:n}=Wt(),o=n?.supervisors?.map(a=>a.name)??[...t.keys()],s=e.get("supervisor")??o[0],r=s===void 0?void 0:t.get(s);return i(ge,{children:[o.length>1&&i("l\
abel",{class:"field",children:["Supervisor",i("select",{value:s,onChange:a=>Te({supervisor:a.currentTarget.value,child:""}),children:o.map(a=>i("option",{children:a},
a))})]}),r?i(Ac,{children:r,params:e},s):i("p",{class:"quiet",children:n&&o.length===0?"No distributed supervisor runs here.":"Waiting for the children…"})]})}
function Ac({children:e,params:t}){let[n,o]=se(t.get("search")??""),[s,r,a]=["node","from","why"].map(k=>t.get(k)??""),c=t.get("sort")??"id",f=t.get("down")==="\
yes",d=JSON.stringify([n,s,r,a]),h=n.toLowerCase(),y=k=>(!s||k.node===s)&&(!r||ul(k,r))&&(!a||St(k)===a)&&(!h||k.id.toLowerCase().includes(h)),v=sn(()=>Lc(e.all().
filter(y),c,f),[e.version,d,c,f]),_=De(e.byId.size,"child","children"),b=e.byId.get(t.get("child")??"");return i("div",{class:`split ${b?"open":""}`,children:[i(
"div",{class:"main",children:[i("div",{class:"filters",children:[i(un,{what:"Search for a child",value:n,onChange:o}),i(Rc,{children:e,chosen:a})]}),i(Si,{children:e,
matches:y,filter:d,chosen:s}),i("div",{class:"found",children:[i("p",{role:"status",children:v.length===e.byId.size?_:`${le(v.length)} of ${_}`}),s&&i(ki,{name:"\
node",text:`on ${ee(s)}`}),r&&i(ki,{name:"from",text:`from ${ee(r)}`})]}),i(an,{label:"Children",kind:"children",columns:Pc,count:v.length,row:k=>Dc(v[k]),sorted:{
by:c,down:f},onSort:k=>Te({sort:k,down:k===c&&!f?"yes":""}),selected:k=>v[k]===b,onSelect:k=>Te({child:v[k].id}),empty:"No child matches."})]}),b&&i(vi,{child:b,
supervisor:e.supervisor})]})}function Lc(e,t,n){if(t!=="id"){let o=s=>t==="why"?ln[St(s)]:s[t]??"";e.sort((s,r)=>o(s)<o(r)?-1:o(s)>o(r)?1:0)}return n?e.reverse():
e}function Dc(e){return[e.id,i("span",{title:e.node,children:ee(e.node)}),Ze(e.since),i("span",{class:`why fate-${St(e)}`,children:Xn(e)})]}function Rc({children:e,
chosen:t}){let n=sn(()=>Object.groupBy(e.byId.values(),St),[e.version]);return i("div",{class:"fates",role:"group","aria-label":"Why they run there",children:Mo.
filter(o=>n[o]||o===t).map(o=>i("button",{type:"button",class:`chip fate-${o}`,"aria-pressed":t===o,onClick:()=>Te({why:t===o?"":o}),children:[ln[o]," ",le(n[o]?.
length??0)]},o))})}function ki({name:e,text:t}){return i("button",{type:"button",class:"chip","aria-label":`${t}: remove this filter`,onClick:()=>Te({[e]:""}),children:[
t," ✕"]})}var Nc="uplot",$c="u-hz",Ic="u-vt",Oc="u-title",Fc="u-wrap",Hc="u-under",Vc="u-over",Uc="u-axis",An="u-off",Wc="u-select",zc="u-cursor-x",qc="u-cursor-y",Kc="u-\
cursor-pt",Bc="u-legend",Gc="u-live",jc="u-inline",Yc="u-series",Jc="u-marker",Ti="u-label",Qc="u-value",Ao="width",Lo="height";var Mi="bottom",to="left",hl="right",Dl="#000",Ci=Dl+"0",_l="mousemove",Ei="mousedown",gl="mouseup",Pi="mouseenter",Ai="mouseleave",Li="dblclick",Zc="resize",Xc="\
scroll",Di="change",ps="dppxchange",Rl="--",ao=typeof window<"u",Sl=ao?document:null,oo=ao?window:null,ef=ao?navigator:null,fe,as;function kl(){let e=devicePixelRatio;
fe!=e&&(fe=e,as&&Tl(Di,as,kl),as=matchMedia(`(min-resolution: ${fe-.001}dppx) and (max-resolution: ${fe+.001}dppx)`),Ln(Di,as,kl),oo.dispatchEvent(new CustomEvent(
ps)))}function dt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function xl(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function Me(e,t,n){
e.style[t]=n+"px"}function Lt(e,t,n,o){let s=Sl.createElement(e);return t!=null&&dt(s,t),n?.insertBefore(s,o),s}function kt(e,t){return Lt("div",e,t)}var Ri=new WeakMap;
function zt(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=Ri.get(e);r!=a&&(e.style.transform=r,Ri.set(e,r),t<0||n<0||t>o||n>s?dt(e,An):xl(e,An))}var Ni=new WeakMap;
function $i(e,t,n){let o=t+n,s=Ni.get(e);o!=s&&(Ni.set(e,o),e.style.background=t,e.style.borderColor=n)}var Ii=new WeakMap;function Oi(e,t,n,o){let s=t+""+n,r=Ii.
get(e);s!=r&&(Ii.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Nl={passive:!0},tf={...Nl,
capture:!0};function Ln(e,t,n,o){t.addEventListener(e,n,o?tf:Nl)}function Tl(e,t,n,o){t.removeEventListener(e,n,Nl)}ao&&kl();function Dt(e,t,n,o){let s;n=n||0,o=
o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:mt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function fa(e){return(n,o,s)=>{let r=-1,a=-1;for(let c=o;c<=
s;c++)if(e(n[c])){r=c;break}for(let c=s;c>=o;c--)if(e(n[c])){a=c;break}return[r,a]}}var pa=e=>e!=null,da=e=>e!=null&&e>0,hs=fa(pa),nf=fa(da);function of(e,t,n,o=0,s=!1){
let r=s?nf:hs,a=s?da:pa;[t,n]=r(e,t,n);let c=e[t],f=e[t];if(t>-1)if(o==1)c=e[t],f=e[n];else if(o==-1)c=e[n],f=e[t];else for(let d=t;d<=n;d++){let h=e[d];a(h)&&(h<
c?c=h:h>f&&(f=h))}return[c??ye,f??-ye]}function _s(e,t,n,o){let s=Vi(e),r=Vi(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Yt:ma,c=s==1?mt:xt,f=r==1?xt:mt,
d=c(a(He(e))),h=f(a(He(t))),y=so(n,d),v=so(n,h);return n==10&&(d<0&&(y=ve(y,-d)),h<0&&(v=ve(v,-h))),o||n==2?(e=y*s,t=v*r):(e=ya(e,y),t=gs(t,v)),[e,t]}function $l(e,t,n,o){
let s=_s(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Il=.1,Fi={mode:3,pad:Il},Ro={pad:0,soft:null,mode:0},sf={min:Ro,max:Ro};function ds(e,t,n,o){return ys(
n)?Hi(e,t,n):(Ro.pad=n,Ro.soft=o?0:null,Ro.mode=o?3:0,Hi(e,t,sf))}function ae(e,t){return e??t}function lf(e,t,n){for(t=ae(t,0),n=ae(n,e.length-1);t<=n;){if(e[t]!=
null)return!0;t++}return!1}function Hi(e,t,n){let o=n.min,s=n.max,r=ae(o.pad,0),a=ae(s.pad,0),c=ae(o.hard,-ye),f=ae(s.hard,ye),d=ae(o.soft,ye),h=ae(s.soft,-ye),
y=ae(o.mode,0),v=ae(s.mode,0),_=t-e,b=Yt(_),k=st(He(e),He(t)),C=Yt(k),L=He(C-b);(_<1e-24||L>10)&&(_=0,(e==0||t==0)&&(_=1e-24,y==2&&d!=ye&&(r=0),v==2&&h!=-ye&&(a=
0)));let S=_||k||1e3,A=Yt(S),T=so(10,mt(A)),G=S*(_==0?e==0?.1:1:r),D=ve(ya(e-G,T/10),24),j=e>=d&&(y==1||y==3&&D<=d||y==2&&D>=d)?d:ye,q=st(c,D<j&&e>=j?j:Rt(j,D)),
Q=S*(_==0?t==0?.1:1:a),z=ve(gs(t+Q,T/10),24),P=t<=h&&(v==1||v==3&&z>=h||v==2&&z<=h)?h:-ye,K=Rt(f,z>P&&t<=P?P:st(P,z));return q==K&&q==0&&(K=100),[q,K]}var rf=new Intl.
NumberFormat(ao?ef.language:"en-US"),Ol=e=>rf.format(e),ht=Math,fs=ht.PI,He=ht.abs,mt=ht.floor,Fe=ht.round,xt=ht.ceil,Rt=ht.min,st=ht.max,so=ht.pow,Vi=ht.sign,Yt=ht.
log10,ma=ht.log2,af=(e,t=1)=>ht.sinh(e)*t,yl=(e,t=1)=>ht.asinh(e/t),ye=1/0;function Ui(e){return(Yt((e^e>>31)-(e>>31))|0)+1}function Ml(e,t,n){return Rt(st(e,t),
n)}function ha(e){return typeof e=="function"}function ne(e){return ha(e)?e:()=>e}var uf=()=>{},_a=e=>e,ga=(e,t)=>t,cf=e=>null,Wi=e=>!0,zi=(e,t)=>e==t,ff=/\.\d*?(?=9{6,}|0{6,})/gm,
Dn=e=>{if(wa(e)||fn.has(e))return e;let t=`${e}`,n=t.match(ff);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Dn(
s)}e${r}`}return ve(e,o)};function En(e,t){return Dn(ve(Dn(e/t))*t)}function gs(e,t){return Dn(xt(Dn(e/t))*t)}function ya(e,t){return Dn(mt(Dn(e/t))*t)}function ve(e,t=0){
if(wa(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return Fe(o)/n}var fn=new Map;function va(e){return((""+e).split(".")[1]||"").length}function $o(e,t,n,o){
let s=[],r=o.map(va);for(let a=t;a<n;a++){let c=He(a),f=ve(so(e,a),c);for(let d=0;d<o.length;d++){let h=e==10?+`${o[d]}e${a}`:o[d]*f,y=(a>=0?0:c)+(a>=r[d]?0:r[d]),
v=e==10?h:ve(h,y);s.push(v),fn.set(v,y)}}return s}var No={},Fl=[],lo=[null,null],cn=Array.isArray,wa=Number.isInteger,pf=e=>e===void 0;function qi(e){return typeof e==
"string"}function ys(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null||n==Object}return t}function df(e){return e!=null&&typeof e=="object"}var mf=Object.getPrototypeOf(
Uint8Array),ba="__proto__";function ro(e,t=ys){let n;if(cn(e)){let o=e.find(s=>s!=null);if(cn(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ro(e[s],
t)}else n=e.slice()}else if(e instanceof mf)n=e.slice();else if(t(e)){n={};for(let o in e)o!=ba&&(n[o]=ro(e[o],t))}else n=e;return n}function Ne(e){let t=arguments;
for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=ba&&(ys(e[s])?Ne(e[s],ro(o[s])):e[s]=ro(o[s]))}return e}var hf=0,_f=1,gf=2;function yf(e,t,n){for(let o=0,
s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function vf(e,t){if(Sf(e)){let a=e[0].
slice();for(let c=1;c<e.length;c++)a.push(...e[c].slice(1));return kf(a[0])||(a=bf(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let f=e[a][0],d=f.length;for(let h=0;h<
d;h++)n.add(f[h])}let o=[Array.from(n).sort((a,c)=>a-c)],s=o[0].length,r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let c=e[a],f=c[0];
for(let d=1;d<c.length;d++){let h=c[d],y=Array(s).fill(void 0),v=t?t[a][d]:_f,_=[];for(let b=0;b<h.length;b++){let k=h[b],C=r.get(f[b]);k===null?v!=hf&&(y[C]=k,
v==gf&&_.push(C)):y[C]=k}yf(y,_,s),o.push(y)}}return o}var wf=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function bf(e){let t=e[0],n=t.
length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],c=Array(n);for(let f=0;f<n;f++)c[f]=
a[o[f]];s.push(c)}return s}function Sf(e){let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)
if(s[r]!=t[r])return!1}}return!0}function kf(e,t=100){let n=e.length;if(n<=1)return!0;let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=
o)return!0;let r=st(1,mt((s-o+1)/t));for(let a=e[o],c=o+r;c<=s;c+=r){let f=e[c];if(f!=null){if(f<=a)return!1;a=f}}return!0}var Sa=["January","February","March",
"April","May","June","July","August","September","October","November","December"],ka=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function xa(e){
return e.slice(0,3)}var xf=ka.map(xa),Tf=Sa.map(xa),Mf={MMMM:Sa,MMM:Tf,WWWW:ka,WWW:xf};function Po(e){return(e<10?"0":"")+e}function Cf(e){return(e<10?"00":e<100?
"0":"")+e}var Ef={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Po(e.getMonth()+
1),M:e=>e.getMonth()+1,DD:e=>Po(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Po(e.getHours()),H:e=>e.getHours(),
h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Po(e.
getMinutes()),m:e=>e.getMinutes(),ss:e=>Po(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Cf(e.getMilliseconds())};function Hl(e,t){t=t||Mf;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Ef[s[1]]:s[0]);return r=>{let a="";for(let c=0;c<n.length;c++)a+=typeof n[c]=="string"?n[c]:n[c](r,t);return a}}var Pf=new Intl.
DateTimeFormat().resolvedOptions().timeZone;function Af(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Pf?n=e:(n=new Date(
e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Ta=e=>e%1==0,ms=[1,2,2.5,5],Lf=$o(10,-32,0,ms),Ma=$o(10,0,32,ms),Df=Ma.filter(
Ta),Pn=Lf.concat(Ma),Vl=`
`,Ca="{YYYY}",Ki=Vl+Ca,Ea="{M}/{D}",Do=Vl+Ea,us=Do+"/{YY}",Pa="{aa}",Rf="{h}:{mm}",no=Rf+Pa,Bi=Vl+no,Gi=":{ss}",me=null;function Aa(e){let t=e*1e3,n=t*60,o=n*60,
s=o*24,r=s*30,a=s*365,f=(e==1?$o(10,0,3,ms).filter(Ta):$o(10,-3,0,ms)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*
4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),d=[[a,Ca,me,me,me,me,me,me,1],[s*28,"{MMM}",Ki,me,me,me,me,me,1],[s,Ea,Ki,me,
me,me,me,me,1],[o,"{h}"+Pa,us,me,Do,me,me,me,1],[n,no,us,me,Do,me,me,me,1],[t,Gi,us+" "+no,me,Do+" "+no,me,Bi,me,1],[e,Gi+".{fff}",us+" "+no,me,Do+" "+no,me,Bi,
me,1]];function h(y){return(v,_,b,k,C,L)=>{let S=[],A=C>=a,T=C>=r&&C<a,G=y(b),D=ve(G*e,3),j=vl(G.getFullYear(),A?0:G.getMonth(),T||A?1:G.getDate()),q=ve(j*e,3);
if(T||A){let Q=T?C/r:0,z=A?C/a:0,P=D==q?D:ve(vl(j.getFullYear()+z,j.getMonth()+Q,1)*e,3),K=new Date(Fe(P/e)),N=K.getFullYear(),R=K.getMonth();for(let F=0;P<=k;F++){
let J=vl(N+z*F,R+Q*F,1),V=J-y(ve(J*e,3));P=ve((+J+V)*e,3),P<=k&&S.push(P)}}else{let Q=C>=s?s:C,z=mt(b)-mt(D),P=q+z+gs(D-q,Q);S.push(P);let K=y(P),N=K.getHours()+
K.getMinutes()/n+K.getSeconds()/o,R=C/o,F=v.axes[_]._space,J=L/F;for(;P=ve(P+C,e==1?0:3),!(P>k);)if(R>1){let V=mt(ve(N+R,6))%24,re=y(P).getHours()-V;re>1&&(re=-1),
P-=re*o,N=(N+R)%24;let he=S[S.length-1];ve((P-he)/C,3)*J>=.7&&S.push(P)}else S.push(P)}return S}}return[f,d,h]}var[Nf,$f,If]=Aa(1),[Of,Ff,Hf]=Aa(.001);$o(2,-53,
53,[1]);function ji(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Yi(e,t){return(n,o,s,r,a)=>{let c=t.find(b=>a>=
b[0])||t[t.length-1],f,d,h,y,v,_;return o.map(b=>{let k=e(b),C=k.getFullYear(),L=k.getMonth(),S=k.getDate(),A=k.getHours(),T=k.getMinutes(),G=k.getSeconds(),D=C!=
f&&c[2]||L!=d&&c[3]||S!=h&&c[4]||A!=y&&c[5]||T!=v&&c[6]||G!=_&&c[7]||c[1];return f=C,d=L,h=S,y=A,v=T,_=G,D(k)})}}function Vf(e,t){let n=Hl(t);return(o,s,r,a,c)=>s.
map(f=>n(e(f)))}function vl(e,t,n){return new Date(e,t,n)}function Ji(e,t){return t(e)}var Uf="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Qi(e,t){return(n,o,s,r)=>r==
null?Rl:t(e(o))}function Wf(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,t):null}function zf(e,t){return e.series[t].fill(
e,t)}var qf={show:!0,live:!0,isolate:!1,mount:uf,markers:{show:!0,width:2,stroke:Wf,fill:zf,dash:"solid"},idx:null,idxs:null,values:[]};function Kf(e,t){let n=e.
cursor.points,o=kt(),s=n.size(e,t);Me(o,Ao,s),Me(o,Lo,s);let r=s/-2;Me(o,"marginLeft",r),Me(o,"marginTop",r);let a=n.width(e,t,s);return a&&Me(o,"borderWidth",a),
o}function Bf(e,t){let n=e.series[t].points;return n._fill||n._stroke}function Gf(e,t){let n=e.series[t].points;return n._stroke||n._fill}function jf(e,t){return e.
series[t].points.size}var wl=[0,0];function Yf(e,t,n){return wl[0]=t,wl[1]=n,wl}function cs(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function bl(e,t,n,o=!0){
return s=>{(!o||s.target==t)&&n(s)}}var Jf={show:!0,x:!0,y:!0,lock:!1,move:Yf,points:{one:!1,show:Kf,size:jf,width:0,stroke:Gf,fill:Bf},bind:{mousedown:cs,mouseup:cs,
click:cs,dblclick:cs,mousemove:bl,mouseleave:bl,mouseenter:bl},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},
_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},La={
show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Ul=Ne({},La,{filter:ga}),Da=Ne({},Ul,{size:10}),Ra=Ne({},La,{show:!1}),Wl='12px system-ui, -apple-system, "Segoe UI",\
 Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Na="bold "+Wl,$a=1.5,Zi={
show:!0,scale:"x",stroke:Dl,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Na,side:2,grid:Ul,ticks:Da,border:Ra,font:Wl,lineGap:$a,rotate:0},
Qf="Value",Zf="Time",Xi={show:!0,scale:"x",auto:!1,sorted:1,min:ye,max:-ye,idxs:[]};function Xf(e,t,n,o,s){return t.map(r=>r==null?"":Ol(r))}function ep(e,t,n,o,s,r,a){
let c=[],f=fn.get(s)||0;n=a?n:ve(gs(n,s),f);for(let d=n;d<=o;d=ve(d+s,f))c.push(Object.is(d,-0)?0:d);return c}function Cl(e,t,n,o,s,r,a){let c=[],f=e.scales[e.axes[t].
scale].log,d=f==10?Yt:ma,h=mt(d(n));s=so(f,h),f==10&&(s=Pn[Dt(s,Pn)]);let y=n,v=s*f;f==10&&(v=Pn[Dt(v,Pn)]);do c.push(y),y=y+s,f==10&&!fn.has(y)&&(y=ve(y,fn.get(
s))),y>=v&&(s=y,v=s*f,f==10&&(v=Pn[Dt(v,Pn)]));while(y<=o);return c}function tp(e,t,n,o,s,r,a){let f=e.scales[e.axes[t].scale].asinh,d=o>f?Cl(e,t,st(f,n),o,s):[
f],h=o>=0&&n<=0?[0]:[];return(n<-f?Cl(e,t,st(f,-o),-n,s):[f]).reverse().map(v=>-v).concat(h,d)}var Ia=/./,np=/[12357]/,op=/[125]/,ea=/1/,El=(e,t,n,o)=>e.map((s,r)=>t==
4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function sp(e,t,n,o,s){let r=e.axes[n],a=r.scale,c=e.scales[a],f=e.valToPos,d=r._space,h=f(10,a),y=f(
9,a)-h>=d?Ia:f(7,a)-h>=d?np:f(5,a)-h>=d?op:ea;if(y==ea){let v=He(f(1,a)-h);if(v<d)return El(t.slice().reverse(),c.distr,y,xt(d/v)).reverse()}return El(t,c.distr,
y,1)}function lp(e,t,n,o,s){let r=e.axes[n],a=r.scale,c=r._space,f=e.valToPos,d=He(f(1,a)-f(2,a));return d<c?El(t.slice().reverse(),3,Ia,xt(c/d)).reverse():t}function rp(e,t,n,o){
return o==null?Rl:t==null?"":Ol(t)}var ta={show:!0,scale:"y",stroke:Dl,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Na,side:3,grid:Ul,ticks:Da,
border:Ra,font:Wl,lineGap:$a,rotate:0};function ip(e,t){let n=3+(e||1)*2;return ve(n*t,3)}function ap(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(
s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),c=He(a-r),f=e.series[t],d=c/(f.points.space*fe);return o[1]-o[0]<=d}var na={scale:null,auto:!0,sorted:0,min:ye,max:-ye},
Oa=(e,t,n,o,s)=>s,oa={show:!0,auto:!0,sorted:0,gaps:Oa,alpha:1,facets:[Ne({},na,{scale:"x"}),Ne({},na,{scale:"y"})]},sa={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Oa,alpha:1,points:{show:ap,filter:null},values:null,min:ye,max:-ye,idxs:[],path:null,clip:null};function up(e,t,n,o,s){return n/10}var Fa={time:!0,auto:!0,
distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},cp=Ne({},Fa,{time:!1,ori:1}),la={};function Ha(e,t){let n=la[e];return n||(n={key:e,plots:[],sub(o){n.plots.
push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,c,f,d){for(let h=0;h<n.plots.length;h++)n.plots[h]!=s&&n.plots[h].pub(o,s,r,a,c,f,d)}},e!=null&&(la[e]=
n)),n}var io=1,Pl=2;function Rn(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,c=e.bbox,f=r[0],d=o==2?r[1]:r[t],h=o==2?a[s.facets[0].scale]:
a[e.series[0].scale],y=o==2?a[s.facets[1].scale]:a[s.scale],v=c.left,_=c.top,b=c.width,k=c.height,C=e.valToPosH,L=e.valToPosV;return h.ori==0?n(s,f,d,h,y,C,L,v,
_,b,k,ws,uo,Ss,Ua,za):n(s,f,d,h,y,L,C,_,v,k,b,bs,co,Kl,Wa,qa)}function zl(e,t){let n=0,o=0,s=ae(e.bands,Fl);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==
t?n=a.dir:a.series[1]==t&&(a.dir==1?o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function fp(e,t,n,o,s){let r=e.mode,a=e.series[t],c=r==2?a.facets[1].scale:a.scale,
f=e.scales[c];return s==-1?f.min:s==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function Jt(e,t,n,o,s,r){return Rn(e,t,(a,c,f,d,h,y,v,_,b,k,C)=>{let L=a.pxRound,S=d.
dir*(d.ori==0?1:-1),A=d.ori==0?uo:co,T,G;S==1?(T=n,G=o):(T=o,G=n);let D=L(y(c[T],d,k,_)),j=L(v(f[T],h,C,b)),q=L(y(c[G],d,k,_)),Q=L(v(r==1?h.max:h.min,h,C,b)),z=new Path2D(
s);return A(z,q,Q),A(z,D,Q),A(z,D,j),z})}function vs(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let c=t==0?Ss:Kl,f=n;for(let y=0;y<e.length;y++){let v=e[y];
if(v[1]>v[0]){let _=v[0]-f;_>0&&c(a,f,o,_,o+r),f=v[1]}}let d=n+s-f,h=10;d>0&&c(a,f,o-h/2,d,o+r+h)}return a}function pp(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=
n:e.push([t,n])}function ql(e,t,n,o,s,r,a){let c=[],f=e.length;for(let d=s==1?n:o;d>=n&&d<=o;d+=s)if(t[d]===null){let y=d,v=d;if(s==1)for(;++d<=o&&t[d]===null;)
v=d;else for(;--d>=n&&t[d]===null;)v=d;let _=r(e[y]),b=v==y?_:r(e[v]),k=y-s;_=a<=0&&k>=0&&k<f?r(e[k]):_;let L=v+s;b=a>=0&&L>=0&&L<f?r(e[L]):b,b>=_&&c.push([_,b])}
return c}function ra(e){return e==0?_a:e==1?Fe:t=>En(t,e)}function Va(e){let t=e==0?ws:bs,n=e==0?(s,r,a,c,f,d)=>{s.arcTo(r,a,c,f,d)}:(s,r,a,c,f,d)=>{s.arcTo(a,r,
f,c,d)},o=e==0?(s,r,a,c,f)=>{s.rect(r,a,c,f)}:(s,r,a,c,f)=>{s.rect(a,r,f,c)};return(s,r,a,c,f,d=0,h=0)=>{d==0&&h==0?o(s,r,a,c,f):(d=Rt(d,c/2,f/2),h=Rt(h,c/2,f/2),
t(s,r+d,a),n(s,r+c,a,r+c,a+f,d),n(s,r+c,a+f,r,a+f,h),n(s,r,a+f,r,a,h),n(s,r,a,r+c,a,d),s.closePath())}}var ws=(e,t,n)=>{e.moveTo(t,n)},bs=(e,t,n)=>{e.moveTo(n,t)},
uo=(e,t,n)=>{e.lineTo(t,n)},co=(e,t,n)=>{e.lineTo(n,t)},Ss=Va(0),Kl=Va(1),Ua=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Wa=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},za=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(t,n,o,s,r,a)},qa=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(n,t,s,o,a,r)};function Ka(e){return(t,n,o,s,r)=>Rn(t,n,(a,c,f,d,h,y,v,_,b,k,C)=>{let{pxRound:L,
points:S}=a,A,T;d.ori==0?(A=ws,T=Ua):(A=bs,T=Wa);let G=ve(S.width*fe,3),D=(S.size-S.width)/2*fe,j=ve(D*2,3),q=new Path2D,Q=new Path2D,{left:z,top:P,width:K,height:N}=t.
bbox;Ss(Q,z-j,P-j,K+j*2,N+j*2);let R=F=>{if(f[F]!=null){let J=L(y(c[F],d,k,_)),V=L(v(f[F],h,C,b));A(q,J+D,V),T(q,J,V,D,0,fs*2)}};if(r)r.forEach(R);else for(let F=o;F<=
s;F++)R(F);return{stroke:G>0?q:null,fill:q,clip:Q,flags:io|Pl}})}function Ba(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&e(t,n,s),e(t,n,a))}}
var dp=Ba(uo),mp=Ba(co);function Ga(e){let t=ae(e?.alignGaps,0);return(n,o,s,r)=>Rn(n,o,(a,c,f,d,h,y,v,_,b,k,C)=>{[s,r]=hs(f,s,r);let L=a.pxRound,S=N=>L(y(N,d,k,
_)),A=N=>L(v(N,h,C,b)),T,G;d.ori==0?(T=uo,G=dp):(T=co,G=mp);let D=d.dir*(d.ori==0?1:-1),j={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},q=j.
stroke,Q=!1;if(r-s>=k*4){let N=U=>n.posToVal(U,d.key,!0),R=null,F=null,J,V,$e,we=S(c[D==1?s:r]),re=S(c[s]),he=S(c[r]),X=N(D==1?re+1:he-1);for(let U=D==1?s:r;U>=
s&&U<=r;U+=D){let Ie=c[U],Ce=(D==1?Ie<X:Ie>X)?we:S(Ie),pe=f[U];Ce==we?pe!=null?(V=pe,R==null?(T(q,Ce,A(V)),J=R=F=V):V<R?R=V:V>F&&(F=V)):pe===null&&(Q=!0):(R!=null&&
G(q,we,A(R),A(F),A(J),A(V)),pe!=null?(V=pe,T(q,Ce,A(V)),R=F=J=V):(R=F=null,pe===null&&(Q=!0)),we=Ce,X=N(we+D))}R!=null&&R!=F&&$e!=we&&G(q,we,A(R),A(F),A(J),A(V))}else
for(let N=D==1?s:r;N>=s&&N<=r;N+=D){let R=f[N];R===null?Q=!0:R!=null&&T(q,S(c[N]),A(R))}let[P,K]=zl(n,o);if(a.fill!=null||P!=0){let N=j.fill=new Path2D(q),R=a.fillTo(
n,o,a.min,a.max,P),F=A(R),J=S(c[s]),V=S(c[r]);D==-1&&([V,J]=[J,V]),T(N,V,F),T(N,J,F)}if(!a.spanGaps){let N=[];Q&&N.push(...ql(c,f,s,r,D,S,t)),j.gaps=N=a.gaps(n,
o,s,r,N),j.clip=vs(N,d.ori,_,b,k,C)}return K!=0&&(j.band=K==2?[Jt(n,o,s,r,q,-1),Jt(n,o,s,r,q,1)]:Jt(n,o,s,r,q,K)),j})}function hp(e){let t=ae(e.align,1),n=ae(e.
ascDesc,!1),o=ae(e.alignGaps,0),s=ae(e.extend,!1);return(r,a,c,f)=>Rn(r,a,(d,h,y,v,_,b,k,C,L,S,A)=>{[c,f]=hs(y,c,f);let T=d.pxRound,{left:G,width:D}=r.bbox,j=re=>T(
b(re,v,S,C)),q=re=>T(k(re,_,A,L)),Q=v.ori==0?uo:co,z={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},P=z.stroke,K=v.dir*(v.ori==0?1:-1),N=q(
y[K==1?c:f]),R=j(h[K==1?c:f]),F=R,J=R;s&&t==-1&&(J=G,Q(P,J,N)),Q(P,R,N);for(let re=K==1?c:f;re>=c&&re<=f;re+=K){let he=y[re];if(he==null)continue;let X=j(h[re]),
U=q(he);t==1?Q(P,X,N):Q(P,F,U),Q(P,X,U),N=U,F=X}let V=F;s&&t==1&&(V=G+D,Q(P,V,N));let[$e,we]=zl(r,a);if(d.fill!=null||$e!=0){let re=z.fill=new Path2D(P),he=d.fillTo(
r,a,d.min,d.max,$e),X=q(he);Q(re,V,X),Q(re,J,X)}if(!d.spanGaps){let re=[];re.push(...ql(h,y,c,f,K,j,o));let he=d.width*fe/2,X=n||t==1?he:-he,U=n||t==-1?-he:he;re.
forEach(Ie=>{Ie[0]+=X,Ie[1]+=U}),z.gaps=re=d.gaps(r,a,c,f,re),z.clip=vs(re,v.ori,C,L,S,A)}return we!=0&&(z.band=we==2?[Jt(r,a,c,f,P,-1),Jt(r,a,c,f,P,1)]:Jt(r,a,
c,f,P,we)),z})}function ia(e,t,n,o,s,r,a=ye){if(e.length>1){let c=null;for(let f=0,d=1/0;f<e.length;f++)if(t[f]!==void 0){if(c!=null){let h=He(e[f]-e[c]);h<d&&(d=
h,a=He(n(e[f],o,s,r)-n(e[c],o,s,r)))}c=f}}return a}function _p(e){e=e||No;let t=ae(e.size,[.6,ye,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s==
"number"?[s,0]:s;let r=ne(s),a=1-t[0],c=ae(t[1],ye),f=ae(t[2],1),d=ae(e.disp,No),h=ae(e.each,_=>{}),{fill:y,stroke:v}=d;return(_,b,k,C)=>Rn(_,b,(L,S,A,T,G,D,j,q,Q,z,P)=>{
let K=L.pxRound,N=n,R=o*fe,F=c*fe,J=f*fe,V,$e;T.ori==0?[V,$e]=r(_,b):[$e,V]=r(_,b);let we=T.dir*(T.ori==0?1:-1),re=T.ori==0?Ss:Kl,he=T.ori==0?h:(O,be,Oe,On,mn,$t,hn)=>{
h(O,be,Oe,mn,On,hn,$t)},X=ae(_.bands,Fl).find(O=>O.series[0]==b),U=X!=null?X.dir:0,Ie=L.fillTo(_,b,L.min,L.max,U),Xe=K(j(Ie,G,P,Q)),Ce,pe,Tt,at=z,Pe=K(L.width*fe),
Nt=!1,Kt=null,_t=null,Qt=null,Nn=null;y!=null&&(Pe==0||v!=null)&&(Nt=!0,Kt=y.values(_,b,k,C),_t=new Map,new Set(Kt).forEach(O=>{O!=null&&_t.set(O,new Path2D)}),
Pe>0&&(Qt=v.values(_,b,k,C),Nn=new Map,new Set(Qt).forEach(O=>{O!=null&&Nn.set(O,new Path2D)})));let{x0:$n,size:po}=d;if($n!=null&&po!=null){N=1,S=$n.values(_,b,
k,C),$n.unit==2&&(S=S.map(Oe=>_.posToVal(q+Oe*z,T.key,!0)));let O=po.values(_,b,k,C);po.unit==2?pe=O[0]*z:pe=D(O[0],T,z,q)-D(0,T,z,q),at=ia(S,A,D,T,z,q,at),Tt=at-
pe+R}else at=ia(S,A,D,T,z,q,at),Tt=at*a+R,pe=at-Tt;Tt<1&&(Tt=0),Pe>=pe/2&&(Pe=0),Tt<5&&(K=_a);let Oo=Tt>0,pn=at-Tt-(Oo?Pe:0);pe=K(Ml(pn,J,F)),Ce=(N==0?pe/2:N==we?
0:pe)-N*we*((N==0?R/2:0)+(Oo?Pe/2:0));let et={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},In=Nt?null:new Path2D,Bt=null;if(X!=null)Bt=_.data[X.
series[1]];else{let{y0:O,y1:be}=d;O!=null&&be!=null&&(A=be.values(_,b,k,C),Bt=O.values(_,b,k,C))}let dn=V*pe,Z=$e*pe;for(let O=we==1?k:C;O>=k&&O<=C;O+=we){let be=A[O];
if(be==null)continue;if(Bt!=null){let lt=Bt[O]??0;if(be-lt==0)continue;Xe=j(lt,G,P,Q)}let Oe=T.distr!=2||d!=null?S[O]:O,On=D(Oe,T,z,q),mn=j(ae(be,Ie),G,P,Q),$t=K(
On-Ce),hn=K(st(mn,Xe)),ut=K(Rt(mn,Xe)),gt=hn-ut;if(be!=null){let lt=be<0?Z:dn,Mt=be<0?dn:Z;Nt?(Pe>0&&Qt[O]!=null&&re(Nn.get(Qt[O]),$t,ut+mt(Pe/2),pe,st(0,gt-Pe),
lt,Mt),Kt[O]!=null&&re(_t.get(Kt[O]),$t,ut+mt(Pe/2),pe,st(0,gt-Pe),lt,Mt)):re(In,$t,ut+mt(Pe/2),pe,st(0,gt-Pe),lt,Mt),he(_,b,O,$t-Pe/2,ut,pe+Pe,gt)}}return Pe>0?
et.stroke=Nt?Nn:In:Nt||(et._fill=L.width==0?L._fill:L._stroke??L._fill,et.width=0),et.fill=Nt?_t:In,et})}function gp(e,t){let n=ae(t?.alignGaps,0);return(o,s,r,a)=>Rn(
o,s,(c,f,d,h,y,v,_,b,k,C,L)=>{[r,a]=hs(d,r,a);let S=c.pxRound,A=V=>S(v(V,h,C,b)),T=V=>S(_(V,y,L,k)),G,D,j;h.ori==0?(G=ws,j=uo,D=za):(G=bs,j=co,D=qa);let q=h.dir*
(h.ori==0?1:-1),Q=A(f[q==1?r:a]),z=Q,P=[],K=[];for(let V=q==1?r:a;V>=r&&V<=a;V+=q)if(d[V]!=null){let we=f[V],re=A(we);P.push(z=re),K.push(T(d[V]))}let N={stroke:e(
P,K,G,j,D,S),fill:null,clip:null,band:null,gaps:null,flags:io},R=N.stroke,[F,J]=zl(o,s);if(c.fill!=null||F!=0){let V=N.fill=new Path2D(R),$e=c.fillTo(o,s,c.min,
c.max,F),we=T($e);j(V,z,we),j(V,Q,we)}if(!c.spanGaps){let V=[];V.push(...ql(f,d,r,a,q,A,n)),N.gaps=V=c.gaps(o,s,r,a,V),N.clip=vs(V,h.ori,b,k,C,L)}return J!=0&&(N.
band=J==2?[Jt(o,s,r,a,R,-1),Jt(o,s,r,a,R,1)]:Jt(o,s,r,a,R,J)),N})}function yp(e){return gp(vp,e)}function vp(e,t,n,o,s,r){let a=e.length;if(a<2)return null;let c=new Path2D;
if(n(c,e[0],t[0]),a==2)o(c,e[1],t[1]);else{let f=Array(a),d=Array(a-1),h=Array(a-1),y=Array(a-1);for(let v=0;v<a-1;v++)h[v]=t[v+1]-t[v],y[v]=e[v+1]-e[v],d[v]=h[v]/
y[v];f[0]=d[0];for(let v=1;v<a-1;v++)d[v]===0||d[v-1]===0||d[v-1]>0!=d[v]>0?f[v]=0:(f[v]=3*(y[v-1]+y[v])/((2*y[v]+y[v-1])/d[v-1]+(y[v]+2*y[v-1])/d[v]),isFinite(
f[v])||(f[v]=0));f[a-1]=d[a-2];for(let v=0;v<a-1;v++)s(c,e[v]+y[v]/3,t[v]+f[v]*y[v]/3,e[v+1]-y[v]/3,t[v+1]-f[v+1]*y[v]/3,e[v+1],t[v+1])}return c}var Al=new Set;
function aa(){for(let e of Al)e.syncRect(!0)}ao&&(Ln(Zc,oo,aa),Ln(Xc,oo,aa,!0),Ln(ps,oo,()=>{Ye.pxRatio=fe}));var wp=Ga(),bp=Ka();function ua(e,t,n,o){return(o?
[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>Ll(r,a,t,n))}function Sp(e,t){return e.map((n,o)=>o==0?{}:Ne({},t,n))}function Ll(e,t,n,o){
return Ne({},t==0?n:o,e)}function ja(e,t,n){return t==null?lo:[t,n]}var kp=ja;function xp(e,t,n){return t==null?lo:ds(t,n,Il,!0)}function Ya(e,t,n,o){return t==
null?lo:_s(t,n,e.scales[o].log,!1)}var Tp=Ya;function Ja(e,t,n,o){return t==null?lo:$l(t,n,e.scales[o].log,!1)}var Mp=Ja;function Cp(e,t,n,o,s){let r=st(Ui(e),Ui(
t)),a=t-e,c=Dt(s/o*a,n);do{let f=n[c],d=o*f/a;if(d>=s&&r+(f<5?fn.get(f):0)<=17)return[f,d]}while(++c<n.length);return[0,0]}function ca(e){let t,n;return e=e.replace(
/(\d+)px/,(o,s)=>(t=Fe((n=+s)*fe))+"px"),[e,t,n]}function Ep(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=ve(t[2]*fe,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),
t[1]=n})}function Ye(e,t,n){let o={mode:ae(e.mode,1)},s=o.mode;function r(l,u,p,m){let g=u.valToPct(l);return m+p*(u.dir==-1?1-g:g)}function a(l,u,p,m){let g=u.
valToPct(l);return m+p*(u.dir==-1?g:1-g)}function c(l,u,p,m){return u.ori==0?r(l,u,p,m):a(l,u,p,m)}o.valToPosH=r,o.valToPosV=a;let f=!1;o.status=0;let d=o.root=
kt(Nc);if(e.id!=null&&(d.id=e.id),dt(d,e.class),e.title){let l=kt(Oc,d);l.textContent=e.title}let h=Lt("canvas"),y=o.ctx=h.getContext("2d"),v=kt(Fc,d);Ln("click",
v,l=>{l.target===b&&(Se!=jn||Ee!=Yn)&&je.click(o,l)},!0);let _=o.under=kt(Hc,v);v.appendChild(h);let b=o.over=kt(Vc,v);e=ro(e);let k=+ae(e.pxAlign,1),C=ra(k);(e.
plugins||[]).forEach(l=>{l.opts&&(e=l.opts(o,e)||e)});let L=e.ms||.001,S=o.series=s==1?ua(e.series||[],Xi,sa,!1):Sp(e.series||[null],oa),A=o.axes=ua(e.axes||[],
Zi,ta,!0),T=o.scales={},G=o.bands=e.bands||[];G.forEach(l=>{l.fill=ne(l.fill||null),l.dir=ae(l.dir,-1)});let D=s==2?S[1].facets[0].scale:S[0].scale,j={axes:Du,series:Cu},
q=(e.drawOrder||["axes","series"]).map(l=>j[l]);function Q(l){let u=l.distr==3?p=>Yt(p>0?p:l.clamp(o,p,l.min,l.max,l.key)):l.distr==4?p=>yl(p,l.asinh):l.distr==
100?p=>l.fwd(p):p=>p;return p=>{let m=u(p),{_min:g,_max:w}=l,x=w-g;return(m-g)/x}}function z(l){let u=T[l];if(u==null){let p=(e.scales||No)[l]||No;if(p.from!=null){
z(p.from);let m=Ne({},T[p.from],p,{key:l});m.valToPct=Q(m),T[l]=m}else{u=T[l]=Ne({},l==D?Fa:cp,p),u.key=l;let m=u.time,g=u.range,w=cn(g);if((l!=D||s==2&&!m)&&(w&&
(g[0]==null||g[1]==null)&&(g={min:g[0]==null?Fi:{mode:1,hard:g[0],soft:g[0]},max:g[1]==null?Fi:{mode:1,hard:g[1],soft:g[1]}},w=!1),!w&&ys(g))){let x=g;g=(M,E,$)=>E==
null?lo:ds(E,$,x)}u.range=ne(g||(m?kp:l==D?u.distr==3?Tp:u.distr==4?Mp:ja:u.distr==3?Ya:u.distr==4?Ja:xp)),u.auto=ne(w?!1:u.auto),u.clamp=ne(u.clamp||up),u._min=
u._max=null,u.valToPct=Q(u)}}}z("x"),z("y"),s==1&&S.forEach(l=>{z(l.scale)}),A.forEach(l=>{z(l.scale)});for(let l in e.scales)z(l);let P=T[D],K=P.distr,N,R;P.ori==
0?(dt(d,$c),N=r,R=a):(dt(d,Ic),N=a,R=r);let F={};for(let l in T){let u=T[l];(u.min!=null||u.max!=null)&&(F[l]={min:u.min,max:u.max},u.min=u.max=null)}let J=e.tzDate||
(l=>new Date(Fe(l/L))),V=e.fmtDate||Hl,$e=L==1?If(J):Hf(J),we=Yi(J,ji(L==1?$f:Ff,V)),re=Qi(J,Ji(Uf,V)),he=[],X=o.legend=Ne({},qf,e.legend),U=o.cursor=Ne({},Jf,{
drag:{y:s==2}},e.cursor),Ie=X.show,Xe=U.show,Ce=X.markers;X.idxs=he,Ce.width=ne(Ce.width),Ce.dash=ne(Ce.dash),Ce.stroke=ne(Ce.stroke),Ce.fill=ne(Ce.fill);let pe,
Tt,at,Pe=[],Nt=[],Kt,_t=!1,Qt={};if(X.live){let l=S[1]?S[1].values:null;_t=l!=null,Kt=_t?l(o,1,0):{_:0};for(let u in Kt)Qt[u]=Rl}if(Ie)if(pe=Lt("table",Bc,d),at=
Lt("tbody",null,pe),X.mount(o,pe),_t){Tt=Lt("thead",null,pe,at);let l=Lt("tr",null,Tt);Lt("th",null,l);for(var Nn in Kt)Lt("th",Ti,l).textContent=Nn}else dt(pe,
jc),X.live&&dt(pe,Gc);let $n={show:!0},po={show:!1};function Oo(l,u){if(u==0&&(_t||!X.live||s==2))return lo;let p=[],m=Lt("tr",Yc,at,at.childNodes[u]);dt(m,l.class),
l.show||dt(m,An);let g=Lt("th",null,m);if(Ce.show){let M=kt(Jc,g);if(u>0){let E=Ce.width(o,u);E&&(M.style.border=E+"px "+Ce.dash(o,u)+" "+Ce.stroke(o,u)),M.style.
background=Ce.fill(o,u)}}let w=kt(Ti,g);l.label instanceof HTMLElement?w.appendChild(l.label):w.textContent=l.label,u>0&&(Ce.show||(w.style.color=l.width>0?Ce.stroke(
o,u):Ce.fill(o,u)),et("click",g,M=>{if(U._lock)return;gn(M);let E=S.indexOf(l);if((M.ctrlKey||M.metaKey)!=X.isolate){let $=S.some((I,H)=>H>0&&H!=E&&I.show);S.forEach(
(I,H)=>{H>0&&Ot(H,$?H==E?$n:po:$n,!0,Re.setSeries)})}else Ot(E,{show:!l.show},!0,Re.setSeries)},!1),Hn&&et(Pi,g,M=>{U._lock||(gn(M),Ot(S.indexOf(l),Qn,!0,Re.setSeries))},
!1));for(var x in Kt){let M=Lt("td",Qc,m);M.textContent="--",p.push(M)}return[m,p]}let pn=new Map;function et(l,u,p,m=!0){let g=pn.get(u)||{},w=U.bind[l](o,u,p,
m);w&&(Ln(l,u,g[l]=w),pn.set(u,g))}function In(l,u,p){let m=pn.get(u)||{};for(let g in m)(l==null||g==l)&&(Tl(g,u,m[g]),delete m[g]);l==null&&pn.delete(u)}let Bt=0,
dn=0,Z=0,O=0,be=0,Oe=0,On=be,mn=Oe,$t=Z,hn=O,ut=0,gt=0,lt=0,Mt=0;o.bbox={};let xs=!1,Fo=!1,Fn=!1,_n=!1,Ho=!1,yt=!1;function Ts(l,u,p){(p||l!=o.width||u!=o.height)&&
Zl(l,u),qn(!1),Fn=!0,Fo=!0,Kn()}function Zl(l,u){o.width=Bt=Z=l,o.height=dn=O=u,be=Oe=0,wu(),bu();let p=o.bbox;ut=p.left=En(be*fe,.5),gt=p.top=En(Oe*fe,.5),lt=p.
width=En(Z*fe,.5),Mt=p.height=En(O*fe,.5)}let gu=3;function yu(){let l=!1,u=0;for(;!l;){u++;let p=Au(u),m=Lu(u);l=u==gu||p&&m,l||(Zl(o.width,o.height),Fo=!0)}}function vu({
width:l,height:u}){Ts(l,u)}o.setSize=vu;function wu(){let l=!1,u=!1,p=!1,m=!1;A.forEach((g,w)=>{if(g.show&&g._show){let{side:x,_size:M}=g,E=x%2,$=g.label!=null?
g.labelSize:0,I=M+$;I>0&&(E?(Z-=I,x==3?(be+=I,m=!0):p=!0):(O-=I,x==0?(Oe+=I,l=!0):u=!0))}}),yn[0]=l,yn[1]=p,yn[2]=u,yn[3]=m,Z-=Zt[1]+Zt[3],be+=Zt[3],O-=Zt[2]+Zt[0],
Oe+=Zt[0]}function bu(){let l=be+Z,u=Oe+O,p=be,m=Oe;function g(w,x){switch(w){case 1:return l+=x,l-x;case 2:return u+=x,u-x;case 3:return p-=x,p+x;case 0:return m-=
x,m+x}}A.forEach((w,x)=>{if(w.show&&w._show){let M=w.side;w._pos=g(M,w._size),w.label!=null&&(w._lpos=g(M,w.labelSize))}})}if(U.dataIdx==null){let l=U.hover,u=l.
skip=new Set(l.skip??[]);u.add(void 0);let p=l.prox=ne(l.prox),m=l.bias??=0;U.dataIdx=(g,w,x,M)=>{if(w==0)return x;let E=x,$=p(g,w,x,M)??ye,I=$>=0&&$<ye,H=P.ori==
0?Z:O,Y=U.left,ue=t[0],ie=t[w];if(u.has(ie[x])){E=null;let te=null,B=null,W;if(m==0||m==-1)for(W=x;te==null&&W-- >0;)u.has(ie[W])||(te=W);if(m==0||m==1)for(W=x;B==
null&&W++<ie.length;)u.has(ie[W])||(B=W);if(te!=null||B!=null)if(I){let xe=te==null?-1/0:N(ue[te],P,H,0),Ae=B==null?1/0:N(ue[B],P,H,0),Ke=Y-xe,_e=Ae-Y;Ke<=_e?Ke<=
$&&(E=te):_e<=$&&(E=B)}else E=B==null?te:te==null?B:x-te<=B-x?te:B}else I&&He(Y-N(ue[x],P,H,0))>$&&(E=null);return E}}let gn=l=>{U.event=l};U.idxs=he,U._lock=!1;
let Je=U.points;Je.show=ne(Je.show),Je.size=ne(Je.size),Je.stroke=ne(Je.stroke),Je.width=ne(Je.width),Je.fill=ne(Je.fill);let It=o.focus=Ne({},e.focus||{alpha:.3},
U.focus),Hn=It.prox>=0,Vn=Hn&&Je.one,vt=[],Un=[],Wn=[];function Xl(l,u){let p=Je.show(o,u);if(p instanceof HTMLElement)return dt(p,Kc),dt(p,l.class),zt(p,-10,-10,
Z,O),b.insertBefore(p,vt[u]),p}function er(l,u){if(s==1||u>0){let p=s==1&&T[l.scale].time,m=l.value;l.value=p?qi(m)?Qi(J,Ji(m,V)):m||re:m||rp,l.label=l.label||(p?
Zf:Qf)}if(Vn||u>0){l.width=l.width==null?1:l.width,l.paths=l.paths||wp||cf,l.fillTo=ne(l.fillTo||fp),l.pxAlign=+ae(l.pxAlign,k),l.pxRound=ra(l.pxAlign),l.stroke=
ne(l.stroke||null),l.fill=ne(l.fill||null),l._stroke=l._fill=l._paths=l._focus=null;let p=ip(st(1,l.width),1),m=l.points=Ne({},{size:p,width:st(1,p*.2),stroke:l.
stroke,space:p*2,paths:bp,_stroke:null,_fill:null},l.points);m.show=ne(m.show),m.filter=ne(m.filter),m.fill=ne(m.fill),m.stroke=ne(m.stroke),m.paths=ne(m.paths),
m.pxAlign=l.pxAlign}if(Ie){let p=Oo(l,u);Pe.splice(u,0,p[0]),Nt.splice(u,0,p[1]),X.values.push(null)}if(Xe){he.splice(u,0,null);let p=null;Vn?u==0&&(p=Xl(l,u)):
u>0&&(p=Xl(l,u)),vt.splice(u,0,p),Un.splice(u,0,0),Wn.splice(u,0,0)}qe("addSeries",u)}function Su(l,u){u=u??S.length,l=s==1?Ll(l,u,Xi,sa):Ll(l,u,{},oa),S.splice(
u,0,l),er(S[u],u)}o.addSeries=Su;function ku(l){if(S.splice(l,1),Ie){X.values.splice(l,1),Nt.splice(l,1);let u=Pe.splice(l,1)[0];In(null,u.firstChild),u.remove()}
Xe&&(he.splice(l,1),vt.splice(l,1)[0].remove(),Un.splice(l,1),Wn.splice(l,1)),qe("delSeries",l)}o.delSeries=ku;let yn=[!1,!1,!1,!1];function xu(l,u){if(l._show=
l.show,l.show){let p=l.side%2,m=T[l.scale];m==null&&(l.scale=p?S[1].scale:D,m=T[l.scale]);let g=m.time;l.size=ne(l.size),l.space=ne(l.space),l.rotate=ne(l.rotate),
cn(l.incrs)&&l.incrs.forEach(x=>{!fn.has(x)&&fn.set(x,va(x))}),l.incrs=ne(l.incrs||(m.distr==2?Df:g?L==1?Nf:Of:Pn)),l.splits=ne(l.splits||(g&&m.distr==1?$e:m.distr==
3?Cl:m.distr==4?tp:ep)),l.stroke=ne(l.stroke),l.grid.stroke=ne(l.grid.stroke),l.ticks.stroke=ne(l.ticks.stroke),l.border.stroke=ne(l.border.stroke);let w=l.values;
l.values=cn(w)&&!cn(w[0])?ne(w):g?cn(w)?Yi(J,ji(w,V)):qi(w)?Vf(J,w):w||we:w||Xf,l.filter=ne(l.filter||(m.distr>=3&&m.log==10?sp:m.distr==3&&m.log==2?lp:ga)),l.font=
ca(l.font),l.labelFont=ca(l.labelFont),l._size=l.size(o,null,u,0),l._space=l._rotate=l._incrs=l._found=l._splits=l._values=null,l._size>0&&(yn[u]=!0,l._el=kt(Uc,
v))}}function mo(l,u,p,m){let[g,w,x,M]=p,E=u%2,$=0;return E==0&&(M||w)&&($=u==0&&!g||u==2&&!x?Fe(Zi.size/3):0),E==1&&(g||x)&&($=u==1&&!w||u==3&&!M?Fe(ta.size/2):
0),$}let tr=o.padding=(e.padding||[mo,mo,mo,mo]).map(l=>ne(ae(l,mo))),Zt=o._padding=tr.map((l,u)=>l(o,u,yn,0)),Ge,Ve=null,Ue=null,Vo=s==1?S[0].idxs:null,Ct=null,
ho=!1;function nr(l,u){if(t=l??[],o.data=o._data=t,s==2){Ge=0;for(let p=1;p<S.length;p++)Ge+=t[p][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),Ct=t[0],Ge=
Ct.length;let p=t;if(K==2){p=t.slice();let m=p[0]=Array(Ge);for(let g=0;g<Ge;g++)m[g]=g}o._data=t=p}if(qn(!0),qe("setData"),K==2&&(Fn=!0),u!==!1){let p=P;p.auto(
o,ho)?Ms():en(D,p.min,p.max),_n=_n||U.left>=0,yt=!0,Kn()}}o.setData=nr;function Ms(){ho=!0;let l,u;s==1&&(Ge>0?(Ve=Vo[0]=0,Ue=Vo[1]=Ge-1,l=t[0][Ve],u=t[0][Ue],K==
2?(l=Ve,u=Ue):l==u&&(K==3?[l,u]=_s(l,l,P.log,!1):K==4?[l,u]=$l(l,l,P.log,!1):P.time?u=l+Fe(86400/L):[l,u]=ds(l,u,Il,!0))):(Ve=Vo[0]=l=null,Ue=Vo[1]=u=null)),en(
D,l,u)}let Uo,zn,Cs,Es,Ps,As,Ls,Ds,Rs,rt;function or(l,u,p,m,g,w){l??=Ci,p??=Fl,m??="butt",g??=Ci,w??="round",l!=Uo&&(y.strokeStyle=Uo=l),g!=zn&&(y.fillStyle=zn=
g),u!=Cs&&(y.lineWidth=Cs=u),w!=Ps&&(y.lineJoin=Ps=w),m!=As&&(y.lineCap=As=m),p!=Es&&y.setLineDash(Es=p)}function sr(l,u,p,m){u!=zn&&(y.fillStyle=zn=u),l!=Ls&&(y.
font=Ls=l),p!=Ds&&(y.textAlign=Ds=p),m!=Rs&&(y.textBaseline=Rs=m)}function Ns(l,u,p,m,g=0){if(m.length>0&&l.auto(o,ho)&&(u==null||u.min==null)){let w=ae(Ve,0),x=ae(
Ue,m.length-1),M=p.min==null?of(m,w,x,g,l.distr==3):[p.min,p.max];l.min=Rt(l.min,p.min=M[0]),l.max=st(l.max,p.max=M[1])}}let lr={min:null,max:null};function Tu(){
for(let m in T){let g=T[m];F[m]==null&&(g.min==null||F[D]!=null&&g.auto(o,ho))&&(F[m]=lr)}for(let m in T){let g=T[m];F[m]==null&&g.from!=null&&F[g.from]!=null&&
(F[m]=lr)}F[D]!=null&&qn(!0);let l={};for(let m in F){let g=F[m];if(g!=null){let w=l[m]=ro(T[m],df);if(g.min!=null)Ne(w,g);else if(m!=D||s==2)if(Ge==0&&w.from==
null){let x=w.range(o,null,null,m);w.min=x[0],w.max=x[1]}else w.min=ye,w.max=-ye}}if(Ge>0){S.forEach((m,g)=>{if(s==1){let w=m.scale,x=F[w];if(x==null)return;let M=l[w];
if(g==0){let E=M.range(o,M.min,M.max,w);M.min=E[0],M.max=E[1],Ve=Dt(M.min,t[0]),Ue=Dt(M.max,t[0]),Ue-Ve>1&&(t[0][Ve]<M.min&&Ve++,t[0][Ue]>M.max&&Ue--),m.min=Ct[Ve],
m.max=Ct[Ue]}else m.show&&m.auto&&Ns(M,x,m,t[g],m.sorted);m.idxs[0]=Ve,m.idxs[1]=Ue}else if(g>0&&m.show&&m.auto){let[w,x]=m.facets,M=w.scale,E=x.scale,[$,I]=t[g],
H=l[M],Y=l[E];H!=null&&Ns(H,F[M],w,$,w.sorted),Y!=null&&Ns(Y,F[E],x,I,x.sorted),m.min=x.min,m.max=x.max}});for(let m in l){let g=l[m],w=F[m];if(g.from==null&&(w==
null||w.min==null)){let x=g.range(o,g.min==ye?null:g.min,g.max==-ye?null:g.max,m);g.min=x[0],g.max=x[1]}}}for(let m in l){let g=l[m];if(g.from!=null){let w=l[g.
from];if(w.min==null)g.min=g.max=null;else{let x=g.range(o,w.min,w.max,m);g.min=x[0],g.max=x[1]}}}let u={},p=!1;for(let m in l){let g=l[m],w=T[m];if(w.min!=g.min||
w.max!=g.max){w.min=g.min,w.max=g.max;let x=w.distr;w._min=x==3?Yt(w.min):x==4?yl(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?Yt(w.max):x==4?yl(w.max,w.
asinh):x==100?w.fwd(w.max):w.max,u[m]=p=!0}}if(p){S.forEach((m,g)=>{s==2?g>0&&u.y&&(m._paths=null):u[m.scale]&&(m._paths=null)});for(let m in u)Fn=!0,qe("setSca\
le",m);Xe&&U.left>=0&&(_n=yt=!0)}for(let m in F)F[m]=null}function Mu(l){let u=Ml(Ve-1,0,Ge-1),p=Ml(Ue+1,0,Ge-1);for(;l[u]==null&&u>0;)u--;for(;l[p]==null&&p<Ge-
1;)p++;return[u,p]}function Cu(){if(Ge>0){let l=S.some(u=>u._focus)&&rt!=It.alpha;l&&(y.globalAlpha=rt=It.alpha),S.forEach((u,p)=>{if(p>0&&u.show&&(rr(p,!1),rr(
p,!0),u._paths==null)){let m=rt;rt!=u.alpha&&(y.globalAlpha=rt=u.alpha);let g=s==2?[0,t[p][0].length-1]:Mu(t[p]);u._paths=u.paths(o,p,g[0],g[1]),rt!=m&&(y.globalAlpha=
rt=m)}}),S.forEach((u,p)=>{if(p>0&&u.show){let m=rt;rt!=u.alpha&&(y.globalAlpha=rt=u.alpha),u._paths!=null&&ir(p,!1);{let g=u._paths!=null?u._paths.gaps:null,w=u.
points.show(o,p,Ve,Ue,g),x=u.points.filter(o,p,w,g);(w||x)&&(u.points._paths=u.points.paths(o,p,Ve,Ue,x),ir(p,!0))}rt!=m&&(y.globalAlpha=rt=m),qe("drawSeries",p)}}),
l&&(y.globalAlpha=rt=1)}}function rr(l,u){let p=u?S[l].points:S[l];p._stroke=p.stroke(o,l),p._fill=p.fill(o,l)}function ir(l,u){let p=u?S[l].points:S[l],{stroke:m,
fill:g,clip:w,flags:x,_stroke:M=p._stroke,_fill:E=p._fill,_width:$=p.width}=p._paths;$=ve($*fe,3);let I=null,H=$%2/2;u&&E==null&&(E=$>0?"#fff":M);let Y=p.pxAlign==
1&&H>0;if(Y&&y.translate(H,H),!u){let ue=ut-$/2,ie=gt-$/2,te=lt+$,B=Mt+$;I=new Path2D,I.rect(ue,ie,te,B)}u?$s(M,$,p.dash,p.cap,E,m,g,x,w):Eu(l,M,$,p.dash,p.cap,
E,m,g,x,I,w),Y&&y.translate(-H,-H)}function Eu(l,u,p,m,g,w,x,M,E,$,I){let H=!1;E!=0&&G.forEach((Y,ue)=>{if(Y.series[0]==l){let ie=S[Y.series[1]],te=t[Y.series[1]],
B=(ie._paths||No).band;cn(B)&&(B=Y.dir==1?B[0]:B[1]);let W,xe=null;ie.show&&B&&lf(te,Ve,Ue)?(xe=Y.fill(o,ue)||w,W=ie._paths.clip):B=null,$s(u,p,m,g,xe,x,M,E,$,I,
W,B),H=!0}}),H||$s(u,p,m,g,w,x,M,E,$,I)}let ar=io|Pl;function $s(l,u,p,m,g,w,x,M,E,$,I,H){or(l,u,p,m,g),(E||$||H)&&(y.save(),E&&y.clip(E),$&&y.clip($)),H?(M&ar)==
ar?(y.clip(H),I&&y.clip(I),zo(g,x),Wo(l,w,u)):M&Pl?(zo(g,x),y.clip(H),Wo(l,w,u)):M&io&&(y.save(),y.clip(H),I&&y.clip(I),zo(g,x),y.restore(),Wo(l,w,u)):(zo(g,x),
Wo(l,w,u)),(E||$||H)&&y.restore()}function Wo(l,u,p){p>0&&(u instanceof Map?u.forEach((m,g)=>{y.strokeStyle=Uo=g,y.stroke(m)}):u!=null&&l&&y.stroke(u))}function zo(l,u){
u instanceof Map?u.forEach((p,m)=>{y.fillStyle=zn=m,y.fill(p)}):u!=null&&l&&y.fill(u)}function Pu(l,u,p,m){let g=A[l],w;if(m<=0)w=[0,0];else{let x=g._space=g.space(
o,l,u,p,m),M=g._incrs=g.incrs(o,l,u,p,m,x);w=Cp(u,p,M,m,x)}return g._found=w}function Is(l,u,p,m,g,w,x,M,E,$){let I=x%2/2;k==1&&y.translate(I,I),or(M,x,E,$,M),y.
beginPath();let H,Y,ue,ie,te=g+(m==0||m==3?-w:w);p==0?(Y=g,ie=te):(H=g,ue=te);for(let B=0;B<l.length;B++)u[B]!=null&&(p==0?H=ue=l[B]:Y=ie=l[B],y.moveTo(H,Y),y.lineTo(
ue,ie));y.stroke(),k==1&&y.translate(-I,-I)}function Au(l){let u=!0;return A.forEach((p,m)=>{if(!p.show)return;let g=T[p.scale];if(g.min==null){p._show&&(u=!1,p.
_show=!1,qn(!1));return}else p._show||(u=!1,p._show=!0,qn(!1));let w=p.side,x=w%2,{min:M,max:E}=g,[$,I]=Pu(m,M,E,x==0?Z:O);if(I==0)return;let H=g.distr==2,Y=p._splits=
p.splits(o,m,M,E,$,I,H),ue=g.distr==2?Y.map(W=>Ct[W]):Y,ie=g.distr==2?Ct[Y[1]]-Ct[Y[0]]:$,te=p._values=p.values(o,p.filter(o,ue,m,I,ie),m,I,ie);p._rotate=w==2?p.
rotate(o,te,m,I):0;let B=p._size;p._size=xt(p.size(o,te,m,l)),B!=null&&p._size!=B&&(u=!1)}),u}function Lu(l){let u=!0;return tr.forEach((p,m)=>{let g=p(o,m,yn,l);
g!=Zt[m]&&(u=!1),Zt[m]=g}),u}function Du(){for(let l=0;l<A.length;l++){let u=A[l];if(!u.show||!u._show)continue;let p=u.side,m=p%2,g,w,x=u.stroke(o,l),M=p==0||p==
3?-1:1,[E,$]=u._found;if(u.label!=null){let nt=u.labelGap*M,pt=Fe((u._lpos+nt)*fe);sr(u.labelFont[0],x,"center",p==2?"top":Mi),y.save(),m==1?(g=w=0,y.translate(
pt,Fe(gt+Mt/2)),y.rotate((p==3?-fs:fs)/2)):(g=Fe(ut+lt/2),w=pt);let bn=ha(u.label)?u.label(o,l,E,$):u.label;y.fillText(bn,g,w),y.restore()}if($==0)continue;let I=T[u.
scale],H=m==0?lt:Mt,Y=m==0?ut:gt,ue=u._splits,ie=I.distr==2?ue.map(nt=>Ct[nt]):ue,te=I.distr==2?Ct[ue[1]]-Ct[ue[0]]:E,B=u.ticks,W=u.border,xe=B.show?B.size:0,Ae=Fe(
xe*fe),Ke=Fe((u.alignTo==2?u._size-xe-u.gap:u.gap)*fe),_e=u._rotate*-fs/180,Le=C(u._pos*fe),ct=(Ae+Ke)*M,tt=Le+ct;w=m==0?tt:0,g=m==1?tt:0;let wt=u.font[0],Et=u.
align==1?to:u.align==2?hl:_e>0?to:_e<0?hl:m==0?"center":p==3?hl:to,Ht=_e||m==1?"middle":p==2?"top":Mi;sr(wt,x,Et,Ht);let ft=u.font[1]*u.lineGap,bt=ue.map(nt=>C(
c(nt,I,H,Y))),Pt=u._values;for(let nt=0;nt<Pt.length;nt++){let pt=Pt[nt];if(pt!=null){m==0?g=bt[nt]:w=bt[nt],pt=""+pt;let bn=pt.indexOf(`
`)==-1?[pt]:pt.split(/\n/gm);for(let ot=0;ot<bn.length;ot++){let Cr=bn[ot];_e?(y.save(),y.translate(g,w+ot*ft),y.rotate(_e),y.fillText(Cr,0,0),y.restore()):y.fillText(
Cr,g,w+ot*ft)}}}B.show&&Is(bt,B.filter(o,ie,l,$,te),m,p,Le,Ae,ve(B.width*fe,3),B.stroke(o,l),B.dash,B.cap);let Vt=u.grid;Vt.show&&Is(bt,Vt.filter(o,ie,l,$,te),m,
m==0?2:1,m==0?gt:ut,m==0?Mt:lt,ve(Vt.width*fe,3),Vt.stroke(o,l),Vt.dash,Vt.cap),W.show&&Is([Le],[1],m==0?1:0,m==0?1:2,m==1?gt:ut,m==1?Mt:lt,ve(W.width*fe,3),W.stroke(
o,l),W.dash,W.cap)}qe("drawAxes")}function qn(l){S.forEach((u,p)=>{p>0&&(u._paths=null,l&&(s==1?(u.min=null,u.max=null):u.facets.forEach(m=>{m.min=null,m.max=null})))})}
let qo=!1,Os=!1,_o=[];function Ru(){Os=!1;for(let l=0;l<_o.length;l++)qe(..._o[l]);_o.length=0}function Kn(){qo||(wf(ur),qo=!0)}function Nu(l,u=!1){qo=!0,Os=u,l(
o),ur(),u&&_o.length>0&&queueMicrotask(Ru)}o.batch=Nu;function ur(){if(xs&&(Tu(),xs=!1),Fn&&(yu(),Fn=!1),Fo){if(Me(_,to,be),Me(_,"top",Oe),Me(_,Ao,Z),Me(_,Lo,O),
Me(b,to,be),Me(b,"top",Oe),Me(b,Ao,Z),Me(b,Lo,O),Me(v,Ao,Bt),Me(v,Lo,dn),h.width=Fe(Bt*fe),h.height=Fe(dn*fe),A.forEach(({_el:l,_show:u,_size:p,_pos:m,side:g})=>{
if(l!=null)if(u){let w=g===3||g===0?p:0,x=g%2==1;Me(l,x?"left":"top",m-w),Me(l,x?"width":"height",p),Me(l,x?"top":"left",x?Oe:be),Me(l,x?"height":"width",x?O:Z),
xl(l,An)}else dt(l,An)}),Uo=zn=Cs=Ps=As=Ls=Ds=Rs=Es=null,rt=1,vo(!0),be!=On||Oe!=mn||Z!=$t||O!=hn){qn(!1);let l=Z/$t,u=O/hn;if(Xe&&!_n&&U.left>=0){U.left*=l,U.top*=
u,Bn&&zt(Bn,Fe(U.left),0,Z,O),Gn&&zt(Gn,0,Fe(U.top),Z,O);for(let p=0;p<vt.length;p++){let m=vt[p];m!=null&&(Un[p]*=l,Wn[p]*=u,zt(m,xt(Un[p]),xt(Wn[p]),Z,O))}}if(ke.
show&&!Ho&&ke.left>=0&&ke.width>0){ke.left*=l,ke.width*=l,ke.top*=u,ke.height*=u;for(let p in zs)Me(Jn,p,ke[p])}On=be,mn=Oe,$t=Z,hn=O}qe("setSize"),Fo=!1}Bt>0&&
dn>0&&(y.clearRect(0,0,h.width,h.height),qe("drawClear"),q.forEach(l=>l()),qe("draw")),ke.show&&Ho&&(Ko(ke),Ho=!1),Xe&&_n&&(wn(null,!0,!1),_n=!1),X.show&&X.live&&
yt&&(Us(),yt=!1),f||(f=!0,o.status=1,qe("ready")),ho=!1,qo=!1}o.redraw=(l,u)=>{Fn=u||!1,l!==!1?en(D,P.min,P.max):Kn()};function Fs(l,u){let p=T[l];if(p.from==null){
if(Ge==0){let m=p.range(o,u.min,u.max,l);u.min=m[0],u.max=m[1]}if(u.min>u.max){let m=u.min;u.min=u.max,u.max=m}if(Ge>1&&u.min!=null&&u.max!=null&&u.max-u.min<1e-16)
return;l==D&&p.distr==2&&Ge>0&&(u.min=Dt(u.min,t[0]),u.max=Dt(u.max,t[0]),u.min==u.max&&u.max++),F[l]=u,xs=!0,Kn()}}o.setScale=Fs;let Hs,Vs,Bn,Gn,cr,fr,jn,Yn,pr,
dr,Se,Ee,Xt=!1,je=U.drag,We=je.x,ze=je.y;Xe&&(U.x&&(Hs=kt(zc,b)),U.y&&(Vs=kt(qc,b)),P.ori==0?(Bn=Hs,Gn=Vs):(Bn=Vs,Gn=Hs),Se=U.left,Ee=U.top);let ke=o.select=Ne(
{show:!0,over:!0,left:0,width:0,top:0,height:0},e.select),Jn=ke.show?kt(Wc,ke.over?b:_):null;function Ko(l,u){if(ke.show){for(let p in l)ke[p]=l[p],p in zs&&Me(
Jn,p,l[p]);u!==!1&&qe("setSelect")}}o.setSelect=Ko;function $u(l){if(S[l].show)Ie&&xl(Pe[l],An);else if(Ie&&dt(Pe[l],An),Xe){let p=Vn?vt[0]:vt[l];p!=null&&zt(p,
-10,-10,Z,O)}}function en(l,u,p){Fs(l,{min:u,max:p})}function Ot(l,u,p,m){u.focus!=null&&Vu(l),u.show!=null&&S.forEach((g,w)=>{w>0&&(l==w||l==null)&&(g.show=u.show,
$u(w),s==2?(en(g.facets[0].scale,null,null),en(g.facets[1].scale,null,null)):en(g.scale,null,null),Kn())}),p!==!1&&qe("setSeries",l,u),m&&wo("setSeries",o,l,u)}
o.setSeries=Ot;function Iu(l,u){Ne(G[l],u)}function Ou(l,u){l.fill=ne(l.fill||null),l.dir=ae(l.dir,-1),u=u??G.length,G.splice(u,0,l)}function Fu(l){l==null?G.length=
0:G.splice(l,1)}o.addBand=Ou,o.setBand=Iu,o.delBand=Fu;function Hu(l,u){S[l].alpha=u,Xe&&vt[l]!=null&&(vt[l].style.opacity=u),Ie&&Pe[l]&&(Pe[l].style.opacity=u)}
let Gt,tn,vn,Qn={focus:!0};function Vu(l){if(l!=vn){let u=l==null,p=It.alpha!=1;S.forEach((m,g)=>{if(s==1||g>0){let w=u||g==0||g==l;m._focus=u?null:w,p&&Hu(g,w?
1:It.alpha)}}),vn=l,p&&Kn()}}Ie&&Hn&&et(Ai,pe,l=>{U._lock||(gn(l),vn!=null&&Ot(null,Qn,!0,Re.setSeries))});function Ft(l,u,p){let m=T[u];p&&(l=l/fe-(m.ori==1?Oe:
be));let g=Z;m.ori==1&&(g=O,l=g-l),m.dir==-1&&(l=g-l);let w=m._min,x=m._max,M=l/g,E=w+(x-w)*M,$=m.distr;return $==3?so(10,E):$==4?af(E,m.asinh):$==100?m.bwd(E):
E}function Uu(l,u){let p=Ft(l,D,u);return Dt(p,t[0],Ve,Ue)}o.valToIdx=l=>Dt(l,t[0]),o.posToIdx=Uu,o.posToVal=Ft,o.valToPos=(l,u,p)=>T[u].ori==0?r(l,T[u],p?lt:Z,
p?ut:0):a(l,T[u],p?Mt:O,p?gt:0),o.setCursor=(l,u,p)=>{Se=l.left,Ee=l.top,wn(null,u,p)};function mr(l,u){Me(Jn,to,ke.left=l),Me(Jn,Ao,ke.width=u)}function hr(l,u){
Me(Jn,"top",ke.top=l),Me(Jn,Lo,ke.height=u)}let go=P.ori==0?mr:hr,yo=P.ori==1?mr:hr;function Wu(){if(Ie&&X.live)for(let l=s==2?1:0;l<S.length;l++){if(l==0&&_t)continue;
let u=X.values[l],p=0;for(let m in u)Nt[l][p++].firstChild.nodeValue=u[m]}}function Us(l,u){if(l!=null&&(l.idxs?l.idxs.forEach((p,m)=>{he[m]=p}):pf(l.idx)||he.fill(
l.idx),X.idx=he[0]),Ie&&X.live){for(let p=0;p<S.length;p++)(p>0||s==1&&!_t)&&zu(p,he[p]);Wu()}yt=!1,u!==!1&&qe("setLegend")}o.setLegend=Us;function zu(l,u){let p=S[l],
m=l==0&&K==2?Ct:t[l],g;_t?g=p.values(o,l,u)??Qt:(g=p.value(o,u==null?null:m[u],l,u),g=g==null?Qt:{_:g}),X.values[l]=g}function wn(l,u,p){pr=Se,dr=Ee,[Se,Ee]=U.move(
o,Se,Ee),U.left=Se,U.top=Ee,Xe&&(Bn&&zt(Bn,Fe(Se),0,Z,O),Gn&&zt(Gn,0,Fe(Ee),Z,O));let m,g=Ve>Ue;Gt=ye,tn=null;let w=P.ori==0?Z:O,x=P.ori==1?Z:O;if(Se<0||Ge==0||
g){m=U.idx=null;for(let M=0;M<S.length;M++){let E=vt[M];E!=null&&zt(E,-10,-10,Z,O)}Hn&&Ot(null,Qn,!0,l==null&&Re.setSeries),X.live&&(he.fill(m),yt=!0)}else{let M,
E,$;s==1&&(M=P.ori==0?Se:Ee,E=Ft(M,D),m=U.idx=Dt(E,t[0],Ve,Ue),$=N(t[0][m],P,w,0));let I=-10,H=-10,Y=0,ue=0,ie=!0,te="",B="";for(let W=s==2?1:0;W<S.length;W++){
let xe=S[W],Ae=he[W],Ke=Ae==null?null:s==1?t[W][Ae]:t[W][1][Ae],_e=U.dataIdx(o,W,m,E),Le=_e==null?null:s==1?t[W][_e]:t[W][1][_e];if(yt=yt||Le!=Ke||_e!=Ae,he[W]=
_e,W>0&&xe.show){let ct=_e==null?-10:_e==m?$:N(s==1?t[0][_e]:t[W][0][_e],P,w,0),tt=Le==null?-10:R(Le,s==1?T[xe.scale]:T[xe.facets[1].scale],x,0);if(Hn&&Le!=null){
let wt=P.ori==1?Se:Ee,Et=He(It.dist(o,W,_e,tt,wt));if(Et<Gt){let Ht=It.bias;if(Ht!=0){let ft=Ft(wt,xe.scale),bt=Le>=0?1:-1,Pt=ft>=0?1:-1;Pt==bt&&(Pt==1?Ht==1?Le>=
ft:Le<=ft:Ht==1?Le<=ft:Le>=ft)&&(Gt=Et,tn=W)}else Gt=Et,tn=W}}if(yt||Vn){let wt,Et;P.ori==0?(wt=ct,Et=tt):(wt=tt,Et=ct);let Ht,ft,bt,Pt,Vt,nt,pt=!0,bn=Je.bbox;if(bn!=
null){pt=!1;let ot=bn(o,W);bt=ot.left,Pt=ot.top,Ht=ot.width,ft=ot.height}else bt=wt,Pt=Et,Ht=ft=Je.size(o,W);if(nt=Je.fill(o,W),Vt=Je.stroke(o,W),Vn)W==tn&&Gt<=
It.prox&&(I=bt,H=Pt,Y=Ht,ue=ft,ie=pt,te=nt,B=Vt);else{let ot=vt[W];ot!=null&&(Un[W]=bt,Wn[W]=Pt,Oi(ot,Ht,ft,pt),$i(ot,nt,Vt),zt(ot,xt(bt),xt(Pt),Z,O))}}}}if(Vn){
let W=It.prox,xe=vn==null?Gt<=W:Gt>W||tn!=vn;if(yt||xe){let Ae=vt[0];Ae!=null&&(Un[0]=I,Wn[0]=H,Oi(Ae,Y,ue,ie),$i(Ae,te,B),zt(Ae,xt(I),xt(H),Z,O))}}}if(ke.show&&
Xt)if(l!=null){let[M,E]=Re.scales,[$,I]=Re.match,[H,Y]=l.cursor.sync.scales,ue=l.cursor.drag;if(We=ue._x,ze=ue._y,We||ze){let{left:ie,top:te,width:B,height:W}=l.
select,xe=l.scales[H].ori,Ae=l.posToVal,Ke,_e,Le,ct,tt,wt=M!=null&&$(M,H),Et=E!=null&&I(E,Y);wt&&We?(xe==0?(Ke=ie,_e=B):(Ke=te,_e=W),Le=T[M],ct=N(Ae(Ke,H),Le,w,
0),tt=N(Ae(Ke+_e,H),Le,w,0),go(Rt(ct,tt),He(tt-ct))):go(0,w),Et&&ze?(xe==1?(Ke=ie,_e=B):(Ke=te,_e=W),Le=T[E],ct=R(Ae(Ke,Y),Le,x,0),tt=R(Ae(Ke+_e,Y),Le,x,0),yo(Rt(
ct,tt),He(tt-ct))):yo(0,x)}else qs()}else{let M=He(pr-cr),E=He(dr-fr);if(P.ori==1){let Y=M;M=E,E=Y}We=je.x&&M>=je.dist,ze=je.y&&E>=je.dist;let $=je.uni;$!=null?
We&&ze&&(We=M>=$,ze=E>=$,!We&&!ze&&(E>M?ze=!0:We=!0)):je.x&&je.y&&(We||ze)&&(We=ze=!0);let I,H;We&&(P.ori==0?(I=jn,H=Se):(I=Yn,H=Ee),go(Rt(I,H),He(H-I)),ze||yo(
0,x)),ze&&(P.ori==1?(I=jn,H=Se):(I=Yn,H=Ee),yo(Rt(I,H),He(H-I)),We||go(0,w)),!We&&!ze&&(go(0,0),yo(0,0))}if(je._x=We,je._y=ze,l==null){if(p){if(Mr!=null){let[M,
E]=Re.scales;Re.values[0]=M!=null?Ft(P.ori==0?Se:Ee,M):null,Re.values[1]=E!=null?Ft(P.ori==1?Se:Ee,E):null}wo(_l,o,Se,Ee,Z,O,m)}if(Hn){let M=p&&Re.setSeries,E=It.
prox;vn==null?Gt<=E&&Ot(tn,Qn,!0,M):Gt>E?Ot(null,Qn,!0,M):tn!=vn&&Ot(tn,Qn,!0,M)}}yt&&(X.idx=m,Us()),u!==!1&&qe("setCursor")}let nn=null;Object.defineProperty(o,
"rect",{get(){return nn==null&&vo(!1),nn}});function vo(l=!1){l?nn=null:(nn=b.getBoundingClientRect(),qe("syncRect",nn))}function _r(l,u,p,m,g,w,x){U._lock||Xt&&
l!=null&&l.movementX==0&&l.movementY==0||(Ws(l,u,p,m,g,w,x,!1,l!=null),l!=null?wn(null,!0,!0):wn(u,!0,!1))}function Ws(l,u,p,m,g,w,x,M,E){if(nn==null&&vo(!1),gn(
l),l!=null)p=l.clientX-nn.left,m=l.clientY-nn.top;else{if(p<0||m<0){Se=-10,Ee=-10;return}let[$,I]=Re.scales,H=u.cursor.sync,[Y,ue]=H.values,[ie,te]=H.scales,[B,
W]=Re.match,xe=u.axes[0].side%2==1,Ae=P.ori==0?Z:O,Ke=P.ori==1?Z:O,_e=xe?w:g,Le=xe?g:w,ct=xe?m:p,tt=xe?p:m;if(ie!=null?p=B($,ie)?c(Y,T[$],Ae,0):-10:p=Ae*(ct/_e),
te!=null?m=W(I,te)?c(ue,T[I],Ke,0):-10:m=Ke*(tt/Le),P.ori==1){let wt=p;p=m,m=wt}}E&&(u==null||u.cursor.event.type==_l)&&((p<=1||p>=Z-1)&&(p=En(p,Z)),(m<=1||m>=O-
1)&&(m=En(m,O))),M?(cr=p,fr=m,[jn,Yn]=U.move(o,p,m)):(Se=p,Ee=m)}let zs={width:0,height:0,left:0,top:0};function qs(){Ko(zs,!1)}let gr,yr,vr,wr;function br(l,u,p,m,g,w,x){
Xt=!0,We=ze=je._x=je._y=!1,Ws(l,u,p,m,g,w,x,!0,!1),l!=null&&(et(gl,Sl,Sr,!1),wo(Ei,o,jn,Yn,Z,O,null));let{left:M,top:E,width:$,height:I}=ke;gr=M,yr=E,vr=$,wr=I}
function Sr(l,u,p,m,g,w,x){Xt=je._x=je._y=!1,Ws(l,u,p,m,g,w,x,!1,!0);let{left:M,top:E,width:$,height:I}=ke,H=$>0||I>0,Y=gr!=M||yr!=E||vr!=$||wr!=I;if(H&&Y&&Ko(ke),
je.setScale&&H&&Y){let ue=M,ie=$,te=E,B=I;if(P.ori==1&&(ue=E,ie=I,te=M,B=$),We&&en(D,Ft(ue,D),Ft(ue+ie,D)),ze)for(let W in T){let xe=T[W];W!=D&&xe.from==null&&xe.
min!=ye&&en(W,Ft(te+B,W),Ft(te,W))}qs()}else U.lock&&(U._lock=!U._lock,wn(u,!0,l!=null));l!=null&&(In(gl,Sl),wo(gl,o,Se,Ee,Z,O,null))}function qu(l,u,p,m,g,w,x){
if(U._lock)return;gn(l);let M=Xt;if(Xt){let E=!0,$=!0,I=10,H,Y;P.ori==0?(H=We,Y=ze):(H=ze,Y=We),H&&Y&&(E=Se<=I||Se>=Z-I,$=Ee<=I||Ee>=O-I),H&&E&&(Se=Se<jn?0:Z),Y&&
$&&(Ee=Ee<Yn?0:O),wn(null,!0,!0),Xt=!1}Se=-10,Ee=-10,he.fill(null),wn(null,!0,!0),M&&(Xt=M)}function kr(l,u,p,m,g,w,x){U._lock||(gn(l),Ms(),qs(),l!=null&&wo(Li,
o,Se,Ee,Z,O,null))}function xr(){A.forEach(Ep),Ts(o.width,o.height,!0)}Ln(ps,oo,xr);let Zn={};Zn.mousedown=br,Zn.mousemove=_r,Zn.mouseup=Sr,Zn.dblclick=kr,Zn.setSeries=
(l,u,p,m)=>{let g=Re.match[2];p=g(o,u,p),p!=-1&&Ot(p,m,!0,!1)},Xe&&(et(Ei,b,br),et(_l,b,_r),et(Pi,b,l=>{gn(l),vo(!1)}),et(Ai,b,qu),et(Li,b,kr),Al.add(o),o.syncRect=
vo);let Bo=o.hooks=e.hooks||{};function qe(l,u,p){Os?_o.push([l,u,p]):l in Bo&&Bo[l].forEach(m=>{m.call(null,o,u,p)})}(e.plugins||[]).forEach(l=>{for(let u in l.
hooks)Bo[u]=(Bo[u]||[]).concat(l.hooks[u])});let Tr=(l,u,p)=>p,Re=Ne({key:null,setSeries:!1,filters:{pub:Wi,sub:Wi},scales:[D,S[1]?S[1].scale:null],match:[zi,zi,
Tr],values:[null,null]},U.sync);Re.match.length==2&&Re.match.push(Tr),U.sync=Re;let Mr=Re.key,Ks=Ha(Mr);function wo(l,u,p,m,g,w,x){Re.filters.pub(l,u,p,m,g,w,x)&&
Ks.pub(l,u,p,m,g,w,x)}Ks.sub(o);function Ku(l,u,p,m,g,w,x){Re.filters.sub(l,u,p,m,g,w,x)&&Zn[l](null,u,p,m,g,w,x)}o.pub=Ku;function Bu(){Ks.unsub(o),Al.delete(o),
pn.clear(),Tl(ps,oo,xr),d.remove(),pe?.remove(),qe("destroy")}o.destroy=Bu;function Bs(){qe("init",e,t),nr(t||e.data,!1),F[D]?Fs(D,F[D]):Ms(),Ho=ke.show&&(ke.width>
0||ke.height>0),_n=yt=!0,Ts(e.width,e.height)}return S.forEach(er),A.forEach(xu),n?n instanceof HTMLElement?(n.appendChild(d),Bs()):n(o,Bs):Bs(),o}Ye.assign=Ne;
Ye.fmtNum=Ol;Ye.rangeNum=ds;Ye.rangeLog=_s;Ye.rangeAsinh=$l;Ye.orient=Rn;Ye.pxRatio=fe;Ye.join=vf;Ye.fmtDate=Hl,Ye.tzDate=Af;Ye.sync=Ha;{Ye.addGap=pp,Ye.clipGaps=
vs;let e=Ye.paths={points:Ka};e.linear=Ga,e.stepped=hp,e.bars=_p,e.spline=yp}var Pp=150,Ap=60,Lp=[1,2,5].flatMap(e=>Array.from({length:10},(t,n)=>e*10**n)).sort((e,t)=>e-t);function Qa({title:e,times:t,nodes:n,values:o,format:s,max:r,whole:a}){
let{ref:c,width:f}=eo(),d=Cn("(prefers-color-scheme: dark)"),h=Qe(void 0),y=n.map((_,b)=>{let k=o[b].at(-1);return`${ee(_)} ${k==null?"unknown":s(k)}`}),v=Mn(1e3*
((t.at(-1)??0)-(t[0]??0)));return de(()=>{if(f===0)return;let _=getComputedStyle(c.current),b=L=>_.getPropertyValue(L),k={stroke:b("--quiet"),font:`11px ${_.fontFamily}`,
grid:{stroke:b("--line"),width:1},ticks:{show:!1}},C={width:f,height:Pp,legend:{show:!1},cursor:{y:!1,points:{size:5}},scales:{x:{range:(L,S,A)=>[Math.min(S,A-Ap),
A]},y:{range:(L,S,A)=>[0,r??Math.max(a?4:0,A*1.15)]}},series:[{},...n.map((L,S)=>({stroke:b(`--series-${S%8}`),width:1.5,points:{show:!1}}))],axes:[{...k,size:24,
space:70,values:(L,S)=>S.map(Dp)},{...k,size:58,space:36,values:(L,S)=>S.map(s),...a&&{incrs:Lp}}]};return h.current=new Ye(C,[t,...o],c.current),()=>h.current?.
destroy()},[f,d,n.join()]),de(()=>h.current?.setData([t,...o]),[t[0],t.at(-1)]),i("figure",{class:"chart",children:[i("figcaption",{children:e}),i("div",{ref:c,
class:"plot",role:"img","aria-label":`${e} in the last ${v}; now ${y.join(", ")}`})]})}function Dp(e){return new Date(e*1e3).toLocaleTimeString("en-GB",{hour:"2\
-digit",minute:"2-digit",second:"2-digit"})}var qt=e=>le(Math.round(e)),Bl=e=>e>=1e3?`${(e/1e3).toFixed(1)} s`:`${le(Number(e.toPrecision(2)))} ms`,Rp=[{title:"Requests a second",key:"requests",needs:"req\
uests",format:qt,whole:!0},{title:"Failed requests a second (5xx)",key:"requestErrors",needs:"requests",format:qt,whole:!0},{title:"Mean time of a request",key:"\
requestsMillis",needs:"requests",format:Bl},{title:"Commits a second",key:"commits",needs:"commits",format:qt,whole:!0},{title:"Mean time of a commit",key:"comm\
itsMillis",needs:"commits",format:Bl},{title:"Writes that wait for the database",key:"storeQueue",needs:"commits",format:qt,whole:!0},{title:"Calls a second",key:"\
calls",needs:"calls",format:qt,whole:!0},{title:"Failed calls a second",key:"callErrors",needs:"calls",format:qt,whole:!0},{title:"Mean time of a call",key:"cal\
lsMillis",needs:"calls",format:Bl},{title:"Receivers with late timers",key:"lateTimers",needs:"lateTimers",format:qt,whole:!0},{title:"Dead timers",key:"deadTim\
ers",needs:"deadTimers",format:qt,whole:!0},{title:"Processor",key:"cpu",format:To,max:1},{title:"Heap",key:"heap",format:Ut},{title:"Processes",key:"processes",
format:qt,whole:!0},{title:"Messages a second to other nodes",key:"messages",format:qt,whole:!0}];function Za(){let{history:e}=oe,t=[...new Set(e.flatMap(r=>[...r.
nodes.keys()]))].sort(),n=e.map(r=>r.time),o=(r,a)=>e.map(({nodes:c})=>c.get(r)?.[a]??null),s=r=>e.some(a=>[...a.nodes.values()].some(c=>r in c));return i("sect\
ion",{class:"card",children:[i("h2",{children:"Traffic and load"}),i("ul",{class:"legend","aria-hidden":"true",children:t.map((r,a)=>i("li",{class:`series-${a%8}`,
children:ee(r)},r))}),i("div",{class:"charts",children:Rp.filter(({needs:r})=>!r||s(r)).map(({title:r,key:a,needs:c,...f})=>i(Qa,{title:r,times:n,nodes:t,...f,values:t.
map(d=>o(d,a))},r))})]})}var Np=8;function Xa({cluster:e}){let t=e.nodes.filter(n=>n.state!=="left");return i("section",{class:"card",children:[i("h2",{children:"Who sees whom"}),i("p",
{class:"quiet",children:"Each row tells what one node sees, and how much it sends there. A lost node cannot be asked."}),i("div",{class:"wide",tabIndex:0,role:"\
region","aria-label":"Who sees whom",children:i("table",{class:t.length>Np?"links many":"links",children:[i("thead",{children:i("tr",{children:[i("td",{}),t.map(
n=>i("th",{scope:"col",title:n.name,children:ee(n.name)},n.name))]})}),i("tbody",{children:t.map(n=>i("tr",{children:[i("th",{scope:"row",title:n.name,children:ee(
n.name)}),t.map(o=>i($p,{from:n,to:o},o.name))]},n.name))})]})})]})}function $p({from:e,to:t}){if(e===t)return i("td",{class:"self",children:"·"});let n=Co(e,t);
if(n===void 0)return i("td",{class:"unknown",children:"?"});if(!n)return i("td",{class:"blind",children:"✕ no"});let o=e.links?.find(a=>a.peer===t.name),s=fi(
oe.recent[0],oe.cluster,e.name,t.name),r=o?.queuedBytes??0;return i("td",{class:"seen",title:o&&`${le(o.waiting)} senders wait, ${Ut(r)} queued`,children:["✓ ",
s!==void 0&&i("span",{class:"rate",children:`${Ut(s)}/s`}),r>1e6&&i("span",{class:"warn",children:[" ",Ut(r)," queued"]})]})}function nu(){let{cluster:e}=Wt();return e?i(ge,{children:[i("ul",{class:"nodes","aria-label":"Nodes",children:e.nodes.map(t=>i(Op,{node:t},t.name))}),i(Za,{}),
i("div",{class:"pair",children:[i(Xa,{cluster:e}),i("div",{children:[i(Hp,{supervisors:e.supervisors??[]}),i(Vp,{problems:e.discovery??[]})]})]})]}):i("p",{class:"\
quiet",children:"Waiting for the first answer…"})}function Ip(e,t){return e.state==="missing"?["lost","Missing"]:e.state!=="up"?[e.state,`${e.state==="lost"?"\
Lost":"Left"}${t?` ${t} ago`:""}`]:e.silent?["up unready","No report"]:e.ready===!1?["up unready","Not ready"]:e.drained?["up drained","Drained"]:["up",`Up${t?`\
 for ${t}`:""}`]}function Op({node:e}){let t=e.since&&Mn(oe.now()-Date.parse(e.since)),n=e.links?.reduce((f,d)=>f+d.queuedBytes,0)??0,o=e.clockSkewMillis,s=Object.
entries(e.labels??{}).map(([f,d])=>`${f} ${d}`),[r,a]=Ip(e,t),c=e.problems?.filter(f=>f.severity==="critical")??[];return i("li",{class:`card node ${r}`,"data-n\
ode":e.name,children:[i("header",{children:[i("h2",{title:e.name,children:ee(e.name)}),i("span",{class:`state ${r}`,children:a})]}),i("p",{class:"quiet",children:[
e.name,e.voter&&"voter",e.version,...s].filter(Boolean).join(" · ")}),e.state!=="up"&&i(Fp,{node:e}),e.state==="up"&&i(ge,{children:[e.silent&&i("p",{class:"pr\
oblem",children:"It did not answer in time: some numbers are missing."}),c.length>0&&i("p",{class:"problem",children:["Failing: ",c.map(f=>f.check).join(", ")]}),
c.length===0&&e.problem&&i("p",{class:"problem",children:e.problem}),i(eu,{name:"Processor",share:e.cpu,text:e.cpu===void 0?"–":To(e.cpu)}),i(eu,{name:"Heap",
share:e.heapUsed&&e.heapMax&&e.heapUsed/e.heapMax,text:e.heapUsed===void 0?"–":`${Ut(e.heapUsed)}${e.heapMax?` of ${Ut(e.heapMax)}`:""}`})]}),e.state==="up"&&
i(ge,{children:[i("dl",{class:"facts",children:[i("div",{children:[i("dt",{children:"Children"}),i("dd",{children:i("a",{href:jt("children",{node:e.name}),children:le(
oe.childrenOn(e.name))})})]}),i("div",{children:[i("dt",{children:"Processes"}),i("dd",{children:i("a",{href:jt("processes",{node:e.name}),children:le(e.processes)})})]}),
i("div",{class:Math.abs(o??0)>1e3?"warn":"",children:[i("dt",{children:"Clock"}),i("dd",{children:o===void 0?"–":`${o>0?"+":o<0?"−":"±"}${le(Math.abs(o))} \
ms`})]}),i("div",{class:n>1e6?"warn":"",children:[i("dt",{children:"Queued"}),i("dd",{children:Ut(n)})]})]}),e.drained?i(At,{action:{name:"undrain",verb:"Undrai\
n",title:`Undrain ${e.name}`,body:{node:e.name}}}):i(At,{action:{name:"drain",verb:"Drain",title:`Drain ${e.name}`,body:{node:e.name}}})]})]})}function Fp({node:e}){
let t=oe.events.findLast(s=>s.kind==="node-down"&&s.subject===e.name),n=oe.childrenFrom(e.name),o=n===0&&e.since?oe.takenOverSince(Date.parse(e.since)-1e3):0;return i(
ge,{children:[t&&i("p",{children:t.text}),n>0&&i("p",{children:[i("a",{href:jt("children",{from:e.name}),children:De(n,"child","children")})," moved to other no\
des."]}),o>0&&i("p",{children:[i("a",{href:jt("children",{why:"TAKEN_OVER"}),children:De(o,"child","children")})," taken over since then."]})]})}function eu({name:e,
share:t=0,text:n}){return i("div",{class:`meter ${t>.9?"full":""}`,children:[i("span",{children:e}),i("span",{children:n}),i("div",{"aria-hidden":"true",children:i(
"div",{style:{width:To(Math.min(1,t)).replace(" ","")}})})]})}function Hp({supervisors:e}){return i("section",{class:"card",children:[i("h2",{children:"Distribu\
ted supervisors"}),e.length===0&&i("p",{class:"quiet",children:"None runs here."}),e.map(t=>i("div",{class:"supervisor",children:[i("p",{children:[i("a",{href:jt(
"children",{supervisor:t.name}),children:t.name}),": ",De(t.children,"child","children")]}),i("p",{class:"quiet",children:t.placement==="quorum"?"Runs where a m\
ajority is seen":"Stays available on each side of a partition"}),t.quorum===!1&&i("p",{class:"problem",children:"No majority: its children are stopped."}),i(At,
{action:{name:"redistribute",verb:"Redistribute",title:`Redistribute the children of ${t.name}`,body:{supervisor:t.name}}})]},t.name))]})}function Vp({problems:e}){
return i("section",{class:"card",children:[i("h2",{children:"Discovery"}),e.length===0&&i("p",{class:"quiet",children:"All lookups of other nodes succeed."}),e.
map(t=>i("p",{class:"problem",children:[t.node&&`${ee(t.node)}, `,t.strategy,": ",t.problem,t.since&&` (last answer ${Mn(oe.now()-Date.parse(t.since))} ago)`]},
`${t.node} ${t.strategy}`))]})}var Io=200,Up=3e3;function ks(e,t){let[n,o]=se({rows:new Map}),s=Qe({first:0,last:0}),r=Qe(()=>{});de(()=>{if(e===void 0)return;let c=!1,f,d=new Map,h=async()=>{
clearTimeout(f);let y=Math.floor(s.current.first/Io)*Io;try{for(let v=y;v===y||v<s.current.last;v+=Io){let _=e.includes("?")?"&":"?",b=await Tn(`${e}${_}offset=${v}\
&limit=${Io}`);if(c)return;if(d=new Map(d),b[t].forEach((k,C)=>d.set(v+C,k)),o({path:e,total:b.total,rows:d}),v+Io>=b.total)break}}catch(v){if(c)return;o({path:e,
rows:new Map,problem:v.message})}clearTimeout(f),f=setTimeout(h,Up)};return r.current=()=>{h()},h(),()=>{c=!0,clearTimeout(f)}},[e,t]);let a=(c,f)=>{s.current={
first:c,last:f},n.path===e&&!(n.rows.has(c)&&n.rows.has(Math.min(f,n.total??0)-1))&&r.current()};return{...n.path===e?n:{rows:new Map},show:a}}var Wp=[{title:"Name"},{title:"Registry"},{title:"Node"},{title:"Process"},{title:"Token"}];function ou({params:e}){let[t,n]=se(e.get("search")??""),o=rs(t),s=o?
`api/names?${new URLSearchParams({search:o})}`:"api/names",{total:r,rows:a,problem:c,show:f}=ks(s,"names");return i("div",{class:"split names",children:[i("div",
{class:"main",children:[i(un,{what:"Search for a name",value:t,onChange:n}),i("p",{class:"found",role:"status",children:r!==void 0&&De(r,"name")}),i(an,{label:"\
Names",kind:"names",columns:Wp,count:r??0,row:d=>zp(a.get(d)),onShow:f,empty:c??(r===void 0?"Asking the node…":o?"No name matches.":"No name is registered.")})]}),
i(qp,{})]})}function zp(e){return e?[e.key,e.registry,e.node&&ee(e.node),e.pid&&e.node&&i(Eo,{node:e.node,pid:e.pid}),e.token]:["…"]}function qp(){let{value:e,
problem:t}=rn("api/groups",3e3);return i("section",{class:"card groups",children:[i("h2",{children:"Groups"}),t&&i("p",{class:"problem",children:t}),e?.groups.length===
0&&i("p",{class:"quiet",children:"No process is in a group."}),e?.groups.map(n=>i("details",{children:[i("summary",{children:[n.name," ",i("span",{class:"quiet",
children:De(n.members.length,"member")})]}),i("ul",{class:"plain",children:n.members.map(o=>i("li",{children:i(Eo,{node:o.node,pid:o.pid})},o.pid))})]},n.name))]})}function lu({node:e,pid:t}){let{value:n,problem:o}=rn(`api/nodes/${encodeURIComponent(e)}/processes/${encodeURIComponent(t)}`),s=n?.name||t;return i(ls,{title:s,
onClose:()=>Te({pid:""}),children:[o&&i("p",{class:"problem",children:o}),!n&&!o&&i("p",{class:"quiet",children:"Asking the process…"}),n&&i(ge,{children:[i("\
dl",{class:"facts rows",children:[i(fo,{name:"Process",children:n.pid}),i(fo,{name:"Type",children:n.type}),i(fo,{name:"Status",children:n.status}),i(fo,{name:"\
Mailbox",children:le(n.mailbox)}),i(fo,{name:"Restarts",children:le(n.restarts)}),i(fo,{name:"Started",children:n.since&&Ze(n.since)})]}),i("h3",{children:"Stat\
e"}),i("pre",{tabIndex:0,"aria-label":"State",children:n.state??"It told none."}),i(su,{title:"Links",pids:n.links}),i(su,{title:"Monitors",pids:n.monitors}),i(
"div",{class:"buttons",children:i(At,{action:{name:"stop",verb:"Stop",title:`Stop ${s}`,body:{pid:t}}})})]})]})}function fo({name:e,children:t}){return t?i("div",
{children:[i("dt",{children:e}),i("dd",{children:t})]}):null}function su({title:e,pids:t=[]}){return t.length===0?null:i(ge,{children:[i("h3",{children:e}),i("u\
l",{class:"plain",children:t.map(n=>i("li",{children:n},n))})]})}var Kp=50,Bp=[{title:"Process"},{title:"Type"},{title:"Mailbox"},{title:"Restarts"}];function ru({root:e,label:t,selected:n,onSelect:o}){let[s,r]=se(new Set),a=sn(
()=>Gp(e,s),[e,s]),c=f=>{let d=new Set(s);d.delete(f)||d.add(f),r(d)};return i(an,{label:t,kind:"tree",columns:Bp,count:a.length,row:f=>jp(a[f],c),branch:f=>{let{
process:d,depth:h,open:y}=a[f];return{level:h+1,open:y,toggle:()=>c(jl(d))}},selected:f=>n!==null&&a[f].more===void 0&&a[f].process.pid===n,onSelect:f=>{let{process:d,
more:h}=a[f];h===void 0&&d.pid&&o(d.pid)},empty:"Nothing runs here."})}function jl(e){return e.pid??"root"}function Gp(e,t){let n=[],o=(s,r)=>{let a=s.children??
[];if(a.length===0&&!s.more){n.push({process:s,depth:r});return}let c=a.length<=Kp!==t.has(jl(s));if(n.push({process:s,depth:r,open:c}),!!c){for(let f of a)o(f,
r+1);s.more&&n.push({process:s,depth:r+1,more:s.more})}};return o(e,0),n}function jp({process:e,depth:t,open:n,more:o},s){let r={paddingInlineStart:`${t*1.25}re\
m`};if(o)return[i("span",{style:r,class:"quiet",children:`${le(o)} more are in the list`})];let a=e.children?.length??0,c=e.name||e.pid||e.type,f=i("span",{style:r,
class:"branch",children:[n===void 0?i("span",{class:"leaf"}):i("button",{type:"button",class:"twig",tabIndex:-1,"aria-label":`${n?"Hide":"Show"} ${le(a)} below ${c}`,
onClick:d=>{d.stopPropagation(),s(jl(e))},children:n?"▾":"▸"}),i("span",{children:c}),n!==void 0&&i("span",{class:"quiet",children:[" ",le(a)]})]});return e.
pid?[f,e.strategy?`${e.type??"Supervisor"}, ${e.strategy.toLowerCase().replaceAll("_"," ")}`:e.type,i("span",{class:e.mailbox?"busy":"quiet",children:[le(e.mailbox),
i("span",{class:"unit",children:" waiting"})]}),i("span",{class:e.restarts?"busy":"quiet",children:[le(e.restarts),i("span",{class:"unit",children:" restarts"})]})]:
[f]}var Yp=[{title:"Process",sort:"name"},{title:"Type",sort:"type"},{title:"Mailbox",sort:"mailbox"},{title:"Restarts",sort:"restarts"}],Jp=["mailbox","restarts"];
function iu({params:e}){Wt();let[t,n]=se(e.get("search")??""),o=oe.up().map(c=>c.name),s=e.get("node")??oe.session?.node??o[0];if(!s)return i("p",{class:"quiet",
children:"Waiting for the first answer…"});let r=e.get("pid"),a=e.get("as")==="tree";return i("div",{class:`split ${r?"open":""}`,children:[i("div",{class:"ma\
in",children:[i("div",{class:"filters",children:[i("label",{class:"field",children:["Node",i("select",{value:s,onChange:c=>Te({node:c.currentTarget.value,pid:""}),
children:[...new Set([...o,s])].sort().map(c=>i("option",{children:c},c))})]}),i("div",{class:"switch",role:"group","aria-label":"Show as",children:[i("button",
{type:"button","aria-pressed":!a,onClick:()=>Te({as:""}),children:"List"}),i("button",{type:"button","aria-pressed":a,onClick:()=>Te({as:"tree"}),children:"Tree"})]}),
!a&&i(un,{what:"Search for a process",value:t,onChange:n})]}),a?i(Xp,{node:s,pid:r}):i(Qp,{node:s,pid:r,search:t,sort:e.get("sort")})]}),r&&i(lu,{node:s,pid:r},
r)]})}function Qp({node:e,pid:t,search:n,sort:o}){let s=o??"mailbox",r=rs(n),a=new URLSearchParams({sort:s,...r&&{search:r}}),{total:c,rows:f,problem:d,show:h}=ks(
`api/nodes/${encodeURIComponent(e)}/processes?${a}`,"processes");return i(ge,{children:[i("p",{class:"found",role:"status",children:c!==void 0&&De(c,"process","\
processes")}),i(an,{label:`Processes of ${e}`,kind:"processes",columns:Yp,count:c??0,row:y=>Zp(f.get(y)),sorted:{by:s,down:Jp.includes(s)},onSort:y=>Te({sort:y}),
selected:y=>t!==null&&f.get(y)?.pid===t,onSelect:y=>Te({pid:f.get(y)?.pid}),onShow:h,empty:d??(c===void 0?"Asking the node…":"No process matches.")})]})}function Zp(e){
return e?[e.name||e.pid,e.type,i("span",{class:e.mailbox?"busy":"quiet",children:[le(e.mailbox),i("span",{class:"unit",children:" waiting"})]}),i("span",{class:e.
restarts?"busy":"quiet",children:[le(e.restarts),i("span",{class:"unit",children:" restarts"})]})]:["…"]}function Xp({node:e,pid:t}){let{value:n,problem:o}=rn(
`api/nodes/${encodeURIComponent(e)}/tree`,5e3);return o?i("p",{class:"problem",children:o}):n?i(ru,{root:n,label:`Supervision tree of ${ee(e)}`,selected:t,onSelect:s=>Te(
{pid:s})},e):i("p",{class:"quiet",children:"Asking the node…"})}var ed=6e4;function uu({events:e,longestMillis:t}){let n=oe.now(),o=Math.min(...[oe.events[0]?.time,...oe.cluster?.nodes.map(f=>f.since)??[]].map(td)),s=Math.max(
n-t,Math.min(o,n-ed)),r=n-s,a=f=>`${100*(Math.max(s,Math.min(n,f))-s)/r}%`,c=e.filter(f=>Date.parse(f.time)>s&&!cu(f));return i("div",{class:"lanes card",children:[
oe.cluster?.nodes.map(f=>{let d=nd(f,s,n);return i("div",{class:"lane",children:[i("span",{title:f.name,children:ee(f.name)}),i("div",{role:"img","aria-label":`${ee(
f.name)}: ${d.map(au).join(", ")}`,children:[d.map(h=>i("div",{class:h.up?"stretch":"stretch down",title:au(h),style:{left:a(h.from),right:`calc(100% - ${a(h.to)}\
)`}},h.from)),c.filter(h=>h.node===f.name).map(h=>i("div",{class:`mark kind-${h.kind}`,title:`${Ze(h.time)}: ${h.text}`,style:{left:a(Date.parse(h.time))}},h.id))]})]},
f.name)}),i("div",{class:"lane quiet","aria-hidden":"true",children:[i("span",{}),i("p",{children:[i("span",{children:[Mn(r)," ago"]}),i("span",{children:"now"})]})]})]})}
function td(e){return e?Date.parse(e):Number.POSITIVE_INFINITY}function cu(e){return e.kind==="node-up"||e.kind==="node-down"}function nd(e,t,n){let o=oe.events.
filter(c=>cu(c)&&c.subject===e.name&&Date.parse(c.time)>t).map(c=>({up:c.kind==="node-up",at:Date.parse(c.time)})),s=e.since?Date.parse(e.since):0;o.length===0&&
o.push({up:e.state==="up",at:s});let r=o[0],a=r.at>t&&!r.up?[{up:!0,from:t,to:r.at}]:[];return o.forEach((c,f)=>{let d=o[f+1]?.at??n;a.push({up:c.up,from:Math.max(
t,c.at),to:d})}),a}function au({up:e,from:t,to:n}){return`${e?"up":"away"} from ${Ze(new Date(t).toISOString())} to ${Ze(new Date(n).toISOString())}`}var fu=200,Yl=6e4,Jl=[{text:"10 min",millis:10*Yl},{text:"1 hour",millis:60*Yl},{text:"1 day",millis:1440*Yl}],du={"node-up":"Node up","node-down":"Node down","\
child-moved":"Child moved","child-started":"Child started","child-ended":"Child ended","process-crashed":"Process crashed",refused:"Refused",discovery:"Discover\
y",action:"Action","below-expected":"Too few nodes",problem:"Problem",resolved:"Resolved"};function mu({params:e}){let{events:t}=Wt(),[n,o]=se(fu),[s,r]=se(e.get(
"search")??""),a=e.get("kind")??"",c=e.get("node")??"",f=s.toLowerCase(),d=Jl.find(_=>_.text===e.get("span"))??Jl[1],h=t.filter(_=>(a?_.kind===a:f||!cl(_))&&(!c||
_.node===c||_.subject===c)&&(!f||`${_.text} ${_.subject} ${_.node}`.toLowerCase().includes(f))),y=[...new Set(t.map(_=>_.kind))].sort(),v=[...new Set(t.flatMap(
_=>_.node??[]))].sort();return i(ge,{children:[i("div",{class:"filters",children:[i(un,{what:"Search the events",value:s,onChange:r}),i(pu,{name:"kind",label:"K\
ind",value:a,options:y,all:"All but starts and ends of children",text:_=>du[_]??_}),i(pu,{name:"node",label:"Node",value:c,options:v,text:ee}),i("div",{class:"s\
witch",role:"group","aria-label":"Time that is drawn",children:Jl.map(_=>i("button",{type:"button","aria-pressed":_===d,onClick:()=>Te({span:_.text}),children:_.
text},_.text))})]}),i(uu,{events:h,longestMillis:d.millis}),i("p",{class:"found",role:"status",children:h.length===t.length?De(t.length,"event"):`${le(h.length)}\
 of ${De(t.length,"event")}`}),i("ol",{class:"timeline card",reversed:!0,children:h.slice(-n).reverse().map(_=>i(od,{event:_},_.id))}),h.length>n&&i("button",{type:"\
button",onClick:()=>o(n+fu),children:"Show older events"})]})}function od({event:e}){return i("li",{class:`kind-${e.kind}`,children:[i("time",{dateTime:e.time,children:Ze(
e.time)}),i("span",{class:"kind",children:du[e.kind]??e.kind}),i("span",{class:"text",children:[e.count!==void 0&&e.count>1&&i("strong",{children:[le(e.count),"\
 × "]}),(e.kind==="problem"||e.kind==="resolved")&&i("strong",{children:[e.subject,": "]}),e.text]}),i("span",{class:"quiet node",title:e.node,children:e.node&&
ee(e.node)})]})}function pu({name:e,label:t,value:n,options:o,all:s="All",text:r}){return i("label",{class:"field",children:[t,i("select",{value:n,onChange:a=>Te(
{[e]:a.currentTarget.value}),children:[i("option",{value:"",children:s}),o.map(a=>i("option",{value:a,children:r(a)},a))]})]})}function hu(){let{value:e,problem:t}=rn("api/voters",1e3);return t?i("p",{class:"problem",children:t}):e?e.registries.length===0?i("p",{class:"quiet",children:"\
No registry or supervisor with voters runs here."}):i(ge,{children:e.registries.map(n=>i(sd,{registry:n},n.name))}):i("p",{class:"quiet",children:"Asking the no\
de…"})}function sd({registry:e}){let{name:t,leader:n,term:o,quorum:s,voters:r,sessions:a=[]}=e,c=e.kind!=="supervisor",f=r.filter(d=>d.state==="up").length;return i(
"section",{class:"card",children:[i("h2",{children:t}),s===!1?i("p",{class:"problem",children:["No majority: ",f," of ",De(r.length,"voter")," up. ",c?"No name \
is granted":"No child runs"," until more come back."]}):i("p",{children:[f," of ",De(r.length,"voter")," up",c?n?`, led by ${ee(n)}`:", electing a leader":"; ch\
ildren run while a majority is",c&&o!==void 0&&` in term ${le(o)}`,"."]}),i("div",{class:"pair",children:[i("table",{children:[i("caption",{children:"Voters"}),
i("thead",{children:i("tr",{children:[i("th",{scope:"col",children:"Node"}),i("th",{scope:"col",children:"State"}),c&&i("th",{scope:"col",class:"number",children:"\
Entries behind"}),i("td",{})]})}),i("tbody",{children:r.map(d=>i("tr",{children:[i("th",{scope:"row",title:d.node,children:ee(d.node)}),i("td",{children:i("span",
{class:`state ${d.state}`,children:d.state==="lost"?"Lost":d.node===n?"Leader":"Up"})}),c&&i("td",{class:"number",children:le(d.behind)}),i("td",{children:c&&d.
state==="lost"&&i(At,{action:{name:"remove-voter",verb:"Remove",title:`Remove ${d.node} from the voters of ${t}`,body:{registry:t,node:d.node}}})})]},d.node))})]}),
i("table",{hidden:!c,children:[i("caption",{children:"Nodes that use it"}),i("thead",{children:i("tr",{children:[i("th",{scope:"col",children:"Node"}),i("th",{scope:"\
col",class:"number",children:"Lease left"})]})}),i("tbody",{children:a.map(d=>i("tr",{children:[i("th",{scope:"row",title:d.node,children:ee(d.node)}),i("td",{class:"\
number",children:d.leaseMillis===void 0?"–":`${(d.leaseMillis/1e3).toFixed(1)} s`})]},d.node))})]})]})]})}var Ql=[{name:"",title:"Cluster",view:nu},{name:"children",title:"Children",view:xi},{name:"processes",title:"Processes",view:iu},{name:"names",title:"Names",view:ou},
{name:"voters",title:"Voters",view:hu},{name:"timeline",title:"Timeline",view:mu}];function _u(){let{session:e}=Wt(),t=oi(),n=Qe(null),{name:o,title:s,view:r}=Ql.
find(a=>a.name===t.view)??Ql[0];return de(()=>{document.title=[s,e?.cluster,"Pando"].filter(Boolean).join(" · ")},[s,e?.cluster]),de(()=>{let a=c=>{let f=c.target.
matches("input, select, textarea"),d=n.current.querySelector("input[type=search]");c.key!=="/"||f||!d||(c.preventDefault(),d.focus())};return addEventListener("\
keydown",a),()=>removeEventListener("keydown",a)},[]),i(ge,{children:[i("header",{class:"top",children:[i("a",{class:"brand",href:"#/",children:[i("img",{src:"i\
con.svg",alt:"",width:"24",height:"24"}),e?.cluster||"Pando"]}),i("nav",{"aria-label":"Views",children:Ql.map(a=>i("a",{href:si(a.name),"aria-current":a.name===
o?"page":void 0,children:a.title},a.name))}),e&&i("p",{class:"who quiet",children:[e.user,", ",e.role==="operate"?"may act":"reads only"]})]}),i("main",{ref:n,class:`\
view-${o||"cluster"}`,children:[i("h1",{class:"unseen",children:s}),i(gi,{}),i(r,{...t},o)]}),i(hi,{}),i(ti,{closed:"This console is not open to all.",giver:"Th\
e cluster's operator",verb:"Open the console"})]})}Vr(i(_u,{}),document.body);oe.start();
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

var de,Bi,Sc,fn,ar,uo,Gi,ro,ji,cr,ur,kc,Ls=Symbol.for("pv"),co={},fo=[],xc=/^m(i|n|o|s|text|space)$/,Yi=Array.isArray,Ji=fo.slice,En=Object.assign;function Mn(e){
e&&e.parentNode&&e.remove()}function io(e,t,n,s,o){var i={type:e,props:t,key:n,ref:s,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Ls,__v:o||++Bi,__i:-1,__u:0};return!o&&de.vnode&&de.
vnode(i),i}function X(e){return e.children}function lo(e,t){this.props=e,this.context=t,this.__g=0}function Pn(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&Pn(e.__,e.__i+1)}function zi(e){(8&e.__g||(e.__g|=8,fn.push(e),uo++))&&ar==
de.debounceRendering||((ar=de.debounceRendering)||queueMicrotask)(Qi)}function Qi(){try{for(var e,t,n,s,o,i,a,u=1;fn.length;)if(de.__k&&de.__k(),fn.length>u&&fn.
sort(Gi),e=fn.shift(),u=fn.length,e&&8&e.__g&&(o=e.__P)&&(s=(t=e.__v).__e,i=[],a=[],(n=En({constructor:Ls},t)).__v=t.__v+1,de.vnode&&de.vnode(n),fr(o,n,t,e.__n,
o.namespaceURI,32&t.__u?[s]:null,i,s||Pn(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,tl(i,n,a),t.__=t.__e=null,n.__e!=s))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.
__e=null,n.__k.some(function(f){return f&&(n.__e=f.__e)})}finally{(uo=fn.length)&&(ar||queueMicrotask)(Qi)}}function Zi(e,t,n,s,o,i,a,u,f,p,h){var _,b,g,w,S,M,L,
k=s.__k||fo;for(Yi(t)||(t=[t]),f=Tc(n,t,k,f,M=t.length),_=0;_<M;_++)(g=n.__k[_])!=null&&(b=~g.__i&&k[g.__i]||co,g.__i=_,L=fr(e,g,b,o,i,a,u,f,p,h),w=g.__e,(b.ref!=
g.ref||8&b.__u)&&(b.ref&&dr(b.ref,null,g,b),g.ref&&h.push(g.ref,g.__c||w,g)),S=S||w,!(4&g.__u)||g.__v&&f&&f==b.__e&&typeof g.type=="function"?typeof g.type=="fu\
nction"&&L!==void 0?f=L:w&&(f=w.nextSibling):f=Xi(g,f,e,!b.__v),b.__&&(b.__=b.__e=null),g.__u&=-21);return n.__e=S,f}function Tc(e,t,n,s,o){var i,a,u,f,p,h,_,b,
g,w=n.length,S=w,M=0,L=0,k=e.__k=Array(o);for(i=0;i<o;i++)(a=t[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?
a=k[i]=io(null,a):Yi(a)?a=k[i]=io(X,{children:a}):a.constructor===Ls&&a.__b?a=k[i]=io(a.type,a.props,a.key,a.ref,a.__v):k[i]=a,f=i+M,a.__=e,a.__b=e.__b+1,u=null,
~(p=a.__i=Cc(a,n,f,S))&&(S--,(u=n[p])&&(u.__u|=2)),u&&u.__v?(a.__u|=16,p==f-1?M--:p==f+1?M++:p!=f&&(p>f?M--:M++,L=1)):(~p||(o>w?M--:o<w&&M++),typeof a.type!="fu\
nction"&&(a.__u|=4))):k[i]=null;if(L){for(h=[],_=[],i=0;i<o;i++)if((a=k[i])&&16&a.__u){for(M=0,b=h.length;M<b;)h[g=M+b>>1]<a.__i?M=g+1:b=g;h[M]=a.__i,_[i]=M+1}for(M=
h.length;i--;)_[i]&&(_[i]==M?M--:k[i].__u|=4)}if(S)for(i=0;i<w;i++)!(u=n[i])||2&u.__u||(u.__e==s&&(s=Pn(u)),pr(u,u));return s}function Xi(e,t,n,s){var o,i,a,u,f;
if(typeof e.type=="function"){if(e.props.__P)return t;if(o=e.__k)for(i=0;i<o.length;i++)(a=o[i])&&(a.__=e,t=Xi(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=Pn(e))&&
!t.parentNode&&(t=null),u=e.__e,f=t;f&&f.nodeType==8;)f=f.nextSibling;for(u!=f&&(!s&&n.moveBefore&&u.parentNode?n.moveBefore(u,t):n.insertBefore(u,t||null)),t=u;(t=
t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s"););return t}function Cc(e,t,n,s){var o,i=e.key,a=e.type,u=t[n],f=u&&!(2&u.__u);if(u===null&&i==null||f&&i==u.key&&a==u.type)return n;if(s>(f?1:0)){for(o=n-1;o>=0;o--)if((u=
t[o])&&!(2&u.__u)&&i==u.key&&a==u.type)return o;for(o=n+1;o<t.length;o++)if((u=t[o])&&!(2&u.__u)&&i==u.key&&a==u.type)return o}return-1}function Ki(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function oo(e,t,n,s,o){var i,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof s=="string"&&(e.style.
cssText=s=""),s)for(t in s)n&&t in n||Ki(e.style,t);if(n)for(t in n)s&&n[t]===s[t]||Ki(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof s=="function"||(a=ur[t]||(ur[t]=Mc(t)),(e.__a||(e.__a={}))[t]=cr,i=t!=(t=t.replace(ji,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,i):e.removeEventListener(t,a,i));else{if(o=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Mc(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[ro]==null)t[ro]=cr++;else if(t[ro]<this.__a[e])return;return n(de.event?de.event(t):t)}}}function fr(e,t,n,s,o,i,a,u,f,p){var h,
_,b,g,w,S,M,L,k,A,T,Y,$,J,B,te,K,P,G=t.type;if(t.constructor!==Ls)return null;128&n.__u&&(f=32&n.__u,h=n.__c.__z)&&(t.__u|=f,_=i=[],h.nodeType==8?u=ao(h,i):i.push(
h),u=i[0]||u),(h=de.__b)&&h(t);e:if(typeof G=="function"){b=a.length;try{if(L=t.props,k=(h=G.prototype)&&h.render,A=(h=G.contextType)&&s[h.__c],T=h?A?A.props.value:
h.__:s,(g=n.__c)?(t.__c=g,2&g.__g&&(g.__g|=1)):(k?t.__c=g=new G(L,T):(t.__c=g=new lo(L,T),g.constructor=G,g.render=Pc),A&&A.sub(g),g.state||(g.state={}),g.__n=s,
g.__g|=8,g.__h=[],g.__k=[]),k&&(g.__s||(g.__s=g.state),G.getDerivedStateFromProps&&(g.__s==g.state&&(g.__s=En({},g.__s)),En(g.__s,G.getDerivedStateFromProps(L,g.
__s)))),w=g.props,S=g.state,g.__v=t,n.__c){if(L!==w&&k&&!G.getDerivedStateFromProps&&g.componentWillReceiveProps&&g.componentWillReceiveProps(L,T),t.__v==n.__v&&
!(8&g.__g)||!(4&g.__g)&&g.shouldComponentUpdate&&g.shouldComponentUpdate(L,g.__s,T)===!1){t.__v!=n.__v&&(g.props=L,g.state=g.__s,g.__g&=-9),t.__e=n.__e,t.__k=n.
__k,t.__k.some(function(R){R&&(R.__=t)}),fo.push.apply(g.__h,g.__k),g.__k=[],g.__h.length&&a.push(g),u=Pn(n);break e}g.componentWillUpdate&&g.componentWillUpdate(
L,g.__s,T),k&&g.componentDidUpdate&&g.__h.push(function(){g.componentDidUpdate(w,S,M)})}else k&&!G.getDerivedStateFromProps&&g.componentWillMount&&g.componentWillMount(),
k&&g.componentDidMount&&g.__h.push(g.componentDidMount);g.context=T,g.props=L,g.__P=e,g.__g&=-5,Y=de.__r,$=k?1:25;do g.__g&=-9,Y&&Y(t),h=g.render(g.props,g.state=
g.__s,g.context);while(8&g.__g&&--$);k&&(fo.push.apply(g.__h,g.__k),g.__k=[]),g.state=g.__s,g.getChildContext&&(s=En({},s,g.getChildContext())),k&&n.__c&&g.getSnapshotBeforeUpdate&&
(M=g.getSnapshotBeforeUpdate(w,S)),J=h&&h.type===X&&h.key==null?h.props.children:h,L.__P&&(h=u,o=(e=L.__P).namespaceURI,f=i=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(R){R&&pr(R,R)}),n.__k=null),u=n.__k&&Pn(n,0)),u=Zi(e,J,t,n,s,o,i,a,u,f,p),L.__P&&(t.__e=null,u=h),t.__u&=-161,_&&_.some(Mn),g.__h.length&&a.push(g),
1&g.__g&&(g.__g&=-4)}catch(R){if(a.length=b,t.__v=null,f||i)if(R&&R.then){if(t.__u|=128|f,i){for(~(K=i.indexOf(u||void 0))||(K=i.length);(P=i[K-1])&&P.nodeType==
8;)K--;for(;K<i.length;K++)if(P=i[K])if(i[K]=null,B){if(P==te)break}else{if(P.nodeType!=8)break;P.data.startsWith("$s")&&(te=ao(B=P))}}if(!B){for(;u&&u.nodeType==
8&&u.nextSibling;)u=u.nextSibling;B=u}(h=ao(B=t.__c.__z||(t.__c.__z=B)))?(t.__e=B,u=h):t.__e=u,u=u&&u.nextSibling}else i&&i.some(Mn);else t.__e=n.__e;t.__k||(t.
__k=n.__k||[]),t.__k.some(function(D){D&&(D.__=t)}),R&&R.then||el(t),(h=n.__c)&&h.__v!=t&&((t.__c=h).__v=t),de.__e(R,t,n)}}else u=t.__e=Ec(n.__e,t,n,s,o,i,a,f,p,
e);return(h=de.diffed)&&h(t),u}function ao(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(
"$s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function el(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(el))}function tl(e,t,n){for(var s=0;s<
n.length;)dr(n[s++],n[s++],n[s++]);de.__c&&de.__c(t,e),e.some(function(o){try{e=o.__h,o.__h=[],e.some(function(i){i.call(o)})}catch(i){de.__e(i,o.__v)}})}function Ec(e,t,n,s,o,i,a,u,f,p){
var h,_,b,g,w,S,M,L,k=n.props||co,A=t.props,T=t.type;if(T=="svg"?o="http://www.w3.org/2000/svg":T=="math"?o="http://www.w3.org/1998/Math/MathML":o||(o="http://w\
ww.w3.org/1999/xhtml"),i){for(h=0;h<i.length;h++)if((w=i[h])&&(T?w.localName==T:w.nodeType==3)){e=w,i[h]=null;break}}if(!e){if(L=p.ownerDocument||document,!T)return L.
createTextNode(A);e=L.createElementNS(o,T,A.is?A:p),u&&(de.__m&&de.__m(t,i),u=!1),i=null}if(T){if(p=T=="template"&&e.content||e,i=T=="textarea"&&A.defaultValue!=
null?null:i&&Ji.call(p.childNodes),!u&&i)for(k={},h=0;h<e.attributes.length;h++)k[(w=e.attributes[h]).name]=w.value;for(h in k)w=k[h],h=="dangerouslySetInnerHTM\
L"?b=w:h=="children"||h in A||h=="value"&&"defaultValue"in A||h=="checked"&&"defaultChecked"in A||oo(e,h,null,w,o);for(h in A)w=A[h],h=="children"?g=w:h=="dange\
rouslySetInnerHTML"?_=w:h=="value"?S=w:h=="checked"?M=w:u&&typeof w!="function"||k[h]===w||oo(e,h,w,k[h],o);_?(u||b&&(_.__html==b.__html||_.__html==e.innerHTML)||
(e.innerHTML=_.__html),t.__k=[]):(b&&(e.textContent=""),(T=="foreignObject"||o=="http://www.w3.org/1998/Math/MathML"&&xc.test(T))&&(o="http://www.w3.org/1999/xh\
tml"),Zi(p,g,t,n,s,o,i,a,i?i[0]:n.__k&&Pn(n,0),u,f),i&&i.some(Mn)),u&&T!="textarea"||(h="value",T=="progress"&&S==null?e.removeAttribute(h):S==null||S===e[h]&&(T!=
"progress"||S)||oo(e,h,S,k[h],o),h="checked",M!=null&&M!=e[h]&&oo(e,h,M,k[h],o))}else k===A||u&&e.data==A||(e.data=A);return e}function dr(e,t,n,s){try{typeof e==
"function"?t?t.__x=e(t)||1:s&&(s=s.__c||s.__e)&&(t=s.__x)&&(s.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(o){de.__e(o,n)}}function pr(e,t,n){var s,
o,i,a;if(de.unmount&&de.unmount(e),!(s=e.ref)||s.current&&s.current!=e.__e||dr(s,null,t,e),s=e.__c){if(s.componentWillUnmount)try{s.componentWillUnmount()}catch(u){
de.__e(u,t)}s.__P=s.__n=null}if(s=e.__k)for(a=0;a<s.length;a++)s[a]&&pr(s[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((s=e.__c)&&(s=s.__z)&&(o=ao(s,i=[]))&&
(s==e.__e&&i.some(Mn),Mn(o),Mn(s)),Mn(e.__e)),e.__e=e.__c=e.__=null}function Pc(e,t,n){return this.constructor(e,n)}function nl(e,t){var n,s,o,i;de.__&&de.__(e,
t),t.nodeType==9&&(t=t.documentElement),s=(n=e&&32&e.__u)?null:t.__k,t.__k=io(X,{children:[e]}),o=[],i=[],fr(t,t.__k,s||co,co,t.namespaceURI,s?null:t.firstChild?
Ji.call(t.childNodes):null,o,s?s.__e:t.firstChild,n,i),tl(o,t.__k,i),t.__k.props.children=null}de={__e:function(e,t,n,s){for(var o,i,a;t=t.__;)if((o=t.__c)&&(t=o.__v)&&!(1&o.__g)){o.__g|=4;try{if((a=(i=o.constructor)&&i.getDerivedStateFromError)&&o.setState(
i.getDerivedStateFromError(e)),o.componentDidCatch&&(o.componentDidCatch(e,s||{}),a=1),a&&8&o.__g)return void(o.__g|=2)}catch(u){e=u}}throw uo=0,e}},Bi=0,Sc=function(e){
return e!=null&&e.constructor===Ls},lo.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=En({},this.state)),typeof e=="function"&&(e=
e(En({},n),this.props)),e&&(En(n,e),this.__v&&(t&&this.__k.push(t),zi(this)))},lo.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),zi(
this))},lo.prototype.render=X,fn=[],uo=0,Gi=function(e,t){return e.__v.__b-t.__v.__b},ro=Symbol(),ji=/(PointerCapture)$|Capture$/i,cr=0,ur={},kc=0;var cl,ft,sl,mr=Object.is,po=0,fl=[],mo=[],Je=de,ol=Je.__r,rl=Je.diffed,il=Je.__c,ll=Je.unmount;function Ds(e){var t=cl++;Je.__h&&Je.__h(ft,t,po||e),po=0;var n=ft.
__H||(ft.__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function ne(e){return po=1,ho(ml,e)}function ho(e,t,n){var s,o=Ds(2);return o.t=e,o.__c||(o.__=[n?n(t):
ml(void 0,t),function(i){var a=(o.__N||o.__)[0],u=o.t(a,i);mr(a,u)||(o.__N=[u,o.__[1]],o.__c.setState({}))}],o.__c=ft,ft.__f||(ft.__f=!0,ft.shouldComponentUpdate=
(s=ft.shouldComponentUpdate,function(i,a,u){var f=this.__H;if(!f)return!0;var p=!1,h=this.props!=i;if(f.__.some(function(b){b.__N&&(p=!0,mr(b.__[0],b.__N[0])||(h=
!0))}),s){var _=s.call(this,i,a,u);return p?_||h:_}return!p||h}))),o.__}function ue(e,t){var n=Ds(3);!Je.__s&&gr(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,ft.__H.__h.push(
n))}function go(e,t){var n=Ds(4);!Je.__s&&gr(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,ft.__h.push(n))}function nt(e){return po=5,dn(function(){return{current:e}},[])}function dn(e,t){var n=Ds(7);return gr(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function dl(){for(var e=Ds(11),t=ft.__v;!e.__;){var n=t.__c||t,s=n.__m||!t.__&&(n.__m=["P0",0]);s&&(e.__=s[0]+"-"+s[1]++),t=t.__}return e.__}function pl(e){for(var t,
n=[],s=function(){try{$s(t)}catch(o){e?Je.__e(o,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw o},n.push(t))}};t=mo.shift();)s();mo=n}function Ac(){var e;do for(pl(
1);e=fl.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some($s),t.__h.some(hr),t.__h=[]}catch(n){t.__h=[],Je.__e(n,e.__v)}}while(mo.length)}Je.__k=pl,Je.__r=function(e){
ol&&ol(e);var t=e.__c,n=t.__H;n&&(ft==t?t.__h=[]:(n.__h.some($s),n.__h.some(hr)),n.__h=[],n.__.some(function(s){s.__N&&(s.__=s.__N),s.u=s.__N=void 0})),ft=t,cl=
0},Je.diffed=function(e){rl&&rl(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&ul(fl.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),ft=null},Je.__c=function(e,t){
t.some(function(n){try{n.__h.some($s),n.__h=n.__h.filter(function(s){return!s.__||hr(s)})}catch(s){n.__h=[function(){throw s}]}}),il&&il(e,t)},Je.unmount=function(e){
ll&&ll(e);var t,n,s=e.__c;s&&s.__H&&(s.__H.__.some(function(o){try{if(o.__P&&o.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}o.__P=n,
ul(mo.push(o))}else $s(o)}catch(i){t=i}}),s.__H=void 0,t&&Je.__e(t,s.__v))};var al=typeof requestAnimationFrame=="function";function Lc(e){var t=function(){clearTimeout(
n),al&&cancelAnimationFrame(s),setTimeout(e)},n=setTimeout(t,35),s=al&&requestAnimationFrame(t)}function ul(e){e!=1&&sl==Je.requestAnimationFrame||((sl=Je.requestAnimationFrame)||
Lc)(Ac)}function $s(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function hr(e){e.__c=e.__()}function gr(e,t){return!e||e.length!=t.length||t.some(function(n,s){
return!mr(n,e[s])})}function ml(e,t){return typeof t=="function"?t(e):t}var _r="pando.token";var _o=class e extends Error{constructor(n,s,o){super(s);this.status=n;this.field=o}status;field;static of(n,s){let o=`the server answered ${n}`;try{let{error:i,
detail:a,field:u}=JSON.parse(s);return new e(n,i??a??o,u)}catch{return new e(n,s===""||s.startsWith("<")?o:s)}}},hl=()=>Promise.reject(new Error("nobody can be \
asked for a token")),yr;function gl(e){hl=e}async function $c(e){for(;;){let t=sessionStorage.getItem(_r);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof _o&&n.status===401))throw n}
t===sessionStorage.getItem(_r)&&(yr??=hl(t!==null).finally(()=>yr=void 0),sessionStorage.setItem(_r,await yr))}}function Rs(e,t,n,s=15e3){return $c(async o=>{let i=new Headers(
t.headers);o&&i.set("Authorization",o);let a=new AbortController,u=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,f=setTimeout(()=>a.abort(new Error("th\
e server does not answer")),s);try{let p=await fetch(e,{...t,headers:i,signal:u,cache:"no-store"});if(!p.ok)throw _o.of(p.status,await p.text());return await n(
p)}catch(p){throw p instanceof TypeError?new Error("the server cannot be reached"):p}finally{clearTimeout(f)}})}function An(e){return Rs(e,{},t=>t.json())}var Dc=Symbol.for("pv"),Rc=0;function r(e,t,n,s,o,i){t||(t={});var a,u,f=t;if("ref"in f&&typeof e!="function")for(u in f={},t)u=="ref"?a=t[u]:f[u]=t[u];var p={type:e,props:f,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:Dc,__v:--Rc,__i:-1,__u:0};return(o||i)&&(p.__source=o,p.__self=i),de.vnode&&de.vnode(p),p}function _l({closed:e,giver:t,verb:n}){let[s,o]=ne(),i=nt(null);return go(()=>gl(u=>new Promise(f=>o({refused:u,answer:f}))),[]),ue(()=>{s&&i.current.showModal()},
[s]),s?r("dialog",{ref:i,class:"login","aria-labelledby":"login-title",onClose:()=>i.current?.showModal(),children:r("form",{method:"dialog",onSubmit:u=>{u.preventDefault();
let f=new FormData(u.currentTarget).get("token");o(void 0),s.answer(f.trim())},children:[r("h2",{id:"login-title",children:"Sign in"}),r("p",{id:"login-problem",
children:[s.refused?"That token was refused.":e," ",t," can give you one."]}),r("label",{children:["Token",r("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),r("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),r("div",{class:"buttons",children:r("button",{type:"submit",class:"primary",children:n})})]})}):null}var yl=new Map;function br(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return yl.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function bl(){
let[e,t]=ne(br);return ue(()=>{let n=()=>t(br());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function vl(e){return yl.
get(e)??`#/${e}`}function _t(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function he(e){let{view:t,params:n}=br();for(let[s,o]of Object.
entries(e))o?n.set(s,o):n.delete(s);history.replaceState(null,"",_t(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}var Nc=25e3,wl=250,Ic=5e3;async function Sl(e,t,n=new AbortController().signal){let s=wl,o;for(;!n.aborted;){try{await Oc(e,o,n,{...t,message(i){o=i.id??o,s=wl,
t.message(i)}})}catch(i){if(n.aborted)return;t.failed(i instanceof TypeError?"the connection broke":i.message)}await new Promise(i=>setTimeout(i,s)),s=Math.min(
2*s,Ic)}}async function Oc(e,t,n,s){let o=new AbortController,i=()=>setTimeout(()=>o.abort(new Error("the server is silent")),Nc),u=await Rs(e,{headers:t===void 0?
{}:{"Last-Event-ID":t},signal:AbortSignal.any([o.signal,n])},async p=>p);s.opened();let f=i();try{let p=Fc(s.message),h=u.body.pipeThrough(new TextDecoderStream).
getReader();for(let _=await h.read();!_.done;_=await h.read())clearTimeout(f),f=i(),p(_.value)}finally{clearTimeout(f)}}function Fc(e){let t="",n={event:"messag\
e",data:""};return s=>{let o=(t+s).split(/\r?\n/);t=o.pop();for(let i of o){let a=i.indexOf(":"),u=a<0?i:i.slice(0,a),f=a<0?"":i.slice(a+1).replace(/^ /,"");i===
""?(n.data&&e(n),n={event:"message",data:""}):u==="data"?n.data+=n.data?`
${f}`:f:u==="event"?n.event=f:u==="id"&&(n.id=f)}}}var Hc=new Intl.NumberFormat("en"),Vc=new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit",second:"2-digit"}),qc=new Intl.DateTimeFormat("en-GB",{day:"\
numeric",month:"short",hour:"2-digit",minute:"2-digit"});function z(e){return e===void 0?"–":Hc.format(e)}function ve(e,t,n=`${t}s`){return`${z(e)} ${e===1?t:
n}`}function Mt(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=999.5&&n<t.length-1;)e/=1e3,n++;return`${e>=10||n===0?Math.round(e):e.toFixed(1)} ${t[n]}`}function Ln(e){
return`${Math.round(100*e)} %`}function tn(e){return`${e<9.95?Math.max(.1,e).toFixed(1):z(Math.round(e))} ms`}function Ie(e){let t=Math.max(0,Math.round(e/1e3));
return t<100?`${t} s`:t<6e3?`${Math.round(t/60)} min`:t<48*3600?`${Math.round(t/3600)} h`:`${Math.round(t/86400)} days`}function _e(e){if(!e)return"–";let t=new Date(
e);return t.toDateString()===new Date().toDateString()?Vc.format(t):qc.format(t)}var vr=new Set;function kl(e){let t=new Set;vr=new Set;for(let n of e.map(xl))(t.
has(n)?vr:t).add(n)}function Q(e){let t=xl(e);return t&&!vr.has(t)?t:e}function xl(e){return e.split("@")[0]}var pn={DOWN:"not running",TAKEN_OVER:"taken over",
DRAINED:"handed over",MOVED:"moved",REDISTRIBUTED:"redistributed",STARTED:"started"},Ns=Object.keys(pn),Tl={PENDING:"Its start failed, and is tried again",CRASHED:"\
It crashed too often, and starts again on demand after a pause",SUSPENDED:"Stopped: its node sees no majority",LOST_OWNER:"Its node is lost, and no other has ta\
ken it over yet"};function Et(e){return e.state&&Tl[e.state]?"DOWN":e.cause??"STARTED"}function ls(e){let t=e.state&&Tl[e.state];if(t)return t;let n=e.from&&Q(e.
from);switch(e.cause){case"STARTED":return"Started on request";case"TAKEN_OVER":return`Taken over: ${n??"its former node"} was lost or stopped`;case"DRAINED":return`\
Handed over by ${n??"its former node"} before it stopped`;case"MOVED":return`Moved${n?` from ${n}`:""} on request`;case"REDISTRIBUTED":return`Redistributed${n?`\
 from ${n}`:""}`;default:return"Unknown"}}function Is(e,t){return`${z(e)}${t?" or more":""}`}function It(e){return e.charAt(0).toUpperCase()+e.slice(1)}function as(e){
return e.replace(/%([0-9a-f]{4})/g,(t,n)=>String.fromCharCode(parseInt(n,16)))}function $n(e){return e.slice(e.lastIndexOf("$")+1)||e}var Wc=6,Uc=1800,zc=5e3,Kc=20,wr=class{constructor(t){this.supervisor=t}supervisor;byId=new Map;version=0;#e=[];#n=-1;#t=new Map;change({reset:t,changed:n=[],gone:s=[]}){
t&&(this.#t=new Map(this.byId),this.byId.clear());for(let o of n){let i=this.byId.get(o.id)??this.#t.get(o.id);this.byId.set(o.id,Bc(i,o))}for(let o of s)this.byId.
delete(o);this.version++}all(){return this.#n!==this.version&&(this.#e=[...this.byId.values()].sort((t,n)=>t.order<n.order?-1:t.order>n.order?1:0),this.#n=this.
version),this.#e}};function Bc(e,t){let n=e?.order??t.id.replace(/\d+/g,u=>u.padStart(12,"0")).toLowerCase(),o=e&&e.node===t.node&&e.since===t.since?e.former:e,
i={...t,order:n,...o&&{former:o}},a=i;for(let u=0;a&&u<Kc;u++)a=a.former;return a&&delete a.former,i}function kr(e,t){return e.from===t&&e.node!==t}function xr(e){
return e.kind==="child-started"||e.kind==="child-ended"}function Cl(e,t){return{time:Date.parse(e)/1e3,nodes:new Map(t)}}function Ml(e,t,n,s){let[o,i]=[e,t].map(
a=>{let u=a?.nodes.find(p=>p.name===n),f=u?.links?.find(p=>p.peer===s);return f&&{sent:f.sentBytes,seconds:Date.parse(u.reportedAt??a.time)/1e3}});if(!(!o||!i||
i.sent<o.sent||i.seconds<=o.seconds))return(i.sent-o.sent)/(i.seconds-o.seconds)}var Sr=class{session;cluster;recent=[];history=[];supervisors=new Map;events=[];connected=!1;problem;#e=new Set;#n=0;#t=!1;#r=0;#s;listen(t){
return this.#e.add(t),()=>this.#e.delete(t)}connect(t){this.#s&&(this.#s.withChildren||!t)||(this.#s?.stop.abort(),this.#s={withChildren:t,stop:new AbortController},
Sl(t?"api/live":"api/live?children=false",this.#l(),this.#s.stop.signal))}#l(){return{opened:()=>{this.connected=!0,An("api/session").then(t=>this.#o(()=>this.session=
t),t=>this.#o(()=>this.problem=t.message)),An("api/history").then(t=>this.#o(()=>this.#c(t)),()=>{})},message:t=>this.#o(()=>this.#a(t)),failed:t=>this.#o(()=>{
this.connected=!1,this.problem=t})}}now(){return this.cluster?Date.parse(this.cluster.time)+performance.now()-this.#r:Date.now()}get noun(){return this.session?.
noun??{one:"worker",many:"workers"}}counted(t){return ve(t,this.noun.one,this.noun.many)}node(t){return this.cluster?.nodes.find(n=>n.name===t)}up(){return this.
cluster?.nodes.filter(t=>t.state==="up")??[]}childrenOn(t){let n=0;for(let{byId:s}of this.supervisors.values())for(let o of s.values())o.node===t&&n++;return n}childrenFrom(t){
let n=0;for(let{byId:s}of this.supervisors.values())for(let o of s.values())kr(o,t)&&n++;return n}takenOverSince(t){let n=new Date(t).toISOString(),s=0;for(let{
byId:o}of this.supervisors.values())for(let i of o.values())i.cause==="TAKEN_OVER"&&(i.since??"")>=n&&s++;return s}#a({event:t,data:n}){t==="cluster"?this.#u(JSON.
parse(n)):t==="children"?this.#f(JSON.parse(n)):t==="event"&&this.#d(JSON.parse(n))}#u(t){this.cluster=t,kl(t.nodes.map(s=>s.name)),this.#r=performance.now(),this.#i(
[Cl(t.time,t.nodes.flatMap(s=>s.load?[[s.name,s.load]]:[]))]),this.recent.push(t),this.recent.length>Wc&&this.recent.shift();let n=t.supervisors?.map(s=>s.name);
if(n)for(let s of this.supervisors.keys())n.includes(s)||this.supervisors.delete(s)}#c({samples:t}){this.#i(t.map(({time:n,nodes:s})=>Cl(n,Object.entries(s))))}#i(t){
let n=new Map([...this.history,...t].map(s=>[s.time,s]));this.history=[...n.values()].sort((s,o)=>s.time-o.time).slice(-Uc)}#f(t){let n=this.supervisors.get(t.supervisor);
n||this.supervisors.set(t.supervisor,n=new wr(t.supervisor)),n.change(t)}#d(t){if(t.id<=this.#n&&(this.events=[]),this.#n=t.id,this.events.splice(this.events.findLastIndex(
n=>n.time<=t.time)+1,0,t),this.events.length>zc){let n=this.events.findIndex(xr);this.events.splice(Math.max(0,n),1)}}#o(t){t(),!this.#t&&(this.#t=!0,requestAnimationFrame(
()=>{this.#t=!1;for(let n of this.#e)n()}))}},q=new Sr;function Gt(){let[,e]=ho(t=>t+1,0);return ue(()=>q.listen(()=>e(void 0)),[]),q}function qe(e,t=2e3){let[n,s]=ne({});return ue(()=>{if(e===void 0)return;let o,i=!1,
a=async()=>{if(!document.hidden){let u=await Pl(e);if(i)return;s({...u,path:e})}o=setTimeout(a,t)};return a(),()=>{i=!0,clearTimeout(o)}},[e,t]),n.path===e?n:{}}
function El(e){let[t,n]=ho(i=>i+1,0),[s,o]=ne({});return ue(()=>{let i=!1;return Pl(e).then(a=>!i&&o({...a,round:t})),()=>{i=!0}},[e,t]),{...s,busy:s.round!==t,
reload:()=>n(void 0)}}function Pl(e){return An(e).then(t=>({value:t}),t=>({problem:t.message}))}var Gc=1e4,Al=()=>{};function Tr(e){Al(e)}function Ll(){let[e,t]=ne("");return Al=t,ue(()=>{let n=setTimeout(()=>t(""),Gc);return()=>clearTimeout(n)},[e]),r("di\
v",{role:"status",class:"said",children:e&&r("p",{children:e})})}function Cr(e,t,n){let s={method:"POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(t)};return Rs(`api/actions/${e}${n?"?dry-run=true":""}`,
s,o=>o.json())}var $l=()=>{};function Re({action:e,label:t=`${e.verb}…`}){return q.session?.role!=="operate"?null:r("button",{type:"button",class:"action",onClick:()=>$l(e),
children:t})}function Dl(){let[e,t]=ne();return ue(()=>{$l=s=>{Tr(""),t(s)}},[]),r(X,{children:[e&&r(jc,{action:e,closed:s=>{t(void 0),Tr(s)}}),r(Ll,{})]})}function jc({
action:e,closed:t}){let n=nt(null),[s,o]=ne(e.choice?.options[0]?.value??""),[i,a]=ne(),[u,f]=ne(),[p,h]=ne(!1),_=nt(""),b=e.choice?{...e.body,[e.choice.field]:s}:
e.body;return ue(()=>n.current.showModal(),[]),ue(()=>{let w=!1;return a(void 0),f(void 0),Cr(e.name,b,!0).then(S=>!w&&a(S),S=>!w&&f(S.message)),()=>{w=!0}},[s]),
r("dialog",{ref:n,class:"confirmation","aria-labelledby":"action-title",onClose:()=>t(_.current),children:r("form",{method:"dialog",onSubmit:async w=>{w.preventDefault(),
h(!0);try{_.current=`Done: ${(await Cr(e.name,b,!1)).text}`,e.done?.(),n.current?.close()}catch(S){f(S.message),h(!1)}},children:[r("h2",{id:"action-title",children:e.
title}),e.choice&&r("label",{children:[e.choice.label,r("select",{value:s,onChange:w=>o(w.currentTarget.value),children:e.choice.options.map(w=>r("option",{value:w.
value,children:w.text},w.value))})]}),r("div",{class:"plan","aria-live":"polite",children:[u&&r("p",{class:"problem",children:u}),!u&&(i?r("p",{children:i.text}):
r("p",{class:"quiet",children:"Asking what would happen…"}))]}),r("div",{class:"buttons",children:[r("button",{type:"button",onClick:()=>n.current.close(),children:"\
Cancel"}),r("button",{type:"submit",class:"danger",disabled:p||!i||u!==void 0,children:p?"Working…":e.verb})]})]})})}function Os(e,t){return e.state==="up"?e.sees?.includes(t.name):void 0}function Rl(e){let t=e.nodes.filter(n=>e.nodes.some(s=>s!==n&&Os(s,n)));return t.flatMap(
(n,s)=>t.slice(s+1).filter(o=>Os(n,o)===!1||Os(o,n)===!1).map(o=>[n,o]))}var Mr=4;function Nl(){let{cluster:e,connected:t,problem:n}=q,s=!t&&n,o=e?.problems??[],i=e&&Jc(e),a=s||i?"critical":o[0]?.severity;return r("div",{class:a?`not\
ice ${a}`:"unseen",role:"status",children:[s&&r("p",{class:"headline",children:["No connection: ",n,".",e&&` You see the state of ${_e(e.time)}.`," Try another \
node's console."]}),!s&&o[0]&&r("p",{class:"headline",children:Yc(e,o)}),i&&r("p",{children:i}),o.map(({check:u,reason:f,nodes:p})=>r("p",{children:[r("strong",
{children:[u!=="node"&&`${u} on `,Il(p.map(Q),"other node"),":"]})," ",f,"."]},`${u} ${f}`))]})}function Yc({nodes:e},t){let n=e.filter(o=>o.state!=="left").length,
s=e.filter(o=>o.ready).length;return s===0?"Outage: no node in reach is ready, so requests fail.":t.every(({severity:o,check:i})=>o==="info"||i==="zones")?"All \
nodes are ready.":`Degraded: ${s} of ${ve(n,"node")} ready to serve requests.`}function Jc(e){let t=Rl(e).map(([n,s])=>`${Q(n.name)} and ${Q(s.name)}`);return t.
length>0?`A partition: ${Il(t,"other pair")} do not see each other.`:void 0}function Il(e,t){return e.slice(0,Mr).join(", ")+(e.length>Mr?`, and ${ve(e.length-Mr,
t)}`:"")}function Dn({entity:e}){let[t="",...n]=e.split("/");return r("a",{href:_t("entity",{kind:t,id:n.join("/")}),children:as(e)})}function yo({kind:e="",id:t=""}){let{value:n}=qe("api/entities?bounded=true",5e3),[s,o]=ne(e),[i,a]=ne(t),u=[...new Set([...n?.kinds.map(h=>h.kind)??[],s])].filter(
Boolean),f=s||u[0];return r("form",{class:"entity-search",role:"search",onSubmit:h=>{h.preventDefault(),f&&(location.hash=_t("entity",{kind:f,id:i}))},children:[
r("select",{"aria-label":"Kind",value:f,onChange:h=>o(h.currentTarget.value),children:u.map(h=>r("option",{children:h},h))}),r("input",{type:"search","aria-labe\
l":"Id",placeholder:"Id of an entity",value:i,onInput:h=>a(h.currentTarget.value)}),r("button",{type:"submit",class:"primary",disabled:!f,children:"Find"})]})}function mn({columns:e,numbers:t,rows:n}){let s=t?"number":void 0;return r("table",{children:[r("thead",{children:r("tr",{children:e.map((o,i)=>r("th",{scope:"c\
ol",class:i>0?s:void 0,children:o},o))})}),r("tbody",{children:n.map(([o,...i],a)=>r("tr",{children:[r("th",{scope:"row",children:o}),i.map((u,f)=>r("td",{class:s,
"data-title":e[f+1],children:u},f))]},a))})]})}function Ol(){let{value:e,problem:t}=qe("api/application");return r(X,{children:[r(yo,{}),t&&r("p",{class:"problem",children:t}),e?r(Qc,{...e}):!t&&r("p",{class:"\
quiet",children:"Asking the nodes…"})]})}function Qc({minutes:e,deadLetters:t,requests:n,jobs:s,schedules:o,singletons:i}){let a=`last ${e} minutes`;return r(
X,{children:[r(Fs,{title:"Dead letters",note:"by cause",section:t,children:r("ul",{class:"plain entries",children:t.rows.map(u=>r(Zc,{...u},JSON.stringify(u.cause)))})}),
r(Fs,{title:"Requests",note:a,section:n,empty:"No entity has had a request.",children:r(mn,{numbers:!0,columns:["Request","Count","Errors","Median","p99"],rows:n.
rows.map(Xc)})}),r(Fs,{title:"Jobs",note:`attempts of the ${a}`,section:s,children:r(mn,{numbers:!0,columns:["Class","Waiting","Longest wait","Running","Attempt\
s","Failures","Median","p99",""],rows:s.rows.map(ef)})}),r(Fs,{title:"Schedules",section:o,children:r(mn,{columns:["Schedule","Last run","Next run"],rows:o.rows.
map(tf)})}),r(Fs,{title:"Singletons",section:{rows:i,missing:[]},children:r(mn,{columns:["Singleton","Node"],rows:i.map(nf)})})]})}function Fs({title:e,note:t,section:{
rows:n,missing:s},empty:o,children:i}){return n.length===0&&s.length===0&&!o?null:r("section",{class:"card","aria-label":e,children:[r("h2",{children:[e," ",r("\
small",{class:"quiet",children:t})]}),s.map(a=>r("p",{class:"problem",children:["Incomplete: ",a]},a)),n.length>0?i:s.length===0&&r("p",{class:"quiet",children:o})]})}
function Zc({cause:e,count:t,more:n,latest:s,entity:o}){return r("li",{children:[r("div",{class:"what",children:[r("p",{children:[r("strong",{children:[Is(t,n),
" × ",e.kind]}),": ",e.type," ",$n(e.content)]}),r("p",{class:"bad",children:e.error}),r("p",{class:"quiet",children:["The latest at ",_e(s),", for ",r(Dn,{entity:o})]})]}),
r(Re,{action:{name:"retry-cause",verb:"Retry",title:"Retry the dead letters of this cause",body:{...e}}})]})}function Xc({kind:e,request:t,way:n,traffic:s}){return[
r(X,{children:[r("strong",{children:e})," ",t," ",r("span",{class:"quiet",children:n})]}),...Fl(s)]}function ef({name:e,backlog:t,attempts:n}){let s=t?.paused?{
name:"resume-jobs",verb:"Resume",title:`Resume ${$n(e)}`}:{name:"pause-jobs",verb:"Pause",title:`Pause ${$n(e)}`};return[r(X,{children:[r("strong",{title:e,children:$n(
e)})," ",t?.paused&&r("span",{class:"bad",children:"paused"})]}),t?Is(t.waiting,t.moreWaiting):"–",t?.waitMillis?Ie(t.waitMillis):"–",z(t?.running),...n?Fl(
n):["0","0","–","–"],r(Re,{action:{...s,body:{class:e}}})]}function Fl({count:e,errors:t,medianMillis:n,p99Millis:s}){return[z(e),r("span",{class:t>0?"bad":
void 0,children:z(t)}),tn(n),tn(s)]}function tf({name:e,timetable:t,last:n,next:s,problem:o}){return[r(Hl,{name:e,note:t,problem:o}),n?`${_e(n.due)} on ${Q(n.node)}\
, ${n.status}`:"–",_e(s)]}function nf({name:e,node:t,problem:n}){return[r(Hl,{name:e,problem:n}),t?Q(t):r("span",{class:"bad",children:"none"})]}function Hl({
name:e,note:t,problem:n}){return r(X,{children:[r("strong",{children:e})," ",r("span",{class:"quiet",children:t}),n&&r("p",{class:"bad",children:n})]})}function us({title:e,onClose:t,children:n}){let s=nt(null),o=()=>{s.current.contains(document.activeElement)&&document.querySelector(".list")?.focus(),t()};return ue(
()=>{let i=a=>{a.key==="Escape"&&!document.querySelector("dialog[open]")&&o()};return addEventListener("keydown",i),()=>removeEventListener("keydown",i)},[t]),r(
"aside",{ref:s,class:"panel card","aria-label":e,children:[r("header",{children:[r("h2",{children:e}),r("button",{type:"button",class:"close","aria-label":"Clos\
e",onClick:o,children:"✕"})]}),n]})}function Rn({node:e,pid:t}){return r("a",{href:_t("processes",{node:e,pid:t}),onClick:n=>n.stopPropagation(),children:t})}function Vl({child:e,supervisor:t}){let n=[];for(let o=e;o;o=o.former)n.push(o);let s=q.events.filter(o=>o.subject===e.id);return r(us,{title:e.id,onClose:()=>he(
{child:""}),children:[r("dl",{class:"facts rows",children:[r("div",{children:[r("dt",{children:"Node"}),r("dd",{children:e.node})]}),r("div",{children:[r("dt",{
children:"Since"}),r("dd",{children:_e(e.since)})]}),e.pid&&r("div",{children:[r("dt",{children:"Process"}),r("dd",{children:r(Rn,{node:e.node,pid:e.pid})})]})]}),
r("h3",{children:"Where it has been"}),r("ol",{class:"moves",children:n.map(o=>r("li",{class:`fate-${Et(o)}`,children:[r("strong",{children:Q(o.node)}),", since\
 ",_e(o.since),r("br",{}),ls(o)]},`${o.node} ${o.since}`))}),r("p",{class:"quiet",children:"The list begins with the last move before this page was opened."}),s.
length>0&&r(X,{children:[r("h3",{children:"Events"}),r("ol",{class:"moves",children:s.map(o=>r("li",{children:[_e(o.time),": ",o.text]},o.id))})]}),r(Er,{child:e,
supervisor:t})]})}function Er({child:e,supervisor:t}){let n={supervisor:t,child:e.id},s=q.up().filter(i=>i.name!==e.node),o=s.map(i=>({value:i.name,text:i.name}));
return r("div",{class:"buttons",children:[s.length>0&&r(Re,{action:{name:"move",verb:"Move",title:`Move ${e.id}`,body:n,choice:{field:"to",label:"To",options:o}}}),
r(Re,{action:{name:"restart",verb:"Restart",title:`Restart ${e.id}`,body:n}})]})}function Nn(e){let[t,n]=ne(()=>matchMedia(e).matches);return ue(()=>{let s=matchMedia(e),o=()=>n(s.matches);return s.addEventListener("change",o),()=>s.removeEventListener(
"change",o)},[e]),t}function cs(e){let[t,n]=ne(e);return ue(()=>{let s=setTimeout(()=>n(e),150);return()=>clearTimeout(s)},[e]),t}var bo="(max-width: 44rem)";function fs(){
let e=nt(null),[t,n]=ne({width:0,height:0});return go(()=>{let s=e.current,o=()=>n({width:s.clientWidth,height:s.clientHeight}),i=new ResizeObserver(o);return i.
observe(s),o(),()=>i.disconnect()},[]),{ref:e,...t}}var ql=8,Pr=34,sf=34,of=56;function jt({label:e,kind:t,columns:n,count:s,row:o,sorted:i,onSort:a,selected:u,onSelect:f,branch:p,onShow:h,empty:_}){let b=dl(),g=Nn(
bo)?of:sf,{ref:w,height:S}=fs(),[M,L]=ne(0),[k,A]=ne(-1),T=Math.max(0,Math.min(Math.floor(M/g),s-1)-ql),Y=Math.min(s,Math.ceil((M+S)/g)+ql),$=Math.min(k,s-1);ue(
()=>h?.(T,Y),[T,Y]);let J=D=>{let F=Math.max(0,Math.min(s-1,D)),ee=w.current;A(F);let V=F*g,Fe=V+g-(ee.clientHeight-Pr);V<ee.scrollTop?ee.scrollTop=V:Fe>ee.scrollTop&&
(ee.scrollTop=Fe)},B=D=>{let F=$<0?void 0:p?.($);F?.open===!D&&F.toggle()},te=()=>{$>=0&&f?.($)},K=Math.max(1,Math.floor((S-Pr)/g)-1),P={ArrowDown:()=>J($+1),ArrowUp:()=>J(
$-1),PageDown:()=>J($+K),PageUp:()=>J($-K),Home:()=>J(0),End:()=>J(s-1),Enter:te," ":te,...p&&{ArrowRight:()=>B(!0),ArrowLeft:()=>B(!1)}},G=D=>{let F=D.ctrlKey||
D.altKey||D.metaKey?void 0:P[D.key];!F||s===0||D.target!==D.currentTarget||(D.preventDefault(),F())},R=[];for(let D=T;D<Y;D++){let F=p?.(D),[ee,...V]=o(D);R.push(
r("div",{id:`${b}-${D}`,role:"row","aria-rowindex":D+2,"aria-selected":f&&(u?.(D)??!1),"aria-level":F?.level,"aria-expanded":F?.open,class:D===$?"row cursor":"r\
ow",style:{height:`${g}px`},onClick:()=>{A(D),f?.(D)},children:[r("div",{role:"gridcell",class:"cell",children:ee}),r("div",{role:"presentation",class:"rest",children:V.
map((Fe,ke)=>r("div",{role:"gridcell",class:"cell",children:Fe},ke))})]},D))}return r("div",{ref:w,class:`list ${t} ${f?"selectable":""}`,role:p?"treegrid":"gri\
d","aria-label":e,"aria-rowcount":s+1,"aria-activedescendant":$>=T&&$<Y?`${b}-${$}`:void 0,tabIndex:0,onKeyDown:G,onScroll:D=>L(D.currentTarget.scrollTop),children:[
r("div",{role:"rowgroup",class:"head",style:{height:`${Pr}px`},children:r("div",{role:"row","aria-rowindex":1,class:"row",children:n.map(D=>r(rf,{column:D,sorted:i,
onSort:a},D.title))})}),r("div",{role:"rowgroup",class:"body",children:[s===0&&r("div",{role:"row",children:r("div",{role:"gridcell",class:"empty",children:_})}),
r("div",{role:"presentation",style:{height:`${s*g}px`},children:r("div",{role:"presentation",style:{transform:`translateY(${T*g}px)`},children:R})})]})]})}function rf({
column:e,sorted:t,onSort:n}){let s=t!==void 0&&t.by===e.sort,o=t?.down?"descending":"ascending";return r("div",{role:"columnheader",class:"cell","aria-sort":s?o:
void 0,children:e.sort&&n?r("button",{type:"button",class:"sort",onClick:()=>n(e.sort),children:[e.title,r("span",{"aria-hidden":"true",children:s?t.down?" ↓":
" ↑":""})]}):e.title})}function Wl({label:e,children:t,total:n,matches:s,version:o,onPick:i}){let{ref:a,width:u}=fs(),f=Nn("(prefers-color-scheme: dark)"),p=Nn(bo),h=lf(n)-(p?2:0),_=Math.
max(1,Math.floor(u/h)),b=Math.max(1,Math.ceil(t.length/_))*h;ue(()=>{let w=a.current.querySelector("canvas"),S=devicePixelRatio;w.width=u*S,w.height=b*S;let M=w.
getContext("2d");M.scale(S,S);let L=getComputedStyle(w),k=Object.fromEntries(Object.keys(pn).map(A=>[A,L.getPropertyValue(`--fate-${A}`)]));t.forEach((A,T)=>{M.
fillStyle=k[Et(A)],M.globalAlpha=s(A)?1:.15,M.fillRect(T%_*h,Math.floor(T/_)*h,h-1,h-1)})},[o,u,b,f]);let g=w=>{let S=Math.min(_-1,Math.floor(w.offsetX/h));return t[Math.
floor(w.offsetY/h)*_+S]};return r("div",{ref:a,class:"map",children:r("canvas",{role:"img","aria-label":e,style:{height:`${b}px`,width:`${u}px`},onMouseMove:w=>{
let S=g(w);w.currentTarget.title=S?`${S.id}: ${ls(S)}`:""},onClick:w=>{let S=g(w);S&&i(S)}})})}function lf(e){return e>12e3?4:e>4e3?5:e>800?8:12}function Ul({children:e,matches:t,filter:n,chosen:s}){let o=dn(()=>Object.groupBy(af(e.all()),a=>a.node),[e,e.version]),i=[...new Set([...q.up().map(a=>a.name),
...Object.keys(o)])].sort();return r("div",{class:"maps",children:i.map(a=>{let u=o[a]??[];return r("section",{class:s===a?"chosen":"",children:[r("h2",{children:r(
"button",{type:"button","aria-pressed":s===a,title:a,onClick:()=>he({node:s===a?"":a}),children:[Q(a)," ",r("span",{class:"quiet",children:z(u.length)})]})}),r(
Wl,{label:`${q.counted(u.length)} on ${Q(a)}: ${uf(u)}`,children:u,total:e.byId.size,matches:t,version:`${e.version} ${n}`,onPick:f=>he({child:f.id})})]},a)})})}
function af(e){let t=Object.groupBy(e,Et);return Ns.flatMap(n=>t[n]??[])}function uf(e){let t=Object.groupBy(e,Et);return Ns.flatMap(n=>t[n]?`${z(t[n].length)} ${pn[n]}`:
[]).join(", ")}function Yt({what:e,value:t,onChange:n}){return r("input",{type:"search","aria-label":e,placeholder:e,value:t,onInput:s=>{n(s.currentTarget.value),he({search:s.
currentTarget.value})}})}var cf=[{title:"Node",sort:"node"},{title:"Since",sort:"since"},{title:"Why there",sort:"why"}];function Kl({params:e}){let{supervisors:t,cluster:n}=Gt(),s=n?.supervisors?.
map(a=>a.name)??[...t.keys()],o=e.get("supervisor")??s[0],i=o===void 0?void 0:t.get(o);return r(X,{children:[s.length>1&&r("label",{class:"field",children:["Sup\
ervisor",r("select",{value:o,onChange:a=>he({supervisor:a.currentTarget.value,child:""}),children:s.map(a=>r("option",{children:a},a))})]}),i?r(ff,{children:i,params:e},
o):r("p",{class:"quiet",children:n&&s.length===0?"No distributed supervisor runs here.":`Waiting for the ${q.noun.many}…`})]})}function ff({children:e,params:t}){
let[n,s]=ne(t.get("search")??""),[o,i,a]=["node","from","why"].map(S=>t.get(S)??""),u=t.get("sort")??"id",f=t.get("down")==="yes",p=JSON.stringify([n,o,i,a]),h=n.
toLowerCase(),_=S=>(!o||S.node===o)&&(!i||kr(S,i))&&(!a||Et(S)===a)&&(!h||S.id.toLowerCase().includes(h)),b=dn(()=>df(e.all().filter(_),u,f),[e.version,p,u,f]),
g=q.counted(e.byId.size),w=e.byId.get(t.get("child")??"");return r("div",{class:`split ${w?"open":""}`,children:[r("div",{class:"main",children:[r("div",{class:"\
filters",children:[r(Yt,{what:`Search for a ${q.noun.one}`,value:n,onChange:s}),r(mf,{children:e,chosen:a})]}),r(Ul,{children:e,matches:_,filter:p,chosen:o}),r(
"div",{class:"found",children:[r("p",{role:"status",children:b.length===e.byId.size?g:`${z(b.length)} of ${g}`}),o&&r(zl,{name:"node",text:`on ${Q(o)}`}),i&&r(zl,
{name:"from",text:`from ${Q(i)}`})]}),r(jt,{label:It(q.noun.many),kind:"children",columns:[{title:It(q.noun.one),sort:"id"},...cf],count:b.length,row:S=>pf(b[S]),
sorted:{by:u,down:f},onSort:S=>he({sort:S,down:S===u&&!f?"yes":""}),selected:S=>b[S]===w,onSelect:S=>he({child:b[S].id}),empty:`No ${q.noun.one} matches.`})]}),
w&&r(Vl,{child:w,supervisor:e.supervisor})]})}function df(e,t,n){if(t!=="id"){let s=o=>t==="why"?pn[Et(o)]:o[t]??"";e.sort((o,i)=>s(o)<s(i)?-1:s(o)>s(i)?1:0)}return n?
e.reverse():e}function pf(e){return[e.id,r("span",{title:e.node,children:Q(e.node)}),_e(e.since),r("span",{class:`why fate-${Et(e)}`,children:ls(e)})]}function mf({
children:e,chosen:t}){let n=dn(()=>Object.groupBy(e.byId.values(),Et),[e.version]);return r("div",{class:"fates",role:"group","aria-label":"Why they run there",
children:Ns.filter(s=>n[s]||s===t).map(s=>r("button",{type:"button",class:`chip fate-${s}`,"aria-pressed":t===s,onClick:()=>he({why:t===s?"":s}),children:[pn[s],
" ",z(n[s]?.length??0)]},s))})}function zl({name:e,text:t}){return r("button",{type:"button",class:"chip","aria-label":`${t}: remove this filter`,onClick:()=>he(
{[e]:""}),children:[t," ✕"]})}var hf="uplot",gf="u-hz",_f="u-vt",yf="u-title",bf="u-wrap",vf="u-under",wf="u-over",Sf="u-axis",Fn="u-off",kf="u-select",xf="u-cursor-x",Tf="u-cursor-y",Cf="u-\
cursor-pt",Mf="u-legend",Ef="u-live",Pf="u-inline",Af="u-series",Lf="u-marker",Bl="u-label",$f="u-value",Vs="width",qs="height";var Gl="bottom",ds="left",Ar="right",Gr="#000",jl=Gr+"0",Lr="mousemove",Yl="mousedown",$r="mouseup",Jl="mouseenter",Ql="mouseleave",Zl="dblclick",Df="resize",Rf="\
scroll",Xl="change",xo="dppxchange",jr="--",bs=typeof window<"u",Or=bs?document:null,ms=bs?window:null,Nf=bs?navigator:null,pe,vo;function Fr(){let e=devicePixelRatio;
pe!=e&&(pe=e,vo&&Vr(Xl,vo,Fr),vo=matchMedia(`(min-resolution: ${pe-.001}dppx) and (max-resolution: ${pe+.001}dppx)`),Hn(Xl,vo,Fr),ms.dispatchEvent(new CustomEvent(
xo)))}function yt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Hr(e,t){let n=e.classList;n.contains(t)&&n.remove(t)}function Ee(e,t,n){
e.style[t]=n+"px"}function Ot(e,t,n,s){let o=Or.createElement(e);return t!=null&&yt(o,t),n?.insertBefore(o,s),o}function Pt(e,t){return Ot("div",e,t)}var ea=new WeakMap;
function Jt(e,t,n,s,o){let i="translate("+t+"px,"+n+"px)",a=ea.get(e);i!=a&&(e.style.transform=i,ea.set(e,i),t<0||n<0||t>s||n>o?yt(e,Fn):Hr(e,Fn))}var ta=new WeakMap;
function na(e,t,n){let s=t+n,o=ta.get(e);s!=o&&(ta.set(e,s),e.style.background=t,e.style.borderColor=n)}var sa=new WeakMap;function oa(e,t,n,s){let o=t+""+n,i=sa.
get(e);o!=i&&(sa.set(e,o),e.style.height=n+"px",e.style.width=t+"px",e.style.marginLeft=s?-t/2+"px":0,e.style.marginTop=s?-n/2+"px":0)}var Yr={passive:!0},If={...Yr,
capture:!0};function Hn(e,t,n,s){t.addEventListener(e,n,s?If:Yr)}function Vr(e,t,n,s){t.removeEventListener(e,n,Yr)}bs&&Fr();function Ft(e,t,n,s){let o;n=n||0,s=
s||t.length-1;let i=s<=2147483647;for(;s-n>1;)o=i?n+s>>1:bt((n+s)/2),t[o]<e?n=o:s=o;return e-t[n]<=t[s]-e?n:s}function $a(e){return(n,s,o)=>{let i=-1,a=-1;for(let u=s;u<=
o;u++)if(e(n[u])){i=u;break}for(let u=o;u>=s;u--)if(e(n[u])){a=u;break}return[i,a]}}var Da=e=>e!=null,Ra=e=>e!=null&&e>0,Mo=$a(Da),Of=$a(Ra);function Ff(e,t,n,s=0,o=!1){
let i=o?Of:Mo,a=o?Ra:Da;[t,n]=i(e,t,n);let u=e[t],f=e[t];if(t>-1)if(s==1)u=e[t],f=e[n];else if(s==-1)u=e[n],f=e[t];else for(let p=t;p<=n;p++){let h=e[p];a(h)&&(h<
u?u=h:h>f&&(f=h))}return[u??we,f??-we]}function Eo(e,t,n,s){let o=la(e),i=la(t);e==t&&(o==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?nn:Na,u=o==1?bt:At,f=i==1?At:bt,
p=u(a(Ue(e))),h=f(a(Ue(t))),_=hs(n,p),b=hs(n,h);return n==10&&(p<0&&(_=Se(_,-p)),h<0&&(b=Se(b,-h))),s||n==2?(e=_*o,t=b*i):(e=Ha(e,_),t=Po(t,b)),[e,t]}function Jr(e,t,n,s){
let o=Eo(e,t,n,s);return e==0&&(o[0]=0),t==0&&(o[1]=0),o}var Qr=.1,ra={mode:3,pad:Qr},Us={pad:0,soft:null,mode:0},Hf={min:Us,max:Us};function To(e,t,n,s){return Ao(
n)?ia(e,t,n):(Us.pad=n,Us.soft=s?0:null,Us.mode=s?3:0,ia(e,t,Hf))}function ce(e,t){return e??t}function Vf(e,t,n){for(t=ce(t,0),n=ce(n,e.length-1);t<=n;){if(e[t]!=
null)return!0;t++}return!1}function ia(e,t,n){let s=n.min,o=n.max,i=ce(s.pad,0),a=ce(o.pad,0),u=ce(s.hard,-we),f=ce(o.hard,we),p=ce(s.soft,we),h=ce(o.soft,-we),
_=ce(s.mode,0),b=ce(o.mode,0),g=t-e,w=nn(g),S=at(Ue(e),Ue(t)),M=nn(S),L=Ue(M-w);(g<1e-24||L>10)&&(g=0,(e==0||t==0)&&(g=1e-24,_==2&&p!=we&&(i=0),b==2&&h!=-we&&(a=
0)));let k=g||S||1e3,A=nn(k),T=hs(10,bt(A)),Y=k*(g==0?e==0?.1:1:i),$=Se(Ha(e-Y,T/10),24),J=e>=p&&(_==1||_==3&&$<=p||_==2&&$>=p)?p:we,B=at(u,$<J&&e>=J?J:Ht(J,$)),
te=k*(g==0?t==0?.1:1:a),K=Se(Po(t+te,T/10),24),P=t<=h&&(b==1||b==3&&K>=h||b==2&&K<=h)?h:-we,G=Ht(f,K>P&&t<=P?P:at(P,K));return B==G&&B==0&&(G=100),[B,G]}var qf=new Intl.
NumberFormat(bs?Nf.language:"en-US"),Zr=e=>qf.format(e),vt=Math,ko=vt.PI,Ue=vt.abs,bt=vt.floor,We=vt.round,At=vt.ceil,Ht=vt.min,at=vt.max,hs=vt.pow,la=vt.sign,nn=vt.
log10,Na=vt.log2,Wf=(e,t=1)=>vt.sinh(e)*t,Dr=(e,t=1)=>vt.asinh(e/t),we=1/0;function aa(e){return(nn((e^e>>31)-(e>>31))|0)+1}function qr(e,t,n){return Ht(at(e,t),
n)}function Ia(e){return typeof e=="function"}function ie(e){return Ia(e)?e:()=>e}var Uf=()=>{},Oa=e=>e,Fa=(e,t)=>t,zf=e=>null,ua=e=>!0,ca=(e,t)=>e==t,Kf=/\.\d*?(?=9{6,}|0{6,})/gm,
Vn=e=>{if(qa(e)||gn.has(e))return e;let t=`${e}`,n=t.match(Kf);if(n==null)return e;let s=n[0].length-1;if(t.indexOf("e-")!=-1){let[o,i]=t.split("e");return+`${Vn(
o)}e${i}`}return Se(e,s)};function In(e,t){return Vn(Se(Vn(e/t))*t)}function Po(e,t){return Vn(At(Vn(e/t))*t)}function Ha(e,t){return Vn(bt(Vn(e/t))*t)}function Se(e,t=0){
if(qa(e))return e;let n=10**t,s=e*n*(1+Number.EPSILON);return We(s)/n}var gn=new Map;function Va(e){return((""+e).split(".")[1]||"").length}function Ks(e,t,n,s){
let o=[],i=s.map(Va);for(let a=t;a<n;a++){let u=Ue(a),f=Se(hs(e,a),u);for(let p=0;p<s.length;p++){let h=e==10?+`${s[p]}e${a}`:s[p]*f,_=(a>=0?0:u)+(a>=i[p]?0:i[p]),
b=e==10?h:Se(h,_);o.push(b),gn.set(b,_)}}return o}var zs={},Xr=[],gs=[null,null],hn=Array.isArray,qa=Number.isInteger,Bf=e=>e===void 0;function fa(e){return typeof e==
"string"}function Ao(e){let t=!1;if(e!=null){let n=e.constructor;t=n==null||n==Object}return t}function Gf(e){return e!=null&&typeof e=="object"}var jf=Object.getPrototypeOf(
Uint8Array),Wa="__proto__";function _s(e,t=Ao){let n;if(hn(e)){let s=e.find(o=>o!=null);if(hn(s)||t(s)){n=Array(e.length);for(let o=0;o<e.length;o++)n[o]=_s(e[o],
t)}else n=e.slice()}else if(e instanceof jf)n=e.slice();else if(t(e)){n={};for(let s in e)s!=Wa&&(n[s]=_s(e[s],t))}else n=e;return n}function Oe(e){let t=arguments;
for(let n=1;n<t.length;n++){let s=t[n];for(let o in s)o!=Wa&&(Ao(e[o])?Oe(e[o],_s(s[o])):e[o]=_s(s[o]))}return e}var Yf=0,Jf=1,Qf=2;function Zf(e,t,n){for(let s=0,
o,i=-1;s<t.length;s++){let a=t[s];if(a>i){for(o=a-1;o>=0&&e[o]==null;)e[o--]=null;for(o=a+1;o<n&&e[o]==null;)e[i=o++]=null}}}function Xf(e,t){if(nd(e)){let a=e[0].
slice();for(let u=1;u<e.length;u++)a.push(...e[u].slice(1));return sd(a[0])||(a=td(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let f=e[a][0],p=f.length;for(let h=0;h<
p;h++)n.add(f[h])}let s=[Array.from(n).sort((a,u)=>a-u)],o=s[0].length,i=new Map;for(let a=0;a<o;a++)i.set(s[0][a],a);for(let a=0;a<e.length;a++){let u=e[a],f=u[0];
for(let p=1;p<u.length;p++){let h=u[p],_=Array(o).fill(void 0),b=t?t[a][p]:Jf,g=[];for(let w=0;w<h.length;w++){let S=h[w],M=i.get(f[w]);S===null?b!=Yf&&(_[M]=S,
b==Qf&&g.push(M)):_[M]=S}Zf(_,g,o),s.push(_)}}return s}var ed=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function td(e){let t=e[0],n=t.
length,s=Array(n);for(let i=0;i<s.length;i++)s[i]=i;s.sort((i,a)=>t[i]-t[a]);let o=[];for(let i=0;i<e.length;i++){let a=e[i],u=Array(n);for(let f=0;f<n;f++)u[f]=
a[s[f]];o.push(u)}return o}function nd(e){let t=e[0][0],n=t.length;for(let s=1;s<e.length;s++){let o=e[s][0];if(o.length!=n)return!1;if(o!=t){for(let i=0;i<n;i++)
if(o[i]!=t[i])return!1}}return!0}function sd(e,t=100){let n=e.length;if(n<=1)return!0;let s=0,o=n-1;for(;s<=o&&e[s]==null;)s++;for(;o>=s&&e[o]==null;)o--;if(o<=
s)return!0;let i=at(1,bt((o-s+1)/t));for(let a=e[s],u=s+i;u<=o;u+=i){let f=e[u];if(f!=null){if(f<=a)return!1;a=f}}return!0}var Ua=["January","February","March",
"April","May","June","July","August","September","October","November","December"],za=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Ka(e){
return e.slice(0,3)}var od=za.map(Ka),rd=Ua.map(Ka),id={MMMM:Ua,MMM:rd,WWWW:za,WWW:od};function Hs(e){return(e<10?"0":"")+e}function ld(e){return(e<10?"00":e<100?
"0":"")+e}var ad={YYYY:e=>e.getFullYear(),YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Hs(e.getMonth()+
1),M:e=>e.getMonth()+1,DD:e=>Hs(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Hs(e.getHours()),H:e=>e.getHours(),
h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.getHours()>=12?"p":"a",mm:e=>Hs(e.
getMinutes()),m:e=>e.getMinutes(),ss:e=>Hs(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>ld(e.getMilliseconds())};function ei(e,t){t=t||id;let n=[],s=/\{([a-z]+)\}|[^{]+/gi,
o;for(;o=s.exec(e);)n.push(o[0][0]=="{"?ad[o[1]]:o[0]);return i=>{let a="";for(let u=0;u<n.length;u++)a+=typeof n[u]=="string"?n[u]:n[u](i,t);return a}}var ud=new Intl.
DateTimeFormat().resolvedOptions().timeZone;function cd(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==ud?n=e:(n=new Date(
e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),n}var Ba=e=>e%1==0,Co=[1,2,2.5,5],fd=Ks(10,-32,0,Co),Ga=Ks(10,0,32,Co),dd=Ga.filter(
Ba),On=fd.concat(Ga),ti=`
`,ja="{YYYY}",da=ti+ja,Ya="{M}/{D}",Ws=ti+Ya,wo=Ws+"/{YY}",Ja="{aa}",pd="{h}:{mm}",ps=pd+Ja,pa=ti+ps,ma=":{ss}",ge=null;function Qa(e){let t=e*1e3,n=t*60,s=n*60,
o=s*24,i=o*30,a=o*365,f=(e==1?Ks(10,0,3,Co).filter(Ba):Ks(10,-3,0,Co)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,s,s*2,s*3,s*4,s*6,s*8,s*12,o,o*2,o*3,o*
4,o*5,o*6,o*7,o*8,o*9,o*10,o*15,i,i*2,i*3,i*4,i*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),p=[[a,ja,ge,ge,ge,ge,ge,ge,1],[o*28,"{MMM}",da,ge,ge,ge,ge,ge,1],[o,Ya,da,ge,
ge,ge,ge,ge,1],[s,"{h}"+Ja,wo,ge,Ws,ge,ge,ge,1],[n,ps,wo,ge,Ws,ge,ge,ge,1],[t,ma,wo+" "+ps,ge,Ws+" "+ps,ge,pa,ge,1],[e,ma+".{fff}",wo+" "+ps,ge,Ws+" "+ps,ge,pa,
ge,1]];function h(_){return(b,g,w,S,M,L)=>{let k=[],A=M>=a,T=M>=i&&M<a,Y=_(w),$=Se(Y*e,3),J=Rr(Y.getFullYear(),A?0:Y.getMonth(),T||A?1:Y.getDate()),B=Se(J*e,3);
if(T||A){let te=T?M/i:0,K=A?M/a:0,P=$==B?$:Se(Rr(J.getFullYear()+K,J.getMonth()+te,1)*e,3),G=new Date(We(P/e)),R=G.getFullYear(),D=G.getMonth();for(let F=0;P<=S;F++){
let ee=Rr(R+K*F,D+te*F,1),V=ee-_(Se(ee*e,3));P=Se((+ee+V)*e,3),P<=S&&k.push(P)}}else{let te=M>=o?o:M,K=bt(w)-bt($),P=B+K+Po($-B,te);k.push(P);let G=_(P),R=G.getHours()+
G.getMinutes()/n+G.getSeconds()/s,D=M/s,F=b.axes[g]._space,ee=L/F;for(;P=Se(P+M,e==1?0:3),!(P>S);)if(D>1){let V=bt(Se(R+D,6))%24,le=_(P).getHours()-V;le>1&&(le=
-1),P-=le*s,R=(R+D)%24;let ye=k[k.length-1];Se((P-ye)/M,3)*ee>=.7&&k.push(P)}else k.push(P)}return k}}return[f,p,h]}var[md,hd,gd]=Qa(1),[_d,yd,bd]=Qa(.001);Ks(2,
-53,53,[1]);function ha(e,t){return e.map(n=>n.map((s,o)=>o==0||o==8||s==null?s:t(o==1||n[8]==0?s:n[1]+s)))}function ga(e,t){return(n,s,o,i,a)=>{let u=t.find(w=>a>=
w[0])||t[t.length-1],f,p,h,_,b,g;return s.map(w=>{let S=e(w),M=S.getFullYear(),L=S.getMonth(),k=S.getDate(),A=S.getHours(),T=S.getMinutes(),Y=S.getSeconds(),$=M!=
f&&u[2]||L!=p&&u[3]||k!=h&&u[4]||A!=_&&u[5]||T!=b&&u[6]||Y!=g&&u[7]||u[1];return f=M,p=L,h=k,_=A,b=T,g=Y,$(S)})}}function vd(e,t){let n=ei(t);return(s,o,i,a,u)=>o.
map(f=>n(e(f)))}function Rr(e,t,n){return new Date(e,t,n)}function _a(e,t){return t(e)}var wd="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function ya(e,t){return(n,s,o,i)=>i==
null?jr:t(e(s))}function Sd(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,t):null}function kd(e,t){return e.series[t].fill(
e,t)}var xd={show:!0,live:!0,isolate:!1,mount:Uf,markers:{show:!0,width:2,stroke:Sd,fill:kd,dash:"solid"},idx:null,idxs:null,values:[]};function Td(e,t){let n=e.
cursor.points,s=Pt(),o=n.size(e,t);Ee(s,Vs,o),Ee(s,qs,o);let i=o/-2;Ee(s,"marginLeft",i),Ee(s,"marginTop",i);let a=n.width(e,t,o);return a&&Ee(s,"borderWidth",a),
s}function Cd(e,t){let n=e.series[t].points;return n._fill||n._stroke}function Md(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Ed(e,t){return e.
series[t].points.size}var Nr=[0,0];function Pd(e,t,n){return Nr[0]=t,Nr[1]=n,Nr}function So(e,t,n,s=!0){return o=>{o.button==0&&(!s||o.target==t)&&n(o)}}function Ir(e,t,n,s=!0){
return o=>{(!s||o.target==t)&&n(o)}}var Ad={show:!0,x:!0,y:!0,lock:!1,move:Pd,points:{one:!1,show:Td,size:Ed,width:0,stroke:Md,fill:Cd},bind:{mousedown:So,mouseup:So,
click:So,dblclick:So,mousemove:Ir,mouseleave:Ir,mouseenter:Ir},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},
_x:!1,_y:!1},focus:{dist:(e,t,n,s,o)=>s-o,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Za={
show:!0,stroke:"rgba(0,0,0,0.07)",width:2},ni=Oe({},Za,{filter:Fa}),Xa=Oe({},ni,{size:10}),eu=Oe({},Za,{show:!1}),si='12px system-ui, -apple-system, "Segoe UI",\
 Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',tu="bold "+si,nu=1.5,ba={
show:!0,scale:"x",stroke:Gr,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:tu,side:2,grid:ni,ticks:Xa,border:eu,font:si,lineGap:nu,rotate:0},
Ld="Value",$d="Time",va={show:!0,scale:"x",auto:!1,sorted:1,min:we,max:-we,idxs:[]};function Dd(e,t,n,s,o){return t.map(i=>i==null?"":Zr(i))}function Rd(e,t,n,s,o,i,a){
let u=[],f=gn.get(o)||0;n=a?n:Se(Po(n,o),f);for(let p=n;p<=s;p=Se(p+o,f))u.push(Object.is(p,-0)?0:p);return u}function Wr(e,t,n,s,o,i,a){let u=[],f=e.scales[e.axes[t].
scale].log,p=f==10?nn:Na,h=bt(p(n));o=hs(f,h),f==10&&(o=On[Ft(o,On)]);let _=n,b=o*f;f==10&&(b=On[Ft(b,On)]);do u.push(_),_=_+o,f==10&&!gn.has(_)&&(_=Se(_,gn.get(
o))),_>=b&&(o=_,b=o*f,f==10&&(b=On[Ft(b,On)]));while(_<=s);return u}function Nd(e,t,n,s,o,i,a){let f=e.scales[e.axes[t].scale].asinh,p=s>f?Wr(e,t,at(f,n),s,o):[
f],h=s>=0&&n<=0?[0]:[];return(n<-f?Wr(e,t,at(f,-s),-n,o):[f]).reverse().map(b=>-b).concat(h,p)}var su=/./,Id=/[12357]/,Od=/[125]/,wa=/1/,Ur=(e,t,n,s)=>e.map((o,i)=>t==
4&&o==0||i%s==0&&n.test(o.toExponential()[o<0?1:0])?o:null);function Fd(e,t,n,s,o){let i=e.axes[n],a=i.scale,u=e.scales[a],f=e.valToPos,p=i._space,h=f(10,a),_=f(
9,a)-h>=p?su:f(7,a)-h>=p?Id:f(5,a)-h>=p?Od:wa;if(_==wa){let b=Ue(f(1,a)-h);if(b<p)return Ur(t.slice().reverse(),u.distr,_,At(p/b)).reverse()}return Ur(t,u.distr,
_,1)}function Hd(e,t,n,s,o){let i=e.axes[n],a=i.scale,u=i._space,f=e.valToPos,p=Ue(f(1,a)-f(2,a));return p<u?Ur(t.slice().reverse(),3,su,At(u/p)).reverse():t}function Vd(e,t,n,s){
return s==null?jr:t==null?"":Zr(t)}var Sa={show:!0,scale:"y",stroke:Gr,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:tu,side:3,grid:ni,ticks:Xa,
border:eu,font:si,lineGap:nu,rotate:0};function qd(e,t){let n=3+(e||1)*2;return Se(n*t,3)}function Wd(e,t){let{scale:n,idxs:s}=e.series[0],o=e._data[0],i=e.valToPos(
o[s[0]],n,!0),a=e.valToPos(o[s[1]],n,!0),u=Ue(a-i),f=e.series[t],p=u/(f.points.space*pe);return s[1]-s[0]<=p}var ka={scale:null,auto:!0,sorted:0,min:we,max:-we},
ou=(e,t,n,s,o)=>o,xa={show:!0,auto:!0,sorted:0,gaps:ou,alpha:1,facets:[Oe({},ka,{scale:"x"}),Oe({},ka,{scale:"y"})]},Ta={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:ou,alpha:1,points:{show:Wd,filter:null},values:null,min:we,max:-we,idxs:[],path:null,clip:null};function Ud(e,t,n,s,o){return n/10}var ru={time:!0,auto:!0,
distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},zd=Oe({},ru,{time:!1,ori:1}),Ca={};function iu(e,t){let n=Ca[e];return n||(n={key:e,plots:[],sub(s){n.plots.
push(s)},unsub(s){n.plots=n.plots.filter(o=>o!=s)},pub(s,o,i,a,u,f,p){for(let h=0;h<n.plots.length;h++)n.plots[h]!=o&&n.plots[h].pub(s,o,i,a,u,f,p)}},e!=null&&(Ca[e]=
n)),n}var ys=1,zr=2;function qn(e,t,n){let s=e.mode,o=e.series[t],i=s==2?e._data[t]:e._data,a=e.scales,u=e.bbox,f=i[0],p=s==2?i[1]:i[t],h=s==2?a[o.facets[0].scale]:
a[e.series[0].scale],_=s==2?a[o.facets[1].scale]:a[o.scale],b=u.left,g=u.top,w=u.width,S=u.height,M=e.valToPosH,L=e.valToPosV;return h.ori==0?n(o,f,p,h,_,M,L,b,
g,w,S,$o,vs,Ro,au,cu):n(o,f,p,h,_,L,M,g,b,S,w,Do,ws,ii,uu,fu)}function oi(e,t){let n=0,s=0,o=ce(e.bands,Xr);for(let i=0;i<o.length;i++){let a=o[i];a.series[0]==
t?n=a.dir:a.series[1]==t&&(a.dir==1?s|=1:s|=2)}return[n,s==1?-1:s==2?1:s==3?2:0]}function Kd(e,t,n,s,o){let i=e.mode,a=e.series[t],u=i==2?a.facets[1].scale:a.scale,
f=e.scales[u];return o==-1?f.min:o==1?f.max:f.distr==3?f.dir==1?f.min:f.max:0}function sn(e,t,n,s,o,i){return qn(e,t,(a,u,f,p,h,_,b,g,w,S,M)=>{let L=a.pxRound,k=p.
dir*(p.ori==0?1:-1),A=p.ori==0?vs:ws,T,Y;k==1?(T=n,Y=s):(T=s,Y=n);let $=L(_(u[T],p,S,g)),J=L(b(f[T],h,M,w)),B=L(_(u[Y],p,S,g)),te=L(b(i==1?h.max:h.min,h,M,w)),K=new Path2D(
o);return A(K,B,te),A(K,$,te),A(K,$,J),K})}function Lo(e,t,n,s,o,i){let a=null;if(e.length>0){a=new Path2D;let u=t==0?Ro:ii,f=n;for(let _=0;_<e.length;_++){let b=e[_];
if(b[1]>b[0]){let g=b[0]-f;g>0&&u(a,f,s,g,s+i),f=b[1]}}let p=n+o-f,h=10;p>0&&u(a,f,s-h/2,p,s+i+h)}return a}function Bd(e,t,n){let s=e[e.length-1];s&&s[0]==t?s[1]=
n:e.push([t,n])}function ri(e,t,n,s,o,i,a){let u=[],f=e.length;for(let p=o==1?n:s;p>=n&&p<=s;p+=o)if(t[p]===null){let _=p,b=p;if(o==1)for(;++p<=s&&t[p]===null;)
b=p;else for(;--p>=n&&t[p]===null;)b=p;let g=i(e[_]),w=b==_?g:i(e[b]),S=_-o;g=a<=0&&S>=0&&S<f?i(e[S]):g;let L=b+o;w=a>=0&&L>=0&&L<f?i(e[L]):w,w>=g&&u.push([g,w])}
return u}function Ma(e){return e==0?Oa:e==1?We:t=>In(t,e)}function lu(e){let t=e==0?$o:Do,n=e==0?(o,i,a,u,f,p)=>{o.arcTo(i,a,u,f,p)}:(o,i,a,u,f,p)=>{o.arcTo(a,i,
f,u,p)},s=e==0?(o,i,a,u,f)=>{o.rect(i,a,u,f)}:(o,i,a,u,f)=>{o.rect(a,i,f,u)};return(o,i,a,u,f,p=0,h=0)=>{p==0&&h==0?s(o,i,a,u,f):(p=Ht(p,u/2,f/2),h=Ht(h,u/2,f/2),
t(o,i+p,a),n(o,i+u,a,i+u,a+f,p),n(o,i+u,a+f,i,a+f,h),n(o,i,a+f,i,a,h),n(o,i,a,i+u,a,p),o.closePath())}}var $o=(e,t,n)=>{e.moveTo(t,n)},Do=(e,t,n)=>{e.moveTo(n,t)},
vs=(e,t,n)=>{e.lineTo(t,n)},ws=(e,t,n)=>{e.lineTo(n,t)},Ro=lu(0),ii=lu(1),au=(e,t,n,s,o,i)=>{e.arc(t,n,s,o,i)},uu=(e,t,n,s,o,i)=>{e.arc(n,t,s,o,i)},cu=(e,t,n,s,o,i,a)=>{
e.bezierCurveTo(t,n,s,o,i,a)},fu=(e,t,n,s,o,i,a)=>{e.bezierCurveTo(n,t,o,s,a,i)};function du(e){return(t,n,s,o,i)=>qn(t,n,(a,u,f,p,h,_,b,g,w,S,M)=>{let{pxRound:L,
points:k}=a,A,T;p.ori==0?(A=$o,T=au):(A=Do,T=uu);let Y=Se(k.width*pe,3),$=(k.size-k.width)/2*pe,J=Se($*2,3),B=new Path2D,te=new Path2D,{left:K,top:P,width:G,height:R}=t.
bbox;Ro(te,K-J,P-J,G+J*2,R+J*2);let D=F=>{if(f[F]!=null){let ee=L(_(u[F],p,S,g)),V=L(b(f[F],h,M,w));A(B,ee+$,V),T(B,ee,V,$,0,ko*2)}};if(i)i.forEach(D);else for(let F=s;F<=
o;F++)D(F);return{stroke:Y>0?B:null,fill:B,clip:te,flags:ys|zr}})}function pu(e){return(t,n,s,o,i,a)=>{s!=o&&(i!=s&&a!=s&&e(t,n,s),i!=o&&a!=o&&e(t,n,o),e(t,n,a))}}
var Gd=pu(vs),jd=pu(ws);function mu(e){let t=ce(e?.alignGaps,0);return(n,s,o,i)=>qn(n,s,(a,u,f,p,h,_,b,g,w,S,M)=>{[o,i]=Mo(f,o,i);let L=a.pxRound,k=R=>L(_(R,p,S,
g)),A=R=>L(b(R,h,M,w)),T,Y;p.ori==0?(T=vs,Y=Gd):(T=ws,Y=jd);let $=p.dir*(p.ori==0?1:-1),J={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ys},B=J.
stroke,te=!1;if(i-o>=S*4){let R=W=>n.posToVal(W,p.key,!0),D=null,F=null,ee,V,Fe,ke=k(u[$==1?o:i]),le=k(u[o]),ye=k(u[i]),oe=R($==1?le+1:ye-1);for(let W=$==1?o:i;W>=
o&&W<=i;W+=$){let He=u[W],Pe=($==1?He<oe:He>oe)?ke:k(He),me=f[W];Pe==ke?me!=null?(V=me,D==null?(T(B,Pe,A(V)),ee=D=F=V):V<D?D=V:V>F&&(F=V)):me===null&&(te=!0):(D!=
null&&Y(B,ke,A(D),A(F),A(ee),A(V)),me!=null?(V=me,T(B,Pe,A(V)),D=F=ee=V):(D=F=null,me===null&&(te=!0)),ke=Pe,oe=R(ke+$))}D!=null&&D!=F&&Fe!=ke&&Y(B,ke,A(D),A(F),
A(ee),A(V))}else for(let R=$==1?o:i;R>=o&&R<=i;R+=$){let D=f[R];D===null?te=!0:D!=null&&T(B,k(u[R]),A(D))}let[P,G]=oi(n,s);if(a.fill!=null||P!=0){let R=J.fill=new Path2D(
B),D=a.fillTo(n,s,a.min,a.max,P),F=A(D),ee=k(u[o]),V=k(u[i]);$==-1&&([V,ee]=[ee,V]),T(R,V,F),T(R,ee,F)}if(!a.spanGaps){let R=[];te&&R.push(...ri(u,f,o,i,$,k,t)),
J.gaps=R=a.gaps(n,s,o,i,R),J.clip=Lo(R,p.ori,g,w,S,M)}return G!=0&&(J.band=G==2?[sn(n,s,o,i,B,-1),sn(n,s,o,i,B,1)]:sn(n,s,o,i,B,G)),J})}function Yd(e){let t=ce(
e.align,1),n=ce(e.ascDesc,!1),s=ce(e.alignGaps,0),o=ce(e.extend,!1);return(i,a,u,f)=>qn(i,a,(p,h,_,b,g,w,S,M,L,k,A)=>{[u,f]=Mo(_,u,f);let T=p.pxRound,{left:Y,width:$}=i.
bbox,J=le=>T(w(le,b,k,M)),B=le=>T(S(le,g,A,L)),te=b.ori==0?vs:ws,K={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ys},P=K.stroke,G=b.dir*(b.ori==
0?1:-1),R=B(_[G==1?u:f]),D=J(h[G==1?u:f]),F=D,ee=D;o&&t==-1&&(ee=Y,te(P,ee,R)),te(P,D,R);for(let le=G==1?u:f;le>=u&&le<=f;le+=G){let ye=_[le];if(ye==null)continue;
let oe=J(h[le]),W=B(ye);t==1?te(P,oe,R):te(P,F,W),te(P,oe,W),R=W,F=oe}let V=F;o&&t==1&&(V=Y+$,te(P,V,R));let[Fe,ke]=oi(i,a);if(p.fill!=null||Fe!=0){let le=K.fill=
new Path2D(P),ye=p.fillTo(i,a,p.min,p.max,Fe),oe=B(ye);te(le,V,oe),te(le,ee,oe)}if(!p.spanGaps){let le=[];le.push(...ri(h,_,u,f,G,J,s));let ye=p.width*pe/2,oe=n||
t==1?ye:-ye,W=n||t==-1?-ye:ye;le.forEach(He=>{He[0]+=oe,He[1]+=W}),K.gaps=le=p.gaps(i,a,u,f,le),K.clip=Lo(le,b.ori,M,L,k,A)}return ke!=0&&(K.band=ke==2?[sn(i,a,
u,f,P,-1),sn(i,a,u,f,P,1)]:sn(i,a,u,f,P,ke)),K})}function Ea(e,t,n,s,o,i,a=we){if(e.length>1){let u=null;for(let f=0,p=1/0;f<e.length;f++)if(t[f]!==void 0){if(u!=
null){let h=Ue(e[f]-e[u]);h<p&&(p=h,a=Ue(n(e[f],s,o,i)-n(e[u],s,o,i)))}u=f}}return a}function Jd(e){e=e||zs;let t=ce(e.size,[.6,we,1]),n=e.align||0,s=e.gap||0,o=e.
radius;o=o==null?[0,0]:typeof o=="number"?[o,0]:o;let i=ie(o),a=1-t[0],u=ce(t[1],we),f=ce(t[2],1),p=ce(e.disp,zs),h=ce(e.each,g=>{}),{fill:_,stroke:b}=p;return(g,w,S,M)=>qn(
g,w,(L,k,A,T,Y,$,J,B,te,K,P)=>{let G=L.pxRound,R=n,D=s*pe,F=u*pe,ee=f*pe,V,Fe;T.ori==0?[V,Fe]=i(g,w):[Fe,V]=i(g,w);let ke=T.dir*(T.ori==0?1:-1),le=T.ori==0?Ro:ii,
ye=T.ori==0?h:(O,xe,Ve,Kn,bn,qt,vn)=>{h(O,xe,Ve,bn,Kn,vn,qt)},oe=ce(g.bands,Xr).find(O=>O.series[0]==w),W=oe!=null?oe.dir:0,He=L.fillTo(g,w,L.min,L.max,W),st=G(
J(He,Y,P,te)),Pe,me,Lt,dt=K,Le=G(L.width*pe),Vt=!1,Zt=null,wt=null,on=null,Wn=null;_!=null&&(Le==0||b!=null)&&(Vt=!0,Zt=_.values(g,w,S,M),wt=new Map,new Set(Zt).
forEach(O=>{O!=null&&wt.set(O,new Path2D)}),Le>0&&(on=b.values(g,w,S,M),Wn=new Map,new Set(on).forEach(O=>{O!=null&&Wn.set(O,new Path2D)})));let{x0:Un,size:ks}=p;
if(Un!=null&&ks!=null){R=1,k=Un.values(g,w,S,M),Un.unit==2&&(k=k.map(Ve=>g.posToVal(B+Ve*K,T.key,!0)));let O=ks.values(g,w,S,M);ks.unit==2?me=O[0]*K:me=$(O[0],T,
K,B)-$(0,T,K,B),dt=Ea(k,A,$,T,K,B,dt),Lt=dt-me+D}else dt=Ea(k,A,$,T,K,B,dt),Lt=dt*a+D,me=dt-Lt;Lt<1&&(Lt=0),Le>=me/2&&(Le=0),Lt<5&&(G=Oa);let js=Lt>0,_n=dt-Lt-(js?
Le:0);me=G(qr(_n,ee,F)),Pe=(R==0?me/2:R==ke?0:me)-R*ke*((R==0?D/2:0)+(js?Le/2:0));let ot={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},zn=Vt?null:
new Path2D,Xt=null;if(oe!=null)Xt=g.data[oe.series[1]];else{let{y0:O,y1:xe}=p;O!=null&&xe!=null&&(A=xe.values(g,w,S,M),Xt=O.values(g,w,S,M))}let yn=V*me,se=Fe*me;
for(let O=ke==1?S:M;O>=S&&O<=M;O+=ke){let xe=A[O];if(xe==null)continue;if(Xt!=null){let ut=Xt[O]??0;if(xe-ut==0)continue;st=J(ut,Y,P,te)}let Ve=T.distr!=2||p!=null?
k[O]:O,Kn=$(Ve,T,K,B),bn=J(ce(xe,He),Y,P,te),qt=G(Kn-Pe),vn=G(at(bn,st)),pt=G(Ht(bn,st)),St=vn-pt;if(xe!=null){let ut=xe<0?se:yn,$t=xe<0?yn:se;Vt?(Le>0&&on[O]!=
null&&le(Wn.get(on[O]),qt,pt+bt(Le/2),me,at(0,St-Le),ut,$t),Zt[O]!=null&&le(wt.get(Zt[O]),qt,pt+bt(Le/2),me,at(0,St-Le),ut,$t)):le(zn,qt,pt+bt(Le/2),me,at(0,St-
Le),ut,$t),ye(g,w,O,qt-Le/2,pt,me+Le,St)}}return Le>0?ot.stroke=Vt?Wn:zn:Vt||(ot._fill=L.width==0?L._fill:L._stroke??L._fill,ot.width=0),ot.fill=Vt?wt:zn,ot})}function Qd(e,t){
let n=ce(t?.alignGaps,0);return(s,o,i,a)=>qn(s,o,(u,f,p,h,_,b,g,w,S,M,L)=>{[i,a]=Mo(p,i,a);let k=u.pxRound,A=V=>k(b(V,h,M,w)),T=V=>k(g(V,_,L,S)),Y,$,J;h.ori==0?
(Y=$o,J=vs,$=cu):(Y=Do,J=ws,$=fu);let B=h.dir*(h.ori==0?1:-1),te=A(f[B==1?i:a]),K=te,P=[],G=[];for(let V=B==1?i:a;V>=i&&V<=a;V+=B)if(p[V]!=null){let ke=f[V],le=A(
ke);P.push(K=le),G.push(T(p[V]))}let R={stroke:e(P,G,Y,J,$,k),fill:null,clip:null,band:null,gaps:null,flags:ys},D=R.stroke,[F,ee]=oi(s,o);if(u.fill!=null||F!=0){
let V=R.fill=new Path2D(D),Fe=u.fillTo(s,o,u.min,u.max,F),ke=T(Fe);J(V,K,ke),J(V,te,ke)}if(!u.spanGaps){let V=[];V.push(...ri(f,p,i,a,B,A,n)),R.gaps=V=u.gaps(s,
o,i,a,V),R.clip=Lo(V,h.ori,w,S,M,L)}return ee!=0&&(R.band=ee==2?[sn(s,o,i,a,D,-1),sn(s,o,i,a,D,1)]:sn(s,o,i,a,D,ee)),R})}function Zd(e){return Qd(Xd,e)}function Xd(e,t,n,s,o,i){
let a=e.length;if(a<2)return null;let u=new Path2D;if(n(u,e[0],t[0]),a==2)s(u,e[1],t[1]);else{let f=Array(a),p=Array(a-1),h=Array(a-1),_=Array(a-1);for(let b=0;b<
a-1;b++)h[b]=t[b+1]-t[b],_[b]=e[b+1]-e[b],p[b]=h[b]/_[b];f[0]=p[0];for(let b=1;b<a-1;b++)p[b]===0||p[b-1]===0||p[b-1]>0!=p[b]>0?f[b]=0:(f[b]=3*(_[b-1]+_[b])/((2*
_[b]+_[b-1])/p[b-1]+(_[b]+2*_[b-1])/p[b]),isFinite(f[b])||(f[b]=0));f[a-1]=p[a-2];for(let b=0;b<a-1;b++)o(u,e[b]+_[b]/3,t[b]+f[b]*_[b]/3,e[b+1]-_[b]/3,t[b+1]-f[b+
1]*_[b]/3,e[b+1],t[b+1])}return u}var Kr=new Set;function Pa(){for(let e of Kr)e.syncRect(!0)}bs&&(Hn(Df,ms,Pa),Hn(Rf,ms,Pa,!0),Hn(xo,ms,()=>{Xe.pxRatio=pe}));var ep=mu(),
tp=du();function Aa(e,t,n,s){return(s?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((i,a)=>Br(i,a,t,n))}function np(e,t){return e.map((n,s)=>s==
0?{}:Oe({},t,n))}function Br(e,t,n,s){return Oe({},t==0?n:s,e)}function hu(e,t,n){return t==null?gs:[t,n]}var sp=hu;function op(e,t,n){return t==null?gs:To(t,n,
Qr,!0)}function gu(e,t,n,s){return t==null?gs:Eo(t,n,e.scales[s].log,!1)}var rp=gu;function _u(e,t,n,s){return t==null?gs:Jr(t,n,e.scales[s].log,!1)}var ip=_u;function lp(e,t,n,s,o){
let i=at(aa(e),aa(t)),a=t-e,u=Ft(o/s*a,n);do{let f=n[u],p=s*f/a;if(p>=o&&i+(f<5?gn.get(f):0)<=17)return[f,p]}while(++u<n.length);return[0,0]}function La(e){let t,
n;return e=e.replace(/(\d+)px/,(s,o)=>(t=We((n=+o)*pe))+"px"),[e,t,n]}function ap(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=Se(t[2]*pe,1);t[0]=t[0].replace(
/[0-9.]+px/,n+"px"),t[1]=n})}function Xe(e,t,n){let s={mode:ce(e.mode,1)},o=s.mode;function i(l,c,d,m){let y=c.valToPct(l);return m+d*(c.dir==-1?1-y:y)}function a(l,c,d,m){
let y=c.valToPct(l);return m+d*(c.dir==-1?y:1-y)}function u(l,c,d,m){return c.ori==0?i(l,c,d,m):a(l,c,d,m)}s.valToPosH=i,s.valToPosV=a;let f=!1;s.status=0;let p=s.
root=Pt(hf);if(e.id!=null&&(p.id=e.id),yt(p,e.class),e.title){let l=Pt(yf,p);l.textContent=e.title}let h=Ot("canvas"),_=s.ctx=h.getContext("2d"),b=Pt(bf,p);Hn("\
click",b,l=>{l.target===w&&(Te!=ns||Ae!=ss)&&Ze.click(s,l)},!0);let g=s.under=Pt(vf,b);b.appendChild(h);let w=s.over=Pt(wf,b);e=_s(e);let S=+ce(e.pxAlign,1),M=Ma(
S);(e.plugins||[]).forEach(l=>{l.opts&&(e=l.opts(s,e)||e)});let L=e.ms||.001,k=s.series=o==1?Aa(e.series||[],va,Ta,!1):np(e.series||[null],xa),A=s.axes=Aa(e.axes||
[],ba,Sa,!0),T=s.scales={},Y=s.bands=e.bands||[];Y.forEach(l=>{l.fill=ie(l.fill||null),l.dir=ce(l.dir,-1)});let $=o==2?k[1].facets[0].scale:k[0].scale,J={axes:lc,
series:nc},B=(e.drawOrder||["axes","series"]).map(l=>J[l]);function te(l){let c=l.distr==3?d=>nn(d>0?d:l.clamp(s,d,l.min,l.max,l.key)):l.distr==4?d=>Dr(d,l.asinh):
l.distr==100?d=>l.fwd(d):d=>d;return d=>{let m=c(d),{_min:y,_max:v}=l,x=v-y;return(m-y)/x}}function K(l){let c=T[l];if(c==null){let d=(e.scales||zs)[l]||zs;if(d.
from!=null){K(d.from);let m=Oe({},T[d.from],d,{key:l});m.valToPct=te(m),T[l]=m}else{c=T[l]=Oe({},l==$?ru:zd,d),c.key=l;let m=c.time,y=c.range,v=hn(y);if((l!=$||
o==2&&!m)&&(v&&(y[0]==null||y[1]==null)&&(y={min:y[0]==null?ra:{mode:1,hard:y[0],soft:y[0]},max:y[1]==null?ra:{mode:1,hard:y[1],soft:y[1]}},v=!1),!v&&Ao(y))){let x=y;
y=(C,E,N)=>E==null?gs:To(E,N,x)}c.range=ie(y||(m?sp:l==$?c.distr==3?rp:c.distr==4?ip:hu:c.distr==3?gu:c.distr==4?_u:op)),c.auto=ie(v?!1:c.auto),c.clamp=ie(c.clamp||
Ud),c._min=c._max=null,c.valToPct=te(c)}}}K("x"),K("y"),o==1&&k.forEach(l=>{K(l.scale)}),A.forEach(l=>{K(l.scale)});for(let l in e.scales)K(l);let P=T[$],G=P.distr,
R,D;P.ori==0?(yt(p,gf),R=i,D=a):(yt(p,_f),R=a,D=i);let F={};for(let l in T){let c=T[l];(c.min!=null||c.max!=null)&&(F[l]={min:c.min,max:c.max},c.min=c.max=null)}
let ee=e.tzDate||(l=>new Date(We(l/L))),V=e.fmtDate||ei,Fe=L==1?gd(ee):bd(ee),ke=ga(ee,ha(L==1?hd:yd,V)),le=ya(ee,_a(wd,V)),ye=[],oe=s.legend=Oe({},xd,e.legend),
W=s.cursor=Oe({},Ad,{drag:{y:o==2}},e.cursor),He=oe.show,st=W.show,Pe=oe.markers;oe.idxs=ye,Pe.width=ie(Pe.width),Pe.dash=ie(Pe.dash),Pe.stroke=ie(Pe.stroke),Pe.
fill=ie(Pe.fill);let me,Lt,dt,Le=[],Vt=[],Zt,wt=!1,on={};if(oe.live){let l=k[1]?k[1].values:null;wt=l!=null,Zt=wt?l(s,1,0):{_:0};for(let c in Zt)on[c]=jr}if(He)
if(me=Ot("table",Mf,p),dt=Ot("tbody",null,me),oe.mount(s,me),wt){Lt=Ot("thead",null,me,dt);let l=Ot("tr",null,Lt);Ot("th",null,l);for(var Wn in Zt)Ot("th",Bl,l).
textContent=Wn}else yt(me,Pf),oe.live&&yt(me,Ef);let Un={show:!0},ks={show:!1};function js(l,c){if(c==0&&(wt||!oe.live||o==2))return gs;let d=[],m=Ot("tr",Af,dt,
dt.childNodes[c]);yt(m,l.class),l.show||yt(m,Fn);let y=Ot("th",null,m);if(Pe.show){let C=Pt(Lf,y);if(c>0){let E=Pe.width(s,c);E&&(C.style.border=E+"px "+Pe.dash(
s,c)+" "+Pe.stroke(s,c)),C.style.background=Pe.fill(s,c)}}let v=Pt(Bl,y);l.label instanceof HTMLElement?v.appendChild(l.label):v.textContent=l.label,c>0&&(Pe.show||
(v.style.color=l.width>0?Pe.stroke(s,c):Pe.fill(s,c)),ot("click",y,C=>{if(W._lock)return;Sn(C);let E=k.indexOf(l);if((C.ctrlKey||C.metaKey)!=oe.isolate){let N=k.
some((I,H)=>H>0&&H!=E&&I.show);k.forEach((I,H)=>{H>0&&Ut(H,N?H==E?Un:ks:Un,!0,Ne.setSeries)})}else Ut(E,{show:!l.show},!0,Ne.setSeries)},!1),Gn&&ot(Jl,y,C=>{W._lock||
(Sn(C),Ut(k.indexOf(l),rs,!0,Ne.setSeries))},!1));for(var x in Zt){let C=Ot("td",$f,m);C.textContent="--",d.push(C)}return[m,d]}let _n=new Map;function ot(l,c,d,m=!0){
let y=_n.get(c)||{},v=W.bind[l](s,c,d,m);v&&(Hn(l,c,y[l]=v),_n.set(c,y))}function zn(l,c,d){let m=_n.get(c)||{};for(let y in m)(l==null||y==l)&&(Vr(y,c,m[y]),delete m[y]);
l==null&&_n.delete(c)}let Xt=0,yn=0,se=0,O=0,xe=0,Ve=0,Kn=xe,bn=Ve,qt=se,vn=O,pt=0,St=0,ut=0,$t=0;s.bbox={};let Ho=!1,Ys=!1,Bn=!1,wn=!1,Js=!1,kt=!1;function Vo(l,c,d){
(d||l!=s.width||c!=s.height)&&mi(l,c),Zn(!1),Bn=!0,Ys=!0,Xn()}function mi(l,c){s.width=Xt=se=l,s.height=yn=O=c,xe=Ve=0,Yu(),Ju();let d=s.bbox;pt=d.left=In(xe*pe,
.5),St=d.top=In(Ve*pe,.5),ut=d.width=In(se*pe,.5),$t=d.height=In(O*pe,.5)}let Bu=3;function Gu(){let l=!1,c=0;for(;!l;){c++;let d=rc(c),m=ic(c);l=c==Bu||d&&m,l||
(mi(s.width,s.height),Ys=!0)}}function ju({width:l,height:c}){Vo(l,c)}s.setSize=ju;function Yu(){let l=!1,c=!1,d=!1,m=!1;A.forEach((y,v)=>{if(y.show&&y._show){let{
side:x,_size:C}=y,E=x%2,N=y.label!=null?y.labelSize:0,I=C+N;I>0&&(E?(se-=I,x==3?(xe+=I,m=!0):d=!0):(O-=I,x==0?(Ve+=I,l=!0):c=!0))}}),kn[0]=l,kn[1]=d,kn[2]=c,kn[3]=
m,se-=rn[1]+rn[3],xe+=rn[3],O-=rn[2]+rn[0],Ve+=rn[0]}function Ju(){let l=xe+se,c=Ve+O,d=xe,m=Ve;function y(v,x){switch(v){case 1:return l+=x,l-x;case 2:return c+=
x,c-x;case 3:return d-=x,d+x;case 0:return m-=x,m+x}}A.forEach((v,x)=>{if(v.show&&v._show){let C=v.side;v._pos=y(C,v._size),v.label!=null&&(v._lpos=y(C,v.labelSize))}})}
if(W.dataIdx==null){let l=W.hover,c=l.skip=new Set(l.skip??[]);c.add(void 0);let d=l.prox=ie(l.prox),m=l.bias??=0;W.dataIdx=(y,v,x,C)=>{if(v==0)return x;let E=x,
N=d(y,v,x,C)??we,I=N>=0&&N<we,H=P.ori==0?se:O,Z=W.left,fe=t[0],ae=t[v];if(c.has(ae[x])){E=null;let re=null,j=null,U;if(m==0||m==-1)for(U=x;re==null&&U-- >0;)c.has(
ae[U])||(re=U);if(m==0||m==1)for(U=x;j==null&&U++<ae.length;)c.has(ae[U])||(j=U);if(re!=null||j!=null)if(I){let Me=re==null?-1/0:R(fe[re],P,H,0),$e=j==null?1/0:
R(fe[j],P,H,0),Ye=Z-Me,be=$e-Z;Ye<=be?Ye<=N&&(E=re):be<=N&&(E=j)}else E=j==null?re:re==null?j:x-re<=j-x?re:j}else I&&Ue(Z-R(fe[x],P,H,0))>N&&(E=null);return E}}
let Sn=l=>{W.event=l};W.idxs=ye,W._lock=!1;let tt=W.points;tt.show=ie(tt.show),tt.size=ie(tt.size),tt.stroke=ie(tt.stroke),tt.width=ie(tt.width),tt.fill=ie(tt.fill);
let Wt=s.focus=Oe({},e.focus||{alpha:.3},W.focus),Gn=Wt.prox>=0,jn=Gn&&tt.one,xt=[],Yn=[],Jn=[];function hi(l,c){let d=tt.show(s,c);if(d instanceof HTMLElement)
return yt(d,Cf),yt(d,l.class),Jt(d,-10,-10,se,O),w.insertBefore(d,xt[c]),d}function gi(l,c){if(o==1||c>0){let d=o==1&&T[l.scale].time,m=l.value;l.value=d?fa(m)?
ya(ee,_a(m,V)):m||le:m||Vd,l.label=l.label||(d?$d:Ld)}if(jn||c>0){l.width=l.width==null?1:l.width,l.paths=l.paths||ep||zf,l.fillTo=ie(l.fillTo||Kd),l.pxAlign=+ce(
l.pxAlign,S),l.pxRound=Ma(l.pxAlign),l.stroke=ie(l.stroke||null),l.fill=ie(l.fill||null),l._stroke=l._fill=l._paths=l._focus=null;let d=qd(at(1,l.width),1),m=l.
points=Oe({},{size:d,width:at(1,d*.2),stroke:l.stroke,space:d*2,paths:tp,_stroke:null,_fill:null},l.points);m.show=ie(m.show),m.filter=ie(m.filter),m.fill=ie(m.
fill),m.stroke=ie(m.stroke),m.paths=ie(m.paths),m.pxAlign=l.pxAlign}if(He){let d=js(l,c);Le.splice(c,0,d[0]),Vt.splice(c,0,d[1]),oe.values.push(null)}if(st){ye.
splice(c,0,null);let d=null;jn?c==0&&(d=hi(l,c)):c>0&&(d=hi(l,c)),xt.splice(c,0,d),Yn.splice(c,0,0),Jn.splice(c,0,0)}je("addSeries",c)}function Qu(l,c){c=c??k.length,
l=o==1?Br(l,c,va,Ta):Br(l,c,{},xa),k.splice(c,0,l),gi(k[c],c)}s.addSeries=Qu;function Zu(l){if(k.splice(l,1),He){oe.values.splice(l,1),Vt.splice(l,1);let c=Le.splice(
l,1)[0];zn(null,c.firstChild),c.remove()}st&&(ye.splice(l,1),xt.splice(l,1)[0].remove(),Yn.splice(l,1),Jn.splice(l,1)),je("delSeries",l)}s.delSeries=Zu;let kn=[
!1,!1,!1,!1];function Xu(l,c){if(l._show=l.show,l.show){let d=l.side%2,m=T[l.scale];m==null&&(l.scale=d?k[1].scale:$,m=T[l.scale]);let y=m.time;l.size=ie(l.size),
l.space=ie(l.space),l.rotate=ie(l.rotate),hn(l.incrs)&&l.incrs.forEach(x=>{!gn.has(x)&&gn.set(x,Va(x))}),l.incrs=ie(l.incrs||(m.distr==2?dd:y?L==1?md:_d:On)),l.
splits=ie(l.splits||(y&&m.distr==1?Fe:m.distr==3?Wr:m.distr==4?Nd:Rd)),l.stroke=ie(l.stroke),l.grid.stroke=ie(l.grid.stroke),l.ticks.stroke=ie(l.ticks.stroke),l.
border.stroke=ie(l.border.stroke);let v=l.values;l.values=hn(v)&&!hn(v[0])?ie(v):y?hn(v)?ga(ee,ha(v,V)):fa(v)?vd(ee,v):v||ke:v||Dd,l.filter=ie(l.filter||(m.distr>=
3&&m.log==10?Fd:m.distr==3&&m.log==2?Hd:Fa)),l.font=La(l.font),l.labelFont=La(l.labelFont),l._size=l.size(s,null,c,0),l._space=l._rotate=l._incrs=l._found=l._splits=
l._values=null,l._size>0&&(kn[c]=!0,l._el=Pt(Sf,b))}}function xs(l,c,d,m){let[y,v,x,C]=d,E=c%2,N=0;return E==0&&(C||v)&&(N=c==0&&!y||c==2&&!x?We(ba.size/3):0),E==
1&&(y||x)&&(N=c==1&&!v||c==3&&!C?We(Sa.size/2):0),N}let _i=s.padding=(e.padding||[xs,xs,xs,xs]).map(l=>ie(ce(l,xs))),rn=s._padding=_i.map((l,c)=>l(s,c,kn,0)),Qe,
ze=null,Ke=null,Qs=o==1?k[0].idxs:null,Dt=null,Ts=!1;function yi(l,c){if(t=l??[],s.data=s._data=t,o==2){Qe=0;for(let d=1;d<k.length;d++)Qe+=t[d][0].length}else{
t.length==0&&(s.data=s._data=t=[[]]),Dt=t[0],Qe=Dt.length;let d=t;if(G==2){d=t.slice();let m=d[0]=Array(Qe);for(let y=0;y<Qe;y++)m[y]=y}s._data=t=d}if(Zn(!0),je(
"setData"),G==2&&(Bn=!0),c!==!1){let d=P;d.auto(s,Ts)?qo():an($,d.min,d.max),wn=wn||W.left>=0,kt=!0,Xn()}}s.setData=yi;function qo(){Ts=!0;let l,c;o==1&&(Qe>0?(ze=
Qs[0]=0,Ke=Qs[1]=Qe-1,l=t[0][ze],c=t[0][Ke],G==2?(l=ze,c=Ke):l==c&&(G==3?[l,c]=Eo(l,l,P.log,!1):G==4?[l,c]=Jr(l,l,P.log,!1):P.time?c=l+We(86400/L):[l,c]=To(l,c,
Qr,!0))):(ze=Qs[0]=l=null,Ke=Qs[1]=c=null)),an($,l,c)}let Zs,Qn,Wo,Uo,zo,Ko,Bo,Go,jo,ct;function bi(l,c,d,m,y,v){l??=jl,d??=Xr,m??="butt",y??=jl,v??="round",l!=
Zs&&(_.strokeStyle=Zs=l),y!=Qn&&(_.fillStyle=Qn=y),c!=Wo&&(_.lineWidth=Wo=c),v!=zo&&(_.lineJoin=zo=v),m!=Ko&&(_.lineCap=Ko=m),d!=Uo&&_.setLineDash(Uo=d)}function vi(l,c,d,m){
c!=Qn&&(_.fillStyle=Qn=c),l!=Bo&&(_.font=Bo=l),d!=Go&&(_.textAlign=Go=d),m!=jo&&(_.textBaseline=jo=m)}function Yo(l,c,d,m,y=0){if(m.length>0&&l.auto(s,Ts)&&(c==
null||c.min==null)){let v=ce(ze,0),x=ce(Ke,m.length-1),C=d.min==null?Ff(m,v,x,y,l.distr==3):[d.min,d.max];l.min=Ht(l.min,d.min=C[0]),l.max=at(l.max,d.max=C[1])}}
let wi={min:null,max:null};function ec(){for(let m in T){let y=T[m];F[m]==null&&(y.min==null||F[$]!=null&&y.auto(s,Ts))&&(F[m]=wi)}for(let m in T){let y=T[m];F[m]==
null&&y.from!=null&&F[y.from]!=null&&(F[m]=wi)}F[$]!=null&&Zn(!0);let l={};for(let m in F){let y=F[m];if(y!=null){let v=l[m]=_s(T[m],Gf);if(y.min!=null)Oe(v,y);else if(m!=
$||o==2)if(Qe==0&&v.from==null){let x=v.range(s,null,null,m);v.min=x[0],v.max=x[1]}else v.min=we,v.max=-we}}if(Qe>0){k.forEach((m,y)=>{if(o==1){let v=m.scale,x=F[v];
if(x==null)return;let C=l[v];if(y==0){let E=C.range(s,C.min,C.max,v);C.min=E[0],C.max=E[1],ze=Ft(C.min,t[0]),Ke=Ft(C.max,t[0]),Ke-ze>1&&(t[0][ze]<C.min&&ze++,t[0][Ke]>
C.max&&Ke--),m.min=Dt[ze],m.max=Dt[Ke]}else m.show&&m.auto&&Yo(C,x,m,t[y],m.sorted);m.idxs[0]=ze,m.idxs[1]=Ke}else if(y>0&&m.show&&m.auto){let[v,x]=m.facets,C=v.
scale,E=x.scale,[N,I]=t[y],H=l[C],Z=l[E];H!=null&&Yo(H,F[C],v,N,v.sorted),Z!=null&&Yo(Z,F[E],x,I,x.sorted),m.min=x.min,m.max=x.max}});for(let m in l){let y=l[m],
v=F[m];if(y.from==null&&(v==null||v.min==null)){let x=y.range(s,y.min==we?null:y.min,y.max==-we?null:y.max,m);y.min=x[0],y.max=x[1]}}}for(let m in l){let y=l[m];
if(y.from!=null){let v=l[y.from];if(v.min==null)y.min=y.max=null;else{let x=y.range(s,v.min,v.max,m);y.min=x[0],y.max=x[1]}}}let c={},d=!1;for(let m in l){let y=l[m],
v=T[m];if(v.min!=y.min||v.max!=y.max){v.min=y.min,v.max=y.max;let x=v.distr;v._min=x==3?nn(v.min):x==4?Dr(v.min,v.asinh):x==100?v.fwd(v.min):v.min,v._max=x==3?nn(
v.max):x==4?Dr(v.max,v.asinh):x==100?v.fwd(v.max):v.max,c[m]=d=!0}}if(d){k.forEach((m,y)=>{o==2?y>0&&c.y&&(m._paths=null):c[m.scale]&&(m._paths=null)});for(let m in c)
Bn=!0,je("setScale",m);st&&W.left>=0&&(wn=kt=!0)}for(let m in F)F[m]=null}function tc(l){let c=qr(ze-1,0,Qe-1),d=qr(Ke+1,0,Qe-1);for(;l[c]==null&&c>0;)c--;for(;l[d]==
null&&d<Qe-1;)d++;return[c,d]}function nc(){if(Qe>0){let l=k.some(c=>c._focus)&&ct!=Wt.alpha;l&&(_.globalAlpha=ct=Wt.alpha),k.forEach((c,d)=>{if(d>0&&c.show&&(Si(
d,!1),Si(d,!0),c._paths==null)){let m=ct;ct!=c.alpha&&(_.globalAlpha=ct=c.alpha);let y=o==2?[0,t[d][0].length-1]:tc(t[d]);c._paths=c.paths(s,d,y[0],y[1]),ct!=m&&
(_.globalAlpha=ct=m)}}),k.forEach((c,d)=>{if(d>0&&c.show){let m=ct;ct!=c.alpha&&(_.globalAlpha=ct=c.alpha),c._paths!=null&&ki(d,!1);{let y=c._paths!=null?c._paths.
gaps:null,v=c.points.show(s,d,ze,Ke,y),x=c.points.filter(s,d,v,y);(v||x)&&(c.points._paths=c.points.paths(s,d,ze,Ke,x),ki(d,!0))}ct!=m&&(_.globalAlpha=ct=m),je(
"drawSeries",d)}}),l&&(_.globalAlpha=ct=1)}}function Si(l,c){let d=c?k[l].points:k[l];d._stroke=d.stroke(s,l),d._fill=d.fill(s,l)}function ki(l,c){let d=c?k[l].
points:k[l],{stroke:m,fill:y,clip:v,flags:x,_stroke:C=d._stroke,_fill:E=d._fill,_width:N=d.width}=d._paths;N=Se(N*pe,3);let I=null,H=N%2/2;c&&E==null&&(E=N>0?"#\
fff":C);let Z=d.pxAlign==1&&H>0;if(Z&&_.translate(H,H),!c){let fe=pt-N/2,ae=St-N/2,re=ut+N,j=$t+N;I=new Path2D,I.rect(fe,ae,re,j)}c?Jo(C,N,d.dash,d.cap,E,m,y,x,
v):sc(l,C,N,d.dash,d.cap,E,m,y,x,I,v),Z&&_.translate(-H,-H)}function sc(l,c,d,m,y,v,x,C,E,N,I){let H=!1;E!=0&&Y.forEach((Z,fe)=>{if(Z.series[0]==l){let ae=k[Z.series[1]],
re=t[Z.series[1]],j=(ae._paths||zs).band;hn(j)&&(j=Z.dir==1?j[0]:j[1]);let U,Me=null;ae.show&&j&&Vf(re,ze,Ke)?(Me=Z.fill(s,fe)||v,U=ae._paths.clip):j=null,Jo(c,
d,m,y,Me,x,C,E,N,I,U,j),H=!0}}),H||Jo(c,d,m,y,v,x,C,E,N,I)}let xi=ys|zr;function Jo(l,c,d,m,y,v,x,C,E,N,I,H){bi(l,c,d,m,y),(E||N||H)&&(_.save(),E&&_.clip(E),N&&
_.clip(N)),H?(C&xi)==xi?(_.clip(H),I&&_.clip(I),eo(y,x),Xs(l,v,c)):C&zr?(eo(y,x),_.clip(H),Xs(l,v,c)):C&ys&&(_.save(),_.clip(H),I&&_.clip(I),eo(y,x),_.restore(),
Xs(l,v,c)):(eo(y,x),Xs(l,v,c)),(E||N||H)&&_.restore()}function Xs(l,c,d){d>0&&(c instanceof Map?c.forEach((m,y)=>{_.strokeStyle=Zs=y,_.stroke(m)}):c!=null&&l&&_.
stroke(c))}function eo(l,c){c instanceof Map?c.forEach((d,m)=>{_.fillStyle=Qn=m,_.fill(d)}):c!=null&&l&&_.fill(c)}function oc(l,c,d,m){let y=A[l],v;if(m<=0)v=[0,
0];else{let x=y._space=y.space(s,l,c,d,m),C=y._incrs=y.incrs(s,l,c,d,m,x);v=lp(c,d,C,m,x)}return y._found=v}function Qo(l,c,d,m,y,v,x,C,E,N){let I=x%2/2;S==1&&_.
translate(I,I),bi(C,x,E,N,C),_.beginPath();let H,Z,fe,ae,re=y+(m==0||m==3?-v:v);d==0?(Z=y,ae=re):(H=y,fe=re);for(let j=0;j<l.length;j++)c[j]!=null&&(d==0?H=fe=l[j]:
Z=ae=l[j],_.moveTo(H,Z),_.lineTo(fe,ae));_.stroke(),S==1&&_.translate(-I,-I)}function rc(l){let c=!0;return A.forEach((d,m)=>{if(!d.show)return;let y=T[d.scale];
if(y.min==null){d._show&&(c=!1,d._show=!1,Zn(!1));return}else d._show||(c=!1,d._show=!0,Zn(!1));let v=d.side,x=v%2,{min:C,max:E}=y,[N,I]=oc(m,C,E,x==0?se:O);if(I==
0)return;let H=y.distr==2,Z=d._splits=d.splits(s,m,C,E,N,I,H),fe=y.distr==2?Z.map(U=>Dt[U]):Z,ae=y.distr==2?Dt[Z[1]]-Dt[Z[0]]:N,re=d._values=d.values(s,d.filter(
s,fe,m,I,ae),m,I,ae);d._rotate=v==2?d.rotate(s,re,m,I):0;let j=d._size;d._size=At(d.size(s,re,m,l)),j!=null&&d._size!=j&&(c=!1)}),c}function ic(l){let c=!0;return _i.
forEach((d,m)=>{let y=d(s,m,kn,l);y!=rn[m]&&(c=!1),rn[m]=y}),c}function lc(){for(let l=0;l<A.length;l++){let c=A[l];if(!c.show||!c._show)continue;let d=c.side,m=d%
2,y,v,x=c.stroke(s,l),C=d==0||d==3?-1:1,[E,N]=c._found;if(c.label!=null){let it=c.labelGap*C,gt=We((c._lpos+it)*pe);vi(c.labelFont[0],x,"center",d==2?"top":Gl),
_.save(),m==1?(y=v=0,_.translate(gt,We(St+$t/2)),_.rotate((d==3?-ko:ko)/2)):(y=We(pt+ut/2),v=gt);let Cn=Ia(c.label)?c.label(s,l,E,N):c.label;_.fillText(Cn,y,v),
_.restore()}if(N==0)continue;let I=T[c.scale],H=m==0?ut:$t,Z=m==0?pt:St,fe=c._splits,ae=I.distr==2?fe.map(it=>Dt[it]):fe,re=I.distr==2?Dt[fe[1]]-Dt[fe[0]]:E,j=c.
ticks,U=c.border,Me=j.show?j.size:0,$e=We(Me*pe),Ye=We((c.alignTo==2?c._size-Me-c.gap:c.gap)*pe),be=c._rotate*-ko/180,De=M(c._pos*pe),mt=($e+Ye)*C,rt=De+mt;v=m==
0?rt:0,y=m==1?rt:0;let Tt=c.font[0],Rt=c.align==1?ds:c.align==2?Ar:be>0?ds:be<0?Ar:m==0?"center":d==3?Ar:ds,Kt=be||m==1?"middle":d==2?"top":Gl;vi(Tt,x,Rt,Kt);let ht=c.
font[1]*c.lineGap,Ct=fe.map(it=>M(u(it,I,H,Z))),Nt=c._values;for(let it=0;it<Nt.length;it++){let gt=Nt[it];if(gt!=null){m==0?y=Ct[it]:v=Ct[it],gt=""+gt;let Cn=gt.
indexOf(`
`)==-1?[gt]:gt.split(/\n/gm);for(let lt=0;lt<Cn.length;lt++){let Ui=Cn[lt];be?(_.save(),_.translate(y,v+lt*ht),_.rotate(be),_.fillText(Ui,0,0),_.restore()):_.fillText(
Ui,y,v+lt*ht)}}}j.show&&Qo(Ct,j.filter(s,ae,l,N,re),m,d,De,$e,Se(j.width*pe,3),j.stroke(s,l),j.dash,j.cap);let Bt=c.grid;Bt.show&&Qo(Ct,Bt.filter(s,ae,l,N,re),m,
m==0?2:1,m==0?St:pt,m==0?$t:ut,Se(Bt.width*pe,3),Bt.stroke(s,l),Bt.dash,Bt.cap),U.show&&Qo([De],[1],m==0?1:0,m==0?1:2,m==1?St:pt,m==1?$t:ut,Se(U.width*pe,3),U.stroke(
s,l),U.dash,U.cap)}je("drawAxes")}function Zn(l){k.forEach((c,d)=>{d>0&&(c._paths=null,l&&(o==1?(c.min=null,c.max=null):c.facets.forEach(m=>{m.min=null,m.max=null})))})}
let to=!1,Zo=!1,Cs=[];function ac(){Zo=!1;for(let l=0;l<Cs.length;l++)je(...Cs[l]);Cs.length=0}function Xn(){to||(ed(Ti),to=!0)}function uc(l,c=!1){to=!0,Zo=c,l(
s),Ti(),c&&Cs.length>0&&queueMicrotask(ac)}s.batch=uc;function Ti(){if(Ho&&(ec(),Ho=!1),Bn&&(Gu(),Bn=!1),Ys){if(Ee(g,ds,xe),Ee(g,"top",Ve),Ee(g,Vs,se),Ee(g,qs,O),
Ee(w,ds,xe),Ee(w,"top",Ve),Ee(w,Vs,se),Ee(w,qs,O),Ee(b,Vs,Xt),Ee(b,qs,yn),h.width=We(Xt*pe),h.height=We(yn*pe),A.forEach(({_el:l,_show:c,_size:d,_pos:m,side:y})=>{
if(l!=null)if(c){let v=y===3||y===0?d:0,x=y%2==1;Ee(l,x?"left":"top",m-v),Ee(l,x?"width":"height",d),Ee(l,x?"top":"left",x?Ve:xe),Ee(l,x?"height":"width",x?O:se),
Hr(l,Fn)}else yt(l,Fn)}),Zs=Qn=Wo=zo=Ko=Bo=Go=jo=Uo=null,ct=1,Ps(!0),xe!=Kn||Ve!=bn||se!=qt||O!=vn){Zn(!1);let l=se/qt,c=O/vn;if(st&&!wn&&W.left>=0){W.left*=l,W.
top*=c,es&&Jt(es,We(W.left),0,se,O),ts&&Jt(ts,0,We(W.top),se,O);for(let d=0;d<xt.length;d++){let m=xt[d];m!=null&&(Yn[d]*=l,Jn[d]*=c,Jt(m,At(Yn[d]),At(Jn[d]),se,
O))}}if(Ce.show&&!Js&&Ce.left>=0&&Ce.width>0){Ce.left*=l,Ce.width*=l,Ce.top*=c,Ce.height*=c;for(let d in or)Ee(os,d,Ce[d])}Kn=xe,bn=Ve,qt=se,vn=O}je("setSize"),
Ys=!1}Xt>0&&yn>0&&(_.clearRect(0,0,h.width,h.height),je("drawClear"),B.forEach(l=>l()),je("draw")),Ce.show&&Js&&(no(Ce),Js=!1),st&&wn&&(Tn(null,!0,!1),wn=!1),oe.
show&&oe.live&&kt&&(nr(),kt=!1),f||(f=!0,s.status=1,je("ready")),Ts=!1,to=!1}s.redraw=(l,c)=>{Bn=c||!1,l!==!1?an($,P.min,P.max):Xn()};function Xo(l,c){let d=T[l];
if(d.from==null){if(Qe==0){let m=d.range(s,c.min,c.max,l);c.min=m[0],c.max=m[1]}if(c.min>c.max){let m=c.min;c.min=c.max,c.max=m}if(Qe>1&&c.min!=null&&c.max!=null&&
c.max-c.min<1e-16)return;l==$&&d.distr==2&&Qe>0&&(c.min=Ft(c.min,t[0]),c.max=Ft(c.max,t[0]),c.min==c.max&&c.max++),F[l]=c,Ho=!0,Xn()}}s.setScale=Xo;let er,tr,es,
ts,Ci,Mi,ns,ss,Ei,Pi,Te,Ae,ln=!1,Ze=W.drag,Be=Ze.x,Ge=Ze.y;st&&(W.x&&(er=Pt(xf,w)),W.y&&(tr=Pt(Tf,w)),P.ori==0?(es=er,ts=tr):(es=tr,ts=er),Te=W.left,Ae=W.top);let Ce=s.
select=Oe({show:!0,over:!0,left:0,width:0,top:0,height:0},e.select),os=Ce.show?Pt(kf,Ce.over?w:g):null;function no(l,c){if(Ce.show){for(let d in l)Ce[d]=l[d],d in
or&&Ee(os,d,l[d]);c!==!1&&je("setSelect")}}s.setSelect=no;function cc(l){if(k[l].show)He&&Hr(Le[l],Fn);else if(He&&yt(Le[l],Fn),st){let d=jn?xt[0]:xt[l];d!=null&&
Jt(d,-10,-10,se,O)}}function an(l,c,d){Xo(l,{min:c,max:d})}function Ut(l,c,d,m){c.focus!=null&&hc(l),c.show!=null&&k.forEach((y,v)=>{v>0&&(l==v||l==null)&&(y.show=
c.show,cc(v),o==2?(an(y.facets[0].scale,null,null),an(y.facets[1].scale,null,null)):an(y.scale,null,null),Xn())}),d!==!1&&je("setSeries",l,c),m&&As("setSeries",
s,l,c)}s.setSeries=Ut;function fc(l,c){Oe(Y[l],c)}function dc(l,c){l.fill=ie(l.fill||null),l.dir=ce(l.dir,-1),c=c??Y.length,Y.splice(c,0,l)}function pc(l){l==null?
Y.length=0:Y.splice(l,1)}s.addBand=dc,s.setBand=fc,s.delBand=pc;function mc(l,c){k[l].alpha=c,st&&xt[l]!=null&&(xt[l].style.opacity=c),He&&Le[l]&&(Le[l].style.opacity=
c)}let en,un,xn,rs={focus:!0};function hc(l){if(l!=xn){let c=l==null,d=Wt.alpha!=1;k.forEach((m,y)=>{if(o==1||y>0){let v=c||y==0||y==l;m._focus=c?null:v,d&&mc(y,
v?1:Wt.alpha)}}),xn=l,d&&Xn()}}He&&Gn&&ot(Ql,me,l=>{W._lock||(Sn(l),xn!=null&&Ut(null,rs,!0,Ne.setSeries))});function zt(l,c,d){let m=T[c];d&&(l=l/pe-(m.ori==1?
Ve:xe));let y=se;m.ori==1&&(y=O,l=y-l),m.dir==-1&&(l=y-l);let v=m._min,x=m._max,C=l/y,E=v+(x-v)*C,N=m.distr;return N==3?hs(10,E):N==4?Wf(E,m.asinh):N==100?m.bwd(
E):E}function gc(l,c){let d=zt(l,$,c);return Ft(d,t[0],ze,Ke)}s.valToIdx=l=>Ft(l,t[0]),s.posToIdx=gc,s.posToVal=zt,s.valToPos=(l,c,d)=>T[c].ori==0?i(l,T[c],d?ut:
se,d?pt:0):a(l,T[c],d?$t:O,d?St:0),s.setCursor=(l,c,d)=>{Te=l.left,Ae=l.top,Tn(null,c,d)};function Ai(l,c){Ee(os,ds,Ce.left=l),Ee(os,Vs,Ce.width=c)}function Li(l,c){
Ee(os,"top",Ce.top=l),Ee(os,qs,Ce.height=c)}let Ms=P.ori==0?Ai:Li,Es=P.ori==1?Ai:Li;function _c(){if(He&&oe.live)for(let l=o==2?1:0;l<k.length;l++){if(l==0&&wt)
continue;let c=oe.values[l],d=0;for(let m in c)Vt[l][d++].firstChild.nodeValue=c[m]}}function nr(l,c){if(l!=null&&(l.idxs?l.idxs.forEach((d,m)=>{ye[m]=d}):Bf(l.
idx)||ye.fill(l.idx),oe.idx=ye[0]),He&&oe.live){for(let d=0;d<k.length;d++)(d>0||o==1&&!wt)&&yc(d,ye[d]);_c()}kt=!1,c!==!1&&je("setLegend")}s.setLegend=nr;function yc(l,c){
let d=k[l],m=l==0&&G==2?Dt:t[l],y;wt?y=d.values(s,l,c)??on:(y=d.value(s,c==null?null:m[c],l,c),y=y==null?on:{_:y}),oe.values[l]=y}function Tn(l,c,d){Ei=Te,Pi=Ae,
[Te,Ae]=W.move(s,Te,Ae),W.left=Te,W.top=Ae,st&&(es&&Jt(es,We(Te),0,se,O),ts&&Jt(ts,0,We(Ae),se,O));let m,y=ze>Ke;en=we,un=null;let v=P.ori==0?se:O,x=P.ori==1?se:
O;if(Te<0||Qe==0||y){m=W.idx=null;for(let C=0;C<k.length;C++){let E=xt[C];E!=null&&Jt(E,-10,-10,se,O)}Gn&&Ut(null,rs,!0,l==null&&Ne.setSeries),oe.live&&(ye.fill(
m),kt=!0)}else{let C,E,N;o==1&&(C=P.ori==0?Te:Ae,E=zt(C,$),m=W.idx=Ft(E,t[0],ze,Ke),N=R(t[0][m],P,v,0));let I=-10,H=-10,Z=0,fe=0,ae=!0,re="",j="";for(let U=o==2?
1:0;U<k.length;U++){let Me=k[U],$e=ye[U],Ye=$e==null?null:o==1?t[U][$e]:t[U][1][$e],be=W.dataIdx(s,U,m,E),De=be==null?null:o==1?t[U][be]:t[U][1][be];if(kt=kt||De!=
Ye||be!=$e,ye[U]=be,U>0&&Me.show){let mt=be==null?-10:be==m?N:R(o==1?t[0][be]:t[U][0][be],P,v,0),rt=De==null?-10:D(De,o==1?T[Me.scale]:T[Me.facets[1].scale],x,0);
if(Gn&&De!=null){let Tt=P.ori==1?Te:Ae,Rt=Ue(Wt.dist(s,U,be,rt,Tt));if(Rt<en){let Kt=Wt.bias;if(Kt!=0){let ht=zt(Tt,Me.scale),Ct=De>=0?1:-1,Nt=ht>=0?1:-1;Nt==Ct&&
(Nt==1?Kt==1?De>=ht:De<=ht:Kt==1?De<=ht:De>=ht)&&(en=Rt,un=U)}else en=Rt,un=U}}if(kt||jn){let Tt,Rt;P.ori==0?(Tt=mt,Rt=rt):(Tt=rt,Rt=mt);let Kt,ht,Ct,Nt,Bt,it,gt=!0,
Cn=tt.bbox;if(Cn!=null){gt=!1;let lt=Cn(s,U);Ct=lt.left,Nt=lt.top,Kt=lt.width,ht=lt.height}else Ct=Tt,Nt=Rt,Kt=ht=tt.size(s,U);if(it=tt.fill(s,U),Bt=tt.stroke(s,
U),jn)U==un&&en<=Wt.prox&&(I=Ct,H=Nt,Z=Kt,fe=ht,ae=gt,re=it,j=Bt);else{let lt=xt[U];lt!=null&&(Yn[U]=Ct,Jn[U]=Nt,oa(lt,Kt,ht,gt),na(lt,it,Bt),Jt(lt,At(Ct),At(Nt),
se,O))}}}}if(jn){let U=Wt.prox,Me=xn==null?en<=U:en>U||un!=xn;if(kt||Me){let $e=xt[0];$e!=null&&(Yn[0]=I,Jn[0]=H,oa($e,Z,fe,ae),na($e,re,j),Jt($e,At(I),At(H),se,
O))}}}if(Ce.show&&ln)if(l!=null){let[C,E]=Ne.scales,[N,I]=Ne.match,[H,Z]=l.cursor.sync.scales,fe=l.cursor.drag;if(Be=fe._x,Ge=fe._y,Be||Ge){let{left:ae,top:re,width:j,
height:U}=l.select,Me=l.scales[H].ori,$e=l.posToVal,Ye,be,De,mt,rt,Tt=C!=null&&N(C,H),Rt=E!=null&&I(E,Z);Tt&&Be?(Me==0?(Ye=ae,be=j):(Ye=re,be=U),De=T[C],mt=R($e(
Ye,H),De,v,0),rt=R($e(Ye+be,H),De,v,0),Ms(Ht(mt,rt),Ue(rt-mt))):Ms(0,v),Rt&&Ge?(Me==1?(Ye=ae,be=j):(Ye=re,be=U),De=T[E],mt=D($e(Ye,Z),De,x,0),rt=D($e(Ye+be,Z),De,
x,0),Es(Ht(mt,rt),Ue(rt-mt))):Es(0,x)}else rr()}else{let C=Ue(Ei-Ci),E=Ue(Pi-Mi);if(P.ori==1){let Z=C;C=E,E=Z}Be=Ze.x&&C>=Ze.dist,Ge=Ze.y&&E>=Ze.dist;let N=Ze.uni;
N!=null?Be&&Ge&&(Be=C>=N,Ge=E>=N,!Be&&!Ge&&(E>C?Ge=!0:Be=!0)):Ze.x&&Ze.y&&(Be||Ge)&&(Be=Ge=!0);let I,H;Be&&(P.ori==0?(I=ns,H=Te):(I=ss,H=Ae),Ms(Ht(I,H),Ue(H-I)),
Ge||Es(0,x)),Ge&&(P.ori==1?(I=ns,H=Te):(I=ss,H=Ae),Es(Ht(I,H),Ue(H-I)),Be||Ms(0,v)),!Be&&!Ge&&(Ms(0,0),Es(0,0))}if(Ze._x=Be,Ze._y=Ge,l==null){if(d){if(Wi!=null){
let[C,E]=Ne.scales;Ne.values[0]=C!=null?zt(P.ori==0?Te:Ae,C):null,Ne.values[1]=E!=null?zt(P.ori==1?Te:Ae,E):null}As(Lr,s,Te,Ae,se,O,m)}if(Gn){let C=d&&Ne.setSeries,
E=Wt.prox;xn==null?en<=E&&Ut(un,rs,!0,C):en>E?Ut(null,rs,!0,C):un!=xn&&Ut(un,rs,!0,C)}}kt&&(oe.idx=m,nr()),c!==!1&&je("setCursor")}let cn=null;Object.defineProperty(
s,"rect",{get(){return cn==null&&Ps(!1),cn}});function Ps(l=!1){l?cn=null:(cn=w.getBoundingClientRect(),je("syncRect",cn))}function $i(l,c,d,m,y,v,x){W._lock||ln&&
l!=null&&l.movementX==0&&l.movementY==0||(sr(l,c,d,m,y,v,x,!1,l!=null),l!=null?Tn(null,!0,!0):Tn(c,!0,!1))}function sr(l,c,d,m,y,v,x,C,E){if(cn==null&&Ps(!1),Sn(
l),l!=null)d=l.clientX-cn.left,m=l.clientY-cn.top;else{if(d<0||m<0){Te=-10,Ae=-10;return}let[N,I]=Ne.scales,H=c.cursor.sync,[Z,fe]=H.values,[ae,re]=H.scales,[j,
U]=Ne.match,Me=c.axes[0].side%2==1,$e=P.ori==0?se:O,Ye=P.ori==1?se:O,be=Me?v:y,De=Me?y:v,mt=Me?m:d,rt=Me?d:m;if(ae!=null?d=j(N,ae)?u(Z,T[N],$e,0):-10:d=$e*(mt/be),
re!=null?m=U(I,re)?u(fe,T[I],Ye,0):-10:m=Ye*(rt/De),P.ori==1){let Tt=d;d=m,m=Tt}}E&&(c==null||c.cursor.event.type==Lr)&&((d<=1||d>=se-1)&&(d=In(d,se)),(m<=1||m>=
O-1)&&(m=In(m,O))),C?(Ci=d,Mi=m,[ns,ss]=W.move(s,d,m)):(Te=d,Ae=m)}let or={width:0,height:0,left:0,top:0};function rr(){no(or,!1)}let Di,Ri,Ni,Ii;function Oi(l,c,d,m,y,v,x){
ln=!0,Be=Ge=Ze._x=Ze._y=!1,sr(l,c,d,m,y,v,x,!0,!1),l!=null&&(ot($r,Or,Fi,!1),As(Yl,s,ns,ss,se,O,null));let{left:C,top:E,width:N,height:I}=Ce;Di=C,Ri=E,Ni=N,Ii=I}
function Fi(l,c,d,m,y,v,x){ln=Ze._x=Ze._y=!1,sr(l,c,d,m,y,v,x,!1,!0);let{left:C,top:E,width:N,height:I}=Ce,H=N>0||I>0,Z=Di!=C||Ri!=E||Ni!=N||Ii!=I;if(H&&Z&&no(Ce),
Ze.setScale&&H&&Z){let fe=C,ae=N,re=E,j=I;if(P.ori==1&&(fe=E,ae=I,re=C,j=N),Be&&an($,zt(fe,$),zt(fe+ae,$)),Ge)for(let U in T){let Me=T[U];U!=$&&Me.from==null&&Me.
min!=we&&an(U,zt(re+j,U),zt(re,U))}rr()}else W.lock&&(W._lock=!W._lock,Tn(c,!0,l!=null));l!=null&&(zn($r,Or),As($r,s,Te,Ae,se,O,null))}function bc(l,c,d,m,y,v,x){
if(W._lock)return;Sn(l);let C=ln;if(ln){let E=!0,N=!0,I=10,H,Z;P.ori==0?(H=Be,Z=Ge):(H=Ge,Z=Be),H&&Z&&(E=Te<=I||Te>=se-I,N=Ae<=I||Ae>=O-I),H&&E&&(Te=Te<ns?0:se),
Z&&N&&(Ae=Ae<ss?0:O),Tn(null,!0,!0),ln=!1}Te=-10,Ae=-10,ye.fill(null),Tn(null,!0,!0),C&&(ln=C)}function Hi(l,c,d,m,y,v,x){W._lock||(Sn(l),qo(),rr(),l!=null&&As(
Zl,s,Te,Ae,se,O,null))}function Vi(){A.forEach(ap),Vo(s.width,s.height,!0)}Hn(xo,ms,Vi);let is={};is.mousedown=Oi,is.mousemove=$i,is.mouseup=Fi,is.dblclick=Hi,is.
setSeries=(l,c,d,m)=>{let y=Ne.match[2];d=y(s,c,d),d!=-1&&Ut(d,m,!0,!1)},st&&(ot(Yl,w,Oi),ot(Lr,w,$i),ot(Jl,w,l=>{Sn(l),Ps(!1)}),ot(Ql,w,bc),ot(Zl,w,Hi),Kr.add(
s),s.syncRect=Ps);let so=s.hooks=e.hooks||{};function je(l,c,d){Zo?Cs.push([l,c,d]):l in so&&so[l].forEach(m=>{m.call(null,s,c,d)})}(e.plugins||[]).forEach(l=>{
for(let c in l.hooks)so[c]=(so[c]||[]).concat(l.hooks[c])});let qi=(l,c,d)=>d,Ne=Oe({key:null,setSeries:!1,filters:{pub:ua,sub:ua},scales:[$,k[1]?k[1].scale:null],
match:[ca,ca,qi],values:[null,null]},W.sync);Ne.match.length==2&&Ne.match.push(qi),W.sync=Ne;let Wi=Ne.key,ir=iu(Wi);function As(l,c,d,m,y,v,x){Ne.filters.pub(l,
c,d,m,y,v,x)&&ir.pub(l,c,d,m,y,v,x)}ir.sub(s);function vc(l,c,d,m,y,v,x){Ne.filters.sub(l,c,d,m,y,v,x)&&is[l](null,c,d,m,y,v,x)}s.pub=vc;function wc(){ir.unsub(
s),Kr.delete(s),_n.clear(),Vr(xo,ms,Vi),p.remove(),me?.remove(),je("destroy")}s.destroy=wc;function lr(){je("init",e,t),yi(t||e.data,!1),F[$]?Xo($,F[$]):qo(),Js=
Ce.show&&(Ce.width>0||Ce.height>0),wn=kt=!0,Vo(e.width,e.height)}return k.forEach(gi),A.forEach(Xu),n?n instanceof HTMLElement?(n.appendChild(p),lr()):n(s,lr):lr(),
s}Xe.assign=Oe;Xe.fmtNum=Zr;Xe.rangeNum=To;Xe.rangeLog=Eo;Xe.rangeAsinh=Jr;Xe.orient=qn;Xe.pxRatio=pe;Xe.join=Xf;Xe.fmtDate=ei,Xe.tzDate=cd;Xe.sync=iu;{Xe.addGap=
Bd,Xe.clipGaps=Lo;let e=Xe.paths={points:du};e.linear=mu,e.stepped=Yd,e.bars=Jd,e.spline=Zd}var up=150,cp=60,fp=[1,2,5].flatMap(e=>Array.from({length:10},(t,n)=>e*10**n)).sort((e,t)=>e-t);function yu({title:e,times:t,nodes:n,values:s,format:o,max:i,whole:a}){
let{ref:u,width:f}=fs(),p=Nn("(prefers-color-scheme: dark)"),h=nt(void 0),_=n.map((g,w)=>{let S=s[w].at(-1);return`${Q(g)} ${S==null?"unknown":o(S)}`}),b=Ie(1e3*
((t.at(-1)??0)-(t[0]??0)));return ue(()=>{if(f===0)return;let g=getComputedStyle(u.current),w=L=>g.getPropertyValue(L),S={stroke:w("--quiet"),font:`11px ${g.fontFamily}`,
grid:{stroke:w("--line"),width:1},ticks:{show:!1}},M={width:f,height:up,legend:{show:!1},cursor:{y:!1,points:{size:5}},scales:{x:{range:(L,k,A)=>[Math.min(k,A-cp),
A]},y:{range:(L,k,A)=>[0,i??Math.max(a?4:0,A*1.15)]}},series:[{},...n.map((L,k)=>({stroke:w(`--series-${k%8}`),width:1.5,points:{show:!1}}))],axes:[{...S,size:24,
space:70,values:(L,k)=>k.map(dp)},{...S,size:58,space:36,values:(L,k)=>k.map(o),...a&&{incrs:fp}}]};return h.current=new Xe(M,[t,...s],u.current),()=>h.current?.
destroy()},[f,p,n.join()]),ue(()=>h.current?.setData([t,...s]),[t[0],t.at(-1)]),r("figure",{class:"chart",children:[r("figcaption",{children:e}),r("div",{ref:u,
class:"plot",role:"img","aria-label":`${e} in the last ${b}; now ${_.join(", ")}`})]})}function dp(e){return new Date(e*1e3).toLocaleTimeString("en-GB",{hour:"2\
-digit",minute:"2-digit",second:"2-digit"})}var Qt=e=>z(Math.round(e)),li=e=>e>=1e3?`${(e/1e3).toFixed(1)} s`:`${z(Number(e.toPrecision(2)))} ms`,pp=[{title:"Requests a second",key:"requests",needs:"reque\
sts",format:Qt,whole:!0},{title:"Failed requests a second (5xx)",key:"requestErrors",needs:"requests",format:Qt,whole:!0},{title:"Mean time of a request",key:"r\
equestsMillis",needs:"requests",format:li},{title:"Commits a second",key:"commits",needs:"commits",format:Qt,whole:!0},{title:"Mean time of a commit",key:"commi\
tsMillis",needs:"commits",format:li},{title:"Writes that wait for the database",key:"storeQueue",needs:"commits",format:Qt,whole:!0},{title:"Calls a second",key:"\
calls",needs:"calls",format:Qt,whole:!0},{title:"Failed calls a second",key:"callErrors",needs:"calls",format:Qt,whole:!0},{title:"Mean time of a call",key:"cal\
lsMillis",needs:"calls",format:li},{title:"Receivers with late timers",key:"lateTimers",needs:"lateTimers",format:Qt,whole:!0},{title:"Dead timers",key:"deadTim\
ers",needs:"deadTimers",format:Qt,whole:!0},{title:"Processor",key:"cpu",format:Ln,max:1},{title:"Heap",key:"heap",format:Mt},{title:"Processes",key:"processes",
format:Qt,whole:!0},{title:"Messages a second to other nodes",key:"messages",format:Qt,whole:!0}];function bu(){let{history:e}=q,t=[...new Set(e.flatMap(i=>[...i.
nodes.keys()]))].sort(),n=e.map(i=>i.time),s=(i,a)=>e.map(({nodes:u})=>u.get(i)?.[a]??null),o=i=>e.some(a=>[...a.nodes.values()].some(u=>i in u));return r("sect\
ion",{class:"card",children:[r("h2",{children:"Traffic and load"}),r("ul",{class:"legend","aria-hidden":"true",children:t.map((i,a)=>r("li",{class:`series-${a%8}`,
children:Q(i)},i))}),r("div",{class:"charts",children:pp.filter(({needs:i})=>!i||o(i)).map(({title:i,key:a,needs:u,...f})=>r(yu,{title:i,times:n,nodes:t,...f,values:t.
map(p=>s(p,a))},i))})]})}function No(e){let t=n=>n.labels?.zone??"";return[...Map.groupBy(e,n=>n.labels?.region)].map(([n,s])=>({name:n,nodes:n===void 0?s:s.toSorted((o,i)=>t(o).localeCompare(
t(i)))})).sort((n,s)=>n.name===void 0?1:s.name===void 0?-1:n.name.localeCompare(s.name))}function vu(e,t){let n=new Set(t.nodes.map(o=>o.name)),s=e.nodes.flatMap(
o=>o.links??[]).flatMap(o=>n.has(o.peer)&&o.roundTripMillis!==void 0?[o.roundTripMillis]:[]).sort((o,i)=>o-i);return s[Math.floor(s.length/2)]}var mp=8;function wu({cluster:e}){let t=No(e.nodes.filter(n=>n.state!=="left")).flatMap(n=>n.nodes);return r("section",{class:"card",children:[r("h2",{children:"\
Who sees whom"}),r("p",{class:"quiet",children:"Each row tells what one node sees, its round trip, and how much it sends there. A lost node cannot be asked."}),
r("div",{class:"wide",tabIndex:0,role:"region","aria-label":"Who sees whom",children:r("table",{class:t.length>mp?"links many":"links",children:[r("thead",{children:r(
"tr",{children:[r("td",{}),t.map(n=>r("th",{scope:"col",title:n.name,children:Q(n.name)},n.name))]})}),r("tbody",{children:t.map(n=>r("tr",{children:[r("th",{scope:"\
row",title:n.name,children:Q(n.name)}),t.map(s=>r(hp,{from:n,to:s},s.name))]},n.name))})]})})]})}function hp({from:e,to:t}){if(e===t)return r("td",{class:"self",
children:"·"});let n=Os(e,t);if(n===void 0)return r("td",{class:"unknown",children:"?"});if(!n)return r("td",{class:"blind",children:"✕ no"});let s=e.links?.
find(a=>a.peer===t.name),o=Ml(q.recent[0],q.cluster,e.name,t.name),i=s?.queuedBytes??0;return r("td",{class:"seen",title:s&&`${z(s.waiting)} senders wait, ${Mt(
i)} queued`,children:["✓ ",s?.roundTripMillis!==void 0&&tn(s.roundTripMillis),o!==void 0&&r("span",{class:"rate",children:`${Mt(o)}/s`}),i>1e6&&r("span",{class:"\
warn",children:[" ",Mt(i)," queued"]})]})}function xu(){let{cluster:e}=Gt();if(!e)return r("p",{class:"quiet",children:"Waiting for the first answer…"});let t=No(e.nodes);return r(X,{children:[t.some(
n=>n.name!==void 0)?t.map(n=>r(gp,{region:n,all:t},n.name??"")):r(Tu,{label:"Nodes",nodes:e.nodes}),r(bu,{}),r("div",{class:"pair",children:[r(wu,{cluster:e}),r(
"div",{children:[r(wp,{supervisors:e.supervisors??[]}),r(Sp,{problems:e.discovery??[]})]})]})]})}function gp({region:e,all:t}){let n=a=>a.name??"No region",s=e.
nodes.filter(a=>a.state!=="left"),o=s.filter(a=>a.state==="up").length,i=[e,...t.filter(a=>a!==e)].flatMap(a=>{let u=vu(e,a);return u===void 0?[]:[`${tn(u)} ${a===
e?"inside":`to ${a.name??"nodes without a region"}`}`]});return r("section",{class:"region","data-region":e.name,children:[r("header",{children:[r("h2",{children:n(
e)}),r("span",{class:o<s.length?"warn":"quiet",children:[z(o)," of ",ve(s.length,"node")," up"]}),i.length>0&&r("span",{class:"quiet",children:["Round trips: ",
i.join(" · ")]})]}),r(Tu,{label:`Nodes: ${n(e)}`,nodes:e.nodes})]})}function Tu({label:e,nodes:t}){return r("ul",{class:"nodes","aria-label":e,children:t.map(n=>r(
yp,{node:n},n.name))})}function _p(e,t){return e.state==="missing"?["lost","Missing"]:e.state!=="up"?[e.state,`${e.state==="lost"?"Lost":"Left"}${t?` ${t} ago`:
""}`]:e.silent?["up unready","No report"]:e.ready===!1?["up unready","Not ready"]:e.drained?["up drained","Drained"]:["up",`Up${t?` for ${t}`:""}`]}function yp({
node:e}){let t=e.since&&Ie(q.now()-Date.parse(e.since)),n=e.links?.reduce((f,p)=>f+p.queuedBytes,0)??0,s=e.clockSkewMillis,o=Object.entries(e.labels??{}).map(([
f,p])=>`${f} ${p}`),[i,a]=_p(e,t),u=e.problems?.filter(f=>f.severity==="critical")??[];return r("li",{class:`card node ${i}`,"data-node":e.name,children:[r("hea\
der",{children:[r("h2",{title:e.name,children:Q(e.name)}),r("span",{class:`state ${i}`,children:a})]}),r("p",{class:"quiet",children:[e.name,e.voter&&"voter",e.
version&&`Pando ${e.version}`,...o].filter(Boolean).join(" · ")}),r(bp,{node:e}),e.state!=="up"&&r(vp,{node:e}),e.state==="up"&&r(X,{children:[e.silent&&r("p",
{class:"problem",children:"It did not answer in time: some numbers are missing."}),u.length>0&&r("p",{class:"problem",children:["Failing: ",u.map(f=>f.check).join(
", ")]}),u.length===0&&e.problem&&r("p",{class:"problem",children:e.problem}),r(Su,{name:"Processor",share:e.cpu,text:e.cpu===void 0?"–":Ln(e.cpu)}),r(Su,{name:"\
Heap",share:e.heapUsed&&e.heapMax&&e.heapUsed/e.heapMax,text:e.heapUsed===void 0?"–":`${Mt(e.heapUsed)}${e.heapMax?` of ${Mt(e.heapMax)}`:""}`})]}),e.state===
"up"&&r(X,{children:[r("dl",{class:"facts",children:[r("div",{children:[r("dt",{children:It(q.noun.many)}),r("dd",{children:r("a",{href:_t("children",{node:e.name}),
children:z(q.childrenOn(e.name))})})]}),r("div",{children:[r("dt",{children:"Processes"}),r("dd",{children:r("a",{href:_t("processes",{node:e.name}),children:z(
e.processes)})})]}),r("div",{class:Math.abs(s??0)>1e3?"warn":"",children:[r("dt",{children:"Clock"}),r("dd",{children:s===void 0?"–":`${s>0?"+":s<0?"−":"±"}${z(
Math.abs(s))} ms`})]}),r("div",{class:n>1e6?"warn":"",children:[r("dt",{children:"Queued"}),r("dd",{children:Mt(n)})]})]}),e.drained?r(Re,{action:{name:"undrain",
verb:"Undrain",title:`Undrain ${e.name}`,body:{node:e.name}}}):r(Re,{action:{name:"drain",verb:"Drain",title:`Drain ${e.name}`,body:{node:e.name}}})]})]})}function bp({
node:e}){let t=Object.entries({Host:e.host,Address:e.address,Build:e.build}).filter(([,n])=>n);return t.length===0?null:r("dl",{class:"facts rows",children:t.map(
([n,s])=>r("div",{children:[r("dt",{children:n}),r("dd",{children:s})]},n))})}function vp({node:e}){let t=q.events.findLast(o=>o.kind==="node-down"&&o.subject===
e.name),n=q.childrenFrom(e.name),s=n===0&&e.since?q.takenOverSince(Date.parse(e.since)-1e3):0;return r(X,{children:[t&&r("p",{children:t.text}),n>0&&r("p",{children:[
r("a",{href:_t("children",{from:e.name}),children:q.counted(n)})," moved to other nodes."]}),s>0&&r("p",{children:[r("a",{href:_t("children",{why:"TAKEN_OVER"}),
children:q.counted(s)})," taken over since then."]})]})}function Su({name:e,share:t=0,text:n}){return r("div",{class:`meter ${t>.9?"full":""}`,children:[r("span",
{children:e}),r("span",{children:n}),r("div",{"aria-hidden":"true",children:r("div",{style:{width:Ln(Math.min(1,t)).replace(" ","")}})})]})}function wp({supervisors:e}){
return r("section",{class:"card",children:[r("h2",{children:"Distributed supervisors"}),e.length===0&&r("p",{class:"quiet",children:"None runs here."}),e.map(t=>r(
"div",{class:"supervisor",children:[r("p",{children:[r("a",{href:_t("children",{supervisor:t.name}),children:t.name}),": ",q.counted(t.children)]}),r("p",{class:"\
quiet",children:t.placement==="quorum"?"Runs where a majority is seen":"Stays available on each side of a partition"}),t.quorum===!1&&r("p",{class:"problem",children:[
"No majority: its ",q.noun.many," are stopped."]}),r(Re,{action:{name:"redistribute",verb:"Redistribute",title:`Redistribute the ${q.noun.many} of ${t.name}`,body:{
supervisor:t.name}}})]},t.name))]})}function Sp({problems:e}){return r("section",{class:"card",children:[r("h2",{children:"Discovery"}),e.length===0&&r("p",{class:"\
quiet",children:"All lookups of other nodes succeed."}),e.map(t=>r("p",{class:"problem",children:[t.node&&`${Q(t.node)}, `,t.strategy,": ",t.problem,t.since&&` \
(last answer ${Ie(q.now()-Date.parse(t.since))} ago)`]},`${t.node} ${t.strategy}`))]})}function Io({number:e,done:t}){let n={number:String(e)};return r("div",{class:"choices",children:[r(Re,{action:{name:"retry-dead-letter",verb:"Retry",title:`Ret\
ry dead letter ${e}`,body:n,done:t}}),r(Re,{action:{name:"discard-dead-letter",verb:"Discard",title:`Discard dead letter ${e}`,body:n,done:t}})]})}var kp=20,xp=6e4,Tp=[["message","Oldest message"],["timer","Oldest due timer"],["action","Oldest action"]];function Mu(){let{value:e,problem:t}=qe("api/entities\
?bounded=true",1e3);return t?r("p",{class:"problem",children:t}):e?r(X,{children:[r(Cp,{entities:e}),r("div",{class:"pair",children:[r(Mp,{entities:e}),r(Ep,{entities:e})]}),
r(Pp,{total:e.deadLetters})]}):r("p",{class:"quiet",children:"Asking the node…"})}function Cp({entities:e}){return r("dl",{class:"card figures",children:[r("d\
iv",{children:[r("dt",{children:"Entities in memory"}),r("dd",{children:z(Cu(e.kinds.map(t=>t.active)))})]}),r("div",{children:[r("dt",{children:"Shards in use"}),
r("dd",{children:[z(Cu(e.nodes.map(t=>t.shards)))," of ",z(e.shards)]})]}),Tp.map(([t,n])=>{let s=e.latenessMillis[t];return r("div",{children:[r("dt",{children:n}),
r("dd",{class:s>xp?"bad":void 0,children:s<1e3?"on time":`${Ie(s)} late`})]},t)}),r("div",{children:[r("dt",{children:"Dead letters"}),r("dd",{class:e.deadLetters>
0?"bad":void 0,children:Is(e.deadLetters,e.moreDeadLetters)})]})]})}function Cu(e){return e.reduce((t,n)=>t+n,0)}function Mp({entities:e}){let t=e.kinds.map(({kind:n,
active:s,nodes:o})=>[n,z(s),o===0?r("span",{class:"bad",children:"no node"}):ve(o,"node")]);return r("section",{class:"card kinds",children:[r("h2",{children:"K\
inds"}),r(mn,{numbers:!0,columns:["Kind","In memory","Known to"],rows:t})]})}function Ep({entities:e}){let t=e.nodes.map(({node:n,build:s,shards:o,active:i})=>[
r("span",{title:n,children:Q(n)}),s??"–",z(o),i===void 0?r("span",{class:"bad",children:"no answer"}):z(i)]);return r("section",{class:"card shards",children:[
r("h2",{children:"Nodes"}),r(mn,{numbers:!0,columns:["Node","Build","Shards","In memory"],rows:t})]})}function Pp({total:e}){let[t,n]=ne([]),s=`api/dead-letters\
?after=${t.at(-1)??0}&limit=${kp}`,{value:o,problem:i}=qe(s,1e3),a=o?.deadLetters??[];return r("section",{class:"card dead-letters",children:[r("header",{children:[
r("h2",{children:"Dead letters"}),e>1&&r(Re,{action:{name:"retry-dead-letters",verb:"Retry all",title:"Retry all dead letters",body:{}}})]}),i&&r("p",{class:"pr\
oblem",children:i}),o&&a.length===0&&r("p",{class:"quiet",children:t.length>0?"There are no more.":"No message, timer or action has run out of attempts."}),r("u\
l",{class:"plain entries",children:a.map(u=>r(Ap,{letter:u},u.number))}),(t.length>0||o?.more)&&r("footer",{children:[r("button",{type:"button",disabled:t.length===
0,onClick:()=>n(t.slice(0,-1)),children:"Previous"}),r("button",{type:"button",disabled:!o?.more,onClick:()=>n([...t,a.at(-1).number]),children:"Next"})]})]})}function Ap({
letter:e}){let t={message:`message from ${as(e.name)}`,timer:`timer ${e.name}`,action:"action"}[e.type];return r("li",{children:[r("div",{class:"what",children:[
r("p",{children:[r("strong",{children:r(Dn,{entity:e.entity})}),": ",t]}),r("p",{class:"bad",children:e.error}),r("p",{class:"quiet",children:["No. ",e.number,"\
 · ",e.content," · ",ve(e.attempts,"attempt"),", the last at ",_e(e.time)]})]}),r(Io,{number:e.number})]})}var Lp=/"[^"\\]*(?:\\.[^"\\]*)*"?|\{\}|\[\]|[{}[\],:]|\s+/g;function ui(e){let t=0,n=()=>`
${"  ".repeat(Math.max(0,Math.min(t,30)))}`;return e.replace(Lp,s=>{switch(s){case"{":case"[":return t++,s+n();case"}":case"]":return t--,n()+s;case",":return s+
n();case":":return": ";default:return s.trim()}})}function Eu({handler:e,holder:t,holderAnswers:n,items:s,stateBytes:o,failedReceivers:i},a){let u=w=>s.filter(S=>S.status===w),[f]=u("dead"),[p]=u("retrying"),[h]=[
...u("running"),...u("ready"),...u("held-back")],[_]=u("scheduled").sort((w,S)=>Date.parse(w.due)-Date.parse(S.due)),b=e&&`The handler of ${e.request} has been \
running for ${Ie(e.runningMillis)}`,g=(w,S)=>{let M=s.filter(L=>L.heldBackBy===w.number).length;return`The ${Bs(w)} ${S}${M>0?`, and holds back ${ve(M,"later me\
ssage")}`:""}.`};if(e?.hung)return{severity:"critical",text:`${b}, and blocks all other requests.`};if(f)return{severity:"critical",text:g(f,"is a dead letter"),
error:f.error};if(p){let S=`${p.attempts>0?`has failed ${ve(p.attempts,"time")}`:"is postponed"} and is tried again at ${_e(p.nextAttempt)}`;return{severity:"wa\
rning",text:g(p,S),error:p.error}}if(i.length>0)return{severity:"critical",text:"A message that it has sent is a dead letter."};if(t&&!n)return{severity:"warnin\
g",text:`Its node ${Q(t)} does not say whether a handler runs.`};if(b)return{severity:"fine",text:`${b}.`};if(h){let w=`The ${Bs(h)} ${h.reason}${t?"":", and no\
 node holds the entity's shard"}.`;return{severity:h.error||!t?"warning":"fine",text:w,error:h.error}}if(_){let w=Ie(Date.parse(_.due)-a);return{severity:"fine",
text:`It waits for the ${Bs(_)}, which is due in ${w}.`}}return o===0?{severity:"warning",text:"Nothing is stored under this kind and id."}:{severity:"fine",text:"\
No message, timer or job waits for it."}}function Bs(e){return`${e.type} ${$n(e.content)}`}var $p=750;function Pu({params:e}){let[t,n]=[e.get("kind")??"",e.get("id")??""],s=`api/entity?${new URLSearchParams({kind:t,id:n})}`;return r(Dp,{path:s,kind:t,
id:n},s)}function Dp({path:e,kind:t,id:n}){let{value:s,problem:o,busy:i,reload:a}=El(e),u=()=>{setTimeout(a,$p)};return r(X,{children:[r(yo,{kind:t,id:n}),r("he\
ader",{class:"entity-title",children:[r("h2",{children:s?as(s.entity):`${t}/${n}`}),r("button",{type:"button",disabled:i,onClick:a,children:"Refresh"})]}),o&&r(
"p",{class:"problem",children:o}),!s&&!o&&r("p",{class:"quiet",children:"Reading the entity…"}),s&&r(X,{children:[r(Rp,{details:s}),s.handler&&r(Np,{handler:s.
handler,kind:t,id:n,done:u}),s.items.length>0&&r(Ip,{details:s,done:u}),r(Hp,{...s})]})]})}function Rp({details:e}){let{severity:t,text:n,error:s}=Eu(e,q.now());
return r("div",{class:`notice verdict ${t}`,children:[r("p",{class:"headline",children:n}),s&&r("p",{children:s}),e.failedReceivers.map(o=>r("p",{children:[r(Dn,
{entity:o})," has failed to handle a message from it."]},o)),r("p",{class:"quiet holder",children:e.holder?`Its shard is on ${e.holder}${e.holderAnswers?"":", w\
hich does not answer"}.`:"No node holds its shard."})]})}function Np({handler:e,kind:t,id:n,done:s}){return r("section",{class:"card","aria-label":"Handler",children:[
r("header",{children:[r("h2",{children:["Handler of ",e.request," ",r("small",{class:"quiet",children:["running for ",Ie(e.runningMillis)]})]}),e.hung&&r(Re,{action:{
name:"end-handler",verb:"End",title:"End the hung handler",body:{kind:t,id:n},done:s}})]}),r("pre",{class:"stack",tabIndex:0,children:e.stack})]})}function Ip({
details:e,done:t}){return r("section",{class:"card","aria-label":"Items",children:[r("h2",{children:"Messages, timers and jobs"}),r("ul",{class:"plain entries",
children:e.items.map(n=>r(Op,{item:n,done:t},n.number))}),e.truncated&&r("p",{class:"quiet",children:"There may be more. The list has the first 100 of each type\
 and status."})]})}function Op({item:e,done:t}){let n=[`${e.type==="timer"?"due":"stored"} at ${_e(e.due)}`,e.attempts>0&&ve(e.attempts,"failed attempt"),e.nextAttempt&&
`the next at ${_e(e.nextAttempt)}`];return r("li",{"data-status":e.status,children:[r("div",{class:"what",children:[r("p",{children:[r("strong",{children:It(Bs(
e))})," ",e.reason,"."]}),e.error&&r("p",{class:"bad",children:e.error}),r("p",{class:"quiet",children:["No. ",e.number," · ",r(Fp,{...e})," · ",n.filter(Boolean).
join(" · ")]}),e.json&&r("details",{children:[r("summary",{children:"Content"}),r("pre",{children:ui(e.json)})]})]}),e.status==="dead"&&r(Io,{number:e.number,done:t})]})}
function Fp({type:e,name:t}){return e!=="message"?r(X,{children:`${e==="timer"?"name":"id"} ${t}`}):r(X,{children:["from ",t.includes("/")?r(Dn,{entity:t}):t]})}
function Hp({state:e,stateBytes:t,withData:n}){let s=n?t>0?"The stored bytes are damaged.":"No state is stored.":"The state and the content of messages, timers \
and jobs can be personal data. Only a user who may act sees them.";return r("section",{class:"card","aria-label":"State",children:[r("h2",{children:["State ",r(
"small",{class:"quiet",children:t>0&&Mt(t)})]}),e===void 0?r("p",{class:"quiet",children:s}):r("pre",{tabIndex:0,children:ui(e)})]})}var Gs=200,Vp=3e3;function Oo(e,t){let[n,s]=ne({rows:new Map}),o=nt({first:0,last:0}),i=nt(()=>{});ue(()=>{if(e===void 0)return;let u=!1,f,p=new Map,h=async()=>{
clearTimeout(f);let _=Math.floor(o.current.first/Gs)*Gs;try{for(let b=_;b===_||b<o.current.last;b+=Gs){let g=e.includes("?")?"&":"?",w=await An(`${e}${g}offset=${b}\
&limit=${Gs}`);if(u)return;if(p=new Map(p),w[t].forEach((S,M)=>p.set(b+M,S)),s({path:e,total:w.total,rows:p}),b+Gs>=w.total)break}}catch(b){if(u)return;s({path:e,
rows:new Map,problem:b.message})}clearTimeout(f),f=setTimeout(h,Vp)};return i.current=()=>{h()},h(),()=>{u=!0,clearTimeout(f)}},[e,t]);let a=(u,f)=>{o.current={
first:u,last:f},n.path===e&&!(n.rows.has(u)&&n.rows.has(Math.min(f,n.total??0)-1))&&i.current()};return{...n.path===e?n:{rows:new Map},show:a}}var qp=[{title:"Name"},{title:"Registry"},{title:"Node"},{title:"Process"},{title:"Token"}];function Au({params:e}){let[t,n]=ne(e.get("search")??""),s=cs(t),o=s?
`api/names?${new URLSearchParams({search:s})}`:"api/names",{total:i,rows:a,problem:u,show:f}=Oo(o,"names");return r("div",{class:"split names",children:[r("div",
{class:"main",children:[r(Yt,{what:"Search for a name",value:t,onChange:n}),r("p",{class:"found",role:"status",children:i!==void 0&&ve(i,"name")}),r(jt,{label:"\
Names",kind:"names",columns:qp,count:i??0,row:p=>Wp(a.get(p)),onShow:f,empty:u??(i===void 0?"Asking the node…":s?"No name matches.":"No name is registered.")})]}),
r(Up,{})]})}function Wp(e){return e?[e.key,e.registry,e.node&&Q(e.node),e.pid&&e.node&&r(Rn,{node:e.node,pid:e.pid}),e.token]:["…"]}function Up(){let{value:e,
problem:t}=qe("api/groups",3e3);return r("section",{class:"card groups",children:[r("h2",{children:"Groups"}),t&&r("p",{class:"problem",children:t}),e?.groups.length===
0&&r("p",{class:"quiet",children:"No process is in a group."}),e?.groups.map(n=>r("details",{children:[r("summary",{children:[n.name," ",r("span",{class:"quiet",
children:ve(n.members.length,"member")})]}),r("ul",{class:"plain",children:n.members.map(s=>r("li",{children:r(Rn,{node:s.node,pid:s.pid})},s.pid))})]},n.name))]})}function $u({node:e,pid:t}){let{value:n,problem:s}=qe(`api/nodes/${encodeURIComponent(e)}/processes/${encodeURIComponent(t)}`),o=n?.name||t;return r(us,{title:o,
onClose:()=>he({pid:""}),children:[s&&r("p",{class:"problem",children:s}),!n&&!s&&r("p",{class:"quiet",children:"Asking the process…"}),n&&r(X,{children:[r("d\
l",{class:"facts rows",children:[r(et,{name:"Process",children:n.pid}),r(et,{name:"Type",children:n.type}),r(et,{name:"Status",children:n.status}),r(et,{name:"M\
ailbox",children:z(n.mailbox)}),r(et,{name:"Restarts",children:z(n.restarts)}),r(et,{name:"Started",children:n.since&&_e(n.since)})]}),r("h3",{children:"State"}),
r("pre",{tabIndex:0,"aria-label":"State",children:n.state??"It told none."}),r(Lu,{title:"Links",pids:n.links}),r(Lu,{title:"Monitors",pids:n.monitors}),r("div",
{class:"buttons",children:r(Re,{action:{name:"stop",verb:"Stop",title:`Stop ${o}`,body:{pid:t}}})})]})]})}function et({name:e,children:t}){return t?r("div",{children:[
r("dt",{children:e}),r("dd",{children:t})]}):null}function Lu({title:e,pids:t=[]}){return t.length===0?null:r(X,{children:[r("h3",{children:e}),r("ul",{class:"p\
lain",children:t.map(n=>r("li",{children:n},n))})]})}var zp=50,Kp=[{title:"Process"},{title:"Type"},{title:"Mailbox"},{title:"Restarts"}];function Du({root:e,label:t,selected:n,onSelect:s}){let[o,i]=ne(new Set),a=dn(
()=>Bp(e,o),[e,o]),u=f=>{let p=new Set(o);p.delete(f)||p.add(f),i(p)};return r(jt,{label:t,kind:"tree",columns:Kp,count:a.length,row:f=>Gp(a[f],u),branch:f=>{let{
process:p,depth:h,open:_}=a[f];return{level:h+1,open:_,toggle:()=>u(ci(p))}},selected:f=>n!==null&&a[f].more===void 0&&a[f].process.pid===n,onSelect:f=>{let{process:p,
more:h}=a[f];h===void 0&&p.pid&&s(p.pid)},empty:"Nothing runs here."})}function ci(e){return e.pid??"root"}function Bp(e,t){let n=[],s=(o,i)=>{let a=o.children??
[];if(a.length===0&&!o.more){n.push({process:o,depth:i});return}let u=a.length<=zp!==t.has(ci(o));if(n.push({process:o,depth:i,open:u}),!!u){for(let f of a)s(f,
i+1);o.more&&n.push({process:o,depth:i+1,more:o.more})}};return s(e,0),n}function Gp({process:e,depth:t,open:n,more:s},o){let i={paddingInlineStart:`${t*1.25}re\
m`};if(s)return[r("span",{style:i,class:"quiet",children:`${z(s)} more are in the list`})];let a=e.children?.length??0,u=e.name||e.pid||e.type,f=r("span",{style:i,
class:"branch",children:[n===void 0?r("span",{class:"leaf"}):r("button",{type:"button",class:"twig",tabIndex:-1,"aria-label":`${n?"Hide":"Show"} ${z(a)} below ${u}`,
onClick:p=>{p.stopPropagation(),o(ci(e))},children:n?"▾":"▸"}),r("span",{children:u}),n!==void 0&&r("span",{class:"quiet",children:[" ",z(a)]})]});return e.
pid?[f,e.strategy?`${e.type??"Supervisor"}, ${e.strategy.toLowerCase().replaceAll("_"," ")}`:e.type,r("span",{class:e.mailbox?"busy":"quiet",children:[z(e.mailbox),
r("span",{class:"unit",children:" waiting"})]}),r("span",{class:e.restarts?"busy":"quiet",children:[z(e.restarts),r("span",{class:"unit",children:" restarts"})]})]:
[f]}var jp=[{title:"Process",sort:"name"},{title:"Type",sort:"type"},{title:"Mailbox",sort:"mailbox"},{title:"Restarts",sort:"restarts"}],Yp=["mailbox","restarts"];
function Ru({params:e}){Gt();let[t,n]=ne(e.get("search")??""),s=q.up().map(u=>u.name),o=e.get("node")??q.session?.node??s[0];if(!o)return r("p",{class:"quiet",children:"\
Waiting for the first answer…"});let i=e.get("pid"),a=e.get("as")==="tree";return r("div",{class:`split ${i?"open":""}`,children:[r("div",{class:"main",children:[
r("div",{class:"filters",children:[r("label",{class:"field",children:["Node",r("select",{value:o,onChange:u=>he({node:u.currentTarget.value,pid:""}),children:[...new Set(
[...s,o])].sort().map(u=>r("option",{children:u},u))})]}),r("div",{class:"switch",role:"group","aria-label":"Show as",children:[r("button",{type:"button","aria-\
pressed":!a,onClick:()=>he({as:""}),children:"List"}),r("button",{type:"button","aria-pressed":a,onClick:()=>he({as:"tree"}),children:"Tree"})]}),!a&&r(Yt,{what:"\
Search for a process",value:t,onChange:n})]}),a?r(Zp,{node:o,pid:i}):r(Jp,{node:o,pid:i,search:t,sort:e.get("sort")})]}),i&&r($u,{node:o,pid:i},i)]})}function Jp({
node:e,pid:t,search:n,sort:s}){let o=s??"mailbox",i=cs(n),a=new URLSearchParams({sort:o,...i&&{search:i}}),{total:u,rows:f,problem:p,show:h}=Oo(`api/nodes/${encodeURIComponent(
e)}/processes?${a}`,"processes");return r(X,{children:[r("p",{class:"found",role:"status",children:u!==void 0&&ve(u,"process","processes")}),r(jt,{label:`Proces\
ses of ${e}`,kind:"processes",columns:jp,count:u??0,row:_=>Qp(f.get(_)),sorted:{by:o,down:Yp.includes(o)},onSort:_=>he({sort:_}),selected:_=>t!==null&&f.get(_)?.
pid===t,onSelect:_=>he({pid:f.get(_)?.pid}),onShow:h,empty:p??(u===void 0?"Asking the node…":"No process matches.")})]})}function Qp(e){return e?[e.name||e.pid,
e.type,r("span",{class:e.mailbox?"busy":"quiet",children:[z(e.mailbox),r("span",{class:"unit",children:" waiting"})]}),r("span",{class:e.restarts?"busy":"quiet",
children:[z(e.restarts),r("span",{class:"unit",children:" restarts"})]})]:["…"]}function Zp({node:e,pid:t}){let{value:n,problem:s}=qe(`api/nodes/${encodeURIComponent(
e)}/tree`,5e3);return s?r("p",{class:"problem",children:s}):n?r(Du,{root:n,label:`Supervision tree of ${Q(e)}`,selected:t,onSelect:o=>he({pid:o})},e):r("p",{class:"\
quiet",children:"Asking the node…"})}var Xp=6e4;function Iu({events:e,longestMillis:t}){let n=q.now(),s=Math.min(...[q.events[0]?.time,...q.cluster?.nodes.map(f=>f.since)??[]].map(em)),o=Math.max(n-
t,Math.min(s,n-Xp)),i=n-o,a=f=>`${100*(Math.max(o,Math.min(n,f))-o)/i}%`,u=e.filter(f=>Date.parse(f.time)>o&&!Ou(f));return r("div",{class:"lanes card",children:[
q.cluster?.nodes.map(f=>{let p=tm(f,o,n);return r("div",{class:"lane",children:[r("span",{title:f.name,children:Q(f.name)}),r("div",{role:"img","aria-label":`${Q(
f.name)}: ${p.map(Nu).join(", ")}`,children:[p.map(h=>r("div",{class:h.up?"stretch":"stretch down",title:Nu(h),style:{left:a(h.from),right:`calc(100% - ${a(h.to)}\
)`}},h.from)),u.filter(h=>h.node===f.name).map(h=>r("div",{class:`mark kind-${h.kind}`,title:`${_e(h.time)}: ${h.text}`,style:{left:a(Date.parse(h.time))}},h.id))]})]},
f.name)}),r("div",{class:"lane quiet","aria-hidden":"true",children:[r("span",{}),r("p",{children:[r("span",{children:[Ie(i)," ago"]}),r("span",{children:"now"})]})]})]})}
function em(e){return e?Date.parse(e):Number.POSITIVE_INFINITY}function Ou(e){return e.kind==="node-up"||e.kind==="node-down"}function tm(e,t,n){let s=q.events.
filter(u=>Ou(u)&&u.subject===e.name&&Date.parse(u.time)>t).map(u=>({up:u.kind==="node-up",at:Date.parse(u.time)})),o=e.since?Date.parse(e.since):0;s.length===0&&
s.push({up:e.state==="up",at:o});let i=s[0],a=i.at>t&&!i.up?[{up:!0,from:t,to:i.at}]:[];return s.forEach((u,f)=>{let p=s[f+1]?.at??n;a.push({up:u.up,from:Math.max(
t,u.at),to:p})}),a}function Nu({up:e,from:t,to:n}){return`${e?"up":"away"} from ${_e(new Date(t).toISOString())} to ${_e(new Date(n).toISOString())}`}var Fu=200,fi=6e4,di=[{text:"10 min",millis:10*fi},{text:"1 hour",millis:60*fi},{text:"1 day",millis:1440*fi}],nm={"node-up":"Node up","node-down":"Node down","\
process-crashed":"Crash",refused:"Refused",discovery:"Discovery",action:"Action","below-expected":"Too few nodes",problem:"Problem",resolved:"Resolved"};function Vu(e){
return nm[e]??e.replace(/^child-/,`${It(q.noun.one)} `)}function qu({params:e}){let{events:t}=Gt(),[n,s]=ne(Fu),[o,i]=ne(e.get("search")??""),a=e.get("kind")??"",
u=e.get("node")??"",f=o.toLowerCase(),p=di.find(g=>g.text===e.get("span"))??di[1],h=t.filter(g=>(a?g.kind===a:f||!xr(g))&&(!u||g.node===u||g.subject===u)&&(!f||
`${g.text} ${g.subject} ${g.child??""} ${g.node}`.toLowerCase().includes(f))),_=[...new Set(t.map(g=>g.kind))].sort(),b=[...new Set(t.flatMap(g=>g.node??[]))].sort();
return r(X,{children:[r("div",{class:"filters",children:[r(Yt,{what:"Search the events",value:o,onChange:i}),r(Hu,{name:"kind",label:"Kind",value:a,options:_,all:`\
All but starts and ends of ${q.noun.many}`,text:Vu}),r(Hu,{name:"node",label:"Node",value:u,options:b,text:Q}),r("div",{class:"switch",role:"group","aria-label":"\
Time that is drawn",children:di.map(g=>r("button",{type:"button","aria-pressed":g===p,onClick:()=>he({span:g.text}),children:g.text},g.text))})]}),r(Iu,{events:h,
longestMillis:p.millis}),r("p",{class:"found",role:"status",children:h.length===t.length?ve(t.length,"event"):`${z(h.length)} of ${ve(t.length,"event")}`}),r("o\
l",{class:"timeline card",reversed:!0,children:h.slice(-n).reverse().map(g=>r(sm,{event:g},g.id))}),h.length>n&&r("button",{type:"button",onClick:()=>s(n+Fu),children:"\
Show older events"})]})}function sm({event:e}){return r("li",{class:`kind-${e.kind}`,children:[r("time",{dateTime:e.time,children:_e(e.time)}),r("span",{class:"\
kind",children:Vu(e.kind)}),r("span",{class:"text",children:[e.count!==void 0&&e.count>1&&r("strong",{children:[z(e.count)," × "]}),["problem","resolved","proc\
ess-crashed"].includes(e.kind)&&r("strong",{children:[e.subject,": "]}),e.child!==void 0&&r("strong",{children:[e.subject,(e.count??1)>1&&", such as"," '",e.child,
"':"," "]}),e.text]}),r("span",{class:"quiet node",title:e.node,children:e.node&&Q(e.node)})]})}function Hu({name:e,label:t,value:n,options:s,all:o="All",text:i}){
return r("label",{class:"field",children:[t,r("select",{value:n,onChange:a=>he({[e]:a.currentTarget.value}),children:[r("option",{value:"",children:o}),s.map(a=>r(
"option",{value:a,children:i(a)},a))]})]})}function Wu(){let{value:e,problem:t}=qe("api/voters",1e3);return t?r("p",{class:"problem",children:t}):e?e.registries.length===0?r("p",{class:"quiet",children:"\
No registry or supervisor with voters runs here."}):r(X,{children:e.registries.map(n=>r(om,{registry:n},n.name))}):r("p",{class:"quiet",children:"Asking the nod\
e…"})}function om({registry:e}){let{name:t,leader:n,term:s,quorum:o,voters:i,sessions:a=[]}=e,u=e.kind!=="supervisor",f=i.filter(p=>p.state==="up").length;return r(
"section",{class:"card",children:[r("h2",{children:t}),o===!1?r("p",{class:"problem",children:["No majority: ",f," of ",ve(i.length,"voter")," up. ",u?"No name \
is granted":`No ${q.noun.one} runs`," until more come back."]}):r("p",{children:[f," of ",ve(i.length,"voter")," up",u?n?`, led by ${Q(n)}`:", electing a leader":
`; ${q.noun.many} run while a majority is`,u&&s!==void 0&&` in term ${z(s)}`,"."]}),r("div",{class:"pair",children:[r("table",{children:[r("caption",{children:"\
Voters"}),r("thead",{children:r("tr",{children:[r("th",{scope:"col",children:"Node"}),r("th",{scope:"col",children:"State"}),u&&r("th",{scope:"col",class:"numbe\
r",children:"Entries behind"}),r("td",{})]})}),r("tbody",{children:i.map(p=>r("tr",{children:[r("th",{scope:"row",title:p.node,children:Q(p.node)}),r("td",{children:r(
"span",{class:`state ${p.state}`,children:p.state==="lost"?"Lost":p.node===n?"Leader":"Up"})}),u&&r("td",{class:"number",children:z(p.behind)}),r("td",{children:u&&
p.state==="lost"&&r(Re,{action:{name:"remove-voter",verb:"Remove",title:`Remove ${p.node} from the voters of ${t}`,body:{registry:t,node:p.node}}})})]},p.node))})]}),
r("table",{hidden:!u,children:[r("caption",{children:"Nodes that use it"}),r("thead",{children:r("tr",{children:[r("th",{scope:"col",children:"Node"}),r("th",{scope:"\
col",class:"number",children:"Lease left"})]})}),r("tbody",{children:a.map(p=>r("tr",{children:[r("th",{scope:"row",title:p.node,children:Q(p.node)}),r("td",{class:"\
number",children:p.leaseMillis===void 0?"–":`${(p.leaseMillis/1e3).toFixed(1)} s`})]},p.node))})]})]})]})}var Ss={HUNG:{severity:"critical",meaning:"One message blocks all others. The stack shows where its handler waits."},CRASHING:{severity:"critical",meaning:"It h\
as crashed in the last minute, or is paused after crashes."},DOWN:{severity:"critical",meaning:"It waits for a restart, a quorum or a node."},SLOW:{severity:"wa\
rning",meaning:"Its handler takes long for each message. The stack shows where."},HOT:{severity:"warning",meaning:"Its handler is fast, but it gets many message\
s. Spread them over more ids."}};function Uu({id:e,supervisor:t,node:n,row:s}){let o=new URLSearchParams({id:e,...t&&{supervisor:t}}),{value:i,problem:a}=qe(`ap\
i/nodes/${encodeURIComponent(n)}/worker?${o}`),u=s?.symptom&&Ss[s.symptom];return r(us,{title:e,onClose:()=>he({id:"",supervisor:"",node:""}),children:[u&&r("p",
{class:`notice ${u.severity}`,children:u.meaning}),(a??i?.problem)&&r("p",{class:"problem",children:a??i?.problem}),r("dl",{class:"facts rows",children:[r(et,{name:"\
Type",children:s?.type}),r(et,{name:"Status",children:i?.state.toLowerCase().replace("_"," ")}),r(et,{name:"Process",children:i?.pid&&r(Rn,{node:n,pid:i.pid})}),
r(et,{name:"Mean time",children:s?.busy&&s.rate&&`about ${tn(1e3*s.busy/s.rate)} a message`})]}),i?.pid&&r("h3",{children:"Current message"}),i?.pid&&(i.handler?
r(rm,{...i.handler}):r("p",{class:"quiet",children:"None."})),i?.lastCrash&&r(im,{...i.lastCrash}),i&&t&&r(Er,{child:{id:e,node:n},supervisor:t})]})}function rm({
message:e,runningMillis:t,frame:n,stack:s}){return r(X,{children:[r("dl",{class:"facts rows",children:[r(et,{name:"Type",children:e}),r(et,{name:"Running",children:t<
1e3?"just seen":`for at least ${Ie(t)}`}),r(et,{name:"At",children:n&&pi(n)})]}),s.length>0&&r("pre",{class:"frames",tabIndex:0,"aria-label":"Stack",children:s.
map((o,i)=>r("div",{class:o===n?void 0:"quiet",title:o,children:pi(o)},i))})]})}function im(e){return r(X,{children:[r("h3",{children:["Last crash",e.count>1&&`\
 of ${z(e.count)}`]}),r("dl",{class:"facts rows",children:[r(et,{name:"Time",children:_e(e.time)}),r(et,{name:"Reason",children:e.text}),r(et,{name:"At",children:pi(
e.frame)})]})]})}function pi(e){return/[^./]+\.[^./]+\(.*$/.exec(e)?.[0]??e}var lm=[{title:"Worker"},{title:"Symptom",sort:"symptom"},{title:"Node"},{title:"Messages/s",sort:"rate"},{title:"Busy",sort:"busy"},{title:"Mailbox",sort:"mail\
box"},{title:"Crashes",sort:"crashes"}];function zu({params:e}){let[t,n]=ne(e.get("search")??""),s=e.get("sort")??"symptom",{value:o,problem:i}=qe(`api/workers?${new URLSearchParams(
{sort:s,search:cs(t)})}`),a=o?.workers??[],[u,f,p]=["id","supervisor","node"].map(g=>e.get(g)??void 0),h=a.filter(g=>g.id===u&&g.supervisor===f),_=h.find(g=>g.node===
p)??h[0],b=_?.node??p;return r("div",{class:`split ${u&&b?"open":""}`,children:[r("div",{class:"main",children:[r("div",{class:"filters",children:[r(Yt,{what:"S\
earch by id, type or supervisor",value:t,onChange:n}),o&&r(um,{...o})]}),[...Map.groupBy(o?.missing??[],g=>g.reason)].map(([g,w])=>r("p",{class:"notice warning",
children:["Incomplete for ",w.map(S=>Q(S.node)).join(", "),": ",g]},g)),r(jt,{label:"Workers",kind:"workers",columns:lm,count:a.length,row:g=>cm(a[g]),sorted:{by:s,
down:!0},onSort:g=>he({sort:g}),selected:g=>a[g]===_,onSelect:g=>am(a[g]),empty:i??(o?"No worker found.":"Measuring the workers for a second…")})]}),u&&b&&r(Uu,
{id:u,supervisor:f,node:b,row:_})]})}function am({id:e,supervisor:t,node:n}){he({id:e,supervisor:t,node:n})}function um({total:e,symptoms:t,workers:n}){let s=Object.
keys(Ss).filter(o=>t[o]);return r("p",{class:"found",role:"status",children:[r("span",{children:[n.length<e&&`Top ${z(n.length)} of `,ve(e,"worker")]}),s.map(o=>r(
"span",{class:`symptom ${Ss[o].severity}`,children:[z(t[o])," ",o.toLowerCase()]},o))]})}function cm({id:e,supervisor:t,symptom:n,node:s,rate:o,busy:i,mailbox:a,
crashes:u,runningMillis:f}){return[r("span",{title:e,children:[e," ",r("small",{class:"quiet",children:t??"singleton"})]}),n&&r("span",{class:`symptom ${Ss[n].severity}`,
title:Ss[n].meaning,children:[It(n.toLowerCase())," ",n==="HUNG"&&Ie(f)]}),r("span",{title:s,children:Q(s)}),Fo(o,z,"/s"),Fo(i,Ln," busy"),Fo(a,z," waiting"),Fo(
u,z," crashes")]}function Fo(e,t,n){return r("span",{class:e?"busy":"quiet",children:[e===void 0?"–":t(e),r("span",{class:"unit",children:n})]})}function fm({session:e,noun:t}){let n=e?.entities===!0,s=o=>!e?.emptyViews?.includes(o);return[{name:"application",title:"Application",view:Ol,tab:n},{name:"ent\
ity",title:"Entity",view:Pu,tab:!1},{name:"entities",title:"Entities",view:Mu,tab:n},{name:"cluster",title:"Cluster",view:xu,tab:!0},{name:"workers",title:"Work\
ers",view:zu,tab:s("workers")},{name:"children",title:t.one==="shard"?"Shards":"Placement",view:Kl,tab:s("children")},{name:"processes",title:"Processes",view:Ru,
tab:!0},{name:"names",title:"Names",view:Au,tab:s("names")},{name:"voters",title:"Voters",view:Wu,tab:s("voters")},{name:"timeline",title:"Timeline",view:qu,tab:!0}]}
function Ku(){let{session:e,problem:t}=Gt(),n=bl(),s=nt(null),o=fm(q),i=o.filter(h=>h.tab),a=o.find(h=>h.name===n.view),{name:u,title:f,view:p}=a??i[0];return ue(
()=>q.connect(u!=="workers"),[u]),ue(()=>{document.title=[f,e?.cluster,"Pando"].filter(Boolean).join(" · ")},[f,e?.cluster]),ue(()=>{let h=_=>{let b=_.target.matches(
"input, select, textarea"),g=s.current.querySelector("input[type=search]");_.key!=="/"||b||!g||(_.preventDefault(),g.focus())};return addEventListener("keydown",
h),()=>removeEventListener("keydown",h)},[]),r(X,{children:[r("header",{class:"top",children:[r("a",{class:"brand",href:"#/",children:[r("img",{src:"icon.svg",alt:"",
width:"24",height:"24"}),e?.cluster||"Pando"]}),r("nav",{"aria-label":"Views",children:i.map(h=>r("a",{href:vl(h.name),"aria-current":h.name===u?"page":void 0,children:h.
title},h.name))}),e&&r("p",{class:"who quiet",children:[e.user,", ",e.role==="operate"?"may act":"reads only"]})]}),r("main",{ref:s,class:`view-${u}`,children:[
r("h1",{class:"unseen",children:f}),r(Nl,{}),(a||e||t)&&r(p,{...n},u)]}),r(Dl,{}),r(_l,{closed:"This console is not open to all.",giver:"The cluster's operator",
verb:"Open the console"})]})}nl(r(Ku,{}),document.body);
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

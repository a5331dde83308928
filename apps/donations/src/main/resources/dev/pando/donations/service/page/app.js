var C,ft,Hn,B,Fe,Pe,_t,Ce,ht,ze,qe,gt,ge=Symbol.for("pv"),De={},Ae=[],zn=/^m(i|n|o|s|text|space)$/,yt=Array.isArray,bt=Ae.slice,te=Object.assign;function ee(e){
e&&e.parentNode&&e.remove()}function xe(e,t,n,r,s){var i={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:ge,__v:s||++ft,__i:-1,__u:0};return!s&&C.vnode&&C.
vnode(i),i}function y(e){return e.children}function Le(e,t){this.props=e,this.context=t,this.__g=0}function ne(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&ne(e.__,e.__i+1)}function He(e){(8&e.__g||(e.__g|=8,B.push(e),Pe++))&&Fe==
C.debounceRendering||((Fe=C.debounceRendering)||queueMicrotask)(vt)}function vt(){try{for(var e,t,n,r,s,i,a,l=1;B.length;)if(C.__k&&C.__k(),B.length>l&&B.sort(_t),
e=B.shift(),l=B.length,e&&8&e.__g&&(s=e.__P)&&(r=(t=e.__v).__e,i=[],a=[],(n=te({constructor:ge},t)).__v=t.__v+1,C.vnode&&C.vnode(n),Ze(s,n,t,e.__n,s.namespaceURI,
32&t.__u?[r]:null,i,r||ne(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,kt(i,n,a),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.
some(function(c){return c&&(n.__e=c.__e)})}finally{(Pe=B.length)&&(Fe||queueMicrotask)(vt)}}function wt(e,t,n,r,s,i,a,l,c,u,d){var p,_,m,f,b,v,w,h=r.__k||Ae;for(yt(
t)||(t=[t]),c=Zn(n,t,h,c,v=t.length),p=0;p<v;p++)(m=n.__k[p])!=null&&(_=~m.__i&&h[m.__i]||De,m.__i=p,w=Ze(e,m,_,s,i,a,l,c,u,d),f=m.__e,(_.ref!=m.ref||8&_.__u)&&
(_.ref&&je(_.ref,null,m,_),m.ref&&d.push(m.ref,m.__c||f,m)),b=b||f,!(4&m.__u)||m.__v&&c&&c==_.__e&&typeof m.type=="function"?typeof m.type=="function"&&w!==void 0?
c=w:f&&(c=f.nextSibling):c=Tt(m,c,e,!_.__v),_.__&&(_.__=_.__e=null),m.__u&=-21);return n.__e=b,c}function Zn(e,t,n,r,s){var i,a,l,c,u,d,p,_,m,f=n.length,b=f,v=0,
w=0,h=e.__k=Array(s);for(i=0;i<s;i++)(a=t[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=h[i]=xe(null,a):yt(
a)?a=h[i]=xe(y,{children:a}):a.constructor===ge&&a.__b?a=h[i]=xe(a.type,a.props,a.key,a.ref,a.__v):h[i]=a,c=i+v,a.__=e,a.__b=e.__b+1,l=null,~(u=a.__i=jn(a,n,c,b))&&
(b--,(l=n[u])&&(l.__u|=2)),l&&l.__v?(a.__u|=16,u==c-1?v--:u==c+1?v++:u!=c&&(u>c?v--:v++,w=1)):(~u||(s>f?v--:s<f&&v++),typeof a.type!="function"&&(a.__u|=4))):h[i]=
null;if(w){for(d=[],p=[],i=0;i<s;i++)if((a=h[i])&&16&a.__u){for(v=0,_=d.length;v<_;)d[m=v+_>>1]<a.__i?v=m+1:_=m;d[v]=a.__i,p[i]=v+1}for(v=d.length;i--;)p[i]&&(p[i]==
v?v--:h[i].__u|=4)}if(b)for(i=0;i<f;i++)!(l=n[i])||2&l.__u||(l.__e==r&&(r=ne(l)),We(l,l));return r}function Tt(e,t,n,r){var s,i,a,l,c;if(typeof e.type=="functio\
n"){if(e.props.__P)return t;if(s=e.__k)for(i=0;i<s.length;i++)(a=s[i])&&(a.__=e,t=Tt(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=ne(e))&&!t.parentNode&&(t=null),
l=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;for(l!=c&&(!r&&n.moveBefore&&l.parentNode?n.moveBefore(l,t):n.insertBefore(l,t||null)),t=l;(t=t&&t.nextSibling)&&t.
nodeType==8&&!t.data.startsWith("$s"););return t}function jn(e,t,n,r){var s,i=e.key,a=e.type,l=t[n],c=l&&!(2&l.__u);if(l===null&&i==null||c&&i==l.key&&a==l.type)return n;if(r>(c?1:0)){for(s=n-1;s>=0;s--)if((l=
t[s])&&!(2&l.__u)&&i==l.key&&a==l.type)return s;for(s=n+1;s<t.length;s++)if((l=t[s])&&!(2&l.__u)&&i==l.key&&a==l.type)return s}return-1}function pt(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function ke(e,t,n,r,s){var i,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof r=="string"&&(e.style.
cssText=r=""),r)for(t in r)n&&t in n||pt(e.style,t);if(n)for(t in n)r&&n[t]===r[t]||pt(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof r=="function"||(a=qe[t]||(qe[t]=Wn(t)),(e.__a||(e.__a={}))[t]=ze,i=t!=(t=t.replace(ht,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,i):e.removeEventListener(t,a,i));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Wn(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[Ce]==null)t[Ce]=ze++;else if(t[Ce]<this.__a[e])return;return n(C.event?C.event(t):t)}}}function Ze(e,t,n,r,s,i,a,l,c,u){var d,p,
_,m,f,b,v,w,h,x,T,Y,_e,Se,Z,he,V,X,j=t.type;if(t.constructor!==ge)return null;128&n.__u&&(c=32&n.__u,d=n.__c.__z)&&(t.__u|=c,p=i=[],d.nodeType==8?l=Re(d,i):i.push(
d),l=i[0]||l),(d=C.__b)&&d(t);e:if(typeof j=="function"){_=a.length;try{if(w=t.props,h=(d=j.prototype)&&d.render,x=(d=j.contextType)&&r[d.__c],T=d?x?x.props.value:
d.__:r,(m=n.__c)?(t.__c=m,2&m.__g&&(m.__g|=1)):(h?t.__c=m=new j(w,T):(t.__c=m=new Le(w,T),m.constructor=j,m.render=Bn),x&&x.sub(m),m.state||(m.state={}),m.__n=r,
m.__g|=8,m.__h=[],m.__k=[]),h&&(m.__s||(m.__s=m.state),j.getDerivedStateFromProps&&(m.__s==m.state&&(m.__s=te({},m.__s)),te(m.__s,j.getDerivedStateFromProps(w,m.
__s)))),f=m.props,b=m.state,m.__v=t,n.__c){if(w!==f&&h&&!j.getDerivedStateFromProps&&m.componentWillReceiveProps&&m.componentWillReceiveProps(w,T),t.__v==n.__v&&
!(8&m.__g)||!(4&m.__g)&&m.shouldComponentUpdate&&m.shouldComponentUpdate(w,m.__s,T)===!1){t.__v!=n.__v&&(m.props=w,m.state=m.__s,m.__g&=-9),t.__e=n.__e,t.__k=n.
__k,t.__k.some(function(F){F&&(F.__=t)}),Ae.push.apply(m.__h,m.__k),m.__k=[],m.__h.length&&a.push(m),l=ne(n);break e}m.componentWillUpdate&&m.componentWillUpdate(
w,m.__s,T),h&&m.componentDidUpdate&&m.__h.push(function(){m.componentDidUpdate(f,b,v)})}else h&&!j.getDerivedStateFromProps&&m.componentWillMount&&m.componentWillMount(),
h&&m.componentDidMount&&m.__h.push(m.componentDidMount);m.context=T,m.props=w,m.__P=e,m.__g&=-5,Y=C.__r,_e=h?1:25;do m.__g&=-9,Y&&Y(t),d=m.render(m.props,m.state=
m.__s,m.context);while(8&m.__g&&--_e);h&&(Ae.push.apply(m.__h,m.__k),m.__k=[]),m.state=m.__s,m.getChildContext&&(r=te({},r,m.getChildContext())),h&&n.__c&&m.getSnapshotBeforeUpdate&&
(v=m.getSnapshotBeforeUpdate(f,b)),Se=d&&d.type===y&&d.key==null?d.props.children:d,w.__P&&(d=l,s=(e=w.__P).namespaceURI,c=i=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(F){F&&We(F,F)}),n.__k=null),l=n.__k&&ne(n,0)),l=wt(e,Se,t,n,r,s,i,a,l,c,u),w.__P&&(t.__e=null,l=d),t.__u&=-161,p&&p.some(ee),m.__h.length&&a.push(
m),1&m.__g&&(m.__g&=-4)}catch(F){if(a.length=_,t.__v=null,c||i)if(F&&F.then){if(t.__u|=128|c,i){for(~(V=i.indexOf(l||void 0))||(V=i.length);(X=i[V-1])&&X.nodeType==
8;)V--;for(;V<i.length;V++)if(X=i[V])if(i[V]=null,Z){if(X==he)break}else{if(X.nodeType!=8)break;X.data.startsWith("$s")&&(he=Re(Z=X))}}if(!Z){for(;l&&l.nodeType==
8&&l.nextSibling;)l=l.nextSibling;Z=l}(d=Re(Z=t.__c.__z||(t.__c.__z=Z)))?(t.__e=Z,l=d):t.__e=l,l=l&&l.nextSibling}else i&&i.some(ee);else t.__e=n.__e;t.__k||(t.
__k=n.__k||[]),t.__k.some(function(mt){mt&&(mt.__=t)}),F&&F.then||St(t),(d=n.__c)&&d.__v!=t&&((t.__c=d).__v=t),C.__e(F,t,n)}}else l=t.__e=Vn(n.__e,t,n,r,s,i,a,c,
u,e);return(d=C.diffed)&&d(t),l}function Re(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(
"$s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function St(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(St))}function kt(e,t,n){for(var r=0;r<
n.length;)je(n[r++],n[r++],n[r++]);C.__c&&C.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(i){i.call(s)})}catch(i){C.__e(i,s.__v)}})}function Vn(e,t,n,r,s,i,a,l,c,u){
var d,p,_,m,f,b,v,w,h=n.props||De,x=t.props,T=t.type;if(T=="svg"?s="http://www.w3.org/2000/svg":T=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://w\
ww.w3.org/1999/xhtml"),i){for(d=0;d<i.length;d++)if((f=i[d])&&(T?f.localName==T:f.nodeType==3)){e=f,i[d]=null;break}}if(!e){if(w=u.ownerDocument||document,!T)return w.
createTextNode(x);e=w.createElementNS(s,T,x.is?x:u),l&&(C.__m&&C.__m(t,i),l=!1),i=null}if(T){if(u=T=="template"&&e.content||e,i=T=="textarea"&&x.defaultValue!=null?
null:i&&bt.call(u.childNodes),!l&&i)for(h={},d=0;d<e.attributes.length;d++)h[(f=e.attributes[d]).name]=f.value;for(d in h)f=h[d],d=="dangerouslySetInnerHTML"?_=
f:d=="children"||d in x||d=="value"&&"defaultValue"in x||d=="checked"&&"defaultChecked"in x||ke(e,d,null,f,s);for(d in x)f=x[d],d=="children"?m=f:d=="dangerousl\
ySetInnerHTML"?p=f:d=="value"?b=f:d=="checked"?v=f:l&&typeof f!="function"||h[d]===f||ke(e,d,f,h[d],s);p?(l||_&&(p.__html==_.__html||p.__html==e.innerHTML)||(e.
innerHTML=p.__html),t.__k=[]):(_&&(e.textContent=""),(T=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&zn.test(T))&&(s="http://www.w3.org/1999/xhtml"),
wt(u,m,t,n,r,s,i,a,i?i[0]:n.__k&&ne(n,0),l,c),i&&i.some(ee)),l&&T!="textarea"||(d="value",T=="progress"&&b==null?e.removeAttribute(d):b==null||b===e[d]&&(T!="pr\
ogress"||b)||ke(e,d,b,h[d],s),d="checked",v!=null&&v!=e[d]&&ke(e,d,v,h[d],s))}else h===x||l&&e.data==x||(e.data=x);return e}function je(e,t,n,r){try{typeof e=="\
function"?t?t.__x=e(t)||1:r&&(r=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){C.__e(s,n)}}function We(e,t,n){var r,
s,i,a;if(C.unmount&&C.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||je(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(l){
C.__e(l,t)}r.__P=r.__n=null}if(r=e.__k)for(a=0;a<r.length;a++)r[a]&&We(r[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((r=e.__c)&&(r=r.__z)&&(s=Re(r,i=[]))&&
(r==e.__e&&i.some(ee),ee(s),ee(r)),ee(e.__e)),e.__e=e.__c=e.__=null}function Bn(e,t,n){return this.constructor(e,n)}function Ct(e,t){var n,r,s,i;C.__&&C.__(e,t),
t.nodeType==9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=xe(y,{children:[e]}),s=[],i=[],Ze(t,t.__k,r||De,De,t.namespaceURI,r?null:t.firstChild?bt.
call(t.childNodes):null,s,r?r.__e:t.firstChild,n,i),kt(s,t.__k,i),t.__k.props.children=null}function xt(e){function t(n){var r,s;return this.getChildContext||(r=new Set,(s={})[t.__c]=this,this.getChildContext=function(){return s},this.shouldComponentUpdate=
function(i){this.props.value!=i.value&&r.forEach(function(a){a.__g|=4,He(a)})},this.sub=function(i){r.add(i);var a=i.componentWillUnmount;i.componentWillUnmount=
function(){r.delete(i),a&&a.call(i)}}),n.children}return t.__c="__cC"+gt++,t.__=e,t.Provider=(t.Consumer=function(n,r){return n.children(r)}).contextType=t,t}C={__e:function(e,t,n,r){for(var s,i,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(i=s.constructor)&&i.getDerivedStateFromError)&&s.setState(
i.getDerivedStateFromError(e)),s.componentDidCatch&&(s.componentDidCatch(e,r||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(l){e=l}}throw Pe=0,e}},ft=0,Hn=function(e){
return e!=null&&e.constructor===ge},Le.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=te({},this.state)),typeof e=="function"&&(e=
e(te({},n),this.props)),e&&(te(n,e),this.__v&&(t&&this.__k.push(t),He(this)))},Le.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),He(
this))},Le.prototype.render=y,B=[],Pe=0,_t=function(e,t){return e.__v.__b-t.__v.__b},Ce=Symbol(),ht=/(PointerCapture)$|Capture$/i,ze=0,qe={},gt=0;var Ot,I,Lt,Ve=Object.is,Ee=0,Nt=[],Ie=[],P=C,Rt=P.__r,Pt=P.diffed,Dt=P.__c,At=P.unmount;function ae(e){var t=Ot++;P.__h&&P.__h(I,t,Ee||e),Ee=0;var n=I.__H||(I.
__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function g(e){return Ee=1,Qn(Ut,e)}function Qn(e,t,n){var r,s=ae(2);return s.t=e,s.__c||(s.__=[n?n(t):Ut(void 0,
t),function(i){var a=(s.__N||s.__)[0],l=s.t(a,i);Ve(a,l)||(s.__N=[l,s.__[1]],s.__c.setState({}))}],s.__c=I,I.__f||(I.__f=!0,I.shouldComponentUpdate=(r=I.shouldComponentUpdate,
function(i,a,l){var c=this.__H;if(!c)return!0;var u=!1,d=this.props!=i;if(c.__.some(function(_){_.__N&&(u=!0,Ve(_.__[0],_.__N[0])||(d=!0))}),r){var p=r.call(this,
i,a,l);return u?p||d:p}return!u||d}))),s.__}function D(e,t){var n=ae(3);!P.__s&&Qe(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,I.__H.__h.push(n))}function Q(e,t){var n=ae(
4);!P.__s&&Qe(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,I.__h.push(n))}function q(e){return Ee=5,Kn(function(){return{current:e}},[])}function Kn(e,t){var n=ae(7);return Qe(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Oe(e){var t=I.context[e.__c],n=ae(9);return n.c=e,t?(n.__==null&&(n.__=!0,t.sub(I)),t.props.value):e.__}function $t(){for(var e=ae(11),t=I.__v;!e.__;){var n=t.__c||t,r=n.__m||!t.__&&(n.__m=["P0",0]);r&&(e.__=r[0]+"-"+r[1]++),t=t.__}return e.__}function Mt(e){for(var t,
n=[],r=function(){try{ye(t)}catch(s){e?P.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=Ie.shift();)r();Ie=n}function Jn(){var e;do for(Mt(
1);e=Nt.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(ye),t.__h.some(Be),t.__h=[]}catch(n){t.__h=[],P.__e(n,e.__v)}}while(Ie.length)}P.__k=Mt,P.__r=function(e){
Rt&&Rt(e);var t=e.__c,n=t.__H;n&&(I==t?t.__h=[]:(n.__h.some(ye),n.__h.some(Be)),n.__h=[],n.__.some(function(r){r.__N&&(r.__=r.__N),r.u=r.__N=void 0})),I=t,Ot=0},
P.diffed=function(e){Pt&&Pt(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&It(Nt.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),I=null},P.__c=function(e,t){
t.some(function(n){try{n.__h.some(ye),n.__h=n.__h.filter(function(r){return!r.__||Be(r)})}catch(r){n.__h=[function(){throw r}]}}),Dt&&Dt(e,t)},P.unmount=function(e){
At&&At(e);var t,n,r=e.__c;r&&r.__H&&(r.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,
It(Ie.push(s))}else ye(s)}catch(i){t=i}}),r.__H=void 0,t&&P.__e(t,r.__v))};var Et=typeof requestAnimationFrame=="function";function Gn(e){var t=function(){clearTimeout(
n),Et&&cancelAnimationFrame(r),setTimeout(e)},n=setTimeout(t,35),r=Et&&requestAnimationFrame(t)}function It(e){e!=1&&Lt==P.requestAnimationFrame||((Lt=P.requestAnimationFrame)||
Gn)(Jn)}function ye(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function Be(e){e.__c=e.__()}function Qe(e,t){return!e||e.length!=t.length||t.some(function(n,r){
return!Ve(n,e[r])})}function Ut(e,t){return typeof t=="function"?t(e):t}var Yn=Symbol.for("pv"),Xn=0;function o(e,t,n,r,s,i){t||(t={});var a,l,c=t;if("ref"in c&&typeof e!="function")for(l in c={},t)l=="ref"?a=t[l]:c[l]=t[l];var u={type:e,props:c,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:Yn,__v:--Xn,__i:-1,__u:0};return(s||i)&&(u.__source=s,u.__self=i),C.vnode&&C.vnode(u),u}var eo=1e4,Ft=()=>{};function K(e){Ft(e)}function qt(){let[e,t]=g("");return Ft=t,D(()=>{let n=setTimeout(()=>t(""),eo);return()=>clearTimeout(n)},[e]),o("div",
{role:"status",class:"said",children:e&&o("p",{children:e})})}var Ne="pando.token";var M=class e extends Error{constructor(n,r,s){super(r);this.status=n;this.field=s}status;field;static of(n,r){let s=`the server answered ${n}`;try{let{error:i,
detail:a,field:l}=JSON.parse(r);return new e(n,i??a??s,l)}catch{return new e(n,r===""||r.startsWith("<")?s:r)}}},Ht=()=>Promise.reject(new Error("nobody can be \
asked for a token")),Ke;function zt(e){Ht=e}function Je(){sessionStorage.removeItem(Ne),location.reload()}async function Ge(e){for(;;){let t=sessionStorage.getItem(
Ne);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof M&&n.status===401))throw n}t===sessionStorage.getItem(Ne)&&(Ke??=Ht(t!==null).finally(
()=>Ke=void 0),sessionStorage.setItem(Ne,await Ke))}}function H(e,t,n,r=15e3){return Ge(async s=>{let i=new Headers(t.headers);s&&i.set("Authorization",s);let a=new AbortController,
l=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,c=setTimeout(()=>a.abort(new Error("the server does not answer")),r);try{let u=await fetch(e,{...t,headers:i,
signal:l,cache:"no-store"});if(!u.ok)throw M.of(u.status,await u.text());return await n(u)}catch(u){throw u instanceof TypeError?new Error("the server cannot be\
 reached"):u}finally{clearTimeout(c)}})}function le(e){return H(e,{},t=>t.json())}function Zt({closed:e,giver:t,verb:n}){let[r,s]=g(),i=q(null);return Q(()=>zt(l=>new Promise(c=>s({refused:l,answer:c}))),[]),D(()=>{r&&i.current.showModal()},[
r]),r?o("dialog",{ref:i,class:"login","aria-labelledby":"login-title",onClose:()=>i.current?.showModal(),children:o("form",{method:"dialog",onSubmit:l=>{l.preventDefault();
let c=new FormData(l.currentTarget).get("token");s(void 0),r.answer(c.trim())},children:[o("h2",{id:"login-title",children:"Sign in"}),o("p",{id:"login-problem",
children:[r.refused?"That token was refused.":e," ",t," can give you one."]}),o("label",{children:["Token",o("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),o("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:n})})]})}):null}var to=new Map;function Ye(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return to.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function jt(){
let[e,t]=g(Ye);return D(()=>{let n=()=>t(Ye());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function U(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function oe(e){let{view:t,params:n}=Ye();for(let[r,s]of Object.entries(e))
s?n.set(r,s):n.delete(r);history.replaceState(null,"",U(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}var no=25e3,Wt=250,oo=5e3;async function Vt(e,t,n=new AbortController().signal){let r=Wt,s;for(;!n.aborted;){try{await ro(e,s,n,{...t,message(i){s=i.id??s,r=Wt,
t.message(i)}})}catch(i){if(n.aborted)return;t.failed(i instanceof TypeError?"the connection broke":i.message)}await new Promise(i=>setTimeout(i,r)),r=Math.min(
2*r,oo)}}async function ro(e,t,n,r){let s=new AbortController,i=()=>setTimeout(()=>s.abort(new Error("the server is silent")),no),l=await H(e,{headers:t===void 0?
{}:{"Last-Event-ID":t},signal:AbortSignal.any([s.signal,n])},async u=>u);r.opened();let c=i();try{let u=io(r.message),d=l.body.pipeThrough(new TextDecoderStream).
getReader();for(let p=await d.read();!p.done;p=await d.read())clearTimeout(c),c=i(),u(p.value)}finally{clearTimeout(c)}}function io(e){let t="",n={event:"messag\
e",data:""};return r=>{let s=(t+r).split(/\r?\n/);t=s.pop();for(let i of s){let a=i.indexOf(":"),l=a<0?i:i.slice(0,a),c=a<0?"":i.slice(a+1).replace(/^ /,"");i===
""?(n.data&&e(n),n={event:"message",data:""}):l==="data"?n.data+=n.data?`
${c}`:c:l==="event"?n.event=c:l==="id"&&(n.id=c)}}}var Xe=new Set;function Bt(e){return Xe.add(e),()=>{Xe.delete(e)}}function Qt(){let[e,t]=g();return D(()=>{let n=new AbortController,r=()=>{if(n.abort(),n=new AbortController,
document.hidden)return;Vt("changes",{opened:()=>t(null),message:()=>Xe.forEach(i=>i()),failed:t},n.signal)};return r(),document.addEventListener("visibilitychan\
ge",r),()=>{document.removeEventListener("visibilitychange",r),n.abort()}},[]),e===void 0?null:o("p",{class:e===null?"live quiet":"live lost",title:e===null?"Ch\
anges appear by themselves":`Changes do not appear now: ${e}`,children:e===null?"Live":"Reconnecting…"})}function L(e,t){return`${e.toLocaleString()} ${t}${e===1?"":"s"}`}function et(e){return e.charAt(0).toUpperCase()+e.slice(1)}function A(e){return et(e)+(/[.?!]$/.
test(e)?"":".")}function N(e,t){let n=Object.entries(t).flatMap(([r,s])=>[s??[]].flat().map(i=>`${r}=${encodeURIComponent(i)}`));return n.length===0?e:`${e}${e.
includes("?")?"&":"?"}${n.join("&")}`}var so="import",Kt={first:100,max:1e3},ao=10,lo=404,uo=413;function Jt(){let[e,t]=g(),n=q(void 0),r=async(s,i,a)=>{n.current?.abort();let{signal:l}=n.current=new AbortController,
c=u=>l.aborted||t(d=>({...d,...u}));t({file:s,options:i,dryRun:a,uploaded:0,ended:!1});try{let u=N("imports",{source:so,...i,name:s.name,"dry-run":String(a)}),d=await co(
u,s,l,p=>c({uploaded:p}));await mo(d,l,p=>c({status:p,ended:Gt(p)}))}catch(u){c({error:u,ended:!0})}};return{run:e,check:(s,i)=>{r(s,i,!0)},record:(s,i)=>{r(s,i,
!1)},reset:()=>{n.current?.abort(),t(void 0)}}}function Gt({state:e}){return e==="done"||e==="failed"}function co(e,t,n,r){return Ge(i=>new Promise((a,l)=>{let c=new XMLHttpRequest;
c.open("POST",e),c.setRequestHeader("Content-Type","application/octet-stream"),i&&c.setRequestHeader("Authorization",i),c.upload.onprogress=u=>r(u.loaded/(u.total||
1)),c.onload=()=>{c.status===uo?l(new Error("the file is too large for this service; split it into several")):c.status>=300?l(M.of(c.status,c.responseText)):a(c.
responseText)},c.onerror=c.onabort=()=>l(new Error("the upload broke off. If you have changed or moved the file, choose it again")),n.addEventListener("abort",()=>c.
abort()),c.send(t)})).then(JSON.parse)}async function mo(e,t,n){let r=e,s=0;n(r);for(let i=Kt.first;!Gt(r)&&!t.aborted;i=Math.min(2*i,Kt.max)){await new Promise(
a=>setTimeout(a,i));try{r=await le(`imports/${encodeURIComponent(e.id)}`),s=0,n(r)}catch(a){if(a instanceof M&&a.status===lo)throw new Error("the server that ha\
d the file has stopped");if(++s===ao)throw a}}}var po="50";function tt(e,t,n,r){let[s,i]=g({}),[a,l]=g(0);D(()=>{let u=!0,d=!1,p=!1,_=async()=>{if(p=!0,!d){for(d=!0;p&&u;){p=!1;let f=performance.now();await r().
then(b=>u&&i({key:e,value:b}),b=>u&&i({key:e,error:b})),await new Promise(b=>setTimeout(b,performance.now()-f))}d=!1}};_();let m=n?Bt(()=>{_()}):void 0;return()=>{
u=!1,m?.()}},[e,t,a]);let c=()=>{s.error&&i({}),l(u=>u+1)};return{...s.key===e&&s,reload:c}}function ue(e){return tt(e,0,!1,()=>le(e))}function ce(e){return tt(
e,0,!0,()=>le(e))}function W(e,t,n){let[r,s]=g({path:e,pages:1}),i=r.path===e?r.pages:1;return tt(e,`${i} ${n}`,!0,async()=>{let a=[],l;for(let c=0;c===0||c<i&&
l;c++){let u=await le(N(e,{limit:po,after:l}));a.push(...u[t]),l=u.next}return{rows:a,more:l?()=>s({path:e,pages:i+1}):void 0}})}function O({load:e,what:t,children:n}){
return e.error?o("div",{class:"notice",role:"alert",children:[o("p",{class:"headline",children:["Could not load ",t]}),o("p",{children:A(e.error.message)}),o("b\
utton",{type:"button",onClick:e.reload,children:"Try again"})]}):e.value===void 0?o("p",{class:"card empty loading",role:"status",children:["Loading ",t,"…"]}):
o(y,{children:n(e.value)})}var Yt="pando.zone",nt=864e5,ot=Intl.DateTimeFormat().resolvedOptions().timeZone,rt=[...new Set(["UTC",ot,...Intl.supportedValuesOf("timeZone")])],be=xt({zone:"\
UTC",setZone:e=>{}}),R=()=>Oe(be).zone;function Xt(){let[e,t]=g(()=>rt.find(r=>r===localStorage.getItem(Yt))??"UTC");return{zone:e,setZone:r=>{localStorage.setItem(
Yt,r),t(r)}}}function en(e){return e!==null&&/^[1-9]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(Date.parse(e))}function z(e,t){let n=new Intl.DateTimeFormat("en",{
timeZone:t,year:"numeric",month:"2-digit",day:"2-digit"}).formatToParts(e);return["year","month","day"].map(r=>n.find(s=>s.type===r).value).join("-")}function de(e,t,n){
return new Date(Date.UTC(e,t-1,n)).toISOString().slice(0,10)}function tn(e){return z(Date.parse(e)+nt,"UTC")}function ve(e,t){let n=Date.parse(e)-nt,r=Date.parse(
e)+nt;for(;r-n>1;){let s=Math.floor((n+r)/2);z(s,t)<e?n=s:r=s}return new Date(r)}var nn="gregory";function $(e,t){if(!e)return"No date";let n=new Date(e).toLocaleTimeString(
"en-GB",{timeZone:t})==="00:00:00";return new Date(e).toLocaleString(void 0,{timeZone:t,calendar:nn,dateStyle:"medium",timeStyle:n?void 0:"short"})}function we(e,t="\
long"){return e.includes("-")?new Date(e).toLocaleDateString(void 0,{timeZone:"UTC",calendar:nn,year:"numeric",month:t}):e}function on(e,t){let[n,r]=e.split("-").
map(Number),s=[e];for(let i=1;s.at(-1)<t;i++)s.push(r?de(n,r+i,1).slice(0,7):String(n+i));return s}var Te="custom";function sn(e){let[t,n]=z(Date.now(),e).split("-").map(Number),r=(i,a)=>({title:i,from:de(t,a,1),to:de(t,a+1,0)}),s=(i,a)=>({title:i,from:de(a,1,
1),to:de(a,12,31)});return{"":{title:"All time"},"this-month":r("This month",n),"last-month":r("Last month",n-1),"this-year":s("This year",t),"last-year":s("Las\
t year",t-1)}}function an(e){return Object.fromEntries([...e].filter(([t])=>["period","from","to"].includes(t)))}function ln(e,t){if(e.get("period")!==Te)return sn(
t)[e.get("period")??""]??{};let[n,r]=[e.get("from"),e.get("to")].map(s=>en(s)?s:void 0);return{from:n,to:r}}function me(e){let t=R(),{from:n,to:r}=ln(e,t);return{
from:n&&ve(n,t).toISOString(),until:r&&ve(tn(r),t).toISOString()}}function pe({params:e,search:t,children:n}){let r=R(),s=e.get("period")??"",{from:i,to:a}=ln(e,
r),l=c=>oe({period:c,from:c===Te?i:"",to:c===Te?a:""});return o("div",{class:"filters",children:[t,o("label",{children:["Period",o("select",{name:"period",value:s,
onChange:c=>l(c.currentTarget.value),children:[Object.entries(sn(r)).map(([c,{title:u}])=>o("option",{value:c,children:u})),o("option",{value:Te,children:"Other\
 dates…"})]})]}),o(it,{}),s===Te&&o(y,{children:[o(rn,{title:"First day",name:"from",params:e}),o(rn,{title:"Last day",name:"to",params:e})]}),n,i&&a&&a<i&&o(
"p",{class:"problem",role:"alert",children:"The last day is before the first day."})]})}function it(){let{zone:e,setZone:t}=Oe(be);return o("label",{children:["\
Time zone",o("select",{name:"zone",value:e,onChange:n=>t(n.currentTarget.value),children:rt.map(n=>o("option",{value:n,children:[n.replaceAll("_"," "),n===ot&&n!==
"UTC"?" (yours)":""]}))})]})}function rn({title:e,name:t,params:n}){return o("label",{children:[e,o("input",{type:"date",name:t,max:"9998-12-31",value:n.get(t)??
"",onChange:r=>oe({[t]:r.currentTarget.value})})]})}function un(e){let[t,n]=g(e);return D(()=>{let r=setTimeout(()=>n(e),150);return()=>clearTimeout(r)},[e]),t}function cn(){let e=q(null),[t,n]=g({width:0,height:0});return Q(()=>{let r=e.current,s=()=>n({width:r.clientWidth,height:r.clientHeight}),i=new ResizeObserver(
s);return i.observe(r),s(),()=>i.disconnect()},[]),{ref:e,...t}}function re(e){return e.split(".")[1]?.length??0}function dn(e,t){return BigInt(e.replace(".","")+"0".repeat(t-re(e)))}function at(e,t){let n=(e<0n?-e:e).toString().
padStart(t+1,"0"),r=n.length-t;return`${e<0n?"-":""}${n.slice(0,r)}${t>0?".":""}${n.slice(r)}`}function fe(e){let t=e.reduce((n,r)=>Math.max(n,re(r)),0);return at(
e.reduce((n,r)=>n+dn(r,t),0n),t)}function lt(e){return at(-dn(e,re(e)),re(e))}function ie(e,t){return fe([e,lt(t)])}function J(e){return Math.sign(Number(e))}var st=new Map;
function S(e,t){let n=re(e),r=t+n;return st.has(r)||st.set(r,new Intl.NumberFormat(void 0,{style:"currency",currency:t,minimumFractionDigits:n,maximumFractionDigits:n})),
st.get(r).format(e)}function ut(e){return .5.toLocaleString().includes(",")?e.replace(".",","):e}function mn(e,t){let n=e.trim().replace(/[٠-٩۰-۹]/g,i=>String(
i.charCodeAt(0)%16)),[,r,s=""]=/^(\d+)(?:[.,٫](\d*))?$/.exec(n)??[];if(!(r===void 0||s.length>t))return at(BigInt(r+s.padEnd(t,"0")),t)}function G({title:e,verb:t,danger:n,disabled:r,problem:s,onSubmit:i,onClose:a,children:l}){let c=q(null),u=$t(),d=q(!1),[p,_]=g(!1);return Q(()=>c.current.showModal(),
[]),o("dialog",{ref:c,"aria-labelledby":u,onClose:a,onCancel:f=>p&&f.preventDefault(),children:o("form",{method:"dialog",onSubmit:async f=>{if(f.preventDefault(),
!(d.current||!c.current?.open)){_(d.current=!0);try{await i(new FormData(f.currentTarget))&&c.current?.close()}finally{_(d.current=!1)}}},children:[o("h2",{id:u,
children:e}),l,s&&o("p",{class:"notice",role:"alert",children:s}),o("div",{class:"buttons",children:[o("button",{type:"button",disabled:p,onClick:()=>c.current.
close(),children:"Cancel"}),o("button",{type:"submit",class:n?"danger":"primary",disabled:r,"aria-disabled":p,children:p?"Working…":t})]})]})})}function E({label:e,columns:t,rows:n,keyOf:r,total:s,more:i}){let a=l=>t.map(({title:c,cell:u,kind:d},p)=>p===0?o("th",{scope:"row",children:u(l)}):o("td",{class:d,
"data-title":c,children:u(l)}));return o("div",{class:"wide",children:[o("table",{"aria-label":e,children:[o("thead",{children:o("tr",{children:t.map(({title:l,
kind:c})=>o("th",{scope:"col",class:c,children:o("span",{class:c==="action"?"unseen":void 0,children:l})}))})}),o("tbody",{children:n.map((l,c)=>o("tr",{children:a(
l)},r?.(l)??c))}),s&&o("tfoot",{children:o("tr",{children:a(s)})})]}),i&&o("button",{type:"button",class:"more",onClick:i,children:"Show more"})]})}function k({
children:e}){return o("bdi",{class:"name",title:e,children:e})}function $e({of:e}){return o("div",{children:Object.entries(e.sums).map(([t,n])=>o("span",{class:"\
sum",children:S(n,t)}))})}var fo=12*36e5,pn="It is not known whether this refund was recorded. Send it again: it cannot be recorded twice.",Me=e=>`pando.refund.${e.id}`;function fn(e){return JSON.
parse(sessionStorage.getItem(Me(e))??"null")??void 0}function _o(){return Array.from(crypto.getRandomValues(new Uint32Array(4)),e=>e.toString(16).padStart(8,"0")).
join("")}function _n(e){return e instanceof M&&[400,404,422].includes(e.status)}function hn({donation:e,onClose:t}){let n=R(),{currency:r}=e,s=ie(e.amount,e.refunded),
i=z(Date.now(),n),[a,l]=g(()=>fn(e)),[c,u]=g(ut(a?.body.amount??s)),[d,p]=g(a&&pn),_=mn(c,re(s)),m=_!==void 0&&J(_)>0&&J(ie(s,_))>=0,f=w=>{let h=w.get("date"),x=ve(
h,n).getTime()+fo,T=h===i?void 0:new Date(Math.max(x,e.time?Date.parse(e.time)+1:x)).toISOString();return{key:_o(),body:{donation:e.id,amount:_,currency:r,reason:w.
get("reason").trim(),time:T}}},b=async w=>{let h=a??f(w);sessionStorage.setItem(Me(e),JSON.stringify(h));let x={"Content-Type":"application/json","Idempotency-K\
ey":h.key};try{return await H("adjustments",{method:"POST",headers:x,body:JSON.stringify(h.body)},T=>T.json()),sessionStorage.removeItem(Me(e)),K(`Recorded a re\
fund of ${S(h.body.amount,r)}.`),!0}catch(T){return _n(T)&&sessionStorage.removeItem(Me(e)),l(fn(e)),p(`${A(T.message)} ${_n(T)?"Nothing was recorded.":pn}`),!1}},
v=a?"Send again":m?`Refund ${S(_,r)}`:"Refund";return o(G,{title:"Record a refund",verb:v,danger:!0,disabled:!a&&!m,problem:d,onSubmit:b,onClose:t,children:[o("\
div",{children:[o("strong",{children:o(k,{children:e.donor})}),o("p",{class:"quiet",children:[S(e.amount,r)," · ",$(e.time,n)]})]}),o("fieldset",{disabled:a!==
void 0,children:[o("label",{children:["Amount in ",r,o("input",{name:"amount",inputMode:"decimal",autocomplete:"off",value:c,"aria-invalid":!m,onInput:w=>u(w.currentTarget.
value)}),o("small",{class:m||a?void 0:"problem",children:["At most ",ut(s),", without thousands separators."]})]}),o("label",{children:["Date",o("input",{name:"\
date",type:"date",required:!0,min:e.time&&[z(Date.parse(e.time),n),i].sort()[0],max:i,defaultValue:a?.body.time?z(Date.parse(a.body.time),n):i})]}),o("label",{children:[
"Reason",o("input",{name:"reason",required:!0,pattern:".*\\S.*",maxLength:1e3,autocomplete:"off",dir:"auto",defaultValue:a?.body.reason}),o("small",{children:"L\
eave out the donor's name: erasing a donor does not change this text."})]})]}),o("p",{class:"quiet",children:"This changes the books only. It sends no money."})]})}function gn({params:e,isAdmin:t}){let n=R(),[r,s]=g(""),i=un(r.trim()),a=me(e),l=W(N("donations",{donor:i,...a}),"donations"),[c,u]=g(),p=[{title:"Donor",cell:f=>o(
k,{children:f.donor})},{title:"Date",kind:"time",cell:f=>$(f.time,n)},{title:"Region",cell:f=>o(k,{children:f.region})},{title:"Amount",kind:"number",cell:f=>o(
"strong",{children:S(f.amount,f.currency)})},{title:"Refunded",kind:"number",cell:f=>J(f.refunded)>0&&S(f.refunded,f.currency)},...t?[{title:"Action",kind:"acti\
on",cell:f=>J(ie(f.amount,f.refunded))>0&&o("button",{type:"button","aria-label":`Refund ${S(f.amount,f.currency)} from ${f.donor}`,onClick:()=>u(f),children:"R\
efund…"})}]:[]];return o(y,{children:[o(pe,{params:e,search:o("label",{class:"search",children:["Search by donor",o("input",{type:"search",dir:"auto",placeholder:"\
Part of a name",maxLength:200,value:r,onInput:f=>s(f.currentTarget.value)})]})}),o(O,{load:l,what:"the donations",children:({rows:f,more:b})=>f.length===0&&!b?o(
"p",{class:"card empty",role:"status",children:[i?"No donor has such a name":"There are no donations",a.from||a.until?" in this period.":"."]}):o("section",{class:"\
card",children:[o("p",{class:"quiet",role:"status",children:b?`The newest ${L(f.length,"donation")}`:`${L(f.length,"donation")}, newest first`}),o(E,{label:"Don\
ations",columns:p,rows:f,keyOf:v=>v.id,more:b})]})}),c&&o(hn,{donation:c,onClose:()=>{u(void 0),l.reload()}})]})}var ho=30*6e4,go={recording:"Running or interrupted",done:"Imported",undoing:"Undo not finished",undone:"Undone"};function vn({version:e,onUndone:t}){let n=R(),
r=W("imports","imports",e),[s,i]=g(),a=({author:u,time:d})=>o("small",{class:"quiet",children:[$(d,n)," by ",o("bdi",{children:u})]}),l=[{title:"File",cell:u=>o(
y,{children:[o(k,{children:u.files.join(", ")}),a(u)]})},{title:"State",cell:u=>o("div",{children:[o("p",{class:u.state.endsWith("ing")?"warn":void 0,children:go[u.
state]}),u.undo&&a(u.undo)]})},{title:"Donations",kind:"number",cell:u=>o(yn,{tally:u.donations,noun:"donation",isUndone:u.state==="undone"})},{title:"Refunds",
kind:"number",cell:u=>u.refunds.rows>0&&o(yn,{tally:u.refunds,noun:"refund",isUndone:u.state==="undone"})},{title:"Action",kind:"action",cell:u=>u.state!=="undo\
ne"&&o("button",{type:"button","aria-label":`Undo the import of ${u.files.join(", ")}`,onClick:()=>i(u),children:"Undo…"})}];return o("section",{class:"card h\
istory",children:[o("h2",{children:"Past imports"}),o(O,{load:r,what:"the past imports",children:({rows:u,more:d})=>u.length===0?o("p",{class:"quiet",children:"\
No file has been imported yet."}):o(E,{label:"Past imports",columns:l,rows:u,keyOf:p=>p.number,more:d})}),s&&o(yo,{past:s,onUndone:t,onClose:()=>{i(void 0),r.reload()}})]})}
function yn({tally:e,noun:t,isUndone:n}){return o("div",{class:n?"undone":void 0,children:[o($e,{of:e}),o("small",{class:"quiet",children:L(e.rows,t)})]})}function bn({
rows:e,sums:t},n){let r=Object.entries(t).map(([s,i])=>S(i,s));return L(e,n)+(r.length>0?` of ${r.join(" and ")}`:"")}function yo({past:e,onUndone:t,onClose:n}){
let[r,s]=g(),[i,a]=g(!1);return o(G,{title:"Undo this import?",verb:"Undo the import",danger:!0,problem:r,onSubmit:async c=>{s(void 0);try{let u=N(`imports/${e.
number}/undo`,{"with-refunds":c.has("with-refunds")?"true":void 0}),{undo:d}=await H(u,{method:"POST"},f=>f.json(),ho),{donations:p,refunds:_,kept:m}=d;return K(
`Removed ${L(p.rows,"donation")} and ${L(_.rows,"refund")}.${m>0?` Kept ${m.toLocaleString()} that another import has too.`:""}`),t(),!0}catch(u){return u instanceof
M&&u.field==="with-refunds"?a(!0):s(`${A(u.message)} The undo may be incomplete. It is safe to try again.`),!1}},onClose:n,children:[o("strong",{children:o(k,{children:e.
files.join(", ")})}),o("p",{children:"This removes from the books:"}),o("ul",{class:"removed",children:[o("li",{children:bn(e.donations,"donation")}),e.refunds.
rows>0&&o("li",{children:bn(e.refunds,"refund")})]}),o("p",{class:"quiet",children:"A donation stays if another imported file has it too. The list keeps a recor\
d of the undo, and you can import the file again."}),i&&o("div",{class:"notice warning",role:"alert",children:[o("p",{children:"Some of these donations were ref\
unded after the import. Nothing was removed yet."}),o("label",{class:"choice",children:[o("input",{type:"checkbox",name:"with-refunds",required:!0}),"Remove tho\
se refunds too"]})]})]})}var bo=/(^|[^a-z])(UTC|GMT)([^a-z]|$)/i;function wn({previews:e,options:t,onChange:n}){let r=R(),{overlap:s,...i}=t,a=!t.zone&&e.every(({layout:d})=>!d),l=e.filter(
({first:d})=>d.length>0&&d.every(p=>!p.time)),c=[...new Set(l.flatMap(({ignored:d})=>d))];if(c.length>0)return o("form",{class:"notice warning dates",onSubmit:p=>{
p.preventDefault();let _=new FormData(p.currentTarget).get("column"),m=a&&r!=="UTC"&&!bo.test(_);n({...i,"time-column":[_],...m&&{zone:[r]}})},children:[o("labe\
l",{for:"date-column",children:"These donations have no date, so they would count in no month. Does a column have it?"}),o("select",{id:"date-column",name:"colu\
mn",required:!0,children:[o("option",{value:"",children:"Choose a column…"}),c.map(p=>o("option",{value:p,children:p}))]}),a&&o(it,{}),o("button",{type:"submi\
t",children:"Read the dates"})]});let u=e.some(({first:d})=>d.length>0&&d.every(p=>p.time?.endsWith("T00:00:00Z")));return!a||r==="UTC"||!u?null:o("div",{class:"\
notice warning dates",children:[o("p",{children:["These dates are read as midnight in UTC, which may be another day in ",r,"."]}),o("button",{type:"button",onClick:()=>n(
{...i,zone:[r]}),children:["Read them in ",r]})]})}function Tn({options:e,onApply:t,onClose:n}){let r=ue("import-options"),s=async i=>{let a=[...i].map(([l,c])=>[l,c.split(`
`).filter(u=>u.trim()!=="")]);return t(Object.fromEntries(a.filter(([,l])=>l.length>0))),!0};return o(G,{title:"Reading options",verb:"Check the file again",disabled:!r.
value,onSubmit:s,onClose:n,children:[o("p",{class:"quiet",children:"Leave a field empty, and Pando finds it out or asks."}),o(O,{load:r,what:"the options",children:i=>o(
"div",{class:"options",children:i.options.map(a=>o("label",{children:[et(a.name.replaceAll("-"," ")),o(vo,{option:a,values:e[a.name]??[]}),o("small",{children:[
a.description," ",a.repeatable&&"One on each line."]})]}))})})]})}function vo({option:{name:e,choices:t,repeatable:n},values:r}){return n?o("textarea",{name:e,rows:Math.
max(1,r.length),dir:"auto",defaultValue:r.join(`
`)}):t.length===0?o("input",{name:e,dir:"auto",autocomplete:"off",defaultValue:r[0]}):o("select",{name:e,children:[...new Set(["",...t,...r])].map(s=>o("option",
{selected:s===r[0],children:s}))})}function Sn({previews:e,isTentative:t}){let n=R(),r=[{title:"Donor",cell:s=>o(k,{children:s.donor})},{title:`Date (${n})`,kind:"time",cell:s=>$(s.time,n)},{title:"\
Region",cell:s=>o(k,{children:s.region})},{title:"Kind",cell:s=>s.kind==="refund"?"Refund":"Donation"},{title:"Amount",kind:"number",cell:s=>o("strong",{children:S(
s.kind==="refund"?lt(s.amount):s.amount,s.currency)})}];return o(y,{children:e.map(({file:s,layout:i,first:a,ignored:l,notes:c})=>o("div",{class:"preview",children:[
o("h3",{children:["The first rows of ",o("bdi",{children:s}),t&&", with the suggested answers"]}),i&&o("p",{class:"quiet",children:["Recognised layout: ",i]}),c.
map(u=>o("p",{class:"notice info",children:A(u)})),a.length>0?o(E,{label:`First rows of ${s}`,columns:r,rows:a}):o("p",{children:"No row is a donation or a refu\
nd."}),l.length>0&&o("p",{class:"quiet",children:["Columns that are not imported:"," ",l.map((u,d)=>o(y,{children:[d>0&&", ",o("bdi",{children:u})]}))]})]}))})}var ct="other",wo=["where","skip","accept","refund-where","reversed-where","debit-where","ignore"],kn={donor:"Which column names the donor?",amount:"Which colum\
n has the amount?",currency:"Which currency are the amounts in?",region:"Which region are these donations from?",where:"Which rows are donations?",overlap:"Are \
these the same donations?"};function Cn({questions:e,options:t,onAnswer:n}){let r=[...new Map(e.map(l=>[`${l.option} ${l.text}`,l])).values()],s=new Set(e.map(l=>l.
file)),i=ue("import-options").value?.options;return o("form",{class:"questions",onSubmit:l=>{l.preventDefault();let c=new FormData(l.currentTarget),u=r.map((d,p)=>{
let _=c.get(`${p}-text`);return _===null?xn(d)[Number(c.get(String(p)))].options:{[d.option]:[_.trim()]}});n(u.reduce(To,t))},children:[r.map((l,c)=>o(So,{question:l,
name:String(c),known:i?.find(({name:u})=>u===l.option),showsFile:s.size>1})),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:"\
Continue to the preview"})})]})}function To(e,t){let n=Object.entries(t).map(([r,s])=>[r,wo.includes(r)?[...new Set([...e[r]??[],...s])]:s]);return{...e,...Object.
fromEntries(n)}}function xn({choices:e,suggested:t}){return t?[t,...e.filter(n=>n.label!==t.label)]:e}function So({question:e,name:t,known:n,showsFile:r}){let{text:s,
file:i,places:a=[],suggested:l}=e,c=xn(e),[u,d]=g(c.length===0?ct:l?"0":void 0),p=_=>o("input",{type:"radio",name:t,value:_,required:!0,checked:u===_,onChange:()=>d(
_)});return o("fieldset",{children:[o("legend",{children:kn[e.option]??A(s)}),e.option in kn&&o("p",{class:"quiet",children:A(s)}),r&&i&&o(k,{children:`In ${i}`}),
a.some(_=>!s.includes(_))&&o(k,{children:`For example: ${a.join(", ")}`}),c.map((_,m)=>o("label",{class:"choice",children:[p(String(m)),o("span",{children:[o("b\
di",{children:_.label})," ",_===l&&o("span",{class:"quiet",children:"(suggested)"})]})]})),c.length>0&&n?.choices.length===0&&o("label",{class:"choice",children:[
p(ct),"Something else…"]}),u===ct&&o("label",{class:"other",children:[o("span",{class:"quiet",children:n?.description??e.option}),o("input",{name:`${t}-text`,
required:!0,pattern:".*\\S.*",dir:"auto",autocomplete:"off"})]})]})}var ko=[{title:"Result",cell:e=>o("span",{class:e.needsAttention?"warn":void 0,children:e.title})},{title:"Rows",kind:"number",cell:e=>e.tally.rows.toLocaleString()},
{title:"Amount",kind:"number",cell:e=>Object.keys(e.tally.sums).length>0&&o($e,{of:e.tally})}];function Ln({status:e,dryRun:t}){let{accounts:n,ledger:r,rejects:s,
rejected:i,notes:a=[]}=e;if(!n||!r)return o("p",{children:L(e.recorded,"new donation")});let l=[{title:t?"New donations":"Donations recorded",tally:r.recorded},
{title:t?"New refunds":"Refunds recorded",tally:r.refundsRecorded},{title:"Donations that were already there",tally:r.known},{title:"Refunds that were already t\
here",tally:r.refundsKnown},...n.leftOut.map(u=>({title:`Left out: ${u.reason}`,tally:u})),{title:"Not recorded: another donation has the same id",tally:r.different,
needsAttention:!0},{title:"Not recorded: refunds that match no donation",tally:r.refundsUnmatched,needsAttention:!0},{title:"Rejected: rows that cannot be read",
tally:n.rejected,needsAttention:!0}].filter((u,d)=>d===0||u.tally.rows>0),c=[...s.map(({file:u,line:d,reason:p})=>`${u}, line ${d}: ${p}`),...a];return o("div",
{class:"report",children:[o(E,{label:"Report",columns:ko,rows:l,total:{title:"In the file",tally:{rows:n.rows+n.extraItems,sums:{}}}}),n.extraItems>0&&o("p",{class:"\
quiet",children:["The file has ",L(n.rows,"row"),". A second amount or a refund in a row counts as a row of its own, ",L(n.extraItems,"time")," here."]}),c.length>
0&&o("div",{class:"notice warning",children:[o("h3",{children:["Rows to look at",i>s.length&&` (the first ${s.length} of ${i.toLocaleString()} rejected ones)`]}),
o("ul",{class:"plain",children:c.map(u=>o("li",{children:o(k,{children:u})}))}),i>0&&o("p",{children:"Correct the rejected rows in the file, then import the who\
le file again with the same answers."})]})]})}function Rn({run:e,flow:t}){let{file:n,options:r,dryRun:s,status:i,ended:a}=e,[l,c]=g(!1),u=i?.questions??[],d=i?.state==="done",p=s&&(d||u.some(({option:f})=>f===
"overlap")),_=u.length>0?void 0:e.error?.message??i?.problem,m=q(null);return D(()=>m.current.focus(),[a]),o("section",{class:"card current",children:[o("header",
{children:[o("div",{children:[o("h2",{ref:m,tabIndex:-1,children:Co(e)}),o("p",{class:"quiet",children:o(k,{children:n.name})})]}),o("div",{class:"buttons",children:[
a&&(s||!d)&&o("button",{type:"button",onClick:()=>c(!0),children:"Reading options…"}),(a||s)&&o("button",{type:"button",onClick:t.reset,children:s?"Cancel":"I\
mport another file"})]})]}),!a&&o(xo,{run:e}),_&&o("div",{class:"notice",role:"alert",children:[o("p",{children:A(_)}),o("p",{children:s?"Nothing was recorded.":
"A part of the file may be recorded. Try again to record the rest: nothing is recorded twice."}),o("button",{type:"button",onClick:()=>(s?t.check:t.record)(n,r),
children:"Try again"})]}),p&&i?.previews&&o(wn,{previews:i.previews,options:r,onChange:f=>t.check(n,f)}),u.length>0&&o(Cn,{questions:u,options:r,onAnswer:f=>t.check(
n,f)}),d&&o(Ln,{status:i,dryRun:s}),a&&i?.previews&&o(Sn,{previews:i.previews,isTentative:u.length>0}),d&&(s?o(Lo,{status:i,onConfirm:()=>t.record(n,r)}):o("a",
{href:U(""),children:"See the totals"})),l&&o(Tn,{options:r,onApply:f=>t.check(n,f),onClose:()=>c(!1)})]})}function Co({dryRun:e,status:t,ended:n}){return n?t?.
questions?.length?t.questions.length===1?"One question about this file":"Some questions about this file":t?.state==="done"?e?"Preview: nothing is recorded yet":
"Imported":e?"The file could not be checked":"The import has stopped":e?"Checking the file":"Importing"}function xo({run:{uploaded:e,status:t}}){let n=t?t.recorded+
t.known+t.different:0,[r,s]=t?t.state==="recording"?[`${n.toLocaleString()} of ${L(t.donations,"donation")}`,n/(t.donations||1)]:["Reading…"]:["Uploading…",
e];return o("label",{class:"progress",children:[r,s===void 0?o("progress",{},"unknown"):o("progress",{value:s})]})}function Lo({status:{recorded:e,ledger:t},onConfirm:n}){
let r=t?.refundsRecorded.rows??0,s=[e>0&&L(e,"donation"),r>0&&L(r,"refund")].filter(Boolean);return s.length===0?o("p",{class:"notice info",children:"This file \
has nothing new to record."}):o("div",{class:"buttons confirm",children:o("button",{type:"button",class:"primary",onClick:n,children:["Import ",s.join(" and ")]})})}function Pn({flow:e}){let[t,n]=g(),[r,s]=g(!1),i=e.run?.dryRun===!1&&!e.run.ended,a=l=>{!l?.length||i||(n(l.length>1?"Drop one file at a time, or put the files \
into a ZIP archive.":void 0),l.length===1&&e.check(l[0],{}))};return Q(()=>{let l=u=>{u.dataTransfer?.types.includes("Files")&&(u.preventDefault(),s(u.type==="d\
ragover"),u.type==="drop"&&a(u.dataTransfer.files))},c=["dragover","dragleave","drop"];return c.forEach(u=>addEventListener(u,l)),()=>c.forEach(u=>removeEventListener(
u,l))},[i]),o(y,{children:[t&&o("p",{class:"notice",role:"alert",children:t}),e.run?o(Rn,{run:e.run,flow:e}):o("label",{class:r?"drop dragging":"drop",children:[
o("strong",{children:"Drop a file here, or choose one"}),o("span",{children:"A download from PayPal, Stripe or your bank, or your own list: CSV, Excel (.xlsx) o\
r ZIP."}),o("span",{children:"You see a preview before anything is recorded."}),o("input",{type:"file",class:"unseen",onChange:l=>a(l.currentTarget.files)})]}),
o(vn,{version:i,onUndone:()=>i||e.reset()})]})}function Dn({hasLinks:e,onJournal:t}){let n=ce("pending?limit=1").value;D(()=>n&&t(n.journal),[n?.journal]);let r=n?.journal&&n.ledger==="unavailable";return o(
y,{children:[n&&(r||n.count>0)&&o("p",{class:"notice warning",role:"status",children:[r?"This node cannot reach the ledger. Its":"This node's"," journal has ",L(
n.count,"pending donation"),"."," ",e&&n.count>0&&o("a",{href:U("pending"),children:"Show them"})]}),e&&n?.ledger==="available"&&o(Ro,{})]})}function Ro(){let e=ce(
"conflicts?limit=20").value;return e?.conflicts.length?o("p",{class:"notice warning",role:"status",children:["The totals leave out ",e.next&&"more than ",L(e.conflicts.
length,"donation")," in conflict. ",o("a",{href:U("pending"),children:"Review conflicts"})]}):null}function An({isAdmin:e}){let t=ce("pending?limit=50");return o(
O,{load:t,what:"the pending donations",children:n=>o(y,{children:[n.ledger==="available"&&o(Do,{isAdmin:e}),n.journal&&o(Po,{journal:n}),n.ledger==="available"?
o(Io,{}):o("p",{class:"quiet",children:"Conflicts appear here when the ledger is available again."})]})})}function Po({journal:e}){let t=R(),{node:n,count:r,limit:s,
donations:i}=e,a=[{title:"Donor",cell:l=>o(k,{children:l.donor})},{title:"Date",kind:"time",cell:l=>$(l.time,t)},{title:"Region",cell:l=>o(k,{children:l.region})},
{title:"Amount",kind:"number",cell:l=>o("strong",{children:S(l.amount,l.currency)})}];return o("section",{class:"card",children:[o("h2",{children:["Pending at ",
n]}),o("p",{class:"quiet",children:[r>i.length&&`The oldest ${i.length} of `,L(r,"donation"),". The journal takes ",s.toLocaleString(),". Other nodes show their\
 own."]}),r>0&&o(E,{label:"Pending donations",columns:a,rows:i,keyOf:l=>l.submission})]})}function Do({isAdmin:e}){let t=W("conflicts","conflicts"),[n,r]=g();return o(
y,{children:[o(O,{load:t,what:"the conflicts",children:({rows:i,more:a})=>o("section",{class:"card",children:[o("h2",{children:"Conflicts"}),i.length===0&&o("p",
{class:"quiet",children:"There are no open conflicts."}),i.map(l=>o("article",{class:"conflict",children:[o(Ao,{conflict:l}),e&&o("footer",{children:[o("button",
{type:"button",onClick:()=>r({conflict:l,action:"dismiss"}),children:"Dismiss…"}),o("button",{type:"button",onClick:()=>r({conflict:l,action:"record"}),children:l.
existing?"Record it too…":"Record…"})]})]},l.id)),a&&o("button",{type:"button",class:"more",onClick:a,children:"Show more"})]})}),n&&o(Eo,{...n,onClose:()=>{
r(void 0),t.reload()}})]})}function Ao({conflict:e}){let t=R(),{id:n,node:r,reason:s,donation:i,existing:a}=e,l=(u,d,p)=>({title:u,kind:p,cell:_=>{let m=p?d(_):
o(k,{children:d(_)});return a&&_===i&&d(_)!==d(a)?o("mark",{children:m}):m}}),c=[{title:"State",cell:u=>u===i?"Not recorded":"Recorded"},l("Donor",u=>u.donor),l(
"Date",u=>$(u.time,t),"time"),l("Region",u=>u.region),l("Source",u=>u.source),l("Amount",u=>S(u.amount,u.currency),"number")];return o(y,{children:[o("p",{children:[
o("strong",{children:["Conflict ",n,"."]})," ",o("bdi",{children:r})," accepted this donation while it was cut off."," ",s==="refused"?"A rule of the database r\
efuses it.":"The ledger has another one under the same idempotency key."]}),o(E,{label:`Conflict ${n}`,columns:c,rows:a?[a,i]:[i]})]})}function Eo({conflict:e,action:t,
onClose:n}){let[r,s]=g(),i=S(e.donation.amount,e.donation.currency),a=t==="record",l=async()=>{try{return await H(`conflicts/${e.id}/${t}`,{method:"POST"},c=>c.
json()),K(`${a?"Recorded":"Dismissed"} a donation of ${i}.`),!0}catch(c){return s(A(c.message)),!1}};return o(G,{title:`Settle conflict ${e.id}`,verb:`${a?"Reco\
rd":"Dismiss"} ${i}`,danger:!a,problem:r,onSubmit:l,onClose:n,children:[o("strong",{children:o(k,{children:e.donation.donor})}),o("p",{children:[a?"The donation\
 counts in the totals from now on.":"The donation stays on file, and never counts in the totals. You cannot undo this.",a&&e.existing&&" The recorded one stays:\
 refund it if it is wrong."]})]})}function Io(){let e=R(),t=W("conflicts?state=settled","conflicts").value,n=[{title:"Donor",cell:r=>o(k,{children:r.donation.donor})},
{title:"Decision",cell:r=>o(k,{children:`${r.state} by ${r.settledBy}`})},{title:"Date",kind:"time",cell:r=>$(r.settled,e)},{title:"Amount",kind:"number",cell:r=>S(
r.donation.amount,r.donation.currency)}];return t?.rows.length?o("section",{class:"card",children:[o("h2",{children:"Settled conflicts"}),o(E,{label:"Settled co\
nflicts",columns:n,rows:t.rows,keyOf:r=>r.id,more:t.more})]}):null}function En({params:e,isAdmin:t}){let n=R(),r=me(e),s=W(N("adjustments",r),"adjustments"),i=[{title:"Donor",cell:a=>o(k,{children:a.donor})},{title:"Date",kind:"\
time",cell:a=>$(a.time,n)},{title:"Region",cell:a=>o(k,{children:a.region})},{title:"Reason",cell:a=>o(k,{children:a.reason})},{title:"Refunded",kind:"number",cell:a=>o(
"strong",{children:S(a.amount,a.currency)})}];return o(y,{children:[o(pe,{params:e}),o(O,{load:s,what:"the refunds",children:({rows:a,more:l})=>a.length===0?o("\
p",{class:"card empty",children:["There are no refunds",r.from||r.until?" in this period":"","."," ",t&&o("a",{href:U("donations"),children:"Find a donation to \
refund"})]}):o("section",{class:"card",children:[o("p",{class:"quiet",children:l?`The oldest ${L(a.length,"refund")}`:`${L(a.length,"refund")}, oldest first`}),
o(E,{label:"Refunds",columns:i,rows:a,keyOf:c=>c.id,more:l})]})})]})}var dt=240,se={top:10,bottom:26,left:64},Oo=64,In=68,On=6;function Nn({title:e,currency:t,totals:n,regions:r}){let{ref:s,width:i}=cn(),a=r.length>On?r.slice(0,On-
1):r,l=a.length<r.length?[...a,"All other regions"]:a,c=({region:h})=>a.includes(h)?a.indexOf(h):a.length,u=Map.groupBy(n,h=>h.period),d=on(n[0].period,n.at(-1).
period).map(h=>({period:h,parts:No(u.get(h)??[],c)})),p=d.flatMap(h=>h.parts),_=$o(Math.min(0,...p.map(h=>h.low)),Math.max(0,...p.map(h=>h.high))),m=h=>se.top+(_.
at(-1)-h)/(_.at(-1)-_[0])*(dt-se.top-se.bottom),f=Math.max(1,i-se.left)/d.length,b=Math.min(Oo,f*.72),v=Math.ceil(In/f),w=new Intl.NumberFormat(void 0,{style:"c\
urrency",currency:t,notation:"compact",maximumSignificantDigits:3});return o("figure",{class:"chart",children:[o("div",{ref:s,children:o("svg",{width:"100%",height:dt,
role:"img","aria-label":`${e}, as a bar chart. The table below has the figures.`,children:[_.map(h=>o(y,{children:[o("line",{class:h===0?"zero":void 0,x1:se.left,
x2:"100%",y1:m(h),y2:m(h)}),o("text",{x:se.left-8,y:m(h)+4,"text-anchor":"end",children:w.format(h)})]})),d.map(({period:h,parts:x},T)=>{let Y=se.left+(T+.5)*f;
return o("g",{children:[x.map(({series:_e,net:Se,low:Z,high:he})=>o("rect",{class:`series-${_e}`,x:Y-b/2,width:b,y:m(he),height:m(Z)-m(he),children:o("title",{children:`${we(
h)}: ${S(Se,t)}, ${l[_e]}`})})),T%v===0&&Y+In/3<i&&o("text",{x:Y,y:dt-6,"text-anchor":"middle",children:we(h,"short")})]},h)})]})}),o("ul",{class:"legend","aria\
-label":"Regions in the chart",children:l.map((h,x)=>o("li",{class:`series-${x}`,children:o(k,{children:h})}))})]})}function No(e,t){let n=0,r=0;return[...Map.groupBy(
e,t)].sort(([s],[i])=>s-i).map(([s,i])=>{let a=fe(i.map(c=>c.net)),l=Number(a);return l<0?{series:s,net:a,high:r,low:r+=l}:{series:s,net:a,low:n,high:n+=l}})}function $o(e,t){
if(e===t)return[0,1];let n=(t-e)/5,r=10**Math.floor(Math.log10(n)),s=[1,2,5,10].map(a=>a*r).find(a=>a>=n),i=Math.floor(e/s);return Array.from({length:Math.ceil(
t/s)-i+1},(a,l)=>(i+l)*s)}var Mo=30*6e4,Uo=6e4;function $n({period:e}){let t=R(),[n,r]=g(!1),[s,i]=g();return o(y,{children:[o("button",{type:"button",class:"export","aria-disabled":n,onClick:async()=>{
if(!n){r(!0),i(void 0);try{let l=await H(N("export",e),{},u=>u.blob(),Mo),c=Object.assign(document.createElement("a"),{href:URL.createObjectURL(l),download:`don\
ations-${z(Date.now(),t)}.csv`});c.click(),setTimeout(()=>URL.revokeObjectURL(c.href),Uo),K(`Exported all donations and refunds of the period to ${c.download}.`)}catch(l){
i(`The export has failed. ${A(l.message)}`)}finally{r(!1)}}},children:n?"Exporting…":"Export as CSV"}),s&&o("p",{class:"problem",role:"alert",children:s})]})}function Un(e,t){let n=s=>fe(t.map(i=>i[s])),r=t.reduce((s,i)=>s+i.donations,0);return{name:e,donations:r,amount:n("amount"),refunded:n("refunded"),net:n("net"),
netZakat:n("netZakat")}}function Ue(e,t){return[...Map.groupBy(e,t)].map(([n,r])=>Un(n,r))}function Fn({params:e,isAdmin:t}){let n=me(e),r=e.get("by")==="year"?
"year":"month",s=ce(N("totals",{...n,by:r,zone:R()})),i=!n.from&&!n.until;return o(y,{children:[o(pe,{params:e,children:o($n,{period:n})}),o(O,{load:s,what:"the\
 totals",children:({totals:a,undated:l=[],pending:c=[]})=>{if(!a)return o(y,{children:[o(Mn,{totals:c}),o("p",{class:"card empty",children:"The recorded donatio\
ns appear here when the ledger is available again."})]});let u=i?[...a,...l]:a;return o(y,{children:[o(Mn,{totals:c}),!i&&l.length>0&&o(qo,{totals:l}),u.length>
0?o(Ho,{totals:u,by:r,chosen:e.get("currency")}):o(Fo,{isAllTime:i,isAdmin:t})]})}})]})}function Fo({isAllTime:e,isAdmin:t}){return o("p",{class:"card empty",children:[
e?"There are no donations yet. ":"There are no donations or refunds in this period.",e&&t&&o("a",{href:U("import"),children:"Import a file"})]})}function Mn({totals:e}){
return e.length===0?null:o("div",{class:"currencies",role:"group","aria-label":"Pending donations",children:[...Map.groupBy(e,t=>t.currency)].map(([t,n])=>o("a",
{class:"card pending",href:U("pending"),children:[o("span",{class:"quiet",children:[t," pending · ",L(n.reduce((r,s)=>r+s.donations,0),"donation")]}),o("strong",
{children:S(fe(n.map(r=>r.amount)),t)}),o("span",{class:"quiet",children:"In this node's journal, not yet in the ledger"})]},t))})}function qo({totals:e}){let t=Ue(
e,n=>n.currency).map(n=>S(n.net,n.name));return o("p",{class:"notice warning",children:["Entries without a date belong to no period and are not counted here: ",
t.join(" and ")," net. “All time” includes them."]})}function Ho({totals:e,by:t,chosen:n}){let r=Ue(e,i=>i.currency).sort((i,a)=>a.donations-i.donations),s=(r.
find(i=>i.name===n)??r[0]).name;return o(y,{children:[o("div",{class:"currencies",role:"group","aria-label":"Currency",children:r.map(({name:i,donations:a,amount:l,
refunded:c,net:u})=>o("button",{type:"button",class:"card","data-currency":i,"aria-pressed":i===s,onClick:()=>oe({currency:i}),children:[o("span",{class:"quiet",
children:[i," net · ",L(a,"donation")]}),o("strong",{children:S(u,i)}),o("span",{class:"quiet",children:[S(l,i)," gross, ",S(c,i)," refunded"]})]},i))}),o(zo,{
currency:s,totals:e.filter(i=>i.currency===s),by:t})]})}function zo({currency:e,totals:t,by:n}){let r=t.filter(c=>c.period),s=Ue(t,c=>c.region).sort((c,u)=>J(ie(
u.net,c.net))),i=Ue(t,c=>c.period?we(c.period):"No date"),a=Un("Total",t),l=c=>[{title:c,cell:u=>o(k,{children:u.name})},{title:"Donations",kind:"number",cell:u=>u.
donations.toLocaleString()},{title:"Gross",kind:"number",cell:u=>S(u.amount,e)},{title:"Refunded",kind:"number",cell:u=>S(u.refunded,e)},{title:"Net",kind:"numb\
er",cell:u=>o("strong",{children:S(u.net,e)})},{title:"Zakat on net",kind:"number",cell:u=>S(u.netZakat,e)}];return o(y,{children:[o("section",{class:"card",children:[
o("header",{children:[o("h2",{children:[e," by ",n]}),o("div",{class:"switch",role:"group","aria-label":"Group by",children:[o("button",{type:"button","aria-pre\
ssed":n==="month",onClick:()=>oe({by:""}),children:"Months"}),o("button",{type:"button","aria-pressed":n==="year",onClick:()=>oe({by:"year"}),children:"Years"})]})]}),
r.length>0&&o(Nn,{title:`Net ${e} by ${n} and region`,currency:e,totals:r,regions:s.map(c=>c.name)}),o(E,{label:`${e} by ${n}`,columns:l(n==="year"?"Year":"Mont\
h"),rows:i,total:a}),o("p",{class:"quiet",children:["The chart shows net amounts. A refund counts in the ",n," in which it was made."]})]}),o("section",{class:"\
card",children:[o("h2",{children:[e," by region"]}),o(E,{label:`${e} by region`,columns:l("Region"),rows:s,total:a})]})]})}var Zo=403,jo=[{name:"",title:"Totals",view:Fn},{name:"donations",title:"Donations",view:gn},{name:"refunds",title:"Refunds",view:En},{name:"pending",title:"Pen\
ding",view:An,onDemand:!0},{name:"import",title:"Import",view:Pn,adminOnly:!0}];function qn(){let e=ue("session"),{view:t,params:n}=jt(),r=e.value?.role==="admi\
n",[s,i]=g(!1),a=Jt(),l=jo.filter(p=>(r||!p.adminOnly)&&(!p.onDemand||s||p.name===t)),{name:c,title:u,view:d}=l.find(p=>p.name===t)??l[0];return D(()=>{document.
title=`${u} · Pando donations`},[u]),o(be.Provider,{value:Xt(),children:[o("header",{class:"top",children:[o("a",{class:"brand",href:"#/",children:[o("img",{src:"\
icon.svg",alt:"",width:"24",height:"24"}),"Pando donations"]}),o("nav",{"aria-label":"Views",children:e.value&&l.map(p=>o("a",{href:U(p.name,an(n)),"aria-curren\
t":p.name===c?"page":void 0,children:p.title},p.name))}),e.value&&o(Qt,{}),e.value?.name&&o("p",{class:"who quiet",children:[o("bdi",{children:e.value.name}),r?
"":" (read only)"," ",o("button",{type:"button",class:"link",onClick:Je,children:"Sign out"})]})]}),o("main",{children:[o("h1",{class:"unseen",children:u}),e.error instanceof
M&&e.error.status===Zo?o(Wo,{reason:e.error.message}):o(O,{load:e,what:"this page",children:()=>o(y,{children:[o(Dn,{hasLinks:c!=="pending",onJournal:i}),o(d,{params:n,
isAdmin:r,flow:a},c)]})})]}),o(qt,{}),o(Zt,{closed:"You need a token to see the donations.",giver:"Your administrator",verb:"Sign in"})]})}function Wo({reason:e}){
return o("div",{class:"notice",role:"alert",children:[o("p",{class:"headline",children:"You may not see the donations"}),o("p",{children:["The service says: ",e,
"."]}),o("button",{type:"button",onClick:Je,children:"Sign in with another token"})]})}Ct(o(qn,{}),document.body);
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

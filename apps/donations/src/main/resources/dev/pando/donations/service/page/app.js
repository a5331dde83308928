var w,dt,In,j,Me,Le,mt,ke,pt,qe,Fe,ft,fe=Symbol.for("pv"),De={},Pe=[],An=/^m(i|n|o|s|text|space)$/,_t=Array.isArray,ht=Pe.slice,J=Object.assign;function Y(e){e&&
e.parentNode&&e.remove()}function xe(e,t,n,r,s){var i={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:fe,__v:s||++dt,__i:-1,__u:0};return!s&&w.vnode&&w.
vnode(i),i}function T(e){return e.children}function Ce(e,t){this.props=e,this.context=t,this.__g=0}function X(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&
n.__e)return n.__e;if(typeof e.type!="function"||e.props.__P)return null}return e.__&&X(e.__,e.__i+1)}function He(e){(8&e.__g||(e.__g|=8,j.push(e),Le++))&&Me==w.
debounceRendering||((Me=w.debounceRendering)||queueMicrotask)(gt)}function gt(){try{for(var e,t,n,r,s,i,a,u=1;j.length;)if(w.__k&&w.__k(),j.length>u&&j.sort(mt),
e=j.shift(),u=j.length,e&&8&e.__g&&(s=e.__P)&&(r=(t=e.__v).__e,i=[],a=[],(n=J({constructor:fe},t)).__v=t.__v+1,w.vnode&&w.vnode(n),ze(s,n,t,e.__n,s.namespaceURI,
32&t.__u?[r]:null,i,r||X(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,wt(i,n,a),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(
function(l){return l&&(n.__e=l.__e)})}finally{(Le=j.length)&&(Me||queueMicrotask)(gt)}}function yt(e,t,n,r,s,i,a,u,l,c,m){var _,h,d,p,S,y,b,f=r.__k||Pe;for(_t(t)||
(t=[t]),l=En(n,t,f,l,y=t.length),_=0;_<y;_++)(d=n.__k[_])!=null&&(h=~d.__i&&f[d.__i]||De,d.__i=_,b=ze(e,d,h,s,i,a,u,l,c,m),p=d.__e,(h.ref!=d.ref||8&h.__u)&&(h.ref&&
Ze(h.ref,null,d,h),d.ref&&m.push(d.ref,d.__c||p,d)),S=S||p,!(4&d.__u)||d.__v&&l&&l==h.__e&&typeof d.type=="function"?typeof d.type=="function"&&b!==void 0?l=b:p&&
(l=p.nextSibling):l=bt(d,l,e,!h.__v),h.__&&(h.__=h.__e=null),d.__u&=-21);return n.__e=S,l}function En(e,t,n,r,s){var i,a,u,l,c,m,_,h,d,p=n.length,S=p,y=0,b=0,f=e.
__k=Array(s);for(i=0;i<s;i++)(a=t[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=f[i]=xe(null,a):_t(a)?a=f[i]=
xe(T,{children:a}):a.constructor===fe&&a.__b?a=f[i]=xe(a.type,a.props,a.key,a.ref,a.__v):f[i]=a,l=i+y,a.__=e,a.__b=e.__b+1,u=null,~(c=a.__i=Nn(a,n,l,S))&&(S--,(u=
n[c])&&(u.__u|=2)),u&&u.__v?(a.__u|=16,c==l-1?y--:c==l+1?y++:c!=l&&(c>l?y--:y++,b=1)):(~c||(s>p?y--:s<p&&y++),typeof a.type!="function"&&(a.__u|=4))):f[i]=null;
if(b){for(m=[],_=[],i=0;i<s;i++)if((a=f[i])&&16&a.__u){for(y=0,h=m.length;y<h;)m[d=y+h>>1]<a.__i?y=d+1:h=d;m[y]=a.__i,_[i]=y+1}for(y=m.length;i--;)_[i]&&(_[i]==
y?y--:f[i].__u|=4)}if(S)for(i=0;i<p;i++)!(u=n[i])||2&u.__u||(u.__e==r&&(r=X(u)),We(u,u));return r}function bt(e,t,n,r){var s,i,a,u,l;if(typeof e.type=="function"){
if(e.props.__P)return t;if(s=e.__k)for(i=0;i<s.length;i++)(a=s[i])&&(a.__=e,t=bt(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=X(e))&&!t.parentNode&&(t=null),u=e.
__e,l=t;l&&l.nodeType==8;)l=l.nextSibling;for(u!=l&&(!r&&n.moveBefore&&u.parentNode?n.moveBefore(u,t):n.insertBefore(u,t||null)),t=u;(t=t&&t.nextSibling)&&t.nodeType==
8&&!t.data.startsWith("$s"););return t}function Nn(e,t,n,r){var s,i=e.key,a=e.type,u=t[n],l=u&&!(2&u.__u);if(u===null&&i==null||l&&i==u.key&&a==u.type)return n;if(r>(l?1:0)){for(s=n-1;s>=0;s--)if((u=
t[s])&&!(2&u.__u)&&i==u.key&&a==u.type)return s;for(s=n+1;s<t.length;s++)if((u=t[s])&&!(2&u.__u)&&i==u.key&&a==u.type)return s}return-1}function ct(e,t,n){n==null&&
(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Se(e,t,n,r,s){var i,a;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof r=="string"&&(e.style.
cssText=r=""),r)for(t in r)n&&t in n||ct(e.style,t);if(n)for(t in n)r&&n[t]===r[t]||ct(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),
(e.__e||(e.__e={}))[t]=n,n&&typeof r=="function"||(a=Fe[t]||(Fe[t]=Un(t)),(e.__a||(e.__a={}))[t]=qe,i=t!=(t=t.replace(pt,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,i):e.removeEventListener(t,a,i));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!=
"width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=
n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Un(e){return function(t){
var n=this.__e;if(n){if(n=n[e],t[ke]==null)t[ke]=qe++;else if(t[ke]<this.__a[e])return;return n(w.event?w.event(t):t)}}}function ze(e,t,n,r,s,i,a,u,l,c){var m,_,
h,d,p,S,y,b,f,k,v,K,me,Te,q,pe,W,G,z=t.type;if(t.constructor!==fe)return null;128&n.__u&&(l=32&n.__u,m=n.__c.__z)&&(t.__u|=l,_=i=[],m.nodeType==8?u=Re(m,i):i.push(
m),u=i[0]||u),(m=w.__b)&&m(t);e:if(typeof z=="function"){h=a.length;try{if(b=t.props,f=(m=z.prototype)&&m.render,k=(m=z.contextType)&&r[m.__c],v=m?k?k.props.value:
m.__:r,(d=n.__c)?(t.__c=d,2&d.__g&&(d.__g|=1)):(f?t.__c=d=new z(b,v):(t.__c=d=new Ce(b,v),d.constructor=z,d.render=Mn),k&&k.sub(d),d.state||(d.state={}),d.__n=r,
d.__g|=8,d.__h=[],d.__k=[]),f&&(d.__s||(d.__s=d.state),z.getDerivedStateFromProps&&(d.__s==d.state&&(d.__s=J({},d.__s)),J(d.__s,z.getDerivedStateFromProps(b,d.__s)))),
p=d.props,S=d.state,d.__v=t,n.__c){if(b!==p&&f&&!z.getDerivedStateFromProps&&d.componentWillReceiveProps&&d.componentWillReceiveProps(b,v),t.__v==n.__v&&!(8&d.__g)||
!(4&d.__g)&&d.shouldComponentUpdate&&d.shouldComponentUpdate(b,d.__s,v)===!1){t.__v!=n.__v&&(d.props=b,d.state=d.__s,d.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(
function(U){U&&(U.__=t)}),Pe.push.apply(d.__h,d.__k),d.__k=[],d.__h.length&&a.push(d),u=X(n);break e}d.componentWillUpdate&&d.componentWillUpdate(b,d.__s,v),f&&
d.componentDidUpdate&&d.__h.push(function(){d.componentDidUpdate(p,S,y)})}else f&&!z.getDerivedStateFromProps&&d.componentWillMount&&d.componentWillMount(),f&&d.
componentDidMount&&d.__h.push(d.componentDidMount);d.context=v,d.props=b,d.__P=e,d.__g&=-5,K=w.__r,me=f?1:25;do d.__g&=-9,K&&K(t),m=d.render(d.props,d.state=d.__s,
d.context);while(8&d.__g&&--me);f&&(Pe.push.apply(d.__h,d.__k),d.__k=[]),d.state=d.__s,d.getChildContext&&(r=J({},r,d.getChildContext())),f&&n.__c&&d.getSnapshotBeforeUpdate&&
(y=d.getSnapshotBeforeUpdate(p,S)),Te=m&&m.type===T&&m.key==null?m.props.children:m,b.__P&&(m=u,s=(e=b.__P).namespaceURI,l=i=null,n.props&&n.props.__P!=e&&(n.__k.
some(function(U){U&&We(U,U)}),n.__k=null),u=n.__k&&X(n,0)),u=yt(e,Te,t,n,r,s,i,a,u,l,c),b.__P&&(t.__e=null,u=m),t.__u&=-161,_&&_.some(Y),d.__h.length&&a.push(d),
1&d.__g&&(d.__g&=-4)}catch(U){if(a.length=h,t.__v=null,l||i)if(U&&U.then){if(t.__u|=128|l,i){for(~(W=i.indexOf(u||void 0))||(W=i.length);(G=i[W-1])&&G.nodeType==
8;)W--;for(;W<i.length;W++)if(G=i[W])if(i[W]=null,q){if(G==pe)break}else{if(G.nodeType!=8)break;G.data.startsWith("$s")&&(pe=Re(q=G))}}if(!q){for(;u&&u.nodeType==
8&&u.nextSibling;)u=u.nextSibling;q=u}(m=Re(q=t.__c.__z||(t.__c.__z=q)))?(t.__e=q,u=m):t.__e=u,u=u&&u.nextSibling}else i&&i.some(Y);else t.__e=n.__e;t.__k||(t.__k=
n.__k||[]),t.__k.some(function(lt){lt&&(lt.__=t)}),U&&U.then||vt(t),(m=n.__c)&&m.__v!=t&&((t.__c=m).__v=t),w.__e(U,t,n)}}else u=t.__e=$n(n.__e,t,n,r,s,i,a,l,c,e);
return(m=w.diffed)&&m(t),u}function Re(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$\
s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function vt(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(vt))}function wt(e,t,n){for(var r=0;r<
n.length;)Ze(n[r++],n[r++],n[r++]);w.__c&&w.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(i){i.call(s)})}catch(i){w.__e(i,s.__v)}})}function $n(e,t,n,r,s,i,a,u,l,c){
var m,_,h,d,p,S,y,b,f=n.props||De,k=t.props,v=t.type;if(v=="svg"?s="http://www.w3.org/2000/svg":v=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://w\
ww.w3.org/1999/xhtml"),i){for(m=0;m<i.length;m++)if((p=i[m])&&(v?p.localName==v:p.nodeType==3)){e=p,i[m]=null;break}}if(!e){if(b=c.ownerDocument||document,!v)return b.
createTextNode(k);e=b.createElementNS(s,v,k.is?k:c),u&&(w.__m&&w.__m(t,i),u=!1),i=null}if(v){if(c=v=="template"&&e.content||e,i=v=="textarea"&&k.defaultValue!=null?
null:i&&ht.call(c.childNodes),!u&&i)for(f={},m=0;m<e.attributes.length;m++)f[(p=e.attributes[m]).name]=p.value;for(m in f)p=f[m],m=="dangerouslySetInnerHTML"?h=
p:m=="children"||m in k||m=="value"&&"defaultValue"in k||m=="checked"&&"defaultChecked"in k||Se(e,m,null,p,s);for(m in k)p=k[m],m=="children"?d=p:m=="dangerousl\
ySetInnerHTML"?_=p:m=="value"?S=p:m=="checked"?y=p:u&&typeof p!="function"||f[m]===p||Se(e,m,p,f[m],s);_?(u||h&&(_.__html==h.__html||_.__html==e.innerHTML)||(e.
innerHTML=_.__html),t.__k=[]):(h&&(e.textContent=""),(v=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&An.test(v))&&(s="http://www.w3.org/1999/xhtml"),
yt(c,d,t,n,r,s,i,a,i?i[0]:n.__k&&X(n,0),u,l),i&&i.some(Y)),u&&v!="textarea"||(m="value",v=="progress"&&S==null?e.removeAttribute(m):S==null||S===e[m]&&(v!="prog\
ress"||S)||Se(e,m,S,f[m],s),m="checked",y!=null&&y!=e[m]&&Se(e,m,y,f[m],s))}else f===k||u&&e.data==k||(e.data=k);return e}function Ze(e,t,n,r){try{typeof e=="fu\
nction"?t?t.__x=e(t)||1:r&&(r=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){w.__e(s,n)}}function We(e,t,n){var r,
s,i,a;if(w.unmount&&w.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||Ze(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(u){
w.__e(u,t)}r.__P=r.__n=null}if(r=e.__k)for(a=0;a<r.length;a++)r[a]&&We(r[a],t,typeof e.type!="function"||n&&!e.props.__P);n||((r=e.__c)&&(r=r.__z)&&(s=Re(r,i=[]))&&
(r==e.__e&&i.some(Y),Y(s),Y(r)),Y(e.__e)),e.__e=e.__c=e.__=null}function Mn(e,t,n){return this.constructor(e,n)}function Tt(e,t){var n,r,s,i;w.__&&w.__(e,t),t.nodeType==
9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=xe(T,{children:[e]}),s=[],i=[],ze(t,t.__k,r||De,De,t.namespaceURI,r?null:t.firstChild?ht.call(t.childNodes):
null,s,r?r.__e:t.firstChild,n,i),wt(s,t.__k,i),t.__k.props.children=null}function St(e){function t(n){var r,s;return this.getChildContext||(r=new Set,(s={})[t.__c]=this,this.getChildContext=function(){return s},this.shouldComponentUpdate=
function(i){this.props.value!=i.value&&r.forEach(function(a){a.__g|=4,He(a)})},this.sub=function(i){r.add(i);var a=i.componentWillUnmount;i.componentWillUnmount=
function(){r.delete(i),a&&a.call(i)}}),n.children}return t.__c="__cC"+ft++,t.__=e,t.Provider=(t.Consumer=function(n,r){return n.children(r)}).contextType=t,t}w={__e:function(e,t,n,r){for(var s,i,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(i=s.constructor)&&i.getDerivedStateFromError)&&s.setState(
i.getDerivedStateFromError(e)),s.componentDidCatch&&(s.componentDidCatch(e,r||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(u){e=u}}throw Le=0,e}},dt=0,In=function(e){
return e!=null&&e.constructor===fe},Ce.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=J({},this.state)),typeof e=="function"&&(e=
e(J({},n),this.props)),e&&(J(n,e),this.__v&&(t&&this.__k.push(t),He(this)))},Ce.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),He(
this))},Ce.prototype.render=T,j=[],Le=0,mt=function(e,t){return e.__v.__b-t.__v.__b},ke=Symbol(),pt=/(PointerCapture)$|Capture$/i,qe=0,Fe={},ft=0;var Ot,P,kt,je=Object.is,Oe=0,It=[],Ie=[],D=w,xt=D.__r,Ct=D.diffed,Rt=D.__c,Lt=D.unmount;function se(e){var t=Ot++;D.__h&&D.__h(P,t,Oe||e),Oe=0;var n=P.__H||(P.
__H={__:[],__h:[]});return n.__[t]||(n.__[t]={})}function g(e){return Oe=1,Fn(Nt,e)}function Fn(e,t,n){var r,s=se(2);return s.t=e,s.__c||(s.__=[n?n(t):Nt(void 0,
t),function(i){var a=(s.__N||s.__)[0],u=s.t(a,i);je(a,u)||(s.__N=[u,s.__[1]],s.__c.setState({}))}],s.__c=P,P.__f||(P.__f=!0,P.shouldComponentUpdate=(r=P.shouldComponentUpdate,
function(i,a,u){var l=this.__H;if(!l)return!0;var c=!1,m=this.props!=i;if(l.__.some(function(h){h.__N&&(c=!0,je(h.__[0],h.__N[0])||(m=!0))}),r){var _=r.call(this,
i,a,u);return c?_||m:_}return!c||m}))),s.__}function I(e,t){var n=se(3);!D.__s&&Be(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,P.__H.__h.push(n))}function V(e,t){var n=se(
4);!D.__s&&Be(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,P.__h.push(n))}function M(e){return Oe=5,Hn(function(){return{current:e}},[])}function Hn(e,t){var n=se(7);return Be(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Ae(e){var t=P.context[e.__c],n=se(9);return n.c=e,t?(n.__==null&&(n.__=!0,t.sub(P)),t.props.value):e.__}function At(){for(var e=se(11),t=P.__v;!e.__;){var n=t.__c||t,r=n.__m||!t.__&&(n.__m=["P0",0]);r&&(e.__=r[0]+"-"+r[1]++),t=t.__}return e.__}function Et(e){for(var t,
n=[],r=function(){try{_e(t)}catch(s){e?D.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=Ie.shift();)r();Ie=n}function qn(){var e;do for(Et(
1);e=It.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(_e),t.__h.some(Ve),t.__h=[]}catch(n){t.__h=[],D.__e(n,e.__v)}}while(Ie.length)}D.__k=Et,D.__r=function(e){
xt&&xt(e);var t=e.__c,n=t.__H;n&&(P==t?t.__h=[]:(n.__h.some(_e),n.__h.some(Ve)),n.__h=[],n.__.some(function(r){r.__N&&(r.__=r.__N),r.u=r.__N=void 0})),P=t,Ot=0},
D.diffed=function(e){Ct&&Ct(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&Pt(It.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),P=null},D.__c=function(e,t){
t.some(function(n){try{n.__h.some(_e),n.__h=n.__h.filter(function(r){return!r.__||Ve(r)})}catch(r){n.__h=[function(){throw r}]}}),Rt&&Rt(e,t)},D.unmount=function(e){
Lt&&Lt(e);var t,n,r=e.__c;r&&r.__H&&(r.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,
Pt(Ie.push(s))}else _e(s)}catch(i){t=i}}),r.__H=void 0,t&&D.__e(t,r.__v))};var Dt=typeof requestAnimationFrame=="function";function zn(e){var t=function(){clearTimeout(
n),Dt&&cancelAnimationFrame(r),setTimeout(e)},n=setTimeout(t,35),r=Dt&&requestAnimationFrame(t)}function Pt(e){e!=1&&kt==D.requestAnimationFrame||((kt=D.requestAnimationFrame)||
zn)(qn)}function _e(e){var t=e.__c;typeof t=="function"&&(e.__c=void 0,t())}function Ve(e){e.__c=e.__()}function Be(e,t){return!e||e.length!=t.length||t.some(function(n,r){
return!je(n,e[r])})}function Nt(e,t){return typeof t=="function"?t(e):t}var Zn=Symbol.for("pv"),Wn=0;function o(e,t,n,r,s,i){t||(t={});var a,u,l=t;if("ref"in l&&typeof e!="function")for(u in l={},t)u=="ref"?a=t[u]:l[u]=t[u];var c={type:e,props:l,key:n,ref:a,__k:null,
__:null,__b:0,__e:null,__c:null,constructor:Zn,__v:--Wn,__i:-1,__u:0};return(s||i)&&(c.__source=s,c.__self=i),w.vnode&&w.vnode(c),c}var jn=1e4,Ut=()=>{};function ie(e){Ut(e)}function $t(){let[e,t]=g("");return Ut=t,I(()=>{let n=setTimeout(()=>t(""),jn);return()=>clearTimeout(n)},[e]),o("div",
{role:"status",class:"said",children:e&&o("p",{children:e})})}var Ee="pando.token";var E=class e extends Error{constructor(n,r,s){super(r);this.status=n;this.field=s}status;field;static of(n,r){let s=`the server answered ${n}`;try{let{error:i,
detail:a,field:u}=JSON.parse(r);return new e(n,i??a??s,u)}catch{return new e(n,r===""||r.startsWith("<")?s:r)}}},Mt=()=>Promise.reject(new Error("nobody can be \
asked for a token")),Qe;function Ft(e){Mt=e}function Ke(){sessionStorage.removeItem(Ee),location.reload()}async function Ge(e){for(;;){let t=sessionStorage.getItem(
Ee);try{return await e(t?`Bearer ${t}`:void 0)}catch(n){if(!(n instanceof E&&n.status===401))throw n}t===sessionStorage.getItem(Ee)&&(Qe??=Mt(t!==null).finally(
()=>Qe=void 0),sessionStorage.setItem(Ee,await Qe))}}function ee(e,t,n,r=15e3){return Ge(async s=>{let i=new Headers(t.headers);s&&i.set("Authorization",s);let a=new AbortController,
u=t.signal?AbortSignal.any([t.signal,a.signal]):a.signal,l=setTimeout(()=>a.abort(new Error("the server does not answer")),r);try{let c=await fetch(e,{...t,headers:i,
signal:u,cache:"no-store"});if(!c.ok)throw E.of(c.status,await c.text());return await n(c)}catch(c){throw c instanceof TypeError?new Error("the server cannot be\
 reached"):c}finally{clearTimeout(l)}})}function he(e){return ee(e,{},t=>t.json())}function Ht({closed:e,giver:t,verb:n}){let[r,s]=g(),i=M(null);return V(()=>Ft(u=>new Promise(l=>s({refused:u,answer:l}))),[]),I(()=>{r&&i.current.showModal()},[
r]),r?o("dialog",{ref:i,class:"login","aria-labelledby":"login-title",onClose:()=>i.current?.showModal(),children:o("form",{method:"dialog",onSubmit:u=>{u.preventDefault();
let l=new FormData(u.currentTarget).get("token");s(void 0),r.answer(l.trim())},children:[o("h2",{id:"login-title",children:"Sign in"}),o("p",{id:"login-problem",
children:[r.refused?"That token was refused.":e," ",t," can give you one."]}),o("label",{children:["Token",o("input",{name:"token",type:"password",required:!0,autocomplete:"\
off",pattern:"\\s*[!-~]+\\s*",title:"Letters, digits and signs without spaces","aria-describedby":"login-problem"})]}),o("p",{class:"quiet",children:"The browse\
r forgets it when you close this tab."}),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:n})})]})}):null}var Vn=new Map;function Ye(){let[e="",t]=location.hash.replace(/^#\/?/,"").split("?");return Vn.set(e,location.hash),{view:e,params:new URLSearchParams(t)}}function qt(){
let[e,t]=g(Ye);return I(()=>{let n=()=>t(Ye());return addEventListener("hashchange",n),()=>removeEventListener("hashchange",n)},[]),e}function Z(e,t={}){let n=new URLSearchParams(t).toString();return`#/${e}${n&&`?${n}`}`}function te(e){let{view:t,params:n}=Ye();for(let[r,s]of Object.entries(e))
s?n.set(r,s):n.delete(r);history.replaceState(null,"",Z(t,Object.fromEntries(n))),dispatchEvent(new HashChangeEvent("hashchange"))}function R(e,t){return`${e.toLocaleString()} ${t}${e===1?"":"s"}`}function Je(e){return e.charAt(0).toUpperCase()+e.slice(1)}function O(e){return Je(e)+(/[.?!]$/.
test(e)?"":".")}function A(e,t){let n=Object.entries(t).flatMap(([r,s])=>[s??[]].flat().map(i=>`${r}=${encodeURIComponent(i)}`));return n.length===0?e:`${e}${e.
includes("?")?"&":"?"}${n.join("&")}`}var Bn="import",zt={first:100,max:1e3},Qn=10,Kn=404,Gn=413;function Zt(){let[e,t]=g(),n=M(void 0),r=async(s,i,a)=>{n.current?.abort();let{signal:u}=n.current=new AbortController,
l=c=>u.aborted||t(m=>({...m,...c}));t({file:s,options:i,dryRun:a,uploaded:0,ended:!1});try{let c=A("imports",{source:Bn,...i,name:s.name,"dry-run":String(a)}),m=await Yn(
c,s,u,_=>l({uploaded:_}));await Jn(m,u,_=>l({status:_,ended:Wt(_)}))}catch(c){l({error:c,ended:!0})}};return{run:e,check:(s,i)=>{r(s,i,!0)},record:(s,i)=>{r(s,i,
!1)},reset:()=>{n.current?.abort(),t(void 0)}}}function Wt({state:e}){return e==="done"||e==="failed"}function Yn(e,t,n,r){return Ge(i=>new Promise((a,u)=>{let l=new XMLHttpRequest;
l.open("POST",e),l.setRequestHeader("Content-Type","application/octet-stream"),i&&l.setRequestHeader("Authorization",i),l.upload.onprogress=c=>r(c.loaded/(c.total||
1)),l.onload=()=>{l.status===Gn?u(new Error("the file is too large for this service; split it into several")):l.status>=300?u(E.of(l.status,l.responseText)):a(l.
responseText)},l.onerror=l.onabort=()=>u(new Error("the upload broke off. If you have changed or moved the file, choose it again")),n.addEventListener("abort",()=>l.
abort()),l.send(t)})).then(JSON.parse)}async function Jn(e,t,n){let r=e,s=0;n(r);for(let i=zt.first;!Wt(r)&&!t.aborted;i=Math.min(2*i,zt.max)){await new Promise(
a=>setTimeout(a,i));try{r=await he(`imports/${encodeURIComponent(e.id)}`),s=0,n(r)}catch(a){if(a instanceof E&&a.status===Kn)throw new Error("the server that ha\
d the file has stopped");if(++s===Qn)throw a}}}var Xn="50";function jt(e,t,n){let[r,s]=g({}),[i,a]=g(0);I(()=>{let l=!0;return n().then(c=>l&&s({key:e,value:c}),c=>l&&s({key:e,error:c})),()=>{l=!1}},[e,t,i]);
let u=()=>{r.error&&s({}),a(l=>l+1)};return{...r.key===e&&r,reload:u}}function B(e){return jt(e,0,()=>he(e))}function ae(e,t,n){let[r,s]=g({path:e,pages:1}),i=r.
path===e?r.pages:1;return jt(e,`${i} ${n}`,async()=>{let a=[],u;for(let l=0;l===0||l<i&&u;l++){let c=await he(A(e,{limit:Xn,after:u}));a.push(...c[t]),u=c.next}
return{rows:a,more:u?()=>s({path:e,pages:i+1}):void 0}})}function $({load:e,what:t,children:n}){return e.error?o("div",{class:"notice",role:"alert",children:[o(
"p",{class:"headline",children:["Could not load ",t]}),o("p",{children:O(e.error.message)}),o("button",{type:"button",onClick:e.reload,children:"Try again"})]}):
e.value===void 0?o("p",{class:"card empty loading",role:"status",children:["Loading ",t,"…"]}):o(T,{children:n(e.value)})}var Vt="pando.zone",Xe=864e5,et=Intl.DateTimeFormat().resolvedOptions().timeZone,tt=[...new Set(["UTC",et,...Intl.supportedValuesOf("timeZone")])],ge=St({zone:"\
UTC",setZone:e=>{}}),L=()=>Ae(ge).zone;function Bt(){let[e,t]=g(()=>tt.find(r=>r===localStorage.getItem(Vt))??"UTC");return{zone:e,setZone:r=>{localStorage.setItem(
Vt,r),t(r)}}}function Qt(e){return e!==null&&/^[1-9]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(Date.parse(e))}function F(e,t){let n=new Intl.DateTimeFormat("en",{
timeZone:t,year:"numeric",month:"2-digit",day:"2-digit"}).formatToParts(e);return["year","month","day"].map(r=>n.find(s=>s.type===r).value).join("-")}function ue(e,t,n){
return new Date(Date.UTC(e,t-1,n)).toISOString().slice(0,10)}function Kt(e){return F(Date.parse(e)+Xe,"UTC")}function ye(e,t){let n=Date.parse(e)-Xe,r=Date.parse(
e)+Xe;for(;r-n>1;){let s=Math.floor((n+r)/2);F(s,t)<e?n=s:r=s}return new Date(r)}var Gt="gregory";function H(e,t){if(!e)return"No date";let n=new Date(e).toLocaleTimeString(
"en-GB",{timeZone:t})==="00:00:00";return new Date(e).toLocaleString(void 0,{timeZone:t,calendar:Gt,dateStyle:"medium",timeStyle:n?void 0:"short"})}function be(e,t="\
long"){return e.includes("-")?new Date(e).toLocaleDateString(void 0,{timeZone:"UTC",calendar:Gt,year:"numeric",month:t}):e}function Yt(e,t){let[n,r]=e.split("-").
map(Number),s=[e];for(let i=1;s.at(-1)<t;i++)s.push(r?ue(n,r+i,1).slice(0,7):String(n+i));return s}var ve="custom";function Xt(e){let[t,n]=F(Date.now(),e).split("-").map(Number),r=(i,a)=>({title:i,from:ue(t,a,1),to:ue(t,a+1,0)}),s=(i,a)=>({title:i,from:ue(a,1,
1),to:ue(a,12,31)});return{"":{title:"All time"},"this-month":r("This month",n),"last-month":r("Last month",n-1),"this-year":s("This year",t),"last-year":s("Las\
t year",t-1)}}function en(e){return Object.fromEntries([...e].filter(([t])=>["period","from","to"].includes(t)))}function tn(e,t){if(e.get("period")!==ve)return Xt(
t)[e.get("period")??""]??{};let[n,r]=[e.get("from"),e.get("to")].map(s=>Qt(s)?s:void 0);return{from:n,to:r}}function le(e){let t=L(),{from:n,to:r}=tn(e,t);return{
from:n&&ye(n,t).toISOString(),until:r&&ye(Kt(r),t).toISOString()}}function ce({params:e,search:t,children:n}){let r=L(),s=e.get("period")??"",{from:i,to:a}=tn(e,
r),u=l=>te({period:l,from:l===ve?i:"",to:l===ve?a:""});return o("div",{class:"filters",children:[t,o("label",{children:["Period",o("select",{name:"period",value:s,
onChange:l=>u(l.currentTarget.value),children:[Object.entries(Xt(r)).map(([l,{title:c}])=>o("option",{value:l,children:c})),o("option",{value:ve,children:"Other\
 dates…"})]})]}),o(nt,{}),s===ve&&o(T,{children:[o(Jt,{title:"First day",name:"from",params:e}),o(Jt,{title:"Last day",name:"to",params:e})]}),n,i&&a&&a<i&&o(
"p",{class:"problem",role:"alert",children:"The last day is before the first day."})]})}function nt(){let{zone:e,setZone:t}=Ae(ge);return o("label",{children:["\
Time zone",o("select",{name:"zone",value:e,onChange:n=>t(n.currentTarget.value),children:tt.map(n=>o("option",{value:n,children:[n.replaceAll("_"," "),n===et&&n!==
"UTC"?" (yours)":""]}))})]})}function Jt({title:e,name:t,params:n}){return o("label",{children:[e,o("input",{type:"date",name:t,max:"9998-12-31",value:n.get(t)??
"",onChange:r=>te({[t]:r.currentTarget.value})})]})}function nn(e){let[t,n]=g(e);return I(()=>{let r=setTimeout(()=>n(e),150);return()=>clearTimeout(r)},[e]),t}function on(){let e=M(null),[t,n]=g({width:0,height:0});return V(()=>{let r=e.current,s=()=>n({width:r.clientWidth,height:r.clientHeight}),i=new ResizeObserver(
s);return i.observe(r),s(),()=>i.disconnect()},[]),{ref:e,...t}}function ne(e){return e.split(".")[1]?.length??0}function rn(e,t){return BigInt(e.replace(".","")+"0".repeat(t-ne(e)))}function rt(e,t){let n=(e<0n?-e:e).toString().
padStart(t+1,"0"),r=n.length-t;return`${e<0n?"-":""}${n.slice(0,r)}${t>0?".":""}${n.slice(r)}`}function we(e){let t=e.reduce((n,r)=>Math.max(n,ne(r)),0);return rt(
e.reduce((n,r)=>n+rn(r,t),0n),t)}function st(e){return rt(-rn(e,ne(e)),ne(e))}function oe(e,t){return we([e,st(t)])}function Q(e){return Math.sign(Number(e))}var ot=new Map;
function x(e,t){let n=ne(e),r=t+n;return ot.has(r)||ot.set(r,new Intl.NumberFormat(void 0,{style:"currency",currency:t,minimumFractionDigits:n,maximumFractionDigits:n})),
ot.get(r).format(e)}function it(e){return .5.toLocaleString().includes(",")?e.replace(".",","):e}function sn(e,t){let n=e.trim().replace(/[٠-٩۰-۹]/g,i=>String(
i.charCodeAt(0)%16)),[,r,s=""]=/^(\d+)(?:[.,٫](\d*))?$/.exec(n)??[];if(!(r===void 0||s.length>t))return rt(BigInt(r+s.padEnd(t,"0")),t)}function de({title:e,verb:t,danger:n,disabled:r,problem:s,onSubmit:i,onClose:a,children:u}){let l=M(null),c=At(),m=M(!1),[_,h]=g(!1);return V(()=>l.current.showModal(),
[]),o("dialog",{ref:l,"aria-labelledby":c,onClose:a,onCancel:p=>_&&p.preventDefault(),children:o("form",{method:"dialog",onSubmit:async p=>{if(p.preventDefault(),
!(m.current||!l.current?.open)){h(m.current=!0);try{await i(new FormData(p.currentTarget))&&l.current?.close()}finally{h(m.current=!1)}}},children:[o("h2",{id:c,
children:e}),u,s&&o("p",{class:"notice",role:"alert",children:s}),o("div",{class:"buttons",children:[o("button",{type:"button",disabled:_,onClick:()=>l.current.
close(),children:"Cancel"}),o("button",{type:"submit",class:n?"danger":"primary",disabled:r,"aria-disabled":_,children:_?"Working…":t})]})]})})}function N({label:e,columns:t,rows:n,keyOf:r,total:s,more:i}){let a=u=>t.map(({title:l,cell:c,kind:m},_)=>_===0?o("th",{scope:"row",children:c(u)}):o("td",{class:m,
"data-title":l,children:c(u)}));return o("div",{class:"wide",children:[o("table",{"aria-label":e,children:[o("thead",{children:o("tr",{children:t.map(({title:u,
kind:l})=>o("th",{scope:"col",class:l,children:o("span",{class:l==="action"?"unseen":void 0,children:u})}))})}),o("tbody",{children:n.map((u,l)=>o("tr",{children:a(
u)},r?.(u)??l))}),s&&o("tfoot",{children:o("tr",{children:a(s)})})]}),i&&o("button",{type:"button",class:"more",onClick:i,children:"Show more"})]})}function C({
children:e}){return o("bdi",{class:"name",title:e,children:e})}function Ne({of:e}){return o("div",{children:Object.entries(e.sums).map(([t,n])=>o("span",{class:"\
sum",children:x(n,t)}))})}var eo=12*36e5,an="It is not known whether this refund was recorded. Send it again: it cannot be recorded twice.",Ue=e=>`pando.refund.${e.id}`;function un(e){return JSON.
parse(sessionStorage.getItem(Ue(e))??"null")??void 0}function to(){return Array.from(crypto.getRandomValues(new Uint32Array(4)),e=>e.toString(16).padStart(8,"0")).
join("")}function ln(e){return e instanceof E&&[400,404,422].includes(e.status)}function cn({donation:e,onClose:t}){let n=L(),{currency:r}=e,s=oe(e.amount,e.refunded),
i=F(Date.now(),n),[a,u]=g(()=>un(e)),[l,c]=g(it(a?.body.amount??s)),[m,_]=g(a&&an),h=sn(l,ne(s)),d=h!==void 0&&Q(h)>0&&Q(oe(s,h))>=0,p=b=>{let f=b.get("date"),k=ye(
f,n).getTime()+eo,v=f===i?void 0:new Date(Math.max(k,e.time?Date.parse(e.time)+1:k)).toISOString();return{key:to(),body:{donation:e.id,amount:h,currency:r,reason:b.
get("reason").trim(),time:v}}},S=async b=>{let f=a??p(b);sessionStorage.setItem(Ue(e),JSON.stringify(f));let k={"Content-Type":"application/json","Idempotency-K\
ey":f.key};try{return await ee("adjustments",{method:"POST",headers:k,body:JSON.stringify(f.body)},v=>v.json()),sessionStorage.removeItem(Ue(e)),ie(`Recorded a \
refund of ${x(f.body.amount,r)}.`),!0}catch(v){return ln(v)&&sessionStorage.removeItem(Ue(e)),u(un(e)),_(`${O(v.message)} ${ln(v)?"Nothing was recorded.":an}`),
!1}},y=a?"Send again":d?`Refund ${x(h,r)}`:"Refund";return o(de,{title:"Record a refund",verb:y,danger:!0,disabled:!a&&!d,problem:m,onSubmit:S,onClose:t,children:[
o("div",{children:[o("strong",{children:o(C,{children:e.donor})}),o("p",{class:"quiet",children:[x(e.amount,r)," · ",H(e.time,n)]})]}),o("fieldset",{disabled:a!==
void 0,children:[o("label",{children:["Amount in ",r,o("input",{name:"amount",inputMode:"decimal",autocomplete:"off",value:l,"aria-invalid":!d,onInput:b=>c(b.currentTarget.
value)}),o("small",{class:d||a?void 0:"problem",children:["At most ",it(s),", without thousands separators."]})]}),o("label",{children:["Date",o("input",{name:"\
date",type:"date",required:!0,min:e.time&&[F(Date.parse(e.time),n),i].sort()[0],max:i,defaultValue:a?.body.time?F(Date.parse(a.body.time),n):i})]}),o("label",{children:[
"Reason",o("input",{name:"reason",required:!0,pattern:".*\\S.*",maxLength:1e3,autocomplete:"off",dir:"auto",defaultValue:a?.body.reason}),o("small",{children:"L\
eave out the donor's name: erasing a donor does not change this text."})]})]}),o("p",{class:"quiet",children:"This changes the books only. It sends no money."})]})}function dn({params:e,isAdmin:t}){let n=L(),[r,s]=g(""),i=nn(r.trim()),a=le(e),u=ae(A("donations",{donor:i,...a}),"donations"),[l,c]=g(),_=[{title:"Donor",cell:p=>o(
C,{children:p.donor})},{title:"Date",kind:"time",cell:p=>H(p.time,n)},{title:"Region",cell:p=>o(C,{children:p.region})},{title:"Amount",kind:"number",cell:p=>o(
"strong",{children:x(p.amount,p.currency)})},{title:"Refunded",kind:"number",cell:p=>Q(p.refunded)>0&&x(p.refunded,p.currency)},...t?[{title:"Action",kind:"acti\
on",cell:p=>Q(oe(p.amount,p.refunded))>0&&o("button",{type:"button","aria-label":`Refund ${x(p.amount,p.currency)} from ${p.donor}`,onClick:()=>c(p),children:"R\
efund…"})}]:[]];return o(T,{children:[o(ce,{params:e,search:o("label",{class:"search",children:["Search by donor",o("input",{type:"search",dir:"auto",placeholder:"\
Part of a name",maxLength:200,value:r,onInput:p=>s(p.currentTarget.value)})]})}),o($,{load:u,what:"the donations",children:({rows:p,more:S})=>p.length===0&&!S?o(
"p",{class:"card empty",role:"status",children:[i?"No donor has such a name":"There are no donations",a.from||a.until?" in this period.":"."]}):o("section",{class:"\
card",children:[o("p",{class:"quiet",role:"status",children:S?`The newest ${R(p.length,"donation")}`:`${R(p.length,"donation")}, newest first`}),o(N,{label:"Don\
ations",columns:_,rows:p,keyOf:y=>y.id,more:S})]})}),l&&o(cn,{donation:l,onClose:()=>{c(void 0),u.reload()}})]})}var no=30*6e4,oo={recording:"Running or interrupted",done:"Imported",undoing:"Undo not finished",undone:"Undone"};function fn({version:e,onUndone:t}){let n=L(),
r=ae("imports","imports",e),[s,i]=g(),a=({author:c,time:m})=>o("small",{class:"quiet",children:[H(m,n)," by ",o("bdi",{children:c})]}),u=[{title:"File",cell:c=>o(
T,{children:[o(C,{children:c.files.join(", ")}),a(c)]})},{title:"State",cell:c=>o("div",{children:[o("p",{class:c.state.endsWith("ing")?"warn":void 0,children:oo[c.
state]}),c.undo&&a(c.undo)]})},{title:"Donations",kind:"number",cell:c=>o(mn,{tally:c.donations,noun:"donation",isUndone:c.state==="undone"})},{title:"Refunds",
kind:"number",cell:c=>c.refunds.rows>0&&o(mn,{tally:c.refunds,noun:"refund",isUndone:c.state==="undone"})},{title:"Action",kind:"action",cell:c=>c.state!=="undo\
ne"&&o("button",{type:"button","aria-label":`Undo the import of ${c.files.join(", ")}`,onClick:()=>i(c),children:"Undo…"})}];return o("section",{class:"card h\
istory",children:[o("h2",{children:"Past imports"}),o($,{load:r,what:"the past imports",children:({rows:c,more:m})=>c.length===0?o("p",{class:"quiet",children:"\
No file has been imported yet."}):o(N,{label:"Past imports",columns:u,rows:c,keyOf:_=>_.number,more:m})}),s&&o(ro,{past:s,onUndone:t,onClose:()=>{i(void 0),r.reload()}})]})}
function mn({tally:e,noun:t,isUndone:n}){return o("div",{class:n?"undone":void 0,children:[o(Ne,{of:e}),o("small",{class:"quiet",children:R(e.rows,t)})]})}function pn({
rows:e,sums:t},n){let r=Object.entries(t).map(([s,i])=>x(i,s));return R(e,n)+(r.length>0?` of ${r.join(" and ")}`:"")}function ro({past:e,onUndone:t,onClose:n}){
let[r,s]=g(),[i,a]=g(!1);return o(de,{title:"Undo this import?",verb:"Undo the import",danger:!0,problem:r,onSubmit:async l=>{s(void 0);try{let c=A(`imports/${e.
number}/undo`,{"with-refunds":l.has("with-refunds")?"true":void 0}),{undo:m}=await ee(c,{method:"POST"},p=>p.json(),no),{donations:_,refunds:h,kept:d}=m;return ie(
`Removed ${R(_.rows,"donation")} and ${R(h.rows,"refund")}.${d>0?` Kept ${d.toLocaleString()} that another import has too.`:""}`),t(),!0}catch(c){return c instanceof
E&&c.field==="with-refunds"?a(!0):s(`${O(c.message)} The undo may be incomplete. It is safe to try again.`),!1}},onClose:n,children:[o("strong",{children:o(C,{children:e.
files.join(", ")})}),o("p",{children:"This removes from the books:"}),o("ul",{class:"removed",children:[o("li",{children:pn(e.donations,"donation")}),e.refunds.
rows>0&&o("li",{children:pn(e.refunds,"refund")})]}),o("p",{class:"quiet",children:"A donation stays if another imported file has it too. The list keeps a recor\
d of the undo, and you can import the file again."}),i&&o("div",{class:"notice warning",role:"alert",children:[o("p",{children:"Some of these donations were ref\
unded after the import. Nothing was removed yet."}),o("label",{class:"choice",children:[o("input",{type:"checkbox",name:"with-refunds",required:!0}),"Remove tho\
se refunds too"]})]})]})}var so=/(^|[^a-z])(UTC|GMT)([^a-z]|$)/i;function _n({previews:e,options:t,onChange:n}){let r=L(),{overlap:s,...i}=t,a=!t.zone&&e.every(({layout:m})=>!m),u=e.filter(
({first:m})=>m.length>0&&m.every(_=>!_.time)),l=[...new Set(u.flatMap(({ignored:m})=>m))];if(l.length>0)return o("form",{class:"notice warning dates",onSubmit:_=>{
_.preventDefault();let h=new FormData(_.currentTarget).get("column"),d=a&&r!=="UTC"&&!so.test(h);n({...i,"time-column":[h],...d&&{zone:[r]}})},children:[o("labe\
l",{for:"date-column",children:"These donations have no date, so they would count in no month. Does a column have it?"}),o("select",{id:"date-column",name:"colu\
mn",required:!0,children:[o("option",{value:"",children:"Choose a column…"}),l.map(_=>o("option",{value:_,children:_}))]}),a&&o(nt,{}),o("button",{type:"submi\
t",children:"Read the dates"})]});let c=e.some(({first:m})=>m.length>0&&m.every(_=>_.time?.endsWith("T00:00:00Z")));return!a||r==="UTC"||!c?null:o("div",{class:"\
notice warning dates",children:[o("p",{children:["These dates are read as midnight in UTC, which may be another day in ",r,"."]}),o("button",{type:"button",onClick:()=>n(
{...i,zone:[r]}),children:["Read them in ",r]})]})}function hn({options:e,onApply:t,onClose:n}){let r=B("import-options"),s=async i=>{let a=[...i].map(([u,l])=>[u,l.split(`
`).filter(c=>c.trim()!=="")]);return t(Object.fromEntries(a.filter(([,u])=>u.length>0))),!0};return o(de,{title:"Reading options",verb:"Check the file again",disabled:!r.
value,onSubmit:s,onClose:n,children:[o("p",{class:"quiet",children:"Leave a field empty, and Pando finds it out or asks."}),o($,{load:r,what:"the options",children:i=>o(
"div",{class:"options",children:i.options.map(a=>o("label",{children:[Je(a.name.replaceAll("-"," ")),o(io,{option:a,values:e[a.name]??[]}),o("small",{children:[
a.description," ",a.repeatable&&"One on each line."]})]}))})})]})}function io({option:{name:e,choices:t,repeatable:n},values:r}){return n?o("textarea",{name:e,rows:Math.
max(1,r.length),dir:"auto",defaultValue:r.join(`
`)}):t.length===0?o("input",{name:e,dir:"auto",autocomplete:"off",defaultValue:r[0]}):o("select",{name:e,children:[...new Set(["",...t,...r])].map(s=>o("option",
{selected:s===r[0],children:s}))})}function gn({previews:e,isTentative:t}){let n=L(),r=[{title:"Donor",cell:s=>o(C,{children:s.donor})},{title:`Date (${n})`,kind:"time",cell:s=>H(s.time,n)},{title:"\
Region",cell:s=>o(C,{children:s.region})},{title:"Kind",cell:s=>s.kind==="refund"?"Refund":"Donation"},{title:"Amount",kind:"number",cell:s=>o("strong",{children:x(
s.kind==="refund"?st(s.amount):s.amount,s.currency)})}];return o(T,{children:e.map(({file:s,layout:i,first:a,ignored:u,notes:l})=>o("div",{class:"preview",children:[
o("h3",{children:["The first rows of ",o("bdi",{children:s}),t&&", with the suggested answers"]}),i&&o("p",{class:"quiet",children:["Recognised layout: ",i]}),l.
map(c=>o("p",{class:"notice info",children:O(c)})),a.length>0?o(N,{label:`First rows of ${s}`,columns:r,rows:a}):o("p",{children:"No row is a donation or a refu\
nd."}),u.length>0&&o("p",{class:"quiet",children:["Columns that are not imported:"," ",u.map((c,m)=>o(T,{children:[m>0&&", ",o("bdi",{children:c})]}))]})]}))})}var at="other",ao=["where","skip","accept","refund-where","reversed-where","debit-where","ignore"],yn={donor:"Which column names the donor?",amount:"Which colum\
n has the amount?",currency:"Which currency are the amounts in?",region:"Which region are these donations from?",where:"Which rows are donations?",overlap:"Are \
these the same donations?"};function bn({questions:e,options:t,onAnswer:n}){let r=[...new Map(e.map(u=>[`${u.option} ${u.text}`,u])).values()],s=new Set(e.map(u=>u.
file)),i=B("import-options").value?.options;return o("form",{class:"questions",onSubmit:u=>{u.preventDefault();let l=new FormData(u.currentTarget),c=r.map((m,_)=>{
let h=l.get(`${_}-text`);return h===null?vn(m)[Number(l.get(String(_)))].options:{[m.option]:[h.trim()]}});n(c.reduce(uo,t))},children:[r.map((u,l)=>o(lo,{question:u,
name:String(l),known:i?.find(({name:c})=>c===u.option),showsFile:s.size>1})),o("div",{class:"buttons",children:o("button",{type:"submit",class:"primary",children:"\
Continue to the preview"})})]})}function uo(e,t){let n=Object.entries(t).map(([r,s])=>[r,ao.includes(r)?[...new Set([...e[r]??[],...s])]:s]);return{...e,...Object.
fromEntries(n)}}function vn({choices:e,suggested:t}){return t?[t,...e.filter(n=>n.label!==t.label)]:e}function lo({question:e,name:t,known:n,showsFile:r}){let{text:s,
file:i,places:a=[],suggested:u}=e,l=vn(e),[c,m]=g(l.length===0?at:u?"0":void 0),_=h=>o("input",{type:"radio",name:t,value:h,required:!0,checked:c===h,onChange:()=>m(
h)});return o("fieldset",{children:[o("legend",{children:yn[e.option]??O(s)}),e.option in yn&&o("p",{class:"quiet",children:O(s)}),r&&i&&o(C,{children:`In ${i}`}),
a.some(h=>!s.includes(h))&&o(C,{children:`For example: ${a.join(", ")}`}),l.map((h,d)=>o("label",{class:"choice",children:[_(String(d)),o("span",{children:[o("b\
di",{children:h.label})," ",h===u&&o("span",{class:"quiet",children:"(suggested)"})]})]})),l.length>0&&n?.choices.length===0&&o("label",{class:"choice",children:[
_(at),"Something else…"]}),c===at&&o("label",{class:"other",children:[o("span",{class:"quiet",children:n?.description??e.option}),o("input",{name:`${t}-text`,
required:!0,pattern:".*\\S.*",dir:"auto",autocomplete:"off"})]})]})}var co=[{title:"Result",cell:e=>o("span",{class:e.needsAttention?"warn":void 0,children:e.title})},{title:"Rows",kind:"number",cell:e=>e.tally.rows.toLocaleString()},
{title:"Amount",kind:"number",cell:e=>Object.keys(e.tally.sums).length>0&&o(Ne,{of:e.tally})}];function wn({status:e,dryRun:t}){let{accounts:n,ledger:r,rejects:s,
rejected:i,notes:a=[]}=e;if(!n||!r)return o("p",{children:R(e.recorded,"new donation")});let u=[{title:t?"New donations":"Donations recorded",tally:r.recorded},
{title:t?"New refunds":"Refunds recorded",tally:r.refundsRecorded},{title:"Donations that were already there",tally:r.known},{title:"Refunds that were already t\
here",tally:r.refundsKnown},...n.leftOut.map(c=>({title:`Left out: ${c.reason}`,tally:c})),{title:"Not recorded: another donation has the same id",tally:r.different,
needsAttention:!0},{title:"Not recorded: refunds that match no donation",tally:r.refundsUnmatched,needsAttention:!0},{title:"Rejected: rows that cannot be read",
tally:n.rejected,needsAttention:!0}].filter((c,m)=>m===0||c.tally.rows>0),l=[...s.map(({file:c,line:m,reason:_})=>`${c}, line ${m}: ${_}`),...a];return o("div",
{class:"report",children:[o(N,{label:"Report",columns:co,rows:u,total:{title:"In the file",tally:{rows:n.rows+n.extraItems,sums:{}}}}),n.extraItems>0&&o("p",{class:"\
quiet",children:["The file has ",R(n.rows,"row"),". A second amount or a refund in a row counts as a row of its own, ",R(n.extraItems,"time")," here."]}),l.length>
0&&o("div",{class:"notice warning",children:[o("h3",{children:["Rows to look at",i>s.length&&` (the first ${s.length} of ${i.toLocaleString()} rejected ones)`]}),
o("ul",{class:"plain",children:l.map(c=>o("li",{children:o(C,{children:c})}))}),i>0&&o("p",{children:"Correct the rejected rows in the file, then import the who\
le file again with the same answers."})]})]})}function Tn({run:e,flow:t}){let{file:n,options:r,dryRun:s,status:i,ended:a}=e,[u,l]=g(!1),c=i?.questions??[],m=i?.state==="done",_=s&&(m||c.some(({option:p})=>p===
"overlap")),h=c.length>0?void 0:e.error?.message??i?.problem,d=M(null);return I(()=>d.current.focus(),[a]),o("section",{class:"card current",children:[o("header",
{children:[o("div",{children:[o("h2",{ref:d,tabIndex:-1,children:mo(e)}),o("p",{class:"quiet",children:o(C,{children:n.name})})]}),o("div",{class:"buttons",children:[
a&&(s||!m)&&o("button",{type:"button",onClick:()=>l(!0),children:"Reading options…"}),(a||s)&&o("button",{type:"button",onClick:t.reset,children:s?"Cancel":"I\
mport another file"})]})]}),!a&&o(po,{run:e}),h&&o("div",{class:"notice",role:"alert",children:[o("p",{children:O(h)}),o("p",{children:s?"Nothing was recorded.":
"A part of the file may be recorded. Try again to record the rest: nothing is recorded twice."}),o("button",{type:"button",onClick:()=>(s?t.check:t.record)(n,r),
children:"Try again"})]}),_&&i?.previews&&o(_n,{previews:i.previews,options:r,onChange:p=>t.check(n,p)}),c.length>0&&o(bn,{questions:c,options:r,onAnswer:p=>t.check(
n,p)}),m&&o(wn,{status:i,dryRun:s}),a&&i?.previews&&o(gn,{previews:i.previews,isTentative:c.length>0}),m&&(s?o(fo,{status:i,onConfirm:()=>t.record(n,r)}):o("a",
{href:Z(""),children:"See the totals"})),u&&o(hn,{options:r,onApply:p=>t.check(n,p),onClose:()=>l(!1)})]})}function mo({dryRun:e,status:t,ended:n}){return n?t?.
questions?.length?t.questions.length===1?"One question about this file":"Some questions about this file":t?.state==="done"?e?"Preview: nothing is recorded yet":
"Imported":e?"The file could not be checked":"The import has stopped":e?"Checking the file":"Importing"}function po({run:{uploaded:e,status:t}}){let n=t?t.recorded+
t.known+t.different:0,[r,s]=t?t.state==="recording"?[`${n.toLocaleString()} of ${R(t.donations,"donation")}`,n/(t.donations||1)]:["Reading…"]:["Uploading…",
e];return o("label",{class:"progress",children:[r,s===void 0?o("progress",{},"unknown"):o("progress",{value:s})]})}function fo({status:{recorded:e,ledger:t},onConfirm:n}){
let r=t?.refundsRecorded.rows??0,s=[e>0&&R(e,"donation"),r>0&&R(r,"refund")].filter(Boolean);return s.length===0?o("p",{class:"notice info",children:"This file \
has nothing new to record."}):o("div",{class:"buttons confirm",children:o("button",{type:"button",class:"primary",onClick:n,children:["Import ",s.join(" and ")]})})}function Sn({flow:e}){let[t,n]=g(),[r,s]=g(!1),i=e.run?.dryRun===!1&&!e.run.ended,a=u=>{!u?.length||i||(n(u.length>1?"Drop one file at a time, or put the files \
into a ZIP archive.":void 0),u.length===1&&e.check(u[0],{}))};return V(()=>{let u=c=>{c.dataTransfer?.types.includes("Files")&&(c.preventDefault(),s(c.type==="d\
ragover"),c.type==="drop"&&a(c.dataTransfer.files))},l=["dragover","dragleave","drop"];return l.forEach(c=>addEventListener(c,u)),()=>l.forEach(c=>removeEventListener(
c,u))},[i]),o(T,{children:[t&&o("p",{class:"notice",role:"alert",children:t}),e.run?o(Tn,{run:e.run,flow:e}):o("label",{class:r?"drop dragging":"drop",children:[
o("strong",{children:"Drop a file here, or choose one"}),o("span",{children:"A download from PayPal, Stripe or your bank, or your own list: CSV, Excel (.xlsx) o\
r ZIP."}),o("span",{children:"You see a preview before anything is recorded."}),o("input",{type:"file",class:"unseen",onChange:u=>a(u.currentTarget.files)})]}),
o(fn,{version:i,onUndone:()=>i||e.reset()})]})}function kn({params:e,isAdmin:t}){let n=L(),r=le(e),s=ae(A("adjustments",r),"adjustments"),i=[{title:"Donor",cell:a=>o(C,{children:a.donor})},{title:"Date",kind:"\
time",cell:a=>H(a.time,n)},{title:"Region",cell:a=>o(C,{children:a.region})},{title:"Reason",cell:a=>o(C,{children:a.reason})},{title:"Refunded",kind:"number",cell:a=>o(
"strong",{children:x(a.amount,a.currency)})}];return o(T,{children:[o(ce,{params:e}),o($,{load:s,what:"the refunds",children:({rows:a,more:u})=>a.length===0?o("\
p",{class:"card empty",children:["There are no refunds",r.from||r.until?" in this period":"","."," ",t&&o("a",{href:Z("donations"),children:"Find a donation to \
refund"})]}):o("section",{class:"card",children:[o("p",{class:"quiet",children:u?`The oldest ${R(a.length,"refund")}`:`${R(a.length,"refund")}, oldest first`}),
o(N,{label:"Refunds",columns:i,rows:a,keyOf:l=>l.id,more:u})]})})]})}var ut=240,re={top:10,bottom:26,left:64},_o=64,xn=68,Cn=6;function Rn({title:e,currency:t,totals:n,regions:r}){let{ref:s,width:i}=on(),a=r.length>Cn?r.slice(0,Cn-
1):r,u=a.length<r.length?[...a,"All other regions"]:a,l=({region:f})=>a.includes(f)?a.indexOf(f):a.length,c=Map.groupBy(n,f=>f.period),m=Yt(n[0].period,n.at(-1).
period).map(f=>({period:f,parts:ho(c.get(f)??[],l)})),_=m.flatMap(f=>f.parts),h=go(Math.min(0,..._.map(f=>f.low)),Math.max(0,..._.map(f=>f.high))),d=f=>re.top+(h.
at(-1)-f)/(h.at(-1)-h[0])*(ut-re.top-re.bottom),p=Math.max(1,i-re.left)/m.length,S=Math.min(_o,p*.72),y=Math.ceil(xn/p),b=new Intl.NumberFormat(void 0,{style:"c\
urrency",currency:t,notation:"compact",maximumSignificantDigits:3});return o("figure",{class:"chart",children:[o("div",{ref:s,children:o("svg",{width:"100%",height:ut,
role:"img","aria-label":`${e}, as a bar chart. The table below has the figures.`,children:[h.map(f=>o(T,{children:[o("line",{class:f===0?"zero":void 0,x1:re.left,
x2:"100%",y1:d(f),y2:d(f)}),o("text",{x:re.left-8,y:d(f)+4,"text-anchor":"end",children:b.format(f)})]})),m.map(({period:f,parts:k},v)=>{let K=re.left+(v+.5)*p;
return o("g",{children:[k.map(({series:me,net:Te,low:q,high:pe})=>o("rect",{class:`series-${me}`,x:K-S/2,width:S,y:d(pe),height:d(q)-d(pe),children:o("title",{children:`${be(
f)}: ${x(Te,t)}, ${u[me]}`})})),v%y===0&&K+xn/3<i&&o("text",{x:K,y:ut-6,"text-anchor":"middle",children:be(f,"short")})]},f)})]})}),o("ul",{class:"legend","aria\
-label":"Regions in the chart",children:u.map((f,k)=>o("li",{class:`series-${k}`,children:o(C,{children:f})}))})]})}function ho(e,t){let n=0,r=0;return[...Map.groupBy(
e,t)].sort(([s],[i])=>s-i).map(([s,i])=>{let a=we(i.map(l=>l.net)),u=Number(a);return u<0?{series:s,net:a,high:r,low:r+=u}:{series:s,net:a,low:n,high:n+=u}})}function go(e,t){
if(e===t)return[0,1];let n=(t-e)/5,r=10**Math.floor(Math.log10(n)),s=[1,2,5,10].map(a=>a*r).find(a=>a>=n),i=Math.floor(e/s);return Array.from({length:Math.ceil(
t/s)-i+1},(a,u)=>(i+u)*s)}var yo=30*6e4,bo=6e4;function Ln({period:e}){let t=L(),[n,r]=g(!1),[s,i]=g();return o(T,{children:[o("button",{type:"button",class:"export","aria-disabled":n,onClick:async()=>{
if(!n){r(!0),i(void 0);try{let u=await ee(A("export",e),{},c=>c.blob(),yo),l=Object.assign(document.createElement("a"),{href:URL.createObjectURL(u),download:`do\
nations-${F(Date.now(),t)}.csv`});l.click(),setTimeout(()=>URL.revokeObjectURL(l.href),bo),ie(`Exported all donations and refunds of the period to ${l.download}\
.`)}catch(u){i(`The export has failed. ${O(u.message)}`)}finally{r(!1)}}},children:n?"Exporting…":"Export as CSV"}),s&&o("p",{class:"problem",role:"alert",children:s})]})}function Dn(e,t){let n=s=>we(t.map(i=>i[s])),r=t.reduce((s,i)=>s+i.donations,0);return{name:e,donations:r,amount:n("amount"),refunded:n("refunded"),net:n("net"),
netZakat:n("netZakat")}}function $e(e,t){return[...Map.groupBy(e,t)].map(([n,r])=>Dn(n,r))}function Pn({params:e,isAdmin:t}){let n=le(e),r=e.get("by")==="year"?
"year":"month",s=B(A("totals",{...n,by:r,zone:L()})),i=!n.from&&!n.until;return o(T,{children:[o(ce,{params:e,children:o(Ln,{period:n})}),o($,{load:s,what:"the \
totals",children:({totals:a,undated:u=[]})=>{let l=i?[...a,...u]:a;return o(T,{children:[!i&&u.length>0&&o(wo,{totals:u}),l.length>0?o(To,{totals:l,by:r,chosen:e.
get("currency")}):o(vo,{isAllTime:i,isAdmin:t})]})}})]})}function vo({isAllTime:e,isAdmin:t}){return o("p",{class:"card empty",children:[e?"There are no donatio\
ns yet. ":"There are no donations or refunds in this period.",e&&t&&o("a",{href:Z("import"),children:"Import a file"})]})}function wo({totals:e}){let t=$e(e,n=>n.
currency).map(n=>x(n.net,n.name));return o("p",{class:"notice warning",children:["Entries without a date belong to no period and are not counted here: ",t.join(
" and ")," net. “All time” includes them."]})}function To({totals:e,by:t,chosen:n}){let r=$e(e,i=>i.currency).sort((i,a)=>a.donations-i.donations),s=(r.find(
i=>i.name===n)??r[0]).name;return o(T,{children:[o("div",{class:"currencies",role:"group","aria-label":"Currency",children:r.map(({name:i,donations:a,amount:u,refunded:l,
net:c})=>o("button",{type:"button",class:"card","data-currency":i,"aria-pressed":i===s,onClick:()=>te({currency:i}),children:[o("span",{class:"quiet",children:[
i," net · ",R(a,"donation")]}),o("strong",{children:x(c,i)}),o("span",{class:"quiet",children:[x(u,i)," gross, ",x(l,i)," refunded"]})]},i))}),o(So,{currency:s,
totals:e.filter(i=>i.currency===s),by:t})]})}function So({currency:e,totals:t,by:n}){let r=t.filter(l=>l.period),s=$e(t,l=>l.region).sort((l,c)=>Q(oe(c.net,l.net))),
i=$e(t,l=>l.period?be(l.period):"No date"),a=Dn("Total",t),u=l=>[{title:l,cell:c=>o(C,{children:c.name})},{title:"Donations",kind:"number",cell:c=>c.donations.toLocaleString()},
{title:"Gross",kind:"number",cell:c=>x(c.amount,e)},{title:"Refunded",kind:"number",cell:c=>x(c.refunded,e)},{title:"Net",kind:"number",cell:c=>o("strong",{children:x(
c.net,e)})},{title:"Zakat on net",kind:"number",cell:c=>x(c.netZakat,e)}];return o(T,{children:[o("section",{class:"card",children:[o("header",{children:[o("h2",
{children:[e," by ",n]}),o("div",{class:"switch",role:"group","aria-label":"Group by",children:[o("button",{type:"button","aria-pressed":n==="month",onClick:()=>te(
{by:""}),children:"Months"}),o("button",{type:"button","aria-pressed":n==="year",onClick:()=>te({by:"year"}),children:"Years"})]})]}),r.length>0&&o(Rn,{title:`N\
et ${e} by ${n} and region`,currency:e,totals:r,regions:s.map(l=>l.name)}),o(N,{label:`${e} by ${n}`,columns:u(n==="year"?"Year":"Month"),rows:i,total:a}),o("p",
{class:"quiet",children:["The chart shows net amounts. A refund counts in the ",n," in which it was made."]})]}),o("section",{class:"card",children:[o("h2",{children:[
e," by region"]}),o(N,{label:`${e} by region`,columns:u("Region"),rows:s,total:a})]})]})}var ko=403,xo=[{name:"",title:"Totals",view:Pn},{name:"donations",title:"Donations",view:dn},{name:"refunds",title:"Refunds",view:kn},{name:"import",title:"Impo\
rt",view:Sn,adminOnly:!0}];function On(){let e=B("session"),{view:t,params:n}=qt(),r=e.value?.role==="admin",s=Zt(),i=xo.filter(c=>r||!c.adminOnly),{name:a,title:u,
view:l}=i.find(c=>c.name===t)??i[0];return I(()=>{document.title=`${u} · Pando donations`},[u]),o(ge.Provider,{value:Bt(),children:[o("header",{class:"top",children:[
o("a",{class:"brand",href:"#/",children:[o("img",{src:"icon.svg",alt:"",width:"24",height:"24"}),"Pando donations"]}),o("nav",{"aria-label":"Views",children:e.value&&
i.map(c=>o("a",{href:Z(c.name,en(n)),"aria-current":c.name===a?"page":void 0,children:c.title},c.name))}),e.value?.name&&o("p",{class:"who quiet",children:[o("b\
di",{children:e.value.name}),r?"":" (read only)"," ",o("button",{type:"button",class:"link",onClick:Ke,children:"Sign out"})]})]}),o("main",{children:[o("h1",{class:"\
unseen",children:u}),e.error instanceof E&&e.error.status===ko?o(Co,{reason:e.error.message}):o($,{load:e,what:"this page",children:()=>o(l,{params:n,isAdmin:r,
flow:s},a)})]}),o($t,{}),o(Ht,{closed:"You need a token to see the donations.",giver:"Your administrator",verb:"Sign in"})]})}function Co({reason:e}){return o("\
div",{class:"notice",role:"alert",children:[o("p",{class:"headline",children:"You may not see the donations"}),o("p",{children:["The service says: ",e,"."]}),o(
"button",{type:"button",onClick:Ke,children:"Sign in with another token"})]})}Tt(o(On,{}),document.body);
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

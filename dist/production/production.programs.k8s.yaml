apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: production
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
  name: production-agent-35b9f4f4
data:
  agent.cjs: |
    "use strict";var Nt=require("node:fs"),fs=require("node:path");var Sr=require("node:path");var qd={};function h(t,e=qd,n=""){return{name:t,fields:e,text:n}}function bs({name:t,fields:e,text:n}){let r=t;for(let[s,o]of Object.entries(e))o!==void 0&&(r+=
    ` ${s}=${o}`);return n===""?r:/^[:;,]/.test(n)?r+n:`${r} ${n}`}var re=require("node:fs"),lt=require("node:fs/promises"),As=require("node:path"),or=384;function Y(t,e){let n=`${t}.new`;(0,re.writeFileSync)(n,e,{mode:or}),(0,re.renameSync)(
    n,t)}async function ct(t,e){let n=`${t}.new`,r=await(0,lt.open)(n,"w",or);try{await r.writeFile(e),await r.sync()}finally{await r.close()}await(0,lt.rename)(n,t),
    await ir((0,As.dirname)(t))}async function ir(t){let e=await(0,lt.open)(t,"r");try{await e.sync()}finally{await e.close()}}function C(t){try{return(0,re.readFileSync)(
    t,"utf8")}catch{return}}function ie(t){(0,re.rmSync)(t,{force:!0})}function De(t,e){(0,re.writeFileSync)(t,e,{mode:or})}var le=require("node:fs/promises"),$e=require("node:path");var ut={epoch:0,offset:0,bytes:1},ae={epoch:0,offset:0,bytes:0};function Es(t,e){return t.epoch-e.epoch||t.offset-e.offset||t.bytes-e.bytes}function ft({epoch:t,
    offset:e,bytes:n}){return`${t}/${e}/${n}`}function de({data:t}){return t.there&&t.fault===void 0}function Tt(t){let{data:e,plan:n}=t;return de(t)?e.outdated&&n.
    whenAbandoned==="promote-if-certain"?ut:e.position:ae}var Ms="redis-sentinel:agent:mark";function Os(t){return[["MULTI"],["SET",Ms,t],["DEL",Ms],["EXEC"]]}var zd=[2**20,16*2**20];async function ar(t,e){let n=e.find(
    o=>o.endsWith(".manifest")&&!o.startsWith("temp-"));if(n===void 0)return;let r,s=[];for(let o of(await(0,le.readFile)((0,$e.join)(t,n),"utf8")).split(`
    `)){let i=/^file "?(.+?)"? seq \d+ type ([bhi])\b/.exec(o);if(!i)continue;let a=(0,$e.basename)(i[1]);i[2]==="b"?r=a:i[2]==="i"&&s.push(a)}return r===void 0&&s.
    length===0?void 0:{manifest:n,base:r,increments:s}}var je="appendonlydir";async function Ps(t){let e=(0,$e.join)(t,"redis",je),n=await(0,le.readdir)(e).catch(()=>[]);
    return(await ar(e,n).catch(()=>{}))?.base??""}async function ks(t,{increments:e}){for(let n of zd){let r=Jd(await Xd(t,e.slice(-2),n));if(r)return r}return ut}async function Xd(t,e,n){
    let r=[],s=n;for(let o of[...e].reverse()){let i=(0,$e.join)(t,o),{size:a}=await(0,le.stat)(i).catch(()=>({size:0})),d=Math.min(a,s);d!==0&&(r.unshift(await mt(
    i,a-d,d)),s-=d)}return Buffer.concat(r)}async function mt(t,e,n){let r=await(0,le.open)(t,"r");try{let{buffer:s,bytesRead:o}=await r.read(Buffer.alloc(n),0,n,e);
    return s.subarray(0,o)}finally{await r.close()}}var xs=Buffer.from(`agent:mark\r
    $`),pt=`\r
    `;function Jd(t){let e=t.lastIndexOf(xs);if(e<0)return;let n=t.indexOf(pt,e+xs.length)+pt.length,r=t.indexOf(pt,n);if(n<pt.length||r<0)return;let s=/^(\d{1,15})\/(\d{1,15})$/.
    exec(t.toString("latin1",n,Math.min(r,n+40)));if(!s)return;let o=r+pt.length;return{epoch:Number(s[1]),offset:Number(s[2]),bytes:t.length-o-tl(t,o)}}var Zd=[{begin:`\
    *2\r
    $6\r
    SELECT\r
    $`,rest:/^\d\r\n\d+\r\n/},{begin:"#TS:",rest:/^\d+\r\n/}],el=24;function tl(t,e){let n=0;for(let{begin:r,rest:s}of Zd)for(let o=t.indexOf(r,e);o>=0;o=t.indexOf(
    r,o+1)){let i=o+r.length,a=s.exec(t.toString("latin1",i,i+el))?.[0].length;a!==void 0&&(n+=r.length+a)}return n}var Ns=require("node:net"),Is=require("node:tls"),nl=1e4;function _s({host:t,port:e,tls:n}){let r={host:t,port:e,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:nl};
    return n?(0,Is.connect)({...r,...n}):(0,Ns.connect)(r)}var rl=["ECONNRESET","ECONNABORTED","EPIPE"],sl=["EADDRNOTAVAIL","EAFNOSUPPORT","ENETUNREACH"],ol=/^(ERR_TLS_|ERR_SSL_|ERR_OSSL_|CERT_|CRL_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|INVALID_CA$|INVALID_PURPOSE$|HOSTNAME_MISMATCH$|PATH_LENGTH_EXCEEDED$|EPROTO$)/;
    function Rs(t,e){if(t instanceof AggregateError)return il(t.errors,e);let{code:n="",message:r}=t;return n==="ECONNREFUSED"?{kind:"refused",message:r,nobodyListens:!0}:
    rl.includes(n)?{kind:"refused",message:r}:ol.test(n)?{kind:"untrusted",message:r}:{kind:"silent",afterMs:e,message:r}}function il(t,e){let n=t.map(o=>o.message).
    join("; "),r=t.filter(({code:o=""})=>!sl.includes(o));return r.length>0&&r.every(({code:o})=>o==="ECONNREFUSED")?{kind:"refused",message:n,nobodyListens:!0}:{kind:"\
    silent",afterMs:e,message:n}}function D(t){return Array.isArray(t)}function Ts(t){let e=t.split(" ",1)[0]??"";return e==="LOADING"||e==="BUSY"||e==="MASTERDOWN"||e==="MISCONF"||t.startsWith(
    "ERR max number of clients")?"busy":e==="WRONGPASS"||e==="NOAUTH"||e==="NOPERM"?"denied":"error"}var ht={replyBytes:67108864,lineBytes:65536,depth:16},H=class extends Error{constructor(e){super(`malformed reply: ${e}`)}},Ls=32,al=64*1024,dl={"+":t=>t,"-":t=>({
    error:t}),":":ul,"(":t=>t,",":fl,"#":t=>t==="t"?1:0,_:()=>null},ll=["$","!","="],cl={"*":{kind:"list",per:1},"~":{kind:"list",per:1},"%":{kind:"list",per:2},">":{
    kind:"push",per:1},"|":{kind:"attribute",per:2}},Cs=13,Ds=10,Lt=class{constructor(e,n=ht,r="utf8"){this.emit=e;this.limits=n;this.encoding=r}emit;limits;encoding;open=[];bulk;buffer=Buffer.
    allocUnsafe(1024);held=0;replyBytes=0;take(e){let n=0;for(;n<e.length;)n=this.bulk?this.takeBulk(e,n,this.bulk):this.takeLine(e,n)}takeLine(e,n){let r=e.indexOf(
    Ds,n),s=r<0?e.length:r+1;if(this.held+s-n>this.limits.lineBytes)throw new H(`a line of over ${this.limits.lineBytes} bytes`);if(this.count(s-n),(r<0||this.held>
    0)&&this.hold(e,n,s),r<0)return s;let[o,i,a]=this.held>0?[this.buffer,0,this.held]:[e,n,s];if(a-i<3||o[a-2]!==Cs)throw new H("a line does not end in CR LF");let d=String.
    fromCharCode(o[i]),l=o.toString("utf8",i+1,a-2);return this.release(),this.understand(d,l),s}takeBulk(e,n,{type:r,length:s}){let o=Math.min(e.length,n+s+2-this.
    held),i=this.held===0&&o-n===s+2;if(i||this.hold(e,n,o),!i&&this.held<s+2)return o;let[a,d]=i?[e,n]:[this.buffer,0];if(a[d+s]!==Cs||a[d+s+1]!==Ds)throw new H("a\
     bulk string is longer than it said");let l=a.toString(this.encoding,d,d+s);return this.release(),this.bulk=void 0,this.add(r==="!"?{error:l}:r==="="?l.slice(4):
    l),o}understand(e,n){let r=dl[e]?.(n),s=cl[e];if(r!==void 0)this.add(r);else if(ll.includes(e))this.startBulk(e,$s(n));else if(s)this.startList(s.kind,s.per*$s(
    n));else throw new H(`${JSON.stringify((e+n).slice(0,40))} is no answer of Redis`)}startBulk(e,n){n<0?this.add(null):(this.count(n+2),this.bulk={type:e,length:n})}startList(e,n){
    if(3*n>this.limits.replyBytes)throw new H(`a list of ${n}`);if(this.open.length>=this.limits.depth)throw new H(`lists nested more than ${this.limits.depth} deep`);
    if(e==="push"&&this.open.length>0)throw new H("a push inside of a reply");n<0?this.add(null):(this.count(Ls),this.open.push({kind:e,items:[],left:n}),this.closeLists())}add(e){
    let n=this.open.at(-1);n?(this.count(Ls),n.items.push(e),n.left--,this.closeLists()):this.finish(e,!1)}closeLists(){for(let e=this.open.at(-1);e?.left===0;e=this.
    open.at(-1)){if(this.open.pop(),e.kind==="attribute")continue;let n=this.open.at(-1);n?(n.items.push(e.items),n.left--):this.finish(e.items,e.kind==="push")}}finish(e,n){
    this.replyBytes=0,this.emit(e,n)}count(e){if(this.replyBytes+=e,this.replyBytes>this.limits.replyBytes)throw new H(`a reply of over ${this.limits.replyBytes} by\
    tes`)}hold(e,n,r){let s=this.held+r-n;if(s>this.buffer.length){let o=Buffer.allocUnsafe(Math.max(s,2*this.buffer.length));this.buffer.copy(o,0,0,this.held),this.
    buffer=o}e.copy(this.buffer,this.held,n,r),this.held=s}release(){this.held=0,this.buffer.length>al&&(this.buffer=Buffer.allocUnsafe(1024))}};function ul(t){if(!/^[+-]?\d{1,20}$/.
    test(t))throw new H(`'${t.slice(0,40)}' is no whole number`);let e=Number(t);return Number.isSafeInteger(e)?e:t}function fl(t){return/^[+-]?inf$/.test(t)?t.startsWith(
    "-")?Number.NEGATIVE_INFINITY:Number.POSITIVE_INFINITY:Number(t)}function $s(t){if(!/^(-1|\d{1,15})$/.test(t))throw new H(`'${t.slice(0,40)}' is no length`);return Number(
    t)}var Ct=class{constructor(e,n){this.ms=e;this.act=n;this.dueAt=performance.now()+e,this.timeout=setTimeout(()=>this.due(),e)}ms;act;dueAt;timeout;stopped=!1;stop(){
    this.stopped=!0,clearTimeout(this.timeout)}unref(){this.timeout.unref()}due(){let e=performance.now()-this.dueAt,n=()=>setImmediate(()=>this.stopped||this.act());
    if(e<50){n();return}let r=this.timeout.hasRef();this.timeout=setTimeout(n,Math.min(e,this.ms)),r||this.timeout.unref()}};var js=["subscribe","psubscribe","ssubscribe"],pl=["message","pmessage","smessage"],ml=["CLIENT","REPLY","SKIP"],hl=1e3,yl=1e4,yt=class t{constructor(e,n){this.
    endpoint=e;this.options=n;this.ready=new Promise(r=>{this.settleReady=r}),this.closed=new Promise(r=>{this.settleClosed=r}),this.parser=new Lt((r,s)=>this.receive(
    r,s),n.limits??ht),this.socket=_s(e),this.socket.on("data",r=>this.take(r)),this.socket.on("error",r=>this.end(Rs(r,this.silence()))),this.socket.on("close",()=>this.
    end({kind:"refused",message:"the connection was closed"})),this.letIn()}endpoint;options;ready;closed;lastReplyAt=Number.NEGATIVE_INFINITY;socket;parser;openedAt=performance.
    now();pending=[];settleReady=()=>{};settleClosed=()=>{};readyAt;ended;outbox="";flushing=!1;held=!1;subscribed=!1;referenced=!0;connectTimer;static open(e,n={}){
    return new t(e,n)}get state(){return this.ended?"closed":this.readyAt===void 0?"connecting":"ready"}get oldestPendingSince(){let[e]=this.pending;if(!(this.state!==
    "ready"||!e))return Math.max(e.sentAt,this.readyAt)}get remoteAddress(){return this.socket.remoteAddress}send(e,n,r){if(this.ended)return Promise.resolve(this.ended);
    let[s]=this.pending;if(s&&this.pending.length>=(this.options.maxPending??yl)){let o=performance.now()-s.sentAt;return Promise.resolve({kind:"silent",afterMs:o,message:`${this.
    pending.length} commands without an answer`})}return r&&(this.outbox+=lr(ml)+lr(r)),new Promise(o=>this.enqueue(e,o,n))}close(){this.finish({kind:"refused",message:"\
    the connection was closed here"})}unref(){this.referenced=!1,this.socket.unref(),this.connectTimer?.unref();for(let{timer:e}of this.pending)e?.unref()}letIn(){let{
    password:e,user:n,tls:r,connectTimeoutMs:s=hl}=this.endpoint;this.connectTimer=this.startTimer(s,()=>{this.readyAt===void 0&&this.end({kind:"silent",afterMs:this.
    silence()})}),e===void 0?this.socket.once(r?"secureConnect":"connect",()=>this.becomeReady({kind:"reply",reply:"OK"})):(this.enqueue(n===void 0?["AUTH",e]:["AUT\
    H",n,e],o=>{this.ended||(o.kind==="reply"||wl(o)?this.becomeReady(o):this.end(o))}),this.flush(),this.held=!0);for(let o of this.options.setup??[])this.enqueue(
    o)}becomeReady(e){this.readyAt=performance.now(),this.connectTimer?.stop(),this.held=!1,this.flush(),this.settleReady(e)}enqueue(e,n,r){let s=performance.now(),
    o=js.includes((e[0]??"").toLowerCase())?e.length-1:0,i={settle:n,sentAt:s,confirmations:o};if(r!==void 0){let a=()=>dr(i,{kind:"silent",afterMs:performance.now()-
    s});i.timer=this.startTimer(r,a)}this.pending.push(i),this.outbox+=lr(e),!this.flushing&&(this.flushing=!0,process.nextTick(()=>{this.flushing=!1,this.flush()}))}flush(){
    this.ended||this.held||this.outbox===""||(this.socket.write(this.outbox),this.outbox="")}take(e){if(!this.ended){this.lastReplyAt=performance.now();try{this.parser.
    take(e)}catch(n){if(!(n instanceof H))throw n;this.end({kind:"refused",message:n.message})}}}receive(e,n){if(this.ended)return;let r=D(e)?e[0]:void 0,[s]=this.pending;
    if(s&&s.confirmations>0&&js.includes(String(r))){if(this.subscribed=!0,s.confirmations--,s.confirmations>0)return}else if(D(e)&&(n||this.subscribed&&pl.includes(
    String(r)))){this.options.onPush?.(e);return}let o=gl(e),i=this.pending.shift();i?dr(i,o):o.kind!=="reply"?this.end(o):this.end({kind:"refused",message:"malform\
    ed reply: nothing was asked"})}silence(){return performance.now()-(this.oldestPendingSince??this.openedAt)}end(e){this.ended||(this.finish(e),this.options.onClosed?.(
    e))}finish(e){if(!this.ended){this.ended=e,this.connectTimer?.stop(),this.socket.destroy(),this.outbox="";for(let n of this.pending.splice(0))dr(n,e);this.settleReady(
    e),this.settleClosed(e)}}startTimer(e,n){let r=new Ct(e,n);return this.referenced||r.unref(),r}};async function Fe(t,e,n=1e3,r){let s=Math.min(t.connectTimeoutMs??
    n,n),o=yt.open({...t,connectTimeoutMs:s},{limits:r}),i=await o.send(e,n);return o.close(),i}function dr(t,e){let{settle:n,timer:r}=t;t.settle=void 0,t.timer=void 0,
    r?.stop(),n?.(e)}function gl(t){return typeof t!="object"||t===null||D(t)?{kind:"reply",reply:t}:{kind:Ts(t.error),message:t.error}}function wl(t){return t.kind===
    "error"&&/^ERR (AUTH .* without any password|Client sent AUTH)/.test(t.message)}function lr(t){return`*${t.length}\r
    ${t.map(e=>`$${Buffer.byteLength(e)}\r
    ${e}\r
    `).join("")}`}var vl=1e3,be={...ht,replyBytes:6*1024*1024},V=class{constructor(e){this.props=e}props;life;second=!1;get standingSince(){return this.life?.readyAt}ask(e,n,r,s){
    let o=this.props.keys.accepted===void 0?1:2;this.send({args:e,unanswered:s,timeoutMs:r},n,o)}giveUp(){let{life:e}=this;e&&(e.gaveUp=!0,this.end(e),e.connection.
    close())}send(e,n,r){this.life??=this.open();let{life:s}=this,{args:o,timeoutMs:i,unanswered:a}=e;s.connection.send(o,i,a).then(d=>{if(d.kind==="denied"&&s.readyAt===
    void 0&&r>1){(this.life===void 0||this.life===s)&&(this.second=!this.second),this.end(s),this.send(e,n,r-1);return}n(s.gaveUp?{kind:"silent",afterMs:0}:d)})}open(){
    let{host:e,port:n,keys:r,reach:s,setup:o,onPush:i}=this.props,a=this.second&&r.accepted!==void 0?r.accepted:r.used,d=yt.open({...s?.(e,n)??{host:e,port:n},user:r.
    user,password:a,connectTimeoutMs:vl},{setup:typeof o=="function"?o():o,limits:be,onPush:i,onClosed:()=>{this.end(l),this.props.onClosed?.(l.readyAt!==void 0)}}),
    l={connection:d,gaveUp:!1};return d.ready.then(c=>{d.state==="ready"&&(l.readyAt=this.props.now(),(c.kind==="reply"||c.kind==="error")&&this.props.onReady?.())}),
    l}end(e){this.life===e&&(this.life=void 0)}};function Ae(t){let e=new Map;for(let n of t.split(/\r?\n/)){let r=n.indexOf(":");r>0&&!n.startsWith("#")&&e.set(n.slice(0,r),n.slice(r+1))}return e}function Dt(t){
    let e=Ae(t),n=e.get("role");if(n===void 0)return;let r=n==="slave",s=e.get("master_link_status")==="up";return{role:r?"replica":"master",loading:e.get("loading")===
    "1",offset:Ke(e,r?"slave_repl_offset":"master_repl_offset",0),priority:Ke(e,"slave_priority",-1),master:e.get("master_host")??"",linkUp:s,syncing:e.get("master_\
    sync_in_progress")==="1",heardMs:r?cr(e,"master_last_io_seconds_ago"):0,linkDownMs:r&&!s?cr(e,"master_link_down_since_seconds"):0,replicas:Sl(e).map(({host:o,offset:i,
    lagMs:a,state:d})=>({address:o,offset:i,lagMs:a,online:d==="online"})),changes:Ke(e,"rdb_changes_since_last_save",0),rewriting:e.get("aof_rewrite_in_progress")===
    "1"||e.get("aof_rewrite_scheduled")==="1"}}function Sl(t){let e=[];for(let[n,r]of t){if(!/^slave\d+$/.test(n))continue;let s=new Map(r.split(",").map(o=>o.split(
    "=",2)));e.push({host:s.get("ip")??"",port:Ke(s,"port",0),state:s.get("state")??"",offset:Ke(s,"offset",0),lagMs:cr(s,"lag")})}return e}function Ke(t,e,n){let r=Number(
    t.get(e)??Number.NaN);return Number.isNaN(r)?n:r}function cr(t,e){let n=Ke(t,e,-1);return n<0?Number.POSITIVE_INFINITY:n*1e3}var Bs=require("node:crypto"),pr=require("node:fs"),mr=require("node:path");var Fs=require("node:crypto"),ur=["agent","replication","sentinel","exporter","mover","backup"];function fr(t,e){return(0,Fs.createHmac)("sha256",t).update(`red\
    is-sentinel user ${e}`).digest("base64url")}function B(t){return`"${t.replace(/[\\"]/g,"\\$&")}"`}function Ks({used:t,accepted:e}){if(t===void 0)return[];let n=`requirepass ${B(t)}`;return e===void 0?[n]:[n,`user default on ${B(`>${t}`)} ${B(`>${e}`)} ~* &* \
    +@all`]}var Us={server:"users.acl",sentinel:"sentinel-users.acl"};function $({users:t},e,n){return n===void 0||t===void 0||t.default==="used"?{password:n}:{user:e,password:fr(
    n,e)}}function He(t,e){return{user:$(t,"agent","").user,get used(){return $(t,"agent",e.used).password},get accepted(){return $(t,"agent",e.accepted).password}}}
    var $t=class{constructor(e,n,r){this.settings=e;this.passwords=n;this.listed=r}settings;passwords;listed;lines(e,n){return this.settings.users?this.templates(e).
    map(({name:r,rights:s})=>{let o=this.hashesOf(r,s);return o===void 0?`user ${r} ${s}`:`user ${r} ${Ys(o)} ${s}`}):Ks(n)}admitOwn(e){let n=[];for(let{name:r,rights:s}of this.
    templates(e)){let o=this.isListed(r)?void 0:this.hashesOf(r,s);o&&n.push(Hs(r,o))}return n}admitListed(e){return Hs(e,this.listed?.hashesOf(e)??[])}hashesOf(e,n){
    if(/^(off|on nopass)\b/.test(n))return;if(this.isListed(e))return this.listed?.hashesOf(e)??[];let{used:r,accepted:s}=this.passwords,o=ur.includes(e);return[r,s].
    flatMap(i=>i===void 0?[]:hr(o?fr(i,e):i))}isListed(e){return Ws(e)}templates(e){return Gs((0,pr.readFileSync)((0,mr.join)(this.settings.configDir,Us[e]),"utf8"))}};
    function Vs({configDir:t}){let e=(0,pr.readFileSync)((0,mr.join)(t,Us.server),"utf8");return Gs(e).flatMap(({name:n})=>Ws(n)?n:[])}function Ws(t){return t!=="de\
    fault"&&!ur.includes(t)}function Gs(t){return t.split(`
    `).flatMap(e=>{let[,n,r]=/^user (\S+) (.+)$/.exec(e)??[];return n===void 0||r===void 0?[]:{name:n,rights:r}})}function hr(t){return(0,Bs.createHash)("sha256").update(
    t).digest("hex")}function Ys(t){return t.length===0?"off":["on",...t.map(e=>`#${e}`)].join(" ")}function Hs(t,e){return["ACL","SETUSER",t,"resetpass",...Ys(e).split(
    " ")]}function v(t){return Math.floor(t/2)+1}function M(t,e,n){let r=0,s=-1,o=!1,i=!1;for(let[c,u]of t.sentinels){let f=c===n?void 0:P(u,e);f&&(r++,o||=f.failoverInProgress,
    f.epoch>s&&(s=f.epoch,i=!1),f.epoch===s&&(i||=!f.failoverInProgress))}let a,d=!1;for(let[c,u]of t.sentinels){let f=c===n?void 0:P(u,e);f?.epoch!==s||i&&f.failoverInProgress||
    (a??=f.master,d||=f.master!==a)}if(d)return{answered:r,epoch:s,votes:0,failoverInProgress:o};let l=0;for(let[c,u]of t.sentinels){let f=c===n?void 0:P(u,e);f?.epoch===
    s&&f.master===a&&l++}return{answered:r,epoch:s,votes:l,failoverInProgress:o,master:a}}function P(t,e){return t?.view&&t.viewAt>=e?t.view:void 0}function gt(t,e){
    for(let n of t.sentinels.values())if(P(n,e)?.elected)return!0;return!1}function S(t,e){return t?.info&&t.infoAt>=e&&t.contact!=="refused"?t.info:void 0}var bl=2e3;
    function Ee(t){return t.linkUp&&t.heardMs<bl}function j(t,e,n=1e3){return t?t.pendingSince!==void 0&&e-t.pendingSince>=n?!0:t.contact==="silent":!1}function W(t){
    return t?.contact==="denied"||t?.contact==="untrusted"||t?.contact==="busy"}function R(t){return t.servers.get(t.plan.me)}function Be({role:t,master:e},n){return t===
    "replica"&&e===n}function ce(t){return R(t)?.infoAt??Number.NEGATIVE_INFINITY}function N(t){return t.server.state==="running"?S(R(t),t.server.since):void 0}function jt(t){
    return R(t)?.contact==="refused"}function Q(t){return t.plan.servers.filter(e=>e!==t.plan.me)}var Qs=1e3,qs=1e3;function zs(t,e){if(e<Qs)return!1;for(let n in t){let r=t[n];if(r!==void 0&&r<Qs&&n!=="confirmed"&&n!=="lease")return!1}return!0}function Xs(t,e){
    return e!==void 0&&t.role===e.role&&t.loading===e.loading&&t.priority===e.priority&&t.master===e.master&&t.linkUp===e.linkUp&&t.syncing===e.syncing&&t.rewriting===
    e.rewriting&&(t.role==="master"||Ee(t)&&Ee(e))&&t.replicas.length===e.replicas.length&&t.replicas.every((n,r)=>{let s=e.replicas[r],o=n.lagMs<=qs==s.lagMs<=qs;return n.
    address===s.address&&n.online===s.online&&o})}function Js(t,e){return e!==void 0&&t.master===e.master&&t.epoch===e.epoch&&t.subjectivelyDown===e.subjectivelyDown&&
    t.objectivelyDown===e.objectivelyDown&&t.failoverInProgress===e.failoverInProgress&&t.elected===e.elected&&t.met===e.met&&t.downAfter===e.downAfter&&t.hasLinkedReplica===
    e.hasLinkedReplica}var Me=require("node:crypto"),no=require("node:fs"),ro=require("node:net"),Ft=require("node:path"),T={cert:"tls.crt",key:"tls.key",ca:"ca.crt"},Al="make the Sec\
    ret, or give it the keys that the topology names (tls)",El="1.3.6.1.5.5.7.3.1",Ml="1.3.6.1.5.5.7.3.2";function Ue(t,e){let n={};for(let[i,a]of Object.entries(T))
    try{n[i]=(0,no.readFileSync)((0,Ft.join)(t,a),"utf8")}catch(d){let{code:l}=d;return l!=="ENOENT"?{fault:`${(0,Ft.join)(t,a)} cannot be read (${l}); its mode mus\
    t let the pod's group read it`}:{missing:!0,fault:`${(0,Ft.join)(t,a)} is not there; ${Al}`}}let{cert:r="",key:s="",ca:o=""}=n;try{return{value:xl({cert:r,key:s,
    ca:o},e)}}catch(i){return{fault:i.message}}}function xl(t,{host:e,asClient:n,now:r}){let s=Zs(t.cert,T.cert),o=Zs(t.ca,T.ca),[i]=s;if(!i.checkPrivateKey(Ol(t.key)))
    throw new Error(`${T.key} is not the key of the certificate in ${T.cert}; take both from the same issue`);let a=Pl(s,o);for(let l of a)kl(l,r);Nl(i,e),Il(i,n);let d=(0,Me.createHash)(
    "sha256").update(Object.values(t).join("\0")).digest("hex").slice(0,16);return{...t,id:d,expiresAt:Math.min(...a.map(({validTo:l})=>Date.parse(l)))}}function Zs(t,e){
    let n=t.match(/-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g)??[];if(n.length===0)throw new Error(`${e} holds no certificate in PEM (-----BEGIN\
     CERTIFICATE-----)`);return n.map((r,s)=>{try{return new Me.X509Certificate(r)}catch{throw new Error(`certificate ${s+1} of ${e} is damaged`)}})}function Ol(t){
    if(t.includes("ENCRYPTED"))throw new Error(`${T.key} has a passphrase, which nobody could give; store it without one`);try{return(0,Me.createPrivateKey)(t)}catch{
    throw new Error(`${T.key} holds no private key in PEM`)}}function Pl(t,e){let n=[t[0]];for(let s=0;s<=t.length;s++){let o=n.at(-1),i=e.find(d=>eo(d,o));if(i)return i.
    fingerprint256===o.fingerprint256?n:[...n,i];let a=t.find(d=>!n.includes(d)&&eo(d,o));if(!a)break;n.push(a)}let{issuer:r}=n.at(-1);throw new Error(`no authority\
     in ${T.ca} has signed the certificate in ${T.cert}, whose issuer is ${io(r)}; put that authority into ${T.ca}, and those between behind the certificate`)}function eo(t,e){
    try{return e.checkIssued(t)&&e.verify(t.publicKey)}catch{return!1}}function kl({validFrom:t,validTo:e,subject:n},r){let s=`the certificate ${io(n)}`;if(r>Date.parse(
    e))throw new Error(`${s} has expired, on ${to(e)}; renew it`);if(r<Date.parse(t))throw new Error(`${s} is not valid before ${to(t)}; wait, or correct the clock \
    of the node`)}function so({cert:t},e){return oo(new Me.X509Certificate(t),e)}function oo(t,e){return((0,ro.isIP)(e)===0?t.checkHost(e):t.checkIP(e))!==void 0}function Nl(t,e){
    if(oo(t,e))return;let n=t.subjectAltName??"none",r=n.length>300?`${n.slice(0,300)}\u2026`:n;throw new Error(`the certificate does not hold the name ${e}, by whi\
    ch this pod is reached; it holds ${r}`)}function Il({keyUsage:t},e){if(!(t===void 0||t.length===0)){if(!t.includes(El))throw new Error("the certificate is none \
    of a server (extendedKeyUsage serverAuth)");if(e&&!t.includes(Ml))throw new Error("the certificate may not be used as a client (extendedKeyUsage clientAuth), as\
     replicas and Sentinels must with 'tls.clients'; issue it with both usages, or leave 'clients' out")}}function to(t){return new Date(t).toISOString().replace(".\
    000Z","Z")}function io(t){return`'${(t??"").split(`
    `).join(", ")}'`}var _l={none:"no",optional:"optional",required:"yes"};function Kt(t,e,n){if(!n)return[`port ${e}`];let r=n.transition?.[t];return[`port ${r?.plain??0}`,`tls-por\
    t ${r?.tls??e}`,...Object.entries(yr(n.dir)).map(([s,o])=>`${s} ${B(o)}`),`tls-auth-clients ${_l[n.clients]}`,`tls-replication ${n.transition?.stage==="accept"?
    "no":"yes"}`,'tls-protocols "TLSv1.2 TLSv1.3"']}function yr(t){return{"tls-cert-file":`${t}/${T.cert}`,"tls-key-file":`${t}/${T.key}`,"tls-ca-cert-file":`${t}/${T.
    ca}`}}function ao(t){let{common:e,busyReplyMs:n,bind:r,port:s,dir:o,pidFile:i,me:a,admission:d,login:l,tls:c,master:u,position:f}=t;return`${[`busy-reply-threshold ${n}`,
    e.trimEnd(),`bind ${r}`,...Kt("redis",s,c),`dir ${B(o)}`,`pidfile ${B(i)}`,`replica-announce-ip ${a}`,`replica-announce-port ${s}`,...d,...l.user===void 0?[]:[`\
    masteruser ${l.user}`],...l.password===void 0?[]:[`masterauth ${B(l.password)}`],"replica-priority 0",...f?[`cluster-announce-hostname ${gr(f)}`]:[],...u===void 0?
    []:[`replicaof ${u} ${s}`]].join(`
    `)}
    `}function gr({epoch:t,offset:e,bytes:n}){return`position.${t}.${e}.${n}`}function lo(t){let e=/^position\.(\d+)\.(\d+)\.(\d+)$/.exec(t);return e?{epoch:Number(
    e[1]),offset:Number(e[2]),bytes:Number(e[3])}:void 0}var Rl={"maxmemory-clients":"evicted_clients","client-output-buffer-limit":"client_output_buffer_limit_disconnections",maxclients:"rejected_connections"};function co(t,e,n){
    let r=Ae(t),s=o=>{let i=Number(r.get(Rl[o])??0),a=n?.[o],d=a!==void 0&&i>(i<a.count?0:a.count);return{count:i,at:d?e:a?.at}};return{"maxmemory-clients":s("maxme\
    mory-clients"),"client-output-buffer-limit":s("client-output-buffer-limit"),maxclients:s("maxclients")}}var Ve=class{link;constructor(e,n){this.link=new V({...e,onReady:()=>{n.onReady(),e.onReady?.()},onClosed:r=>{r&&n.onLost()}})}get standingSince(){return this.link.
    standingSince}ask(e,n,r){let s=e.commands(),o=[];for(let[i,a]of s.entries()){let d=i===s.length-1,l=c=>{d?r(Tl(c,u=>e.take(u,n,o))):c.kind==="reply"&&o.push(c.reply)};
    this.link.ask(a,l,void 0,i===0?e.unanswered:void 0)}}giveUp(){this.link.giveUp()}};function Tl(t,e){switch(t.kind){case"reply":{let n=e(t.reply);return typeof n==
    "string"?n:n?"answered":"busy"}case"error":return"busy";case"busy":return t.message.startsWith("BUSY ")?"script":"busy";case"refused":return t.nobodyListens?"re\
    fused":"closed";default:return t.kind}}var wr="cluster-announce-hostname",Ll=100,Cl="agent:confirm",Bt="agent:lease",Ht=class{constructor(e){this.context=e}context;disconnected;links=new Map;line(e,n,r){
    let{settings:s}=this.context,o=n==="peer"?e:s.local,i=new Ve(ee(this.context,o,n),r);return n!=="confirm"&&this.links.set(e,i.link),i}link(e){return this.links.
    get(e)}clientsQuestion(){return{commands:()=>[["INFO","stats"]],take:e=>(this.disconnected=co(String(e),this.context.clock.now(),this.disconnected),"same")}}};function ee({
    settings:t,passwords:e,reach:n,clock:r},s,o){let i=[["CLIENT","NO-EVICT","ON"],["CLIENT","SETNAME",`agent-${o}`]],a=He(t,e);return{host:s,port:t.redisPort,keys:a,
    reach:n,now:()=>r.now(),setup:i}}function uo(t,{canonical:e}){return{info:{commands:()=>[["INFO","replication","persistence"]],take:(n,r)=>{let s=typeof n=="str\
    ing"?Dt(n):void 0;if(!s)return!1;let o=s.replicas.map(d=>({...d,address:e(d.address)})),i={...s,master:e(s.master),replicas:o},a=Xs(i,t.info);return t.info=i,t.
    infoAt=r,a?"same":!0}},position:{commands:()=>[["CONFIG","GET",wr]],take:(n,r)=>D(n)?(t.position=lo(String(n[1]??"")),t.positionAt=r,!0):!1}}}function fo({minReplicas:t},e){
    return{unanswered:["PUBLISH",Cl,"?"],commands:()=>[["WAIT",String(t),String(Ll)]],take:(n,r)=>typeof n!="number"?!1:e({askedAt:r,replicas:n})?"same":!0}}var Dl="16",$l="agent:mark",vr=1e3,Ut=class{constructor(e){this.context=e;this.link=new V({...ee(e,e.settings.local,"extra-database"),onClosed:()=>{this.selected=
    !1}})}context;link;selected=!1;used=!1;clear(){if(this.selected){this.link.ask(["DEL",$l],()=>{},vr),this.link.ask(["DBSIZE"],e=>e.kind==="reply"&&this.tell(Number(
    e.reply)),vr);return}this.link.ask(["SELECT",Dl],({kind:e})=>{e==="reply"&&(this.selected=!0,this.clear())},vr)}tell(e){e>0&&!this.used&&this.context.say(h("ext\
    ra-database-used",{keys:e})),this.used=e>0}};var jl=/^id=(\d+) .*\bname=sentinel-\S*-cmd .*\bflags=\S*b/;function po(t){return t.split(`
    `).flatMap(e=>jl.exec(e)?.[1]??[])}var go=999,mo=2500,Vt=class{constructor(e,n){this.context=e;this.results=n}context;results;term;spare=[];release;hold({ms:e,refuseMs:n,number:r}){let s=this.term,
    o=this.now+e,i=this.takeSpare();this.term=this.begin(i??this.openInPlaceOf(s?.link),e,r),i&&s&&this.revoke(s,o),i||this.addSpare(),this.releaseAfter(e+n)}end(e){
    for(let r of[this.term?.link,this.release?.link,...this.spare.splice(0)])r?.giveUp();if(this.term=void 0,this.release=void 0,!e)return;let n=this.open();this.allow(
    n,()=>n.giveUp())}get now(){return this.context.clock.realNow()}begin(e,n,r){let s={link:e,endsBy:1/0,isRevoked:!1},o=()=>{s.endsBy=this.now+n};return this.allow(
    e,o,["PUBLISH",Bt,""]),ho(e,n),yo(e,go,()=>{s.isRevoked||this.results.set(r,"done")}),s}revoke(e,n){let{link:r}=e;e.isRevoked=!0,e.endsBy>=n||r.standingSince===
    void 0?r.giveUp():this.allow(r,()=>this.term?this.spare.push(r):r.giveUp())}releaseAfter(e){let{release:n,now:r}=this;if(n?.link.standingSince!==void 0&&n.at>=r+
    e)return;let s=this.openInPlaceOf(n?.link,()=>this.end(!1));ho(s,e+mo),this.allow(s),this.release={link:s,at:r+e+mo}}takeSpare(){for(let e=this.spare.shift();e;e=
    this.spare.shift()){if(e.standingSince!==void 0)return e;e.giveUp()}}addSpare(){let e=this.open();e.ask(["PING"],()=>{}),this.spare.push(e)}openInPlaceOf(e,n){let r=this.
    open();return r.ask(["PING"],({kind:s})=>{e?.giveUp(),s!=="reply"&&s!=="silent"&&n?.()}),r}open(){return new V(ee(this.context,this.context.settings.local,"leas\
    e"))}allow(e,n,r){yo(e,this.context.plan.minReplicas,n,r)}};function ho(t,e){t.ask(["WAIT",String(go),String(e)],()=>{})}function yo(t,e,n,r){let s=["CONFIG","S\
    ET","min-replicas-to-write",String(e)];t.ask(s,({kind:o})=>o==="reply"&&n?.(),void 0,r)}var wo=require("node:net"),Fl=1e3,Kl=["ECONNREFUSED","ECONNRESET"];function vo(t,e,n){let r=(0,wo.connect)({host:t,port:e});r.setTimeout(Fl,()=>r.destroy()),r.once(
    "connect",()=>{r.destroy(),n("done")}),r.once("error",({code:s})=>n(Kl.includes(s)?"done":"refused"))}function wt(t){switch(t.kind){case"reply":return"done";case"refused":return t.nobodyListens?"refused":"failed";case"silent":return"failed";default:return"refuse\
    d"}}var vt=1e3,Hl=1,Wt=class{constructor(e,n,r,s,o,i,a){this.context=e;this.servers=n;this.sentinels=r;this.engines=s;this.facts=o;this.results=i;this.expire=a;this.
    extraDatabase=new Ut(e),this.lease=new Vt(e,i),this.marks=new V(ee(e,e.settings.local,"mark"))}context;servers;sentinels;engines;facts;results;expire;marks;extraDatabase;lease;files=Promise.
    resolve();unwritten=new Set;carryOut(e){this.byKind[e.do](e)}byKind={"start-server":e=>this.inFiles(e.do,()=>this.startServer(e)),"start-sentinel":e=>this.inFiles(
    e.do,()=>this.engines.startSentinel(e)),"end-server":e=>this.attempt(e.do,()=>this.engines.endServer()),"end-sentinel":e=>this.attempt(e.do,()=>this.engines.endSentinel()),
    "set-fact":({fact:e,holds:n})=>this.inFiles(`set-fact ${e}`,()=>this.setFact(e,n)),"forget-promote":e=>this.attempt(e.do,()=>ie((0,Sr.join)(this.context.settings.
    runDir,"promote"))),"release-hook":e=>this.attempt(e.do,()=>De((0,Sr.join)(this.context.settings.runDir,"hand-over.done"),"")),"set-priority":({value:e})=>this.
    tellOwn(["CONFIG","SET","replica-priority",String(e)]),follow:({server:e,master:n,number:r})=>this.follow(e,n,r),"drop-clients":()=>this.tellOwn(["CLIENT","KILL",
    "TYPE","normal","SKIPME","yes"]),pause:({ms:e,number:n})=>this.tellOwn(["CLIENT","PAUSE",String(e),"WRITE"],n),"hold-lease":e=>this.lease.hold(e),"end-lease":({
    mayWrite:e})=>this.lease.end(e),probe:({machine:e,number:n})=>this.probe(e,n),"free-sentinels":()=>this.freeSentinels(),unpause:()=>this.tellOwn(["CLIENT","UNPA\
    USE"]),mark:({epoch:e,offset:n})=>{this.extraDatabase.clear(),this.mark(`${e}/${n}`)},"show-position":({position:e})=>this.tellOwn(["CONFIG","SET",wr,e?gr(e):""]),
    "ask-votes":({old:e,epoch:n,number:r})=>this.sentinels.askVotes(e,n,r),"ask-given-votes":({old:e,number:n})=>this.sentinels.askGivenVotes(e,n),announce:({master:e,
    epoch:n,number:r})=>this.sentinels.announce(e,n,r),"flush-sentinels":({number:e})=>this.sentinels.flush(e),"ask-failover":()=>this.sentinels.askFailover(),"set-\
    down-after":({ms:e,of:n,number:r})=>this.sentinels.setDownAfter(e,n,r),"reconnect-sentinel":()=>this.sentinels.reconnect()};async startServer(e){if(this.unwritten.
    size>0)throw new Error(`${[...this.unwritten].join(", ")} cannot be written; nothing was started`);await this.engines.startServer(e)}async setFact(e,n){e!=="had\
    -data"&&this.unwritten.add(e),await this.facts.write(e,n),this.unwritten.delete(e)}tellOwn(e,n){this.tell(this.context.plan.me,e,n)}follow(e,n,r){let s=n===e?Hl:
    this.context.settings.redisPort,o=n===void 0?["NO","ONE"]:[n,String(s)];this.tell(e,["REPLICAOF",...o],r)}tell(e,n,r){let s=this.servers.link(e);if(!s){let o=new V(
    ee(this.context,e,"order"));o.ask(n,i=>{o.giveUp(),this.results.set(r,wt(i))},vt);return}s.ask(n,o=>{this.expire(e),this.results.set(r,wt(o)),this.context.changed()},
    vt)}probe(e,n){let{reach:r,settings:s}=this.context,{host:o}=r?.(e,s.sentinelPort)??{host:e};vo(o,s.sentinelPort,i=>this.results.set(n,i))}freeSentinels(){let e=this.
    servers.link(this.context.plan.me);e?.ask(["CLIENT","LIST","TYPE","normal"],n=>{if(n.kind==="reply")for(let r of po(String(n.reply)))e.ask(["CLIENT","KILL","ID",
    r],()=>{},vt)},vt)}mark(e,n=!0){for(let r of Os(e))this.marks.ask(r,({kind:s})=>{s==="refused"&&n&&r[0]==="EXEC"&&this.mark(e,!1)},vt)}inFiles(e,n){this.files=this.
    files.then(n).catch(r=>this.failed(e,r))}attempt(e,n){try{n()}catch(r){this.failed(e,r)}}failed(e,n){this.context.say(h("error",{},`volume: ${e}: ${n.message}`))}};var Or=require("node:fs/promises"),Oe=require("node:path");function bo(t,e){let n=So(t),r=So(e);for(let s=0;s<3;s++){let o=(n[s]??0)-(r[s]??0);if(o!==0)return o>0}return!0}function Ao(t){return/\bv=(\d\S*)/.exec(t)?.[1]}
    function So(t){return t.split("-",1).join().split(".").map(Number)}var Bl={"maxmemory-policy allkeys-lrm":{engine:"redis",version:"8.6.0"},"maxmemory-policy volatile-lrm":{engine:"redis",version:"8.6.0"},"repl-rdb-channel":{engine:"\
    redis",version:"8.0.0"},"replica-full-sync-buffer-limit":{engine:"redis",version:"8.0.0"},"dual-channel-replication-enabled":{engine:"valkey",version:"9.1.1"}};
    function Ul(t){return Bl[t]}function Vl(t,e,n){let r=Ul(t);return!r||r.engine===e&&bo(n,r.version)}function Eo(t,e,n){let r=t.split(`
    `),s=o=>[o,o.split(" ",1).join()].every(i=>Vl(i,e,n));return r.filter(s).join(`
    `)}var Gt=require("node:path"),Wl={incomplete:"redis.incomplete",outdated:"redis.outdated","first-start":"redis.first-start","had-data":"sentinel/had-data"};function te(t,e){
    return(0,Gt.join)(t,Wl[e])}function Yt(t){return(0,Gt.join)(t,"sentinel","addresses")}function Qt(t){return(0,Gt.join)(t,"redis.pid")}var Gl=1e3,Yl=1e4,Mo=13e3,Ql=5e3;function xo({strict:t,maxLag:e,downAfter:n}){let r=t?e:n;return Math.max(r-Gl,Math.floor(r/2))}function We({downAfter:t}){return t+
    2e4}function Oo(t,e,n,r){let{plan:s,now:o,busySince:i}=t;if(i===void 0||t.server.state!=="running"||!n)return{memory:e.order===void 0?e:{},orders:[],needs:{},why:"\
    it runs no long script"};let a=o-i,d={own:100};if(e.order===void 0){let p=r(),m={do:"set-down-after",ms:We(s),of:"all",number:p},y=[h("busy",{"down-after":`${m.
    ms}ms`,reason:"it-runs-a-long-script"})];return{memory:{order:p},orders:[m],needs:d,why:"busy: the Sentinels are told to wait",say:y,again:50}}let l=e.told||t.results.
    get(e.order)==="done",c={...e,told:l},u=(p,m,y)=>({memory:c,orders:p,needs:d,why:m,say:y,again:50});if(s.strict&&a>=(l?Mo:s.maxLag)){if(e.endedAt!==void 0&&o-e.
    endedAt<Ql)return u([],"it was ended");let p=l?"its-script-does-not-end":"it-runs-a-script-and-not-all-sentinels-wait";return{...u([{do:"end-server"}],"busy for\
     too long",[h("ended-server",{busy:`${Math.round(a)}ms`,reason:p})]),memory:{...c,endedAt:o}}}let f=a>=Mo?"all":a>=Yl?"own":void 0;return f===void 0||e.leftTo===
    f?u([],"busy: the Sentinels wait"):{...u([{do:"set-down-after",ms:s.downAfter,of:f}],"busy for too long",[h("busy-for-too-long",{"left-to":f==="own"?"own-sentin\
    el":"all-sentinels",busy:`${Math.round(a)}ms`})]),memory:{...c,leftTo:f}}}var ko=require("node:crypto");function No(t){let{masterName:e,port:n,redisPort:r,me:s,master:o,serverLogin:i,sentinelLogin:a}=t,d=[...Kt("sentinel",n,t.tls),`bind ${t.bind}`,`dir ${B(t.dir)}`,
    ...t.admission,...a.user===void 0?[]:[`sentinel sentinel-user ${a.user}`],...a.password===void 0?[]:[`sentinel sentinel-pass ${B(a.password)}`],`sentinel myid ${t.
    sentinelIds[t.sentinels.indexOf(s)]}`,`sentinel announce-ip ${s}`,`sentinel announce-port ${n}`,`sentinel monitor ${e} ${o} ${r} ${t.quorum}`,...i.user===void 0?
    []:[`sentinel auth-user ${e} ${i.user}`],...i.password===void 0?[]:[`sentinel auth-pass ${e} ${B(i.password)}`],t.common.trimEnd(),`sentinel config-epoch ${e} ${t.
    configEpoch}`,`sentinel leader-epoch ${e} ${t.leaderEpoch}`,`sentinel current-epoch ${t.currentEpoch}`];for(let l of t.servers)l!==o&&d.push(`sentinel known-rep\
    lica ${e} ${l} ${r}`);for(let[l,c]of t.sentinels.entries())c!==s&&d.push(`sentinel known-sentinel ${e} ${c} ${n} ${t.sentinelIds[l]}`);return`${d.join(`
    `)}
    `}function br(...t){return(0,ko.createHash)("sha1").update(t.join("/")).digest("hex")}function Io(t,e){let n,r={"config-epoch":0,"leader-epoch":0,"current-epoch":0};
    for(let s of(t??"").split(`
    `)){let[o,i,...a]=s.trim().split(/\s+/);o==="sentinel"&&(i==="monitor"&&a[0]===e?n??=a[1]:i==="current-epoch"?r[i]=Po(a[0]):(i==="config-epoch"||i==="leader-epo\
    ch")&&a[0]===e&&(r[i]=Po(a[1])))}return{master:n,configEpoch:r["config-epoch"],leaderEpoch:r["leader-epoch"],currentEpoch:r["current-epoch"]}}function Po(t){return t!==
    void 0&&/^\d{1,15}$/.test(t)?Number(t):0}var q=require("node:fs"),Do=require("node:net"),Mr=require("node:path"),$o=require("node:tls");var Ro=require("node:dns/promises"),ue=require("node:fs"),qt=require("node:net"),Ar=require("node:path");var ql="hosts",zl=500,Xl=10;async function To(t){let{settings:e,resolve:n=Jl,everyMs:r=zl}=t,s=[...new Set([...e.servers,...e.sentinels])],o=new Map,i=new Set,a=async c=>{
    i.has(c)||o.has(c)||(i.add(c),await n(c).then(u=>o.set(c,u),()=>{}),i.delete(c))};for(let c=1;;c++){let u=Zl(r);await Promise.race([Promise.all(s.map(a)),u]);let f=s.
    filter(m=>!o.has(m));if(f.length===0)break;let p=c>=Xl?Er(e):void 0;if(p)return t.say(h("names-unresolved",{using:"kept-addresses",names:f.join(",")})),p;t.waiting(
    `names do not resolve: ${f.join(" ")} (is the Service there, does DNS answer, does the NetworkPolicy let DNS through?)`),await u}let d=c=>c.map(u=>o.get(u)),l={
    servers:d(e.servers),sentinels:d(e.sentinels)};return Y(Co(e),`${l.servers.join(" ")}
    ${l.sentinels.join(" ")}
    `),l}async function Jl(t){return(0,qt.isIP)(t)!==0?t:(await(0,Ro.lookup)(t)).address}function Lo({servers:t,sentinels:e,runDir:n},r){let o=[...new Map([..._o(t,
    r.servers),..._o(e,r.sentinels)])].filter(([a])=>(0,qt.isIP)(a)===0).map(([a,d])=>`${d} ${se(a)}`),i=(0,Ar.join)(n,ql);(0,ue.statSync)(i,{throwIfNoEntry:!1})?.isDirectory()&&
    (0,ue.rmdirSync)(i),(0,ue.writeFileSync)(i,`${["127.0.0.1 localhost","::1 localhost",...o].join(`
    `)}
    `,{mode:420})}function _o(t,e){return t.map((n,r)=>[n,e[r]])}function se(t){return t.replace(/\.$/,"")}function Er(t){try{let[e=[],n=[]]=(0,ue.readFileSync)(Co(
    t),"utf8").split(`
    `).map(s=>s.split(" ").filter(o=>(0,qt.isIP)(o)!==0));return e.length===t.servers.length&&n.length===t.sentinels.length?{servers:e,sentinels:n}:void 0}catch{return}}
    function Co({runDir:t}){return(0,Ar.join)(t,"located")}function Zl(t){return new Promise(e=>setTimeout(e,t))}var ec=/^tls\.([0-9a-f]{16})$/,Ge=class{constructor(e,n){this.settings=e;this.certificate=n;this.context=this.putDown(n)}settings;certificate;context;get current(){
    return this.certificate}get config(){let{clients:e,transition:n}=this.settings.tls;return{dir:this.folder(this.certificate.id),clients:e,transition:n}}putInForce(e){
    let n=this.certificate.id;this.context=this.putDown(e),this.certificate=e,this.forgetAllBut(n,e.id)}reach(e,n){return(r,s)=>{let o=r===this.settings.local?e:r,i=(0,Do.isIP)(
    o)===0?o:void 0,a=r===this.settings.local,d={secureContext:this.context,...i!==void 0&&{servername:i},...a&&{rejectUnauthorized:!1}};return{host:n.get(r)??r,port:s,
    tls:d}}}putDown({id:e,cert:n,key:r,ca:s}){let o=(0,$o.createSecureContext)({cert:n,key:r,ca:s,minVersion:"TLSv1.2"}),i=this.folder(e),a=`${i}.new`;(0,q.rmSync)(
    a,{recursive:!0,force:!0}),(0,q.mkdirSync)(a,{mode:448});for(let[d,l]of Object.entries({cert:n,key:r,ca:s}))(0,q.writeFileSync)((0,Mr.join)(a,T[d]),l,{mode:384});
    try{(0,q.renameSync)(a,i)}catch(d){if((0,q.rmSync)(a,{recursive:!0,force:!0}),!["ENOTEMPTY","EEXIST"].includes(d.code??""))throw d}return o}forgetAllBut(...e){for(let n of(0,q.readdirSync)(
    this.settings.runDir)){let[,r]=ec.exec(n)??[];r!==void 0&&!e.includes(r)&&(0,q.rmSync)(this.folder(r),{recursive:!0,force:!0})}}folder(e){return(0,Mr.join)(this.
    settings.runDir,`tls.${e}`)}};function zt(t){return/\/tls\.([0-9a-f]{16})\//.exec(t)?.[1]}function Xt(t,e){return xe(t)?{servers:t.servers.map(se),sentinels:t.sentinels.
    map(se)}:e}function jo(t,e){let n=(r,s)=>r.map((o,i)=>[se(o),s[i]]);return new Map([...n(t.servers,e.servers),...n(t.sentinels,e.sentinels)])}function Ye(t,{clients:e}){
    return{host:St(t),asClient:e!=="none",now:Date.now()}}function St({hasServer:t,servers:e,sentinels:n,ordinal:r}){return se((t?e:n)[r])}function xe({tls:t}){return t!==void 0&&t.transition?.stage!=="accept"}function xr({tls:t,bind:e,local:n}){return t?.transition?n:e}function Fo({tls:t,local:e},n){
    return t?.transition&&{host:e,...t.transition[n]}}function Jt(t,e,n){let r=jo(t,n),s=e?.reach(St(t),r),o=t.tls?.transition;if(!o)return s;let i=(c,u)=>({host:r.
    get(c)??c,port:u}),a=xe(t)&&s?s:i,{local:d,redisPort:l}=t;return(c,u)=>c!==d?a(c,u):{host:d,port:(u===l?o.redis:o.sentinel).plain}}var Zt=class{constructor(e,n,r,s,o){this.context=e;this.redis=n;this.sentinel=r;this.volume=s;this.serverStarted=o}context;redis;sentinel;volume;serverStarted;async startServer({
    master:e,position:n,setAside:r}){let s=this.redis.waits;if(!s)return;let{settings:o,plan:i,passwords:a,accounts:d,trust:l,say:c}=this.context;r&&c(h("put-aside",
    {files:await this.volume.setAside(),reason:"cannot-be-read"}));let u=await(0,Or.readFile)((0,Oe.join)(o.configDir,"redis.conf"),"utf8"),f=Qt(o.runDir);ie(f);let p=ao(
    {common:Eo(u,o.engine,Ao(s.version)??""),busyReplyMs:xo(i),bind:xr(o),port:o.redisPort,dir:(0,Oe.join)(o.dataDir,"redis"),pidFile:f,me:o.tls?St(o):i.me,admission:d.
    lines("server",a),login:$(o,"replication",a.used),tls:l?.config,master:e,position:n});Y((0,Oe.join)(o.runDir,"redis.conf"),p),this.serverStarted({token:s.token,
    aside:r===!0}),this.redis.order("start",s.token)}endServer(){let e=this.redis.runs;e!==void 0&&this.redis.order("kill",e)}endSentinel(){let e=this.sentinel.runs;
    e!==void 0&&this.sentinel.order("kill",e)}async startSentinel({master:e,...n}){let r=this.sentinel.waits;if(!r)return;let{settings:s,plan:o,passwords:i,sentinelPasswords:a,
    accounts:d,trust:l}=this.context,c=(0,Oe.join)(s.dataDir,"sentinel"),u=No({common:await(0,Or.readFile)((0,Oe.join)(s.configDir,"sentinel.conf"),"utf8"),bind:xr(
    s),port:s.sentinelPort,redisPort:s.redisPort,dir:c,masterName:s.masterName,quorum:s.quorum,me:o.nearest,servers:o.servers,sentinels:o.sentinels,sentinelIds:o.sentinelIds,
    admission:d.lines("sentinel",a),serverLogin:$(s,"sentinel",i.used),sentinelLogin:$(s,"sentinel",a.used),tls:l?.config,master:e,configEpoch:n.configEpoch,leaderEpoch:n.
    leaderEpoch,currentEpoch:n.currentEpoch});await ct((0,Oe.join)(c,"sentinel.conf"),u),await ct(Yt(s.dataDir),tc(o.servers)),this.sentinel.order("start",r.token)}};
    function tc(t){return t.map((e,n)=>`${n} ${e}
    `).join("")}var Ko=150,Bo=1e3,Ho=5,nc=1e3,rc=200,sc=1e3,bt=200,oc=2;function fe(t,e,n=0){let{now:r,realNow:s}=t;return{phase:"views",old:e,epoch:Math.max(oc,n+1),attempt:1,
    since:r,number:0,ahead:s-r}}function Qe({now:t,realNow:e,plan:n},{ahead:r}){return e-t-r>Math.min(sc,n.downAfter/2)}function qe(t,e,n){return e.phase==="views"?
    ic(t,e,n):ac(t,e)}function Uo(t,e,n){return t??e?.view?.master??n}function ic(t,e,n){let{plan:r,now:s}=t;if(s<e.since)return{outcome:"going",election:e,orders:[],
    needs:{},why:"another agent may have been elected"};let o=v(r.sentinels.length),i=M(t,e.since),a=s-e.since,d=r.sentinels.every(u=>{let f=t.sentinels.get(u);return P(
    f,e.since)||j(f,s,Ko)?!0:f!==void 0&&f.askedAt>=e.since&&(f.contact==="refused"||W(f))});if(i.answered<o||!d&&a<Ko)return a>=Bo?{outcome:"lost",why:`${i.answered}\
     Sentinels answer`}:{outcome:"going",election:e,orders:[],needs:{sentinels:0},why:"asking whom the Sentinels name"};if(i.master!==e.old&&!e.isSettling)return{outcome:"\
    lost",why:`the Sentinels name ${i.master??"two masters"}`};if(gt(t,e.since))return{outcome:"lost",why:"a Sentinel was elected for a failover",again:bt};let l=Math.
    max(e.epoch,i.epoch+1),c=n();return{outcome:"going",election:{...e,phase:"votes",epoch:l,since:s,number:c},orders:[{do:"ask-votes",old:e.isSettling?void 0:e.old,
    epoch:l,number:c}],needs:Vo,why:`asking for votes in epoch ${l}`}}var Vo={sentinels:0};function ac(t,e){let{plan:n,now:r}=t;if(gt(t,e.since))return{outcome:"los\
    t",why:"a Sentinel was elected before",again:bt};let{votes:s,answered:o,awaited:i,newest:a,isRivalAgent:d,isComplete:l}=dc(t,e),c=v(n.sentinels.length),u=cc(t,e),
    f=u===void 0?void 0:P(t.sentinels.get(u),e.since);if(f?.failoverInProgress)return{outcome:"lost",why:`a majority votes for ${u}`,again:bt};let p=u!==void 0&&!f&&
    uc(t,u),m=Qe(t,e);if(s>=c&&!m)return{outcome:"elected",epoch:e.epoch};if(!(o===n.sentinels.length||o>=c&&s+i<c&&!p||r-e.since>=Bo||t.results.has(e.number)&&l)&&
    !m)return{outcome:"going",election:e,orders:[],needs:Vo,why:`${s} votes in epoch ${e.epoch}`};if(o<c)return{outcome:"lost",why:`${o} of ${n.sentinels.length} Se\
    ntinels vote`};if(e.attempt>=Ho)return{outcome:"lost",why:`outvoted ${Ho} times`};let g=d?nc+n.ordinal*rc:0,w={...e,...fe(t,e.old),epoch:a+1,attempt:e.attempt+1,
    since:r+g},A=m?"this agent did not run for a while":`outvoted in epoch ${e.epoch}`;return{outcome:"going",election:w,orders:[],needs:d?{}:{sentinels:0},why:A}}function dc(t,e){
    let{plan:n,now:r}=t,s={votes:0,answered:0,awaited:0,newest:e.epoch,isRivalAgent:!1,isComplete:!0};for(let o of t.sentinels.values()){let{vote:i}=o;if(i?.order!==
    e.number){j(o,r)||s.awaited++;continue}if(!P(o,e.since)&&!W(o)){s.isComplete=!1,s.awaited++;continue}s.answered++,i.leader===n.electorId&&i.epoch===e.epoch?s.votes++:
    i.epoch>=e.epoch&&(s.newest=Math.max(s.newest,i.epoch),s.isRivalAgent||=lc(t,i.leader))}return s}function lc({plan:t},e){return e!=="*"&&e!==t.electorId&&!t.sentinelIds.
    includes(e)}function cc({plan:t,sentinels:e},n){return t.sentinels.find((r,s)=>{let o=0;for(let{vote:i}of e.values())i?.order===n.number&&i.epoch>=n.epoch&&i.leader===
    t.sentinelIds[s]&&o++;return o>=v(t.sentinels.length)})}function uc({sentinels:t,now:e},n){let r=t.get(n);return!j(r,e)&&r?.contact!=="refused"}var At=1e3,Wo=2e3,fc=0,pc="nobody",en=class{constructor(e,n,r,s){this.context=e;this.sentinels=n;this.seen=r;this.results=s}context;sentinels;seen;results;askVotes(e,n,r){
    this.askForLeader(e,n,this.context.plan.electorId,r)}askGivenVotes(e,n){this.askForLeader(e,fc,pc,n)}announce(e,n,r){let{plan:s}=this.context,o=s.sentinels.indexOf(
    s.nearest),i=this.all(r);for(let[a,d]of s.sentinels.entries()){let l=a===o?(o+1)%s.sentinels.length:o,c=this.hello(d,l,e,n);this.tell(d,["PUBLISH","__sentinel__\
    :hello",c],i,Wo)}}flush(e){this.tellAll(["SENTINEL","FLUSHCONFIG"],e,Wo)}setDownAfter(e,n,r){let{settings:s,plan:o}=this.context,i=["SENTINEL","SET",s.masterName,
    "down-after-milliseconds",String(e)];n==="all"?this.tellAll(i,r,At):this.tell(o.nearest,i,()=>{},At)}askFailover(){let{settings:e,plan:n}=this.context;this.tell(
    n.nearest,["SENTINEL","FAILOVER",e.masterName],()=>{},At)}reconnect(){let{settings:e,plan:n,passwords:r,sentinelPasswords:s}=this.context,o=d=>$(e,"sentinel",d).
    password??"",i=["SENTINEL","CONFIG","SET","sentinel-pass",o(s.used)],a=["SENTINEL","SET",e.masterName,"auth-pass",o(r.used)];for(let d of[i,a])this.tell(n.nearest,
    d,()=>{},At)}askForLeader(e,n,r,s){let{settings:o,plan:i,changed:a}=this.context,d=this.all(s);for(let l of i.sentinels){let u=["SENTINEL","IS-MASTER-DOWN-BY-AD\
    DR",Uo(e,this.seen.get(l),i.me),String(o.redisPort),String(n),r],f=p=>{let[,m,y]=p.kind==="reply"&&D(p.reply)?p.reply:[],g=this.seen.get(l);g&&typeof m=="string"&&
    (g.vote={order:s,leader:m,epoch:Number(y)}),a(),d(p)};this.tell(l,u,f,At)}}tellAll(e,n,r){let s=this.all(n);for(let o of this.context.plan.sentinels)this.tell(o,
    e,s,r)}tell(e,n,r,s){this.sentinels.link(e)?.ask(n,r,s)}all(e){let n=this.results.ofSeveral(e,this.context.plan.sentinels.length);return r=>n(wt(r))}hello(e,n,r,s){
    let{settings:o,plan:i,memberNames:a}=this.context,d=this.sentinels.namedBy(e).master,{masterName:l,redisPort:c,sentinelPort:u}=o;return[...[a.like(d,i.sentinels[n]),
    u,i.sentinelIds[n],s],l,a.like(d,r),c,s].join(",")}};function pe(t){let e=Pr(t),n=r=>Number(e.get(r)??-1);return{master:kr(e),configEpoch:n("config-epoch"),quorum:n("quorum"),downAfterMs:n("down-after-milliseconds"),
    failoverTimeoutMs:n("failover-timeout"),replicaCount:n("num-slaves"),otherSentinelCount:n("num-other-sentinels"),failoverState:e.get("failover-state")??"",heardMs:n(
    "last-ok-ping-reply")}}function tn(t){return D(t)?t.map(e=>kr(Pr(e))):[]}function nn(t){return(D(t)?t.map(Pr):[]).map(n=>({...kr(n),priority:Number(n.get("slave\
    -priority")??-1),linkUp:n.get("master-link-status")==="ok",master:(n.get("master-host")??"").replace("?",""),...n.get("role-reported")==="master"&&{reportedMaster:!0}}))}
    function Go(t){if(!D(t)||typeof t[0]!="string")return;let e=Number(t[1]);return e>0&&e<65536?{host:t[0],port:e}:void 0}function Pr(t){let e=new Map;if(D(t))for(let n=0;n+1<t.length;n+=2)e.set(String(t[n]),String(t[n+1]));return e}function kr(t){return{id:t.get("runid")??"",host:t.
    get("ip")??"",port:Number(t.get("port")??0),flags:(t.get("flags")??"").split(",").filter(e=>e!=="")}}var Yo=1e4,mc=3e4,hc=3e4,yc=6e4;function Qo(t,e){let{now:n,place:r,isCalm:s,others:o}=t,{endedAt:i}=e,a=(c,u)=>({memory:{since:u,endedAt:i},orders:[],why:c});if(i!==
    void 0&&n-i<yc)return a("its Sentinel restarts");if(!s)return a("its Sentinel does not answer, considers the master down, or is at a failover");if(!o.some(c=>c.
    includes("master_down")))return a("its Sentinel counts no stale vote");if(!o.every(c=>c.every(u=>u==="sentinel"||u==="master_down")))return a("waits until the o\
    ther Sentinels are up");let l=e.since??n;return n-l<mc+r*hc?a("its Sentinel counts a stale vote, and waits for its turn",l):{memory:{endedAt:n},orders:[{do:"end\
    -sentinel"}],say:[h("ended-sentinel",{reason:"counts-votes-that-are-over"})],why:"its Sentinel restarts"}}function Pe(t,e,n){return t-n<=Math.min(250,e*.25)}var U=class{constructor(e){this.period=e}period;doneAt=Number.NEGATIVE_INFINITY;get due(){return this.doneAt+
    this.period}isUp(e){return Pe(this.due,this.period,e)?(this.doneAt=e,!0):!1}hurry(){this.doneAt=Number.NEGATIVE_INFINITY}};var rn=class{constructor(e,n=Qo){this.host=e;this.decide=n}host;decide;why="not looked at yet";memory={};looks=new U(Yo);tick(e){return this.looks.isUp(e)&&this.
    host.sentinelRuns&&this.look(),this.looks.due}look(){let{host:e}=this,{sentinels:n,nearest:r}=e.plan;e.askVotes(s=>{let o={now:e.now(),place:n.indexOf(r),...s},
    {memory:i,orders:a,say:d=[],why:l}=this.decide(o,this.memory);this.memory=i,this.why=l;for(let c of d)e.say(c);for(let c of a)c.do==="end-sentinel"&&e.endSentinel()})}};var qo=1e3,sn=class{constructor(e,n,r,s){this.context=e;this.sentinels=n;this.runs=r;this.endSentinel=s}context;sentinels;runs;endSentinel;driver=new rn(this);get why(){
    return this.driver.why}tick(e){return this.driver.tick(e)}get plan(){return this.context.plan}get sentinelRuns(){return this.runs()}now(){return this.context.clock.
    now()}say(e){this.context.say(e)}askVotes(e){let{plan:n,settings:r}=this.context,s=this.sentinels.link(n.nearest),o=!1;s?.ask(["SENTINEL","MASTER",r.masterName],
    i=>{o=i.kind==="reply"&&pe(i.reply).master.flags.join(",")==="master"},qo),s?.ask(["SENTINEL","SENTINELS",r.masterName],i=>{let a=i.kind==="reply"?tn(i.reply):[];
    e({isCalm:o,others:a.map(({flags:d})=>d)})},qo)}};var an=require("node:fs/promises"),zo=require("node:path");var on=class{constructor(e){this.dataDir=e}dataDir;known=new Map;async write(e,n){let r=n&&e==="outdated";if(this.known.get(e)===n&&!r)return;let s=te(this.dataDir,
    e);r?await ct(s,await Ps(this.dataDir)):(n?await(await(0,an.open)(s,"a",384)).close():await(0,an.rm)(s,{force:!0}),await ir((0,zo.dirname)(s))),this.known.set(e,
    n)}};var Jo=require("node:fs"),Zo=require("node:http");var Xo=1e3,gc=1e3,wc="/-/reload";function ei({exporter:t},e){t&&!(0,Jo.existsSync)(t.passwordsFile)&&ti(t.passwordsFile,"{}",e)}var dn=class{constructor(e,n,r,s){
    this.settings=e;this.passwords=n;this.sentinelPasswords=r;this.say=s}settings;passwords;sentinelPasswords;say;written;owes=!1;triedAt=-1/0;asking=!1;tick(e){let{
    exporter:n}=this.settings;if(!n)return 1/0;let r=this.map(),s=r!==this.written;return(s||this.owes)&&e-this.triedAt>=Xo&&(this.triedAt=e,s&&ti(n.passwordsFile,r,
    this.say)&&(this.written=r,this.owes=!0),this.owes&&this.tell(n.port)),s||this.owes?this.triedAt+Xo:1/0}map(){let{local:e,redisPort:n,sentinelPort:r}=this.settings,
    s=xe(this.settings)?"rediss":"redis",o={[n]:this.passwords.used,[r]:this.sentinelPasswords.used},i=Object.entries(o).flatMap(([a,d])=>{let{user:l,password:c}=$(
    this.settings,"exporter",d);return c===void 0?[]:[[`${s}://${l===void 0?"":`${l}@`}${e}:${a}`,c]]});return JSON.stringify(Object.fromEntries(i))}tell(e){if(this.
    asking)return;this.asking=!0;let{written:n}=this,r=o=>{this.asking=!1,o&&n===this.written&&(this.owes=!1)},s=(0,Zo.get)({host:this.settings.local,port:e,path:wc,
    timeout:gc,agent:!1});s.once("timeout",()=>s.destroy(new Error("no answer"))),s.once("error",()=>r(!1)),s.once("response",o=>{o.resume(),r(o.statusCode===200)})}};
    function ti(t,e,n){try{return Y(t,e),!0}catch{return n(h("error",{},`volume: ${t} cannot be written; the exporter asks with the passwords of before`)),!1}}var vc=1e3,Sc=1e3,ln=class{constructor(e,n,r,s){this.context=e;this.listed=n;this.accounts=r;this.wire=s;this.look()}context;listed;accounts;wire;looks=new U(vc);owed={
    server:new Set,sentinel:new Set};faults=new Map;get states(){return Object.fromEntries(this.listed.users.map(e=>[e,this.stateOf(e)]))}tick(e){if(this.looks.isUp(
    e)){this.look();for(let n of this.parts())this.tell(n)}return this.looks.due}stateOf(e){let n=this.listed.hashesOf(e).length;return n<2?n===0?"no password":"one\
     password":this.parts().some(r=>this.owed[r].has(e))?"two passwords, not told yet":"two passwords"}look(){let{say:e,settings:n}=this.context;try{for(let{user:r,
    changed:s,fault:o}of this.listed.look())if(this.sayFault(r,o),!!s){for(let i of this.parts())this.owed[i].add(r);this.listed.hashesOf(r).length>1&&e(h("user-pas\
    sword-changed",{user:r,accepted:"both"}))}}catch{e(h("error",{},`volume: the passwords in ${n.keptDir} cannot be written; those of before stay in force`))}}sayFault(e,n){
    if(this.faults.get(e)===n)return;if(n===void 0){this.faults.delete(e);return}this.faults.set(e,n);let r=this.listed.hashesOf(e).length===0?"nobody can log in as\
     it":"the one of before stays in force";this.context.say(h("user-password-ignored",{user:e,reason:n},`; ${r}`))}parts(){let{hasServer:e,hasSentinel:n}=this.context.
    plan;return[...e?["server"]:[],...n?["sentinel"]:[]]}tell(e){let{plan:n}=this.context,r=e==="server"?this.wire.servers.link(n.me):this.wire.sentinels.link(n.nearest);
    for(let s of this.owed[e]){let o=this.accounts.admitListed(s);r?.ask(o,({kind:i})=>{i==="reply"&&o.join()===this.accounts.admitListed(s).join()&&this.owed[e].delete(
    s)},Sc)}}};var ri=1e4,bc=1e3,Ac=2,Ec=10,Mc=5,xc=5e3;function Nr(){return{said:!1,turn:0,settled:!1,refusedBy:[],looks:0,surveyedAt:-1/0}}function si(t,e,n){let{secret:r,used:s,
    accepted:o}=t;if(r.value===void 0)return Oc(e,r.fault??"it cannot be read");let i=e.ignored===void 0?e:{...e,ignored:void 0};return r.value!==s&&r.value!==o?ii(
    i,s,r.value,"a new password"):r.value===o?Pc(t,i,o,n):kc(t,i,n)}function Oc(t,e){if(t.ignored===e)return ai(t,"the Secret cannot be used");let n=[h("password-ig\
    nored",{reason:e},"; the one of before stays in force")];return{memory:{...t,ignored:e},orders:[],say:n,why:"the Secret cannot be used"}}function Pc(t,e,n,r){let{
    orders:s,say:o,memory:i}=oi(t,e,"accept"),{survey:a,now:d,ordinal:l,downAfter:c}=t;if(r&&s.push({do:"survey",password:n}),a?.password!==n||a.askedAt<=i.surveyedAt)
    return{memory:i,orders:s,say:o,why:"both are accepted; asking all whether they take the new one"};let u={...i,surveyedAt:a.askedAt};if(a.masterInsists)return ni(
    t,u,n,o,"the master takes only the new one");let f=a.unanswered.length>0?i.unansweredSince??a.askedAt:void 0,p={...u,unansweredSince:f};if(a.refusers.length>0)return{
    memory:{...p,turn:0},orders:s,say:o,why:`not taken yet by ${a.refusers.join(" ")}`};if(f!==void 0&&d-f<c+ri)return{memory:p,orders:s,say:o,why:`no answer from ${a.
    unanswered.join(" ")}`};let m=p.turn+1;return m<=Ac*l?{memory:{...p,turn:m},orders:s,say:o,why:"waits for its turn"}:ni(t,p,n,o,"all take the new one")}function kc(t,e,n){
    let r=e.step==="accept",o=t.accepted===void 0||r?{orders:[],say:[],memory:e}:oi(t,e,"use");return o.memory.settled||!t.parts.includes("sentinel")?r?ai(o.memory,
    "the Secret was changed back"):{...o,why:t.accepted===void 0?"one password":"uses the new one, accepts the old one too"}:Nc(t,o,n)}function Nc(t,e,n){let r=[...e.
    orders],s=[...e.say??[]],{survey:o,used:i,downAfter:a}=t,d=e.memory;if(n&&(d={...d,looks:d.looks+1},(d.refusedBy.length>0||d.seesDownSince!==void 0||d.looks%Ec===
    Mc)&&r.push({do:"survey",password:i})),o?.password!==i||o.askedAt<=d.surveyedAt)return{memory:d,orders:r,say:s,why:"one password"};let{refusers:l,unanswered:c}=o,
    u=d.refusedBy.length>0&&d.refusedBy.join(" ")!==l.join(" "),f=l.length===0&&c.length===0,p=f&&o.seesDown?d.seesDownSince??o.askedAt:void 0,m=p!==void 0&&o.askedAt-
    p>=xc;(u||m)&&(r.push({do:"reconnect-sentinel"}),s.push(h("sentinel-reconnects",{reason:"others-take-the-password-now"})));let y=f&&!u&&!o.seesDown&&d.looks*bc>
    a+ri,g=l.length>0?`refused by ${l.join(" ")}`:"one password";return{memory:{...d,settled:y,refusedBy:l,seesDownSince:m?void 0:p,surveyedAt:o.askedAt},orders:r,say:s,
    why:g}}function oi(t,e,n){let r=[],s=[];for(let a of t.parts)t.told.get(a)!==n&&r.push({do:"tell",part:a,step:n});let o=e.step===n?e:{...e,step:n,said:!1};if(r.
    length>0||o.said)return{orders:r,say:s,memory:o};let i=t.parts.join(",");return s.push(n==="accept"?h("password-changed",{"accepted-by":i}):h("password-used",{towards:"\
    all",by:i})),{orders:r,say:s,memory:{...o,said:!0}}}function ni(t,e,n,r,s){return{...ii(e,n,t.used,s),say:r}}function ii({surveyedAt:t},e,n,r){return{memory:{...Nr(),
    surveyedAt:t},orders:[{do:"put-in-force",used:e,accepted:n}],why:r}}function ai(t,e){return{memory:t,orders:[],why:e}}var Ic=1e3,_c=4,cn=class{constructor(e,n=si){this.host=e;this.decide=n}host;decide;why="not looked at yet";memory=Nr();told=new Map;telling=new Set;survey;surveying=!1;looks=new U(
    Ic);change=0;tick(e){return this.looks.isUp(e)&&this.run(!0),this.looks.due}run(e){let{host:n,told:r,survey:s}=this,{plan:o,parts:i,secret:a}=n,{ordinal:d,downAfter:l}=o,
    c=e;for(let u=0;u<_c;u++){let{used:f,accepted:p}=n.inForce,m={now:n.now(),ordinal:d,parts:i,downAfter:l,secret:a,used:f,accepted:p,told:r,survey:s},{memory:y,orders:g,
    say:w=[],why:A}=this.decide(m,this.memory,c),k=this.memory;this.memory=y,this.why=A;for(let E of w)n.say(E);let b=g.find(E=>E.do==="put-in-force");if(!b){for(let E of g)
    this.carryOut(E);return}if(!n.putInForce(b.used,b.accepted)){this.memory=k;return}this.change++,r.clear(),c=!1}}carryOut(e){e.do==="tell"?this.tell(e.part,e.step):
    e.do==="reconnect-sentinel"?this.host.reconnectSentinel():e.do==="survey"&&this.ask(e.password)}tell(e,n){if(this.telling.has(e))return;this.telling.add(e);let{
    change:r}=this;this.host.tell(e,n,s=>{this.telling.delete(e),!(!s||r!==this.change)&&(this.told.set(e,n),this.run(!1))})}ask(e){if(this.surveying)return;this.surveying=
    !0;let{host:n,change:r}=this,s=n.now();n.askAll(e,o=>{let i=(...l)=>o.filter(({kind:c})=>l.includes(c)).map(({who:c})=>c),a=l=>{if(this.surveying=!1,r!==this.change)
    return;let c=i("silent","refused","untrusted");this.survey={password:e,askedAt:s,refusers:i("denied"),unanswered:c,...l},this.run(!1)},{used:d}=n.inForce;e===d?
    n.askSeesDown(l=>a({masterInsists:!1,seesDown:l})):o.some(({isMaster:l,kind:c})=>l&&c==="reply")?n.askMaster(d,l=>a({masterInsists:l==="denied",seesDown:!1})):a(
    {masterInsists:!1,seesDown:!1})})}};var un=require("node:fs"),li=require("node:path");function he(t){let e;try{e=(0,un.readFileSync)(t)}catch{return{missing:!0,fault:`${t} cannot be read; give the Secret the key that the topology names`}}let n=e.
    toString("utf8");return Buffer.from(n,"utf8").equals(e)?Rc(n)?{fault:"the Secret's value holds a line break or another control character (a trailing one comes f\
    rom 'echo'; use 'printf %s' or --from-literal); clients would send another password"}:n===""?{fault:"the Secret's value is empty; it needs at least one characte\
    r"}:{value:n}:{fault:"the Secret's value is not UTF-8; clients would send another password"}}function Rc(t){for(let e=0;e<t.length;e++){let n=t.charCodeAt(e);if(n<
    32||n===127)return!0}return!1}var ci="the Secret's password is not there: make the Secret, or give it the key that the topology names (auth, by default the key \
    'password'); the kubelet then mounts it within a minute or two",me=class t{constructor(e,n){this.path=e;this.current=n}path;current;static none(){return new t("",
    [void 0])}static load(e,n,r="passwords"){let s=(0,li.join)(e,r),o=C(s);if(o)return new t(s,di(o));if(n.value===void 0)return;let i=`${s}.${process.pid}`;De(i,Ir(
    [n.value]));try{(0,un.linkSync)(i,s)}catch(a){if(a.code!=="EEXIST")throw a}finally{ie(i)}return new t(s,di(C(s)??Ir([n.value])))}get used(){return this.current[0]}get accepted(){
    return this.current[1]}putInForce(e,n){Y(this.path,Ir([e,n])),this.current=[e,n]}redacted(e){return this.current.reduce((n,r)=>r?n.replaceAll(r,"***"):n,e)}};function Ir([
    t,e=""]){return`${t}
    ${e}
    `}function di(t){let[e="",n=""]=t.split(`
    `);return[e,n===""?void 0:n]}var _r=1e3;function ui({settings:t,passwords:e,sentinelPasswords:n}){let{passwordFile:r,sentinelPassword:s}=t,o=s==="same",i=[];return r!==void 0&&i.push({of:o?
    "all":"servers",file:r,inForce:e}),typeof s=="object"&&i.push({of:"sentinels",file:s.file,inForce:n}),i}var fn=class{constructor(e,n,r,s,o){this.context=e;this.
    changing=n;this.wire=r;this.seen=s;this.sentinelOrders=o}context;changing;wire;seen;sentinelOrders;driver=new cn(this);get of(){return{all:"the topology",servers:"\
    the servers",sentinels:"the Sentinels"}[this.changing.of]}get why(){return this.driver.why}tick(e){return this.driver.tick(e)}get plan(){return this.context.plan}get secret(){
    return he(this.changing.file)}get inForce(){let{used:e="",accepted:n}=this.changing.inForce;return{used:e,accepted:n}}get parts(){let{hasServer:e,hasSentinel:n}=this.
    plan;return[...e&&this.changing.of!=="sentinels"?["server"]:[],...n?["sentinel"]:[]]}now(){return this.context.clock.now()}say(e){this.context.say(e)}putInForce(e,n){
    try{return this.changing.inForce.putInForce(e,n),!0}catch{let{keptDir:r}=this.context.settings,s=`volume: the passwords in ${r} cannot be written; the password \
    of before stays in force`;return this.say(h("error",{},s)),!1}}reconnectSentinel(){this.sentinelOrders.reconnect()}tell(e,n,r){let s=this.linkOf(e),o=this.commands(
    e,n);if(!s||o.length===0){r(s!==void 0);return}let i=0,a=0;for(let d of o){let l=c=>{c==="reply"&&i++,++a===o.length&&r(i===o.length)};s.ask(d,({kind:c})=>l(c),
    _r)}}commands(e,n){let{settings:r,accounts:s}=this.context,{of:o}=this.changing,{used:i,accepted:a}=this.inForce,d=p=>$(r,p,i).password??"",l=[`>${i}`,...a===void 0?
    []:[`>${a}`]],c=e==="server"||o!=="servers",u=r.users?s.admitOwn(e):[["ACL","SETUSER","default",...l]],f=c?u:[];return n==="use"&&e==="server"&&f.push(["CONFIG",
    "SET","masterauth",d("replication")]),n==="use"&&e==="sentinel"&&(o!=="servers"&&f.push(["SENTINEL","CONFIG","SET","sentinel-pass",d("sentinel")]),o!=="sentinel\
    s"&&f.push(["SENTINEL","SET",r.masterName,"auth-pass",d("sentinel")])),f}linkOf(e){let{plan:n}=this.context;return e==="server"?this.wire.servers.link(n.me):this.
    wire.sentinels.link(n.nearest)}askAll(e,n){let{plan:r,settings:s}=this.context,{of:o}=this.changing,i=this.seen.get(r.nearest)?.view?.master,a=o==="sentinels"?[]:
    r.servers,d=o==="servers"?[]:r.sentinels,l=async(u,f,p)=>({who:`${u}:${f}`,kind:await this.ping(u,f,e),isMaster:p}),c=[...a.map(u=>l(u,s.redisPort,u===i)),...d.
    map(u=>l(u,s.sentinelPort,!1))];Promise.all(c).then(n)}askMaster(e,n){let{plan:r,settings:s}=this.context,o=this.seen.get(r.nearest)?.view?.master;o===void 0?n(
    "silent"):this.ping(o,s.redisPort,e).then(n)}async ping(e,n,r){let{settings:s,reach:o}=this.context,i={...o?.(e,n)??{host:e,port:n},...$(s,"agent",r)};return(await Fe(
    i,["PING"],_r,be)).kind}askSeesDown(e){let n=this.linkOf("sentinel");if(!n||!this.plan.hasSentinel){e(!1);return}let{masterName:r}=this.context.settings,s=(i,a)=>new Promise(
    d=>{let l=["SENTINEL",i,r];n.ask(l,c=>d(c.kind==="reply"?a(c.reply).flatMap(u=>u.flags):[]),_r)}),o=[s("MASTER",i=>[pe(i).master]),s("REPLICAS",nn),s("SENTINELS",
    tn)];Promise.all(o).then(i=>e(i.flat().includes("s_down")))}};var Tc=5e3;function fi(t,e,n){if(t.server.state!=="running")return!1;let r=n!==void 0&&n>=t.server.since;if(e&&!r)return!0;let s=Math.max(t.now-Tc,n??t.server.since),
    o=ce(t)>=s?N(t)?.role:void 0;if(o!=="master")return o==="replica";let{master:i,votes:a}=M(t,s);return i===t.plan.me&&a>=v(t.plan.sentinels.length)}function x(t,e,n=Lc){return{memory:t,orders:[],needs:n,why:e}}var Lc={};function ke({orders:t,needs:e,why:n,say:r,again:s},o){return{memory:o,orders:t,needs:e,why:n,
    say:r,again:s}}function Et(t,e){let n,r,s=[],o=[],i=[];for(let a of Q(t)){let d=t.servers.get(a),l=S(d,e);l?l.role==="master"?n??=a:l.priority>0&&(r??=a):t.now-e>=1e3&&j(d,t.now)?
    o.push(a):!d||d.askedAt<e?i.push(a):W(d)?s.push(a):d.contact!=="refused"&&i.push(a)}return{master:n,promotable:r,reserved:s,silent:o,unknown:i}}var pi=400,Dc=2e3;function ze(t,{among:e,since:n,linked:r,slow:s,downAfterMs:o=0}){let i=new Set(s),a=Math.max(n,t.now-Dc),d,l;for(let c of e){let u=t.servers.get(
    c),f=S(u,a);if(!f){if(t.now-n>=pi&&j(u,t.now,pi)&&i.add(c),$c(t,c,a,t.now-n>=o))continue;d??=`no answer from ${c} yet`;continue}if(f.role!=="replica"||f.priority===
    0)continue;if(!r&&f.linkUp){d??=`${c} still reads from the old master`;continue}let p=!l||f.offset>l.offset,m=l&&f.offset===l.offset&&i.has(l.address)&&!i.has(c);
    (p||m)&&(l={address:c,offset:f.offset})}return d!==void 0?{kind:"wait",why:d,slow:[...i]}:l?{kind:"found",...l}:{kind:"none"}}function $c(t,e,n,r){let s=t.servers.
    get(e);if(s?.contact==="refused"&&s.askedAt>=n)return!0;let o=t.sentinels.get(t.plan.nearest);return r&&o!==void 0&&o.replicasAt>=n&&(o.replicas?.get(e)??"").includes(
    "down")}var jc=2e3,mi=1e3,hi=5e3,Fc=500,Kc=1e4;function Ie(t,e,n,r,{followers:s=[],after:o}={}){let i=fe(t,e,o);return{phase:"elect",heir:n,offset:r,election:i,number:0,
    since:t.now,followers:s,leaving:[]}}function pn(t,e,n){if(e.phase==="elect"){let r=qe(t,e.election,n);if(r.outcome==="lost")return r;if(r.outcome==="going"){let o=e.
    followers.length>0?{servers:100,...r.needs}:r.needs;return{...r,needs:o,switching:{...e,election:r.election}}}let s={...e.election,epoch:r.epoch};return Hc(t,{...e,
    election:s},n)}if(Qe(t,e.election)){let{old:r,epoch:s}=e.election,o={...e,phase:"elect",election:fe(t,r,s)};return Ne(o,"this agent did not run for a while",{sentinels:0})}
    return e.phase==="leave"?Bc(t,e):e.phase==="choose"?Uc(t,e,n):Vc(t,e,n)}function Ne(t,e,n={},r=[]){return{outcome:"going",switching:t,orders:r,needs:n,why:e}}function Hc(t,e,n){
    let{followers:r}=e;if(r.length===0)return Rr(t,e,n);let s=r.find(a=>S(t.servers.get(a),e.since)?.role==="master");if(s!==void 0)return Rr(t,{...e,heir:s},n);let o=r.
    map(a=>({do:"follow",server:a,master:a,number:n()})),i=o.map(({number:a})=>a);return Ne({...e,phase:"leave",since:t.now,leaving:i},"replicas leave the old maste\
    r",{},o)}function Bc(t,e){let{now:n,results:r}=t,s=e.leaving.map(o=>r.get(o));return s.includes("failed")||n-e.since>=mi?{outcome:"lost",why:"a replica does not\
     say that it has left the old master"}:s.includes(void 0)?Ne(e,"replicas leave the old master"):Ne({...e,phase:"choose",since:n},"comparing replication offsets",
    yi)}var yi={own:0,servers:0,sentinels:0};function Uc(t,e,n){let{since:r,followers:s}=e;if(s.some(l=>S(t.servers.get(l),r)?.role==="master")||gt(t,r))return{outcome:"\
    lost",why:"a Sentinel was elected meanwhile",again:bt};let i=ze(t,{among:s,since:r,linked:!0,slow:[]}),a=M(t,r).answered>=v(t.plan.sentinels.length);if(i.kind===
    "found"&&a)return Rr(t,{...e,heir:i.address,offset:i.offset},n);if(i.kind==="none")return{outcome:"lost",why:"none may be promoted"};let d=i.kind==="wait"?i.why:
    "asking the Sentinels once more";return t.now-r>=mi?{outcome:"lost",why:d}:Ne(e,d,yi)}function Rr(t,e,n){let{heir:r}=e,s=n(),o={...e,phase:"promote",number:s,since:t.
    now};return Ne(o,`promoting ${r}`,{},[{do:"follow",server:r,number:s}])}function Vc(t,e,n){let r=t.results.get(e.number),s=S(t.servers.get(e.heir),e.since);if(r===
    "done"||s?.role==="master"){let{epoch:i}=e.election;return{outcome:"promoted",epoch:i,orders:Xe(t,e.heir,i,n())}}if(r==="refused")return{outcome:"lost",why:`${e.
    heir} refuses to be promoted`};if(t.now-e.since>=jc)return{outcome:"lost",why:`${e.heir} does not answer`};let o=e.heir===t.plan.me?{own:100}:{servers:100};return Ne(
    e,`promoting ${e.heir}`,o)}function Xe(t,e,n,r){let s=new Set(t.plan.servers);for(let{address:o}of R(t)?.info?.replicas??[])s.add(o);return s.delete(e),[{do:"an\
    nounce",master:e,epoch:n,number:r},...[...s].map(o=>({do:"follow",server:o,master:e}))]}function ye(t,e,n){return{heir:e,epoch:n,since:t.now,toldAt:t.now}}function ge(t,e,n){
    let{now:r,plan:s}=t,{heir:o,epoch:i,since:a,toldAt:d}=e,l=M(t,a);return l.epoch>=i&&l.votes>=v(s.sentinels.length)||r-a>=Kc?{orders:[]}:r-d<Fc?{promoted:e,orders:[]}:
    {promoted:{...e,toldAt:r},orders:[{do:"announce",master:o,epoch:i,number:n()}]}}var Tr=1e3,gi=1e3,Wc=1e3,Gc=3e3;function wi(t,e,n,r){let{now:s,plan:o}=t;if(e.switching)return xt(t,e,e.switching,"master-down",r);let i=N(t);if(e.promoted&&i)return Lr(
    t,e,e.promoted,r);if(i?.role!=="replica"||i.priority===0)return{memory:Mt,orders:[],needs:{},why:"not a replica that may be promoted"};if(Ee(i)&&!n)return{memory:Mt,
    orders:[],needs:{},why:"the master is heard of"};let a={sentinels:200,own:500},d=Be(i,o.me)?M(t,s-Tr).master:i.master;if(d===void 0)return{memory:Mt,orders:[],needs:a,
    why:"nobody is named",again:100};let l=0;for(let b of t.sentinels.values()){let E=P(b,s-Tr);if(E?.elected)return{memory:Mt,orders:[],needs:a,why:"a Sentinel was\
     elected for a failover",again:200};E&&E.master===d&&(E.subjectivelyDown||E.objectivelyDown)&&l++}if(l<v(o.sentinels.length))return{memory:Mt,orders:[],needs:a,
    why:`${l} Sentinels consider the master down`,again:100};let c=e.downSince??s,u={...e,downSince:c};if(e.notBefore!==void 0&&s<e.notBefore)return{memory:u,orders:[],
    needs:a,why:"an election came to nothing",again:100};let f=o.servers.filter(b=>b!==d),p={...a,servers:50,own:50,replicas:300},m=Math.max(c,s-Tr);if(f.some(b=>S(
    t.servers.get(b),m)?.role==="master"))return{memory:u,orders:[],needs:{...a,servers:200},why:"another is master already",again:200};let y=ze(t,{among:f,since:c,
    linked:!0,slow:[],downAfterMs:Gc});if(y.kind==="wait")return{memory:u,orders:[],needs:p,why:y.why,again:50};if(y.kind==="none")return{memory:u,orders:[],needs:p,
    why:"none may be promoted",again:200};if(y.address!==o.me){let b=e.leftSince??s,E=`${y.address} is more up to date`;if(s-b<Wc)return{memory:{...u,leftSince:b},orders:[],
    needs:p,why:E,again:200}}let g=f.filter(b=>S(t.servers.get(b),m)),w=S(t.servers.get(d),m)?.role==="master",A=g.filter(b=>t.servers.get(b)?.info?.priority!==0);if(o.
    strict&&w&&A.length<v(o.servers.length))return{memory:u,orders:[],needs:{...a,servers:200},why:"the master answers this agent, and too few replicas do that may \
    be promoted",again:200};let k=Ie(t,d,y.address,y.offset,{followers:g});return xt(t,u,k,"master-down",r)}var Mt={};function Lr(t,e,n,r){let{promoted:s,orders:o}=ge(
    t,n,r),i=s?{sentinels:200}:{};return{memory:{...e,promoted:s},orders:o,needs:i,why:`promoted ${n.heir}`,again:200}}function xt(t,e,n,r,s){let{now:o}=t,i=pn(t,n,
    s);if(i.outcome==="going")return{memory:{...e,switching:i.switching},orders:i.orders,needs:{own:100,...i.needs},why:i.why,again:50};let a={...e,switching:void 0,
    notBefore:o+gi};if(i.outcome==="lost"){let l=o+(i.again??gi),c=i.why.replaceAll(" ","-");return{memory:{...a,notBefore:l,lost:i.why},orders:[],needs:{sentinels:200},
    why:i.why,say:e.lost===i.why?[]:[h("switch-lost",{to:n.heir,reason:c})],again:200}}let d=n.election.old;return{memory:{...a,promoted:ye(t,n.heir,i.epoch),lost:void 0},
    orders:i.orders,needs:{own:0,sentinels:100},why:`promoted ${n.heir}`,say:[h("switched",{to:n.heir,epoch:i.epoch,offset:n.offset,reason:r,"old-master":d})]}}var Yc=1e4,Ot=2500;function bi(t,e,n){let{candidacy:r,durable:s}=e;if(r.switching){let i=xt(t,r,r.switching,"most-up-to-date",n);return ke(i,{candidacy:i.memory,
    durable:s})}let o=N(t);if(r.promoted&&o){let i=Lr(t,r,r.promoted,n);return ke(i,{candidacy:i.memory,durable:s})}return o?.role!=="replica"||o.linkUp?vi(e,"no ca\
    ndidate"):s.candidate?qc(t,e,o,n):s.linked?vi(e,"was linked to its master"):Qc(t,e,o)}function vi(t,e){return{memory:Object.keys(t.candidacy).length===0?t:{...t,
    candidacy:{}},orders:[],needs:{},why:e}}function Qc(t,e,n){let{plan:r,now:s}=t,o=Et(t,Math.max(t.server.since,s-Ot)),i=t.servers.get(n.master),a=S(i,s-Ot),d=W(i)||
    a!==void 0&&a.role==="master",l=o.promotable!==void 0||o.reserved.length>0&&!t.promoteOrdered;if(n.syncing||d||o.master||l)return{memory:{...e,candidacy:{}},orders:[],
    needs:{servers:500},why:"its master is there"};let c=e.candidacy.waitingSince??s,u={waitingSince:c},f=t.promoteOrdered&&o.unknown.length===0;if(s-c<r.whenAbandonedAfter&&
    !f){let y=r.whenAbandonedAfter/1e3,g=`its master ${n.master} is away and never let it in; after ${y} s it stands for election`;return{memory:{...e,candidacy:u},
    orders:[],needs:{servers:500},why:g,again:500}}let p=Tt(t),m=f?{reason:"ordered-by-a-person"}:{reason:"never-let-in",after:`${r.whenAbandonedAfter/1e3}s`};return{
    memory:{candidacy:{},durable:{...e.durable,candidate:{position:p}}},orders:[{do:"show-position",position:p}],needs:{},why:"stands for election",say:[h("candidat\
    e",{master:n.master,position:ft(p),...m})]}}function qc(t,e,n,r){let{plan:s,now:o}=t,{candidacy:i,durable:a}=e,d=i.standingSince??o,l=M(t,o-Ot),c=zc(i,l.master,
    o),u={...i,waitingSince:void 0,standingSince:d,named:c},f=w=>({memory:{candidacy:u,durable:a},orders:[],needs:{positions:1e3,sentinels:1e3,servers:500},why:w,again:500});
    if(i.notBefore!==void 0&&o<i.notBefore)return f("an election came to nothing");if(n.loading)return f("reads its file");let p=Et(t,Math.max(t.server.since,o-Ot));
    if(p.master)return f(`${p.master} is master`);if(c&&c.master!==s.me&&!Xc(t.servers.get(c.master),c.since))return f(`asking ${c.master}, which the Sentinels name`);
    if(p.unknown.length>0)return f(`asking ${p.unknown.join(" ")}`);if(t.promoteOrdered)return Si(t,e,u,c?.master??n.master,n,r,"ordered");let m=Jc(t),y=v(s.servers.
    length);if(m.count<y)return f(`${m.count} of ${s.servers.length} servers are up as candidates, ${y} must`);if(l.answered<v(s.sentinels.length))return f(`${l.answered}\
     Sentinels answer`);let g=m.exact<y||(m.position?.epoch??0)<l.epoch;return s.whenAbandoned==="promote-if-certain"&&g?f(`who has every confirmed write is not cer\
    tain (${m.exact} of ${s.servers.length} servers know their exact position, ${y} must; the newest in epoch ${m.position?.epoch??0}, the Sentinels know of ${l.epoch}\
    ): bring the last master back, or give up what only others have: promote (see the runbook)`):o-d<Yc?f("waits for those that start later"):m.best!==s.me?f(`${m.best}\
     is the most up-to-date one`):Si(t,e,u,c?.master??n.master,n,r,"most-up-to-date")}function Si(t,e,n,r,s,o,i){let a=Ie(t,r,t.plan.me,s.offset),d=xt(t,n,a,i,o),l=e.
    durable.candidate?.position,c=h("candidate-chosen",{reason:i,position:l&&ft(l),loss:"what-only-servers-that-are-away-hold"});return{...d,memory:{candidacy:d.memory,
    durable:e.durable},say:[c,...d.say??[]]}}function zc({named:t},e,n){if(e!==void 0)return t?.master===e?t:{master:e,since:n}}function Xc(t,e){return t!==void 0&&
    (t.contact==="answered"?t.infoAt:t.askedAt)>=e}function Jc(t){let e=0,n=0,r,s;for(let o of t.plan.servers){let i=t.servers.get(o);if(!i?.position||i.positionAt<
    t.now-Ot||i.contact==="refused")continue;let{position:a}=i;e++,a.epoch>0&&n++,(!s||Es(a,s)>0)&&(r=o,s=a)}return{count:e,exact:n,best:r,position:s}}var mn=100,Je=1e3,Ai=200,Zc=50,eu=1e4,tu=2,nu=.7,Cr=2500;function Ei(t,e,n){let r=N(t);return r?r.role==="master"?ru(t,e,r,n):ou(t,e,r):{memory:{care:e.care.role===
    void 0?e.care:{...e.care,role:void 0,file:void 0},durable:e.durable},orders:[],needs:{own:Ai},why:"no server to look after"}}function ru(t,{care:e,durable:n},r,s){
    let o=[],i=[],a=Mi(t.plan,e,r,!0,!1);o.push(...a.orders),e.role!=="master"&&(o.push({do:"set-fact",fact:"first-start",holds:!1}),n.candidate&&o.push({do:"show-p\
    osition"}),r.priority!==0&&(o.push({do:"set-priority",value:0}),i.push(h("priority",{value:0,reason:"master"})))),t.promoteOrdered&&o.push({do:"forget-promote"});
    let d=e.mark,l="master";if(t.plan.persistent&&s&&!r.loading){let p=M(t,t.now-Cr),m=p.master===t.plan.me&&p.votes>=v(t.plan.sentinels.length),y=Math.max(1,p.epoch),
    g=d&&ce(t)-d.at>=Je*nu,w=r.replicas.filter(({online:E})=>E).map(({address:E})=>E),A=d?.replicas.length!==w.length||w.some(E=>!d?.replicas.includes(E)),k=d&&t.now-
    d.at>=eu,b=!d||d.epoch!==y||g&&(r.changes!==d.changes||A)||k;m&&b&&(o.push({do:"mark",epoch:y,offset:r.offset}),d={epoch:y,changes:r.changes+tu,replicas:w,at:t.
    now},l="master, marked")}let c=n.seenAsMaster&&!n.candidate&&!n.linked,u={care:{role:"master",followed:e.followed,file:a.holds,mark:d},durable:c?n:{...n,seenAsMaster:!0,
    candidate:void 0,linked:!1}},f=su(t)?Zc:Je;return{memory:u,orders:o,needs:{own:Je,sentinels:f},why:l,say:i}}function su({now:t,plan:e,sentinels:n}){let r=P(n.get(
    e.nearest),t-Cr);return r?.master!==e.me?!1:[...n.values()].some(s=>{let o=P(s,t-Cr);return o!==void 0&&o.epoch<r.epoch})}function ou(t,{care:e,durable:n},r){let s=[],
    o=[],i=r.linkUp&&!r.syncing&&!r.loading,a=i||n.candidate?Je:Ai,d={own:iu(t)?0:a,nearest:Je},{raisedAt:l}=e,c=n.seenAsMaster||!n.linked||e.role==="replica"&&e.file===
    void 0,u=Mi(t.plan,e,r,i,c);s.push(...u.orders),i&&(n.candidate&&s.push({do:"show-position"}),t.promoteOrdered&&s.push({do:"forget-promote"}),r.priority===0&&!n.
    cutOff&&(l===void 0||ce(t)-l>=Je/2)&&(s.push({do:"set-priority",value:mn}),o.push(h("priority",{value:mn,reason:"in-step"})),l=t.now));let f=n.seenAsMaster||i&&
    (!n.linked||n.candidate);return{memory:{care:{role:"replica",followed:Be(r,t.plan.me)?e.followed:r.master,file:u.holds,raisedAt:l},durable:f?{...n,seenAsMaster:!1,
    linked:n.linked||i,candidate:i?void 0:n.candidate}:n},orders:s,needs:d,why:i?"replica in step":"replica not in step",say:o}}function Mi({persistent:t},{file:e},n,r,s){
    let o=n.loading&&n.syncing,i=e==="copying"||e==="outdated";return t&&(o||r&&n.rewriting&&s&&!i)?{orders:e==="copying"?[]:[{do:"set-fact",fact:"outdated",holds:!0}],
    holds:o?"copying":"outdated"}:i&&(!r||n.rewriting)?{orders:[],holds:"outdated"}:r?e==="complete"||n.rewriting?{orders:[],holds:e??"unknown"}:{orders:["incomplet\
    e","outdated"].map(d=>({do:"set-fact",fact:d,holds:!1})),holds:"complete"}:{orders:[],holds:void 0}}function iu(t){let e=t.sentinels.get(t.plan.nearest);return e?.
    view?.master===t.plan.me&&e.viewAt>=ce(t)}var au=500,du=1e3;function xi(t,e,n,r){let{now:s,plan:o}=t;if(!jt(t))return{memory:e.goneAt===void 0?e:{slow:[],lastMs:e.lastMs},orders:[],needs:{},why:"the ser\
    ver is there"};let i=e.goneAt??s,a=e.goneAt===void 0?{...e,goneAt:i}:e;if(r)return{memory:a,orders:[],needs:{},why:"the hand-over goes on"};if(a.switching)return Dr(
    t,a,n);if(a.promoted){let{promoted:w,orders:A}=ge(t,a.promoted,n),k=w?{sentinels:200}:{};return{memory:{...a,promoted:w},orders:A,needs:k,why:`${a.promoted.heir}\
     was promoted`,again:200}}let d=P(t.sentinels.get(o.nearest),Math.max(i,s-500)),l={nearest:100};if(!d)return{memory:a,orders:[],needs:l,why:"asking the nearest \
    Sentinel",again:100};if(d.master!==o.me)return{memory:{slow:[],goneAt:i,lastMs:e.lastMs},orders:[],needs:{},why:`${d.master} is named`};if(s-i>o.downAfter+2e3)return{
    memory:a,orders:[],needs:{},why:"left to the Sentinels and the other agents"};if(a.notBefore!==void 0&&s<a.notBefore)return{memory:a,orders:[],needs:l,why:"an e\
    lection came to nothing",again:100};let c=Q(t),u=Math.max(i,s-du),f=w=>S(t.servers.get(w),u),p=c.find(w=>f(w)?.role==="master"),{ordered:m}=a;if(p!==void 0&&p===
    m?.heir){let w=Ie(t,o.me,p,f(p)?.offset??0,{after:m.epoch});return Dr(t,{...a,switching:w},n)}if(p!==void 0)return{memory:a,orders:[],needs:{...l,servers:200},why:`${p}\
     is master already`,again:200};let y=ze(t,{among:c,since:i,linked:!1,slow:a.slow});if(y.kind==="wait")return{memory:{...a,slow:y.slow},orders:[],needs:{...l,servers:20,
    replicas:500},why:y.why,again:20};if(y.kind==="none")return{memory:a,orders:[],needs:{...l,servers:200},why:"no replica may be promoted",again:200};let g=Ie(t,o.
    me,y.address,y.offset,{after:m?.epoch});return Dr(t,{...a,switching:g},n)}function Dr(t,e,n){let{now:r}=t,s=e.switching,o=pn(t,s,n);if(o.outcome==="going")return{
    memory:{...e,switching:o.switching},orders:o.orders,needs:{own:100,...o.needs},why:o.why,again:50};let i={...e,switching:void 0};if(o.outcome==="lost"){let{phase:d,
    heir:l,election:c}=s,u=d==="promote"?{heir:l,epoch:c.epoch}:e.ordered;return{memory:{...i,notBefore:r+au,lost:o.why,ordered:u},orders:[],needs:{nearest:100},why:o.
    why,say:e.lost===o.why?[]:[h("switch-lost",{to:s.heir,reason:o.why.replaceAll(" ","-")})],again:100}}let a=Math.round(r-(e.goneAt??r));return{memory:{...i,promoted:ye(
    t,s.heir,o.epoch),lastMs:a},orders:o.orders,needs:{sentinels:200},why:`${s.heir} was promoted`,say:[h("switched",{to:s.heir,epoch:o.epoch,offset:s.offset,reason:"\
    server-gone",after:`${a}ms`})]}}var Fr=2e3,oe=500,lu=5e3;function Oi(t,{cutOff:e,durable:n}){if(t.server.state!=="running"||n.candidate)return x(hn(n),"no replica that runs");let r=N(t);if(!r)
    return x({cutOff:yn,durable:n},"asking the own server");if(r.role!=="replica")return x(hn(n),"no replica");if(Ee(r))return x(hn(n),"the master is heard of");let s={
    own:oe,servers:oe,sentinels:oe};return{...(n.cutOff?uu:cu)(t,{cutOff:e,durable:n},r),needs:s}}function cu(t,{cutOff:e,durable:n},r){let{now:s,plan:o}=t,i=jr(t,"\
    sentinels")<v(o.sentinels.length)&&jr(t,"servers")<v(o.servers.length),a=o.strict&&!r.linkUp&&S(t.servers.get(r.master),s-2*oe)?.role==="master";if(!(i||a)||r.priority===
    0)return x({cutOff:yn,durable:n},"the master is not heard of");let d=e.aloneSince??s;return s-d<Fr?{...x({cutOff:{aloneSince:d},durable:n},i?"nobody answers":"n\
    o link to a master that answers"),again:oe}:$r(t,0,yn,{...n,cutOff:!0},"cut-off")}function uu(t,{cutOff:e,durable:n},r){let{now:s,plan:o}=t,{orderedAt:i}=e,a=i===
    void 0||ce(t)-i>=oe,d=(m,y)=>r.priority>0&&a?$r(t,0,{backSince:y},n,"cut-off"):{...x({cutOff:{orderedAt:i,backSince:y},durable:n},m),again:oe};if(jr(t,"sentinel\
    s")<v(o.sentinels.length))return d("cut off");let l=Q(t).map(m=>S(t.servers.get(m),s-Fr));if(l.some(m=>m&&(m.role==="master"||m.offset>r.offset)))return d("was \
    cut off, and another is more up to date");let u=e.backSince??s,f=l.filter(m=>m!==void 0).length+1>=v(o.servers.length);if(!f&&s-u<lu)return d("was cut off, and \
    waits for those that may be more up to date",u);let p=f?"most-up-to-date":"nobody-else";return a?r.priority>0?x(hn(n),p):$r(t,mn,{backSince:u},n,p):{...x({cutOff:{
    orderedAt:i,backSince:u},durable:n},p),again:oe}}function $r(t,e,n,r,s){return{memory:{cutOff:{...n,orderedAt:t.now},durable:r},orders:[{do:"set-priority",value:e}],
    needs:{},why:s,say:[h("priority",{value:e,reason:s})],again:oe}}var yn={};function hn(t){return{cutOff:yn,durable:t.cutOff?{...t,cutOff:void 0}:t}}function jr(t,e){
    let n=0;for(let r of t[e].values())r.contact!=="refused"&&(r.answeredAt??-1/0)>=t.now-Fr&&n++;return n}var fu=200,Pi=1500,pu=5e3,mu=3e3,hu=1e3;function ki(t,e,n,r){let o=r!==void 0&&N(t)?.role==="master"?yu(t,r):e.turned,i=gu(t,e,n,o,r);return o===void 0?i:ke(i,{
    ...i.memory,turned:o})}function yu(t,e){return{from:e,epoch:M(t,t.now-pu).epoch,at:t.now}}function gu(t,e,n,r,s){let{plan:o,now:i}=t,a=N(t);if(!a)return{memory:{},
    orders:[],needs:{},why:"no server"};if(!n)return{memory:{},orders:[],needs:{},why:"a hand-over is at work"};let d=a.role==="master",l=L=>L===void 0||L===o.me||L===
    a.master;if(!d&&l(P(t.sentinels.get(o.nearest),i-Pi)?.master))return{memory:{},orders:[],needs:{},why:"follows whom its Sentinel names"};let c=M(t,i-Pi);if(!(c.
    votes>=v(o.sentinels.length))||l(c.master))return{memory:{},orders:[],needs:d?{}:{sentinels:200},why:"nobody else is named by a majority"};let f=c.master;if(d&&
    r?.from===f&&c.epoch<=r.epoch&&i-r.at<o.failoverTimeout)return{memory:{},orders:[],needs:{sentinels:500},why:"the Sentinels have yet to name this server"};let m=e.
    master===f&&e.since!==void 0?e.since:i,{orderedAt:y}=e,g={since:m,master:f,orderedAt:y};if(y!==void 0&&i-y<hu)return{memory:g,orders:[],needs:{own:100},why:`tol\
    d to follow ${f}`,again:100};let w={own:100,sentinels:100,servers:100},A=Be(a,o.me)&&f===(s??f);if(A&&i-m<hi)return{memory:g,orders:[],needs:w,why:`has left ${f}\
     for an election`,again:100};let k=M(t,m+fu),b=k.votes>=v(o.sentinels.length)&&k.master===f,E=S(t.servers.get(f),m)?.role==="master",K=S(R(t),m)===a,z=o.strict&&
    d&&i-m>=mu;return!b||!K||!(E||z||A)?{memory:g,orders:[],needs:w,why:`${f} is named; asking again`,again:50}:{memory:{orderedAt:i},orders:[{do:"follow",server:o.
    me,master:f},...d?[{do:"drop-clients"}]:[]],needs:{own:0},why:d?`replaced by ${f}`:`follows ${f}`,say:[h(d?"demote":"follow",{"new-master":f,epoch:c.epoch})]}}var Kr=5e3,Hr=1e3,wu=Kr+1e3,vu=1e4;function Ii(t,e,n,r){let{now:s,plan:o}=t,i=(g,w={})=>({memory:Ni,orders:[],needs:w,why:g});if(N(t)?.role!=="master")return i(
    "not master");if(!n)return i("a switch is at work");if(e.told){let{promoted:g,orders:w}=ge(t,e.told,r);return{memory:g?{told:g}:Ni,orders:w,needs:{sentinels:g?200:
    Kr},why:"was elected again",again:200}}let a=Su(t),d=[...a.keys()].filter(g=>g!==o.me),l=a.get(o.me)??0;if(l===0||d.length===0)return i("the Sentinels agree",{sentinels:Kr});
    let c=e.since??s,u={...e,since:c},f=`${d.join(" and ")} named beside ${o.me} in one epoch`,p=(g,w=u)=>({memory:w,orders:[],needs:{sentinels:Hr,servers:Hr},why:g});
    if(e.election===void 0){if(s-c<vu)return p(f);let g=bu(t,l>=v(o.sentinels.length)?[]:d);if(g!==void 0){let w=`${o.me},${d.join(",")}`,A=`${w} ${g}`;return{...p(
    `${g} may be master too`,{...u,said:A}),say:e.said===A?[]:[h("sentinels-disagree",{named:w,reason:`${g}-may-be-master`})]}}}let m=qe(t,e.election??{...fe(t,o.me),
    isSettling:!0},r);if(m.outcome==="going"){let{election:g,orders:w,needs:A,why:k}=m;return{memory:{...u,election:g},orders:w,needs:A,why:k,again:50}}if(m.outcome===
    "lost")return p(m.why,{...u,election:void 0,since:s});let{epoch:y}=m;return{memory:{told:ye(t,o.me,y)},orders:[{do:"announce",master:o.me,epoch:y,number:r()}],needs:{
    sentinels:100},why:"was elected again",say:[h("settled-disagreement",{epoch:y,named:`${o.me},${d.join(",")}`})]}}var Ni={};function Su(t){let e=-1,n=new Map;for(let r of t.
    sentinels.values()){let s=P(r,t.now-wu);if(s){if(s.failoverInProgress)return new Map;s.epoch<e||(s.epoch>e&&n.clear(),e=s.epoch,n.set(s.master,(n.get(s.master)??
    0)+1))}}return n}function bu(t,e){let{plan:n,now:r,servers:s}=t,o=i=>S(s.get(i),r-2*Hr);return Q(t).find(i=>o(i)?.role==="master")??e.find(i=>o(i)?.master!==n.me)}var we=250,_i=250,Ri=1500,Au=500,Ti=6e3,Eu=1e3,Br=1e3,Mu=700,Li=5e3;function Ci(t,e,n){let{plan:r,now:s}=t,{fence:o,durable:i}=e;if(!(r.strict||r.detectNodeLoss)||
    r.minReplicas===0)return{memory:e,orders:[],needs:{},why:"no fence in this topology"};let a=N(t);if(!a)return{memory:gn(e),orders:[],needs:{},why:"no server"};if(a.
    role!=="master")return i.fenced?ji(e,"no longer master"):{memory:gn(e),orders:[],needs:{},why:"not master"};if(!n)return{memory:i.fenced?Fi(e):gn(e),orders:[],needs:{},
    why:"a hand-over is at work"};if(i.fenced)return Pu(t,e,a);let d=Ou(t,a);if(d.replicas>=r.minReplicas)return xu(t,e);let{reassuredAt:l}=o,c=wn,u="too few replic\
    as confirm; a majority of the Sentinels answers";if(l!==void 0&&s-l<we)return{memory:e,orders:[],needs:c,why:u,again:we-(s-l)};let f=o.doubtSince??s,p=Iu(t,f);return p>=
    v(r.sentinels.length)?{memory:{fence:{reassuredAt:s},durable:i},orders:[],needs:c,why:u,again:we}:s-f<_i||d.askedAt<f?{memory:{fence:{doubtSince:f},durable:i},orders:[],
    needs:{confirmed:0,sentinels:s-f,own:we},why:"too few replicas confirm; asking the Sentinels",again:50}:Di(t,e,p,"too-few-replicas-confirm-and-no-majority-answe\
    rs")}function xu(t,e){let{plan:n,now:r,sentinels:s,server:o}=t,i={memory:gn(e),orders:[],needs:wn,why:"replicas confirm"},a=c=>c?.master===n.me&&Ur(c),d=r-o.since>=
    Li;if(!n.strict||!d||!a(P(s.get(n.nearest),r-Ri)))return i;let l=[...s.values()].filter(c=>a(P(c,r-_i)));return l.length<n.sentinels.length?{...i,needs:{...wn,sentinels:50}}:
    Di(t,e,l.length,"all-sentinels-consider-it-down")}function Di({plan:t,now:e},{durable:n},r,s){return{memory:{fence:{fencedAt:e,pausedAt:e},durable:{...n,fenced:!0}},
    orders:[{do:"pause",ms:t.downAfter+Ti}],needs:$i,why:"cut off: writes are paused",say:[h("fenced",{answering:r,of:t.sentinels.length,reason:s})],again:200}}function Ou(t,e){
    let{confirmed:n,now:r,confirmPendingSince:s=r}=t;if(r-s>=Au)return{askedAt:r,replicas:0};if(n&&r-n.askedAt<Ri)return n;let o=e.replicas.filter(({online:i,lagMs:a})=>i&&
    a<=Br).length;return{askedAt:R(t)?.infoAt??-1/0,replicas:o}}var wn={confirmed:we,own:1e3},$i={own:200,sentinels:200};function Pu(t,e,n){let{plan:r,now:s}=t,{fencedAt:o=s,
    pausedAt:i}=e.fence,a=R(t)?.infoAt??o,d=n.replicas.filter(({online:g,lagMs:w})=>g&&a-w-Br>=o).length,l=Math.max(o+1,s-Br),c=M(t,l),u=c.answered===0||c.master===
    r.me&&!c.failoverInProgress,f=u&&d>=r.minReplicas?e.fence.heardSince??s:void 0,p=ku(t,l)>=v(r.sentinels.length),m=f!==void 0&&s-f>=Li&&!Nu(t,l);if(u&&p||m)return ji(
    e,"no longer cut off");let y=i===void 0||s-i>=Eu;return{memory:{fence:{fencedAt:o,pausedAt:y?s:i,heardSince:f},durable:e.durable},orders:y?[{do:"pause",ms:r.downAfter+
    Ti}]:[],needs:$i,why:"cut off: writes are paused",again:200}}function ji(t,e){return{memory:Fi(t),orders:[{do:"unpause"}],needs:wn,why:e,say:[h("fence-lifted")]}}
    function ku(t,e){let n=Math.max(Mu,t.plan.downAfter/2),r=0;for(let s of t.sentinels.values()){let o=P(s,e);(o!==void 0&&!Ur(o)&&o.heardMs<=n||!o&&W(s)&&s.askedAt>=
    e)&&r++}return r}function Nu(t,e){return[...t.sentinels.values()].some(n=>{let r=P(n,e);return r!==void 0&&Ur(r)})}function Ur({subjectivelyDown:t,objectivelyDown:e}){
    return t||e}function Iu(t,e){let n=0;for(let{contact:r,askedAt:s}of t.sentinels.values())s>=e&&r!=="refused"&&r!=="silent"&&r!=="unknown"&&n++;return n}function gn(t){
    return Object.keys(t.fence).length===0?t:{...t,fence:{}}}function Fi({durable:t}){return{fence:{},durable:{...t,fenced:!1}}}var Ki=15e3,_u=2e3,Ru=150;function Wr(t,e,n){let{now:r,plan:s}=t,{heir:o,epoch:i,pausedAt:a}=e,d=Math.round(t.realNow-a),l=t.isProxied?r+Ru:void 0,c=Xe(t,o,i,n()),
    u=l===void 0?Lu(c,s.me):c.filter(f=>!Vr(f,s.me));return{memory:{...e,phase:"agree",epoch:i,since:r,lastMs:d,retiresAt:l,promoted:ye(t,o,i)},orders:[...u,{do:"dr\
    op-clients"}],needs:{sentinels:0,servers:0},why:"telling all",again:20}}function Hi(t,e,n){let{since:r,retiresAt:s,heir:o}=e;if(s!==void 0){let a="waiting until\
     the proxies know of the heir";if(t.now<s)return{memory:e,orders:[],needs:{},why:a,again:s-t.now};let d={do:"follow",server:t.plan.me,master:o};return{memory:{...e,
    retiresAt:void 0},orders:[d,{do:"drop-clients"}],needs:{sentinels:0,servers:0},why:"follows the heir",again:20}}let i=Ui(t,r);if(i)return G(e,"handed over",[h("\
    handed-over",{to:i,epoch:e.epoch,"writes-paused":`${e.lastMs}ms`})]);if(t.now-r<Ki){let a=e.promoted&&ge(t,e.promoted,n);return{memory:{...e,promoted:a?.promoted},
    orders:a?.orders??[],needs:{sentinels:50,servers:50},why:"waiting until the Sentinels name the heir",again:20}}return G(e,"the Sentinels do not agree",[h("hand-\
    over-unconfirmed",{reason:`the-Sentinels-do-not-name-${e.heir}`},", which is master; writes to this server stay paused")])}function vn(t,e,n,r){return{memory:{...e,
    phase:"by-sentinel",heir:n,since:t.now},orders:[],needs:{sentinels:0,servers:0},why:"asking whom the Sentinels name",say:[h("failover-wanted",{reason:r})],again:20}}
    function Bi(t,e,n){let{now:r,plan:s}=t,{since:o}=e,i=Ui(t,o);if(i){let u=Math.round(t.realNow-e.pausedAt),f=G({lastMs:u},"handed over",[h("handed-over",{to:i,by:"\
    sentinel","writes-paused":`${u}ms`})]);return{...f,orders:[{do:"follow",server:s.me,master:i},{do:"drop-clients"},...f.orders]}}if(r-o>=Ki)return G(e,"the Senti\
    nels did not agree",[h("hand-over-failed",{reason:"the-Sentinels-did-not-agree"},"; writes stay paused, the shutdown waits for the replicas")]);let a=M(t,o);if(Tu(
    t,e,a))return Wr(t,e,n);let{askedFailoverAt:d}=e,c=(d===void 0||r-d>=_u)&&a.master===s.me;return{memory:c?{...e,askedFailoverAt:r}:e,orders:c?[{do:"ask-failover"}]:
    [],needs:{sentinels:100,servers:100},why:"waiting for the failover of a Sentinel",again:100}}function Tu(t,e,n){let{heir:r,epoch:s,since:o,pausedUntil:i}=e,{plan:a}=t;
    if(s===void 0||t.realNow>=i||n.answered<v(a.sentinels.length)||n.epoch>=s||n.failoverInProgress)return!1;let d=l=>S(t.servers.get(l),o)?.role;return d(r)==="mas\
    ter"&&Q(t).every(l=>l===r||d(l)!=="master")}function Ui(t,e){let n=M(t,e);if(!(n.votes<v(t.plan.sentinels.length)||!n.master||n.master===t.plan.me))return S(t.servers.
    get(n.master),e)?.role==="master"?n.master:void 0}function G({lastMs:t},e,n=[]){return{memory:{phase:"over",lastMs:t},orders:[{do:"release-hook"}],needs:{},why:e,
    say:n}}function Vr(t,e){return t.do==="follow"&&t.server===e}function Lu(t,e){let[n,...r]=t.filter(o=>!Vr(o,e)),s=t.filter(o=>Vr(o,e));return[...n?[n]:[],...s,...r]}var Vi=5e3,Cu=150,Wi=500,Gr=2e3,Gi=1e4,Du=3e3;function Yi(t,e,n){let{now:r,handOverAsked:s}=t;if(s===void 0){let{phase:i,lastMs:a}=e;return{memory:i===void 0?e:
    {lastMs:a},orders:[],needs:{},why:"nobody asked"}}if(e.phase==="over")return{memory:e,orders:[],needs:{},why:"the pod may stop"};let o=e.phase===void 0?{phase:"\
    begin",since:r,lastMs:e.lastMs}:e;if(!Yr(o)&&o.phase!=="by-sentinel"&&jt(t))return G(o,"the server is gone",o.phase==="begin"?[]:[h("hand-over-ended",{reason:"s\
    erver-gone"})]);switch(o.phase){case"begin":return $u(t,o);case"elect":return Fu(t,o,n);case"pause":return Ku(t,o);case"catch-up":return Hu(t,o,n);case"promote":
    return Bu(t,o,n);case"agree":return Hi(t,o,n);case"by-sentinel":return Bi(t,o,n)}}function Ze({phase:t}){return t!==void 0&&t!=="begin"}function Yr({phase:t}){return t===
    "promote"||t==="agree"}function $u(t,e){let{now:n,plan:r}=t,{since:s}=e,o=S(R(t),s),i={own:20,servers:20,sentinels:0};if(!o)return n-s<Gr?{memory:e,orders:[],needs:i,
    why:"asking the own server",again:50}:G(e,"the server does not answer",[h("hand-over-impossible",{reason:"server-does-not-answer"},"; it stops without")]);if(o.
    role!=="master")return G(e,"not master");let a=[];for(let d of Q(t)){let l=t.servers.get(d),c=S(l,s);if(c)Qi(c,r.me)&&c.linkUp&&!c.syncing&&a.push(d);else if(!ju(
    l,n,s)&&n-s<Gr)return{memory:e,orders:[],needs:i,why:`asking ${d}`,again:50}}return a.length===0?G(e,"no heir",[h("no-heir",{},": no replica is linked and may b\
    e promoted; stopping without a hand-over")]):{memory:{...e,phase:"elect",since:n,candidates:a,election:fe(t,r.me)},orders:[],needs:{sentinels:0},why:"electing",
    say:[h("hand-over",{from:r.me,to:a.join(",")})],again:20}}function Qi(t,e){return t.role==="replica"&&t.priority>0&&t.master===e}function ju(t,e,n){return e-n>=
    Wi&&j(t,e,Wi)?!0:t!==void 0&&t.askedAt>=n&&(W(t)||t.contact==="refused")}function Fu(t,e,n){let r=qe(t,e.election,n);if(r.outcome==="going")return{memory:{...e,
    election:r.election},orders:r.orders,needs:r.needs,why:r.why,again:20};let s=n(),o=r.outcome==="elected"?r.epoch:void 0,i=Math.max(Gi,t.plan.grace-Gi);return{memory:{
    ...e,phase:"pause",epoch:o,number:s,since:t.now,pausedAt:t.realNow,pausedUntil:t.realNow+i},orders:[{do:"pause",ms:i,number:s}],needs:{},why:"pausing writes",...r.
    outcome==="lost"&&{say:[h("hand-over-not-elected",{reason:r.why.replaceAll(" ","-")})]},again:20}}function Ku(t,e){let n=t.results.get(e.number);return n==="don\
    e"?{memory:{...e,phase:"catch-up",since:t.now},orders:[],needs:{own:0,servers:0},why:"writes are paused",again:5}:n===void 0&&t.now-e.since<Gr?{memory:e,orders:[],
    needs:{},why:"pausing writes",again:20}:G(e,"writes cannot be paused",[h("hand-over-impossible",{reason:n==="refused"?"pause-was-refused":"pause-was-not-confirm\
    ed"},"; stopping without a hand-over")])}function Hu(t,e,n){let{now:r}=t,{since:s,candidates:o,epoch:i}=e,a=S(R(t),s),d=r-s,l={memory:e,orders:[],needs:{own:0,servers:0},
    why:"waiting for an heir that has everything",again:10};if(!a)return d<Vi?l:G(e,"the server does not answer",[h("hand-over-failed",{reason:"server-does-not-answ\
    er"})]);let c=o.filter(p=>{let m=S(t.servers.get(p),s);return m!==void 0&&Qi(m,t.plan.me)&&m.offset>=a.offset}),u=c.includes(o[0])||d>=Cu?c[0]:void 0;if(!u){if(d<
    Vi)return l;let p=[h("hand-over-failed",{reason:"no-replica-caught-up"},"; writes stay paused, the shutdown waits for the replicas")];return G(e,"no replica cau\
    ght up",p)}if(t.realNow>=e.pausedUntil-Du)return G(e,"the pause is over",[h("hand-over-failed",{reason:"the-pause-runs-out"})]);if(i===void 0||Qe(t,e.election))
    return vn(t,e,u,"not-elected");let f=n();return{memory:{...e,phase:"promote",heir:u,epoch:i,number:f,since:r},orders:[{do:"follow",server:u,number:f}],needs:{},
    why:`promoting ${u}`,again:20}}function Bu(t,e,n){let{now:r,results:s}=t,{heir:o,since:i}=e,a=s.get(e.number),d=S(t.servers.get(o),i)?.role==="master";return Qe(
    t,e.election)?vn(t,e,o,"this-agent-did-not-run"):a==="done"||d?Wr(t,e,n):r-i<2e3&&a!=="refused"?{memory:e,orders:[],needs:{servers:50},why:`promoting ${o}`,again:20}:
    vn(t,e,o,"heir-was-not-promoted")}var Sn=6e4,Uu=500,Vu=5e3,Qr=50,Wu=20;function qi(t,e,n){let{plan:r,now:s}=t,o=R(t);if(t.server.state!=="running"||!o||o.contact==="refused")return{memory:e,orders:[],
    needs:{},why:"nothing listens"};let{confirmPendingSince:i}=t,{answeredAt:a=Number.NEGATIVE_INFINITY}=o,l=i!==void 0&&i>a?s-i:0;if(o.pendingSince===void 0)return{
    memory:e,orders:[],needs:l>=150?{own:100}:{},why:"it answers"};let c=s-o.pendingSince,u=c>=Uu?Math.max(c,l):c,f=r.strict&&n?r.maxLag:Sn,p={orders:[],needs:{},why:"\
    an answer is due",again:Qr};if(u<f-2*Qr)return{...p,memory:e};let m=Gu(t,e),y={...e,runs:m};return u<f||s-m.since<Qr?{...p,memory:y}:e.endedAt!==void 0&&s-e.endedAt<
    Vu?{memory:y,orders:[],needs:{},why:"it was ended",again:200}:{memory:{endedAt:s},orders:[{do:"end-server"}],needs:{},why:"it hangs",say:[h("ended-server",{silent:`${Math.
    round(u)}ms`,limit:`${f}ms`,reason:"it-hangs"})]}}function Gu({now:t,realNow:e},{runs:n}){let r=e-t;return n!==void 0&&r-n.ahead<Wu?n:{since:t,ahead:r}}var zi=500;function Xi(t,e,{phase:n},r){let{now:s}=t,{state:o,since:i}=t.server,a=n==="over"?i:e.stopping;if(!(r||n==="catch-up"||n==="by-sentinel"||a===i)||o!==
    "running"||R(t)?.info?.role!=="master")return{memory:e.freedAt===void 0&&e.stopping===a?e:{stopping:a},orders:[],needs:{},why:"writes are not paused"};let l=e.freedAt??
    s,c=l+zi-s;return c>0?{memory:{freedAt:l,stopping:a},orders:[],needs:{},why:"writes are paused",again:c}:{memory:{freedAt:s,stopping:a},orders:[{do:"free-sentin\
    els"}],needs:{},why:"writes are paused",again:zi}}var qr=700,Yu=5e3,Qu=10;function Ji(t,e,n,r,s){let o=a=>x({lease:e,hasRunOut:!1},a);if(!t.plan.detectNodeLoss)return o("no lease in this topology");let i=N(t)?.
    role==="master";if(qu(t,e)){let a=i&&r,d=a?[h("fenced",{reason:"lease-ran-out"})]:[];return{...x({lease:{refuses:!0},hasRunOut:a},"the lease ran out"),say:d,again:1}}
    if(!i||!r){let a="no master that may write",{number:d,refuses:l}=e;return d===void 0&&(i||!l)?o(a):{memory:{lease:i?{refuses:l}:{},hasRunOut:!1},orders:[{do:"en\
    d-lease",mayWrite:!i}],needs:{},why:a}}return e.refuses?{...x({lease:{},hasRunOut:!1},"the fence is lifted"),orders:[{do:"end-lease",mayWrite:!0}],again:1}:zu(t,
    e,n,s)}function qu({results:t,realNow:e},{number:n,endsAt:r=1/0}){return n!==void 0&&(t.get(n)==="done"||e>r)}function zu(t,e,n,r){let{confirmed:s,plan:o,now:i,
    realNow:a}=t,d={confirmed:we},l=a-i;if(e.stalledMs===void 0||l-e.stalledMs>Qu){let m={lease:{...e,assuredAt:i-1,stalledMs:l},hasRunOut:!1};return x(m,"earlier c\
    onfirmations do not count",{confirmed:0})}let c=s&&s.replicas>=o.minReplicas?s.askedAt:-1/0,u=Math.max(c,n.reassuredAt??-1/0),f=Math.floor(qr-(i-u));if(u<=(e.assuredAt??
    -1/0)||f<we)return x({lease:e,hasRunOut:!1},"asking whether the replicas confirm",d);let p=r();return{memory:{lease:{assuredAt:u,number:p,stalledMs:l,endsAt:a+f},
    hasRunOut:!1},orders:[{do:"hold-lease",ms:f,refuseMs:Yu,number:p}],needs:d,why:"the lease is renewed"}}var Zi=350,Xu=qr+200,Ju=3e3,bn=50,Zu=10,ea=200,ta=400;function na(t,e,n){let{plan:r,now:s,lease:o}=t;if(!r.detectNodeLoss)return x(e,"no detection in this topol\
    ogy");let i=N(t),a=i?.role==="replica"&&i.master!==r.me?i.master:void 0,d=a===e.master?e.since:s;if(a===void 0||o===void 0||a!==e.master||s-o.heardAt<Zi){let c=[],
    {restoredAt:u}=e;return(An(e)||ef(t,e))&&(c.push({do:"set-down-after",ms:r.downAfter,of:"own"}),u=s),{memory:{master:a,since:d,restoredAt:u},orders:c,needs:nf,why:"\
    the master is heard of"}}if(An(e))return x(e,"said that the node is lost",ra);if(e.answer)return x(e,e.answer);let l=Math.max(o.steadySince,d??s);return o.heardAt-
    l<Ju?x(e,"no lease was held for long enough"):tf(t,e,a,s-o.heardAt,n)}function ef({sentinels:t,plan:e},{restoredAt:n=-1/0}){return P(t.get(e.nearest),n+ea)?.downAfter===
    ta}function tf(t,e,n,r,s){let{plan:o,now:i,results:a}=t,{probes:d=[]}=e,l=d.map(({number:y})=>a.get(y)).find(y=>y!==void 0);if(l!==void 0){let y=l==="done"?"its\
     machine answers":"the network answers in place of its machine";return x({...e,answer:y},y)}let c=d.filter(({at:y})=>i-y>=ea).length;if(r>=Xu&&c>=Zu)return{memory:{
    ...e,saidAt:i},orders:[{do:"set-down-after",ms:ta,of:"own"}],needs:ra,why:"the node is lost",say:[h("node-lost",{master:n,silent:`${Math.round(r)}ms`,attempts:d.
    length})],again:bn};let u="is its machine there?",f=d.at(-1)?.at??Number.NEGATIVE_INFINITY;if(i-f<bn)return{...x(e,u),again:bn-(i-f)};let p=s(),m=o.sentinels[o.
    servers.indexOf(n)]??n;return{memory:{...e,probes:[...d,{number:p,at:i}]},orders:[{do:"probe",machine:m,number:p}],needs:{},why:u,again:bn}}var nf={lease:Zi},ra={
    sentinels:50,own:50};function An({saidAt:t}){return t!==void 0}var rf=1e3,sa=1e4,sf=2e3,of=6e5,oa=500;function ia(t,e){let{now:n,plan:r}=t,s=N(t);if(s?.role!=="master"||r.minReplicas===0)return x(af,"no master that refuses \
    writes");let o=r.downAfter+rf;if(s.replicas.filter(({online:m,lagMs:y})=>m&&y<o).length>=r.minReplicas)return x(zr(e,!0),"replicas are heard of");if(!e.hadReplicas)
    return x(e,"no replica was heard of yet");let a={own:1e3,sentinels:oa};if(r.sentinels.filter(m=>!j(t.sentinels.get(m),n)).length>=v(r.sentinels.length))return x(
    zr(e),"a majority of the Sentinels is there",a);let{sentAt:l,droppedAt:c=Number.NEGATIVE_INFINITY}=e,u=l===void 0||n-l>=of;if(!u&&n-l>=sa)return x(zr(e),"cut of\
    f; clients were sent to the other side",a);let f=u&&r.hasSentinel?[{do:"end-sentinel"}]:[],p=n-c>=sf;return p&&f.push({do:"drop-clients"}),{memory:{hadReplicas:!0,
    sentAt:u?n:l,droppedAt:p?n:c,isAway:!0},orders:f,needs:a,why:"cut off: clients are sent to the other side",say:u?[h("clients-sent-away",{seconds:sa/1e3,reason:"\
    cut-off-and-others-may-have-a-master"})]:void 0,again:oa}}var af={};function zr(t,e=t.hadReplicas){return t.isAway||e!==t.hadReplicas?{hadReplicas:e,sentAt:t.sentAt}:
    t}var df=500,lf=3e3;function aa(t,e,n,r,s){let{plan:o,now:i}=t;if(N(t)?.role!=="master"||r)return{memory:{},orders:[],needs:{},why:"no promotion by a Sentinel"};if(e.
    since===void 0){if(n===void 0)return{memory:{},orders:[],needs:{},why:"no promotion by a Sentinel"};let m=s();return{memory:{since:i,old:n,number:m},orders:[{do:"\
    ask-given-votes",old:n,number:m}],needs:{allReplicas:0},why:"promoted; asking for the votes",again:50}}let{since:a,old:d,number:l}=e;if(i-a>lf)return{memory:{},
    orders:[],needs:{},why:"the Sentinels found the promotion out by themselves"};let c=new Map;for(let{vote:m}of t.sentinels.values()){if(m?.order!==l||m.epoch<=0||
    m.leader==="*")continue;let y=`${m.leader} ${m.epoch}`,g=c.get(y)??{votes:0,leader:m.leader,epoch:m.epoch};g.votes++,c.set(y,g)}let u=[...c.values()].find(({votes:m})=>m>=
    v(o.sentinels.length));if(!u)return{memory:e,orders:[],needs:{},why:"no majority has voted yet",again:100};let f=o.sentinelIds.indexOf(u.leader),p=f<0?void 0:t.
    sentinels.get(o.sentinels[f]??"");return p?p.replicasAt<a?{memory:e,orders:[],needs:{allReplicas:0},why:"asking the elected Sentinel",again:50}:(p.replicas?.get(
    o.me)??"").includes("promoted")?{memory:{},orders:Xe(t,o.me,u.epoch,s()),needs:{sentinels:100},why:"proclaimed",say:[h("proclaimed",{epoch:u.epoch,elected:f,"ol\
    d-master":d})]}:{memory:e,orders:[],needs:{allReplicas:100},why:"the elected Sentinel promotes another",again:100}:cf(t,e,u.epoch,s)}function cf(t,e,n,r){let{plan:s,
    now:o}=t,{since:i,old:a}=e,d={sentinels:100,servers:100},l=p=>({memory:e,orders:[],needs:d,why:p,again:100}),c=M(t,i);if(c.epoch>=n)return{memory:{},orders:[],needs:{},
    why:"the agent that promoted it has told all"};if(o-i<df||c.answered<v(s.sentinels.length))return l("promoted by an agent");let u=t.servers.get(a);if(S(u,i)?.role===
    "master")return l("the old master is there");let f=j(u,o)||u?.contact==="refused"&&u.askedAt>=i;return!S(u,i)&&!f?l(`asking ${a}`):{memory:{},orders:Xe(t,s.me,n,
    r()),needs:{sentinels:100},why:"proclaimed, as the agent that promoted it is gone",say:[h("proclaimed",{epoch:n,elected:"agent","old-master":a})]}}var uf=6e4,Xr=1e4,ff=2,pf=1e4,la=5e3,mf=3e3,hf=500;function ca(t,e){let{plan:n,sentinel:r}=t;return n.hasSentinel?r.state==="waiting"?yf(t,e):Sf(t,e):{memory:e,
    orders:[],needs:{},why:"no Sentinel in this pod"}}function Jr(t){let{plan:e}=t;return e.nearest}function yf(t,e){let{now:n,sentinelState:r,plan:s}=t,{startedAt:o}=e.
    sentinel;if(o!==void 0&&o>=t.sentinel.since&&n-o<la)return{memory:e,orders:[],needs:{},why:"ordered to start",again:100};if(r.master!==void 0)return da(t,e,r.master,
    r,[h("remembered",{master:r.master,epoch:r.configEpoch})]);let i=Jr(t),a=e.sentinel.adoptingSince??n,d={...e.sentinel,adoptingSince:a,startedAt:void 0},l=(X,Le,Ce=d)=>({
    memory:{...e,sentinel:Ce},orders:[],needs:Le,why:X,again:100}),{heldUntil:c}=d,u=c!==void 0&&n<c,f=(X=d)=>l("holds back: a vote of its own may be forgotten",{sentinels:hf},
    X),p=Math.max(a,n-2e3),m=u?p:c??p,g=gf(t,u?p:c??a);if(g.asking!==void 0)return u?f():l(`asking ${g.asking}`,{sentinels:200});let{denied:w,untrusted:A}=g,k=d.seesDown===
    !0||g.seesDown,b=M(t,m,i);if(b.answered===0&&w>0)return l("the other Sentinels refuse this pod's password",{sentinels:500});if(b.answered===0&&A>0)return l("the\
     other Sentinels' certificates are not accepted, or this pod's by them",{sentinels:500});let E=b.master!==void 0&&b.epoch>=(d.adopted?.epoch??0)?{master:b.master,
    epoch:b.epoch}:d.adopted,K=k||g.someUnreached;if(u&&K)return f({...d,adopted:E,seesDown:k});if(K&&c===void 0){let X=Math.min(s.failoverTimeout,pf)+1e3;return{...f(
    {...d,adopted:E,seesDown:k,heldUntil:n+X}),say:[h("holding-back",{seconds:X/1e3,reason:"a-vote-may-be-forgotten"})]}}let z=E?.epoch??r.configEpoch,L={configEpoch:z,
    leaderEpoch:Math.max(z,r.leaderEpoch),currentEpoch:Math.max(z,r.currentEpoch)},Te=E?[h("adopted",{master:E.master,epoch:E.epoch,from:b.answered})]:[];return da(
    t,{...e,sentinel:{...d,...wf}},E?.master??s.servers[0],L,Te)}function gf(t,e){let n={denied:0,untrusted:0,someUnreached:!1,seesDown:!1};for(let r of t.plan.sentinels){
    if(r===Jr(t))continue;let s=t.sentinels.get(r),o=P(s,e);if(o)n.seesDown||=o.subjectivelyDown||o.objectivelyDown||o.failoverInProgress;else if(j(s,t.now))n.someUnreached=
    !0;else if(W(s)&&(s?.askedAt??-1/0)>=e)n.someUnreached=!0,s?.contact==="untrusted"?n.untrusted++:n.denied++;else if(s?.contact!=="refused"||s.askedAt<e)return{...n,
    asking:r}}return n}var wf={adopted:void 0,heldUntil:void 0,seesDown:void 0,adoptingSince:void 0};function da(t,e,n,r,s){let o=t.sentinelState.hadData&&r.configEpoch===
    0?1:r.configEpoch,i=Math.max(1,r.currentEpoch,o),{leaderEpoch:a}=r;return{memory:{sentinel:{...e.sentinel,startedAt:t.now,patientSince:void 0},durable:{...e.durable,
    patient:!0}},orders:[{do:"start-sentinel",master:n,configEpoch:o,leaderEpoch:a,currentEpoch:i}],needs:{},why:"starts its Sentinel",say:[...s,h("start-sentinel",
    {master:n,epoch:o})],again:100}}function vf(t,e){let{now:n}=t,{endedAt:r}=e.sentinel;return r!==void 0&&n-r<la?{memory:e,orders:[],needs:{nearest:1e3},why:"its \
    Sentinel was ended",again:1e3}:{memory:{...e,sentinel:{...e.sentinel,endedAt:n}},orders:[{do:"end-sentinel"}],needs:{nearest:1e3},why:"its Sentinel hangs",say:[
    h("ended-sentinel",{limit:`${Sn}ms`,reason:"it-hangs"})]}}function Sf(t,e){let{now:n,plan:r,sentinel:s,sentinelState:o}=t,i=t.sentinels.get(Jr(t)),a=i?.pendingSince===
    void 0?0:n-Math.max(i.pendingSince,s.since);if(s.state==="running"&&a>=Sn)return vf(t,e);let d=P(i,Math.max(s.since,n-2500)),l=o.hadData||e.sentinel.hadDataSigned,
    c=l&&!e.durable.patient?{nearest:1e3}:{nearest:300,...l?{}:{replicas:1e3}};if(s.state!=="running"||!d)return{memory:e,orders:[],needs:{nearest:200},why:"its Sen\
    tinel does not answer yet"};let u=[],f=[],p=e.sentinel,{durable:m}=e,y="its Sentinel runs";if(!l&&d.hasLinkedReplica&&(u.push({do:"set-fact",fact:"had-data",holds:!0}),
    p={...p,hadDataSigned:!0}),m.patient){y="its Sentinel has not met the master yet";let g=!d.met&&Af(t,d.master),{reconnectAfter:w=mf}=p;!g&&p.answersSince!==void 0&&
    (p={...p,answersSince:void 0}),p.patientSince===void 0?(u.push({do:"set-down-after",ms:uf,of:"own"}),p={...p,patientSince:n}):g?(c.servers=1e3,p.answersSince===
    void 0?p={...p,answersSince:n}:n-p.answersSince>=w&&(u.push({do:"reconnect-sentinel"}),f.push(h("sentinel-reconnects",{reason:"has-not-met-a-master-that-answers"})),
    p={...p,answersSince:n,reconnectAfter:2*w})):d.met||(l||d.epoch>=ff)&&n-p.patientSince>=Xr?(d.downAfter!==We(r)&&u.push({do:"set-down-after",ms:r.downAfter,of:"\
    own"}),m={...m,patient:!1},p={...p,patientSince:void 0,reconnectAfter:void 0},y=d.met?"its Sentinel has met the master":"its patience is over"):c.servers=1e3}return m.
    patient||d.downAfter!==We(r)?p.waitsSince!==void 0&&(p={...p,waitsSince:void 0}):p.waitsSince===void 0?p={...p,waitsSince:n}:bf(i)>p.waitsSince&&(u.push({do:"se\
    t-down-after",ms:r.downAfter,of:"own"}),p={...p,waitsSince:n},f.push(h("sentinel-waits-no-longer",{reason:"it-hears-the-master"}))),{memory:p===e.sentinel&&m===
    e.durable?e:{sentinel:p,durable:m},orders:u,needs:c,why:y,say:f}}function bf(t){return t?.view?t.viewAt-t.view.heardMs:Number.NEGATIVE_INFINITY}function Af({servers:t,
    now:e},n){let r=t.get(n);return r?.contact==="answered"&&r.info?.role==="master"&&e-(r.answeredAt??-1/0)<2500}function Zr(t={}){return{durable:{seenAsMaster:!1,linked:!1,fenced:!1,patient:!1,...t},numbers:0,start:{},care:{},cutOff:{},fence:{},lease:{},nodeLoss:{},otherSide:{},
    staleRole:{},hang:{},busy:{},demotion:{},crash:{slow:[]},proclamation:{},disagreement:{},takeover:{},stuck:{raised:"unknown"},candidacy:{},handOver:{},held:{},sentinel:{
    hadDataSigned:!1},spinning:{everyMs:1e3,seenAt:-1/0},waiting:{since:-1/0}}}var Ef=8e3,es=25;function fa(t,e){let n=t.sentinelCpu,r={cpu:e.everyMs};if(!t.plan.hasSentinel||t.sentinel.state!=="running")return{memory:e,orders:[],needs:{},
    why:"no Sentinel runs"};if(!n||n.at<=e.seenAt)return{memory:e,orders:[],needs:r,why:"looked at"};if(n.percent<es)return{memory:{everyMs:1e3,seenAt:n.at},orders:[],
    needs:{cpu:1e3},why:"does not spin"};if(!e.isBusy)return{memory:{...e,isBusy:!0,seenAt:n.at},orders:[],needs:r,why:"busy: it may spin"};let s=Math.min(Ef,e.everyMs*
    2);return{memory:{everyMs:s,seenAt:n.at,isBusy:!0},orders:[{do:"reconnect-sentinel"}],needs:{cpu:s},why:"it spins",say:[h("sentinel-reconnects",{reason:"spins",
    cpu:`${Math.round(n.percent)}%`})]}}var En="reported_master";var pa=200;function ma(t,e,n){let{plan:r,now:s,sentinels:o}=t;if(!n||!r.hasSentinel)return x(Mf,"not fenced");if(e.hasEnded)return x(e,"its Sentinel was ended");
    let{replicas:i=[],replicasAt:a=-1/0}=o.get(r.nearest)??{},[d]=[...i].find(([,l])=>l.includes("s_down")&&l.includes(En))??[];return d===void 0||s-a>2*pa?x(e,"its\
     Sentinel remembers no other master",{replicas:pa}):{memory:{hasEnded:!0},orders:[{do:"end-sentinel"}],needs:{},why:`its Sentinel would demote ${d}`,say:[h("end\
    ed-sentinel",{reason:"remembers-another-master",server:d})]}}var Mf={};var ts=1500;function ve({known:t,named:e},n,r){let{data:s}=t;return{memory:{...n,startedAt:t.now},orders:[{do:"set-fact",fact:"incomplete",holds:!1},...t.promoteOrdered?
    [{do:"forget-promote"}]:[],{do:"start-server",as:"master",setAside:s.fault!==void 0}],needs:{},why:`starts as master: ${r.reason}`,say:[h("start-master",{epoch:e.
    epoch,...r,...Mn(s.fault)})]}}function ns({known:t,named:e},n,r){let{data:s}=t,o=Tt(t);return{memory:{startedAt:t.now},orders:[...de(t)?[]:[{do:"set-fact",fact:"\
    incomplete",holds:!0}],{do:"start-server",as:"candidate",master:n,position:o,setAside:s.fault!==void 0}],needs:{},why:"starts as a candidate",say:[h("start-cand\
    idate",{master:n,epoch:e.epoch,position:ft(o),...r,...Mn(s.fault)})]}}function Mn(t){return t===void 0?{}:{"put-aside":`damaged-file (${t})`}}function _(t,e,n=200){
    return{memory:t,orders:[],needs:{sentinels:n,servers:n,own:ts},why:e,again:100}}function ha({known:t,named:e,memory:n}){let{plan:r,data:s}=t;return r.ordinal!==0?!1:e.epoch===0||e.epoch===1&&(r.persistent&&s.firstStart||n.noting!==void 0)}function ya(t,e){
    let{known:n,named:r,nextNumber:s}=t,{plan:o,now:i,results:a}=n,{noting:d}=e,l=v(o.sentinels.length),c=()=>{let f=s(),p=[{do:"announce",master:o.me,epoch:1,number:f}];
    return r.epoch===0&&p.unshift({do:"set-fact",fact:"first-start",holds:!0}),{..._({...e,noting:{phase:"announce",number:f,since:i}},"the Sentinels note the first\
     start"),orders:p}};if(!d)return r.epoch===1&&r.votes>=l?ve(t,e,{reason:"first-start"}):c();let u=i-d.since>3e3;if(d.phase==="announce"&&(u||a.has(d.number))){let f=s();
    return{..._({...e,noting:{phase:"flush",number:f,since:i}},"the Sentinels write the first start to disk"),orders:[{do:"flush-sentinels",number:f}]}}if(d.phase===
    "flush"&&(u||a.has(d.number)))return _({...e,noting:{phase:"look",number:0,since:i}},"asks whether all have noted it",0);if(d.phase==="look"){let f=M(n,d.since);
    if(f.epoch===1&&f.master===o.me&&f.votes>=l)return ve(t,e,{reason:"first-start"});if(f.answered>=l&&i-d.since>=300)return c()}return _(e,`${r.votes} Sentinels h\
    ave noted the first start, ${l} must`,50)}var ga=5e3,xf=2e4,Of=5e3;function wa(t,e,n){let r=kf(t,e.start,n);return ke(r,{start:r.memory,durable:Pf(e.durable,r.orders)})}function Pf(t,e){for(let n of e){
    if(n.do!=="start-server")continue;let{position:r}=n;return{...t,seenAsMaster:!1,linked:!1,fenced:!1,candidate:r&&{position:r}}}return t}function kf(t,e,n){let{server:r,
    now:s,plan:o}=t;if(r.state!=="waiting")return{memory:Nf,orders:[],needs:{},why:`server ${r.state}`};let{startedAt:i}=e;if(i!==void 0&&i>=r.since&&s-i<Of)return{
    memory:e,orders:[],needs:{},why:"ordered to start",again:100};let a=Math.max(r.since,s-ts),d=M(t,a),l=v(o.sentinels.length),c={known:t,memory:e,named:d,peers:Et(
    t,a),since:a,nextNumber:n};if(d.answered<l){let u=o.sentinels.filter(m=>t.sentinels.get(m)?.contact==="denied"),f=o.sentinels.filter(m=>t.sentinels.get(m)?.contact===
    "untrusted"),p=(u.length>0?`; ${va} ${u.join(" ")}`:"")+(f.length>0?`; ${Sa} ${f.join(" ")}`:"");return _({...e,abandonedSince:void 0},`${d.answered} of ${o.sentinels.
    length} Sentinels answer, ${l} must${p}`)}return d.master?d.master===o.me?_f(c):Tf(c,d.master):_(e,`the Sentinels name two masters in epoch ${d.epoch}`)}var Nf={},
    va="these refuse this pod's password, which has been changed; the kubelets bring it to all within a minute or two:",Sa="the certificate is not accepted by or of",
    If={denied:va,untrusted:Sa,busy:"alive, but too busy to say what they are:"};function ba(t,e){let n=t.servers.get(e[0])?.contact??"busy";return`${If[n]} ${e.join(
    " ")}`}function _f(t){let{known:e,named:n,peers:r}=t,{data:s,plan:o,now:i}=e,a=de(e)&&!s.outdated,d=r.silent.length>0?t.memory.silentSince??i:void 0,l=!r.master&&
    !r.promotable&&!a,{emptySince:c,noting:u,startedAt:f}=t.memory,p={silentSince:d,emptySince:l?c:void 0,abandonedSince:void 0,noting:u,startedAt:f},m=`(epoch ${n.
    epoch})`;if(r.master)return _(p,`another server is master: ${r.master}; the Sentinels have yet to agree on it ${m}`);if(r.promotable)return _(p,`not listening, \
    so that a replica with the data is promoted: ${r.promotable} ${m}`);if(r.reserved.length>0)return _(p,ba(e,r.reserved));if(r.unknown.length>0)return _(p,`asking\
     ${r.unknown.join(" ")}`);if(d!==void 0&&i-d<ga){let g=`for ${ga/1e3} s at the most`;return _(p,`no answer from ${r.silent.join(" ")}, which may be promotable; ${g}`)}
    if(s.there&&s.foreign)return _(p,`${s.fault}`);if(a)return ve(t,p,{reason:"no-other-has-the-data"});if(!de(e)&&ha(t))return ya(t,p);if(e.promoteOrdered)return ve(
    t,p,{reason:"ordered-by-a-person",loss:"all-that-only-other-servers-hold"});let y=p.emptySince??i;if(de(e))return Rf(t,{...p,emptySince:y},i-y);if(o.whenEmpty===
    "start"){let g=o.whenEmptyAfter;return i-y>=g?ve(t,p,{reason:"nobody-has-data",after:`${g/1e3}s`}):_({...p,emptySince:y},`this master has lost its data and no o\
    ther server has any; it starts empty after ${g/1e3} s`)}return _({...p,emptySince:y},`this master has lost its data and no server that has any is up; a majority\
     of the others goes on without it after ${o.whenAbandonedAfter/1e3} s. If all have lost theirs: promote (see the runbook)`)}function Rf(t,e,n){let{plan:r}=t.known,
    s="this master's file is of before the full copy that it had taken",o=`a majority of the others goes on without it after ${r.whenAbandonedAfter/1e3} s`;if(r.whenAbandoned===
    "promote-if-certain")return _(e,`${s}; ${o}. If they cannot: promote (see the runbook)`);let i=r.whenAbandonedAfter+xf;return n>=i?ve(t,e,{reason:"nobody-else-g\
    oes-on",after:`${i/1e3}s`,loss:"what-was-written-since-its-last-full-copy"}):_(e,`${s}; ${o}, or it starts with that after ${i/1e3} s`)}function Tf(t,e){let{known:n,
    named:r,peers:s,since:o}=t,{data:i,plan:a,now:d}=n,{abandonedSince:l,noting:c,startedAt:u}=t.memory,f={silentSince:void 0,emptySince:void 0,abandonedSince:l,noting:c,
    startedAt:u};if(i.there&&i.foreign)return _(f,`${i.fault}`);if(S(n.servers.get(e),o)?.role==="master"){let y=[];return de(n)||y.push({do:"set-fact",fact:"incomp\
    lete",holds:!0}),y.push({do:"set-fact",fact:"first-start",holds:!1}),n.promoteOrdered&&y.push({do:"forget-promote"}),y.push({do:"start-server",as:"replica",master:e,
    setAside:i.fault!==void 0}),{memory:{startedAt:d},orders:y,needs:{},why:`starts as a replica of ${e}`,say:[h("start-replica",{master:e,epoch:r.epoch,...Mn(i.fault)})]}}
    if(s.master||s.promotable)return _({...f,abandonedSince:void 0},`master ${e} does not answer as master: a failover is under way (epoch ${r.epoch})`);if(s.reserved.
    length>0&&!n.promoteOrdered)return _({...f,abandonedSince:void 0},ba(n,s.reserved));if(s.unknown.length>0)return _(f,`asking ${s.unknown.join(" ")}`);let p=f.abandonedSince??
    d,m=a.whenAbandonedAfter;return n.promoteOrdered?ns(t,e,{reason:"ordered-by-a-person"}):d-p>=m?ns(t,e,{reason:"master-away",after:`${m/1e3}s`}):_({...f,abandonedSince:p},
    `the last master ${e} is not back and no server may be promoted; after ${m/1e3} s the most up-to-date one is`)}function Aa(t,e,n){let{plan:r,now:s}=t,o=N(t);if(!o)return{memory:e,orders:[],needs:{},why:"no server"};if(o.role==="master"||o.linkUp){let p=e.raised==="unknow\
    n"&&s-t.server.since<Xr;if(e.raised==="no"||p)return{memory:e,orders:[],needs:{},why:"a master is there"};let{downAfter:m}=P(t.sentinels.get(r.nearest),s-2e3)??
    {};return e.raised==="unknown"&&(m===r.downAfter||m===We(r))?{memory:{raised:"no"},orders:[],needs:{},why:"a master is there"}:{memory:{raised:"no"},orders:[{do:"\
    set-down-after",ms:r.downAfter,of:"all"}],needs:{},why:"a master is there"}}let a=2*r.failoverTimeout+r.downAfter,d=o.linkDownMs>=a&&o.linkDownMs<Number.POSITIVE_INFINITY;
    if(n||!d)return{memory:e,orders:[],needs:{},why:"not for long enough"};let l=P(t.sentinels.get(r.nearest),t.now-2e3),c=e.raisedAt!==void 0&&s-e.raisedAt<a;if(!l?.
    objectivelyDown||c)return{memory:e,orders:[],needs:{nearest:1e3},why:"waits for the Sentinels"};let u=o.linkDownMs/10+r.downAfter,f=Math.round(u);return{memory:{
    raised:"yes",raisedAt:s},orders:[{do:"set-down-after",ms:f,of:"all"}],needs:{},why:"down-after is raised",say:[h("unstick",{"link-down":`${Math.round(o.linkDownMs/
    1e3)}s`,"down-after":`${f}ms`,reason:`no-failover-in-${Math.round(a/1e3)}s`})]}}var Lf=1e3;function Ma(t,e){let{plan:n}=t,r=new rs(e.numbers),{nextNumber:s}=r,{durable:o}=e,i=r.take("other-side",ia(t,e.otherSide)),a={sentinel:e.sentinel,durable:o},
    d=i.isAway&&t.sentinel.state==="waiting",l=r.take("sentinel",d?x(a,"stays away: the other side may have a master"):ca(t,a));o=l.durable;let c=r.take("spinning",
    fa(t,e.spinning));if(!n.hasServer){let sr=t.sentinel.state==="waiting"&&l.sentinel.startedAt===void 0?r.reasonOf("sentinel"):void 0,Qd=r.sayWaiting(t.now,e.waiting,
    sr);return r.end({...e,waiting:Qd,sentinel:l.sentinel,spinning:c,durable:o,numbers:r.numbers})}let u=r.take("hand-over",Yi(t,e.handOver,s)),f=!Ze(u)&&!o.fenced,
    p=e.care.role==="replica"?e.care.followed:void 0,m=r.take("start",wa(t,{start:e.start,durable:o},s)),{start:y}=m;o=m.durable;let g=r.take("care",Ei(t,{care:e.care,
    durable:o},f));o=g.durable;let w=r.take("cut-off",Oi(t,{cutOff:e.cutOff,durable:o}));o=w.durable;let A=r.take("fence",Ci(t,{fence:e.fence,durable:o},!Ze(u)));o=
    A.durable;let k=!Ze(u)&&!o.fenced,b=r.take("lease",Ji(t,e.lease,A.fence,k,s));b.hasRunOut&&(o={...o,fenced:!0});let E=r.take("stale-role",ma(t,e.staleRole,o.fenced)),
    K=r.take("node-loss",na(t,e.nodeLoss,s)),z=r.take("held",Xi(t,e.held,u,o.fenced)),L=r.take("hang",qi(t,e.hang,o.seenAsMaster)),Te=r.take("busy",Oo(t,e.busy,o.seenAsMaster,
    s)),X=g.care.role==="master"?p:void 0,Le=r.take("demotion",ki(t,e.demotion,!Ze(u),p)),Ce=r.take("crash",xi(t,e.crash,s,Yr(u))),Rt=r.take("takeover",wi(t,e.takeover,
    An(K),s)),dt=r.take("candidacy",bi(t,{candidacy:e.candidacy,durable:o},s));o=dt.durable;let ne=[e.takeover,e.candidacy].some(({switching:Ss,promoted:sr})=>Ss??sr),
    Bd=r.take("proclamation",aa(t,e.proclamation,X,ne,s)),Ud=r.take("disagreement",Ii(t,e.disagreement,!Ze(u),s)),Vd=r.take("stuck",Aa(t,e.stuck,o.candidate!==void 0)),
    Wd=o.candidate!==void 0||dt.candidacy.waitingSince!==void 0,Gd=Cf(t,y.startedAt!==void 0,Wd,r),Yd=r.sayWaiting(t.now,e.waiting,Gd);return r.end({durable:o,numbers:r.
    numbers,start:y,care:g.care,cutOff:w.cutOff,fence:A.fence,lease:b.lease,nodeLoss:K,otherSide:i,staleRole:E,hang:L,busy:Te,demotion:Le,crash:Ce,proclamation:Bd,disagreement:Ud,
    takeover:Rt,stuck:Vd,candidacy:dt.candidacy,handOver:u,held:z,sentinel:l.sentinel,spinning:c,waiting:Yd})}function Cf(t,e,n,r){return t.server.state==="waiting"?
    e?void 0:r.reasonOf("start"):n?r.reasonOf("candidacy"):void 0}var Df=1e3,Ea=3e4,$f=8,rs=class{constructor(e){this.numbers=e}numbers;orders=[];say=[];needs=jf();names=[];reasons=[];again=Lf;nextNumber=()=>(this.
    numbers++,this.numbers);take(e,n){for(let r of n.orders)this.orders.push(r);if(n.say)for(let r of n.say)this.say.push(r);for(let r in n.needs){let s=r,o=n.needs[s],
    i=this.needs[s];o!==void 0&&(i===void 0||o<i)&&(this.needs[s]=o)}return this.names.push(e),this.reasons.push(n.why),n.again!==void 0&&n.again<this.again&&(this.
    again=n.again),n.memory}reasonOf(e){return this.reasons[this.names.indexOf(e)]}sayWaiting(e,n,r){if(r===void 0)return n.reason===void 0?n:{since:e};let s=n.reason===
    void 0?e:n.since,o=n.reason===r?n.changedAt??e:e,i=n.said??[],a=i.find(u=>u.reason===r)?.at??Number.NEGATIVE_INFINITY,d=e-o>=Df&&e-a>=Ea,l=e-(i[0]?.at??s)>=Ea;if(!d&&
    !l)return{reason:r,since:s,changedAt:o,said:i};this.say.push(h("waiting",{},r));let c=i.filter(u=>u.reason!==r).slice(0,$f-1);return{reason:r,since:s,changedAt:o,
    said:[{reason:r,at:e},...c]}}end(e){let{orders:n,say:r,needs:s,names:o,reasons:i,again:a}=this,{reason:d,since:l}=e.waiting,c=d===void 0?void 0:{reason:d,since:l};
    return new ss(e,n,s,r,c,a,o,i)}},ss=class{constructor(e,n,r,s,o,i,a,d){this.memory=e;this.orders=n;this.needs=r;this.say=s;this.waiting=o;this.again=i;this.names=
    a;this.reasons=d}memory;orders;needs;say;waiting;again;names;reasons;get why(){return Object.fromEntries(this.names.map((e,n)=>[e,this.reasons[n]]))}};function jf(){
    return{own:void 0,servers:void 0,positions:void 0,nearest:void 0,sentinels:void 0,replicas:void 0,allReplicas:void 0,confirmed:void 0,lease:void 0,cpu:void 0}}var xn=class{lease;within;get lateAt(){return this.lease&&this.within!==void 0?this.lease.heardAt+this.within:Number.POSITIVE_INFINITY}isAwaited(e){return this.
    within!==void 0&&e<this.lateAt}expectWithin(e,n){this.within=this.lease&&e!==void 0&&n<this.lease.heardAt+e?e:void 0}heard(e){let{heardAt:n=Number.NEGATIVE_INFINITY,
    steadySince:r=e}=this.lease??{};this.lease={heardAt:e,steadySince:e-n>600?e:r}}};var On=class{needs={};atEase=!1;decideAt=Number.NEGATIVE_INFINITY;decided({needs:e,again:n},r,s){this.needs=e,this.atEase=zs(e,n),this.decideAt=Math.min(s,r+n)}get isAtEase(){
    return this.atEase}onlyAsks(e,n){return this.atEase&&!n&&!Pe(this.decideAt,1e3,e)}sleepsUntil(e,n,r){let s=Math.min(this.decideAt,n);return r?Math.min(s,e+250):
    s}};function xa({state:t,since:e},n,r){return t==="waiting"?500:t==="running"&&r-e<2e3?10:n===void 0||r-n<1e3?50:200}var et=5e3,Kf=200,Hf=3,tt=class{constructor(e){this.props=e;this.line=e.line({onReady:()=>{this.connectingSince=void 0},onLost:()=>e.onLost?.()});for(let n in e.
    questions){let r=e.questions[n];this.asking.set(n,{question:r,attemptAt:-1/0,inFlight:!1,dueAt:-1/0})}}props;line;asking=new Map;open=[];silentSince;connectingSince;get seen(){
    return this.props.seen}get isStanding(){return this.line.standingSince!==void 0}want(e,n,r){let s=this.asking.get(e);if(!s)return Number.POSITIVE_INFINITY;let o=Math.
    max(n,this.isStanding?this.props.minPause??Hf:this.reconnectPause(r));if(!s.inFlight){let i=s.attemptAt+o;if(!Pe(i,n,r))return i;this.ask(s,r,!0)}return s.dueAt=
    s.attemptAt+o,s.dueAt>r?s.dueAt:Number.POSITIVE_INFINITY}expire(e){let n=this.asking.get(e);n&&(n.attemptAt=-1/0)}tick(e){let[n]=this.open,{seen:r,standingOnly:s}=this.
    props;if(n===void 0&&this.silentSince===void 0&&this.connectingSince===void 0)return r.pendingSince=void 0,Number.POSITIVE_INFINITY;let o=this.line.standingSince;
    if(n!==void 0&&e-Math.max(n,o??n)>=et&&(this.silentSince??=this.pendingSince(e),this.line.giveUp()),r.pendingSince=this.pendingSince(e),s&&o===void 0&&this.connectingSince!==
    void 0){let i=this.connectingSince+et;if(i>e)return i}return n===void 0?Number.POSITIVE_INFINITY:Math.max(n,o??n)+et}reconnectPause(e){return this.props.reconnectPause?.(
    e)??Kf}pendingSince(e){if(this.silentSince!==void 0)return this.silentSince;let[n]=this.open;if(!this.props.standingOnly)return n;let r=this.line.standingSince;
    if(r!==void 0)return n===void 0?void 0:Math.max(n,r);if(!(this.connectingSince===void 0||e-this.connectingSince<et))return this.connectingSince+et}ask(e,n,r){e.
    attemptAt=n,e.inFlight=!0,this.isStanding||(this.connectingSince??=n),this.open.push(n),this.props.seen.pendingSince=this.pendingSince(n),this.line.ask(e.question,
    n,s=>{e.inFlight=!1,this.close(n),s==="again"?this.ask(e,this.props.now(),r):s==="closed"&&r?this.ask(e,this.props.now(),!1):this.conclude(e,n,s)})}close(e){this.
    open.length===1?this.open.pop():this.open.splice(this.open.indexOf(e),1)}conclude(e,n,r){let{seen:s,standingOnly:o}=this.props,i=this.props.now();if(r==="silent"&&
    o){if(this.connectingSince!==void 0&&i-this.connectingSince<et){this.props.changed();return}}else r==="silent"?this.silentSince??=n:(this.silentSince=void 0,this.
    connectingSince=void 0);s.busySince=r==="script"?s.busySince??n:void 0;let a=Bf(r),d=r!=="same"||s.contact!==a;s.contact=a,s.askedAt=n,r!=="silent"&&(s.answeredAt=
    i),s.pendingSince=this.pendingSince(i),d||i>=e.dueAt?this.props.changed():this.props.unchanged()}};function Bf(t){return t==="same"?"answered":t==="closed"||t===
    "script"?"busy":t}var nt=Number.NEGATIVE_INFINITY;function Oa(){return{contact:"unknown",askedAt:nt,answeredAt:void 0,pendingSince:void 0,info:void 0,infoAt:nt,position:void 0,positionAt:nt}}
    function Pa(){return{contact:"unknown",askedAt:nt,answeredAt:void 0,pendingSince:void 0,view:void 0,viewAt:nt,vote:void 0,replicas:void 0,replicasAt:nt}}var Wf=15e3,Pn=class{constructor(e){this.props=e;let{plan:n}=e;this.ofServers=n.servers.map(r=>this.meetServer(r)),this.ofSentinels=n.sentinels.map(r=>this.meetSentinel(
    r)),this.nearest=this.ofSentinels[n.sentinels.indexOf(n.nearest)],n.hasServer&&(this.own=this.ofServers[n.servers.indexOf(n.me)],this.confirm=this.meetConfirmation()),
    this.all=[...this.ofServers,...this.ofSentinels,...this.confirm?[this.confirm]:[]]}props;servers=new Map;sentinels=new Map;confirmed;all;ofServers;ofSentinels;nearest;own;confirm;confirmSeen={
    contact:"unknown",askedAt:-1/0};ownProcess={state:"absent",since:-1/0};goneSince;get confirmPendingSince(){return this.confirmSeen.pendingSince}get busySince(){
    let{own:e,confirmSeen:n}=this;if(e===void 0)return;let[r,s]=e.seen.askedAt>=n.askedAt?[e.seen,n]:[n,e.seen];if(r.busySince!==void 0)return Math.min(r.busySince,
    s.busySince??r.busySince)}get awaitsOwn(){return this.own?.seen.pendingSince!==void 0||this.confirmSeen.pendingSince!==void 0}get ownIsStanding(){return this.own?.
    isStanding===!0}ownDoes({state:e,since:n}){e!==this.ownProcess.state&&e==="running"&&(this.confirmed=void 0),this.ownProcess={state:e,since:n}}expireServer(e){this.
    ofServers[this.props.plan.servers.indexOf(e)]?.expire("info")}expireNearest(){this.nearest?.expire("view"),this.props.changed()}want(e,n){return Math.min(this.wantOfServers(
    e,n),this.wantOfSentinels(e,n))}tick(e){this.own?.seen.contact!=="refused"?this.goneSince=void 0:this.goneSince??=e;let r=Number.POSITIVE_INFINITY;for(let s of this.
    all)r=Math.min(r,s.tick(e));return r}wantOfServers({own:e,servers:n,positions:r,confirmed:s},o){let i=Number.POSITIVE_INFINITY;for(let a of this.ofServers)a===this.
    own?(e!==void 0&&(i=Math.min(i,a.want("info",a.isStanding?e:0,o))),s!==void 0&&a.isStanding&&(i=Math.min(i,this.confirm.want("confirm",s,o))),a.isStanding&&(i=Math.
    min(i,a.want("clients",Wf,o)))):n!==void 0&&(i=Math.min(i,a.want("info",n,o))),r!==void 0&&(i=Math.min(i,a.want("position",r,o)));return i}wantOfSentinels(e,n){
    let{hasSentinel:r}=this.props.plan,s=Number.POSITIVE_INFINITY;for(let o of this.ofSentinels){let i=o===this.nearest,a=i?ka(e.nearest,e.sentinels):e.sentinels,d=a!==
    void 0&&i&&r&&!o.isStanding?0:a,l=i?ka(e.replicas,e.allReplicas):e.allReplicas;d!==void 0&&(s=Math.min(s,o.want("view",d,n))),l!==void 0&&(s=Math.min(s,o.want("\
    replicas",l,n))),i&&r&&e.cpu!==void 0&&(s=Math.min(s,o.want("cpu",e.cpu,n)))}return s}meetServer(e){let{plan:n,wire:r,now:s,changed:o,unchanged:i}=this.props,a=Oa();
    this.servers.set(e,a);let d=n.hasServer&&e===n.me,l=new tt({line:c=>r.toServer(e,d?"watch":"peer",c),seen:a,questions:r.serverQuestions(e,a),now:s,changed:o,unchanged:i,
    ...d&&{standingOnly:!0,minPause:10,reconnectPause:c=>this.ownPause(c),onLost:()=>{l.expire("info"),o()}}});return l}meetConfirmation(){let{plan:e,wire:n,now:r,changed:s,
    unchanged:o}=this.props,i=n.confirmQuestion(a=>{let d=a.replicas===this.confirmed?.replicas&&a.replicas>=e.minReplicas;return this.confirmed=a,d&&!e.detectNodeLoss});
    return new tt({line:a=>n.toServer(e.me,"confirm",a),seen:this.confirmSeen,questions:{confirm:i},now:r,changed:s,unchanged:o,standingOnly:!0,reconnectPause:a=>this.
    ownPause(a)})}meetSentinel(e){let{plan:n,wire:r,now:s,changed:o,unchanged:i}=this.props,a=Pa();this.sentinels.set(e,a);let d=n.hasSentinel&&e===n.nearest;return new tt(
    {line:l=>r.toSentinel(e,l),seen:a,questions:r.sentinelQuestions(e,a),now:s,changed:o,unchanged:i,...d&&{reconnectPause:()=>50}})}ownPause(e){return xa(this.ownProcess,
    this.goneSince,e)}};function ka(t,e){return t===void 0||e===void 0?t??e:Math.min(t,e)}var kn=class{constructor(e,n){this.now=e;this.changed=n}now;changed;map=new Map;at=new Map;set(e,n){if(e===void 0)return;let r=this.now();this.map.set(e,n),this.
    at.set(e,r);for(let[s,o]of this.at){if(this.at.size<=200&&r-o<3e4)break;this.at.delete(s),this.map.delete(s)}this.changed()}ofSeveral(e,n){let r=n,s="done";return o=>{
    o!=="done"&&s!=="failed"&&(s=o),--r===0&&this.set(e,s)}}};var Nn=class{constructor(e){this.props=e;let{host:n,plan:r,wire:s,known:o,recalled:i}=e,{clock:a}=n,d=()=>a.now(),l=()=>this.changed();this.results=new kn(d,l),
    this.peers=new Pn({plan:r,wire:s,now:d,changed:l,unchanged:()=>this.unchanged()}),this.known={...o,now:d(),realNow:a.realNow(),plan:r,servers:this.peers.servers,
    sentinels:this.peers.sentinels,confirmed:void 0,confirmPendingSince:void 0,results:this.results.map},this.memory=Zr(i)}props;peers;results;known;memory;decision;pace=new On;leases=new xn;isDue=!1;askAt=Number.
    POSITIVE_INFINITY;wakesAt;changed(){this.isDue||(this.isDue=!0,this.props.host.soon(()=>this.pass()))}unchanged(){this.pace.isAtEase?this.isDue||this.sleep(this.
    props.host.clock.now()):this.changed()}leaseRenewed(){let e=this.props.host.clock.now(),n=this.leases.isAwaited(e);this.leases.heard(e),n?this.isDue||this.sleep(
    e):this.changed()}pass(){this.isDue=!1;let{host:e,decide:n=Ma}=this.props,{known:r,peers:s}=this,o=e.clock.now();r.now=o,r.realNow=e.clock.realNow();let i=Math.
    min(e.look(r,o),s.tick(o));s.ownDoes(r.server),r.confirmed=s.confirmed,r.confirmPendingSince=s.confirmPendingSince,r.busySince=s.busySince,r.lease=this.leases.lease;
    let a=n(r,this.memory);this.decision=a,this.memory=a.memory;for(let d of a.say)e.say(d);for(let d of a.orders)e.carryOut(d);e.remember(this.memory.durable,r),e.
    decided(),this.pace.decided(a,o,i),this.leases.expectWithin(a.needs.lease,o),this.ask(o)}ask(e){this.askAt=this.peers.want(this.pace.needs,e),this.sleep(e)}sleep(e){
    let{host:n}=this.props,r=Math.min(this.askAt,this.leases.lateAt),s=Math.max(e+1,this.pace.sleepsUntil(e,r,this.peers.awaitsOwn));s!==this.wakesAt&&(this.wakesAt=
    s,n.clock.expect(s),n.sleep(s-e,()=>this.wake()))}wake(){this.wakesAt=void 0;let e=this.props.host.clock.now();e<this.leases.lateAt&&this.pace.onlyAsks(e,this.peers.
    awaitsOwn)?this.ask(e):this.pass()}};var Qa=require("node:fs"),ds=require("node:path");var J=require("node:fs"),_a=require("node:path");var Pt=class{constructor(e,n,r,s,o){this.prepare=s;this.changed=o;this.at=(0,_a.join)(e,n),this.process={state:"absent",since:r}}prepare;changed;process;at;waiting;running;preparing;prepared;stamp="";get waits(){
    return this.process.state==="waiting"?this.waiting:void 0}get runs(){return this.process.state==="running"?this.running:void 0}ended(){let e=/^(\S+) (\d+)$/m.exec(
    C(`${this.at}.ended`)??"");return e?{token:e[1],status:Number(e[2])}:void 0}look(e){let n=`${Ia(`${this.at}.waiting`)} ${Ia(`${this.at}.running`)}`;if(n!==this.
    stamp){this.stamp=n,this.waiting=Na(`${this.at}.waiting`),this.running=Na(`${this.at}.running`)?.token;let{waiting:r}=this;r&&r.token!==this.preparing&&(this.preparing=
    r.token,this.prepareFor(r))}this.settle(e)}order(e,n){let r=(0,J.openSync)(`${this.at}.orders`,J.constants.O_RDWR|J.constants.O_NONBLOCK);try{(0,J.writeSync)(r,
    `${e} ${n}
    `)}finally{(0,J.closeSync)(r)}}async prepareFor(e){await this.prepare(e),this.prepared=e.token,this.changed()}settle(e){let n=this.waiting?this.prepared===this.
    waiting.token?"waiting":"absent":this.running?"running":"absent";n!==this.process.state&&(this.process.state=n,this.process.since=e)}};function Na(t){let[e,n=""]=(C(
    t)??"").split(`
    `);return e?{token:e,version:n}:void 0}function Ia(t){let e=(0,J.statSync)(t,{throwIfNoEntry:!1});return e?`${e.ino}:${e.mtimeMs}`:"-"}var Ca=require("node:fs"),In=require("node:fs/promises"),kt=require("node:path");var Ra=require("node:net");var Ta={canonical:t=>t,like:(t,e)=>e};function La(t,e,n){let r=new Map,s=new Map;for(let o of["servers","sentinels"])for(let[i,a]of n[o].entries()){let d=se(t[o][i]);
    r.set(d,a).set(e[o][i],a),s.set(a,d)}return{canonical:o=>r.get(se(o))??o,like:(o,i)=>o!==void 0&&(0,Ra.isIP)(o)===0?s.get(i)??i:i}}function Da(t,e,n,{canonical:r}=Ta){let s=(0,kt.join)(t,"sentinel"),{master:o,...i}=Io(C((0,kt.join)(s,"sentinel.conf")),e);return{master:o===void 0?void 0:Gf(o,
    C(Yt(t)),n,r),...i,hadData:(0,Ca.existsSync)(te(t,"had-data"))}}function Gf(t,e,n,r){for(let o of(e??"").split(`
    `)){let[i,a]=o.split(" ");if(a===t)return n[Number(i)]}let s=r(t);return n.includes(s)?s:void 0}async function $a(t){let e=(0,kt.join)(t,"sentinel");for(let n of await(0,In.readdir)(
    e))/^sentinel\.conf[-.].+/.test(n)&&await(0,In.rm)((0,kt.join)(e,n),{force:!0})}var I=require("node:fs/promises"),F=require("node:path");function is(t){let e=/^(?:REDIS0?|VALKEY)(\d{3})/.exec(t.toString("latin1",0,9));return e?{magic:t[0]===82?"REDIS":"VALKEY",version:Number(e[1]),writer:Yf(t)}:void 0}
    function Yf(t){let e=9;for(;t[e]===250;){let n=ja(t,e+1),r=n&&ja(t,n.end);if(!r)return;if(n.text==="redis-ver")return`Redis ${r.text}`;if(n.text==="valkey-ver")
    return`Valkey ${r.text}`;e=r.end}}function ja(t,e){let n=t[e];if(n===void 0)return;if(n<64)return{text:t.toString("latin1",e+1,e+1+n),end:e+1+n};let r=[1,2,4][n-
    192];return r===void 0?void 0:{text:"",end:e+1+r}}function Fa(t){let e=/^(Redis|Valkey) server v=((\d+)\.(\d+)\S*)/i.exec(t);if(!e)return;let n=/^valkey/i.test(
    e[1])?"valkey":"redis",r=`${n==="redis"?"Redis":"Valkey"} ${e[2]}`;return{engine:n,major:Number(e[3]),minor:Number(e[4]),name:r}}var Qf=80;function qf({engine:t,
    major:e,minor:n}){return t==="valkey"?11:e===8&&n===6?13:e>8||e===8&&n>0?Number.POSITIVE_INFINITY:e===8||n>=4?12:n>=2?11:10}function Ka(t,e,n){if(zf(e,n))return;
    let r=e.writer??"another engine";return`${t} was written by ${r} (format ${e.version}), which ${n.name} cannot read: give this topology ${r} or newer again, or \
    an empty volume to this pod, which then copies from the master`}function zf({magic:t,version:e},n){return t==="REDIS"?e<=qf(n):n.engine==="redis"||n.major<9?!1:
    n.major>9||e<=Qf}var Xf=65536,rt="dump.rdb",Jf=/^temp-.*\.(rdb|aof|manifest)$/,Zf=255,ep=9,_n=class{constructor(e,n,r=!1){this.dataDir=e;this.persistent=n;this.snapshots=r;this.
    dir=(0,F.join)(e,"redis")}dataDir;persistent;snapshots;dir;async makeRoom(){await as(this.dir)}async look(e,n){let r=await this.removeLeftovers();if(this.snapshots)
    return{...await this.lookAtSnapshot(e,n),removed:r};let s=(0,F.join)(this.dir,je),o=(await(0,I.readdir)(s).catch(()=>[])).sort(),i=await Ua(s,o),a=await Se(te(this.
    dataDir,"first-start"));if(!(this.persistent&&await Va(s,o)))return{data:{there:!1,firstStart:a,position:ae},fingerprint:i,removed:r};let l=await ar(s,o).catch(
    ()=>{}),c=await(0,I.readFile)(te(this.dataDir,"outdated"),"utf8").catch(()=>{}),u=c!==void 0&&c===(l?.base??""),p=c!==void 0&&!u||!await Se(te(this.dataDir,"inc\
    omplete")),m=l?await Ba(s,l,e,Ha(n,i)?n:void 0):{fault:"its append-only files have no manifest that can be read"},y=p&&l&&!m?await ks(s,l):ae;return{data:{there:p,
    firstStart:a,position:y,...u&&{outdated:u},...m},fingerprint:i,removed:r}}async lookAtSnapshot(e,n){let r=[rt],s=await Ua(this.dir,r),o=await Se((0,F.join)(this.
    dataDir,"redis.first-start")),i=!await Se((0,F.join)(this.dataDir,"redis.incomplete"))&&await Va(this.dir,r);if(!i)return{data:{there:i,firstStart:o,position:ae},
    fingerprint:s};let a={manifest:rt,base:rt,increments:[]},d=await Ba(this.dir,a,e,Ha(n,s)?n:void 0);return{data:{there:i,firstStart:o,position:d?ae:ut,...d},fingerprint:s}}async setAside(){
    let e=this.snapshots?rt:je,n=(0,F.join)(this.dir,`${e}.damaged`);return await(0,I.rm)(n,{recursive:!0,force:!0}),await(0,I.rename)((0,F.join)(this.dir,e),n),await(0,I.rm)(
    te(this.dataDir,"outdated"),{force:!0}),n}async putBack(){let e=(0,F.join)(this.dir,this.snapshots?rt:je),n=`${e}.damaged`;if(!await Se(n))return;let r=await Se(
    te(this.dataDir,"incomplete"));if(!(await Se(e)&&!r))return await(0,I.rm)(e,{recursive:!0,force:!0}),await(0,I.rename)(n,e),e}async removeLeftovers(){let e=[];for(let n of[
    this.dir,(0,F.join)(this.dir,je)])for(let r of await(0,I.readdir)(n).catch(()=>[])){let s=!this.persistent&&n===this.dir&&r===rt;if(!Jf.test(r)&&!s)continue;let o=(0,F.join)(
    n,r),{size:i}=await(0,I.stat)(o);await(0,I.rm)(o,{force:!0}),e.push(`${r}(${i})`)}return e}};async function as(t){let e=(0,F.join)(t,".room");try{await(0,I.mkdir)(
    t,{recursive:!0,mode:448}),await(0,I.writeFile)(e,Buffer.alloc(Xf))}catch(n){let{code:r}=n;throw new Error(`volume: ${t} cannot be written by uid ${process.getuid?.()}\
    : it is read-only, full, or lacks fsGroup (${r}); nothing was started`)}finally{await(0,I.rm)(e,{force:!0}).catch(()=>{})}}function Ha(t,e){return t!==void 0&&(t.
    fingerprint??e)===e}async function Ba(t,e,n,r){let{base:s,increments:o,manifest:i}=e;for(let l of s===void 0?o:[s,...o])if(!await Se((0,F.join)(t,l)))return{fault:`${l}\
     is missing, which ${i} names`};let a=s&&await tp(t,s,n);if(a)return{fault:a,foreign:!0};let d=s&&await np(t,s);if(d)return{fault:d};if(r)return{fault:`its file\
    s could not be loaded (status ${r.status}; the log of the redis container says why)`}}async function tp(t,e,n){let r=is(await mt((0,F.join)(t,e),0,512)),s=Fa(n);
    return r&&s?Ka(e,r,s):void 0}async function np(t,e){let n=(0,F.join)(t,e),{size:r}=await(0,I.stat)(n);if(r===0)return`${e} is empty`;if(!(is(await mt(n,0,512))!==
    void 0))return;let[o]=await mt(n,Math.max(0,r-ep),1);return o===Zf?void 0:`${e} is cut short`}async function Ua(t,e){let n=[];for(let r of e){let s=await(0,I.stat)(
    (0,F.join)(t,r)).catch(()=>{});s&&n.push(`${r}:${s.size}:${Math.floor(s.mtimeMs)}`)}return n.join(" ")}async function Va(t,e){for(let n of e){let r=await(0,I.stat)(
    (0,F.join)(t,n)).catch(()=>{});if(r&&r.size>0)return!0}return!1}async function Se(t){return(0,I.access)(t).then(()=>!0,()=>!1)}var Ga=require("node:path");var st=class{path;text;constructor(e){this.path=(0,Ga.join)(e,"agent.json"),this.text=C(this.path)??"{}"}read(){try{return JSON.parse(this.text)}catch{return{}}}write(e){
    let n=JSON.stringify(e);n!==this.text&&(Y(this.path,n),this.text=n)}};var rp=5e3,Ya="start",qa=128,sp=[4,6,7,8,11].map(t=>qa+t),Rn=class{constructor(e,n,r,s){this.context=e;this.facts=n;this.waiting=r;this.somebodyAnswers=s;let{settings:o,
    clock:i}=e,{runDir:a}=o,d=()=>e.changed();this.volume=new _n(o.dataDir,o.persistent,o.snapshots),this.redis=new Pt(a,"redis",i.now(),l=>this.prepareServer(l),d),
    this.sentinel=new Pt(a,"sentinel",i.now(),()=>this.prepareSentinel(),d),this.sentinelState=this.readSentinelState(),this.stateFile=new st(a),this.remembered=this.
    stateFile.read()}context;facts;waiting;somebodyAnswers;redis;sentinel;volume;data={there:!1,firstStart:!1,position:ae};sentinelState;stateFile;remembered;startedHere;look(e){
    this.redis.look(e),this.sentinel.look(e)}started({token:e,aside:n}){this.startedHere=e,this.write({...this.remembered,server:{token:e,data:this.data,loaded:!1,aside:n}})}get hasStarted(){
    return this.startedHere!==void 0&&this.startedHere===this.redis.runs}recall(){let{durable:e={},server:n,sentinelToken:r}=this.remembered,s=n!==void 0&&n.token===
    this.redis.runs,o=r!==void 0&&r===this.sentinel.runs;s&&(this.data=n.data);let{patient:i,...a}=e,d=o?i:!0,l=this.sentinel.runs!==void 0&&d!==void 0;return{...s&&
    a,...l&&{patient:d}}}remember(e,n){let{remembered:r}=this,{server:s}=r,o=this.redis.runs,i=this.sentinel.runs??r.sentinelToken;if(s&&s.token===o&&!s.loaded){let c=n.
    servers.get(n.plan.me);c?.info?.loading===!1&&c.infoAt>=n.server.since&&(s={...s,loaded:!0})}else o!==void 0&&s?.token!==o&&(s={token:o,data:this.data,loaded:!0});
    let a=s?.loaded===!0&&s.token===o;a&&this.waiting.over(Ya);let d=a?void 0:r.blameless;(!(s===r.server&&i===r.sentinelToken)||e!==r.durable||d!==r.blameless)&&this.
    write({...r,durable:e,server:s,sentinelToken:i,blameless:d})}write(e){this.remembered=e;try{this.stateFile.write(e),this.waiting.over("notes")}catch(n){this.waiting.
    because("notes",`volume: ${n.message}`,"error")}}async prepareServer(e){let{settings:n,say:r}=this.context;ie((0,ds.join)(n.runDir,"hand-over.asked"));let s=this.
    endedEarly();if(s!==void 0){let o=`the server ended with status ${s} before it was ready; the log of the redis container says why`;this.waiting.because(Ya,o,"er\
    ror")}await this.untilItWorks("server",async()=>{await this.volume.makeRoom();let o=this.failedToLoad(s);o!==void 0&&this.remembered.server?.aside&&await this.putBack();
    let i=this.remembered.blameless?void 0:o,a=i===void 0?this.remembered.failure:{status:i},{data:d,fingerprint:l,removed:c}=await this.volume.look(e.version,a);i!==
    void 0&&this.write({...this.remembered,failure:{status:i,fingerprint:l}}),c.length>0&&r(h("leftovers-removed",{files:c.join(",")})),d.fault!==void 0&&r(h("data-\
    unreadable",{},d.fault)),this.data=d})}endedEarly(){let e=this.redis.ended(),{server:n}=this.remembered;return!n||e?.token!==n.token||n.loaded?void 0:e.status>0&&
    e.status<qa||sp.includes(e.status)?e.status:void 0}failedToLoad(e){if((0,Qa.existsSync)(Qt(this.context.settings.runDir)))return this.somebodyAnswers()?void 0:e}async putBack(){
    let{server:e}=this.remembered,n=await this.volume.putBack();e&&n!==void 0&&(e.data.there&&await this.facts.write("incomplete",!1),this.context.say(h("put-back",
    {files:n,reason:"ends-without-them-too"})));let r={blameless:!0,failure:void 0};this.write({...this.remembered,...r,server:e&&{...e,aside:!1}})}async prepareSentinel(){
    let{dataDir:e}=this.context.settings;await this.untilItWorks("sentinel",async()=>{await as((0,ds.join)(e,"sentinel")),await $a(e),this.sentinelState=this.readSentinelState()})}async untilItWorks(e,n){
    for(;;)try{await n(),this.waiting.over(e);return}catch(r){this.waiting.because(e,r.message,"error"),await new Promise(s=>setTimeout(s,rp))}}readSentinelState(){
    let{settings:e,plan:n,memberNames:r}=this.context;return Da(e.dataDir,e.masterName,n.servers,r)}};var op=6e4,za=5e3,ip=1e3,ap=500,dp=1e3,Tn=class{constructor(e,n){this.context=e;this.servers=n}context;servers;aheadMs;isOff=!1;dueAt=Number.NEGATIVE_INFINITY;tick(e){
    return Pe(this.dueAt,za,e)&&(this.dueAt=e+(this.aheadMs===void 0?za:op),this.compare()),this.dueAt}async compare(){let{plan:e,say:n}=this.context,[r,...s]=await Promise.
    all([e.me,...e.servers.filter(i=>i!==e.me)].map(i=>this.ask(i)));this.aheadMs=lp(r,s);let o=Math.abs(this.aheadMs??0)>=dp;o!==this.isOff&&n(o?h("clock-off",{ahead:`${Math.
    round(this.aheadMs??0)}ms`}):h("clock-right")),this.isOff=o}ask(e){return new Promise(n=>{let r=this.servers.link(e);if(!r)return n(void 0);let s=Date.now();r.ask(
    ["INFO","server"],o=>{let i=Date.now(),a=o.kind==="reply"&&typeof o.reply=="string"?o.reply:"",d=Number(Ae(a).get("server_time_usec"))/1e3,l=i>=s&&i-s<=ap;n(l&&
    Number.isFinite(d)?d-(s+i)/2:void 0)},ip)})}};function lp(t,e){let n=e.filter(i=>i!==void 0);if(t===void 0||n.length===0)return;let r=[t,...n].sort((i,a)=>i-a),
    [s=t,o=t]=[r[r.length-1>>1],r[r.length>>1]];return Math.abs(t-s)>Math.abs(t-o)?t-s:t-o}var Xa=require("node:path");var cp=6e4,up=65536,Ln=class{constructor(e,n,r){this.context=e;this.planned=n;this.redis=r}context;planned;redis;status;isLow=!1;looks=new U(cp);tick(e){return this.
    looks.isUp(e)&&this.look(),this.looks.due}look(){let{settings:e,say:n}=this.context,r=C((0,Xa.join)(e.runDir,"redis.limit"))??"",{planned:s}=this,o=Number(r),i=o<=
    s-up;this.status=/^\d+\n$/.test(r)?{limit:o,planned:s,isLowered:i}:void 0;let a=this.status?.isLowered===!0;a&&!this.isLow&&n(h("memory-limit-lowered",{limit:o,
    planned:s})),this.isLow=a;let d=this.redis.runs;if(d!==void 0)try{this.redis.order("limit",d)}catch{}}};var fp=["+switch-master","+sdown","-sdown","+odown","-odown","+try-failover","+promoted-slave","+failover-end","+failover-state-reconf-slaves"],pp=1e3,mp=1e4,Cn=class{link;attemptAt=-1/0;pinging=!1;constructor(e,n,r){
    let{setup:s=[]}=e,o=typeof s=="function"?s():s;this.link=new V({...e,setup:[...o,["SUBSCRIBE",...n]],onPush:r})}tick(e){let n=this.link.standingSince===void 0?pp:
    mp;return e<this.attemptAt+n?this.attemptAt+n:(this.pinging&&this.link.giveUp(),this.attemptAt=e,this.pinging=!0,this.link.ask(["PING"],()=>{this.pinging=!1}),e+
    n)}};function Ja(t,e){let{settings:n,plan:r,sentinelPasswords:s,reach:o,clock:i}=t,a={host:r.hasSentinel?n.local:r.nearest,port:n.sentinelPort,keys:He(n,s),reach:o,
    now:()=>i.now()};return new Cn(a,fp,e)}function Za(t,e){return new Cn(ee(t,t.settings.local,"lease-events"),[Bt],e)}var ed=require("node:path");var Dn=class{constructor(e){this.context=e}context;cpu;links=new Map;named=new Map;cpuBefore;line(e,n){let{settings:r,sentinelPasswords:s,trust:o,reach:i,clock:a}=this.
    context,d=this.isOwn(e),l={host:d?r.local:e,port:r.sentinelPort,keys:He(r,s),reach:i,now:()=>a.now(),setup:o&&d?()=>hp(r.dataDir):void 0,onReady:d?()=>this.setDebug():
    void 0},c=new Ve(l,n);return this.links.set(e,c.link),c}link(e){return this.links.get(e)}namedBy(e){let n=this.named.get(e);return n||(n={},this.named.set(e,n)),
    n}isOwn(e){let{plan:n}=this.context;return n.hasSentinel&&e===n.nearest}questions(e,n){let r=this.isOwn(e),s=this.namedBy(e),{masterName:o}=this.context.settings,
    {canonical:i}=this.context.memberNames,a=["SENTINEL","MASTER",o],d=["SENTINEL","GET-MASTER-ADDR-BY-NAME",o],l=!1;return{view:{commands:()=>l?[d,a]:[a],take:(c,u,[
    f])=>{let{master:p,configEpoch:m,failoverState:y,heardMs:g,downAfterMs:w}=pe(c);if(p.host==="")return!1;let A=K=>p.flags.includes(K),k=l;if(l=A("failover_in_pro\
    gress"),l&&!k)return"again";s.master=Go(f??null)?.host??p.host;let b={master:i(s.master),epoch:m,subjectivelyDown:A("s_down"),objectivelyDown:A("o_down"),failoverInProgress:A(
    "failover_in_progress"),elected:A("failover_in_progress")&&y!=="wait_start",met:p.id!=="",heardMs:g,downAfter:w,hasLinkedReplica:n.view?.hasLinkedReplica},E=Js(
    b,n.view);return n.view=b,n.viewAt=u,E?"same":!0}},replicas:{commands:()=>[["SENTINEL","REPLICAS",o]],take:(c,u)=>{if(!D(c))return!1;let f=nn(c);return s.replicas=
    f.map(({host:p})=>p),n.replicas=new Map(f.map(({host:p,flags:m,reportedMaster:y})=>[i(p),[...m,...y?[En]:[]].join(",")])),n.replicasAt=u,r&&n.view&&(n.view={...n.
    view,hasLinkedReplica:f.some(({linkUp:p})=>p)}),!0}},...r&&{cpu:{commands:()=>[["INFO","cpu"]],take:c=>this.takeCpu(c)}}}}setDebug(){let{settings:e,plan:n,sentinelPasswords:r,
    say:s}=this.context,{sentinelDebug:o}=e;this.links.get(n.nearest)?.ask(["SENTINEL","DEBUG",...o],i=>{i.kind==="error"&&s(h("error",{},`SENTINEL DEBUG ${o.join("\
     ")} was refused: ${r.redacted(i.message)}`))})}takeCpu(e){let n=Ae(typeof e=="string"?e:""),r=Number(n.get("used_cpu_sys"))+Number(n.get("used_cpu_user"));if(!Number.
    isFinite(r))return!1;let{clock:s}=this.context,o=s.realNow(),i=this.cpuBefore;return this.cpuBefore={realAt:o,ms:r*1e3},i&&this.cpuBefore.ms>=i.ms&&o>i.realAt&&
    (this.cpu={at:s.now(),percent:(this.cpuBefore.ms-i.ms)/(o-i.realAt)*100}),this.cpu!==void 0&&this.cpu.percent<es?"same":!0}};function ls(t){let e=C((0,ed.join)(
    t,"sentinel","sentinel.conf"))??"";return zt(/^tls-cert-file .*$/m.exec(e)?.[0]??"")}function hp(t){let e=ls(t);return e===void 0?[]:[["CLIENT","SETNAME",`agent\
    -tls.${e}`]]}var $n=class{constructor(e){this.context=e;this.servers=new Ht(e),this.sentinels=new Dn(e)}context;servers;sentinels;toServer(e,n,r){return this.servers.line(e,
    n,r)}toSentinel(e,n){return this.sentinels.line(e,n)}serverQuestions(e,n){let{plan:r,memberNames:s}=this.context,o=r.hasServer&&e===r.me;return{...uo(n,s),...o&&
    {clients:this.servers.clientsQuestion()}}}confirmQuestion(e){return fo(this.context.plan,e)}sentinelQuestions(e,n){return this.sentinels.questions(e,n)}};var yp=["switched","proclaimed"],jn=class{decisions=new Map;silences=0;longestSilenceMs=0;failovers=0;lastFailover;masterSince;counted=!1;count({name:e,fields:n}){
    yp.includes(e)&&(this.failovers++,this.lastFailover={at:Date.now(),reason:`${n.reason??e}`}),this.decisions.set(e,(this.decisions.get(e)??0)+1)}silence(e,n){let r=e===
    void 0?0:n-e;if(r<500){this.counted=!1;return}this.counted||this.silences++,this.counted=!0,this.longestSilenceMs=Math.max(this.longestSilenceMs,r)}role(e){e!==
    "master"?this.masterSince=void 0:this.masterSince??=Date.now()}};var ad=require("node:fs"),cs=require("node:net"),dd=require("node:path");var nd=5e3,td=1e4,gp=3e4,wp=6e4;function rd(){return{lookedAt:Number.NEGATIVE_INFINITY}}function sd(t,e){let{current:n,lookedAt:r,now:s}=t;if(e.settled===n&&!t.
    tellsAddresses)return{memory:e,orders:[],why:"in use"};if(r<=e.lookedAt)return{memory:e,orders:[{do:"look"}],why:"asking who uses it"};let o={...e,lookedAt:r},i=[
    {do:"look"}],a=[],d=!t.hasServer||t.server===n;t.hasServer&&t.server!==void 0&&!d&&i.unshift({do:"load"});let l=t.own===void 0?void 0:t.sentinels[t.own];if(l===
    void 0||l.id===n&&!t.tellsAddresses)return d?{memory:{settled:n,lookedAt:r},orders:[],say:[h("certificate-in-use",{id:n})],why:"in use"}:{memory:o,orders:i,say:a,
    why:"the server loads it"};if(l.id===void 0)return{memory:o,orders:i,say:a,why:"its Sentinel does not tell its certificate"};let{endedAt:u}=e;if(u!==void 0&&s-u<
    wp)return{memory:o,orders:i,say:a,why:"its Sentinel restarts"};let f=vp(t,t.own);if(f!==void 0)return{memory:{...o,turnSince:void 0},orders:i,say:a,why:f};let p=e.
    turnSince??r,m=l.id===n?td*(1+t.own):td,g=t.sentinels.every((A,k)=>k===t.own||od(A))?m:gp;if(r-p<g)return{memory:{...o,turnSince:p},orders:i,say:a,why:"its Sent\
    inel is next"};let w=l.id===n?"tells-addresses":"new-certificate";return{memory:{...o,turnSince:void 0,endedAt:s},orders:[{do:"end-sentinel"},...i],say:[h("ende\
    d-sentinel",{reason:w,id:n})],why:"its Sentinel restarts"}}function vp({sentinels:t,current:e},n){let r=t[n]?.untrusted!==!0,s=a=>a===n&&t[a]?.id!==e,o=t.find((a,d)=>!od(
    a)&&!s(d));if(o&&r)return`waits until ${o.address} answers, and sees nobody down`;let i=t.slice(0,n).find(({id:a,away:d})=>a!==e&&(r||!d));return i&&`waits for \
    its turn, after ${i.address}`}function od({healthy:t,untrusted:e}){return t||e===!0}var Fn=class{constructor(e,n=sd){this.host=e;this.decide=n}host;decide;why="not looked at yet";memory=rd();looks=new U(nd);looking=!1;lookedAt=Number.NEGATIVE_INFINITY;server;sentinels=[];tick(e){
    return this.looks.isUp(e)&&this.run(this.host.refresh(e)),this.looks.due}run(e){let{host:n,lookedAt:r,server:s,sentinels:o}=this,{plan:i}=n,a=i.hasSentinel&&n.sentinelRuns?
    i.sentinels.indexOf(i.nearest):void 0,d=a!==void 0&&n.tellsAddresses,{hasServer:l}=i,c={now:n.now(),current:e,lookedAt:r,server:s,hasServer:l,sentinels:o,own:a,
    tellsAddresses:d},{memory:u,orders:f,say:p=[],why:m}=this.decide(c,this.memory);this.memory=u,this.why=m;for(let y of p)n.say(y);for(let y of f)this.carryOut(y)}carryOut(e){
    e.do==="load"?this.host.loadCertificate():e.do==="end-sentinel"?this.host.endSentinel():this.look()}look(){if(this.looking)return;this.looking=!0;let e=this.host.
    now();this.host.askCertificates((n,r)=>{this.looking=!1,this.server=n,this.sentinels=r,this.lookedAt=e})}};var us=1e3,Kn=864e5,Sp=14*Kn,Hn=class{constructor(e,n,r,s,o){this.context=e;this.trust=n;this.wire=r;this.runs=s;this.endSentinel=o;this.stamp=this.stampNow()}context;trust;wire;runs;endSentinel;driver=new Fn(
    this);ignored;stamp="";warnedAt=-1/0;get status(){return{why:this.driver.why,expires:new Date(this.trust.current.expiresAt).toISOString(),days:Math.floor((this.
    trust.current.expiresAt-Date.now())/Kn*10)/10,...this.ignored!==void 0&&{ignored:this.ignored}}}tick(e){return this.driver.tick(e)}get plan(){return this.context.
    plan}get sentinelRuns(){return this.runs()}get tellsAddresses(){let{plan:e,memberNames:n}=this.context,{master:r,replicas:s=[]}=this.wire.sentinels.namedBy(e.nearest);
    return(r===void 0?s:[r,...s]).some(i=>(0,cs.isIP)(i)!==0&&(0,cs.isIP)(n.canonical(i))===0)}now(){return this.context.clock.now()}say(e){this.context.say(e)}refresh(e){
    return this.readFiles(),this.warn(e),this.trust.current.id}readFiles(){let e=this.stampNow();if(e===this.stamp&&this.ignored===void 0)return;this.stamp=e;let{settings:n,
    say:r}=this.context,{tls:s}=n;if(!s)return;let{value:o,fault:i}=Ue(s.dir,Ye(n,s));if(!o){i!==this.ignored&&r(h("certificate-ignored",{reason:i},"; the one of be\
    fore stays in force")),this.ignored=i;return}if(this.ignored=void 0,o.id!==this.trust.current.id)try{this.trust.putInForce(o),r(h("certificate-renewed",{id:o.id,
    expires:new Date(o.expiresAt).toISOString()}))}catch(a){this.stamp="",r(h("error",{},`certificate: ${a.message}`))}}warn(e){let{expiresAt:n}=this.trust.current,
    r=n-Date.now();if(r>Sp||e-this.warnedAt<Kn)return;this.warnedAt=e;let s=(r/Kn).toFixed(1);this.context.say(h("certificate-ends",{days:s,expires:new Date(n).toISOString()}))}loadCertificate(){
    let{plan:e,say:n}=this.context,r=Object.entries(yr(this.trust.config.dir)).flat();this.wire.servers.link(e.me)?.ask(["CONFIG","SET",...r],({kind:s,...o})=>{s===
    "error"&&n(h("error",{},`the server does not take the new certificate: ${"message"in o?o.message:""}`))},us)}askCertificates(e){let{plan:n,settings:r}=this.context,
    s=n.hasSentinel?n.sentinels.indexOf(n.nearest):-1,o=Promise.all(n.sentinels.map(i=>this.askSentinel(i)));Promise.all([this.askServer(),o,this.isOwnAccepted()]).
    then(([i,a,d])=>{let l=s<0?void 0:ls(r.dataDir);e(i,a.map((c,u)=>u===s?{...c,id:l,untrusted:!d}:c))})}async askServer(){let{plan:e}=this.context,n=e.hasServer?this.
    wire.servers.link(e.me):void 0,r=n&&await id(n,["CONFIG","GET","tls-cert-file"]);return D(r??null)?zt(String(r[1])):void 0}async isOwnAccepted(){let{plan:e,settings:n,
    reach:r}=this.context;if(!e.hasSentinel||!r)return!0;let s=r(e.nearest,n.sentinelPort);return(await Fe(s,["PING"],us,be)).kind!=="untrusted"}async askSentinel(e){
    let n=this.wire.sentinels.link(e);if(!n)return{address:e,healthy:!1,away:!0};let[r,s]=await Promise.all([ld(n,["SENTINEL","MASTER",this.context.settings.masterName]),
    id(n,["CLIENT","LIST"])]);if(r.kind==="untrusted")return{address:e,healthy:!1,untrusted:!0};if(r.kind!=="reply")return{address:e,healthy:!1,away:!0};let{id:o,flags:i}=pe(
    r.reply).master,a=/\bname=agent-tls\.([0-9a-f]{16})\b/.exec(String(s));return{address:e,id:a?.[1],healthy:o!==""&&i.join(",")==="master"}}stampNow(){let e=this.
    context.settings.tls?.dir??"";return Object.values(T).map(n=>{let r=(0,ad.statSync)((0,dd.join)(e,n),{throwIfNoEntry:!1});return r?`${r.ino}:${r.mtimeMs}`:"-"}).
    join(" ")}};async function id(t,e){let n=await ld(t,e);return n.kind==="reply"?n.reply:void 0}function ld(t,e){return new Promise(n=>t.ask(e,n,us))}var bp=2e3,Ap=5e3,Bn=class{constructor(e,n,r){this.context=e;this.whenDecided=r;let{settings:s,plan:o,clock:i,trust:a,listed:d,accounts:l,passwords:c,sentinelPasswords:u,
    say:f}=e;this.clock=i,this.wire=new $n(e);let{servers:p,sentinels:m}=this.wire,y=new on(s.dataDir);this.lifecycle=new Rn(e,y,n,()=>this.driver.peers.ownIsStanding);
    let{redis:g,sentinel:w,volume:A}=this.lifecycle,k=i.now();this.files.isUp(k)&&this.lifecycle.look(k);let b=this.lifecycle.recall(),{data:E,sentinelState:K}=this.
    lifecycle,z={server:g.process,sentinel:w.process,data:E,sentinelState:K,promoteOrdered:!1};this.driver=new Nn({host:this,plan:o,wire:this.wire,known:z,recalled:b});
    let{peers:L,results:Te}=this.driver,X=new en(e,m,L.sentinels,Te),Le=new Zt(e,g,w,A,ne=>this.lifecycle.started(ne));this.actor=new Wt(e,p,X,Le,y,Te,ne=>L.expireServer(
    ne)),this.passwordChanges=ui(e).map(ne=>new fn(e,ne,this.wire,L.sentinels,X));let Ce=()=>w.process.state==="running",Rt=()=>this.actor.carryOut({do:"end-sentine\
    l"});this.renewal=a&&new Hn(e,a,this.wire,Ce,Rt),this.listedChange=d&&new ln(e,d,l,this.wire),o.hasSentinel&&s.engine==="valkey"&&(this.staleVotes=new sn(e,m,Ce,
    Rt)),o.hasServer&&(this.clocks=new Tn(e,p),this.memoryLimit=new Ln(e,s.memory,g));let dt=[Ja(e,()=>L.expireNearest()),o.detectNodeLoss&&o.hasServer&&Za(e,()=>this.
    driver.leaseRenewed()),...this.passwordChanges,this.listedChange,new dn(s,c,u,f),this.renewal,this.staleVotes,this.clocks,this.memoryLimit];this.chores=dt.filter(
    ne=>!!ne)}context;whenDecided;clock;counters=new jn;passwordChanges;renewal;staleVotes;clocks;memoryLimit;listedChange;decidedAt=-1/0;driver;wire;lifecycle;actor;chores;files=new U(
    1e3);proxyAskedAt=-1/0;stalledAt;timer;watcher;get known(){return this.driver.known}get memory(){return this.driver.memory}get decision(){return this.driver.decision}get passwordStates(){
    let e=this.passwordChanges.map(({of:n,why:r})=>[n,r]);return{...Object.fromEntries(e),...this.listedChange?.states}}mayBeReached(e){return e==="sentinel"?this.known.
    sentinel.state==="running":fi(this.known,this.lifecycle.hasStarted,this.stalledAt)}stalled(){this.stalledAt=this.clock.now(),this.changed()}start(){let{runDir:e}=this.
    context.settings;this.watcher=(0,Nt.watch)(e,{persistent:!1},()=>{this.files.hurry(),this.changed()}),this.watcher.on("error",()=>this.watcher?.close()),this.driver.
    pass()}changed(){this.driver.changed()}askedByProxy(){this.proxyAskedAt=this.clock.now()}soon(e){setImmediate(e)}sleep(e,n){clearTimeout(this.timer),this.timer=
    setTimeout(n,Math.ceil(e))}look(e,n){this.files.isUp(n)&&this.lookAtFiles(e,n);let r=this.files.due;for(let s of this.chores)r=Math.min(r,s.tick(n));return e.sentinelCpu=
    this.wire.sentinels.cpu,e.clientsDisconnected=this.wire.servers.disconnected,e.isProxied=n-this.proxyAskedAt<bp,e.data=this.lifecycle.data,e.sentinelState=this.
    lifecycle.sentinelState,r}carryOut(e){this.actor.carryOut(e)}remember(e,n){this.lifecycle.remember(e,n)}say(e){this.context.say(e),this.counters.count(e)}decided(){
    let{known:e}=this;if(this.decidedAt=e.realNow,e.plan.hasServer){let n=e.servers.get(e.plan.me);this.counters.silence(n?.pendingSince,e.now),this.counters.role(S(
    n,e.now-Ap)?.role)}this.whenDecided()}lookAtFiles(e,n){let{runDir:r}=this.context.settings;this.lifecycle.look(n);let s=(0,Nt.existsSync)((0,fs.join)(r,"hand-ov\
    er.asked"));e.handOverAsked=s?e.handOverAsked??n:void 0,e.promoteOrdered=(0,Nt.existsSync)((0,fs.join)(r,"promote"))}};var ps=require("node:path");var Un=class{constructor(e,n,r){this.dir=n;this.users=r;this.path=(0,ps.join)(e,"user-passwords"),this.kept=Ep(C(this.path))}dir;users;path;kept;hashesOf(e){return this.
    kept[e]??[]}look(){let e={...this.kept},n=this.users.map(r=>{let{value:s,missing:o,fault:i}=he((0,ps.join)(this.dir,r));if(s===void 0)return{user:r,changed:!1,fault:o?
    "its key is not in the Secret":i};let[a]=this.hashesOf(r),d=hr(s);return d===a?{user:r,changed:!1}:(e[r]=a===void 0?[d]:[d,a],{user:r,changed:!0})});return n.some(
    ({changed:r})=>r)&&(Y(this.path,JSON.stringify(e)),this.kept=e),n}};function Ep(t){try{return JSON.parse(t??"{}")}catch{return{}}}var Vn=class{constructor(e=()=>performance.now()){this.real=e}real;stalls=0;stalledMs=0;longestStallMs=0;due=Number.POSITIVE_INFINITY;now(){return this.notice(this.
    real())-this.stalledMs}realNow(){return this.real()}expect(e){this.due=e+this.stalledMs}notice(e){let n=e-this.due-50;return n>0&&(this.stalls++,this.stalledMs+=
    n,this.longestStallMs=Math.max(this.longestStallMs,n),this.due=e),e}};var fd={downAfter:ot("DOWN_AFTER_MS",1,100),failoverTimeout:ot("FAILOVER_TIMEOUT_MS",1,1e3),whenEmpty:ud("WHEN_EMPTY",["stay-down","start"]),whenEmptyAfter:ot("\
    WHEN_EMPTY_AFTER",1e3),whenAbandoned:ud("WHEN_ABANDONED",["promote","promote-if-certain"]),whenAbandonedAfter:ot("WHEN_ABANDONED_AFTER",1e3),minReplicas:{variable:"\
    MIN_REPLICAS",write:t=>t,read:t=>t.number("MIN_REPLICAS",0,99)},maxLag:ot("MAX_LAG",1e3),strict:cd("FENCE"),detectNodeLoss:cd("DETECT_NODE_LOSS"),grace:ot("GRAC\
    E",1e3,1)};function ot(t,e,n=0){return{variable:t,write:r=>r/e,read:r=>r.number(t,n,864e5/e)*e}}function cd(t){return{variable:t,write:e=>e?"yes":"no",read:e=>e.
    oneOf(t,["yes","no"])==="yes"}}function ud(t,e){return{variable:t,write:n=>n,read:n=>n.oneOf(t,e)}}var pd=Object.keys(fd);function md(t){return Object.fromEntries(pd.map(e=>[e,fd[e].read(t)]))}function hd(t){return Object.fromEntries(pd.map(e=>[e,t[e]]))}var yd=require("node:net");var Yn=class{constructor(e){this.environment=e}environment;faults=[];text(e,n=/^[^\r\n]+$/,r="not empty, and of one line"){return this.checked(e,s=>n.test(s),r)}oneOf(e,n){
    let r=s=>n.includes(s);return this.checked(e,r,n.map(s=>`'${s}'`).join(" or "))}number(e,n,r){let s=o=>/^\d{1,9}$/.test(o)&&Number(o)>=n&&Number(o)<=r;return Number(
    this.checked(e,s,`a whole number from ${n} to ${r}`))}path(e){return this.text(e,/^\/[^\r\n]*$/,"an absolute path")}passwordFile(e){let n=this.text(e,/^(none$|\/[^\r\n]*$)/,
    "an absolute path, or 'none'");return n==="none"?void 0:n}hosts(e){let n=s=>Wn(s).length>0&&Wn(s).every(Mp),r=Wn(this.checked(e,n,"host names or addresses with \
    spaces between them"));return r.length>99&&this.faults.push(`${e} must name at most ${99} hosts, got ${r.length}`),r}pairs(e){let n=r=>/^\s*([A-Z-]+ \d+\s*)+$/.
    test(r);return Wn(this.checked(e,n,"names and numbers, as 'TILT-PERIOD 5000 INFO-PERIOD 1000'"))}place(e,n,r){n.length===0||r<n.length||this.faults.push(`${e} m\
    ust name a host for ordinal ${r}, got ${n.length}: ${n.join(" ")}`)}checked(e,n,r){let s=this.environment[e];return s!==void 0&&n(s)?s:(this.faults.push(`${e} m\
    ust be ${r}, ${s===void 0?"but is not set":`got '${s}'`}`),"")}};function Wn(t){return t.split(" ").filter(e=>e!=="")}function Mp(t){return(0,yd.isIP)(t)!==0||/^[a-zA-Z0-9]([a-zA-Z0-9.-]*)$/.
    test(t)}var ms=class extends Error{},_e=65535;function gd(t){let e=new Yn(t),n=e.oneOf("PARTS",["server sentinel","server","sentinel"]),r=n.includes("server"),s=n.includes(
    "sentinel"),o=e.text("POD_NAME",/^.*-\d+$/,"a name that ends in the ordinal, as a StatefulSet gives it"),i=Number(/\d+$/.exec(o)?.[0]??0),a=e.hosts("SERVERS"),d=e.
    hosts("SENTINELS"),l=e.oneOf("PERSISTENT",["yes","snapshots","no"]);r&&e.place("SERVERS",a,i),s&&e.place("SENTINELS",d,i);let c={...md(e),namespace:e.text("NAME\
    SPACE"),podName:o,ordinal:i,topology:e.text("TOPOLOGY"),masterName:e.text("MASTER_NAME",/^[\w.-]+$/,"letters, digits, dots, dashes and underscores"),engine:e.oneOf(
    "ENGINE",["redis","valkey"]),hasServer:r,hasSentinel:s,redisPort:e.number("REDIS_PORT",1,_e),sentinelPort:e.number("SENTINEL_PORT",1,_e),agentPort:e.number("AGE\
    NT_PORT",1,_e),rolePort:e.number("ROLE_PORT",1,_e),bind:e.text("BIND"),local:e.text("LOCAL"),servers:a,sentinels:d,quorum:e.number("QUORUM",1,99),sentinelDebug:e.
    pairs("SENTINEL_DEBUG"),persistent:l!=="no",snapshots:l==="snapshots",memory:e.number("MEMORY_MIB",1,999999999)*2**20,passwordFile:e.passwordFile("PASSWORD_FILE"),
    sentinelPassword:xp(e,t),exporter:Op(e,t),tls:Pp(e,t),users:Np(e,t),configDir:e.path("CONFIG_DIR"),dataDir:e.path("DATA_DIR"),runDir:e.path("RUN_DIR"),keptDir:e.
    path(t.KEPT_DIR===void 0?"RUN_DIR":"KEPT_DIR")};if(e.faults.length>0)throw new ms(`environment: ${e.faults.join("; ")}`);return c}function xp(t,e){if(e.SENTINEL_PASSWORD_FILE===
    void 0)return"same";let n=t.passwordFile("SENTINEL_PASSWORD_FILE");return n===void 0?"none":{file:n}}function Op(t,e){if(e.EXPORTER_PASSWORDS!==void 0)return{passwordsFile:t.
    path("EXPORTER_PASSWORDS"),port:t.number("EXPORTER_PORT",1,_e)}}function Pp(t,e){if(e.TLS_DIR===void 0)return;let n=t.oneOf("TLS_CLIENTS",["none","optional","re\
    quired"]);return{dir:t.path("TLS_DIR"),clients:n,transition:kp(t,e)}}function kp(t,e){if(e.TLS_TRANSITION===void 0)return;let n=s=>({plain:t.number(`${s}_PLAIN_\
    PORT`,1,_e),tls:t.number(`${s}_TLS_PORT`,1,_e)});return{stage:t.oneOf("TLS_TRANSITION",["accept","prefer"]),redis:n("REDIS"),sentinel:n("SENTINEL")}}function Np(t,e){
    if(e.USERS_DIR!==void 0)return{dir:t.path("USERS_DIR"),default:t.oneOf("DEFAULT_USER",["closed","open","used"])}}function wd(t){let[,e,n,r]=/^(UP|NOLB|DOWN)\b(?: (\d+)\/(\d+))?/.exec(String(t??""))??[];switch(e){case"UP":return n===r?"up":"doubted";case"NOLB":return"stoppi\
    ng";case"DOWN":return"down";default:return}}function vd(t,e){if(!e)return t==="up"?void 0:200;if(t!=="down")return e.certain&&t!=="stopping"?404:503}var Qn=class{waiting=new Set;get size(){
    return this.waiting.size}hold(e,n,r=250){let s=setTimeout(()=>{this.waiting.delete(o),n()},r),o={attempt:e,timer:s};return this.waiting.add(o),()=>this.end(o)}look(){
    for(let e of this.waiting)e.attempt()&&this.end(e)}end(e){clearTimeout(e.timer),this.waiting.delete(e)}};var Ip="redis_sentinel_agent_";function O(t,e,n,r){if(r.length===0)return"";let s=Ip+t,o=r.map(([i,a])=>`${s}${_p(i)} ${a}`);return[`# HELP ${s} ${n}`,`# TYPE ${s}\
     ${e}`,...o].join(`
    `)}function hs(t){return`${t.filter(e=>e!=="").join(`
    `)}
    `}function it(t){return t===void 0?[]:[[{},t]]}function Re(t){return t?1:0}function _p(t){let e=Object.entries(t).map(([n,r])=>`${n}="${Rp(r)}"`);return e.length===
    0?"":`{${e.join(",")}}`}function Rp(t){return t.replace(/\\/g,"\\\\").replace(/"/g,'\\"').replace(/\n/g,"\\n")}var Sd=5e3,Tp=1e4;function bd(t){let{known:e,memory:n,counters:r,clock:s,certificate:o,now:i}=t,a=M(e,i-Sd);return hs([Ed(),...e.plan.hasServer?Lp(t):[],O("sent\
    inels_answering","gauge","Sentinels that have told who is master within five seconds.",[[{},a.answered]]),O("sentinels_agreeing","gauge","Sentinels that name th\
    e same master, of the newest configuration.",[[{},a.master===void 0?0:a.votes]]),O("config_epoch","gauge","The newest configuration epoch that a Sentinel tells.",
    [[{},Math.max(0,a.epoch)]]),...Md(Dp(t)),O("last_hand_over_seconds","gauge","For how long writes stood still in the last hand-over.",qn(n.handOver.lastMs)),O("f\
    ailovers_total","counter","Failovers that this agent carried out, or told to all.",[[{},r.failovers]]),O("last_failover_timestamp_seconds","gauge","When that wa\
    s last, and why.",r.lastFailover?[[{reason:r.lastFailover.reason},r.lastFailover.at/1e3]]:[]),O("last_failover_seconds","gauge","From the end of the server to t\
    he promotion of another, last time.",qn(n.crash.lastMs)),O("stalls_total","counter","How often the agent itself did not run when it was to.",[[{},s.stalls]]),O(
    "stalled_seconds_total","counter","For how long it did not; that is left out of every silence.",[[{},s.stalledMs/1e3]]),O("longest_stall_seconds","gauge","The l\
    ongest of these times.",[[{},s.longestStallMs/1e3]]),O("decisions_total","counter","Events of the log that decisions came to, by their names.",[...[...r.decisions].
    map(([d,l])=>[{decision:d},l])]),O("certificate_expires_timestamp_seconds","gauge","When the certificate in force ends, in seconds since 1970.",o?[[{},Date.parse(
    o.expires)/1e3]]:[]),O("certificate_ignored","gauge","Whether the mounted certificate is not taken, as it is not valid.",o?[[{},Re(o.ignored!==void 0)]]:[]),O("\
    resident_memory_bytes","gauge","Memory of the agent.",[[{},process.memoryUsage.rss()]])])}function Ad(t,e){return hs([Ed(),...Md([...t].map(xd(e)))])}function Ed(){
    return O("build_info","gauge","The agent and the program that runs it.",[[{node:process.version},1]])}function Lp({known:t,memory:e,counters:n,room:r,clockAheadMs:s,
    memoryLimit:o,now:i}){let a=S(R(t),i-Sd);return[O("server_up","gauge","Whether the server of this pod answers.",[[{},Re(a!==void 0)]]),O("server_role","gauge","\
    The role of the server of this pod: 1 for the one that it has.",[[{role:"master"},Re(a?.role==="master")],[{role:"replica"},Re(a?.role==="replica")]]),O("server\
    _master_since_timestamp_seconds","gauge","Since when the server of this pod is master, as far as this agent has seen.",qn(n.masterSince)),O("server_link_up","ga\
    uge","Whether the replica is linked to its master.",[[{},Re(a?.role==="replica"&&a.linkUp)]]),O("server_offset_bytes","gauge","The replication offset of the ser\
    ver.",it(a?.offset)),...Cp(t,a),O("server_silences_total","counter","How often the server did not answer for half a second.",[[{},n.silences]]),O("server_longes\
    t_silence_seconds","gauge","The longest time for which it did not answer.",[[{},n.longestSilenceMs/1e3]]),O("server_clients_disconnected_total","counter","Clien\
    ts that the server has disconnected, or not let in, by the limit that it names as the reason.",Object.entries(t.clientsDisconnected??{}).map(([d,{count:l}])=>[{
    limit:d},l])),O("fenced","gauge","Whether writes are paused since the master is cut off.",[[{},Re(e.durable.fenced)]]),O("server_clock_ahead_seconds","gauge","B\
    y how much the clock of the server is ahead of that of most servers.",qn(s)),O("server_memory_limit_bytes","gauge","Memory that the container of the server may \
    take.",it(o)),O("volume_size_bytes","gauge","Size of the volume with the data.",it(r?.size)),O("volume_available_bytes","gauge","What is left on it.",it(r?.available))]}
    function Cp({plan:t},e){if(e?.role!=="master")return[];let{offset:n,replicas:r}=e,s=i=>r.map(a=>[{ordinal:String(t.servers.indexOf(a.address))},i(a)]),o=r.filter(
    ({online:i,lagMs:a})=>i&&a<=(t.maxLag||Tp));return[O("replicas_in_step","gauge","Replicas whose last acknowledgement is young enough to count.",[[{},o.length]]),
    O("replica_lag_seconds","gauge","Since when a replica has not acknowledged.",s(({lagMs:i})=>i/1e3)),O("replica_behind_bytes","gauge","What a replica has not ack\
    nowledged of the replication stream.",s(i=>Math.max(0,n-i.offset)))]}function Md(t){return[O("waiting","gauge","What of this pod waits, and for what: 1 for each\
    .",t.map(([e])=>[e,1])),O("waiting_seconds","gauge","For how long it has waited, for this reason or one before it.",t)]}function Dp({decision:t,waiting:e,now:n}){
    let r=[...e];return t?.waiting&&r.push(["server",t.waiting]),r.map(xd(n))}function xd(t){return([e,{reason:n,since:r}])=>[{who:e,reason:n},Math.max(0,t-r)/1e3]}
    function qn(t){return it(t===void 0?void 0:t/1e3)}var zn=5e3,ys=["redis","sentinel","master","replica"];function Od(t,e,n,r){if(t==="sentinel")return at(jp(e,r));let s=at($p(e,r));if(s)return{...s,certain:e.servers.
    get(e.plan.me)?.contact==="refused"};if(t!=="redis")return t==="master"?Fp(e,n,r):Kp(e,r)}function $p({plan:t,servers:e},n){if(!t.hasServer)return"there is no s\
    erver in this pod";let r=e.get(t.me);if(!r?.info||r.contact!=="answered")return`the server does not answer (${r?.contact??"unknown"})`;let{info:s,infoAt:o}=r;if(n-
    o>zn)return`the server has not answered for ${Math.round((n-o)/1e3)} s`;if(s.loading)return"the server reads its file, or a copy from its master";if(s.role!=="m\
    aster")return s.linkUp?s.syncing?"the replica receives a full copy":void 0:`the replica has no link to its master ${s.master}`}function jp({plan:t,sentinels:e},n){
    if(!t.hasSentinel)return"there is no Sentinel in this pod";let r=e.get(t.nearest);return!r?.view||r.contact!=="answered"?`the Sentinel does not answer (${r?.contact??
    "unknown"})`:n-r.viewAt>zn?`the Sentinel has not answered for ${Math.round((n-r.viewAt)/1e3)} s`:r.view.master===""?"the Sentinel names no master":void 0}function Fp(t,e,n){
    let{plan:r}=t;if(t.servers.get(r.me)?.info?.role!=="master")return It("the server is a replica");if(e.durable.fenced)return It("the master is cut off: its write\
    s are paused");if(e.handOver.phase!==void 0)return It("a hand-over is at work");let s=M(t,n-zn),o=v(r.sentinels.length);if(s.answered<o)return at(`${s.answered}\
     of ${r.sentinels.length} Sentinels answer, ${o} must`);if(s.master===void 0)return at("the Sentinels name two masters");if(s.master!==r.me)return It(`the Senti\
    nels name ${s.master}`);if(!(s.votes>=o))return at(`${s.votes} of ${r.sentinels.length} Sentinels name this server`)}function Kp(t,e){let{plan:n}=t,r=t.servers.
    get(n.me)?.info;if(r?.role!=="replica")return It("the server is the master");let s=M(t,e-zn).master;return s===r.master?void 0:at(`the replica follows ${r.master}\
    , the Sentinels name ${s}`)}function It(t){return{reason:t,certain:!0}}function at(t){return t===void 0?void 0:{reason:t,certain:!1}}var Pd=require("node:http");var Up=128,Xn=5e3,Vp=8192;async function kd({port:t,bind:e,pages:n,held:r}){let s={maxHeaderSize:Vp,connectionsCheckingInterval:2*Xn},o=(0,Pd.createServer)(s,(i,a)=>{
    if(i.method!=="GET")return Zn(a,Gp);let d=i.url??"/",l=wd(i.headers["x-haproxy-server-state"]),c=l&&Nd(d);if(!c)return Zn(a,Qp(n,d));n.proxyAsks(c);let u=gs(d).
    get("unsure")==="404";Yp({belief:l,why:()=>{let p=n.readyz(c);return p&&{...p,certain:p.certain||u}},forMs:u?4e3:250},i,a,r)});return o.maxConnections=Up,o.headersTimeout=
    Xn,o.requestTimeout=Xn,o.timeout=Xn,await new Promise((i,a)=>{o.once("error",a),o.listen({port:t,...e.startsWith("*")?{}:{host:e.split(" ")[0]}},i)}),o}var Wp="\
    text/plain; charset=utf-8",Gp={status:405,text:"only GET is answered"};function Zn(t,{status:e,text:n,type:r=Wp}){t.writeHead(e,{"Content-Type":r,Connection:"cl\
    ose"}),t.end(n.endsWith(`
    `)?n:`${n}
    `)}function Yp({belief:t,why:e,forMs:n},r,s,o){let i=()=>{let d=e(),l=vd(t,d);return l!==void 0&&Zn(s,{status:l,text:d?.reason??"ok"}),l!==void 0};if(i())return;
    let a=o.hold(i,()=>Zn(s,Jn(e()?.reason)),n);r.socket.once("close",a)}function Qp(t,e){let[n]=e.split("?",1);switch(n){case"/livez":return Jn(t.livez());case"/st\
    artedz":return Jn(t.startedz());case"/readyz":{let r=Nd(e);return r?Jn(t.readyz(r)?.reason):{status:400,text:`'of' must be one of ${ys.join(", ")}, got '${gs(e).
    get("of")??""}'`}}case"/metrics":return{status:200,text:t.metrics(),type:"text/plain; version=0.0.4; charset=utf-8"};case"/status":return{status:200,text:JSON.stringify(
    t.status(),qp,2),type:"application/json"};default:return{status:404,text:"there are /livez, /startedz, /readyz?of=redis|sentinel|master|replica, /metrics and /s\
    tatus"}}}function Nd(t){if(!t.startsWith("/readyz?"))return;let e=gs(t).get("of");return ys.find(n=>n===e)}function gs(t){return new URLSearchParams(t.split("?",
    2)[1])}function Jn(t){return{status:t===void 0?200:503,text:t??"ok"}}function qp(t,e){return e instanceof Map?Object.fromEntries(e):typeof e=="number"&&!Number.
    isFinite(e)?String(e):e}function Id(t,{servers:e,sentinels:n}){let{namespace:r,topology:s,ordinal:o,hasServer:i,hasSentinel:a}=t;return{...hd(t),ordinal:o,hasServer:i,hasSentinel:a,me:(i?
    e:n)[o],servers:e,sentinels:n,nearest:n[a?o:o%n.length],electorId:br(r,s,"agent",o),sentinelIds:n.map((d,l)=>br(r,s,l)),persistent:t.persistent}}var _d=require("node:fs/promises"),er=class{constructor(e){this.folder=e}folder;last;isLooking=!1;read(){return this.isLooking||this.look(),this.last}async look(){
    this.isLooking=!0;try{let{bsize:e,blocks:n,bavail:r}=await(0,_d.statfs)(this.folder);this.last={size:e*n,available:e*r}}catch{this.last=void 0}this.isLooking=!1}};var Rd=require("node:fs"),ws=require("node:path");var zp=1e3;async function Td(t){let{runDir:e,keptDir:n,podName:r,redisPort:s}=t,o=Er(t);if(!o)throw new Error("the pod's agent has not found its addresses yet (\
    see its log); nothing was done");let i=t.passwordFile,a=i===void 0?me.none():me.load(n,he(i));if(!a)throw new Error("there is no password yet; nothing was done");
    let d=Xp(t,o);for(let c of Xt(t,o).servers){let u=a.accepted===void 0?[a.used]:[a.used,a.accepted];for(let f of u){let p=await Fe({...d(c,s),...$(t,"agent",f)},
    ["INFO","replication"],zp,be);if(p.kind==="reply"&&Dt(String(p.reply))?.role==="master")throw new Error(`${c} is master: nothing to promote; for a planned switc\
    h delete its pod, the hand-over loses nothing`);if(p.kind!=="denied")break}}if(!(0,Rd.existsSync)((0,ws.join)(e,"redis.waiting"))&&!new st(e).read().durable?.candidate)
    throw new Error("the server of this pod is not waiting to start, and no candidate (see the log of the agent); nothing was done");return De((0,ws.join)(e,"promot\
    e"),""),h("promote",{pod:r},": ordered; follow the log of this pod's agent")}function Xp(t,e){let{tls:n,runDir:r,local:s}=t,o=(l,c)=>({host:l,port:c});if(!n)return o;
    let{value:i,fault:a}=Ue(n.dir,Ye(t,n));if(!i)throw new Error(`tls: ${a}; nothing was done`);return Jt(t,new Ge({tls:n,runDir:r,local:s},i),e)??o}var Jp=3e4,Zp=32;function Z(t){let e=new Date().toISOString().replace(/\.\d+Z$/,"Z");process.stderr.write(`${e} agent ${bs(t).replace(/[\r\n]+/g," ")}
    `)}var tr=class{constructor(e,n=Z){this.now=e;this.tell=n}now;tell;reasons=new Map;saidAt=new Map;because(e,n,r="waiting"){let s=this.now(),o=this.reasons.get(e);
    if(o?.reason!==n&&this.reasons.set(e,{reason:n,since:o?.since??s}),s-(this.saidAt.get(n)??Number.NEGATIVE_INFINITY)<Jp)return;this.saidAt.delete(n),this.saidAt.
    set(n,s);let[i]=this.saidAt.keys();this.saidAt.size>Zp&&i!==void 0&&this.saidAt.delete(i),this.tell(h(r,{},n))}over(e){this.reasons.delete(e)}all(e){return{...e&&
    {server:e},...Object.fromEntries(this.reasons)}}};var Ld=require("node:net");function Cd(t){let e=t("master");return e?t("replica")?e.certain?"none":"unsure":"replica":"master"}var em=5e3,tm=2e3,nm=1024,nr=class{constructor(e){
    this.role=e}role;listeners=new Set;server;said="unsure";async serve(e,n){let r=(0,Ld.createServer)({noDelay:!0,keepAlive:!0,keepAliveInitialDelay:6e4},s=>this.welcome(
    s));r.maxConnections=tm,await new Promise((s,o)=>{r.once("error",o),r.listen({port:e,...n.startsWith("*")?{}:{host:n.split(" ")[0]}},s)}),setInterval(()=>this.tell(),
    em).unref(),this.server=r}look(){this.listeners.size>0&&this.role()!==this.said&&this.tell()}close(){this.server?.close();for(let e of this.listeners)e.destroy()}tell(){
    if(this.listeners.size!==0){this.said=this.role();for(let e of this.listeners)e.writableLength>nm?e.destroy():e.write(`${this.said}
    `)}}welcome(e){e.on("error",()=>e.destroy()),e.on("close",()=>this.listeners.delete(e)),e.on("data",({length:n})=>n>1&&e.destroy()),this.listeners.add(e),this.role()!==
    this.said?this.tell():e.write(`${this.said}
    `)}};var $d=require("node:http"),Dd=3e3;function jd({local:t,agentPort:e}){return new Promise((n,r)=>{let s=(0,$d.get)({host:t,port:e,path:"/status",timeout:Dd},o=>{
    let i="";o.setEncoding("utf8").on("data",a=>{i+=a}),o.on("end",()=>n(i))});s.on("timeout",()=>s.destroy(new Error(`the agent did not answer in ${Dd} ms`))),s.on(
    "error",r)})}var _t=require("node:net");var rm={connections:2e3,firstByteMs:1e4,waitingBytes:24*1024*1024,farewellMs:1e4,tryMs:50},sm=22,om=3e5,im=4,am=511,rr=class{constructor(e){this.props=e;this.limits=
    {...rm,...e.limits},this.beat=setInterval(()=>this.endIfStalled(),e.staleMs/im)}props;server;limits;pairs=new Set;waitingBytes=0;timer;probing;ended=!1;fault;ranAt=performance.
    now();beat;start(){this.tryToOpen()}get of(){return this.props.of}get isOpen(){return this.server?.listening===!0}get status(){return{open:this.isOpen,connections:this.
    pairs.size}}end(){this.ended=!0,clearTimeout(this.timer),clearInterval(this.beat),this.close()}endIfStalled(){let e=performance.now(),n=e-this.ranAt>this.props.
    staleMs;return this.ranAt=e,n?(this.props.stalled(),this.server&&(this.close(),this.tryToOpen()),!0):!1}async tryToOpen(){this.ended||this.server||(this.props.mayOpen()&&
    await this.engineListens()&&await this.open(),!this.server&&!this.ended&&(this.timer=setTimeout(()=>this.tryToOpen(),this.limits.tryMs)))}open(){let{port:e,bind:n}=this.
    props,s=(0,_t.createServer)({allowHalfOpen:!0,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:om},o=>this.admit(o));return s.maxConnections=this.limits.connections,
    this.server=s,new Promise(o=>{s.on("error",a=>{this.tell(a.message),!s.listening&&(this.server===s&&(this.server=void 0),o())});let i=n.startsWith("*")?{}:{host:n.
    split(" ")[0]};s.listen({port:e,backlog:am,...i},()=>{this.fault=void 0,o()})})}tell(e){e!==this.fault&&this.props.say(h("error",{},`door of=${this.props.of} ${e}`)),
    this.fault=e}close(){let{server:e}=this;this.server=void 0,e?.listening?e.close():e?.once("listening",()=>e.close());for(let n of this.pairs)n.destroy()}admit(e){
    let{inside:n}=this.props,r=new vs(e,n,this.limits,{ended:()=>this.pairs.delete(r),engineEnded:()=>this.look(),endIfStalled:()=>this.endIfStalled(),waits:s=>{this.
    waitingBytes+=s},isFull:()=>this.waitingBytes>this.limits.waitingBytes});this.pairs.add(r)}async look(){await this.engineListens()||!this.server||(this.close(),
    await this.tryToOpen())}engineListens(){return this.probing??=dm(this.props.inside).finally(()=>{this.probing=void 0}),this.probing}};function dm({host:t,plain:e}){
    return new Promise(n=>{let r=(0,_t.connect)({host:t,port:e}),s=i=>{clearTimeout(o),r.destroy(),n(i)},o=setTimeout(()=>s(!0),1e3);r.once("connect",()=>s(!0)),r.once(
    "error",({code:i})=>s(i!=="ECONNREFUSED"&&i!=="ECONNRESET"))})}var vs=class{constructor(e,n,r,s){this.outer=e;this.inside=n;this.limits=r;this.events=s;this.timer=
    setTimeout(()=>this.destroy(),r.firstByteMs),e.on("error",()=>this.destroy()),e.once("close",()=>this.destroy()),e.once("end",()=>{this.inner||this.destroy()}),
    e.once("data",o=>this.lead(o))}outer;inside;limits;events;inner;timer;waiting=0;isOver=!1;isLeaving=!1;destroy(){this.isOver||(this.isOver=!0,clearTimeout(this.
    timer),this.outer.destroy(),this.inner?.destroy(),this.events.waits(-this.waiting),this.events.ended())}lead(e){clearTimeout(this.timer);let{host:n,plain:r,tls:s}=this.
    inside,{outer:o}=this,i=e[0]===sm?s:r,a=(0,_t.connect)({host:n,port:i,noDelay:!0,allowHalfOpen:!0});this.inner=a,a.on("error",()=>this.engineEnds()),a.once("end",
    ()=>this.engineEnds()),a.once("close",()=>this.engineEnds()),this.pass(a,e,o),o.on("data",d=>this.pass(a,d,o)),o.once("end",()=>a.end()),a.on("data",d=>this.pass(
    o,d,a))}pass(e,n,r){if(this.events.endIfStalled()||e.write(n))return;r.pause();let s=e.writableLength;if(this.waiting+=s,this.events.waits(s),this.events.isFull()){
    this.destroy();return}e.once("drain",()=>{this.isOver||(this.waiting-=s,this.events.waits(-s),r.resume())})}engineEnds(){if(this.isOver||this.isLeaving)return;this.
    isLeaving=!0;let{outer:e}=this;(e.readableEnded?Promise.resolve():this.events.engineEnded()).then(()=>{if(this.isOver)return;let r=setTimeout(()=>this.destroy(),
    this.limits.farewellMs);e.once("close",()=>clearTimeout(r)),e.destroySoon()})}};var Fd=500,lm=3e4,cm={reason:"nobody is led to it yet",certain:!1},um="usage: agent.cjs [promote|status]";async function fm(t){let e=gd(process.env);if(t.length===
    0)return pm(e);if(t.length>1||!["promote","status"].includes(t[0]??""))throw new Error(`${um}, got '${t.join(" ")}'`);t[0]==="promote"?Z(await Td(e)):process.stdout.
    write(await jd(e))}async function pm(t){ei(t,Z);let e=new Vn,n=new tr(()=>e.realNow()),r=new Qn,s,o={hasNames:!1},i=[],a=t.hasServer&&t.persistent?new er(t.dataDir):
    void 0,d=gm(e,n,{start:o,volume:a,doors:i,transition:t.tls?.transition?.stage},()=>s);await kd({port:t.agentPort,bind:t.bind,pages:d,held:r});let l=new nr(()=>Cd(
    d.readyz));t.hasServer&&await l.serve(t.rolePort,t.bind);let c=()=>To({settings:t,say:Z,waiting:L=>n.because("agent",L)}),u=t.tls&&await c();u&&Lo(t,u),o.hasNames=
    !0;let f=await Kd(t,t.passwordFile,"passwords",n),p=await hm(t,f,n),m=await ym(t,n),y=u??await c();n.over("agent");let g=Xt(t,y),w=Id(t,g),A=La(t,y,g),k=Jt(t,m,
    y),{users:b,keptDir:E}=t,K=b&&new Un(E,b.dir,Vs(t)),z=new $t(t,f,K);s=new Bn({settings:t,plan:w,passwords:f,sentinelPasswords:p,trust:m,reach:k,memberNames:A,accounts:z,
    listed:K,clock:e,say:Z,changed:()=>s?.changed()},n,()=>{r.look(),l.look()}),Z(h("watching-over",{me:w.me,ordinal:w.ordinal,parts:`${t.hasServer?"server":""}${t.
    hasSentinel?" sentinel":""}`})),s.start(),i.push(...mm(t,s));for(let L of i)L.start()}function mm(t,e){let{bind:n,redisPort:r,sentinelPort:s,hasServer:o,hasSentinel:i,
    downAfter:a}=t,d={bind:n,staleMs:a,say:Z,stalled:()=>e.stalled()},l=(c,u)=>{let f=Fo(t,c);return f?[new rr({...d,of:c,port:u,inside:f,mayOpen:()=>e.mayBeReached(
    c)})]:[]};return[...o?l("redis",r):[],...i?l("sentinel",s):[]]}async function hm(t,e,n){let{sentinelPassword:r}=t;return r==="same"?e:Kd(t,r==="none"?void 0:r.file,
    "sentinel-passwords",n)}async function Kd(t,e,n,r){if(e===void 0)return me.none();for(;;){let s=he(e),o=me.load(t.keptDir,s,n);if(o)return o;r.because("agent",s.
    missing?ci:`password: ${s.fault}`,s.missing?"waiting":"error"),await new Promise(i=>setTimeout(i,Fd))}}async function ym(t,e){let{tls:n,runDir:r,local:s}=t;if(n)
    for(;;){let{value:o,fault:i="",missing:a}=Ue(n.dir,Ye(t,n));if(o)return t.exporter!==void 0&&xe(t)&&!so(o,s)&&Z(h("error",{},`certificate: it does not hold ${s}\
    , so the exporter of this pod cannot ask its server`)),new Ge({tls:n,runDir:r,local:s},o);e.because("agent",`tls: ${i}`,a?"waiting":"error"),await new Promise(d=>setTimeout(
    d,Fd))}}function gm(t,e,{start:n,volume:r,doors:s,transition:o},i){let a=()=>e.reasons.get("agent")?.reason??"the agent is starting";return{livez(){let d=i(),l=d?
    t.realNow()-d.decidedAt:0;return l>lm?`no decision for ${Math.round(l/1e3)} s`:void 0},startedz:()=>n.hasNames?void 0:a(),readyz(d){let l=i();if(!l)return{reason:a(),
    certain:!1};let c=Od(d,l.known,l.memory,t.now()),u=s.find(f=>f.of===(d==="sentinel"?d:"redis"));return c??(u?.isOpen===!1?cm:void 0)},proxyAsks(d){d==="master"&&
    i()?.askedByProxy()},metrics(){let d=i(),l=r?.read();if(!d)return Ad(e.reasons,t.realNow());let{known:c,memory:u,decision:f,counters:p,renewal:m}=d,y=m?.status;
    return bd({known:c,memory:u,decision:f,counters:p,clock:t,certificate:y,clockAheadMs:d.clocks?.aheadMs,memoryLimit:d.memoryLimit?.status?.limit,waiting:e.reasons,
    room:l,now:t.now()})},status(){let d=i();if(!d)return{waiting:e.all()};let{known:l,memory:c,decision:u}=d,{why:f,needs:p,waiting:m}=u??{},y=d.passwordChanges.map(
    g=>g.why).join("; ")||"there is none";return{now:t.now(),waiting:e.all(m),why:{...f,password:y,staleVotes:d.staleVotes?.why},transition:o,...s.length>0&&{doors:Object.
    fromEntries(s.map(g=>[g.of,g.status]))},...d.renewal&&{certificate:d.renewal.status},passwords:d.passwordStates,clockAheadMs:d.clocks?.aheadMs,memoryLimit:d.memoryLimit?.
    status,needs:p,known:l,memory:c}}}}function Hd(t){let{message:e,stack:n=""}=t instanceof Error?t:new Error(String(t)),[,r=""]=n.split(`
    `);Z(h("error",{},`${e} ${r.trim()}`)),process.exit(1)}for(let t of["SIGTERM","SIGINT"])process.on(t,()=>process.exit(0));process.on("uncaughtException",Hd);process.
    on("unhandledRejection",Hd);fm(process.argv.slice(2)).catch(t=>{Z(h("error",{},t.message)),process.exit(1)});
immutable: true
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: verification
    app.kubernetes.io/instance: production
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
  name: production-verify-71a4d80a
data:
  verify.cjs: |
    "use strict";var qa=Object.create;var Qs=Object.defineProperty;var Fa=Object.getOwnPropertyDescriptor;var Ua=Object.getOwnPropertyNames;var Ha=Object.getPrototypeOf,Ga=Object.prototype.hasOwnProperty;var S=(r,e)=>()=>{try{return e||r((e={exports:{}}).exports,e),e.exports}catch(t){throw e=0,t}};var Va=(r,e,t,s)=>{if(e&&typeof e=="object"||typeof e=="function")for(let n of Ua(e))!Ga.call(r,n)&&n!==t&&Qs(r,n,{get:()=>e[n],enumerable:!(s=Fa(e,n))||s.enumerable});
    return r};var Ya=(r,e,t)=>(t=r!=null?qa(Ha(r)):{},Va(e||!r||!r.__esModule?Qs(t,"default",{value:r,enumerable:!0}):t,r));var fn=S((Qu,el)=>{el.exports={acl:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{cat:{arity:-2,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,
    step:0},deluser:{arity:-3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"all_succeeded",step:0},dryrun:{
    arity:-4,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},genpass:{arity:-2,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,step:0},
    getuser:{arity:3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},help:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},
    list:{arity:2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},load:{arity:2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,
    step:0},log:{arity:-2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},save:{arity:2,flags:["admin","noscript","loading","stale"],keyStart:0,
    keyStop:0,requestPolicy:"all_nodes",responsePolicy:"all_succeeded",step:0},setuser:{arity:-3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"\
    all_nodes",responsePolicy:"all_succeeded",step:0},users:{arity:2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},whoami:{arity:2,flags:[
    "noscript","loading","stale"],keyStart:0,keyStop:0,step:0}}},append:{arity:3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},arcount:{arity:2,flags:[
    "readonly","fast"],keyStart:1,keyStop:1,step:1},ardel:{arity:-3,flags:["write","fast"],keyStart:1,keyStop:1,step:1},ardelrange:{arity:-4,flags:["write"],keyStart:1,
    keyStop:1,step:1},arget:{arity:3,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},argetrange:{arity:4,flags:["readonly"],keyStart:1,keyStop:1,step:1},argrep:{
    arity:-6,flags:["readonly"],keyStart:1,keyStop:1,step:1},arinfo:{arity:-2,flags:["readonly"],keyStart:1,keyStop:1,step:1},arinsert:{arity:-3,flags:["write","den\
    yoom","fast"],keyStart:1,keyStop:1,step:1},arlastitems:{arity:-3,flags:["readonly"],keyStart:1,keyStop:1,step:1},arlen:{arity:2,flags:["readonly","fast"],keyStart:1,
    keyStop:1,step:1},armget:{arity:-3,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},armset:{arity:-4,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,
    step:1},arnext:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},arop:{arity:-5,flags:["readonly"],keyStart:1,keyStop:1,step:1},arring:{arity:-4,flags:[
    "write","denyoom"],keyStart:1,keyStop:1,step:1},arscan:{arity:-4,flags:["readonly"],keyStart:1,keyStop:1,step:1},arseek:{arity:3,flags:["write","fast"],keyStart:1,
    keyStop:1,step:1},arset:{arity:-4,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},asking:{arity:1,flags:["fast"],keyStart:0,keyStop:0,step:0},auth:{
    arity:-2,flags:["noscript","loading","stale","fast","no_auth","allow_busy"],keyStart:0,keyStop:0,step:0},backup:{arity:2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{
    abort:{arity:2,flags:["admin","noscript"],keyStart:0,keyStop:0,step:0},cleanup:{arity:2,flags:["admin","noscript"],keyStart:0,keyStop:0,step:0},help:{arity:2,flags:[
    "loading","stale"],keyStart:0,keyStop:0,step:0},list:{arity:2,flags:["admin","stale"],keyStart:0,keyStop:0,step:0},seal:{arity:2,flags:["admin","noscript"],keyStart:0,
    keyStop:0,step:0},start:{arity:2,flags:["admin","noscript"],keyStart:0,keyStop:0,step:0},status:{arity:2,flags:["admin","stale"],keyStart:0,keyStop:0,step:0}}},
    bgrewriteaof:{arity:1,flags:["admin","noscript","no_async_loading"],keyStart:0,keyStop:0,step:0},bgsave:{arity:-1,flags:["admin","noscript","no_async_loading"],
    keyStart:0,keyStop:0,step:0},bitcount:{arity:-2,flags:["readonly"],keyStart:1,keyStop:1,step:1},bitfield:{arity:-2,flags:["write","denyoom"],keyStart:1,keyStop:1,
    step:1},bitfield_ro:{arity:-2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},bitop:{arity:-4,flags:["write","denyoom"],keyStart:2,keyStop:-1,step:1},bitpos:{
    arity:-3,flags:["readonly"],keyStart:1,keyStop:1,step:1},blmove:{arity:6,flags:["write","denyoom","blocking"],keyStart:1,keyStop:2,step:1},blmovem:{arity:-6,flags:[
    "write","denyoom","blocking"],keyStart:1,keyStop:2,step:1},blmpop:{arity:-5,flags:["write","blocking","movablekeys"],keyStart:0,keyStop:0,step:0},blpop:{arity:-3,
    flags:["write","blocking"],keyStart:1,keyStop:-2,step:1},brpop:{arity:-3,flags:["write","blocking"],keyStart:1,keyStop:-2,step:1},brpoplpush:{arity:4,flags:["wr\
    ite","denyoom","blocking"],keyStart:1,keyStop:2,step:1},bzmpop:{arity:-5,flags:["write","blocking","movablekeys"],keyStart:0,keyStop:0,step:0},bzpopmax:{arity:-3,
    flags:["write","blocking","fast"],keyStart:1,keyStop:-2,step:1},bzpopmin:{arity:-3,flags:["write","blocking","fast"],keyStart:1,keyStop:-2,step:1},client:{arity:-2,
    flags:[],keyStart:0,keyStop:0,step:0,subcommands:{caching:{arity:3,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,step:0},getname:{arity:2,flags:["no\
    script","loading","stale"],keyStart:0,keyStop:0,step:0},getredir:{arity:2,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,step:0},help:{arity:2,flags:[
    "loading","stale"],keyStart:0,keyStop:0,step:0},id:{arity:2,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,step:0},info:{arity:2,flags:["noscript","l\
    oading","stale"],keyStart:0,keyStop:0,step:0},kill:{arity:-3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},list:{arity:-2,flags:["ad\
    min","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},"no-evict":{arity:3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},"n\
    o-touch":{arity:3,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,step:0},pause:{arity:-3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,
    step:0},reply:{arity:3,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,step:0},setinfo:{arity:4,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,
    requestPolicy:"all_nodes",responsePolicy:"all_succeeded",step:0},setname:{arity:3,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_n\
    odes",responsePolicy:"all_succeeded",step:0},tracking:{arity:-3,flags:["noscript","loading","stale"],keyStart:0,keyStop:0,step:0},trackinginfo:{arity:2,flags:["\
    noscript","loading","stale"],keyStart:0,keyStop:0,step:0},unblock:{arity:-3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},unpause:{arity:2,
    flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0}}},cluster:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{addslots:{arity:-3,
    flags:["admin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},addslotsrange:{arity:-4,flags:["admin","stale","no_async_loading"],keyStart:0,keyStop:0,
    step:0},bumpepoch:{arity:2,flags:["admin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},"count-failure-reports":{arity:3,flags:["admin","loading","st\
    ale"],keyStart:0,keyStop:0,step:0},countkeysinslot:{arity:3,flags:["stale"],keyStart:0,keyStop:0,step:0},delslots:{arity:-3,flags:["admin","stale","no_async_loa\
    ding"],keyStart:0,keyStop:0,step:0},delslotsrange:{arity:-4,flags:["admin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},failover:{arity:-2,flags:["a\
    dmin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},flushslots:{arity:2,flags:["admin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},forget:{
    arity:3,flags:["admin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},getkeysinslot:{arity:4,flags:["stale"],keyStart:0,keyStop:0,step:0},help:{arity:2,
    flags:["loading","stale"],keyStart:0,keyStop:0,step:0},info:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},keyslot:{arity:3,flags:["loading","s\
    tale"],keyStart:0,keyStop:0,step:0},links:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},meet:{arity:-4,flags:["admin","stale","no_async_loadin\
    g"],keyStart:0,keyStop:0,step:0},migration:{arity:-4,flags:["admin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},myid:{arity:2,flags:["loading","sta\
    le"],keyStart:0,keyStop:0,step:0},myshardid:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},nodes:{arity:2,flags:["loading","stale"],keyStart:0,
    keyStop:0,step:0},replicas:{arity:3,flags:["admin","loading","stale"],keyStart:0,keyStop:0,step:0},replicate:{arity:3,flags:["admin","stale","no_async_loading"],
    keyStart:0,keyStop:0,step:0},reset:{arity:-2,flags:["admin","noscript","stale"],keyStart:0,keyStop:0,step:0},saveconfig:{arity:2,flags:["admin","stale","no_asyn\
    c_loading"],keyStart:0,keyStop:0,step:0},"set-config-epoch":{arity:3,flags:["admin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},setslot:{arity:-4,flags:[
    "admin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},shards:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},slaves:{arity:3,flags:["\
    admin","loading","stale"],keyStart:0,keyStop:0,step:0},"slot-stats":{arity:-4,flags:["loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_shards",step:0},
    slots:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},syncslots:{arity:-3,flags:["admin","stale","no_async_loading"],keyStart:0,keyStop:0,step:0}}},
    command:{arity:-1,flags:["loading","stale"],keyStart:0,keyStop:0,step:0,subcommands:{count:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},docs:{
    arity:-2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},getkeys:{arity:-3,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},getkeysandflags:{arity:-3,
    flags:["loading","stale"],keyStart:0,keyStop:0,step:0},help:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},info:{arity:-2,flags:["loading","sta\
    le"],keyStart:0,keyStop:0,step:0},list:{arity:-2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0}}},config:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,
    subcommands:{get:{arity:-3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},help:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,
    step:0},resetstat:{arity:2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"all_succeeded",step:0},rewrite:{
    arity:2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"all_succeeded",step:0},set:{arity:-4,flags:[
    "admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"all_succeeded",step:0}}},copy:{arity:-3,flags:["write","den\
    yoom"],keyStart:1,keyStop:2,step:1},dbsize:{arity:1,flags:["readonly","fast"],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"agg_sum",step:0},debug:{
    arity:-2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},decr:{arity:2,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},decrby:{
    arity:3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},del:{arity:-2,flags:["write"],keyStart:1,keyStop:-1,requestPolicy:"multi_shard",responsePolicy:"\
    agg_sum",step:1},delex:{arity:-2,flags:["write","fast"],keyStart:1,keyStop:1,step:1},digest:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},discard:{
    arity:1,flags:["noscript","loading","stale","fast","allow_busy"],keyStart:0,keyStop:0,step:0},dump:{arity:2,flags:["readonly"],keyStart:1,keyStop:1,step:1},echo:{
    arity:2,flags:["loading","stale","fast"],keyStart:0,keyStop:0,step:0},eval:{arity:-3,flags:["noscript","stale","skip_monitor","no_mandatory_keys","movablekeys",
    "script_runner"],keyStart:0,keyStop:0,step:0},eval_ro:{arity:-3,flags:["readonly","noscript","stale","skip_monitor","no_mandatory_keys","movablekeys","script_ru\
    nner"],keyStart:0,keyStop:0,step:0},evalsha:{arity:-3,flags:["noscript","stale","skip_monitor","no_mandatory_keys","movablekeys","script_runner"],keyStart:0,keyStop:0,
    step:0},evalsha_ro:{arity:-3,flags:["readonly","noscript","stale","skip_monitor","no_mandatory_keys","movablekeys","script_runner"],keyStart:0,keyStop:0,step:0},
    exec:{arity:1,flags:["noscript","loading","stale","skip_slowlog"],keyStart:0,keyStop:0,step:0},exists:{arity:-2,flags:["readonly","fast"],keyStart:1,keyStop:-1,
    requestPolicy:"multi_shard",responsePolicy:"agg_sum",step:1},expire:{arity:-3,flags:["write","fast"],keyStart:1,keyStop:1,step:1},expireat:{arity:-3,flags:["wri\
    te","fast"],keyStart:1,keyStop:1,step:1},expiretime:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},failover:{arity:-1,flags:["admin","noscript",
    "stale"],keyStart:0,keyStop:0,step:0},fcall:{arity:-3,flags:["noscript","stale","skip_monitor","no_mandatory_keys","movablekeys","script_runner"],keyStart:0,keyStop:0,
    step:0},fcall_ro:{arity:-3,flags:["readonly","noscript","stale","skip_monitor","no_mandatory_keys","movablekeys","script_runner"],keyStart:0,keyStop:0,step:0},flushall:{
    arity:-1,flags:["write"],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"all_succeeded",step:0},flushdb:{arity:-1,flags:["write"],keyStart:0,keyStop:0,
    requestPolicy:"all_shards",responsePolicy:"all_succeeded",step:0},function:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{delete:{arity:3,flags:["w\
    rite","noscript"],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"all_succeeded",step:0},dump:{arity:2,flags:["noscript"],keyStart:0,keyStop:0,step:0},
    flush:{arity:-2,flags:["write","noscript"],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"all_succeeded",step:0},help:{arity:2,flags:["loading",
    "stale"],keyStart:0,keyStop:0,step:0},kill:{arity:2,flags:["noscript","allow_busy"],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"one_succeede\
    d",step:0},list:{arity:-2,flags:["noscript"],keyStart:0,keyStop:0,step:0},load:{arity:-3,flags:["write","denyoom","noscript"],keyStart:0,keyStop:0,requestPolicy:"\
    all_shards",responsePolicy:"all_succeeded",step:0},restore:{arity:-3,flags:["write","denyoom","noscript"],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"\
    all_succeeded",step:0},stats:{arity:2,flags:["noscript","allow_busy"],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"special",step:0}}},geoadd:{
    arity:-5,flags:["write","denyoom"],keyStart:1,keyStop:1,step:1},geodist:{arity:-4,flags:["readonly"],keyStart:1,keyStop:1,step:1},geohash:{arity:-2,flags:["read\
    only"],keyStart:1,keyStop:1,step:1},geopos:{arity:-2,flags:["readonly"],keyStart:1,keyStop:1,step:1},georadius:{arity:-6,flags:["write","denyoom","movablekeys"],
    keyStart:1,keyStop:1,step:1},georadius_ro:{arity:-6,flags:["readonly"],keyStart:1,keyStop:1,step:1},georadiusbymember:{arity:-5,flags:["write","denyoom","movabl\
    ekeys"],keyStart:1,keyStop:1,step:1},georadiusbymember_ro:{arity:-5,flags:["readonly"],keyStart:1,keyStop:1,step:1},geosearch:{arity:-7,flags:["readonly"],keyStart:1,
    keyStop:1,step:1},geosearchstore:{arity:-8,flags:["write","denyoom"],keyStart:1,keyStop:2,step:1},get:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},
    getbit:{arity:3,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},getdel:{arity:2,flags:["write","fast"],keyStart:1,keyStop:1,step:1},getex:{arity:-2,flags:[
    "write","fast"],keyStart:1,keyStop:1,step:1},getrange:{arity:4,flags:["readonly"],keyStart:1,keyStop:1,step:1},getset:{arity:3,flags:["write","denyoom","fast"],
    keyStart:1,keyStop:1,step:1},hdel:{arity:-3,flags:["write","fast"],keyStart:1,keyStop:1,step:1},hello:{arity:-1,flags:["noscript","loading","stale","fast","no_a\
    uth","allow_busy"],keyStart:0,keyStop:0,step:0},hexists:{arity:3,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},hexpire:{arity:-6,flags:["write","fast"],
    keyStart:1,keyStop:1,step:1},hexpireat:{arity:-6,flags:["write","fast"],keyStart:1,keyStop:1,step:1},hexpiretime:{arity:-5,flags:["readonly","fast"],keyStart:1,
    keyStop:1,step:1},hget:{arity:3,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},hgetall:{arity:2,flags:["readonly"],keyStart:1,keyStop:1,step:1},hgetdel:{
    arity:-5,flags:["write","fast"],keyStart:1,keyStop:1,step:1},hgetex:{arity:-5,flags:["write","fast"],keyStart:1,keyStop:1,step:1},himport:{arity:-2,flags:[],keyStart:0,
    keyStop:0,step:0,subcommands:{discard:{arity:3,flags:[],keyStart:0,keyStop:0,requestPolicy:"all_shards",step:0},discardall:{arity:2,flags:[],keyStart:0,keyStop:0,
    requestPolicy:"all_shards",step:0},prepare:{arity:-4,flags:["denyoom"],keyStart:0,keyStop:0,requestPolicy:"all_shards",step:0},set:{arity:-5,flags:["write","den\
    yoom"],keyStart:2,keyStop:2,step:1}}},hincrby:{arity:4,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},hincrbyfloat:{arity:4,flags:["write","denyo\
    om","fast"],keyStart:1,keyStop:1,step:1},hkeys:{arity:2,flags:["readonly"],keyStart:1,keyStop:1,step:1},hlen:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,
    step:1},hmget:{arity:-3,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},hmset:{arity:-4,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},hotkeys:{
    arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{get:{arity:2,flags:["admin","noscript"],keyStart:0,keyStop:0,requestPolicy:"special",responsePolicy:"\
    special",step:0},help:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},reset:{arity:2,flags:["admin","noscript"],keyStart:0,keyStop:0,requestPolicy:"\
    special",step:0},start:{arity:-2,flags:["admin","noscript"],keyStart:0,keyStop:0,requestPolicy:"special",step:0},stop:{arity:2,flags:["admin","noscript"],keyStart:0,
    keyStop:0,requestPolicy:"special",step:0}}},hpersist:{arity:-5,flags:["write","fast"],keyStart:1,keyStop:1,step:1},hpexpire:{arity:-6,flags:["write","fast"],keyStart:1,
    keyStop:1,step:1},hpexpireat:{arity:-6,flags:["write","fast"],keyStart:1,keyStop:1,step:1},hpexpiretime:{arity:-5,flags:["readonly","fast"],keyStart:1,keyStop:1,
    step:1},hpttl:{arity:-5,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},hrandfield:{arity:-2,flags:["readonly"],keyStart:1,keyStop:1,step:1},hscan:{arity:-3,
    flags:["readonly"],keyStart:1,keyStop:1,step:1},hset:{arity:-4,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},hsetex:{arity:-6,flags:["write","de\
    nyoom","fast"],keyStart:1,keyStop:1,step:1},hsetnx:{arity:4,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},hstrlen:{arity:3,flags:["readonly","fa\
    st"],keyStart:1,keyStop:1,step:1},httl:{arity:-5,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},hvals:{arity:2,flags:["readonly"],keyStart:1,keyStop:1,step:1},
    incr:{arity:2,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},incrby:{arity:3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},incrbyfloat:{
    arity:3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},increx:{arity:-2,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},info:{arity:-1,
    flags:["loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"special",step:0},keys:{arity:2,flags:["readonly"],keyStart:0,keyStop:0,
    requestPolicy:"all_shards",step:0},lastsave:{arity:1,flags:["loading","stale","fast"],keyStart:0,keyStop:0,step:0},latency:{arity:-2,flags:[],keyStart:0,keyStop:0,
    step:0,subcommands:{doctor:{arity:2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"special",step:0},
    graph:{arity:3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"special",step:0},help:{arity:2,flags:[
    "loading","stale"],keyStart:0,keyStop:0,step:0},histogram:{arity:-2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",
    responsePolicy:"special",step:0},history:{arity:3,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"sp\
    ecial",step:0},latest:{arity:2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"special",step:0},reset:{
    arity:-2,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"agg_sum",step:0}}},lcs:{arity:-3,flags:["re\
    adonly"],keyStart:1,keyStop:2,step:1},lindex:{arity:3,flags:["readonly"],keyStart:1,keyStop:1,step:1},linsert:{arity:5,flags:["write","denyoom"],keyStart:1,keyStop:1,
    step:1},llen:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},lmove:{arity:5,flags:["write","denyoom"],keyStart:1,keyStop:2,step:1},lmovem:{arity:-5,
    flags:["write","denyoom"],keyStart:1,keyStop:2,step:1},lmpop:{arity:-4,flags:["write","movablekeys"],keyStart:0,keyStop:0,step:0},lolwut:{arity:-1,flags:["reado\
    nly","fast"],keyStart:0,keyStop:0,step:0},lpop:{arity:-2,flags:["write","fast"],keyStart:1,keyStop:1,step:1},lpos:{arity:-3,flags:["readonly"],keyStart:1,keyStop:1,
    step:1},lpush:{arity:-3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},lpushx:{arity:-3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},
    lrange:{arity:4,flags:["readonly"],keyStart:1,keyStop:1,step:1},lrem:{arity:4,flags:["write"],keyStart:1,keyStop:1,step:1},lset:{arity:4,flags:["write","denyoom"],
    keyStart:1,keyStop:1,step:1},ltrim:{arity:4,flags:["write"],keyStart:1,keyStop:1,step:1},memory:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{doctor:{
    arity:2,flags:[],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"special",step:0},help:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},
    "malloc-stats":{arity:2,flags:[],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"special",step:0},purge:{arity:2,flags:[],keyStart:0,keyStop:0,requestPolicy:"\
    all_shards",responsePolicy:"all_succeeded",step:0},stats:{arity:2,flags:[],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"special",step:0},usage:{
    arity:-3,flags:["readonly"],keyStart:2,keyStop:2,step:1}}},mget:{arity:-2,flags:["readonly","fast"],keyStart:1,keyStop:-1,requestPolicy:"multi_shard",step:1},migrate:{
    arity:-6,flags:["write","movablekeys"],keyStart:3,keyStop:3,step:1},module:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{help:{arity:2,flags:["loa\
    ding","stale"],keyStart:0,keyStop:0,step:0},list:{arity:2,flags:["admin","noscript"],keyStart:0,keyStop:0,step:0},load:{arity:-3,flags:["admin","noscript","no_a\
    sync_loading"],keyStart:0,keyStop:0,step:0},loadex:{arity:-3,flags:["admin","noscript","no_async_loading"],keyStart:0,keyStop:0,step:0},unload:{arity:3,flags:["\
    admin","noscript","no_async_loading"],keyStart:0,keyStop:0,step:0}}},monitor:{arity:1,flags:["admin","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},
    move:{arity:3,flags:["write","fast"],keyStart:1,keyStop:1,step:1},mset:{arity:-3,flags:["write","denyoom"],keyStart:1,keyStop:-1,requestPolicy:"multi_shard",responsePolicy:"\
    all_succeeded",step:2},msetex:{arity:-4,flags:["write","denyoom","movablekeys"],keyStart:0,keyStop:0,requestPolicy:"multi_shard",responsePolicy:"all_succeeded",
    step:0},msetnx:{arity:-3,flags:["write","denyoom"],keyStart:1,keyStop:-1,step:2},multi:{arity:1,flags:["noscript","loading","stale","fast","allow_busy"],keyStart:0,
    keyStop:0,step:0},object:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{encoding:{arity:3,flags:["readonly"],keyStart:2,keyStop:2,step:1},freq:{arity:3,
    flags:["readonly"],keyStart:2,keyStop:2,step:1},help:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},idletime:{arity:3,flags:["readonly"],keyStart:2,
    keyStop:2,step:1},refcount:{arity:3,flags:["readonly"],keyStart:2,keyStop:2,step:1}}},persist:{arity:2,flags:["write","fast"],keyStart:1,keyStop:1,step:1},pexpire:{
    arity:-3,flags:["write","fast"],keyStart:1,keyStop:1,step:1},pexpireat:{arity:-3,flags:["write","fast"],keyStart:1,keyStop:1,step:1},pexpiretime:{arity:2,flags:[
    "readonly","fast"],keyStart:1,keyStop:1,step:1},pfadd:{arity:-2,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},pfcount:{arity:-2,flags:["readonly"],
    keyStart:1,keyStop:-1,step:1},pfdebug:{arity:3,flags:["write","denyoom","admin"],keyStart:2,keyStop:2,step:1},pfmerge:{arity:-2,flags:["write","denyoom"],keyStart:1,
    keyStop:-1,step:1},pfselftest:{arity:1,flags:["admin"],keyStart:0,keyStop:0,step:0},ping:{arity:-1,flags:["fast"],keyStart:0,keyStop:0,requestPolicy:"all_shards",
    responsePolicy:"all_succeeded",step:0},psetex:{arity:4,flags:["write","denyoom"],keyStart:1,keyStop:1,step:1},psubscribe:{arity:-2,flags:["denyoom","pubsub","no\
    script","loading","stale"],keyStart:0,keyStop:0,step:0},psync:{arity:-3,flags:["admin","noscript","no_async_loading","no_multi"],keyStart:0,keyStop:0,step:0},pttl:{
    arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},publish:{arity:3,flags:["pubsub","loading","stale","fast"],keyStart:0,keyStop:0,step:0},pubsub:{arity:-2,
    flags:[],keyStart:0,keyStop:0,step:0,subcommands:{channels:{arity:-2,flags:["pubsub","loading","stale"],keyStart:0,keyStop:0,step:0},help:{arity:2,flags:["loadi\
    ng","stale"],keyStart:0,keyStop:0,step:0},numpat:{arity:2,flags:["pubsub","loading","stale"],keyStart:0,keyStop:0,step:0},numsub:{arity:-2,flags:["pubsub","load\
    ing","stale"],keyStart:0,keyStop:0,step:0},shardchannels:{arity:-2,flags:["pubsub","loading","stale"],keyStart:0,keyStop:0,step:0},shardnumsub:{arity:-2,flags:[
    "pubsub","loading","stale"],keyStart:0,keyStop:0,step:0}}},punsubscribe:{arity:-1,flags:["pubsub","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},quit:{
    arity:-1,flags:["noscript","loading","stale","fast","no_auth","allow_busy"],keyStart:0,keyStop:0,step:0},randomkey:{arity:1,flags:["readonly"],keyStart:0,keyStop:0,
    requestPolicy:"all_shards",responsePolicy:"special",step:0},readonly:{arity:1,flags:["loading","stale","fast"],keyStart:0,keyStop:0,step:0},readwrite:{arity:1,flags:[
    "loading","stale","fast"],keyStart:0,keyStop:0,step:0},rename:{arity:3,flags:["write"],keyStart:1,keyStop:2,step:1},renamenx:{arity:3,flags:["write","fast"],keyStart:1,
    keyStop:2,step:1},replconf:{arity:-1,flags:["admin","noscript","loading","stale","allow_busy"],keyStart:0,keyStop:0,step:0},replicaof:{arity:3,flags:["admin","n\
    oscript","stale","no_async_loading"],keyStart:0,keyStop:0,step:0},reset:{arity:1,flags:["noscript","loading","stale","fast","no_auth","allow_busy"],keyStart:0,keyStop:0,
    step:0},restore:{arity:-4,flags:["write","denyoom"],keyStart:1,keyStop:1,step:1},"restore-asking":{arity:-4,flags:["write","denyoom","asking"],keyStart:1,keyStop:1,
    step:1},role:{arity:1,flags:["noscript","loading","stale","fast"],keyStart:0,keyStop:0,step:0},rpop:{arity:-2,flags:["write","fast"],keyStart:1,keyStop:1,step:1},
    rpoplpush:{arity:3,flags:["write","denyoom"],keyStart:1,keyStop:2,step:1},rpush:{arity:-3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},rpushx:{
    arity:-3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},sadd:{arity:-3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},save:{arity:1,
    flags:["admin","noscript","no_async_loading","no_multi"],keyStart:0,keyStop:0,step:0},scan:{arity:-2,flags:["readonly"],keyStart:0,keyStop:0,requestPolicy:"spec\
    ial",responsePolicy:"special",step:0},scard:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},script:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,
    subcommands:{debug:{arity:3,flags:["noscript"],keyStart:0,keyStop:0,step:0},exists:{arity:-3,flags:["noscript"],keyStart:0,keyStop:0,requestPolicy:"all_shards",
    responsePolicy:"agg_logical_and",step:0},flush:{arity:-2,flags:["noscript"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"all_succeeded",step:0},
    help:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},kill:{arity:2,flags:["noscript","allow_busy"],keyStart:0,keyStop:0,requestPolicy:"all_shard\
    s",responsePolicy:"one_succeeded",step:0},load:{arity:3,flags:["noscript","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"all_succeeded",
    step:0}}},sdiff:{arity:-2,flags:["readonly"],keyStart:1,keyStop:-1,step:1},sdiffcard:{arity:-3,flags:["readonly","movablekeys"],keyStart:0,keyStop:0,step:0},sdiffstore:{
    arity:-3,flags:["write","denyoom"],keyStart:1,keyStop:-1,step:1},select:{arity:2,flags:["loading","stale","fast"],keyStart:0,keyStop:0,step:0},set:{arity:-3,flags:[
    "write","denyoom"],keyStart:1,keyStop:1,step:1},setbit:{arity:4,flags:["write","denyoom"],keyStart:1,keyStop:1,step:1},setex:{arity:4,flags:["write","denyoom"],
    keyStart:1,keyStop:1,step:1},setnx:{arity:3,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},setrange:{arity:4,flags:["write","denyoom"],keyStart:1,
    keyStop:1,step:1},shutdown:{arity:-1,flags:["admin","noscript","loading","stale","no_multi","allow_busy"],keyStart:0,keyStop:0,step:0},sinter:{arity:-2,flags:["\
    readonly"],keyStart:1,keyStop:-1,step:1},sintercard:{arity:-3,flags:["readonly","movablekeys"],keyStart:0,keyStop:0,step:0},sinterstore:{arity:-3,flags:["write",
    "denyoom"],keyStart:1,keyStop:-1,step:1},sismember:{arity:3,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},slaveof:{arity:3,flags:["admin","noscript","s\
    tale","no_async_loading"],keyStart:0,keyStop:0,step:0},slowlog:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{get:{arity:-2,flags:["admin","loading",
    "stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",step:0},help:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},len:{arity:2,flags:["admin",
    "loading","stale"],keyStart:0,keyStop:0,requestPolicy:"all_nodes",responsePolicy:"agg_sum",step:0},reset:{arity:2,flags:["admin","loading","stale"],keyStart:0,keyStop:0,
    requestPolicy:"all_nodes",responsePolicy:"all_succeeded",step:0}}},smembers:{arity:2,flags:["readonly"],keyStart:1,keyStop:1,step:1},smismember:{arity:-3,flags:[
    "readonly","fast"],keyStart:1,keyStop:1,step:1},smove:{arity:4,flags:["write","fast"],keyStart:1,keyStop:2,step:1},sort:{arity:-2,flags:["write","denyoom","mova\
    blekeys"],keyStart:1,keyStop:1,step:1},sort_ro:{arity:-2,flags:["readonly","movablekeys"],keyStart:1,keyStop:1,step:1},spop:{arity:-2,flags:["write","fast"],keyStart:1,
    keyStop:1,step:1},spublish:{arity:3,flags:["pubsub","loading","stale","fast"],keyStart:1,keyStop:1,step:1},srandmember:{arity:-2,flags:["readonly"],keyStart:1,keyStop:1,
    step:1},srem:{arity:-3,flags:["write","fast"],keyStart:1,keyStop:1,step:1},sscan:{arity:-3,flags:["readonly"],keyStart:1,keyStop:1,step:1},ssubscribe:{arity:-2,
    flags:["denyoom","pubsub","noscript","loading","stale"],keyStart:1,keyStop:-1,step:1},strlen:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},subscribe:{
    arity:-2,flags:["denyoom","pubsub","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},substr:{arity:4,flags:["readonly"],keyStart:1,keyStop:1,step:1},sunion:{
    arity:-2,flags:["readonly"],keyStart:1,keyStop:-1,step:1},sunioncard:{arity:-3,flags:["readonly","movablekeys"],keyStart:0,keyStop:0,step:0},sunionstore:{arity:-3,
    flags:["write","denyoom"],keyStart:1,keyStop:-1,step:1},sunsubscribe:{arity:-1,flags:["pubsub","noscript","loading","stale"],keyStart:1,keyStop:-1,step:1},swapdb:{
    arity:3,flags:["write","fast"],keyStart:0,keyStop:0,step:0},sync:{arity:1,flags:["admin","noscript","no_async_loading","no_multi"],keyStart:0,keyStop:0,step:0},
    time:{arity:1,flags:["loading","stale","fast"],keyStart:0,keyStop:0,step:0},touch:{arity:-2,flags:["readonly","fast"],keyStart:1,keyStop:-1,requestPolicy:"multi\
    _shard",responsePolicy:"agg_sum",step:1},trimslots:{arity:-5,flags:["write"],keyStart:0,keyStop:0,step:0},ttl:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,
    step:1},type:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},unlink:{arity:-2,flags:["write","fast"],keyStart:1,keyStop:-1,requestPolicy:"multi_\
    shard",responsePolicy:"agg_sum",step:1},unsubscribe:{arity:-1,flags:["pubsub","noscript","loading","stale"],keyStart:0,keyStop:0,step:0},unwatch:{arity:1,flags:[
    "noscript","loading","stale","fast","allow_busy"],keyStart:0,keyStop:0,step:0},vadd:{arity:-5,flags:["write","denyoom","module"],keyStart:1,keyStop:1,step:1},vcard:{
    arity:2,flags:["readonly","module","fast"],keyStart:1,keyStop:1,step:1},vdim:{arity:2,flags:["readonly","module","fast"],keyStart:1,keyStop:1,step:1},vemb:{arity:-3,
    flags:["readonly","module","fast"],keyStart:1,keyStop:1,step:1},vgetattr:{arity:3,flags:["readonly","module","fast"],keyStart:1,keyStop:1,step:1},vinfo:{arity:2,
    flags:["readonly","module","fast"],keyStart:1,keyStop:1,step:1},vismember:{arity:3,flags:["readonly","module"],keyStart:1,keyStop:1,step:1},vlinks:{arity:-3,flags:[
    "readonly","module","fast"],keyStart:1,keyStop:1,step:1},vrandmember:{arity:-2,flags:["readonly","module"],keyStart:1,keyStop:1,step:1},vrange:{arity:-4,flags:[
    "readonly","module"],keyStart:1,keyStop:1,step:1},vrem:{arity:3,flags:["write","module"],keyStart:1,keyStop:1,step:1},vsetattr:{arity:4,flags:["write","module",
    "fast"],keyStart:1,keyStop:1,step:1},vsim:{arity:-4,flags:["readonly","module"],keyStart:1,keyStop:1,step:1},wait:{arity:3,flags:["blocking"],keyStart:0,keyStop:0,
    requestPolicy:"all_shards",responsePolicy:"agg_min",step:0},waitaof:{arity:4,flags:["blocking"],keyStart:0,keyStop:0,requestPolicy:"all_shards",responsePolicy:"\
    agg_min",step:0},watch:{arity:-2,flags:["noscript","loading","stale","fast","allow_busy"],keyStart:1,keyStop:-1,step:1},xack:{arity:-4,flags:["write","fast"],keyStart:1,
    keyStop:1,step:1},xackdel:{arity:-6,flags:["write","fast"],keyStart:1,keyStop:1,step:1},xadd:{arity:-5,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},
    xautoclaim:{arity:-6,flags:["write","fast"],keyStart:1,keyStop:1,step:1},xcfgset:{arity:-2,flags:["write","fast"],keyStart:1,keyStop:1,step:1},xclaim:{arity:-6,
    flags:["write","fast"],keyStart:1,keyStop:1,step:1},xdel:{arity:-3,flags:["write","fast"],keyStart:1,keyStop:1,step:1},xdelex:{arity:-5,flags:["write","fast"],keyStart:1,
    keyStop:1,step:1},xgroup:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{create:{arity:-5,flags:["write","denyoom"],keyStart:2,keyStop:2,step:1},createconsumer:{
    arity:5,flags:["write","denyoom"],keyStart:2,keyStop:2,step:1},delconsumer:{arity:5,flags:["write"],keyStart:2,keyStop:2,step:1},destroy:{arity:4,flags:["write"],
    keyStart:2,keyStop:2,step:1},help:{arity:2,flags:["loading","stale"],keyStart:0,keyStop:0,step:0},setid:{arity:-5,flags:["write"],keyStart:2,keyStop:2,step:1}}},
    xidmprecord:{arity:5,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},xinfo:{arity:-2,flags:[],keyStart:0,keyStop:0,step:0,subcommands:{consumers:{
    arity:4,flags:["readonly"],keyStart:2,keyStop:2,step:1},groups:{arity:3,flags:["readonly"],keyStart:2,keyStop:2,step:1},help:{arity:2,flags:["loading","stale"],
    keyStart:0,keyStop:0,step:0},stream:{arity:-3,flags:["readonly"],keyStart:2,keyStop:2,step:1}}},xlen:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},
    xnack:{arity:-7,flags:["write","fast"],keyStart:1,keyStop:1,step:1},xpending:{arity:-3,flags:["readonly"],keyStart:1,keyStop:1,step:1},xrange:{arity:-4,flags:["\
    readonly"],keyStart:1,keyStop:1,step:1},xread:{arity:-4,flags:["readonly","blocking","movablekeys"],keyStart:0,keyStop:0,step:0},xreadgroup:{arity:-7,flags:["wr\
    ite","blocking","movablekeys"],keyStart:0,keyStop:0,step:0},xrevrange:{arity:-4,flags:["readonly"],keyStart:1,keyStop:1,step:1},xsetid:{arity:-3,flags:["write",
    "denyoom","fast"],keyStart:1,keyStop:1,step:1},xtrim:{arity:-4,flags:["write"],keyStart:1,keyStop:1,step:1},zadd:{arity:-4,flags:["write","denyoom","fast"],keyStart:1,
    keyStop:1,step:1},zcard:{arity:2,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},zcount:{arity:4,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},zdiff:{
    arity:-3,flags:["readonly","movablekeys"],keyStart:0,keyStop:0,step:0},zdiffstore:{arity:-4,flags:["write","denyoom","movablekeys"],keyStart:1,keyStop:1,step:1},
    zincrby:{arity:4,flags:["write","denyoom","fast"],keyStart:1,keyStop:1,step:1},zinter:{arity:-3,flags:["readonly","movablekeys"],keyStart:0,keyStop:0,step:0},zintercard:{
    arity:-3,flags:["readonly","movablekeys"],keyStart:0,keyStop:0,step:0},zinterstore:{arity:-4,flags:["write","denyoom","movablekeys"],keyStart:1,keyStop:1,step:1},
    zlexcount:{arity:4,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},zmpop:{arity:-4,flags:["write","movablekeys"],keyStart:0,keyStop:0,step:0},zmscore:{arity:-3,
    flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},zpopmax:{arity:-2,flags:["write","fast"],keyStart:1,keyStop:1,step:1},zpopmin:{arity:-2,flags:["write","f\
    ast"],keyStart:1,keyStop:1,step:1},zrandmember:{arity:-2,flags:["readonly"],keyStart:1,keyStop:1,step:1},zrange:{arity:-4,flags:["readonly"],keyStart:1,keyStop:1,
    step:1},zrangebylex:{arity:-4,flags:["readonly"],keyStart:1,keyStop:1,step:1},zrangebyscore:{arity:-4,flags:["readonly"],keyStart:1,keyStop:1,step:1},zrangestore:{
    arity:-5,flags:["write","denyoom"],keyStart:1,keyStop:2,step:1},zrank:{arity:-3,flags:["readonly","fast"],keyStart:1,keyStop:1,step:1},zrem:{arity:-3,flags:["wr\
    ite","fast"],keyStart:1,keyStop:1,step:1},zremrangebylex:{arity:4,flags:["write"],keyStart:1,keyStop:1,step:1},zremrangebyrank:{arity:4,flags:["write"],keyStart:1,
    keyStop:1,step:1},zremrangebyscore:{arity:4,flags:["write"],keyStart:1,keyStop:1,step:1},zrevrange:{arity:-4,flags:["readonly"],keyStart:1,keyStop:1,step:1},zrevrangebylex:{
    arity:-4,flags:["readonly"],keyStart:1,keyStop:1,step:1},zrevrangebyscore:{arity:-4,flags:["readonly"],keyStart:1,keyStop:1,step:1},zrevrank:{arity:-3,flags:["r\
    eadonly","fast"],keyStart:1,keyStop:1,step:1},zscan:{arity:-3,flags:["readonly"],keyStart:1,keyStop:1,step:1},zscore:{arity:3,flags:["readonly","fast"],keyStart:1,
    keyStop:1,step:1},zunion:{arity:-3,flags:["readonly","movablekeys"],keyStart:0,keyStop:0,step:0},zunionstore:{arity:-4,flags:["write","denyoom","movablekeys"],keyStart:1,
    keyStop:1,step:1}}});var Te=S(H=>{"use strict";var tl=H&&H.__importDefault||function(r){return r&&r.__esModule?r:{default:r}};Object.defineProperty(H,"__esModule",{value:!0});H.getKeyIndexes=
    H.hasFlag=H.exists=H.list=void 0;var rl=tl(fn()),ft=rl.default;H.list=Object.keys(ft);var er={};H.list.forEach(r=>{er[r]=ft[r].flags.reduce(function(e,t){return e[t]=
    !0,e},{})});function sl(r,e){return r=e?.caseInsensitive?String(r).toLowerCase():r,!!ft[r]}H.exists=sl;function nl(r,e,t){if(r=t?.nameCaseInsensitive?String(r).
    toLowerCase():r,!er[r])throw new Error("Unknown command "+r);return!!er[r][e]}H.hasFlag=nl;function il(r,e,t){r=t?.nameCaseInsensitive?String(r).toLowerCase():r;
    let s=ft[r];if(!s)throw new Error("Unknown command "+r);if(!Array.isArray(e))throw new Error("Expect args to be an array");let n=s;for(let u=0;u<e.length&&n.subcommands;u++){
    let f=n.subcommands[String(e[u]).toLowerCase()];if(!f)break;n=f}let i=[],o=!!(t&&t.parseExternalKey),a=(u,f)=>{let h=[],y=Number(u[f]);for(let g=0;g<y;g++)h.push(
    g+f+1);return h},c=(u,f,h)=>{for(let y=f;y<u.length-1;y+=1)if(String(u[y]).toLowerCase()===h.toLowerCase())return y+1;return null};switch(r){case"zunionstore":case"\
    zinterstore":case"zdiffstore":i.push(0,...a(e,1));break;case"eval":case"evalsha":case"eval_ro":case"evalsha_ro":case"fcall":case"fcall_ro":case"blmpop":case"bzm\
    pop":i.push(...a(e,1));break;case"sdiffcard":case"sintercard":case"sunioncard":case"lmpop":case"zunion":case"zinter":case"zmpop":case"zintercard":case"zdiff":{i.
    push(...a(e,0));break}case"msetex":{let u=Number(e[0]);for(let f=0;f<u;f++)i.push(1+f*2);break}case"georadius":{i.push(0);let u=c(e,5,"STORE");u&&i.push(u);let f=c(
    e,5,"STOREDIST");f&&i.push(f);break}case"georadiusbymember":{i.push(0);let u=c(e,4,"STORE");u&&i.push(u);let f=c(e,4,"STOREDIST");f&&i.push(f);break}case"sort":case"\
    sort_ro":i.push(0);for(let u=1;u<e.length-1;u++){let f=e[u];if(typeof f!="string")continue;let h=f.toUpperCase();h==="GET"?(u+=1,f=e[u],f!=="#"&&(o?i.push([u,pn(
    f)]):i.push(u))):h==="BY"?(u+=1,o?i.push([u,pn(e[u])]):i.push(u)):h==="STORE"&&(u+=1,i.push(u))}break;case"migrate":if(e[2]==="")for(let u=5;u<e.length-1;u++){let f=e[u];
    if(typeof f=="string"&&f.toUpperCase()==="KEYS"){for(let h=u+1;h<e.length;h++)i.push(h);break}}else i.push(2);break;case"xreadgroup":case"xread":for(let u=r==="\
    xread"?0:3;u<e.length-1;u++)if(String(e[u]).toUpperCase()==="STREAMS"){for(let f=u+1;f<=u+(e.length-1-u)/2;f++)i.push(f);break}break;default:if(n.step>0){let u=n.
    keyStart-1,f=n.keyStop>0?n.keyStop:e.length+n.keyStop+1;for(let h=u;h<f;h+=n.step)i.push(h)}break}return i}H.getKeyIndexes=il;function pn(r){typeof r!="string"&&
    (r=String(r));let e=r.indexOf("->");return e===-1?r.length:e}});var hn=S(oe=>{"use strict";Object.defineProperty(oe,"__esModule",{value:!0});oe.tryCatch=oe.errorObj=void 0;oe.errorObj={e:{}};var tr;function ol(r,e){try{let t=tr;
    return tr=null,t.apply(this,arguments)}catch(t){return oe.errorObj.e=t,oe.errorObj}}function al(r){return tr=r,ol}oe.tryCatch=al});var be=S(rr=>{"use strict";Object.defineProperty(rr,"__esModule",{value:!0});var ve=hn();function yn(r){setTimeout(function(){throw r},0)}function ll(r,e,t){return typeof e==
    "function"&&r.then(s=>{let n;t!==void 0&&Object(t).spread&&Array.isArray(s)?n=ve.tryCatch(e).apply(void 0,[null].concat(s)):n=s===void 0?ve.tryCatch(e)(null):ve.
    tryCatch(e)(null,s),n===ve.errorObj&&yn(n.e)},s=>{if(!s){let i=new Error(s+"");Object.assign(i,{cause:s}),s=i}let n=ve.tryCatch(e)(s);n===ve.errorObj&&yn(n.e)}),
    r}rr.default=ll});var sr=S(mn=>{mn.default=class{}});var pt=S((rf,nr)=>{var gn=[0,4129,8258,12387,16516,20645,24774,28903,33032,37161,41290,45419,49548,53677,57806,61935,4657,528,12915,8786,21173,17044,29431,25302,
    37689,33560,45947,41818,54205,50076,62463,58334,9314,13379,1056,5121,25830,29895,17572,21637,42346,46411,34088,38153,58862,62927,50604,54669,13907,9842,5649,1584,
    30423,26358,22165,18100,46939,42874,38681,34616,63455,59390,55197,51132,18628,22757,26758,30887,2112,6241,10242,14371,51660,55789,59790,63919,35144,39273,43274,
    47403,23285,19156,31415,27286,6769,2640,14899,10770,56317,52188,64447,60318,39801,35672,47931,43802,27814,31879,19684,23749,11298,15363,3168,7233,60846,64911,52716,
    56781,44330,48395,36200,40265,32407,28342,24277,20212,15891,11826,7761,3696,65439,61374,57309,53244,48923,44858,40793,36728,37256,33193,45514,41451,53516,49453,
    61774,57711,4224,161,12482,8419,20484,16421,28742,24679,33721,37784,41979,46042,49981,54044,58239,62302,689,4752,8947,13010,16949,21012,25207,29270,46570,42443,
    38312,34185,62830,58703,54572,50445,13538,9411,5280,1153,29798,25671,21540,17413,42971,47098,34713,38840,59231,63358,50973,55100,9939,14066,1681,5808,26199,30326,
    17941,22068,55628,51565,63758,59695,39368,35305,47498,43435,22596,18533,30726,26663,6336,2273,14466,10403,52093,56156,60223,64286,35833,39896,43963,48026,19061,
    23124,27191,31254,2801,6864,10931,14994,64814,60687,56684,52557,48554,44427,40424,36297,31782,27655,23652,19525,15522,11395,7392,3265,61215,65342,53085,57212,44955,
    49082,36825,40952,28183,32310,20053,24180,11923,16050,3793,7920],cl=function(e){for(var t,s=0,n=0,i=[],o=e.length;s<o;s++)t=e.charCodeAt(s),t<128?i[n++]=t:t<2048?
    (i[n++]=t>>6|192,i[n++]=t&63|128):(t&64512)===55296&&s+1<e.length&&(e.charCodeAt(s+1)&64512)===56320?(t=65536+((t&1023)<<10)+(e.charCodeAt(++s)&1023),i[n++]=t>>
    18|240,i[n++]=t>>12&63|128,i[n++]=t>>6&63|128,i[n++]=t&63|128):(i[n++]=t>>12|224,i[n++]=t>>6&63|128,i[n++]=t&63|128);return i},Sn=nr.exports=function(e){for(var t,
    s=0,n=-1,i=0,o=0,a=typeof e=="string"?cl(e):e,c=a.length;s<c;){if(t=a[s++],n===-1)t===123&&(n=s);else if(t!==125)o=gn[(t^o>>8)&255]^o<<8;else if(s-1!==n)return o&
    16383;i=gn[(t^i>>8)&255]^i<<8}return i&16383};nr.exports.generateMulti=function(e){for(var t=1,s=e.length,n=Sn(e[0]);t<s;)if(Sn(e[t++])!==n)return-1;return n}});var _n=S(ht=>{"use strict";Object.defineProperty(ht,"__esModule",{value:!0});ht.defaults=void 0;var dl=/^(?:0|[1-9]\d*)$/;function ul(r){return r==null}function kn(r,e){
    return r===e||Number.isNaN(r)&&Number.isNaN(e)}function fl(r){return Number.isSafeInteger(r)&&r>=0}function pl(r){return r!=null&&typeof r!="function"&&fl(r.length)}
    function hl(r){return r!==null&&(typeof r=="object"||typeof r=="function")}function yl(r,e=Number.MAX_SAFE_INTEGER){switch(typeof r){case"number":return Number.
    isInteger(r)&&r>=0&&r<e;case"symbol":return!1;case"string":return dl.test(r)}}function ml(r,e,t){return hl(t)&&(typeof e=="number"&&pl(t)&&yl(e)&&e<t.length||typeof e==
    "string"&&e in t)?kn(t[e],r):!1}function gl(r,...e){r=Object(r);let t=Object.prototype,s=e.length,n=s>2?e[2]:void 0;n&&ml(e[0],e[1],n)&&(s=1);for(let i=0;i<s;i++){
    if(ul(e[i]))continue;let o=e[i];for(let a in o){let c=r[a];(c===void 0||!t.hasOwnProperty.call(r,a)&&kn(c,t[a]))&&(r[a]=o[a])}}return r}ht.defaults=gl});var bn=S(yt=>{"use strict";Object.defineProperty(yt,"__esModule",{value:!0});yt.isArguments=void 0;function Sl(r){return r==null?r===void 0?"[object Undefined]":
    "[object Null]":Object.prototype.toString.call(r)}function kl(r){return r!==null&&typeof r=="object"&&Sl(r)==="[object Arguments]"}yt.isArguments=kl});var mt=S(K=>{"use strict";var _l=K&&K.__createBinding||(Object.create?(function(r,e,t,s){s===void 0&&(s=t);var n=Object.getOwnPropertyDescriptor(e,t);(!n||("get"in
    n?!e.__esModule:n.writable||n.configurable))&&(n={enumerable:!0,get:function(){return e[t]}}),Object.defineProperty(r,s,n)}):(function(r,e,t,s){s===void 0&&(s=t),
    r[s]=e[t]})),wn=K&&K.__exportStar||function(r,e){for(var t in r)t!=="default"&&!Object.prototype.hasOwnProperty.call(e,t)&&_l(e,r,t)};Object.defineProperty(K,"_\
    _esModule",{value:!0});K.noop=void 0;function bl(){}K.noop=bl;wn(_n(),K);wn(bn(),K)});var Pn=S(En=>{En.default=()=>()=>{}});var vn=S(J=>{"use strict";Object.defineProperty(J,"__esModule",{value:!0});J.genRedactedString=J.getStringValue=J.MAX_ARGUMENT_LENGTH=void 0;var wl=Pn(),ir=200;
    J.MAX_ARGUMENT_LENGTH=ir;var El="ioredis";function xn(r){if(r!==null)switch(typeof r){case"boolean":return;case"number":return;case"object":if(Buffer.isBuffer(r))
    return r.toString("hex");if(Array.isArray(r))return r.join(",");try{return JSON.stringify(r)}catch{return}case"string":return r}}J.getStringValue=xn;function Tn(r,e){
    let{length:t}=r;return t<=e?r:r.slice(0,e)+' ... <REDACTED full-length="'+t+'">'}J.genRedactedString=Tn;function Pl(r){let e=(0,wl.default)(`${El}:${r}`);function t(...s){
    if(e.enabled){for(let n=1;n<s.length;n++){let i=xn(s[n]);typeof i=="string"&&i.length>ir&&(s[n]=Tn(i,ir))}return e.apply(null,s)}}return Object.defineProperties(
    t,{namespace:{get(){return e.namespace}},enabled:{get(){return e.enabled}},destroy:{get(){return e.destroy}},log:{get(){return e.log},set(s){e.log=s}}}),t}J.default=
    Pl});var An=S(Rn=>{Rn.default={}});var G=S(_=>{"use strict";Object.defineProperty(_,"__esModule",{value:!0});_.noop=_.isArguments=_.defaults=_.Debug=_.zipMap=_.isResp2SubscriberMode=_.CONNECTION_CLOSED_ERROR_MSG=
    _.shuffle=_.sample=_.resolveTLSProfile=_.parseURL=_.optimizeErrorStack=_.toArg=_.convertMapToArray=_.convertObjectToArray=_.timeout=_.packObject=_.isInt=_.wrapMultiResult=
    _.convertBufferToString=void 0;var Ve=mt();Object.defineProperty(_,"defaults",{enumerable:!0,get:function(){return Ve.defaults}});Object.defineProperty(_,"isArg\
    uments",{enumerable:!0,get:function(){return Ve.isArguments}});Object.defineProperty(_,"noop",{enumerable:!0,get:function(){return Ve.noop}});var xl=vn();_.Debug=
    xl.default;var Tl=An();function or(r,e){if(r instanceof Buffer)return r.toString(e);if(Array.isArray(r)){let t=r.length,s=Array(t);for(let n=0;n<t;++n)s[n]=r[n]instanceof
    Buffer&&e==="utf8"?r[n].toString():or(r[n],e);return s}if(vl(r)){let t=Object.keys(r),s={};for(let n of t){let i=r[n],o=i instanceof Buffer&&e==="utf8"?i.toString():
    or(i,e);n==="__proto__"||n==="constructor"?Object.defineProperty(s,n,{value:o,configurable:!0,enumerable:!0,writable:!0}):s[n]=o}return s}return r}_.convertBufferToString=
    or;function vl(r){if(r===null||typeof r!="object")return!1;let e=Object.getPrototypeOf(r);return e===Object.prototype||e===null}function Rl(r){if(!r)return null;
    let e=[],t=r.length;for(let s=0;s<t;++s){let n=r[s];n instanceof Error?e.push([n]):e.push([null,n])}return e}_.wrapMultiResult=Rl;function Cn(r){let e=parseFloat(
    r);return!isNaN(r)&&(e|0)===e}_.isInt=Cn;function Al(r){let e={},t=r.length;for(let s=1;s<t;s+=2)e[r[s-1]]=r[s];return e}_.packObject=Al;function Ol(r,e){let t=null,
    s=function(){t&&(clearTimeout(t),t=null,r.apply(this,arguments))};return t=setTimeout(s,e,new Error("timeout")),s}_.timeout=Ol;function Cl(r){let e=[],t=Object.
    keys(r);for(let s=0,n=t.length;s<n;s++)e.push(t[s],r[t[s]]);return e}_.convertObjectToArray=Cl;function Ml(r){let e=[],t=0;return r.forEach(function(s,n){e[t]=n,
    e[t+1]=s,t+=2}),e}_.convertMapToArray=Ml;function Dl(r){return r===null||typeof r>"u"?"":typeof r=="number"&&Number.isInteger(r)&&!Number.isSafeInteger(r)?BigInt(
    r).toString():String(r)}_.toArg=Dl;function Il(r,e,t){let s=e.split(`
    `),n="",i;for(i=1;i<s.length&&s[i].indexOf(t)!==-1;++i);for(let o=i;o<s.length;++o)n+=`
    `+s[o];if(r.stack){let o=r.stack.indexOf(`
    `);r.stack=r.stack.slice(0,o)+n}return r}_.optimizeErrorStack=Il;function Ll(r){if(Cn(r))return{port:r};let e=r,t=/^rediss?:\/\//i.test(e),s=e.startsWith("//");
    if(e[0]==="/"&&!s){let a=e.indexOf("?"),c={path:a===-1?e:e.slice(0,a)};if(a!==-1){let u={};new URLSearchParams(e.slice(a+1)).forEach((h,y)=>{u[y]=On(y,h)}),(0,Ve.
    defaults)(c,u)}return c}let n;t?n=new URL(e):s?n=new URL("redis:"+e):n=new URL("redis://"+e);let i={};n.searchParams.forEach((a,c)=>{i[c]=On(c,a)});let o={};return(n.
    username||n.password)&&(o.username=decodeURIComponent(n.username),o.password=decodeURIComponent(n.password)),n.pathname&&n.pathname!=="/"&&(t||s?n.pathname.length>
    1&&(o.db=n.pathname.slice(1)):o.path=n.pathname),n.hostname&&(o.host=n.hostname.replace(/^\[|\]$/g,"")),n.port&&(o.port=n.port),(0,Ve.defaults)(o,i),o}_.parseURL=
    Ll;function On(r,e){if(r==="family"){let t=Number.parseInt(e,10);if(!Number.isNaN(t))return t}return e}function Nl(r){let e=r?.tls;typeof e=="string"&&(e={profile:e});
    let t=Tl.default[e?.profile];return t&&(e=Object.assign({},t,e),delete e.profile,r=Object.assign({},r,{tls:e})),r}_.resolveTLSProfile=Nl;function Bl(r,e=0){let t=r.
    length;return e>=t?null:r[e+Math.floor(Math.random()*(t-e))]}_.sample=Bl;function $l(r){let e=r.length;for(;e>0;){let t=Math.floor(Math.random()*e);e--,[r[e],r[t]]=
    [r[t],r[e]]}return r}_.shuffle=$l;_.CONNECTION_CLOSED_ERROR_MSG="Connection is closed.";function jl(r){return!!r?.subscriber&&r?.protocol!==3}_.isResp2SubscriberMode=
    jl;function ql(r,e){let t=new Map;return r.forEach((s,n)=>{t.set(s,e[n])}),t}_.zipMap=ql});var Mn=S(Re=>{"use strict";Object.defineProperty(Re,"__esModule",{value:!0});Re.parseBlockOption=Re.parseSecondsArgument=void 0;var ar=r=>{if(typeof r=="number")
    return r;if(Buffer.isBuffer(r))return ar(r.toString());if(typeof r=="string"){let e=Number(r);return Number.isFinite(e)?e:void 0}},Fl=r=>{if(typeof r=="string")
    return r;if(Buffer.isBuffer(r))return r.toString()},Ul=r=>{let e=ar(r);if(e!==void 0)return e<=0?0:e*1e3};Re.parseSecondsArgument=Ul;var Hl=r=>{for(let e=0;e<r.
    length;e++){let t=Fl(r[e]);if(t&&t.toLowerCase()==="block"){let s=ar(r[e+1]);return s===void 0?void 0:s<=0?0:s}}return null};Re.parseBlockOption=Hl});var Dn=S(P=>{"use strict";Object.defineProperty(P,"__esModule",{value:!0});P.sortedSetWithScorePairCommands=P.transformStreamReadReply=P.transformPairReply=P.transformVsimReply=
    P.wrapStreamMapPairs=P.flattenNestedArrayItems=P.passthroughReplyTransformer=void 0;var Gl=function(r){return r};P.passthroughReplyTransformer=Gl;var Vl=function(r){
    if(!Array.isArray(r))return r;let e=null;for(let t=0;t<r.length;t++){let s=r[t];Array.isArray(s)?(e||(e=r.slice(0,t)),e.push(...s)):e&&e.push(s)}return e??r};P.
    flattenNestedArrayItems=Vl;var Yl={2:{legacy:P.passthroughReplyTransformer,resp3:P.passthroughReplyTransformer},3:{legacy:P.flattenNestedArrayItems,resp3:P.passthroughReplyTransformer}},
    zl={2:{legacy:P.flattenNestedArrayItems,resp3:P.passthroughReplyTransformer},3:{legacy:P.flattenNestedArrayItems,resp3:P.passthroughReplyTransformer}},Wl=function(r){
    if(!Array.isArray(r))return r;let e=[];for(let t=0;t<r.length;t+=2)e.push([r[t],r[t+1]]);return e};P.wrapStreamMapPairs=Wl;var Kl={2:{legacy:P.passthroughReplyTransformer,
    resp3:P.passthroughReplyTransformer},3:{legacy:P.wrapStreamMapPairs,resp3:P.passthroughReplyTransformer}},Ql=function(r,e){return zl[e.protocol][e.replyMapping](
    r,e)};P.transformVsimReply=Ql;var Xl=function(r,e){return Yl[e.protocol][e.replyMapping](r,e)};P.transformPairReply=Xl;var Jl=function(r,e){return Kl[e.protocol][e.
    replyMapping](r,e)};P.transformStreamReadReply=Jl;P.sortedSetWithScorePairCommands=["zdiff","zinter","zpopmax","zpopmin","zunion","zrandmember","zrange","zrange\
    byscore","zrevrange","zrevrangebyscore"]});var Z=S(cr=>{"use strict";Object.defineProperty(cr,"__esModule",{value:!0});var In=Te(),Zl=pt(),ec=be(),we=G(),gt=Mn(),Ae=Dn(),N=class r{static checkFlag(e,t){return t=
    t.toLowerCase(),!!this.getFlagMap()[e][t]}static setArgumentTransformer(e,t){this._transformer.argument[e]=t}static setReplyTransformer(e,t){this._transformer.reply[e]=
    t}static getFlagMap(){return this.flagMap||(this.flagMap=Object.keys(r.FLAGS).reduce((e,t)=>(e[t]={},r.FLAGS[t].forEach(s=>{e[t][s]=!0}),e),{})),this.flagMap}constructor(e,t=[],s={},n){
    if(this.name=e,this.inTransaction=!1,this.isTraced=!1,this.isResolved=!1,this.isSettled=!1,this.transformed=!1,this.replyEncoding=s.replyEncoding,this.protocol=
    2,this.replyMapping="legacy",this.errorStack=s.errorStack,this.args=t.flat(),this.callback=n,this.initPromise(),s.keyPrefix){let i=s.keyPrefix instanceof Buffer,
    o=i?s.keyPrefix:null;this._iterateKeys(a=>a instanceof Buffer?(o===null&&(o=Buffer.from(s.keyPrefix)),Buffer.concat([o,a])):i?Buffer.concat([s.keyPrefix,Buffer.
    from(String(a))]):s.keyPrefix+a)}s.readOnly&&(this.isReadOnly=!0)}getSlot(){if(typeof this.slot>"u"){let e=this.getKeys()[0];this.slot=e==null?null:Zl(e)}return this.
    slot}getKeys(){return this._iterateKeys()}setReplyContext(e){this.protocol=e?.protocol??2,this.replyMapping=e?.replyMapping??"legacy"}toWritable(e){let t,s="*"+
    (this.args.length+1)+`\r
    $`+Buffer.byteLength(this.name)+`\r
    `+this.name+`\r
    `;if(this.bufferMode){let n=new lr;n.push(s);for(let i=0;i<this.args.length;++i){let o=this.args[i];o instanceof Buffer?o.length===0?n.push(`$0\r
    \r
    `):(n.push("$"+o.length+`\r
    `),n.push(o),n.push(`\r
    `)):n.push("$"+Buffer.byteLength(o)+`\r
    `+o+`\r
    `)}t=n.toBuffer()}else{t=s;for(let n=0;n<this.args.length;++n){let i=this.args[n];t+="$"+Buffer.byteLength(i)+`\r
    `+i+`\r
    `}}return t}stringifyArguments(){for(let e=0;e<this.args.length;++e){let t=this.args[e];typeof t=="string"||(t instanceof Buffer?this.bufferMode=!0:this.args[e]=
    (0,we.toArg)(t))}}transformReply(e){this.replyEncoding&&(e=(0,we.convertBufferToString)(e,this.replyEncoding));let t=r._transformer.reply[this.name];return t&&(e=
    t(e,{commandName:this.name,protocol:this.protocol,replyMapping:this.replyMapping})),e}setTimeout(e){this._commandTimeoutTimer||(this._commandTimeoutTimer=setTimeout(
    ()=>{this.isSettled||this.reject(new Error("Command timed out"))},e))}setBlockingTimeout(e){if(e<=0)return;this._blockingTimeoutTimer&&(clearTimeout(this._blockingTimeoutTimer),
    this._blockingTimeoutTimer=void 0);let t=Date.now();this._blockingDeadline===void 0&&(this._blockingDeadline=t+e);let s=this._blockingDeadline-t;if(s<=0){this.resolve(
    null);return}this._blockingTimeoutTimer=setTimeout(()=>{if(this.isSettled){this._blockingTimeoutTimer=void 0;return}this._blockingTimeoutTimer=void 0,this.resolve(
    null)},s)}extractBlockingTimeout(){let e=this.args;if(!e||e.length===0)return;let t=this.name.toLowerCase();if(t==="blmovem")return(0,gt.parseSecondsArgument)(e[4]);
    if(r.checkFlag("LAST_ARG_TIMEOUT_COMMANDS",t))return(0,gt.parseSecondsArgument)(e[e.length-1]);if(r.checkFlag("FIRST_ARG_TIMEOUT_COMMANDS",t))return(0,gt.parseSecondsArgument)(
    e[0]);if(r.checkFlag("BLOCK_OPTION_COMMANDS",t))return(0,gt.parseBlockOption)(e)}_clearTimers(){let e=this._commandTimeoutTimer;e&&(clearTimeout(e),delete this.
    _commandTimeoutTimer);let t=this._blockingTimeoutTimer;t&&(clearTimeout(t),delete this._blockingTimeoutTimer)}initPromise(){this.isResolved=!1,this.isSettled=!1;
    let e=new Promise((t,s)=>{if(!this.transformed){this.transformed=!0;let n=r._transformer.argument[this.name];n&&(this.args=n(this.args)),this.stringifyArguments()}
    this.resolve=this._convertValue(t),this.reject=n=>{this._clearTimers(),this.isSettled=!0,this.errorStack?s((0,we.optimizeErrorStack)(n,this.errorStack.stack,__dirname)):
    s(n)}});this.promise=(0,ec.default)(e,this.callback)}_iterateKeys(e=t=>t){if(typeof this.keys>"u"&&(this.keys=[],(0,In.exists)(this.name,{caseInsensitive:!0}))){
    let t=(0,In.getKeyIndexes)(this.name,this.args,{nameCaseInsensitive:!0});for(let s of t)this.args[s]=e(this.args[s]),this.keys.push(this.args[s])}return this.keys}_convertValue(e){
    return t=>{try{this._clearTimers(),e(this.transformReply(t)),this.isResolved=!0,this.isSettled=!0}catch(s){this.reject(s)}return this.promise}}};N.FLAGS={VALID_IN_SUBSCRIBER_MODE:[
    "subscribe","psubscribe","unsubscribe","punsubscribe","ssubscribe","sunsubscribe","ping","quit"],VALID_IN_MONITOR_MODE:["monitor","auth"],ENTER_SUBSCRIBER_MODE:[
    "subscribe","psubscribe","ssubscribe"],EXIT_SUBSCRIBER_MODE:["unsubscribe","punsubscribe","sunsubscribe"],WILL_DISCONNECT:["quit"],HANDSHAKE_COMMANDS:["auth","h\
    ello","select","client","readonly","info"],IGNORE_RECONNECT_ON_ERROR:["client"],BLOCKING_COMMANDS:["blpop","brpop","brpoplpush","blmove","blmovem","bzpopmin","b\
    zpopmax","bzmpop","blmpop","xread","xreadgroup"],LAST_ARG_TIMEOUT_COMMANDS:["blpop","brpop","brpoplpush","blmove","bzpopmin","bzpopmax"],FIRST_ARG_TIMEOUT_COMMANDS:[
    "bzmpop","blmpop"],BLOCK_OPTION_COMMANDS:["xread","xreadgroup"]};N._transformer={argument:{},reply:{}};cr.default=N;var Ln=function(r){if(r.length===1){if(r[0]instanceof
    Map)return(0,we.convertMapToArray)(r[0]);if(typeof r[0]=="object"&&r[0]!==null)return(0,we.convertObjectToArray)(r[0])}return r},Nn=function(r){if(r.length===2){
    if(r[1]instanceof Map)return[r[0]].concat((0,we.convertMapToArray)(r[1]));if(typeof r[1]=="object"&&r[1]!==null)return[r[0]].concat((0,we.convertObjectToArray)(
    r[1]))}return r};N.setArgumentTransformer("mset",Ln);N.setArgumentTransformer("msetnx",Ln);N.setArgumentTransformer("hset",Nn);N.setArgumentTransformer("hmset",
    Nn);N.setReplyTransformer("hgetall",function(r){if(Array.isArray(r)){let e={};for(let t=0;t<r.length;t+=2){let s=r[t],n=r[t+1];s in e?Object.defineProperty(e,s,
    {value:n,configurable:!0,enumerable:!0,writable:!0}):e[s]=n}return e}return r});N.setReplyTransformer("vsim",Ae.transformVsimReply);N.setReplyTransformer("hrand\
    field",Ae.transformPairReply);N.setReplyTransformer("xread",Ae.transformStreamReadReply);N.setReplyTransformer("xreadgroup",Ae.transformStreamReadReply);for(let r of Ae.
    sortedSetWithScorePairCommands)N.setReplyTransformer(r,Ae.transformPairReply);var lr=class{constructor(){this.length=0,this.items=[]}push(e){this.length+=Buffer.
    byteLength(e),this.items.push(e)}toBuffer(){let e=Buffer.allocUnsafe(this.length),t=0;for(let s of this.items){let n=Buffer.byteLength(s);Buffer.isBuffer(s)?s.copy(
    e,t):e.write(s,t,n),t+=n}return e}}});var St=S(ur=>{"use strict";Object.defineProperty(ur,"__esModule",{value:!0});var tc=G(),rc=(0,tc.Debug)("AbstractConnector"),dr=class{constructor(e){this.connecting=
    !1,this.disconnectTimeout=e}check(e){return!0}disconnect(){if(this.connecting=!1,this.stream){let e=this.stream,t=setTimeout(()=>{rc("stream %s:%s still open, d\
    estroying it",e.remoteAddress,e.remotePort),e.destroy()},this.disconnectTimeout);e.on("close",()=>clearTimeout(t)),e.end()}}};ur.default=dr});var Bn=S(pr=>{"use strict";Object.defineProperty(pr,"__esModule",{value:!0});var sc=require("net"),nc=require("tls"),ic=G(),oc=St(),fr=class extends oc.default{constructor(e){
    super(e.disconnectTimeout),this.options=e}connect(e){let{options:t}=this;this.connecting=!0;let s;return"path"in t&&t.path?s={path:t.path}:(s={},"port"in t&&t.port!=
    null&&(s.port=t.port),"host"in t&&t.host!=null&&(s.host=t.host),"family"in t&&t.family!=null&&(s.family=t.family)),t.tls&&Object.assign(s,t.tls),new Promise((n,i)=>{
    process.nextTick(()=>{if(!this.connecting){i(new Error(ic.CONNECTION_CLOSED_ERROR_MSG));return}try{t.tls?this.stream=(0,nc.connect)(s):this.stream=(0,sc.createConnection)(
    s)}catch(o){i(o);return}this.stream.once("error",o=>{this.firstError=o}),n(this.stream)})})}};pr.default=fr});var $n=S(yr=>{"use strict";Object.defineProperty(yr,"__esModule",{value:!0});function ac(r,e){return(r.host||"127.0.0.1")===(e.host||"127.0.0.1")&&(r.port||26379)===
    (e.port||26379)}var hr=class{constructor(e){this.cursor=0,this.sentinels=e.slice(0)}next(){let e=this.cursor>=this.sentinels.length;return{done:e,value:e?void 0:
    this.sentinels[this.cursor++]}}reset(e){e&&this.sentinels.length>1&&this.cursor!==1&&this.sentinels.unshift(...this.sentinels.splice(this.cursor-1)),this.cursor=
    0}add(e){for(let t=0;t<this.sentinels.length;t++)if(ac(e,this.sentinels[t]))return!1;return this.sentinels.push(e),!0}toString(){return`${JSON.stringify(this.sentinels)}\
     @${this.cursor}`}};yr.default=hr});var qn=S(kt=>{"use strict";Object.defineProperty(kt,"__esModule",{value:!0});kt.FailoverDetector=void 0;var lc=G(),mr=(0,lc.Debug)("FailoverDetector"),jn="+swit\
    ch-master",gr=class{constructor(e,t){this.isDisconnected=!1,this.connector=e,this.sentinels=t}cleanup(){this.isDisconnected=!0;for(let e of this.sentinels)e.client.
    disconnect()}async subscribe(){mr("Starting FailoverDetector");let e=[];for(let t of this.sentinels){let s=t.client.subscribe(jn).catch(n=>{mr("Failed to subscr\
    ibe to failover messages on sentinel %s:%s (%s)",t.address.host||"127.0.0.1",t.address.port||26739,n.message)});e.push(s),t.client.on("message",n=>{!this.isDisconnected&&
    n===jn&&this.disconnect()})}await Promise.all(e)}disconnect(){this.isDisconnected=!0,mr("Failover detected, disconnecting"),this.connector.disconnect()}};kt.FailoverDetector=
    gr});var _t=S(ze=>{"use strict";Object.defineProperty(ze,"__esModule",{value:!0});ze.SentinelIterator=void 0;var cc=require("net"),Ye=G(),dc=require("tls"),Fn=$n();ze.
    SentinelIterator=Fn.default;var uc=St(),fc=We(),pc=qn(),Oe=(0,Ye.Debug)("SentinelConnector"),Sr=class extends uc.default{constructor(e){if(super(e.disconnectTimeout),
    this.options=e,this.emitter=null,this.failoverDetector=null,!this.options.sentinels.length)throw new Error("Requires at least one sentinel to connect to.");if(!this.
    options.name)throw new Error("Requires the name of master.");this.sentinelIterator=new Fn.default(this.options.sentinels)}check(e){let t=!e.role||this.options.role===
    e.role;return t||(Oe("role invalid, expected %s, but got %s",this.options.role,e.role),this.sentinelIterator.next(),this.sentinelIterator.next(),this.sentinelIterator.
    reset(!0)),t}disconnect(){super.disconnect(),this.failoverDetector&&this.failoverDetector.cleanup()}connect(e){this.connecting=!0,this.retryAttempts=0;let t,s=async()=>{
    let n=this.sentinelIterator.next();if(n.done){this.sentinelIterator.reset(!1);let c=typeof this.options.sentinelRetryStrategy=="function"?this.options.sentinelRetryStrategy(
    ++this.retryAttempts):null,u=typeof c!="number"?"All sentinels are unreachable and retry is disabled.":`All sentinels are unreachable. Retrying from scratch aft\
    er ${c}ms.`;t&&(u+=` Last error: ${t.message}`),Oe(u);let f=new Error(u);if(typeof c=="number")return e("error",f),await new Promise(h=>setTimeout(h,c)),s();throw f}
    let i=null,o=null;try{i=await this.resolve(n.value)}catch(c){o=c}if(!this.connecting)throw new Error(Ye.CONNECTION_CLOSED_ERROR_MSG);let a=n.value.host+":"+n.value.
    port;if(i)return Oe("resolved: %s:%s from sentinel %s",i.host,i.port,a),this.options.enableTLSForSentinelMode&&this.options.tls?(Object.assign(i,this.options.tls),
    this.stream=(0,dc.connect)(i),this.stream.once("secureConnect",this.initFailoverDetector.bind(this))):(this.stream=(0,cc.createConnection)(i),this.stream.once("\
    connect",this.initFailoverDetector.bind(this))),this.stream.once("error",c=>{this.firstError=c}),this.stream;{let c=o?"failed to connect to sentinel "+a+" becau\
    se "+o.message:"connected to sentinel "+a+" successfully, but got an invalid reply: "+i;return Oe(c),e("sentinelError",new Error(c)),o&&(t=o),s()}};return s()}async updateSentinels(e){
    if(!this.options.updateSentinels)return;let t=await e.sentinel("sentinels",this.options.name);Array.isArray(t)&&(t.map(Ye.packObject).forEach(s=>{if((s.flags?s.
    flags.split(","):[]).indexOf("disconnected")===-1&&s.ip&&s.port){let i=this.sentinelNatResolve(Un(s));this.sentinelIterator.add(i)&&Oe("adding sentinel %s:%s",i.
    host,i.port)}}),Oe("Updated internal sentinels: %s",this.sentinelIterator))}async resolveMaster(e){let t=await e.sentinel("get-master-addr-by-name",this.options.
    name);return await this.updateSentinels(e),this.sentinelNatResolve(Array.isArray(t)?{host:t[0],port:Number(t[1])}:null)}async resolveSlave(e){let t=await e.sentinel(
    "slaves",this.options.name);if(!Array.isArray(t))return null;let s=t.map(Ye.packObject).filter(n=>n.flags&&!n.flags.match(/(disconnected|s_down|o_down)/));return this.
    sentinelNatResolve(hc(s,this.options.preferredSlaves))}sentinelNatResolve(e){if(!e||!this.options.natMap)return e;let t=`${e.host}:${e.port}`,s=e;return typeof this.
    options.natMap=="function"?s=this.options.natMap(t)||e:typeof this.options.natMap=="object"&&(s=this.options.natMap[t]||e),s}connectToSentinel(e,t){return new fc.
    default({port:e.port||26379,host:e.host,username:this.options.sentinelUsername||null,password:this.options.sentinelPassword||null,family:e.family||("path"in this.
    options&&this.options.path?void 0:this.options.family),tls:this.options.sentinelTLS,retryStrategy:null,enableReadyCheck:!1,protocol:this.options.protocol,replyMapping:"\
    legacy",connectTimeout:this.options.connectTimeout,commandTimeout:this.options.sentinelCommandTimeout,...t})}async resolve(e){let t=this.connectToSentinel(e);t.
    on("error",yc);try{return this.options.role==="slave"?await this.resolveSlave(t):await this.resolveMaster(t)}finally{t.disconnect()}}async initFailoverDetector(){
    if(!this.options.failoverDetector)return;this.sentinelIterator.reset(!0);let e=[];for(;e.length<this.options.sentinelMaxConnections;){let{done:t,value:s}=this.sentinelIterator.
    next();if(t)break;let n=this.connectToSentinel(s,{lazyConnect:!0,retryStrategy:this.options.sentinelReconnectStrategy,protocol:this.options.protocol,replyMapping:"\
    legacy"});n.on("reconnecting",()=>{this.emitter?.emit("sentinelReconnecting")}),e.push({address:s,client:n})}this.sentinelIterator.reset(!1),this.failoverDetector&&
    this.failoverDetector.cleanup(),this.failoverDetector=new pc.FailoverDetector(this,e),await this.failoverDetector.subscribe(),this.emitter?.emit("failoverSubscr\
    ibed")}};ze.default=Sr;function hc(r,e){if(r.length===0)return null;let t;if(typeof e=="function")t=e(r);else if(e!==null&&typeof e=="object"){let s=Array.isArray(
    e)?[...e]:[e];s.sort((n,i)=>{let o=n.prio??1,a=i.prio??1;return o<a?-1:o>a?1:0});for(let n=0;n<s.length;n++){for(let i=0;i<r.length;i++){let o=r[i];if(o.ip===s[n].
    ip&&o.port===s[n].port){t=o;break}}if(t)break}}return t||(t=(0,Ye.sample)(r)),Un(t)}function Un(r){return{host:r.ip,port:Number(r.port)}}function yc(){}});var Hn=S(Ce=>{"use strict";Object.defineProperty(Ce,"__esModule",{value:!0});Ce.SentinelConnector=Ce.StandaloneConnector=void 0;var mc=Bn();Ce.StandaloneConnector=
    mc.default;var gc=_t();Ce.SentinelConnector=gc.default});var Yn=S((_f,Vn)=>{"use strict";var Gn=require("assert"),Ke=require("util");function Me(r){Object.defineProperty(this,"message",{value:r||"",configurable:!0,writable:!0}),
    Error.captureStackTrace(this,this.constructor)}Ke.inherits(Me,Error);Object.defineProperty(Me.prototype,"name",{value:"RedisError",configurable:!0,writable:!0});
    function kr(r,e,t){Gn(e),Gn.strictEqual(typeof t,"number"),Object.defineProperty(this,"message",{value:r||"",configurable:!0,writable:!0});let s=Error.stackTraceLimit;
    Error.stackTraceLimit=2,Error.captureStackTrace(this,this.constructor),Error.stackTraceLimit=s,this.offset=t,this.buffer=e}Ke.inherits(kr,Me);Object.defineProperty(
    kr.prototype,"name",{value:"ParserError",configurable:!0,writable:!0});function _r(r){Object.defineProperty(this,"message",{value:r||"",configurable:!0,writable:!0});
    let e=Error.stackTraceLimit;Error.stackTraceLimit=2,Error.captureStackTrace(this,this.constructor),Error.stackTraceLimit=e}Ke.inherits(_r,Me);Object.defineProperty(
    _r.prototype,"name",{value:"ReplyError",configurable:!0,writable:!0});function bt(r){Object.defineProperty(this,"message",{value:r||"",configurable:!0,writable:!0}),
    Error.captureStackTrace(this,this.constructor)}Ke.inherits(bt,Me);Object.defineProperty(bt.prototype,"name",{value:"AbortError",configurable:!0,writable:!0});function br(r){
    Object.defineProperty(this,"message",{value:r||"",configurable:!0,writable:!0}),Error.captureStackTrace(this,this.constructor)}Ke.inherits(br,bt);Object.defineProperty(
    br.prototype,"name",{value:"InterruptError",configurable:!0,writable:!0});Vn.exports={RedisError:Me,ParserError:kr,ReplyError:_r,AbortError:bt,InterruptError:br}});var Kn=S((bf,Wn)=>{"use strict";var zn=require("assert"),De=class extends Error{get name(){return this.constructor.name}},wr=class extends De{constructor(e,t,s){
    zn(t),zn.strictEqual(typeof s,"number");let n=Error.stackTraceLimit;Error.stackTraceLimit=2,super(e),Error.stackTraceLimit=n,this.offset=s,this.buffer=t}get name(){
    return this.constructor.name}},Er=class extends De{constructor(e){let t=Error.stackTraceLimit;Error.stackTraceLimit=2,super(e),Error.stackTraceLimit=t}get name(){
    return this.constructor.name}},wt=class extends De{get name(){return this.constructor.name}},Pr=class extends wt{get name(){return this.constructor.name}};Wn.exports=
    {RedisError:De,ParserError:wr,ReplyError:Er,AbortError:wt,InterruptError:Pr}});var Qe=S((wf,Qn)=>{"use strict";var Sc=process.version.charCodeAt(1)<55&&process.version.charCodeAt(2)===46?Yn():Kn();Qn.exports=Sc});var Xn=S(Tr=>{"use strict";Object.defineProperty(Tr,"__esModule",{value:!0});var kc=Qe(),xr=class extends kc.AbortError{constructor(e){let t=`Reached the max re\
    tries per request limit (which is ${e}). Refer to "maxRetriesPerRequest" option for details.`;super(t),Error.captureStackTrace(this,this.constructor)}get name(){
    return this.constructor.name}};Tr.default=xr});var Jn=S(Et=>{"use strict";Object.defineProperty(Et,"__esModule",{value:!0});Et.MaxRetriesPerRequestError=void 0;var _c=Xn();Et.MaxRetriesPerRequestError=_c.default});var Zn=S(Pt=>{"use strict";Object.defineProperty(Pt,"__esModule",{value:!0});Pt.PACKAGE_VERSION=void 0;Pt.PACKAGE_VERSION="6.0.0"});var ei=S(Ar=>{"use strict";Object.defineProperty(Ar,"__esModule",{value:!0});var Rr=class{constructor(){this.set={subscribe:{},psubscribe:{},ssubscribe:{}}}add(e,t){
    this.set[vr(e)][t]=!0}del(e,t){delete this.set[vr(e)][t]}channels(e){return Object.keys(this.set[vr(e)])}isEmpty(){return this.channels("subscribe").length===0&&
    this.channels("psubscribe").length===0&&this.channels("ssubscribe").length===0}};Ar.default=Rr;function vr(r){return r==="unsubscribe"?"subscribe":r==="punsubsc\
    ribe"?"psubscribe":r==="sunsubscribe"?"ssubscribe":r}});var ti=S(xt=>{"use strict";Object.defineProperty(xt,"__esModule",{value:!0});xt.VerbatimString=void 0;var Or=class extends String{constructor(e,t){super(t),this.
    format=e}};xt.VerbatimString=Or});var si=S(Ie=>{"use strict";Object.defineProperty(Ie,"__esModule",{value:!0});Ie.BlobError=Ie.SimpleError=void 0;var ri=Qe(),Cr=class extends ri.ReplyError{get name(){
    return"ReplyError"}};Ie.SimpleError=Cr;var Mr=class extends ri.ReplyError{get name(){return"ReplyError"}};Ie.BlobError=Mr});var xi=S(m=>{"use strict";var k=m&&m.__classPrivateFieldSet||function(r,e,t,s,n){if(s==="m")throw new TypeError("Private method is not writable");if(s==="a"&&!n)
    throw new TypeError("Private accessor was defined without a setter");if(typeof e=="function"?r!==e||!n:!e.has(r))throw new TypeError("Cannot write private membe\
    r to an object whose class did not declare it");return s==="a"?n.call(r,t):n?n.value=t:e.set(r,t),t},l=m&&m.__classPrivateFieldGet||function(r,e,t,s){if(t==="a"&&
    !s)throw new TypeError("Private accessor was defined without a getter");if(typeof e=="function"?r!==e||!s:!e.has(r))throw new TypeError("Cannot read private mem\
    ber from an object whose class did not declare it");return t==="m"?s:t==="a"?s.call(r):s?s.value:e.get(r)},d,Xe,p,ee,It,Pi,ss,B,ni,Dr,Ir,Lr,Nr,Tt,ae,Br,$r,vt,jr,
    qr,Fr,Rt,ii,ns,Ur,Je,Le,Hr,le,oi,Ze,ai,Gr,li,ce,Vr,ci,di,ui,Yr,fi,pi,zr,hi,Wr,yi,W,At,Ot,Kr,mi,et,gi,Qr,Si,Xr,Jr,ki,Zr,_i,es,Ct,ts,rs,bi,tt,Mt,wi,rt;Object.defineProperty(
    m,"__esModule",{value:!0});m.Decoder=m.PUSH_TYPE_MAPPING=m.RESP_TYPES=void 0;var Ei=ti(),Dt=si();m.RESP_TYPES={NULL:95,BOOLEAN:35,NUMBER:58,BIG_NUMBER:40,DOUBLE:44,
    SIMPLE_STRING:43,BLOB_STRING:36,VERBATIM_STRING:61,SIMPLE_ERROR:45,BLOB_ERROR:33,ARRAY:42,SET:126,MAP:37,PUSH:62};var w={"\r":13,t:116,"+":43,"-":45,0:48,".":46,
    i:105,n:110,E:69,e:101};m.PUSH_TYPE_MAPPING={[m.RESP_TYPES.BLOB_STRING]:Buffer};var Lt=class{constructor(e){d.add(this),p.set(this,0),ee.set(this,void 0),It.set(
    this,void 0),this.onReply=e.onReply,this.onErrorReply=e.onErrorReply,this.onPush=e.onPush,this.getTypeMapping=e.getTypeMapping,k(this,It,{...e.getTypeMapping(),
    ...m.PUSH_TYPE_MAPPING},"f")}reset(){k(this,p,0,"f"),k(this,ee,void 0,"f")}write(e){var t;if(l(this,p,"f")>=e.length){k(this,p,l(this,p,"f")-e.length,"f");return}
    if(l(this,ee,"f")&&(l(this,ee,"f").call(this,e)||l(this,p,"f")>=e.length)){k(this,p,l(this,p,"f")-e.length,"f");return}do{let s=e[l(this,p,"f")];if(k(this,p,(t=
    l(this,p,"f"),++t),"f")===e.length){k(this,ee,l(this,d,"m",Pi).bind(this,s),"f");break}if(l(this,d,"m",ss).call(this,s,e))break}while(l(this,p,"f")<e.length);k(
    this,p,l(this,p,"f")-e.length,"f")}};m.Decoder=Lt;Xe=Lt,p=new WeakMap,ee=new WeakMap,It=new WeakMap,d=new WeakSet,Pi=function(e,t){return k(this,ee,void 0,"f"),
    l(this,d,"m",ss).call(this,e,t)},ss=function(e,t){switch(e){case m.RESP_TYPES.NULL:return this.onReply(l(this,d,"m",Dr).call(this)),!1;case m.RESP_TYPES.BOOLEAN:
    return l(this,d,"m",B).call(this,this.onReply,l(this,d,"m",Ir).call(this,this.getTypeMapping()[m.RESP_TYPES.BOOLEAN],t));case m.RESP_TYPES.NUMBER:return l(this,
    d,"m",B).call(this,this.onReply,l(this,d,"m",Lr).call(this,this.getTypeMapping()[m.RESP_TYPES.NUMBER],t));case m.RESP_TYPES.BIG_NUMBER:return l(this,d,"m",B).call(
    this,this.onReply,l(this,d,"m",Br).call(this,this.getTypeMapping()[m.RESP_TYPES.BIG_NUMBER],t));case m.RESP_TYPES.DOUBLE:return l(this,d,"m",B).call(this,this.onReply,
    l(this,d,"m",qr).call(this,this.getTypeMapping()[m.RESP_TYPES.DOUBLE],t));case m.RESP_TYPES.SIMPLE_STRING:return l(this,d,"m",B).call(this,this.onReply,l(this,d,
    "m",le).call(this,this.getTypeMapping()[m.RESP_TYPES.SIMPLE_STRING],t));case m.RESP_TYPES.BLOB_STRING:return l(this,d,"m",B).call(this,this.onReply,l(this,d,"m",
    Ze).call(this,this.getTypeMapping()[m.RESP_TYPES.BLOB_STRING],t));case m.RESP_TYPES.VERBATIM_STRING:return l(this,d,"m",B).call(this,this.onReply,l(this,d,"m",Vr).
    call(this,this.getTypeMapping()[m.RESP_TYPES.VERBATIM_STRING],t));case m.RESP_TYPES.SIMPLE_ERROR:return l(this,d,"m",B).call(this,this.onErrorReply,l(this,d,"m",
    zr).call(this,t));case m.RESP_TYPES.BLOB_ERROR:return l(this,d,"m",B).call(this,this.onErrorReply,l(this,d,"m",Wr).call(this,t));case m.RESP_TYPES.ARRAY:return l(
    this,d,"m",B).call(this,this.onReply,l(this,d,"m",Ot).call(this,this.getTypeMapping(),t));case m.RESP_TYPES.SET:return l(this,d,"m",B).call(this,this.onReply,l(
    this,d,"m",Qr).call(this,this.getTypeMapping(),t));case m.RESP_TYPES.MAP:return l(this,d,"m",B).call(this,this.onReply,l(this,d,"m",Zr).call(this,this.getTypeMapping(),
    t));case m.RESP_TYPES.PUSH:return l(this,d,"m",B).call(this,this.onPush,l(this,d,"m",Ot).call(this,l(this,It,"f"),t));default:throw new Error(`Unknown RESP type\
     ${e} "${String.fromCharCode(e)}"`)}},B=function(e,t){return typeof t=="function"?(k(this,ee,l(this,d,"m",ni).bind(this,e,t),"f"),!0):(e(t),!1)},ni=function(e,t,s){
    return k(this,ee,void 0,"f"),l(this,d,"m",B).call(this,e,t(s))},Dr=function(){return k(this,p,l(this,p,"f")+2,"f"),null},Ir=function(e,t){let s=t[l(this,p,"f")]===
    w.t;return k(this,p,l(this,p,"f")+3,"f"),e===Number?s?1:0:s},Lr=function(e,t){if(e===String)return l(this,d,"m",le).call(this,String,t);switch(t[l(this,p,"f")]){case w["\
    +"]:return l(this,d,"m",Nr).call(this,!1,t);case w["-"]:return l(this,d,"m",Nr).call(this,!0,t);default:return l(this,d,"m",Tt).call(this,!1,l(this,d,"m",ae).bind(
    this,0),t)}},Nr=function(e,t){var s;let n=l(this,d,"m",ae).bind(this,0);return k(this,p,(s=l(this,p,"f"),++s),"f")===t.length?l(this,d,"m",Tt).bind(this,e,n):l(
    this,d,"m",Tt).call(this,e,n,t)},Tt=function r(e,t,s){let n=t(s);return typeof n=="function"?l(this,d,"m",r).bind(this,e,n):e?-n:n},ae=function r(e,t){let s=l(this,
    p,"f");do{let n=t[s];if(n===w["\r"])return k(this,p,s+2,"f"),e;e=e*10+n-w[0]}while(++s<t.length);return k(this,p,s,"f"),l(this,d,"m",r).bind(this,e)},Br=function(e,t){
    if(e===String)return l(this,d,"m",le).call(this,String,t);switch(t[l(this,p,"f")]){case w["+"]:return l(this,d,"m",$r).call(this,!1,t);case w["-"]:return l(this,
    d,"m",$r).call(this,!0,t);default:return l(this,d,"m",vt).call(this,!1,l(this,d,"m",jr).bind(this,0n),t)}},$r=function(e,t){var s;let n=l(this,d,"m",jr).bind(this,
    0n);return k(this,p,(s=l(this,p,"f"),++s),"f")===t.length?l(this,d,"m",vt).bind(this,e,n):l(this,d,"m",vt).call(this,e,n,t)},vt=function r(e,t,s){let n=t(s);return typeof n==
    "function"?l(this,d,"m",r).bind(this,e,n):e?-n:n},jr=function r(e,t){let s=l(this,p,"f");do{let n=t[s];if(n===w["\r"])return k(this,p,s+2,"f"),e;e=e*10n+BigInt(
    n-w[0])}while(++s<t.length);return k(this,p,s,"f"),l(this,d,"m",r).bind(this,e)},qr=function(e,t){if(e===String||e===Buffer)return l(this,d,"m",le).call(this,e,
    t);switch(t[l(this,p,"f")]){case w.n:return k(this,p,l(this,p,"f")+5,"f"),NaN;case w["+"]:return l(this,d,"m",Fr).call(this,!1,t);case w["-"]:return l(this,d,"m",
    Fr).call(this,!0,t);default:return l(this,d,"m",Rt).call(this,!1,0,t)}},Fr=function(e,t){var s;return k(this,p,(s=l(this,p,"f"),++s),"f")===t.length?l(this,d,"m",
    Rt).bind(this,e,0):l(this,d,"m",Rt).call(this,e,0,t)},Rt=function(e,t,s){return s[l(this,p,"f")]===w.i?(k(this,p,l(this,p,"f")+5,"f"),e?-1/0:1/0):l(this,d,"m",ii).
    call(this,e,t,s)},ii=function r(e,t,s){let n=l(this,p,"f");do{let i=s[n];switch(i){case w["."]:return k(this,p,n+1,"f"),l(this,p,"f")<s.length?l(this,d,"m",Ur).
    call(this,e,0,t,s):l(this,d,"m",Ur).bind(this,e,0,t);case w.E:case w.e:{k(this,p,n+1,"f");let o=e?-t:t;return l(this,p,"f")<s.length?l(this,d,"m",Je).call(this,
    o,s):l(this,d,"m",Je).bind(this,o)}case w["\r"]:return k(this,p,n+2,"f"),e?-t:t;default:t=t*10+i-w[0]}}while(++n<s.length);return k(this,p,n,"f"),l(this,d,"m",r).
    bind(this,e,t)},Ur=function r(e,t,s,n){let i=l(this,p,"f");do{let o=n[i];switch(o){case w.E:case w.e:{k(this,p,i+1,"f");let a=e?-s:s;return l(this,p,"f")===n.length?
    l(this,d,"m",Je).bind(this,a):l(this,d,"m",Je).call(this,a,n)}case w["\r"]:return k(this,p,i+2,"f"),e?-s:s}t<l(Xe,Xe,"f",ns).length&&(s+=(o-w[0])*l(Xe,Xe,"f",ns)[t++])}while(++i<
    n.length);return k(this,p,i,"f"),l(this,d,"m",r).bind(this,e,t,s)},Je=function(e,t){var s,n;switch(t[l(this,p,"f")]){case w["+"]:return k(this,p,(s=l(this,p,"f"),
    ++s),"f")===t.length?l(this,d,"m",Le).bind(this,!1,e,0):l(this,d,"m",Le).call(this,!1,e,0,t);case w["-"]:return k(this,p,(n=l(this,p,"f"),++n),"f")===t.length?l(
    this,d,"m",Le).bind(this,!0,e,0):l(this,d,"m",Le).call(this,!0,e,0,t)}return l(this,d,"m",Le).call(this,!1,e,0,t)},Le=function r(e,t,s,n){let i=l(this,p,"f");do{
    let o=n[i];if(o===w["\r"])return k(this,p,i+2,"f"),t*10**(e?-s:s);s=s*10+o-w[0]}while(++i<n.length);return k(this,p,i,"f"),l(this,d,"m",r).bind(this,e,t,s)},Hr=
    function(e,t){for(;e[t]!==w["\r"];)if(++t===e.length)return k(this,p,e.length,"f"),-1;return k(this,p,t+2,"f"),t},le=function(e,t){let s=l(this,p,"f"),n=l(this,
    d,"m",Hr).call(this,t,s);if(n===-1)return l(this,d,"m",oi).bind(this,[t.subarray(s)],e);let i=t.subarray(s,n);return e===Buffer?i:i.toString()},oi=function r(e,t,s){
    let n=l(this,p,"f"),i=l(this,d,"m",Hr).call(this,s,n);if(i===-1)return e.push(s.subarray(n)),l(this,d,"m",r).bind(this,e,t);e.push(s.subarray(n,i));let o=Buffer.
    concat(e);return t===Buffer?o:o.toString()},Ze=function(e,t){if(t[l(this,p,"f")]===w["-"])return k(this,p,l(this,p,"f")+4,"f"),null;let s=l(this,d,"m",ae).call(
    this,0,t);return typeof s=="function"?l(this,d,"m",ai).bind(this,s,e):l(this,p,"f")>=t.length?l(this,d,"m",ce).bind(this,s,e):l(this,d,"m",ce).call(this,s,e,t)},
    ai=function r(e,t,s){let n=e(s);return typeof n=="function"?l(this,d,"m",r).bind(this,n,t):l(this,p,"f")>=s.length?l(this,d,"m",ce).bind(this,n,t):l(this,d,"m",
    ce).call(this,n,t,s)},Gr=function(e,t,s,n){let i=l(this,p,"f")+e;if(i>=n.length){let a=n.subarray(l(this,p,"f"));return k(this,p,n.length,"f"),l(this,d,"m",li).
    bind(this,e-a.length,[a],t,s)}let o=n.subarray(l(this,p,"f"),i);return k(this,p,i+t,"f"),s===Buffer?o:o.toString()},li=function r(e,t,s,n,i){let o=l(this,p,"f")+
    e;if(o>=i.length){let c=i.subarray(l(this,p,"f"));return t.push(c),k(this,p,i.length,"f"),l(this,d,"m",r).bind(this,e-c.length,t,s,n)}t.push(i.subarray(l(this,p,
    "f"),o)),k(this,p,o+s,"f");let a=Buffer.concat(t);return n===Buffer?a:a.toString()},ce=function(e,t,s){return l(this,d,"m",Gr).call(this,e,2,t,s)},Vr=function(e,t){
    return l(this,d,"m",ci).call(this,l(this,d,"m",ae).bind(this,0),e,t)},ci=function r(e,t,s){let n=e(s);return typeof n=="function"?l(this,d,"m",r).bind(this,n,t):
    l(this,d,"m",di).call(this,n,t,s)},di=function(e,t,s){let n=e-4;return t===Ei.VerbatimString?l(this,d,"m",ui).call(this,n,s):(k(this,p,l(this,p,"f")+4,"f"),l(this,
    p,"f")>=s.length?l(this,d,"m",ce).bind(this,n,t):l(this,d,"m",ce).call(this,n,t,s))},ui=function(e,t){let s=l(this,d,"m",Gr).bind(this,3,1,String);return l(this,
    p,"f")>=t.length?l(this,d,"m",Yr).bind(this,e,s):l(this,d,"m",Yr).call(this,e,s,t)},Yr=function r(e,t,s){let n=t(s);return typeof n=="function"?l(this,d,"m",r).
    bind(this,e,n):l(this,d,"m",fi).call(this,e,n,s)},fi=function(e,t,s){return l(this,d,"m",pi).call(this,t,l(this,d,"m",ce).bind(this,e,String),s)},pi=function r(e,t,s){
    let n=t(s);return typeof n=="function"?l(this,d,"m",r).bind(this,e,n):new Ei.VerbatimString(e,n)},zr=function(e){let t=l(this,d,"m",le).call(this,String,e);return typeof t==
    "function"?l(this,d,"m",hi).bind(this,t):new Dt.SimpleError(t)},hi=function r(e,t){let s=e(t);return typeof s=="function"?l(this,d,"m",r).bind(this,s):new Dt.SimpleError(
    s)},Wr=function(e){let t=l(this,d,"m",Ze).call(this,String,e);return typeof t=="function"?l(this,d,"m",yi).bind(this,t):new Dt.BlobError(t)},yi=function r(e,t){
    let s=e(t);return typeof s=="function"?l(this,d,"m",r).bind(this,s):new Dt.BlobError(s)},W=function(e,t){var s;let n=t[l(this,p,"f")];return k(this,p,(s=l(this,
    p,"f"),++s),"f")===t.length?l(this,d,"m",At).bind(this,n,e):l(this,d,"m",At).call(this,n,e,t)},At=function(e,t,s){switch(e){case m.RESP_TYPES.NULL:return l(this,
    d,"m",Dr).call(this);case m.RESP_TYPES.BOOLEAN:return l(this,d,"m",Ir).call(this,t[m.RESP_TYPES.BOOLEAN],s);case m.RESP_TYPES.NUMBER:return l(this,d,"m",Lr).call(
    this,t[m.RESP_TYPES.NUMBER],s);case m.RESP_TYPES.BIG_NUMBER:return l(this,d,"m",Br).call(this,t[m.RESP_TYPES.BIG_NUMBER],s);case m.RESP_TYPES.DOUBLE:return l(this,
    d,"m",qr).call(this,t[m.RESP_TYPES.DOUBLE],s);case m.RESP_TYPES.SIMPLE_STRING:return l(this,d,"m",le).call(this,t[m.RESP_TYPES.SIMPLE_STRING],s);case m.RESP_TYPES.
    BLOB_STRING:return l(this,d,"m",Ze).call(this,t[m.RESP_TYPES.BLOB_STRING],s);case m.RESP_TYPES.VERBATIM_STRING:return l(this,d,"m",Vr).call(this,t[m.RESP_TYPES.
    VERBATIM_STRING],s);case m.RESP_TYPES.SIMPLE_ERROR:return l(this,d,"m",zr).call(this,s);case m.RESP_TYPES.BLOB_ERROR:return l(this,d,"m",Wr).call(this,s);case m.
    RESP_TYPES.ARRAY:return l(this,d,"m",Ot).call(this,t,s);case m.RESP_TYPES.SET:return l(this,d,"m",Qr).call(this,t,s);case m.RESP_TYPES.MAP:return l(this,d,"m",Zr).
    call(this,t,s);default:throw new Error(`Unknown RESP type ${e} "${String.fromCharCode(e)}"`)}},Ot=function(e,t){return t[l(this,p,"f")]===w["-"]?(k(this,p,l(this,
    p,"f")+4,"f"),null):l(this,d,"m",Kr).call(this,l(this,d,"m",ae).call(this,0,t),e,t)},Kr=function(e,t,s){return typeof e=="function"?l(this,d,"m",mi).bind(this,e,
    t):l(this,d,"m",et).call(this,new Array(e),0,t,s)},mi=function(e,t,s){return l(this,d,"m",Kr).call(this,e(s),t,s)},et=function r(e,t,s,n){for(let i=t;i<e.length;i++){
    if(l(this,p,"f")>=n.length)return l(this,d,"m",r).bind(this,e,i,s);let o=l(this,d,"m",W).call(this,s,n);if(typeof o=="function")return l(this,d,"m",gi).bind(this,
    e,i,o,s);e[i]=o}return e},gi=function r(e,t,s,n,i){let o=s(i);return typeof o=="function"?l(this,d,"m",r).bind(this,e,t,o,n):(e[t++]=o,l(this,d,"m",et).call(this,
    e,t,n,i))},Qr=function(e,t){let s=l(this,d,"m",ae).call(this,0,t);return typeof s=="function"?l(this,d,"m",Si).bind(this,s,e):l(this,d,"m",Xr).call(this,s,e,t)},
    Si=function r(e,t,s){let n=e(s);return typeof n=="function"?l(this,d,"m",r).bind(this,n,t):l(this,d,"m",Xr).call(this,n,t,s)},Xr=function(e,t,s){return t[m.RESP_TYPES.
    SET]===Set?l(this,d,"m",Jr).call(this,new Set,e,t,s):l(this,d,"m",et).call(this,new Array(e),0,t,s)},Jr=function r(e,t,s,n){for(;t>0;){if(l(this,p,"f")>=n.length)
    return l(this,d,"m",r).bind(this,e,t,s);let i=l(this,d,"m",W).call(this,s,n);if(typeof i=="function")return l(this,d,"m",ki).bind(this,e,t,i,s);e.add(i),--t}return e},
    ki=function r(e,t,s,n,i){let o=s(i);return typeof o=="function"?l(this,d,"m",r).bind(this,e,t,o,n):(e.add(o),l(this,d,"m",Jr).call(this,e,t-1,n,i))},Zr=function(e,t){
    let s=l(this,d,"m",ae).call(this,0,t);return typeof s=="function"?l(this,d,"m",_i).bind(this,s,e):l(this,d,"m",es).call(this,s,e,t)},_i=function r(e,t,s){let n=e(
    s);return typeof n=="function"?l(this,d,"m",r).bind(this,n,t):l(this,d,"m",es).call(this,n,t,s)},es=function(e,t,s){switch(t[m.RESP_TYPES.MAP]){case Map:return l(
    this,d,"m",Ct).call(this,new Map,e,t,s);case Array:return l(this,d,"m",et).call(this,new Array(e*2),0,t,s);default:return l(this,d,"m",Mt).call(this,{},e,t,s)}},
    Ct=function r(e,t,s,n){for(;t>0;){if(l(this,p,"f")>=n.length)return l(this,d,"m",r).bind(this,e,t,s);let i=l(this,d,"m",ts).call(this,s,n);if(typeof i=="functio\
    n")return l(this,d,"m",bi).bind(this,e,t,i,s);if(l(this,p,"f")>=n.length)return l(this,d,"m",tt).bind(this,e,t,i,l(this,d,"m",W).bind(this,s),s);let o=l(this,d,
    "m",W).call(this,s,n);if(typeof o=="function")return l(this,d,"m",tt).bind(this,e,t,i,o,s);e.set(i,o),--t}return e},ts=function(e,t){var s;let n=t[l(this,p,"f")];
    return k(this,p,(s=l(this,p,"f"),++s),"f")===t.length?l(this,d,"m",rs).bind(this,n,e):l(this,d,"m",rs).call(this,n,e,t)},rs=function(e,t,s){switch(e){case m.RESP_TYPES.
    SIMPLE_STRING:return l(this,d,"m",le).call(this,String,s);case m.RESP_TYPES.BLOB_STRING:return l(this,d,"m",Ze).call(this,String,s);default:return l(this,d,"m",
    At).call(this,e,t,s)}},bi=function r(e,t,s,n,i){let o=s(i);if(typeof o=="function")return l(this,d,"m",r).bind(this,e,t,o,n);if(l(this,p,"f")>=i.length)return l(
    this,d,"m",tt).bind(this,e,t,o,l(this,d,"m",W).bind(this,n),n);let a=l(this,d,"m",W).call(this,n,i);return typeof a=="function"?l(this,d,"m",tt).bind(this,e,t,o,
    a,n):(e.set(o,a),l(this,d,"m",Ct).call(this,e,t-1,n,i))},tt=function r(e,t,s,n,i,o){let a=n(o);return typeof a=="function"?l(this,d,"m",r).bind(this,e,t,s,a,i):
    (e.set(s,a),l(this,d,"m",Ct).call(this,e,t-1,i,o))},Mt=function r(e,t,s,n){for(;t>0;){if(l(this,p,"f")>=n.length)return l(this,d,"m",r).bind(this,e,t,s);let i=l(
    this,d,"m",ts).call(this,s,n);if(typeof i=="function")return l(this,d,"m",wi).bind(this,e,t,i,s);if(l(this,p,"f")>=n.length)return l(this,d,"m",rt).bind(this,e,
    t,i,l(this,d,"m",W).bind(this,s),s);let o=l(this,d,"m",W).call(this,s,n);if(typeof o=="function")return l(this,d,"m",rt).bind(this,e,t,i,o,s);i==="__proto__"||i===
    "constructor"?Object.defineProperty(e,i,{value:o,configurable:!0,enumerable:!0,writable:!0}):e[i]=o,--t}return e},wi=function r(e,t,s,n,i){let o=s(i);if(typeof o==
    "function")return l(this,d,"m",r).bind(this,e,t,o,n);if(l(this,p,"f")>=i.length)return l(this,d,"m",rt).bind(this,e,t,o,l(this,d,"m",W).bind(this,n),n);let a=l(
    this,d,"m",W).call(this,n,i);return typeof a=="function"?l(this,d,"m",rt).bind(this,e,t,o,a,n):(o==="__proto__"||o==="constructor"?Object.defineProperty(e,o,{value:a,
    configurable:!0,enumerable:!0,writable:!0}):e[o]=a,l(this,d,"m",Mt).call(this,e,t-1,n,i))},rt=function r(e,t,s,n,i,o){let a=n(o);return typeof a=="function"?l(this,
    d,"m",r).bind(this,e,t,s,a,i):(s==="__proto__"||s==="constructor"?Object.defineProperty(e,s,{value:a,configurable:!0,enumerable:!0,writable:!0}):e[s]=a,l(this,d,
    "m",Mt).call(this,e,t-1,i,o))};ns={value:[.1,.01,.001,1e-4,1e-5,1e-6,1e-7,1e-8,1e-9,1e-10,1e-11,1e-12,1e-13,1e-14,1e-15,1e-16,1e-17]}});var Ai=S(ls=>{"use strict";Object.defineProperty(ls,"__esModule",{value:!0});var Ti=Z(),bc=G(),vi=ei(),I=xi(),Ri=(0,bc.Debug)("dataHandler"),as=class{constructor(e,t){
    this.redis=e;let s=Pc(t),n=new I.Decoder({getTypeMapping:()=>s,onReply:i=>{this.dispatch(()=>this.returnReply(i))},onErrorReply:i=>{this.dispatch(()=>this.returnError(
    i))},onPush:i=>{this.dispatch(()=>this.returnPush(i))}});e.stream.prependListener("data",i=>{try{n.write(i)}catch(o){this.returnFatalError(o)}}),e.stream.resume()}dispatch(e){
    try{e()}catch(t){process.nextTick(()=>{throw t})}}returnFatalError(e){e.message+=". Please report this.",this.redis.recoverFromFatalError(e,e,{offlineQueue:!1})}returnError(e){
    let t=this.shiftCommand(e);if(!t)return;e.command={name:t.command.name,args:t.command.args},t.command.name==="ssubscribe"&&e.message.startsWith("MOVED ")&&this.
    redis.emit("moved"),this.redis.handleReconnection(e,t)}returnReply(e){if(this.handleMonitorReply(e)||this.redis.condition.protocol!==3&&this.handleSubscriberReply(
    e))return;let t=this.shiftCommand(e);t&&(Ti.default.checkFlag("ENTER_SUBSCRIBER_MODE",t.command.name)?(this.redis.condition.subscriber=new vi.default,this.redis.
    condition.subscriber.add(t.command.name,e[1].toString()),is(t.command,e[2])||this.redis.commandQueue.unshift(t)):Ti.default.checkFlag("EXIT_SUBSCRIBER_MODE",t.command.
    name)?os(t.command,e[2])||this.redis.commandQueue.unshift(t):t.command.resolve(e))}returnPush(e){if(!Array.isArray(e)||e.length===0)return;let t=e[0].toString();
    switch(Ri('receive push "%s"',t),t){case"message":case"pmessage":case"smessage":this.handleSubscriberReply(e);break;case"ssubscribe":case"subscribe":case"psubsc\
    ribe":{this.redis.condition.subscriber||(this.redis.condition.subscriber=new vi.default);let s=e[1].toString();this.redis.condition.subscriber.add(t,s);let n=this.
    shiftCommand(e);if(!n)return;is(n.command,e[2])||this.redis.commandQueue.unshift(n);break}case"sunsubscribe":case"unsubscribe":case"punsubscribe":{if(this.redis.
    condition.subscriber){let i=e[1]?e[1].toString():null;i&&this.redis.condition.subscriber.del(t,i)}let s=e[2];if(Number(s)===0&&(this.redis.condition.subscriber=
    !1),this.handleUnsolicitedUnsubscribe(t))return;let n=this.shiftCommand(e);if(!n)return;os(n.command,s)||this.redis.commandQueue.unshift(n);break}}}handleUnsolicitedUnsubscribe(e){
    let t=this.redis.commandQueue.peekFront();return t&&t.command.name.toLowerCase()===e?!1:(e==="sunsubscribe"&&this.redis.emit("moved"),!0)}handleSubscriberReply(e){
    if(!this.redis.condition.subscriber)return!1;let t=Array.isArray(e)?e[0].toString():null;switch(Ri('receive reply "%s" in subscriber mode',t),t){case"message":this.
    redis.listeners("message").length>0&&this.redis.emit("message",e[1].toString(),e[2]?e[2].toString():""),this.redis.emit("messageBuffer",e[1],e[2]);break;case"pm\
    essage":{let s=e[1].toString();this.redis.listeners("pmessage").length>0&&this.redis.emit("pmessage",s,e[2].toString(),e[3].toString()),this.redis.emit("pmessag\
    eBuffer",s,e[2],e[3]);break}case"smessage":{this.redis.listeners("smessage").length>0&&this.redis.emit("smessage",e[1].toString(),e[2]?e[2].toString():""),this.
    redis.emit("smessageBuffer",e[1],e[2]);break}case"ssubscribe":case"subscribe":case"psubscribe":{let s=e[1].toString();this.redis.condition.subscriber.add(t,s);let n=this.
    shiftCommand(e);if(!n)return;is(n.command,e[2])||this.redis.commandQueue.unshift(n);break}case"sunsubscribe":case"unsubscribe":case"punsubscribe":{let s=e[1]?e[1].
    toString():null;s&&this.redis.condition.subscriber.del(t,s);let n=e[2];if(Number(n)===0&&(this.redis.condition.subscriber=!1),this.handleUnsolicitedUnsubscribe(
    t))break;let i=this.shiftCommand(e);if(!i)return;os(i.command,n)||this.redis.commandQueue.unshift(i);break}default:{let s=this.shiftCommand(e);if(!s)return;s.command.
    resolve(e)}}return!0}handleMonitorReply(e){if(this.redis.status!=="monitoring")return!1;let t=e.toString();if(t==="OK")return!1;let s=t.indexOf(" "),n=t.slice(0,
    s),i=t.indexOf('"'),o=t.slice(i+1,-1).split('" "').map(c=>c.replace(/\\"/g,'"')),a=t.slice(s+2,i-2).split(" ");return this.redis.emit("monitor",n,o,a[1],a[0]),!0}shiftCommand(e){
    let t=this.redis.commandQueue.shift();if(!t){let s="Command queue state error. If you can reproduce this, please report it.",n=new Error(s+(e instanceof Error?`\
     Last error: ${e.message}`:` Last reply: ${e.toString()}`));return this.redis.emit("error",n),null}return t}};ls.default=as;var wc={[I.RESP_TYPES.SIMPLE_STRING]:Buffer,
    [I.RESP_TYPES.BLOB_STRING]:Buffer,[I.RESP_TYPES.VERBATIM_STRING]:Buffer,[I.RESP_TYPES.BIG_NUMBER]:String,[I.RESP_TYPES.DOUBLE]:Buffer,[I.RESP_TYPES.BOOLEAN]:Number,
    [I.RESP_TYPES.MAP]:Array,[I.RESP_TYPES.SET]:Array},Ec={[I.RESP_TYPES.SIMPLE_STRING]:Buffer,[I.RESP_TYPES.BLOB_STRING]:Buffer,[I.RESP_TYPES.VERBATIM_STRING]:Buffer,
    [I.RESP_TYPES.BIG_NUMBER]:String,[I.RESP_TYPES.SET]:Array};function Pc(r){let e=r.replyMapping==="resp3"?Ec:wc;return r.stringNumbers?{...e,[I.RESP_TYPES.NUMBER]:String,
    [I.RESP_TYPES.DOUBLE]:String}:e}var de=new WeakMap;function is(r,e){let t=de.has(r)?de.get(r):r.args.length;return t-=1,t<=0?(r.resolve(e),de.delete(r),!0):(de.
    set(r,t),!1)}function os(r,e){let t=de.has(r)?de.get(r):r.args.length;return t===0?Number(e)===0?(de.delete(r),r.resolve(e),!0):!1:(t-=1,t<=0?(r.resolve(e),!0):
    (de.set(r,t),!1))}});var st=S(x=>{"use strict";Object.defineProperty(x,"__esModule",{value:!0});x.interceptHimportControlCommand=x.isHimportControlCommand=x.isInternalHimportCommand=
    x.unbindHimportCoordinator=x.setHimportRole=x.interceptHimportPipeline=x.interceptHimportCommand=x.getHimportBinding=x.bindHimportCoordinator=x.cloneHimportFieldsets=
    x.hasHimportCoordinator=void 0;var Ci=Z(),xc=G();x.hasHimportCoordinator=Symbol("hasHimportCoordinator");var Ee=new WeakMap,Mi=new WeakSet,Tc=(0,xc.Debug)("himp\
    ort");function Oi(r){return r instanceof Buffer?Buffer.from(r):r}function cs(r){return Buffer.from(r).toString("base64")}function Di(r){return r===void 0?"":Buffer.
    isBuffer(r)?r.toString("utf8").toUpperCase():String(r).toUpperCase()}function vc(r){if(r===void 0)return;if(!Array.isArray(r))throw new TypeError("himportFields\
    ets must be an array");let e=new Set,t=r.map(s=>{if(!s||typeof s!="object")throw new TypeError("Each HIMPORT fieldset must be an object");if(typeof s.name!="str\
    ing"&&!Buffer.isBuffer(s.name))throw new TypeError("Each HIMPORT fieldset name must be a string or Buffer");if(!Array.isArray(s.fields))throw new TypeError("Eac\
    h HIMPORT fieldset fields value must be an array");let n=Oi(s.name),i=cs(n);if(e.has(i))throw new TypeError("Duplicate HIMPORT fieldset name");e.add(i);let o=s.
    fields.map(a=>{if(typeof a!="string"&&!Buffer.isBuffer(a))throw new TypeError("Each HIMPORT field must be a string or Buffer");return Oi(a)});return Object.freeze(
    {name:n,fields:Object.freeze(o)})});return Object.freeze(t)}x.cloneHimportFieldsets=vc;var ds=class{constructor(e){this.definitionsByName=new Map,this.sessions=
    new WeakMap,this.managedSets=new WeakMap,this.definitions=e.map(t=>{let s={canonicalName:cs(t.name),name:t.name,fields:t.fields};return this.definitionsByName.set(
    s.canonicalName,s),s})}get size(){return this.definitions.length}beginSession(e){this.sessions.set(e,{fieldsets:new Map})}detach(e){this.sessions.delete(e)}invalidate(e){
    let t=this.sessions.get(e);t&&t.fieldsets.clear()}getDefinitions(){return this.definitions}classify(e){let t=this.managedSets.get(e);if(t)return t;if(e.name.toLowerCase()!==
    "himport"||Di(e.args[0])!=="SET")return;let s=e.args[2];if(typeof s!="string"&&!Buffer.isBuffer(s))return;let n=this.definitionsByName.get(cs(s));if(!n)return;let i={
    definition:n,recoveryAttempts:0,recoveryInstalled:!1};return this.managedSets.set(e,i),i}prepareCommand(e,t){let s=this.classify(t);if(s)return this.ensurePrepared(
    e,s.definition)}hasManagedSet(e){return e.some(t=>this.classify(t)!==void 0)}prepareCommands(e,t){let s=new Set;for(let n of t){let i=this.prepareCommand(e,n);i&&
    s.add(i)}if(s.size!==0)return Promise.all(s).then(()=>{})}interceptCommand(e,t,s,n){if(t.isSettled)return!0;if(t.name.toLowerCase()==="reset"&&this.invalidate(e),
    !this.classify(t))return!1;this.installRecovery(e,t,n);let o=this.consumeAllowedSend(e,t);if(!s||o)return!1;let a=this.prepareCommand(e,t);return a?(a.then(()=>{
    if(!t.isSettled)try{this.allowNextSend(e,t),n()}catch(c){t.reject(c)}},c=>{t.isSettled||t.reject(c)}),!0):!1}allowNextSend(e,t){let s=this.classify(t);s&&(s.sendWithoutPreparationOn=
    e)}consumeAllowedSend(e,t){let s=this.managedSets.get(t);return s?.sendWithoutPreparationOn!==e?!1:(s.sendWithoutPreparationOn=void 0,!0)}installRecovery(e,t,s){
    let n=this.classify(t);if(!n||(n.lastConnection=e,n.resumeSend=s,n.recoveryInstalled))return;n.recoveryInstalled=!0;let i=t.reject;t.reject=o=>{if(t.isSettled)return;
    let a=n.lastConnection,c=n.resumeSend;if(n.recoveryAttempts>0||!a||!c||!Lc(o)){i.call(t,o);return}n.recoveryAttempts+=1,this.markUnprepared(a,n.definition);let u=this.
    ensurePrepared(a,n.definition);Promise.resolve(u).then(()=>{if(!t.isSettled)try{this.allowNextSend(a,t),c()}catch(f){i.call(t,f)}},f=>{t.isSettled||i.call(t,f)})}}ensurePrepared(e,t){
    let s=this.getSession(e),n=s.fieldsets.get(t.canonicalName);if(n?.status==="prepared")return;if(n?.status==="preparing")return n.promise;let i=new Ci.default("h\
    import",["PREPARE",t.name,...t.fields]);Mi.add(i);let o=Promise.resolve(e.sendCommand(i)).then(()=>{if(this.sessions.get(e)!==s)return this.ensurePrepared(e,t)??
    Promise.resolve();let a=s.fieldsets.get(t.canonicalName);a?.status==="preparing"&&a.promise===o&&s.fieldsets.set(t.canonicalName,{status:"prepared"})},a=>{if(this.
    sessions.get(e)!==s)return this.ensurePrepared(e,t)??Promise.resolve();let c=s.fieldsets.get(t.canonicalName);throw c?.status==="preparing"&&c.promise===o&&s.fieldsets.
    delete(t.canonicalName),a});return s.fieldsets.set(t.canonicalName,{status:"preparing",promise:o}),o}getSession(e){let t=this.sessions.get(e);return t||(t={fieldsets:new Map},
    this.sessions.set(e,t)),t}markUnprepared(e,t){let s=this.getSession(e).fieldsets;s.get(t.canonicalName)?.status==="prepared"&&s.delete(t.canonicalName)}};x.default=
    ds;function Rc(r,e,t){Ee.set(r,{coordinator:e,role:t}),r[x.hasHimportCoordinator]=!0}x.bindHimportCoordinator=Rc;function Ac(r){return Ee.get(r)}x.getHimportBinding=
    Ac;function Oc(r,e,t,s){let n=Ee.get(r);return!n||n.role==="replica"||Ii(e)?!1:n.coordinator.interceptCommand(r,e,t,s)}x.interceptHimportCommand=Oc;function Cc({
    owner:r,commands:e,slot:t,preferredNodeKey:s,setDestination:n,resume:i,reject:o}){let a=Ee.get(r);if(!a||!a.coordinator.hasManagedSet(e))return!1;let c=r;if(a.role===
    "cluster"){let f=s??r.slots?.[t]?.[0],h=r.connectionPool,y=f&&h?.getInstanceByKey(f)||h?.getSampleInstance("master");if(!y)return o(new Error("No master node is\
     available for the pipeline")),!0;c=y,n(c)}let u=a.coordinator.prepareCommands(c,e);return u?(u.then(()=>{try{i()}catch(f){o(f)}},f=>{o(f)}),!0):!1}x.interceptHimportPipeline=
    Cc;function Mc(r,e){let t=Ee.get(r);t&&(t.role=e)}x.setHimportRole=Mc;function Dc(r){let e=Ee.get(r);e&&(e.coordinator.detach(r),Ee.delete(r)),r[x.hasHimportCoordinator]=
    !1}x.unbindHimportCoordinator=Dc;function Ii(r){return Mi.has(r)}x.isInternalHimportCommand=Ii;function Li(r){return r.name.toLowerCase()!=="himport"?!1:["PREPA\
    RE","DISCARD","DISCARDALL"].includes(Di(r.args[0]))}x.isHimportControlCommand=Li;function Ic(r,e){if(!Li(e)||r.length===0)return!1;let t=r.map(s=>{let n=new Ci.
    default(e.name,e.args);return s.sendCommand(n),n.promise});return Promise.allSettled(t).then(s=>{let n,i=!1;for(let o of s){if(o.status==="rejected"){e.reject(o.
    reason);return}i?String(o.value)!==String(n)&&Tc("divergent HIMPORT reply across masters (%s != %s)",o.value,n):(n=o.value,i=!0)}e.resolve(n)}),!0}x.interceptHimportControlCommand=
    Ic;function Lc(r){return r.message.toLowerCase().includes("no such fieldset")}});var Fi=S(V=>{"use strict";Object.defineProperty(V,"__esModule",{value:!0});V.readyHandler=V.errorHandler=V.closeHandler=V.connectHandler=void 0;var Nc=Qe(),Bc=Z(),
    $c=Jn(),Pe=G(),jc=Zn(),qc=Ai(),ji=st(),M=(0,Pe.Debug)("connection");function Ni(r){let e=[];if(r.condition.protocol===3){let s=[r.condition.protocol];r.condition.
    auth&&(s.push("AUTH"),Array.isArray(r.condition.auth)?s.push(r.condition.auth[0],r.condition.auth[1]):s.push("default",r.condition.auth)),e.push({kind:"hello",send:()=>r.
    hello(s),errorHandler:$i})}else r.condition.auth&&e.push({kind:"auth",send:()=>r.auth(r.condition.auth),errorHandler:$i});r.condition.select&&e.push({kind:"sele\
    ct",send:()=>r.select(r.condition.select),errorHandler:s=>r.silentEmit("error",s)}),r.options.connectionName&&(M("set the connection name [%s]",r.options.connectionName),
    e.push({kind:"client",send:()=>r.client("setname",r.options.connectionName),errorHandler:Pe.noop})),r.options.readOnly&&(M("set the connection to readonly mode"),
    e.push({kind:"readonly",send:()=>r.readonly(),errorHandler:Pe.noop})),r.options.disableClientInfo||(M("set the client info"),e.push({kind:"client",send:()=>r.client(
    "SETINFO","LIB-VER",jc.PACKAGE_VERSION),errorHandler:Pe.noop}),e.push({kind:"client",send:()=>r.client("SETINFO","LIB-NAME",r.options?.clientInfoTag?`ioredis(${r.
    options.clientInfoTag})`:"ioredis"),errorHandler:Pe.noop}));let t=(0,ji.getHimportBinding)(r);if(t&&t.role!=="replica")for(let s of t.coordinator.getDefinitions())
    e.push({kind:"himport",send:()=>t.coordinator.ensurePrepared(r,s)??Promise.resolve(),errorHandler:n=>r.silentEmit("error",n)});return e}async function Bi(r,e){if(e!==
    3){await Promise.all(r.map(({send:i,errorHandler:o})=>o?i().catch(o):i()));return}let t=await Promise.allSettled(r.map(({send:i})=>i())),s=r.findIndex(({kind:i})=>i===
    "hello"),n=s===-1?void 0:t[s];if(n?.status==="rejected"&&qi(n.reason))throw n.reason;for(let i=0;i<t.length;i++){let o=t[i];if(o.status==="rejected"){let{errorHandler:a}=r[i];
    if(a){a(o.reason);continue}throw o.reason}}}function Fc(r){return async function(){try{r.resetCommandQueue(),r.condition.handshake=!0,r.setStatus("connect"),new qc.
    default(r,{stringNumbers:r.options.stringNumbers,replyMapping:r.condition.replyMapping});let{connectionEpoch:e}=r;(0,ji.getHimportBinding)(r)?.coordinator.beginSession(
    r);let s=()=>e===r.connectionEpoch&&r.status==="connect",n=()=>s()?(r.condition.handshake=!1,!0):!1;try{await Bi(Ni(r),r.condition.protocol)}catch(i){if(!s())return;
    if(!qi(i))return r.recoverFromFatalError(i,i);r.options.replyMapping==="resp3"&&console.warn('[WARN] replyMapping "resp3" was requested, but the server does not\
     support RESP3. Replies will use RESP2-compatible shapes until connected to a server that supports RESP3.'),M("server rejected RESP3, downgrading connection to \
    RESP2"),r.condition.protocol=2,r.condition.replyMapping="legacy";try{await Bi(Ni(r),r.condition.protocol)}catch(o){return s()?r.recoverFromFatalError(o,o):void 0}}
    if(!s())return;if(!r.options.enableReadyCheck)return n()?V.readyHandler(r)():void 0;r._readyCheck(function(i,o){if(s())if(i)r.recoverFromFatalError(i,i);else if(r.
    connector.check(o)){if(!n())return;V.readyHandler(r)()}else r.disconnect(!0)})}catch(e){r.recoverFromFatalError(e,e)}}}V.connectHandler=Fc;function $i(r){let e=r.
    message||"";if(e.indexOf("no password is set")!==-1){console.warn("[WARN] Redis server does not require a password, but a password was supplied.");return}if(e.indexOf(
    "without any password configured for the default user")!==-1){console.warn("[WARN] This Redis server's `default` user does not require a password, but a passwor\
    d was supplied");return}if(e.indexOf("wrong number of arguments for 'auth' command")!==-1){console.warn(`[ERROR] The server returned "wrong number of arguments \
    for 'auth' command". You are probably passing both username and password to Redis version 5 or below. You should only pass the 'password' option for Redis versi\
    on 5 and under.`);return}throw r}function qi(r){let e=(r.message||"").toUpperCase();return e.includes("NOPROTO")||e.includes("UNKNOWN COMMAND")&&e.includes("HEL\
    LO")}function us(r){let e=new Nc.AbortError("Command aborted due to connection close");return e.command={name:r.name,args:r.args},e}function Uc(r){let e=0;for(let t=0;t<
    r.length;){let s=r.peekAt(t)?.command,n=s.pipelineIndex;if((n===void 0||n===0)&&(e=0),n!==void 0&&n!==e++){r.remove(t,1),s.reject(us(s));continue}t++}}function Hc(r){
    for(let e=0;e<r.length;){let t=r.peekAt(e)?.command;if(t.name==="multi")break;if(t.name==="exec"){r.remove(e,1),t.reject(us(t));break}t.inTransaction?(r.remove(
    e,1),t.reject(us(t))):e++}}function Gc(r){return function(){let t=r.status;if(r.setStatus("close"),r.socketTimeoutTimer!==void 0&&(clearTimeout(r.socketTimeoutTimer),
    r.socketTimeoutTimer=void 0),r.commandQueue.length&&Uc(r.commandQueue),r.offlineQueue.length&&Hc(r.offlineQueue),t==="ready"&&(r.prevCondition||(r.prevCondition=
    r.condition),r.commandQueue.length&&(r.prevCommandQueue=r.commandQueue)),r.manuallyClosing)return r.manuallyClosing=!1,M("skip reconnecting since the connection\
     is manually closed."),e();if(typeof r.options.retryStrategy!="function")return M("skip reconnecting because `retryStrategy` is not a function"),e();let s=r.options.
    retryStrategy(++r.retryAttempts);if(typeof s!="number")return M("skip reconnecting because `retryStrategy` doesn't return a number"),e();M("reconnect in %sms",s),
    r.setStatus("reconnecting",s),r.reconnectTimeout=setTimeout(function(){r.reconnectTimeout=null,r.connect().catch(Pe.noop)},s);let{maxRetriesPerRequest:n}=r.options;
    typeof n=="number"&&(n<0?M("maxRetriesPerRequest is negative, ignoring..."):r.retryAttempts%(n+1)===0&&(M("reach maxRetriesPerRequest limitation, flushing comma\
    nd queue..."),r.flushQueue(new $c.MaxRetriesPerRequestError(n))))};function e(){r.setStatus("end"),r.flushQueue(new Error(Pe.CONNECTION_CLOSED_ERROR_MSG))}}V.closeHandler=
    Gc;function Vc(r){return function(e){M("error: %s",e),r.silentEmit("error",e)}}V.errorHandler=Vc;function Yc(r){return function(){if(r.setStatus("ready"),r.retryAttempts=
    0,r.options.monitor){r.call("monitor").then(()=>r.setStatus("monitoring"),s=>r.emit("error",s));let{sendCommand:t}=r;r.sendCommand=function(s){return Bc.default.
    checkFlag("VALID_IN_MONITOR_MODE",s.name)?t.call(r,s):(s.reject(new Error("Connection is in monitoring mode, can't process commands.")),s.promise)},r.once("clos\
    e",function(){delete r.sendCommand});return}let e=r.prevCondition?r.prevCondition.select:r.condition.select;if(r.prevCondition){let t=r.prevCondition;if(r.prevCondition=
    null,t.subscriber&&r.options.autoResubscribe){r.condition.select!==e&&(M("connect to db [%d]",e),r.select(e));let s=t.subscriber.channels("subscribe");s.length&&
    (M("subscribe %d channels",s.length),r.subscribe(s));let n=t.subscriber.channels("psubscribe");n.length&&(M("psubscribe %d channels",n.length),r.psubscribe(n));
    let i=t.subscriber.channels("ssubscribe");if(i.length){M("ssubscribe %s",i.length);for(let o of i)r.ssubscribe(o)}}}if(r.prevCommandQueue)if(r.options.autoResendUnfulfilledCommands)
    for(M("resend %d unfulfilled commands",r.prevCommandQueue.length);r.prevCommandQueue.length>0;){let t=r.prevCommandQueue.shift();t.select!==r.condition.select&&
    t.command.name!=="select"&&r.select(t.select),r.sendCommand(t.command,t.stream)}else r.prevCommandQueue=null;if(r.offlineQueue.length){M("send %d commands in of\
    fline queue",r.offlineQueue.length);let t=r.offlineQueue;for(r.resetOfflineQueue();t.length>0;){let s=t.shift();s.select!==r.condition.select&&s.command.name!==
    "select"&&r.select(s.select),r.sendCommand(s.command,s.stream)}}r.condition.select!==e&&(M("connect to db [%d]",e),r.select(e))}}V.readyHandler=Yc});var Ui=S(Nt=>{"use strict";Object.defineProperty(Nt,"__esModule",{value:!0});Nt.DEFAULT_REDIS_OPTIONS=void 0;Nt.DEFAULT_REDIS_OPTIONS={port:6379,host:"localhost",
    family:0,connectTimeout:1e4,disconnectTimeout:2e3,retryStrategy:function(r){let e=Math.floor(Math.random()*200);return Math.min(Math.pow(2,r-1)*50,5e3)+e},keepAlive:3e4,
    noDelay:!0,connectionName:null,disableClientInfo:!1,clientInfoTag:void 0,sentinels:null,name:null,role:"master",sentinelRetryStrategy:function(r){return Math.min(
    r*10,1e3)},sentinelReconnectStrategy:function(){return 6e4},natMap:null,enableTLSForSentinelMode:!1,updateSentinels:!0,failoverDetector:!1,username:null,password:null,
    db:0,enableOfflineQueue:!0,enableReadyCheck:!0,autoResubscribe:!0,autoResendUnfulfilledCommands:!0,lazyConnect:!1,keyPrefix:"",reconnectOnError:null,readOnly:!1,
    stringNumbers:!1,protocol:3,replyMapping:"legacy",maxRetriesPerRequest:20,maxLoadingRetryTime:1e4,enableAutoPipelining:!1,autoPipeliningIgnoredCommands:[],sentinelMaxConnections:10,
    blockingTimeoutGrace:100}});var hs=S(ps=>{"use strict";Object.defineProperty(ps,"__esModule",{value:!0});var zc=require("stream"),fs=class extends zc.Readable{constructor(e){super(e),this.
    opt=e,this._redisCursor="0",this._redisDrained=!1}_read(){if(this._redisDrained){this.push(null);return}let e=[this._redisCursor];this.opt.key&&e.unshift(this.opt.
    key),this.opt.match&&e.push("MATCH",this.opt.match),this.opt.type&&e.push("TYPE",this.opt.type),this.opt.count&&e.push("COUNT",String(this.opt.count)),this.opt.
    noValues&&e.push("NOVALUES"),this.opt.redis[this.opt.command](e,(t,s)=>{if(t){this.emit("error",t);return}this._redisCursor=s[0]instanceof Buffer?s[0].toString():
    s[0],this._redisCursor==="0"&&(this._redisDrained=!0),this.push(s[1])})}close(){this._redisDrained=!0}};ps.default=fs});var Wi=S(C=>{"use strict";Object.defineProperty(C,"__esModule",{value:!0});C.executeWithAutoPipelining=C.getFirstValueInFlattenedArray=C.shouldUseAutoPipelining=
    C.notAllowedAutoPipelineCommands=C.kCallbacks=C.kExec=void 0;var Gi=mt(),Wc=pt(),Hi=be(),Bt=Te();C.kExec=Symbol("exec");C.kCallbacks=Symbol("callbacks");C.notAllowedAutoPipelineCommands=
    ["auth","info","script","quit","cluster","pipeline","multi","subscribe","psubscribe","unsubscribe","unpsubscribe","select","client","hello","readonly","himport"];
    function Vi(r,e){if(r._runningAutoPipelines.has(e)||!r._autoPipelines.has(e))return;r._runningAutoPipelines.add(e);let t=r._autoPipelines.get(e);r._autoPipelines.
    delete(e);let s=t[C.kCallbacks];t[C.kCallbacks]=null,t.exec(function(n,i){if(r._runningAutoPipelines.delete(e),n)for(let o=0;o<s.length;o++)process.nextTick(s[o],
    n);else for(let o=0;o<s.length;o++)process.nextTick(s[o],...i[o]);r._autoPipelines.has(e)&&Vi(r,e)})}function Kc(r,e,t){return e&&r.options.enableAutoPipelining&&
    !r.isPipeline&&!C.notAllowedAutoPipelineCommands.includes(t)&&!r.options.autoPipeliningIgnoredCommands.includes(t)}C.shouldUseAutoPipelining=Kc;function Yi(r){for(let e=0;e<
    r.length;e++){let t=r[e];if(typeof t=="string")return t;if(Array.isArray(t)||(0,Gi.isArguments)(t)){if(t.length===0)continue;return t[0]}let s=[t].flat();if(s.length>
    0)return s[0]}}C.getFirstValueInFlattenedArray=Yi;function Qc(r,e){if((0,Bt.exists)(r,{caseInsensitive:!0})){let t=e.flat(),s=(0,Bt.getKeyIndexes)(r,t,{nameCaseInsensitive:!0});
    if(s.length)return t[s[0]]}return Yi(e)}function zi(r,e,t,s,n){if(r.isCluster&&!r.slots.length)return r.status==="wait"&&r.connect().catch(Gi.noop),(0,Hi.default)(
    new Promise(function(u,f){r.delayUntilReady(h=>{if(h){f(h);return}zi(r,e,t,s,null).then(u,f)})}),n);let i=r.options.keyPrefix||"",o=r.isCluster?r.slots[Wc(`${i}${Qc(
    t,s)}`)].join(","):"main";if(r.isCluster&&r.options.scaleReads!=="master"){let u=(0,Bt.exists)(t)&&(0,Bt.hasFlag)(t,"readonly");o+=u?":read":":write"}if(!r._autoPipelines.
    has(o)){let u=r.pipeline();u[C.kExec]=!1,u[C.kCallbacks]=[],r._autoPipelines.set(o,u)}let a=r._autoPipelines.get(o);a[C.kExec]||(a[C.kExec]=!0,setImmediate(Vi,r,
    o));let c=new Promise(function(u,f){a[C.kCallbacks].push(function(h,y){if(h){f(h);return}u(y)}),e==="call"&&s.unshift(t),a[e](...s)});return(0,Hi.default)(c,n)}
    C.executeWithAutoPipelining=zi});var Ki=S(ms=>{"use strict";Object.defineProperty(ms,"__esModule",{value:!0});var Xc=require("crypto"),Jc=Z(),Zc=be(),ys=class{constructor(e,t=null,s="",n=!1){this.
    lua=e,this.numberOfKeys=t,this.keyPrefix=s,this.readOnly=n,this.sha=(0,Xc.createHash)("sha1").update(e).digest("hex");let i=this.sha,o=new WeakSet;this.Command=
    class extends Jc.default{toWritable(c){let u=this.reject;return this.reject=f=>{f.message.indexOf("NOSCRIPT")!==-1&&o.delete(c),u.call(this,f)},o.has(c)?this.name===
    "eval"&&(this.name="evalsha",this.args[0]=i):(o.add(c),this.name="eval",this.args[0]=e),super.toWritable(c)}}}execute(e,t,s,n){typeof this.numberOfKeys=="number"&&
    t.unshift(this.numberOfKeys),this.keyPrefix&&(s.keyPrefix=this.keyPrefix),this.readOnly&&(s.readOnly=!0);let i=new this.Command("evalsha",[this.sha,...t],s);return i.
    promise=i.promise.catch(o=>{if(o.message.indexOf("NOSCRIPT")===-1)throw o;let a=new this.Command("evalsha",[this.sha,...t],s);return(e.isPipeline?e.redis:e).sendCommand(
    a)}),(0,Zc.default)(i.promise,n),e.sendCommand(i)}};ms.default=ys});var ks=S(Ss=>{"use strict";Object.defineProperty(Ss,"__esModule",{value:!0});var ed=Te(),$t=Wi(),td=Z(),rd=Ki(),te=class{constructor(){this.options={},this.scriptsSet=
    {},this.addedBuiltinSet=new Set}getBuiltinCommands(){return gs.slice(0)}createBuiltinCommand(e){return{string:ue(null,e,"utf8"),buffer:ue(null,e,null)}}addBuiltinCommand(e){
    this.addedBuiltinSet.add(e),this[e]=ue(e,e,"utf8"),this[e+"Buffer"]=ue(e+"Buffer",e,null)}defineCommand(e,t){let s=new rd.default(t.lua,t.numberOfKeys,this.options.
    keyPrefix,t.readOnly);this.scriptsSet[e]=s,this[e]=Qi(e,e,s,"utf8"),this[e+"Buffer"]=Qi(e+"Buffer",e,s,null)}sendCommand(e,t,s){throw new Error('"sendCommand" i\
    s not implemented')}},gs=ed.list.filter(r=>r!=="monitor");gs.push("sentinel");gs.forEach(function(r){te.prototype[r]=ue(r,r,"utf8"),te.prototype[r+"Buffer"]=ue(
    r+"Buffer",r,null)});te.prototype.call=ue("call","utf8");te.prototype.callBuffer=ue("callBuffer",null);te.prototype.send_command=te.prototype.call;function ue(r,e,t){
    return typeof t>"u"&&(t=e,e=null),function(...s){let n=e||s.shift(),i=s[s.length-1];typeof i=="function"?s.pop():i=void 0;let o={errorStack:this.options.showFriendlyErrorStack?
    new Error:void 0,keyPrefix:this.options.keyPrefix,replyEncoding:t};return(0,$t.shouldUseAutoPipelining)(this,r,n)?(0,$t.executeWithAutoPipelining)(this,r,n,s,i):
    this.sendCommand(new td.default(n,s,o,i))}}function Qi(r,e,t,s){return function(...n){let i=typeof n[n.length-1]=="function"?n.pop():void 0,o={replyEncoding:s};
    return this.options.showFriendlyErrorStack&&(o.errorStack=new Error),(0,$t.shouldUseAutoPipelining)(this,r,e)?(0,$t.executeWithAutoPipelining)(this,r,e,n,i):t.execute(
    this,n,o,i)}}Ss.default=te});var ws=S(bs=>{"use strict";Object.defineProperty(bs,"__esModule",{value:!0});var _s=pt(),Xi=Te(),Ji=be(),sd=require("util"),nd=Z(),id=require("buffer"),od=G(),ad=ks(),
    ld=st();function cd(r,e){let t=_s(e[0]),s=r._groupsBySlot[t];for(let n=1;n<e.length;n++)if(r._groupsBySlot[_s(e[n])]!==s)return-1;return t}var fe=class extends ad.
    default{constructor(e){super(),this.redis=e,this.isPipeline=!0,this.replyPending=0,this._queue=[],this._result=[],this._transactions=0,this._shaToScript={},this.
    isCluster=this.redis.constructor.name==="Cluster"||this.redis.isCluster,this.options=e.options,Object.keys(e.scriptsSet).forEach(s=>{let n=e.scriptsSet[s];this.
    _shaToScript[n.sha]=n,this[s]=e[s],this[s+"Buffer"]=e[s+"Buffer"]}),e.addedBuiltinSet.forEach(s=>{this[s]=e[s],this[s+"Buffer"]=e[s+"Buffer"]}),this.promise=new Promise(
    (s,n)=>{this.resolve=s,this.reject=n});let t=this;Object.defineProperty(this,"length",{get:function(){return t._queue.length}})}fillResult(e,t){if(this._queue[t].
    name==="exec"&&Array.isArray(e[1])){let n=e[1].length;for(let i=0;i<n;i++){if(e[1][i]instanceof Error)continue;let o=this._queue[t-(n-i)];try{e[1][i]=o.transformReply(
    e[1][i])}catch(a){e[1][i]=a}}}if(this._result[t]=e,--this.replyPending)return;if(this.isCluster){let n=!0,i;for(let o=0;o<this._result.length;++o){let a=this._result[o][0],
    c=this._queue[o];if(a){if(c.name==="exec"&&a.message==="EXECABORT Transaction discarded because of previous errors.")continue;if(!i)i={name:a.name,message:a.message};else if(i.
    name!==a.name||i.message!==a.message){n=!1;break}}else if(!c.inTransaction&&!((0,Xi.exists)(c.name,{caseInsensitive:!0})&&(0,Xi.hasFlag)(c.name,"readonly",{nameCaseInsensitive:!0}))){
    n=!1;break}}if(i&&n){let o=this,a=i.message.split(" "),c=this._queue,u=!1;this._queue=[];for(let g=0;g<c.length;++g){if(a[0]==="ASK"&&!u&&c[g].name!=="asking"&&
    (!c[g-1]||c[g-1].name!=="asking")){let R=new nd.default("asking");R.ignore=!0,this.sendCommand(R)}c[g].initPromise(),this.sendCommand(c[g]),u=c[g].inTransaction}
    let f=!0;typeof this.leftRedirections>"u"&&(this.leftRedirections={});let h=function(){o.exec()},y=this.redis;if(y.handleError(i,this.leftRedirections,{moved:function(g,R){
    o.preferKey=R,y.slots[g]?y.slots[g][0]!==R&&(y.slots[g]=[R]):y.slots[g]=[R],y._groupsBySlot[g]=y._groupsIds[y.slots[g].join(";")],y.refreshSlotsCache(),o.exec()},
    ask:function(g,R){o.preferKey=R,o.exec()},tryagain:h,clusterDown:h,connectionClosed:h,maxRedirections:()=>{f=!1},defaults:()=>{f=!1}}),f)return}}let s=0;for(let n=0;n<
    this._queue.length-s;++n)this._queue[n+s].ignore&&(s+=1),this._result[n]=this._result[n+s];this.resolve(this._result.slice(0,this._result.length-s))}sendCommand(e){
    this._transactions>0&&(e.inTransaction=!0);let t=this._queue.length;return e.pipelineIndex=t,e.promise.then(s=>{this.fillResult([null,s],t)}).catch(s=>{this.fillResult(
    [s],t)}),this._queue.push(e),this}addBatch(e){let t,s,n;for(let i=0;i<e.length;++i)t=e[i],s=t[0],n=t.slice(1),this[s].apply(this,n);return this}};bs.default=fe;
    var dd=fe.prototype.multi;fe.prototype.multi=function(){return this._transactions+=1,dd.apply(this,arguments)};var Zi=fe.prototype.execBuffer;fe.prototype.execBuffer=
    (0,sd.deprecate)(function(){return this._transactions>0&&(this._transactions-=1),Zi.apply(this,arguments)},"Pipeline#execBuffer: Use Pipeline#exec instead");fe.
    prototype.exec=function(r){if(this.isCluster&&!this.redis.slots.length)return this.redis.status==="wait"&&this.redis.connect().catch(od.noop),r&&!this.nodeifiedPromise&&
    (this.nodeifiedPromise=!0,(0,Ji.default)(this.promise,r)),this.redis.delayUntilReady(o=>{if(o){this.reject(o);return}this.exec(r)}),this.promise;if(this._transactions>
    0)return this._transactions-=1,Zi.apply(this,arguments);this.nodeifiedPromise||(this.nodeifiedPromise=!0,(0,Ji.default)(this.promise,r)),this._queue.length||this.
    resolve([]);let e;if(this.isCluster){let o=[];for(let a=0;a<this._queue.length;a++){let c=this._queue[a].getKeys();if(c.length&&o.push(c[0]),c.length&&_s.generateMulti(
    c)<0)return this.reject(new Error("All the keys in a pipeline command should belong to the same slot")),this.promise}if(o.length){if(e=cd(this.redis,o),e<0)return this.
    reject(new Error("All keys in the pipeline should belong to the same slots allocation group")),this.promise}else e=Math.random()*16384|0}let t=this,s;return(0,ld.
    interceptHimportPipeline)({owner:t.redis,commands:t._queue,slot:e,preferredNodeKey:t.preferKey,setDestination(o){s={slot:e,redis:o}},resume:i,reject(o){t.reject(
    o)}})||i(),this.promise;function i(){let o=t.replyPending=t._queue.length;t.isCluster&&!s&&(s={slot:e,redis:t.redis.connectionPool.nodes.all[t.preferKey]});let a="",
    c,u={isPipeline:!0,destination:t.isCluster?s:{redis:t.redis},write(f){typeof f!="string"?(c||(c=[]),a&&(c.push(Buffer.from(a,"utf8")),a=""),c.push(f)):(a.length+
    f.length>=id.constants.MAX_STRING_LENGTH&&(c||(c=[]),a&&(c.push(Buffer.from(a,"utf8")),a="")),a+=f),--o||(c?(a&&c.push(Buffer.from(a,"utf8")),u.destination.redis.
    stream.write(Buffer.concat(c))):u.destination.redis.stream.write(a),o=t._queue.length,a="",c=void 0)}};for(let f=0;f<t._queue.length;++f)t.redis.sendCommand(t._queue[f],
    u,s);return t.promise}}});var xs=S(Q=>{"use strict";Object.defineProperty(Q,"__esModule",{value:!0});Q.traceConnect=Q.traceBatch=Q.traceCommand=Q.sanitizeArgs=void 0;var ud=[{regex:/^ECHO/i,
    args:0},{regex:/^(GETSET|LPUSH|MSET|PFA|PSETEX|PUBLISH|RPUSH|SADD|SET|SPUBLISH|XADD|ZADD)/i,args:1},{regex:/^(HSET|HMSET|LSET|LINSERT)/i,args:2},{regex:/^(ACL|BIT|B[LRZ]|CLIENT|CLUSTER|CONFIG|COMMAND|DECR|DEL|EVAL|EX|FUNCTION|GEO|GET|HINCR|HMGET|HSCAN|INCR|L[TRLM]|MEMORY|P[EFISTU]|RPOP|S[CDIMORSU]|XACK|X[CDGILPRT]|Z[CDILMPRS])/i,
    args:-1}];function fd(r,e){let t=0;for(let n of ud)if(n.regex.test(r)){t=n.args;break}if(t===-1)return e.map(n=>String(n));let s=[];for(let n=0;n<e.length;n++)n<
    t?s.push(String(e[n])):s.push("?");return s}Q.sanitizeArgs=fd;var nt=(()=>{try{return"getBuiltinModule"in process?process.getBuiltinModule("node:diagnostics_cha\
    nnel"):require("node:diagnostics_channel")}catch{return}})(),Es=nt&&typeof nt.tracingChannel=="function",eo=Es?nt.tracingChannel("ioredis:command"):void 0,to=Es?
    nt.tracingChannel("ioredis:batch"):void 0,ro=Es?nt.tracingChannel("ioredis:connect"):void 0;function Ps(r){return!!r&&r.hasSubscribers!==!1}var so=()=>{};function pd(r,e){
    if(!Ps(eo))return r();let t=eo.tracePromise(r,e());return t.catch(so),t}Q.traceCommand=pd;function hd(r,e){if(!Ps(to))return r();let t=to.tracePromise(r,e());return t.
    catch(so),t}Q.traceBatch=hd;function yd(r,e){return Ps(ro)?ro.tracePromise(r,e()):r()}Q.traceConnect=yd});var io=S(jt=>{"use strict";Object.defineProperty(jt,"__esModule",{value:!0});jt.addTransactionSupport=void 0;var Ts=G(),vs=be(),no=ws(),md=xs();function gd(r){r.
    pipeline=function(s){let n=new no.default(this);return Array.isArray(s)&&n.addBatch(s),n};let{multi:e}=r;r.multi=function(s,n){if(typeof n>"u"&&!Array.isArray(s)&&
    (n=s,s=null),n&&n.pipeline===!1)return e.call(this);let i=new no.default(this);i.multi(),Array.isArray(s)&&i.addBatch(s);let o=i.exec;i.exec=function(c){if(this.
    isCluster&&!this.redis.slots.length)return this.redis.status==="wait"&&this.redis.connect().catch(Ts.noop),(0,vs.default)(new Promise((y,g)=>{this.redis.delayUntilReady(
    R=>{if(R){g(R);return}this.exec(i).then(y,g)})}),c);if(this._transactions>0&&o.call(i),this.nodeifiedPromise)return o.call(i);let u=Math.max(i.length-2,0),f=()=>o.
    call(i).then(function(y){let g=y[y.length-1];if(typeof g>"u")throw new Error("Pipeline cannot be used to send any commands when the `exec()` has been called on \
    it.");if(g[0]){g[0].previousErrors=[];for(let R=0;R<y.length-1;++R)y[R][0]&&g[0].previousErrors.push(y[R][0]);throw g[0]}return(0,Ts.wrapMultiResult)(g[1])}),h="\
    _buildBatchContext"in this.redis?(0,md.traceBatch)(f,()=>this.redis._buildBatchContext(u)):f();return(0,vs.default)(h,c)};let{execBuffer:a}=i;return i.execBuffer=
    function(c){return this._transactions>0&&a.call(i),i.exec(c)},i};let{exec:t}=r;r.exec=function(s){return(0,vs.default)(t.call(this).then(function(n){return Array.
    isArray(n)&&(n=(0,Ts.wrapMultiResult)(n)),n}),s)}}jt.addTransactionSupport=gd});var oo=S(Rs=>{"use strict";Object.defineProperty(Rs,"__esModule",{value:!0});function Sd(r,e){Object.getOwnPropertyNames(e.prototype).forEach(t=>{Object.defineProperty(
    r.prototype,t,Object.getOwnPropertyDescriptor(e.prototype,t))})}Rs.default=Sd});var lo=S((Hf,ao)=>{"use strict";function O(r,t){var t=t||{};this._capacity=t.capacity,this._head=0,this._tail=0,Array.isArray(r)?this._fromArray(r):(this._capacityMask=
    3,this._list=new Array(4))}O.prototype.peekAt=function(e){var t=e;if(t===(t|0)){var s=this.size();if(!(t>=s||t<-s))return t<0&&(t+=s),t=this._head+t&this._capacityMask,
    this._list[t]}};O.prototype.get=function(e){return this.peekAt(e)};O.prototype.peek=function(){if(this._head!==this._tail)return this._list[this._head]};O.prototype.
    peekFront=function(){return this.peek()};O.prototype.peekBack=function(){return this.peekAt(-1)};Object.defineProperty(O.prototype,"length",{get:function(){return this.
    size()}});O.prototype.size=function(){return this._head===this._tail?0:this._head<this._tail?this._tail-this._head:this._capacityMask+1-(this._head-this._tail)};
    O.prototype.unshift=function(e){if(arguments.length===0)return this.size();var t=this._list.length;return this._head=this._head-1+t&this._capacityMask,this._list[this.
    _head]=e,this._tail===this._head&&this._growArray(),this._capacity&&this.size()>this._capacity&&this.pop(),this._head<this._tail?this._tail-this._head:this._capacityMask+
    1-(this._head-this._tail)};O.prototype.shift=function(){var e=this._head;if(e!==this._tail){var t=this._list[e];return this._list[e]=void 0,this._head=e+1&this.
    _capacityMask,e<2&&this._tail>1e4&&this._tail<=this._list.length>>>2&&this._shrinkArray(),t}};O.prototype.push=function(e){if(arguments.length===0)return this.size();
    var t=this._tail;return this._list[t]=e,this._tail=t+1&this._capacityMask,this._tail===this._head&&this._growArray(),this._capacity&&this.size()>this._capacity&&
    this.shift(),this._head<this._tail?this._tail-this._head:this._capacityMask+1-(this._head-this._tail)};O.prototype.pop=function(){var e=this._tail;if(e!==this._head){
    var t=this._list.length;this._tail=e-1+t&this._capacityMask;var s=this._list[this._tail];return this._list[this._tail]=void 0,this._head<2&&e>1e4&&e<=t>>>2&&this.
    _shrinkArray(),s}};O.prototype.removeOne=function(e){var t=e;if(t===(t|0)&&this._head!==this._tail){var s=this.size(),n=this._list.length;if(!(t>=s||t<-s)){t<0&&
    (t+=s),t=this._head+t&this._capacityMask;var i=this._list[t],o;if(e<s/2){for(o=e;o>0;o--)this._list[t]=this._list[t=t-1+n&this._capacityMask];this._list[t]=void 0,
    this._head=this._head+1+n&this._capacityMask}else{for(o=s-1-e;o>0;o--)this._list[t]=this._list[t=t+1+n&this._capacityMask];this._list[t]=void 0,this._tail=this.
    _tail-1+n&this._capacityMask}return i}}};O.prototype.remove=function(e,t){var s=e,n,i=t;if(s===(s|0)&&this._head!==this._tail){var o=this.size(),a=this._list.length;
    if(!(s>=o||s<-o||t<1)){if(s<0&&(s+=o),t===1||!t)return n=new Array(1),n[0]=this.removeOne(s),n;if(s===0&&s+t>=o)return n=this.toArray(),this.clear(),n;s+t>o&&(t=
    o-s);var c;for(n=new Array(t),c=0;c<t;c++)n[c]=this._list[this._head+s+c&this._capacityMask];if(s=this._head+s&this._capacityMask,e+t===o){for(this._tail=this._tail-
    t+a&this._capacityMask,c=t;c>0;c--)this._list[s=s+1+a&this._capacityMask]=void 0;return n}if(e===0){for(this._head=this._head+t+a&this._capacityMask,c=t-1;c>0;c--)
    this._list[s=s+1+a&this._capacityMask]=void 0;return n}if(s<o/2){for(this._head=this._head+e+t+a&this._capacityMask,c=e;c>0;c--)this.unshift(this._list[s=s-1+a&
    this._capacityMask]);for(s=this._head-1+a&this._capacityMask;i>0;)this._list[s=s-1+a&this._capacityMask]=void 0,i--;e<0&&(this._tail=s)}else{for(this._tail=s,s=
    s+t+a&this._capacityMask,c=o-(t+e);c>0;c--)this.push(this._list[s++]);for(s=this._tail;i>0;)this._list[s=s+1+a&this._capacityMask]=void 0,i--}return this._head<
    2&&this._tail>1e4&&this._tail<=a>>>2&&this._shrinkArray(),n}}};O.prototype.splice=function(e,t){var s=e;if(s===(s|0)){var n=this.size();if(s<0&&(s+=n),!(s>n))if(arguments.
    length>2){var i,o,a,c=arguments.length,u=this._list.length,f=2;if(!n||s<n/2){for(o=new Array(s),i=0;i<s;i++)o[i]=this._list[this._head+i&this._capacityMask];for(t===
    0?(a=[],s>0&&(this._head=this._head+s+u&this._capacityMask)):(a=this.remove(s,t),this._head=this._head+s+u&this._capacityMask);c>f;)this.unshift(arguments[--c]);
    for(i=s;i>0;i--)this.unshift(o[i-1])}else{o=new Array(n-(s+t));var h=o.length;for(i=0;i<h;i++)o[i]=this._list[this._head+s+t+i&this._capacityMask];for(t===0?(a=
    [],s!=n&&(this._tail=this._head+s+u&this._capacityMask)):(a=this.remove(s,t),this._tail=this._tail-h+u&this._capacityMask);f<c;)this.push(arguments[f++]);for(i=
    0;i<h;i++)this.push(o[i])}return a}else return this.remove(s,t)}};O.prototype.clear=function(){this._list=new Array(this._list.length),this._head=0,this._tail=0};
    O.prototype.isEmpty=function(){return this._head===this._tail};O.prototype.toArray=function(){return this._copyArray(!1)};O.prototype._fromArray=function(e){var t=e.
    length,s=this._nextPowerOf2(t);this._list=new Array(s),this._capacityMask=s-1,this._tail=t;for(var n=0;n<t;n++)this._list[n]=e[n]};O.prototype._copyArray=function(e,t){
    var s=this._list,n=s.length,i=this.length;if(t=t|i,t==i&&this._head<this._tail)return this._list.slice(this._head,this._tail);var o=new Array(t),a=0,c;if(e||this.
    _head>this._tail){for(c=this._head;c<n;c++)o[a++]=s[c];for(c=0;c<this._tail;c++)o[a++]=s[c]}else for(c=this._head;c<this._tail;c++)o[a++]=s[c];return o};O.prototype.
    _growArray=function(){if(this._head!=0){var e=this._copyArray(!0,this._list.length<<1);this._tail=this._list.length,this._head=0,this._list=e}else this._tail=this.
    _list.length,this._list.length<<=1;this._capacityMask=this._capacityMask<<1|1};O.prototype._shrinkArray=function(){this._list.length>>>=1,this._capacityMask>>>=
    1};O.prototype._nextPowerOf2=function(e){var t=Math.log(e)/Math.log(2),s=1<<t+1;return Math.max(s,4)};ao.exports=O});var We=S(Cs=>{"use strict";var fo;Object.defineProperty(Cs,"__esModule",{value:!0});var co=Te(),po=require("events"),As=be(),kd=sr(),me=Z(),_d=Hn(),bd=_t(),pe=Fi(),
    ho=Ui(),wd=hs(),Ed=io(),re=G(),Os=xs(),Pd=oo(),xd=ks(),he=mt(),Ne=st(),Td=st(),uo=lo(),ye=(0,re.Debug)("redis"),ge=class r extends xd.default{static createClient(...e){
    return new r(...e)}constructor(e,t,s){if(super(),this.status="wait",this.isCluster=!1,this.reconnectTimeout=null,this.connectionEpoch=0,this.retryAttempts=0,this.
    manuallyClosing=!1,this[fo]=!1,this._autoPipelines=new Map,this._runningAutoPipelines=new Set,this.parseOptions(e,t,s),po.EventEmitter.call(this),this.options.himportFieldsets=
    (0,Td.cloneHimportFieldsets)(this.options.himportFieldsets),this.options.himportFieldsets?.length&&(0,Ne.bindHimportCoordinator)(this,new Ne.default(this.options.
    himportFieldsets),"standalone"),this.resetCommandQueue(),this.resetOfflineQueue(),this.options.Connector)this.connector=new this.options.Connector(this.options);else if(this.
    options.sentinels){let n=new bd.default(this.options);n.emitter=this,this.connector=n}else this.connector=new _d.StandaloneConnector(this.options);this.options.
    scripts&&Object.entries(this.options.scripts).forEach(([n,i])=>{this.defineCommand(n,i)}),this.options.lazyConnect?this.setStatus("wait"):this.connect().catch(he.
    noop)}get autoPipelineQueueSize(){let e=0;for(let t of this._autoPipelines.values())e+=t.length;return e}connect(e){let t=(0,Os.traceConnect)(()=>this._connect(),
    ()=>{let{address:s,port:n}=this._getServerAddress();return{serverAddress:s,serverPort:n,connectionEpoch:this.connectionEpoch}});return(0,As.default)(t,e)}_connect(){
    return new Promise((e,t)=>{if(this.status==="connecting"||this.status==="connect"||this.status==="ready"){t(new Error("Redis is already connecting/connected"));
    return}this.connectionEpoch+=1,this.setStatus("connecting");let{options:s}=this;this.condition={select:s.db,auth:s.username?[s.username,s.password]:s.password,subscriber:!1,
    protocol:s.protocol,replyMapping:s.protocol===3&&s.replyMapping==="resp3"?"resp3":"legacy",handshake:!1};let n=this;(0,As.default)(this.connector.connect(function(i,o){
    n.silentEmit(i,o)}),function(i,o){if(i){n.flushQueue(i),n.silentEmit("error",i),t(i),n.setStatus("end");return}let a=s.tls?"secureConnect":"connect";if("sentine\
    ls"in s&&s.sentinels&&!s.enableTLSForSentinelMode&&(a="connect"),n.stream=o,s.noDelay&&o.setNoDelay(!0),typeof s.keepAlive=="number"&&(o.connecting?o.once(a,()=>{
    o.setKeepAlive(!0,s.keepAlive)}):o.setKeepAlive(!0,s.keepAlive)),o.connecting){if(o.once(a,pe.connectHandler(n)),s.connectTimeout){let f=!1;o.setTimeout(s.connectTimeout,
    function(){if(f)return;o.setTimeout(0),o.destroy();let h=new Error("connect ETIMEDOUT");h.errorno="ETIMEDOUT",h.code="ETIMEDOUT",h.syscall="connect",pe.errorHandler(
    n)(h)}),o.once(a,function(){f=!0,o.setTimeout(0)})}}else if(o.destroyed){let f=n.connector.firstError;f&&process.nextTick(()=>{pe.errorHandler(n)(f)}),process.nextTick(
    pe.closeHandler(n))}else process.nextTick(pe.connectHandler(n));o.destroyed||(o.once("error",pe.errorHandler(n)),o.once("close",pe.closeHandler(n)));let c=function(){
    n.removeListener("close",u),e()};var u=function(){n.removeListener("ready",c),t(new Error(re.CONNECTION_CLOSED_ERROR_MSG))};n.once("ready",c),n.once("close",u)})})}disconnect(e=!1){
    e||(this.manuallyClosing=!0),this.reconnectTimeout&&!e&&(clearTimeout(this.reconnectTimeout),this.reconnectTimeout=null),this.status==="wait"?pe.closeHandler(this)():
    this.connector.disconnect()}end(){this.disconnect()}duplicate(e){return new r({...this.options,...e??{}})}get mode(){return this.options.monitor?"monitor":(0,re.
    isResp2SubscriberMode)(this.condition)?"subscriber":"normal"}monitor(e){let t=this.duplicate({monitor:!0,lazyConnect:!1,himportFieldsets:void 0});return(0,As.default)(
    new Promise(function(s,n){t.once("error",n),t.once("monitoring",function(){s(t)})}),e)}sendCommand(e,t){if(e.setReplyContext(this.condition??this.options),this.
    status==="wait"&&this.connect().catch(he.noop),this.status==="end")return e.reject(new Error(re.CONNECTION_CLOSED_ERROR_MSG)),e.promise;if((0,re.isResp2SubscriberMode)(
    this.condition)&&!me.default.checkFlag("VALID_IN_SUBSCRIBER_MODE",e.name))return e.reject(new Error("Connection in subscriber mode, only subscriber commands may\
     be used")),e.promise;if(typeof this.options.commandTimeout=="number"&&e.setTimeout(this.options.commandTimeout),!t&&this[Ne.hasHimportCoordinator]&&(0,Ne.interceptHimportCommand)(
    this,e,this.status==="ready",()=>{this.sendCommand(e)}))return e.promise;let s=this.getBlockingTimeoutInMs(e),n=this.status==="ready"||!t&&this.status==="connec\
    t"&&this.condition?.handshake&&(me.default.checkFlag("HANDSHAKE_COMMANDS",e.name)||(0,Ne.isInternalHimportCommand)(e))||!t&&this.status==="connect"&&!this.condition?.
    handshake&&(0,co.exists)(e.name,{caseInsensitive:!0})&&(0,co.hasFlag)(e.name,"loading",{nameCaseInsensitive:!0});if(this.stream&&this.stream.writable?this.stream.
    _writableState&&this.stream._writableState.ended&&(n=!1):n=!1,n)ye.enabled&&ye("write command[%s]: %d -> %s(%o)",this._getDescription(),this.condition?.select,e.
    name,e.args),t?"isPipeline"in t&&t.isPipeline?t.write(e.toWritable(t.destination.redis.stream)):t.write(e.toWritable(t)):this.stream.write(e.toWritable(this.stream)),
    this.commandQueue.push({command:e,stream:t,select:this.condition.select}),s!==void 0&&e.setBlockingTimeout(s),me.default.checkFlag("WILL_DISCONNECT",e.name)&&(this.
    manuallyClosing=!0),this.options.socketTimeout!==void 0&&this.socketTimeoutTimer===void 0&&this.setSocketTimeout();else{if(!this.options.enableOfflineQueue)return e.
    reject(new Error("Stream isn't writeable and enableOfflineQueue options is false")),e.promise;if(e.name==="quit"&&this.offlineQueue.length===0)return this.disconnect(),
    e.resolve(Buffer.from("OK")),e.promise;if(ye.enabled&&ye("queue command[%s]: %d -> %s(%o)",this._getDescription(),this.condition.select,e.name,e.args),this.offlineQueue.
    push({command:e,stream:t,select:this.condition.select}),me.default.checkFlag("BLOCKING_COMMANDS",e.name)){let i=this.getConfiguredBlockingTimeout();i!==void 0&&
    e.setBlockingTimeout(i)}}if(e.name==="select"&&(0,re.isInt)(e.args[0])){let i=parseInt(e.args[0],10);this.condition.select!==i&&(this.condition.select=i,this.emit(
    "select",i),ye("switch to db [%d]",this.condition.select))}return!n||e.isTraced?e.promise:(e.isTraced=!0,(0,Os.traceCommand)(()=>e.promise,()=>this._buildCommandContext(
    e)))}getBlockingTimeoutInMs(e){if(!me.default.checkFlag("BLOCKING_COMMANDS",e.name))return;let t=this.getConfiguredBlockingTimeout();if(t===void 0)return;let s=e.
    extractBlockingTimeout();if(typeof s=="number")return s>0?s+(this.options.blockingTimeoutGrace??ho.DEFAULT_REDIS_OPTIONS.blockingTimeoutGrace):t;if(s===null)return t}getConfiguredBlockingTimeout(){
    if(typeof this.options.blockingTimeout=="number"&&this.options.blockingTimeout>0)return this.options.blockingTimeout}setSocketTimeout(){let e=this.stream;this.socketTimeoutTimer=
    setTimeout(()=>{e.destroy(new Error(`Socket timeout. Expecting data, but didn't receive any in ${this.options.socketTimeout}ms.`)),this.socketTimeoutTimer=void 0},
    this.options.socketTimeout),e.once("data",()=>{clearTimeout(this.socketTimeoutTimer),this.socketTimeoutTimer=void 0,this.commandQueue.length!==0&&this.setSocketTimeout()})}scanStream(e){
    return this.createScanStream("scan",{options:e})}scanBufferStream(e){return this.createScanStream("scanBuffer",{options:e})}sscanStream(e,t){return this.createScanStream(
    "sscan",{key:e,options:t})}sscanBufferStream(e,t){return this.createScanStream("sscanBuffer",{key:e,options:t})}hscanStream(e,t){return this.createScanStream("h\
    scan",{key:e,options:t})}hscanBufferStream(e,t){return this.createScanStream("hscanBuffer",{key:e,options:t})}zscanStream(e,t){return this.createScanStream("zsc\
    an",{key:e,options:t})}zscanBufferStream(e,t){return this.createScanStream("zscanBuffer",{key:e,options:t})}silentEmit(e,t){let s;if(!(e==="error"&&(s=t,this.status===
    "end"||this.manuallyClosing&&s instanceof Error&&(s.message===re.CONNECTION_CLOSED_ERROR_MSG||s.syscall==="connect"||s.syscall==="read"))))return this.listeners(
    e).length>0?this.emit.apply(this,arguments):(s&&s instanceof Error&&console.error("[ioredis] Unhandled error event:",s.stack),!1)}recoverFromFatalError(e,t,s){this.
    flushQueue(t,s),this.silentEmit("error",t),this.disconnect(!0)}handleReconnection(e,t){let s=!1,n=me.default.checkFlag("IGNORE_RECONNECT_ON_ERROR",t.command.name)||
    this.condition?.handshake&&me.default.checkFlag("HANDSHAKE_COMMANDS",t.command.name);switch(this.options.reconnectOnError&&!n&&(s=this.options.reconnectOnError(
    e)),s){case 1:case!0:this.status!=="reconnecting"&&this.disconnect(!0),t.command.reject(e);break;case 2:this.status!=="reconnecting"&&this.disconnect(!0),this.condition?.
    select!==t.select&&t.command.name!=="select"&&this.select(t.select),this.sendCommand(t.command);break;default:t.command.reject(e)}}_getServerAddress(){return"pa\
    th"in this.options&&this.options.path?{address:this.options.path,port:void 0}:{address:"host"in this.options&&this.options.host||"localhost",port:"port"in this.
    options&&this.options.port||6379}}_buildCommandContext(e){let{address:t,port:s}=this._getServerAddress();return{command:e.name,args:(0,Os.sanitizeArgs)(e.name,e.
    args),database:this.condition?.select??this.options.db??0,serverAddress:t,serverPort:s}}_buildBatchContext(e){let{address:t,port:s}=this._getServerAddress();return{
    batchMode:"MULTI",batchSize:e,database:this.condition?.select??this.options.db??0,serverAddress:t,serverPort:s}}_getDescription(){let e;return"path"in this.options&&
    this.options.path?e=this.options.path:this.stream&&this.stream.remoteAddress&&this.stream.remotePort?e=this.stream.remoteAddress+":"+this.stream.remotePort:"hos\
    t"in this.options&&this.options.host?e=this.options.host+":"+this.options.port:e="",this.options.connectionName&&(e+=` (${this.options.connectionName})`),e}resetCommandQueue(){
    this.commandQueue=new uo}resetOfflineQueue(){this.offlineQueue=new uo}parseOptions(...e){let t={},s=!1;for(let n=0;n<e.length;++n){let i=e[n];if(!(i===null||typeof i>
    "u"))if(typeof i=="object")(0,he.defaults)(t,i);else if(typeof i=="string")(0,he.defaults)(t,(0,re.parseURL)(i)),i.startsWith("rediss://")&&(s=!0);else if(typeof i==
    "number")t.port=i;else throw new Error("Invalid argument "+i)}if(s&&(0,he.defaults)(t,{tls:!0}),(0,he.defaults)(t,r.defaultOptions),typeof t.port=="string"&&(t.
    port=parseInt(t.port,10)),typeof t.db=="string"&&(t.db=parseInt(t.db,10)),t.replyMapping==="resp3"&&t.protocol!==3)throw new Error('The "resp3" replyMapping is \
    only supported with protocol 3');this.options=(0,re.resolveTLSProfile)(t)}setStatus(e,t){ye.enabled&&ye("status[%s]: %s -> %s",this._getDescription(),this.status||
    "[empty]",e),this.status=e,process.nextTick(this.emit.bind(this,e,t))}createScanStream(e,{key:t,options:s={}}){return new wd.default({objectMode:!0,key:t,redis:this,
    command:e,...s})}flushQueue(e,t){t=(0,he.defaults)({},t,{offlineQueue:!0,commandQueue:!0});let s;if(t.offlineQueue)for(;s=this.offlineQueue.shift();)s.command.reject(
    e);if(t.commandQueue&&this.commandQueue.length>0)for(this.stream&&this.stream.removeAllListeners("data");s=this.commandQueue.shift();)s.command.reject(e)}_readyCheck(e){
    let t=this;this.info(function(s,n){if(s)return s.message&&s.message.includes("NOPERM")?(console.warn(`Skipping the ready check because INFO command fails: "${s.
    message}". You can disable ready check with "enableReadyCheck". More: https://github.com/luin/ioredis/wiki/Disable-ready-check.`),e(null,{})):e(s);if(typeof n!=
    "string")return e(null,n);let i={},o=n.split(`\r
    `);for(let a=0;a<o.length;++a){let[c,...u]=o[a].split(":"),f=u.join(":");f&&(i[c]=f)}if(!i.loading||i.loading==="0")e(null,i);else{let a=(i.loading_eta_seconds||
    1)*1e3,c=t.options.maxLoadingRetryTime&&t.options.maxLoadingRetryTime<a?t.options.maxLoadingRetryTime:a;ye("Redis server still loading, trying again in "+c+"ms"),
    setTimeout(function(){t._readyCheck(e)},c)}}).catch(he.noop)}};fo=Ne.hasHimportCoordinator;ge.Cluster=kd.default;ge.Command=me.default;ge.defaultOptions=ho.DEFAULT_REDIS_OPTIONS;
    (0,Pd.default)(ge,po.EventEmitter);(0,Ed.addTransactionSupport)(ge.prototype);Cs.default=ge});var go=S((T,mo)=>{"use strict";Object.defineProperty(T,"__esModule",{value:!0});T.print=T.ReplyError=T.SentinelIterator=T.SentinelConnector=T.AbstractConnector=
    T.Pipeline=T.ScanStream=T.Command=T.Cluster=T.Redis=T.default=void 0;T=mo.exports=We().default;var vd=We();Object.defineProperty(T,"default",{enumerable:!0,get:function(){
    return vd.default}});var Rd=We();Object.defineProperty(T,"Redis",{enumerable:!0,get:function(){return Rd.default}});var Ad=sr();Object.defineProperty(T,"Cluster",
    {enumerable:!0,get:function(){return Ad.default}});var Od=Z();Object.defineProperty(T,"Command",{enumerable:!0,get:function(){return Od.default}});var Cd=hs();Object.
    defineProperty(T,"ScanStream",{enumerable:!0,get:function(){return Cd.default}});var Md=ws();Object.defineProperty(T,"Pipeline",{enumerable:!0,get:function(){return Md.
    default}});var Dd=St();Object.defineProperty(T,"AbstractConnector",{enumerable:!0,get:function(){return Dd.default}});var yo=_t();Object.defineProperty(T,"Senti\
    nelConnector",{enumerable:!0,get:function(){return yo.default}});Object.defineProperty(T,"SentinelIterator",{enumerable:!0,get:function(){return yo.SentinelIterator}});
    T.ReplyError=Qe().ReplyError;Object.defineProperty(T,"Promise",{get(){return console.warn("ioredis v5 does not support plugging third-party Promise library anym\
    ore. Native Promise will be used."),Promise},set(r){console.warn("ioredis v5 does not support plugging third-party Promise library anymore. Native Promise will \
    be used.")}});function Id(r,e){console.log(r?"Error: "+r:"Reply: "+e)}T.print=Id});var A=class extends Error{constructor(t,s,n){super(`${t}, expected ${s}; ${n}`);this.found=t;this.expected=s;this.fix=n}found;expected;fix},v=class extends Error{};
    function j(r){return r.length===0?"none":r.join(", ")}async function z(r,e,t){let s=await Promise.allSettled(r.map(e)),n=s.flatMap(o=>o.status==="fulfilled"&&o.
    value!==void 0?[o.value]:[]);if(n.length>0)throw new A(j(n),t.expected,t.fix);let i=s.flatMap(o=>o.status==="rejected"?[E(o.reason)]:[]);if(i.length>0)throw new v(
    j(i))}function E(r){return r instanceof Error?r.message:String(r)}var Zt=require("node:fs");function _e(r){let e=/^(?:\[([0-9a-fA-F:.]+)\]|([^:[\],\s]+)):(\d{1,5})$/.exec(r),t=e?.[1]??e?.[2],s=Number(e?.[3]);return t!==void 0&&s>=1&&s<=65535?{host:t,port:s}:
    void 0}function b({host:r,port:e}){return r.includes(":")?`[${r}]:${e}`:`${r}:${e}`}var Xs={switchover:60,observe:300},Js={min:10,max:600},Jt={default:4,max:8},Zs=50,en=200,tn=6e4,L={promotable:15e3,flowing:1e4,steady:1e3,promoted:15e3,readBack:3e4},
    Hu=L.promotable+L.flowing+L.promoted+2*L.readBack;var rn=["verify","switchover","observe"],Ge=class extends Error{constructor(t){super(t.join("; "));this.problems=t}problems};function on(r){let e=[],t=Ja(e);function s(y,g,R,qe,Fe){
    let Ue=r[y]??Fe,ut=Ue===void 0?void 0:g(Ue);if(ut===void 0){let He=Ue===void 0?"is not set":`is '${Ue}'`;e.push(`environment variable ${y} ${He}, must be ${R}: ${qe}`)}
    return ut}let n=(y,g,R,qe)=>s(y,Fe=>sn(Fe,g),`a whole number of at least ${g}`,R,qe),i=(y,g,R,qe,Fe)=>s(y,ut=>{let He=sn(ut,g);return He!==void 0&&He<=R?He:void 0},
    `a whole number from ${g} to ${R}`,qe,`${Fe}`),o=y=>r[y]==="none"?void 0:s(y,t,"the path of a file, or 'none'","mount the topology's Secret there"),a=o("PASSWOR\
    D_FILE"),c=s("SENTINEL_ADDRESSES",Xa,"different addresses 'host:port', separated by commas","set the Job's 'sentinelAddresses', one for each Sentinel"),u=n("EXP\
    ECTED_SENTINELS",1,"set the Job's 'sentinels'"),f=s("MODE",Qa(rn),`one of ${rn.join(", ")}`,"leave it unset for 'verify'","verify"),h={mode:f,topology:s("TOPOLO\
    GY",nn(/^[a-z]([-a-z0-9]*[a-z0-9])?$/),"a topology's name","set the Job's 'topology'"),masterName:s("MASTER_NAME",nn(/^[A-Za-z0-9._-]+$/),"letters, digits, '.',\
     '-', '_', as in 'sentinel monitor'","set the Job's 'masterName'"),sentinels:c,servers:n("EXPECTED_SERVERS",1,"set the Job's 'servers'"),quorum:n("EXPECTED_QUOR\
    UM",1,"set the Job's 'quorum'"),minReplicas:n("EXPECTED_MIN_REPLICAS",0,"set the Job's 'minReplicasToWrite'"),maxLagSeconds:n("EXPECTED_MAX_LAG",0,"set the Job'\
    s 'maxLagSeconds'"),user:r.USER_NAME,password:a,sentinelPassword:r.SENTINEL_PASSWORD_FILE===void 0?a:o("SENTINEL_PASSWORD_FILE"),tls:Wa(r,e),readyTimeoutSeconds:n(
    "READY_TIMEOUT",1,"set the Job's 'readyTimeout'",`${300}`),drill:f&&f!=="verify"?Ka(f,i):void 0};if(c&&u&&c.length!==u&&e.push(`environment variable SENTINEL_AD\
    DRESSES names ${c.length}, must name each of the ${u} Sentinels of EXPECTED_SENTINELS, for each is asked itself: set the Job's 'sentinelAddresses' and 'sentinel\
    s' alike`),e.length>0)throw new Ge(e);return h}function Wa(r,e){if(r.TLS_CA_FILE===void 0)return;let t=s=>{let n=r[s];if(n!==void 0)try{return(0,Zt.readFileSync)(
    n,"utf8")}catch(i){e.push(`'${n}' (${s}) cannot be read: ${E(i)}: mount the certificate's Secret there`);return}};return{ca:t("TLS_CA_FILE"),cert:t("TLS_CERT_FI\
    LE"),key:t("TLS_KEY_FILE")}}function Ka(r,e){let{min:t,max:s}=Js;return{mode:r,limitSeconds:e("DRILL_LIMIT",t,s,"set the drill's 'limit'",Xs[r]),writers:e("DRIL\
    L_WRITERS",1,Jt.max,"set the drill's 'writers'",Jt.default)}}function sn(r,e){return/^\d{1,9}$/.test(r)&&Number(r)>=e?Number(r):void 0}function nn(r){return e=>r.
    test(e)?e:void 0}function Qa(r){return e=>r.find(t=>t===e)}function Xa(r){let e=r.split(",").map(s=>s.trim()),t=e.map(_e);if(new Set(e).size===e.length)return t.
    every(s=>s!==void 0)?t:void 0}function Ja(r){return e=>{if(e!=="")try{let t=(0,Zt.readFileSync)(e,"utf8").replace(/\n+$/,"");return t===""&&r.push(`password fil\
    e '${e}' is empty: put the password into the Secret's key`),t}catch(t){return r.push(`password file '${e}' (PASSWORD_FILE) cannot be read: ${E(t)}: mount the Se\
    cret there`),""}}}var an={healthy:0,unhealthy:1,unknown:2},Za={healthy:"ok   ",unhealthy:"FAIL ",unknown:"?    "};function ln(r){let{name:e,verdict:t,found:s,expected:n,fix:i}=r,
    o=t==="unhealthy"?`found ${s}; expected ${n}; to fix: ${i}`:s;return`${Za[t]} ${e.padEnd(un)} ${t==="unknown"?`could not tell: ${o}`:o}`}function cn(r,e="readin\
    ess"){return`wait  ${e.padEnd(un)} ${r}`}function dn(r){let e=t=>r.some(s=>s.verdict===t);return e("unhealthy")?"unhealthy":e("unknown")?"unknown":"healthy"}var un=14;var ct=Ya(go(),1);var So=require("node:net"),ko=require("node:tls"),Ld=1e4;function qt({host:r,port:e,tls:t}){let s={host:r,port:e,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:Ld};
    return t?(0,ko.connect)({...s,...t}):(0,So.connect)(s)}var Nd=["ECONNRESET","ECONNABORTED","EPIPE"],Bd=["EADDRNOTAVAIL","EAFNOSUPPORT","ENETUNREACH"],$d=/^(ERR_TLS_|ERR_SSL_|ERR_OSSL_|CERT_|CRL_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|INVALID_CA$|INVALID_PURPOSE$|HOSTNAME_MISMATCH$|PATH_LENGTH_EXCEEDED$|EPROTO$)/;
    function _o(r,e){if(r instanceof AggregateError)return jd(r.errors,e);let{code:t="",message:s}=r;return t==="ECONNREFUSED"?{kind:"refused",message:s,nobodyListens:!0}:
    Nd.includes(t)?{kind:"refused",message:s}:$d.test(t)?{kind:"untrusted",message:s}:{kind:"silent",afterMs:e,message:s}}function jd(r,e){let t=r.map(i=>i.message).
    join("; "),s=r.filter(({code:i=""})=>!Bd.includes(i));return s.length>0&&s.every(({code:i})=>i==="ECONNREFUSED")?{kind:"refused",message:t,nobodyListens:!0}:{kind:"\
    silent",afterMs:e,message:t}}function $(r){return Array.isArray(r)}function bo(r){let e=r.split(" ",1)[0]??"";return e==="LOADING"||e==="BUSY"||e==="MASTERDOWN"||e==="MISCONF"||r.startsWith(
    "ERR max number of clients")?"busy":e==="WRONGPASS"||e==="NOAUTH"||e==="NOPERM"?"denied":"error"}function it(r){return r.kind!=="silent"?r.message:r.message??`n\
    o answer within ${Math.round(r.afterMs)} ms`}var Ms={replyBytes:67108864,lineBytes:65536,depth:16},q=class extends Error{constructor(e){super(`malformed reply: ${e}`)}},wo=32,qd=64*1024,Fd={"+":r=>r,"-":r=>({
    error:r}),":":Gd,"(":r=>r,",":Vd,"#":r=>r==="t"?1:0,_:()=>null},Ud=["$","!","="],Hd={"*":{kind:"list",per:1},"~":{kind:"list",per:1},"%":{kind:"list",per:2},">":{
    kind:"push",per:1},"|":{kind:"attribute",per:2}},Eo=13,Po=10,Ft=class{constructor(e,t=Ms,s="utf8"){this.emit=e;this.limits=t;this.encoding=s}emit;limits;encoding;open=[];bulk;buffer=Buffer.
    allocUnsafe(1024);held=0;replyBytes=0;take(e){let t=0;for(;t<e.length;)t=this.bulk?this.takeBulk(e,t,this.bulk):this.takeLine(e,t)}takeLine(e,t){let s=e.indexOf(
    Po,t),n=s<0?e.length:s+1;if(this.held+n-t>this.limits.lineBytes)throw new q(`a line of over ${this.limits.lineBytes} bytes`);if(this.count(n-t),(s<0||this.held>
    0)&&this.hold(e,t,n),s<0)return n;let[i,o,a]=this.held>0?[this.buffer,0,this.held]:[e,t,n];if(a-o<3||i[a-2]!==Eo)throw new q("a line does not end in CR LF");let c=String.
    fromCharCode(i[o]),u=i.toString("utf8",o+1,a-2);return this.release(),this.understand(c,u),n}takeBulk(e,t,{type:s,length:n}){let i=Math.min(e.length,t+n+2-this.
    held),o=this.held===0&&i-t===n+2;if(o||this.hold(e,t,i),!o&&this.held<n+2)return i;let[a,c]=o?[e,t]:[this.buffer,0];if(a[c+n]!==Eo||a[c+n+1]!==Po)throw new q("a\
     bulk string is longer than it said");let u=a.toString(this.encoding,c,c+n);return this.release(),this.bulk=void 0,this.add(s==="!"?{error:u}:s==="="?u.slice(4):
    u),i}understand(e,t){let s=Fd[e]?.(t),n=Hd[e];if(s!==void 0)this.add(s);else if(Ud.includes(e))this.startBulk(e,xo(t));else if(n)this.startList(n.kind,n.per*xo(
    t));else throw new q(`${JSON.stringify((e+t).slice(0,40))} is no answer of Redis`)}startBulk(e,t){t<0?this.add(null):(this.count(t+2),this.bulk={type:e,length:t})}startList(e,t){
    if(3*t>this.limits.replyBytes)throw new q(`a list of ${t}`);if(this.open.length>=this.limits.depth)throw new q(`lists nested more than ${this.limits.depth} deep`);
    if(e==="push"&&this.open.length>0)throw new q("a push inside of a reply");t<0?this.add(null):(this.count(wo),this.open.push({kind:e,items:[],left:t}),this.closeLists())}add(e){
    let t=this.open.at(-1);t?(this.count(wo),t.items.push(e),t.left--,this.closeLists()):this.finish(e,!1)}closeLists(){for(let e=this.open.at(-1);e?.left===0;e=this.
    open.at(-1)){if(this.open.pop(),e.kind==="attribute")continue;let t=this.open.at(-1);t?(t.items.push(e.items),t.left--):this.finish(e.items,e.kind==="push")}}finish(e,t){
    this.replyBytes=0,this.emit(e,t)}count(e){if(this.replyBytes+=e,this.replyBytes>this.limits.replyBytes)throw new q(`a reply of over ${this.limits.replyBytes} by\
    tes`)}hold(e,t,s){let n=this.held+s-t;if(n>this.buffer.length){let i=Buffer.allocUnsafe(Math.max(n,2*this.buffer.length));this.buffer.copy(i,0,0,this.held),this.
    buffer=i}e.copy(this.buffer,this.held,t,s),this.held=n}release(){this.held=0,this.buffer.length>qd&&(this.buffer=Buffer.allocUnsafe(1024))}};function Gd(r){if(!/^[+-]?\d{1,20}$/.
    test(r))throw new q(`'${r.slice(0,40)}' is no whole number`);let e=Number(r);return Number.isSafeInteger(e)?e:r}function Vd(r){return/^[+-]?inf$/.test(r)?r.startsWith(
    "-")?Number.NEGATIVE_INFINITY:Number.POSITIVE_INFINITY:Number(r)}function xo(r){if(!/^(-1|\d{1,15})$/.test(r))throw new q(`'${r.slice(0,40)}' is no length`);return Number(
    r)}var Ut=class{constructor(e,t){this.ms=e;this.act=t;this.dueAt=performance.now()+e,this.timeout=setTimeout(()=>this.due(),e)}ms;act;dueAt;timeout;stopped=!1;stop(){
    this.stopped=!0,clearTimeout(this.timeout)}unref(){this.timeout.unref()}due(){let e=performance.now()-this.dueAt,t=()=>setImmediate(()=>this.stopped||this.act());
    if(e<50){t();return}let s=this.timeout.hasRef();this.timeout=setTimeout(t,Math.min(e,this.ms)),s||this.timeout.unref()}};var To=["subscribe","psubscribe","ssubscribe"],Yd=["message","pmessage","smessage"],zd=["CLIENT","REPLY","SKIP"],Wd=1e3,Kd=1e4,X=class r{constructor(e,t){this.endpoint=
    e;this.options=t;this.ready=new Promise(s=>{this.settleReady=s}),this.closed=new Promise(s=>{this.settleClosed=s}),this.parser=new Ft((s,n)=>this.receive(s,n),t.
    limits??Ms),this.socket=qt(e),this.socket.on("data",s=>this.take(s)),this.socket.on("error",s=>this.end(_o(s,this.silence()))),this.socket.on("close",()=>this.end(
    {kind:"refused",message:"the connection was closed"})),this.letIn()}endpoint;options;ready;closed;lastReplyAt=Number.NEGATIVE_INFINITY;socket;parser;openedAt=performance.
    now();pending=[];settleReady=()=>{};settleClosed=()=>{};readyAt;ended;outbox="";flushing=!1;held=!1;subscribed=!1;referenced=!0;connectTimer;static open(e,t={}){
    return new r(e,t)}get state(){return this.ended?"closed":this.readyAt===void 0?"connecting":"ready"}get oldestPendingSince(){let[e]=this.pending;if(!(this.state!==
    "ready"||!e))return Math.max(e.sentAt,this.readyAt)}get remoteAddress(){return this.socket.remoteAddress}send(e,t,s){if(this.ended)return Promise.resolve(this.ended);
    let[n]=this.pending;if(n&&this.pending.length>=(this.options.maxPending??Kd)){let i=performance.now()-n.sentAt;return Promise.resolve({kind:"silent",afterMs:i,message:`${this.
    pending.length} commands without an answer`})}return s&&(this.outbox+=Is(zd)+Is(s)),new Promise(i=>this.enqueue(e,i,t))}close(){this.finish({kind:"refused",message:"\
    the connection was closed here"})}unref(){this.referenced=!1,this.socket.unref(),this.connectTimer?.unref();for(let{timer:e}of this.pending)e?.unref()}letIn(){let{
    password:e,user:t,tls:s,connectTimeoutMs:n=Wd}=this.endpoint;this.connectTimer=this.startTimer(n,()=>{this.readyAt===void 0&&this.end({kind:"silent",afterMs:this.
    silence()})}),e===void 0?this.socket.once(s?"secureConnect":"connect",()=>this.becomeReady({kind:"reply",reply:"OK"})):(this.enqueue(t===void 0?["AUTH",e]:["AUT\
    H",t,e],i=>{this.ended||(i.kind==="reply"||Xd(i)?this.becomeReady(i):this.end(i))}),this.flush(),this.held=!0);for(let i of this.options.setup??[])this.enqueue(
    i)}becomeReady(e){this.readyAt=performance.now(),this.connectTimer?.stop(),this.held=!1,this.flush(),this.settleReady(e)}enqueue(e,t,s){let n=performance.now(),
    i=To.includes((e[0]??"").toLowerCase())?e.length-1:0,o={settle:t,sentAt:n,confirmations:i};if(s!==void 0){let a=()=>Ds(o,{kind:"silent",afterMs:performance.now()-
    n});o.timer=this.startTimer(s,a)}this.pending.push(o),this.outbox+=Is(e),!this.flushing&&(this.flushing=!0,process.nextTick(()=>{this.flushing=!1,this.flush()}))}flush(){
    this.ended||this.held||this.outbox===""||(this.socket.write(this.outbox),this.outbox="")}take(e){if(!this.ended){this.lastReplyAt=performance.now();try{this.parser.
    take(e)}catch(t){if(!(t instanceof q))throw t;this.end({kind:"refused",message:t.message})}}}receive(e,t){if(this.ended)return;let s=$(e)?e[0]:void 0,[n]=this.pending;
    if(n&&n.confirmations>0&&To.includes(String(s))){if(this.subscribed=!0,n.confirmations--,n.confirmations>0)return}else if($(e)&&(t||this.subscribed&&Yd.includes(
    String(s)))){this.options.onPush?.(e);return}let i=Qd(e),o=this.pending.shift();o?Ds(o,i):i.kind!=="reply"?this.end(i):this.end({kind:"refused",message:"malform\
    ed reply: nothing was asked"})}silence(){return performance.now()-(this.oldestPendingSince??this.openedAt)}end(e){this.ended||(this.finish(e),this.options.onClosed?.(
    e))}finish(e){if(!this.ended){this.ended=e,this.connectTimer?.stop(),this.socket.destroy(),this.outbox="";for(let t of this.pending.splice(0))Ds(t,e);this.settleReady(
    e),this.settleClosed(e)}}startTimer(e,t){let s=new Ut(e,t);return this.referenced||s.unref(),s}};async function vo(r,e,t=1e3,s){let n=Math.min(r.connectTimeoutMs??
    t,t),i=X.open({...r,connectTimeoutMs:n},{limits:s}),o=await i.send(e,t);return i.close(),o}function Ds(r,e){let{settle:t,timer:s}=r;r.settle=void 0,r.timer=void 0,
    s?.stop(),t?.(e)}function Qd(r){return typeof r!="object"||r===null||$(r)?{kind:"reply",reply:r}:{kind:bo(r.error),message:r.error}}function Xd(r){return r.kind===
    "error"&&/^ERR (AUTH .* without any password|Client sent AUTH)/.test(r.message)}function Is(r){return`*${r.length}\r
    ${r.map(e=>`$${Buffer.byteLength(e)}\r
    ${e}\r
    `).join("")}`}var Se=class extends Error{},Be=class extends Error{},F=class r{constructor(e,t){this.client=e;this.address=t}client;address;static to(e,t={}){let s=X.open({...e,
    ...t,connectTimeoutMs:3e3});return new r(s,b(e))}send(e){return this.client.send(e,3e3)}async call(e,...t){return ot(await this.send([e,...t.map(String)]),this.
    address)}close(){this.client.close()}};function ot(r,e){if(r.kind==="reply")return r.reply;throw Ls(r,e)}function Ls(r,e){switch(r.kind){case"silent":return new Se(
    `${e}: ${at(r.message)}`);case"refused":case"untrusted":return new Se(`${e}: ${r.message}`);default:return new Be(r.message)}}function at(r){return r??`no answe\
    r within ${3e3/1e3} s`}async function U(r,e){try{return await e(r)}finally{r.close()}}function se(r){return r instanceof Be}function ne({user:r,password:e,tls:t}){
    return{user:r,password:e,tls:t}}var Ns=50,Bs=1e3;function Ro({sentinels:r,masterName:e,user:t,password:s,sentinelPassword:n,tls:i}){return{sentinels:r.map(({host:o,port:a})=>({host:o,port:a})),
    name:e,role:"master",username:t,password:s,sentinelUsername:t,sentinelPassword:n,...i&&{tls:{...i},sentinelTLS:{...i},enableTLSForSentinelMode:!0},failoverDetector:!0}}
    var lt=class{redis;address;lastError;constructor(e){this.address=`master '${e.masterName}'`,this.redis=new ct.Redis({...Ro(e),lazyConnect:!0,retryStrategy:null,
    maxRetriesPerRequest:0,autoResendUnfulfilledCommands:!1,connectTimeout:3e3,commandTimeout:3e3,sentinelCommandTimeout:3e3,sentinelRetryStrategy:()=>null,sentinelReconnectStrategy:()=>null}),
    this.redis.on("error",t=>{this.lastError=t})}async call(e,...t){try{return this.redis.status==="wait"&&await Jd(this.redis.connect()),await this.redis.call(e,...t)}catch(s){
    throw this.explained(s)}}close(){this.redis.disconnect()}explained(e){let s=!Gt(e)&&/Connection is closed|max retries per request/.test(E(e))?this.lastError??e:
    e;if(Gt(s))return new Be(s.message);let n=/timed? ?out/i.test(E(s))?at():E(s);return new Se(`${this.address}: ${n}`)}},Ht=class{redis;lastError="none";closed=!1;constructor(e){
    this.redis=new ct.Redis({...Ro(e),connectTimeout:Bs,sentinelCommandTimeout:Bs,commandTimeout:Bs,disconnectTimeout:200,retryStrategy:()=>Ns,sentinelRetryStrategy:()=>Ns,
    sentinelReconnectStrategy:()=>1e3,maxRetriesPerRequest:0,autoResendUnfulfilledCommands:!1,enableOfflineQueue:!1,reconnectOnError:t=>t.message.startsWith("READON\
    LY")});for(let t of["error","sentinelError"])this.redis.on(t,s=>{this.lastError=E(s)});this.redis.on("end",()=>setTimeout(()=>this.reopen(),Ns))}get open(){return this.
    redis.status==="ready"}close(){this.closed=!0,this.redis.disconnect()}reopen(){this.closed||this.redis.connect().catch(()=>{})}};async function Jd(r){let e,t=new Promise(
    (s,n)=>{e=setTimeout(()=>n(new Error("connecting timed out")),2*3e3)});return Promise.race([r,t]).finally(()=>clearTimeout(e))}function Gt(r){return r instanceof
    ct.ReplyError}var Do=require("node:dns/promises");function Vt(r){let e=new Map;for(let t of r.split(/\r?\n/)){let s=t.indexOf(":");s>0&&!t.startsWith("#")&&e.set(t.slice(0,s),t.slice(s+1))}return e}function Ao(r){let e=[];for(let[t,s]of r){if(!/^slave\d+$/.test(t))continue;let n=new Map(s.split(",").map(i=>i.split("=",2)));e.push({host:n.get("ip")??"",port:$s(
    n,"port",0),state:n.get("state")??"",offset:$s(n,"offset",0),lagMs:Zd(n,"lag")})}return e}function $s(r,e,t){let s=Number(r.get(e)??Number.NaN);return Number.isNaN(
    s)?t:s}function Zd(r,e){let t=$s(r,e,-1);return t<0?Number.POSITIVE_INFINITY:t*1e3}function js(r){let e=qs(r),t=s=>Number(e.get(s)??-1);return{master:Fs(e),configEpoch:t("config-epoch"),quorum:t("quorum"),downAfterMs:t("down-after-milliseconds"),
    failoverTimeoutMs:t("failover-timeout"),replicaCount:t("num-slaves"),otherSentinelCount:t("num-other-sentinels"),failoverState:e.get("failover-state")??"",heardMs:t(
    "last-ok-ping-reply")}}function eu(r){return $(r)?r.map(e=>Fs(qs(e))):[]}function tu(r){return($(r)?r.map(qs):[]).map(t=>({...Fs(t),priority:Number(t.get("slave\
    -priority")??-1),linkUp:t.get("master-link-status")==="ok",master:(t.get("master-host")??"").replace("?",""),...t.get("role-reported")==="master"&&{reportedMaster:!0}}))}
    function Yt(r){if(!$(r)||typeof r[0]!="string")return;let e=Number(r[1]);return e>0&&e<65536?{host:r[0],port:e}:void 0}async function Oo(r,e,t){let s=u=>r.send(
    ["SENTINEL",u,e],t),n=await Promise.all(["MASTER","REPLICAS","SENTINELS"].map(s)),i=[];for(let u of n){if(u.kind!=="reply")return u;i.push(u.reply)}let[o=[],a=[],
    c=[]]=i;return{...js(o),replicas:tu(a),otherSentinels:eu(c)}}function qs(r){let e=new Map;if($(r))for(let t=0;t+1<r.length;t+=2)e.set(String(r[t]),String(r[t+1]));return e}function Fs(r){return{id:r.get("runid")??"",host:r.
    get("ip")??"",port:Number(r.get("port")??0),flags:(r.get("flags")??"").split(",").filter(e=>e!=="")}}async function dt(r){let e=await Promise.all(r.sentinels.map(s=>Mo(s,{...r,password:r.sentinelPassword},n=>su(n,r.masterName)))),t=await Promise.all(Io({sentinels:e}).
    map(s=>Mo(s,r,nu)));return{sentinels:e,servers:await ru(t)}}async function ru(r){let e=r.map(({address:n})=>n),t=({view:n})=>n&&n.follows!==""&&!e.includes(n.follows);
    if(!r.some(t))return[...r];let s=await Promise.all(e.map(Co));return Promise.all(r.map(async n=>{if(!n.view||!t(n))return n;let i=s.indexOf(await Co(n.view.follows));
    return i<0?n:{...n,view:{...n.view,follows:e[i]}}}))}async function Co(r){let{host:e="",port:t=0}=_e(r)??{},{address:s}=await(0,Do.lookup)(e).catch(()=>({address:e}));
    return b({host:s,port:t})}function D({sentinels:r}){return[...new Set(r.flatMap(({view:e})=>e?[e.named]:[]))]}function ke(r){let e=Io(r);if(e.length===0)throw new v(
    "no Sentinel names the servers any more");return e}function Io(r){let e=r.sentinels.flatMap(({view:s})=>s?.replicas.map(b)??[]);return[...new Set([...D(r),...e])].
    map(_e).filter(s=>s!==void 0)}async function Mo(r,e,t){try{return{address:b(r),view:await U(F.to(r,ne(e)),t)}}catch(s){let n=b(r);return{address:n,failure:E(s).
    replace(`${n}: `,"")}}}async function su(r,e){let t=(...c)=>r.send(["SENTINEL",...c]),[s,n,i,o]=await Promise.all([t("MYID"),t("GET-MASTER-ADDR-BY-NAME",e),Oo(r,
    e,3e3),t("CKQUORUM",e)]),a=Yt(ot(n,r.address));if(a===void 0)throw new Error(`knows no master '${e}'`);if("kind"in i)throw Ls(i,r.address);return{...i,id:String(
    ot(s,r.address)),named:b(a),checkedQuorum:o.kind==="error"?o.message:String(ot(o,r.address))}}async function nu(r){let[e,t]=await Promise.all([r.call("ROLE"),r.
    call("INFO","replication")]),[s,n,i,o]=e,a=s==="slave",c=Vt(String(t)),u=c.get("min_slaves_good_slaves");return{role:a?"replica":s,follows:a?b({host:n,port:i}):
    "",link:a?o:"",online:Ao(c).filter(({state:f})=>s==="master"&&f==="online").map(b),goodReplicas:u===void 0?void 0:Number(u)}}function ie({flags:r}){let e=["s_do\
    wn","o_down","disconnected","failover_in_progress"];return r.filter(t=>e.includes(t)).join(",")}var iu=864e5;async function Bo({survey:r,settings:e}){let t=[...ke(await r()),...e.sentinels],s=Number.POSITIVE_INFINITY;return await z(t,async i=>{let o=await ou(
    i,e);s=Math.min(s,o);let a=(o-Date.now())/iu;return a<7?`that of ${b(i)} ends in ${a.toFixed(1)} days, on ${No(o)}`:void 0},{expected:`certificates that are val\
    id for ${7} days yet`,fix:"renew the certificate in its Secret; the agents load it, and say in their logs if it cannot be used"}),`of ${t.length} servers and Se\
    ntinels verified; the first ends on ${No(s)}`}function ou({host:r,port:e},{tls:t}){return new Promise((s,n)=>{let i=qt({host:r,port:e,tls:t}),o=a=>n(new Se(`${b(
    {host:r,port:e})}: ${a}`));i.setTimeout(3e3,()=>i.destroy(new Error(at()))),i.once("error",({message:a})=>o(a)),i.once("close",()=>o("the connection was closed")),
    i.once("secureConnect",()=>{s(Date.parse(i.getPeerCertificate().valid_to)),i.destroy()})})}function No(r){return new Date(r).toISOString().slice(0,10)}var jo="contract",$o="written by the verification";async function qo({client:r}){let e=Date.now();await r.call("PING");let t=Date.now(),s=await r.call("PING");return xe(
    "PING",s,"PONG"),`PONG in ${Date.now()-t} ms (found and connected in ${t-e} ms)`}async function Fo({client:r,keys:e}){return xe("GET of a key that was never set",
    await r.call("GET",e.name("missing")),null),"a key that is not there is empty"}async function Uo({client:r,keys:e}){let t=e.toWrite(jo);return xe("SET",await r.
    call("SET",t,$o),"OK"),xe("GET of the key just set",await r.call("GET",t),$o),xe("TTL of a key set without expiry",await r.call("TTL",t),-1),"the value comes ba\
    ck, without expiry"}async function Ho({client:r,keys:e}){let t=e.toWrite(jo);return xe("DEL of the key set before",await r.call("DEL",t),1),xe("GET of the key j\
    ust deleted",await r.call("GET",t),null),"a deleted key is empty"}function xe(r,e,t){if(e!==t)throw new A(`${r} answered ${JSON.stringify(e)}`,JSON.stringify(t),
    "look for a proxy, a renamed command or another writer between the client and the master")}var Go=require("node:crypto");async function Vo(r){let{locked:e,open:t}=await zo(r),{tls:s}=r.settings;return await z(e,n=>Ko(n,s,["PING"],"NOAUTH","without a password"),{expected:"the error\
     'NOAUTH' from each",fix:"set requirepass there from the topology's Secret, by restarting the pod; look for who changed it"}),await z(t,n=>au(n,s),{expected:"'P\
    ONG' from each that is to have no password",fix:"restart the pod there, whose configuration is rendered without one; look for who set it"}),Wo(e,t)}async function Yo(r){
    let{locked:e,open:t}=await zo(r),s=(0,Go.randomBytes)(16).toString("hex");return await z(e,n=>Ko(n,r.settings.tls,["AUTH",s],"WRONGPASS","with a wrong password"),
    {expected:"the error 'WRONGPASS' from each",fix:"look at ACL LIST there: the default user must have the topology's password, not 'nopass'"}),Wo(e,t)}async function zo({
    survey:r,settings:e}){let{password:t,sentinelPassword:s,sentinels:n}=e,i=ke(await r()),o=(c,u)=>c===void 0?[]:u,a=(c,u)=>c===void 0?u:[];return{locked:[...o(t,i),
    ...o(s,n)],open:[...a(t,i),...a(s,n)]}}function Wo({length:r},{length:e}){if(e===0)return`refused on all ${r} servers and Sentinels`;let t=`${e} servers and Sen\
    tinels are open, as the topology says`;return r===0?`all ${t}`:`refused on ${r}; ${t}`}async function au(r,e){return U(F.to(r,{tls:e}),async t=>{try{await t.call(
    "PING");return}catch(s){if(!se(s))throw s;return`${b(r)} answered '${s.message}' without a password`}})}function Ko(r,e,[t,...s],n,i){return U(F.to(r,{tls:e}),async o=>{
    try{return await o.call(t,...s),`${b(r)} lets in ${i}`}catch(a){if(!se(a))throw a;return a.message.startsWith(n)?void 0:`${b(r)} answered '${a.message}' ${i}`}})}var Us="replicated by the verification";async function Xo(r){let{client:e,keys:t,settings:s}=r,n=t.toWrite("replication"),i=s.servers-1;await e.call("SET",n,Us);
    let o=Date.now(),a=await e.call("WAIT",i,2e3),c=Date.now()-o;if(Number(a)!==i)throw new A(`WAIT confirmed a write on ${a} replicas within ${2e3} ms`,`${i}`,"loo\
    k at the replicas that lag (INFO replication on the master), their disks and their network");return await z(await Zo(r),async u=>{let f=await ea(r,u,h=>h.call("\
    GET",n));return f===Us?void 0:`${b(u)} has ${JSON.stringify(f)}`},{expected:"the value that was just written, on each replica",fix:"look whether it follows anot\
    her master or takes writes of its own"}),`a write is on all ${i} replicas after ${c} ms`}async function Jo(r){let e=r.keys.name("read-only"),t=await Zo(r);return await z(
    t,s=>ea(r,s,async n=>{try{await n.call("SET",e,Us)}catch(i){if(!se(i))throw i;return i.message.startsWith("READONLY")?void 0:`${b(s)} answered '${i.message}'`}return await n.
    call("DEL",e),`${b(s)} took a write`}),{expected:"the error 'READONLY' from each replica",fix:"CONFIG SET replica-read-only yes there, and look for who changed \
    it"}),`a write is refused on each of the ${t.length} replicas`}async function Zo({survey:r}){let e=await r(),t=D(e);return ke(e).filter(s=>!t.includes(b(s)))}function ea({
    settings:r},e,t){return U(F.to(e,ne(r)),t)}async function ta({survey:r}){let e=await r(),t=Hs(e),s=e.sentinels.flatMap(({address:i,failure:o})=>o?[`${i} (${o})`]:[]);if(s.length>0)throw new A(`no answer \
    from ${j(s)}`,`an answer from each of the ${e.sentinels.length} Sentinels, as at readiness`,"look at the logs of these Sentinels, and at network policies betwee\
    n them and this Job");let n=D(e);if(n.length!==1)throw new A(t.map(({address:i,view:o})=>`${i} names ${o.named}`).join(", "),"one master named by all Sentinels",
    "unless a failover is under way, compare SENTINEL MASTER and the epochs on these Sentinels; restart the one in the minority");return`all ${t.length} answer, and\
     name ${n[0]}`}async function ra({survey:r}){let e=Hs(await r()),t=new Map(e.map(({address:n,view:i})=>[i.id,n])),s=e.flatMap(({address:n,view:i})=>{let o=i.otherSentinels,
    a=o.filter(({id:y})=>!t.has(y)).map(y=>`ghost ${b(y)} (id ${y.id})`),c=o.filter(y=>t.has(y.id)&&ie(y)!=="").map(y=>`${b(y)} ${ie(y)}`),u=new Set(o.map(({id:y})=>y)),
    f=e.filter(y=>y.view.id!==i.id&&!u.has(y.view.id)).map(y=>`not ${y.address}`),h=[...a,...c,...f];return h.length===0?[]:[`${n} sees ${j(h)}`]});if(t.size<e.length&&
    s.push(`${e.length} addresses lead to ${t.size} different Sentinels`),s.length>0)throw new A(s.join("; "),`${e.length} different Sentinels, each seeing the ${e.
    length-1} others up and no one else`,"a ghost raises the majority that a failover needs: give each Sentinel its fixed id and address, and restart those that see\
     the ghost one by one, each from a freshly rendered configuration");return`each sees the ${e.length-1} others up, and no ghost`}async function sa({survey:r,settings:e}){
    let t=Hs(await r()),s=t.filter(({view:i})=>i.quorum!==e.quorum);if(s.length>0)throw new A(s.map(({address:i,view:o})=>`quorum ${o.quorum} on ${i}`).join(", "),`\
    quorum ${e.quorum} on each Sentinel`,`SENTINEL SET ${e.masterName} quorum ${e.quorum} there, and look for who changed it`);let n=t.filter(({view:i})=>!i.checkedQuorum.
    startsWith("OK"));if(n.length>0)throw new A(n.map(({address:i,view:o})=>`SENTINEL CKQUORUM on ${i} answered '${o.checkedQuorum}'`).join(", "),"'OK ...' from eac\
    h Sentinel","bring the Sentinels back that it does not reach: no failover is possible until then");return`${e.quorum} of ${t.length} on each, and CKQUORUM is OK`}
    function Hs(r){let e=r.sentinels.flatMap(({address:t,view:s})=>s?[{address:t,view:s}]:[]);if(e.length===0)throw new v("no Sentinel answers any more");return e}async function na({survey:r,settings:e}){let t=await r(),s=lu(t),n=e.servers-1,i=[...s.view.role==="master"?[]:[`${s.address} is named as the master and its ROL\
    E is ${s.view.role}`],...s.view.online.length===n?[]:[`${s.view.online.length} replicas linked to ${s.address}`],...cu(t,s.address),...t.sentinels.flatMap(({address:o,
    view:a})=>a?du(o,a.replicas,n):[])];if(i.length>0)throw new A(i.join("; "),`master ${s.address} and its ${n} linked replicas, and no other server`,"look at the \
    logs of the servers named here (a wrong masterauth, a full disk, a network policy); a replica that no longer exists is forgotten when its Sentinels restart from\
     a freshly rendered configuration");return`master ${s.address}, ${n} linked replicas`}function lu(r){let[e]=D(r),t=r.servers.find(s=>s.address===e);if(t?.view===
    void 0)throw new v(`master ${e??"unknown"}: ${t?.failure??"not named"}`);return t}function cu(r,e){return r.servers.flatMap(({address:t,view:s,failure:n})=>t===
    e?[]:s===void 0?[`${t} does not answer (${n})`]:s.role!=="replica"?[`${t} is a second ${s.role}`]:s.follows!==e?[`${t} follows ${s.follows}`]:s.link==="connecte\
    d"?[]:[`the link of ${t} is '${s.link}'`])}function du(r,e,t){let s=e.filter(n=>ie(n)!=="").map(n=>`Sentinel ${r} sees ${b(n)} ${ie(n)}`);return e.length===t?s:
    [`Sentinel ${r} lists ${e.length} replicas`,...s]}async function ia({survey:r,settings:e}){let t=[["min-replicas-to-write",e.minReplicas]];e.minReplicas>0&&t.push(["min-replicas-max-lag",e.maxLagSeconds]);let s=t.
    map(([n,i])=>`${n} ${i}`).join(", ");return await z(ke(await r()),n=>U(F.to(n,ne(e)),async i=>{let a=(await Promise.all(t.map(([c])=>i.call("CONFIG","GET",c)))).
    map(c=>Array.isArray(c)?Number(c[1]):Number.NaN);if(!t.every(([,c],u)=>a[u]===c))return`${t.map(([c],u)=>`${c} ${a[u]}`).join(", ")} on ${b(n)}`}),{expected:`${s}\
     on each server`,fix:`${t.map(([n,i])=>`CONFIG SET ${n} ${i}`).join(", ")} there, and look for who changed it`}),`${s} on each server`}var oa=[{name:"ping",run:qo},{name:"get-missing",run:Fo},{name:"set-get",run:Uo},{name:"del-get",run:Ho},{name:"sentinels",run:ta},{name:"sentinel-mesh",run:ra},
    {name:"quorum",run:sa},{name:"servers",run:na},{name:"replication",run:Xo},{name:"read-only",run:Jo},{name:"no-password",run:Vo},{name:"wrong-password",run:Yo},
    {name:"write-safety",run:ia}];function aa({tls:r}){return r?[...oa,{name:"certificates",run:Bo}]:oa}var zs=require("node:timers/promises");function la(r,e){let t=[...r].sort((c,u)=>c-u),s=t.filter(c=>c<=e.from).at(-1)??e.from,n=t.filter(c=>c>e.from&&c<e.to),i=t.find(c=>c>=e.to)??e.to,o={from:s,to:s,
    ms:0},a=s;for(let c of[...n,i])c-a>o.ms&&(o={from:a,to:c,ms:c-a}),a=c;return o}var uu=2e3;function ca(r,e,t,s){let{acks:n}=e,i=fa(n,t),o=la(n.map(({at:h})=>h),{from:r.began,to:r.ended}),{from:a,to:c=null,pausedMs:u=null,healthyAt:f}=r;return{
    from:a,to:c,outageMs:Math.round(o.ms),healthyMs:f===void 0?null:Math.round(f-(r.orderedAt??o.from)),pausedMs:u===null?null:Math.round(u),writers:s,acknowledged:n.
    length,lost:i.length,confirmed:n.filter(({confirmed:h})=>h).length,lostConfirmed:i.filter(({confirmed:h})=>h).length,refused:e.refused,unanswered:e.unanswered}}
    function da(r,{acks:e},t,s){let n=[],i=fa(e,t),o=i.filter(({confirmed:c})=>c);(o.length>0||s.mode==="switchover"&&i.length>0)&&n.push({found:`${i.length} acknow\
    ledged writes lost, ${o.length} of them confirmed by WAIT`,fix:"look in the logs of Sentinels and agents for two masters at once, or a FAILOVER that did not pau\
    se writes; where memory is full, an evicted key looks lost too"});let a=r.ended-e.reduce((c,{at:u})=>Math.max(c,u),r.began);return a>uu?n.push({found:`no write \
    acknowledged in the last ${pa(a)}`,fix:"look who is master and what it answers to a SET; if it only took longer, give the drill a longer 'limit'"}):r.to!==void 0&&
    r.healthyAt===void 0&&n.push({found:`the topology not healthy again within ${s.limitSeconds} s`,fix:"run the verification, which says more; if it only took long\
    er, give the drill a longer 'limit'"}),n}function ua(r){let{from:e,to:t,outageMs:s,healthyMs:n,acknowledged:i,lost:o,confirmed:a,lostConfirmed:c}=r;return[t===null?
    `master ${e} stayed`:`from ${e} to ${t}`,`no write acknowledged for ${s} ms`,...n===null?[]:[`healthy after ${pa(n)}`],`${i} writes acknowledged, ${o} lost`,`${a}\
     confirmed by WAIT, ${c} of them lost`].join(", ")}function fa(r,e){return r.filter(({key:t,value:s})=>e.get(t)!==s)}function pa(r){return`${(r/1e3).toFixed(1)}\
     s`}var ga=require("node:timers/promises");function Gs(r,e){let t=r.sentinels.flatMap(({address:i,failure:o})=>o===void 0?[]:[`Sentinel ${i}: ${o}`]),[s,...n]=D(r);return s===void 0||n.length>0?t:[...t,...hu(
    r,s,e.servers-1)]}function hu(r,e,t){let s=r.servers.find(({address:i})=>i===e);if(s?.view===void 0)return[`master ${e}: ${s?.failure??"not an address"}`];if(s.
    view.role!=="master")return[`${e}, that the Sentinels name as the master, is a ${s.view.role}`];let{online:n}=s.view;return n.length>=t?[]:[`${n.length} of ${t}\
     replicas linked to master ${e} (linked: ${j(n)})`]}function zt(r,e){let t=D(r),s=r.sentinels.flatMap(({address:a,view:c})=>c?[{address:a,view:c}]:[]),n=r.servers.
    flatMap(({view:a})=>a?[a]:[]),i=n.filter(({role:a,link:c,follows:u})=>a==="replica"&&c==="connected"&&u===t[0]),o=n.find(({role:a})=>a==="master")?.goodReplicas;
    return[...t.length>1?[`the Sentinels to agree on one of the masters ${j(t)}`]:[],...s.flatMap(({address:a,view:c})=>yu(c,e).map(u=>`Sentinel ${a}: ${u}`)),...i.
    length<e.servers-1?[`${i.length} of ${e.servers-1} replicas say that they are connected to the master`]:[],...o!==void 0&&o<e.minReplicas?[`${o} of the ${e.minReplicas}\
     replicas that a write needs acknowledge in time`]:[]]}function yu(r,e){let t=o=>o.filter(a=>ie(a)==="").length,s=ie(r.master),n=e.sentinels.length-1,i=e.servers-
    1;return[...s===""?[]:[`sees the master as ${s}`],...t(r.otherSentinels)<n?[`sees ${t(r.otherSentinels)} of ${n} other Sentinels`]:[],...t(r.replicas)<i?[`sees ${t(
    r.replicas)} of ${i} replicas`]:[]]}async function ya(r,e,t){let s=Date.now(),n=s+r.readyTimeoutSeconds*1e3,i={text:"",at:0},o;for(;;){o=await $e(n,t,dt(r))??o;
    let a=o===void 0?["the first answers"]:Gs(o,r),c=o===void 0||a.length>0?a:zt(o,r);if(o!==void 0&&c.length===0)return o;let u=Date.now(),f=`${((u-s)/1e3).toFixed(
    1)} s`;if(u>=n){if(o!==void 0&&a.length===0)return o;throw new v(`not ready after ${f} (READY_TIMEOUT): ${j(a)}`)}let h=j(c);(h!==i.text||u-i.at>=15e3)&&(e(`${f}\
    : ${h}`),i={text:h,at:u}),await $e(Math.min(n,u+500),t)}}async function ma(r,e,t=()=>dt(r)){let s=Date.now()+2e3;for(;;){let n=await t(),i=Date.now();if(i>=s||zt(
    n,r).length===0)return n;await $e(Math.min(s,i+500),e)}}async function $e(r,e,t){e.throwIfAborted();let s,n,i=new Promise((o,a)=>{s=setTimeout(()=>o(void 0),Math.
    max(0,r-Date.now())),n=()=>a(e.reason),e.addEventListener("abort",n)});return Promise.race(t===void 0?[i]:[t,i]).finally(()=>{clearTimeout(s),n&&e.removeEventListener(
    "abort",n)})}var mu=1e3;function Vs(r){return e=>{let t=Gs(e,r);if(t.length>0)return t;let s=e.sentinels.flatMap(({address:i,view:o})=>(o?.replicas.filter(({priority:c})=>c===
    0)??[]).map(c=>`Sentinel ${i}: may not promote ${b(c)} (priority 0)`)),n=r.servers<2?["a replica to switch to"]:[];return[...zt(e,r),...s,...n]}}function Sa(r){
    return e=>e.sentinels.filter(({view:s})=>s!==void 0&&s.named!==r).length>e.sentinels.length/2?[]:[`another master: the Sentinels name ${r}`]}async function Ys(r,e,t,s){
    let n=Date.now()+Math.max(e,mu),i=["the first answers"];for(;;){let o=await $e(n,s,dt(r));if(o!==void 0&&(i=t(o)),o!==void 0&&i.length===0)return o;if(Date.now()>=
    n)return j(i);await $e(Math.min(n,Date.now()+en),s)}}async function ka(r,e){let t=Date.now()+L.flowing;for(;!r.flowing;){if(Date.now()>t){let s=L.flowing/1e3;throw new v(
    `not each writer had a write acknowledged within ${s} s: ${r.lastError}`)}await(0,ga.setTimeout)(20,void 0,{signal:e})}}var _a=require("node:crypto"),je=class{prefix=`redis-sentinel:verification:${(0,_a.randomBytes)(8).toString("hex")}`;written=new Set;name(e){return`${this.prefix}\
    :${e}`}toWrite(e){let t=this.name(e);return this.written.add(t),t}get toDelete(){return[...this.written]}};var ba=require("node:timers/promises");var gu=500,Su=1800,Wt=class{constructor(e,t,s){this.settings=e;this.drill=t;this.keys=s;this.connections=Array.from({length:t.writers},()=>new Ht(e))}settings;drill;keys;acks=[];refused=0;unanswered=0;connections;served=new Set;running=Promise.
    resolve();stopped=!1;refusal="";start(){this.running=Promise.all(this.connections.map((e,t)=>this.write(e,t)))}get flowing(){return this.served.size===this.drill.
    writers}get lastError(){return this.refusal||(this.connections.find(({open:e})=>!e)?.lastError??"none")}async stop(){this.stopped=!0,await this.running;for(let e of this.
    connections)e.close()}async write(e,t){let{writers:s,limitSeconds:n}=this.drill,i=Math.max(1e3/Zs,1e3*s*n/tn),o=performance.now();for(let a=0;!this.stopped;a++)
    e.open?await this.writeOnce(e,t,String(a)):this.refused++,o=Math.max(o+i,performance.now()),await(0,ba.setTimeout)(o-performance.now())}async writeOnce({redis:e},t,s){
    let n=this.keys.toWrite(`drill:${t}:${s}`),i=Math.max(1,this.settings.minReplicas),o=e.set(n,s,"EX",Su),a=e.wait(i,gu).catch(()=>0);try{await o;let c=performance.
    now();this.served.add(t),this.acks.push({key:n,value:s,at:c,confirmed:await a>=i})}catch(c){await a,Gt(c)?(this.refused++,this.refusal=E(c)):this.unanswered++}}};var xa=require("node:timers/promises");var wa=500;async function Ea(r,e,t){let{masterName:s}=r,n=r.sentinels(),i=e%n.length,o=n[i];if(!o)return{kind:"refused",message:"there is no Sentinel to ask"};let a=[
    "SENTINEL","GET-MASTER-ADDR-BY-NAME",s],c=await(t?.(i,a,wa)??vo(o,a,wa)),u=`Sentinel ${o.host}:${o.port}`;if(c.kind!=="reply")return{...c,message:`${u}: ${it(c)}`};
    let f=Yt(c.reply);return f?ku(r.server(f.host,f.port)):{kind:"error",message:`${u} knows no master '${s}'`}}async function ku(r){let e=X.open(r),t=await e.send(
    ["ROLE"],r.connectTimeoutMs??1e3);if(t.kind==="reply"&&$(t.reply)&&t.reply[0]==="master")return e;e.close();let s=`${r.host}:${r.port}`;return t.kind!=="reply"?
    {...t,message:`${s}: ${it(t)}`}:{kind:"error",message:`${s} is not master`}}var Pa=500,Ta=1e3;async function va(r,e){let t=new Map;return await Aa(r,e,"MGET",(s,n)=>{let i=$(n)?n:[];for(let[o,a]of s.entries())t.set(a,typeof i[o]=="strin\
    g"?i[o]:null)}),t}function Ra(r,e){return Aa(r,e,"UNLINK",()=>{})}async function Aa(r,e,t,s){let n=Date.now()+L.readBack,i=_u(r),o;try{for(let a=0,c=0;a<e.length;){
    let u=e.slice(a,a+Pa),f=o??await Ea(i,c++);o=f instanceof X?f:void 0;let h=f instanceof X?await f.send([t,...u],Ta):f;if(h.kind==="reply")s(u,h.reply),a+=Pa;else{
    if(o?.close(),o=void 0,Date.now()>n)throw new Error(it(h));await(0,xa.setTimeout)(50)}}}finally{o?.close()}}function _u({masterName:r,sentinels:e,user:t,password:s,
    sentinelPassword:n,tls:i}){let o=Ta;return{masterName:r,sentinels:()=>e.map(a=>({...a,user:t,password:n,tls:i,connectTimeoutMs:o})),server:(a,c)=>({host:a,port:c,
    user:t,password:s,tls:i,connectTimeoutMs:o})}}var Ma=require("node:timers/promises");var Kt=require("node:timers/promises");var Oa=5e3,Qt=class{constructor(e,t){this.settings=e;let[s=""]=D(t),n=t.servers.map(({address:i})=>i);this.master=Ca(s),this.replicas=n.filter(i=>i!==s).map(Ca)}settings;master;replicas;async everyoneAnswers(){
    let e=[...this.settings.sentinels,this.master,...this.replicas];await Promise.all(e.map(t=>this.ask(t,"PING"))).catch(t=>{throw new v(`refused, the master was n\
    ot moved: ${E(t)}`)})}async downAfter(e){return(await this.asSeenBy(e)).downAfterMs}pause(e){return this.ask(this.master,"CLIENT","PAUSE",Math.round(Math.min(e,
    Oa)),"WRITE")}unpause(){return this.ask(this.master,"CLIENT","UNPAUSE").catch(()=>{})}async caughtUp(e){let t=Number((await this.info(this.master)).get("master_\
    repl_offset"));for(;;){let s=await Promise.all(this.replicas.map(i=>this.info(i))),n=this.replicas.filter((i,o)=>!(s[o]?.get("master_link_status")==="up"&&Number(
    s[o]?.get("slave_repl_offset"))>=t));if(!e())return`no time left for a switch; behind were ${n.map(b).join(", ")||"none"}`;if(n.length===0)return;await(0,Kt.setTimeout)(
    10)}}async order(e,t){for(;;)try{await this.ask(e,"SENTINEL","FAILOVER",this.settings.masterName);return}catch(s){if(!se(s)||!t())return E(s);await(0,Kt.setTimeout)(
    50)}}async promoted(e,t){let s=Math.min(Oa,t),n=setInterval(()=>this.pause(s).catch(()=>{}),s/3);try{return await this.promotedBy(e,performance.now()+L.promoted)}finally{
    clearInterval(n)}}async promotedBy(e,t){for(let s=0;s<2&&performance.now()<t;await(0,Kt.setTimeout)(20)){let[n,...i]=await Promise.all([this.asSeenBy(e).catch(()=>{}),
    ...this.replicas.map(c=>this.ask(c,"ROLE").catch(()=>[]))]),o=this.replicas.find((c,u)=>bu(i[u])==="master");if(o)return o;s=n===void 0||n.master.flags.includes(
    "failover_in_progress")?0:s+1}}retire(e){return U(F.to(this.master,ne(this.settings)),async s=>{await s.call("REPLICAOF",e.host,e.port),await s.call("CLIENT","K\
    ILL","TYPE","normal","SKIPME","yes")}).then(()=>!0,()=>!1)}async info(e){return Vt(String(await this.ask(e,"INFO","replication")))}async asSeenBy(e){return js(await this.
    ask(e,"SENTINEL","MASTER",this.settings.masterName))}ask(e,t,...s){return U(F.to(e,ne(this.settings)),n=>n.call(t,...s))}};function bu(r){return $(r)?r[0]:void 0}
    function Ca(r){let e=_e(r);if(e===void 0)throw new v(`'${r}' is not an address`);return e}var wu=1500,Eu=3,Pu=1e3;async function Da(r,e,t,s){let n=new Qt(r,e),i=[];for(let o=0;o<Eu&&(o===0||performance.now()<t);o++){o>0&&await(0,Ma.setTimeout)(Pu,void 0,
    {signal:s});let a=r.sentinels[o%r.sentinels.length];await n.everyoneAnswers();let c=await xu(n,a).catch(u=>{throw new v(`the master was not moved: ${E(u)}`)});if(typeof c!=
    "string")return c;i.push(`Sentinel ${b(a)}: ${c}`)}throw new A(`no switch of the master in ${i.length} attempts (${i.join("; ")}); writes go on as before`,"a Se\
    ntinel that promotes a replica with all writes","look at the logs of this Sentinel and of the replicas: their links, their priority, a failover shortly before")}
    async function xu(r,e){let t=await r.downAfter(e),s=performance.now(),n=()=>performance.now()-s,i=()=>n()<Math.min(wu,.4*t),o=!0;try{await r.pause(.9*t);let a=await r.
    caughtUp(i);if(a)return a;let c=await r.order(e,i);if(c)return c;o=!1;let u=await r.promoted(e,t);return o=u===void 0||await r.retire(u),u?{to:b(u),orderedAt:s,
    pausedMs:n()}:"gave up without promoting a replica"}finally{o&&await r.unpause()}}async function La(r,e){let t=await Tu(r,e),s=new je,n=new Wt(r.settings,r.drill,s),i=()=>{};process.on("unhandledRejection",i);try{let{story:o,failure:a}=await vu(
    r,t,n);return await Ru(r,o,n,a)}finally{await n.stop(),await Ra(r.settings,s.toDelete).catch(o=>{r.say(`keys may be left, and go by themselves within half an ho\
    ur: ${E(o)}`)}),process.off("unhandledRejection",i)}}async function Tu({settings:r,stop:e},t){let s=t.filter(({verdict:i})=>i!=="healthy").map(({name:i})=>i);if(s.
    length>0)throw Ia(`${j(s)} not healthy`,"fix what is said there");let n=await Ys(r,L.promotable,Vs(r),e);if(typeof n!="string")return n;throw Ia(n,"bring back e\
    very server and Sentinel, and see that each replica may be promoted")}function Ia(r,e){return new v(`refused, nothing was done, for a failover wants all its red\
    undancy: ${r}; ${e}`)}async function vu({settings:r,drill:e,say:t,stop:s},n,i){let[o=""]=D(n),a=performance.now(),c=a+e.limitSeconds*1e3,u={from:o,began:a},f,h=async y=>{
    let g=await Ys(r,c-performance.now(),y,s);if(typeof g!="string")return g;throw new v(`after ${e.limitSeconds} s (the drill's limit) still missing: ${g}`)};i.start();
    try{await ka(i,s),await(0,zs.setTimeout)(L.steady,void 0,{signal:s}),e.mode==="switchover"?(t(`${e.writers} writers at work; switching the master, ${o}`),u={...u,
    ...await Da(r,n,c,s)}):t(`${e.writers} writers at work; now make the master fail, ${o}: ${e.limitSeconds} s for all of it`);let y=Sa(o);u={...u,to:D(await h(y)).
    find(g=>g!==o)},await h(g=>[...y(g),...Vs(r)(g)]),u={...u,healthyAt:performance.now()},await(0,zs.setTimeout)(L.steady,void 0,{signal:s})}catch(y){if(s.aborted)
    throw s.reason;f=y}return await i.stop(),{story:{...u,ended:performance.now()},failure:f}}async function Ru({settings:r,drill:e,measured:t},s,n,i){let o=i===void 0||
    i instanceof A?[]:[E(i)],a=new Map(n.acks.map(({key:f,value:h})=>[f,h])),c=`${n.acks.length} writes acknowledged, none read back`;try{a=await va(r,[...a.keys()]);
    let f=ca(s,n,a,e.writers);t(f),c=ua(f)}catch(f){o.push(`no master to read the writes from: ${E(f)}`)}let u=da(s,n,a,e);if(i instanceof A&&u.unshift(i),u.length>
    0)throw new A([...u.map(f=>f.found),...o,c].join("; "),`no ${e.mode==="switchover"?"":"confirmed "}write lost, and healthy again in time`,[...new Set(u.map(f=>f.
    fix))].join("; "));if(o.length>0)throw new v([...o,c].join("; "));return c}async function Ba(r,e,t){let s=[],n={waiting:e.waiting,checked:o=>{s.push(o),e.checked(o)}},i=await Au(r,n,t);return i!==void 0&&await Ou(r,n,t),r.drill!==void 0&&
    n.checked(await Cu(r,r.drill,s,e,t)),(i&&D(i)[0])??null}async function Au(r,e,t){let s=Date.now(),n;return e.checked(await Xt("readiness",async()=>(n=await ya(r,
    e.waiting,t),`${Bu(n)} after ${((Date.now()-s)/1e3).toFixed(1)} s`))),n}async function Ou(r,e,t){let s=new lt(r),n=new je,i,o=AbortSignal.any([t,AbortSignal.timeout(
    6e4)]),a={settings:r,client:s,keys:n,survey:()=>(i??=ma(r,o),i)};for(let u of aa(r))e.checked(await Mu(u,a,o));let c=await Du(a);c!==void 0&&e.checked(c),s.close()}
    async function Cu(r,e,t,s,n){let i,o=u=>s.waiting(u,"drill"),a=u=>{i=u},c=await Xt("drill",()=>La({settings:r,drill:e,say:o,measured:a,stop:n},t));return i===void 0?
    c:{...c,figures:i}}function Mu(r,e,t){return Xt(r.name,()=>Iu(r.run(e),t))}async function Xt(r,e){let t=Date.now(),s=await e().then(n=>({verdict:"healthy",found:n}),
    n=>n instanceof A?{verdict:"unhealthy",found:n.found,expected:n.expected,fix:n.fix}:se(n)?{verdict:"unhealthy",found:`error reply '${E(n)}'`,expected:"no error",
    fix:"see the server's log for this error"}:{verdict:"unknown",found:E(n)});return{name:r,milliseconds:Date.now()-t,...s}}async function Du({client:r,keys:e,settings:t}){
    let s=e.toDelete;if(s.length!==0)try{await r.call("DEL",...s)}catch{let n=await Xt("clean-up",async()=>{try{return await U(new lt(t),i=>i.call("DEL",...s)),"del\
    eted over a second connection"}catch(i){throw new v(`keys may be left, delete them with DEL ${s.join(" ")}: ${E(i)}`)}});return n.verdict==="healthy"?void 0:n}}
    function Iu(r,e){return new Promise((t,s)=>{let n=()=>s(Nu(e.reason)?Lu():e.reason);r.then(t,s).finally(()=>e.removeEventListener("abort",n)),e.aborted&&n(),e.addEventListener(
    "abort",n)})}function Lu(){return new v(`the time for all checks was up (${6e4/1e3} s)`)}function Nu(r){return r instanceof DOMException&&r.name==="TimeoutError"}
    function Bu(r){let e=D(r),t=r.servers.find(({address:s})=>s===e[0])?.view?.online.length??0;return`${r.sentinels.length} Sentinels, master ${e.join(" or ")}, ${t}\
     replicas linked`}var $a=new Date,Ws=[],ja=new AbortController,Ks={waiting:(r,e)=>console.log(cn(r,e)),checked:r=>{Ws.push(r),console.log(ln(r))}};process.once("SIGTERM",()=>ja.abort(
    new Error("the verification was ended from outside (SIGTERM)")));$u().then(r=>process.exit(r));async function $u(){let r=null;try{let s=ju();s&&(r=await Ba(s,Ks,
    ja.signal))}catch(s){Ks.checked({name:"verification",verdict:"unknown",milliseconds:0,found:E(s)})}let e=dn(Ws),t={report:"redis-sentinel-verification",version:1,
    topology:process.env.TOPOLOGY??"",mode:process.env.MODE??"verify",verdict:e,exitCode:an[e],startedAt:$a.toISOString(),milliseconds:Date.now()-$a.getTime(),master:r,
    checks:Ws};return console.log(JSON.stringify(t)),t.exitCode}function ju(){try{return on(process.env)}catch(r){if(!(r instanceof Ge))throw r;for(let e of r.problems)
    Ks.checked({name:"environment",verdict:"unknown",milliseconds:0,found:e});return}}
immutable: true

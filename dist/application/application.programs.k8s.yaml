apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    redis-sentinel.cdk8s.io/topology: application
  name: application-agent-e76d46ee
data:
  agent.cjs: |
    // Joins and runs the 2 parts of program addc0d51, which is too large for one ConfigMap.
    const read = (_, index) => require('node:fs').readFileSync(__filename + '.part' + (index + 1), 'utf8');
    const scope = { exports, require, module, __filename, __dirname };
    require('node:vm')
      .compileFunction(Array.from({ length: 2 }, read).join(''), Object.keys(scope), { filename: __filename })
      .apply(exports, Object.values(scope));
  agent.cjs.part1: |
    "use strict";var Uh=require("node:fs");var gm=require("node:crypto"),fo=require("node:fs"),La=require("node:path");var sd={downAfter:jt("DOWN_AFTER_MS",1,100),failoverTimeout:jt("FAILOVER_TIMEOUT_MS",1,1e3),whenEmpty:Kh("WHEN_EMPTY",["stay-down","start"]),whenEmptyAfter:jt("\
    WHEN_EMPTY_AFTER",1e3),whenAbandonedAfter:jt("WHEN_ABANDONED_AFTER",1e3),minReplicas:{variable:"MIN_REPLICAS",write:t=>t,read:t=>t.number("MIN_REPLICAS",0,99)},
    maxLag:jt("MAX_LAG",1e3),strict:mr("FENCE"),holdsReplies:mr("HOLDS_REPLIES"),syncsWrites:mr("SYNCS_WRITES"),detectNodeLoss:mr("DETECT_NODE_LOSS"),grace:jt("GRAC\
    E",1e3,1)};function jt(t,e,n=0){return{variable:t,write:r=>r/e,read:r=>r.number(t,n,864e5/e)*e}}function mr(t){return{variable:t,write:e=>e?"yes":"no",read:e=>e.
    oneOf(t,["yes","no"])==="yes"}}function Kh(t,e){return{variable:t,write:n=>n,read:n=>n.oneOf(t,e)}}var od=Object.keys(sd);function id(t){return Object.fromEntries(od.map(e=>[e,sd[e].read(t)]))}function ad(t){return Object.fromEntries(od.map(e=>[e,t[e]]))}function $t({detectNodeLoss:t,
    holdsReplies:e}){return t&&!e}function Ye(t){let e=new Map;for(let n of t.split(/\r?\n/)){let r=n.indexOf(":");r>0&&!n.startsWith("#")&&e.set(n.slice(0,r),n.slice(r+1))}return e}function Bt(t){
    let e=Ye(t),n=e.get("role");if(n===void 0)return;let r=n==="slave",s=e.get("master_link_status")==="up";return{role:r?"replica":"master",loading:e.get("loading")===
    "1",offset:te(e,r?"slave_repl_offset":"master_repl_offset",0),priority:te(e,"slave_priority",-1),master:e.get("master_host")??"",linkUp:s,syncing:e.get("master_\
    sync_in_progress")==="1",heardMs:r?Do(e,"master_last_io_seconds_ago"):0,linkDownMs:r&&!s?Do(e,"master_link_down_since_seconds"):0,replicas:Xh(e).map(({host:o,offset:i,
    lagMs:a,state:d})=>({address:o,offset:i,lagMs:a,online:d==="online"})),replicationId:e.get("master_replid")??"",streamOffset:e.get("repl_backlog_active")==="1"?
    te(e,"master_repl_offset",0):void 0,changes:te(e,"rdb_changes_since_last_save",0),rewriting:e.get("aof_rewrite_in_progress")==="1"||e.get("aof_rewrite_scheduled")===
    "1"}}function hr(t){return[...t.matchAll(/^db\d+:keys=(\d+)/gm)].reduce((e,[,n])=>e+Number(n),0)}function Xh(t){let e=[];for(let[n,r]of t){if(!/^slave\d+$/.test(
    n))continue;let s=Sn(r);e.push({host:s.get("ip")??"",port:te(s,"port",0),state:s.get("state")??"",offset:te(s,"offset",0),lagMs:Do(s,"lag")})}return e}function Sn(t){
    return new Map(t.split(",").map(e=>e.split("=",2)))}function te(t,e,n){let r=Number(t.get(e)??Number.NaN);return Number.isNaN(r)?n:r}function Do(t,e){let n=te(t,
    e,-1);return n<0?Number.POSITIVE_INFINITY:n*1e3}function Z(t){return Array.isArray(t)}function dd(t){let e=t.split(" ",1)[0]??"";return e==="LOADING"||e==="BUSY"||e==="MASTERDOWN"||e==="MISCONF"||t.startsWith(
    "ERR max number of clients")?"busy":e==="WRONGPASS"||e==="NOAUTH"||e==="NOPERM"?"denied":"error"}function tt(t){return t.kind!=="silent"?t.message:t.message??`n\
    o reply within ${Math.round(t.afterMs)} ms`}function Pe(t){let e=nt(t),n=r=>Number(e.get(r)??-1);return{master:Fo(e),configEpoch:n("config-epoch"),quorum:n("quorum"),downAfterMs:n("down-after-milliseconds"),
    replicaCount:n("num-slaves"),otherSentinelCount:n("num-other-sentinels"),failoverState:e.get("failover-state")??"",heardMs:n("last-ok-ping-reply"),pingPendingMs:n(
    "last-ping-sent")}}function yr(t){return Z(t)?t.map(e=>Fo(nt(e))):[]}function Wt(t){return(Z(t)?t.map(nt):[]).map(n=>({...Fo(n),priority:Number(n.get("slave-pri\
    ority")??-1),linkUp:n.get("master-link-status")==="ok",master:(n.get("master-host")??"").replace("?",""),...n.get("role-reported")==="master"&&{reportedMaster:!0}}))}
    function gr(t){if(!Z(t)||typeof t[0]!="string")return;let e=Number(t[1]);return e>0&&e<65536?{host:t[0],port:e}:void 0}function nt(t){let e=new Map;if(Z(t))for(let n=0;n+1<t.length;n+=2)e.set(String(t[n]),String(t[n+1]));return e}function Fo(t){return{id:t.get("runid")??"",host:t.
    get("ip")??"",port:Number(t.get("port")??0),flags:(t.get("flags")??"").split(",").filter(e=>e!=="")}}function cd(t,e){let{current:n,resolved:r,former:s,now:o}=t,i=Object.entries(r).filter(([c,l])=>l!==n[c]);if(i.length===0)return{};let a=Object.fromEntries(i);return!e||
    JSON.stringify(e.changed)!==JSON.stringify(a)?{pending:{changed:a,since:o}}:i.some(([,c])=>s.includes(c))&&o-e.since<45e3?{pending:e}:{adopt:a}}function ld(t,e,n){
    let{master:r,sentinel:s,isChangingMaster:o}=t,i=zh(t),{restartedAt:a}=e,d=s?.isOutdated?e.outdatedSince??n:void 0,c=r!==void 0&&!r.listsFormerReplica&&!o,u=d!==
    void 0&&n-d>=1e4||c&&(s?.isOutdated||s?.listsFormerReplica),p=a===void 0||n-a>=1e4;return u&&p?{orders:[...i,"restart-sentinel"],memory:{restartedAt:n}}:{orders:i,
    memory:{outdatedSince:d,restartedAt:a}}}function zh({replica:t,master:e,isChangingMaster:n}){return!t||!e||t.isSyncing||n?[]:t.usesFormerMaster?["follow-new-add\
    ress"]:e.listsThisReplicaAsFormer?["reconnect-to-master"]:[]}function rt(t,e){let n=t+e;if(e<250)return n;let r=Math.min(e,1e3);return Math.max(Math.floor(n/r)*r,n-e*.25)}var B=class{constructor(e){this.period=e}period;doneAt=Number.
    NEGATIVE_INFINITY;get due(){return rt(this.doneAt,this.period)}startIfDue(e){return e<this.due?!1:(this.doneAt=e,!0)}makeDue(){this.doneAt=Number.NEGATIVE_INFINITY}};var Qh={};function g(t,e=Qh,n=""){return{name:t,fields:e,text:n}}function ud({name:t,fields:e,text:n}){let r=t;for(let[s,o]of Object.entries(e))o!==void 0&&(r+=
    ` ${s}=${o}`);return n===""?r:/^[:;,]/.test(n)?r+n:`${r} ${n}`}var Ko=require("node:fs"),vt=require("node:path"),vd=require("node:timers/promises");var ve=require("node:fs"),Te=require("node:fs/promises"),jo=require("node:path"),$o=require("node:zlib"),Sr=384;function U(t,e){let n=`${t}.new`;(0,ve.writeFileSync)(
    n,e,{mode:Sr}),(0,ve.renameSync)(n,t)}async function ee(t,e){let n=`${t}.new`,r=await(0,Te.open)(n,"w",Sr);try{await(0,Te.writeFile)(r,e),await r.sync()}finally{
    await r.close()}await(0,Te.rename)(n,t),await de((0,jo.dirname)(t))}function Ut(t){return`${JSON.stringify({...t,checksum:(0,$o.crc32)(JSON.stringify(t))})}
    `}function Bo(t){try{let{checksum:e,...n}=JSON.parse(t??"");return e===void 0||e===(0,$o.crc32)(JSON.stringify(n))?n:void 0}catch{return}}async function Wo(t,e){
    for(let n of Ho(t))await ee(n,Ut(e))}function Uo(t){let e=Ho(t).filter(r=>(0,ve.existsSync)(r)),n=e.map(r=>Bo(x(r))).find(r=>r!==void 0);if(e.length>0&&!n)throw new Error(
    "no copy is intact");return n}async function pd(t){let e=Uo(t);return!e||Ho(t).every(n=>x(n)===Ut(e))?!1:(await Wo(t,e),!0)}function Ho(t){return[t,`${t}.copy`]}
    async function st(t,e){e?await(await(0,Te.open)(t,"a",Sr)).close():await(0,Te.rm)(t,{force:!0}),await de((0,jo.dirname)(t))}async function de(t){let e=await(0,Te.open)(
    t,"r");try{await e.sync()}finally{await e.close()}}function x(t){try{return(0,ve.readFileSync)(t,"utf8")}catch{return}}function X(t){(0,ve.rmSync)(t,{force:!0})}
    function Ie(t,e){(0,ve.writeFileSync)(t,e,{mode:Sr})}var md=require("node:dns/promises"),ot=require("node:fs"),vr=require("node:net"),Vo=require("node:path"),hd=require("node:timers/promises");var Jh="hosts",Zh=500;async function yd(t){let{settings:e,resolve:n=Yo,everyMs:r=Zh}=t,s=qo(e);if(s)return s;let o=[...new Set([...e.servers,...e.sentinels])],i=new Map,
    a=new Set,d=async u=>{a.has(u)||i.has(u)||(a.add(u),await n(u).then(p=>i.set(u,p),()=>{}),a.delete(u))};for(;;){let u=(0,hd.setTimeout)(r);await Promise.race([Promise.
    all(o.map(d)),u]);let p=o.filter(f=>!i.has(f));if(p.length===0)break;t.waiting(`names do not resolve: ${p.join(" ")} (check clusterDomain, that the Service exis\
    ts, that DNS works, and that the NetworkPolicies allow DNS)`),await u}let c=u=>u.map(p=>i.get(p)),l={servers:c(e.servers),sentinels:c(e.sentinels)};return Go(e,
    l),l}function Go(t,{servers:e,sentinels:n}){U(Sd(t),`${e.join(" ")}
    ${n.join(" ")}
    `)}async function Yo(t){return(0,vr.isIP)(t)!==0?t:(await(0,md.lookup)(t)).address}function gd({servers:t,sentinels:e,runDir:n},r){let o=[...new Map([...fd(t,r.
    servers),...fd(e,r.sentinels)])].filter(([a])=>(0,vr.isIP)(a)===0).map(([a,d])=>`${d} ${ke(a)}`),i=(0,Vo.join)(n,Jh);(0,ot.statSync)(i,{throwIfNoEntry:!1})?.isDirectory()&&
    (0,ot.rmdirSync)(i),(0,ot.writeFileSync)(i,`${["127.0.0.1 localhost","::1 localhost",...o].join(`
    `)}
    `,{mode:420})}function fd(t,e){return t.map((n,r)=>[n,e[r]])}function ke(t){return t.replace(/\.$/,"")}function qo(t){try{let[e=[],n=[]]=(0,ot.readFileSync)(Sd(
    t),"utf8").split(`
    `).map(s=>s.split(" ").filter(o=>(0,vr.isIP)(o)!==0));return e.length===t.servers.length&&n.length===t.sentinels.length?{servers:e,sentinels:n}:void 0}catch{return}}
    function Sd({runDir:t}){return(0,Vo.join)(t,"located")}var ey=5e3,Xo="former-addresses.json",zo="sentinel.outdated";function wr(t){return JSON.parse(x((0,vt.join)(t,Xo))??"{}")}function wd(t){return(0,Ko.existsSync)(
    (0,vt.join)(t,Xo))}function bd(t){return(0,Ko.existsSync)((0,vt.join)(t,zo))}function Ed(t){X((0,vt.join)(t,zo))}async function Rd(t,e){let{settings:n,resolve:r=Yo,
    everyMs:s=ey}=t,o=[...e.servers,...e.sentinels],i=[...n.servers,...n.sentinels],a=Object.fromEntries(i.map((l,u)=>[l,o[u]])),d=Object.keys(wr(n.runDir)),c;for(;;){
    await(0,vd.setTimeout)(s);let l={};for(let p of Object.keys(a)){let f=await r(p).catch(()=>{});f!==void 0&&(l[p]=f)}let u=cd({current:a,resolved:l,former:d,now:performance.
    now()},c);if(c=u.pending,!!u.adopt)return ty(n,a,u.adopt),u.adopt}}function ty(t,e,n){let{runDir:r}=t,s={...e,...n},o=Object.keys(n).map(c=>[e[c],c]),a=[...Object.
    entries(wr(r)),...o].filter(([c])=>!Object.values(s).includes(c));U((0,vt.join)(r,Xo),JSON.stringify(Object.fromEntries(a))),Ie((0,vt.join)(r,zo),"");let d=c=>c.
    map(l=>s[l]);Go(t,{servers:d(t.servers),sentinels:d(t.sentinels)})}var ny=1e3,ry=1e3,br=class{constructor(e,n,r){this.context=e;this.transport=n;this.hooks=r}context;transport;hooks;schedule=new B(ny);memory={};isRunning=!1;tick(e){
    return this.schedule.startIfDue(e)&&!this.isRunning&&(this.isRunning=!0,this.repair().finally(()=>{this.isRunning=!1})),this.schedule.due}async repair(){let{settings:e,
    plan:n,clock:r,log:s}=this.context,o=n.hasServer?this.transport.servers.link(n.me):void 0;e.tls||await vn(o,"CONFIG","SET","replica-announce-ip",n.me);let{usage:i,
    master:a}=await this.observe(),{orders:d,memory:c}=ld(i,this.memory,r.now());this.memory=c;for(let l of d)s(g("address-repair",{order:l,master:a})),l==="restart\
    -sentinel"?this.hooks.restartSentinel():l==="reconnect-to-master"?await vn(o,"CLIENT","KILL","TYPE","master"):this.hooks.reapplyRole()}async observe(){let{plan:e,
    memberNames:n}=this.context,{canonical:r,isFormer:s}=n,o=m=>m?.role==="replica"?r(m.master):void 0,i=()=>e.hasServer?this.info(e.me):void 0,a=await this.observeSentinel(),
    d=o(await i())??a?.master,l=(d===void 0?void 0:(await this.info(d))?.replicas)?.map(({address:m})=>m).filter(s),u=await i();return{usage:{replica:u!==void 0&&d!==
    e.me&&o(u)===d&&d!==void 0?{usesFormerMaster:s(u.master),isSyncing:u.syncing}:void 0,master:l&&{listsFormerReplica:l.length>0,listsThisReplicaAsFormer:l.map(r).
    includes(e.me)},sentinel:a,isChangingMaster:this.hooks.isChangingMaster()},master:d}}async observeSentinel(){let{settings:e,plan:n,memberNames:r}=this.context;if(!n.
    hasSentinel)return;let s=this.transport.sentinels.link(n.nearest),o=await vn(s,"SENTINEL","MASTER",e.masterName),i=await vn(s,"SENTINEL","REPLICAS",e.masterName);
    if(o===void 0||i===void 0)return;let{host:a}=Pe(o).master;return{master:r.canonical(a),isOutdated:bd(e.runDir)||r.isFormer(a),listsFormerReplica:Wt(i).some(d=>r.
    isFormer(d.host))}}async info(e){let n=await vn(this.transport.servers.link(e),"INFO","replication","persistence");return typeof n=="string"?Bt(n):void 0}};function vn(t,...e){
    return new Promise(n=>{t||n(void 0),t?.ask(e,r=>n(r.kind==="reply"?r.reply:void 0),ry)})}var pi=require("node:fs/promises"),Pt=require("node:path");function Md(t,e){let n=Ad(t),r=Ad(e);for(let s=0;s<3;s++){let o=(n[s]??0)-(r[s]??0);if(o!==0)return o>0}return!0}function xd(t){return/\bv=(\d\S*)/.exec(t)?.[1]}
    function Ad(t){return t.split("-",1).join().split(".").map(Number)}var sy={"maxmemory-policy allkeys-lrm":{engine:"redis",version:"8.6.0"},"maxmemory-policy volatile-lrm":{engine:"redis",version:"8.6.0"},"repl-rdb-channel":{engine:"\
    redis",version:"8.0.0"},"replica-full-sync-buffer-limit":{engine:"redis",version:"8.0.0"},"dual-channel-replication-enabled":{engine:"valkey",version:"9.1.1"}};
    function oy(t){return sy[t]}function iy(t,e,n){let r=oy(t);return!r||r.engine===e&&Md(n,r.version)}function Od(t,e,n){let r=t.split(`
    `),s=o=>[o,o.split(" ",1).join()].every(i=>iy(i,e,n));return r.filter(s).join(`
    `)}var _d=require("node:crypto"),Qo=require("node:fs"),Jo=require("node:path");var Pd=require("node:crypto"),wt=["agent","replication","sentinel","exporter","mover","gateway","diagnostics"],Td="backup";function we(t,e){return(0,Pd.createHmac)(
    "sha256",t).update(`redis-sentinel user ${e}`).digest("base64url")}function z(t){return`"${t.replace(/[\\"]/g,"\\$&")}"`}function Id({used:t,accepted:e},n=[]){let r=(...o)=>["user default on",...o,"~* &* +@all",...n].join(" ");if(t===void 0)return n.length===0?[]:[r("nopass")];let s=`\
    requirepass ${z(t)}`;return e!==void 0?[s,r(z(`>${t}`),z(`>${e}`))]:n.length===0?[s]:[s,r(z(`>${t}`))]}var Nd={server:"users.acl",sentinel:"sentinel-users.acl"};function j({users:t},e,n){return n===void 0||t===void 0||t.default==="used"?{password:n}:{user:e,password:we(
    n,e)}}function Ht(t,e){return{user:j(t,"agent","").user,get used(){return j(t,"agent",e.used).password},get accepted(){return j(t,"agent",e.accepted).password}}}
    var Er=class{constructor(e,n,r){this.settings=e;this.passwords=n;this.userPasswords=r}settings;passwords;userPasswords;lines(e,n,r=[]){return this.settings.users?
    this.userLines(e).map(s=>[s,...r].join(" ")):[...Id(n,r),...this.userPasswords?this.userLines(e):[]]}userLines(e){return this.templates(e).map(({name:n,permissions:r})=>{
    let s=this.hashesOf(n,r);return s===void 0?`user ${n} ${r}`:`user ${n} ${Dd(s)} ${r}`})}internalUserCommands(e){let n=[];for(let{name:r,permissions:s}of this.templates(
    e)){let o=this.hasOwnSecret(r)?void 0:this.hashesOf(r,s);o&&n.push(kd(r,o))}return n}userPasswordCommand(e){return kd(e,this.userPasswords?.hashesOf(e)??[])}hashesOf(e,n){
    if(/^(off|on nopass)\b/.test(n))return;if(this.hasOwnSecret(e))return this.userPasswords?.hashesOf(e)??[];let{used:r,accepted:s}=this.passwords,o=wt.includes(e);
    return[r,s].flatMap(i=>i===void 0?[]:qe(o?we(i,e):i))}hasOwnSecret(e){return Cd(e)}templates(e){return Ld((0,Qo.readFileSync)((0,Jo.join)(this.settings.configDir,
    Nd[e]),"utf8"))}};function it({configDir:t}){let e=(0,Qo.readFileSync)((0,Jo.join)(t,Nd.server),"utf8");return Ld(e).flatMap(({name:n})=>Cd(n)?n:[])}function Cd(t){
    return t!=="default"&&!wt.includes(t)}function Ld(t){return t.split(`
    `).flatMap(e=>{let[,n,r]=/^user (\S+) (.+)$/.exec(e)??[];return n===void 0||r===void 0?[]:{name:n,permissions:r}})}function qe(t){return(0,_d.createHash)("sha25\
    6").update(t).digest("hex")}function Dd(t){return t.length===0?"off":["on",...t.map(e=>`#${e}`)].join(" ")}function kd(t,e){return["ACL","SETUSER",t,"resetpass",
    ...Dd(e).split(" ")]}var Vt=require("node:path"),ay={incomplete:"redis.incomplete",outdated:"redis.outdated","had-data":"sentinel/had-data"};function _e(t,e){return(0,Vt.join)(t,ay[e])}
    function wn(t){return(0,Vt.join)(t,"redis.repaired")}function bt(t){return(0,Vt.join)(t,"redis.snapshots")}function Rr(t){return(0,Vt.join)(t,"sentinel","addres\
    ses")}function Ar(t){return(0,Vt.join)(t,"redis.pid")}function h(t,e,n=dy){return{memory:t,orders:[],needs:n,why:e}}var dy={};var Fd={proposed:[]};function D(t){return Math.floor(t/2)+1}function be(t,e){return t.filter(n=>n<e).length>=D(e)}function Gt(t){let e=(s,o)=>o.epoch-s.epoch,[n]=t.
    flatMap(s=>s.settled??[]).sort(e),r=t.flatMap(s=>s.proposed).filter(({epoch:s})=>s>(n?.epoch??0)).sort(e).filter(({size:s},o,i)=>i.findIndex(a=>a.size===s)===o);
    return{settled:n,proposed:r}}function bn(t){let{settled:e,proposed:n}=Gt(t);return[...new Set([...e?[e]:[],...n].map(({size:r})=>r))]}function Zo(t,e){return t.stream&&t.stream.id===e.stream?.id?t.stream.offset>=e.stream.offset:e.maxEpoch===0?!0:t.epoch!==e.maxEpoch?t.epoch>e.maxEpoch:t.wasMaster&&
    !t.mayHaveLostWrites?!cy(t,e):t.wasMaster||e.wasMaster||e.mayHaveLostWrites||t.file?.epoch!==t.epoch||!e.file?!1:jd(t.file,e.file)}function jd(t,e){let n=t.epoch===
    e.epoch&&t.offset===e.offset;return En(t,e)>=0&&(n||!e.hasGap)}function cy({epoch:t,stream:e,file:n},r){if(e||r.mayHaveLostWrites)return!1;let s=n?.epoch===t?n.
    offset:-1;return r.stream&&!r.hasReadFile?s<r.stream.offset:r.file?.epoch===t&&s<r.file.offset}function $d(t){return t.repair==="torn"?{...t,mayHaveLostWrites:!0}:
    t}function Bd(t,e){let{epoch:n,file:r}=t;return n===0||!r||e.some(o=>o!==t&&o.wasMaster&&!o.mayHaveLostWrites&&Zo(o,t))?!1:e.every(o=>r.epoch>=o.maxEpoch&&o.file&&
    jd(r,o.file))}function Mr(t,e){return e.stream?t.stream?.id===e.stream.id&&t.stream.offset>=e.stream.offset:t.epoch!==e.epoch||t.wasMaster!==e.wasMaster?!1:!e.file||
    t.file!==void 0&&En(t.file,e.file)>=0}function En(t,e){return t.epoch-e.epoch||t.offset-e.offset||t.bytes-e.bytes}var Ee={epoch:0,coordinator:"",isWritable:!0,sizes:[]};function Rn(t,e){return t.epoch===e.epoch&&t.coordinator===e.coordinator}function ei(t,e){let n=t;for(let{ballot:r}of e)r.epoch>n.epoch&&(n=r);return n}function Wd({record:t,ballot:e}){if(t.promised.epoch>=e.epoch)return;let n=e.sizes.
    map(r=>({size:r,epoch:e.epoch}));return{...t,promised:e,membership:Gt([t.membership,{proposed:n}])}}function An({record:t,ballot:e}){return Rn(t.promised,e)}function Ud({
    ordinal:t,record:e,ballot:n},r){let{epoch:s,master:o,isWritable:i}=e.term,a={kind:"sealed",epoch:n.epoch,staysMaster:!1};return s<n.epoch||o===void 0?a:o!==t?{kind:"\
    follower",epoch:s,master:o}:r!==void 0&&r===e.joinedWith?.run?{kind:"leader",epoch:s,isWritable:i}:a}function ti(t,e){return e.filter(n=>n.position!==void 0&&Rn(
    n.ballot,t))}function Hd(t,e){if(!t.ballot.sizes.includes(t.size))return!1;let n=bn(e.map(({membership:d})=>d)),r=n.every(d=>e.filter(({ordinal:c})=>c<d).length===
    d),s=e.map(({position:d})=>d),o=s.some(({repair:d,isUnreadable:c})=>d==="shortened"||c);if(r&&o&&Bd(t.position,s))return!0;let i=d=>r?d:$d(d),a=e.filter(({position:d})=>Zo(
    i(t.position),i(d))).map(({ordinal:d})=>d);return n.every(d=>be(a,d))}function Et({ordinal:t,record:e,ballot:n,choice:r}){return r?.master===t&&e.term.epoch<n.epoch}
    function Vd(t,e,n){let{ordinal:r,size:s,record:o,ballot:i,choice:a,peers:d}=t;if(!a||!Et(t)||!Mr(e.position,a.position)||n&&!e.info.isOnDisk)return;let{epoch:c,
    isWritable:l,coordinator:u}=i,p=o.term.lineage??ni(d)??u,f=a.isForced||ly(t,a)?c:o.term.forcedIn,m={epoch:c,master:r,isWritable:l,startOffset:e.info.streamOffset??
    0,lineage:p,forcedIn:f},y=Yd(t,e,m);return y&&a.isForced?{...y,membership:{settled:{size:s,epoch:c},proposed:[]}}:y}function ly({ordinal:t,record:e,ballot:n,peers:r},{
    position:s}){let{master:o,isWritable:i}=e.term;if(n.isWritable||!i||o===void 0)return!1;let a=r.some(d=>d.ordinal===o&&d.ballot.epoch===n.epoch);return s.epoch===
    0||o!==t&&!a}function Rt({record:t,ballot:e,peers:n}){let r=({epoch:o,master:i})=>o===e.epoch&&i!==void 0;if(r(t.term))return t.term;let s=o=>o.term.master===o.
    ordinal&&!o.isLeading&&!o.isPreparing;return n.find(o=>r(o.term)&&!s(o))?.term}function Gd(t,e){let n=Rt(t);return n&&n.master!==t.ordinal?Yd(t,e,n):void 0}function Yd(t,{
    run:e,info:n,position:r},s){if(!An(t)||n.role!=="replica")return;let o=Gt([t.record,...t.peers].map(i=>i.membership));return{...t.record,term:s,membership:o,joinedWith:{
    run:e,replicationId:n.replicationId,position:r}}}function qd({ordinal:t,size:e,record:n,peers:r}){let{epoch:s,master:o}=n.term;if(n.membership.settled?.epoch===
    s)return;let i=r.filter(({term:d,hasCaughtUp:c})=>c&&d.epoch===s),a=o===t&&be([t,...i.map(d=>d.ordinal)],e)?{size:e,epoch:s}:r.find(({membership:d})=>d.settled?.
    epoch===s)?.membership.settled;return a&&{...n,membership:Gt([n.membership,{settled:a,proposed:[]}])}}function Kd(t,e,n){let r=Math.max(e,...bn(Qd(n).map(({membership:o})=>o)));
    return Array.from({length:r},(o,i)=>i).filter(o=>o!==t&&!n.some(i=>i.ordinal===o))}function Xd(t,e){let n=Qd(t),r=Math.max(e,...n.map(({term:a})=>a.epoch)),{epoch:s,
    isWritable:o}=ei({...Ee,epoch:r},n),i=n.flatMap(({ballot:a})=>a.sizes.map(d=>({size:d,epoch:a.epoch})));return{promised:{...Ee,epoch:s,isWritable:o},term:{epoch:r,
    isWritable:o,startOffset:0,lineage:ni(n)},membership:Gt([{proposed:i},...n.map(({membership:a})=>a)])}}function Mn({term:t},e){return e===void 0||t.lineage===void 0||
    t.lineage===e}function zd({term:t},e){let n=e.find(s=>s.isLeading&&!Mn(s,t.lineage));if(!n)return!1;let r=e.filter(s=>s.term.lineage===n.term.lineage).map(({ordinal:s})=>s);
    return be(r,n.size)}function Qd(t){let e=ni(t);return t.filter(n=>Mn(n,e))}function ni(t){let e=({term:r})=>t.filter(s=>s.term.lineage===r.lineage).length,n=t.filter(
    ({term:r})=>r.lineage!==void 0);return n.sort((r,s)=>Number(s.isLeading)-Number(r.isLeading)||e(s)-e(r)),n[0]?.term.lineage}var Yt=1e3,xn=400,uy=2.5*Yt,On="See the runbook 'Manual promotion'";function ce({agents:t,epochRecord:e}){let n=[];for(let{report:r}of t.values())Mn(r,e?.term.lineage)&&
    n.push(r);return n}function K({agents:t,epochRecord:e,now:n},r,s=uy){let o=r===void 0?void 0:t.get(r);if(!(!o||n-o.receivedAt>=s))return Mn(o.report,e?.term.lineage)?
    o.report:void 0}function ne(t){return[...t.agents.keys()].flatMap(e=>K(t,e)??[])}function W({plan:t,agents:e},n){return n===void 0?void 0:t.servers[n]??e.get(n)?.
    report.address}function xr(t,e){let n=t.plan.servers.indexOf(e??"");return n>=0?n:ce(t).find(r=>r.address===e)?.ordinal}function Re(t){let e=t.at(-1);return t.length===
    1?`server ${e}`:`servers ${t.slice(0,-1).join(", ")} and ${e}`}function O({incarnation:t}){let e=t?.record?.phase;return e!=="receiving"&&e!=="promoting"}var py=1e3;function N(t,e,n){let r=0,s=-1,o=!1,i=!1;for(let[l,u]of t.sentinels){let p=l===n?void 0:_(u,e);p&&(r++,o||=p.failoverInProgress,p.epoch>s&&(s=p.epoch,i=!1),p.epoch===
    s&&(i||=!p.failoverInProgress))}let a,d=!1;for(let[l,u]of t.sentinels){let p=l===n?void 0:_(u,e);p?.epoch!==s||i&&p.failoverInProgress||(a??=p.master,d||=p.master!==
    a)}if(d)return{answered:r,epoch:s,votes:0,failoverInProgress:o};let c=0;for(let[l,u]of t.sentinels){let p=l===n?void 0:_(u,e);p?.epoch===s&&p.master===a&&c++}return{
    answered:r,epoch:s,votes:c,failoverInProgress:o,master:a}}function _(t,e){return t?.view&&t.viewAt>=e?t.view:void 0}function Or(t,e){for(let n of t.sentinels.values())
    if(_(n,e)?.elected)return!0;return!1}function M(t,e){return t?.info&&t.infoAt>=e&&t.contact!=="refused"?t.info:void 0}var fy=2e3;function Pn(t){return t.linkUp&&
    t.heardMs<fy}function re(t,e,n=py){return t?t.pendingSince!==void 0&&e-t.pendingSince>=n?!0:t.contact==="silent":!1}function Ne(t){return t?.contact==="denied"||
    t?.contact==="untrusted"||t?.contact==="busy"}function C(t){return t.servers.get(t.plan.me)}function Tn({role:t,master:e},n){return t==="replica"&&e===n}function Ce(t){
    return C(t)?.infoAt??Number.NEGATIVE_INFINITY}function b(t){return t.server.state==="running"?M(C(t),t.server.since):void 0}function Jd(t){return C(t)?.contact===
    "refused"}function Le(t){return t.plan.servers.filter(e=>e!==t.plan.me)}function Pr({plan:t,sentinels:e},n){let r=(s,o)=>{let i=t.sentinels.filter(a=>e.get(a)?.
    contact===s);return i.length>0?`; ${o} ${i.join(" ")}`:""};return`${n} of ${t.sentinels.length} Sentinels reply, and ${D(t.sentinels.length)} are required`+r("d\
    enied","a changed password takes up to two minutes to reach all pods. These members refuse this pod's password:")+r("untrusted","a certificate error prevents co\
    nnections to")}var Zd=6e4,my=400,hy=1e3,yy=1e4,gy=13e3,Sy=500;function ec({strict:t,maxLag:e,downAfter:n}){let r=t?e:n;return Math.max(r-hy,Math.floor(r/2))}function Tr({now:t,
    busySince:e}){return e!==void 0&&t-e<gy}function tc(t,e,{isPatient:n,isNodeLost:r,isMaster:s}){let{plan:o,now:i,sentinel:a}=t,d=t.sentinels.get(o.nearest),c=_(d,
    a.since);if(!o.hasSentinel||a.state!=="running"||!d||!c)return h(e,"no Sentinel is running");let{busyAt:l,log:u}=vy(t,e.busyAt,s,c.master,d.viewAt-c.heardMs),p=n||
    l!==void 0?Zd:o.downAfter,f=r?my:p,m=e.ms===f&&e.run===a.run;if(m&&e.isConfirmed&&l===e.busyAt)return h(e,"down-after is set");let{orderedAt:y=-1/0}=e,v=m&&e.isConfirmed||
    c.downAfter===f&&d.viewAt>=y,S=!v&&(!m||i-y>=Sy);return{memory:{ms:f,run:a.run,isConfirmed:v,busyAt:l,orderedAt:S?i:y},orders:S?[{do:"set-down-after",ms:f}]:[],
    needs:{nearest:200},why:`setting down-after to ${f} ms`,log:u}}function vy(t,e,n,r,s){let{now:o,plan:i,busySince:a}=t,d=a===void 0?"running":o-a<yy?"busy":"unre\
    sponsive",c=n?d:K(t,i.servers.indexOf(r))?.server;if(c==="busy"){let l=g("busy",{downAfterMs:Zd,reason:"long-script"});return{busyAt:o,log:e===void 0?[l]:[]}}return e===
    void 0?{}:c!=="running"?{log:[g("busy-timeout")]}:s<=e?{busyAt:e}:{log:[g("down-after-restored",{reason:"master-replied"})]}}var Sc=require("node:path");var nc="relay.json",rc="/drain",sc="/heartbeat";var he=require("node:fs"),hc=require("node:net"),qt=require("node:path"),yc=require("node:tls");var wy="/etc/redis-sentinel/auth",zA=`${wy}/password`,by="/etc/redis-sentinel/sentinel-auth",QA=`${by}/password`;var ri="/etc/redis-sentinel/program",JA=`${ri}/backup.cjs`,ZA=`${ri}/mover.cjs`,eM=`${ri}/bridge.cjs`;var oc="/run/redis-sentinel";var ic="certificate",Ey="/run/redis-sentinel-exporter",tM=`${Ey}/passwords.json`;var At=require("node:crypto"),lc=require("node:fs"),uc=require("node:net"),Ir=require("node:path"),q={cert:"tls.crt",key:"tls.key",ca:"ca.crt"},Ry="Create the S\
    ecret, or add the missing key to it",Ay="1.3.6.1.5.5.7.3.1",My="1.3.6.1.5.5.7.3.2";function at(t,e){let n={};for(let[i,a]of Object.entries(q))try{n[i]=(0,lc.readFileSync)(
    (0,Ir.join)(t,a),"utf8")}catch(d){let{code:c}=d;return c!=="ENOENT"?{fault:`${(0,Ir.join)(t,a)} cannot be read (${c}). Make it readable for the pod's group`}:{missing:!0,
    fault:`${(0,Ir.join)(t,a)} is missing. ${Ry}`}}let{cert:r="",key:s="",ca:o=""}=n;try{return{value:xy({cert:r,key:s,ca:o},e)}}catch(i){return{fault:i.message}}}function xy(t,{
    host:e,asClient:n,now:r}){let s=ac(t.cert,q.cert),o=ac(t.ca,q.ca),[i]=s;if(!i.checkPrivateKey(Oy(t.key)))throw new Error(`${q.key} does not match the certificat\
    e in ${q.cert}. Use the key that the certificate was issued for`);let a=Py(s,o);for(let c of a)Ty(c,r);Iy(i,e),ky(i,n);let d=(0,At.createHash)("sha256").update(
    Object.values(t).join("\0")).digest("hex").slice(0,16);return{...t,id:d,expiresAt:Math.min(...a.map(({validTo:c})=>Date.parse(c)))}}function ac(t,e){let n=t.match(
    /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g)??[];if(n.length===0)throw new Error(`${e} contains no PEM certificate (-----BEGIN CERTIFICATE--\
    ---)`);return n.map((r,s)=>{try{return new At.X509Certificate(r)}catch{throw new Error(`certificate ${s+1} of ${e} is damaged`)}})}function Oy(t){if(t.includes(
    "ENCRYPTED"))throw new Error(`${q.key} has a passphrase. Store the key unencrypted`);try{return(0,At.createPrivateKey)(t)}catch{throw new Error(`${q.key} contai\
    ns no PEM private key`)}}function Py(t,e){let n=[t[0]];for(let s=0;s<=t.length;s++){let o=n.at(-1),i=e.find(d=>dc(d,o));if(i)return i.fingerprint256===o.fingerprint256?
    n:[...n,i];let a=t.find(d=>!n.includes(d)&&dc(d,o));if(!a)break;n.push(a)}let{issuer:r}=n.at(-1);throw new Error(`no CA in ${q.ca} has signed the certificate in\
     ${q.cert}, whose issuer is ${mc(r)}. Add the root CA to ${q.ca}, and append any intermediate CAs to the certificate`)}function dc(t,e){try{return e.checkIssued(
    t)&&e.verify(t.publicKey)}catch{return!1}}function Ty({validFrom:t,validTo:e,subject:n},r){let s=`the certificate ${mc(n)}`;if(r>Date.parse(e))throw new Error(`${s}\
     expired on ${cc(e)}. Renew it`);if(r<Date.parse(t))throw new Error(`${s} is not valid before ${cc(t)}. Wait, or correct the node's clock`)}function pc({cert:t},e){
    return fc(new At.X509Certificate(t),e)}function fc(t,e){return((0,uc.isIP)(e)===0?t.checkHost(e):t.checkIP(e))!==void 0}function Iy(t,e){if(fc(t,e))return;let n=t.
    subjectAltName??"none",r=n.length>300?`${n.slice(0,300)}\u2026`:n;throw new Error(`the certificate does not include this pod's host name ${e}. Its names are ${r}`)}
    function ky({keyUsage:t},e){if(!(t===void 0||t.length===0)){if(!t.includes(Ay))throw new Error("the certificate is not valid for a server. Issue it with extende\
    dKeyUsage serverAuth");if(e&&!t.includes(My))throw new Error("the certificate is not valid for a client. Issue it with extendedKeyUsage clientAuth as well, or r\
    emove 'tls.clients'. With 'tls.clients', replicas and Sentinels use it as their client certificate")}}function cc(t){return new Date(t).toISOString().replace(".\
    000Z","Z")}function mc(t){return`'${(t??"").split(`
    `).join(", ")}'`}var _y=/^tls\.([0-9a-f]{16})$/,Kt=class{constructor(e,n){this.settings=e;this.certificate=n;this.context=this.writeFiles(n)}settings;certificate;context;get current(){
    return this.certificate}get config(){let{clients:e,transition:n}=this.settings.tls;return{dir:this.folder(this.certificate.id),clients:e,transition:n}}activate(e){
    let n=this.certificate.id;this.context=this.writeFiles(e),this.certificate=e,this.removeAllExcept(n,e.id)}resolver(e,n){return(r,s)=>{let o=r===this.settings.local?
    e:r,i=(0,hc.isIP)(o)===0?o:void 0,a=r===this.settings.local,d={secureContext:this.context,...i!==void 0&&{servername:i},...a&&{rejectUnauthorized:!1}};return{host:n.
    get(r)??r,port:s,tls:d}}}writeFiles({id:e,cert:n,key:r,ca:s}){let o=(0,yc.createSecureContext)({cert:n,key:r,ca:s,minVersion:"TLSv1.2"}),i=this.folder(e),a=`${i}\
    .new`;(0,he.rmSync)(a,{recursive:!0,force:!0}),(0,he.mkdirSync)(a,{mode:448});for(let[d,c]of Object.entries({cert:n,key:r,ca:s}))(0,he.writeFileSync)((0,qt.join)(
    a,q[d]),c,{mode:384});try{(0,he.renameSync)(a,i)}catch(d){if((0,he.rmSync)(a,{recursive:!0,force:!0}),!["ENOTEMPTY","EEXIST"].includes(d.code??""))throw d}return U(
    (0,qt.join)(this.settings.runDir,ic),(0,qt.basename)(i)),o}removeAllExcept(...e){for(let n of(0,he.readdirSync)(this.settings.runDir)){let[,r]=_y.exec(n)??[];r!==
    void 0&&!e.includes(r)&&(0,he.rmSync)(this.folder(r),{recursive:!0,force:!0})}}folder(e){return(0,qt.join)(this.settings.runDir,`tls.${e}`)}};function kr(t){return/\/tls\.([0-9a-f]{16})\//.
    exec(t)?.[1]}function _r(t,e){return Ke(t)?{servers:t.servers.map(ke),sentinels:t.sentinels.map(ke)}:e}function gc(t,e){let n=(r,s)=>r.map((o,i)=>[ke(o),s[i]]);
    return new Map([...n(t.servers,e.servers),...n(t.sentinels,e.sentinels)])}function dt(t,{clients:e}){return{host:In(t),asClient:e!=="none",now:Date.now()}}function In({
    hasServer:t,servers:e,sentinels:n,ordinal:r}){return ke((t?e:n)[r])}function Ke({tls:t}){return t!==void 0&&t.transition?.stage!=="accept"}function Nr({tls:t,bind:e,local:n}){return t?.transition?n:e}function Cr({tls:t,local:e},n){return t?.transition&&{host:e,...t.transition[n]}}function Lr(t,e,n){
    let r=gc(t,n),s=e?.resolver(In(t),r),o=t.tls?.transition;if(!o)return s;let i=(l,u)=>({host:r.get(l)??l,port:u}),a=Ke(t)&&s?s:i,{local:d,redisPort:c}=t;return(l,u)=>l!==
    d?a(l,u):{host:d,port:(u===c?o.redis:o.sentinel).plain}}var Ny=1e3,Dr=class{constructor(e){this.context=e}context;written;retryAt=-1/0;tick(e){let n=JSON.stringify(this.access);if(n===this.written)return 1/0;if(e<this.
    retryAt)return this.retryAt;let r=(0,Sc.join)(this.context.settings.runDir,nc);try{return U(r,n),this.written=n,1/0}catch(s){return this.context.log(g("error",{},
    `volume: cannot write ${r}: ${s.message}`)),this.retryAt=e+Ny,this.retryAt}}get access(){let{settings:e,plan:n,passwords:r,tlsStore:s}=this.context;return{...j(
    e,"gateway",r.used),tlsDir:s?.config.dir,peers:n.servers.filter(o=>o!==n.me),required:n.minReplicas,timeoutMs:n.downAfter}}};function vc(t){return t.podIps?[...new Set(
    [t.local,...t.podIps])].join(" "):Nr(t)}function wc({engine:t,gatewayPort:e,strict:n}){return[...n?["-replicaof","-slaveof","-failover"]:[],...t==="valkey"&&e!==
    void 0?["-client|capa"]:[]]}var Cy={none:"no",optional:"optional",required:"yes"};function Fr(t,e,n){if(!n)return[`port ${e}`];let r=n.transition?.[t];return[`port ${r?.plain??0}`,`tls-por\
    t ${r?.tls??e}`,...Object.entries(si(n.dir)).map(([s,o])=>`${s} ${z(o)}`),`tls-auth-clients ${Cy[n.clients]}`,`tls-replication ${n.transition?.stage==="accept"?
    "no":"yes"}`,'tls-protocols "TLSv1.2 TLSv1.3"']}function si(t){return{"tls-cert-file":`${t}/${q.cert}`,"tls-key-file":`${t}/${q.key}`,"tls-ca-cert-file":`${t}/${q.
    ca}`}}var oi=1;function bc(t){let{common:e,busyReplyMs:n,bind:r,port:s,dir:o,pidFile:i,me:a,authLines:d,login:c,tls:l}=t;return`${[`busy-reply-threshold ${n}`,e.trimEnd(),
    `bind ${r}`,...Fr("redis",s,l),`dir ${z(o)}`,`pidfile ${z(i)}`,`replica-announce-ip ${a}`,`replica-announce-port ${s}`,...d,...c.user===void 0?[]:[`masteruser ${c.
    user}`],...c.password===void 0?[]:[`masterauth ${z(c.password)}`],"replica-priority 0",`replicaof ${a} ${oi}`].join(`
    `)}
    `}var Rc=require("node:crypto");function Ac(t){let{masterName:e,port:n,redisPort:r,me:s,master:o,serverLogin:i,sentinelLogin:a}=t,d=[...Fr("sentinel",n,t.tls),`bind ${t.bind}`,`dir ${z(t.dir)}`,
    ...t.authLines,...a.user===void 0?[]:[`sentinel sentinel-user ${a.user}`],...a.password===void 0?[]:[`sentinel sentinel-pass ${z(a.password)}`],`sentinel myid ${t.
    sentinelIds[t.sentinels.indexOf(s)]}`,`sentinel announce-ip ${s}`,`sentinel announce-port ${n}`,`sentinel monitor ${e} ${o} ${r} ${t.quorum}`,...i.user===void 0?
    []:[`sentinel auth-user ${e} ${i.user}`],...i.password===void 0?[]:[`sentinel auth-pass ${e} ${z(i.password)}`],t.common.trimEnd(),`sentinel config-epoch ${e} ${t.
    configEpoch}`,`sentinel leader-epoch ${e} ${t.leaderEpoch}`,`sentinel current-epoch ${t.currentEpoch}`];for(let c of t.servers)c!==o&&d.push(`sentinel known-rep\
    lica ${e} ${c} ${r}`);for(let[c,l]of t.sentinels.entries())l!==s&&d.push(`sentinel known-sentinel ${e} ${l} ${n} ${t.sentinelIds[c]}`);return`${d.join(`
    `)}
    `}function Mc(...t){return(0,Rc.createHash)("sha1").update(t.join("/")).digest("hex")}function jr(t,e){let n,r={"config-epoch":0,"leader-epoch":0,"current-epoch":0};
    for(let s of(t??"").split(`
    `)){let[o,i,...a]=s.trim().split(/\s+/);o==="sentinel"&&(i==="monitor"&&a[0]===e?n??=a[1]:i==="current-epoch"?r[i]=Ec(a[0]):(i==="config-epoch"||i==="leader-epo\
    ch")&&a[0]===e&&(r[i]=Ec(a[1])))}return{master:n,configEpoch:r["config-epoch"],leaderEpoch:r["leader-epoch"],currentEpoch:r["current-epoch"]}}function Ec(t){return t!==
    void 0&&/^\d{1,15}$/.test(t)?Number(t):0}var Jc=require("node:crypto"),ui=require("node:path");var Oc=require("node:net"),Pc=require("node:tls");function Tc({user:t,password:e}){if(e!==void 0)return t===void 0?["AUTH",e]:["AUTH",t,e]}function Ic(t){return/^ERR (AUTH .* without any password|Client sent AUTH)/.
    test(t)}var Ly=1e4,xc=Buffer.allocUnsafe(64*1024);function kc({host:t,port:e,tls:n},r){let i={host:t,port:e,onread:r&&{buffer:xc,callback:a=>(r?.(xc.subarray(0,
    a)),!0)},noDelay:!0,keepAlive:!0,keepAliveInitialDelay:Ly};return n?(0,Pc.connect)({...i,...n}):(0,Oc.connect)(i)}var Dy=["ECONNRESET","ECONNABORTED","EPIPE"],Fy=[
    "EADDRNOTAVAIL","EAFNOSUPPORT","ENETUNREACH"],jy=/^(ERR_TLS_|ERR_SSL_|ERR_OSSL_|CERT_|CRL_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|INVALID_CA$|INVALID_PURPOSE$|HOSTNAME_MISMATCH$|PATH_LENGTH_EXCEEDED$|EPROTO$)/;
    function _c(t,e){if(t instanceof AggregateError)return $y(t.errors,e);let{code:n="",message:r}=t;return n==="ECONNREFUSED"?{kind:"refused",message:r,isNotListening:!0}:
    Dy.includes(n)?{kind:"refused",message:r}:jy.test(n)?{kind:"untrusted",message:r}:{kind:"silent",afterMs:e,message:r}}function $y(t,e){let n=t.map(o=>o.message).
    join("; "),r=t.filter(({code:o=""})=>!Fy.includes(o));return r.length>0&&r.every(({code:o})=>o==="ECONNREFUSED")?{kind:"refused",message:n,isNotListening:!0}:{kind:"\
    silent",afterMs:e,message:n}}var kn={replyBytes:67108864,lineBytes:65536,depth:16},se=class extends Error{constructor(e){super(`malformed reply: ${e}`)}},Nc=32,By=64*1024,Wy={"+":t=>t,"-":t=>({
    error:t}),":":Vy,"(":t=>t,",":Gy,"#":t=>t==="t"?1:0,_:()=>null},Uy=["$","!","="],Hy={"*":{kind:"list",per:1},"~":{kind:"list",per:1},"%":{kind:"list",per:2},">":{
    kind:"push",per:1},"|":{kind:"attribute",per:2}},Cc=13,Lc=10,$r=class{constructor(e,n=kn,r="utf8"){this.emit=e;this.limits=n;this.encoding=r}emit;limits;encoding;open=[];bulk;buffer=Buffer.
    allocUnsafe(1024);held=0;replyBytes=0;take(e){let n=0;for(;n<e.length;)n=this.bulk?this.takeBulk(e,n,this.bulk):this.takeLine(e,n)}takeLine(e,n){let r=e.indexOf(
    Lc,n),s=r<0?e.length:r+1;if(this.held+s-n>this.limits.lineBytes)throw new se(`a line of over ${this.limits.lineBytes} bytes`);if(this.count(s-n),(r<0||this.held>
    0)&&this.hold(e,n,s),r<0)return s;let[o,i,a]=this.held>0?[this.buffer,0,this.held]:[e,n,s];if(a-i<3||o[a-2]!==Cc)throw new se("a line does not end in CR LF");let d=String.
    fromCharCode(o[i]),c=o.toString("utf8",i+1,a-2);return this.release(),this.parseLine(d,c),s}takeBulk(e,n,{type:r,length:s}){let o=Math.min(e.length,n+s+2-this.held),
    i=this.held===0&&o-n===s+2;if(i||this.hold(e,n,o),!i&&this.held<s+2)return o;let[a,d]=i?[e,n]:[this.buffer,0];if(a[d+s]!==Cc||a[d+s+1]!==Lc)throw new se("a bulk\
     string is longer than its declared length");let c=a.toString(this.encoding,d,d+s);return this.release(),this.bulk=void 0,this.add(r==="!"?{error:c}:r==="="?c.slice(
    4):c),o}parseLine(e,n){let r=Wy[e]?.(n),s=Hy[e];if(r!==void 0)this.add(r);else if(Uy.includes(e))this.startBulk(e,Dc(n));else if(s)this.startList(s.kind,s.per*Dc(
    n));else throw new se(`${JSON.stringify((e+n).slice(0,40))} is not a Redis reply`)}startBulk(e,n){n<0?this.add(null):(this.count(n+2),this.bulk={type:e,length:n})}startList(e,n){
    if(3*n>this.limits.replyBytes)throw new se(`a list of ${n} elements`);if(this.open.length>=this.limits.depth)throw new se(`lists nested more than ${this.limits.
    depth} deep`);if(e==="push"&&this.open.length>0)throw new se("a push message inside a reply");n<0?this.add(null):(this.count(Nc),this.open.push({kind:e,items:[],
    left:n}),this.closeLists())}add(e){let n=this.open.at(-1);n?(this.count(Nc),n.items.push(e),n.left--,this.closeLists()):this.finish(e,!1)}closeLists(){for(let e=this.
    open.at(-1);e?.left===0;e=this.open.at(-1)){if(this.open.pop(),e.kind==="attribute")continue;let n=this.open.at(-1);n?(n.items.push(e.items),n.left--):this.finish(
    e.items,e.kind==="push")}}finish(e,n){this.replyBytes=0,this.emit(e,n)}count(e){if(this.replyBytes+=e,this.replyBytes>this.limits.replyBytes)throw new se(`a rep\
    ly of over ${this.limits.replyBytes} bytes`)}hold(e,n,r){let s=this.held+r-n;if(s>this.buffer.length){let o=Buffer.allocUnsafe(Math.max(s,2*this.buffer.length));
    this.buffer.copy(o,0,0,this.held),this.buffer=o}e.copy(this.buffer,this.held,n,r),this.held=s}release(){this.held=0,this.buffer.length>By&&(this.buffer=Buffer.allocUnsafe(
    1024))}};function Vy(t){if(!/^[+-]?\d{1,20}$/.test(t))throw new se(`'${t.slice(0,40)}' is not an integer`);let e=Number(t);return Number.isSafeInteger(e)?e:t}function Gy(t){
    return/^[+-]?inf$/.test(t)?t.startsWith("-")?Number.NEGATIVE_INFINITY:Number.POSITIVE_INFINITY:Number(t)}function Dc(t){if(!/^(-1|\d{1,15})$/.test(t))throw new se(
    `'${t.slice(0,40)}' is not a length`);return Number(t)}var _n=class{constructor(e,n){this.ms=e;this.onTimeout=n;this.dueAt=performance.now()+e,this.timeout=setTimeout(()=>this.due(),e)}ms;onTimeout;dueAt;timeout;stopped=!1;stop(){
    this.stopped=!0,clearTimeout(this.timeout)}due(){let e=performance.now()-this.dueAt,n=()=>setImmediate(()=>this.stopped||this.onTimeout());if(e<50){n();return}this.
    timeout=setTimeout(n,Math.min(e,this.ms))}};var Fc=["subscribe","psubscribe","ssubscribe"],Yy=["message","pmessage","smessage"],qy=["CLIENT","REPLY","SKIP"],Ky=1e3,Xy=1e4,Mt=class t{constructor(e,n){this.
    endpoint=e;this.options=n;this.ready=new Promise(r=>{this.settleReady=r}),this.closed=new Promise(r=>{this.settleClosed=r}),this.parser=new $r((r,s)=>this.receive(
    r,s),n.limits??kn),this.socket=kc(e,r=>this.take(r)),this.socket.on("error",r=>this.end(_c(r,this.waitedMs()))),this.socket.on("close",()=>this.end({kind:"refus\
    ed",message:"the connection was closed"})),this.authenticate()}endpoint;options;ready;closed;socket;parser;openedAt=performance.now();pending=[];settleReady=()=>{};settleClosed=()=>{};readyAt;ended;outbox="";flushing=!1;held=!1;subscribed=!1;connectTimer;static open(e,n={}){
    return new t(e,n)}get state(){return this.ended?"closed":this.readyAt===void 0?"connecting":"ready"}get oldestPendingSince(){let[e]=this.pending;if(!(this.state!==
    "ready"||!e))return Math.max(e.sentAt,this.readyAt)}get remoteAddress(){return this.socket.remoteAddress}send(e,n,r){if(this.ended)return Promise.resolve(this.ended);
    let[s]=this.pending;if(s&&this.pending.length>=(this.options.maxPending??Xy)){let o=performance.now()-s.sentAt;return Promise.resolve({kind:"silent",afterMs:o,message:`${this.
    pending.length} commands without a reply`})}return r&&(this.outbox+=ai(qy)+ai(r)),new Promise(o=>this.enqueue(e,o,n))}close(){this.finish({kind:"refused",message:"\
    the connection was closed locally"})}authenticate(){let{tls:e,connectTimeoutMs:n=Ky}=this.endpoint,r=Tc(this.endpoint);this.connectTimer=new _n(n,()=>{this.readyAt===
    void 0&&this.end({kind:"silent",afterMs:this.waitedMs()})}),r?(this.enqueue(r,s=>{if(this.ended)return;let o=s.kind==="error"&&Ic(s.message);s.kind==="reply"||o?
    this.becomeReady(s):this.end(s)}),this.flush(),this.held=!0):this.socket.once(e?"secureConnect":"connect",()=>this.becomeReady({kind:"reply",reply:"OK"}));for(let s of this.
    options.setup??[])this.enqueue(s)}becomeReady(e){this.readyAt=performance.now(),this.connectTimer?.stop(),this.held=!1,this.flush(),this.settleReady(e)}enqueue(e,n,r){
    let s=performance.now(),o=Fc.includes((e[0]??"").toLowerCase())?e.length-1:0,i={settle:n,sentAt:s,confirmations:o};if(r!==void 0){let a=()=>ii(i,{kind:"silent",
    afterMs:performance.now()-s});i.timer=new _n(r,a)}this.pending.push(i),this.outbox+=ai(e),!this.flushing&&(this.flushing=!0,process.nextTick(()=>{this.flushing=
    !1,this.flush()}))}flush(){this.ended||this.held||this.outbox===""||(this.socket.write(this.outbox),this.outbox="")}take(e){if(!this.ended)try{this.parser.take(
    e)}catch(n){if(!(n instanceof se))throw n;this.end({kind:"refused",message:n.message})}}receive(e,n){if(this.ended)return;let r=Z(e)?e[0]:void 0,[s]=this.pending;
    if(s&&s.confirmations>0&&Fc.includes(String(r))){if(this.subscribed=!0,s.confirmations--,s.confirmations>0)return}else if(Z(e)&&(n||this.subscribed&&Yy.includes(
    String(r)))){this.options.onPush?.(e);return}let o=zy(e),i=this.pending.shift();i?ii(i,o):o.kind!=="reply"?this.end(o):this.end({kind:"refused",message:"malform\
    ed reply: it arrived while no command was pending"})}waitedMs(){return performance.now()-(this.oldestPendingSince??this.openedAt)}end(e){this.ended||(this.finish(
    e),this.options.onClosed?.(e))}finish(e){if(!this.ended){this.ended=e,this.connectTimer?.stop(),this.socket.destroy(),this.outbox="";for(let n of this.pending.splice(
    0))ii(n,e);this.settleReady(e),this.settleClosed(e)}}};async function De(t,e,n=1e3,r){let s=Math.min(t.connectTimeoutMs??n,n),o=Mt.open({...t,connectTimeoutMs:s},
    {limits:r}),i=await o.send(e,n);return o.close(),i}function ii(t,e){let{settle:n,timer:r}=t;t.settle=void 0,t.timer=void 0,r?.stop(),n?.(e)}function zy(t){return typeof t!=
    "object"||t===null||Z(t)?{kind:"reply",reply:t}:{kind:dd(t.error),message:t.error}}function ai(t){return`*${t.length}\r
    ${t.map(e=>`$${Buffer.byteLength(e)}\r
    ${e}\r
    `).join("")}`}var Qy=1e3,le={...kn,replyBytes:6*1024*1024},oe=class{constructor(e){this.props=e}props;session;usesSecondPassword=!1;get connectedSince(){return this.session?.
    readyAt}ask(e,n,r,s){let o=this.props.keys.accepted===void 0?1:2;this.send({args:e,noReplyCommand:s,timeoutMs:r},n,o)}abort(){let{session:e}=this;e&&(e.isAborted=
    !0,this.end(e),e.connection.close())}send(e,n,r){this.session??=this.open();let{session:s}=this,{args:o,timeoutMs:i,noReplyCommand:a}=e;s.connection.send(o,i,a).
    then(d=>{if(d.kind==="denied"&&s.readyAt===void 0&&r>1){(this.session===void 0||this.session===s)&&(this.usesSecondPassword=!this.usesSecondPassword),this.end(s),
    this.send(e,n,r-1);return}n(s.isAborted?{kind:"silent",afterMs:0}:d)})}open(){let{host:e,port:n,keys:r,endpointOf:s,setup:o,onPush:i}=this.props,a=this.usesSecondPassword&&
    r.accepted!==void 0?r.accepted:r.used,d=Mt.open({...s?.(e,n)??{host:e,port:n},user:r.user,password:a,connectTimeoutMs:Qy},{setup:typeof o=="function"?o():o,limits:le,
    onPush:i,onClosed:()=>{this.end(c),this.props.onClosed?.(c.readyAt!==void 0)}}),c={connection:d,isAborted:!1};return d.ready.then(l=>{d.state==="ready"&&(c.readyAt=
    this.props.now(),(l.kind==="reply"||l.kind==="error")&&this.props.onReady?.())}),c}end(e){this.session===e&&(this.session=void 0)}};var xt="redis-sentinel:agent:mark",jc="agent:confirm",Nn="agent:lease";var $c=1e3,Bc=1e3;function Wc(t,e){if(e<$c)return!1;for(let n in t){let r=t[n];if(r!==void 0&&r<$c&&n!=="confirmed"&&n!=="lease")return!1}return!0}function Uc(t,e){
    return e!==void 0&&t.role===e.role&&t.loading===e.loading&&t.priority===e.priority&&t.master===e.master&&t.linkUp===e.linkUp&&t.syncing===e.syncing&&t.rewriting===
    e.rewriting&&(t.role==="master"||Pn(t)&&Pn(e))&&t.replicas.length===e.replicas.length&&t.replicas.every((n,r)=>{let s=e.replicas[r],o=n.lagMs<=Bc==s.lagMs<=Bc;return n.
    address===s.address&&n.online===s.online&&o})}function Hc(t,e){return e!==void 0&&t.master===e.master&&t.epoch===e.epoch&&t.subjectivelyDown===e.subjectivelyDown&&
    t.objectivelyDown===e.objectivelyDown&&t.failoverInProgress===e.failoverInProgress&&t.elected===e.elected&&t.met===e.met&&t.isForced===e.isForced&&t.downAfter===
    e.downAfter&&t.hasLinkedReplica===e.hasLinkedReplica}var Vc=require("node:fs"),Fe=require("node:fs/promises"),Ot=require("node:path"),Ae="appendonlydir",ct="appendonly.aof.manifest",Gc=/^appendonly\.aof\.(\d+)\.(base\.rdb|base\.aof|incr\.aof)$/,
    Jy=/^file "?(.+?)"? seq \d+ type ([bhi])( [a-z]+ \d+)*$/;async function Br(t){let e=await(0,Fe.readFile)((0,Ot.join)(t,ct),"utf8").catch(()=>"");if(!e.endsWith(
    `
    `))return;let n,r=[];for(let s of e.slice(0,-1).split(`
    `)){let o=Jy.exec(s);if(!o)return;let i=(0,Ot.basename)(o[1]);o[2]==="b"?n=i:o[2]==="i"&&r.push(i)}return{base:n,increments:r}}function Wr({base:t,increments:e}){
    let n=(r,s)=>`file ${r} seq ${Xt(r)} type ${s}
    `;return[...t===void 0?[]:[n(t,"b")],...e.map(r=>n(r,"i"))].join("")}function Xt(t){return Number(Gc.exec(t??"")?.[1])}async function Yc(t){let e=(await(0,Fe.readdir)(
    t)).filter(c=>Gc.test(c));e.sort((c,l)=>Xt(c)-Xt(l));let n=e.filter(c=>c.includes(".base.")),r=e.filter(c=>c.includes(".incr.")),s={base:n.at(-1),increments:n.length>
    1?r.slice(-1):r},o=await Br(t);if(!o)return{...s,fault:`${ct} is missing or malformed`};let i=[o.base??[],o.increments].flat().find(c=>!e.includes(c));if(i)return{
    ...s,fault:`${i} is missing, although ${ct} lists it`};let a=r.at(-1);return a!==void 0&&o.base===s.base&&!o.increments.includes(a)&&(await(0,Fe.stat)((0,Ot.join)(
    t,a))).size>0?{...s,fault:`${ct} does not list ${a}`}:o}async function qc(t){return(await Br((0,Ot.join)(t,"redis",Ae)))?.base??""}async function zt(t,e,n){let r=await(0,Fe.open)(
    t,"r");try{let{buffer:s,bytesRead:o}=await r.read(Buffer.alloc(n),0,n,e);return s.subarray(0,o)}finally{await r.close()}}var di=2**18;async function*je(t,{start:e,
    end:n}){let r=await(0,Fe.open)(t,"r");try{let s=Buffer.allocUnsafe(Math.min(di,n-e));for(let o=e;o<n;){let{bytesRead:i}=await r.read(s,0,Math.min(s.length,n-o),
    o);if(i===0)throw new Error(`${t} was truncated while it was being read`);o+=i,yield s.subarray(0,i)}}finally{await r.close()}}async function Ur(t){for(let{size:e}=await(0,Fe.stat)(
    t);e>0;e-=di){let n=Math.max(0,e-di),r=await zt(t,n,e-n);for(let s=r.length;s>0;s--)if(r[s-1]!==0)return n+s}return 0}function Kc(t){try{return(0,Vc.readdirSync)(
    (0,Ot.join)(t,"redis",Ae)).some(e=>/^temp-.*\.incr$/.test(e))}catch{return!0}}var Qt=class{link;constructor(e,n){this.link=new oe({...e,onReady:()=>{n.onReady(),e.onReady?.()},onClosed:r=>{r&&n.onLost()}})}get connectedSince(){return this.
    link.connectedSince}ask(e,n,r){let s=e.commands(),o=[];for(let[i,a]of s.entries()){let d=i===s.length-1,c=l=>{d?r(Zy(l,u=>e.take(u,n,o))):l.kind==="reply"&&o.push(
    l.reply)};this.link.ask(a,c,void 0,i===0?e.noReplyCommand:void 0)}}abort(){this.link.abort()}};function Zy(t,e){switch(t.kind){case"reply":{let n=e(t.reply);return typeof n==
    "string"?n:n?"answered":"busy"}case"error":return"busy";case"busy":return t.message.startsWith("BUSY ")?"script":"busy";case"refused":return t.isNotListening?"r\
    efused":"closed";default:return t.kind}}var eg=100,Hr=class{constructor(e){this.context=e}context;links=new Map;connection(e,n,r){let{settings:s}=this.context,o=n==="peer"?e:s.local,i=new Qt(Me(this.context,
    o,n),r);return n!=="confirm"&&this.links.set(e,i.link),i}link(e){return this.links.get(e)}};function Me({settings:t,passwords:e,endpointOf:n,clock:r},s,o){let i=[
    ["CLIENT","NO-EVICT","ON"],["CLIENT","SETNAME",`agent-${o}`]],a=Ht(t,e);return{host:s,port:t.redisPort,keys:a,endpointOf:n,now:()=>r.now(),setup:i}}function Xc(t,{
    canonical:e},n){return{info:{commands:()=>[["INFO","replication","persistence",...n?["keyspace"]:[]]],take:(r,s)=>{let o=typeof r=="string"?Bt(r):void 0;if(!o)return!1;
    let i=o.replicas.map(c=>({...c,address:e(c.address)})),a={...o,master:e(o.master),replicas:i,...n&&{...tg(String(r),n),keys:hr(String(r))}},d=Uc(a,t.info);return t.
    info=a,t.infoAt=s,d?"same":!0}}}}function tg(t,{persistent:e,snapshots:n,dataDir:r}){if(!e||n)return{isOnDisk:!0};let s=t.includes(`
    aof_enabled:0`),o=t.includes(`
    aof_rewrite_scheduled:1`)||t.includes(`
    aof_rewrite_in_progress:1`)&&Kc(r);return{isOnDisk:!s&&!o,hasStoppedAof:s}}function zc({minReplicas:t},e){return{noReplyCommand:["PUBLISH",jc,"?"],commands:()=>[
    ["WAIT",String(t),String(eg)]],take:(n,r)=>typeof n!="number"?!1:e({askedAt:r,replicas:n})?"same":!0}}function Vr(t){switch(t.kind){case"reply":return"done";case"refused":return t.isNotListening?"refused":"failed";case"silent":return"failed";default:return"refus\
    ed"}}var li="agent:local",ng="-@all +ping +replicaof +config|set +acl|setuser +acl|deluser +client",Zc="local-password",rg=3e3,Qc=["CLIENT","KILL","TYPE","normal","S\
    KIPME","yes"];function el(t){let e=(0,Jc.randomBytes)(24).toString("hex");return U((0,ui.join)(t,Zc),e),`user ${li} on #${qe(e)} ${ng}`}function ci(t){return`re\
    plica:epoch-${t}`}var Gr=class{constructor(e,n){this.context=e;this.lastTerm=n;let{local:r,runDir:s}=e.settings;this.link=new oe({...Me(e,r,"role"),keys:{user:li,
    get used(){return x((0,ui.join)(s,Zc))??"none"}},onClosed:o=>o&&setImmediate(()=>this.link.ask(["PING"],()=>{}))})}context;lastTerm;link;setRole({role:e,master:n,
    wasMaster:r},s){let{plan:o,settings:i,passwords:a}=this.context,d=r?[Qc]:[];if(e.kind==="sealed"){let c=["ACL","DELUSER",ci(this.lastTerm())];this.send(e.staysMaster?
    [c]:[c,this.detach(),...d],s)}else if(e.kind==="leader"){let c=r?[this.detach(),Qc]:[];this.send([this.admitReplicas(e.epoch),...e.isWritable?[["REPLICAOF","NO",
    "ONE"]]:c],s)}else{let c=j(i,"replication",a.used).password??"none",l=o.strict?[["CONFIG","SET","masteruser",ci(e.epoch),"masterauth",c]]:[];this.send([...l,["R\
    EPLICAOF",n,String(i.redisPort)],...d],s)}}setFeeder({feeder:e},n){let{settings:r,passwords:s}=this.context,{user:o="",password:i=""}=j(r,"replication",s.used),
    a=["CONFIG","SET","masteruser",o,"masterauth",i];this.send(e?[a,["REPLICAOF",e.host,String(e.port)]]:[this.detach()],n)}detach(){return["REPLICAOF",this.context.
    plan.me,String(oi)]}admitReplicas(e){let{used:n,accepted:r}=this.context.passwords,s=[n,r].flatMap(i=>i===void 0?[]:[i,we(i,"replication")]),o=s.length>0?s.map(
    i=>`#${qe(i)}`):["nopass"];return["ACL","SETUSER",ci(e),"on","resetpass",...o,"+ping","+psync","+sync","+replconf"]}send(e,n){let r=[["CLIENT","KILL","USER",li,
    "SKIPME","yes"],...e],s=[];for(let o of r)this.link.ask(o,i=>{s.push(Vr(i))===r.length&&n(s.every(a=>a==="done")?"done":"failed")},rg)}};var Yr=class{constructor(e,n,r,s,o){this.context=e;this.redis=n;this.sentinel=r;this.prepareData=s;this.serverStarted=o}context;redis;sentinel;prepareData;serverStarted;async startServer({
    setAside:e}){let n=this.redis.waitingRun;if(!n)return;let{settings:r,plan:s,passwords:o,accounts:i,tlsStore:a}=this.context,d=await this.prepareData(),c=await(0,pi.readFile)(
    (0,Pt.join)(r.configDir,"redis.conf"),"utf8"),l=Ar(r.runDir);X(l);let u=bc({common:[Od(c,r.engine,xd(n.version)??""),...d].join(`
    `),busyReplyMs:ec(s),bind:vc(r),port:r.redisPort,dir:(0,Pt.join)(r.dataDir,"redis"),pidFile:l,me:r.tls?In(r):s.me,authLines:[...i.lines("server",o,wc(r)),el(r.runDir)],
    login:j(r,"replication",o.used),tls:a?.config});U((0,Pt.join)(r.runDir,"redis.conf"),u),this.serverStarted({token:n.token,aside:e===!0}),this.redis.order("start",
    n.token)}killServer(){let e=this.redis.runningToken;e!==void 0&&this.redis.order("kill",e)}killSentinel(){let e=this.sentinel.runningToken;e!==void 0&&this.sentinel.
    order("kill",e)}async startSentinel({master:e,...n}){let r=this.sentinel.waitingRun;if(!r)return;let{settings:s,plan:o,passwords:i,sentinelPasswords:a,accounts:d,
    tlsStore:c}=this.context,l=(0,Pt.join)(s.dataDir,"sentinel"),u=Ac({common:await(0,pi.readFile)((0,Pt.join)(s.configDir,"sentinel.conf"),"utf8"),bind:Nr(s),port:s.
    sentinelPort,redisPort:s.redisPort,dir:l,masterName:s.masterName,quorum:s.quorum,me:o.nearest,servers:o.servers,sentinels:o.sentinels,sentinelIds:o.sentinelIds,
    authLines:d.lines("sentinel",a),serverLogin:j(s,"sentinel",i.used),sentinelLogin:j(s,"sentinel",a.used),tls:c?.config,master:e,configEpoch:n.configEpoch,leaderEpoch:n.
    leaderEpoch,currentEpoch:n.currentEpoch});await Promise.all([ee((0,Pt.join)(l,"sentinel.conf"),u),ee(Rr(s.dataDir),sg(o.servers))]),Ed(s.runDir),this.sentinel.order(
    "start",r.token)}};function sg(t){return t.map((e,n)=>`${n} ${e}
    `).join("")}var yi=require("node:path");var tl=require("node:http");var og=1e3;function nl(t){let e=AbortSignal.timeout(og);return new Promise(n=>{(0,tl.request)({...t,path:rc,method:"POST",agent:!1,signal:e},r=>r.resume()).on("\
    error",()=>{}).once("close",n).end()})}var al=require("node:fs/promises");var qr={epoch:0,offset:0,bytes:1},Cn={epoch:0,offset:0,bytes:0};function Tt({data:t}){return t.there&&t.fault===void 0}function fi({data:t}){return t.there?t.fault!==
    void 0:t.isSetAside===!0}function Ln(t){let{position:e,outdated:n=!1,repair:r}=t.data,s=fi(t);return!Tt(t)&&!s?void 0:{file:e.epoch>0?e:void 0,isOutdated:n,isSynced:t.
    plan.syncsWrites,repair:r,isUnreadable:s}}function rl({offset:t}){return t>1}function Kr(t){let e=b(t);return e?.role==="replica"&&!e.loading&&e.streamOffset===
    void 0&&e.hasStoppedAof===!0}var Xr=Buffer.from(`*3\r
    $3\r
    SET\r
    $${xt.length}\r
    ${xt}\r
    `),ig=/^\$\d+\r\n(\d{1,15})\/(\d{1,15})(?:\/([\w-]+))?\r\n/,dl=Buffer.from(`*2\r
    $6\r
    SELECT\r
    `),zr=Buffer.from(`*1\r
    $5\r
    MULTI\r
    `),ag=Buffer.from(`*1\r
    $4\r
    EXEC\r
    `),dg=Buffer.from(`*2\r
    $7\r
    PFCOUNT\r
    `),sl=Buffer.from("#TS:"),Dn=Buffer.from(`\r
    `),[cg,lg,ol,ug]=[42,36,48,57],il=32,pg=15,mi=2**20,hi=256,cl=Buffer.concat([dl,Buffer.from(`$1\r
    0\r
    `),zr]);function ll({epoch:t,offset:e,id:n}){let r=n===void 0?`${t}/${e}`:`${t}/${e}/${n}`;return[["MULTI"],["SET",xt,r],["DEL",xt],["EXEC"]]}async function Jt(t,e,n){
    let{start:r}=e,s=Buffer.alloc(0);for await(let o of je(t,e)){let i=Buffer.concat([s,o]),a=i.indexOf(n);if(a>=0)return r+a;s=i.subarray(-n.length),r+=i.length-s.
    length}}var Zt=class{constructor(e){this.id=e}id;mark;bytes=0;nextMark;nextBytes=0;end=0;commandStart=0;command="write";argumentsLeft=0;isAfterValue=!1;isInTransaction=!1;isInvalid=!1;get position(){
    return this.mark?{...this.mark,bytes:this.bytes}:qr}skip(e){this.bytes+=e,this.mark&&={...this.mark,hasGap:!0}}async findMark(e,{start:n,end:r}){let s=await Jt(
    e,{start:n,end:r},Xr);for(;s!==void 0&&!this.markAt(await zt(e,s,hi),0);)s=await Jt(e,{start:s+1,end:r},Xr);return s}async scan(e,{start:n,end:r},s=n>0){this.nextMark=
    this.mark,this.nextBytes=this.bytes,this.end=n,this.commandStart=n,this.argumentsLeft=0,this.isAfterValue=!1,this.isInTransaction=s,this.isInvalid=!1;let o=await(0,al.open)(
    e,"r");try{let i=Buffer.alloc(mi),a=n;for(;a<r&&!this.isInvalid;){let{bytesRead:d}=await o.read(i,0,Math.min(mi,r-a),a);if(d===0)break;a=this.scanChunk(i.subarray(
    0,d),a)}return{end:this.end,lastCommand:this.commandStart,invalidAt:this.isInvalid?a:void 0}}finally{await o.close()}}scanChunk(e,n){let r=e.length<mi?e.length:
    e.length-hi,s=0;for(;s<r&&!this.isInvalid;)s=this.isAfterValue?this.endValue(e,s,n):this.readHeader(e,s,n);return n+s}readHeader(e,n,r){let s=this.argumentsLeft===
    0;s&&this.startCommand(e,n,r);let o=s&&It(e,n,sl);if(!o&&e[n]!==(s?cg:lg))return this.stopAt(n);let i=n+(o?sl.length:1),a=i,d=0;for(let c=e[a]??0;c>=ol&&c<=ug;c=
    e[++a]??0)d=10*d+c-ol;return a===i||a-i>pg||!It(e,a,Dn)?this.stopAt(a):(a+=Dn.length,s?(o?this.commit(r+a):this.argumentsLeft=d,d>0?a:this.stopAt(a)):(this.isAfterValue=
    !0,a+d))}endValue(e,n,r){return It(e,n,Dn)?(this.isAfterValue=!1,--this.argumentsLeft===0&&this.endCommand(r+n+Dn.length),n+Dn.length):this.stopAt(n)}stopAt(e){
    return this.isInvalid=!0,e}startCommand(e,n,r){this.commandStart=r+n;let s=this.markAt(e,n);s?(this.nextMark=s,this.command="mark"):It(e,n,dl)||fg(e,n,dg)?this.
    command="local":It(e,n,zr)?this.command="multi":this.command=It(e,n,ag)?"exec":"write"}markAt(e,n){if(!It(e,n,Xr))return;let r=ig.exec(e.toString("latin1",n+Xr.
    length,n+hi));return r&&r[3]===this.id?{epoch:Number(r[1]),offset:Number(r[2])}:void 0}endCommand(e){let{command:n}=this;n==="mark"?this.nextBytes=0:n==="write"&&
    (this.nextBytes+=e-this.commandStart),(n==="multi"||n==="exec")&&(this.isInTransaction=n==="multi"),this.commit(e)}commit(e){this.isInTransaction||(this.mark=this.
    nextMark,this.bytes=this.nextBytes,this.end=e)}};function It(t,e,n){for(let r=0;r<n.length;r++)if(t[e+r]!==n[r])return!1;return!0}function fg(t,e,n){for(let r=0;r<
    n.length;r++)if(((t[e+r]??0)|il)!==((n[r]??0)|il))return!1;return!0}function ul(t){return t.split(`
    `).flatMap(e=>{let n=e.split(" "),r=i=>n.find(a=>a.startsWith(`${i}=`))?.slice(i.length+1)??"",s=r("name");return s.startsWith("sentinel-")&&s.endsWith("-cmd")&&
    r("flags").includes("b")?r("id"):[]})}var ze=require("node:fs/promises"),Xe=require("node:path");var fl="dump.rdb",pl="appendonlydir";async function ml(t,e){let n=(0,Xe.join)(t,"redis");await(0,ze.link)((0,Xe.join)(n,fl),(0,Xe.join)(n,e)),await de(n)}async function hl(t,e){
    let n=(0,Xe.join)(t,"redis"),r=await(0,ze.readdir)(n),s=r.includes(pl)?(0,Xe.join)(n,pl):n,o=s===n?r.filter(d=>d===fl):await(0,ze.readdir)(s);if(o.length===0)return;
    let i=(0,Xe.join)(n,e);await(0,ze.mkdir)(i,{recursive:!0});let a=await(0,ze.readdir)(i);for(let d of o.filter(c=>!a.includes(c)&&!c.startsWith("temp-")))await(0,ze.link)(
    (0,Xe.join)(s,d),(0,Xe.join)(i,d));return await de(i),await de(n),i}var vl=999,yl=2500,Qr=class{constructor(e,n){this.context=e;this.results=n}context;results;term;spare=[];release;hold({ms:e,refuseMs:n,number:r}){let s=this.term,
    o=this.now+e,i=this.takeSpare();this.term=this.begin(i??this.openReplacement(s?.link),e,r),i&&s&&this.revoke(s,o),i||this.addSpare(),this.releaseAfter(e+n)}end(e){
    for(let r of[this.term?.link,this.release?.link,...this.spare.splice(0)])r?.abort();if(this.term=void 0,this.release=void 0,!e)return;let n=this.open();this.allowWrites(
    n,()=>n.abort())}get now(){return this.context.clock.realNow()}begin(e,n,r){let s={link:e,endsBy:1/0,isRevoked:!1},o=()=>{s.endsBy=this.now+n};return this.allowWrites(
    e,o,["PUBLISH",Nn,this.context.plan.me]),gl(e,n),Sl(e,vl,()=>{s.isRevoked||this.results.set(r,"done")}),s}revoke(e,n){let{link:r}=e;e.isRevoked=!0,e.endsBy>=n||
    r.connectedSince===void 0?r.abort():this.allowWrites(r,()=>this.term?this.spare.push(r):r.abort())}releaseAfter(e){let{release:n,now:r}=this;if(n?.link.connectedSince!==
    void 0&&n.at>=r+e)return;let s=this.openReplacement(n?.link,()=>this.end(!1));gl(s,e+yl),this.allowWrites(s),this.release={link:s,at:r+e+yl}}takeSpare(){for(let e=this.
    spare.shift();e;e=this.spare.shift()){if(e.connectedSince!==void 0)return e;e.abort()}}addSpare(){let e=this.open();e.ask(["PING"],()=>{}),this.spare.push(e)}openReplacement(e,n){
    let r=this.open();return r.ask(["PING"],({kind:s})=>{e?.abort(),s!=="reply"&&s!=="silent"&&n?.()}),r}open(){return new oe(Me(this.context,this.context.settings.
    local,"lease"))}allowWrites(e,n,r){Sl(e,this.context.plan.minReplicas,n,r)}};function gl(t,e){t.ask(["WAIT",String(vl),String(e)],()=>{})}function Sl(t,e,n,r){let s=[
    "CONFIG","SET","min-replicas-to-write",String(e)];t.ask(s,({kind:o})=>o==="reply"&&n?.(),void 0,r)}var wl=require("node:net"),mg=1e3,hg=["ECONNREFUSED","ECONNRESET"];function bl(t,e,n){let r=(0,wl.connect)({host:t,port:e});r.setTimeout(mg,()=>r.destroy()),r.once(
    "connect",()=>{r.destroy(),n("done")}),r.once("error",({code:s})=>n(hg.includes(s)?"done":"refused"))}var Fn=1e3,Jr=class{constructor(e,n,r,s,o,i,a,d,c){this.context=e;this.servers=n;this.sentinels=r;this.engines=s;this.facts=o;this.results=i;this.roles=a;this.readData=
    d;this.expire=c;this.lease=new Qr(e,i),this.markLink=new oe(Me(e,e.settings.local,"mark"))}context;servers;sentinels;engines;facts;results;roles;readData;expire;markLink;lease;writeQueue=Promise.
    resolve();unwritten=new Set;execute(e){this.byKind[e.do](e)}byKind={"start-server":e=>this.enqueueWrite(e.do,()=>this.startServer(e)),"start-sentinel":e=>this.enqueueWrite(
    e.do,()=>this.engines.startSentinel(e)),"end-server":e=>this.attempt(e.do,()=>this.engines.killServer()),"end-sentinel":e=>this.attempt(e.do,()=>this.engines.killSentinel()),
    "set-fact":({fact:e,holds:n})=>this.enqueueWrite(`set-fact ${e}`,()=>this.setFact(e,n)),"forget-promote":e=>this.attempt(e.do,()=>X((0,yi.join)(this.context.settings.
    runDir,"promote"))),"release-hook":e=>this.attempt(e.do,()=>Ie((0,yi.join)(this.context.settings.runDir,"hand-over.done"),"")),"set-priority":({value:e})=>this.
    sendToLocal(["CONFIG","SET","replica-priority",String(e)]),"set-role":e=>this.roles.setRole(e,n=>this.finish(e.number,n)),"set-feeder":e=>this.roles.setFeeder(e,
    n=>this.finish(e.number,n)),"read-position":({number:e})=>{this.writeQueue.then(this.readData).then(()=>this.results.set(e,"done"),()=>this.results.set(e,"faile\
    d"))},"keep-dump":({file:e,number:n})=>this.enqueueWrite("keep-dump",()=>this.keepDump(e,n)),"keep-files":({folder:e})=>this.enqueueWrite("keep-files",()=>this.
    keepFiles(e)),"drop-clients":()=>this.sendToLocal(["CLIENT","KILL","TYPE","normal","SKIPME","yes"]),pause:e=>this.pause(e),"hold-lease":e=>this.lease.hold(e),"e\
    nd-lease":({mayWrite:e})=>this.lease.end(e),probe:({machine:e,number:n})=>this.probe(e,n),"free-sentinels":()=>this.closeBlockedSentinels(),unpause:({number:e})=>this.
    sendToLocal(["CLIENT","UNPAUSE"],e),mark:e=>this.mark(e),"ask-votes":({epoch:e,number:n})=>this.sentinels.requestVotes(e,n),"ask-given-votes":({number:e})=>this.
    sentinels.readVotes(e),announce:({master:e,epoch:n})=>this.sentinels.announce(e,n),"set-down-after":({ms:e})=>this.sentinels.setDownAfter(e),"reconnect-sentinel":()=>this.
    sentinels.reconnect()};async startServer(e){if(this.unwritten.size>0)throw new Error(`${[...this.unwritten].join(", ")} cannot be written, so the server was not\
     started`);await this.engines.startServer(e)}async setFact(e,n){e!=="had-data"&&this.unwritten.add(e),await this.facts.write(e,n),this.unwritten.delete(e)}async keepDump(e,n){
    try{await ml(this.context.settings.dataDir,e),this.results.set(n,"done")}catch(r){throw this.results.set(n,"failed"),r}}async keepFiles(e){let n=await hl(this.context.
    settings.dataDir,e);n&&this.context.log(g("files-kept",{folder:n}))}sendToLocal(e,n){this.servers.link(this.context.plan.me)?.ask(e,r=>this.finish(n,Vr(r)),Fn)}pause({
    ms:e,drains:n,number:r}){let{local:s,gatewayPort:o}=this.context.settings,i=()=>this.sendToLocal(["CLIENT","PAUSE",String(e),"WRITE"],r);o===void 0||!n?i():nl({
    host:s,port:o}).then(i)}finish(e,n){this.expire(this.context.plan.me),this.results.set(e,n),this.context.changed()}probe(e,n){let{endpointOf:r,settings:s}=this.
    context,{host:o}=r?.(e,s.sentinelPort)??{host:e};bl(o,s.sentinelPort,i=>this.results.set(n,i))}closeBlockedSentinels(){let e=this.servers.link(this.context.plan.
    me);e?.ask(["CLIENT","LIST","TYPE","normal"],n=>{if(n.kind==="reply")for(let r of ul(String(n.reply)))e.ask(["CLIENT","KILL","ID",r],()=>{},Fn)},Fn)}mark(e){this.
    markLink.ask(["PING"],()=>{for(let n of ll(e))this.markLink.ask(n,()=>{},Fn)},Fn)}enqueueWrite(e,n){this.writeQueue=this.writeQueue.then(n).catch(r=>this.failed(
    e,r))}attempt(e,n){try{n()}catch(r){this.failed(e,r)}}failed(e,n){this.context.log(g("error",{},`volume: ${e}: ${n.message}`))}};var Rl=require("node:crypto"),en=require("node:fs"),Al=require("node:fs/promises"),es=require("node:path"),ts=require("node:zlib");var Zr=512,jn=8,tn=class{path;file;constructor(e){this.path=(0,es.join)(e,"epoch")}read(){try{let e=(0,en.readFileSync)(this.path),n=e.subarray(jn,Zr);return El(
    n).equals(e.subarray(0,jn))?JSON.parse((0,ts.inflateRawSync)(n).toString()):void 0}catch(e){let{code:n,message:r}=e;if(n==="ENOENT"||n==="ENOTDIR")return;throw new Error(
    `volume: ${this.path} cannot be read by uid ${process.getuid?.()} (${n??r})`)}}async write(e){let n=(0,ts.deflateRawSync)(JSON.stringify(e),{memLevel:4,windowBits:10}),
    r=Buffer.alloc(Zr);if(n.copy(r,jn)<n.length)throw new Error("the record exceeds one sector");El(r.subarray(jn)).copy(r),this.file??=await this.open();let{bytesWritten:s}=await this.
    file.write(r,0,Zr,0);if(s<Zr)throw new Error(`only ${s} bytes of ${this.path} were written`)}async open(){let e=await(0,Al.open)(this.path,en.constants.O_WRONLY|
    en.constants.O_CREAT|en.constants.O_DSYNC,432);try{return await de((0,es.dirname)(this.path)),e}catch(n){throw await e.close(),n}}};function El(t){return(0,Rl.createHash)(
    "sha256").update(t).digest().subarray(0,jn)}var Ml=1e3,xl=2e3,yg=0,gg="none",ns=class{constructor(e,n,r,s){this.context=e;this.sentinels=n;this.seen=r;this.agentId=s}context;sentinels;seen;agentId;requestVotes(e,n){
    this.askForLeader(e,this.agentId,n)}readVotes(e){this.askForLeader(yg,gg,e)}announce(e,n){let{plan:r}=this.context,s=r.sentinels.indexOf(r.nearest);for(let[o,i]of r.
    sentinels.entries()){let a=o===s?(s+1)%r.sentinels.length:s,d=this.hello(i,a,e,n);this.send(i,["PUBLISH","__sentinel__:hello",d],()=>{},xl)}}setDownAfter(e){let{
    settings:n,plan:r}=this.context,s=["SENTINEL","SET",n.masterName,"down-after-milliseconds",String(e)];this.send(r.nearest,s,()=>{},Ml)}reconnect(){let{settings:e,
    plan:n,passwords:r,sentinelPasswords:s}=this.context,o=d=>j(e,"sentinel",d).password??"",i=["SENTINEL","CONFIG","SET","sentinel-pass",o(s.used)],a=["SENTINEL","\
    SET",e.masterName,"auth-pass",o(r.used)];for(let d of[i,a])this.send(n.nearest,d,()=>{},Ml)}askForLeader(e,n,r){let{settings:s,plan:o,changed:i}=this.context;for(let a of o.
    sentinels){let d=this.seen.get(a)?.view,c=d?.monitored??d?.master??o.me,l=this.sentinels.reportedBy(a).port||s.redisPort,u=["SENTINEL","IS-MASTER-DOWN-BY-ADDR",
    c,String(l),String(e),n],p=f=>{let[,m,y]=f.kind==="reply"&&Z(f.reply)?f.reply:[],v=this.seen.get(a);v&&typeof m=="string"&&(v.vote={order:r,leader:m,epoch:Number(
    y)}),i()};this.send(a,u,p,xl)}}send(e,n,r,s){this.sentinels.link(e)?.ask(n,r,s)}hello(e,n,r,s){let{settings:o,plan:i,memberNames:a}=this.context,d=this.sentinels.
    reportedBy(e).master,{masterName:c,redisPort:l,sentinelPort:u}=o;return[...[a.like(d,i.sentinels[n]),u,i.sentinelIds[n],s],c,a.like(d,r),l,s].join(",")}};var is=require("node:fs"),Un=require("node:fs/promises"),Wn=require("node:path");var rs=["maxclients","client-output-buffer-limit","maxmemory-clients"];function Ol(t,e,n){let r={...e};for(let s of Object.keys(r))r[s]=Math.max(0,e[s]-t[s])/n;
    return r}function Qe(t){let e=["B","KiB","MiB","GiB","TiB"],n=Math.min(e.length-1,Math.floor(Math.log2(Math.max(1,t))/10));return`${Number((t/1024**n).toFixed(1))}\
     ${e[n]}`}function gi(t){return`${Math.round(t*100)}%`}function Si({usedMemory:t,maxmemory:e}){return e===0?Qe(t):`${Qe(t)} of ${Qe(e)} (${gi(t/e)})`}var vi=900,wi=1e3,Pl=60,kl=.9,Sg=.15,vg=4*2**20,wg=14,bg={VolumeFull:{severity:"critical",finding:"error",forSeconds:60,requires:"hasVolumes",causes:["VolumeFil\
    ling","AppendOnlyFails","SnapshotsFail"],summary:"has a full volume",description:"The volume of a server is full. The server rejects writes with MISCONF, or exi\
    ts.",fix:"Raise `persistence.size`, then run cdkrs resize",evaluate({volume:t}){return!t||t.available>=vg?void 0:{reason:"NoSpace",message:`The volume is full: ${Qe(
    t.available)} of ${Qe(t.size)} are free.`}}},MemoryFull:{severity:"critical",finding:"error",blocksWrites:!0,forSeconds:60,causes:["MemoryNearLimit"],summary:"r\
    ejects writes, because its memory is full",description:"The master has reached maxmemory, and rejects writes with OOM.",fix:"Raise `memory`, delete keys, or all\
    ow eviction with `maxmemoryPolicy`. For details, run cdkrs diagnose",evaluate({master:t,workload:e}){if(!t||!e)return;let{oomErrors:n=1/0,refusedSubscriptions:r=1/0}=e.
    secondsSince;if(!(n<Pl&&Tl(e))&&t.refusal?.reason!=="OOM")return;let o=`Writes fail with OOM: the master uses ${Si(e)}, and maxmemoryPolicy is ${e.maxmemoryPolicy}\
    .`;return r>=Pl?{reason:"OOM",message:o}:{reason:"SubscribeRefused",message:`${o} It also refuses SUBSCRIBE, so the Sentinels cannot discover each other, and so\
    me clients find no master.`}}},ClientLimitReached:{severity:"critical",finding:"error",blocksWrites:!0,forSeconds:60,causes:["ClientsNearLimit","ClientsDisconne\
    cted","ConnectionFails"],summary:"rejects new connections, because it has reached maxclients",description:"A server has reached maxclients. New clients, replica\
    s and Sentinels cannot connect.",fix:"Restart the application that leaks connections, or shrink its pool.",evaluate({master:t,workload:e}){let n=t?.refusal?.reason===
    "MaxClients"?t.refusal:void 0;if(!e||!n&&e.clients<e.maxClients)return;let r=`The server rejects new connections: ${e.clients} of ${e.maxClients} are open.`;return{
    reason:"MaxClients",message:n?`${r} ${n.message}`.trim():r}}},AppendOnlyFails:{severity:"critical",finding:"error",forSeconds:120,requires:"appendOnly",summary:"\
    cannot write or rewrite its append-only file",description:"A server cannot write or rewrite its append-only file (AOF). If writing fails, a master rejects write\
    s with MISCONF. If rewriting fails, the file keeps growing.",fix:"Look for a disk error or a failed fork: kubectl logs POD -c redis --tail=20",evaluate({workload:t}){
    if(t?.hasAofWriteFailed)return{reason:"WriteFailed",message:"The server cannot write to its append-only file."};if(t?.hasAofRewriteFailed)return{reason:"Rewrite\
    Failed",message:"The last rewrite of the append-only file failed."}}},SnapshotsFail:{severity:"critical",finding:"error",forSeconds:120,requires:"snapshots",summary:"\
    failed to take its last snapshot",description:"The last snapshot of a server failed. Without an append-only file, a master rejects writes with MISCONF until a s\
    napshot succeeds.",fix:"Look for a disk error or a failed fork: kubectl logs POD -c redis --tail=20",evaluate:({workload:t})=>t?.hasSnapshotFailed?{reason:"Save\
    Failed",message:"The last snapshot failed."}:void 0},Fenced:{severity:"critical",finding:"error",blocksWrites:!0,forSeconds:60,requires:"fence",summary:"is an i\
    solated master, and has paused writes",description:"The master can reach neither enough replicas nor a majority of the Sentinels, so it has paused writes. If a \
    majority of the Sentinels can reach each other, they elect a new master.",fix:"Repair the network between the pods.",evaluate({isFenced:t}){return t?{reason:"Is\
    olated",message:"Writes are paused, because the master cannot reach its replicas or the Sentinels."}:void 0}},WritesRefused:{severity:"critical",finding:"error",
    blocksWrites:!0,forSeconds:120,summary:"is a master that refuses writes",description:"The master refuses writes, for example because too few replicas are in syn\
    c, its disk fails, or a script or CLIENT PAUSE blocks it.",fix:"For NOREPLICAS, bring the replicas back. Otherwise stop the client or repair the disk that block\
    s the master. For details, run cdkrs diagnose",evaluate({master:t}){if(!t)return;let{replicasInSync:e,minReplicas:n,refusal:r}=t;if(e<n)return{reason:"NOREPLICA\
    S",message:`The master refuses writes with NOREPLICAS: ${e} replicas are in sync, and it needs ${n}.`};if(!(!r||r.reason==="OOM"||r.reason==="MaxClients"))return{
    reason:r.reason,message:`A test write to the master failed: ${r.message}`}}},ClientsDisconnected:{severity:"warning",finding:"error",forSeconds:0,summary:"has d\
    isconnected or rejected clients",description:"A server reached one of its limits, and disconnected clients or rejected new connections. To the clients this look\
    s like a network failure, and it is likely to happen again.",fix:"Repair the client, or raise `memory` to get higher limits. For details, run cdkrs diagnose",evaluate({
    workload:t}){let e=o=>t?.secondsSince[o]??1/0,n=rs.reduce((o,i)=>e(i)<e(o)?i:o);if(e(n)>vi)return;let s=`The server has disconnected or rejected clients in the \
    last ${Math.max(1,Math.ceil(e(n)/60))} min because of ${n}.`;return{reason:n,message:s}}},MemoryLimitLowered:{severity:"critical",finding:"error",forSeconds:60,
    summary:"has a server with a lower memory limit than it was configured for",description:"The memory limit of a server was lowered, usually by a vertical pod aut\
    oscaler. The server is still configured for the original limit, so it is OOM-killed when it grows past the new one.",fix:"Stop autoscalers from changing the pod\
    's memory limit, then run kubectl delete pod POD",evaluate({memoryLimit:t}){return t?.isLowered?{reason:"Lowered",message:`The memory limit was lowered from ${Qe(
    t.planned)} to ${Qe(t.limit)}, so the next fork may be OOM-killed.`}:void 0}},SettingNotRestored:{severity:"warning",finding:"error",forSeconds:60,summary:"runs\
     with a safety-related setting that differs from the topology's",description:"A setting that a guarantee depends on was changed, and the agent has not restored \
    it.",fix:`kubectl exec POD -c agent -- node -e "fs.rmSync('${oc}/keep-settings')"`,evaluate({settingChanges:t=[]}){let e=t.filter(({isRestored:n})=>!n);return Il(
    e,n=>`The topology's guarantees do not apply, because a client set ${n}.`)}},ClockSkew:{severity:"warning",finding:"error",forSeconds:600,summary:"runs on a nod\
    e whose clock is off",description:"The clock of a server differs from those of the others. After a promotion, keys expire too early if the clock of the new mast\
    er is ahead, and too late if it is behind.",fix:"Enable NTP on the pod's node. Otherwise keys expire too early or too late after a failover.",evaluate({clockAheadMs:t=0}){
    if(Math.abs(t)<wi)return;let[e,n]=t>0?["Ahead","ahead of"]:["Behind","behind"],r=Math.abs(t/1e3).toFixed(1);return{reason:e,message:`The clock is ${r} s ${n} th\
    e other servers.`}}},CertificateExpiring:{severity:"warning",finding:"error",forSeconds:300,requires:"tls",summary:"has a certificate that expires within two we\
    eks",description:"The certificate in use expires within two weeks and has not been renewed. After it expires, clients, replicas and Sentinels cannot connect.",fix:"\
    Put a valid certificate into its Secret.",evaluate({certificate:t}){if(!t||t.days>=wg)return;let e=t.expires.slice(0,10);return t.days<0?{reason:"Expired",message:`\
    The certificate expired on ${e}.`}:{reason:"Expiring",message:`The certificate expires in ${t.days} days, on ${e}.`}}},CertificateIgnored:{severity:"warning",finding:"\
    error",forSeconds:300,requires:"tls",summary:"has rejected its mounted certificate",description:"The certificate in the Secret is not valid, so the previous one\
     stays in use until it expires. The agent logs the reason.",fix:"Put a valid certificate into its Secret.",evaluate({certificate:t}){return t?.ignored===void 0?
    void 0:{reason:"Invalid",message:`The certificate was not replaced, because the new one in the Secret is invalid: ${t.ignored}.`}}},MemoryNearLimit:{severity:"w\
    arning",finding:"warning",forSeconds:600,requires:"keepsKeys",summary:"uses more than 90 % of maxmemory",description:"A server uses more than 90 % of maxmemory,\
     and has no keys that it may evict. At the limit it rejects writes with OOM.",fix:"Raise `memory`, delete keys, or allow eviction with `maxmemoryPolicy`.",evaluate({
    workload:t}){if(!(!t||t.canEvict||!Tl(t)))return{reason:"NearlyFull",message:`The server uses ${Si(t)}. At 100%, writes fail.`}}},ClientsNearLimit:{severity:"wa\
    rning",finding:"warning",forSeconds:300,summary:"uses more than 90 % of maxclients",description:"A server uses more than 90 % of maxclients. At the limit it rej\
    ects new connections.",fix:"Shrink the pool of the application with the most connections. For details, run cdkrs diagnose",evaluate({workload:t}){if(!(!t||t.clients<=
    kl*t.maxClients))return{reason:"NearlyFull",message:`${t.clients} of ${t.maxClients} connections are open.`}}},VolumeFilling:{severity:"warning",finding:"warnin\
    g",forSeconds:900,requires:"hasVolumes",summary:"has less than 15 % of its volume left",description:"Less than 15 % of a server\u2019s volume is free. With a full vo\
    lume, the server rejects writes or exits. An AOF rewrite needs space for a second copy of the data.",fix:"Raise `persistence.size`, then run cdkrs resize",evaluate({
    volume:t}){return!t||t.available>=Sg*t.size?void 0:{reason:"NearlyFull",message:`Only ${gi(t.available/t.size)} of the volume (${Qe(t.size)}) is free.`}}},SettingChanged:{
    severity:"warning",finding:"warning",forSeconds:0,summary:"had a safety-related setting changed by a client",description:"A client changed a setting that a guar\
    antee depends on. The agent restores such settings, and logs their names and values.",fix:"Change settings in the topology instead, and restrict applications wi\
    th `auth.users`.",evaluate({settingChanges:t=[]}){let e=t.filter(({isRestored:n})=>n);return Il(e,n=>`A client set ${n}. The agent has undone that.`)}}},bi=Object.
    entries(bg);function ss(t){return bi.flatMap(([e,{evaluate:n}])=>{let r=n(t);return r?[{type:e,...r}]:[]})}function Tl({usedMemory:t,maxmemory:e}){return e>0&&t>
    kl*e}function Il(t,e){if(t.length===0)return;let n=t.map(({setting:r,found:s,expected:o})=>`${r} to ${s} instead of ${o}`);return{reason:t.map(({setting:r})=>r).
    join(" "),message:e(n.join(", and "))}}var Eg={"min-replicas-to-write":"0","min-replicas-max-lag":"10",appendonly:"no",appendfsync:"everysec","no-appendfsync-on-rewrite":"no","maxmemory-policy":"noev\
    iction","replica-read-only":"yes","replica-announced":"yes","replica-ignore-disk-write-errors":"no","repl-diskless-load":"disabled","repl-backlog-ttl":"3600"},_l="\
    down-after-milliseconds";function Nl(t,e){let n=new Map(Object.entries(Eg));for(let[,r="",s=""]of t.matchAll(/^(\S+) "?([^\s"]+)"?$/gm))n.has(r)&&n.set(r,s.toLowerCase());
    return $t(e)&&n.delete("min-replicas-to-write"),n}function Cl(t,e){let n=new Map([["quorum",String(e)]]),r=/^sentinel (failover-timeout|parallel-syncs) \S+ (\d+)$/gm;
    for(let[,s="",o=""]of t.matchAll(r))n.set(s,o);return n}function $n(t,e){return[...t].flatMap(([n,r])=>{let s=e.get(n)??r;return s===r?[]:[{setting:n,found:s,expected:r}]})}var Ll=5e3,Rg=2e3,Ag="keep-settings",os=class{constructor(e,n,r){this.context=e;this.transport=n;this.host=r;let{plan:s,settings:o}=e,i=a=>(0,is.readFileSync)((0,Wn.join)(
    o.configDir,a),"utf8");s.hasServer&&(this.expectedServer=Nl(i("redis.conf"),s)),s.hasSentinel&&(this.expectedSentinel=Cl(i("sentinel.conf"),o.quorum))}context;transport;host;checks=new B(
    Ll);changes=new Map;expectedServer;expectedSentinel;wasRemoved=!1;get status(){let e=this.context.clock.now();return[...this.changes.values()].flatMap(({seenAt:n,
    ...r})=>{let s=r.isRestored?vi*1e3:2*Ll;return e-n<s?[r]:[]})}tick(e){return this.checks.startIfDue(e)&&Promise.all([this.checkServer(),this.checkSentinel()]).catch(
    n=>this.host.log(g("error",{},`restoring settings: ${n.message}`))),this.checks.due}async checkServer(){let e=this.transport.servers.link(this.context.plan.me);
    if(!this.expectedServer||e?.connectedSince===void 0)return;let n=[...this.expectedServer.keys()].filter(i=>i!=="appendonly"||!this.host.isConverting()),r=await Bn(
    e,["CONFIG","GET",...n]);if(r.kind!=="reply")return;let s=$n(this.expectedServer,nt(r.reply));await this.restore(e,["CONFIG","SET"],s);let o=s.find(({setting:i})=>i===
    "replica-read-only");o&&this.changes.get(o.setting)?.isRestored&&this.host.wasWritable()}async checkSentinel(){let{plan:e,settings:n}=this.context,r=this.transport.
    sentinels.link(e.nearest);if(!this.expectedSentinel||r?.connectedSince===void 0)return;let s=this.host.downAfter(),[o,i]=await Promise.all([Bn(r,["SENTINEL","MA\
    STER",n.masterName]),Bn(r,["SENTINEL","DEBUG"])]);if(i.kind==="reply"){let c=$n(nt(n.sentinelDebug),nt(i.reply));await this.restore(r,["SENTINEL","DEBUG"],c)}if(o.
    kind==="reply"){let c=nt(o.reply),l=s!==void 0&&s===this.host.downAfter();for(let u of l?$n(new Map([[_l,String(s)]]),c):[])await this.handle(u,async()=>(this.host.
    restoreDownAfter(),!0));await this.restore(r,["SENTINEL","SET",n.masterName],$n(this.expectedSentinel,c)),c.get("flags")?.includes("s_down")&&await this.checkSentinelPassword(
    r)}let a=o.kind==="error"&&o.message.includes("No such master"),d=a&&this.wasRemoved;this.wasRemoved=a,d&&await this.handle({setting:"monitor",found:"none",expected:n.
    masterName},()=>this.monitorAgain())}async checkSentinelPassword(e){let{settings:n,passwords:r}=this.context,s=await(0,Un.readFile)((0,Wn.join)(n.dataDir,"senti\
    nel","sentinel.conf"),"utf8"),[,o=""]=/^sentinel auth-pass \S+ (.*)$/m.exec(s)??[],i=[r.used,r.accepted].map(l=>j(n,"sentinel",l).password),[a]=i;if(a===void 0||
    i.some(l=>l!==void 0&&[l,z(l)].includes(o)))return;let d=["SENTINEL","SET",n.masterName,"auth-pass",a],c={setting:"auth-pass",found:"another password",expected:"\
    the topology's password"};await this.handle(c,async()=>(await Bn(e,d)).kind==="reply")}async monitorAgain(){let{dataDir:e,masterName:n,redisPort:r,quorum:s}=this.
    context.settings,o=(0,Wn.join)(e,"sentinel","sentinel.conf"),i=this.host.lastView();if(i){let{currentEpoch:a}=jr(await(0,Un.readFile)(o,"utf8"),n),d=[`sentinel \
    monitor ${n} ${i.master} ${r} ${s}`,`sentinel config-epoch ${n} ${i.epoch}`,`sentinel leader-epoch ${n} ${a}`];await(0,Un.appendFile)(o,`
    ${d.join(`
    `)}
    `)}return this.host.killSentinel(),!0}async restore(e,n,r){for(let s of r){let o=async()=>(await Bn(e,[...n,s.setting,s.expected])).kind==="reply";await this.handle(
    s,o)}}async handle(e,n){let{settings:r,clock:s}=this.context,o=!(0,is.existsSync)((0,Wn.join)(r.runDir,Ag))&&await n();this.changes.set(e.setting,{...e,isRestored:o,
    seenAt:s.now()}),this.host.log(g(o?"setting-restored":"setting-not-restored",e))}};function Bn(t,e){return new Promise(n=>t.ask(e,n,Rg))}var Mg=2e3,Dl=2e3,as=class{constructor(e,n,r,s,o){this.context=e;this.volume=n;this.servers=r;this.isLoaded=s;this.enqueue=o}context;volume;servers;isLoaded;enqueue;checks=new B(
    Mg);tick(e){return this.checks.startIfDue(e)&&this.isLoaded()&&this.volume.isConverting&&this.advance(),this.checks.due}advance(){let{context:e,volume:n}=this,r=this.
    servers.link(e.plan.me);n.hasSnapshot?r?.ask(["CONFIG","SET","appendonly","no"],s=>{s.kind==="reply"&&this.enqueue(()=>n.finishConversion())},Dl):r?.ask(["BGSAV\
    E"],()=>{},Dl)}};var Fl=1e4,xg=3e4,Og=3e4,Pg=6e4;function jl(t,e){let{now:n,ordinal:r,seesMasterUp:s,others:o}=t,{killedAt:i}=e,a=(l,u)=>({memory:{since:u,killedAt:i},orders:[],
    why:l});if(i!==void 0&&n-i<Pg)return a("the local Sentinel is restarting");if(!s)return a("the local Sentinel does not reply, considers the master down, or is i\
    n a failover");if(!o.some(l=>l.includes("master_down")))return a("the local Sentinel has no stale master_down vote");if(!o.every(l=>l.every(u=>u==="sentinel"||u===
    "master_down")))return a("waiting for the other Sentinels to be up");let c=e.since??n;return n-c<xg+r*Og?a("the local Sentinel has a stale master_down vote, and\
     restarts soon to clear it",c):{memory:{killedAt:n},orders:[{do:"end-sentinel"}],log:[g("sentinel-killed",{reason:"stale-votes"})],why:"the local Sentinel is re\
    starting"}}var ds=class{constructor(e,n=jl){this.host=e;this.decide=n}host;decide;why="not checked yet";memory={};schedule=new B(Fl);tick(e){return this.schedule.startIfDue(
    e)&&this.host.sentinelRuns&&this.poll(),this.schedule.due}poll(){let{host:e}=this,{sentinels:n,nearest:r}=e.plan;e.askVotes(s=>{let o={now:e.now(),ordinal:n.indexOf(
    r),...s},{memory:i,orders:a,log:d=[],why:c}=this.decide(o,this.memory);this.memory=i,this.why=c;for(let l of d)e.log(l);for(let l of a)l.do==="end-sentinel"&&e.
    killSentinel()})}};var $l=1e3,cs=class{constructor(e,n,r,s){this.context=e;this.sentinels=n;this.isSentinelRunning=r;this.killSentinel=s}context;sentinels;isSentinelRunning;killSentinel;driver=new ds(
    this);get why(){return this.driver.why}tick(e){return this.driver.tick(e)}get plan(){return this.context.plan}get sentinelRuns(){return this.isSentinelRunning()}now(){
    return this.context.clock.now()}log(e){this.context.log(e)}askVotes(e){let{plan:n,settings:r}=this.context,s=this.sentinels.link(n.nearest),o=!1;s?.ask(["SENTIN\
    EL","MASTER",r.masterName],i=>{o=i.kind==="reply"&&Pe(i.reply).master.flags.join(",")==="master"},$l),s?.ask(["SENTINEL","SENTINELS",r.masterName],i=>{let a=i.kind===
    "reply"?yr(i.reply):[];e({seesMasterUp:o,others:a.map(({flags:d})=>d)})},$l)}};var Bl=require("node:fs");var ls=class{constructor(e){this.dataDir=e}dataDir;cached=new Map;async write(e,n){let r=wn(this.dataDir);e==="outdated"&&!n&&(0,Bl.existsSync)(r)&&await st(r,!1);
    let s=n&&e==="outdated";if(this.cached.get(e)===n&&!s)return;let o=_e(this.dataDir,e);s?await ee(o,await qc(this.dataDir)):await st(o,n),this.cached.set(e,n)}};var Ul=require("node:fs"),Hl=require("node:http");var Wl=1e3,Tg=1e3,Ig="/-/reload";function Vl({exporter:t},e){t&&!(0,Ul.existsSync)(t.passwordsFile)&&Gl(t.passwordsFile,"{}",e)}var us=class{constructor(e,n,r,s){
    this.settings=e;this.passwords=n;this.sentinelPasswords=r;this.log=s}settings;passwords;sentinelPasswords;log;written;needsReload=!1;triedAt=-1/0;isReloading=!1;tick(e){
    let{exporter:n}=this.settings;if(!n)return 1/0;let r=this.fileContent(),s=r!==this.written;return(s||this.needsReload)&&e-this.triedAt>=Wl&&(this.triedAt=e,s&&Gl(
    n.passwordsFile,r,this.log)&&(this.written=r,this.needsReload=!0),this.needsReload&&this.reload(n.port)),s||this.needsReload?this.triedAt+Wl:1/0}fileContent(){let{
    local:e,redisPort:n,sentinelPort:r}=this.settings,s=Ke(this.settings)?"rediss":"redis",o={[n]:this.passwords.used,[r]:this.sentinelPasswords.used},i=Object.entries(
    o).flatMap(([a,d])=>{let{user:c,password:l}=j(this.settings,"exporter",d);return l===void 0?[]:[[`${s}://${c===void 0?"":`${c}@`}${e}:${a}`,l]]});return JSON.stringify(
    Object.fromEntries(i))}reload(e){if(this.isReloading)return;this.isReloading=!0;let{written:n}=this,r=o=>{this.isReloading=!1,o&&n===this.written&&(this.needsReload=
    !1)},s=(0,Hl.get)({host:this.settings.local,port:e,path:Ig,timeout:Tg,agent:!1});s.once("timeout",()=>s.destroy(new Error("no reply"))),s.once("error",()=>r(!1)),
    s.once("response",o=>{o.resume(),r(o.statusCode===200)})}};function Gl(t,e,n){try{return U(t,e),!0}catch{return n(g("error",{},`volume: ${t} cannot be written, \
    so the exporter keeps using the previous passwords`)),!1}}var ql=1e4,kg=1e3,_g=2,Ng=10,Cg=5,Lg=5e3;function Ri(){return{isLogged:!1,turn:0,settled:!1,rejectedBy:[],polls:0,surveyedAt:-1/0}}function Kl(t,e,n){let{secret:r,
    used:s,accepted:o}=t;if(r.value===void 0)return Dg(e,r.fault??"the Secret cannot be read");let i=e.ignored===void 0?e:{...e,ignored:void 0};return r.value!==s&&
    r.value!==o?zl(i,s,r.value,"a new password"):r.value===o?Fg(t,i,o,n):jg(t,i,n)}function Dg(t,e){if(t.ignored===e)return Ql(t,"the Secret cannot be used");let n=[
    g("password-ignored",{reason:e},"; the previous password stays in use")];return{memory:{...t,ignored:e},orders:[],log:n,why:"the Secret cannot be used"}}function Fg(t,e,n,r){
    let{orders:s,log:o,memory:i}=Xl(t,e,"accept"),{survey:a,now:d,ordinal:c,downAfter:l}=t;if(r&&s.push({do:"survey",password:n}),a?.password!==n||a.askedAt<=i.surveyedAt)
    return{memory:i,orders:s,log:o,why:"both passwords are accepted; checking that all members accept the new one"};let u={...i,surveyedAt:a.askedAt};if(a.masterAcceptsOnlyNew)
    return Yl(t,u,n,o,"the master accepts only the new password");let p=a.unanswered.length>0?i.unansweredSince??a.askedAt:void 0,f={...u,unansweredSince:p};if(a.rejectedBy.
    length>0)return{memory:{...f,turn:0},orders:s,log:o,why:`the new password is not accepted yet by ${a.rejectedBy.join(" ")}`};if(p!==void 0&&d-p<l+ql)return{memory:f,
    orders:s,log:o,why:`no reply from ${a.unanswered.join(" ")}`};let m=f.turn+1;return m<=_g*c?{memory:{...f,turn:m},orders:s,log:o,why:"waiting for this pod's tur\
    n"}:Yl(t,f,n,o,"all members accept the new password")}function jg(t,e,n){let r=e.step==="accept",o=t.accepted===void 0||r?{orders:[],log:[],memory:e}:Xl(t,e,"us\
    e");return o.memory.settled||!t.parts.includes("sentinel")?r?Ql(o.memory,"the Secret was changed back"):{...o,...Ei(t)}:$g(t,o,n)}function $g(t,e,n){let r=[...e.
    orders],s=[...e.log??[]],{survey:o,used:i,downAfter:a}=t,d=e.memory;if(n&&(d={...d,polls:d.polls+1},(d.rejectedBy.length>0||d.seesDownSince!==void 0||d.polls%Ng===
    Cg)&&r.push({do:"survey",password:i})),o?.password!==i||o.askedAt<=d.surveyedAt)return{memory:d,orders:r,log:s,...Ei(t)};let{rejectedBy:c,unanswered:l}=o,u=d.rejectedBy.
    length>0&&d.rejectedBy.join(" ")!==c.join(" "),p=c.length===0&&l.length===0,f=p&&o.seesDown?d.seesDownSince??o.askedAt:void 0,m=f!==void 0&&o.askedAt-f>=Lg;(u||
    m)&&(r.push({do:"reconnect-sentinel"}),s.push(g("sentinel-reconnects",{reason:"new-password-accepted"})));let y=p&&!u&&!o.seesDown&&d.polls*kg>a+ql,v=c.length>0?
    {why:`refused by ${c.join(" ")}`,isStable:!1}:Ei(t);return{memory:{...d,settled:y,rejectedBy:c,seesDownSince:m?void 0:f,surveyedAt:o.askedAt},orders:r,log:s,...v}}
    function Ei({accepted:t}){let e=t===void 0;return{isStable:e,why:e?"one password":"using the new password, and still accepting the old one"}}function Xl(t,e,n){
    let r=[],s=[];for(let a of t.parts)t.appliedSteps.get(a)!==n&&r.push({do:"apply-step",part:a,step:n});let o=e.step===n?e:{...e,step:n,isLogged:!1};if(r.length>0||
    o.isLogged)return{orders:r,log:s,memory:o};let i=t.parts.join(",");return s.push(n==="accept"?g("password-changed",{acceptedBy:i}):g("password-used",{by:i})),{orders:r,
    log:s,memory:{...o,isLogged:!0}}}function Yl(t,e,n,r,s){return{...zl(e,n,t.used,s),log:r}}function zl({surveyedAt:t},e,n,r){return{memory:{...Ri(),surveyedAt:t},
    orders:[{do:"activate",used:e,accepted:n}],why:r}}function Ql(t,e){return{memory:t,orders:[],why:e}}var Bg=1e3,Wg=4,ps=class{constructor(e,n=Kl){this.host=e;this.decide=n}host;decide;status={state:"rotating",text:"not checked yet"};memory=Ri();applied=new Map;applying=new Set;survey;surveying=!1;schedule=new B(
    Bg);generation=0;tick(e){return this.schedule.startIfDue(e)&&this.run(!0),this.schedule.due}run(e){let{host:n,applied:r,survey:s}=this,{plan:o,parts:i,secret:a}=n,
    {ordinal:d,downAfter:c}=o,l=e;for(let u=0;u<Wg;u++){let{used:p,accepted:f}=n.active,m={now:n.now(),ordinal:d,parts:i,downAfter:c,secret:a,used:p,accepted:f,appliedSteps:r,
    survey:s},{memory:y,orders:v,log:S=[],why:A,isStable:w}=this.decide(m,this.memory,l),P=this.memory;this.memory=y,this.status={state:w?"stable":"rotating",text:A};
    for(let $ of S)n.log($);let G=v.find($=>$.do==="activate");if(!G){for(let $ of v)this.execute($);return}if(!n.activate(G.used,G.accepted)){this.memory=P;return}
    this.generation++,r.clear(),l=!1}}execute(e){e.do==="apply-step"?this.apply(e.part,e.step):e.do==="reconnect-sentinel"?this.host.reconnectSentinel():e.do==="sur\
    vey"&&this.startSurvey(e.password)}apply(e,n){if(this.applying.has(e))return;this.applying.add(e);let{generation:r}=this;this.host.apply(e,n,s=>{this.applying.delete(
    e),!(!s||r!==this.generation)&&(this.applied.set(e,n),this.run(!1))})}startSurvey(e){if(this.surveying)return;this.surveying=!0;let{host:n,generation:r}=this,s=n.
    now();n.askAll(e,o=>{let i=(...c)=>o.filter(({kind:l})=>c.includes(l)).map(({who:l})=>l),a=c=>{if(this.surveying=!1,r!==this.generation)return;let l=i("silent",
    "refused","untrusted");this.survey={password:e,askedAt:s,rejectedBy:i("denied"),unanswered:l,...c},this.run(!1)},{used:d}=n.active;e===d?n.askSeesPeerDown(c=>a(
    {masterAcceptsOnlyNew:!1,seesDown:c})):o.some(({isMaster:c,kind:l})=>c&&l==="reply")?n.askMaster(d,c=>a({masterAcceptsOnlyNew:c==="denied",seesDown:!1})):a({masterAcceptsOnlyNew:!1,
    seesDown:!1})})}};var fs=require("node:fs"),Zl=require("node:path");function ue(t){let e;try{e=(0,fs.readFileSync)(t)}catch{return{missing:!0,fault:`${t} cannot be read. Add the missing key to the Secret`}}let n=e.toString("utf8");
    return Buffer.from(n,"utf8").equals(e)?e.some(r=>r<32||r===127)?{fault:"the Secret's value contains a line break or another control character. Create it with 'p\
    rintf %s' or --from-literal, because 'echo' adds a line break"}:n===""?{fault:"the Secret's value is empty. Set a password of at least one character"}:{value:n}:
    {fault:"the Secret's value is not UTF-8. Use a UTF-8 password, because clients would otherwise send different bytes"}}var eu="the Secret's password is missing. \
    Create the Secret, or add the key that is set in auth ('password' by default). The kubelet mounts the password within two minutes",ie=class t{constructor(e,n){this.
    path=e;this.current=n}path;current;static none(){return new t("",[void 0])}static load(e,n,r="passwords"){let s=(0,Zl.join)(e,r),o=x(s);if(o)return new t(s,Jl(o));
    if(n.value===void 0)return;let i=`${s}.${process.pid}`;Ie(i,Ai([n.value]));try{(0,fs.linkSync)(i,s)}catch(a){if(a.code!=="EEXIST")throw a}finally{X(i)}return new t(
    s,Jl(x(s)??Ai([n.value])))}get used(){return this.current[0]}get accepted(){return this.current[1]}activate(e,n){U(this.path,Ai([e,n])),this.current=[e,n]}redacted(e){
    return this.current.reduce((n,r)=>r?n.replaceAll(r,"***"):n,e)}};function Ai([t,e=""]){return`${t}
    ${e}
    `}function Jl(t){let[e="",n=""]=t.split(`
    `);return[e,n===""?void 0:n]}var Mi=1e3;function tu({settings:t,passwords:e,sentinelPasswords:n}){let{passwordFile:r,sentinelPassword:s}=t,o=s==="same",i=[];return r!==void 0&&i.push({of:o?
    "all":"servers",file:r,active:e}),typeof s=="object"&&i.push({of:"sentinels",file:s.file,active:n}),i}var ms=class{constructor(e,n,r,s,o){this.context=e;this.rotated=
    n;this.transport=r;this.seen=s;this.sentinelOrders=o}context;rotated;transport;seen;sentinelOrders;driver=new ps(this);get of(){return{all:"the topology",servers:"\
    the servers",sentinels:"the Sentinels"}[this.rotated.of]}get status(){return this.driver.status}tick(e){return this.driver.tick(e)}get plan(){return this.context.
    plan}get secret(){return ue(this.rotated.file)}get active(){let{used:e="",accepted:n}=this.rotated.active;return{used:e,accepted:n}}get parts(){let{hasServer:e,
    hasSentinel:n}=this.plan;return[...e&&this.rotated.of!=="sentinels"?["server"]:[],...n?["sentinel"]:[]]}now(){return this.context.clock.now()}log(e){this.context.
    log(e)}activate(e,n){try{return this.rotated.active.activate(e,n),!0}catch{let{passwordsDir:r}=this.context.settings,s=`volume: the passwords in ${r} cannot be \
    written, so the previous password stays in use`;return this.log(g("error",{},s)),!1}}reconnectSentinel(){this.sentinelOrders.reconnect()}apply(e,n,r){let s=this.
    linkOf(e),o=this.commands(e,n);if(!s||o.length===0){r(s!==void 0);return}let i=[],a=({kind:d})=>{i.push(d)===o.length&&r(i.every(c=>c==="reply"))};for(let d of o)
    s.ask(d,a,Mi)}commands(e,n){let{settings:r,accounts:s}=this.context,{of:o}=this.rotated,{used:i,accepted:a}=this.active,d=f=>j(r,f,i).password??"",c=[`>${i}`,...a===
    void 0?[]:[`>${a}`]],l=e==="server"||o!=="servers",u=r.users?s.internalUserCommands(e):[["ACL","SETUSER","default",...c]],p=l?u:[];return n==="use"&&e==="server"&&
    p.push(["CONFIG","SET","masterauth",d("replication")]),n==="use"&&e==="sentinel"&&(o!=="servers"&&p.push(["SENTINEL","CONFIG","SET","sentinel-pass",d("sentinel")]),
    o!=="sentinels"&&p.push(["SENTINEL","SET",r.masterName,"auth-pass",d("sentinel")])),p}linkOf(e){let{plan:n}=this.context;return e==="server"?this.transport.servers.
    link(n.me):this.transport.sentinels.link(n.nearest)}askAll(e,n){let{plan:r,settings:s}=this.context,{of:o}=this.rotated,i=this.seen.get(r.nearest)?.view?.master,
    a=o==="sentinels"?[]:r.servers,d=o==="servers"?[]:r.sentinels,c=async(u,p,f)=>({who:`${u}:${p}`,kind:await this.ping(u,p,e),isMaster:f}),l=[...a.map(u=>c(u,s.redisPort,
    u===i)),...d.map(u=>c(u,s.sentinelPort,!1))];Promise.all(l).then(n)}askMaster(e,n){let{plan:r,settings:s}=this.context,o=this.seen.get(r.nearest)?.view?.master;
    o===void 0?n("silent"):this.ping(o,s.redisPort,e).then(n)}async ping(e,n,r){let{settings:s,endpointOf:o}=this.context,i={...o?.(e,n)??{host:e,port:n},...j(s,"ag\
    ent",r)};return(await De(i,["PING"],Mi,le)).kind}askSeesPeerDown(e){let n=this.linkOf("sentinel");if(!n||!this.plan.hasSentinel){e(!1);return}let{masterName:r}=this.
    context.settings,s=(i,a)=>new Promise(d=>{let c=["SENTINEL",i,r];n.ask(c,l=>d(l.kind==="reply"?a(l.reply).flatMap(u=>u.flags):[]),Mi)}),o=[s("MASTER",i=>[Pe(i).
    master]),s("REPLICAS",Wt),s("SENTINELS",yr)];Promise.all(o).then(i=>e(i.flat().includes("s_down")))}};var Ug=1e3,Hg=1e3,hs=class{constructor(e,n,r,s){this.context=e;this.userPasswords=n;this.accounts=r;this.transport=s;this.poll()}context;userPasswords;accounts;transport;schedule=new B(
    Ug);pending={server:new Set,sentinel:new Set};faults=new Map;get states(){return Object.fromEntries(this.userPasswords.users.map(e=>[e,this.stateOf(e)]))}tick(e){
    if(this.schedule.startIfDue(e)){this.poll();for(let n of this.parts())this.apply(n)}return this.schedule.due}stateOf(e){let n=this.userPasswords.hashesOf(e).length;
    return n===0?{state:"missing",text:"no password"}:n===1?{state:"stable",text:"one password"}:{state:"rotating",text:this.parts().some(s=>this.pending[s].has(e))?
    "two passwords, not applied yet":"two passwords"}}poll(){let{log:e,settings:n}=this.context;try{for(let{user:r,changed:s,fault:o}of this.userPasswords.refresh())
    if(this.logProblem(r,o),!!s){for(let i of this.parts())this.pending[i].add(r);this.userPasswords.hashesOf(r).length>1&&e(g("user-password-changed",{user:r,accepted:"\
    both"}))}}catch{e(g("error",{},`volume: the passwords in ${n.passwordsDir} cannot be written, so the previous passwords stay in use`))}}logProblem(e,n){if(this.
    faults.get(e)===n||(this.faults.set(e,n),n===void 0))return;let r=this.userPasswords.hashesOf(e).length===0?"the user cannot log in":"the previous password stay\
    s in use";this.context.log(g("user-password-ignored",{user:e,reason:n},`; ${r}`))}parts(){let{hasServer:e,hasSentinel:n}=this.context.plan;return[...e?["server"]:
    [],...n?["sentinel"]:[]]}apply(e){let{plan:n}=this.context,r=e==="server"?this.transport.servers.link(n.me):this.transport.sentinels.link(n.nearest);for(let s of this.
    pending[e]){let o=this.accounts.userPasswordCommand(s);r?.ask(o,({kind:i})=>{i==="reply"&&o.join()===this.accounts.userPasswordCommand(s).join()&&this.pending[e].
    delete(s)},Hg)}}};var nu=50,ru=500,Vg=3e3;function su(t,e,{term:n,ballot:r,isLeading:s,isPreparing:o}){let{now:i,plan:a}=t,{epoch:d}=n,c=W(t,n.master);if(c===void 0||d<r.epoch||o||
    !n.isWritable||!O(t))return h(e,"there is no master to announce");let l=e.epoch===d?e:{epoch:d,since:i},{since:u=i,announcedAt:p}=l;if(s&&p===void 0){let m=ce(t).
    filter(y=>y.term.epoch===d).length;if(!a.holdsReplies&&m<a.minReplicas&&i-u<nu)return{...h(l,"waiting for the replicas to join"),again:u+nu-i}}else{let m=(p??u)+
    ru,y=!1;for(let v of t.sentinels.values())y||=(_(v,m)?.epoch??d)<d;if(!y)return h(l,"the Sentinels report the current epoch")}return{...h({...l,announcedAt:i},"\
    announcing the master",{sentinels:0}),orders:[{do:"announce",master:c,epoch:d}]}}function ou(t,e,{term:n},r){let{plan:s,now:o,sentinels:i}=t;if(s.strict||n.master===
    s.ordinal)return xi;if(b(t)?.role!=="master"){for(let y of i.values())if(_(y,o-ru)?.failoverInProgress)return{...xi,needs:{own:50}};return xi}let{since:a,number:d}=e,
    c={allReplicas:100};if(a===void 0){let y={since:o,number:r()};return{...h(y,"reading the Sentinels' votes",c),orders:[{do:"ask-given-votes",number:y.number}]}}if(d===
    void 0||o-a>Vg)return h(e,"left to the Sentinels");let l=[...i.values()].flatMap(({vote:y})=>y?.order===d?[y]:[]),u=l.find(({leader:y,epoch:v})=>l.filter(S=>S.leader===
    y&&S.epoch===v).length>=D(s.sentinels.length)),p=s.sentinelIds.indexOf(u?.leader??""),f=i.get(s.sentinels[p]??"");if(!u||!f||f.replicasAt<a||!f.replicas?.get(s.
    me)?.includes("promoted"))return h(e,"no elected Sentinel lists this server as promoted",c);let{epoch:m}=u;return{...h({since:a},"announced the promotion",{sentinels:0}),
    orders:[{do:"announce",master:s.me,epoch:m}],log:[g("promotion-announced",{epoch:m,elected:`${p}`,oldMaster:W(t,n.master)})]}}var xi=h({},"no promotion by a Sen\
    tinel");var Oi=1e3;function Pi(t={}){return{durable:{seenAsMaster:!1,fenced:!1,paused:!1,patient:!1,...t},numbers:0,member:{ballot:Ee,role:{}},failover:{},switchover:{},
    announcement:{},sentinelPromotion:{},start:{},maintenance:{},pause:{mayBePaused:t.paused??!1},fence:{},lease:{},nodeLoss:{},clientRedirect:{},hang:{},sentinel:{
    hadDataRecorded:!1},downAfter:{},busyLoop:{everyMs:Oi,seenAt:-1/0},waiting:{since:-1/0},incarnationId:{},receiving:{feederOrder:{}}}}var iu=8e3,Gg=20,Ti=25;function au(t,e){let{sentinelCpu:n,plan:r,agents:s}=t,i=s.size+Number(r.hasServer)<r.servers.length?{...e,normalSamples:0}:e,{normalSamples:a=0}=i,
    d={cpu:a<Gg?i.everyMs:iu};if(!r.hasSentinel||t.sentinel.state!=="running")return{memory:i,orders:[],needs:{},why:"no Sentinel is running"};if(!n||n.at<=i.seenAt)
    return{memory:i,orders:[],needs:d,why:"no new CPU sample"};if(n.percent<Ti)return{memory:{everyMs:Oi,seenAt:n.at,normalSamples:a+1},orders:[],needs:d,why:"CPU u\
    sage is normal"};if(!i.isBusy)return{memory:{everyMs:i.everyMs,isBusy:!0,seenAt:n.at},orders:[],needs:d,why:"CPU usage is high; the Sentinel may be in a busy lo\
    op"};let c=Math.min(iu,i.everyMs*2);return{memory:{everyMs:c,seenAt:n.at,isBusy:!0},orders:[{do:"reconnect-sentinel"}],needs:{cpu:c},why:"the Sentinel is in a b\
    usy loop",log:[g("sentinel-reconnects",{reason:"busy-loop",cpuPercent:Math.round(n.percent)})]}}var Yg=1e3,du=1e4,qg=2e3,Kg=6e5,cu=500;function lu(t,e){let{now:n,plan:r}=t,s=b(t);if(s?.role!=="master"||r.minReplicas===0)return h(Xg,"this server is not a ma\
    ster, or minReplicasToWrite is 0");let o=r.downAfter+Yg;if(s.replicas.filter(({online:m,lagMs:y})=>m&&y<o).length>=r.minReplicas)return h(Ii(e,!0),"enough repli\
    cas are connected");if(!e.hadReplicas)return h(e,"no replica has connected yet");let a={own:1e3,sentinels:cu};if(r.sentinels.filter(m=>!re(t.sentinels.get(m),n)).
    length>=D(r.sentinels.length))return h(Ii(e),"a majority of the Sentinels is reachable",a);let{sentAt:c,droppedAt:l=Number.NEGATIVE_INFINITY}=e,u=c===void 0||n-
    c>=Kg;if(!u&&n-c>=du)return h(Ii(e),"isolated: clients were redirected to the other side of the partition",a);let p=u&&r.hasSentinel?[{do:"end-sentinel"}]:[],f=n-
    l>=qg;return f&&p.push({do:"drop-clients"}),{memory:{hadReplicas:!0,sentAt:u?n:c,droppedAt:f?n:l,isSentinelStopped:!0},orders:p,needs:a,why:"isolated: redirecti\
    ng clients to the other side of the partition",log:u?[g("clients-redirected",{seconds:du/1e3,reason:"master-isolated"})]:void 0,again:cu}}var Xg={};function Ii(t,e=t.
    hadReplicas){return t.isSentinelStopped||e!==t.hadReplicas?{hadReplicas:e,sentAt:t.sentAt}:t}function Hn({term:t},e,n){let r=t.epoch;if(!n)return{epoch:0,maxEpoch:r};let s=n.file&&(n.file.epoch<=r||!t.isWritable)?n.file:void 0,{repair:o}=n,i=t.master===
    e&&!n.isOutdated,a=n.isOutdated||!n.isSynced||o==="shortened",d={maxEpoch:r,file:s,mayHaveLostWrites:a,repair:o};return n.isUnreadable?{...d,epoch:0,isUnreadable:!0,
    mayHaveLostWrites:a||i}:i&&(o!=="shortened"||s?.epoch===t.epoch)?{...d,epoch:t.epoch,wasMaster:!0}:{...d,epoch:s?Math.min(s.epoch,r):1}}function Vn(t,e,n){let{term:r}=t,
    {replicationId:s,streamOffset:o}=n.info,i={epoch:r.epoch,maxEpoch:r.epoch,stream:{id:s,offset:o??0}},a=t.joinedWith?.run===n.run?t.joinedWith:void 0;if(!a)return o===
    void 0||(r.master??e)===e?void 0:i;if(o===void 0&&a.position.stream?.offset)return{epoch:0,maxEpoch:r.epoch};if(!r.isWritable&&o===void 0&&a.position.epoch>0)return a.
    position;if(r.master===e)return{...i,wasMaster:!0};if(o===void 0)return a.position;let d=s!==a.replicationId;return r.isWritable?d&&o>=r.startOffset?i:a.position:
    d||o!==a.position.stream?.offset?i:a.position}var gs=1500,zg=5e3,Qg=1e3;function uu(t,e,n,r,s){let{plan:o,now:i}=t,a=n.master===e.ordinal,d=a?r:K(t,n.master,1.2*Yt);if(d&&Jg(d,n))return h({reason:"server-ex\
    ited",isOwn:a},"the master's process has exited");if(n.isWritable!==O(t)){let m=n.isWritable&&!(a&&eS(t))?Qg:0,y={own:20,servers:20,reconnect:10};return h({reason:"\
    phase-changed",preferred:n.master,isOwn:a,afterMs:m},"the phase has changed",y)}if(a)return n.isWritable?Zg(t,n):ys;if(d&&d.server!=="unresponsive"&&!s)return ys;
    if(!n.isWritable)return h({reason:"master-down",afterMs:o.downAfter},"the head does not reply");let c=b(t),l=c!==void 0&&Pn(c)&&!s;if(!(!l||_(t.sentinels.get(o.
    nearest),i-gs)?.subjectivelyDown))return ys;let p={sentinels:100,servers:500};return l&&Ne(t.servers.get(W(t,n.master)??""))||!ki(t,n.epoch)?h(void 0,`the maste\
    r, server ${n.master}, does not reply. Waiting for the Sentinels to agree`,p):h({reason:"master-down"},"a quorum of the Sentinels considers the master down",p)}
    function Jg(t,{epoch:e}){if(t.server==="recovering")return!0;let n=t.term.epoch===e||t.ballot.coordinator==="";return t.ballot.epoch===e&&n&&!t.isLeading&&!t.isPreparing}
    var ys=h(void 0,"the master is up");function ki({sentinels:t,plan:e,now:n},r){let s=0;for(let o of t.values()){let i=_(o,n-gs);i?.subjectivelyDown&&i.epoch>=r&&
    s++}return s>=e.quorum}function Zg(t,e){let{plan:n,now:r}=t;for(let s of t.sentinels.values()){let o=_(s,r-gs);if(!o||o.epoch<e.epoch||o.master===n.me)continue;
    let i=xr(t,o.master)===void 0?0:zg,a={reason:"sentinels-report-wrong-master",preferred:n.ordinal,isOwn:!0,afterMs:i};return h(a,`a Sentinel reports ${o.master} \
    as master`,{sentinels:200})}return ys}function eS(t){let e=b(t);return e?.role!=="replica"?!1:Le(t).every(n=>{let r=M(t.servers.get(n),t.now-gs);return r?.replicationId===
    e.replicationId&&r.streamOffset===e.streamOffset})}var rn="/incarnation",Ss="x-signature";var vs=["new","receiving","promoting","active"],ws="A restore is replacing the topology's data. If it was interrupted, run 'cdkrs restore' again.";function H(t){
    return t?.phase==="receiving"&&t.load?.replaces!==void 0}var pu="The nonce is stale: another order was accepted, or the agent has restarted.";function sn({kept:t,destroyed:e}){if(e.keys===0||(t.keys??0)>0)return;let n=t.keys===0?`${t.name} is empty`:`the keys of ${t.name} could not be counted`;return`\
    The ${e.keys===void 0?"data":hu(e.keys)} of ${e.name} cannot be replaced, because ${n}.`}function mu({kept:t,destroyed:e}){return`Keeps:    ${fu(t)}
    Replaces: ${fu(e)}`}function fu({name:t,keys:e,lastWrite:n}){return`${t} (${e===void 0?"number of keys unknown":hu(e)}, ${tS(n)})`}function hu(t){return t===1?"1 key":`${t} keys`}function tS(t){
    return t===void 0?"time of the last write unknown":t==="now"?"still receiving writes":`writes up to ${t.replace(/\.\d+/,"")}`}function _i(t,e,n){if(t.position?.epoch!==0)return;let r=e.find(({position:s})=>s&&(s.epoch>0||s.isUnreadable));if(r){let s={name:`server ${t.ordinal}`,keys:0};
    return`${sn({kept:s,destroyed:{name:`server ${r.ordinal}`}})} Promote server ${r.ordinal} instead.`}return n?void 0:"This server has no usable data. Promote a s\
    erver that has data."}function yu(t,e){if(!t.promoteOrdered||vu(t,e)!==void 0)return!1;let n=({position:r,server:s})=>!r&&s!=="recovering"&&s!=="down";return e.
    position?.epoch!==0||!ne(t).some(n)}function gu(t,e){let n=t.promoteOrdered&&!e.isPreparing?vu(t,e):void 0;if(n===void 0)return h(void 0,"no request is refused");
    let r=[g("order-refused",{order:"promote"},n)];return{...h(void 0,n),orders:[{do:"forget-promote"}],log:r}}function Su(t,{term:e},{term:n}){return n.master!==t&&
    (n.forcedIn??0)>e.epoch}function vu(t,e){if(!(e.position?.isUnreadable&&t.acceptsEmpty))return _i(e,ne(t),t.acceptsEmpty===!0||!O(t))}var nS=2e3,rS=3e3,wu=1500;function Ci(t,e){let{plan:n,now:r}=t,{promises:s,own:o,since:i}=e,a=s.filter(({server:E})=>E!=="incompatible").sort((E,me)=>lS(me,E,e)),
    d=yu(t,o)&&a.find(({ordinal:E})=>E===n.ordinal);if(d)return{choice:{...Ni(d),isForced:!0},isCertain:!1};let c=Math.max(n.servers.length,...bn([o,...s].map(({membership:E})=>E))),
    l=[...Array(c).keys()].filter(E=>!s.some(me=>me.ordinal===E)),u=E=>(E===n.ordinal?o:K(t,E))?.server,[p]=[o,...s].map(({term:E})=>E).sort((E,me)=>me.epoch-E.epoch),
    [f]=a,m=f!==void 0&&Li(f),y=iS(t,p,i),v=l.filter(E=>E!==y&&(u(E)==="running"||!m&&u(E)==="stopped"));if(!f||v.length>0&&sS(t,f,i))return Gn(f?v:l);if(p?.epoch===
    0&&l.includes(0)&&u(0)!==void 0)return Gn([0]);let S=p?.master;if(!m&&f.position.epoch>0&&!(n.holdsReplies&&p?.isWritable)&&S!==void 0&&l.includes(S)){let E=`An\
    other server can be promoted after ${n.whenAbandonedAfter/1e3} s`;if(r-i<n.whenAbandonedAfter)return{waitsFor:`the last master, server ${S}, is not back. ${E}`}}
    let w=a.find(E=>Hd(E,s)),P=p?.isWritable&&oS(t,l);if(w&&(P||w===f&&m))return{choice:Ni(w),isCertain:!0};if(P)return cS(s,f,l);let G=E=>!m&&u(E)==="loading",$=l.
    filter(E=>G(E)||aS(t,E,f,S,i));return $.length>0?Gn($):dS(t,e,f,l)??{choice:Ni(f),isCertain:f===w}}function sS({now:t,incarnation:e},n,r){return t-r<nS||H(e?.record)&&
    n.position.epoch===0}function oS({plan:t,incarnation:e},n){return t.strict&&(t.syncsWrites||n.length>0)&&!H(e?.record)}function iS(t,e,n){let r=e?.master;if(!(r===
    void 0||r===t.plan.ordinal||e?.isWritable!==O(t)))return(t.agents.get(r)?.receivedAt??0)<n?r:void 0}function aS(t,e,n,r,s){let{now:o}=t,i=t.servers.get(W(t,e)??
    ""),a=M(i,Math.max(s,o-wu)),d=Li(n);return a?a.role==="master"||a.priority>0&&(!d||O(t)&&a.offset>(n.position.stream?.offset??0)):!i||d&&e===r?!1:i.askedAt>=s&&
    !re(i,o)?Ne(i)&&!d:o-s<rS}function dS(t,{promises:e,since:n},r,s){let{plan:o,now:i}=t,a=be(e.map(({ordinal:c})=>c),o.servers.length);if(!a&&(o.strict||!O(t)))return Gn(
    s);if(!O(t)||Li(r)||e.every(({position:c})=>c.maxEpoch===0))return;let d=bu(e,r,s);if(d)return d;if(r.position.epoch>0){if(a&&!r.term.isWritable)return;let c=N(
    t,i-wu).master===r.address,l=a&&i-n>=o.whenAbandonedAfter,u=c&&r.position.wasMaster&&r.position.repair!=="shortened";return s.length===0||l||u?void 0:Gn(s)}if(o.
    whenEmpty!=="start")return{waitsFor:`no reachable server has data. ${s.length>0?`Waiting for ${Re(s)}`:"All servers are empty. Restore a backup, or run promote \
    --empty to start without data"}. ${On}`};if(!(i-n>=o.whenEmptyAfter))return{waitsFor:`no reachable server has data. An empty master starts after ${o.whenEmptyAfter/
    1e3} s`}}function Li({position:t,term:e}){return t.stream!==void 0&&!(t.wasMaster&&t.epoch<e.epoch)}function bu(t,{position:e},n){let r=({ordinal:c,term:l,position:{
    file:u}})=>{let p=u&&l.master===c?{...u,bytes:0}:u;return p&&!(e.file&&En(e.file,p)>=0)},s=e.wasMaster&&e.repair!=="shortened",o=c=>e.epoch===0||!s&&r(c),i=t.filter(
    c=>c.position.isUnreadable&&o(c));if(i.length===0)return;let a=Re(i.map(({ordinal:c})=>c).sort()),d=n.length>0?` Waiting for ${Re(n)}.`:"";return{waitsFor:`the \
    data files of ${a} cannot be read, and no reachable server has their data.${d} See the runbook 'A damaged data file'`}}function cS(t,e,n){let r=bu(t,e,n);return r||
    {waitsFor:`no reachable server provably has every confirmed write. ${n.length>0?`Waiting for ${Re(n)}`:"Data has been lost on at least one server"}. ${On}`}}function Gn(t){
    return t.length===0?{waitsFor:"no server can load its data files"}:{waitsFor:`the election is waiting for ${Re(t)}, which may have the newest data`}}function Ni({
    ordinal:t,position:e}){return{master:t,position:e}}function lS(t,e,{preferred:n,prompt:r}){let s=o=>Number(o(t)??0)-Number(o(e)??0);return uS(t.position,e.position)||
    s(({ordinal:o})=>o===n)||s(({canServe:o,ballot:i})=>i.epoch>1&&o)||s(({position:o})=>o.wasMaster)||s(({position:o})=>!o.mayHaveLostWrites)||s(({ordinal:o,term:i})=>i.
    epoch>0&&r?.includes(o))||e.ordinal-t.ordinal}function uS(t,e){if(t.stream&&t.stream.id===e.stream?.id)return t.stream.offset-e.stream.offset;if(t.epoch!==e.epoch)
    return t.epoch-e.epoch;let n=Number(t.wasMaster??0)-Number(e.wasMaster??0);if(t.stream&&e.stream)return t.stream.offset-e.stream.offset;if(!t.stream&&!e.stream)
    return t.file&&e.file?En(t.file,e.file):n;let r=({stream:s,file:o,epoch:i})=>s?.offset??(o?.epoch===i?o.offset:0);return r(t)-r(e)||(t.stream?1:-1)}var pS=2e3,Eu=150,Di=10**15-1;function Ru(t,e,n){let{plan:r,now:s,agentId:o}=t,{since:i,number:a}=e,d=D(r.sentinels.length),c=N(t,i),l=w=>({...h(w,"requesting t\
    he Sentinels' votes",{sentinels:0}),again:20});if(!r.strict&&Or(t,i))return h({...e,outcome:"failed"},"a Sentinel is performing the failover");if(s-i>=pS)return h(
    {...e,outcome:"failed"},Pr(t,c.answered));if(Math.max(e.epoch,c.epoch)>=Di)return h({...e,outcome:"failed"},"a Sentinel reports an epoch that only a forged mess\
    age can produce");let u=[...t.sentinels.values()];if(a===void 0){let w=u.every(G=>G.askedAt>=i||re(G,s,Eu));if(c.answered<d||!(r.strict||w))return l(e);let P={epoch:Math.
    max(e.epoch,c.epoch+1),since:s,number:n()};return{...l(P),orders:[{do:"ask-votes",epoch:P.epoch,number:P.number}]}}let p=w=>w.vote?.order===a&&(r.strict||_(w,i)),
    f=u.filter(p).flatMap(({vote:w})=>w??[]),m=f.filter(({leader:w,epoch:P})=>w===o&&P===e.epoch).length;if(m>=d)return h({...e,outcome:"won"},`elected in epoch ${e.
    epoch}`);let y=u.filter(w=>!p(w)&&w.contact==="answered"&&!re(w,s,Eu));if(f.length<d||m+y.length>=d)return l(e);let v=Math.max(e.epoch,...f.map(w=>w.epoch))+1,S=f.
    filter(w=>w.epoch>=e.epoch&&w.leader!==o),A=S.some(({leader:w})=>S.filter(P=>P.leader===w).length>=d&&w!=="*"&&!(r.strict&&r.sentinelIds.includes(w)));return h(
    {epoch:v,since:s,outcome:A?"failed":"outvoted"},`outvoted in epoch ${e.epoch}`)}var fS=300,Au=1500,mS=200,Mu=300,hS=3e3,yS={servers:200,sentinels:500},gS=100;function xu(t,e,n,r){let{member:s,own:o,switchover:i,isNodeLost:a}=n,d=Rt(s);if(!d){
    let{sealedSince:f=t.now}=e,y=t.now-f>=mS?SS(t,e.election,n):e.election;return bS(t,{...e,sealedSince:f,election:y},n,r)}let l=e.sealedSince!==void 0||e.election!==
    void 0?r.add("election",wS(t,e,d)):e,u=uu(t,s,d,o,a),p=r.add("detection",u)??i??vS(t,d,o);return p?Pu(t,l,n,p,r.nextNumber):h({failover:l.attempt?{...l,attempt:void 0}:
    l},u.why)}function SS(t,e,{member:n,own:r}){if(!e||e.prompt?.length)return e;let s=ti(n.ballot,[r,...ce(t)]).filter(({position:o})=>o.stream);return{...e,prompt:s.
    map(({ordinal:o})=>o)}}function vS(t,e,n){let r=e.master===n.ordinal?n:K(t,e.master),s=r?.isLeading||r?.isPreparing||n.hasCaughtUp;return t.promoteOrdered&&!s?{
    reason:"manual-promotion",isOwn:!0}:void 0}function wS(t,{election:e,lastCrashMs:n},r){let{epoch:s,master:o}=r;if(!(e?.epoch===s&&e.oldMaster!==void 0&&e.oldMaster!==
    o)||e.reason==="switchover"||!r.isWritable)return h({lastCrashMs:n},"finished");let{reason:a}=e,d=Math.round(t.now-e.since),[c,l]=[W(t,o),W(t,e.oldMaster)];return{
    ...h({lastCrashMs:a==="server-exited"?d:n},"finished"),log:[g("failover-completed",{to:c,epoch:s,offset:r.startOffset,reason:a,oldMaster:l,afterMs:d})]}}function bS(t,e,n,r){
    let{plan:s,realNow:o}=t,{member:i,own:a}=n,{ballot:d,choice:c}=i,l=E=>Pu(t,e,n,E,r.nextNumber),u=E=>h({failover:{...e,attempt:void 0}},E),p=Ou(t.now-e.sealedSince,
    e.election!==void 0);if(r.add("election",{...h(void 0,`epoch ${d.epoch} has no master`,p),again:100}),d.epoch===0){let E=ES(t,e.sealedSince);return E?l(E):u("wa\
    iting for server 0 to start the new topology")}if(d.isWritable!==O(t))return l({reason:"phase-changed",afterMs:Au});let f=c?.master===s.ordinal?a:K(t,c?.master);
    if(f?.isPreparing)return u(`server ${f.ordinal} has been elected, and is starting`);if(s.strict&&!An(i))return u("writing the promise to the volume");let m=[a,...ce(
    t)],y=e.election?.epoch===d.epoch&&!c?e.election:void 0,v={own:a,preferred:y?.preferred,prompt:y?.prompt,since:e.sealedSince},S=s.strict||o-(y?.votedAt??o)<hS;if(y&&
    d.coordinator===t.agentId&&S){let E=Ci(t,{...v,promises:ti(d,m)});if("choice"in E)return RS(t,e,y,E)}let A={...d,sizes:Tu(t,a)},w=m.flatMap(({position:E,...me})=>E?
    [{...me,position:E,ballot:A}]:[]),P=Ci(t,{...v,promises:w}),G=d.coordinator===""&&i.peers.some(E=>E.ballot.epoch<d.epoch);if("waitsFor"in P&&!c&&!G)return u(P.waitsFor);
    let $=y!==void 0&&!S||t.promoteOrdered&&!c&&!y;return l({reason:y?.reason??"election-stalled",isOwn:$,afterMs:$?0:Au})}function ES({plan:t,now:e,promoteOrdered:n},r){
    return t.ordinal===0||n?{reason:"first-start",isOwn:!0}:t.whenEmpty==="start"&&e-r>=t.whenEmptyAfter?{reason:"first-start"}:void 0}function Ou(t,e=!1){return e||
    t>=gS?yS:{}}function RS(t,e,{epoch:n},{choice:r,isCertain:s}){let o={to:W(t,r.master),epoch:n,loss:s?void 0:"writes-only-on-unavailable-servers"},i=[g("candidat\
    e-chosen",{...o,reason:r.isForced?"manual-promotion":"most-up-to-date"})];return{...h({failover:{...e,attempt:void 0},choice:r},"a master is chosen"),log:i}}function Pu(t,e,{
    member:n,own:r},s,o){let{now:i}=t,{reason:a,preferred:d}=s,c=n.ballot.epoch,u=e.attempt?.after===c&&e.attempt.reason===a?e.attempt:{reason:a,after:c,since:i},p=(A,w)=>({
    ...h({failover:{...e,attempt:u}},A,w),again:50}),f=xS(t,n,r,s,u.since);if(f)return u={...u,votes:void 0},p(f,Ou(i-u.since,s.isOwn));if(O(t)&&c>=1&&u.votes?.outcome!==
    "won"){let A=MS(t,u,o);if(u=A.memory,u.votes?.outcome!=="won"||s.isHeld)return{...A,memory:{failover:{...e,attempt:u}}}}let m=u.votes?.epoch??c+1;if(a==="sentin\
    els-report-wrong-master")return AS(t,e,u,m);if(s.isHeld)return p("waiting for a replica to catch up");let y={epoch:m,coordinator:t.agentId,isWritable:O(t),sizes:Tu(
    t,r)},v={epoch:m,reason:a,preferred:d,oldMaster:n.record.term.master,since:u.since,votedAt:u.votedAt},S=[g("election-started",{epoch:m,reason:a})];return{...h({
    failover:{...e,attempt:void 0,election:v},ballot:y},"a ballot is open"),log:S}}function AS({plan:t,now:e},n,{reason:r,after:s},o){let i={reason:r,after:s,since:e+
    Mu};return{...h({failover:{...n,attempt:i}},"correcting the Sentinels",{sentinels:0}),orders:[{do:"announce",master:t.me,epoch:o}],log:[g("election-started",{epoch:o,
    reason:r})]}}function MS(t,e,n){let{now:r,realNow:s,plan:o}=t,{votes:i={epoch:e.after+1,since:r},problem:a}=e;if(r<i.since)return{...h(e,`${a}`),again:50};let d=Ru(
    t,i,n),{epoch:c,outcome:l}=d.memory;if(l==="failed"){let f=r+Mu*(1+o.ordinal/2);return{...d,memory:{...e,votes:{epoch:c,since:f},problem:d.why},again:50}}let u=l===
    "outvoted"?{epoch:c,since:r}:d.memory,p=d.orders.length>0?s:e.votedAt;return{...d,memory:{...e,votes:u,votedAt:p},why:a??d.why,again:d.again??1}}function xS(t,{
    record:e},n,{reason:r,afterMs:s=0,isOwn:o},i){let{plan:a,now:d}=t,{master:c}=e.term,l=ne(t).filter(({server:S})=>S!=="recovering"),u=({ordinal:S})=>S===c&&r!=="\
    election-stalled"?r!=="master-down":S<a.ordinal;if(d-i<s+(o?0:fS*l.filter(u).length))return"an election is about to start";if(t.promoteOrdered)return;let p=[n,...l].
    map(({ordinal:S})=>S),f=[...a.servers.keys()].filter(S=>!p.includes(S)),m=a.strict||!O(t)||r==="sentinels-report-wrong-master";if(m&&!be(p,a.servers.length))return`\
    an election needs a majority of the agents. Waiting for ${Re(f)}`;if(m||!(r==="server-exited"||r==="master-down")||d-i>=a.downAfter+a.failoverTimeout)return;if(OS(
    t,n.ballot.epoch,i))return"the Sentinels have already promoted a server";let v=f.filter(S=>{let A=t.servers.get(a.servers[S]);if(S===c||!A||re(A,d))return!1;let w=M(
    A,i);return w?w.priority!==0:A.askedAt<i});return v.length>0?`leaving the failover to the Sentinels, because ${Re(v)} has no agent`:void 0}function OS(t,e,n){let r=N(
    t,n),s=t.servers.get(r.master??"");return r.epoch<=e||!s||re(s,t.now)?!1:s.askedAt<n||s.contact==="answered"&&s.info?.role==="master"}function Tu(t,e){let n=[e,
    ...ne(t)].filter(({server:o})=>o!=="recovering"),r=n.map(({ordinal:o})=>o),s=[...new Set(n.map(({size:o})=>o))].filter(o=>be(r,o));return s.length>0?s:[e.size]}var lt=250,PS=250,TS=1500,IS=500,Fi=1e3,kS=700,_S=5e3;function Iu(t,e,n){let{plan:r,now:s}=t,{fence:o,durable:i}=e;if(!(r.strict||r.detectNodeLoss)||r.holdsReplies||
    r.minReplicas===0)return{memory:e,orders:[],needs:{},why:"fencing is off in this topology"};let a=b(t);if(!a)return{memory:bs(e),orders:[],needs:{},why:"no serv\
    er"};if(a.role!=="master")return i.fenced?_u(e,"no longer master"):{memory:bs(e),orders:[],needs:{},why:"not master"};if(!n)return{memory:i.fenced?Cu(e):bs(e),orders:[],
    needs:{},why:"a switchover is in progress"};if(i.fenced)return LS(t,e,a);let d=CS(t,a);if(d.replicas>=r.minReplicas)return{memory:bs(e),orders:[],needs:ji,why:"\
    enough replicas confirm writes"};let{sentinelsRepliedAt:c}=o,l=ji,u="too few replicas confirm writes, but a majority of the Sentinels replies";if(c!==void 0&&s-
    c<lt)return{memory:e,orders:[],needs:l,why:u,again:lt-(s-c)};let p=o.unconfirmedSince??s,f=jS(t,p);return f>=D(r.sentinels.length)?{memory:{fence:{sentinelsRepliedAt:s},
    durable:i},orders:[],needs:l,why:u,again:lt}:s-p<PS||d.askedAt<p?{memory:{fence:{unconfirmedSince:p},durable:i},orders:[],needs:{confirmed:0,sentinels:s-p,own:lt},
    why:"too few replicas confirm writes; querying the Sentinels",again:50}:NS(t,e,f,"replicas-and-sentinel-majority-unreachable")}function NS({plan:t,now:e},{durable:n},r,s){
    return{memory:{fence:{fencedAt:e},durable:{...n,fenced:!0}},orders:[],needs:ku,why:"isolated: writes are paused",log:[g("fenced",{replying:r,sentinels:t.sentinels.
    length,reason:s})],again:200}}function CS(t,e){let{confirmed:n,now:r,confirmPendingSince:s=r}=t;if(r-s>=IS)return{askedAt:r,replicas:0};if(n&&r-n.askedAt<TS)return n;
    let o=e.replicas.filter(({online:i,lagMs:a})=>i&&a<=Fi).length;return{askedAt:C(t)?.infoAt??-1/0,replicas:o}}var ji={confirmed:lt,own:1e3},ku={own:200,sentinels:200};
    function LS(t,e,n){let{plan:r,now:s}=t,{fencedAt:o=s}=e.fence,i=C(t)?.infoAt??o,a=n.replicas.filter(({online:m,lagMs:y})=>m&&i-y-Fi>=o).length,d=Math.max(o+1,s-
    Fi),c=N(t,d),l=c.answered===0||c.master===r.me&&(r.strict||!c.failoverInProgress),u=l&&a>=r.minReplicas?e.fence.replicasConnectedSince??s:void 0,p=DS(t,d)>=D(r.
    sentinels.length),f=u!==void 0&&s-u>=_S&&!FS(t,d);return l&&p||f?_u(e,"no longer isolated"):{memory:{fence:{fencedAt:o,replicasConnectedSince:u},durable:e.durable},
    orders:[],needs:ku,why:"isolated: writes are paused",again:200}}function _u(t,e){return{memory:Cu(t),orders:[],needs:ji,why:e,log:[g("fence-lifted")]}}function DS(t,e){
    let n=Math.max(kS,t.plan.downAfter/2),r=0;for(let s of t.sentinels.values()){let o=_(s,e);(o!==void 0&&!Nu(o)&&o.heardMs<=n||!o&&Ne(s)&&s.askedAt>=e)&&r++}return r}
    function FS(t,e){return[...t.sentinels.values()].some(n=>{let r=_(n,e);return r!==void 0&&Nu(r)})}function Nu({subjectivelyDown:t,objectivelyDown:e}){return t||
    e}function jS(t,e){let n=0;for(let{contact:r,askedAt:s}of t.sentinels.values())s>=e&&r!=="refused"&&r!=="silent"&&r!=="unknown"&&n++;return n}function bs(t){return Object.
    keys(t.fence).length===0?t:{...t,fence:{}}}function Cu({durable:t}){return{fence:{},durable:{...t,fenced:!1}}}var Es=6e4,$S=500,BS=5e3,$i=50,WS=20;function Du(t,e,n,r=!1){let{plan:s,now:o}=t,i=C(t);if(t.server.state!=="running"||!i||i.contact==="refused")return{memory:e,
    orders:[],needs:{},why:"the server is not listening"};let a=r?"record-lost":US(t,n);if(a!==void 0)return Lu(t,e,{reason:a});let{confirmPendingSince:d}=t,{answeredAt:c=Number.
    NEGATIVE_INFINITY}=i,u=d!==void 0&&d>c?o-d:0;if(i.pendingSince===void 0)return{memory:e,orders:[],needs:u>=150?{own:100}:{},why:"the server replies"};let p=o-i.
    pendingSince,f=p>=$S?Math.max(p,u):p,m=s.strict&&!s.holdsReplies&&n?s.maxLag:Es,y={orders:[],needs:{},why:"waiting for the server's reply",again:$i};if(f<m-2*$i)
    return{...y,memory:e};let v=HS(t,e),S={...e,runs:v};return f<m||o-v.since<$i?{...y,memory:S}:Lu(t,S,{silentMs:Math.round(f),limitMs:m,reason:"unresponsive"})}function US(t,e){
    let{plan:n,now:r,server:s,busySince:o,divergedRun:i}=t;return Kr(t)&&b(t)?.master===n.me?"full-sync-failed":i&&i===s.run&&b(t)?.linkUp?"replica-was-writable":o===
    void 0||!n.strict||!e?void 0:Tr(t)?ne(t).length+1<D(n.servers.length)&&!n.holdsReplies&&r-o>=n.maxLag?"long-script-while-isolated":void 0:"script-timeout"}function Lu({
    now:t},e,n){return e.killedAt!==void 0&&t-e.killedAt<BS?{...h(e,"the server was killed"),again:200}:{...h({killedAt:t},"killing the server"),orders:[{do:"end-se\
    rver"}],log:[g("server-killed",n)]}}function HS({now:t,realNow:e},{runs:n}){let r=e-t;return n!==void 0&&r-n.stalledMs<WS?n:{since:t,stalledMs:r}}var Fu=["active","standby","demoted","fenced"];function VS(t,e){let n=({role:r})=>+(r==="active");return t.term-e.term||t.version-e.version||n(t)-n(e)}function ju(t,e){
    let n=Object.keys({...t,...e,...t.migration,...e?.migration});return JSON.stringify(t,n)===JSON.stringify(e,n)}function $e(t){let e=t.flatMap(n=>n?.writer??[]);
    return e.find(n=>e.every(r=>VS(n,r)>=0))}function $u(t,e){return t.version===(e?.version??0)+1&&t.term>=(e?.term??0)}function Bu({version:t,term:e,pair:n,migration:r}){
    return{version:t+1,role:"active",term:e+1,pair:n,migration:r,isForced:!0}}function ut(t){return t?.pair!==void 0}function GS({term:t,migration:e}){return e!==void 0&&
    t>e.startTerm}function Bi(t){return t&&t.role!=="active"&&GS(t)?t.migration?.external:void 0}var J={agents:2e3};function pt({epochRecord:t}){return t?.term.isWritable===!1&&t.term.epoch===t.promised.epoch?t.term.master:void 0}function Je({plan:t},e){return e?.
    role==="replica"&&!t.servers.includes(e.master)}function on({servers:t,sentinels:e,me:n}){return[...new Set([...t,...e])].filter(r=>r!==n)}function Ze({phase:t}){
    return t==="promoting"||t==="active"}function Wi({plan:t,incarnation:e},n){let r=s=>{let{phase:o,promotedIn:i}=e.peers.get(s)?.record??{};return s===t.me||o==="\
    promoting"&&i===n};return t.servers.filter(r).length>t.servers.length/2}function Rs(t,e,{phase:n,load:r=e.load,promotedOffset:s,promotedIn:o,writer:i}){let a={...e,
    load:r,promotedOffset:s,writer:i};return n!=="promoting"||t.plan.servers.length<=2||Wi(t,o)?{...a,phase:"active"}:{...a,phase:n,promotedIn:o}}function qn(t,e=Number.
    NEGATIVE_INFINITY){return on(t.plan).filter(n=>{let r=t.incarnation.peers.get(n);return!r||r.askedAt<e||Ze(r.record)})}function Wu(t){let{record:e,isSaving:n}=t.incarnation;return n?h(void 0,"writing the topology's phase to the volume",J):e?.phase==="receiving"?KS(t,e):YS(t)?L({
    phase:"active"},"volume-in-use"):e?qS(t,e):!t.plan.hasServer||t.server.state==="waiting"?L({phase:"new"},"empty-volume"):h(void 0,"inspecting the volume",J)}function Hi({
    incarnation:t}){let e=[t.record,...[...t.peers.values()].map(({record:n})=>n)];return t.mayReceive||e.some(n=>n?.id!==void 0&&!Ze(n))}function YS({data:t,server:e,
    sentinelState:n}){return t.there||e.state==="running"||n.configEpoch>0||n.hadData}function qS(t,e){let{plan:n,incarnation:r}=t,s=[...r.peers.values()].map(u=>u.
    record),o=s.find(({phase:u})=>u==="active");if(o)return L({...o,phase:"active",hasReceived:void 0},"peer-is-active");if(!Hi(t))return h(void 0,"no data is expec\
    ted",J);let i=qn(t);if(i.length>0)return Ui(`the volume is empty; waiting for the agents at ${i.join(" ")} to report whether the topology already has data`);if(!n.
    hasServer||n.ordinal!==0)return Uu(t,e)??Ui("waiting for the agent of server 0 to propose an ID for the new data set");if(e.id===void 0)return L({phase:"new",id:s.
    find(({id:u})=>u!==void 0)?.id??r.unusedId},"proposed");let a=on(n).filter(u=>r.peers.get(u)?.record.id!==e.id);if(a.length>0)return Ui(`the agents at ${a.join(
    " ")} have not accepted the ID of the new data set`);let d=s.map(({load:u})=>u),c=d.find(u=>u?.state==="complete")??d.find(u=>u!==void 0),l=$e(s);return L({phase:"\
    receiving",id:e.id,load:c,hasReceived:!0,writer:l},"all-members-agree")}function KS(t,e){let{plan:n,incarnation:r}=t,s=[...r.peers.values()].map(d=>d.record).filter(
    Ze),o=s.length===on(n).length,i=s.find(({id:d})=>d===e.id||o);if(i)return L(Rs(t,e,i),"peer-is-active");let a=r.peers.get(n.servers[pt(t)??-1]??"")?.record;return a?.
    phase==="receiving"&&a.id===e.id&&JSON.stringify(a.load)!==JSON.stringify(e.load)?{...L({...e,load:a.load},"copying the load record"),log:[]}:Uu(t,e)??h(void 0,
    "receiving",J)}function Uu(t,e){let n=t.incarnation.peers.get(t.plan.servers[0])?.record;if(n?.id===void 0||n.id===e.id||qn(t).length>0)return;let[r,s]=[n.load??
    e.load,$e([n,e])];return L({phase:"receiving",id:n.id,load:r,hasReceived:!0,writer:s},"joining-server-0")}function Ui(t){return h(void 0,t,J)}function L(t,e){return{
    memory:void 0,orders:[{do:"save-incarnation",record:t}],needs:J,why:e,log:[g("incarnation",{phase:t.phase,id:t.id,reason:e})]}}var XS=5e3,zS=6e4;function Hu(t,e){let{incarnation:n,now:r}=t,s=b(t),o=n?.record;if(!n||o?.phase!=="active"||!s)return h(an,"no active server");if(n.isSaving)return h(
    e,"writing the ID of the data set to the volume");let i=c=>{let l=n.peers.get(c)?.record;return H(l)?void 0:l?.id};if(s.role==="master"){if(o.id!==void 0)return h(
    an,"the master has an ID for its data set");let c=e.askingSince??r,l=Le(t).map(i).find(Boolean),u=Le(t).every(p=>n.peers.has(p));return!l&&!u&&r-c<XS?h({askingSince:c},
    "asking",J):{...L({...o,id:l??n.unusedId},l?"id-from-peer":"first-id"),memory:an}}if(!s.linkUp)return h(an,"no link to a master");let{checked:a}=e;if(a?.master===
    s.master&&r-a.at<zS)return h(e,"the ID of the data set is current");let d=i(s.master);if(d===void 0)return h(an,"querying the master",J);if(d!==o.id){let c=n.peers.
    get(s.master)?.record,l=c?.phase==="active"?$e([o,c]):o.writer;return{...L({...o,id:d,load:c?.load,writer:l},"id-from-master"),memory:an}}return h({checked:{master:s.
    master,at:r}},"the ID of the data set is current")}var an={};var Vi=700,QS=5e3,JS=10;function Vu(t,e,n,r,s){let o=a=>h({lease:e,mustFence:!1},a);if(!$t(t.plan))return o("leases are off in this topology");let i=b(t)?.role===
    "master";if(ZS(t,e)){let a=i&&r,d=a?[g("fenced",{reason:"lease-expired"})]:[];return{...h({lease:{refuses:!0},mustFence:a},"the lease expired"),log:d,again:1}}if(!i||
    !r){let a="not a writable master",{number:d,refuses:c}=e;return d===void 0&&(i||!c)?o(a):{memory:{lease:i?{refuses:c}:{},mustFence:!1},orders:[{do:"end-lease",mayWrite:!i}],
    needs:{},why:a}}return e.refuses?{...h({lease:{},mustFence:!1},"the fence is lifted"),orders:[{do:"end-lease",mayWrite:!0}],again:1}:ev(t,e,n,s)}function ZS({results:t,
    realNow:e},{number:n,endsAt:r=1/0}){return n!==void 0&&(t.get(n)==="done"||e>r)}function ev(t,e,n,r){let{confirmed:s,plan:o,now:i,realNow:a}=t,d={confirmed:lt},
    c=a-i;if(e.stalledMs===void 0||c-e.stalledMs>JS){let m={lease:{...e,verifiedAt:i-1,stalledMs:c},mustFence:!1};return h(m,"the agent has just started or stalled;\
     waiting for the replicas to confirm a new write",{confirmed:0})}let l=s&&s.replicas>=o.minReplicas?s.askedAt:-1/0,u=Math.max(l,n.sentinelsRepliedAt??-1/0),p=Math.
    floor(Vi-(i-u));if(u<=(e.verifiedAt??-1/0)||p<lt)return h({lease:e,mustFence:!1},"checking that the replicas confirm writes",d);let f=r();return{memory:{lease:{
    verifiedAt:u,number:f,stalledMs:c,endsAt:a+p},mustFence:!1},orders:[{do:"hold-lease",ms:p,refuseMs:QS,number:f}],needs:d,why:"the lease is renewed"}}var Gu=100,dn=1e3,qu=200,tv=50,nv=1e4,rv=2,sv=.7,Yu=2500;function Ku(t,e,n){let r=b(t);return r?r.role==="master"?ov(t,e,r,n):av(t,e,r):{memory:{maintenance:e.maintenance.
    role===void 0?e.maintenance:{...e.maintenance,role:void 0,file:void 0},durable:e.durable},orders:[],needs:{own:qu},why:"no server is running"}}function ov(t,{maintenance:e,
    durable:n},r,s){let o=[],i=[],a=Xu(t.plan,e,r,!0);o.push(...a.orders),e.role!=="master"&&r.priority!==0&&(o.push({do:"set-priority",value:0}),i.push(g("priority",
    {value:0,reason:"master"}))),t.promoteOrdered&&s!==void 0&&o.push({do:"forget-promote"});let d=e.mark,c="master";if(t.plan.persistent&&s!==void 0){let p=s,f=d&&
    Ce(t)-d.at>=dn*sv,m=r.replicas.filter(({online:w})=>w).map(({address:w})=>w),y=d?.replicas.length!==m.length||m.some(w=>!d?.replicas.includes(w)),v=d&&t.now-d.at>=
    nv,S=!d||d.epoch!==p||y||f&&r.changes!==d.changes||v,A=d?.epoch!==p||r.offset>d.offset;S&&A&&m.length>=t.plan.minReplicas&&(o.push({do:"mark",epoch:p,offset:r.offset,
    id:t.incarnation?.record?.id}),d={epoch:p,offset:r.offset,changes:r.changes+rv,replicas:m,at:t.now},c="master, position mark written")}let l={maintenance:{role:"\
    master",file:a.holds,mark:d},durable:n.seenAsMaster?n:{...n,seenAsMaster:!0}},u=iv(t)?tv:dn;return{memory:l,orders:o,needs:{own:dn,sentinels:u},why:c,log:i}}function iv({
    now:t,plan:e,sentinels:n}){let r=_(n.get(e.nearest),t-Yu);return r?.master!==e.me?!1:[...n.values()].some(s=>{let o=_(s,t-Yu);return o!==void 0&&o.epoch<r.epoch})}
    function av(t,{maintenance:e,durable:n},r){let s=[],o=[],i=r.linkUp&&!r.syncing&&!r.loading,d={own:i?dn:qu,nearest:dn},{raisedAt:c}=e,l=Xu(t.plan,e,r,i);return s.
    push(...l.orders),i&&(t.promoteOrdered&&s.push({do:"forget-promote"}),r.priority===0&&(c===void 0||Ce(t)-c>=dn/2)&&(s.push({do:"set-priority",value:Gu}),o.push(
    g("priority",{value:Gu,reason:"in-sync"})),c=t.now)),{memory:{maintenance:{role:"replica",file:l.holds,raisedAt:c},durable:n.seenAsMaster?{...n,seenAsMaster:!1}:
    n},orders:s,needs:d,why:i?"replica in sync":"replica not in sync",log:o}}function Xu({persistent:t},{file:e},n,r){let s=n.loading&&n.syncing,o=e==="copying"||e===
    "outdated";return t&&(s||!n.loading&&!n.isOnDisk&&!o)?{orders:e==="copying"?[]:[{do:"set-fact",fact:"outdated",holds:!0}],holds:s?"copying":"outdated"}:o&&(!r||
    !n.isOnDisk)?{orders:[],holds:"outdated"}:r?e==="complete"?{orders:[],holds:e}:{orders:["incomplete","outdated"].map(a=>({do:"set-fact",fact:a,holds:!1})),holds:"\
    complete"}:{orders:[],holds:void 0}}var dv=2e3,Qu=1500;function Gi({data:t,server:e}){return t.there||e.state==="running"?Math.max(1,t.position.epoch):0}function Ju(t,e){let{plan:n,now:r,server:s,
    data:o,promoteOrdered:i}=t,a=S=>({...h(void 0,S,{sentinels:200}),again:200});if(t.isSavingRecord)return a("writing to the volume");if(s.state==="running")return a(
    "the server must restart, because its record is lost");let d=t.epochRecord!==void 0;if(d&&o.there&&s.state==="waiting"){let S=[{do:"set-fact",fact:"incomplete",
    holds:!0},{do:"read-position",number:e()}];return{...a("the volume is from another topology"),orders:S}}let c=[...t.agents.values()].map(({report:S})=>S),l=Kd(n.
    ordinal,n.servers.length,c),u=d?0:Gi(t),p=n.strict&&n.syncsWrites;if(!p&&O(t)){let S=N(t,r-Qu);if(S.answered<D(n.sentinels.length))return a(Pr(t,S.answered));c.
    some(({isLeading:A})=>A)||(u=Math.max(u,S.epoch))}let f=r-s.since<dv&&!c.some(({isLeading:S})=>S);if(l.length>0&&!i&&(p||f))return a(`this volume is new or has \
    lost its record, so the agent needs a report from every other server. It is waiting for ${Re(l)}. ${On}`);let m=Xd(c,u),y=[{do:"save-record",record:m}];i&&y.push(
    {do:"forget-promote"});let v=d?"foreign-volume":"no-record";return{...a("writing to the volume"),orders:y,log:[g("record-created",{epoch:m.term.epoch,reason:v})]}}
    function Zu(t,e){let{plan:n,now:r,server:s}=t,{record:o,ballot:i}=e,a=r-Qu,d=o.term.master===void 0&&i.epoch===o.term.epoch&&i.epoch>0,c=($=-1)=>$>i.epoch||d&&$===
    i.epoch;if(n.strict||!O(t))return zu;let l=N(t,a),u=xr(t,l.master);if(!c(l.epoch)||l.epoch>=Di||u===void 0)return _(t.sentinels.get(n.nearest),a)?zu:cv;let p={sentinels:100,
    servers:100,own:100},f=W(t,u),{epoch:m}=l,y=l.votes>=D(n.sentinels.length)&&M(t.servers.get(f),a)?.role==="master",v=u!==n.ordinal&&e.peers.some(({term:$})=>$.epoch===
    m&&$.master===u);if(!y&&!v)return h(void 0,`the Sentinels report ${f} as master`,p);let[S,A]=[b(t),s.run];if(s.state==="running"&&!S)return h(void 0,"querying t\
    he local server",p);let w=S?.master===f&&S.linkUp,P=S&&A!==void 0&&!w?{run:A,replicationId:S.replicationId,position:Vn(o,n.ordinal,{run:A,info:S})??Hn(o,n.ordinal,
    Ln(t))}:void 0,G={epoch:m,master:u,isWritable:!0,startOffset:0,lineage:o.term.lineage};return h({...o,promised:{...Ee,epoch:m},term:G,joinedWith:P},`adopting th\
    e master ${f}`)}var zu=h(void 0,"the Sentinels report no newer master"),cv=h(void 0,"the nearest Sentinel does not reply",{sentinels:1e3});var lv=100,uv=500,pv=1e3;function ep(t,e,n,r,s){let{now:o,plan:i}=t,a=mv(t,e),d=b(t);if(!d||d.loading)return h(a,"the server is not available",d&&{own:50});if(a.
    pending!==void 0)return h(a,"changing the server's role");let{since:c=o}=a;if(Ce(t)<c)return h(a,"querying the server's role",{own:o<c?50:0});let l=a.role!==void 0&&
    Ki(t,d,a.role);if(l&&Yi(n,a.role))return h(a.changedAt===void 0?a:{...a,changedAt:void 0},n.kind);if(!l&&hv(t,d,n)){let m=a.changedAt??o;if(Yi(n,a.role)&&o-m<i.
    failoverTimeout||!yv(t,n.epoch,m))return h({...a,changedAt:m},"a Sentinel may have changed the server's role",{sentinels:100})}let u=fv(t,n,r);if(u)return h(a,u);
    let p=n.kind==="follower"?W(t,n.master):void 0,f=s();return{...h({...a,role:n,pending:f,changedAt:void 0},"changing the server's role"),orders:[{do:"set-role",role:n,
    master:p,wasMaster:d.role==="master",number:f}]}}function fv(t,e,n){if(e.kind==="sealed"&&e.staysMaster&&n===void 0)return"pausing writes";if(e.kind==="follower")
    return K(t,e.master)?.isPreparing?"waiting for the master's promotion":W(t,e.master)===void 0?"the master's address is unknown":void 0}function mv({now:t,realNow:e,
    plan:n,server:r,results:s},o){let i=e-t,a=!n.strict&&i-(o.stalledMs??0)>uv;if(o.since===void 0||o.run!==r.run)return{run:r.run,stalledMs:i,since:t};if(a&&o.pending===
    void 0)return{...o,stalledMs:i,since:t};let d=o.pending===void 0?void 0:s.get(o.pending);return d===void 0?o:d==="done"?{...o,pending:void 0,since:t}:{...o,role:void 0,
    pending:void 0,since:t+lv}}function hv(t,e,n){let{strict:r,me:s}=t.plan;return!r&&O(t)&&!Tn(e,s)&&!Ki(t,e,n)}function yv(t,e,n){let r=Math.max(n,t.now-pv),s=N(t,
    r);return s.answered>=D(t.plan.sentinels.length)&&s.epoch<=e&&!Or(t,r)}function qi(t,e){return t.pending===void 0&&Yi(e,t.role)}function tp(t,e,n){let r=b(t);if(!(!r||
    r.loading||!qi(e,n)))return Ce(t)>=(e.since??1/0)&&Ki(t,r,n)?r:void 0}function Ki(t,e,n){return n.kind==="follower"?e.master===W(t,n.master):n.kind==="leader"?n.
    isWritable===(e.role==="master"):n.staysMaster?e.role==="master":Tn(e,t.plan.me)}function Yi(t,e){return t.epoch!==e?.epoch?!1:t.kind==="sealed"?e.kind==="seale\
    d"&&t.staysMaster===e.staysMaster:t.kind==="leader"?e.kind==="leader"&&t.isWritable===e.isWritable:e.kind==="follower"&&t.master===e.master}var gv=100,Sv=150;function np(t,e){let{plan:n,agents:r,epochRecord:s}=t;if(!s)return;let o=ce(t);if(o.length<r.size&&zd(s,[...r.values()].map(({report:u})=>u)))
    return;let i=e.ballot.epoch>s.promised.epoch?e.ballot:s.promised,a=n.strict?o:o.filter(({ballot:u})=>u.coordinator!==""),d=ei(i,a),c=u=>u.choice&&Rn(u.ballot,d),
    l=c(e)?e.choice:o.find(c)?.choice;return{ordinal:n.ordinal,size:n.servers.length,record:s,ballot:d,choice:l,peers:o}}function rp(t,e,n,r,s){if(!n)return wv(t,e,
    s);let{ballot:o,choice:i,record:a}=n,d=bv(t,n),c=d.kind==="sealed"&&b(t)?.role==="master",l=c?s.add("demotion",Ev(t,n,e.replaced)):void 0,u=d.kind==="sealed"&&l?.
    staysMaster?{...d,staysMaster:!0}:d,p=s.add("role",ep(t,e.role,u,r.pausedAt,s.nextNumber)),f=u.kind==="sealed"?Rv(t,n,p,u):void 0,m=f?.stream&&s.add("scan",Av(t,
    n,e.scan,p,s));f&&m?.isDone&&(f={...f,hasReadFile:!0,file:Hn(a,-1,Ln(t)).file});let y=s.add("adoption",Zu(t,n)),v=t.isSavingRecord?void 0:y??Mv(t,n,u,f);v&&s.add(
    "record",xv(t,a,v));let S=Pv(t),A=S!=="down"&&S!=="unresponsive",w=u.kind==="leader"&&S!=="down"&&qi(p,u),P=i!==void 0&&Et(n)&&(!f||Mr(f,i.position)),G={ordinal:n.
    ordinal,size:n.size,address:t.plan.me,server:S,canServe:Tv(t,r),ballot:o,position:An(n)&&vv(t,o)?f:void 0,choice:i,term:a.term,membership:a.membership,isLeading:w,
    isPreparing:P?A:u.kind==="leader"&&S!=="down"&&!w,hasCaughtUp:u.kind==="follower"&&Ov(t,a)},{replaced:$}=l??{};return{ballot:o,choice:i,role:p,scan:m,replaced:$,
    isDeposed:c,report:sp(G,e.report)}}function vv(t,e){return!e.isWritable&&t.incarnation?.isSaving?!1:e.isWritable===O(t)&&t.incarnation?.record?.phase!=="promoti\
    ng"}function wv(t,e,n){if(t.server.state==="absent")return e;n.add("recovery",Ju(t,n.nextNumber));let r=t.epochRecord?0:Gi(t),s=e.report?.ballot===Ee&&e.report.
    term.epoch===r,o={ordinal:t.plan.ordinal,size:t.plan.servers.length,address:t.plan.me,server:"recovering",canServe:!1,ballot:Ee,term:s?e.report.term:{epoch:r,isWritable:!0,
    startOffset:0},membership:Fd,isLeading:!1,isPreparing:!1,hasCaughtUp:!1};return{ballot:Ee,role:{},report:sp(o,e.report)}}function bv(t,e){let n=Ud(e,t.server.run);
    if(n.kind!=="leader"||!n.isWritable)return n;if(!O(t))return{...n,isWritable:!1};let r=b(t);return r?.role!=="replica"||Tn(r,t.plan.me)&&r.replicationId===e.record.
    joinedWith?.replicationId?n:{kind:"sealed",epoch:n.epoch,staysMaster:!1}}function Ev(t,e,n){let{now:r,plan:s}=t;if(Et(e)||!O(t))return h({staysMaster:!1},"demot\
    ing the server");let o=Rt(e);if(!o||o.master===s.ordinal)return h({staysMaster:!0},"waiting for the next master");let i=n??{at:r},{epoch:a,votes:d}=N(t,i.at),c=a>=
    o.epoch&&d>=D(s.sentinels.length),l=r-i.at;if(!c&&l<gv&&!i.hasRedirected){let f={sentinels:a>=o.epoch?0:20};return{...h({staysMaster:!0,replaced:i},"waiting for\
     the announcement",f),again:20}}let u=t.isProxied===!0&&l<Sv;return{...h({staysMaster:u,replaced:{...i,hasRedirected:!0}},"redirecting the clients"),orders:u&&!i.
    hasRedirected?[{do:"drop-clients"}]:[],again:10}}function Rv(t,e,n,r){let{record:s,ordinal:o}=e,{state:i,run:a}=t.server,d=Hn(s,o,Ln(t));if(i==="waiting")return d;
    let c=tp(t,n,r);if(!(!c||a===void 0||Kr(t)))return Vn(s,o,{run:a,info:c})??d}function Av(t,{peers:e},n,{since:r},s){if(n&&n.sealedAt===r)return h({...n,isDone:n.
    isDone||t.results.get(n.number)==="done"},"reading the AOF");if(!e.some(({position:a})=>a?.wasMaster?!a.stream:a?.file)||!t.plan.syncsWrites||!b(t)?.isOnDisk)return h(
    void 0,"not needed");let i=s.nextNumber();return{...h({number:i,sealedAt:r},"reading the AOF"),orders:[{do:"read-position",number:i}]}}function Mv(t,e,n,r){if(n.
    kind!=="sealed")return qd(e);let{plan:s,server:o}=t,i=b(t),a=Wd(e);if(a||!r||!i||o.run===void 0)return a;let d={run:o.run,info:i,position:r};return Vd(e,d,s.strict&&
    s.syncsWrites)??Gd(e,d)}function xv(t,e,n){let{plan:r,incarnation:s}=t,{epoch:o,master:i}=n.term,a=[],d=[];if(Su(r.ordinal,e,n)&&n.joinedWith?.position.epoch&&a.
    push({do:"keep-files",folder:`replaced-in-epoch-${o}`}),n.term!==e.term&&i!==r.ordinal){let c=e.term.master===r.ordinal&&e.joinedWith?.run===t.server.run?"demot\
    e":"follow";d.push(g(c,{newMaster:W(t,i),epoch:o}))}else if(n.term!==e.term){if(d.push(g("elected",{epoch:o})),n.term.isWritable&&b(t)?.isOnDisk)for(let l of["i\
    ncomplete","outdated"])a.push({do:"set-fact",fact:l,holds:!1});let c=n.joinedWith?.position.epoch===0&&n.promised.coordinator!=="";if(s&&n.term.isWritable&&c){let{
    unusedId:l,record:u}=s;a.push({do:"save-incarnation",record:{phase:"active",id:l,writer:u?.writer}})}}return{...h(void 0,"writing to the volume"),orders:[...a,{
    do:"save-record",record:n}],log:d}}function Ov(t,e){let[n,{run:r}]=[b(t),t.server];return!n?.linkUp||r===void 0?!1:Vn(e,t.plan.ordinal,{run:r,info:n})?.epoch===
    e.term.epoch}function Pv(t){let{server:e,now:n,data:r}=t;return e.state==="waiting"?r.there&&r.foreign?"incompatible":"stopped":e.state==="absent"?"down":Jd(t)?
    Ce(t)<e.since?"loading":"down":t.busySince!==void 0?Tr(t)?"busy":"unresponsive":re(C(t),n)?"unresponsive":b(t)?.loading===!1?"running":"loading"}function Tv(t,{
    isStopping:e}){let{strict:n,syncsWrites:r}=t.plan,s=n&&r&&b(t)?.isOnDisk===!1;return!e&&!s&&!t.isGatewayDown}function sp(t,e){if(!e)return t;for(let n in t){let r=n;
    if(t[r]!==e[r]&&JSON.stringify(t[r])!==JSON.stringify(e[r]))return t}return e}var Iv=350,kv=Vi+200,_v=3e3,As=50,Nv=10,Cv=200;function op(t,e,n){let{plan:r,now:s,lease:o}=t;if(!r.detectNodeLoss)return h(e,"node loss detection is off in thi\
    s topology");let i=b(t),a=i?.role==="replica"&&i.master!==r.me?i.master:void 0,d=r.holdsReplies?xn+100:Iv,c=a===e.master?e.since:s;if(a===void 0||o===void 0||a!==
    e.master||s-o.renewedAt<d)return h({master:a,since:c},"the master is reachable",{lease:d});if(Ms(e))return h(e,"the master's node was reported as lost",ip);if(e.
    probeResult)return h(e,e.probeResult);let l=Math.max(o.steadySince,c??s);return o.renewedAt-l<_v?h(e,"the master's lease is too new to be used for node loss det\
    ection"):Lv(t,e,a,s-o.renewedAt,n)}function Lv(t,e,n,r,s){let{plan:o,now:i,results:a}=t,{probes:d=[]}=e,c=d.map(({number:y})=>a.get(y)).find(y=>y!==void 0);if(c!==
    void 0){let y=c==="done"?"the master's node responds":"probing the master's node failed with a network error";return h({...e,probeResult:y},y)}let l=d.filter(({
    at:y})=>i-y>=Cv).length;if(r>=kv&&l>=Nv)return{memory:{...e,declaredLostAt:i},orders:[],needs:ip,why:"the master's node is lost",log:[g("node-lost",{master:n,silentMs:Math.
    round(r),attempts:d.length})],again:As};let u="probing the master's node",p=d.at(-1)?.at??Number.NEGATIVE_INFINITY;if(i-p<As)return{...h(e,u),again:As-(i-p)};let f=s(),
    m=o.sentinels[o.servers.indexOf(n)]??n;return{memory:{...e,probes:[...d,{number:f,at:i}]},orders:[{do:"probe",machine:m,number:f}],needs:{},why:u,again:As}}var ip={
    sentinels:50,own:50};function Ms({declaredLostAt:t}){return t!==void 0}var Dv=6e3,ap=1e4,Fv=500;function dp(t,e,n,r){let{now:s,plan:o,server:i}=t;if(i.state!=="running")return h(cp,"no server");let a=Xi(t,e),d=b(t),c=n!==void 0&&d?.
    role==="master";if(!c&&!a.mayBePaused)return h(a,"writes are not paused");let l=`writes are paused (${n??"resuming"})`,u=s-(a.orderedAt??-1/0)>=Fv||!c&&a.pausedAt!==
    void 0;if(!d||a.pending||!u)return{...h(a,l),again:100};let p=r(),f={mayBePaused:!0,pending:{number:p,pauses:c},orderedAt:s};if(!c)return{...h(f,l),orders:[{do:"\
    unpause",number:p}]};let m=n==="fenced"?o.downAfter+Dv:Math.max(ap,o.grace-ap),y=n==="switchover"&&!a.mayBePaused&&!t.isGatewayDown,v=[{do:"pause",ms:m,drains:y,
    number:p}];return a.mayBePaused&&v.push({do:"free-sentinels"}),{...h({...f,pausedAt:a.pausedAt},l),orders:v,again:100}}var cp={mayBePaused:!1};function Xi({results:t,
    now:e},n){let{pending:r}=n,s=r&&t.get(r.number);return!r||s===void 0?n:s!=="done"?{...n,pending:void 0}:r.pauses?{...n,pending:void 0,pausedAt:n.pausedAt??e}:cp}var jv=2e3,$v={own:0,servers:0};function kt({observed:t,nextNumber:e},n){let r=e();return{...Be({command:{number:r,sentAt:t.now}},"sending a command"),orders:[n(
    r)]}}function ye({observed:t,receivedAt:e},n,r){return t.now-e<jv?Be({},r):T(n,r)}function Be(t,e){return{memory:t,orders:[],needs:$v,why:e,again:20}}function T({
    order:t},e){let n=[e?g("order-refused",{order:t},e):g("order-accepted",{order:t})];return{memory:{},orders:[{do:"reply-to-feeder",refusal:e}],needs:{},why:e??"d\
    one",log:n}}function lp(t){return t.order==="writer"||t.order==="allow-start"}function up(t,e){return!(e.order==="writer"&&!ut(e.writer))&&!t.observed.incarnation.isSite?T(
    e,"This pod's topology has no 'standbyOf'."):e.order==="writer"?Bv(t,e):T(e)}function Bv(t,e){let{observed:n,record:r}=t,{writer:s}=e,{role:o}=s;if(ju(s,r.writer))
    return T(e);if(!$u(s,r.writer))return T(e,"The role of the topology was changed by another request.");if(H(r)&&o!=="fenced")return T(e,ws);let i=d=>({...L(d,`ro\
    le-${o}`),memory:{}});if(r.phase==="active")return o==="standby"?T(e,"An active topology can only be demoted or fenced."):i(o==="active"?{...r,writer:s}:zi(r,s));
    let a=ut(s)?n.isHead:o!=="active";return r.phase!=="receiving"||!a?T(e,"Only the agent of the head can change the role of a read-only topology."):o==="active"?Wv(
    t,e)??i({...Kn(n,r),writer:s}):{...i({...r,writer:s}),...o===r.writer?.role&&{log:[]}}}function Wv(t,e){let{observed:n,memory:r,receivedAt:s}=t,{me:o}=n.plan,i=M(
    C(n),r.command?.sentAt??s);if(!(i?.master===o&&!i.loading))return r.command?Be(r,"detaching from the bridge"):!i||i.loading?ye(t,e,"The head is not running, or \
    is loading its data."):kt(t,a=>({do:"set-feeder",number:a}))}function zi({id:t},e){let n=e.migration&&e.follows;return{phase:"receiving",id:t,hasReceived:!0,load:n===
    void 0?void 0:{source:n,state:"complete"},writer:e}}function Kn({epochRecord:t},e){let n=e.writer&&Bu(e.writer);return{...e,phase:"promoting",promotedIn:t?.term.
    epoch,writer:n}}var Uv=500;function pp(t,e){let{incarnation:n,epochRecord:r}=t,s=h(void 0,"waiting for a majority of the servers to record the promotion",J);if(t.promoteOrdered)
    return{...s,orders:[{do:"forget-promote"}],again:20};if(n.isSaving)return s;if([...n.peers.values()].some(u=>u.record.phase==="active")||Wi(t,e.promotedIn))return L(
    {...e,phase:"active"},"promoted");let{promotedIn:i=0,promotedOffset:a,...d}=e,c=r?.term.isWritable===!1&&r.term.epoch>i,l=$e([...n.peers.values()].map(u=>u.record));
    return!c||n.peers.size===0?s:L({...d,phase:"receiving",writer:l},"promotion-superseded")}function fp(t,e){let{incarnation:n,now:r}=t;if(!t.promoteOrdered||n.isSaving||
    n.pending)return h(void 0,"not ordered");let s=M(C(t),r-Uv),o={...h(void 0,"promoting",{own:20}),again:20};if(ne(t).some(({isLeading:a})=>a)||s?.linkUp||s?.syncing)
    return{...o,orders:[{do:"forget-promote"}],log:[g("order-refused",{order:"promote"},"Either this pod is not the head, or it is still connected to the feeder (th\
    e process that imports data).")]};if(!t.isHead||!s||s.loading)return o;if(Je(t,s))return{...o,orders:[{do:"set-feeder"}]};let i=e.writer&&{...e.writer,migration:void 0};
    return L(Kn(t,{...e,writer:i}),"manual-promotion")}function mp(t){let{sentinelState:e,sentinel:n,epochRecord:r}=t;if(n.state!=="waiting")return t;let s=r?.term??
    ce(t).find(({isLeading:i})=>i)?.term,o=W(t,s?.master);return!s||s.isWritable||o===void 0||e.configEpoch>=s.epoch?t:{...t,sentinelState:{...e,master:o,configEpoch:s.
    epoch}}}function hp(t,e){let{observed:n,record:r,memory:s,receivedAt:o}=t,{file:i}=e;if(r.phase!=="receiving"||!n.isHead)return T(e,"Only the head of a read-only topolo\
    gy accepts this order.");if(!s.command){let l=M(C(n),o);if(!l||l.loading)return ye(t,e,"The head is not running, or is loading its data.");let u=Xn(e.keys,Qi(r)||
    l.keys);return u||i===void 0?T(e,u):kt(t,p=>({do:"keep-dump",file:i,number:p}))}let a=n.results.get(s.command.number);if(a===void 0)return Be(s,"keeping the dum\
    p");if(a!=="done")return T(e,"The dump could not be saved to disk. See the agent's log.");let{load:d}=r;if(!d?.replaces||d.replaces.dump||!H(r))return T(e);let c={
    ...d.replaces,dump:{server:n.plan.ordinal,file:`${i}`}};return{...L({...r,load:{...d,replaces:c}},"dump-kept"),memory:s}}function Xn(t,e){return sn({kept:{name:"\
    the new data set",keys:t},destroyed:{name:"this topology",keys:e}})}function Qi(t){return H(t)?t.load?.replaces?.keys:0}function yp(t,e){let{observed:n,record:r,receivedAt:s}=t,{plan:o,incarnation:i,epochRecord:a}=n;if(!i.mayRestore)return T(e,"This pod's topology has no 'backup'\
     setting.");if(H(r))return T(e);if(!a||r.phase!=="active"&&r.phase!=="receiving")return T(e,"The topology is starting, or is being promoted.");if(r.writer?.migration&&
    r.writer.role!=="active")return T(e,`A cutover has moved the topology's writes to ${r.writer.migration.external}.`);let d=ne(n).filter(({server:m})=>m!=="recove\
    ring");if(d.some(({isLeading:m})=>m))return T(e,"Another server is the master or the head.");if(!be([o.ordinal,...d.map(({ordinal:m})=>m)],o.servers.length))return ye(
    t,e,"A restore needs a majority of the servers.");let c=M(C(n),s);if(!c&&n.server.state==="running")return ye(t,e,"The server does not reply.");let l=c?.loading?
    void 0:c?.keys,u=Xn(e.keys,l);if(u)return T(e,u);let p={id:e.id,epoch:a.term.epoch,keys:l},f={source:e.source,state:"loading",replaces:p};return{...L(vp(r,{id:i.
    unusedId,load:f}),"restore-started"),memory:{}}}function gp(t){let{record:e,isSaving:n,mayRestore:r}=t.incarnation,s=h(void 0,"no restore begins or expires",r?J:
    void 0);if(!e||n)return s;let i=Ji(t).filter(c=>H(c)&&c.id!==e.id).find(c=>Hv(t,c)||wp(t,c));if(i)return L(vp(e,i),"restore-joined");let a=H(e)?e.load?.replaces:
    void 0,d=a&&Vv(t,a);return!d||d.id===e.id||H(d)?s:L({...e,phase:d.phase,id:d.id,load:d.load},"restore-abandoned")}function Sp(t){let{record:e,peers:n}=t.incarnation;
    if(!e?.load?.replaces||e.phase==="active")return t;let r=new Map([...n].filter(([,s])=>s.record.id===e.id));return{...t,incarnation:{...t.incarnation,peers:r}}}
    function vp(t,{id:e,load:n}){return{...t,phase:"receiving",id:e,load:n,hasReceived:!0,promotedOffset:void 0}}function Ji({plan:t,incarnation:e}){return t.servers.
    flatMap(n=>e.peers.get(n)?.record??[])}function Hv(t,e){let{plan:n,incarnation:r,epochRecord:s}=t,{id:o,epoch:i=-1}=e.load?.replaces??{},a=r.peers.get(n.servers[pt(
    t)??-1]??"")?.record===e;return o===r.record?.id&&s!==void 0&&(s.term.epoch<=i||a)}function wp(t,{id:e,phase:n}){return Ji(t).filter(s=>s.id===e&&s.phase===n).length>
    t.plan.servers.length/2}function Vv(t,e){let{plan:n,epochRecord:r,incarnation:s}=t;if(!n.hasServer)return Ji(t).filter(({phase:d})=>d==="active"||d==="receiving").
    find(d=>wp(t,d));let o=r?.term;if(o?.master===void 0||o.epoch<=e.epoch)return;if(o.master===n.ordinal)return o.isWritable?{phase:"active",id:e.id}:void 0;let i=s.
    peers.get(n.servers[o.master]??"")?.record;return i?.phase===(o.isWritable?"active":"receiving")?i:void 0}var Gv=4e3,Rp="The head has no link to the feeder (the process that imports data).";function Ap(t,e,n){let{pending:r,record:s,isSaving:o}=t.incarnation;if(!r||!s)
    return h({},"no order");let{order:i,receivedAt:a}=r,d=t.now-a>=Gv;if(o)return h(e,"writing to the volume");if(i.order==="promote"&&i.id===s.id&&s.promotedOffset===
    i.offset){let{epochRecord:u,sentinels:p}=t;return u?.term.isWritable&&p.get(t.plan.nearest)?.view?.epoch===u.term.epoch||d?T(i):{...h({},"promoting",{nearest:10}),
    again:100}}if(i.order==="restore"&&H(s)&&i.id===s.load?.replaces?.id)return T(i);if(!t.isHead&&pt(t)===t.plan.ordinal&&s.phase==="receiving"&&!d&&!(i.order==="w\
    riter"&&i.writer.migration))return Be({},"becoming the head");let c=Yv(t,s,r);if(c)return T(i,c);let l=Kv({observed:t,record:s,memory:e,receivedAt:a,nextNumber:n},
    i);return d&&l.orders[0]?.do!=="reply-to-feeder"?T(i,"The order timed out."):l}function Yv(t,e,n){let{order:r,hasCurrentNonce:s}=n,i=r.order==="attach"||r.order===
    "record"||r.order==="promote"?qv(t,e,r):void 0;return i||(r.id!==e.id?"The order is for another data set of the topology.":s?void 0:pu)}function qv(t,e,n){if(e.
    phase!=="receiving")return`The topology is ${e.phase}. Data can only be imported while its phase is 'receiving'.`;if(!t.isHead)return"Only the agent of the head\
     accepts this order.";let[r]=[...t.incarnation.peers].find(([,a])=>Ze(a.record))??[];if(r)return`The member at ${r} is active, so it may hold live data that an \
    import would replace.`;let{writer:s}=e,o=ut(s)?s:void 0;if(!(H(e)?n.order!=="attach":o!==void 0)&&e.load?.state==="complete"&&qn(t).length>1)return"Several memb\
    ers do not reply, so the topology may already have been promoted.";if(H(e))return n.order==="attach"&&!n.discard?ws:void 0;if(o&&!(n.order==="attach"&&o.role===
    "standby"&&n.source===o.follows))return"The topology has 'standbyOf', so it only accepts data while it is the standby, and only the other site's data set.";if(n.
    order==="promote"&&Bi(s)&&!s?.isPending)return`A cutover has moved the topology's writes to ${Bi(s)}.`}function Kv(t,e){if(lp(e))return up(t,e);switch(e.order){case"\
    attach":return Xv(t,e);case"record":return zv(t,e);case"promote":return Qv(t,e);case"restore":return yp(t,e);case"replace":return hp(t,e)}}function Xv(t,e){let{
    record:n}=t;if(ut(n.writer)&&!H(n))return bp(t,e);let{source:r,discard:s}=e,{load:o}=n;if(o?.state==="complete"&&!s){if(o.source!==r)return T(e,`The topology ho\
    lds a complete copy of ${o.source}. Another source can only be imported if you explicitly discard that copy.`)}else if(o?.state!=="loading"||o.source!==r)return Op(
    n,{source:r,state:"loading"});return Mp(t,e)??bp(t,e)}function Mp(t,e){let{observed:n,record:r,memory:s}=t;if(r.load?.state==="complete"||s.command)return;let o=Le(
    n).find(a=>{let d=n.incarnation.peers.get(a);return d?d.record.load?.state==="complete":!H(r)});if(o===void 0)return;let i=n.plan.servers.indexOf(o);return ye(t,
    e,`The agent of server ${i} has not recorded the state of the import.`)}function bp(t,e){let{observed:n,memory:r}=t,{host:s,port:o}=e;if(!r.command){let d=M(C(n),
    t.receivedAt);return!d||d.loading?ye(t,e,"The head is not running, or is loading its files."):kt(t,c=>({do:"set-feeder",feeder:{host:s,port:o},number:c}))}let i=n.
    results.get(r.command.number);return i!==void 0&&i!=="done"?T(e,"The head did not accept REPLICAOF."):i==="done"&&Je(n,M(C(n),r.command.sentAt))?T(e):Be(r,"atta\
    ching")}function zv(t,e){let{observed:n,record:r,receivedAt:s}=t;if(JSON.stringify(xp(r,e.load))===JSON.stringify(r))return Mp(t,e)??T(e);if(e.load.state==="com\
    plete"&&r.load?.state!=="complete"){let o=M(C(n),s);if(!o||!Zi(o))return ye(t,e,Rp)}return Op(r,e.load)}function Qv(t,e){let{observed:n,record:r,memory:s,receivedAt:o}=t;
    if(r.load?.state!=="complete")return T(e,"The load is not complete.");if(!s.command){let d=M(C(n),o),c=d&&Zi(d)?Ep(n,d,e.offset,o):Rp;if(c)return ye(t,e,c);let l=Xn(
    d?.keys??0,Qi(r));return l?T(e,l):kt(t,u=>({do:"set-feeder",number:u}))}let i=M(C(n),s.command.sentAt);if(!i||Je(n,i))return Be(s,"detaching from the feeder");let a=Ep(
    n,i,e.offset,o);return a?T(e,a):{...L(Kn(n,{...r,promotedOffset:e.offset}),"feeder-request"),memory:s}}function Ep(t,e,n,r){let{plan:s,incarnation:o}=t;if(e.loading||
    e.offset<n)return`The head has not reached offset ${n}.`;let i=Le(t).filter(d=>{let c=M(t.servers.get(d),r);return!e.replicas.some(u=>u.address===d&&u.online)||
    !c||!Zi(c)||c.offset<n||c.priority<=0}),[a]=i;if(!(a===void 0||H(o.record)&&i.length<s.servers.length/2))return`Server ${s.servers.indexOf(a)} is not in sync at\
     offset ${n}.`}function Zi({linkUp:t,syncing:e,loading:n}){return t&&!e&&!n}function xp(t,e){return{...t,load:{...e,replaces:t.load?.replaces}}}function Op(t,e){
    let n=[g("load",{state:e.state,source:e.source},e.problem)];return{memory:{},orders:[{do:"save-incarnation",record:xp(t,e)}],needs:{},why:"saving",log:n}}var Jv=1500,Zv="this volume belongs to a site of an active/standby pair, but the topology has no 'standbyOf'. Add 'standbyOf' again, or set 'standbyOf: none' if\
     the other site is gone for good",ew="all servers are down, and the bridge pod has not confirmed that this site is still the active one. See 'cdkrs status'";function Pp(t){
    let{mayReceive:e,mayRestore:n,isSite:r,record:s}=t.incarnation??{};return e||n||r||s?.writer?.isPending||!O(t)?!0:ce(t).some(({ballot:o})=>!o.isWritable)}function Tp(t){
    let{record:e,isSaving:n}=t.incarnation,r=h(void 0,"no peer has a newer record",J);if(!e||e.phase==="new"||n)return r;let s=tw(t,e),o=$e([e,...s]);if(!o||o===e.writer)
    return r;let i=`role-${o.role}`,a=o.role==="active",d=s.find(c=>c.writer===o);return a===Ze(e)||a&&H(d)?{...L({...e,writer:o},i),log:[]}:a?L(Rs(t,e,d),i):L(zi(e,
    o),i)}function tw(t,e){let{incarnation:n,plan:r,epochRecord:s}=t,o=({writer:u})=>u?.pair??u?.migration?.id,i=o(e),a=[...n.peers.values()].map(({record:u})=>u),d=s?.
    term.master??-1,l=ce(t).some(u=>u.ordinal===d)?n.peers.get(r.servers[d]??"")?.record:void 0;return a.filter(u=>u===l||u.id===e.id||i!==void 0&&o(u)===i)}function Ip(t){
    let{record:e,peers:n}=t.incarnation,r=[...n].filter(([,a])=>!nw(t,a.record)),s=$e([e,...r.map(([,a])=>a.record)]),o=a=>!s||!Ze(a)||s.role==="active"&&(a.writer?.
    term??1)>=s.term,i=new Map(r.filter(([,a])=>o(a.record)));return{...t,incarnation:{...t.incarnation,peers:i}}}function nw({plan:t,epochRecord:e,isSavingRecord:n},r){
    return r.phase!=="promoting"||t.servers.length<=2?!1:!e||n===!0||e.promised.epoch>(r.promotedIn??0)}function kp(t,e){let{incarnation:n,server:r,now:s}=t;if(!n||
    !ut(n.record?.writer)||n.isFormerSite||r.state!=="waiting"||!O(t))return;if(!n.isSite)return{...h(e,Zv),again:1e3};let{startAllowedAt:o=Number.NEGATIVE_INFINITY}=n;
    if(!(o>=r.since)&&!Le(t).some(i=>M(t.servers.get(i),s-Jv)))return{...h(e,ew,{servers:200}),again:100}}var rw=3e4;function _p(t,e,n,r){let{incarnation:s}=t;if(!s)return e;let{record:o,pending:i}=s,a=Pp(t);if(o?.phase==="active"&&!a&&!i)return e;let d=n?.isLeading===
    !0&&!n.term.isWritable,c={...t,incarnation:s,isHead:d};r.add("restore",gp(c));let l=Ip(Sp(c)),u=()=>r.hasOrdered("save-incarnation")?sw(l):l;a&&r.add("writer",Tp(
    u())),o?.phase==="promoting"?r.add("promotion",pp(u(),o)):o?.phase!=="active"&&r.add("phase",Wu(u()));let p=r.add("feeder-order",Ap(u(),e.feederOrder,r.nextNumber));
    return o?.phase!=="receiving"?{feederOrder:p}:(r.add("manual-promotion",fp(u(),o)),{feederOrder:p,feederLostAt:r.add("feeder",ow(l,e.feederLostAt))})}function Np({
    incarnation:t}){return t!==void 0&&(t.record?.phase??"new")==="new"&&Hi({incarnation:t})}function sw(t){return{...t,incarnation:{...t.incarnation,isSaving:!0}}}
    function ow(t,e=t.now){let n=b(t);if(!t.isHead||!Je(t,n)||n?.linkUp||n?.syncing||t.incarnation.pending)return h(void 0,"no feeder is lost");if(t.now-e<rw)return h(
    e,"waiting for the feeder");let r=[g("follow",{master:t.plan.me,reason:"feeder-lost"})];return{...h(void 0,"the feeder is lost"),orders:[{do:"set-feeder"}],log:r}}var iw=1e3,aw=1e3,Cp=3e4,dw=8,xs=class{constructor(e){this.numbers=e}numbers;orders=[];log=[];needs=cw();names=[];reasons=[];again=iw;nextNumber=()=>(this.numbers++,
    this.numbers);add(e,n){for(let s of n.orders)this.orders.push(s);if(n.log)for(let s of n.log)this.log.push(s);let{needs:r}=n;for(let s in r){let o=s,i=r[o],a=this.
    needs[o];i!==void 0&&(a===void 0||i<a)&&(this.needs[o]=i)}return this.names.push(e),this.reasons.push(n.why),n.again!==void 0&&n.again<this.again&&(this.again=n.
    again),n.memory}hasOrdered(e){return this.orders.some(n=>n.do===e)}reasonOf(e){return this.reasons[this.names.indexOf(e)]}logWaiting(e,n,r){if(r===void 0)return n.
    reason===void 0?n:{since:e};let s=n.reason===void 0?e:n.since,o=n.reason===r?n.changedAt??e:e,i=n.logged??[],a=i.find(u=>u.reason===r)?.at??Number.NEGATIVE_INFINITY,
    d=e-o>=aw&&e-a>=Cp,c=e-(i[0]?.at??s)>=Cp;if(!d&&!c)return{reason:r,since:s,changedAt:o,logged:i};this.log.push(g("waiting",{},r));let l=i.filter(u=>u.reason!==r).
    slice(0,dw-1);return{reason:r,since:s,changedAt:o,logged:[{reason:r,at:e},...l]}}finish(e){let{orders:n,log:r,needs:s,names:o,reasons:i,again:a}=this,{reason:d,
    since:c}=e.waiting,l=d===void 0?void 0:{reason:d,since:c};return new ea(e,n,s,r,l,a,o,i)}},ea=class{constructor(e,n,r,s,o,i,a,d){this.memory=e;this.orders=n;this.
    needs=r;this.log=s;this.waiting=o;this.again=i;this.names=a;this.reasons=d}memory;orders;needs;log;waiting;again;names;reasons;get why(){return Object.fromEntries(
    this.names.map((e,n)=>[e,this.reasons[n]]))}};function cw(){return{own:void 0,servers:void 0,nearest:void 0,sentinels:void 0,replicas:void 0,allReplicas:void 0,
    confirmed:void 0,lease:void 0,cpu:void 0,agents:void 0,reconnect:void 0}}var ra=5e3,lw=1e4,uw=500;function Lp(t,e){let{now:n,sentinelState:r}=t,{startedAt:s,adoptingSince:o=n}=e.sentinel;return s!==void 0&&s>=t.sentinel.since&&n-s<ra?
    {memory:e,orders:[],needs:{},why:"start requested",again:100}:r.master!==void 0?Dp(t,e,r.master,r,[g("sentinel-state-restored",{master:r.master,epoch:r.configEpoch})]):
    pw(t,Os(e,{adoptingSince:o,startedAt:void 0}),o)}function pw(t,e,n){let{now:r,plan:s}=t,{heldUntil:o}=e.sentinel,i=o!==void 0&&r<o,a=Math.max(n,r-2e3),d=yw(t,i?
    a:o??n);if(d.asking!==void 0)return i?ta(e):na(e,`querying ${d.asking}`,{sentinels:200});let c=N(t,i?a:o??a,s.nearest),l=c.answered===0?mw(d):void 0;if(l!==void 0)
    return na(e,l,{sentinels:500});let u=fw(e.sentinel.adopted,c),p=e.sentinel.seesDown===!0||d.seesDown,f=!s.strict&&(p||d.someUnreached);if(f&&i)return ta(Os(e,{adopted:u,
    seesDown:p}));if(f&&o===void 0){let m=Math.min(s.failoverTimeout,lw)+1e3;return{...ta(Os(e,{adopted:u,seesDown:p,heldUntil:r+m})),log:[g("sentinel-start-delayed",
    {seconds:m/1e3,reason:"vote-record-may-be-lost"})]}}return hw(t,Os(e,gw),u,c.answered)}function fw(t,{master:e,epoch:n}){return e!==void 0&&n>=(t?.epoch??0)?{master:e,
    epoch:n}:t}function mw({denied:t,untrusted:e}){return t>0?"the other Sentinels refuse this pod's password":e>0?"this pod and the other Sentinels do not accept e\
    ach other's certificates":void 0}function hw(t,e,n,r){let{sentinelState:s,plan:o}=t,i=n?.epoch??s.configEpoch,a={configEpoch:i,leaderEpoch:Math.max(i,s.leaderEpoch),
    currentEpoch:Math.max(i,s.currentEpoch)},d=n?[g("sentinel-state-adopted",{master:n.master,epoch:n.epoch,replying:r})]:[];return Dp(t,e,n?.master??o.servers[0],a,
    d)}function Os(t,e){return{...t,sentinel:{...t.sentinel,...e}}}function na(t,e,n){return{memory:t,orders:[],needs:n,why:e,again:100}}function ta(t){return na(t,
    "delaying the start, so that this Sentinel cannot vote twice in one election",{sentinels:uw})}function yw(t,e){let n={denied:0,untrusted:0,someUnreached:!1,seesDown:!1};
    for(let r of t.plan.sentinels){if(r===t.plan.nearest)continue;let s=t.sentinels.get(r),o=_(s,e);if(o)n.seesDown||=o.subjectivelyDown||o.objectivelyDown||o.failoverInProgress;else if(re(
    s,t.now))n.someUnreached=!0;else if(Ne(s)&&(s?.askedAt??-1/0)>=e)n.someUnreached=!0,s?.contact==="untrusted"?n.untrusted++:n.denied++;else if(s?.contact!=="refu\
    sed"||s.askedAt<e)return{...n,asking:r}}return n}var gw={adopted:void 0,heldUntil:void 0,seesDown:void 0,adoptingSince:void 0};function Dp(t,e,n,r,s){let o=t.sentinelState.
    hadData&&r.configEpoch===0?1:r.configEpoch,i=Math.max(1,r.currentEpoch,o),{leaderEpoch:a}=r;return{memory:{sentinel:{...e.sentinel,startedAt:t.now,graceSince:void 0},
    durable:{...e.durable,patient:!0}},orders:[{do:"start-sentinel",master:n,configEpoch:o,leaderEpoch:a,currentEpoch:i}],needs:{},why:"starting the local Sentinel",
    log:[...s,g("start-sentinel",{master:n,epoch:o})],again:100}}var Sw=1e4,vw=3e3;function Fp(t,e){let{plan:n,sentinel:r}=t;return n.hasSentinel?r.state==="waiting"?Lp(t,e):bw(t,e):{memory:e,orders:[],needs:{},why:"no Sentin\
    el in this pod"}}function ww(t,e){let{now:n}=t,{killedAt:r}=e.sentinel;return r!==void 0&&n-r<ra?{memory:e,orders:[],needs:{nearest:1e3},why:"the local Sentinel\
     was killed",again:1e3}:{memory:{...e,sentinel:{...e.sentinel,killedAt:n}},orders:[{do:"end-sentinel"}],needs:{nearest:1e3},why:"the local Sentinel hangs",log:[
    g("sentinel-killed",{limitMs:Es,reason:"unresponsive"})]}}function bw(t,e){let{now:n,plan:r,sentinel:s,sentinelState:o}=t,i=t.sentinels.get(r.nearest),a=i?.pendingSince===
    void 0?0:n-Math.max(i.pendingSince,s.since);if(s.state==="running"&&a>=Es)return ww(t,e);let d=_(i,Math.max(s.since,n-2500));if(s.state!=="running"||!d)return{memory:e,
    orders:[],needs:{nearest:200},why:"the local Sentinel does not reply yet"};let c=!!(o.hadData||e.sentinel.hadDataRecorded),l=c?{nearest:e.durable.patient?300:1e3}:
    {nearest:300,replicas:1e3},u={sentinel:e.sentinel,durable:e.durable,why:"the local Sentinel is running",orders:[],needs:l,log:[]};return!c&&d.hasLinkedReplica&&
    (u.orders.push({do:"set-fact",fact:"had-data",holds:!0}),u.sentinel={...u.sentinel,hadDataRecorded:!0}),u.durable.patient&&Ew(t,d,c,u),{memory:u.sentinel===e.sentinel&&
    u.durable===e.durable?e:{sentinel:u.sentinel,durable:u.durable},orders:u.orders,needs:l,why:u.why,log:u.log}}function Ew(t,e,n,r){let{now:s}=t,{graceSince:o,masterRepliesSince:i}=r.
    sentinel,a=!e.met&&Aw(t,e.master);if(r.why="the local Sentinel has not reached the master yet",!a&&i!==void 0&&(r.sentinel={...r.sentinel,masterRepliesSince:void 0}),
    o===void 0){r.sentinel={...r.sentinel,graceSince:s};return}let d=(n||e.epoch>0)&&s-o>=Sw;if(a||!(e.met||d)){r.needs.servers=1e3,a&&Rw(s,r);return}r.durable={...r.
    durable,patient:!1},r.sentinel={...r.sentinel,graceSince:void 0,reconnectAfter:void 0},r.why=e.met?"the local Sentinel has reached the master":"the local Sentin\
    el did not reach the master within its startup grace period"}function Rw(t,e){let{masterRepliesSince:n,reconnectAfter:r=vw}=e.sentinel;n===void 0?e.sentinel={...e.
    sentinel,masterRepliesSince:t}:t-n>=r&&(e.orders.push({do:"reconnect-sentinel"}),e.log.push(g("sentinel-reconnects",{reason:"no-link-to-reachable-master"})),e.sentinel=
    {...e.sentinel,masterRepliesSince:t,reconnectAfter:2*r})}function Aw({servers:t,now:e},n){let r=t.get(n);return r?.contact==="answered"&&r.info?.role==="master"&&
    e-(r.answeredAt??-1/0)<2500}var Mw=5e3,xw=1500;function jp(t,e,n){let{server:r,now:s,data:o}=t;if(r.state!=="waiting")return h(sa,"the server is not waiting to start");let{startedAt:i=-1/0}=e;
    if(i>=r.since&&s-i<Mw)return{...h(e,"start requested"),again:100};if(o.there&&o.foreign)return h(sa,`${o.fault}`);let a=n&&Ow(t,n),d=o.there&&o.fault!==void 0&&
    n?.choice?.position.epoch!==0;if(!n||!(Et(n)&&!d||a!==void 0||!O(t)))return{...h(sa,oa,{servers:200,sentinels:200}),again:200};let c=Tt(t)?[]:[{do:"set-fact",fact:"\
    incomplete",holds:!0}];c.push({do:"start-server",setAside:o.fault!==void 0});let l={epoch:n.ballot.epoch,movedAside:o.fault&&`damaged-file (${o.fault})`},u=[Et(
    n)?g("start-master",l):g("start-replica",{master:a,...l})];return{...h({startedAt:s},"starting the server"),orders:c,log:u}}var oa="there is no master yet",sa={};
    function Ow(t,e){let n=Rt(e)?.master,r=W(t,n);if(r===void 0||n===e.ordinal)return;let s=M(t.servers.get(r),t.now-xw);return K(t,n)?.isLeading||s?.role==="master"?
    r:void 0}var $p="/switchover";var aa=3e3,Wp=100,Pw=1e3,Tw=5e3,Iw=150,kw=15e3,_w=3,Nw=1500,Cw=4;function Up(t,e,n){let{switchover:r,stopRequestedAt:s,server:o,now:i}=t,d=e.stopping&&o.state!==
    "absent"&&e.stopping.run!==o.run?{...e,stopping:void 0}:e,{current:c,results:l}=d,{own:u}=n,p=u?.isLeading===!0&&u.term.isWritable&&O(t),f=(S,A)=>{let w=u?.term.
    epoch??0;return Bp(t,d,{cause:S,request:A,phase:"preflight",since:i,epoch:w,elections:0},n)};if(r&&r.id!==c?.request?.id&&!l?.some(({id:S})=>S===r.id)){let S=Fw(
    t,d,r,p,n.isFenced);return S===void 0?f("requested",r):da(d,{id:r.id,outcome:"refused",reason:S})}if(c)return Bp(t,d,c,n);if(s!==void 0&&!d.stopping)return p?f(
    "pod-stopping"):Lw(t,d,u,i-s);if(!p||n.isFenced||d.stopping||!t.plan.strict)return h(d,"no switchover");let y=u.server==="running"&&ki(t,u.term.epoch)?d.downSince??
    i:void 0,v=Dw(t,u,y);return v?f(v):h(y===d.downSince?d:{...d,downSince:y},"no switchover")}function Lw(t,e,n,r){return(!n||n.isPreparing||n.ballot.epoch>n.term.
    epoch&&n.server==="running")&&r<aa?We(e,"waiting for the election",{}):Yp(t,h(e,"not master"))}function Dw(t,e,n=t.now){let{plan:r,now:s,sentinels:o,isGatewayDown:i}=t;
    if(i&&ne(t).some(a=>a.canServe&&a.hasCaughtUp))return"gateway-down";for(let a of o.values()){let d=_(a,s-Nw);if(d?.isForced&&d.monitored===r.me&&d.master===r.me&&
    d.epoch>=e.term.epoch)return"sentinel-failover"}return s-n>=r.downAfter?"master-unreachable":void 0}function Hp({current:t},e){if(!(!t||t.phase==="preflight"||e.
    ballot.epoch!==t.epoch))return{reason:"switchover",preferred:t.chosen,isOwn:!0,isHeld:t.phase!=="election"}}function zn({current:t,stopping:e}){return t?.pausedAt!==
    void 0||e!==void 0}function Fw({plan:t,realNow:e,stopRequestedAt:n},r,{to:s,madeAt:o},i,a){return n!==void 0?"the pod is stopping, which already triggers a swit\
    chover":r.current?"another switchover is in progress":a?"writes are paused on this server":e-o>5e3?"the request has expired":s!==void 0&&t.servers[s]===void 0?`\
    there is no server ${s}`:s===t.ordinal?`server ${s} cannot switch over to itself`:i?void 0:"this server is no longer the master"}function Bp(t,e,n,{own:r,hasVotes:s,
    pausedAt:o}){let{now:i,realNow:a}=t,d={...e,current:n,downSince:void 0};return r&&r.ballot.epoch>n.epoch?Bw(t,d,r):r?.isLeading?n.phase==="preflight"?jw(t,d):n.
    phase==="catch-up"?$w(t,d,o):n.phase==="votes"&&s?We({...d,current:{...n,phase:"catch-up",since:i,pausedAt:a}},"pausing writes",{}):i-n.since<aa?We(d,"starting \
    the election",{}):et(t,d,"too few Sentinels or agents are reachable for an election"):et(t,d,"the server has exited")}function jw(t,e){let{now:n,plan:r}=t,{current:s}=e,
    {since:o,request:i,cause:a}=s,d=(v,S=e)=>n-o<aa?We(S,v,{own:20,servers:20,sentinels:20}):et(t,e,v),c=C(t),l=M(c,o);if(!c||!l)return d("the master does not reply");
    if(i&&s.elections===0){let v=N(t,o);if(v.answered<D(r.sentinels.length))return d("too few Sentinels reply to form a majority");if(v.master!==r.me||v.epoch!==i.epoch)
    return et(t,e,"a failover or another switchover has started since the request was made")}let p=s.checkpoint!==void 0&&n-s.checkpoint.at<=Wp?s.checkpoint:{offset:l.
    offset,at:c.infoAt},m=Vp(t,s).map(v=>Gp(t,v,l,o,a==="pod-stopping"?0:p.offset));if(!m.includes(void 0)){let v=m.join(", and ")||"there is no replica";return d(v,
    {...e,current:{...s,checkpoint:p}})}return{...We({...e,current:{...s,phase:"votes",since:n}},"starting the election",{}),log:[g("switchover-started",{from:r.me,
    reason:a})]}}function Vp({plan:t},{request:e}){return e?.to===void 0?[...t.servers.keys()].filter(n=>n!==t.ordinal):[e.to]}function Gp(t,e,n,r,s){let o=`server ${e}`,
    i=t.servers.get(t.plan.servers[e]),a=M(i,r);if(!a||Ne(i))return`${o} does not reply`;if(a.syncing||a.loading)return`${o} is loading data`;if(a.replicationId!==n.
    replicationId||!a.linkUp)return`${o} is not replicating from the master`;let d=K(t,e);return d?d.canServe?a.offset<s?`${o} is more than ${Wp} ms behind the mast\
    er`:void 0:`${o} is stopping, has no working gateway, or is still writing a full sync to disk`:`the agent of ${o} does not reply`}function $w(t,e,n){let{now:r}=t,
    {current:s}=e,o=n===void 0?void 0:M(C(t),n),i=r-Math.max(n??0,s.since);if(o&&n!==void 0){let d=Vp(t,s),c=d.find(u=>Gp(t,u,o,n,o.offset)===void 0),l=d.find(u=>K(
    t,u)?.canServe&&K(t,u)?.hasCaughtUp);if(c!==void 0&&(c<=(l??c)||i>=Iw))return We({...e,current:{...s,phase:"election",since:r,chosen:c}},"starting the election",
    {})}let a=s.cause==="pod-stopping"||n===void 0?Tw:Pw;return i<a?We(e,"waiting for a replica to catch up",n===void 0?{}:{own:0,servers:0}):et(t,e,`the replica di\
    d not catch up within ${a/1e3} s`)}function Bw(t,e,n){let{now:r,realNow:s,plan:o}=t,{current:i}=e,{epoch:a,master:d}=n.term;if(n.isLeading){let S=i.elections+1;
    if(S>=_w)return et(t,e,"this server was elected again");let{cause:A,request:w}=i;return We({...e,current:{cause:A,request:w,phase:"preflight",since:r,epoch:a,elections:S}},
    "trying again",{})}let c=W(t,d),l=N(t,i.since),u=l.epoch>i.epoch&&l.votes>=D(o.sentinels.length),p=i.pausedMs??(u?Math.round(s-(i.pausedAt??s)):void 0);if(!u||d===
    void 0||d===o.ordinal||b(t)?.master!==c)return n.server==="down"||n.server==="stopped"?et(t,e,"the server has exited"):r-i.since>=kw?et(t,e,"the election did no\
    t finish in time"):We({...e,current:{...i,pausedMs:p}},"waiting for the new master",{sentinels:50});let{request:f}=i;if(f&&(i.phase!=="election"||d!==(f.to??d)))
    return et(t,e,`a failover promoted server ${d} in the meantime`);let m=p??0,y={...e,current:void 0,lastMs:m};return{...f?da(y,{id:f.id,outcome:"switched",master:d,
    writesPausedMs:m}):We(y,"switched",{}),log:[g("switchover-completed",{to:c,epoch:a,writesPausedMs:m})]}}function et(t,{current:e,...n},r){let o=e.pausedAt!==void 0?
    "aborted":"refused";if(e.request)return da(n,{id:e.request.id,outcome:o,reason:r});if(e.cause!=="pod-stopping")return{...h(n,r),log:[g(`switchover-${o}`,{},r)]};
    let i=[g("switchover-failed",{},`${r}; the shutdown waits for the replicas`)];return Yp(t,{...h(n,r),log:i})}function Yp({server:t},e){return{...e,memory:{...e.
    memory,stopping:{run:t.run}},orders:[{do:"release-hook"}]}}function da(t,e){let n=[e,...t.results??[]].slice(0,Cw),r=e.outcome==="switched"?[]:[g(`switchover-${e.
    outcome}`,{},e.reason)];return{...h({...t,results:n},e.outcome),log:r,again:1}}function We(t,e,n){return{...h(t,e,n),again:20}}function qp(t,e){let n=new xs(e.numbers),r={...e};r.receiving=_p(t,r.receiving,r.member.report,n);let s=Np(t);s||(t.plan.hasServer&&(Ww(t,r,n),Uw(t,r,n)),Vw(t,r,
    n));let o=s?n.reasonOf("phase"):Gw(t,r,n);return r.waiting=n.logWaiting(t.now,r.waiting,o),r.numbers=n.numbers,n.finish(r)}function Ww(t,e,n){let{nextNumber:r}=n,
    {report:s}=e.member;e.pause=Xi(t,e.pause);let{pausedAt:o}=e.pause;e.nodeLoss=n.add("node-loss",op(t,e.nodeLoss,r));let i=e.failover.attempt?.votes?.outcome==="w\
    on",a={own:s,isFenced:e.durable.fenced,hasVotes:i,pausedAt:o};e.switchover=n.add("switchover",Up(t,e.switchover,a));let d=np(t,e.member);if(d&&s){let p={member:d,
    own:s,switchover:Hp(e.switchover,s),isNodeLost:Ms(e.nodeLoss)},{failover:f,ballot:m,choice:y}=n.add("failover",xu(t,e.failover,p,n));e.failover=f,(m||y)&&(d={...d,
    ballot:m??d.ballot,choice:y})}let c=t.stopRequestedAt!==void 0||e.switchover.stopping!==void 0;e.member=rp(t,e.member,d,{pausedAt:o,isStopping:c},n),e.start=n.add(
    "start",kp(t,e.start)??jp(t,e.start,d));let{report:l}=e.member;if(!l)return;n.add("forced-promotion",gu(t,l)),e.announcement=n.add("announcement",su(t,e.announcement,
    l));let u=ou(t,e.sentinelPromotion,l,r);e.sentinelPromotion=n.add("sentinel-promotion",u)}function Uw(t,e,n){let{nextNumber:r}=n,{report:s,isDeposed:o}=e.member;
    n.hasOrdered("start-server")&&(e.durable={...e.durable,seenAsMaster:!1,fenced:!1});let i=o===!0||zn(e.switchover);Object.assign(e,n.add("fence",Iu(t,{fence:e.fence,
    durable:e.durable},!i)));let a=!i&&!e.durable.fenced,{lease:d,mustFence:c}=n.add("lease",Vu(t,e.lease,e.fence,a,r));e.lease=d,c&&(e.durable={...e.durable,fenced:!0}),
    e.pause=n.add("pause",dp(t,e.pause,Hw(e),r));let l=e.pause.mayBePaused;l!==e.durable.paused&&(e.durable={...e.durable,paused:l});let u=s?.isLeading&&!l?s.term.epoch:
    void 0,p={maintenance:e.maintenance,durable:e.durable};Object.assign(e,n.add("maintenance",Ku(t,p,u))),e.hang=n.add("hang",Du(t,e.hang,e.durable.seenAsMaster,s?.
    server==="recovering")),!n.hasOrdered("save-incarnation")&&(e.incarnationId=n.add("incarnation-id",Hu(t,e.incarnationId)))}function Hw({switchover:t,member:e,durable:n}){
    return zn(t)?"switchover":e.isDeposed?"deposed":n.fenced?"fenced":void 0}function Vw(t,e,n){if(!O(t)){let d=h(void 0,"no Sentinel runs while the topology is rea\
    d-only");n.add("sentinel",t.sentinel.state==="running"?{...d,orders:[{do:"end-sentinel"}]}:d);return}e.clientRedirect=n.add("client-redirect",lu(t,e.clientRedirect));
    let r={sentinel:e.sentinel,durable:e.durable},s=e.clientRedirect.isSentinelStopped&&t.sentinel.state==="waiting"?h(r,"the local Sentinel stays stopped, because \
    the other side of the partition may have a master"):Fp(mp(t),r);Object.assign(e,n.add("sentinel",s));let{patient:o,seenAsMaster:i}=e.durable,a={isPatient:o,isMaster:i,
    isNodeLost:Ms(e.nodeLoss)};e.downAfter=n.add("down-after",tc(t,e.downAfter,a)),e.busyLoop=n.add("busy-loop",au(t,e.busyLoop))}function Gw(t,e,n){if(!t.plan.hasServer)
    return t.sentinel.state==="waiting"&&e.sentinel.startedAt===void 0&&O(t)?n.reasonOf("sentinel"):void 0;let r=t.server.state==="waiting"&&e.start.startedAt===void 0;
    if(r&&n.reasonOf("start")!==oa)return n.reasonOf("start");if(!(!r&&!Qn(e)))return n.reasonOf("recovery")??n.reasonOf("failover")}function Qn({failover:t,switchover:e}){
    return!e.current&&(t.sealedSince!==void 0||t.attempt!==void 0)}var Yw=5e3;function Kp(t,e,n){if(t.server.state!=="running")return!1;let r=n!==void 0&&n>=t.server.since;if(e&&!r)return!0;let s=Math.max(t.now-Yw,n??t.server.since),
    o=Ce(t)>=s?b(t)?.role:void 0;if(o!=="master")return o==="replica";let{master:i,votes:a}=N(t,s);return i===t.plan.me&&a>=D(t.plan.sentinels.length)}var qw=250,Ps=class{constructor(e,n,r,s){this.host=e;this.observedState=n;this.now=r;this.changed=s;let{mayReceive:o,mayRestore:i,isSite:a,isFormerSite:d,stored:c}=e;
    this.nonce=e.randomId(),this.observed={mayReceive:o,mayRestore:i,isSite:a,isFormerSite:d,record:c,isSaving:!1,unusedId:e.randomId(),peers:this.peers}}host;observedState;now;changed;observed;peers=new Map;watches=new Map;nonce;openSaves=0;replyToFeeder;get status(){
    let{record:e}=this.observed;if(!e)return;let n=this.observedState(),r=n.plan.hasSentinel&&n.sentinel.state!=="waiting",s={head:pt(n),attached:Je(n,b(n)),lacksSentinel:r};
    return{version:1,...e,...e.phase==="receiving"&&s,nonce:this.nonce}}submit(e,n){if(this.observed.pending){n({...this.status,refusal:"Another order is being exec\
immutable: true
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    redis-sentinel.cdk8s.io/topology: application
  name: application-agent-351a1211
data:
  agent.cjs.part2: |
    uted."});return}let r=e.nonce===this.nonce;r&&(this.nonce=this.host.randomId()),this.observed.pending={order:e,receivedAt:this.now(),hasCurrentNonce:r},this.replyToFeeder=
    n,this.changed()}reply(e){let{replyToFeeder:n}=this;this.observed.pending?.order.order==="allow-start"&&!e&&(this.observed.startAllowedAt=this.now()),this.observed.
    pending=void 0,this.replyToFeeder=void 0,n?.({...this.status,refusal:e})}save(e){let{observed:n,host:r}=this;this.openSaves++,n.isSaving=!0,n.unusedId=r.randomId(),
    r.save(e,s=>{n.isSaving=--this.openSaves>0,s&&(n.record=e,this.nonce=r.randomId()),this.changed()})}watchPeers(e,n){let r=Number.POSITIVE_INFINITY;if(!e)return this.
    watches.clear(),this.peers.clear(),r;for(let s of on(this.observedState().plan)){let o=this.watches.get(s)??{isOpen:!1,retryAt:n};this.watches.set(s,o),!o.isOpen&&
    (o.retryAt<=n?this.request(s,o,n):r=Math.min(r,o.retryAt))}return r}request(e,n,r){n.isOpen=!0,this.host.fetch(e,n.nonce,s=>{if(this.watches.get(e)===n){if(n.isOpen=
    !1,n.nonce=s?.nonce||void 0,n.nonce||(n.retryAt=this.now()+qw),s){let{phase:o,id:i,load:a,promotedOffset:d,promotedIn:c,writer:l}=s;this.peers.set(e,{record:{phase:o,
    id:i,load:a,promotedOffset:d,promotedIn:c,writer:l},askedAt:r})}else this.peers.delete(e);this.changed()}})}};var Ts=class{lease;within;get lateAt(){return this.lease&&this.within!==void 0?this.lease.renewedAt+this.within:Number.POSITIVE_INFINITY}isAwaited(e){return this.
    within!==void 0&&e<this.lateAt}expectWithin(e,n){this.within=this.lease&&e!==void 0&&n<this.lease.renewedAt+e?e:void 0}onRenewal(e){let{renewedAt:n=Number.NEGATIVE_INFINITY,
    steadySince:r=e}=this.lease??{};this.lease={renewedAt:e,steadySince:e-n>800?e:r}}};var cn=5e3,ca=200,Kw=3,ln=class{constructor(e){this.props=e;this.connection=e.connection({onReady:()=>{this.connectingSince=void 0},onLost:()=>e.onLost?.()});for(let n in e.
    queries){let r=e.queries[n];this.polls.set(n,{query:r,attemptAt:-1/0,inFlight:!1,dueAt:-1/0})}}props;connection;polls=new Map;open=[];silentSince;connectingSince;get seen(){
    return this.props.seen}get isConnected(){return this.connection.connectedSince!==void 0}want(e,n,r){let s=this.polls.get(e);if(!s)return Number.POSITIVE_INFINITY;
    let o=this.isConnected?Kw:this.reconnectDelay(r),i=()=>Math.max(rt(s.attemptAt,n),s.attemptAt+o);if(!s.inFlight){if(r<i())return i();this.poll(s,r,!0)}return s.
    dueAt=i(),s.dueAt>r?s.dueAt:Number.POSITIVE_INFINITY}expire(e){let n=this.polls.get(e);n&&(n.attemptAt=-1/0)}tick(e){let[n]=this.open,{seen:r,connectedOnly:s}=this.
    props;if(n===void 0&&this.silentSince===void 0&&this.connectingSince===void 0)return r.pendingSince=void 0,Number.POSITIVE_INFINITY;let o=this.connection.connectedSince;
    if(n!==void 0&&e-Math.max(n,o??n)>=cn&&(this.silentSince??=this.pendingSince(e),this.connection.abort()),r.pendingSince=this.pendingSince(e),s&&o===void 0&&this.
    connectingSince!==void 0){let i=this.connectingSince+cn;if(i>e)return i}return n===void 0?Number.POSITIVE_INFINITY:Math.max(n,o??n)+cn}reconnectDelay(e){return this.
    props.reconnectDelay?.(e)??ca}pendingSince(e){if(this.silentSince!==void 0)return this.silentSince;let[n]=this.open;if(!this.props.connectedOnly)return n;let r=this.
    connection.connectedSince;if(r!==void 0)return n===void 0?void 0:Math.max(n,r);if(!(this.connectingSince===void 0||e-this.connectingSince<cn))return this.connectingSince+
    cn}poll(e,n,r){e.attemptAt=n,e.inFlight=!0,this.isConnected||(this.connectingSince??=n),this.open.push(n),this.props.seen.pendingSince=this.pendingSince(n),this.
    connection.ask(e.query,n,s=>{e.inFlight=!1,this.close(n),s==="again"?this.poll(e,this.props.now(),r):s==="closed"&&r?this.poll(e,this.props.now(),!1):this.conclude(
    e,n,s==="closed"&&this.props.isRemote?"silent":s)})}close(e){this.open.length===1?this.open.pop():this.open.splice(this.open.indexOf(e),1)}conclude(e,n,r){let{seen:s,
    connectedOnly:o}=this.props,i=this.props.now();if(r==="silent"&&o){if(this.connectingSince!==void 0&&i-this.connectingSince<cn){this.props.changed();return}}else
    r==="silent"?this.silentSince??=n:(this.silentSince=void 0,this.connectingSince=void 0);s.busySince=r==="script"?s.busySince??n:void 0;let a=Xw(r),d=r!=="same"||
    s.contact!==a;s.contact=a,s.askedAt=n,r!=="silent"&&(s.answeredAt=i),s.pendingSince=this.pendingSince(i),d||i>=e.dueAt?this.props.changed():this.props.unchanged()}};
    function Xw(t){return t==="same"?"answered":t==="closed"||t==="script"?"busy":t}var Jn=Number.NEGATIVE_INFINITY;function Xp(){return{contact:"unknown",askedAt:Jn,answeredAt:void 0,pendingSince:void 0,info:void 0,infoAt:Jn}}function zp(){return{
    contact:"unknown",askedAt:Jn,answeredAt:void 0,pendingSince:void 0,view:void 0,viewAt:Jn,vote:void 0,replicas:void 0,replicasAt:Jn}}function Qp({state:t,since:e},n,r){return t==="waiting"?500:t==="running"&&r-e<2e3?10:n===void 0||r-n<1e3?50:200}var Is=class{constructor(e){this.props=e;let{plan:n}=e;this.serverPollers=n.servers.map(r=>this.addServer(r)),this.sentinelPollers=n.sentinels.map(r=>this.addSentinel(
    r)),this.nearest=this.sentinelPollers[n.sentinels.indexOf(n.nearest)],n.hasServer&&(this.own=this.serverPollers[n.servers.indexOf(n.me)],this.confirm=this.addConfirmation()),
    this.all=[...this.serverPollers,...this.sentinelPollers,...this.confirm?[this.confirm]:[]]}props;servers=new Map;sentinels=new Map;confirmed;all;serverPollers;sentinelPollers;nearest;own;confirm;confirmSeen={
    contact:"unknown",askedAt:-1/0};ownProcess={state:"absent",since:-1/0};goneSince;sentinelReconnectMs;get confirmPendingSince(){return this.confirmSeen.pendingSince}get busySince(){
    let{own:e,confirmSeen:n}=this;if(e===void 0)return;let[r,s]=e.seen.askedAt>=n.askedAt?[e.seen,n]:[n,e.seen];if(r.busySince!==void 0)return Math.min(r.busySince,
    s.busySince??r.busySince)}get awaitsLocalReply(){return this.own?.seen.pendingSince!==void 0||this.confirmSeen.pendingSince!==void 0}get isLocalConnected(){return this.
    own?.isConnected===!0}setLocalProcess({state:e,since:n}){e!==this.ownProcess.state&&e==="running"&&(this.confirmed=void 0),this.ownProcess={state:e,since:n}}expireServer(e){
    this.serverPollers[this.props.plan.servers.indexOf(e)]?.expire("info")}expireNearest(){this.nearest?.expire("view"),this.props.changed()}want(e,n){return Math.min(
    this.scheduleServers(e,n),this.scheduleSentinels(e,n))}tick(e){this.own?.seen.contact!=="refused"?this.goneSince=void 0:this.goneSince??=e;let r=Number.POSITIVE_INFINITY;
    for(let s of this.all)r=Math.min(r,s.tick(e));return r}scheduleServers({own:e,servers:n,confirmed:r},s){let o=Number.POSITIVE_INFINITY;for(let i of this.serverPollers)
    i===this.own?(e!==void 0&&(o=Math.min(o,i.want("info",i.isConnected?e:0,s))),r!==void 0&&i.isConnected&&(o=Math.min(o,this.confirm.want("confirm",r,s)))):n!==void 0&&
    (o=Math.min(o,i.want("info",n,s)));return o}scheduleSentinels(e,n){let{hasSentinel:r}=this.props.plan;this.sentinelReconnectMs=e.reconnect;let s=Number.POSITIVE_INFINITY;
    for(let o of this.sentinelPollers){let i=o===this.nearest,a=i?Jp(e.nearest,e.sentinels):e.sentinels,d=a!==void 0&&i&&r&&!o.isConnected?0:a,c=i?Jp(e.replicas,e.allReplicas):
    e.allReplicas;d!==void 0&&(s=Math.min(s,o.want("view",d,n))),c!==void 0&&(s=Math.min(s,o.want("replicas",c,n))),i&&r&&e.cpu!==void 0&&(s=Math.min(s,o.want("cpu",
    e.cpu,n)))}return s}addServer(e){let{plan:n,transport:r,now:s,changed:o,unchanged:i}=this.props,a=Xp();this.servers.set(e,a);let d=n.hasServer&&e===n.me,c=new ln(
    {connection:l=>r.toServer(e,d?"watch":"peer",l),seen:a,queries:r.serverQueries(e,a),now:s,changed:o,unchanged:i,isRemote:!d,...d&&{connectedOnly:!0,reconnectDelay:l=>this.
    localDelay(l),onLost:()=>{c.expire("info"),o()}}});return c}addConfirmation(){let{plan:e,transport:n,now:r,changed:s,unchanged:o}=this.props,i=n.confirmQuery(a=>{
    let d=a.replicas===this.confirmed?.replicas&&a.replicas>=e.minReplicas;return this.confirmed=a,d&&!e.detectNodeLoss});return new ln({connection:a=>n.toServer(e.
    me,"confirm",a),seen:this.confirmSeen,queries:{confirm:i},now:r,changed:s,unchanged:o,connectedOnly:!0,reconnectDelay:a=>this.localDelay(a)})}addSentinel(e){let{
    plan:n,transport:r,now:s,changed:o,unchanged:i}=this.props,a=zp();this.sentinels.set(e,a);let d=n.hasSentinel&&e===n.nearest;return new ln({connection:c=>r.toSentinel(
    e,c),seen:a,queries:r.sentinelQueries(e,a),now:s,changed:o,unchanged:i,isRemote:!d,reconnectDelay:()=>this.sentinelReconnectMs??(d?50:ca)})}localDelay(e){return Qp(
    this.ownProcess,this.goneSince,e)}};function Jp(t,e){return t===void 0||e===void 0?t??e:Math.min(t,e)}var ks=class{constructor(e,n){this.now=e;this.changed=n}now;changed;map=new Map;at=new Map;set(e,n){if(e===void 0)return;let r=this.now();this.map.set(e,n),this.
    at.set(e,r);for(let[s,o]of this.at){if(this.at.size<=200&&r-o<3e4)break;this.at.delete(s),this.map.delete(s)}this.changed()}};var _s=class{needs={};steady=!1;decideAt=Number.NEGATIVE_INFINITY;decided({needs:e,again:n},r,s){this.needs=e,this.steady=Wc(e,n),this.decideAt=Math.min(s,r+n)}get isSteadyState(){
    return this.steady}onlyPolls(e,n){return this.steady&&!n&&e<this.decideAt}nextWakeAt(e,n,r){let s=Math.min(this.decideAt,n);return r?Math.min(s,e+250):s}};var Ns=class{constructor(e){this.props=e;let{host:n,plan:r,transport:s,observed:o,savedMemory:i}=e,{clock:a}=n,d=()=>a.now(),c=()=>this.changed();this.results=new ks(
    d,c),this.peers=new Is({plan:r,transport:s,now:d,changed:c,unchanged:()=>this.unchanged()}),this.incarnation=e.incarnation&&new Ps(e.incarnation,()=>this.observed,
    d,c),this.observed={...o,now:d(),realNow:a.realNow(),plan:r,servers:this.peers.servers,sentinels:this.peers.sentinels,agents:this.agents,isSavingRecord:!1,confirmed:void 0,
    confirmPendingSince:void 0,results:this.results.map,incarnation:this.incarnation?.observed},this.memory=Pi(i)}props;peers;results;observed;incarnation;memory;decision;scheduler=new _s;leases=new Ts;agents=new Map;isDue=!1;pollAt=Number.
    POSITIVE_INFINITY;wakesAt;changed(){this.isDue||(this.isDue=!0,this.props.host.defer(()=>this.runOnce()))}unchanged(){this.scheduler.isSteadyState?this.isDue||this.
    sleep(this.props.host.clock.now()):this.changed()}leaseRenewed(){let e=this.props.host.clock.now(),n=this.leases.isAwaited(e);this.leases.onRenewal(e),n?this.isDue||
    this.sleep(e):this.changed()}reportReceived(e){let n=this.agents.get(e.ordinal)?.report!==e;this.agents.set(e.ordinal,{report:e,receivedAt:this.props.host.clock.
    now()});let{plan:r,epochRecord:s}=this.observed;r.holdsReplies&&r.detectNodeLoss&&e.ordinal===s?.term.master&&this.leaseRenewed(),n&&this.changed()}agentDisconnected(e){
    this.agents.delete(e)&&this.changed()}reapply(e){let{memory:n}=this;this.memory=e==="role"?{...n,member:{...n.member,role:{}}}:{...n,downAfter:{orderedAt:this.props.
    host.clock.now()}},this.changed()}runOnce(){this.isDue=!1;let{host:e,decide:n=qp}=this.props,{observed:r,peers:s}=this,o=e.clock.now();r.now=o,r.realNow=e.clock.
    realNow();let i=Math.min(e.observe(r,o),s.tick(o));s.setLocalProcess(r.server),r.confirmed=s.confirmed,r.confirmPendingSince=s.confirmPendingSince,r.busySince=s.
    busySince,r.lease=this.leases.lease;let a=n(r,this.memory);this.decision=a;let{report:d}=a.memory.member,c=d!==void 0&&d!==this.memory.member.report;this.memory=
    a.memory,c&&(e.publish(d),this.changed());for(let l of a.log)e.log(l);for(let l of a.orders)this.execute(l);e.persist(this.memory.durable,r),e.decided(),this.scheduler.
    decided(a,o,i),this.leases.expectWithin(a.needs.lease,o),this.poll(o)}execute(e){e.do==="save-incarnation"?this.incarnation?.save(e.record):e.do==="reply-to-fee\
    der"?this.incarnation?.reply(e.refusal):e.do==="save-record"?this.saveRecord(e.record):this.props.host.execute(e)}saveRecord(e){let{observed:n}=this;n.isSavingRecord=
    !0,this.props.host.saveRecord(e,r=>{n.isSavingRecord=!1,r&&(n.epochRecord=e),this.changed()})}poll(e){let{needs:n}=this.scheduler,r=this.incarnation?.watchPeers(
    n.agents!==void 0,e)??Number.POSITIVE_INFINITY;this.pollAt=Math.min(this.peers.want(n,e),r),this.sleep(e)}sleep(e){let{host:n}=this.props,r=Math.min(this.pollAt,
    this.leases.lateAt),s=Math.max(e+1,this.scheduler.nextWakeAt(e,r,this.peers.awaitsLocalReply));s!==this.wakesAt&&(this.wakesAt=s,n.clock.expect(s),n.sleep(s-e,()=>this.
    wake()))}wake(){this.wakesAt=void 0;let e=this.props.host.clock.now();e<this.leases.lateAt&&this.scheduler.onlyPolls(e,this.peers.awaitsLocalReply)?this.poll(e):
    this.runOnce()}};var uf=require("node:crypto"),pf=require("node:http"),ff=require("node:path");var ef=require("node:events"),tf=require("node:http");function Zp(t,e,n){let r=new Map;t.on("connection",s=>{if(r.set(s,s.remoteAddress),s.once("close",()=>r.delete(s)),r.size<=e)return;let o=new Map;for(let[a,d]of r)
    n(a)||o.set(d,[...o.get(d)??[],a]);let[i=s]=[...o.values()].sort((a,d)=>d.length-a.length)[0]??[];r.delete(i),i.destroy()})}var Jw=128,Cs=5e3,Zw=15e3,eb=8192,tb=/^(::ffff:)?127\.|^::1$/;async function nf(t){let e={maxHeaderSize:eb,connectionsCheckingInterval:2*Cs},n=(0,tf.createServer)(
    e,(r,s)=>{let[o="/",i]=(r.url??"/").split("?",2),a=nb(t,{path:o,query:new URLSearchParams(i),request:r,response:s});a&&_t(s,a)});return Zp(n,Jw,r=>r.timeout===0),
    n.headersTimeout=Cs,n.requestTimeout=Cs,n.timeout=Cs,await(0,ef.once)(n.listen({port:t.port,host:t.host}),"listening"),n.on("error",()=>{}),n}function nb({get:t,
    signedPost:e={},post:n},r){let{method:s,socket:o}=r.request;if(s==="POST"&&Object.hasOwn(e,r.path))return o.setTimeout(Zw),e[r.path]?.(r);if(s==="POST"&&n)return tb.
    test(o.remoteAddress??"")?(o.setTimeout(0),n(r)):{status:403,body:"POST is only accepted from this pod"};if(s!=="GET")return{status:405,body:"method not allowed"};
    let i=Object.hasOwn(t,r.path)?t[r.path]:void 0;return i?i(r):{status:404,body:`not found; try ${Object.keys(t).join(", ")}`}}function _t(t,{status:e,body:n,contentType:r}){
    t.writeHead(e,{"Content-Type":r??"text/plain; charset=utf-8",Connection:"close"}),t.end(n.endsWith(`
    `)?n:`${n}
    `)}function Ls(t){return{status:t===void 0?200:503,body:t??"ok"}}function rf(t){return{status:200,body:t,contentType:"text/plain; version=0.0.4; charset=utf-8"}}
    function Ds(t){return{status:200,body:JSON.stringify(t),contentType:"application/json"}}function Fs(t,e){return new Promise((n,r)=>{t.on("timeout",()=>t.destroy(
    new Error(`the request to ${t.host} timed out`))),t.on("error",r).on("response",n).end(e)})}var Nt=/^[\w-]{1,64}$/,rb=/^[\w.:-]{1,253}$/,sf=/^replaced-\w{1,32}\.rdb$/,sb=["loading","complete","failed"],of=1e8,ob=2*8192+1024;async function un(t){let e=Buffer.
    alloc(0);for await(let r of t)if(e=Buffer.concat([e,r]),e.length>ob)throw new Error("the message is too large");let n=e.toString("utf8");return{text:n,value:JSON.
    parse(n)}}function af(t){let e=ft(t),n={id:Q(e,"id",Nt),nonce:Q(e,"nonce")},r=Zn(e,"order",["attach","record","promote","writer","allow-start","restore","replac\
    e"]);if(r==="writer")return{...n,order:r,writer:lf(e.writer)};if(r==="allow-start")return{...n,order:r};if(r==="restore")return{...n,order:r,source:Q(e,"source"),
    keys:pe(e,"keys",0)};if(r==="replace"){let o=e.file===void 0?void 0:Q(e,"file",sf);return{...n,order:r,keys:pe(e,"keys",0),file:o}}if(r==="record")return{...n,order:r,
    load:cf(e.load)};if(r==="promote")return{...n,order:r,offset:pe(e,"offset",0)};let s={host:Q(e,"host",rb),port:pe(e,"port",1,65535)};return{...n,order:r,...s,source:Q(
    e,"source"),discard:e.discard===!0}}function la(t){let e=ft(t);return{phase:Zn(e,"phase",vs),...e.id!==void 0&&{id:Q(e,"id",Nt)},...e.load!==void 0&&{load:cf(e.
    load)},...e.promotedOffset!==void 0&&{promotedOffset:pe(e,"promotedOffset",0)},...e.promotedIn!==void 0&&{promotedIn:pe(e,"promotedIn",0)},...e.hasReceived===!0&&
    {hasReceived:!0},...e.writer!==void 0&&{writer:lf(e.writer)}}}function df(t){return{...la(t),version:1,nonce:Q(ft(t),"nonce",Nt)}}function cf(t){let e=ft(t);return{
    source:Q(e,"source"),state:Zn(e,"state",sb),...e.problem!==void 0&&{problem:Q(e,"problem")},...e.replaces!==void 0&&{replaces:ib(e.replaces)}}}function ib(t){let e=ft(
    t),n=e.dump===void 0?void 0:ft(e.dump);return{id:Q(e,"id",Nt),epoch:pe(e,"epoch",0),...e.keys!==void 0&&{keys:pe(e,"keys",0)},...n&&{dump:{server:pe(n,"server",
    0),file:Q(n,"file",sf)}}}}function lf(t){let e=ft(t);return{version:pe(e,"version",1),role:Zn(e,"role",Fu),term:pe(e,"term",0,of),...e.pair!==void 0&&{pair:Q(e,
    "pair",Nt)},...e.migration!==void 0&&{migration:ab(e.migration)},...e.isPending===!0&&{isPending:!0},...e.follows!==void 0&&{follows:Q(e,"follows",Nt)},...e.syncedAt!==
    void 0&&{syncedAt:pe(e,"syncedAt",0)},...e.isForced===!0&&{isForced:!0}}}function ab(t){let e=ft(t);return{direction:Zn(e,"direction",["from","to"]),external:Q(
    e,"external"),id:Q(e,"id",Nt),startTerm:pe(e,"startTerm",0,of),...e.origin!==void 0&&{origin:Q(e,"origin")}}}function ft(t){if(typeof t=="object"&&t!==null)return t;
    throw new Error("expected a JSON object")}function Q(t,e,n=/^/){let r=t[e];if(typeof r=="string"&&n.test(r))return r;throw new Error(`'${e}' is missing or inval\
    id`)}function Zn(t,e,n){let r=n.find(s=>s===t[e]);if(r!==void 0)return r;throw new Error(`'${e}' must be one of ${n.join(", ")}`)}function pe(t,e,n,r=Number.MAX_SAFE_INTEGER){
    let s=t[e];if(typeof s=="number"&&Number.isInteger(s)&&s>=n&&s<=r)return s;throw new Error(`'${e}' must be an integer from ${n} to ${r}`)}var db=3e3,cb=1e3;function mt(t){let e=ua(t);try{let n=Uo(e);return n&&la(n)}catch(n){throw new Error(`volume: ${e} is unreadable (${n.message}). See the runboo\
    k 'A damaged state file'.`)}}async function mf(t,e){let n=ua(t);await pd(n).catch(()=>!1)&&e(g("state-repaired",{files:n}))}function ua(t){return(0,ff.join)(t,"\
    incarnation.json")}var $s=class{constructor(e,n){this.context=e;this.enqueue=n;this.mayReceive=e.settings.mayReceive,this.mayRestore=e.settings.mayRestore,this.
    isSite=e.settings.isSite,this.isFormerSite=e.settings.isFormerSite,this.stored=mt(e.settings.dataDir)}context;enqueue;mayReceive;mayRestore;isSite;isFormerSite;stored;randomId(){
    return(0,uf.randomBytes)(8).toString("hex")}save(e,n){let r=ua(this.context.settings.dataDir),s=Ut(e);this.enqueue(()=>Wo(r,e).then(()=>n(!0),o=>{this.context.log(
    g("error",{},`volume: ${r} cannot be written: ${o.message}`)),setTimeout(()=>n(x(r)===s),cb)}))}fetch(e,n,r){this.requestStatus(e,n).then(r,()=>r())}async requestStatus(e,n){
    let{endpointOf:r,settings:s}=this.context,o=r?.(e,s.agentPort).host??e,i=n===void 0?rn:`${rn}?after=${n}`,a=AbortSignal.timeout(db),d=await Fs((0,pf.request)({host:o,
    port:s.agentPort,path:i,signal:a}));if(d.statusCode===200)return df((await un(d)).value);d.resume()}};var $f=require("node:fs"),Gs=require("node:path");var hf=require("node:timers/promises"),pa=class{constructor(e,n){this.firstMs=e;this.maxMs=n;this.delayMs=e}firstMs;maxMs;delayMs;async wait(e){let{delayMs:n}=this;
    this.delayMs=Math.min(2*n,this.maxMs),await(0,hf.setTimeout)(n,void 0,{signal:e})}reset(){this.delayMs=this.firstMs}};async function yf(t,e){let{delayMs:n,maxDelayMs:r=n,
    timeoutMs:s=Number.POSITIVE_INFINITY,signal:o,onError:i}=e,a=performance.now()+s,d=new pa(n,r);for(let c=1;;c++){try{return await t()}catch(l){if(performance.now()>
    a)throw l;i?.(l,c)}await d.wait(o)}}var fa=require("node:fs"),pn=require("node:fs/promises"),Bs=require("node:path"),ma=require("node:timers/promises"),gf=require("node:zlib");var er="checksums.json",lb=100,ub=6e4,pb=1e3;function ha(t){return Bo(x((0,Bs.join)(t,er)))??{}}async function ya(t,e,n=0){let r=n;for await(let s of je(t,e))r=
    (0,gf.crc32)(s,r);return r}async function Sf(t,e){let n=ha(t);for(;!e.aborted;){let r=mb(t,e);n=await fb(t,n).catch(()=>n),await Promise.all([r,(0,ma.setTimeout)(
    lb,void 0,{signal:e,ref:!1}).catch(()=>{})])}}async function fb(t,e){let n={},r=!1;for(let o of(await Br(t))?.increments??[]){let i=(0,Bs.join)(t,o),a=e[o]??{size:0,
    crc:0},{size:d}=await(0,pn.stat)(i);r||=d>a.size,n[o]=d>a.size?{size:d,crc:await ya(i,{start:a.size,end:d},a.crc)}:a}if(!r)return e;let s=await(0,pn.open)((0,Bs.join)(
    t,er),fa.constants.O_WRONLY|fa.constants.O_CREAT,432);try{await s.writeFile(Ut(n).padEnd((await s.stat()).size))}finally{await s.close()}return n}async function mb(t,e){
    let n=new AbortController,r=()=>n.abort(),s=setTimeout(r,ub).unref();e.addEventListener("abort",r);let{signal:o}=n;try{for await(let{filename:i}of(0,pn.watch)(t,
    {signal:o,persistent:!1}))if(i!==er)break}catch{await(0,ma.setTimeout)(pb,void 0,{signal:o,ref:!1}).catch(()=>{})}clearTimeout(s),e.removeEventListener("abort",
    r)}var xe=require("node:fs"),Ws=require("node:path");var tr=class{constructor(e,n,r,s,o){this.prepare=s;this.changed=o;this.pathPrefix=(0,Ws.join)(e,n),this.process={state:"absent",since:r}}prepare;changed;process;pathPrefix;waiting;running;preparing;prepared;stamp="";get waitingRun(){
    return this.process.state==="waiting"?this.waiting:void 0}get runningToken(){return this.process.state==="running"?this.running:void 0}lastExit(){let e=/^(\S+) (\d+)$/m.
    exec(x(`${this.pathPrefix}.ended`)??"");return e?{token:e[1],status:Number(e[2])}:void 0}poll(e){let n=`${wf(`${this.pathPrefix}.waiting`)} ${wf(`${this.pathPrefix}\
    .running`)}`;if(n!==this.stamp){this.stamp=n,this.waiting=vf(`${this.pathPrefix}.waiting`),this.running=vf(`${this.pathPrefix}.running`)?.token;let{waiting:r}=this;
    r&&r.token!==this.preparing&&(this.preparing=r.token,this.prepareFor(r))}this.updateState(e)}order(e,n){let r=(0,xe.openSync)(`${this.pathPrefix}.orders`,xe.constants.
    O_RDWR|xe.constants.O_NONBLOCK);try{(0,xe.writeSync)(r,`${e} ${n}
    `)}finally{(0,xe.closeSync)(r)}}async prepareFor(e){await this.prepare(e),this.prepared=e.token,this.changed()}updateState(e){let n=this.waiting?this.prepared===
    this.waiting.token?"waiting":"absent":this.running?"running":"absent",r=n==="running"?(0,Ws.basename)(this.running):void 0;n===this.process.state&&r===this.process.
    run||(this.process.run=r,this.process.state=n,this.process.since=e)}};function vf(t){let[e,n=""]=(x(t)??"").split(`
    `);return e?{token:e,version:n}:void 0}function wf(t){let e=(0,xe.statSync)(t,{throwIfNoEntry:!1});return e?`${e.ino}:${e.mtimeMs}`:"-"}var Af=require("node:fs"),Us=require("node:fs/promises"),nr=require("node:path");var bf=require("node:net");var Ef={canonical:t=>t,like:(t,e)=>e,isFormer:()=>!1};function Rf(t,e,n,r={}){let s=new Map,o=new Map;for(let a of["servers","sentinels"])for(let[d,c]of n[a].entries()){
    let l=ke(t[a][d]);s.set(l,c).set(e[a][d],c),o.set(c,l)}let i=new Map(Object.entries(r).filter(([a])=>!s.has(a)));for(let[a,d]of i)s.set(a,s.get(ke(d))??a);return{
    isFormer:a=>i.has(a),canonical:a=>s.get(ke(a))??a,like:(a,d)=>a!==void 0&&(0,bf.isIP)(a)===0?o.get(d)??d:d}}function Mf(t,e,n,{canonical:r}=Ef){let s=(0,nr.join)(t,"sentinel"),{master:o,...i}=jr(x((0,nr.join)(s,"sentinel.conf")),e);return{master:o===void 0?void 0:hb(o,
    x(Rr(t)),n,r),...i,hadData:(0,Af.existsSync)(_e(t,"had-data"))}}function hb(t,e,n,r){for(let o of(e??"").split(`
    `)){let[i,a]=o.split(" ");if(a===t)return n[Number(i)]}let s=r(t);return n.includes(s)?s:void 0}async function xf(t){let e=(0,nr.join)(t,"sentinel");for(let n of await(0,Us.readdir)(
    e))/^sentinel\.conf[-.].+/.test(n)&&await(0,Us.rm)((0,nr.join)(e,n),{force:!0})}var ge=require("node:fs"),k=require("node:fs/promises"),V=require("node:path");var Hs=require("node:fs"),fn=require("node:fs/promises"),Ct=require("node:path");var Pf=require("node:fs/promises"),Tf=require("node:path");var yb=Buffer.from(`\r
    $`);async function If(t,e,n){let r=ha(t),s=new Zt(n),o=[],i;for(let c of e){let l=await gb(s,t,c,r[c]),u=l.end>0?o.find(Of):void 0;u&&(i??=`${u.name} is truncat\
    ed, although ${c} has later writes`),l.hasGap&&(i??=`${c} is corrupt after byte ${l.readable[0]?.end} of ${l.size}`),l.isAltered&&(i??=`${c} does not match its \
    checksum`),o.push(l)}let d=o.some(({lostBytes:c})=>c>0)?"shortened":o.some(Of)?"torn":void 0;return{files:o,position:s.position,fault:i,repair:d}}function Of({end:t,
    size:e,lostBytes:n}){return t<e||n>0}async function gb(t,e,n,r={size:0,crc:0}){let s=(0,Tf.join)(e,n),{size:o}=await(0,Pf.stat)(s),i=await Ur(s),a=[],d=!1,c=0,l=i;
    for(let m=0;m!==void 0;){let y=await t.scan(s,{start:m,end:i});if(c=y.end,a.push({start:m,end:c}),c===i)break;m=await t.findMark(s,{start:y.lastCommand+1,end:i});
    let v={start:y.invalidAt??i,end:i};m===void 0&&await Jt(s,v,yb)===void 0?l=v.start:(d=!0,t.skip(i-c))}let u=o>=r.size&&await ya(s,{start:0,end:r.size})===r.crc,
    p=!u&&l<r.size,f=!u&&!p;return f&&!d&&c<o&&t.skip(o-c),{name:n,size:o,readable:a,end:c,hasGap:d,isAltered:f,lostBytes:p?r.size-c:0}}function _f(t){let e=/^(?:REDIS0?|VALKEY)(\d{3})/.exec(t.toString("latin1",0,9));return e?{magic:t[0]===82?"REDIS":"VALKEY",version:Number(e[1]),writer:Sb(t)}:void 0}
    function Sb(t){let e=9;for(;t[e]===250;){let n=kf(t,e+1),r=n&&kf(t,n.end);if(!r)return;if(n.text==="redis-ver")return`Redis ${r.text}`;if(n.text==="valkey-ver")
    return`Valkey ${r.text}`;e=r.end}}function kf(t,e){let n=t[e];if(n===void 0)return;if(n<64)return{text:t.toString("latin1",e+1,e+1+n),end:e+1+n};let r=[1,2,4][n-
    192];return r===void 0?void 0:{text:"",end:e+1+r}}function Nf(t){let e=/^(Redis|Valkey) server v=((\d+)\.(\d+)\S*)/i.exec(t);if(!e)return;let n=/^valkey/i.test(
    e[1])?"valkey":"redis",r=`${n==="redis"?"Redis":"Valkey"} ${e[2]}`;return{engine:n,major:Number(e[3]),minor:Number(e[4]),name:r}}var vb=80;function wb({engine:t,
    major:e,minor:n}){return t==="valkey"?11:e===8&&n===6?13:e>8||e===8&&n>0?Number.POSITIVE_INFINITY:e===8||n>=4?12:n>=2?11:10}function Cf(t,e,n){if(bb(e,n))return;
    let r=e.writer??"another engine";return`${t} was written by ${r} (format ${e.version}), which ${n.name} cannot read. Go back to ${r} or newer, or give this pod \
    an empty volume so that it syncs from the master`}function bb({magic:t,version:e},n){return t==="REDIS"?e<=wb(n):n.engine==="redis"||n.major<9?!1:n.major>9||e<=
    vb}var Ue="dump.rdb",Rb=255,Ab=9;async function rr(t){let[e,n]=[(0,Ct.join)(t,"redis",Ae),(0,Ct.join)(t,"redis",Ue)],r=(0,Hs.existsSync)(n)?{format:"snapshot",path:n}:
    void 0;return r&&(0,Hs.existsSync)(bt(t))?r:((0,Hs.existsSync)(e)?await(0,fn.readdir)(e):[]).some(o=>!o.startsWith("temp-"))?{format:"append-only",path:e}:r}async function sr({
    format:t,path:e},n,r){if(t==="snapshot")return{base:e,increments:[],position:qr,...await Lf(e,n)};let s=await Yc(e),o=s.base&&(0,Ct.join)(e,s.base),{files:i,position:a,
    repair:d,fault:c}=await If(e,s.increments,r);return s.fault?{base:o,increments:i,position:a,repair:"shortened",fault:s.fault}:{base:o,increments:i,position:a,repair:d,
    fault:c,...o&&await Lf(o,n)}}async function Lf(t,e){let n=(0,Ct.basename)(t),{size:r}=await(0,fn.stat)(t);if(r===0)return{fault:`${n} is empty`};let s=_f(await zt(
    t,0,512));if(!s)return n.endsWith(".aof")?{}:{fault:`${n} is not an RDB file`};let o=Nf(e),i=o&&Cf(n,s,o);if(i)return{fault:i,foreign:!0};let[a]=await zt(t,Math.
    max(0,r-Ab),1);return a===Rb?{}:{fault:`${n} is truncated`}}async function ga({format:t,path:e}){let n=t==="snapshot"?[""]:(await(0,fn.readdir)(e)).filter(s=>s.
    startsWith("appendonly.")),r=[];for(let s of n.sort()){let{size:o,mtimeMs:i}=await(0,fn.stat)((0,Ct.join)(e,s));r.push(`${s}:${o}:${Math.floor(i)}`)}return r.join(
    " ")}var Mb=65536,xb=/^temp-.*\.(rdb|aof|manifest)$/,Sa=`${Ae}.salvaged`,Df=`${Ue}.superseded`,or="appendonly.aof.1.base.rdb",ir="appendonly.aof.1.incr.aof",ht=class{constructor(e,n,r=!1,s=()=>{}){
    this.dataDir=e;this.persistent=n;this.snapshots=r;this.log=s;this.dir=(0,V.join)(e,"redis"),this.aofDir=(0,V.join)(this.dir,Ae)}dataDir;persistent;snapshots;log;aofDir;dir;inspected;async ensureWritable(){
    await va(this.dir)}async inspect(e,n,r){await this.removeLeftovers();let{checked:s,...o}=await this.check(e,n,r),{fault:i,repair:a}=o.data;return this.inspected=
    o.fingerprint,s&&a&&!i&&await this.removeTornTails(s,a),o}read(e,n,r){return this.check(e,n,r)}async prepareStart(e){if(!this.persistent)return[];let n=(0,V.join)(
    this.dir,Sa),r=(0,ge.existsSync)(n),s=await rr(this.dataDir);s?.format!=="append-only"&&await(0,k.rm)(this.aofDir,{recursive:!0,force:!0});let o=s&&e.fault!==void 0&&
    await ga(s)===this.inspected,i=e.there&&e.fault===void 0;s&&(r||o)?await this.setAside(s,e.there):s?.format==="snapshot"&&!this.snapshots&&i&&await this.convertSnapshot(
    s.path),r&&(await(0,k.rename)(n,this.aofDir),await de(this.dir),this.log(g("data-salvaged",{files:this.aofDir})));let a=!this.snapshots||(0,ge.existsSync)(this.
    aofDir),d=bt(this.dataDir);if((0,ge.existsSync)(d)===a&&await st(d,!a),!this.isConverting)return[];let c=(0,V.join)(this.dir,Ue);return(0,ge.existsSync)(c)&&await(0,k.rename)(
    c,(0,V.join)(this.dir,Df)),["appendonly yes"]}get isConverting(){return this.snapshots&&!(0,ge.existsSync)(bt(this.dataDir))&&(0,ge.existsSync)(this.aofDir)}get hasSnapshot(){
    return(0,ge.existsSync)((0,V.join)(this.dir,Ue))}async finishConversion(){await de(this.dir),await st(bt(this.dataDir),!0);for(let e of[Ae,Df])await(0,k.rm)((0,V.join)(
    this.dir,e),{recursive:!0,force:!0});this.log(g("data-converted",{from:Ae,to:Ue}))}damagedSource(){return[{format:"append-only",path:`${this.aofDir}.damaged`},{
    format:"snapshot",path:(0,V.join)(this.dir,`${Ue}.damaged`)}].find(({path:n})=>(0,ge.existsSync)(n))}async restoreSetAside(){let e=this.damagedSource();if(!e||!(0,ge.existsSync)(
    _e(this.dataDir,"incomplete")))return;let n=e.path.replace(/\.damaged$/,"");return await(0,k.rm)(this.aofDir,{recursive:!0,force:!0}),await(0,k.rename)(e.path,n),
    await de(this.dir),n}stageSalvaged(e){return this.createAtomically((0,V.join)(this.dir,Sa),e)}async check(e,n,r){let s=(0,ge.existsSync)(_e(this.dataDir,"incomp\
    lete")),o=this.persistent?await rr(this.dataDir):void 0;if(!o)return{data:{there:!1,position:Cn,...await this.checkSetAside(r)},fingerprint:""};let i=await ga(o),
    a=await sr(o,e,r),d=n&&(n.fingerprint??i)===i,c=`the data files could not be loaded (exit status ${n?.status}; see the log of the redis container)`,{foreign:l,fault:u=d?
    c:void 0}=a,p=o.format==="append-only"?x(_e(this.dataDir,"outdated")):void 0,f=Xt(a.base&&(0,V.basename)(a.base))>Xt(p),m=p!==void 0&&!f?!0:void 0,y=f||!s,v=y?a.
    position:Cn,S=this.repairOf(o,a);return{data:{there:y,position:v,outdated:m,repair:S,fault:u,foreign:l,...!y&&await this.checkSetAside(r)},fingerprint:i,checked:a}}async checkSetAside(e){
    let n=this.damagedSource();return n?{isSetAside:!0,outdated:!0,position:(await sr(n,"",e)).position}:{}}repairOf({format:e},{repair:n}){if(e==="snapshot"&&!this.
    snapshots&&!(0,ge.existsSync)(bt(this.dataDir)))return"shortened";let r=x(wn(this.dataDir));return r===void 0?n:r==="torn"?n??r:"shortened"}async removeTornTails({
    increments:e},n){await ee(wn(this.dataDir),n);for(let{name:r,size:s,end:o,lostBytes:i}of e){if(o===s&&i===0)continue;let a=(0,V.join)(this.aofDir,r),d=o<s?(0,V.join)(
    this.dir,`${r}.${o}-${s}.torn`):void 0;d&&await ee(d,je(a,{start:o,end:s})),await st((0,V.join)(this.aofDir,er),!1);let c=await(0,k.open)(a,"r+");try{await c.truncate(
    o),await c.sync()}finally{await c.close()}this.log(g("data-repaired",{files:r,removedBytes:s-o,keptIn:d,lostBytes:i}))}}async setAside({path:e},n){let r=n?"dama\
    ged":"incomplete";for(let s of[Ae,Ue])await(0,k.rm)((0,V.join)(this.dir,`${s}.${r}`),{recursive:!0,force:!0});await(0,k.rename)(e,`${e}.${r}`),await(0,k.rm)(_e(
    this.dataDir,"outdated"),{force:!0}),this.log(g("data-moved-aside",{files:`${e}.${r}`,reason:"unreadable"}))}async convertSnapshot(e){await st(_e(this.dataDir,"\
    outdated"),!1),await this.createAtomically(this.aofDir,async n=>{await(0,k.link)(e,(0,V.join)(n,or)),await ee((0,V.join)(n,ir),""),await ee((0,V.join)(n,ct),Wr(
    {base:or,increments:[ir]}))}),await(0,k.rm)(e),this.log(g("data-converted",{from:Ue,to:Ae}))}async createAtomically(e,n){let r=(0,V.join)(this.dir,`temp-${process.
    pid}.aof`);try{await(0,k.mkdir)(r,{mode:448}),await n(r),await(0,k.rm)(e,{recursive:!0,force:!0}),await(0,k.rename)(r,e),await de(this.dir)}finally{await(0,k.rm)(
    r,{recursive:!0,force:!0})}}async removeLeftovers(){let e=[];for(let n of[this.dir,this.aofDir])for(let r of await(0,k.readdir)(n).catch(()=>[])){let s=r===Sa||
    !this.persistent&&n===this.dir&&r===Ue;if(!xb.test(r)&&!s)continue;let o=(0,V.join)(n,r),{size:i}=await(0,k.stat)(o);await(0,k.rm)(o,{recursive:!0,force:!0}),e.
    push(`${r}(${i})`)}e.length>0&&this.log(g("temp-files-removed",{files:e.join(",")}))}};async function va(t){let e=(0,V.join)(t,".room");try{await(0,k.mkdir)(t,{
    recursive:!0,mode:448}),await(0,k.writeFile)(e,Buffer.alloc(Mb))}catch(n){let{code:r}=n;throw new Error(`volume: ${t} cannot be written by uid ${process.getuid?.()}\
     (${r}), so nothing was started. Check that the volume is writable and not full, and that the pod sets fsGroup`)}finally{await(0,k.rm)(e,{force:!0}).catch(()=>{})}}var Ff=require("node:path");var Vs=class{path;text;constructor(e){this.path=(0,Ff.join)(e,"agent.json"),this.text=x(this.path)??"{}"}read(){try{return JSON.parse(this.text)}catch{return{}}}write(e){
    let n=JSON.stringify(e);n!==this.text&&(U(this.path,n),this.text=n)}};var Ob=5e3,jf="start",Bf=128,Pb=[4,6,7,8,11].map(t=>Bf+t),Ys=class{constructor(e,n,r,s){this.context=e;this.facts=n;this.waiting=r;this.isServerConnected=s;let{
    settings:o,clock:i}=e,{runDir:a}=o,d=()=>e.changed();this.volume=new ht(o.dataDir,o.persistent,o.snapshots,e.log),this.redis=new tr(a,"redis",i.now(),c=>this.prepareServer(
    c),d),this.sentinel=new tr(a,"sentinel",i.now(),()=>this.prepareSentinel(),d),this.sentinelState=this.readSentinelState(),this.stateFile=new Vs(a),this.saved=this.
    stateFile.read()}context;facts;waiting;isServerConnected;redis;sentinel;volume;data={there:!1,position:Cn};sentinelState;stateFile;saved;startedHere;recorder;poll(e){
    this.redis.poll(e),this.sentinel.poll(e);let{persistent:n,snapshots:r}=this.context.settings;if(this.recorder||this.redis.runningToken===void 0||!n||r)return;let s=new AbortController;
    this.recorder={stop:s,done:Sf(this.volume.aofDir,s.signal)}}async readData(){let{since:e}=this.redis.process,{data:n}=await this.volume.read("",void 0,mt(this.context.
    settings.dataDir)?.id);this.redis.process.since===e&&(this.data=n)}started({token:e,aside:n}){this.startedHere=e,this.write({...this.saved,server:{token:e,data:this.
    data,loaded:!1,aside:n}})}get hasStarted(){return this.startedHere!==void 0&&this.startedHere===this.redis.runningToken}loadState(){let{durable:e={},server:n,sentinelToken:r}=this.
    saved,s=n!==void 0&&n.token===this.redis.runningToken,o=r!==void 0&&r===this.sentinel.runningToken;s&&(this.data=n.data);let{patient:i,...a}=e,d=o?i:!0,c=this.sentinel.
    runningToken!==void 0&&d!==void 0;return{...s&&a,...c&&{patient:d}}}saveState(e,n){let{saved:r}=this,{server:s}=r,o=this.redis.runningToken,i=this.sentinel.runningToken??
    r.sentinelToken;if(s&&s.token===o&&!s.loaded){let l=n.servers.get(n.plan.me);l?.info?.loading===!1&&l.infoAt>=n.server.since&&(s={...s,loaded:!0})}else o!==void 0&&
    s?.token!==o&&(s={token:o,data:this.data,loaded:!0});let a=s?.loaded===!0&&s.token===o;a&&this.waiting.clear(jf);let d=a?void 0:r.blameless;(!(s===r.server&&i===
    r.sentinelToken)||e!==r.durable||d!==r.blameless)&&this.write({...r,durable:e,server:s,sentinelToken:i,blameless:d})}write(e){this.saved=e;try{this.stateFile.write(
    e),this.waiting.clear("notes")}catch(n){this.waiting.set("notes",`volume: ${n.message}`,"error")}}async prepareServer(e){let{settings:n,log:r}=this.context;X((0,Gs.join)(
    n.runDir,"hand-over.asked")),this.recorder?.stop.abort(),await this.recorder?.done,this.recorder=void 0;let s=this.exitedEarly();if(s!==void 0){X((0,Gs.join)(n.
    runDir,"promote"));let o=`the server exited with status ${s} before it was ready. See the log of the redis container`;this.waiting.set(jf,o,"error")}await this.
    retryUntilSuccess("server",async()=>{await this.volume.ensureWritable();let o=this.failedToLoad(s);o!==void 0&&this.saved.server?.aside&&await this.restoreSetAside();
    let i=this.saved.blameless?void 0:o,a=i===void 0?this.saved.failure:{status:i},d=mt(n.dataDir)?.id,{data:c,fingerprint:l}=await this.volume.inspect(e.version,a,
    d);i!==void 0&&this.write({...this.saved,failure:{status:i,fingerprint:l}}),c.fault!==void 0&&r(g("data-unreadable",{},c.fault)),this.data=c})}exitedEarly(){let e=this.
    redis.lastExit(),{server:n}=this.saved;return!n||e?.token!==n.token||n.loaded?void 0:e.status>0&&e.status<Bf||Pb.includes(e.status)?e.status:void 0}failedToLoad(e){
    if((0,$f.existsSync)(Ar(this.context.settings.runDir)))return this.isServerConnected()?void 0:e}async restoreSetAside(){let{server:e}=this.saved,n=e?.data.there?
    await this.volume.restoreSetAside():void 0;n!==void 0&&(await this.facts.write("incomplete",!1),this.context.log(g("data-moved-back",{files:n,reason:"server-als\
    o-exits-without-them"})));let r={blameless:!0,failure:void 0};this.write({...this.saved,...r,server:e&&{...e,aside:!1}})}async prepareSentinel(){let{dataDir:e}=this.
    context.settings;await this.retryUntilSuccess("sentinel",async()=>{await va((0,Gs.join)(e,"sentinel")),await xf(e),this.sentinelState=this.readSentinelState()})}async retryUntilSuccess(e,n){
    await yf(n,{delayMs:Ob,onError:({message:s})=>this.waiting.set(e,s,"error")}),this.waiting.clear(e)}readSentinelState(){let{settings:e,plan:n,memberNames:r}=this.
    context;return Mf(e.dataDir,e.masterName,n.servers,r)}};var Tb=6e4,Ib=5e3,kb=1e3,_b=500,qs=class{constructor(e,n){this.context=e;this.servers=n}context;servers;aheadMs;isSkewed=!1;dueAt=Number.NEGATIVE_INFINITY;tick(e){
    return e>=this.dueAt&&(this.dueAt=rt(e,this.aheadMs===void 0?Ib:Tb),this.compare()),this.dueAt}async compare(){let{plan:e,log:n}=this.context,[r,...s]=await Promise.
    all([e.me,...e.servers.filter(i=>i!==e.me)].map(i=>this.query(i)));this.aheadMs=Nb(r,s);let o=Math.abs(this.aheadMs??0)>=wi;o!==this.isSkewed&&n(o?g("clock-skew\
    ed",{aheadMs:Math.round(this.aheadMs??0)}):g("clock-in-sync")),this.isSkewed=o}query(e){return new Promise(n=>{let r=this.servers.link(e);if(!r)return n(void 0);
    let s=Date.now();r.ask(["INFO","server"],o=>{let i=Date.now(),a=o.kind==="reply"&&typeof o.reply=="string"?o.reply:"",d=Number(Ye(a).get("server_time_usec"))/1e3,
    c=i>=s&&i-s<=_b;n(c&&Number.isFinite(d)?d-(s+i)/2:void 0)},kb)})}};function Nb(t,e){let n=e.filter(i=>i!==void 0);if(t===void 0||n.length===0)return;let r=[t,...n].
    sort((i,a)=>i-a),[s=t,o=t]=[r[r.length-1>>1],r[r.length>>1]];return Math.abs(t-s)>Math.abs(t-o)?t-s:t-o}var Wf=require("node:http");var Lb=250,Db=3e3,Ks=class{constructor(e,n){this.context=e;this.address=n;this.downAt=e.clock.now()+Db,this.connect()}context;address;downAt;connect(){(0,Wf.request)(
    {...this.address,path:sc,method:"POST",agent:!1},e=>{e.on("data",()=>this.expireIn(3500)).once("close",()=>this.expireIn(0))}).on("error",()=>{}).once("close",()=>setTimeout(
    ()=>this.connect(),Lb).unref()).end()}expireIn(e){let n=this.context.clock.now(),r=n>=this.downAt;this.downAt=n+e,(r||e===0)&&this.context.changed()}};var Uf=require("node:path");var Fb=6e4,jb=65536,Xs=class{constructor(e,n,r){this.context=e;this.planned=n;this.redis=r}context;planned;redis;status;isLow=!1;schedule=new B(Fb);tick(e){return this.
    schedule.startIfDue(e)&&this.check(),this.schedule.due}check(){let{settings:e,log:n}=this.context,r=x((0,Uf.join)(e.runDir,"redis.limit"))??"",{planned:s}=this,
    o=Number(r),i=o<=s-jb;this.status=/^\d+\n$/.test(r)?{limit:o,planned:s,isLowered:i}:void 0;let a=this.status?.isLowered===!0;a&&!this.isLow&&n(g("memory-limit-l\
    owered",{limitBytes:o,plannedBytes:s})),this.isLow=a;let d=this.redis.runningToken;if(d!==void 0)try{this.redis.order("limit",d)}catch{}}};var mn=require("node:crypto"),Vf=require("node:events"),Qs=require("node:net");var $b=200,Bb=1e3,Wb=4e3,Ub=16384,Hb=256,Hf=16,Vb=/^[0-9a-f]{32}$/,zs=class{constructor(e){this.props=e}props;sessions=new Set;byOrdinal=new Map;heartbeats=new B(
    Yt);masterHeartbeats;payload="";isClosed=!1;server;async listen(e){this.server=(0,Qs.createServer)({noDelay:!0},n=>this.open(n)),this.server.maxConnections=Hb,await(0,Vf.once)(
    this.server.listen({port:this.props.port,host:e}),"listening")}start(){for(let e of this.props.hosts.keys())this.dial(e)}tick(e){return this.heartbeats.startIfDue(
    e)&&!this.masterHeartbeats&&this.heartbeat(Yt),this.heartbeats.due}publish(e){this.payload=JSON.stringify(e),e.isLeading&&this.props.detectsNodeLoss?this.masterHeartbeats??=
    setInterval(()=>this.heartbeat(xn),xn).unref():(clearInterval(this.masterHeartbeats),this.masterHeartbeats=void 0);for(let n of this.sessions)n.send(this.payload)}close(){
    this.isClosed=!0,clearInterval(this.masterHeartbeats),this.server?.close();for(let{socket:e}of this.sessions)e.destroy()}heartbeat(e){for(let n of this.sessions)
    n.heartbeat(e)}dial(e){if(this.isClosed)return;let n=(0,Qs.connect)({host:this.props.hosts[e],port:this.props.port,noDelay:!0}),r=setTimeout(()=>n.connecting&&n.
    destroy(),Bb).unref();n.once("close",()=>{clearTimeout(r),setTimeout(()=>this.dial(e),$b).unref()}),this.open(n,e)}open(e,n){let{props:r,byOrdinal:s}=this,o,i=new wa(
    e,r,n!==void 0,()=>this.payload,a=>{if(a!==""&&(o=Gb(a,c=>n===void 0?c>r.hosts.length:c===n)),!o)return;let d=s.get(o.ordinal);d!==i&&d?.socket.destroy(),s.set(
    o.ordinal,i),r.onReport(o)});this.sessions.add(i),e.once("close",()=>{this.sessions.delete(i),!(!o||s.get(o.ordinal)!==i)&&(s.delete(o.ordinal),r.onClosed(o.ordinal))})}},
    wa=class{constructor(e,n,r,s,o){this.socket=e;this.props=n;this.isDialer=r;this.currentPayload=s;this.onPayload=o;e.on("error",()=>{}),e.setEncoding("utf8").on(
    "data",i=>{try{this.read(i)}catch{e.destroy()}}),e.write(`${this.nonce}
    `)}socket;props;isDialer;currentPayload;onPayload;nonce=(0,mn.randomBytes)(16).toString("hex");peerNonce;sent=0;received=0;buffer="";silentMs=0;batches=new Map;send(e){
    if(this.peerNonce===void 0||!this.isDialer&&this.received===0)return;let n=this.sign(this.isDialer,this.sent++,e);this.socket.write(`${n.join(",")} ${e}
    `)}heartbeat(e){this.silentMs+=e,this.silentMs>Wb?this.socket.destroy():this.send("")}read(e){let n=(this.buffer+e).split(`
    `);if(this.buffer=n.pop(),this.buffer.length>Ub)throw new Error("the line is too long");for(let r of n)if(this.peerNonce!==void 0)this.readSigned(r);else if(Vb.
    test(r))this.peerNonce=r,this.send(this.currentPayload());else throw new Error("expected a nonce")}readSigned(e){let n=e.indexOf(" "),r=e.slice(n+1),s=e.slice(0,
    n).split(",",2).map(a=>Buffer.from(a)),o=this.sign(!this.isDialer,this.received,r).map(a=>Buffer.from(a));if(!s.some(a=>o.some(d=>a.length===d.length&&(0,mn.timingSafeEqual)(
    a,d))))throw new Error("the signature is invalid");this.silentMs=0,++this.received===1&&!this.isDialer&&this.send(this.currentPayload()),this.onPayload(r)}sign(e,n,r){
    if(r!=="")return this.hmacs(e,n,r);let s=this.props.passwords().join(`
    `),o=this.batches.get(e);if(o?.passwords!==s||n>=o.first+Hf){let i=Array.from({length:Hf},(a,d)=>this.hmacs(e,n+d,""));o={first:n,passwords:s,signatures:i},this.
    batches.set(e,o)}return o.signatures[n-o.first]}hmacs(e,n,r){let s=this.isDialer?`${this.nonce} ${this.peerNonce}`:`${this.peerNonce} ${this.nonce}`,o=`agent-re\
    port/1 ${this.props.topology} ${s} ${e} ${n} ${r}`;return this.props.passwords().map(i=>(0,mn.createHmac)("sha256",i).update(o).digest("base64url"))}};function Gb(t,e){
    let n=JSON.parse(t),{ordinal:r,size:s,ballot:o,term:i,membership:a}=n,d=[s,...o.sizes,...a.proposed.map(c=>c.size)];if(![r,o.epoch,i.epoch,...d].every(Number.isSafeInteger)||
    !e(r))throw new Error("the report is invalid");return n}var Yb=["+switch-master","+sdown","-sdown","+odown","-odown","+try-failover","+promoted-slave","+failover-end","+failover-state-reconf-slaves"],qb=1e3,Kb=1e4,Js=class{link;attemptAt=-1/0;pinging=!1;constructor(e,n,r){
    let{setup:s=[]}=e,o=typeof s=="function"?s():s;this.link=new oe({...e,setup:[...o,["SUBSCRIBE",...n]],onPush:r})}tick(e){let n=this.link.connectedSince===void 0?
    qb:Kb,r=rt(this.attemptAt,n);return e<r?r:(this.pinging&&this.link.abort(),this.attemptAt=e,this.pinging=!0,this.link.ask(["PING"],()=>{this.pinging=!1}),rt(e,n))}};
    function Gf(t,e){let{settings:n,plan:r,sentinelPasswords:s,endpointOf:o,clock:i}=t,a={host:r.hasSentinel?n.local:r.nearest,port:n.sentinelPort,keys:Ht(n,s),endpointOf:o,
    now:()=>i.now()};return new Js(a,Yb,e)}function Yf(t,e){let{settings:n,plan:r,memberNames:s}=t;return new Js(Me(t,n.local,"lease-events"),[Nn],o=>{Xb(o,r.servers,
    s)&&e()})}function Xb(t,e,n){let[,r,s]=t;return r===Nn&&typeof s=="string"&&e.includes(n.canonical(s))}var qf=require("node:path");var Zs=class{constructor(e){this.context=e}context;cpu;links=new Map;reported=new Map;cpuBefore;connection(e,n){let{settings:r,sentinelPasswords:s,tlsStore:o,endpointOf:i,
    clock:a}=this.context,d=this.isOwn(e),c={host:d?r.local:e,port:r.sentinelPort,keys:Ht(r,s),endpointOf:i,now:()=>a.now(),setup:o&&d?()=>zb(r.dataDir):void 0,onReady:d?
    ()=>this.setDebug():void 0},l=new Qt(c,n);return this.links.set(e,l.link),l}link(e){return this.links.get(e)}reportedBy(e){let n=this.reported.get(e);return n||
    (n={},this.reported.set(e,n)),n}isOwn(e){let{plan:n}=this.context;return n.hasSentinel&&e===n.nearest}queries(e,n){let r=this.isOwn(e),s=this.reportedBy(e),{masterName:o}=this.
    context.settings,{canonical:i,isFormer:a}=this.context.memberNames,d=["SENTINEL","MASTER",o],c=["SENTINEL","GET-MASTER-ADDR-BY-NAME",o],l=!1;return{view:{commands:()=>l?
    [c,d]:[d],take:(u,p,[f])=>{let{master:m,configEpoch:y,failoverState:v,heardMs:S,downAfterMs:A}=Pe(u);if(m.host==="")return!1;let w=E=>m.flags.includes(E),P=l;if(l=
    w("failover_in_progress"),l&&!P)return"again";s.master=gr(f??null)?.host??m.host,s.port=m.port;let G={master:i(s.master),monitored:l?i(m.host):void 0,epoch:y,subjectivelyDown:w(
    "s_down"),objectivelyDown:w("o_down"),failoverInProgress:w("failover_in_progress"),elected:w("failover_in_progress")&&v!=="wait_start",met:m.id!=="",isForced:w(
    "force_failover"),heardMs:S,downAfter:A,hasLinkedReplica:n.view?.hasLinkedReplica},$=Hc(G,n.view);return n.view=G,n.viewAt=p,$?"same":!0}},replicas:{commands:()=>[
    ["SENTINEL","REPLICAS",o]],take:(u,p)=>{if(!Z(u))return!1;let f=Wt(u).toSorted((m,y)=>Number(a(y.host))-Number(a(m.host)));return s.replicas=f.map(({host:m})=>m),
    n.replicas=new Map(f.map(({host:m,flags:y})=>[i(m),y.join(",")])),n.replicasAt=p,r&&n.view&&(n.view={...n.view,hasLinkedReplica:f.some(({linkUp:m})=>m)}),!0}},...r&&
    {cpu:{commands:()=>[["INFO","cpu"]],take:u=>this.recordCpu(u)}}}}setDebug(){let{settings:e,plan:n,sentinelPasswords:r,log:s}=this.context,{sentinelDebug:o}=e;this.
    links.get(n.nearest)?.ask(["SENTINEL","DEBUG",...o],i=>{i.kind==="error"&&s(g("error",{},`SENTINEL DEBUG ${o.join(" ")} was refused: ${r.redacted(i.message)}`))})}recordCpu(e){
    let n=Ye(typeof e=="string"?e:""),r=Number(n.get("used_cpu_sys"))+Number(n.get("used_cpu_user"));if(!Number.isFinite(r))return!1;let{clock:s}=this.context,o=s.realNow(),
    i=this.cpuBefore;return this.cpuBefore={realAt:o,ms:r*1e3},i&&this.cpuBefore.ms>=i.ms&&o>i.realAt&&(this.cpu={at:s.now(),percent:(this.cpuBefore.ms-i.ms)/(o-i.realAt)*
    100}),this.cpu!==void 0&&this.cpu.percent<Ti?"same":!0}};function ba(t){let e=x((0,qf.join)(t,"sentinel","sentinel.conf"))??"";return kr(/^tls-cert-file .*$/m.exec(
    e)?.[0]??"")}function Kf(t){let e=t.split(`
    `).filter(n=>/ user=(agent|default) /.test(n));return/ name=agent-tls\.([0-9a-f]{16}) /.exec(e.join(`
    `))?.[1]}function zb(t){let e=ba(t);return e===void 0?[]:[["CLIENT","SETNAME",`agent-tls.${e}`]]}var eo=class{constructor(e){this.context=e;this.servers=new Hr(e),this.sentinels=new Zs(e)}context;servers;sentinels;toServer(e,n,r){return this.servers.connection(
    e,n,r)}toSentinel(e,n){return this.sentinels.connection(e,n)}serverQueries(e,n){let{plan:r,memberNames:s,settings:o}=this.context,i=r.hasServer&&e===r.me;return Xc(
    n,s,i?o:void 0)}confirmQuery(e){return zc(this.context.plan,e)}sentinelQueries(e,n){return this.sentinels.queries(e,n)}};function ar(t){return t.split(`
    `).filter(e=>e.includes(" addr=")).map(e=>{let n=r=>{let s=e.indexOf(` ${r}=`);return s<0?"":e.slice(s+r.length+2).split(" ",1)[0]??""};return{host:Ra(n("addr")),
    field:n}})}function Ra(t){return t.replace(/:\d+$|[[\]]/g,"")}function Xf({host:t,field:e}){return{host:t,bytes:Number(e("omem")),idleSeconds:Number(e("idle")),
    isSubscriber:e("flags").includes("P")}}function to(t){let e=new Map;for(let{host:n,field:r}of t){let{connections:s=0,idle:o=0}=e.get(n)??{},i=Number(r("idle"))*
    1e3>=3e3&&!/[bP]/.test(r("flags"));e.set(n,{host:n,connections:s+1,idle:o+Number(i)})}return[...e.values()].sort((n,r)=>r.connections-n.connections)}var zf=["clients","memory","persistence","stats","replication","cpu","commandstats","errorstats","keyspace"];function Qf(t){let e=o=>te(t,o,0),n=(o,i)=>te(Sn(t.
    get(o)??""),i,0),r=(o,i)=>[...t.keys()].filter(a=>o.test(a)).reduce((a,d)=>a+n(d,i),0),s=t.get("maxmemory_policy")??"";return{usedMemory:e("used_memory")-e("mem\
    _not_counted_for_evict"),maxmemory:e("maxmemory"),maxmemoryPolicy:s,canEvict:s.startsWith("allkeys")||s.startsWith("volatile")&&r(/^db\d+$/,"expires")>0,keys:r(
    /^db\d+$/,"keys"),clients:e("connected_clients")+e("connected_slaves"),maxClients:e("maxclients"),hasAofWriteFailed:t.get("aof_last_write_status")==="err",hasAofRewriteFailed:t.
    get("aof_last_bgrewrite_status")==="err",hasSnapshotFailed:t.get("rdb_last_bgsave_status")==="err",counters:{commands:e("total_commands_processed"),commandSeconds:r(
    /^cmdstat_/,"usec")/1e6,cpuSeconds:e("used_cpu_sys_main_thread")+e("used_cpu_user_main_thread"),hits:e("keyspace_hits"),misses:e("keyspace_misses"),evictedKeys:e(
    "evicted_keys"),errors:e("total_error_replies"),oomErrors:n("errorstat_OOM","count"),refusedSubscriptions:n("cmdstat_subscribe","rejected_calls"),"maxmemory-cli\
    ents":e("evicted_clients"),"client-output-buffer-limit":e("client_output_buffer_limit_disconnections"),maxclients:e("rejected_connections")}}}var em=6e4,Jf=em+1e4,Zf=5e3,Qb=500,xa=1500,Jb=["SET",xt,"","XX"],Ma=class{baselines=[];latest;increasedAt=new Map;add(e,n){let{counters:r}=e,s=this.latest?.workload.
    counters,o=s!==void 0&&r.commands<s.commands;for(let i of Object.keys(r))s&&r[i]>(o?0:s[i])&&this.increasedAt.set(i,n);this.latest={at:n,workload:e},this.baselines=
    o?[]:this.baselines.filter(i=>n-i.at<Jf),n-(this.baselines.at(-1)?.at??-1/0)>=Zf&&this.baselines.push({at:n,counters:r})}status(e){if(!this.latest||e-this.latest.
    at>Jf)return;let{at:n,workload:r}=this.latest,s=this.baselines.findLast(i=>n-i.at>=Zf)??this.baselines[0],o=s!==void 0&&s.at<n;return{...r,rates:o?Ol(s.counters,
    r.counters,(n-s.at)/1e3):void 0,secondsSince:Object.fromEntries([...this.increasedAt].map(([i,a])=>[i,(e-a)/1e3]))}}},no=class{constructor(e,n,r){this.context=e;
    this.servers=n;this.shouldAcceptWrites=r}context;servers;shouldAcceptWrites;history=new Ma;refusal;readings=new B(em);refreshing;refreshedAt=-1/0;tick(e){return this.
    link?(this.readings.startIfDue(e)&&this.read(),this.readings.due):1/0}refresh(){let e=this.context.clock.realNow();return this.refreshing||e-this.refreshedAt<Qb?
    this.refreshing:(this.refreshedAt=e,this.refreshing=Promise.all([this.read(),this.testWrite()]).finally(()=>{this.refreshing=void 0}),this.refreshing)}get link(){
    let e=this.servers.link(this.context.plan.me);return e?.connectedSince===void 0?void 0:e}async read(){let e=this.link&&await Aa(this.link,["INFO",...zf]);if(e?.
    kind!=="reply")return;let n=Qf(Ye(String(e.reply)));n.maxClients>0&&this.history.add(n,this.context.clock.now())}async testWrite(){if(!this.shouldAcceptWrites()){
    this.refusal=void 0;return}let e=new oe(Me(this.context,this.context.settings.local,"test-write")),n=await Aa(e,Jb);e.abort(),this.refusal=n.kind==="reply"||!this.
    shouldAcceptWrites()?void 0:await this.explain(n)}async explain(e){if(e.kind==="silent")return{reason:"NoReply",message:"there was no reply in time. A slow comm\
    and or CLIENT PAUSE blocks it."};let n=tt(e),{clients:r=0,maxClients:s=1/0}=this.history.status(this.context.clock.now())??{};return n.includes("max number of c\
    lients")||r>=s?this.refusal?.reason==="MaxClients"?this.refusal:this.findBusiestHost():{reason:/^[A-Z]+(?= )/.exec(n)?.[0]??"NoConnection",message:n}}async findBusiestHost(){
    let e=this.link&&await Aa(this.link,["CLIENT","LIST"]),[n]=e?.kind==="reply"?to(ar(String(e.reply))):[];return{reason:"MaxClients",message:n?`${n.connections} o\
    f them come from ${n.host}.`:""}}};function Aa(t,e){return new Promise(n=>t.ask(e,n,xa))}var Zb=["failover-completed","promotion-announced"],ro=class{decisions=new Map;silences=0;longestSilenceMs=0;failovers=0;lastFailover;masterSince;counted=!1;count({
    name:e,fields:n}){Zb.includes(e)&&(this.failovers++,this.lastFailover={at:Date.now(),reason:`${n.reason??e}`}),this.decisions.set(e,(this.decisions.get(e)??0)+1)}silence(e,n){
    let r=e===void 0?0:n-e;if(r<500){this.counted=!1;return}this.counted||this.silences++,this.counted=!0,this.longestSilenceMs=Math.max(this.longestSilenceMs,r)}role(e){
    e!=="master"?this.masterSince=void 0:this.masterSince??=Date.now()}};var Pa=require("node:crypto"),io=require("node:fs"),ao=require("node:path"),im=require("node:timers/promises");function tm(t,e){if(t.version===e)return t;throw new Error(`the pod reports format version ${t.version}, but this CLI reads version ${e}. Use the release of cdk\
    rs that generated the manifests.`)}var so=1,Oa="in use";function nm(t){return JSON.stringify(t,(n,r)=>r instanceof Map?Object.fromEntries(r):typeof r=="number"&&!Number.isFinite(r)?String(r):r,2)}
    function oo(t){return tm(JSON.parse(t,(n,r)=>r==="Infinity"||r==="-Infinity"?Number(r):r),so)}var rm=require("node:http"),sm=require("node:stream/consumers");var eE=3e3;async function He({local:t,agentPort:e}){return(0,sm.text)(await Fs((0,rm.request)({host:t,port:e,path:"/status?refresh",timeout:eE})))}var Ta="switchover.json";async function am(t,e){if(!/^\d{1,15}( \d{1,3})?$/.test(e.join(" ")))throw new Error("usage: agent.cjs switchover EPOCH [ORDINAL]");let[
    n=0,r]=e.map(Number),s=(0,Pa.randomUUID)(),o=(0,ao.join)(t.runDir,Ta);if(!ka(t.runDir,{id:s,epoch:n,to:r}))return{id:s,outcome:"refused",reason:"an earlier swit\
    chover request is still pending"};let i=performance.now();for(;performance.now()-i<4e4;){await(0,im.setTimeout)(250);let d=(await He(t).then(oo,()=>{}))?.switchovers?.
    find(c=>c.id===s);if(d)return d;if(performance.now()-i>5e3&&x(o)?.includes(s))return X(o),{id:s,outcome:"refused",reason:"the agent did not read the request in \
    time"}}throw new Error(`The agent reported no result within ${4e4/1e3} s. It may have been restarted.`)}function dm(t,e){let n=(0,ao.join)(t,Ta),r=(0,io.existsSync)(
    n)?x(n):void 0;if(r!==void 0)try{X(n);let s=JSON.parse(r);return Number.isSafeInteger(s.unixMs)?{...Ia(s),madeAt:e-Math.abs(Date.now()-s.unixMs)}:void 0}catch{return}}
    function Ia(t){let{id:e,epoch:n,to:r}=t??{};if(typeof e=="string"&&[n,r??0].every(Number.isSafeInteger))return{id:e,epoch:n,to:r};throw new Error("'id' must be \
    a string, and 'epoch' and 'to' must be whole numbers")}function ka(t,e){let n=(0,ao.join)(t,Ta),r=`${n}.${(0,Pa.randomUUID)()}`;Ie(r,JSON.stringify({...e,unixMs:Date.
    now()}));try{return(0,io.linkSync)(r,n),!0}catch(s){if(s.code!=="EEXIST")throw s;return!1}finally{X(r)}}var mm=require("node:fs"),Na=require("node:net"),hm=require("node:path");var lm=5e3,cm=1e4,nE=3e4,rE=6e4;function um(){return{polledAt:Number.NEGATIVE_INFINITY}}function pm(t,e){let{current:n,polledAt:r,now:s}=t;if(e.settled===n&&!t.
    announcesAddresses)return{memory:e,orders:[],why:Oa};if(r<=e.polledAt)return{memory:e,orders:[{do:"poll"}],why:"checking which processes use the certificate"};let o={
    ...e,polledAt:r},i=[{do:"poll"}],a=[],d=!t.hasServer||t.server===n;t.hasServer&&t.server!==void 0&&!d&&i.unshift({do:"load"});let c=t.own===void 0?void 0:t.sentinels[t.
    own];if(c===void 0||c.id===n&&!t.announcesAddresses)return d?{memory:{settled:n,polledAt:r},orders:[],log:[g("certificate-in-use",{id:n})],why:Oa}:{memory:o,orders:i,
    log:a,why:"the server is loading the certificate"};if(c.id===void 0)return{memory:o,orders:i,log:a,why:"it is not known yet which certificate the local Sentinel\
     uses"};let{killedAt:u}=e;if(u!==void 0&&s-u<rE)return{memory:o,orders:i,log:a,why:"the local Sentinel is restarting"};let p=sE(t,t.own);if(p!==void 0)return{memory:{
    ...o,turnSince:void 0},orders:i,log:a,why:p};let f=e.turnSince??r,m=c.id===n?cm*(1+t.own):cm,v=t.sentinels.every((A,w)=>w===t.own||fm(A))?m:nE;if(r-f<v)return{memory:{
    ...o,turnSince:f},orders:i,log:a,why:"the local Sentinel restarts next"};let S=c.id===n?"announces-ip-addresses":"new-certificate";return{memory:{...o,turnSince:void 0,
    killedAt:s},orders:[{do:"end-sentinel"},...i],log:[g("sentinel-killed",{reason:S,id:n})],why:"the local Sentinel is restarting"}}function sE({sentinels:t,current:e},n){
    let r=t[n]?.untrusted!==!0,s=a=>a===n&&t[a]?.id!==e,o=t.find((a,d)=>!fm(a)&&!s(d));if(o&&r)return`waiting until ${o.address} replies and reports no member as do\
    wn`;let i=t.slice(0,n).find(({id:a,away:d})=>a!==e&&(r||!d));return i&&`the local Sentinel is waiting for ${i.address} to restart first`}function fm({healthy:t,
    untrusted:e}){return t||e===!0}var co=class{constructor(e,n=pm){this.host=e;this.decide=n}host;decide;why="not checked yet";memory=um();schedule=new B(lm);isPolling=!1;polledAt=Number.NEGATIVE_INFINITY;server;sentinels=[];tick(e){
    return this.schedule.startIfDue(e)&&this.run(this.host.refresh(e)),this.schedule.due}run(e){let{host:n,polledAt:r,server:s,sentinels:o}=this,{plan:i}=n,a=i.hasSentinel&&
    n.sentinelRuns?i.sentinels.indexOf(i.nearest):void 0,d=a!==void 0&&n.announcesAddresses,{hasServer:c}=i,l={now:n.now(),current:e,polledAt:r,server:s,hasServer:c,
    sentinels:o,own:a,announcesAddresses:d},{memory:u,orders:p,log:f=[],why:m}=this.decide(l,this.memory);this.memory=u,this.why=m;for(let y of f)n.log(y);for(let y of p)
    this.execute(y)}execute(e){e.do==="load"?this.host.loadCertificate():e.do==="end-sentinel"?this.host.killSentinel():this.poll()}poll(){if(this.isPolling)return;
    this.isPolling=!0;let e=this.host.now();this.host.askCertificates((n,r)=>{this.isPolling=!1,this.server=n,this.sentinels=r,this.polledAt=e})}};var Ca=1e3,lo=864e5,oE=14*lo,uo=class{constructor(e,n,r,s,o){this.context=e;this.tlsStore=n;this.transport=r;this.isSentinelRunning=s;this.killSentinel=o;this.stamp=
    this.readStamp()}context;tlsStore;transport;isSentinelRunning;killSentinel;driver=new co(this);ignored;stamp="";warnedAt=-1/0;get status(){return{why:this.driver.
    why,expires:new Date(this.tlsStore.current.expiresAt).toISOString(),days:Math.floor((this.tlsStore.current.expiresAt-Date.now())/lo*10)/10,...this.ignored!==void 0&&
    {ignored:this.ignored}}}tick(e){return this.driver.tick(e)}get plan(){return this.context.plan}get sentinelRuns(){return this.isSentinelRunning()}get announcesAddresses(){
    let{plan:e,memberNames:n}=this.context,{master:r,replicas:s=[]}=this.transport.sentinels.reportedBy(e.nearest);return(r===void 0?s:[r,...s]).some(i=>(0,Na.isIP)(
    i)!==0&&(0,Na.isIP)(n.canonical(i))===0)}now(){return this.context.clock.now()}log(e){this.context.log(e)}refresh(e){return this.readFiles(),this.warn(e),this.tlsStore.
    current.id}readFiles(){let e=this.readStamp();if(e===this.stamp&&this.ignored===void 0)return;this.stamp=e;let{settings:n,log:r}=this.context,{tls:s}=n;if(!s)return;
    let{value:o,fault:i}=at(s.dir,dt(n,s));if(!o){i!==this.ignored&&r(g("certificate-ignored",{reason:i},"; the previous certificate stays in use")),this.ignored=i;
    return}if(this.ignored=void 0,o.id!==this.tlsStore.current.id)try{this.tlsStore.activate(o),r(g("certificate-renewed",{id:o.id,expires:new Date(o.expiresAt).toISOString()}))}catch(a){
    this.stamp="",r(g("error",{},`certificate: ${a.message}`))}}warn(e){let{expiresAt:n}=this.tlsStore.current,r=n-Date.now();if(r>oE||e-this.warnedAt<lo)return;this.
    warnedAt=e;let s=Number((r/lo).toFixed(1));this.context.log(g("certificate-expiring",{days:s,expires:new Date(n).toISOString()}))}loadCertificate(){let{plan:e,log:n}=this.
    context,r=Object.entries(si(this.tlsStore.config.dir)).flat(),s=o=>{o.kind==="error"&&n(g("error",{},`the server rejected the new certificate: ${o.message}`))};
    this.transport.servers.link(e.me)?.ask(["CONFIG","SET",...r],s,Ca)}askCertificates(e){let{plan:n,settings:r}=this.context,s=n.hasSentinel?n.sentinels.indexOf(n.
    nearest):-1,o=Promise.all(n.sentinels.map(i=>this.askSentinel(i)));Promise.all([this.askServer(),o,this.isOwnAccepted()]).then(([i,a,d])=>{let c=s<0?void 0:ba(r.
    dataDir);e(i,a.map((l,u)=>u===s?{...l,id:c,untrusted:!d}:l))})}async askServer(){let{plan:e}=this.context,n=e.hasServer?this.transport.servers.link(e.me):void 0,
    r=n&&await _a(n,["CONFIG","GET","tls-cert-file"]);return r?.kind==="reply"&&Z(r.reply)?kr(String(r.reply[1])):void 0}async isOwnAccepted(){let{plan:e,settings:n,
    endpointOf:r}=this.context;if(!e.hasSentinel||!r)return!0;let s=r(e.nearest,n.sentinelPort);return(await De(s,["PING"],Ca,le)).kind!=="untrusted"}async askSentinel(e){
    let n=this.transport.sentinels.link(e);if(!n)return{address:e,healthy:!1,away:!0};let[r,s]=await Promise.all([_a(n,["SENTINEL","MASTER",this.context.settings.masterName]),
    _a(n,["CLIENT","LIST"])]);if(r.kind==="untrusted")return{address:e,healthy:!1,untrusted:!0};if(r.kind!=="reply")return{address:e,healthy:!1,away:!0};let{id:o,flags:i}=Pe(
    r.reply).master,a=Kf(s.kind==="reply"?String(s.reply):"");return{address:e,id:a,healthy:o!==""&&i.join(",")==="master"}}readStamp(){let e=this.context.settings.
    tls?.dir??"";return Object.values(q).map(n=>{let r=(0,mm.statSync)((0,hm.join)(e,n),{throwIfNoEntry:!1});return r?`${r.ino}:${r.mtimeMs}`:"-"}).join(" ")}};function _a(t,e){
    return new Promise(n=>t.ask(e,n,Ca))}var aE=2e3,ym=5e3,dE=100,cE=1e3,po=class{constructor(e,n,r){this.context=e;this.whenDecided=r;let{settings:s,plan:o,clock:i,tlsStore:a,userPasswords:d,accounts:c,
    passwords:l,sentinelPasswords:u,log:p}=e;this.clock=i,this.transport=new eo(e);let{servers:f,sentinels:m}=this.transport,y=new ls(s.dataDir);this.lifecycle=new Ys(
    e,y,n,()=>this.driver.peers.isLocalConnected);let{redis:v,sentinel:S,volume:A}=this.lifecycle,w=i.now();this.fileCheck.startIfDue(w)&&this.lifecycle.poll(w);let P=this.
    lifecycle.loadState(),{data:G,sentinelState:$}=this.lifecycle;this.recordFile=new tn(s.dataDir);let E={agentId:(0,gm.randomBytes)(8).toString("hex"),epochRecord:this.
    recordFile.read(),server:v.process,sentinel:S.process,data:G,sentinelState:$,promoteOrdered:!1},me=new $s(e,ae=>this.executor.enqueueWrite("save-incarnation",ae));
    this.driver=new Ns({host:this,plan:o,transport:this.transport,observed:E,savedMemory:P,incarnation:me});let{peers:Ge,results:Vh}=this.driver,nd=new ns(e,m,Ge.sentinels,
    E.agentId),Gh=new Gr(e,()=>this.observed.epochRecord?.term.epoch??0);this.peerNetwork=this.createPeerNetwork();let Yh=new Yr(e,v,S,()=>A.prepareStart(this.lifecycle.
    data),ae=>this.lifecycle.started(ae));this.executor=new Jr(e,f,nd,Yh,y,Vh,Gh,()=>this.lifecycle.readData(),ae=>Ge.expireServer(ae)),this.passwordRotations=tu(e).
    map(ae=>new ms(e,ae,this.transport,Ge.sentinels,nd));let rd=()=>S.process.state==="running",fr=()=>this.executor.execute({do:"end-sentinel"});this.renewal=a&&new uo(
    e,a,this.transport,rd,fr),this.userPasswordRotation=d&&new hs(e,d,c,this.transport),o.hasSentinel&&s.engine==="valkey"&&(this.staleVotes=new cs(e,m,rd,fr)),o.hasServer&&
    (this.clockSkew=new qs(e,f),this.memoryLimit=new Xs(e,s.memory,v),this.workload=new no(e,f,()=>this.shouldAcceptWrites)),this.settingsGuard=new os(e,this.transport,
    {lastView:()=>Ge.sentinels.get(o.nearest)?.view,killSentinel:fr,downAfter:()=>this.memory.downAfter.isConfirmed?this.memory.downAfter.ms:void 0,restoreDownAfter:()=>this.
    driver.reapply("down-after"),wasWritable:()=>{b(this.observed)?.role==="replica"&&(this.driver.observed.divergedRun=this.observed.server.run)},isConverting:()=>A.
    isConverting,log:ae=>this.log(ae)});let qh=[this.peerNetwork,Gf(e,()=>Ge.expireNearest()),$t(o)&&o.hasServer&&Yf(e,()=>this.driver.leaseRenewed()),...this.passwordRotations,
    this.userPasswordRotation,new us(s,l,u,p),this.renewal,s.gatewayPort!==void 0&&new Dr(e),this.staleVotes,this.clockSkew,this.memoryLimit,this.workload,this.settingsGuard,
    s.snapshots&&new as(e,A,f,()=>b(this.observed)?.loading===!1,ae=>this.executor.enqueueWrite("convert-data",ae)),wd(s.runDir)&&new br(e,this.transport,{isChangingMaster:()=>this.
    isChangingMaster,restartSentinel:fr,reapplyRole:()=>this.driver.reapply("role")})];this.tasks=qh.filter(ae=>!!ae)}context;whenDecided;clock;counters=new ro;passwordRotations;renewal;staleVotes;clockSkew;memoryLimit;workload;userPasswordRotation;settingsGuard;decidedAt=-1/0;driver;transport;lifecycle;executor;recordFile;peerNetwork;gateway;rolePasswords;tasks;fileCheck=new B(
    1e3);proxyCheckedAt=-1/0;stalledAt;timer;get observed(){return this.driver.observed}get memory(){return this.driver.memory}get decision(){return this.driver.decision}get incarnation(){
    let{incarnation:e}=this.driver;return e&&{driver:e,passwords:this.context.passwords}}get passwordStates(){let e=this.passwordRotations.map(({of:n,status:r})=>[n,
    r]);return{...Object.fromEntries(e),...this.userPasswordRotation?.states}}mayAdmitClients(e){return e==="sentinel"?this.observed.sentinel.state==="running":Kp(this.
    observed,this.lifecycle.hasStarted,this.stalledAt)}stalled(){this.stalledAt=this.clock.now(),this.changed()}createPeerNetwork(){let{settings:e,plan:n,passwords:r,
    endpointOf:s}=this.context,o=n.hasServer?n.servers.slice(0,n.ordinal):n.servers;return new zs({topology:`${e.namespace}/${e.topology}`,port:e.peerPort,hosts:o.map(
    i=>s?.(i,e.peerPort).host??i),detectsNodeLoss:n.holdsReplies&&n.detectNodeLoss,passwords:()=>[r.used??"",...r.accepted===void 0?[]:[r.accepted]],onReport:i=>this.
    driver.reportReceived(i),onClosed:i=>this.driver.agentDisconnected(i)})}async start(){let{hasServer:e,bind:n,local:r,gatewayPort:s}=this.context.settings;s!==void 0&&
    (this.gateway=new Ks(this.context,{host:r,port:s})),this.peerNetwork.start(),this.watchFiles(),this.driver.runOnce(),e&&await this.peerNetwork.listen(n.startsWith(
    "*")?void 0:n.split(" ")[0])}watchFiles(){let{settings:e,log:n}=this.context,r=({message:s})=>{n(g("polling-files",{},s)),this.fileCheck=new B(dE)};try{(0,fo.watch)(
    e.runDir,{persistent:!1},()=>{this.fileCheck.makeDue(),this.changed()}).on("error",r)}catch(s){r(s)}}changed(){this.driver.changed()}onProxyCheck(){this.proxyCheckedAt=
    this.clock.now()}defer(e){setImmediate(e)}sleep(e,n){clearTimeout(this.timer),this.timer=setTimeout(n,Math.ceil(e))}observe(e,n){this.fileCheck.startIfDue(n)&&this.
    pollFiles(e,n);let r=this.fileCheck.due;for(let i of this.tasks)r=Math.min(r,i.tick(n));let s=`${this.context.passwords.used} ${this.context.passwords.accepted}`;
    s!==this.rolePasswords&&this.memory.member.role.role?.kind==="leader"&&this.driver.reapply("role"),this.rolePasswords=s,e.sentinelCpu=this.transport.sentinels.cpu,
    e.isProxied=n-this.proxyCheckedAt<aE,e.data=this.lifecycle.data,e.sentinelState=this.lifecycle.sentinelState;let o=this.gateway?.downAt??1/0;return e.isGatewayDown=
    n>=o,e.isGatewayDown?r:Math.min(r,o)}execute(e){this.executor.execute(e)}saveRecord(e,n){this.executor.enqueueWrite("save-record",async()=>{try{await this.recordFile.
    write(e)}catch(r){throw setTimeout(()=>n(!1),cE),r}n(!0)})}publish(e){this.peerNetwork.publish(e)}persist(e,n){this.lifecycle.saveState(e,n)}log(e){this.context.
    log(e),this.counters.count(e)}decided(){let{observed:e}=this;if(this.decidedAt=e.realNow,e.plan.hasServer){let n=e.servers.get(e.plan.me);this.counters.silence(
    n?.pendingSince,e.now),this.counters.role(M(n,e.now-ym)?.role)}this.whenDecided()}get shouldAcceptWrites(){let{durable:e,switchover:n,member:r}=this.memory,s=e.
    fenced||n.current!==void 0||r.isDeposed;return b(this.observed)?.role==="master"&&!s}get isChangingMaster(){let{observed:e,memory:n}=this,{failoverInProgress:r}=N(
    e,e.now-ym);return r||n.switchover.current!==void 0||Qn(n)}pollFiles(e,n){let{runDir:r}=this.context.settings;this.lifecycle.poll(n);let s=(0,fo.existsSync)((0,La.join)(
    r,"hand-over.asked"));e.stopRequestedAt=s?e.stopRequestedAt??n:void 0,e.switchover=dm(r,e.realNow)??e.switchover;let o=x((0,La.join)(r,"promote"));e.promoteOrdered=
    o!==void 0,e.acceptsEmpty=o==="--empty"}};var Da=require("node:path");var hn=class{constructor(e,n,r){this.dir=n;this.users=r;this.path=(0,Da.join)(e,"user-passwords"),this.stored=lE(x(this.path))}dir;users;path;stored;hashesOf(e){
    return this.stored[e]??[]}refresh(){let e={...this.stored},n=this.users.map(r=>{let{value:s,missing:o,fault:i}=ue((0,Da.join)(this.dir,r));if(s===void 0)return{
    user:r,changed:!1,fault:o?"its key is not in the Secret":i};let[a]=this.hashesOf(r),d=qe(s);return d===a?{user:r,changed:!1}:(e[r]=a===void 0?[d]:[d,a],{user:r,
    changed:!0})});return n.some(({changed:r})=>r)&&(U(this.path,JSON.stringify(e)),this.stored=e),n}};function lE(t){try{return JSON.parse(t??"{}")}catch{return{}}}var vm=require("node:crypto"),ho=require("node:fs"),dr=require("node:path");var Sm="cli-password.",uE=6e4;function wm(t,[e,n]){if(e!=="redis"&&e!=="sentinel")throw new Error("usage: agent.cjs cli-login redis|sentinel [USER]");if(!(e==="\
    redis"?t.hasServer:t.hasSentinel))throw new Error(`Pod ${t.podName} runs no ${e==="redis"?"server":"Sentinel"}.`);let r=n??(t.users?.default==="closed"?"diagnos\
    tics":"default"),s=pE(t,e,r);for(let{path:a,modifiedAt:d}of bm(t.runDir,new RegExp(`^${Sm}`)))Date.now()-d>uE&&X(a);let o=(0,dr.join)(t.runDir,`${Sm}${(0,vm.randomUUID)()}`);
    Ie(o,`${s??""}
    `);let i=[...fE(t,e),...r==="default"?[]:["--user",r]];return{user:r,passwordFile:o,options:i}}function pE(t,e,n){let{users:r,usersDir:s}=t,o=s===void 0?[]:it(t);
    if(s!==void 0&&o.includes(n)){let{value:c,fault:l}=ue((0,dr.join)(s,n));if(c===void 0)throw new Error(`The password of user '${n}' is not available: ${l}.`);return c}
    let i=r?.default!=="closed";if(n==="default"&&i)return mo(t,e);let a=r&&wt.find(c=>c===n);if(a)return we(mo(t,e)??"",a);let d=[...i?["default"]:[],...o,...r?["d\
    iagnostics"]:[]];throw new Error(`User '${n}' cannot log in. Use one of: ${d.join(", ")}.`)}function mo({passwordFile:t,sentinelPassword:e,passwordsDir:n},r){let s=r===
    "sentinel"?e:"same",o=typeof s=="object"?s.file:t;if(s==="none"||o===void 0)return;let i=ie.load(n,ue(o),s==="same"?"passwords":"sentinel-passwords");if(!i)throw new Error(
    "The topology's Secret has no valid password. Run status to see why.");return i.used}function fE(t,e){let n=Cr(t,e)?.plain,r=n??(e==="redis"?t.redisPort:t.sentinelPort),
    s=["-h",t.local,"-p",String(r)];if(!t.tls||n!==void 0)return s;let[o]=bm(t.runDir,/^tls\.[0-9a-f]+$/).sort((a,d)=>d.modifiedAt-a.modifiedAt);if(!o)throw new Error(
    "The pod has no valid certificate yet. Run status to see why.");let i=a=>(0,dr.join)(o.path,q[a]);return[...s,"--tls","--cacert",i("ca"),"--cert",i("cert"),"--k\
    ey",i("key")]}function bm(t,e){return(0,ho.readdirSync)(t).filter(n=>e.test(n)).map(n=>(0,dr.join)(t,n)).map(n=>({path:n,modifiedAt:(0,ho.statSync)(n,{throwIfNoEntry:!1})?.
    mtimeMs??0}))}var yo=class{constructor(e=()=>performance.now()){this.real=e}real;stalls=0;stalledMs=0;longestStallMs=0;due=Number.POSITIVE_INFINITY;now(){return this.detectStall(
    this.real())-this.stalledMs}realNow(){return this.real()}expect(e){this.due=e+this.stalledMs}detectStall(e){let n=e-this.due-50;return n>0&&(this.stalls++,this.
    stalledMs+=n,this.longestStallMs=Math.max(this.longestStallMs,n),this.due=e),e}};var Am=require("node:net");function Em(t,e){let n=/^(?:\[([0-9a-fA-F:.]+)\]|([^:[\],\s]+))(?::(\d{1,5}))?$/.exec(t),r=n?.[1]??n?.[2],s=Number(n?.[3]??e);return r!==void 0&&s>=1&&s<=65535?
    {host:r,port:s}:void 0}function Rm({host:t,port:e}){return t.includes(":")?`[${t}]:${e}`:`${t}:${e}`}var ja=class extends Error{constructor(n){super(`environment: ${n.join("; ")}`);this.problems=n}problems};function Mm(t,e){let n=new $a(t),r=e(n);if(n.problems.
    length>0)throw new ja(n.problems);return r}var $a=class{constructor(e){this.environment=e}environment;problems=[];has(e){return this.environment[e]!==void 0}optional(e){return this.environment[e]}text(e,n=/^[^\r\n]+$/,r="\
    a single non-empty line"){return this.checked(e,s=>n.test(s),r)}oneOf(e,n){let r=s=>n.includes(s);return this.checked(e,r,n.map(s=>`'${s}'`).join(" or "))}number(e,n,r=999999999){
    let s=o=>/^\d{1,9}$/.test(o)&&Number(o)>=n&&Number(o)<=r;return Number(this.checked(e,s,`a whole number from ${n} to ${r}`))}port(e){return this.number(e,1,65535)}path(e){
    return this.text(e,/^\/[^\r\n]*$/,"an absolute path")}passwordFile(e){let n=this.text(e,/^(none$|\/[^\r\n]*$)/,"an absolute path, or 'none'");return n==="none"?
    void 0:n}hosts(e){let n=s=>Fa(s).length>0&&Fa(s).every(mE),r=Fa(this.checked(e,n,"host names or addresses, separated by spaces"));return r.length>99&&this.problems.
    push(`${e} must name at most ${99} hosts, got ${r.length}`),r}addresses(e,n){let r=o=>o.split(",").map(i=>Em(i.trim(),n)),s=this.checked(e,o=>r(o).every(Boolean),
    "addresses 'host:port', separated by commas");return r(s).filter(o=>o!==void 0)}checked(e,n,r){let s=this.environment[e];return s!==void 0&&n(s)?s:(this.problems.
    push(`${e} must be ${r}, ${s===void 0?"but is not set":`got '${s}'`}`),"")}};function Fa(t){return t.split(" ").filter(e=>e!=="")}function mE(t){return(0,Am.isIP)(
    t)!==0||/^[a-zA-Z0-9]([a-zA-Z0-9.-]*)$/.test(t)}function xm(t){return Mm(t,hE)}function hE(t){let e=t.oneOf("PARTS",["server sentinel","server","sentinel"]),n=e.includes("server"),r=e.includes("sentinel"),s=t.
    text("POD_NAME",/^.*-\d+$/,"a StatefulSet pod name, which ends in the ordinal"),o=Number(/\d+$/.exec(s)?.[0]??0),i=t.hosts("SERVERS"),a=t.hosts("SENTINELS"),d=t.
    oneOf("PERSISTENT",["yes","snapshots","no"]),c=(l,u)=>{u.length===0||o<u.length||t.problems.push(`${l} must name a host for ordinal ${o}, got ${u.length} host(s\
    ): ${u.join(" ")}`)};return n&&c("SERVERS",i),r&&c("SENTINELS",a),{...id(t),namespace:t.text("NAMESPACE"),podName:s,ordinal:o,topology:t.text("TOPOLOGY"),masterName:t.
    text("MASTER_NAME",/^[\w.-]+$/,"letters, digits, dots, dashes and underscores"),engine:t.oneOf("ENGINE",["redis","valkey"]),hasServer:n,hasSentinel:r,redisPort:t.
    port("REDIS_PORT"),sentinelPort:t.port("SENTINEL_PORT"),agentPort:t.port("AGENT_PORT"),rolePort:t.port("ROLE_PORT"),peerPort:t.port("PEER_PORT"),gatewayPort:t.has(
    "GATEWAY_PORT")?t.port("GATEWAY_PORT"):void 0,podIps:t.has("GATEWAY_PORT")?t.text("POD_IPS").split(","):void 0,bind:t.text("BIND"),local:t.text("LOCAL"),servers:i,
    sentinels:a,quorum:t.number("QUORUM",1,99),sentinelDebug:t.text("SENTINEL_DEBUG",/^\s*([A-Z-]+ \d+\s*)+$/,"pairs of a name and a number, such as 'TILT-PERIOD 50\
    00 INFO-PERIOD 1000'").trim().split(/\s+/),persistent:d!=="no",snapshots:d==="snapshots",isSite:t.has("STANDBY")&&t.oneOf("STANDBY",["yes","no"])==="yes",isFormerSite:t.
    optional("STANDBY")==="no",mayRestore:t.has("RESTORE")&&t.oneOf("RESTORE",["yes","no"])==="yes",mayReceive:t.has("RECEIVE")&&t.oneOf("RECEIVE",["yes","no"])==="\
    yes",memory:t.number("MEMORY_MIB",1)*2**20,passwordFile:t.passwordFile("PASSWORD_FILE"),sentinelPassword:yE(t),exporter:gE(t),tls:SE(t),users:wE(t),usersDir:t.has(
    "USERS_DIR")||t.has("DEFAULT_USER")?t.path("USERS_DIR"):void 0,configDir:t.path("CONFIG_DIR"),dataDir:t.path("DATA_DIR"),runDir:t.path("RUN_DIR"),passwordsDir:t.
    path(t.has("KEPT_DIR")?"KEPT_DIR":"RUN_DIR")}}function yE(t){if(!t.has("SENTINEL_PASSWORD_FILE"))return"same";let e=t.passwordFile("SENTINEL_PASSWORD_FILE");return e===
    void 0?"none":{file:e}}function gE(t){if(t.has("EXPORTER_PASSWORDS"))return{passwordsFile:t.path("EXPORTER_PASSWORDS"),port:t.port("EXPORTER_PORT")}}function SE(t){
    if(!t.has("TLS_DIR"))return;let e=t.oneOf("TLS_CLIENTS",["none","optional","required"]);return{dir:t.path("TLS_DIR"),clients:e,transition:vE(t)}}function vE(t){
    if(!t.has("TLS_TRANSITION"))return;let e=r=>({plain:t.port(`${r}_PLAIN_PORT`),tls:t.port(`${r}_TLS_PORT`)});return{stage:t.oneOf("TLS_TRANSITION",["accept","pre\
    fer"]),redis:e("REDIS"),sentinel:e("SENTINEL")}}function wE(t){if(t.has("DEFAULT_USER"))return{default:t.oneOf("DEFAULT_USER",["closed","open","used"]),drillUser:t.
    optional("DRILL_USER")}}var wo=require("node:os"),jm=require("node:timers/promises");var Pm=require("node:net");var Om=6381;async function Tm(t,e){let{servers:n,sentinels:r,redisPort:s,masterName:o}=t,i=26379,a=cr(t),d=(p,...f)=>De({...p,tls:a},f,2500,le),c=async(p,f)=>Ba(p,f,await d(
    {host:p,port:f},"PING")),l=async p=>{let f={host:p,port:i,...j(t,"agent",EE(t))},m=await d(f,"SENTINEL","GET-MASTER-ADDR-BY-NAME",o),y=m.kind==="reply"?gr(m.reply):
    void 0;return y?{...Ba(p,i,await d(y,"PING")),master:Rm(y)}:Ba(p,i,m)},u=n[0]?.replace(/^[^.]*/,"")??"";return Promise.all([...n.map(p=>c(p,s)),...t.gatewayPort===
    void 0?[]:n.map(p=>c(p,Om)),...r.map(l),...e.map(p=>p.split(":")).map(([p,f])=>c(`${p}${u}`,Number(f)))])}function Ba(t,e,n){let r=(0,Pm.isIP)(t)===0?t.replace(
    /\..*/,""):t,s=n.kind==="reply"||n.kind==="denied";return{service:r,port:e,problem:s?void 0:tt(n)}}function EE({passwordsDir:t,sentinelPassword:e}){if(e!=="none")
    return ie.load(t,{},e==="same"?"passwords":"sentinel-passwords")?.used}function cr(t){if(!t.tls||!Ke(t))return;let{value:e,fault:n}=at(t.tls.dir,dt(t,t.tls));if(!e)
    throw new Error(`tls: ${n}`);return{ca:e.ca,cert:e.cert,key:e.key,checkServerIdentity:()=>{}}}var km=require("node:timers/promises");var RE=200,_m=5,AE=1e3,Im=120;async function Nm(t,e,n){let r=[...e].flatMap(([a,d])=>/^db\d+$/.test(a)?[{db:Number(a.slice(2)),keys:te(Sn(d),"keys",0)}]:[]),s=new Ua,
    o=performance.now()+n,i=!0;for(let[a,{db:d}]of r.sort((c,l)=>c.keys-l.keys).entries()){let c=performance.now()+(o-performance.now())/(r.length-a);await t("SELEC\
    T",String(d));let l="0";do{let u=performance.now(),[p,f]=await t("SCAN",l,"COUNT",String(RE)),m=await Promise.all(f.map(y=>t("MEMORY","USAGE",y)));for(let[y,v]of f.
    entries())s.add(d,v,m[y]);l=p,await(0,km.setTimeout)(performance.now()-u)}while(l!=="0"&&performance.now()<c);i&&=l==="0"}return{...s.result,total:r.reduce((a,{
    keys:d})=>a+d,0),isComplete:i}}function So(t){return t.length>Im?`${t.slice(0,Im)}\u2026`:t}function ME(t){return`${/^(?:[A-Za-z_{}-]{1,32}[:./|]){1,2}/.exec(t)?.[0]??
    ""}*`}var Ua=class{largest=[];patterns=new Map;add(e,n,r){if(typeof r!="number")return;let s=ME(n),o=this.patterns.size<AE||this.patterns.has(s)?s:"*",{keys:i=0,
    bytes:a=0}=this.patterns.get(o)??{};if(this.patterns.set(o,{name:o,keys:i+1,bytes:a+r}),r<=(this.largest[_m-1]?.bytes??0))return;let d=this.largest.filter(c=>c.
    db!==e||c.name!==So(n));this.largest=vo([...d,{db:e,name:So(n),bytes:r}])}get result(){let e=[...this.patterns.values()];return{measured:e.reduce((n,{keys:r})=>n+
    r,0),bytes:e.reduce((n,{bytes:r})=>n+r,0),largest:this.largest,patterns:vo(e)}}};function vo(t){return t.sort((e,n)=>n.bytes-e.bytes).slice(0,_m)}var Cm=8e3,xE=128,OE=5,$m=/^(agent|sentinel|gateway)-|^diagnose$/;async function Bm(t,e){(0,wo.setPriority)(wo.constants.priority.PRIORITY_LOW);let n=["default",
    Td,...t.usersDir===void 0?[]:it(t)],r=async i=>{let[a,d]=await Promise.all([PE(i),Fm(i,"server",n)]);return e===0||a.after.role!=="slave"?{server:a,denials:d}:Nm(
    i,new Map(Object.entries(a.after)),e).then(c=>({server:a,denials:d,scan:c}),({message:c})=>({server:a,denials:d,problem:c}))},[s,o]=await Promise.all([t.hasServer?
    Lm(t,"redis",r).catch(({message:i})=>({problem:i,denials:[]})):{denials:[]},t.hasSentinel?Lm(t,"sentinel",i=>Fm(i,"Sentinel",n)).catch(()=>[]):[]]);return{...s,
    denials:[...s.denials,...o]}}async function Lm(t,e,n){let r={host:t.local,port:e==="redis"?t.redisPort:t.sentinelPort,tls:cr(t),connectTimeoutMs:Cm,...j(t,"diag\
    nostics",mo(t,e))},s=Mt.open(r,{limits:le,setup:[["CLIENT","SETNAME","diagnose"]]});try{return await n(async(...o)=>{let i=await s.send(o,Cm);if(i.kind!=="reply")
    throw new Error(tt(i));return i.reply})}finally{s.close()}}async function PE(t){let e=await Dm(t);await(0,jm.setTimeout)(3e3);let[n,r,s,o]=await Promise.all([Dm(
    t),t("SLOWLOG","GET",String(xE)),t("LATENCY","LATEST"),t("CLIENT","LIST")]),i=te(n,"server_time_usec",0)/1e6,a=([,,,,c,l])=>!$m.test(l)&&!c.endsWith(`:${n.get("\
    master_port")}`),d=ar(String(o)).filter(({field:c})=>!/[SM]/.test(c("flags")));return{before:Object.fromEntries(e),after:Object.fromEntries(n),slowLog:await IE(
    t,r.filter(a),i),latency:s.map(([c,l,u])=>({event:c,ageSeconds:i-l,ms:u})),hosts:to(d).slice(0,OE),readers:vo(d.map(Xf).filter(({bytes:c})=>c>0))}}async function Dm(t){
    let e=Ye(String(await t("INFO","all","debug")));return new Map([...e].filter(([n])=>!n.startsWith("errorstat_")||TE.test(n)))}var TE=/^errorstat_(ERR|OOM|BUSY|MISCONF|NOREPLICAS|READONLY|LOADING|MASTERDOWN|NOAUTH|NOPERM|WRONGPASS|WRONGTYPE|NOSCRIPT|EXECABORT)$/;
    async function IE(t,e,n){let r=([,,,[a=""]])=>a.toLowerCase(),s=[...new Set(e.map(r))],o=s.length>0?await t("COMMAND","INFO",...s):[],i=e.map(async a=>{let[,d,c,
    l,u]=a,p=r(a),f=Number(o[s.indexOf(p)]?.[3]??0),m=f>0?l[f]:void 0,y=m===void 0?null:await t("MEMORY","USAGE",m),v=m!==void 0&&typeof y=="number"?{name:So(m),bytes:y}:
    void 0;return{command:p,key:v,ms:c/1e3,ageSeconds:n-d,host:Ra(u)}});return Promise.all(i)}async function Fm(t,e,n){return(await t("ACL","LOG","32")).flatMap(r=>{
    let s=d=>String(r.find((c,l)=>l%2===1&&r[l-1]===d)??""),[o]=ar(s("client-info")),i=s("username"),a=/^(agent|replica):/.test(i)||wt.some(d=>d===i);return!o||a||$m.
    test(o.field("name"))?[]:{process:e,reason:s("reason"),user:s("reason")!=="auth"||n.includes(i)?i:void 0,host:o.host,count:Number(s("count")),ageSeconds:Number(
    s("age-seconds"))}})}var Xm=require("node:timers/promises");function I(t,e,n){return{name:t,type:"gauge",help:e,samples:typeof n=="number"?[[{},n]]:n??[]}}function Se(t,e,n){return{...I(t,e,n),type:"counter"}}function Ha(t,e){return`${e.filter(({samples:r})=>r.length>0).flatMap(({name:r,type:s,help:o,samples:i})=>[`# HELP ${t}${r} ${o}`,`# TYPE ${t}${r} ${s}`,...i.map(
    ([a,d,c=""])=>`${t}${r}${c}${kE(a)} ${d}`)]).join(`
    `)}
    `}function yt(t){return t?1:0}function kE(t){let e=Object.entries(t).map(([n,r])=>`${n}="${_E(r)}"`);return e.length===0?"":`{${e.join(",")}}`}function _E(t){return t.
    replace(/\\/g,"\\\\").replace(/"/g,'\\"').replace(/\n/g,"\\n")}var Wm=5e3,NE=1e4;function Um(t){let{observed:e,memory:n,counters:r,clock:s,facts:o,now:i}=t,{certificate:a}=o,d=N(e,i-Wm);return Ha("redis_sentinel_agent_",[Vm(),
    LE(o),...o.workload?DE(o.workload):[],...e.plan.hasServer?FE(t):[],...CE(e.incarnation?.record),I("sentinels_reachable","Number of Sentinels that have reported \
    a master in the last five seconds.",d.answered),I("sentinels_agreeing","Number of Sentinels that report the same master in the newest configuration epoch.",d.master===
    void 0?0:d.votes),I("config_epoch","The newest configuration epoch that any Sentinel reports.",Math.max(0,d.epoch)),...Gm($E(t)),I("last_switchover_seconds","Ho\
    w long writes were paused in the last switchover.",bo(n.switchover.lastMs)),Se("failovers_total","Number of failovers that this agent performed, or announced to\
     the Sentinels.",r.failovers),I("last_failover_timestamp_seconds","Unix time of the last failover counted in failovers_total, with its reason as a label.",r.lastFailover?
    [[{reason:r.lastFailover.reason},r.lastFailover.at/1e3]]:[]),I("last_failover_seconds","Time from the last crash of this master to the promotion of a replica.",
    bo(n.failover.lastCrashMs)),Se("stalls_total","Number of times that the agent process was stalled.",s.stalls),Se("stalled_seconds_total","Total time that the ag\
    ent was stalled. This time does not count towards timeouts.",s.stalledMs/1e3),I("longest_stall_seconds","Duration of the longest stall of the agent.",s.longestStallMs/
    1e3),Se("decisions_total","Number of decisions that the agent has logged, by event name.",[...r.decisions].map(([c,l])=>[{decision:c},l])),I("certificate_expire\
    s_timestamp_seconds","Unix time at which the certificate in use expires.",a&&Date.parse(a.expires)/1e3),I("resident_memory_bytes","Resident memory of the agent.",
    process.memoryUsage.rss())])}function Hm(t,e){return Ha("redis_sentinel_agent_",[Vm(),...Gm([...t].map(Ym(e)))])}function Vm(){return I("build_info","Always 1. \
    The label holds the Node.js version of the agent.",[[{node:process.version},1]])}function CE(t){return[I("phase","1 for the topology's current phase (such as ac\
    tive), otherwise 0. Read from this pod's volume.",vs.map(e=>[{phase:e},yt(t?.phase===e)])),I("load_failed","Whether importing the topology's data has failed.",yt(
    t?.phase==="receiving"&&t.load?.state==="failed"))]}function LE(t){let e=new Map(ss(t).map(({type:n,reason:r})=>[n,r]));return I("condition","Whether the condit\
    ion in the type label is true for this pod. If so, the reason label names the cause.",bi.map(([n])=>[{type:n,reason:e.get(n)??""},yt(e.has(n))]))}function DE({usedMemory:t,
    maxmemory:e,clients:n,counters:r}){return[I("server_memory_used_bytes","Memory that counts towards maxmemory.",t),I("server_maxmemory_bytes","The maxmemory sett\
    ing of the server.",e),I("server_clients","Number of connections that count towards maxclients.",n),Se("server_commands_total","Number of commands that the serv\
    er has executed.",r.commands),Se("server_command_seconds_total","Time spent executing commands.",r.commandSeconds),Se("server_cpu_seconds_total","CPU time of th\
    e server's main thread.",r.cpuSeconds),Se("server_errors_total","Number of error replies.",r.errors),Se("server_evicted_keys_total","Number of keys evicted beca\
    use of maxmemory.",r.evictedKeys),Se("server_clients_disconnected_total","Number of clients that the server has disconnected or rejected, by the limit that was \
    exceeded.",rs.map(s=>[{limit:s},r[s]]))]}function FE({observed:t,counters:e,facts:n,now:r}){let{volume:s,clockAheadMs:o,memoryLimit:i}=n,a=M(C(t),r-Wm);return[I(
    "server_up","Whether the server of this pod replies.",yt(a!==void 0)),I("server_role","1 if this pod's server has the role in the role label, otherwise 0.",[[{role:"\
    master"},yt(a?.role==="master")],[{role:"replica"},yt(a?.role==="replica")]]),I("server_master_since_timestamp_seconds","Unix time at which this agent first obs\
    erved the server of this pod as master.",bo(e.masterSince)),I("server_link_up","Whether the replica is connected to its master.",yt(a?.role==="replica"&&a.linkUp)),
    I("server_offset_bytes","The replication offset of the server.",a?.offset),...jE(t,a),Se("server_unresponsive_total","Number of times that the server was unresp\
    onsive for at least half a second.",e.silences),I("server_longest_unresponsive_seconds","The longest period for which the server was unresponsive.",e.longestSilenceMs/
    1e3),I("server_clock_ahead_seconds","Offset of this server's clock from the clocks of most servers. Positive if it is ahead.",bo(o)),I("server_memory_limit_byte\
    s","Memory limit of the server container.",i?.limit),I("volume_size_bytes","Size of the data volume.",s?.size),I("volume_available_bytes","Free space on the dat\
    a volume.",s?.available)]}function Va({plan:t},{replicas:e}){return e.filter(({online:n,lagMs:r})=>n&&r<=(t.maxLag||NE)).length}function jE(t,e){if(e?.role!=="m\
    aster")return[];let{offset:n,replicas:r}=e,s=o=>r.map(i=>[{ordinal:String(t.plan.servers.indexOf(i.address))},o(i)]);return[I("replicas_in_sync","Number of conn\
    ected replicas whose lag is within the limit.",Va(t,e)),I("replica_lag_seconds","Time since the last acknowledgement from each replica.",s(({lagMs:o})=>o/1e3)),
    I("replica_behind_bytes","Bytes of the replication stream that each replica has not acknowledged.",s(o=>Math.max(0,n-o.offset)))]}function Gm(t){return[I("waiti\
    ng","1 for each component of this pod that is waiting, with the reason as a label.",t.map(([e])=>[e,1])),I("waiting_seconds","How long a component of this pod h\
    as been waiting. A change of reason does not reset it.",t)]}function $E({decision:t,waiting:e,now:n}){let r=[...e];return t?.waiting&&r.push(["server",t.waiting]),
    r.map(Ym(n))}function Ym(t){return([e,{reason:n,since:r}])=>[{process:e,reason:n},Math.max(0,t-r)/1e3]}function bo(t){return t===void 0?void 0:t/1e3}var Eo=5e3,Ga=["redis","sentinel","master","replica"];function qm(t,e,n,r){let s=e.incarnation?.record?.phase;if(s==="receiving"||s==="promoting")return BE(t,e);
    if(t==="sentinel")return Dt(HE(e,r));let o=Dt(UE(e,r));if(o)return{...o,certain:e.servers.get(e.plan.me)?.contact==="refused"};if(t!=="redis")return t==="master"?
    VE(e,n,r):GE(e,r)}function BE(t,e){let{plan:n,servers:r}=e;if(t==="sentinel"||t==="replica"&&WE(e))return;if(t!=="redis")return Lt("the topology is receiving da\
    ta");let s=r.get(n.me)?.contact??"unknown";return s==="answered"?void 0:Dt(`the server does not reply (${s})`)}function WE(t){let{contact:e,info:n}=t.servers.get(
    t.plan.me)??{};return t.incarnation?.record?.writer?.syncedAt===void 0||e!=="answered"||!n?!1:!n.loading&&(rl(n)||Tt(t))}function UE({plan:t,servers:e},n){if(!t.
    hasServer)return"there is no server in this pod";let r=e.get(t.me);if(!r?.info||r.contact!=="answered")return`the server does not reply (${r?.contact??"unknown"}\
    )`;let{info:s,infoAt:o}=r;if(n-o>Eo)return`the server has not replied for ${Math.round((n-o)/1e3)} s`;if(s.loading)return"the server is loading data from disk o\
    r from a full sync";if(s.role!=="master")return s.linkUp?s.syncing?"the replica is receiving a full sync":void 0:`the replica has no link to its master ${s.master}`}
    function HE({plan:t,sentinels:e},n){if(!t.hasSentinel)return"there is no Sentinel in this pod";let r=e.get(t.nearest);return!r?.view||r.contact!=="answered"?`th\
    e Sentinel does not reply (${r?.contact??"unknown"})`:n-r.viewAt>Eo?`the Sentinel has not replied for ${Math.round((n-r.viewAt)/1e3)} s`:r.view.master===""?"the\
     Sentinel reports no master":void 0}function VE(t,e,n){let{plan:r}=t;if(t.servers.get(r.me)?.info?.role!=="master")return Lt("the server is a replica");if(e.durable.
    fenced)return Lt("the master is isolated, and its writes are paused");if(zn(e.switchover))return Lt("a switchover is in progress");if(e.member.isDeposed)return Lt(
    "another master is being elected");let s=N(t,n-Eo),o=D(r.sentinels.length);if(s.answered<o)return Dt(`${s.answered} of ${r.sentinels.length} Sentinels reply, an\
    d ${o} are required`);if(s.master===void 0)return Dt("the Sentinels report two masters");if(s.master!==r.me)return Lt(`the Sentinels report ${s.master} as maste\
    r`);if(!(s.votes>=o))return Dt(`only ${s.votes} of ${r.sentinels.length} Sentinels report this server as master`)}function GE(t,e){let{plan:n}=t,r=t.servers.get(
    n.me)?.info;if(r?.role!=="replica")return Lt("the server is the master");let s=N(t,e-Eo).master;return s===r.master?void 0:Dt(`the replica replicates from ${r.master}\
    , but the Sentinels report ${s} as master`)}function Lt(t){return{reason:t,certain:!0}}function Dt(t){return t===void 0?void 0:{reason:t,certain:!1}}var YE=3e4,qE={reason:"the pod does not accept clients yet",certain:!1};function zm(t,e,{start:n,volume:r,listeners:s,transition:o},i){let a=()=>e.reasons.get("\
    agent")?.reason??"the agent is starting";return{livez(){let d=i(),c=d?t.realNow()-d.decidedAt:0;return c>YE?`no decision for ${Math.round(c/1e3)} s`:void 0},startedz:()=>n.
    hasNames?void 0:a(),readyz(d){let c=i();if(!c)return{reason:a(),certain:!1};let l=qm(d,c.observed,c.memory,t.now()),u=s.find(p=>p.of===(d==="sentinel"?d:"redis"));
    return l??(u?.isOpen===!1?qE:void 0)},incarnation:()=>i()?.incarnation,switchover:()=>i()?.context,onProxyCheck(d){d==="master"&&i()?.onProxyCheck()},refresh:d=>Promise.
    race([Promise.all([r?.refresh(),i()?.workload?.refresh()]),(0,Xm.setTimeout)(d,void 0,{ref:!1})]),metrics(){let d=i();if(!d)return Hm(e.reasons,t.realNow());let{
    observed:c,memory:l,decision:u,counters:p}=d,f=Km(d,r);return Um({observed:c,memory:l,decision:u,counters:p,clock:t,facts:f,waiting:e.reasons,now:t.now()})},status(){
    let d=i();if(!d)return{version:so,waiting:e.all()};let{observed:c,memory:l,decision:u}=d,{why:p,needs:f,waiting:m}=u??{},y=d.passwordRotations.map(S=>S.status.text).
    join("; ")||"no password",v=Km(d,r);return{version:so,conditions:ss(v),workload:v.workload,canTestConnections:!0,now:t.now(),incarnation:d.incarnation?.driver.status,
    waiting:e.all(m),fenced:l.durable.fenced,isSwitchingOver:l.switchover.current!==void 0,switchovers:l.switchover.results,isCandidate:Qn(l),why:{...p,password:y,staleVotes:d.
    staleVotes?.why},transition:o,...s.length>0&&{listeners:Object.fromEntries(s.map(S=>[S.of,S.status]))},...d.renewal&&{certificate:d.renewal.status},passwords:d.
    passwordStates,settingChanges:v.settingChanges,needs:f,known:{...c,servers:Object.fromEntries(c.servers),sentinels:Object.fromEntries(c.sentinels)},memory:l}}}}
    var KE={reason:"GatewayDown",message:"the gateway, through which clients connect, is down."};function Km(t,e){let{observed:n,memory:r,workload:s,clock:o}=t,i=b(
    n),a=s?.refusal??(n.isGatewayDown?KE:void 0),{minReplicas:d}=n.plan;return{master:i?.role==="master"?{replicasInSync:Va(n,i),minReplicas:d,refusal:a}:void 0,isFenced:r.
    durable.fenced,workload:i&&s?.history.status(o.now()),volume:e?.last,certificate:t.renewal?.status,clockAheadMs:t.clockSkew?.aheadMs,memoryLimit:t.memoryLimit?.
    status,settingChanges:t.settingsGuard.status}}function Qm(t){let[,e,n,r]=/^(UP|NOLB|DOWN)\b(?: (\d+)\/(\d+))?/.exec(String(t??""))??[];switch(e){case"UP":return n===r?"up":"failing";case"NOLB":return"stoppi\
    ng";case"DOWN":return"down";default:return}}function Jm(t,e){if(!e)return t==="up"?void 0:200;if(t!=="down")return e.certain&&t!=="stopping"?404:503}var Ro=class{waiting=new Set;get size(){
    return this.waiting.size}hold(e,n,r=250){let s=setTimeout(()=>{this.waiting.delete(o),n()},r),o={attempt:e,timer:s};return this.waiting.add(o),()=>this.end(o)}recheck(){
    for(let e of this.waiting)e.attempt()&&this.end(e)}end(e){clearTimeout(e.timer),this.waiting.delete(e)}};var Ao=require("node:crypto");function Ya(t,e){return(0,Ao.createHmac)("sha256",e).update(t).digest("hex")}function Zm(t,e,n){return Ya(`switchover ${t} ${e}`,n)}
    function Mo(t,e){let[n,r]=[Buffer.from(t),Buffer.from(e)];return n.length===r.length&&(0,Ao.timingSafeEqual)(n,r)}var XE=2e3;async function eh({request:t,query:e},n,r){if(!n?.driver.status)return{status:503,body:"The agent has not inspected its volume yet."};if(t.method==="\
    POST")return zE(t,n);let{driver:s}=n,o=e.get("after"),i=()=>s.status?.nonce!==o;return i()||await new Promise(a=>{let d=()=>(i()&&a(),i());t.socket.once("close",
    r.hold(d,a,XE))}),Ds(s.status)}async function zE(t,{driver:e,passwords:n}){if(Number(t.headers["content-length"])>8192)return{status:413,body:`The request body \
    must not exceed ${8192} bytes.`};try{let{text:r,value:s}=await un(t);if(!QE(r,String(t.headers[Ss]),n))return{status:401,body:"The signature is invalid. Sign th\
    e request body with the topology's password."};let o=af(s),i=await new Promise(a=>e.submit(o,a));return i.refusal!==void 0?{...Ds(i),status:409}:{...Ds(i),status:i.
    phase==="promoting"?202:200}}catch(r){return{status:400,body:`The order is invalid: ${r.message}.`}}}function QE(t,e,{used:n,accepted:r}){let s=[n,r].filter(i=>i!==
    void 0);return(s.length===0?[""]:s.flatMap(i=>[i,we(i,"replication")])).some(i=>Mo(e,Ya(t,i)))}async function th(t,e){if(!e)return{status:503,body:"The agent is starting."};try{let{text:n,value:r}=await un(t);return JE(n,String(t.headers[Ss]),e)?ka(e.settings.
    runDir,Ia(r))?{status:202,body:"The result will appear in /status."}:{status:409,body:"An earlier switchover request is still pending."}:{status:401,body:"The s\
    ignature is invalid. Check the Job's password. With ACL users, deploy the drill with the topology."}}catch(n){return{status:400,body:`The request was not accept\
    ed: ${n.message}.`}}}function JE(t,e,{settings:n,passwords:r,userPasswords:s}){let{used:o="",accepted:i=o}=r,a=n.users?.drillUser,d=a===void 0?[]:s?.hashesOf(a)??
    [];return[qe(o),qe(i),...d].some(l=>Mo(e,Zm(n.topology,t,l)))}var tR=200,nR=xa+100;function nh({port:t,bind:e,endpoints:n,longPolls:r}){let s=d=>{eh(d,n.incarnation(),r).then(c=>_t(d.response,c))},o=({request:d,response:c})=>{
    th(d,n.switchover()).then(l=>_t(c,l))},i=()=>({status:200,body:nm(n.status()),contentType:"application/json"}),a=({response:d},c,l)=>{n.refresh(c).then(()=>_t(d,
    l()))};return nf({port:t,host:e.startsWith("*")?void 0:e.split(" ")[0],signedPost:{[rn]:s,[$p]:o},get:{[rn]:s,"/livez":()=>Ls(n.livez()),"/startedz":()=>Ls(n.startedz()),
    "/readyz":d=>rR(d,n,r),"/metrics":d=>a(d,tR,()=>rf(n.metrics())),"/status":d=>d.query.has("refresh")?a(d,nR,i):i()}})}function rR({query:t,request:e,response:n},r,s){
    let o=Ga.find(u=>u===t.get("of"));if(!o)return{status:400,body:`'of' must be one of ${Ga.join(", ")}, got '${t.get("of")??""}'`};let i=()=>Ls(r.readyz(o)?.reason),
    a=Qm(e.headers["x-haproxy-server-state"]);if(!a)return i();r.onProxyCheck(o);let d=t.get("unsure")==="404",c=()=>{let u=r.readyz(o),p=Jm(a,u&&{...u,certain:u.certain||
    d});return p!==void 0&&_t(n,{status:p,body:u?.reason??"ok"}),p!==void 0};if(c())return;let l=s.hold(c,()=>_t(n,i()),d?4e3:250);e.socket.once("close",l)}var rh=require("node:fs/promises"),xo=class{constructor(e){this.folder=e}folder;last;measuring;refresh(){return this.measuring??=this.measure(),this.measuring}async measure(){
    let e=await(0,rh.statfs)(this.folder).catch(()=>{});this.last=e&&{size:e.bsize*e.blocks,available:e.bsize*e.bavail},this.measuring=void 0}};function sh(t,{servers:e,sentinels:n}){let{namespace:r,topology:s,ordinal:o,hasServer:i,hasSentinel:a}=t;return{...ad(t),ordinal:o,hasServer:i,hasSentinel:a,me:(i?
    e:n)[o],servers:e,sentinels:n,nearest:n[a?o:o%n.length],sentinelIds:n.map((d,c)=>Mc(r,s,c)),quorum:t.quorum,persistent:t.persistent}}var oh=require("node:fs"),qa=require("node:path");var sR=1e3,oR=["INFO","replication","persistence","keyspace"];async function ih(t,e){let{runDir:n,passwordsDir:r,podName:s,redisPort:o}=t,i=mt(t.dataDir),a=i?.phase===
    "receiving"||i?.phase==="promoting";a&&await cR(t,e==="--incomplete");let d=new tn(t.dataDir).read()===void 0,c=await He(t).then(S=>oo(S).isCandidate,()=>!1),l=qo(
    t);if(!l)throw new Error("The pod's agent has not resolved the members' addresses yet, so nothing was done. See its log.");let u=t.passwordFile,p=u===void 0?ie.
    none():ie.load(r,ue(u));if(!p)throw new Error("The pod has no password yet, so nothing was done. See the agent's log.");let f=lR(t,l),m=[];for(let[S,A]of _r(t,l).
    servers.entries()){let w=await iR(t,f(A,o),p),P=Bt(w);if(P?.role==="master"&&!d&&!c)throw new Error(`${A} is master, so there is nothing to promote. To move the\
     master, run 'cdkrs switchover'.`);m.push({name:`server ${S}`,keys:P&&!P.loading?hr(w):void 0})}let y=(0,oh.existsSync)((0,qa.join)(n,"redis.waiting"));if(!a&&!y&&
    !c)throw new Error("Nothing was done, because this pod's server is neither waiting to start nor a candidate for promotion. See the agent's log.");a||await dR(t,
    e==="--empty");let v=a?"":aR(m,t.ordinal);return U((0,qa.join)(n,"promote"),e??""),g("promote",{pod:s},`: requested.${v} Follow the log of this pod's agent`)}async function iR(t,e,{
    used:n,accepted:r}){for(let s of r===void 0?[n]:[n,r]){let o={...e,...j(t,"agent",s)},i=await De(o,oR,sR,le);if(i.kind!=="denied")return i.kind==="reply"?String(
    i.reply):""}return""}function aR(t,e){let n=t[e],[r]=t.toSpliced(e,1).toSorted((o,i)=>(i.keys??-1)-(o.keys??-1));if(!n||!r)return"";let s=n.keys===0&&r.keys?sn(
    {kept:n,destroyed:r}):void 0;if(s)throw new Error(`Nothing was done. ${s}`);return` ${mu({kept:n,destroyed:r}).replace(`
    `,". ").replace(/ +/g," ")}.`}async function dR(t,e){let{memory:n,known:r}=JSON.parse(await He(t).catch(()=>"{}")),{report:s}=n?.member??{},o=Object.values(r?.agents??
    {}).map(u=>u.report),i=s&&_i(s,o,!0);if(i)throw new Error(`Nothing was done. ${i}`);if(s?.server==="recovering")return;let a=new ht(t.dataDir,t.persistent,t.snapshots),
    {position:d}=s??{},c=d||!t.persistent?void 0:await a.read("",void 0);if(c?fi(c):d?.isUnreadable)throw new Error("Nothing was done, because this server's data fi\
    les cannot be read. To recover their data, see the runbook 'A damaged data file'.");if(!(!(c?!Tt(c):d?.epoch===0)||e))throw new Error("Nothing was done, because\
     this server has no usable data. Promote a server that has data. See the runbook 'Manual promotion'.")}async function cR(t,e){let{incarnation:n}=JSON.parse(await He(
    t));if(n?.phase!=="receiving")throw new Error("The agent is starting, or is already promoting. Try again.");let{head:r=t.ordinal}=n;if(!t.hasServer||t.ordinal!==
    r)throw new Error(`While the topology imports data, only server ${r} can be promoted. Run promote in the pod of server ${r}.`);if(n.attached)throw new Error("A \
    mover or a restore Job is still attached to this server. Run 'cdkrs cutover' for a migration, or wait for the restore Job. To detach either instead, remove 'mig\
    rateFrom' or 'restore' from the topology, and wait 30 s.");let{load:s}=n;if(s&&s.state!=="complete"&&!e){let o=s.problem===void 0?"":` (${s.problem})`;throw new Error(
    `The copy of ${s.source} is incomplete${o}. Run 'promote --incomplete' to use the partial data anyway.`)}}function lR(t,e){let{tls:n,runDir:r,local:s}=t,o=(c,l)=>({
    host:c,port:l});if(!n)return o;let{value:i,fault:a}=at(n.dir,dt(t,n));if(!i)throw new Error(`tls: ${a}. Nothing was done.`);return Lr(t,new Kt({tls:n,runDir:r,local:s},
    i),e)??o}function ah(t,e=process.stdout){return n=>{e.write(`${JSON.stringify({time:new Date().toISOString(),program:t,...n})}
    `)}}var uR=3e4,pR=32,fR=ah("agent",process.stderr);function fe(t){fR({event:t.name,...t.fields,message:ud(t)})}var Oo=class{constructor(e,n=fe){this.now=e;this.emit=
    n}now;emit;reasons=new Map;loggedAt=new Map;set(e,n,r="waiting"){let s=this.now(),o=this.reasons.get(e);if(o?.reason!==n&&this.reasons.set(e,{reason:n,since:o?.
    since??s}),s-(this.loggedAt.get(n)??Number.NEGATIVE_INFINITY)<uR)return;this.loggedAt.delete(n),this.loggedAt.set(n,s);let[i]=this.loggedAt.keys();this.loggedAt.
    size>pR&&i!==void 0&&this.loggedAt.delete(i),this.emit(g(r,{},n))}clear(e){this.reasons.delete(e)}all(e){return{...e&&{server:e},...Object.fromEntries(this.reasons)}}};var dh=require("node:crypto"),ch=require("node:path");async function lh(t,e){let{passwordFile:n,sentinelPassword:r,passwordsDir:s,usersDir:o=""}=t;if(n===void 0)throw new Error("The topology has no password.");let i=o===
    ""?[]:it(t),d=[n,...typeof r=="object"?[r.file]:[],...i.map(u=>(0,ch.join)(o,u))].map(u=>{let{value:p,fault:f}=ue(u);if(p===void 0)throw new Error(`A new pod co\
    uld not use ${u}: ${f}.`);return p}),c=["passwords","sentinel-passwords"].map(u=>ie.load(s,{},u)),l=new hn(s,o,i);return{acceptedFor:await mR(t,i,e),isCurrent:d.
    includes(e)||c.some(u=>u?.used===e),isRotating:c.some(u=>u?.accepted)||i.some(u=>l.hashesOf(u).length>1)}}async function mR(t,e,n){let{local:r,hasServer:s,hasSentinel:o,
    redisPort:i,sentinelPort:a}=t,d=cr(t),c=new Set;for(let l of[...s?[i]:[],...o?[a]:[]]){let u=async(f,m)=>{let y=await De({host:r,port:l,tls:d},["AUTH",f,m],2500,
    le);if(y.kind==="reply")return!0;if(y.kind==="denied"&&y.message.startsWith("WRONGPASS"))return!1;throw new Error(`The login on port ${l} could not be tested: ${tt(
    y)}.`)},p=l===a&&await u("default",(0,dh.randomUUID)());for(let f of p?e:["default",...e])await u(f,n)&&c.add(f);t.users&&await u("agent",we(n,"agent"))&&c.add(
    "agent")}return[...c]}var uh=require("node:net");function ph(t){let e=t("master");return e?t("replica")?e.certain?"none":"unsure":"replica":"master"}var hR=5e3,yR=2e3,gR=1024,SR=/^\n{1,64}$/,
    Po=class{constructor(e){this.role=e}role;listeners=new Set;server;lastSent="unsure";async serve(e,n){let r=(0,uh.createServer)({noDelay:!0,keepAlive:!0,keepAliveInitialDelay:6e4},
    s=>this.accept(s));r.maxConnections=yR,await new Promise((s,o)=>{r.once("error",o),r.listen({port:e,...n.startsWith("*")?{}:{host:n.split(" ")[0]}},s)}),setInterval(
    ()=>this.send(),hR).unref(),this.server=r}update(){this.listeners.size>0&&this.role()!==this.lastSent&&this.send()}close(){this.server?.close();for(let e of this.
    listeners)e.destroy()}send(){if(this.listeners.size!==0){this.lastSent=this.role();for(let e of this.listeners)e.writableLength>gR?e.destroy():e.write(`${this.lastSent}\

    `)}}accept(e){e.on("error",()=>e.destroy()),e.on("close",()=>this.listeners.delete(e)),e.on("data",n=>SR.test(n.toString("latin1"))||e.destroy()),this.listeners.
    add(e),this.role()!==this.lastSent?this.send():e.write(`${this.lastSent}
    `)}};var Fh=require("node:fs"),Za=require("node:path");var Nh=require("node:fs/promises"),Ft=require("node:path");var vR=0x95ac9329ac4bc9b5n;var yn=new Int32Array(2048),gn=new Int32Array(8*256);for(let t=0;t<256;t++){let e=BigInt(t);for(let n=0;n<8;n++)e=e&1n?e>>1n^vR:e>>1n;yn[t]=Number(e>>32n),gn[t]=
    Number(e&0xffffffffn)}for(let t=256;t<8*256;t++){let[e,n]=[yn[t-256],gn[t-256]];yn[t]=e>>>8^yn[n&255],gn[t]=(n>>>8|e<<24)^gn[n&255]}function fh(t,e){return t[e]|
    t[e+1]<<8|t[e+2]<<16|t[e+3]<<24}function mh(t,e,n){return t[1792|e&255]^t[1536|e>>>8&255]^t[1280|e>>>16&255]^t[1024|e>>>24]^t[768|n&255]^t[512|n>>>8&255]^t[256|
    n>>>16&255]^t[n>>>24]}function Ka(t,e=Buffer.alloc(8)){let n=e.readInt32LE(0),r=e.readInt32LE(4);for(let o of t){let i=0;for(;i+8<=o.length;i+=8){let a=n^fh(o,i),
    d=r^fh(o,i+4);n=mh(gn,a,d),r=mh(yn,a,d)}for(;i<o.length;i++){let a=(n^o[i])&255;n=(n>>>8|r<<24)^gn[a],r=r>>>8^yn[a]}}let s=Buffer.allocUnsafe(8);return s.writeUInt32LE(
    n>>>0,0),s.writeUInt32LE(r>>>0,4),s}var R={string:0,list:1,set:2,sortedSetAsText:3,hash:4,sortedSet:5,module:7,hashZipmap:9,listZiplist:10,setIntset:11,sortedSetZiplist:12,hashZiplist:13,listQuicklist:14,
    stream:15,hashListpack:16,sortedSetListpack:17,listQuicklist2:18,stream2:19,setListpack:20,stream3:21,valkeyHashWithTtls:22,hashWithTtls:24,hashListpackWithTtls:25,
    stream4:26,stream5:27},hh=[R.stream5,R.stream4,R.stream3,R.stream2,R.stream],Y={lowest:128,slotInfo:244,function:245,moduleData:247,idle:248,frequency:249,aux:250,
    sizes:251,expiresMs:252,expires:253,database:254,end:255},To=9,Oe=8,Io=40,gt=class extends Error{};function Xa(){return[Buffer.from("REDIS0009"),Buffer.of(Y.end),Buffer.alloc(Oe)]}var F=class extends Error{};var ko=class{constructor(e){this.checksum=e}checksum;last=Buffer.alloc(0);add(e){let n=Buffer.concat([this.last,e]);return this.last=n.subarray(-(Oe+Io)),this.checksum=
    Ka([n.subarray(0,n.length-this.last.length)],this.checksum),e}check(){let e=/^[0-9a-f]{40}$/.test(this.last.subarray(-Io).toString("latin1")),n=e?this.last.subarray(
    0,-Io):this.last;if(n.at(-Oe-1)!==Y.end&&!e)throw new F("the dump is truncated");wR(n.subarray(-Oe),Ka([n.subarray(0,-Oe)],this.checksum))}};function wR(t,e){if(!t.
    every(r=>r===0)&&!t.equals(e))throw new F("the dump is damaged: its checksum does not match")}var bR=6,ER=255;function*yh(t){let e=bR;for(;e<t.length&&t[e]!==ER;){let{value:n,size:r}=RR(t,e);yield n,e+=r+AR(r)}}function RR(t,e){let n=t[e],r=(o,i)=>({value:t.
    subarray(e+o,e+o+i),size:o+i}),s=(o,i)=>({value:Buffer.from(String(i)),size:o});if(n<128)return s(1,n);if(n<192)return r(1,n&63);if(n<224){let o=(n&31)<<8|t[e+1];
    return s(2,o>=4096?o-8192:o)}if(n<240)return r(2,(n&15)<<8|t[e+1]);if(n===240)return r(5,t.readUInt32LE(e+1));if(n===241)return s(3,t.readInt16LE(e+1));if(n===242)
    return s(4,t.readIntLE(e+1,3));if(n===243)return s(5,t.readInt32LE(e+1));if(n===244)return s(9,t.readBigInt64LE(e+1));throw new F(`invalid listpack element pref\
    ix ${n}`)}function AR(t){return t<=127?1:t<16383?2:t<2097151?3:t<268435455?4:5}var gh=[R.valkeyHashWithTtls,R.hashWithTtls,R.hashListpackWithTtls];function*Sh(t,e,n){let r=e===R.valkeyHashWithTtls?0:yield*t.time();if(e===R.hashListpackWithTtls)
    return MR(yield*t.string(),n);let s=yield*t.length();n.count?.(s);for(let o=s;o>0;o--){let i=e===R.hashWithTtls?yield*t.length():0,a=t.stringNow()??(yield*t.string()),
    d=t.stringNow()??(yield*t.string());if(e===R.hashWithTtls)n.field(a,d,i>0?r+i-1:void 0);else{let c=yield*t.time();n.field(a,d,c>=0?c:void 0)}}}function MR(t,e){
    let n=[...yh(t)];if(n.length%3!==0)throw new F("a hash has an incomplete field");e.count?.(n.length/3);for(let r=0;r<n.length;r+=3)e.field(n[r],n[r+1],Number(n[r+
    2])||void 0)}var lr=class extends Error{constructor(n,r){super(n);this.key=r}key},vh={fork:11,valkey:80},IF={redis:[{since:"8.8",rdbVersion:14,newestType:R.stream5,hasFieldTtls:!0},
    {since:"8.6",rdbVersion:13,newestType:R.stream4,hasFieldTtls:!0},{since:"7.4",rdbVersion:12,newestType:R.hashListpackWithTtls,hasFieldTtls:!0},{since:"7.2",rdbVersion:11,
    newestType:R.stream3,hasFieldTtls:!1},{since:"7.0",rdbVersion:10,newestType:R.stream2,hasFieldTtls:!1}],valkey:[{since:"9.0",rdbVersion:vh.valkey,newestType:R.stream3,
    hasFieldTtls:!0},{since:"7.2",rdbVersion:vh.fork,newestType:R.stream3,hasFieldTtls:!1}]},kF={rdbVersion:9,newestType:R.stream,hasFieldTtls:!1};var xR=88;function wh(t,e){if(e<0||e>xR*t.length)throw new F("a compressed string has an invalid length");let n=Buffer.allocUnsafe(e),r=0,s=0;for(;r<t.length;){
    let o=t[r++];if(o<32){for(let d=o+1;d>0;d--)n[s++]=t[r++];continue}let i=o>>5;i===7&&(i+=t[r++]);let a=s-((o&31)<<8)-t[r++]-1;if(a<0)throw new F("a compressed s\
    tring has an invalid back-reference");for(let d=i+2;d>0;d--)n[s++]=n[a++]}if(s!==e||r!==t.length)throw new F("a compressed string has an invalid length");return n}var OR={[-1]:1,[-2]:2,[-3]:4},bh=-4,ur=class{bytes=Buffer.alloc(0);end=0;at=0;kept;discarded=0;get position(){return this.discarded+this.at}feed(e){let n=this.kept??
    this.at,r=this.end-n;if(r>0&&this.end+e.length<=this.bytes.length){this.end+=e.copy(this.bytes,this.end);return}if(r===0)this.bytes=e;else{let s=Buffer.allocUnsafeSlow(
    Math.max(r+e.length,2*r));this.bytes.copy(s,0,n,this.end),e.copy(s,r),this.bytes=s}this.end=r+e.length,this.discarded+=n,this.at-=n,this.kept!==void 0&&(this.kept=
    0)}keep(){this.kept=this.at}cut(){let e=this.kept??this.at;return this.kept=void 0,this.bytes.subarray(e,this.at)}rewind(){this.at=this.kept??this.at,this.kept=
    void 0}skipAvailable(){this.at=this.end}peekNow(){return this.at<this.end?this.bytes[this.at]:void 0}byteNow(){return this.at<this.end?this.bytes[this.at++]:void 0}stringNow(){
    let e=this.skipStringNow();return e===void 0?void 0:this.bytes.subarray(this.at-e,this.at)}skipStringNow(){let{bytes:e,at:n,end:r}=this,s=e[n];if(r-n<2||s>=128)
    return;let o=s<64,i=o?s:(s&63)<<8|e[n+1],a=n+(o?1:2)+i;if(!(a>r))return this.at=a,i}*peek(){for(;this.at===this.end;)yield;return this.bytes[this.at]}*byte(){for(;this.
    at===this.end;)yield;return this.bytes[this.at++]}*skip(e){if(e<0)throw new F("a length is negative");let n=e;for(;this.end-this.at<n;)n-=this.end-this.at,this.
    at=this.end,yield;this.at+=n}*take(e){if(e<0)throw new F("a length is negative");for(;this.end-this.at<e;)yield;return this.at+=e,this.bytes.subarray(this.at-e,
    this.at)}*time(){return Number((yield*this.take(8)).readBigInt64LE())}*length(){let e=this.byteNow()??(yield*this.byte());if(e<64)return e;if(e<128)return(e&63)<<
    8|(this.byteNow()??(yield*this.byte()));if(e===128)return(yield*this.take(4)).readUInt32BE();if(e===129)return Number((yield*this.take(8)).readBigUInt64BE());if(e>=
    192)return-1-(e&63);throw new F(`invalid length prefix ${e}`)}*bigLength(){return(yield*this.peek())!==129?BigInt(yield*this.length()):(yield*this.take(9)).readBigUInt64BE(
    1)}*skipString(){if(this.skipStringNow()!==void 0)return;let e=yield*this.length();if(e!==bh)return yield*this.skip(e>=0?e:Eh(e));let n=yield*this.length();yield*this.
    length(),yield*this.skip(n)}*string(){let e=yield*this.length();if(e>=0)return yield*this.take(e);if(e===bh){let r=yield*this.length(),s=yield*this.length();return wh(
    yield*this.take(r),s)}let n=Eh(e);return Buffer.from(String((yield*this.take(n)).readIntLE(0,n)))}};function Eh(t){let e=OR[t];if(e===void 0)throw new F(`unknown string encoding ${-1-t}`);return e}var HF=64*1024;function Rh(t){let e=Number(/^(?:REDIS0|VALKEY)(\d{3})$/.exec(t.toString("latin1",0,To))?.[1]);if(!(e>0))throw new F("the file is not an RDB file");return e}var Ah="vectorset";function PR(t){return JSON.stringify(t.toString("utf8",0,200))}function TR(t,e,n){return new lr(`${t.name} cannot hold the key ${PR(e)}: it ${n}\
    . Delete or convert the key, or use the source's engine.`,e)}function Mh(t,e,n){if(!(t.modules.filter(s=>s===Ah==(e===Ah)).length>0))throw n?TR(t,n,`has the mod\
    ule type ${e}`):new lr(`${t.name} cannot load global module data (such as search indexes) of type ${e}. Use an image that has the module, or drop that data on t\
    he source.`)}var Oh=16,za=8,IR=new Set([R.string,R.hashZipmap,R.listZiplist,R.setIntset,R.sortedSetZiplist,R.hashZiplist,R.hashListpack,R.sortedSetListpack,R.setListpack]);function*Ph(t,e){
    if(IR.has(e))return yield*t.skipString();if(hh.includes(e))return yield*_R(t,e,(n,r)=>r);switch(e){case R.list:case R.set:case R.listQuicklist:return yield*Qa(t,
    yield*t.length());case R.hash:return yield*Qa(t,2*(yield*t.length()));case R.sortedSetAsText:return yield*St(t,function*(){yield*t.skipString();let n=yield*t.byte();
    n<253&&(yield*t.skip(n))});case R.sortedSet:return yield*St(t,function*(){yield*t.skipString(),yield*t.skip(8)});case R.listQuicklist2:return yield*St(t,function*(){
    yield*t.length(),yield*t.skipString()});default:throw new gt(`value type ${e}`)}}function*St(t,e){for(let n=yield*t.length();n>0;n--)yield*e()}function*Ve(t,e){
    for(let n=e;n>0;n--)yield*t.length()}function*Qa(t,e){for(let n=e;n>0;n--)t.skipStringNow()===void 0&&(yield*t.skipString())}var kR="ABCDEFGHIJKLMNOPQRSTUVWXYZa\
    bcdefghijklmnopqrstuvwxyz0123456789-_";function*_o(t){let e=(yield*t.bigLength())>>10n;return Array.from({length:9},(n,r)=>kR[Number(e>>BigInt(48-6*r)&63n)]).join(
    "")}function*No(t){for(let e=yield*t.length();e!==0;e=yield*t.length())if(e===1||e===2)yield*t.length();else if(e===3)yield*t.skip(4);else if(e===4)yield*t.skip(
    8);else if(e===5)yield*t.skipString();else throw new F(`invalid tag ${e} in a module's data`)}function*_R(t,e,n){yield*Qa(t,2*(yield*t.length())),yield*Ve(t,3),
    e>=R.stream2&&(yield*n(R.stream2,Ve(t,5))),yield*St(t,()=>NR(t,e,n)),e>=R.stream4&&(yield*n(R.stream4,CR(t)))}function*NR(t,e,n){yield*t.skipString(),yield*Ve(t,
    2),e>=R.stream2&&(yield*n(R.stream2,Ve(t,1))),yield*St(t,function*(){yield*t.skip(Oh+za),yield*t.length()}),yield*St(t,function*(){yield*t.skipString(),yield*t.
    skip(za),e>=R.stream3&&(yield*n(R.stream3,t.skip(za))),yield*xh(t)}),e>=R.stream5&&(yield*n(R.stream5,xh(t)))}function*xh(t){let e=yield*t.length();return yield*t.
    skip(Oh*e),e>0}function*CR(t){yield*Ve(t,2),yield*St(t,function*(){yield*t.skipString(),yield*St(t,function*(){yield*t.skipString(),yield*Ve(t,2)})}),yield*Ve(t,
    2)}function*Th(t,e){let n=yield*t.byte();switch(n){case Y.database:return{database:yield*t.length()};case Y.expiresMs:return{expiresAt:yield*t.time()};case Y.expires:
    return{expiresAt:1e3*(yield*t.take(4)).readInt32LE()};case Y.idle:return{idle:yield*t.length()};case Y.frequency:return{frequency:yield*t.byte()};case Y.function:
    return{library:yield*t.string()};case Y.sizes:return yield*Ve(t,2),{};case Y.slotInfo:return yield*Ve(t,3),{};case Y.aux:return yield*t.skipString(),yield*t.skipString(),
    {};case Y.moduleData:{let r=yield*_o(t);return e&&Mh(e,r),yield*No(t),{}}default:throw new gt(`opcode ${n}`)}}var Ja=class extends ur{*skipString(){yield*(yield*this.peek())===LR?this.string():super.skipString()}},LR=195;async function Ih(t,e){let n=new Ja,r={end:0,keys:0,
    announcedKeys:0},s=r;function*o(){Rh(yield*n.take(To));let a=0;for(let d=yield*n.peek();d!==Y.end;d=yield*n.peek())d>=Y.lowest?a+=yield*DR(n,d):(yield*FR(n),s=r,
    r={end:n.position,keys:r.keys+1,announcedKeys:a});if(e-n.position>1+Oe)throw new F("the end marker is not at the end")}let i=o();try{for await(let a of t)if(n.feed(
    Buffer.from(a)),i.next().done)break;return r}catch(a){if(!(a instanceof F||a instanceof gt))throw a;return s}}function*DR(t,e){if(e!==Y.sizes)return yield*Th(t),
    0;yield*t.skip(1);let n=yield*t.length();return yield*t.length(),n}function*FR(t){let e=t.position,n=yield*t.byte();if(yield*t.skipString(),n===R.module?(yield*_o(
    t),yield*No(t)):gh.includes(n)?yield*Sh(t,n,{field:()=>{}}):yield*Ph(t,n),t.position-e===3)throw new F("the dump is filled with zeros")}var kh=Buffer.from(`\r
    *`);async function Ch(t,e,n){let{base:r,increments:s,position:o,fault:i}=await sr(t,"",e),a=await jR(r),d=await BR(t.path,s,n),c=[...i===void 0?[]:[`Damage: ${i}\
    .`],...a.report,...d.report,o.epoch>0?`The files end at epoch ${o.epoch}, offset ${o.offset}, plus ${o.bytes} bytes.`:"The files do not show how up to date they\
     are."],l=Wr({base:or,increments:[ir]});return{report:c,isDamaged:i!==void 0||!a.isIntact,async write(u){await ee((0,Ft.join)(u,or),_h(a)),await ee((0,Ft.join)(
    u,ir),_h(d)),await ee((0,Ft.join)(u,ct),l)}}}async function*_h({pieces:t}){for(let e of t)yield*Buffer.isBuffer(e)?[e]:je(e.path,e)}async function jR(t){if(t===
    void 0)return{pieces:Xa(),report:["MISSING: the base file, with every key from before the last rewrite."]};let e=(0,Ft.basename)(t),{size:n}=await(0,Nh.stat)(t);
    if(await $R(t,n))return{pieces:[{path:t,start:0,end:n}],report:[`${e}: intact.`],isIntact:!0};let r=je(t,{start:0,end:await Ur(t)}),{end:s,keys:o,announcedKeys:i}=await Ih(
    r,n);if(o===0)return{pieces:Xa(),report:[`${e}: MISSING: all keys.`]};let a=Buffer.concat([Buffer.of(Y.end),Buffer.alloc(Oe)]),d=s+a.length===n?`all ${o} keys a\
    re readable. ALTERED: the checksum does not match, so at least one key or value is wrong.`:`${o} keys are readable. MISSING: ${i-o} keys, and all databases afte\
    r byte ${s}.`;return{pieces:[{path:t,start:0,end:s},a],report:[`${e}: ${d}`]}}async function $R(t,e){let n=new ko(Buffer.alloc(Oe));for await(let r of je(t,{start:0,
    end:e}))n.add(r);try{return n.check(),!0}catch(r){if(r instanceof F)return!1;throw r}}async function BR(t,e,n){let r=[],s=[],o=!1;for(let i of e){let{name:a,size:d,
    readable:c,hasGap:l,isAltered:u,lostBytes:p,end:f}=i,m=(0,Ft.join)(t,a),y=n?c.slice(0,1):await WR(m,i),v=o?[]:y.filter(w=>w.start<w.end);for(let w of v){let P=w.
    start>0&&c.includes(w);r.push(...P?[cl]:[],{path:m,...w})}let S=Math.max(d,f+p),A=[{end:0},...v].map((w,P)=>({start:w.end,end:v[P]?.start??S})).filter(w=>w.start<
    w.end&&w.end-w.start!==zr.length);for(let w of A)s.push(`${a}: MISSING: the writes in bytes ${w.start} to ${w.end} of ${S}.`);u&&!l?s.push(`${a}: ALTERED: the c\
    hecksum does not match, so at least one write is wrong.`):A.length===0&&s.push(`${a}: intact.`),o||=n&&A.length>0}return{pieces:r,report:s}}async function WR(t,{
    readable:e,hasGap:n,size:r}){let s=[];for(let[o,i]of e.entries()){let a=n&&await UR(t,{start:i.end,end:e[o+1]?.start??r});s.push(i,...a?[a]:[])}return s}async function UR(t,e){
    let n=new Zt(void 0);for(let r=e.start;r<e.end;){let s=await Jt(t,{start:r,end:e.end},kh);if(s===void 0)break;let o=s+kh.length-1,{end:i,lastCommand:a,invalidAt:d=e.
    end}=await n.scan(t,{start:o,end:e.end},!1);if(i>o&&d===e.end)return{start:o,end:i};r=a}}var Lh=["--apply","--stop-at-damage"];async function jh(t,e,n){let r=e.find(m=>!Lh.includes(m));if(r!==void 0)throw new Error(`salvage has no option '${r}'. Use\
     ${Lh.join(" or ")}.`);let{dataDir:s,runDir:o,persistent:i,snapshots:a}=t,d=new ht(s,i,a),c=mt(s)?.id,{data:l}=await d.read("",void 0,c),u=l.there?await rr(s):d.
    damagedSource();if(!u)throw new Error("This server has no data files, so there is nothing to salvage.");let p=await Ch(u,c,e.includes("--stop-at-damage"));l.repair===
    "shortened"&&l.fault===void 0&&n("MISSING: the last writes, which were lost with the end of a file.");for(let m of p.report)n(m);if(!e.includes("--apply"))return n(
    "Nothing was changed. With --apply, this server becomes the master.");let{isUnreadable:f}=await Dh(t);(p.isDamaged||f)&&(await d.stageSalvaged(p.write),await Dh(
    t)),U((0,Za.join)(o,"promote"),f?"--empty":""),n("The server will become the master with this data. Follow the log of this pod's agent.")}async function Dh(t){let{
    memory:e}=JSON.parse(await He(t)),{report:n}=e?.member??{};if(!((0,Fh.existsSync)((0,Za.join)(t.runDir,"redis.waiting"))&&n?.server==="stopped")||!n.position||n.
    choice||!n.ballot.isWritable)throw new Error("Nothing was done, because this server is not waiting for a master. If the topology has a master, the server syncs \
    from it. Otherwise, delete this pod, and run the command again.");return n.position}var $h=500;async function Bh(t,e,n){let{sentinelPassword:r}=t;return r==="same"?e:ed(t,r==="none"?void 0:r.file,"sentinel-passwords",n)}async function ed(t,e,n,r){
    if(e===void 0)return ie.none();for(;;){let s=ue(e),o=ie.load(t.passwordsDir,s,n);if(o)return o;r.set("agent",s.missing?eu:`password: ${s.fault}`,s.missing?"wait\
    ing":"error"),await new Promise(i=>setTimeout(i,$h))}}async function Wh(t,e){let{tls:n,runDir:r,local:s}=t;if(n)for(;;){let{value:o,fault:i="",missing:a}=at(n.dir,
    dt(t,n));if(o)return t.exporter!==void 0&&Ke(t)&&!pc(o,s)&&fe(g("error",{},`certificate: it does not include ${s}, so this pod's exporter cannot connect to the \
    server`)),new Kt({tls:n,runDir:r,local:s},o);e.set("agent",`tls: ${i}`,a?"waiting":"error"),await new Promise(d=>setTimeout(d,$h))}}var pr=require("node:net");var HR={connections:2e3,firstByteMs:1e4,bufferedBytes:24*1024*1024,lingerMs:1e4,retryMs:50},VR=22,GR=3e5,YR=4,qR=511,Co=class{constructor(e){this.props=e;this.limits=
    {...HR,...e.limits},this.heartbeat=setInterval(()=>this.closeIfStalled(),e.staleMs/YR)}props;server;limits;pairs=new Set;bufferedBytes=0;timer;probing;ended=!1;fault;ranAt=performance.
    now();heartbeat;start(){this.tryToOpen()}get of(){return this.props.of}get isOpen(){return this.server?.listening===!0}get status(){return{open:this.isOpen,connections:this.
    pairs.size}}end(){this.ended=!0,clearTimeout(this.timer),clearInterval(this.heartbeat),this.close()}closeIfStalled(){let e=performance.now(),n=e-this.ranAt>this.
    props.staleMs;return this.ranAt=e,n?(this.props.stalled(),this.server&&(this.close(),this.tryToOpen()),!0):!1}async tryToOpen(){this.ended||this.server||(this.props.
    mayOpen()&&await this.engineListens()&&await this.open(),!this.server&&!this.ended&&(this.timer=setTimeout(()=>this.tryToOpen(),this.limits.retryMs)))}open(){let{
    port:e,bind:n}=this.props,s=(0,pr.createServer)({allowHalfOpen:!0,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:GR},o=>this.admit(o));return s.maxConnections=this.
    limits.connections,this.server=s,new Promise(o=>{s.on("error",a=>{this.logError(a.message),!s.listening&&(this.server===s&&(this.server=void 0),o())});let i=n.startsWith(
    "*")?{}:{host:n.split(" ")[0]};s.listen({port:e,backlog:qR,...i},()=>{this.fault=void 0,o()})})}logError(e){e!==this.fault&&this.props.log(g("error",{},`${this.
    props.of} listener: ${e}`)),this.fault=e}close(){let{server:e}=this;this.server=void 0,e?.listening?e.close():e?.once("listening",()=>e.close());for(let n of this.
    pairs)n.destroy()}admit(e){let{inside:n}=this.props,r=new td(e,n,this.limits,{ended:()=>this.pairs.delete(r),engineEnded:()=>this.checkEngine(),closeIfStalled:()=>this.
    closeIfStalled(),addBuffered:s=>{this.bufferedBytes+=s},isFull:()=>this.bufferedBytes>this.limits.bufferedBytes});this.pairs.add(r)}async checkEngine(){await this.
    engineListens()||!this.server||(this.close(),await this.tryToOpen())}engineListens(){return this.probing??=KR(this.props.inside).finally(()=>{this.probing=void 0}),
    this.probing}};function KR({host:t,plain:e}){return new Promise(n=>{let r=(0,pr.connect)({host:t,port:e}),s=i=>{clearTimeout(o),r.destroy(),n(i)},o=setTimeout(()=>s(
    !0),1e3);r.once("connect",()=>s(!0)),r.once("error",({code:i})=>s(i!=="ECONNREFUSED"&&i!=="ECONNRESET"))})}var td=class{constructor(e,n,r,s){this.outer=e;this.inside=
    n;this.limits=r;this.events=s;this.timer=setTimeout(()=>this.destroy(),r.firstByteMs),e.on("error",()=>this.destroy()),e.once("close",()=>this.destroy()),e.once(
    "end",()=>{this.inner||this.destroy()}),e.once("data",o=>this.route(o))}outer;inside;limits;events;inner;timer;bufferedBytes=0;isDestroyed=!1;isClosing=!1;destroy(){
    this.isDestroyed||(this.isDestroyed=!0,clearTimeout(this.timer),this.outer.destroy(),this.inner?.destroy(),this.events.addBuffered(-this.bufferedBytes),this.events.
    ended())}route(e){clearTimeout(this.timer);let{host:n,plain:r,tls:s}=this.inside,{outer:o}=this,i=e[0]===VR?s:r,a=(0,pr.connect)({host:n,port:i,noDelay:!0,allowHalfOpen:!0});
    this.inner=a,a.on("error",()=>this.onEngineClosed()),a.once("end",()=>this.onEngineClosed()),a.once("close",()=>this.onEngineClosed()),this.forward(a,e,o),o.on(
    "data",d=>this.forward(a,d,o)),o.once("end",()=>a.end()),a.on("data",d=>this.forward(o,d,a))}forward(e,n,r){if(this.events.closeIfStalled()||e.write(n))return;r.
    pause();let s=e.writableLength;if(this.bufferedBytes+=s,this.events.addBuffered(s),this.events.isFull()){this.destroy();return}e.once("drain",()=>{this.isDestroyed||
    (this.bufferedBytes-=s,this.events.addBuffered(-s),r.resume())})}onEngineClosed(){if(this.isDestroyed||this.isClosing)return;this.isClosing=!0;let{outer:e}=this;
    (e.readableEnded?Promise.resolve():this.events.engineEnded()).then(()=>{if(this.isDestroyed)return;let r=setTimeout(()=>this.destroy(),this.limits.lingerMs);e.once(
    "close",()=>clearTimeout(r)),e.destroySoon()})}};var XR="usage: agent.cjs [promote [--incomplete | --empty] | salvage [--apply] [--stop-at-damage] | status | connect [SERVICE:PORT...] | switchover | cli-login \
    | test-password | diagnose SCAN_MS]";async function zR(t){let e=xm(process.env);if(t.length===0)return QR(e);if(t[0]==="connect"){let n=await Tm(e,t.slice(1));process.
    stdout.write(`${JSON.stringify(n)}
    `,()=>process.exit(0));return}if(t[0]==="switchover")return Lo(()=>am(e,t.slice(1)));if(t[0]==="salvage")return jh(e,t.slice(1),console.log);if(t[0]==="cli-logi\
    n")return Lo(async()=>wm(e,t.slice(1)));if(t[0]==="test-password")return Lo(()=>lh(e,(0,Uh.readFileSync)(0,"utf8")));if(t[0]==="diagnose")return Lo(()=>Bm(e,Number(
    t[1])||0));if(!["promote","promote --incomplete","promote --empty","status"].includes(t.join(" ")))throw new Error(`${XR}, got '${t.join(" ")}'`);t[0]==="promot\
    e"?fe(await ih(e,t[1])):process.stdout.write(await He(e))}async function Lo(t){try{console.log(JSON.stringify(await t()))}catch(e){console.error(e.message),process.
    exitCode=1}}async function QR(t){Vl(t,fe);let e=new yo,n=new Oo(()=>e.realNow()),r=new Ro,s,o={hasNames:!1},i=[],a=t.hasServer&&t.persistent?new xo(t.dataDir):void 0,
    d=zm(e,n,{start:o,volume:a,listeners:i,transition:t.tls?.transition?.stage},()=>s);await nh({port:t.agentPort,bind:t.bind,endpoints:d,longPolls:r});let c=new Po(
    ()=>ph(d.readyz));t.hasServer&&await c.serve(t.rolePort,t.bind);let l=()=>yd({settings:t,waiting:Ge=>n.set("agent",Ge)}),u=t.tls&&await l();u&&gd(t,u),o.hasNames=
    !0;let p=await ed(t,t.passwordFile,"passwords",n),f=await Bh(t,p,n),m=await Wh(t,n),y=u??await l();n.clear("agent");let v=_r(t,y),S=sh(t,v),A=Rf(t,y,v,wr(t.runDir)),
    w=Lr(t,m,y),{usersDir:P,passwordsDir:G}=t,$=P===void 0?void 0:new hn(G,P,it(t)),E=new Er(t,p,$);await mf(t.dataDir,fe),s=new po({settings:t,plan:S,passwords:p,sentinelPasswords:f,
    tlsStore:m,endpointOf:w,memberNames:A,accounts:E,userPasswords:$,clock:e,log:fe,changed:()=>s?.changed()},n,()=>{r.recheck(),c.update()}),fe(g("agent-started",{
    address:S.me,ordinal:S.ordinal,components:`${t.hasServer?"server":""}${t.hasSentinel?" sentinel":""}`})),await s.start(),i.push(...JR(t,s));for(let Ge of i)Ge.start();
    let me=await Rd({settings:t},y);fe(g("addresses-changed",{names:Object.keys(me).join(","),to:Object.values(me).join(",")})),process.exit(0)}function JR(t,e){let{
    bind:n,redisPort:r,sentinelPort:s,hasServer:o,hasSentinel:i,downAfter:a}=t,d={bind:n,staleMs:a,log:fe,stalled:()=>e.stalled()},c=(l,u)=>{let p=Cr(t,l);return p?
    [new Co({...d,of:l,port:u,inside:p,mayOpen:()=>e.mayAdmitClients(l)})]:[]};return[...o?c("redis",r):[],...i?c("sentinel",s):[]]}function Hh(t){let{message:e,stack:n=""}=t instanceof
    Error?t:new Error(String(t)),[,r=""]=n.split(`
    `);fe(g("error",{},`${e} ${r.trim()}`)),process.exit(1)}for(let t of["SIGTERM","SIGINT"])process.on(t,()=>process.exit(0));process.on("uncaughtException",Hh);process.
    on("unhandledRejection",Hh);zR(process.argv.slice(2)).catch(t=>{fe(g("error",{},t.message)),process.exit(1)});
immutable: true

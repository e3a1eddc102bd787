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
  name: application-agent-55a8df64
data:
  agent.cjs: |
    // Joins and runs the 2 parts of program c7777fc1, which is too large for one ConfigMap.
    const read = (_, index) => require('node:fs').readFileSync(__filename + '.part' + (index + 1), 'utf8');
    const scope = { exports, require, module, __filename, __dirname };
    require('node:vm')
      .compileFunction(Array.from({ length: 2 }, read).join(''), Object.keys(scope), { filename: __filename })
      .apply(exports, Object.values(scope));
  agent.cjs.part1: |
    "use strict";var Sp=require("node:fs");var fn=require("node:fs"),zs=require("node:path");function He(t){let e=new Map;for(let n of t.split(/\r?\n/)){let r=n.indexOf(":");r>0&&!n.startsWith("#")&&e.set(n.slice(0,r),n.slice(r+1))}return e}function ot(t){
    let e=He(t),n=e.get("role");if(n===void 0)return;let r=n==="slave",o=e.get("master_link_status")==="up";return{role:r?"replica":"master",loading:e.get("loading")===
    "1",offset:rt(e,r?"slave_repl_offset":"master_repl_offset",0),priority:rt(e,"slave_priority",-1),master:e.get("master_host")??"",linkUp:o,syncing:e.get("master_\
    sync_in_progress")==="1",heardMs:r?Mo(e,"master_last_io_seconds_ago"):0,linkDownMs:r&&!o?Mo(e,"master_link_down_since_seconds"):0,replicas:Np(e).map(({host:s,offset:i,
    lagMs:a,state:d})=>({address:s,offset:i,lagMs:a,online:d==="online"})),changes:rt(e,"rdb_changes_since_last_save",0),rewriting:e.get("aof_rewrite_in_progress")===
    "1"||e.get("aof_rewrite_scheduled")==="1"}}function Np(t){let e=[];for(let[n,r]of t){if(!/^slave\d+$/.test(n))continue;let o=new Map(r.split(",").map(s=>s.split(
    "=",2)));e.push({host:o.get("ip")??"",port:rt(o,"port",0),state:o.get("state")??"",offset:rt(o,"offset",0),lagMs:Mo(o,"lag")})}return e}function rt(t,e,n){let r=Number(
    t.get(e)??Number.NaN);return Number.isNaN(r)?n:r}function Mo(t,e){let n=rt(t,e,-1);return n<0?Number.POSITIVE_INFINITY:n*1e3}function B(t){return Array.isArray(t)}function mi(t){let e=t.split(" ",1)[0]??"";return e==="LOADING"||e==="BUSY"||e==="MASTERDOWN"||e==="MISCONF"||t.startsWith(
    "ERR max number of clients")?"busy":e==="WRONGPASS"||e==="NOAUTH"||e==="NOPERM"?"denied":"error"}function wn(t){return t.kind!=="silent"?t.message:t.message??`n\
    o reply within ${Math.round(t.afterMs)} ms`}function fe(t){let e=ke(t),n=r=>Number(e.get(r)??-1);return{master:Eo(e),configEpoch:n("config-epoch"),quorum:n("quorum"),downAfterMs:n("down-after-milliseconds"),
    replicaCount:n("num-slaves"),otherSentinelCount:n("num-other-sentinels"),failoverState:e.get("failover-state")??"",heardMs:n("last-ok-ping-reply"),pingPendingMs:n(
    "last-ping-sent")}}function bn(t){return B(t)?t.map(e=>Eo(ke(e))):[]}function st(t){return(B(t)?t.map(ke):[]).map(n=>({...Eo(n),priority:Number(n.get("slave-pri\
    ority")??-1),linkUp:n.get("master-link-status")==="ok",master:(n.get("master-host")??"").replace("?",""),...n.get("role-reported")==="master"&&{reportedMaster:!0}}))}
    function An(t){if(!B(t)||typeof t[0]!="string")return;let e=Number(t[1]);return e>0&&e<65536?{host:t[0],port:e}:void 0}function ke(t){let e=new Map;if(B(t))for(let n=0;n+1<t.length;n+=2)e.set(String(t[n]),String(t[n+1]));return e}function Eo(t){return{id:t.get("runid")??"",host:t.
    get("ip")??"",port:Number(t.get("port")??0),flags:(t.get("flags")??"").split(",").filter(e=>e!=="")}}function fi(t,e){let{current:n,resolved:r,former:o,now:s}=t,i=Object.entries(r).filter(([c,l])=>l!==n[c]);if(i.length===0)return{};let a=Object.fromEntries(i);return!e||
    JSON.stringify(e.changed)!==JSON.stringify(a)?{pending:{changed:a,since:s}}:i.some(([,c])=>o.includes(c))&&s-e.since<45e3?{pending:e}:{adopt:a}}function hi(t,e,n){
    let{master:r,sentinel:o,isChangingMaster:s}=t,i=Cp(t),{restartedAt:a}=e,d=o?.isOutdated?e.outdatedSince??n:void 0,c=r!==void 0&&!r.listsFormerReplica&&!s,u=d!==
    void 0&&n-d>=1e4||c&&(o?.isOutdated||o?.listsFormerReplica),p=a===void 0||n-a>=1e4;return u&&p?{orders:[...i,"restart-sentinel"],memory:{restartedAt:n}}:{orders:i,
    memory:{outdatedSince:d,restartedAt:a}}}function Cp({replica:t,master:e,isChangingMaster:n}){return!t||!e||t.isSyncing||n?[]:t.usesFormerMaster?["follow-new-add\
    ress"]:e.listsThisReplicaAsFormer?["reconnect-to-master"]:[]}function Ge(t,e,n){return t-n<=Math.min(250,e*.25)}var j=class{constructor(e){this.period=e}period;doneAt=Number.NEGATIVE_INFINITY;get due(){return this.doneAt+
    this.period}startIfDue(e){return Ge(this.due,this.period,e)?(this.doneAt=e,!0):!1}makeDue(){this.doneAt=Number.NEGATIVE_INFINITY}};var Lp={};function h(t,e=Lp,n=""){return{name:t,fields:e,text:n}}function yi({name:t,fields:e,text:n}){let r=t;for(let[o,s]of Object.entries(e))s!==void 0&&(r+=
    ` ${o}=${s}`);return n===""?r:/^[:;,]/.test(n)?r+n:`${r} ${n}`}var xo=require("node:fs"),We=require("node:path"),Ei=require("node:timers/promises");var Re=require("node:fs"),Vt=require("node:fs/promises"),gi=require("node:path"),Ro=384;function $(t,e){let n=`${t}.new`;(0,Re.writeFileSync)(n,e,{mode:Ro}),(0,Re.renameSync)(
    n,t)}async function Ye(t,e){let n=`${t}.new`,r=await(0,Vt.open)(n,"w",Ro);try{await r.writeFile(e),await r.sync()}finally{await r.close()}await(0,Vt.rename)(n,t),
    await Bt((0,gi.dirname)(t))}async function Bt(t){let e=await(0,Vt.open)(t,"r");try{await e.sync()}finally{await e.close()}}function x(t){try{return(0,Re.readFileSync)(
    t,"utf8")}catch{return}}function H(t){(0,Re.rmSync)(t,{force:!0})}function ne(t,e){(0,Re.writeFileSync)(t,e,{mode:Ro})}var vi=require("node:dns/promises"),Ne=require("node:fs"),Mn=require("node:net"),Oo=require("node:path"),wi=require("node:timers/promises");var Dp="hosts",jp=500;async function bi(t){let{settings:e,resolve:n=Io,everyMs:r=jp}=t,o=To(e);if(o)return o;let s=[...new Set([...e.servers,...e.sentinels])],i=new Map,
    a=new Set,d=async u=>{a.has(u)||i.has(u)||(a.add(u),await n(u).then(p=>i.set(u,p),()=>{}),a.delete(u))};for(;;){let u=(0,wi.setTimeout)(r);await Promise.race([Promise.
    all(s.map(d)),u]);let p=s.filter(m=>!i.has(m));if(p.length===0)break;t.waiting(`names do not resolve: ${p.join(" ")} (check that the Service exists, that DNS wo\
    rks, and that the NetworkPolicies allow DNS)`),await u}let c=u=>u.map(p=>i.get(p)),l={servers:c(e.servers),sentinels:c(e.sentinels)};return Po(e,l),l}function Po(t,{
    servers:e,sentinels:n}){$(Mi(t),`${e.join(" ")}
    ${n.join(" ")}
    `)}async function Io(t){return(0,Mn.isIP)(t)!==0?t:(await(0,vi.lookup)(t)).address}function Ai({servers:t,sentinels:e,runDir:n},r){let s=[...new Map([...Si(t,r.
    servers),...Si(e,r.sentinels)])].filter(([a])=>(0,Mn.isIP)(a)===0).map(([a,d])=>`${d} ${he(a)}`),i=(0,Oo.join)(n,Dp);(0,Ne.statSync)(i,{throwIfNoEntry:!1})?.isDirectory()&&
    (0,Ne.rmdirSync)(i),(0,Ne.writeFileSync)(i,`${["127.0.0.1 localhost","::1 localhost",...s].join(`
    `)}
    `,{mode:420})}function Si(t,e){return t.map((n,r)=>[n,e[r]])}function he(t){return t.replace(/\.$/,"")}function To(t){try{let[e=[],n=[]]=(0,Ne.readFileSync)(Mi(
    t),"utf8").split(`
    `).map(o=>o.split(" ").filter(s=>(0,Mn.isIP)(s)!==0));return e.length===t.servers.length&&n.length===t.sentinels.length?{servers:e,sentinels:n}:void 0}catch{return}}
    function Mi({runDir:t}){return(0,Oo.join)(t,"located")}var Fp=5e3,_o="former-addresses.json",ko="sentinel.outdated";function En(t){return JSON.parse(x((0,We.join)(t,_o))??"{}")}function Ri(t){return(0,xo.existsSync)(
    (0,We.join)(t,_o))}function Oi(t){return(0,xo.existsSync)((0,We.join)(t,ko))}function Pi(t){H((0,We.join)(t,ko))}async function Ii(t,e){let{settings:n,resolve:r=Io,
    everyMs:o=Fp}=t,s=[...e.servers,...e.sentinels],i=[...n.servers,...n.sentinels],a=Object.fromEntries(i.map((l,u)=>[l,s[u]])),d=Object.keys(En(n.runDir)),c;for(;;){
    await(0,Ei.setTimeout)(o);let l={};for(let p of Object.keys(a)){let m=await r(p).catch(()=>{});m!==void 0&&(l[p]=m)}let u=fi({current:a,resolved:l,former:d,now:performance.
    now()},c);if(c=u.pending,!!u.adopt)return $p(n,a,u.adopt),u.adopt}}function $p(t,e,n){let{runDir:r}=t,o={...e,...n},s=Object.keys(n).map(c=>[e[c],c]),a=[...Object.
    entries(En(r)),...s].filter(([c])=>!Object.values(o).includes(c));$((0,We.join)(r,_o),JSON.stringify(Object.fromEntries(a))),ne((0,We.join)(r,ko),"");let d=c=>c.
    map(l=>o[l]);Po(t,{servers:d(t.servers),sentinels:d(t.sentinels)})}var Up=1e3,Vp=1e3,Rn=class{constructor(e,n,r){this.context=e;this.transport=n;this.hooks=r}context;transport;hooks;schedule=new j(Up);memory={};isRunning=!1;tick(e){
    return this.schedule.startIfDue(e)&&!this.isRunning&&(this.isRunning=!0,this.repair().finally(()=>{this.isRunning=!1})),this.schedule.due}async repair(){let{settings:e,
    plan:n,clock:r,log:o}=this.context,s=n.hasServer?this.transport.servers.link(n.me):void 0;e.tls||await it(s,"CONFIG","SET","replica-announce-ip",n.me);let{usage:i,
    master:a}=await this.observe(),{orders:d,memory:c}=hi(i,this.memory,r.now());this.memory=c;for(let l of d)o(h("address-repair",{order:l,master:a})),l==="restart\
    -sentinel"?this.hooks.restartSentinel():l==="reconnect-to-master"?await it(s,"CLIENT","KILL","TYPE","master"):a!==void 0&&await it(s,"REPLICAOF",a,String(e.redisPort))}async observe(){
    let{plan:e,memberNames:n}=this.context,{canonical:r,isFormer:o}=n,s=f=>f?.role==="replica"?r(f.master):void 0,i=()=>e.hasServer?this.info(e.me):void 0,a=await this.
    observeSentinel(),d=s(await i())??a?.master,l=(d===void 0?void 0:(await this.info(d))?.replicas)?.map(({address:f})=>f).filter(o),u=await i();return{usage:{replica:u!==
    void 0&&d!==e.me&&s(u)===d&&d!==void 0?{usesFormerMaster:o(u.master),isSyncing:u.syncing}:void 0,master:l&&{listsFormerReplica:l.length>0,listsThisReplicaAsFormer:l.
    map(r).includes(e.me)},sentinel:a,isChangingMaster:this.hooks.isChangingMaster()},master:d}}async observeSentinel(){let{settings:e,plan:n,memberNames:r}=this.context;
    if(!n.hasSentinel)return;let o=this.transport.sentinels.link(n.nearest),s=await it(o,"SENTINEL","MASTER",e.masterName),i=await it(o,"SENTINEL","REPLICAS",e.masterName);
    if(s===void 0||i===void 0)return;let{host:a}=fe(s).master;return{master:r.canonical(a),isOutdated:Oi(e.runDir)||r.isFormer(a),listsFormerReplica:st(i).some(d=>r.
    isFormer(d.host))}}async info(e){let n=await it(this.transport.servers.link(e),"INFO","replication","persistence");return typeof n=="string"?ot(n):void 0}};function it(t,...e){
    return new Promise(n=>{t||n(void 0),t?.ask(e,r=>n(r.kind==="reply"?r.reply:void 0),Vp)})}var Vo=require("node:fs/promises"),Ke=require("node:path");function xi(t,e){let n=Ti(t),r=Ti(e);for(let o=0;o<3;o++){let s=(n[o]??0)-(r[o]??0);if(s!==0)return s>0}return!0}function _i(t){return/\bv=(\d\S*)/.exec(t)?.[1]}
    function Ti(t){return t.split("-",1).join().split(".").map(Number)}var Bp={"maxmemory-policy allkeys-lrm":{engine:"redis",version:"8.6.0"},"maxmemory-policy volatile-lrm":{engine:"redis",version:"8.6.0"},"repl-rdb-channel":{engine:"\
    redis",version:"8.0.0"},"replica-full-sync-buffer-limit":{engine:"redis",version:"8.0.0"},"dual-channel-replication-enabled":{engine:"valkey",version:"9.1.1"}};
    function Hp(t){return Bp[t]}function Gp(t,e,n){let r=Hp(t);return!r||r.engine===e&&xi(n,r.version)}function ki(t,e,n){let r=t.split(`
    `),o=s=>[s,s.split(" ",1).join()].every(i=>Gp(i,e,n));return r.filter(o).join(`
    `)}var Di=require("node:crypto"),No=require("node:fs"),Co=require("node:path");var Ni=require("node:crypto"),Ht=["agent","replication","sentinel","exporter","mover","gateway"];function Oe(t,e){return(0,Ni.createHmac)("sha256",t).update(`redis-sentinel user ${e}`).digest("base64url")}function W(t){return`"${t.replace(/[\\"]/g,"\\$&")}"`}function Ci({used:t,accepted:e},n=[]){let r=(...s)=>["user default on",...s,"~* &* +@all",...n].join(" ");if(t===void 0)return n.length===0?[]:[r("nopass")];let o=`\
    requirepass ${W(t)}`;return e!==void 0?[o,r(W(`>${t}`),W(`>${e}`))]:n.length===0?[o]:[o,r(W(`>${t}`))]}var ji={server:"users.acl",sentinel:"sentinel-users.acl"};function L({users:t},e,n){return n===void 0||t===void 0||t.default==="used"?{password:n}:{user:e,password:Oe(
    n,e)}}function at(t,e){return{user:L(t,"agent","").user,get used(){return L(t,"agent",e.used).password},get accepted(){return L(t,"agent",e.accepted).password}}}
    var On=class{constructor(e,n,r){this.settings=e;this.passwords=n;this.userPasswords=r}settings;passwords;userPasswords;lines(e,n,r=[]){return this.settings.users?
    this.userLines(e).map(o=>[o,...r].join(" ")):[...Ci(n,r),...this.userPasswords?this.userLines(e):[]]}userLines(e){return this.templates(e).map(({name:n,permissions:r})=>{
    let o=this.hashesOf(n,r);return o===void 0?`user ${n} ${r}`:`user ${n} ${Ui(o)} ${r}`})}internalUserCommands(e){let n=[];for(let{name:r,permissions:o}of this.templates(
    e)){let s=this.hasOwnSecret(r)?void 0:this.hashesOf(r,o);s&&n.push(Li(r,s))}return n}userPasswordCommand(e){return Li(e,this.userPasswords?.hashesOf(e)??[])}hashesOf(e,n){
    if(/^(off|on nopass)\b/.test(n))return;if(this.hasOwnSecret(e))return this.userPasswords?.hashesOf(e)??[];let{used:r,accepted:o}=this.passwords,s=Ht.includes(e);
    return[r,o].flatMap(i=>i===void 0?[]:Lo(s?Oe(i,e):i))}hasOwnSecret(e){return Fi(e)}templates(e){return $i((0,No.readFileSync)((0,Co.join)(this.settings.configDir,
    ji[e]),"utf8"))}};function dt({configDir:t}){let e=(0,No.readFileSync)((0,Co.join)(t,ji.server),"utf8");return $i(e).flatMap(({name:n})=>Fi(n)?n:[])}function Fi(t){
    return t!=="default"&&!Ht.includes(t)}function $i(t){return t.split(`
    `).flatMap(e=>{let[,n,r]=/^user (\S+) (.+)$/.exec(e)??[];return n===void 0||r===void 0?[]:{name:n,permissions:r}})}function Lo(t){return(0,Di.createHash)("sha25\
    6").update(t).digest("hex")}function Ui(t){return t.length===0?"off":["on",...t.map(e=>`#${e}`)].join(" ")}function Li(t,e){return["ACL","SETUSER",t,"resetpass",
    ...Ui(e).split(" ")]}var Pn=require("node:path"),Yp={incomplete:"redis.incomplete",outdated:"redis.outdated","first-start":"redis.first-start","had-data":"sentinel/had-data"};function ye(t,e){
    return(0,Pn.join)(t,Yp[e])}function In(t){return(0,Pn.join)(t,"sentinel","addresses")}function Tn(t){return(0,Pn.join)(t,"redis.pid")}var Wp=1e3,qp=1e4,Vi=13e3,Kp=5e3;function Bi({strict:t,maxLag:e,downAfter:n}){let r=t?e:n;return Math.max(r-Wp,Math.floor(r/2))}function Ce({downAfter:t}){return t+
    2e4}function Hi(t,e,n,r){let{plan:o,now:s,busySince:i}=t;if(i===void 0||t.server.state!=="running"||!n)return{memory:e.order===void 0?e:{},orders:[],needs:{},why:"\
    no long script is running"};let a=s-i,d={own:100};if(e.order===void 0){let m=r(),f={do:"set-down-after",ms:Ce(o),of:"all",number:m},y=[h("busy",{downAfterMs:f.ms,
    reason:"long-script"})];return{memory:{order:m},orders:[f],needs:d,why:"a long script is running; raising the Sentinels' down-after-milliseconds to delay a fail\
    over",log:y,again:50}}let c=e.isConfirmed||t.results.get(e.order)==="done",l={...e,isConfirmed:c},u=(m,f,y)=>({memory:l,orders:m,needs:d,why:f,log:y,again:50});
    if(o.strict&&a>=(c?Vi:o.maxLag)){if(e.killedAt!==void 0&&s-e.killedAt<Kp)return u([],"the server was killed");let m=c?"script-timeout":"long-script-and-down-aft\
    er-not-raised";return{...u([{do:"end-server"}],"a script has run for too long",[h("server-killed",{busyMs:Math.round(a),reason:m})]),memory:{...l,killedAt:s}}}let p=a>=
    Vi?"all":a>=qp?"own":void 0;return p===void 0||e.leftTo===p?u([],"a long script is running; the Sentinels' down-after-milliseconds is raised to delay a failover"):
    {...u([{do:"set-down-after",ms:o.downAfter,of:p}],"a script has run for too long",[h("busy-timeout",{restoredOn:p==="own"?"local-sentinel":"all-sentinels",busyMs:Math.
    round(a)})]),memory:{...l,leftTo:p}}}var ra=require("node:path");var Gi="relay.json",Do="/drain";var re=require("node:fs"),ea=require("node:net"),ct=require("node:path"),ta=require("node:tls");var Xp="/etc/redis-sentinel/auth",pw=`${Xp}/password`,Qp="/etc/redis-sentinel/sentinel-auth",mw=`${Qp}/password`;var jo="/etc/redis-sentinel/program",fw=`${jo}/backup.cjs`,hw=`${jo}/mover.cjs`,yw=`${jo}/bridge.cjs`;var Yi="certificate",Jp="/run/redis-sentinel-exporter",gw=`${Jp}/passwords.json`;var qe=require("node:crypto"),Xi=require("node:fs"),Qi=require("node:net"),xn=require("node:path"),D={cert:"tls.crt",key:"tls.key",ca:"ca.crt"},zp="Create the S\
    ecret, or add the missing key to it",Zp="1.3.6.1.5.5.7.3.1",em="1.3.6.1.5.5.7.3.2";function Le(t,e){let n={};for(let[i,a]of Object.entries(D))try{n[i]=(0,Xi.readFileSync)(
    (0,xn.join)(t,a),"utf8")}catch(d){let{code:c}=d;return c!=="ENOENT"?{fault:`${(0,xn.join)(t,a)} cannot be read (${c}). Make it readable for the pod's group`}:{missing:!0,
    fault:`${(0,xn.join)(t,a)} is missing. ${zp}`}}let{cert:r="",key:o="",ca:s=""}=n;try{return{value:tm({cert:r,key:o,ca:s},e)}}catch(i){return{fault:i.message}}}function tm(t,{
    host:e,asClient:n,now:r}){let o=Wi(t.cert,D.cert),s=Wi(t.ca,D.ca),[i]=o;if(!i.checkPrivateKey(nm(t.key)))throw new Error(`${D.key} does not match the certificat\
    e in ${D.cert}. Use the key that the certificate was issued for`);let a=rm(o,s);for(let c of a)om(c,r);sm(i,e),im(i,n);let d=(0,qe.createHash)("sha256").update(
    Object.values(t).join("\0")).digest("hex").slice(0,16);return{...t,id:d,expiresAt:Math.min(...a.map(({validTo:c})=>Date.parse(c)))}}function Wi(t,e){let n=t.match(
    /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g)??[];if(n.length===0)throw new Error(`${e} contains no PEM certificate (-----BEGIN CERTIFICATE--\
    ---)`);return n.map((r,o)=>{try{return new qe.X509Certificate(r)}catch{throw new Error(`certificate ${o+1} of ${e} is damaged`)}})}function nm(t){if(t.includes(
    "ENCRYPTED"))throw new Error(`${D.key} has a passphrase. Store the key unencrypted`);try{return(0,qe.createPrivateKey)(t)}catch{throw new Error(`${D.key} contai\
    ns no PEM private key`)}}function rm(t,e){let n=[t[0]];for(let o=0;o<=t.length;o++){let s=n.at(-1),i=e.find(d=>qi(d,s));if(i)return i.fingerprint256===s.fingerprint256?
    n:[...n,i];let a=t.find(d=>!n.includes(d)&&qi(d,s));if(!a)break;n.push(a)}let{issuer:r}=n.at(-1);throw new Error(`no CA in ${D.ca} has signed the certificate in\
     ${D.cert}, whose issuer is ${Zi(r)}. Add the root CA to ${D.ca}, and append any intermediate CAs to the certificate`)}function qi(t,e){try{return e.checkIssued(
    t)&&e.verify(t.publicKey)}catch{return!1}}function om({validFrom:t,validTo:e,subject:n},r){let o=`the certificate ${Zi(n)}`;if(r>Date.parse(e))throw new Error(`${o}\
     expired on ${Ki(e)}. Renew it`);if(r<Date.parse(t))throw new Error(`${o} is not valid before ${Ki(t)}. Wait, or correct the node's clock`)}function Ji({cert:t},e){
    return zi(new qe.X509Certificate(t),e)}function zi(t,e){return((0,Qi.isIP)(e)===0?t.checkHost(e):t.checkIP(e))!==void 0}function sm(t,e){if(zi(t,e))return;let n=t.
    subjectAltName??"none",r=n.length>300?`${n.slice(0,300)}\u2026`:n;throw new Error(`the certificate does not include this pod's host name ${e}. Its names are ${r}`)}
    function im({keyUsage:t},e){if(!(t===void 0||t.length===0)){if(!t.includes(Zp))throw new Error("the certificate is not valid for a server. Issue it with extende\
    dKeyUsage serverAuth");if(e&&!t.includes(em))throw new Error("the certificate is not valid for a client. Issue it with extendedKeyUsage clientAuth as well, or r\
    emove 'tls.clients'. With 'tls.clients', replicas and Sentinels use it as their client certificate")}}function Ki(t){return new Date(t).toISOString().replace(".\
    000Z","Z")}function Zi(t){return`'${(t??"").split(`
    `).join(", ")}'`}var am=/^tls\.([0-9a-f]{16})$/,lt=class{constructor(e,n){this.settings=e;this.certificate=n;this.context=this.writeFiles(n)}settings;certificate;context;get current(){
    return this.certificate}get config(){let{clients:e,transition:n}=this.settings.tls;return{dir:this.folder(this.certificate.id),clients:e,transition:n}}activate(e){
    let n=this.certificate.id;this.context=this.writeFiles(e),this.certificate=e,this.removeAllExcept(n,e.id)}resolver(e,n){return(r,o)=>{let s=r===this.settings.local?
    e:r,i=(0,ea.isIP)(s)===0?s:void 0,a=r===this.settings.local,d={secureContext:this.context,...i!==void 0&&{servername:i},...a&&{rejectUnauthorized:!1}};return{host:n.
    get(r)??r,port:o,tls:d}}}writeFiles({id:e,cert:n,key:r,ca:o}){let s=(0,ta.createSecureContext)({cert:n,key:r,ca:o,minVersion:"TLSv1.2"}),i=this.folder(e),a=`${i}\
    .new`;(0,re.rmSync)(a,{recursive:!0,force:!0}),(0,re.mkdirSync)(a,{mode:448});for(let[d,c]of Object.entries({cert:n,key:r,ca:o}))(0,re.writeFileSync)((0,ct.join)(
    a,D[d]),c,{mode:384});try{(0,re.renameSync)(a,i)}catch(d){if((0,re.rmSync)(a,{recursive:!0,force:!0}),!["ENOTEMPTY","EEXIST"].includes(d.code??""))throw d}return $(
    (0,ct.join)(this.settings.runDir,Yi),(0,ct.basename)(i)),s}removeAllExcept(...e){for(let n of(0,re.readdirSync)(this.settings.runDir)){let[,r]=am.exec(n)??[];r!==
    void 0&&!e.includes(r)&&(0,re.rmSync)(this.folder(r),{recursive:!0,force:!0})}}folder(e){return(0,ct.join)(this.settings.runDir,`tls.${e}`)}};function _n(t){return/\/tls\.([0-9a-f]{16})\//.
    exec(t)?.[1]}function kn(t,e){return Pe(t)?{servers:t.servers.map(he),sentinels:t.sentinels.map(he)}:e}function na(t,e){let n=(r,o)=>r.map((s,i)=>[he(s),o[i]]);
    return new Map([...n(t.servers,e.servers),...n(t.sentinels,e.sentinels)])}function De(t,{clients:e}){return{host:Gt(t),asClient:e!=="none",now:Date.now()}}function Gt({
    hasServer:t,servers:e,sentinels:n,ordinal:r}){return he((t?e:n)[r])}function Pe({tls:t}){return t!==void 0&&t.transition?.stage!=="accept"}function Nn({tls:t,bind:e,local:n}){return t?.transition?n:e}function Cn({tls:t,local:e},n){return t?.transition&&{host:e,...t.transition[n]}}function Ln(t,e,n){
    let r=na(t,n),o=e?.resolver(Gt(t),r),s=t.tls?.transition;if(!s)return o;let i=(l,u)=>({host:r.get(l)??l,port:u}),a=Pe(t)&&o?o:i,{local:d,redisPort:c}=t;return(l,u)=>l!==
    d?a(l,u):{host:d,port:(u===c?s.redis:s.sentinel).plain}}var dm=1e3,Dn=class{constructor(e){this.context=e}context;written;retryAt=-1/0;tick(e){let n=JSON.stringify(this.access);if(n===this.written)return 1/0;if(e<this.
    retryAt)return this.retryAt;let r=(0,ra.join)(this.context.settings.runDir,Gi);try{return $(r,n),this.written=n,1/0}catch(o){return this.context.log(h("error",{},
    `volume: cannot write ${r}: ${o.message}`)),this.retryAt=e+dm,this.retryAt}}get access(){let{settings:e,plan:n,passwords:r,tlsStore:o}=this.context;return{...L(
    e,"gateway",r.used),tlsDir:o?.config.dir,peers:n.servers.filter(s=>s!==n.me),required:n.minReplicas,timeoutMs:n.downAfter}}};function oa(t){return t.podIps?[...new Set(
    [t.local,...t.podIps])].join(" "):Nn(t)}function sa({engine:t,gatewayPort:e}){return t==="valkey"&&e!==void 0?["-client|capa"]:[]}var cm={none:"no",optional:"optional",required:"yes"};function jn(t,e,n){if(!n)return[`port ${e}`];let r=n.transition?.[t];return[`port ${r?.plain??0}`,`tls-por\
    t ${r?.tls??e}`,...Object.entries(Fo(n.dir)).map(([o,s])=>`${o} ${W(s)}`),`tls-auth-clients ${cm[n.clients]}`,`tls-replication ${n.transition?.stage==="accept"?
    "no":"yes"}`,'tls-protocols "TLSv1.2 TLSv1.3"']}function Fo(t){return{"tls-cert-file":`${t}/${D.cert}`,"tls-key-file":`${t}/${D.key}`,"tls-ca-cert-file":`${t}/${D.
    ca}`}}var Fn=1;function ia(t){let{common:e,busyReplyMs:n,bind:r,port:o,dir:s,pidFile:i,me:a,authLines:d,login:c,tls:l,master:u,position:p}=t;return`${[`busy-reply-thr\
    eshold ${n}`,e.trimEnd(),`bind ${r}`,...jn("redis",o,l),`dir ${W(s)}`,`pidfile ${W(i)}`,`replica-announce-ip ${a}`,`replica-announce-port ${o}`,...d,...c.user===
    void 0?[]:[`masteruser ${c.user}`],...c.password===void 0?[]:[`masterauth ${W(c.password)}`],"replica-priority 0",...p?[`cluster-announce-hostname ${$o(p)}`]:[],
    ...u===void 0?[]:[`replicaof ${u} ${t.masterPort??o}`]].join(`
    `)}
    `}function $o({epoch:t,offset:e,bytes:n}){return`position.${t}.${e}.${n}`}function aa(t){let e=/^position\.(\d+)\.(\d+)\.(\d+)$/.exec(t);return e?{epoch:Number(
    e[1]),offset:Number(e[2]),bytes:Number(e[3])}:void 0}var ca=require("node:crypto");function la(t){let{masterName:e,port:n,redisPort:r,me:o,master:s,serverLogin:i,sentinelLogin:a}=t,d=[...jn("sentinel",n,t.tls),`bind ${t.bind}`,`dir ${W(t.dir)}`,
    ...t.authLines,...a.user===void 0?[]:[`sentinel sentinel-user ${a.user}`],...a.password===void 0?[]:[`sentinel sentinel-pass ${W(a.password)}`],`sentinel myid ${t.
    sentinelIds[t.sentinels.indexOf(o)]}`,`sentinel announce-ip ${o}`,`sentinel announce-port ${n}`,`sentinel monitor ${e} ${s} ${r} ${t.quorum}`,...i.user===void 0?
    []:[`sentinel auth-user ${e} ${i.user}`],...i.password===void 0?[]:[`sentinel auth-pass ${e} ${W(i.password)}`],t.common.trimEnd(),`sentinel config-epoch ${e} ${t.
    configEpoch}`,`sentinel leader-epoch ${e} ${t.leaderEpoch}`,`sentinel current-epoch ${t.currentEpoch}`];for(let c of t.servers)c!==s&&d.push(`sentinel known-rep\
    lica ${e} ${c} ${r}`);for(let[c,l]of t.sentinels.entries())l!==o&&d.push(`sentinel known-sentinel ${e} ${l} ${n} ${t.sentinelIds[c]}`);return`${d.join(`
    `)}
    `}function Uo(...t){return(0,ca.createHash)("sha1").update(t.join("/")).digest("hex")}function $n(t,e){let n,r={"config-epoch":0,"leader-epoch":0,"current-epoch":0};
    for(let o of(t??"").split(`
    `)){let[s,i,...a]=o.trim().split(/\s+/);s==="sentinel"&&(i==="monitor"&&a[0]===e?n??=a[1]:i==="current-epoch"?r[i]=da(a[0]):(i==="config-epoch"||i==="leader-epo\
    ch")&&a[0]===e&&(r[i]=da(a[1])))}return{master:n,configEpoch:r["config-epoch"],leaderEpoch:r["leader-epoch"],currentEpoch:r["current-epoch"]}}function da(t){return t!==
    void 0&&/^\d{1,15}$/.test(t)?Number(t):0}var Un=class{constructor(e,n,r,o,s){this.context=e;this.redis=n;this.sentinel=r;this.volume=o;this.serverStarted=s}context;redis;sentinel;volume;serverStarted;async startServer({
    master:e,position:n,setAside:r}){let o=this.redis.waitingRun;if(!o)return;let{settings:s,plan:i,passwords:a,accounts:d,tlsStore:c,log:l}=this.context;r&&l(h("da\
    ta-moved-aside",{files:await this.volume.setAside(),reason:"unreadable"}));let u=await(0,Vo.readFile)((0,Ke.join)(s.configDir,"redis.conf"),"utf8"),p=Tn(s.runDir);
    H(p);let m=ia({common:ki(u,s.engine,_i(o.version)??""),busyReplyMs:Bi(i),bind:oa(s),port:s.redisPort,dir:(0,Ke.join)(s.dataDir,"redis"),pidFile:p,me:s.tls?Gt(s):
    i.me,authLines:d.lines("server",a,sa(s)),login:L(s,"replication",a.used),tls:c?.config,master:e,...e===i.me&&{masterPort:Fn},position:n});$((0,Ke.join)(s.runDir,
    "redis.conf"),m),this.serverStarted({token:o.token,aside:r===!0}),this.redis.order("start",o.token)}killServer(){let e=this.redis.runningToken;e!==void 0&&this.
    redis.order("kill",e)}killSentinel(){let e=this.sentinel.runningToken;e!==void 0&&this.sentinel.order("kill",e)}async startSentinel({master:e,...n}){let r=this.
    sentinel.waitingRun;if(!r)return;let{settings:o,plan:s,passwords:i,sentinelPasswords:a,accounts:d,tlsStore:c}=this.context,l=(0,Ke.join)(o.dataDir,"sentinel"),u=la(
    {common:await(0,Vo.readFile)((0,Ke.join)(o.configDir,"sentinel.conf"),"utf8"),bind:Nn(o),port:o.sentinelPort,redisPort:o.redisPort,dir:l,masterName:o.masterName,
    quorum:o.quorum,me:s.nearest,servers:s.servers,sentinels:s.sentinels,sentinelIds:s.sentinelIds,authLines:d.lines("sentinel",a),serverLogin:L(o,"sentinel",i.used),
    sentinelLogin:L(o,"sentinel",a.used),tls:c?.config,master:e,configEpoch:n.configEpoch,leaderEpoch:n.leaderEpoch,currentEpoch:n.currentEpoch});await Promise.all(
    [Ye((0,Ke.join)(l,"sentinel.conf"),u),Ye(In(o.dataDir),lm(s.servers))]),Pi(o.runDir),this.sentinel.order("start",r.token)}};function lm(t){return t.map((e,n)=>`${n}\
     ${e}
    `).join("")}var Qa=require("node:fs/promises"),ht=require("node:path");var ua=require("node:http");var um=1e3;function pa(t,e){let n=e===void 0?Do:`${Do}/${e}`,r=AbortSignal.timeout(um);return new Promise(o=>{(0,ua.request)({...t,path:n,method:"POST",agent:!1,
    signal:r},s=>s.resume()).on("error",()=>{}).once("close",o).end()})}var ma=require("node:net"),fa=require("node:tls");function ha({user:t,password:e}){if(e!==void 0)return t===void 0?["AUTH",e]:["AUTH",t,e]}function ya(t){return/^ERR (AUTH .* without any password|Client sent AUTH)/.
    test(t)}var pm=1e4;function ga({host:t,port:e,tls:n}){let r={host:t,port:e,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:pm};return n?(0,fa.connect)({...r,...n}):
    (0,ma.connect)(r)}var mm=["ECONNRESET","ECONNABORTED","EPIPE"],fm=["EADDRNOTAVAIL","EAFNOSUPPORT","ENETUNREACH"],hm=/^(ERR_TLS_|ERR_SSL_|ERR_OSSL_|CERT_|CRL_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|INVALID_CA$|INVALID_PURPOSE$|HOSTNAME_MISMATCH$|PATH_LENGTH_EXCEEDED$|EPROTO$)/;
    function Sa(t,e){if(t instanceof AggregateError)return ym(t.errors,e);let{code:n="",message:r}=t;return n==="ECONNREFUSED"?{kind:"refused",message:r,isNotListening:!0}:
    mm.includes(n)?{kind:"refused",message:r}:hm.test(n)?{kind:"untrusted",message:r}:{kind:"silent",afterMs:e,message:r}}function ym(t,e){let n=t.map(s=>s.message).
    join("; "),r=t.filter(({code:s=""})=>!fm.includes(s));return r.length>0&&r.every(({code:s})=>s==="ECONNREFUSED")?{kind:"refused",message:n,isNotListening:!0}:{kind:"\
    silent",afterMs:e,message:n}}var Yt={replyBytes:67108864,lineBytes:65536,depth:16},X=class extends Error{constructor(e){super(`malformed reply: ${e}`)}},va=32,gm=64*1024,Sm={"+":t=>t,"-":t=>({
    error:t}),":":bm,"(":t=>t,",":Am,"#":t=>t==="t"?1:0,_:()=>null},vm=["$","!","="],wm={"*":{kind:"list",per:1},"~":{kind:"list",per:1},"%":{kind:"list",per:2},">":{
    kind:"push",per:1},"|":{kind:"attribute",per:2}},wa=13,ba=10,Vn=class{constructor(e,n=Yt,r="utf8"){this.emit=e;this.limits=n;this.encoding=r}emit;limits;encoding;open=[];bulk;buffer=Buffer.
    allocUnsafe(1024);held=0;replyBytes=0;take(e){let n=0;for(;n<e.length;)n=this.bulk?this.takeBulk(e,n,this.bulk):this.takeLine(e,n)}takeLine(e,n){let r=e.indexOf(
    ba,n),o=r<0?e.length:r+1;if(this.held+o-n>this.limits.lineBytes)throw new X(`a line of over ${this.limits.lineBytes} bytes`);if(this.count(o-n),(r<0||this.held>
    0)&&this.hold(e,n,o),r<0)return o;let[s,i,a]=this.held>0?[this.buffer,0,this.held]:[e,n,o];if(a-i<3||s[a-2]!==wa)throw new X("a line does not end in CR LF");let d=String.
    fromCharCode(s[i]),c=s.toString("utf8",i+1,a-2);return this.release(),this.parseLine(d,c),o}takeBulk(e,n,{type:r,length:o}){let s=Math.min(e.length,n+o+2-this.held),
    i=this.held===0&&s-n===o+2;if(i||this.hold(e,n,s),!i&&this.held<o+2)return s;let[a,d]=i?[e,n]:[this.buffer,0];if(a[d+o]!==wa||a[d+o+1]!==ba)throw new X("a bulk \
    string is longer than its declared length");let c=a.toString(this.encoding,d,d+o);return this.release(),this.bulk=void 0,this.add(r==="!"?{error:c}:r==="="?c.slice(
    4):c),s}parseLine(e,n){let r=Sm[e]?.(n),o=wm[e];if(r!==void 0)this.add(r);else if(vm.includes(e))this.startBulk(e,Aa(n));else if(o)this.startList(o.kind,o.per*Aa(
    n));else throw new X(`${JSON.stringify((e+n).slice(0,40))} is not a Redis reply`)}startBulk(e,n){n<0?this.add(null):(this.count(n+2),this.bulk={type:e,length:n})}startList(e,n){
    if(3*n>this.limits.replyBytes)throw new X(`a list of ${n} elements`);if(this.open.length>=this.limits.depth)throw new X(`lists nested more than ${this.limits.depth}\
     deep`);if(e==="push"&&this.open.length>0)throw new X("a push message inside a reply");n<0?this.add(null):(this.count(va),this.open.push({kind:e,items:[],left:n}),
    this.closeLists())}add(e){let n=this.open.at(-1);n?(this.count(va),n.items.push(e),n.left--,this.closeLists()):this.finish(e,!1)}closeLists(){for(let e=this.open.
    at(-1);e?.left===0;e=this.open.at(-1)){if(this.open.pop(),e.kind==="attribute")continue;let n=this.open.at(-1);n?(n.items.push(e.items),n.left--):this.finish(e.
    items,e.kind==="push")}}finish(e,n){this.replyBytes=0,this.emit(e,n)}count(e){if(this.replyBytes+=e,this.replyBytes>this.limits.replyBytes)throw new X(`a reply \
    of over ${this.limits.replyBytes} bytes`)}hold(e,n,r){let o=this.held+r-n;if(o>this.buffer.length){let s=Buffer.allocUnsafe(Math.max(o,2*this.buffer.length));this.
    buffer.copy(s,0,0,this.held),this.buffer=s}e.copy(this.buffer,this.held,n,r),this.held=o}release(){this.held=0,this.buffer.length>gm&&(this.buffer=Buffer.allocUnsafe(
    1024))}};function bm(t){if(!/^[+-]?\d{1,20}$/.test(t))throw new X(`'${t.slice(0,40)}' is not an integer`);let e=Number(t);return Number.isSafeInteger(e)?e:t}function Am(t){
    return/^[+-]?inf$/.test(t)?t.startsWith("-")?Number.NEGATIVE_INFINITY:Number.POSITIVE_INFINITY:Number(t)}function Aa(t){if(!/^(-1|\d{1,15})$/.test(t))throw new X(
    `'${t.slice(0,40)}' is not a length`);return Number(t)}var Wt=class{constructor(e,n){this.ms=e;this.onTimeout=n;this.dueAt=performance.now()+e,this.timeout=setTimeout(()=>this.due(),e)}ms;onTimeout;dueAt;timeout;stopped=!1;stop(){
    this.stopped=!0,clearTimeout(this.timeout)}due(){let e=performance.now()-this.dueAt,n=()=>setImmediate(()=>this.stopped||this.onTimeout());if(e<50){n();return}this.
    timeout=setTimeout(n,Math.min(e,this.ms))}};var Ma=["subscribe","psubscribe","ssubscribe"],Mm=["message","pmessage","smessage"],Em=["CLIENT","REPLY","SKIP"],Rm=1e3,Om=1e4,qt=class t{constructor(e,n){this.
    endpoint=e;this.options=n;this.ready=new Promise(r=>{this.settleReady=r}),this.closed=new Promise(r=>{this.settleClosed=r}),this.parser=new Vn((r,o)=>this.receive(
    r,o),n.limits??Yt),this.socket=ga(e),this.socket.on("data",r=>this.take(r)),this.socket.on("error",r=>this.end(Sa(r,this.waitedMs()))),this.socket.on("close",()=>this.
    end({kind:"refused",message:"the connection was closed"})),this.authenticate()}endpoint;options;ready;closed;socket;parser;openedAt=performance.now();pending=[];settleReady=()=>{};settleClosed=()=>{};readyAt;ended;outbox="";flushing=!1;held=!1;subscribed=!1;connectTimer;static open(e,n={}){
    return new t(e,n)}get state(){return this.ended?"closed":this.readyAt===void 0?"connecting":"ready"}get oldestPendingSince(){let[e]=this.pending;if(!(this.state!==
    "ready"||!e))return Math.max(e.sentAt,this.readyAt)}get remoteAddress(){return this.socket.remoteAddress}send(e,n,r){if(this.ended)return Promise.resolve(this.ended);
    let[o]=this.pending;if(o&&this.pending.length>=(this.options.maxPending??Om)){let s=performance.now()-o.sentAt;return Promise.resolve({kind:"silent",afterMs:s,message:`${this.
    pending.length} commands without a reply`})}return r&&(this.outbox+=Ho(Em)+Ho(r)),new Promise(s=>this.enqueue(e,s,n))}close(){this.finish({kind:"refused",message:"\
    the connection was closed locally"})}authenticate(){let{tls:e,connectTimeoutMs:n=Rm}=this.endpoint,r=ha(this.endpoint);this.connectTimer=new Wt(n,()=>{this.readyAt===
    void 0&&this.end({kind:"silent",afterMs:this.waitedMs()})}),r?(this.enqueue(r,o=>{if(this.ended)return;let s=o.kind==="error"&&ya(o.message);o.kind==="reply"||s?
    this.becomeReady(o):this.end(o)}),this.flush(),this.held=!0):this.socket.once(e?"secureConnect":"connect",()=>this.becomeReady({kind:"reply",reply:"OK"}));for(let o of this.
    options.setup??[])this.enqueue(o)}becomeReady(e){this.readyAt=performance.now(),this.connectTimer?.stop(),this.held=!1,this.flush(),this.settleReady(e)}enqueue(e,n,r){
    let o=performance.now(),s=Ma.includes((e[0]??"").toLowerCase())?e.length-1:0,i={settle:n,sentAt:o,confirmations:s};if(r!==void 0){let a=()=>Bo(i,{kind:"silent",
    afterMs:performance.now()-o});i.timer=new Wt(r,a)}this.pending.push(i),this.outbox+=Ho(e),!this.flushing&&(this.flushing=!0,process.nextTick(()=>{this.flushing=
    !1,this.flush()}))}flush(){this.ended||this.held||this.outbox===""||(this.socket.write(this.outbox),this.outbox="")}take(e){if(!this.ended)try{this.parser.take(
    e)}catch(n){if(!(n instanceof X))throw n;this.end({kind:"refused",message:n.message})}}receive(e,n){if(this.ended)return;let r=B(e)?e[0]:void 0,[o]=this.pending;
    if(o&&o.confirmations>0&&Ma.includes(String(r))){if(this.subscribed=!0,o.confirmations--,o.confirmations>0)return}else if(B(e)&&(n||this.subscribed&&Mm.includes(
    String(r)))){this.options.onPush?.(e);return}let s=Pm(e),i=this.pending.shift();i?Bo(i,s):s.kind!=="reply"?this.end(s):this.end({kind:"refused",message:"malform\
    ed reply: it arrived while no command was pending"})}waitedMs(){return performance.now()-(this.oldestPendingSince??this.openedAt)}end(e){this.ended||(this.finish(
    e),this.options.onClosed?.(e))}finish(e){if(!this.ended){this.ended=e,this.connectTimer?.stop(),this.socket.destroy(),this.outbox="";for(let n of this.pending.splice(
    0))Bo(n,e);this.settleReady(e),this.settleClosed(e)}}};async function ge(t,e,n=1e3,r){let o=Math.min(t.connectTimeoutMs??n,n),s=qt.open({...t,connectTimeoutMs:o},
    {limits:r}),i=await s.send(e,n);return s.close(),i}function Bo(t,e){let{settle:n,timer:r}=t;t.settle=void 0,t.timer=void 0,r?.stop(),n?.(e)}function Pm(t){return typeof t!=
    "object"||t===null||B(t)?{kind:"reply",reply:t}:{kind:mi(t.error),message:t.error}}function Ho(t){return`*${t.length}\r
    ${t.map(e=>`$${Buffer.byteLength(e)}\r
    ${e}\r
    `).join("")}`}var Im=1e3,ce={...Yt,replyBytes:6*1024*1024},Se=class{constructor(e){this.props=e}props;session;usesSecondPassword=!1;get connectedSince(){return this.session?.
    readyAt}ask(e,n,r,o){let s=this.props.keys.accepted===void 0?1:2;this.send({args:e,noReplyCommand:o,timeoutMs:r},n,s)}abort(){let{session:e}=this;e&&(e.isAborted=
    !0,this.end(e),e.connection.close())}send(e,n,r){this.session??=this.open();let{session:o}=this,{args:s,timeoutMs:i,noReplyCommand:a}=e;o.connection.send(s,i,a).
    then(d=>{if(d.kind==="denied"&&o.readyAt===void 0&&r>1){(this.session===void 0||this.session===o)&&(this.usesSecondPassword=!this.usesSecondPassword),this.end(o),
    this.send(e,n,r-1);return}n(o.isAborted?{kind:"silent",afterMs:0}:d)})}open(){let{host:e,port:n,keys:r,endpointOf:o,setup:s,onPush:i}=this.props,a=this.usesSecondPassword&&
    r.accepted!==void 0?r.accepted:r.used,d=qt.open({...o?.(e,n)??{host:e,port:n},user:r.user,password:a,connectTimeoutMs:Im},{setup:typeof s=="function"?s():s,limits:ce,
    onPush:i,onClosed:()=>{this.end(c),this.props.onClosed?.(c.readyAt!==void 0)}}),c={connection:d,isAborted:!1};return d.ready.then(l=>{d.state==="ready"&&(c.readyAt=
    this.props.now(),(l.kind==="reply"||l.kind==="error")&&this.props.onReady?.())}),c}end(e){this.session===e&&(this.session=void 0)}};var _a=require("node:fs/promises"),ka=require("node:path");var Kt="redis-sentinel:agent:mark",Ea="agent:confirm",Xt="agent:lease";var ut={epoch:0,offset:0,bytes:1},je={epoch:0,offset:0,bytes:0};function Ra(t,e){return t.epoch-e.epoch||t.offset-e.offset||t.bytes-e.bytes}function Qt({epoch:t,
    offset:e,bytes:n}){return`${t}/${e}/${n}`}function q({data:t}){return t.there&&t.fault===void 0}function Jt({offset:t}){return t>1}function Bn(t){let{data:e,plan:n}=t;
    return q(t)?e.outdated&&n.whenAbandoned==="promote-if-certain"?ut:e.position:je}var Oa=Buffer.from(`*3\r
    $3\r
    SET\r
    $${Kt.length}\r
    ${Kt}\r
    `),Tm=/^\$\d+\r\n(\d{1,15})\/(\d{1,15})(?:\/([\w-]+))?\r\n/,xm=Buffer.from(`*2\r
    $6\r
    SELECT\r
    `),[Pa,Ia,_m,km,Nm]=[42,36,35,13,48],Go=2**20,Ta=256;function Na({epoch:t,offset:e,id:n}){let r=n===void 0?`${t}/${e}`:`${t}/${e}/${n}`;return[["MULTI"],["SET",
    Kt,r],["DEL",Kt],["EXEC"]]}async function Ca(t,e,n){let r=new Yo(n);try{for(let i of e.increments.slice(-2))await r.scanFile((0,ka.join)(t,i))}catch{return ut}let{
    mark:o,bytes:s}=r;return o?{epoch:o.epoch,offset:o.offset,bytes:s}:ut}var Yo=class{constructor(e){this.id=e}id;mark;bytes=0;argumentsLeft=0;commandStart=0;isCounted=!0;foundMark;async scanFile(e){
    let n=await(0,_a.open)(e,"r");try{let{size:r}=await n.stat(),o=Buffer.alloc(Go);this.argumentsLeft=0;for(let s=0;s<r;){let{bytesRead:i}=await n.read(o,0,Go,s);if(i===
    0)return;s+=this.scanChunk(o.subarray(0,i),s,r)}}finally{await n.close()}}scanChunk(e,n,r){let o=e.length<Go?e.length:e.length-Ta,s=0;for(;s<o;){let i=e[s];if(this.
    argumentsLeft===0)this.startCommand(e,s,n);else if(i!==Ia)throw new Error("an argument has no length");let a=0;for(s++;s<e.length&&e[s]!==km;s++)a=10*a+e[s]-Nm;
    if(s+=2,i===Pa&&(this.argumentsLeft=a),i===Ia){if(!(a>=0))throw new Error("an argument has an invalid length");s+=a+2,--this.argumentsLeft===0&&n+s<=r&&this.endCommand(
    n+s)}}return s}startCommand(e,n,r){if(e[n]!==Pa&&e[n]!==_m)throw new Error("expected a command");if(this.commandStart=r+n,this.isCounted=!xa(e,n,xm),this.foundMark=
    void 0,!xa(e,n,Oa))return;let o=Tm.exec(e.toString("latin1",n+Oa.length,n+Ta));o&&o[3]===this.id&&(this.foundMark={epoch:Number(o[1]),offset:Number(o[2])})}endCommand(e){
    this.foundMark?(this.mark=this.foundMark,this.bytes=0):this.isCounted&&(this.bytes+=e-this.commandStart)}};function xa(t,e,n){for(let r=0;r<n.length;r++)if(t[e+
    r]!==n[r])return!1;return!0}function b(t){return Math.floor(t/2)+1}function A(t,e,n){let r=0,o=-1,s=!1,i=!1;for(let[l,u]of t.sentinels){let p=l===n?void 0:R(u,e);p&&(r++,s||=p.failoverInProgress,
    p.epoch>o&&(o=p.epoch,i=!1),p.epoch===o&&(i||=!p.failoverInProgress))}let a,d=!1;for(let[l,u]of t.sentinels){let p=l===n?void 0:R(u,e);p?.epoch!==o||i&&p.failoverInProgress||
    (a??=p.master,d||=p.master!==a)}if(d)return{answered:r,epoch:o,votes:0,failoverInProgress:s};let c=0;for(let[l,u]of t.sentinels){let p=l===n?void 0:R(u,e);p?.epoch===
    o&&p.master===a&&c++}return{answered:r,epoch:o,votes:c,failoverInProgress:s,master:a}}function R(t,e){return t?.view&&t.viewAt>=e?t.view:void 0}var Cm=250;function pt({
    pingPendingMs:t=0},e=Cm){return t>e}function zt(t,e){for(let n of t.sentinels.values())if(R(n,e)?.elected)return!0;return!1}function w(t,e){return t?.info&&t.infoAt>=
    e&&t.contact!=="refused"?t.info:void 0}var Lm=2e3;function Xe(t){return t.linkUp&&t.heardMs<Lm}function G(t,e,n=1e3){return t?t.pendingSince!==void 0&&e-t.pendingSince>=
    n?!0:t.contact==="silent":!1}function Z(t){return t?.contact==="denied"||t?.contact==="untrusted"||t?.contact==="busy"}function P(t){return t.servers.get(t.plan.
    me)}function mt({role:t,master:e},n){return t==="replica"&&e===n}function oe(t){return P(t)?.infoAt??Number.NEGATIVE_INFINITY}function M(t){return t.server.state===
    "running"?w(P(t),t.server.since):void 0}function Hn(t){return P(t)?.contact==="refused"}function I(t){return t.plan.servers.filter(e=>e!==t.plan.me)}var La=1e3,Da=1e3;function ja(t,e){if(e<La)return!1;for(let n in t){let r=t[n];if(r!==void 0&&r<La&&n!=="confirmed"&&n!=="lease")return!1}return!0}function Fa(t,e){
    return e!==void 0&&t.role===e.role&&t.loading===e.loading&&t.priority===e.priority&&t.master===e.master&&t.linkUp===e.linkUp&&t.syncing===e.syncing&&t.rewriting===
    e.rewriting&&(t.role==="master"||Xe(t)&&Xe(e))&&t.replicas.length===e.replicas.length&&t.replicas.every((n,r)=>{let o=e.replicas[r],s=n.lagMs<=Da==o.lagMs<=Da;return n.
    address===o.address&&n.online===o.online&&s})}function $a(t,e){return e!==void 0&&t.master===e.master&&t.epoch===e.epoch&&t.subjectivelyDown===e.subjectivelyDown&&
    t.objectivelyDown===e.objectivelyDown&&t.failoverInProgress===e.failoverInProgress&&t.elected===e.elected&&t.met===e.met&&pt(t)===pt(e)&&t.downAfter===e.downAfter&&
    t.hasLinkedReplica===e.hasLinkedReplica}var Dm={"maxmemory-clients":"evicted_clients","client-output-buffer-limit":"client_output_buffer_limit_disconnections",maxclients:"rejected_connections"};function Ua(t,e,n){
    let r=He(t),o=s=>{let i=Number(r.get(Dm[s])??0),a=n?.[s],d=a!==void 0&&i>(i<a.count?0:a.count);return{count:i,at:d?e:a?.at}};return{"maxmemory-clients":o("maxme\
    mory-clients"),"client-output-buffer-limit":o("client-output-buffer-limit"),maxclients:o("maxclients")}}var ft=class{link;constructor(e,n){this.link=new Se({...e,onReady:()=>{n.onReady(),e.onReady?.()},onClosed:r=>{r&&n.onLost()}})}get connectedSince(){return this.
    link.connectedSince}ask(e,n,r){let o=e.commands(),s=[];for(let[i,a]of o.entries()){let d=i===o.length-1,c=l=>{d?r(jm(l,u=>e.take(u,n,s))):l.kind==="reply"&&s.push(
    l.reply)};this.link.ask(a,c,void 0,i===0?e.noReplyCommand:void 0)}}abort(){this.link.abort()}};function jm(t,e){switch(t.kind){case"reply":{let n=e(t.reply);return typeof n==
    "string"?n:n?"answered":"busy"}case"error":return"busy";case"busy":return t.message.startsWith("BUSY ")?"script":"busy";case"refused":return t.isNotListening?"r\
    efused":"closed";default:return t.kind}}var Wo="cluster-announce-hostname",Fm=100,Gn=class{constructor(e){this.context=e}context;disconnected;links=new Map;connection(e,n,r){let{settings:o}=this.context,
    s=n==="peer"?e:o.local,i=new ft(Qe(this.context,s,n),r);return n!=="confirm"&&this.links.set(e,i.link),i}link(e){return this.links.get(e)}clientsQuery(){return{
    commands:()=>[["INFO","stats"]],take:e=>(this.disconnected=Ua(String(e),this.context.clock.now(),this.disconnected),"same")}}};function Qe({settings:t,passwords:e,
    endpointOf:n,clock:r},o,s){let i=[["CLIENT","NO-EVICT","ON"],["CLIENT","SETNAME",`agent-${s}`]],a=at(t,e);return{host:o,port:t.redisPort,keys:a,endpointOf:n,now:()=>r.
    now(),setup:i}}function Va(t,{canonical:e}){return{info:{commands:()=>[["INFO","replication","persistence"]],take:(n,r)=>{let o=typeof n=="string"?ot(n):void 0;
    if(!o)return!1;let s=o.replicas.map(d=>({...d,address:e(d.address)})),i={...o,master:e(o.master),replicas:s},a=Fa(i,t.info);return t.info=i,t.infoAt=r,a?"same":
    !0}},position:{commands:()=>[["CONFIG","GET",Wo]],take:(n,r)=>B(n)?(t.position=aa(String(n[1]??"")),t.positionAt=r,!0):!1}}}function Ba({minReplicas:t},e){return{
    noReplyCommand:["PUBLISH",Ea,"?"],commands:()=>[["WAIT",String(t),String(Fm)]],take:(n,r)=>typeof n!="number"?!1:e({askedAt:r,replicas:n})?"same":!0}}function Ha(t){return t.split(`
    `).flatMap(e=>{let n=e.split(" "),r=i=>n.find(a=>a.startsWith(`${i}=`))?.slice(i.length+1)??"",o=r("name");return o.startsWith("sentinel-")&&o.endsWith("-cmd")&&
    r("flags").includes("b")?r("id"):[]})}var qa=999,Ga=2500,Yn=class{constructor(e,n){this.context=e;this.results=n}context;results;term;spare=[];release;hold({ms:e,refuseMs:n,number:r}){let o=this.term,
    s=this.now+e,i=this.takeSpare();this.term=this.begin(i??this.openReplacement(o?.link),e,r),i&&o&&this.revoke(o,s),i||this.addSpare(),this.releaseAfter(e+n)}end(e){
    for(let r of[this.term?.link,this.release?.link,...this.spare.splice(0)])r?.abort();if(this.term=void 0,this.release=void 0,!e)return;let n=this.open();this.allowWrites(
    n,()=>n.abort())}get now(){return this.context.clock.realNow()}begin(e,n,r){let o={link:e,endsBy:1/0,isRevoked:!1},s=()=>{o.endsBy=this.now+n};return this.allowWrites(
    e,s,["PUBLISH",Xt,this.context.plan.me]),Ya(e,n),Wa(e,qa,()=>{o.isRevoked||this.results.set(r,"done")}),o}revoke(e,n){let{link:r}=e;e.isRevoked=!0,e.endsBy>=n||
    r.connectedSince===void 0?r.abort():this.allowWrites(r,()=>this.term?this.spare.push(r):r.abort())}releaseAfter(e){let{release:n,now:r}=this;if(n?.link.connectedSince!==
    void 0&&n.at>=r+e)return;let o=this.openReplacement(n?.link,()=>this.end(!1));Ya(o,e+Ga),this.allowWrites(o),this.release={link:o,at:r+e+Ga}}takeSpare(){for(let e=this.
    spare.shift();e;e=this.spare.shift()){if(e.connectedSince!==void 0)return e;e.abort()}}addSpare(){let e=this.open();e.ask(["PING"],()=>{}),this.spare.push(e)}openReplacement(e,n){
    let r=this.open();return r.ask(["PING"],({kind:o})=>{e?.abort(),o!=="reply"&&o!=="silent"&&n?.()}),r}open(){return new Se(Qe(this.context,this.context.settings.
    local,"lease"))}allowWrites(e,n,r){Wa(e,this.context.plan.minReplicas,n,r)}};function Ya(t,e){t.ask(["WAIT",String(qa),String(e)],()=>{})}function Wa(t,e,n,r){let o=[
    "CONFIG","SET","min-replicas-to-write",String(e)];t.ask(o,({kind:s})=>s==="reply"&&n?.(),void 0,r)}var Ka=require("node:net"),$m=1e3,Um=["ECONNREFUSED","ECONNRESET"];function Xa(t,e,n){let r=(0,Ka.connect)({host:t,port:e});r.setTimeout($m,()=>r.destroy()),r.once(
    "connect",()=>{r.destroy(),n("done")}),r.once("error",({code:o})=>n(Um.includes(o)?"done":"refused"))}function Wn(t){switch(t.kind){case"reply":return"done";case"refused":return t.isNotListening?"refused":"failed";case"silent":return"failed";default:return"refus\
    ed"}}var qn=1e3,Kn=class{constructor(e,n,r,o,s,i,a){this.context=e;this.servers=n;this.sentinels=r;this.engines=o;this.facts=s;this.results=i;this.expire=a;this.lease=
    new Yn(e,i),this.markLink=new Se(Qe(e,e.settings.local,"mark"))}context;servers;sentinels;engines;facts;results;expire;markLink;lease;writeQueue=Promise.resolve();unwritten=new Set;execute(e){
    this.byKind[e.do](e)}byKind={"start-server":e=>this.enqueueWrite(e.do,()=>this.startServer(e)),"start-sentinel":e=>this.enqueueWrite(e.do,()=>this.engines.startSentinel(
    e)),"end-server":e=>this.attempt(e.do,()=>this.engines.killServer()),"end-sentinel":e=>this.attempt(e.do,()=>this.engines.killSentinel()),"set-fact":({fact:e,holds:n})=>this.
    enqueueWrite(`set-fact ${e}`,()=>this.setFact(e,n)),"forget-promote":e=>this.attempt(e.do,()=>H((0,ht.join)(this.context.settings.runDir,"promote"))),"release-h\
    ook":e=>this.attempt(e.do,()=>ne((0,ht.join)(this.context.settings.runDir,"hand-over.done"),"")),"set-priority":({value:e})=>this.sendToLocal(["CONFIG","SET","r\
    eplica-priority",String(e)]),follow:({server:e,master:n,number:r})=>this.follow(e,n,r),"follow-feeder":({host:e,port:n,number:r})=>this.sendToLocal(["REPLICAOF",
    e,String(n)],r),"keep-dump":({file:e,number:n})=>this.enqueueWrite("keep-dump",()=>this.keepDump(e,n)),"drop-clients":()=>this.sendToLocal(["CLIENT","KILL","TYP\
    E","normal","SKIPME","yes"]),pause:({ms:e,number:n})=>this.pause(e,n),"hold-lease":e=>this.lease.hold(e),"end-lease":({mayWrite:e})=>this.lease.end(e),probe:({machine:e,
    number:n})=>this.probe(e,n),"free-sentinels":()=>this.closeBlockedSentinels(),unpause:({number:e})=>this.sendToLocal(["CLIENT","UNPAUSE"],e),mark:e=>this.mark(e),
    "show-position":({position:e})=>this.sendToLocal(["CONFIG","SET",Wo,e?$o(e):""]),"ask-votes":({old:e,epoch:n,number:r})=>this.sentinels.requestVotes(e,n,r),"ask\
    -given-votes":({old:e,number:n})=>this.sentinels.readVotes(e,n),announce:({master:e,epoch:n,number:r})=>this.sentinels.announce(e,n,r),"flush-sentinels":({number:e})=>this.
    sentinels.flush(e),"ask-failover":()=>this.sentinels.requestFailover(),"set-down-after":({ms:e,of:n,number:r})=>this.sentinels.setDownAfter(e,n,r),"reconnect-se\
    ntinel":()=>this.sentinels.reconnect()};async startServer(e){if(this.unwritten.size>0)throw new Error(`${[...this.unwritten].join(", ")} cannot be written, so t\
    he server was not started`);await this.engines.startServer(e)}async setFact(e,n){e!=="had-data"&&this.unwritten.add(e),await this.facts.write(e,n),this.unwritten.
    delete(e)}async keepDump(e,n){let r=(0,ht.join)(this.context.settings.dataDir,"redis");try{await(0,Qa.link)((0,ht.join)(r,"dump.rdb"),(0,ht.join)(r,e)),await Bt(
    r),this.results.set(n,"done")}catch(o){throw this.results.set(n,"failed"),o}}sendToLocal(e,n){this.send(this.context.plan.me,e,n)}pause(e,n){let{local:r,gatewayPort:o}=this.
    context.settings,s=()=>this.sendToLocal(["CLIENT","PAUSE",String(e),"WRITE"],n);o===void 0||n===void 0?s():pa({host:r,port:o}).then(s)}follow(e,n,r){let o=n===e?
    Fn:this.context.settings.redisPort,s=n===void 0?["NO","ONE"]:[n,String(o)];this.send(e,["REPLICAOF",...s],r)}send(e,n,r){let o=this.servers.link(e);if(!o){this.
    results.set(r,"refused");return}o.ask(n,s=>{this.expire(e),this.results.set(r,Wn(s)),this.context.changed()},qn)}probe(e,n){let{endpointOf:r,settings:o}=this.context,
    {host:s}=r?.(e,o.sentinelPort)??{host:e};Xa(s,o.sentinelPort,i=>this.results.set(n,i))}closeBlockedSentinels(){let e=this.servers.link(this.context.plan.me);e?.
    ask(["CLIENT","LIST","TYPE","normal"],n=>{if(n.kind==="reply")for(let r of Ha(String(n.reply)))e.ask(["CLIENT","KILL","ID",r],()=>{},qn)},qn)}mark(e,n=!0){for(let r of Na(
    e))this.markLink.ask(r,({kind:o})=>{o==="refused"&&n&&r[0]==="EXEC"&&this.mark(e,!1)},qn)}enqueueWrite(e,n){this.writeQueue=this.writeQueue.then(n).catch(r=>this.
    failed(e,r))}attempt(e,n){try{n()}catch(r){this.failed(e,r)}}failed(e,n){this.context.log(h("error",{},`volume: ${e}: ${n.message}`))}};var Ja=150,Za=1e3,za=5,Vm=1e3,Bm=200,Hm=1e3,Zt=200,Gm=2;function se(t,e,n=0){let{now:r,realNow:o}=t;return{phase:"views",old:e,epoch:Math.max(Gm,n+1),attempt:1,
    since:r,number:0,stalledMs:o-r}}function yt({now:t,realNow:e,plan:n},{stalledMs:r}){return e-t-r>Math.min(Hm,n.downAfter/2)}function ve(t,e,n){return e.phase===
    "views"?Ym(t,e,n):Wm(t,e)}function ed(t,e,n){return t??e?.view?.master??n}function Ym(t,e,n){let{plan:r,now:o}=t;if(o<e.since)return{outcome:"pending",election:e,
    orders:[],needs:{},why:"another agent may have been elected"};let s=b(r.sentinels.length),i=A(t,e.since),a=o-e.since,d=r.sentinels.every(u=>{let p=t.sentinels.get(
    u);return R(p,e.since)||G(p,o,Ja)?!0:p!==void 0&&p.askedAt>=e.since&&(p.contact==="refused"||Z(p))});if(i.answered<s||!d&&a<Ja)return a>=Za?{outcome:"lost",why:`\
    only ${i.answered} Sentinels reply`}:{outcome:"pending",election:e,orders:[],needs:{sentinels:0},why:"querying the Sentinels for the master"};if(i.master!==e.old&&
    !e.isRepair)return{outcome:"lost",why:`the Sentinels report ${i.master??"two masters"}`};if(zt(t,e.since))return{outcome:"lost",why:"a Sentinel was elected for \
    a failover",again:Zt};let c=Math.max(e.epoch,i.epoch+1),l=n();return{outcome:"pending",election:{...e,phase:"votes",epoch:c,since:o,number:l},orders:[{do:"ask-v\
    otes",old:e.isRepair?void 0:e.old,epoch:c,number:l}],needs:td,why:`requesting votes in epoch ${c}`}}var td={sentinels:0};function Wm(t,e){let{plan:n,now:r}=t;if(zt(
    t,e.since))return{outcome:"lost",why:"a Sentinel was already elected",again:Zt};let{votes:o,answered:s,awaited:i,newest:a,isRivalAgent:d,isComplete:c}=qm(t,e),l=b(
    n.sentinels.length),u=Xm(t,e),p=u===void 0?void 0:R(t.sentinels.get(u),e.since);if(p?.failoverInProgress)return{outcome:"lost",why:`a majority voted for ${u}`,again:Zt};
    let m=u!==void 0&&!p&&Qm(t,u),f=yt(t,e);if(o>=l&&!f)return{outcome:"elected",epoch:e.epoch};if(!(s===n.sentinels.length||s>=l&&o+i<l&&!m||r-e.since>=Za||t.results.
    has(e.number)&&c)&&!f)return{outcome:"pending",election:e,orders:[],needs:td,why:`${o} votes in epoch ${e.epoch}`};if(s<l)return{outcome:"lost",why:`${s} of ${n.
    sentinels.length} Sentinels voted`};if(e.attempt>=za)return{outcome:"lost",why:`outvoted ${za} times`};let S=d?Vm+n.ordinal*Bm:0,v={...e,...se(t,e.old),epoch:a+
    1,attempt:e.attempt+1,since:r+S},E=f?"this agent was stalled":`outvoted in epoch ${e.epoch}`;return{outcome:"pending",election:v,orders:[],needs:d?{}:{sentinels:0},
    why:E}}function qm(t,e){let{plan:n,now:r}=t,o={votes:0,answered:0,awaited:0,newest:e.epoch,isRivalAgent:!1,isComplete:!0};for(let s of t.sentinels.values()){let{
    vote:i}=s;if(i?.order!==e.number){G(s,r)||o.awaited++;continue}if(!R(s,e.since)&&!Z(s)){o.isComplete=!1,o.awaited++;continue}o.answered++,i.leader===n.electorId&&
    i.epoch===e.epoch?o.votes++:i.epoch>=e.epoch&&(o.newest=Math.max(o.newest,i.epoch),o.isRivalAgent||=Km(t,i.leader))}return o}function Km({plan:t},e){return e!==
    "*"&&e!==t.electorId&&!t.sentinelIds.includes(e)}function Xm({plan:t,sentinels:e},n){return t.sentinels.find((r,o)=>{let s=0;for(let{vote:i}of e.values())i?.order===
    n.number&&i.epoch>=n.epoch&&i.leader===t.sentinelIds[o]&&s++;return s>=b(t.sentinels.length)})}function Qm({sentinels:t,now:e},n){let r=t.get(n);return!G(r,e)&&
    r?.contact!=="refused"}var en=1e3,nd=2e3,Jm=0,zm="none",Xn=class{constructor(e,n,r,o){this.context=e;this.sentinels=n;this.seen=r;this.results=o}context;sentinels;seen;results;requestVotes(e,n,r){
    this.askForLeader(e,n,this.context.plan.electorId,r)}readVotes(e,n){this.askForLeader(e,Jm,zm,n)}announce(e,n,r){let{plan:o}=this.context,s=o.sentinels.indexOf(
    o.nearest),i=this.all(r);for(let[a,d]of o.sentinels.entries()){let c=a===s?(s+1)%o.sentinels.length:s,l=this.hello(d,c,e,n);this.send(d,["PUBLISH","__sentinel__\
    :hello",l],i,nd)}}flush(e){this.sendToAll(["SENTINEL","FLUSHCONFIG"],e,nd)}setDownAfter(e,n,r){let{settings:o,plan:s}=this.context,i=["SENTINEL","SET",o.masterName,
    "down-after-milliseconds",String(e)];n==="all"?this.sendToAll(i,r,en):this.send(s.nearest,i,()=>{},en)}requestFailover(){let{settings:e,plan:n}=this.context;this.
    send(n.nearest,["SENTINEL","FAILOVER",e.masterName],()=>{},en)}reconnect(){let{settings:e,plan:n,passwords:r,sentinelPasswords:o}=this.context,s=d=>L(e,"sentine\
    l",d).password??"",i=["SENTINEL","CONFIG","SET","sentinel-pass",s(o.used)],a=["SENTINEL","SET",e.masterName,"auth-pass",s(r.used)];for(let d of[i,a])this.send(n.
    nearest,d,()=>{},en)}askForLeader(e,n,r,o){let{settings:s,plan:i,changed:a}=this.context,d=this.all(o);for(let c of i.sentinels){let l=ed(e,this.seen.get(c),i.me),
    u=e===void 0&&this.sentinels.reportedBy(c).port||s.redisPort,p=["SENTINEL","IS-MASTER-DOWN-BY-ADDR",l,String(u),String(n),r],m=f=>{let[,y,S]=f.kind==="reply"&&B(
    f.reply)?f.reply:[],v=this.seen.get(c);v&&typeof y=="string"&&(v.vote={order:o,leader:y,epoch:Number(S)}),a(),d(f)};this.send(c,p,m,en)}}sendToAll(e,n,r){let o=this.
    all(n);for(let s of this.context.plan.sentinels)this.send(s,e,o,r)}send(e,n,r,o){this.sentinels.link(e)?.ask(n,r,o)}all(e){let n=this.results.collector(e,this.context.
    plan.sentinels.length);return r=>n(Wn(r))}hello(e,n,r,o){let{settings:s,plan:i,memberNames:a}=this.context,d=this.sentinels.reportedBy(e).master,{masterName:c,redisPort:l,
    sentinelPort:u}=s;return[...[a.like(d,i.sentinels[n]),u,i.sentinelIds[n],o],c,a.like(d,r),l,o].join(",")}};var er=require("node:fs"),tr=require("node:fs/promises"),zn=require("node:path");var Zm={"min-replicas-to-write":"0","min-replicas-max-lag":"10",appendonly:"no",appendfsync:"everysec","no-appendfsync-on-rewrite":"no","maxmemory-policy":"noev\
    iction","replica-read-only":"yes","replica-announced":"yes","replica-ignore-disk-write-errors":"no","repl-diskless-load":"disabled"},tn="down-after-milliseconds";
    function rd(t,{detectNodeLoss:e}){let n=new Map(Object.entries(Zm));for(let[,r="",o=""]of t.matchAll(/^(\S+) "?([^\s"]+)"?$/gm))n.has(r)&&n.set(r,o.toLowerCase());
    return e&&n.delete("min-replicas-to-write"),n}function od(t,e){let n=new Map([["quorum",String(e)]]),r=/^sentinel (down-after-milliseconds|failover-timeout|parallel-syncs) \S+ (\d+)$/gm;
    for(let[,o="",s=""]of t.matchAll(r))n.set(o,s);return n}function Qn(t,e){return[...t].flatMap(([n,r])=>{let o=e.get(n)??r;return o===r?[]:[{setting:n,found:o,expected:r}]})}
    function sd(t,e){return!(t.get("flags")==="master"&&t.get("runid")!=="")||t.get(tn)===String(Ce(e))}var id=5e3,ef=2e3,tf=9e5,nf="keep-settings",Zn=class{constructor(e,n,r){this.context=e;this.transport=n;this.host=r;let{plan:o,settings:s}=e,i=a=>(0,er.readFileSync)(
    (0,zn.join)(s.configDir,a),"utf8");o.hasServer&&(this.expectedServer=rd(i("redis.conf"),o)),o.hasSentinel&&(this.expectedSentinel=od(i("sentinel.conf"),s.quorum))}context;transport;host;checks=new j(
    id);changes=new Map;expectedServer;expectedSentinel;hadForeignDownAfter=!1;wasRemoved=!1;get status(){let e=this.context.clock.now();return[...this.changes.values()].
    flatMap(({seenAt:n,...r})=>{let o=r.isRestored?tf:2*id;return e-n<o?[r]:[]})}tick(e){return this.checks.startIfDue(e)&&Promise.all([this.checkServer(),this.checkSentinel()]).
    catch(n=>this.host.log(h("error",{},`restoring settings: ${n.message}`))),this.checks.due}async checkServer(){let e=this.transport.servers.link(this.context.plan.
    me);if(!this.expectedServer||e?.connectedSince===void 0)return;let n=await Jn(e,["CONFIG","GET",...this.expectedServer.keys()]);n.kind==="reply"&&await this.restore(
    e,["CONFIG","SET"],Qn(this.expectedServer,ke(n.reply)))}async checkSentinel(){let{plan:e,settings:n}=this.context,r=this.transport.sentinels.link(e.nearest);if(!this.
    expectedSentinel||r?.connectedSince===void 0)return;let[o,s]=await Promise.all([Jn(r,["SENTINEL","MASTER",n.masterName]),Jn(r,["SENTINEL","DEBUG"])]);if(s.kind===
    "reply"){let d=Qn(ke(n.sentinelDebug),ke(s.reply));await this.restore(r,["SENTINEL","DEBUG"],d)}if(o.kind==="reply"){let d=this.withoutAgentsChanges(this.expectedSentinel,
    ke(o.reply));await this.restore(r,["SENTINEL","SET",n.masterName],d)}let i=o.kind==="error"&&o.message.includes("No such master"),a=i&&this.wasRemoved;this.wasRemoved=
    i,a&&await this.handle({setting:"monitor",found:"none",expected:n.masterName},()=>this.monitorAgain())}withoutAgentsChanges(e,n){let r=n.get(tn)!==e.get(tn)&&!sd(
    n,this.context.plan),o=r&&this.hadForeignDownAfter;return this.hadForeignDownAfter=r,Qn(e,n).filter(({setting:s})=>s!==tn||o)}async monitorAgain(){let{dataDir:e,
    masterName:n,redisPort:r,quorum:o}=this.context.settings,s=(0,zn.join)(e,"sentinel","sentinel.conf"),i=this.host.lastView();if(i){let{currentEpoch:a}=$n(await(0,tr.readFile)(
    s,"utf8"),n),d=[`sentinel monitor ${n} ${i.master} ${r} ${o}`,`sentinel config-epoch ${n} ${i.epoch}`,`sentinel leader-epoch ${n} ${a}`];await(0,tr.appendFile)(
    s,`
    ${d.join(`
    `)}
    `)}return this.host.killSentinel(),!0}async restore(e,n,r){for(let o of r){let s=async()=>(await Jn(e,[...n,o.setting,o.expected])).kind==="reply";await this.handle(
    o,s)}}async handle(e,n){let{settings:r,clock:o}=this.context,s=!(0,er.existsSync)((0,zn.join)(r.runDir,nf))&&await n();this.changes.set(e.setting,{...e,isRestored:s,
    seenAt:o.now()}),this.host.log(h(s?"setting-restored":"setting-not-restored",e))}};function Jn(t,e){return new Promise(n=>t.ask(e,n,ef))}var ad=1e4,rf=3e4,of=3e4,sf=6e4;function dd(t,e){let{now:n,ordinal:r,seesMasterUp:o,others:s}=t,{killedAt:i}=e,a=(l,u)=>({memory:{since:u,killedAt:i},orders:[],
    why:l});if(i!==void 0&&n-i<sf)return a("the local Sentinel is restarting");if(!o)return a("the local Sentinel does not reply, considers the master down, or is i\
    n a failover");if(!s.some(l=>l.includes("master_down")))return a("the local Sentinel has no stale master_down vote");if(!s.every(l=>l.every(u=>u==="sentinel"||u===
    "master_down")))return a("waiting for the other Sentinels to be up");let c=e.since??n;return n-c<rf+r*of?a("the local Sentinel has a stale master_down vote, and\
     restarts soon to clear it",c):{memory:{killedAt:n},orders:[{do:"end-sentinel"}],log:[h("sentinel-killed",{reason:"stale-votes"})],why:"the local Sentinel is re\
    starting"}}var nr=class{constructor(e,n=dd){this.host=e;this.decide=n}host;decide;why="not checked yet";memory={};schedule=new j(ad);tick(e){return this.schedule.startIfDue(
    e)&&this.host.sentinelRuns&&this.poll(),this.schedule.due}poll(){let{host:e}=this,{sentinels:n,nearest:r}=e.plan;e.askVotes(o=>{let s={now:e.now(),ordinal:n.indexOf(
    r),...o},{memory:i,orders:a,log:d=[],why:c}=this.decide(s,this.memory);this.memory=i,this.why=c;for(let l of d)e.log(l);for(let l of a)l.do==="end-sentinel"&&e.
    killSentinel()})}};var cd=1e3,rr=class{constructor(e,n,r,o){this.context=e;this.sentinels=n;this.isSentinelRunning=r;this.killSentinel=o}context;sentinels;isSentinelRunning;killSentinel;driver=new nr(
    this);get why(){return this.driver.why}tick(e){return this.driver.tick(e)}get plan(){return this.context.plan}get sentinelRuns(){return this.isSentinelRunning()}now(){
    return this.context.clock.now()}log(e){this.context.log(e)}askVotes(e){let{plan:n,settings:r}=this.context,o=this.sentinels.link(n.nearest),s=!1;o?.ask(["SENTIN\
    EL","MASTER",r.masterName],i=>{s=i.kind==="reply"&&fe(i.reply).master.flags.join(",")==="master"},cd),o?.ask(["SENTINEL","SENTINELS",r.masterName],i=>{let a=i.kind===
    "reply"?bn(i.reply):[];e({seesMasterUp:s,others:a.map(({flags:d})=>d)})},cd)}};var ir=require("node:fs/promises"),ud=require("node:path");var gt=require("node:fs/promises"),nn=require("node:path");async function qo(t,e){let n=e.find(s=>s.endsWith(".manifest")&&!s.startsWith("temp-"));if(n===void 0)
    return;let r,o=[];for(let s of(await(0,gt.readFile)((0,nn.join)(t,n),"utf8")).split(`
    `)){let i=/^file "?(.+?)"? seq \d+ type ([bhi])\b/.exec(s);if(!i)continue;let a=(0,nn.basename)(i[1]);i[2]==="b"?r=a:i[2]==="i"&&o.push(a)}return r===void 0&&o.
    length===0?void 0:{manifest:n,base:r,increments:o}}var St="appendonlydir";async function ld(t){let e=(0,nn.join)(t,"redis",St),n=await(0,gt.readdir)(e).catch(()=>[]);
    return(await qo(e,n).catch(()=>{}))?.base??""}async function or(t,e,n){let r=await(0,gt.open)(t,"r");try{let{buffer:o,bytesRead:s}=await r.read(Buffer.alloc(n),
    0,n,e);return o.subarray(0,s)}finally{await r.close()}}var sr=class{constructor(e){this.dataDir=e}dataDir;cached=new Map;async write(e,n){let r=n&&e==="outdated";if(this.cached.get(e)===n&&!r)return;let o=ye(this.dataDir,
    e);r?await Ye(o,await ld(this.dataDir)):(n?await(await(0,ir.open)(o,"a",384)).close():await(0,ir.rm)(o,{force:!0}),await Bt((0,ud.dirname)(o))),this.cached.set(
    e,n)}};var md=require("node:fs"),fd=require("node:http");var pd=1e3,af=1e3,df="/-/reload";function hd({exporter:t},e){t&&!(0,md.existsSync)(t.passwordsFile)&&yd(t.passwordsFile,"{}",e)}var ar=class{constructor(e,n,r,o){
    this.settings=e;this.passwords=n;this.sentinelPasswords=r;this.log=o}settings;passwords;sentinelPasswords;log;written;needsReload=!1;triedAt=-1/0;isReloading=!1;tick(e){
    let{exporter:n}=this.settings;if(!n)return 1/0;let r=this.fileContent(),o=r!==this.written;return(o||this.needsReload)&&e-this.triedAt>=pd&&(this.triedAt=e,o&&yd(
    n.passwordsFile,r,this.log)&&(this.written=r,this.needsReload=!0),this.needsReload&&this.reload(n.port)),o||this.needsReload?this.triedAt+pd:1/0}fileContent(){let{
    local:e,redisPort:n,sentinelPort:r}=this.settings,o=Pe(this.settings)?"rediss":"redis",s={[n]:this.passwords.used,[r]:this.sentinelPasswords.used},i=Object.entries(
    s).flatMap(([a,d])=>{let{user:c,password:l}=L(this.settings,"exporter",d);return l===void 0?[]:[[`${o}://${c===void 0?"":`${c}@`}${e}:${a}`,l]]});return JSON.stringify(
    Object.fromEntries(i))}reload(e){if(this.isReloading)return;this.isReloading=!0;let{written:n}=this,r=s=>{this.isReloading=!1,s&&n===this.written&&(this.needsReload=
    !1)},o=(0,fd.get)({host:this.settings.local,port:e,path:df,timeout:af,agent:!1});o.once("timeout",()=>o.destroy(new Error("no reply"))),o.once("error",()=>r(!1)),
    o.once("response",s=>{s.resume(),r(s.statusCode===200)})}};function yd(t,e,n){try{return $(t,e),!0}catch{return n(h("error",{},`volume: ${t} cannot be written, \
    so the exporter keeps using the previous passwords`)),!1}}var Sd=1e4,cf=1e3,lf=2,uf=10,pf=5,mf=5e3;function Xo(){return{isLogged:!1,turn:0,settled:!1,rejectedBy:[],polls:0,surveyedAt:-1/0}}function vd(t,e,n){let{secret:r,
    used:o,accepted:s}=t;if(r.value===void 0)return ff(e,r.fault??"the Secret cannot be read");let i=e.ignored===void 0?e:{...e,ignored:void 0};return r.value!==o&&
    r.value!==s?bd(i,o,r.value,"a new password"):r.value===s?hf(t,i,s,n):yf(t,i,n)}function ff(t,e){if(t.ignored===e)return Ad(t,"the Secret cannot be used");let n=[
    h("password-ignored",{reason:e},"; the previous password stays in use")];return{memory:{...t,ignored:e},orders:[],log:n,why:"the Secret cannot be used"}}function hf(t,e,n,r){
    let{orders:o,log:s,memory:i}=wd(t,e,"accept"),{survey:a,now:d,ordinal:c,downAfter:l}=t;if(r&&o.push({do:"survey",password:n}),a?.password!==n||a.askedAt<=i.surveyedAt)
    return{memory:i,orders:o,log:s,why:"both passwords are accepted; checking that all members accept the new one"};let u={...i,surveyedAt:a.askedAt};if(a.masterAcceptsOnlyNew)
    return gd(t,u,n,s,"the master accepts only the new password");let p=a.unanswered.length>0?i.unansweredSince??a.askedAt:void 0,m={...u,unansweredSince:p};if(a.rejectedBy.
    length>0)return{memory:{...m,turn:0},orders:o,log:s,why:`the new password is not accepted yet by ${a.rejectedBy.join(" ")}`};if(p!==void 0&&d-p<l+Sd)return{memory:m,
    orders:o,log:s,why:`no reply from ${a.unanswered.join(" ")}`};let f=m.turn+1;return f<=lf*c?{memory:{...m,turn:f},orders:o,log:s,why:"waiting for this pod's tur\
    n"}:gd(t,m,n,s,"all members accept the new password")}function yf(t,e,n){let r=e.step==="accept",s=t.accepted===void 0||r?{orders:[],log:[],memory:e}:wd(t,e,"us\
    e");return s.memory.settled||!t.parts.includes("sentinel")?r?Ad(s.memory,"the Secret was changed back"):{...s,...Ko(t)}:gf(t,s,n)}function gf(t,e,n){let r=[...e.
    orders],o=[...e.log??[]],{survey:s,used:i,downAfter:a}=t,d=e.memory;if(n&&(d={...d,polls:d.polls+1},(d.rejectedBy.length>0||d.seesDownSince!==void 0||d.polls%uf===
    pf)&&r.push({do:"survey",password:i})),s?.password!==i||s.askedAt<=d.surveyedAt)return{memory:d,orders:r,log:o,...Ko(t)};let{rejectedBy:c,unanswered:l}=s,u=d.rejectedBy.
    length>0&&d.rejectedBy.join(" ")!==c.join(" "),p=c.length===0&&l.length===0,m=p&&s.seesDown?d.seesDownSince??s.askedAt:void 0,f=m!==void 0&&s.askedAt-m>=mf;(u||
    f)&&(r.push({do:"reconnect-sentinel"}),o.push(h("sentinel-reconnects",{reason:"new-password-accepted"})));let y=p&&!u&&!s.seesDown&&d.polls*cf>a+Sd,S=c.length>0?
    {why:`refused by ${c.join(" ")}`,isStable:!1}:Ko(t);return{memory:{...d,settled:y,rejectedBy:c,seesDownSince:f?void 0:m,surveyedAt:s.askedAt},orders:r,log:o,...S}}
    function Ko({accepted:t}){let e=t===void 0;return{isStable:e,why:e?"one password":"using the new password, and still accepting the old one"}}function wd(t,e,n){
    let r=[],o=[];for(let a of t.parts)t.appliedSteps.get(a)!==n&&r.push({do:"apply-step",part:a,step:n});let s=e.step===n?e:{...e,step:n,isLogged:!1};if(r.length>0||
    s.isLogged)return{orders:r,log:o,memory:s};let i=t.parts.join(",");return o.push(n==="accept"?h("password-changed",{acceptedBy:i}):h("password-used",{by:i})),{orders:r,
    log:o,memory:{...s,isLogged:!0}}}function gd(t,e,n,r,o){return{...bd(e,n,t.used,o),log:r}}function bd({surveyedAt:t},e,n,r){return{memory:{...Xo(),surveyedAt:t},
    orders:[{do:"activate",used:e,accepted:n}],why:r}}function Ad(t,e){return{memory:t,orders:[],why:e}}var Sf=1e3,vf=4,dr=class{constructor(e,n=vd){this.host=e;this.decide=n}host;decide;status={state:"rotating",text:"not checked yet"};memory=Xo();applied=new Map;applying=new Set;survey;surveying=!1;schedule=new j(
    Sf);generation=0;tick(e){return this.schedule.startIfDue(e)&&this.run(!0),this.schedule.due}run(e){let{host:n,applied:r,survey:o}=this,{plan:s,parts:i,secret:a}=n,
    {ordinal:d,downAfter:c}=s,l=e;for(let u=0;u<vf;u++){let{used:p,accepted:m}=n.active,f={now:n.now(),ordinal:d,parts:i,downAfter:c,secret:a,used:p,accepted:m,appliedSteps:r,
    survey:o},{memory:y,orders:S,log:v=[],why:E,isStable:N}=this.decide(f,this.memory,l),U=this.memory;this.memory=y,this.status={state:N?"stable":"rotating",text:E};
    for(let V of v)n.log(V);let F=S.find(V=>V.do==="activate");if(!F){for(let V of S)this.execute(V);return}if(!n.activate(F.used,F.accepted)){this.memory=U;return}
    this.generation++,r.clear(),l=!1}}execute(e){e.do==="apply-step"?this.apply(e.part,e.step):e.do==="reconnect-sentinel"?this.host.reconnectSentinel():e.do==="sur\
    vey"&&this.startSurvey(e.password)}apply(e,n){if(this.applying.has(e))return;this.applying.add(e);let{generation:r}=this;this.host.apply(e,n,o=>{this.applying.delete(
    e),!(!o||r!==this.generation)&&(this.applied.set(e,n),this.run(!1))})}startSurvey(e){if(this.surveying)return;this.surveying=!0;let{host:n,generation:r}=this,o=n.
    now();n.askAll(e,s=>{let i=(...c)=>s.filter(({kind:l})=>c.includes(l)).map(({who:l})=>l),a=c=>{if(this.surveying=!1,r!==this.generation)return;let l=i("silent",
    "refused","untrusted");this.survey={password:e,askedAt:o,rejectedBy:i("denied"),unanswered:l,...c},this.run(!1)},{used:d}=n.active;e===d?n.askSeesPeerDown(c=>a(
    {masterAcceptsOnlyNew:!1,seesDown:c})):s.some(({isMaster:c,kind:l})=>c&&l==="reply")?n.askMaster(d,c=>a({masterAcceptsOnlyNew:c==="denied",seesDown:!1})):a({masterAcceptsOnlyNew:!1,
    seesDown:!1})})}};var cr=require("node:fs"),Ed=require("node:path");function ee(t){let e;try{e=(0,cr.readFileSync)(t)}catch{return{missing:!0,fault:`${t} cannot be read. Add the missing key to the Secret`}}let n=e.toString("utf8");
    return Buffer.from(n,"utf8").equals(e)?e.some(r=>r<32||r===127)?{fault:"the Secret's value contains a line break or another control character. Create it with 'p\
    rintf %s' or --from-literal, because 'echo' adds a line break"}:n===""?{fault:"the Secret's value is empty. Set a password of at least one character"}:{value:n}:
    {fault:"the Secret's value is not UTF-8. Use a UTF-8 password, because clients would otherwise send different bytes"}}var Rd="the Secret's password is missing. \
    Create the Secret, or add the key that is set in auth ('password' by default). The kubelet mounts the password within two minutes",Q=class t{constructor(e,n){this.
    path=e;this.current=n}path;current;static none(){return new t("",[void 0])}static load(e,n,r="passwords"){let o=(0,Ed.join)(e,r),s=x(o);if(s)return new t(o,Md(s));
    if(n.value===void 0)return;let i=`${o}.${process.pid}`;ne(i,Qo([n.value]));try{(0,cr.linkSync)(i,o)}catch(a){if(a.code!=="EEXIST")throw a}finally{H(i)}return new t(
    o,Md(x(o)??Qo([n.value])))}get used(){return this.current[0]}get accepted(){return this.current[1]}activate(e,n){$(this.path,Qo([e,n])),this.current=[e,n]}redacted(e){
    return this.current.reduce((n,r)=>r?n.replaceAll(r,"***"):n,e)}};function Qo([t,e=""]){return`${t}
    ${e}
    `}function Md(t){let[e="",n=""]=t.split(`
    `);return[e,n===""?void 0:n]}var Jo=1e3;function Od({settings:t,passwords:e,sentinelPasswords:n}){let{passwordFile:r,sentinelPassword:o}=t,s=o==="same",i=[];return r!==void 0&&i.push({of:s?
    "all":"servers",file:r,active:e}),typeof o=="object"&&i.push({of:"sentinels",file:o.file,active:n}),i}var lr=class{constructor(e,n,r,o,s){this.context=e;this.rotated=
    n;this.transport=r;this.seen=o;this.sentinelOrders=s}context;rotated;transport;seen;sentinelOrders;driver=new dr(this);get of(){return{all:"the topology",servers:"\
    the servers",sentinels:"the Sentinels"}[this.rotated.of]}get status(){return this.driver.status}tick(e){return this.driver.tick(e)}get plan(){return this.context.
    plan}get secret(){return ee(this.rotated.file)}get active(){let{used:e="",accepted:n}=this.rotated.active;return{used:e,accepted:n}}get parts(){let{hasServer:e,
    hasSentinel:n}=this.plan;return[...e&&this.rotated.of!=="sentinels"?["server"]:[],...n?["sentinel"]:[]]}now(){return this.context.clock.now()}log(e){this.context.
    log(e)}activate(e,n){try{return this.rotated.active.activate(e,n),!0}catch{let{passwordsDir:r}=this.context.settings,o=`volume: the passwords in ${r} cannot be \
    written, so the previous password stays in use`;return this.log(h("error",{},o)),!1}}reconnectSentinel(){this.sentinelOrders.reconnect()}apply(e,n,r){let o=this.
    linkOf(e),s=this.commands(e,n);if(!o||s.length===0){r(o!==void 0);return}let i=[],a=({kind:d})=>{i.push(d)===s.length&&r(i.every(c=>c==="reply"))};for(let d of s)
    o.ask(d,a,Jo)}commands(e,n){let{settings:r,accounts:o}=this.context,{of:s}=this.rotated,{used:i,accepted:a}=this.active,d=m=>L(r,m,i).password??"",c=[`>${i}`,...a===
    void 0?[]:[`>${a}`]],l=e==="server"||s!=="servers",u=r.users?o.internalUserCommands(e):[["ACL","SETUSER","default",...c]],p=l?u:[];return n==="use"&&e==="server"&&
    p.push(["CONFIG","SET","masterauth",d("replication")]),n==="use"&&e==="sentinel"&&(s!=="servers"&&p.push(["SENTINEL","CONFIG","SET","sentinel-pass",d("sentinel")]),
    s!=="sentinels"&&p.push(["SENTINEL","SET",r.masterName,"auth-pass",d("sentinel")])),p}linkOf(e){let{plan:n}=this.context;return e==="server"?this.transport.servers.
    link(n.me):this.transport.sentinels.link(n.nearest)}askAll(e,n){let{plan:r,settings:o}=this.context,{of:s}=this.rotated,i=this.seen.get(r.nearest)?.view?.master,
    a=s==="sentinels"?[]:r.servers,d=s==="servers"?[]:r.sentinels,c=async(u,p,m)=>({who:`${u}:${p}`,kind:await this.ping(u,p,e),isMaster:m}),l=[...a.map(u=>c(u,o.redisPort,
    u===i)),...d.map(u=>c(u,o.sentinelPort,!1))];Promise.all(l).then(n)}askMaster(e,n){let{plan:r,settings:o}=this.context,s=this.seen.get(r.nearest)?.view?.master;
    s===void 0?n("silent"):this.ping(s,o.redisPort,e).then(n)}async ping(e,n,r){let{settings:o,endpointOf:s}=this.context,i={...s?.(e,n)??{host:e,port:n},...L(o,"ag\
    ent",r)};return(await ge(i,["PING"],Jo,ce)).kind}askSeesPeerDown(e){let n=this.linkOf("sentinel");if(!n||!this.plan.hasSentinel){e(!1);return}let{masterName:r}=this.
    context.settings,o=(i,a)=>new Promise(d=>{let c=["SENTINEL",i,r];n.ask(c,l=>d(l.kind==="reply"?a(l.reply).flatMap(u=>u.flags):[]),Jo)}),s=[o("MASTER",i=>[fe(i).
    master]),o("REPLICAS",st),o("SENTINELS",bn)];Promise.all(s).then(i=>e(i.flat().includes("s_down")))}};var wf=1e3,bf=1e3,ur=class{constructor(e,n,r,o){this.context=e;this.userPasswords=n;this.accounts=r;this.transport=o;this.poll()}context;userPasswords;accounts;transport;schedule=new j(
    wf);pending={server:new Set,sentinel:new Set};faults=new Map;get states(){return Object.fromEntries(this.userPasswords.users.map(e=>[e,this.stateOf(e)]))}tick(e){
    if(this.schedule.startIfDue(e)){this.poll();for(let n of this.parts())this.apply(n)}return this.schedule.due}stateOf(e){let n=this.userPasswords.hashesOf(e).length;
    return n===0?{state:"missing",text:"no password"}:n===1?{state:"stable",text:"one password"}:{state:"rotating",text:this.parts().some(o=>this.pending[o].has(e))?
    "two passwords, not applied yet":"two passwords"}}poll(){let{log:e,settings:n}=this.context;try{for(let{user:r,changed:o,fault:s}of this.userPasswords.refresh())
    if(this.logProblem(r,s),!!o){for(let i of this.parts())this.pending[i].add(r);this.userPasswords.hashesOf(r).length>1&&e(h("user-password-changed",{user:r,accepted:"\
    both"}))}}catch{e(h("error",{},`volume: the passwords in ${n.passwordsDir} cannot be written, so the previous passwords stay in use`))}}logProblem(e,n){if(this.
    faults.get(e)===n||(this.faults.set(e,n),n===void 0))return;let r=this.userPasswords.hashesOf(e).length===0?"the user cannot log in":"the previous password stay\
    s in use";this.context.log(h("user-password-ignored",{user:e,reason:n},`; ${r}`))}parts(){let{hasServer:e,hasSentinel:n}=this.context.plan;return[...e?["server"]:
    [],...n?["sentinel"]:[]]}apply(e){let{plan:n}=this.context,r=e==="server"?this.transport.servers.link(n.me):this.transport.sentinels.link(n.nearest);for(let o of this.
    pending[e]){let s=this.accounts.userPasswordCommand(o);r?.ask(s,({kind:i})=>{i==="reply"&&s.join()===this.accounts.userPasswordCommand(o).join()&&this.pending[e].
    delete(o)},bf)}}};var Af=5e3;function Pd(t,e,n){if(t.server.state!=="running")return!1;let r=n!==void 0&&n>=t.server.since;if(e&&!r)return!0;let o=Math.max(t.now-Af,n??t.server.since),
    s=oe(t)>=o?M(t)?.role:void 0;if(s!=="master")return s==="replica";let{master:i,votes:a}=A(t,o);return i===t.plan.me&&a>=b(t.plan.sentinels.length)}var Id=400,Mf=2e3;function vt(t,{among:e,since:n,linked:r,slow:o,downAfterMs:s=0}){let i=new Set(o),a=Math.max(n,t.now-Mf),d,c;for(let l of e){let u=t.servers.get(
    l),p=w(u,a);if(!p){if(t.now-n>=Id&&G(u,t.now,Id)&&i.add(l),Ef(t,l,a,t.now-n>=s))continue;d??=`no reply from ${l} yet`;continue}if(p.role!=="replica"||p.priority===
    0)continue;if(!r&&p.linkUp){d??=`${l} still replicates from the old master`;continue}let m=!c||p.offset>c.offset,f=c&&p.offset===c.offset&&i.has(c.address)&&!i.
    has(l);(m||f)&&(c={address:l,offset:p.offset})}return d!==void 0?{kind:"wait",why:d,slow:[...i]}:c?{kind:"found",...c}:{kind:"none"}}function Ef(t,e,n,r){let o=t.
    servers.get(e);if(o?.contact==="refused"&&o.askedAt>=n)return!0;let s=t.sentinels.get(t.plan.nearest);return r&&s!==void 0&&s.replicasAt>=n&&(s.replicas?.get(e)??
    "").includes("down")}var Rf=2e3,Td=1e3,xd=5e3,Of=500,Pf=1e4;function ze(t,e,n,r,{followers:o=[],after:s}={}){let i=se(t,e,s);return{phase:"elect",chosen:n,offset:r,election:i,number:0,
    since:t.now,followers:o,detachOrders:[]}}function pr(t,e,n){if(e.phase==="elect"){let r=ve(t,e.election,n);if(r.outcome==="lost")return r;if(r.outcome==="pendin\
    g"){let s=e.followers.length>0?{servers:100,...r.needs}:r.needs;return{...r,needs:s,failover:{...e,election:r.election}}}let o={...e.election,epoch:r.epoch};return If(
    t,{...e,election:o},n)}if(yt(t,e.election)){let{old:r,epoch:o}=e.election,s={...e,phase:"elect",election:se(t,r,o)};return Je(s,"this agent was stalled",{sentinels:0})}
    return e.phase==="leave"?Tf(t,e):e.phase==="choose"?xf(t,e,n):_f(t,e,n)}function Je(t,e,n={},r=[]){return{outcome:"pending",failover:t,orders:r,needs:n,why:e}}function If(t,e,n){
    let{followers:r}=e;if(r.length===0)return zo(t,e,n);let o=r.find(a=>w(t.servers.get(a),e.since)?.role==="master");if(o!==void 0)return zo(t,{...e,chosen:o},n);let s=r.
    map(a=>({do:"follow",server:a,master:a,number:n()})),i=s.map(({number:a})=>a);return Je({...e,phase:"leave",since:t.now,detachOrders:i},"detaching the replicas \
    from the old master",{},s)}function Tf(t,e){let{now:n,results:r}=t,o=e.detachOrders.map(s=>r.get(s));return o.includes("failed")||n-e.since>=Td?{outcome:"lost",
    why:"a replica did not confirm detaching from the old master"}:o.includes(void 0)?Je(e,"detaching the replicas from the old master"):Je({...e,phase:"choose",since:n},
    "comparing replication offsets",_d)}var _d={own:0,servers:0,sentinels:0};function xf(t,e,n){let{since:r,followers:o}=e;if(o.some(c=>w(t.servers.get(c),r)?.role===
    "master")||zt(t,r))return{outcome:"lost",why:"a Sentinel was elected in the meantime",again:Zt};let i=vt(t,{among:o,since:r,linked:!0,slow:[]}),a=A(t,r).answered>=
    b(t.plan.sentinels.length);if(i.kind==="found"&&a)return zo(t,{...e,chosen:i.address,offset:i.offset},n);if(i.kind==="none")return{outcome:"lost",why:"no replic\
    a is eligible for promotion"};let d=i.kind==="wait"?i.why:"querying the Sentinels again";return t.now-r>=Td?{outcome:"lost",why:d}:Je(e,d,_d)}function zo(t,e,n){
    let{chosen:r}=e,o=n(),s={...e,phase:"promote",number:o,since:t.now};return Je(s,`promoting ${r}`,{},[{do:"follow",server:r,number:o}])}function _f(t,e,n){let r=t.
    results.get(e.number),o=w(t.servers.get(e.chosen),e.since);if(r==="done"||o?.role==="master"){let{epoch:i}=e.election;return{outcome:"promoted",epoch:i,orders:wt(
    t,e.chosen,i,n())}}if(r==="refused")return{outcome:"lost",why:`${e.chosen} rejected the promotion`};if(t.now-e.since>=Rf)return{outcome:"lost",why:`${e.chosen} \
    does not reply`};let s=e.chosen===t.plan.me?{own:100}:{servers:100};return Je(e,`promoting ${e.chosen}`,s)}function wt({plan:t},e,n,r){let o=t.servers.filter(s=>s!==
    e);return[{do:"announce",master:e,epoch:n,number:r},...o.map(s=>({do:"follow",server:s,master:e}))]}function we(t,e,n){return{chosen:e,epoch:n,since:t.now,announcedAt:t.
    now}}function be(t,e,n){let{now:r,plan:o}=t,{chosen:s,epoch:i,since:a,announcedAt:d}=e,c=A(t,a);return c.epoch>=i&&c.votes>=b(o.sentinels.length)||r-a>=Pf?{orders:[]}:
    r-d<Of?{promoted:e,orders:[]}:{promoted:{...e,announcedAt:r},orders:[{do:"announce",master:s,epoch:i,number:n()}]}}var kd=15e3,kf=2e3,Nf=150;function es(t,e,n){let{now:r,plan:o}=t,{chosen:s,epoch:i,pausedAt:a}=e,d=Math.round(t.realNow-a),c=t.isProxied?r+Nf:void 0,l=wt(t,s,i,
    n()),u=c===void 0?Lf(l,o.me):l.filter(p=>!Zo(p,o.me));return{memory:{...e,phase:"agree",epoch:i,since:r,lastMs:d,demoteAt:c,promoted:we(t,s,i)},orders:[...u,{do:"\
    drop-clients"}],needs:{sentinels:0,servers:0},why:"announcing the new master",again:20}}function Nd(t,e,n){let{since:r,demoteAt:o,chosen:s}=e;if(o!==void 0){let a="\
    waiting for the proxies to detect the new master";if(t.now<o)return{memory:e,orders:[],needs:{},why:a,again:o-t.now};let d={do:"follow",server:t.plan.me,master:s};
    return{memory:{...e,demoteAt:void 0},orders:[d,{do:"drop-clients"}],needs:{sentinels:0,servers:0},why:"replicating from the new master",again:20}}let i=Ld(t,r);
    if(i)return te(e,"switchover complete",[h("switchover-completed",{to:i,epoch:e.epoch,writesPausedMs:e.lastMs})]);if(t.now-r<kd){let a=e.promoted&&be(t,e.promoted,
    n);return{memory:{...e,promoted:a?.promoted},orders:a?.orders??[],needs:{sentinels:50,servers:50},why:"waiting for the Sentinels to report the new master",again:20}}
    return te(e,"the Sentinels do not agree",[h("switchover-unconfirmed",{reason:`sentinels-do-not-report-${e.chosen}`},", although it is the new master. Writes to \
    this server stay paused")])}function mr(t,e,n,r){return{memory:{...e,phase:"by-sentinel",chosen:n,since:t.now},orders:[],needs:{sentinels:0,servers:0},why:"quer\
    ying the Sentinels for the master",log:[h("sentinel-failover-requested",{reason:r})],again:20}}function Cd(t,e,n){let{now:r,plan:o}=t,{since:s}=e,i=Ld(t,s);if(i){
    let u=Math.round(t.realNow-e.pausedAt),p=te({lastMs:u},"switchover complete",[h("switchover-completed",{to:i,by:"sentinel",writesPausedMs:u})]);return{...p,orders:[
    {do:"follow",server:o.me,master:i},{do:"drop-clients"},...p.orders]}}if(r-s>=kd)return te(e,"the Sentinels did not agree",[h("switchover-failed",{reason:"sentin\
    els-disagree"},"; writes stay paused, and the shutdown waits for the replicas")]);let a=A(t,s);if(Cf(t,e,a))return es(t,e,n);let{askedFailoverAt:d}=e,l=(d===void 0||
    r-d>=kf)&&a.master===o.me;return{memory:l?{...e,askedFailoverAt:r}:e,orders:l?[{do:"ask-failover"}]:[],needs:{sentinels:100,servers:100},why:"waiting for a Sent\
    inel to complete the failover",again:100}}function Cf(t,e,n){let{chosen:r,epoch:o,since:s,pausedUntil:i}=e,{plan:a}=t;if(o===void 0||t.realNow>=i||n.answered<b(
    a.sentinels.length)||n.epoch>=o||n.failoverInProgress)return!1;let d=c=>w(t.servers.get(c),s)?.role;return d(r)==="master"&&I(t).every(c=>c===r||d(c)!=="master")}
    function Ld(t,e){let n=A(t,e);if(!(n.votes<b(t.plan.sentinels.length)||!n.master||n.master===t.plan.me))return w(t.servers.get(n.master),e)?.role==="master"?n.master:
    void 0}function te({lastMs:t},e,n=[]){return{memory:{phase:"over",lastMs:t},orders:[{do:"release-hook"}],needs:{},why:e,log:n}}function Zo(t,e){return t.do==="f\
    ollow"&&t.server===e}function Lf(t,e){let[n,...r]=t.filter(s=>!Zo(s,e)),o=t.filter(s=>Zo(s,e));return[...n?[n]:[],...o,...r]}var Dd=5e3,Df=150,jd=500,ts=2e3,Fd=1e4,jf=3e3;function fr(t,e,n){if(t.stopRequestedAt===void 0){let{phase:r,lastMs:o}=e;return{memory:r===void 0?e:{lastMs:o},orders:[],
    needs:{},why:"no switchover was requested"}}return ns(t,e,n)}function ns(t,e,n){let{now:r}=t;if(e.phase==="over")return{memory:e,orders:[],needs:{},why:"the pod\
     may stop"};let o=e.phase===void 0?{phase:"begin",since:r,lastMs:e.lastMs}:e;if(!rs(o)&&o.phase!=="by-sentinel"&&Hn(t))return te(o,"the server has exited",o.phase===
    "begin"?[]:[h("switchover-interrupted",{reason:"server-exited"})]);switch(o.phase){case"begin":return Ff(t,o);case"elect":return Uf(t,o,n);case"pause":return Vf(
    t,o);case"catch-up":return Bf(t,o,n);case"promote":return Hf(t,o,n);case"agree":return Nd(t,o,n);case"by-sentinel":return Cd(t,o,n)}}function Ae({phase:t}){return t!==
    void 0&&t!=="begin"}function rs({phase:t}){return t==="promote"||t==="agree"}function Ff(t,e){let{now:n,plan:r}=t,{since:o}=e,s=w(P(t),o),i={own:20,servers:20,sentinels:0};
    if(!s)return n-o<ts?{memory:e,orders:[],needs:i,why:"querying the local server",again:50}:te(e,"the server does not reply",[h("switchover-skipped",{reason:"serv\
    er-unresponsive"},"; stopping without a switchover")]);if(s.role!=="master")return te(e,"not master");let a=[];for(let d of I(t)){let c=t.servers.get(d),l=w(c,o);
    if(l)$d(l,r.me)&&l.linkUp&&!l.syncing&&a.push(d);else if(!$f(c,n,o)&&n-o<ts)return{memory:e,orders:[],needs:i,why:`querying ${d}`,again:50}}return a.length===0?
    te(e,"no replica to promote",[h("no-eligible-replica",{},": no replica is connected and eligible for promotion; stopping without a switchover")]):os(t,e,a)}function os(t,{
    lastMs:e},n){let{now:r,plan:o}=t;return{memory:{lastMs:e,phase:"elect",since:r,candidates:n,election:se(t,o.me)},orders:[],needs:{sentinels:0},why:"electing",log:[
    h("switchover-started",{from:o.me,to:n.join(",")})],again:20}}function $d(t,e){return t.role==="replica"&&t.priority>0&&t.master===e}function $f(t,e,n){return e-
    n>=jd&&G(t,e,jd)?!0:t!==void 0&&t.askedAt>=n&&(Z(t)||t.contact==="refused")}function Uf(t,e,n){let r=ve(t,e.election,n);if(r.outcome==="pending")return{memory:{
    ...e,election:r.election},orders:r.orders,needs:r.needs,why:r.why,again:20};let o=n(),s=r.outcome==="elected"?r.epoch:void 0,i=Math.max(Fd,t.plan.grace-Fd);return{
    memory:{...e,phase:"pause",epoch:s,number:o,since:t.now,pausedAt:t.realNow,pausedUntil:t.realNow+i},orders:[{do:"pause",ms:i,number:o}],needs:{},why:"pausing wr\
    ites",...r.outcome==="lost"&&{log:[h("switchover-not-elected",{reason:r.why.replaceAll(" ","-")})]},again:20}}function Vf(t,e){let n=t.results.get(e.number);return n===
    "done"?{memory:{...e,phase:"catch-up",since:t.now},orders:[],needs:{own:0,servers:0},why:"writes are paused",again:5}:n===void 0&&t.now-e.since<ts?{memory:e,orders:[],
    needs:{},why:"pausing writes",again:20}:te(e,"writes cannot be paused",[h("switchover-skipped",{reason:n==="refused"?"pause-refused":"pause-unconfirmed"},"; sto\
    pping without a switchover")])}function Bf(t,e,n){let{now:r}=t,{since:o,candidates:s,epoch:i}=e,a=w(P(t),o),d=r-o,c={memory:e,orders:[],needs:{own:0,servers:0},
    why:"waiting for a replica to catch up",again:10};if(!a)return d<Dd?c:te(e,"the server does not reply",[h("switchover-failed",{reason:"server-unresponsive"})]);
    let l=s.filter(m=>{let f=w(t.servers.get(m),o);return f!==void 0&&$d(f,t.plan.me)&&f.offset>=a.offset}),u=l.includes(s[0])||d>=Df?l[0]:void 0;if(!u){if(d<Dd)return c;
    let m=[h("switchover-failed",{reason:"no-replica-caught-up"},"; writes stay paused, and the shutdown waits for the replicas")];return te(e,"no replica caught up",
    m)}if(t.realNow>=e.pausedUntil-jf)return te(e,"the write pause is about to expire",[h("switchover-failed",{reason:"pause-expiring"})]);if(i===void 0||yt(t,e.election))
    return mr(t,e,u,"not-elected");let p=n();return{memory:{...e,phase:"promote",chosen:u,epoch:i,number:p,since:r},orders:[{do:"follow",server:u,number:p}],needs:{},
    why:`promoting ${u}`,again:20}}function Hf(t,e,n){let{now:r,results:o}=t,{chosen:s,since:i}=e,a=o.get(e.number),d=w(t.servers.get(s),i)?.role==="master";return yt(
    t,e.election)?mr(t,e,s,"agent-stalled"):a==="done"||d?es(t,e,n):r-i<2e3&&a!=="refused"?{memory:e,orders:[],needs:{servers:50},why:`promoting ${s}`,again:20}:mr(
    t,e,s,"replica-not-promoted")}var Gf=500,Yf=3e3;function Ud(t,e,n,r,o){let{plan:s,now:i}=t;if(M(t)?.role!=="master"||r)return{memory:{},orders:[],needs:{},why:"no promotion by a Sentinel"};if(e.
    since===void 0){if(n===void 0)return{memory:{},orders:[],needs:{},why:"no promotion by a Sentinel"};let f=o();return{memory:{since:i,old:n,number:f},orders:[{do:"\
    ask-given-votes",old:n,number:f}],needs:{allReplicas:0},why:"promoted; querying the Sentinels' votes",again:50}}let{since:a,old:d,number:c}=e;if(i-a>Yf)return{memory:{},
    orders:[],needs:{},why:"too late to announce the promotion; the Sentinels will detect it on their own"};let l=new Map;for(let{vote:f}of t.sentinels.values()){if(f?.
    order!==c||f.epoch<=0||f.leader==="*")continue;let y=`${f.leader} ${f.epoch}`,S=l.get(y)??{votes:0,leader:f.leader,epoch:f.epoch};S.votes++,l.set(y,S)}let u=[...l.
    values()].find(({votes:f})=>f>=b(s.sentinels.length));if(!u)return{memory:e,orders:[],needs:{},why:"no majority has voted yet",again:100};let p=s.sentinelIds.indexOf(
    u.leader),m=p<0?void 0:t.sentinels.get(s.sentinels[p]??"");return m?m.replicasAt<a?{memory:e,orders:[],needs:{allReplicas:0},why:"querying the elected Sentinel",
    again:50}:(m.replicas?.get(s.me)??"").includes("promoted")?{memory:{},orders:wt(t,s.me,u.epoch,o()),needs:{sentinels:100},why:"announced the promotion",log:[h("\
    promotion-announced",{epoch:u.epoch,elected:`${p}`,oldMaster:d})]}:{memory:e,orders:[],needs:{allReplicas:100},why:"the elected Sentinel is promoting another re\
    plica",again:100}:Wf(t,e,u.epoch,o)}function Wf(t,e,n,r){let{plan:o,now:s}=t,{since:i,old:a}=e,d={sentinels:100,servers:100},c=m=>({memory:e,orders:[],needs:d,why:m,
    again:100}),l=A(t,i);if(l.epoch>=n)return{memory:{},orders:[],needs:{},why:"the promotion has already been announced"};if(s-i<Gf||l.answered<b(o.sentinels.length))
    return c("promoted by an agent");let u=t.servers.get(a);if(w(u,i)?.role==="master")return c("the old master is still up");let p=G(u,s)||u?.contact==="refused"&&
    u.askedAt>=i;return!w(u,i)&&!p?c(`querying ${a}`):{memory:{},orders:wt(t,o.me,n,r()),needs:{sentinels:100},why:"another agent promoted this server without annou\
    ncing it; announced the promotion to the Sentinels",log:[h("promotion-announced",{epoch:n,elected:"agent",oldMaster:a})]}}var Vd=500;function Bd(t,e,{phase:n},r){let{now:o}=t,{state:s,since:i}=t.server,a=n==="over"?i:e.stopping;if(!(r||n==="catch-up"||n==="by-sentinel"||a===i)||s!==
    "running"||P(t)?.info?.role!=="master")return{memory:e.closedAt===void 0&&e.stopping===a?e:{stopping:a},orders:[],needs:{},why:"writes are not paused"};let c=e.
    closedAt??o,l=c+Vd-o;return l>0?{memory:{closedAt:c,stopping:a},orders:[],needs:{},why:"writes are paused",again:l}:{memory:{closedAt:o,stopping:a},orders:[{do:"\
    free-sentinels"}],needs:{},why:"writes are paused",again:Vd}}function rn(t={}){return{durable:{seenAsMaster:!1,linked:!1,fenced:!1,patient:!1,...t},numbers:0,start:{},maintenance:{},cutOff:{},fence:{},lease:{},nodeLoss:{},
    clientRedirect:{},staleRole:{},hang:{},busy:{},demotion:{},crash:{slow:[]},announcement:{},disagreement:{},foreignMaster:{},takeover:{},stuck:{raised:"unknown"},
    candidacy:{},switchoverPhase:{},switchover:{},resume:{},held:{},sentinel:{hadDataRecorded:!1},busyLoop:{everyMs:1e3,seenAt:-1/0},waiting:{since:-1/0},incarnationId:{},
    chain:{},feederOrder:{},promotion:{}}}var qf=8e3,ss=25;function Gd(t,e){let n=t.sentinelCpu,r={cpu:e.everyMs};if(!t.plan.hasSentinel||t.sentinel.state!=="running")return{memory:e,orders:[],needs:{},
    why:"no Sentinel is running"};if(!n||n.at<=e.seenAt)return{memory:e,orders:[],needs:r,why:"no new CPU sample"};if(n.percent<ss)return{memory:{everyMs:1e3,seenAt:n.
    at},orders:[],needs:{cpu:1e3},why:"CPU usage is normal"};if(!e.isBusy)return{memory:{...e,isBusy:!0,seenAt:n.at},orders:[],needs:r,why:"CPU usage is high; the S\
    entinel may be in a busy loop"};let o=Math.min(qf,e.everyMs*2);return{memory:{everyMs:o,seenAt:n.at,isBusy:!0},orders:[{do:"reconnect-sentinel"}],needs:{cpu:o},
    why:"the Sentinel is in a busy loop",log:[h("sentinel-reconnects",{reason:"busy-loop",cpuPercent:Math.round(n.percent)})]}}function g(t,e,n=Kf){return{memory:t,orders:[],needs:n,why:e}}var Kf={};function le({orders:t,needs:e,why:n,log:r,again:o},s){return{memory:s,orders:t,needs:e,why:n,
    log:r,again:o}}function Ze(t,e){let n,r,o=[],s=[],i=[];for(let a of I(t)){let d=t.servers.get(a),c=w(d,e);c?c.role==="master"?n??=a:c.priority>0&&(r??=a):t.now-e>=1e3&&G(d,t.now)?
    s.push(a):!d||d.askedAt<e?i.push(a):Z(d)?o.push(a):d.contact!=="refused"&&i.push(a)}return{master:n,promotable:r,opaque:o,silent:s,unknown:i}}var is=1e3,Yd=1e3,Qf=1e3,Jf=3e3;function Wd(t,e,n,r){let{now:o,plan:s}=t;if(e.failover)return sn(t,e,e.failover,"master-down",r);let i=M(t);if(e.promoted&&i)return as(
    t,e,e.promoted,r);if(i?.role!=="replica"||i.priority===0)return{memory:on,orders:[],needs:{},why:"not a replica that is eligible for promotion"};if(Xe(i)&&!n)return{
    memory:on,orders:[],needs:{},why:"the master is reachable"};let a={sentinels:200,own:500},d=mt(i,s.me)?A(t,o-is).master:i.master;if(d===void 0)return{memory:on,
    orders:[],needs:a,why:"the Sentinels report no master",again:100};let c=[...t.sentinels.values()].map(u=>R(u,o-is));if(c.some(u=>u?.elected))return{memory:on,orders:[],
    needs:a,why:"a Sentinel was elected for a failover",again:200};let l=c.filter(u=>u?.master===d&&(u.subjectivelyDown||u.objectivelyDown)).length;return l<b(s.sentinels.
    length)?{memory:on,orders:[],needs:a,why:`${l} Sentinels consider the master down`,again:100}:zf(t,e,d,a,r)}function zf(t,e,n,r,o){let{now:s,plan:i}=t,a=e.downSince??
    s,d={...e,downSince:a};if(e.notBefore!==void 0&&s<e.notBefore)return{memory:d,orders:[],needs:r,why:"the last election failed",again:100};let c=i.servers.filter(
    v=>v!==n),l={...r,servers:50,own:50,replicas:300},u=Math.max(a,s-is);if(c.some(v=>w(t.servers.get(v),u)?.role==="master"))return{memory:d,orders:[],needs:{...r,
    servers:200},why:"another server is already master",again:200};let p=vt(t,{among:c,since:a,linked:!0,slow:[],downAfterMs:Jf});if(p.kind==="wait")return{memory:d,
    orders:[],needs:l,why:p.why,again:50};if(p.kind==="none")return{memory:d,orders:[],needs:l,why:"no replica is eligible for promotion",again:200};if(p.address!==
    i.me){let v=e.deferredSince??s,E=`${p.address} is more up to date`;if(s-v<Qf)return{memory:{...d,deferredSince:v},orders:[],needs:l,why:E,again:200}}let m=c.filter(
    v=>w(t.servers.get(v),u)),f=w(t.servers.get(n),u)?.role==="master",y=m.filter(v=>t.servers.get(v)?.info?.priority!==0);if(i.strict&&f&&y.length<b(i.servers.length))
    return{memory:d,orders:[],needs:{...r,servers:200},why:"no failover: the master still replies, and too few promotable replicas are reachable",again:200};let S=ze(
    t,n,p.address,p.offset,{followers:m});return sn(t,d,S,"master-down",o)}var on={};function as(t,e,n,r){let{promoted:o,orders:s}=be(t,n,r),i=o?{sentinels:200}:{};
    return{memory:{...e,promoted:o},orders:s,needs:i,why:`promoted ${n.chosen}`,again:200}}function sn(t,e,n,r,o){let{now:s}=t,i=pr(t,n,o);if(i.outcome==="pending")
    return{memory:{...e,failover:i.failover},orders:i.orders,needs:{own:100,...i.needs},why:i.why,again:50};let a={...e,failover:void 0,notBefore:s+Yd};if(i.outcome===
    "lost"){let c=s+(i.again??Yd),l=i.why.replaceAll(" ","-");return{memory:{...a,notBefore:c,lost:i.why},orders:[],needs:{sentinels:200},why:i.why,log:e.lost===i.why?
    []:[h("failover-failed",{to:n.chosen,reason:l})],again:200}}let d=n.election.old;return{memory:{...a,promoted:we(t,n.chosen,i.epoch),lost:void 0},orders:i.orders,
    needs:{own:0,sentinels:100},why:`promoted ${n.chosen}`,log:[h("failover-completed",{to:n.chosen,epoch:i.epoch,offset:n.offset,reason:r,oldMaster:d})]}}var Zf=1e4,an=2500;function Xd(t,e,n){let{candidacy:r,durable:o}=e;if(r.failover){let i=sn(t,r,r.failover,"most-up-to-date",n);return le(i,{candidacy:i.memory,durable:o})}
    let s=M(t);if(r.promoted&&s){let i=as(t,r,r.promoted,n);return le(i,{candidacy:i.memory,durable:o})}return s?.role!=="replica"||s.linkUp?qd(e,"not a candidate"):
    o.candidate?th(t,e,s,n):o.linked?qd(e,"has been connected to its master before"):eh(t,e,s)}function qd(t,e){return{memory:Object.keys(t.candidacy).length===0?t:
    {...t,candidacy:{}},orders:[],needs:{},why:e}}function eh(t,e,n){let{plan:r,now:o}=t,s=Ze(t,Math.max(t.server.since,o-an)),i=t.servers.get(n.master),a=w(i,o-an),
    d=Z(i)||a!==void 0&&a.role==="master",c=s.promotable!==void 0||s.opaque.length>0&&!t.promoteOrdered;if(n.syncing||d||s.master||c)return{memory:{...e,candidacy:{}},
    orders:[],needs:{servers:500},why:"its master is up"};let l=e.candidacy.waitingSince??o,u={waitingSince:l},p=t.promoteOrdered&&s.unknown.length===0;if(o-l<r.whenAbandonedAfter&&
    !p){let y=r.whenAbandonedAfter/1e3,S=`the master ${n.master} is down, and this replica has never connected to it. The replica becomes a candidate for promotion \
    after ${y} s`;return{memory:{...e,candidacy:u},orders:[],needs:{servers:500},why:S,again:500}}let m=Bn(t),f=p?{reason:"manual-promotion"}:{reason:"never-connect\
    ed-to-master",afterMs:r.whenAbandonedAfter};return{memory:{candidacy:{},durable:{...e.durable,candidate:{position:m}}},orders:[{do:"show-position",position:m}],
    needs:{},why:"becoming a candidate for promotion",log:[h("candidate",{master:n.master,position:Qt(m),...f})]}}function th(t,e,n,r){let{plan:o,now:s}=t,{candidacy:i,
    durable:a}=e,d=i.candidateSince??s,c=A(t,s-an),l=nh(i,c.master,s),u={...i,waitingSince:void 0,candidateSince:d,reported:l},p=v=>({memory:{candidacy:u,durable:a},
    orders:[],needs:{positions:1e3,sentinels:1e3,servers:500},why:v,again:500});if(i.notBefore!==void 0&&s<i.notBefore)return p("the last election failed");if(n.loading)
    return p("loading data from disk");let m=Ze(t,Math.max(t.server.since,s-an));if(m.master)return p(`${m.master} is master`);if(l&&l.master!==o.me&&!rh(t.servers.
    get(l.master),l.since))return p(`querying ${l.master}, which the Sentinels report as master`);if(m.unknown.length>0)return p(`querying ${m.unknown.join(" ")}`);
    if(t.promoteOrdered)return Kd(t,e,u,l?.master??n.master,n,r,"manual-promotion");let f=oh(t),y=b(o.servers.length);if(f.count<y)return p(`only ${f.count} of ${o.
    servers.length} servers are up and eligible for promotion, and ${y} are required`);if(c.answered<b(o.sentinels.length))return p(`only ${c.answered} Sentinels re\
    ply`);let S=f.exact<y||(f.position?.epoch??0)<c.epoch;return o.whenAbandoned==="promote-if-certain"&&S?p(`it is unknown which server has every confirmed write (${f.
    exact} of ${o.servers.length} servers have an exact position, and ${y} are required; the newest is from epoch ${f.position?.epoch??0}, and the Sentinels are in \
    epoch ${c.epoch}). Bring the last master back, or accept data loss and run promote (see the runbook)`):s-d<Zf?p("waiting for more candidates to start"):f.best!==
    o.me?p(`${f.best} is the most up-to-date candidate`):Kd(t,e,u,l?.master??n.master,n,r,"most-up-to-date")}function Kd(t,e,n,r,o,s,i){let a=ze(t,r,t.plan.me,o.offset),
    d=sn(t,n,a,i,s),c=e.durable.candidate?.position,l=h("candidate-chosen",{reason:i,position:c&&Qt(c),loss:"writes-only-on-unavailable-servers"});return{...d,memory:{
    candidacy:d.memory,durable:e.durable},log:[l,...d.log??[]]}}function nh({reported:t},e,n){if(e!==void 0)return t?.master===e?t:{master:e,since:n}}function rh(t,e){
    return t!==void 0&&(t.contact==="answered"?t.infoAt:t.askedAt)>=e}function oh(t){let e=0,n=0,r,o;for(let s of t.plan.servers){let i=t.servers.get(s);if(!i?.position||
    i.positionAt<t.now-an||i.contact==="refused")continue;let{position:a}=i;e++,a.epoch>0&&n++,(!o||Ra(a,o)>0)&&(r=s,o=a)}return{count:e,exact:n,best:r,position:o}}var sh=1e3,Qd=1e4,ih=2e3,ah=6e5,Jd=500;function zd(t,e){let{now:n,plan:r}=t,o=M(t);if(o?.role!=="master"||r.minReplicas===0)return g(dh,"this server is not a ma\
    ster, or minReplicasToWrite is 0");let s=r.downAfter+sh;if(o.replicas.filter(({online:f,lagMs:y})=>f&&y<s).length>=r.minReplicas)return g(ds(e,!0),"enough repli\
    cas are connected");if(!e.hadReplicas)return g(e,"no replica has connected yet");let a={own:1e3,sentinels:Jd};if(r.sentinels.filter(f=>!G(t.sentinels.get(f),n)).
    length>=b(r.sentinels.length))return g(ds(e),"a majority of the Sentinels is reachable",a);let{sentAt:c,droppedAt:l=Number.NEGATIVE_INFINITY}=e,u=c===void 0||n-
    c>=ah;if(!u&&n-c>=Qd)return g(ds(e),"isolated: clients were redirected to the other side of the partition",a);let p=u&&r.hasSentinel?[{do:"end-sentinel"}]:[],m=n-
    l>=ih;return m&&p.push({do:"drop-clients"}),{memory:{hadReplicas:!0,sentAt:u?n:c,droppedAt:m?n:l,isSentinelStopped:!0},orders:p,needs:a,why:"isolated: redirecti\
    ng clients to the other side of the partition",log:u?[h("clients-redirected",{seconds:Qd/1e3,reason:"master-isolated"})]:void 0,again:Jd}}var dh={};function ds(t,e=t.
    hadReplicas){return t.isSentinelStopped||e!==t.hadReplicas?{hadReplicas:e,sentAt:t.sentAt}:t}var ch=500,lh=1e3;function Zd(t,e,n,r){let{now:o,plan:s}=t;if(!Hn(t))return{memory:e.goneAt===void 0?e:{slow:[],lastMs:e.lastMs},orders:[],needs:{},why:"the ser\
    ver is running"};let i=e.goneAt??o,a=e.goneAt===void 0?{...e,goneAt:i}:e;if(r)return{memory:a,orders:[],needs:{},why:"a switchover is in progress"};if(a.failover)
    return cs(t,a,n);if(a.promoted){let{promoted:v,orders:E}=be(t,a.promoted,n),N=v?{sentinels:200}:{};return{memory:{...a,promoted:v},orders:E,needs:N,why:`${a.promoted.
    chosen} was promoted`,again:200}}let d=R(t.sentinels.get(s.nearest),Math.max(i,o-500)),c={nearest:100};if(!d)return{memory:a,orders:[],needs:c,why:"querying the\
     nearest Sentinel",again:100};if(d.master!==s.me)return{memory:{slow:[],goneAt:i,lastMs:e.lastMs},orders:[],needs:{},why:`the nearest Sentinel reports ${d.master}\
     as master`};if(o-i>s.downAfter+2e3)return{memory:a,orders:[],needs:{},why:"leaving the failover to the Sentinels and the other agents"};if(a.notBefore!==void 0&&
    o<a.notBefore)return{memory:a,orders:[],needs:c,why:"the last election failed",again:100};let l=I(t),u=Math.max(i,o-lh),p=v=>w(t.servers.get(v),u),m=l.find(v=>p(
    v)?.role==="master"),{ordered:f}=a;if(m!==void 0&&m===f?.chosen){let v=ze(t,s.me,m,p(m)?.offset??0,{after:f.epoch});return cs(t,{...a,failover:v},n)}if(m!==void 0)
    return{memory:a,orders:[],needs:{...c,servers:200},why:`${m} is already master`,again:200};let y=vt(t,{among:l,since:i,linked:!1,slow:a.slow});if(y.kind==="wait")
    return{memory:{...a,slow:y.slow},orders:[],needs:{...c,servers:20,replicas:500},why:y.why,again:20};if(y.kind==="none")return{memory:a,orders:[],needs:{...c,servers:200},
    why:"no replica is eligible for promotion",again:200};let S=ze(t,s.me,y.address,y.offset,{after:f?.epoch});return cs(t,{...a,failover:S},n)}function cs(t,e,n){let{
    now:r}=t,o=e.failover,s=pr(t,o,n);if(s.outcome==="pending")return{memory:{...e,failover:s.failover},orders:s.orders,needs:{own:100,...s.needs},why:s.why,again:50};
    let i={...e,failover:void 0};if(s.outcome==="lost"){let{phase:d,chosen:c,election:l}=o,u=d==="promote"?{chosen:c,epoch:l.epoch}:e.ordered;return{memory:{...i,notBefore:r+
    ch,lost:s.why,ordered:u},orders:[],needs:{nearest:100},why:s.why,log:e.lost===s.why?[]:[h("failover-failed",{to:o.chosen,reason:s.why.replaceAll(" ","-")})],again:100}}
    let a=Math.round(r-(e.goneAt??r));return{memory:{...i,promoted:we(t,o.chosen,s.epoch),lastMs:a},orders:s.orders,needs:{sentinels:200},why:`${o.chosen} was promo\
    ted`,log:[h("failover-completed",{to:o.chosen,epoch:s.epoch,offset:o.offset,reason:"server-exited",afterMs:a})]}}var uh=200,ec=1500,ph=5e3,mh=3e3,fh=1e3;function tc(t,e,n,r){let s=r!==void 0&&M(t)?.role==="master"?hh(t,r):e.lastPromotion,i=yh(t,e,n,s,r);return s===void 0?i:
    le(i,{...i.memory,lastPromotion:s})}function hh(t,e){return{from:e,epoch:A(t,t.now-ph).epoch,at:t.now}}function yh(t,e,n,r,o){let{plan:s,now:i}=t,a=M(t);if(!a)return{
    memory:{},orders:[],needs:{},why:"no server"};if(!n)return{memory:{},orders:[],needs:{},why:"a switchover is in progress"};let d=a.role==="master",c=f=>f===void 0||
    f===s.me||f===a.master;if(!d&&c(R(t.sentinels.get(s.nearest),i-ec)?.master))return{memory:{},orders:[],needs:{},why:"the nearest Sentinel reports no other maste\
    r"};let l=A(t,i-ec);if(!(l.votes>=b(s.sentinels.length))||c(l.master))return{memory:{},orders:[],needs:d?{}:{sentinels:200},why:"no majority of the Sentinels re\
    ports another master"};let p=l.master;return!s.servers.includes(p)&&(d||p!==o)?{memory:{},orders:[],needs:{},why:`the Sentinels report ${p} as master, but it is\
     not a member of this topology`}:d&&r?.from===p&&l.epoch<=r.epoch&&i-r.at<s.failoverTimeout?{memory:{},orders:[],needs:{sentinels:500},why:"the Sentinels do not\
     report this server as master yet"}:gh(t,e,{info:a,master:p,epoch:l.epoch,followed:o})}function gh(t,e,n){let{plan:r,now:o}=t,{info:s,master:i,epoch:a,followed:d}=n,
    c=s.role==="master",l=e.master===i&&e.since!==void 0?e.since:o,{orderedAt:u}=e,p={since:l,master:i,orderedAt:u};if(u!==void 0&&o-u<fh)return{memory:p,orders:[],
    needs:{own:100},why:`sent REPLICAOF ${i}`,again:100};let m={own:100,sentinels:100,servers:100},f=mt(s,r.me)&&i===(d??i);if(f&&o-l<xd)return{memory:p,orders:[],needs:m,
    why:`this replica detached from ${i} for an election; waiting for the result`,again:100};let y=A(t,l+uh),S=y.votes>=b(r.sentinels.length)&&y.master===i,v=w(t.servers.
    get(i),l)?.role==="master",E=w(P(t),l)===s,N=r.strict&&c&&o-l>=mh;return!S||!E||!(v||N||f)?{memory:p,orders:[],needs:m,why:`the Sentinels report ${i} as master;\
     checking again`,again:50}:{memory:{orderedAt:o},orders:[{do:"follow",server:r.me,master:i},...c?[{do:"drop-clients"}]:[]],needs:{own:0},why:c?`replaced by ${i}`:
    `replicating from ${i}`,log:[h(c?"demote":"follow",{newMaster:i,epoch:a})]}}var ls=5e3,us=1e3,Sh=ls+1e3,vh=1e4;function rc(t,e,n,r){let{now:o,plan:s}=t,i=(S,v={})=>({memory:nc,orders:[],needs:v,why:S});if(M(t)?.role!=="master")return i(
    "not master");if(!n)return i("a failover or switchover is in progress");if(e.announced){let{promoted:S,orders:v}=be(t,e.announced,r);return{memory:S?{announced:S}:
    nc,orders:v,needs:{sentinels:S?200:ls},why:"re-elected",again:200}}let a=wh(t),d=[...a.keys()].filter(S=>S!==s.me),c=a.get(s.me)??0;if(c===0||d.length===0)return i(
    "the Sentinels agree",{sentinels:ls});let l=e.since??o,u={...e,since:l},p=`the Sentinels report different masters in the same epoch: ${d.join(" and ")} and ${s.
    me}`,m=(S,v=u)=>({memory:v,orders:[],needs:{sentinels:us,servers:us},why:S});if(e.election===void 0){if(o-l<vh)return m(p);let S=bh(t,c>=b(s.sentinels.length)?[]:
    d);if(S!==void 0){let v=`${s.me},${d.join(",")}`,E=`${v} ${S}`;return{...m(`${S} may also be master`,{...u,logged:E}),log:e.logged===E?[]:[h("sentinels-disagree",
    {reported:v,reason:`${S}-may-be-master`})]}}}let f=ve(t,e.election??{...se(t,s.me),isRepair:!0},r);if(f.outcome==="pending"){let{election:S,orders:v,needs:E,why:N}=f;
    return{memory:{...u,election:S},orders:v,needs:E,why:N,again:50}}if(f.outcome==="lost")return m(f.why,{...u,election:void 0,since:o});let{epoch:y}=f;return{memory:{
    announced:we(t,s.me,y)},orders:[{do:"announce",master:s.me,epoch:y,number:r()}],needs:{sentinels:100},why:"re-elected",log:[h("disagreement-resolved",{epoch:y,reported:`${s.
    me},${d.join(",")}`})]}}var nc={};function wh(t){let e=-1,n=new Map;for(let r of t.sentinels.values()){let o=R(r,t.now-Sh);if(o){if(o.failoverInProgress)return new Map;
    o.epoch<e||(o.epoch>e&&n.clear(),e=o.epoch,n.set(o.master,(n.get(o.master)??0)+1))}}return n}function bh(t,e){let{plan:n,now:r,servers:o}=t,s=i=>w(o.get(i),r-2*
    us);return I(t).find(i=>s(i)?.role==="master")??e.find(i=>s(i)?.master!==n.me)}var Ie=250,ps=250,ms=1500,Ah=500,oc=6e3,Mh=1e3,fs=1e3,Eh=700,sc=5e3;function ic(t,e,n){let{plan:r,now:o}=t,{fence:s,durable:i}=e;if(!i.fenced&&(!(r.strict||r.detectNodeLoss)||
    r.minReplicas===0))return{memory:e,orders:[],needs:{},why:"fencing is off in this topology"};let a=M(t);if(!a)return{memory:hr(e),orders:[],needs:{},why:"no ser\
    ver"};if(a.role!=="master")return i.fenced?cc(e,"no longer master"):{memory:hr(e),orders:[],needs:{},why:"not master"};if(!n)return{memory:i.fenced?lc(e):hr(e),
    orders:[],needs:{},why:"a switchover is in progress"};if(i.fenced)return Ph(t,e,a);let d=Oh(t,a);if(d.replicas>=r.minReplicas)return Rh(t,e);let{sentinelsRepliedAt:c}=s,
    l=yr,u="too few replicas confirm writes, but a majority of the Sentinels replies";if(c!==void 0&&o-c<Ie)return{memory:e,orders:[],needs:l,why:u,again:Ie-(o-c)};
    let p=s.unconfirmedSince??o,m=xh(t,p);return m>=b(r.sentinels.length)?{memory:{fence:{sentinelsRepliedAt:o},durable:i},orders:[],needs:l,why:u,again:Ie}:o-p<ps||
    d.askedAt<p?{memory:{fence:{unconfirmedSince:p},durable:i},orders:[],needs:{confirmed:0,sentinels:o-p,own:Ie},why:"too few replicas confirm writes; querying the\
     Sentinels",again:50}:ac(t,e,m,"replicas-and-sentinel-majority-unreachable")}function Rh(t,e){let{plan:n,now:r,sentinels:o,server:s}=t,i={memory:hr(e),orders:[],
    needs:yr,why:"enough replicas confirm writes"};if(!n.strict||r-s.since<sc)return i;let a=R(o.get(n.nearest),r-ms);if(a?.master!==n.me||!(gr(a)||pt(a)))return i;
    let{pingOverdueSince:d=r}=e.fence,c=u=>{let p=R(u,r-ms);return p?.master!==n.me?!1:gr(p)&&u.viewAt>=r-ps?!0:u.viewAt<d+ps?!1:pt(p,Math.max(p.downAfter??0,n.downAfter)-
    n.downAfter/2)};if([...o.values()].filter(c).length>=n.sentinels.length)return ac(t,e,n.sentinels.length,"no-sentinel-reaches-master");let l=r-d>n.downAfter?Ie:
    50;return{memory:{fence:{pingOverdueSince:d},durable:e.durable},orders:[],needs:{...yr,sentinels:l},why:"the nearest Sentinel gets no reply from the master; que\
    rying the other Sentinels",again:l}}function ac({plan:t,now:e},{durable:n},r,o){return{memory:{fence:{fencedAt:e,pausedAt:e},durable:{...n,fenced:!0}},orders:[{
    do:"pause",ms:t.downAfter+oc}],needs:dc,why:"isolated: writes are paused",log:[h("fenced",{replying:r,sentinels:t.sentinels.length,reason:o})],again:200}}function Oh(t,e){
    let{confirmed:n,now:r,confirmPendingSince:o=r}=t;if(r-o>=Ah)return{askedAt:r,replicas:0};if(n&&r-n.askedAt<ms)return n;let s=e.replicas.filter(({online:i,lagMs:a})=>i&&
    a<=fs).length;return{askedAt:P(t)?.infoAt??-1/0,replicas:s}}var yr={confirmed:Ie,own:1e3},dc={own:200,sentinels:200};function Ph(t,e,n){let{plan:r,now:o}=t,{fencedAt:s=o,
    pausedAt:i}=e.fence,a=P(t)?.infoAt??s,d=n.replicas.filter(({online:v,lagMs:E})=>v&&a-E-fs>=s).length,c=Math.max(s+1,o-fs),l=A(t,c),u=l.answered===0||l.master===
    r.me&&!l.failoverInProgress,p=u&&d>=r.minReplicas?e.fence.replicasConnectedSince??o:void 0,m=Ih(t,c)>=b(r.sentinels.length),f=p!==void 0&&o-p>=sc&&!Th(t,c);if(e.
    durable.switchoverEpoch===void 0&&(u&&m||f))return cc(e,"no longer isolated");let S=i===void 0||o-i>=Mh;return{memory:{fence:{fencedAt:s,pausedAt:S?o:i,replicasConnectedSince:p},
    durable:e.durable},orders:S?[{do:"pause",ms:r.downAfter+oc}]:[],needs:dc,why:"isolated: writes are paused",again:200}}function cc(t,e){return{memory:lc(t),orders:[
    {do:"unpause"}],needs:yr,why:e,log:[h("fence-lifted")]}}function Ih(t,e){let n=Math.max(Eh,t.plan.downAfter/2),r=0;for(let o of t.sentinels.values()){let s=R(o,
    e);(s!==void 0&&!gr(s)&&s.heardMs<=n||!s&&Z(o)&&o.askedAt>=e)&&r++}return r}function Th(t,e){return[...t.sentinels.values()].some(n=>{let r=R(n,e);return r!==void 0&&
    gr(r)})}function gr({subjectivelyDown:t,objectivelyDown:e}){return t||e}function xh(t,e){let n=0;for(let{contact:r,askedAt:o}of t.sentinels.values())o>=e&&r!=="\
    refused"&&r!=="silent"&&r!=="unknown"&&n++;return n}function hr(t){return Object.keys(t.fence).length===0?t:{...t,fence:{}}}function lc({durable:t}){return{fence:{},
    durable:{...t,fenced:!1}}}var uc=2500,_h=1e3,kh=32,hs={sentinels:200,servers:200};function pc(t,e,n,r){let{now:o,plan:s}=t,i=M(t);if(i?.role!=="master")return g(Nh,"not master");let a=Ch(
    t,e,i),{master:d,votes:c}=A(t,o-uc),{newReplicas:l}=a;if(d===void 0||s.servers.includes(d)||l?.includes(d)||!n){let p=a.wasReported||d===s.me&&c>=b(s.sentinels.
    length);return g({wasReported:p,newReplicas:l},"no repair is needed")}if(!a.wasReported)return g(a,`${d} is not a known member, but may be a new server that was\
     promoted before this agent started`);if(a.since===void 0){let p=[h("foreign-master",{master:d})];return{...g({...a,since:o},`${d} is not a member`,{servers:0}),
    log:p,again:50}}let u=a.election?void 0:Lh(t,a.since,a.notBefore);return u!==void 0?{...g(a,u,hs),again:200}:Dh(t,a,d,r)}var Nh={};function Ch({plan:t},e,n){let{
    newReplicas:r}=e;for(let{address:o}of n.replicas)t.servers.includes(o)||r?.includes(o)||(r=[...r??[],o].slice(-kh));return r===e.newReplicas?e:{...e,newReplicas:r}}
    function Lh(t,e,n=e){let{now:r,plan:o}=t;if(r<n)return"waiting for the result of the last election";let s=Math.max(e,r-uc);if(Ze(t,s).unknown.length>0)return"as\
    king the other servers for their master";let i=I(t).flatMap(d=>w(t.servers.get(d),s)??[]);return i.some(({master:d})=>d!==o.me)?"at least one other server is no\
    t a replica of this server":i.filter(({linkUp:d})=>d).length+1<b(o.servers.length)?"this server and its connected replicas are not a majority of the servers":void 0}
    function Dh(t,e,n,r){let{now:o,plan:s}=t,i=ve(t,e.election??{...se(t,s.me),isRepair:!0},r);if(i.outcome==="pending"){let{election:d,orders:c,needs:l,why:u}=i;return{
    memory:{...e,election:d},orders:c,needs:l,why:u,again:50}}let a={...e,election:void 0,notBefore:o+_h};return i.outcome==="lost"?g(a,i.why,hs):{memory:a,orders:[
    {do:"announce",master:s.me,epoch:i.epoch,number:r()}],needs:hs,why:`replaced ${n} in the Sentinels`,log:[h("foreign-master-replaced",{master:n,epoch:i.epoch})]}}var Sr=6e4,jh=500,Fh=5e3,ys=50,$h=20;function vr(t,e,n){let{plan:r,now:o}=t,s=P(t);if(t.server.state!=="running"||!s||s.contact==="refused")return{memory:e,orders:[],
    needs:{},why:"the server is not listening"};let{confirmPendingSince:i}=t,{answeredAt:a=Number.NEGATIVE_INFINITY}=s,c=i!==void 0&&i>a?o-i:0;if(s.pendingSince===void 0)
    return{memory:e,orders:[],needs:c>=150?{own:100}:{},why:"the server replies"};let l=o-s.pendingSince,u=l>=jh?Math.max(l,c):l,p=r.strict&&n?r.maxLag:Sr,m={orders:[],
    needs:{},why:"waiting for the server's reply",again:ys};if(u<p-2*ys)return{...m,memory:e};let f=Uh(t,e),y={...e,runs:f};return u<p||o-f.since<ys?{...m,memory:y}:
    e.killedAt!==void 0&&o-e.killedAt<Fh?{memory:y,orders:[],needs:{},why:"the server was killed",again:200}:{memory:{killedAt:o},orders:[{do:"end-server"}],needs:{},
    why:"the server hangs",log:[h("server-killed",{silentMs:Math.round(u),limitMs:p,reason:"unresponsive"})]}}function Uh({now:t,realNow:e},{runs:n}){let r=e-t;return n!==
    void 0&&r-n.stalledMs<$h?n:{since:t,stalledMs:r}}var bt="/incarnation",mc="x-signature";var wr=["new","receiving","promoting","active"];var K={agents:2e3};function ie(t){return t.servers[0]}function J(t){return t.hasServer&&t.ordinal===0}function Fe({servers:t,sentinels:e,me:n}){return[...new Set(
    [...t,...e])].filter(r=>r!==n)}function Me({phase:t}){return t==="promoting"||t==="active"}function dn(t,e=Number.NEGATIVE_INFINITY){return Fe(t.plan).filter(n=>{
    let r=t.incarnation.peers.get(n);return!r||r.askedAt<e||Me(r.record)})}function Mt(t){let e=t.flatMap(n=>n?.site??[]);return e.find(({version:n})=>e.every(r=>r.
    version<=n))}function fc(t){let{record:e,isSaving:n}=t.incarnation;return n?g(void 0,"writing the topology's phase to the volume",K):e?.phase==="receiving"?Hh(t,e):Vh(t)?_({
    phase:"active"},"volume-in-use"):e?Bh(t,e):!t.plan.hasServer||t.server.state==="waiting"?_({phase:"new"},"empty-volume"):g(void 0,"inspecting the volume",K)}function Ss({
    incarnation:t}){let e=[t.record,...[...t.peers.values()].map(({record:n})=>n)];return t.mayReceive||e.some(n=>n?.id!==void 0&&!Me(n))}function Vh({data:t,server:e,
    sentinelState:n}){return t.there||e.state==="running"||n.configEpoch>0||n.hadData}function Bh(t,e){let{plan:n,incarnation:r}=t,o=[...r.peers.values()].map(u=>u.
    record),s=o.find(Me);if(s)return _({...s,phase:"active",hasReceived:void 0},"peer-is-active");if(!Ss(t))return g(void 0,"no data is expected",K);let i=dn(t);if(i.
    length>0)return gs(`the volume is empty; waiting for the agents at ${i.join(" ")} to report whether the topology already has data`);if(!J(n))return hc(t,e)??gs(
    "waiting for the agent of server 0 to propose an ID for the new data set");if(e.id===void 0)return _({phase:"new",id:r.unusedId},"proposed");let a=Fe(n).filter(
    u=>r.peers.get(u)?.record.id!==e.id);if(a.length>0)return gs(`the agents at ${a.join(" ")} have not accepted the ID of the new data set`);let d=o.map(({load:u})=>u),
    c=d.find(u=>u?.state==="complete")??d.find(u=>u!==void 0),l=Mt(o);return _({phase:"receiving",id:e.id,load:c,hasReceived:!0,site:l},"all-members-agree")}function Hh(t,e){
    let{plan:n,incarnation:r}=t,o=[...r.peers.values()].map(d=>d.record).filter(Me),s=o.length===Fe(n).length,i=o.find(({id:d})=>d===e.id||s);if(i){let{load:d=e.load,
    promotedOffset:c,site:l}=i,u=J(n)?"promoting":"active";return _({...e,phase:u,load:d,promotedOffset:c,site:l},"peer-is-active")}let a=r.peers.get(ie(n))?.record;
    return a?.phase==="receiving"&&a.id===e.id&&JSON.stringify(a.load)!==JSON.stringify(e.load)?{..._({...e,load:a.load},"copying the load record"),log:[]}:hc(t,e)??
    g(void 0,"receiving",K)}function hc(t,e){let n=t.incarnation.peers.get(ie(t.plan))?.record;if(n?.id===void 0||n.id===e.id||dn(t).length>0)return;let[r,o]=[n.load??
    e.load,Mt([n,e])];return _({phase:"receiving",id:n.id,load:r,hasReceived:!0,site:o},"joining-server-0")}function gs(t){return g(void 0,t,K)}function _(t,e){return{
    memory:void 0,orders:[{do:"save-incarnation",record:t}],needs:K,why:e,log:[h("incarnation",{phase:t.phase,id:t.id,reason:e})]}}var Gh=5e3,Yh=6e4;function yc(t,e){let{incarnation:n,now:r}=t,o=M(t),s=n?.record;if(!n||s?.phase!=="active"||!o)return g(Et,"no active server");if(n.isSaving)return g(
    e,"writing the ID of the data set to the volume");let i=c=>n.peers.get(c)?.record.id;if(o.role==="master"){if(s.id!==void 0)return g(Et,"the master has an ID fo\
    r its data set");let c=e.askingSince??r,l=I(t).map(i).find(Boolean),u=I(t).every(p=>n.peers.has(p));return!l&&!u&&r-c<Gh?g({askingSince:c},"asking",K):{..._({...s,
    id:l??n.unusedId},l?"id-from-peer":"first-id"),memory:Et}}if(!o.linkUp)return g(Et,"no link to a master");let{checked:a}=e;if(a?.master===o.master&&r-a.at<Yh)return g(
    e,"the ID of the data set is current");let d=i(o.master);return d===void 0?g(Et,"querying the master",K):d!==s.id?{..._({...s,id:d,migration:void 0},"id-from-ma\
    ster"),memory:Et}:g({checked:{master:o.master,at:r}},"the ID of the data set is current")}var Et={};var br=100,Rt=1e3,gc=200,Wh=50,qh=1e4,Kh=2,Xh=.7,vs=2500;function Ar(t,e,n){let r=M(t);return r?r.role==="master"?Qh(t,e,r,n):zh(t,e,r):{memory:{maintenance:e.maintenance.
    role===void 0?e.maintenance:{...e.maintenance,role:void 0,file:void 0},durable:e.durable},orders:[],needs:{own:gc},why:"no server is running"}}function Qh(t,{maintenance:e,
    durable:n},r,o){let s=[],i=[],a=Sc(t.plan,e,r,!0,!1);s.push(...a.orders),e.role!=="master"&&(s.push({do:"set-fact",fact:"first-start",holds:!1}),n.candidate&&s.
    push({do:"show-position"}),r.priority!==0&&(s.push({do:"set-priority",value:0}),i.push(h("priority",{value:0,reason:"master"})))),t.promoteOrdered&&s.push({do:"\
    forget-promote"});let d=e.mark,c="master";if(t.plan.persistent&&o&&!r.loading){let m=A(t,t.now-vs),f=m.master===t.plan.me&&m.votes>=b(t.plan.sentinels.length),y=Math.
    max(1,m.epoch),S=d&&oe(t)-d.at>=Rt*Xh,v=r.replicas.filter(({online:F})=>F).map(({address:F})=>F),E=d?.replicas.length!==v.length||v.some(F=>!d?.replicas.includes(
    F)),N=d&&t.now-d.at>=qh,U=!d||d.epoch!==y||S&&(r.changes!==d.changes||E)||N;f&&U&&(s.push({do:"mark",epoch:y,offset:r.offset,id:t.incarnation?.record?.id}),d={epoch:y,
    changes:r.changes+Kh,replicas:v,at:t.now},c="master, position mark written")}let l=n.seenAsMaster&&!n.candidate&&!n.linked,u={maintenance:{role:"master",followed:e.
    followed,file:a.holds,mark:d},durable:l?n:{...n,seenAsMaster:!0,candidate:void 0,linked:!1}},p=Jh(t)?Wh:Rt;return{memory:u,orders:s,needs:{own:Rt,sentinels:p},why:c,
    log:i}}function Jh({now:t,plan:e,sentinels:n}){let r=R(n.get(e.nearest),t-vs);return r?.master!==e.me?!1:[...n.values()].some(o=>{let s=R(o,t-vs);return s!==void 0&&
    s.epoch<r.epoch})}function zh(t,{maintenance:e,durable:n},r){let o=[],s=[],i=r.linkUp&&!r.syncing&&!r.loading,a=i||n.candidate?Rt:gc,d={own:Zh(t)?0:a,nearest:Rt},
    {raisedAt:c}=e,l=n.seenAsMaster||!n.linked||e.role==="replica"&&e.file===void 0,u=Sc(t.plan,e,r,i,l);o.push(...u.orders),i&&(n.candidate&&o.push({do:"show-posit\
    ion"}),t.promoteOrdered&&o.push({do:"forget-promote"}),r.priority===0&&!n.cutOff&&(c===void 0||oe(t)-c>=Rt/2)&&(o.push({do:"set-priority",value:br}),s.push(h("p\
    riority",{value:br,reason:"in-sync"})),c=t.now));let p=n.seenAsMaster||i&&(!n.linked||n.candidate);return{memory:{maintenance:{role:"replica",followed:mt(r,t.plan.
    me)?e.followed:r.master,file:u.holds,raisedAt:c},durable:p?{...n,seenAsMaster:!1,linked:n.linked||i,candidate:i?void 0:n.candidate}:n},orders:o,needs:d,why:i?"r\
    eplica in sync":"replica not in sync",log:s}}function Sc({persistent:t},{file:e},n,r,o){let s=n.loading&&n.syncing,i=e==="copying"||e==="outdated";return t&&(s||
    r&&n.rewriting&&o&&!i)?{orders:e==="copying"?[]:[{do:"set-fact",fact:"outdated",holds:!0}],holds:s?"copying":"outdated"}:i&&(!r||n.rewriting)?{orders:[],holds:"\
    outdated"}:r?e==="complete"||n.rewriting?{orders:[],holds:e??"unknown"}:{orders:["incomplete","outdated"].map(d=>({do:"set-fact",fact:d,holds:!1})),holds:"compl\
    ete"}:{orders:[],holds:void 0}}function Zh(t){let e=t.sentinels.get(t.plan.nearest);return e?.view?.master===t.plan.me&&e.viewAt>=oe(t)}var As=2e3,Te=500,ey=5e3;function vc(t,{cutOff:e,durable:n}){if(t.server.state!=="running"||n.candidate)return g(Mr(n),"no replica is running");let r=M(t);if(!r)
    return g({cutOff:Er,durable:n},"querying the local server");if(r.role!=="replica")return g(Mr(n),"not a replica");if(Xe(r))return g(Mr(n),"the master is reachab\
    le");let o={own:Te,servers:Te,sentinels:Te};return{...(n.cutOff?ny:ty)(t,{cutOff:e,durable:n},r),needs:o}}function ty(t,{cutOff:e,durable:n},r){let{now:o,plan:s}=t,
    i=bs(t,"sentinels")<b(s.sentinels.length)&&bs(t,"servers")<b(s.servers.length),a=s.strict&&!r.linkUp&&(w(t.servers.get(r.master),o-2*Te)?.role==="master"||wc(t,
    r));if(!(i||a)||r.priority===0)return g({cutOff:Er,durable:n},"the master is unreachable");let d=e.isolatedSince??o;return o-d<As?{...g({cutOff:{isolatedSince:d},
    durable:n},i?"no other member replies":"the master replies, but the replication link is down"),again:Te}:ws(t,0,Er,{...n,cutOff:!0},"isolated")}function ny(t,{cutOff:e,
    durable:n},r){let{now:o,plan:s}=t,{orderedAt:i}=e,a=i===void 0||oe(t)-i>=Te,d=(f,y)=>r.priority>0&&a?ws(t,0,{reconnectedSince:y},n,"isolated"):{...g({cutOff:{orderedAt:i,
    reconnectedSince:y},durable:n},f),again:Te};if(bs(t,"sentinels")<b(s.sentinels.length))return d("isolated");let c=I(t).map(f=>w(t.servers.get(f),o-As));if(c.some(
    f=>f&&(f.role==="master"||f.offset>r.offset)))return d("this replica was isolated, and another server is more up to date");if(s.strict&&wc(t,r))return d("its ma\
    ster is running, but a certificate error prevents a connection");let u=e.reconnectedSince??o,p=c.filter(f=>f!==void 0).length+1>=b(s.servers.length);if(!p&&o-u<
    ey)return d("this replica was isolated, and is waiting for servers that may be more up to date",u);let m=p?"most-up-to-date":"no-better-replica-reachable";return a?
    r.priority>0?g(Mr(n),m):ws(t,br,{reconnectedSince:u},n,m):{...g({cutOff:{orderedAt:i,reconnectedSince:u},durable:n},m),again:Te}}function ws(t,e,n,r,o){return{memory:{
    cutOff:{...n,orderedAt:t.now},durable:r},orders:[{do:"set-priority",value:e}],needs:{},why:o,log:[h("priority",{value:e,reason:o})],again:Te}}function wc({servers:t},{
    master:e}){return t.get(e)?.contact==="untrusted"}var Er={};function Mr(t){return{cutOff:Er,durable:t.cutOff?{...t,cutOff:void 0}:t}}function bs(t,e){let n=0;for(let r of t[e].
    values())r.contact!=="refused"&&(r.answeredAt??-1/0)>=t.now-As&&n++;return n}var Ms=700,ry=5e3,oy=10;function Rr(t,e,n,r,o){let s=a=>g({lease:e,mustFence:!1},a);if(!t.plan.detectNodeLoss)return s("leases are off in this topology");let i=M(
    t)?.role==="master";if(sy(t,e)){let a=i&&r,d=a?[h("fenced",{reason:"lease-expired"})]:[];return{...g({lease:{refuses:!0},mustFence:a},"the lease expired"),log:d,
    again:1}}if(!i||!r){let a="not a writable master",{number:d,refuses:c}=e;return d===void 0&&(i||!c)?s(a):{memory:{lease:i?{refuses:c}:{},mustFence:!1},orders:[{
    do:"end-lease",mayWrite:!i}],needs:{},why:a}}return e.refuses?{...g({lease:{},mustFence:!1},"the fence is lifted"),orders:[{do:"end-lease",mayWrite:!0}],again:1}:
    iy(t,e,n,o)}function sy({results:t,realNow:e},{number:n,endsAt:r=1/0}){return n!==void 0&&(t.get(n)==="done"||e>r)}function iy(t,e,n,r){let{confirmed:o,plan:s,now:i,
    realNow:a}=t,d={confirmed:Ie},c=a-i;if(e.stalledMs===void 0||c-e.stalledMs>oy){let f={lease:{...e,verifiedAt:i-1,stalledMs:c},mustFence:!1};return g(f,"the agen\
    t has just started or stalled; waiting for the replicas to confirm a new write",{confirmed:0})}let l=o&&o.replicas>=s.minReplicas?o.askedAt:-1/0,u=Math.max(l,n.
    sentinelsRepliedAt??-1/0),p=Math.floor(Ms-(i-u));if(u<=(e.verifiedAt??-1/0)||p<Ie)return g({lease:e,mustFence:!1},"checking that the replicas confirm writes",d);
    let m=r();return{memory:{lease:{verifiedAt:u,number:m,stalledMs:c,endsAt:a+p},mustFence:!1},orders:[{do:"hold-lease",ms:p,refuseMs:ry,number:m}],needs:d,why:"th\
    e lease is renewed"}}var bc=350,ay=Ms+200,dy=3e3,Or=50,cy=10,Ac=200,Mc=400;function Ec(t,e,n){let{plan:r,now:o,lease:s}=t;if(!r.detectNodeLoss)return g(e,"node loss detection is off\
     in this topology");let i=M(t),a=i?.role==="replica"&&i.master!==r.me?i.master:void 0,d=a===e.master?e.since:o;if(a===void 0||s===void 0||a!==e.master||o-s.renewedAt<
    bc){let l=[],{restoredAt:u}=e;return(Pr(e)||ly(t,e))&&(l.push({do:"set-down-after",ms:r.downAfter,of:"own"}),u=o),{memory:{master:a,since:d,restoredAt:u},orders:l,
    needs:py,why:"the master is reachable"}}if(Pr(e))return g(e,"the master's node was reported as lost",Rc);if(e.probeResult)return g(e,e.probeResult);let c=Math.max(
    s.steadySince,d??o);return s.renewedAt-c<dy?g(e,"the master's lease is too new to be used for node loss detection"):uy(t,e,a,o-s.renewedAt,n)}function ly({sentinels:t,
    plan:e},{restoredAt:n=-1/0}){return R(t.get(e.nearest),n+Ac)?.downAfter===Mc}function uy(t,e,n,r,o){let{plan:s,now:i,results:a}=t,{probes:d=[]}=e,c=d.map(({number:y})=>a.
    get(y)).find(y=>y!==void 0);if(c!==void 0){let y=c==="done"?"the master's node responds":"probing the master's node failed with a network error";return g({...e,
    probeResult:y},y)}let l=d.filter(({at:y})=>i-y>=Ac).length;if(r>=ay&&l>=cy)return{memory:{...e,declaredLostAt:i},orders:[{do:"set-down-after",ms:Mc,of:"own"}],needs:Rc,
    why:"the master's node is lost",log:[h("node-lost",{master:n,silentMs:Math.round(r),attempts:d.length})],again:Or};let u="probing the master's node",p=d.at(-1)?.
    at??Number.NEGATIVE_INFINITY;if(i-p<Or)return{...g(e,u),again:Or-(i-p)};let m=o(),f=s.sentinels[s.servers.indexOf(n)]??n;return{memory:{...e,probes:[...d,{number:m,
    at:i}]},orders:[{do:"probe",machine:f,number:m}],needs:{},why:u,again:Or}}var py={lease:bc},Rc={sentinels:50,own:50};function Pr({declaredLostAt:t}){return t!==
    void 0}var Es=1500;function $e({observed:t,reported:e},n,r){let{data:o}=t;return{memory:{...n,startedAt:t.now},orders:[{do:"set-fact",fact:"incomplete",holds:!1},...t.
    promoteOrdered?[{do:"forget-promote"}]:[],...my(t),{do:"start-server",as:"master",setAside:o.fault!==void 0}],needs:{},why:`starting as master: ${r.reason}`,log:[
    h("start-master",{epoch:e.epoch,...r,...Ot(o.fault)})]}}function my(t){let{incarnation:e}=t;if(!e||q(t))return[];let{unusedId:n,record:r}=e;return[{do:"save-inc\
    arnation",record:{phase:"active",id:n,site:r?.site}}]}function Rs({observed:t,reported:e},n,r){let{data:o}=t,s=Bn(t),i=t.plan.servers.includes(n)?n:t.plan.me;return{
    memory:{startedAt:t.now},orders:[...q(t)?[]:[{do:"set-fact",fact:"incomplete",holds:!0}],{do:"start-server",as:"candidate",master:i,position:s,setAside:o.fault!==
    void 0}],needs:{},why:"starting as a candidate",log:[h("start-candidate",{master:n,epoch:e.epoch,position:Qt(s),...r,...Ot(o.fault)})]}}function Ot(t){return t===
    void 0?{}:{movedAside:`damaged-file (${t})`}}function k(t,e,n=200){return{memory:t,orders:[],needs:{sentinels:n,servers:n,own:Es},why:e,again:100}}var fy=5e3,hy=3e4,yy=200;function Oc(t,e){let{now:n,plan:r,server:o}=t,{orderedAt:s=Number.NEGATIVE_INFINITY}=e,i=M(t),a=t.incarnation.record?.site?.role;if(i?.
    role==="master"&&(a==="demoted"||a==="fenced"))return gy(t,e,a);if(s>=o.since&&n-s<fy)return g(e,"an order is under way");if(o.state==="waiting")return vy(t);if(!i||
    i.loading)return g({},"the server is not available");let d=i.role==="master"||i.master!==ie(r)&&!Ee(t,i),c=Ee(t,i)&&!i.linkUp&&!i.syncing&&!t.incarnation.pending;
    if(!d&&!c)return g({},"the server replicates from server 0, or from the process that imports data");let l=e.faultySince??n;if(d){if(a&&Sy(t,i,l))return g({faultySince:l},
    "draining",{servers:200});if(dn(t,l).length>0||oe(t)<l)return g({faultySince:l},"asking for a promotion")}else if(n-l<hy)return g({faultySince:l},"waiting for t\
    he feeder");let u=d?"not-promoted":"feeder-lost";return{memory:{orderedAt:n},orders:[{do:"follow",server:r.me,master:ie(r)}],needs:{},why:u,log:[h("follow",{master:ie(
    r),reason:u})]}}function gy({now:t,plan:e},n,r){let{stoppedAt:o=Number.NEGATIVE_INFINITY}=n,s={...g(n,"stopping writes",{own:20}),again:20};return t-o<yy?s:{...s,
    memory:{stoppedAt:t},orders:[{do:"follow",server:e.me,master:e.me},{do:"drop-clients"},{do:"unpause"}],log:[h("demote",{reason:`site-${r}`})]}}function Sy(t,e,n){
    let{plan:r,servers:o}=t,s=w(o.get(e.master),n);if(e.linkUp&&(!s||s.role==="master"||s.offset>e.offset))return!0;if(J(r)||e.role==="master")return!1;let i=w(o.get(
    ie(r)),n);return!i||i.role==="master"||i.master!==ie(r)&&r.servers.includes(i.master)}function Ee({plan:t},e){return J(t)&&e?.role==="replica"&&!t.servers.includes(
    e.master)}function vy(t){let{data:e,plan:n,now:r}=t;if(e.there&&e.foreign)return g({},`${e.fault}`);let o=ie(n),s=q(t)?[]:[{do:"set-fact",fact:"incomplete",holds:!0}];
    return s.push({do:"start-server",as:"replica",master:o,setAside:e.fault!==void 0}),{memory:{orderedAt:r},orders:s,needs:{},why:"starts as a replica",log:[h("sta\
    rt-replica",{master:o,reason:"receiving",...Ot(e.fault)})]}}var wy=2e3,by={own:0,servers:0};function Pt({observed:t,nextNumber:e},n){let r=e();return{...Ue({command:{number:r,sentAt:t.now}},"sending a command"),orders:[n(
    r)]}}function It({observed:t,receivedAt:e},n,r){return t.now-e<wy?Ue({},r):C(n,r)}function Ue(t,e){return{memory:t,orders:[],needs:by,why:e,again:20}}function C({
    order:t},e){let n=[e?h("order-refused",{order:t},e):h("order-accepted",{order:t})];return{memory:{},orders:[{do:"reply-to-feeder",refusal:e}],needs:{},why:e??"d\
    one",log:n}}function Os(t){return t.order==="site"||t.order==="allow-start"||t.order==="keep-dump"}function Pc(t,e){return t.observed.incarnation.isSite?e.order==="site"?Ay(
    t,e):e.order==="keep-dump"?Ey(t,e):C(e):C(e,"This pod's topology has no 'standbyOf'.")}function Ay(t,e){let{observed:n,record:r}=t,{site:o}=e;if(JSON.stringify(
    o)===JSON.stringify(r.site))return C(e);if(o.version!==(r.site?.version??0)+1)return C(e,"The state of the site was changed by another request.");let s=i=>({..._(
    i,`site-${o.role}`),memory:{}});return r.phase==="active"?o.role==="demoted"||o.role==="fenced"?s(Ps(r,o)):o.role==="active"&&!r.site?s({...r,site:o}):C(e,"An a\
    ctive site can only be demoted or fenced."):r.phase!=="receiving"||!J(n.plan)?C(e,"Only the agent of server 0 can change the role of a read-only site."):o.role===
    "active"?My(t,e)??s(Is(r,o)):{...s({...r,site:o}),...o.role===r.site?.role&&{log:[]}}}function My(t,e){let{observed:n,memory:r,receivedAt:o}=t,{me:s}=n.plan,i=w(
    P(n),r.command?.sentAt??o);if(!(i?.master===s&&!i.loading))return r.command?Ue(r,"detaching from the bridge"):!i||i.loading?It(t,e,"Server 0 is not running, or \
    is loading its data."):Pt(t,a=>({do:"follow",server:s,master:s,number:a}))}function Ey(t,e){let{observed:n,record:r,memory:o}=t;if(r.phase!=="receiving")return C(
    e,"The site is not read-only.");if(!o.command)return Pt(t,i=>({do:"keep-dump",file:e.file,number:i}));let s=n.results.get(o.command.number);return s===void 0?Ue(
    o,"keeping the dump"):C(e,s==="done"?void 0:"The dump could not be saved to disk. See the agent's log.")}function Ps({id:t},e){return{phase:"receiving",id:t,hasReceived:!0,
    site:e}}function Is(t,e){let n=t.site?.syncedAt!==void 0||t.site?.role==="fenced";return{...t,phase:"promoting",site:e,...n&&{load:{source:"site",state:"complet\
    e"}}}}var Ry=2,Oy=1e6,Tc=500,Py=1e3,Ic={...K,own:0,sentinels:10,reconnect:10};function xc(t,e,n,r){let{plan:o,now:s}=t,i=e.site?{...Ic,servers:100}:Ic,a=y=>({...g(n,y,
    i),again:20}),d=(y,S)=>{let{last:v}=n;if(v?.order===y.do&&s-v.at<Py)return a(S);let E=y.do==="end-server"?[h("server-killed",{reason:S})]:[];return{...a(S),memory:{
    last:{order:y.do,at:s}},orders:[y],log:E}},c=y=>({..._({...e,phase:"active"},y),memory:n});if(t.promoteOrdered)return{...a("promoting"),orders:[{do:"forget-prom\
    ote"}]};if(t.incarnation.isSaving)return a("writing the topology's phase to the volume");let l=M(t);if(l?.role==="master")return c("promoted");if(!Ts(t))return g(
    n,"waiting for a majority of the members to record the promotion",K);if(t.server.state!=="running")return c("promoted-without-local-server");let u=s-Tc,p=o.sentinels.
    flatMap(y=>R(t.sentinels.get(y),u)??[]);if(p.some(y=>y.master!==o.me||y.subjectivelyDown||y.failoverInProgress))return d({do:"end-server"},"failover-during-prom\
    otion");if(!l||l.loading||oe(t)<u)return a("the server is not available");let m=e.load===void 0||r||Iy(t,l),f=e.site!==void 0&&!Jt(l)&&_c(t,l);return!m||f||Ee(t,
    l)?d({do:"end-server"},"loaded-data-missing"):p.length<b(o.sentinels.length)?a("a majority of the Sentinels must start"):d({do:"follow",server:o.me},"promoting")}
    function Iy(t,e){if(t.incarnation.record?.site){if(_c(t,e))return!1;if(Jt(e))return!0}return q(t)&&!t.data.outdated}function _c(t,e){return I(t).flatMap(r=>t.servers.
    get(r)?.info??[]).some(({priority:r,offset:o})=>r>0&&o>e.offset)}function Ts(t){let e=n=>t.incarnation.peers.get(n)?.record.phase==="active";return[I(t),Fe(t.plan)].
    some(n=>n.filter(e).length+1>=b(n.length+1))}function kc(t,e){let{plan:n,incarnation:r,now:o}=t;if(!t.promoteOrdered||r.isSaving||r.pending)return g(void 0,"not\
     ordered");let s=w(P(t),o-Tc),i={...g(void 0,"promoting",{own:20}),again:20};if(!J(n)||s?.linkUp||s?.syncing){let c=[h("order-refused",{order:"promote"},"Either\
     this pod is not server 0, or it is still connected to the feeder (the process that imports data).")];return{...i,orders:[{do:"forget-promote"}],log:c}}if(t.server.
    state==="running"&&(!s||s.loading))return i;if(Ee(t,s))return{...i,orders:[{do:"follow",server:n.me,master:n.me}]};let{site:a}=e;if(!a)return _({...e,phase:"pro\
    moting"},"manual-promotion");let d={version:a.version+1,role:"active",term:a.term+1,pair:a.pair};return _(Is(e,{...d,isForced:!0}),"manual-promotion")}function Ir(t){
    let{sentinelState:e,incarnation:n,plan:r}=t;if(!n?.record?.hasReceived)return t;let o=Oy*((n.record.site?.term??1)-1);if(e.configEpoch>o)return t;let s=o+Ry;return{
    ...t,sentinelState:{...e,master:ie(r),configEpoch:s}}}var ks=5e3,Ty=1e4,xy=500;function Nc(t,e){let{now:n,sentinelState:r}=t,{startedAt:o,adoptingSince:s=n}=e.sentinel;return o!==void 0&&o>=t.sentinel.since&&n-o<ks?
    {memory:e,orders:[],needs:{},why:"start requested",again:100}:r.master!==void 0?Cc(t,e,r.master,r,[h("sentinel-state-restored",{master:r.master,epoch:r.configEpoch})]):
    _y(t,Tr(e,{adoptingSince:s,startedAt:void 0}),s)}function _y(t,e,n){let{now:r,plan:o}=t,{heldUntil:s}=e.sentinel,i=s!==void 0&&r<s,a=Math.max(n,r-2e3),d=Ly(t,i?
    a:s??n);if(d.asking!==void 0)return i?xs(e):_s(e,`querying ${d.asking}`,{sentinels:200});let c=A(t,i?a:s??a,o.nearest),l=c.answered===0?Ny(d):void 0;if(l!==void 0)
    return _s(e,l,{sentinels:500});let u=ky(e.sentinel.adopted,c),p=e.sentinel.seesDown===!0||d.seesDown,m=p||d.someUnreached;if(m&&i)return xs(Tr(e,{adopted:u,seesDown:p}));
    if(m&&s===void 0){let f=Math.min(o.failoverTimeout,Ty)+1e3;return{...xs(Tr(e,{adopted:u,seesDown:p,heldUntil:r+f})),log:[h("sentinel-start-delayed",{seconds:f/1e3,
    reason:"vote-record-may-be-lost"})]}}return Cy(t,Tr(e,Dy),u,c.answered)}function ky(t,{master:e,epoch:n}){return e!==void 0&&n>=(t?.epoch??0)?{master:e,epoch:n}:
    t}function Ny({denied:t,untrusted:e}){return t>0?"the other Sentinels refuse this pod's password":e>0?"this pod and the other Sentinels do not accept each other\
    's certificates":void 0}function Cy(t,e,n,r){let{sentinelState:o,plan:s}=t,i=n?.epoch??o.configEpoch,a={configEpoch:i,leaderEpoch:Math.max(i,o.leaderEpoch),currentEpoch:Math.
    max(i,o.currentEpoch)},d=n?[h("sentinel-state-adopted",{master:n.master,epoch:n.epoch,replying:r})]:[];return Cc(t,e,n?.master??s.servers[0],a,d)}function Tr(t,e){
    return{...t,sentinel:{...t.sentinel,...e}}}function _s(t,e,n){return{memory:t,orders:[],needs:n,why:e,again:100}}function xs(t){return _s(t,"delaying the start,\
     so that this Sentinel cannot vote twice in one election",{sentinels:xy})}function Ly(t,e){let n={denied:0,untrusted:0,someUnreached:!1,seesDown:!1};for(let r of t.
    plan.sentinels){if(r===t.plan.nearest)continue;let o=t.sentinels.get(r),s=R(o,e);if(s)n.seesDown||=s.subjectivelyDown||s.objectivelyDown||s.failoverInProgress;else if(G(
    o,t.now))n.someUnreached=!0;else if(Z(o)&&(o?.askedAt??-1/0)>=e)n.someUnreached=!0,o?.contact==="untrusted"?n.untrusted++:n.denied++;else if(o?.contact!=="refus\
    ed"||o.askedAt<e)return{...n,asking:r}}return n}var Dy={adopted:void 0,heldUntil:void 0,seesDown:void 0,adoptingSince:void 0};function Cc(t,e,n,r,o){let s=t.sentinelState.
    hadData&&r.configEpoch===0?1:r.configEpoch,i=Math.max(1,r.currentEpoch,s),{leaderEpoch:a}=r;return{memory:{sentinel:{...e.sentinel,startedAt:t.now,graceSince:void 0},
    durable:{...e.durable,patient:!0}},orders:[{do:"start-sentinel",master:n,configEpoch:s,leaderEpoch:a,currentEpoch:i}],needs:{},why:"starting the local Sentinel",
    log:[...o,h("start-sentinel",{master:n,epoch:s})],again:100}}var jy=6e4,Ns=1e4,Fy=2,$y=3e3;function xr(t,e){let{plan:n,sentinel:r}=t;return n.hasSentinel?r.state==="waiting"?Nc(t,e):Vy(t,e):{memory:e,orders:[],needs:{},why:"\
    no Sentinel in this pod"}}function Uy(t,e){let{now:n}=t,{killedAt:r}=e.sentinel;return r!==void 0&&n-r<ks?{memory:e,orders:[],needs:{nearest:1e3},why:"the local\
     Sentinel was killed",again:1e3}:{memory:{...e,sentinel:{...e.sentinel,killedAt:n}},orders:[{do:"end-sentinel"}],needs:{nearest:1e3},why:"the local Sentinel han\
    gs",log:[h("sentinel-killed",{limitMs:Sr,reason:"unresponsive"})]}}function Vy(t,e){let{now:n,plan:r,sentinel:o,sentinelState:s}=t,i=t.sentinels.get(r.nearest),
    a=i?.pendingSince===void 0?0:n-Math.max(i.pendingSince,o.since);if(o.state==="running"&&a>=Sr)return Uy(t,e);let d=R(i,Math.max(o.since,n-2500));if(o.state!=="r\
    unning"||!d)return{memory:e,orders:[],needs:{nearest:200},why:"the local Sentinel does not reply yet"};let c=!!(s.hadData||e.sentinel.hadDataRecorded),l=c?{nearest:e.
    durable.patient?300:1e3}:{nearest:300,replicas:1e3},u={sentinel:e.sentinel,durable:e.durable,why:"the local Sentinel is running",orders:[],needs:l,log:[]};return!c&&
    d.hasLinkedReplica&&(u.orders.push({do:"set-fact",fact:"had-data",holds:!0}),u.sentinel={...u.sentinel,hadDataRecorded:!0}),u.durable.patient&&By(t,d,c,u),Gy(t,
    d,Yy(i),u),{memory:u.sentinel===e.sentinel&&u.durable===e.durable?e:{sentinel:u.sentinel,durable:u.durable},orders:u.orders,needs:l,why:u.why,log:u.log}}function By(t,e,n,r){
    let{now:o,plan:s}=t,{graceSince:i,masterRepliesSince:a}=r.sentinel,d=!e.met&&Wy(t,e.master);if(r.why="the local Sentinel has not reached the master yet",!d&&a!==
    void 0&&(r.sentinel={...r.sentinel,masterRepliesSince:void 0}),i===void 0){r.orders.push({do:"set-down-after",ms:jy,of:"own"}),r.sentinel={...r.sentinel,graceSince:o};
    return}let c=(n||e.epoch>=Fy)&&o-i>=Ns;if(d||!(e.met||c)){r.needs.servers=1e3,d&&Hy(o,r);return}e.downAfter!==Ce(s)&&r.orders.push({do:"set-down-after",ms:s.downAfter,
    of:"own"}),r.durable={...r.durable,patient:!1},r.sentinel={...r.sentinel,graceSince:void 0,reconnectAfter:void 0},r.why=e.met?"the local Sentinel has reached th\
    e master":"the local Sentinel did not reach the master within its startup grace period"}function Hy(t,e){let{masterRepliesSince:n,reconnectAfter:r=$y}=e.sentinel;
    n===void 0?e.sentinel={...e.sentinel,masterRepliesSince:t}:t-n>=r&&(e.orders.push({do:"reconnect-sentinel"}),e.log.push(h("sentinel-reconnects",{reason:"no-link\
    -to-reachable-master"})),e.sentinel={...e.sentinel,masterRepliesSince:t,reconnectAfter:2*r})}function Gy({now:t,plan:e},n,r,o){let{raisedForScriptSince:s}=o.sentinel;
    o.durable.patient||n.downAfter!==Ce(e)?s!==void 0&&(o.sentinel={...o.sentinel,raisedForScriptSince:void 0}):s===void 0?o.sentinel={...o.sentinel,raisedForScriptSince:t}:
    r>s&&(o.orders.push({do:"set-down-after",ms:e.downAfter,of:"own"}),o.sentinel={...o.sentinel,raisedForScriptSince:t},o.log.push(h("down-after-restored",{reason:"\
    master-replied"})))}function Yy(t){return t?.view?t.viewAt-t.view.heardMs:Number.NEGATIVE_INFINITY}function Wy({servers:t,now:e},n){let r=t.get(n);return r?.contact===
    "answered"&&r.info?.role==="master"&&e-(r.answeredAt??-1/0)<2500}function Lc({observed:t,reported:e,memory:n}){let{plan:r,data:o}=t;return r.ordinal!==0?!1:e.epoch===0||e.epoch===1&&(r.persistent&&o.firstStart||n.firstStartProgress!==
    void 0)}function Dc(t,e){let{observed:n,reported:r,nextNumber:o}=t,{plan:s,now:i,results:a}=n,{firstStartProgress:d}=e,c=b(s.sentinels.length),l=()=>{let p=o(),
    m=[{do:"announce",master:s.me,epoch:1,number:p}];return r.epoch===0&&m.unshift({do:"set-fact",fact:"first-start",holds:!0}),{...k({...e,firstStartProgress:{phase:"\
    announce",number:p,since:i}},"registering this server with the Sentinels as the first master"),orders:m}};if(!d)return r.epoch===1&&r.votes>=c?$e(t,e,{reason:"f\
    irst-start"}):l();let u=i-d.since>3e3;if(d.phase==="announce"&&(u||a.has(d.number))){let p=o();return{...k({...e,firstStartProgress:{phase:"flush",number:p,since:i}},
    "waiting for the Sentinels to record on disk that the new topology has started"),orders:[{do:"flush-sentinels",number:p}]}}if(d.phase==="flush"&&(u||a.has(d.number)))
    return k({...e,firstStartProgress:{phase:"check",number:0,since:i}},"checking that the Sentinels have recorded the topology's first start",0);if(d.phase==="chec\
    k"){let p=A(n,d.since);if(p.epoch===1&&p.master===s.me&&p.votes>=c)return $e(t,e,{reason:"first-start"});if(p.answered>=c&&i-d.since>=300)return l()}return k(e,
    `${r.votes} Sentinels have recorded the topology's first start, and ${c} are required`,50)}var jc=5e3,qy=2e4,Ky=5e3;function Fc(t,e,n){let r=Xy(t,e.start,n);return le(r,{start:r.memory,durable:Cs(e.durable,r.orders)})}function Cs(t,e){for(let n of e){
    if(n.do!=="start-server")continue;let{position:r}=n;return{...t,seenAsMaster:!1,linked:!1,fenced:!1,candidate:r&&{position:r}}}return t}function Xy(t,e,n){let{server:r,
    now:o,plan:s}=t;if(r.state!=="waiting")return{memory:Qy,orders:[],needs:{},why:`server ${r.state}`};let{startedAt:i}=e;if(i!==void 0&&i>=r.since&&o-i<Ky)return{
    memory:e,orders:[],needs:{},why:"start requested",again:100};let a=Math.max(r.since,o-Es),d=A(t,a),c=b(s.sentinels.length),l={observed:t,memory:e,reported:d,peers:Ze(
    t,a),since:a,nextNumber:n};if(d.answered<c){let u=s.sentinels.filter(f=>t.sentinels.get(f)?.contact==="denied"),p=s.sentinels.filter(f=>t.sentinels.get(f)?.contact===
    "untrusted"),m=(u.length>0?`; ${$c} ${u.join(" ")}`:"")+(p.length>0?`; ${Uc} ${p.join(" ")}`:"");return k({...e,abandonedSince:void 0},`${d.answered} of ${s.sentinels.
    length} Sentinels reply, and ${c} are required${m}`)}return d.master?d.master===s.me?zy(l):eg(l,d.master):k(e,`the Sentinels report two masters in epoch ${d.epoch}`)}
    var Qy={},$c="a changed password takes up to two minutes to reach all pods. These members refuse this pod's password:",Uc="a certificate error prevents connecti\
    ons to",Jy={denied:$c,untrusted:Uc,busy:"these servers are up, but too busy to report their role:"};function Vc(t,e){let n=t.servers.get(e[0])?.contact??"busy";
    return`${Jy[n]} ${e.join(" ")}`}function zy(t){let{observed:e,reported:n,peers:r}=t,{data:o,plan:s,now:i}=e,a=q(e)&&!o.outdated,d=r.silent.length>0?t.memory.silentSince??
    i:void 0,c=!r.master&&!r.promotable&&!a,{emptySince:l,firstStartProgress:u,startedAt:p}=t.memory,m={silentSince:d,emptySince:c?l:void 0,abandonedSince:void 0,firstStartProgress:u,
    startedAt:p},f=`(epoch ${n.epoch})`;if(r.master)return k(m,`another server is master: ${r.master}. The Sentinels still report this server ${f}`);if(r.promotable)
    return k(m,`staying down so that a replica that has the data, such as ${r.promotable}, can be promoted ${f}`);if(r.opaque.length>0)return k(m,Vc(e,r.opaque));if(r.
    unknown.length>0)return k(m,`querying ${r.unknown.join(" ")}`);if(d!==void 0&&i-d<jc){let S=`delaying this server's start by up to ${jc/1e3} s`;return k(m,`no r\
    eply from ${r.silent.join(" ")}, which may have the data and could become master; ${S}`)}if(o.there&&o.foreign)return k(m,`${o.fault}`);if(a)return $e(t,m,{reason:"\
    no-other-server-eligible"});if(!q(e)&&Lc(t))return Dc(t,m);if(e.promoteOrdered)return $e(t,m,{reason:"manual-promotion",loss:"writes-only-on-other-servers"});let y=m.
    emptySince??i;if(q(e))return Zy(t,{...m,emptySince:y},i-y);if(s.whenEmpty==="start"){let S=s.whenEmptyAfter;return i-y>=S?$e(t,m,{reason:"no-server-has-data",afterMs:S}):
    k({...m,emptySince:y},`this master has lost its data, and no other server has any. It starts empty after ${S/1e3} s`)}return k({...m,emptySince:y},`this master \
    has lost its data, and no server with data is up. A majority of the other servers can elect a new master after ${s.whenAbandonedAfter/1e3} s. If all servers hav\
    e lost their data, run promote (see the runbook)`)}function Zy(t,e,n){let{plan:r}=t.observed,o="this master's data file is older than its last full sync",s=`A m\
    ajority of the other servers can elect a new master after ${r.whenAbandonedAfter/1e3} s`;if(r.whenAbandoned==="promote-if-certain")return k(e,`${o}. ${s}. If no\
    ne is elected, run promote (see the runbook)`);let i=r.whenAbandonedAfter+qy;return n>=i?$e(t,e,{reason:"no-other-master-elected",afterMs:i,loss:"writes-since-l\
    ast-full-sync"}):k(e,`${o}. ${s}. If none is elected, this server starts from its file after ${i/1e3} s`)}function eg(t,e){let{observed:n,reported:r,peers:o,since:s}=t,
    {data:i,plan:a,now:d}=n,{abandonedSince:c,firstStartProgress:l,startedAt:u}=t.memory,p={silentSince:void 0,emptySince:void 0,abandonedSince:c,firstStartProgress:l,
    startedAt:u};if(i.there&&i.foreign)return k(p,`${i.fault}`);if(w(n.servers.get(e),s)?.role==="master"){let y=[];return q(n)||y.push({do:"set-fact",fact:"incompl\
    ete",holds:!0}),y.push({do:"set-fact",fact:"first-start",holds:!1}),n.promoteOrdered&&y.push({do:"forget-promote"}),y.push({do:"start-server",as:"replica",master:e,
    setAside:i.fault!==void 0}),{memory:{startedAt:d},orders:y,needs:{},why:`starting as a replica of ${e}`,log:[h("start-replica",{master:e,epoch:r.epoch,...Ot(i.fault)})]}}
    if(o.master||o.promotable)return k({...p,abandonedSince:void 0},`${e} has not confirmed that it is master: a failover is in progress (epoch ${r.epoch})`);if(o.opaque.
    length>0&&!n.promoteOrdered)return k({...p,abandonedSince:void 0},Vc(n,o.opaque));if(o.unknown.length>0)return k(p,`querying ${o.unknown.join(" ")}`);let m=p.abandonedSince??
    d,f=a.whenAbandonedAfter;return n.promoteOrdered?Rs(t,e,{reason:"manual-promotion"}):d-m>=f?Rs(t,e,{reason:"master-unavailable",afterMs:f}):k({...p,abandonedSince:m},
    `the last master ${e} is not back, and no replica is eligible for promotion. The most up-to-date server can be promoted after ${f/1e3} s`)}var tg=4e3,Gc="Server 0 has no link to the feeder (the process that imports data).";function Ls(t,e,n){let{pending:r,record:o,isSaving:s}=t.incarnation;if(!r||!o)
    return g({},"no order");let{order:i,receivedAt:a}=r,d=t.now-a>=tg;if(s)return g(e,"writing to the volume");if(i.order==="promote"&&i.id===o.id&&o.promotedOffset===
    i.offset)return o.phase==="active"||d?C(i):{...g({},"promoting"),again:100};let c=ng(t,o,r);if(c)return C(i,c);let l=rg({observed:t,record:o,memory:e,receivedAt:a,
    nextNumber:n},i);return d&&l.orders[0]?.do!=="reply-to-feeder"?C(i,"The order timed out."):l}function ng(t,e,n){let{order:r,hasCurrentNonce:o}=n;if(!(r.order===
    "migration"&&(e.phase==="active"||e.phase==="receiving"))&&!Os(r)){if(e.phase!=="receiving")return`The topology is ${e.phase}. Data can only be imported while i\
    ts phase is 'receiving'.`;if(!J(t.plan))return"Only the agent of server 0 accepts this order.";let[i]=[...t.incarnation.peers].find(([,d])=>Me(d.record))??[];if(i)
    return`The member at ${i} is active, so it may hold live data that an import would replace.`;let{site:a}=e;if(a&&!(r.order==="attach"&&a.role==="standby"&&r.source===
    a.follows))return"The topology has 'standbyOf', so it only accepts data while it is the standby, and only the other site's data set."}return r.id!==e.id?"The or\
    der is for another data set of the topology.":o?void 0:"The nonce is stale: another order was accepted, or the agent has restarted."}function rg(t,e){if(Os(e))return Pc(
    t,e);switch(e.order){case"attach":return og(t,e);case"record":return sg(t,e);case"promote":return ig(t,e);case"migration":return JSON.stringify(e.record)===JSON.
    stringify(t.record.migration)?C(e):{..._({...t.record,migration:e.record},"migration-recorded"),memory:{}}}}function og(t,e){let{record:n}=t;if(n.site)return Bc(
    t,e);let{source:r,discard:o}=e,{load:s}=n;if(s?.state==="complete"&&!o){if(s.source!==r)return C(e,`The topology holds a complete copy of ${s.source}. Another s\
    ource can only be imported if you explicitly discard that copy.`)}else if(s?.state!=="loading"||s.source!==r)return Yc(n,{source:r,state:"loading"});return Bc(t,
    e)}function Bc(t,e){let{observed:n,memory:r}=t,{host:o,port:s}=e;if(!r.command){let d=w(P(n),t.receivedAt);return!d||d.loading?It(t,e,"Server 0 is not running, \
    or is loading its files."):Pt(t,c=>({do:"follow-feeder",host:o,port:s,number:c}))}let i=n.results.get(r.command.number);return i!==void 0&&i!=="done"?C(e,"Serve\
    r 0 did not accept REPLICAOF."):i==="done"&&Ee(n,w(P(n),r.command.sentAt))?C(e):Ue(r,"attaching")}function sg(t,e){let{observed:n,record:r,receivedAt:o}=t;if(JSON.
    stringify(e.load)===JSON.stringify(r.load))return C(e);if(e.load.state==="complete"&&r.load?.state!=="complete"){let s=w(P(n),o);if(!s||!Ds(s))return It(t,e,Gc)}
    return Yc(r,e.load)}function ig(t,e){let{observed:n,record:r,memory:o,receivedAt:s}=t,{me:i}=n.plan;if(r.load?.state!=="complete")return C(e,"The load is not co\
    mplete.");if(!o.command){let c=w(P(n),s),l=c&&Ds(c)?Hc(n,c,e.offset,s):Gc;return l?It(t,e,l):Pt(t,u=>({do:"follow",server:i,master:i,number:u}))}let a=w(P(n),o.
    command.sentAt);if(!a||Ee(n,a))return Ue(o,"detaching from the feeder");let d=Hc(n,a,e.offset,s);return d?C(e,d):{..._({...r,phase:"promoting",promotedOffset:e.
    offset},"feeder-request"),memory:o}}function Hc(t,e,n,r){let{plan:o}=t;if(e.loading||e.offset<n)return`Server 0 has not reached offset ${n}.`;for(let s of I(t)){
    let i=w(t.servers.get(s),r);if(!e.replicas.some(d=>d.address===s&&d.online)||!i||!Ds(i)||i.offset<n||i.priority<=0)return`Server ${o.servers.indexOf(s)} is not \
    in sync at offset ${n}.`}}function Ds({linkUp:t,syncing:e,loading:n}){return t&&!e&&!n}function Yc(t,e){let n=[h("load",{state:e.state,source:e.source},e.problem)];
    return{memory:{},orders:[{do:"save-incarnation",record:{...t,load:e}}],needs:{},why:"saving",log:n}}var Wc=3e4,ag=1500,dg="this volume belongs to a site of an active/standby pair, but the topology has no 'standbyOf'. Add 'standbyOf' again, or set 'standbyOf: n\
    one' if the other site is gone for good";function qc(t){let{record:e,isSaving:n,isSite:r}=t.incarnation,o=g(void 0,"no newer site record",r?K:void 0);if(!e||e.phase===
    "new"||n)return o;let s=cg(t,e),i=Mt([e,...s]);if(!i||i===e.site)return o;let a=`site-${i.role}`;if(i.role==="active"===Me(e))return{..._({...e,site:i},a),log:[]};
    if(i.role!=="active")return r?_(Ps(e,i),a):o;let{load:d}=s.find(c=>c.site===i)??{};return _({...e,phase:J(t.plan)?"promoting":"active",load:d,site:i},a)}function cg({
    incarnation:t},{id:e,site:n}){return[...t.peers.values()].map(({record:o})=>o).filter(o=>o.id===e||n?.pair!==void 0&&o.site?.pair===n.pair)}function Kc(t){let{record:e,
    peers:n}=t.incarnation,r=Mt([e,...[...n.values()].map(i=>i.record)]);if(!r)return t;let o=i=>r.role==="active"||!Me(i),s=new Map([...n].filter(([,i])=>o(i.record)));
    return{...t,incarnation:{...t.incarnation,peers:s}}}function Xc(t,e){let{incarnation:n,server:r,now:o}=t;if(!n?.record?.site||n.isFormerSite||r.state!=="waiting")
    return;if(!n.isSite)return{...g(e,dg),again:1e3};let{startAllowedAt:s=Number.NEGATIVE_INFINITY}=n;if(s>=r.since||o-r.since>=Wc||I(t).some(a=>w(t.servers.get(a),
    o-ag)))return;let i=`all servers are down; waiting up to ${Wc/1e3} s for the bridge pod to check whether the other site was promoted`;return{...g(e,i,{servers:200}),
    again:100}}function Qc(t,e,n){if(!t.incarnation)return;let{record:r,pending:o,isSite:s}=t.incarnation,i=r?.phase==="active";if(i&&!s&&!o)return;let a=Kc(t),d=()=>n.hasOrdered(
    "save-incarnation")?ug(a):a;if((s||r?.site)&&n.add("site",qc(a)),i){n.add("feeder-order",Ls(d(),{},n.nextNumber));return}let c=r?.site&&r.phase==="receiving"&&!e.
    isReceiving?lg(e):e;r?.phase!=="promoting"&&n.add("phase",fc(d()));let l=n.add("feeder-order",Ls(d(),c.feederOrder,n.nextNumber));if((r===void 0||r.phase==="new")&&
    !Ss(a))return;if(r?.phase==="receiving")n.add("manual-promotion",kc(d(),r)),c=pg(a,c,n);else if(r?.phase==="promoting"){let m=n.add("promotion",xc(d(),r,c.promotion,
    c.durable.linked));if(c={...c,promotion:m},Ts(a)){let f={sentinel:c.sentinel,durable:c.durable};c={...c,...n.add("sentinel",xr(Ir(a),f))}}}a.plan.hasServer&&(c=
    mg(a,c,n));let p=n.logWaiting(a.now,c.waiting,fg(a,n));return n.finish({...c,feederOrder:l,waiting:p,numbers:n.numbers,isReceiving:!0})}function lg({durable:t,maintenance:e,
    lease:n}){return{...rn({seenAsMaster:t.seenAsMaster,linked:t.linked}),maintenance:e,lease:n}}function ug(t){return{...t,incarnation:{...t.incarnation,isSaving:!0}}}
    function pg(t,e,n){if(t.sentinel.state==="running"&&n.add("sentinel",{...g(void 0,"no Sentinel runs while receiving"),orders:[{do:"end-sentinel"}]}),!t.plan.hasServer)
    return e;let r=Oc(t,e.chain),o=n.add("chain",r),{lease:s}=n.add("lease",Rr(t,e.lease,e.fence,!1,n.nextNumber));return{...e,chain:o,lease:s,durable:Cs(e.durable,
    r.orders)}}function mg(t,e,n){let r=n.add("maintenance",Ar(t,{maintenance:e.maintenance,durable:e.durable},!1)),o=t.incarnation?.record?.phase==="promoting",s=n.
    add("hang",vr(t,e.hang,o)),i=n.add("planned-stop",fr(t,e.switchoverPhase,n.nextNumber));return{...e,...r,hang:s,switchoverPhase:i}}function fg({incarnation:{record:t},
    server:e},n){return t?.phase==="promoting"?n.reasonOf("promotion"):t?.phase!=="receiving"?n.reasonOf("phase"):e.state==="waiting"?n.reasonOf("chain"):void 0}var hg=1e3,yg=1e3,Jc=3e4,gg=8,_r=class{constructor(e){this.numbers=e}numbers;orders=[];log=[];needs=Sg();names=[];reasons=[];again=hg;nextNumber=()=>(this.numbers++,
    this.numbers);add(e,n){for(let o of n.orders)this.orders.push(o);if(n.log)for(let o of n.log)this.log.push(o);let{needs:r}=n;for(let o in r){let s=o,i=r[s],a=this.
    needs[s];i!==void 0&&(a===void 0||i<a)&&(this.needs[s]=i)}return this.names.push(e),this.reasons.push(n.why),n.again!==void 0&&n.again<this.again&&(this.again=n.
    again),n.memory}hasOrdered(e){return this.orders.some(n=>n.do===e)}reasonOf(e){return this.reasons[this.names.indexOf(e)]}logWaiting(e,n,r){if(r===void 0)return n.
    reason===void 0?n:{since:e};let o=n.reason===void 0?e:n.since,s=n.reason===r?n.changedAt??e:e,i=n.logged??[],a=i.find(u=>u.reason===r)?.at??Number.NEGATIVE_INFINITY,
    d=e-s>=yg&&e-a>=Jc,c=e-(i[0]?.at??o)>=Jc;if(!d&&!c)return{reason:r,since:o,changedAt:s,logged:i};this.log.push(h("waiting",{},r));let l=i.filter(u=>u.reason!==r).
    slice(0,gg-1);return{reason:r,since:o,changedAt:s,logged:[{reason:r,at:e},...l]}}finish(e){let{orders:n,log:r,needs:o,names:s,reasons:i,again:a}=this,{reason:d,
    since:c}=e.waiting,l=d===void 0?void 0:{reason:d,since:c};return new js(e,n,o,r,l,a,s,i)}},js=class{constructor(e,n,r,o,s,i,a,d){this.memory=e;this.orders=n;this.
    needs=r;this.log=o;this.waiting=s;this.again=i;this.names=a;this.reasons=d}memory;orders;needs;log;waiting;again;names;reasons;get why(){return Object.fromEntries(
    this.names.map((e,n)=>[e,this.reasons[n]]))}};function Sg(){return{own:void 0,servers:void 0,positions:void 0,nearest:void 0,sentinels:void 0,replicas:void 0,allReplicas:void 0,
    confirmed:void 0,lease:void 0,cpu:void 0,agents:void 0,reconnect:void 0}}var kr="reported_master";var zc=200;function Zc(t,e,n){let{plan:r,now:o,sentinels:s}=t;if(!n||!r.hasSentinel)return g(vg,"not fenced");if(e.hasRestarted)return g(e,"the local Sentinel w\
    as killed");let{replicas:i=[],replicasAt:a=-1/0}=s.get(r.nearest)??{},[d]=[...i].find(([,c])=>c.includes("s_down")&&c.includes(kr))??[];return d===void 0||o-a>2*
    zc?g(e,"the local Sentinel has no stale record of another master",{replicas:zc}):{memory:{hasRestarted:!0},orders:[{do:"end-sentinel"}],needs:{},why:`restarting\
     the local Sentinel, whose stale state would make it demote ${d}`,log:[h("sentinel-killed",{reason:"stale-master-record",server:d})]}}var vg={};function el(t,e,n){let{plan:r,now:o}=t,s=M(t);if(!s)return{memory:e,orders:[],needs:{},why:"no server"};if(s.role==="master"||s.linkUp){let m=e.raised==="unknow\
    n"&&o-t.server.since<Ns;if(e.raised==="no"||m)return{memory:e,orders:[],needs:{},why:"a master is up"};let{downAfter:f}=R(t.sentinels.get(r.nearest),o-2e3)??{};
    return e.raised==="unknown"&&(f===r.downAfter||f===Ce(r))?{memory:{raised:"no"},orders:[],needs:{},why:"a master is up"}:{memory:{raised:"no"},orders:[{do:"set-\
    down-after",ms:r.downAfter,of:"all"}],needs:{},why:"a master is up"}}let a=2*r.failoverTimeout+r.downAfter,d=s.linkDownMs>=a&&s.linkDownMs<Number.POSITIVE_INFINITY;
    if(n||!d)return{memory:e,orders:[],needs:{},why:"the failover is not overdue"};let c=R(t.sentinels.get(r.nearest),t.now-2e3),l=e.raisedAt!==void 0&&o-e.raisedAt<
    a;if(!c?.objectivelyDown||l)return{memory:e,orders:[],needs:{nearest:1e3},why:"waiting for the Sentinels"};let u=s.linkDownMs/10+r.downAfter,p=Math.round(u);return{
    memory:{raised:"yes",raisedAt:o},orders:[{do:"set-down-after",ms:p,of:"all"}],needs:{},why:"down-after is raised",log:[h("failover-overdue",{linkDownMs:s.linkDownMs,
    downAfterMs:p,limitMs:a,reason:"no-failover"})]}}var wg=500,Fs=50;function tl(t,e,n,r){let{switchoverEpoch:o}=e.durable;if(o===void 0)return g(e,"no switchover has paused writes");let s=M(t)?.role;if(s==="repl\
    ica")return bg(t,e,r);if(s===void 0||n)return g({...e,resume:{}},"writes stay paused");let i=e.durable.fenced?e:{...e,durable:{...e.durable,fenced:!0}};return Ag(
    t,i,o,r)}function bg(t,e,n){let{unpause:r}=e.resume,o=r===void 0?void 0:t.results.get(r);if(o==="done")return g(nl(e),"the pause has ended");if(r!==void 0){let i=o===
    void 0?e:{...e,resume:{}};return{...g(i,"ending the pause"),again:Fs}}let s=n();return{...g({...e,resume:{unpause:s}},"ending the pause"),orders:[{do:"unpause",
    number:s}]}}function Ag(t,e,n,r){let{now:o,plan:s}=t,{election:i,notBefore:a=o,announced:d}=e.resume,c=(u,p)=>({...g({...e,resume:u},p,{sentinels:Fs}),again:Fs});
    if(d){let{master:u,epoch:p,votes:m}=A(t,d.since);if(u===s.me&&p>=d.epoch&&m>=b(s.sentinels.length))return{...g(nl(e),"still the master"),log:[h("switchover-roll\
    ed-back",{epoch:p})]};let{promoted:f,orders:y}=be(t,d,r);return{...c({announced:f},"announcing this server"),orders:y}}if(o<a)return c(e.resume,"waiting for ano\
    ther election");let l=ve(t,i??se(t,s.me,n),r);return l.outcome==="lost"?c({notBefore:o+wg},l.why):l.outcome==="pending"?{...c({election:l.election},l.why),orders:l.
    orders,needs:l.needs}:{...c({announced:we(t,s.me,l.epoch)},"announcing this server"),orders:[{do:"announce",master:s.me,epoch:l.epoch,number:r()}]}}function nl({
    durable:t}){return{resume:{},durable:{...t,switchoverEpoch:void 0}}}var Mg=3e3,rl=100;function ol(t,e,n){let{now:r,plan:o}=t,{since:s}=n,i=(v,E=n)=>r-s<Mg?{outcome:"waiting",preflight:E,reason:v}:Tt(v);if(t.realNow-e.madeAt>5e3)
    return Tt("the request has expired");let a=e.to===void 0?void 0:o.servers[e.to];if(e.to!==void 0&&a===void 0)return Tt(`there is no server ${e.to}`);if(a===o.me)
    return Tt(`server ${e.to} cannot switch over to itself`);let d=P(t),c=w(d,s);if(!d||!c)return i("the master does not reply");if(c.role!=="master")return Tt("thi\
    s server is no longer the master");let l=A(t,s);if(l.answered<b(o.sentinels.length))return i("too few Sentinels reply to form a majority");if(l.master!==o.me||l.
    epoch!==e.epoch||l.failoverInProgress)return Tt("a failover or another switchover has started since the request was made");let{checkpoint:u}=n,m=u!==void 0&&r-u.
    at<=rl?u:{offset:c.offset,at:d.infoAt},f=a===void 0?I(t):[a],y=f.map(v=>Eg(t,v,s,m.offset)),S=f.filter((v,E)=>y[E]===void 0);return S.length>0?{outcome:"passed",
    candidates:S}:i(y.join(", and "),{since:s,checkpoint:m})}function Tt(t){return{outcome:"refused",reason:t}}function Eg({plan:t,servers:e},n,r,o){let s=`server ${t.
    servers.indexOf(n)}`,i=w(e.get(n),r);return i?i.syncing||i.loading?`${s} is loading data`:i.master!==t.me||!i.linkUp?`${s} is not replicating from the master`:i.
    priority<=0?`${s} has replica-priority 0`:i.offset<o?`${s} is more than ${rl} ms behind the master`:void 0:`${s} does not reply`}var sl=1e3,Rg=4;function al(t,e,n){let{switchover:r}=e,{request:o,preflight:s,results:i}=r,a=t.switchover;if(a&&a.id!==o?.id&&!i?.some(({id:d})=>d===a.id)){let d=o?
    "another switchover is in progress":dl(t,e);if(d!==void 0)return cl(e,{id:a.id,outcome:"refused",reason:d});let c={...e,switchover:{results:i,request:a,preflight:{
    since:t.now}}};return il(t,c,a,c.switchover.preflight)}return o?s?il(t,e,o,s):Og(t,e,o,n):g(e,"no request")}function dl(t,{durable:e}){return t.stopRequestedAt!==
    void 0?"the pod is stopping, which already triggers a switchover":e.fenced||e.switchoverEpoch!==void 0?"writes are paused on this server":void 0}function il(t,e,n,r){
    let{id:o}=n,s=dl(t,e);if(s!==void 0)return Nr(e,{id:o,outcome:"refused",reason:s});let i=ol(t,n,r);if(i.outcome==="refused")return Nr(e,{id:o,outcome:"refused",
    reason:i.reason});if(i.outcome==="waiting"){let c={...e,switchover:{...e.switchover,preflight:i.preflight}};return{...g(c,i.reason,{own:20,servers:20,sentinels:20}),
    again:20}}let a=os(t,e.switchoverPhase,i.candidates),d={...e.switchover,preflight:void 0};return le(a,{...e,switchover:d,switchoverPhase:a.memory})}function Og(t,e,{
    id:n},r){let o=e.switchoverPhase,s=d=>Nr(e,{id:n,outcome:o.phase==="elect"?"refused":"aborted",reason:d});if(o.phase==="catch-up"&&t.now-o.since>=sl)return s(`t\
    he replica did not catch up within ${sl/1e3} s`);let i=ns(t,o,r),a=i.memory;if(a.phase==="by-sentinel")return s("the promotion was not confirmed in time");if(a.
    phase==="over"){let d=Pg(t,n,o);return d?{...Nr(e,d),log:i.log}:s(i.why)}return a.phase!=="pause"||o.phase==="pause"?le(i,{...e,switchoverPhase:a}):a.epoch===void 0?
    s("the Sentinels did not elect this agent"):le(i,{...e,switchoverPhase:a,durable:{...e.durable,switchoverEpoch:a.epoch}})}function Pg(t,e,n){if(n.phase!=="agree")
    return;let{servers:r,sentinels:o}=t.plan,s=A(t,n.since);if(!(s.master!==n.chosen||s.votes<=o.length/2))return{id:e,outcome:"switched",master:r.indexOf(n.chosen),
    writesPausedMs:n.lastMs??0}}function Nr({switchover:t,switchoverPhase:e,durable:n},r){return cl({switchover:{results:t.results},switchoverPhase:{lastMs:e.lastMs},
    durable:n},r)}function cl(t,e){let n=[e,...t.switchover.results??[]].slice(0,Rg),r=e.outcome==="switched"?[]:[h(`switchover-${e.outcome}`,{},e.reason)];return{...g(
    {...t,switchover:{...t.switchover,results:n}},e.outcome),log:r,again:1}}function ll(t,e){let{plan:n}=t,r=new _r(e.numbers),{nextNumber:o}=r,{durable:s}=e,i=Qc(t,e,r);if(i)return i;let a=r.add("client-redirect",zd(t,e.clientRedirect)),
    d={sentinel:e.sentinel,durable:s},c=a.isSentinelStopped&&t.sentinel.state==="waiting",l=r.add("sentinel",c?g(d,"the local Sentinel stays stopped, because the ot\
    her side of the partition may have a master"):xr(Ir(t),d));s=l.durable;let u=r.add("busy-loop",Gd(t,e.busyLoop));if(!n.hasServer){let Ao=t.sentinel.state==="wai\
    ting"&&l.sentinel.startedAt===void 0?r.reasonOf("sentinel"):void 0,kp=r.logWaiting(t.now,e.waiting,Ao);return r.finish({...e,waiting:kp,sentinel:l.sentinel,busyLoop:u,
    durable:s,numbers:r.numbers})}let p={switchover:e.switchover,switchoverPhase:e.switchoverPhase,durable:s},m=r.add("switchover",al(t,p,o)),f=m.switchover.request?
    m.switchoverPhase:r.add("planned-stop",fr(t,m.switchoverPhase,o)),y={resume:e.resume,durable:m.durable},S=r.add("resume",tl(t,y,Ae(f),o));s=S.durable;let v=!Ae(
    f)&&!s.fenced,E=e.maintenance.role==="replica"?e.maintenance.followed:void 0,N={start:e.start,durable:s},U=r.add("start",Xc(t,N)??Fc(t,N,o)),{start:F}=U;s=U.durable;
    let V=r.add("maintenance",Ar(t,{maintenance:e.maintenance,durable:s},v));s=V.durable;let _e=r.add("isolation",vc(t,{cutOff:e.cutOff,durable:s}));s=_e.durable;let me=r.
    add("fence",ic(t,{fence:e.fence,durable:s},!Ae(f)));s=me.durable;let de=!Ae(f)&&!s.fenced,Ut=r.add("lease",Rr(t,e.lease,me.fence,de,o));Ut.mustFence&&(s={...s,fenced:!0});
    let gn=r.add("stale-role",Zc(t,e.staleRole,s.fenced)),Sn=r.add("node-loss",Ec(t,e.nodeLoss,o)),vn=r.add("blocked-connections",Bd(t,e.held,f,s.fenced)),nt=r.add(
    "hang",vr(t,e.hang,s.seenAsMaster)),wo=r.add("busy",Hi(t,e.busy,s.seenAsMaster,o)),z=V.maintenance.role==="master"?E:void 0,wp=r.add("demotion",tc(t,e.demotion,
    !Ae(f),E)),bp=r.add("crash",Zd(t,e.crash,o,rs(f))),Ap=r.add("takeover",Wd(t,e.takeover,Pr(Sn),o)),bo=r.add("candidacy",Xd(t,{candidacy:e.candidacy,durable:s},o));
    s=bo.durable;let Mp=[e.takeover,e.candidacy].some(({failover:pi,promoted:Ao})=>pi??Ao),Ep=r.add("announcement",Ud(t,e.announcement,z,Mp,o)),Rp=r.add("disagreeme\
    nt",rc(t,e.disagreement,!Ae(f),o)),Op=r.add("foreign-master",pc(t,e.foreignMaster,!Ae(f),o)),Pp=r.add("stuck-failover",el(t,e.stuck,s.candidate!==void 0)),Ip=r.
    hasOrdered("save-incarnation")?e.incarnationId:r.add("incarnation-id",yc(t,e.incarnationId)),Tp=s.candidate!==void 0||bo.candidacy.waitingSince!==void 0,xp=Ig(t,
    F.startedAt!==void 0,Tp,r),_p=r.logWaiting(t.now,e.waiting,xp);return r.finish({durable:s,numbers:r.numbers,start:F,maintenance:V.maintenance,cutOff:_e.cutOff,fence:me.
    fence,lease:Ut.lease,nodeLoss:Sn,clientRedirect:a,staleRole:gn,hang:nt,busy:wo,demotion:wp,crash:bp,announcement:Ep,disagreement:Rp,foreignMaster:Op,takeover:Ap,
    stuck:Pp,candidacy:bo.candidacy,switchoverPhase:f,switchover:m.switchover,resume:S.resume,held:vn,sentinel:l.sentinel,busyLoop:u,waiting:_p,incarnationId:Ip,chain:e.
    chain,feederOrder:e.feederOrder,promotion:e.promotion})}function Ig(t,e,n,r){return t.server.state==="waiting"?e?void 0:r.reasonOf("start"):n?r.reasonOf("candid\
    acy"):void 0}var Tg=250,Cr=class{constructor(e,n,r,o){this.host=e;this.observedState=n;this.now=r;this.changed=o;let{mayReceive:s,isSite:i,isFormerSite:a,stored:d}=e;this.nonce=
    e.randomId(),this.observed={mayReceive:s,isSite:i,isFormerSite:a,record:d,isSaving:!1,unusedId:e.randomId(),peers:this.peers}}host;observedState;now;changed;observed;peers=new Map;watches=new Map;nonce;openSaves=0;replyToFeeder;get status(){
    let{record:e}=this.observed;if(!e)return;let n=this.observedState(),r=n.plan.hasSentinel&&n.sentinel.state!=="waiting",o={head:0,attached:Ee(n,M(n)),lacksSentinel:r};
    return{version:1,...e,...e.phase==="receiving"&&o,nonce:this.nonce}}submit(e,n){if(this.observed.pending){n({...this.status,refusal:"Another order is being exec\
    uted."});return}let r=e.nonce===this.nonce;r&&(this.nonce=this.host.randomId()),this.observed.pending={order:e,receivedAt:this.now(),hasCurrentNonce:r},this.replyToFeeder=
    n,this.changed()}reply(e){let{replyToFeeder:n}=this;this.observed.pending?.order.order==="allow-start"&&!e&&(this.observed.startAllowedAt=this.now()),this.observed.
    pending=void 0,this.replyToFeeder=void 0,n?.({...this.status,refusal:e})}save(e){let{observed:n,host:r}=this;this.openSaves++,n.isSaving=!0,n.unusedId=r.randomId(),
    r.save(e,o=>{n.isSaving=--this.openSaves>0,o&&(n.record=e,this.nonce=r.randomId()),this.changed()})}watchPeers(e,n){let r=Number.POSITIVE_INFINITY;if(!e)return this.
    watches.clear(),this.peers.clear(),r;for(let o of Fe(this.observedState().plan)){let s=this.watches.get(o)??{isOpen:!1,retryAt:n};this.watches.set(o,s),!s.isOpen&&
    (s.retryAt<=n?this.request(o,s,n):r=Math.min(r,s.retryAt))}return r}request(e,n,r){n.isOpen=!0,this.host.fetch(e,n.nonce,o=>{if(this.watches.get(e)===n){if(n.isOpen=
    !1,n.nonce=o?.nonce||void 0,n.nonce||(n.retryAt=this.now()+Tg),o){let{phase:s,id:i,load:a,promotedOffset:d,site:c}=o;this.peers.set(e,{record:{phase:s,id:i,load:a,
    promotedOffset:d,site:c},askedAt:r})}else this.peers.delete(e);this.changed()}})}};var Lr=class{lease;within;get lateAt(){return this.lease&&this.within!==void 0?this.lease.renewedAt+this.within:Number.POSITIVE_INFINITY}isAwaited(e){return this.
    within!==void 0&&e<this.lateAt}expectWithin(e,n){this.within=this.lease&&e!==void 0&&n<this.lease.renewedAt+e?e:void 0}onRenewal(e){let{renewedAt:n=Number.NEGATIVE_INFINITY,
    steadySince:r=e}=this.lease??{};this.lease={renewedAt:e,steadySince:e-n>600?e:r}}};var xt=5e3,Us=200,xg=3,_t=class{constructor(e){this.props=e;this.connection=e.connection({onReady:()=>{this.connectingSince=void 0},onLost:()=>e.onLost?.()});for(let n in e.
    queries){let r=e.queries[n];this.polls.set(n,{query:r,attemptAt:-1/0,inFlight:!1,dueAt:-1/0})}}props;connection;polls=new Map;open=[];silentSince;connectingSince;get seen(){
    return this.props.seen}get isConnected(){return this.connection.connectedSince!==void 0}want(e,n,r){let o=this.polls.get(e);if(!o)return Number.POSITIVE_INFINITY;
    let s=Math.max(n,this.isConnected?this.props.minPollIntervalMs??xg:this.reconnectDelay(r));if(!o.inFlight){let i=o.attemptAt+s;if(!Ge(i,n,r))return i;this.poll(
    o,r,!0)}return o.dueAt=o.attemptAt+s,o.dueAt>r?o.dueAt:Number.POSITIVE_INFINITY}expire(e){let n=this.polls.get(e);n&&(n.attemptAt=-1/0)}tick(e){let[n]=this.open,
    {seen:r,connectedOnly:o}=this.props;if(n===void 0&&this.silentSince===void 0&&this.connectingSince===void 0)return r.pendingSince=void 0,Number.POSITIVE_INFINITY;
    let s=this.connection.connectedSince;if(n!==void 0&&e-Math.max(n,s??n)>=xt&&(this.silentSince??=this.pendingSince(e),this.connection.abort()),r.pendingSince=this.
    pendingSince(e),o&&s===void 0&&this.connectingSince!==void 0){let i=this.connectingSince+xt;if(i>e)return i}return n===void 0?Number.POSITIVE_INFINITY:Math.max(
    n,s??n)+xt}reconnectDelay(e){return this.props.reconnectDelay?.(e)??Us}pendingSince(e){if(this.silentSince!==void 0)return this.silentSince;let[n]=this.open;if(!this.
    props.connectedOnly)return n;let r=this.connection.connectedSince;if(r!==void 0)return n===void 0?void 0:Math.max(n,r);if(!(this.connectingSince===void 0||e-this.
    connectingSince<xt))return this.connectingSince+xt}poll(e,n,r){e.attemptAt=n,e.inFlight=!0,this.isConnected||(this.connectingSince??=n),this.open.push(n),this.props.
    seen.pendingSince=this.pendingSince(n),this.connection.ask(e.query,n,o=>{e.inFlight=!1,this.close(n),o==="again"?this.poll(e,this.props.now(),r):o==="closed"&&r?
    this.poll(e,this.props.now(),!1):this.conclude(e,n,o==="closed"&&this.props.isRemote?"silent":o)})}close(e){this.open.length===1?this.open.pop():this.open.splice(
    this.open.indexOf(e),1)}conclude(e,n,r){let{seen:o,connectedOnly:s}=this.props,i=this.props.now();if(r==="silent"&&s){if(this.connectingSince!==void 0&&i-this.connectingSince<
    xt){this.props.changed();return}}else r==="silent"?this.silentSince??=n:(this.silentSince=void 0,this.connectingSince=void 0);o.busySince=r==="script"?o.busySince??
    n:void 0;let a=_g(r),d=r!=="same"||o.contact!==a;o.contact=a,o.askedAt=n,r!=="silent"&&(o.answeredAt=i),o.pendingSince=this.pendingSince(i),d||i>=e.dueAt?this.props.
    changed():this.props.unchanged()}};function _g(t){return t==="same"?"answered":t==="closed"||t==="script"?"busy":t}var kt=Number.NEGATIVE_INFINITY;function ul(){return{contact:"unknown",askedAt:kt,answeredAt:void 0,pendingSince:void 0,info:void 0,infoAt:kt,position:void 0,positionAt:kt}}
    function pl(){return{contact:"unknown",askedAt:kt,answeredAt:void 0,pendingSince:void 0,view:void 0,viewAt:kt,vote:void 0,replicas:void 0,replicasAt:kt}}function ml({state:t,since:e},n,r){return t==="waiting"?500:t==="running"&&r-e<2e3?10:n===void 0||r-n<1e3?50:200}var Cg=15e3,Dr=class{constructor(e){this.props=e;let{plan:n}=e;this.serverPollers=n.servers.map(r=>this.addServer(r)),this.sentinelPollers=n.sentinels.map(r=>this.
    addSentinel(r)),this.nearest=this.sentinelPollers[n.sentinels.indexOf(n.nearest)],n.hasServer&&(this.own=this.serverPollers[n.servers.indexOf(n.me)],this.confirm=
    this.addConfirmation()),this.all=[...this.serverPollers,...this.sentinelPollers,...this.confirm?[this.confirm]:[]]}props;servers=new Map;sentinels=new Map;confirmed;all;serverPollers;sentinelPollers;nearest;own;confirm;confirmSeen={
    contact:"unknown",askedAt:-1/0};ownProcess={state:"absent",since:-1/0};goneSince;sentinelReconnectMs;get confirmPendingSince(){return this.confirmSeen.pendingSince}get busySince(){
    let{own:e,confirmSeen:n}=this;if(e===void 0)return;let[r,o]=e.seen.askedAt>=n.askedAt?[e.seen,n]:[n,e.seen];if(r.busySince!==void 0)return Math.min(r.busySince,
    o.busySince??r.busySince)}get awaitsLocalReply(){return this.own?.seen.pendingSince!==void 0||this.confirmSeen.pendingSince!==void 0}get isLocalConnected(){return this.
    own?.isConnected===!0}setLocalProcess({state:e,since:n}){e!==this.ownProcess.state&&e==="running"&&(this.confirmed=void 0),this.ownProcess={state:e,since:n}}expireServer(e){
    this.serverPollers[this.props.plan.servers.indexOf(e)]?.expire("info")}expireNearest(){this.nearest?.expire("view"),this.props.changed()}want(e,n){return Math.min(
    this.scheduleServers(e,n),this.scheduleSentinels(e,n))}tick(e){this.own?.seen.contact!=="refused"?this.goneSince=void 0:this.goneSince??=e;let r=Number.POSITIVE_INFINITY;
    for(let o of this.all)r=Math.min(r,o.tick(e));return r}scheduleServers({own:e,servers:n,positions:r,confirmed:o},s){let i=Number.POSITIVE_INFINITY;for(let a of this.
    serverPollers)a===this.own?(e!==void 0&&(i=Math.min(i,a.want("info",a.isConnected?e:0,s))),o!==void 0&&a.isConnected&&(i=Math.min(i,this.confirm.want("confirm",
    o,s))),a.isConnected&&(i=Math.min(i,a.want("clients",Cg,s)))):n!==void 0&&(i=Math.min(i,a.want("info",n,s))),r!==void 0&&(i=Math.min(i,a.want("position",r,s)));
    return i}scheduleSentinels(e,n){let{hasSentinel:r}=this.props.plan;this.sentinelReconnectMs=e.reconnect;let o=Number.POSITIVE_INFINITY;for(let s of this.sentinelPollers){
    let i=s===this.nearest,a=i?fl(e.nearest,e.sentinels):e.sentinels,d=a!==void 0&&i&&r&&!s.isConnected?0:a,c=i?fl(e.replicas,e.allReplicas):e.allReplicas;d!==void 0&&
    (o=Math.min(o,s.want("view",d,n))),c!==void 0&&(o=Math.min(o,s.want("replicas",c,n))),i&&r&&e.cpu!==void 0&&(o=Math.min(o,s.want("cpu",e.cpu,n)))}return o}addServer(e){
    let{plan:n,transport:r,now:o,changed:s,unchanged:i}=this.props,a=ul();this.servers.set(e,a);let d=n.hasServer&&e===n.me,c=new _t({connection:l=>r.toServer(e,d?"\
    watch":"peer",l),seen:a,queries:r.serverQueries(e,a),now:o,changed:s,unchanged:i,isRemote:!d,...d&&{connectedOnly:!0,minPollIntervalMs:10,reconnectDelay:l=>this.
    localDelay(l),onLost:()=>{c.expire("info"),s()}}});return c}addConfirmation(){let{plan:e,transport:n,now:r,changed:o,unchanged:s}=this.props,i=n.confirmQuery(a=>{
    let d=a.replicas===this.confirmed?.replicas&&a.replicas>=e.minReplicas;return this.confirmed=a,d&&!e.detectNodeLoss});return new _t({connection:a=>n.toServer(e.
    me,"confirm",a),seen:this.confirmSeen,queries:{confirm:i},now:r,changed:o,unchanged:s,connectedOnly:!0,reconnectDelay:a=>this.localDelay(a)})}addSentinel(e){let{
    plan:n,transport:r,now:o,changed:s,unchanged:i}=this.props,a=pl();this.sentinels.set(e,a);let d=n.hasSentinel&&e===n.nearest;return new _t({connection:c=>r.toSentinel(
    e,c),seen:a,queries:r.sentinelQueries(e,a),now:o,changed:s,unchanged:i,isRemote:!d,reconnectDelay:()=>this.sentinelReconnectMs??(d?50:Us)})}localDelay(e){return ml(
    this.ownProcess,this.goneSince,e)}};function fl(t,e){return t===void 0||e===void 0?t??e:Math.min(t,e)}var jr=class{constructor(e,n){this.now=e;this.changed=n}now;changed;map=new Map;at=new Map;set(e,n){if(e===void 0)return;let r=this.now();this.map.set(e,n),this.
    at.set(e,r);for(let[o,s]of this.at){if(this.at.size<=200&&r-s<3e4)break;this.at.delete(o),this.map.delete(o)}this.changed()}collector(e,n){let r=n,o="done";return s=>{
    s!=="done"&&o!=="failed"&&(o=s),--r===0&&this.set(e,o)}}};var Fr=class{needs={};steady=!1;decideAt=Number.NEGATIVE_INFINITY;decided({needs:e,again:n},r,o){this.needs=e,this.steady=ja(e,n),this.decideAt=Math.min(o,r+n)}get isSteadyState(){
    return this.steady}onlyPolls(e,n){return this.steady&&!n&&!Ge(this.decideAt,1e3,e)}nextWakeAt(e,n,r){let o=Math.min(this.decideAt,n);return r?Math.min(o,e+250):
    o}};var $r=class{constructor(e){this.props=e;let{host:n,plan:r,transport:o,observed:s,savedMemory:i}=e,{clock:a}=n,d=()=>a.now(),c=()=>this.changed();this.results=new jr(
    d,c),this.peers=new Dr({plan:r,transport:o,now:d,changed:c,unchanged:()=>this.unchanged()}),this.incarnation=e.incarnation&&new Cr(e.incarnation,()=>this.observed,
    d,c),this.observed={...s,now:d(),realNow:a.realNow(),plan:r,servers:this.peers.servers,sentinels:this.peers.sentinels,confirmed:void 0,confirmPendingSince:void 0,
    results:this.results.map,incarnation:this.incarnation?.observed},this.memory=rn(i)}props;peers;results;observed;incarnation;memory;decision;scheduler=new Fr;leases=new Lr;isDue=!1;pollAt=Number.
    POSITIVE_INFINITY;wakesAt;changed(){this.isDue||(this.isDue=!0,this.props.host.defer(()=>this.runOnce()))}unchanged(){this.scheduler.isSteadyState?this.isDue||this.
    sleep(this.props.host.clock.now()):this.changed()}leaseRenewed(){let e=this.props.host.clock.now(),n=this.leases.isAwaited(e);this.leases.onRenewal(e),n?this.isDue||
    this.sleep(e):this.changed()}runOnce(){this.isDue=!1;let{host:e,decide:n=ll}=this.props,{observed:r,peers:o}=this,s=e.clock.now();r.now=s,r.realNow=e.clock.realNow();
    let i=Math.min(e.observe(r,s),o.tick(s));o.setLocalProcess(r.server),r.confirmed=o.confirmed,r.confirmPendingSince=o.confirmPendingSince,r.busySince=o.busySince,
    r.lease=this.leases.lease;let a=n(r,this.memory);this.decision=a,this.memory=a.memory;for(let d of a.log)e.log(d);for(let d of a.orders)this.execute(d);e.persist(
    this.memory.durable,r),e.decided(),this.scheduler.decided(a,s,i),this.leases.expectWithin(a.needs.lease,s),this.poll(s)}execute(e){e.do==="save-incarnation"?this.
    incarnation?.save(e.record):e.do==="reply-to-feeder"?this.incarnation?.reply(e.refusal):this.props.host.execute(e)}poll(e){let{needs:n}=this.scheduler,r=this.incarnation?.
    watchPeers(n.agents!==void 0,e)??Number.POSITIVE_INFINITY;this.pollAt=Math.min(this.peers.want(n,e),r),this.sleep(e)}sleep(e){let{host:n}=this.props,r=Math.min(
    this.pollAt,this.leases.lateAt),o=Math.max(e+1,this.scheduler.nextWakeAt(e,r,this.peers.awaitsLocalReply));o!==this.wakesAt&&(this.wakesAt=o,n.clock.expect(o),n.
    sleep(o-e,()=>this.wake()))}wake(){this.wakesAt=void 0;let e=this.props.host.clock.now();e<this.leases.lateAt&&this.scheduler.onlyPolls(e,this.peers.awaitsLocalReply)?
    this.poll(e):this.runOnce()}};var Ol=require("node:crypto"),Kr=require("node:fs"),Pl=require("node:http"),Il=require("node:path");var yl=require("node:events"),gl=require("node:http");function hl(t,e,n){let r=new Map;t.on("connection",o=>{if(r.set(o,o.remoteAddress),o.once("close",()=>r.delete(o)),r.size<=e)return;let s=new Map;for(let[a,d]of r)
    n(a)||s.set(d,[...s.get(d)??[],a]);let[i=o]=[...s.values()].sort((a,d)=>d.length-a.length)[0]??[];r.delete(i),i.destroy()})}var Dg=128,Ur=5e3,jg=15e3,Fg=8192,$g=/^(::ffff:)?127\.|^::1$/;async function Sl(t){let e={maxHeaderSize:Fg,connectionsCheckingInterval:2*Ur},n=(0,gl.createServer)(
    e,(r,o)=>{let[s="/",i]=(r.url??"/").split("?",2),a=Ug(t,{path:s,query:new URLSearchParams(i),request:r,response:o});a&&cn(o,a)});return hl(n,Dg,r=>r.timeout===0),
    n.headersTimeout=Ur,n.requestTimeout=Ur,n.timeout=Ur,await(0,yl.once)(n.listen({port:t.port,host:t.host}),"listening"),n.on("error",()=>{}),n}function Ug({get:t,
    signedPost:e={},post:n},r){let{method:o,socket:s}=r.request;if(o==="POST"&&Object.hasOwn(e,r.path))return s.setTimeout(jg),e[r.path]?.(r);if(o==="POST"&&n)return $g.
    test(s.remoteAddress??"")?(s.setTimeout(0),n(r)):{status:403,body:"POST is only accepted from this pod"};if(o!=="GET")return{status:405,body:"method not allowed"};
    let i=Object.hasOwn(t,r.path)?t[r.path]:void 0;return i?i(r):{status:404,body:`not found; try ${Object.keys(t).join(", ")}`}}function cn(t,{status:e,body:n,contentType:r}){
    t.writeHead(e,{"Content-Type":r??"text/plain; charset=utf-8",Connection:"close"}),t.end(n.endsWith(`
    `)?n:`${n}
    `)}function Vr(t){return{status:t===void 0?200:503,body:t??"ok"}}function vl(t){return{status:200,body:t,contentType:"text/plain; version=0.0.4; charset=utf-8"}}
    function Br(t){return{status:200,body:JSON.stringify(t),contentType:"application/json"}}function Hr(t,e){return new Promise((n,r)=>{t.on("timeout",()=>t.destroy(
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
  name: application-agent-ee9048e1
data:
  agent.cjs.part2: |
    new Error(`the request to ${t.host} timed out`))),t.on("error",r).on("response",n).end(e)})}var wl=["active","standby","demoted","fenced"];var Vg="redis_sentinel_heartbeat",XO=`#!lua name=${Vg}
    `;var ln=/^[\w-]{1,64}$/,Bg=/^[\w.:-]{1,253}$/,Hg=/^diverged-\w{1,32}\.rdb$/,Gg=["loading","complete","failed"],Yg=1e8,Wg=2*8192+1024;async function Yr(t){let e=Buffer.
    alloc(0);for await(let r of t)if(e=Buffer.concat([e,r]),e.length>Wg)throw new Error("the message is too large");let n=e.toString("utf8");return{text:n,value:JSON.
    parse(n)}}function bl(t){let e=Nt(t),n={id:ue(e,"id",ln),nonce:ue(e,"nonce")},r=Wr(e,"order",["attach","record","promote","migration","site","allow-start","keep\
    -dump"]);if(r==="site")return{...n,order:r,site:El(e.site)};if(r==="allow-start")return{...n,order:r};if(r==="keep-dump")return{...n,order:r,file:ue(e,"file",Hg)};
    if(r==="record")return{...n,order:r,load:Ml(e.load)};if(r==="migration")return{...n,order:r,record:Rl(e.record)};if(r==="promote")return{...n,order:r,offset:et(
    e,"offset",0)};let o={host:ue(e,"host",Bg),port:et(e,"port",1,65535)};return{...n,order:r,...o,source:ue(e,"source"),discard:e.discard===!0}}function Bs(t){let e=Nt(
    t);return{phase:Wr(e,"phase",wr),...e.id!==void 0&&{id:ue(e,"id",ln)},...e.load!==void 0&&{load:Ml(e.load)},...e.promotedOffset!==void 0&&{promotedOffset:et(e,"\
    promotedOffset",0)},...e.migration!==void 0&&{migration:Rl(e.migration)},...e.hasReceived===!0&&{hasReceived:!0},...e.site!==void 0&&{site:El(e.site)}}}function Al(t){
    return{...Bs(t),version:1,nonce:ue(Nt(t),"nonce",ln)}}function Ml(t){let e=Nt(t),n={source:ue(e,"source"),state:Wr(e,"state",Gg)};return e.problem===void 0?n:{...n,
    problem:ue(e,"problem")}}function El(t){let e=Nt(t);return{version:et(e,"version",1),role:Wr(e,"role",wl),term:et(e,"term",1,Yg),...e.pair!==void 0&&{pair:ue(e,
    "pair",ln)},...e.follows!==void 0&&{follows:ue(e,"follows",ln)},...e.syncedAt!==void 0&&{syncedAt:et(e,"syncedAt",0)},...e.isForced===!0&&{isForced:!0}}}function Rl(t){
    let e=Nt(t);return{...e,version:et(e,"version",0)}}function Nt(t){if(typeof t=="object"&&t!==null)return t;throw new Error("expected a JSON object")}function ue(t,e,n=/^/){
    let r=t[e];if(typeof r=="string"&&n.test(r))return r;throw new Error(`'${e}' is missing or invalid`)}function Wr(t,e,n){let r=n.find(o=>o===t[e]);if(r!==void 0)
    return r;throw new Error(`'${e}' must be one of ${n.join(", ")}`)}function et(t,e,n,r=Number.MAX_SAFE_INTEGER){let o=t[e];if(typeof o=="number"&&Number.isInteger(
    o)&&o>=n&&o<=r)return o;throw new Error(`'${e}' must be an integer from ${n} to ${r}`)}var qg=3e3,Kg=1e3;function un(t){let e=Tl(t);if((0,Kr.existsSync)(e))try{return Bs(JSON.parse((0,Kr.readFileSync)(e,"utf8")))}catch(n){throw new Error(`volume: ${e}\
     is unreadable (${n.message}). Copy it from another server.`)}}function Tl(t){return(0,Il.join)(t,"incarnation.json")}var qr=class{constructor(e,n){this.context=
    e;this.enqueue=n;this.mayReceive=e.settings.mayReceive,this.isSite=e.settings.isSite,this.isFormerSite=e.settings.isFormerSite,this.stored=un(e.settings.dataDir)}context;enqueue;mayReceive;isSite;isFormerSite;stored;randomId(){
    return(0,Ol.randomBytes)(8).toString("hex")}save(e,n){let r=Tl(this.context.settings.dataDir),o=`${JSON.stringify(e)}
    `;this.enqueue(()=>Ye(r,o).then(()=>n(!0),s=>{this.context.log(h("error",{},`volume: ${r} cannot be written: ${s.message}`)),setTimeout(()=>n(x(r)===o),Kg)}))}fetch(e,n,r){
    this.requestStatus(e,n).then(r,()=>r())}async requestStatus(e,n){let{endpointOf:r,settings:o}=this.context,s=r?.(e,o.agentPort).host??e,i=n===void 0?bt:`${bt}?a\
    fter=${n}`,a=AbortSignal.timeout(qg),d=await Hr((0,Pl.request)({host:s,port:o.agentPort,path:i,signal:a}));if(d.statusCode===200)return Al((await Yr(d)).value);
    d.resume()}};var Jl=require("node:fs"),Ws=require("node:path");var xl=require("node:timers/promises"),Hs=class{constructor(e,n){this.firstMs=e;this.maxMs=n;this.delayMs=e}firstMs;maxMs;delayMs;async wait(e){let{delayMs:n}=this;
    this.delayMs=Math.min(2*n,this.maxMs),await(0,xl.setTimeout)(n,void 0,{signal:e})}reset(){this.delayMs=this.firstMs}};async function _l(t,e){let{delayMs:n,maxDelayMs:r=n,
    timeoutMs:o=Number.POSITIVE_INFINITY,signal:s,onError:i}=e,a=performance.now()+o,d=new Hs(n,r);for(let c=1;;c++){try{return await t()}catch(l){if(performance.now()>
    a)throw l;i?.(l,c)}await d.wait(s)}}var pe=require("node:fs"),Cl=require("node:path");var pn=class{constructor(e,n,r,o,s){this.prepare=o;this.changed=s;this.pathPrefix=(0,Cl.join)(e,n),this.process={state:"absent",since:r}}prepare;changed;process;pathPrefix;waiting;running;preparing;prepared;stamp="";get waitingRun(){
    return this.process.state==="waiting"?this.waiting:void 0}get runningToken(){return this.process.state==="running"?this.running:void 0}lastExit(){let e=/^(\S+) (\d+)$/m.
    exec(x(`${this.pathPrefix}.ended`)??"");return e?{token:e[1],status:Number(e[2])}:void 0}poll(e){let n=`${Nl(`${this.pathPrefix}.waiting`)} ${Nl(`${this.pathPrefix}\
    .running`)}`;if(n!==this.stamp){this.stamp=n,this.waiting=kl(`${this.pathPrefix}.waiting`),this.running=kl(`${this.pathPrefix}.running`)?.token;let{waiting:r}=this;
    r&&r.token!==this.preparing&&(this.preparing=r.token,this.prepareFor(r))}this.updateState(e)}order(e,n){let r=(0,pe.openSync)(`${this.pathPrefix}.orders`,pe.constants.
    O_RDWR|pe.constants.O_NONBLOCK);try{(0,pe.writeSync)(r,`${e} ${n}
    `)}finally{(0,pe.closeSync)(r)}}async prepareFor(e){await this.prepare(e),this.prepared=e.token,this.changed()}updateState(e){let n=this.waiting?this.prepared===
    this.waiting.token?"waiting":"absent":this.running?"running":"absent";n!==this.process.state&&(this.process.state=n,this.process.since=e)}};function kl(t){let[e,
    n=""]=(x(t)??"").split(`
    `);return e?{token:e,version:n}:void 0}function Nl(t){let e=(0,pe.statSync)(t,{throwIfNoEntry:!1});return e?`${e.ino}:${e.mtimeMs}`:"-"}var Fl=require("node:fs"),Xr=require("node:fs/promises"),mn=require("node:path");var Ll=require("node:net");var Dl={canonical:t=>t,like:(t,e)=>e,isFormer:()=>!1};function jl(t,e,n,r={}){let o=new Map,s=new Map;for(let a of["servers","sentinels"])for(let[d,c]of n[a].entries()){
    let l=he(t[a][d]);o.set(l,c).set(e[a][d],c),s.set(c,l)}let i=new Map(Object.entries(r).filter(([a])=>!o.has(a)));for(let[a,d]of i)o.set(a,o.get(he(d))??a);return{
    isFormer:a=>i.has(a),canonical:a=>o.get(he(a))??a,like:(a,d)=>a!==void 0&&(0,Ll.isIP)(a)===0?s.get(d)??d:d}}function $l(t,e,n,{canonical:r}=Dl){let o=(0,mn.join)(t,"sentinel"),{master:s,...i}=$n(x((0,mn.join)(o,"sentinel.conf")),e);return{master:s===void 0?void 0:Xg(s,
    x(In(t)),n,r),...i,hadData:(0,Fl.existsSync)(ye(t,"had-data"))}}function Xg(t,e,n,r){for(let s of(e??"").split(`
    `)){let[i,a]=s.split(" ");if(a===t)return n[Number(i)]}let o=r(t);return n.includes(o)?o:void 0}async function Ul(t){let e=(0,mn.join)(t,"sentinel");for(let n of await(0,Xr.readdir)(
    e))/^sentinel\.conf[-.].+/.test(n)&&await(0,Xr.rm)((0,mn.join)(e,n),{force:!0})}var T=require("node:fs/promises"),Y=require("node:path");function Gs(t){let e=/^(?:REDIS0?|VALKEY)(\d{3})/.exec(t.toString("latin1",0,9));return e?{magic:t[0]===82?"REDIS":"VALKEY",version:Number(e[1]),writer:Qg(t)}:void 0}
    function Qg(t){let e=9;for(;t[e]===250;){let n=Vl(t,e+1),r=n&&Vl(t,n.end);if(!r)return;if(n.text==="redis-ver")return`Redis ${r.text}`;if(n.text==="valkey-ver")
    return`Valkey ${r.text}`;e=r.end}}function Vl(t,e){let n=t[e];if(n===void 0)return;if(n<64)return{text:t.toString("latin1",e+1,e+1+n),end:e+1+n};let r=[1,2,4][n-
    192];return r===void 0?void 0:{text:"",end:e+1+r}}function Bl(t){let e=/^(Redis|Valkey) server v=((\d+)\.(\d+)\S*)/i.exec(t);if(!e)return;let n=/^valkey/i.test(
    e[1])?"valkey":"redis",r=`${n==="redis"?"Redis":"Valkey"} ${e[2]}`;return{engine:n,major:Number(e[3]),minor:Number(e[4]),name:r}}var Jg=80;function zg({engine:t,
    major:e,minor:n}){return t==="valkey"?11:e===8&&n===6?13:e>8||e===8&&n>0?Number.POSITIVE_INFINITY:e===8||n>=4?12:n>=2?11:10}function Hl(t,e,n){if(Zg(e,n))return;
    let r=e.writer??"another engine";return`${t} was written by ${r} (format ${e.version}), which ${n.name} cannot read. Go back to ${r} or newer, or give this pod \
    an empty volume so that it syncs from the master`}function Zg({magic:t,version:e},n){return t==="REDIS"?e<=zg(n):n.engine==="redis"||n.major<9?!1:n.major>9||e<=
    Jg}var eS=65536,Ct="dump.rdb",tS=/^temp-.*\.(rdb|aof|manifest)$/,nS=255,rS=9,Qr=class{constructor(e,n,r=!1){this.dataDir=e;this.persistent=n;this.snapshots=r;this.
    dir=(0,Y.join)(e,"redis")}dataDir;persistent;snapshots;dir;async ensureWritable(){await Ys(this.dir)}async inspect(e,n,r){let o=await this.removeLeftovers();if(this.
    snapshots)return{...await this.inspectSnapshot(e,n),removed:o};let s=(0,Y.join)(this.dir,St),i=(await(0,T.readdir)(s).catch(()=>[])).sort(),a=await Wl(s,i),d=await Ve(
    ye(this.dataDir,"first-start"));if(!(this.persistent&&await ql(s,i)))return{data:{there:!1,firstStart:d,position:je},fingerprint:a,removed:o};let l=await qo(s,i).
    catch(()=>{}),u=await(0,T.readFile)(ye(this.dataDir,"outdated"),"utf8").catch(()=>{}),p=u!==void 0&&u===(l?.base??""),f=u!==void 0&&!p||!await Ve(ye(this.dataDir,
    "incomplete")),y=l?await Yl(s,l,e,Gl(n,a)?n:void 0):{fault:"the manifest of the append-only files is missing or unreadable"},S=f&&l&&!y?await Ca(s,l,r):je;return{
    data:{there:f,firstStart:d,position:S,...p&&{outdated:p},...y},fingerprint:a,removed:o}}async inspectSnapshot(e,n){let r=[Ct],o=await Wl(this.dir,r),s=await Ve(
    (0,Y.join)(this.dataDir,"redis.first-start"));if(!await ql(this.dir,r))return{data:{there:!1,firstStart:s,position:je},fingerprint:o};let i=!await Ve((0,Y.join)(
    this.dataDir,"redis.incomplete")),a={manifest:Ct,base:Ct,increments:[]},d=await Yl(this.dir,a,e,Gl(n,o)?n:void 0);return{data:{there:i,firstStart:s,position:i&&
    !d?ut:je,...d},fingerprint:o}}async setAside(){let e=this.snapshots?Ct:St,n=(0,Y.join)(this.dir,`${e}.damaged`);return await(0,T.rm)(n,{recursive:!0,force:!0}),
    await(0,T.rename)((0,Y.join)(this.dir,e),n),await(0,T.rm)(ye(this.dataDir,"outdated"),{force:!0}),n}async restoreSetAside(){let e=(0,Y.join)(this.dir,this.snapshots?
    Ct:St),n=`${e}.damaged`;if(!await Ve(n))return;let r=await Ve(ye(this.dataDir,"incomplete"));if(!(await Ve(e)&&!r))return await(0,T.rm)(e,{recursive:!0,force:!0}),
    await(0,T.rename)(n,e),e}async removeLeftovers(){let e=[];for(let n of[this.dir,(0,Y.join)(this.dir,St)])for(let r of await(0,T.readdir)(n).catch(()=>[])){let o=!this.
    persistent&&n===this.dir&&r===Ct;if(!tS.test(r)&&!o)continue;let s=(0,Y.join)(n,r),{size:i}=await(0,T.stat)(s);await(0,T.rm)(s,{force:!0}),e.push(`${r}(${i})`)}
    return e}};async function Ys(t){let e=(0,Y.join)(t,".room");try{await(0,T.mkdir)(t,{recursive:!0,mode:448}),await(0,T.writeFile)(e,Buffer.alloc(eS))}catch(n){let{
    code:r}=n;throw new Error(`volume: ${t} cannot be written by uid ${process.getuid?.()} (${r}), so nothing was started. Check that the volume is writable and not\
     full, and that the pod sets fsGroup`)}finally{await(0,T.rm)(e,{force:!0}).catch(()=>{})}}function Gl(t,e){return t!==void 0&&(t.fingerprint??e)===e}async function Yl(t,e,n,r){
    let{base:o,increments:s,manifest:i}=e;for(let c of o===void 0?s:[o,...s])if(!await Ve((0,Y.join)(t,c)))return{fault:`${c} is missing, although ${i} lists it`};let a=o&&
    await oS(t,o,n);if(a)return{fault:a,foreign:!0};let d=o&&await sS(t,o);if(d)return{fault:d};if(r)return{fault:`the data files could not be loaded (exit status ${r.
    status}; see the log of the redis container)`}}async function oS(t,e,n){let r=Gs(await or((0,Y.join)(t,e),0,512)),o=Bl(n);return r&&o?Hl(e,r,o):void 0}async function sS(t,e){
    let n=(0,Y.join)(t,e),{size:r}=await(0,T.stat)(n);if(r===0)return`${e} is empty`;if(!(Gs(await or(n,0,512))!==void 0))return;let[s]=await or(n,Math.max(0,r-rS),
    1);return s===nS?void 0:`${e} is truncated`}async function Wl(t,e){let n=[];for(let r of e){let o=await(0,T.stat)((0,Y.join)(t,r)).catch(()=>{});o&&n.push(`${r}\
    :${o.size}:${Math.floor(o.mtimeMs)}`)}return n.join(" ")}async function ql(t,e){for(let n of e){let r=await(0,T.stat)((0,Y.join)(t,n)).catch(()=>{});if(r&&r.size>
    0)return!0}return!1}async function Ve(t){return(0,T.access)(t).then(()=>!0,()=>!1)}var Xl=require("node:path");var Lt=class{path;text;constructor(e){this.path=(0,Xl.join)(e,"agent.json"),this.text=x(this.path)??"{}"}read(){try{return JSON.parse(this.text)}catch{return{}}}write(e){
    let n=JSON.stringify(e);n!==this.text&&($(this.path,n),this.text=n)}};var iS=5e3,Ql="start",zl=128,aS=[4,6,7,8,11].map(t=>zl+t),Jr=class{constructor(e,n,r,o){this.context=e;this.facts=n;this.waiting=r;this.isServerConnected=o;let{
    settings:s,clock:i}=e,{runDir:a}=s,d=()=>e.changed();this.volume=new Qr(s.dataDir,s.persistent,s.snapshots),this.redis=new pn(a,"redis",i.now(),c=>this.prepareServer(
    c),d),this.sentinel=new pn(a,"sentinel",i.now(),()=>this.prepareSentinel(),d),this.sentinelState=this.readSentinelState(),this.stateFile=new Lt(a),this.saved=this.
    stateFile.read()}context;facts;waiting;isServerConnected;redis;sentinel;volume;data={there:!1,firstStart:!1,position:je};sentinelState;stateFile;saved;startedHere;poll(e){
    this.redis.poll(e),this.sentinel.poll(e)}started({token:e,aside:n}){this.startedHere=e,this.write({...this.saved,server:{token:e,data:this.data,loaded:!1,aside:n}})}get hasStarted(){
    return this.startedHere!==void 0&&this.startedHere===this.redis.runningToken}loadState(){let{durable:e={},server:n,sentinelToken:r}=this.saved,o=n!==void 0&&n.token===
    this.redis.runningToken,s=r!==void 0&&r===this.sentinel.runningToken;o&&(this.data=n.data);let{patient:i,...a}=e,d=s?i:!0,c=this.sentinel.runningToken!==void 0&&
    d!==void 0;return{...o&&a,...c&&{patient:d}}}saveState(e,n){let{saved:r}=this,{server:o}=r,s=this.redis.runningToken,i=this.sentinel.runningToken??r.sentinelToken;
    if(o&&o.token===s&&!o.loaded){let l=n.servers.get(n.plan.me);l?.info?.loading===!1&&l.infoAt>=n.server.since&&(o={...o,loaded:!0})}else s!==void 0&&o?.token!==s&&
    (o={token:s,data:this.data,loaded:!0});let a=o?.loaded===!0&&o.token===s;a&&this.waiting.clear(Ql);let d=a?void 0:r.blameless;(!(o===r.server&&i===r.sentinelToken)||
    e!==r.durable||d!==r.blameless)&&this.write({...r,durable:e,server:o,sentinelToken:i,blameless:d})}write(e){this.saved=e;try{this.stateFile.write(e),this.waiting.
    clear("notes")}catch(n){this.waiting.set("notes",`volume: ${n.message}`,"error")}}async prepareServer(e){let{settings:n,log:r}=this.context;H((0,Ws.join)(n.runDir,
    "hand-over.asked"));let o=this.exitedEarly();if(o!==void 0){let s=`the server exited with status ${o} before it was ready. See the log of the redis container`;this.
    waiting.set(Ql,s,"error")}await this.retryUntilSuccess("server",async()=>{await this.volume.ensureWritable();let s=this.failedToLoad(o);s!==void 0&&this.saved.server?.
    aside&&await this.restoreSetAside();let i=this.saved.blameless?void 0:s,a=i===void 0?this.saved.failure:{status:i},d=un(n.dataDir)?.id,{data:c,fingerprint:l,removed:u}=await this.
    volume.inspect(e.version,a,d);i!==void 0&&this.write({...this.saved,failure:{status:i,fingerprint:l}}),u.length>0&&r(h("temp-files-removed",{files:u.join(",")})),
    c.fault!==void 0&&r(h("data-unreadable",{},c.fault)),this.data=c})}exitedEarly(){let e=this.redis.lastExit(),{server:n}=this.saved;return!n||e?.token!==n.token||
    n.loaded?void 0:e.status>0&&e.status<zl||aS.includes(e.status)?e.status:void 0}failedToLoad(e){if((0,Jl.existsSync)(Tn(this.context.settings.runDir)))return this.
    isServerConnected()?void 0:e}async restoreSetAside(){let{server:e}=this.saved,n=await this.volume.restoreSetAside();e&&n!==void 0&&(e.data.there&&await this.facts.
    write("incomplete",!1),this.context.log(h("data-moved-back",{files:n,reason:"server-also-exits-without-them"})));let r={blameless:!0,failure:void 0};this.write(
    {...this.saved,...r,server:e&&{...e,aside:!1}})}async prepareSentinel(){let{dataDir:e}=this.context.settings;await this.retryUntilSuccess("sentinel",async()=>{await Ys(
    (0,Ws.join)(e,"sentinel")),await Ul(e),this.sentinelState=this.readSentinelState()})}async retryUntilSuccess(e,n){await _l(n,{delayMs:iS,onError:({message:o})=>this.
    waiting.set(e,o,"error")}),this.waiting.clear(e)}readSentinelState(){let{settings:e,plan:n,memberNames:r}=this.context;return $l(e.dataDir,e.masterName,n.servers,
    r)}};var dS=6e4,Zl=5e3,cS=1e3,lS=500,uS=1e3,zr=class{constructor(e,n){this.context=e;this.servers=n}context;servers;aheadMs;isSkewed=!1;dueAt=Number.NEGATIVE_INFINITY;tick(e){
    return Ge(this.dueAt,Zl,e)&&(this.dueAt=e+(this.aheadMs===void 0?Zl:dS),this.compare()),this.dueAt}async compare(){let{plan:e,log:n}=this.context,[r,...o]=await Promise.
    all([e.me,...e.servers.filter(i=>i!==e.me)].map(i=>this.query(i)));this.aheadMs=pS(r,o);let s=Math.abs(this.aheadMs??0)>=uS;s!==this.isSkewed&&n(s?h("clock-skew\
    ed",{aheadMs:Math.round(this.aheadMs??0)}):h("clock-in-sync")),this.isSkewed=s}query(e){return new Promise(n=>{let r=this.servers.link(e);if(!r)return n(void 0);
    let o=Date.now();r.ask(["INFO","server"],s=>{let i=Date.now(),a=s.kind==="reply"&&typeof s.reply=="string"?s.reply:"",d=Number(He(a).get("server_time_usec"))/1e3,
    c=i>=o&&i-o<=lS;n(c&&Number.isFinite(d)?d-(o+i)/2:void 0)},cS)})}};function pS(t,e){let n=e.filter(i=>i!==void 0);if(t===void 0||n.length===0)return;let r=[t,...n].
    sort((i,a)=>i-a),[o=t,s=t]=[r[r.length-1>>1],r[r.length>>1]];return Math.abs(t-o)>Math.abs(t-s)?t-o:t-s}var eu=require("node:path");var mS=6e4,fS=65536,Zr=class{constructor(e,n,r){this.context=e;this.planned=n;this.redis=r}context;planned;redis;status;isLow=!1;schedule=new j(mS);tick(e){return this.
    schedule.startIfDue(e)&&this.check(),this.schedule.due}check(){let{settings:e,log:n}=this.context,r=x((0,eu.join)(e.runDir,"redis.limit"))??"",{planned:o}=this,
    s=Number(r),i=s<=o-fS;this.status=/^\d+\n$/.test(r)?{limit:s,planned:o,isLowered:i}:void 0;let a=this.status?.isLowered===!0;a&&!this.isLow&&n(h("memory-limit-l\
    owered",{limitBytes:s,plannedBytes:o})),this.isLow=a;let d=this.redis.runningToken;if(d!==void 0)try{this.redis.order("limit",d)}catch{}}};var hS=["+switch-master","+sdown","-sdown","+odown","-odown","+try-failover","+promoted-slave","+failover-end","+failover-state-reconf-slaves"],yS=1e3,gS=1e4,eo=class{link;attemptAt=-1/0;pinging=!1;constructor(e,n,r){
    let{setup:o=[]}=e,s=typeof o=="function"?o():o;this.link=new Se({...e,setup:[...s,["SUBSCRIBE",...n]],onPush:r})}tick(e){let n=this.link.connectedSince===void 0?
    yS:gS;return e<this.attemptAt+n?this.attemptAt+n:(this.pinging&&this.link.abort(),this.attemptAt=e,this.pinging=!0,this.link.ask(["PING"],()=>{this.pinging=!1}),
    e+n)}};function tu(t,e){let{settings:n,plan:r,sentinelPasswords:o,endpointOf:s,clock:i}=t,a={host:r.hasSentinel?n.local:r.nearest,port:n.sentinelPort,keys:at(n,
    o),endpointOf:s,now:()=>i.now()};return new eo(a,hS,e)}function nu(t,e){let{settings:n,plan:r,memberNames:o}=t;return new eo(Qe(t,n.local,"lease-events"),[Xt],s=>{
    SS(s,r.servers,o)&&e()})}function SS(t,e,n){let[,r,o]=t;return r===Xt&&typeof o=="string"&&e.includes(n.canonical(o))}var ru=require("node:path");var to=class{constructor(e){this.context=e}context;cpu;links=new Map;reported=new Map;cpuBefore;connection(e,n){let{settings:r,sentinelPasswords:o,tlsStore:s,endpointOf:i,
    clock:a}=this.context,d=this.isOwn(e),c={host:d?r.local:e,port:r.sentinelPort,keys:at(r,o),endpointOf:i,now:()=>a.now(),setup:s&&d?()=>vS(r.dataDir):void 0,onReady:d?
    ()=>this.setDebug():void 0},l=new ft(c,n);return this.links.set(e,l.link),l}link(e){return this.links.get(e)}reportedBy(e){let n=this.reported.get(e);return n||
    (n={},this.reported.set(e,n)),n}isOwn(e){let{plan:n}=this.context;return n.hasSentinel&&e===n.nearest}queries(e,n){let r=this.isOwn(e),o=this.reportedBy(e),{masterName:s}=this.
    context.settings,{canonical:i,isFormer:a}=this.context.memberNames,d=["SENTINEL","MASTER",s],c=["SENTINEL","GET-MASTER-ADDR-BY-NAME",s],l=!1;return{view:{commands:()=>l?
    [c,d]:[d],take:(u,p,[m])=>{let{master:f,configEpoch:y,failoverState:S,heardMs:v,pingPendingMs:E,downAfterMs:N}=fe(u);if(f.host==="")return!1;let U=me=>f.flags.includes(
    me),F=l;if(l=U("failover_in_progress"),l&&!F)return"again";o.master=An(m??null)?.host??f.host,o.port=f.port;let V={master:i(o.master),epoch:y,subjectivelyDown:U(
    "s_down"),objectivelyDown:U("o_down"),failoverInProgress:U("failover_in_progress"),elected:U("failover_in_progress")&&S!=="wait_start",met:f.id!=="",heardMs:v,pingPendingMs:E,
    downAfter:N,hasLinkedReplica:n.view?.hasLinkedReplica},_e=$a(V,n.view);return n.view=V,n.viewAt=p,_e?"same":!0}},replicas:{commands:()=>[["SENTINEL","REPLICAS",
    s]],take:(u,p)=>{if(!B(u))return!1;let m=st(u).toSorted((f,y)=>Number(a(y.host))-Number(a(f.host)));return o.replicas=m.map(({host:f})=>f),n.replicas=new Map(m.
    map(({host:f,flags:y,reportedMaster:S})=>[i(f),[...y,...S?[kr]:[]].join(",")])),n.replicasAt=p,r&&n.view&&(n.view={...n.view,hasLinkedReplica:m.some(({linkUp:f})=>f)}),
    !0}},...r&&{cpu:{commands:()=>[["INFO","cpu"]],take:u=>this.recordCpu(u)}}}}setDebug(){let{settings:e,plan:n,sentinelPasswords:r,log:o}=this.context,{sentinelDebug:s}=e;
    this.links.get(n.nearest)?.ask(["SENTINEL","DEBUG",...s],i=>{i.kind==="error"&&o(h("error",{},`SENTINEL DEBUG ${s.join(" ")} was refused: ${r.redacted(i.message)}`))})}recordCpu(e){
    let n=He(typeof e=="string"?e:""),r=Number(n.get("used_cpu_sys"))+Number(n.get("used_cpu_user"));if(!Number.isFinite(r))return!1;let{clock:o}=this.context,s=o.realNow(),
    i=this.cpuBefore;return this.cpuBefore={realAt:s,ms:r*1e3},i&&this.cpuBefore.ms>=i.ms&&s>i.realAt&&(this.cpu={at:o.now(),percent:(this.cpuBefore.ms-i.ms)/(s-i.realAt)*
    100}),this.cpu!==void 0&&this.cpu.percent<ss?"same":!0}};function qs(t){let e=x((0,ru.join)(t,"sentinel","sentinel.conf"))??"";return _n(/^tls-cert-file .*$/m.exec(
    e)?.[0]??"")}function ou(t){let e=t.split(`
    `).filter(n=>/ user=(agent|default) /.test(n));return/ name=agent-tls\.([0-9a-f]{16}) /.exec(e.join(`
    `))?.[1]}function vS(t){let e=qs(t);return e===void 0?[]:[["CLIENT","SETNAME",`agent-tls.${e}`]]}var no=class{constructor(e){this.context=e;this.servers=new Gn(e),this.sentinels=new to(e)}context;servers;sentinels;toServer(e,n,r){return this.servers.connection(
    e,n,r)}toSentinel(e,n){return this.sentinels.connection(e,n)}serverQueries(e,n){let{plan:r,memberNames:o}=this.context,s=r.hasServer&&e===r.me;return{...Va(n,o),
    ...s&&{clients:this.servers.clientsQuery()}}}confirmQuery(e){return Ba(this.context.plan,e)}sentinelQueries(e,n){return this.sentinels.queries(e,n)}};var wS=["failover-completed","promotion-announced"],ro=class{decisions=new Map;silences=0;longestSilenceMs=0;failovers=0;lastFailover;masterSince;counted=!1;count({
    name:e,fields:n}){wS.includes(e)&&(this.failovers++,this.lastFailover={at:Date.now(),reason:`${n.reason??e}`}),this.decisions.set(e,(this.decisions.get(e)??0)+1)}silence(e,n){
    let r=e===void 0?0:n-e;if(r<500){this.counted=!1;return}this.counted||this.silences++,this.counted=!0,this.longestSilenceMs=Math.max(this.longestSilenceMs,r)}role(e){
    e!=="master"?this.masterSince=void 0:this.masterSince??=Date.now()}};var uu=require("node:crypto"),pu=require("node:fs"),Ks=require("node:path"),mu=require("node:timers/promises");function su(t,e){if(t.version===e)return t;throw new Error(`the pod reports format version ${t.version}, but this CLI reads version ${e}. Use the release of cdk\
    rs that generated the manifests.`)}var oo=1;function iu(t){return JSON.stringify(t,(n,r)=>r instanceof Map?Object.fromEntries(r):typeof r=="number"&&!Number.isFinite(r)?String(r):r,2)}function au(t){
    return su(JSON.parse(t,(n,r)=>r==="Infinity"||r==="-Infinity"?Number(r):r),oo)}var du=require("node:http"),cu=require("node:stream/consumers");var bS=3e3;async function Dt({local:t,agentPort:e}){return(0,cu.text)(await Hr((0,du.request)({host:t,port:e,path:"/status",timeout:bS})))}var fu="switchover.json",lu=4e4,AS=250;async function hu(t,e){if(!/^\d{1,15}( \d{1,3})?$/.test(e.join(" ")))throw new Error("usage: agent.cjs switchover EPOCH [\
    ORDINAL]");let[n=0,r]=e.map(Number),o=(0,uu.randomUUID)(),s=(0,Ks.join)(t.runDir,fu);if(!MS(s,JSON.stringify({id:o,epoch:n,to:r,unixMs:Date.now()})))return{id:o,
    outcome:"refused",reason:"an earlier switchover request is still pending"};let i=performance.now();for(;performance.now()-i<lu;){await(0,mu.setTimeout)(AS);let d=(await Dt(
    t).then(au,()=>{}))?.switchovers?.find(c=>c.id===o);if(d)return d;if(performance.now()-i>5e3&&x(s)?.includes(o))return H(s),{id:o,outcome:"refused",reason:"the \
    agent did not read the request in time"}}throw new Error(`The agent reported no result within ${lu/1e3} s. It may have been restarted.`)}function yu(t,e){let n=(0,Ks.join)(
    t,fu),r=x(n);if(r!==void 0)try{H(n);let{id:o,epoch:s,to:i,unixMs:a}=JSON.parse(r);return typeof o=="string"&&[s,i??0,a].every(Number.isSafeInteger)?{id:o,epoch:s,
    to:i,madeAt:e-Math.abs(Date.now()-a)}:void 0}catch{return}}function MS(t,e){let n=`${t}.${process.pid}`;ne(n,e);try{return(0,pu.linkSync)(n,t),!0}catch(r){if(r.
    code!=="EEXIST")throw r;return!1}finally{H(n)}}var Au=require("node:fs"),Qs=require("node:net"),Mu=require("node:path");var Su=5e3,gu=1e4,ES=3e4,RS=6e4;function vu(){return{polledAt:Number.NEGATIVE_INFINITY}}function wu(t,e){let{current:n,polledAt:r,now:o}=t;if(e.settled===n&&!t.
    announcesAddresses)return{memory:e,orders:[],why:"in use"};if(r<=e.polledAt)return{memory:e,orders:[{do:"poll"}],why:"checking which processes use the certifica\
    te"};let s={...e,polledAt:r},i=[{do:"poll"}],a=[],d=!t.hasServer||t.server===n;t.hasServer&&t.server!==void 0&&!d&&i.unshift({do:"load"});let c=t.own===void 0?void 0:
    t.sentinels[t.own];if(c===void 0||c.id===n&&!t.announcesAddresses)return d?{memory:{settled:n,polledAt:r},orders:[],log:[h("certificate-in-use",{id:n})],why:"in\
     use"}:{memory:s,orders:i,log:a,why:"the server is loading the certificate"};if(c.id===void 0)return{memory:s,orders:i,log:a,why:"it is not known yet which cert\
    ificate the local Sentinel uses"};let{killedAt:u}=e;if(u!==void 0&&o-u<RS)return{memory:s,orders:i,log:a,why:"the local Sentinel is restarting"};let p=OS(t,t.own);
    if(p!==void 0)return{memory:{...s,turnSince:void 0},orders:i,log:a,why:p};let m=e.turnSince??r,f=c.id===n?gu*(1+t.own):gu,S=t.sentinels.every((E,N)=>N===t.own||
    bu(E))?f:ES;if(r-m<S)return{memory:{...s,turnSince:m},orders:i,log:a,why:"the local Sentinel restarts next"};let v=c.id===n?"announces-ip-addresses":"new-certif\
    icate";return{memory:{...s,turnSince:void 0,killedAt:o},orders:[{do:"end-sentinel"},...i],log:[h("sentinel-killed",{reason:v,id:n})],why:"the local Sentinel is \
    restarting"}}function OS({sentinels:t,current:e},n){let r=t[n]?.untrusted!==!0,o=a=>a===n&&t[a]?.id!==e,s=t.find((a,d)=>!bu(a)&&!o(d));if(s&&r)return`waiting un\
    til ${s.address} replies and reports no member as down`;let i=t.slice(0,n).find(({id:a,away:d})=>a!==e&&(r||!d));return i&&`the local Sentinel is waiting for ${i.
    address} to restart first`}function bu({healthy:t,untrusted:e}){return t||e===!0}var so=class{constructor(e,n=wu){this.host=e;this.decide=n}host;decide;why="not checked yet";memory=vu();schedule=new j(Su);isPolling=!1;polledAt=Number.NEGATIVE_INFINITY;server;sentinels=[];tick(e){
    return this.schedule.startIfDue(e)&&this.run(this.host.refresh(e)),this.schedule.due}run(e){let{host:n,polledAt:r,server:o,sentinels:s}=this,{plan:i}=n,a=i.hasSentinel&&
    n.sentinelRuns?i.sentinels.indexOf(i.nearest):void 0,d=a!==void 0&&n.announcesAddresses,{hasServer:c}=i,l={now:n.now(),current:e,polledAt:r,server:o,hasServer:c,
    sentinels:s,own:a,announcesAddresses:d},{memory:u,orders:p,log:m=[],why:f}=this.decide(l,this.memory);this.memory=u,this.why=f;for(let y of m)n.log(y);for(let y of p)
    this.execute(y)}execute(e){e.do==="load"?this.host.loadCertificate():e.do==="end-sentinel"?this.host.killSentinel():this.poll()}poll(){if(this.isPolling)return;
    this.isPolling=!0;let e=this.host.now();this.host.askCertificates((n,r)=>{this.isPolling=!1,this.server=n,this.sentinels=r,this.polledAt=e})}};var Js=1e3,io=864e5,PS=14*io,ao=class{constructor(e,n,r,o,s){this.context=e;this.tlsStore=n;this.transport=r;this.isSentinelRunning=o;this.killSentinel=s;this.stamp=
    this.readStamp()}context;tlsStore;transport;isSentinelRunning;killSentinel;driver=new so(this);ignored;stamp="";warnedAt=-1/0;get status(){return{why:this.driver.
    why,expires:new Date(this.tlsStore.current.expiresAt).toISOString(),days:Math.floor((this.tlsStore.current.expiresAt-Date.now())/io*10)/10,...this.ignored!==void 0&&
    {ignored:this.ignored}}}tick(e){return this.driver.tick(e)}get plan(){return this.context.plan}get sentinelRuns(){return this.isSentinelRunning()}get announcesAddresses(){
    let{plan:e,memberNames:n}=this.context,{master:r,replicas:o=[]}=this.transport.sentinels.reportedBy(e.nearest);return(r===void 0?o:[r,...o]).some(i=>(0,Qs.isIP)(
    i)!==0&&(0,Qs.isIP)(n.canonical(i))===0)}now(){return this.context.clock.now()}log(e){this.context.log(e)}refresh(e){return this.readFiles(),this.warn(e),this.tlsStore.
    current.id}readFiles(){let e=this.readStamp();if(e===this.stamp&&this.ignored===void 0)return;this.stamp=e;let{settings:n,log:r}=this.context,{tls:o}=n;if(!o)return;
    let{value:s,fault:i}=Le(o.dir,De(n,o));if(!s){i!==this.ignored&&r(h("certificate-ignored",{reason:i},"; the previous certificate stays in use")),this.ignored=i;
    return}if(this.ignored=void 0,s.id!==this.tlsStore.current.id)try{this.tlsStore.activate(s),r(h("certificate-renewed",{id:s.id,expires:new Date(s.expiresAt).toISOString()}))}catch(a){
    this.stamp="",r(h("error",{},`certificate: ${a.message}`))}}warn(e){let{expiresAt:n}=this.tlsStore.current,r=n-Date.now();if(r>PS||e-this.warnedAt<io)return;this.
    warnedAt=e;let o=Number((r/io).toFixed(1));this.context.log(h("certificate-expiring",{days:o,expires:new Date(n).toISOString()}))}loadCertificate(){let{plan:e,log:n}=this.
    context,r=Object.entries(Fo(this.tlsStore.config.dir)).flat(),o=s=>{s.kind==="error"&&n(h("error",{},`the server rejected the new certificate: ${s.message}`))};
    this.transport.servers.link(e.me)?.ask(["CONFIG","SET",...r],o,Js)}askCertificates(e){let{plan:n,settings:r}=this.context,o=n.hasSentinel?n.sentinels.indexOf(n.
    nearest):-1,s=Promise.all(n.sentinels.map(i=>this.askSentinel(i)));Promise.all([this.askServer(),s,this.isOwnAccepted()]).then(([i,a,d])=>{let c=o<0?void 0:qs(r.
    dataDir);e(i,a.map((l,u)=>u===o?{...l,id:c,untrusted:!d}:l))})}async askServer(){let{plan:e}=this.context,n=e.hasServer?this.transport.servers.link(e.me):void 0,
    r=n&&await Xs(n,["CONFIG","GET","tls-cert-file"]);return r?.kind==="reply"&&B(r.reply)?_n(String(r.reply[1])):void 0}async isOwnAccepted(){let{plan:e,settings:n,
    endpointOf:r}=this.context;if(!e.hasSentinel||!r)return!0;let o=r(e.nearest,n.sentinelPort);return(await ge(o,["PING"],Js,ce)).kind!=="untrusted"}async askSentinel(e){
    let n=this.transport.sentinels.link(e);if(!n)return{address:e,healthy:!1,away:!0};let[r,o]=await Promise.all([Xs(n,["SENTINEL","MASTER",this.context.settings.masterName]),
    Xs(n,["CLIENT","LIST"])]);if(r.kind==="untrusted")return{address:e,healthy:!1,untrusted:!0};if(r.kind!=="reply")return{address:e,healthy:!1,away:!0};let{id:s,flags:i}=fe(
    r.reply).master,a=ou(o.kind==="reply"?String(o.reply):"");return{address:e,id:a,healthy:s!==""&&i.join(",")==="master"}}readStamp(){let e=this.context.settings.
    tls?.dir??"";return Object.values(D).map(n=>{let r=(0,Au.statSync)((0,Mu.join)(e,n),{throwIfNoEntry:!1});return r?`${r.ino}:${r.mtimeMs}`:"-"}).join(" ")}};function Xs(t,e){
    return new Promise(n=>t.ask(e,n,Js))}var IS=2e3,Eu=5e3,TS=100,co=class{constructor(e,n,r){this.context=e;this.whenDecided=r;let{settings:o,plan:s,clock:i,tlsStore:a,userPasswords:d,accounts:c,passwords:l,
    sentinelPasswords:u,log:p}=e;this.clock=i,this.transport=new no(e);let{servers:m,sentinels:f}=this.transport,y=new sr(o.dataDir);this.lifecycle=new Jr(e,y,n,()=>this.
    driver.peers.isLocalConnected);let{redis:S,sentinel:v,volume:E}=this.lifecycle,N=i.now();this.fileCheck.startIfDue(N)&&this.lifecycle.poll(N);let U=this.lifecycle.
    loadState(),{data:F,sentinelState:V}=this.lifecycle,_e={server:S.process,sentinel:v.process,data:F,sentinelState:V,promoteOrdered:!1},me=new qr(e,z=>this.executor.
    enqueueWrite("save-incarnation",z));this.driver=new $r({host:this,plan:s,transport:this.transport,observed:_e,savedMemory:U,incarnation:me});let{peers:de,results:Ut}=this.
    driver,gn=new Xn(e,f,de.sentinels,Ut),Sn=new Un(e,S,v,E,z=>this.lifecycle.started(z));this.executor=new Kn(e,m,gn,Sn,y,Ut,z=>de.expireServer(z)),this.passwordRotations=
    Od(e).map(z=>new lr(e,z,this.transport,de.sentinels,gn));let vn=()=>v.process.state==="running",nt=()=>this.executor.execute({do:"end-sentinel"});this.renewal=a&&
    new ao(e,a,this.transport,vn,nt),this.userPasswordRotation=d&&new ur(e,d,c,this.transport),s.hasSentinel&&o.engine==="valkey"&&(this.staleVotes=new rr(e,f,vn,nt)),
    s.hasServer&&(this.clockSkew=new zr(e,m),this.memoryLimit=new Zr(e,o.memory,S)),this.settingsGuard=new Zn(e,this.transport,{lastView:()=>de.sentinels.get(s.nearest)?.
    view,killSentinel:nt,log:z=>this.log(z)});let wo=[tu(e,()=>de.expireNearest()),s.detectNodeLoss&&s.hasServer&&nu(e,()=>this.driver.leaseRenewed()),...this.passwordRotations,
    this.userPasswordRotation,new ar(o,l,u,p),this.renewal,o.gatewayPort!==void 0&&new Dn(e),this.staleVotes,this.clockSkew,this.memoryLimit,this.settingsGuard,Ri(o.
    runDir)&&new Rn(e,this.transport,{isChangingMaster:()=>this.isChangingMaster,restartSentinel:nt})];this.tasks=wo.filter(z=>!!z)}context;whenDecided;clock;counters=new ro;passwordRotations;renewal;staleVotes;clockSkew;memoryLimit;userPasswordRotation;settingsGuard;decidedAt=-1/0;driver;transport;lifecycle;executor;tasks;fileCheck=new j(
    1e3);proxyCheckedAt=-1/0;stalledAt;timer;get observed(){return this.driver.observed}get memory(){return this.driver.memory}get decision(){return this.driver.decision}get incarnation(){
    let{incarnation:e}=this.driver;return e&&{driver:e,passwords:this.context.passwords}}get passwordStates(){let e=this.passwordRotations.map(({of:n,status:r})=>[n,
    r]);return{...Object.fromEntries(e),...this.userPasswordRotation?.states}}mayAdmitClients(e){return e==="sentinel"?this.observed.sentinel.state==="running":Pd(this.
    observed,this.lifecycle.hasStarted,this.stalledAt)}stalled(){this.stalledAt=this.clock.now(),this.changed()}start(){this.watchFiles(),this.driver.runOnce()}watchFiles(){
    let{settings:e,log:n}=this.context,r=({message:o})=>{n(h("polling-files",{},o)),this.fileCheck=new j(TS)};try{(0,fn.watch)(e.runDir,{persistent:!1},()=>{this.fileCheck.
    makeDue(),this.changed()}).on("error",r)}catch(o){r(o)}}changed(){this.driver.changed()}onProxyCheck(){this.proxyCheckedAt=this.clock.now()}defer(e){setImmediate(
    e)}sleep(e,n){clearTimeout(this.timer),this.timer=setTimeout(n,Math.ceil(e))}observe(e,n){this.fileCheck.startIfDue(n)&&this.pollFiles(e,n);let r=this.fileCheck.
    due;for(let o of this.tasks)r=Math.min(r,o.tick(n));return e.sentinelCpu=this.transport.sentinels.cpu,e.clientsDisconnected=this.transport.servers.disconnected,
    e.isProxied=n-this.proxyCheckedAt<IS,e.data=this.lifecycle.data,e.sentinelState=this.lifecycle.sentinelState,r}execute(e){this.executor.execute(e)}persist(e,n){
    this.lifecycle.saveState(e,n)}log(e){this.context.log(e),this.counters.count(e)}decided(){let{observed:e}=this;if(this.decidedAt=e.realNow,e.plan.hasServer){let n=e.
    servers.get(e.plan.me);this.counters.silence(n?.pendingSince,e.now),this.counters.role(w(n,e.now-Eu)?.role)}this.whenDecided()}get isChangingMaster(){let{observed:e,
    memory:n}=this,{failoverInProgress:r}=A(e,e.now-Eu);return r||Ae(n.switchoverPhase)||n.durable.candidate!==void 0}pollFiles(e,n){let{runDir:r}=this.context.settings;
    this.lifecycle.poll(n);let o=(0,fn.existsSync)((0,zs.join)(r,"hand-over.asked"));e.stopRequestedAt=o?e.stopRequestedAt??n:void 0,e.switchover=yu(r,e.realNow)??e.
    switchover,e.promoteOrdered=(0,fn.existsSync)((0,zs.join)(r,"promote"))}};var Zs=require("node:path");var jt=class{constructor(e,n,r){this.dir=n;this.users=r;this.path=(0,Zs.join)(e,"user-passwords"),this.stored=xS(x(this.path))}dir;users;path;stored;hashesOf(e){
    return this.stored[e]??[]}refresh(){let e={...this.stored},n=this.users.map(r=>{let{value:o,missing:s,fault:i}=ee((0,Zs.join)(this.dir,r));if(o===void 0)return{
    user:r,changed:!1,fault:s?"its key is not in the Secret":i};let[a]=this.hashesOf(r),d=Lo(o);return d===a?{user:r,changed:!1}:(e[r]=a===void 0?[d]:[d,a],{user:r,
    changed:!0})});return n.some(({changed:r})=>r)&&($(this.path,JSON.stringify(e)),this.stored=e),n}};function xS(t){try{return JSON.parse(t??"{}")}catch{return{}}}var Pu=require("node:crypto"),lo=require("node:fs"),hn=require("node:path");var Ru="cli-password.",_S=6e4;function Iu(t,[e,n]){if(e!=="redis"&&e!=="sentinel")throw new Error("usage: agent.cjs cli-login redis|sentinel [USER]");if(!(e==="\
    redis"?t.hasServer:t.hasSentinel))throw new Error(`Pod ${t.podName} runs no ${e==="redis"?"server":"Sentinel"}.`);let r=n??(t.users?.default==="closed"?"exporte\
    r":"default"),o=kS(t,e,r);for(let{path:a,modifiedAt:d}of Tu(t.runDir,new RegExp(`^${Ru}`)))Date.now()-d>_S&&H(a);let s=(0,hn.join)(t.runDir,`${Ru}${(0,Pu.randomUUID)()}`);
    ne(s,`${o??""}
    `);let i=[...NS(t,e),...r==="default"?[]:["--user",r]];return{user:r,passwordFile:s,options:i}}function kS(t,e,n){let{users:r,usersDir:o}=t,s=o===void 0?[]:dt(t);
    if(o!==void 0&&s.includes(n)){let{value:c,fault:l}=ee((0,hn.join)(o,n));if(c===void 0)throw new Error(`The password of user '${n}' is not available: ${l}.`);return c}
    let i=r?.default!=="closed";if(n==="default"&&i)return Ou(t,e);let a=r&&Ht.find(c=>c===n);if(a)return Oe(Ou(t,e)??"",a);let d=[...i?["default"]:[],...s,...r?["e\
    xporter"]:[]];throw new Error(`User '${n}' cannot log in. Use one of: ${d.join(", ")}.`)}function Ou({passwordFile:t,sentinelPassword:e,passwordsDir:n},r){let o=r===
    "sentinel"?e:"same",s=typeof o=="object"?o.file:t;if(o==="none"||s===void 0)return;let i=Q.load(n,ee(s),o==="same"?"passwords":"sentinel-passwords");if(!i)throw new Error(
    "The topology's Secret has no valid password. Run status to see why.");return i.used}function NS(t,e){let n=Cn(t,e)?.plain,r=n??(e==="redis"?t.redisPort:t.sentinelPort),
    o=["-h",t.local,"-p",String(r)];if(!t.tls||n!==void 0)return o;let[s]=Tu(t.runDir,/^tls\.[0-9a-f]+$/).sort((a,d)=>d.modifiedAt-a.modifiedAt);if(!s)throw new Error(
    "The pod has no valid certificate yet. Run status to see why.");let i=a=>(0,hn.join)(s.path,D[a]);return[...o,"--tls","--cacert",i("ca"),"--cert",i("cert"),"--k\
    ey",i("key")]}function Tu(t,e){return(0,lo.readdirSync)(t).filter(n=>e.test(n)).map(n=>(0,hn.join)(t,n)).map(n=>({path:n,modifiedAt:(0,lo.statSync)(n,{throwIfNoEntry:!1})?.
    mtimeMs??0}))}var uo=class{constructor(e=()=>performance.now()){this.real=e}real;stalls=0;stalledMs=0;longestStallMs=0;due=Number.POSITIVE_INFINITY;now(){return this.detectStall(
    this.real())-this.stalledMs}realNow(){return this.real()}expect(e){this.due=e+this.stalledMs}detectStall(e){let n=e-this.due-50;return n>0&&(this.stalls++,this.
    stalledMs+=n,this.longestStallMs=Math.max(this.longestStallMs,n),this.due=e),e}};var ku={downAfter:Ft("DOWN_AFTER_MS",1,100),failoverTimeout:Ft("FAILOVER_TIMEOUT_MS",1,1e3),whenEmpty:_u("WHEN_EMPTY",["stay-down","start"]),whenEmptyAfter:Ft("\
    WHEN_EMPTY_AFTER",1e3),whenAbandoned:_u("WHEN_ABANDONED",["promote","promote-if-certain"]),whenAbandonedAfter:Ft("WHEN_ABANDONED_AFTER",1e3),minReplicas:{variable:"\
    MIN_REPLICAS",write:t=>t,read:t=>t.number("MIN_REPLICAS",0,99)},maxLag:Ft("MAX_LAG",1e3),strict:xu("FENCE"),detectNodeLoss:xu("DETECT_NODE_LOSS"),grace:Ft("GRAC\
    E",1e3,1)};function Ft(t,e,n=0){return{variable:t,write:r=>r/e,read:r=>r.number(t,n,864e5/e)*e}}function xu(t){return{variable:t,write:e=>e?"yes":"no",read:e=>e.
    oneOf(t,["yes","no"])==="yes"}}function _u(t,e){return{variable:t,write:n=>n,read:n=>n.oneOf(t,e)}}var Nu=Object.keys(ku);function Cu(t){return Object.fromEntries(Nu.map(e=>[e,ku[e].read(t)]))}function Lu(t){return Object.fromEntries(Nu.map(e=>[e,t[e]]))}var Fu=require("node:net");function Du(t,e){let n=/^(?:\[([0-9a-fA-F:.]+)\]|([^:[\],\s]+))(?::(\d{1,5}))?$/.exec(t),r=n?.[1]??n?.[2],o=Number(n?.[3]??e);return r!==void 0&&o>=1&&o<=65535?
    {host:r,port:o}:void 0}function ju({host:t,port:e}){return t.includes(":")?`[${t}]:${e}`:`${t}:${e}`}var ti=class extends Error{constructor(n){super(`environment: ${n.join("; ")}`);this.problems=n}problems};function $u(t,e){let n=new ni(t),r=e(n);if(n.problems.
    length>0)throw new ti(n.problems);return r}var ni=class{constructor(e){this.environment=e}environment;problems=[];has(e){return this.environment[e]!==void 0}optional(e){return this.environment[e]}text(e,n=/^[^\r\n]+$/,r="\
    a single non-empty line"){return this.checked(e,o=>n.test(o),r)}oneOf(e,n){let r=o=>n.includes(o);return this.checked(e,r,n.map(o=>`'${o}'`).join(" or "))}number(e,n,r=999999999){
    let o=s=>/^\d{1,9}$/.test(s)&&Number(s)>=n&&Number(s)<=r;return Number(this.checked(e,o,`a whole number from ${n} to ${r}`))}port(e){return this.number(e,1,65535)}path(e){
    return this.text(e,/^\/[^\r\n]*$/,"an absolute path")}passwordFile(e){let n=this.text(e,/^(none$|\/[^\r\n]*$)/,"an absolute path, or 'none'");return n==="none"?
    void 0:n}hosts(e){let n=o=>ei(o).length>0&&ei(o).every(CS),r=ei(this.checked(e,n,"host names or addresses, separated by spaces"));return r.length>99&&this.problems.
    push(`${e} must name at most ${99} hosts, got ${r.length}`),r}addresses(e,n){let r=s=>s.split(",").map(i=>Du(i.trim(),n)),o=this.checked(e,s=>r(s).every(Boolean),
    "addresses 'host:port', separated by commas");return r(o).filter(s=>s!==void 0)}checked(e,n,r){let o=this.environment[e];return o!==void 0&&n(o)?o:(this.problems.
    push(`${e} must be ${r}, ${o===void 0?"but is not set":`got '${o}'`}`),"")}};function ei(t){return t.split(" ").filter(e=>e!=="")}function CS(t){return(0,Fu.isIP)(
    t)!==0||/^[a-zA-Z0-9]([a-zA-Z0-9.-]*)$/.test(t)}function Uu(t){return $u(t,LS)}function LS(t){let e=t.oneOf("PARTS",["server sentinel","server","sentinel"]),n=e.includes("server"),r=e.includes("sentinel"),o=t.
    text("POD_NAME",/^.*-\d+$/,"a StatefulSet pod name, which ends in the ordinal"),s=Number(/\d+$/.exec(o)?.[0]??0),i=t.hosts("SERVERS"),a=t.hosts("SENTINELS"),d=t.
    oneOf("PERSISTENT",["yes","snapshots","no"]),c=(l,u)=>{u.length===0||s<u.length||t.problems.push(`${l} must name a host for ordinal ${s}, got ${u.length} host(s\
    ): ${u.join(" ")}`)};return n&&c("SERVERS",i),r&&c("SENTINELS",a),{...Cu(t),namespace:t.text("NAMESPACE"),podName:o,ordinal:s,topology:t.text("TOPOLOGY"),masterName:t.
    text("MASTER_NAME",/^[\w.-]+$/,"letters, digits, dots, dashes and underscores"),engine:t.oneOf("ENGINE",["redis","valkey"]),hasServer:n,hasSentinel:r,redisPort:t.
    port("REDIS_PORT"),sentinelPort:t.port("SENTINEL_PORT"),agentPort:t.port("AGENT_PORT"),rolePort:t.port("ROLE_PORT"),gatewayPort:t.has("GATEWAY_PORT")?t.port("GA\
    TEWAY_PORT"):void 0,podIps:t.has("GATEWAY_PORT")?t.text("POD_IPS").split(","):void 0,bind:t.text("BIND"),local:t.text("LOCAL"),servers:i,sentinels:a,quorum:t.number(
    "QUORUM",1,99),sentinelDebug:t.text("SENTINEL_DEBUG",/^\s*([A-Z-]+ \d+\s*)+$/,"pairs of a name and a number, such as 'TILT-PERIOD 5000 INFO-PERIOD 1000'").trim().
    split(/\s+/),persistent:d!=="no",snapshots:d==="snapshots",isSite:t.has("STANDBY")&&t.oneOf("STANDBY",["yes","no"])==="yes",isFormerSite:t.optional("STANDBY")===
    "no",mayReceive:t.has("RECEIVE")&&t.oneOf("RECEIVE",["yes","no"])==="yes",memory:t.number("MEMORY_MIB",1)*2**20,passwordFile:t.passwordFile("PASSWORD_FILE"),sentinelPassword:DS(
    t),exporter:jS(t),tls:FS(t),users:US(t),usersDir:t.has("USERS_DIR")||t.has("DEFAULT_USER")?t.path("USERS_DIR"):void 0,configDir:t.path("CONFIG_DIR"),dataDir:t.path(
    "DATA_DIR"),runDir:t.path("RUN_DIR"),passwordsDir:t.path(t.has("KEPT_DIR")?"KEPT_DIR":"RUN_DIR")}}function DS(t){if(!t.has("SENTINEL_PASSWORD_FILE"))return"same";
    let e=t.passwordFile("SENTINEL_PASSWORD_FILE");return e===void 0?"none":{file:e}}function jS(t){if(t.has("EXPORTER_PASSWORDS"))return{passwordsFile:t.path("EXPO\
    RTER_PASSWORDS"),port:t.port("EXPORTER_PORT")}}function FS(t){if(!t.has("TLS_DIR"))return;let e=t.oneOf("TLS_CLIENTS",["none","optional","required"]);return{dir:t.
    path("TLS_DIR"),clients:e,transition:$S(t)}}function $S(t){if(!t.has("TLS_TRANSITION"))return;let e=r=>({plain:t.port(`${r}_PLAIN_PORT`),tls:t.port(`${r}_TLS_PO\
    RT`)});return{stage:t.oneOf("TLS_TRANSITION",["accept","prefer"]),redis:e("REDIS"),sentinel:e("SENTINEL")}}function US(t){if(t.has("DEFAULT_USER"))return{default:t.
    oneOf("DEFAULT_USER",["closed","open","used"])}}function O(t,e,n){return{name:t,type:"gauge",help:e,samples:typeof n=="number"?[[{},n]]:n??[]}}function Be(t,e,n){return{...O(t,e,n),type:"counter"}}function ri(t,e){return`${e.filter(({samples:r})=>r.length>0).flatMap(({name:r,type:o,help:s,samples:i})=>[`# HELP ${t}${r} ${s}`,`# TYPE ${t}${r} ${o}`,...i.map(
    ([a,d,c=""])=>`${t}${r}${c}${VS(a)} ${d}`)]).join(`
    `)}
    `}function xe(t){return t?1:0}function VS(t){let e=Object.entries(t).map(([n,r])=>`${n}="${BS(r)}"`);return e.length===0?"":`{${e.join(",")}}`}function BS(t){return t.
    replace(/\\/g,"\\\\").replace(/"/g,'\\"').replace(/\n/g,"\\n")}var Vu=5e3,HS=1e4;function Bu(t){let{observed:e,memory:n,counters:r,clock:o,certificate:s,now:i}=t,a=A(e,i-Vu);return ri("redis_sentinel_agent_",[Gu(),...e.plan.
    hasServer?YS(t):[],...GS(e.incarnation?.record),O("sentinels_reachable","Number of Sentinels that have reported a master in the last five seconds.",a.answered),
    O("sentinels_agreeing","Number of Sentinels that report the same master in the newest configuration epoch.",a.master===void 0?0:a.votes),O("config_epoch","The n\
    ewest configuration epoch that any Sentinel reports.",Math.max(0,a.epoch)),...Yu(qS(t)),O("last_switchover_seconds","How long writes were paused in the last swi\
    tchover.",mo(n.switchoverPhase.lastMs)),Be("failovers_total","Number of failovers that this agent performed, or announced to the Sentinels.",r.failovers),O("las\
    t_failover_timestamp_seconds","Unix time of the last failover counted in failovers_total, with its reason as a label.",r.lastFailover?[[{reason:r.lastFailover.reason},
    r.lastFailover.at/1e3]]:[]),O("last_failover_seconds","Time from the last crash of this master to the promotion of a replica.",mo(n.crash.lastMs)),Be("setting_c\
    hanges_total","Number of times that the agent found a guarded setting (one that it enforces) changed.",(r.decisions.get("setting-restored")??0)+(r.decisions.get(
    "setting-not-restored")??0)),Be("stalls_total","Number of times that the agent process was stalled.",o.stalls),Be("stalled_seconds_total","Total time that the a\
    gent was stalled. This time does not count towards timeouts.",o.stalledMs/1e3),O("longest_stall_seconds","Duration of the longest stall of the agent.",o.longestStallMs/
    1e3),Be("decisions_total","Number of decisions that the agent has logged, by event name.",[...r.decisions].map(([d,c])=>[{decision:d},c])),O("certificate_expire\
    s_timestamp_seconds","Unix time at which the certificate in use expires.",s&&Date.parse(s.expires)/1e3),O("certificate_ignored","Whether the mounted certificate\
     is ignored because it is invalid.",s&&xe(s.ignored!==void 0)),O("resident_memory_bytes","Resident memory of the agent.",process.memoryUsage.rss())])}function Hu(t,e){
    return ri("redis_sentinel_agent_",[Gu(),...Yu([...t].map(Wu(e)))])}function Gu(){return O("build_info","Always 1. The label holds the Node.js version of the age\
    nt.",[[{node:process.version},1]])}function GS(t){return[O("phase","1 for the topology's current phase (such as active), otherwise 0. Read from this pod's volum\
    e.",wr.map(e=>[{phase:e},xe(t?.phase===e)])),O("load_failed","Whether importing the topology's data has failed.",xe(t?.phase==="receiving"&&t.load?.state==="fai\
    led"))]}function YS({observed:t,memory:e,counters:n,diskUsage:r,clockAheadMs:o,memoryLimit:s,now:i}){let a=w(P(t),i-Vu);return[O("server_up","Whether the server\
     of this pod replies.",xe(a!==void 0)),O("server_role","1 if this pod's server has the role in the role label, otherwise 0.",[[{role:"master"},xe(a?.role==="mas\
    ter")],[{role:"replica"},xe(a?.role==="replica")]]),O("server_master_since_timestamp_seconds","Unix time at which this agent first observed the server of this p\
    od as master.",mo(n.masterSince)),O("server_link_up","Whether the replica is connected to its master.",xe(a?.role==="replica"&&a.linkUp)),O("server_offset_bytes",
    "The replication offset of the server.",a?.offset),...WS(t,a),Be("server_unresponsive_total","Number of times that the server was unresponsive for at least half\
     a second.",n.silences),O("server_longest_unresponsive_seconds","The longest period for which the server was unresponsive.",n.longestSilenceMs/1e3),Be("server_c\
    lients_disconnected_total","Number of clients that the server has disconnected or rejected, by the limit that was exceeded.",Object.entries(t.clientsDisconnected??
    {}).map(([d,{count:c}])=>[{limit:d},c])),O("fenced","Whether writes are paused because the master is isolated.",xe(e.durable.fenced)),O("server_clock_ahead_seco\
    nds","Offset of this server's clock from the clocks of most servers. Positive if it is ahead.",mo(o)),O("server_memory_limit_bytes","Memory limit of the server \
    container.",s),O("volume_size_bytes","Size of the data volume.",r?.size),O("volume_available_bytes","Free space on the data volume.",r?.available)]}function WS({
    plan:t},e){if(e?.role!=="master")return[];let{offset:n,replicas:r}=e,o=i=>r.map(a=>[{ordinal:String(t.servers.indexOf(a.address))},i(a)]),s=r.filter(({online:i,
    lagMs:a})=>i&&a<=(t.maxLag||HS));return[O("replicas_in_sync","Number of connected replicas whose lag is within the limit.",s.length),O("replica_lag_seconds","Ti\
    me since the last acknowledgement from each replica.",o(({lagMs:i})=>i/1e3)),O("replica_behind_bytes","Bytes of the replication stream that each replica has not\
     acknowledged.",o(i=>Math.max(0,n-i.offset)))]}function Yu(t){return[O("waiting","1 for each component of this pod that is waiting, with the reason as a label.",
    t.map(([e])=>[e,1])),O("waiting_seconds","How long a component of this pod has been waiting. A change of reason does not reset it.",t)]}function qS({decision:t,
    waiting:e,now:n}){let r=[...e];return t?.waiting&&r.push(["server",t.waiting]),r.map(Wu(n))}function Wu(t){return([e,{reason:n,since:r}])=>[{process:e,reason:n},
    Math.max(0,t-r)/1e3]}function mo(t){return t===void 0?void 0:t/1e3}var fo=5e3,oi=["redis","sentinel","master","replica"];function qu(t,e,n,r){let o=e.incarnation?.record?.phase,s=o==="promoting"&&e.servers.get(e.plan.me)?.info?.
    role==="master";if((o==="receiving"||o==="promoting")&&!s)return KS(t,e);if(t==="sentinel")return tt(JS(e,r));let i=tt(QS(e,r));if(i)return{...i,certain:e.servers.
    get(e.plan.me)?.contact==="refused"};if(t!=="redis")return t==="master"?zS(e,n,r):ZS(e,r)}function KS(t,e){let{plan:n,servers:r}=e;if(t==="sentinel"||t==="repli\
    ca"&&XS(e))return;if(t!=="redis")return $t("the topology is receiving data");let o=r.get(n.me)?.contact??"unknown";return o==="answered"?void 0:tt(`the server d\
    oes not reply (${o})`)}function XS(t){let{contact:e,info:n}=t.servers.get(t.plan.me)??{};return t.incarnation?.record?.site?.syncedAt===void 0||e!=="answered"||
    !n?!1:!n.loading&&(Jt(n)||q(t))}function QS({plan:t,servers:e},n){if(!t.hasServer)return"there is no server in this pod";let r=e.get(t.me);if(!r?.info||r.contact!==
    "answered")return`the server does not reply (${r?.contact??"unknown"})`;let{info:o,infoAt:s}=r;if(n-s>fo)return`the server has not replied for ${Math.round((n-s)/
    1e3)} s`;if(o.loading)return"the server is loading data from disk or from a full sync";if(o.role!=="master")return o.linkUp?o.syncing?"the replica is receiving \
    a full sync":void 0:`the replica has no link to its master ${o.master}`}function JS({plan:t,sentinels:e},n){if(!t.hasSentinel)return"there is no Sentinel in thi\
    s pod";let r=e.get(t.nearest);return!r?.view||r.contact!=="answered"?`the Sentinel does not reply (${r?.contact??"unknown"})`:n-r.viewAt>fo?`the Sentinel has no\
    t replied for ${Math.round((n-r.viewAt)/1e3)} s`:r.view.master===""?"the Sentinel reports no master":void 0}function zS(t,e,n){let{plan:r}=t;if(t.servers.get(r.
    me)?.info?.role!=="master")return $t("the server is a replica");if(e.durable.fenced)return $t("the master is isolated, and its writes are paused");if(e.switchoverPhase.
    phase!==void 0)return $t("a switchover is in progress");let o=A(t,n-fo),s=b(r.sentinels.length);if(o.answered<s)return tt(`${o.answered} of ${r.sentinels.length}\
     Sentinels reply, and ${s} are required`);if(o.master===void 0)return tt("the Sentinels report two masters");if(o.master!==r.me)return $t(`the Sentinels report ${o.
    master} as master`);if(!(o.votes>=s))return tt(`only ${o.votes} of ${r.sentinels.length} Sentinels report this server as master`)}function ZS(t,e){let{plan:n}=t,
    r=t.servers.get(n.me)?.info;if(r?.role!=="replica")return $t("the server is the master");let o=A(t,e-fo).master;return o===r.master?void 0:tt(`the replica repli\
    cates from ${r.master}, but the Sentinels report ${o} as master`)}function $t(t){return{reason:t,certain:!0}}function tt(t){return t===void 0?void 0:{reason:t,certain:!1}}var ev=3e4,tv={reason:"the pod does not accept clients yet",certain:!1};function Ku(t,e,{start:n,volume:r,listeners:o,transition:s},i){let a=()=>e.reasons.get("\
    agent")?.reason??"the agent is starting";return{livez(){let d=i(),c=d?t.realNow()-d.decidedAt:0;return c>ev?`no decision for ${Math.round(c/1e3)} s`:void 0},startedz:()=>n.
    hasNames?void 0:a(),readyz(d){let c=i();if(!c)return{reason:a(),certain:!1};let l=qu(d,c.observed,c.memory,t.now()),u=o.find(p=>p.of===(d==="sentinel"?d:"redis"));
    return l??(u?.isOpen===!1?tv:void 0)},incarnation:()=>i()?.incarnation,onProxyCheck(d){d==="master"&&i()?.onProxyCheck()},metrics(){let d=i(),c=r?.read();if(!d)
    return Hu(e.reasons,t.realNow());let{observed:l,memory:u,decision:p,counters:m,renewal:f}=d,y=f?.status;return Bu({observed:l,memory:u,decision:p,counters:m,clock:t,
    certificate:y,clockAheadMs:d.clockSkew?.aheadMs,memoryLimit:d.memoryLimit?.status?.limit,waiting:e.reasons,diskUsage:c,now:t.now()})},status(){let d=i();if(!d)return{
    version:oo,waiting:e.all()};let{observed:c,memory:l,decision:u}=d,{why:p,needs:m,waiting:f}=u??{},y=d.passwordRotations.map(S=>S.status.text).join("; ")||"no pa\
    ssword";return{version:oo,canTestConnections:!0,now:t.now(),incarnation:d.incarnation?.driver.status,waiting:e.all(f),fenced:l.durable.fenced,isSwitchingOver:l.
    switchoverPhase.phase!==void 0&&l.switchoverPhase.phase!=="over",switchovers:l.switchover.results,isCandidate:l.durable.candidate!==void 0,why:{...p,password:y,
    staleVotes:d.staleVotes?.why},transition:s,...o.length>0&&{listeners:Object.fromEntries(o.map(S=>[S.of,S.status]))},...d.renewal&&{certificate:d.renewal.status},
    passwords:d.passwordStates,clockAheadMs:d.clockSkew?.aheadMs,memoryLimit:d.memoryLimit?.status,settingChanges:d.settingsGuard.status,needs:m,known:{...c,servers:Object.
    fromEntries(c.servers),sentinels:Object.fromEntries(c.sentinels)},memory:l}}}}function Xu(t){let[,e,n,r]=/^(UP|NOLB|DOWN)\b(?: (\d+)\/(\d+))?/.exec(String(t??""))??[];switch(e){case"UP":return n===r?"up":"failing";case"NOLB":return"stoppi\
    ng";case"DOWN":return"down";default:return}}function Qu(t,e){if(!e)return t==="up"?void 0:200;if(t!=="down")return e.certain&&t!=="stopping"?404:503}var ho=class{waiting=new Set;get size(){
    return this.waiting.size}hold(e,n,r=250){let o=setTimeout(()=>{this.waiting.delete(s),n()},r),s={attempt:e,timer:o};return this.waiting.add(s),()=>this.end(s)}recheck(){
    for(let e of this.waiting)e.attempt()&&this.end(e)}end(e){clearTimeout(e.timer),this.waiting.delete(e)}};var Zu=require("node:crypto");var Ju=require("node:crypto");function zu(t,e){return(0,Ju.createHmac)("sha256",e).update(t).digest("hex")}var nv=2e3;async function ep({request:t,query:e},n,r){if(!n?.driver.status)return{status:503,body:"The agent has not inspected its volume yet."};if(t.method==="\
    POST")return rv(t,n);let{driver:o}=n,s=e.get("after"),i=()=>o.status?.nonce!==s;return i()||await new Promise(a=>{let d=()=>(i()&&a(),i());t.socket.once("close",
    r.hold(d,a,nv))}),Br(o.status)}async function rv(t,{driver:e,passwords:n}){if(Number(t.headers["content-length"])>8192)return{status:413,body:`The request body \
    must not exceed ${8192} bytes.`};try{let{text:r,value:o}=await Yr(t);if(!ov(r,String(t.headers[mc]),n))return{status:401,body:"The signature is invalid. Sign th\
    e request body with the topology's password."};let s=bl(o),i=await new Promise(a=>e.submit(s,a));return i.refusal!==void 0?{...Br(i),status:409}:{...Br(i),status:i.
    phase==="promoting"?202:200}}catch(r){return{status:400,body:`The order is invalid: ${r.message}.`}}}function ov(t,e,{used:n,accepted:r}){let o=[n,r].filter(a=>a!==
    void 0),s=o.length===0?[""]:o.flatMap(a=>[a,Oe(a,"replication")]),i=Buffer.from(e);return s.some(a=>{let d=Buffer.from(zu(t,a));return d.length===i.length&&(0,Zu.timingSafeEqual)(
    d,i)})}function tp({port:t,bind:e,endpoints:n,longPolls:r}){let o=s=>{ep(s,n.incarnation(),r).then(i=>cn(s.response,i))};return Sl({port:t,host:e.startsWith("*")?void 0:
    e.split(" ")[0],signedPost:{[bt]:o},get:{[bt]:o,"/livez":()=>Vr(n.livez()),"/startedz":()=>Vr(n.startedz()),"/readyz":s=>av(s,n,r),"/metrics":()=>vl(n.metrics()),
    "/status":()=>({status:200,body:iu(n.status()),contentType:"application/json"})}})}function av({query:t,request:e,response:n},r,o){let s=oi.find(u=>u===t.get("o\
    f"));if(!s)return{status:400,body:`'of' must be one of ${oi.join(", ")}, got '${t.get("of")??""}'`};let i=()=>Vr(r.readyz(s)?.reason),a=Xu(e.headers["x-haproxy-\
    server-state"]);if(!a)return i();r.onProxyCheck(s);let d=t.get("unsure")==="404",c=()=>{let u=r.readyz(s),p=Qu(a,u&&{...u,certain:u.certain||d});return p!==void 0&&
    cn(n,{status:p,body:u?.reason??"ok"}),p!==void 0};if(c())return;let l=o.hold(c,()=>cn(n,i()),d?4e3:250);e.socket.once("close",l)}var np=require("node:fs/promises"),yo=class{constructor(e){this.folder=e}folder;last;isMeasuring=!1;read(){return this.isMeasuring||this.measure(),this.last}async measure(){
    this.isMeasuring=!0;try{let{bsize:e,blocks:n,bavail:r}=await(0,np.statfs)(this.folder);this.last={size:e*n,available:e*r}}catch{this.last=void 0}this.isMeasuring=
    !1}};function rp(t,{servers:e,sentinels:n}){let{namespace:r,topology:o,ordinal:s,hasServer:i,hasSentinel:a}=t;return{...Lu(t),ordinal:s,hasServer:i,hasSentinel:a,me:(i?
    e:n)[s],servers:e,sentinels:n,nearest:n[a?s:s%n.length],electorId:Uo(r,o,"agent",s),sentinelIds:n.map((d,c)=>Uo(r,o,c)),persistent:t.persistent}}var op=require("node:fs"),si=require("node:path");var dv=1e3;async function sp(t,e=!1){let{runDir:n,passwordsDir:r,podName:o,redisPort:s}=t,i=un(t.dataDir),a=i?.phase==="receiving"||i?.phase==="promoting";a&&await cv(
    t,e);let d=To(t);if(!d)throw new Error("The pod's agent has not resolved the members' addresses yet, so nothing was done. See its log.");let c=t.passwordFile,l=c===
    void 0?Q.none():Q.load(r,ee(c));if(!l)throw new Error("The pod has no password yet, so nothing was done. See the agent's log.");let u=lv(t,d);for(let m of kn(t,
    d).servers){let f=l.accepted===void 0?[l.used]:[l.used,l.accepted];for(let y of f){let S=await ge({...u(m,s),...L(t,"agent",y)},["INFO","replication"],dv,ce);if(S.
    kind==="reply"&&ot(String(S.reply))?.role==="master")throw new Error(`${m} is master, so there is nothing to promote. To move the master, run 'cdkrs switchover'\
    .`);if(S.kind!=="denied")break}}let p=(0,op.existsSync)((0,si.join)(n,"redis.waiting"));if(!a&&!p&&!new Lt(n).read().durable?.candidate)throw new Error("Nothing\
     was done, because this pod's server is neither waiting to start nor a candidate for promotion. See the agent's log.");return ne((0,si.join)(n,"promote"),""),h(
    "promote",{pod:o},": requested. Follow the log of this pod's agent")}async function cv(t,e){if(!t.hasServer||t.ordinal!==0)throw new Error("While the topology i\
    mports data, only server 0 can be promoted. Run promote in the pod of server 0.");let{incarnation:n}=JSON.parse(await Dt(t));if(n?.phase!=="receiving")throw new Error(
    "The agent is starting, or is already promoting. Try again.");if(n.attached)throw new Error("A mover or a restore Job is still attached to server 0. Run 'cdkrs \
    cutover' for a migration, or wait for the restore Job. To detach either instead, remove 'migrateFrom' or 'restore' from the topology, and wait 30 s.");let{load:r}=n;
    if(r&&r.state!=="complete"&&!e){let o=r.problem===void 0?"":` (${r.problem})`;throw new Error(`The copy of ${r.source} is incomplete${o}. Run 'promote --incompl\
    ete' to use the partial data anyway.`)}}function lv(t,e){let{tls:n,runDir:r,local:o}=t,s=(c,l)=>({host:c,port:l});if(!n)return s;let{value:i,fault:a}=Le(n.dir,De(
    t,n));if(!i)throw new Error(`tls: ${a}. Nothing was done.`);return Ln(t,new lt({tls:n,runDir:r,local:o},i),e)??s}var ap=require("node:net");var ip=6381;async function dp(t,e){let{servers:n,sentinels:r,redisPort:o,masterName:s}=t,i=26379,a=di(t),d=(p,...m)=>ge({...p,tls:a},m,2500,ce),c=async(p,m)=>ii(p,m,await d(
    {host:p,port:m},"PING")),l=async p=>{let m={host:p,port:i,...L(t,"agent",pv(t))},f=await d(m,"SENTINEL","GET-MASTER-ADDR-BY-NAME",s),y=f.kind==="reply"?An(f.reply):
    void 0;return y?{...ii(p,i,await d(y,"PING")),master:ju(y)}:ii(p,i,f)},u=n[0]?.replace(/^[^.]*/,"")??"";return Promise.all([...n.map(p=>c(p,o)),...t.gatewayPort===
    void 0?[]:n.map(p=>c(p,ip)),...r.map(l),...e.map(p=>p.split(":")).map(([p,m])=>c(`${p}${u}`,Number(m)))])}function ii(t,e,n){let r=(0,ap.isIP)(t)===0?t.replace(
    /\..*/,""):t,o=n.kind==="reply"||n.kind==="denied";return{service:r,port:e,problem:o?void 0:wn(n)}}function pv({passwordsDir:t,sentinelPassword:e}){if(e!=="none")
    return Q.load(t,{},e==="same"?"passwords":"sentinel-passwords")?.used}function di(t){if(!t.tls||!Pe(t))return;let{value:e,fault:n}=Le(t.tls.dir,De(t,t.tls));if(!e)
    throw new Error(`tls: ${n}`);return{ca:e.ca,cert:e.cert,key:e.key,checkServerIdentity:()=>{}}}function cp(t,e=process.stdout){return n=>{e.write(`${JSON.stringify({time:new Date().toISOString(),program:t,...n})}
    `)}}var mv=3e4,fv=32,hv=cp("agent",process.stderr);function ae(t){hv({event:t.name,...t.fields,message:yi(t)})}var go=class{constructor(e,n=ae){this.now=e;this.emit=
    n}now;emit;reasons=new Map;loggedAt=new Map;set(e,n,r="waiting"){let o=this.now(),s=this.reasons.get(e);if(s?.reason!==n&&this.reasons.set(e,{reason:n,since:s?.
    since??o}),o-(this.loggedAt.get(n)??Number.NEGATIVE_INFINITY)<mv)return;this.loggedAt.delete(n),this.loggedAt.set(n,o);let[i]=this.loggedAt.keys();this.loggedAt.
    size>fv&&i!==void 0&&this.loggedAt.delete(i),this.emit(h(r,{},n))}clear(e){this.reasons.delete(e)}all(e){return{...e&&{server:e},...Object.fromEntries(this.reasons)}}};var lp=require("node:crypto"),up=require("node:path");async function pp(t,e){let{passwordFile:n,sentinelPassword:r,passwordsDir:o,usersDir:s=""}=t;if(n===void 0)throw new Error("The topology has no password.");let i=s===
    ""?[]:dt(t),d=[n,...typeof r=="object"?[r.file]:[],...i.map(u=>(0,up.join)(s,u))].map(u=>{let{value:p,fault:m}=ee(u);if(p===void 0)throw new Error(`A new pod co\
    uld not use ${u}: ${m}.`);return p}),c=["passwords","sentinel-passwords"].map(u=>Q.load(o,{},u)),l=new jt(o,s,i);return{acceptedFor:await yv(t,i,e),isCurrent:d.
    includes(e)||c.some(u=>u?.used===e),isRotating:c.some(u=>u?.accepted)||i.some(u=>l.hashesOf(u).length>1)}}async function yv(t,e,n){let{local:r,hasServer:o,hasSentinel:s,
    redisPort:i,sentinelPort:a}=t,d=di(t),c=new Set;for(let l of[...o?[i]:[],...s?[a]:[]]){let u=async(m,f)=>{let y=await ge({host:r,port:l,tls:d},["AUTH",m,f],2500,
    ce);if(y.kind==="reply")return!0;if(y.kind==="denied"&&y.message.startsWith("WRONGPASS"))return!1;throw new Error(`The login on port ${l} could not be tested: ${wn(
    y)}.`)},p=l===a&&await u("default",(0,lp.randomUUID)());for(let m of p?e:["default",...e])await u(m,n)&&c.add(m);t.users&&await u("agent",Oe(n,"agent"))&&c.add(
    "agent")}return[...c]}var mp=require("node:net");function fp(t){let e=t("master");return e?t("replica")?e.certain?"none":"unsure":"replica":"master"}var gv=5e3,Sv=2e3,vv=1024,wv=/^\n{1,64}$/,
    So=class{constructor(e){this.role=e}role;listeners=new Set;server;lastSent="unsure";async serve(e,n){let r=(0,mp.createServer)({noDelay:!0,keepAlive:!0,keepAliveInitialDelay:6e4},
    o=>this.accept(o));r.maxConnections=Sv,await new Promise((o,s)=>{r.once("error",s),r.listen({port:e,...n.startsWith("*")?{}:{host:n.split(" ")[0]}},o)}),setInterval(
    ()=>this.send(),gv).unref(),this.server=r}update(){this.listeners.size>0&&this.role()!==this.lastSent&&this.send()}close(){this.server?.close();for(let e of this.
    listeners)e.destroy()}send(){if(this.listeners.size!==0){this.lastSent=this.role();for(let e of this.listeners)e.writableLength>vv?e.destroy():e.write(`${this.lastSent}\

    `)}}accept(e){e.on("error",()=>e.destroy()),e.on("close",()=>this.listeners.delete(e)),e.on("data",n=>wv.test(n.toString("latin1"))||e.destroy()),this.listeners.
    add(e),this.role()!==this.lastSent?this.send():e.write(`${this.lastSent}
    `)}};var hp=500;async function yp(t,e,n){let{sentinelPassword:r}=t;return r==="same"?e:ci(t,r==="none"?void 0:r.file,"sentinel-passwords",n)}async function ci(t,e,n,r){
    if(e===void 0)return Q.none();for(;;){let o=ee(e),s=Q.load(t.passwordsDir,o,n);if(s)return s;r.set("agent",o.missing?Rd:`password: ${o.fault}`,o.missing?"waitin\
    g":"error"),await new Promise(i=>setTimeout(i,hp))}}async function gp(t,e){let{tls:n,runDir:r,local:o}=t;if(n)for(;;){let{value:s,fault:i="",missing:a}=Le(n.dir,
    De(t,n));if(s)return t.exporter!==void 0&&Pe(t)&&!Ji(s,o)&&ae(h("error",{},`certificate: it does not include ${o}, so this pod's exporter cannot connect to the \
    server`)),new lt({tls:n,runDir:r,local:o},s);e.set("agent",`tls: ${i}`,a?"waiting":"error"),await new Promise(d=>setTimeout(d,hp))}}var yn=require("node:net");var bv={connections:2e3,firstByteMs:1e4,bufferedBytes:24*1024*1024,lingerMs:1e4,retryMs:50},Av=22,Mv=3e5,Ev=4,Rv=511,vo=class{constructor(e){this.props=e;this.limits=
    {...bv,...e.limits},this.heartbeat=setInterval(()=>this.closeIfStalled(),e.staleMs/Ev)}props;server;limits;pairs=new Set;bufferedBytes=0;timer;probing;ended=!1;fault;ranAt=performance.
    now();heartbeat;start(){this.tryToOpen()}get of(){return this.props.of}get isOpen(){return this.server?.listening===!0}get status(){return{open:this.isOpen,connections:this.
    pairs.size}}end(){this.ended=!0,clearTimeout(this.timer),clearInterval(this.heartbeat),this.close()}closeIfStalled(){let e=performance.now(),n=e-this.ranAt>this.
    props.staleMs;return this.ranAt=e,n?(this.props.stalled(),this.server&&(this.close(),this.tryToOpen()),!0):!1}async tryToOpen(){this.ended||this.server||(this.props.
    mayOpen()&&await this.engineListens()&&await this.open(),!this.server&&!this.ended&&(this.timer=setTimeout(()=>this.tryToOpen(),this.limits.retryMs)))}open(){let{
    port:e,bind:n}=this.props,o=(0,yn.createServer)({allowHalfOpen:!0,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:Mv},s=>this.admit(s));return o.maxConnections=this.
    limits.connections,this.server=o,new Promise(s=>{o.on("error",a=>{this.logError(a.message),!o.listening&&(this.server===o&&(this.server=void 0),s())});let i=n.startsWith(
    "*")?{}:{host:n.split(" ")[0]};o.listen({port:e,backlog:Rv,...i},()=>{this.fault=void 0,s()})})}logError(e){e!==this.fault&&this.props.log(h("error",{},`${this.
    props.of} listener: ${e}`)),this.fault=e}close(){let{server:e}=this;this.server=void 0,e?.listening?e.close():e?.once("listening",()=>e.close());for(let n of this.
    pairs)n.destroy()}admit(e){let{inside:n}=this.props,r=new li(e,n,this.limits,{ended:()=>this.pairs.delete(r),engineEnded:()=>this.checkEngine(),closeIfStalled:()=>this.
    closeIfStalled(),addBuffered:o=>{this.bufferedBytes+=o},isFull:()=>this.bufferedBytes>this.limits.bufferedBytes});this.pairs.add(r)}async checkEngine(){await this.
    engineListens()||!this.server||(this.close(),await this.tryToOpen())}engineListens(){return this.probing??=Ov(this.props.inside).finally(()=>{this.probing=void 0}),
    this.probing}};function Ov({host:t,plain:e}){return new Promise(n=>{let r=(0,yn.connect)({host:t,port:e}),o=i=>{clearTimeout(s),r.destroy(),n(i)},s=setTimeout(()=>o(
    !0),1e3);r.once("connect",()=>o(!0)),r.once("error",({code:i})=>o(i!=="ECONNREFUSED"&&i!=="ECONNRESET"))})}var li=class{constructor(e,n,r,o){this.outer=e;this.inside=
    n;this.limits=r;this.events=o;this.timer=setTimeout(()=>this.destroy(),r.firstByteMs),e.on("error",()=>this.destroy()),e.once("close",()=>this.destroy()),e.once(
    "end",()=>{this.inner||this.destroy()}),e.once("data",s=>this.route(s))}outer;inside;limits;events;inner;timer;bufferedBytes=0;isDestroyed=!1;isClosing=!1;destroy(){
    this.isDestroyed||(this.isDestroyed=!0,clearTimeout(this.timer),this.outer.destroy(),this.inner?.destroy(),this.events.addBuffered(-this.bufferedBytes),this.events.
    ended())}route(e){clearTimeout(this.timer);let{host:n,plain:r,tls:o}=this.inside,{outer:s}=this,i=e[0]===Av?o:r,a=(0,yn.connect)({host:n,port:i,noDelay:!0,allowHalfOpen:!0});
    this.inner=a,a.on("error",()=>this.onEngineClosed()),a.once("end",()=>this.onEngineClosed()),a.once("close",()=>this.onEngineClosed()),this.forward(a,e,s),s.on(
    "data",d=>this.forward(a,d,s)),s.once("end",()=>a.end()),a.on("data",d=>this.forward(s,d,a))}forward(e,n,r){if(this.events.closeIfStalled()||e.write(n))return;r.
    pause();let o=e.writableLength;if(this.bufferedBytes+=o,this.events.addBuffered(o),this.events.isFull()){this.destroy();return}e.once("drain",()=>{this.isDestroyed||
    (this.bufferedBytes-=o,this.events.addBuffered(-o),r.resume())})}onEngineClosed(){if(this.isDestroyed||this.isClosing)return;this.isClosing=!0;let{outer:e}=this;
    (e.readableEnded?Promise.resolve():this.events.engineEnded()).then(()=>{if(this.isDestroyed)return;let r=setTimeout(()=>this.destroy(),this.limits.lingerMs);e.once(
    "close",()=>clearTimeout(r)),e.destroySoon()})}};var Pv="usage: agent.cjs [promote [--incomplete] | status | connect [SERVICE:PORT...] | switchover | cli-login | test-password]";async function Iv(t){let e=Uu(process.
    env);if(t.length===0)return Tv(e);if(t[0]==="connect"){let n=await dp(e,t.slice(1));process.stdout.write(`${JSON.stringify(n)}
    `,()=>process.exit(0));return}if(t[0]==="switchover")return ui(()=>hu(e,t.slice(1)));if(t[0]==="cli-login")return ui(async()=>Iu(e,t.slice(1)));if(t[0]==="test-\
    password")return ui(()=>pp(e,(0,Sp.readFileSync)(0,"utf8")));if(!["promote","promote --incomplete","status"].includes(t.join(" ")))throw new Error(`${Pv}, got '${t.
    join(" ")}'`);t[0]==="promote"?ae(await sp(e,t.length>1)):process.stdout.write(await Dt(e))}async function ui(t){try{console.log(JSON.stringify(await t()))}catch(e){
    console.error(e.message),process.exitCode=1}}async function Tv(t){hd(t,ae);let e=new uo,n=new go(()=>e.realNow()),r=new ho,o,s={hasNames:!1},i=[],a=t.hasServer&&
    t.persistent?new yo(t.dataDir):void 0,d=Ku(e,n,{start:s,volume:a,listeners:i,transition:t.tls?.transition?.stage},()=>o);await tp({port:t.agentPort,bind:t.bind,
    endpoints:d,longPolls:r});let c=new So(()=>fp(d.readyz));t.hasServer&&await c.serve(t.rolePort,t.bind);let l=()=>bi({settings:t,waiting:de=>n.set("agent",de)}),
    u=t.tls&&await l();u&&Ai(t,u),s.hasNames=!0;let p=await ci(t,t.passwordFile,"passwords",n),m=await yp(t,p,n),f=await gp(t,n),y=u??await l();n.clear("agent");let S=kn(
    t,y),v=rp(t,S),E=jl(t,y,S,En(t.runDir)),N=Ln(t,f,y),{usersDir:U,passwordsDir:F}=t,V=U===void 0?void 0:new jt(F,U,dt(t)),_e=new On(t,p,V);o=new co({settings:t,plan:v,
    passwords:p,sentinelPasswords:m,tlsStore:f,endpointOf:N,memberNames:E,accounts:_e,userPasswords:V,clock:e,log:ae,changed:()=>o?.changed()},n,()=>{r.recheck(),c.
    update()}),ae(h("agent-started",{address:v.me,ordinal:v.ordinal,components:`${t.hasServer?"server":""}${t.hasSentinel?" sentinel":""}`})),o.start(),i.push(...xv(
    t,o));for(let de of i)de.start();let me=await Ii({settings:t},y);ae(h("addresses-changed",{names:Object.keys(me).join(","),to:Object.values(me).join(",")})),process.
    exit(0)}function xv(t,e){let{bind:n,redisPort:r,sentinelPort:o,hasServer:s,hasSentinel:i,downAfter:a}=t,d={bind:n,staleMs:a,log:ae,stalled:()=>e.stalled()},c=(l,u)=>{
    let p=Cn(t,l);return p?[new vo({...d,of:l,port:u,inside:p,mayOpen:()=>e.mayAdmitClients(l)})]:[]};return[...s?c("redis",r):[],...i?c("sentinel",o):[]]}function vp(t){
    let{message:e,stack:n=""}=t instanceof Error?t:new Error(String(t)),[,r=""]=n.split(`
    `);ae(h("error",{},`${e} ${r.trim()}`)),process.exit(1)}for(let t of["SIGTERM","SIGINT"])process.on(t,()=>process.exit(0));process.on("uncaughtException",vp);process.
    on("unhandledRejection",vp);Iv(process.argv.slice(2)).catch(t=>{ae(h("error",{},t.message)),process.exit(1)});
immutable: true

apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    redis-sentinel.cdk8s.io/topology: application
  name: application-agent-0e4bd4a4
data:
  agent.cjs: |
    // Joins and runs the 2 parts of program 4028114b, which is too large for one ConfigMap.
    const read = (_, index) => require('node:fs').readFileSync(__filename + '.part' + (index + 1), 'utf8');
    const scope = { exports, require, module, __filename, __dirname };
    require('node:vm')
      .compileFunction(Array.from({ length: 2 }, read).join(''), Object.keys(scope), { filename: __filename })
      .apply(exports, Object.values(scope));
  agent.cjs.part1: |
    "use strict";var pn=require("node:fs"),Qs=require("node:path");function Be(t){let e=new Map;for(let n of t.split(/\r?\n/)){let r=n.indexOf(":");r>0&&!n.startsWith("#")&&e.set(n.slice(0,r),n.slice(r+1))}return e}function ot(t){
    let e=Be(t),n=e.get("role");if(n===void 0)return;let r=n==="slave",o=e.get("master_link_status")==="up";return{role:r?"replica":"master",loading:e.get("loading")===
    "1",offset:rt(e,r?"slave_repl_offset":"master_repl_offset",0),priority:rt(e,"slave_priority",-1),master:e.get("master_host")??"",linkUp:o,syncing:e.get("master_\
    sync_in_progress")==="1",heardMs:r?Ao(e,"master_last_io_seconds_ago"):0,linkDownMs:r&&!o?Ao(e,"master_link_down_since_seconds"):0,replicas:Op(e).map(({host:s,offset:i,
    lagMs:a,state:d})=>({address:s,offset:i,lagMs:a,online:d==="online"})),changes:rt(e,"rdb_changes_since_last_save",0),rewriting:e.get("aof_rewrite_in_progress")===
    "1"||e.get("aof_rewrite_scheduled")==="1"}}function Op(t){let e=[];for(let[n,r]of t){if(!/^slave\d+$/.test(n))continue;let o=new Map(r.split(",").map(s=>s.split(
    "=",2)));e.push({host:o.get("ip")??"",port:rt(o,"port",0),state:o.get("state")??"",offset:rt(o,"offset",0),lagMs:Ao(o,"lag")})}return e}function rt(t,e,n){let r=Number(
    t.get(e)??Number.NaN);return Number.isNaN(r)?n:r}function Ao(t,e){let n=rt(t,e,-1);return n<0?Number.POSITIVE_INFINITY:n*1e3}function B(t){return Array.isArray(t)}function di(t){let e=t.split(" ",1)[0]??"";return e==="LOADING"||e==="BUSY"||e==="MASTERDOWN"||e==="MISCONF"||t.startsWith(
    "ERR max number of clients")?"busy":e==="WRONGPASS"||e==="NOAUTH"||e==="NOPERM"?"denied":"error"}function ci(t){return t.kind!=="silent"?t.message:t.message??`n\
    o reply within ${Math.round(t.afterMs)} ms`}function me(t){let e=Te(t),n=r=>Number(e.get(r)??-1);return{master:Mo(e),configEpoch:n("config-epoch"),quorum:n("quorum"),downAfterMs:n("down-after-milliseconds"),
    replicaCount:n("num-slaves"),otherSentinelCount:n("num-other-sentinels"),failoverState:e.get("failover-state")??"",heardMs:n("last-ok-ping-reply"),pingPendingMs:n(
    "last-ping-sent")}}function Sn(t){return B(t)?t.map(e=>Mo(Te(e))):[]}function st(t){return(B(t)?t.map(Te):[]).map(n=>({...Mo(n),priority:Number(n.get("slave-pri\
    ority")??-1),linkUp:n.get("master-link-status")==="ok",master:(n.get("master-host")??"").replace("?",""),...n.get("role-reported")==="master"&&{reportedMaster:!0}}))}
    function vn(t){if(!B(t)||typeof t[0]!="string")return;let e=Number(t[1]);return e>0&&e<65536?{host:t[0],port:e}:void 0}function Te(t){let e=new Map;if(B(t))for(let n=0;n+1<t.length;n+=2)e.set(String(t[n]),String(t[n+1]));return e}function Mo(t){return{id:t.get("runid")??"",host:t.
    get("ip")??"",port:Number(t.get("port")??0),flags:(t.get("flags")??"").split(",").filter(e=>e!=="")}}function li(t,e){let{current:n,resolved:r,former:o,now:s}=t,i=Object.entries(r).filter(([c,l])=>l!==n[c]);if(i.length===0)return{};let a=Object.fromEntries(i);return!e||
    JSON.stringify(e.changed)!==JSON.stringify(a)?{pending:{changed:a,since:s}}:i.some(([,c])=>o.includes(c))&&s-e.since<45e3?{pending:e}:{adopt:a}}function ui(t,e,n){
    let{master:r,sentinel:o,isChangingMaster:s}=t,i=Pp(t),{restartedAt:a}=e,d=o?.isOutdated?e.outdatedSince??n:void 0,c=r!==void 0&&!r.listsFormerReplica&&!s,u=d!==
    void 0&&n-d>=1e4||c&&(o?.isOutdated||o?.listsFormerReplica),p=a===void 0||n-a>=1e4;return u&&p?{orders:[...i,"restart-sentinel"],memory:{restartedAt:n}}:{orders:i,
    memory:{outdatedSince:d,restartedAt:a}}}function Pp({replica:t,master:e,isChangingMaster:n}){return!t||!e||t.isSyncing||n?[]:t.usesFormerMaster?["follow-new-add\
    ress"]:e.listsThisReplicaAsFormer?["reconnect-to-master"]:[]}function He(t,e,n){return t-n<=Math.min(250,e*.25)}var j=class{constructor(e){this.period=e}period;doneAt=Number.NEGATIVE_INFINITY;get due(){return this.doneAt+
    this.period}startIfDue(e){return He(this.due,this.period,e)?(this.doneAt=e,!0):!1}makeDue(){this.doneAt=Number.NEGATIVE_INFINITY}};var Ip={};function h(t,e=Ip,n=""){return{name:t,fields:e,text:n}}function pi({name:t,fields:e,text:n}){let r=t;for(let[o,s]of Object.entries(e))s!==void 0&&(r+=
    ` ${o}=${s}`);return n===""?r:/^[:;,]/.test(n)?r+n:`${r} ${n}`}var xo=require("node:fs"),Ye=require("node:path"),wi=require("node:timers/promises");var Me=require("node:fs"),$t=require("node:fs/promises"),mi=require("node:path"),Eo=384;function $(t,e){let n=`${t}.new`;(0,Me.writeFileSync)(n,e,{mode:Eo}),(0,Me.renameSync)(
    n,t)}async function Ge(t,e){let n=`${t}.new`,r=await(0,$t.open)(n,"w",Eo);try{await r.writeFile(e),await r.sync()}finally{await r.close()}await(0,$t.rename)(n,t),
    await Ut((0,mi.dirname)(t))}async function Ut(t){let e=await(0,$t.open)(t,"r");try{await e.sync()}finally{await e.close()}}function T(t){try{return(0,Me.readFileSync)(
    t,"utf8")}catch{return}}function H(t){(0,Me.rmSync)(t,{force:!0})}function ee(t,e){(0,Me.writeFileSync)(t,e,{mode:Eo})}var hi=require("node:dns/promises"),_e=require("node:fs"),wn=require("node:net"),Ro=require("node:path"),yi=require("node:timers/promises");var xp="hosts",Tp=500;async function gi(t){let{settings:e,resolve:n=Po,everyMs:r=Tp}=t,o=Io(e);if(o)return o;let s=[...new Set([...e.servers,...e.sentinels])],i=new Map,
    a=new Set,d=async u=>{a.has(u)||i.has(u)||(a.add(u),await n(u).then(p=>i.set(u,p),()=>{}),a.delete(u))};for(;;){let u=(0,yi.setTimeout)(r);await Promise.race([Promise.
    all(s.map(d)),u]);let p=s.filter(m=>!i.has(m));if(p.length===0)break;t.waiting(`names do not resolve: ${p.join(" ")} (check that the Service exists, that DNS wo\
    rks, and that the NetworkPolicies allow DNS)`),await u}let c=u=>u.map(p=>i.get(p)),l={servers:c(e.servers),sentinels:c(e.sentinels)};return Oo(e,l),l}function Oo(t,{
    servers:e,sentinels:n}){$(vi(t),`${e.join(" ")}
    ${n.join(" ")}
    `)}async function Po(t){return(0,wn.isIP)(t)!==0?t:(await(0,hi.lookup)(t)).address}function Si({servers:t,sentinels:e,runDir:n},r){let s=[...new Map([...fi(t,r.
    servers),...fi(e,r.sentinels)])].filter(([a])=>(0,wn.isIP)(a)===0).map(([a,d])=>`${d} ${fe(a)}`),i=(0,Ro.join)(n,xp);(0,_e.statSync)(i,{throwIfNoEntry:!1})?.isDirectory()&&
    (0,_e.rmdirSync)(i),(0,_e.writeFileSync)(i,`${["127.0.0.1 localhost","::1 localhost",...s].join(`
    `)}
    `,{mode:420})}function fi(t,e){return t.map((n,r)=>[n,e[r]])}function fe(t){return t.replace(/\.$/,"")}function Io(t){try{let[e=[],n=[]]=(0,_e.readFileSync)(vi(
    t),"utf8").split(`
    `).map(o=>o.split(" ").filter(s=>(0,wn.isIP)(s)!==0));return e.length===t.servers.length&&n.length===t.sentinels.length?{servers:e,sentinels:n}:void 0}catch{return}}
    function vi({runDir:t}){return(0,Ro.join)(t,"located")}var _p=5e3,To="former-addresses.json",_o="sentinel.outdated";function bn(t){return JSON.parse(T((0,Ye.join)(t,To))??"{}")}function bi(t){return(0,xo.existsSync)(
    (0,Ye.join)(t,To))}function Ai(t){return(0,xo.existsSync)((0,Ye.join)(t,_o))}function Mi(t){H((0,Ye.join)(t,_o))}async function Ei(t,e){let{settings:n,resolve:r=Po,
    everyMs:o=_p}=t,s=[...e.servers,...e.sentinels],i=[...n.servers,...n.sentinels],a=Object.fromEntries(i.map((l,u)=>[l,s[u]])),d=Object.keys(bn(n.runDir)),c;for(;;){
    await(0,wi.setTimeout)(o);let l={};for(let p of Object.keys(a)){let m=await r(p).catch(()=>{});m!==void 0&&(l[p]=m)}let u=li({current:a,resolved:l,former:d,now:performance.
    now()},c);if(c=u.pending,!!u.adopt)return kp(n,a,u.adopt),u.adopt}}function kp(t,e,n){let{runDir:r}=t,o={...e,...n},s=Object.keys(n).map(c=>[e[c],c]),a=[...Object.
    entries(bn(r)),...s].filter(([c])=>!Object.values(o).includes(c));$((0,Ye.join)(r,To),JSON.stringify(Object.fromEntries(a))),ee((0,Ye.join)(r,_o),"");let d=c=>c.
    map(l=>o[l]);Oo(t,{servers:d(t.servers),sentinels:d(t.sentinels)})}var Np=1e3,Cp=1e3,An=class{constructor(e,n,r){this.context=e;this.transport=n;this.hooks=r}context;transport;hooks;schedule=new j(Np);memory={};isRunning=!1;tick(e){
    return this.schedule.startIfDue(e)&&!this.isRunning&&(this.isRunning=!0,this.repair().finally(()=>{this.isRunning=!1})),this.schedule.due}async repair(){let{settings:e,
    plan:n,clock:r,log:o}=this.context,s=n.hasServer?this.transport.servers.link(n.me):void 0;e.tls||await it(s,"CONFIG","SET","replica-announce-ip",n.me);let{usage:i,
    master:a}=await this.observe(),{orders:d,memory:c}=ui(i,this.memory,r.now());this.memory=c;for(let l of d)o(h("address-repair",{order:l,master:a})),l==="restart\
    -sentinel"?this.hooks.restartSentinel():l==="reconnect-to-master"?await it(s,"CLIENT","KILL","TYPE","master"):a!==void 0&&await it(s,"REPLICAOF",a,String(e.redisPort))}async observe(){
    let{plan:e,memberNames:n}=this.context,{canonical:r,isFormer:o}=n,s=f=>f?.role==="replica"?r(f.master):void 0,i=()=>e.hasServer?this.info(e.me):void 0,a=await this.
    observeSentinel(),d=s(await i())??a?.master,l=(d===void 0?void 0:(await this.info(d))?.replicas)?.map(({address:f})=>f).filter(o),u=await i();return{usage:{replica:u!==
    void 0&&d!==e.me&&s(u)===d&&d!==void 0?{usesFormerMaster:o(u.master),isSyncing:u.syncing}:void 0,master:l&&{listsFormerReplica:l.length>0,listsThisReplicaAsFormer:l.
    map(r).includes(e.me)},sentinel:a,isChangingMaster:this.hooks.isChangingMaster()},master:d}}async observeSentinel(){let{settings:e,plan:n,memberNames:r}=this.context;
    if(!n.hasSentinel)return;let o=this.transport.sentinels.link(n.nearest),s=await it(o,"SENTINEL","MASTER",e.masterName),i=await it(o,"SENTINEL","REPLICAS",e.masterName);
    if(s===void 0||i===void 0)return;let{host:a}=me(s).master;return{master:r.canonical(a),isOutdated:Ai(e.runDir)||r.isFormer(a),listsFormerReplica:st(i).some(d=>r.
    isFormer(d.host))}}async info(e){let n=await it(this.transport.servers.link(e),"INFO","replication","persistence");return typeof n=="string"?ot(n):void 0}};function it(t,...e){
    return new Promise(n=>{t||n(void 0),t?.ask(e,r=>n(r.kind==="reply"?r.reply:void 0),Cp)})}var Uo=require("node:fs/promises"),Ke=require("node:path");function Oi(t,e){let n=Ri(t),r=Ri(e);for(let o=0;o<3;o++){let s=(n[o]??0)-(r[o]??0);if(s!==0)return s>0}return!0}function Pi(t){return/\bv=(\d\S*)/.exec(t)?.[1]}
    function Ri(t){return t.split("-",1).join().split(".").map(Number)}var Lp={"maxmemory-policy allkeys-lrm":{engine:"redis",version:"8.6.0"},"maxmemory-policy volatile-lrm":{engine:"redis",version:"8.6.0"},"repl-rdb-channel":{engine:"\
    redis",version:"8.0.0"},"replica-full-sync-buffer-limit":{engine:"redis",version:"8.0.0"},"dual-channel-replication-enabled":{engine:"valkey",version:"9.1.1"}};
    function Dp(t){return Lp[t]}function jp(t,e,n){let r=Dp(t);return!r||r.engine===e&&Oi(n,r.version)}function Ii(t,e,n){let r=t.split(`
    `),o=s=>[s,s.split(" ",1).join()].every(i=>jp(i,e,n));return r.filter(o).join(`
    `)}var ki=require("node:crypto"),ko=require("node:fs"),No=require("node:path");var xi=require("node:crypto"),Vt=["agent","replication","sentinel","exporter","mover","gateway"];function We(t,e){return(0,xi.createHmac)("sha256",t).update(`redis-sentinel user ${e}`).digest("base64url")}function W(t){return`"${t.replace(/[\\"]/g,"\\$&")}"`}function Ti({used:t,accepted:e},n=[]){let r=(...s)=>["user default on",...s,"~* &* +@all",...n].join(" ");if(t===void 0)return n.length===0?[]:[r("nopass")];let o=`\
    requirepass ${W(t)}`;return e!==void 0?[o,r(W(`>${t}`),W(`>${e}`))]:n.length===0?[o]:[o,r(W(`>${t}`))]}var Ni={server:"users.acl",sentinel:"sentinel-users.acl"};function L({users:t},e,n){return n===void 0||t===void 0||t.default==="used"?{password:n}:{user:e,password:We(
    n,e)}}function at(t,e){return{user:L(t,"agent","").user,get used(){return L(t,"agent",e.used).password},get accepted(){return L(t,"agent",e.accepted).password}}}
    var Mn=class{constructor(e,n,r){this.settings=e;this.passwords=n;this.userPasswords=r}settings;passwords;userPasswords;lines(e,n,r=[]){return this.settings.users?
    this.userLines(e).map(o=>[o,...r].join(" ")):[...Ti(n,r),...this.userPasswords?this.userLines(e):[]]}userLines(e){return this.templates(e).map(({name:n,permissions:r})=>{
    let o=this.hashesOf(n,r);return o===void 0?`user ${n} ${r}`:`user ${n} ${Di(o)} ${r}`})}internalUserCommands(e){let n=[];for(let{name:r,permissions:o}of this.templates(
    e)){let s=this.hasOwnSecret(r)?void 0:this.hashesOf(r,o);s&&n.push(_i(r,s))}return n}userPasswordCommand(e){return _i(e,this.userPasswords?.hashesOf(e)??[])}hashesOf(e,n){
    if(/^(off|on nopass)\b/.test(n))return;if(this.hasOwnSecret(e))return this.userPasswords?.hashesOf(e)??[];let{used:r,accepted:o}=this.passwords,s=Vt.includes(e);
    return[r,o].flatMap(i=>i===void 0?[]:Co(s?We(i,e):i))}hasOwnSecret(e){return Ci(e)}templates(e){return Li((0,ko.readFileSync)((0,No.join)(this.settings.configDir,
    Ni[e]),"utf8"))}};function En({configDir:t}){let e=(0,ko.readFileSync)((0,No.join)(t,Ni.server),"utf8");return Li(e).flatMap(({name:n})=>Ci(n)?n:[])}function Ci(t){
    return t!=="default"&&!Vt.includes(t)}function Li(t){return t.split(`
    `).flatMap(e=>{let[,n,r]=/^user (\S+) (.+)$/.exec(e)??[];return n===void 0||r===void 0?[]:{name:n,permissions:r}})}function Co(t){return(0,ki.createHash)("sha25\
    6").update(t).digest("hex")}function Di(t){return t.length===0?"off":["on",...t.map(e=>`#${e}`)].join(" ")}function _i(t,e){return["ACL","SETUSER",t,"resetpass",
    ...Di(e).split(" ")]}var Rn=require("node:path"),Fp={incomplete:"redis.incomplete",outdated:"redis.outdated","first-start":"redis.first-start","had-data":"sentinel/had-data"};function he(t,e){
    return(0,Rn.join)(t,Fp[e])}function On(t){return(0,Rn.join)(t,"sentinel","addresses")}function Pn(t){return(0,Rn.join)(t,"redis.pid")}var $p=1e3,Up=1e4,ji=13e3,Vp=5e3;function Fi({strict:t,maxLag:e,downAfter:n}){let r=t?e:n;return Math.max(r-$p,Math.floor(r/2))}function ke({downAfter:t}){return t+
    2e4}function $i(t,e,n,r){let{plan:o,now:s,busySince:i}=t;if(i===void 0||t.server.state!=="running"||!n)return{memory:e.order===void 0?e:{},orders:[],needs:{},why:"\
    no long script is running"};let a=s-i,d={own:100};if(e.order===void 0){let m=r(),f={do:"set-down-after",ms:ke(o),of:"all",number:m},y=[h("busy",{downAfterMs:f.ms,
    reason:"long-script"})];return{memory:{order:m},orders:[f],needs:d,why:"a long script is running; raising the Sentinels' down-after-milliseconds to delay a fail\
    over",log:y,again:50}}let c=e.isConfirmed||t.results.get(e.order)==="done",l={...e,isConfirmed:c},u=(m,f,y)=>({memory:l,orders:m,needs:d,why:f,log:y,again:50});
    if(o.strict&&a>=(c?ji:o.maxLag)){if(e.killedAt!==void 0&&s-e.killedAt<Vp)return u([],"the server was killed");let m=c?"script-timeout":"long-script-and-down-aft\
    er-not-raised";return{...u([{do:"end-server"}],"a script has run for too long",[h("server-killed",{busyMs:Math.round(a),reason:m})]),memory:{...l,killedAt:s}}}let p=a>=
    ji?"all":a>=Up?"own":void 0;return p===void 0||e.leftTo===p?u([],"a long script is running; the Sentinels' down-after-milliseconds is raised to delay a failover"):
    {...u([{do:"set-down-after",ms:o.downAfter,of:p}],"a script has run for too long",[h("busy-timeout",{restoredOn:p==="own"?"local-sentinel":"all-sentinels",busyMs:Math.
    round(a)})]),memory:{...l,leftTo:p}}}var Zi=require("node:path");var Ui="relay.json",Lo="/drain";var te=require("node:fs"),Qi=require("node:net"),dt=require("node:path"),Ji=require("node:tls");var Bp="/etc/redis-sentinel/auth",iw=`${Bp}/password`,Hp="/etc/redis-sentinel/sentinel-auth",aw=`${Hp}/password`;var Do="/etc/redis-sentinel/program",dw=`${Do}/backup.cjs`,cw=`${Do}/mover.cjs`,lw=`${Do}/bridge.cjs`;var Vi="certificate",Gp="/run/redis-sentinel-exporter",uw=`${Gp}/passwords.json`;var qe=require("node:crypto"),Yi=require("node:fs"),Wi=require("node:net"),In=require("node:path"),D={cert:"tls.crt",key:"tls.key",ca:"ca.crt"},Yp="Create the S\
    ecret, or add the missing key to it",Wp="1.3.6.1.5.5.7.3.1",qp="1.3.6.1.5.5.7.3.2";function Ne(t,e){let n={};for(let[i,a]of Object.entries(D))try{n[i]=(0,Yi.readFileSync)(
    (0,In.join)(t,a),"utf8")}catch(d){let{code:c}=d;return c!=="ENOENT"?{fault:`${(0,In.join)(t,a)} cannot be read (${c}). Make it readable for the pod's group`}:{missing:!0,
    fault:`${(0,In.join)(t,a)} is missing. ${Yp}`}}let{cert:r="",key:o="",ca:s=""}=n;try{return{value:Kp({cert:r,key:o,ca:s},e)}}catch(i){return{fault:i.message}}}function Kp(t,{
    host:e,asClient:n,now:r}){let o=Bi(t.cert,D.cert),s=Bi(t.ca,D.ca),[i]=o;if(!i.checkPrivateKey(Xp(t.key)))throw new Error(`${D.key} does not match the certificat\
    e in ${D.cert}. Use the key that the certificate was issued for`);let a=Qp(o,s);for(let c of a)Jp(c,r);zp(i,e),Zp(i,n);let d=(0,qe.createHash)("sha256").update(
    Object.values(t).join("\0")).digest("hex").slice(0,16);return{...t,id:d,expiresAt:Math.min(...a.map(({validTo:c})=>Date.parse(c)))}}function Bi(t,e){let n=t.match(
    /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g)??[];if(n.length===0)throw new Error(`${e} contains no PEM certificate (-----BEGIN CERTIFICATE--\
    ---)`);return n.map((r,o)=>{try{return new qe.X509Certificate(r)}catch{throw new Error(`certificate ${o+1} of ${e} is damaged`)}})}function Xp(t){if(t.includes(
    "ENCRYPTED"))throw new Error(`${D.key} has a passphrase. Store the key unencrypted`);try{return(0,qe.createPrivateKey)(t)}catch{throw new Error(`${D.key} contai\
    ns no PEM private key`)}}function Qp(t,e){let n=[t[0]];for(let o=0;o<=t.length;o++){let s=n.at(-1),i=e.find(d=>Hi(d,s));if(i)return i.fingerprint256===s.fingerprint256?
    n:[...n,i];let a=t.find(d=>!n.includes(d)&&Hi(d,s));if(!a)break;n.push(a)}let{issuer:r}=n.at(-1);throw new Error(`no CA in ${D.ca} has signed the certificate in\
     ${D.cert}, whose issuer is ${Xi(r)}. Add the root CA to ${D.ca}, and append any intermediate CAs to the certificate`)}function Hi(t,e){try{return e.checkIssued(
    t)&&e.verify(t.publicKey)}catch{return!1}}function Jp({validFrom:t,validTo:e,subject:n},r){let o=`the certificate ${Xi(n)}`;if(r>Date.parse(e))throw new Error(`${o}\
     expired on ${Gi(e)}. Renew it`);if(r<Date.parse(t))throw new Error(`${o} is not valid before ${Gi(t)}. Wait, or correct the node's clock`)}function qi({cert:t},e){
    return Ki(new qe.X509Certificate(t),e)}function Ki(t,e){return((0,Wi.isIP)(e)===0?t.checkHost(e):t.checkIP(e))!==void 0}function zp(t,e){if(Ki(t,e))return;let n=t.
    subjectAltName??"none",r=n.length>300?`${n.slice(0,300)}\u2026`:n;throw new Error(`the certificate does not include this pod's host name ${e}. Its names are ${r}`)}
    function Zp({keyUsage:t},e){if(!(t===void 0||t.length===0)){if(!t.includes(Wp))throw new Error("the certificate is not valid for a server. Issue it with extende\
    dKeyUsage serverAuth");if(e&&!t.includes(qp))throw new Error("the certificate is not valid for a client. Issue it with extendedKeyUsage clientAuth as well, or r\
    emove 'tls.clients'. With 'tls.clients', replicas and Sentinels use it as their client certificate")}}function Gi(t){return new Date(t).toISOString().replace(".\
    000Z","Z")}function Xi(t){return`'${(t??"").split(`
    `).join(", ")}'`}var em=/^tls\.([0-9a-f]{16})$/,ct=class{constructor(e,n){this.settings=e;this.certificate=n;this.context=this.writeFiles(n)}settings;certificate;context;get current(){
    return this.certificate}get config(){let{clients:e,transition:n}=this.settings.tls;return{dir:this.folder(this.certificate.id),clients:e,transition:n}}activate(e){
    let n=this.certificate.id;this.context=this.writeFiles(e),this.certificate=e,this.removeAllExcept(n,e.id)}resolver(e,n){return(r,o)=>{let s=r===this.settings.local?
    e:r,i=(0,Qi.isIP)(s)===0?s:void 0,a=r===this.settings.local,d={secureContext:this.context,...i!==void 0&&{servername:i},...a&&{rejectUnauthorized:!1}};return{host:n.
    get(r)??r,port:o,tls:d}}}writeFiles({id:e,cert:n,key:r,ca:o}){let s=(0,Ji.createSecureContext)({cert:n,key:r,ca:o,minVersion:"TLSv1.2"}),i=this.folder(e),a=`${i}\
    .new`;(0,te.rmSync)(a,{recursive:!0,force:!0}),(0,te.mkdirSync)(a,{mode:448});for(let[d,c]of Object.entries({cert:n,key:r,ca:o}))(0,te.writeFileSync)((0,dt.join)(
    a,D[d]),c,{mode:384});try{(0,te.renameSync)(a,i)}catch(d){if((0,te.rmSync)(a,{recursive:!0,force:!0}),!["ENOTEMPTY","EEXIST"].includes(d.code??""))throw d}return $(
    (0,dt.join)(this.settings.runDir,Vi),(0,dt.basename)(i)),s}removeAllExcept(...e){for(let n of(0,te.readdirSync)(this.settings.runDir)){let[,r]=em.exec(n)??[];r!==
    void 0&&!e.includes(r)&&(0,te.rmSync)(this.folder(r),{recursive:!0,force:!0})}}folder(e){return(0,dt.join)(this.settings.runDir,`tls.${e}`)}};function xn(t){return/\/tls\.([0-9a-f]{16})\//.
    exec(t)?.[1]}function Tn(t,e){return Ee(t)?{servers:t.servers.map(fe),sentinels:t.sentinels.map(fe)}:e}function zi(t,e){let n=(r,o)=>r.map((s,i)=>[fe(s),o[i]]);
    return new Map([...n(t.servers,e.servers),...n(t.sentinels,e.sentinels)])}function Ce(t,{clients:e}){return{host:Bt(t),asClient:e!=="none",now:Date.now()}}function Bt({
    hasServer:t,servers:e,sentinels:n,ordinal:r}){return fe((t?e:n)[r])}function Ee({tls:t}){return t!==void 0&&t.transition?.stage!=="accept"}function _n({tls:t,bind:e,local:n}){return t?.transition?n:e}function kn({tls:t,local:e},n){return t?.transition&&{host:e,...t.transition[n]}}function Nn(t,e,n){
    let r=zi(t,n),o=e?.resolver(Bt(t),r),s=t.tls?.transition;if(!s)return o;let i=(l,u)=>({host:r.get(l)??l,port:u}),a=Ee(t)&&o?o:i,{local:d,redisPort:c}=t;return(l,u)=>l!==
    d?a(l,u):{host:d,port:(u===c?s.redis:s.sentinel).plain}}var tm=1e3,Cn=class{constructor(e){this.context=e}context;written;retryAt=-1/0;tick(e){let n=JSON.stringify(this.access);if(n===this.written)return 1/0;if(e<this.
    retryAt)return this.retryAt;let r=(0,Zi.join)(this.context.settings.runDir,Ui);try{return $(r,n),this.written=n,1/0}catch(o){return this.context.log(h("error",{},
    `volume: cannot write ${r}: ${o.message}`)),this.retryAt=e+tm,this.retryAt}}get access(){let{settings:e,plan:n,passwords:r,tlsStore:o}=this.context;return{...L(
    e,"gateway",r.used),tlsDir:o?.config.dir,peers:n.servers.filter(s=>s!==n.me),required:n.minReplicas,timeoutMs:n.downAfter}}};function ea(t){return t.podIps?[...new Set(
    [t.local,...t.podIps])].join(" "):_n(t)}function ta({engine:t,gatewayPort:e}){return t==="valkey"&&e!==void 0?["-client|capa"]:[]}var nm={none:"no",optional:"optional",required:"yes"};function Ln(t,e,n){if(!n)return[`port ${e}`];let r=n.transition?.[t];return[`port ${r?.plain??0}`,`tls-por\
    t ${r?.tls??e}`,...Object.entries(jo(n.dir)).map(([o,s])=>`${o} ${W(s)}`),`tls-auth-clients ${nm[n.clients]}`,`tls-replication ${n.transition?.stage==="accept"?
    "no":"yes"}`,'tls-protocols "TLSv1.2 TLSv1.3"']}function jo(t){return{"tls-cert-file":`${t}/${D.cert}`,"tls-key-file":`${t}/${D.key}`,"tls-ca-cert-file":`${t}/${D.
    ca}`}}var Dn=1;function na(t){let{common:e,busyReplyMs:n,bind:r,port:o,dir:s,pidFile:i,me:a,authLines:d,login:c,tls:l,master:u,position:p}=t;return`${[`busy-reply-thr\
    eshold ${n}`,e.trimEnd(),`bind ${r}`,...Ln("redis",o,l),`dir ${W(s)}`,`pidfile ${W(i)}`,`replica-announce-ip ${a}`,`replica-announce-port ${o}`,...d,...c.user===
    void 0?[]:[`masteruser ${c.user}`],...c.password===void 0?[]:[`masterauth ${W(c.password)}`],"replica-priority 0",...p?[`cluster-announce-hostname ${Fo(p)}`]:[],
    ...u===void 0?[]:[`replicaof ${u} ${t.masterPort??o}`]].join(`
    `)}
    `}function Fo({epoch:t,offset:e,bytes:n}){return`position.${t}.${e}.${n}`}function ra(t){let e=/^position\.(\d+)\.(\d+)\.(\d+)$/.exec(t);return e?{epoch:Number(
    e[1]),offset:Number(e[2]),bytes:Number(e[3])}:void 0}var sa=require("node:crypto");function ia(t){let{masterName:e,port:n,redisPort:r,me:o,master:s,serverLogin:i,sentinelLogin:a}=t,d=[...Ln("sentinel",n,t.tls),`bind ${t.bind}`,`dir ${W(t.dir)}`,
    ...t.authLines,...a.user===void 0?[]:[`sentinel sentinel-user ${a.user}`],...a.password===void 0?[]:[`sentinel sentinel-pass ${W(a.password)}`],`sentinel myid ${t.
    sentinelIds[t.sentinels.indexOf(o)]}`,`sentinel announce-ip ${o}`,`sentinel announce-port ${n}`,`sentinel monitor ${e} ${s} ${r} ${t.quorum}`,...i.user===void 0?
    []:[`sentinel auth-user ${e} ${i.user}`],...i.password===void 0?[]:[`sentinel auth-pass ${e} ${W(i.password)}`],t.common.trimEnd(),`sentinel config-epoch ${e} ${t.
    configEpoch}`,`sentinel leader-epoch ${e} ${t.leaderEpoch}`,`sentinel current-epoch ${t.currentEpoch}`];for(let c of t.servers)c!==s&&d.push(`sentinel known-rep\
    lica ${e} ${c} ${r}`);for(let[c,l]of t.sentinels.entries())l!==o&&d.push(`sentinel known-sentinel ${e} ${l} ${n} ${t.sentinelIds[c]}`);return`${d.join(`
    `)}
    `}function $o(...t){return(0,sa.createHash)("sha1").update(t.join("/")).digest("hex")}function jn(t,e){let n,r={"config-epoch":0,"leader-epoch":0,"current-epoch":0};
    for(let o of(t??"").split(`
    `)){let[s,i,...a]=o.trim().split(/\s+/);s==="sentinel"&&(i==="monitor"&&a[0]===e?n??=a[1]:i==="current-epoch"?r[i]=oa(a[0]):(i==="config-epoch"||i==="leader-epo\
    ch")&&a[0]===e&&(r[i]=oa(a[1])))}return{master:n,configEpoch:r["config-epoch"],leaderEpoch:r["leader-epoch"],currentEpoch:r["current-epoch"]}}function oa(t){return t!==
    void 0&&/^\d{1,15}$/.test(t)?Number(t):0}var Fn=class{constructor(e,n,r,o,s){this.context=e;this.redis=n;this.sentinel=r;this.volume=o;this.serverStarted=s}context;redis;sentinel;volume;serverStarted;async startServer({
    master:e,position:n,setAside:r}){let o=this.redis.waitingRun;if(!o)return;let{settings:s,plan:i,passwords:a,accounts:d,tlsStore:c,log:l}=this.context;r&&l(h("da\
    ta-moved-aside",{files:await this.volume.setAside(),reason:"unreadable"}));let u=await(0,Uo.readFile)((0,Ke.join)(s.configDir,"redis.conf"),"utf8"),p=Pn(s.runDir);
    H(p);let m=na({common:Ii(u,s.engine,Pi(o.version)??""),busyReplyMs:Fi(i),bind:ea(s),port:s.redisPort,dir:(0,Ke.join)(s.dataDir,"redis"),pidFile:p,me:s.tls?Bt(s):
    i.me,authLines:d.lines("server",a,ta(s)),login:L(s,"replication",a.used),tls:c?.config,master:e,...e===i.me&&{masterPort:Dn},position:n});$((0,Ke.join)(s.runDir,
    "redis.conf"),m),this.serverStarted({token:o.token,aside:r===!0}),this.redis.order("start",o.token)}killServer(){let e=this.redis.runningToken;e!==void 0&&this.
    redis.order("kill",e)}killSentinel(){let e=this.sentinel.runningToken;e!==void 0&&this.sentinel.order("kill",e)}async startSentinel({master:e,...n}){let r=this.
    sentinel.waitingRun;if(!r)return;let{settings:o,plan:s,passwords:i,sentinelPasswords:a,accounts:d,tlsStore:c}=this.context,l=(0,Ke.join)(o.dataDir,"sentinel"),u=ia(
    {common:await(0,Uo.readFile)((0,Ke.join)(o.configDir,"sentinel.conf"),"utf8"),bind:_n(o),port:o.sentinelPort,redisPort:o.redisPort,dir:l,masterName:o.masterName,
    quorum:o.quorum,me:s.nearest,servers:s.servers,sentinels:s.sentinels,sentinelIds:s.sentinelIds,authLines:d.lines("sentinel",a),serverLogin:L(o,"sentinel",i.used),
    sentinelLogin:L(o,"sentinel",a.used),tls:c?.config,master:e,configEpoch:n.configEpoch,leaderEpoch:n.leaderEpoch,currentEpoch:n.currentEpoch});await Promise.all(
    [Ge((0,Ke.join)(l,"sentinel.conf"),u),Ge(On(o.dataDir),rm(s.servers))]),Mi(o.runDir),this.sentinel.order("start",r.token)}};function rm(t){return t.map((e,n)=>`${n}\
     ${e}
    `).join("")}var Wa=require("node:fs/promises"),ft=require("node:path");var aa=require("node:http");var om=1e3;function da(t,e){let n=e===void 0?Lo:`${Lo}/${e}`,r=AbortSignal.timeout(om);return new Promise(o=>{(0,aa.request)({...t,path:n,method:"POST",agent:!1,
    signal:r},s=>s.resume()).on("error",()=>{}).once("close",o).end()})}var ca=require("node:net"),la=require("node:tls");function ua({user:t,password:e}){if(e!==void 0)return t===void 0?["AUTH",e]:["AUTH",t,e]}function pa(t){return/^ERR (AUTH .* without any password|Client sent AUTH)/.
    test(t)}var sm=1e4;function ma({host:t,port:e,tls:n}){let r={host:t,port:e,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:sm};return n?(0,la.connect)({...r,...n}):
    (0,ca.connect)(r)}var im=["ECONNRESET","ECONNABORTED","EPIPE"],am=["EADDRNOTAVAIL","EAFNOSUPPORT","ENETUNREACH"],dm=/^(ERR_TLS_|ERR_SSL_|ERR_OSSL_|CERT_|CRL_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|INVALID_CA$|INVALID_PURPOSE$|HOSTNAME_MISMATCH$|PATH_LENGTH_EXCEEDED$|EPROTO$)/;
    function fa(t,e){if(t instanceof AggregateError)return cm(t.errors,e);let{code:n="",message:r}=t;return n==="ECONNREFUSED"?{kind:"refused",message:r,isNotListening:!0}:
    im.includes(n)?{kind:"refused",message:r}:dm.test(n)?{kind:"untrusted",message:r}:{kind:"silent",afterMs:e,message:r}}function cm(t,e){let n=t.map(s=>s.message).
    join("; "),r=t.filter(({code:s=""})=>!am.includes(s));return r.length>0&&r.every(({code:s})=>s==="ECONNREFUSED")?{kind:"refused",message:n,isNotListening:!0}:{kind:"\
    silent",afterMs:e,message:n}}var Ht={replyBytes:67108864,lineBytes:65536,depth:16},X=class extends Error{constructor(e){super(`malformed reply: ${e}`)}},ha=32,lm=64*1024,um={"+":t=>t,"-":t=>({
    error:t}),":":fm,"(":t=>t,",":hm,"#":t=>t==="t"?1:0,_:()=>null},pm=["$","!","="],mm={"*":{kind:"list",per:1},"~":{kind:"list",per:1},"%":{kind:"list",per:2},">":{
    kind:"push",per:1},"|":{kind:"attribute",per:2}},ya=13,ga=10,$n=class{constructor(e,n=Ht,r="utf8"){this.emit=e;this.limits=n;this.encoding=r}emit;limits;encoding;open=[];bulk;buffer=Buffer.
    allocUnsafe(1024);held=0;replyBytes=0;take(e){let n=0;for(;n<e.length;)n=this.bulk?this.takeBulk(e,n,this.bulk):this.takeLine(e,n)}takeLine(e,n){let r=e.indexOf(
    ga,n),o=r<0?e.length:r+1;if(this.held+o-n>this.limits.lineBytes)throw new X(`a line of over ${this.limits.lineBytes} bytes`);if(this.count(o-n),(r<0||this.held>
    0)&&this.hold(e,n,o),r<0)return o;let[s,i,a]=this.held>0?[this.buffer,0,this.held]:[e,n,o];if(a-i<3||s[a-2]!==ya)throw new X("a line does not end in CR LF");let d=String.
    fromCharCode(s[i]),c=s.toString("utf8",i+1,a-2);return this.release(),this.parseLine(d,c),o}takeBulk(e,n,{type:r,length:o}){let s=Math.min(e.length,n+o+2-this.held),
    i=this.held===0&&s-n===o+2;if(i||this.hold(e,n,s),!i&&this.held<o+2)return s;let[a,d]=i?[e,n]:[this.buffer,0];if(a[d+o]!==ya||a[d+o+1]!==ga)throw new X("a bulk \
    string is longer than its declared length");let c=a.toString(this.encoding,d,d+o);return this.release(),this.bulk=void 0,this.add(r==="!"?{error:c}:r==="="?c.slice(
    4):c),s}parseLine(e,n){let r=um[e]?.(n),o=mm[e];if(r!==void 0)this.add(r);else if(pm.includes(e))this.startBulk(e,Sa(n));else if(o)this.startList(o.kind,o.per*Sa(
    n));else throw new X(`${JSON.stringify((e+n).slice(0,40))} is not a Redis reply`)}startBulk(e,n){n<0?this.add(null):(this.count(n+2),this.bulk={type:e,length:n})}startList(e,n){
    if(3*n>this.limits.replyBytes)throw new X(`a list of ${n} elements`);if(this.open.length>=this.limits.depth)throw new X(`lists nested more than ${this.limits.depth}\
     deep`);if(e==="push"&&this.open.length>0)throw new X("a push message inside a reply");n<0?this.add(null):(this.count(ha),this.open.push({kind:e,items:[],left:n}),
    this.closeLists())}add(e){let n=this.open.at(-1);n?(this.count(ha),n.items.push(e),n.left--,this.closeLists()):this.finish(e,!1)}closeLists(){for(let e=this.open.
    at(-1);e?.left===0;e=this.open.at(-1)){if(this.open.pop(),e.kind==="attribute")continue;let n=this.open.at(-1);n?(n.items.push(e.items),n.left--):this.finish(e.
    items,e.kind==="push")}}finish(e,n){this.replyBytes=0,this.emit(e,n)}count(e){if(this.replyBytes+=e,this.replyBytes>this.limits.replyBytes)throw new X(`a reply \
    of over ${this.limits.replyBytes} bytes`)}hold(e,n,r){let o=this.held+r-n;if(o>this.buffer.length){let s=Buffer.allocUnsafe(Math.max(o,2*this.buffer.length));this.
    buffer.copy(s,0,0,this.held),this.buffer=s}e.copy(this.buffer,this.held,n,r),this.held=o}release(){this.held=0,this.buffer.length>lm&&(this.buffer=Buffer.allocUnsafe(
    1024))}};function fm(t){if(!/^[+-]?\d{1,20}$/.test(t))throw new X(`'${t.slice(0,40)}' is not an integer`);let e=Number(t);return Number.isSafeInteger(e)?e:t}function hm(t){
    return/^[+-]?inf$/.test(t)?t.startsWith("-")?Number.NEGATIVE_INFINITY:Number.POSITIVE_INFINITY:Number(t)}function Sa(t){if(!/^(-1|\d{1,15})$/.test(t))throw new X(
    `'${t.slice(0,40)}' is not a length`);return Number(t)}var Gt=class{constructor(e,n){this.ms=e;this.onTimeout=n;this.dueAt=performance.now()+e,this.timeout=setTimeout(()=>this.due(),e)}ms;onTimeout;dueAt;timeout;stopped=!1;stop(){
    this.stopped=!0,clearTimeout(this.timeout)}due(){let e=performance.now()-this.dueAt,n=()=>setImmediate(()=>this.stopped||this.onTimeout());if(e<50){n();return}this.
    timeout=setTimeout(n,Math.min(e,this.ms))}};var va=["subscribe","psubscribe","ssubscribe"],ym=["message","pmessage","smessage"],gm=["CLIENT","REPLY","SKIP"],Sm=1e3,vm=1e4,Yt=class t{constructor(e,n){this.
    endpoint=e;this.options=n;this.ready=new Promise(r=>{this.settleReady=r}),this.closed=new Promise(r=>{this.settleClosed=r}),this.parser=new $n((r,o)=>this.receive(
    r,o),n.limits??Ht),this.socket=ma(e),this.socket.on("data",r=>this.take(r)),this.socket.on("error",r=>this.end(fa(r,this.waitedMs()))),this.socket.on("close",()=>this.
    end({kind:"refused",message:"the connection was closed"})),this.authenticate()}endpoint;options;ready;closed;socket;parser;openedAt=performance.now();pending=[];settleReady=()=>{};settleClosed=()=>{};readyAt;ended;outbox="";flushing=!1;held=!1;subscribed=!1;connectTimer;static open(e,n={}){
    return new t(e,n)}get state(){return this.ended?"closed":this.readyAt===void 0?"connecting":"ready"}get oldestPendingSince(){let[e]=this.pending;if(!(this.state!==
    "ready"||!e))return Math.max(e.sentAt,this.readyAt)}get remoteAddress(){return this.socket.remoteAddress}send(e,n,r){if(this.ended)return Promise.resolve(this.ended);
    let[o]=this.pending;if(o&&this.pending.length>=(this.options.maxPending??vm)){let s=performance.now()-o.sentAt;return Promise.resolve({kind:"silent",afterMs:s,message:`${this.
    pending.length} commands without a reply`})}return r&&(this.outbox+=Bo(gm)+Bo(r)),new Promise(s=>this.enqueue(e,s,n))}close(){this.finish({kind:"refused",message:"\
    the connection was closed locally"})}authenticate(){let{tls:e,connectTimeoutMs:n=Sm}=this.endpoint,r=ua(this.endpoint);this.connectTimer=new Gt(n,()=>{this.readyAt===
    void 0&&this.end({kind:"silent",afterMs:this.waitedMs()})}),r?(this.enqueue(r,o=>{if(this.ended)return;let s=o.kind==="error"&&pa(o.message);o.kind==="reply"||s?
    this.becomeReady(o):this.end(o)}),this.flush(),this.held=!0):this.socket.once(e?"secureConnect":"connect",()=>this.becomeReady({kind:"reply",reply:"OK"}));for(let o of this.
    options.setup??[])this.enqueue(o)}becomeReady(e){this.readyAt=performance.now(),this.connectTimer?.stop(),this.held=!1,this.flush(),this.settleReady(e)}enqueue(e,n,r){
    let o=performance.now(),s=va.includes((e[0]??"").toLowerCase())?e.length-1:0,i={settle:n,sentAt:o,confirmations:s};if(r!==void 0){let a=()=>Vo(i,{kind:"silent",
    afterMs:performance.now()-o});i.timer=new Gt(r,a)}this.pending.push(i),this.outbox+=Bo(e),!this.flushing&&(this.flushing=!0,process.nextTick(()=>{this.flushing=
    !1,this.flush()}))}flush(){this.ended||this.held||this.outbox===""||(this.socket.write(this.outbox),this.outbox="")}take(e){if(!this.ended)try{this.parser.take(
    e)}catch(n){if(!(n instanceof X))throw n;this.end({kind:"refused",message:n.message})}}receive(e,n){if(this.ended)return;let r=B(e)?e[0]:void 0,[o]=this.pending;
    if(o&&o.confirmations>0&&va.includes(String(r))){if(this.subscribed=!0,o.confirmations--,o.confirmations>0)return}else if(B(e)&&(n||this.subscribed&&ym.includes(
    String(r)))){this.options.onPush?.(e);return}let s=wm(e),i=this.pending.shift();i?Vo(i,s):s.kind!=="reply"?this.end(s):this.end({kind:"refused",message:"malform\
    ed reply: it arrived while no command was pending"})}waitedMs(){return performance.now()-(this.oldestPendingSince??this.openedAt)}end(e){this.ended||(this.finish(
    e),this.options.onClosed?.(e))}finish(e){if(!this.ended){this.ended=e,this.connectTimer?.stop(),this.socket.destroy(),this.outbox="";for(let n of this.pending.splice(
    0))Vo(n,e);this.settleReady(e),this.settleClosed(e)}}};async function Le(t,e,n=1e3,r){let o=Math.min(t.connectTimeoutMs??n,n),s=Yt.open({...t,connectTimeoutMs:o},
    {limits:r}),i=await s.send(e,n);return s.close(),i}function Vo(t,e){let{settle:n,timer:r}=t;t.settle=void 0,t.timer=void 0,r?.stop(),n?.(e)}function wm(t){return typeof t!=
    "object"||t===null||B(t)?{kind:"reply",reply:t}:{kind:di(t.error),message:t.error}}function Bo(t){return`*${t.length}\r
    ${t.map(e=>`$${Buffer.byteLength(e)}\r
    ${e}\r
    `).join("")}`}var bm=1e3,Re={...Ht,replyBytes:6*1024*1024},ye=class{constructor(e){this.props=e}props;session;usesSecondPassword=!1;get connectedSince(){return this.session?.
    readyAt}ask(e,n,r,o){let s=this.props.keys.accepted===void 0?1:2;this.send({args:e,noReplyCommand:o,timeoutMs:r},n,s)}abort(){let{session:e}=this;e&&(e.isAborted=
    !0,this.end(e),e.connection.close())}send(e,n,r){this.session??=this.open();let{session:o}=this,{args:s,timeoutMs:i,noReplyCommand:a}=e;o.connection.send(s,i,a).
    then(d=>{if(d.kind==="denied"&&o.readyAt===void 0&&r>1){(this.session===void 0||this.session===o)&&(this.usesSecondPassword=!this.usesSecondPassword),this.end(o),
    this.send(e,n,r-1);return}n(o.isAborted?{kind:"silent",afterMs:0}:d)})}open(){let{host:e,port:n,keys:r,endpointOf:o,setup:s,onPush:i}=this.props,a=this.usesSecondPassword&&
    r.accepted!==void 0?r.accepted:r.used,d=Yt.open({...o?.(e,n)??{host:e,port:n},user:r.user,password:a,connectTimeoutMs:bm},{setup:typeof s=="function"?s():s,limits:Re,
    onPush:i,onClosed:()=>{this.end(c),this.props.onClosed?.(c.readyAt!==void 0)}}),c={connection:d,isAborted:!1};return d.ready.then(l=>{d.state==="ready"&&(c.readyAt=
    this.props.now(),(l.kind==="reply"||l.kind==="error")&&this.props.onReady?.())}),c}end(e){this.session===e&&(this.session=void 0)}};var Pa=require("node:fs/promises"),Ia=require("node:path");var Wt="redis-sentinel:agent:mark",wa="agent:confirm",qt="agent:lease";var lt={epoch:0,offset:0,bytes:1},De={epoch:0,offset:0,bytes:0};function ba(t,e){return t.epoch-e.epoch||t.offset-e.offset||t.bytes-e.bytes}function Kt({epoch:t,
    offset:e,bytes:n}){return`${t}/${e}/${n}`}function q({data:t}){return t.there&&t.fault===void 0}function Xt({offset:t}){return t>1}function Un(t){let{data:e,plan:n}=t;
    return q(t)?e.outdated&&n.whenAbandoned==="promote-if-certain"?lt:e.position:De}var Aa=Buffer.from(`*3\r
    $3\r
    SET\r
    $${Wt.length}\r
    ${Wt}\r
    `),Am=/^\$\d+\r\n(\d{1,15})\/(\d{1,15})(?:\/([\w-]+))?\r\n/,Mm=Buffer.from(`*2\r
    $6\r
    SELECT\r
    `),[Ma,Ea,Em,Rm,Om]=[42,36,35,13,48],Ho=2**20,Ra=256;function xa({epoch:t,offset:e,id:n}){let r=n===void 0?`${t}/${e}`:`${t}/${e}/${n}`;return[["MULTI"],["SET",
    Wt,r],["DEL",Wt],["EXEC"]]}async function Ta(t,e,n){let r=new Go(n);try{for(let i of e.increments.slice(-2))await r.scanFile((0,Ia.join)(t,i))}catch{return lt}let{
    mark:o,bytes:s}=r;return o?{epoch:o.epoch,offset:o.offset,bytes:s}:lt}var Go=class{constructor(e){this.id=e}id;mark;bytes=0;argumentsLeft=0;commandStart=0;isCounted=!0;foundMark;async scanFile(e){
    let n=await(0,Pa.open)(e,"r");try{let{size:r}=await n.stat(),o=Buffer.alloc(Ho);this.argumentsLeft=0;for(let s=0;s<r;){let{bytesRead:i}=await n.read(o,0,Ho,s);if(i===
    0)return;s+=this.scanChunk(o.subarray(0,i),s,r)}}finally{await n.close()}}scanChunk(e,n,r){let o=e.length<Ho?e.length:e.length-Ra,s=0;for(;s<o;){let i=e[s];if(this.
    argumentsLeft===0)this.startCommand(e,s,n);else if(i!==Ea)throw new Error("an argument has no length");let a=0;for(s++;s<e.length&&e[s]!==Rm;s++)a=10*a+e[s]-Om;
    if(s+=2,i===Ma&&(this.argumentsLeft=a),i===Ea){if(!(a>=0))throw new Error("an argument has an invalid length");s+=a+2,--this.argumentsLeft===0&&n+s<=r&&this.endCommand(
    n+s)}}return s}startCommand(e,n,r){if(e[n]!==Ma&&e[n]!==Em)throw new Error("expected a command");if(this.commandStart=r+n,this.isCounted=!Oa(e,n,Mm),this.foundMark=
    void 0,!Oa(e,n,Aa))return;let o=Am.exec(e.toString("latin1",n+Aa.length,n+Ra));o&&o[3]===this.id&&(this.foundMark={epoch:Number(o[1]),offset:Number(o[2])})}endCommand(e){
    this.foundMark?(this.mark=this.foundMark,this.bytes=0):this.isCounted&&(this.bytes+=e-this.commandStart)}};function Oa(t,e,n){for(let r=0;r<n.length;r++)if(t[e+
    r]!==n[r])return!1;return!0}function b(t){return Math.floor(t/2)+1}function A(t,e,n){let r=0,o=-1,s=!1,i=!1;for(let[l,u]of t.sentinels){let p=l===n?void 0:R(u,e);p&&(r++,s||=p.failoverInProgress,
    p.epoch>o&&(o=p.epoch,i=!1),p.epoch===o&&(i||=!p.failoverInProgress))}let a,d=!1;for(let[l,u]of t.sentinels){let p=l===n?void 0:R(u,e);p?.epoch!==o||i&&p.failoverInProgress||
    (a??=p.master,d||=p.master!==a)}if(d)return{answered:r,epoch:o,votes:0,failoverInProgress:s};let c=0;for(let[l,u]of t.sentinels){let p=l===n?void 0:R(u,e);p?.epoch===
    o&&p.master===a&&c++}return{answered:r,epoch:o,votes:c,failoverInProgress:s,master:a}}function R(t,e){return t?.view&&t.viewAt>=e?t.view:void 0}var Pm=250;function ut({
    pingPendingMs:t=0},e=Pm){return t>e}function Qt(t,e){for(let n of t.sentinels.values())if(R(n,e)?.elected)return!0;return!1}function w(t,e){return t?.info&&t.infoAt>=
    e&&t.contact!=="refused"?t.info:void 0}var Im=2e3;function Xe(t){return t.linkUp&&t.heardMs<Im}function G(t,e,n=1e3){return t?t.pendingSince!==void 0&&e-t.pendingSince>=
    n?!0:t.contact==="silent":!1}function z(t){return t?.contact==="denied"||t?.contact==="untrusted"||t?.contact==="busy"}function P(t){return t.servers.get(t.plan.
    me)}function pt({role:t,master:e},n){return t==="replica"&&e===n}function ne(t){return P(t)?.infoAt??Number.NEGATIVE_INFINITY}function M(t){return t.server.state===
    "running"?w(P(t),t.server.since):void 0}function Vn(t){return P(t)?.contact==="refused"}function I(t){return t.plan.servers.filter(e=>e!==t.plan.me)}var _a=1e3,ka=1e3;function Na(t,e){if(e<_a)return!1;for(let n in t){let r=t[n];if(r!==void 0&&r<_a&&n!=="confirmed"&&n!=="lease")return!1}return!0}function Ca(t,e){
    return e!==void 0&&t.role===e.role&&t.loading===e.loading&&t.priority===e.priority&&t.master===e.master&&t.linkUp===e.linkUp&&t.syncing===e.syncing&&t.rewriting===
    e.rewriting&&(t.role==="master"||Xe(t)&&Xe(e))&&t.replicas.length===e.replicas.length&&t.replicas.every((n,r)=>{let o=e.replicas[r],s=n.lagMs<=ka==o.lagMs<=ka;return n.
    address===o.address&&n.online===o.online&&s})}function La(t,e){return e!==void 0&&t.master===e.master&&t.epoch===e.epoch&&t.subjectivelyDown===e.subjectivelyDown&&
    t.objectivelyDown===e.objectivelyDown&&t.failoverInProgress===e.failoverInProgress&&t.elected===e.elected&&t.met===e.met&&ut(t)===ut(e)&&t.downAfter===e.downAfter&&
    t.hasLinkedReplica===e.hasLinkedReplica}var xm={"maxmemory-clients":"evicted_clients","client-output-buffer-limit":"client_output_buffer_limit_disconnections",maxclients:"rejected_connections"};function Da(t,e,n){
    let r=Be(t),o=s=>{let i=Number(r.get(xm[s])??0),a=n?.[s],d=a!==void 0&&i>(i<a.count?0:a.count);return{count:i,at:d?e:a?.at}};return{"maxmemory-clients":o("maxme\
    mory-clients"),"client-output-buffer-limit":o("client-output-buffer-limit"),maxclients:o("maxclients")}}var mt=class{link;constructor(e,n){this.link=new ye({...e,onReady:()=>{n.onReady(),e.onReady?.()},onClosed:r=>{r&&n.onLost()}})}get connectedSince(){return this.
    link.connectedSince}ask(e,n,r){let o=e.commands(),s=[];for(let[i,a]of o.entries()){let d=i===o.length-1,c=l=>{d?r(Tm(l,u=>e.take(u,n,s))):l.kind==="reply"&&s.push(
    l.reply)};this.link.ask(a,c,void 0,i===0?e.noReplyCommand:void 0)}}abort(){this.link.abort()}};function Tm(t,e){switch(t.kind){case"reply":{let n=e(t.reply);return typeof n==
    "string"?n:n?"answered":"busy"}case"error":return"busy";case"busy":return t.message.startsWith("BUSY ")?"script":"busy";case"refused":return t.isNotListening?"r\
    efused":"closed";default:return t.kind}}var Yo="cluster-announce-hostname",_m=100,Bn=class{constructor(e){this.context=e}context;disconnected;links=new Map;connection(e,n,r){let{settings:o}=this.context,
    s=n==="peer"?e:o.local,i=new mt(Qe(this.context,s,n),r);return n!=="confirm"&&this.links.set(e,i.link),i}link(e){return this.links.get(e)}clientsQuery(){return{
    commands:()=>[["INFO","stats"]],take:e=>(this.disconnected=Da(String(e),this.context.clock.now(),this.disconnected),"same")}}};function Qe({settings:t,passwords:e,
    endpointOf:n,clock:r},o,s){let i=[["CLIENT","NO-EVICT","ON"],["CLIENT","SETNAME",`agent-${s}`]],a=at(t,e);return{host:o,port:t.redisPort,keys:a,endpointOf:n,now:()=>r.
    now(),setup:i}}function ja(t,{canonical:e}){return{info:{commands:()=>[["INFO","replication","persistence"]],take:(n,r)=>{let o=typeof n=="string"?ot(n):void 0;
    if(!o)return!1;let s=o.replicas.map(d=>({...d,address:e(d.address)})),i={...o,master:e(o.master),replicas:s},a=Ca(i,t.info);return t.info=i,t.infoAt=r,a?"same":
    !0}},position:{commands:()=>[["CONFIG","GET",Yo]],take:(n,r)=>B(n)?(t.position=ra(String(n[1]??"")),t.positionAt=r,!0):!1}}}function Fa({minReplicas:t},e){return{
    noReplyCommand:["PUBLISH",wa,"?"],commands:()=>[["WAIT",String(t),String(_m)]],take:(n,r)=>typeof n!="number"?!1:e({askedAt:r,replicas:n})?"same":!0}}function $a(t){return t.split(`
    `).flatMap(e=>{let n=e.split(" "),r=i=>n.find(a=>a.startsWith(`${i}=`))?.slice(i.length+1)??"",o=r("name");return o.startsWith("sentinel-")&&o.endsWith("-cmd")&&
    r("flags").includes("b")?r("id"):[]})}var Ha=999,Ua=2500,Hn=class{constructor(e,n){this.context=e;this.results=n}context;results;term;spare=[];release;hold({ms:e,refuseMs:n,number:r}){let o=this.term,
    s=this.now+e,i=this.takeSpare();this.term=this.begin(i??this.openReplacement(o?.link),e,r),i&&o&&this.revoke(o,s),i||this.addSpare(),this.releaseAfter(e+n)}end(e){
    for(let r of[this.term?.link,this.release?.link,...this.spare.splice(0)])r?.abort();if(this.term=void 0,this.release=void 0,!e)return;let n=this.open();this.allowWrites(
    n,()=>n.abort())}get now(){return this.context.clock.realNow()}begin(e,n,r){let o={link:e,endsBy:1/0,isRevoked:!1},s=()=>{o.endsBy=this.now+n};return this.allowWrites(
    e,s,["PUBLISH",qt,this.context.plan.me]),Va(e,n),Ba(e,Ha,()=>{o.isRevoked||this.results.set(r,"done")}),o}revoke(e,n){let{link:r}=e;e.isRevoked=!0,e.endsBy>=n||
    r.connectedSince===void 0?r.abort():this.allowWrites(r,()=>this.term?this.spare.push(r):r.abort())}releaseAfter(e){let{release:n,now:r}=this;if(n?.link.connectedSince!==
    void 0&&n.at>=r+e)return;let o=this.openReplacement(n?.link,()=>this.end(!1));Va(o,e+Ua),this.allowWrites(o),this.release={link:o,at:r+e+Ua}}takeSpare(){for(let e=this.
    spare.shift();e;e=this.spare.shift()){if(e.connectedSince!==void 0)return e;e.abort()}}addSpare(){let e=this.open();e.ask(["PING"],()=>{}),this.spare.push(e)}openReplacement(e,n){
    let r=this.open();return r.ask(["PING"],({kind:o})=>{e?.abort(),o!=="reply"&&o!=="silent"&&n?.()}),r}open(){return new ye(Qe(this.context,this.context.settings.
    local,"lease"))}allowWrites(e,n,r){Ba(e,this.context.plan.minReplicas,n,r)}};function Va(t,e){t.ask(["WAIT",String(Ha),String(e)],()=>{})}function Ba(t,e,n,r){let o=[
    "CONFIG","SET","min-replicas-to-write",String(e)];t.ask(o,({kind:s})=>s==="reply"&&n?.(),void 0,r)}var Ga=require("node:net"),km=1e3,Nm=["ECONNREFUSED","ECONNRESET"];function Ya(t,e,n){let r=(0,Ga.connect)({host:t,port:e});r.setTimeout(km,()=>r.destroy()),r.once(
    "connect",()=>{r.destroy(),n("done")}),r.once("error",({code:o})=>n(Nm.includes(o)?"done":"refused"))}function Gn(t){switch(t.kind){case"reply":return"done";case"refused":return t.isNotListening?"refused":"failed";case"silent":return"failed";default:return"refus\
    ed"}}var Yn=1e3,Wn=class{constructor(e,n,r,o,s,i,a){this.context=e;this.servers=n;this.sentinels=r;this.engines=o;this.facts=s;this.results=i;this.expire=a;this.lease=
    new Hn(e,i),this.markLink=new ye(Qe(e,e.settings.local,"mark"))}context;servers;sentinels;engines;facts;results;expire;markLink;lease;writeQueue=Promise.resolve();unwritten=new Set;execute(e){
    this.byKind[e.do](e)}byKind={"start-server":e=>this.enqueueWrite(e.do,()=>this.startServer(e)),"start-sentinel":e=>this.enqueueWrite(e.do,()=>this.engines.startSentinel(
    e)),"end-server":e=>this.attempt(e.do,()=>this.engines.killServer()),"end-sentinel":e=>this.attempt(e.do,()=>this.engines.killSentinel()),"set-fact":({fact:e,holds:n})=>this.
    enqueueWrite(`set-fact ${e}`,()=>this.setFact(e,n)),"forget-promote":e=>this.attempt(e.do,()=>H((0,ft.join)(this.context.settings.runDir,"promote"))),"release-h\
    ook":e=>this.attempt(e.do,()=>ee((0,ft.join)(this.context.settings.runDir,"hand-over.done"),"")),"set-priority":({value:e})=>this.sendToLocal(["CONFIG","SET","r\
    eplica-priority",String(e)]),follow:({server:e,master:n,number:r})=>this.follow(e,n,r),"follow-feeder":({host:e,port:n,number:r})=>this.sendToLocal(["REPLICAOF",
    e,String(n)],r),"keep-dump":({file:e,number:n})=>this.enqueueWrite("keep-dump",()=>this.keepDump(e,n)),"drop-clients":()=>this.sendToLocal(["CLIENT","KILL","TYP\
    E","normal","SKIPME","yes"]),pause:({ms:e,number:n})=>this.pause(e,n),"hold-lease":e=>this.lease.hold(e),"end-lease":({mayWrite:e})=>this.lease.end(e),probe:({machine:e,
    number:n})=>this.probe(e,n),"free-sentinels":()=>this.closeBlockedSentinels(),unpause:({number:e})=>this.sendToLocal(["CLIENT","UNPAUSE"],e),mark:e=>this.mark(e),
    "show-position":({position:e})=>this.sendToLocal(["CONFIG","SET",Yo,e?Fo(e):""]),"ask-votes":({old:e,epoch:n,number:r})=>this.sentinels.requestVotes(e,n,r),"ask\
    -given-votes":({old:e,number:n})=>this.sentinels.readVotes(e,n),announce:({master:e,epoch:n,number:r})=>this.sentinels.announce(e,n,r),"flush-sentinels":({number:e})=>this.
    sentinels.flush(e),"ask-failover":()=>this.sentinels.requestFailover(),"set-down-after":({ms:e,of:n,number:r})=>this.sentinels.setDownAfter(e,n,r),"reconnect-se\
    ntinel":()=>this.sentinels.reconnect()};async startServer(e){if(this.unwritten.size>0)throw new Error(`${[...this.unwritten].join(", ")} cannot be written, so t\
    he server was not started`);await this.engines.startServer(e)}async setFact(e,n){e!=="had-data"&&this.unwritten.add(e),await this.facts.write(e,n),this.unwritten.
    delete(e)}async keepDump(e,n){let r=(0,ft.join)(this.context.settings.dataDir,"redis");try{await(0,Wa.link)((0,ft.join)(r,"dump.rdb"),(0,ft.join)(r,e)),await Ut(
    r),this.results.set(n,"done")}catch(o){throw this.results.set(n,"failed"),o}}sendToLocal(e,n){this.send(this.context.plan.me,e,n)}pause(e,n){let{local:r,gatewayPort:o}=this.
    context.settings,s=()=>this.sendToLocal(["CLIENT","PAUSE",String(e),"WRITE"],n);o===void 0||n===void 0?s():da({host:r,port:o}).then(s)}follow(e,n,r){let o=n===e?
    Dn:this.context.settings.redisPort,s=n===void 0?["NO","ONE"]:[n,String(o)];this.send(e,["REPLICAOF",...s],r)}send(e,n,r){let o=this.servers.link(e);if(!o){this.
    results.set(r,"refused");return}o.ask(n,s=>{this.expire(e),this.results.set(r,Gn(s)),this.context.changed()},Yn)}probe(e,n){let{endpointOf:r,settings:o}=this.context,
    {host:s}=r?.(e,o.sentinelPort)??{host:e};Ya(s,o.sentinelPort,i=>this.results.set(n,i))}closeBlockedSentinels(){let e=this.servers.link(this.context.plan.me);e?.
    ask(["CLIENT","LIST","TYPE","normal"],n=>{if(n.kind==="reply")for(let r of $a(String(n.reply)))e.ask(["CLIENT","KILL","ID",r],()=>{},Yn)},Yn)}mark(e,n=!0){for(let r of xa(
    e))this.markLink.ask(r,({kind:o})=>{o==="refused"&&n&&r[0]==="EXEC"&&this.mark(e,!1)},Yn)}enqueueWrite(e,n){this.writeQueue=this.writeQueue.then(n).catch(r=>this.
    failed(e,r))}attempt(e,n){try{n()}catch(r){this.failed(e,r)}}failed(e,n){this.context.log(h("error",{},`volume: ${e}: ${n.message}`))}};var qa=150,Xa=1e3,Ka=5,Cm=1e3,Lm=200,Dm=1e3,Jt=200,jm=2;function re(t,e,n=0){let{now:r,realNow:o}=t;return{phase:"views",old:e,epoch:Math.max(jm,n+1),attempt:1,
    since:r,number:0,stalledMs:o-r}}function ht({now:t,realNow:e,plan:n},{stalledMs:r}){return e-t-r>Math.min(Dm,n.downAfter/2)}function ge(t,e,n){return e.phase===
    "views"?Fm(t,e,n):$m(t,e)}function Qa(t,e,n){return t??e?.view?.master??n}function Fm(t,e,n){let{plan:r,now:o}=t;if(o<e.since)return{outcome:"pending",election:e,
    orders:[],needs:{},why:"another agent may have been elected"};let s=b(r.sentinels.length),i=A(t,e.since),a=o-e.since,d=r.sentinels.every(u=>{let p=t.sentinels.get(
    u);return R(p,e.since)||G(p,o,qa)?!0:p!==void 0&&p.askedAt>=e.since&&(p.contact==="refused"||z(p))});if(i.answered<s||!d&&a<qa)return a>=Xa?{outcome:"lost",why:`\
    only ${i.answered} Sentinels reply`}:{outcome:"pending",election:e,orders:[],needs:{sentinels:0},why:"querying the Sentinels for the master"};if(i.master!==e.old&&
    !e.isRepair)return{outcome:"lost",why:`the Sentinels report ${i.master??"two masters"}`};if(Qt(t,e.since))return{outcome:"lost",why:"a Sentinel was elected for \
    a failover",again:Jt};let c=Math.max(e.epoch,i.epoch+1),l=n();return{outcome:"pending",election:{...e,phase:"votes",epoch:c,since:o,number:l},orders:[{do:"ask-v\
    otes",old:e.isRepair?void 0:e.old,epoch:c,number:l}],needs:Ja,why:`requesting votes in epoch ${c}`}}var Ja={sentinels:0};function $m(t,e){let{plan:n,now:r}=t;if(Qt(
    t,e.since))return{outcome:"lost",why:"a Sentinel was already elected",again:Jt};let{votes:o,answered:s,awaited:i,newest:a,isRivalAgent:d,isComplete:c}=Um(t,e),l=b(
    n.sentinels.length),u=Bm(t,e),p=u===void 0?void 0:R(t.sentinels.get(u),e.since);if(p?.failoverInProgress)return{outcome:"lost",why:`a majority voted for ${u}`,again:Jt};
    let m=u!==void 0&&!p&&Hm(t,u),f=ht(t,e);if(o>=l&&!f)return{outcome:"elected",epoch:e.epoch};if(!(s===n.sentinels.length||s>=l&&o+i<l&&!m||r-e.since>=Xa||t.results.
    has(e.number)&&c)&&!f)return{outcome:"pending",election:e,orders:[],needs:Ja,why:`${o} votes in epoch ${e.epoch}`};if(s<l)return{outcome:"lost",why:`${s} of ${n.
    sentinels.length} Sentinels voted`};if(e.attempt>=Ka)return{outcome:"lost",why:`outvoted ${Ka} times`};let S=d?Cm+n.ordinal*Lm:0,v={...e,...re(t,e.old),epoch:a+
    1,attempt:e.attempt+1,since:r+S},E=f?"this agent was stalled":`outvoted in epoch ${e.epoch}`;return{outcome:"pending",election:v,orders:[],needs:d?{}:{sentinels:0},
    why:E}}function Um(t,e){let{plan:n,now:r}=t,o={votes:0,answered:0,awaited:0,newest:e.epoch,isRivalAgent:!1,isComplete:!0};for(let s of t.sentinels.values()){let{
    vote:i}=s;if(i?.order!==e.number){G(s,r)||o.awaited++;continue}if(!R(s,e.since)&&!z(s)){o.isComplete=!1,o.awaited++;continue}o.answered++,i.leader===n.electorId&&
    i.epoch===e.epoch?o.votes++:i.epoch>=e.epoch&&(o.newest=Math.max(o.newest,i.epoch),o.isRivalAgent||=Vm(t,i.leader))}return o}function Vm({plan:t},e){return e!==
    "*"&&e!==t.electorId&&!t.sentinelIds.includes(e)}function Bm({plan:t,sentinels:e},n){return t.sentinels.find((r,o)=>{let s=0;for(let{vote:i}of e.values())i?.order===
    n.number&&i.epoch>=n.epoch&&i.leader===t.sentinelIds[o]&&s++;return s>=b(t.sentinels.length)})}function Hm({sentinels:t,now:e},n){let r=t.get(n);return!G(r,e)&&
    r?.contact!=="refused"}var zt=1e3,za=2e3,Gm=0,Ym="none",qn=class{constructor(e,n,r,o){this.context=e;this.sentinels=n;this.seen=r;this.results=o}context;sentinels;seen;results;requestVotes(e,n,r){
    this.askForLeader(e,n,this.context.plan.electorId,r)}readVotes(e,n){this.askForLeader(e,Gm,Ym,n)}announce(e,n,r){let{plan:o}=this.context,s=o.sentinels.indexOf(
    o.nearest),i=this.all(r);for(let[a,d]of o.sentinels.entries()){let c=a===s?(s+1)%o.sentinels.length:s,l=this.hello(d,c,e,n);this.send(d,["PUBLISH","__sentinel__\
    :hello",l],i,za)}}flush(e){this.sendToAll(["SENTINEL","FLUSHCONFIG"],e,za)}setDownAfter(e,n,r){let{settings:o,plan:s}=this.context,i=["SENTINEL","SET",o.masterName,
    "down-after-milliseconds",String(e)];n==="all"?this.sendToAll(i,r,zt):this.send(s.nearest,i,()=>{},zt)}requestFailover(){let{settings:e,plan:n}=this.context;this.
    send(n.nearest,["SENTINEL","FAILOVER",e.masterName],()=>{},zt)}reconnect(){let{settings:e,plan:n,passwords:r,sentinelPasswords:o}=this.context,s=d=>L(e,"sentine\
    l",d).password??"",i=["SENTINEL","CONFIG","SET","sentinel-pass",s(o.used)],a=["SENTINEL","SET",e.masterName,"auth-pass",s(r.used)];for(let d of[i,a])this.send(n.
    nearest,d,()=>{},zt)}askForLeader(e,n,r,o){let{settings:s,plan:i,changed:a}=this.context,d=this.all(o);for(let c of i.sentinels){let l=Qa(e,this.seen.get(c),i.me),
    u=e===void 0&&this.sentinels.reportedBy(c).port||s.redisPort,p=["SENTINEL","IS-MASTER-DOWN-BY-ADDR",l,String(u),String(n),r],m=f=>{let[,y,S]=f.kind==="reply"&&B(
    f.reply)?f.reply:[],v=this.seen.get(c);v&&typeof y=="string"&&(v.vote={order:o,leader:y,epoch:Number(S)}),a(),d(f)};this.send(c,p,m,zt)}}sendToAll(e,n,r){let o=this.
    all(n);for(let s of this.context.plan.sentinels)this.send(s,e,o,r)}send(e,n,r,o){this.sentinels.link(e)?.ask(n,r,o)}all(e){let n=this.results.collector(e,this.context.
    plan.sentinels.length);return r=>n(Gn(r))}hello(e,n,r,o){let{settings:s,plan:i,memberNames:a}=this.context,d=this.sentinels.reportedBy(e).master,{masterName:c,redisPort:l,
    sentinelPort:u}=s;return[...[a.like(d,i.sentinels[n]),u,i.sentinelIds[n],o],c,a.like(d,r),l,o].join(",")}};var zn=require("node:fs"),Zn=require("node:fs/promises"),Qn=require("node:path");var Wm={"min-replicas-to-write":"0","min-replicas-max-lag":"10",appendonly:"no",appendfsync:"everysec","no-appendfsync-on-rewrite":"no","maxmemory-policy":"noev\
    iction","replica-read-only":"yes","replica-announced":"yes","replica-ignore-disk-write-errors":"no","repl-diskless-load":"disabled"},Zt="down-after-milliseconds";
    function Za(t,{detectNodeLoss:e}){let n=new Map(Object.entries(Wm));for(let[,r="",o=""]of t.matchAll(/^(\S+) "?([^\s"]+)"?$/gm))n.has(r)&&n.set(r,o.toLowerCase());
    return e&&n.delete("min-replicas-to-write"),n}function ed(t,e){let n=new Map([["quorum",String(e)]]),r=/^sentinel (down-after-milliseconds|failover-timeout|parallel-syncs) \S+ (\d+)$/gm;
    for(let[,o="",s=""]of t.matchAll(r))n.set(o,s);return n}function Kn(t,e){return[...t].flatMap(([n,r])=>{let o=e.get(n)??r;return o===r?[]:[{setting:n,found:o,expected:r}]})}
    function td(t,e){return!(t.get("flags")==="master"&&t.get("runid")!=="")||t.get(Zt)===String(ke(e))}var nd=5e3,qm=2e3,Km=9e5,Xm="keep-settings",Jn=class{constructor(e,n,r){this.context=e;this.transport=n;this.host=r;let{plan:o,settings:s}=e,i=a=>(0,zn.readFileSync)(
    (0,Qn.join)(s.configDir,a),"utf8");o.hasServer&&(this.expectedServer=Za(i("redis.conf"),o)),o.hasSentinel&&(this.expectedSentinel=ed(i("sentinel.conf"),s.quorum))}context;transport;host;checks=new j(
    nd);changes=new Map;expectedServer;expectedSentinel;hadForeignDownAfter=!1;wasRemoved=!1;get status(){let e=this.context.clock.now();return[...this.changes.values()].
    flatMap(({seenAt:n,...r})=>{let o=r.isRestored?Km:2*nd;return e-n<o?[r]:[]})}tick(e){return this.checks.startIfDue(e)&&Promise.all([this.checkServer(),this.checkSentinel()]).
    catch(n=>this.host.log(h("error",{},`restoring settings: ${n.message}`))),this.checks.due}async checkServer(){let e=this.transport.servers.link(this.context.plan.
    me);if(!this.expectedServer||e?.connectedSince===void 0)return;let n=await Xn(e,["CONFIG","GET",...this.expectedServer.keys()]);n.kind==="reply"&&await this.restore(
    e,["CONFIG","SET"],Kn(this.expectedServer,Te(n.reply)))}async checkSentinel(){let{plan:e,settings:n}=this.context,r=this.transport.sentinels.link(e.nearest);if(!this.
    expectedSentinel||r?.connectedSince===void 0)return;let[o,s]=await Promise.all([Xn(r,["SENTINEL","MASTER",n.masterName]),Xn(r,["SENTINEL","DEBUG"])]);if(s.kind===
    "reply"){let d=Kn(Te(n.sentinelDebug),Te(s.reply));await this.restore(r,["SENTINEL","DEBUG"],d)}if(o.kind==="reply"){let d=this.withoutAgentsChanges(this.expectedSentinel,
    Te(o.reply));await this.restore(r,["SENTINEL","SET",n.masterName],d)}let i=o.kind==="error"&&o.message.includes("No such master"),a=i&&this.wasRemoved;this.wasRemoved=
    i,a&&await this.handle({setting:"monitor",found:"none",expected:n.masterName},()=>this.monitorAgain())}withoutAgentsChanges(e,n){let r=n.get(Zt)!==e.get(Zt)&&!td(
    n,this.context.plan),o=r&&this.hadForeignDownAfter;return this.hadForeignDownAfter=r,Kn(e,n).filter(({setting:s})=>s!==Zt||o)}async monitorAgain(){let{dataDir:e,
    masterName:n,redisPort:r,quorum:o}=this.context.settings,s=(0,Qn.join)(e,"sentinel","sentinel.conf"),i=this.host.lastView();if(i){let{currentEpoch:a}=jn(await(0,Zn.readFile)(
    s,"utf8"),n),d=[`sentinel monitor ${n} ${i.master} ${r} ${o}`,`sentinel config-epoch ${n} ${i.epoch}`,`sentinel leader-epoch ${n} ${a}`];await(0,Zn.appendFile)(
    s,`
    ${d.join(`
    `)}
    `)}return this.host.killSentinel(),!0}async restore(e,n,r){for(let o of r){let s=async()=>(await Xn(e,[...n,o.setting,o.expected])).kind==="reply";await this.handle(
    o,s)}}async handle(e,n){let{settings:r,clock:o}=this.context,s=!(0,zn.existsSync)((0,Qn.join)(r.runDir,Xm))&&await n();this.changes.set(e.setting,{...e,isRestored:s,
    seenAt:o.now()}),this.host.log(h(s?"setting-restored":"setting-not-restored",e))}};function Xn(t,e){return new Promise(n=>t.ask(e,n,qm))}var rd=1e4,Qm=3e4,Jm=3e4,zm=6e4;function od(t,e){let{now:n,ordinal:r,seesMasterUp:o,others:s}=t,{killedAt:i}=e,a=(l,u)=>({memory:{since:u,killedAt:i},orders:[],
    why:l});if(i!==void 0&&n-i<zm)return a("the local Sentinel is restarting");if(!o)return a("the local Sentinel does not reply, considers the master down, or is i\
    n a failover");if(!s.some(l=>l.includes("master_down")))return a("the local Sentinel has no stale master_down vote");if(!s.every(l=>l.every(u=>u==="sentinel"||u===
    "master_down")))return a("waiting for the other Sentinels to be up");let c=e.since??n;return n-c<Qm+r*Jm?a("the local Sentinel has a stale master_down vote, and\
     restarts soon to clear it",c):{memory:{killedAt:n},orders:[{do:"end-sentinel"}],log:[h("sentinel-killed",{reason:"stale-votes"})],why:"the local Sentinel is re\
    starting"}}var er=class{constructor(e,n=od){this.host=e;this.decide=n}host;decide;why="not checked yet";memory={};schedule=new j(rd);tick(e){return this.schedule.startIfDue(
    e)&&this.host.sentinelRuns&&this.poll(),this.schedule.due}poll(){let{host:e}=this,{sentinels:n,nearest:r}=e.plan;e.askVotes(o=>{let s={now:e.now(),ordinal:n.indexOf(
    r),...o},{memory:i,orders:a,log:d=[],why:c}=this.decide(s,this.memory);this.memory=i,this.why=c;for(let l of d)e.log(l);for(let l of a)l.do==="end-sentinel"&&e.
    killSentinel()})}};var sd=1e3,tr=class{constructor(e,n,r,o){this.context=e;this.sentinels=n;this.isSentinelRunning=r;this.killSentinel=o}context;sentinels;isSentinelRunning;killSentinel;driver=new er(
    this);get why(){return this.driver.why}tick(e){return this.driver.tick(e)}get plan(){return this.context.plan}get sentinelRuns(){return this.isSentinelRunning()}now(){
    return this.context.clock.now()}log(e){this.context.log(e)}askVotes(e){let{plan:n,settings:r}=this.context,o=this.sentinels.link(n.nearest),s=!1;o?.ask(["SENTIN\
    EL","MASTER",r.masterName],i=>{s=i.kind==="reply"&&me(i.reply).master.flags.join(",")==="master"},sd),o?.ask(["SENTINEL","SENTINELS",r.masterName],i=>{let a=i.kind===
    "reply"?Sn(i.reply):[];e({seesMasterUp:s,others:a.map(({flags:d})=>d)})},sd)}};var or=require("node:fs/promises"),ad=require("node:path");var yt=require("node:fs/promises"),en=require("node:path");async function Wo(t,e){let n=e.find(s=>s.endsWith(".manifest")&&!s.startsWith("temp-"));if(n===void 0)
    return;let r,o=[];for(let s of(await(0,yt.readFile)((0,en.join)(t,n),"utf8")).split(`
    `)){let i=/^file "?(.+?)"? seq \d+ type ([bhi])\b/.exec(s);if(!i)continue;let a=(0,en.basename)(i[1]);i[2]==="b"?r=a:i[2]==="i"&&o.push(a)}return r===void 0&&o.
    length===0?void 0:{manifest:n,base:r,increments:o}}var gt="appendonlydir";async function id(t){let e=(0,en.join)(t,"redis",gt),n=await(0,yt.readdir)(e).catch(()=>[]);
    return(await Wo(e,n).catch(()=>{}))?.base??""}async function nr(t,e,n){let r=await(0,yt.open)(t,"r");try{let{buffer:o,bytesRead:s}=await r.read(Buffer.alloc(n),
    0,n,e);return o.subarray(0,s)}finally{await r.close()}}var rr=class{constructor(e){this.dataDir=e}dataDir;cached=new Map;async write(e,n){let r=n&&e==="outdated";if(this.cached.get(e)===n&&!r)return;let o=he(this.dataDir,
    e);r?await Ge(o,await id(this.dataDir)):(n?await(await(0,or.open)(o,"a",384)).close():await(0,or.rm)(o,{force:!0}),await Ut((0,ad.dirname)(o))),this.cached.set(
    e,n)}};var cd=require("node:fs"),ld=require("node:http");var dd=1e3,Zm=1e3,ef="/-/reload";function ud({exporter:t},e){t&&!(0,cd.existsSync)(t.passwordsFile)&&pd(t.passwordsFile,"{}",e)}var sr=class{constructor(e,n,r,o){
    this.settings=e;this.passwords=n;this.sentinelPasswords=r;this.log=o}settings;passwords;sentinelPasswords;log;written;needsReload=!1;triedAt=-1/0;isReloading=!1;tick(e){
    let{exporter:n}=this.settings;if(!n)return 1/0;let r=this.fileContent(),o=r!==this.written;return(o||this.needsReload)&&e-this.triedAt>=dd&&(this.triedAt=e,o&&pd(
    n.passwordsFile,r,this.log)&&(this.written=r,this.needsReload=!0),this.needsReload&&this.reload(n.port)),o||this.needsReload?this.triedAt+dd:1/0}fileContent(){let{
    local:e,redisPort:n,sentinelPort:r}=this.settings,o=Ee(this.settings)?"rediss":"redis",s={[n]:this.passwords.used,[r]:this.sentinelPasswords.used},i=Object.entries(
    s).flatMap(([a,d])=>{let{user:c,password:l}=L(this.settings,"exporter",d);return l===void 0?[]:[[`${o}://${c===void 0?"":`${c}@`}${e}:${a}`,l]]});return JSON.stringify(
    Object.fromEntries(i))}reload(e){if(this.isReloading)return;this.isReloading=!0;let{written:n}=this,r=s=>{this.isReloading=!1,s&&n===this.written&&(this.needsReload=
    !1)},o=(0,ld.get)({host:this.settings.local,port:e,path:ef,timeout:Zm,agent:!1});o.once("timeout",()=>o.destroy(new Error("no reply"))),o.once("error",()=>r(!1)),
    o.once("response",s=>{s.resume(),r(s.statusCode===200)})}};function pd(t,e,n){try{return $(t,e),!0}catch{return n(h("error",{},`volume: ${t} cannot be written, \
    so the exporter keeps using the previous passwords`)),!1}}var fd=1e4,tf=1e3,nf=2,rf=10,of=5,sf=5e3;function qo(){return{isLogged:!1,turn:0,settled:!1,rejectedBy:[],polls:0,surveyedAt:-1/0}}function hd(t,e,n){let{secret:r,
    used:o,accepted:s}=t;if(r.value===void 0)return af(e,r.fault??"the Secret cannot be read");let i=e.ignored===void 0?e:{...e,ignored:void 0};return r.value!==o&&
    r.value!==s?gd(i,o,r.value,"a new password"):r.value===s?df(t,i,s,n):cf(t,i,n)}function af(t,e){if(t.ignored===e)return Sd(t,"the Secret cannot be used");let n=[
    h("password-ignored",{reason:e},"; the previous password stays in use")];return{memory:{...t,ignored:e},orders:[],log:n,why:"the Secret cannot be used"}}function df(t,e,n,r){
    let{orders:o,log:s,memory:i}=yd(t,e,"accept"),{survey:a,now:d,ordinal:c,downAfter:l}=t;if(r&&o.push({do:"survey",password:n}),a?.password!==n||a.askedAt<=i.surveyedAt)
    return{memory:i,orders:o,log:s,why:"both passwords are accepted; checking that all members accept the new one"};let u={...i,surveyedAt:a.askedAt};if(a.masterAcceptsOnlyNew)
    return md(t,u,n,s,"the master accepts only the new password");let p=a.unanswered.length>0?i.unansweredSince??a.askedAt:void 0,m={...u,unansweredSince:p};if(a.rejectedBy.
    length>0)return{memory:{...m,turn:0},orders:o,log:s,why:`the new password is not accepted yet by ${a.rejectedBy.join(" ")}`};if(p!==void 0&&d-p<l+fd)return{memory:m,
    orders:o,log:s,why:`no reply from ${a.unanswered.join(" ")}`};let f=m.turn+1;return f<=nf*c?{memory:{...m,turn:f},orders:o,log:s,why:"waiting for this pod's tur\
    n"}:md(t,m,n,s,"all members accept the new password")}function cf(t,e,n){let r=e.step==="accept",s=t.accepted===void 0||r?{orders:[],log:[],memory:e}:yd(t,e,"us\
    e");return s.memory.settled||!t.parts.includes("sentinel")?r?Sd(s.memory,"the Secret was changed back"):{...s,isStable:t.accepted===void 0,why:t.accepted===void 0?
    "one password":"using the new password, and still accepting the old one"}:lf(t,s,n)}function lf(t,e,n){let r=[...e.orders],o=[...e.log??[]],{survey:s,used:i,downAfter:a}=t,
    d=e.memory;if(n&&(d={...d,polls:d.polls+1},(d.rejectedBy.length>0||d.seesDownSince!==void 0||d.polls%rf===of)&&r.push({do:"survey",password:i})),s?.password!==i||
    s.askedAt<=d.surveyedAt)return{memory:d,orders:r,log:o,why:"one password",isStable:!0};let{rejectedBy:c,unanswered:l}=s,u=d.rejectedBy.length>0&&d.rejectedBy.join(
    " ")!==c.join(" "),p=c.length===0&&l.length===0,m=p&&s.seesDown?d.seesDownSince??s.askedAt:void 0,f=m!==void 0&&s.askedAt-m>=sf;(u||f)&&(r.push({do:"reconnect-s\
    entinel"}),o.push(h("sentinel-reconnects",{reason:"new-password-accepted"})));let y=p&&!u&&!s.seesDown&&d.polls*tf>a+fd,S=c.length>0?`refused by ${c.join(" ")}`:
    "one password";return{memory:{...d,settled:y,rejectedBy:c,seesDownSince:f?void 0:m,surveyedAt:s.askedAt},orders:r,log:o,why:S,isStable:c.length===0}}function yd(t,e,n){
    let r=[],o=[];for(let a of t.parts)t.appliedSteps.get(a)!==n&&r.push({do:"apply-step",part:a,step:n});let s=e.step===n?e:{...e,step:n,isLogged:!1};if(r.length>0||
    s.isLogged)return{orders:r,log:o,memory:s};let i=t.parts.join(",");return o.push(n==="accept"?h("password-changed",{acceptedBy:i}):h("password-used",{by:i})),{orders:r,
    log:o,memory:{...s,isLogged:!0}}}function md(t,e,n,r,o){return{...gd(e,n,t.used,o),log:r}}function gd({surveyedAt:t},e,n,r){return{memory:{...qo(),surveyedAt:t},
    orders:[{do:"activate",used:e,accepted:n}],why:r}}function Sd(t,e){return{memory:t,orders:[],why:e}}var uf=1e3,pf=4,ir=class{constructor(e,n=hd){this.host=e;this.decide=n}host;decide;status={state:"rotating",text:"not checked yet"};memory=qo();applied=new Map;applying=new Set;survey;surveying=!1;schedule=new j(
    uf);generation=0;tick(e){return this.schedule.startIfDue(e)&&this.run(!0),this.schedule.due}run(e){let{host:n,applied:r,survey:o}=this,{plan:s,parts:i,secret:a}=n,
    {ordinal:d,downAfter:c}=s,l=e;for(let u=0;u<pf;u++){let{used:p,accepted:m}=n.active,f={now:n.now(),ordinal:d,parts:i,downAfter:c,secret:a,used:p,accepted:m,appliedSteps:r,
    survey:o},{memory:y,orders:S,log:v=[],why:E,isStable:N}=this.decide(f,this.memory,l),U=this.memory;this.memory=y,this.status={state:N?"stable":"rotating",text:E};
    for(let V of v)n.log(V);let F=S.find(V=>V.do==="activate");if(!F){for(let V of S)this.execute(V);return}if(!n.activate(F.used,F.accepted)){this.memory=U;return}
    this.generation++,r.clear(),l=!1}}execute(e){e.do==="apply-step"?this.apply(e.part,e.step):e.do==="reconnect-sentinel"?this.host.reconnectSentinel():e.do==="sur\
    vey"&&this.startSurvey(e.password)}apply(e,n){if(this.applying.has(e))return;this.applying.add(e);let{generation:r}=this;this.host.apply(e,n,o=>{this.applying.delete(
    e),!(!o||r!==this.generation)&&(this.applied.set(e,n),this.run(!1))})}startSurvey(e){if(this.surveying)return;this.surveying=!0;let{host:n,generation:r}=this,o=n.
    now();n.askAll(e,s=>{let i=(...c)=>s.filter(({kind:l})=>c.includes(l)).map(({who:l})=>l),a=c=>{if(this.surveying=!1,r!==this.generation)return;let l=i("silent",
    "refused","untrusted");this.survey={password:e,askedAt:o,rejectedBy:i("denied"),unanswered:l,...c},this.run(!1)},{used:d}=n.active;e===d?n.askSeesPeerDown(c=>a(
    {masterAcceptsOnlyNew:!1,seesDown:c})):s.some(({isMaster:c,kind:l})=>c&&l==="reply")?n.askMaster(d,c=>a({masterAcceptsOnlyNew:c==="denied",seesDown:!1})):a({masterAcceptsOnlyNew:!1,
    seesDown:!1})})}};var ar=require("node:fs"),wd=require("node:path");function de(t){let e;try{e=(0,ar.readFileSync)(t)}catch{return{missing:!0,fault:`${t} cannot be read. Add the missing key to the Secret`}}let n=e.toString("utf8");
    return Buffer.from(n,"utf8").equals(e)?e.some(r=>r<32||r===127)?{fault:"the Secret's value contains a line break or another control character. Create it with 'p\
    rintf %s' or --from-literal, because 'echo' adds a line break"}:n===""?{fault:"the Secret's value is empty. Set a password of at least one character"}:{value:n}:
    {fault:"the Secret's value is not UTF-8. Use a UTF-8 password, because clients would otherwise send different bytes"}}var bd="the Secret's password is missing. \
    Create the Secret, or add the key that is set in auth ('password' by default). The kubelet mounts the password within two minutes",oe=class t{constructor(e,n){this.
    path=e;this.current=n}path;current;static none(){return new t("",[void 0])}static load(e,n,r="passwords"){let o=(0,wd.join)(e,r),s=T(o);if(s)return new t(o,vd(s));
    if(n.value===void 0)return;let i=`${o}.${process.pid}`;ee(i,Ko([n.value]));try{(0,ar.linkSync)(i,o)}catch(a){if(a.code!=="EEXIST")throw a}finally{H(i)}return new t(
    o,vd(T(o)??Ko([n.value])))}get used(){return this.current[0]}get accepted(){return this.current[1]}activate(e,n){$(this.path,Ko([e,n])),this.current=[e,n]}redacted(e){
    return this.current.reduce((n,r)=>r?n.replaceAll(r,"***"):n,e)}};function Ko([t,e=""]){return`${t}
    ${e}
    `}function vd(t){let[e="",n=""]=t.split(`
    `);return[e,n===""?void 0:n]}var Xo=1e3;function Ad({settings:t,passwords:e,sentinelPasswords:n}){let{passwordFile:r,sentinelPassword:o}=t,s=o==="same",i=[];return r!==void 0&&i.push({of:s?
    "all":"servers",file:r,active:e}),typeof o=="object"&&i.push({of:"sentinels",file:o.file,active:n}),i}var dr=class{constructor(e,n,r,o,s){this.context=e;this.rotated=
    n;this.transport=r;this.seen=o;this.sentinelOrders=s}context;rotated;transport;seen;sentinelOrders;driver=new ir(this);get of(){return{all:"the topology",servers:"\
    the servers",sentinels:"the Sentinels"}[this.rotated.of]}get status(){return this.driver.status}tick(e){return this.driver.tick(e)}get plan(){return this.context.
    plan}get secret(){return de(this.rotated.file)}get active(){let{used:e="",accepted:n}=this.rotated.active;return{used:e,accepted:n}}get parts(){let{hasServer:e,
    hasSentinel:n}=this.plan;return[...e&&this.rotated.of!=="sentinels"?["server"]:[],...n?["sentinel"]:[]]}now(){return this.context.clock.now()}log(e){this.context.
    log(e)}activate(e,n){try{return this.rotated.active.activate(e,n),!0}catch{let{passwordsDir:r}=this.context.settings,o=`volume: the passwords in ${r} cannot be \
    written, so the previous password stays in use`;return this.log(h("error",{},o)),!1}}reconnectSentinel(){this.sentinelOrders.reconnect()}apply(e,n,r){let o=this.
    linkOf(e),s=this.commands(e,n);if(!o||s.length===0){r(o!==void 0);return}let i=[],a=({kind:d})=>{i.push(d)===s.length&&r(i.every(c=>c==="reply"))};for(let d of s)
    o.ask(d,a,Xo)}commands(e,n){let{settings:r,accounts:o}=this.context,{of:s}=this.rotated,{used:i,accepted:a}=this.active,d=m=>L(r,m,i).password??"",c=[`>${i}`,...a===
    void 0?[]:[`>${a}`]],l=e==="server"||s!=="servers",u=r.users?o.internalUserCommands(e):[["ACL","SETUSER","default",...c]],p=l?u:[];return n==="use"&&e==="server"&&
    p.push(["CONFIG","SET","masterauth",d("replication")]),n==="use"&&e==="sentinel"&&(s!=="servers"&&p.push(["SENTINEL","CONFIG","SET","sentinel-pass",d("sentinel")]),
    s!=="sentinels"&&p.push(["SENTINEL","SET",r.masterName,"auth-pass",d("sentinel")])),p}linkOf(e){let{plan:n}=this.context;return e==="server"?this.transport.servers.
    link(n.me):this.transport.sentinels.link(n.nearest)}askAll(e,n){let{plan:r,settings:o}=this.context,{of:s}=this.rotated,i=this.seen.get(r.nearest)?.view?.master,
    a=s==="sentinels"?[]:r.servers,d=s==="servers"?[]:r.sentinels,c=async(u,p,m)=>({who:`${u}:${p}`,kind:await this.ping(u,p,e),isMaster:m}),l=[...a.map(u=>c(u,o.redisPort,
    u===i)),...d.map(u=>c(u,o.sentinelPort,!1))];Promise.all(l).then(n)}askMaster(e,n){let{plan:r,settings:o}=this.context,s=this.seen.get(r.nearest)?.view?.master;
    s===void 0?n("silent"):this.ping(s,o.redisPort,e).then(n)}async ping(e,n,r){let{settings:o,endpointOf:s}=this.context,i={...s?.(e,n)??{host:e,port:n},...L(o,"ag\
    ent",r)};return(await Le(i,["PING"],Xo,Re)).kind}askSeesPeerDown(e){let n=this.linkOf("sentinel");if(!n||!this.plan.hasSentinel){e(!1);return}let{masterName:r}=this.
    context.settings,o=(i,a)=>new Promise(d=>{let c=["SENTINEL",i,r];n.ask(c,l=>d(l.kind==="reply"?a(l.reply).flatMap(u=>u.flags):[]),Xo)}),s=[o("MASTER",i=>[me(i).
    master]),o("REPLICAS",st),o("SENTINELS",Sn)];Promise.all(s).then(i=>e(i.flat().includes("s_down")))}};var mf=1e3,ff=1e3,cr=class{constructor(e,n,r,o){this.context=e;this.userPasswords=n;this.accounts=r;this.transport=o;this.poll()}context;userPasswords;accounts;transport;schedule=new j(
    mf);pending={server:new Set,sentinel:new Set};faults=new Map;get states(){return Object.fromEntries(this.userPasswords.users.map(e=>[e,this.stateOf(e)]))}tick(e){
    if(this.schedule.startIfDue(e)){this.poll();for(let n of this.parts())this.apply(n)}return this.schedule.due}stateOf(e){let n=this.userPasswords.hashesOf(e).length;
    return n===0?{state:"missing",text:"no password"}:n===1?{state:"stable",text:"one password"}:{state:"rotating",text:this.parts().some(o=>this.pending[o].has(e))?
    "two passwords, not applied yet":"two passwords"}}poll(){let{log:e,settings:n}=this.context;try{for(let{user:r,changed:o,fault:s}of this.userPasswords.refresh())
    if(this.logProblem(r,s),!!o){for(let i of this.parts())this.pending[i].add(r);this.userPasswords.hashesOf(r).length>1&&e(h("user-password-changed",{user:r,accepted:"\
    both"}))}}catch{e(h("error",{},`volume: the passwords in ${n.passwordsDir} cannot be written, so the previous passwords stay in use`))}}logProblem(e,n){if(this.
    faults.get(e)===n||(this.faults.set(e,n),n===void 0))return;let r=this.userPasswords.hashesOf(e).length===0?"the user cannot log in":"the previous password stay\
    s in use";this.context.log(h("user-password-ignored",{user:e,reason:n},`; ${r}`))}parts(){let{hasServer:e,hasSentinel:n}=this.context.plan;return[...e?["server"]:
    [],...n?["sentinel"]:[]]}apply(e){let{plan:n}=this.context,r=e==="server"?this.transport.servers.link(n.me):this.transport.sentinels.link(n.nearest);for(let o of this.
    pending[e]){let s=this.accounts.userPasswordCommand(o);r?.ask(s,({kind:i})=>{i==="reply"&&s.join()===this.accounts.userPasswordCommand(o).join()&&this.pending[e].
    delete(o)},ff)}}};var hf=5e3;function Md(t,e,n){if(t.server.state!=="running")return!1;let r=n!==void 0&&n>=t.server.since;if(e&&!r)return!0;let o=Math.max(t.now-hf,n??t.server.since),
    s=ne(t)>=o?M(t)?.role:void 0;if(s!=="master")return s==="replica";let{master:i,votes:a}=A(t,o);return i===t.plan.me&&a>=b(t.plan.sentinels.length)}var Ed=400,yf=2e3;function St(t,{among:e,since:n,linked:r,slow:o,downAfterMs:s=0}){let i=new Set(o),a=Math.max(n,t.now-yf),d,c;for(let l of e){let u=t.servers.get(
    l),p=w(u,a);if(!p){if(t.now-n>=Ed&&G(u,t.now,Ed)&&i.add(l),gf(t,l,a,t.now-n>=s))continue;d??=`no reply from ${l} yet`;continue}if(p.role!=="replica"||p.priority===
    0)continue;if(!r&&p.linkUp){d??=`${l} still replicates from the old master`;continue}let m=!c||p.offset>c.offset,f=c&&p.offset===c.offset&&i.has(c.address)&&!i.
    has(l);(m||f)&&(c={address:l,offset:p.offset})}return d!==void 0?{kind:"wait",why:d,slow:[...i]}:c?{kind:"found",...c}:{kind:"none"}}function gf(t,e,n,r){let o=t.
    servers.get(e);if(o?.contact==="refused"&&o.askedAt>=n)return!0;let s=t.sentinels.get(t.plan.nearest);return r&&s!==void 0&&s.replicasAt>=n&&(s.replicas?.get(e)??
    "").includes("down")}var Sf=2e3,Rd=1e3,Od=5e3,vf=500,wf=1e4;function ze(t,e,n,r,{followers:o=[],after:s}={}){let i=re(t,e,s);return{phase:"elect",chosen:n,offset:r,election:i,number:0,
    since:t.now,followers:o,detachOrders:[]}}function lr(t,e,n){if(e.phase==="elect"){let r=ge(t,e.election,n);if(r.outcome==="lost")return r;if(r.outcome==="pendin\
    g"){let s=e.followers.length>0?{servers:100,...r.needs}:r.needs;return{...r,needs:s,failover:{...e,election:r.election}}}let o={...e.election,epoch:r.epoch};return bf(
    t,{...e,election:o},n)}if(ht(t,e.election)){let{old:r,epoch:o}=e.election,s={...e,phase:"elect",election:re(t,r,o)};return Je(s,"this agent was stalled",{sentinels:0})}
    return e.phase==="leave"?Af(t,e):e.phase==="choose"?Mf(t,e,n):Ef(t,e,n)}function Je(t,e,n={},r=[]){return{outcome:"pending",failover:t,orders:r,needs:n,why:e}}function bf(t,e,n){
    let{followers:r}=e;if(r.length===0)return Qo(t,e,n);let o=r.find(a=>w(t.servers.get(a),e.since)?.role==="master");if(o!==void 0)return Qo(t,{...e,chosen:o},n);let s=r.
    map(a=>({do:"follow",server:a,master:a,number:n()})),i=s.map(({number:a})=>a);return Je({...e,phase:"leave",since:t.now,detachOrders:i},"detaching the replicas \
    from the old master",{},s)}function Af(t,e){let{now:n,results:r}=t,o=e.detachOrders.map(s=>r.get(s));return o.includes("failed")||n-e.since>=Rd?{outcome:"lost",
    why:"a replica did not confirm detaching from the old master"}:o.includes(void 0)?Je(e,"detaching the replicas from the old master"):Je({...e,phase:"choose",since:n},
    "comparing replication offsets",Pd)}var Pd={own:0,servers:0,sentinels:0};function Mf(t,e,n){let{since:r,followers:o}=e;if(o.some(c=>w(t.servers.get(c),r)?.role===
    "master")||Qt(t,r))return{outcome:"lost",why:"a Sentinel was elected in the meantime",again:Jt};let i=St(t,{among:o,since:r,linked:!0,slow:[]}),a=A(t,r).answered>=
    b(t.plan.sentinels.length);if(i.kind==="found"&&a)return Qo(t,{...e,chosen:i.address,offset:i.offset},n);if(i.kind==="none")return{outcome:"lost",why:"no replic\
    a is eligible for promotion"};let d=i.kind==="wait"?i.why:"querying the Sentinels again";return t.now-r>=Rd?{outcome:"lost",why:d}:Je(e,d,Pd)}function Qo(t,e,n){
    let{chosen:r}=e,o=n(),s={...e,phase:"promote",number:o,since:t.now};return Je(s,`promoting ${r}`,{},[{do:"follow",server:r,number:o}])}function Ef(t,e,n){let r=t.
    results.get(e.number),o=w(t.servers.get(e.chosen),e.since);if(r==="done"||o?.role==="master"){let{epoch:i}=e.election;return{outcome:"promoted",epoch:i,orders:vt(
    t,e.chosen,i,n())}}if(r==="refused")return{outcome:"lost",why:`${e.chosen} rejected the promotion`};if(t.now-e.since>=Sf)return{outcome:"lost",why:`${e.chosen} \
    does not reply`};let s=e.chosen===t.plan.me?{own:100}:{servers:100};return Je(e,`promoting ${e.chosen}`,s)}function vt({plan:t},e,n,r){let o=t.servers.filter(s=>s!==
    e);return[{do:"announce",master:e,epoch:n,number:r},...o.map(s=>({do:"follow",server:s,master:e}))]}function Se(t,e,n){return{chosen:e,epoch:n,since:t.now,announcedAt:t.
    now}}function ve(t,e,n){let{now:r,plan:o}=t,{chosen:s,epoch:i,since:a,announcedAt:d}=e,c=A(t,a);return c.epoch>=i&&c.votes>=b(o.sentinels.length)||r-a>=wf?{orders:[]}:
    r-d<vf?{promoted:e,orders:[]}:{promoted:{...e,announcedAt:r},orders:[{do:"announce",master:s,epoch:i,number:n()}]}}var Id=15e3,Rf=2e3,Of=150;function zo(t,e,n){let{now:r,plan:o}=t,{chosen:s,epoch:i,pausedAt:a}=e,d=Math.round(t.realNow-a),c=t.isProxied?r+Of:void 0,l=vt(t,s,i,
    n()),u=c===void 0?If(l,o.me):l.filter(p=>!Jo(p,o.me));return{memory:{...e,phase:"agree",epoch:i,since:r,lastMs:d,demoteAt:c,promoted:Se(t,s,i)},orders:[...u,{do:"\
    drop-clients"}],needs:{sentinels:0,servers:0},why:"announcing the new master",again:20}}function xd(t,e,n){let{since:r,demoteAt:o,chosen:s}=e;if(o!==void 0){let a="\
    waiting for the proxies to detect the new master";if(t.now<o)return{memory:e,orders:[],needs:{},why:a,again:o-t.now};let d={do:"follow",server:t.plan.me,master:s};
    return{memory:{...e,demoteAt:void 0},orders:[d,{do:"drop-clients"}],needs:{sentinels:0,servers:0},why:"replicating from the new master",again:20}}let i=_d(t,r);
    if(i)return Z(e,"switchover complete",[h("switchover-completed",{to:i,epoch:e.epoch,writesPausedMs:e.lastMs})]);if(t.now-r<Id){let a=e.promoted&&ve(t,e.promoted,
    n);return{memory:{...e,promoted:a?.promoted},orders:a?.orders??[],needs:{sentinels:50,servers:50},why:"waiting for the Sentinels to report the new master",again:20}}
    return Z(e,"the Sentinels do not agree",[h("switchover-unconfirmed",{reason:`sentinels-do-not-report-${e.chosen}`},", although it is the new master. Writes to t\
    his server stay paused")])}function ur(t,e,n,r){return{memory:{...e,phase:"by-sentinel",chosen:n,since:t.now},orders:[],needs:{sentinels:0,servers:0},why:"query\
    ing the Sentinels for the master",log:[h("sentinel-failover-requested",{reason:r})],again:20}}function Td(t,e,n){let{now:r,plan:o}=t,{since:s}=e,i=_d(t,s);if(i){
    let u=Math.round(t.realNow-e.pausedAt),p=Z({lastMs:u},"switchover complete",[h("switchover-completed",{to:i,by:"sentinel",writesPausedMs:u})]);return{...p,orders:[
    {do:"follow",server:o.me,master:i},{do:"drop-clients"},...p.orders]}}if(r-s>=Id)return Z(e,"the Sentinels did not agree",[h("switchover-failed",{reason:"sentine\
    ls-disagree"},"; writes stay paused, and the shutdown waits for the replicas")]);let a=A(t,s);if(Pf(t,e,a))return zo(t,e,n);let{askedFailoverAt:d}=e,l=(d===void 0||
    r-d>=Rf)&&a.master===o.me;return{memory:l?{...e,askedFailoverAt:r}:e,orders:l?[{do:"ask-failover"}]:[],needs:{sentinels:100,servers:100},why:"waiting for a Sent\
    inel to complete the failover",again:100}}function Pf(t,e,n){let{chosen:r,epoch:o,since:s,pausedUntil:i}=e,{plan:a}=t;if(o===void 0||t.realNow>=i||n.answered<b(
    a.sentinels.length)||n.epoch>=o||n.failoverInProgress)return!1;let d=c=>w(t.servers.get(c),s)?.role;return d(r)==="master"&&I(t).every(c=>c===r||d(c)!=="master")}
    function _d(t,e){let n=A(t,e);if(!(n.votes<b(t.plan.sentinels.length)||!n.master||n.master===t.plan.me))return w(t.servers.get(n.master),e)?.role==="master"?n.master:
    void 0}function Z({lastMs:t},e,n=[]){return{memory:{phase:"over",lastMs:t},orders:[{do:"release-hook"}],needs:{},why:e,log:n}}function Jo(t,e){return t.do==="fo\
    llow"&&t.server===e}function If(t,e){let[n,...r]=t.filter(s=>!Jo(s,e)),o=t.filter(s=>Jo(s,e));return[...n?[n]:[],...o,...r]}var kd=5e3,xf=150,Nd=500,Zo=2e3,Cd=1e4,Tf=3e3;function pr(t,e,n){if(t.stopRequestedAt===void 0){let{phase:r,lastMs:o}=e;return{memory:r===void 0?e:{lastMs:o},orders:[],
    needs:{},why:"no switchover was requested"}}return es(t,e,n)}function es(t,e,n){let{now:r}=t;if(e.phase==="over")return{memory:e,orders:[],needs:{},why:"the pod\
     may stop"};let o=e.phase===void 0?{phase:"begin",since:r,lastMs:e.lastMs}:e;if(!ts(o)&&o.phase!=="by-sentinel"&&Vn(t))return Z(o,"the server has exited",o.phase===
    "begin"?[]:[h("switchover-interrupted",{reason:"server-exited"})]);switch(o.phase){case"begin":return _f(t,o);case"elect":return Nf(t,o,n);case"pause":return Cf(
    t,o);case"catch-up":return Lf(t,o,n);case"promote":return Df(t,o,n);case"agree":return xd(t,o,n);case"by-sentinel":return Td(t,o,n)}}function we({phase:t}){return t!==
    void 0&&t!=="begin"}function ts({phase:t}){return t==="promote"||t==="agree"}function _f(t,e){let{now:n,plan:r}=t,{since:o}=e,s=w(P(t),o),i={own:20,servers:20,sentinels:0};
    if(!s)return n-o<Zo?{memory:e,orders:[],needs:i,why:"querying the local server",again:50}:Z(e,"the server does not reply",[h("switchover-skipped",{reason:"serve\
    r-unresponsive"},"; stopping without a switchover")]);if(s.role!=="master")return Z(e,"not master");let a=[];for(let d of I(t)){let c=t.servers.get(d),l=w(c,o);
    if(l)Ld(l,r.me)&&l.linkUp&&!l.syncing&&a.push(d);else if(!kf(c,n,o)&&n-o<Zo)return{memory:e,orders:[],needs:i,why:`querying ${d}`,again:50}}return a.length===0?
    Z(e,"no replica to promote",[h("no-eligible-replica",{},": no replica is connected and eligible for promotion; stopping without a switchover")]):ns(t,e,a)}function ns(t,{
    lastMs:e},n){let{now:r,plan:o}=t;return{memory:{lastMs:e,phase:"elect",since:r,candidates:n,election:re(t,o.me)},orders:[],needs:{sentinels:0},why:"electing",log:[
    h("switchover-started",{from:o.me,to:n.join(",")})],again:20}}function Ld(t,e){return t.role==="replica"&&t.priority>0&&t.master===e}function kf(t,e,n){return e-
    n>=Nd&&G(t,e,Nd)?!0:t!==void 0&&t.askedAt>=n&&(z(t)||t.contact==="refused")}function Nf(t,e,n){let r=ge(t,e.election,n);if(r.outcome==="pending")return{memory:{
    ...e,election:r.election},orders:r.orders,needs:r.needs,why:r.why,again:20};let o=n(),s=r.outcome==="elected"?r.epoch:void 0,i=Math.max(Cd,t.plan.grace-Cd);return{
    memory:{...e,phase:"pause",epoch:s,number:o,since:t.now,pausedAt:t.realNow,pausedUntil:t.realNow+i},orders:[{do:"pause",ms:i,number:o}],needs:{},why:"pausing wr\
    ites",...r.outcome==="lost"&&{log:[h("switchover-not-elected",{reason:r.why.replaceAll(" ","-")})]},again:20}}function Cf(t,e){let n=t.results.get(e.number);return n===
    "done"?{memory:{...e,phase:"catch-up",since:t.now},orders:[],needs:{own:0,servers:0},why:"writes are paused",again:5}:n===void 0&&t.now-e.since<Zo?{memory:e,orders:[],
    needs:{},why:"pausing writes",again:20}:Z(e,"writes cannot be paused",[h("switchover-skipped",{reason:n==="refused"?"pause-refused":"pause-unconfirmed"},"; stop\
    ping without a switchover")])}function Lf(t,e,n){let{now:r}=t,{since:o,candidates:s,epoch:i}=e,a=w(P(t),o),d=r-o,c={memory:e,orders:[],needs:{own:0,servers:0},why:"\
    waiting for a replica to catch up",again:10};if(!a)return d<kd?c:Z(e,"the server does not reply",[h("switchover-failed",{reason:"server-unresponsive"})]);let l=s.
    filter(m=>{let f=w(t.servers.get(m),o);return f!==void 0&&Ld(f,t.plan.me)&&f.offset>=a.offset}),u=l.includes(s[0])||d>=xf?l[0]:void 0;if(!u){if(d<kd)return c;let m=[
    h("switchover-failed",{reason:"no-replica-caught-up"},"; writes stay paused, and the shutdown waits for the replicas")];return Z(e,"no replica caught up",m)}if(t.
    realNow>=e.pausedUntil-Tf)return Z(e,"the write pause is about to expire",[h("switchover-failed",{reason:"pause-expiring"})]);if(i===void 0||ht(t,e.election))return ur(
    t,e,u,"not-elected");let p=n();return{memory:{...e,phase:"promote",chosen:u,epoch:i,number:p,since:r},orders:[{do:"follow",server:u,number:p}],needs:{},why:`pro\
    moting ${u}`,again:20}}function Df(t,e,n){let{now:r,results:o}=t,{chosen:s,since:i}=e,a=o.get(e.number),d=w(t.servers.get(s),i)?.role==="master";return ht(t,e.election)?
    ur(t,e,s,"agent-stalled"):a==="done"||d?zo(t,e,n):r-i<2e3&&a!=="refused"?{memory:e,orders:[],needs:{servers:50},why:`promoting ${s}`,again:20}:ur(t,e,s,"replica\
    -not-promoted")}var jf=500,Ff=3e3;function Dd(t,e,n,r,o){let{plan:s,now:i}=t;if(M(t)?.role!=="master"||r)return{memory:{},orders:[],needs:{},why:"no promotion by a Sentinel"};if(e.
    since===void 0){if(n===void 0)return{memory:{},orders:[],needs:{},why:"no promotion by a Sentinel"};let f=o();return{memory:{since:i,old:n,number:f},orders:[{do:"\
    ask-given-votes",old:n,number:f}],needs:{allReplicas:0},why:"promoted; querying the Sentinels' votes",again:50}}let{since:a,old:d,number:c}=e;if(i-a>Ff)return{memory:{},
    orders:[],needs:{},why:"too late to announce the promotion; the Sentinels will detect it on their own"};let l=new Map;for(let{vote:f}of t.sentinels.values()){if(f?.
    order!==c||f.epoch<=0||f.leader==="*")continue;let y=`${f.leader} ${f.epoch}`,S=l.get(y)??{votes:0,leader:f.leader,epoch:f.epoch};S.votes++,l.set(y,S)}let u=[...l.
    values()].find(({votes:f})=>f>=b(s.sentinels.length));if(!u)return{memory:e,orders:[],needs:{},why:"no majority has voted yet",again:100};let p=s.sentinelIds.indexOf(
    u.leader),m=p<0?void 0:t.sentinels.get(s.sentinels[p]??"");return m?m.replicasAt<a?{memory:e,orders:[],needs:{allReplicas:0},why:"querying the elected Sentinel",
    again:50}:(m.replicas?.get(s.me)??"").includes("promoted")?{memory:{},orders:vt(t,s.me,u.epoch,o()),needs:{sentinels:100},why:"announced the promotion",log:[h("\
    promotion-announced",{epoch:u.epoch,elected:`${p}`,oldMaster:d})]}:{memory:e,orders:[],needs:{allReplicas:100},why:"the elected Sentinel is promoting another re\
    plica",again:100}:$f(t,e,u.epoch,o)}function $f(t,e,n,r){let{plan:o,now:s}=t,{since:i,old:a}=e,d={sentinels:100,servers:100},c=m=>({memory:e,orders:[],needs:d,why:m,
    again:100}),l=A(t,i);if(l.epoch>=n)return{memory:{},orders:[],needs:{},why:"the promotion has already been announced"};if(s-i<jf||l.answered<b(o.sentinels.length))
    return c("promoted by an agent");let u=t.servers.get(a);if(w(u,i)?.role==="master")return c("the old master is still up");let p=G(u,s)||u?.contact==="refused"&&
    u.askedAt>=i;return!w(u,i)&&!p?c(`querying ${a}`):{memory:{},orders:vt(t,o.me,n,r()),needs:{sentinels:100},why:"another agent promoted this server without annou\
    ncing it; announced the promotion to the Sentinels",log:[h("promotion-announced",{epoch:n,elected:"agent",oldMaster:a})]}}var jd=500;function Fd(t,e,{phase:n},r){let{now:o}=t,{state:s,since:i}=t.server,a=n==="over"?i:e.stopping;if(!(r||n==="catch-up"||n==="by-sentinel"||a===i)||s!==
    "running"||P(t)?.info?.role!=="master")return{memory:e.closedAt===void 0&&e.stopping===a?e:{stopping:a},orders:[],needs:{},why:"writes are not paused"};let c=e.
    closedAt??o,l=c+jd-o;return l>0?{memory:{closedAt:c,stopping:a},orders:[],needs:{},why:"writes are paused",again:l}:{memory:{closedAt:o,stopping:a},orders:[{do:"\
    free-sentinels"}],needs:{},why:"writes are paused",again:jd}}function tn(t={}){return{durable:{seenAsMaster:!1,linked:!1,fenced:!1,patient:!1,...t},numbers:0,start:{},maintenance:{},cutOff:{},fence:{},lease:{},nodeLoss:{},
    clientRedirect:{},staleRole:{},hang:{},busy:{},demotion:{},crash:{slow:[]},announcement:{},disagreement:{},foreignMaster:{},takeover:{},stuck:{raised:"unknown"},
    candidacy:{},switchoverPhase:{},switchover:{},resume:{},held:{},sentinel:{hadDataRecorded:!1},busyLoop:{everyMs:1e3,seenAt:-1/0},waiting:{since:-1/0},incarnationId:{},
    chain:{},feederOrder:{},promotion:{}}}var Uf=8e3,rs=25;function Ud(t,e){let n=t.sentinelCpu,r={cpu:e.everyMs};if(!t.plan.hasSentinel||t.sentinel.state!=="running")return{memory:e,orders:[],needs:{},
    why:"no Sentinel is running"};if(!n||n.at<=e.seenAt)return{memory:e,orders:[],needs:r,why:"no new CPU sample"};if(n.percent<rs)return{memory:{everyMs:1e3,seenAt:n.
    at},orders:[],needs:{cpu:1e3},why:"CPU usage is normal"};if(!e.isBusy)return{memory:{...e,isBusy:!0,seenAt:n.at},orders:[],needs:r,why:"CPU usage is high; the S\
    entinel may be in a busy loop"};let o=Math.min(Uf,e.everyMs*2);return{memory:{everyMs:o,seenAt:n.at,isBusy:!0},orders:[{do:"reconnect-sentinel"}],needs:{cpu:o},
    why:"the Sentinel is in a busy loop",log:[h("sentinel-reconnects",{reason:"busy-loop",cpuPercent:Math.round(n.percent)})]}}function g(t,e,n=Vf){return{memory:t,orders:[],needs:n,why:e}}var Vf={};function ce({orders:t,needs:e,why:n,log:r,again:o},s){return{memory:s,orders:t,needs:e,why:n,
    log:r,again:o}}function Ze(t,e){let n,r,o=[],s=[],i=[];for(let a of I(t)){let d=t.servers.get(a),c=w(d,e);c?c.role==="master"?n??=a:c.priority>0&&(r??=a):t.now-e>=1e3&&G(d,t.now)?
    s.push(a):!d||d.askedAt<e?i.push(a):z(d)?o.push(a):d.contact!=="refused"&&i.push(a)}return{master:n,promotable:r,opaque:o,silent:s,unknown:i}}var os=1e3,Vd=1e3,Hf=1e3,Gf=3e3;function Bd(t,e,n,r){let{now:o,plan:s}=t;if(e.failover)return rn(t,e,e.failover,"master-down",r);let i=M(t);if(e.promoted&&i)return ss(
    t,e,e.promoted,r);if(i?.role!=="replica"||i.priority===0)return{memory:nn,orders:[],needs:{},why:"not a replica that is eligible for promotion"};if(Xe(i)&&!n)return{
    memory:nn,orders:[],needs:{},why:"the master is reachable"};let a={sentinels:200,own:500},d=pt(i,s.me)?A(t,o-os).master:i.master;if(d===void 0)return{memory:nn,
    orders:[],needs:a,why:"the Sentinels report no master",again:100};let c=[...t.sentinels.values()].map(u=>R(u,o-os));if(c.some(u=>u?.elected))return{memory:nn,orders:[],
    needs:a,why:"a Sentinel was elected for a failover",again:200};let l=c.filter(u=>u?.master===d&&(u.subjectivelyDown||u.objectivelyDown)).length;return l<b(s.sentinels.
    length)?{memory:nn,orders:[],needs:a,why:`${l} Sentinels consider the master down`,again:100}:Yf(t,e,d,a,r)}function Yf(t,e,n,r,o){let{now:s,plan:i}=t,a=e.downSince??
    s,d={...e,downSince:a};if(e.notBefore!==void 0&&s<e.notBefore)return{memory:d,orders:[],needs:r,why:"the last election failed",again:100};let c=i.servers.filter(
    v=>v!==n),l={...r,servers:50,own:50,replicas:300},u=Math.max(a,s-os);if(c.some(v=>w(t.servers.get(v),u)?.role==="master"))return{memory:d,orders:[],needs:{...r,
    servers:200},why:"another server is already master",again:200};let p=St(t,{among:c,since:a,linked:!0,slow:[],downAfterMs:Gf});if(p.kind==="wait")return{memory:d,
    orders:[],needs:l,why:p.why,again:50};if(p.kind==="none")return{memory:d,orders:[],needs:l,why:"no replica is eligible for promotion",again:200};if(p.address!==
    i.me){let v=e.deferredSince??s,E=`${p.address} is more up to date`;if(s-v<Hf)return{memory:{...d,deferredSince:v},orders:[],needs:l,why:E,again:200}}let m=c.filter(
    v=>w(t.servers.get(v),u)),f=w(t.servers.get(n),u)?.role==="master",y=m.filter(v=>t.servers.get(v)?.info?.priority!==0);if(i.strict&&f&&y.length<b(i.servers.length))
    return{memory:d,orders:[],needs:{...r,servers:200},why:"no failover: the master still replies, and too few promotable replicas are reachable",again:200};let S=ze(
    t,n,p.address,p.offset,{followers:m});return rn(t,d,S,"master-down",o)}var nn={};function ss(t,e,n,r){let{promoted:o,orders:s}=ve(t,n,r),i=o?{sentinels:200}:{};
    return{memory:{...e,promoted:o},orders:s,needs:i,why:`promoted ${n.chosen}`,again:200}}function rn(t,e,n,r,o){let{now:s}=t,i=lr(t,n,o);if(i.outcome==="pending")
    return{memory:{...e,failover:i.failover},orders:i.orders,needs:{own:100,...i.needs},why:i.why,again:50};let a={...e,failover:void 0,notBefore:s+Vd};if(i.outcome===
    "lost"){let c=s+(i.again??Vd),l=i.why.replaceAll(" ","-");return{memory:{...a,notBefore:c,lost:i.why},orders:[],needs:{sentinels:200},why:i.why,log:e.lost===i.why?
    []:[h("failover-failed",{to:n.chosen,reason:l})],again:200}}let d=n.election.old;return{memory:{...a,promoted:Se(t,n.chosen,i.epoch),lost:void 0},orders:i.orders,
    needs:{own:0,sentinels:100},why:`promoted ${n.chosen}`,log:[h("failover-completed",{to:n.chosen,epoch:i.epoch,offset:n.offset,reason:r,oldMaster:d})]}}var Wf=1e4,on=2500;function Yd(t,e,n){let{candidacy:r,durable:o}=e;if(r.failover){let i=rn(t,r,r.failover,"most-up-to-date",n);return ce(i,{candidacy:i.memory,durable:o})}
    let s=M(t);if(r.promoted&&s){let i=ss(t,r,r.promoted,n);return ce(i,{candidacy:i.memory,durable:o})}return s?.role!=="replica"||s.linkUp?Hd(e,"not a candidate"):
    o.candidate?Kf(t,e,s,n):o.linked?Hd(e,"has been connected to its master before"):qf(t,e,s)}function Hd(t,e){return{memory:Object.keys(t.candidacy).length===0?t:
    {...t,candidacy:{}},orders:[],needs:{},why:e}}function qf(t,e,n){let{plan:r,now:o}=t,s=Ze(t,Math.max(t.server.since,o-on)),i=t.servers.get(n.master),a=w(i,o-on),
    d=z(i)||a!==void 0&&a.role==="master",c=s.promotable!==void 0||s.opaque.length>0&&!t.promoteOrdered;if(n.syncing||d||s.master||c)return{memory:{...e,candidacy:{}},
    orders:[],needs:{servers:500},why:"its master is up"};let l=e.candidacy.waitingSince??o,u={waitingSince:l},p=t.promoteOrdered&&s.unknown.length===0;if(o-l<r.whenAbandonedAfter&&
    !p){let y=r.whenAbandonedAfter/1e3,S=`the master ${n.master} is down, and this replica has never connected to it. The replica becomes a candidate for promotion \
    after ${y} s`;return{memory:{...e,candidacy:u},orders:[],needs:{servers:500},why:S,again:500}}let m=Un(t),f=p?{reason:"manual-promotion"}:{reason:"never-connect\
    ed-to-master",afterMs:r.whenAbandonedAfter};return{memory:{candidacy:{},durable:{...e.durable,candidate:{position:m}}},orders:[{do:"show-position",position:m}],
    needs:{},why:"becoming a candidate for promotion",log:[h("candidate",{master:n.master,position:Kt(m),...f})]}}function Kf(t,e,n,r){let{plan:o,now:s}=t,{candidacy:i,
    durable:a}=e,d=i.candidateSince??s,c=A(t,s-on),l=Xf(i,c.master,s),u={...i,waitingSince:void 0,candidateSince:d,reported:l},p=v=>({memory:{candidacy:u,durable:a},
    orders:[],needs:{positions:1e3,sentinels:1e3,servers:500},why:v,again:500});if(i.notBefore!==void 0&&s<i.notBefore)return p("the last election failed");if(n.loading)
    return p("loading data from disk");let m=Ze(t,Math.max(t.server.since,s-on));if(m.master)return p(`${m.master} is master`);if(l&&l.master!==o.me&&!Qf(t.servers.
    get(l.master),l.since))return p(`querying ${l.master}, which the Sentinels report as master`);if(m.unknown.length>0)return p(`querying ${m.unknown.join(" ")}`);
    if(t.promoteOrdered)return Gd(t,e,u,l?.master??n.master,n,r,"manual-promotion");let f=Jf(t),y=b(o.servers.length);if(f.count<y)return p(`only ${f.count} of ${o.
    servers.length} servers are up and eligible for promotion, and ${y} are required`);if(c.answered<b(o.sentinels.length))return p(`only ${c.answered} Sentinels re\
    ply`);let S=f.exact<y||(f.position?.epoch??0)<c.epoch;return o.whenAbandoned==="promote-if-certain"&&S?p(`it is unknown which server has every confirmed write (${f.
    exact} of ${o.servers.length} servers have an exact position, and ${y} are required; the newest is from epoch ${f.position?.epoch??0}, and the Sentinels are in \
    epoch ${c.epoch}). Bring the last master back, or accept data loss and run promote (see the runbook)`):s-d<Wf?p("waiting for more candidates to start"):f.best!==
    o.me?p(`${f.best} is the most up-to-date candidate`):Gd(t,e,u,l?.master??n.master,n,r,"most-up-to-date")}function Gd(t,e,n,r,o,s,i){let a=ze(t,r,t.plan.me,o.offset),
    d=rn(t,n,a,i,s),c=e.durable.candidate?.position,l=h("candidate-chosen",{reason:i,position:c&&Kt(c),loss:"writes-only-on-unavailable-servers"});return{...d,memory:{
    candidacy:d.memory,durable:e.durable},log:[l,...d.log??[]]}}function Xf({reported:t},e,n){if(e!==void 0)return t?.master===e?t:{master:e,since:n}}function Qf(t,e){
    return t!==void 0&&(t.contact==="answered"?t.infoAt:t.askedAt)>=e}function Jf(t){let e=0,n=0,r,o;for(let s of t.plan.servers){let i=t.servers.get(s);if(!i?.position||
    i.positionAt<t.now-on||i.contact==="refused")continue;let{position:a}=i;e++,a.epoch>0&&n++,(!o||ba(a,o)>0)&&(r=s,o=a)}return{count:e,exact:n,best:r,position:o}}var zf=1e3,Wd=1e4,Zf=2e3,eh=6e5,qd=500;function Kd(t,e){let{now:n,plan:r}=t,o=M(t);if(o?.role!=="master"||r.minReplicas===0)return g(th,"this server is not a ma\
    ster, or minReplicasToWrite is 0");let s=r.downAfter+zf;if(o.replicas.filter(({online:f,lagMs:y})=>f&&y<s).length>=r.minReplicas)return g(is(e,!0),"enough repli\
    cas are connected");if(!e.hadReplicas)return g(e,"no replica has connected yet");let a={own:1e3,sentinels:qd};if(r.sentinels.filter(f=>!G(t.sentinels.get(f),n)).
    length>=b(r.sentinels.length))return g(is(e),"a majority of the Sentinels is reachable",a);let{sentAt:c,droppedAt:l=Number.NEGATIVE_INFINITY}=e,u=c===void 0||n-
    c>=eh;if(!u&&n-c>=Wd)return g(is(e),"isolated: clients were redirected to the other side of the partition",a);let p=u&&r.hasSentinel?[{do:"end-sentinel"}]:[],m=n-
    l>=Zf;return m&&p.push({do:"drop-clients"}),{memory:{hadReplicas:!0,sentAt:u?n:c,droppedAt:m?n:l,isSentinelStopped:!0},orders:p,needs:a,why:"isolated: redirecti\
    ng clients to the other side of the partition",log:u?[h("clients-redirected",{seconds:Wd/1e3,reason:"master-isolated"})]:void 0,again:qd}}var th={};function is(t,e=t.
    hadReplicas){return t.isSentinelStopped||e!==t.hadReplicas?{hadReplicas:e,sentAt:t.sentAt}:t}var nh=500,rh=1e3;function Xd(t,e,n,r){let{now:o,plan:s}=t;if(!Vn(t))return{memory:e.goneAt===void 0?e:{slow:[],lastMs:e.lastMs},orders:[],needs:{},why:"the ser\
    ver is running"};let i=e.goneAt??o,a=e.goneAt===void 0?{...e,goneAt:i}:e;if(r)return{memory:a,orders:[],needs:{},why:"a switchover is in progress"};if(a.failover)
    return as(t,a,n);if(a.promoted){let{promoted:v,orders:E}=ve(t,a.promoted,n),N=v?{sentinels:200}:{};return{memory:{...a,promoted:v},orders:E,needs:N,why:`${a.promoted.
    chosen} was promoted`,again:200}}let d=R(t.sentinels.get(s.nearest),Math.max(i,o-500)),c={nearest:100};if(!d)return{memory:a,orders:[],needs:c,why:"querying the\
     nearest Sentinel",again:100};if(d.master!==s.me)return{memory:{slow:[],goneAt:i,lastMs:e.lastMs},orders:[],needs:{},why:`the nearest Sentinel reports ${d.master}\
     as master`};if(o-i>s.downAfter+2e3)return{memory:a,orders:[],needs:{},why:"leaving the failover to the Sentinels and the other agents"};if(a.notBefore!==void 0&&
    o<a.notBefore)return{memory:a,orders:[],needs:c,why:"the last election failed",again:100};let l=I(t),u=Math.max(i,o-rh),p=v=>w(t.servers.get(v),u),m=l.find(v=>p(
    v)?.role==="master"),{ordered:f}=a;if(m!==void 0&&m===f?.chosen){let v=ze(t,s.me,m,p(m)?.offset??0,{after:f.epoch});return as(t,{...a,failover:v},n)}if(m!==void 0)
    return{memory:a,orders:[],needs:{...c,servers:200},why:`${m} is already master`,again:200};let y=St(t,{among:l,since:i,linked:!1,slow:a.slow});if(y.kind==="wait")
    return{memory:{...a,slow:y.slow},orders:[],needs:{...c,servers:20,replicas:500},why:y.why,again:20};if(y.kind==="none")return{memory:a,orders:[],needs:{...c,servers:200},
    why:"no replica is eligible for promotion",again:200};let S=ze(t,s.me,y.address,y.offset,{after:f?.epoch});return as(t,{...a,failover:S},n)}function as(t,e,n){let{
    now:r}=t,o=e.failover,s=lr(t,o,n);if(s.outcome==="pending")return{memory:{...e,failover:s.failover},orders:s.orders,needs:{own:100,...s.needs},why:s.why,again:50};
    let i={...e,failover:void 0};if(s.outcome==="lost"){let{phase:d,chosen:c,election:l}=o,u=d==="promote"?{chosen:c,epoch:l.epoch}:e.ordered;return{memory:{...i,notBefore:r+
    nh,lost:s.why,ordered:u},orders:[],needs:{nearest:100},why:s.why,log:e.lost===s.why?[]:[h("failover-failed",{to:o.chosen,reason:s.why.replaceAll(" ","-")})],again:100}}
    let a=Math.round(r-(e.goneAt??r));return{memory:{...i,promoted:Se(t,o.chosen,s.epoch),lastMs:a},orders:s.orders,needs:{sentinels:200},why:`${o.chosen} was promo\
    ted`,log:[h("failover-completed",{to:o.chosen,epoch:s.epoch,offset:o.offset,reason:"server-exited",afterMs:a})]}}var oh=200,Qd=1500,sh=5e3,ih=3e3,ah=1e3;function Jd(t,e,n,r){let s=r!==void 0&&M(t)?.role==="master"?dh(t,r):e.lastPromotion,i=ch(t,e,n,s,r);return s===void 0?i:
    ce(i,{...i.memory,lastPromotion:s})}function dh(t,e){return{from:e,epoch:A(t,t.now-sh).epoch,at:t.now}}function ch(t,e,n,r,o){let{plan:s,now:i}=t,a=M(t);if(!a)return{
    memory:{},orders:[],needs:{},why:"no server"};if(!n)return{memory:{},orders:[],needs:{},why:"a switchover is in progress"};let d=a.role==="master",c=f=>f===void 0||
    f===s.me||f===a.master;if(!d&&c(R(t.sentinels.get(s.nearest),i-Qd)?.master))return{memory:{},orders:[],needs:{},why:"the nearest Sentinel reports no other maste\
    r"};let l=A(t,i-Qd);if(!(l.votes>=b(s.sentinels.length))||c(l.master))return{memory:{},orders:[],needs:d?{}:{sentinels:200},why:"no majority of the Sentinels re\
    ports another master"};let p=l.master;return!s.servers.includes(p)&&(d||p!==o)?{memory:{},orders:[],needs:{},why:`the Sentinels report ${p} as master, but it is\
     not a member of this topology`}:d&&r?.from===p&&l.epoch<=r.epoch&&i-r.at<s.failoverTimeout?{memory:{},orders:[],needs:{sentinels:500},why:"the Sentinels do not\
     report this server as master yet"}:lh(t,e,{info:a,master:p,epoch:l.epoch,followed:o})}function lh(t,e,n){let{plan:r,now:o}=t,{info:s,master:i,epoch:a,followed:d}=n,
    c=s.role==="master",l=e.master===i&&e.since!==void 0?e.since:o,{orderedAt:u}=e,p={since:l,master:i,orderedAt:u};if(u!==void 0&&o-u<ah)return{memory:p,orders:[],
    needs:{own:100},why:`sent REPLICAOF ${i}`,again:100};let m={own:100,sentinels:100,servers:100},f=pt(s,r.me)&&i===(d??i);if(f&&o-l<Od)return{memory:p,orders:[],needs:m,
    why:`this replica detached from ${i} for an election; waiting for the result`,again:100};let y=A(t,l+oh),S=y.votes>=b(r.sentinels.length)&&y.master===i,v=w(t.servers.
    get(i),l)?.role==="master",E=w(P(t),l)===s,N=r.strict&&c&&o-l>=ih;return!S||!E||!(v||N||f)?{memory:p,orders:[],needs:m,why:`the Sentinels report ${i} as master;\
     checking again`,again:50}:{memory:{orderedAt:o},orders:[{do:"follow",server:r.me,master:i},...c?[{do:"drop-clients"}]:[]],needs:{own:0},why:c?`replaced by ${i}`:
    `replicating from ${i}`,log:[h(c?"demote":"follow",{newMaster:i,epoch:a})]}}var ds=5e3,cs=1e3,uh=ds+1e3,ph=1e4;function Zd(t,e,n,r){let{now:o,plan:s}=t,i=(S,v={})=>({memory:zd,orders:[],needs:v,why:S});if(M(t)?.role!=="master")return i(
    "not master");if(!n)return i("a failover or switchover is in progress");if(e.announced){let{promoted:S,orders:v}=ve(t,e.announced,r);return{memory:S?{announced:S}:
    zd,orders:v,needs:{sentinels:S?200:ds},why:"re-elected",again:200}}let a=mh(t),d=[...a.keys()].filter(S=>S!==s.me),c=a.get(s.me)??0;if(c===0||d.length===0)return i(
    "the Sentinels agree",{sentinels:ds});let l=e.since??o,u={...e,since:l},p=`the Sentinels report different masters in the same epoch: ${d.join(" and ")} and ${s.
    me}`,m=(S,v=u)=>({memory:v,orders:[],needs:{sentinels:cs,servers:cs},why:S});if(e.election===void 0){if(o-l<ph)return m(p);let S=fh(t,c>=b(s.sentinels.length)?[]:
    d);if(S!==void 0){let v=`${s.me},${d.join(",")}`,E=`${v} ${S}`;return{...m(`${S} may also be master`,{...u,logged:E}),log:e.logged===E?[]:[h("sentinels-disagree",
    {reported:v,reason:`${S}-may-be-master`})]}}}let f=ge(t,e.election??{...re(t,s.me),isRepair:!0},r);if(f.outcome==="pending"){let{election:S,orders:v,needs:E,why:N}=f;
    return{memory:{...u,election:S},orders:v,needs:E,why:N,again:50}}if(f.outcome==="lost")return m(f.why,{...u,election:void 0,since:o});let{epoch:y}=f;return{memory:{
    announced:Se(t,s.me,y)},orders:[{do:"announce",master:s.me,epoch:y,number:r()}],needs:{sentinels:100},why:"re-elected",log:[h("disagreement-resolved",{epoch:y,reported:`${s.
    me},${d.join(",")}`})]}}var zd={};function mh(t){let e=-1,n=new Map;for(let r of t.sentinels.values()){let o=R(r,t.now-uh);if(o){if(o.failoverInProgress)return new Map;
    o.epoch<e||(o.epoch>e&&n.clear(),e=o.epoch,n.set(o.master,(n.get(o.master)??0)+1))}}return n}function fh(t,e){let{plan:n,now:r,servers:o}=t,s=i=>w(o.get(i),r-2*
    cs);return I(t).find(i=>s(i)?.role==="master")??e.find(i=>s(i)?.master!==n.me)}var Oe=250,ls=250,us=1500,hh=500,ec=6e3,yh=1e3,ps=1e3,gh=700,tc=5e3;function nc(t,e,n){let{plan:r,now:o}=t,{fence:s,durable:i}=e;if(!i.fenced&&(!(r.strict||r.detectNodeLoss)||
    r.minReplicas===0))return{memory:e,orders:[],needs:{},why:"fencing is off in this topology"};let a=M(t);if(!a)return{memory:mr(e),orders:[],needs:{},why:"no ser\
    ver"};if(a.role!=="master")return i.fenced?sc(e,"no longer master"):{memory:mr(e),orders:[],needs:{},why:"not master"};if(!n)return{memory:i.fenced?ic(e):mr(e),
    orders:[],needs:{},why:"a switchover is in progress"};if(i.fenced)return wh(t,e,a);let d=vh(t,a);if(d.replicas>=r.minReplicas)return Sh(t,e);let{sentinelsRepliedAt:c}=s,
    l=fr,u="too few replicas confirm writes, but a majority of the Sentinels replies";if(c!==void 0&&o-c<Oe)return{memory:e,orders:[],needs:l,why:u,again:Oe-(o-c)};
    let p=s.unconfirmedSince??o,m=Mh(t,p);return m>=b(r.sentinels.length)?{memory:{fence:{sentinelsRepliedAt:o},durable:i},orders:[],needs:l,why:u,again:Oe}:o-p<ls||
    d.askedAt<p?{memory:{fence:{unconfirmedSince:p},durable:i},orders:[],needs:{confirmed:0,sentinels:o-p,own:Oe},why:"too few replicas confirm writes; querying the\
     Sentinels",again:50}:rc(t,e,m,"replicas-and-sentinel-majority-unreachable")}function Sh(t,e){let{plan:n,now:r,sentinels:o,server:s}=t,i={memory:mr(e),orders:[],
    needs:fr,why:"enough replicas confirm writes"};if(!n.strict||r-s.since<tc)return i;let a=R(o.get(n.nearest),r-us);if(a?.master!==n.me||!(hr(a)||ut(a)))return i;
    let{pingOverdueSince:d=r}=e.fence,c=u=>{let p=R(u,r-us);return p?.master!==n.me?!1:hr(p)&&u.viewAt>=r-ls?!0:u.viewAt<d+ls?!1:ut(p,Math.max(p.downAfter??0,n.downAfter)-
    n.downAfter/2)};if([...o.values()].filter(c).length>=n.sentinels.length)return rc(t,e,n.sentinels.length,"no-sentinel-reaches-master");let l=r-d>n.downAfter?Oe:
    50;return{memory:{fence:{pingOverdueSince:d},durable:e.durable},orders:[],needs:{...fr,sentinels:l},why:"the nearest Sentinel gets no reply from the master; que\
    rying the other Sentinels",again:l}}function rc({plan:t,now:e},{durable:n},r,o){return{memory:{fence:{fencedAt:e,pausedAt:e},durable:{...n,fenced:!0}},orders:[{
    do:"pause",ms:t.downAfter+ec}],needs:oc,why:"isolated: writes are paused",log:[h("fenced",{replying:r,sentinels:t.sentinels.length,reason:o})],again:200}}function vh(t,e){
    let{confirmed:n,now:r,confirmPendingSince:o=r}=t;if(r-o>=hh)return{askedAt:r,replicas:0};if(n&&r-n.askedAt<us)return n;let s=e.replicas.filter(({online:i,lagMs:a})=>i&&
    a<=ps).length;return{askedAt:P(t)?.infoAt??-1/0,replicas:s}}var fr={confirmed:Oe,own:1e3},oc={own:200,sentinels:200};function wh(t,e,n){let{plan:r,now:o}=t,{fencedAt:s=o,
    pausedAt:i}=e.fence,a=P(t)?.infoAt??s,d=n.replicas.filter(({online:v,lagMs:E})=>v&&a-E-ps>=s).length,c=Math.max(s+1,o-ps),l=A(t,c),u=l.answered===0||l.master===
    r.me&&!l.failoverInProgress,p=u&&d>=r.minReplicas?e.fence.replicasConnectedSince??o:void 0,m=bh(t,c)>=b(r.sentinels.length),f=p!==void 0&&o-p>=tc&&!Ah(t,c);if(e.
    durable.switchoverEpoch===void 0&&(u&&m||f))return sc(e,"no longer isolated");let S=i===void 0||o-i>=yh;return{memory:{fence:{fencedAt:s,pausedAt:S?o:i,replicasConnectedSince:p},
    durable:e.durable},orders:S?[{do:"pause",ms:r.downAfter+ec}]:[],needs:oc,why:"isolated: writes are paused",again:200}}function sc(t,e){return{memory:ic(t),orders:[
    {do:"unpause"}],needs:fr,why:e,log:[h("fence-lifted")]}}function bh(t,e){let n=Math.max(gh,t.plan.downAfter/2),r=0;for(let o of t.sentinels.values()){let s=R(o,
    e);(s!==void 0&&!hr(s)&&s.heardMs<=n||!s&&z(o)&&o.askedAt>=e)&&r++}return r}function Ah(t,e){return[...t.sentinels.values()].some(n=>{let r=R(n,e);return r!==void 0&&
    hr(r)})}function hr({subjectivelyDown:t,objectivelyDown:e}){return t||e}function Mh(t,e){let n=0;for(let{contact:r,askedAt:o}of t.sentinels.values())o>=e&&r!=="\
    refused"&&r!=="silent"&&r!=="unknown"&&n++;return n}function mr(t){return Object.keys(t.fence).length===0?t:{...t,fence:{}}}function ic({durable:t}){return{fence:{},
    durable:{...t,fenced:!1}}}var ac=2500,Eh=1e3,Rh=32,ms={sentinels:200,servers:200};function dc(t,e,n,r){let{now:o,plan:s}=t,i=M(t);if(i?.role!=="master")return g(Oh,"not master");let a=Ph(
    t,e,i),{master:d,votes:c}=A(t,o-ac),{newReplicas:l}=a;if(d===void 0||s.servers.includes(d)||l?.includes(d)||!n){let p=a.wasReported||d===s.me&&c>=b(s.sentinels.
    length);return g({wasReported:p,newReplicas:l},"no repair is needed")}if(!a.wasReported)return g(a,`${d} is not a known member, but may be a new server that was\
     promoted before this agent started`);if(a.since===void 0){let p=[h("foreign-master",{master:d})];return{...g({...a,since:o},`${d} is not a member`,{servers:0}),
    log:p,again:50}}let u=a.election?void 0:Ih(t,a.since,a.notBefore);return u!==void 0?{...g(a,u,ms),again:200}:xh(t,a,d,r)}var Oh={};function Ph({plan:t},e,n){let{
    newReplicas:r}=e;for(let{address:o}of n.replicas)t.servers.includes(o)||r?.includes(o)||(r=[...r??[],o].slice(-Rh));return r===e.newReplicas?e:{...e,newReplicas:r}}
    function Ih(t,e,n=e){let{now:r,plan:o}=t;if(r<n)return"waiting for the result of the last election";let s=Math.max(e,r-ac);if(Ze(t,s).unknown.length>0)return"as\
    king the other servers for their master";let i=I(t).flatMap(d=>w(t.servers.get(d),s)??[]);return i.some(({master:d})=>d!==o.me)?"at least one other server is no\
    t a replica of this server":i.filter(({linkUp:d})=>d).length+1<b(o.servers.length)?"this server and its connected replicas are not a majority of the servers":void 0}
    function xh(t,e,n,r){let{now:o,plan:s}=t,i=ge(t,e.election??{...re(t,s.me),isRepair:!0},r);if(i.outcome==="pending"){let{election:d,orders:c,needs:l,why:u}=i;return{
    memory:{...e,election:d},orders:c,needs:l,why:u,again:50}}let a={...e,election:void 0,notBefore:o+Eh};return i.outcome==="lost"?g(a,i.why,ms):{memory:a,orders:[
    {do:"announce",master:s.me,epoch:i.epoch,number:r()}],needs:ms,why:`replaced ${n} in the Sentinels`,log:[h("foreign-master-replaced",{master:n,epoch:i.epoch})]}}var yr=6e4,Th=500,_h=5e3,fs=50,kh=20;function gr(t,e,n){let{plan:r,now:o}=t,s=P(t);if(t.server.state!=="running"||!s||s.contact==="refused")return{memory:e,orders:[],
    needs:{},why:"the server is not listening"};let{confirmPendingSince:i}=t,{answeredAt:a=Number.NEGATIVE_INFINITY}=s,c=i!==void 0&&i>a?o-i:0;if(s.pendingSince===void 0)
    return{memory:e,orders:[],needs:c>=150?{own:100}:{},why:"the server replies"};let l=o-s.pendingSince,u=l>=Th?Math.max(l,c):l,p=r.strict&&n?r.maxLag:yr,m={orders:[],
    needs:{},why:"waiting for the server's reply",again:fs};if(u<p-2*fs)return{...m,memory:e};let f=Nh(t,e),y={...e,runs:f};return u<p||o-f.since<fs?{...m,memory:y}:
    e.killedAt!==void 0&&o-e.killedAt<_h?{memory:y,orders:[],needs:{},why:"the server was killed",again:200}:{memory:{killedAt:o},orders:[{do:"end-server"}],needs:{},
    why:"the server hangs",log:[h("server-killed",{silentMs:Math.round(u),limitMs:p,reason:"unresponsive"})]}}function Nh({now:t,realNow:e},{runs:n}){let r=e-t;return n!==
    void 0&&r-n.stalledMs<kh?n:{since:t,stalledMs:r}}var wt="/incarnation",cc="x-signature";var Sr=["new","receiving","promoting","active"];var K={agents:2e3};function se(t){return t.servers[0]}function Q(t){return t.hasServer&&t.ordinal===0}function je({servers:t,sentinels:e,me:n}){return[...new Set(
    [...t,...e])].filter(r=>r!==n)}function be({phase:t}){return t==="promoting"||t==="active"}function sn(t,e=Number.NEGATIVE_INFINITY){return je(t.plan).filter(n=>{
    let r=t.incarnation.peers.get(n);return!r||r.askedAt<e||be(r.record)})}function At(t){let e=t.flatMap(n=>n?.site??[]);return e.find(({version:n})=>e.every(r=>r.
    version<=n))}function lc(t){let{record:e,isSaving:n}=t.incarnation;return n?g(void 0,"writing the topology's phase to the volume",K):e?.phase==="receiving"?Dh(t,e):Ch(t)?_({
    phase:"active"},"volume-in-use"):e?Lh(t,e):!t.plan.hasServer||t.server.state==="waiting"?_({phase:"new"},"empty-volume"):g(void 0,"inspecting the volume",K)}function ys({
    incarnation:t}){let e=[t.record,...[...t.peers.values()].map(({record:n})=>n)];return t.mayReceive||e.some(n=>n?.id!==void 0&&!be(n))}function Ch({data:t,server:e,
    sentinelState:n}){return t.there||e.state==="running"||n.configEpoch>0||n.hadData}function Lh(t,e){let{plan:n,incarnation:r}=t,o=[...r.peers.values()].map(u=>u.
    record),s=o.find(be);if(s)return _({...s,phase:"active",hasReceived:void 0},"peer-is-active");if(!ys(t))return g(void 0,"no data is expected",K);let i=sn(t);if(i.
    length>0)return hs(`the volume is empty; waiting for the agents at ${i.join(" ")} to report whether the topology already has data`);if(!Q(n))return uc(t,e)??hs(
    "waiting for the agent of server 0 to propose an ID for the new data set");if(e.id===void 0)return _({phase:"new",id:r.unusedId},"proposed");let a=je(n).filter(
    u=>r.peers.get(u)?.record.id!==e.id);if(a.length>0)return hs(`the agents at ${a.join(" ")} have not accepted the ID of the new data set`);let d=o.map(({load:u})=>u),
    c=d.find(u=>u?.state==="complete")??d.find(u=>u!==void 0),l=At(o);return _({phase:"receiving",id:e.id,load:c,hasReceived:!0,site:l},"all-members-agree")}function Dh(t,e){
    let{plan:n,incarnation:r}=t,o=[...r.peers.values()].map(d=>d.record).filter(be),s=o.length===je(n).length,i=o.find(({id:d})=>d===e.id||s);if(i){let{load:d=e.load,
    promotedOffset:c,site:l}=i,u=Q(n)?"promoting":"active";return _({...e,phase:u,load:d,promotedOffset:c,site:l},"peer-is-active")}let a=r.peers.get(se(n))?.record;
    return a?.phase==="receiving"&&a.id===e.id&&JSON.stringify(a.load)!==JSON.stringify(e.load)?{..._({...e,load:a.load},"copying the load record"),log:[]}:uc(t,e)??
    g(void 0,"receiving",K)}function uc(t,e){let n=t.incarnation.peers.get(se(t.plan))?.record;if(n?.id===void 0||n.id===e.id||sn(t).length>0)return;let[r,o]=[n.load??
    e.load,At([n,e])];return _({phase:"receiving",id:n.id,load:r,hasReceived:!0,site:o},"joining-server-0")}function hs(t){return g(void 0,t,K)}function _(t,e){return{
    memory:void 0,orders:[{do:"save-incarnation",record:t}],needs:K,why:e,log:[h("incarnation",{phase:t.phase,id:t.id,reason:e})]}}var jh=5e3,Fh=6e4;function pc(t,e){let{incarnation:n,now:r}=t,o=M(t),s=n?.record;if(!n||s?.phase!=="active"||!o)return g(Mt,"no active server");if(n.isSaving)return g(
    e,"writing the ID of the data set to the volume");let i=c=>n.peers.get(c)?.record.id;if(o.role==="master"){if(s.id!==void 0)return g(Mt,"the master has an ID fo\
    r its data set");let c=e.askingSince??r,l=I(t).map(i).find(Boolean),u=I(t).every(p=>n.peers.has(p));return!l&&!u&&r-c<jh?g({askingSince:c},"asking",K):{..._({...s,
    id:l??n.unusedId},l?"id-from-peer":"first-id"),memory:Mt}}if(!o.linkUp)return g(Mt,"no link to a master");let{checked:a}=e;if(a?.master===o.master&&r-a.at<Fh)return g(
    e,"the ID of the data set is current");let d=i(o.master);return d===void 0?g(Mt,"querying the master",K):d!==s.id?{..._({...s,id:d,migration:void 0},"id-from-ma\
    ster"),memory:Mt}:g({checked:{master:o.master,at:r}},"the ID of the data set is current")}var Mt={};var vr=100,Et=1e3,mc=200,$h=50,Uh=1e4,Vh=2,Bh=.7,gs=2500;function wr(t,e,n){let r=M(t);return r?r.role==="master"?Hh(t,e,r,n):Yh(t,e,r):{memory:{maintenance:e.maintenance.
    role===void 0?e.maintenance:{...e.maintenance,role:void 0,file:void 0},durable:e.durable},orders:[],needs:{own:mc},why:"no server is running"}}function Hh(t,{maintenance:e,
    durable:n},r,o){let s=[],i=[],a=fc(t.plan,e,r,!0,!1);s.push(...a.orders),e.role!=="master"&&(s.push({do:"set-fact",fact:"first-start",holds:!1}),n.candidate&&s.
    push({do:"show-position"}),r.priority!==0&&(s.push({do:"set-priority",value:0}),i.push(h("priority",{value:0,reason:"master"})))),t.promoteOrdered&&s.push({do:"\
    forget-promote"});let d=e.mark,c="master";if(t.plan.persistent&&o&&!r.loading){let m=A(t,t.now-gs),f=m.master===t.plan.me&&m.votes>=b(t.plan.sentinels.length),y=Math.
    max(1,m.epoch),S=d&&ne(t)-d.at>=Et*Bh,v=r.replicas.filter(({online:F})=>F).map(({address:F})=>F),E=d?.replicas.length!==v.length||v.some(F=>!d?.replicas.includes(
    F)),N=d&&t.now-d.at>=Uh,U=!d||d.epoch!==y||S&&(r.changes!==d.changes||E)||N;f&&U&&(s.push({do:"mark",epoch:y,offset:r.offset,id:t.incarnation?.record?.id}),d={epoch:y,
    changes:r.changes+Vh,replicas:v,at:t.now},c="master, position mark written")}let l=n.seenAsMaster&&!n.candidate&&!n.linked,u={maintenance:{role:"master",followed:e.
    followed,file:a.holds,mark:d},durable:l?n:{...n,seenAsMaster:!0,candidate:void 0,linked:!1}},p=Gh(t)?$h:Et;return{memory:u,orders:s,needs:{own:Et,sentinels:p},why:c,
    log:i}}function Gh({now:t,plan:e,sentinels:n}){let r=R(n.get(e.nearest),t-gs);return r?.master!==e.me?!1:[...n.values()].some(o=>{let s=R(o,t-gs);return s!==void 0&&
    s.epoch<r.epoch})}function Yh(t,{maintenance:e,durable:n},r){let o=[],s=[],i=r.linkUp&&!r.syncing&&!r.loading,a=i||n.candidate?Et:mc,d={own:Wh(t)?0:a,nearest:Et},
    {raisedAt:c}=e,l=n.seenAsMaster||!n.linked||e.role==="replica"&&e.file===void 0,u=fc(t.plan,e,r,i,l);o.push(...u.orders),i&&(n.candidate&&o.push({do:"show-posit\
    ion"}),t.promoteOrdered&&o.push({do:"forget-promote"}),r.priority===0&&!n.cutOff&&(c===void 0||ne(t)-c>=Et/2)&&(o.push({do:"set-priority",value:vr}),s.push(h("p\
    riority",{value:vr,reason:"in-sync"})),c=t.now));let p=n.seenAsMaster||i&&(!n.linked||n.candidate);return{memory:{maintenance:{role:"replica",followed:pt(r,t.plan.
    me)?e.followed:r.master,file:u.holds,raisedAt:c},durable:p?{...n,seenAsMaster:!1,linked:n.linked||i,candidate:i?void 0:n.candidate}:n},orders:o,needs:d,why:i?"r\
    eplica in sync":"replica not in sync",log:s}}function fc({persistent:t},{file:e},n,r,o){let s=n.loading&&n.syncing,i=e==="copying"||e==="outdated";return t&&(s||
    r&&n.rewriting&&o&&!i)?{orders:e==="copying"?[]:[{do:"set-fact",fact:"outdated",holds:!0}],holds:s?"copying":"outdated"}:i&&(!r||n.rewriting)?{orders:[],holds:"\
    outdated"}:r?e==="complete"||n.rewriting?{orders:[],holds:e??"unknown"}:{orders:["incomplete","outdated"].map(d=>({do:"set-fact",fact:d,holds:!1})),holds:"compl\
    ete"}:{orders:[],holds:void 0}}function Wh(t){let e=t.sentinels.get(t.plan.nearest);return e?.view?.master===t.plan.me&&e.viewAt>=ne(t)}var ws=2e3,Pe=500,qh=5e3;function hc(t,{cutOff:e,durable:n}){if(t.server.state!=="running"||n.candidate)return g(br(n),"no replica is running");let r=M(t);if(!r)
    return g({cutOff:Ar,durable:n},"querying the local server");if(r.role!=="replica")return g(br(n),"not a replica");if(Xe(r))return g(br(n),"the master is reachab\
    le");let o={own:Pe,servers:Pe,sentinels:Pe};return{...(n.cutOff?Xh:Kh)(t,{cutOff:e,durable:n},r),needs:o}}function Kh(t,{cutOff:e,durable:n},r){let{now:o,plan:s}=t,
    i=vs(t,"sentinels")<b(s.sentinels.length)&&vs(t,"servers")<b(s.servers.length),a=s.strict&&!r.linkUp&&(w(t.servers.get(r.master),o-2*Pe)?.role==="master"||yc(t,
    r));if(!(i||a)||r.priority===0)return g({cutOff:Ar,durable:n},"the master is unreachable");let d=e.isolatedSince??o;return o-d<ws?{...g({cutOff:{isolatedSince:d},
    durable:n},i?"no other member replies":"the master replies, but the replication link is down"),again:Pe}:Ss(t,0,Ar,{...n,cutOff:!0},"isolated")}function Xh(t,{cutOff:e,
    durable:n},r){let{now:o,plan:s}=t,{orderedAt:i}=e,a=i===void 0||ne(t)-i>=Pe,d=(f,y)=>r.priority>0&&a?Ss(t,0,{reconnectedSince:y},n,"isolated"):{...g({cutOff:{orderedAt:i,
    reconnectedSince:y},durable:n},f),again:Pe};if(vs(t,"sentinels")<b(s.sentinels.length))return d("isolated");let c=I(t).map(f=>w(t.servers.get(f),o-ws));if(c.some(
    f=>f&&(f.role==="master"||f.offset>r.offset)))return d("this replica was isolated, and another server is more up to date");if(s.strict&&yc(t,r))return d("its ma\
    ster is running, but a certificate error prevents a connection");let u=e.reconnectedSince??o,p=c.filter(f=>f!==void 0).length+1>=b(s.servers.length);if(!p&&o-u<
    qh)return d("this replica was isolated, and is waiting for servers that may be more up to date",u);let m=p?"most-up-to-date":"no-better-replica-reachable";return a?
    r.priority>0?g(br(n),m):Ss(t,vr,{reconnectedSince:u},n,m):{...g({cutOff:{orderedAt:i,reconnectedSince:u},durable:n},m),again:Pe}}function Ss(t,e,n,r,o){return{memory:{
    cutOff:{...n,orderedAt:t.now},durable:r},orders:[{do:"set-priority",value:e}],needs:{},why:o,log:[h("priority",{value:e,reason:o})],again:Pe}}function yc({servers:t},{
    master:e}){return t.get(e)?.contact==="untrusted"}var Ar={};function br(t){return{cutOff:Ar,durable:t.cutOff?{...t,cutOff:void 0}:t}}function vs(t,e){let n=0;for(let r of t[e].
    values())r.contact!=="refused"&&(r.answeredAt??-1/0)>=t.now-ws&&n++;return n}var bs=700,Qh=5e3,Jh=10;function Mr(t,e,n,r,o){let s=a=>g({lease:e,mustFence:!1},a);if(!t.plan.detectNodeLoss)return s("leases are off in this topology");let i=M(
    t)?.role==="master";if(zh(t,e)){let a=i&&r,d=a?[h("fenced",{reason:"lease-expired"})]:[];return{...g({lease:{refuses:!0},mustFence:a},"the lease expired"),log:d,
    again:1}}if(!i||!r){let a="not a writable master",{number:d,refuses:c}=e;return d===void 0&&(i||!c)?s(a):{memory:{lease:i?{refuses:c}:{},mustFence:!1},orders:[{
    do:"end-lease",mayWrite:!i}],needs:{},why:a}}return e.refuses?{...g({lease:{},mustFence:!1},"the fence is lifted"),orders:[{do:"end-lease",mayWrite:!0}],again:1}:
    Zh(t,e,n,o)}function zh({results:t,realNow:e},{number:n,endsAt:r=1/0}){return n!==void 0&&(t.get(n)==="done"||e>r)}function Zh(t,e,n,r){let{confirmed:o,plan:s,now:i,
    realNow:a}=t,d={confirmed:Oe},c=a-i;if(e.stalledMs===void 0||c-e.stalledMs>Jh){let f={lease:{...e,verifiedAt:i-1,stalledMs:c},mustFence:!1};return g(f,"the agen\
    t has just started or stalled; waiting for the replicas to confirm a new write",{confirmed:0})}let l=o&&o.replicas>=s.minReplicas?o.askedAt:-1/0,u=Math.max(l,n.
    sentinelsRepliedAt??-1/0),p=Math.floor(bs-(i-u));if(u<=(e.verifiedAt??-1/0)||p<Oe)return g({lease:e,mustFence:!1},"checking that the replicas confirm writes",d);
    let m=r();return{memory:{lease:{verifiedAt:u,number:m,stalledMs:c,endsAt:a+p},mustFence:!1},orders:[{do:"hold-lease",ms:p,refuseMs:Qh,number:m}],needs:d,why:"th\
    e lease is renewed"}}var gc=350,ey=bs+200,ty=3e3,Er=50,ny=10,Sc=200,vc=400;function wc(t,e,n){let{plan:r,now:o,lease:s}=t;if(!r.detectNodeLoss)return g(e,"node loss detection is off\
     in this topology");let i=M(t),a=i?.role==="replica"&&i.master!==r.me?i.master:void 0,d=a===e.master?e.since:o;if(a===void 0||s===void 0||a!==e.master||o-s.renewedAt<
    gc){let l=[],{restoredAt:u}=e;return(Rr(e)||ry(t,e))&&(l.push({do:"set-down-after",ms:r.downAfter,of:"own"}),u=o),{memory:{master:a,since:d,restoredAt:u},orders:l,
    needs:sy,why:"the master is reachable"}}if(Rr(e))return g(e,"the master's node was reported as lost",bc);if(e.probeResult)return g(e,e.probeResult);let c=Math.max(
    s.steadySince,d??o);return s.renewedAt-c<ty?g(e,"the master's lease is too new to be used for node loss detection"):oy(t,e,a,o-s.renewedAt,n)}function ry({sentinels:t,
    plan:e},{restoredAt:n=-1/0}){return R(t.get(e.nearest),n+Sc)?.downAfter===vc}function oy(t,e,n,r,o){let{plan:s,now:i,results:a}=t,{probes:d=[]}=e,c=d.map(({number:y})=>a.
    get(y)).find(y=>y!==void 0);if(c!==void 0){let y=c==="done"?"the master's node responds":"probing the master's node failed with a network error";return g({...e,
    probeResult:y},y)}let l=d.filter(({at:y})=>i-y>=Sc).length;if(r>=ey&&l>=ny)return{memory:{...e,declaredLostAt:i},orders:[{do:"set-down-after",ms:vc,of:"own"}],needs:bc,
    why:"the master's node is lost",log:[h("node-lost",{master:n,silentMs:Math.round(r),attempts:d.length})],again:Er};let u="probing the master's node",p=d.at(-1)?.
    at??Number.NEGATIVE_INFINITY;if(i-p<Er)return{...g(e,u),again:Er-(i-p)};let m=o(),f=s.sentinels[s.servers.indexOf(n)]??n;return{memory:{...e,probes:[...d,{number:m,
    at:i}]},orders:[{do:"probe",machine:f,number:m}],needs:{},why:u,again:Er}}var sy={lease:gc},bc={sentinels:50,own:50};function Rr({declaredLostAt:t}){return t!==
    void 0}var As=1500;function Fe({observed:t,reported:e},n,r){let{data:o}=t;return{memory:{...n,startedAt:t.now},orders:[{do:"set-fact",fact:"incomplete",holds:!1},...t.
    promoteOrdered?[{do:"forget-promote"}]:[],...iy(t),{do:"start-server",as:"master",setAside:o.fault!==void 0}],needs:{},why:`starting as master: ${r.reason}`,log:[
    h("start-master",{epoch:e.epoch,...r,...Rt(o.fault)})]}}function iy(t){let{incarnation:e}=t;if(!e||q(t))return[];let{unusedId:n,record:r}=e;return[{do:"save-inc\
    arnation",record:{phase:"active",id:n,site:r?.site}}]}function Ms({observed:t,reported:e},n,r){let{data:o}=t,s=Un(t),i=t.plan.servers.includes(n)?n:t.plan.me;return{
    memory:{startedAt:t.now},orders:[...q(t)?[]:[{do:"set-fact",fact:"incomplete",holds:!0}],{do:"start-server",as:"candidate",master:i,position:s,setAside:o.fault!==
    void 0}],needs:{},why:"starting as a candidate",log:[h("start-candidate",{master:n,epoch:e.epoch,position:Kt(s),...r,...Rt(o.fault)})]}}function Rt(t){return t===
    void 0?{}:{movedAside:`damaged-file (${t})`}}function k(t,e,n=200){return{memory:t,orders:[],needs:{sentinels:n,servers:n,own:As},why:e,again:100}}var ay=5e3,dy=3e4,cy=200;function Ac(t,e){let{now:n,plan:r,server:o}=t,{orderedAt:s=Number.NEGATIVE_INFINITY}=e,i=M(t),a=t.incarnation.record?.site?.role;if(i?.
    role==="master"&&(a==="demoted"||a==="fenced"))return ly(t,e,a);if(s>=o.since&&n-s<ay)return g(e,"an order is under way");if(o.state==="waiting")return py(t);if(!i||
    i.loading)return g({},"the server is not available");let d=i.role==="master"||i.master!==se(r)&&!Ae(t,i),c=Ae(t,i)&&!i.linkUp&&!i.syncing&&!t.incarnation.pending;
    if(!d&&!c)return g({},"the server replicates from server 0, or from the process that imports data");let l=e.faultySince??n;if(d){if(a&&uy(t,i,l))return g({faultySince:l},
    "draining",{servers:200});if(sn(t,l).length>0||ne(t)<l)return g({faultySince:l},"asking for a promotion")}else if(n-l<dy)return g({faultySince:l},"waiting for t\
    he feeder");let u=d?"not-promoted":"feeder-lost";return{memory:{orderedAt:n},orders:[{do:"follow",server:r.me,master:se(r)}],needs:{},why:u,log:[h("follow",{master:se(
    r),reason:u})]}}function ly({now:t,plan:e},n,r){let{stoppedAt:o=Number.NEGATIVE_INFINITY}=n,s={...g(n,"stopping writes",{own:20}),again:20};return t-o<cy?s:{...s,
    memory:{stoppedAt:t},orders:[{do:"follow",server:e.me,master:e.me},{do:"drop-clients"},{do:"unpause"}],log:[h("demote",{reason:`site-${r}`})]}}function uy(t,e,n){
    let{plan:r,servers:o}=t,s=w(o.get(e.master),n);if(e.linkUp&&(!s||s.role==="master"||s.offset>e.offset))return!0;if(Q(r)||e.role==="master")return!1;let i=w(o.get(
    se(r)),n);return!i||i.role==="master"||i.master!==se(r)&&r.servers.includes(i.master)}function Ae({plan:t},e){return Q(t)&&e?.role==="replica"&&!t.servers.includes(
    e.master)}function py(t){let{data:e,plan:n,now:r}=t;if(e.there&&e.foreign)return g({},`${e.fault}`);let o=se(n),s=q(t)?[]:[{do:"set-fact",fact:"incomplete",holds:!0}];
    return s.push({do:"start-server",as:"replica",master:o,setAside:e.fault!==void 0}),{memory:{orderedAt:r},orders:s,needs:{},why:"starts as a replica",log:[h("sta\
    rt-replica",{master:o,reason:"receiving",...Rt(e.fault)})]}}var my=2e3,fy={own:0,servers:0};function Ot({observed:t,nextNumber:e},n){let r=e();return{...$e({command:{number:r,sentAt:t.now}},"sending a command"),orders:[n(
    r)]}}function Pt({observed:t,receivedAt:e},n,r){return t.now-e<my?$e({},r):C(n,r)}function $e(t,e){return{memory:t,orders:[],needs:fy,why:e,again:20}}function C({
    order:t},e){let n=[e?h("order-refused",{order:t},e):h("order-accepted",{order:t})];return{memory:{},orders:[{do:"reply-to-feeder",refusal:e}],needs:{},why:e??"d\
    one",log:n}}function Es(t){return t.order==="site"||t.order==="allow-start"||t.order==="keep-dump"}function Mc(t,e){return t.observed.incarnation.isSite?e.order==="site"?hy(
    t,e):e.order==="keep-dump"?gy(t,e):C(e):C(e,"This pod's topology has no 'standbyOf'.")}function hy(t,e){let{observed:n,record:r}=t,{site:o}=e;if(JSON.stringify(
    o)===JSON.stringify(r.site))return C(e);if(o.version!==(r.site?.version??0)+1)return C(e,"The state of the site was changed by another request.");let s=i=>({..._(
    i,`site-${o.role}`),memory:{}});return r.phase==="active"?o.role==="demoted"||o.role==="fenced"?s(Rs(r,o)):o.role==="active"&&!r.site?s({...r,site:o}):C(e,"An a\
    ctive site can only be demoted or fenced."):r.phase!=="receiving"||!Q(n.plan)?C(e,"Only the agent of server 0 can change the role of a read-only site."):o.role===
    "active"?yy(t,e)??s(Os(r,o)):{...s({...r,site:o}),...o.role===r.site?.role&&{log:[]}}}function yy(t,e){let{observed:n,memory:r,receivedAt:o}=t,{me:s}=n.plan,i=w(
    P(n),r.command?.sentAt??o);if(!(i?.master===s&&!i.loading))return r.command?$e(r,"detaching from the bridge"):!i||i.loading?Pt(t,e,"Server 0 is not running, or \
    is loading its data."):Ot(t,a=>({do:"follow",server:s,master:s,number:a}))}function gy(t,e){let{observed:n,record:r,memory:o}=t;if(r.phase!=="receiving")return C(
    e,"The site is not read-only.");if(!o.command)return Ot(t,i=>({do:"keep-dump",file:e.file,number:i}));let s=n.results.get(o.command.number);return s===void 0?$e(
    o,"keeping the dump"):C(e,s==="done"?void 0:"The dump could not be saved to disk. See the agent's log.")}function Rs({id:t},e){return{phase:"receiving",id:t,hasReceived:!0,
    site:e}}function Os(t,e){let n=t.site?.syncedAt!==void 0||t.site?.role==="fenced";return{...t,phase:"promoting",site:e,...n&&{load:{source:"site",state:"complet\
    e"}}}}var Sy=2,vy=1e6,Rc=500,wy=1e3,Ec={...K,own:0,sentinels:10,reconnect:10};function Oc(t,e,n,r){let{plan:o,now:s}=t,i=e.site?{...Ec,servers:100}:Ec,a=y=>({...g(n,y,
    i),again:20}),d=(y,S)=>{let{last:v}=n;if(v?.order===y.do&&s-v.at<wy)return a(S);let E=y.do==="end-server"?[h("server-killed",{reason:S})]:[];return{...a(S),memory:{
    last:{order:y.do,at:s}},orders:[y],log:E}},c=y=>({..._({...e,phase:"active"},y),memory:n});if(t.promoteOrdered)return{...a("promoting"),orders:[{do:"forget-prom\
    ote"}]};if(t.incarnation.isSaving)return a("writing the topology's phase to the volume");let l=M(t);if(l?.role==="master")return c("promoted");if(!Ps(t))return g(
    n,"waiting for a majority of the members to record the promotion",K);if(t.server.state!=="running")return c("promoted-without-local-server");let u=s-Rc,p=o.sentinels.
    flatMap(y=>R(t.sentinels.get(y),u)??[]);if(p.some(y=>y.master!==o.me||y.subjectivelyDown||y.failoverInProgress))return d({do:"end-server"},"failover-during-prom\
    otion");if(!l||l.loading||ne(t)<u)return a("the server is not available");let m=e.load===void 0||r||by(t,l),f=e.site!==void 0&&!Xt(l)&&Pc(t,l);return!m||f||Ae(t,
    l)?d({do:"end-server"},"loaded-data-missing"):p.length<b(o.sentinels.length)?a("a majority of the Sentinels must start"):d({do:"follow",server:o.me},"promoting")}
    function by(t,e){if(t.incarnation.record?.site){if(Pc(t,e))return!1;if(Xt(e))return!0}return q(t)&&!t.data.outdated}function Pc(t,e){return I(t).flatMap(r=>t.servers.
    get(r)?.info??[]).some(({priority:r,offset:o})=>r>0&&o>e.offset)}function Ps(t){let e=n=>t.incarnation.peers.get(n)?.record.phase==="active";return[I(t),je(t.plan)].
    some(n=>n.filter(e).length+1>=b(n.length+1))}function Ic(t,e){let{plan:n,incarnation:r,now:o}=t;if(!t.promoteOrdered||r.isSaving||r.pending)return g(void 0,"not\
     ordered");let s=w(P(t),o-Rc),i={...g(void 0,"promoting",{own:20}),again:20};if(!Q(n)||s?.linkUp||s?.syncing){let c=[h("order-refused",{order:"promote"},"Either\
     this pod is not server 0, or it is still connected to the feeder (the process that imports data).")];return{...i,orders:[{do:"forget-promote"}],log:c}}if(t.server.
    state==="running"&&(!s||s.loading))return i;if(Ae(t,s))return{...i,orders:[{do:"follow",server:n.me,master:n.me}]};let{site:a}=e;if(!a)return _({...e,phase:"pro\
    moting"},"manual-promotion");let d={version:a.version+1,role:"active",term:a.term+1,pair:a.pair};return _(Os(e,{...d,isForced:!0}),"manual-promotion")}function Or(t){
    let{sentinelState:e,incarnation:n,plan:r}=t;if(!n?.record?.hasReceived)return t;let o=vy*((n.record.site?.term??1)-1);if(e.configEpoch>o)return t;let s=o+Sy;return{
    ...t,sentinelState:{...e,master:se(r),configEpoch:s}}}var Ts=5e3,Ay=1e4,My=500;function xc(t,e){let{now:n,sentinelState:r}=t,{startedAt:o,adoptingSince:s=n}=e.sentinel;return o!==void 0&&o>=t.sentinel.since&&n-o<Ts?
    {memory:e,orders:[],needs:{},why:"start requested",again:100}:r.master!==void 0?Tc(t,e,r.master,r,[h("sentinel-state-restored",{master:r.master,epoch:r.configEpoch})]):
    Ey(t,Pr(e,{adoptingSince:s,startedAt:void 0}),s)}function Ey(t,e,n){let{now:r,plan:o}=t,{heldUntil:s}=e.sentinel,i=s!==void 0&&r<s,a=Math.max(n,r-2e3),d=Iy(t,i?
    a:s??n);if(d.asking!==void 0)return i?Is(e):xs(e,`querying ${d.asking}`,{sentinels:200});let c=A(t,i?a:s??a,o.nearest),l=c.answered===0?Oy(d):void 0;if(l!==void 0)
    return xs(e,l,{sentinels:500});let u=Ry(e.sentinel.adopted,c),p=e.sentinel.seesDown===!0||d.seesDown,m=p||d.someUnreached;if(m&&i)return Is(Pr(e,{adopted:u,seesDown:p}));
    if(m&&s===void 0){let f=Math.min(o.failoverTimeout,Ay)+1e3;return{...Is(Pr(e,{adopted:u,seesDown:p,heldUntil:r+f})),log:[h("sentinel-start-delayed",{seconds:f/1e3,
    reason:"vote-record-may-be-lost"})]}}return Py(t,Pr(e,xy),u,c.answered)}function Ry(t,{master:e,epoch:n}){return e!==void 0&&n>=(t?.epoch??0)?{master:e,epoch:n}:
    t}function Oy({denied:t,untrusted:e}){return t>0?"the other Sentinels refuse this pod's password":e>0?"this pod and the other Sentinels do not accept each other\
    's certificates":void 0}function Py(t,e,n,r){let{sentinelState:o,plan:s}=t,i=n?.epoch??o.configEpoch,a={configEpoch:i,leaderEpoch:Math.max(i,o.leaderEpoch),currentEpoch:Math.
    max(i,o.currentEpoch)},d=n?[h("sentinel-state-adopted",{master:n.master,epoch:n.epoch,replying:r})]:[];return Tc(t,e,n?.master??s.servers[0],a,d)}function Pr(t,e){
    return{...t,sentinel:{...t.sentinel,...e}}}function xs(t,e,n){return{memory:t,orders:[],needs:n,why:e,again:100}}function Is(t){return xs(t,"delaying the start,\
     so that this Sentinel cannot vote twice in one election",{sentinels:My})}function Iy(t,e){let n={denied:0,untrusted:0,someUnreached:!1,seesDown:!1};for(let r of t.
    plan.sentinels){if(r===t.plan.nearest)continue;let o=t.sentinels.get(r),s=R(o,e);if(s)n.seesDown||=s.subjectivelyDown||s.objectivelyDown||s.failoverInProgress;else if(G(
    o,t.now))n.someUnreached=!0;else if(z(o)&&(o?.askedAt??-1/0)>=e)n.someUnreached=!0,o?.contact==="untrusted"?n.untrusted++:n.denied++;else if(o?.contact!=="refus\
    ed"||o.askedAt<e)return{...n,asking:r}}return n}var xy={adopted:void 0,heldUntil:void 0,seesDown:void 0,adoptingSince:void 0};function Tc(t,e,n,r,o){let s=t.sentinelState.
    hadData&&r.configEpoch===0?1:r.configEpoch,i=Math.max(1,r.currentEpoch,s),{leaderEpoch:a}=r;return{memory:{sentinel:{...e.sentinel,startedAt:t.now,graceSince:void 0},
    durable:{...e.durable,patient:!0}},orders:[{do:"start-sentinel",master:n,configEpoch:s,leaderEpoch:a,currentEpoch:i}],needs:{},why:"starting the local Sentinel",
    log:[...o,h("start-sentinel",{master:n,epoch:s})],again:100}}var Ty=6e4,_s=1e4,_y=2,ky=3e3;function Ir(t,e){let{plan:n,sentinel:r}=t;return n.hasSentinel?r.state==="waiting"?xc(t,e):Cy(t,e):{memory:e,orders:[],needs:{},why:"\
    no Sentinel in this pod"}}function Ny(t,e){let{now:n}=t,{killedAt:r}=e.sentinel;return r!==void 0&&n-r<Ts?{memory:e,orders:[],needs:{nearest:1e3},why:"the local\
     Sentinel was killed",again:1e3}:{memory:{...e,sentinel:{...e.sentinel,killedAt:n}},orders:[{do:"end-sentinel"}],needs:{nearest:1e3},why:"the local Sentinel han\
    gs",log:[h("sentinel-killed",{limitMs:yr,reason:"unresponsive"})]}}function Cy(t,e){let{now:n,plan:r,sentinel:o,sentinelState:s}=t,i=t.sentinels.get(r.nearest),
    a=i?.pendingSince===void 0?0:n-Math.max(i.pendingSince,o.since);if(o.state==="running"&&a>=yr)return Ny(t,e);let d=R(i,Math.max(o.since,n-2500));if(o.state!=="r\
    unning"||!d)return{memory:e,orders:[],needs:{nearest:200},why:"the local Sentinel does not reply yet"};let c=!!(s.hadData||e.sentinel.hadDataRecorded),l=c?{nearest:e.
    durable.patient?300:1e3}:{nearest:300,replicas:1e3},u={sentinel:e.sentinel,durable:e.durable,why:"the local Sentinel is running",orders:[],needs:l,log:[]};return!c&&
    d.hasLinkedReplica&&(u.orders.push({do:"set-fact",fact:"had-data",holds:!0}),u.sentinel={...u.sentinel,hadDataRecorded:!0}),u.durable.patient&&Ly(t,d,c,u),jy(t,
    d,Fy(i),u),{memory:u.sentinel===e.sentinel&&u.durable===e.durable?e:{sentinel:u.sentinel,durable:u.durable},orders:u.orders,needs:l,why:u.why,log:u.log}}function Ly(t,e,n,r){
    let{now:o,plan:s}=t,{graceSince:i,masterRepliesSince:a}=r.sentinel,d=!e.met&&$y(t,e.master);if(r.why="the local Sentinel has not reached the master yet",!d&&a!==
    void 0&&(r.sentinel={...r.sentinel,masterRepliesSince:void 0}),i===void 0){r.orders.push({do:"set-down-after",ms:Ty,of:"own"}),r.sentinel={...r.sentinel,graceSince:o};
    return}let c=(n||e.epoch>=_y)&&o-i>=_s;if(d||!(e.met||c)){r.needs.servers=1e3,d&&Dy(o,r);return}e.downAfter!==ke(s)&&r.orders.push({do:"set-down-after",ms:s.downAfter,
    of:"own"}),r.durable={...r.durable,patient:!1},r.sentinel={...r.sentinel,graceSince:void 0,reconnectAfter:void 0},r.why=e.met?"the local Sentinel has reached th\
    e master":"the local Sentinel did not reach the master within its startup grace period"}function Dy(t,e){let{masterRepliesSince:n,reconnectAfter:r=ky}=e.sentinel;
    n===void 0?e.sentinel={...e.sentinel,masterRepliesSince:t}:t-n>=r&&(e.orders.push({do:"reconnect-sentinel"}),e.log.push(h("sentinel-reconnects",{reason:"no-link\
    -to-reachable-master"})),e.sentinel={...e.sentinel,masterRepliesSince:t,reconnectAfter:2*r})}function jy({now:t,plan:e},n,r,o){let{raisedForScriptSince:s}=o.sentinel;
    o.durable.patient||n.downAfter!==ke(e)?s!==void 0&&(o.sentinel={...o.sentinel,raisedForScriptSince:void 0}):s===void 0?o.sentinel={...o.sentinel,raisedForScriptSince:t}:
    r>s&&(o.orders.push({do:"set-down-after",ms:e.downAfter,of:"own"}),o.sentinel={...o.sentinel,raisedForScriptSince:t},o.log.push(h("down-after-restored",{reason:"\
    master-replied"})))}function Fy(t){return t?.view?t.viewAt-t.view.heardMs:Number.NEGATIVE_INFINITY}function $y({servers:t,now:e},n){let r=t.get(n);return r?.contact===
    "answered"&&r.info?.role==="master"&&e-(r.answeredAt??-1/0)<2500}function _c({observed:t,reported:e,memory:n}){let{plan:r,data:o}=t;return r.ordinal!==0?!1:e.epoch===0||e.epoch===1&&(r.persistent&&o.firstStart||n.firstStartProgress!==
    void 0)}function kc(t,e){let{observed:n,reported:r,nextNumber:o}=t,{plan:s,now:i,results:a}=n,{firstStartProgress:d}=e,c=b(s.sentinels.length),l=()=>{let p=o(),
    m=[{do:"announce",master:s.me,epoch:1,number:p}];return r.epoch===0&&m.unshift({do:"set-fact",fact:"first-start",holds:!0}),{...k({...e,firstStartProgress:{phase:"\
    announce",number:p,since:i}},"registering this server with the Sentinels as the first master"),orders:m}};if(!d)return r.epoch===1&&r.votes>=c?Fe(t,e,{reason:"f\
    irst-start"}):l();let u=i-d.since>3e3;if(d.phase==="announce"&&(u||a.has(d.number))){let p=o();return{...k({...e,firstStartProgress:{phase:"flush",number:p,since:i}},
    "waiting for the Sentinels to record on disk that the new topology has started"),orders:[{do:"flush-sentinels",number:p}]}}if(d.phase==="flush"&&(u||a.has(d.number)))
    return k({...e,firstStartProgress:{phase:"check",number:0,since:i}},"checking that the Sentinels have recorded the topology's first start",0);if(d.phase==="chec\
    k"){let p=A(n,d.since);if(p.epoch===1&&p.master===s.me&&p.votes>=c)return Fe(t,e,{reason:"first-start"});if(p.answered>=c&&i-d.since>=300)return l()}return k(e,
    `${r.votes} Sentinels have recorded the topology's first start, and ${c} are required`,50)}var Nc=5e3,Uy=2e4,Vy=5e3;function Cc(t,e,n){let r=By(t,e.start,n);return ce(r,{start:r.memory,durable:ks(e.durable,r.orders)})}function ks(t,e){for(let n of e){
    if(n.do!=="start-server")continue;let{position:r}=n;return{...t,seenAsMaster:!1,linked:!1,fenced:!1,candidate:r&&{position:r}}}return t}function By(t,e,n){let{server:r,
    now:o,plan:s}=t;if(r.state!=="waiting")return{memory:Hy,orders:[],needs:{},why:`server ${r.state}`};let{startedAt:i}=e;if(i!==void 0&&i>=r.since&&o-i<Vy)return{
    memory:e,orders:[],needs:{},why:"start requested",again:100};let a=Math.max(r.since,o-As),d=A(t,a),c=b(s.sentinels.length),l={observed:t,memory:e,reported:d,peers:Ze(
    t,a),since:a,nextNumber:n};if(d.answered<c){let u=s.sentinels.filter(f=>t.sentinels.get(f)?.contact==="denied"),p=s.sentinels.filter(f=>t.sentinels.get(f)?.contact===
    "untrusted"),m=(u.length>0?`; ${Lc} ${u.join(" ")}`:"")+(p.length>0?`; ${Dc} ${p.join(" ")}`:"");return k({...e,abandonedSince:void 0},`${d.answered} of ${s.sentinels.
    length} Sentinels reply, and ${c} are required${m}`)}return d.master?d.master===s.me?Yy(l):qy(l,d.master):k(e,`the Sentinels report two masters in epoch ${d.epoch}`)}
    var Hy={},Lc="a changed password takes up to two minutes to reach all pods. These members refuse this pod's password:",Dc="a certificate error prevents connecti\
    ons to",Gy={denied:Lc,untrusted:Dc,busy:"these servers are up, but too busy to report their role:"};function jc(t,e){let n=t.servers.get(e[0])?.contact??"busy";
    return`${Gy[n]} ${e.join(" ")}`}function Yy(t){let{observed:e,reported:n,peers:r}=t,{data:o,plan:s,now:i}=e,a=q(e)&&!o.outdated,d=r.silent.length>0?t.memory.silentSince??
    i:void 0,c=!r.master&&!r.promotable&&!a,{emptySince:l,firstStartProgress:u,startedAt:p}=t.memory,m={silentSince:d,emptySince:c?l:void 0,abandonedSince:void 0,firstStartProgress:u,
    startedAt:p},f=`(epoch ${n.epoch})`;if(r.master)return k(m,`another server is master: ${r.master}. The Sentinels still report this server ${f}`);if(r.promotable)
    return k(m,`staying down so that a replica that has the data, such as ${r.promotable}, can be promoted ${f}`);if(r.opaque.length>0)return k(m,jc(e,r.opaque));if(r.
    unknown.length>0)return k(m,`querying ${r.unknown.join(" ")}`);if(d!==void 0&&i-d<Nc){let S=`delaying this server's start by up to ${Nc/1e3} s`;return k(m,`no r\
    eply from ${r.silent.join(" ")}, which may have the data and could become master; ${S}`)}if(o.there&&o.foreign)return k(m,`${o.fault}`);if(a)return Fe(t,m,{reason:"\
    no-other-server-eligible"});if(!q(e)&&_c(t))return kc(t,m);if(e.promoteOrdered)return Fe(t,m,{reason:"manual-promotion",loss:"writes-only-on-other-servers"});let y=m.
    emptySince??i;if(q(e))return Wy(t,{...m,emptySince:y},i-y);if(s.whenEmpty==="start"){let S=s.whenEmptyAfter;return i-y>=S?Fe(t,m,{reason:"no-server-has-data",afterMs:S}):
    k({...m,emptySince:y},`this master has lost its data, and no other server has any. It starts empty after ${S/1e3} s`)}return k({...m,emptySince:y},`this master \
    has lost its data, and no server with data is up. A majority of the other servers can elect a new master after ${s.whenAbandonedAfter/1e3} s. If all servers hav\
    e lost their data, run promote (see the runbook)`)}function Wy(t,e,n){let{plan:r}=t.observed,o="this master's data file is older than its last full sync",s=`A m\
    ajority of the other servers can elect a new master after ${r.whenAbandonedAfter/1e3} s`;if(r.whenAbandoned==="promote-if-certain")return k(e,`${o}. ${s}. If no\
    ne is elected, run promote (see the runbook)`);let i=r.whenAbandonedAfter+Uy;return n>=i?Fe(t,e,{reason:"no-other-master-elected",afterMs:i,loss:"writes-since-l\
    ast-full-sync"}):k(e,`${o}. ${s}. If none is elected, this server starts from its file after ${i/1e3} s`)}function qy(t,e){let{observed:n,reported:r,peers:o,since:s}=t,
    {data:i,plan:a,now:d}=n,{abandonedSince:c,firstStartProgress:l,startedAt:u}=t.memory,p={silentSince:void 0,emptySince:void 0,abandonedSince:c,firstStartProgress:l,
    startedAt:u};if(i.there&&i.foreign)return k(p,`${i.fault}`);if(w(n.servers.get(e),s)?.role==="master"){let y=[];return q(n)||y.push({do:"set-fact",fact:"incompl\
    ete",holds:!0}),y.push({do:"set-fact",fact:"first-start",holds:!1}),n.promoteOrdered&&y.push({do:"forget-promote"}),y.push({do:"start-server",as:"replica",master:e,
    setAside:i.fault!==void 0}),{memory:{startedAt:d},orders:y,needs:{},why:`starting as a replica of ${e}`,log:[h("start-replica",{master:e,epoch:r.epoch,...Rt(i.fault)})]}}
    if(o.master||o.promotable)return k({...p,abandonedSince:void 0},`${e} has not confirmed that it is master: a failover is in progress (epoch ${r.epoch})`);if(o.opaque.
    length>0&&!n.promoteOrdered)return k({...p,abandonedSince:void 0},jc(n,o.opaque));if(o.unknown.length>0)return k(p,`querying ${o.unknown.join(" ")}`);let m=p.abandonedSince??
    d,f=a.whenAbandonedAfter;return n.promoteOrdered?Ms(t,e,{reason:"manual-promotion"}):d-m>=f?Ms(t,e,{reason:"master-unavailable",afterMs:f}):k({...p,abandonedSince:m},
    `the last master ${e} is not back, and no replica is eligible for promotion. The most up-to-date server can be promoted after ${f/1e3} s`)}var Ky=4e3,Uc="Server 0 has no link to the feeder (the process that imports data).";function Ns(t,e,n){let{pending:r,record:o,isSaving:s}=t.incarnation;if(!r||!o)
    return g({},"no order");let{order:i,receivedAt:a}=r,d=t.now-a>=Ky;if(s)return g(e,"writing to the volume");if(i.order==="promote"&&i.id===o.id&&o.promotedOffset===
    i.offset)return o.phase==="active"||d?C(i):{...g({},"promoting"),again:100};let c=Xy(t,o,r);if(c)return C(i,c);let l=Qy({observed:t,record:o,memory:e,receivedAt:a,
    nextNumber:n},i);return d&&l.orders[0]?.do!=="reply-to-feeder"?C(i,"The order timed out."):l}function Xy(t,e,n){let{order:r,hasCurrentNonce:o}=n;if(!(r.order===
    "migration"&&(e.phase==="active"||e.phase==="receiving"))&&!Es(r)){if(e.phase!=="receiving")return`The topology is ${e.phase}. Data can only be imported while i\
    ts phase is 'receiving'.`;if(!Q(t.plan))return"Only the agent of server 0 accepts this order.";let[i]=[...t.incarnation.peers].find(([,d])=>be(d.record))??[];if(i)
    return`The member at ${i} is active, so it may hold live data that an import would replace.`;let{site:a}=e;if(a&&!(r.order==="attach"&&a.role==="standby"&&r.source===
    a.follows))return"The topology has 'standbyOf', so it only accepts data while it is the standby, and only the other site's data set."}return r.id!==e.id?"The or\
    der is for another data set of the topology.":o?void 0:"The nonce is stale: another order was accepted, or the agent has restarted."}function Qy(t,e){if(Es(e))return Mc(
    t,e);switch(e.order){case"attach":return Jy(t,e);case"record":return zy(t,e);case"promote":return Zy(t,e);case"migration":return JSON.stringify(e.record)===JSON.
    stringify(t.record.migration)?C(e):{..._({...t.record,migration:e.record},"migration-recorded"),memory:{}}}}function Jy(t,e){let{record:n}=t;if(n.site)return Fc(
    t,e);let{source:r,discard:o}=e,{load:s}=n;if(s?.state==="complete"&&!o){if(s.source!==r)return C(e,`The topology holds a complete copy of ${s.source}. Another s\
    ource can only be imported if you explicitly discard that copy.`)}else if(s?.state!=="loading"||s.source!==r)return Vc(n,{source:r,state:"loading"});return Fc(t,
    e)}function Fc(t,e){let{observed:n,memory:r}=t,{host:o,port:s}=e;if(!r.command){let d=w(P(n),t.receivedAt);return!d||d.loading?Pt(t,e,"Server 0 is not running, \
    or is loading its files."):Ot(t,c=>({do:"follow-feeder",host:o,port:s,number:c}))}let i=n.results.get(r.command.number);return i!==void 0&&i!=="done"?C(e,"Serve\
    r 0 did not accept REPLICAOF."):i==="done"&&Ae(n,w(P(n),r.command.sentAt))?C(e):$e(r,"attaching")}function zy(t,e){let{observed:n,record:r,receivedAt:o}=t;if(JSON.
    stringify(e.load)===JSON.stringify(r.load))return C(e);if(e.load.state==="complete"&&r.load?.state!=="complete"){let s=w(P(n),o);if(!s||!Cs(s))return Pt(t,e,Uc)}
    return Vc(r,e.load)}function Zy(t,e){let{observed:n,record:r,memory:o,receivedAt:s}=t,{me:i}=n.plan;if(r.load?.state!=="complete")return C(e,"The load is not co\
    mplete.");if(!o.command){let c=w(P(n),s),l=c&&Cs(c)?$c(n,c,e.offset,s):Uc;return l?Pt(t,e,l):Ot(t,u=>({do:"follow",server:i,master:i,number:u}))}let a=w(P(n),o.
    command.sentAt);if(!a||Ae(n,a))return $e(o,"detaching from the feeder");let d=$c(n,a,e.offset,s);return d?C(e,d):{..._({...r,phase:"promoting",promotedOffset:e.
    offset},"feeder-request"),memory:o}}function $c(t,e,n,r){let{plan:o}=t;if(e.loading||e.offset<n)return`Server 0 has not reached offset ${n}.`;for(let s of I(t)){
    let i=w(t.servers.get(s),r);if(!e.replicas.some(d=>d.address===s&&d.online)||!i||!Cs(i)||i.offset<n||i.priority<=0)return`Server ${o.servers.indexOf(s)} is not \
    in sync at offset ${n}.`}}function Cs({linkUp:t,syncing:e,loading:n}){return t&&!e&&!n}function Vc(t,e){let n=[h("load",{state:e.state,source:e.source},e.problem)];
    return{memory:{},orders:[{do:"save-incarnation",record:{...t,load:e}}],needs:{},why:"saving",log:n}}var Bc=3e4,eg=1500,tg="this volume belongs to a site of an active/standby pair, but the topology has no 'standbyOf'. Add 'standbyOf' again, or set 'standbyOf: n\
    one' if the other site is gone for good";function Hc(t){let{record:e,isSaving:n,isSite:r}=t.incarnation,o=g(void 0,"no newer site record",r?K:void 0);if(!e||e.phase===
    "new"||n)return o;let s=ng(t,e),i=At([e,...s]);if(!i||i===e.site)return o;let a=`site-${i.role}`;if(i.role==="active"===be(e))return{..._({...e,site:i},a),log:[]};
    if(i.role!=="active")return r?_(Rs(e,i),a):o;let{load:d}=s.find(c=>c.site===i)??{};return _({...e,phase:Q(t.plan)?"promoting":"active",load:d,site:i},a)}function ng({
    incarnation:t},{id:e,site:n}){return[...t.peers.values()].map(({record:o})=>o).filter(o=>o.id===e||n?.pair!==void 0&&o.site?.pair===n.pair)}function Gc(t){let{record:e,
    peers:n}=t.incarnation,r=At([e,...[...n.values()].map(i=>i.record)]);if(!r)return t;let o=i=>r.role==="active"||!be(i),s=new Map([...n].filter(([,i])=>o(i.record)));
    return{...t,incarnation:{...t.incarnation,peers:s}}}function Yc(t,e){let{incarnation:n,server:r,now:o}=t;if(!n?.record?.site||n.isFormerSite||r.state!=="waiting")
    return;if(!n.isSite)return{...g(e,tg),again:1e3};let{startAllowedAt:s=Number.NEGATIVE_INFINITY}=n;if(s>=r.since||o-r.since>=Bc||I(t).some(a=>w(t.servers.get(a),
    o-eg)))return;let i=`all servers are down; waiting up to ${Bc/1e3} s for the bridge pod to check whether the other site was promoted`;return{...g(e,i,{servers:200}),
    again:100}}function Wc(t,e,n){if(!t.incarnation)return;let{record:r,pending:o,isSite:s}=t.incarnation,i=r?.phase==="active";if(i&&!s&&!o)return;let a=Gc(t),d=()=>n.hasOrdered(
    "save-incarnation")?og(a):a;if((s||r?.site)&&n.add("site",Hc(a)),i){n.add("feeder-order",Ns(d(),{},n.nextNumber));return}let c=r?.site&&r.phase==="receiving"&&!e.
    isReceiving?rg(e):e;r?.phase!=="promoting"&&n.add("phase",lc(d()));let l=n.add("feeder-order",Ns(d(),c.feederOrder,n.nextNumber));if((r===void 0||r.phase==="new")&&
    !ys(a))return;if(r?.phase==="receiving")n.add("manual-promotion",Ic(d(),r)),c=sg(a,c,n);else if(r?.phase==="promoting"){let m=n.add("promotion",Oc(d(),r,c.promotion,
    c.durable.linked));if(c={...c,promotion:m},Ps(a)){let f={sentinel:c.sentinel,durable:c.durable};c={...c,...n.add("sentinel",Ir(Or(a),f))}}}a.plan.hasServer&&(c=
    ig(a,c,n));let p=n.logWaiting(a.now,c.waiting,ag(a,n));return n.finish({...c,feederOrder:l,waiting:p,numbers:n.numbers,isReceiving:!0})}function rg({durable:t,maintenance:e,
    lease:n}){return{...tn({seenAsMaster:t.seenAsMaster,linked:t.linked}),maintenance:e,lease:n}}function og(t){return{...t,incarnation:{...t.incarnation,isSaving:!0}}}
    function sg(t,e,n){if(t.sentinel.state==="running"&&n.add("sentinel",{...g(void 0,"no Sentinel runs while receiving"),orders:[{do:"end-sentinel"}]}),!t.plan.hasServer)
    return e;let r=Ac(t,e.chain),o=n.add("chain",r),{lease:s}=n.add("lease",Mr(t,e.lease,e.fence,!1,n.nextNumber));return{...e,chain:o,lease:s,durable:ks(e.durable,
    r.orders)}}function ig(t,e,n){let r=n.add("maintenance",wr(t,{maintenance:e.maintenance,durable:e.durable},!1)),o=t.incarnation?.record?.phase==="promoting",s=n.
    add("hang",gr(t,e.hang,o)),i=n.add("planned-stop",pr(t,e.switchoverPhase,n.nextNumber));return{...e,...r,hang:s,switchoverPhase:i}}function ag({incarnation:{record:t},
    server:e},n){return t?.phase==="promoting"?n.reasonOf("promotion"):t?.phase!=="receiving"?n.reasonOf("phase"):e.state==="waiting"?n.reasonOf("chain"):void 0}var dg=1e3,cg=1e3,qc=3e4,lg=8,xr=class{constructor(e){this.numbers=e}numbers;orders=[];log=[];needs=ug();names=[];reasons=[];again=dg;nextNumber=()=>(this.numbers++,
    this.numbers);add(e,n){for(let o of n.orders)this.orders.push(o);if(n.log)for(let o of n.log)this.log.push(o);let{needs:r}=n;for(let o in r){let s=o,i=r[s],a=this.
    needs[s];i!==void 0&&(a===void 0||i<a)&&(this.needs[s]=i)}return this.names.push(e),this.reasons.push(n.why),n.again!==void 0&&n.again<this.again&&(this.again=n.
    again),n.memory}hasOrdered(e){return this.orders.some(n=>n.do===e)}reasonOf(e){return this.reasons[this.names.indexOf(e)]}logWaiting(e,n,r){if(r===void 0)return n.
    reason===void 0?n:{since:e};let o=n.reason===void 0?e:n.since,s=n.reason===r?n.changedAt??e:e,i=n.logged??[],a=i.find(u=>u.reason===r)?.at??Number.NEGATIVE_INFINITY,
    d=e-s>=cg&&e-a>=qc,c=e-(i[0]?.at??o)>=qc;if(!d&&!c)return{reason:r,since:o,changedAt:s,logged:i};this.log.push(h("waiting",{},r));let l=i.filter(u=>u.reason!==r).
    slice(0,lg-1);return{reason:r,since:o,changedAt:s,logged:[{reason:r,at:e},...l]}}finish(e){let{orders:n,log:r,needs:o,names:s,reasons:i,again:a}=this,{reason:d,
    since:c}=e.waiting,l=d===void 0?void 0:{reason:d,since:c};return new Ls(e,n,o,r,l,a,s,i)}},Ls=class{constructor(e,n,r,o,s,i,a,d){this.memory=e;this.orders=n;this.
    needs=r;this.log=o;this.waiting=s;this.again=i;this.names=a;this.reasons=d}memory;orders;needs;log;waiting;again;names;reasons;get why(){return Object.fromEntries(
    this.names.map((e,n)=>[e,this.reasons[n]]))}};function ug(){return{own:void 0,servers:void 0,positions:void 0,nearest:void 0,sentinels:void 0,replicas:void 0,allReplicas:void 0,
    confirmed:void 0,lease:void 0,cpu:void 0,agents:void 0,reconnect:void 0}}var Tr="reported_master";var Kc=200;function Xc(t,e,n){let{plan:r,now:o,sentinels:s}=t;if(!n||!r.hasSentinel)return g(pg,"not fenced");if(e.hasRestarted)return g(e,"the local Sentinel w\
    as killed");let{replicas:i=[],replicasAt:a=-1/0}=s.get(r.nearest)??{},[d]=[...i].find(([,c])=>c.includes("s_down")&&c.includes(Tr))??[];return d===void 0||o-a>2*
    Kc?g(e,"the local Sentinel has no stale record of another master",{replicas:Kc}):{memory:{hasRestarted:!0},orders:[{do:"end-sentinel"}],needs:{},why:`restarting\
     the local Sentinel, whose stale state would make it demote ${d}`,log:[h("sentinel-killed",{reason:"stale-master-record",server:d})]}}var pg={};function Qc(t,e,n){let{plan:r,now:o}=t,s=M(t);if(!s)return{memory:e,orders:[],needs:{},why:"no server"};if(s.role==="master"||s.linkUp){let m=e.raised==="unknow\
    n"&&o-t.server.since<_s;if(e.raised==="no"||m)return{memory:e,orders:[],needs:{},why:"a master is up"};let{downAfter:f}=R(t.sentinels.get(r.nearest),o-2e3)??{};
    return e.raised==="unknown"&&(f===r.downAfter||f===ke(r))?{memory:{raised:"no"},orders:[],needs:{},why:"a master is up"}:{memory:{raised:"no"},orders:[{do:"set-\
    down-after",ms:r.downAfter,of:"all"}],needs:{},why:"a master is up"}}let a=2*r.failoverTimeout+r.downAfter,d=s.linkDownMs>=a&&s.linkDownMs<Number.POSITIVE_INFINITY;
    if(n||!d)return{memory:e,orders:[],needs:{},why:"the failover is not overdue"};let c=R(t.sentinels.get(r.nearest),t.now-2e3),l=e.raisedAt!==void 0&&o-e.raisedAt<
    a;if(!c?.objectivelyDown||l)return{memory:e,orders:[],needs:{nearest:1e3},why:"waiting for the Sentinels"};let u=s.linkDownMs/10+r.downAfter,p=Math.round(u);return{
    memory:{raised:"yes",raisedAt:o},orders:[{do:"set-down-after",ms:p,of:"all"}],needs:{},why:"down-after is raised",log:[h("failover-overdue",{linkDownMs:s.linkDownMs,
    downAfterMs:p,limitMs:a,reason:"no-failover"})]}}var mg=500,Ds=50;function Jc(t,e,n,r){let{switchoverEpoch:o}=e.durable;if(o===void 0)return g(e,"no switchover has paused writes");let s=M(t)?.role;if(s==="repl\
    ica")return fg(t,e,r);if(s===void 0||n)return g({...e,resume:{}},"writes stay paused");let i=e.durable.fenced?e:{...e,durable:{...e.durable,fenced:!0}};return hg(
    t,i,o,r)}function fg(t,e,n){let{unpause:r}=e.resume,o=r===void 0?void 0:t.results.get(r);if(o==="done")return g(zc(e),"the pause has ended");if(r!==void 0){let i=o===
    void 0?e:{...e,resume:{}};return{...g(i,"ending the pause"),again:Ds}}let s=n();return{...g({...e,resume:{unpause:s}},"ending the pause"),orders:[{do:"unpause",
    number:s}]}}function hg(t,e,n,r){let{now:o,plan:s}=t,{election:i,notBefore:a=o,announced:d}=e.resume,c=(u,p)=>({...g({...e,resume:u},p,{sentinels:Ds}),again:Ds});
    if(d){let{master:u,epoch:p,votes:m}=A(t,d.since);if(u===s.me&&p>=d.epoch&&m>=b(s.sentinels.length))return{...g(zc(e),"still the master"),log:[h("switchover-roll\
    ed-back",{epoch:p})]};let{promoted:f,orders:y}=ve(t,d,r);return{...c({announced:f},"announcing this server"),orders:y}}if(o<a)return c(e.resume,"waiting for ano\
    ther election");let l=ge(t,i??re(t,s.me,n),r);return l.outcome==="lost"?c({notBefore:o+mg},l.why):l.outcome==="pending"?{...c({election:l.election},l.why),orders:l.
    orders,needs:l.needs}:{...c({announced:Se(t,s.me,l.epoch)},"announcing this server"),orders:[{do:"announce",master:s.me,epoch:l.epoch,number:r()}]}}function zc({
    durable:t}){return{resume:{},durable:{...t,switchoverEpoch:void 0}}}var yg=3e3,Zc=100;function el(t,e,n){let{now:r,plan:o}=t,{since:s}=n,i=(v,E=n)=>r-s<yg?{outcome:"waiting",preflight:E,reason:v}:It(v);if(t.realNow-e.madeAt>5e3)
    return It("the request has expired");let a=e.to===void 0?void 0:o.servers[e.to];if(e.to!==void 0&&a===void 0)return It(`there is no server ${e.to}`);if(a===o.me)
    return It(`server ${e.to} cannot switch over to itself`);let d=P(t),c=w(d,s);if(!d||!c)return i("the master does not reply");if(c.role!=="master")return It("thi\
    s server is no longer the master");let l=A(t,s);if(l.answered<b(o.sentinels.length))return i("too few Sentinels reply to form a majority");if(l.master!==o.me||l.
    epoch!==e.epoch||l.failoverInProgress)return It("a failover or another switchover has started since the request was made");let{checkpoint:u}=n,m=u!==void 0&&r-u.
    at<=Zc?u:{offset:c.offset,at:d.infoAt},f=a===void 0?I(t):[a],y=f.map(v=>gg(t,v,s,m.offset)),S=f.filter((v,E)=>y[E]===void 0);return S.length>0?{outcome:"passed",
    candidates:S}:i(y.join(", and "),{since:s,checkpoint:m})}function It(t){return{outcome:"refused",reason:t}}function gg({plan:t,servers:e},n,r,o){let s=`server ${t.
    servers.indexOf(n)}`,i=w(e.get(n),r);return i?i.syncing||i.loading?`${s} is loading data`:i.master!==t.me||!i.linkUp?`${s} is not replicating from the master`:i.
    priority<=0?`${s} has replica-priority 0`:i.offset<o?`${s} is more than ${Zc} ms behind the master`:void 0:`${s} does not reply`}var tl=1e3,Sg=4;function rl(t,e,n){let{switchover:r}=e,{request:o,preflight:s,results:i}=r,a=t.switchover;if(a&&a.id!==o?.id&&!i?.some(({id:d})=>d===a.id)){let d=o?
    "another switchover is in progress":ol(t,e);if(d!==void 0)return sl(e,{id:a.id,outcome:"refused",reason:d});let c={...e,switchover:{results:i,request:a,preflight:{
    since:t.now}}};return nl(t,c,a,c.switchover.preflight)}return o?s?nl(t,e,o,s):vg(t,e,o,n):g(e,"no request")}function ol(t,{durable:e}){return t.stopRequestedAt!==
    void 0?"the pod is stopping, which already triggers a switchover":e.fenced||e.switchoverEpoch!==void 0?"writes are paused on this server":void 0}function nl(t,e,n,r){
    let{id:o}=n,s=ol(t,e);if(s!==void 0)return _r(e,{id:o,outcome:"refused",reason:s});let i=el(t,n,r);if(i.outcome==="refused")return _r(e,{id:o,outcome:"refused",
    reason:i.reason});if(i.outcome==="waiting"){let c={...e,switchover:{...e.switchover,preflight:i.preflight}};return{...g(c,i.reason,{own:20,servers:20,sentinels:20}),
    again:20}}let a=ns(t,e.switchoverPhase,i.candidates),d={...e.switchover,preflight:void 0};return ce(a,{...e,switchover:d,switchoverPhase:a.memory})}function vg(t,e,{
    id:n},r){let o=e.switchoverPhase,s=d=>_r(e,{id:n,outcome:o.phase==="elect"?"refused":"aborted",reason:d});if(o.phase==="catch-up"&&t.now-o.since>=tl)return s(`t\
    he replica did not catch up within ${tl/1e3} s`);let i=es(t,o,r),a=i.memory;if(a.phase==="by-sentinel")return s("the promotion was not confirmed in time");if(a.
    phase==="over"){let d=wg(t,n,o);return d?{..._r(e,d),log:i.log}:s(i.why)}return a.phase!=="pause"||o.phase==="pause"?ce(i,{...e,switchoverPhase:a}):a.epoch===void 0?
    s("the Sentinels did not elect this agent"):ce(i,{...e,switchoverPhase:a,durable:{...e.durable,switchoverEpoch:a.epoch}})}function wg(t,e,n){if(n.phase!=="agree")
    return;let{servers:r,sentinels:o}=t.plan,s=A(t,n.since);if(!(s.master!==n.chosen||s.votes<=o.length/2))return{id:e,outcome:"switched",master:r.indexOf(n.chosen),
    writesPausedMs:n.lastMs??0}}function _r({switchover:t,switchoverPhase:e,durable:n},r){return sl({switchover:{results:t.results},switchoverPhase:{lastMs:e.lastMs},
    durable:n},r)}function sl(t,e){let n=[e,...t.switchover.results??[]].slice(0,Sg),r=e.outcome==="switched"?[]:[h(`switchover-${e.outcome}`,{},e.reason)];return{...g(
    {...t,switchover:{...t.switchover,results:n}},e.outcome),log:r,again:1}}function il(t,e){let{plan:n}=t,r=new xr(e.numbers),{nextNumber:o}=r,{durable:s}=e,i=Wc(t,e,r);if(i)return i;let a=r.add("client-redirect",Kd(t,e.clientRedirect)),
    d={sentinel:e.sentinel,durable:s},c=a.isSentinelStopped&&t.sentinel.state==="waiting",l=r.add("sentinel",c?g(d,"the local Sentinel stays stopped, because the ot\
    her side of the partition may have a master"):Ir(Or(t),d));s=l.durable;let u=r.add("busy-loop",Ud(t,e.busyLoop));if(!n.hasServer){let bo=t.sentinel.state==="wai\
    ting"&&l.sentinel.startedAt===void 0?r.reasonOf("sentinel"):void 0,Rp=r.logWaiting(t.now,e.waiting,bo);return r.finish({...e,waiting:Rp,sentinel:l.sentinel,busyLoop:u,
    durable:s,numbers:r.numbers})}let p={switchover:e.switchover,switchoverPhase:e.switchoverPhase,durable:s},m=r.add("switchover",rl(t,p,o)),f=m.switchover.request?
    m.switchoverPhase:r.add("planned-stop",pr(t,m.switchoverPhase,o)),y={resume:e.resume,durable:m.durable},S=r.add("resume",Jc(t,y,we(f),o));s=S.durable;let v=!we(
    f)&&!s.fenced,E=e.maintenance.role==="replica"?e.maintenance.followed:void 0,N={start:e.start,durable:s},U=r.add("start",Yc(t,N)??Cc(t,N,o)),{start:F}=U;s=U.durable;
    let V=r.add("maintenance",wr(t,{maintenance:e.maintenance,durable:s},v));s=V.durable;let xe=r.add("isolation",hc(t,{cutOff:e.cutOff,durable:s}));s=xe.durable;let pe=r.
    add("fence",nc(t,{fence:e.fence,durable:s},!we(f)));s=pe.durable;let ae=!we(f)&&!s.fenced,Ft=r.add("lease",Mr(t,e.lease,pe.fence,ae,o));Ft.mustFence&&(s={...s,fenced:!0});
    let hn=r.add("stale-role",Xc(t,e.staleRole,s.fenced)),yn=r.add("node-loss",wc(t,e.nodeLoss,o)),gn=r.add("blocked-connections",Fd(t,e.held,f,s.fenced)),nt=r.add(
    "hang",gr(t,e.hang,s.seenAsMaster)),vo=r.add("busy",$i(t,e.busy,s.seenAsMaster,o)),J=V.maintenance.role==="master"?E:void 0,mp=r.add("demotion",Jd(t,e.demotion,
    !we(f),E)),fp=r.add("crash",Xd(t,e.crash,o,ts(f))),hp=r.add("takeover",Bd(t,e.takeover,Rr(yn),o)),wo=r.add("candidacy",Yd(t,{candidacy:e.candidacy,durable:s},o));
    s=wo.durable;let yp=[e.takeover,e.candidacy].some(({failover:ai,promoted:bo})=>ai??bo),gp=r.add("announcement",Dd(t,e.announcement,J,yp,o)),Sp=r.add("disagreeme\
    nt",Zd(t,e.disagreement,!we(f),o)),vp=r.add("foreign-master",dc(t,e.foreignMaster,!we(f),o)),wp=r.add("stuck-failover",Qc(t,e.stuck,s.candidate!==void 0)),bp=r.
    hasOrdered("save-incarnation")?e.incarnationId:r.add("incarnation-id",pc(t,e.incarnationId)),Ap=s.candidate!==void 0||wo.candidacy.waitingSince!==void 0,Mp=bg(t,
    F.startedAt!==void 0,Ap,r),Ep=r.logWaiting(t.now,e.waiting,Mp);return r.finish({durable:s,numbers:r.numbers,start:F,maintenance:V.maintenance,cutOff:xe.cutOff,fence:pe.
    fence,lease:Ft.lease,nodeLoss:yn,clientRedirect:a,staleRole:hn,hang:nt,busy:vo,demotion:mp,crash:fp,announcement:gp,disagreement:Sp,foreignMaster:vp,takeover:hp,
    stuck:wp,candidacy:wo.candidacy,switchoverPhase:f,switchover:m.switchover,resume:S.resume,held:gn,sentinel:l.sentinel,busyLoop:u,waiting:Ep,incarnationId:bp,chain:e.
    chain,feederOrder:e.feederOrder,promotion:e.promotion})}function bg(t,e,n,r){return t.server.state==="waiting"?e?void 0:r.reasonOf("start"):n?r.reasonOf("candid\
    acy"):void 0}var Ag=250,kr=class{constructor(e,n,r,o){this.host=e;this.observedState=n;this.now=r;this.changed=o;let{mayReceive:s,isSite:i,isFormerSite:a,stored:d}=e;this.nonce=
    e.randomId(),this.observed={mayReceive:s,isSite:i,isFormerSite:a,record:d,isSaving:!1,unusedId:e.randomId(),peers:this.peers}}host;observedState;now;changed;observed;peers=new Map;watches=new Map;nonce;openSaves=0;replyToFeeder;get status(){
    let{record:e}=this.observed;if(!e)return;let n=this.observedState(),r=n.plan.hasSentinel&&n.sentinel.state!=="waiting",o={head:0,attached:Ae(n,M(n)),lacksSentinel:r};
    return{version:1,...e,...e.phase==="receiving"&&o,nonce:this.nonce}}submit(e,n){if(this.observed.pending){n({...this.status,refusal:"Another order is being exec\
    uted."});return}let r=e.nonce===this.nonce;r&&(this.nonce=this.host.randomId()),this.observed.pending={order:e,receivedAt:this.now(),hasCurrentNonce:r},this.replyToFeeder=
    n,this.changed()}reply(e){let{replyToFeeder:n}=this;this.observed.pending?.order.order==="allow-start"&&!e&&(this.observed.startAllowedAt=this.now()),this.observed.
    pending=void 0,this.replyToFeeder=void 0,n?.({...this.status,refusal:e})}save(e){let{observed:n,host:r}=this;this.openSaves++,n.isSaving=!0,n.unusedId=r.randomId(),
    r.save(e,o=>{n.isSaving=--this.openSaves>0,o&&(n.record=e,this.nonce=r.randomId()),this.changed()})}watchPeers(e,n){let r=Number.POSITIVE_INFINITY;if(!e)return this.
    watches.clear(),this.peers.clear(),r;for(let o of je(this.observedState().plan)){let s=this.watches.get(o)??{isOpen:!1,retryAt:n};this.watches.set(o,s),!s.isOpen&&
    (s.retryAt<=n?this.request(o,s,n):r=Math.min(r,s.retryAt))}return r}request(e,n,r){n.isOpen=!0,this.host.fetch(e,n.nonce,o=>{if(this.watches.get(e)===n){if(n.isOpen=
    !1,n.nonce=o?.nonce||void 0,n.nonce||(n.retryAt=this.now()+Ag),o){let{phase:s,id:i,load:a,promotedOffset:d,site:c}=o;this.peers.set(e,{record:{phase:s,id:i,load:a,
    promotedOffset:d,site:c},askedAt:r})}else this.peers.delete(e);this.changed()}})}};var Nr=class{lease;within;get lateAt(){return this.lease&&this.within!==void 0?this.lease.renewedAt+this.within:Number.POSITIVE_INFINITY}isAwaited(e){return this.
    within!==void 0&&e<this.lateAt}expectWithin(e,n){this.within=this.lease&&e!==void 0&&n<this.lease.renewedAt+e?e:void 0}onRenewal(e){let{renewedAt:n=Number.NEGATIVE_INFINITY,
    steadySince:r=e}=this.lease??{};this.lease={renewedAt:e,steadySince:e-n>600?e:r}}};var xt=5e3,Fs=200,Mg=3,Tt=class{constructor(e){this.props=e;this.connection=e.connection({onReady:()=>{this.connectingSince=void 0},onLost:()=>e.onLost?.()});for(let n in e.
    queries){let r=e.queries[n];this.polls.set(n,{query:r,attemptAt:-1/0,inFlight:!1,dueAt:-1/0})}}props;connection;polls=new Map;open=[];silentSince;connectingSince;get seen(){
    return this.props.seen}get isConnected(){return this.connection.connectedSince!==void 0}want(e,n,r){let o=this.polls.get(e);if(!o)return Number.POSITIVE_INFINITY;
    let s=Math.max(n,this.isConnected?this.props.minPollIntervalMs??Mg:this.reconnectDelay(r));if(!o.inFlight){let i=o.attemptAt+s;if(!He(i,n,r))return i;this.poll(
    o,r,!0)}return o.dueAt=o.attemptAt+s,o.dueAt>r?o.dueAt:Number.POSITIVE_INFINITY}expire(e){let n=this.polls.get(e);n&&(n.attemptAt=-1/0)}tick(e){let[n]=this.open,
    {seen:r,connectedOnly:o}=this.props;if(n===void 0&&this.silentSince===void 0&&this.connectingSince===void 0)return r.pendingSince=void 0,Number.POSITIVE_INFINITY;
    let s=this.connection.connectedSince;if(n!==void 0&&e-Math.max(n,s??n)>=xt&&(this.silentSince??=this.pendingSince(e),this.connection.abort()),r.pendingSince=this.
    pendingSince(e),o&&s===void 0&&this.connectingSince!==void 0){let i=this.connectingSince+xt;if(i>e)return i}return n===void 0?Number.POSITIVE_INFINITY:Math.max(
    n,s??n)+xt}reconnectDelay(e){return this.props.reconnectDelay?.(e)??Fs}pendingSince(e){if(this.silentSince!==void 0)return this.silentSince;let[n]=this.open;if(!this.
    props.connectedOnly)return n;let r=this.connection.connectedSince;if(r!==void 0)return n===void 0?void 0:Math.max(n,r);if(!(this.connectingSince===void 0||e-this.
    connectingSince<xt))return this.connectingSince+xt}poll(e,n,r){e.attemptAt=n,e.inFlight=!0,this.isConnected||(this.connectingSince??=n),this.open.push(n),this.props.
    seen.pendingSince=this.pendingSince(n),this.connection.ask(e.query,n,o=>{e.inFlight=!1,this.close(n),o==="again"?this.poll(e,this.props.now(),r):o==="closed"&&r?
    this.poll(e,this.props.now(),!1):this.conclude(e,n,o==="closed"&&this.props.isRemote?"silent":o)})}close(e){this.open.length===1?this.open.pop():this.open.splice(
    this.open.indexOf(e),1)}conclude(e,n,r){let{seen:o,connectedOnly:s}=this.props,i=this.props.now();if(r==="silent"&&s){if(this.connectingSince!==void 0&&i-this.connectingSince<
    xt){this.props.changed();return}}else r==="silent"?this.silentSince??=n:(this.silentSince=void 0,this.connectingSince=void 0);o.busySince=r==="script"?o.busySince??
    n:void 0;let a=Eg(r),d=r!=="same"||o.contact!==a;o.contact=a,o.askedAt=n,r!=="silent"&&(o.answeredAt=i),o.pendingSince=this.pendingSince(i),d||i>=e.dueAt?this.props.
    changed():this.props.unchanged()}};function Eg(t){return t==="same"?"answered":t==="closed"||t==="script"?"busy":t}var _t=Number.NEGATIVE_INFINITY;function al(){return{contact:"unknown",askedAt:_t,answeredAt:void 0,pendingSince:void 0,info:void 0,infoAt:_t,position:void 0,positionAt:_t}}
    function dl(){return{contact:"unknown",askedAt:_t,answeredAt:void 0,pendingSince:void 0,view:void 0,viewAt:_t,vote:void 0,replicas:void 0,replicasAt:_t}}function cl({state:t,since:e},n,r){return t==="waiting"?500:t==="running"&&r-e<2e3?10:n===void 0||r-n<1e3?50:200}var Pg=15e3,Cr=class{constructor(e){this.props=e;let{plan:n}=e;this.serverPollers=n.servers.map(r=>this.addServer(r)),this.sentinelPollers=n.sentinels.map(r=>this.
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
    o,s))),a.isConnected&&(i=Math.min(i,a.want("clients",Pg,s)))):n!==void 0&&(i=Math.min(i,a.want("info",n,s))),r!==void 0&&(i=Math.min(i,a.want("position",r,s)));
    return i}scheduleSentinels(e,n){let{hasSentinel:r}=this.props.plan;this.sentinelReconnectMs=e.reconnect;let o=Number.POSITIVE_INFINITY;for(let s of this.sentinelPollers){
    let i=s===this.nearest,a=i?ll(e.nearest,e.sentinels):e.sentinels,d=a!==void 0&&i&&r&&!s.isConnected?0:a,c=i?ll(e.replicas,e.allReplicas):e.allReplicas;d!==void 0&&
    (o=Math.min(o,s.want("view",d,n))),c!==void 0&&(o=Math.min(o,s.want("replicas",c,n))),i&&r&&e.cpu!==void 0&&(o=Math.min(o,s.want("cpu",e.cpu,n)))}return o}addServer(e){
    let{plan:n,transport:r,now:o,changed:s,unchanged:i}=this.props,a=al();this.servers.set(e,a);let d=n.hasServer&&e===n.me,c=new Tt({connection:l=>r.toServer(e,d?"\
    watch":"peer",l),seen:a,queries:r.serverQueries(e,a),now:o,changed:s,unchanged:i,isRemote:!d,...d&&{connectedOnly:!0,minPollIntervalMs:10,reconnectDelay:l=>this.
    localDelay(l),onLost:()=>{c.expire("info"),s()}}});return c}addConfirmation(){let{plan:e,transport:n,now:r,changed:o,unchanged:s}=this.props,i=n.confirmQuery(a=>{
    let d=a.replicas===this.confirmed?.replicas&&a.replicas>=e.minReplicas;return this.confirmed=a,d&&!e.detectNodeLoss});return new Tt({connection:a=>n.toServer(e.
    me,"confirm",a),seen:this.confirmSeen,queries:{confirm:i},now:r,changed:o,unchanged:s,connectedOnly:!0,reconnectDelay:a=>this.localDelay(a)})}addSentinel(e){let{
    plan:n,transport:r,now:o,changed:s,unchanged:i}=this.props,a=dl();this.sentinels.set(e,a);let d=n.hasSentinel&&e===n.nearest;return new Tt({connection:c=>r.toSentinel(
    e,c),seen:a,queries:r.sentinelQueries(e,a),now:o,changed:s,unchanged:i,isRemote:!d,reconnectDelay:()=>this.sentinelReconnectMs??(d?50:Fs)})}localDelay(e){return cl(
    this.ownProcess,this.goneSince,e)}};function ll(t,e){return t===void 0||e===void 0?t??e:Math.min(t,e)}var Lr=class{constructor(e,n){this.now=e;this.changed=n}now;changed;map=new Map;at=new Map;set(e,n){if(e===void 0)return;let r=this.now();this.map.set(e,n),this.
    at.set(e,r);for(let[o,s]of this.at){if(this.at.size<=200&&r-s<3e4)break;this.at.delete(o),this.map.delete(o)}this.changed()}collector(e,n){let r=n,o="done";return s=>{
    s!=="done"&&o!=="failed"&&(o=s),--r===0&&this.set(e,o)}}};var Dr=class{needs={};steady=!1;decideAt=Number.NEGATIVE_INFINITY;decided({needs:e,again:n},r,o){this.needs=e,this.steady=Na(e,n),this.decideAt=Math.min(o,r+n)}get isSteadyState(){
    return this.steady}onlyPolls(e,n){return this.steady&&!n&&!He(this.decideAt,1e3,e)}nextWakeAt(e,n,r){let o=Math.min(this.decideAt,n);return r?Math.min(o,e+250):
    o}};var jr=class{constructor(e){this.props=e;let{host:n,plan:r,transport:o,observed:s,savedMemory:i}=e,{clock:a}=n,d=()=>a.now(),c=()=>this.changed();this.results=new Lr(
    d,c),this.peers=new Cr({plan:r,transport:o,now:d,changed:c,unchanged:()=>this.unchanged()}),this.incarnation=e.incarnation&&new kr(e.incarnation,()=>this.observed,
    d,c),this.observed={...s,now:d(),realNow:a.realNow(),plan:r,servers:this.peers.servers,sentinels:this.peers.sentinels,confirmed:void 0,confirmPendingSince:void 0,
    results:this.results.map,incarnation:this.incarnation?.observed},this.memory=tn(i)}props;peers;results;observed;incarnation;memory;decision;scheduler=new Dr;leases=new Nr;isDue=!1;pollAt=Number.
    POSITIVE_INFINITY;wakesAt;changed(){this.isDue||(this.isDue=!0,this.props.host.defer(()=>this.runOnce()))}unchanged(){this.scheduler.isSteadyState?this.isDue||this.
    sleep(this.props.host.clock.now()):this.changed()}leaseRenewed(){let e=this.props.host.clock.now(),n=this.leases.isAwaited(e);this.leases.onRenewal(e),n?this.isDue||
    this.sleep(e):this.changed()}runOnce(){this.isDue=!1;let{host:e,decide:n=il}=this.props,{observed:r,peers:o}=this,s=e.clock.now();r.now=s,r.realNow=e.clock.realNow();
    let i=Math.min(e.observe(r,s),o.tick(s));o.setLocalProcess(r.server),r.confirmed=o.confirmed,r.confirmPendingSince=o.confirmPendingSince,r.busySince=o.busySince,
    r.lease=this.leases.lease;let a=n(r,this.memory);this.decision=a,this.memory=a.memory;for(let d of a.log)e.log(d);for(let d of a.orders)this.execute(d);e.persist(
    this.memory.durable,r),e.decided(),this.scheduler.decided(a,s,i),this.leases.expectWithin(a.needs.lease,s),this.poll(s)}execute(e){e.do==="save-incarnation"?this.
    incarnation?.save(e.record):e.do==="reply-to-feeder"?this.incarnation?.reply(e.refusal):this.props.host.execute(e)}poll(e){let{needs:n}=this.scheduler,r=this.incarnation?.
    watchPeers(n.agents!==void 0,e)??Number.POSITIVE_INFINITY;this.pollAt=Math.min(this.peers.want(n,e),r),this.sleep(e)}sleep(e){let{host:n}=this.props,r=Math.min(
    this.pollAt,this.leases.lateAt),o=Math.max(e+1,this.scheduler.nextWakeAt(e,r,this.peers.awaitsLocalReply));o!==this.wakesAt&&(this.wakesAt=o,n.clock.expect(o),n.
    sleep(o-e,()=>this.wake()))}wake(){this.wakesAt=void 0;let e=this.props.host.clock.now();e<this.leases.lateAt&&this.scheduler.onlyPolls(e,this.peers.awaitsLocalReply)?
    this.poll(e):this.runOnce()}};var Al=require("node:crypto"),Wr=require("node:fs"),Ml=require("node:http"),El=require("node:path");var pl=require("node:events"),ml=require("node:http");function ul(t,e,n){let r=new Map;t.on("connection",o=>{if(r.set(o,o.remoteAddress),o.once("close",()=>r.delete(o)),r.size<=e)return;let s=new Map;for(let[a,d]of r)
    n(a)||s.set(d,[...s.get(d)??[],a]);let[i=o]=[...s.values()].sort((a,d)=>d.length-a.length)[0]??[];r.delete(i),i.destroy()})}var xg=128,Fr=5e3,Tg=15e3,_g=8192,kg=/^(::ffff:)?127\.|^::1$/;async function fl(t){let e={maxHeaderSize:_g,connectionsCheckingInterval:2*Fr},n=(0,ml.createServer)(
    e,(r,o)=>{let[s="/",i]=(r.url??"/").split("?",2),a=Ng(t,{path:s,query:new URLSearchParams(i),request:r,response:o});a&&an(o,a)});return ul(n,xg,r=>r.timeout===0),
    n.headersTimeout=Fr,n.requestTimeout=Fr,n.timeout=Fr,await(0,pl.once)(n.listen({port:t.port,host:t.host}),"listening"),n.on("error",()=>{}),n}function Ng({get:t,
    signedPost:e={},post:n},r){let{method:o,socket:s}=r.request;if(o==="POST"&&Object.hasOwn(e,r.path))return s.setTimeout(Tg),e[r.path]?.(r);if(o==="POST"&&n)return kg.
    test(s.remoteAddress??"")?(s.setTimeout(0),n(r)):{status:403,body:"POST is only accepted from this pod"};if(o!=="GET")return{status:405,body:"method not allowed"};
    let i=Object.hasOwn(t,r.path)?t[r.path]:void 0;return i?i(r):{status:404,body:`not found; try ${Object.keys(t).join(", ")}`}}function an(t,{status:e,body:n,contentType:r}){
    t.writeHead(e,{"Content-Type":r??"text/plain; charset=utf-8",Connection:"close"}),t.end(n.endsWith(`
    `)?n:`${n}
    `)}function $r(t){return{status:t===void 0?200:503,body:t??"ok"}}function hl(t){return{status:200,body:t,contentType:"text/plain; version=0.0.4; charset=utf-8"}}
    function Ur(t){return{status:200,body:JSON.stringify(t),contentType:"application/json"}}function Vr(t,e){return new Promise((n,r)=>{t.on("timeout",()=>t.destroy(
immutable: true
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/instance: application
    app.kubernetes.io/managed-by: cdk8s-redis-sentinel
    app.kubernetes.io/name: redis-sentinel
    redis-sentinel.cdk8s.io/topology: application
  name: application-agent-5362d93a
data:
  agent.cjs.part2: |
    new Error(`the request to ${t.host} timed out`))),t.on("error",r).on("response",n).end(e)})}var yl=["active","standby","demoted","fenced"];var Cg="redis_sentinel_heartbeat",HO=`#!lua name=${Cg}
    `;var dn=/^[\w-]{1,64}$/,Lg=/^[\w.:-]{1,253}$/,Dg=/^diverged-\w{1,32}\.rdb$/,jg=["loading","complete","failed"],Fg=1e8,$g=2*8192+1024;async function Hr(t){let e=Buffer.
    alloc(0);for await(let r of t)if(e=Buffer.concat([e,r]),e.length>$g)throw new Error("the message is too large");let n=e.toString("utf8");return{text:n,value:JSON.
    parse(n)}}function gl(t){let e=kt(t),n={id:le(e,"id",dn),nonce:le(e,"nonce")},r=Gr(e,"order",["attach","record","promote","migration","site","allow-start","keep\
    -dump"]);if(r==="site")return{...n,order:r,site:wl(e.site)};if(r==="allow-start")return{...n,order:r};if(r==="keep-dump")return{...n,order:r,file:le(e,"file",Dg)};
    if(r==="record")return{...n,order:r,load:vl(e.load)};if(r==="migration")return{...n,order:r,record:bl(e.record)};if(r==="promote")return{...n,order:r,offset:et(
    e,"offset",0)};let o={host:le(e,"host",Lg),port:et(e,"port",1,65535)};return{...n,order:r,...o,source:le(e,"source"),discard:e.discard===!0}}function Us(t){let e=kt(
    t);return{phase:Gr(e,"phase",Sr),...e.id!==void 0&&{id:le(e,"id",dn)},...e.load!==void 0&&{load:vl(e.load)},...e.promotedOffset!==void 0&&{promotedOffset:et(e,"\
    promotedOffset",0)},...e.migration!==void 0&&{migration:bl(e.migration)},...e.hasReceived===!0&&{hasReceived:!0},...e.site!==void 0&&{site:wl(e.site)}}}function Sl(t){
    return{...Us(t),version:1,nonce:le(kt(t),"nonce",dn)}}function vl(t){let e=kt(t),n={source:le(e,"source"),state:Gr(e,"state",jg)};return e.problem===void 0?n:{...n,
    problem:le(e,"problem")}}function wl(t){let e=kt(t);return{version:et(e,"version",1),role:Gr(e,"role",yl),term:et(e,"term",1,Fg),...e.pair!==void 0&&{pair:le(e,
    "pair",dn)},...e.follows!==void 0&&{follows:le(e,"follows",dn)},...e.syncedAt!==void 0&&{syncedAt:et(e,"syncedAt",0)},...e.isForced===!0&&{isForced:!0}}}function bl(t){
    let e=kt(t);return{...e,version:et(e,"version",0)}}function kt(t){if(typeof t=="object"&&t!==null)return t;throw new Error("expected a JSON object")}function le(t,e,n=/^/){
    let r=t[e];if(typeof r=="string"&&n.test(r))return r;throw new Error(`'${e}' is missing or invalid`)}function Gr(t,e,n){let r=n.find(o=>o===t[e]);if(r!==void 0)
    return r;throw new Error(`'${e}' must be one of ${n.join(", ")}`)}function et(t,e,n,r=Number.MAX_SAFE_INTEGER){let o=t[e];if(typeof o=="number"&&Number.isInteger(
    o)&&o>=n&&o<=r)return o;throw new Error(`'${e}' must be an integer from ${n} to ${r}`)}var Ug=3e3,Vg=1e3;function cn(t){let e=Rl(t);if((0,Wr.existsSync)(e))try{return Us(JSON.parse((0,Wr.readFileSync)(e,"utf8")))}catch(n){throw new Error(`volume: ${e}\
     is unreadable (${n.message}). Copy it from another server.`)}}function Rl(t){return(0,El.join)(t,"incarnation.json")}var Yr=class{constructor(e,n){this.context=
    e;this.enqueue=n;this.mayReceive=e.settings.mayReceive,this.isSite=e.settings.isSite,this.isFormerSite=e.settings.isFormerSite,this.stored=cn(e.settings.dataDir)}context;enqueue;mayReceive;isSite;isFormerSite;stored;randomId(){
    return(0,Al.randomBytes)(8).toString("hex")}save(e,n){let r=Rl(this.context.settings.dataDir),o=`${JSON.stringify(e)}
    `;this.enqueue(()=>Ge(r,o).then(()=>n(!0),s=>{this.context.log(h("error",{},`volume: ${r} cannot be written: ${s.message}`)),setTimeout(()=>n(T(r)===o),Vg)}))}fetch(e,n,r){
    this.requestStatus(e,n).then(r,()=>r())}async requestStatus(e,n){let{endpointOf:r,settings:o}=this.context,s=r?.(e,o.agentPort).host??e,i=n===void 0?wt:`${wt}?a\
    fter=${n}`,a=AbortSignal.timeout(Ug),d=await Vr((0,Ml.request)({host:s,port:o.agentPort,path:i,signal:a}));if(d.statusCode===200)return Sl((await Hr(d)).value);
    d.resume()}};var ql=require("node:fs"),Gs=require("node:path");var Ol=require("node:timers/promises"),Vs=class{constructor(e,n){this.firstMs=e;this.maxMs=n;this.delayMs=e}firstMs;maxMs;delayMs;async wait(e){let{delayMs:n}=this;
    this.delayMs=Math.min(2*n,this.maxMs),await(0,Ol.setTimeout)(n,void 0,{signal:e})}reset(){this.delayMs=this.firstMs}};async function Pl(t,e){let{delayMs:n,maxDelayMs:r=n,
    timeoutMs:o=Number.POSITIVE_INFINITY,signal:s,onError:i}=e,a=performance.now()+o,d=new Vs(n,r);for(let c=1;;c++){try{return await t()}catch(l){if(performance.now()>
    a)throw l;i?.(l,c)}await d.wait(s)}}var ue=require("node:fs"),Tl=require("node:path");var ln=class{constructor(e,n,r,o,s){this.prepare=o;this.changed=s;this.pathPrefix=(0,Tl.join)(e,n),this.process={state:"absent",since:r}}prepare;changed;process;pathPrefix;waiting;running;preparing;prepared;stamp="";get waitingRun(){
    return this.process.state==="waiting"?this.waiting:void 0}get runningToken(){return this.process.state==="running"?this.running:void 0}lastExit(){let e=/^(\S+) (\d+)$/m.
    exec(T(`${this.pathPrefix}.ended`)??"");return e?{token:e[1],status:Number(e[2])}:void 0}poll(e){let n=`${xl(`${this.pathPrefix}.waiting`)} ${xl(`${this.pathPrefix}\
    .running`)}`;if(n!==this.stamp){this.stamp=n,this.waiting=Il(`${this.pathPrefix}.waiting`),this.running=Il(`${this.pathPrefix}.running`)?.token;let{waiting:r}=this;
    r&&r.token!==this.preparing&&(this.preparing=r.token,this.prepareFor(r))}this.updateState(e)}order(e,n){let r=(0,ue.openSync)(`${this.pathPrefix}.orders`,ue.constants.
    O_RDWR|ue.constants.O_NONBLOCK);try{(0,ue.writeSync)(r,`${e} ${n}
    `)}finally{(0,ue.closeSync)(r)}}async prepareFor(e){await this.prepare(e),this.prepared=e.token,this.changed()}updateState(e){let n=this.waiting?this.prepared===
    this.waiting.token?"waiting":"absent":this.running?"running":"absent";n!==this.process.state&&(this.process.state=n,this.process.since=e)}};function Il(t){let[e,
    n=""]=(T(t)??"").split(`
    `);return e?{token:e,version:n}:void 0}function xl(t){let e=(0,ue.statSync)(t,{throwIfNoEntry:!1});return e?`${e.ino}:${e.mtimeMs}`:"-"}var Cl=require("node:fs"),qr=require("node:fs/promises"),un=require("node:path");var _l=require("node:net");var kl={canonical:t=>t,like:(t,e)=>e,isFormer:()=>!1};function Nl(t,e,n,r={}){let o=new Map,s=new Map;for(let a of["servers","sentinels"])for(let[d,c]of n[a].entries()){
    let l=fe(t[a][d]);o.set(l,c).set(e[a][d],c),s.set(c,l)}let i=new Map(Object.entries(r).filter(([a])=>!o.has(a)));for(let[a,d]of i)o.set(a,o.get(fe(d))??a);return{
    isFormer:a=>i.has(a),canonical:a=>o.get(fe(a))??a,like:(a,d)=>a!==void 0&&(0,_l.isIP)(a)===0?s.get(d)??d:d}}function Ll(t,e,n,{canonical:r}=kl){let o=(0,un.join)(t,"sentinel"),{master:s,...i}=jn(T((0,un.join)(o,"sentinel.conf")),e);return{master:s===void 0?void 0:Bg(s,
    T(On(t)),n,r),...i,hadData:(0,Cl.existsSync)(he(t,"had-data"))}}function Bg(t,e,n,r){for(let s of(e??"").split(`
    `)){let[i,a]=s.split(" ");if(a===t)return n[Number(i)]}let o=r(t);return n.includes(o)?o:void 0}async function Dl(t){let e=(0,un.join)(t,"sentinel");for(let n of await(0,qr.readdir)(
    e))/^sentinel\.conf[-.].+/.test(n)&&await(0,qr.rm)((0,un.join)(e,n),{force:!0})}var x=require("node:fs/promises"),Y=require("node:path");function Bs(t){let e=/^(?:REDIS0?|VALKEY)(\d{3})/.exec(t.toString("latin1",0,9));return e?{magic:t[0]===82?"REDIS":"VALKEY",version:Number(e[1]),writer:Hg(t)}:void 0}
    function Hg(t){let e=9;for(;t[e]===250;){let n=jl(t,e+1),r=n&&jl(t,n.end);if(!r)return;if(n.text==="redis-ver")return`Redis ${r.text}`;if(n.text==="valkey-ver")
    return`Valkey ${r.text}`;e=r.end}}function jl(t,e){let n=t[e];if(n===void 0)return;if(n<64)return{text:t.toString("latin1",e+1,e+1+n),end:e+1+n};let r=[1,2,4][n-
    192];return r===void 0?void 0:{text:"",end:e+1+r}}function Fl(t){let e=/^(Redis|Valkey) server v=((\d+)\.(\d+)\S*)/i.exec(t);if(!e)return;let n=/^valkey/i.test(
    e[1])?"valkey":"redis",r=`${n==="redis"?"Redis":"Valkey"} ${e[2]}`;return{engine:n,major:Number(e[3]),minor:Number(e[4]),name:r}}var Gg=80;function Yg({engine:t,
    major:e,minor:n}){return t==="valkey"?11:e===8&&n===6?13:e>8||e===8&&n>0?Number.POSITIVE_INFINITY:e===8||n>=4?12:n>=2?11:10}function $l(t,e,n){if(Wg(e,n))return;
    let r=e.writer??"another engine";return`${t} was written by ${r} (format ${e.version}), which ${n.name} cannot read. Go back to ${r} or newer, or give this pod \
    an empty volume so that it syncs from the master`}function Wg({magic:t,version:e},n){return t==="REDIS"?e<=Yg(n):n.engine==="redis"||n.major<9?!1:n.major>9||e<=
    Gg}var qg=65536,Nt="dump.rdb",Kg=/^temp-.*\.(rdb|aof|manifest)$/,Xg=255,Qg=9,Kr=class{constructor(e,n,r=!1){this.dataDir=e;this.persistent=n;this.snapshots=r;this.
    dir=(0,Y.join)(e,"redis")}dataDir;persistent;snapshots;dir;async ensureWritable(){await Hs(this.dir)}async inspect(e,n,r){let o=await this.removeLeftovers();if(this.
    snapshots)return{...await this.inspectSnapshot(e,n),removed:o};let s=(0,Y.join)(this.dir,gt),i=(await(0,x.readdir)(s).catch(()=>[])).sort(),a=await Bl(s,i),d=await Ue(
    he(this.dataDir,"first-start"));if(!(this.persistent&&await Hl(s,i)))return{data:{there:!1,firstStart:d,position:De},fingerprint:a,removed:o};let l=await Wo(s,i).
    catch(()=>{}),u=await(0,x.readFile)(he(this.dataDir,"outdated"),"utf8").catch(()=>{}),p=u!==void 0&&u===(l?.base??""),f=u!==void 0&&!p||!await Ue(he(this.dataDir,
    "incomplete")),y=l?await Vl(s,l,e,Ul(n,a)?n:void 0):{fault:"the manifest of the append-only files is missing or unreadable"},S=f&&l&&!y?await Ta(s,l,r):De;return{
    data:{there:f,firstStart:d,position:S,...p&&{outdated:p},...y},fingerprint:a,removed:o}}async inspectSnapshot(e,n){let r=[Nt],o=await Bl(this.dir,r),s=await Ue(
    (0,Y.join)(this.dataDir,"redis.first-start"));if(!await Hl(this.dir,r))return{data:{there:!1,firstStart:s,position:De},fingerprint:o};let i=!await Ue((0,Y.join)(
    this.dataDir,"redis.incomplete")),a={manifest:Nt,base:Nt,increments:[]},d=await Vl(this.dir,a,e,Ul(n,o)?n:void 0);return{data:{there:i,firstStart:s,position:i&&
    !d?lt:De,...d},fingerprint:o}}async setAside(){let e=this.snapshots?Nt:gt,n=(0,Y.join)(this.dir,`${e}.damaged`);return await(0,x.rm)(n,{recursive:!0,force:!0}),
    await(0,x.rename)((0,Y.join)(this.dir,e),n),await(0,x.rm)(he(this.dataDir,"outdated"),{force:!0}),n}async restoreSetAside(){let e=(0,Y.join)(this.dir,this.snapshots?
    Nt:gt),n=`${e}.damaged`;if(!await Ue(n))return;let r=await Ue(he(this.dataDir,"incomplete"));if(!(await Ue(e)&&!r))return await(0,x.rm)(e,{recursive:!0,force:!0}),
    await(0,x.rename)(n,e),e}async removeLeftovers(){let e=[];for(let n of[this.dir,(0,Y.join)(this.dir,gt)])for(let r of await(0,x.readdir)(n).catch(()=>[])){let o=!this.
    persistent&&n===this.dir&&r===Nt;if(!Kg.test(r)&&!o)continue;let s=(0,Y.join)(n,r),{size:i}=await(0,x.stat)(s);await(0,x.rm)(s,{force:!0}),e.push(`${r}(${i})`)}
    return e}};async function Hs(t){let e=(0,Y.join)(t,".room");try{await(0,x.mkdir)(t,{recursive:!0,mode:448}),await(0,x.writeFile)(e,Buffer.alloc(qg))}catch(n){let{
    code:r}=n;throw new Error(`volume: ${t} cannot be written by uid ${process.getuid?.()} (${r}), so nothing was started. Check that the volume is writable and not\
     full, and that the pod sets fsGroup`)}finally{await(0,x.rm)(e,{force:!0}).catch(()=>{})}}function Ul(t,e){return t!==void 0&&(t.fingerprint??e)===e}async function Vl(t,e,n,r){
    let{base:o,increments:s,manifest:i}=e;for(let c of o===void 0?s:[o,...s])if(!await Ue((0,Y.join)(t,c)))return{fault:`${c} is missing, although ${i} lists it`};let a=o&&
    await Jg(t,o,n);if(a)return{fault:a,foreign:!0};let d=o&&await zg(t,o);if(d)return{fault:d};if(r)return{fault:`the data files could not be loaded (exit status ${r.
    status}; see the log of the redis container)`}}async function Jg(t,e,n){let r=Bs(await nr((0,Y.join)(t,e),0,512)),o=Fl(n);return r&&o?$l(e,r,o):void 0}async function zg(t,e){
    let n=(0,Y.join)(t,e),{size:r}=await(0,x.stat)(n);if(r===0)return`${e} is empty`;if(!(Bs(await nr(n,0,512))!==void 0))return;let[s]=await nr(n,Math.max(0,r-Qg),
    1);return s===Xg?void 0:`${e} is truncated`}async function Bl(t,e){let n=[];for(let r of e){let o=await(0,x.stat)((0,Y.join)(t,r)).catch(()=>{});o&&n.push(`${r}\
    :${o.size}:${Math.floor(o.mtimeMs)}`)}return n.join(" ")}async function Hl(t,e){for(let n of e){let r=await(0,x.stat)((0,Y.join)(t,n)).catch(()=>{});if(r&&r.size>
    0)return!0}return!1}async function Ue(t){return(0,x.access)(t).then(()=>!0,()=>!1)}var Yl=require("node:path");var Ct=class{path;text;constructor(e){this.path=(0,Yl.join)(e,"agent.json"),this.text=T(this.path)??"{}"}read(){try{return JSON.parse(this.text)}catch{return{}}}write(e){
    let n=JSON.stringify(e);n!==this.text&&($(this.path,n),this.text=n)}};var Zg=5e3,Wl="start",Kl=128,eS=[4,6,7,8,11].map(t=>Kl+t),Xr=class{constructor(e,n,r,o){this.context=e;this.facts=n;this.waiting=r;this.isServerConnected=o;let{
    settings:s,clock:i}=e,{runDir:a}=s,d=()=>e.changed();this.volume=new Kr(s.dataDir,s.persistent,s.snapshots),this.redis=new ln(a,"redis",i.now(),c=>this.prepareServer(
    c),d),this.sentinel=new ln(a,"sentinel",i.now(),()=>this.prepareSentinel(),d),this.sentinelState=this.readSentinelState(),this.stateFile=new Ct(a),this.saved=this.
    stateFile.read()}context;facts;waiting;isServerConnected;redis;sentinel;volume;data={there:!1,firstStart:!1,position:De};sentinelState;stateFile;saved;startedHere;poll(e){
    this.redis.poll(e),this.sentinel.poll(e)}started({token:e,aside:n}){this.startedHere=e,this.write({...this.saved,server:{token:e,data:this.data,loaded:!1,aside:n}})}get hasStarted(){
    return this.startedHere!==void 0&&this.startedHere===this.redis.runningToken}loadState(){let{durable:e={},server:n,sentinelToken:r}=this.saved,o=n!==void 0&&n.token===
    this.redis.runningToken,s=r!==void 0&&r===this.sentinel.runningToken;o&&(this.data=n.data);let{patient:i,...a}=e,d=s?i:!0,c=this.sentinel.runningToken!==void 0&&
    d!==void 0;return{...o&&a,...c&&{patient:d}}}saveState(e,n){let{saved:r}=this,{server:o}=r,s=this.redis.runningToken,i=this.sentinel.runningToken??r.sentinelToken;
    if(o&&o.token===s&&!o.loaded){let l=n.servers.get(n.plan.me);l?.info?.loading===!1&&l.infoAt>=n.server.since&&(o={...o,loaded:!0})}else s!==void 0&&o?.token!==s&&
    (o={token:s,data:this.data,loaded:!0});let a=o?.loaded===!0&&o.token===s;a&&this.waiting.clear(Wl);let d=a?void 0:r.blameless;(!(o===r.server&&i===r.sentinelToken)||
    e!==r.durable||d!==r.blameless)&&this.write({...r,durable:e,server:o,sentinelToken:i,blameless:d})}write(e){this.saved=e;try{this.stateFile.write(e),this.waiting.
    clear("notes")}catch(n){this.waiting.set("notes",`volume: ${n.message}`,"error")}}async prepareServer(e){let{settings:n,log:r}=this.context;H((0,Gs.join)(n.runDir,
    "hand-over.asked"));let o=this.exitedEarly();if(o!==void 0){let s=`the server exited with status ${o} before it was ready. See the log of the redis container`;this.
    waiting.set(Wl,s,"error")}await this.retryUntilSuccess("server",async()=>{await this.volume.ensureWritable();let s=this.failedToLoad(o);s!==void 0&&this.saved.server?.
    aside&&await this.restoreSetAside();let i=this.saved.blameless?void 0:s,a=i===void 0?this.saved.failure:{status:i},d=cn(n.dataDir)?.id,{data:c,fingerprint:l,removed:u}=await this.
    volume.inspect(e.version,a,d);i!==void 0&&this.write({...this.saved,failure:{status:i,fingerprint:l}}),u.length>0&&r(h("temp-files-removed",{files:u.join(",")})),
    c.fault!==void 0&&r(h("data-unreadable",{},c.fault)),this.data=c})}exitedEarly(){let e=this.redis.lastExit(),{server:n}=this.saved;return!n||e?.token!==n.token||
    n.loaded?void 0:e.status>0&&e.status<Kl||eS.includes(e.status)?e.status:void 0}failedToLoad(e){if((0,ql.existsSync)(Pn(this.context.settings.runDir)))return this.
    isServerConnected()?void 0:e}async restoreSetAside(){let{server:e}=this.saved,n=await this.volume.restoreSetAside();e&&n!==void 0&&(e.data.there&&await this.facts.
    write("incomplete",!1),this.context.log(h("data-moved-back",{files:n,reason:"server-also-exits-without-them"})));let r={blameless:!0,failure:void 0};this.write(
    {...this.saved,...r,server:e&&{...e,aside:!1}})}async prepareSentinel(){let{dataDir:e}=this.context.settings;await this.retryUntilSuccess("sentinel",async()=>{await Hs(
    (0,Gs.join)(e,"sentinel")),await Dl(e),this.sentinelState=this.readSentinelState()})}async retryUntilSuccess(e,n){await Pl(n,{delayMs:Zg,onError:({message:o})=>this.
    waiting.set(e,o,"error")}),this.waiting.clear(e)}readSentinelState(){let{settings:e,plan:n,memberNames:r}=this.context;return Ll(e.dataDir,e.masterName,n.servers,
    r)}};var tS=6e4,Xl=5e3,nS=1e3,rS=500,oS=1e3,Qr=class{constructor(e,n){this.context=e;this.servers=n}context;servers;aheadMs;isSkewed=!1;dueAt=Number.NEGATIVE_INFINITY;tick(e){
    return He(this.dueAt,Xl,e)&&(this.dueAt=e+(this.aheadMs===void 0?Xl:tS),this.compare()),this.dueAt}async compare(){let{plan:e,log:n}=this.context,[r,...o]=await Promise.
    all([e.me,...e.servers.filter(i=>i!==e.me)].map(i=>this.query(i)));this.aheadMs=sS(r,o);let s=Math.abs(this.aheadMs??0)>=oS;s!==this.isSkewed&&n(s?h("clock-skew\
    ed",{aheadMs:Math.round(this.aheadMs??0)}):h("clock-in-sync")),this.isSkewed=s}query(e){return new Promise(n=>{let r=this.servers.link(e);if(!r)return n(void 0);
    let o=Date.now();r.ask(["INFO","server"],s=>{let i=Date.now(),a=s.kind==="reply"&&typeof s.reply=="string"?s.reply:"",d=Number(Be(a).get("server_time_usec"))/1e3,
    c=i>=o&&i-o<=rS;n(c&&Number.isFinite(d)?d-(o+i)/2:void 0)},nS)})}};function sS(t,e){let n=e.filter(i=>i!==void 0);if(t===void 0||n.length===0)return;let r=[t,...n].
    sort((i,a)=>i-a),[o=t,s=t]=[r[r.length-1>>1],r[r.length>>1]];return Math.abs(t-o)>Math.abs(t-s)?t-o:t-s}var Ql=require("node:path");var iS=6e4,aS=65536,Jr=class{constructor(e,n,r){this.context=e;this.planned=n;this.redis=r}context;planned;redis;status;isLow=!1;schedule=new j(iS);tick(e){return this.
    schedule.startIfDue(e)&&this.check(),this.schedule.due}check(){let{settings:e,log:n}=this.context,r=T((0,Ql.join)(e.runDir,"redis.limit"))??"",{planned:o}=this,
    s=Number(r),i=s<=o-aS;this.status=/^\d+\n$/.test(r)?{limit:s,planned:o,isLowered:i}:void 0;let a=this.status?.isLowered===!0;a&&!this.isLow&&n(h("memory-limit-l\
    owered",{limitBytes:s,plannedBytes:o})),this.isLow=a;let d=this.redis.runningToken;if(d!==void 0)try{this.redis.order("limit",d)}catch{}}};var dS=["+switch-master","+sdown","-sdown","+odown","-odown","+try-failover","+promoted-slave","+failover-end","+failover-state-reconf-slaves"],cS=1e3,lS=1e4,zr=class{link;attemptAt=-1/0;pinging=!1;constructor(e,n,r){
    let{setup:o=[]}=e,s=typeof o=="function"?o():o;this.link=new ye({...e,setup:[...s,["SUBSCRIBE",...n]],onPush:r})}tick(e){let n=this.link.connectedSince===void 0?
    cS:lS;return e<this.attemptAt+n?this.attemptAt+n:(this.pinging&&this.link.abort(),this.attemptAt=e,this.pinging=!0,this.link.ask(["PING"],()=>{this.pinging=!1}),
    e+n)}};function Jl(t,e){let{settings:n,plan:r,sentinelPasswords:o,endpointOf:s,clock:i}=t,a={host:r.hasSentinel?n.local:r.nearest,port:n.sentinelPort,keys:at(n,
    o),endpointOf:s,now:()=>i.now()};return new zr(a,dS,e)}function zl(t,e){let{settings:n,plan:r,memberNames:o}=t;return new zr(Qe(t,n.local,"lease-events"),[qt],s=>{
    uS(s,r.servers,o)&&e()})}function uS(t,e,n){let[,r,o]=t;return r===qt&&typeof o=="string"&&e.includes(n.canonical(o))}var Zl=require("node:path");var Zr=class{constructor(e){this.context=e}context;cpu;links=new Map;reported=new Map;cpuBefore;connection(e,n){let{settings:r,sentinelPasswords:o,tlsStore:s,endpointOf:i,
    clock:a}=this.context,d=this.isOwn(e),c={host:d?r.local:e,port:r.sentinelPort,keys:at(r,o),endpointOf:i,now:()=>a.now(),setup:s&&d?()=>pS(r.dataDir):void 0,onReady:d?
    ()=>this.setDebug():void 0},l=new mt(c,n);return this.links.set(e,l.link),l}link(e){return this.links.get(e)}reportedBy(e){let n=this.reported.get(e);return n||
    (n={},this.reported.set(e,n)),n}isOwn(e){let{plan:n}=this.context;return n.hasSentinel&&e===n.nearest}queries(e,n){let r=this.isOwn(e),o=this.reportedBy(e),{masterName:s}=this.
    context.settings,{canonical:i,isFormer:a}=this.context.memberNames,d=["SENTINEL","MASTER",s],c=["SENTINEL","GET-MASTER-ADDR-BY-NAME",s],l=!1;return{view:{commands:()=>l?
    [c,d]:[d],take:(u,p,[m])=>{let{master:f,configEpoch:y,failoverState:S,heardMs:v,pingPendingMs:E,downAfterMs:N}=me(u);if(f.host==="")return!1;let U=pe=>f.flags.includes(
    pe),F=l;if(l=U("failover_in_progress"),l&&!F)return"again";o.master=vn(m??null)?.host??f.host,o.port=f.port;let V={master:i(o.master),epoch:y,subjectivelyDown:U(
    "s_down"),objectivelyDown:U("o_down"),failoverInProgress:U("failover_in_progress"),elected:U("failover_in_progress")&&S!=="wait_start",met:f.id!=="",heardMs:v,pingPendingMs:E,
    downAfter:N,hasLinkedReplica:n.view?.hasLinkedReplica},xe=La(V,n.view);return n.view=V,n.viewAt=p,xe?"same":!0}},replicas:{commands:()=>[["SENTINEL","REPLICAS",
    s]],take:(u,p)=>{if(!B(u))return!1;let m=st(u).toSorted((f,y)=>Number(a(y.host))-Number(a(f.host)));return o.replicas=m.map(({host:f})=>f),n.replicas=new Map(m.
    map(({host:f,flags:y,reportedMaster:S})=>[i(f),[...y,...S?[Tr]:[]].join(",")])),n.replicasAt=p,r&&n.view&&(n.view={...n.view,hasLinkedReplica:m.some(({linkUp:f})=>f)}),
    !0}},...r&&{cpu:{commands:()=>[["INFO","cpu"]],take:u=>this.recordCpu(u)}}}}setDebug(){let{settings:e,plan:n,sentinelPasswords:r,log:o}=this.context,{sentinelDebug:s}=e;
    this.links.get(n.nearest)?.ask(["SENTINEL","DEBUG",...s],i=>{i.kind==="error"&&o(h("error",{},`SENTINEL DEBUG ${s.join(" ")} was refused: ${r.redacted(i.message)}`))})}recordCpu(e){
    let n=Be(typeof e=="string"?e:""),r=Number(n.get("used_cpu_sys"))+Number(n.get("used_cpu_user"));if(!Number.isFinite(r))return!1;let{clock:o}=this.context,s=o.realNow(),
    i=this.cpuBefore;return this.cpuBefore={realAt:s,ms:r*1e3},i&&this.cpuBefore.ms>=i.ms&&s>i.realAt&&(this.cpu={at:o.now(),percent:(this.cpuBefore.ms-i.ms)/(s-i.realAt)*
    100}),this.cpu!==void 0&&this.cpu.percent<rs?"same":!0}};function Ys(t){let e=T((0,Zl.join)(t,"sentinel","sentinel.conf"))??"";return xn(/^tls-cert-file .*$/m.exec(
    e)?.[0]??"")}function eu(t){let e=t.split(`
    `).filter(n=>/ user=(agent|default) /.test(n));return/ name=agent-tls\.([0-9a-f]{16}) /.exec(e.join(`
    `))?.[1]}function pS(t){let e=Ys(t);return e===void 0?[]:[["CLIENT","SETNAME",`agent-tls.${e}`]]}var eo=class{constructor(e){this.context=e;this.servers=new Bn(e),this.sentinels=new Zr(e)}context;servers;sentinels;toServer(e,n,r){return this.servers.connection(
    e,n,r)}toSentinel(e,n){return this.sentinels.connection(e,n)}serverQueries(e,n){let{plan:r,memberNames:o}=this.context,s=r.hasServer&&e===r.me;return{...ja(n,o),
    ...s&&{clients:this.servers.clientsQuery()}}}confirmQuery(e){return Fa(this.context.plan,e)}sentinelQueries(e,n){return this.sentinels.queries(e,n)}};var mS=["failover-completed","promotion-announced"],to=class{decisions=new Map;silences=0;longestSilenceMs=0;failovers=0;lastFailover;masterSince;counted=!1;count({
    name:e,fields:n}){mS.includes(e)&&(this.failovers++,this.lastFailover={at:Date.now(),reason:`${n.reason??e}`}),this.decisions.set(e,(this.decisions.get(e)??0)+1)}silence(e,n){
    let r=e===void 0?0:n-e;if(r<500){this.counted=!1;return}this.counted||this.silences++,this.counted=!0,this.longestSilenceMs=Math.max(this.longestSilenceMs,r)}role(e){
    e!=="master"?this.masterSince=void 0:this.masterSince??=Date.now()}};var au=require("node:crypto"),du=require("node:fs"),Ws=require("node:path"),cu=require("node:timers/promises");function tu(t,e){if(t.version===e)return t;throw new Error(`the pod reports format version ${t.version}, but this CLI reads version ${e}. Use the release of cdk\
    rs that generated the manifests.`)}var no=1;function nu(t){return JSON.stringify(t,(n,r)=>r instanceof Map?Object.fromEntries(r):typeof r=="number"&&!Number.isFinite(r)?String(r):r,2)}function ru(t){
    return tu(JSON.parse(t,(n,r)=>r==="Infinity"||r==="-Infinity"?Number(r):r),no)}var ou=require("node:http"),su=require("node:stream/consumers");var fS=3e3;async function Lt({local:t,agentPort:e}){return(0,su.text)(await Vr((0,ou.request)({host:t,port:e,path:"/status",timeout:fS})))}var lu="switchover.json",iu=4e4,hS=250;async function uu(t,e){if(!/^\d{1,15}( \d{1,3})?$/.test(e.join(" ")))throw new Error("usage: agent.cjs switchover EPOCH [\
    ORDINAL]");let[n=0,r]=e.map(Number),o=(0,au.randomUUID)(),s=(0,Ws.join)(t.runDir,lu);if(!yS(s,JSON.stringify({id:o,epoch:n,to:r,unixMs:Date.now()})))return{id:o,
    outcome:"refused",reason:"an earlier switchover request is still pending"};let i=performance.now();for(;performance.now()-i<iu;){await(0,cu.setTimeout)(hS);let d=(await Lt(
    t).then(ru,()=>{}))?.switchovers?.find(c=>c.id===o);if(d)return d;if(performance.now()-i>5e3&&T(s)?.includes(o))return H(s),{id:o,outcome:"refused",reason:"the \
    agent did not read the request in time"}}throw new Error(`The agent reported no result within ${iu/1e3} s. It may have been restarted.`)}function pu(t,e){let n=(0,Ws.join)(
    t,lu),r=T(n);if(r!==void 0)try{H(n);let{id:o,epoch:s,to:i,unixMs:a}=JSON.parse(r);return typeof o=="string"&&[s,i??0,a].every(Number.isSafeInteger)?{id:o,epoch:s,
    to:i,madeAt:e-Math.abs(Date.now()-a)}:void 0}catch{return}}function yS(t,e){let n=`${t}.${process.pid}`;ee(n,e);try{return(0,du.linkSync)(n,t),!0}catch(r){if(r.
    code!=="EEXIST")throw r;return!1}finally{H(n)}}var Su=require("node:fs"),Ks=require("node:net"),vu=require("node:path");var fu=5e3,mu=1e4,gS=3e4,SS=6e4;function hu(){return{polledAt:Number.NEGATIVE_INFINITY}}function yu(t,e){let{current:n,polledAt:r,now:o}=t;if(e.settled===n&&!t.
    announcesAddresses)return{memory:e,orders:[],why:"in use"};if(r<=e.polledAt)return{memory:e,orders:[{do:"poll"}],why:"checking which processes use the certifica\
    te"};let s={...e,polledAt:r},i=[{do:"poll"}],a=[],d=!t.hasServer||t.server===n;t.hasServer&&t.server!==void 0&&!d&&i.unshift({do:"load"});let c=t.own===void 0?void 0:
    t.sentinels[t.own];if(c===void 0||c.id===n&&!t.announcesAddresses)return d?{memory:{settled:n,polledAt:r},orders:[],log:[h("certificate-in-use",{id:n})],why:"in\
     use"}:{memory:s,orders:i,log:a,why:"the server is loading the certificate"};if(c.id===void 0)return{memory:s,orders:i,log:a,why:"it is not known yet which cert\
    ificate the local Sentinel uses"};let{killedAt:u}=e;if(u!==void 0&&o-u<SS)return{memory:s,orders:i,log:a,why:"the local Sentinel is restarting"};let p=vS(t,t.own);
    if(p!==void 0)return{memory:{...s,turnSince:void 0},orders:i,log:a,why:p};let m=e.turnSince??r,f=c.id===n?mu*(1+t.own):mu,S=t.sentinels.every((E,N)=>N===t.own||
    gu(E))?f:gS;if(r-m<S)return{memory:{...s,turnSince:m},orders:i,log:a,why:"the local Sentinel restarts next"};let v=c.id===n?"announces-ip-addresses":"new-certif\
    icate";return{memory:{...s,turnSince:void 0,killedAt:o},orders:[{do:"end-sentinel"},...i],log:[h("sentinel-killed",{reason:v,id:n})],why:"the local Sentinel is \
    restarting"}}function vS({sentinels:t,current:e},n){let r=t[n]?.untrusted!==!0,o=a=>a===n&&t[a]?.id!==e,s=t.find((a,d)=>!gu(a)&&!o(d));if(s&&r)return`waiting un\
    til ${s.address} replies and reports no member as down`;let i=t.slice(0,n).find(({id:a,away:d})=>a!==e&&(r||!d));return i&&`the local Sentinel is waiting for ${i.
    address} to restart first`}function gu({healthy:t,untrusted:e}){return t||e===!0}var ro=class{constructor(e,n=yu){this.host=e;this.decide=n}host;decide;why="not checked yet";memory=hu();schedule=new j(fu);isPolling=!1;polledAt=Number.NEGATIVE_INFINITY;server;sentinels=[];tick(e){
    return this.schedule.startIfDue(e)&&this.run(this.host.refresh(e)),this.schedule.due}run(e){let{host:n,polledAt:r,server:o,sentinels:s}=this,{plan:i}=n,a=i.hasSentinel&&
    n.sentinelRuns?i.sentinels.indexOf(i.nearest):void 0,d=a!==void 0&&n.announcesAddresses,{hasServer:c}=i,l={now:n.now(),current:e,polledAt:r,server:o,hasServer:c,
    sentinels:s,own:a,announcesAddresses:d},{memory:u,orders:p,log:m=[],why:f}=this.decide(l,this.memory);this.memory=u,this.why=f;for(let y of m)n.log(y);for(let y of p)
    this.execute(y)}execute(e){e.do==="load"?this.host.loadCertificate():e.do==="end-sentinel"?this.host.killSentinel():this.poll()}poll(){if(this.isPolling)return;
    this.isPolling=!0;let e=this.host.now();this.host.askCertificates((n,r)=>{this.isPolling=!1,this.server=n,this.sentinels=r,this.polledAt=e})}};var Xs=1e3,oo=864e5,wS=14*oo,so=class{constructor(e,n,r,o,s){this.context=e;this.tlsStore=n;this.transport=r;this.isSentinelRunning=o;this.killSentinel=s;this.stamp=
    this.readStamp()}context;tlsStore;transport;isSentinelRunning;killSentinel;driver=new ro(this);ignored;stamp="";warnedAt=-1/0;get status(){return{why:this.driver.
    why,expires:new Date(this.tlsStore.current.expiresAt).toISOString(),days:Math.floor((this.tlsStore.current.expiresAt-Date.now())/oo*10)/10,...this.ignored!==void 0&&
    {ignored:this.ignored}}}tick(e){return this.driver.tick(e)}get plan(){return this.context.plan}get sentinelRuns(){return this.isSentinelRunning()}get announcesAddresses(){
    let{plan:e,memberNames:n}=this.context,{master:r,replicas:o=[]}=this.transport.sentinels.reportedBy(e.nearest);return(r===void 0?o:[r,...o]).some(i=>(0,Ks.isIP)(
    i)!==0&&(0,Ks.isIP)(n.canonical(i))===0)}now(){return this.context.clock.now()}log(e){this.context.log(e)}refresh(e){return this.readFiles(),this.warn(e),this.tlsStore.
    current.id}readFiles(){let e=this.readStamp();if(e===this.stamp&&this.ignored===void 0)return;this.stamp=e;let{settings:n,log:r}=this.context,{tls:o}=n;if(!o)return;
    let{value:s,fault:i}=Ne(o.dir,Ce(n,o));if(!s){i!==this.ignored&&r(h("certificate-ignored",{reason:i},"; the previous certificate stays in use")),this.ignored=i;
    return}if(this.ignored=void 0,s.id!==this.tlsStore.current.id)try{this.tlsStore.activate(s),r(h("certificate-renewed",{id:s.id,expires:new Date(s.expiresAt).toISOString()}))}catch(a){
    this.stamp="",r(h("error",{},`certificate: ${a.message}`))}}warn(e){let{expiresAt:n}=this.tlsStore.current,r=n-Date.now();if(r>wS||e-this.warnedAt<oo)return;this.
    warnedAt=e;let o=Number((r/oo).toFixed(1));this.context.log(h("certificate-expiring",{days:o,expires:new Date(n).toISOString()}))}loadCertificate(){let{plan:e,log:n}=this.
    context,r=Object.entries(jo(this.tlsStore.config.dir)).flat(),o=s=>{s.kind==="error"&&n(h("error",{},`the server rejected the new certificate: ${s.message}`))};
    this.transport.servers.link(e.me)?.ask(["CONFIG","SET",...r],o,Xs)}askCertificates(e){let{plan:n,settings:r}=this.context,o=n.hasSentinel?n.sentinels.indexOf(n.
    nearest):-1,s=Promise.all(n.sentinels.map(i=>this.askSentinel(i)));Promise.all([this.askServer(),s,this.isOwnAccepted()]).then(([i,a,d])=>{let c=o<0?void 0:Ys(r.
    dataDir);e(i,a.map((l,u)=>u===o?{...l,id:c,untrusted:!d}:l))})}async askServer(){let{plan:e}=this.context,n=e.hasServer?this.transport.servers.link(e.me):void 0,
    r=n&&await qs(n,["CONFIG","GET","tls-cert-file"]);return r?.kind==="reply"&&B(r.reply)?xn(String(r.reply[1])):void 0}async isOwnAccepted(){let{plan:e,settings:n,
    endpointOf:r}=this.context;if(!e.hasSentinel||!r)return!0;let o=r(e.nearest,n.sentinelPort);return(await Le(o,["PING"],Xs,Re)).kind!=="untrusted"}async askSentinel(e){
    let n=this.transport.sentinels.link(e);if(!n)return{address:e,healthy:!1,away:!0};let[r,o]=await Promise.all([qs(n,["SENTINEL","MASTER",this.context.settings.masterName]),
    qs(n,["CLIENT","LIST"])]);if(r.kind==="untrusted")return{address:e,healthy:!1,untrusted:!0};if(r.kind!=="reply")return{address:e,healthy:!1,away:!0};let{id:s,flags:i}=me(
    r.reply).master,a=eu(o.kind==="reply"?String(o.reply):"");return{address:e,id:a,healthy:s!==""&&i.join(",")==="master"}}readStamp(){let e=this.context.settings.
    tls?.dir??"";return Object.values(D).map(n=>{let r=(0,Su.statSync)((0,vu.join)(e,n),{throwIfNoEntry:!1});return r?`${r.ino}:${r.mtimeMs}`:"-"}).join(" ")}};function qs(t,e){
    return new Promise(n=>t.ask(e,n,Xs))}var bS=2e3,wu=5e3,AS=100,io=class{constructor(e,n,r){this.context=e;this.whenDecided=r;let{settings:o,plan:s,clock:i,tlsStore:a,userPasswords:d,accounts:c,passwords:l,
    sentinelPasswords:u,log:p}=e;this.clock=i,this.transport=new eo(e);let{servers:m,sentinels:f}=this.transport,y=new rr(o.dataDir);this.lifecycle=new Xr(e,y,n,()=>this.
    driver.peers.isLocalConnected);let{redis:S,sentinel:v,volume:E}=this.lifecycle,N=i.now();this.fileCheck.startIfDue(N)&&this.lifecycle.poll(N);let U=this.lifecycle.
    loadState(),{data:F,sentinelState:V}=this.lifecycle,xe={server:S.process,sentinel:v.process,data:F,sentinelState:V,promoteOrdered:!1},pe=new Yr(e,J=>this.executor.
    enqueueWrite("save-incarnation",J));this.driver=new jr({host:this,plan:s,transport:this.transport,observed:xe,savedMemory:U,incarnation:pe});let{peers:ae,results:Ft}=this.
    driver,hn=new qn(e,f,ae.sentinels,Ft),yn=new Fn(e,S,v,E,J=>this.lifecycle.started(J));this.executor=new Wn(e,m,hn,yn,y,Ft,J=>ae.expireServer(J)),this.passwordRotations=
    Ad(e).map(J=>new dr(e,J,this.transport,ae.sentinels,hn));let gn=()=>v.process.state==="running",nt=()=>this.executor.execute({do:"end-sentinel"});this.renewal=a&&
    new so(e,a,this.transport,gn,nt),this.userPasswordRotation=d&&new cr(e,d,c,this.transport),s.hasSentinel&&o.engine==="valkey"&&(this.staleVotes=new tr(e,f,gn,nt)),
    s.hasServer&&(this.clockSkew=new Qr(e,m),this.memoryLimit=new Jr(e,o.memory,S)),this.settingsGuard=new Jn(e,this.transport,{lastView:()=>ae.sentinels.get(s.nearest)?.
    view,killSentinel:nt,log:J=>this.log(J)});let vo=[Jl(e,()=>ae.expireNearest()),s.detectNodeLoss&&s.hasServer&&zl(e,()=>this.driver.leaseRenewed()),...this.passwordRotations,
    this.userPasswordRotation,new sr(o,l,u,p),this.renewal,o.gatewayPort!==void 0&&new Cn(e),this.staleVotes,this.clockSkew,this.memoryLimit,this.settingsGuard,bi(o.
    runDir)&&new An(e,this.transport,{isChangingMaster:()=>this.isChangingMaster,restartSentinel:nt})];this.tasks=vo.filter(J=>!!J)}context;whenDecided;clock;counters=new to;passwordRotations;renewal;staleVotes;clockSkew;memoryLimit;userPasswordRotation;settingsGuard;decidedAt=-1/0;driver;transport;lifecycle;executor;tasks;fileCheck=new j(
    1e3);proxyCheckedAt=-1/0;stalledAt;timer;get observed(){return this.driver.observed}get memory(){return this.driver.memory}get decision(){return this.driver.decision}get incarnation(){
    let{incarnation:e}=this.driver;return e&&{driver:e,passwords:this.context.passwords}}get passwordStates(){let e=this.passwordRotations.map(({of:n,status:r})=>[n,
    r]);return{...Object.fromEntries(e),...this.userPasswordRotation?.states}}mayAdmitClients(e){return e==="sentinel"?this.observed.sentinel.state==="running":Md(this.
    observed,this.lifecycle.hasStarted,this.stalledAt)}stalled(){this.stalledAt=this.clock.now(),this.changed()}start(){this.watchFiles(),this.driver.runOnce()}watchFiles(){
    let{settings:e,log:n}=this.context,r=({message:o})=>{n(h("polling-files",{},o)),this.fileCheck=new j(AS)};try{(0,pn.watch)(e.runDir,{persistent:!1},()=>{this.fileCheck.
    makeDue(),this.changed()}).on("error",r)}catch(o){r(o)}}changed(){this.driver.changed()}onProxyCheck(){this.proxyCheckedAt=this.clock.now()}defer(e){setImmediate(
    e)}sleep(e,n){clearTimeout(this.timer),this.timer=setTimeout(n,Math.ceil(e))}observe(e,n){this.fileCheck.startIfDue(n)&&this.pollFiles(e,n);let r=this.fileCheck.
    due;for(let o of this.tasks)r=Math.min(r,o.tick(n));return e.sentinelCpu=this.transport.sentinels.cpu,e.clientsDisconnected=this.transport.servers.disconnected,
    e.isProxied=n-this.proxyCheckedAt<bS,e.data=this.lifecycle.data,e.sentinelState=this.lifecycle.sentinelState,r}execute(e){this.executor.execute(e)}persist(e,n){
    this.lifecycle.saveState(e,n)}log(e){this.context.log(e),this.counters.count(e)}decided(){let{observed:e}=this;if(this.decidedAt=e.realNow,e.plan.hasServer){let n=e.
    servers.get(e.plan.me);this.counters.silence(n?.pendingSince,e.now),this.counters.role(w(n,e.now-wu)?.role)}this.whenDecided()}get isChangingMaster(){let{observed:e,
    memory:n}=this,{failoverInProgress:r}=A(e,e.now-wu);return r||we(n.switchoverPhase)||n.durable.candidate!==void 0}pollFiles(e,n){let{runDir:r}=this.context.settings;
    this.lifecycle.poll(n);let o=(0,pn.existsSync)((0,Qs.join)(r,"hand-over.asked"));e.stopRequestedAt=o?e.stopRequestedAt??n:void 0,e.switchover=pu(r,e.realNow)??e.
    switchover,e.promoteOrdered=(0,pn.existsSync)((0,Qs.join)(r,"promote"))}};var Js=require("node:path");var ao=class{constructor(e,n,r){this.dir=n;this.users=r;this.path=(0,Js.join)(e,"user-passwords"),this.stored=MS(T(this.path))}dir;users;path;stored;hashesOf(e){
    return this.stored[e]??[]}refresh(){let e={...this.stored},n=this.users.map(r=>{let{value:o,missing:s,fault:i}=de((0,Js.join)(this.dir,r));if(o===void 0)return{
    user:r,changed:!1,fault:s?"its key is not in the Secret":i};let[a]=this.hashesOf(r),d=Co(o);return d===a?{user:r,changed:!1}:(e[r]=a===void 0?[d]:[d,a],{user:r,
    changed:!0})});return n.some(({changed:r})=>r)&&($(this.path,JSON.stringify(e)),this.stored=e),n}};function MS(t){try{return JSON.parse(t??"{}")}catch{return{}}}var Mu=require("node:crypto"),co=require("node:fs"),mn=require("node:path");var bu="cli-password.",ES=6e4;function Eu(t,[e,n]){if(e!=="redis"&&e!=="sentinel")throw new Error("usage: agent.cjs cli-login redis|sentinel [USER]");if(!(e==="\
    redis"?t.hasServer:t.hasSentinel))throw new Error(`Pod ${t.podName} runs no ${e==="redis"?"server":"Sentinel"}.`);let r=n??(t.users?.default==="closed"?"exporte\
    r":"default"),o=RS(t,e,r);for(let{path:a,modifiedAt:d}of Ru(t.runDir,new RegExp(`^${bu}`)))Date.now()-d>ES&&H(a);let s=(0,mn.join)(t.runDir,`${bu}${(0,Mu.randomUUID)()}`);
    ee(s,`${o??""}
    `);let i=[...OS(t,e),...r==="default"?[]:["--user",r]];return{user:r,passwordFile:s,options:i}}function RS(t,e,n){let{users:r,usersDir:o}=t,s=o===void 0?[]:En(t);
    if(o!==void 0&&s.includes(n)){let{value:c,fault:l}=de((0,mn.join)(o,n));if(c===void 0)throw new Error(`The password of user '${n}' is not available: ${l}.`);return c}
    let i=r?.default!=="closed";if(n==="default"&&i)return Au(t,e);let a=r&&Vt.find(c=>c===n);if(a)return We(Au(t,e)??"",a);let d=[...i?["default"]:[],...s,...r?["e\
    xporter"]:[]];throw new Error(`User '${n}' cannot log in. Use one of: ${d.join(", ")}.`)}function Au({passwordFile:t,sentinelPassword:e,passwordsDir:n},r){let o=r===
    "sentinel"?e:"same",s=typeof o=="object"?o.file:t;if(o==="none"||s===void 0)return;let i=oe.load(n,de(s),o==="same"?"passwords":"sentinel-passwords");if(!i)throw new Error(
    "The topology's Secret has no valid password. Run status to see why.");return i.used}function OS(t,e){let n=kn(t,e)?.plain,r=n??(e==="redis"?t.redisPort:t.sentinelPort),
    o=["-h",t.local,"-p",String(r)];if(!t.tls||n!==void 0)return o;let[s]=Ru(t.runDir,/^tls\.[0-9a-f]+$/).sort((a,d)=>d.modifiedAt-a.modifiedAt);if(!s)throw new Error(
    "The pod has no valid certificate yet. Run status to see why.");let i=a=>(0,mn.join)(s.path,D[a]);return[...o,"--tls","--cacert",i("ca"),"--cert",i("cert"),"--k\
    ey",i("key")]}function Ru(t,e){return(0,co.readdirSync)(t).filter(n=>e.test(n)).map(n=>(0,mn.join)(t,n)).map(n=>({path:n,modifiedAt:(0,co.statSync)(n,{throwIfNoEntry:!1})?.
    mtimeMs??0}))}var lo=class{constructor(e=()=>performance.now()){this.real=e}real;stalls=0;stalledMs=0;longestStallMs=0;due=Number.POSITIVE_INFINITY;now(){return this.detectStall(
    this.real())-this.stalledMs}realNow(){return this.real()}expect(e){this.due=e+this.stalledMs}detectStall(e){let n=e-this.due-50;return n>0&&(this.stalls++,this.
    stalledMs+=n,this.longestStallMs=Math.max(this.longestStallMs,n),this.due=e),e}};var Iu={downAfter:Dt("DOWN_AFTER_MS",1,100),failoverTimeout:Dt("FAILOVER_TIMEOUT_MS",1,1e3),whenEmpty:Pu("WHEN_EMPTY",["stay-down","start"]),whenEmptyAfter:Dt("\
    WHEN_EMPTY_AFTER",1e3),whenAbandoned:Pu("WHEN_ABANDONED",["promote","promote-if-certain"]),whenAbandonedAfter:Dt("WHEN_ABANDONED_AFTER",1e3),minReplicas:{variable:"\
    MIN_REPLICAS",write:t=>t,read:t=>t.number("MIN_REPLICAS",0,99)},maxLag:Dt("MAX_LAG",1e3),strict:Ou("FENCE"),detectNodeLoss:Ou("DETECT_NODE_LOSS"),grace:Dt("GRAC\
    E",1e3,1)};function Dt(t,e,n=0){return{variable:t,write:r=>r/e,read:r=>r.number(t,n,864e5/e)*e}}function Ou(t){return{variable:t,write:e=>e?"yes":"no",read:e=>e.
    oneOf(t,["yes","no"])==="yes"}}function Pu(t,e){return{variable:t,write:n=>n,read:n=>n.oneOf(t,e)}}var xu=Object.keys(Iu);function Tu(t){return Object.fromEntries(xu.map(e=>[e,Iu[e].read(t)]))}function _u(t){return Object.fromEntries(xu.map(e=>[e,t[e]]))}var Cu=require("node:net");function ku(t,e){let n=/^(?:\[([0-9a-fA-F:.]+)\]|([^:[\],\s]+))(?::(\d{1,5}))?$/.exec(t),r=n?.[1]??n?.[2],o=Number(n?.[3]??e);return r!==void 0&&o>=1&&o<=65535?
    {host:r,port:o}:void 0}function Nu({host:t,port:e}){return t.includes(":")?`[${t}]:${e}`:`${t}:${e}`}var Zs=class extends Error{constructor(n){super(`environment: ${n.join("; ")}`);this.problems=n}problems};function Lu(t,e){let n=new ei(t),r=e(n);if(n.problems.
    length>0)throw new Zs(n.problems);return r}var ei=class{constructor(e){this.environment=e}environment;problems=[];has(e){return this.environment[e]!==void 0}optional(e){return this.environment[e]}text(e,n=/^[^\r\n]+$/,r="\
    a single non-empty line"){return this.checked(e,o=>n.test(o),r)}oneOf(e,n){let r=o=>n.includes(o);return this.checked(e,r,n.map(o=>`'${o}'`).join(" or "))}number(e,n,r=999999999){
    let o=s=>/^\d{1,9}$/.test(s)&&Number(s)>=n&&Number(s)<=r;return Number(this.checked(e,o,`a whole number from ${n} to ${r}`))}port(e){return this.number(e,1,65535)}path(e){
    return this.text(e,/^\/[^\r\n]*$/,"an absolute path")}passwordFile(e){let n=this.text(e,/^(none$|\/[^\r\n]*$)/,"an absolute path, or 'none'");return n==="none"?
    void 0:n}hosts(e){let n=o=>zs(o).length>0&&zs(o).every(PS),r=zs(this.checked(e,n,"host names or addresses, separated by spaces"));return r.length>99&&this.problems.
    push(`${e} must name at most ${99} hosts, got ${r.length}`),r}addresses(e,n){let r=s=>s.split(",").map(i=>ku(i.trim(),n)),o=this.checked(e,s=>r(s).every(Boolean),
    "addresses 'host:port', separated by commas");return r(o).filter(s=>s!==void 0)}checked(e,n,r){let o=this.environment[e];return o!==void 0&&n(o)?o:(this.problems.
    push(`${e} must be ${r}, ${o===void 0?"but is not set":`got '${o}'`}`),"")}};function zs(t){return t.split(" ").filter(e=>e!=="")}function PS(t){return(0,Cu.isIP)(
    t)!==0||/^[a-zA-Z0-9]([a-zA-Z0-9.-]*)$/.test(t)}function Du(t){return Lu(t,IS)}function IS(t){let e=t.oneOf("PARTS",["server sentinel","server","sentinel"]),n=e.includes("server"),r=e.includes("sentinel"),o=t.
    text("POD_NAME",/^.*-\d+$/,"a StatefulSet pod name, which ends in the ordinal"),s=Number(/\d+$/.exec(o)?.[0]??0),i=t.hosts("SERVERS"),a=t.hosts("SENTINELS"),d=t.
    oneOf("PERSISTENT",["yes","snapshots","no"]),c=(l,u)=>{u.length===0||s<u.length||t.problems.push(`${l} must name a host for ordinal ${s}, got ${u.length} host(s\
    ): ${u.join(" ")}`)};return n&&c("SERVERS",i),r&&c("SENTINELS",a),{...Tu(t),namespace:t.text("NAMESPACE"),podName:o,ordinal:s,topology:t.text("TOPOLOGY"),masterName:t.
    text("MASTER_NAME",/^[\w.-]+$/,"letters, digits, dots, dashes and underscores"),engine:t.oneOf("ENGINE",["redis","valkey"]),hasServer:n,hasSentinel:r,redisPort:t.
    port("REDIS_PORT"),sentinelPort:t.port("SENTINEL_PORT"),agentPort:t.port("AGENT_PORT"),rolePort:t.port("ROLE_PORT"),gatewayPort:t.has("GATEWAY_PORT")?t.port("GA\
    TEWAY_PORT"):void 0,podIps:t.has("GATEWAY_PORT")?t.text("POD_IPS").split(","):void 0,bind:t.text("BIND"),local:t.text("LOCAL"),servers:i,sentinels:a,quorum:t.number(
    "QUORUM",1,99),sentinelDebug:t.text("SENTINEL_DEBUG",/^\s*([A-Z-]+ \d+\s*)+$/,"pairs of a name and a number, such as 'TILT-PERIOD 5000 INFO-PERIOD 1000'").trim().
    split(/\s+/),persistent:d!=="no",snapshots:d==="snapshots",isSite:t.has("STANDBY")&&t.oneOf("STANDBY",["yes","no"])==="yes",isFormerSite:t.optional("STANDBY")===
    "no",mayReceive:t.has("RECEIVE")&&t.oneOf("RECEIVE",["yes","no"])==="yes",memory:t.number("MEMORY_MIB",1)*2**20,passwordFile:t.passwordFile("PASSWORD_FILE"),sentinelPassword:xS(
    t),exporter:TS(t),tls:_S(t),users:NS(t),usersDir:t.has("USERS_DIR")||t.has("DEFAULT_USER")?t.path("USERS_DIR"):void 0,configDir:t.path("CONFIG_DIR"),dataDir:t.path(
    "DATA_DIR"),runDir:t.path("RUN_DIR"),passwordsDir:t.path(t.has("KEPT_DIR")?"KEPT_DIR":"RUN_DIR")}}function xS(t){if(!t.has("SENTINEL_PASSWORD_FILE"))return"same";
    let e=t.passwordFile("SENTINEL_PASSWORD_FILE");return e===void 0?"none":{file:e}}function TS(t){if(t.has("EXPORTER_PASSWORDS"))return{passwordsFile:t.path("EXPO\
    RTER_PASSWORDS"),port:t.port("EXPORTER_PORT")}}function _S(t){if(!t.has("TLS_DIR"))return;let e=t.oneOf("TLS_CLIENTS",["none","optional","required"]);return{dir:t.
    path("TLS_DIR"),clients:e,transition:kS(t)}}function kS(t){if(!t.has("TLS_TRANSITION"))return;let e=r=>({plain:t.port(`${r}_PLAIN_PORT`),tls:t.port(`${r}_TLS_PO\
    RT`)});return{stage:t.oneOf("TLS_TRANSITION",["accept","prefer"]),redis:e("REDIS"),sentinel:e("SENTINEL")}}function NS(t){if(t.has("DEFAULT_USER"))return{default:t.
    oneOf("DEFAULT_USER",["closed","open","used"])}}function O(t,e,n){return{name:t,type:"gauge",help:e,samples:typeof n=="number"?[[{},n]]:n??[]}}function Ve(t,e,n){return{...O(t,e,n),type:"counter"}}function ti(t,e){return`${e.filter(({samples:r})=>r.length>0).flatMap(({name:r,type:o,help:s,samples:i})=>[`# HELP ${t}${r} ${s}`,`# TYPE ${t}${r} ${o}`,...i.map(
    ([a,d,c=""])=>`${t}${r}${c}${CS(a)} ${d}`)]).join(`
    `)}
    `}function Ie(t){return t?1:0}function CS(t){let e=Object.entries(t).map(([n,r])=>`${n}="${LS(r)}"`);return e.length===0?"":`{${e.join(",")}}`}function LS(t){return t.
    replace(/\\/g,"\\\\").replace(/"/g,'\\"').replace(/\n/g,"\\n")}var ju=5e3,DS=1e4;function Fu(t){let{observed:e,memory:n,counters:r,clock:o,certificate:s,now:i}=t,a=A(e,i-ju);return ti("redis_sentinel_agent_",[Uu(),...e.plan.
    hasServer?FS(t):[],...jS(e.incarnation?.record),O("sentinels_reachable","Number of Sentinels that have reported a master in the last five seconds.",a.answered),
    O("sentinels_agreeing","Number of Sentinels that report the same master in the newest configuration epoch.",a.master===void 0?0:a.votes),O("config_epoch","The n\
    ewest configuration epoch that any Sentinel reports.",Math.max(0,a.epoch)),...Vu(US(t)),O("last_switchover_seconds","How long writes were paused in the last swi\
    tchover.",po(n.switchoverPhase.lastMs)),Ve("failovers_total","Number of failovers that this agent performed, or announced to the Sentinels.",r.failovers),O("las\
    t_failover_timestamp_seconds","Unix time of the last failover counted in failovers_total, with its reason as a label.",r.lastFailover?[[{reason:r.lastFailover.reason},
    r.lastFailover.at/1e3]]:[]),O("last_failover_seconds","Time from the last crash of this master to the promotion of a replica.",po(n.crash.lastMs)),Ve("setting_c\
    hanges_total","Number of times that the agent found a guarded setting (one that it enforces) changed.",(r.decisions.get("setting-restored")??0)+(r.decisions.get(
    "setting-not-restored")??0)),Ve("stalls_total","Number of times that the agent process was stalled.",o.stalls),Ve("stalled_seconds_total","Total time that the a\
    gent was stalled. This time does not count towards timeouts.",o.stalledMs/1e3),O("longest_stall_seconds","Duration of the longest stall of the agent.",o.longestStallMs/
    1e3),Ve("decisions_total","Number of decisions that the agent has logged, by event name.",[...r.decisions].map(([d,c])=>[{decision:d},c])),O("certificate_expire\
    s_timestamp_seconds","Unix time at which the certificate in use expires.",s&&Date.parse(s.expires)/1e3),O("certificate_ignored","Whether the mounted certificate\
     is ignored because it is invalid.",s&&Ie(s.ignored!==void 0)),O("resident_memory_bytes","Resident memory of the agent.",process.memoryUsage.rss())])}function $u(t,e){
    return ti("redis_sentinel_agent_",[Uu(),...Vu([...t].map(Bu(e)))])}function Uu(){return O("build_info","Always 1. The label holds the Node.js version of the age\
    nt.",[[{node:process.version},1]])}function jS(t){return[O("phase","1 for the topology's current phase (such as active), otherwise 0. Read from this pod's volum\
    e.",Sr.map(e=>[{phase:e},Ie(t?.phase===e)])),O("load_failed","Whether importing the topology's data has failed.",Ie(t?.phase==="receiving"&&t.load?.state==="fai\
    led"))]}function FS({observed:t,memory:e,counters:n,diskUsage:r,clockAheadMs:o,memoryLimit:s,now:i}){let a=w(P(t),i-ju);return[O("server_up","Whether the server\
     of this pod replies.",Ie(a!==void 0)),O("server_role","1 if this pod's server has the role in the role label, otherwise 0.",[[{role:"master"},Ie(a?.role==="mas\
    ter")],[{role:"replica"},Ie(a?.role==="replica")]]),O("server_master_since_timestamp_seconds","Unix time at which this agent first observed the server of this p\
    od as master.",po(n.masterSince)),O("server_link_up","Whether the replica is connected to its master.",Ie(a?.role==="replica"&&a.linkUp)),O("server_offset_bytes",
    "The replication offset of the server.",a?.offset),...$S(t,a),Ve("server_unresponsive_total","Number of times that the server was unresponsive for at least half\
     a second.",n.silences),O("server_longest_unresponsive_seconds","The longest period for which the server was unresponsive.",n.longestSilenceMs/1e3),Ve("server_c\
    lients_disconnected_total","Number of clients that the server has disconnected or rejected, by the limit that was exceeded.",Object.entries(t.clientsDisconnected??
    {}).map(([d,{count:c}])=>[{limit:d},c])),O("fenced","Whether writes are paused because the master is isolated.",Ie(e.durable.fenced)),O("server_clock_ahead_seco\
    nds","Offset of this server's clock from the clocks of most servers. Positive if it is ahead.",po(o)),O("server_memory_limit_bytes","Memory limit of the server \
    container.",s),O("volume_size_bytes","Size of the data volume.",r?.size),O("volume_available_bytes","Free space on the data volume.",r?.available)]}function $S({
    plan:t},e){if(e?.role!=="master")return[];let{offset:n,replicas:r}=e,o=i=>r.map(a=>[{ordinal:String(t.servers.indexOf(a.address))},i(a)]),s=r.filter(({online:i,
    lagMs:a})=>i&&a<=(t.maxLag||DS));return[O("replicas_in_sync","Number of connected replicas whose lag is within the limit.",s.length),O("replica_lag_seconds","Ti\
    me since the last acknowledgement from each replica.",o(({lagMs:i})=>i/1e3)),O("replica_behind_bytes","Bytes of the replication stream that each replica has not\
     acknowledged.",o(i=>Math.max(0,n-i.offset)))]}function Vu(t){return[O("waiting","1 for each component of this pod that is waiting, with the reason as a label.",
    t.map(([e])=>[e,1])),O("waiting_seconds","How long a component of this pod has been waiting. A change of reason does not reset it.",t)]}function US({decision:t,
    waiting:e,now:n}){let r=[...e];return t?.waiting&&r.push(["server",t.waiting]),r.map(Bu(n))}function Bu(t){return([e,{reason:n,since:r}])=>[{process:e,reason:n},
    Math.max(0,t-r)/1e3]}function po(t){return t===void 0?void 0:t/1e3}var mo=5e3,ni=["redis","sentinel","master","replica"];function Hu(t,e,n,r){let o=e.incarnation?.record?.phase,s=o==="promoting"&&e.servers.get(e.plan.me)?.info?.
    role==="master";if((o==="receiving"||o==="promoting")&&!s)return VS(t,e);if(t==="sentinel")return tt(GS(e,r));let i=tt(HS(e,r));if(i)return{...i,certain:e.servers.
    get(e.plan.me)?.contact==="refused"};if(t!=="redis")return t==="master"?YS(e,n,r):WS(e,r)}function VS(t,e){let{plan:n,servers:r}=e;if(t==="sentinel"||t==="repli\
    ca"&&BS(e))return;if(t!=="redis")return jt("the topology is receiving data");let o=r.get(n.me)?.contact??"unknown";return o==="answered"?void 0:tt(`the server d\
    oes not reply (${o})`)}function BS(t){let{contact:e,info:n}=t.servers.get(t.plan.me)??{};return t.incarnation?.record?.site?.syncedAt===void 0||e!=="answered"||
    !n?!1:!n.loading&&(Xt(n)||q(t))}function HS({plan:t,servers:e},n){if(!t.hasServer)return"there is no server in this pod";let r=e.get(t.me);if(!r?.info||r.contact!==
    "answered")return`the server does not reply (${r?.contact??"unknown"})`;let{info:o,infoAt:s}=r;if(n-s>mo)return`the server has not replied for ${Math.round((n-s)/
    1e3)} s`;if(o.loading)return"the server is loading data from disk or from a full sync";if(o.role!=="master")return o.linkUp?o.syncing?"the replica is receiving \
    a full sync":void 0:`the replica has no link to its master ${o.master}`}function GS({plan:t,sentinels:e},n){if(!t.hasSentinel)return"there is no Sentinel in thi\
    s pod";let r=e.get(t.nearest);return!r?.view||r.contact!=="answered"?`the Sentinel does not reply (${r?.contact??"unknown"})`:n-r.viewAt>mo?`the Sentinel has no\
    t replied for ${Math.round((n-r.viewAt)/1e3)} s`:r.view.master===""?"the Sentinel reports no master":void 0}function YS(t,e,n){let{plan:r}=t;if(t.servers.get(r.
    me)?.info?.role!=="master")return jt("the server is a replica");if(e.durable.fenced)return jt("the master is isolated, and its writes are paused");if(e.switchoverPhase.
    phase!==void 0)return jt("a switchover is in progress");let o=A(t,n-mo),s=b(r.sentinels.length);if(o.answered<s)return tt(`${o.answered} of ${r.sentinels.length}\
     Sentinels reply, and ${s} are required`);if(o.master===void 0)return tt("the Sentinels report two masters");if(o.master!==r.me)return jt(`the Sentinels report ${o.
    master} as master`);if(!(o.votes>=s))return tt(`only ${o.votes} of ${r.sentinels.length} Sentinels report this server as master`)}function WS(t,e){let{plan:n}=t,
    r=t.servers.get(n.me)?.info;if(r?.role!=="replica")return jt("the server is the master");let o=A(t,e-mo).master;return o===r.master?void 0:tt(`the replica repli\
    cates from ${r.master}, but the Sentinels report ${o} as master`)}function jt(t){return{reason:t,certain:!0}}function tt(t){return t===void 0?void 0:{reason:t,certain:!1}}var qS=3e4,KS={reason:"the pod does not accept clients yet",certain:!1};function Gu(t,e,{start:n,volume:r,listeners:o,transition:s},i){let a=()=>e.reasons.get("\
    agent")?.reason??"the agent is starting";return{livez(){let d=i(),c=d?t.realNow()-d.decidedAt:0;return c>qS?`no decision for ${Math.round(c/1e3)} s`:void 0},startedz:()=>n.
    hasNames?void 0:a(),readyz(d){let c=i();if(!c)return{reason:a(),certain:!1};let l=Hu(d,c.observed,c.memory,t.now()),u=o.find(p=>p.of===(d==="sentinel"?d:"redis"));
    return l??(u?.isOpen===!1?KS:void 0)},incarnation:()=>i()?.incarnation,onProxyCheck(d){d==="master"&&i()?.onProxyCheck()},metrics(){let d=i(),c=r?.read();if(!d)
    return $u(e.reasons,t.realNow());let{observed:l,memory:u,decision:p,counters:m,renewal:f}=d,y=f?.status;return Fu({observed:l,memory:u,decision:p,counters:m,clock:t,
    certificate:y,clockAheadMs:d.clockSkew?.aheadMs,memoryLimit:d.memoryLimit?.status?.limit,waiting:e.reasons,diskUsage:c,now:t.now()})},status(){let d=i();if(!d)return{
    version:no,waiting:e.all()};let{observed:c,memory:l,decision:u}=d,{why:p,needs:m,waiting:f}=u??{},y=d.passwordRotations.map(S=>S.status.text).join("; ")||"no pa\
    ssword";return{version:no,canTestConnections:!0,now:t.now(),incarnation:d.incarnation?.driver.status,waiting:e.all(f),fenced:l.durable.fenced,isSwitchingOver:l.
    switchoverPhase.phase!==void 0&&l.switchoverPhase.phase!=="over",switchovers:l.switchover.results,isCandidate:l.durable.candidate!==void 0,why:{...p,password:y,
    staleVotes:d.staleVotes?.why},transition:s,...o.length>0&&{listeners:Object.fromEntries(o.map(S=>[S.of,S.status]))},...d.renewal&&{certificate:d.renewal.status},
    passwords:d.passwordStates,clockAheadMs:d.clockSkew?.aheadMs,memoryLimit:d.memoryLimit?.status,settingChanges:d.settingsGuard.status,needs:m,known:{...c,servers:Object.
    fromEntries(c.servers),sentinels:Object.fromEntries(c.sentinels)},memory:l}}}}function Yu(t){let[,e,n,r]=/^(UP|NOLB|DOWN)\b(?: (\d+)\/(\d+))?/.exec(String(t??""))??[];switch(e){case"UP":return n===r?"up":"failing";case"NOLB":return"stoppi\
    ng";case"DOWN":return"down";default:return}}function Wu(t,e){if(!e)return t==="up"?void 0:200;if(t!=="down")return e.certain&&t!=="stopping"?404:503}var fo=class{waiting=new Set;get size(){
    return this.waiting.size}hold(e,n,r=250){let o=setTimeout(()=>{this.waiting.delete(s),n()},r),s={attempt:e,timer:o};return this.waiting.add(s),()=>this.end(s)}recheck(){
    for(let e of this.waiting)e.attempt()&&this.end(e)}end(e){clearTimeout(e.timer),this.waiting.delete(e)}};var Xu=require("node:crypto");var qu=require("node:crypto");function Ku(t,e){return(0,qu.createHmac)("sha256",e).update(t).digest("hex")}var XS=2e3;async function Qu({request:t,query:e},n,r){if(!n?.driver.status)return{status:503,body:"The agent has not inspected its volume yet."};if(t.method==="\
    POST")return QS(t,n);let{driver:o}=n,s=e.get("after"),i=()=>o.status?.nonce!==s;return i()||await new Promise(a=>{let d=()=>(i()&&a(),i());t.socket.once("close",
    r.hold(d,a,XS))}),Ur(o.status)}async function QS(t,{driver:e,passwords:n}){if(Number(t.headers["content-length"])>8192)return{status:413,body:`The request body \
    must not exceed ${8192} bytes.`};try{let{text:r,value:o}=await Hr(t);if(!JS(r,String(t.headers[cc]),n))return{status:401,body:"The signature is invalid. Sign th\
    e request body with the topology's password."};let s=gl(o),i=await new Promise(a=>e.submit(s,a));return i.refusal!==void 0?{...Ur(i),status:409}:{...Ur(i),status:i.
    phase==="promoting"?202:200}}catch(r){return{status:400,body:`The order is invalid: ${r.message}.`}}}function JS(t,e,{used:n,accepted:r}){let o=[n,r].filter(a=>a!==
    void 0),s=o.length===0?[""]:o.flatMap(a=>[a,We(a,"replication")]),i=Buffer.from(e);return s.some(a=>{let d=Buffer.from(Ku(t,a));return d.length===i.length&&(0,Xu.timingSafeEqual)(
    d,i)})}function Ju({port:t,bind:e,endpoints:n,longPolls:r}){let o=s=>{Qu(s,n.incarnation(),r).then(i=>an(s.response,i))};return fl({port:t,host:e.startsWith("*")?void 0:
    e.split(" ")[0],signedPost:{[wt]:o},get:{[wt]:o,"/livez":()=>$r(n.livez()),"/startedz":()=>$r(n.startedz()),"/readyz":s=>ev(s,n,r),"/metrics":()=>hl(n.metrics()),
    "/status":()=>({status:200,body:nu(n.status()),contentType:"application/json"})}})}function ev({query:t,request:e,response:n},r,o){let s=ni.find(u=>u===t.get("o\
    f"));if(!s)return{status:400,body:`'of' must be one of ${ni.join(", ")}, got '${t.get("of")??""}'`};let i=()=>$r(r.readyz(s)?.reason),a=Yu(e.headers["x-haproxy-\
    server-state"]);if(!a)return i();r.onProxyCheck(s);let d=t.get("unsure")==="404",c=()=>{let u=r.readyz(s),p=Wu(a,u&&{...u,certain:u.certain||d});return p!==void 0&&
    an(n,{status:p,body:u?.reason??"ok"}),p!==void 0};if(c())return;let l=o.hold(c,()=>an(n,i()),d?4e3:250);e.socket.once("close",l)}var zu=require("node:fs/promises"),ho=class{constructor(e){this.folder=e}folder;last;isMeasuring=!1;read(){return this.isMeasuring||this.measure(),this.last}async measure(){
    this.isMeasuring=!0;try{let{bsize:e,blocks:n,bavail:r}=await(0,zu.statfs)(this.folder);this.last={size:e*n,available:e*r}}catch{this.last=void 0}this.isMeasuring=
    !1}};function Zu(t,{servers:e,sentinels:n}){let{namespace:r,topology:o,ordinal:s,hasServer:i,hasSentinel:a}=t;return{..._u(t),ordinal:s,hasServer:i,hasSentinel:a,me:(i?
    e:n)[s],servers:e,sentinels:n,nearest:n[a?s:s%n.length],electorId:$o(r,o,"agent",s),sentinelIds:n.map((d,c)=>$o(r,o,c)),persistent:t.persistent}}var ep=require("node:fs"),ri=require("node:path");var tv=1e3;async function tp(t,e=!1){let{runDir:n,passwordsDir:r,podName:o,redisPort:s}=t,i=cn(t.dataDir),a=i?.phase==="receiving"||i?.phase==="promoting";a&&await nv(
    t,e);let d=Io(t);if(!d)throw new Error("The pod's agent has not resolved the members' addresses yet, so nothing was done. See its log.");let c=t.passwordFile,l=c===
    void 0?oe.none():oe.load(r,de(c));if(!l)throw new Error("The pod has no password yet, so nothing was done. See the agent's log.");let u=rv(t,d);for(let m of Tn(
    t,d).servers){let f=l.accepted===void 0?[l.used]:[l.used,l.accepted];for(let y of f){let S=await Le({...u(m,s),...L(t,"agent",y)},["INFO","replication"],tv,Re);
    if(S.kind==="reply"&&ot(String(S.reply))?.role==="master")throw new Error(`${m} is master, so there is nothing to promote. To move the master, run 'cdkrs switch\
    over'.`);if(S.kind!=="denied")break}}let p=(0,ep.existsSync)((0,ri.join)(n,"redis.waiting"));if(!a&&!p&&!new Ct(n).read().durable?.candidate)throw new Error("No\
    thing was done, because this pod's server is neither waiting to start nor a candidate for promotion. See the agent's log.");return ee((0,ri.join)(n,"promote"),""),
    h("promote",{pod:o},": requested. Follow the log of this pod's agent")}async function nv(t,e){if(!t.hasServer||t.ordinal!==0)throw new Error("While the topology\
     imports data, only server 0 can be promoted. Run promote in the pod of server 0.");let{incarnation:n}=JSON.parse(await Lt(t));if(n?.phase!=="receiving")throw new Error(
    "The agent is starting, or is already promoting. Try again.");if(n.attached)throw new Error("A mover or a restore Job is still attached to server 0. Run 'cdkrs \
    cutover' for a migration, or wait for the restore Job. To detach either instead, remove 'migrateFrom' or 'restore' from the topology, and wait 30 s.");let{load:r}=n;
    if(r&&r.state!=="complete"&&!e){let o=r.problem===void 0?"":` (${r.problem})`;throw new Error(`The copy of ${r.source} is incomplete${o}. Run 'promote --incompl\
    ete' to use the partial data anyway.`)}}function rv(t,e){let{tls:n,runDir:r,local:o}=t,s=(c,l)=>({host:c,port:l});if(!n)return s;let{value:i,fault:a}=Ne(n.dir,Ce(
    t,n));if(!i)throw new Error(`tls: ${a}. Nothing was done.`);return Nn(t,new ct({tls:n,runDir:r,local:o},i),e)??s}var rp=require("node:net");var np=6381;async function op(t,e){let{servers:n,sentinels:r,redisPort:o,masterName:s}=t,i=26379,a=av(t),d=(p,...m)=>Le({...p,tls:a},m,2500,Re),c=async(p,m)=>oi(p,m,await d(
    {host:p,port:m},"PING")),l=async p=>{let m={host:p,port:i,...L(t,"agent",iv(t))},f=await d(m,"SENTINEL","GET-MASTER-ADDR-BY-NAME",s),y=f.kind==="reply"?vn(f.reply):
    void 0;return y?{...oi(p,i,await d(y,"PING")),master:Nu(y)}:oi(p,i,f)},u=n[0]?.replace(/^[^.]*/,"")??"";return Promise.all([...n.map(p=>c(p,o)),...t.gatewayPort===
    void 0?[]:n.map(p=>c(p,np)),...r.map(l),...e.map(p=>p.split(":")).map(([p,m])=>c(`${p}${u}`,Number(m)))])}function oi(t,e,n){let r=(0,rp.isIP)(t)===0?t.replace(
    /\..*/,""):t,o=n.kind==="reply"||n.kind==="denied";return{service:r,port:e,problem:o?void 0:ci(n)}}function iv({passwordsDir:t,sentinelPassword:e}){if(e!=="none")
    return oe.load(t,{},e==="same"?"passwords":"sentinel-passwords")?.used}function av(t){if(!t.tls||!Ee(t))return;let{value:e,fault:n}=Ne(t.tls.dir,Ce(t,t.tls));if(!e)
    throw new Error(`tls: ${n}`);return{ca:e.ca,cert:e.cert,key:e.key,checkServerIdentity:()=>{}}}function sp(t,e=process.stdout){return n=>{e.write(`${JSON.stringify({time:new Date().toISOString(),program:t,...n})}
    `)}}var dv=3e4,cv=32,lv=sp("agent",process.stderr);function ie(t){lv({event:t.name,...t.fields,message:pi(t)})}var yo=class{constructor(e,n=ie){this.now=e;this.emit=
    n}now;emit;reasons=new Map;loggedAt=new Map;set(e,n,r="waiting"){let o=this.now(),s=this.reasons.get(e);if(s?.reason!==n&&this.reasons.set(e,{reason:n,since:s?.
    since??o}),o-(this.loggedAt.get(n)??Number.NEGATIVE_INFINITY)<dv)return;this.loggedAt.delete(n),this.loggedAt.set(n,o);let[i]=this.loggedAt.keys();this.loggedAt.
    size>cv&&i!==void 0&&this.loggedAt.delete(i),this.emit(h(r,{},n))}clear(e){this.reasons.delete(e)}all(e){return{...e&&{server:e},...Object.fromEntries(this.reasons)}}};var ip=require("node:net");function ap(t){let e=t("master");return e?t("replica")?e.certain?"none":"unsure":"replica":"master"}var uv=5e3,pv=2e3,mv=1024,fv=/^\n{1,64}$/,
    go=class{constructor(e){this.role=e}role;listeners=new Set;server;lastSent="unsure";async serve(e,n){let r=(0,ip.createServer)({noDelay:!0,keepAlive:!0,keepAliveInitialDelay:6e4},
    o=>this.accept(o));r.maxConnections=pv,await new Promise((o,s)=>{r.once("error",s),r.listen({port:e,...n.startsWith("*")?{}:{host:n.split(" ")[0]}},o)}),setInterval(
    ()=>this.send(),uv).unref(),this.server=r}update(){this.listeners.size>0&&this.role()!==this.lastSent&&this.send()}close(){this.server?.close();for(let e of this.
    listeners)e.destroy()}send(){if(this.listeners.size!==0){this.lastSent=this.role();for(let e of this.listeners)e.writableLength>mv?e.destroy():e.write(`${this.lastSent}\

    `)}}accept(e){e.on("error",()=>e.destroy()),e.on("close",()=>this.listeners.delete(e)),e.on("data",n=>fv.test(n.toString("latin1"))||e.destroy()),this.listeners.
    add(e),this.role()!==this.lastSent?this.send():e.write(`${this.lastSent}
    `)}};var dp=500;async function cp(t,e,n){let{sentinelPassword:r}=t;return r==="same"?e:si(t,r==="none"?void 0:r.file,"sentinel-passwords",n)}async function si(t,e,n,r){
    if(e===void 0)return oe.none();for(;;){let o=de(e),s=oe.load(t.passwordsDir,o,n);if(s)return s;r.set("agent",o.missing?bd:`password: ${o.fault}`,o.missing?"wait\
    ing":"error"),await new Promise(i=>setTimeout(i,dp))}}async function lp(t,e){let{tls:n,runDir:r,local:o}=t;if(n)for(;;){let{value:s,fault:i="",missing:a}=Ne(n.dir,
    Ce(t,n));if(s)return t.exporter!==void 0&&Ee(t)&&!qi(s,o)&&ie(h("error",{},`certificate: it does not include ${o}, so this pod's exporter cannot connect to the \
    server`)),new ct({tls:n,runDir:r,local:o},s);e.set("agent",`tls: ${i}`,a?"waiting":"error"),await new Promise(d=>setTimeout(d,dp))}}var fn=require("node:net");var hv={connections:2e3,firstByteMs:1e4,bufferedBytes:24*1024*1024,lingerMs:1e4,retryMs:50},yv=22,gv=3e5,Sv=4,vv=511,So=class{constructor(e){this.props=e;this.limits=
    {...hv,...e.limits},this.heartbeat=setInterval(()=>this.closeIfStalled(),e.staleMs/Sv)}props;server;limits;pairs=new Set;bufferedBytes=0;timer;probing;ended=!1;fault;ranAt=performance.
    now();heartbeat;start(){this.tryToOpen()}get of(){return this.props.of}get isOpen(){return this.server?.listening===!0}get status(){return{open:this.isOpen,connections:this.
    pairs.size}}end(){this.ended=!0,clearTimeout(this.timer),clearInterval(this.heartbeat),this.close()}closeIfStalled(){let e=performance.now(),n=e-this.ranAt>this.
    props.staleMs;return this.ranAt=e,n?(this.props.stalled(),this.server&&(this.close(),this.tryToOpen()),!0):!1}async tryToOpen(){this.ended||this.server||(this.props.
    mayOpen()&&await this.engineListens()&&await this.open(),!this.server&&!this.ended&&(this.timer=setTimeout(()=>this.tryToOpen(),this.limits.retryMs)))}open(){let{
    port:e,bind:n}=this.props,o=(0,fn.createServer)({allowHalfOpen:!0,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:gv},s=>this.admit(s));return o.maxConnections=this.
    limits.connections,this.server=o,new Promise(s=>{o.on("error",a=>{this.logError(a.message),!o.listening&&(this.server===o&&(this.server=void 0),s())});let i=n.startsWith(
    "*")?{}:{host:n.split(" ")[0]};o.listen({port:e,backlog:vv,...i},()=>{this.fault=void 0,s()})})}logError(e){e!==this.fault&&this.props.log(h("error",{},`${this.
    props.of} listener: ${e}`)),this.fault=e}close(){let{server:e}=this;this.server=void 0,e?.listening?e.close():e?.once("listening",()=>e.close());for(let n of this.
    pairs)n.destroy()}admit(e){let{inside:n}=this.props,r=new ii(e,n,this.limits,{ended:()=>this.pairs.delete(r),engineEnded:()=>this.checkEngine(),closeIfStalled:()=>this.
    closeIfStalled(),addBuffered:o=>{this.bufferedBytes+=o},isFull:()=>this.bufferedBytes>this.limits.bufferedBytes});this.pairs.add(r)}async checkEngine(){await this.
    engineListens()||!this.server||(this.close(),await this.tryToOpen())}engineListens(){return this.probing??=wv(this.props.inside).finally(()=>{this.probing=void 0}),
    this.probing}};function wv({host:t,plain:e}){return new Promise(n=>{let r=(0,fn.connect)({host:t,port:e}),o=i=>{clearTimeout(s),r.destroy(),n(i)},s=setTimeout(()=>o(
    !0),1e3);r.once("connect",()=>o(!0)),r.once("error",({code:i})=>o(i!=="ECONNREFUSED"&&i!=="ECONNRESET"))})}var ii=class{constructor(e,n,r,o){this.outer=e;this.inside=
    n;this.limits=r;this.events=o;this.timer=setTimeout(()=>this.destroy(),r.firstByteMs),e.on("error",()=>this.destroy()),e.once("close",()=>this.destroy()),e.once(
    "end",()=>{this.inner||this.destroy()}),e.once("data",s=>this.route(s))}outer;inside;limits;events;inner;timer;bufferedBytes=0;isDestroyed=!1;isClosing=!1;destroy(){
    this.isDestroyed||(this.isDestroyed=!0,clearTimeout(this.timer),this.outer.destroy(),this.inner?.destroy(),this.events.addBuffered(-this.bufferedBytes),this.events.
    ended())}route(e){clearTimeout(this.timer);let{host:n,plain:r,tls:o}=this.inside,{outer:s}=this,i=e[0]===yv?o:r,a=(0,fn.connect)({host:n,port:i,noDelay:!0,allowHalfOpen:!0});
    this.inner=a,a.on("error",()=>this.onEngineClosed()),a.once("end",()=>this.onEngineClosed()),a.once("close",()=>this.onEngineClosed()),this.forward(a,e,s),s.on(
    "data",d=>this.forward(a,d,s)),s.once("end",()=>a.end()),a.on("data",d=>this.forward(s,d,a))}forward(e,n,r){if(this.events.closeIfStalled()||e.write(n))return;r.
    pause();let o=e.writableLength;if(this.bufferedBytes+=o,this.events.addBuffered(o),this.events.isFull()){this.destroy();return}e.once("drain",()=>{this.isDestroyed||
    (this.bufferedBytes-=o,this.events.addBuffered(-o),r.resume())})}onEngineClosed(){if(this.isDestroyed||this.isClosing)return;this.isClosing=!0;let{outer:e}=this;
    (e.readableEnded?Promise.resolve():this.events.engineEnded()).then(()=>{if(this.isDestroyed)return;let r=setTimeout(()=>this.destroy(),this.limits.lingerMs);e.once(
    "close",()=>clearTimeout(r)),e.destroySoon()})}};var bv="usage: agent.cjs [promote [--incomplete] | status | connect [SERVICE:PORT...] | switchover | cli-login]";async function Av(t){let e=Du(process.env);if(t.
    length===0)return Mv(e);if(t[0]==="connect"){let n=await op(e,t.slice(1));process.stdout.write(`${JSON.stringify(n)}
    `,()=>process.exit(0));return}if(t[0]==="switchover")return up(()=>uu(e,t.slice(1)));if(t[0]==="cli-login")return up(async()=>Eu(e,t.slice(1)));if(!["promote","\
    promote --incomplete","status"].includes(t.join(" ")))throw new Error(`${bv}, got '${t.join(" ")}'`);t[0]==="promote"?ie(await tp(e,t.length>1)):process.stdout.
    write(await Lt(e))}async function up(t){try{console.log(JSON.stringify(await t()))}catch(e){console.error(e.message),process.exitCode=1}}async function Mv(t){ud(
    t,ie);let e=new lo,n=new yo(()=>e.realNow()),r=new fo,o,s={hasNames:!1},i=[],a=t.hasServer&&t.persistent?new ho(t.dataDir):void 0,d=Gu(e,n,{start:s,volume:a,listeners:i,
    transition:t.tls?.transition?.stage},()=>o);await Ju({port:t.agentPort,bind:t.bind,endpoints:d,longPolls:r});let c=new go(()=>ap(d.readyz));t.hasServer&&await c.
    serve(t.rolePort,t.bind);let l=()=>gi({settings:t,waiting:ae=>n.set("agent",ae)}),u=t.tls&&await l();u&&Si(t,u),s.hasNames=!0;let p=await si(t,t.passwordFile,"p\
    asswords",n),m=await cp(t,p,n),f=await lp(t,n),y=u??await l();n.clear("agent");let S=Tn(t,y),v=Zu(t,S),E=Nl(t,y,S,bn(t.runDir)),N=Nn(t,f,y),{usersDir:U,passwordsDir:F}=t,
    V=U===void 0?void 0:new ao(F,U,En(t)),xe=new Mn(t,p,V);o=new io({settings:t,plan:v,passwords:p,sentinelPasswords:m,tlsStore:f,endpointOf:N,memberNames:E,accounts:xe,
    userPasswords:V,clock:e,log:ie,changed:()=>o?.changed()},n,()=>{r.recheck(),c.update()}),ie(h("agent-started",{address:v.me,ordinal:v.ordinal,components:`${t.hasServer?
    "server":""}${t.hasSentinel?" sentinel":""}`})),o.start(),i.push(...Ev(t,o));for(let ae of i)ae.start();let pe=await Ei({settings:t},y);ie(h("addresses-changed",
    {names:Object.keys(pe).join(","),to:Object.values(pe).join(",")})),process.exit(0)}function Ev(t,e){let{bind:n,redisPort:r,sentinelPort:o,hasServer:s,hasSentinel:i,
    downAfter:a}=t,d={bind:n,staleMs:a,log:ie,stalled:()=>e.stalled()},c=(l,u)=>{let p=kn(t,l);return p?[new So({...d,of:l,port:u,inside:p,mayOpen:()=>e.mayAdmitClients(
    l)})]:[]};return[...s?c("redis",r):[],...i?c("sentinel",o):[]]}function pp(t){let{message:e,stack:n=""}=t instanceof Error?t:new Error(String(t)),[,r=""]=n.split(
    `
    `);ie(h("error",{},`${e} ${r.trim()}`)),process.exit(1)}for(let t of["SIGTERM","SIGINT"])process.on(t,()=>process.exit(0));process.on("uncaughtException",pp);process.
    on("unhandledRejection",pp);Av(process.argv.slice(2)).catch(t=>{ie(h("error",{},t.message)),process.exit(1)});
immutable: true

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
  name: application-agent-bd27f9db
data:
  agent.cjs: |
    // Joins and runs the 2 parts of program d1a70d7e, which is too large for one ConfigMap.
    const read = (_, index) => require('node:fs').readFileSync(__filename + '.part' + (index + 1), 'utf8');
    const scope = { exports, require, module, __filename, __dirname };
    require('node:vm')
      .compileFunction(Array.from({ length: 2 }, read).join(''), Object.keys(scope), { filename: __filename })
      .apply(exports, Object.values(scope));
  agent.cjs.part1: |
    "use strict";function oi(t,e){if(t.version===e)return t;throw new Error(`the pod reports format version ${t.version}, but this CLI reads version ${e}. Use the release of cdk\
    rs that generated the manifests.`)}var gn=1;function si(t){return JSON.stringify(t,(n,r)=>r instanceof Map?Object.fromEntries(r):typeof r=="number"&&!Number.isFinite(r)?String(r):r,2)}function ii(t){
    return oi(JSON.parse(t,(n,r)=>r==="Infinity"||r==="-Infinity"?Number(r):r),gn)}var un=require("node:fs"),qs=require("node:path");function Be(t){let e=new Map;for(let n of t.split(/\r?\n/)){let r=n.indexOf(":");r>0&&!n.startsWith("#")&&e.set(n.slice(0,r),n.slice(r+1))}return e}function ot(t){
    let e=Be(t),n=e.get("role");if(n===void 0)return;let r=n==="slave",o=e.get("master_link_status")==="up";return{role:r?"replica":"master",loading:e.get("loading")===
    "1",offset:rt(e,r?"slave_repl_offset":"master_repl_offset",0),priority:rt(e,"slave_priority",-1),master:e.get("master_host")??"",linkUp:o,syncing:e.get("master_\
    sync_in_progress")==="1",heardMs:r?wo(e,"master_last_io_seconds_ago"):0,linkDownMs:r&&!o?wo(e,"master_link_down_since_seconds"):0,replicas:bp(e).map(({host:s,offset:i,
    lagMs:a,state:d})=>({address:s,offset:i,lagMs:a,online:d==="online"})),changes:rt(e,"rdb_changes_since_last_save",0),rewriting:e.get("aof_rewrite_in_progress")===
    "1"||e.get("aof_rewrite_scheduled")==="1"}}function bp(t){let e=[];for(let[n,r]of t){if(!/^slave\d+$/.test(n))continue;let o=new Map(r.split(",").map(s=>s.split(
    "=",2)));e.push({host:o.get("ip")??"",port:rt(o,"port",0),state:o.get("state")??"",offset:rt(o,"offset",0),lagMs:wo(o,"lag")})}return e}function rt(t,e,n){let r=Number(
    t.get(e)??Number.NaN);return Number.isNaN(r)?n:r}function wo(t,e){let n=rt(t,e,-1);return n<0?Number.POSITIVE_INFINITY:n*1e3}function U(t){return Array.isArray(t)}function ai(t){let e=t.split(" ",1)[0]??"";return e==="LOADING"||e==="BUSY"||e==="MASTERDOWN"||e==="MISCONF"||t.startsWith(
    "ERR max number of clients")?"busy":e==="WRONGPASS"||e==="NOAUTH"||e==="NOPERM"?"denied":"error"}function di(t){return t.kind!=="silent"?t.message:t.message??`n\
    o answer within ${Math.round(t.afterMs)} ms`}function pe(t){let e=Te(t),n=r=>Number(e.get(r)??-1);return{master:bo(e),configEpoch:n("config-epoch"),quorum:n("quorum"),downAfterMs:n("down-after-milliseconds"),
    replicaCount:n("num-slaves"),otherSentinelCount:n("num-other-sentinels"),failoverState:e.get("failover-state")??"",heardMs:n("last-ok-ping-reply")}}function Sn(t){
    return U(t)?t.map(e=>bo(Te(e))):[]}function st(t){return(U(t)?t.map(Te):[]).map(n=>({...bo(n),priority:Number(n.get("slave-priority")??-1),linkUp:n.get("master-\
    link-status")==="ok",master:(n.get("master-host")??"").replace("?",""),...n.get("role-reported")==="master"&&{reportedMaster:!0}}))}function vn(t){if(!U(t)||typeof t[0]!=
    "string")return;let e=Number(t[1]);return e>0&&e<65536?{host:t[0],port:e}:void 0}function Te(t){let e=new Map;if(U(t))for(let n=0;n+1<t.length;n+=2)e.set(String(t[n]),String(t[n+1]));return e}function bo(t){return{id:t.get("runid")??"",host:t.
    get("ip")??"",port:Number(t.get("port")??0),flags:(t.get("flags")??"").split(",").filter(e=>e!=="")}}function ci(t,e){let{current:n,resolved:r,former:o,now:s}=t,i=Object.entries(r).filter(([c,l])=>l!==n[c]);if(i.length===0)return{};let a=Object.fromEntries(i);return!e||
    JSON.stringify(e.changed)!==JSON.stringify(a)?{pending:{changed:a,since:s}}:i.some(([,c])=>o.includes(c))&&s-e.since<45e3?{pending:e}:{adopt:a}}function li(t,e,n){
    let{master:r,sentinel:o,isChangingMaster:s}=t,i=Ap(t),{restartedAt:a}=e,d=o?.isOutdated?e.outdatedSince??n:void 0,c=r!==void 0&&!r.listsFormerReplica&&!s,u=d!==
    void 0&&n-d>=1e4||c&&(o?.isOutdated||o?.listsFormerReplica),p=a===void 0||n-a>=1e4;return u&&p?{orders:[...i,"restart-sentinel"],memory:{restartedAt:n}}:{orders:i,
    memory:{outdatedSince:d,restartedAt:a}}}function Ap({replica:t,master:e,isChangingMaster:n}){return!t||!e||t.isSyncing||n?[]:t.usesFormerMaster?["follow-new-add\
    ress"]:e.listsThisReplicaAsFormer?["reconnect-to-master"]:[]}function He(t,e,n){return t-n<=Math.min(250,e*.25)}var F=class{constructor(e){this.period=e}period;doneAt=Number.NEGATIVE_INFINITY;get due(){return this.doneAt+
    this.period}isUp(e){return He(this.due,this.period,e)?(this.doneAt=e,!0):!1}makeDue(){this.doneAt=Number.NEGATIVE_INFINITY}};var Ep={};function h(t,e=Ep,n=""){return{name:t,fields:e,text:n}}function ui({name:t,fields:e,text:n}){let r=t;for(let[o,s]of Object.entries(e))s!==void 0&&(r+=
    ` ${o}=${s}`);return n===""?r:/^[:;,]/.test(n)?r+n:`${r} ${n}`}var Po=require("node:fs"),Ge=require("node:path"),vi=require("node:timers/promises");var Ae=require("node:fs"),Ft=require("node:fs/promises"),pi=require("node:path"),Ao=384;function $(t,e){let n=`${t}.new`;(0,Ae.writeFileSync)(n,e,{mode:Ao}),(0,Ae.renameSync)(
    n,t)}async function Ye(t,e){let n=`${t}.new`,r=await(0,Ft.open)(n,"w",Ao);try{await r.writeFile(e),await r.sync()}finally{await r.close()}await(0,Ft.rename)(n,t),
    await $t((0,pi.dirname)(t))}async function $t(t){let e=await(0,Ft.open)(t,"r");try{await e.sync()}finally{await e.close()}}function x(t){try{return(0,Ae.readFileSync)(
    t,"utf8")}catch{return}}function B(t){(0,Ae.rmSync)(t,{force:!0})}function ee(t,e){(0,Ae.writeFileSync)(t,e,{mode:Ao})}var fi=require("node:dns/promises"),_e=require("node:fs"),wn=require("node:net"),Eo=require("node:path"),hi=require("node:timers/promises");var Mp="hosts",Rp=500;async function yi(t){let{settings:e,resolve:n=Ro,everyMs:r=Rp}=t,o=Oo(e);if(o)return o;let s=[...new Set([...e.servers,...e.sentinels])],i=new Map,
    a=new Set,d=async u=>{a.has(u)||i.has(u)||(a.add(u),await n(u).then(p=>i.set(u,p),()=>{}),a.delete(u))};for(;;){let u=(0,hi.setTimeout)(r);await Promise.race([Promise.
    all(s.map(d)),u]);let p=s.filter(m=>!i.has(m));if(p.length===0)break;t.waiting(`names do not resolve: ${p.join(" ")} (check that the Service exists, that DNS wo\
    rks, and that the NetworkPolicies allow DNS)`),await u}let c=u=>u.map(p=>i.get(p)),l={servers:c(e.servers),sentinels:c(e.sentinels)};return Mo(e,l),l}function Mo(t,{
    servers:e,sentinels:n}){$(Si(t),`${e.join(" ")}
    ${n.join(" ")}
    `)}async function Ro(t){return(0,wn.isIP)(t)!==0?t:(await(0,fi.lookup)(t)).address}function gi({servers:t,sentinels:e,runDir:n},r){let s=[...new Map([...mi(t,r.
    servers),...mi(e,r.sentinels)])].filter(([a])=>(0,wn.isIP)(a)===0).map(([a,d])=>`${d} ${me(a)}`),i=(0,Eo.join)(n,Mp);(0,_e.statSync)(i,{throwIfNoEntry:!1})?.isDirectory()&&
    (0,_e.rmdirSync)(i),(0,_e.writeFileSync)(i,`${["127.0.0.1 localhost","::1 localhost",...s].join(`
    `)}
    `,{mode:420})}function mi(t,e){return t.map((n,r)=>[n,e[r]])}function me(t){return t.replace(/\.$/,"")}function Oo(t){try{let[e=[],n=[]]=(0,_e.readFileSync)(Si(
    t),"utf8").split(`
    `).map(o=>o.split(" ").filter(s=>(0,wn.isIP)(s)!==0));return e.length===t.servers.length&&n.length===t.sentinels.length?{servers:e,sentinels:n}:void 0}catch{return}}
    function Si({runDir:t}){return(0,Eo.join)(t,"located")}var Op=5e3,Io="former-addresses.json",To="sentinel.outdated";function bn(t){return JSON.parse(x((0,Ge.join)(t,Io))??"{}")}function wi(t){return(0,Po.existsSync)(
    (0,Ge.join)(t,Io))}function bi(t){return(0,Po.existsSync)((0,Ge.join)(t,To))}function Ai(t){B((0,Ge.join)(t,To))}async function Ei(t,e){let{settings:n,resolve:r=Ro,
    everyMs:o=Op}=t,s=[...e.servers,...e.sentinels],i=[...n.servers,...n.sentinels],a=Object.fromEntries(i.map((l,u)=>[l,s[u]])),d=Object.keys(bn(n.runDir)),c;for(;;){
    await(0,vi.setTimeout)(o);let l={};for(let p of Object.keys(a)){let m=await r(p).catch(()=>{});m!==void 0&&(l[p]=m)}let u=ci({current:a,resolved:l,former:d,now:performance.
    now()},c);if(c=u.pending,!!u.adopt)return Pp(n,a,u.adopt),u.adopt}}function Pp(t,e,n){let{runDir:r}=t,o={...e,...n},s=Object.keys(n).map(c=>[e[c],c]),a=[...Object.
    entries(bn(r)),...s].filter(([c])=>!Object.values(o).includes(c));$((0,Ge.join)(r,Io),JSON.stringify(Object.fromEntries(a))),ee((0,Ge.join)(r,To),"");let d=c=>c.
    map(l=>o[l]);Mo(t,{servers:d(t.servers),sentinels:d(t.sentinels)})}var Ip=1e3,Tp=1e3,An=class{constructor(e,n,r){this.context=e;this.transport=n;this.hooks=r}context;transport;hooks;schedule=new F(Ip);memory={};isRunning=!1;tick(e){
    return this.schedule.isUp(e)&&!this.isRunning&&(this.isRunning=!0,this.repair().finally(()=>{this.isRunning=!1})),this.schedule.due}async repair(){let{settings:e,
    plan:n,clock:r,log:o}=this.context,s=n.hasServer?this.transport.servers.link(n.me):void 0;e.tls||await it(s,"CONFIG","SET","replica-announce-ip",n.me);let{use:i,
    master:a}=await this.observe(),{orders:d,memory:c}=li(i,this.memory,r.now());this.memory=c;for(let l of d)o(h("address-repair",{order:l,master:a})),l==="restart\
    -sentinel"?this.hooks.restartSentinel():l==="reconnect-to-master"?await it(s,"CLIENT","KILL","TYPE","master"):a!==void 0&&await it(s,"REPLICAOF",a,String(e.redisPort))}async observe(){
    let{plan:e,memberNames:n}=this.context,{canonical:r,isFormer:o}=n,s=f=>f?.role==="replica"?r(f.master):void 0,i=()=>e.hasServer?this.info(e.me):void 0,a=await this.
    observeSentinel(),d=s(await i())??a?.master,l=(d===void 0?void 0:(await this.info(d))?.replicas)?.map(({address:f})=>f).filter(o),u=await i();return{use:{replica:u!==
    void 0&&d!==e.me&&s(u)===d&&d!==void 0?{usesFormerMaster:o(u.master),isSyncing:u.syncing}:void 0,master:l&&{listsFormerReplica:l.length>0,listsThisReplicaAsFormer:l.
    map(r).includes(e.me)},sentinel:a,isChangingMaster:this.hooks.isChangingMaster()},master:d}}async observeSentinel(){let{settings:e,plan:n,memberNames:r}=this.context;
    if(!n.hasSentinel)return;let o=this.transport.sentinels.link(n.nearest),s=await it(o,"SENTINEL","MASTER",e.masterName),i=await it(o,"SENTINEL","REPLICAS",e.masterName);
    if(s===void 0||i===void 0)return;let{host:a}=pe(s).master;return{master:r.canonical(a),isOutdated:bi(e.runDir)||r.isFormer(a),listsFormerReplica:st(i).some(d=>r.
    isFormer(d.host))}}async info(e){let n=await it(this.transport.servers.link(e),"INFO","replication","persistence");return typeof n=="string"?ot(n):void 0}};function it(t,...e){
    return new Promise(n=>{t||n(void 0),t?.ask(e,r=>n(r.kind==="reply"?r.reply:void 0),Tp)})}var Fo=require("node:fs/promises"),Ke=require("node:path");function Ri(t,e){let n=Mi(t),r=Mi(e);for(let o=0;o<3;o++){let s=(n[o]??0)-(r[o]??0);if(s!==0)return s>0}return!0}function Oi(t){return/\bv=(\d\S*)/.exec(t)?.[1]}
    function Mi(t){return t.split("-",1).join().split(".").map(Number)}var _p={"maxmemory-policy allkeys-lrm":{engine:"redis",version:"8.6.0"},"maxmemory-policy volatile-lrm":{engine:"redis",version:"8.6.0"},"repl-rdb-channel":{engine:"\
    redis",version:"8.0.0"},"replica-full-sync-buffer-limit":{engine:"redis",version:"8.0.0"},"dual-channel-replication-enabled":{engine:"valkey",version:"9.1.1"}};
    function xp(t){return _p[t]}function kp(t,e,n){let r=xp(t);return!r||r.engine===e&&Ri(n,r.version)}function Pi(t,e,n){let r=t.split(`
    `),o=s=>[s,s.split(" ",1).join()].every(i=>kp(i,e,n));return r.filter(o).join(`
    `)}var xi=require("node:crypto"),_o=require("node:fs"),xo=require("node:path");var Ii=require("node:crypto"),Ut=["agent","replication","sentinel","exporter","mover","gateway"];function We(t,e){return(0,Ii.createHmac)("sha256",t).update(`redis-sentinel user ${e}`).digest("base64url")}function G(t){return`"${t.replace(/[\\"]/g,"\\$&")}"`}function Ti({used:t,accepted:e},n=[]){let r=(...s)=>["user default on",...s,"~* &* +@all",...n].join(" ");if(t===void 0)return n.length===0?[]:[r("nopass")];let o=`\
    requirepass ${G(t)}`;return e!==void 0?[o,r(G(`>${t}`),G(`>${e}`))]:n.length===0?[o]:[o,r(G(`>${t}`))]}var ki={server:"users.acl",sentinel:"sentinel-users.acl"};function L({users:t},e,n){return n===void 0||t===void 0||t.default==="used"?{password:n}:{user:e,password:We(
    n,e)}}function at(t,e){return{user:L(t,"agent","").user,get used(){return L(t,"agent",e.used).password},get accepted(){return L(t,"agent",e.accepted).password}}}
    var En=class{constructor(e,n,r){this.settings=e;this.passwords=n;this.listed=r}settings;passwords;listed;lines(e,n,r=[]){return this.settings.users?this.userLines(
    e).map(o=>[o,...r].join(" ")):[...Ti(n,r),...this.listed?this.userLines(e):[]]}userLines(e){return this.templates(e).map(({name:n,rights:r})=>{let o=this.hashesOf(
    n,r);return o===void 0?`user ${n} ${r}`:`user ${n} ${Li(o)} ${r}`})}internalUserCommands(e){let n=[];for(let{name:r,rights:o}of this.templates(e)){let s=this.isListed(
    r)?void 0:this.hashesOf(r,o);s&&n.push(_i(r,s))}return n}listedUserCommands(e){return _i(e,this.listed?.hashesOf(e)??[])}hashesOf(e,n){if(/^(off|on nopass)\b/.test(
    n))return;if(this.isListed(e))return this.listed?.hashesOf(e)??[];let{used:r,accepted:o}=this.passwords,s=Ut.includes(e);return[r,o].flatMap(i=>i===void 0?[]:ko(
    s?We(i,e):i))}isListed(e){return Ni(e)}templates(e){return Ci((0,_o.readFileSync)((0,xo.join)(this.settings.configDir,ki[e]),"utf8"))}};function Mn({configDir:t}){
    let e=(0,_o.readFileSync)((0,xo.join)(t,ki.server),"utf8");return Ci(e).flatMap(({name:n})=>Ni(n)?n:[])}function Ni(t){return t!=="default"&&!Ut.includes(t)}function Ci(t){
    return t.split(`
    `).flatMap(e=>{let[,n,r]=/^user (\S+) (.+)$/.exec(e)??[];return n===void 0||r===void 0?[]:{name:n,rights:r}})}function ko(t){return(0,xi.createHash)("sha256").update(
    t).digest("hex")}function Li(t){return t.length===0?"off":["on",...t.map(e=>`#${e}`)].join(" ")}function _i(t,e){return["ACL","SETUSER",t,"resetpass",...Li(e).split(
    " ")]}var Rn=require("node:path"),Np={incomplete:"redis.incomplete",outdated:"redis.outdated","first-start":"redis.first-start","had-data":"sentinel/had-data"};function fe(t,e){
    return(0,Rn.join)(t,Np[e])}function On(t){return(0,Rn.join)(t,"sentinel","addresses")}function Pn(t){return(0,Rn.join)(t,"redis.pid")}var Cp=1e3,Lp=1e4,Di=13e3,Dp=5e3;function ji({strict:t,maxLag:e,downAfter:n}){let r=t?e:n;return Math.max(r-Cp,Math.floor(r/2))}function xe({downAfter:t}){return t+
    2e4}function Fi(t,e,n,r){let{plan:o,now:s,busySince:i}=t;if(i===void 0||t.server.state!=="running"||!n)return{memory:e.order===void 0?e:{},orders:[],needs:{},why:"\
    no long script is running"};let a=s-i,d={own:100};if(e.order===void 0){let m=r(),f={do:"set-down-after",ms:xe(o),of:"all",number:m},y=[h("busy",{downAfterMs:f.ms,
    reason:"it-runs-a-long-script"})];return{memory:{order:m},orders:[f],needs:d,why:"a long script is running; raising the Sentinels' down-after",log:y,again:50}}let c=e.
    told||t.results.get(e.order)==="done",l={...e,told:c},u=(m,f,y)=>({memory:l,orders:m,needs:d,why:f,log:y,again:50});if(o.strict&&a>=(c?Di:o.maxLag)){if(e.endedAt!==
    void 0&&s-e.endedAt<Dp)return u([],"the server was killed");let m=c?"its-script-does-not-end":"it-runs-a-script-and-not-all-sentinels-wait";return{...u([{do:"en\
    d-server"}],"a script has run for too long",[h("ended-server",{busyMs:Math.round(a),reason:m})]),memory:{...l,endedAt:s}}}let p=a>=Di?"all":a>=Lp?"own":void 0;return p===
    void 0||e.leftTo===p?u([],"a long script is running; the Sentinels' down-after is raised"):{...u([{do:"set-down-after",ms:o.downAfter,of:p}],"a script has run f\
    or too long",[h("busy-for-too-long",{leftTo:p==="own"?"own-sentinel":"all-sentinels",busyMs:Math.round(a)})]),memory:{...l,leftTo:p}}}var zi=require("node:path");var $i="relay.json",No="/drain";var te=require("node:fs"),Xi=require("node:net"),dt=require("node:path"),Qi=require("node:tls");var jp="/etc/redis-sentinel/auth",iw=`${jp}/password`,Fp="/etc/redis-sentinel/sentinel-auth",aw=`${Fp}/password`;var Co="/etc/redis-sentinel/program",dw=`${Co}/backup.cjs`,cw=`${Co}/mover.cjs`,lw=`${Co}/bridge.cjs`;var Ui="certificate",$p="/run/redis-sentinel-exporter",uw=`${$p}/passwords.json`;var qe=require("node:crypto"),Yi=require("node:fs"),Gi=require("node:net"),In=require("node:path"),D={cert:"tls.crt",key:"tls.key",ca:"ca.crt"},Up="Create the S\
    ecret, or add the keys that are set in tls",Vp="1.3.6.1.5.5.7.3.1",Bp="1.3.6.1.5.5.7.3.2";function ke(t,e){let n={};for(let[i,a]of Object.entries(D))try{n[i]=(0,Yi.readFileSync)(
    (0,In.join)(t,a),"utf8")}catch(d){let{code:c}=d;return c!=="ENOENT"?{fault:`${(0,In.join)(t,a)} cannot be read (${c}). Make it readable for the pod's group`}:{missing:!0,
    fault:`${(0,In.join)(t,a)} is missing. ${Up}`}}let{cert:r="",key:o="",ca:s=""}=n;try{return{value:Hp({cert:r,key:o,ca:s},e)}}catch(i){return{fault:i.message}}}function Hp(t,{
    host:e,asClient:n,now:r}){let o=Vi(t.cert,D.cert),s=Vi(t.ca,D.ca),[i]=o;if(!i.checkPrivateKey(Yp(t.key)))throw new Error(`${D.key} does not match the certificat\
    e in ${D.cert}. Use the key that the certificate was issued for`);let a=Gp(o,s);for(let c of a)Wp(c,r);qp(i,e),Kp(i,n);let d=(0,qe.createHash)("sha256").update(
    Object.values(t).join("\0")).digest("hex").slice(0,16);return{...t,id:d,expiresAt:Math.min(...a.map(({validTo:c})=>Date.parse(c)))}}function Vi(t,e){let n=t.match(
    /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g)??[];if(n.length===0)throw new Error(`${e} contains no PEM certificate (-----BEGIN CERTIFICATE--\
    ---)`);return n.map((r,o)=>{try{return new qe.X509Certificate(r)}catch{throw new Error(`certificate ${o+1} of ${e} is damaged`)}})}function Yp(t){if(t.includes(
    "ENCRYPTED"))throw new Error(`${D.key} has a passphrase. Store the key unencrypted`);try{return(0,qe.createPrivateKey)(t)}catch{throw new Error(`${D.key} contai\
    ns no PEM private key`)}}function Gp(t,e){let n=[t[0]];for(let o=0;o<=t.length;o++){let s=n.at(-1),i=e.find(d=>Bi(d,s));if(i)return i.fingerprint256===s.fingerprint256?
    n:[...n,i];let a=t.find(d=>!n.includes(d)&&Bi(d,s));if(!a)break;n.push(a)}let{issuer:r}=n.at(-1);throw new Error(`no CA in ${D.ca} has signed the certificate in\
     ${D.cert}, whose issuer is ${Ki(r)}. Add the root CA to ${D.ca}, and append any intermediate CAs to the certificate`)}function Bi(t,e){try{return e.checkIssued(
    t)&&e.verify(t.publicKey)}catch{return!1}}function Wp({validFrom:t,validTo:e,subject:n},r){let o=`the certificate ${Ki(n)}`;if(r>Date.parse(e))throw new Error(`${o}\
     expired on ${Hi(e)}. Renew it`);if(r<Date.parse(t))throw new Error(`${o} is not valid before ${Hi(t)}. Wait, or correct the node's clock`)}function Wi({cert:t},e){
    return qi(new qe.X509Certificate(t),e)}function qi(t,e){return((0,Gi.isIP)(e)===0?t.checkHost(e):t.checkIP(e))!==void 0}function qp(t,e){if(qi(t,e))return;let n=t.
    subjectAltName??"none",r=n.length>300?`${n.slice(0,300)}\u2026`:n;throw new Error(`the certificate does not include this pod's host name ${e}. Its names are ${r}`)}
    function Kp({keyUsage:t},e){if(!(t===void 0||t.length===0)){if(!t.includes(Vp))throw new Error("the certificate is not valid for a server. Issue it with extende\
    dKeyUsage serverAuth");if(e&&!t.includes(Bp))throw new Error("the certificate is not valid for a client. Issue it with extendedKeyUsage clientAuth as well, or r\
    emove 'tls.clients'. With that setting, replicas and Sentinels use it as their client certificate")}}function Hi(t){return new Date(t).toISOString().replace(".0\
    00Z","Z")}function Ki(t){return`'${(t??"").split(`
    `).join(", ")}'`}var Xp=/^tls\.([0-9a-f]{16})$/,ct=class{constructor(e,n){this.settings=e;this.certificate=n;this.context=this.writeFiles(n)}settings;certificate;context;get current(){
    return this.certificate}get config(){let{clients:e,transition:n}=this.settings.tls;return{dir:this.folder(this.certificate.id),clients:e,transition:n}}activate(e){
    let n=this.certificate.id;this.context=this.writeFiles(e),this.certificate=e,this.removeAllExcept(n,e.id)}resolver(e,n){return(r,o)=>{let s=r===this.settings.local?
    e:r,i=(0,Xi.isIP)(s)===0?s:void 0,a=r===this.settings.local,d={secureContext:this.context,...i!==void 0&&{servername:i},...a&&{rejectUnauthorized:!1}};return{host:n.
    get(r)??r,port:o,tls:d}}}writeFiles({id:e,cert:n,key:r,ca:o}){let s=(0,Qi.createSecureContext)({cert:n,key:r,ca:o,minVersion:"TLSv1.2"}),i=this.folder(e),a=`${i}\
    .new`;(0,te.rmSync)(a,{recursive:!0,force:!0}),(0,te.mkdirSync)(a,{mode:448});for(let[d,c]of Object.entries({cert:n,key:r,ca:o}))(0,te.writeFileSync)((0,dt.join)(
    a,D[d]),c,{mode:384});try{(0,te.renameSync)(a,i)}catch(d){if((0,te.rmSync)(a,{recursive:!0,force:!0}),!["ENOTEMPTY","EEXIST"].includes(d.code??""))throw d}return $(
    (0,dt.join)(this.settings.runDir,Ui),(0,dt.basename)(i)),s}removeAllExcept(...e){for(let n of(0,te.readdirSync)(this.settings.runDir)){let[,r]=Xp.exec(n)??[];r!==
    void 0&&!e.includes(r)&&(0,te.rmSync)(this.folder(r),{recursive:!0,force:!0})}}folder(e){return(0,dt.join)(this.settings.runDir,`tls.${e}`)}};function Tn(t){return/\/tls\.([0-9a-f]{16})\//.
    exec(t)?.[1]}function _n(t,e){return Ee(t)?{servers:t.servers.map(me),sentinels:t.sentinels.map(me)}:e}function Ji(t,e){let n=(r,o)=>r.map((s,i)=>[me(s),o[i]]);
    return new Map([...n(t.servers,e.servers),...n(t.sentinels,e.sentinels)])}function Ne(t,{clients:e}){return{host:Vt(t),asClient:e!=="none",now:Date.now()}}function Vt({
    hasServer:t,servers:e,sentinels:n,ordinal:r}){return me((t?e:n)[r])}function Ee({tls:t}){return t!==void 0&&t.transition?.stage!=="accept"}function xn({tls:t,bind:e,local:n}){return t?.transition?n:e}function kn({tls:t,local:e},n){return t?.transition&&{host:e,...t.transition[n]}}function Nn(t,e,n){
    let r=Ji(t,n),o=e?.resolver(Vt(t),r),s=t.tls?.transition;if(!s)return o;let i=(l,u)=>({host:r.get(l)??l,port:u}),a=Ee(t)&&o?o:i,{local:d,redisPort:c}=t;return(l,u)=>l!==
    d?a(l,u):{host:d,port:(u===c?s.redis:s.sentinel).plain}}var Qp=1e3,Cn=class{constructor(e){this.context=e}context;written;retryAt=-1/0;tick(e){let n=JSON.stringify(this.access);if(n===this.written)return 1/0;if(e<this.
    retryAt)return this.retryAt;let r=(0,zi.join)(this.context.settings.runDir,$i);try{return $(r,n),this.written=n,1/0}catch(o){return this.context.log(h("error",{},
    `volume: cannot write ${r}: ${o.message}`)),this.retryAt=e+Qp,this.retryAt}}get access(){let{settings:e,plan:n,passwords:r,tlsStore:o}=this.context;return{...L(
    e,"gateway",r.used),tlsDir:o?.config.dir,peers:n.servers.filter(s=>s!==n.me),required:n.minReplicas,timeoutMs:n.downAfter}}};function Zi(t){return t.podIps?[...new Set(
    [t.local,...t.podIps])].join(" "):xn(t)}function ea({engine:t,gatewayPort:e}){return t==="valkey"&&e!==void 0?["-client|capa"]:[]}var Jp={none:"no",optional:"optional",required:"yes"};function Ln(t,e,n){if(!n)return[`port ${e}`];let r=n.transition?.[t];return[`port ${r?.plain??0}`,`tls-por\
    t ${r?.tls??e}`,...Object.entries(Lo(n.dir)).map(([o,s])=>`${o} ${G(s)}`),`tls-auth-clients ${Jp[n.clients]}`,`tls-replication ${n.transition?.stage==="accept"?
    "no":"yes"}`,'tls-protocols "TLSv1.2 TLSv1.3"']}function Lo(t){return{"tls-cert-file":`${t}/${D.cert}`,"tls-key-file":`${t}/${D.key}`,"tls-ca-cert-file":`${t}/${D.
    ca}`}}var Dn=1;function ta(t){let{common:e,busyReplyMs:n,bind:r,port:o,dir:s,pidFile:i,me:a,authLines:d,login:c,tls:l,master:u,position:p}=t;return`${[`busy-reply-thr\
    eshold ${n}`,e.trimEnd(),`bind ${r}`,...Ln("redis",o,l),`dir ${G(s)}`,`pidfile ${G(i)}`,`replica-announce-ip ${a}`,`replica-announce-port ${o}`,...d,...c.user===
    void 0?[]:[`masteruser ${c.user}`],...c.password===void 0?[]:[`masterauth ${G(c.password)}`],"replica-priority 0",...p?[`cluster-announce-hostname ${Do(p)}`]:[],
    ...u===void 0?[]:[`replicaof ${u} ${t.masterPort??o}`]].join(`
    `)}
    `}function Do({epoch:t,offset:e,bytes:n}){return`position.${t}.${e}.${n}`}function na(t){let e=/^position\.(\d+)\.(\d+)\.(\d+)$/.exec(t);return e?{epoch:Number(
    e[1]),offset:Number(e[2]),bytes:Number(e[3])}:void 0}var oa=require("node:crypto");function sa(t){let{masterName:e,port:n,redisPort:r,me:o,master:s,serverLogin:i,sentinelLogin:a}=t,d=[...Ln("sentinel",n,t.tls),`bind ${t.bind}`,`dir ${G(t.dir)}`,
    ...t.authLines,...a.user===void 0?[]:[`sentinel sentinel-user ${a.user}`],...a.password===void 0?[]:[`sentinel sentinel-pass ${G(a.password)}`],`sentinel myid ${t.
    sentinelIds[t.sentinels.indexOf(o)]}`,`sentinel announce-ip ${o}`,`sentinel announce-port ${n}`,`sentinel monitor ${e} ${s} ${r} ${t.quorum}`,...i.user===void 0?
    []:[`sentinel auth-user ${e} ${i.user}`],...i.password===void 0?[]:[`sentinel auth-pass ${e} ${G(i.password)}`],t.common.trimEnd(),`sentinel config-epoch ${e} ${t.
    configEpoch}`,`sentinel leader-epoch ${e} ${t.leaderEpoch}`,`sentinel current-epoch ${t.currentEpoch}`];for(let c of t.servers)c!==s&&d.push(`sentinel known-rep\
    lica ${e} ${c} ${r}`);for(let[c,l]of t.sentinels.entries())l!==o&&d.push(`sentinel known-sentinel ${e} ${l} ${n} ${t.sentinelIds[c]}`);return`${d.join(`
    `)}
    `}function jo(...t){return(0,oa.createHash)("sha1").update(t.join("/")).digest("hex")}function jn(t,e){let n,r={"config-epoch":0,"leader-epoch":0,"current-epoch":0};
    for(let o of(t??"").split(`
    `)){let[s,i,...a]=o.trim().split(/\s+/);s==="sentinel"&&(i==="monitor"&&a[0]===e?n??=a[1]:i==="current-epoch"?r[i]=ra(a[0]):(i==="config-epoch"||i==="leader-epo\
    ch")&&a[0]===e&&(r[i]=ra(a[1])))}return{master:n,configEpoch:r["config-epoch"],leaderEpoch:r["leader-epoch"],currentEpoch:r["current-epoch"]}}function ra(t){return t!==
    void 0&&/^\d{1,15}$/.test(t)?Number(t):0}var Fn=class{constructor(e,n,r,o,s){this.context=e;this.redis=n;this.sentinel=r;this.volume=o;this.serverStarted=s}context;redis;sentinel;volume;serverStarted;async startServer({
    master:e,position:n,setAside:r}){let o=this.redis.waits;if(!o)return;let{settings:s,plan:i,passwords:a,accounts:d,tlsStore:c,log:l}=this.context;r&&l(h("put-asi\
    de",{files:await this.volume.setAside(),reason:"cannot-be-read"}));let u=await(0,Fo.readFile)((0,Ke.join)(s.configDir,"redis.conf"),"utf8"),p=Pn(s.runDir);B(p);
    let m=ta({common:Pi(u,s.engine,Oi(o.version)??""),busyReplyMs:ji(i),bind:Zi(s),port:s.redisPort,dir:(0,Ke.join)(s.dataDir,"redis"),pidFile:p,me:s.tls?Vt(s):i.me,
    authLines:d.lines("server",a,ea(s)),login:L(s,"replication",a.used),tls:c?.config,master:e,...e===i.me&&{masterPort:Dn},position:n});$((0,Ke.join)(s.runDir,"red\
    is.conf"),m),this.serverStarted({token:o.token,aside:r===!0}),this.redis.order("start",o.token)}killServer(){let e=this.redis.runs;e!==void 0&&this.redis.order(
    "kill",e)}killSentinel(){let e=this.sentinel.runs;e!==void 0&&this.sentinel.order("kill",e)}async startSentinel({master:e,...n}){let r=this.sentinel.waits;if(!r)
    return;let{settings:o,plan:s,passwords:i,sentinelPasswords:a,accounts:d,tlsStore:c}=this.context,l=(0,Ke.join)(o.dataDir,"sentinel"),u=sa({common:await(0,Fo.readFile)(
    (0,Ke.join)(o.configDir,"sentinel.conf"),"utf8"),bind:xn(o),port:o.sentinelPort,redisPort:o.redisPort,dir:l,masterName:o.masterName,quorum:o.quorum,me:s.nearest,
    servers:s.servers,sentinels:s.sentinels,sentinelIds:s.sentinelIds,authLines:d.lines("sentinel",a),serverLogin:L(o,"sentinel",i.used),sentinelLogin:L(o,"sentinel",
    a.used),tls:c?.config,master:e,configEpoch:n.configEpoch,leaderEpoch:n.leaderEpoch,currentEpoch:n.currentEpoch});await Promise.all([Ye((0,Ke.join)(l,"sentinel.c\
    onf"),u),Ye(On(o.dataDir),zp(s.servers))]),Ai(o.runDir),this.sentinel.order("start",r.token)}};function zp(t){return t.map((e,n)=>`${n} ${e}
    `).join("")}var Ga=require("node:fs/promises"),mt=require("node:path");var ia=require("node:http");function aa(t,e,n){let r=n===void 0?No:`${No}/${n}`,o=AbortSignal.timeout(e);return new Promise(s=>{(0,ia.request)({...t,path:r,method:"POST",agent:!1,signal:o},
    i=>i.resume()).on("error",()=>{}).once("close",s).end()})}var da=require("node:net"),ca=require("node:tls");function la({user:t,password:e}){if(e!==void 0)return t===void 0?["AUTH",e]:["AUTH",t,e]}function ua(t){return/^ERR (AUTH .* without any password|Client sent AUTH)/.
    test(t)}var Zp=1e4;function pa({host:t,port:e,tls:n}){let r={host:t,port:e,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:Zp};return n?(0,ca.connect)({...r,...n}):
    (0,da.connect)(r)}var em=["ECONNRESET","ECONNABORTED","EPIPE"],tm=["EADDRNOTAVAIL","EAFNOSUPPORT","ENETUNREACH"],nm=/^(ERR_TLS_|ERR_SSL_|ERR_OSSL_|CERT_|CRL_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|INVALID_CA$|INVALID_PURPOSE$|HOSTNAME_MISMATCH$|PATH_LENGTH_EXCEEDED$|EPROTO$)/;
    function ma(t,e){if(t instanceof AggregateError)return rm(t.errors,e);let{code:n="",message:r}=t;return n==="ECONNREFUSED"?{kind:"refused",message:r,nobodyListens:!0}:
    em.includes(n)?{kind:"refused",message:r}:nm.test(n)?{kind:"untrusted",message:r}:{kind:"silent",afterMs:e,message:r}}function rm(t,e){let n=t.map(s=>s.message).
    join("; "),r=t.filter(({code:s=""})=>!tm.includes(s));return r.length>0&&r.every(({code:s})=>s==="ECONNREFUSED")?{kind:"refused",message:n,nobodyListens:!0}:{kind:"\
    silent",afterMs:e,message:n}}var Bt={replyBytes:67108864,lineBytes:65536,depth:16},K=class extends Error{constructor(e){super(`malformed reply: ${e}`)}},fa=32,om=64*1024,sm={"+":t=>t,"-":t=>({
    error:t}),":":dm,"(":t=>t,",":cm,"#":t=>t==="t"?1:0,_:()=>null},im=["$","!","="],am={"*":{kind:"list",per:1},"~":{kind:"list",per:1},"%":{kind:"list",per:2},">":{
    kind:"push",per:1},"|":{kind:"attribute",per:2}},ha=13,ya=10,$n=class{constructor(e,n=Bt,r="utf8"){this.emit=e;this.limits=n;this.encoding=r}emit;limits;encoding;open=[];bulk;buffer=Buffer.
    allocUnsafe(1024);held=0;replyBytes=0;take(e){let n=0;for(;n<e.length;)n=this.bulk?this.takeBulk(e,n,this.bulk):this.takeLine(e,n)}takeLine(e,n){let r=e.indexOf(
    ya,n),o=r<0?e.length:r+1;if(this.held+o-n>this.limits.lineBytes)throw new K(`a line of over ${this.limits.lineBytes} bytes`);if(this.count(o-n),(r<0||this.held>
    0)&&this.hold(e,n,o),r<0)return o;let[s,i,a]=this.held>0?[this.buffer,0,this.held]:[e,n,o];if(a-i<3||s[a-2]!==ha)throw new K("a line does not end in CR LF");let d=String.
    fromCharCode(s[i]),c=s.toString("utf8",i+1,a-2);return this.release(),this.parseLine(d,c),o}takeBulk(e,n,{type:r,length:o}){let s=Math.min(e.length,n+o+2-this.held),
    i=this.held===0&&s-n===o+2;if(i||this.hold(e,n,s),!i&&this.held<o+2)return s;let[a,d]=i?[e,n]:[this.buffer,0];if(a[d+o]!==ha||a[d+o+1]!==ya)throw new K("a bulk \
    string is longer than its declared length");let c=a.toString(this.encoding,d,d+o);return this.release(),this.bulk=void 0,this.add(r==="!"?{error:c}:r==="="?c.slice(
    4):c),s}parseLine(e,n){let r=sm[e]?.(n),o=am[e];if(r!==void 0)this.add(r);else if(im.includes(e))this.startBulk(e,ga(n));else if(o)this.startList(o.kind,o.per*ga(
    n));else throw new K(`${JSON.stringify((e+n).slice(0,40))} is not a Redis reply`)}startBulk(e,n){n<0?this.add(null):(this.count(n+2),this.bulk={type:e,length:n})}startList(e,n){
    if(3*n>this.limits.replyBytes)throw new K(`a list of ${n} elements`);if(this.open.length>=this.limits.depth)throw new K(`lists nested more than ${this.limits.depth}\
     deep`);if(e==="push"&&this.open.length>0)throw new K("a push message inside a reply");n<0?this.add(null):(this.count(fa),this.open.push({kind:e,items:[],left:n}),
    this.closeLists())}add(e){let n=this.open.at(-1);n?(this.count(fa),n.items.push(e),n.left--,this.closeLists()):this.finish(e,!1)}closeLists(){for(let e=this.open.
    at(-1);e?.left===0;e=this.open.at(-1)){if(this.open.pop(),e.kind==="attribute")continue;let n=this.open.at(-1);n?(n.items.push(e.items),n.left--):this.finish(e.
    items,e.kind==="push")}}finish(e,n){this.replyBytes=0,this.emit(e,n)}count(e){if(this.replyBytes+=e,this.replyBytes>this.limits.replyBytes)throw new K(`a reply \
    of over ${this.limits.replyBytes} bytes`)}hold(e,n,r){let o=this.held+r-n;if(o>this.buffer.length){let s=Buffer.allocUnsafe(Math.max(o,2*this.buffer.length));this.
    buffer.copy(s,0,0,this.held),this.buffer=s}e.copy(this.buffer,this.held,n,r),this.held=o}release(){this.held=0,this.buffer.length>om&&(this.buffer=Buffer.allocUnsafe(
    1024))}};function dm(t){if(!/^[+-]?\d{1,20}$/.test(t))throw new K(`'${t.slice(0,40)}' is not an integer`);let e=Number(t);return Number.isSafeInteger(e)?e:t}function cm(t){
    return/^[+-]?inf$/.test(t)?t.startsWith("-")?Number.NEGATIVE_INFINITY:Number.POSITIVE_INFINITY:Number(t)}function ga(t){if(!/^(-1|\d{1,15})$/.test(t))throw new K(
    `'${t.slice(0,40)}' is not a length`);return Number(t)}var Ht=class{constructor(e,n){this.ms=e;this.act=n;this.dueAt=performance.now()+e,this.timeout=setTimeout(()=>this.due(),e)}ms;act;dueAt;timeout;stopped=!1;stop(){
    this.stopped=!0,clearTimeout(this.timeout)}due(){let e=performance.now()-this.dueAt,n=()=>setImmediate(()=>this.stopped||this.act());if(e<50){n();return}this.timeout=
    setTimeout(n,Math.min(e,this.ms))}};var Sa=["subscribe","psubscribe","ssubscribe"],lm=["message","pmessage","smessage"],um=["CLIENT","REPLY","SKIP"],pm=1e3,mm=1e4,Yt=class t{constructor(e,n){this.
    endpoint=e;this.options=n;this.ready=new Promise(r=>{this.settleReady=r}),this.closed=new Promise(r=>{this.settleClosed=r}),this.parser=new $n((r,o)=>this.receive(
    r,o),n.limits??Bt),this.socket=pa(e),this.socket.on("data",r=>this.take(r)),this.socket.on("error",r=>this.end(ma(r,this.onTimeout()))),this.socket.on("close",()=>this.
    end({kind:"refused",message:"the connection was closed"})),this.authenticate()}endpoint;options;ready;closed;socket;parser;openedAt=performance.now();pending=[];settleReady=()=>{};settleClosed=()=>{};readyAt;ended;outbox="";flushing=!1;held=!1;subscribed=!1;connectTimer;static open(e,n={}){
    return new t(e,n)}get state(){return this.ended?"closed":this.readyAt===void 0?"connecting":"ready"}get oldestPendingSince(){let[e]=this.pending;if(!(this.state!==
    "ready"||!e))return Math.max(e.sentAt,this.readyAt)}get remoteAddress(){return this.socket.remoteAddress}send(e,n,r){if(this.ended)return Promise.resolve(this.ended);
    let[o]=this.pending;if(o&&this.pending.length>=(this.options.maxPending??mm)){let s=performance.now()-o.sentAt;return Promise.resolve({kind:"silent",afterMs:s,message:`${this.
    pending.length} commands without a reply`})}return r&&(this.outbox+=Uo(um)+Uo(r)),new Promise(s=>this.enqueue(e,s,n))}close(){this.finish({kind:"refused",message:"\
    the connection was closed locally"})}authenticate(){let{tls:e,connectTimeoutMs:n=pm}=this.endpoint,r=la(this.endpoint);this.connectTimer=new Ht(n,()=>{this.readyAt===
    void 0&&this.end({kind:"silent",afterMs:this.onTimeout()})}),r?(this.enqueue(r,o=>{if(this.ended)return;let s=o.kind==="error"&&ua(o.message);o.kind==="reply"||
    s?this.becomeReady(o):this.end(o)}),this.flush(),this.held=!0):this.socket.once(e?"secureConnect":"connect",()=>this.becomeReady({kind:"reply",reply:"OK"}));for(let o of this.
    options.setup??[])this.enqueue(o)}becomeReady(e){this.readyAt=performance.now(),this.connectTimer?.stop(),this.held=!1,this.flush(),this.settleReady(e)}enqueue(e,n,r){
    let o=performance.now(),s=Sa.includes((e[0]??"").toLowerCase())?e.length-1:0,i={settle:n,sentAt:o,confirmations:s};if(r!==void 0){let a=()=>$o(i,{kind:"silent",
    afterMs:performance.now()-o});i.timer=new Ht(r,a)}this.pending.push(i),this.outbox+=Uo(e),!this.flushing&&(this.flushing=!0,process.nextTick(()=>{this.flushing=
    !1,this.flush()}))}flush(){this.ended||this.held||this.outbox===""||(this.socket.write(this.outbox),this.outbox="")}take(e){if(!this.ended)try{this.parser.take(
    e)}catch(n){if(!(n instanceof K))throw n;this.end({kind:"refused",message:n.message})}}receive(e,n){if(this.ended)return;let r=U(e)?e[0]:void 0,[o]=this.pending;
    if(o&&o.confirmations>0&&Sa.includes(String(r))){if(this.subscribed=!0,o.confirmations--,o.confirmations>0)return}else if(U(e)&&(n||this.subscribed&&lm.includes(
    String(r)))){this.options.onPush?.(e);return}let s=fm(e),i=this.pending.shift();i?$o(i,s):s.kind!=="reply"?this.end(s):this.end({kind:"refused",message:"malform\
    ed reply: no command was pending"})}onTimeout(){return performance.now()-(this.oldestPendingSince??this.openedAt)}end(e){this.ended||(this.finish(e),this.options.
    onClosed?.(e))}finish(e){if(!this.ended){this.ended=e,this.connectTimer?.stop(),this.socket.destroy(),this.outbox="";for(let n of this.pending.splice(0))$o(n,e);
    this.settleReady(e),this.settleClosed(e)}}};async function Ce(t,e,n=1e3,r){let o=Math.min(t.connectTimeoutMs??n,n),s=Yt.open({...t,connectTimeoutMs:o},{limits:r}),
    i=await s.send(e,n);return s.close(),i}function $o(t,e){let{settle:n,timer:r}=t;t.settle=void 0,t.timer=void 0,r?.stop(),n?.(e)}function fm(t){return typeof t!=
    "object"||t===null||U(t)?{kind:"reply",reply:t}:{kind:ai(t.error),message:t.error}}function Uo(t){return`*${t.length}\r
    ${t.map(e=>`$${Buffer.byteLength(e)}\r
    ${e}\r
    `).join("")}`}var hm=1e3,Me={...Bt,replyBytes:6*1024*1024},he=class{constructor(e){this.props=e}props;session;second=!1;get connectedSince(){return this.session?.readyAt}ask(e,n,r,o){
    let s=this.props.keys.accepted===void 0?1:2;this.send({args:e,unanswered:o,timeoutMs:r},n,s)}abort(){let{session:e}=this;e&&(e.gaveUp=!0,this.end(e),e.connection.
    close())}send(e,n,r){this.session??=this.open();let{session:o}=this,{args:s,timeoutMs:i,unanswered:a}=e;o.connection.send(s,i,a).then(d=>{if(d.kind==="denied"&&
    o.readyAt===void 0&&r>1){(this.session===void 0||this.session===o)&&(this.second=!this.second),this.end(o),this.send(e,n,r-1);return}n(o.gaveUp?{kind:"silent",afterMs:0}:
    d)})}open(){let{host:e,port:n,keys:r,endpointOf:o,setup:s,onPush:i}=this.props,a=this.second&&r.accepted!==void 0?r.accepted:r.used,d=Yt.open({...o?.(e,n)??{host:e,
    port:n},user:r.user,password:a,connectTimeoutMs:hm},{setup:typeof s=="function"?s():s,limits:Me,onPush:i,onClosed:()=>{this.end(c),this.props.onClosed?.(c.readyAt!==
    void 0)}}),c={connection:d,gaveUp:!1};return d.ready.then(l=>{d.state==="ready"&&(c.readyAt=this.props.now(),(l.kind==="reply"||l.kind==="error")&&this.props.onReady?.())}),
    c}end(e){this.session===e&&(this.session=void 0)}};var Oa=require("node:fs/promises"),Pa=require("node:path");var Gt="redis-sentinel:agent:mark",va="agent:confirm",Wt="agent:lease";var lt={epoch:0,offset:0,bytes:1},Le={epoch:0,offset:0,bytes:0};function wa(t,e){return t.epoch-e.epoch||t.offset-e.offset||t.bytes-e.bytes}function qt({epoch:t,
    offset:e,bytes:n}){return`${t}/${e}/${n}`}function W({data:t}){return t.there&&t.fault===void 0}function Kt({offset:t}){return t>1}function Un(t){let{data:e,plan:n}=t;
    return W(t)?e.outdated&&n.whenAbandoned==="promote-if-certain"?lt:e.position:Le}var ba=Buffer.from(`*3\r
    $3\r
    SET\r
    $${Gt.length}\r
    ${Gt}\r
    `),ym=/^\$\d+\r\n(\d{1,15})\/(\d{1,15})(?:\/([\w-]+))?\r\n/,gm=Buffer.from(`*2\r
    $6\r
    SELECT\r
    `),[Aa,Ea,Sm,vm,wm]=[42,36,35,13,48],Vo=2**20,Ma=256;function Ia({epoch:t,offset:e,id:n}){let r=n===void 0?`${t}/${e}`:`${t}/${e}/${n}`;return[["MULTI"],["SET",
    Gt,r],["DEL",Gt],["EXEC"]]}async function Ta(t,e,n){let r=new Bo(n);try{for(let i of e.increments.slice(-2))await r.scanFile((0,Pa.join)(t,i))}catch{return lt}let{
    mark:o,bytes:s}=r;return o?{epoch:o.epoch,offset:o.offset,bytes:s}:lt}var Bo=class{constructor(e){this.id=e}id;mark;bytes=0;argumentsLeft=0;commandStart=0;isCounted=!0;foundMark;async scanFile(e){
    let n=await(0,Oa.open)(e,"r");try{let{size:r}=await n.stat(),o=Buffer.alloc(Vo);this.argumentsLeft=0;for(let s=0;s<r;){let{bytesRead:i}=await n.read(o,0,Vo,s);if(i===
    0)return;s+=this.scanChunk(o.subarray(0,i),s,r)}}finally{await n.close()}}scanChunk(e,n,r){let o=e.length<Vo?e.length:e.length-Ma,s=0;for(;s<o;){let i=e[s];if(this.
    argumentsLeft===0)this.startCommand(e,s,n);else if(i!==Ea)throw new Error("an argument has no length");let a=0;for(s++;s<e.length&&e[s]!==vm;s++)a=10*a+e[s]-wm;
    if(s+=2,i===Aa&&(this.argumentsLeft=a),i===Ea){if(!(a>=0))throw new Error("an argument has an invalid length");s+=a+2,--this.argumentsLeft===0&&n+s<=r&&this.endCommand(
    n+s)}}return s}startCommand(e,n,r){if(e[n]!==Aa&&e[n]!==Sm)throw new Error("expected a command");if(this.commandStart=r+n,this.isCounted=!Ra(e,n,gm),this.foundMark=
    void 0,!Ra(e,n,ba))return;let o=ym.exec(e.toString("latin1",n+ba.length,n+Ma));o&&o[3]===this.id&&(this.foundMark={epoch:Number(o[1]),offset:Number(o[2])})}endCommand(e){
    this.foundMark?(this.mark=this.foundMark,this.bytes=0):this.isCounted&&(this.bytes+=e-this.commandStart)}};function Ra(t,e,n){for(let r=0;r<n.length;r++)if(t[e+
    r]!==n[r])return!1;return!0}function b(t){return Math.floor(t/2)+1}function A(t,e,n){let r=0,o=-1,s=!1,i=!1;for(let[l,u]of t.sentinels){let p=l===n?void 0:R(u,e);p&&(r++,s||=p.failoverInProgress,
    p.epoch>o&&(o=p.epoch,i=!1),p.epoch===o&&(i||=!p.failoverInProgress))}let a,d=!1;for(let[l,u]of t.sentinels){let p=l===n?void 0:R(u,e);p?.epoch!==o||i&&p.failoverInProgress||
    (a??=p.master,d||=p.master!==a)}if(d)return{answered:r,epoch:o,votes:0,failoverInProgress:s};let c=0;for(let[l,u]of t.sentinels){let p=l===n?void 0:R(u,e);p?.epoch===
    o&&p.master===a&&c++}return{answered:r,epoch:o,votes:c,failoverInProgress:s,master:a}}function R(t,e){return t?.view&&t.viewAt>=e?t.view:void 0}function Xt(t,e){
    for(let n of t.sentinels.values())if(R(n,e)?.elected)return!0;return!1}function w(t,e){return t?.info&&t.infoAt>=e&&t.contact!=="refused"?t.info:void 0}var bm=2e3;
    function Xe(t){return t.linkUp&&t.heardMs<bm}function H(t,e,n=1e3){return t?t.pendingSince!==void 0&&e-t.pendingSince>=n?!0:t.contact==="silent":!1}function z(t){
    return t?.contact==="denied"||t?.contact==="untrusted"||t?.contact==="busy"}function P(t){return t.servers.get(t.plan.me)}function ut({role:t,master:e},n){return t===
    "replica"&&e===n}function ne(t){return P(t)?.infoAt??Number.NEGATIVE_INFINITY}function E(t){return t.server.state==="running"?w(P(t),t.server.since):void 0}function Vn(t){
    return P(t)?.contact==="refused"}function I(t){return t.plan.servers.filter(e=>e!==t.plan.me)}var _a=1e3,xa=1e3;function ka(t,e){if(e<_a)return!1;for(let n in t){let r=t[n];if(r!==void 0&&r<_a&&n!=="confirmed"&&n!=="lease")return!1}return!0}function Na(t,e){
    return e!==void 0&&t.role===e.role&&t.loading===e.loading&&t.priority===e.priority&&t.master===e.master&&t.linkUp===e.linkUp&&t.syncing===e.syncing&&t.rewriting===
    e.rewriting&&(t.role==="master"||Xe(t)&&Xe(e))&&t.replicas.length===e.replicas.length&&t.replicas.every((n,r)=>{let o=e.replicas[r],s=n.lagMs<=xa==o.lagMs<=xa;return n.
    address===o.address&&n.online===o.online&&s})}function Ca(t,e){return e!==void 0&&t.master===e.master&&t.epoch===e.epoch&&t.subjectivelyDown===e.subjectivelyDown&&
    t.objectivelyDown===e.objectivelyDown&&t.failoverInProgress===e.failoverInProgress&&t.elected===e.elected&&t.met===e.met&&t.downAfter===e.downAfter&&t.hasLinkedReplica===
    e.hasLinkedReplica}var Am={"maxmemory-clients":"evicted_clients","client-output-buffer-limit":"client_output_buffer_limit_disconnections",maxclients:"rejected_connections"};function La(t,e,n){
    let r=Be(t),o=s=>{let i=Number(r.get(Am[s])??0),a=n?.[s],d=a!==void 0&&i>(i<a.count?0:a.count);return{count:i,at:d?e:a?.at}};return{"maxmemory-clients":o("maxme\
    mory-clients"),"client-output-buffer-limit":o("client-output-buffer-limit"),maxclients:o("maxclients")}}var pt=class{link;constructor(e,n){this.link=new he({...e,onReady:()=>{n.onReady(),e.onReady?.()},onClosed:r=>{r&&n.onLost()}})}get connectedSince(){return this.
    link.connectedSince}ask(e,n,r){let o=e.commands(),s=[];for(let[i,a]of o.entries()){let d=i===o.length-1,c=l=>{d?r(Em(l,u=>e.take(u,n,s))):l.kind==="reply"&&s.push(
    l.reply)};this.link.ask(a,c,void 0,i===0?e.unanswered:void 0)}}abort(){this.link.abort()}};function Em(t,e){switch(t.kind){case"reply":{let n=e(t.reply);return typeof n==
    "string"?n:n?"answered":"busy"}case"error":return"busy";case"busy":return t.message.startsWith("BUSY ")?"script":"busy";case"refused":return t.nobodyListens?"re\
    fused":"closed";default:return t.kind}}var Ho="cluster-announce-hostname",Mm=100,Bn=class{constructor(e){this.context=e}context;disconnected;links=new Map;connection(e,n,r){let{settings:o}=this.context,
    s=n==="peer"?e:o.local,i=new pt(Qe(this.context,s,n),r);return n!=="confirm"&&this.links.set(e,i.link),i}link(e){return this.links.get(e)}clientsQuery(){return{
    commands:()=>[["INFO","stats"]],take:e=>(this.disconnected=La(String(e),this.context.clock.now(),this.disconnected),"same")}}};function Qe({settings:t,passwords:e,
    endpointOf:n,clock:r},o,s){let i=[["CLIENT","NO-EVICT","ON"],["CLIENT","SETNAME",`agent-${s}`]],a=at(t,e);return{host:o,port:t.redisPort,keys:a,endpointOf:n,now:()=>r.
    now(),setup:i}}function Da(t,{canonical:e}){return{info:{commands:()=>[["INFO","replication","persistence"]],take:(n,r)=>{let o=typeof n=="string"?ot(n):void 0;
    if(!o)return!1;let s=o.replicas.map(d=>({...d,address:e(d.address)})),i={...o,master:e(o.master),replicas:s},a=Na(i,t.info);return t.info=i,t.infoAt=r,a?"same":
    !0}},position:{commands:()=>[["CONFIG","GET",Ho]],take:(n,r)=>U(n)?(t.position=na(String(n[1]??"")),t.positionAt=r,!0):!1}}}function ja({minReplicas:t},e){return{
    unanswered:["PUBLISH",va,"?"],commands:()=>[["WAIT",String(t),String(Mm)]],take:(n,r)=>typeof n!="number"?!1:e({askedAt:r,replicas:n})?"same":!0}}function Fa(t){return t.split(`
    `).flatMap(e=>{let n=e.split(" "),r=i=>n.find(a=>a.startsWith(`${i}=`))?.slice(i.length+1)??"",o=r("name");return o.startsWith("sentinel-")&&o.endsWith("-cmd")&&
    r("flags").includes("b")?r("id"):[]})}var Ba=999,$a=2500,Hn=class{constructor(e,n){this.context=e;this.results=n}context;results;term;spare=[];release;hold({ms:e,refuseMs:n,number:r}){let o=this.term,
    s=this.now+e,i=this.takeSpare();this.term=this.begin(i??this.openReplacement(o?.link),e,r),i&&o&&this.revoke(o,s),i||this.addSpare(),this.releaseAfter(e+n)}end(e){
    for(let r of[this.term?.link,this.release?.link,...this.spare.splice(0)])r?.abort();if(this.term=void 0,this.release=void 0,!e)return;let n=this.open();this.allow(
    n,()=>n.abort())}get now(){return this.context.clock.realNow()}begin(e,n,r){let o={link:e,endsBy:1/0,isRevoked:!1},s=()=>{o.endsBy=this.now+n};return this.allow(
    e,s,["PUBLISH",Wt,this.context.plan.me]),Ua(e,n),Va(e,Ba,()=>{o.isRevoked||this.results.set(r,"done")}),o}revoke(e,n){let{link:r}=e;e.isRevoked=!0,e.endsBy>=n||
    r.connectedSince===void 0?r.abort():this.allow(r,()=>this.term?this.spare.push(r):r.abort())}releaseAfter(e){let{release:n,now:r}=this;if(n?.link.connectedSince!==
    void 0&&n.at>=r+e)return;let o=this.openReplacement(n?.link,()=>this.end(!1));Ua(o,e+$a),this.allow(o),this.release={link:o,at:r+e+$a}}takeSpare(){for(let e=this.
    spare.shift();e;e=this.spare.shift()){if(e.connectedSince!==void 0)return e;e.abort()}}addSpare(){let e=this.open();e.ask(["PING"],()=>{}),this.spare.push(e)}openReplacement(e,n){
    let r=this.open();return r.ask(["PING"],({kind:o})=>{e?.abort(),o!=="reply"&&o!=="silent"&&n?.()}),r}open(){return new he(Qe(this.context,this.context.settings.
    local,"lease"))}allow(e,n,r){Va(e,this.context.plan.minReplicas,n,r)}};function Ua(t,e){t.ask(["WAIT",String(Ba),String(e)],()=>{})}function Va(t,e,n,r){let o=[
    "CONFIG","SET","min-replicas-to-write",String(e)];t.ask(o,({kind:s})=>s==="reply"&&n?.(),void 0,r)}var Ha=require("node:net"),Rm=1e3,Om=["ECONNREFUSED","ECONNRESET"];function Ya(t,e,n){let r=(0,Ha.connect)({host:t,port:e});r.setTimeout(Rm,()=>r.destroy()),r.once(
    "connect",()=>{r.destroy(),n("done")}),r.once("error",({code:o})=>n(Om.includes(o)?"done":"refused"))}function Yn(t){switch(t.kind){case"reply":return"done";case"refused":return t.nobodyListens?"refused":"failed";case"silent":return"failed";default:return"refuse\
    d"}}var Pm=100,Gn=1e3,Wn=class{constructor(e,n,r,o,s,i,a){this.context=e;this.servers=n;this.sentinels=r;this.engines=o;this.facts=s;this.results=i;this.expire=a;this.
    lease=new Hn(e,i),this.marks=new he(Qe(e,e.settings.local,"mark"))}context;servers;sentinels;engines;facts;results;expire;marks;lease;files=Promise.resolve();unwritten=new Set;execute(e){
    this.byKind[e.do](e)}byKind={"start-server":e=>this.inFiles(e.do,()=>this.startServer(e)),"start-sentinel":e=>this.inFiles(e.do,()=>this.engines.startSentinel(e)),
    "end-server":e=>this.attempt(e.do,()=>this.engines.killServer()),"end-sentinel":e=>this.attempt(e.do,()=>this.engines.killSentinel()),"set-fact":({fact:e,holds:n})=>this.
    inFiles(`set-fact ${e}`,()=>this.setFact(e,n)),"forget-promote":e=>this.attempt(e.do,()=>B((0,mt.join)(this.context.settings.runDir,"promote"))),"release-hook":e=>this.
    attempt(e.do,()=>ee((0,mt.join)(this.context.settings.runDir,"hand-over.done"),"")),"set-priority":({value:e})=>this.sendToLocal(["CONFIG","SET","replica-priori\
    ty",String(e)]),follow:({server:e,master:n,number:r})=>this.follow(e,n,r),"follow-feeder":({host:e,port:n,number:r})=>this.sendToLocal(["REPLICAOF",e,String(n)],
    r),"keep-dump":({file:e,number:n})=>this.inFiles("keep-dump",()=>this.keepDump(e,n)),"drop-clients":()=>this.sendToLocal(["CLIENT","KILL","TYPE","normal","SKIPM\
    E","yes"]),pause:({ms:e,number:n})=>this.pause(e,n),"hold-lease":e=>this.lease.hold(e),"end-lease":({mayWrite:e})=>this.lease.end(e),probe:({machine:e,number:n})=>this.
    probe(e,n),"free-sentinels":()=>this.closeBlockedSentinels(),unpause:({number:e})=>this.sendToLocal(["CLIENT","UNPAUSE"],e),mark:e=>this.mark(e),"show-position":({
    position:e})=>this.sendToLocal(["CONFIG","SET",Ho,e?Do(e):""]),"ask-votes":({old:e,epoch:n,number:r})=>this.sentinels.requestVotes(e,n,r),"ask-given-votes":({old:e,
    number:n})=>this.sentinels.readVotes(e,n),announce:({master:e,epoch:n,number:r})=>this.sentinels.announce(e,n,r),"flush-sentinels":({number:e})=>this.sentinels.
    flush(e),"ask-failover":()=>this.sentinels.requestFailover(),"set-down-after":({ms:e,of:n,number:r})=>this.sentinels.setDownAfter(e,n,r),"reconnect-sentinel":()=>this.
    sentinels.reconnect()};async startServer(e){if(this.unwritten.size>0)throw new Error(`${[...this.unwritten].join(", ")} cannot be written, so the server was not\
     started`);await this.engines.startServer(e)}async setFact(e,n){e!=="had-data"&&this.unwritten.add(e),await this.facts.write(e,n),this.unwritten.delete(e)}async keepDump(e,n){
    let r=(0,mt.join)(this.context.settings.dataDir,"redis");try{await(0,Ga.link)((0,mt.join)(r,"dump.rdb"),(0,mt.join)(r,e)),await $t(r),this.results.set(n,"done")}catch(o){
    throw this.results.set(n,"failed"),o}}sendToLocal(e,n){this.send(this.context.plan.me,e,n)}pause(e,n){let{local:r,gatewayPort:o}=this.context.settings,s=()=>this.
    sendToLocal(["CLIENT","PAUSE",String(e),"WRITE"],n);o===void 0||n===void 0?s():aa({host:r,port:o},Pm).then(s)}follow(e,n,r){let o=n===e?Dn:this.context.settings.
    redisPort,s=n===void 0?["NO","ONE"]:[n,String(o)];this.send(e,["REPLICAOF",...s],r)}send(e,n,r){let o=this.servers.link(e);if(!o){this.results.set(r,"refused");
    return}o.ask(n,s=>{this.expire(e),this.results.set(r,Yn(s)),this.context.changed()},Gn)}probe(e,n){let{endpointOf:r,settings:o}=this.context,{host:s}=r?.(e,o.sentinelPort)??
    {host:e};Ya(s,o.sentinelPort,i=>this.results.set(n,i))}closeBlockedSentinels(){let e=this.servers.link(this.context.plan.me);e?.ask(["CLIENT","LIST","TYPE","nor\
    mal"],n=>{if(n.kind==="reply")for(let r of Fa(String(n.reply)))e.ask(["CLIENT","KILL","ID",r],()=>{},Gn)},Gn)}mark(e,n=!0){for(let r of Ia(e))this.marks.ask(r,({
    kind:o})=>{o==="refused"&&n&&r[0]==="EXEC"&&this.mark(e,!1)},Gn)}inFiles(e,n){this.files=this.files.then(n).catch(r=>this.failed(e,r))}attempt(e,n){try{n()}catch(r){
    this.failed(e,r)}}failed(e,n){this.context.log(h("error",{},`volume: ${e}: ${n.message}`))}};var Wa=150,Ka=1e3,qa=5,Im=1e3,Tm=200,_m=1e3,Qt=200,xm=2;function re(t,e,n=0){let{now:r,realNow:o}=t;return{phase:"views",old:e,epoch:Math.max(xm,n+1),attempt:1,
    since:r,number:0,ahead:o-r}}function ft({now:t,realNow:e,plan:n},{ahead:r}){return e-t-r>Math.min(_m,n.downAfter/2)}function ye(t,e,n){return e.phase==="views"?
    km(t,e,n):Nm(t,e)}function Xa(t,e,n){return t??e?.view?.master??n}function km(t,e,n){let{plan:r,now:o}=t;if(o<e.since)return{outcome:"going",election:e,orders:[],
    needs:{},why:"another agent may have been elected"};let s=b(r.sentinels.length),i=A(t,e.since),a=o-e.since,d=r.sentinels.every(u=>{let p=t.sentinels.get(u);return R(
    p,e.since)||H(p,o,Wa)?!0:p!==void 0&&p.askedAt>=e.since&&(p.contact==="refused"||z(p))});if(i.answered<s||!d&&a<Wa)return a>=Ka?{outcome:"lost",why:`${i.answered}\
     Sentinels answer`}:{outcome:"going",election:e,orders:[],needs:{sentinels:0},why:"querying the Sentinels for the master"};if(i.master!==e.old&&!e.isSettling)return{
    outcome:"lost",why:`the Sentinels name ${i.master??"two masters"}`};if(Xt(t,e.since))return{outcome:"lost",why:"a Sentinel was elected for a failover",again:Qt};
    let c=Math.max(e.epoch,i.epoch+1),l=n();return{outcome:"going",election:{...e,phase:"votes",epoch:c,since:o,number:l},orders:[{do:"ask-votes",old:e.isSettling?void 0:
    e.old,epoch:c,number:l}],needs:Qa,why:`requesting votes in epoch ${c}`}}var Qa={sentinels:0};function Nm(t,e){let{plan:n,now:r}=t;if(Xt(t,e.since))return{outcome:"\
    lost",why:"a Sentinel was elected before",again:Qt};let{votes:o,answered:s,awaited:i,newest:a,isRivalAgent:d,isComplete:c}=Cm(t,e),l=b(n.sentinels.length),u=Dm(
    t,e),p=u===void 0?void 0:R(t.sentinels.get(u),e.since);if(p?.failoverInProgress)return{outcome:"lost",why:`a majority votes for ${u}`,again:Qt};let m=u!==void 0&&
    !p&&jm(t,u),f=ft(t,e);if(o>=l&&!f)return{outcome:"elected",epoch:e.epoch};if(!(s===n.sentinels.length||s>=l&&o+i<l&&!m||r-e.since>=Ka||t.results.has(e.number)&&
    c)&&!f)return{outcome:"going",election:e,orders:[],needs:Qa,why:`${o} votes in epoch ${e.epoch}`};if(s<l)return{outcome:"lost",why:`${s} of ${n.sentinels.length}\
     Sentinels vote`};if(e.attempt>=qa)return{outcome:"lost",why:`outvoted ${qa} times`};let S=d?Im+n.ordinal*Tm:0,v={...e,...re(t,e.old),epoch:a+1,attempt:e.attempt+
    1,since:r+S},M=f?"this agent was stalled":`outvoted in epoch ${e.epoch}`;return{outcome:"going",election:v,orders:[],needs:d?{}:{sentinels:0},why:M}}function Cm(t,e){
    let{plan:n,now:r}=t,o={votes:0,answered:0,awaited:0,newest:e.epoch,isRivalAgent:!1,isComplete:!0};for(let s of t.sentinels.values()){let{vote:i}=s;if(i?.order!==
    e.number){H(s,r)||o.awaited++;continue}if(!R(s,e.since)&&!z(s)){o.isComplete=!1,o.awaited++;continue}o.answered++,i.leader===n.electorId&&i.epoch===e.epoch?o.votes++:
    i.epoch>=e.epoch&&(o.newest=Math.max(o.newest,i.epoch),o.isRivalAgent||=Lm(t,i.leader))}return o}function Lm({plan:t},e){return e!=="*"&&e!==t.electorId&&!t.sentinelIds.
    includes(e)}function Dm({plan:t,sentinels:e},n){return t.sentinels.find((r,o)=>{let s=0;for(let{vote:i}of e.values())i?.order===n.number&&i.epoch>=n.epoch&&i.leader===
    t.sentinelIds[o]&&s++;return s>=b(t.sentinels.length)})}function jm({sentinels:t,now:e},n){let r=t.get(n);return!H(r,e)&&r?.contact!=="refused"}var Jt=1e3,Ja=2e3,Fm=0,$m="nobody",qn=class{constructor(e,n,r,o){this.context=e;this.sentinels=n;this.seen=r;this.results=o}context;sentinels;seen;results;requestVotes(e,n,r){
    this.askForLeader(e,n,this.context.plan.electorId,r)}readVotes(e,n){this.askForLeader(e,Fm,$m,n)}announce(e,n,r){let{plan:o}=this.context,s=o.sentinels.indexOf(
    o.nearest),i=this.all(r);for(let[a,d]of o.sentinels.entries()){let c=a===s?(s+1)%o.sentinels.length:s,l=this.hello(d,c,e,n);this.send(d,["PUBLISH","__sentinel__\
    :hello",l],i,Ja)}}flush(e){this.sendToAll(["SENTINEL","FLUSHCONFIG"],e,Ja)}setDownAfter(e,n,r){let{settings:o,plan:s}=this.context,i=["SENTINEL","SET",o.masterName,
    "down-after-milliseconds",String(e)];n==="all"?this.sendToAll(i,r,Jt):this.send(s.nearest,i,()=>{},Jt)}requestFailover(){let{settings:e,plan:n}=this.context;this.
    send(n.nearest,["SENTINEL","FAILOVER",e.masterName],()=>{},Jt)}reconnect(){let{settings:e,plan:n,passwords:r,sentinelPasswords:o}=this.context,s=d=>L(e,"sentine\
    l",d).password??"",i=["SENTINEL","CONFIG","SET","sentinel-pass",s(o.used)],a=["SENTINEL","SET",e.masterName,"auth-pass",s(r.used)];for(let d of[i,a])this.send(n.
    nearest,d,()=>{},Jt)}askForLeader(e,n,r,o){let{settings:s,plan:i,changed:a}=this.context,d=this.all(o);for(let c of i.sentinels){let l=Xa(e,this.seen.get(c),i.me),
    u=e===void 0&&this.sentinels.reportedBy(c).port||s.redisPort,p=["SENTINEL","IS-MASTER-DOWN-BY-ADDR",l,String(u),String(n),r],m=f=>{let[,y,S]=f.kind==="reply"&&U(
    f.reply)?f.reply:[],v=this.seen.get(c);v&&typeof y=="string"&&(v.vote={order:o,leader:y,epoch:Number(S)}),a(),d(f)};this.send(c,p,m,Jt)}}sendToAll(e,n,r){let o=this.
    all(n);for(let s of this.context.plan.sentinels)this.send(s,e,o,r)}send(e,n,r,o){this.sentinels.link(e)?.ask(n,r,o)}all(e){let n=this.results.ofSeveral(e,this.context.
    plan.sentinels.length);return r=>n(Yn(r))}hello(e,n,r,o){let{settings:s,plan:i,memberNames:a}=this.context,d=this.sentinels.reportedBy(e).master,{masterName:c,redisPort:l,
    sentinelPort:u}=s;return[...[a.like(d,i.sentinels[n]),u,i.sentinelIds[n],o],c,a.like(d,r),l,o].join(",")}};var zn=require("node:fs"),Zn=require("node:fs/promises"),Qn=require("node:path");var Um={"min-replicas-to-write":"0","min-replicas-max-lag":"10",appendonly:"no",appendfsync:"everysec","no-appendfsync-on-rewrite":"no","maxmemory-policy":"noev\
    iction","replica-read-only":"yes","replica-announced":"yes","replica-ignore-disk-write-errors":"no","repl-diskless-load":"disabled"},zt="down-after-milliseconds";
    function za(t,{detectNodeLoss:e}){let n=new Map(Object.entries(Um));for(let[,r="",o=""]of t.matchAll(/^(\S+) "?([^\s"]+)"?$/gm))n.has(r)&&n.set(r,o.toLowerCase());
    return e&&n.delete("min-replicas-to-write"),n}function Za(t,e){let n=new Map([["quorum",String(e)]]),r=/^sentinel (down-after-milliseconds|failover-timeout|parallel-syncs) \S+ (\d+)$/gm;
    for(let[,o="",s=""]of t.matchAll(r))n.set(o,s);return n}function Kn(t,e){return[...t].flatMap(([n,r])=>{let o=e.get(n)??r;return o===r?[]:[{setting:n,found:o,expected:r}]})}
    function ed(t,e){return!(t.get("flags")==="master"&&t.get("runid")!=="")||t.get(zt)===String(xe(e))}var td=5e3,Vm=2e3,Bm=9e5,Hm="keep-settings",Jn=class{constructor(e,n,r){this.context=e;this.transport=n;this.host=r;let{plan:o,settings:s}=e,i=a=>(0,zn.readFileSync)(
    (0,Qn.join)(s.configDir,a),"utf8");o.hasServer&&(this.serverChanges=za(i("redis.conf"),o)),o.hasSentinel&&(this.sentinelChanges=Za(i("sentinel.conf"),s.quorum))}context;transport;host;checks=new F(
    td);changes=new Map;serverChanges;sentinelChanges;hadForeignDownAfter=!1;wasRemoved=!1;get status(){let e=this.context.clock.now();return[...this.changes.values()].
    flatMap(({seenAt:n,...r})=>{let o=r.isRestored?Bm:2*td;return e-n<o?[r]:[]})}tick(e){return this.checks.isUp(e)&&Promise.all([this.checkServer(),this.checkSentinel()]).
    catch(n=>this.host.log(h("error",{},`restoring settings: ${n.message}`))),this.checks.due}async checkServer(){let e=this.transport.servers.link(this.context.plan.
    me);if(!this.serverChanges||e?.connectedSince===void 0)return;let n=await Xn(e,["CONFIG","GET",...this.serverChanges.keys()]);n.kind==="reply"&&await this.restore(
    e,["CONFIG","SET"],Kn(this.serverChanges,Te(n.reply)))}async checkSentinel(){let{plan:e,settings:n}=this.context,r=this.transport.sentinels.link(e.nearest);if(!this.
    sentinelChanges||r?.connectedSince===void 0)return;let[o,s]=await Promise.all([Xn(r,["SENTINEL","MASTER",n.masterName]),Xn(r,["SENTINEL","DEBUG"])]);if(s.kind===
    "reply"){let d=Kn(Te(n.sentinelDebug),Te(s.reply));await this.restore(r,["SENTINEL","DEBUG"],d)}if(o.kind==="reply"){let d=this.withoutAgentsChanges(this.sentinelChanges,
    Te(o.reply));await this.restore(r,["SENTINEL","SET",n.masterName],d)}let i=o.kind==="error"&&o.message.includes("No such master"),a=i&&this.wasRemoved;this.wasRemoved=
    i,a&&await this.handle({setting:"monitor",found:"none",expected:n.masterName},()=>this.monitorAgain())}withoutAgentsChanges(e,n){let r=n.get(zt)!==e.get(zt)&&!ed(
    n,this.context.plan),o=r&&this.hadForeignDownAfter;return this.hadForeignDownAfter=r,Kn(e,n).filter(({setting:s})=>s!==zt||o)}async monitorAgain(){let{dataDir:e,
    masterName:n,redisPort:r,quorum:o}=this.context.settings,s=(0,Qn.join)(e,"sentinel","sentinel.conf"),i=this.host.lastView();if(i){let{currentEpoch:a}=jn(await(0,Zn.readFile)(
    s,"utf8"),n),d=[`sentinel monitor ${n} ${i.master} ${r} ${o}`,`sentinel config-epoch ${n} ${i.epoch}`,`sentinel leader-epoch ${n} ${a}`];await(0,Zn.appendFile)(
    s,`
    ${d.join(`
    `)}
    `)}return this.host.killSentinel(),!0}async restore(e,n,r){for(let o of r){let s=async()=>(await Xn(e,[...n,o.setting,o.expected])).kind==="reply";await this.handle(
    o,s)}}async handle(e,n){let{settings:r,clock:o}=this.context,s=!(0,zn.existsSync)((0,Qn.join)(r.runDir,Hm))&&await n();this.changes.set(e.setting,{...e,isRestored:s,
    seenAt:o.now()}),this.host.log(h(s?"setting-restored":"setting-not-restored",e))}};function Xn(t,e){return new Promise(n=>t.ask(e,n,Vm))}var nd=1e4,Ym=3e4,Gm=3e4,Wm=6e4;function rd(t,e){let{now:n,place:r,isCalm:o,others:s}=t,{endedAt:i}=e,a=(l,u)=>({memory:{since:u,endedAt:i},orders:[],why:l});if(i!==
    void 0&&n-i<Wm)return a("the local Sentinel is restarting");if(!o)return a("the local Sentinel does not reply, considers the master down, or is in a failover");
    if(!s.some(l=>l.includes("master_down")))return a("the local Sentinel counts no stale vote");if(!s.every(l=>l.every(u=>u==="sentinel"||u==="master_down")))return a(
    "waiting for the other Sentinels to be up");let c=e.since??n;return n-c<Ym+r*Gm?a("the local Sentinel counts a stale vote, and is waiting for its turn to restar\
    t",c):{memory:{endedAt:n},orders:[{do:"end-sentinel"}],log:[h("ended-sentinel",{reason:"counts-votes-that-are-over"})],why:"the local Sentinel is restarting"}}var er=class{constructor(e,n=rd){this.host=e;this.decide=n}host;decide;why="not checked yet";memory={};schedule=new F(nd);tick(e){return this.schedule.isUp(e)&&
    this.host.sentinelRuns&&this.poll(),this.schedule.due}poll(){let{host:e}=this,{sentinels:n,nearest:r}=e.plan;e.askVotes(o=>{let s={now:e.now(),place:n.indexOf(r),
    ...o},{memory:i,orders:a,log:d=[],why:c}=this.decide(s,this.memory);this.memory=i,this.why=c;for(let l of d)e.log(l);for(let l of a)l.do==="end-sentinel"&&e.killSentinel()})}};var od=1e3,tr=class{constructor(e,n,r,o){this.context=e;this.sentinels=n;this.runs=r;this.killSentinel=o}context;sentinels;runs;killSentinel;driver=new er(this);get why(){
    return this.driver.why}tick(e){return this.driver.tick(e)}get plan(){return this.context.plan}get sentinelRuns(){return this.runs()}now(){return this.context.clock.
    now()}log(e){this.context.log(e)}askVotes(e){let{plan:n,settings:r}=this.context,o=this.sentinels.link(n.nearest),s=!1;o?.ask(["SENTINEL","MASTER",r.masterName],
    i=>{s=i.kind==="reply"&&pe(i.reply).master.flags.join(",")==="master"},od),o?.ask(["SENTINEL","SENTINELS",r.masterName],i=>{let a=i.kind==="reply"?Sn(i.reply):[];
    e({isCalm:s,others:a.map(({flags:d})=>d)})},od)}};var or=require("node:fs/promises"),id=require("node:path");var ht=require("node:fs/promises"),Zt=require("node:path");async function Yo(t,e){let n=e.find(s=>s.endsWith(".manifest")&&!s.startsWith("temp-"));if(n===void 0)
    return;let r,o=[];for(let s of(await(0,ht.readFile)((0,Zt.join)(t,n),"utf8")).split(`
    `)){let i=/^file "?(.+?)"? seq \d+ type ([bhi])\b/.exec(s);if(!i)continue;let a=(0,Zt.basename)(i[1]);i[2]==="b"?r=a:i[2]==="i"&&o.push(a)}return r===void 0&&o.
    length===0?void 0:{manifest:n,base:r,increments:o}}var yt="appendonlydir";async function sd(t){let e=(0,Zt.join)(t,"redis",yt),n=await(0,ht.readdir)(e).catch(()=>[]);
    return(await Yo(e,n).catch(()=>{}))?.base??""}async function nr(t,e,n){let r=await(0,ht.open)(t,"r");try{let{buffer:o,bytesRead:s}=await r.read(Buffer.alloc(n),
    0,n,e);return o.subarray(0,s)}finally{await r.close()}}var rr=class{constructor(e){this.dataDir=e}dataDir;cached=new Map;async write(e,n){let r=n&&e==="outdated";if(this.cached.get(e)===n&&!r)return;let o=fe(this.dataDir,
    e);r?await Ye(o,await sd(this.dataDir)):(n?await(await(0,or.open)(o,"a",384)).close():await(0,or.rm)(o,{force:!0}),await $t((0,id.dirname)(o))),this.cached.set(
    e,n)}};var dd=require("node:fs"),cd=require("node:http");var ad=1e3,qm=1e3,Km="/-/reload";function ld({exporter:t},e){t&&!(0,dd.existsSync)(t.passwordsFile)&&ud(t.passwordsFile,"{}",e)}var sr=class{constructor(e,n,r,o){
    this.settings=e;this.passwords=n;this.sentinelPasswords=r;this.log=o}settings;passwords;sentinelPasswords;log;written;needsReload=!1;triedAt=-1/0;isReloading=!1;tick(e){
    let{exporter:n}=this.settings;if(!n)return 1/0;let r=this.map(),o=r!==this.written;return(o||this.needsReload)&&e-this.triedAt>=ad&&(this.triedAt=e,o&&ud(n.passwordsFile,
    r,this.log)&&(this.written=r,this.needsReload=!0),this.needsReload&&this.reload(n.port)),o||this.needsReload?this.triedAt+ad:1/0}map(){let{local:e,redisPort:n,sentinelPort:r}=this.
    settings,o=Ee(this.settings)?"rediss":"redis",s={[n]:this.passwords.used,[r]:this.sentinelPasswords.used},i=Object.entries(s).flatMap(([a,d])=>{let{user:c,password:l}=L(
    this.settings,"exporter",d);return l===void 0?[]:[[`${o}://${c===void 0?"":`${c}@`}${e}:${a}`,l]]});return JSON.stringify(Object.fromEntries(i))}reload(e){if(this.
    isReloading)return;this.isReloading=!0;let{written:n}=this,r=s=>{this.isReloading=!1,s&&n===this.written&&(this.needsReload=!1)},o=(0,cd.get)({host:this.settings.
    local,port:e,path:Km,timeout:qm,agent:!1});o.once("timeout",()=>o.destroy(new Error("no reply"))),o.once("error",()=>r(!1)),o.once("response",s=>{s.resume(),r(s.
    statusCode===200)})}};function ud(t,e,n){try{return $(t,e),!0}catch{return n(h("error",{},`volume: ${t} cannot be written, so the exporter keeps using the previ\
    ous passwords`)),!1}}var md=1e4,Xm=1e3,Qm=2,Jm=10,zm=5,Zm=5e3;function Go(){return{said:!1,turn:0,settled:!1,refusedBy:[],looks:0,surveyedAt:-1/0}}function fd(t,e,n){let{secret:r,used:o,
    accepted:s}=t;if(r.value===void 0)return ef(e,r.fault??"the Secret cannot be read");let i=e.ignored===void 0?e:{...e,ignored:void 0};return r.value!==o&&r.value!==
    s?yd(i,o,r.value,"a new password"):r.value===s?tf(t,i,s,n):nf(t,i,n)}function ef(t,e){if(t.ignored===e)return gd(t,"the Secret cannot be used");let n=[h("passwo\
    rd-ignored",{reason:e},"; the previous password stays in use")];return{memory:{...t,ignored:e},orders:[],log:n,why:"the Secret cannot be used"}}function tf(t,e,n,r){
    let{orders:o,log:s,memory:i}=hd(t,e,"accept"),{survey:a,now:d,ordinal:c,downAfter:l}=t;if(r&&o.push({do:"survey",password:n}),a?.password!==n||a.askedAt<=i.surveyedAt)
    return{memory:i,orders:o,log:s,why:"both passwords are accepted; checking that all members accept the new one"};let u={...i,surveyedAt:a.askedAt};if(a.masterInsists)
    return pd(t,u,n,s,"the master accepts only the new password");let p=a.unanswered.length>0?i.unansweredSince??a.askedAt:void 0,m={...u,unansweredSince:p};if(a.refusers.
    length>0)return{memory:{...m,turn:0},orders:o,log:s,why:`the new password is not accepted yet by ${a.refusers.join(" ")}`};if(p!==void 0&&d-p<l+md)return{memory:m,
    orders:o,log:s,why:`no reply from ${a.unanswered.join(" ")}`};let f=m.turn+1;return f<=Qm*c?{memory:{...m,turn:f},orders:o,log:s,why:"waiting for this pod's tur\
    n"}:pd(t,m,n,s,"all members accept the new password")}function nf(t,e,n){let r=e.step==="accept",s=t.accepted===void 0||r?{orders:[],log:[],memory:e}:hd(t,e,"us\
    e");return s.memory.settled||!t.parts.includes("sentinel")?r?gd(s.memory,"the Secret was changed back"):{...s,isStable:t.accepted===void 0,why:t.accepted===void 0?
    "one password":"using the new password, and still accepting the old one"}:rf(t,s,n)}function rf(t,e,n){let r=[...e.orders],o=[...e.log??[]],{survey:s,used:i,downAfter:a}=t,
    d=e.memory;if(n&&(d={...d,looks:d.looks+1},(d.refusedBy.length>0||d.seesDownSince!==void 0||d.looks%Jm===zm)&&r.push({do:"survey",password:i})),s?.password!==i||
    s.askedAt<=d.surveyedAt)return{memory:d,orders:r,log:o,why:"one password",isStable:!0};let{refusers:c,unanswered:l}=s,u=d.refusedBy.length>0&&d.refusedBy.join("\
     ")!==c.join(" "),p=c.length===0&&l.length===0,m=p&&s.seesDown?d.seesDownSince??s.askedAt:void 0,f=m!==void 0&&s.askedAt-m>=Zm;(u||f)&&(r.push({do:"reconnect-se\
    ntinel"}),o.push(h("sentinel-reconnects",{reason:"others-take-the-password-now"})));let y=p&&!u&&!s.seesDown&&d.looks*Xm>a+md,S=c.length>0?`refused by ${c.join(
    " ")}`:"one password";return{memory:{...d,settled:y,refusedBy:c,seesDownSince:f?void 0:m,surveyedAt:s.askedAt},orders:r,log:o,why:S,isStable:c.length===0}}function hd(t,e,n){
    let r=[],o=[];for(let a of t.parts)t.told.get(a)!==n&&r.push({do:"tell",part:a,step:n});let s=e.step===n?e:{...e,step:n,said:!1};if(r.length>0||s.said)return{orders:r,
    log:o,memory:s};let i=t.parts.join(",");return o.push(n==="accept"?h("password-changed",{acceptedBy:i}):h("password-used",{towards:"all",by:i})),{orders:r,log:o,
    memory:{...s,said:!0}}}function pd(t,e,n,r,o){return{...yd(e,n,t.used,o),log:r}}function yd({surveyedAt:t},e,n,r){return{memory:{...Go(),surveyedAt:t},orders:[{
    do:"put-in-force",used:e,accepted:n}],why:r}}function gd(t,e){return{memory:t,orders:[],why:e}}var of=1e3,sf=4,ir=class{constructor(e,n=fd){this.host=e;this.decide=n}host;decide;status={state:"rotating",text:"not checked yet"};memory=Go();applied=new Map;applying=new Set;survey;surveying=!1;schedule=new F(
    of);change=0;tick(e){return this.schedule.isUp(e)&&this.run(!0),this.schedule.due}run(e){let{host:n,applied:r,survey:o}=this,{plan:s,parts:i,secret:a}=n,{ordinal:d,
    downAfter:c}=s,l=e;for(let u=0;u<sf;u++){let{used:p,accepted:m}=n.active,f={now:n.now(),ordinal:d,parts:i,downAfter:c,secret:a,used:p,accepted:m,told:r,survey:o},
    {memory:y,orders:S,log:v=[],why:M,isStable:T}=this.decide(f,this.memory,l),Q=this.memory;this.memory=y,this.status={state:T?"stable":"rotating",text:M};for(let V of v)
    n.log(V);let j=S.find(V=>V.do==="put-in-force");if(!j){for(let V of S)this.execute(V);return}if(!n.activate(j.used,j.accepted)){this.memory=Q;return}this.change++,
    r.clear(),l=!1}}execute(e){e.do==="tell"?this.apply(e.part,e.step):e.do==="reconnect-sentinel"?this.host.reconnectSentinel():e.do==="survey"&&this.startSurvey(e.
    password)}apply(e,n){if(this.applying.has(e))return;this.applying.add(e);let{change:r}=this;this.host.apply(e,n,o=>{this.applying.delete(e),!(!o||r!==this.change)&&
    (this.applied.set(e,n),this.run(!1))})}startSurvey(e){if(this.surveying)return;this.surveying=!0;let{host:n,change:r}=this,o=n.now();n.askAll(e,s=>{let i=(...c)=>s.
    filter(({kind:l})=>c.includes(l)).map(({who:l})=>l),a=c=>{if(this.surveying=!1,r!==this.change)return;let l=i("silent","refused","untrusted");this.survey={password:e,
    askedAt:o,refusers:i("denied"),unanswered:l,...c},this.run(!1)},{used:d}=n.active;e===d?n.askSeesDown(c=>a({masterInsists:!1,seesDown:c})):s.some(({isMaster:c,kind:l})=>c&&
    l==="reply")?n.askMaster(d,c=>a({masterInsists:c==="denied",seesDown:!1})):a({masterInsists:!1,seesDown:!1})})}};var ar=require("node:fs"),vd=require("node:path");function ae(t){let e;try{e=(0,ar.readFileSync)(t)}catch{return{missing:!0,fault:`${t} cannot be read. Add the key that is set in the topology to the Secret`}}let n=e.
    toString("utf8");return Buffer.from(n,"utf8").equals(e)?e.some(r=>r<32||r===127)?{fault:"the Secret's value contains a line break or another control character. \
    Create it with 'printf %s' or --from-literal, because 'echo' adds a line break"}:n===""?{fault:"the Secret's value is empty. Set a password of at least one char\
    acter"}:{value:n}:{fault:"the Secret's value is not UTF-8. Use a UTF-8 password, because clients would otherwise send different bytes"}}var wd="the Secret's pas\
    sword is missing. Create the Secret, or add the key that is set in auth ('password' by default). The kubelet mounts it within two minutes",oe=class t{constructor(e,n){
    this.path=e;this.current=n}path;current;static none(){return new t("",[void 0])}static load(e,n,r="passwords"){let o=(0,vd.join)(e,r),s=x(o);if(s)return new t(o,
    Sd(s));if(n.value===void 0)return;let i=`${o}.${process.pid}`;ee(i,Wo([n.value]));try{(0,ar.linkSync)(i,o)}catch(a){if(a.code!=="EEXIST")throw a}finally{B(i)}return new t(
    o,Sd(x(o)??Wo([n.value])))}get used(){return this.current[0]}get accepted(){return this.current[1]}activate(e,n){$(this.path,Wo([e,n])),this.current=[e,n]}redacted(e){
    return this.current.reduce((n,r)=>r?n.replaceAll(r,"***"):n,e)}};function Wo([t,e=""]){return`${t}
    ${e}
    `}function Sd(t){let[e="",n=""]=t.split(`
    `);return[e,n===""?void 0:n]}var qo=1e3;function bd({settings:t,passwords:e,sentinelPasswords:n}){let{passwordFile:r,sentinelPassword:o}=t,s=o==="same",i=[];return r!==void 0&&i.push({of:s?
    "all":"servers",file:r,active:e}),typeof o=="object"&&i.push({of:"sentinels",file:o.file,active:n}),i}var dr=class{constructor(e,n,r,o,s){this.context=e;this.changing=
    n;this.transport=r;this.seen=o;this.sentinelOrders=s}context;changing;transport;seen;sentinelOrders;driver=new ir(this);get of(){return{all:"the topology",servers:"\
    the servers",sentinels:"the Sentinels"}[this.changing.of]}get status(){return this.driver.status}tick(e){return this.driver.tick(e)}get plan(){return this.context.
    plan}get secret(){return ae(this.changing.file)}get active(){let{used:e="",accepted:n}=this.changing.active;return{used:e,accepted:n}}get parts(){let{hasServer:e,
    hasSentinel:n}=this.plan;return[...e&&this.changing.of!=="sentinels"?["server"]:[],...n?["sentinel"]:[]]}now(){return this.context.clock.now()}log(e){this.context.
    log(e)}activate(e,n){try{return this.changing.active.activate(e,n),!0}catch{let{keptDir:r}=this.context.settings,o=`volume: the passwords in ${r} cannot be writ\
    ten, so the previous password stays in use`;return this.log(h("error",{},o)),!1}}reconnectSentinel(){this.sentinelOrders.reconnect()}apply(e,n,r){let o=this.linkOf(
    e),s=this.commands(e,n);if(!o||s.length===0){r(o!==void 0);return}let i=[],a=({kind:d})=>{i.push(d)===s.length&&r(i.every(c=>c==="reply"))};for(let d of s)o.ask(
    d,a,qo)}commands(e,n){let{settings:r,accounts:o}=this.context,{of:s}=this.changing,{used:i,accepted:a}=this.active,d=m=>L(r,m,i).password??"",c=[`>${i}`,...a===
    void 0?[]:[`>${a}`]],l=e==="server"||s!=="servers",u=r.users?o.internalUserCommands(e):[["ACL","SETUSER","default",...c]],p=l?u:[];return n==="use"&&e==="server"&&
    p.push(["CONFIG","SET","masterauth",d("replication")]),n==="use"&&e==="sentinel"&&(s!=="servers"&&p.push(["SENTINEL","CONFIG","SET","sentinel-pass",d("sentinel")]),
    s!=="sentinels"&&p.push(["SENTINEL","SET",r.masterName,"auth-pass",d("sentinel")])),p}linkOf(e){let{plan:n}=this.context;return e==="server"?this.transport.servers.
    link(n.me):this.transport.sentinels.link(n.nearest)}askAll(e,n){let{plan:r,settings:o}=this.context,{of:s}=this.changing,i=this.seen.get(r.nearest)?.view?.master,
    a=s==="sentinels"?[]:r.servers,d=s==="servers"?[]:r.sentinels,c=async(u,p,m)=>({who:`${u}:${p}`,kind:await this.ping(u,p,e),isMaster:m}),l=[...a.map(u=>c(u,o.redisPort,
    u===i)),...d.map(u=>c(u,o.sentinelPort,!1))];Promise.all(l).then(n)}askMaster(e,n){let{plan:r,settings:o}=this.context,s=this.seen.get(r.nearest)?.view?.master;
    s===void 0?n("silent"):this.ping(s,o.redisPort,e).then(n)}async ping(e,n,r){let{settings:o,endpointOf:s}=this.context,i={...s?.(e,n)??{host:e,port:n},...L(o,"ag\
    ent",r)};return(await Ce(i,["PING"],qo,Me)).kind}askSeesDown(e){let n=this.linkOf("sentinel");if(!n||!this.plan.hasSentinel){e(!1);return}let{masterName:r}=this.
    context.settings,o=(i,a)=>new Promise(d=>{let c=["SENTINEL",i,r];n.ask(c,l=>d(l.kind==="reply"?a(l.reply).flatMap(u=>u.flags):[]),qo)}),s=[o("MASTER",i=>[pe(i).
    master]),o("REPLICAS",st),o("SENTINELS",Sn)];Promise.all(s).then(i=>e(i.flat().includes("s_down")))}};var af=1e3,df=1e3,cr=class{constructor(e,n,r,o){this.context=e;this.listed=n;this.accounts=r;this.transport=o;this.poll()}context;listed;accounts;transport;schedule=new F(
    af);pending={server:new Set,sentinel:new Set};faults=new Map;get states(){return Object.fromEntries(this.listed.users.map(e=>[e,this.stateOf(e)]))}tick(e){if(this.
    schedule.isUp(e)){this.poll();for(let n of this.parts())this.apply(n)}return this.schedule.due}stateOf(e){let n=this.listed.hashesOf(e).length;return n===0?{state:"\
    missing",text:"no password"}:n===1?{state:"stable",text:"one password"}:{state:"rotating",text:this.parts().some(o=>this.pending[o].has(e))?"two passwords, not \
    applied yet":"two passwords"}}poll(){let{log:e,settings:n}=this.context;try{for(let{user:r,changed:o,fault:s}of this.listed.refresh())if(this.logProblem(r,s),!!o){
    for(let i of this.parts())this.pending[i].add(r);this.listed.hashesOf(r).length>1&&e(h("user-password-changed",{user:r,accepted:"both"}))}}catch{e(h("error",{},
    `volume: the passwords in ${n.keptDir} cannot be written, so the previous passwords stay in use`))}}logProblem(e,n){if(this.faults.get(e)===n||(this.faults.set(
    e,n),n===void 0))return;let r=this.listed.hashesOf(e).length===0?"the user cannot log in":"the previous password stays in use";this.context.log(h("user-password\
    -ignored",{user:e,reason:n},`; ${r}`))}parts(){let{hasServer:e,hasSentinel:n}=this.context.plan;return[...e?["server"]:[],...n?["sentinel"]:[]]}apply(e){let{plan:n}=this.
    context,r=e==="server"?this.transport.servers.link(n.me):this.transport.sentinels.link(n.nearest);for(let o of this.pending[e]){let s=this.accounts.listedUserCommands(
    o);r?.ask(s,({kind:i})=>{i==="reply"&&s.join()===this.accounts.listedUserCommands(o).join()&&this.pending[e].delete(o)},df)}}};var cf=5e3;function Ad(t,e,n){if(t.server.state!=="running")return!1;let r=n!==void 0&&n>=t.server.since;if(e&&!r)return!0;let o=Math.max(t.now-cf,n??t.server.since),
    s=ne(t)>=o?E(t)?.role:void 0;if(s!=="master")return s==="replica";let{master:i,votes:a}=A(t,o);return i===t.plan.me&&a>=b(t.plan.sentinels.length)}var Ed=400,lf=2e3;function gt(t,{among:e,since:n,linked:r,slow:o,downAfterMs:s=0}){let i=new Set(o),a=Math.max(n,t.now-lf),d,c;for(let l of e){let u=t.servers.get(
    l),p=w(u,a);if(!p){if(t.now-n>=Ed&&H(u,t.now,Ed)&&i.add(l),uf(t,l,a,t.now-n>=s))continue;d??=`no answer from ${l} yet`;continue}if(p.role!=="replica"||p.priority===
    0)continue;if(!r&&p.linkUp){d??=`${l} still reads from the old master`;continue}let m=!c||p.offset>c.offset,f=c&&p.offset===c.offset&&i.has(c.address)&&!i.has(l);
    (m||f)&&(c={address:l,offset:p.offset})}return d!==void 0?{kind:"wait",why:d,slow:[...i]}:c?{kind:"found",...c}:{kind:"none"}}function uf(t,e,n,r){let o=t.servers.
    get(e);if(o?.contact==="refused"&&o.askedAt>=n)return!0;let s=t.sentinels.get(t.plan.nearest);return r&&s!==void 0&&s.replicasAt>=n&&(s.replicas?.get(e)??"").includes(
    "down")}var pf=2e3,Md=1e3,Rd=5e3,mf=500,ff=1e4;function ze(t,e,n,r,{followers:o=[],after:s}={}){let i=re(t,e,s);return{phase:"elect",heir:n,offset:r,election:i,number:0,
    since:t.now,followers:o,leaving:[]}}function lr(t,e,n){if(e.phase==="elect"){let r=ye(t,e.election,n);if(r.outcome==="lost")return r;if(r.outcome==="going"){let s=e.
    followers.length>0?{servers:100,...r.needs}:r.needs;return{...r,needs:s,switching:{...e,election:r.election}}}let o={...e.election,epoch:r.epoch};return hf(t,{...e,
    election:o},n)}if(ft(t,e.election)){let{old:r,epoch:o}=e.election,s={...e,phase:"elect",election:re(t,r,o)};return Je(s,"this agent was stalled",{sentinels:0})}
    return e.phase==="leave"?yf(t,e):e.phase==="choose"?gf(t,e,n):Sf(t,e,n)}function Je(t,e,n={},r=[]){return{outcome:"going",switching:t,orders:r,needs:n,why:e}}function hf(t,e,n){
    let{followers:r}=e;if(r.length===0)return Ko(t,e,n);let o=r.find(a=>w(t.servers.get(a),e.since)?.role==="master");if(o!==void 0)return Ko(t,{...e,heir:o},n);let s=r.
    map(a=>({do:"follow",server:a,master:a,number:n()})),i=s.map(({number:a})=>a);return Je({...e,phase:"leave",since:t.now,leaving:i},"detaching the replicas from \
    the old master",{},s)}function yf(t,e){let{now:n,results:r}=t,o=e.leaving.map(s=>r.get(s));return o.includes("failed")||n-e.since>=Md?{outcome:"lost",why:"a rep\
    lica does not say that it has left the old master"}:o.includes(void 0)?Je(e,"detaching the replicas from the old master"):Je({...e,phase:"choose",since:n},"comp\
    aring replication offsets",Od)}var Od={own:0,servers:0,sentinels:0};function gf(t,e,n){let{since:r,followers:o}=e;if(o.some(c=>w(t.servers.get(c),r)?.role==="ma\
    ster")||Xt(t,r))return{outcome:"lost",why:"a Sentinel was elected meanwhile",again:Qt};let i=gt(t,{among:o,since:r,linked:!0,slow:[]}),a=A(t,r).answered>=b(t.plan.
    sentinels.length);if(i.kind==="found"&&a)return Ko(t,{...e,heir:i.address,offset:i.offset},n);if(i.kind==="none")return{outcome:"lost",why:"none may be promoted"};
    let d=i.kind==="wait"?i.why:"asking the Sentinels once more";return t.now-r>=Md?{outcome:"lost",why:d}:Je(e,d,Od)}function Ko(t,e,n){let{heir:r}=e,o=n(),s={...e,
    phase:"promote",number:o,since:t.now};return Je(s,`promoting ${r}`,{},[{do:"follow",server:r,number:o}])}function Sf(t,e,n){let r=t.results.get(e.number),o=w(t.
    servers.get(e.heir),e.since);if(r==="done"||o?.role==="master"){let{epoch:i}=e.election;return{outcome:"promoted",epoch:i,orders:St(t,e.heir,i,n())}}if(r==="ref\
    used")return{outcome:"lost",why:`${e.heir} refuses to be promoted`};if(t.now-e.since>=pf)return{outcome:"lost",why:`${e.heir} does not answer`};let s=e.heir===t.
    plan.me?{own:100}:{servers:100};return Je(e,`promoting ${e.heir}`,s)}function St({plan:t},e,n,r){let o=t.servers.filter(s=>s!==e);return[{do:"announce",master:e,
    epoch:n,number:r},...o.map(s=>({do:"follow",server:s,master:e}))]}function ge(t,e,n){return{heir:e,epoch:n,since:t.now,toldAt:t.now}}function Se(t,e,n){let{now:r,
    plan:o}=t,{heir:s,epoch:i,since:a,toldAt:d}=e,c=A(t,a);return c.epoch>=i&&c.votes>=b(o.sentinels.length)||r-a>=ff?{orders:[]}:r-d<mf?{promoted:e,orders:[]}:{promoted:{
    ...e,toldAt:r},orders:[{do:"announce",master:s,epoch:i,number:n()}]}}var Pd=15e3,vf=2e3,wf=150;function Qo(t,e,n){let{now:r,plan:o}=t,{heir:s,epoch:i,pausedAt:a}=e,d=Math.round(t.realNow-a),c=t.isProxied?r+wf:void 0,l=St(t,s,i,n()),
    u=c===void 0?Af(l,o.me):l.filter(p=>!Xo(p,o.me));return{memory:{...e,phase:"agree",epoch:i,since:r,lastMs:d,retiresAt:c,promoted:ge(t,s,i)},orders:[...u,{do:"dr\
    op-clients"}],needs:{sentinels:0,servers:0},why:"announcing the new master",again:20}}function Id(t,e,n){let{since:r,retiresAt:o,heir:s}=e;if(o!==void 0){let a="\
    waiting for the proxies to detect the new master";if(t.now<o)return{memory:e,orders:[],needs:{},why:a,again:o-t.now};let d={do:"follow",server:t.plan.me,master:s};
    return{memory:{...e,retiresAt:void 0},orders:[d,{do:"drop-clients"}],needs:{sentinels:0,servers:0},why:"replicating from the new master",again:20}}let i=_d(t,r);
    if(i)return Z(e,"switchover complete",[h("handed-over",{to:i,epoch:e.epoch,writesPausedMs:e.lastMs})]);if(t.now-r<Pd){let a=e.promoted&&Se(t,e.promoted,n);return{
    memory:{...e,promoted:a?.promoted},orders:a?.orders??[],needs:{sentinels:50,servers:50},why:"waiting for the Sentinels to report the new master",again:20}}return Z(
    e,"the Sentinels do not agree",[h("hand-over-unconfirmed",{reason:`the-Sentinels-do-not-name-${e.heir}`},", although it is the new master. Writes to this server\
     stay paused")])}function ur(t,e,n,r){return{memory:{...e,phase:"by-sentinel",heir:n,since:t.now},orders:[],needs:{sentinels:0,servers:0},why:"querying the Sent\
    inels for the master",log:[h("failover-wanted",{reason:r})],again:20}}function Td(t,e,n){let{now:r,plan:o}=t,{since:s}=e,i=_d(t,s);if(i){let u=Math.round(t.realNow-
    e.pausedAt),p=Z({lastMs:u},"switchover complete",[h("handed-over",{to:i,by:"sentinel",writesPausedMs:u})]);return{...p,orders:[{do:"follow",server:o.me,master:i},
    {do:"drop-clients"},...p.orders]}}if(r-s>=Pd)return Z(e,"the Sentinels did not agree",[h("hand-over-failed",{reason:"the-Sentinels-did-not-agree"},"; writes sta\
    y paused, and the shutdown waits for the replicas")]);let a=A(t,s);if(bf(t,e,a))return Qo(t,e,n);let{askedFailoverAt:d}=e,l=(d===void 0||r-d>=vf)&&a.master===o.
    me;return{memory:l?{...e,askedFailoverAt:r}:e,orders:l?[{do:"ask-failover"}]:[],needs:{sentinels:100,servers:100},why:"waiting for a Sentinel to complete the fa\
    ilover",again:100}}function bf(t,e,n){let{heir:r,epoch:o,since:s,pausedUntil:i}=e,{plan:a}=t;if(o===void 0||t.realNow>=i||n.answered<b(a.sentinels.length)||n.epoch>=
    o||n.failoverInProgress)return!1;let d=c=>w(t.servers.get(c),s)?.role;return d(r)==="master"&&I(t).every(c=>c===r||d(c)!=="master")}function _d(t,e){let n=A(t,e);
    if(!(n.votes<b(t.plan.sentinels.length)||!n.master||n.master===t.plan.me))return w(t.servers.get(n.master),e)?.role==="master"?n.master:void 0}function Z({lastMs:t},e,n=[]){
    return{memory:{phase:"over",lastMs:t},orders:[{do:"release-hook"}],needs:{},why:e,log:n}}function Xo(t,e){return t.do==="follow"&&t.server===e}function Af(t,e){
    let[n,...r]=t.filter(s=>!Xo(s,e)),o=t.filter(s=>Xo(s,e));return[...n?[n]:[],...o,...r]}var xd=5e3,Ef=150,kd=500,Jo=2e3,Nd=1e4,Mf=3e3;function pr(t,e,n){if(t.handOverAsked===void 0){let{phase:r,lastMs:o}=e;return{memory:r===void 0?e:{lastMs:o},orders:[],
    needs:{},why:"no switchover was requested"}}return zo(t,e,n)}function zo(t,e,n){let{now:r}=t;if(e.phase==="over")return{memory:e,orders:[],needs:{},why:"the pod\
     may stop"};let o=e.phase===void 0?{phase:"begin",since:r,lastMs:e.lastMs}:e;if(!Zo(o)&&o.phase!=="by-sentinel"&&Vn(t))return Z(o,"the server has exited",o.phase===
    "begin"?[]:[h("hand-over-ended",{reason:"server-gone"})]);switch(o.phase){case"begin":return Rf(t,o);case"elect":return Pf(t,o,n);case"pause":return If(t,o);case"\
    catch-up":return Tf(t,o,n);case"promote":return _f(t,o,n);case"agree":return Id(t,o,n);case"by-sentinel":return Td(t,o,n)}}function ve({phase:t}){return t!==void 0&&
    t!=="begin"}function Zo({phase:t}){return t==="promote"||t==="agree"}function Rf(t,e){let{now:n,plan:r}=t,{since:o}=e,s=w(P(t),o),i={own:20,servers:20,sentinels:0};
    if(!s)return n-o<Jo?{memory:e,orders:[],needs:i,why:"querying the local server",again:50}:Z(e,"the server does not reply",[h("hand-over-impossible",{reason:"ser\
    ver-does-not-answer"},"; stopping without a switchover")]);if(s.role!=="master")return Z(e,"not master");let a=[];for(let d of I(t)){let c=t.servers.get(d),l=w(
    c,o);if(l)Cd(l,r.me)&&l.linkUp&&!l.syncing&&a.push(d);else if(!Of(c,n,o)&&n-o<Jo)return{memory:e,orders:[],needs:i,why:`querying ${d}`,again:50}}return a.length===
    0?Z(e,"no replica to promote",[h("no-heir",{},": no replica is connected and eligible for promotion; stopping without a switchover")]):es(t,e,a)}function es(t,{
    lastMs:e},n){let{now:r,plan:o}=t;return{memory:{lastMs:e,phase:"elect",since:r,candidates:n,election:re(t,o.me)},orders:[],needs:{sentinels:0},why:"electing",log:[
    h("hand-over",{from:o.me,to:n.join(",")})],again:20}}function Cd(t,e){return t.role==="replica"&&t.priority>0&&t.master===e}function Of(t,e,n){return e-n>=kd&&H(
    t,e,kd)?!0:t!==void 0&&t.askedAt>=n&&(z(t)||t.contact==="refused")}function Pf(t,e,n){let r=ye(t,e.election,n);if(r.outcome==="going")return{memory:{...e,election:r.
    election},orders:r.orders,needs:r.needs,why:r.why,again:20};let o=n(),s=r.outcome==="elected"?r.epoch:void 0,i=Math.max(Nd,t.plan.grace-Nd);return{memory:{...e,
    phase:"pause",epoch:s,number:o,since:t.now,pausedAt:t.realNow,pausedUntil:t.realNow+i},orders:[{do:"pause",ms:i,number:o}],needs:{},why:"pausing writes",...r.outcome===
    "lost"&&{log:[h("hand-over-not-elected",{reason:r.why.replaceAll(" ","-")})]},again:20}}function If(t,e){let n=t.results.get(e.number);return n==="done"?{memory:{
    ...e,phase:"catch-up",since:t.now},orders:[],needs:{own:0,servers:0},why:"writes are paused",again:5}:n===void 0&&t.now-e.since<Jo?{memory:e,orders:[],needs:{},
    why:"pausing writes",again:20}:Z(e,"writes cannot be paused",[h("hand-over-impossible",{reason:n==="refused"?"pause-was-refused":"pause-was-not-confirmed"},"; s\
    topping without a switchover")])}function Tf(t,e,n){let{now:r}=t,{since:o,candidates:s,epoch:i}=e,a=w(P(t),o),d=r-o,c={memory:e,orders:[],needs:{own:0,servers:0},
    why:"waiting for a replica to catch up",again:10};if(!a)return d<xd?c:Z(e,"the server does not reply",[h("hand-over-failed",{reason:"server-does-not-answer"})]);
    let l=s.filter(m=>{let f=w(t.servers.get(m),o);return f!==void 0&&Cd(f,t.plan.me)&&f.offset>=a.offset}),u=l.includes(s[0])||d>=Ef?l[0]:void 0;if(!u){if(d<xd)return c;
    let m=[h("hand-over-failed",{reason:"no-replica-caught-up"},"; writes stay paused, and the shutdown waits for the replicas")];return Z(e,"no replica caught up",
    m)}if(t.realNow>=e.pausedUntil-Mf)return Z(e,"the write pause is about to expire",[h("hand-over-failed",{reason:"the-pause-runs-out"})]);if(i===void 0||ft(t,e.election))
    return ur(t,e,u,"not-elected");let p=n();return{memory:{...e,phase:"promote",heir:u,epoch:i,number:p,since:r},orders:[{do:"follow",server:u,number:p}],needs:{},
    why:`promoting ${u}`,again:20}}function _f(t,e,n){let{now:r,results:o}=t,{heir:s,since:i}=e,a=o.get(e.number),d=w(t.servers.get(s),i)?.role==="master";return ft(
    t,e.election)?ur(t,e,s,"this-agent-did-not-run"):a==="done"||d?Qo(t,e,n):r-i<2e3&&a!=="refused"?{memory:e,orders:[],needs:{servers:50},why:`promoting ${s}`,again:20}:
    ur(t,e,s,"heir-was-not-promoted")}var xf=500,kf=3e3;function Ld(t,e,n,r,o){let{plan:s,now:i}=t;if(E(t)?.role!=="master"||r)return{memory:{},orders:[],needs:{},why:"no promotion by a Sentinel"};if(e.
    since===void 0){if(n===void 0)return{memory:{},orders:[],needs:{},why:"no promotion by a Sentinel"};let f=o();return{memory:{since:i,old:n,number:f},orders:[{do:"\
    ask-given-votes",old:n,number:f}],needs:{allReplicas:0},why:"promoted; querying the Sentinels' votes",again:50}}let{since:a,old:d,number:c}=e;if(i-a>kf)return{memory:{},
    orders:[],needs:{},why:"leaving the Sentinels to detect the promotion"};let l=new Map;for(let{vote:f}of t.sentinels.values()){if(f?.order!==c||f.epoch<=0||f.leader===
    "*")continue;let y=`${f.leader} ${f.epoch}`,S=l.get(y)??{votes:0,leader:f.leader,epoch:f.epoch};S.votes++,l.set(y,S)}let u=[...l.values()].find(({votes:f})=>f>=
    b(s.sentinels.length));if(!u)return{memory:e,orders:[],needs:{},why:"no majority has voted yet",again:100};let p=s.sentinelIds.indexOf(u.leader),m=p<0?void 0:t.
    sentinels.get(s.sentinels[p]??"");return m?m.replicasAt<a?{memory:e,orders:[],needs:{allReplicas:0},why:"querying the elected Sentinel",again:50}:(m.replicas?.get(
    s.me)??"").includes("promoted")?{memory:{},orders:St(t,s.me,u.epoch,o()),needs:{sentinels:100},why:"proclaimed",log:[h("proclaimed",{epoch:u.epoch,elected:`${p}`,
    oldMaster:d})]}:{memory:e,orders:[],needs:{allReplicas:100},why:"the elected Sentinel is promoting another replica",again:100}:Nf(t,e,u.epoch,o)}function Nf(t,e,n,r){
    let{plan:o,now:s}=t,{since:i,old:a}=e,d={sentinels:100,servers:100},c=m=>({memory:e,orders:[],needs:d,why:m,again:100}),l=A(t,i);if(l.epoch>=n)return{memory:{},
    orders:[],needs:{},why:"the promotion has already been announced"};if(s-i<xf||l.answered<b(o.sentinels.length))return c("promoted by an agent");let u=t.servers.
    get(a);if(w(u,i)?.role==="master")return c("the old master is still up");let p=H(u,s)||u?.contact==="refused"&&u.askedAt>=i;return!w(u,i)&&!p?c(`querying ${a}`):
    {memory:{},orders:St(t,o.me,n,r()),needs:{sentinels:100},why:"announced the promotion, because the promoting agent did not",log:[h("proclaimed",{epoch:n,elected:"\
    agent",oldMaster:a})]}}var Dd=500;function jd(t,e,{phase:n},r){let{now:o}=t,{state:s,since:i}=t.server,a=n==="over"?i:e.stopping;if(!(r||n==="catch-up"||n==="by-sentinel"||a===i)||s!==
    "running"||P(t)?.info?.role!=="master")return{memory:e.freedAt===void 0&&e.stopping===a?e:{stopping:a},orders:[],needs:{},why:"writes are not paused"};let c=e.freedAt??
    o,l=c+Dd-o;return l>0?{memory:{freedAt:c,stopping:a},orders:[],needs:{},why:"writes are paused",again:l}:{memory:{freedAt:o,stopping:a},orders:[{do:"free-sentin\
    els"}],needs:{},why:"writes are paused",again:Dd}}function en(t={}){return{durable:{seenAsMaster:!1,linked:!1,fenced:!1,patient:!1,...t},numbers:0,start:{},care:{},cutOff:{},fence:{},lease:{},nodeLoss:{},otherSide:{},
    staleRole:{},hang:{},busy:{},demotion:{},crash:{slow:[]},proclamation:{},disagreement:{},foreignMaster:{},takeover:{},stuck:{raised:"unknown"},candidacy:{},handOver:{},
    switchover:{},resume:{},held:{},sentinel:{hadDataSigned:!1},spinning:{everyMs:1e3,seenAt:-1/0},waiting:{since:-1/0},incarnationId:{},chain:{},feederOrder:{},promotion:{}}}var Cf=8e3,ts=25;function $d(t,e){let n=t.sentinelCpu,r={cpu:e.everyMs};if(!t.plan.hasSentinel||t.sentinel.state!=="running")return{memory:e,orders:[],needs:{},
    why:"no Sentinel is running"};if(!n||n.at<=e.seenAt)return{memory:e,orders:[],needs:r,why:"no new CPU sample"};if(n.percent<ts)return{memory:{everyMs:1e3,seenAt:n.
    at},orders:[],needs:{cpu:1e3},why:"CPU usage is normal"};if(!e.isBusy)return{memory:{...e,isBusy:!0,seenAt:n.at},orders:[],needs:r,why:"CPU usage is high; the S\
    entinel may be in a busy loop"};let o=Math.min(Cf,e.everyMs*2);return{memory:{everyMs:o,seenAt:n.at,isBusy:!0},orders:[{do:"reconnect-sentinel"}],needs:{cpu:o},
    why:"the Sentinel is in a busy loop",log:[h("sentinel-reconnects",{reason:"spins",cpuPercent:Math.round(n.percent)})]}}function g(t,e,n=Lf){return{memory:t,orders:[],needs:n,why:e}}var Lf={};function de({orders:t,needs:e,why:n,log:r,again:o},s){return{memory:s,orders:t,needs:e,why:n,
    log:r,again:o}}function Ze(t,e){let n,r,o=[],s=[],i=[];for(let a of I(t)){let d=t.servers.get(a),c=w(d,e);c?c.role==="master"?n??=a:c.priority>0&&(r??=a):t.now-e>=1e3&&H(d,t.now)?
    s.push(a):!d||d.askedAt<e?i.push(a):z(d)?o.push(a):d.contact!=="refused"&&i.push(a)}return{master:n,promotable:r,reserved:o,silent:s,unknown:i}}var ns=1e3,Ud=1e3,jf=1e3,Ff=3e3;function Vd(t,e,n,r){let{now:o,plan:s}=t;if(e.switching)return nn(t,e,e.switching,"master-down",r);let i=E(t);if(e.promoted&&i)return rs(
    t,e,e.promoted,r);if(i?.role!=="replica"||i.priority===0)return{memory:tn,orders:[],needs:{},why:"not a replica that is eligible for promotion"};if(Xe(i)&&!n)return{
    memory:tn,orders:[],needs:{},why:"the master is reachable"};let a={sentinels:200,own:500},d=ut(i,s.me)?A(t,o-ns).master:i.master;if(d===void 0)return{memory:tn,
    orders:[],needs:a,why:"the Sentinels report no master",again:100};let c=[...t.sentinels.values()].map(u=>R(u,o-ns));if(c.some(u=>u?.elected))return{memory:tn,orders:[],
    needs:a,why:"a Sentinel was elected for a failover",again:200};let l=c.filter(u=>u?.master===d&&(u.subjectivelyDown||u.objectivelyDown)).length;return l<b(s.sentinels.
    length)?{memory:tn,orders:[],needs:a,why:`${l} Sentinels consider the master down`,again:100}:$f(t,e,d,a,r)}function $f(t,e,n,r,o){let{now:s,plan:i}=t,a=e.downSince??
    s,d={...e,downSince:a};if(e.notBefore!==void 0&&s<e.notBefore)return{memory:d,orders:[],needs:r,why:"the last election failed",again:100};let c=i.servers.filter(
    v=>v!==n),l={...r,servers:50,own:50,replicas:300},u=Math.max(a,s-ns);if(c.some(v=>w(t.servers.get(v),u)?.role==="master"))return{memory:d,orders:[],needs:{...r,
    servers:200},why:"another server is already master",again:200};let p=gt(t,{among:c,since:a,linked:!0,slow:[],downAfterMs:Ff});if(p.kind==="wait")return{memory:d,
    orders:[],needs:l,why:p.why,again:50};if(p.kind==="none")return{memory:d,orders:[],needs:l,why:"no replica is eligible for promotion",again:200};if(p.address!==
    i.me){let v=e.leftSince??s,M=`${p.address} is more up to date`;if(s-v<jf)return{memory:{...d,leftSince:v},orders:[],needs:l,why:M,again:200}}let m=c.filter(v=>w(
    t.servers.get(v),u)),f=w(t.servers.get(n),u)?.role==="master",y=m.filter(v=>t.servers.get(v)?.info?.priority!==0);if(i.strict&&f&&y.length<b(i.servers.length))return{
    memory:d,orders:[],needs:{...r,servers:200},why:"the master still replies to this agent, and too few eligible replicas do",again:200};let S=ze(t,n,p.address,p.offset,
    {followers:m});return nn(t,d,S,"master-down",o)}var tn={};function rs(t,e,n,r){let{promoted:o,orders:s}=Se(t,n,r),i=o?{sentinels:200}:{};return{memory:{...e,promoted:o},
    orders:s,needs:i,why:`promoted ${n.heir}`,again:200}}function nn(t,e,n,r,o){let{now:s}=t,i=lr(t,n,o);if(i.outcome==="going")return{memory:{...e,switching:i.switching},
    orders:i.orders,needs:{own:100,...i.needs},why:i.why,again:50};let a={...e,switching:void 0,notBefore:s+Ud};if(i.outcome==="lost"){let c=s+(i.again??Ud),l=i.why.
    replaceAll(" ","-");return{memory:{...a,notBefore:c,lost:i.why},orders:[],needs:{sentinels:200},why:i.why,log:e.lost===i.why?[]:[h("switch-lost",{to:n.heir,reason:l})],
    again:200}}let d=n.election.old;return{memory:{...a,promoted:ge(t,n.heir,i.epoch),lost:void 0},orders:i.orders,needs:{own:0,sentinels:100},why:`promoted ${n.heir}`,
    log:[h("switched",{to:n.heir,epoch:i.epoch,offset:n.offset,reason:r,oldMaster:d})]}}var Uf=1e4,rn=2500;function Yd(t,e,n){let{candidacy:r,durable:o}=e;if(r.switching){let i=nn(t,r,r.switching,"most-up-to-date",n);return de(i,{candidacy:i.memory,
    durable:o})}let s=E(t);if(r.promoted&&s){let i=rs(t,r,r.promoted,n);return de(i,{candidacy:i.memory,durable:o})}return s?.role!=="replica"||s.linkUp?Bd(e,"not a\
     candidate"):o.candidate?Bf(t,e,s,n):o.linked?Bd(e,"has been connected to its master before"):Vf(t,e,s)}function Bd(t,e){return{memory:Object.keys(t.candidacy).
    length===0?t:{...t,candidacy:{}},orders:[],needs:{},why:e}}function Vf(t,e,n){let{plan:r,now:o}=t,s=Ze(t,Math.max(t.server.since,o-rn)),i=t.servers.get(n.master),
    a=w(i,o-rn),d=z(i)||a!==void 0&&a.role==="master",c=s.promotable!==void 0||s.reserved.length>0&&!t.promoteOrdered;if(n.syncing||d||s.master||c)return{memory:{...e,
    candidacy:{}},orders:[],needs:{servers:500},why:"its master is up"};let l=e.candidacy.waitingSince??o,u={waitingSince:l},p=t.promoteOrdered&&s.unknown.length===
    0;if(o-l<r.whenAbandonedAfter&&!p){let y=r.whenAbandonedAfter/1e3,S=`its master ${n.master} is down, and this replica has never connected to it. It becomes a ca\
    ndidate for promotion after ${y} s`;return{memory:{...e,candidacy:u},orders:[],needs:{servers:500},why:S,again:500}}let m=Un(t),f=p?{reason:"ordered-by-a-person"}:
    {reason:"never-let-in",afterMs:r.whenAbandonedAfter};return{memory:{candidacy:{},durable:{...e.durable,candidate:{position:m}}},orders:[{do:"show-position",position:m}],
    needs:{},why:"becoming a candidate for promotion",log:[h("candidate",{master:n.master,position:qt(m),...f})]}}function Bf(t,e,n,r){let{plan:o,now:s}=t,{candidacy:i,
    durable:a}=e,d=i.standingSince??s,c=A(t,s-rn),l=Hf(i,c.master,s),u={...i,waitingSince:void 0,standingSince:d,named:l},p=v=>({memory:{candidacy:u,durable:a},orders:[],
    needs:{positions:1e3,sentinels:1e3,servers:500},why:v,again:500});if(i.notBefore!==void 0&&s<i.notBefore)return p("the last election failed");if(n.loading)return p(
    "loading data from disk");let m=Ze(t,Math.max(t.server.since,s-rn));if(m.master)return p(`${m.master} is master`);if(l&&l.master!==o.me&&!Yf(t.servers.get(l.master),
    l.since))return p(`querying ${l.master}, which the Sentinels report as master`);if(m.unknown.length>0)return p(`querying ${m.unknown.join(" ")}`);if(t.promoteOrdered)
    return Hd(t,e,u,l?.master??n.master,n,r,"ordered");let f=Gf(t),y=b(o.servers.length);if(f.count<y)return p(`${f.count} of ${o.servers.length} servers are up as \
    candidates, and ${y} are required`);if(c.answered<b(o.sentinels.length))return p(`only ${c.answered} Sentinels reply`);let S=f.exact<y||(f.position?.epoch??0)<c.
    epoch;return o.whenAbandoned==="promote-if-certain"&&S?p(`it is unknown which server has every confirmed write (${f.exact} of ${o.servers.length} servers have a\
    n exact position, and ${y} are required; the newest is from epoch ${f.position?.epoch??0}, and the Sentinels are in epoch ${c.epoch}). Bring the last master bac\
    k, or accept data loss and run promote (see the runbook)`):s-d<Uf?p("waiting for more candidates to start"):f.best!==o.me?p(`${f.best} is the most up-to-date ca\
    ndidate`):Hd(t,e,u,l?.master??n.master,n,r,"most-up-to-date")}function Hd(t,e,n,r,o,s,i){let a=ze(t,r,t.plan.me,o.offset),d=nn(t,n,a,i,s),c=e.durable.candidate?.
    position,l=h("candidate-chosen",{reason:i,position:c&&qt(c),loss:"what-only-servers-that-are-away-hold"});return{...d,memory:{candidacy:d.memory,durable:e.durable},
    log:[l,...d.log??[]]}}function Hf({named:t},e,n){if(e!==void 0)return t?.master===e?t:{master:e,since:n}}function Yf(t,e){return t!==void 0&&(t.contact==="answe\
    red"?t.infoAt:t.askedAt)>=e}function Gf(t){let e=0,n=0,r,o;for(let s of t.plan.servers){let i=t.servers.get(s);if(!i?.position||i.positionAt<t.now-rn||i.contact===
    "refused")continue;let{position:a}=i;e++,a.epoch>0&&n++,(!o||wa(a,o)>0)&&(r=s,o=a)}return{count:e,exact:n,best:r,position:o}}var Wf=1e3,Gd=1e4,qf=2e3,Kf=6e5,Wd=500;function qd(t,e){let{now:n,plan:r}=t,o=E(t);if(o?.role!=="master"||r.minReplicas===0)return g(Xf,"not a master that needs\
     replicas to accept writes");let s=r.downAfter+Wf;if(o.replicas.filter(({online:f,lagMs:y})=>f&&y<s).length>=r.minReplicas)return g(os(e,!0),"enough replicas ar\
    e connected");if(!e.hadReplicas)return g(e,"no replica has connected yet");let a={own:1e3,sentinels:Wd};if(r.sentinels.filter(f=>!H(t.sentinels.get(f),n)).length>=
    b(r.sentinels.length))return g(os(e),"a majority of the Sentinels is reachable",a);let{sentAt:c,droppedAt:l=Number.NEGATIVE_INFINITY}=e,u=c===void 0||n-c>=Kf;if(!u&&
    n-c>=Gd)return g(os(e),"isolated: clients were redirected to the other side of the partition",a);let p=u&&r.hasSentinel?[{do:"end-sentinel"}]:[],m=n-l>=qf;return m&&
    p.push({do:"drop-clients"}),{memory:{hadReplicas:!0,sentAt:u?n:c,droppedAt:m?n:l,isAway:!0},orders:p,needs:a,why:"isolated: redirecting clients to the other sid\
    e of the partition",log:u?[h("clients-sent-away",{seconds:Gd/1e3,reason:"cut-off-and-others-may-have-a-master"})]:void 0,again:Wd}}var Xf={};function os(t,e=t.hadReplicas){
    return t.isAway||e!==t.hadReplicas?{hadReplicas:e,sentAt:t.sentAt}:t}var Qf=500,Jf=1e3;function Kd(t,e,n,r){let{now:o,plan:s}=t;if(!Vn(t))return{memory:e.goneAt===void 0?e:{slow:[],lastMs:e.lastMs},orders:[],needs:{},why:"the ser\
    ver is running"};let i=e.goneAt??o,a=e.goneAt===void 0?{...e,goneAt:i}:e;if(r)return{memory:a,orders:[],needs:{},why:"a switchover is in progress"};if(a.switching)
    return ss(t,a,n);if(a.promoted){let{promoted:v,orders:M}=Se(t,a.promoted,n),T=v?{sentinels:200}:{};return{memory:{...a,promoted:v},orders:M,needs:T,why:`${a.promoted.
    heir} was promoted`,again:200}}let d=R(t.sentinels.get(s.nearest),Math.max(i,o-500)),c={nearest:100};if(!d)return{memory:a,orders:[],needs:c,why:"querying the n\
    earest Sentinel",again:100};if(d.master!==s.me)return{memory:{slow:[],goneAt:i,lastMs:e.lastMs},orders:[],needs:{},why:`the nearest Sentinel reports ${d.master}\
     as master`};if(o-i>s.downAfter+2e3)return{memory:a,orders:[],needs:{},why:"leaving the failover to the Sentinels and the other agents"};if(a.notBefore!==void 0&&
    o<a.notBefore)return{memory:a,orders:[],needs:c,why:"the last election failed",again:100};let l=I(t),u=Math.max(i,o-Jf),p=v=>w(t.servers.get(v),u),m=l.find(v=>p(
    v)?.role==="master"),{ordered:f}=a;if(m!==void 0&&m===f?.heir){let v=ze(t,s.me,m,p(m)?.offset??0,{after:f.epoch});return ss(t,{...a,switching:v},n)}if(m!==void 0)
    return{memory:a,orders:[],needs:{...c,servers:200},why:`${m} is already master`,again:200};let y=gt(t,{among:l,since:i,linked:!1,slow:a.slow});if(y.kind==="wait")
    return{memory:{...a,slow:y.slow},orders:[],needs:{...c,servers:20,replicas:500},why:y.why,again:20};if(y.kind==="none")return{memory:a,orders:[],needs:{...c,servers:200},
    why:"no replica is eligible for promotion",again:200};let S=ze(t,s.me,y.address,y.offset,{after:f?.epoch});return ss(t,{...a,switching:S},n)}function ss(t,e,n){
    let{now:r}=t,o=e.switching,s=lr(t,o,n);if(s.outcome==="going")return{memory:{...e,switching:s.switching},orders:s.orders,needs:{own:100,...s.needs},why:s.why,again:50};
    let i={...e,switching:void 0};if(s.outcome==="lost"){let{phase:d,heir:c,election:l}=o,u=d==="promote"?{heir:c,epoch:l.epoch}:e.ordered;return{memory:{...i,notBefore:r+
    Qf,lost:s.why,ordered:u},orders:[],needs:{nearest:100},why:s.why,log:e.lost===s.why?[]:[h("switch-lost",{to:o.heir,reason:s.why.replaceAll(" ","-")})],again:100}}
    let a=Math.round(r-(e.goneAt??r));return{memory:{...i,promoted:ge(t,o.heir,s.epoch),lastMs:a},orders:s.orders,needs:{sentinels:200},why:`${o.heir} was promoted`,
    log:[h("switched",{to:o.heir,epoch:s.epoch,offset:o.offset,reason:"server-gone",afterMs:a})]}}var zf=200,Xd=1500,Zf=5e3,eh=3e3,th=1e3;function Qd(t,e,n,r){let s=r!==void 0&&E(t)?.role==="master"?nh(t,r):e.turned,i=rh(t,e,n,s,r);return s===void 0?i:de(i,{
    ...i.memory,turned:s})}function nh(t,e){return{from:e,epoch:A(t,t.now-Zf).epoch,at:t.now}}function rh(t,e,n,r,o){let{plan:s,now:i}=t,a=E(t);if(!a)return{memory:{},
    orders:[],needs:{},why:"no server"};if(!n)return{memory:{},orders:[],needs:{},why:"a switchover is in progress"};let d=a.role==="master",c=f=>f===void 0||f===s.
    me||f===a.master;if(!d&&c(R(t.sentinels.get(s.nearest),i-Xd)?.master))return{memory:{},orders:[],needs:{},why:"the nearest Sentinel reports no other master"};let l=A(
    t,i-Xd);if(!(l.votes>=b(s.sentinels.length))||c(l.master))return{memory:{},orders:[],needs:d?{}:{sentinels:200},why:"no majority of the Sentinels reports anothe\
    r master"};let p=l.master;return!s.servers.includes(p)&&(d||p!==o)?{memory:{},orders:[],needs:{},why:`the Sentinels report ${p} as master, but it is not a membe\
    r`}:d&&r?.from===p&&l.epoch<=r.epoch&&i-r.at<s.failoverTimeout?{memory:{},orders:[],needs:{sentinels:500},why:"the Sentinels do not report this server as master\
     yet"}:oh(t,e,{info:a,master:p,epoch:l.epoch,followed:o})}function oh(t,e,n){let{plan:r,now:o}=t,{info:s,master:i,epoch:a,followed:d}=n,c=s.role==="master",l=e.
    master===i&&e.since!==void 0?e.since:o,{orderedAt:u}=e,p={since:l,master:i,orderedAt:u};if(u!==void 0&&o-u<th)return{memory:p,orders:[],needs:{own:100},why:`sen\
    t REPLICAOF ${i}`,again:100};let m={own:100,sentinels:100,servers:100},f=ut(s,r.me)&&i===(d??i);if(f&&o-l<Rd)return{memory:p,orders:[],needs:m,why:`detached fro\
    m ${i} for an election`,again:100};let y=A(t,l+zf),S=y.votes>=b(r.sentinels.length)&&y.master===i,v=w(t.servers.get(i),l)?.role==="master",M=w(P(t),l)===s,T=r.strict&&
    c&&o-l>=eh;return!S||!M||!(v||T||f)?{memory:p,orders:[],needs:m,why:`the Sentinels report ${i} as master; checking again`,again:50}:{memory:{orderedAt:o},orders:[
    {do:"follow",server:r.me,master:i},...c?[{do:"drop-clients"}]:[]],needs:{own:0},why:c?`replaced by ${i}`:`replicating from ${i}`,log:[h(c?"demote":"follow",{newMaster:i,
    epoch:a})]}}var is=5e3,as=1e3,sh=is+1e3,ih=1e4;function zd(t,e,n,r){let{now:o,plan:s}=t,i=(S,v={})=>({memory:Jd,orders:[],needs:v,why:S});if(E(t)?.role!=="master")return i(
    "not master");if(!n)return i("a failover or switchover is in progress");if(e.told){let{promoted:S,orders:v}=Se(t,e.told,r);return{memory:S?{told:S}:Jd,orders:v,
    needs:{sentinels:S?200:is},why:"re-elected",again:200}}let a=ah(t),d=[...a.keys()].filter(S=>S!==s.me),c=a.get(s.me)??0;if(c===0||d.length===0)return i("the Sen\
    tinels agree",{sentinels:is});let l=e.since??o,u={...e,since:l},p=`the Sentinels report ${d.join(" and ")} as well as ${s.me} as master in the same epoch`,m=(S,v=u)=>({
    memory:v,orders:[],needs:{sentinels:as,servers:as},why:S});if(e.election===void 0){if(o-l<ih)return m(p);let S=dh(t,c>=b(s.sentinels.length)?[]:d);if(S!==void 0){
    let v=`${s.me},${d.join(",")}`,M=`${v} ${S}`;return{...m(`${S} may also be master`,{...u,said:M}),log:e.said===M?[]:[h("sentinels-disagree",{named:v,reason:`${S}\
    -may-be-master`})]}}}let f=ye(t,e.election??{...re(t,s.me),isSettling:!0},r);if(f.outcome==="going"){let{election:S,orders:v,needs:M,why:T}=f;return{memory:{...u,
    election:S},orders:v,needs:M,why:T,again:50}}if(f.outcome==="lost")return m(f.why,{...u,election:void 0,since:o});let{epoch:y}=f;return{memory:{told:ge(t,s.me,y)},
    orders:[{do:"announce",master:s.me,epoch:y,number:r()}],needs:{sentinels:100},why:"re-elected",log:[h("settled-disagreement",{epoch:y,named:`${s.me},${d.join(",")}`})]}}
    var Jd={};function ah(t){let e=-1,n=new Map;for(let r of t.sentinels.values()){let o=R(r,t.now-sh);if(o){if(o.failoverInProgress)return new Map;o.epoch<e||(o.epoch>
    e&&n.clear(),e=o.epoch,n.set(o.master,(n.get(o.master)??0)+1))}}return n}function dh(t,e){let{plan:n,now:r,servers:o}=t,s=i=>w(o.get(i),r-2*as);return I(t).find(
    i=>s(i)?.role==="master")??e.find(i=>s(i)?.master!==n.me)}var De=250,Zd=250,ec=1500,ch=500,tc=6e3,lh=1e3,ds=1e3,uh=700,nc=5e3;function rc(t,e,n){let{plan:r,now:o}=t,{fence:s,durable:i}=e;if(!i.fenced&&(!(r.strict||r.detectNodeLoss)||
    r.minReplicas===0))return{memory:e,orders:[],needs:{},why:"fencing is off in this topology"};let a=E(t);if(!a)return{memory:mr(e),orders:[],needs:{},why:"no ser\
    ver"};if(a.role!=="master")return i.fenced?ic(e,"no longer master"):{memory:mr(e),orders:[],needs:{},why:"not master"};if(!n)return{memory:i.fenced?ac(e):mr(e),
    orders:[],needs:{},why:"a switchover is in progress"};if(i.fenced)return fh(t,e,a);let d=mh(t,a);if(d.replicas>=r.minReplicas)return ph(t,e);let{reassuredAt:c}=s,
    l=fr,u="too few replicas confirm writes, but a majority of the Sentinels replies";if(c!==void 0&&o-c<De)return{memory:e,orders:[],needs:l,why:u,again:De-(o-c)};
    let p=s.doubtSince??o,m=gh(t,p);return m>=b(r.sentinels.length)?{memory:{fence:{reassuredAt:o},durable:i},orders:[],needs:l,why:u,again:De}:o-p<Zd||d.askedAt<p?
    {memory:{fence:{doubtSince:p},durable:i},orders:[],needs:{confirmed:0,sentinels:o-p,own:De},why:"too few replicas confirm writes; querying the Sentinels",again:50}:
    oc(t,e,m,"too-few-replicas-confirm-and-no-majority-answers")}function ph(t,e){let{plan:n,now:r,sentinels:o,server:s}=t,i={memory:mr(e),orders:[],needs:fr,why:"e\
    nough replicas confirm writes"},a=l=>l?.master===n.me&&cs(l),d=r-s.since>=nc;if(!n.strict||!d||!a(R(o.get(n.nearest),r-ec)))return i;let c=[...o.values()].filter(
    l=>a(R(l,r-Zd)));return c.length<n.sentinels.length?{...i,needs:{...fr,sentinels:50}}:oc(t,e,c.length,"all-sentinels-consider-it-down")}function oc({plan:t,now:e},{
    durable:n},r,o){return{memory:{fence:{fencedAt:e,pausedAt:e},durable:{...n,fenced:!0}},orders:[{do:"pause",ms:t.downAfter+tc}],needs:sc,why:"isolated: writes ar\
    e paused",log:[h("fenced",{answering:r,of:t.sentinels.length,reason:o})],again:200}}function mh(t,e){let{confirmed:n,now:r,confirmPendingSince:o=r}=t;if(r-o>=ch)
    return{askedAt:r,replicas:0};if(n&&r-n.askedAt<ec)return n;let s=e.replicas.filter(({online:i,lagMs:a})=>i&&a<=ds).length;return{askedAt:P(t)?.infoAt??-1/0,replicas:s}}
    var fr={confirmed:De,own:1e3},sc={own:200,sentinels:200};function fh(t,e,n){let{plan:r,now:o}=t,{fencedAt:s=o,pausedAt:i}=e.fence,a=P(t)?.infoAt??s,d=n.replicas.
    filter(({online:v,lagMs:M})=>v&&a-M-ds>=s).length,c=Math.max(s+1,o-ds),l=A(t,c),u=l.answered===0||l.master===r.me&&!l.failoverInProgress,p=u&&d>=r.minReplicas?e.
    fence.heardSince??o:void 0,m=hh(t,c)>=b(r.sentinels.length),f=p!==void 0&&o-p>=nc&&!yh(t,c);if(e.durable.switchoverEpoch===void 0&&(u&&m||f))return ic(e,"no lon\
    ger isolated");let S=i===void 0||o-i>=lh;return{memory:{fence:{fencedAt:s,pausedAt:S?o:i,heardSince:p},durable:e.durable},orders:S?[{do:"pause",ms:r.downAfter+tc}]:
    [],needs:sc,why:"isolated: writes are paused",again:200}}function ic(t,e){return{memory:ac(t),orders:[{do:"unpause"}],needs:fr,why:e,log:[h("fence-lifted")]}}function hh(t,e){
    let n=Math.max(uh,t.plan.downAfter/2),r=0;for(let o of t.sentinels.values()){let s=R(o,e);(s!==void 0&&!cs(s)&&s.heardMs<=n||!s&&z(o)&&o.askedAt>=e)&&r++}return r}
    function yh(t,e){return[...t.sentinels.values()].some(n=>{let r=R(n,e);return r!==void 0&&cs(r)})}function cs({subjectivelyDown:t,objectivelyDown:e}){return t||
    e}function gh(t,e){let n=0;for(let{contact:r,askedAt:o}of t.sentinels.values())o>=e&&r!=="refused"&&r!=="silent"&&r!=="unknown"&&n++;return n}function mr(t){return Object.
    keys(t.fence).length===0?t:{...t,fence:{}}}function ac({durable:t}){return{fence:{},durable:{...t,fenced:!1}}}var dc=2500,Sh=1e3,vh=32,ls={sentinels:200,servers:200};function cc(t,e,n,r){let{now:o,plan:s}=t,i=E(t);if(i?.role!=="master")return g(wh,"not master");let a=bh(
    t,e,i),{master:d,votes:c}=A(t,o-dc),{newReplicas:l}=a;if(d===void 0||s.servers.includes(d)||l?.includes(d)||!n){let p=a.wasNamed||d===s.me&&c>=b(s.sentinels.length);
    return g({wasNamed:p,newReplicas:l},"no repair is needed")}if(!a.wasNamed)return g(a,`${d} may have been promoted before this agent started`);if(a.since===void 0){
    let p=[h("foreign-master",{master:d})];return{...g({...a,since:o},`${d} is not a member`,{servers:0}),log:p,again:50}}let u=a.election?void 0:Ah(t,a.since,a.notBefore);
    return u!==void 0?{...g(a,u,ls),again:200}:Eh(t,a,d,r)}var wh={};function bh({plan:t},e,n){let{newReplicas:r}=e;for(let{address:o}of n.replicas)t.servers.includes(
    o)||r?.includes(o)||(r=[...r??[],o].slice(-vh));return r===e.newReplicas?e:{...e,newReplicas:r}}function Ah(t,e,n=e){let{now:r,plan:o}=t;if(r<n)return"waiting f\
    or the result of the last election";let s=Math.max(e,r-dc);if(Ze(t,s).unknown.length>0)return"asking the other servers for their master";let i=I(t).flatMap(d=>w(
    t.servers.get(d),s)??[]);return i.some(({master:d})=>d!==o.me)?"a server does not replicate from this one":i.filter(({linkUp:d})=>d).length+1<b(o.servers.length)?
    "too few servers replicate from this one":void 0}function Eh(t,e,n,r){let{now:o,plan:s}=t,i=ye(t,e.election??{...re(t,s.me),isSettling:!0},r);if(i.outcome==="go\
    ing"){let{election:d,orders:c,needs:l,why:u}=i;return{memory:{...e,election:d},orders:c,needs:l,why:u,again:50}}let a={...e,election:void 0,notBefore:o+Sh};return i.
    outcome==="lost"?g(a,i.why,ls):{memory:a,orders:[{do:"announce",master:s.me,epoch:i.epoch,number:r()}],needs:ls,why:`replaced ${n} in the Sentinels`,log:[h("for\
    eign-master-replaced",{master:n,epoch:i.epoch})]}}var hr=6e4,Mh=500,Rh=5e3,us=50,Oh=20;function yr(t,e,n){let{plan:r,now:o}=t,s=P(t);if(t.server.state!=="running"||!s||s.contact==="refused")return{memory:e,orders:[],
    needs:{},why:"the server is not listening"};let{confirmPendingSince:i}=t,{answeredAt:a=Number.NEGATIVE_INFINITY}=s,c=i!==void 0&&i>a?o-i:0;if(s.pendingSince===void 0)
    return{memory:e,orders:[],needs:c>=150?{own:100}:{},why:"the server replies"};let l=o-s.pendingSince,u=l>=Mh?Math.max(l,c):l,p=r.strict&&n?r.maxLag:hr,m={orders:[],
    needs:{},why:"waiting for the server's reply",again:us};if(u<p-2*us)return{...m,memory:e};let f=Ph(t,e),y={...e,runs:f};return u<p||o-f.since<us?{...m,memory:y}:
    e.endedAt!==void 0&&o-e.endedAt<Rh?{memory:y,orders:[],needs:{},why:"the server was killed",again:200}:{memory:{endedAt:o},orders:[{do:"end-server"}],needs:{},why:"\
    the server hangs",log:[h("ended-server",{silentMs:Math.round(u),limitMs:p,reason:"it-hangs"})]}}function Ph({now:t,realNow:e},{runs:n}){let r=e-t;return n!==void 0&&
    r-n.ahead<Oh?n:{since:t,ahead:r}}var vt="/incarnation",lc="x-signature";var gr=["new","receiving","promoting","active"];var q={agents:2e3};function se(t){return t.servers[0]}function X(t){return t.hasServer&&t.ordinal===0}function je({servers:t,sentinels:e,me:n}){return[...new Set(
    [...t,...e])].filter(r=>r!==n)}function we({phase:t}){return t==="promoting"||t==="active"}function on(t,e=Number.NEGATIVE_INFINITY){return je(t.plan).filter(n=>{
    let r=t.incarnation.peers.get(n);return!r||r.askedAt<e||we(r.record)})}function bt(t){let e=t.flatMap(n=>n?.site??[]);return e.find(({version:n})=>e.every(r=>r.
    version<=n))}function uc(t){let{record:e,isSaving:n}=t.incarnation;return n?g(void 0,"writing the phase to the volume",q):e?.phase==="receiving"?_h(t,e):Ih(t)?k({phase:"acti\
    ve"},"volume-in-use"):e?Th(t,e):!t.plan.hasServer||t.server.state==="waiting"?k({phase:"new"},"empty-volume"):g(void 0,"inspecting the volume",q)}function ms({incarnation:t}){
    let e=[t.record,...[...t.peers.values()].map(({record:n})=>n)];return t.mayReceive||e.some(n=>n?.id!==void 0&&!we(n))}function Ih({data:t,server:e,sentinelState:n}){
    return t.there||e.state==="running"||n.configEpoch>0||n.hadData}function Th(t,e){let{plan:n,incarnation:r}=t,o=[...r.peers.values()].map(u=>u.record),s=o.find(we);
    if(s)return k({...s,phase:"active",hasReceived:void 0},"peer-is-active");if(!ms(t))return g(void 0,"no data is expected",q);let i=on(t);if(i.length>0)return ps(
    `the volume is empty, and the agents at ${i.join(" ")} must report the phase`);if(!X(n))return pc(t,e)??ps("the agent of server 0 has not proposed an incarnatio\
    n ID");if(e.id===void 0)return k({phase:"new",id:r.unusedId},"proposed");let a=je(n).filter(u=>r.peers.get(u)?.record.id!==e.id);if(a.length>0)return ps(`the ag\
    ents at ${a.join(" ")} have not accepted the incarnation ID`);let d=o.map(({load:u})=>u),c=d.find(u=>u?.state==="complete")??d.find(u=>u!==void 0),l=bt(o);return k(
    {phase:"receiving",id:e.id,load:c,hasReceived:!0,site:l},"all-members-agree")}function _h(t,e){let{plan:n,incarnation:r}=t,o=[...r.peers.values()].map(d=>d.record).
    filter(we),s=o.length===je(n).length,i=o.find(({id:d})=>d===e.id||s);if(i){let{load:d=e.load,promotedOffset:c,site:l}=i,u=X(n)?"promoting":"active";return k({...e,
    phase:u,load:d,promotedOffset:c,site:l},"peer-is-active")}let a=r.peers.get(se(n))?.record;return a?.phase==="receiving"&&a.id===e.id&&JSON.stringify(a.load)!==
    JSON.stringify(e.load)?{...k({...e,load:a.load},"copying the load record"),log:[]}:pc(t,e)??g(void 0,"receiving",q)}function pc(t,e){let n=t.incarnation.peers.get(
    se(t.plan))?.record;if(n?.id===void 0||n.id===e.id||on(t).length>0)return;let[r,o]=[n.load??e.load,bt([n,e])];return k({phase:"receiving",id:n.id,load:r,hasReceived:!0,
    site:o},"joins-the-head")}function ps(t){return g(void 0,t,q)}function k(t,e){return{memory:void 0,orders:[{do:"save-incarnation",record:t}],needs:q,why:e,log:[
    h("incarnation",{phase:t.phase,id:t.id,reason:e})]}}var xh=5e3,kh=6e4;function mc(t,e){let{incarnation:n,now:r}=t,o=E(t),s=n?.record;if(!n||s?.phase!=="active"||!o)return g(At,"no active server");if(n.isSaving)return g(
    e,"writing the ID to the volume");let i=c=>n.peers.get(c)?.record.id;if(o.role==="master"){if(s.id!==void 0)return g(At,"the master has an ID");let c=e.askingSince??
    r,l=I(t).map(i).find(Boolean),u=I(t).every(p=>n.peers.has(p));return!l&&!u&&r-c<xh?g({askingSince:c},"asking",q):{...k({...s,id:l??n.unusedId},l?"id-of-a-peer":
    "first-id"),memory:At}}if(!o.linkUp)return g(At,"no link to a master");let{checked:a}=e;if(a?.master===o.master&&r-a.at<kh)return g(e,"the ID is current");let d=i(
    o.master);return d===void 0?g(At,"querying the master",q):d!==s.id?{...k({...s,id:d,migration:void 0},"id-of-the-master"),memory:At}:g({checked:{master:o.master,
    at:r}},"the ID is current")}var At={};var Sr=100,Et=1e3,fc=200,Nh=50,Ch=1e4,Lh=2,Dh=.7,fs=2500;function vr(t,e,n){let r=E(t);return r?r.role==="master"?jh(t,e,r,n):$h(t,e,r):{memory:{care:e.care.role===
    void 0?e.care:{...e.care,role:void 0,file:void 0},durable:e.durable},orders:[],needs:{own:fc},why:"no server is running"}}function jh(t,{care:e,durable:n},r,o){
    let s=[],i=[],a=hc(t.plan,e,r,!0,!1);s.push(...a.orders),e.role!=="master"&&(s.push({do:"set-fact",fact:"first-start",holds:!1}),n.candidate&&s.push({do:"show-p\
    osition"}),r.priority!==0&&(s.push({do:"set-priority",value:0}),i.push(h("priority",{value:0,reason:"master"})))),t.promoteOrdered&&s.push({do:"forget-promote"});
    let d=e.mark,c="master";if(t.plan.persistent&&o&&!r.loading){let m=A(t,t.now-fs),f=m.master===t.plan.me&&m.votes>=b(t.plan.sentinels.length),y=Math.max(1,m.epoch),
    S=d&&ne(t)-d.at>=Et*Dh,v=r.replicas.filter(({online:j})=>j).map(({address:j})=>j),M=d?.replicas.length!==v.length||v.some(j=>!d?.replicas.includes(j)),T=d&&t.now-
    d.at>=Ch,Q=!d||d.epoch!==y||S&&(r.changes!==d.changes||M)||T;f&&Q&&(s.push({do:"mark",epoch:y,offset:r.offset,id:t.incarnation?.record?.id}),d={epoch:y,changes:r.
    changes+Lh,replicas:v,at:t.now},c="master, position mark written")}let l=n.seenAsMaster&&!n.candidate&&!n.linked,u={care:{role:"master",followed:e.followed,file:a.
    holds,mark:d},durable:l?n:{...n,seenAsMaster:!0,candidate:void 0,linked:!1}},p=Fh(t)?Nh:Et;return{memory:u,orders:s,needs:{own:Et,sentinels:p},why:c,log:i}}function Fh({
    now:t,plan:e,sentinels:n}){let r=R(n.get(e.nearest),t-fs);return r?.master!==e.me?!1:[...n.values()].some(o=>{let s=R(o,t-fs);return s!==void 0&&s.epoch<r.epoch})}
    function $h(t,{care:e,durable:n},r){let o=[],s=[],i=r.linkUp&&!r.syncing&&!r.loading,a=i||n.candidate?Et:fc,d={own:Uh(t)?0:a,nearest:Et},{raisedAt:c}=e,l=n.seenAsMaster||
    !n.linked||e.role==="replica"&&e.file===void 0,u=hc(t.plan,e,r,i,l);o.push(...u.orders),i&&(n.candidate&&o.push({do:"show-position"}),t.promoteOrdered&&o.push({
    do:"forget-promote"}),r.priority===0&&!n.cutOff&&(c===void 0||ne(t)-c>=Et/2)&&(o.push({do:"set-priority",value:Sr}),s.push(h("priority",{value:Sr,reason:"in-ste\
    p"})),c=t.now));let p=n.seenAsMaster||i&&(!n.linked||n.candidate);return{memory:{care:{role:"replica",followed:ut(r,t.plan.me)?e.followed:r.master,file:u.holds,
    raisedAt:c},durable:p?{...n,seenAsMaster:!1,linked:n.linked||i,candidate:i?void 0:n.candidate}:n},orders:o,needs:d,why:i?"replica in sync":"replica not in sync",
    log:s}}function hc({persistent:t},{file:e},n,r,o){let s=n.loading&&n.syncing,i=e==="copying"||e==="outdated";return t&&(s||r&&n.rewriting&&o&&!i)?{orders:e==="c\
    opying"?[]:[{do:"set-fact",fact:"outdated",holds:!0}],holds:s?"copying":"outdated"}:i&&(!r||n.rewriting)?{orders:[],holds:"outdated"}:r?e==="complete"||n.rewriting?
    {orders:[],holds:e??"unknown"}:{orders:["incomplete","outdated"].map(d=>({do:"set-fact",fact:d,holds:!1})),holds:"complete"}:{orders:[],holds:void 0}}function Uh(t){
    let e=t.sentinels.get(t.plan.nearest);return e?.view?.master===t.plan.me&&e.viewAt>=ne(t)}var gs=2e3,Re=500,Vh=5e3;function yc(t,{cutOff:e,durable:n}){if(t.server.state!=="running"||n.candidate)return g(wr(n),"no replica is running");let r=E(t);if(!r)
    return g({cutOff:br,durable:n},"querying the local server");if(r.role!=="replica")return g(wr(n),"not a replica");if(Xe(r))return g(wr(n),"the master is reachab\
    le");let o={own:Re,servers:Re,sentinels:Re};return{...(n.cutOff?Hh:Bh)(t,{cutOff:e,durable:n},r),needs:o}}function Bh(t,{cutOff:e,durable:n},r){let{now:o,plan:s}=t,
    i=ys(t,"sentinels")<b(s.sentinels.length)&&ys(t,"servers")<b(s.servers.length),a=s.strict&&!r.linkUp&&w(t.servers.get(r.master),o-2*Re)?.role==="master";if(!(i||
    a)||r.priority===0)return g({cutOff:br,durable:n},"the master is unreachable");let d=e.aloneSince??o;return o-d<gs?{...g({cutOff:{aloneSince:d},durable:n},i?"no\
     other member replies":"the master replies, but the replication link is down"),again:Re}:hs(t,0,br,{...n,cutOff:!0},"cut-off")}function Hh(t,{cutOff:e,durable:n},r){
    let{now:o,plan:s}=t,{orderedAt:i}=e,a=i===void 0||ne(t)-i>=Re,d=(f,y)=>r.priority>0&&a?hs(t,0,{backSince:y},n,"cut-off"):{...g({cutOff:{orderedAt:i,backSince:y},
    durable:n},f),again:Re};if(ys(t,"sentinels")<b(s.sentinels.length))return d("isolated");let c=I(t).map(f=>w(t.servers.get(f),o-gs));if(c.some(f=>f&&(f.role==="m\
    aster"||f.offset>r.offset)))return d("was isolated, and another server is more up to date");let u=e.backSince??o,p=c.filter(f=>f!==void 0).length+1>=b(s.servers.
    length);if(!p&&o-u<Vh)return d("was isolated, and is waiting for servers that may be more up to date",u);let m=p?"most-up-to-date":"nobody-else";return a?r.priority>
    0?g(wr(n),m):hs(t,Sr,{backSince:u},n,m):{...g({cutOff:{orderedAt:i,backSince:u},durable:n},m),again:Re}}function hs(t,e,n,r,o){return{memory:{cutOff:{...n,orderedAt:t.
    now},durable:r},orders:[{do:"set-priority",value:e}],needs:{},why:o,log:[h("priority",{value:e,reason:o})],again:Re}}var br={};function wr(t){return{cutOff:br,durable:t.
    cutOff?{...t,cutOff:void 0}:t}}function ys(t,e){let n=0;for(let r of t[e].values())r.contact!=="refused"&&(r.answeredAt??-1/0)>=t.now-gs&&n++;return n}var Ss=700,Yh=5e3,Gh=10;function Ar(t,e,n,r,o){let s=a=>g({lease:e,hasRunOut:!1},a);if(!t.plan.detectNodeLoss)return s("leases are off in this topology");let i=E(
    t)?.role==="master";if(Wh(t,e)){let a=i&&r,d=a?[h("fenced",{reason:"lease-ran-out"})]:[];return{...g({lease:{refuses:!0},hasRunOut:a},"the lease expired"),log:d,
    again:1}}if(!i||!r){let a="not a writable master",{number:d,refuses:c}=e;return d===void 0&&(i||!c)?s(a):{memory:{lease:i?{refuses:c}:{},hasRunOut:!1},orders:[{
    do:"end-lease",mayWrite:!i}],needs:{},why:a}}return e.refuses?{...g({lease:{},hasRunOut:!1},"the fence is lifted"),orders:[{do:"end-lease",mayWrite:!0}],again:1}:
    qh(t,e,n,o)}function Wh({results:t,realNow:e},{number:n,endsAt:r=1/0}){return n!==void 0&&(t.get(n)==="done"||e>r)}function qh(t,e,n,r){let{confirmed:o,plan:s,now:i,
    realNow:a}=t,d={confirmed:De},c=a-i;if(e.stalledMs===void 0||c-e.stalledMs>Gh){let f={lease:{...e,assuredAt:i-1,stalledMs:c},hasRunOut:!1};return g(f,"waiting f\
    or a new confirmation from the replicas",{confirmed:0})}let l=o&&o.replicas>=s.minReplicas?o.askedAt:-1/0,u=Math.max(l,n.reassuredAt??-1/0),p=Math.floor(Ss-(i-u));
    if(u<=(e.assuredAt??-1/0)||p<De)return g({lease:e,hasRunOut:!1},"checking that the replicas confirm writes",d);let m=r();return{memory:{lease:{assuredAt:u,number:m,
    stalledMs:c,endsAt:a+p},hasRunOut:!1},orders:[{do:"hold-lease",ms:p,refuseMs:Yh,number:m}],needs:d,why:"the lease is renewed"}}var gc=350,Kh=Ss+200,Xh=3e3,Er=50,Qh=10,Sc=200,vc=400;function wc(t,e,n){let{plan:r,now:o,lease:s}=t;if(!r.detectNodeLoss)return g(e,"node loss detection is off\
     in this topology");let i=E(t),a=i?.role==="replica"&&i.master!==r.me?i.master:void 0,d=a===e.master?e.since:o;if(a===void 0||s===void 0||a!==e.master||o-s.heardAt<
    gc){let l=[],{restoredAt:u}=e;return(Mr(e)||Jh(t,e))&&(l.push({do:"set-down-after",ms:r.downAfter,of:"own"}),u=o),{memory:{master:a,since:d,restoredAt:u},orders:l,
    needs:Zh,why:"the master is reachable"}}if(Mr(e))return g(e,"the master's node was reported as lost",bc);if(e.answer)return g(e,e.answer);let c=Math.max(s.steadySince,
    d??o);return s.heardAt-c<Xh?g(e,"the master has not held its lease for long enough"):zh(t,e,a,o-s.heardAt,n)}function Jh({sentinels:t,plan:e},{restoredAt:n=-1/0}){
    return R(t.get(e.nearest),n+Sc)?.downAfter===vc}function zh(t,e,n,r,o){let{plan:s,now:i,results:a}=t,{probes:d=[]}=e,c=d.map(({number:y})=>a.get(y)).find(y=>y!==
    void 0);if(c!==void 0){let y=c==="done"?"the master's node responds":"the network returned an error for the master's node";return g({...e,answer:y},y)}let l=d.filter(
    ({at:y})=>i-y>=Sc).length;if(r>=Kh&&l>=Qh)return{memory:{...e,saidAt:i},orders:[{do:"set-down-after",ms:vc,of:"own"}],needs:bc,why:"the master's node is lost",log:[
    h("node-lost",{master:n,silentMs:Math.round(r),attempts:d.length})],again:Er};let u="probing the master's node",p=d.at(-1)?.at??Number.NEGATIVE_INFINITY;if(i-p<
    Er)return{...g(e,u),again:Er-(i-p)};let m=o(),f=s.sentinels[s.servers.indexOf(n)]??n;return{memory:{...e,probes:[...d,{number:m,at:i}]},orders:[{do:"probe",machine:f,
    number:m}],needs:{},why:u,again:Er}}var Zh={lease:gc},bc={sentinels:50,own:50};function Mr({saidAt:t}){return t!==void 0}var vs=1500;function Fe({observed:t,reported:e},n,r){let{data:o}=t;return{memory:{...n,startedAt:t.now},orders:[{do:"set-fact",fact:"incomplete",holds:!1},...t.
    promoteOrdered?[{do:"forget-promote"}]:[],...ey(t),{do:"start-server",as:"master",setAside:o.fault!==void 0}],needs:{},why:`starting as master: ${r.reason}`,log:[
    h("start-master",{epoch:e.epoch,...r,...Mt(o.fault)})]}}function ey(t){let{incarnation:e}=t;if(!e||W(t))return[];let{unusedId:n,record:r}=e;return[{do:"save-inc\
    arnation",record:{phase:"active",id:n,site:r?.site}}]}function ws({observed:t,reported:e},n,r){let{data:o}=t,s=Un(t),i=t.plan.servers.includes(n)?n:t.plan.me;return{
    memory:{startedAt:t.now},orders:[...W(t)?[]:[{do:"set-fact",fact:"incomplete",holds:!0}],{do:"start-server",as:"candidate",master:i,position:s,setAside:o.fault!==
    void 0}],needs:{},why:"starting as a candidate",log:[h("start-candidate",{master:n,epoch:e.epoch,position:qt(s),...r,...Mt(o.fault)})]}}function Mt(t){return t===
    void 0?{}:{putAside:`damaged-file (${t})`}}function N(t,e,n=200){return{memory:t,orders:[],needs:{sentinels:n,servers:n,own:vs},why:e,again:100}}var ty=5e3,ny=3e4,ry=200;function Ac(t,e){let{now:n,plan:r,server:o}=t,{orderedAt:s=Number.NEGATIVE_INFINITY}=e,i=E(t),a=t.incarnation.record?.site?.role;if(i?.
    role==="master"&&(a==="demoted"||a==="fenced"))return oy(t,e,a);if(s>=o.since&&n-s<ty)return g(e,"an order is under way");if(o.state==="waiting")return iy(t);if(!i||
    i.loading)return g({},"the server is not available");let d=i.role==="master"||i.master!==se(r)&&!be(t,i),c=be(t,i)&&!i.linkUp&&!i.syncing&&!t.incarnation.pending;
    if(!d&&!c)return g({},"the server is in the chain");let l=e.faultySince??n;if(d){if(a&&sy(t,i,l))return g({faultySince:l},"draining",{servers:200});if(on(t,l).length>
    0||ne(t)<l)return g({faultySince:l},"asking for a promotion")}else if(n-l<ny)return g({faultySince:l},"waiting for the feeder");let u=d?"not-promoted":"feeder-l\
    ost";return{memory:{orderedAt:n},orders:[{do:"follow",server:r.me,master:se(r)}],needs:{},why:u,log:[h("follow",{master:se(r),reason:u})]}}function oy({now:t,plan:e},n,r){
    let{stoppedAt:o=Number.NEGATIVE_INFINITY}=n,s={...g(n,"stopping writes",{own:20}),again:20};return t-o<ry?s:{...s,memory:{stoppedAt:t},orders:[{do:"follow",server:e.
    me,master:e.me},{do:"drop-clients"},{do:"unpause"}],log:[h("demote",{reason:`site-${r}`})]}}function sy(t,e,n){let{plan:r,servers:o}=t,s=w(o.get(e.master),n);if(e.
    linkUp&&(!s||s.role==="master"||s.offset>e.offset))return!0;if(X(r)||e.role==="master")return!1;let i=w(o.get(se(r)),n);return!i||i.role==="master"||i.master!==
    se(r)&&r.servers.includes(i.master)}function be({plan:t},e){return X(t)&&e?.role==="replica"&&!t.servers.includes(e.master)}function iy(t){let{data:e,plan:n,now:r}=t;
    if(e.there&&e.foreign)return g({},`${e.fault}`);let o=se(n),s=W(t)?[]:[{do:"set-fact",fact:"incomplete",holds:!0}];return s.push({do:"start-server",as:"replica",
    master:o,setAside:e.fault!==void 0}),{memory:{orderedAt:r},orders:s,needs:{},why:"starts as a replica",log:[h("start-replica",{master:o,reason:"receiving",...Mt(
    e.fault)})]}}var ay=2e3,dy={own:0,servers:0};function Rt({observed:t,nextNumber:e},n){let r=e();return{...$e({command:{number:r,sentAt:t.now}},"sending a command"),orders:[n(
    r)]}}function Ot({observed:t,receivedAt:e},n,r){return t.now-e<ay?$e({},r):C(n,r)}function $e(t,e){return{memory:t,orders:[],needs:dy,why:e,again:20}}function C({
    order:t},e){let n=[e?h("order-refused",{order:t},e):h("order-accepted",{order:t})];return{memory:{},orders:[{do:"reply-to-feeder",refusal:e}],needs:{},why:e??"d\
    one",log:n}}function bs(t){return t.order==="site"||t.order==="allow-start"||t.order==="keep-dump"}function Ec(t,e){return t.observed.incarnation.isSite?e.order==="site"?cy(
    t,e):e.order==="keep-dump"?uy(t,e):C(e):C(e,"This pod's topology has no 'standbyOf'.")}function cy(t,e){let{observed:n,record:r}=t,{site:o}=e;if(JSON.stringify(
    o)===JSON.stringify(r.site))return C(e);if(o.version!==(r.site?.version??0)+1)return C(e,"The site has changed in the meantime.");let s=i=>({...k(i,`site-${o.role}`),
    memory:{}});return r.phase==="active"?o.role==="demoted"||o.role==="fenced"?s(As(r,o)):o.role==="active"&&!r.site?s({...r,site:o}):C(e,"An active site can only \
    be demoted or fenced."):r.phase!=="receiving"||!X(n.plan)?C(e,"Only the agent of server 0 changes the role of a read-only site."):o.role==="active"?ly(t,e)??s(Es(
    r,o)):{...s({...r,site:o}),...o.role===r.site?.role&&{log:[]}}}function ly(t,e){let{observed:n,memory:r,receivedAt:o}=t,{me:s}=n.plan,i=w(P(n),r.command?.sentAt??
    o);if(!(i?.master===s&&!i.loading))return r.command?$e(r,"detaching from the bridge"):!i||i.loading?Ot(t,e,"Server 0 is not running, or is loading its data."):Rt(
    t,a=>({do:"follow",server:s,master:s,number:a}))}function uy(t,e){let{observed:n,record:r,memory:o}=t;if(r.phase!=="receiving")return C(e,"The site is not read-\
    only.");if(!o.command)return Rt(t,i=>({do:"keep-dump",file:e.file,number:i}));let s=n.results.get(o.command.number);return s===void 0?$e(o,"keeping the dump"):C(
    e,s==="done"?void 0:"The dump could not be kept. See the agent's log.")}function As({id:t},e){return{phase:"receiving",id:t,hasReceived:!0,site:e}}function Es(t,e){
    let n=t.site?.syncedAt!==void 0||t.site?.role==="fenced";return{...t,phase:"promoting",site:e,...n&&{load:{source:"site",state:"complete"}}}}var py=2,my=1e6,Rc=500,fy=1e3,Mc={...q,own:0,sentinels:10,reconnect:10};function Oc(t,e,n,r){let{plan:o,now:s}=t,i=e.site?{...Mc,servers:100}:Mc,a=y=>({...g(n,y,
    i),again:20}),d=(y,S)=>{let{last:v}=n;if(v?.order===y.do&&s-v.at<fy)return a(S);let M=y.do==="end-server"?[h("ended-server",{reason:S})]:[];return{...a(S),memory:{
    last:{order:y.do,at:s}},orders:[y],log:M}},c=y=>({...k({...e,phase:"active"},y),memory:n});if(t.promoteOrdered)return{...a("promoting"),orders:[{do:"forget-prom\
    ote"}]};if(t.incarnation.isSaving)return a("writing the phase to the volume");let l=E(t);if(l?.role==="master")return c("promoted");if(!Ms(t))return g(n,"a majo\
    rity of the members must record the promotion",q);if(t.server.state!=="running")return c("promoted-without-the-head");let u=s-Rc,p=o.sentinels.flatMap(y=>R(t.sentinels.
    get(y),u)??[]);if(p.some(y=>y.master!==o.me||y.subjectivelyDown||y.failoverInProgress))return d({do:"end-server"},"failover-during-promotion");if(!l||l.loading||
    ne(t)<u)return a("the server is not available");let m=e.load===void 0||r||hy(t,l),f=e.site!==void 0&&!Kt(l)&&Pc(t,l);return!m||f||be(t,l)?d({do:"end-server"},"d\
    oes-not-hold-the-load"):p.length<b(o.sentinels.length)?a("a majority of the Sentinels must start"):d({do:"follow",server:o.me},"promoting")}function hy(t,e){if(t.
    incarnation.record?.site){if(Pc(t,e))return!1;if(Kt(e))return!0}return W(t)&&!t.data.outdated}function Pc(t,e){return I(t).flatMap(r=>t.servers.get(r)?.info??[]).
    some(({priority:r,offset:o})=>r>0&&o>e.offset)}function Ms(t){let e=n=>t.incarnation.peers.get(n)?.record.phase==="active";return[I(t),je(t.plan)].some(n=>n.filter(
    e).length+1>=b(n.length+1))}function Ic(t,e){let{plan:n,incarnation:r,now:o}=t;if(!t.promoteOrdered||r.isSaving||r.pending)return g(void 0,"not ordered");let s=w(
    P(t),o-Rc),i={...g(void 0,"promoting",{own:20}),again:20};if(!X(n)||s?.linkUp||s?.syncing){let c=[h("order-refused",{order:"promote"},"This is not server 0, or \
    a feeder is connected.")];return{...i,orders:[{do:"forget-promote"}],log:c}}if(t.server.state==="running"&&(!s||s.loading))return i;if(be(t,s))return{...i,orders:[
    {do:"follow",server:n.me,master:n.me}]};let{site:a}=e;if(!a)return k({...e,phase:"promoting"},"ordered-by-a-person");let d={version:a.version+1,role:"active",term:a.
    term+1,pair:a.pair};return k(Es(e,{...d,isForced:!0}),"ordered-by-a-person")}function Rr(t){let{sentinelState:e,incarnation:n,plan:r}=t;if(!n?.record?.hasReceived)
    return t;let o=my*((n.record.site?.term??1)-1);if(e.configEpoch>o)return t;let s=o+py;return{...t,sentinelState:{...e,master:se(r),configEpoch:s}}}var Ps=5e3,yy=1e4,gy=500;function Tc(t,e){let{now:n,sentinelState:r}=t,{startedAt:o,adoptingSince:s=n}=e.sentinel;return o!==void 0&&o>=t.sentinel.since&&n-o<Ps?
    {memory:e,orders:[],needs:{},why:"start requested",again:100}:r.master!==void 0?_c(t,e,r.master,r,[h("remembered",{master:r.master,epoch:r.configEpoch})]):Sy(t,
    Or(e,{adoptingSince:s,startedAt:void 0}),s)}function Sy(t,e,n){let{now:r,plan:o}=t,{heldUntil:s}=e.sentinel,i=s!==void 0&&r<s,a=Math.max(n,r-2e3),d=Ay(t,i?a:s??
    n);if(d.asking!==void 0)return i?Rs(e):Os(e,`querying ${d.asking}`,{sentinels:200});let c=A(t,i?a:s??a,o.nearest),l=c.answered===0?wy(d):void 0;if(l!==void 0)return Os(
    e,l,{sentinels:500});let u=vy(e.sentinel.adopted,c),p=e.sentinel.seesDown===!0||d.seesDown,m=p||d.someUnreached;if(m&&i)return Rs(Or(e,{adopted:u,seesDown:p}));
    if(m&&s===void 0){let f=Math.min(o.failoverTimeout,yy)+1e3;return{...Rs(Or(e,{adopted:u,seesDown:p,heldUntil:r+f})),log:[h("holding-back",{seconds:f/1e3,reason:"\
    a-vote-may-be-forgotten"})]}}return by(t,Or(e,Ey),u,c.answered)}function vy(t,{master:e,epoch:n}){return e!==void 0&&n>=(t?.epoch??0)?{master:e,epoch:n}:t}function wy({
    denied:t,untrusted:e}){return t>0?"the other Sentinels refuse this pod's password":e>0?"this pod and the other Sentinels do not accept each other's certificates":
    void 0}function by(t,e,n,r){let{sentinelState:o,plan:s}=t,i=n?.epoch??o.configEpoch,a={configEpoch:i,leaderEpoch:Math.max(i,o.leaderEpoch),currentEpoch:Math.max(
    i,o.currentEpoch)},d=n?[h("adopted",{master:n.master,epoch:n.epoch,answering:r})]:[];return _c(t,e,n?.master??s.servers[0],a,d)}function Or(t,e){return{...t,sentinel:{
    ...t.sentinel,...e}}}function Os(t,e,n){return{memory:t,orders:[],needs:n,why:e,again:100}}function Rs(t){return Os(t,"delaying the start, because this Sentinel\
     may have lost the record of a vote",{sentinels:gy})}function Ay(t,e){let n={denied:0,untrusted:0,someUnreached:!1,seesDown:!1};for(let r of t.plan.sentinels){if(r===
    t.plan.nearest)continue;let o=t.sentinels.get(r),s=R(o,e);if(s)n.seesDown||=s.subjectivelyDown||s.objectivelyDown||s.failoverInProgress;else if(H(o,t.now))n.someUnreached=
    !0;else if(z(o)&&(o?.askedAt??-1/0)>=e)n.someUnreached=!0,o?.contact==="untrusted"?n.untrusted++:n.denied++;else if(o?.contact!=="refused"||o.askedAt<e)return{...n,
    asking:r}}return n}var Ey={adopted:void 0,heldUntil:void 0,seesDown:void 0,adoptingSince:void 0};function _c(t,e,n,r,o){let s=t.sentinelState.hadData&&r.configEpoch===
    0?1:r.configEpoch,i=Math.max(1,r.currentEpoch,s),{leaderEpoch:a}=r;return{memory:{sentinel:{...e.sentinel,startedAt:t.now,patientSince:void 0},durable:{...e.durable,
    patient:!0}},orders:[{do:"start-sentinel",master:n,configEpoch:s,leaderEpoch:a,currentEpoch:i}],needs:{},why:"starting the local Sentinel",log:[...o,h("start-se\
    ntinel",{master:n,epoch:s})],again:100}}var My=6e4,Is=1e4,Ry=2,Oy=3e3;function Pr(t,e){let{plan:n,sentinel:r}=t;return n.hasSentinel?r.state==="waiting"?Tc(t,e):Iy(t,e):{memory:e,orders:[],needs:{},why:"\
    no Sentinel in this pod"}}function Py(t,e){let{now:n}=t,{endedAt:r}=e.sentinel;return r!==void 0&&n-r<Ps?{memory:e,orders:[],needs:{nearest:1e3},why:"the local \
    Sentinel was killed",again:1e3}:{memory:{...e,sentinel:{...e.sentinel,endedAt:n}},orders:[{do:"end-sentinel"}],needs:{nearest:1e3},why:"the local Sentinel hangs",
    log:[h("ended-sentinel",{limitMs:hr,reason:"it-hangs"})]}}function Iy(t,e){let{now:n,plan:r,sentinel:o,sentinelState:s}=t,i=t.sentinels.get(r.nearest),a=i?.pendingSince===
    void 0?0:n-Math.max(i.pendingSince,o.since);if(o.state==="running"&&a>=hr)return Py(t,e);let d=R(i,Math.max(o.since,n-2500));if(o.state!=="running"||!d)return{memory:e,
    orders:[],needs:{nearest:200},why:"the local Sentinel does not reply yet"};let c=!!(s.hadData||e.sentinel.hadDataSigned),l=c?{nearest:e.durable.patient?300:1e3}:
    {nearest:300,replicas:1e3},u={sentinel:e.sentinel,durable:e.durable,why:"the local Sentinel is running",orders:[],needs:l,log:[]};return!c&&d.hasLinkedReplica&&
    (u.orders.push({do:"set-fact",fact:"had-data",holds:!0}),u.sentinel={...u.sentinel,hadDataSigned:!0}),u.durable.patient&&Ty(t,d,c,u),xy(t,d,ky(i),u),{memory:u.sentinel===
    e.sentinel&&u.durable===e.durable?e:{sentinel:u.sentinel,durable:u.durable},orders:u.orders,needs:l,why:u.why,log:u.log}}function Ty(t,e,n,r){let{now:o,plan:s}=t,
    {patientSince:i,answersSince:a}=r.sentinel,d=!e.met&&Ny(t,e.master);if(r.why="the local Sentinel has not reached the master yet",!d&&a!==void 0&&(r.sentinel={...r.
    sentinel,answersSince:void 0}),i===void 0){r.orders.push({do:"set-down-after",ms:My,of:"own"}),r.sentinel={...r.sentinel,patientSince:o};return}let c=(n||e.epoch>=
    Ry)&&o-i>=Is;if(d||!(e.met||c)){r.needs.servers=1e3,d&&_y(o,r);return}e.downAfter!==xe(s)&&r.orders.push({do:"set-down-after",ms:s.downAfter,of:"own"}),r.durable=
    {...r.durable,patient:!1},r.sentinel={...r.sentinel,patientSince:void 0,reconnectAfter:void 0},r.why=e.met?"the local Sentinel has reached the master":"the loca\
    l Sentinel's grace period has expired"}function _y(t,e){let{answersSince:n,reconnectAfter:r=Oy}=e.sentinel;n===void 0?e.sentinel={...e.sentinel,answersSince:t}:
    t-n>=r&&(e.orders.push({do:"reconnect-sentinel"}),e.log.push(h("sentinel-reconnects",{reason:"has-not-met-a-master-that-answers"})),e.sentinel={...e.sentinel,answersSince:t,
    reconnectAfter:2*r})}function xy({now:t,plan:e},n,r,o){let{waitsSince:s}=o.sentinel;o.durable.patient||n.downAfter!==xe(e)?s!==void 0&&(o.sentinel={...o.sentinel,
    waitsSince:void 0}):s===void 0?o.sentinel={...o.sentinel,waitsSince:t}:r>s&&(o.orders.push({do:"set-down-after",ms:e.downAfter,of:"own"}),o.sentinel={...o.sentinel,
    waitsSince:t},o.log.push(h("sentinel-waits-no-longer",{reason:"it-hears-the-master"})))}function ky(t){return t?.view?t.viewAt-t.view.heardMs:Number.NEGATIVE_INFINITY}
    function Ny({servers:t,now:e},n){let r=t.get(n);return r?.contact==="answered"&&r.info?.role==="master"&&e-(r.answeredAt??-1/0)<2500}function xc({observed:t,reported:e,memory:n}){let{plan:r,data:o}=t;return r.ordinal!==0?!1:e.epoch===0||e.epoch===1&&(r.persistent&&o.firstStart||n.noting!==void 0)}
    function kc(t,e){let{observed:n,reported:r,nextNumber:o}=t,{plan:s,now:i,results:a}=n,{noting:d}=e,c=b(s.sentinels.length),l=()=>{let p=o(),m=[{do:"announce",master:s.
    me,epoch:1,number:p}];return r.epoch===0&&m.unshift({do:"set-fact",fact:"first-start",holds:!0}),{...N({...e,noting:{phase:"announce",number:p,since:i}},"record\
    ing the first start in the Sentinels"),orders:m}};if(!d)return r.epoch===1&&r.votes>=c?Fe(t,e,{reason:"first-start"}):l();let u=i-d.since>3e3;if(d.phase==="anno\
    unce"&&(u||a.has(d.number))){let p=o();return{...N({...e,noting:{phase:"flush",number:p,since:i}},"waiting for the Sentinels to write the first start to disk"),
    orders:[{do:"flush-sentinels",number:p}]}}if(d.phase==="flush"&&(u||a.has(d.number)))return N({...e,noting:{phase:"look",number:0,since:i}},"checking that the S\
    entinels have recorded the first start",0);if(d.phase==="look"){let p=A(n,d.since);if(p.epoch===1&&p.master===s.me&&p.votes>=c)return Fe(t,e,{reason:"first-star\
    t"});if(p.answered>=c&&i-d.since>=300)return l()}return N(e,`${r.votes} Sentinels have recorded the first start, and ${c} are required`,50)}var Nc=5e3,Cy=2e4,Ly=5e3;function Cc(t,e,n){let r=Dy(t,e.start,n);return de(r,{start:r.memory,durable:Ts(e.durable,r.orders)})}function Ts(t,e){for(let n of e){
    if(n.do!=="start-server")continue;let{position:r}=n;return{...t,seenAsMaster:!1,linked:!1,fenced:!1,candidate:r&&{position:r}}}return t}function Dy(t,e,n){let{server:r,
    now:o,plan:s}=t;if(r.state!=="waiting")return{memory:jy,orders:[],needs:{},why:`server ${r.state}`};let{startedAt:i}=e;if(i!==void 0&&i>=r.since&&o-i<Ly)return{
    memory:e,orders:[],needs:{},why:"start requested",again:100};let a=Math.max(r.since,o-vs),d=A(t,a),c=b(s.sentinels.length),l={observed:t,memory:e,reported:d,peers:Ze(
    t,a),since:a,nextNumber:n};if(d.answered<c){let u=s.sentinels.filter(f=>t.sentinels.get(f)?.contact==="denied"),p=s.sentinels.filter(f=>t.sentinels.get(f)?.contact===
    "untrusted"),m=(u.length>0?`; ${Lc} ${u.join(" ")}`:"")+(p.length>0?`; ${Dc} ${p.join(" ")}`:"");return N({...e,abandonedSince:void 0},`${d.answered} of ${s.sentinels.
    length} Sentinels reply, and ${c} are required${m}`)}return d.master?d.master===s.me?$y(l):Vy(l,d.master):N(e,`the Sentinels report two masters in epoch ${d.epoch}`)}
    var jy={},Lc="the password has changed, and the kubelets need up to two minutes to update all pods. These members refuse this pod's password:",Dc="certificates \
    are rejected between this pod and",Fy={denied:Lc,untrusted:Dc,busy:"these servers are up, but too busy to report their role:"};function jc(t,e){let n=t.servers.
    get(e[0])?.contact??"busy";return`${Fy[n]} ${e.join(" ")}`}function $y(t){let{observed:e,reported:n,peers:r}=t,{data:o,plan:s,now:i}=e,a=W(e)&&!o.outdated,d=r.silent.
    length>0?t.memory.silentSince??i:void 0,c=!r.master&&!r.promotable&&!a,{emptySince:l,noting:u,startedAt:p}=t.memory,m={silentSince:d,emptySince:c?l:void 0,abandonedSince:void 0,
    noting:u,startedAt:p},f=`(epoch ${n.epoch})`;if(r.master)return N(m,`another server is master: ${r.master}. The Sentinels do not agree on it yet ${f}`);if(r.promotable)
    return N(m,`staying down so that a replica with the data is promoted: ${r.promotable} ${f}`);if(r.reserved.length>0)return N(m,jc(e,r.reserved));if(r.unknown.length>
    0)return N(m,`querying ${r.unknown.join(" ")}`);if(d!==void 0&&i-d<Nc){let S=`waiting up to ${Nc/1e3} s`;return N(m,`no reply from ${r.silent.join(" ")}, which \
    may be eligible for promotion; ${S}`)}if(o.there&&o.foreign)return N(m,`${o.fault}`);if(a)return Fe(t,m,{reason:"no-other-has-the-data"});if(!W(e)&&xc(t))return kc(
    t,m);if(e.promoteOrdered)return Fe(t,m,{reason:"ordered-by-a-person",loss:"all-that-only-other-servers-hold"});let y=m.emptySince??i;if(W(e))return Uy(t,{...m,emptySince:y},
    i-y);if(s.whenEmpty==="start"){let S=s.whenEmptyAfter;return i-y>=S?Fe(t,m,{reason:"nobody-has-data",afterMs:S}):N({...m,emptySince:y},`this master has lost its\
     data, and no other server has any. It starts empty after ${S/1e3} s`)}return N({...m,emptySince:y},`this master has lost its data, and no server with data is u\
    p. A majority of the other servers can elect a new master after ${s.whenAbandonedAfter/1e3} s. If all servers have lost their data, run promote (see the runbook\
    )`)}function Uy(t,e,n){let{plan:r}=t.observed,o="this master's data file is older than its last full sync",s=`A majority of the other servers can elect a new ma\
    ster after ${r.whenAbandonedAfter/1e3} s`;if(r.whenAbandoned==="promote-if-certain")return N(e,`${o}. ${s}. If they do not, run promote (see the runbook)`);let i=r.
    whenAbandonedAfter+Cy;return n>=i?Fe(t,e,{reason:"nobody-else-goes-on",afterMs:i,loss:"what-was-written-since-its-last-full-copy"}):N(e,`${o}. ${s}. Otherwise t\
    his server starts from that file after ${i/1e3} s`)}function Vy(t,e){let{observed:n,reported:r,peers:o,since:s}=t,{data:i,plan:a,now:d}=n,{abandonedSince:c,noting:l,
    startedAt:u}=t.memory,p={silentSince:void 0,emptySince:void 0,abandonedSince:c,noting:l,startedAt:u};if(i.there&&i.foreign)return N(p,`${i.fault}`);if(w(n.servers.
    get(e),s)?.role==="master"){let y=[];return W(n)||y.push({do:"set-fact",fact:"incomplete",holds:!0}),y.push({do:"set-fact",fact:"first-start",holds:!1}),n.promoteOrdered&&
    y.push({do:"forget-promote"}),y.push({do:"start-server",as:"replica",master:e,setAside:i.fault!==void 0}),{memory:{startedAt:d},orders:y,needs:{},why:`starting \
    as a replica of ${e}`,log:[h("start-replica",{master:e,epoch:r.epoch,...Mt(i.fault)})]}}if(o.master||o.promotable)return N({...p,abandonedSince:void 0},`${e} do\
    es not reply as master: a failover is in progress (epoch ${r.epoch})`);if(o.reserved.length>0&&!n.promoteOrdered)return N({...p,abandonedSince:void 0},jc(n,o.reserved));
    if(o.unknown.length>0)return N(p,`querying ${o.unknown.join(" ")}`);let m=p.abandonedSince??d,f=a.whenAbandonedAfter;return n.promoteOrdered?ws(t,e,{reason:"ord\
    ered-by-a-person"}):d-m>=f?ws(t,e,{reason:"master-away",afterMs:f}):N({...p,abandonedSince:m},`the last master ${e} is not back, and no replica is eligible for \
    promotion. The most up-to-date server can be promoted after ${f/1e3} s`)}var By=4e3,Uc="Server 0 has no link to the feeder.";function _s(t,e,n){let{pending:r,record:o,isSaving:s}=t.incarnation;if(!r||!o)return g({},"no order");let{order:i,
    receivedAt:a}=r,d=t.now-a>=By;if(s)return g(e,"writing to the volume");if(i.order==="promote"&&i.id===o.id&&o.promotedOffset===i.offset)return o.phase==="active"||
    d?C(i):{...g({},"promoting"),again:100};let c=Hy(t,o,r);if(c)return C(i,c);let l=Yy({observed:t,record:o,memory:e,receivedAt:a,nextNumber:n},i);return d&&l.orders[0]?.
    do!=="reply-to-feeder"?C(i,"The order timed out."):l}function Hy(t,e,n){let{order:r,hasCurrentNonce:o}=n;if(!(r.order==="migration"&&(e.phase==="active"||e.phase===
    "receiving"))&&!bs(r)){if(e.phase!=="receiving")return`The topology is ${e.phase}. Only a receiving topology accepts data.`;if(!X(t.plan))return"Only the agent \
    of server 0 accepts this order.";let[i]=[...t.incarnation.peers].find(([,d])=>we(d.record))??[];if(i)return`The member at ${i} is active, so it may hold live da\
    ta.`;let{site:a}=e;if(a&&!(r.order==="attach"&&a.role==="standby"&&r.source===a.follows))return"The topology is a site, and only accepts data from the incarnati\
    on that it follows."}return r.id!==e.id?"The order is for another incarnation of the topology.":o?void 0:"The nonce is stale: another order was accepted, or the\
     agent has restarted."}function Yy(t,e){if(bs(e))return Ec(t,e);switch(e.order){case"attach":return Gy(t,e);case"record":return Wy(t,e);case"promote":return qy(
    t,e);case"migration":return JSON.stringify(e.record)===JSON.stringify(t.record.migration)?C(e):{...k({...t.record,migration:e.record},"migration-recorded"),memory:{}}}}
    function Gy(t,e){let{record:n}=t;if(n.site)return Fc(t,e);let{source:r,discard:o}=e,{load:s}=n;if(s?.state==="complete"&&!o){if(s.source!==r)return C(e,`The top\
    ology holds a complete copy of ${s.source}. Replacing it needs an explicit order.`)}else if(s?.state!=="loading"||s.source!==r)return Vc(n,{source:r,state:"load\
    ing"});return Fc(t,e)}function Fc(t,e){let{observed:n,memory:r}=t,{host:o,port:s}=e;if(!r.command){let d=w(P(n),t.receivedAt);return!d||d.loading?Ot(t,e,"Server\
     0 is not running, or is loading its files."):Rt(t,c=>({do:"follow-feeder",host:o,port:s,number:c}))}let i=n.results.get(r.command.number);return i!==void 0&&i!==
    "done"?C(e,"Server 0 did not accept REPLICAOF."):i==="done"&&be(n,w(P(n),r.command.sentAt))?C(e):$e(r,"attaching")}function Wy(t,e){let{observed:n,record:r,receivedAt:o}=t;
    if(JSON.stringify(e.load)===JSON.stringify(r.load))return C(e);if(e.load.state==="complete"&&r.load?.state!=="complete"){let s=w(P(n),o);if(!s||!xs(s))return Ot(
    t,e,Uc)}return Vc(r,e.load)}function qy(t,e){let{observed:n,record:r,memory:o,receivedAt:s}=t,{me:i}=n.plan;if(r.load?.state!=="complete")return C(e,"The load i\
    s not complete.");if(!o.command){let c=w(P(n),s),l=c&&xs(c)?$c(n,c,e.offset,s):Uc;return l?Ot(t,e,l):Rt(t,u=>({do:"follow",server:i,master:i,number:u}))}let a=w(
    P(n),o.command.sentAt);if(!a||be(n,a))return $e(o,"detaching from the feeder");let d=$c(n,a,e.offset,s);return d?C(e,d):{...k({...r,phase:"promoting",promotedOffset:e.
    offset},"ordered-by-the-feeder"),memory:o}}function $c(t,e,n,r){let{plan:o}=t;if(e.loading||e.offset<n)return`Server 0 has not reached offset ${n}.`;for(let s of I(
    t)){let i=w(t.servers.get(s),r);if(!e.replicas.some(d=>d.address===s&&d.online)||!i||!xs(i)||i.offset<n||i.priority<=0)return`Server ${o.servers.indexOf(s)} is \
    not in sync at offset ${n}.`}}function xs({linkUp:t,syncing:e,loading:n}){return t&&!e&&!n}function Vc(t,e){let n=[h("load",{state:e.state,source:e.source},e.problem)];
    return{memory:{},orders:[{do:"save-incarnation",record:{...t,load:e}}],needs:{},why:"saving",log:n}}var Bc=3e4,Ky=1500,Xy="this volume belongs to a site, but the topology has no 'standbyOf'. Add it again, or set 'standbyOf: none' if the other site is gone for \
    good";function Hc(t){let{record:e,isSaving:n,isSite:r}=t.incarnation,o=g(void 0,"no newer site record",r?q:void 0);if(!e||e.phase==="new"||n)return o;let s=Qy(t,
    e),i=bt([e,...s]);if(!i||i===e.site)return o;let a=`site-${i.role}`;if(i.role==="active"===we(e))return{...k({...e,site:i},a),log:[]};if(i.role!=="active")return r?
    k(As(e,i),a):o;let{load:d}=s.find(c=>c.site===i)??{};return k({...e,phase:X(t.plan)?"promoting":"active",load:d,site:i},a)}function Qy({incarnation:t},{id:e,site:n}){
    return[...t.peers.values()].map(({record:o})=>o).filter(o=>o.id===e||n?.pair!==void 0&&o.site?.pair===n.pair)}function Yc(t){let{record:e,peers:n}=t.incarnation,
    r=bt([e,...[...n.values()].map(i=>i.record)]);if(!r)return t;let o=i=>r.role==="active"||!we(i),s=new Map([...n].filter(([,i])=>o(i.record)));return{...t,incarnation:{
    ...t.incarnation,peers:s}}}function Gc(t,e){let{incarnation:n,server:r,now:o}=t;if(!n?.record?.site||n.isFormerSite||r.state!=="waiting")return;if(!n.isSite)return{
    ...g(e,Xy),again:1e3};let{startAllowedAt:s=Number.NEGATIVE_INFINITY}=n;if(s>=r.since||o-r.since>=Bc||I(t).some(a=>w(t.servers.get(a),o-Ky)))return;let i=`all se\
    rvers are down, so the bridge gets ${Bc/1e3} s to check the term of the other site`;return{...g(e,i,{servers:200}),again:100}}function Wc(t,e,n){if(!t.incarnation)return;let{record:r,pending:o,isSite:s}=t.incarnation,i=r?.phase==="active";if(i&&!s&&!o)return;let a=Yc(t),d=()=>n.hasOrdered(
    "save-incarnation")?zy(a):a;if((s||r?.site)&&n.add("site",Hc(a)),i){n.add("feeder-order",_s(d(),{},n.nextNumber));return}let c=r?.site&&r.phase==="receiving"&&!e.
    isReceiving?Jy(e):e;r?.phase!=="promoting"&&n.add("phase",uc(d()));let l=n.add("feeder-order",_s(d(),c.feederOrder,n.nextNumber));if((r===void 0||r.phase==="new")&&
    !ms(a))return;if(r?.phase==="receiving")n.add("manual-promotion",Ic(d(),r)),c=Zy(a,c,n);else if(r?.phase==="promoting"){let m=n.add("promotion",Oc(d(),r,c.promotion,
    c.durable.linked));if(c={...c,promotion:m},Ms(a)){let f={sentinel:c.sentinel,durable:c.durable};c={...c,...n.add("sentinel",Pr(Rr(a),f))}}}a.plan.hasServer&&(c=
    eg(a,c,n));let p=n.logWaiting(a.now,c.waiting,tg(a,n));return n.finish({...c,feederOrder:l,waiting:p,numbers:n.numbers,isReceiving:!0})}function Jy({durable:t,care:e,
    lease:n}){return{...en({seenAsMaster:t.seenAsMaster,linked:t.linked}),care:e,lease:n}}function zy(t){return{...t,incarnation:{...t.incarnation,isSaving:!0}}}function Zy(t,e,n){
    if(t.sentinel.state==="running"&&n.add("sentinel",{...g(void 0,"no Sentinel runs while receiving"),orders:[{do:"end-sentinel"}]}),!t.plan.hasServer)return e;let r=Ac(
    t,e.chain),o=n.add("chain",r),{lease:s}=n.add("lease",Ar(t,e.lease,e.fence,!1,n.nextNumber));return{...e,chain:o,lease:s,durable:Ts(e.durable,r.orders)}}function eg(t,e,n){
    let r=n.add("care",vr(t,{care:e.care,durable:e.durable},!1)),o=t.incarnation?.record?.phase==="promoting",s=n.add("hang",yr(t,e.hang,o)),i=n.add("hand-over",pr(
    t,e.handOver,n.nextNumber));return{...e,...r,hang:s,handOver:i}}function tg({incarnation:{record:t},server:e},n){return t?.phase==="promoting"?n.reasonOf("promo\
    tion"):t?.phase!=="receiving"?n.reasonOf("phase"):e.state==="waiting"?n.reasonOf("chain"):void 0}var ng=1e3,rg=1e3,qc=3e4,og=8,Ir=class{constructor(e){this.numbers=e}numbers;orders=[];log=[];needs=sg();names=[];reasons=[];again=ng;nextNumber=()=>(this.numbers++,
    this.numbers);add(e,n){for(let r of n.orders)this.orders.push(r);if(n.log)for(let r of n.log)this.log.push(r);for(let r in n.needs){let o=r,s=n.needs[o],i=this.
    needs[o];s!==void 0&&(i===void 0||s<i)&&(this.needs[o]=s)}return this.names.push(e),this.reasons.push(n.why),n.again!==void 0&&n.again<this.again&&(this.again=n.
    again),n.memory}hasOrdered(e){return this.orders.some(n=>n.do===e)}reasonOf(e){return this.reasons[this.names.indexOf(e)]}logWaiting(e,n,r){if(r===void 0)return n.
    reason===void 0?n:{since:e};let o=n.reason===void 0?e:n.since,s=n.reason===r?n.changedAt??e:e,i=n.said??[],a=i.find(u=>u.reason===r)?.at??Number.NEGATIVE_INFINITY,
    d=e-s>=rg&&e-a>=qc,c=e-(i[0]?.at??o)>=qc;if(!d&&!c)return{reason:r,since:o,changedAt:s,said:i};this.log.push(h("waiting",{},r));let l=i.filter(u=>u.reason!==r).
    slice(0,og-1);return{reason:r,since:o,changedAt:s,said:[{reason:r,at:e},...l]}}finish(e){let{orders:n,log:r,needs:o,names:s,reasons:i,again:a}=this,{reason:d,since:c}=e.
    waiting,l=d===void 0?void 0:{reason:d,since:c};return new ks(e,n,o,r,l,a,s,i)}},ks=class{constructor(e,n,r,o,s,i,a,d){this.memory=e;this.orders=n;this.needs=r;this.
    log=o;this.waiting=s;this.again=i;this.names=a;this.reasons=d}memory;orders;needs;log;waiting;again;names;reasons;get why(){return Object.fromEntries(this.names.
    map((e,n)=>[e,this.reasons[n]]))}};function sg(){return{own:void 0,servers:void 0,positions:void 0,nearest:void 0,sentinels:void 0,replicas:void 0,allReplicas:void 0,
    confirmed:void 0,lease:void 0,cpu:void 0,agents:void 0,reconnect:void 0}}var Tr="reported_master";var Kc=200;function Xc(t,e,n){let{plan:r,now:o,sentinels:s}=t;if(!n||!r.hasSentinel)return g(ig,"not fenced");if(e.hasEnded)return g(e,"the local Sentinel was k\
    illed");let{replicas:i=[],replicasAt:a=-1/0}=s.get(r.nearest)??{},[d]=[...i].find(([,c])=>c.includes("s_down")&&c.includes(Tr))??[];return d===void 0||o-a>2*Kc?
    g(e,"the local Sentinel has no stale record of another master",{replicas:Kc}):{memory:{hasEnded:!0},orders:[{do:"end-sentinel"}],needs:{},why:`the local Sentine\
    l would demote ${d}`,log:[h("ended-sentinel",{reason:"remembers-another-master",server:d})]}}var ig={};function Qc(t,e,n){let{plan:r,now:o}=t,s=E(t);if(!s)return{memory:e,orders:[],needs:{},why:"no server"};if(s.role==="master"||s.linkUp){let m=e.raised==="unknow\
    n"&&o-t.server.since<Is;if(e.raised==="no"||m)return{memory:e,orders:[],needs:{},why:"a master is up"};let{downAfter:f}=R(t.sentinels.get(r.nearest),o-2e3)??{};
    return e.raised==="unknown"&&(f===r.downAfter||f===xe(r))?{memory:{raised:"no"},orders:[],needs:{},why:"a master is up"}:{memory:{raised:"no"},orders:[{do:"set-\
    down-after",ms:r.downAfter,of:"all"}],needs:{},why:"a master is up"}}let a=2*r.failoverTimeout+r.downAfter,d=s.linkDownMs>=a&&s.linkDownMs<Number.POSITIVE_INFINITY;
    if(n||!d)return{memory:e,orders:[],needs:{},why:"the failover is not overdue"};let c=R(t.sentinels.get(r.nearest),t.now-2e3),l=e.raisedAt!==void 0&&o-e.raisedAt<
    a;if(!c?.objectivelyDown||l)return{memory:e,orders:[],needs:{nearest:1e3},why:"waiting for the Sentinels"};let u=s.linkDownMs/10+r.downAfter,p=Math.round(u);return{
    memory:{raised:"yes",raisedAt:o},orders:[{do:"set-down-after",ms:p,of:"all"}],needs:{},why:"down-after is raised",log:[h("unstick",{linkDownMs:s.linkDownMs,downAfterMs:p,
    limitMs:a,reason:"no-failover"})]}}var ag=500,Ns=50;function Jc(t,e,n,r){let{switchoverEpoch:o}=e.durable;if(o===void 0)return g(e,"no switchover has paused writes");let s=E(t)?.role;if(s==="repl\
    ica")return dg(t,e,r);if(s===void 0||n)return g({...e,resume:{}},"writes stay paused");let i=e.durable.fenced?e:{...e,durable:{...e.durable,fenced:!0}};return cg(
    t,i,o,r)}function dg(t,e,n){let{unpause:r}=e.resume,o=r===void 0?void 0:t.results.get(r);if(o==="done")return g(zc(e),"the pause has ended");if(r!==void 0){let i=o===
    void 0?e:{...e,resume:{}};return{...g(i,"ending the pause"),again:Ns}}let s=n();return{...g({...e,resume:{unpause:s}},"ending the pause"),orders:[{do:"unpause",
    number:s}]}}function cg(t,e,n,r){let{now:o,plan:s}=t,{election:i,notBefore:a=o,announced:d}=e.resume,c=(u,p)=>({...g({...e,resume:u},p,{sentinels:Ns}),again:Ns});
    if(d){let{master:u,epoch:p,votes:m}=A(t,d.since);if(u===s.me&&p>=d.epoch&&m>=b(s.sentinels.length))return{...g(zc(e),"still the master"),log:[h("switchover-roll\
    ed-back",{epoch:p})]};let{promoted:f,orders:y}=Se(t,d,r);return{...c({announced:f},"announcing this server"),orders:y}}if(o<a)return c(e.resume,"waiting for ano\
    ther election");let l=ye(t,i??re(t,s.me,n),r);return l.outcome==="lost"?c({notBefore:o+ag},l.why):l.outcome==="going"?{...c({election:l.election},l.why),orders:l.
    orders,needs:l.needs}:{...c({announced:ge(t,s.me,l.epoch)},"announcing this server"),orders:[{do:"announce",master:s.me,epoch:l.epoch,number:r()}]}}function zc({
    durable:t}){return{resume:{},durable:{...t,switchoverEpoch:void 0}}}var lg=3e3,Zc=100;function el(t,e,n){let{now:r,plan:o}=t,{since:s}=n,i=(v,M=n)=>r-s<lg?{outcome:"waiting",preflight:M,reason:v}:Pt(v);if(t.realNow-e.madeAt>5e3)
    return Pt("the request has expired");let a=e.to===void 0?void 0:o.servers[e.to];if(e.to!==void 0&&a===void 0)return Pt(`there is no server ${e.to}`);if(a===o.me)
    return Pt(`server ${e.to} cannot switch over to itself`);let d=P(t),c=w(d,s);if(!d||!c)return i("the master does not reply");if(c.role!=="master")return Pt("thi\
    s server is no longer the master");let l=A(t,s);if(l.answered<b(o.sentinels.length))return i("no majority of the Sentinels replies");if(l.master!==o.me||l.epoch!==
    e.epoch||l.failoverInProgress)return Pt("a failover or another switchover has started since the request was made");let{checkpoint:u}=n,m=u!==void 0&&r-u.at<=Zc?
    u:{offset:c.offset,at:d.infoAt},f=a===void 0?I(t):[a],y=f.map(v=>ug(t,v,s,m.offset)),S=f.filter((v,M)=>y[M]===void 0);return S.length>0?{outcome:"passed",candidates:S}:
    i(y.join(", and "),{since:s,checkpoint:m})}function Pt(t){return{outcome:"refused",reason:t}}function ug({plan:t,servers:e},n,r,o){let s=`server ${t.servers.indexOf(
    n)}`,i=w(e.get(n),r);return i?i.syncing||i.loading?`${s} is loading data`:i.master!==t.me||!i.linkUp?`${s} is not replicating from the master`:i.priority<=0?`${s}\
     has replica-priority 0`:i.offset<o?`${s} is more than ${Zc} ms behind the master`:void 0:`${s} does not reply`}var tl=1e3,pg=4;function rl(t,e,n){let{switchover:r}=e,{request:o,preflight:s,results:i}=r,a=t.switchover;if(a&&a.id!==o?.id&&!i?.some(({id:d})=>d===a.id)){let d=o?
    "another switchover is in progress":ol(t,e);if(d!==void 0)return sl(e,{id:a.id,outcome:"refused",reason:d});let c={...e,switchover:{results:i,request:a,preflight:{
    since:t.now}}};return nl(t,c,a,c.switchover.preflight)}return o?s?nl(t,e,o,s):mg(t,e,o,n):g(e,"no request")}function ol(t,{durable:e}){return t.handOverAsked!==
    void 0?"the pod is stopping, and switches over by itself":e.fenced||e.switchoverEpoch!==void 0?"writes are paused on this server":void 0}function nl(t,e,n,r){let{
    id:o}=n,s=ol(t,e);if(s!==void 0)return _r(e,{id:o,outcome:"refused",reason:s});let i=el(t,n,r);if(i.outcome==="refused")return _r(e,{id:o,outcome:"refused",reason:i.
    reason});if(i.outcome==="waiting"){let c={...e,switchover:{...e.switchover,preflight:i.preflight}};return{...g(c,i.reason,{own:20,servers:20,sentinels:20}),again:20}}
    let a=es(t,e.handOver,i.candidates),d={...e.switchover,preflight:void 0};return de(a,{...e,switchover:d,handOver:a.memory})}function mg(t,e,{id:n},r){let o=e.handOver,
    s=d=>_r(e,{id:n,outcome:o.phase==="elect"?"refused":"aborted",reason:d});if(o.phase==="catch-up"&&t.now-o.since>=tl)return s(`the replica did not catch up withi\
    n ${tl/1e3} s`);let i=zo(t,o,r),a=i.memory;if(a.phase==="by-sentinel")return s("the promotion was not confirmed in time");if(a.phase==="over"){let d=fg(t,n,o);return d?
    {..._r(e,d),log:i.log}:s(i.why)}return a.phase!=="pause"||o.phase==="pause"?de(i,{...e,handOver:a}):a.epoch===void 0?s("the Sentinels did not elect this agent"):
    de(i,{...e,handOver:a,durable:{...e.durable,switchoverEpoch:a.epoch}})}function fg(t,e,n){if(n.phase!=="agree")return;let{servers:r,sentinels:o}=t.plan,s=A(t,n.
    since);if(!(s.master!==n.heir||s.votes<=o.length/2))return{id:e,outcome:"switched",master:r.indexOf(n.heir),writesPausedMs:n.lastMs??0}}function _r({switchover:t,
    handOver:e,durable:n},r){return sl({switchover:{results:t.results},handOver:{lastMs:e.lastMs},durable:n},r)}function sl(t,e){let n=[e,...t.switchover.results??[]].
    slice(0,pg),r=e.outcome==="switched"?[]:[h(`switchover-${e.outcome}`,{},e.reason)];return{...g({...t,switchover:{...t.switchover,results:n}},e.outcome),log:r,again:1}}function il(t,e){let{plan:n}=t,r=new Ir(e.numbers),{nextNumber:o}=r,{durable:s}=e,i=Wc(t,e,r);if(i)return i;let a=r.add("other-side",qd(t,e.otherSide)),d={sentinel:e.
    sentinel,durable:s},c=a.isAway&&t.sentinel.state==="waiting",l=r.add("sentinel",c?g(d,"stays stopped, because the other side of the partition may have a master"):
    Pr(Rr(t),d));s=l.durable;let u=r.add("spinning",$d(t,e.spinning));if(!n.hasServer){let vo=t.sentinel.state==="waiting"&&l.sentinel.startedAt===void 0?r.reasonOf(
    "sentinel"):void 0,wp=r.logWaiting(t.now,e.waiting,vo);return r.finish({...e,waiting:wp,sentinel:l.sentinel,spinning:u,durable:s,numbers:r.numbers})}let p={switchover:e.
    switchover,handOver:e.handOver,durable:s},m=r.add("switchover",rl(t,p,o)),f=m.switchover.request?m.handOver:r.add("hand-over",pr(t,m.handOver,o)),y={resume:e.resume,
    durable:m.durable},S=r.add("resume",Jc(t,y,ve(f),o));s=S.durable;let v=!ve(f)&&!s.fenced,M=e.care.role==="replica"?e.care.followed:void 0,T={start:e.start,durable:s},
    Q=r.add("start",Gc(t,T)??Cc(t,T,o)),{start:j}=Q;s=Q.durable;let V=r.add("care",vr(t,{care:e.care,durable:s},v));s=V.durable;let Pe=r.add("cut-off",yc(t,{cutOff:e.
    cutOff,durable:s}));s=Pe.durable;let Ie=r.add("fence",rc(t,{fence:e.fence,durable:s},!ve(f)));s=Ie.durable;let ie=!ve(f)&&!s.fenced,jt=r.add("lease",Ar(t,e.lease,
    Ie.fence,ie,o));jt.hasRunOut&&(s={...s,fenced:!0});let fn=r.add("stale-role",Xc(t,e.staleRole,s.fenced)),hn=r.add("node-loss",wc(t,e.nodeLoss,o)),yn=r.add("held",
    jd(t,e.held,f,s.fenced)),nt=r.add("hang",yr(t,e.hang,s.seenAsMaster)),go=r.add("busy",Fi(t,e.busy,s.seenAsMaster,o)),J=V.care.role==="master"?M:void 0,dp=r.add(
    "demotion",Qd(t,e.demotion,!ve(f),M)),cp=r.add("crash",Kd(t,e.crash,o,Zo(f))),lp=r.add("takeover",Vd(t,e.takeover,Mr(hn),o)),So=r.add("candidacy",Yd(t,{candidacy:e.
    candidacy,durable:s},o));s=So.durable;let up=[e.takeover,e.candidacy].some(({switching:ri,promoted:vo})=>ri??vo),pp=r.add("proclamation",Ld(t,e.proclamation,J,up,
    o)),mp=r.add("disagreement",zd(t,e.disagreement,!ve(f),o)),fp=r.add("foreign-master",cc(t,e.foreignMaster,!ve(f),o)),hp=r.add("stuck",Qc(t,e.stuck,s.candidate!==
    void 0)),yp=r.hasOrdered("save-incarnation")?e.incarnationId:r.add("incarnation-id",mc(t,e.incarnationId)),gp=s.candidate!==void 0||So.candidacy.waitingSince!==
    void 0,Sp=hg(t,j.startedAt!==void 0,gp,r),vp=r.logWaiting(t.now,e.waiting,Sp);return r.finish({durable:s,numbers:r.numbers,start:j,care:V.care,cutOff:Pe.cutOff,
    fence:Ie.fence,lease:jt.lease,nodeLoss:hn,otherSide:a,staleRole:fn,hang:nt,busy:go,demotion:dp,crash:cp,proclamation:pp,disagreement:mp,foreignMaster:fp,takeover:lp,
    stuck:hp,candidacy:So.candidacy,handOver:f,switchover:m.switchover,resume:S.resume,held:yn,sentinel:l.sentinel,spinning:u,waiting:vp,incarnationId:yp,chain:e.chain,
    feederOrder:e.feederOrder,promotion:e.promotion})}function hg(t,e,n,r){return t.server.state==="waiting"?e?void 0:r.reasonOf("start"):n?r.reasonOf("candidacy"):
    void 0}var yg=250,xr=class{constructor(e,n,r,o){this.host=e;this.observedState=n;this.now=r;this.changed=o;let{mayReceive:s,isSite:i,isFormerSite:a,stored:d}=e;this.nonce=
    e.randomId(),this.observed={mayReceive:s,isSite:i,isFormerSite:a,record:d,isSaving:!1,unusedId:e.randomId(),peers:this.peers}}host;observedState;now;changed;observed;peers=new Map;watches=new Map;nonce;openSaves=0;replyToFeeder;get status(){
    let{record:e}=this.observed;if(!e)return;let n=this.observedState(),r=n.plan.hasSentinel&&n.sentinel.state!=="waiting",o={head:0,attached:be(n,E(n)),lacksSentinel:r};
    return{version:1,...e,...e.phase==="receiving"&&o,nonce:this.nonce}}submit(e,n){if(this.observed.pending){n({...this.status,refusal:"Another order is being exec\
    uted."});return}let r=e.nonce===this.nonce;r&&(this.nonce=this.host.randomId()),this.observed.pending={order:e,receivedAt:this.now(),hasCurrentNonce:r},this.replyToFeeder=
    n,this.changed()}reply(e){let{replyToFeeder:n}=this;this.observed.pending?.order.order==="allow-start"&&!e&&(this.observed.startAllowedAt=this.now()),this.observed.
    pending=void 0,this.replyToFeeder=void 0,n?.({...this.status,refusal:e})}save(e){let{observed:n,host:r}=this;this.openSaves++,n.isSaving=!0,n.unusedId=r.randomId(),
    r.save(e,o=>{n.isSaving=--this.openSaves>0,o&&(n.record=e,this.nonce=r.randomId()),this.changed()})}watchPeers(e,n){let r=Number.POSITIVE_INFINITY;if(!e)return this.
    watches.clear(),this.peers.clear(),r;for(let o of je(this.observedState().plan)){let s=this.watches.get(o)??{isOpen:!1,retryAt:n};this.watches.set(o,s),!s.isOpen&&
    (s.retryAt<=n?this.request(o,s,n):r=Math.min(r,s.retryAt))}return r}request(e,n,r){n.isOpen=!0,this.host.fetch(e,n.nonce,o=>{if(this.watches.get(e)===n){if(n.isOpen=
    !1,n.nonce=o?.nonce||void 0,n.nonce||(n.retryAt=this.now()+yg),o){let{phase:s,id:i,load:a,promotedOffset:d,site:c}=o;this.peers.set(e,{record:{phase:s,id:i,load:a,
    promotedOffset:d,site:c},askedAt:r})}else this.peers.delete(e);this.changed()}})}};var kr=class{lease;within;get lateAt(){return this.lease&&this.within!==void 0?this.lease.heardAt+this.within:Number.POSITIVE_INFINITY}isAwaited(e){return this.
    within!==void 0&&e<this.lateAt}expectWithin(e,n){this.within=this.lease&&e!==void 0&&n<this.lease.heardAt+e?e:void 0}onRenewal(e){let{heardAt:n=Number.NEGATIVE_INFINITY,
    steadySince:r=e}=this.lease??{};this.lease={heardAt:e,steadySince:e-n>600?e:r}}};var It=5e3,Ls=200,gg=3,Tt=class{constructor(e){this.props=e;this.connection=e.connection({onReady:()=>{this.connectingSince=void 0},onLost:()=>e.onLost?.()});for(let n in e.
    queries){let r=e.queries[n];this.polls.set(n,{query:r,attemptAt:-1/0,inFlight:!1,dueAt:-1/0})}}props;connection;polls=new Map;open=[];silentSince;connectingSince;get seen(){
    return this.props.seen}get isConnected(){return this.connection.connectedSince!==void 0}want(e,n,r){let o=this.polls.get(e);if(!o)return Number.POSITIVE_INFINITY;
    let s=Math.max(n,this.isConnected?this.props.minPause??gg:this.reconnectPause(r));if(!o.inFlight){let i=o.attemptAt+s;if(!He(i,n,r))return i;this.poll(o,r,!0)}return o.
    dueAt=o.attemptAt+s,o.dueAt>r?o.dueAt:Number.POSITIVE_INFINITY}expire(e){let n=this.polls.get(e);n&&(n.attemptAt=-1/0)}tick(e){let[n]=this.open,{seen:r,connectedOnly:o}=this.
    props;if(n===void 0&&this.silentSince===void 0&&this.connectingSince===void 0)return r.pendingSince=void 0,Number.POSITIVE_INFINITY;let s=this.connection.connectedSince;
    if(n!==void 0&&e-Math.max(n,s??n)>=It&&(this.silentSince??=this.pendingSince(e),this.connection.abort()),r.pendingSince=this.pendingSince(e),o&&s===void 0&&this.
    connectingSince!==void 0){let i=this.connectingSince+It;if(i>e)return i}return n===void 0?Number.POSITIVE_INFINITY:Math.max(n,s??n)+It}reconnectPause(e){return this.
    props.reconnectPause?.(e)??Ls}pendingSince(e){if(this.silentSince!==void 0)return this.silentSince;let[n]=this.open;if(!this.props.connectedOnly)return n;let r=this.
    connection.connectedSince;if(r!==void 0)return n===void 0?void 0:Math.max(n,r);if(!(this.connectingSince===void 0||e-this.connectingSince<It))return this.connectingSince+
    It}poll(e,n,r){e.attemptAt=n,e.inFlight=!0,this.isConnected||(this.connectingSince??=n),this.open.push(n),this.props.seen.pendingSince=this.pendingSince(n),this.
    connection.ask(e.query,n,o=>{e.inFlight=!1,this.close(n),o==="again"?this.poll(e,this.props.now(),r):o==="closed"&&r?this.poll(e,this.props.now(),!1):this.conclude(
    e,n,o==="closed"&&this.props.isRemote?"silent":o)})}close(e){this.open.length===1?this.open.pop():this.open.splice(this.open.indexOf(e),1)}conclude(e,n,r){let{seen:o,
    connectedOnly:s}=this.props,i=this.props.now();if(r==="silent"&&s){if(this.connectingSince!==void 0&&i-this.connectingSince<It){this.props.changed();return}}else
    r==="silent"?this.silentSince??=n:(this.silentSince=void 0,this.connectingSince=void 0);o.busySince=r==="script"?o.busySince??n:void 0;let a=Sg(r),d=r!=="same"||
    o.contact!==a;o.contact=a,o.askedAt=n,r!=="silent"&&(o.answeredAt=i),o.pendingSince=this.pendingSince(i),d||i>=e.dueAt?this.props.changed():this.props.unchanged()}};
    function Sg(t){return t==="same"?"answered":t==="closed"||t==="script"?"busy":t}var _t=Number.NEGATIVE_INFINITY;function al(){return{contact:"unknown",askedAt:_t,answeredAt:void 0,pendingSince:void 0,info:void 0,infoAt:_t,position:void 0,positionAt:_t}}
    function dl(){return{contact:"unknown",askedAt:_t,answeredAt:void 0,pendingSince:void 0,view:void 0,viewAt:_t,vote:void 0,replicas:void 0,replicasAt:_t}}function cl({state:t,since:e},n,r){return t==="waiting"?500:t==="running"&&r-e<2e3?10:n===void 0||r-n<1e3?50:200}var bg=15e3,Nr=class{constructor(e){this.props=e;let{plan:n}=e;this.serverPollers=n.servers.map(r=>this.addServer(r)),this.sentinelPollers=n.sentinels.map(r=>this.
    addSentinel(r)),this.nearest=this.sentinelPollers[n.sentinels.indexOf(n.nearest)],n.hasServer&&(this.own=this.serverPollers[n.servers.indexOf(n.me)],this.confirm=
    this.addConfirmation()),this.all=[...this.serverPollers,...this.sentinelPollers,...this.confirm?[this.confirm]:[]]}props;servers=new Map;sentinels=new Map;confirmed;all;serverPollers;sentinelPollers;nearest;own;confirm;confirmSeen={
    contact:"unknown",askedAt:-1/0};ownProcess={state:"absent",since:-1/0};goneSince;sentinelPause;get confirmPendingSince(){return this.confirmSeen.pendingSince}get busySince(){
    let{own:e,confirmSeen:n}=this;if(e===void 0)return;let[r,o]=e.seen.askedAt>=n.askedAt?[e.seen,n]:[n,e.seen];if(r.busySince!==void 0)return Math.min(r.busySince,
    o.busySince??r.busySince)}get awaitsLocalReply(){return this.own?.seen.pendingSince!==void 0||this.confirmSeen.pendingSince!==void 0}get isLocalConnected(){return this.
    own?.isConnected===!0}setLocalProcess({state:e,since:n}){e!==this.ownProcess.state&&e==="running"&&(this.confirmed=void 0),this.ownProcess={state:e,since:n}}expireServer(e){
    this.serverPollers[this.props.plan.servers.indexOf(e)]?.expire("info")}expireNearest(){this.nearest?.expire("view"),this.props.changed()}want(e,n){return Math.min(
    this.scheduleServers(e,n),this.scheduleSentinels(e,n))}tick(e){this.own?.seen.contact!=="refused"?this.goneSince=void 0:this.goneSince??=e;let r=Number.POSITIVE_INFINITY;
    for(let o of this.all)r=Math.min(r,o.tick(e));return r}scheduleServers({own:e,servers:n,positions:r,confirmed:o},s){let i=Number.POSITIVE_INFINITY;for(let a of this.
    serverPollers)a===this.own?(e!==void 0&&(i=Math.min(i,a.want("info",a.isConnected?e:0,s))),o!==void 0&&a.isConnected&&(i=Math.min(i,this.confirm.want("confirm",
    o,s))),a.isConnected&&(i=Math.min(i,a.want("clients",bg,s)))):n!==void 0&&(i=Math.min(i,a.want("info",n,s))),r!==void 0&&(i=Math.min(i,a.want("position",r,s)));
    return i}scheduleSentinels(e,n){let{hasSentinel:r}=this.props.plan;this.sentinelPause=e.reconnect;let o=Number.POSITIVE_INFINITY;for(let s of this.sentinelPollers){
    let i=s===this.nearest,a=i?ll(e.nearest,e.sentinels):e.sentinels,d=a!==void 0&&i&&r&&!s.isConnected?0:a,c=i?ll(e.replicas,e.allReplicas):e.allReplicas;d!==void 0&&
    (o=Math.min(o,s.want("view",d,n))),c!==void 0&&(o=Math.min(o,s.want("replicas",c,n))),i&&r&&e.cpu!==void 0&&(o=Math.min(o,s.want("cpu",e.cpu,n)))}return o}addServer(e){
    let{plan:n,transport:r,now:o,changed:s,unchanged:i}=this.props,a=al();this.servers.set(e,a);let d=n.hasServer&&e===n.me,c=new Tt({connection:l=>r.toServer(e,d?"\
    watch":"peer",l),seen:a,queries:r.serverQueries(e,a),now:o,changed:s,unchanged:i,isRemote:!d,...d&&{connectedOnly:!0,minPause:10,reconnectPause:l=>this.localDelay(
    l),onLost:()=>{c.expire("info"),s()}}});return c}addConfirmation(){let{plan:e,transport:n,now:r,changed:o,unchanged:s}=this.props,i=n.confirmQuery(a=>{let d=a.replicas===
    this.confirmed?.replicas&&a.replicas>=e.minReplicas;return this.confirmed=a,d&&!e.detectNodeLoss});return new Tt({connection:a=>n.toServer(e.me,"confirm",a),seen:this.
    confirmSeen,queries:{confirm:i},now:r,changed:o,unchanged:s,connectedOnly:!0,reconnectPause:a=>this.localDelay(a)})}addSentinel(e){let{plan:n,transport:r,now:o,
    changed:s,unchanged:i}=this.props,a=dl();this.sentinels.set(e,a);let d=n.hasSentinel&&e===n.nearest;return new Tt({connection:c=>r.toSentinel(e,c),seen:a,queries:r.
    sentinelQueries(e,a),now:o,changed:s,unchanged:i,isRemote:!d,reconnectPause:()=>this.sentinelPause??(d?50:Ls)})}localDelay(e){return cl(this.ownProcess,this.goneSince,
    e)}};function ll(t,e){return t===void 0||e===void 0?t??e:Math.min(t,e)}var Cr=class{constructor(e,n){this.now=e;this.changed=n}now;changed;map=new Map;at=new Map;set(e,n){if(e===void 0)return;let r=this.now();this.map.set(e,n),this.
    at.set(e,r);for(let[o,s]of this.at){if(this.at.size<=200&&r-s<3e4)break;this.at.delete(o),this.map.delete(o)}this.changed()}ofSeveral(e,n){let r=n,o="done";return s=>{
    s!=="done"&&o!=="failed"&&(o=s),--r===0&&this.set(e,o)}}};var Lr=class{needs={};steady=!1;decideAt=Number.NEGATIVE_INFINITY;decided({needs:e,again:n},r,o){this.needs=e,this.steady=ka(e,n),this.decideAt=Math.min(o,r+n)}get isSteadyState(){
    return this.steady}onlyPolls(e,n){return this.steady&&!n&&!He(this.decideAt,1e3,e)}sleepsUntil(e,n,r){let o=Math.min(this.decideAt,n);return r?Math.min(o,e+250):
    o}};var Dr=class{constructor(e){this.props=e;let{host:n,plan:r,transport:o,observed:s,savedMemory:i}=e,{clock:a}=n,d=()=>a.now(),c=()=>this.changed();this.results=new Cr(
    d,c),this.peers=new Nr({plan:r,transport:o,now:d,changed:c,unchanged:()=>this.unchanged()}),this.incarnation=e.incarnation&&new xr(e.incarnation,()=>this.observed,
    d,c),this.observed={...s,now:d(),realNow:a.realNow(),plan:r,servers:this.peers.servers,sentinels:this.peers.sentinels,confirmed:void 0,confirmPendingSince:void 0,
    results:this.results.map,incarnation:this.incarnation?.observed},this.memory=en(i)}props;peers;results;observed;incarnation;memory;decision;scheduler=new Lr;leases=new kr;isDue=!1;pollAt=Number.
    POSITIVE_INFINITY;wakesAt;changed(){this.isDue||(this.isDue=!0,this.props.host.defer(()=>this.runOnce()))}unchanged(){this.scheduler.isSteadyState?this.isDue||this.
    sleep(this.props.host.clock.now()):this.changed()}leaseRenewed(){let e=this.props.host.clock.now(),n=this.leases.isAwaited(e);this.leases.onRenewal(e),n?this.isDue||
    this.sleep(e):this.changed()}runOnce(){this.isDue=!1;let{host:e,decide:n=il}=this.props,{observed:r,peers:o}=this,s=e.clock.now();r.now=s,r.realNow=e.clock.realNow();
    let i=Math.min(e.observe(r,s),o.tick(s));o.setLocalProcess(r.server),r.confirmed=o.confirmed,r.confirmPendingSince=o.confirmPendingSince,r.busySince=o.busySince,
    r.lease=this.leases.lease;let a=n(r,this.memory);this.decision=a,this.memory=a.memory;for(let d of a.log)e.log(d);for(let d of a.orders)this.execute(d);e.persist(
    this.memory.durable,r),e.decided(),this.scheduler.decided(a,s,i),this.leases.expectWithin(a.needs.lease,s),this.poll(s)}execute(e){e.do==="save-incarnation"?this.
    incarnation?.save(e.record):e.do==="reply-to-feeder"?this.incarnation?.reply(e.refusal):this.props.host.execute(e)}poll(e){let{needs:n}=this.scheduler,r=this.incarnation?.
    watchPeers(n.agents!==void 0,e)??Number.POSITIVE_INFINITY;this.pollAt=Math.min(this.peers.want(n,e),r),this.sleep(e)}sleep(e){let{host:n}=this.props,r=Math.min(
    this.pollAt,this.leases.lateAt),o=Math.max(e+1,this.scheduler.sleepsUntil(e,r,this.peers.awaitsLocalReply));o!==this.wakesAt&&(this.wakesAt=o,n.clock.expect(o),
    n.sleep(o-e,()=>this.wake()))}wake(){this.wakesAt=void 0;let e=this.props.host.clock.now();e<this.leases.lateAt&&this.scheduler.onlyPolls(e,this.peers.awaitsLocalReply)?
    this.poll(e):this.runOnce()}};var Al=require("node:crypto"),Gr=require("node:fs"),El=require("node:http"),Ml=require("node:path");var pl=require("node:events"),ml=require("node:http");function ul(t,e,n){let r=new Map;t.on("connection",o=>{if(r.set(o,o.remoteAddress),o.once("close",()=>r.delete(o)),r.size<=e)return;let s=new Map;for(let[a,d]of r)
    n(a)||s.set(d,[...s.get(d)??[],a]);let[i=o]=[...s.values()].sort((a,d)=>d.length-a.length)[0]??[];r.delete(i),i.destroy()})}var Eg=128,jr=5e3,Mg=15e3,Rg=8192,Og=/^(::ffff:)?127\.|^::1$/;async function fl(t){let e={maxHeaderSize:Rg,connectionsCheckingInterval:2*jr},n=(0,ml.createServer)(
    e,(r,o)=>{let[s="/",i]=(r.url??"/").split("?",2),a=Pg(t,{path:s,query:new URLSearchParams(i),request:r,response:o});a&&sn(o,a)});return ul(n,Eg,r=>r.timeout===0),
    n.headersTimeout=jr,n.requestTimeout=jr,n.timeout=jr,await(0,pl.once)(n.listen({port:t.port,host:t.host}),"listening"),n.on("error",()=>{}),n}function Pg({get:t,
    signedPost:e={},post:n},r){let{method:o,socket:s}=r.request;if(o==="POST"&&Object.hasOwn(e,r.path))return s.setTimeout(Mg),e[r.path]?.(r);if(o==="POST"&&n)return Og.
    test(s.remoteAddress??"")?(s.setTimeout(0),n(r)):{status:403,body:"POST is only accepted from this pod"};if(o!=="GET")return{status:405,body:"method not allowed"};
    let i=Object.hasOwn(t,r.path)?t[r.path]:void 0;return i?i(r):{status:404,body:`not found; try ${Object.keys(t).join(", ")}`}}function sn(t,{status:e,body:n,contentType:r}){
    t.writeHead(e,{"Content-Type":r??"text/plain; charset=utf-8",Connection:"close"}),t.end(n.endsWith(`
    `)?n:`${n}
    `)}function Fr(t){return{status:t===void 0?200:503,body:t??"ok"}}function hl(t){return{status:200,body:t,contentType:"text/plain; version=0.0.4; charset=utf-8"}}
    function $r(t){return{status:200,body:JSON.stringify(t),contentType:"application/json"}}function Ur(t,e){return new Promise((n,r)=>{t.on("timeout",()=>t.destroy(
    new Error(`the request to ${t.host} timed out`))),t.on("error",r).on("response",n).end(e)})}var yl=["active","standby","demoted","fenced"];var Ig="redis_sentinel_heartbeat",HO=`#!lua name=${Ig}
    `;var an=/^[\w-]{1,64}$/,Tg=/^[\w.:-]{1,253}$/,_g=/^diverged-\w{1,32}\.rdb$/,xg=["loading","complete","failed"],kg=1e8,Ng=2*8192+1024;async function Br(t){let e=Buffer.
    alloc(0);for await(let r of t)if(e=Buffer.concat([e,r]),e.length>Ng)throw new Error("the message is too large");let n=e.toString("utf8");return{text:n,value:JSON.
    parse(n)}}function gl(t){let e=xt(t),n={id:ce(e,"id",an),nonce:ce(e,"nonce")},r=Hr(e,"order",["attach","record","promote","migration","site","allow-start","keep\
    -dump"]);if(r==="site")return{...n,order:r,site:wl(e.site)};if(r==="allow-start")return{...n,order:r};if(r==="keep-dump")return{...n,order:r,file:ce(e,"file",_g)};
    if(r==="record")return{...n,order:r,load:vl(e.load)};if(r==="migration")return{...n,order:r,record:bl(e.record)};if(r==="promote")return{...n,order:r,offset:et(
    e,"offset",0)};let o={host:ce(e,"host",Tg),port:et(e,"port",1,65535)};return{...n,order:r,...o,source:ce(e,"source"),discard:e.discard===!0}}function js(t){let e=xt(
    t);return{phase:Hr(e,"phase",gr),...e.id!==void 0&&{id:ce(e,"id",an)},...e.load!==void 0&&{load:vl(e.load)},...e.promotedOffset!==void 0&&{promotedOffset:et(e,"\
    promotedOffset",0)},...e.migration!==void 0&&{migration:bl(e.migration)},...e.hasReceived===!0&&{hasReceived:!0},...e.site!==void 0&&{site:wl(e.site)}}}function Sl(t){
    return{...js(t),version:1,nonce:ce(xt(t),"nonce",an)}}function vl(t){let e=xt(t),n={source:ce(e,"source"),state:Hr(e,"state",xg)};return e.problem===void 0?n:{...n,
    problem:ce(e,"problem")}}function wl(t){let e=xt(t);return{version:et(e,"version",1),role:Hr(e,"role",yl),term:et(e,"term",1,kg),...e.pair!==void 0&&{pair:ce(e,
    "pair",an)},...e.follows!==void 0&&{follows:ce(e,"follows",an)},...e.syncedAt!==void 0&&{syncedAt:et(e,"syncedAt",0)},...e.isForced===!0&&{isForced:!0}}}function bl(t){
    let e=xt(t);return{...e,version:et(e,"version",0)}}function xt(t){if(typeof t=="object"&&t!==null)return t;throw new Error("expected a JSON object")}function ce(t,e,n=/^/){
    let r=t[e];if(typeof r=="string"&&n.test(r))return r;throw new Error(`'${e}' is missing or invalid`)}function Hr(t,e,n){let r=n.find(o=>o===t[e]);if(r!==void 0)
    return r;throw new Error(`'${e}' must be one of ${n.join(", ")}`)}function et(t,e,n,r=Number.MAX_SAFE_INTEGER){let o=t[e];if(typeof o=="number"&&Number.isInteger(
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
  name: application-agent-c1347cb9
data:
  agent.cjs.part2: |
    o)&&o>=n&&o<=r)return o;throw new Error(`'${e}' must be an integer from ${n} to ${r}`)}var Cg=3e3,Lg=1e3;function dn(t){let e=Rl(t);if((0,Gr.existsSync)(e))try{return js(JSON.parse((0,Gr.readFileSync)(e,"utf8")))}catch(n){throw new Error(`volume: ${e}\
     is unreadable (${n.message}). Copy it from another server.`)}}function Rl(t){return(0,Ml.join)(t,"incarnation.json")}var Yr=class{constructor(e,n){this.context=
    e;this.enqueue=n;this.mayReceive=e.settings.mayReceive,this.isSite=e.settings.isSite,this.isFormerSite=e.settings.isFormerSite,this.stored=dn(e.settings.dataDir)}context;enqueue;mayReceive;isSite;isFormerSite;stored;randomId(){
    return(0,Al.randomBytes)(8).toString("hex")}save(e,n){let r=Rl(this.context.settings.dataDir),o=`${JSON.stringify(e)}
    `;this.enqueue(()=>Ye(r,o).then(()=>n(!0),s=>{this.context.log(h("error",{},`volume: ${r} cannot be written: ${s.message}`)),setTimeout(()=>n(x(r)===o),Lg)}))}fetch(e,n,r){
    this.requestStatus(e,n).then(r,()=>r())}async requestStatus(e,n){let{endpointOf:r,settings:o}=this.context,s=r?.(e,o.agentPort).host??e,i=n===void 0?vt:`${vt}?a\
    fter=${n}`,a=AbortSignal.timeout(Cg),d=await Ur((0,El.request)({host:s,port:o.agentPort,path:i,signal:a}));if(d.statusCode===200)return Sl((await Br(d)).value);
    d.resume()}};var ql=require("node:fs"),Vs=require("node:path");var Ol=require("node:timers/promises"),Fs=class{constructor(e,n){this.firstMs=e;this.maxMs=n;this.delayMs=e}firstMs;maxMs;delayMs;async wait(e){let{delayMs:n}=this;
    this.delayMs=Math.min(2*n,this.maxMs),await(0,Ol.setTimeout)(n,void 0,{signal:e})}reset(){this.delayMs=this.firstMs}};async function Pl(t,e){let{delayMs:n,maxDelayMs:r=n,
    timeoutMs:o=Number.POSITIVE_INFINITY,signal:s,onError:i}=e,a=performance.now()+o,d=new Fs(n,r);for(let c=1;;c++){try{return await t()}catch(l){if(performance.now()>
    a)throw l;i?.(l,c)}await d.wait(s)}}var le=require("node:fs"),_l=require("node:path");var cn=class{constructor(e,n,r,o,s){this.prepare=o;this.changed=s;this.at=(0,_l.join)(e,n),this.process={state:"absent",since:r}}prepare;changed;process;at;waiting;running;preparing;prepared;stamp="";get waits(){
    return this.process.state==="waiting"?this.waiting:void 0}get runs(){return this.process.state==="running"?this.running:void 0}lastExit(){let e=/^(\S+) (\d+)$/m.
    exec(x(`${this.at}.ended`)??"");return e?{token:e[1],status:Number(e[2])}:void 0}poll(e){let n=`${Tl(`${this.at}.waiting`)} ${Tl(`${this.at}.running`)}`;if(n!==
    this.stamp){this.stamp=n,this.waiting=Il(`${this.at}.waiting`),this.running=Il(`${this.at}.running`)?.token;let{waiting:r}=this;r&&r.token!==this.preparing&&(this.
    preparing=r.token,this.prepareFor(r))}this.settle(e)}order(e,n){let r=(0,le.openSync)(`${this.at}.orders`,le.constants.O_RDWR|le.constants.O_NONBLOCK);try{(0,le.writeSync)(
    r,`${e} ${n}
    `)}finally{(0,le.closeSync)(r)}}async prepareFor(e){await this.prepare(e),this.prepared=e.token,this.changed()}settle(e){let n=this.waiting?this.prepared===this.
    waiting.token?"waiting":"absent":this.running?"running":"absent";n!==this.process.state&&(this.process.state=n,this.process.since=e)}};function Il(t){let[e,n=""]=(x(
    t)??"").split(`
    `);return e?{token:e,version:n}:void 0}function Tl(t){let e=(0,le.statSync)(t,{throwIfNoEntry:!1});return e?`${e.ino}:${e.mtimeMs}`:"-"}var Cl=require("node:fs"),Wr=require("node:fs/promises"),ln=require("node:path");var xl=require("node:net");var kl={canonical:t=>t,like:(t,e)=>e,isFormer:()=>!1};function Nl(t,e,n,r={}){let o=new Map,s=new Map;for(let a of["servers","sentinels"])for(let[d,c]of n[a].entries()){
    let l=me(t[a][d]);o.set(l,c).set(e[a][d],c),s.set(c,l)}let i=new Map(Object.entries(r).filter(([a])=>!o.has(a)));for(let[a,d]of i)o.set(a,o.get(me(d))??a);return{
    isFormer:a=>i.has(a),canonical:a=>o.get(me(a))??a,like:(a,d)=>a!==void 0&&(0,xl.isIP)(a)===0?s.get(d)??d:d}}function Ll(t,e,n,{canonical:r}=kl){let o=(0,ln.join)(t,"sentinel"),{master:s,...i}=jn(x((0,ln.join)(o,"sentinel.conf")),e);return{master:s===void 0?void 0:Dg(s,
    x(On(t)),n,r),...i,hadData:(0,Cl.existsSync)(fe(t,"had-data"))}}function Dg(t,e,n,r){for(let s of(e??"").split(`
    `)){let[i,a]=s.split(" ");if(a===t)return n[Number(i)]}let o=r(t);return n.includes(o)?o:void 0}async function Dl(t){let e=(0,ln.join)(t,"sentinel");for(let n of await(0,Wr.readdir)(
    e))/^sentinel\.conf[-.].+/.test(n)&&await(0,Wr.rm)((0,ln.join)(e,n),{force:!0})}var _=require("node:fs/promises"),Y=require("node:path");function $s(t){let e=/^(?:REDIS0?|VALKEY)(\d{3})/.exec(t.toString("latin1",0,9));return e?{magic:t[0]===82?"REDIS":"VALKEY",version:Number(e[1]),writer:jg(t)}:void 0}
    function jg(t){let e=9;for(;t[e]===250;){let n=jl(t,e+1),r=n&&jl(t,n.end);if(!r)return;if(n.text==="redis-ver")return`Redis ${r.text}`;if(n.text==="valkey-ver")
    return`Valkey ${r.text}`;e=r.end}}function jl(t,e){let n=t[e];if(n===void 0)return;if(n<64)return{text:t.toString("latin1",e+1,e+1+n),end:e+1+n};let r=[1,2,4][n-
    192];return r===void 0?void 0:{text:"",end:e+1+r}}function Fl(t){let e=/^(Redis|Valkey) server v=((\d+)\.(\d+)\S*)/i.exec(t);if(!e)return;let n=/^valkey/i.test(
    e[1])?"valkey":"redis",r=`${n==="redis"?"Redis":"Valkey"} ${e[2]}`;return{engine:n,major:Number(e[3]),minor:Number(e[4]),name:r}}var Fg=80;function $g({engine:t,
    major:e,minor:n}){return t==="valkey"?11:e===8&&n===6?13:e>8||e===8&&n>0?Number.POSITIVE_INFINITY:e===8||n>=4?12:n>=2?11:10}function $l(t,e,n){if(Ug(e,n))return;
    let r=e.writer??"another engine";return`${t} was written by ${r} (format ${e.version}), which ${n.name} cannot read. Go back to ${r} or newer, or give this pod \
    an empty volume so that it syncs from the master`}function Ug({magic:t,version:e},n){return t==="REDIS"?e<=$g(n):n.engine==="redis"||n.major<9?!1:n.major>9||e<=
    Fg}var Vg=65536,kt="dump.rdb",Bg=/^temp-.*\.(rdb|aof|manifest)$/,Hg=255,Yg=9,qr=class{constructor(e,n,r=!1){this.dataDir=e;this.persistent=n;this.snapshots=r;this.
    dir=(0,Y.join)(e,"redis")}dataDir;persistent;snapshots;dir;async freeSpace(){await Us(this.dir)}async inspect(e,n,r){let o=await this.removeLeftovers();if(this.
    snapshots)return{...await this.inspectSnapshot(e,n),removed:o};let s=(0,Y.join)(this.dir,yt),i=(await(0,_.readdir)(s).catch(()=>[])).sort(),a=await Bl(s,i),d=await Ue(
    fe(this.dataDir,"first-start"));if(!(this.persistent&&await Hl(s,i)))return{data:{there:!1,firstStart:d,position:Le},fingerprint:a,removed:o};let l=await Yo(s,i).
    catch(()=>{}),u=await(0,_.readFile)(fe(this.dataDir,"outdated"),"utf8").catch(()=>{}),p=u!==void 0&&u===(l?.base??""),f=u!==void 0&&!p||!await Ue(fe(this.dataDir,
    "incomplete")),y=l?await Vl(s,l,e,Ul(n,a)?n:void 0):{fault:"the manifest of the append-only files is missing or unreadable"},S=f&&l&&!y?await Ta(s,l,r):Le;return{
    data:{there:f,firstStart:d,position:S,...p&&{outdated:p},...y},fingerprint:a,removed:o}}async inspectSnapshot(e,n){let r=[kt],o=await Bl(this.dir,r),s=await Ue(
    (0,Y.join)(this.dataDir,"redis.first-start"));if(!await Hl(this.dir,r))return{data:{there:!1,firstStart:s,position:Le},fingerprint:o};let i=!await Ue((0,Y.join)(
    this.dataDir,"redis.incomplete")),a={manifest:kt,base:kt,increments:[]},d=await Vl(this.dir,a,e,Ul(n,o)?n:void 0);return{data:{there:i,firstStart:s,position:i&&
    !d?lt:Le,...d},fingerprint:o}}async setAside(){let e=this.snapshots?kt:yt,n=(0,Y.join)(this.dir,`${e}.damaged`);return await(0,_.rm)(n,{recursive:!0,force:!0}),
    await(0,_.rename)((0,Y.join)(this.dir,e),n),await(0,_.rm)(fe(this.dataDir,"outdated"),{force:!0}),n}async restoreSetAside(){let e=(0,Y.join)(this.dir,this.snapshots?
    kt:yt),n=`${e}.damaged`;if(!await Ue(n))return;let r=await Ue(fe(this.dataDir,"incomplete"));if(!(await Ue(e)&&!r))return await(0,_.rm)(e,{recursive:!0,force:!0}),
    await(0,_.rename)(n,e),e}async removeLeftovers(){let e=[];for(let n of[this.dir,(0,Y.join)(this.dir,yt)])for(let r of await(0,_.readdir)(n).catch(()=>[])){let o=!this.
    persistent&&n===this.dir&&r===kt;if(!Bg.test(r)&&!o)continue;let s=(0,Y.join)(n,r),{size:i}=await(0,_.stat)(s);await(0,_.rm)(s,{force:!0}),e.push(`${r}(${i})`)}
    return e}};async function Us(t){let e=(0,Y.join)(t,".room");try{await(0,_.mkdir)(t,{recursive:!0,mode:448}),await(0,_.writeFile)(e,Buffer.alloc(Vg))}catch(n){let{
    code:r}=n;throw new Error(`volume: ${t} cannot be written by uid ${process.getuid?.()} (${r}), so nothing was started. Check whether the volume is read-only or \
    full, or the pod lacks fsGroup`)}finally{await(0,_.rm)(e,{force:!0}).catch(()=>{})}}function Ul(t,e){return t!==void 0&&(t.fingerprint??e)===e}async function Vl(t,e,n,r){
    let{base:o,increments:s,manifest:i}=e;for(let c of o===void 0?s:[o,...s])if(!await Ue((0,Y.join)(t,c)))return{fault:`${c} is missing, although ${i} lists it`};let a=o&&
    await Gg(t,o,n);if(a)return{fault:a,foreign:!0};let d=o&&await Wg(t,o);if(d)return{fault:d};if(r)return{fault:`the data files could not be loaded (exit status ${r.
    status}; see the log of the redis container)`}}async function Gg(t,e,n){let r=$s(await nr((0,Y.join)(t,e),0,512)),o=Fl(n);return r&&o?$l(e,r,o):void 0}async function Wg(t,e){
    let n=(0,Y.join)(t,e),{size:r}=await(0,_.stat)(n);if(r===0)return`${e} is empty`;if(!($s(await nr(n,0,512))!==void 0))return;let[s]=await nr(n,Math.max(0,r-Yg),
    1);return s===Hg?void 0:`${e} is truncated`}async function Bl(t,e){let n=[];for(let r of e){let o=await(0,_.stat)((0,Y.join)(t,r)).catch(()=>{});o&&n.push(`${r}\
    :${o.size}:${Math.floor(o.mtimeMs)}`)}return n.join(" ")}async function Hl(t,e){for(let n of e){let r=await(0,_.stat)((0,Y.join)(t,n)).catch(()=>{});if(r&&r.size>
    0)return!0}return!1}async function Ue(t){return(0,_.access)(t).then(()=>!0,()=>!1)}var Gl=require("node:path");var Nt=class{path;text;constructor(e){this.path=(0,Gl.join)(e,"agent.json"),this.text=x(this.path)??"{}"}read(){try{return JSON.parse(this.text)}catch{return{}}}write(e){
    let n=JSON.stringify(e);n!==this.text&&($(this.path,n),this.text=n)}};var qg=5e3,Wl="start",Kl=128,Kg=[4,6,7,8,11].map(t=>Kl+t),Kr=class{constructor(e,n,r,o){this.context=e;this.facts=n;this.waiting=r;this.isServerConnected=o;let{
    settings:s,clock:i}=e,{runDir:a}=s,d=()=>e.changed();this.volume=new qr(s.dataDir,s.persistent,s.snapshots),this.redis=new cn(a,"redis",i.now(),c=>this.prepareServer(
    c),d),this.sentinel=new cn(a,"sentinel",i.now(),()=>this.prepareSentinel(),d),this.sentinelState=this.readSentinelState(),this.stateFile=new Nt(a),this.saved=this.
    stateFile.read()}context;facts;waiting;isServerConnected;redis;sentinel;volume;data={there:!1,firstStart:!1,position:Le};sentinelState;stateFile;saved;startedHere;poll(e){
    this.redis.poll(e),this.sentinel.poll(e)}started({token:e,aside:n}){this.startedHere=e,this.write({...this.saved,server:{token:e,data:this.data,loaded:!1,aside:n}})}get hasStarted(){
    return this.startedHere!==void 0&&this.startedHere===this.redis.runs}loadState(){let{durable:e={},server:n,sentinelToken:r}=this.saved,o=n!==void 0&&n.token===this.
    redis.runs,s=r!==void 0&&r===this.sentinel.runs;o&&(this.data=n.data);let{patient:i,...a}=e,d=s?i:!0,c=this.sentinel.runs!==void 0&&d!==void 0;return{...o&&a,...c&&
    {patient:d}}}saveState(e,n){let{saved:r}=this,{server:o}=r,s=this.redis.runs,i=this.sentinel.runs??r.sentinelToken;if(o&&o.token===s&&!o.loaded){let l=n.servers.
    get(n.plan.me);l?.info?.loading===!1&&l.infoAt>=n.server.since&&(o={...o,loaded:!0})}else s!==void 0&&o?.token!==s&&(o={token:s,data:this.data,loaded:!0});let a=o?.
    loaded===!0&&o.token===s;a&&this.waiting.clear(Wl);let d=a?void 0:r.blameless;(!(o===r.server&&i===r.sentinelToken)||e!==r.durable||d!==r.blameless)&&this.write(
    {...r,durable:e,server:o,sentinelToken:i,blameless:d})}write(e){this.saved=e;try{this.stateFile.write(e),this.waiting.clear("notes")}catch(n){this.waiting.set("\
    notes",`volume: ${n.message}`,"error")}}async prepareServer(e){let{settings:n,log:r}=this.context;B((0,Vs.join)(n.runDir,"hand-over.asked"));let o=this.exitedEarly();
    if(o!==void 0){let s=`the server exited with status ${o} before it was ready. See the log of the redis container`;this.waiting.set(Wl,s,"error")}await this.retryUntilSuccess(
    "server",async()=>{await this.volume.freeSpace();let s=this.failedToLoad(o);s!==void 0&&this.saved.server?.aside&&await this.restoreSetAside();let i=this.saved.
    blameless?void 0:s,a=i===void 0?this.saved.failure:{status:i},d=dn(n.dataDir)?.id,{data:c,fingerprint:l,removed:u}=await this.volume.inspect(e.version,a,d);i!==
    void 0&&this.write({...this.saved,failure:{status:i,fingerprint:l}}),u.length>0&&r(h("leftovers-removed",{files:u.join(",")})),c.fault!==void 0&&r(h("data-unrea\
    dable",{},c.fault)),this.data=c})}exitedEarly(){let e=this.redis.lastExit(),{server:n}=this.saved;return!n||e?.token!==n.token||n.loaded?void 0:e.status>0&&e.status<
    Kl||Kg.includes(e.status)?e.status:void 0}failedToLoad(e){if((0,ql.existsSync)(Pn(this.context.settings.runDir)))return this.isServerConnected()?void 0:e}async restoreSetAside(){
    let{server:e}=this.saved,n=await this.volume.restoreSetAside();e&&n!==void 0&&(e.data.there&&await this.facts.write("incomplete",!1),this.context.log(h("put-bac\
    k",{files:n,reason:"ends-without-them-too"})));let r={blameless:!0,failure:void 0};this.write({...this.saved,...r,server:e&&{...e,aside:!1}})}async prepareSentinel(){
    let{dataDir:e}=this.context.settings;await this.retryUntilSuccess("sentinel",async()=>{await Us((0,Vs.join)(e,"sentinel")),await Dl(e),this.sentinelState=this.readSentinelState()})}async retryUntilSuccess(e,n){
    await Pl(n,{delayMs:qg,onError:({message:o})=>this.waiting.set(e,o,"error")}),this.waiting.clear(e)}readSentinelState(){let{settings:e,plan:n,memberNames:r}=this.
    context;return Ll(e.dataDir,e.masterName,n.servers,r)}};var Xg=6e4,Xl=5e3,Qg=1e3,Jg=500,zg=1e3,Xr=class{constructor(e,n){this.context=e;this.servers=n}context;servers;aheadMs;isSkewed=!1;dueAt=Number.NEGATIVE_INFINITY;tick(e){
    return He(this.dueAt,Xl,e)&&(this.dueAt=e+(this.aheadMs===void 0?Xl:Xg),this.compare()),this.dueAt}async compare(){let{plan:e,log:n}=this.context,[r,...o]=await Promise.
    all([e.me,...e.servers.filter(i=>i!==e.me)].map(i=>this.query(i)));this.aheadMs=Zg(r,o);let s=Math.abs(this.aheadMs??0)>=zg;s!==this.isSkewed&&n(s?h("clock-off",
    {aheadMs:Math.round(this.aheadMs??0)}):h("clock-right")),this.isSkewed=s}query(e){return new Promise(n=>{let r=this.servers.link(e);if(!r)return n(void 0);let o=Date.
    now();r.ask(["INFO","server"],s=>{let i=Date.now(),a=s.kind==="reply"&&typeof s.reply=="string"?s.reply:"",d=Number(Be(a).get("server_time_usec"))/1e3,c=i>=o&&i-
    o<=Jg;n(c&&Number.isFinite(d)?d-(o+i)/2:void 0)},Qg)})}};function Zg(t,e){let n=e.filter(i=>i!==void 0);if(t===void 0||n.length===0)return;let r=[t,...n].sort((i,a)=>i-
    a),[o=t,s=t]=[r[r.length-1>>1],r[r.length>>1]];return Math.abs(t-o)>Math.abs(t-s)?t-o:t-s}var Ql=require("node:path");var eS=6e4,tS=65536,Qr=class{constructor(e,n,r){this.context=e;this.planned=n;this.redis=r}context;planned;redis;status;isLow=!1;schedule=new F(eS);tick(e){return this.
    schedule.isUp(e)&&this.check(),this.schedule.due}check(){let{settings:e,log:n}=this.context,r=x((0,Ql.join)(e.runDir,"redis.limit"))??"",{planned:o}=this,s=Number(
    r),i=s<=o-tS;this.status=/^\d+\n$/.test(r)?{limit:s,planned:o,isLowered:i}:void 0;let a=this.status?.isLowered===!0;a&&!this.isLow&&n(h("memory-limit-lowered",{
    limitBytes:s,plannedBytes:o})),this.isLow=a;let d=this.redis.runs;if(d!==void 0)try{this.redis.order("limit",d)}catch{}}};var nS=["+switch-master","+sdown","-sdown","+odown","-odown","+try-failover","+promoted-slave","+failover-end","+failover-state-reconf-slaves"],rS=1e3,oS=1e4,Jr=class{link;attemptAt=-1/0;pinging=!1;constructor(e,n,r){
    let{setup:o=[]}=e,s=typeof o=="function"?o():o;this.link=new he({...e,setup:[...s,["SUBSCRIBE",...n]],onPush:r})}tick(e){let n=this.link.connectedSince===void 0?
    rS:oS;return e<this.attemptAt+n?this.attemptAt+n:(this.pinging&&this.link.abort(),this.attemptAt=e,this.pinging=!0,this.link.ask(["PING"],()=>{this.pinging=!1}),
    e+n)}};function Jl(t,e){let{settings:n,plan:r,sentinelPasswords:o,endpointOf:s,clock:i}=t,a={host:r.hasSentinel?n.local:r.nearest,port:n.sentinelPort,keys:at(n,
    o),endpointOf:s,now:()=>i.now()};return new Jr(a,nS,e)}function zl(t,e){let{settings:n,plan:r,memberNames:o}=t;return new Jr(Qe(t,n.local,"lease-events"),[Wt],s=>{
    sS(s,r.servers,o)&&e()})}function sS(t,e,n){let[,r,o]=t;return r===Wt&&typeof o=="string"&&e.includes(n.canonical(o))}var Zl=require("node:path");var zr=class{constructor(e){this.context=e}context;cpu;links=new Map;reported=new Map;cpuBefore;connection(e,n){let{settings:r,sentinelPasswords:o,tlsStore:s,endpointOf:i,
    clock:a}=this.context,d=this.isOwn(e),c={host:d?r.local:e,port:r.sentinelPort,keys:at(r,o),endpointOf:i,now:()=>a.now(),setup:s&&d?()=>iS(r.dataDir):void 0,onReady:d?
    ()=>this.setDebug():void 0},l=new pt(c,n);return this.links.set(e,l.link),l}link(e){return this.links.get(e)}reportedBy(e){let n=this.reported.get(e);return n||
    (n={},this.reported.set(e,n)),n}isOwn(e){let{plan:n}=this.context;return n.hasSentinel&&e===n.nearest}queries(e,n){let r=this.isOwn(e),o=this.reportedBy(e),{masterName:s}=this.
    context.settings,{canonical:i,isFormer:a}=this.context.memberNames,d=["SENTINEL","MASTER",s],c=["SENTINEL","GET-MASTER-ADDR-BY-NAME",s],l=!1;return{view:{commands:()=>l?
    [c,d]:[d],take:(u,p,[m])=>{let{master:f,configEpoch:y,failoverState:S,heardMs:v,downAfterMs:M}=pe(u);if(f.host==="")return!1;let T=Pe=>f.flags.includes(Pe),Q=l;
    if(l=T("failover_in_progress"),l&&!Q)return"again";o.master=vn(m??null)?.host??f.host,o.port=f.port;let j={master:i(o.master),epoch:y,subjectivelyDown:T("s_down"),
    objectivelyDown:T("o_down"),failoverInProgress:T("failover_in_progress"),elected:T("failover_in_progress")&&S!=="wait_start",met:f.id!=="",heardMs:v,downAfter:M,
    hasLinkedReplica:n.view?.hasLinkedReplica},V=Ca(j,n.view);return n.view=j,n.viewAt=p,V?"same":!0}},replicas:{commands:()=>[["SENTINEL","REPLICAS",s]],take:(u,p)=>{
    if(!U(u))return!1;let m=st(u).toSorted((f,y)=>Number(a(y.host))-Number(a(f.host)));return o.replicas=m.map(({host:f})=>f),n.replicas=new Map(m.map(({host:f,flags:y,
    reportedMaster:S})=>[i(f),[...y,...S?[Tr]:[]].join(",")])),n.replicasAt=p,r&&n.view&&(n.view={...n.view,hasLinkedReplica:m.some(({linkUp:f})=>f)}),!0}},...r&&{cpu:{
    commands:()=>[["INFO","cpu"]],take:u=>this.takeCpu(u)}}}}setDebug(){let{settings:e,plan:n,sentinelPasswords:r,log:o}=this.context,{sentinelDebug:s}=e;this.links.
    get(n.nearest)?.ask(["SENTINEL","DEBUG",...s],i=>{i.kind==="error"&&o(h("error",{},`SENTINEL DEBUG ${s.join(" ")} was refused: ${r.redacted(i.message)}`))})}takeCpu(e){
    let n=Be(typeof e=="string"?e:""),r=Number(n.get("used_cpu_sys"))+Number(n.get("used_cpu_user"));if(!Number.isFinite(r))return!1;let{clock:o}=this.context,s=o.realNow(),
    i=this.cpuBefore;return this.cpuBefore={realAt:s,ms:r*1e3},i&&this.cpuBefore.ms>=i.ms&&s>i.realAt&&(this.cpu={at:o.now(),percent:(this.cpuBefore.ms-i.ms)/(s-i.realAt)*
    100}),this.cpu!==void 0&&this.cpu.percent<ts?"same":!0}};function Bs(t){let e=x((0,Zl.join)(t,"sentinel","sentinel.conf"))??"";return Tn(/^tls-cert-file .*$/m.exec(
    e)?.[0]??"")}function eu(t){let e=t.split(`
    `).filter(n=>/ user=(agent|default) /.test(n));return/ name=agent-tls\.([0-9a-f]{16}) /.exec(e.join(`
    `))?.[1]}function iS(t){let e=Bs(t);return e===void 0?[]:[["CLIENT","SETNAME",`agent-tls.${e}`]]}var Zr=class{constructor(e){this.context=e;this.servers=new Bn(e),this.sentinels=new zr(e)}context;servers;sentinels;toServer(e,n,r){return this.servers.connection(
    e,n,r)}toSentinel(e,n){return this.sentinels.connection(e,n)}serverQueries(e,n){let{plan:r,memberNames:o}=this.context,s=r.hasServer&&e===r.me;return{...Da(n,o),
    ...s&&{clients:this.servers.clientsQuery()}}}confirmQuery(e){return ja(this.context.plan,e)}sentinelQueries(e,n){return this.sentinels.queries(e,n)}};var aS=["switched","proclaimed"],eo=class{decisions=new Map;silences=0;longestSilenceMs=0;failovers=0;lastFailover;masterSince;counted=!1;count({name:e,fields:n}){
    aS.includes(e)&&(this.failovers++,this.lastFailover={at:Date.now(),reason:`${n.reason??e}`}),this.decisions.set(e,(this.decisions.get(e)??0)+1)}silence(e,n){let r=e===
    void 0?0:n-e;if(r<500){this.counted=!1;return}this.counted||this.silences++,this.counted=!0,this.longestSilenceMs=Math.max(this.longestSilenceMs,r)}role(e){e!==
    "master"?this.masterSince=void 0:this.masterSince??=Date.now()}};var ou=require("node:crypto"),su=require("node:fs"),Hs=require("node:path"),iu=require("node:timers/promises");var tu=require("node:http"),nu=require("node:stream/consumers");var dS=3e3;async function Ct({local:t,agentPort:e}){return(0,nu.text)(await Ur((0,tu.request)({host:t,port:e,path:"/status",timeout:dS})))}var au="switchover.json",ru=4e4,cS=250;async function du(t,e){if(!/^\d{1,15}( \d{1,3})?$/.test(e.join(" ")))throw new Error("usage: agent.cjs switchover EPOCH [\
    ORDINAL]");let[n=0,r]=e.map(Number),o=(0,ou.randomUUID)(),s=(0,Hs.join)(t.runDir,au);if(!lS(s,JSON.stringify({id:o,epoch:n,to:r,unixMs:Date.now()})))return{id:o,
    outcome:"refused",reason:"the agent has not read an earlier request yet"};let i=performance.now();for(;performance.now()-i<ru;){await(0,iu.setTimeout)(cS);let d=(await Ct(
    t).then(ii,()=>{}))?.switchovers?.find(c=>c.id===o);if(d)return d;if(performance.now()-i>5e3&&x(s)?.includes(o))return B(s),{id:o,outcome:"refused",reason:"the \
    agent did not read the request in time"}}throw new Error(`The agent reported no result within ${ru/1e3} s. It may have been restarted.`)}function cu(t,e){let n=(0,Hs.join)(
    t,au),r=x(n);if(r!==void 0)try{B(n);let{id:o,epoch:s,to:i,unixMs:a}=JSON.parse(r);return typeof o=="string"&&[s,i??0,a].every(Number.isSafeInteger)?{id:o,epoch:s,
    to:i,madeAt:e-Math.abs(Date.now()-a)}:void 0}catch{return}}function lS(t,e){let n=`${t}.${process.pid}`;ee(n,e);try{return(0,su.linkSync)(n,t),!0}catch(r){if(r.
    code!=="EEXIST")throw r;return!1}finally{B(n)}}var hu=require("node:fs"),Gs=require("node:net"),yu=require("node:path");var uu=5e3,lu=1e4,uS=3e4,pS=6e4;function pu(){return{lookedAt:Number.NEGATIVE_INFINITY}}function mu(t,e){let{current:n,lookedAt:r,now:o}=t;if(e.settled===n&&!t.
    announcesAddresses)return{memory:e,orders:[],why:"in use"};if(r<=e.lookedAt)return{memory:e,orders:[{do:"look"}],why:"checking which processes use the certifica\
    te"};let s={...e,lookedAt:r},i=[{do:"look"}],a=[],d=!t.hasServer||t.server===n;t.hasServer&&t.server!==void 0&&!d&&i.unshift({do:"load"});let c=t.own===void 0?void 0:
    t.sentinels[t.own];if(c===void 0||c.id===n&&!t.announcesAddresses)return d?{memory:{settled:n,lookedAt:r},orders:[],log:[h("certificate-in-use",{id:n})],why:"in\
     use"}:{memory:s,orders:i,log:a,why:"the server is loading the certificate"};if(c.id===void 0)return{memory:s,orders:i,log:a,why:"the local Sentinel's certifica\
    te is unknown"};let{endedAt:u}=e;if(u!==void 0&&o-u<pS)return{memory:s,orders:i,log:a,why:"the local Sentinel is restarting"};let p=mS(t,t.own);if(p!==void 0)return{
    memory:{...s,turnSince:void 0},orders:i,log:a,why:p};let m=e.turnSince??r,f=c.id===n?lu*(1+t.own):lu,S=t.sentinels.every((M,T)=>T===t.own||fu(M))?f:uS;if(r-m<S)
    return{memory:{...s,turnSince:m},orders:i,log:a,why:"the local Sentinel restarts next"};let v=c.id===n?"tells-addresses":"new-certificate";return{memory:{...s,turnSince:void 0,
    endedAt:o},orders:[{do:"end-sentinel"},...i],log:[h("ended-sentinel",{reason:v,id:n})],why:"the local Sentinel is restarting"}}function mS({sentinels:t,current:e},n){
    let r=t[n]?.untrusted!==!0,o=a=>a===n&&t[a]?.id!==e,s=t.find((a,d)=>!fu(a)&&!o(d));if(s&&r)return`waiting until ${s.address} replies and reports no member as do\
    wn`;let i=t.slice(0,n).find(({id:a,away:d})=>a!==e&&(r||!d));return i&&`waiting for its turn, after ${i.address}`}function fu({healthy:t,untrusted:e}){return t||
    e===!0}var to=class{constructor(e,n=mu){this.host=e;this.decide=n}host;decide;why="not checked yet";memory=pu();schedule=new F(uu);isPolling=!1;lookedAt=Number.NEGATIVE_INFINITY;server;sentinels=[];tick(e){
    return this.schedule.isUp(e)&&this.run(this.host.refresh(e)),this.schedule.due}run(e){let{host:n,lookedAt:r,server:o,sentinels:s}=this,{plan:i}=n,a=i.hasSentinel&&
    n.sentinelRuns?i.sentinels.indexOf(i.nearest):void 0,d=a!==void 0&&n.announcesAddresses,{hasServer:c}=i,l={now:n.now(),current:e,lookedAt:r,server:o,hasServer:c,
    sentinels:s,own:a,announcesAddresses:d},{memory:u,orders:p,log:m=[],why:f}=this.decide(l,this.memory);this.memory=u,this.why=f;for(let y of m)n.log(y);for(let y of p)
    this.execute(y)}execute(e){e.do==="load"?this.host.loadCertificate():e.do==="end-sentinel"?this.host.killSentinel():this.poll()}poll(){if(this.isPolling)return;
    this.isPolling=!0;let e=this.host.now();this.host.askCertificates((n,r)=>{this.isPolling=!1,this.server=n,this.sentinels=r,this.lookedAt=e})}};var Ws=1e3,no=864e5,fS=14*no,ro=class{constructor(e,n,r,o,s){this.context=e;this.tlsStore=n;this.transport=r;this.runs=o;this.killSentinel=s;this.stamp=this.stampNow()}context;tlsStore;transport;runs;killSentinel;driver=new to(
    this);ignored;stamp="";warnedAt=-1/0;get status(){return{why:this.driver.why,expires:new Date(this.tlsStore.current.expiresAt).toISOString(),days:Math.floor((this.
    tlsStore.current.expiresAt-Date.now())/no*10)/10,...this.ignored!==void 0&&{ignored:this.ignored}}}tick(e){return this.driver.tick(e)}get plan(){return this.context.
    plan}get sentinelRuns(){return this.runs()}get announcesAddresses(){let{plan:e,memberNames:n}=this.context,{master:r,replicas:o=[]}=this.transport.sentinels.reportedBy(
    e.nearest);return(r===void 0?o:[r,...o]).some(i=>(0,Gs.isIP)(i)!==0&&(0,Gs.isIP)(n.canonical(i))===0)}now(){return this.context.clock.now()}log(e){this.context.
    log(e)}refresh(e){return this.readFiles(),this.warn(e),this.tlsStore.current.id}readFiles(){let e=this.stampNow();if(e===this.stamp&&this.ignored===void 0)return;
    this.stamp=e;let{settings:n,log:r}=this.context,{tls:o}=n;if(!o)return;let{value:s,fault:i}=ke(o.dir,Ne(n,o));if(!s){i!==this.ignored&&r(h("certificate-ignored",
    {reason:i},"; the previous certificate stays in use")),this.ignored=i;return}if(this.ignored=void 0,s.id!==this.tlsStore.current.id)try{this.tlsStore.activate(s),
    r(h("certificate-renewed",{id:s.id,expires:new Date(s.expiresAt).toISOString()}))}catch(a){this.stamp="",r(h("error",{},`certificate: ${a.message}`))}}warn(e){let{
    expiresAt:n}=this.tlsStore.current,r=n-Date.now();if(r>fS||e-this.warnedAt<no)return;this.warnedAt=e;let o=Number((r/no).toFixed(1));this.context.log(h("certifi\
    cate-ends",{days:o,expires:new Date(n).toISOString()}))}loadCertificate(){let{plan:e,log:n}=this.context,r=Object.entries(Lo(this.tlsStore.config.dir)).flat(),o=s=>{
    s.kind==="error"&&n(h("error",{},`the server rejected the new certificate: ${s.message}`))};this.transport.servers.link(e.me)?.ask(["CONFIG","SET",...r],o,Ws)}askCertificates(e){
    let{plan:n,settings:r}=this.context,o=n.hasSentinel?n.sentinels.indexOf(n.nearest):-1,s=Promise.all(n.sentinels.map(i=>this.askSentinel(i)));Promise.all([this.askServer(),
    s,this.isOwnAccepted()]).then(([i,a,d])=>{let c=o<0?void 0:Bs(r.dataDir);e(i,a.map((l,u)=>u===o?{...l,id:c,untrusted:!d}:l))})}async askServer(){let{plan:e}=this.
    context,n=e.hasServer?this.transport.servers.link(e.me):void 0,r=n&&await Ys(n,["CONFIG","GET","tls-cert-file"]);return r?.kind==="reply"&&U(r.reply)?Tn(String(
    r.reply[1])):void 0}async isOwnAccepted(){let{plan:e,settings:n,endpointOf:r}=this.context;if(!e.hasSentinel||!r)return!0;let o=r(e.nearest,n.sentinelPort);return(await Ce(
    o,["PING"],Ws,Me)).kind!=="untrusted"}async askSentinel(e){let n=this.transport.sentinels.link(e);if(!n)return{address:e,healthy:!1,away:!0};let[r,o]=await Promise.
    all([Ys(n,["SENTINEL","MASTER",this.context.settings.masterName]),Ys(n,["CLIENT","LIST"])]);if(r.kind==="untrusted")return{address:e,healthy:!1,untrusted:!0};if(r.
    kind!=="reply")return{address:e,healthy:!1,away:!0};let{id:s,flags:i}=pe(r.reply).master,a=eu(o.kind==="reply"?String(o.reply):"");return{address:e,id:a,healthy:s!==
    ""&&i.join(",")==="master"}}stampNow(){let e=this.context.settings.tls?.dir??"";return Object.values(D).map(n=>{let r=(0,hu.statSync)((0,yu.join)(e,n),{throwIfNoEntry:!1});
    return r?`${r.ino}:${r.mtimeMs}`:"-"}).join(" ")}};function Ys(t,e){return new Promise(n=>t.ask(e,n,Ws))}var hS=2e3,gu=5e3,yS=100,oo=class{constructor(e,n,r){this.context=e;this.whenDecided=r;let{settings:o,plan:s,clock:i,tlsStore:a,listed:d,accounts:c,passwords:l,
    sentinelPasswords:u,log:p}=e;this.clock=i,this.transport=new Zr(e);let{servers:m,sentinels:f}=this.transport,y=new rr(o.dataDir);this.lifecycle=new Kr(e,y,n,()=>this.
    driver.peers.isLocalConnected);let{redis:S,sentinel:v,volume:M}=this.lifecycle,T=i.now();this.files.isUp(T)&&this.lifecycle.poll(T);let Q=this.lifecycle.loadState(),
    {data:j,sentinelState:V}=this.lifecycle,Pe={server:S.process,sentinel:v.process,data:j,sentinelState:V,promoteOrdered:!1},Ie=new Yr(e,J=>this.executor.inFiles("\
    save-incarnation",J));this.driver=new Dr({host:this,plan:s,transport:this.transport,observed:Pe,savedMemory:Q,incarnation:Ie});let{peers:ie,results:jt}=this.driver,
    fn=new qn(e,f,ie.sentinels,jt),hn=new Fn(e,S,v,M,J=>this.lifecycle.started(J));this.executor=new Wn(e,m,fn,hn,y,jt,J=>ie.expireServer(J)),this.passwordRotations=
    bd(e).map(J=>new dr(e,J,this.transport,ie.sentinels,fn));let yn=()=>v.process.state==="running",nt=()=>this.executor.execute({do:"end-sentinel"});this.renewal=a&&
    new ro(e,a,this.transport,yn,nt),this.userPasswordRotation=d&&new cr(e,d,c,this.transport),s.hasSentinel&&o.engine==="valkey"&&(this.staleVotes=new tr(e,f,yn,nt)),
    s.hasServer&&(this.clockSkew=new Xr(e,m),this.memoryLimit=new Qr(e,o.memory,S)),this.settingsGuard=new Jn(e,this.transport,{lastView:()=>ie.sentinels.get(s.nearest)?.
    view,killSentinel:nt,log:J=>this.log(J)});let go=[Jl(e,()=>ie.expireNearest()),s.detectNodeLoss&&s.hasServer&&zl(e,()=>this.driver.leaseRenewed()),...this.passwordRotations,
    this.userPasswordRotation,new sr(o,l,u,p),this.renewal,o.gatewayPort!==void 0&&new Cn(e),this.staleVotes,this.clockSkew,this.memoryLimit,this.settingsGuard,wi(o.
    runDir)&&new An(e,this.transport,{isChangingMaster:()=>this.isChangingMaster,restartSentinel:nt})];this.tasks=go.filter(J=>!!J)}context;whenDecided;clock;counters=new eo;passwordRotations;renewal;staleVotes;clockSkew;memoryLimit;userPasswordRotation;settingsGuard;decidedAt=-1/0;driver;transport;lifecycle;executor;tasks;files=new F(
    1e3);proxyCheckedAt=-1/0;stalledAt;timer;get observed(){return this.driver.observed}get memory(){return this.driver.memory}get decision(){return this.driver.decision}get incarnation(){
    let{incarnation:e}=this.driver;return e&&{driver:e,passwords:this.context.passwords}}get passwordStates(){let e=this.passwordRotations.map(({of:n,status:r})=>[n,
    r]);return{...Object.fromEntries(e),...this.userPasswordRotation?.states}}mayAdmitClients(e){return e==="sentinel"?this.observed.sentinel.state==="running":Ad(this.
    observed,this.lifecycle.hasStarted,this.stalledAt)}stalled(){this.stalledAt=this.clock.now(),this.changed()}start(){this.watchFiles(),this.driver.runOnce()}watchFiles(){
    let{settings:e,log:n}=this.context,r=({message:o})=>{n(h("polling-files",{},o)),this.files=new F(yS)};try{(0,un.watch)(e.runDir,{persistent:!1},()=>{this.files.
    makeDue(),this.changed()}).on("error",r)}catch(o){r(o)}}changed(){this.driver.changed()}onProxyCheck(){this.proxyCheckedAt=this.clock.now()}defer(e){setImmediate(
    e)}sleep(e,n){clearTimeout(this.timer),this.timer=setTimeout(n,Math.ceil(e))}observe(e,n){this.files.isUp(n)&&this.pollFiles(e,n);let r=this.files.due;for(let o of this.
    tasks)r=Math.min(r,o.tick(n));return e.sentinelCpu=this.transport.sentinels.cpu,e.clientsDisconnected=this.transport.servers.disconnected,e.isProxied=n-this.proxyCheckedAt<
    hS,e.data=this.lifecycle.data,e.sentinelState=this.lifecycle.sentinelState,r}execute(e){this.executor.execute(e)}persist(e,n){this.lifecycle.saveState(e,n)}log(e){
    this.context.log(e),this.counters.count(e)}decided(){let{observed:e}=this;if(this.decidedAt=e.realNow,e.plan.hasServer){let n=e.servers.get(e.plan.me);this.counters.
    silence(n?.pendingSince,e.now),this.counters.role(w(n,e.now-gu)?.role)}this.whenDecided()}get isChangingMaster(){let{observed:e,memory:n}=this,{failoverInProgress:r}=A(
    e,e.now-gu);return r||ve(n.handOver)||n.durable.candidate!==void 0}pollFiles(e,n){let{runDir:r}=this.context.settings;this.lifecycle.poll(n);let o=(0,un.existsSync)(
    (0,qs.join)(r,"hand-over.asked"));e.handOverAsked=o?e.handOverAsked??n:void 0,e.switchover=cu(r,e.realNow)??e.switchover,e.promoteOrdered=(0,un.existsSync)((0,qs.join)(
    r,"promote"))}};var Ks=require("node:path");var so=class{constructor(e,n,r){this.dir=n;this.users=r;this.path=(0,Ks.join)(e,"user-passwords"),this.stored=gS(x(this.path))}dir;users;path;stored;hashesOf(e){
    return this.stored[e]??[]}refresh(){let e={...this.stored},n=this.users.map(r=>{let{value:o,missing:s,fault:i}=ae((0,Ks.join)(this.dir,r));if(o===void 0)return{
    user:r,changed:!1,fault:s?"its key is not in the Secret":i};let[a]=this.hashesOf(r),d=ko(o);return d===a?{user:r,changed:!1}:(e[r]=a===void 0?[d]:[d,a],{user:r,
    changed:!0})});return n.some(({changed:r})=>r)&&($(this.path,JSON.stringify(e)),this.stored=e),n}};function gS(t){try{return JSON.parse(t??"{}")}catch{return{}}}var wu=require("node:crypto"),io=require("node:fs"),pn=require("node:path");var Su="cli-password.",SS=6e4;function bu(t,[e,n]){if(e!=="redis"&&e!=="sentinel")throw new Error("usage: agent.cjs cli-login redis|sentinel [USER]");if(!(e==="\
    redis"?t.hasServer:t.hasSentinel))throw new Error(`Pod ${t.podName} runs no ${e==="redis"?"server":"Sentinel"}.`);let r=n??(t.users?.default==="closed"?"exporte\
    r":"default"),o=vS(t,e,r);for(let{path:a,modifiedAt:d}of Au(t.runDir,new RegExp(`^${Su}`)))Date.now()-d>SS&&B(a);let s=(0,pn.join)(t.runDir,`${Su}${(0,wu.randomUUID)()}`);
    ee(s,`${o??""}
    `);let i=[...wS(t,e),...r==="default"?[]:["--user",r]];return{user:r,passwordFile:s,options:i}}function vS(t,e,n){let{users:r,usersDir:o}=t,s=o===void 0?[]:Mn(t);
    if(o!==void 0&&s.includes(n)){let{value:c,fault:l}=ae((0,pn.join)(o,n));if(c===void 0)throw new Error(`The password of user '${n}' is not available: ${l}.`);return c}
    let i=r?.default!=="closed";if(n==="default"&&i)return vu(t,e);let a=r&&Ut.find(c=>c===n);if(a)return We(vu(t,e)??"",a);let d=[...i?["default"]:[],...s,...r?["e\
    xporter"]:[]];throw new Error(`User '${n}' cannot log in. Use one of: ${d.join(", ")}.`)}function vu({passwordFile:t,sentinelPassword:e,keptDir:n},r){let o=r===
    "sentinel"?e:"same",s=typeof o=="object"?o.file:t;if(o==="none"||s===void 0)return;let i=oe.load(n,ae(s),o==="same"?"passwords":"sentinel-passwords");if(!i)throw new Error(
    "The topology's Secret has no valid password. Run status to see why.");return i.used}function wS(t,e){let n=kn(t,e)?.plain,r=n??(e==="redis"?t.redisPort:t.sentinelPort),
    o=["-h",t.local,"-p",String(r)];if(!t.tls||n!==void 0)return o;let[s]=Au(t.runDir,/^tls\.[0-9a-f]+$/).sort((a,d)=>d.modifiedAt-a.modifiedAt);if(!s)throw new Error(
    "The pod has no valid certificate yet. Run status to see why.");let i=a=>(0,pn.join)(s.path,D[a]);return[...o,"--tls","--cacert",i("ca"),"--cert",i("cert"),"--k\
    ey",i("key")]}function Au(t,e){return(0,io.readdirSync)(t).filter(n=>e.test(n)).map(n=>(0,pn.join)(t,n)).map(n=>({path:n,modifiedAt:(0,io.statSync)(n,{throwIfNoEntry:!1})?.
    mtimeMs??0}))}var ao=class{constructor(e=()=>performance.now()){this.real=e}real;stalls=0;stalledMs=0;longestStallMs=0;due=Number.POSITIVE_INFINITY;now(){return this.detectStall(
    this.real())-this.stalledMs}realNow(){return this.real()}expect(e){this.due=e+this.stalledMs}detectStall(e){let n=e-this.due-50;return n>0&&(this.stalls++,this.
    stalledMs+=n,this.longestStallMs=Math.max(this.longestStallMs,n),this.due=e),e}};var Ru={downAfter:Lt("DOWN_AFTER_MS",1,100),failoverTimeout:Lt("FAILOVER_TIMEOUT_MS",1,1e3),whenEmpty:Mu("WHEN_EMPTY",["stay-down","start"]),whenEmptyAfter:Lt("\
    WHEN_EMPTY_AFTER",1e3),whenAbandoned:Mu("WHEN_ABANDONED",["promote","promote-if-certain"]),whenAbandonedAfter:Lt("WHEN_ABANDONED_AFTER",1e3),minReplicas:{variable:"\
    MIN_REPLICAS",write:t=>t,read:t=>t.number("MIN_REPLICAS",0,99)},maxLag:Lt("MAX_LAG",1e3),strict:Eu("FENCE"),detectNodeLoss:Eu("DETECT_NODE_LOSS"),grace:Lt("GRAC\
    E",1e3,1)};function Lt(t,e,n=0){return{variable:t,write:r=>r/e,read:r=>r.number(t,n,864e5/e)*e}}function Eu(t){return{variable:t,write:e=>e?"yes":"no",read:e=>e.
    oneOf(t,["yes","no"])==="yes"}}function Mu(t,e){return{variable:t,write:n=>n,read:n=>n.oneOf(t,e)}}var Ou=Object.keys(Ru);function Pu(t){return Object.fromEntries(Ou.map(e=>[e,Ru[e].read(t)]))}function Iu(t){return Object.fromEntries(Ou.map(e=>[e,t[e]]))}var xu=require("node:net");function Tu(t,e){let n=/^(?:\[([0-9a-fA-F:.]+)\]|([^:[\],\s]+))(?::(\d{1,5}))?$/.exec(t),r=n?.[1]??n?.[2],o=Number(n?.[3]??e);return r!==void 0&&o>=1&&o<=65535?
    {host:r,port:o}:void 0}function _u({host:t,port:e}){return t.includes(":")?`[${t}]:${e}`:`${t}:${e}`}var Qs=class extends Error{constructor(n){super(`environment: ${n.join("; ")}`);this.problems=n}problems};function ku(t,e){let n=new Js(t),r=e(n);if(n.problems.
    length>0)throw new Qs(n.problems);return r}var Js=class{constructor(e){this.environment=e}environment;problems=[];has(e){return this.environment[e]!==void 0}optional(e){return this.environment[e]}text(e,n=/^[^\r\n]+$/,r="\
    a single non-empty line"){return this.checked(e,o=>n.test(o),r)}oneOf(e,n){let r=o=>n.includes(o);return this.checked(e,r,n.map(o=>`'${o}'`).join(" or "))}number(e,n,r=999999999){
    let o=s=>/^\d{1,9}$/.test(s)&&Number(s)>=n&&Number(s)<=r;return Number(this.checked(e,o,`a whole number from ${n} to ${r}`))}port(e){return this.number(e,1,65535)}path(e){
    return this.text(e,/^\/[^\r\n]*$/,"an absolute path")}passwordFile(e){let n=this.text(e,/^(none$|\/[^\r\n]*$)/,"an absolute path, or 'none'");return n==="none"?
    void 0:n}hosts(e){let n=o=>Xs(o).length>0&&Xs(o).every(bS),r=Xs(this.checked(e,n,"host names or addresses, separated by spaces"));return r.length>99&&this.problems.
    push(`${e} must name at most ${99} hosts, got ${r.length}`),r}addresses(e,n){let r=s=>s.split(",").map(i=>Tu(i.trim(),n)),o=this.checked(e,s=>r(s).every(Boolean),
    "addresses 'host:port', separated by commas");return r(o).filter(s=>s!==void 0)}checked(e,n,r){let o=this.environment[e];return o!==void 0&&n(o)?o:(this.problems.
    push(`${e} must be ${r}, ${o===void 0?"but is not set":`got '${o}'`}`),"")}};function Xs(t){return t.split(" ").filter(e=>e!=="")}function bS(t){return(0,xu.isIP)(
    t)!==0||/^[a-zA-Z0-9]([a-zA-Z0-9.-]*)$/.test(t)}function Nu(t){return ku(t,AS)}function AS(t){let e=t.oneOf("PARTS",["server sentinel","server","sentinel"]),n=e.includes("server"),r=e.includes("sentinel"),o=t.
    text("POD_NAME",/^.*-\d+$/,"a StatefulSet pod name, which ends in the ordinal"),s=Number(/\d+$/.exec(o)?.[0]??0),i=t.hosts("SERVERS"),a=t.hosts("SENTINELS"),d=t.
    oneOf("PERSISTENT",["yes","snapshots","no"]),c=(l,u)=>{u.length===0||s<u.length||t.problems.push(`${l} must name a host for ordinal ${s}, got ${u.length}: ${u.join(
    " ")}`)};return n&&c("SERVERS",i),r&&c("SENTINELS",a),{...Pu(t),namespace:t.text("NAMESPACE"),podName:o,ordinal:s,topology:t.text("TOPOLOGY"),masterName:t.text(
    "MASTER_NAME",/^[\w.-]+$/,"letters, digits, dots, dashes and underscores"),engine:t.oneOf("ENGINE",["redis","valkey"]),hasServer:n,hasSentinel:r,redisPort:t.port(
    "REDIS_PORT"),sentinelPort:t.port("SENTINEL_PORT"),agentPort:t.port("AGENT_PORT"),rolePort:t.port("ROLE_PORT"),gatewayPort:t.has("GATEWAY_PORT")?t.port("GATEWAY\
    _PORT"):void 0,podIps:t.has("GATEWAY_PORT")?t.text("POD_IPS").split(","):void 0,bind:t.text("BIND"),local:t.text("LOCAL"),servers:i,sentinels:a,quorum:t.number(
    "QUORUM",1,99),sentinelDebug:t.text("SENTINEL_DEBUG",/^\s*([A-Z-]+ \d+\s*)+$/,"pairs of a name and a number, such as 'TILT-PERIOD 5000 INFO-PERIOD 1000'").trim().
    split(/\s+/),persistent:d!=="no",snapshots:d==="snapshots",isSite:t.has("STANDBY")&&t.oneOf("STANDBY",["yes","no"])==="yes",isFormerSite:t.optional("STANDBY")===
    "no",mayReceive:t.has("RECEIVE")&&t.oneOf("RECEIVE",["yes","no"])==="yes",memory:t.number("MEMORY_MIB",1)*2**20,passwordFile:t.passwordFile("PASSWORD_FILE"),sentinelPassword:ES(
    t),exporter:MS(t),tls:RS(t),users:PS(t),usersDir:t.has("USERS_DIR")||t.has("DEFAULT_USER")?t.path("USERS_DIR"):void 0,configDir:t.path("CONFIG_DIR"),dataDir:t.path(
    "DATA_DIR"),runDir:t.path("RUN_DIR"),keptDir:t.path(t.has("KEPT_DIR")?"KEPT_DIR":"RUN_DIR")}}function ES(t){if(!t.has("SENTINEL_PASSWORD_FILE"))return"same";let e=t.
    passwordFile("SENTINEL_PASSWORD_FILE");return e===void 0?"none":{file:e}}function MS(t){if(t.has("EXPORTER_PASSWORDS"))return{passwordsFile:t.path("EXPORTER_PAS\
    SWORDS"),port:t.port("EXPORTER_PORT")}}function RS(t){if(!t.has("TLS_DIR"))return;let e=t.oneOf("TLS_CLIENTS",["none","optional","required"]);return{dir:t.path(
    "TLS_DIR"),clients:e,transition:OS(t)}}function OS(t){if(!t.has("TLS_TRANSITION"))return;let e=r=>({plain:t.port(`${r}_PLAIN_PORT`),tls:t.port(`${r}_TLS_PORT`)});
    return{stage:t.oneOf("TLS_TRANSITION",["accept","prefer"]),redis:e("REDIS"),sentinel:e("SENTINEL")}}function PS(t){if(t.has("DEFAULT_USER"))return{default:t.oneOf(
    "DEFAULT_USER",["closed","open","used"])}}function Cu(t){let[,e,n,r]=/^(UP|NOLB|DOWN)\b(?: (\d+)\/(\d+))?/.exec(String(t??""))??[];switch(e){case"UP":return n===r?"up":"doubted";case"NOLB":return"stoppi\
    ng";case"DOWN":return"down";default:return}}function Lu(t,e){if(!e)return t==="up"?void 0:200;if(t!=="down")return e.certain&&t!=="stopping"?404:503}var lo=class{waiting=new Set;get size(){
    return this.waiting.size}hold(e,n,r=250){let o=setTimeout(()=>{this.waiting.delete(s),n()},r),s={attempt:e,timer:o};return this.waiting.add(s),()=>this.end(s)}recheck(){
    for(let e of this.waiting)e.attempt()&&this.end(e)}end(e){clearTimeout(e.timer),this.waiting.delete(e)}};function O(t,e,n){return{name:t,type:"gauge",help:e,samples:typeof n=="number"?[[{},n]]:n??[]}}function Ve(t,e,n){return{...O(t,e,n),type:"counter"}}function zs(t,e){return`${e.filter(({samples:r})=>r.length>0).flatMap(({name:r,type:o,help:s,samples:i})=>[`# HELP ${t}${r} ${s}`,`# TYPE ${t}${r} ${o}`,...i.map(
    ([a,d,c=""])=>`${t}${r}${c}${IS(a)} ${d}`)]).join(`
    `)}
    `}function Oe(t){return t?1:0}function IS(t){let e=Object.entries(t).map(([n,r])=>`${n}="${TS(r)}"`);return e.length===0?"":`{${e.join(",")}}`}function TS(t){return t.
    replace(/\\/g,"\\\\").replace(/"/g,'\\"').replace(/\n/g,"\\n")}var Du=5e3,_S=1e4;function ju(t){let{observed:e,memory:n,counters:r,clock:o,certificate:s,now:i}=t,a=A(e,i-Du);return zs("redis_sentinel_agent_",[$u(),...e.plan.
    hasServer?kS(t):[],...xS(e.incarnation?.record),O("sentinels_answering","Number of Sentinels that have reported a master in the last five seconds.",a.answered),
    O("sentinels_agreeing","Number of Sentinels that report the same master in the newest configuration epoch.",a.master===void 0?0:a.votes),O("config_epoch","The n\
    ewest configuration epoch that any Sentinel reports.",Math.max(0,a.epoch)),...Uu(CS(t)),O("last_hand_over_seconds","How long writes were paused in the last swit\
    chover.",uo(n.handOver.lastMs)),Ve("failovers_total","Number of failovers that this agent performed or announced.",r.failovers),O("last_failover_timestamp_secon\
    ds","Unix time of the last failover that this agent performed or announced, by reason.",r.lastFailover?[[{reason:r.lastFailover.reason},r.lastFailover.at/1e3]]:
    []),O("last_failover_seconds","Time from the last crash of this master to the promotion of a replica.",uo(n.crash.lastMs)),Ve("setting_changes_total","Number of\
     checks that found a change to a guarded setting of the server or the Sentinel.",(r.decisions.get("setting-restored")??0)+(r.decisions.get("setting-not-restored")??
    0)),Ve("stalls_total","Number of times that the agent process was stalled.",o.stalls),Ve("stalled_seconds_total","Total time that the agent was stalled. This ti\
    me does not count towards timeouts.",o.stalledMs/1e3),O("longest_stall_seconds","Duration of the longest stall of the agent.",o.longestStallMs/1e3),Ve("decision\
    s_total","Number of log events caused by decisions, by event name.",[...r.decisions].map(([d,c])=>[{decision:d},c])),O("certificate_expires_timestamp_seconds","\
    Unix time at which the certificate in use expires.",s&&Date.parse(s.expires)/1e3),O("certificate_ignored","Whether the mounted certificate is ignored because it\
     is invalid.",s&&Oe(s.ignored!==void 0)),O("resident_memory_bytes","Resident memory of the agent.",process.memoryUsage.rss())])}function Fu(t,e){return zs("redi\
    s_sentinel_agent_",[$u(),...Uu([...t].map(Vu(e)))])}function $u(){return O("build_info","Always 1. The label holds the Node.js version of the agent.",[[{node:process.
    version},1]])}function xS(t){return[O("phase","The phase that is recorded on the volume of this pod: 1 for the current phase.",gr.map(e=>[{phase:e},Oe(t?.phase===
    e)])),O("load_failed","Whether the topology is receiving data and the load has failed.",Oe(t?.phase==="receiving"&&t.load?.state==="failed"))]}function kS({observed:t,
    memory:e,counters:n,diskUsage:r,clockAheadMs:o,memoryLimit:s,now:i}){let a=w(P(t),i-Du);return[O("server_up","Whether the server of this pod replies.",Oe(a!==void 0)),
    O("server_role","The role of the server of this pod: 1 for the current role.",[[{role:"master"},Oe(a?.role==="master")],[{role:"replica"},Oe(a?.role==="replica")]]),
    O("server_master_since_timestamp_seconds","Unix time at which this agent first observed the server of this pod as master.",uo(n.masterSince)),O("server_link_up",
    "Whether the replica is connected to its master.",Oe(a?.role==="replica"&&a.linkUp)),O("server_offset_bytes","The replication offset of the server.",a?.offset),
    ...NS(t,a),Ve("server_silences_total","Number of times that the server did not reply for half a second.",n.silences),O("server_longest_silence_seconds","The lon\
    gest time that the server did not reply.",n.longestSilenceMs/1e3),Ve("server_clients_disconnected_total","Number of clients that the server has disconnected or \
    rejected, by the limit that was exceeded.",Object.entries(t.clientsDisconnected??{}).map(([d,{count:c}])=>[{limit:d},c])),O("fenced","Whether writes are paused \
    because the master is isolated.",Oe(e.durable.fenced)),O("server_clock_ahead_seconds","How far the clock of this server is ahead of the majority of the servers.",
    uo(o)),O("server_memory_limit_bytes","Memory limit of the server container.",s),O("volume_size_bytes","Size of the data volume.",r?.size),O("volume_available_by\
    tes","Free space on the data volume.",r?.available)]}function NS({plan:t},e){if(e?.role!=="master")return[];let{offset:n,replicas:r}=e,o=i=>r.map(a=>[{ordinal:String(
    t.servers.indexOf(a.address))},i(a)]),s=r.filter(({online:i,lagMs:a})=>i&&a<=(t.maxLag||_S));return[O("replicas_in_step","Number of connected replicas whose lag\
     is within the limit.",s.length),O("replica_lag_seconds","Time since the last acknowledgement from each replica.",o(({lagMs:i})=>i/1e3)),O("replica_behind_bytes",
    "Bytes of the replication stream that each replica has not acknowledged.",o(i=>Math.max(0,n-i.offset)))]}function Uu(t){return[O("waiting","1 for each component\
     of this pod that is waiting, with the reason as a label.",t.map(([e])=>[e,1])),O("waiting_seconds","How long the component has been waiting. A change of reason\
     does not reset it.",t)]}function CS({decision:t,waiting:e,now:n}){let r=[...e];return t?.waiting&&r.push(["server",t.waiting]),r.map(Vu(n))}function Vu(t){return([
    e,{reason:n,since:r}])=>[{who:e,reason:n},Math.max(0,t-r)/1e3]}function uo(t){return t===void 0?void 0:t/1e3}var po=5e3,Zs=["redis","sentinel","master","replica"];function Bu(t,e,n,r){let o=e.incarnation?.record?.phase,s=o==="promoting"&&e.servers.get(e.plan.me)?.info?.
    role==="master";if((o==="receiving"||o==="promoting")&&!s)return LS(t,e);if(t==="sentinel")return tt(FS(e,r));let i=tt(jS(e,r));if(i)return{...i,certain:e.servers.
    get(e.plan.me)?.contact==="refused"};if(t!=="redis")return t==="master"?$S(e,n,r):US(e,r)}function LS(t,e){let{plan:n,servers:r}=e;if(t==="sentinel"||t==="repli\
    ca"&&DS(e))return;if(t!=="redis")return Dt("the topology is receiving data");let o=r.get(n.me)?.contact??"unknown";return o==="answered"?void 0:tt(`the server d\
    oes not reply (${o})`)}function DS(t){let{contact:e,info:n}=t.servers.get(t.plan.me)??{};return t.incarnation?.record?.site?.syncedAt===void 0||e!=="answered"||
    !n?!1:!n.loading&&(Kt(n)||W(t))}function jS({plan:t,servers:e},n){if(!t.hasServer)return"there is no server in this pod";let r=e.get(t.me);if(!r?.info||r.contact!==
    "answered")return`the server does not reply (${r?.contact??"unknown"})`;let{info:o,infoAt:s}=r;if(n-s>po)return`the server has not replied for ${Math.round((n-s)/
    1e3)} s`;if(o.loading)return"the server is loading data from disk or from a full sync";if(o.role!=="master")return o.linkUp?o.syncing?"the replica is receiving \
    a full sync":void 0:`the replica has no link to its master ${o.master}`}function FS({plan:t,sentinels:e},n){if(!t.hasSentinel)return"there is no Sentinel in thi\
    s pod";let r=e.get(t.nearest);return!r?.view||r.contact!=="answered"?`the Sentinel does not reply (${r?.contact??"unknown"})`:n-r.viewAt>po?`the Sentinel has no\
    t replied for ${Math.round((n-r.viewAt)/1e3)} s`:r.view.master===""?"the Sentinel reports no master":void 0}function $S(t,e,n){let{plan:r}=t;if(t.servers.get(r.
    me)?.info?.role!=="master")return Dt("the server is a replica");if(e.durable.fenced)return Dt("the master is isolated, and its writes are paused");if(e.handOver.
    phase!==void 0)return Dt("a switchover is in progress");let o=A(t,n-po),s=b(r.sentinels.length);if(o.answered<s)return tt(`${o.answered} of ${r.sentinels.length}\
     Sentinels reply, and ${s} are required`);if(o.master===void 0)return tt("the Sentinels report two masters");if(o.master!==r.me)return Dt(`the Sentinels report ${o.
    master} as master`);if(!(o.votes>=s))return tt(`only ${o.votes} of ${r.sentinels.length} Sentinels report this server as master`)}function US(t,e){let{plan:n}=t,
    r=t.servers.get(n.me)?.info;if(r?.role!=="replica")return Dt("the server is the master");let o=A(t,e-po).master;return o===r.master?void 0:tt(`the replica repli\
    cates from ${r.master}, but the Sentinels report ${o} as master`)}function Dt(t){return{reason:t,certain:!0}}function tt(t){return t===void 0?void 0:{reason:t,certain:!1}}var Gu=require("node:crypto");var Hu=require("node:crypto");function Yu(t,e){return(0,Hu.createHmac)("sha256",e).update(t).digest("hex")}var VS=2e3;async function Wu({request:t,query:e},n,r){if(!n?.driver.status)return{status:503,body:"The agent has not inspected its volume yet."};if(t.method==="\
    POST")return BS(t,n);let{driver:o}=n,s=e.get("after"),i=()=>o.status?.nonce!==s;return i()||await new Promise(a=>{let d=()=>(i()&&a(),i());t.socket.once("close",
    r.hold(d,a,VS))}),$r(o.status)}async function BS(t,{driver:e,passwords:n}){if(Number(t.headers["content-length"])>8192)return{status:413,body:`An order must not\
     exceed ${8192} bytes.`};try{let{text:r,value:o}=await Br(t);if(!HS(r,String(t.headers[lc]),n))return{status:401,body:"The signature is invalid. Sign the order \
    with the topology's password."};let s=gl(o),i=await new Promise(a=>e.submit(s,a));return i.refusal!==void 0?{...$r(i),status:409}:{...$r(i),status:i.phase==="pr\
    omoting"?202:200}}catch(r){return{status:400,body:`The order is invalid: ${r.message}.`}}}function HS(t,e,{used:n,accepted:r}){let o=[n,r].filter(a=>a!==void 0),
    s=o.length===0?[""]:o.flatMap(a=>[a,We(a,"replication")]),i=Buffer.from(e);return s.some(a=>{let d=Buffer.from(Yu(t,a));return d.length===i.length&&(0,Gu.timingSafeEqual)(
    d,i)})}function qu({port:t,bind:e,endpoints:n,longPolls:r}){let o=s=>{Wu(s,n.incarnation(),r).then(i=>sn(s.response,i))};return fl({port:t,host:e.startsWith("*")?void 0:
    e.split(" ")[0],signedPost:{[vt]:o},get:{[vt]:o,"/livez":()=>Fr(n.livez()),"/startedz":()=>Fr(n.startedz()),"/readyz":s=>WS(s,n,r),"/metrics":()=>hl(n.metrics()),
    "/status":()=>({status:200,body:si(n.status()),contentType:"application/json"})}})}function WS({query:t,request:e,response:n},r,o){let s=Zs.find(u=>u===t.get("o\
    f"));if(!s)return{status:400,body:`'of' must be one of ${Zs.join(", ")}, got '${t.get("of")??""}'`};let i=()=>Fr(r.readyz(s)?.reason),a=Cu(e.headers["x-haproxy-\
    server-state"]);if(!a)return i();r.onProxyCheck(s);let d=t.get("unsure")==="404",c=()=>{let u=r.readyz(s),p=Lu(a,u&&{...u,certain:u.certain||d});return p!==void 0&&
    sn(n,{status:p,body:u?.reason??"ok"}),p!==void 0};if(c())return;let l=o.hold(c,()=>sn(n,i()),d?4e3:250);e.socket.once("close",l)}var Ku=require("node:fs/promises"),mo=class{constructor(e){this.folder=e}folder;last;isMeasuring=!1;read(){return this.isMeasuring||this.measure(),this.last}async measure(){
    this.isMeasuring=!0;try{let{bsize:e,blocks:n,bavail:r}=await(0,Ku.statfs)(this.folder);this.last={size:e*n,available:e*r}}catch{this.last=void 0}this.isMeasuring=
    !1}};function Xu(t,{servers:e,sentinels:n}){let{namespace:r,topology:o,ordinal:s,hasServer:i,hasSentinel:a}=t;return{...Iu(t),ordinal:s,hasServer:i,hasSentinel:a,me:(i?
    e:n)[s],servers:e,sentinels:n,nearest:n[a?s:s%n.length],electorId:jo(r,o,"agent",s),sentinelIds:n.map((d,c)=>jo(r,o,c)),persistent:t.persistent}}var Qu=require("node:fs"),ei=require("node:path");var qS=1e3;async function Ju(t,e=!1){let{runDir:n,keptDir:r,podName:o,redisPort:s}=t,i=dn(t.dataDir),a=i?.phase==="receiving"||i?.phase==="promoting";a&&await KS(
    t,e);let d=Oo(t);if(!d)throw new Error("The pod's agent has not resolved the members' addresses yet, so nothing was done. See its log.");let c=t.passwordFile,l=c===
    void 0?oe.none():oe.load(r,ae(c));if(!l)throw new Error("The pod has no password yet, so nothing was done. See the agent's log.");let u=XS(t,d);for(let m of _n(
    t,d).servers){let f=l.accepted===void 0?[l.used]:[l.used,l.accepted];for(let y of f){let S=await Ce({...u(m,s),...L(t,"agent",y)},["INFO","replication"],qS,Me);
    if(S.kind==="reply"&&ot(String(S.reply))?.role==="master")throw new Error(`${m} is master, so there is nothing to promote. To move the master, run 'cdkrs switch\
    over'.`);if(S.kind!=="denied")break}}let p=(0,Qu.existsSync)((0,ei.join)(n,"redis.waiting"));if(!a&&!p&&!new Nt(n).read().durable?.candidate)throw new Error("Th\
    e server of this pod is neither waiting to start nor a candidate, so nothing was done. See the agent's log.");return ee((0,ei.join)(n,"promote"),""),h("promote",
    {pod:o},": requested. Follow the log of this pod's agent")}async function KS(t,e){if(!t.hasServer||t.ordinal!==0)throw new Error("The topology is receiving data\
    , and only server 0 can end that. Run promote in its pod.");let{incarnation:n}=JSON.parse(await Ct(t));if(n?.phase!=="receiving")throw new Error("The agent is s\
    tarting, or is already promoting. Try again.");if(n.attached)throw new Error("A mover or a restore Job is still attached. Use cutover, or remove migrateFrom or \
    restore and wait 30 s.");let{load:r}=n;if(r&&r.state!=="complete"&&!e){let o=r.problem===void 0?"":` (${r.problem})`;throw new Error(`The copy of ${r.source} is\
     incomplete${o}. Run 'promote --incomplete' to use the partial data anyway.`)}}function XS(t,e){let{tls:n,runDir:r,local:o}=t,s=(c,l)=>({host:c,port:l});if(!n)return s;
    let{value:i,fault:a}=ke(n.dir,Ne(t,n));if(!i)throw new Error(`tls: ${a}. Nothing was done.`);return Nn(t,new ct({tls:n,runDir:r,local:o},i),e)??s}var Zu=require("node:net");var zu=6381;async function ep(t,e){let{servers:n,sentinels:r,redisPort:o,masterName:s}=t,i=26379,a=ZS(t),d=(p,...m)=>Ce({...p,tls:a},m,2500,Me),c=async(p,m)=>ti(p,m,await d(
    {host:p,port:m},"PING")),l=async p=>{let m={host:p,port:i,...L(t,"agent",zS(t))},f=await d(m,"SENTINEL","GET-MASTER-ADDR-BY-NAME",s),y=f.kind==="reply"?vn(f.reply):
    void 0;return y?{...ti(p,i,await d(y,"PING")),master:_u(y)}:ti(p,i,f)},u=n[0]?.replace(/^[^.]*/,"")??"";return Promise.all([...n.map(p=>c(p,o)),...t.gatewayPort===
    void 0?[]:n.map(p=>c(p,zu)),...r.map(l),...e.map(p=>p.split(":")).map(([p,m])=>c(`${p}${u}`,Number(m)))])}function ti(t,e,n){let r=(0,Zu.isIP)(t)===0?t.replace(
    /\..*/,""):t,o=n.kind==="reply"||n.kind==="denied";return{service:r,port:e,problem:o?void 0:di(n)}}function zS({keptDir:t,sentinelPassword:e}){if(e!=="none")return oe.
    load(t,{},e==="same"?"passwords":"sentinel-passwords")?.used}function ZS(t){if(!t.tls||!Ee(t))return;let{value:e,fault:n}=ke(t.tls.dir,Ne(t,t.tls));if(!e)throw new Error(
    `tls: ${n}`);return{ca:e.ca,cert:e.cert,key:e.key,checkServerIdentity:()=>{}}}function tp(t,e=process.stdout){return n=>{e.write(`${JSON.stringify({time:new Date().toISOString(),program:t,...n})}
    `)}}var ev=3e4,tv=32,nv=tp("agent",process.stderr);function ue(t){nv({event:t.name,...t.fields,message:ui(t)})}var fo=class{constructor(e,n=ue){this.now=e;this.emit=
    n}now;emit;reasons=new Map;loggedAt=new Map;set(e,n,r="waiting"){let o=this.now(),s=this.reasons.get(e);if(s?.reason!==n&&this.reasons.set(e,{reason:n,since:s?.
    since??o}),o-(this.loggedAt.get(n)??Number.NEGATIVE_INFINITY)<ev)return;this.loggedAt.delete(n),this.loggedAt.set(n,o);let[i]=this.loggedAt.keys();this.loggedAt.
    size>tv&&i!==void 0&&this.loggedAt.delete(i),this.emit(h(r,{},n))}clear(e){this.reasons.delete(e)}all(e){return{...e&&{server:e},...Object.fromEntries(this.reasons)}}};var np=require("node:net");function rp(t){let e=t("master");return e?t("replica")?e.certain?"none":"unsure":"replica":"master"}var rv=5e3,ov=2e3,sv=1024,iv=/^\n{1,64}$/,
    ho=class{constructor(e){this.role=e}role;listeners=new Set;server;lastSent="unsure";async serve(e,n){let r=(0,np.createServer)({noDelay:!0,keepAlive:!0,keepAliveInitialDelay:6e4},
    o=>this.accept(o));r.maxConnections=ov,await new Promise((o,s)=>{r.once("error",s),r.listen({port:e,...n.startsWith("*")?{}:{host:n.split(" ")[0]}},o)}),setInterval(
    ()=>this.send(),rv).unref(),this.server=r}update(){this.listeners.size>0&&this.role()!==this.lastSent&&this.send()}close(){this.server?.close();for(let e of this.
    listeners)e.destroy()}send(){if(this.listeners.size!==0){this.lastSent=this.role();for(let e of this.listeners)e.writableLength>sv?e.destroy():e.write(`${this.lastSent}\

    `)}}accept(e){e.on("error",()=>e.destroy()),e.on("close",()=>this.listeners.delete(e)),e.on("data",n=>iv.test(n.toString("latin1"))||e.destroy()),this.listeners.
    add(e),this.role()!==this.lastSent?this.send():e.write(`${this.lastSent}
    `)}};var mn=require("node:net");var av={connections:2e3,firstByteMs:1e4,waitingBytes:24*1024*1024,lingerMs:1e4,retryMs:50},dv=22,cv=3e5,lv=4,uv=511,yo=class{constructor(e){this.props=e;this.limits=
    {...av,...e.limits},this.heartbeat=setInterval(()=>this.closeIfStalled(),e.staleMs/lv)}props;server;limits;pairs=new Set;waitingBytes=0;timer;probing;ended=!1;fault;ranAt=performance.
    now();heartbeat;start(){this.tryToOpen()}get of(){return this.props.of}get isOpen(){return this.server?.listening===!0}get status(){return{open:this.isOpen,connections:this.
    pairs.size}}end(){this.ended=!0,clearTimeout(this.timer),clearInterval(this.heartbeat),this.close()}closeIfStalled(){let e=performance.now(),n=e-this.ranAt>this.
    props.staleMs;return this.ranAt=e,n?(this.props.stalled(),this.server&&(this.close(),this.tryToOpen()),!0):!1}async tryToOpen(){this.ended||this.server||(this.props.
    mayOpen()&&await this.engineListens()&&await this.open(),!this.server&&!this.ended&&(this.timer=setTimeout(()=>this.tryToOpen(),this.limits.retryMs)))}open(){let{
    port:e,bind:n}=this.props,o=(0,mn.createServer)({allowHalfOpen:!0,noDelay:!0,keepAlive:!0,keepAliveInitialDelay:cv},s=>this.admit(s));return o.maxConnections=this.
    limits.connections,this.server=o,new Promise(s=>{o.on("error",a=>{this.logError(a.message),!o.listening&&(this.server===o&&(this.server=void 0),s())});let i=n.startsWith(
    "*")?{}:{host:n.split(" ")[0]};o.listen({port:e,backlog:uv,...i},()=>{this.fault=void 0,s()})})}logError(e){e!==this.fault&&this.props.log(h("error",{},`door of\
    =${this.props.of} ${e}`)),this.fault=e}close(){let{server:e}=this;this.server=void 0,e?.listening?e.close():e?.once("listening",()=>e.close());for(let n of this.
    pairs)n.destroy()}admit(e){let{inside:n}=this.props,r=new ni(e,n,this.limits,{ended:()=>this.pairs.delete(r),engineEnded:()=>this.checkEngine(),closeIfStalled:()=>this.
    closeIfStalled(),waits:o=>{this.waitingBytes+=o},isFull:()=>this.waitingBytes>this.limits.waitingBytes});this.pairs.add(r)}async checkEngine(){await this.engineListens()||
    !this.server||(this.close(),await this.tryToOpen())}engineListens(){return this.probing??=pv(this.props.inside).finally(()=>{this.probing=void 0}),this.probing}};
    function pv({host:t,plain:e}){return new Promise(n=>{let r=(0,mn.connect)({host:t,port:e}),o=i=>{clearTimeout(s),r.destroy(),n(i)},s=setTimeout(()=>o(!0),1e3);r.
    once("connect",()=>o(!0)),r.once("error",({code:i})=>o(i!=="ECONNREFUSED"&&i!=="ECONNRESET"))})}var ni=class{constructor(e,n,r,o){this.outer=e;this.inside=n;this.
    limits=r;this.events=o;this.timer=setTimeout(()=>this.destroy(),r.firstByteMs),e.on("error",()=>this.destroy()),e.once("close",()=>this.destroy()),e.once("end",
    ()=>{this.inner||this.destroy()}),e.once("data",s=>this.route(s))}outer;inside;limits;events;inner;timer;waiting=0;isOver=!1;isLeaving=!1;destroy(){this.isOver||
    (this.isOver=!0,clearTimeout(this.timer),this.outer.destroy(),this.inner?.destroy(),this.events.waits(-this.waiting),this.events.ended())}route(e){clearTimeout(
    this.timer);let{host:n,plain:r,tls:o}=this.inside,{outer:s}=this,i=e[0]===dv?o:r,a=(0,mn.connect)({host:n,port:i,noDelay:!0,allowHalfOpen:!0});this.inner=a,a.on(
    "error",()=>this.onEngineClosed()),a.once("end",()=>this.onEngineClosed()),a.once("close",()=>this.onEngineClosed()),this.forward(a,e,s),s.on("data",d=>this.forward(
    a,d,s)),s.once("end",()=>a.end()),a.on("data",d=>this.forward(s,d,a))}forward(e,n,r){if(this.events.closeIfStalled()||e.write(n))return;r.pause();let o=e.writableLength;
    if(this.waiting+=o,this.events.waits(o),this.events.isFull()){this.destroy();return}e.once("drain",()=>{this.isOver||(this.waiting-=o,this.events.waits(-o),r.resume())})}onEngineClosed(){
    if(this.isOver||this.isLeaving)return;this.isLeaving=!0;let{outer:e}=this;(e.readableEnded?Promise.resolve():this.events.engineEnded()).then(()=>{if(this.isOver)
    return;let r=setTimeout(()=>this.destroy(),this.limits.lingerMs);e.once("close",()=>clearTimeout(r)),e.destroySoon()})}};var sp=500,mv=3e4,fv={reason:"the pod does not accept clients yet",certain:!1},hv="usage: agent.cjs [promote [--incomplete] | status | connect [SERVICE:PORT...]\
     | switchover | cli-login]";async function yv(t){let e=Nu(process.env);if(t.length===0)return gv(e);if(t[0]==="connect"){let n=await ep(e,t.slice(1));process.stdout.
    write(`${JSON.stringify(n)}
    `,()=>process.exit(0));return}if(t[0]==="switchover")return op(()=>du(e,t.slice(1)));if(t[0]==="cli-login")return op(async()=>bu(e,t.slice(1)));if(!["promote","\
    promote --incomplete","status"].includes(t.join(" ")))throw new Error(`${hv}, got '${t.join(" ")}'`);t[0]==="promote"?ue(await Ju(e,t.length>1)):process.stdout.
    write(await Ct(e))}async function op(t){try{console.log(JSON.stringify(await t()))}catch(e){console.error(e.message),process.exitCode=1}}async function gv(t){ld(
    t,ue);let e=new ao,n=new fo(()=>e.realNow()),r=new lo,o,s={hasNames:!1},i=[],a=t.hasServer&&t.persistent?new mo(t.dataDir):void 0,d=bv(e,n,{start:s,volume:a,doors:i,
    transition:t.tls?.transition?.stage},()=>o);await qu({port:t.agentPort,bind:t.bind,endpoints:d,longPolls:r});let c=new ho(()=>rp(d.readyz));t.hasServer&&await c.
    serve(t.rolePort,t.bind);let l=()=>yi({settings:t,waiting:ie=>n.set("agent",ie)}),u=t.tls&&await l();u&&gi(t,u),s.hasNames=!0;let p=await ip(t,t.passwordFile,"p\
    asswords",n),m=await vv(t,p,n),f=await wv(t,n),y=u??await l();n.clear("agent");let S=_n(t,y),v=Xu(t,S),M=Nl(t,y,S,bn(t.runDir)),T=Nn(t,f,y),{usersDir:Q,keptDir:j}=t,
    V=Q===void 0?void 0:new so(j,Q,Mn(t)),Pe=new En(t,p,V);o=new oo({settings:t,plan:v,passwords:p,sentinelPasswords:m,tlsStore:f,endpointOf:T,memberNames:M,accounts:Pe,
    listed:V,clock:e,log:ue,changed:()=>o?.changed()},n,()=>{r.recheck(),c.update()}),ue(h("watching-over",{me:v.me,ordinal:v.ordinal,parts:`${t.hasServer?"server":
    ""}${t.hasSentinel?" sentinel":""}`})),o.start(),i.push(...Sv(t,o));for(let ie of i)ie.start();let Ie=await Ei({settings:t},y);ue(h("addresses-changed",{names:Object.
    keys(Ie).join(","),to:Object.values(Ie).join(",")})),process.exit(0)}function Sv(t,e){let{bind:n,redisPort:r,sentinelPort:o,hasServer:s,hasSentinel:i,downAfter:a}=t,
    d={bind:n,staleMs:a,log:ue,stalled:()=>e.stalled()},c=(l,u)=>{let p=kn(t,l);return p?[new yo({...d,of:l,port:u,inside:p,mayOpen:()=>e.mayAdmitClients(l)})]:[]};
    return[...s?c("redis",r):[],...i?c("sentinel",o):[]]}async function vv(t,e,n){let{sentinelPassword:r}=t;return r==="same"?e:ip(t,r==="none"?void 0:r.file,"senti\
    nel-passwords",n)}async function ip(t,e,n,r){if(e===void 0)return oe.none();for(;;){let o=ae(e),s=oe.load(t.keptDir,o,n);if(s)return s;r.set("agent",o.missing?wd:
    `password: ${o.fault}`,o.missing?"waiting":"error"),await new Promise(i=>setTimeout(i,sp))}}async function wv(t,e){let{tls:n,runDir:r,local:o}=t;if(n)for(;;){let{
    value:s,fault:i="",missing:a}=ke(n.dir,Ne(t,n));if(s)return t.exporter!==void 0&&Ee(t)&&!Wi(s,o)&&ue(h("error",{},`certificate: it does not include ${o}, so the\
     exporter of this pod cannot connect to its server`)),new ct({tls:n,runDir:r,local:o},s);e.set("agent",`tls: ${i}`,a?"waiting":"error"),await new Promise(d=>setTimeout(
    d,sp))}}function bv(t,e,{start:n,volume:r,doors:o,transition:s},i){let a=()=>e.reasons.get("agent")?.reason??"the agent is starting";return{livez(){let d=i(),c=d?
    t.realNow()-d.decidedAt:0;return c>mv?`no decision for ${Math.round(c/1e3)} s`:void 0},startedz:()=>n.hasNames?void 0:a(),readyz(d){let c=i();if(!c)return{reason:a(),
    certain:!1};let l=Bu(d,c.observed,c.memory,t.now()),u=o.find(p=>p.of===(d==="sentinel"?d:"redis"));return l??(u?.isOpen===!1?fv:void 0)},incarnation:()=>i()?.incarnation,
    onProxyCheck(d){d==="master"&&i()?.onProxyCheck()},metrics(){let d=i(),c=r?.read();if(!d)return Fu(e.reasons,t.realNow());let{observed:l,memory:u,decision:p,counters:m,
    renewal:f}=d,y=f?.status;return ju({observed:l,memory:u,decision:p,counters:m,clock:t,certificate:y,clockAheadMs:d.clockSkew?.aheadMs,memoryLimit:d.memoryLimit?.
    status?.limit,waiting:e.reasons,diskUsage:c,now:t.now()})},status(){let d=i();if(!d)return{version:gn,waiting:e.all()};let{observed:c,memory:l,decision:u}=d,{why:p,
    needs:m,waiting:f}=u??{},y=d.passwordRotations.map(S=>S.status.text).join("; ")||"no password";return{version:gn,canTestConnections:!0,now:t.now(),incarnation:d.
    incarnation?.driver.status,waiting:e.all(f),fenced:l.durable.fenced,isSwitchingOver:l.handOver.phase!==void 0&&l.handOver.phase!=="over",switchovers:l.switchover.
    results,isCandidate:l.durable.candidate!==void 0,why:{...p,password:y,staleVotes:d.staleVotes?.why},transition:s,...o.length>0&&{doors:Object.fromEntries(o.map(
    S=>[S.of,S.status]))},...d.renewal&&{certificate:d.renewal.status},passwords:d.passwordStates,clockAheadMs:d.clockSkew?.aheadMs,memoryLimit:d.memoryLimit?.status,
    settingChanges:d.settingsGuard.status,needs:m,known:{...c,servers:Object.fromEntries(c.servers),sentinels:Object.fromEntries(c.sentinels)},memory:l}}}}function ap(t){
    let{message:e,stack:n=""}=t instanceof Error?t:new Error(String(t)),[,r=""]=n.split(`
    `);ue(h("error",{},`${e} ${r.trim()}`)),process.exit(1)}for(let t of["SIGTERM","SIGINT"])process.on(t,()=>process.exit(0));process.on("uncaughtException",ap);process.
    on("unhandledRejection",ap);yv(process.argv.slice(2)).catch(t=>{ue(h("error",{},t.message)),process.exit(1)});
immutable: true

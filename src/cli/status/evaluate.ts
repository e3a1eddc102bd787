import type { MasterView, ServerInfo, TopologyStatus } from '../../contract/agent-status.js';
import type { WorkloadStatus } from '../../contract/workload.js';
import { isSiteRecord } from '../../contract/writer.js';
import { libraryVersionOf } from '../shared/kubernetes.js';
import { backupFindings, describeBackups } from './backups.js';
import { blockedClientFindings } from './blocked-clients.js';
import {
  asSymptomsOf,
  DAMAGED_DATA,
  type Evaluation,
  type Finding,
  NO_MASTER,
  NO_SERVERS,
  rootCauses,
  type SentinelRow,
  type ServerRow,
  type StatusVerdict,
  type Wait,
  withTarget,
} from './evaluation.js';
import { leftoverFindings, objectFindings } from './objects.js';
import { type AgentView, type Combined, infoOf, type Observation, type ObservedPod, viewOf } from './observation.js';
import {
  conditionFindings,
  imageFindings,
  oomKillFindings,
  passwordFindings,
  passwordRows,
  podFindings,
  rotationFindings,
  trustFindings,
  unexplainedPodFindings,
  versionFindings,
  waitFindings,
} from './pod-findings.js';
import { refusalFindings } from './refused-pods.js';
import {
  connectionFindings,
  deploymentFindings,
  hairpinFindings,
  serviceFindings,
  switchedServiceFindings,
} from './routing-findings.js';
import { sharedNodeFindings } from './shared-nodes.js';
import { incarnationOf, isReceiving, receivingFindings, siteFindings, siteOf, transferFindings } from './transfer.js';
import { stageFindings, updateFindings, withRollout } from './update-findings.js';
import { userFindings } from './user-findings.js';

/** Computes the result of `status` (health, table rows and problems) from the observed state. It does no I/O. */
export function evaluate(observation: Observation): Evaluation {
  const { topology, pods, sets, objects, target = {}, outputFolder } = observation;
  const agents = normalizeAddresses(
    pods.flatMap((pod): AgentView[] => (pod.agent?.known ? [{ pod, known: pod.agent.known }] : [])),
  );
  const plan = agents[0]?.known.plan;
  const podOf = podNames(topology, observation, agents);
  const views = (plan?.sentinels ?? []).map((address) => viewOf(address, agents));
  const infos = (plan?.servers ?? []).map((address) => infoOf(address, agents));
  const masters = infos.filter(({ state }) => state?.role === 'master');
  const master = masters.length === 1 ? masters[0]?.state : undefined;
  const lags =
    master && agents.find(({ known }) => known.servers[known.plan.me]?.info?.role === 'master')?.pod.agent?.replicaLags;
  const servers = (plan?.servers ?? []).map((address, i) =>
    serverRow(
      podOf(address, 'server'),
      infos[i] ?? {},
      master,
      lags?.find(({ ordinal }) => ordinal === i)?.lagMs,
      pods,
    ),
  );
  const sentinels = (plan?.sentinels ?? []).map((address, i): SentinelRow => {
    const view = views[i]?.state;
    const pod = podOf(address, 'sentinel');
    return view
      ? { pod, master: podOf(view.master, 'server'), epoch: view.epoch, flags: flagsOf(view) }
      : { pod, flags: [] };
  });
  const waiting = pods.flatMap(waitsOf);
  const passwords = passwordRows(pods);
  const incarnation = incarnationOf(pods);
  const activeFindings = () => [
    ...(plan ? masterFindings(servers) : []),
    ...sentinelFindings(sentinels, views, servers),
    ...(plan ? replicaFindings(servers, infos, podOf) : []),
  ];
  const masterPod = master && servers.find(({ role }) => role === 'master')?.pod;
  const conditions = conditionFindings(topology, pods);
  const failedConnections = connectionFindings(observation.connections, objects, masterPod);
  const isCause = ({ explains = [] }: Finding) => explains.length > 0;
  // Causes come before their symptoms.
  const findings = rootCauses([
    ...oomKillFindings(pods),
    ...refusalFindings(observation.refusals),
    ...(objects ? objectFindings(topology, objects) : []),
    ...asSymptomsOf(NO_SERVERS, [
      ...podFindings(pods, sets),
      ...hairpinFindings(observation.connections),
      ...conditions.filter(isCause),
      ...waitFindings(waiting),
      ...serverFindings(servers),
      ...(isReceiving(incarnation) ? receivingFindings(incarnation, servers, observation) : activeFindings()),
      ...conditions.filter((finding) => !isCause(finding)),
      ...switchoverFindings(pods),
      ...unexplainedPodFindings(pods, waiting),
    ]),
    ...(objects ? [...deploymentFindings(objects), ...serviceFindings(topology, objects)] : []),
    ...asSymptomsOf(NO_SERVERS, asSymptomsOf('condition:ConnectionFails', failedConnections)),
    ...transferFindings(observation.transfer, incarnation, observation.bridge !== undefined),
    ...siteFindings(topology, observation.bridge, incarnation?.writer),
    ...(isReceiving(incarnation) && !isSiteRecord(incarnation?.writer)
      ? []
      : backupFindings(topology, observation.backups, incarnation?.id)),
    ...switchedServiceFindings(observation.topology, observation.revertedServices),
    ...blockedClientFindings(topology, observation.blockedClients),
    ...versionFindings(observation),
    ...trustFindings(agents, podOf),
    ...stageFindings(observation),
    ...(objects ? updateFindings(objects) : []),
    ...userFindings(observation),
    ...passwordFindings(passwords),
    ...rotationFindings(topology, target, pods),
    ...sharedNodeFindings(observation),
    ...imageFindings(observation),
  ]);
  const verdict = verdictOf(findings, agents.length > 0);
  // While the topology is broken, a leftover volume may hold the only copy, and a leftover bridge or mover may be needed.
  const mayCleanUp = verdict === 'healthy' || verdict === 'degraded';
  const leftovers = mayCleanUp ? leftoverFindings(topology, target, observation.leftovers) : [];
  return {
    topology,
    libraryVersion: libraryVersionOf(objects?.found ?? []),
    verdict,
    incarnation,
    transfer: observation.transfer?.text,
    transferPhase: observation.transfer?.phase,
    site: siteOf(observation.bridge),
    backups: observation.backups && describeBackups(observation.backups),
    master: masterPod,
    certificateExpires: pods.flatMap(({ agent }) => agent?.certificate?.expires ?? []).sort()[0],
    servers,
    sentinels: isReceiving(incarnation) ? [] : sentinels,
    waiting,
    passwords,
    findings: withTarget([...withRollout(topology, findings, objects), ...leftovers], {
      name: topology,
      kubectl: target,
      outputFolder,
    }),
  };
}

function verdictOf(findings: readonly Finding[], hasAgents: boolean): StatusVerdict {
  const has = (kind: Finding['kind']) => findings.some((finding) => finding.kind === kind);
  if (has('error')) return 'unhealthy';
  if (has('unknown') || !hasAgents) return 'unknown';
  return has('degraded') ? 'degraded' : 'healthy';
}

/**
 * Translates the addresses in all agents' reports to the form that the first agent uses. This is needed while TLS is
 * being turned on or off, when some agents use IP addresses and others use host names.
 */
function normalizeAddresses(agents: readonly AgentView[]): AgentView[] {
  const first = agents[0]?.known.plan;
  const all = ({ servers, sentinels }: TopologyStatus['plan']) => [...servers, ...sentinels];
  return agents.map(({ pod, known }) => {
    if (!first || all(known.plan).join() === all(first).join()) return { pod, known };
    // The lists have different lengths while the number of servers changes.
    const pairsOf = (list: 'servers' | 'sentinels') =>
      known.plan[list].map((address, ordinal) => [address, first[list][ordinal] ?? address] as const);
    const translations = new Map([...pairsOf('servers'), ...pairsOf('sentinels')]);
    return { pod, known: renamed(known, translations) };
  });
}

/** Deep-copies `value`, and replaces the strings that `names` maps to a new name. Object keys are replaced too. */
function renamed<T>(value: T, names: ReadonlyMap<string, string>): T {
  const rename = (text: string) => names.get(text) ?? text;
  if (typeof value === 'string') return rename(value) as T;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((one) => renamed(one, names)) as T;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [rename(key), renamed(one, names)])) as T;
}

/** Returns a function that maps the address of a server or Sentinel to its pod's name. */
function podNames(topology: string, { sets }: Observation, agents: readonly AgentView[]) {
  const plan = agents[0]?.known.plan;
  const separate = sets.some(({ component }) => component === 'sentinel');
  return (address: string, kind: 'server' | 'sentinel'): string => {
    const list = kind === 'server' ? plan?.servers : plan?.sentinels;
    const ordinal = list?.indexOf(address) ?? -1;
    if (ordinal < 0) return address === '' ? 'any master' : address;
    return `${topology}${kind === 'sentinel' && separate ? '-sentinel' : ''}-${ordinal}`;
  };
}

function flagsOf({ subjectivelyDown, objectivelyDown, failoverInProgress }: MasterView): string[] {
  return [
    ...(subjectivelyDown ? ['s_down'] : []),
    ...(objectivelyDown ? ['o_down'] : []),
    ...(failoverInProgress ? ['failover'] : []),
  ];
}

function serverRow(
  pod: string,
  { state: info, down }: Combined<ServerInfo>,
  master: ServerInfo | undefined,
  lagMs: number | undefined,
  pods: readonly ObservedPod[],
): ServerRow {
  const seen = pods.find(({ name }) => name === pod);
  const base = { pod, node: seen?.node, workload: workloadOf(seen?.agent?.workload) };
  if (!info) return { ...base, role: down ? 'down' : 'unknown' };
  if (info.role === 'master') return { ...base, role: 'master', offset: info.offset };
  return {
    ...base,
    role: 'replica',
    offset: info.offset,
    behind: master && Math.max(0, master.offset - info.offset),
    lagMs,
    link: info.syncing || info.loading ? 'syncing' : info.linkUp ? 'up' : 'down',
    priority: info.priority,
  };
}

function workloadOf(workload: WorkloadStatus | undefined): ServerRow['workload'] {
  if (!workload) return undefined;
  const { usedMemory, maxmemory, keys, clients, maxClients, rates } = workload;
  const lookups = rates ? rates.hits + rates.misses : 0;
  return {
    usedMemory,
    maxmemory,
    keys,
    clients,
    maxClients,
    commandsPerSecond: rates && Math.round(rates.commands),
    hitRate: rates && lookups > 0 ? rates.hits / lookups : undefined,
    evictionsPerSecond: rates && Math.ceil(rates.evictedKeys),
  };
}

function waitsOf({ name, agent }: ObservedPod): Wait[] {
  if (!agent) return [];
  const { waiting, known } = agent;
  return Object.entries(waiting).flatMap(([part, wait]): Wait[] => {
    // The agent's failover logic always reports its wait under the key `server`. In a pod without a server, it is the
    // Sentinel that waits.
    const isDecisionWait = part === 'server';
    const waiter = isDecisionWait && known?.plan.hasServer === false ? 'sentinel' : part;
    if (!known) return [{ pod: name, process: waiter, reason: wait.reason }];
    // The failover logic uses a clock that pauses while the agent is stalled. All other waits use real time.
    const since = (isDecisionWait ? known.now : known.realNow) - wait.since;
    return [{ pod: name, process: waiter, reason: wait.reason, seconds: Math.max(0, Math.round(since / 1000)) }];
  });
}

const MANUAL_PROMOTION = 'As a last resort, see docs/runbooks.md#manual-promotion';

function* masterFindings(servers: readonly ServerRow[]): Generator<Finding> {
  const named = servers.filter(({ role }) => role === 'master').map(({ pod }) => pod);
  if (named.length > 1) {
    yield {
      kind: 'error',
      message: `Split brain: ${named.join(' and ')} are both masters.`,
      fix: 'The agents demote the extra master within seconds. If they do not, see docs/runbooks.md#redissentinelseveralmasters',
    };
  } else if (named.length === 0) {
    const isSure = servers.every(({ role }) => role !== 'unknown');
    yield {
      kind: isSure ? 'error' : 'unknown',
      message: isSure ? 'There is no master.' : 'No master was found among the servers that replied.',
      fix: `Bring the last master back, or wait for the failover. ${MANUAL_PROMOTION}`,
      about: [DAMAGED_DATA],
      explains: [NO_MASTER],
    };
  }
}

function* sentinelFindings(
  sentinels: readonly SentinelRow[],
  views: readonly Combined<unknown>[],
  servers: readonly ServerRow[],
): Generator<Finding> {
  const masters = servers.filter(({ role }) => role === 'master').map(({ pod }) => pod);
  for (const [i, { pod, master, flags }] of sentinels.entries()) {
    const fix = `kubectl logs ${pod} -c sentinel`;
    if (master === undefined && views[i]?.down) {
      yield { kind: 'error', message: `The Sentinel of ${pod} does not reply.`, fix, about: [pod], explains: [pod] };
    } else if (master === undefined) {
      yield unknownState('Sentinel', pod, fix);
    } else if (masters.length === 1 && master !== masters[0]) {
      yield {
        kind: 'error',
        message: `The Sentinel of ${pod} reports ${master} as the master instead of ${masters[0]}.`,
        fix: `Wait a few seconds for the failover to finish. If it does not, run kubectl logs ${pod} -c agent`,
      };
    }
    if (flags.length > 0) {
      yield {
        kind: 'error',
        message: `The Sentinel of ${pod} reports the master ${master} as ${flags.map((flag) => FLAGS[flag] ?? flag).join(' and ')}.`,
        fix: 'Wait a few seconds for the failover. If there is none, see docs/runbooks.md#redissentinelnomaster',
        about: master === undefined ? [] : [master],
      };
    }
  }
}

const FLAGS: Readonly<Record<string, string>> = {
  s_down: 'down',
  o_down: 'down by quorum',
  failover: 'failing over',
};

function* serverFindings(servers: readonly ServerRow[]): Generator<Finding> {
  for (const { pod, role } of servers) {
    const about = [pod];
    if (role === 'down') {
      const fix = `Run kubectl logs ${pod} --all-containers --prefix --tail=20. If its node is down, see docs/runbooks.md#a-lost-node`;
      yield { kind: 'error', message: `The server of ${pod} is down.`, fix, about, explains: about };
    } else if (role === 'unknown') {
      yield unknownState('server', pod, `kubectl describe pod ${pod}`);
    }
  }
}

function* replicaFindings(
  servers: readonly ServerRow[],
  infos: readonly Combined<ServerInfo>[],
  podOf: (address: string, kind: 'server') => string,
): Generator<Finding> {
  const named = servers.find(({ role }) => role === 'master')?.pod;
  for (const [i, row] of servers.entries()) {
    const info = infos[i]?.state;
    if (row.role !== 'replica' || !info) continue;
    const finding = linkFinding(row, podOf(info.master, 'server'), named);
    if (finding) yield finding;
  }
}

/** Replicas acknowledge once a second, so a healthy replica can appear to lag by a little more than that. */
const MAX_NORMAL_LAG_MS = 1500;

function linkFinding(
  { pod, link, priority, lagMs = 0 }: ServerRow,
  source: string,
  master?: string,
): Finding | undefined {
  const finding = (message: string, fix: string, about: string[] = []): Finding => ({
    kind: 'error',
    message: `Replica ${pod} ${message}.`,
    fix,
    about,
    explains: [pod],
  });
  const redisLog = `kubectl logs ${pod} -c redis --tail=20`;
  if (master !== undefined && source !== master) {
    return finding(`replicates from ${source} instead of ${master}`, `kubectl logs ${pod} -c agent`);
  }
  if (link === 'syncing') return finding('is receiving a full sync', `Wait for it to finish: ${redisLog} --follow`);
  if (link !== 'up') return finding(`is not connected to ${source}`, redisLog, [source]);
  // The condition ReplicaLagging explains the priority of a replica that lags.
  if (priority !== 0 || lagMs > MAX_NORMAL_LAG_MS) return undefined;
  return finding('cannot be promoted yet (priority 0)', 'Wait a few seconds for its agent to raise the priority.');
}

function* switchoverFindings(pods: readonly ObservedPod[]): Generator<Finding> {
  for (const { name, agent } of pods) {
    if (agent?.isSwitchingOver) {
      yield { kind: 'error', message: `A switchover from ${name} is in progress.`, fix: 'Run this command again.' };
    }
    if (agent?.isCandidate) {
      yield {
        kind: 'error',
        message: `${name} cannot find a master, and is a candidate for promotion.`,
        fix: `Bring the last master back. ${MANUAL_PROMOTION}`,
        about: [DAMAGED_DATA],
      };
    }
  }
}

function unknownState(process: string, pod: string, fix: string): Finding {
  const message = `The state of the ${process} of ${pod} is unknown: no agent reports it.`;
  return { kind: 'unknown', message, fix, about: [pod] };
}

import type { BackupEvent } from '../../contract/backup.js';
import { checkVersion, parseLogLine } from '../../contract/log.js';
import { MOVER_STATUS_VERSION, type MoverCommand, type MoverEvent, type MoverStatus } from '../../contract/mover.js';
import { COMPONENT, objectNames } from '../../contract/names.js';
import { MOVER_PROGRAM } from '../../contract/paths.js';
import { BRIDGE_STATUS_PORT, MOVER_PORT } from '../../contract/ports.js';
import { type IncarnationStatus, isRestoring } from '../../contract/receiving.js';
import { type BridgeStatus, MAX_HEALTHY_LAG_SECONDS, SITE_STATUS_VERSION } from '../../contract/site.js';
import { isSiteRecord, movedTo, newestWriter, type WriterRecord } from '../../contract/writer.js';
import { BridgePod } from '../shared/bridge-pod.js';
import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import { newestFirst, type Pod } from '../shared/kubernetes.js';
import type { Evaluation, Finding, ServerRow } from './evaluation.js';
import type { Observation, ObservedBridge, ObservedPod, ObservedTransfer } from './observation.js';
import { isExecDenied, proxiedStatus } from './pod-proxy.js';

/**
 * Returns the ID, phase and loading progress of the topology's data, from the agent in the most advanced phase. The
 * phases are `receiving`, `promoting`, then `active` (accepting writes).
 *
 * While data is loading, uses the agent of the head, which has the newest state.
 */
export function incarnationOf(pods: readonly ObservedPod[]): Evaluation['incarnation'] {
  const all = pods.flatMap(({ agent }) => agent?.incarnation ?? []);
  // An agent that has missed a demotion still reports the phase `active`.
  const newest = newestWriter(all);
  const statuses = newest && newest.role !== 'active' ? all.filter(({ phase }) => phase !== 'active') : all;
  const inPhase = (phase: IncarnationStatus['phase']) => statuses.filter((status) => status.phase === phase);
  const heads = pods.flatMap(({ agent }) =>
    agent?.incarnation && agent.known?.plan.hasServer && agent.incarnation.head === agent.known?.plan.ordinal
      ? agent.incarnation
      : [],
  );
  const [status] = [...inPhase('active'), ...inPhase('promoting'), ...heads, ...inPhase('receiving'), ...statuses];
  if (!status) return undefined;
  const { phase, id, load, attached, head, writer } = status;
  return { phase, id, load, attached, head, writer };
}

/**
 * Whether the topology is receiving its data from a migration, a restore or (as a standby) the active site. Meanwhile,
 * it is read-only by design, and has no master and no running Sentinels.
 */
export function isReceiving(incarnation: Evaluation['incarnation']): boolean {
  return incarnation?.phase === 'receiving' || incarnation?.phase === 'promoting';
}

/**
 * Reports problems of a read-only topology that is loading data. Used instead of the checks of the master, the
 * Sentinels and the replicas.
 */
export function* receivingFindings(
  incarnation: Evaluation['incarnation'],
  servers: readonly ServerRow[],
  { transfer, bridge }: Pick<Observation, 'transfer' | 'bridge'>,
): Generator<Finding> {
  const { load, attached, phase, head, writer } = incarnation ?? {};
  // The head stays attached for 30 s after its feeder has gone.
  const isFed = attached && (transfer !== undefined || servers[head ?? -1]?.link === 'up');
  if (isRestoring(incarnation) && (!transfer || transfer.isMover)) {
    yield {
      kind: 'error',
      message: `the topology is read-only, because a restore did not finish${load?.problem ? `: ${load.problem}` : ''}`,
      fix: "Run the same 'cdkrs restore' command again, or choose another backup",
    };
  } else if (load?.state === 'failed') {
    yield {
      kind: 'error',
      message: `the load of ${load.source} failed: ${load.problem ?? 'no reason was recorded'}`,
      fix: 'read the log of the mover or of the restore Job; the topology stays read-only until all data is loaded',
    };
  } else if (phase === 'receiving' && head === undefined) {
    yield {
      kind: 'warning',
      message: 'no server has been elected to receive the data',
      fix: "Start a majority of the servers. The agents' logs name the servers that the election is waiting for",
    };
  } else if (phase === 'receiving' && !isFed && !bridge && !isSiteRecord(writer) && !movedTo(writer)) {
    yield {
      // Without such a pod, nothing will ever make the topology writable.
      kind: transfer ? 'warning' : 'error',
      message: 'no mover or restore Job is connected, so no data is being loaded and the topology stays read-only',
      fix: 'See docs/runbooks.md#redissentinelreceiving',
    };
  }
  for (const { pod, role, link } of servers) {
    const fix = `kubectl logs ${pod} --all-containers --prefix --tail=20`;
    if (role === 'master' && phase === 'receiving') {
      yield { kind: 'error', message: `${pod} is master although the topology is still receiving data`, fix };
    } else if (link === 'down' && servers[head ?? -1]?.link === 'up') {
      yield {
        kind: 'warning',
        message: `${pod} is not replicating from server ${head}, which receives the data. A cutover or a planned switch needs all servers`,
        fix,
      };
    }
  }
}

type Query = (...command: string[]) => Promise<{ readonly isReply: boolean; readonly line: string }>;

const STATUS: MoverCommand = { command: 'status' };

/**
 * Reads the progress of an unfinished restore Job or, if there is none, of the migration pod (the mover). Returns
 * undefined if there is neither.
 */
export async function observeTransfer(
  items: readonly Pod[],
  kubectl: Kubectl,
  options: RunOptions,
): Promise<ObservedTransfer | undefined> {
  const query: Query = async (...command) => {
    const { code, stdout, stderr } = await kubectl.attempt(command, options);
    if (code === 0) return { isReply: true, line: stdout.split('\n')[0] ?? '' };
    const lines = stderr.trim().split('\n');
    return { isReply: false, line: lines.find(isExecDenied) || lines.at(-1) || 'no reply' };
  };
  const pods = newestFirst(items);
  const restore = pods.find(({ spec }) => spec.containers?.some(({ command }) => command?.includes('restore')));
  if (restore && restore.status?.phase !== 'Succeeded') return queryRestore(restore, query);
  const mover = pods.find(({ metadata }) => metadata.labels?.[COMPONENT] === 'mover');
  return mover && { ...(await queryMover(mover, query, kubectl, options)), pod: mover.metadata.name, isMover: true };
}

/**
 * Reports a stalled migration or restore. That is only a warning while the topology accepts writes. Otherwise, it is
 * possible that no side does.
 */
export function* transferFindings(
  seen: ObservedTransfer | undefined,
  incarnation: Evaluation['incarnation'],
  hasBridge: boolean,
): Generator<Finding> {
  const writer = incarnation?.writer;
  if (!seen && !hasBridge && movedTo(writer)) {
    yield {
      kind: 'error',
      message: `the topology is read-only, because a cutover has moved its writes to ${movedTo(writer)}`,
      fix: 'Uninstall the topology, or see docs/migration.md#make-the-topology-writable-again',
    };
  } else if (writer?.isPending && seen?.phase === 'waiting') {
    yield {
      kind: 'error',
      message: `a cutover was interrupted, so both sides may be read-only: ${seen.text}`,
      fix: `The mover completes or undoes the cutover once it reaches both sides. Run kubectl logs ${seen.pod}`,
    };
  } else if (seen?.phase === 'moved' && isReceiving(incarnation) && !writer?.term) {
    yield { kind: 'degraded', message: 'the topology is read-only, but has no record of a cutover', fix: seen.text };
  } else if (seen?.phase === 'no-writer') {
    yield { kind: 'error', message: 'no side of the migration accepts writes', fix: seen.text };
  } else if (seen?.phase === 'waiting') {
    yield {
      kind: isReceiving(incarnation) ? 'degraded' : 'warning',
      message: `data is not being copied: ${seen.text}`,
      fix: `The pod keeps retrying. For earlier errors, run kubectl logs ${seen.pod}`,
    };
  }
}

async function queryMover(
  { metadata }: Pod,
  query: Query,
  kubectl: Kubectl,
  options: RunOptions,
): Promise<Pick<MoverStatus, 'phase' | 'text'>> {
  const { line } = await query(
    'exec',
    metadata.name,
    '-c',
    'mover',
    '--',
    'node',
    MOVER_PROGRAM,
    JSON.stringify(STATUS),
  );
  const event = parseLogLine<MoverEvent>(line);
  if (event?.event === 'status') return checkVersion(event.status, MOVER_STATUS_VERSION);
  if (!isExecDenied(line)) return { phase: 'waiting', text: line };
  const { value, error = '' } = await proxiedStatus<MoverStatus>(metadata, MOVER_PORT, JSON.parse, kubectl, options);
  return value ? checkVersion(value, MOVER_STATUS_VERSION) : { phase: 'waiting', text: error };
}

/** Reads the progress of a restore from the last event in its pod's log, because a Job has no status endpoint. */
async function queryRestore({ metadata: { name: pod }, status }: Pod, query: Query): Promise<ObservedTransfer> {
  const { isReply, line } = await query('logs', pod, '-c', 'backup', '--tail=1');
  const last = parseLogLine<BackupEvent>(line);
  const message = last?.message ?? line;
  const isStalled = !isReply || status?.phase === 'Failed' || last?.event === 'waiting';
  const text = `the backup is not restored yet, so clients cannot write${message === '' ? '' : `; last message: ${message}`}`;
  return { pod, phase: isStalled ? 'waiting' : 'copying', text };
}

/**
 * Queries the bridge, the pod that connects to the other disaster recovery site. Returns undefined if the topology has
 * no bridge.
 */
export async function observeBridge(
  topology: string,
  pods: readonly Pod[],
  kubectl: Kubectl,
  options: RunOptions,
): Promise<ObservedBridge | undefined> {
  const pod = newestFirst(pods).find(({ metadata }) => metadata.labels?.[COMPONENT] === 'bridge');
  if (!pod) return undefined;
  return new BridgePod(kubectl, topology).status(options).catch(async ({ message }: Error) => {
    if (!isExecDenied(message)) return { error: message };
    const parse = (text: string) => checkVersion<BridgeStatus>(JSON.parse(text), SITE_STATUS_VERSION);
    const { value, error } = await proxiedStatus(pod.metadata, BRIDGE_STATUS_PORT, parse, kubectl, options);
    return value ?? { error: `The bridge did not report its status: ${error}.` };
  });
}

export function siteOf(bridge: ObservedBridge | undefined): Evaluation['site'] {
  if (!bridge || 'error' in bridge) return undefined;
  const { state, text, site, lagSeconds } = bridge;
  const lag = lagSeconds === undefined ? '' : ` It is at most ${lagSeconds} s behind.`;
  return { state, role: site?.record.role, term: site?.record.term, lagSeconds, text: `${text}${lag}` };
}

/**
 * Reports problems with disaster recovery, such as an unreachable site or a lagging standby.
 * @param record this site's role, as stored by its agents
 */
export function* siteFindings(
  topology: string,
  bridge: ObservedBridge | undefined,
  record?: WriterRecord,
): Generator<Finding> {
  const fix = `kubectl logs deployment/${objectNames(topology).bridge}`;
  if (!bridge) {
    if (!isSiteRecord(record) || record.role === 'active') return;
    const restore = `add 'standbyOf' again, or see docs/disaster-recovery.md#promote-a-site-by-hand`;
    yield {
      kind: 'error',
      message: 'the site is read-only, and has no bridge to replicate from the other site',
      fix: restore,
    };
  } else if ('error' in bridge) yield { kind: 'degraded', message: bridge.error, fix };
  else if (['blocked', 'split-brain', 'no-active-site'].includes(bridge.state)) {
    yield { kind: 'error', message: 'the two sites are in conflict, which you must resolve', fix: bridge.text };
  } else if (bridge.isLoginRefused) {
    yield {
      kind: 'error',
      message: "the other site refuses this site's password or certificate, so no data is replicated",
      fix: "Give both sites the same password, or correct 'standbyOf.password' and 'standbyOf.tls'",
    };
  } else if (!bridge.peer) {
    yield {
      kind: 'degraded',
      message: 'the other site cannot be reached',
      fix: `check 'standbyOf' and the network with ${fix}. If one site is no longer needed, see docs/disaster-recovery.md#remove-a-standby`,
    };
  } else if (bridge.state !== 'active' && !bridge.peer.hasMaster) {
    yield { kind: 'degraded', message: 'the active site has no master', fix: "Run 'cdkrs status' on the other site" };
  } else if (bridge.state !== 'active' && !(Number(bridge.lagSeconds) <= MAX_HEALTHY_LAG_SECONDS)) {
    yield { kind: 'degraded', message: 'the standby is not in sync', fix };
  }
}

import type { CertificateStatus } from '../../../contract/agent-status.js';
import { type IncarnationRecord, PHASES } from '../../../contract/receiving.js';
import { counter, flag, gauge, type MetricFamily, type MetricSample, renderMetrics } from '../../runtime/metrics.js';
import type { Clock } from '../clock.js';
import type { Decision } from '../decide/agent.js';
import type { Memory } from '../decide/memory.js';
import type { ObservedState, ServerInfo } from '../decide/observed-state.js';
import { freshInfo, localServer, reportedMaster } from '../decide/views.js';
import type { DiskUsage } from '../observe/disk-usage.js';
import type { Counters } from '../report/counters.js';
import type { WaitingFor } from '../report/log.js';

export interface MetricsInput {
  readonly observed: ObservedState;
  readonly memory: Memory;
  readonly decision: Decision | undefined;
  readonly counters: Counters;
  readonly clock: Clock;
  /** The state of the pod's TLS certificate. Undefined without TLS. */
  readonly certificate?: CertificateStatus;
  /** How far this server's clock is ahead of the median of all servers, in milliseconds. Undefined if unknown. */
  readonly clockAheadMs?: number;
  /** The memory limit of the server's container, in bytes. Undefined if there is no limit or it is unknown. */
  readonly memoryLimit?: number;
  /**
   * What each component of the pod is waiting for, such as DNS, a password or a volume. Waits that the decision loop
   * causes are not included.
   */
  readonly waiting: ReadonlyMap<string, WaitingFor>;
  /** The disk usage of the data volume. Undefined without a persistent volume, or before the first measurement. */
  readonly diskUsage: DiskUsage | undefined;
  readonly now: number;
}

const MAX_OBSERVATION_AGE_MS = 5000;
/** The lag up to which a replica counts as in sync if `maxLag` is not set. This is the default of Redis. */
const DEFAULT_LAG_MS = 10_000;

export function metrics(input: MetricsInput): string {
  const { observed, memory, counters, clock, certificate, now } = input;
  const reported = reportedMaster(observed, now - MAX_OBSERVATION_AGE_MS);
  return renderMetrics('redis_sentinel_agent_', [
    buildInfo(),
    ...(observed.plan.hasServer ? serverMetrics(input) : []),
    ...incarnationMetrics(observed.incarnation?.record),
    gauge(
      'sentinels_reachable',
      'Number of Sentinels that have reported a master in the last five seconds.',
      reported.answered,
    ),
    gauge(
      'sentinels_agreeing',
      'Number of Sentinels that report the same master in the newest configuration epoch.',
      reported.master === undefined ? 0 : reported.votes,
    ),
    gauge('config_epoch', 'The newest configuration epoch that any Sentinel reports.', Math.max(0, reported.epoch)),
    ...waitingMetrics(waitingSamples(input)),
    gauge(
      'last_switchover_seconds',
      'How long writes were paused in the last switchover.',
      seconds(memory.switchover.lastMs),
    ),
    counter(
      'failovers_total',
      'Number of failovers that this agent performed, or announced to the Sentinels.',
      counters.failovers,
    ),
    gauge(
      'last_failover_timestamp_seconds',
      'Unix time of the last failover counted in failovers_total, with its reason as a label.',
      counters.lastFailover ? [[{ reason: counters.lastFailover.reason }, counters.lastFailover.at / 1000]] : [],
    ),
    gauge(
      'last_failover_seconds',
      'Time from the last crash of this master to the promotion of a replica.',
      seconds(memory.failover.lastCrashMs),
    ),
    counter(
      'setting_changes_total',
      'Number of times that the agent found a guarded setting (one that it enforces) changed.',
      (counters.decisions.get('setting-restored') ?? 0) + (counters.decisions.get('setting-not-restored') ?? 0),
    ),
    counter('stalls_total', 'Number of times that the agent process was stalled.', clock.stalls),
    counter(
      'stalled_seconds_total',
      'Total time that the agent was stalled. This time does not count towards timeouts.',
      clock.stalledMs / 1000,
    ),
    gauge('longest_stall_seconds', 'Duration of the longest stall of the agent.', clock.longestStallMs / 1000),
    counter(
      'decisions_total',
      'Number of decisions that the agent has logged, by event name.',
      [...counters.decisions].map(([decision, count]): MetricSample => [{ decision }, count]),
    ),
    gauge(
      'certificate_expires_timestamp_seconds',
      'Unix time at which the certificate in use expires.',
      certificate && Date.parse(certificate.expires) / 1000,
    ),
    gauge(
      'certificate_ignored',
      'Whether the mounted certificate is ignored because it is invalid.',
      certificate && flag(certificate.ignored !== undefined),
    ),
    gauge('resident_memory_bytes', 'Resident memory of the agent.', process.memoryUsage.rss()),
  ]);
}

/** Renders the metrics that are available while the agent is still waiting to start. */
export function startupMetrics(waiting: ReadonlyMap<string, WaitingFor>, now: number): string {
  return renderMetrics('redis_sentinel_agent_', [buildInfo(), ...waitingMetrics([...waiting].map(waitingSample(now)))]);
}

function buildInfo(): MetricFamily {
  return gauge('build_info', 'Always 1. The label holds the Node.js version of the agent.', [
    [{ node: process.version }, 1],
  ]);
}

function incarnationMetrics(record: IncarnationRecord | undefined): MetricFamily[] {
  return [
    gauge(
      'phase',
      "1 for the topology's current phase (such as active), otherwise 0. Read from this pod's volume.",
      PHASES.map((phase): MetricSample => [{ phase }, flag(record?.phase === phase)]),
    ),
    gauge(
      'load_failed',
      "Whether importing the topology's data has failed.",
      flag(record?.phase === 'receiving' && record.load?.state === 'failed'),
    ),
  ];
}

function serverMetrics({
  observed,
  memory,
  counters,
  diskUsage,
  clockAheadMs,
  memoryLimit,
  now,
}: MetricsInput): MetricFamily[] {
  const info = freshInfo(localServer(observed), now - MAX_OBSERVATION_AGE_MS);
  return [
    gauge('server_up', 'Whether the server of this pod replies.', flag(info !== undefined)),
    gauge('server_role', "1 if this pod's server has the role in the role label, otherwise 0.", [
      [{ role: 'master' }, flag(info?.role === 'master')],
      [{ role: 'replica' }, flag(info?.role === 'replica')],
    ]),
    gauge(
      'server_master_since_timestamp_seconds',
      'Unix time at which this agent first observed the server of this pod as master.',
      seconds(counters.masterSince),
    ),
    gauge(
      'server_link_up',
      'Whether the replica is connected to its master.',
      flag(info?.role === 'replica' && info.linkUp),
    ),
    gauge('server_offset_bytes', 'The replication offset of the server.', info?.offset),
    ...replicaMetrics(observed, info),
    counter(
      'server_unresponsive_total',
      'Number of times that the server was unresponsive for at least half a second.',
      counters.silences,
    ),
    gauge(
      'server_longest_unresponsive_seconds',
      'The longest period for which the server was unresponsive.',
      counters.longestSilenceMs / 1000,
    ),
    counter(
      'server_clients_disconnected_total',
      'Number of clients that the server has disconnected or rejected, by the limit that was exceeded.',
      Object.entries(observed.clientsDisconnected ?? {}).map(([limit, { count }]): MetricSample => [{ limit }, count]),
    ),
    gauge('fenced', 'Whether writes are paused because the master is isolated.', flag(memory.durable.fenced)),
    gauge(
      'server_clock_ahead_seconds',
      "Offset of this server's clock from the clocks of most servers. Positive if it is ahead.",
      seconds(clockAheadMs),
    ),
    gauge('server_memory_limit_bytes', 'Memory limit of the server container.', memoryLimit),
    gauge('volume_size_bytes', 'Size of the data volume.', diskUsage?.size),
    gauge('volume_available_bytes', 'Free space on the data volume.', diskUsage?.available),
  ];
}

/** Metrics about the replicas. Only a master reports them. */
function replicaMetrics({ plan }: ObservedState, info: ServerInfo | undefined): MetricFamily[] {
  if (info?.role !== 'master') return [];
  const { offset, replicas } = info;
  const perReplica = (value: (replica: ServerInfo['replicas'][number]) => number) =>
    replicas.map((each): MetricSample => [{ ordinal: String(plan.servers.indexOf(each.address)) }, value(each)]);
  const inSync = replicas.filter(({ online, lagMs }) => online && lagMs <= (plan.maxLag || DEFAULT_LAG_MS));
  return [
    gauge('replicas_in_sync', 'Number of connected replicas whose lag is within the limit.', inSync.length),
    gauge(
      'replica_lag_seconds',
      'Time since the last acknowledgement from each replica.',
      perReplica(({ lagMs }) => lagMs / 1000),
    ),
    gauge(
      'replica_behind_bytes',
      'Bytes of the replication stream that each replica has not acknowledged.',
      perReplica((each) => Math.max(0, offset - each.offset)),
    ),
  ];
}

function waitingMetrics(samples: readonly MetricSample[]): MetricFamily[] {
  return [
    gauge(
      'waiting',
      '1 for each component of this pod that is waiting, with the reason as a label.',
      samples.map(([labels]) => [labels, 1]),
    ),
    gauge(
      'waiting_seconds',
      'How long a component of this pod has been waiting. A change of reason does not reset it.',
      samples,
    ),
  ];
}

function waitingSamples({ decision, waiting, now }: MetricsInput): MetricSample[] {
  const all: [string, WaitingFor][] = [...waiting];
  if (decision?.waiting) all.push(['server', decision.waiting]);
  return all.map(waitingSample(now));
}

function waitingSample(now: number) {
  return ([part, { reason, since }]: readonly [string, WaitingFor]): MetricSample => [
    { process: part, reason },
    Math.max(0, now - since) / 1000,
  ];
}

function seconds(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : ms / 1000;
}

import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { Thresholds } from '../thresholds.js';
import { type AlertProps, BY_POD, BY_TOPOLOGY, promDuration } from './alert.js';
import { AlertDurations } from './durations.js';
import { receivingAlerts, unlessReceiving } from './receiving-alerts.js';

/**
 * Returns the alerts that use the agents' metrics.
 *
 * Each expression aggregates by topology or by pod before it applies a threshold. As a result, topologies that share a
 * Prometheus are evaluated separately, and a pod that was replaced or is scraped twice counts only once.
 */
export function agentAlerts(monitored: MonitoredTopology): AlertProps[] {
  const series = new SeriesSelectors(monitored);
  const durations = new AlertDurations(monitored);
  const groups = [
    masterAlerts,
    receivingAlerts,
    serverStateAlerts,
    sentinelAlerts,
    certificateAlerts,
    agentHealthAlerts,
  ];
  return groups.flatMap((group) => group(monitored, series, durations));
}

function masterAlerts(monitored: MonitoredTopology, series: SeriesSelectors, durations: AlertDurations): AlertProps[] {
  const masters = `sum ${BY_TOPOLOGY} (max ${BY_POD} (${series.agent('server_role', { role: 'master' })}))`;
  const { minReplicasToWrite, fence } = monitored;
  const thresholds = new Thresholds(monitored);
  const refused: AlertProps = {
    name: 'WritesRefused',
    severity: 'critical',
    expr: `max ${BY_TOPOLOGY} (${series.agent('replicas_in_sync')}) < ${thresholds.limit('min_replicas_to_write')}`,
    forSeconds: durations.forMaster,
    summary: `refuses writes: {{ $value }} replicas are in sync, and it needs ${thresholds.text('min_replicas_to_write')}`,
    description:
      'The master rejects writes with NOREPLICAS, because too few replicas have acknowledged recently. Bring the replicas back.',
  };
  const fenced: AlertProps = {
    name: 'Fenced',
    severity: 'critical',
    expr: `max ${BY_POD} (${series.agent('fenced')}) == 1`,
    forSeconds: durations.atLeast(60),
    isPerPod: true,
    summary: 'is an isolated master, and has paused writes',
    description:
      'The master can reach neither enough replicas nor a majority of the Sentinels, so it has paused writes. If a majority of the Sentinels can reach each other, they elect a new master.',
  };
  return [
    {
      name: 'NoMaster',
      severity: 'critical',
      expr: unlessReceiving(`${masters} == 0`, monitored),
      forSeconds: durations.forMaster,
      summary: 'has no master',
      description: 'No server has the master role, so all writes fail. The agents log what they are waiting for.',
    },
    {
      name: 'SeveralMasters',
      severity: 'critical',
      expr: `${masters} > 1`,
      forSeconds: durations.forMaster,
      summary: 'has {{ $value }} masters',
      description:
        'More than one server has the master role (split brain). The Sentinels report only one of them. Writes to any other master are lost when it becomes a replica.',
    },
    ...(minReplicasToWrite > 0 ? [refused] : []),
    ...(fence ? [fenced] : []),
    {
      name: 'FailedOver',
      severity: 'info',
      // Each agent exports this counter from its start, so that increase() also sees the first failover.
      expr: `sum ${BY_TOPOLOGY} (increase(${series.agent('failovers_total')}[${promDuration(EVENT_WINDOW_SECONDS)}])) > 0`,
      forSeconds: 0,
      summary: 'has failed over',
      description:
        'A replica was promoted because the master crashed, hung or was isolated. The failover is complete, but you should find its cause. Switchovers and rolling updates do not trigger this alert.',
    },
  ];
}

/**
 * The time for which an alert about a one-time event keeps firing. It is long enough to be noticed, and longer than any
 * scrape interval.
 */
const EVENT_WINDOW_SECONDS = 900;

function serverStateAlerts(
  monitored: MonitoredTopology,
  series: SeriesSelectors,
  durations: AlertDurations,
): AlertProps[] {
  const { hasVolumes, backlog, memory, isShared } = monitored;
  const thresholds = new Thresholds(monitored);
  const backlogSize = isShared ? '' : ` (${Math.round(backlog / 2 ** 20)} MiB)`;
  const plannedMemory = isShared ? 'memory' : `${Math.round(memory / 2 ** 20)} MiB`;
  const isMaster = `max ${BY_POD} (${series.agent('server_role', { role: 'master' })}) == 1`;
  const window = promDuration(durations.window);
  const rate = `max ${BY_POD} (rate(${series.agent('server_offset_bytes')}[${window}]))`;
  const volumeBytes = (of: string) => `min ${BY_POD} (${series.agent(`volume_${of}_bytes`)})`;
  const filling: AlertProps = {
    name: 'VolumeFilling',
    severity: 'warning',
    expr: `${volumeBytes('available')} / ${volumeBytes('size')} < ${MIN_FREE_SHARE}`,
    forSeconds: durations.forTopology,
    isPerPod: true,
    summary: 'has {{ $value | humanizePercentage }} of its volume left',
    description:
      'Less than 15 % of a server’s volume is free. With a full volume, the server rejects writes or exits. An AOF rewrite needs space for a second copy of the data. High usage that lasts only a few minutes does not trigger this alert.',
  };
  return [
    {
      name: 'ServerDown',
      severity: 'warning',
      expr: `max ${BY_POD} (${series.agent('server_up')}) == 0`,
      forSeconds: durations.forPod,
      isPerPod: true,
      summary: 'has a server that does not respond',
      description:
        'The agent is running, but its server is not responding. The server may be failing to start, still loading data, or hung.',
    },
    {
      name: 'ReplicaOutOfSync',
      severity: 'warning',
      expr: unlessReceiving(
        `max ${BY_POD} (${series.agent('server_role', { role: 'replica' })}) == 1 unless max ${BY_POD} (${series.agent('server_link_up')}) == 1`,
        monitored,
      ),
      forSeconds: durations.forPod,
      isPerPod: true,
      summary: 'is a replica without a link to its master',
      description:
        'A replica has no link to its master, so it serves stale data or none, and confirms no writes. A full sync of a large dataset takes time. Check whether the sync keeps restarting.',
    },
    {
      name: 'BacklogTooSmall',
      severity: 'warning',
      // Only the master's rate counts, because a replica's offset jumps at a full sync.
      expr: `(${rate} and ${isMaster}) * ${ABSENCE_SECONDS} > ${thresholds.limit('backlog_bytes')}`,
      forSeconds: durations.forTopology,
      isPerPod: true,
      summary: `writes {{ $value | humanize1024 }}B in ${ABSENCE_SECONDS} s, more than its backlog holds`,
      description: `The replication backlog${backlogSize} holds less than ${ABSENCE_SECONDS} s of the master's writes. A replica that is disconnected for that long, for example during a rolling update, needs a full sync.`,
    },
    {
      name: 'ClientsDisconnected',
      severity: 'warning',
      expr: `sum by (namespace, topology, pod, limit) (increase(${series.agent('server_clients_disconnected_total')}[${promDuration(EVENT_WINDOW_SECONDS)}])) > 0`,
      forSeconds: 0,
      isPerPod: true,
      summary: 'has disconnected or rejected clients because of the limit {{ $labels.limit }}',
      description:
        'A server reached one of its limits, and disconnected clients or rejected new connections. To the clients this looks like a network failure, and it is likely to happen again.',
    },
    {
      name: 'SettingChanged',
      severity: 'warning',
      expr: `sum ${BY_POD} (increase(${series.agent('setting_changes_total')}[${promDuration(EVENT_WINDOW_SECONDS)}])) > 0`,
      forSeconds: 0,
      isPerPod: true,
      summary: 'had a safety-related setting changed by a client',
      description:
        'A client changed a setting that a guarantee depends on. The agent restores such settings, and logs their names and values.',
    },
    {
      name: 'ClockSkew',
      severity: 'warning',
      expr: `max ${BY_POD} (abs(${series.agent('server_clock_ahead_seconds')})) > ${MAX_CLOCK_OFFSET_S}`,
      // This gives a node that has just started time to set its clock.
      forSeconds: durations.atLeast(600),
      isPerPod: true,
      summary: 'runs on a node whose clock is {{ $value | humanizeDuration }} off',
      description:
        'The clock of a server differs from those of the others. After a promotion, keys expire too early if the clock of the new master is ahead, and too late if it is behind.',
    },
    {
      name: 'MemoryLimitLowered',
      severity: 'critical',
      expr: `min ${BY_POD} (${series.agent('server_memory_limit_bytes')}) <= ${thresholds.limit('lowered_memory_bytes')}`,
      forSeconds: durations.atLeast(60),
      isPerPod: true,
      summary: `has a server with a memory limit of {{ $value | humanize1024 }}B, less than the ${plannedMemory} it was configured for`,
      description:
        'The memory limit of a server was lowered, usually by a vertical pod autoscaler. The server is still configured for the original limit, so it is OOM-killed when it grows past the new one.',
    },
    ...(hasVolumes ? [filling] : []),
  ];
}

/**
 * The largest difference between the servers' clocks that raises no alert, in seconds. The agents measure the
 * difference with an accuracy of 0.25 s, and NTP normally keeps it within milliseconds.
 */
const MAX_CLOCK_OFFSET_S = 1;

/** The alert `VolumeFilling` fires if less than this fraction of a volume is free. */
const MIN_FREE_SHARE = 0.15;
/**
 * The replication backlog should hold this many seconds of writes, so that it covers the restart of a replica's pod.
 */
const ABSENCE_SECONDS = 60;

function sentinelAlerts(
  monitored: MonitoredTopology,
  series: SeriesSelectors,
  durations: AlertDurations,
): AlertProps[] {
  const thresholds = new Thresholds(monitored);
  const sentinels = thresholds.text('sentinels');
  // The maximum is used, so that one isolated agent does not raise the alert.
  const responding = `max ${BY_TOPOLOGY} (${series.agent('sentinels_reachable')})`;
  return [
    {
      name: 'NoSentinelMajority',
      severity: 'critical',
      expr: unlessReceiving(`${responding} < ${thresholds.limit('sentinel_majority')}`, monitored),
      forSeconds: durations.forMaster,
      summary: `has {{ $value }} reachable Sentinels, and needs ${thresholds.text('sentinel_majority')} of ${sentinels}`,
      description:
        'Fewer than a majority of the Sentinels are reachable. Failover is impossible, and a server that restarts waits until a majority is back.',
    },
    {
      name: 'SentinelsMissing',
      severity: 'warning',
      expr: unlessReceiving(`${responding} < ${thresholds.limit('sentinels')}`, monitored),
      forSeconds: durations.forTopology,
      summary: `has {{ $value }} of ${sentinels} Sentinels reachable`,
      description:
        'A Sentinel has been unreachable for longer than a rolling update takes. The topology tolerates fewer failures until it returns.',
    },
    {
      name: 'SentinelsDisagree',
      severity: 'warning',
      expr: `max ${BY_TOPOLOGY} (${series.agent('sentinels_agreeing')}) < ${responding}`,
      forSeconds: durations.forPod,
      summary: 'has Sentinels that disagree about the master',
      description:
        'The Sentinels report different masters. They normally agree within seconds of a failover. Clients may be sent to the wrong server.',
    },
  ];
}

function certificateAlerts(
  monitored: MonitoredTopology,
  series: SeriesSelectors,
  durations: AlertDurations,
): AlertProps[] {
  if (!monitored.tls) return [];
  const left = `min ${BY_POD} (${series.agent('certificate_expires_timestamp_seconds')}) - time()`;
  return [
    {
      name: 'CertificateExpiring',
      severity: 'warning',
      expr: `${left} < ${MIN_VALIDITY_DAYS * 86_400}`,
      forSeconds: durations.forPod,
      isPerPod: true,
      summary: 'has a certificate that expires in {{ $value | humanizeDuration }}',
      description:
        'The certificate in use expires within two weeks and has not been renewed. After it expires, clients, replicas and Sentinels cannot connect.',
    },
    {
      name: 'CertificateIgnored',
      severity: 'warning',
      expr: `max ${BY_POD} (${series.agent('certificate_ignored')}) == 1`,
      forSeconds: durations.forPod,
      isPerPod: true,
      summary: 'has rejected its mounted certificate',
      description:
        'The certificate in the Secret is not valid, so the previous one stays in use until it expires. The agent logs the reason.',
    },
  ];
}

/**
 * An alert fires if a certificate expires within this many days. Certificates are normally renewed earlier:
 * cert-manager renews them when a third of their lifetime is left.
 */
const MIN_VALIDITY_DAYS = 14;

function agentHealthAlerts(
  monitored: MonitoredTopology,
  series: SeriesSelectors,
  durations: AlertDurations,
): AlertProps[] {
  const thresholds = new Thresholds(monitored);
  const agents = series.agent('build_info');
  const waiting = 'printf "redis_sentinel_agent_waiting{namespace=%q, pod=%q, process=%q}"';
  const reason = `{{ range query (${waiting} $labels.namespace $labels.pod $labels.process) }}{{ .Labels.reason }}{{ end }}`;
  return [
    {
      name: 'Waiting',
      severity: 'warning',
      // The metric keeps counting when the reason changes, so one alert covers all reasons.
      expr: `max by (namespace, topology, pod, process) (${series.agent('waiting_seconds')}) > ${LONG_WAIT_SECONDS}`,
      forSeconds: 0,
      isPerPod: true,
      summary: 'has a process ({{ $labels.process }}) that has been waiting for {{ $value | humanizeDuration }}',
      description: `A server, Sentinel or agent has been waiting for more than five minutes. Reason: ${reason}`,
    },
    {
      name: 'AgentStalls',
      severity: 'warning',
      expr: `max ${BY_POD} (rate(${series.agent('stalled_seconds_total')}[${promDuration(durations.window)}])) > ${MAX_STALLED_SHARE}`,
      forSeconds: durations.atLeast(600),
      isPerPod: true,
      summary: 'has an agent that was stalled for {{ $value | humanizePercentage }} of the time',
      description:
        'An agent was stalled for more than 10 % of the time. Its node is short of CPU, or is sometimes suspended. The server on that node stalls too, and failovers are delayed.',
    },
    {
      name: 'AgentsMissing',
      severity: 'warning',
      expr: `count ${BY_TOPOLOGY} (count ${BY_POD} (${agents})) < ${thresholds.limit('pods')} or ${thresholds.absent(agents)}`,
      forSeconds: durations.forTopology,
      summary: `is only partly monitored: fewer than ${thresholds.text('pods')} agents report`,
      description:
        'Prometheus scrapes fewer agents than there are pods. A pod may be Pending, crash-looping or on a lost node. If all pods are running, check that network.metrics admits Prometheus. Other alerts cannot fire for a pod that is not scraped.',
    },
  ];
}

/**
 * The alert `Waiting` fires if a server, Sentinel or agent is blocked for longer than this. After a full outage, a
 * shorter wait is normal: 2 minutes for the last master to return, plus the time for the other pods to start.
 */
const LONG_WAIT_SECONDS = 300;
/**
 * The fraction of time for which an agent may be stalled without an alert. A smaller fraction is normal on a busy node.
 */
const MAX_STALLED_SHARE = 0.1;

import type { Policy } from '../../src/contract/policy.js';
import type { PodConfig } from '../../src/programs/agent/state/observed-state.js';
import type { Latency } from './network.js';
import { Random } from './random.js';

export const PROFILE_NAMES = ['durable', 'async', 'cache'] as const;
export type ProfileName = (typeof PROFILE_NAMES)[number];

export const SEVERITIES = ['few', 'many', 'beyond'] as const;
/**
 * The severity of a run's faults.
 *
 * - `few`: one or two faults in sequence. All guarantees must hold.
 * - `many`: several faults at once, affecting a minority of the pods.
 * - `beyond`: any number of faults at once. The topology must recover unless a pod or a volume is lost for good.
 */
export type FaultSeverity = (typeof SEVERITIES)[number];

/** The settings of the simulated servers and Sentinels. Durations are in milliseconds. */
export interface SimulatedEngineSettings {
  readonly minReplicas: number;
  readonly maxLag: number;
  readonly fsync: 'always' | 'everysec' | 'none';
  readonly backlogBytes: number;
  readonly quorum: number;
  readonly downAfter: number;
  readonly failoverTimeout: number;
  readonly tiltPeriod: number;
  readonly infoPeriod: number;
  readonly askPeriod: number;
  readonly pingPeriod: number;
  /**
   * Whether a Sentinel keeps the other Sentinels' "master down" votes after the master has recovered, as Valkey 9 does.
   * Such stale votes remain until this Sentinel next considers a master down.
   * @default false
   */
  readonly keepsVotes?: boolean;
}

/** The parameters of a run, apart from its fault schedule. Durations are in milliseconds. */
export interface Setting extends Pick<SettingOptions, 'receives' | 'hostile' | 'switchovers' | 'isDense' | 'isSick'> {
  readonly seed: number;
  readonly profile: ProfileName;
  readonly severity: FaultSeverity;
  readonly servers: number;
  /** The number of servers in the first configuration, if the topology is scaled up later. @default - `servers` */
  readonly initialServers?: number;
  /** The number of Sentinels in their own pods, or 0 if they run in the servers' pods. */
  readonly separateSentinels: number;
  readonly engine: SimulatedEngineSettings;
  /**
   * The agents' failover policy. Some of its settings, such as `downAfter`, are repeated in `engine` with the same
   * value.
   */
  readonly policy: Policy;
  readonly latency: Latency;
  /** The extra delay of each request from an agent. */
  readonly queryMs: number;
  /** The typical duration of a full sync's transfer. */
  readonly copyMs: number;
  /** The typical time that a server takes to load its data. */
  readonly loadMs: number;
  readonly rewriteMs: number;
  readonly fsyncMs: number;
  /** The typical time from the agent's order to start the server until the server runs, in milliseconds. */
  readonly launchMs: number;
  readonly writers: number;
  /** The mean interval between one client's writes. */
  readonly writeEveryMs: number;
  /** The size of one write in the replication stream, in bytes. @default 60 */
  readonly writeBytes?: number;
  /** The fraction of writes that are followed by `WAIT`. */
  readonly waitShare: number;
  /**
   * The factor by which each pod's agent stretches all of its timeouts. Only the safety checks apply to such a run.
   * @default - 1 for each pod
   */
  readonly timerScales?: readonly number[];
}

/**
 * The values of `repl-timeout`, `shutdown-timeout` and `failover-timeout`, in milliseconds. They match the
 * configuration that src/constructs/topology generates.
 */
export const REPL_TIMEOUT = 20_000;
export const SHUTDOWN_TIMEOUT = 20_000;
const FAILOVER_TIMEOUT = 10_000;

/**
 * The fraction of runs in which Sentinels keep stale "master down" votes (`keepsVotes`). The fraction is small because
 * such a run is slow: it continues for several simulated minutes to check that the votes are cleared.
 */
const KEEPS_VOTES_SHARE = 0.05;

const PROFILES = {
  durable: { downAfter: 3000, minReplicas: 1, maxLag: 2000, fsync: 'always', tiltPeriod: 5000 },
  async: { downAfter: 3000, minReplicas: 1, maxLag: 3000, fsync: 'everysec', tiltPeriod: 5000 },
  cache: { downAfter: 1000, minReplicas: 0, maxLag: 0, fsync: 'none', tiltPeriod: 3000 },
} as const;

export interface SettingOptions {
  readonly profile?: ProfileName;
  readonly severity?: FaultSeverity;
  /**
   * Whether the timers of each agent, and the Sentinels' down-after, are scaled by random factors from 0.1 to 10.
   * @default false
   */
  readonly scalesTimers?: boolean;
  /** The number of servers, each with a Sentinel in its pod. */
  readonly servers?: number;
  /** Whether a simulated migration loads data into the topology and then promotes it. @default false */
  readonly receives?: boolean;
  /** Whether a hostile client attacks the topology. @default false */
  readonly hostile?: boolean;
  /** Whether switchovers are requested just before or after the faults. @default false */
  readonly switchovers?: boolean;
  /** Whether the faults are compressed into a few seconds, and the run ends soon after its recovery. @default false */
  readonly isDense?: boolean;
  /** Whether the faults are sick disks, bad links and clock steps, in all profiles. @default false */
  readonly isSick?: boolean;
}

export function drawSetting(seed: number, options: SettingOptions = {}): Setting {
  const random = new Random(seed, 'setting');
  const drawnProfile = random.pick<ProfileName>(
    options.isSick ? PROFILE_NAMES : ['durable', 'durable', 'async', 'cache'],
  );
  const drawnSeverity = random.pick(['few', 'many', 'many', 'beyond'] as const);
  const shape = random.next();
  const profile = options.profile ?? drawnProfile;
  const isDurable = profile === 'durable';
  const separate = shape >= 0.9 && options.servers === undefined && !isDurable;
  const servers = options.servers ?? (separate ? 2 : shape >= 0.75 && shape < 0.9 ? 5 : 3);
  const values = PROFILES[profile];
  const sentinels = separate ? 3 : servers;
  const majorityMinimum = isDurable ? Math.floor(servers / 2) : 0;
  const scales = new Random(seed, 'timers');
  const scale = () => (options.scalesTimers ? scales.scaled(0.1, 10) : 1);
  const downAfter = Math.round(values.downAfter * scale());
  const { maxLag } = values;
  const minReplicas = Math.max(values.minReplicas, majorityMinimum);
  const policy: Policy = {
    downAfter,
    failoverTimeout: FAILOVER_TIMEOUT,
    // A cache has no volume, so its servers are empty after every stop.
    whenEmpty: profile === 'cache' ? 'start' : 'stay-down',
    // The real delays are 30 s and two minutes. The simulated delays are shorter, so that they expire within a run.
    whenEmptyAfter: 8000,
    whenAbandonedAfter: 12_000,
    minReplicas,
    maxLag,
    isDurable,
    syncsWrites: values.fsync === 'always',
    detectNodeLoss: profile === 'durable',
    switchOverOnSlowDisk: true,
    grace: 60_000,
  };
  return {
    seed,
    profile,
    severity: options.severity ?? drawnSeverity,
    servers,
    separateSentinels: separate ? 3 : 0,
    engine: {
      minReplicas,
      maxLag,
      fsync: values.fsync,
      backlogBytes: random.chance(0.2) ? Math.round(random.scaled(500, 20_000)) : 64 * 2 ** 20,
      quorum: Math.floor(sentinels / 2) + 1,
      downAfter,
      failoverTimeout: FAILOVER_TIMEOUT,
      tiltPeriod: values.tiltPeriod,
      infoPeriod: 1000,
      askPeriod: 500,
      pingPeriod: 500,
      keepsVotes: new Random(seed, 'engine').chance(KEEPS_VOTES_SHARE),
    },
    policy,
    latency: {
      typical: random.scaled(0.1, 2),
      late: random.scaled(5, 80),
      lateShare: random.chance(0.5) ? 0 : random.scaled(0.0005, 0.02),
    },
    queryMs: random.chance(0.15) ? random.scaled(5, 250) : 0,
    copyMs: random.scaled(30, 6000),
    loadMs: random.scaled(10, 3000),
    rewriteMs: random.scaled(20, 2000),
    fsyncMs: random.scaled(0.1, 5),
    launchMs: random.scaled(10, 200),
    writers: 2 + random.below(3),
    writeEveryMs: random.scaled(60, 250),
    waitShare: random.pick([0.3, 0.7, 1]),
    ...(options.scalesTimers && { timerScales: Array.from({ length: servers }, scale) }),
    ...modesOf(options, random),
  };
}

function modesOf(options: SettingOptions, random: Random): Partial<Setting> {
  return {
    ...(options.receives && { receives: true }),
    ...(options.hostile && { hostile: true }),
    ...(options.switchovers && { switchovers: true }),
    ...(options.isDense && { isDense: true }),
    ...(options.isSick && { isSick: true, writeBytes: random.pick([200, 2000, 10_000]) }),
  };
}

/** Returns the setting with another number of servers, and with the defaults that depend on that number. */
export function withServers(setting: Setting, servers: number): Setting {
  const { engine, policy, separateSentinels } = setting;
  const wanted = separateSentinels > 0 ? 1 : Math.floor(servers / 2);
  const minReplicas = setting.profile === 'cache' || servers < 3 ? 0 : wanted;
  const quorum = Math.floor((separateSentinels || servers) / 2) + 1;
  return { ...setting, servers, engine: { ...engine, minReplicas, quorum }, policy: { ...policy, minReplicas } };
}

/**
 * Returns the configuration of one pod's agent.
 * @param addresses The servers' and Sentinels' addresses. All pods share the same strings, which makes comparing them
 * faster.
 */
export function podConfigOf(setting: Setting, ordinal: number, hasServer: boolean): PodConfig {
  const { separateSentinels, engine } = setting;
  const addresses = (prefix: string, length: number) => Array.from({ length }, (_, place) => `${prefix}-${place}`);
  const serverAddresses = addresses('redis', setting.servers);
  const sentinelAddresses = separateSentinels === 0 ? serverAddresses : addresses('sentinel', separateSentinels);
  const hasSentinel = separateSentinels === 0 || !hasServer;
  return {
    ...setting.policy,
    ordinal,
    hasServer,
    hasSentinel,
    me: (hasServer ? serverAddresses : sentinelAddresses)[ordinal] as string,
    servers: serverAddresses,
    sentinels: sentinelAddresses,
    nearest: sentinelAddresses[ordinal % sentinelAddresses.length] as string,
    sentinelIds: sentinelAddresses.map((_, place) => `sentinel-${place}`),
    quorum: engine.quorum,
    persistent: engine.fsync !== 'none',
  };
}

export function describeSetting(setting: Setting): string {
  const round = (ms: number) => `${ms >= 10 ? Math.round(ms) : ms.toFixed(1)} ms`;
  const { engine, latency } = setting;
  return [
    `${setting.profile}, ${setting.severity} faults`,
    `${setting.servers} servers`,
    setting.separateSentinels > 0 ? `${setting.separateSentinels} separate Sentinels` : 'Sentinels with the servers',
    `down-after ${engine.downAfter}, min-replicas ${engine.minReplicas}, max-lag ${engine.maxLag}, fsync ${engine.fsync}`,
    `latency ${round(latency.typical)}, ${(100 * latency.lateShare).toFixed(2)} % of messages delayed by ${round(latency.late)}`,
    `agent requests +${round(setting.queryMs)}`,
    `full sync ${round(setting.copyMs)}, load ${round(setting.loadMs)}, rewrite ${round(setting.rewriteMs)}`,
    ...(setting.timerScales ? [`timers scaled by ${setting.timerScales.map((one) => one.toFixed(2)).join(', ')}`] : []),
    ...(setting.receives ? ['receives data'] : []),
    ...(setting.writeBytes ? [`${setting.writeBytes} bytes per write`] : []),
    ...(setting.hostile ? ['hostile client'] : []),
    ...(engine.keepsVotes ? ['Sentinels that keep votes'] : []),
    `fsync ${round(setting.fsyncMs)}, launch ${round(setting.launchMs)}, backlog ${engine.backlogBytes} bytes`,
    `${setting.writers} writers, each writing every ${round(setting.writeEveryMs)}, WAIT on ${Math.round(100 * setting.waitShare)} % of writes`,
  ].join('; ');
}

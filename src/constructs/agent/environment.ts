import { Duration, type Size, SizeRoundingBehavior } from 'cdk8s';
import { REVISION_ANNOTATION } from '../../contract/names.js';
import {
  ACL_DIR,
  CONFIG_DIR,
  DATA_DIR,
  INTERNAL_PASSWORD_FILE,
  KEPT_DIR,
  PASSWORD_FILE,
  RUN_DIR,
  SENTINEL_PASSWORD_FILE,
  TLS_DIR,
  USERS_DIR,
} from '../../contract/paths.js';
import { type Policy, policyVariables } from '../../contract/policy.js';
import { AGENT_PORT, GATEWAY_PORT, INNER_PORTS, PEER_PORT, REDIS_PORT, ROLE_PORT } from '../../contract/ports.js';
import { PROTOCOL_VERSION } from '../../contract/release.js';
import { annotationVariable, NAMESPACE_VARIABLE, variables } from '../kube/container.js';
import type { EnvVar } from '../kube/pod.js';
import type { TlsClients, TlsTransition } from '../tls/tls.js';

/** The settings that the agents receive as environment variables. They are the same for all agents of a topology. */
export interface AgentFacts extends Policy, Pick<FailoverSettings, 'tiltPeriod' | 'pollPeriods'> {
  readonly topology: string;
  readonly clusterDomain: string;
  readonly masterName: string;
  readonly engine: 'redis' | 'valkey';
  /** The names of the servers' Services, by ordinal. */
  readonly servers: readonly string[];
  /** The names of the Services of the pods that run a Sentinel, by ordinal. */
  readonly sentinels: readonly string[];
  readonly quorum: number;
  readonly maxReadStaleness?: Duration;
  /** The number of the server's I/O threads. @default 1 */
  readonly ioThreads?: number;
  /** The port on which the server itself listens. */
  readonly serverPort: number;
  /** The port on which Sentinel itself listens. */
  readonly sentinelPort: number;
  readonly persistent: 'yes' | 'snapshots' | 'no';
  /**
   * Whether a new topology starts read-only and waits for its data. The data comes from a migration, from a restore, or
   * from the active site if the topology is a standby.
   */
  readonly mayReceive: boolean;
  /**
   * Whether the topology is one site of an active-standby pair (`standbyOf`), so that it may be demoted to standby.
   * @default false
   */
  readonly isSite?: boolean;
  /** Whether the topology has left an active-standby pair (`standbyOf: none`). @default false */
  readonly isFormerSite?: boolean;
  /** Whether the topology has backups, so that `cdkrs restore` may replace its data. @default false */
  readonly mayRestore?: boolean;
  /** The memory limit of a server. */
  readonly memory: Size;
  readonly auth: AuthFacts;
  /** The TLS settings. @default - there is no TLS */
  readonly tls?: TlsFacts;
}

interface TlsFacts {
  readonly clients: TlsClients;
  readonly transition?: TlsTransition;
}

/** The passwords of the `default` user. */
export interface AuthFacts {
  readonly servers: boolean;
  /** Whether the Sentinels have the servers' password, their own, or none. */
  readonly sentinels: 'same' | 'own' | 'none';
}

/**
 * How long a Sentinel waits to be elected as the leader of a failover.
 *
 * The timeout is much shorter than Sentinel's default of 10 s, because the agents can take over a failed election only
 * after it expires. A successful election takes only milliseconds.
 *
 * An election can end in a split vote if one of three Sentinels is lost with the master's node. Agents are candidates
 * too, so one remaining Sentinel may vote for a Sentinel, and the other for an agent.
 */
const ELECTION_TIMEOUT = Duration.seconds(1);

/** The processes that run in an agent's pod. */
export type PodProcesses = 'server sentinel' | 'server' | 'sentinel';

/** Returns the agent's environment variables. NAMESPACE comes first, because later values contain `$(NAMESPACE)`. */
export function agentEnvironment(facts: AgentFacts, parts: PodProcesses): EnvVar[] {
  const { pollPeriods } = facts;
  const debug = {
    'TILT-PERIOD': facts.tiltPeriod,
    'ELECTION-TIMEOUT': ELECTION_TIMEOUT,
    'INFO-PERIOD': pollPeriods.info,
    'ASK-PERIOD': pollPeriods.ask,
    'PING-PERIOD': pollPeriods.ping,
  };
  return [
    NAMESPACE_VARIABLE,
    { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    annotationVariable('REVISION', REVISION_ANNOTATION),
    ...variables({
      TOPOLOGY: facts.topology,
      MASTER_NAME: facts.masterName,
      ENGINE: facts.engine,
      PROTOCOL: PROTOCOL_VERSION,
      PARTS: parts,
      REDIS_PORT,
      SENTINEL_PORT: facts.sentinelPort,
      AGENT_PORT,
      ROLE_PORT,
      PEER_PORT,
      ...(facts.isDurable && { GATEWAY_PORT }),
      // Listens on all IPv4 addresses, and on all IPv6 addresses if IPv6 is available.
      BIND: '* -::*',
      LOCAL: '127.0.0.1',
      SERVERS: hosts(facts.servers, facts.clusterDomain),
      SENTINELS: hosts(facts.sentinels, facts.clusterDomain),
      QUORUM: facts.quorum,
      ...policyVariables(facts),
      SENTINEL_DEBUG: Object.entries(debug)
        .map(([name, period]) => `${name} ${period.toMilliseconds()}`)
        .join(' '),
      PERSISTENT: facts.persistent,
      ...(facts.mayReceive && { RECEIVE: 'yes' }),
      ...(facts.mayRestore && { RESTORE: 'yes' }),
      ...(facts.isSite && { STANDBY: 'yes' }),
      ...(facts.isFormerSite && { STANDBY: 'no' }),
      MEMORY_MIB: facts.memory.toMebibytes({ rounding: SizeRoundingBehavior.FLOOR }),
      ...passwordFiles(facts.auth),
      ...(facts.tls && tlsVariables(facts.tls)),
      CONFIG_DIR,
      DATA_DIR,
      RUN_DIR,
    }),
  ];
}

function tlsVariables({ clients, transition }: TlsFacts): Record<string, string | number> {
  const variables = { TLS_DIR, TLS_CLIENTS: clients };
  if (!transition) return variables;
  const { redis, sentinel } = INNER_PORTS;
  return {
    ...variables,
    TLS_TRANSITION: transition,
    REDIS_PLAIN_PORT: redis.plain,
    REDIS_TLS_PORT: redis.tls,
    SENTINEL_PLAIN_PORT: sentinel.plain,
    SENTINEL_TLS_PORT: sentinel.tls,
  };
}

function passwordFiles({ servers, sentinels }: AuthFacts): Record<string, string> {
  const common = {
    INTERNAL_PASSWORD_FILE,
    PASSWORD_FILE: servers ? PASSWORD_FILE : 'none',
    ACL_DIR,
    USERS_DIR,
    KEPT_DIR,
  };
  if (sentinels === 'same') return common;
  return { ...common, SENTINEL_PASSWORD_FILE: sentinels === 'own' ? SENTINEL_PASSWORD_FILE : 'none' };
}

/**
 * Returns the DNS names of Services, separated by spaces. Each name ends with a dot, so that the resolver skips the
 * search domains and does not return the pod's own address from /etc/hosts.
 */
export function hosts(services: readonly string[], clusterDomain: string): string {
  return services.map((service) => `${service}.$(NAMESPACE).svc.${clusterDomain}.`).join(' ');
}

/** The Sentinels' polling intervals. The defaults are shorter than Sentinel's built-in intervals. */
export interface PollPeriods {
  /**
   * The interval between INFO commands to each server. The reply shows Sentinel whether a replica has become the
   * master.
   * @default Duration.seconds(1)
   */
  readonly info?: Duration;
  /**
   * The interval at which a Sentinel asks the other Sentinels whether they also consider the master down.
   * @default Duration.millis(500)
   */
  readonly ask?: Duration;
  /**
   * The interval between PING commands to each server and Sentinel. The minimum is 500 ms. A shorter interval could
   * block a failover, because Sentinel promotes only replicas that replied within the last five intervals.
   * @default Duration.millis(500)
   */
  readonly ping?: Duration;
}

/** Options for detecting a failed master and replacing it. */
export interface FailoverOptions {
  /**
   * The time without a reply after which a Sentinel considers a server down.
   * @default Duration.seconds(3) - `1s` with the cache profile
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly downAfter?: Duration;
  /**
   * The timeout of a failover that the Sentinels perform without the agents, as they can in `async` and `cache`. They
   * retry after twice this time.
   * @default Duration.seconds(10)
   */
  readonly failoverTimeout?: Duration;
  /**
   * The time that a Sentinel stays in TILT mode after a stall or a clock jump. In TILT mode, a Sentinel keeps
   * monitoring, but starts no failover.
   * @default Duration.seconds(5) - or three times `downAfter` if that is shorter
   */
  readonly tiltPeriod?: Duration;
  /**
   * The number of replicas that sync with the new master at the same time, if the Sentinels fail over without the agents.
   * After an election by the agents, all replicas follow at once.
   * @default 1
   */
  readonly parallelSyncs?: number;
  /**
   * Fails over after one second instead of after `downAfter` if the master's node is lost. Requires the durable profile.
   * A node that pauses for a second then causes a failover too.
   * @default true - `false` with the async profile, and with cache
   */
  readonly detectNodeLoss?: boolean;
  /**
   * Moves the master to a replica if, for 20 s, the master's fsync takes at least 100 ms and five times as long as that
   * replica's. The switchover loses no write, and happens at most once in 10 minutes.
   * @default true
   */
  readonly switchOverOnSlowDisk?: boolean;
  /**
   * The intervals at which each Sentinel polls the servers and the other Sentinels.
   * @default - each interval's default
   */
  readonly pollPeriods?: PollPeriods;
}

/** `PollPeriods` with all defaults filled in. */
export type PollPeriodSettings = Required<PollPeriods>;

export interface FailoverSettings extends Required<FailoverOptions> {
  readonly pollPeriods: PollPeriodSettings;
}

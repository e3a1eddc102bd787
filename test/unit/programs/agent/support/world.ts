import type { EpochRecord } from '../../../../../src/programs/agent/protocol/state.js';
import type {
  AgentReport,
  Contact,
  EngineProcess,
  MasterView,
  MemberAddress,
  ObservedState,
  PodConfig,
  SavedSentinelState,
  ServerInfo,
  VolumeData,
} from '../../../../../src/programs/agent/state/observed-state.js';
import { RUN, recordOf, reportOf } from '../../../../support/agent/protocol.js';

/** The ways in which a member can fail to reply normally. */
export type Mute = Exclude<Contact, 'answered' | 'unknown'>;
/** The start time in milliseconds. It leaves room for timestamps in the past. */
const BEGIN = 1_000_000;
/** How long the server and the Sentinel have been running at the start, in milliseconds. */
const RAN_FOR_MS = 600_000;

export const EPOCH = 5;
export const OFFSET = 1000;

export interface SceneProps extends Partial<Omit<PodConfig, 'servers' | 'sentinels'>> {
  /**
   * The address of the agent's server.
   * @default 's0'
   */
  readonly me?: MemberAddress;
  /** @default 3 */
  readonly servers?: number;
  /** @default 3 */
  readonly sentinels?: number;
}

/**
 * The scripted state of a topology and of one agent's pod. The servers are s0, s1 and so on, and the Sentinels q0, q1
 * and so on. Initially the topology is healthy and durable, and s0 is master.
 */
export class World {
  now = BEGIN;
  /** How far real time is ahead of the agent's time because of stalls, in milliseconds. */
  stalledMs = 0;
  readonly plan: PodConfig;
  server: EngineProcess = { state: 'running', run: RUN, since: BEGIN - RAN_FOR_MS };
  sentinel: EngineProcess = { state: 'running', run: RUN, since: BEGIN - RAN_FOR_MS };
  data: VolumeData = { there: true, position: { epoch: EPOCH, offset: OFFSET, bytes: 50 } };
  sentinelState: SavedSentinelState = {
    master: 's0',
    configEpoch: EPOCH,
    leaderEpoch: EPOCH,
    currentEpoch: EPOCH,
    hadData: true,
  };
  epochRecord?: EpochRecord;
  /** The report that each connected agent sends, by ordinal. These agents do not react to the agent under test. */
  readonly reports = new Map<number, AgentReport>();
  /** The Sentinels whose agents have claimed the next restart. */
  readonly claims = new Set<MemberAddress>();
  /** Whether the local server replies BUSY because of a script. */
  runsScript = false;
  stopRequestedAt?: number;
  promoteOrdered = false;
  switchover?: ObservedState['switchover'];
  cpu?: ObservedState['sentinelCpu'];
  /** The latency of each reply, in milliseconds. */
  latency = 0;
  /** The number of requests sent so far, by kind. */
  readonly asked: Record<string, number> = {};
  private readonly infos = new Map<MemberAddress, ServerInfo | Mute>();
  private readonly views = new Map<MemberAddress, MasterView | Mute>();
  private readonly flags = new Map<MemberAddress, Map<MemberAddress, string>>();

  constructor(props: SceneProps = {}) {
    this.plan = planOf(props);
    const { servers, sentinels } = this.plan;
    this.epochRecord = recordOf(EPOCH, 0, servers.length);
    for (const ordinal of servers.keys()) if (ordinal !== this.plan.ordinal) this.agentSays(ordinal, {});
    for (const address of servers) this.infos.set(address, address === 's0' ? master() : replica());
    for (const address of sentinels) {
      this.views.set(address, view());
      this.flags.set(address, new Map());
    }
    this.says('s0', { replicas: servers.slice(1).map((address) => ({ ...follower, address })) });
  }

  /**
   * Sets how a server replies from now on: with changed INFO fields, or with a failure. A role change resets the other
   * fields to that role's defaults.
   */
  says(address: MemberAddress, what: Partial<ServerInfo> | Mute): this {
    if (typeof what === 'string') {
      this.infos.set(address, what);
      return this;
    }
    const before = this.infos.get(address);
    const role = what.role ?? (typeof before === 'object' ? before.role : 'replica');
    const base = typeof before === 'object' && before.role === role ? before : role === 'master' ? master() : replica();
    this.infos.set(address, { ...base, ...what });
    return this;
  }

  /** Returns a server's INFO, or undefined if the server does not reply normally. */
  infoOf(address: MemberAddress): ServerInfo | undefined {
    const info = this.infos.get(address);
    return typeof info === 'object' ? info : undefined;
  }

  /** Changes the report that another agent sends from now on. */
  agentSays(ordinal: number, changes: Partial<AgentReport>): this {
    const before = this.reports.get(ordinal) ?? reportOf(ordinal, recordOf(EPOCH, 0, this.plan.servers.length));
    this.reports.set(ordinal, { ...before, ...changes });
    return this;
  }

  /** Sets how the given Sentinels (by default all) reply from now on. */
  sentinelsSay(what: Partial<MasterView> | Mute, addresses: readonly MemberAddress[] = this.plan.sentinels): this {
    for (const address of addresses) {
      const before = this.views.get(address);
      const base = typeof before === 'object' ? before : view();
      this.views.set(address, typeof what === 'string' ? what : { ...base, ...what });
    }
    return this;
  }

  viewOf(address: MemberAddress): MasterView | undefined {
    const said = this.views.get(address);
    return typeof said === 'object' ? said : undefined;
  }

  /** Sets the flags that a Sentinel reports for a replica. */
  flag(sentinel: MemberAddress, server: MemberAddress, flags: string): this {
    this.flags.get(sentinel)?.set(server, flags);
    return this;
  }

  flagsOf(sentinel: MemberAddress): ReadonlyMap<MemberAddress, string> {
    return new Map(this.flags.get(sentinel));
  }

  /** Returns how a server or Sentinel fails, or undefined if it replies normally. */
  muteOf(address: MemberAddress): Mute | undefined {
    const said = this.infos.get(address) ?? this.views.get(address);
    return typeof said === 'string' ? said : undefined;
  }

  /** Sets the state of the local server process. Unless it is running, it refuses connections. */
  serverIs(state: EngineProcess['state'], at = this.now): this {
    this.server = { state, run: state === 'running' ? `run-${at}` : undefined, since: at };
    if (state !== 'running') this.says(this.plan.me, 'refused');
    return this;
  }

  /** Simulates an agent stall: real time advances, but the agent's time does not. */
  stall(ms: number): this {
    this.stalledMs += ms;
    return this;
  }
}

function planOf(props: SceneProps): PodConfig {
  const { servers = 3, sentinels = 3, ...rest } = props;
  const addresses = Array.from({ length: servers }, (_, ordinal) => `s${ordinal}`);
  const observers = Array.from({ length: sentinels }, (_, ordinal) => `q${ordinal}`);
  const me = props.me ?? 's0';
  const ordinal = Number(me.slice(1));
  return {
    ordinal,
    hasServer: true,
    hasSentinel: true,
    me,
    servers: addresses,
    sentinels: observers,
    nearest: `q${ordinal % sentinels}`,
    quorum: Math.floor(observers.length / 2) + 1,
    sentinelIds: observers.map((address) => `id-${address}`),
    downAfter: 3000,
    failoverTimeout: 10_000,
    minReplicas: 1,
    maxLag: 2000,
    isDurable: true,
    syncsWrites: props.isDurable ?? true,
    detectNodeLoss: false,
    switchOverOnSlowDisk: true,
    persistent: true,
    whenEmpty: 'stay-down',
    whenEmptyAfter: 30_000,
    whenAbandonedAfter: 30_000,
    grace: 60_000,
    ...rest,
  };
}

export const follower = { offset: OFFSET, lagMs: 0, online: true };

export function master(): ServerInfo {
  return {
    role: 'master',
    loading: false,
    offset: OFFSET,
    priority: -1,
    master: '',
    linkUp: false,
    syncing: false,
    heardMs: 0,
    linkDownMs: 0,
    replicas: [],
    changes: 10,
    rewriting: false,
    replicationId: `stream-${EPOCH}`,
    streamOffset: OFFSET,
    isOnDisk: true,
  };
}

export function replica(): ServerInfo {
  return { ...master(), role: 'replica', priority: 100, master: 's0', linkUp: true };
}

/** The INFO of a replica that has just lost its master. */
export const ORPHAN: Partial<ServerInfo> = { role: 'replica', linkUp: false, heardMs: Infinity, linkDownMs: 0 };
/** The INFO of a replica that has never synced since it started. */
export const NEVER_AUTHENTICATED: Partial<ServerInfo> = { ...ORPHAN, priority: 0, linkDownMs: Infinity };

function view(): MasterView {
  return {
    master: 's0',
    epoch: EPOCH,
    subjectivelyDown: false,
    objectivelyDown: false,
    failoverInProgress: false,
    elected: false,
    met: true,
    heardMs: 200,
    downAfter: 3000,
    hasLinkedReplica: true,
  };
}

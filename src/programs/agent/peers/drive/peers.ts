import {
  initialSentinelState,
  initialServerState,
  type MutableSentinelState,
  type MutableServerState,
  type Transport,
} from '../../connections/drive/transport.js';
import type { EngineProcess, MemberAddress, PodConfig } from '../../state/observed-state.js';
import type { PollNeeds } from '../../state/orders.js';
import { PeerPoller, RECONNECT_MS } from './peer.js';

/**
 * The interval between attempts to connect to the local Sentinel. It is short because attempts are cheap, and a
 * starting pod waits for this connection.
 */
const LOCAL_SENTINEL_DELAY_MS = 50;

/**
 * The interval between attempts to connect to a local server that has just started. All `DELAY_*` intervals are short,
 * so that the agent notices at once when the server exits or returns.
 */
const DELAY_AFTER_START_MS = 10;
const DELAY_AFTER_EXIT_MS = 50;
const DELAY_WHILE_DOWN_MS = 200;
const DELAY_WHILE_WAITING_MS = 500;
/**
 * For this long after the server starts, the agent tries to connect more often. `RECENT_EXIT_MS` is the corresponding
 * time after the server exits.
 */
const RECENT_START_MS = 2000;
const RECENT_EXIT_MS = 1000;

/**
 * Returns the interval between attempts to connect to the local server, in milliseconds.
 *
 * @param goneSince the time at which the server began to refuse connections, or undefined if it is not refusing them
 */
export function localServerDelay({ state, since }: EngineProcess, goneSince: number | undefined, now: number): number {
  if (state === 'waiting') return DELAY_WHILE_WAITING_MS;
  if (state === 'running' && now - since < RECENT_START_MS) return DELAY_AFTER_START_MS;
  return goneSince === undefined || now - goneSince < RECENT_EXIT_MS ? DELAY_AFTER_EXIT_MS : DELAY_WHILE_DOWN_MS;
}

export interface PeerPollersProps<Query> {
  readonly plan: PodConfig;
  readonly transport: Transport<Query>;
  /** The agent's clock, in milliseconds. */
  now(): number;
  changed(): void;
  /** Called when a reply reports no change. */
  unchanged(): void;
}

/** Polls all servers and Sentinels as often as the decision functions request, and stores the results. */
export class PeerPollers<Query> {
  readonly servers = new Map<MemberAddress, MutableServerState>();
  readonly sentinels = new Map<MemberAddress, MutableSentinelState>();
  readonly all: readonly PeerPoller<Query>[];
  private readonly serverPollers: readonly PeerPoller<Query>[];
  private readonly sentinelPollers: readonly PeerPoller<Query>[];
  private readonly nearest?: PeerPoller<Query>;
  /** The local server. Undefined if the pod has none. */
  private readonly own?: PeerPoller<Query>;
  private ownProcess: EngineProcess = { state: 'absent', since: -Infinity };
  /** The time at which the local server began to refuse connections. */
  private goneSince?: number;
  /** Overrides the pause between attempts to connect to a Sentinel. */
  private sentinelReconnectMs?: number;

  constructor(private readonly props: PeerPollersProps<Query>) {
    const { plan } = props;
    this.serverPollers = plan.servers.map((address) => this.addServer(address));
    this.sentinelPollers = plan.sentinels.map((address) => this.addSentinel(address));
    this.nearest = this.sentinelPollers[plan.sentinels.indexOf(plan.nearest)];
    if (plan.hasServer) this.own = this.serverPollers[plan.servers.indexOf(plan.me)];
    this.all = [...this.serverPollers, ...this.sentinelPollers];
  }

  /** The time at which the local server began to reply BUSY because of a script, or undefined if no script is running. */
  get busySince(): number | undefined {
    return this.own?.seen.busySince;
  }

  /** Whether a reply from the local server is pending. */
  get awaitsLocalReply(): boolean {
    return this.own?.seen.pendingSince !== undefined;
  }

  get isLocalConnected(): boolean {
    return this.own?.isConnected === true;
  }

  /** Records the state of the local server's process. */
  setLocalProcess({ state, since }: EngineProcess): void {
    // Copy it, because the caller's object may change.
    this.ownProcess = { state, since };
  }

  /** Makes the next INFO poll of this server due at once. */
  expireServer(address: MemberAddress): void {
    this.serverPollers[this.props.plan.servers.indexOf(address)]?.expire('info');
  }

  /** Sends SENTINEL MASTER to the nearest Sentinel (this pod's, if it has one), at once or after a pending poll. */
  expireNearest(): void {
    this.nearest?.expire('view');
    this.nearest?.want('view', 0, this.props.now());
  }

  /** Sends the polls that are due, and returns the time of the next poll. */
  want(needs: PollNeeds, now: number): number {
    return Math.min(this.scheduleServers(needs, now), this.scheduleSentinels(needs, now));
  }

  /** Handles the timeouts of all connections. Returns the time at which to call this method again. */
  tick(now: number): number {
    const contact = this.own?.seen.contact;
    if (contact !== 'refused') this.goneSince = undefined;
    else this.goneSince ??= now;
    let next = Number.POSITIVE_INFINITY;
    for (const peer of this.all) next = Math.min(next, peer.tick(now));
    return next;
  }

  private scheduleServers({ own, servers }: PollNeeds, now: number): number {
    let next = Number.POSITIVE_INFINITY;
    for (const peer of this.serverPollers) {
      if (peer === this.own) {
        // Without a connection, retry as often as the reconnect interval allows.
        if (own !== undefined) next = Math.min(next, peer.want('info', peer.isConnected ? own : 0, now));
      } else if (servers !== undefined) next = Math.min(next, peer.want('info', servers, now));
    }
    return next;
  }

  private scheduleSentinels(needs: PollNeeds, now: number): number {
    const { hasSentinel } = this.props.plan;
    this.sentinelReconnectMs = needs.reconnect;
    let next = Number.POSITIVE_INFINITY;
    for (const peer of this.sentinelPollers) {
      const isNearest = peer === this.nearest;
      const wanted = isNearest ? lower(needs.nearest, needs.sentinels) : needs.sentinels;
      // Reconnect to the local Sentinel as often as the reconnect interval allows.
      const view = wanted !== undefined && isNearest && hasSentinel && !peer.isConnected ? 0 : wanted;
      const replicas = isNearest ? lower(needs.replicas, needs.allReplicas) : needs.allReplicas;
      if (view !== undefined) next = Math.min(next, peer.want('view', view, now));
      if (replicas !== undefined) next = Math.min(next, peer.want('replicas', replicas, now));
      if (needs.claims !== undefined) next = Math.min(next, peer.want('claim', needs.claims, now));
      if (isNearest && hasSentinel && needs.cpu !== undefined) next = Math.min(next, peer.want('cpu', needs.cpu, now));
    }
    return next;
  }

  private addServer(address: MemberAddress): PeerPoller<Query> {
    const { plan, transport, now, changed, unchanged } = this.props;
    const seen = initialServerState();
    this.servers.set(address, seen);
    const isOwn = plan.hasServer && address === plan.me;
    const peer = new PeerPoller<Query>({
      connection: (events) => transport.toServer(address, isOwn ? 'watch' : 'peer', events),
      seen,
      queries: transport.serverQueries(address, seen) as Readonly<Record<string, Query>>,
      now,
      changed,
      unchanged,
      isRemote: !isOwn,
      ...(isOwn && {
        connectedOnly: true,
        reconnectDelay: (at) => this.localDelay(at),
        onLost: () => {
          // The server may have exited, so poll it at once.
          peer.expire('info');
          changed();
        },
      }),
    });
    return peer;
  }

  private addSentinel(address: MemberAddress): PeerPoller<Query> {
    const { plan, transport, now, changed, unchanged } = this.props;
    const seen = initialSentinelState();
    this.sentinels.set(address, seen);
    const isOwn = plan.hasSentinel && address === plan.nearest;
    return new PeerPoller<Query>({
      connection: (events) => transport.toSentinel(address, events),
      seen,
      queries: transport.sentinelQueries(address, seen) as Readonly<Record<string, Query>>,
      now,
      changed,
      unchanged,
      isRemote: !isOwn,
      reconnectDelay: () => this.sentinelReconnectMs ?? (isOwn ? LOCAL_SENTINEL_DELAY_MS : RECONNECT_MS),
    });
  }

  private localDelay(now: number): number {
    return localServerDelay(this.ownProcess, this.goneSince, now);
  }
}

function lower(one: number | undefined, other: number | undefined): number | undefined {
  if (one === undefined || other === undefined) return one ?? other;
  return Math.min(one, other);
}

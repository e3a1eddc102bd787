import type { Contact, MemberAddress, ObservedSentinel, ObservedServer } from '../../state/observed-state.js';

/**
 * The outcome of a request to a server or Sentinel. The values that are not listed here have the same meaning as in
 * `Contact`.
 * - `answered`: the reply reports a change.
 * - `same`: the reply reports no change.
 * - `again`: another request is needed before the reply can be interpreted.
 * - `script`: the reply is BUSY, because a script, a function or a module command is running. LOADING does not count.
 * - `closed`: the connection closed before the reply arrived.
 */
export type RequestEnd = 'same' | 'again' | 'script' | 'closed' | Exclude<Contact, 'unknown'>;

/**
 * A persistent connection to a server or a Sentinel: a socket in a pod, or a series of events in the simulation. It
 * connects and reconnects only when a request is sent.
 */
export interface PeerConnection<Query> {
  /**
   * The time at which the connection became ready, in milliseconds on the agent's clock. Undefined if it is not ready.
   */
  readonly connectedSince: number | undefined;
  /** Sends a request, connecting first if needed. `askedAt` is in milliseconds on the agent's clock. */
  ask(query: Query, askedAt: number, done: (end: RequestEnd) => void): void;
  /** Closes the connection. Pending requests end as `silent`. */
  abort(): void;
}

export interface PeerConnectionEvents {
  /** Called when the peer has accepted the connection. */
  onReady(): void;
  /** Called when an established connection is closed by anything but this agent. */
  onLost(): void;
}

export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

export type MutableServerState = Mutable<ObservedServer>;
export type MutableSentinelState = Mutable<ObservedSentinel>;

const NEVER = Number.NEGATIVE_INFINITY;

// Every field is present from the start. A simulation reads them millions of times per second, and objects of one shape
// are faster.

export function initialServerState(): MutableServerState {
  return {
    contact: 'unknown',
    askedAt: NEVER,
    answeredAt: undefined,
    pendingSince: undefined,
    info: undefined,
    infoAt: NEVER,
  };
}

export function initialSentinelState(): MutableSentinelState {
  return {
    contact: 'unknown',
    askedAt: NEVER,
    answeredAt: undefined,
    pendingSince: undefined,
    view: undefined,
    viewAt: NEVER,
    vote: undefined,
    replicas: undefined,
    replicasAt: NEVER,
    claim: undefined,
  };
}

/** The purpose of a connection: `watch` polls the local server, and `peer` polls another server. */
export type ConnectionPurpose = 'watch' | 'peer';

/**
 * Creates the agent's connections and queries to servers and Sentinels. They are real in a pod, and virtual in the
 * simulator.
 */
export interface Transport<Query> {
  toServer(address: MemberAddress, purpose: ConnectionPurpose, events: PeerConnectionEvents): PeerConnection<Query>;
  toSentinel(address: MemberAddress, events: PeerConnectionEvents): PeerConnection<Query>;
  /** Returns the queries for a server, which store their replies in `seen`. */
  serverQueries(address: MemberAddress, seen: MutableServerState): { readonly info: Query };
  /**
   * Returns the queries for a Sentinel, which store their replies in `seen`. Only the local Sentinel has the `cpu`
   * query.
   */
  sentinelQueries(
    address: MemberAddress,
    seen: MutableSentinelState,
  ): Readonly<Record<'view' | 'replicas' | 'claim', Query>> & { readonly cpu?: Query };
}

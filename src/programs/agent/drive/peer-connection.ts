import type { Contact } from '../decide/observed-state.js';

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

import type { MemberAddress, ObservedState } from '../decide/observed-state.js';
import type { PeerConnection, PeerConnectionEvents } from './peer-connection.js';
import type { MutableSentinelState, MutableServerState } from './peer-state.js';

export type ConfirmationResult = NonNullable<ObservedState['confirmed']>;

/**
 * The purpose of a connection to a server.
 * - `watch` polls the local server.
 * - `peer` polls another server.
 * - `confirm` checks with WAIT that replicas confirm writes. This check has its own connection, because a pause of
 *   writes blocks it.
 */
export type ConnectionPurpose = 'watch' | 'confirm' | 'peer';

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
   * Returns the query (`PUBLISH`, then `WAIT`) that counts how many replicas acknowledge a write.
   * @param confirmed receives each result. It returns true if the result changes nothing for the agent's decisions.
   */
  confirmQuery(confirmed: (round: ConfirmationResult) => boolean): Query;
  /**
   * Returns the queries for a Sentinel, which store their replies in `seen`. Only the local Sentinel has the `cpu`
   * query.
   */
  sentinelQueries(
    address: MemberAddress,
    seen: MutableSentinelState,
  ): Readonly<Record<'view' | 'replicas', Query>> & { readonly cpu?: Query };
}

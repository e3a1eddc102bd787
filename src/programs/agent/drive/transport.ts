import type { MemberAddress, ObservedState } from '../decide/observed-state.js';
import type { PeerConnection, PeerConnectionEvents } from './peer-connection.js';
import type { MutableSentinelState, MutableServerState } from './peer-state.js';

export type ConfirmationResult = NonNullable<ObservedState['confirmed']>;

/**
 * The use of a connection to a server. `watch` polls the local server and `peer` polls another. `confirm` checks that
 * replicas confirm, and is separate because a pause of writes blocks it.
 */
export type ConnectionPurpose = 'watch' | 'confirm' | 'peer';

/** Creates the driver's connections and requests, which are real in a pod and virtual in the simulation. */
export interface Transport<Query> {
  toServer(address: MemberAddress, purpose: ConnectionPurpose, events: PeerConnectionEvents): PeerConnection<Query>;
  toSentinel(address: MemberAddress, events: PeerConnectionEvents): PeerConnection<Query>;
  /**
   * Returns the requests for a server, which store their replies in `seen`. `clients`, the clients that it has
   * disconnected, exists only for the local server.
   */
  serverQueries(
    address: MemberAddress,
    seen: MutableServerState,
  ): Readonly<Record<'info' | 'position', Query>> & { readonly clients?: Query };
  /**
   * Returns the PUBLISH and WAIT request. `confirmed` receives each result, and returns true if nothing has changed.
   */
  confirmQuery(confirmed: (round: ConfirmationResult) => boolean): Query;
  /**
   * Returns the requests for a Sentinel, which store their replies in `seen`. `cpu` exists only for the local Sentinel.
   */
  sentinelQueries(
    address: MemberAddress,
    seen: MutableSentinelState,
  ): Readonly<Record<'view' | 'replicas', Query>> & { readonly cpu?: Query };
}

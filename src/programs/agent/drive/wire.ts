import type { Address, Known } from '../decide/known.js';
import type { Line, LineEvents } from './line.js';
import type { SentinelState, ServerState } from './seen.js';

export type Confirmed = NonNullable<Known['confirmed']>;

/**
 * What a connection to a server is for: the own one is watched on one, and asked whether its replicas confirm on another,
 * since a pause of writes holds that one up.
 */
export type Purpose = 'watch' | 'confirm' | 'peer';

/** The way to servers and Sentinels: sockets in a pod, events in the simulation. It knows how a question is put, and no more. */
export interface Wire<Question> {
  toServer(address: Address, purpose: Purpose, events: LineEvents): Line<Question>;
  toSentinel(address: Address, events: LineEvents): Line<Question>;
  /** What a server is asked; the answers go into `seen`. `clients`, whom it has disconnected: only where it is this pod's. */
  serverQuestions(
    address: Address,
    seen: ServerState,
  ): Readonly<Record<'info' | 'position', Question>> & { readonly clients?: Question };
  /** PUBLISH and WAIT. @param confirmed takes what came of it, and says whether that was known */
  confirmQuestion(confirmed: (round: Confirmed) => boolean): Question;
  /** What a Sentinel is asked; `cpu` only where it is this pod's. */
  sentinelQuestions(
    address: Address,
    seen: SentinelState,
  ): Readonly<Record<'view' | 'replicas', Question>> & { readonly cpu?: Question };
}

import type { NewClient, RelaySession, ReplicationView } from './host.js';
import { inherits, inheritsWrite } from './rules.js';

export interface HeldReply {
  readonly session: RelaySession;
  readonly release: (ticket: number) => void;
  /** The master's offset just after the reply's command. Set only if that command has certainly written. */
  offset?: number;
}

/** The replies and new clients that arrived between two requests for the server's offset. */
export interface Batch {
  /** A number that grows with each batch. */
  readonly ticket: number;
  readonly since: number;
  replies: HeldReply[];
  readonly clients: NewClient[];
  /** The master's offset at some moment after it sent all of `replies`. */
  offset?: number;
}

export function sessionsOf(batches: readonly Batch[]): Set<RelaySession> {
  return new Set(batches.flatMap(({ replies }) => replies.map(({ session }) => session)));
}

/** The replies of a former master, which wait for proof that the new master has their data. */
export class Orphans {
  /** The sessions with a reply for which there can be such a proof. */
  readonly sessions: ReadonlySet<RelaySession>;
  /** The last reply of each session, if it has its own offset. A ticket would also release any later reply. */
  private readonly writes: readonly (HeldReply & { readonly ticket: number })[];

  constructor(
    readonly tenure: ReplicationView,
    private readonly batches: readonly Batch[],
  ) {
    const replies = batches.flatMap(({ replies, ticket }) => replies.map((reply) => ({ ...reply, ticket })));
    const lastReplies = new Map(replies.map((reply) => [reply.session, reply]));
    this.writes = [...lastReplies.values()].filter(({ offset }) => offset !== undefined);
    this.sessions = new Set([...sessionsOf(this.provenBy(() => true)), ...this.writes.map(({ session }) => session)]);
  }

  /** Releases the replies whose data a confirmed master has. */
  release(master: ReplicationView): void {
    const { replicationId } = this.tenure;
    for (const { replies, ticket } of this.provenBy((offset) => inherits(master, replicationId, offset)))
      for (const { release } of replies) release(ticket);
    for (const { release, ticket, offset = Infinity } of this.writes)
      if (inheritsWrite(master, replicationId, offset)) release(ticket);
  }

  /** Returns the batches up to the last one whose offset passes the test. An offset also covers all earlier batches. */
  private provenBy(test: (offset: number) => boolean): Batch[] {
    const { batches } = this;
    return batches.slice(0, batches.findLastIndex(({ offset }) => offset !== undefined && test(offset)) + 1);
  }
}

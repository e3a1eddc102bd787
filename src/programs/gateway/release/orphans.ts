import { type Batch, type HeldReply, sessionsOf } from './batches.js';
import type { RelayHost, RelaySession, ReplicationView } from './host.js';
import { afterFailover } from './rules.js';
import type { Tenure } from './tenure.js';

const NEW_MASTER_POLL_MS = 25;

/** The replies of a former master, which wait for proof that the new master has their data. */
export class Orphans {
  /** The sessions with a reply for which there can be such a proof. */
  readonly sessions: ReadonlySet<RelaySession>;
  /** The last reply of each session, if it has its own offset. A ticket would also release any later reply. */
  private writes: readonly (HeldReply & { readonly ticket: number })[];
  private isClosed = false;

  /** @param closeSessions called once, when the wait ends */
  constructor(
    readonly tenure: Tenure,
    private batches: readonly Batch[],
    private readonly closeSessions: (sessions: readonly RelaySession[]) => void,
  ) {
    const replies = batches.flatMap(({ replies, ticket }) => replies.map((reply) => ({ ...reply, ticket })));
    const lastReplies = new Map(replies.map((reply) => [reply.session, reply]));
    this.writes = [...lastReplies.values()].filter(
      ({ offset, session }) => offset !== undefined && tenure.isVerified(session),
    );
    this.sessions = new Set([...sessionsOf(this.provenBy(() => true)), ...this.writes.map(({ session }) => session)]);
  }

  /**
   * Looks for the new master until the failover should have ended.
   * @param askOwnServer starts a confirmation, because the pod's own server may be elected again
   */
  search(host: Pick<RelayHost, 'now' | 'after'>, askOwnServer: () => void): void {
    const deadline = host.now() + this.tenure.confirmer.access.timeoutMs;
    const poll = () => {
      if (host.now() >= deadline) this.close();
      if (this.isClosed) return;
      this.tenure.findNewMaster();
      askOwnServer();
      host.after(NEW_MASTER_POLL_MS, poll);
    };
    for (const session of this.sessions) session.suspend(true);
    host.after(NEW_MASTER_POLL_MS, poll);
  }

  /** Releases the replies whose data a confirmed master has, and closes all sessions. */
  release(master: ReplicationView): void {
    const { replicationId } = this.tenure.confirmer.view as ReplicationView;
    const isInherited = (offset: number, endsWithWrite: boolean) =>
      afterFailover(master, { replicationId, offset, endsWithWrite }) === 'inherited';
    for (const { replies, ticket } of this.provenBy((offset) => isInherited(offset, false)))
      for (const { release } of replies) release(ticket);
    for (const { release, ticket, offset = Infinity } of this.writes) if (isInherited(offset, true)) release(ticket);
    this.close();
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.batches = [];
    this.writes = [];
    this.closeSessions([...this.sessions]);
  }

  /** Returns the batches up to the last one whose offset passes the test. An offset also covers all earlier batches. */
  private provenBy(test: (offset: number) => boolean): Batch[] {
    const { batches } = this;
    return batches.slice(0, batches.findLastIndex(({ offset }) => offset !== undefined && test(offset)) + 1);
  }
}

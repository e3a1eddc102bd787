import type { Batches } from './batches.js';
import { CleanReads } from './clean-reads.js';
import { Confirmer, type ConfirmerEvents } from './confirmer.js';
import type { GroupCommit } from './group-commit.js';
import type { RelayHost, RelaySession, ReplicationView } from './host.js';
import { PeerWatch } from './peer-watch.js';

export interface TenureEvents extends ConfirmerEvents {
  /** A peer has become the master. This can be reported after the tenure has ended. */
  replaced(tenure: Tenure, peer: string, master: ReplicationView): void;
}

/**
 * A period in which the server keeps its role and replication ID, with all sessions and all evidence of that period.
 * The relay replaces it whole, so a reply from before a restart or a full sync is never confirmed afterwards.
 */
export class Tenure {
  /** The admitted sessions, each with a ticket whose marker is sent only after the session has connected to the server. */
  readonly sessions = new Map<RelaySession, number>();
  readonly confirmer: Confirmer;
  readonly reads: CleanReads;
  readonly peers: PeerWatch;
  /** Whether no reply has arrived since the last request was forwarded. */
  awaitsReply = false;

  constructor(
    private readonly host: RelayHost,
    batches: Batches,
    groups: GroupCommit,
    private readonly events: TenureEvents,
  ) {
    this.confirmer = new Confirmer(host, batches, groups, events);
    this.reads = new CleanReads(host, () => batches.nextTicket);
    this.peers = new PeerWatch(host);
  }

  get isMaster(): boolean {
    return this.confirmer.view?.role === 'master';
  }

  /** Whether a session is known to be connected to this tenure's server, and not to a restarted one. */
  isVerified(session: RelaySession): boolean {
    return (this.sessions.get(session) ?? Infinity) <= this.confirmer.seenTicket;
  }

  /** Asks the peers whether one of them has become the master. */
  findNewMaster(): void {
    const { view, access } = this.confirmer;
    if (view) this.peers.ask(access.peers, view, (peer, master) => this.events.replaced(this, peer, master));
  }

  /** Stops collecting evidence. The reads that were being checked are held instead. */
  end(): void {
    this.reads.stop();
    this.confirmer.stop();
    this.host.file.reset();
  }
}

import type { CloseReason } from '../../../contract/relay.js';
import type { Batches } from './batches.js';
import type { RelayHost } from './host.js';
import type { Tenure } from './tenure.js';

/** How long replies wait while most other servers are down, or while a replica's own server stalls. */
const MAX_STALL_MS = 30_000;
/** A longer wait for the server counts as a stall. During a stall, the relay looks for a new master this often. */
const STALL_MS = 250;

export interface StallEvents {
  /** No reply can be confirmed, because too few replicas are connected. */
  lacksReplicas(): void;
  giveUp(reason: CloseReason, cause: string): void;
}

/**
 * Limits the wait for a stalled server, which may be a hung or paused master that has been replaced. It decides only when
 * to give up, and never releases a reply.
 */
export class StallWatch {
  private isRunning = false;

  constructor(
    private readonly host: Pick<RelayHost, 'after'>,
    private readonly batches: Batches,
    private readonly tenure: () => Tenure,
    private readonly events: StallEvents,
  ) {}

  get isStalled(): boolean {
    return this.batches.waitedMs >= STALL_MS;
  }

  /** Keeps checking until nothing waits for the server. */
  start(): void {
    if (this.isRunning) return;
    this.isRunning = true;
    this.host.after(STALL_MS, () => {
      this.isRunning = false;
      this.check(this.tenure());
    });
  }

  private check(tenure: Tenure): void {
    const { batches } = this;
    // A hung server and a blocking command both cause silence. An empty batch is confirmed only in the second case.
    if (tenure.awaitsReply && batches.isEmpty) {
      tenure.awaitsReply = false;
      batches.collect();
    }
    if (batches.isEmpty) return;
    if (tenure.isMaster) this.checkMaster(tenure);
    else if (batches.waitedMs >= MAX_STALL_MS)
      this.events.giveUp('server-unavailable', `the server stalled for ${MAX_STALL_MS} ms`);
    this.start();
  }

  /**
   * A held reply belongs to a command that was executed, so dropping it loses a popped job or makes a client repeat a write.
   * The relay therefore waits as long as no other server can have become the master.
   */
  private checkMaster(tenure: Tenure): void {
    const { batches, events } = this;
    const { peers, timeoutMs } = tenure.confirmer.access;
    if (this.isStalled) tenure.findNewMaster();
    if (batches.waitedMs < timeoutMs) return;
    if (tenure.peers.haveMajority(peers, 'away')) {
      events.giveUp('unconfirmed', `this master has been cut off from most servers for ${timeoutMs} ms`);
      return;
    }
    if (tenure.confirmer.lacksReplicas) events.lacksReplicas();
    // A firewall that rejects packets makes running servers seem down.
    if (batches.heldMs >= MAX_STALL_MS && tenure.peers.haveMajority(peers, 'away', 'down'))
      events.giveUp('unconfirmed', `most servers have been down for ${MAX_STALL_MS} ms`);
  }
}

import type { NewClient, RelayHost, RelaySession } from './host.js';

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
  const sessions = new Set<RelaySession>();
  for (const { replies } of batches) for (const { session } of replies) sessions.add(session);
  return sessions;
}

/** The queue of everything that waits for a confirmation, oldest first. Evidence for a batch also covers earlier ones. */
export class Batches {
  private queue: Batch[] = [];
  /** The last batch, until it is sealed. */
  private open?: Batch;
  private lastTicket = 0;

  /** @param opened called for each new batch */
  constructor(
    private readonly host: Pick<RelayHost, 'now'>,
    private readonly opened: () => void,
  ) {}

  get isEmpty(): boolean {
    return this.queue.length === 0;
  }

  get hasOpenReplies(): boolean {
    return this.open !== undefined && this.open.replies.length > 0;
  }

  /** The ticket of the first batch for which no evidence has been requested yet. */
  get nextTicket(): number {
    return this.open?.ticket ?? this.lastTicket + 1;
  }

  /** How long the oldest batch has waited, or 0. */
  get waitedMs(): number {
    return this.ageOf(this.queue[0]);
  }

  /** How long the oldest reply has waited, or 0. */
  get heldMs(): number {
    return this.ageOf(this.queue.find(({ replies }) => replies.length > 0));
  }

  /** Returns the open batch. Even an empty batch causes a confirmation. */
  collect(): Batch {
    if (this.open) return this.open;
    const batch = { ticket: ++this.lastTicket, since: this.host.now(), replies: [], clients: [], offset: undefined };
    this.open = batch;
    this.queue.push(batch);
    this.opened();
    return batch;
  }

  /** Returns the last batch, which then takes no further reply. Call it just before evidence is requested. */
  seal(): Batch {
    this.open = undefined;
    return this.queue.at(-1) as Batch;
  }

  /** Removes and returns the batches up to this ticket. */
  takeUpTo(ticket: number): Batch[] {
    const { queue } = this;
    return queue.splice(0, queue.findLastIndex((batch) => batch.ticket <= ticket) + 1);
  }

  takeClients(): NewClient[] {
    return this.queue.flatMap(({ clients }) => clients.splice(0));
  }

  /** Removes all replies, and returns them in copies of their batches. */
  takeReplies(): Batch[] {
    return this.queue.map((batch) => ({ ...batch, replies: batch.replies.splice(0) }));
  }

  lastReplyOf(session: RelaySession): HeldReply | undefined {
    const isOwn = (reply: HeldReply) => reply.session === session;
    return this.queue.findLast(({ replies }) => replies.some(isOwn))?.replies.findLast(isOwn);
  }

  /** Forgets the replies of each session for which `drop` returns true, and the batches that are then useless. */
  dropReplies(drop: (session: RelaySession) => boolean): void {
    const { queue } = this;
    const dropped = new Set(sessionsOf(queue).values().filter(drop));
    for (const batch of queue) batch.replies = batch.replies.filter(({ session }) => !dropped.has(session));
    this.queue = queue.filter(
      ({ replies, clients }, at) => at === 0 || at === queue.length - 1 || replies.length + clients.length > 0,
    );
  }

  clear(): void {
    this.queue = [];
    this.open = undefined;
  }

  private ageOf(batch: Batch | undefined): number {
    return batch ? this.host.now() - batch.since : 0;
  }
}

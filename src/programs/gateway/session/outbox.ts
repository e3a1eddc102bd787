import type { BufferBudget, Wire } from '../net/wire.js';

/** The ticket of bytes that need no confirmation. */
export const UNHELD = 0;
/** The ticket of a read until the relay has decided whether it needs a confirmation. */
export const UNDECIDED = Number.MAX_SAFE_INTEGER;
/** The memory of an entry without its bytes, including what `Relay` keeps for it. At worst, that is a whole batch. */
export const ENTRY_BYTES = 640;

export interface Entry {
  readonly bytes: string;
  ticket: number;
  /** The number of replies in `bytes` if all are complete and belong to commands without an effect. Otherwise 0. */
  readonly reads: number;
}

/** The replies that one client has not been sent yet. They leave in their order, each once its ticket is released. */
export class Outbox {
  /** The memory of the waiting replies. */
  bytes = 0;
  private entries: Entry[] = [];
  private released = UNHELD;

  constructor(
    private readonly client: Wire,
    private readonly budget: BufferBudget,
  ) {}

  get isEmpty(): boolean {
    return this.entries.length === 0;
  }

  add(entry: Entry): void {
    const { bytes, ticket } = entry;
    const { entries } = this;
    if (ticket === UNHELD && this.isEmpty) {
      this.client.write(bytes);
      return;
    }
    // A confirmation also covers all earlier replies.
    if (ticket !== UNHELD && ticket !== UNDECIDED)
      for (let at = entries.length - 1; entries[at]?.ticket === UNDECIDED; at--) (entries[at] as Entry).ticket = ticket;
    entries.push(entry);
    this.charge(bytes.length + ENTRY_BYTES);
  }

  /** Sends the replies with this ticket or an earlier one, in one write. */
  release(ticket: number): void {
    const { entries } = this;
    this.released = Math.max(this.released, ticket);
    let count = 0;
    let bytes = '';
    for (let entry = entries[0]; entry && entry.ticket <= this.released; entry = entries[++count]) bytes += entry.bytes;
    if (count === 0) return;
    if (count === 1) entries.shift();
    else entries.splice(0, count);
    this.charge(-bytes.length - count * ENTRY_BYTES);
    this.client.write(bytes);
  }

  /** Sends `error` instead of each held reply, if all of them belong to reads. Returns whether it has done so. */
  refuseReads(error: string): boolean {
    const { entries } = this;
    if (entries.some(({ ticket, reads }) => ticket !== UNHELD && reads === 0)) return false;
    this.clear();
    for (const { bytes, ticket, reads } of entries)
      this.client.write(ticket === UNHELD ? bytes : errorReplies(error, reads));
    return true;
  }

  clear(): void {
    this.charge(-this.bytes);
    this.entries = [];
  }

  private charge(bytes: number): void {
    this.bytes += bytes;
    this.budget.used += bytes;
  }
}

export function errorReplies(error: string, count = 1): string {
  return `-${error}\r\n`.repeat(count);
}

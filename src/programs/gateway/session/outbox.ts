import type { BufferBudget, Wire } from '../net/wire.js';

/** The ticket of bytes that need no confirmation. */
export const UNHELD = 0;
/** The ticket of a read until the relay has decided whether it needs a confirmation. */
export const UNDECIDED = Number.MAX_SAFE_INTEGER;

export interface Entry {
  readonly bytes: Buffer;
  ticket: number;
  /** The number of replies in `bytes` if all are complete and belong to commands without an effect. Otherwise 0. */
  readonly reads: number;
}

/** The replies that one client has not been sent yet. They leave in their order, each once its ticket is released. */
export class Outbox {
  /** The size of the waiting replies. */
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
    this.bytes += bytes.length;
    this.budget.used += bytes.length;
  }

  /** Sends the replies with this ticket or an earlier one, in one write. */
  release(ticket: number): void {
    const { entries } = this;
    this.released = Math.max(this.released, ticket);
    let count = 0;
    while (count < entries.length && (entries[count] as Entry).ticket <= this.released) count++;
    if (count === 0) return;
    const bytes = count === 1 ? (entries.shift() as Entry).bytes : Buffer.concat(entries.splice(0, count).map(bytesOf));
    this.bytes -= bytes.length;
    this.budget.used -= bytes.length;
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
    this.budget.used -= this.bytes;
    this.bytes = 0;
    this.entries = [];
  }
}

const bytesOf = ({ bytes }: Entry): Buffer => bytes;

export function errorReplies(error: string, count = 1): Buffer {
  return Buffer.from(`-${error}\r\n`.repeat(count));
}

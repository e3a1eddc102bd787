import type { Entry } from './entries.js';
import { type Argument, plainText } from './restore.js';

/** Of one command, which a server then carries out in well under a millisecond. */
const MAX_KEYS = 250;
const MAX_BYTES = 128 * 1024;

/** Gathers small strings of one database for `MSET`: a command and an answer for each would take longer than their bytes. */
export class SmallStrings {
  private pairs: Argument[] = [];
  private expiries: Argument[][] = [];
  private bytes = 0;

  constructor(private readonly send: (command: readonly Argument[]) => void) {}

  /** @returns whether it is one, and was taken */
  add(entry: Entry): boolean {
    const text = plainText(entry);
    if (!text || text.length > MAX_BYTES) return false;
    const { key, expiresAt } = entry;
    this.pairs.push(key, text);
    if (expiresAt !== undefined) this.expiries.push(['PEXPIREAT', key, String(expiresAt)]);
    this.bytes += key.length + text.length;
    if (this.bytes >= MAX_BYTES || this.pairs.length >= 2 * MAX_KEYS) this.flush();
    return true;
  }

  flush(): void {
    if (this.pairs.length === 0) return;
    this.send(['MSET', ...this.pairs]);
    for (const command of this.expiries) this.send(command);
    this.pairs = [];
    this.expiries = [];
    this.bytes = 0;
  }
}

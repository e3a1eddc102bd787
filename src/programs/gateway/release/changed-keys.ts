/** Beyond this memory, all keys count as changed. */
const MAX_BYTES = 2 * 2 ** 20;
const BYTES_PER_KEY = 64;

/** Estimates the memory of these keys, in bytes. */
export function sizeOfKeys(keys: readonly string[]): number {
  return keys.reduce((sum, { length }) => sum + length + BYTES_PER_KEY, 0);
}

/** The keys whose changes the batch with this ticket will confirm. `keys` is undefined if any key may have changed. */
interface Generation {
  readonly ticket: number;
  readonly keys?: Set<string>;
  bytes: number;
}

/** The keys with changes that no majority has confirmed yet. */
export class ChangedKeys {
  private generations: Generation[] = [];
  private bytes = 0;

  /** @param keys undefined for all keys */
  add(keys: readonly string[] | undefined, ticket: number): void {
    const bytes = keys ? sizeOfKeys(keys) : Infinity;
    if (!keys || this.bytes + bytes > MAX_BYTES) {
      this.generations = [{ ticket, keys: undefined, bytes: 0 }];
      this.bytes = 0;
      return;
    }
    if (this.generations.at(-1)?.ticket !== ticket) this.generations.push({ ticket, keys: new Set(), bytes: 0 });
    const last = this.generations.at(-1) as Generation;
    if (!last.keys) return;
    for (const key of keys) last.keys.add(key);
    last.bytes += bytes;
    this.bytes += bytes;
  }

  /** Forgets the changes of the batches up to this ticket. */
  confirm(ticket: number): void {
    const { generations } = this;
    while (generations[0] && generations[0].ticket <= ticket) this.bytes -= (generations.shift() as Generation).bytes;
  }

  includeAny(keys: readonly string[]): boolean {
    for (const { keys: changed } of this.generations)
      for (const key of keys) if (changed?.has(key) ?? true) return true;
    return false;
  }
}

import { bufferOf } from '../byte-client.js';
import type { StreamPosition } from '../decide/sync-plan.js';

export interface KeyRef {
  readonly database: number;
  readonly key: Buffer;
}

/** The maximum number of keys that can wait to be copied again. More would not fit into the mover's memory. */
const MAX_DIRTY_KEYS = 1_000_000;

/**
 * The keys whose value in the copy may be wrong, and that must be copied again. For each key, the class stores a
 * position in the replication stream at which the value was still correct.
 */
export class DirtyKeys {
  private readonly positions = new Map<string, StreamPosition>();

  get size(): number {
    return this.positions.size;
  }

  /**
   * A position in the replication stream at which every dirty key was still correct. This is the position stored for
   * the key that has been dirty the longest.
   */
  get oldestPosition(): StreamPosition | undefined {
    return this.positions.values().next().value;
  }

  oldest(count: number, skip: (id: string) => boolean): KeyRef[] {
    const keys: KeyRef[] = [];
    for (const id of this.positions.keys()) {
      if (keys.length === count) break;
      if (!skip(id)) keys.push(keyOf(id));
    }
    return keys;
  }

  includesAny(keys: readonly KeyRef[]): boolean {
    return this.size > 0 && keys.some((key) => this.positions.has(keyId(key)));
  }

  add(keys: readonly KeyRef[], position: StreamPosition): void {
    for (const id of keys.map(keyId)) if (!this.positions.has(id)) this.positions.set(id, position);
    if (this.size > MAX_DIRTY_KEYS) throw new Error('Keys are written faster than the mover can copy them.');
  }

  /**
   * Marks each dirty key of either database as dirty in both, because `SWAPDB` moves its possibly wrong value to the
   * other database.
   */
  swap(one: number, other: number, position: StreamPosition): void {
    const affected = [...this.positions.keys()].map(keyOf).filter(({ database }) => [one, other].includes(database));
    const swapped = affected.map(({ database, key }) => ({ database: database === one ? other : one, key }));
    this.add(swapped, position);
  }

  delete(key: KeyRef): void {
    this.positions.delete(keyId(key));
  }
}

export function keyId({ database, key }: KeyRef): string {
  return `${database} ${key.toString('latin1')}`;
}

function keyOf(id: string): KeyRef {
  return { database: Number.parseInt(id, 10), key: bufferOf(id.slice(id.indexOf(' ') + 1)) };
}

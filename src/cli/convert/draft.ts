/**
 * The dotted path of a topology key, such as `persistence.size`. A path that starts with `$` holds an intermediate
 * value and is not written to the file.
 */
export type KeyPath = string;

interface Entry {
  readonly value: unknown;
  /** The keys in the source file that the value came from. */
  readonly keys: readonly string[];
}

/** Resolves a conflict between two values for one topology key. Returns true to keep the first. */
export type ConflictResolver = (one: unknown, other: unknown) => boolean;

/**
 * The topology that `convert` is building. The draft tracks which keys of the input file (source keys) each value came
 * from, so that every source key can be reported as converted or not converted.
 */
export class TopologyDraft {
  private readonly entries = new Map<KeyPath, Entry>();
  /** The source keys that were not converted, each with the reason. */
  readonly notTaken = new Map<string, string>();
  /** Comments for the topology file, by top-level key. */
  readonly comments = new Map<string, string>();
  private readonly convertedWithoutValue = new Map<string, KeyPath>();

  /** Maps each converted source key to its topology key, or to an empty string if it has no direct counterpart. */
  get taken(): ReadonlyMap<string, KeyPath> {
    const current = [...this.entries].flatMap(([keyPath, { keys }]) => keys.map((key) => [key, keyPath] as const));
    const all = [...this.convertedWithoutValue, ...current].map(
      ([key, keyPath]) => [key, keyPath.startsWith('$') ? '' : keyPath] as const,
    );
    return new Map(all.filter(([key]) => !this.notTaken.has(key)));
  }

  /** The dotted paths of the topology keys that are set, excluding intermediate values (prefix `$`). */
  get paths(): readonly KeyPath[] {
    return [...this.entries.keys()].filter((keyPath) => !keyPath.startsWith('$'));
  }

  get<T>(keyPath: KeyPath): T | undefined {
    return this.entries.get(keyPath)?.value as T | undefined;
  }

  /** Whether a topology key was set, even if it was later dropped for being equal to the default. */
  isSet(keyPath: KeyPath): boolean {
    return this.entries.has(keyPath) || [...this.convertedWithoutValue.values()].includes(keyPath);
  }

  /**
   * Returns `[text]` if the topology key was never set, and an empty list otherwise. Used to report differing defaults.
   */
  unlessSet(keyPath: KeyPath, text: string): string[] {
    return this.isSet(keyPath) ? [] : [text];
  }

  keysOf(keyPath: KeyPath): readonly string[] {
    return this.entries.get(keyPath)?.keys ?? [];
  }

  /**
   * Sets the topology key `keyPath` from the source key `key`. If `keyPath` already has a different value, one value is
   * discarded, and its source keys are reported as not converted.
   * @param wins decides which value is kept @default - the first value
   */
  put(keyPath: KeyPath, value: unknown, key: string, wins: ConflictResolver = () => true): void {
    const existing = this.entries.get(keyPath);
    if (existing === undefined || JSON.stringify(existing.value) === JSON.stringify(value)) {
      this.entries.set(keyPath, { value, keys: [...(existing?.keys ?? []), key] });
      return;
    }
    const keepsExisting = wins(existing.value, value);
    const [winner, losers] = keepsExisting ? [existing, [key]] : [{ value, keys: [key] }, existing.keys];
    this.entries.set(keyPath, winner);
    for (const loser of losers) {
      this.refuse(loser, `a topology has one setting for these keys; the value of ${winner.keys.join(', ')} was used`);
    }
  }

  /** The source keys that set a topology key or any key nested under it. */
  keysBelow(keyPath: KeyPath): readonly string[] {
    const inside = [...this.entries].filter(([one]) => one === keyPath || one.startsWith(`${keyPath}.`));
    return inside.flatMap(([, { keys }]) => keys);
  }

  /** Replaces the value at `keyPath`, and records `key` as another source key that contributed to it. */
  extend(keyPath: KeyPath, value: unknown, key: string): void {
    this.entries.set(keyPath, { value, keys: [...this.keysOf(keyPath), key] });
  }

  /** Sets the topology key `keyPath` unless it is already set. For values that do not come from the source file. */
  setDefault(keyPath: KeyPath, value: unknown): void {
    if (!this.entries.has(keyPath)) this.entries.set(keyPath, { value, keys: [] });
  }

  /** Moves an entry and its source keys to another topology key, optionally with a new value. */
  move(from: KeyPath, to: KeyPath, value: unknown = this.get(from)): void {
    const keys = this.keysOf(from);
    this.entries.delete(from);
    this.entries.set(to, { value, keys });
  }

  /** Moves all entries nested under `from` to `to`. If `to` is undefined, drops them with `reason`. */
  moveBelow(from: KeyPath, to: KeyPath | undefined, reason?: string): void {
    for (const keyPath of [...this.entries.keys()].filter((one) => one.startsWith(`${from}.`))) {
      if (to === undefined) this.drop(keyPath, reason);
      else this.move(keyPath, `${to}${keyPath.slice(from.length)}`);
    }
  }

  /** Replaces the value at `keyPath`, and keeps the record of which source keys it came from. */
  change(keyPath: KeyPath, value: unknown): void {
    this.entries.set(keyPath, { value, keys: this.keysOf(keyPath) });
  }

  /**
   * Removes the value at `keyPath`.
   * @param reason if given, the value's source keys are reported as not converted, with this reason
   * @default - the source keys count as converted, because the topology behaves the same without the value
   */
  drop(keyPath: KeyPath, reason?: string): void {
    for (const key of this.keysOf(keyPath)) {
      if (reason === undefined) this.markConverted(key, keyPath);
      else this.refuse(key, reason);
    }
    this.entries.delete(keyPath);
  }

  /** Marks a source key as converted without setting a value. */
  markConverted(key: string, keyPath: KeyPath = ''): void {
    this.convertedWithoutValue.set(key, keyPath);
  }

  /** Adds a comment above a top-level key of the topology file. */
  addComment(key: string, text: string): void {
    this.comments.set(key, text);
  }

  refuse(key: string, reason: string): void {
    this.notTaken.set(key, reason);
  }

  /** Returns the topology as a nested object, optionally without one key. */
  topology(without?: KeyPath): Record<string, unknown> {
    const result: Record<string, unknown> = {};
    for (const keyPath of this.paths) {
      if (keyPath === without) continue;
      const path = keyPath.split('.');
      const last = path.pop() ?? '';
      let at = result;
      for (const key of path) {
        at[key] ??= {};
        at = at[key] as Record<string, unknown>;
      }
      at[last] = this.get(keyPath);
    }
    return result;
  }
}

/**
 * The dotted path of a topology key, such as `persistence.size`. A path that starts with `$` names a temporary value,
 * which is used during the conversion and is not written to the topology file.
 */
export type KeyPath = string;

interface Entry {
  readonly value: unknown;
  /** The keys in the input file that the value came from. */
  readonly keys: readonly string[];
}

/** Chooses between two conflicting values for one topology key. Returns true to keep `one`, false to keep `other`. */
export type ConflictResolver = (one: unknown, other: unknown) => boolean;

/**
 * The topology that `convert` is building. For each value, the draft records which keys of the input file produced it.
 * At the end, each input key can therefore be reported as converted or not converted.
 */
export class TopologyDraft {
  private readonly entries = new Map<KeyPath, Entry>();
  /** The input file's keys that were not converted, each with the reason. */
  readonly notTaken = new Map<string, string>();
  /** Comments for the topology file, by top-level key. */
  readonly comments = new Map<string, string>();
  /** Differences from the source that result from the conversion itself. */
  readonly notes: string[] = [];
  private readonly convertedWithoutValue = new Map<string, KeyPath>();

  /** Maps each converted key of the input file to the topology key that it set, or to `''` if it has no equivalent. */
  get taken(): ReadonlyMap<string, KeyPath> {
    const current = [...this.entries].flatMap(([keyPath, { keys }]) => keys.map((key) => [key, keyPath] as const));
    const all = [...this.convertedWithoutValue, ...current].map(
      ([key, keyPath]) => [key, keyPath.startsWith('$') ? '' : keyPath] as const,
    );
    return new Map(all.filter(([key]) => !this.notTaken.has(key)));
  }

  /** The dotted paths of the topology keys that are set. Temporary values, whose paths start with `$`, are left out. */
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
   * Returns `[text]` if the topology key `keyPath` was never set, and an empty list otherwise.
   * @param text a note for the user on how the topology's default differs from that of the chart or operator
   */
  unlessSet(keyPath: KeyPath, text: string): string[] {
    return this.isSet(keyPath) ? [] : [text];
  }

  keysOf(keyPath: KeyPath): readonly string[] {
    return this.entries.get(keyPath)?.keys ?? [];
  }

  /**
   * Sets the topology key `keyPath` to `value`, which came from the input file's `key`. If a different value is already
   * set, only one of the two is kept. The input keys that produced the discarded value are reported as not converted.
   * @param wins returns true to keep the existing value, or false to replace it. By default, the existing value stays.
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
      this.refuse(
        loser,
        `several keys map to the same topology setting; the value of ${winner.keys.join(', ')} was used`,
      );
    }
  }

  /** Returns the input file's keys that produced the value at `keyPath` or any value nested under it. */
  keysBelow(keyPath: KeyPath): readonly string[] {
    const inside = [...this.entries].filter(([one]) => one === keyPath || one.startsWith(`${keyPath}.`));
    return inside.flatMap(([, { keys }]) => keys);
  }

  /** Replaces the value at `keyPath` with one that several input keys contribute to. Records `key` as one of them. */
  extend(keyPath: KeyPath, value: unknown, key: string): void {
    this.entries.set(keyPath, { value, keys: [...this.keysOf(keyPath), key] });
  }

  /** Sets the topology key `keyPath` unless it is already set. Use it for values that are not from the input file. */
  setDefault(keyPath: KeyPath, value: unknown): void {
    if (!this.entries.has(keyPath)) this.entries.set(keyPath, { value, keys: [] });
  }

  /**
   * Moves a value to another topology key, and keeps the record of which input keys produced it.
   * @param value the value to store at `to` @default - the current value at `from`
   */
  move(from: KeyPath, to: KeyPath, value: unknown = this.get(from)): void {
    const keys = this.keysOf(from);
    this.entries.delete(from);
    this.entries.set(to, { value, keys });
  }

  /**
   * Moves all values nested under `from` to the same paths under `to`. If `to` is undefined, removes the values
   * instead.
   * @param reason if set, the input keys of the removed values are reported as not converted, with this reason
   */
  moveBelow(from: KeyPath, to: KeyPath | undefined, reason?: string): void {
    for (const keyPath of [...this.entries.keys()].filter((one) => one.startsWith(`${from}.`))) {
      if (to === undefined) this.drop(keyPath, reason);
      else this.move(keyPath, `${to}${keyPath.slice(from.length)}`);
    }
  }

  /** Replaces a value that a topology would reject, and gives the reason in a comment above its top-level key. */
  adjust(keyPath: KeyPath, value: unknown, comment: string): void {
    this.entries.set(keyPath, { value, keys: this.keysOf(keyPath) });
    this.comments.set(keyPath.replace(/\..*/, ''), comment);
  }

  /**
   * Removes the value at `keyPath`. With a `reason`, the input file's keys that produced the value are reported as not
   * converted. Omit `reason` if the topology behaves the same without the value. The keys then count as converted.
   */
  drop(keyPath: KeyPath, reason?: string): void {
    for (const key of this.keysOf(keyPath)) {
      if (reason === undefined) this.markConverted(key, keyPath);
      else this.refuse(key, reason);
    }
    this.entries.delete(keyPath);
  }

  /** Records a key of the input file as converted, without setting a value in the topology. */
  markConverted(key: string, keyPath: KeyPath = ''): void {
    this.convertedWithoutValue.set(key, keyPath);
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

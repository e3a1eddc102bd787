/** A place in a topology file, `persistence.size`; one that begins with `$` is a fact that several places depend on. */
export type Place = string;

interface Entry {
  readonly value: unknown;
  /** Of the foreign file, as it has them. */
  readonly keys: readonly string[];
}

/** Whether the first of two values of one place is to stay. */
export type Wins = (one: unknown, other: unknown) => boolean;

/** A topology while it is made from a foreign file; it remembers which key each value came from, and why others were not taken. */
export class Draft {
  private readonly entries = new Map<Place, Entry>();
  /** What was not taken: each key with the reason, and what to do. */
  readonly notTaken = new Map<string, string>();
  /** Comments for the topology file, by top-level key. */
  readonly comments = new Map<string, string>();
  private readonly agreed = new Map<string, Place>();

  /**
   * What was taken: each key with its place. What stands nowhere in the topology is there by default, or decided something
   * else.
   */
  get taken(): ReadonlyMap<string, Place> {
    const standing = [...this.entries].flatMap(([place, { keys }]) => keys.map((key) => [key, place] as const));
    const all = [...this.agreed, ...standing].map(([key, place]) => [key, place.startsWith('$') ? '' : place] as const);
    return new Map(all.filter(([key]) => !this.notTaken.has(key)));
  }

  /** In the order in which they came. */
  get places(): readonly Place[] {
    return [...this.entries.keys()].filter((place) => !place.startsWith('$'));
  }

  get<T>(place: Place): T | undefined {
    return this.entries.get(place)?.value as T | undefined;
  }

  /** Whether the foreign file said it, also where it is what there is by default. */
  says(place: Place): boolean {
    return this.entries.has(place) || [...this.agreed.values()].includes(place);
  }

  /** The text where the foreign file says nothing of the place, so that a default takes effect. */
  unsaid(place: Place, text: string): string[] {
    return this.says(place) ? [] : [text];
  }

  keysOf(place: Place): readonly string[] {
    return this.entries.get(place)?.keys ?? [];
  }

  /**
   * Gives a place its value. Where another key gave it another one, master and replicas for instance, one of them stays.
   * @param wins @default - the first
   */
  put(place: Place, value: unknown, key: string, wins: Wins = () => true): void {
    const there = this.entries.get(place);
    if (there === undefined || JSON.stringify(there.value) === JSON.stringify(value)) {
      this.entries.set(place, { value, keys: [...(there?.keys ?? []), key] });
      return;
    }
    const stays = wins(there.value, value);
    const [winner, losers] = stays ? [there, [key]] : [{ value, keys: [key] }, there.keys];
    this.entries.set(place, winner);
    for (const loser of losers) {
      this.refuse(loser, `there is one for all of them here, and that of ${winner.keys.join(', ')} was taken`);
    }
  }

  /** Of the place itself, and of all below it. */
  keysBelow(place: Place): readonly string[] {
    const inside = [...this.entries].filter(([one]) => one === place || one.startsWith(`${place}.`));
    return inside.flatMap(([, { keys }]) => keys);
  }

  /** A value to which several keys add. */
  extend(place: Place, value: unknown, key: string): void {
    this.entries.set(place, { value, keys: [...this.keysOf(place), key] });
  }

  /** What the foreign side has where its file says nothing. */
  assume(place: Place, value: unknown): void {
    if (!this.entries.has(place)) this.entries.set(place, { value, keys: [] });
  }

  /** From a fact to where it stands in a topology, with the keys that it came from. */
  move(from: Place, to: Place, value: unknown = this.get(from)): void {
    const keys = this.keysOf(from);
    this.entries.delete(from);
    this.entries.set(to, { value, keys });
  }

  /**
   * All places below one.
   * @param to undefined: they are dropped
   * @param reason as for `drop`
   */
  moveBelow(from: Place, to: Place | undefined, reason?: string): void {
    for (const place of [...this.entries.keys()].filter((one) => one.startsWith(`${from}.`))) {
      if (to === undefined) this.drop(place, reason);
      else this.move(place, `${to}${place.slice(from.length)}`);
    }
  }

  /** Changes a value, which still comes from the same keys. */
  change(place: Place, value: unknown): void {
    this.entries.set(place, { value, keys: this.keysOf(place) });
  }

  /** @param reason why the keys that it came from are not taken. @default - they are, as what it says is so in any case */
  drop(place: Place, reason?: string): void {
    for (const key of this.keysOf(place)) {
      if (reason === undefined) this.agree(key, place);
      else this.refuse(key, reason);
    }
    this.entries.delete(place);
  }

  /** What the key asks for is so in any case. */
  agree(key: string, place: Place = ''): void {
    this.agreed.set(key, place);
  }

  /** @param key of the topology, at the top */
  remark(key: string, text: string): void {
    this.comments.set(key, text);
  }

  refuse(key: string, reason: string): void {
    this.notTaken.set(key, reason);
  }

  /** As it stands in a topology file. */
  topology(without?: Place): Record<string, unknown> {
    const result: Record<string, unknown> = {};
    for (const place of this.places) {
      if (place === without) continue;
      const path = place.split('.');
      const last = path.pop() ?? '';
      let at = result;
      for (const key of path) {
        at[key] ??= {};
        at = at[key] as Record<string, unknown>;
      }
      at[last] = this.get(place);
    }
    return result;
  }
}

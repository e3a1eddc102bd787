/**
 * A segment of the write history that has one replication ID. Branches form a tree: a new branch starts whenever a
 * server is promoted or starts from its append-only file.
 *
 * A server's data is represented by a position in this tree (a `Dataset`). The position shows exactly which writes the
 * server has, so a simulated full sync only has to copy the position.
 */
export class Branch {
  /** The replication offset at the end of each entry. */
  readonly ends: number[] = [];
  /** The cumulative size of the append-only file after each entry, in bytes. */
  readonly bytes: number[] = [];
  readonly stamps: Stamp[] = [];
  /** The number of entries inherited from all ancestors. */
  readonly depth: number;
  private readonly bytesBefore: number;

  constructor(
    /** The replication ID. */
    readonly id: number,
    readonly parent?: Branch,
    /** The fork point: this branch inherits the first `from` entries that were appended to its parent. */
    readonly from = 0,
  ) {
    this.depth = parent === undefined ? 0 : parent.depth + from;
    this.bytesBefore = parent === undefined ? 0 : parent.bytesAt(from);
  }

  append(end: number, bytes: number): number {
    const index = this.ends.length;
    this.ends.push(end);
    this.bytes.push(this.bytesAt(index) + bytes);
    return index;
  }

  appendStamp(stamp: Omit<Stamp, 'index'>, end: number, bytes: number): void {
    const index = this.append(end, bytes);
    this.stamps.push({ index, ...stamp });
  }

  /** Returns the number of this branch's own entries that end at or before the replication offset. */
  countAt(offset: number): number {
    return this.ends.findLastIndex((end) => end <= offset) + 1;
  }

  bytesAt(count: number): number {
    return count === 0 ? this.bytesBefore : (this.bytes[count - 1] as number);
  }
}

/** An entry that an agent writes to record the epoch and replication offset in the append-only file. */
interface Stamp {
  readonly index: number;
  readonly epoch: number;
  readonly offset: number;
  /** The size of the part of this entry that comes after the epoch and offset, in bytes. */
  readonly after: number;
}

/** A dataset: the first `count` entries of a branch, plus everything that the branch inherits. */
export interface Dataset {
  readonly branch: Branch;
  readonly count: number;
}

export function depthOf({ branch, count }: Dataset): number {
  return branch.depth + count;
}

/** Whether `dataset` contains entry `index` of `branch`. */
export function holds(dataset: Dataset, branch: Branch, index: number): boolean {
  let { branch: own, count } = dataset;
  for (;;) {
    if (own === branch) return index < count;
    if (own.parent === undefined || own.depth < branch.depth) return false;
    count = own.from;
    own = own.parent;
  }
}

/**
 * Returns the last epoch and offset that an agent wrote to a dataset, and the number of bytes written since.
 * @param hidden how many entries to ignore at the start of the dataset. They are in the AOF base file, which the agent
 *   cannot read.
 */
export function lastStamp(
  dataset: Dataset,
  hidden: number,
): { epoch: number; offset: number; bytes: number } | undefined {
  const end = dataset.branch.bytesAt(dataset.count);
  let { branch, count } = dataset;
  for (;;) {
    for (let at = branch.stamps.length - 1; at >= 0; at--) {
      const stamp = branch.stamps[at] as Stamp;
      if (stamp.index >= count) continue;
      if (branch.depth + stamp.index < hidden) return undefined;
      return { epoch: stamp.epoch, offset: stamp.offset, bytes: end - branch.bytesAt(stamp.index + 1) + stamp.after };
    }
    if (branch.parent === undefined) return undefined;
    count = branch.from;
    branch = branch.parent;
  }
}

/** The number of keys. The entries of a dataset write them in turn. */
export const KEY_COUNT = 3;

/** @param entry the number of entries before it in its dataset */
export function keyOfEntry(entry: number): string {
  return String(entry % KEY_COUNT);
}

/** Returns the part of a dataset that ends with the last write of a key. */
export function upToKey(dataset: Dataset, key: string): Dataset {
  let depth = depthOf(dataset);
  while (depth > 0 && keyOfEntry(depth - 1) !== key) depth--;
  let { branch } = dataset;
  while (branch.parent && branch.depth >= depth) branch = branch.parent;
  return { branch, count: depth - branch.depth };
}

// Rule 8: which sets of servers count as a majority while the number of servers changes.
//
// A master with `size` servers in its configuration confirms a write on a majority of the ordinals below `size`. An
// election must therefore have a majority in every size that a master may have used since the last settled term. This is
// Raft's joint consensus.

export interface SizeAtEpoch {
  readonly size: number;
  readonly epoch: number;
}

export interface Membership {
  /** The size of the latest term with which a majority of that size has caught up. It supersedes all earlier sizes. */
  readonly settled?: SizeAtEpoch;
  /** The sizes of later ballots, each with the highest epoch in which it was proposed. */
  readonly proposed: readonly SizeAtEpoch[];
}

export const NO_MEMBERSHIP: Membership = { proposed: [] };

export function majority(count: number): number {
  return Math.floor(count / 2) + 1;
}

/** Whether `ordinals` includes a majority of the servers of a topology with `size` servers. */
export function isMajority(ordinals: readonly number[], size: number): boolean {
  return ordinals.filter((ordinal) => ordinal < size).length >= majority(size);
}

/** Combines the memberships of several agents. The order does not matter. */
export function mergeMemberships(all: readonly Membership[]): Membership {
  const newestFirst = (one: SizeAtEpoch, other: SizeAtEpoch) => other.epoch - one.epoch;
  const [settled] = all.flatMap((one) => one.settled ?? []).sort(newestFirst);
  const proposed = all
    .flatMap((one) => one.proposed)
    .filter(({ epoch }) => epoch > (settled?.epoch ?? 0))
    .sort(newestFirst)
    .filter(({ size }, index, sorted) => sorted.findIndex((other) => other.size === size) === index);
  return { settled, proposed };
}

/** Returns the sizes in each of which an election needs a majority. */
export function sizesInForce(all: readonly Membership[]): number[] {
  const { settled, proposed } = mergeMemberships(all);
  return [...new Set([...(settled ? [settled] : []), ...proposed].map(({ size }) => size))];
}

/** A range of seeds, including both ends. */
export interface SeedRange {
  readonly first: number;
  readonly last: number;
}

/** The number of seeds in one task for a thread. Tasks are small so that all threads finish at about the same time. */
const BATCH_SIZE = 20;

/** Splits a range of seeds into batches. Each batch is one task for a thread. */
export function batchesOf({ first, last }: SeedRange): number[][] {
  const batches: number[][] = [];
  for (let start = first; start <= last; start += BATCH_SIZE) {
    batches.push(Array.from({ length: Math.min(BATCH_SIZE, last - start + 1) }, (_, offset) => start + offset));
  }
  return batches;
}

/** Parses `A..B`, or a number `N` as the seeds 1 to N. Returns undefined if the text is invalid or the range is empty. */
export function parseSeeds(text: string): SeedRange | undefined {
  const [, first, last] = /^(\d{1,9})(?:\.\.(\d{1,9}))?$/.exec(text) ?? [];
  const range = last === undefined ? { first: 1, last: Number(first) } : { first: Number(first), last: Number(last) };
  return range.last >= range.first ? range : undefined;
}

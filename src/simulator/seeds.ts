/** A range of seeds, including both ends. */
export interface SeedRange {
  readonly first: number;
  readonly last: number;
}

/** Small enough for all threads to finish at about the same time. */
const BATCH_SIZE = 20;

/** Splits a range into the lists of seeds that a thread runs at a time. */
export function batchesOf({ first, last }: SeedRange): number[][] {
  const batches: number[][] = [];
  for (let start = first; start <= last; start += BATCH_SIZE) {
    batches.push(Array.from({ length: Math.min(BATCH_SIZE, last - start + 1) }, (_, offset) => start + offset));
  }
  return batches;
}

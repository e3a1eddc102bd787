import * as fc from 'fast-check';
import { MIN_MEMORY, maxmemoryBounds, memoryBudget } from '../../src/constructs/server/memory-budget.js';

const MIB = 2 ** 20;
/** The number of times that the smallest `memory` doubles until it is 256Gi. */
const DOUBLINGS = Math.log2(2 ** 38 / MIN_MEMORY);

/** A number from 0 to 1. Unlike those of `fc.double`, the values are evenly distributed. */
export const anyShare = fc.integer({ min: 0, max: 10_000 }).map((parts) => parts / 10_000);

/** A `memory` from the smallest one to 256Gi, in bytes. Each order of magnitude is equally likely. */
export const anyMemory = anyShare.map((share) => Math.round((MIN_MEMORY * 2 ** (share * DOUBLINGS)) / MIB) * MIB);

/** A `memory` with its default `maxmemory` or with any allowed one, in bytes. */
export const anyLimits = fc.tuple(anyMemory, fc.option(anyShare, { freq: 2 })).map(([memory, share]) => {
  const { min, max } = maxmemoryBounds(memory);
  return { memory, maxmemory: share === null ? memoryBudget(memory).maxmemory : Math.floor(min + share * (max - min)) };
});

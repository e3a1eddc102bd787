import type { World } from '../model/world.js';

export interface Losses {
  /** The number of acknowledged writes that the current master lacks. */
  readonly acknowledged: number;
  /** The number of writes that were lost although replicas had confirmed them. */
  readonly confirmed: number;
}

/**
 * Counts the acknowledged writes that the newest master lacks, including losses that the guarantees allow. Returns
 * undefined if there is no master.
 */
export function lossesOf(world: World): Losses | undefined {
  const master = world.newestMaster();
  if (master === undefined) return undefined;
  const { acknowledged, confirmed } = world.ledger.missing(master.dataset);
  return { acknowledged: acknowledged.length, confirmed: confirmed.length };
}

import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';

const INITIAL_DOWN_AFTER_MS = 60_000;

/**
 * Waits until each agent has lowered the `down-after` with which its Sentinel has started. A topology can be healthy
 * before that, so a test must call this before it stops agents and expects their Sentinels to detect a failure.
 */
export function untilDownAfterLowered(rehearsal: Rehearsal): Promise<void> {
  const isLowered = async () => {
    const views = await Promise.all(rehearsal.sentinels.map((pod) => rehearsal.view.sentinelView(pod)));
    return views.every(({ view }) => Number(view?.downAfterMs) < INITIAL_DOWN_AFTER_MS);
  };
  return rehearsal.until(isLowered, 'a Sentinel still has its initial down-after');
}

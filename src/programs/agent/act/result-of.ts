import type { Outcome } from '../../../redis/outcome.js';
import type { Result } from '../decide/known.js';

/**
 * `refused`: it was certainly not carried out. An answer that did not come in time, or a connection that ended before it, is
 * `failed`: it may have been carried out, and may yet be.
 */
export function resultOf(outcome: Outcome): Result {
  switch (outcome.kind) {
    case 'reply':
      return 'done';
    case 'refused':
      return outcome.nobodyListens ? 'refused' : 'failed';
    case 'silent':
      return 'failed';
    default:
      return 'refused';
  }
}

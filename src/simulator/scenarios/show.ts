import { actionOf } from './actions.js';
import type { NamedFault } from './catalogue/fault.js';
import { findFault } from './catalogue.js';
import { injectionTime } from './measure.js';
import { FULL_RATE_LEAD_MS } from './scenario-run.js';
import { DEFAULT_URL_STATE, formatUrlState, type UrlState } from './url-state.js';

/** How long before the fault the replay starts when a user opens a link to the web simulator, in milliseconds. */
const LEAD_TIME_MS = 500;

/** Returns the URL fragment that replays one fault and seed in the web simulator, starting just before the fault. */
export function urlStateOfRun(of: Partial<UrlState>, fault: string, seed: number): string {
  const at = injectionTime(seed);
  const acts = [{ at, act: actionOf(findFault(fault) as NamedFault) }];
  return formatUrlState({
    ...DEFAULT_URL_STATE,
    ...of,
    seed,
    acts,
    awake: at - FULL_RATE_LEAD_MS,
    time: at - LEAD_TIME_MS,
  });
}

import type { EngineProcess } from '../decide/observed-state.js';

/**
 * The interval between attempts to connect to the local Sentinel. It is short because attempts are cheap, and a
 * starting pod waits for this connection.
 */
export const LOCAL_SENTINEL_DELAY_MS = 50;

/**
 * The interval between attempts to connect to a local server that has just started. All `DELAY_*` intervals are short,
 * so that the agent notices at once when the server exits or returns.
 */
const DELAY_AFTER_START_MS = 10;
const DELAY_AFTER_EXIT_MS = 50;
const DELAY_WHILE_DOWN_MS = 200;
const DELAY_WHILE_WAITING_MS = 500;
/**
 * For this long after the server starts, the agent tries to connect more often. `RECENT_EXIT_MS` is the corresponding
 * time after the server exits.
 */
const RECENT_START_MS = 2000;
const RECENT_EXIT_MS = 1000;

/**
 * Returns the interval between attempts to connect to the local server, in milliseconds.
 *
 * @param goneSince the time at which the server began to refuse connections, or undefined if it is not refusing them
 */
export function localServerDelay({ state, since }: EngineProcess, goneSince: number | undefined, now: number): number {
  if (state === 'waiting') return DELAY_WHILE_WAITING_MS;
  if (state === 'running' && now - since < RECENT_START_MS) return DELAY_AFTER_START_MS;
  return goneSince === undefined || now - goneSince < RECENT_EXIT_MS ? DELAY_AFTER_EXIT_MS : DELAY_WHILE_DOWN_MS;
}

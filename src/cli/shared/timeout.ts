import { type Option, UsageError } from './command.js';

/** The largest `--timeout`: longer than any sensible wait, and far below the maximum of `setTimeout`. */
const MAX_SECONDS = 86_400;

export const REQUEST_TIMEOUT: Option = {
  name: '--timeout',
  value: 'TIME',
  example: '2m',
  meaning: 'the timeout of each request to the cluster; raise it for a busy node',
};

/**
 * Parses `--timeout` (`30`, `30s` or `2m`) into milliseconds. Returns undefined if the option was not given.
 * @throws UsageError unless the duration is between one second and one day
 */
export function parseTimeout(text: string | undefined, option = '--timeout'): number | undefined {
  if (text === undefined) return undefined;
  const [, amount, unit] = /^(\d+)([sm]?)$/.exec(text) ?? [];
  const seconds = Number(amount) * (unit === 'm' ? 60 : 1);
  if (seconds > 0 && seconds <= MAX_SECONDS) return seconds * 1000;
  throw new UsageError(`${option} must be a duration between 1s and a day, such as 30s or 2m, got '${text}'`);
}

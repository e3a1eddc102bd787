import { type FaultSeverity, PROFILE_NAMES, type ProfileName, SEVERITIES } from '../model/setting.js';
import { parseAction, type TimedAction } from './actions.js';

/** The state of the web simulator as stored in the URL fragment. It is enough to reproduce a run exactly. */
export interface UrlState {
  /** The topology's profile. If it is omitted in a replay of `npm run simulate` (`test`), the seed determines it. */
  readonly profile?: ProfileName;
  /** The contents of a topology file, which take precedence over `profile`. */
  readonly yaml?: string;
  readonly seed: number;
  readonly rate: number;
  readonly confirmed: boolean;
  readonly nodes?: number;
  readonly zones?: number;
  readonly acts: readonly TimedAction[];
  /** The simulated time to show, in milliseconds. */
  readonly time: number;
  /**
   * If set, the page replays the random faults that `npm run simulate` generates for `seed`. The value is the faults'
   * severity, or `drawn` to let the seed choose the severity. The run then ignores all other settings except `profile`
   * and `acts`.
   */
  readonly test?: FaultSeverity | 'drawn';
  readonly story?: string;
}

/** The time by which a new topology is healthy, in milliseconds. */
export const HEALTHY_AT_MS = 8000;
export const DEFAULT_URL_STATE: UrlState = {
  profile: 'durable',
  seed: 1,
  rate: 200,
  confirmed: false,
  acts: [],
  time: HEALTHY_AT_MS,
};

const MAX_RATE = 2000;
/** The longest simulated time in the web simulator, in milliseconds. Longer runs would take too long to replay. */
export const MAX_SIMULATED_MS = 600_000;

/** Serializes the state as a URL fragment, without the `#`. */
export function formatUrlState(urlState: UrlState): string {
  const { profile, yaml, seed, rate, confirmed, nodes, zones, acts, time, test, story } = urlState;
  const parameters = [
    ...(profile === undefined ? [] : [`profile=${profile}`]),
    `seed=${seed}`,
    ...(test === undefined ? [] : [`test=${test}`]),
    ...(rate === DEFAULT_URL_STATE.rate ? [] : [`load=${rate}`]),
    ...(confirmed ? ['confirmed=yes'] : []),
    ...(nodes === undefined ? [] : [`nodes=${nodes}`]),
    ...(zones === undefined ? [] : [`zones=${zones}`]),
    ...(acts.length === 0 ? [] : [`faults=${acts.map(({ act, at }) => `${act}@${at}`).join(',')}`]),
    `t=${Math.round(time)}`,
    ...(story === undefined ? [] : [`story=${story}`]),
    ...(yaml === undefined ? [] : [`yaml=${encodeURIComponent(yaml)}`]),
  ];
  return parameters.join('&');
}

/** Parses a URL fragment. Invalid values fall back to their defaults and are reported in `problems`. */
export function parseUrlState(hash: string): { urlState: UrlState; problems: string[] } {
  const problems: string[] = [];
  const parameters = new Map<string, string>();
  for (const parameter of hash.replace(/^#/, '').split('&')) {
    const [, name = '', value = ''] = /^([^=]*)=?(.*)$/s.exec(parameter) ?? [];
    if (name !== '') parameters.set(name, value);
  }
  const number = (name: string, min: number, max: number): number | undefined => {
    const value = parameters.get(name);
    if (value === undefined) return undefined;
    if (/^\d{1,9}$/.test(value) && Number(value) >= min && Number(value) <= max) return Number(value);
    problems.push(`'${name}' must be a whole number from ${min} to ${max}, got '${value}'`);
    return undefined;
  };
  const oneOf = (name: string, allowed: readonly string[]): string | undefined => {
    const value = parameters.get(name);
    if (value === undefined || allowed.includes(value)) return value;
    problems.push(`'${name}' must be one of ${allowed.join(', ')}, got '${value}'`);
    return undefined;
  };
  const test = oneOf('test', [...SEVERITIES, 'drawn']) as UrlState['test'];
  const urlState: UrlState = {
    profile:
      (oneOf('profile', PROFILE_NAMES) as ProfileName | undefined) ?? (test ? undefined : DEFAULT_URL_STATE.profile),
    seed: number('seed', 0, 999_999_999) ?? DEFAULT_URL_STATE.seed,
    rate: number('load', 1, MAX_RATE) ?? DEFAULT_URL_STATE.rate,
    confirmed: oneOf('confirmed', ['yes', 'no']) === 'yes',
    nodes: number('nodes', 1, 99),
    zones: number('zones', 1, 26),
    acts: parseActions(parameters.get('faults') ?? '', problems),
    time: number('t', 0, MAX_SIMULATED_MS) ?? DEFAULT_URL_STATE.time,
    test,
    story: parameters.get('story'),
    yaml: decoded('yaml', parameters.get('yaml'), problems),
  };
  return { urlState, problems };
}

function parseActions(text: string, problems: string[]): TimedAction[] {
  if (text === '') return [];
  return text.split(',').flatMap((encoded) => {
    const text = decoded('faults', encoded, problems);
    if (text === undefined) return [];
    const [, act = '', at = ''] = /^(.+)@(\d{1,9})$/.exec(text) ?? [];
    if (act === '' || Number(at) > MAX_SIMULATED_MS) {
      problems.push(`'faults' must be a comma-separated list of FAULT@MS, got '${text}'`);
      return [];
    }
    try {
      parseAction(act);
    } catch (error) {
      problems.push((error as Error).message);
      return [];
    }
    return [{ act, at: Number(at) }];
  });
}

function decoded(name: string, text: string | undefined, problems: string[]): string | undefined {
  if (text === undefined) return undefined;
  try {
    return decodeURIComponent(text);
  } catch {
    problems.push(`'${name}' has invalid percent-encoding, got '${text}'`);
    return undefined;
  }
}

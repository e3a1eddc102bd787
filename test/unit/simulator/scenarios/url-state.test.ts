import { describe, expect, it } from 'vitest';
import {
  DEFAULT_URL_STATE,
  formatUrlState,
  parseUrlState,
  type UrlState,
} from '../../../../simulator/scenarios/url-state.js';

const FULL: Required<UrlState> = {
  profile: 'cache',
  yaml: 'servers: 5\n# 100 %, & "all"\n',
  seed: 17,
  rate: 50,
  confirmed: true,
  nodes: 5,
  zones: 2,
  acts: [
    { at: 9000, act: 'node-of-the-master-isolated' },
    { at: 12_000, act: 'cut:0:1' },
  ],
  time: 9500,
  test: 'many',
  story: 'killed',
};

describe('the URL fragment of the simulator', () => {
  it.each([
    ['all fields', FULL],
    ['the defaults', DEFAULT_URL_STATE],
  ] as const)('round-trips %s', (_, urlState) => {
    const { urlState: read, problems } = parseUrlState(`#${formatUrlState(urlState)}`);
    expect(problems).toEqual([]);
    expect(read).toEqual(urlState);
  });

  it.each([
    ['seed=x', "'seed' must be a whole number from 0 to 999999999, got 'x'"],
    ['profile=fast', "'profile' must be one of durable, async, cache, got 'fast'"],
    ['load=0', "'load' must be a whole number from 1 to 2000, got '0'"],
    ['faults=explode@9000', /^there is no fault 'explode'\. Use one of: master-killed/],
    ['faults=master-killed', "'faults' must be a comma-separated list of FAULT@MS, got 'master-killed'"],
    ['yaml=%', "'yaml' has invalid percent-encoding, got '%'"],
    ['faults=%@9000', "'faults' has invalid percent-encoding, got '%@9000'"],
  ])('with %s reports the error and keeps the other fields', (hash, problem) => {
    const { urlState, problems } = parseUrlState(`#zones=2&${hash}`);
    expect(urlState.zones).toBe(2);
    expect(problems).toHaveLength(1);
    if (typeof problem === 'string') expect(problems[0]).toBe(problem);
    else expect(problems[0]).toMatch(problem);
  });
});

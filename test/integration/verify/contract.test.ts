// Tests the checks with replies that a real server cannot easily be made to send.
import { describe, expect, test } from 'vitest';
import { type Check, type CheckContext, TestKeys } from '../../../src/programs/verify/check.js';
import { replicatedWrite } from '../../../src/programs/verify/check-topology.js';
import { Unhealthy } from '../../../src/programs/verify/finding.js';
import type { Survey } from '../../../src/programs/verify/survey.js';
import { BASIC_CHECKS } from './basic-checks.js';
import { LiveTopology, until } from './live-topology.js';

/** Creates a context whose client returns the given replies to each command in order, and then repeats the last one. */
function context(answers: Record<string, unknown[]>, more: Partial<CheckContext> = {}): CheckContext {
  const left = structuredClone(answers);
  const ask = async (command: string) => {
    const replies = left[command] ?? [];
    return replies.length > 1 ? replies.shift() : replies[0];
  };
  return { keys: new TestKeys(), client: { ask }, ...more } as unknown as CheckContext;
}

const [{ run: ping }, { run: getMissing }, { run: setThenGet }, { run: delThenGet }] = BASIC_CHECKS;
const VALUE = 'written by the verification';
const HEALTHY = { SET: ['OK'], GET: [VALUE], TTL: [-1] };

describe("a cache client's check", () => {
  const UNHEALTHY: [string, Check['run'], Record<string, unknown[]>, string][] = [
    ['PING returns an unexpected reply', ping, { PING: ['PONG', 'LOADING'] }, 'PING returned "LOADING"'],
    ['a missing key has a value', getMissing, { GET: [''] }, 'GET of a key that was never set returned ""'],
    ['SET returns an unexpected reply', setThenGet, { ...HEALTHY, SET: [null] }, 'SET returned null'],
    [
      'GET returns a different value',
      setThenGet,
      { ...HEALTHY, GET: ['other'] },
      'GET of the key just set returned "other"',
    ],
    [
      'the key has an unexpected TTL',
      setThenGet,
      { ...HEALTHY, TTL: [3600] },
      'TTL of a key set without expiry returned 3600',
    ],
    ['the key is missing before DEL', delThenGet, { DEL: [0], GET: [null] }, 'DEL of the test key returned 0'],
    ['a deleted key has a value', delThenGet, { DEL: [1], GET: [VALUE] }, 'GET of the key just deleted returned'],
  ];
  test.each(UNHEALTHY)('is unhealthy when %s', async (_, check, answers, found) => {
    const error = await check(context(answers)).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(Unhealthy);
    expect((error as Unhealthy).found).toContain(found);
  });

  test('is healthy with the expected replies', async () => {
    const answers = [{ PING: ['PONG'] }, { GET: [null] }, HEALTHY, { DEL: [1], GET: [null] }] as const;
    for (const [i, check] of [ping, getMissing, setThenGet, delThenGet].entries()) {
      await expect(check(context(answers[i] as Record<string, unknown[]>))).resolves.toEqual(expect.any(String));
    }
  });
});

test('a replica that confirms a write and does not have it is unhealthy', async () => {
  const live = await LiveTopology.start(3, 1);
  try {
    await until(() => live.master.ask('PING') === 'PONG', 'the server answers');
    const view = { named: 'elsewhere:6379', replicas: [live.master.address] };
    const survey = { sentinels: [{ address: 'x:1', view }], servers: [] } as unknown as Survey;
    const settings = { ...live.settings, servers: 2 };
    const run = replicatedWrite(context({ SET: ['OK'], WAIT: [1] }, { settings, survey: async () => survey }));
    await expect(run).rejects.toMatchObject({ found: `${live.master.id} has null` });
  } finally {
    await live.stop();
  }
});

import { describe, expect, it } from 'vitest';
import {
  decideStaleVotes,
  STALE_VOTES_POLL_MS,
  type StaleVotesMemory,
  type StaleVotesObservation,
} from '../../../../../../src/programs/agent/sentinel/decide/stale-votes.js';
import { formatEvent } from '../../../../../../src/programs/agent/state/events.js';

const UP = ['sentinel'];
const COUNTED = ['sentinel', 'master_down'];
const DOWN = ['s_down', 'sentinel', 'disconnected'];

type Look = Pick<StaleVotesObservation, 'seesMasterUp' | 'others'>;

/** Runs the decision once for each observation, and returns the indexes at which it kills the Sentinel at `ordinal`. */
function ended(ordinal: number, looks: readonly Look[]): number[] {
  let memory: StaleVotesMemory = {};
  return looks.flatMap((look, count) => {
    const step = decideStaleVotes({ now: 1000 + count * STALE_VOTES_POLL_MS, ordinal, ...look }, memory);
    memory = step.memory;
    if (step.orders.length === 0) {
      expect(step.log).toBeUndefined();
      return [];
    }
    expect(step.orders).toEqual([{ do: 'end-sentinel' }]);
    expect(step.log?.map(formatEvent)).toEqual(['sentinel-killed reason=stale-votes']);
    return [count];
  });
}

const looks = (look: Look, times: number) => Array<Look>(times).fill(look);
const calm = { seesMasterUp: true, others: [COUNTED, UP] };

describe('stale master_down votes in a Sentinel', () => {
  it.each<[string, number, Look, number[]]>([
    ['cause no restart if there are none', 0, { seesMasterUp: true, others: [UP, UP] }, []],
    ['cause a restart of the first Sentinel after 30 s', 0, calm, [3]],
    ['cause a restart of the second Sentinel 30 s later', 1, calm, [6]],
    ['cause a restart of the third Sentinel 60 s later', 2, calm, [9]],
    ['cause no restart while another Sentinel is down', 0, { seesMasterUp: true, others: [COUNTED, DOWN] }, []],
    ['cause no restart if the voter is down', 0, { seesMasterUp: true, others: [[...COUNTED, 's_down'], UP] }, []],
    [
      'cause no restart if the Sentinel marks the master down itself or runs a failover',
      0,
      { ...calm, seesMasterUp: false },
      [],
    ],
  ])('%s', (_, ordinal, look, at) => {
    expect(ended(ordinal, looks(look, 10)).slice(0, 1)).toEqual(at);
  });

  it('are timed again after the master was down, because Redis then clears them itself', () => {
    const all = [
      ...looks(calm, 3),
      { ...calm, seesMasterUp: false },
      ...looks(calm, 3),
      { seesMasterUp: true, others: [UP, UP] },
    ];
    expect(ended(0, all)).toEqual([]);
  });

  it('cause only one restart while the container starts', () => {
    expect(ended(0, looks(calm, 12))).toEqual([3]);
  });
});

it('two Sentinels are never down at once, and eventually none has stale votes', () => {
  const counting = [true, true, true];
  const backAt = [0, 0, 0];
  const memories: StaleVotesMemory[] = [{}, {}, {}];
  let max = 0;
  for (let now = 0; now < 400_000; now += 500) {
    for (const [ordinal, memory] of memories.entries()) {
      if ((now + ordinal * 3000) % STALE_VOTES_POLL_MS !== 0) continue;
      const others = [0, 1, 2]
        .filter((other) => other !== ordinal)
        .map((other) => {
          if (now < (backAt[other] as number)) return DOWN;
          return counting[ordinal] ? COUNTED : UP;
        });
      const step = decideStaleVotes({ now, ordinal, seesMasterUp: now >= (backAt[ordinal] as number), others }, memory);
      memories[ordinal] = step.memory;
      if (step.orders.length === 0) continue;
      counting[ordinal] = false;
      backAt[ordinal] = now + 12_000;
    }
    max = Math.max(max, backAt.filter((at) => now < at).length);
  }
  expect(counting).toEqual([false, false, false]);
  expect(max).toBe(1);
});

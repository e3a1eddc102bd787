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

const EVENTS = {
  'clear-votes': 'sentinel-reconnects reason=stale-votes',
  'end-sentinel': 'sentinel-killed reason=stale-peer',
};

type Poll = Omit<StaleVotesObservation, 'now' | 'ordinal' | 'sentinelCount'>;

/** Runs the decision once for each poll, and returns the indexes at which it gives `order`. Fails on any other order. */
function pollsWith(order: keyof typeof EVENTS, ordinal: number, polls: readonly Poll[]): number[] {
  let memory: StaleVotesMemory = {};
  return polls.flatMap((poll, count) => {
    const step = decideStaleVotes(
      { now: 1000 + count * STALE_VOTES_POLL_MS, ordinal, sentinelCount: 3, ...poll },
      memory,
    );
    memory = step.memory;
    if (step.orders.length === 0) {
      expect(step.log).toBeUndefined();
      return [];
    }
    expect(step.orders).toEqual([{ do: order }]);
    expect(step.log?.map(formatEvent)).toEqual([EVENTS[order]]);
    return [count];
  });
}

const repeat = (poll: Poll, times: number) => Array<Poll>(times).fill(poll);
const healthy = { seesMasterUp: true, others: [UP, UP] };
const staleVote = { ...healthy, others: [COUNTED, UP] };
const stalePeer = { ...healthy, hasStalePeer: true };

describe('stale master_down votes', () => {
  it.each<[string, number, Poll]>([
    ['in the first Sentinel', 0, staleVote],
    ['in the last Sentinel', 2, staleVote],
    ['while another Sentinel is down', 0, { ...healthy, others: [COUNTED, DOWN] }],
    ['if the voter is down', 0, { ...healthy, others: [[...COUNTED, 's_down'], UP] }],
  ])('are cleared at the second poll %s', (_, ordinal, poll) => {
    expect(pollsWith('clear-votes', ordinal, [poll, poll, healthy, healthy])).toEqual([1]);
  });

  it('are cleared again if they remain', () => {
    expect(pollsWith('clear-votes', 0, repeat(staleVote, 4))).toEqual([1, 3]);
  });

  it.each<[string, Poll[]]>([
    ['they expire', [staleVote, healthy, staleVote, healthy]],
    ['the Sentinel considers the master down', repeat({ ...staleVote, seesMasterUp: false }, 10)],
    ['the master was down between two polls', [staleVote, { ...staleVote, seesMasterUp: false }, staleVote]],
  ])('are not cleared if %s', (_, polls) => {
    expect(pollsWith('clear-votes', 0, polls)).toEqual([]);
  });
});

describe('a foreign peer that has left', () => {
  it.each<[string, number, Poll, number[]]>([
    ['causes one restart of the last Sentinel after 30 s', 2, stalePeer, [3]],
    ['causes one restart of the second Sentinel 30 s later', 1, stalePeer, [6]],
    ['causes one restart of the first Sentinel 60 s later', 0, stalePeer, [9]],
    ['causes no restart while another Sentinel is down', 0, { ...stalePeer, others: [UP, DOWN] }, []],
    ['causes no restart while the master is down', 0, { ...stalePeer, seesMasterUp: false }, []],
    ['causes no restart if the Sentinel does not list it', 0, healthy, []],
  ])('%s', (_, ordinal, poll, at) => {
    expect(pollsWith('end-sentinel', ordinal, repeat(poll, 12))).toEqual(at);
  });
});

it('two Sentinels are never down at once, and eventually none lists a stale peer', () => {
  const listing = [true, true, true];
  const backAt = [0, 0, 0];
  const memories: StaleVotesMemory[] = [{}, {}, {}];
  let max = 0;
  for (let now = 0; now < 400_000; now += 500) {
    for (const [ordinal, memory] of memories.entries()) {
      if ((now + ordinal * 3000) % STALE_VOTES_POLL_MS !== 0) continue;
      const others = [0, 1, 2]
        .filter((other) => other !== ordinal)
        .map((other) => (now < (backAt[other] as number) ? DOWN : UP));
      const seesMasterUp = now >= (backAt[ordinal] as number);
      const step = decideStaleVotes(
        { now, ordinal, sentinelCount: 3, seesMasterUp, others, hasStalePeer: listing[ordinal] },
        memory,
      );
      memories[ordinal] = step.memory;
      if (step.orders.length === 0) continue;
      listing[ordinal] = false;
      backAt[ordinal] = now + 12_000;
    }
    max = Math.max(max, backAt.filter((at) => now < at).length);
  }
  expect(listing).toEqual([false, false, false]);
  expect(max).toBe(1);
});

import { expect, it } from 'vitest';
import {
  decideStalePeers,
  STALE_PEERS_POLL_MS,
  type StalePeersMemory,
  type StalePeersObservation,
} from '../../../../../../src/programs/agent/sentinel/decide/stale-peers.js';
import { formatEvent } from '../../../../../../src/programs/agent/state/events.js';

const CLEAN = { hasStalePeer: false, isHealthy: true };
const STALE = { hasStalePeer: true, isHealthy: true };
const DOWN = { hasStalePeer: false, isHealthy: false };

type Poll = Omit<StalePeersObservation, 'now'>;

/** Runs the decision once for each poll, and returns the indexes at which it restarts the Sentinel. */
function restartingPolls(polls: readonly Poll[]): number[] {
  let memory: StalePeersMemory = {};
  return polls.flatMap((poll, count) => {
    const step = decideStalePeers({ now: count * STALE_PEERS_POLL_MS, ...poll }, memory);
    memory = step.memory;
    expect((step.log ?? []).map(formatEvent)).toEqual(step.orders.map(() => 'sentinel-killed reason=stale-peer'));
    return step.orders.map(() => count);
  });
}

const repeat = (poll: Poll, times: number) => Array<Poll>(times).fill(poll);
const ownTurn = { local: STALE, higher: [CLEAN, CLEAN] };
const degraded = { ...ownTurn, local: { ...STALE, isHealthy: false } };

it.each<[string, Poll[], number[]]>([
  ['causes one restart after 30 s', repeat(ownTurn, 12), [3]],
  ['causes no restart while the master or a Sentinel is down', repeat(degraded, 12), []],
  ['causes no restart for 30 s after an outage', [ownTurn, ownTurn, degraded, ...repeat(ownTurn, 9)], [6]],
  ['causes no restart while a higher Sentinel does not reply', repeat({ local: STALE, higher: [DOWN] }, 12), []],
  ['is cleared in a higher Sentinel first', [...repeat({ local: STALE, higher: [CLEAN, STALE] }, 8), ownTurn], [8]],
  ['causes no restart if the Sentinel does not list it', repeat({ local: CLEAN, higher: [] }, 12), []],
])('a stale peer %s', (_, polls, expected) => {
  expect(restartingPolls(polls)).toEqual(expected);
});

it.each([[[0, 0, 0]], [[0, 30, 60]], [[60, 30, 0]], [[0, 30, 0, 30, 40]]])(
  'Sentinels that find a stale peer after %j s restart one at a time, even if they poll together',
  (foundAt) => {
    const restartMs = 12_000;
    const sentinels = foundAt.map((seconds) => ({ foundAt: seconds * 1000, killedAt: -Infinity, memory: {} }));
    for (let now = 0; now < 400_000; now += STALE_PEERS_POLL_MS) {
      const countDown = () => sentinels.filter(({ killedAt }) => now < killedAt + restartMs).length;
      const isHealthy = countDown() === 0;
      const states = sentinels.map((one) => ({ isHealthy, hasStalePeer: now >= one.foundAt && one.killedAt < 0 }));
      for (const [ordinal, sentinel] of sentinels.entries()) {
        const [local = DOWN, ...higher] = states.slice(ordinal);
        const step = decideStalePeers({ now, local, higher }, sentinel.memory);
        sentinel.memory = step.memory;
        if (step.orders.length > 0) sentinel.killedAt = now;
      }
      expect(countDown()).toBeLessThanOrEqual(1);
    }
    expect(sentinels.filter(({ killedAt }) => killedAt < 0)).toEqual([]);
  },
);

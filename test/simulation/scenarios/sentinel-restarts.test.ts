import { expect, it } from 'vitest';
import type { Differences } from '../../../simulator/model/agent.js';
import { findOutdatedCredentials } from '../../../simulator/random/health.js';
import { withObserved } from '../sabotage.js';
import { SimulatedTopology } from '../support/simulated-topology.js';

/** The times of the clock step after the other reasons. The restarts for those reasons begin after 25 to 40 s. */
const STEP_AFTER_MS = [0, 27_000, 31_000, 35_000, 39_000, 62_000];

/** Gives every Sentinel three reasons to restart, and returns the highest number of Sentinels that were down at once. */
function mostSentinelsDown(servers: number, stepAfterMs: number, differences: Differences = {}): number {
  const options = { profile: 'async', servers } as const;
  const engine = { keepsVotes: true };
  const topology = SimulatedTopology.healthy(
    stepAfterMs + 1,
    options,
    { writeEveryMs: 1000 },
    { engine, ...differences },
  );
  const { sentinels, secrets, events } = topology.world;
  secrets.renewCertificate();
  for (const sentinel of sentinels) sentinel.hasStalePeer = true;
  const lives = sentinels.map(({ life }) => life);
  events.after(stepAfterMs, () => {
    for (const [ordinal, sentinel] of sentinels.entries()) {
      topology.stepClock(ordinal, -600_000);
      if (sentinel.alive) lives[ordinal] = sentinel.life;
    }
  });
  const steppedAt = topology.now + stepAfterMs;
  let mostDown = 0;
  const areRepaired = () => {
    mostDown = Math.max(mostDown, sentinels.filter(({ alive }) => !alive).length);
    const haveRestarted = sentinels.every(
      (one, ordinal) => one.alive && !one.hasStalePeer && one.life !== lives[ordinal],
    );
    return topology.now > steppedAt && haveRestarted && findOutdatedCredentials(topology.world, new Set()) === '';
  };
  topology.until('all Sentinels are repaired', areRepaired, 300_000);
  expect(topology.failovers).toBe(0);
  return mostDown;
}

it.each([3, 5])(
  'a certificate renewal, stale peers and a clock step take down one of %i Sentinels at a time',
  (servers) => {
    for (const stepAfterMs of STEP_AFTER_MS) expect(mostSentinelsDown(servers, stepAfterMs), `${stepAfterMs}`).toBe(1);
  },
);

it("those restarts lose the quorum if the agents ignore each other's claims", () => {
  const decide = withObserved((observed) => {
    const sentinels = [...observed.sentinels].map(([address, seen]) => {
      const claim = seen.claim && { ...seen.claim, isHeld: address === observed.plan.nearest };
      return [address, { ...seen, claim }] as const;
    });
    return { ...observed, sentinels: new Map(sentinels) };
  });
  expect(mostSentinelsDown(3, 0, { decide })).toBeGreaterThan(1);
});

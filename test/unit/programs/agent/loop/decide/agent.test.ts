import { describe, expect, it } from 'vitest';
import { playAgent } from '../../support/play.js';
import { Scene } from '../../support/scene.js';

/** How long the agent runs before the measurement starts, in milliseconds. */
const SETTLE_MS = 5000;

function idle(me: string, props = {}) {
  const scene = new Scene({ me, ...props });
  const play = playAgent(scene, { seenAsMaster: me === 's0' }).run(SETTLE_MS);
  play.given.length = 0;
  play.logged.length = 0;
  play.decisions = 0;
  for (const kind in scene.asked) scene.asked[kind] = 0;
  play.run(60_000);
  return { scene, play };
}

describe('an idle, healthy topology', () => {
  it.each([
    // The local INFO and the Sentinels are polled once a second.
    { me: 's0', isDurable: true, asked: { info: 60, view: 180, replicas: 0 } },
    { me: 's0', isDurable: false, asked: { info: 60, view: 180, replicas: 0 } },
    { me: 's1', isDurable: true, asked: { info: 60, view: 60, replicas: 0 } },
    { me: 's2', isDurable: false, asked: { info: 60, view: 60, replicas: 0 } },
  ])(
    'needs few requests per minute, no commands except stamps, and no log lines ($me, isDurable: $isDurable)',
    ({ me, isDurable, asked }) => {
      const { scene, play } = idle(me, { isDurable });
      const stamps = play.orders('stamp');
      expect(play.orders()).toEqual(stamps);
      // An idle master still writes stamps, so that its file has a position even after an AOF rewrite.
      expect(stamps.length).toBeLessThanOrEqual(me === 's0' ? 6 : 0);
      expect(play.logged).toEqual([]);
      for (const [kind, count] of Object.entries(asked)) {
        expect(scene.asked[kind] ?? 0, kind).toBeLessThanOrEqual(count + 2);
        if (count > 0) expect(scene.asked[kind] ?? 0, kind).toBeGreaterThanOrEqual(count * 0.9);
      }
    },
  );
});

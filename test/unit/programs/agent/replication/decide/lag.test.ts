import { describe, expect, it } from 'vitest';
import { playAgent } from '../../support/play.js';
import { Replication } from '../../support/replication.js';
import { Scene } from '../../support/scene.js';

function start() {
  const scene = new Scene({ isDurable: false, persistent: false });
  const links = new Replication(scene);
  const play = playAgent(scene, { seenAsMaster: true }).run(3000);
  const replica = (ordinal: number) => play.memory.lag.replicas.find((one) => one.ordinal === ordinal);
  return { scene, links, play, replica };
}

describe("a replica's lag", () => {
  it('is 0 under steady writes, and takes one INFO a second to measure', () => {
    const { scene, play, replica } = start();
    scene.asked.info = 0;
    play.run(20_000);
    expect(replica(1)).toMatchObject({ lagMs: 0, isLagging: false });
    expect(scene.asked.info).toBeLessThanOrEqual(21);
  });

  it.each([6000, 30_000, 120_000])('is the age of the oldest missing write after %i ms on a slow link', (ms) => {
    const { links, play, replica } = start();
    links.linkRates[0] = links.writeRate / 3;
    play.run(ms);
    expect(Math.abs((replica(1)?.lagMs ?? 0) - links.lagOf(1))).toBeLessThan(1000 + 0.05 * ms);
    expect(replica(1)).toMatchObject({ isLagging: true, isAcknowledging: true });
    expect(replica(2)?.isLagging).toBe(false);
    expect(play.memory.lag.samples.length).toBeLessThanOrEqual(128);

    links.linkRates[0] = 1e9;
    play.run(1000);
    expect(replica(1)?.isLagging).toBe(false);
  });

  it('does not include the idle time before a write', () => {
    const { links, play, replica } = start();
    links.writeRate = 0;
    links.linkRates[0] = 0;
    play.run(30_000);
    links.writeRate = 1;
    play.run(1500);
    expect(replica(1)?.lagMs).toBeLessThanOrEqual(1500);
  });

  it('starts again at 0 in a new replication stream', () => {
    const { scene, links, play, replica } = start();
    links.linkRates[0] = 0;
    play.run(10_000);
    scene.says('s0', { replicationId: 'next' });
    play.run(500);
    expect(replica(1)?.lagMs).toBeLessThanOrEqual(500);
  });
});

import { expect, it } from 'vitest';
import { handleWrite } from '../../simulator/model/server-commands.js';
import { SimulatedTopology } from './support/simulated-topology.js';

const SEEDS = Array.from({ length: 5 }, (_, index) => index + 1);

it('Sentinel messages and pings in the replication stream do not overtake writes that wait for fsync', () => {
  for (const seed of SEEDS) {
    // Writes come almost as fast as the disk syncs, so one is nearly always waiting for fsync.
    const topology = SimulatedTopology.healthy(seed, { profile: 'durable' }, { fsyncMs: 5, writeEveryMs: 6 });
    // The simulation throws if a replica is sent the same offset twice.
    topology.run(20_000);
    expect(topology.violations).toEqual([]);
  }
});

/** Redis by itself would connect only at its next one-second tick. */
it.each([2, 250, 1000])('a replica that takes %i ms to load its data then connects within 0.1 s', (loadMs) => {
  const topology = SimulatedTopology.healthy(1, { profile: 'async' });
  const replica = topology.server(2);
  topology.world.loadMs = () => loadMs;
  let readyAt = 0;
  const { link } = replica;
  const startFollowing = link.startFollowing.bind(link);
  link.startFollowing = (master) => {
    readyAt = topology.now;
    startFollowing(master);
  };
  topology.kill(2);
  topology.until('ready', () => readyAt > 0);
  while (link.master !== topology.server(0)) topology.run(1);
  expect(topology.now - readyAt).toBeLessThan(100);
});

it('a write that waits during the full sync of the only replica is confirmed as soon as that replica is in sync', () => {
  for (const seed of SEEDS) {
    const topology = SimulatedTopology.healthy(seed, { profile: 'cache' }, { copyMs: 400, loadMs: 100 });
    const [master, replica] = [topology.server(0), topology.server(1)];
    for (const ordinal of [1, 2]) topology.killPod(ordinal, 2000);
    topology.until('a copy', () => replica.link.state === 'copying');
    let confirmed = 0;
    const write = topology.world.ledger.next(topology.world.clientHost);
    // Stop the other writers, which would keep requesting acknowledgements.
    for (const writer of topology.world.writers) writer.stopped = true;
    handleWrite(master, master.clients, write, 1, 5000, (answer) => {
      if (answer.kind === 'ok') confirmed = answer.confirmed;
    });
    topology.until('in step', () => replica.link.state === 'up');
    topology.run(50);
    expect(confirmed, topology.lines.join('\n')).toBe(1);
  }
});

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { whereaboutsOf } from '../../../src/cli/rehearse/view.js';
import { Profile } from '../../../src/constructs/topology/profile.js';
import type { MoverStatus } from '../../../src/contract/mover.js';
import { Mover } from '../../../src/programs/mover/mover.js';
import { Side } from '../../../src/programs/mover/side.js';
import { PlainServer, PROGRAMS } from '../mover/support/plain-server.js';
import { timesSaid } from './support/agent.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { epochOf } from './support/reigns.js';

async function plainServer(): Promise<PlainServer> {
  const [program] = PROGRAMS;
  if (!program) throw new Error('there is no redis-server');
  const server = await PlainServer.start(program, { password: 'plain' });
  onTestFinished(() => server.remove());
  return server;
}

function sideOf(rehearsal: Rehearsal, isSuccessor = false): Side {
  const { masterName, sentinels, server } = whereaboutsOf(rehearsal.sites, 1000);
  const { password } = server('', 0);
  return new Side({
    name: 'the topology',
    isSuccessor,
    masterName,
    sentinels: sentinels(),
    login: () => ({ password }),
  });
}

function sideAt({ endpoint: { host, port, password } }: PlainServer, isSuccessor = false): Side {
  return new Side({
    name: 'the plain Redis',
    isSuccessor,
    masterName: '',
    sentinels: [],
    server: { host, port },
    login: () => ({ password }),
  });
}

async function moved(origin: Side, successor: Side): Promise<Mover> {
  const mover = new Mover(origin, successor, () => {});
  onTestFinished(() => mover.stop());
  void mover.run();
  await reached(mover, 'following');
  return mover;
}

async function reached(mover: Mover, phase: MoverStatus['phase']): Promise<void> {
  const limit = performance.now() + 40_000;
  while (mover.state.phase !== phase) {
    if (performance.now() > limit) throw new Error(`not ${phase}: ${JSON.stringify(mover.state)}`);
    await sleep(20);
  }
}

/** Counts at one server for as long as it takes writes. @returns how often it did */
async function count(server: PlainServer): Promise<number> {
  for (let acknowledged = 0; ; acknowledged++) {
    const isDone = await server.ask('INCR', 'counter').then(
      () => true,
      () => false,
    );
    if (!isDone) return acknowledged;
  }
}

it('follows on while the topology fails over, and counts each write once', async () => {
  const old = await plainServer();
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.STRICT });
  const mover = await moved(sideAt(old), sideOf(rehearsal, true));
  const counted = count(old);
  await sleep(300);
  rehearsal.killServer(master);
  const heir = await rehearsal.masterOtherThan(master);
  await sleep(300);
  await reached(mover, 'following');
  await rehearsal.healthy();
  await mover.cutOver(() => {});
  expect(Number(await rehearsal.view.redis(heir, 'GET', 'counter'))).toBe(await counted);
});

it('leads out of a topology that fails over, and whose agents stay calm while nobody may write there', {
  tags: 'long',
}, async () => {
  const { rehearsal, master: first } = await healthyRehearsal({ profile: Profile.STRICT });
  const heir = await plainServer();
  const writer = rehearsal.writer({ perSecond: 100, confirm: true });
  const mover = await moved(sideOf(rehearsal), sideAt(heir, true));
  // The old side may fail over meanwhile: its new master goes on in the same history.
  rehearsal.killServer(first);
  const master = await rehearsal.masterOtherThan(first);
  await rehearsal.healthy();
  await reached(mover, 'following');
  expect((await mover.compare('all')).different).toEqual([]);
  const epoch = await epochOf(rehearsal, master);
  await mover.cutOver(() => {});
  await reached(mover, 'moved');
  await sleep(4000);
  expect(await rehearsal.healthy()).toBe(master);
  expect(await epochOf(rehearsal, master)).toBe(epoch);
  expect(timesSaid(rehearsal, master, 'ended-server')).toBe(0);
  await mover.cutOver(() => {});
  await reached(mover, 'following');
  const { lostConfirmed, acknowledged } = await writer.report();
  expect(acknowledged).toBeGreaterThan(50);
  expect(lostConfirmed).toBe(0);
});

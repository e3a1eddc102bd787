import { describe, expect, test } from 'vitest';
import { runCutover } from '../../../../../src/programs/mover/cutover-steps.js';
import { type CutoverStep, RECOVERY, startCutover } from '../../../../../src/programs/mover/decide/cutover.js';
import { World } from './world.js';

type Winner = 'source' | 'target';
type Victim = 'mover' | 'source' | 'target';

/** The side that ends up with the writes if a victim is killed just before a step. An omitted entry depends on the direction. */
const TABLE: readonly (readonly [CutoverStep, mover: Winner, source: Winner, target?: Winner])[] = [
  ['prepare', 'source', 'source', 'source'],
  ['pause', 'source', 'source', 'source'],
  ['drain', 'source', 'source', 'source'],
  ['fence', 'source', 'source', 'source'],
  ['confirm', 'source', 'source', 'source'],
  ['checkpoint', 'source', 'source'],
  ['commit', 'source', 'target'],
  ['open', 'target', 'target', 'target'],
];

class Killed extends Error {}

/** Runs a cutover while the application writes between all steps. */
async function cutOver(world: World, before: (step: CutoverStep) => void, isForced = false) {
  await world.read();
  return runCutover(startCutover(isForced), (step) => {
    world.write();
    before(step);
    world.write();
    return world.perform(step);
  }).catch((error: Error) => (error instanceof Killed ? undefined : Promise.reject(error)));
}

/** What a mover does when it starts, and after an undecided cutover. */
async function recover(world: World, direction: 'from' | 'to'): Promise<Winner> {
  world.write();
  if ((await world.read()).record.isPending) await runCutover(RECOVERY, (step) => world.perform(step));
  const { record, isReceiving } = await world.read();
  const winner = isReceiving === (direction === 'from') ? 'source' : 'target';
  if (!record.isPending) world[winner].isFenced = false;
  return winner;
}

function expectSafe(world: World, winner: Winner): void {
  world.agents.deliverLate();
  world.write();
  expect(world.hadTwoWriters).toBe(false);
  expect(world.writers).toEqual([world[winner]]);
  expect(world[winner].data).toEqual(world.acknowledged);
}

describe.each(['from', 'to'] as const)('a migration %s an external Redis', (direction) => {
  // Only the head can be promoted, whereas any majority of the agents can record a new writer.
  const late: Winner = direction === 'from' ? 'source' : 'target';
  const cases = TABLE.flatMap(([step, ...winners]) =>
    (['mover', 'source', 'target'] as Victim[]).map((victim, index) => ({
      step,
      victim,
      winner: winners[index] ?? late,
    })),
  );

  test.each(cases)(
    'with the $victim killed before $step, the $winner has every write',
    async ({ step, victim, winner }) => {
      const world = new World(direction);
      await cutOver(world, (current) => {
        if (current !== step) return;
        if (victim === 'mover') throw new Killed();
        world[victim].isUp = false;
      });
      // The victim stays away for a while, and the pause expires.
      world.source.isPaused = false;
      if (victim !== 'mover') await recover(world, direction);
      world.source.isUp = true;
      world.target.isUp = true;
      expect(await recover(world, direction)).toBe(winner);
      expectSafe(world, winner);
    },
  );

  test('a pause that expires before the fence loses nothing', async () => {
    const world = new World(direction);
    const finished = await cutOver(world, (step) => {
      if (step === 'fence') world.source.isPaused = false;
    });
    expect(finished?.outcome).toBe('moved');
    expectSafe(world, 'target');
  });

  test('a commit that arrives after it was given up has no effect', async () => {
    const world = new World(direction);
    const finished = await cutOver(world, (step) => {
      world.agents.reachable = step === 'commit' ? [] : [0, 1, 2];
    });
    expect(finished?.outcome).toBe('aborted');
    expectSafe(world, 'source');
    expect(await recover(world, direction)).toBe('source');
  });

  test('a commit that only one agent has stored is not undone while that agent is down', async () => {
    const world = new World(direction);
    await cutOver(world, (step) => {
      if (step === 'resolve') throw new Killed();
      if (step !== 'commit') return;
      world.agents.reachable = [0];
      world.agents.isCopying = false;
    });
    world.agents.reachable = [0, 1, 2];
    world.agents.isCopying = true;
    world.target.isUp = false;
    await recover(world, direction);
    expect(world.writers).toEqual([]);
    world.target.isUp = true;
    expect(await recover(world, direction)).toBe('target');
    expectSafe(world, 'target');
  });

  test('a forced cutover reports why its commit failed, not that the source is down', async () => {
    const world = new World(direction);
    world.source.isUp = false;
    const finished = await cutOver(
      world,
      (step) => Object.assign(world.agents, { reachable: step === 'commit' ? [] : [0, 1, 2] }),
      true,
    );
    expect(finished?.failure).toBe('no reply');
  });

  test('a forced cutover needs no source, and leaves no checkpoint that would promise equal data', async () => {
    const world = new World(direction);
    const finished = await cutOver(world, (step) => Object.assign(world.source, { isUp: step !== 'confirm' }), true);
    expect(finished).toMatchObject({ outcome: 'moved', failure: 'down' });
    expect(world.hasCheckpoint).toBe(false);
  });
});

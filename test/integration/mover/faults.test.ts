// @module-tag long
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { MigrationSide } from '../../../src/contract/mover.js';
import { Application } from './support/application.js';
import { Link } from './support/link.js';
import { acceptsWrites, podOf, receivingTopology, SOON, server } from './support/migration.js';
import { MoverProcess } from './support/mover-process.js';
import { PROGRAMS } from './support/plain-server.js';

const TIMEOUT_MS = 240_000;

/** The commands that a cutover sends to the source, and the command with which a rollback opens it. */
const PAUSE = /PAUSE\r\n\$4/;
const FENCE = /-@write/;
const CHECKPOINT = /SET\r\n\$\d+\r\nredis-sentinel:mover:checkpoint/;
const OPEN = /default\r\n\$7\r\n\+@write/;

/** A source behind a link that can break, a topology, the real mover program, and an application that knows both sides. */
async function scene() {
  const persistent = ['--appendonly', 'yes', '--appendfsync', 'no'];
  const [source, rehearsal] = await Promise.all([server(PROGRAMS[0], persistent), receivingTopology()]);
  const sides = { source, target: podOf(rehearsal) };
  const link = await Link.to(source);
  const mover = await MoverProcess.start(rehearsal, link);
  await mover.inSync();
  const application = new Application([source, sides.target]);
  const expectWriter = async (expected?: MigrationSide) => {
    const writer = (await mover.inSync()) as MigrationSide;
    if (expected) expect(writer).toBe(expected);
    const acknowledged = application.acknowledged;
    await expect.poll(() => application.acknowledged, SOON).toBeGreaterThan(acknowledged);
    expect([await acceptsWrites(source), await acceptsWrites(sides.target)]).toEqual([
      writer === 'source',
      writer === 'target',
    ]);
    return writer;
  };
  const cutOver = (to: MigrationSide) => mover.send({ command: 'cutover', to });
  return { ...sides, rehearsal, link, mover, application, expectWriter, cutOver };
}

test(
  'one side has all writes after the mover is killed or cut off at each step',
  async () => {
    const { source, link, mover, application, expectWriter, cutOver } = await scene();
    const killAt = async (command: RegExp, to: MigrationSide) => {
      const trap = link.cutAt(command, command !== OPEN);
      const cutover = cutOver(to);
      await trap;
      await mover.kill();
      expect((await cutover)?.event).not.toBe('done');
      link.heal();
      mover.start();
    };
    for (const command of [PAUSE, FENCE, CHECKPOINT]) {
      await killAt(command, 'target');
      await expectWriter('source');
    }

    const trap = link.cutAt(CHECKPOINT);
    const cutover = cutOver('target');
    await trap;
    link.heal();
    expect((await cutover)?.event).toBe('failed');
    await expectWriter('source');

    // A process that reaches the metrics port from a loopback address, as behind a service mesh, cannot give orders.
    expect((await fetch(`${mover.url}/cutover`, { method: 'POST' })).status).toBe(405);
    expect(await mover.exec({ command: 'cutover', to: 'source' })).toMatchObject({
      status: 1,
      output: expect.stringContaining('already accepts'),
    });

    // A pod that is deleted finishes its cutover first.
    let exited: Promise<void> | undefined;
    const last = await mover.send({ command: 'cutover', to: 'target' }, () => {
      exited ??= mover.kill('SIGTERM');
    });
    expect(last).toMatchObject({ event: 'done' });
    await exited;
    mover.start();
    await expectWriter('target');

    await killAt(OPEN, 'source');
    await expectWriter('source');
    expect(await application.lostOn(source)).toEqual([]);
  },
  TIMEOUT_MS,
);

test('the cutover is undone if the source or the head is killed during the pause', {
  timeout: TIMEOUT_MS,
}, async () => {
  const { source, rehearsal, link, mover, application, expectWriter, cutOver } = await scene();
  link.onCommand(FENCE, () => rehearsal.killServer('cache-0'));
  expect((await cutOver('target'))?.event).toBe('failed');
  await expectWriter('source');

  const trap = link.cutAt(CHECKPOINT, false);
  const cutover = cutOver('target');
  await trap;
  await source.end();
  expect((await cutover)?.event).toBe('failed');
  for (const pod of rehearsal.servers) expect(await acceptsWrites(podOf(rehearsal, pod))).toBe(false);
  await source.start();
  link.heal();
  // A restart gives the source a new replication ID, so the mover cannot know that it has kept its data.
  await expect.poll(() => mover.send({ command: 'discard', side: 'target' }), SOON).toMatchObject({ event: 'done' });
  await expectWriter('source');
  expect(await cutOver('target')).toMatchObject({ event: 'done' });
  expect(await application.lostOn(podOf(rehearsal, await rehearsal.healthy()))).toEqual([]);
});

test('nothing is lost when the mover is killed at any moment, in either direction', {
  timeout: TIMEOUT_MS,
}, async () => {
  const { mover, application, expectWriter, source, target } = await scene();
  let writer: MigrationSide = 'source';
  const outcomes = new Set<boolean>();
  const delaysMs = Array.from({ length: 16 }, (_, round) => round ** 2);
  // On a busy machine, a cutover outlasts those delays. The longer ones are used only until a cutover completes.
  const longDelaysMs = [500, 1000, 2000, 4000, 8000];
  for (const delayMs of [...delaysMs, ...longDelaysMs]) {
    if (longDelaysMs.includes(delayMs) && outcomes.has(true)) break;
    const to: MigrationSide = writer === 'source' ? 'target' : 'source';
    let killed: Promise<void> | undefined;
    await mover.send({ command: 'cutover', to }, () => {
      killed ??= sleep(delayMs).then(() => mover.kill());
    });
    await killed;
    mover.start();
    writer = await expectWriter();
    outcomes.add(writer === to);
  }
  expect([...outcomes].sort()).toEqual([false, true]);
  expect(await application.lostOn({ source, target }[writer])).toEqual([]);
});

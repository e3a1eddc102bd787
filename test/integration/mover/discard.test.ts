// @module-tag long
import { readFileSync, rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { discardSide } from '../../../src/cli/cutover/run.js';
import type { MigrationSide, MoverCommand, MoverEvent } from '../../../src/contract/mover.js';
import { keysInDump } from '../restore/job-options.js';
import { foreignBackup, restored } from '../restore/support.js';
import { podOf, receivingTopology, SOON, server } from './support/migration.js';
import { MoverProcess } from './support/mover-process.js';

/** Runs `cutover --discard` with the bundled mover, and returns what it has printed. */
async function discard(mover: MoverProcess, side: MigrationSide): Promise<string> {
  const lines: string[] = [];
  const report = (line: string) => void lines.push(line);
  async function send(command: MoverCommand, onEvent: (event: MoverEvent) => void): Promise<void> {
    const last = await mover.send(command, onEvent);
    if (last?.event !== 'done') throw new Error(last?.message);
  }
  const pod = { send, describe: (one: string) => one, isTopology: (one: string) => one === 'target' };
  await discardSide(pod, { side, skipDump: false, report, confirm: async (change) => report(change) });
  return lines.join('\n');
}

test('a side is never replaced with nothing, and its dump is kept', { timeout: 150_000 }, async () => {
  const [source, rehearsal] = await Promise.all([server(), receivingTopology()]);
  await source.ask('MSET', 'a', '1', 'b', '2');
  const mover = await MoverProcess.start(rehearsal, source);
  await mover.inSync();
  const restartSource = () => source.end().then(() => source.start());

  await restartSource();
  const refusal = 'The 2 keys of the target cannot be replaced, because the source is empty.';
  const send = () => mover.send({ command: 'discard', side: 'target', skipDump: true });
  await expect.poll(send, SOON).toMatchObject({ event: 'failed', message: expect.stringContaining(refusal) });
  expect(await podOf(rehearsal).ask('DBSIZE')).toBe(2);

  await source.ask('SET', 'c', '3');
  const printed = await discard(mover, 'target');
  expect(printed).toMatch(/Keeps: +source \(1 key, still .*\nReplaces: target \(2 keys, writes up to 2/);
  expect(await keysInDump(rehearsal, printed)).toBe(2);
  await mover.inSync();
  expect(await mover.send({ command: 'cutover', to: 'target' })).toMatchObject({ event: 'done' });

  await restartSource();
  await source.ask('EVAL', "for i = 1, 50000 do redis.call('SET', 'only here' .. i, i) end", '0');
  await expect
    .poll(() => mover.send({ command: 'check-discard', side: 'source' }), SOON)
    .toMatchObject({ event: 'done' });
  const [file = ''] = /\/\S+\.rdb/.exec(await discard(mover, 'source')) ?? [];
  onTestFinished(() => rmSync(file));
  await mover.inSync();
  expect(await source.ask('MGET', 'c', 'only here1')).toEqual(['3', null]);
  expect(await (await restored(foreignBackup(readFileSync(file)))).ask('DBSIZE')).toBe(50_000);
});

test("a topology's data is replaced while one of its pods is down", { timeout: 150_000 }, async () => {
  const [source, rehearsal] = await Promise.all([server(), receivingTopology()]);
  await source.ask('MSET', 'a', '1', 'b', '2');
  const mover = await MoverProcess.start(rehearsal, source);
  await mover.inSync();
  await rehearsal.crashPod('cache-2');
  await source.end().then(() => source.start());
  await source.ask('SET', 'c', '3');
  await expect
    .poll(() => mover.send({ command: 'check-discard', side: 'target' }), SOON)
    .toMatchObject({ event: 'done' });

  expect(await keysInDump(rehearsal, await discard(mover, 'target'))).toBe(2);
  await mover.inSync();
  expect(await rehearsal.view.redis('cache-1', 'KEYS', '*')).toEqual(['c']);
  rehearsal.start(['cache-2']);
  await expect.poll(() => rehearsal.view.redis('cache-2', 'KEYS', '*'), SOON).toEqual(['c']);
});

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { EpochRecord } from '../../../src/programs/agent/protocol/state.js';
import { RecordFile } from '../../../src/programs/agent/storage/record-file.js';
import { temporary } from '../../support/agent/engine.js';
import { recordOf } from '../../support/agent/protocol.js';

const RECORD = recordOf(5, 0);

function volume() {
  const dir = temporary();
  const file = new RecordFile(dir);
  // A RecordFile never closes its handle, and Node.js throws an error if it collects an open one.
  onTestFinished(async () => {
    const handle = await file.prepare().catch(() => undefined);
    await handle?.close();
  });
  return { file, path: join(dir, 'epoch'), read: () => new RecordFile(dir).read() };
}

/** Returns a record with every optional field, and with values that compress badly. */
function largeRecord(sizeCount: number): EpochRecord {
  let count = 0;
  const id = () => createHash('sha1').update(String(count++)).digest('hex');
  const offset = () => Number.parseInt(id().slice(0, 13), 16);
  const epoch = () => 987_654_321_012_000 + (offset() % 1000);
  const sizes = Array.from({ length: sizeCount }, (_, index) => 99 - 2 * index);
  const position = {
    epoch: epoch(),
    maxEpoch: epoch(),
    wasMaster: true,
    mayHaveLostWrites: false,
    stream: { id: id(), offset: offset() },
    file: { epoch: epoch(), offset: offset(), bytes: offset() },
  };
  return {
    promised: { epoch: epoch(), coordinator: id().slice(0, 16), isWritable: false, sizes },
    term: { epoch: epoch(), master: 98, isWritable: true, startOffset: offset(), lineage: id().slice(0, 16) },
    joinedWith: { run: 'redis.Xq7ZpK3mWb', replicationId: id(), position },
    membership: { settled: { size: 51, epoch: epoch() }, proposed: sizes.map((size) => ({ size, epoch: epoch() })) },
  };
}

it('a new agent reads the last record, even if an earlier one was longer', async () => {
  const { file, read } = volume();
  expect(read()).toBeUndefined();
  await file.write(largeRecord(1));
  await file.write(RECORD);
  expect(read()).toEqual(RECORD);
});

it('a file with any changed byte, or cut at any length, counts as missing and can be replaced', async () => {
  const { file, path, read } = volume();
  await file.write(RECORD);
  const intact = readFileSync(path);
  expect(intact).toHaveLength(512);
  for (const [at, byte] of intact.entries()) {
    writeFileSync(path, intact.with(at, byte ^ 1), { flag: 'r+' });
    expect(read(), `byte ${at}`).toBeUndefined();
  }
  for (let length = intact.length - 1; length >= 0; length--) {
    truncateSync(path, length);
    expect(read(), `length ${length}`).toBeUndefined();
  }
  await file.write(RECORD);
  expect(read()).toEqual(RECORD);
});

it('the largest record of five unfinished changes of size fits', async () => {
  const { file, read } = volume();
  await file.write(largeRecord(5));
  expect(read()).toEqual(largeRecord(5));
});

it('a record that does not fit is refused, and the previous one stays', async () => {
  const { file, read } = volume();
  await file.write(RECORD);
  await expect(file.write(largeRecord(49))).rejects.toThrow('exceeds one sector');
  expect(read()).toEqual(RECORD);
});

it('an unreadable file is an error, not a missing record', () => {
  const { path, read } = volume();
  mkdirSync(path);
  expect(read).toThrow(/epoch cannot be read .*EISDIR/);
});

it('a failed write is reported', async () => {
  const { file, path } = volume();
  mkdirSync(path);
  await expect(file.write(RECORD)).rejects.toThrow('EISDIR');
});

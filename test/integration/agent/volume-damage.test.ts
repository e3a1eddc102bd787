import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { STAMP_KEY } from '../../../src/contract/agent-keys.js';
import { readChecksums, recordChecksums } from '../../../src/programs/agent/storage/increments.js';
import { planSalvage } from '../../../src/programs/agent/storage/salvage-plan.js';
import { stageFiles, useStagedFiles } from '../../../src/programs/agent/storage/staged-files.js';
import { VolumeFacts } from '../../../src/programs/agent/storage/volume-writes.js';
import { encode } from '../../../src/redis/encode.js';
import { temporary } from '../../support/agent/engine.js';
import { until } from '../../support/agent/wait.js';
import { filesIn, keysIn, overwrite, statusOfStart, VERSION, written } from '../../support/agent/written-volume.js';

describe('a damaged file', () => {
  it.each([
    [
      'whose base is truncated by half',
      ({ base }: Written) => truncateSync(base, Math.floor(statSync(base).size / 2)),
      /base\.rdb is truncated/,
      1,
    ],
    // A server accepts an empty base and loads only the incremental file, silently losing almost all data.
    ['whose base is empty', ({ base }: Written) => truncateSync(base, 0), /base\.rdb is empty/, 'loads'],
    [
      'whose manifest is empty',
      ({ manifest }: Written) => truncateSync(manifest, 0),
      /manifest is missing or malformed/,
      1,
    ],
    [
      'whose manifest has lost its last line',
      ({ manifest }: Written) => truncateSync(manifest, readFileSync(manifest).indexOf('\n') + 1),
      /manifest does not list/,
      'loads',
    ],
    [
      'with corruption in the incremental file',
      ({ increment }: Written) => overwrite(increment, 5, Buffer.from('broken')),
      /incr\.aof is corrupt after byte 0/,
      1,
    ],
    ['whose base is missing', ({ base }: Written) => rmSync(base), /base\.rdb is missing/, 1],
  ])('%s is detected before the server starts', async (_, damage, fault, server) => {
    const files = await written();
    damage(files);
    expect((await files.volume.inspect(VERSION, undefined)).data).toMatchObject({
      there: true,
      fault: expect.stringMatching(fault),
    });
    expect(await statusOfStart(files.dir)).toBe(server);
  });

  it('with corruption in the base file is reported after a failed load, until the files change', async () => {
    const { volume, dir, ...files } = await written();
    overwrite(files.base, Math.floor(statSync(files.base).size / 2), Buffer.alloc(2000, 0xee));
    expect((await volume.inspect(VERSION, undefined)).data.fault).toBeUndefined();
    const status = await statusOfStart(dir);
    expect(status).toBe(1);
    const after = await volume.inspect(VERSION, { status: 1 });
    expect(after.data.fault).toMatch(/could not be loaded \(exit status 1/);
    const { fingerprint } = after;
    expect((await volume.inspect(VERSION, { status: 1, fingerprint })).data.fault).toBeDefined();
    truncateSync(files.increment, statSync(files.increment).size - 1);
    expect((await volume.inspect(VERSION, { status: 1, fingerprint })).data.fault).toBeUndefined();
  });

  it('is kept if the start is ordered twice, although a snapshot of an earlier full sync remains', async () => {
    const { volume, dir, base } = await written();
    writeFileSync(join(dir, 'dump.rdb'), readFileSync(base));
    truncateSync(base, 100);
    const { data } = await volume.inspect(VERSION, undefined);
    await volume.prepareStart(data);
    await volume.prepareStart(data);
    expect(readdirSync(dir).sort()).toEqual(['appendonlydir.damaged', 'dump.rdb']);
  });

  it('is moved aside, beside an earlier damaged copy, and still counts as unreadable data', async () => {
    const { volume, dataDir, dir, base } = await written();
    mkdirSync(join(dir, 'appendonlydir.damaged'));
    writeFileSync(join(dir, 'appendonlydir.damaged', 'older'), '');
    truncateSync(base, 100);
    const { data } = await volume.inspect(VERSION, undefined);
    await new VolumeFacts(dataDir).write('incomplete', true);
    await volume.prepareStart(data);
    expect(readdirSync(dir)).toEqual(['appendonlydir-2.damaged', 'appendonlydir.damaged']);
    const kept = readdirSync(join(dir, 'appendonlydir.damaged'));
    expect(kept).not.toContain('older');
    expect(await statusOfStart(dir)).toBe('loads');

    // The files of the unfinished sync do not replace that copy.
    truncateSync(filesIn(dir).base, 5);
    const again = await volume.inspect(VERSION, undefined);
    expect(again.data).toMatchObject({ there: false, isSetAside: true });
    await volume.prepareStart(again.data);
    expect(readdirSync(join(dir, 'appendonlydir.damaged'))).toEqual(kept);
  });
});

describe('a torn tail', () => {
  it.each([
    ['zeros', Buffer.alloc(12)],
    ['half a transaction and zeros', Buffer.from(`${encode(['MULTI'])}${encode(['FLUSHALL'])}*1\r\n$4\r\nEX\0\0\0\0`)],
  ])('of %s is cut where redis-check-aof cuts it, and the removed bytes are kept', async (_, tail) => {
    const { volume, dataDir, dir, increment, events } = await written();
    const intact = (await volume.inspect(VERSION, undefined)).data;
    appendFileSync(increment, tail);
    expect(await statusOfStart(dir)).toBe(1);
    const copy = join(temporary(), 'copy.aof');
    copyFileSync(increment, copy);
    execFileSync('redis-check-aof', ['--fix', copy], { input: 'y\n' });

    expect((await volume.inspect(VERSION, undefined)).data).toEqual({ ...intact, repair: 'torn' });
    expect(readFileSync(increment)).toEqual(readFileSync(copy));
    expect(readFileSync(events[0]?.fields.keptIn as string)).toEqual(tail);
    expect(await keysIn(dir)).toBe(1001);

    // The file now looks intact, so the volume remembers the repair until the server is in sync.
    expect((await volume.inspect(VERSION, undefined)).data.repair).toBe('torn');
    await new VolumeFacts(dataDir).write('outdated', false);
    expect((await volume.inspect(VERSION, undefined)).data.repair).toBeUndefined();
  });
});

describe('the checksums of a growing file', () => {
  const LATER = encode(['SET', 'later', 'value']);

  async function recorded() {
    const files = await written();
    const { folder, increment } = files;
    const stop = new AbortController();
    const recording = recordChecksums(folder, stop.signal);
    const isRecorded = () => readChecksums(folder)[basename(increment)]?.size === statSync(increment).size;
    await until(isRecorded, 'the file is recorded');
    appendFileSync(increment, LATER);
    await until(isRecorded, 'the later write is recorded');
    stop.abort();
    await recording;
    const { fault, repair } = (await files.volume.inspect(VERSION, undefined)).data;
    expect([fault, repair]).toEqual([undefined, undefined]);
    return { ...files, size: statSync(increment).size };
  }

  it('reveal a changed value, which the server would load', async () => {
    const { volume, dir, increment, size } = await recorded();
    overwrite(increment, size - 4, Buffer.from('X'));
    expect((await volume.inspect(VERSION, undefined)).data.fault).toMatch(/does not match its checksum/);
    expect(await statusOfStart(dir)).toBe('loads');
  });

  it('reveal a lost command, and do not condemn the writes after the repair', async () => {
    const { volume, increment, size } = await recorded();
    truncateSync(increment, size - LATER.length);
    expect((await volume.inspect(VERSION, undefined)).data).toMatchObject({ repair: 'shortened', fault: undefined });
    appendFileSync(increment, encode(['SET', 'another', 'longer value']));
    expect((await volume.inspect(VERSION, undefined)).data).toMatchObject({ repair: 'shortened', fault: undefined });
  });
});

describe('salvage', () => {
  const ID = '5f0c2b7e91d4a368';
  const stampWith = (value: string) => [['MULTI'], ['SET', STAMP_KEY, value], ['DEL', STAMP_KEY], ['EXEC']];

  async function salvaged(
    { volume, dir, folder }: Awaited<ReturnType<typeof written>>,
    { id, stopsAtDamage = false }: { id?: string; stopsAtDamage?: boolean } = {},
  ) {
    const { data } = await volume.inspect(VERSION, undefined);
    const plan = await planSalvage({ format: 'append-only', path: folder }, id, stopsAtDamage);
    const dataDir = join(folder, '../..');
    await stageFiles(dataDir, plan.write);
    await useStagedFiles(dataDir, data, 1);
    await volume.prepareStart(data);
    return { report: plan.report.join('\n'), keys: (await keysIn(dir)) as number };
  }

  it.each([
    ['truncated', (base: string, middle: number) => truncateSync(base, middle)],
    ['overwritten with zeros', (base: string, middle: number) => overwrite(base, middle, Buffer.alloc(500))],
    [
      'overwritten with other bytes',
      (base: string, middle: number) => overwrite(base, middle, Buffer.alloc(500, 0xff)),
    ],
  ])('keeps the first keys of a base file that is %s, and counts the missing ones', async (_, damage) => {
    const files = await written();
    damage(files.base, Math.floor(statSync(files.base).size / 2));
    const { report, keys } = await salvaged(files);
    expect(keys).toBeGreaterThan(480);
    expect(report).toContain(`MISSING: ${1001 - keys} keys`);
    expect(readdirSync(files.dir)).toContainEqual(expect.stringMatching(/\.damaged$|^replaced-/));
  });

  // Regression test: a file that ended nine bytes after a key, the size of a dump's trailer, was reported as complete.
  it('counts the missing keys wherever a truncation splits a record', async () => {
    const { base, folder } = await written();
    const middle = Math.floor(statSync(base).size / 2);
    for (let size = middle; size > middle - 40; size--) {
      truncateSync(base, size);
      const { report } = await planSalvage({ format: 'append-only', path: folder }, undefined, false);
      const [, readable, missing] = /(\d+) keys are readable\. MISSING: (\d+) keys/.exec(report.join('\n')) ?? [];
      expect(Number(readable) + Number(missing), report.join('\n')).toBe(1000);
    }
  });

  it('keeps all keys of a base file with a changed value, and reports the change', async () => {
    const files = await written();
    overwrite(files.base, readFileSync(files.base).indexOf('key:500'), Buffer.from('K'));
    const { report, keys } = await salvaged(files);
    expect(keys).toBe(1001);
    expect(report).toContain('all 1000 keys are readable. ALTERED');
  });

  it.each([
    [false, 1002],
    [true, 1001],
  ])('with stopsAtDamage: %s, keeps %i keys of a file with a gap', async (stopsAtDamage, expected) => {
    const files = await written();
    const gapStart = statSync(files.increment).size;
    const stamp = stampWith(`3/5000/${ID}`);
    appendFileSync(
      files.increment,
      `???${[['SET', 'lost', '1'], ['SET', 'also lost', '1'], ...stamp, ['SET', 'kept', '1']].map(encode).join('')}`,
    );
    const { report, keys } = await salvaged(files, { id: ID, stopsAtDamage });
    expect(keys).toBe(expected);
    expect(report).toContain(`MISSING: the writes in bytes ${gapStart} to`);
  });

  it('measures the writes that other copies lack', async () => {
    const { increment, folder } = await written();
    const write = ['SET', 'key', 'value'];
    const size = encode(write).length;
    const afterStamp = encode(['DEL', STAMP_KEY]).length;
    const stamps = ['3/5000', '3/900000', '4/100'].map((stamp) => stampWith(`${stamp}/${ID}`));
    const commands = stamps.flatMap((stamp) => [...stamp, write, write]);
    const gap = `???${encode(write)}`;
    appendFileSync(increment, commands.map(encode).join('') + gap);
    const plan = await planSalvage({ format: 'append-only', path: folder }, ID, false);
    const counts = await plan.writesAfter([
      { epoch: 3, offset: 5000, bytes: afterStamp + size },
      { epoch: 3, offset: 5000, bytes: afterStamp + 3 * size, hasGap: true },
      { epoch: 3, offset: 5000, bytes: afterStamp + 3 * size },
      { epoch: 3, offset: 6000, bytes: 0 },
      { epoch: 4, offset: 100, bytes: afterStamp },
      { epoch: 4, offset: 200, bytes: afterStamp },
    ]);
    expect(counts).toEqual([
      { bytes: 5 * size + gap.length, isExact: true },
      { bytes: 3 * size + gap.length, isExact: true },
      { bytes: 4 * size + gap.length, isExact: true },
      { bytes: 4 * size + gap.length, isExact: false },
      { bytes: 2 * size + gap.length, isExact: true },
      { bytes: 0, isExact: false },
    ]);
  });

  it.each([
    ['commands', '', ID, 1002],
    ['a timestamp and commands', '#TS:1700000000\r\n', ID, 1002],
    ['a stamp of another data set and commands', stampWith('3/4800/other').map(encode).join(''), ID, 1002],
    ['a stamp without an ID and commands', stampWith('3/4800').map(encode).join(''), ID, 1002],
    [
      'a stamp without an ID and commands, on a volume without an ID',
      stampWith('3/4800').map(encode).join(''),
      undefined,
      1001,
    ],
  ])('does not run a damaged value that ends in %s', async (_, forged, id, expected) => {
    const files = await written();
    const start = statSync(files.increment).size;
    const hostile = [['ACL', 'SETUSER', 'intruder', 'on', 'nopass', '+@all'], ['FLUSHALL']].map(encode).join('');
    // The line break that ends the value also completes its last command.
    const value = `${'x'.repeat(100)}\r\n${forged}${hostile}`.slice(0, -2);
    const commands = [['SET', 'upload', value], ...stampWith(`3/5000/${ID}`), ['SET', 'kept', '1']];
    appendFileSync(files.increment, commands.map(encode).join(''));
    overwrite(files.increment, start, Buffer.alloc(64, 0xee));
    const { report, keys } = await salvaged(files, { id });
    expect(keys).toBe(expected);
    expect(report).toContain(`MISSING: the writes in bytes ${start} to`);
    expect(readFileSync(filesIn(files.dir).increment, 'latin1')).not.toContain('intruder');
  });

  it('keeps everything if only the manifest is damaged', async () => {
    const files = await written();
    truncateSync(files.manifest, 10);
    const { report, keys } = await salvaged(files);
    expect(keys).toBe(1001);
    expect(report).not.toContain('MISSING');
  });
});

type Written = ReturnType<typeof filesIn>;

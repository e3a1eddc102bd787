import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { STAMP_KEY } from '../../../../../src/contract/agent-keys.js';
import {
  formatManifest,
  isWritingFirstAof,
  listFiles,
  readManifest,
} from '../../../../../src/programs/agent/storage/append-only.js';
import { formatChecked } from '../../../../../src/programs/agent/storage/durable-files.js';
import { CHECKSUMS_FILE, checkIncrements } from '../../../../../src/programs/agent/storage/increments.js';
import { stampCommands } from '../../../../../src/programs/agent/storage/stamps.js';
import { MANIFEST } from '../../../../../src/redis/aof-manifest.js';
import { temporary } from '../../../../support/agent/engine.js';
import { volumeWith } from '../../../../support/agent/faulty-disk.js';

const command = (...words: string[]) =>
  [`*${words.length}`, ...words.flatMap((word) => [`$${word.length}`, word])].map((line) => `${line}\r\n`).join('');
const SELECT = command('SELECT', '0');
const INCR = command('INCR', 'counter');
const stamp = (at: string, id = 'own') => {
  const [epoch = 0, offset = 0] = at.split('/').map(Number);
  return stampCommands({ epoch, offset, id }).reduce((text, words) => text + command(...words), SELECT);
};
/** The number of bytes that are counted in a stamp's transaction after the SET. */
const REST = command('DEL', STAMP_KEY).length;

async function positionOf(...files: string[]) {
  return (await check(files)).position;
}

/**
 * Writes the given incremental AOF files with a manifest, and checks them.
 * @param original the content of the first file when the agent last recorded its checksum
 */
async function check(files: readonly string[], original = '') {
  const folder = temporary();
  const checksum = { size: original.length, crc: crc32(original) };
  writeFileSync(join(folder, CHECKSUMS_FILE), formatChecked({ 'appendonly.aof.1.incr.aof': checksum }));
  const names = files.map((_, index) => `appendonly.aof.${index + 1}.incr.aof`);
  for (const [index, name] of names.entries()) writeFileSync(join(folder, name), files[index] ?? '', 'latin1');
  // Redis 8 adds `startoffset`.
  const lines = names.map((name, index) => `file ${name} seq ${index + 1} type i startoffset 17\n`);
  const manifest = ['file appendonly.aof.1.base.rdb seq 1 type b\n', ...lines];
  writeFileSync(join(folder, 'appendonly.aof.manifest'), manifest.join(''));
  return checkIncrements(folder, (await readManifest(folder))?.increments ?? [], 'own');
}

it.each<[string, string, number, boolean]>([
  ['the first stamp, which follows the base file', stamp('3/100') + stamp('3/200'), 100, true],
  ['the stamp after the last write', stamp('3/100') + INCR + stamp('3/200') + stamp('3/300'), 200, true],
  ['that stamp if a later write has none yet', stamp('3/100') + INCR + stamp('3/200') + INCR, 200, false],
  [
    'a later offset than that of an outdated stamp',
    stamp('3/100') + INCR + stamp('3/101'),
    100 + REST + INCR.length,
    true,
  ],
  ['the start of an epoch without writes', stamp('3/100') + stamp('4/200'), 0, true],
])('the stamped writes end at %s', async (_, file, stampedWritesEnd, isIdle) => {
  expect(await check([file])).toMatchObject({ stampedWritesEnd, isIdle });
});

it('the position is the latest stamp plus the number of bytes after it', async () => {
  expect(await positionOf(`${INCR}${stamp('4/100')}${INCR}${stamp('4/200')}`)).toEqual({
    epoch: 4,
    offset: 200,
    bytes: REST,
  });
  const bytes = REST + 2 * INCR.length;
  expect(await positionOf(`${stamp('4/200')}${INCR}${INCR}`)).toEqual({ epoch: 4, offset: 200, bytes });
});

it('ignores an application key whose name ends like the key of the stamp', async () => {
  const foreign = command('SET', `shop:${STAMP_KEY}`, '9/900');
  expect(await positionOf(`${stamp('4/200')}${foreign}`)).toEqual({
    epoch: 4,
    offset: 200,
    bytes: REST + foreign.length,
  });
});

it('does not count SELECT, which each server writes at different places', async () => {
  const plain = await positionOf(`${stamp('4/200')}${INCR}${INCR}`);
  expect(await positionOf(`${stamp('4/200')}${SELECT}${INCR}${SELECT}${INCR}`)).toEqual(plain);
  // During an AOF rewrite there are two incremental files.
  expect(await positionOf(`${stamp('4/200')}${INCR}`, `${SELECT}${INCR}`)).toEqual(plain);
  expect(await positionOf(INCR, `${stamp('4/200')}${INCR}`, INCR)).toEqual(plain);
});

it('does not count timestamp annotations (aof-timestamp-enabled), which differ between servers', async () => {
  const [one, other] = ['#TS:1766079480\r\n', '#TS:1766079481\r\n'];
  const plain = await positionOf(`${stamp('4/200')}${INCR}${INCR}`);
  expect(await positionOf(`${one}${stamp('4/200')}${one}${INCR}${other}${INCR}`)).toEqual(plain);
  expect(await positionOf(`${stamp('4/200')}${INCR}`, `${one}${SELECT}${INCR}`)).toEqual(plain);
});

it('measures the time from the last stamp to the last write', async () => {
  const at = (second: number) => `#TS:${1_766_079_000 + second}\r\n`;
  const file = `${at(0)}${stamp('4/200')}${at(5)}${stamp('4/300')}${INCR}${at(25)}${INCR}`;
  expect(await check([file])).toMatchObject({ unstampedSeconds: 20 });
  expect(await check([`${stamp('4/200')}${INCR}`])).toMatchObject({ unstampedSeconds: 0 });
});

it('counts a binary value of any size, but not a truncated command, which the server also drops', async () => {
  const large = command('SET', 'large', randomBytes(9_000_000).toString('latin1'));
  expect(await positionOf(`${stamp('4/200')}${large}`)).toMatchObject({ epoch: 4, bytes: REST + large.length });
  expect(await positionOf(`${stamp('4/200')}${INCR.slice(0, 7)}`)).toMatchObject({ epoch: 4, bytes: REST });
  expect(await positionOf(`${stamp('4/100')}${stamp('4/200').slice(0, -REST - 1)}`)).toMatchObject({ offset: 100 });
});

it.each([
  ['a value', command('SET', 'note', stamp('99/1'))],
  ['a key', command('SET', `\r\n${stamp('99/1')}`, '99/1/own')],
  ['a value that is larger than a chunk', command('SET', 'note', stamp('99/1').repeat(50_000))],
  ['a value that looks like SELECT', command('SET', 'note', SELECT)],
])('a stamp cannot be forged by %s, even with the right incarnation ID', async (_, stored) => {
  expect(await positionOf(`${stamp('4/200')}${stored}`)).toEqual({
    epoch: 4,
    offset: 200,
    bytes: REST + stored.length,
  });
});

it('finds a stamp at any position relative to the read chunks', async () => {
  for (let short = 20; short < 420; short += 23) {
    const filler = command('SET', 'a', 'x'.repeat(2 ** 20 - short));
    expect(await positionOf(filler + stamp('4/200') + INCR)).toEqual({
      epoch: 4,
      offset: 200,
      bytes: REST + INCR.length,
    });
  }
});

it('counts the stamps of a migrated or restored topology as ordinary writes', async () => {
  const foreign = stamp('99/1', 'other');
  const bytes = REST + foreign.length - (SELECT + command('MULTI') + command('EXEC')).length;
  expect(await positionOf(`${stamp('4/200')}${foreign}`)).toEqual({ epoch: 4, offset: 200, bytes });
});

it.each([
  ['there is no stamp', INCR],
  ['the file is empty', ''],
  ['the stamp key has a foreign value', command('SET', STAMP_KEY, "somebody else's")],
  ['all stamps belong to another topology', stamp('99/1', 'other') + command('SET', STAMP_KEY, '99/2')],
])('the position is unknown if %s', async (_, file) => {
  expect(await positionOf(file)).toMatchObject({ epoch: 0, offset: 0 });
});

it('counts all writes of a file that has no stamp', async () => {
  expect(await positionOf(SELECT + INCR + INCR)).toEqual({ epoch: 0, offset: 0, bytes: 2 * INCR.length });
});

it('counts the unreadable bytes after the last stamp, and reports that they may hide a later stamp', async () => {
  const position = await positionOf(`${stamp('4/200')}???${INCR}`);
  expect(position).toEqual({ epoch: 4, offset: 200, bytes: REST + 3 + INCR.length, hasGap: true });
});

it('ignores directories in the file names of the manifest', async () => {
  const folder = temporary();
  writeFileSync(join(folder, 'appendonly.aof.manifest'), 'file ../../etc/passwd seq 1 type i\n');
  expect(await readManifest(folder)).toMatchObject({ increments: ['passwd'] });
});

describe('an incremental file', () => {
  const START = `${stamp('4/100')}${INCR}`;
  const VALUE = command('SET', 'key', 'v'.repeat(40));
  const TRANSACTION = `${command('MULTI')}${INCR}${INCR}${command('EXEC')}`;
  const POSITION = { epoch: 4, offset: 100, bytes: REST + INCR.length };

  it('has a torn tail if it ends at any byte of a transaction, with or without zeros after that byte', async () => {
    for (let length = 1; length < TRANSACTION.length; length++) {
      for (const zeros of ['', '\0'.repeat(200)]) {
        const { files, ...found } = await check([START + TRANSACTION.slice(0, length) + zeros], START);
        expect(found).toMatchObject({ position: POSITION, repair: 'torn', fault: undefined });
        expect(files).toMatchObject([{ end: START.length }]);
      }
    }
  });

  it.each([
    ['zeros', ['\0'.repeat(12)]],
    ['more zeros than one chunk', ['\0'.repeat(3_000_000)]],
    ['bytes of another file', ['leftover\r\nbytes']],
    ['a value whose end is zero-filled', [`${VALUE.slice(0, -12)}${'\0'.repeat(12)}`]],
    ['a truncated command, before the empty file of a rewrite', [VALUE.slice(0, -5), '']],
  ])('has a torn tail if it ends in %s', async (_, [tail, ...later]) => {
    const found = await check([START + tail, ...later], START);
    expect(found).toMatchObject({ position: POSITION, repair: 'torn', fault: undefined });
    expect(found.files[0]?.end).toBe(START.length);
  });

  it('has only a torn tail if its checksum covers half a command that ends in zeros', async () => {
    const text = START + command('SET', 'bitmap', '\0'.repeat(40)).slice(0, -10);
    expect(await check([text], text)).toMatchObject({ position: POSITION, repair: 'torn', fault: undefined });
  });

  it.each([
    ['ends exactly before that command', ''],
    ['ends inside that command', VALUE.slice(0, -5)],
    ['has zeros instead of that command', '\0'.repeat(VALUE.length)],
    ['has other bytes instead of that command', '?'.repeat(VALUE.length)],
  ])('is shortened if its checksum covers one more command, and it %s', async (_, tail) => {
    const found = await check([START + tail], START + VALUE);
    expect(found).toMatchObject({ position: POSITION, repair: 'shortened', fault: undefined });
    expect(found.files[0]?.lostBytes).toBe(VALUE.length);
  });

  it.each([
    ['zeros before a later command', [`${START}\0\0\0${INCR}`], '', /is corrupt after byte/],
    [
      'a length that swallows a later stamp',
      [START + VALUE.replace('$40', '$9999') + stamp('4/200')],
      '',
      /is corrupt/,
    ],
    ['a length that swallows the rest', [START + VALUE.replace('$40', '$99') + INCR], START + VALUE + INCR, /checksum/],
    ['a changed value', [START + VALUE.replace('vv', 'vw')], START + VALUE, /does not match its checksum/],
    ['a torn tail before the writes of a later file', [START + VALUE.slice(0, -5), INCR], '', /is truncated/],
    ['a lost command before the writes of a later file', [START, INCR], START + VALUE, /is truncated/],
  ])('is damaged if it has %s', async (_, files, original, fault) => {
    expect((await check(files, original)).fault).toMatch(fault);
  });

  it('is readable again from the first stamp after the damage', async () => {
    const rest = `${stamp('4/200')}${INCR}`;
    const file = `${START}???${INCR}${stamp('9/9', 'other')}${rest}`;
    const { files, position } = await check([file]);
    expect(position).toEqual({ ...POSITION, offset: 200 });
    expect(files[0]?.readable).toEqual([
      { start: 0, end: START.length },
      { start: file.length - rest.length + SELECT.length + command('MULTI').length, end: file.length },
    ]);
  });
});

describe('a manifest', () => {
  const [BASE, FIRST, SECOND] = ['1.base.rdb', '1.incr.aof', '2.incr.aof'].map((end) => `appendonly.aof.${end}`);
  const LINES = [`file ${BASE} seq 1 type b\n`, `file ${FIRST} seq 1 type i\n`, `file ${SECOND} seq 2 type i\n`];

  function folderWith(manifest: string, files: Record<string, string> = {}) {
    const folder = temporary();
    const all = { [`${BASE}`]: 'base', [`${FIRST}`]: INCR, [`${SECOND}`]: INCR, ...files };
    for (const [name, content] of Object.entries(all)) writeFileSync(join(folder, name), content);
    writeFileSync(join(folder, 'appendonly.aof.manifest'), manifest);
    return folder;
  }

  it('is damaged if it is truncated at any byte, and the files are then found by their names', async () => {
    const text = LINES.join('');
    for (let length = 0; length < text.length; length++) {
      const found = await listFiles(folderWith(text.slice(0, length)));
      expect(found).toEqual({ base: BASE, increments: [FIRST, SECOND], fault: expect.any(String) });
    }
  });

  it.each([
    ['is about to list the empty file of a rewrite', { [`${SECOND}`]: '' }],
    ['is about to list the files of a full sync', { 'appendonly.aof.2.base.rdb': 'base' }],
  ])('is intact if it %s', async (_, files) => {
    expect(await listFiles(folderWith(LINES.slice(0, 2).join(''), files))).toEqual({ base: BASE, increments: [FIRST] });
  });
});

describe('isWritingFirstAof', () => {
  const [OLD_BASE, OLD] = ['appendonly.aof.9.base.rdb', 'appendonly.aof.9.incr.aof'];
  const [NEW_BASE, NEW] = ['appendonly.aof.10.base.rdb', 'appendonly.aof.10.incr.aof'];
  const TEMPORARY = 'temp-appendonly.aof.incr';

  it.each<[boolean, string, string[], string[]]>([
    [true, 'after a full sync', [OLD_BASE, OLD], [TEMPORARY]],
    [true, 'once the base file has been renamed', [OLD_BASE, OLD], [NEW_BASE, TEMPORARY]],
    [true, 'once both files have been renamed', [OLD_BASE, OLD], [NEW_BASE, NEW]],
    [true, 'before the first manifest', [], [NEW_BASE, NEW]],
    [false, 'once the manifest has been replaced', [NEW_BASE, NEW], [OLD_BASE, OLD]],
    [false, 'during an ordinary rewrite', [OLD_BASE, OLD, NEW], []],
    [false, 'at the end of an ordinary rewrite', [OLD_BASE, OLD, NEW], [NEW_BASE]],
  ])('is %s %s', (expected, _, listed, unlisted) => {
    const [base, ...increments] = listed;
    const files = [...listed, ...unlisted].map((name): [string, string] => [name, '']);
    if (base) files.push([MANIFEST, formatManifest({ base, increments })]);
    const dir = volumeWith(Object.fromEntries(files.map(([name, text]) => [`redis/appendonlydir/${name}`, text])));
    expect(isWritingFirstAof(dir)).toBe(expected);
  });
});

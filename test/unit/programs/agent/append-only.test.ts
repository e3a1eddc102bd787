import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { MARK_KEY } from '../../../../src/contract/agent-keys.js';
import { UNKNOWN_POSITION } from '../../../../src/programs/agent/decide/position.js';
import { readManifest } from '../../../../src/programs/agent/observe/append-only.js';
import { markCommands, readPosition } from '../../../../src/programs/agent/observe/marks.js';
import { temporary } from '../../../support/agent/engine.js';

const command = (...words: string[]) =>
  [`*${words.length}`, ...words.flatMap((word) => [`$${word.length}`, word])].map((line) => `${line}\r\n`).join('');
const SELECT = command('SELECT', '0');
const INCR = command('INCR', 'counter');
const mark = (at: string, id = 'own') => {
  const [epoch = 0, offset = 0] = at.split('/').map(Number);
  return markCommands({ epoch, offset, id }).reduce((text, words) => text + command(...words), SELECT);
};
/** The number of bytes in a mark's transaction after the SET. */
const REST = (command('DEL', MARK_KEY) + command('EXEC')).length;

/** Writes the given incremental AOF files with a manifest, and reads the position from them. */
async function positionOf(...files: (string | Buffer)[]) {
  const folder = temporary();
  const names = files.map((_, index) => `appendonly.aof.${index + 1}.incr.aof`);
  for (const [index, name] of names.entries()) writeFileSync(join(folder, name), files[index] ?? '', 'latin1');
  // Redis 8 adds `startoffset`.
  const lines = names.map((name, index) => `file ${name} seq ${index + 1} type i startoffset 17\n`);
  const manifest = ['file appendonly.aof.1.base.rdb seq 1 type b\n', ...lines];
  writeFileSync(join(folder, 'appendonly.aof.manifest'), manifest.join(''));
  const found = await readManifest(folder, ['appendonly.aof.manifest', ...names]);
  return found && readPosition(folder, found, 'own');
}

it('the position is the latest mark plus the number of bytes after it', async () => {
  expect(await positionOf(`${INCR}${mark('4/100')}${INCR}${mark('4/200')}`)).toEqual({
    epoch: 4,
    offset: 200,
    bytes: REST,
  });
  const bytes = REST + 2 * INCR.length;
  expect(await positionOf(`${mark('4/200')}${INCR}${INCR}`)).toEqual({ epoch: 4, offset: 200, bytes });
});

it('ignores an application key whose name ends like the key of the mark', async () => {
  const foreign = command('SET', `shop:${MARK_KEY}`, '9/900');
  expect(await positionOf(`${mark('4/200')}${foreign}`)).toEqual({
    epoch: 4,
    offset: 200,
    bytes: REST + foreign.length,
  });
});

it('does not count SELECT, which each server writes at different places', async () => {
  const plain = await positionOf(`${mark('4/200')}${INCR}${INCR}`);
  expect(await positionOf(`${mark('4/200')}${SELECT}${INCR}${SELECT}${INCR}`)).toEqual(plain);
  // During an AOF rewrite there are two incremental files.
  expect(await positionOf(`${mark('4/200')}${INCR}`, `${SELECT}${INCR}`)).toEqual(plain);
  expect(await positionOf(INCR, `${mark('4/200')}${INCR}`, INCR)).toEqual(plain);
});

it('does not count timestamp annotations (aof-timestamp-enabled), which differ between servers', async () => {
  const [one, other] = ['#TS:1766079480\r\n', '#TS:1766079481\r\n'];
  const plain = await positionOf(`${mark('4/200')}${INCR}${INCR}`);
  expect(await positionOf(`${one}${mark('4/200')}${one}${INCR}${other}${INCR}`)).toEqual(plain);
  expect(await positionOf(`${mark('4/200')}${INCR}`, `${one}${SELECT}${INCR}`)).toEqual(plain);
});

it('counts a binary value of any size, but not a truncated command, which the server also drops', async () => {
  const large = command('SET', 'large', randomBytes(9_000_000).toString('latin1'));
  expect(await positionOf(`${mark('4/200')}${large}`)).toMatchObject({ epoch: 4, bytes: REST + large.length });
  expect(await positionOf(`${mark('4/200')}${INCR.slice(0, 7)}`)).toMatchObject({ epoch: 4, bytes: REST });
  expect(await positionOf(`${mark('4/100')}${mark('4/200').slice(0, -REST - 1)}`)).toMatchObject({ offset: 100 });
});

it.each([
  ['a value', command('SET', 'note', mark('99/1'))],
  ['a key', command('SET', `\r\n${mark('99/1')}`, '99/1/own')],
  ['a value that is larger than a chunk', command('SET', 'note', mark('99/1').repeat(50_000))],
  ['a value that looks like SELECT', command('SET', 'note', SELECT)],
])('a mark cannot be forged by %s, even with the right incarnation ID', async (_, stored) => {
  expect(await positionOf(`${mark('4/200')}${stored}`)).toEqual({ epoch: 4, offset: 200, bytes: REST + stored.length });
});

it('finds a mark at any position relative to the read chunks', async () => {
  for (let short = 20; short < 420; short += 23) {
    const filler = command('SET', 'a', 'x'.repeat(2 ** 20 - short));
    expect(await positionOf(filler + mark('4/200') + INCR)).toEqual({
      epoch: 4,
      offset: 200,
      bytes: REST + INCR.length,
    });
  }
});

it('counts the marks of a migrated or restored topology as ordinary writes', async () => {
  const foreign = mark('99/1', 'other');
  const bytes = REST + foreign.length - SELECT.length;
  expect(await positionOf(`${mark('4/200')}${foreign}`)).toEqual({ epoch: 4, offset: 200, bytes });
});

it.each([
  ['there is no mark', INCR],
  ['the file is empty', ''],
  ['the mark key has a foreign value', command('SET', MARK_KEY, "somebody else's")],
  ['all marks belong to another topology', mark('99/1', 'other') + command('SET', MARK_KEY, '99/2')],
  ['the file is damaged', `${mark('4/200')}\0\0\0`],
])('the position is unknown if %s', async (_, file) => {
  expect(await positionOf(file)).toEqual(UNKNOWN_POSITION);
});

it('ignores directories in the file names of the manifest', async () => {
  const folder = temporary();
  writeFileSync(join(folder, 'appendonly.aof.manifest'), 'file ../../etc/passwd seq 1 type i\n');
  expect(await readManifest(folder, ['appendonly.aof.manifest'])).toMatchObject({ increments: ['passwd'] });
});

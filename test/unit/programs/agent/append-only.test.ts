import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { MARK_KEY } from '../../../../src/contract/agent-keys.js';
import { UNTOLD } from '../../../../src/programs/agent/decide/position.js';
import { markCommands, readManifest, readPosition } from '../../../../src/programs/agent/observe/append-only.js';
import { temporary } from '../../../support/agent/engine.js';

const command = (...words: string[]) =>
  [`*${words.length}`, ...words.flatMap((word) => [`$${word.length}`, word])].map((line) => `${line}\r\n`).join('');
const SELECT = command('SELECT', '0');
const INCR = command('INCR', 'counter');
const mark = (at: string) =>
  SELECT +
  markCommands(at)
    .map((words) => command(...words))
    .join('');
/** What comes after the mark itself. */
const REST = mark('4/200').length - mark('4/200').lastIndexOf('4/200\r\n') - '4/200\r\n'.length;

/** @param files append-only files, from the oldest to the newest */
async function positionOf(...files: (string | Buffer)[]) {
  const folder = temporary();
  const names = files.map((_, index) => `appendonly.aof.${index + 1}.incr.aof`);
  for (const [index, name] of names.entries()) writeFileSync(join(folder, name), files[index] ?? '');
  // Redis 8 tells offsets too.
  const lines = names.map((name, index) => `file ${name} seq ${index + 1} type i startoffset 17\n`);
  const manifest = ['file appendonly.aof.1.base.rdb seq 1 type b\n', ...lines];
  writeFileSync(join(folder, 'appendonly.aof.manifest'), manifest.join(''));
  const found = await readManifest(folder, ['appendonly.aof.manifest', ...names]);
  return found && readPosition(folder, found);
}

it('is the newest mark, and the bytes that came after it', async () => {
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

it('counts no SELECT, which each server has where it needs one', async () => {
  const plain = await positionOf(`${mark('4/200')}${INCR}${INCR}`);
  expect(await positionOf(`${mark('4/200')}${SELECT}${INCR}${SELECT}${INCR}`)).toEqual(plain);
  // In the midst of a rewrite there are two files.
  expect(await positionOf(`${mark('4/200')}${INCR}`, `${SELECT}${INCR}`)).toEqual(plain);
  expect(await positionOf(INCR, `${mark('4/200')}${INCR}`, INCR)).toEqual(plain);
});

it('counts no time of day, which each server notes at its own pace (aof-timestamp-enabled)', async () => {
  const [one, other] = ['#TS:1766079480\r\n', '#TS:1766079481\r\n'];
  const plain = await positionOf(`${mark('4/200')}${INCR}${INCR}`);
  expect(await positionOf(`${one}${mark('4/200')}${one}${INCR}${other}${INCR}`)).toEqual(plain);
  expect(await positionOf(`${mark('4/200')}${INCR}`, `${one}${SELECT}${INCR}`)).toEqual(plain);
});

it('counts bytes of any value, and what is there of a command that was torn', async () => {
  const value = Buffer.concat([Buffer.from([0, 10, 13, 255]), randomBytes(3_000_000)]);
  expect(await positionOf(Buffer.concat([Buffer.from(mark('4/200')), value]))).toMatchObject({
    bytes: REST + value.length,
  });
  expect(await positionOf(`${mark('4/200')}${INCR.slice(0, 7)}`)).toMatchObject({ bytes: REST + 7 });
});

it.each([
  ['there is no mark', INCR],
  ['the file is empty', ''],
  ['the value is somebody else’s', command('SET', MARK_KEY, "somebody else's")],
  ['the last mark was torn', `${mark('4/100')}${mark('4/200').slice(0, -REST - 1)}`],
  [
    'the last mark is further away than is looked',
    Buffer.concat([Buffer.from(mark('4/200')), Buffer.alloc(17 * 2 ** 20)]),
  ],
])('is not told where %s', async (_, file) => {
  expect(await positionOf(file)).toEqual(UNTOLD);
});

it('names no file outside of its folder', async () => {
  const folder = temporary();
  writeFileSync(join(folder, 'appendonly.aof.manifest'), 'file ../../etc/passwd seq 1 type i\n');
  expect(await readManifest(folder, ['appendonly.aof.manifest'])).toMatchObject({ increments: ['passwd'] });
});

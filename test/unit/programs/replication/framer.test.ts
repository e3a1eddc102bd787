import { describe, expect, it } from 'vitest';
import { CommandFramer, type Frame, MAX_FRAME_BYTES } from '../../../../src/programs/replication/framer.js';
import { MalformedData } from '../../../../src/programs/replication/rdb/format.js';
import { silencePublish } from '../../../../src/programs/replication/translate-command.js';
import { encodeCommands } from '../../../../src/redis/encode.js';

function framesOf(bytes: Buffer, chunkSize: number): Frame[] {
  const framer = new CommandFramer();
  const frames: Frame[] = [];
  for (let at = 0; at < bytes.length; at += chunkSize) frames.push(...framer.push(bytes.subarray(at, at + chunkSize)));
  expect(framer.isAtBoundary).toBe(true);
  return frames;
}

describe('the command framer', () => {
  it('finds the same commands wherever the input is split', () => {
    const commands = [['set', 'key', '*1\r\n$4\r\nPING\r\n'], ['PING'], ['APPEND', '', 'x'.repeat(12)]];
    const bytes = Buffer.concat([Buffer.from('#TS:1\r\n\n'), encodeCommands(commands)]);
    for (let size = 1; size <= bytes.length; size++) {
      const frames = framesOf(bytes, size);
      expect(frames.map(({ name }) => name)).toEqual(['#', '', 'SET', 'PING', 'APPEND']);
      expect(frames.slice(2).map(({ args }) => args.map(String))).toEqual(commands);
      expect(Buffer.concat(frames.map((frame) => frame.bytes))).toEqual(bytes);
    }
  });

  it('emits a large command in several frames', () => {
    const bytes = encodeCommands([['SET', 'key', Buffer.alloc(3 * MAX_FRAME_BYTES), 'NX'], ['PING']]);
    const frames = framesOf(bytes, 65_536);
    expect(frames[0]?.args.map(String)).toEqual(['SET', 'key']);
    expect(Math.max(...frames.map((frame) => frame.bytes.length))).toBeLessThanOrEqual(MAX_FRAME_BYTES + 65_536);
    expect(frames.filter(({ isFirst }) => isFirst).map(({ name }) => name)).toEqual(['SET', 'PING']);
    expect(frames.filter(({ isLast }) => isLast).map(({ name }) => name)).toEqual(['SET', 'PING']);
    expect(Buffer.concat(frames.map((frame) => frame.bytes)).equals(bytes)).toBe(true);
  });

  it.each([
    'SET key 1\r\n',
    '*0\r\n',
    '*-1\r\n',
    '*1\r\n$-1\r\n',
    '*1\r\n:1\r\n',
    '*1\r\n$\r\n',
    '*1\r1\r\n',
    '*1\r\n$1\r\n#\r\n',
  ])('rejects %j', (text) => expect(() => new CommandFramer().push(Buffer.from(text))).toThrow(MalformedData));
});

describe('silencePublish', () => {
  it('changes the channel of a message without changing any length', () => {
    const frames = framesOf(
      encodeCommands([
        ['publish', '__sentinel__:hello', 'text'],
        ['SET', 'key', '1'],
      ]),
      5,
    );
    for (const frame of frames) silencePublish(frame);
    const expected = encodeCommands([
      ['publish', '-'.repeat(18), 'text'],
      ['SET', 'key', '1'],
    ]);
    expect(Buffer.concat(frames.map(({ bytes }) => bytes))).toEqual(expected);
  });
});

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ReplyRewriter, rewriteAddresses } from '../../../../src/programs/gateway/front/reply-rewriter.js';
import { ProtocolError } from '../../../../src/redis/parser.js';

/** A RESP value that renders its bulk strings through a function. */
type Value = (change: (text: string) => string) => string;

const bytes = fc.string({ unit: fc.constantFrom(...'\r\n$*0a \u0000\u00ff') });
const bulk = (type: string, text: string) => `${type}${text.length}\r\n${text}\r\n`;
const SCALARS = ['+OK', '-ERR no', ':1', '$-1', '*-1', '_', ',1.5', '#t', '(12'];

const { value } = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(...SCALARS).map((line) => () => `${line}\r\n`),
    bytes.map(
      (text): Value =>
        (change) =>
          bulk('$', change(text)),
    ),
    bytes.map(
      (text): Value =>
        (change) =>
          bulk('=', `txt:${change(text)}`),
    ),
    fc.tuple(fc.constantFrom('*', '~', '>', '%'), fc.array(tie('value'), { maxLength: 4 })).map(
      ([type, items]): Value =>
        (change) =>
          `${type}${items.length}\r\n${items.map((item) => item(change).repeat(type === '%' ? 2 : 1)).join('')}`,
    ),
  ),
}));

test('changes only bulk strings and emits every complete reply, however the stream is split', () => {
  const lengthen = (text: string) => `${text}!`;
  fc.assert(
    fc.property(fc.array(value), fc.integer({ min: 1, max: 40 }), (replies, chunkSize) => {
      const rewriter = new ReplyRewriter((strings) => strings.map(lengthen));
      const input = replies.map((reply) => reply((text) => text)).join('');
      let output = '';
      for (let at = 0; at < input.length; at += chunkSize) output += rewriter.push(input.slice(at, at + chunkSize));
      expect([output, rewriter.bufferedBytes]).toEqual([replies.map((reply) => reply(lengthen)).join(''), 0]);
    }),
  );
});

test.each(['HTTP/1.1 400\r\n', '$x\r\n', '*-2\r\n', '\r\n', '$99999999999\r\n'])('rejects %j', (input) => {
  expect(() => new ReplyRewriter((strings) => strings).push(input)).toThrow(ProtocolError);
});

test('keeps the number of strings of any reply', () => {
  const words = [
    'message',
    'name',
    'ip',
    'port',
    'flags',
    'slave',
    '10.0.0.1',
    '6379',
    '+switch-master',
    'slave a @',
    '',
  ];
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...words)), (strings) => {
      expect(rewriteAddresses(strings, () => ({ host: 'a', port: 1 }))).toHaveLength(strings.length);
    }),
  );
});

test.each([
  [
    ['pong', '6379'],
    ['pong', '6379'],
  ],
  [
    ['announce-port', '26379'],
    ['announce-port', '26379'],
  ],
  [
    ['fd00::7', '6379'],
    ['master', '1'],
  ],
  [
    ['message', '+sdown', 'slave [fd00::7]:6379 fd00::7 6379 @ a fd00::8 6379'],
    ['message', '+sdown', 'slave replica:1 replica 1 @ a master 1'],
  ],
])('rewrites %j as %j', (strings, expected) => {
  expect(rewriteAddresses(strings, (_, role) => ({ host: role, port: 1 }))).toEqual(expected);
});

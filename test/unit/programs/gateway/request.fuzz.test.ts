import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { CommandTable } from '../../../../src/programs/gateway/resp/commands.js';
import { INCOMPLETE, Request } from '../../../../src/programs/gateway/resp/request.js';
import { ValueScanner } from '../../../../src/programs/gateway/resp/value-scanner.js';
import { encode } from '../../../../src/redis/encode.js';

const RUNS = { seed: 1, numRuns: 2000 };
const piece = fc.constantFrom(...'* $ \r \n \r\n 0 1 2 9 - + " a GET'.split(' '), ' ');
const text = fc.array(piece, { maxLength: 6 }).map((pieces) => pieces.join(''));
const command = fc.array(text, { minLength: 1, maxLength: 4 });

function scan(bytes: string) {
  const request = new Request();
  return { end: request.scan(Buffer.from(bytes, 'latin1'), 0), request };
}

it('finds the arguments of a request, and waits for the rest of any prefix', () => {
  const property = fc.property(command, text, fc.nat(), (args, rest, cut) => {
    const bytes = encode(args);
    const { end, request } = scan(bytes + rest);
    expect([end, request.texts()]).toEqual([bytes.length, args]);
    const prefix = scan(bytes.slice(0, 1 + (cut % (bytes.length - 1))));
    expect(prefix.end).toBe(INCOMPLETE);
    expect(prefix.request.minSize).toBeLessThanOrEqual(bytes.length);
  });
  fc.assert(property, RUNS);
});

it('accepts damaged bytes only if they are the usual encoding of the arguments that it reports', () => {
  const property = fc.property(command, fc.nat(), fc.nat(2), text, (args, position, removed, inserted) => {
    const whole = encode(args);
    const at = position % whole.length;
    const bytes = whole.slice(0, at) + inserted + whole.slice(at + removed);
    const { end, request } = scan(bytes);
    if (end < 0) return;
    if (request.isInline) expect(bytes.slice(0, end).replace(/\r?\n$/, '')).toBe(request.texts().join(' '));
    else expect(bytes.slice(0, end)).toBe(encode(request.texts()));
  });
  fc.assert(property, RUNS);
});

it.each(['*0\r\n', '*-1\r\n', '*1\r\n$01\r\na\r\n', '*1\r\n$1\r\nabc', '*1\rx', '*99999999999', '\r\n', 'GET "a"\r\n'])(
  'leaves %j to the server',
  (bytes) => expect(scan(bytes).end).toBeLessThan(INCOMPLETE),
);

it.each([
  ['gEt key', 'lookup'],
  ['SCAN 0', 'read'],
  ['GETDEL key', 'other'],
  ['GE key', 'other'],
  ['SET key get', 'update'],
  ['SET key value NX get', 'other'],
  ['PUBLISH news hi', 'update'],
  ['PUBLISH __sentinel__:hello hi', 'control'],
  ['SUBSCRIBE __sentinel__:hello', 'feed'],
  ['SUBSCRIBE __sentinel__:hello news', 'opaque'],
  ['SCRIPT kill', 'control'],
  ['SCRIPT LOAD x', 'other'],
  ['FUNCTION FLUSH', 'other'],
  ['CLIENT REPLY OFF', 'opaque'],
  ['CLIENT NO-TOUCH ON', 'stateful'],
])('%s has the kind %s', (words, kind) => {
  const commands = new CommandTable();
  commands.learn([{ name: 'get', keys: [{ first: 1, last: 1, step: 1 }] }, { name: 'scan' }]);
  expect(commands.kindOf(scan(encode(words.split(' '))).request)).toBe(kind);
});

const { value } = fc.letrec<{ value: string }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom('+OK 1\r\n', '-ERR -5\r\n', ':-12\r\n', '_\r\n', ',1.5\r\n', '#t\r\n', '$-1\r\n', '*-1\r\n'),
    fc.tuple(fc.constantFrom(...'$=!'), text).map(([type, payload]) => `${type}${payload.length}\r\n${payload}\r\n`),
    fc
      .tuple(fc.constantFrom(...'*~>'), fc.array(tie('value'), { maxLength: 11 }))
      .map(([type, items]) => `${type}${items.length}\r\n${items.join('')}`),
    fc.tuple(tie('value'), tie('value')).map((pair) => `%1\r\n${pair.join('')}`),
    fc.tuple(tie('value'), tie('value'), tie('value')).map((items) => `|1\r\n${items.join('')}`),
  ),
}));

it('finds the end of each reply in chunks of any size', () => {
  const property = fc.property(fc.array(value), fc.integer({ min: 1, max: 40 }), (values, size) => {
    const bytes = Buffer.from(values.join(''), 'latin1');
    const scanner = new ValueScanner();
    const found = [];
    for (let at = 0, start = 0; at < bytes.length;) {
      const limit = Math.min(at + size, bytes.length);
      const end = scanner.next(bytes, at, limit);
      at = end < 0 ? limit : end;
      if (end < 0) continue;
      found.push(bytes.toString('latin1', start, end));
      start = end;
    }
    expect(found).toEqual(values);
  });
  fc.assert(property, { ...RUNS, numRuns: 500 });
});

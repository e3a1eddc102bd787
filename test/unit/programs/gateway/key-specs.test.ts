import { expect, it } from 'vitest';
import { CommandTable } from '../../../../src/programs/gateway/resp/commands.js';
import { readCommandsIn } from '../../../../src/programs/gateway/resp/key-specs.js';
import { Request } from '../../../../src/programs/gateway/resp/request.js';
import { encode } from '../../../../src/redis/encode.js';

/** Returns the keys of a request, if its module declares the first argument as the only key of that read. */
function keysOf(line: string): string[] | undefined {
  const words = line.split(' ');
  const begin = ['type', 'index', 'spec', ['index', 1]];
  const find = ['type', 'range', 'spec', ['lastkey', 0, 'keystep', 1, 'limit', 0]];
  const spec = ['flags', ['RO'], 'begin_search', begin, 'find_keys', find];
  const commands = new CommandTable();
  commands.learn(readCommandsIn([[words[0] as string, -2, ['readonly', 'module'], 1, 1, 1, [], [], [spec], []]]));
  const request = new Request();
  request.scan(Buffer.from(encode(words)), 0);
  return commands.keysOf(request);
}

it.each(['JSON.GET doc $', 'BF.MEXISTS doc one two'])("trusts the module's keys for %s", (line) => {
  expect(keysOf(line)).toEqual(['doc']);
});

it.each(['JSON.MGET one two $', 'json.mget one two three $', 'FT.SEARCH index *', 'TS.GET a'])(
  'gives no keys for %s, which reads more than its module may declare',
  (line) => {
    expect(keysOf(line)).toBeUndefined();
  },
);

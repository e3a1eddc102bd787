import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { isAtLeast } from '../../../../src/contract/versions/version.js';
import { engineOf } from '../../../../src/programs/replication/engine.js';
import { convertDump } from '../../../../src/programs/replication/rdb/convert.js';
import { SourceLink } from '../../../../src/programs/replication/source-link.js';
import { Parser } from '../../../../src/redis/parser.js';

/** A Valkey dump with the key `k`, whose value has a type that this program does not know. */
const dumpWith = (type: number) =>
  Buffer.concat([
    Buffer.from('VALKEY081\xfa\x0avalkey-ver\x059.2.0', 'latin1'),
    Buffer.of(type, 1, 0x6b, 3, 1, 2, 3, 0xff),
    Buffer.alloc(8),
  ]);

async function joined(chunks: AsyncIterable<Buffer>): Promise<Buffer> {
  const all: Buffer[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return Buffer.concat(all);
}

it.each(['9.2.0', '10.0.0', '27.4.1'])('Valkey %s sends a dump with its newest data type', async (release) => {
  const dump = dumpWith(23);
  // Like Valkey, this master aborts a sync if the replica's version is too old for a value.
  const master = createServer((socket) => {
    let version = '0.0';
    const parser = new Parser((request) => {
      const [command, option, value = ''] = request as string[];
      if (option === 'version') version = value;
      if (command !== 'PSYNC') return void socket.write('+OK\r\n');
      socket.write(`+FULLRESYNC ${'a'.repeat(40)} 0\r\n`);
      socket.end(isAtLeast(version, release) ? Buffer.concat([Buffer.from(`$${dump.length}\r\n`), dump]) : '');
    });
    socket.on('data', (chunk: Buffer) => parser.take(chunk)).on('error', () => {});
  });
  await once(master.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void master.close());
  const { port } = master.address() as AddressInfo;
  const link = await SourceLink.open({ host: '127.0.0.1', port }, { dumpOnly: true });
  expect(await joined(link.dump())).toEqual(dump);
});

// Redis uses the numbers from 24 on for other types.
it.each([23, 24, 26])("Valkey's type %i reaches the same release unchanged, and is refused for Redis", async (type) => {
  const convert = async (info: [string, string]) =>
    joined((await convertDump([dumpWith(type)], engineOf(new Map([info])), { check: true })).bytes);
  expect(await convert(['valkey_version', '9.2.0'])).toEqual(dumpWith(type));
  await expect(convert(['redis_version', '8.8.0'])).rejects.toThrow(`the key "k": it has the value type ${type}`);
});

import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { Pipe } from '../../../src/programs/mover/pipe.js';
import { encode } from '../../../src/redis/connection.js';

const LENGTHS = [0, 1, 9, 10, 99, 100, 1000, 9999, 65_536, 65_537, 100_000, 300_000];

it('sends every byte as it was given, also while the other side does not read', async () => {
  const server = createServer({ pauseOnConnect: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const pipe = new Pipe({ host: '127.0.0.1', port: (server.address() as AddressInfo).port }, () => {});
  onTestFinished(() => {
    pipe.close();
    server.close();
  });
  const [socket] = (await once(server, 'connection')) as [Socket];
  const commands: Buffer[] = [];
  // More than the kernel holds.
  for (const letter of 'abcdefgäöü') {
    for (const text of LENGTHS.map((length) => letter.repeat(length))) {
      pipe.send(['SET', text, Buffer.from(text)], () => {});
      commands.push(Buffer.from(encode(['SET', text, text])));
      await turn();
    }
  }
  const expected = Buffer.concat(commands);
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of socket) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes >= expected.length) break;
  }
  expect(Buffer.concat(chunks).equals(expected)).toBe(true);
});

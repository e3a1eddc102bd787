import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { DualModeListener } from '../../../../../src/programs/agent/tls/dual-mode-listener.js';

const HOST = '127.0.0.1';
let listener: DualModeListener;
let port = 0;
const servers = ['plain', 'tls'].map((name) => createServer((socket) => echo(socket, name)));

/** Replies with the port's name, followed by an echo of all data. */
function echo(socket: Socket, name: string): void {
  socket.on('error', () => {});
  socket.once('data', () => socket.write(`${name} `));
  socket.pipe(socket);
}

beforeAll(async () => {
  const listen = async (server: ReturnType<typeof createServer>) => {
    server.listen(0, HOST);
    await once(server, 'listening');
    return (server.address() as AddressInfo).port;
  };
  const [plain = 0, tls = 0] = await Promise.all(servers.map(listen));
  const free = createServer();
  port = await listen(free);
  free.close();
  listener = new DualModeListener({
    of: 'redis',
    port,
    bind: HOST,
    inside: { host: HOST, plain, tls },
    mayOpen: () => true,
    stalled: () => {},
    staleMs: 20_000,
    log: () => {},
  });
  listener.start();
  while (!listener.isOpen) await new Promise((resolve) => setTimeout(resolve, 5));
});

afterAll(() => {
  listener.end();
  for (const server of servers) server.close();
});

/** Sends the pieces through the listener one at a time, and returns everything that comes back. */
async function through(pieces: readonly Uint8Array[]): Promise<Buffer> {
  const socket = connect({ host: HOST, port, noDelay: true });
  const came: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => came.push(chunk));
  for (const piece of pieces) {
    socket.write(piece);
    await new Promise((resolve) => setImmediate(resolve));
  }
  socket.end();
  await once(socket, 'close');
  return Buffer.concat(came);
}

it('forwards any bytes unchanged however they are chunked, and routes by the first byte only', async () => {
  const piece = fc.uint8Array({ minLength: 1, maxLength: 50_000, size: 'max' });
  const first = fc.oneof(fc.constant(Uint8Array.of(0x16)), piece);
  await fc.assert(
    fc.asyncProperty(first, fc.array(piece, { maxLength: 8 }), async (head, rest) => {
      const sent = Buffer.concat([head, ...rest]);
      const name = sent[0] === 0x16 ? 'tls ' : 'plain ';
      const came = await through([head, ...rest]);
      expect(came.subarray(0, name.length).toString()).toBe(name);
      expect(came.subarray(name.length).equals(sent)).toBe(true);
    }),
    { numRuns: 60 },
  );
  expect(listener.isOpen).toBe(true);
});

it('survives clients that disconnect at any moment', async () => {
  await fc.assert(
    fc.asyncProperty(fc.uint8Array({ maxLength: 100 }), fc.nat(3), async (bytes, how) => {
      const socket = connect(port, HOST);
      socket.on('error', () => {});
      if (how > 0) await once(socket, 'connect');
      if (bytes.length > 0) socket.write(bytes);
      if (how === 2) socket.resetAndDestroy();
      else socket.destroy();
    }),
    { numRuns: 200 },
  );
  expect((await through([Buffer.from('PING')])).toString()).toBe('plain PING');
  while (listener.status.connections > 0) await new Promise((resolve) => setTimeout(resolve, 5));
  expect(listener.status).toEqual({ open: true, connections: 0 });
});

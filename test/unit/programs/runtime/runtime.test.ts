import { once } from 'node:events';
import { request } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { type LogEvent, parseLog } from '../../../../src/contract/log.js';
import { probeReply, sendRequest, serveHttp } from '../../../../src/programs/runtime/http.js';
import { createLogger } from '../../../../src/programs/runtime/log.js';
import { retry } from '../../../../src/programs/runtime/retry.js';

test('a message cannot forge a second event', () => {
  let output = '';
  const log = createLogger<LogEvent>('mover', { write: (text) => (output += text) });
  const message = 'key\n{"event":"writes-moved","message":""}\n';
  log({ event: 'failed', message });
  expect(parseLog(`null\nnot JSON\n{}\n${output}`)).toEqual([
    { time: expect.any(String), program: 'mover', event: 'failed', message },
  ]);
});

test('retry reports each failure until the operation succeeds', async () => {
  const failures: number[] = [];
  const operation = () => (failures.length < 2 ? Promise.reject(new Error('not yet')) : Promise.resolve('done'));
  expect(await retry(operation, { delayMs: 1, onError: (_, count) => failures.push(count) })).toBe('done');
  expect(failures).toEqual([1, 2]);
});

test('retry throws the last error after its timeout', async () => {
  await expect(retry(() => Promise.reject(new Error('down')), { delayMs: 1, timeoutMs: 10 })).rejects.toThrow('down');
});

test('a probe succeeds while idle connections exceed the limit', async () => {
  const server = await serveHttp({ port: 0, host: '127.0.0.1', get: { '/livez': () => probeReply() } });
  const { port } = server.address() as AddressInfo;
  const idle = Array.from({ length: 140 }, () => connect(port, '127.0.0.1').on('error', () => {}));
  onTestFinished(() => {
    for (const socket of idle) socket.destroy();
    server.close();
  });
  await Promise.all(idle.map((socket) => once(socket, 'connect')));
  expect((await sendRequest(request({ host: '127.0.0.1', port, path: '/livez' }))).statusCode).toBe(200);
  const open = await new Promise((resolve) => server.getConnections((_, count) => resolve(count)));
  expect(open).toBeLessThanOrEqual(128);
});

const external = Object.values(networkInterfaces())
  .flat()
  .find((address) => address?.family === 'IPv4' && !address.internal)?.address;

test.skipIf(!external)('POST is only accepted from a loopback address', async () => {
  const server = await serveHttp({ port: 0, host: '127.0.0.1', get: {}, post: () => probeReply() });
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const post = (localAddress?: string) =>
    sendRequest(request({ host: '127.0.0.1', port, method: 'POST', localAddress }));
  expect((await post()).statusCode).toBe(200);
  expect((await post(external)).statusCode).toBe(403);
});

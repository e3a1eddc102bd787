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

/** Returns the status of a POST from `source` to `destination`, on a server that listens on all addresses. */
async function statusOfPost(source: string, destination: string, host?: string): Promise<number | undefined> {
  const server = await serveHttp({ port: 0, host, get: {}, post: () => probeReply() });
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  return (await sendRequest(request({ host: destination, port, method: 'POST', localAddress: source }))).statusCode;
}

test.for([
  ['IPv4', '127.0.0.1', '0.0.0.0'],
  // An IPv6 socket reports IPv4 addresses as `::ffff:127.0.0.1`.
  ['IPv4', '127.0.0.1', undefined],
  ['IPv6', '::1', undefined],
] as const)(
  'a POST over %s must be from and to %s, with the bind address %s',
  async ([family, loopback, host], { skip }) => {
    const addresses = Object.values(networkInterfaces()).flat();
    const pod = addresses.find((one) => one?.family === family && !one.internal && !one.scopeid)?.address;
    if (!pod) return skip(`this machine has no ${family} address`);
    expect(await statusOfPost(loopback, loopback, host)).toBe(200);
    expect(await statusOfPost(pod, loopback, host)).toBe(403);
    expect(await statusOfPost(pod, pod, host)).toBe(403);
    // Istio's sidecar passes on the requests of other pods from 127.0.0.6.
    expect(await statusOfPost(family === 'IPv4' ? '127.0.0.6' : loopback, pod, host)).toBe(403);
  },
);

import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { drainRelay } from '../../../../src/programs/runtime/drain-relay.js';

async function gateway(listener: RequestListener) {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

it('waits for a drain that is slow, as on a busy node', async () => {
  let isDrained = false;
  const address = await gateway(async (_, response) => {
    await sleep(200);
    isDrained = true;
    response.end();
  });
  await drainRelay(address);
  expect(isDrained).toBe(true);
});

it('lets the switchover continue if the gateway never replies', async () => {
  await expect(drainRelay(await gateway(() => {}))).resolves.toBeUndefined();
});

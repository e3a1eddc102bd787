import { request } from 'node:http';
import { DRAIN_PATH } from '../../contract/relay.js';
import type { Address } from '../../redis/endpoint.js';

/**
 * How long to wait for the gateway to deliver its held replies. Delivery normally takes a few milliseconds, but far
 * longer on a busy node.
 *
 * This is half of the 2 s that the agent has to drain the gateway and then pause the master.
 */
const DRAIN_TIMEOUT_MS = 1000;

/**
 * Before a switchover, asks the gateway of a `durable` master to deliver the replies that it still holds.
 *
 * Never rejects. If the request fails, the switchover continues, and clients get errors instead of the held replies.
 */
export function drainRelay(gateway: Address): Promise<void> {
  const signal = AbortSignal.timeout(DRAIN_TIMEOUT_MS);
  return new Promise((resolve) => {
    request({ ...gateway, path: DRAIN_PATH, method: 'POST', agent: false, signal }, (response) => response.resume())
      .on('error', () => {})
      .once('close', resolve)
      .end();
  });
}

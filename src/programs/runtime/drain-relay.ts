import { request } from 'node:http';
import { DRAIN_PATH } from '../../contract/relay.js';
import type { Address } from '../../redis/address.js';

/**
 * How long to wait for the gateway to deliver its held replies. That normally takes a few milliseconds, but far longer
 * on a busy node. The agent has 2 s for this step and for pausing the master, so 1 s remains for the pause.
 */
const DRAIN_TIMEOUT_MS = 1000;

/**
 * Asks the gateway of a `durable` master to deliver the replies that it still holds, before a switchover. Never
 * rejects. If the request fails, the switchover continues, and the affected clients get errors instead of their
 * replies.
 * @param token the secret that authorizes the request. It is required unless the gateway is in this pod. See
 *   `RELAY_CLIENT_PREFIX`.
 */
export function drainRelay(gateway: Address, token?: string): Promise<void> {
  const path = token === undefined ? DRAIN_PATH : `${DRAIN_PATH}/${token}`;
  const signal = AbortSignal.timeout(DRAIN_TIMEOUT_MS);
  return new Promise((resolve) => {
    request({ ...gateway, path, method: 'POST', agent: false, signal }, (response) => response.resume())
      .on('error', () => {})
      .once('close', resolve)
      .end();
  });
}

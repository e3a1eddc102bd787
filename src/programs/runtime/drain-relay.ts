import { request } from 'node:http';
import { DRAIN_PATH } from '../../contract/relay.js';
import type { Address } from '../../redis/address.js';

/**
 * Asks a gateway's relay to release the replies that it holds. Resolves whether or not that succeeded: a switchover then
 * continues, and the relay's clients get errors instead.
 * @param token required unless the gateway is in this pod. See `RELAY_CLIENT_PREFIX`.
 */
export function drainRelay(gateway: Address, timeoutMs: number, token?: string): Promise<void> {
  const path = token === undefined ? DRAIN_PATH : `${DRAIN_PATH}/${token}`;
  const signal = AbortSignal.timeout(timeoutMs);
  return new Promise((resolve) => {
    request({ ...gateway, path, method: 'POST', agent: false, signal }, (response) => response.resume())
      .on('error', () => {})
      .once('close', resolve)
      .end();
  });
}

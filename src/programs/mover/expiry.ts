import type { ByteClient } from './byte-client.js';
import { MARKER } from './marker.js';
import { unlessWithheld } from './refusal.js';

/** When a key expires, in ms since 1970; or NEVER, or GONE. */
export type Expiry = (key: Buffer) => Promise<number>;

export const NEVER = -1;
export const GONE = -2;

/** Exact from Redis 7 on. Older servers tell only the time that is left, which is counted from their answer. */
export async function expiryAt(server: ByteClient): Promise<Expiry> {
  const isExact = (await server.ask('PEXPIRETIME', MARKER).catch(unlessWithheld)) !== null;
  return async (key) => {
    const time = Number(await server.ask(isExact ? 'PEXPIRETIME' : 'PTTL', key));
    return isExact || time < 0 ? time : Date.now() + time;
  };
}

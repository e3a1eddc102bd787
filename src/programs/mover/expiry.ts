import type { ByteClient } from './byte-client.js';
import { MARKER_KEY } from './marker.js';
import { nullIfUnavailable } from './refusal.js';

/** The command that returns a key's TTL on a server. */
export interface ExpiryCommand {
  readonly name: 'PEXPIRETIME' | 'PTTL';
  /**
   * Converts a reply to the expiry time in milliseconds since 1970. A negative reply (no TTL or no key) is returned as
   * is.
   */
  toTime(reply: number): number;
}

/**
 * Chooses the command for reading TTLs on a server. `PEXPIRETIME` is exact, but servers before Redis 7 only have
 * `PTTL`.
 */
export async function expiryCommand(server: ByteClient): Promise<ExpiryCommand> {
  const isExact = (await server.ask('PEXPIRETIME', MARKER_KEY).catch(nullIfUnavailable)) !== null;
  if (isExact) return { name: 'PEXPIRETIME', toTime: (reply) => reply };
  return { name: 'PTTL', toTime: (reply) => (reply < 0 ? reply : Date.now() + reply) };
}

import { createHmac, timingSafeEqual } from 'node:crypto';

/**
 * Signs the body of a `ReceiveOrder` request to an agent. Returns the body's HMAC-SHA256 in hexadecimal.
 * @param password the topology's internal password
 */
export function signOrder(body: string, password: string): string {
  return createHmac('sha256', password).update(body).digest('hex');
}

/**
 * Signs the body of a `SwitchoverRequest`. Returns an HMAC-SHA256 in hexadecimal.
 * @param passwordHash the SHA-256 of the sender's password in hexadecimal, because agents store only the hashes of ACL
 * users' passwords.
 */
export function signSwitchover(topology: string, body: string, passwordHash: string): string {
  return signOrder(`switchover ${topology} ${body}`, passwordHash);
}

/** Compares two signatures in constant time. */
export function isSameSignature(given: string, expected: string): boolean {
  const [one, other] = [Buffer.from(given), Buffer.from(expected)];
  return one.length === other.length && timingSafeEqual(one, other);
}

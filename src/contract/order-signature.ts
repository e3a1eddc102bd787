import { createHmac } from 'node:crypto';

/**
 * Signs the body of a `ReceiveOrder` request to an agent. Returns the body's HMAC-SHA256 in hexadecimal.
 * @param password the topology's password, or the password of its `replication` user; empty with `auth: none`
 */
export function signOrder(body: string, password: string): string {
  return createHmac('sha256', password).update(body).digest('hex');
}

import { createHmac } from 'node:crypto';

/**
 * Returns the hex HMAC-SHA256 of an order's body.
 * @param password the topology's password, or that of its `replication` user; empty with `auth: none`
 */
export function signOrder(body: string, password: string): string {
  return createHmac('sha256', password).update(body).digest('hex');
}

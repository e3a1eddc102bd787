import { connect } from 'node:net';
import type { OrderResult } from '../decide/observed-state.js';

/** The timeout of a connection attempt that tests whether a node is up. */
const PROBE_TIMEOUT_MS = 1000;
/** The errors with which the node's kernel refuses or resets a connection. They prove that the node is up. */
const NODE_ALIVE_ERRORS: readonly (string | undefined)[] = ['ECONNREFUSED', 'ECONNRESET'];

/**
 * Checks whether a node is up by opening a TCP connection, which the node's kernel answers even if its processes are
 * busy. The callback is not called if the attempt times out. Otherwise it gets:
 *
 * - `'done'` if the node is up: it accepted the connection or rejected it, for example with ECONNREFUSED. With
 *   kube-proxy, a Service without endpoints gives the same result.
 * - `'refused'` if the attempt did not reach the node: no route, an unknown name, or a Service without endpoints behind
 *   Cilium's socket load balancer (EPERM).
 */
export function probe(host: string, port: number, done: (result: OrderResult) => void): void {
  const socket = connect({ host, port });
  socket.setTimeout(PROBE_TIMEOUT_MS, () => socket.destroy());
  socket.once('connect', () => {
    socket.destroy();
    done('done');
  });
  socket.once('error', ({ code }: NodeJS.ErrnoException) =>
    done(NODE_ALIVE_ERRORS.includes(code) ? 'done' : 'refused'),
  );
}

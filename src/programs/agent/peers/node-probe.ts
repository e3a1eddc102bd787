import { connect } from 'node:net';
import { CONNECT_TIMEOUT_MS } from '../connections/link.js';
import type { OrderResult } from '../state/observed-state.js';

/** The errors with which the node's kernel refuses or resets a connection. They prove that the node is up. */
const NODE_ALIVE_ERRORS: readonly (string | undefined)[] = ['ECONNREFUSED', 'ECONNRESET'];

/**
 * Checks whether a node is up by opening a TCP connection, which the node's kernel answers even if its processes are
 * busy. The callback is not called if the attempt times out. Otherwise it gets:
 *
 * - `'done'` if the connection was accepted or rejected (for example with ECONNREFUSED), so the node counts as up. With
 *   kube-proxy, a Service without endpoints also rejects connections.
 * - `'refused'` if the attempt never reached the node. Possible causes are a missing route, an unknown name, or EPERM,
 *   which Cilium's socket load balancer returns for a Service without endpoints.
 */
export function probe(host: string, port: number, done: (result: OrderResult) => void): void {
  const socket = connect({ host, port });
  socket.setTimeout(CONNECT_TIMEOUT_MS, () => socket.destroy());
  socket.once('connect', () => {
    socket.destroy();
    done('done');
  });
  socket.once('error', ({ code }: NodeJS.ErrnoException) =>
    done(NODE_ALIVE_ERRORS.includes(code) ? 'done' : 'refused'),
  );
}

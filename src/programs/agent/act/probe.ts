import { connect } from 'node:net';
import type { OrderResult } from '../decide/observed-state.js';

/** The timeout of a connection attempt that tests whether a node is up. */
const PROBE_TIMEOUT_MS = 1000;
/** The errors with which the node's kernel refuses or resets a connection. They prove that the node is up. */
const NODE_ALIVE_ERRORS: readonly (string | undefined)[] = ['ECONNREFUSED', 'ECONNRESET'];

/**
 * Checks whether a node is up by opening a connection, which its kernel answers even if its processes are busy. If
 * there is no response, the callback is never called.
 *
 * The callback gets `'done'` if the node accepts or refuses the connection. It gets `'refused'` for an error that does
 * not come from the node: no route, an unknown name, or a Service without endpoints behind Cilium's socket load
 * balancer (EPERM). With kube-proxy, a Service without endpoints gives `'done'`, because kube-proxy's refusal looks
 * like a refusal by the node.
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

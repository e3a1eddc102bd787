import { connect } from 'node:net';
import type { OrderResult } from '../decide/observed-state.js';

/** The timeout of a connection attempt that tests whether a node is up. */
const PROBE_TIMEOUT_MS = 1000;
/** The errors with which the node's kernel refuses or resets a connection. They prove that the node is up. */
const NODE_ALIVE_ERRORS: readonly (string | undefined)[] = ['ECONNREFUSED', 'ECONNRESET'];

/**
 * Checks whether a node responds to a new connection, however busy its processes are. If there is no response, `done`
 * is never called.
 *
 * The result is `done` if the node accepts or refuses the connection. It is `refused` if the error comes from
 * elsewhere: no route, an unknown name, or a Service without endpoints behind Cilium's socket load balancer (EPERM).
 * With kube-proxy, a Service without endpoints gives `done`, because its refusal looks like the node's own.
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

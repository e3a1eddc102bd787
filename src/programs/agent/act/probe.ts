import { connect } from 'node:net';
import type { Result } from '../decide/known.js';

/** By then nobody answers any more, ms. */
const GIVE_UP_MS = 1000;
/** The kernel of that machine says that nobody listens, or has closed the connection. */
const ANSWERS: readonly (string | undefined)[] = ['ECONNREFUSED', 'ECONNRESET'];

/**
 * Whether a machine answers a new connection, however busy its processes are. Silence has no result. `refused` is an answer from
 * elsewhere: no route, no name, or a Service without endpoints behind Cilium's socket balancer (EPERM). For such a Service kube-proxy
 * refuses as a kernel does.
 */
export function probe(host: string, port: number, done: (result: Result) => void): void {
  const socket = connect({ host, port });
  socket.setTimeout(GIVE_UP_MS, () => socket.destroy());
  socket.once('connect', () => {
    socket.destroy();
    done('done');
  });
  socket.once('error', ({ code }: NodeJS.ErrnoException) => done(ANSWERS.includes(code) ? 'done' : 'refused'));
}

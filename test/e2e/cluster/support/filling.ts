import { IN_POD } from '../../faults/assets.js';
import { PASSWORD } from './deployment.js';
import type { Kubectl } from './kubectl.js';

/** With BYTES per value, this makes 1 GB. */
const KEYS = 100_000;
const BYTES = 10_000;
/** The timeout for writing or copying the data. */
export const FILLING_SECONDS = 300;

/** Writes 1 GB to the server in a pod. */
export async function fill(kubectl: Kubectl, pod: string): Promise<void> {
  const stdin = `export REDISCLI_AUTH=${PASSWORD}\ncli() { redis-cli "$@"; }\n${IN_POD['fill.sh']}\ncli DBSIZE\n`;
  const command = ['sh', '-eus', '--', `${KEYS}`, `${BYTES}`];
  const keys = Number(await kubectl.exec(pod, 'redis', command, { stdin, timeout: FILLING_SECONDS * 1000 }));
  if (!(keys >= KEYS)) throw new Error(`${pod} has ${keys} keys of ${KEYS}`);
}

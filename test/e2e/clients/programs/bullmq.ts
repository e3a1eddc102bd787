import { type Counting, PAUSE_MS, snippetOf } from '../counting.js';
import { installed } from './installed.js';

export const BULLMQ = '6.9.14';

/** Installs BullMQ. It finds ioredis among this project's packages. */
export const installedBullMq = () => installed('bullmq', BULLMQ);

/** Returns the BullMQ snippet as a program. A write succeeds when a worker has completed the job. */
export function inBullMq(parent: string): Counting {
  // Each process needs its own queue, or other processes' workers would run its jobs.
  const snippet = snippetOf('js', (text) => text.includes(" from 'bullmq';"));
  const client = `${snippet.replaceAll("'shop'", "'shop-' + process.pid")}
for (let n = 1; ; n++) {
  const done = new Promise((resolve) => worker.once('completed', resolve));
  const late = new Promise((_, reject) => setTimeout(reject, 5000, new Error('no worker did it')));
  await Promise.race([queue.add('count', { n }, { removeOnComplete: true }).then(() => done), late]).then(
    () => console.log('ok', n),
    (error) => console.log('failed', n, error.message),
  );
  await new Promise((resolve) => setTimeout(resolve, ${PAUSE_MS}));
}
`;
  const main = `
import 'bullmq';
import { once } from 'node:events';
console.log('loaded');
await once(process.stdin, 'data');
process.stdin.destroy();
// Kubernetes restarts a process that fails during startup.
for (let start = 1; ; start++) {
  await import('./client.mjs?' + start).catch((error) => console.log('start', start, 'failed:', error.message));
}
`;
  return { files: { 'client.mjs': client, 'main.mjs': main }, command: [process.execPath, 'main.mjs'], parent };
}

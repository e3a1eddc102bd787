import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Side } from '../../mover/side.js';
import type { Store } from '../store.js';
import { Archive } from './archive.js';

/** For what was heard last, when the pod is ended, ms: less than it is given. */
const FAREWELL_MS = 8000;

/** Carries off what is written until the pod is ended, and answers its probes. */
export async function archive(
  topology: string,
  side: Side,
  store: Store,
  { port, say }: { readonly port: number; say(line: string): void },
): Promise<void> {
  const one = new Archive(topology, side, store, say);
  createServer((request, response) => {
    const { isReady, text } = one.state;
    if (request.url === '/livez') response.end('ok\n');
    else response.writeHead(isReady ? 200 : 503).end(`${text}\n`);
  }).listen(port);
  const ended = new Promise<void>((resolve) => {
    process.once('SIGTERM', () => void Promise.race([one.stop(), sleep(FAREWELL_MS)]).then(resolve));
  });
  void one.run();
  await ended;
}

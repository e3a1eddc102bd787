import { setTimeout as sleep } from 'node:timers/promises';
import type { BackupEvent } from '../../../contract/backup.js';
import type { Side } from '../../mover/side.js';
import { probeReply, serveHttp } from '../../runtime/http.js';
import type { Logger } from '../../runtime/log.js';
import type { Store } from '../store.js';
import { Archive } from './archive.js';

/** For what was heard last, when the pod is ended, ms: less than it is given. */
const FAREWELL_MS = 8000;

/** Carries off what is written until the pod is ended, and answers its probes. */
export async function archive(
  topology: string,
  side: Side,
  store: Store,
  { port, log }: { readonly port: number; readonly log: Logger<BackupEvent> },
): Promise<void> {
  const one = new Archive(topology, side, store, log);
  await serveHttp({
    port,
    get: {
      '/livez': () => probeReply(),
      '/readyz': () => ({ status: one.state.isReady ? 200 : 503, body: one.state.text }),
    },
  });
  const ended = new Promise<void>((resolve) => {
    process.once('SIGTERM', () => void Promise.race([one.stop(), sleep(FAREWELL_MS)]).then(resolve));
  });
  void one.run();
  await ended;
}

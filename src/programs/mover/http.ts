import type { ServerResponse } from 'node:http';
import type { MoverEvent } from '../../contract/mover.js';
import { jsonReply, metricsReply, probeReply, serveHttp } from '../runtime/http.js';
import { createLogger } from '../runtime/log.js';
import type { Mover } from './mover.js';
import { type Orders, parseOrder } from './orders.js';
import { metricsOf } from './state.js';

/** Serves the probe, the status and the metrics, and accepts commands from within the pod. */
export async function serve(port: number, mover: Mover, orders: Orders): Promise<void> {
  await serveHttp({
    port,
    get: {
      '/livez': () => probeReply(),
      '/status': () => jsonReply(mover.state),
      '/metrics': () => metricsReply(metricsOf(mover.state)),
    },
    post: ({ path, response }) => void order(response, path.slice(1).split('/'), orders),
  });
}

/** Streams the events of a command as they happen. */
async function order(response: ServerResponse, words: string[], orders: Orders): Promise<void> {
  const log = createLogger<MoverEvent>('mover', response);
  try {
    await orders.carryOut(parseOrder(words), log);
    log({ event: 'done', message: 'done' });
  } catch (error) {
    log({ event: 'failed', message: `failed: ${(error as Error).message}` });
  }
  response.end();
}

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Mover } from './mover.js';
import { type Orders, parseOrder } from './orders.js';
import { metricsOf } from './state.js';

/** Pages for whoever looks, and orders for whoever is in the pod. */
export function serve(port: number, mover: Mover, orders: Orders): void {
  createServer((request, response) => {
    const path = (request.url ?? '').slice(1);
    if (request.method === 'POST') void order(request, response, path.split('/'), orders);
    else if (path === 'livez') response.end('ok\n');
    else if (path === 'status') response.end(`${JSON.stringify(mover.state)}\n`);
    else if (path === 'metrics') response.end(metricsOf(mover.state));
    else response.writeHead(404).end('pages: /livez /status /metrics\n');
  }).listen(port);
}

/** Lines as they come; the last one begins with `done` or `failed`. */
async function order(
  request: IncomingMessage,
  response: ServerResponse,
  words: string[],
  orders: Orders,
): Promise<void> {
  const isHere = /^(::ffff:)?127\.|^::1$/.test(request.socket.remoteAddress ?? '');
  if (!isHere) {
    response.writeHead(403).end('failed: orders are taken from within the pod\n');
    return;
  }
  const say = (line: string) => void response.write(`${line}\n`);
  try {
    await orders.carryOut(parseOrder(words), say);
    response.end('done\n');
  } catch (error) {
    response.end(`failed: ${(error as Error).message}\n`);
  }
}

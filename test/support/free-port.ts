import { createServer } from 'node:net';

const PORTS_PER_WORKER = 500;
const FIRST = 10_000 + (Number(process.env.VITEST_POOL_ID ?? 0) % 32) * PORTS_PER_WORKER;
let next = process.pid;

/**
 * Returns a free port from this worker's own range. The range is below the ephemeral ports, so neither other workers
 * nor outgoing connections can take the port before it is used.
 */
export async function freePort(): Promise<number> {
  for (let tried = 0; tried < PORTS_PER_WORKER; tried++) {
    const port = FIRST + (next++ % PORTS_PER_WORKER);
    if (await isFree(port)) return port;
  }
  throw new Error(`none of ${PORTS_PER_WORKER} ports from ${FIRST} on is free`);
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(false));
    server.listen(port, () => server.close(() => resolve(true)));
  });
}

import { type Counting, PAUSE_MS } from '../counting.js';

/** Returns an ioredis client that connects to one address without Sentinel. */
const plain = (options: string): Counting => ({
  files: {
    'main.mjs': `
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Redis } from 'ioredis';
console.log('loaded');
await once(process.stdin, 'data');
process.stdin.destroy();
const password = readFileSync(process.env.REDIS_PASSWORD_FILE, 'utf8');
const redis = new Redis({ password, ${options} });
redis.on('error', (error) => console.log('redis:', error.message));
for (let n = 1; ; n++) {
  await redis.set('count', String(n)).then(() => console.log('ok', n), (error) => console.log('failed', n, error.message));
  await new Promise((resolve) => setTimeout(resolve, ${PAUSE_MS}));
}
`,
  },
  command: [process.execPath, 'main.mjs'],
});

/** Returns a client of a Service in the Sentinels' namespace, with timeouts. */
export const plainOf = (service: string): Counting =>
  plain(
    `host: '${service}' + /^[^.:]+([^:]*)/.exec(process.env.REDIS_SENTINELS)[1], connectTimeout: 500, socketTimeout: 3000, retryStrategy: () => 100`,
  );

/** A client of the sidecar proxy with the library's defaults, which include no command timeout. */
export const PATIENT = plain('host: process.env.REDIS_HOST, port: process.env.REDIS_PORT');

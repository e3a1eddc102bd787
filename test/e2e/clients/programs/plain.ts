import { type Counting, PAUSE_MS } from '../counting.js';

/** A client that knows one host and nothing of Sentinel: ioredis, with these options beside the password. */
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

/** By the name of a Service in the Sentinels' domain, with the time limits that such clients are given. */
export const plainOf = (service: string): Counting =>
  plain(
    `host: '${service}' + /^[^.:]+([^:]*)/.exec(process.env.REDIS_SENTINELS)[1], connectTimeout: 500, socketTimeout: 3000, retryStrategy: () => 100`,
  );

/** Through the proxy of its pod, with the client's own defaults: no time limit for a command. */
export const PATIENT = plain('host: process.env.REDIS_HOST, port: process.env.REDIS_PORT');

// An application that uses only the variables of `bind()`. It logs in again for every write, and prints each result as
// a line of JSON.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis, type RedisOptions } from 'ioredis';

/** The result of one login and write. */
export interface Attempt {
  readonly at: number;
  readonly user?: string;
  readonly errors: readonly string[];
  readonly isWritten: boolean;
}

const INTERVAL_MS = 500;
const TIMEOUT_MS = 2000;
const { env } = process;

function options(): RedisOptions {
  const login = { username: env.REDIS_USERNAME, password: readFileSync(env.REDIS_PASSWORD_FILE ?? '', 'utf8') };
  if (env.REDIS_HOST) return { ...login, host: env.REDIS_HOST, port: Number(env.REDIS_PORT) };
  const tls = env.REDIS_CA_FILE ? { ca: readFileSync(env.REDIS_CA_FILE) } : undefined;
  const addresses = (env.REDIS_SENTINELS ?? '').split(',').map((address) => address.split(':'));
  return {
    ...login,
    name: env.REDIS_MASTER_NAME,
    sentinels: addresses.map(([host, port]) => ({ host, port: Number(port) })),
    sentinelUsername: login.username,
    sentinelPassword: login.password,
    sentinelCommandTimeout: TIMEOUT_MS,
    sentinelRetryStrategy: () => null,
    ...(tls && { tls, sentinelTLS: tls, enableTLSForSentinelMode: true }),
  };
}

async function attempt(): Promise<Attempt> {
  const errors: string[] = [];
  const record = (error: Error) => errors.push(error.message);
  const limits = { connectTimeout: TIMEOUT_MS, commandTimeout: TIMEOUT_MS, retryStrategy: () => null };
  const redis = new Redis({ ...options(), ...limits, lazyConnect: true });
  redis.on('error', record).on('sentinelError', record);
  const reply = await redis
    .connect()
    .then(() => redis.set('shop:written', Date.now()))
    .catch(record);
  redis.disconnect();
  return { at: Date.now(), user: env.REDIS_USERNAME, errors, isWritten: reply === 'OK' };
}

async function main(): Promise<void> {
  process.on('SIGTERM', () => process.exit());
  for (;;) {
    console.log(JSON.stringify(await attempt()));
    await sleep(INTERVAL_MS);
  }
}

main();

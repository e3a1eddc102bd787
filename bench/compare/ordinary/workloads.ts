import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { RELAY_READ_PORT } from '../../../src/contract/ports.js';
import { canRunMachines } from '../../../test/support/machines/machines.js';
import { sum } from '../record.js';
import type { Traffic } from './traffic.js';

/** The duration of a workload that repeats one step. It exceeds every timeout with which a master is judged. */
const DURATION_MS = 4000;
/** The path of Redis' Bloom module. */
export const BLOOM_MODULE = process.env.REDIS_BLOOM;
const PIPE_CHUNK_KEYS = 1000;
/** Runs for `ARGV[1]` milliseconds, however fast the server is. */
const BUSY_SCRIPT = `local function now() local time = redis.call('TIME') return time[1] * 1000 + time[2] / 1000 end
  local deadline = now() + ARGV[1] repeat until now() >= deadline`;

/** Something that an application or an operator does while no disk, link or node has failed. */
export interface Workload {
  /** A complete description, with the sizes. */
  readonly title: string;
  /** The topology's keys. @default - none */
  readonly keys?: object;
  /** What the workload needs, if this machine lacks it. */
  readonly missing?: string;
  /** Whether the workload needs the machine's CPUs, so that the systems must take turns. @default false */
  readonly isHeavy?: true;
  /** Whether the agents repair a replica a minute later, so that the next trial needs a new topology. @default false */
  readonly causesRepair?: true;
  /** Whether the workload itself restarts containers. Otherwise, the logs of a trial with a restart are kept. @default false */
  readonly restartsServers?: true;
  /** Whether the workload calls `limitLinks()`. @default false */
  readonly limitsLinks?: true;
  /** Whether the result has the number of keys that remain. @default false */
  readonly countsKeys?: true;
  /** The one way in which a profile may be worse than plain Sentinel. Only the protection of data is a reason. */
  readonly acceptedDifference?: { readonly pattern: RegExp; readonly reason: string };
  /** Runs before the measurement, and before the probe connects. */
  prepare?(traffic: Traffic): Promise<unknown>;
  run(traffic: Traffic): Promise<unknown>;
  /** Removes whatever would keep any system from accepting writes again. */
  finish?(traffic: Traffic): Promise<unknown>;
}

const FIRST_WRITE_REFUSED = {
  pattern: /^`NOREPLICAS`$/,
  reason:
    'In both systems, `min-replicas-to-write` refuses writes until a replica has connected to the restarted master. A client gets this error only if it reconnects first.',
};

export const WORKLOADS: Readonly<Record<string, Workload>> = {
  'growing-values': {
    title: 'A nearly full server of 256Mi gets 1,000-byte values instead of 500-byte ones',
    keys: { memory: '256Mi' },
    isHeavy: true,
    async prepare(traffic) {
      await traffic.pipe(setCommands('small', 240_000, 500));
      // In a real cache, the order of use differs from the order in memory, so evictions leave few pages empty.
      await traffic.populate(240_000, "redis.call('TOUCH', 'small:' .. i * 7919 % 240000)");
    },
    run: (traffic) => traffic.pipe(setCommands('large', 200_000, 1000)),
    // Without eviction, the server stays full.
    finish: (traffic) => traffic.send('FLUSHALL'),
  },
  'slow-growth': {
    title: 'A full server of 256Mi with 300-byte values gets 50 MiB of 900-byte ones, at 5 MiB/s',
    keys: { memory: '256Mi' },
    isHeavy: true,
    countsKeys: true,
    async prepare(traffic) {
      await fill(traffic, 'small', 400_000, 300);
      await traffic.populate(400_000, "redis.call('TOUCH', 'small:' .. i * 7919 % 400000)");
    },
    async run(traffic) {
      // The probe cannot start on a full server without eviction, so the last keys are added here.
      await fill(traffic, 'last', 60_000, 300);
      const value = 'x'.repeat(900);
      for (let round = 0; round < 100; round++) {
        const writes = Array.from({ length: 580 }, (_, index) => traffic.send('SET', `large:${round}:${index}`, value));
        await Promise.all([...writes, sleep(100)]);
      }
    },
    finish: (traffic) => traffic.send('FLUSHALL'),
  },
  'rejected-command': {
    title: 'Every 2 s, a `BITFIELD` that replicas skip, and a `RENAME` of its key',
    causesRepair: true,
    run: (traffic) =>
      traffic.repeat(8000, 2000, async (round) => {
        await traffic.send('BITFIELD', `counter:${round}`, 'OVERFLOW', 'FAIL', 'INCRBY', 'u2', 0, 9);
        await traffic.send('RENAME', `counter:${round}`, 'old');
      }),
  },
  'full-filter': {
    title: 'Every 2 s, a `BF.ADD` fails on a full `NONSCALING` Bloom filter',
    keys: { modules: [BLOOM_MODULE] },
    causesRepair: true,
    missing: BLOOM_MODULE ? undefined : 'the path of redisbloom.so in the variable REDIS_BLOOM',
    async prepare(traffic) {
      await traffic.send('BF.RESERVE', 'filter', 0.0001, 1, 'NONSCALING');
      await traffic.send('BF.ADD', 'filter', 'first');
    },
    run: (traffic) => traffic.repeat(8000, 2000, (round) => traffic.send('BF.ADD', 'filter', round)),
  },
  'bulk-load': {
    title: '`redis-cli --pipe` loads 1.5 million keys, and both replicas stall for 2 s',
    isHeavy: true,
    async run(traffic) {
      const signal = (name: NodeJS.Signals) => traffic.replicas.map((pod) => traffic.rehearsal.killServer(pod, name));
      const load = traffic.pipe(setCommands('key', 1_500_000, 100));
      await sleep(500);
      signal('SIGSTOP');
      await sleep(2000);
      signal('SIGCONT');
      await load;
    },
  },
  'slow-replicas': {
    title: 'Twice a second, `ZUNIONSTORE` copies 300,000 members. The replicas have 20% of a CPU',
    isHeavy: true,
    acceptedDifference: {
      pattern: /^writes pause/,
      reason:
        'In both systems, `min-replicas-max-lag` refuses writes until a replica has executed its backlog, which bounds the loss in a failover. Each copy that was accepted before adds about 1.3 s, so the pause varies by seconds between trials.',
    },
    prepare: (traffic) => traffic.populate(300_000, "redis.call('ZADD', 'scores', i, i)"),
    run(traffic) {
      traffic.limitCpu(traffic.replicas, 200);
      return traffic.repeat(6000, 500, () => traffic.send('ZUNIONSTORE', 'copy', 1, 'scores'));
    },
  },
  'busy-replicas': {
    title: 'One `ZUNIONSTORE` of 30,000 members takes about 2 s on the replicas, which have 2% of a CPU',
    prepare: (traffic) => traffic.populate(30_000, "redis.call('ZADD', 'scores', i, i)"),
    async run(traffic) {
      traffic.limitCpu(traffic.replicas, 20);
      await traffic.send('ZUNIONSTORE', 'copy', 1, 'scores');
      const untilCopied = (redis: Redis) => until(async () => (await redis.exists('copy')) === 1);
      await Promise.all(traffic.replicas.map((pod) => direct(traffic, pod, untilCopied)));
    },
  },
  'servers-killed': {
    title: 'All three server processes are killed, and restart',
    isHeavy: true,
    restartsServers: true,
    acceptedDifference: FIRST_WRITE_REFUSED,
    async run({ rehearsal }) {
      for (const pod of rehearsal.servers) rehearsal.killServer(pod);
    },
  },
  'pods-deleted': {
    title: 'All pods are deleted together',
    isHeavy: true,
    acceptedDifference: FIRST_WRITE_REFUSED,
    run: ({ rehearsal }) =>
      Promise.all(rehearsal.pods.map((pod) => rehearsal.deletePod(pod).then(() => rehearsal.start([pod])))),
  },
  'replica-script': {
    title: 'A read-only script runs for 5 s on a replica',
    async run(traffic) {
      const [replica = ''] = traffic.replicas;
      // The script only waits, so the limit leaves the CPUs to the other systems.
      traffic.limitCpu([replica], 100);
      await direct(traffic, replica, (redis) => redis.call('EVAL_RO', BUSY_SCRIPT, 0, 5000));
    },
  },
  'master-script': {
    title: 'A script runs for 2 s on the master',
    acceptedDifference: {
      pattern: /^`BUSY`$/,
      reason:
        'The master [replies `BUSY` early](failure-modes.md#busy-servers), so that the Sentinels do not take it for hung and replace it.',
    },
    run(traffic) {
      traffic.limitCpu([traffic.master], 200);
      // After a failover, a client that follows the master would send the script again, and cause the next failover.
      return direct(traffic, traffic.master, (redis) => redis.call('EVAL', BUSY_SCRIPT, 0, 2000));
    },
  },
  burst: {
    title: 'A burst of 50,000 writes, after 11 s without clients',
    // An idle master pings its replicas every 10 s.
    prepare: () => sleep(11_000),
    run: (traffic) => traffic.benchmark('-t set -d 100 -n 50000 -r 100000 -c 20 -P 50'),
  },
  'large-values': {
    title: 'Every second, an 8 MB value is written and read',
    run: (traffic) =>
      traffic.repeat(DURATION_MS, 1000, async () => {
        await traffic.send('SET', 'large', Buffer.alloc(8e6, 'x'));
        await traffic.attempt(traffic.connect().getBuffer('large'));
      }),
  },
  'mass-expiry': {
    title: '100,000 keys expire in the same millisecond',
    async prepare(traffic) {
      await fill(traffic);
      await traffic.populate(100_000, `redis.call('PEXPIREAT', 'key:' .. i, ${Date.now() + 5000})`);
    },
    run: (traffic) => until(async () => Number(await traffic.send('DBSIZE')) < 100),
  },
  bgsave: {
    title: '`BGSAVE` of 100,000 keys on all servers',
    prepare: fill,
    run: (traffic) => forkOnAllServers(traffic, 'BGSAVE', 'SCHEDULE'),
  },
  'aof-rewrite': {
    title: '`BGREWRITEAOF` of 100,000 keys on all servers',
    prepare: fill,
    run: (traffic) => forkOnAllServers(traffic, 'BGREWRITEAOF'),
  },
  'keys-and-flush': {
    title: '`KEYS *` lists 100,000 keys, and `FLUSHALL SYNC` deletes them',
    prepare: fill,
    async run(traffic) {
      await traffic.send('KEYS', '*');
      await traffic.send('FLUSHALL', 'SYNC');
    },
  },
  'blocking-queue': {
    title: 'Five workers wait in `BLMOVE` for 100 jobs a second',
    run: (traffic) =>
      Promise.all([
        traffic.repeat(DURATION_MS, 10, (job) => traffic.send('LPUSH', 'jobs', job)),
        inParallel(traffic, 5, (redis) => redis.blmove('jobs', 'active', 'RIGHT', 'LEFT', 1)),
      ]),
  },
  'stream-consumers': {
    title: 'Five consumers wait in `XREADGROUP` for 100 entries a second',
    prepare: (traffic) => traffic.send('XGROUP', 'CREATE', 'events', 'group', '$', 'MKSTREAM'),
    run: (traffic) =>
      Promise.all([
        traffic.repeat(DURATION_MS, 10, (id) => traffic.send('XADD', 'events', 'MAXLEN', '~', 100, '*', 'id', id)),
        inParallel(traffic, 5, (redis, name) =>
          redis.xreadgroup('GROUP', 'group', name, 'BLOCK', 1000, 'STREAMS', 'events', '>'),
        ),
      ]),
  },
  'pub-sub': {
    title: 'Ten subscribers get 100 messages of 1 kB a second',
    async run(traffic) {
      await Promise.all(Array.from({ length: 10 }, () => traffic.attempt(traffic.connect().subscribe('news'))));
      await traffic.repeat(DURATION_MS, 10, () => traffic.send('PUBLISH', 'news', 'x'.repeat(1000)));
    },
  },
  transactions: {
    title: 'Three clients compete for one key with `WATCH` and `MULTI`',
    run: (traffic) =>
      inParallel(traffic, 3, async (redis) => {
        await redis.watch('balance');
        const balance = Number(await redis.get('balance'));
        await redis
          .multi()
          .set('balance', balance + 1)
          .exec();
      }),
  },
  'cpu-limit': {
    title: '30,000 writes to servers that have 10% of a CPU',
    run(traffic) {
      traffic.limitCpu(traffic.rehearsal.servers, 100);
      return traffic.benchmark('-t set -d 100 -n 30000 -r 100000 -c 20 -P 16');
    },
  },
  'many-connections': {
    title: '900 clients connect at once',
    run: (traffic) => traffic.benchmark('-t set -n 5000 -c 900'),
  },
  'client-kill': {
    title: 'An operator runs `CLIENT KILL TYPE normal` on the master',
    run: ({ rehearsal, master }) =>
      Promise.all([rehearsal.view.redis(master, 'CLIENT', 'KILL', 'TYPE', 'normal'), sleep(DURATION_MS)]),
  },
  'client-pause': {
    title: 'An operator pauses writes for 2 s',
    // A pause blocks a Sentinel's connection from its next hello message, so the result depends on that 2 s cycle.
    prepare: () => sleep(2000 * Math.random()),
    run: ({ rehearsal, master }) => rehearsal.view.redis(master, 'CLIENT', 'PAUSE', '2000', 'WRITE'),
  },
  'replica-restart': {
    title: "A replica's pod with 100,000 keys is deleted",
    prepare: fill,
    async run({ rehearsal, replicas: [replica = ''] }) {
      await rehearsal.deletePod(replica);
      rehearsal.start([replica]);
      await until(async () => (await rehearsal.view.problems()).length === 0);
    },
  },
  'replicas-away': {
    title: 'One replica is drained, and the other is down for 6 s, beside `BRPOP` workers, `INCR` and a subscriber',
    isHeavy: true,
    async run(traffic) {
      const { rehearsal } = traffic;
      const [drained = '', restarted = ''] = traffic.replicas;
      await traffic.attempt(traffic.connect().subscribe('news'));
      await rehearsal.deletePod(drained);
      await countJobs(traffic, async () => {
        await sleep(1000);
        await rehearsal.deletePod(restarted);
        await sleep(6000);
        rehearsal.start([restarted, drained]);
        await until(async () => (await rehearsal.view.problems()).length === 0);
      });
    },
  },
  'slow-large-write': {
    title: "One `SET` of 25 MB, while the master's links to the replicas carry 12 MB/s together",
    isHeavy: true,
    limitsLinks: true,
    missing: canRunMachines() ? undefined : "root, and the programs of 'sh tools/prerequisites.sh machines'",
    async run(traffic) {
      const restore = await traffic.limitLinks(12e6);
      await traffic.send('SET', 'large', Buffer.alloc(25e6, 'x'));
      await sleep(DURATION_MS);
      await restore();
    },
  },
};

/** Runs a job queue and a counter during `event`. A job that vanishes, or an increment that runs twice, is an error. */
async function countJobs(traffic: Traffic, event: () => Promise<void>): Promise<void> {
  let isRunning = true;
  const count = async (step: (redis: Redis) => Promise<unknown>): Promise<number> => {
    const redis = traffic.connect();
    let successes = 0;
    for (; isRunning; await sleep(10)) if (await traffic.attempt(step(redis))) successes++;
    return successes;
  };
  const [pushed, increments, ...popped] = await Promise.all([
    count((redis) => redis.lpush('jobs', 'job')),
    count((redis) => redis.incr('counter')),
    ...Array.from({ length: 5 }, () => count((redis) => redis.brpop('jobs', 1))),
    event().finally(() => {
      isRunning = false;
    }),
  ]);
  const left = Number(await traffic.send('LLEN', 'jobs'));
  if (pushed > left + sum(popped.map((jobs) => jobs ?? 0))) traffic.errors.add('lost job');
  if (Number(await traffic.send('GET', 'counter')) > increments) traffic.errors.add('repeated write');
}

function fill(traffic: Traffic, prefix = 'key', count = 100_000, valueBytes = 100): Promise<void> {
  return traffic.populate(count, `redis.call('SET', '${prefix}:' .. i, string.rep('x', ${valueBytes}))`);
}

function* setCommands(prefix: string, count: number, valueBytes: number): Generator<string> {
  const value = 'x'.repeat(valueBytes);
  for (let first = 0; first < count; first += PIPE_CHUNK_KEYS) {
    yield Array.from({ length: PIPE_CHUNK_KEYS }, (_, index) => `SET ${prefix}:${first + index} ${value}\r\n`).join('');
  }
}

/** Repeats a step on each of `count` connections, at most every 10 ms. */
function inParallel(traffic: Traffic, count: number, step: (redis: Redis, name: string) => Promise<unknown>) {
  const clients = Array.from({ length: count }, () => traffic.connect());
  return Promise.all(
    clients.map((redis, index) => traffic.repeat(DURATION_MS, 10, () => traffic.attempt(step(redis, `${index}`)))),
  );
}

/** Sends a request directly to a pod's server, without a timeout or a second attempt. */
async function direct(traffic: Traffic, pod: string, request: (redis: Redis) => Promise<unknown>): Promise<void> {
  const { addressOf, redisPort, serverPort, adminOf } = traffic.rehearsal.endpoints;
  // A relay serves a replica's clients on its own port.
  const port = redisPort !== serverPort && traffic.replicas.includes(pod) ? RELAY_READ_PORT : redisPort;
  const { user: username, password } = adminOf(pod);
  const redis = new Redis({ host: addressOf(pod), port, username, password, retryStrategy: () => null }).on(
    'error',
    () => {},
  );
  await traffic.attempt(request(redis));
  redis.disconnect();
}

function forkOnAllServers(traffic: Traffic, command: string, ...args: string[]): Promise<unknown> {
  const fork = async (redis: Redis) => {
    const isIdle = async () => !/^(rdb_bgsave|aof_rewrite)_(in_progress|scheduled):1/m.test(await redis.info());
    await until(isIdle);
    await redis.call(command, ...args);
    await until(isIdle);
  };
  return Promise.all(traffic.rehearsal.servers.map((pod) => direct(traffic, pod, fork)));
}

/** Polls until a condition is true, and throws after a minute. */
async function until(condition: () => Promise<boolean>): Promise<void> {
  for (const deadline = performance.now() + 60_000; !(await condition()); await sleep(200)) {
    if (performance.now() > deadline) throw new Error('the workload has not finished within 60 s');
  }
}

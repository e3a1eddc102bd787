// @module-tag long
// Follows the steps in docs/scaling.md that move a topology's data to a cluster under load.
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Size } from 'cdk8s';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { Profile } from '../../../src/index.js';
import type { RedisClient } from '../../../src/redis/client.js';
import { example } from '../../repository/docs/support/examples.js';
import { read } from '../../repository/docs/support/pages.js';
import { temporary } from '../../support/agent/engine.js';
import { own } from '../../support/own-processes.js';
import { clientOf, engineOf, searchPathOf } from '../engines/support.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { cliOf, startCluster } from './cluster.js';
import { run } from './run.js';

const { REDIS_SHAKE = '' } = process.env;
const KEYS = 1_000_000;
const BATCH = 5000;
const WRITES_PER_SECOND = 2000;
const MAX_PAUSE_MS = 5000;
/** RedisShake sends relative TTLs, so a key expires later by the time that it has spent in a queue. */
const MAX_TTL_DRIFT_MS = 5000;

const FILL = `for i = ARGV[1], ARGV[1] + ${BATCH - 1} do
  if i % 4 == 0 then redis.call('SET', 'app:' .. i, i, 'EX', 9000 + i) else redis.call('SET', 'app:' .. i, i) end
end`;
const READ_PAGE = `#!lua flags=no-writes,allow-cross-slot-keys
local page, lines = redis.call('SCAN', ARGV[1], 'COUNT', ${BATCH}), {}
for i, key in ipairs(page[2]) do lines[i] = key .. '=' .. redis.call('GET', key) .. ' ' .. redis.call('PEXPIRETIME', key) end
return {page[1], table.concat(lines, ',')}`;

/** Returns the expiry time of each `key=value` on the servers. */
async function contentsOf(servers: readonly RedisClient[]): Promise<Map<string, number>> {
  const contents = new Map<string, number>();
  for (const server of servers) {
    let cursor = '0';
    do {
      const [next, lines] = await server.ask<[string, string]>('EVAL_RO', READ_PAGE, '0', cursor);
      for (const [, entry = '', expiry] of lines.matchAll(/([^ ,]+) (-?\d+)/g)) contents.set(entry, Number(expiry));
      cursor = next;
    } while (cursor !== '0');
  }
  return contents;
}

/** Changes, deletes and adds keys. The returned function stops that, and returns the achieved writes per second. */
function startWrites(master: RedisClient): () => Promise<number> {
  const startedAt = performance.now();
  const seconds = () => (performance.now() - startedAt) / 1000;
  let [sent, isStopped] = [0, false];
  const write = () => {
    const key = `app:${(sent * 7919) % KEYS}`;
    const commands = [`INCR ${key}`, `DEL ${key}`, `EXPIRE ${key} 7000`, `SET app:new:${sent} 1`, 'INCR app:counter'];
    return master.execute(String(commands[sent++ % commands.length]).split(' '));
  };
  const running = (async () => {
    while (!isStopped) {
      const length = Math.min(BATCH, seconds() * WRITES_PER_SECOND - sent);
      await Promise.all([sleep(50), ...Array.from({ length }, write)]);
    }
    return sent / seconds();
  })();
  running.catch(() => {});
  return () => {
    isStopped = true;
    return running;
  };
}

/** Starts RedisShake with the documented configuration, and waits until it follows the writes. */
async function startShake(values: Record<string, string>, env: Record<string, string>): Promise<void> {
  const cwd = temporary();
  const [, documented = ''] = /```toml\n(.*?)```/s.exec(read('docs/scaling.md')) ?? [];
  const config = Object.entries(values).reduce((text, [name, value]) => text.replace(name, value), documented);
  writeFileSync(join(cwd, 'shake.toml'), config);
  const shake = own(spawn(REDIS_SHAKE, ['shake.toml'], { cwd, env }));
  onTestFinished(() => void shake.kill('SIGKILL'));
  let log = '';
  shake.stdout?.on('data', (chunk) => {
    log += chunk;
  });
  await vi.waitUntil(() => shake.exitCode !== null || /syncing aof, diff=\[\d{1,5}\]/.test(log), 400_000);
  expect(shake.exitCode, log).toBeNull();
}

it.for([
  ['redis 8.8', Profile.ASYNC, 6379],
  ['valkey 8.1', Profile.DURABLE, 6381],
] as const)(
  'RedisShake moves a million keys of %s to a cluster under load',
  { timeout: 600_000 },
  async ([line, profile, replicaPort], { skip, annotate }) => {
    const program = PROGRAMS.find(({ name }) => name.startsWith(`${line}.`));
    if (!program || !REDIS_SHAKE) return skip(`REDIS_SHAKE must be set, and ENGINES must list ${line}`);
    const shake = { name: 'shake', commands: ['+ping', '+info', '+psync', '+replconf'] };
    const auth = Auth.fromSecret(undefined, { users: [shake], defaultUser: 'used' });
    const secret = { password: 'default', shake: 'shake' };
    const props = { auth, engine: engineOf(program), profile, memory: Size.gibibytes(1) };
    const { rehearsal, master } = await healthyRehearsal(props, { secret, searchPath: searchPathOf(program) });
    const { addressOf, password = '', servers, redisPort: port } = rehearsal.endpoints;
    const source = clientOf({ host: addressOf(master), port, password });
    for (let first = 0; first < KEYS; first += BATCH) {
      await Promise.all([source.ask('EVAL', FILL, '0', String(first)), source.ask('WAIT', '2', '0')]);
    }
    const nodes = await startCluster(program);
    // RedisShake exits if the filter lets one of the topology's own keys or messages reach this user.
    for (const node of nodes) await node.ask('ACL', 'SETUSER', 'app', 'on', '>secret', '~app:*', '~cutover:*', '+@all');
    const env = { SHAKE_PASSWORD: 'shake', SOURCE_PASSWORD: password, TARGET_PASSWORD: 'secret' };
    const values = {
      'production-0:6379': `${addressOf(master)}:${port}`,
      'production-1:6381': `${addressOf(servers.find((pod) => pod !== master) as string)}:${replicaPort}`,
      'NEW-CLUSTER:6379': `127.0.0.1:${nodes[0]?.port}`,
      '"default"': '"app"',
      'redis-cli': cliOf(program),
    };

    const stopWrites = startWrites(source);
    await startShake(values, env);
    const stoppedAt = performance.now();
    const rate = await stopWrites();
    const { stdout } = await run(['sh', '-c', example('docs/scaling.md', 'GET cutover', values)], temporary(), env);
    const pauseMs = performance.now() - stoppedAt;

    const [found, expected] = await Promise.all([
      contentsOf(nodes.map(({ endpoint }) => clientOf(endpoint))),
      contentsOf([source]),
    ]);
    await annotate(`${expected.size} keys, ${Math.round(rate)} writes a second, stopped for ${Math.round(pauseMs)} ms`);
    const counts = `${expected.size} keys, ${[...expected.values()].filter((expiry) => expiry > 0).length} with a TTL`;
    expect(stdout).toBe(`OK\n${counts}\n${counts}\n`);
    const wrong = [...expected].find(
      ([entry, expiry]) => Math.abs((found.get(entry) ?? Infinity) - expiry) > MAX_TTL_DRIFT_MS,
    );
    expect(wrong).toBeUndefined();
    expect(rate).toBeGreaterThan(0.95 * WRITES_PER_SECOND);
    expect(pauseMs).toBeLessThan(MAX_PAUSE_MS);
    expect(await rehearsal.verify()).toMatchObject({ code: 0 });
  },
);

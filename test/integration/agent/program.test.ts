import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ConnectionTest } from '../../../src/contract/connection-test.js';
import { factPath } from '../../../src/programs/agent/config/paths.js';
import type { SavedState } from '../../../src/programs/agent/engine/state-file.js';
import { CHECKSUMS_FILE } from '../../../src/programs/agent/storage/increments.js';
import { PASSWORD, temporary } from '../../support/agent/engine.js';
import { makePods, type Pod, type PodsOptions } from '../../support/agent/pod.js';
import { sleep, until } from '../../support/agent/wait.js';

/** Starts three pods, and waits until the first is master and the others are in sync. */
async function topology(options: PodsOptions = {}): Promise<[Pod, Pod, Pod]> {
  const pods = makePods(options) as [Pod, Pod, Pod];
  for (const pod of pods) pod.start();
  await until(async () => (await pods[0].role()) === 'master', 'a master', 30_000);
  for (const pod of pods.slice(1)) {
    await until(async () => (await pod.info()).get('slave_priority') === '100', 'a replica in step', 30_000);
  }
  return pods;
}

const remembered = (pod: Pod) => JSON.parse(readFileSync(join(pod.runDir, 'agent.json'), 'utf8')) as SavedState;

const page = async (pod: Pod, path: string) => (await fetch(`http://${pod.address}:8379${path}`)).text();

const metric = async (pod: Pod, name: string) =>
  Number(new RegExp(`^redis_sentinel_agent_${name} (\\S+)$`, 'm').exec(await page(pod, '/metrics'))?.[1]);

/** Runs a subcommand of the agent, as `kubectl exec` would. */
function subCommand(pod: Pod, word: string) {
  return spawnSync(process.execPath, [join(pod.env.CONFIG_DIR as string, 'agent.cjs'), word], {
    env: pod.env,
    encoding: 'utf8',
  });
}

it('does not leak the password in logs, HTTP pages, its state file, command lines or the environment', async () => {
  const pods = await topology();
  const [master] = pods;
  master.secret('another-password');
  await master.said('password-changed acceptedBy=server,sentinel');
  const pages = await Promise.all(['/status', '/metrics', '/readyz?of=master'].map((path) => page(master, path)));
  const notes = readFileSync(join(master.runDir, 'agent.json'), 'utf8');
  const lines = [master.agent.pid, master.pid('redis'), master.pid('sentinel')].map((pid) => [
    readFileSync(`/proc/${pid}/cmdline`, 'utf8'),
    readFileSync(`/proc/${pid}/environ`, 'utf8'),
  ]);
  const all = [master.log(), notes, ...pages, ...lines.flat()].join('\n');
  expect(all).toContain('password-changed');
  expect(all).not.toContain(PASSWORD);
  expect(all).not.toContain('another-password');
});

it('starts its server although the node has no inotify instance left', async () => {
  const pods = makePods() as [Pod, Pod, Pod];
  const preload = join(temporary(), 'no-inotify.cjs');
  writeFileSync(preload, "require('node:fs').watch = () => { throw new Error('EMFILE: too many open files'); };");
  Object.assign(pods[0].env, { NODE_OPTIONS: `--require ${preload}` });
  for (const pod of pods) pod.start();
  await pods[0].said('polling-files EMFILE');
  await until(async () => (await pods[0].role()) === 'master', 'a master', 30_000);
});

it('tests new connections to every member, and to the master that each Sentinel returns', async () => {
  const [master, replica, stopped] = await topology();
  process.kill(stopped.pid('redis'), 'SIGSTOP');
  const tests: ConnectionTest[] = JSON.parse(subCommand(replica, 'connect').stdout);
  process.kill(stopped.pid('redis'), 'SIGCONT');
  expect(tests.flatMap((test) => test.master ?? [])).toEqual(Array(3).fill(`${master.address}:6379`));
  expect(tests.filter(({ problem }) => problem)).toMatchObject([{ service: stopped.address, port: 6379 }]);
});

it('reports the clock offset between its server and the others', async () => {
  const [master] = await topology();
  await until(async () => Number.isFinite(await metric(master, 'server_clock_ahead_seconds')), 'it has compared them');
  expect(Math.abs(await metric(master, 'server_clock_ahead_seconds'))).toBeLessThan(0.3);
});

it('does not kill a healthy master after the agent itself has stalled', { tags: 'long' }, async () => {
  const [master] = await topology();
  process.kill(master.agent.pid, 'SIGSTOP');
  await sleep(5000);
  process.kill(master.agent.pid, 'SIGCONT');
  await until(async () => (await metric(master, 'stalls_total')) > 0, 'it knows that it stood still');
  expect(await metric(master, 'stalled_seconds_total')).toBeGreaterThan(3);
  await sleep(2500);
  expect(master.log()).not.toContain('server-killed');
  expect(await master.role()).toBe('master');
});

it('keeps its state across an agent restart, and resets it when the server restarts', async () => {
  const [master] = await topology();
  await until(() => remembered(master).memory?.seenAsMaster === true, 'noted');
  const { server } = remembered(master);
  await master.agent.end('SIGKILL');
  await until(() => master.log().split('agent-started address=').length === 3, 'the next agent');
  await until(async () => (await page(master, '/readyz?of=master')) === 'ok\n', 'it is master to the next one');
  expect(remembered(master).memory?.seenAsMaster).toBe(true);
  expect(remembered(master).server).toEqual(server);

  await master.agent.kill();
  await master.redis.end('SIGKILL');
  await until(() => existsSync(join(master.runDir, 'redis.waiting')), 'the next server waits');
  master.agent.start();
  const isNext = () => remembered(master).server?.token !== server?.token && remembered(master).server?.loaded === true;
  await until(isNext, 'the next server has read its file', 30_000);
  expect(remembered(master).memory?.seenAsMaster).toBe(false);
}, 90_000);

it('moves aside an AOF that the server could not load, and resyncs from the master', async () => {
  const [, replica] = await topology();
  const folder = join(replica.dataDir, 'redis', 'appendonlydir');
  const dataFiles = () => readdirSync(folder).filter((name) => name !== CHECKSUMS_FILE);
  // Wait for the AOF rewrite that follows the full sync.
  await until(
    async () => (await replica.info()).get('aof_rewrite_in_progress') === '0' && dataFiles().length === 3,
    'one file',
  );
  // Until the agent has recorded the end of the first sync, it would move the files aside as incomplete, not as damaged.
  await until(() => !existsSync(factPath(replica.dataDir, 'incomplete')), 'the first sync is recorded');
  await replica.agent.kill();
  process.kill(replica.pid('redis'), 'SIGKILL');
  await until(() => existsSync(join(replica.runDir, 'redis.waiting')), 'the next one waits');
  const manifest = readFileSync(join(folder, 'appendonly.aof.manifest'), 'utf8');
  const increment = join(folder, /(\S+) seq \d+ type i/.exec(manifest)?.[1] as string);
  writeFileSync(increment, '*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*1\r\n$6\r\nbroken\r\n');
  // Without a checksum, only the server can tell that this command does not exist.
  rmSync(join(folder, CHECKSUMS_FILE), { force: true });
  replica.agent.start();
  await replica.said('data-moved-aside files=', 60_000);
  const isLinked = async () => (await replica.info()).get('master_link_status') === 'up';
  await until(isLinked, 'it copied from the master', 30_000).catch((error: Error) => {
    throw new Error(`${error.message}; it said:\n${replica.log()}\nand its server:\n${replica.redis.log()}`);
  });
  expect(readFileSync(join(`${folder}.damaged`, increment.split('/').at(-1) as string), 'utf8')).toContain('broken');
  expect(replica.log()).toMatch(/data-unreadable the data files could not be loaded \(exit status 1/);
}, 120_000);

it('exits promptly on SIGTERM and leaves the server running', async () => {
  const [master] = await topology();
  const pid = master.pid('redis');
  const before = performance.now();
  await master.agent.end('SIGTERM');
  expect(performance.now() - before).toBeLessThan(10_000);
  expect(existsSync(`/proc/${pid}`)).toBe(true);
});

it('reports an invalid setting in one log line', () => {
  const [pod] = makePods({ count: 1, env: { QUORUM: 'two' } }) as [Pod];
  expect(subCommand(pod, 'status')).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/^\{"time":"\S+Z","program":"agent","event":"error",.*QUORUM must be .*\}\n$/),
  });
});

it('the status subcommand prints /status, and fails if the agent is down', async () => {
  const [pod] = await topology();
  // This key is missing at first, and must not appear between the two requests that are compared below.
  await until(async () => 'workload' in JSON.parse(await page(pod, '/status')), 'the workload is read');
  const { status, stdout } = subCommand(pod, 'status');
  expect(status).toBe(0);
  expect(Object.keys(JSON.parse(stdout))).toEqual(Object.keys(JSON.parse(await page(pod, '/status'))));
  process.kill(pod.agent.pid, 'SIGKILL');
  await until(() => subCommand(pod, 'status').status === 1, 'it is noticed that the agent is gone');
  expect(subCommand(pod, 'status').stderr).toMatch(/"event":"error".*ECONNREFUSED/);
  expect(subCommand(pod, 'stat').stderr).toMatch(/usage: agent\.cjs \[status \| connect .*\], got 'stat'/);
});

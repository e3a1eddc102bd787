import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { Deployment } from './support/deployment.js';
import { investigated } from './support/diagnostics.js';
import { execute, hasTime, resultsFolder, root } from './support/environment.js';
import { NodeAgents } from './support/node-agents.js';
import { hasCondition, type Job, type KubeObject, type Pod } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { startStore } from './support/store.js';
import { Hopeless, Pending, sleep, until } from './support/wait.js';

const CONFIG = 'cache-backup';
const AUTH = 'auth: { secret: { name: cache-auth }, users: [{ name: shop }], defaultUser: open }';
const BACKED_UP = `profile: strict\nverification: true\n${AUTH}\nbackup: { schedule: "0 3 * * *", to: "s3:bucket", continuous: true }\n`;
/** A part leaves 5 s after its first write, and moments are told to the second. */
const CARRIED_MS = 8000;
const STORE_AWAY_MS = 10 * 60_000;

const rendered = (text: string) => RenderedTopology.from(objectsOf(text) as unknown as KubeObject[], 'cache');

let deployment: Deployment;

beforeAll(async () => {
  deployment = await Deployment.create(rendered(BACKED_UP), 'backup');
  await startStore(deployment.kubectl, CONFIG);
});

afterAll(() => deployment?.delete());

/** Until it is complete, or has failed. */
async function ended(job: string, seconds: number): Promise<void> {
  const { kubectl } = deployment;
  await until(`job ${job}`, seconds, async () => {
    const { status } = await kubectl.get<Job>('job', job);
    if (hasCondition(status?.conditions, 'Failed')) throw new Hopeless(await kubectl.run(['logs', `job/${job}`]));
    return hasCondition(status?.conditions, 'Complete') ? true : new Pending('it is not complete');
  });
}

/** The three commands of docs/backups.md. */
async function restore(name: string, ...options: string[]): Promise<void> {
  const { kubectl } = deployment;
  const cwd = mkdtempSync(join(resultsFolder(), 'restore-'));
  writeFileSync(join(cwd, 'cache.yaml'), BACKED_UP);
  const command = (...words: string[]) =>
    execute(process.execPath, [join(root, 'build/main.js'), ...words], { cwd, maxBuffer: 2 ** 24 });
  await command('restore', 'cache', '-o', name, ...options);
  await kubectl.run(['apply', '-f', '-'], { stdin: (await command('synth', `${name}.yaml`, '--stdout')).stdout });
  const wait = ['wait', 'job', '-l', `app.kubernetes.io/instance=${name}`, '--for=condition=complete', '--timeout=3m'];
  await kubectl.run(wait, { timeout: 190_000 });
}

/** The Secrets and the store stay. */
async function loseAll(): Promise<void> {
  const { kubectl } = deployment;
  const ofTopologies = ['-l', 'app.kubernetes.io/instance'];
  await kubectl.run(['delete', 'statefulset,deployment,cronjob,job,service', ...ofTopologies, '--wait=false']);
  await kubectl.run(['delete', 'pod', ...ofTopologies, '--force', '--grace-period=0']);
  await kubectl.run(['delete', 'pvc', '--all'], { timeout: 120_000 });
}

it('a wrong FLUSHALL is undone to the second before it, with users and all', () =>
  investigated([deployment], async () => {
    const { kubectl, client } = deployment;
    await deployment.apply();
    await deployment.ready(60);
    await client.start();
    const { master } = await deployment.healthy(60);
    const write = (from: number) => {
      const script = "for i = 1, 1000 do redis.call('SET', 'order:' .. (ARGV[1] + i), i) end";
      return deployment.script(master, 'redis', `cli EVAL "${script}" 0 ${from}`, []);
    };
    await write(0);
    await kubectl.run(['create', 'job', '--from=cronjob/cache-backup', 'now']);
    await ended('now', 60);
    await kubectl.run(['rollout', 'status', 'deployment/cache-archive', '--timeout=60s'], { timeout: 70_000 });
    await write(1000);

    // The last second of all that is wanted, by the clock that all pods of this cluster share.
    const now = Math.floor((Date.now() + 1000) / 1000) * 1000;
    const time = new Date(now).toISOString().replace('.000', '');
    await sleep(now + 2000 - Date.now());
    await deployment.script(master, 'redis', 'cli SET newer value; cli FLUSHALL', []);
    await sleep(CARRIED_MS);

    await restore('cache-2', '--time', time);
    const there = await deployment.script('cache-2-0', 'redis', 'cli DBSIZE; cli EXISTS newer', []);
    expect(there.trim().split(/\s+/).map(Number)).toEqual([2000, 0]);
  }));

it.runIf(hasTime)('a backup and the archive outlast ten minutes without the store (CLUSTER_LONG)', () =>
  investigated([deployment], async () => {
    const { kubectl } = deployment;
    const lead = (store: string) => kubectl.run(['label', 'pod', 'store', '--overwrite', `store=${store}`]);
    const store = await kubectl.get<Pod>('pod', 'store');
    await kubectl.run(['delete', 'statefulset,deployment', '-l', 'app.kubernetes.io/instance=cache-2']);
    await lead('away');
    // Connections that stand would go on.
    await new NodeAgents().signal(store, 'store', 'rclone', 'KILL');
    await sleep(2000);
    await kubectl.run(['create', 'job', '--from=cronjob/cache-backup', 'patient']);
    await sleep(STORE_AWAY_MS);
    const said = await kubectl.run(['logs', '-l', 'job-name=patient', '-c', 'backup']);
    await lead('yes');
    expect(said).toContain('does not answer');
    await ended('patient', 300);
    await kubectl.run(['rollout', 'status', 'deployment/cache-archive', '--timeout=120s'], { timeout: 130_000 });
  }),
);

it('a topology that is lost with its volumes comes back from the store', () =>
  investigated([deployment], async () => {
    const { kubectl } = deployment;
    const { master } = await deployment.healthy(60);
    const archive = (await kubectl.list<Pod>('pods')).find(({ metadata }) => metadata.name.startsWith('cache-archive'));
    const clock = `cli -r 150 -i 0.1 EVAL "redis.call('SET', 'clock', redis.call('TIME')[1])" 0`;
    await deployment.script(master, 'redis', clock, []);
    // It gets to save nothing more.
    await new NodeAgents().signal(archive as Pod, 'backup', 'node', 'STOP');
    const written = Number(await deployment.script(master, 'redis', 'cli GET clock', []));
    await loseAll();
    const began = Date.now();
    await restore('cache', '--force');
    const missing = written - Number(await deployment.script('cache-0', 'redis', 'cli GET clock', []));
    console.log(`restored and verified in ${Math.round((Date.now() - began) / 1000)} s; ${missing} s are missing`);
    expect(missing).toBeLessThanOrEqual(10);
  }));

import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Catalog } from '../../../src/contract/backups/catalog.js';
import { example } from '../../repository/docs/support/examples.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { Deployment, PASSWORD } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { Shell } from './support/documented.js';
import { NodeAgents } from './support/node-agents.js';
import type { KubeObject, Pod, Service } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { rcloneConfig, startStore } from './support/store.js';
import { Pending, sleep, until } from './support/wait.js';

// The tests run the commands of docs/backups.md in order, on one topology.
const CREATE_SECRET = example('docs/backups.md', 'create secret');
const LIST = example('docs/backups.md', 'cdkrs backups');
const EXAMPLE = {
  flush: '2026-12-22T14:03:07Z',
  time: '2026-12-22T14:03:06Z',
  running: '7be04d11c95a20f6',
  lost: '3f9a1c2e5d8b7046',
};

const AUTH = 'auth: { secret: { name: cache-auth } }\naccess: { master: true }';
const EGRESS = 'egress: [{ to: [{ namespaceSelector: {} }], ports: [{ protocol: TCP, port: 9000 }] }]';
const fileWith = (options: string) => `${AUTH}\nbackup: { schedule: "0 3 * * *", to: "s3:bucket/redis", ${options} }\n`;
const PRODUCTION = fileWith(`continuous: true, ${EGRESS}`);
const STORE_OUTAGE_MS = 10 * 60_000;
const long = { tags: 'long' };

const rendered = (text: string) => RenderedTopology.from(objectsOf(text) as unknown as KubeObject[], 'cache');

let deployment: Deployment;
let shell: Shell;
let store: string;

beforeAll(async () => {
  deployment = await Deployment.create(rendered(PRODUCTION), 'backup');
  await startStore(deployment.kubectl);
  store = rcloneConfig(deployment.kubectl);
  shell = new Shell(deployment.kubectl.namespace, { 'charts/cache.yaml': PRODUCTION, 'rclone.conf': store });
});

afterAll(() => deployment?.delete());

/** Runs a command on the master that the Sentinels name. */
async function application(command: string): Promise<string> {
  const { master } = await deployment.healthy(90);
  return (await deployment.script(master, 'redis', `cli ${command}`, [])).trim();
}

const write = (prefix: string) =>
  application(`EVAL "for i = 1, 1000 do redis.call('SET', '${prefix}:' .. i, i) end" 0`);

async function catalog(where = shell): Promise<Catalog & { running: string }> {
  return JSON.parse(await where.must('cdkrs backups cache --json'));
}

/** Waits until `status` prints the text, and checks its exit status. */
async function statusShows(expected: RegExp, exitCode: number, where = shell): Promise<void> {
  // With four topologies on two cores, the agents can take longer to reply than the default timeout allows.
  const status = example('docs/backups.md', 'cdkrs status', { 'status cache': 'status cache --timeout 20s' });
  const code = await until(`status shows ${expected}`, 150, async () => {
    const { code, text } = await where.run(status);
    return expected.test(text) ? { code } : new Pending(text);
  });
  expect(code).toEqual({ code: exitCode });
}

/** Connects from the client pod to the Service `cache-master`, which applications without Sentinel support use. */
async function keysAtMasterService(): Promise<true | Pending> {
  const script = `require('net').connect(6379, 'cache-master').setTimeout(3000, () => process.exit())
    .on('error', () => {}).on('data', (data) => process.stdout.write(data)).write('AUTH ${PASSWORD}\\r\\nDBSIZE\\r\\nQUIT\\r\\n')`;
  const reply = await deployment.kubectl.run(['exec', deployment.client.name, '--', 'node', '-e', script]);
  return reply.includes(':2000') ? true : new Pending(reply);
}

const runningIn = (listing: string) => /Data set (\w+) .*\(running\)/.exec(listing)?.[1] ?? '';
const addresses = async () => (await deployment.kubectl.list<Service>('services')).map(({ spec }) => spec.clusterIP);
const volumes = async () => (await deployment.kubectl.list<KubeObject>('pvc')).map(({ metadata }) => metadata.uid);

/** Gives only the last server's pod a node selector, or removes it again. */
async function recreateLastPod(nodeSelector: Record<string, string> | null): Promise<void> {
  const { kubectl } = deployment;
  const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: nodeSelector ? 2 : 0 } };
  const patch = JSON.stringify({ spec: { updateStrategy, template: { spec: { nodeSelector } } } });
  await kubectl.run(['patch', 'statefulset', 'cache', '--type=merge', '-p', patch]);
  // The controller deletes the pod too. If it is faster, kubectl would wait for the deletion of the replacement.
  await kubectl.run(['delete', 'pod', 'cache-2', '--ignore-not-found', '--wait=false']);
  await until('cache-2 is recreated', 120, async () => {
    const selector = await kubectl.run(['get', 'pod', 'cache-2', '-o', 'jsonpath={.spec.nodeSelector}']);
    return selector === (nodeSelector ? JSON.stringify(nodeSelector) : '') || new Pending('the old pod still exists');
  });
}

it('backups are set up as documented', () =>
  withDiagnostics([deployment], async () => {
    await shell.must(CREATE_SECRET);
    await shell.must(example('docs/backups.md', 'synth charts/cache.yaml'));
    await Promise.all([deployment.ready(120), deployment.client.start()]);
    await deployment.hurryKubelets();
    await write('backed-up');
    expect(await shell.must(example('docs/backups.md', 'backup cache'))).toContain('with 1000 keys');
    await statusShows(/^cache: healthy.*\nlast good backup: \d+ min ago .*\nrecovery window: 2/, 0);
  }));

it('a FLUSHALL is undone under the old address in three commands, while a pod cannot be scheduled', () =>
  withDiagnostics([deployment], async () => {
    const before = [await addresses(), await volumes()];
    await write('archived');
    await application('FLUSHALL; cli SET newer value');
    const listing = await until('the flush is listed', 60, async () => {
      const text = await shell.must(LIST);
      return text.includes('FLUSHALL at') ? text : new Pending(text);
    });
    const values = {
      [EXAMPLE.flush]: /FLUSHALL at (\S+)/.exec(listing)?.[1] ?? '',
      [EXAMPLE.running]: runningIn(listing),
    };
    const restore = example('docs/backups.md', 'Z --replace', values);
    await recreateLastPod({ missing: 'label' });
    expect(await shell.run(example('docs/backups.md', '--before-flush', values))).toEqual({
      code: 1,
      text: expect.stringMatching(/Replaces: .*\(1 key, still accepting writes\).*Nothing has been changed/s),
    });
    const started = Date.now();
    console.log(await shell.must(restore), `The restore took ${Math.round((Date.now() - started) / 1000)} s.`);
    await until('the old address', 60, keysAtMasterService);
    await recreateLastPod(null);
    await deployment.ready(120);
    expect(await application('DBSIZE; cli EXISTS newer')).toBe('2000\n0');
    expect([await addresses(), await volumes()]).toEqual(before);
    expect(await shell.run(restore)).toEqual({ code: 1, text: expect.stringContaining('Nothing was changed') });
    await statusShows(/^cache: healthy.*\nlast good backup: .* 2000 keys/, 0);
  }));

it(
  "a topology of the same name in another namespace neither prunes nor restores production's backups",
  long,
  async () => {
    const file = fileWith('keep: 1, timeout: 40s');
    const staging = await Deployment.create(rendered(file), 'backup-staging');
    const other = new Shell(staging.kubectl.namespace, { 'rclone.conf': store });
    await withDiagnostics([staging], async () => {
      const production = async () =>
        (await catalog()).incarnations.filter(({ namespace }) => namespace !== staging.kubectl.namespace);
      const before = (await production()).map(({ backups }) => backups);
      await other.must(CREATE_SECRET);
      await staging.apply();
      await staging.ready(120);
      await staging.hurryKubelets();
      for (const _ of [1, 2]) await other.must('cdkrs backup cache');
      expect((await production()).map(({ backups }) => backups)).toEqual(before);
      const { running, incarnations } = await catalog(other);
      expect(incarnations.find(({ id }) => id === running)?.backups).toHaveLength(1);
      expect((await shell.run('cdkrs restore cache')).text).toContain('Several data sets');
      expect((await other.run('cdkrs restore cache')).text).toContain(`restore data set ${running}`);

      // A Job that is stuck on an image shows in `status`, and its deadline frees the schedule.
      const patch = (op: string, path: string, value: string) =>
        other.must(`kubectl patch cronjob cache-backup --type=json -p '${JSON.stringify([{ op, path, value }])}'`);
      const image = '/spec/jobTemplate/spec/template/spec/containers/0/image';
      const good = await other.must("kubectl get cronjob cache-backup -o jsonpath='{..containers[0].image}'");
      await patch('replace', image, 'registry.invalid/missing:1');
      await patch('replace', '/spec/schedule', '* * * * *');
      await statusShows(/^cache: degraded.*Backups are failing: .*(ErrImage|ImagePull)/s, 1, other);
      await patch('replace', image, good);
      await statusShows(/^cache: healthy.*\nlast good backup: 0 min ago/, 0, other);
    }).finally(() => staging.delete());
  },
);

it('a lost cluster that was recreated empty is restored in four commands', () =>
  withDiagnostics([deployment], async () => {
    const { kubectl } = deployment;
    const lost = (await catalog()).running;
    await write('after the first restore');
    const written = new Date().toISOString();
    await until('the writes are archived', 90, async () => {
      const { text } = await shell.run('cdkrs status cache --timeout 20s');
      return (/recovery window: \S+ to (\S+)/.exec(text)?.[1] ?? '') > written.slice(0, 19) ? true : new Pending(text);
    });
    const topology = ['-l', 'app.kubernetes.io/instance=cache'];
    await kubectl.run(['delete', 'statefulset,deployment,cronjob,job,service', ...topology, '--wait=false']);
    await kubectl.run(['delete', 'pod', ...topology, '--force', '--grace-period=0']);
    await kubectl.run(['delete', 'pvc', '--all'], { timeout: 120_000 });

    // GitOps recreates the topology, at first with wrong credentials for the bucket.
    await shell.must('kubectl delete secret cache-backup && sed "s/= secret/= wrong/" rclone.conf > wrong.conf');
    await shell.must('kubectl create secret generic cache-backup --from-file=rclone.conf=wrong.conf');
    await deployment.apply();
    await deployment.ready(120);
    await statusShows(/^cache: degraded.*Recent writes are not archived: .*Access was denied/s, 1);
    await shell.must('kubectl delete secret cache-backup');

    await shell.must(CREATE_SECRET);
    const listing = await shell.must(LIST);
    expect(listing).toContain(`Data set ${lost} `);
    const values = { [EXAMPLE.lost]: lost, [EXAMPLE.running]: runningIn(listing) };
    expect((await shell.run(example('docs/backups.md', '--incarnation', values))).text).toContain(
      `restore data set ${lost}`,
    );
    await shell.must(example('docs/backups.md', '3f9a1c2e5d8b7046 --replace', values));
    expect(await application('DBSIZE')).toBe('3000');
    await kubectl.run(['delete', 'pod', '-l', 'app.kubernetes.io/component=archive']);
  }));

it('the documented restore test passes, and status shows it', long, () =>
  withDiagnostics([deployment], async () => {
    await shell.must(example('docs/backups.md', 'retest'));
    await statusShows(/^cache: healthy.*last restore test: passed/s, 0);
  }),
);

it('a second topology restores a point in time with the same password', long, () =>
  withDiagnostics([deployment], async () => {
    await sleep(2000);
    const time = `${new Date().toISOString().slice(0, 19)}Z`;
    await sleep(2000);
    await application('SET later value');
    await sleep(8000);
    await shell.must(example('docs/backups.md', '-o cache-restored', { [EXAMPLE.time]: time }));
    await shell.must(example('docs/backups.md', 'synth charts/cache-restored.yaml'));
    await shell.must(example('docs/backups.md', 'topology=cache-restored'));
    const there = await shell.must("printf 'DBSIZE\\nEXISTS later\\n' | cdkrs cli cache-restored --user default");
    expect(there.trim()).toBe('3000\n0');
  }),
);

it('the second topology keeps its backups after the original is uninstalled', long, () =>
  withDiagnostics([deployment], async () => {
    const owned = 'serviceaccount,secret -l cdk8s-redis-sentinel/topology=cache';
    await shell.must(`kubectl get ${owned} -o yaml > owned.yaml && kubectl delete ${owned}`);
    expect(await shell.must('cdkrs backup cache-restored')).toContain('with 3000 keys');
    await shell.must('kubectl create -f owned.yaml');
    await shell.must('kubectl delete statefulset,deployment -l app.kubernetes.io/instance=cache-restored');
  }),
);

it('a backup and the archive survive a bucket outage of ten minutes', long, () =>
  withDiagnostics([deployment], async () => {
    const { kubectl } = deployment;
    await shell.must('kubectl label pod store --overwrite store=away');
    // Established connections would survive the change of the label.
    await new NodeAgents().signal(await kubectl.get<Pod>('pod', 'store'), 'store', 'rclone', 'KILL');
    await shell.must('kubectl create job --from=cronjob/cache-backup patient');
    await sleep(STORE_OUTAGE_MS);
    await statusShows(/^cache: degraded.*The remote is unreachable/s, 1);
    await shell.must('kubectl label pod store --overwrite store=yes');
    await shell.must('kubectl wait job/patient --for=condition=complete --timeout=4m');
    await statusShows(/^cache: healthy/, 0);
  }),
);

import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { Duration } from 'cdk8s';
import type { JobSpec } from 'kubernetes-types/batch/v1.js';
import { describe, expect, test } from 'vitest';
import type { KubeObject, Resource } from '../../../src/cli/shared/kubernetes.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { anotherRun, verificationOf } from '../../../src/cli/verify/run.js';
import { labels as labelsOf, REVISION_ANNOTATION, VERIFIES_ANNOTATION } from '../../../src/contract/names.js';
import { Drill } from '../../../src/index.js';
import { MAIN } from './command.js';
import { type Answers, FakeKubectl } from './support/fake-kubectl.js';
import { observed } from './support/observed.js';
import { cluster, GET_PODS, json } from './support/observed-cluster.js';

const FILES = { 'cache.yaml': 'memory: 1Gi\nnamespace: caches\n' };

describe('status', () => {
  test('queries the agent in every pod of the topology and prints the verdict', async () => {
    const standIn = new FakeKubectl(cluster());
    const { status, stdout, stderr } = await standIn.run('status', 'cache', '-n', 'caches', '--context', 'there');
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toMatch(/^cache: healthy; cache-0 is master\n/);
    // Piped output has no colours.
    expect(stdout).not.toContain('\x1b');
    const place = ['--context', 'there', '--namespace', 'caches'];
    expect(standIn.calls.map(({ words }) => words.slice(0, 4))).toEqual(Array(8).fill(place));
    const [list, ...execs] = standIn.calls.map(({ words }) => words.slice(4).join(' '));
    expect(execs.splice(3).sort()).toEqual([
      'get cronjobs,jobs,deployments -l app.kubernetes.io/name=redis-sentinel -o json',
      expect.stringMatching(/^get events .*reason=FailedCreate$/),
      'get services -l cdk8s-redis-sentinel/switched-to=cache -o json',
      expect.stringMatching(/^get statefulsets,configmaps,/),
    ]);
    expect(list).toBe('get pods,statefulsets -l app.kubernetes.io/name=redis-sentinel -o json');
    expect(execs.sort()).toEqual(
      [0, 1, 2].map(
        (i) =>
          `exec cache-${i} -c agent -- node --max-semi-space-size=1 --v8-pool-size=1 /etc/redis-sentinel/config/agent.cjs status`,
      ),
    );
  });

  test.each([
    {
      pod: 'mover',
      phase: 'Running',
      out: '{"event":"status","message":"","status":{"version":1,"phase":"following","text":"7 keys behind"}}',
      told: /^following: 7 keys behind$/,
    },
    { pod: 'restore', phase: 'Running', out: '', told: /^copying: the backup is not restored yet/ },
    {
      pod: 'restore',
      phase: 'Failed',
      out: '{"event":"failed","message":"failed: no store"}',
      told: /^waiting: .*message: failed: no store$/,
    },
    { pod: 'restore', phase: 'Succeeded', out: '', told: /^none: $/ },
  ])('reports the copy progress if the $pod pod is $phase', async ({ pod, phase, out, told }) => {
    const answers = cluster();
    const { items } = JSON.parse((answers[GET_PODS] as { out: string }).out);
    items.push({
      kind: 'Pod',
      metadata: { name: pod, labels: labelsOf('cache', pod === 'mover' ? pod : 'backup') },
      spec: { containers: [{ image: 'node', command: ['node', pod] }] },
      status: { phase },
    });
    const standIn = new FakeKubectl({
      ...answers,
      [GET_PODS]: { out: json({ items }) },
      'exec mover': { out },
      'logs restore': { out },
    });
    const { stdout } = await standIn.run('status', 'cache', '--json');
    const { transferPhase = 'none', transfer = '' } = JSON.parse(stdout);
    expect(`${transferPhase}: ${transfer}`).toMatch(told);
    expect(stdout.includes('data is not being copied')).toBe(phase === 'Failed');
  });

  test('reports a switched Service whose old manifest was applied again', async () => {
    const annotations = { 'cdk8s-redis-sentinel/switch': json({ before: {}, selector: { new: 'yes' } }) };
    const service = (name: string, selector: object) => ({ metadata: { name, annotations }, spec: { selector } });
    const items = [service('intact', { new: 'yes' }), service('merged', { new: 'yes', old: 'yes' })];
    const { status, stdout } = await new FakeKubectl({ ...cluster(), 'get services': { out: json({ items }) } }).run(
      'status',
      'cache',
    );
    expect(stdout.match(/the Service \w+ no longer routes/g)).toEqual(['the Service merged no longer routes']);
    expect(status).toBe(1);
  });

  describe.each(['get services', 'get cronjobs'])('if kubectl %s fails', (request) => {
    const statusAfter = (err: string) =>
      new FakeKubectl({ ...cluster(), [request]: { code: 1, err } }).run('status', 'cache');

    test('reports that the health is unknown', async () => {
      const { status, stdout } = await statusAfter('Error from server: etcdserver: request timed out');
      expect(stdout).toMatch(/request timed out.*longer --timeout/s);
      expect(status).toBe(2);
    });

    test('skips the check if the user lacks the permission', async () => {
      expect((await statusAfter('Error from server (Forbidden)')).status).toBe(0);
    });
  });

  test('takes the name and namespace from a file, and defaults to the current namespace', async () => {
    const standIn = new FakeKubectl(cluster(), { ...FILES, 'other.yaml': 'name: cache\n' });
    expect((await standIn.run('status', 'cache.yaml')).status).toBe(0);
    expect(standIn.calls[0]?.words.slice(0, 2)).toEqual(['--namespace', 'caches']);
    const before = standIn.calls.length;
    expect((await standIn.run('status', 'other.yaml')).status).toBe(0);
    expect(standIn.calls[before]?.words[0]).toBe('get');
  });

  test.each<[string, Parameters<typeof observed>[0], number]>([
    ['healthy', {}, 0],
    ['unhealthy', { servers: { 1: { linkUp: false } } }, 1],
    ['in an unknown state', { agents: { 1: null } }, 2],
  ])('sets the verdict and exit code for a topology that is %s', async (_, deviation, expected) => {
    const { status, stdout } = await new FakeKubectl(cluster(observed(deviation))).run('status', 'cache', '--json');
    expect(status).toBe(expected);
    expect(JSON.parse(stdout).verdict).toBe(['healthy', 'unhealthy', 'unknown'][expected]);
  });

  test('prints why the health is unknown', async () => {
    const nothing = new FakeKubectl({ [GET_PODS]: { out: '{"items":[]}' }, 'get --ignore-not-found': {} });
    expect(await nothing.run('status', 'cache')).toEqual({
      status: 2,
      stdout: '',
      stderr: "error: There is no topology 'cache' in this namespace. Use --namespace, or list all with status -A.\n",
    });
    const refused = new FakeKubectl({
      [GET_PODS]: { err: 'E1126 19:56:52.1 memcache.go:265] x\nThe connection was refused\n', code: 1 },
    });
    const { status, stdout } = await refused.run('status', 'cache', '--json');
    expect(status).toBe(2);
    expect(JSON.parse(stdout).error.message).toBe('kubectl get pods,statefulsets: The connection was refused');
  });

  test('times out on an agent that never replies', async () => {
    const standIn = new FakeKubectl({ ...cluster(), 'exec cache-1 ': { hang: true } });
    const begin = performance.now();
    const { status, stdout } = await standIn.run('status', 'cache', '--timeout', '3s');
    expect(status).toBe(2);
    expect(stdout).toContain('The agent of cache-1 did not report its status: no reply in 3 s.');
    // 3 s for the agent; the rest is for a busy machine.
    expect(performance.now() - begin).toBeLessThan(20_000);
  });

  test.each([
    { late: [0, 1, 2], nodes: ['a', 'b', 'c'], status: 0 },
    { late: [0, 1, 2], nodes: ['a', 'a', 'a'], status: 0 },
    { late: [1], nodes: ['a', 'a', 'a'], status: 0 },
    { late: [1], nodes: ['a', 'b', 'c'], status: 2 },
  ])('waits longer for slow agents, unless a lost node explains them: %j', { tags: 'slow' }, async (one) => {
    const answers = cluster(observed({ pods: one.nodes.map((node) => ({ node })) }));
    const slow = one.late.map((i) => `exec cache-${i} `).map((key) => [key, [{ hang: true }, answers[key]]]);
    const { status } = await new FakeKubectl({ ...answers, ...Object.fromEntries(slow) }).run('status', 'cache');
    expect(status).toBe(one.status);
  });

  test('--watch prints only changes, until Ctrl-C', async () => {
    const standIn = new FakeKubectl(cluster());
    const { child, ended, printed } = standIn.start('status', 'cache', '--watch');
    // Each refresh begins by listing the pods, so two refreshes have finished when the third list is requested.
    await until(() => standIn.calls.filter(({ words }) => words.join(' ').startsWith(GET_PODS)).length > 2);
    standIn.answers = cluster(observed({ servers: { 1: { linkUp: false } } }));
    await until(() => printed().includes('unhealthy'));
    child.kill('SIGINT');
    const { status, stdout } = await ended;
    expect(status).toBe(130);
    expect(stdout.match(/cache: healthy/g)).toHaveLength(1);
  });

  test('-A prints one line for each topology, and fails if one is unhealthy', async () => {
    const set = (namespace: string) => ({
      metadata: { name: 'cache', namespace, labels: labelsOf('cache', 'server') },
    });
    const all = { 'get statefulsets,services': { out: json({ items: [set('shop'), set('blog'), set('shop')] }) } };
    const standIn = new FakeKubectl({ ...all, ...cluster(observed({ servers: { 1: { linkUp: false } } })) });
    const { status, stdout } = await standIn.run('status', '-A');
    expect(stdout.split('\n')).toEqual([
      'NAMESPACE  NAME   STATUS     MASTER   SERVERS  LIBRARY  CAUSE',
      'blog       cache  unhealthy  cache-0  2/3      1.2.3    Replica cache-1 is not connected to cache-0.',
      'shop       cache  unhealthy  cache-0  2/3      1.2.3    Replica cache-1 is not connected to cache-0.',
      '',
    ]);
    expect(status).toBe(1);
  });

  test("rejects a namespace that differs from the file's", async () => {
    const standIn = new FakeKubectl({}, FILES);
    const { status, stderr } = await standIn.run('status', 'cache.yaml', '-n', 'elsewhere');
    expect({ status, stderr: stderr.split('\n')[0] }).toEqual({
      status: 64,
      stderr: "--namespace is 'elsewhere', but cache.yaml sets 'caches'. Remove --namespace.",
    });
    expect(standIn.calls).toEqual([]);
  });
});

/** Whether util-linux `script` is available to provide a terminal. */
const canHaveTerminal = spawnSync('script', ['--version']).stdout?.includes('util-linux') ?? false;

describe.skipIf(!canHaveTerminal)('on a terminal', () => {
  const shown = (environment: Record<string, string>) => {
    const standIn = new FakeKubectl(cluster());
    const command = `${process.execPath} ${MAIN} status cache`;
    const { status, stdout } = spawnSync('script', ['--quiet', '--return', '--command', command, '/dev/null'], {
      env: { ...process.env, ...standIn.environment, TERM: 'xterm', ...environment },
      encoding: 'utf8',
    });
    return { status, text: stdout.replaceAll('\r', '') };
  };

  test('the verdict is coloured unless NO_COLOR is set or the terminal is dumb', () => {
    const { status, text } = shown({ NO_COLOR: '' });
    expect(status).toBe(0);
    expect(text).toContain('\x1b[32mhealthy\x1b[0m');
    expect(shown({ NO_COLOR: '1' }).text).toMatch(/^cache: healthy; cache-0 is master\n/);
    expect(shown({ NO_COLOR: '', TERM: 'dumb' }).text).not.toContain('\x1b');
  });
});

test('reports a missing kubectl', async () => {
  const { run } = await import('./command.js');
  const { status, stderr } = run(['status', 'cache'], { env: { KUBECTL: 'no-such-program' } });
  expect({ status, stderr }).toEqual({
    status: 2,
    stderr: "error: The program 'no-such-program' was not found. Install kubectl, or set KUBECTL to its path.\n",
  });
});

const REPORT = {
  report: 'redis-sentinel-verification',
  version: 1,
  topology: 'cache',
  verdict: 'unhealthy',
  exitCode: 1,
  milliseconds: 1500,
  checks: [{}, {}],
};
const LOG = [
  { event: 'check', message: 'ok    ping   all answer' },
  { event: 'check', message: 'FAIL  quorum found 1' },
  { event: 'report', message: '', report: REPORT },
]
  .map((event) => `${JSON.stringify(event)}\n`)
  .join('');
const run = (phase: string, more: object = {}) => ({
  out: JSON.stringify({
    items: [
      { kind: 'Job', metadata: {}, spec: {} },
      { kind: 'Pod', metadata: { name: 'first' }, spec: {}, status: { phase, ...more } },
    ],
  }),
});
const MOUNTED = verificationOf({ name: 'cache' })
  .needs.concat({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'cache-internal-auth' } })
  .map(({ kind, metadata }) => ({ kind, metadata, data: { verification: 'eA==' } }));
const VERIFY: Answers = {
  ...cluster(),
  'get --ignore-not-found': { out: json({ items: MOUNTED }) },
  'get networkpolicy/': { out: '' },
  'create -f -': { out: 'created' },
  'get jobs,pods': [run('Pending'), run('Running')],
  'logs --follow pod/': { out: LOG },
  'delete ': {},
};

describe('verify', () => {
  const kinds = (text = '') => (JSON.parse(text).items as KubeObject[]).map(({ kind }) => kind);

  test('creates the Job and its dependencies, prints its log, deletes them, and returns its exit code', async () => {
    const standIn = new FakeKubectl(VERIFY, FILES);
    const { status, stdout, stderr } = await standIn.run('verify', 'cache.yaml');
    expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
    expect(stdout.split('\n')).toEqual([
      expect.stringMatching(/^created job\/cache-verify-[0-9a-f]{8}$/),
      'wait  pod            The pod is starting.',
      'ok    ping   all answer',
      'FAIL  quorum found 1',
      'cache: unhealthy, 2 checks in 1.5 s',
      '',
    ]);
    const created = standIn.calls.find(({ stdin }) => stdin)?.stdin;
    expect([...new Set(kinds(created))].sort()).toEqual(['ConfigMap', 'Job', 'NetworkPolicy']);
    const deleted = standIn.calls.at(-1)?.words.join(' ');
    expect(deleted).toMatch(
      /^--namespace caches delete job\/cache-verify-[0-9a-f]{8} networkpolicy\/cache-verify (configmap\/cache-verify-[0-9a-f]{8} )+--ignore-not-found --wait=false$/,
    );
  });

  test("waits for the rollout of the StatefulSet in the cluster, not for the file's revision", async () => {
    const listing = JSON.parse((VERIFY['get pods,statefulsets'] as { out: string }).out);
    const { spec } = listing.items.find(({ kind }: KubeObject) => kind === 'StatefulSet');
    spec.template = { ...spec.template, metadata: { annotations: { [REVISION_ANNOTATION]: 'cache-applied' } } };
    const standIn = new FakeKubectl({ ...VERIFY, 'get pods,statefulsets': { out: json(listing) } }, FILES);
    await standIn.run('verify', 'cache.yaml');
    const job = JSON.parse(standIn.calls.find(({ stdin }) => stdin)?.stdin ?? '').items.at(-1);
    expect(job.spec.template.metadata.annotations).toEqual({ [VERIFIES_ANNOTATION]: 'cache-applied' });
  });

  test('neither creates nor deletes objects that already exist', async () => {
    const { needs } = verificationOf({ name: 'cache' });
    const there = needs.map(({ kind, metadata }) =>
      kind === 'ConfigMap' ? `configmap/${metadata.name}` : `networkpolicy.networking.k8s.io/${metadata.name}`,
    );
    const standIn = new FakeKubectl({ ...VERIFY, 'get networkpolicy/': { out: `${there.join('\n')}\n` } }, FILES);
    await standIn.run('verify', 'cache.yaml');
    expect(kinds(standIn.calls.find(({ stdin }) => stdin)?.stdin)).toEqual(['Job']);
    expect(standIn.calls.at(-1)?.words.filter((word) => word.includes('/'))).toEqual([expect.stringMatching(/^job\//)]);
  });

  test('--json prints only the report, and --keep keeps the Job', async () => {
    const standIn = new FakeKubectl(VERIFY, FILES);
    const { status, stdout } = await standIn.run('verify', 'cache.yaml', '--json', '--keep');
    expect(status).toBe(1);
    expect(JSON.parse(stdout)).toEqual(REPORT);
    expect(standIn.calls.some(({ words }) => words.includes('delete'))).toBe(false);
  });

  test('with a topology name, reruns the newest Job in the cluster', async () => {
    const jobs = ['2026-01-01T00:00:00Z', '2026-02-01T00:00:00Z'].map((creationTimestamp) => {
      const job = structuredClone(verificationOf({ name: 'cache' }).job) as KubeObject & Record<string, never>;
      return { ...job, metadata: { ...job.metadata, creationTimestamp, uid: 'x' }, status: { failed: 1 } };
    });
    const standIn = new FakeKubectl({ ...VERIFY, 'get jobs,statefulsets': { out: JSON.stringify({ items: jobs }) } });
    expect((await standIn.run('verify', 'cache')).status).toBe(1);
    const [job] = JSON.parse(standIn.calls.find(({ stdin }) => stdin)?.stdin ?? '').items;
    expect(Object.keys(job).sort()).toEqual(['apiVersion', 'kind', 'metadata', 'spec']);
    expect(job.spec.template.spec).toEqual((jobs[1] as unknown as JobObject).spec.template.spec);
  });

  test.each([
    ['cache.yaml', [], { MODE: 'verify' }, 0],
    ['cache', [], { MODE: 'verify' }, 0],
    ['cache', ['--drill', 'switchover'], { MODE: 'switchover', DRILL_LIMIT: '20' }, 0],
    ['cache.yaml', ['--drill', 'observe'], { MODE: 'observe' }, 300],
  ])('runs a drill only if the command asks for it: %s %j', async (operand, flags, expected, addedSeconds) => {
    const drill = Drill.switchover({ limit: Duration.seconds(20) });
    const deployed = verificationOf({ name: 'cache', verification: { drill } }).job;
    const standIn = new FakeKubectl(
      { ...VERIFY, 'get jobs,statefulsets': { out: json({ items: [deployed] }) } },
      { 'cache.yaml': 'verification: { drill: { switchover: { limit: 20s } } }\n' },
    );
    await standIn.run('verify', operand, ...flags);
    const spec: JobSpec = JSON.parse(standIn.calls.find(({ stdin }) => stdin)?.stdin ?? '').items.at(-1).spec;
    const env = spec.template.spec?.containers[0]?.env?.filter(({ name }) => /^(MODE|DRILL_LIMIT)$/.test(name)) ?? [];
    expect(Object.fromEntries(env.map(({ name, value }) => [name, value]))).toEqual(expected);
    const { activeDeadlineSeconds = 0 } = deployed.spec as JobSpec;
    expect(spec.activeDeadlineSeconds).toBeGreaterThanOrEqual(activeDeadlineSeconds + addedSeconds);
  });

  test('fails if there is no Job to rerun', async () => {
    const { status, stderr } = await new FakeKubectl({ 'get jobs,statefulsets': { out: '{"items":[]}' } }).run(
      'verify',
      'cache',
    );
    expect(status).toBe(2);
    expect(stderr).toMatch(/^error: There is no verification Job of 'cache' .* Set 'verification: true'/);
  });

  test('reports unknown health if the Job finishes without a report', async () => {
    const failed = {
      conditions: [{ type: 'Failed', status: 'True', message: 'Job was active longer than specified deadline' }],
    };
    const ended = { out: JSON.stringify({ items: [{ kind: 'Job', metadata: {}, spec: {}, status: failed }] }) };
    const standIn = new FakeKubectl({ ...VERIFY, 'get jobs,pods': ended, 'logs --follow pod/': { code: 1 } }, FILES);
    const { status, stdout } = await standIn.run('verify', 'cache.yaml');
    expect(status).toBe(2);
    expect(stdout).toMatch(/cache: health unknown: Job was active longer than specified deadline\n$/);
  });

  test('reports a missing Secret at once, and creates no Job', async () => {
    const standIn = new FakeKubectl({ ...VERIFY, 'get --ignore-not-found': {} }, FILES);
    const { status, stdout } = await standIn.run('verify', 'cache.yaml');
    expect(stdout).toMatch(
      /^FAIL {2}objects +Secret cache-internal-auth is missing.\n +to fix: kubectl -n caches create secret/,
    );
    expect(status).toBe(1);
    expect(standIn.calls.some(({ words }) => words.includes('create'))).toBe(false);
  });

  test('continues with the next pod if the first one is evicted', async () => {
    const evicted = run('Failed', { conditions: [{ type: 'DisruptionTarget', status: 'True' }] });
    const replaced = { out: run('Running').out.replace('first', 'second') };
    const interrupted = { event: 'report', message: '', report: { ...REPORT, verdict: 'unknown', exitCode: 2 } };
    const answers = {
      'logs --follow pod/first': { out: `${json(interrupted)}\n` },
      ...VERIFY,
      'get jobs,pods': [run('Running'), evicted, replaced],
    };
    const { status, stdout } = await new FakeKubectl(answers, FILES).run('verify', 'cache.yaml');
    expect(stdout).toContain('FAIL  quorum found 1');
    expect(status).toBe(1);
  });

  test('resumes an interrupted log without repeating lines', async () => {
    const [first = ''] = LOG.split('\n');
    const standIn = new FakeKubectl(
      { ...VERIFY, 'logs --follow pod/': [{ out: `${first}\n`, code: 1 }, { out: LOG }] },
      FILES,
    );
    const { stdout } = await standIn.run('verify', 'cache.yaml');
    expect(stdout.split('\n').filter((line) => line === JSON.parse(first).message)).toHaveLength(1);
    expect(stdout).toContain('unhealthy, 2 checks');
  });

  test.each(['SIGINT', 'SIGTERM'] as const)('%s deletes the Job and exits', async (signal) => {
    const standIn = new FakeKubectl({ ...VERIFY, 'logs --follow pod/': { out: 'ok    ping\n', hang: true } }, FILES);
    const { child, ended, printed } = standIn.start('verify', 'cache.yaml');
    await until(() => printed().includes('ping'));
    child.kill(signal);
    const { status } = await ended;
    expect(status).toBe(signal === 'SIGINT' ? 130 : 143);
    expect(standIn.calls.at(-1)?.words).toContain('delete');
  });

  test("prints kubectl's error if the Job cannot be created", async () => {
    const standIn = new FakeKubectl({ ...VERIFY, 'create -f -': { err: 'forbidden\n', code: 1 } }, FILES);
    expect(await standIn.run('verify', 'cache.yaml')).toMatchObject({
      status: 2,
      stderr: 'error: kubectl create -f: forbidden\n',
    });
  });
});

test('verify runs the same Job as synth, with a new name and without controller labels', () => {
  const props = { name: 'cache', verification: true };
  const { objects } = topologyManifest({ name: 'cache', file: '', props });
  const emitted = objects.find(({ kind }) => kind === 'Job') as JobObject;
  const ofController = { 'controller-uid': '1', 'batch.kubernetes.io/job-name': 'x' };
  const inCluster = structuredClone(emitted);
  inCluster.spec.selector = { matchLabels: ofController };
  Object.assign(inCluster.spec.template.metadata.labels, ofController);
  const job = anotherRun(inCluster, 'cache', '0123abcd') as JobObject;
  expect(job.metadata.name).toBe('cache-verify-0123abcd');
  expect(job.metadata).not.toHaveProperty('annotations');
  expect(job.spec.selector).toBeUndefined();
  expect(job.spec.template.spec).toEqual(emitted.spec.template.spec);
  const { 'cdk8s-redis-sentinel/run': by, ...labels } = job.spec.template.metadata.labels;
  expect(by).toBe('cache-verify-0123abcd');
  expect(labels).toEqual(emitted.spec.template.metadata.labels);
});

type JobObject = Resource<JobSpec & { template: { metadata: { labels: Record<string, string> } } }>;

async function until(condition: () => boolean): Promise<void> {
  const end = performance.now() + 30_000;
  while (!condition()) {
    if (performance.now() > end) throw new Error(`not in 30 s: ${condition}`);
    await sleep(20);
  }
}

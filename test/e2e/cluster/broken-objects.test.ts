// @module-tag long
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Evaluation } from '../../../src/cli/status/evaluation.js';
import type { VerificationReport } from '../../../src/contract/verification.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { Deployment } from './support/deployment.js';
import { Shell } from './support/documented.js';
import type { KubeObject, Pod } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { rcloneConfig, startStore } from './support/store.js';
import { Pending, until } from './support/wait.js';

const FILE = `
memory: 256Mi
auth: { secret: { name: cache-auth } }
access: { master: true, read: true }
verification: true
migrateTo: { server: nowhere }
backup:
  schedule: "0 3 * * *"
  to: s3:bucket/redis
  continuous: true
  egress: [{ to: [{ namespaceSelector: {} }], ports: [{ protocol: TCP, port: 9000 }] }]
`;
const manifest = RenderedTopology.from(objectsOf(FILE) as unknown as KubeObject[], 'cache');
const idOf = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.name}`;
/** A Job's ConfigMaps are only needed while it runs. */
const isOfJob = ({ kind, metadata }: KubeObject) =>
  kind === 'Job' ||
  (kind === 'ConfigMap' && /^(verification|secret)$/.test(metadata.labels?.['app.kubernetes.io/component'] ?? ''));

let topology: Deployment;
let shell: Shell;

const kubectl = (...words: string[]) => topology.kubectl.run(words);

beforeAll(async () => {
  topology = await Deployment.create(manifest, 'broken');
  await startStore(topology.kubectl);
  shell = new Shell(topology.kubectl.namespace, { 'cache.yaml': FILE });
  await kubectl(
    'create',
    'secret',
    'generic',
    'cache-backup',
    `--from-literal=rclone.conf=${rcloneConfig(topology.kubectl)}`,
  );
  await topology.apply();
  // A new topology with `migrateTo` starts read-only.
  await shell.until('cdkrs recover cache --writable --yes', /as announced|is the master/);
  await topology.ready(180);
  // The archiver takes the first backup, so that every run meets its pause between two backups.
  await shell.until('cdkrs status cache', /recovery window: \d/);
  await shell.must('cdkrs backup cache');
  await healthy();
});

afterAll(() => topology?.delete());

async function status() {
  const { code, text } = await shell.run('cdkrs status cache --json --timeout 30s');
  const { findings } = JSON.parse(text) as Evaluation;
  return { code, causes: findings.filter(({ kind }) => kind !== 'warning').map(({ message }) => message) };
}

async function verify(timeout = '60s') {
  const { code, text } = await shell.run(`cdkrs verify cache --json --timeout ${timeout}`);
  const { checks } = JSON.parse(text) as VerificationReport;
  return { code, causes: checks.filter(({ verdict }) => verdict !== 'healthy').map(({ found }) => found) };
}

/** @param mayHaveGap whether all servers may have stopped. The archiver's next backup can then be ten minutes away. */
function healthy(mayHaveGap = false): Promise<true> {
  return until('status is healthy', 180, async () => {
    const { code, causes } = await status();
    const needsBackup = causes.some((cause) => cause.includes('waiting for a backup'));
    if (mayHaveGap && needsBackup) await shell.must('cdkrs backup cache');
    return code === 0 || new Pending(causes.join(' '));
  });
}

/** Requires the same single cause from both commands, and then restores the object with its ClusterIP and data. */
async function expectCause(id: string, breakIt: (reference: string) => Promise<unknown>, cause: string): Promise<void> {
  const [kind = '', name = ''] = id.split(' ');
  const { status: _, metadata, ...body } = await topology.kubectl.get<KubeObject>(kind, name);
  await breakIt(`${kind}/${name}`);
  try {
    const expected = { code: 1, causes: [cause] };
    expect(await Promise.all([status(), verify()])).toEqual([expected, expected]);
  } finally {
    const { labels, annotations } = metadata;
    await kubectl(
      'delete',
      kind,
      name,
      '--ignore-not-found',
      `--cascade=${kind === 'StatefulSet' ? 'orphan' : 'background'}`,
    );
    await topology.kubectl.create([{ ...body, metadata: { name, labels, annotations } } as KubeObject]);
    if (kind === 'Deployment' || kind === 'StatefulSet') await healthy(kind === 'StatefulSet');
  }
}

it('an intact topology passes the verification, also through its proxies', async () => {
  expect(await shell.must('cdkrs verify cache')).toMatch(/ok +services +.*cache-master:6379, cache-read:6379/);
});

it('the Secret has the wrong key', () =>
  expectCause(
    'Secret cache-auth',
    (reference) => kubectl('patch', reference, '-p', '{"data":{"password":null,"pass":"eA=="}}'),
    'Secret cache-auth has no value for the key password.',
  ));

it('the master Service routes to the wrong port, which only a new connection shows', async () => {
  await healthy();
  const route = (port: string) =>
    kubectl('patch', 'service/cache-master', '-p', `{"spec":{"ports":[{"port":6379,"targetPort":${port}}]}}`);
  await route('1');
  try {
    expect(await status()).toEqual({
      code: 1,
      causes: [expect.stringMatching(/to Service cache-master, port 6379, failed/)],
    });
    expect(await verify('10s')).toEqual({ code: 1, causes: [expect.stringMatching(/^cache-master:6379: /)] });
  } finally {
    await route('"master"');
  }
});

it('the verification survives the eviction of its pod', async () => {
  await kubectl('patch', 'service/cache-read', '-p', '{"spec":{"ports":[{"port":6379,"targetPort":1}]}}');
  const result = verify('120s');
  const { metadata } = await until('the pod of the verification', 60, async () => {
    const pods = await topology.kubectl.list<Pod>('pods', 'cdk8s-redis-sentinel/run');
    return (
      pods.find((pod) => pod.status.phase === 'Running' && !pod.metadata.deletionTimestamp) ??
      new Pending('none is running')
    );
  });
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: metadata.name } };
  const path = `/api/v1/namespaces/${topology.kubectl.namespace}/pods/${metadata.name}/eviction`;
  await topology.kubectl.run(['create', '--raw', path, '-f', '-'], { stdin: JSON.stringify(eviction) });
  await kubectl('wait', '--for=delete', `pod/${metadata.name}`);
  await kubectl('patch', 'service/cache-read', '-p', '{"spec":{"ports":[{"port":6379,"targetPort":"read"}]}}');
  expect(await result).toEqual({ code: 0, causes: [] });
});

it.each(['Deployment cache-proxy', 'Deployment cache-archive', 'Deployment cache-mover', 'StatefulSet cache'])(
  '%s is scaled to zero',
  (id) => expectCause(id, (reference) => kubectl('scale', reference, '--replicas=0'), `${id} is scaled to 0.`),
);

const SECRETS = ['Secret cache-auth', 'Secret cache-backup', 'Secret cache-backup-auth'];

it.each([...manifest.objects.filter((object) => !isOfJob(object)).map(idOf), ...SECRETS].reverse())(
  '%s is deleted',
  (id) => {
    const cascade = id.startsWith('StatefulSet') ? 'orphan' : 'foreground';
    return expectCause(id, (reference) => kubectl('delete', reference, `--cascade=${cascade}`), `${id} is missing.`);
  },
);

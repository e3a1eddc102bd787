import { describe, expect, test } from 'vitest';
import { clusterChanges } from '../../../../src/cli/diff/objects.js';
import type { KubeObject } from '../../../../src/cli/shared/kubernetes.js';
import { SCRAPED_YAML } from '../../constructs/scraped.js';
import { type Answers, FakeKubectl } from '../support/fake-kubectl.js';
import { objectsOf } from './topologies.js';

const list = (items: readonly KubeObject[]) => ({ out: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });
const backup = (more: string) => `backup: { schedule: "0 3 * * *", to: "s3:bucket/cache", ${more} }\n`;

/** Runs `diff --cluster`. Without `running`, the topology is new. */
async function diff(text: string, running: string | undefined, more: Answers = {}) {
  const live = running === undefined ? [] : objectsOf(running);
  const listed = live.filter(({ kind }) =>
    /^(StatefulSet|Deployment|CronJob|Service|ConfigMap|NetworkPolicy)$/.test(kind),
  );
  const answers = { 'get -f': list(live), 'get ': list(listed), create: {}, ...more };
  const kubectl = new FakeKubectl(answers, { 'cache.yaml': text || 'memory: 1Gi' });
  const { status, stdout } = await kubectl.run('diff', 'cache.yaml', '--cluster');
  return { status, text: stdout.replaceAll(/\s+/g, ' '), calls: kubectl.calls };
}

describe('diff --cluster compares every object', () => {
  test('and reports the end of the backups', async () => {
    const { status, text } = await diff('', backup(''));
    expect(text).toMatch(/danger This weakens the backups: no more backups.* are removed: .*CronJob cache-backup/);
    expect(status).toBe(3);
  });

  test.each([
    [backup('keep: 1'), backup('keep: 14'), 'CronJob cache-backup'],
    [backup('keep: 1'), `${backup('keep: 14')}redisConfig: { hz: 20 }`, 'CronJob cache-backup'],
    [backup('keep: 30, keepDaily: 7'), backup('keep: 30'), 'CronJob cache-backup'],
    [
      `${SCRAPED_YAML}metrics: { monitor: { interval: 10s } }`,
      `${SCRAPED_YAML}metrics: { monitor: { interval: 20s } }`,
      'PodMonitor cache',
    ],
    ['verification: true', 'verification: { drill: switchover }', 'Job cache-verify-'],
  ])('from %j to %j', async (running, text, object) => {
    expect(await diff(text, running)).toMatchObject({ status: 1, text: expect.stringContaining(object) });
  });

  test('and exits with 2 if it cannot read one kind', async () => {
    const text = backup('keep: 14');
    const readable = list(objectsOf(text).filter(({ kind }) => kind !== 'CronJob'));
    const result = await diff(text, text, { 'get -f': { ...readable, err: 'cronjobs is forbidden\n', code: 1 } });
    expect(result).toMatchObject({ status: 2, text: expect.stringMatching(/^cache: not all .*cronjobs is forbidden/) });
  });

  const object = (spec: object, metadata = {}): KubeObject => ({
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'a', ...metadata },
    spec,
  });
  const SPEC = { containers: [{ name: 'a', cpu: '0.5', env: [], tty: false }] };
  const stored = (more = {}) => ({ suspend: false, containers: [{ name: 'a', cpu: '500m', ...more }] });
  const lastApplied = (more: object) => ({
    annotations: {
      'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(object(stored(more))).replace(
        '"suspend":false,',
        '',
      ),
    },
  });
  const fieldsV1 = {
    'f:metadata': { 'f:labels': { 'f:app.kubernetes.io/name': {} } },
    'f:spec': { 'f:containers': { 'k:{"name":"a"}': { 'f:workingDir': {} } } },
  };
  test.each([
    ['defaults and reformatted quantities', object(stored({ workingDir: '/' }), lastApplied({})), []],
    [
      'the empty annotations that kubectl records',
      object(stored(), {
        annotations: {
          'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(object(SPEC, { annotations: {} })),
        },
      }),
      [],
    ],
    ["a GitOps tool's label", object(stored(), { labels: { 'kustomize.toolkit.fluxcd.io/name': 'a' } }), []],
    [
      'a field that kubectl has applied',
      object(stored({ workingDir: '/' }), lastApplied({ workingDir: '/' })),
      ['CronJob a'],
    ],
    [
      'a field of a server-side apply',
      object(stored({ workingDir: '/' }), { managedFields: [{ operation: 'Apply', fieldsV1 }] }),
      ['CronJob a'],
    ],
  ])('with a live object that also has %s', (_, live, changed) => {
    expect(clusterChanges([live], [object(SPEC)], true)).toEqual({ new: [], changed, gone: [] });
  });

  test.each([
    ['port', 'TCP', []],
    ['containerPort', 'TCP', []],
    ['port', 'UDP', ['CronJob a']],
  ])('with a %s that was applied with the protocol %s, as Flux adds it', (key, protocol, changed) => {
    const port = { [key]: 6379, protocol };
    const owned = { ...fieldsV1, 'f:spec': { 'f:ports': { [`k:${JSON.stringify(port)}`]: { 'f:protocol': {} } } } };
    const live = object({ ports: [port] }, { managedFields: [{ operation: 'Apply', fieldsV1: owned }] });
    expect(clusterChanges([live], [object({ ports: [{ [key]: 6379 }] })], true).changed).toEqual(changed);
  });

  test('but ignores a finished Job that has been deleted', () => {
    const objects = objectsOf('verification: true');
    const live = objects.filter(({ kind }) => kind !== 'Job');
    expect(clusterChanges(live, objects, true)).toEqual({ new: [], changed: [], gone: [] });
  });
});

describe('diff --cluster tries the pods in a dry run', () => {
  const refusal = (reason: string) => ({
    err: `Error from server (Forbidden): error when creating "STDIN": pods "cache-dry-run" is forbidden: ${reason}\n`,
    code: 1,
  });

  test.each([
    ['memory max limit to request ratio per Container is 1, but provided ratio is 2.000000', 'Raise resources.'],
    ['violates PodSecurity "restricted:latest": hostPath volumes', 'Correct pod.securityContext'],
    ['failed quota: team: must specify limits.cpu for: redis', 'Set defaultCpuLimit'],
  ])('and reports "%s"', async (reason, advice) => {
    for (const running of [undefined, '']) {
      const { status, text } = await diff('', running, { create: refusal(reason) });
      expect(text).toContain(`Kubernetes refuses the pods of the StatefulSet cache: ${reason} ${advice}`);
      expect(status).toBe(3);
    }
  });

  test('of CronJobs too, and without a ServiceAccount that the apply creates', async () => {
    const { calls } = await diff(backup(''), undefined, { create: refusal('serviceaccount "cache" not found') });
    const dryRuns = calls.filter(({ words }) => words[0] === 'create');
    expect(dryRuns.every(({ words }) => words.includes('--dry-run=server'))).toBe(true);
    const pods = dryRuns.map(({ stdin }) => JSON.parse(stdin ?? '')).filter(({ spec }) => !spec.serviceAccountName);
    expect(pods.map(({ metadata }) => metadata.name)).toEqual(
      expect.arrayContaining(['cache-dry-run', 'cache-backup-dry-run']),
    );
  });

  test('with the controller that a policy against bare pods requires', async () => {
    const { calls } = await diff(`${backup('')}access: { master: true }`, undefined);
    const pods = calls.filter(({ words }) => words[0] === 'create').map(({ stdin }) => JSON.parse(stdin ?? ''));
    const owners = pods.map(
      ({ metadata }) => metadata.ownerReferences?.find(({ controller }: { controller?: true }) => controller)?.kind,
    );
    expect(new Set(owners)).toEqual(new Set(['Job', 'ReplicaSet', 'StatefulSet']));
  });

  test.each([
    ['exceeded quota: team, requested: pods=1', /^cache: no change $/],
    ['User "ci" cannot create resource "pods"', /^cache: no change warning: The pods could not be tried/],
  ])('and does not blame a running topology for "%s"', async (reason, text) => {
    expect(await diff('', '', { create: refusal(reason) })).toMatchObject({
      status: 0,
      text: expect.stringMatching(text),
    });
  });
});

import { expect, test } from 'vitest';
import { labels, selector } from '../../../src/contract/names.js';
import { sha256 } from '../../../src/contract/release.js';
import { FakeKubectl } from './support/fake-kubectl.js';

const [OLD, NEW] = ['the-old-password-of-data', 'the-new-password-of-data'];
const json = (value: unknown) => ({ out: JSON.stringify(value) });
const list = (...items: object[]) => json({ items });

const secret = (name: string, values: Record<string, string>, changedAt = '2030-01-01T00:00:00Z') => ({
  kind: 'Secret',
  metadata: { name, namespace: 'data', managedFields: [{ time: changedAt }] },
  data: Object.fromEntries(Object.entries(values).map(([key, value]) => [key, btoa(value)])),
});
const workload = (spec: object, more: object = {}) => ({
  kind: 'Pod',
  metadata: { name: 'worker', namespace: 'data', creationTimestamp: '2030-01-02T00:00:00Z' },
  spec: { containers: [], ...spec },
  ...more,
});
const mounting = (key: string) => ({ volumes: [{ secret: { secretName: 'copy', items: [{ key }] } }] });
const importing = { containers: [{ envFrom: [{ secretRef: { name: 'copy' } }] }] };

/** Runs `revoke` on a topology whose only application is this one. */
async function revoke(application: object, copy: object, ...flags: string[]) {
  const server = { namespace: 'data', labels: labels('cache', 'server') };
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
  const set = {
    kind: 'StatefulSet',
    metadata: { name: 'cache', ...server },
    spec: { replicas: 1, template: { spec: { containers: [], volumes: [{ secret: { secretName: 'cache-auth' } }] } } },
    status: { replicas: 1, updatedReplicas: 1, availableReplicas: 1 },
  };
  const pod = {
    kind: 'Pod',
    metadata: { name: 'cache-0', ...server, labels: selector('cache', 'server') },
    spec: {},
    status,
  };
  const answers = {
    'get pods,statefulsets': list(set, pod),
    'get pods,cronjobs': list(application),
    'get statefulsets': list(set),
    'get secrets cache-auth': json(secret('cache-auth', { data: NEW })),
    'get secrets copy': json(copy),
    get: list(),
    'exec -i': [json({ acceptedFor: ['data'], successors: [sha256(NEW)] }), json({ acceptedFor: [] })],
  };
  const kubectl = new FakeKubectl(answers, { old: OLD });
  const { status: code, stderr } = await kubectl.run('revoke', 'cache', '--password-file', 'old', '--yes', ...flags);
  const commands = kubectl.calls.map(({ words }) => words.join(' ')).join('\n');
  expect(commands + stderr).not.toMatch(/the-(old|new)-password/);
  expect(commands).not.toContain('evict');
  return { code, stderr, isRevoked: commands.includes('revoke-password') };
}

test.each([
  ['mounts a stale copy', workload(mounting('data')), secret('copy', { data: OLD }), 'the Secret data/copy'],
  ['imports a URL with it', workload(importing), secret('copy', { URL: `redis://data:${OLD}@cache` }), 'data/worker'],
  [
    'is a CronJob',
    workload({}, { kind: 'CronJob', spec: { jobTemplate: { spec: { template: { spec: importing } } } } }),
    secret('copy', { data: OLD }),
    'data/worker',
  ],
  [
    'started before its copy changed',
    workload(mounting('data')),
    secret('copy', { data: NEW }, '2030-01-03T00:00:00Z'),
    'started with the old password: data/worker',
  ],
])('a password is revoked only by force if an application %s', async (_, application, copy, message) => {
  expect(await revoke(application, copy)).toEqual({
    code: 1,
    stderr: expect.stringContaining(message),
    isRevoked: false,
  });
  expect(await revoke(application, copy, '--force')).toMatchObject({ code: 0, isRevoked: true });
});

test.each([
  ['started after its copy changed', workload(mounting('data')), secret('copy', { data: NEW })],
  ['mounts only another key', workload(mounting('shop')), secret('copy', { data: OLD, shop: 'other' })],
  ['has finished', workload(mounting('data'), { status: { phase: 'Succeeded' } }), secret('copy', { data: OLD })],
])('a password is revoked if the application %s', async (_, application, copy) => {
  expect(await revoke(application, copy)).toMatchObject({ code: 0, isRevoked: true });
});

import { expect, test } from 'vitest';
import { selector } from '../../../src/contract/names.js';
import { type Answers, FakeKubectl } from './support/fake-kubectl.js';

const json = (value: unknown) => ({ out: JSON.stringify(value) });
const ACCEPTS = json({ acceptedFor: ['agent'], isRotating: true });
const REFUSES = json({ acceptedFor: [] });

/** Runs `revoke` on three pods, of which cache-1 gives these replies and the others refuse the password. */
async function revoke(replies: Answers[string], availableReplicas = 3, eviction = {}) {
  const labels = selector('cache', 'server');
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
  const pods = [0, 1, 2].map((ordinal) => ({
    kind: 'Pod',
    metadata: { name: `cache-${ordinal}`, labels },
    spec: {},
    status,
  }));
  const set = {
    kind: 'StatefulSet',
    metadata: { name: 'cache', labels },
    spec: { replicas: 3 },
    status: { replicas: 3, updatedReplicas: 3, availableReplicas },
  };
  const answers = {
    'get pods': json({ items: [set, ...pods] }),
    'exec -i cache-1': replies,
    'exec -i': REFUSES,
    create: eviction,
  };
  const kubectl = new FakeKubectl(answers, { old: 'the-old-secret\n' });
  const {
    status: code,
    stdout,
    stderr,
  } = await kubectl.run('revoke', 'cache', '--password-file', 'old', '--yes', '--timeout', '1s');
  expect(JSON.stringify([kubectl.calls.map(({ words }) => words), stdout, stderr])).not.toContain('the-old-secret');
  const evicted = kubectl.calls.flatMap(({ stdin }) => (stdin ? JSON.parse(stdin).metadata.name : []));
  return { code, stderr, evicted };
}

const failure = (message: string, evicted: string[] = []) => ({
  code: 1,
  stderr: expect.stringContaining(message),
  evicted,
});

test('replaces only the pods that accept the internal password', async () => {
  expect(await revoke([ACCEPTS, REFUSES])).toMatchObject({ code: 0, evicted: ['cache-1'] });
});

test('fails if a pod cannot be evicted, or its replacement accepts the password', async () => {
  expect(await revoke(ACCEPTS, 3, { code: 1 })).toEqual(failure('could not be evicted', ['cache-1']));
  expect(await revoke(ACCEPTS)).toEqual(failure('The new pod cache-1 accepts', ['cache-1']));
});

test('replaces no pod while one is unavailable, cannot be tested, or still uses the password', async () => {
  const isCurrent = json({ acceptedFor: ['default'], isCurrent: true });
  expect(await Promise.all([revoke(ACCEPTS, 2), revoke({ code: 1, err: 'no reply' }), revoke(isCurrent)])).toEqual([
    failure('Not all pods'),
    failure('cache-1: no reply'),
    failure('still the current one on cache-1'),
  ]);
});

test('does not take a mistyped password as proof', async () => {
  expect(await revoke(json({ acceptedFor: [], isRotating: true }))).toEqual(
    failure('another old password still works'),
  );
});

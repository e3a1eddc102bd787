import { describe, expect, test } from 'vitest';
import { isServerSet, matches, type Pod, type Workload } from '../../../src/cli/shared/kubernetes.js';
import { type Advice, describePodProblem, podChange } from '../../../src/cli/shared/pod-problem.js';
import { objectFindings } from '../../../src/cli/status/objects.js';
import { withRollout } from '../../../src/cli/status/update-findings.js';
import { CONDITION_LIST } from '../../../src/contract/condition-definitions.js';
import { objectsOf } from './diff/topologies.js';

const [EARLY, LATE] = ['2027-01-01T10:00:00Z', '2027-01-01T11:00:00Z'];

function statusOf(ready: string, since: string, isServerReady: boolean) {
  const conditions = [
    { type: 'Initialized', status: 'True', lastTransitionTime: EARLY },
    { type: 'Ready', status: ready, lastTransitionTime: since },
  ];
  return { conditions, containerStatuses: [{ name: 'redis', ready: isServerReady }] };
}

const STATES = {
  unscheduled: { conditions: [{ type: 'PodScheduled', status: 'False' }] },
  'never ready': statusOf('False', EARLY, false),
  ready: statusOf('True', LATE, true),
  'no longer ready': statusOf('False', LATE, false),
  'serving without its exporter': statusOf('False', EARLY, true),
  terminating: statusOf('False', EARLY, false),
  missing: undefined,
};
type State = keyof typeof STATES;

/** Returns the commands that follow a fix, while the pods are in these states. */
function commandsFor(...args: Parameters<typeof adviceFor>): string[] {
  return adviceFor(...args)
    .split('\n')
    .slice(2);
}

function adviceFor(states: readonly State[], advice: Advice = podChange('Lower `memory`.'), topology = ''): string {
  const pods = states.flatMap((state, i) => {
    const metadata = { name: `cache-${i}`, deletionTimestamp: state === 'terminating' ? LATE : undefined };
    const pod = { metadata, spec: { containers: [{ name: 'redis' }] }, status: STATES[state] };
    return state === 'missing' ? [] : [pod as Pod];
  });
  const objects = { inventory: [], unreadable: {}, found: objectsOf(topology), pods };
  const [finding] = withRollout('cache', [{ kind: 'error', message: '', ...advice }], objects);
  expect(finding).not.toHaveProperty('recreates');
  return finding?.fix ?? '';
}

const DELETE_UNREADY = `awk '{ split($2, ready, "/") } ready[1] < ready[2] { print $1 }' | xargs -r kubectl delete pod`;

describe('the advice to change a topology', () => {
  test.each<[State[], string?]>([
    [['never ready', 'unscheduled', 'unscheduled'], 'cache-0 cache-1 cache-2'],
    [['never ready', 'missing', 'missing'], 'cache-0'],
    [['ready', 'unscheduled', 'no longer ready'], 'cache-1'],
    [['unscheduled', 'serving without its exporter', 'ready'], 'cache-0'],
    [['ready', 'ready', 'unscheduled'], 'cache-2'],
    [['terminating', 'unscheduled', 'unscheduled'], 'cache-1 cache-2'],
    [['missing', 'missing', 'missing']],
  ])('deletes only the pods that have never served: %j', (states, deleted) => {
    expect(commandsFor(states)).toEqual([
      'kubectl apply --dry-run=client -f dist/cache/ &&',
      'kubectl delete statefulset cache --cascade=orphan &&',
      ...(deleted ? [`kubectl get pod ${deleted} --ignore-not-found --no-headers | ${DELETE_UNREADY} &&`] : []),
      'kubectl apply -f dist/cache/',
    ]);
  });

  test('deletes nothing if all pods have served', () => {
    expect(commandsFor(['no longer ready', 'ready', 'serving without its exporter'])).toEqual([]);
  });

  test('names the outage that the change would cause', () => {
    expect(adviceFor(['unscheduled', 'ready', 'ready'])).toContain('Writes would then fail until cache-2 is back');
    expect(adviceFor(['ready', 'ready', 'unscheduled'])).not.toContain('fail');
  });

  test.each<[string, State[], string?]>([
    [
      'profile: cache\nservers: 2\nsentinels: { separate: { count: 3 } }',
      ['unscheduled', 'ready'],
      'in a rolling update',
    ],
    ['profile: cache\nservers: 2\nsentinels: { separate: { count: 3 } }', ['ready', 'unscheduled'], 'if it stops'],
    ['profile: async\npersistence: none', ['unscheduled', 'unscheduled', 'ready'], 'in a rolling update'],
    ['profile: cache', ['unscheduled', 'ready', 'ready']],
    ['', ['unscheduled', 'unscheduled', 'ready']],
  ])('names the loss of the only copy: %j with the pods %j', (topology, states, when) => {
    expect(/All data is lost (in a rolling update|if it stops)/.exec(adviceFor(states, undefined, topology))?.[1]).toBe(
      when,
    );
  });

  test("deletes only the topology's own unbound volumes, and only for a wrong StorageClass", () => {
    const states: State[] = ['unscheduled', 'unscheduled', 'unscheduled'];
    const advice = describePodProblem('cache-0', {
      kind: 'without-node',
      why: 'unbound immediate PersistentVolumeClaims',
    });
    expect(advice.fix).toContain('kubectl describe pvc data-cache-0 ');
    expect(commandsFor(states, advice).filter((command) => command.includes('pvc'))).toEqual([
      expect.stringMatching(
        /^kubectl get pvc -l app.kubernetes.io\/name=redis-sentinel,app.kubernetes.io\/instance=cache .*"Pending"/,
      ),
    ]);
    expect(adviceFor(states, podChange(advice.fix))).not.toContain('delete pvc');
  });

  test('is added only to the conditions that keep a pod from starting', () => {
    const recreating = CONDITION_LIST.filter(([, { recreates }]) => recreates);
    expect(recreating.map(([type]) => type).sort()).toEqual([
      'LauncherUnreachable',
      'VolumeNotWritable',
      'VolumeTooNew',
    ]);
  });

  test('is not added to a fix that only names a key', () => {
    expect(commandsFor(['unscheduled', 'unscheduled', 'unscheduled'], { fix: 'Check `memory`.' })).toEqual([]);
  });
});

test.each([
  ['required', true],
  ['preferred', false],
  ['{ nodes: preferred, zones: required }', false],
])('a pod with the default spread repels a pod with the spread %s: %s', (spread, isRepelled) => {
  const templateOf = (text: string) => (objectsOf(text).find(isServerSet) as Workload).spec.template;
  const [term] = templateOf('').spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  expect(matches(term?.labelSelector, templateOf(`spread: ${spread}`).metadata?.labels)).toBe(isRepelled);
});

describe('a generated Secret that is missing', () => {
  const found = objectsOf('auth: none');
  const exited = (exitCode: number, message?: string) => ({
    containerStatuses: [{ name: 'create-secret', state: { terminated: { exitCode, message, reason: 'OOMKilled' } } }],
  });
  const FAILED = exited(1, '{"event":"failed","message":"the request timed out"}\n');
  const NO_IMAGE = { containerStatuses: [{ name: 'create-secret', state: { waiting: { reason: 'ErrImagePull' } } }] };

  test.each([
    [
      'failed',
      [FAILED],
      /its Job failed: the request timed out\.$/,
      /create secret generic cache-internal-auth(?=.*password=)(?=.*verification=)(?=.*owner=)/,
    ],
    ['failed, and runs again', [FAILED, {}], /its Job failed/, /run it again/],
    ['was killed', [exited(137)], /its Job failed: OOMKilled/, /run it again/],
    ['has no image', [NO_IMAGE], /the pod of its Job cannot start.*ErrImagePull/, /`images`/],
    ['succeeded after a failure', [FAILED, exited(0)], /is missing\.$/, /^Generate a new password/],
  ])('is explained by a Job that %s', (_, statuses, message, fix) => {
    const pods = statuses.map((status, i) => {
      const metadata = { name: `cache-auth-${i}`, creationTimestamp: String(i) };
      return { metadata, spec: { serviceAccountName: 'cache-internal-auth' }, status } as Pod;
    });
    const inventory = [{ kind: 'Role', name: 'cache-internal-auth' }];
    expect(objectFindings('cache', { inventory, found, unreadable: {}, pods })).toMatchObject([
      { message: expect.stringMatching(message), fix: expect.stringMatching(fix) },
    ]);
  });
});

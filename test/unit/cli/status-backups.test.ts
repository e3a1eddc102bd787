import { expect, test } from 'vitest';
import type { ArchiveStatus } from '../../../src/contract/backup.js';
import { type Component, labels as labelsOf } from '../../../src/contract/names.js';
import { EVENTS, memberAnswers } from './support/backup-cluster.js';
import { type Answers, FakeKubectl } from './support/fake-kubectl.js';

const ago = (hours: number) => new Date(Date.now() - hours * 3_600_000 - 30_000).toISOString();
const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ kind, name }] });
const WINDOW = { from: '2026-12-22T03:00:04Z', to: '2026-12-22T14:05:00Z' };

interface Run {
  readonly of?: 'backup' | 'restore-test';
  readonly hoursAgo: number;
  readonly condition?: object;
  /** The state of the container. Undefined if the pod was deleted. */
  readonly state?: object;
}

const complete = { type: 'Complete', status: 'True' };
const failed = { type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded' };
const exited = (exitCode: number, event: object) => ({ terminated: { exitCode, message: JSON.stringify(event) } });
const GOOD: Run = { hoursAgo: 5, condition: complete, state: exited(0, EVENTS.taken) };
const TESTED: Run = { of: 'restore-test', hoursAgo: 6, condition: complete };
const DENIED = exited(1, { event: 'failed', message: 'Access was denied.' });

function status(runs: readonly Run[], archive: ArchiveStatus = { window: WINDOW }, more: Answers = {}) {
  const members = memberAnswers('active');
  const { items } = JSON.parse((members['get pods,statefulsets'] as { out: string }).out);
  for (const item of items) item.status = { conditions: [{ type: 'Ready', status: 'True' }] };
  const pod = (name: string, component: Component, rest: object, state?: object) => ({
    kind: 'Pod',
    metadata: { name, labels: labelsOf('cache', component), ...rest },
    spec: { nodeName: 'node' },
    status: { phase: 'Running', containerStatuses: [{ name: 'backup', state }] },
  });
  const pods = runs.flatMap(({ state }, index) =>
    state ? pod(`pod-${index}`, 'backup', ownedBy('Job', `job-${index}`), state) : [],
  );
  const labels = labelsOf('cache', 'backup');
  const jobs = runs.map(({ of = 'backup', hoursAgo, condition }, index) => ({
    kind: 'Job',
    metadata: { name: `job-${index}`, labels, creationTimestamp: ago(hoursAgo), ...ownedBy('CronJob', `cache-${of}`) },
    status: { conditions: condition && [condition], completionTime: ago(hoursAgo) },
  }));
  const cronJobs = ['cache-backup', 'cache-restore-test'].map((name) => ({
    kind: 'CronJob',
    metadata: { name, labels, creationTimestamp: ago(100) },
    spec: { schedule: '0 3 * * *' },
  }));
  const deployment = { kind: 'Deployment', metadata: { name: 'cache-archive', labels: labelsOf('cache', 'archive') } };
  return new FakeKubectl({
    ...members,
    'get pods,statefulsets': { out: JSON.stringify({ items: [...items, ...pods, pod('archiver', 'archive', {})] }) },
    'get cronjobs': { out: JSON.stringify({ items: [...cronJobs, ...jobs, deployment] }) },
    'get services': { out: JSON.stringify({ items: [] }) },
    'exec archiver': { out: JSON.stringify({ event: 'archive-status', message: '', status: archive }) },
    ...more,
  }).run('status', 'cache');
}

test('shows the last good backup, the recovery window and the last test', async () => {
  const { status: code, stdout } = await status([{ hoursAgo: 29, condition: failed, state: DENIED }, GOOD, TESTED]);
  expect(stdout).toContain(
    `last good backup: 5 h ago (last-state, 3 keys)\nrecovery window: ${WINDOW.from} to ${WINDOW.to}\nlast restore test: passed 6 h ago\n`,
  );
  expect(code).toBe(0);
});

test.each<[string, Run[], ArchiveStatus | undefined, string]>([
  [
    'a Job is stuck on an image, although a later one succeeded',
    [{ hoursAgo: 6, state: { waiting: { reason: 'ImagePullBackOff' } } }, GOOD, TESTED],
    undefined,
    'Backups are failing: Pod pod-0 cannot start its container backup: ImagePullBackOff',
  ],
  [
    'the deadline stopped that Job',
    [GOOD, TESTED, { hoursAgo: 1, condition: { ...failed, reason: 'DeadlineExceeded' } }],
    undefined,
    'Backups are failing: The Job exceeded its deadline.',
  ],
  [
    'the archiver is denied access',
    [GOOD, TESTED],
    { problem: 'Access was denied.' },
    'not archived: Access was denied.',
  ],
  [
    'the last backup failed',
    [GOOD, TESTED, { hoursAgo: 1, condition: failed, state: DENIED }],
    undefined,
    'failing: Access was denied.',
  ],
  ['no backup has ever run', [TESTED], undefined, 'Backups are failing: No run has succeeded yet.'],
  ['the last backup is overdue', [{ ...GOOD, hoursAgo: 27 }, TESTED], undefined, 'No run has succeeded for 27 h.'],
  [
    'the restore test failed',
    [GOOD, TESTED, { of: 'restore-test', hoursAgo: 1, condition: failed, state: DENIED }],
    undefined,
    'The restore test is failing: Access was denied.',
  ],
])('is degraded if %s', async (_, runs, archive, cause) => {
  const { status: code, stdout } = await status(runs, archive);
  expect(stdout).toMatch(/^cache: degraded/);
  expect(stdout).toContain(cause);
  expect(code).toBe(1);
});

test('does not claim health if it may not read the CronJobs', async () => {
  const { status: code, stdout } = await status([GOOD], undefined, { 'get cronjobs': { code: 1, err: 'Forbidden' } });
  expect([code, stdout]).toEqual([2, expect.stringContaining('The state of the backups is unknown')]);
});

test('a slow archiver is unknown, not degraded', async () => {
  const { status: code, stdout } = await status([GOOD, TESTED], undefined, { 'exec archiver': { hang: true } });
  expect([code, stdout]).toEqual([2, expect.stringContaining('recovery window: unknown')]);
});

test('names the node of a running archiver that does not reply, and claims no empty window', async () => {
  const lost = { 'exec archiver': { code: 1, err: 'error dialing backend' } };
  const { status: code, stdout } = await status([GOOD, TESTED], undefined, lost);
  expect([code, stdout]).toEqual([1, expect.stringContaining('recovery window: unknown')]);
  expect(stdout).toContain('Pod archiver does not reply. Check its node node.');
});

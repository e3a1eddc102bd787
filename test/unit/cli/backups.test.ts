import { expect, test } from 'vitest';
import {
  backupOn,
  catalogOf,
  EVENTS,
  FLUSHED,
  incarnation,
  jobAnswers,
  memberAnswers,
} from './support/backup-cluster.js';
import { FakeKubectl } from './support/fake-kubectl.js';

const createdJob = ({ calls }: FakeKubectl) =>
  JSON.parse(calls.find(({ words }) => words[0] === 'create')?.stdin ?? '');
const deletesJob = ({ calls }: FakeKubectl) => calls.some(({ words }) => words[0] === 'delete');

test('backups lists each incarnation with its flushes and collapses, and deletes its Job', async () => {
  const failed = { time: '2026-12-20T05:00:00.000Z', seconds: 3, problem: 'The checksum is wrong.' };
  const earlier = incarnation('cccc3333', {
    namespace: 'staging',
    backups: [backupOn(21, { keys: 0 }), backupOn(20, { tested: failed })],
    invalid: ['x.json is ignored because it is not JSON'],
  });
  const standIn = new FakeKubectl({
    ...jobAnswers(EVENTS.listed(catalogOf(earlier, FLUSHED))),
    ...memberAnswers('active'),
  });
  const { status, stdout, stderr } = await standIn.run('backups', 'cache');
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(
    stdout
      .replace(/ +\d+ (min|h|d)\b/g, ' AGE')
      .replace(/(\S) +/g, '$1 ')
      .split('\n'),
  ).toEqual([
    'Data set aaaa1111aaaa1111 in namespace shop (running)',
    '  BACKUP AGE SIZE KEYS ENGINE TEST',
    '  2026-12-22T03-00-00Z-abcd AGE 3.0 MiB 1000 Redis 8.2.10 -',
    '  Recovery window: 2026-12-22T03:00:04Z to 2026-12-22T14:05:00Z',
    '  FLUSHALL at 2026-12-22T14:03:07Z',
    '',
    'Data set cccc3333 in namespace staging',
    '  BACKUP AGE SIZE KEYS ENGINE TEST',
    '  2026-12-21T03-00-00Z-abcd AGE 3.0 MiB 0 Redis 8.2.10 -',
    '  2026-12-20T03-00-00Z-abcd AGE 3.0 MiB 1000 Redis 8.2.10 FAILED AGE ago',
    '  Size collapse: 2026-12-21T03-00-00Z-abcd is less than half the size of 2026-12-20T03-00-00Z-abcd, so the older backup is kept.',
    '  Failed test of 2026-12-20T03-00-00Z-abcd: The checksum is wrong.',
    '  Warning: x.json is ignored because it is not JSON.',
    '',
  ]);
  const job = createdJob(standIn);
  expect(job.spec.template.spec.containers[0].command.at(-1)).toBe('list');
  // A Job that the CronJob owns would count as a successful backup.
  expect([job.metadata.ownerReferences, deletesJob(standIn)]).toEqual([undefined, true]);
});

test('backups names the running incarnation before it has a backup', async () => {
  const lost = incarnation('cccc3333', { backups: [backupOn(20)] });
  const standIn = new FakeKubectl({ ...jobAnswers(EVENTS.listed(catalogOf(lost))), ...memberAnswers('active') });
  const { stdout } = await standIn.run('backups', 'cache');
  expect(stdout).toMatch(
    /^Data set aaaa1111aaaa1111 in namespace shop \(running\)\n {2}No backup yet\.\n\nData set cccc3333/,
  );
});

test('backup waits for a Job that counts as a run of the CronJob', async () => {
  const standIn = new FakeKubectl(jobAnswers(EVENTS.taken));
  expect(await standIn.run('backup', 'cache')).toEqual({ status: 0, stdout: 'Took the backup.\n', stderr: '' });
  expect(createdJob(standIn).metadata.ownerReferences).toMatchObject([{ kind: 'CronJob', name: 'cache-backup' }]);
  expect(deletesJob(standIn)).toBe(false);
});

test('backup fails with the cause', async () => {
  const standIn = new FakeKubectl(jobAnswers({ event: 'failed', message: 'Access was denied.' }));
  expect(await standIn.run('backup', 'cache')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('Access was denied.'),
  });
});

test('a topology without backups is an error with the fix', async () => {
  const { status, stderr } = await new FakeKubectl({ 'get cronjob': {} }).run('backups', 'cache');
  expect([status, stderr]).toEqual([1, expect.stringContaining("Add 'backup' to the topology")]);
});

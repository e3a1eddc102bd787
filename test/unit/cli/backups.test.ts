import { expect, test } from 'vitest';
import { StandIn } from './support/stand-in.js';

const LISTED = [
  {
    name: '2026-12-22T03-00-00Z',
    time: '2026-12-22T03:00:00.000Z',
    bytes: 3 * 2 ** 20,
    keys: 1234,
    engine: 'Redis 8.2.10',
  },
  {
    name: '2026-12-21T03-00-00Z',
    time: '2026-12-21T03:00:00.000Z',
    bytes: 3 * 2 ** 20,
    keys: 1200,
    engine: 'Redis 8.2.10',
    tested: { version: 1, time: '2026-12-21T05:00:00.000Z', seconds: 3, engine: 'Redis 8.2.10' },
  },
  {
    name: '2026-12-20T03-00-00Z',
    time: '2026-12-20T03:00:00.000Z',
    bytes: 3 * 2 ** 20,
    keys: 1100,
    engine: 'Redis 8.2.10',
    tested: { version: 1, time: '2026-12-20T05:00:00.000Z', seconds: 3, problem: 'its checksum is another' },
  },
];
const SPANS = [{ from: '2026-12-22T03:00:04Z', to: '2026-12-22T14:03:07Z' }];
const CRON_JOB = {
  spec: {
    jobTemplate: {
      spec: { template: { spec: { containers: [{ name: 'backup', command: ['node', 'backup.cjs', 'take'] }] } } },
    },
  },
};

test('a Job of the same kind as those that take them lists the backups, and is deleted', async () => {
  const standIn = new StandIn({
    'get cronjob cache-backup': { out: JSON.stringify(CRON_JOB) },
    create: {},
    wait: {},
    logs: {
      out: `[a warning]\n${JSON.stringify({ event: 'listed', message: '', list: { version: 1, backups: LISTED, spans: SPANS } })}\n`,
    },
    'delete job': {},
  });
  const { status, stdout, stderr } = await standIn.run('backups', 'cache');
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout.split('\n')).toEqual([
    expect.stringMatching(/^BACKUP +AGE +SIZE +KEYS +ENGINE +TEST$/),
    expect.stringMatching(/^2026-12-22T03-00-00Z +\d+ [hd] +3\.0 MiB +1234 +Redis 8\.2\.10 +-$/),
    expect.stringMatching(/^2026-12-21T03-00-00Z .* restored \d+ [hd] ago$/),
    expect.stringMatching(/^2026-12-20T03-00-00Z .* FAILED \d+ [hd] ago$/),
    '',
    '2026-12-20T03-00-00Z: its checksum is another',
    '',
    'any second can be restored from 2026-12-22T03:00:04Z to 2026-12-22T14:03:07Z',
    '',
  ]);
  const created = standIn.calls.find(({ words }) => words.includes('create'));
  expect(created?.stdin).toContain('["node","backup.cjs","list"]');
});

test('says what to do where none are taken', async () => {
  const standIn = new StandIn({ 'get cronjob': { err: 'Error from server (NotFound): not found\n', code: 1 } });
  const { status, stderr } = await standIn.run('backups', 'cache');
  expect(status).toBe(1);
  expect(stderr).toContain("give it 'backup', and apply it");
});

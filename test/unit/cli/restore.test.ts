import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { pinSelector } from '../../../src/cli/restore/pin-selector.js';
import { writeCopy } from '../../../src/cli/restore/run.js';
import type { BackupEvent } from '../../../src/contract/backup.js';
import type { Phase } from '../../../src/contract/receiving.js';
import { loadTopologies } from '../../../src/topology-file/load.js';
import { synth } from '../constructs/synth.js';
import { contents, folderWith } from './command.js';
import {
  backupOn,
  catalogOf,
  EVENTS,
  FLUSH_TIME,
  FLUSHED,
  incarnation,
  jobAnswers,
  memberAnswers,
  RUNNING,
} from './support/backup-cluster.js';
import { type Answers, FakeKubectl } from './support/fake-kubectl.js';

const LISTED = EVENTS.listed(catalogOf(FLUSHED));
const FAILED = { event: 'failed', message: 'The dump is invalid.' } as const;
const UNDO = ['restore', 'cache', '--before-flush', FLUSH_TIME];

function cluster(phase: Phase, events: BackupEvent[], more: Answers = {}) {
  return new FakeKubectl({ ...jobAnswers(...events), ...memberAnswers(phase), ...more });
}

/** The Jobs that were created and the changes to the topology, in order. */
function steps({ calls }: FakeKubectl): string[] {
  return calls.flatMap(({ words, stdin = '' }) => {
    if (words[0] === 'create') return JSON.parse(stdin).spec.template.spec.containers[0].command.at(-1);
    return words[0] === 'delete' && words[1] !== 'job' ? words.filter((word) => !word.startsWith('-')).join(' ') : [];
  });
}

describe('restore in place', () => {
  test('changes nothing without --replace, and prints the command that does', async () => {
    const standIn = cluster('active', [LISTED]);
    const { status, stdout } = await standIn.run(...UNDO, '-n', 'shop');
    expect(status).toBe(1);
    expect(stdout).toContain(`Replaces: the running data set ${RUNNING} (3 keys, still accepting writes)`);
    expect(stdout).toContain(
      `restore cache --incarnation shop_${RUNNING} --before-flush ${FLUSH_TIME} --replace ${RUNNING} -n shop\n`,
    );
    expect(standIn.calls.filter(({ words }) => words.includes('delete') && !words.includes('job'))).toEqual([]);
  });

  test('tests the restore and backs up the current data first, needs only a majority, and deletes nothing', async () => {
    const events = [LISTED, EVENTS.tested, EVENTS.taken, EVENTS.restored, EVENTS.taken];
    const standIn = cluster('active', events, { 'exec cache-2 ': { code: 1 } });
    const { status, stdout, stderr } = await standIn.run(...UNDO, '--replace', RUNNING);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toContain(`(1000 keys, writes up to ${FLUSH_TIME})`);
    expect(stdout).toContain(`Its last backup is last-state. To go back, restore with --incarnation ${RUNNING}.`);
    expect(steps(standIn)).toEqual(['list', 'test', 'take', 'restore', 'take']);
    const jobs = standIn.calls.filter(({ words }) => words[0] === 'create').map(({ stdin = '' }) => JSON.parse(stdin));
    const variable = (index: number, wanted: string) =>
      jobs[index].spec.template.spec.containers[0].env.find(({ name }: { name: string }) => name === wanted)?.value;
    const selector = JSON.stringify({ incarnation: `shop_${RUNNING}`, beforeFlush: FLUSH_TIME });
    expect([variable(1, 'RESTORE_SELECTOR'), variable(3, 'RESTORE_SELECTOR')]).toEqual([selector, selector]);
    expect(JSON.parse(variable(3, 'RESTORE_REPLACE'))).toMatchObject({ id: RUNNING, keys: 1000 });
    // Retention during the safety backup could delete the backup that is about to be restored.
    expect([variable(2, 'KEEP'), variable(4, 'KEEP')]).toEqual([undefined, '14']);
  });

  test.each<[string, string, BackupEvent[], Answers]>([
    ['another incarnation is running, as after a repeated command', 'cccc3333cccc3333', [], {}],
    ['the test restore fails', RUNNING, [LISTED, FAILED], {}],
    ['the current data cannot be backed up', RUNNING, [LISTED, EVENTS.tested, FAILED], {}],
    ['the test restore ends without keys', RUNNING, [LISTED, { ...EVENTS.tested, keys: 0 }], {}],
    ['two agents do not reply', RUNNING, [], { 'exec cache-1 ': { code: 1 }, 'exec cache-2 ': { code: 1 } }],
  ])('changes nothing if %s', async (_, replace, events, more) => {
    const standIn = cluster('active', events, more);
    const { status, stderr } = await standIn.run(...UNDO, '--replace', replace);
    expect([status, stderr]).toEqual([1, expect.stringMatching(/Nothing was changed|1 of 3 reply/)]);
    expect(steps(standIn)).not.toContain('restore');
  });

  test('is refused in the preview if a cutover has moved the writes', async () => {
    const migration = { direction: 'to', external: 'target:6379', id: 'A', startTerm: 0 } as const;
    const members = memberAnswers('receiving', { version: 3, role: 'demoted', term: 1, migration });
    const standIn = cluster('receiving', [LISTED], members);
    const { status, stderr } = await standIn.run(...UNDO);
    expect([status, steps(standIn)]).toEqual([1, []]);
    expect(stderr).toContain('target:6379');
  });

  test('continues an interrupted restore without a backup of the partly replaced data', async () => {
    const standIn = cluster('receiving', [LISTED, EVENTS.tested, EVENTS.restored, EVENTS.taken]);
    expect((await standIn.run(...UNDO, '--replace', RUNNING)).status).toBe(0);
    expect(steps(standIn)).toEqual(['list', 'test', 'restore', 'take']);
  });

  test('only previews without --replace, even if a restore is unfinished', async () => {
    const standIn = cluster('receiving', [LISTED, EVENTS.restored, EVENTS.taken]);
    const { status, stdout } = await standIn.run(...UNDO);
    expect([status, steps(standIn)]).toEqual([1, ['list']]);
    expect(stdout).toContain(`--replace ${RUNNING}`);
  });

  test('does not take the backup of the replaced data for the latest point when it is repeated', async () => {
    const flushed = incarnation(RUNNING, { backups: [backupOn(23, { keys: 0 }), backupOn(22)] });
    const standIn = cluster('receiving', [EVENTS.listed(catalogOf(flushed)), EVENTS.restored, EVENTS.taken]);
    const { status, stderr } = await standIn.run('restore', 'cache', '--replace', RUNNING);
    expect([status, steps(standIn)]).toEqual([1, ['list']]);
    expect(stderr).toContain('--backup, --time or --before-flush');
  });
});

describe('the choice of the incarnation', () => {
  const lost = incarnation('cccc3333');
  const recreated = (keys: number) => incarnation(RUNNING, { backups: [backupOn(23, { keys })] });

  test('skips a running incarnation that was recreated empty', () => {
    expect(pinSelector(catalogOf(lost, recreated(0)), {}, RUNNING).selector).toEqual({ incarnation: 'shop_cccc3333' });
  });

  test('asks once applications have written to it, and after a second disaster', () => {
    expect(() => pinSelector(catalogOf(lost, recreated(7)), {}, RUNNING)).toThrow(
      /Several.*cccc3333.*1000 keys.*7 keys/s,
    );
    expect(() => pinSelector(catalogOf(lost, recreated(1000)), {}, 'dddd4444')).toThrow('Several data sets');
  });

  test('finds a flush in the running incarnation, although earlier ones exist', () => {
    const { selector } = pinSelector(catalogOf(lost, FLUSHED), { beforeFlush: FLUSH_TIME }, RUNNING);
    expect(selector.incarnation).toBe(`shop_${RUNNING}`);
  });

  test('finds a flush in the running incarnation, although its only backup is from its empty start', () => {
    const young = { ...FLUSHED, backups: [backupOn(22, { keys: 0 })] };
    const { selector } = pinSelector(catalogOf(lost, young), { beforeFlush: FLUSH_TIME }, RUNNING);
    expect(selector.incarnation).toBe(`shop_${RUNNING}`);
  });

  test('does not fall back to an older backup if the newest one is damaged', () => {
    const invalid = ['2026-12-22T10-00-00Z-abcd.json is ignored because its dump is missing'];
    expect(() => pinSelector(catalogOf(incarnation(RUNNING, { invalid })), {}, RUNNING)).toThrow('dump is missing');
    // The archive reaches beyond the damaged backup, so nothing is lost.
    expect(pinSelector(catalogOf({ ...FLUSHED, invalid }), {}, RUNNING).selector.time).toBe('2026-12-22T14:05:00Z');
  });

  test('refuses a time outside the recovery windows', () => {
    expect(() => pinSelector(catalogOf(FLUSHED), { time: '2026-12-22T14:05:01Z' }, RUNNING)).toThrow(
      '2026-12-22T14:05:00Z',
    );
  });
});

describe('restore --output', () => {
  const BACKUP = 'backup: { schedule: "0 3 * * *", to: s3:bucket/redis/ }\n';

  function copy(text: string, name = 'shop-restored') {
    const folder = folderWith({ 'shop.yaml': text });
    const options = { source: join(folder, 'shop.yaml'), output: join(folder, `${name}.yaml`), force: false };
    return {
      folder,
      written: writeCopy({ ...options, allowFunctions: false }, async () => ({ incarnation: 'shop_1234' })),
    };
  }

  test('shares the Secrets that the user has created', async () => {
    const { file } = await copy(`# Carts.\n${BACKUP}`).written;
    const { cache } = synth(loadTopologies([file])[0]?.props);
    expect(cache.password).toMatchObject({ name: 'shop-auth', key: 'password' });
    const text = readFileSync(file, 'utf8');
    expect(text).toContain('# Carts.');
    expect(parse(text).restore).toEqual({
      from: 's3:bucket/redis/shop',
      config: 'shop-backup',
      incarnation: 'shop_1234',
    });
  });

  test('creates its own ServiceAccount and generated password, which outlive the original', async () => {
    const backup = BACKUP.replace(' }', ', serviceAccount: { annotations: { role: backups } } }');
    const { file, notes } = await copy(`auth: { generated: {} }\n${backup}`).written;
    const { cache, all } = synth(loadTopologies([file])[0]?.props);
    const accounts = all('ServiceAccount').map(({ metadata }) => metadata.name);
    for (const { spec } of all('CronJob'))
      expect(accounts).toContain(spec.jobTemplate.spec.template.spec.serviceAccountName);
    expect(cache.password?.name).not.toBe('shop-auth');
    expect(notes.join()).toMatch(/same access to the bucket.*kubectl get secret shop-auth/);
  });

  test.each([
    ["has no 'backup'", 'memory: 1Gi\n', 'other'],
    ['shop-2 is the name of a pod or Service of shop', BACKUP, 'shop-2'],
    ['leave out --output', BACKUP, 'shop'],
  ])('writes nothing: %s', async (message, text, name) => {
    const { folder, written } = copy(text, name);
    await expect(written).rejects.toThrow(message);
    expect(contents(folder)).toEqual({ 'shop.yaml': text });
  });
});

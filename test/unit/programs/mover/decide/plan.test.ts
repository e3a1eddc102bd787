import { expect, test } from 'vitest';
import type { IncarnationRecord, Phase } from '../../../../../src/contract/receiving.js';
import type { Migration, WriterRecord } from '../../../../../src/contract/writer.js';
import {
  describeForeignData,
  describeLostStream,
  whyNotReceive,
} from '../../../../../src/programs/mover/decide/advice.js';
import { ownershipOf } from '../../../../../src/programs/mover/decide/ownership.js';
import { planSync } from '../../../../../src/programs/mover/decide/sync-plan.js';
import { includesHistory } from '../../../../../src/redis/info.js';

const FROM: Migration = { direction: 'from', external: 'old' };
const TO: Migration = { direction: 'to', external: 'new' };

const record = (fields: Partial<WriterRecord>, migration = FROM): WriterRecord => ({
  version: 3,
  term: 1,
  role: 'active',
  migration: { ...migration, id: 'id', startTerm: 0 },
  ...fields,
});
const agent = (phase: Phase, writer?: WriterRecord, id = 'id'): IncarnationRecord => ({ phase, id, writer });
const three = (phase: Phase, writer?: WriterRecord) => [0, 1, 2].map(() => agent(phase, writer));
const MOVED_OUT = record({ role: 'demoted' }, TO);

test.each([
  ['a new topology', three('receiving'), FROM, 'external'],
  ['migrateFrom on a topology that is in use', three('active'), FROM, 'independent'],
  ['a manual promotion', three('active', record({ migration: undefined })), FROM, 'independent'],
  ['a cutover', three('active', record({})), FROM, 'topology'],
  ['a promotion that is not final', [agent('promoting'), agent('receiving'), agent('receiving')], FROM, 'unknown'],
  ['a demotion that is not final', [agent('receiving', MOVED_OUT), agent('active'), agent('active')], TO, 'unknown'],
  ['an agent that has missed a demotion', [agent('active'), ...three('receiving', MOVED_OUT).slice(1)], TO, 'unknown'],
  ['a pod that was down during a demotion', [undefined, ...three('receiving', MOVED_OUT).slice(1)], TO, 'external'],
  ['a restore', three('receiving', record({})), FROM, 'unknown'],
  ['another source after the cutover', three('active', record({})), { ...FROM, external: 'other' }, 'independent'],
  ['migrateTo after an earlier migration', three('active', record({})), TO, 'topology'],
  ['another target after the cutover', three('receiving', MOVED_OUT), { ...TO, external: 'other' }, 'unknown'],
  ['migrateTo after a rollback', three('receiving', record({ role: 'demoted', term: 2 })), TO, 'unknown'],
  [
    'another source before the cutover',
    three('receiving', record({ term: 0, role: 'standby' })),
    { ...FROM, external: 'other' },
    'external',
  ],
  ['migrateTo on a topology that has lost its volumes', three('receiving'), TO, 'external'],
  ['one agent of three', [agent('active'), undefined, undefined], TO, 'unknown'],
  [
    'a volume of another incarnation',
    [agent('receiving', MOVED_OUT, 'other'), agent('active'), agent('active')],
    TO,
    'topology',
  ],
] as const)('the writer for %s', (_, agents, migration, expected) => {
  const ownership = ownershipOf(agents, migration);
  const writer = ownership.kind === 'known' && (ownership.isReceiving ? 'external' : 'topology');
  expect(writer || ownership.kind).toBe(expected);
});

test('the reason for a missing majority tells the user to wait if the servers are starting', () => {
  const ownership = ownershipOf([undefined, undefined, undefined], FROM);
  expect(ownership).toMatchObject({ reason: expect.stringContaining('If they are still starting, wait') });
});

const position = { replicationId: 'a', offset: 1, database: 0 };
const checkpoint = { applied: position, clean: position };

test.each([
  ['an empty target', { term: 0 }, { hasData: false }, { action: 'copy', shouldFence: false }],
  ['a target with data', { term: 0 }, {}, { action: 'refuse' }],
  ['a checkpoint without a cutover', { term: 0 }, { checkpoint }, { action: 'resume', shouldFence: false }],
  ['a checkpoint after a cutover', {}, { checkpoint }, { action: 'resume', shouldFence: true }],
  ['an empty server after a cutover', {}, { hasData: false }, { action: 'refuse', shouldFence: false }],
  ['a source that returns after a forced cutover', {}, { isOrigin: true }, { action: 'refuse', shouldFence: true }],
  ['a checkpoint without a valid signature', {}, { isOwnCopy: true }, { action: 'refuse', shouldFence: false }],
  ['a discard request', {}, { isDiscarded: true }, { action: 'copy', shouldFence: true }],
  ['a request to discard an earlier copy', { term: 0 }, { isDiscarded: true, isOwnCopy: true }, { action: 'copy' }],
  ['a request to discard other data', { term: 0 }, { isDiscarded: true }, { action: 'refuse' }],
] as const)('the plan for %s', (_, fields, observed, expected) => {
  expect(
    planSync({
      record: record(fields),
      hasData: true,
      isOwnCopy: false,
      isOrigin: false,
      isDiscarded: false,
      ...observed,
    }),
  ).toMatchObject(expected);
});

const SIDES = { side: 'target', keys: 9, writerKeys: 1 } as const;
const NO_WRITER_KEYS = { ...SIDES, writerKeys: 0 };
const [SAME, RESTARTED] = [new Map([['master_replid', 'a']]), new Map([['master_replid', 'b']])];
const [DISCARD, FORCE] = ['cdkrs cutover --discard target', 'cdkrs cutover --force'];

test.each([
  ['an empty server', describeForeignData({ ...SIDES, keys: 0 }, false), DISCARD],
  ['an interrupted copy', describeForeignData(SIDES, true), DISCARD],
  ['other data', describeForeignData(SIDES, false), undefined],
  ['other data and an empty source', describeForeignData(NO_WRITER_KEYS, false), undefined],
  ['a copy that has only fallen behind', describeLostStream(SIDES, checkpoint, SAME), DISCARD],
  ['a copy of a source that has restarted', describeLostStream(SIDES, checkpoint, RESTARTED), undefined],
  ['a copy of an empty source', describeLostStream(NO_WRITER_KEYS, checkpoint, RESTARTED), FORCE],
  [
    'a topology with a complete copy',
    whyNotReceive(NO_WRITER_KEYS, { source: 'a', state: 'complete' }, [], RESTARTED),
    FORCE,
  ],
  [
    'a topology with a partial copy',
    whyNotReceive(NO_WRITER_KEYS, { source: 'a', state: 'loading' }, [], RESTARTED),
    undefined,
  ],
])('the advice for %s', (_, text, command) => {
  expect(/'(cdkrs.*)'/.exec(`${text}`)?.[1]).toBe(command);
});

test.each([
  ['the same master', { master_replid: 'a' }, true],
  ['a promoted replica', { master_replid: 'b', master_replid2: 'a', second_repl_offset: '101' }, true],
  [
    'a master that restarted from an older snapshot',
    { master_replid: 'b', master_replid2: 'a', second_repl_offset: '100' },
    false,
  ],
  ['a master that restarted empty', { master_replid: 'b' }, false],
])('whether %s has every write of a copy', (_, info, expected) => {
  expect(includesHistory(new Map(Object.entries(info)), { replicationId: 'a', offset: 100 })).toBe(expected);
});

test('a demoted topology is overwritten only if it has had no other master since the cutover', () => {
  const load = { source: 'external', state: 'complete', verifiedIn: 'before' } as const;
  const refusal = (replicationId: string) =>
    whyNotReceive(
      { side: 'source', keys: 3, writerKeys: 2 },
      load,
      [{ replicationId, offset: 1 }],
      new Map([['master_replid', 'external']]),
    );
  expect(refusal('before')).toBeUndefined();
  expect(refusal('after')).toContain('The target may lack the last writes of the source.');
});

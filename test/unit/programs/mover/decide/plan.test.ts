import { expect, test } from 'vitest';
import type { IncarnationRecord, Phase } from '../../../../../src/contract/receiving.js';
import { type Migration, ownershipOf, type WriterRecord } from '../../../../../src/programs/mover/decide/ownership.js';
import { includesHistory, planSync } from '../../../../../src/programs/mover/decide/sync-plan.js';

const FROM: Migration = { direction: 'from', external: 'old' };
const TO: Migration = { direction: 'to', external: 'new' };

const record = (fields: Partial<WriterRecord>): WriterRecord => ({
  ...FROM,
  version: 3,
  epoch: 1,
  writer: 'topology',
  isPending: false,
  ...fields,
});
const agent = (phase: Phase, migration?: WriterRecord, id = 'id'): IncarnationRecord => ({ phase, id, migration });
const three = (phase: Phase, migration?: WriterRecord) => [0, 1, 2].map(() => agent(phase, migration));

test.each([
  ['a new topology', three('receiving'), FROM, 'external'],
  ['migrateFrom on a topology that is in use', three('active'), FROM, 'independent'],
  ['a manual promotion', three('active', record({ epoch: 0, writer: 'external' })), FROM, 'independent'],
  [
    'a promotion whose mover died',
    three('active', record({ epoch: 0, writer: 'external', isPending: true })),
    FROM,
    'topology',
  ],
  ['a promotion that is not final', [agent('promoting'), agent('receiving'), agent('receiving')], FROM, 'unknown'],
  ['another source after the cutover', three('active', record({})), { ...FROM, external: 'other' }, 'independent'],
  ['migrateTo after an earlier migration', three('active', record({})), TO, 'topology'],
  [
    'another target after the cutover',
    three('active', record({ ...TO, writer: 'external' })),
    { ...TO, external: 'other' },
    'unknown',
  ],
  ['migrateTo after a rollback', three('active', record({ writer: 'external' })), TO, 'unknown'],
  [
    'another source before the cutover',
    three('receiving', record({ epoch: 0, writer: 'external' })),
    { ...FROM, external: 'other' },
    'external',
  ],
  ['migrateTo on a topology that is receiving', three('receiving'), TO, 'unknown'],
  ['one agent of three', [agent('active'), undefined, undefined], TO, 'unknown'],
  [
    'a volume of another incarnation',
    [agent('active', record({ ...TO, writer: 'external' }), 'other'), agent('active'), agent('active')],
    TO,
    'topology',
  ],
] as const)('the writer for %s', (_, agents, migration, expected) => {
  const ownership = ownershipOf(agents, migration);
  expect(ownership.kind === 'known' ? ownership.record.writer : ownership.kind).toBe(expected);
});

test('the reason for a missing majority tells the user to wait if the servers are starting', () => {
  const ownership = ownershipOf([undefined, undefined, undefined], FROM);
  expect(ownership).toMatchObject({ reason: expect.stringContaining('If they are still starting, wait') });
});

const position = { replicationId: 'a', offset: 1, database: 0 };
const checkpoint = { applied: position, clean: position };

test.each([
  ['an empty target', { epoch: 0 }, { hasData: false }, { action: 'copy', shouldFence: false }],
  ['a target with data', { epoch: 0 }, {}, { action: 'refuse' }],
  ['a marker without a cutover', { epoch: 0 }, { checkpoint }, { action: 'resume', shouldFence: false }],
  ['a marker after a cutover', {}, { checkpoint }, { action: 'resume', shouldFence: true }],
  ['an empty server after a cutover', {}, { hasData: false }, { action: 'refuse' }],
  ['a discard request', {}, { isDiscarded: true }, { action: 'copy', shouldFence: true }],
  [
    'a request to discard the data of the topology',
    { writer: 'external' },
    { isDiscarded: true },
    { action: 'refuse' },
  ],
] as const)('the plan for %s', (_, fields, observed, expected) => {
  expect(planSync({ record: record(fields), hasData: true, isDiscarded: false, ...observed })).toMatchObject(expected);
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

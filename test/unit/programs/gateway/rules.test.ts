import { expect, it } from 'vitest';
import type { ReplicationView, WaitResult } from '../../../../src/programs/gateway/release/host.js';
import {
  afterCheck,
  afterFailover,
  afterInfo,
  afterWait,
  type MarkerEvidence,
  onArrival,
  type ReadEvidence,
} from '../../../../src/programs/gateway/release/rules.js';

const replica = (host: string, offset: number, port = 6379) => ({ host, port, state: 'online', offset });
const fsynced = (replicas: number, locally = true) => ({ locally, replicas });
const AHEAD = replica('one', 101);
const MASTER: ReplicationView = { role: 'master', replicationId: 'new', offset: 200, linkUp: false, replicas: [AHEAD] };
const ACCESS = { peers: ['one', 'two'], required: 1, timeoutMs: 1000 };

it.each([
  [false, true, 'not-admitted'],
  [true, false, 'no-data'],
  [true, true, 'hold'],
])('a reply to an admitted client (%s) with data (%s) is %s', (isAdmitted, hasData, verdict) => {
  expect(onArrival(isAdmitted, hasData)).toBe(verdict);
});

it.each<[string, Partial<WaitResult & MarkerEvidence & typeof ACCESS>, string]>([
  ['a peer and the relay have fsynced', {}, 'confirmed'],
  ['no fsync is reported', { fsynced: undefined }, 'hold WAITAOF 1'],
  ['the report has no number', { fsynced: fsynced(Number.NaN) }, 'hold WAITAOF 1'],
  ['a peer has the write, but not the marker', { replicas: [replica('one', 100)] }, 'hold WAIT 1'],
  ["the marker's offset is unknown", { offset: Infinity }, 'hold WAIT 1'],
  ['the peer is in a full sync', { replicas: [{ ...AHEAD, state: 'wait_bgsave' }] }, 'hold WAIT 1'],
  ['only a foreign server has it', { replicas: [replica('foreign', 101)] }, 'hold WAIT 2'],
  ["only an archiver at a peer's address has it", { replicas: [replica('one', 101, 0)] }, 'hold WAIT 2'],
  ['five servers need a second peer', { required: 2 }, 'hold WAIT 2'],
  ['no peer has it on disk', { fsynced: fsynced(0) }, 'hold WAITAOF 1'],
  ['the fsync may be that of a foreign server', { replicas: [AHEAD, replica('foreign', 101)] }, 'hold WAITAOF 2'],
  ['only the master itself reports its fsync', { isFlushed: false }, 'hold flush'],
  ['the relay has fsynced, but the master has not', { fsynced: fsynced(1, false) }, 'confirmed'],
  ['the master has not written', { needsFsync: false, fsynced: fsynced(0), isFlushed: false }, 'confirmed'],
  ['the master has not written, but its peer may have left', { needsFsync: false, offset: 101 }, 'hold WAIT 1'],
])('the verdict for a marker if %s', (_, changes, expected) => {
  const all = { ...MASTER, ...ACCESS, fsynced: fsynced(1), offset: 100, needsFsync: true, isFlushed: true, ...changes };
  expect(Object.values(afterWait(all, all, all)).join(' ')).toBe(expected);
});

it.each<[Partial<ReadEvidence>, boolean, string]>([
  [{}, false, 'clean-read'],
  [{}, true, 'hold'],
  [{ isReported: false }, false, 'hold'],
  [{ isOwnTerm: false }, false, 'hold'],
  [{ isWitnessed: false }, false, 'hold'],
  [{ isWitnessed: false, isWitnessedRecently: true }, false, 'clean-read'],
  [{ isWitnessedRecently: true }, true, 'hold'],
])('a read with %j and a changed key (%s) is %s', (changes, hasChangedKey, verdict) => {
  const evidence = { isReported: true, isOwnTerm: true, isWitnessed: true, isWitnessedRecently: false, ...changes };
  expect(afterCheck(evidence, hasChangedKey)).toBe(verdict);
});

it.each([
  ['replica', true, 'linked-replica'],
  ['replica', false, 'hold'],
  ['master', true, 'hold'],
] as const)('a reply of a %s with a link (%s) is %s after INFO', (role, linkUp, verdict) => {
  expect(afterInfo({ ...MASTER, role, linkUp })).toBe(verdict);
});

it.each([
  ['master', 'old', 101, false, 'inherited'],
  ['master', 'old', 100, false, 'hold'],
  ['master', 'old', 100, true, 'inherited'],
  ['master', 'old', 99, true, 'hold'],
  ['master', 'other', 101, false, 'hold'],
  ['replica', 'old', 101, false, 'hold'],
] as const)(
  'a %s that had the stream %s up to %i makes a reply at 100 of its own write (%s) %s',
  (role, replicationId, offset, endsWithWrite, verdict) => {
    const successor = { ...MASTER, role, previous: { replicationId, offset } };
    expect(afterFailover(successor, { replicationId: 'old', offset: 100, endsWithWrite })).toBe(verdict);
  },
);

import { expect, it } from 'vitest';
import type { Term } from '../../../../../src/programs/agent/protocol/state.js';
import type { ServerInfo } from '../../../../../src/programs/agent/state/observed-state.js';
import {
  type DataNote,
  describeFiles,
  isCovered,
  isRewrite,
} from '../../../../../src/programs/agent/storage/decide/replacement.js';
import { recordOf, termOf } from '../../../../support/agent/protocol.js';
import { Scene } from '../support/scene.js';

const OLD: DataNote = { term: termOf(3, 0), stream: { epoch: 3, id: 'old', offset: 10 } };
const SYNCED = { role: 'replica', replicationId: 'new', streamOffset: 20 } as ServerInfo;
const PROMOTED = { role: 'master', previousId: 'foreign', previousEnd: 0 } as const;

it.each<[string, Partial<ServerInfo>, boolean]>([
  ['has continued its stream', { replicationId: 'old' }, true],
  ['has created its backlog', { role: 'master' }, true],
  ['was elected with its own data', { ...PROMOTED, previousId: 'old' }, true],
  ['has copied another server', {}, false],
  ['has copied a replica that was behind', { replicationId: 'old', streamOffset: 9 }, false],
  ['has failed to load a sync', { replicationId: 'old', streamOffset: undefined }, false],
  ['has copied other data, and was promoted', PROMOTED, false],
])('tells a rewrite from a sync if the server %s', (_, info, expected) => {
  expect(isRewrite(OLD, { ...SYNCED, ...info })).toBe(expected);
  expect(isRewrite({ ...OLD, expectsSync: true }, { ...SYNCED, ...info })).toBe(false);
});

/** Returns the term in which a running replica has replaced server 0. */
function replacedAt(offset: number, stream = 'old'): Term {
  return termOf(4, 2, { ancestry: [{ epoch: 3, offset, stream, isLive: true }] });
}

it.each<[string, string, boolean, Term, boolean]>([
  ['a master whose replica lacks only the writes after the last stamp', 's0', false, replacedAt(500), true],
  ['a master whose replica lacks earlier writes', 's0', false, replacedAt(499), false],
  ['a durable master whose replica lacks unconfirmed writes', 's0', true, replacedAt(499), true],
  ['a durable replica that was ahead', 's1', true, replacedAt(500), false],
  ['a master that was elected again with other data', 's0', false, replacedAt(9999, 'foreign'), false],
  ['a master whose data has changed without an election', 's0', false, OLD.term, false],
  ['a replica whose master has other data without an election', 's1', false, OLD.term, false],
])('labels the copy of %s', (_, me, isDurable, next, expected) => {
  const observed = { ...new Scene({ me, isDurable }).observed(), epochRecord: recordOf(4, 2) };
  const end = { position: { epoch: 3, offset: 900, bytes: 99 }, stampedWritesEnd: 500 };
  expect(isCovered(observed, next, SYNCED, OLD, end)).toBe(expected);
});

it.each([
  ['2 s', 's0', 2, 500, true],
  ['3 s, which the new master lacks', 's0', 3, 998, false],
  ['3 s, which the new master has', 's0', 3, 999, true],
  ['13 s', 's0', 13, 9999, false],
  ['13 s on a replica', 's1', 13, 9999, false],
])('labels a copy whose last stamp is followed by writes for %s', (_, me, unstampedSeconds, reached, expected) => {
  const observed = { ...new Scene({ me, isDurable: false }).observed(), epochRecord: recordOf(4, 2) };
  const end = { position: { epoch: 3, offset: 900, bytes: 99 }, stampedWritesEnd: 500, unstampedSeconds };
  expect(isCovered(observed, replacedAt(reached), SYNCED, OLD, end)).toBe(expected);
});

it.each([
  ['has every write before the stamps', true, 500, true],
  ['lacks a write before the stamps', true, 499, false],
  ['lacks a write after the last stamp', false, 998, false],
])('labels the copy of a replica that was ahead of a master which %s', (_, isIdle, reached, expected) => {
  const end = { position: { epoch: 3, offset: 900, bytes: 99 }, stampedWritesEnd: 500, isIdle };
  for (const isDurable of [false, true]) {
    const observed = { ...new Scene({ me: 's1', isDurable }).observed(), epochRecord: recordOf(4, 2) };
    expect(isCovered(observed, replacedAt(reached), SYNCED, OLD, end)).toBe(expected);
  }
});

it.each<[string, number, boolean, Partial<Term>, boolean]>([
  ['no further than the new master', 5000, false, {}, true],
  ['ahead of the new master, with writes after its last stamp', 5001, false, {}, false],
  ['ahead of the new master, without such writes', 5001, true, {}, true],
  ['ahead of the new master after a switchover', 5001, false, { origin: '3/0' }, true],
])('labels a copy that lacks Pub/Sub messages, if its replica was seen %s', (_, offset, isIdle, term, expected) => {
  const observed = { ...new Scene({ me: 's1', isDurable: false }).observed(), epochRecord: recordOf(4, 2) };
  const note = { ...OLD, stream: { epoch: 3, id: 'old', offset } };
  const end = { position: { epoch: 3, offset: 900, bytes: 99 }, stampedWritesEnd: 500, isIdle };
  expect(isCovered(observed, { ...replacedAt(5000), ...term }, SYNCED, note, end)).toBe(expected);
});

it.each([
  ['continues', 'new', 20, true],
  ['is behind', 'new', 21, false],
  ['does not share', 'other', 20, false],
])('labels a snapshot whose stream the server %s, even if the note is older', (_, replicationId, offset, expected) => {
  const observed = { ...new Scene({ me: 's1' }).observed(), epochRecord: recordOf(4, 2) };
  const end = { position: { epoch: 0, offset, bytes: 1 }, snapshot: { replicationId, offset } };
  expect(isCovered(observed, replacedAt(10), SYNCED, OLD, end)).toBe(expected);
});

it.each([
  ['the ID of the note', 'old', true],
  ['another ID, which a full sync may have brought', 'new', false],
])('lets a server rewrite its AOF without a copy only after a snapshot with %s', (_, replicationId, expected) => {
  const data = { there: true, position: { epoch: 3, offset: 900, bytes: 0 }, snapshot: { replicationId, offset: 15 } };
  const observed = { ...new Scene({ me: 's1' }).observed(), data, epochRecord: recordOf(4, 2) };
  const note = describeFiles(observed, recordOf(4, 2), true, OLD);
  const info = { ...SYNCED, replicationId };
  expect(isRewrite(note, info)).toBe(expected);
  expect(isCovered(observed, replacedAt(10), info, note, { position: data.position })).toBe(expected);
});

it('does not date the files by a term that the server has joined without a sync', () => {
  const observed = {
    ...new Scene({ me: 's0' }).observed(),
    data: { there: true, position: { epoch: 3, offset: 9, bytes: 0 } },
  };
  expect(describeFiles(observed, recordOf(4, 2), false, OLD).term).toEqual(OLD.term);
  expect(describeFiles(observed, recordOf(4, 2), false).term.master).toBeUndefined();
});

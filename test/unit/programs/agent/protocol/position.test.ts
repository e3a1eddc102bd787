import { describe, expect, it } from 'vitest';
import {
  memoryPosition,
  type StoredData,
  storedPosition,
} from '../../../../../src/programs/agent/protocol/local-position.js';
import {
  covers,
  distrustTornFile,
  hasLongestFile,
  type Position,
  stillHolds,
} from '../../../../../src/programs/agent/protocol/position.js';
import type { EpochRecord } from '../../../../../src/programs/agent/protocol/state.js';
import { fileAt, RUN, recordOf, streamAt, termOf } from '../../../../support/agent/protocol.js';
import { replica } from '../support/world.js';

const MASTER = { wasMaster: true };
const LOSSY = { mayHaveLostWrites: true };
const SHORTENED = { repair: 'shortened' } as const;
const UNREADABLE = { isUnreadable: true };
const LATER = { maxEpoch: 6 };
const NEW = { epoch: 0, maxEpoch: 0 };
const WIPED = { epoch: 0, maxEpoch: 5 };
const UNSTAMPED = { epoch: 1, maxEpoch: 5 };
const LONGER = fileAt(5, 10, { file: { epoch: 5, offset: 10, bytes: 7 } });
const OTHER_STREAM = streamAt(5, 99, { stream: { id: 'other', offset: 99 } });
const OLD_STAMP = streamAt(5, 99, { file: { epoch: 4, offset: 99, bytes: 0 } });

it.each<[string, 'first' | 'both' | 'neither', Position, Position]>([
  ['two offsets in one stream', 'first', streamAt(5, 11), streamAt(5, 10)],
  ['equal offsets in one stream', 'both', streamAt(5, 10), streamAt(5, 10, MASTER)],
  ['two streams in one epoch', 'neither', OTHER_STREAM, streamAt(5, 10)],
  ['a later epoch and a longer stream', 'first', streamAt(6, 1), streamAt(5, 99, MASTER)],
  ['two new servers', 'both', NEW, NEW],
  ['a wiped and a new server', 'first', WIPED, NEW],
  ['two wiped servers', 'neither', WIPED, WIPED],
  ['a replica and a wiped server', 'neither', fileAt(5, 10), WIPED],
  ['a replica of a later term and a wiped server', 'first', fileAt(6, 10), WIPED],
  ['the master and a wiped server', 'first', fileAt(5, 10, MASTER), WIPED],
  ['the master and a replica with a longer file', 'first', fileAt(5, 10, MASTER), LONGER],
  ['a master without fsync and a replica', 'neither', fileAt(5, 10, { ...MASTER, ...LOSSY }), fileAt(5, 10)],
  ['a replica and a file that may lack writes', 'neither', fileAt(5, 11), fileAt(5, 10, LOSSY)],
  ['a later stamp and more bytes after an earlier one', 'first', fileAt(5, 11), LONGER],
  ['more and fewer bytes after one stamp', 'first', LONGER, fileAt(5, 10)],
  ['equal files', 'both', LONGER, LONGER],
  ['stamps of this term and of the previous one', 'first', fileAt(5, 1), fileAt(4, 99, { maxEpoch: 5 })],
  ['two stamps from before the term', 'neither', OLD_STAMP, fileAt(4, 1, { maxEpoch: 5 })],
  ['a stamped and an unstamped file', 'neither', fileAt(5, 10), UNSTAMPED],
  ['a stream and a file', 'neither', streamAt(5, 99), fileAt(5, 10)],
  ['a stream whose file has been read, and a file', 'first', streamAt(5, 99, LONGER), fileAt(5, 10)],
])('of %s, the position that covers the other is: %s', (_, result, first, second) => {
  expect([covers(first, second), covers(second, first)]).toEqual([result !== 'neither', result === 'both']);
});

it.each<[string, boolean, Position, Position]>([
  ['has the same offset', true, streamAt(5, 10), streamAt(5, 10)],
  ['has a higher offset', true, streamAt(5, 10), streamAt(5, 11)],
  ['has a lower offset', false, streamAt(5, 10), streamAt(5, 9)],
  ['has another stream', false, streamAt(5, 10), OTHER_STREAM],
  ['has restarted', false, streamAt(5, 10), fileAt(5, 10)],
  ['has the same file', true, LONGER, LONGER],
  ['has a truncated file', false, LONGER, fileAt(5, 10)],
  ['has lost its stamp', false, LONGER, { epoch: 5, maxEpoch: 5 }],
  ["no longer has a master's file", false, fileAt(5, 10, MASTER), fileAt(5, 10)],
  ["has a master's file in a later term", true, fileAt(5, 10, MASTER), fileAt(5, 10, LATER)],
  ["has a master's truncated file in a later term", false, { ...LONGER, ...MASTER }, fileAt(5, 10, LATER)],
  ["has a master's damaged file in a later term", false, fileAt(5, 10, MASTER), fileAt(5, 10, { ...LATER, epoch: 0 })],
  ['has the same unstamped file', true, UNSTAMPED, UNSTAMPED],
  ['has lost the end of its unstamped file', false, UNSTAMPED, { ...UNSTAMPED, repair: 'torn' }],
  ['has the same torn file', true, { ...UNSTAMPED, repair: 'torn' }, { ...UNSTAMPED, repair: 'torn' }],
  ['has lost its unstamped file', false, UNSTAMPED, WIPED],
])('a chosen server that %s still holds its data: %s', (_, holds, reported, now) => {
  expect(stillHolds(now, reported)).toBe(holds);
});

describe('the position of a volume', () => {
  it.each<[string, number, Partial<StoredData>, Position]>([
    ['a replica', 1, {}, fileAt(5, 10)],
    ['a replica without a stamp', 1, { file: undefined }, UNSTAMPED],
    ['a replica with an old stamp', 1, { file: fileAt(4, 10).file }, fileAt(4, 10, { maxEpoch: 5 })],
    ['a replica with a forged stamp', 1, { file: fileAt(6, 10).file }, UNSTAMPED],
    ['a replica without fsync', 1, { isSynced: false }, fileAt(5, 10, LOSSY)],
    ['the master without a stamp', 0, { file: undefined }, { epoch: 5, maxEpoch: 5, ...MASTER }],
    ['the master without fsync', 0, { isSynced: false }, fileAt(5, 10, { ...MASTER, ...LOSSY })],
    ['the master whose file predates a full sync', 0, { isOutdated: true }, fileAt(5, 10, LOSSY)],
    ['a replica with a shortened file', 1, SHORTENED, fileAt(5, 10, { ...SHORTENED, ...LOSSY })],
    ['the master with a shortened file', 0, SHORTENED, fileAt(5, 10, { ...SHORTENED, ...MASTER, ...LOSSY })],
    [
      'the master that has lost its stamps',
      0,
      { ...SHORTENED, file: undefined },
      { ...UNSTAMPED, ...SHORTENED, ...LOSSY },
    ],
    ['a replica with damaged files', 1, UNREADABLE, fileAt(5, 10, { ...UNREADABLE, epoch: 0 })],
    ['the master with damaged files', 0, UNREADABLE, fileAt(5, 10, { ...UNREADABLE, ...LOSSY, epoch: 0 })],
  ])('of %s', (_, ordinal, changes, position) => {
    const data = { file: fileAt(5, 10).file, isOutdated: false, isSynced: true, ...changes };
    expect(storedPosition(recordOf(5, 0), ordinal, data)).toEqual({ mayHaveLostWrites: false, ...position });
  });

  it('without data keeps its upper bound, even on the master', () => {
    expect(storedPosition(recordOf(5, 0), 0, undefined)).toEqual(WIPED);
  });
});

describe('the position in memory', () => {
  const BEFORE = streamAt(4, 50);
  const joinedWith = { run: RUN, replicationId: 'stream-4', position: BEFORE };
  const RESTARTED = { joinedWith: { ...joinedWith, run: 'earlier' } };
  const FROM_FILE = { joinedWith: { ...joinedWith, position: fileAt(4, 50) } };
  const EMPTY = { joinedWith: { ...joinedWith, position: NEW } };
  const HEAD = { term: termOf(5, 1, { isWritable: false }) };
  const OWN = { term: termOf(5, 1) };
  const STANDBY = { term: termOf(5, 0, { isWritable: false, startOffset: 100 }) };

  it.each<[string, Partial<EpochRecord>, string, number | undefined, Position | undefined]>([
    ['a replica that has reached the start of the term', {}, 'stream-5', 100, streamAt(5, 100)],
    ['a replica in the middle of a partial resync', {}, 'stream-5', 99, BEFORE],
    ['a replica that is ahead, but has not synced', {}, 'stream-4', 200, BEFORE],
    ['a replica whose full sync failed to load', {}, 'stream-5', undefined, WIPED],
    ['a replica that has only loaded its file', FROM_FILE, 'stream-4', undefined, fileAt(4, 50)],
    ['a restarted replica before its sync', RESTARTED, 'new', undefined, undefined],
    ['a restarted replica after its sync', RESTARTED, 'stream-5', 200, streamAt(5, 200)],
    ['a restarted replica that has resumed before the start of the term', RESTARTED, 'stream-5', 99, undefined],
    ['a restarted replica at the start of the term', RESTARTED, 'stream-5', 100, streamAt(5, 100)],
    ['a restarted master', { ...RESTARTED, ...OWN }, 'stream-5', 200, undefined],
    ['a server without a term', { joinedWith: undefined, term: termOf(5, undefined) }, 'stream-5', 200, undefined],
    ['the master', OWN, 'stream-5', 200, streamAt(5, 200, MASTER)],
    ['a master that has had no replica', { ...FROM_FILE, ...OWN }, 'stream-5', undefined, streamAt(5, 0, MASTER)],
    ['a standby replica that has received nothing', STANDBY, 'stream-4', 50, BEFORE],
    ['a standby replica without a stream', { ...STANDBY, ...FROM_FILE }, 'new', undefined, fileAt(4, 50)],
    ['an empty standby replica without a stream', { ...STANDBY, ...EMPTY }, 'new', undefined, NEW],
    ['a head that has only loaded its file', { ...HEAD, ...FROM_FILE }, 'new', undefined, fileAt(4, 50)],
    ['an empty head', { ...HEAD, ...EMPTY }, 'stream-5', undefined, streamAt(5, 0, MASTER)],
    [
      'a standby replica that has resumed',
      { ...STANDBY, ...FROM_FILE },
      'stream-4',
      50,
      { ...BEFORE, epoch: 5, maxEpoch: 5 },
    ],
    ['a standby replica that has advanced', STANDBY, 'stream-4', 51, streamAt(4, 51, { epoch: 5, maxEpoch: 5 })],
    ['a standby replica with a new stream', STANDBY, 'stream-5', 50, streamAt(5, 50)],
  ])('of %s', (_, changes, replicationId, streamOffset, position) => {
    const record = { ...recordOf(5, 0), term: termOf(5, 0, { startOffset: 100 }), joinedWith, ...changes };
    const info = { ...replica(), replicationId, streamOffset };
    expect(memoryPosition(record, 1, { run: RUN, info })).toEqual(position);
  });
});

it.each<[string, boolean, Position, Position]>([
  ['has a later stamp', false, fileAt(5, 10), fileAt(5, 11)],
  ['has a later stamp, but may have lost writes', true, fileAt(5, 10), fileAt(5, 11, LOSSY)],
  ['has the only stamp of the term', false, fileAt(4, 99), fileAt(5, 0)],
  ['has the only stamp', false, UNSTAMPED, fileAt(5, 0)],
  ['is running beyond the last stamp', false, fileAt(5, 10), streamAt(5, 11)],
  ['is running at the last stamp', true, fileAt(5, 10), streamAt(5, 10)],
  ['is running, and has no later stamp', true, fileAt(5, 10), streamAt(5, 11, { ...LONGER, hasReadFile: true })],
  ['has restarted while the master kept running', true, streamAt(5, 11), fileAt(5, 11)],
])('a master covers a replica that %s: %s', (_, expected, master, other) => {
  expect(covers({ ...master, ...MASTER, epoch: 5, maxEpoch: 5 }, other)).toBe(expected);
});

it('a file with a gap is covered only by a file with the same stamp, because the gap may hide a later one', () => {
  const withGap = (epoch: number) => fileAt(5, 10, { file: { epoch, offset: 10, bytes: 1, hasGap: true } });
  expect(covers(LONGER, withGap(5))).toBe(true);
  expect(covers(LONGER, withGap(4))).toBe(false);
  expect(covers(fileAt(5, 11), withGap(5))).toBe(false);
});

it('a distrusted torn file keeps its position as a lower bound', () => {
  const torn = fileAt(5, 10, { repair: 'torn' });
  expect(distrustTornFile(torn)).toEqual({ ...torn, ...LOSSY });
});

it.each<[string, boolean, Position, Position]>([
  ['a replica beside an equal replica', true, LONGER, { ...LONGER }],
  ['the master', true, { ...LONGER, ...MASTER }, fileAt(5, 10)],
  ['a replica beside an intact master', false, LONGER, fileAt(5, 10, MASTER)],
  ["a replica with a stamp that the master's file lacks", true, fileAt(5, 11), fileAt(5, 10, MASTER)],
])('the file of %s counts as the longest: %s', (_, expected, holder, other) => {
  expect(hasLongestFile(holder, [holder, other])).toBe(expected);
});

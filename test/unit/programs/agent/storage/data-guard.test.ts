import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ancestryOf, isInherited } from '../../../../../src/programs/agent/protocol/ancestry.js';
import type { Position } from '../../../../../src/programs/agent/protocol/position.js';
import type { Term } from '../../../../../src/programs/agent/protocol/state.js';
import type { ObservedAgent } from '../../../../../src/programs/agent/state/observed-state.js';
import { DataGuard } from '../../../../../src/programs/agent/storage/data-guard.js';
import { HeldFiles } from '../../../../../src/programs/agent/storage/held-files.js';
import { FIRST_INCREMENT } from '../../../../../src/programs/agent/storage/volume.js';
import { checkEveryFault, volumeWith } from '../../../../support/agent/faulty-disk.js';
import { fileAt, recordOf, reportOf, streamAt, termOf } from '../../../../support/agent/protocol.js';
import { Scene } from '../support/scene.js';
import { aofWith, DUMP, markAt } from './files.js';

const OLD = termOf(3, 0);
const MASTER = { wasMaster: true };
const OVERWRITTEN_MASTER = { ...streamAt(3, 10), ...MASTER, stream: { id: 'foreign', offset: 99 } };
const UNMARKED = { epoch: 1, maxEpoch: 3 };
const received = (id: string, offset: number) => ({ ...UNMARKED, received: { epoch: 3, id, offset, since: 1 } });

/** Returns the term that follows `term` if a server with this position wins. */
function wonBy(position: Position, term = OLD): Term {
  return termOf(term.epoch + 1, 2, { ancestry: ancestryOf({ term, position }) });
}

it.each<[string, Position, Term, boolean]>([
  ['an equal replica', streamAt(3, 10), wonBy(streamAt(3, 10)), false],
  ['a replica that is ahead', streamAt(3, 11), wonBy(streamAt(3, 10)), true],
  ['a replica whose master is elected again', streamAt(3, 10), wonBy({ ...streamAt(3, 10), ...MASTER }), false],
  ['a replica whose master has copied other data', streamAt(3, 10), wonBy(OVERWRITTEN_MASTER), true],
  ['a restarted replica that is behind', fileAt(3, 9), wonBy(streamAt(3, 10)), false],
  ['a restarted replica that is ahead', fileAt(3, 11), wonBy(fileAt(3, 10)), true],
  ["a replica with a mark that its master's file has lost", fileAt(3, 11), wonBy(fileAt(3, 10, MASTER)), true],
  ['a master that a running replica has replaced', fileAt(3, 11, MASTER), wonBy(streamAt(3, 10)), false],
  ['a master that a restarted replica has replaced', fileAt(3, 11, MASTER), wonBy(fileAt(3, 10)), true],
  ['a master that a server of an older epoch has replaced', fileAt(3, 1, MASTER), wonBy(streamAt(2, 10)), true],
  ['a server without a mark', UNMARKED, wonBy(fileAt(3, 10)), true],
  ['a server without a mark, if its master has returned', UNMARKED, wonBy(fileAt(3, 10, MASTER)), false],
  ['any server, if the master is empty', fileAt(3, 1), wonBy({ epoch: 0, maxEpoch: 3 }), true],
  ['a server that was behind two elections ago', fileAt(3, 9), wonBy(streamAt(4, 50), wonBy(fileAt(3, 10))), false],
  ['a server that was ahead two elections ago', fileAt(3, 11), wonBy(streamAt(4, 50), wonBy(fileAt(3, 10))), true],
  ['a server of another topology', fileAt(3, 1), { ...wonBy(fileAt(3, 10)), lineage: 'other' }, true],
  ['a server whose epoch has had a second master', fileAt(3, 1), termOf(3, 2), true],
  ['any server after a manual promotion', fileAt(3, 1), { ...wonBy(fileAt(3, 10)), forcedIn: 4 }, true],
  ['a standby that is behind', received('a', 9), wonBy(received('a', 10)), false],
  ['a standby that is ahead', received('a', 11), wonBy(received('a', 10)), true],
  ['a standby with another stream', received('b', 9), wonBy(received('a', 10)), true],
])('decides whether to keep the files of %s', (_, position, next, keeps) => {
  expect(isInherited({ term: OLD, position }, next)).toBe(!keeps);
});

describe('the guard of a stopped replica', () => {
  const FILES = aofWith(markAt(10));
  const copiesIn = (dir: string) => readdirSync(join(dir, 'redis')).filter((name) => name.startsWith('replaced-'));

  function guarding(dir: string) {
    const agents = new Map<number, ObservedAgent>();
    const data = { there: true, position: { epoch: 3, offset: 10, bytes: 0 } };
    const scene = new Scene({ me: 's1' }).serverIs('waiting', 0);
    const observed = { ...scene.observed(), agents, data, epochRecord: recordOf(3, 0) };
    const jobs: Promise<void>[] = [];
    const isStopped = () => Promise.reject(new Error('the server is stopped'));
    const guard = new DataGuard({
      dataDir: dir,
      snapshots: false,
      server: { info: isStopped, save: isStopped },
      observed: () => observed,
      log: () => {},
      enqueue: (job) => jobs.push(job()),
      isChosen: () => false,
    });
    const report = async (term: Term) => {
      agents.set(2, { report: reportOf(2, { ...recordOf(4, 2), term }), receivedAt: 0 });
      guard.review();
      await Promise.all(jobs);
    };
    return { guard, report };
  }

  it('lets the server follow only once the copy is on disk, whichever file call fails', () =>
    checkEveryFault(
      FILES,
      (dir) => guarding(dir).guard.beforeRecord({ ...recordOf(4, 2), term: wonBy(fileAt(3, 9)) }),
      (dir, isDone) => {
        if (!isDone && copiesIn(dir).length === 0) return;
        const copy = join(dir, 'redis/replaced-in-epoch-4');
        expect(readdirSync(copy)).toHaveLength(3);
        expect(readFileSync(join(copy, FIRST_INCREMENT), 'latin1')).toBe(markAt(10));
      },
    ));

  it.each<[string, Term, number]>([
    ['has the data', wonBy(fileAt(3, 10)), 0],
    ['is behind', wonBy(fileAt(3, 9)), 1],
    ['is from another topology', { ...wonBy(fileAt(3, 10)), lineage: 'other' }, 1],
  ])('keeps the files until a report arrives, and then acts on a master that %s', async (_, term, copies) => {
    const dir = volumeWith(FILES);
    const { guard, report } = guarding(dir);
    await guard.beforeStart();
    expect(copiesIn(dir)).toHaveLength(1);
    await report(term);
    expect(copiesIn(dir)).toHaveLength(copies);
  });

  it('never loses the held files that a sync replaced while the agent was down, whichever file call fails', () =>
    checkEveryFault(
      { ...aofWith(markAt(20), 'held'), 'redis/dump.rdb': DUMP },
      (dir) => guarding(dir).guard.beforeStart(),
      (dir, isDone) => {
        const folder = isDone || copiesIn(dir).length > 0 ? 'replaced-in-epoch-3' : 'held';
        expect(readFileSync(join(dir, 'redis', folder, FIRST_INCREMENT), 'latin1')).toBe(markAt(20));
      },
    ));

  it('holds all files or none, whichever file call fails', () =>
    checkEveryFault(
      FILES,
      async (dir) => {
        const held = new HeldFiles(dir);
        const note = { term: OLD, id: 'a', offset: 10, awaitsSync: false, isExpendable: false };
        await held.hold(`${await held.currentVersion()}`, note);
      },
      (dir, isDone) => {
        if (isDone || new HeldFiles(dir).source) expect(readdirSync(join(dir, 'redis/held'))).toHaveLength(4);
      },
    ));

  it('keeps the same files only once, and never replaces another copy', async () => {
    const dir = volumeWith(FILES);
    mkdirSync(join(dir, 'redis/replaced-in-epoch-3'));
    for (const _ of [1, 2]) await guarding(dir).guard.beforeDiscard();
    expect(copiesIn(dir)).toEqual(['replaced-in-epoch-3', 'replaced-in-epoch-3-2']);
  });
});

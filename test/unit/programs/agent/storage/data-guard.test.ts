import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ancestryOf, inheritOrigin, isInherited } from '../../../../../src/programs/agent/protocol/ancestry.js';
import type { Position } from '../../../../../src/programs/agent/protocol/position.js';
import type { Term } from '../../../../../src/programs/agent/protocol/state.js';
import type { ObservedState, ServerInfo } from '../../../../../src/programs/agent/state/observed-state.js';
import { runningInfo } from '../../../../../src/programs/agent/state/views.js';
import { formatManifest } from '../../../../../src/programs/agent/storage/append-only.js';
import { DataGuard } from '../../../../../src/programs/agent/storage/data-guard.js';
import { DiskUsageGauge, deleteCoveredCopies } from '../../../../../src/programs/agent/storage/disk-usage.js';
import { disk } from '../../../../../src/programs/agent/storage/file-system.js';
import { KEPT_COPY } from '../../../../../src/programs/agent/storage/kept-copies.js';
import { FIRST_INCREMENT } from '../../../../../src/programs/agent/storage/volume.js';
import { MANIFEST } from '../../../../../src/redis/aof-manifest.js';
import { checkEveryFault, volumeWith } from '../../../../support/agent/faulty-disk.js';
import { fileAt, recordOf, reportOf, streamAt, termOf } from '../../../../support/agent/protocol.js';
import { Scene } from '../support/scene.js';
import { aofWith, DUMP, stampAt } from './files.js';

const OLD = termOf(3, 0, { id: 'first' });
const MASTER = { wasMaster: true };
const OVERWRITTEN_MASTER = { ...streamAt(3, 10), ...MASTER, stream: { id: 'foreign', offset: 99 } };
const UNSTAMPED = { epoch: 1, maxEpoch: 3 };
const received = (id: string, offset: number) => ({ ...UNSTAMPED, received: { epoch: 3, id, offset, since: 1 } });

/** Returns the term that follows `term` if a server with this position wins. */
function wonBy(position: Position, term = OLD): Term {
  return termOf(term.epoch + 1, 2, { ancestry: ancestryOf({ term, position }) });
}

/** Returns the term after several elections, whose winners lack the given numbers of bytes of the running master. */
function afterSwitchovers(lacking: number[], first = OLD): Term {
  return lacking.reduce((term, bytes) => {
    const position = streamAt(term.epoch, 10);
    const master = { ...streamAt(term.epoch, 10 + bytes), ...MASTER };
    return { ...wonBy(position, term), origin: inheritOrigin({ term, position }, term.epoch + 1, [master]) };
  }, first);
}

it.each<[string, Position, Term, boolean]>([
  ['a server that has missed five switchovers', fileAt(3, 9), afterSwitchovers([0, 0, 0, 0, 0]), false],
  ['a server without a stamp after a switchover', UNSTAMPED, afterSwitchovers([0]), false],
  ['a master that has written after its promise', fileAt(3, 11, MASTER), afterSwitchovers([0]), true],
  ['a master that has rewritten its file after its promise', { ...UNSTAMPED, ...MASTER }, afterSwitchovers([0]), true],
  [
    'a master that may have written during five switchovers',
    fileAt(3, 11, MASTER),
    afterSwitchovers([0, 0, 0, 0, 0]),
    true,
  ],
  ['a server that has missed a loss and four switchovers', fileAt(3, 9), afterSwitchovers([1, 0, 0, 0, 0]), true],
  ['a server that has missed four switchovers and a loss', fileAt(3, 9), afterSwitchovers([0, 0, 0, 0, 1]), true],
  ['a server with data from before the switchovers', fileAt(2, 9), afterSwitchovers([0, 0, 0, 0]), true],
  ["a server after a second master's switchovers", fileAt(3, 9), afterSwitchovers([0, 0, 0, 0], termOf(3, 2)), true],
  ['an equal replica', streamAt(3, 10), wonBy(streamAt(3, 10)), false],
  ['a replica that is ahead', streamAt(3, 11), wonBy(streamAt(3, 10)), true],
  ['a replica whose master is elected again', streamAt(3, 10), wonBy({ ...streamAt(3, 10), ...MASTER }), false],
  ['a replica whose master has copied other data', streamAt(3, 10), wonBy(OVERWRITTEN_MASTER), true],
  ['a restarted replica that is behind', fileAt(3, 9), wonBy(streamAt(3, 10)), false],
  ['a restarted replica that is ahead', fileAt(3, 11), wonBy(fileAt(3, 10)), true],
  ["a replica with a stamp that its master's file has lost", fileAt(3, 11), wonBy(fileAt(3, 10, MASTER)), true],
  ['a master that is ahead of a running replica', fileAt(3, 11, MASTER), wonBy(streamAt(3, 10)), true],
  ['a master that a restarted replica has replaced', fileAt(3, 11, MASTER), wonBy(fileAt(3, 10)), true],
  ['a master that a server of an older epoch has replaced', fileAt(3, 1, MASTER), wonBy(streamAt(2, 10)), true],
  ['a server without a stamp', UNSTAMPED, wonBy(fileAt(3, 10)), true],
  ['a server without a stamp, if its master has returned', UNSTAMPED, wonBy(fileAt(3, 10, MASTER)), false],
  ['any server, if the master is empty', fileAt(3, 1), wonBy({ epoch: 0, maxEpoch: 3 }), true],
  ['a server that was behind two elections ago', fileAt(3, 9), wonBy(streamAt(4, 50), wonBy(fileAt(3, 10))), false],
  ['a server that was ahead two elections ago', fileAt(3, 11), wonBy(streamAt(4, 50), wonBy(fileAt(3, 10))), true],
  ['a server of another topology', fileAt(3, 1), { ...wonBy(fileAt(3, 10)), lineage: 'other' }, true],
  ['a server whose epoch has had a second master', fileAt(3, 1), termOf(3, 2), true],
  ['a server whose master has had the same epoch twice', fileAt(3, 1), termOf(3, 0, { id: 'other' }), true],
  ['any server after a manual promotion', fileAt(3, 1), { ...wonBy(fileAt(3, 10)), forcedIn: 4 }, true],
  ['a standby that is behind', received('a', 9), wonBy(received('a', 10)), false],
  ['a standby that is ahead', received('a', 11), wonBy(received('a', 10)), true],
  ['a standby with another stream', received('b', 9), wonBy(received('a', 10)), true],
])('decides whether to report the files of %s', (_, position, next, keeps) => {
  expect(isInherited({ term: OLD, position }, next)).toBe(!keeps);
});

it.each<[string, number, Position[]]>([
  ['the last master has not promised', 4, [streamAt(3, 10)]],
  ['the last master has restarted', 4, [fileAt(3, 1, MASTER)]],
  ['the last master has other data', 4, [OVERWRITTEN_MASTER]],
  ['an epoch in between may have had a master', 5, [{ ...streamAt(3, 10), ...MASTER }]],
])('a term inherits no origin if %s', (_, epoch, promised) => {
  expect(inheritOrigin({ term: OLD, position: streamAt(3, 10) }, epoch, promised)).toBeUndefined();
});

describe('the guard of a replica', () => {
  // The guard deletes covered copies from a nearly full volume, so the host's free space must not decide these tests.
  beforeEach(async () => {
    const real = await fs.statfs('.');
    const statfs = vi.spyOn(fs, 'statfs').mockResolvedValue({ ...real, bavail: real.blocks });
    syncBuiltinESMExports();
    return () => {
      statfs.mockRestore();
      syncBuiltinESMExports();
    };
  });

  const FILES = aofWith(stampAt(10));
  const copiesIn = (dir: string) => readdirSync(join(dir, 'redis')).filter((name) => KEPT_COPY.test(name));
  const contentOf = (dir: string, folder: string) =>
    readFileSync(join(dir, 'redis', folder, FIRST_INCREMENT), 'latin1');

  /** The pod is stopped with the files of epoch 3. Server 2 is the master of `next`. */
  function guarding(dir: string, next = wonBy(fileAt(3, 9)), snapshots = false) {
    const record = { ...recordOf(4, 2), term: next };
    const agents = new Map([[2, { report: reportOf(2, record), receivedAt: 0 }]]);
    const data = { there: true, position: { epoch: 3, offset: 10, bytes: 0 } };
    const scene = new Scene({ me: 's1' }).serverIs('waiting', 0);
    let observed: ObservedState = { ...scene.observed(), agents, data, epochRecord: recordOf(3, 0) };
    const server = { info: async () => runningInfo(observed) as ServerInfo, save: async () => {} };
    const guard = new DataGuard({
      dataDir: dir,
      snapshots,
      server,
      observed: () => observed,
      log: () => {},
      isChosen: () => false,
    });
    const reportSynced = (info: Partial<ServerInfo>) => {
      const running = scene
        .serverIs('running', 0)
        .says('s1', { role: 'replica', master: 's2', linkUp: true, isOnDisk: true, streamOffset: 20, ...info })
        .advance(2000)
        .askAll();
      observed = { ...running.observed(), agents, data, epochRecord: record };
    };
    /** Replaces the AOF as the server does. */
    const writeFiles = (base: number, replicationId: string) => {
      const folder = join(dir, 'redis/appendonlydir');
      const files = { base: `appendonly.aof.${base}.base.rdb`, increments: [`appendonly.aof.${base}.incr.aof`] };
      rmSync(folder, { recursive: true });
      mkdirSync(folder);
      for (const name of [files.base, ...files.increments]) writeFileSync(join(folder, name), '');
      writeFileSync(join(folder, MANIFEST), formatManifest(files));
      reportSynced({ fileWrites: base, replicationId });
      return files;
    };
    /** Replaces the AOF, and lets the guard notice. */
    const replaceFiles = async (base: number, replicationId: string) => {
      const files = writeFiles(base, replicationId);
      const isHeldAndLabelled = () => {
        observed = { ...observed, now: observed.now + 1000 };
        guard.review();
        expect(readdirSync(join(dir, 'redis/held'))).toContain(files.base);
        expect(copiesIn(dir).join()).not.toContain('uncompared');
      };
      // The guard waits for several fsyncs, which take longer than the default of 1 s on a busy disk.
      await vi.waitFor(isHeldAndLabelled, { timeout: 30_000 });
    };
    return {
      guard,
      server,
      reportSynced,
      writeFiles,
      replaceFiles,
      start: () => guard.aroundStart(undefined, async () => {}),
    };
  }

  it.each<[string, Term, string]>([
    ['has the data', wonBy(fileAt(3, 11)), 'covered-in-epoch-4'],
    ['is behind', wonBy(fileAt(3, 9)), 'replaced-in-epoch-4'],
    ['is from another topology', { ...wonBy(fileAt(3, 10)), lineage: 'other' }, 'replaced-in-epoch-4'],
  ])('keeps the files that a sync replaces, but not those of a rewrite, if the master %s', async (_, next, copy) => {
    const dir = volumeWith(FILES);
    const { start, replaceFiles } = guarding(dir, next);
    await start();
    await replaceFiles(2, 'new');
    await replaceFiles(3, 'new');
    expect(copiesIn(dir)).toEqual([copy]);
    expect(contentOf(dir, copy)).toBe(stampAt(10));
  });

  it('keeps the files if a sync replaces them while the guard waits for INFO', async () => {
    const dir = volumeWith(FILES);
    const { guard, server, start, writeFiles, replaceFiles } = guarding(dir);
    await start();
    vi.spyOn(server, 'info').mockImplementationOnce(() => {
      writeFiles(2, 'new');
      return server.info();
    });
    const joinedWith = { run: 'first', replicationId: 'old', position: streamAt(3, 10) };
    const joining = guard.beforeRecord({ ...recordOf(4, 2), term: wonBy(fileAt(3, 9)), joinedWith });
    await Promise.allSettled([joining]);
    await replaceFiles(2, 'new');
    expect(copiesIn(dir)).toEqual(['replaced-in-epoch-4']);
    expect(contentOf(dir, 'replaced-in-epoch-4')).toBe(stampAt(10));
  });

  it.each([
    ['the first rewrite has just failed', false, true],
    ['a server that converts to snapshots is rewriting its AOF', true, true],
    ['such a server has stopped that rewrite', true, false],
  ])('keeps the files from before a sync if %s', async (_, snapshots, rewriting) => {
    const dir = volumeWith(FILES);
    const { guard, start, reportSynced, replaceFiles } = guarding(dir, undefined, snapshots);
    await start();
    reportSynced({ replicationId: 'new', rewriting });
    // Unlike `review`, this check of the files can be awaited.
    await Promise.allSettled([guard.beforeImport()]);
    await replaceFiles(2, 'new');
    expect(copiesIn(dir)).toEqual(['replaced-in-epoch-4']);
  });

  it('copies the files if the volume has no hard links', async () => {
    const link = vi.spyOn(disk, 'link').mockRejectedValue(Object.assign(new Error('no links'), { code: 'ENOTSUP' }));
    onTestFinished(() => link.mockRestore());
    const dir = volumeWith(FILES);
    await guarding(dir).start();
    expect(contentOf(dir, 'held')).toBe(stampAt(10));
    for (const _ of [1, 2]) await guarding(dir).guard.beforeDiscard();
    expect(copiesIn(dir)).toEqual(['replaced-in-epoch-3']);
  });

  it('copies the files if another user owns them, as on an SMB share', async () => {
    const failure = Object.assign(new Error('not permitted'), { code: 'EPERM' });
    // `copyFile` fails there too, because it sets the file's mode.
    const calls = [vi.spyOn(disk, 'link'), vi.spyOn(disk, 'utimes'), vi.spyOn(fs, 'copyFile')];
    for (const call of calls) call.mockRejectedValue(failure);
    syncBuiltinESMExports();
    onTestFinished(() => {
      for (const call of calls) call.mockRestore();
      syncBuiltinESMExports();
    });
    const dir = volumeWith(FILES);
    await guarding(dir).start();
    expect(contentOf(dir, 'held')).toBe(stampAt(10));
  });

  it('starts a server whose files cannot be held only if the master has their data', async () => {
    const link = vi.spyOn(disk, 'link').mockRejectedValue(Object.assign(new Error('full'), { code: 'ENOSPC' }));
    onTestFinished(() => link.mockRestore());
    await guarding(volumeWith(FILES), wonBy(fileAt(3, 10))).start();
    await expect(guarding(volumeWith(FILES)).start()).rejects.toThrow('cannot be kept before a sync');
  });

  it('starts the server only once all files are held, whichever file call fails', () =>
    checkEveryFault(
      FILES,
      (dir) => guarding(dir).start(),
      (dir, isDone) => {
        if (!isDone && !existsSync(join(dir, 'redis/held'))) return;
        expect(readdirSync(join(dir, 'redis/held'))).toHaveLength(3);
        expect(contentOf(dir, 'held')).toBe(stampAt(10));
      },
    ));

  it('never loses the held files that a sync replaced while the agent was down, whichever file call fails', () =>
    checkEveryFault(
      { ...aofWith(stampAt(20), 'held'), 'redis/dump.rdb': DUMP },
      (dir) => guarding(dir).start(),
      (dir, isDone) => {
        const folder = isDone || copiesIn(dir).length > 0 ? 'uncompared-in-epoch-3' : 'held';
        expect(contentOf(dir, folder)).toBe(stampAt(20));
      },
    ));

  it('keeps the same files only once, and never replaces another copy', async () => {
    const dir = volumeWith(FILES);
    mkdirSync(join(dir, 'redis/replaced-in-epoch-3'));
    for (const _ of [1, 2]) await guarding(dir).guard.beforeDiscard();
    expect(copiesIn(dir)).toEqual(['replaced-in-epoch-3', 'replaced-in-epoch-3-2']);
  });

  it('deletes only covered copies after a day, and reports only the others', async () => {
    const names = ['covered-in-epoch-3', 'replaced-in-epoch-3', 'uncompared-in-epoch-3'];
    const dir = volumeWith(Object.assign({}, ...names.map((name) => aofWith(stampAt(10), name))));
    const reportedAfter = async (hours: number) => {
      const later = Date.now() + hours * 3_600_000;
      const clock = vi.spyOn(Date, 'now').mockReturnValue(later);
      const gauge = new DiskUsageGauge(dir);
      await Promise.all([gauge.refresh(), deleteCoveredCopies(dir, () => {})]).finally(() => clock.mockRestore());
      return gauge.last?.kept.names;
    };
    expect(await reportedAfter(0)).toEqual(['replaced-in-epoch-3']);
    expect(await reportedAfter(23)).toEqual(names.slice(1));
    expect(copiesIn(dir)).toEqual(names);
    await reportedAfter(25);
    expect(copiesIn(dir)).toEqual(names.slice(1));
  });
});

// The relay's fsync of the file of a real master with `appendfsync no`.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MasterFile } from '../../../src/programs/gateway/evidence/master-file.js';
import { RELAYED_PROGRAMS } from '../mover/support/plain-server.js';
import { PEER_A, relayedMaster, relayTo, replicaOf, server, until, untilWaitsFail } from './relayed-servers.js';

describe.each(RELAYED_PROGRAMS)('$name', (program) => {
  it('confirms writes that the server does not fsync, also during a rewrite', async () => {
    const { master, connection, relay } = await relayedMaster(program);
    await until(() => expect(relay.fsyncs()).toBe(true));
    await master.ask('CONFIG', 'SET', 'appendfsync', 'no', 'rdb-key-save-delay', '60000000');
    expect(await connection.send(['INCR', 'count'])).toMatchObject({ reply: 1 });
    await master.ask('BGREWRITEAOF');
    expect(await connection.send(['INCR', 'count'])).toMatchObject({ reply: 2 });
    expect(await master.ask('INFO', 'persistence')).toContain('aof_rewrite_in_progress:1');
    await master.ask('CONFIG', 'SET', 'appendonly', 'no');
  });

  it('confirms writes across the ends of rewrites, without an agent that could change the policy', async () => {
    const { master, admitted } = await relayedMaster(program);
    const writers = await Promise.all(Array.from({ length: 8 }, () => admitted()));
    await master.ask('CONFIG', 'SET', 'appendfsync', 'no', 'hz', '500');
    let isWriting = true;
    const failures = writers.map(async (writer) => {
      for (; isWriting;) if ((await writer.send(['INCR', 'count'], 10_000)).kind !== 'reply') return 1;
      return 0;
    });
    for (let rewrites = 0; rewrites < 20; rewrites++) {
      await master.ask('BGREWRITEAOF');
      await until(async () => expect(await master.ask('INFO', 'persistence')).toContain('aof_rewrite_in_progress:0'));
    }
    isWriting = false;
    expect(await Promise.all(failures)).toEqual(writers.map(() => 0));
  });

  it.runIf(!program.name.startsWith('redis 7.0'))(
    "holds the writes of a master that is still writing its first file, although its volume's old files are larger",
    async () => {
      const master = await server(program);
      await master.ask('SET', 'old', 'x'.repeat(10_000));
      await master.end();
      // The agent starts a server like this if it resumes from a snapshot.
      await master.start(['--appendonly', 'no']);
      const replica = await replicaOf(master, PEER_A);
      await master.ask('CONFIG', 'SET', 'rdb-key-save-delay', '60000000', 'appendonly', 'yes');
      const { client } = await relayTo(master);
      const write = client().send(['INCR', 'count']);
      const delivered = vi.fn();
      void write.then(delivered);
      // A new client's write can need two confirmations.
      for (let round = 0; round < 3; round++) await untilWaitsFail(master, () => delivered.mock.calls.length > 0);
      expect.soft(delivered).not.toHaveBeenCalled();

      await master.ask('CONFIG', 'SET', 'rdb-key-save-delay', '0', 'appendonly', 'no');
      await master.ask('CONFIG', 'SET', 'appendonly', 'yes');
      expect(await write).toMatchObject({ reply: 1 });
      expect(await replica.ask('GET', 'count')).toBe('1');
    },
  );

  // Redis 7.0 lacks WAITAOF, and runs only in rehearsals.
  it.runIf(!program.name.startsWith('redis 7.0'))(
    'holds a write that is only in a temporary file, and returns the fsyncs to the server',
    async () => {
      const { master, connection, relay, isHeld } = await relayedMaster(program);
      await master.ask('CONFIG', 'SET', 'appendonly', 'no', 'appendfsync', 'no', 'rdb-key-save-delay', '60000000');
      await master.ask('CONFIG', 'SET', 'appendonly', 'yes');
      const write = connection.send(['INCR', 'count']);
      await until(() => expect(relay.fsyncs()).toBe(false));
      expect(await isHeld(write)).toBe(true);
      await master.ask('CONFIG', 'SET', 'appendonly', 'no');
    },
  );
});

it("returns the fsyncs to the server if a client's WAITAOF needs them", async () => {
  const { connection, relay } = await relayedMaster();
  await until(() => expect(relay.fsyncs()).toBe(true));
  await connection.send(['WAITAOF', '0', '1', '1']);
  expect(relay.fsyncs()).toBe(true);
  await connection.send(['WAITAOF', '1', '1', '1']);
  expect(relay.fsyncs()).toBe(false);
});

describe('a file', () => {
  function fileWith(files: Record<string, string>) {
    const folder = mkdtempSync(join(tmpdir(), 'aof-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const manifest = 'file base seq 1 type b\nfile old seq 1 type h\nfile incr seq 2 type i\n';
    for (const [name, text] of Object.entries({ 'appendonly.aof.manifest': manifest, ...files }))
      writeFileSync(join(folder, name), text);
    const failed = vi.fn();
    const file = new MasterFile(folder, () => {}, failed);
    const flush = (bytes: number, includesBase = true, mayBeUnlisted = false) =>
      new Promise((resolve) => file.flush({ bytes, includesBase, mayBeUnlisted }, resolve));
    return { file, flush, failed, folder, incr: join(folder, 'incr') };
  }

  it('is on disk only up to the size of the files that a restart would load', async () => {
    const { flush } = fileWith({ base: '123', old: 'superseded', incr: '45' });
    expect(await Promise.all([flush(5), flush(6), flush(2, false), flush(3, false)])).toEqual([
      true,
      false,
      true,
      false,
    ]);
  });

  it('includes the file that a rewrite has opened since the last fsync', async () => {
    const { flush, folder } = fileWith({ base: '123', incr: '45', next: '67' });
    expect([await flush(5), await flush(7)]).toEqual([true, false]);
    writeFileSync(join(folder, 'appendonly.aof.manifest'), 'file next seq 3 type i\n', { flag: 'a' });
    expect(await flush(7)).toBe(true);
  });

  it('proves nothing during a rewrite until the server is known to append to it, in each tenure', async () => {
    const { file, flush } = fileWith({ base: '123', incr: '45' });
    expect([await flush(5, true, true), await flush(5), await flush(5, true, true)]).toEqual([false, true, true]);
    file.reset();
    expect(await flush(5, true, true)).toBe(false);
  });

  it('does not block the gateway while the file system is slow', async () => {
    const { flush, folder } = fileWith({ base: '123', incr: '45' });
    // Opening a named pipe waits for a writer.
    const manifest = join(folder, 'appendonly.aof.manifest');
    rmSync(manifest);
    execFileSync('mkfifo', [manifest]);
    const flushed = flush(2, false);
    expect(await Promise.race([flushed, sleep(20, 'still running')])).toBe('still running');
    await writeFile(manifest, 'file incr seq 2 type i\n');
    expect(await flushed).toBe(true);
  });

  it('does not keep a deleted file open, and does not take it for the file that has replaced it', async () => {
    const { flush, failed, incr } = fileWith({ base: '123', incr: '45' });
    const openFiles = () =>
      readdirSync('/proc/self/fd').map(
        (fd) => existsSync(`/proc/self/fd/${fd}`) && readlinkSync(`/proc/self/fd/${fd}`),
      );
    expect([await flush(5), openFiles().includes(incr)]).toEqual([true, true]);
    await until(() => expect(openFiles()).not.toContain(incr));
    writeFileSync(incr, '6', { flag: 'a' });
    expect(await flush(6)).toBe(true);
    rmSync(incr);
    symlinkSync('/dev/null', incr);
    expect([await flush(3), failed.mock.calls.length]).toEqual([false, 1]);
  });

  it('is not on disk if a part is missing', async () => {
    const { file, flush } = fileWith({ base: '123' });
    expect([await flush(0), file.replacesServerFsync]).toEqual([false, false]);
  });

  it('is not on disk after a failed fsync, until the next tenure', async () => {
    const { file, flush, failed, incr } = fileWith({ base: '123' });
    // This device refuses fdatasync.
    symlinkSync('/dev/null', incr);
    expect(await flush(3)).toBe(false);
    rmSync(incr);
    writeFileSync(incr, '45');
    expect(await flush(5)).toBe(false);
    expect(failed).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ code: 'EINVAL' }));
    file.reset();
    expect(await flush(5)).toBe(true);
  });
});

import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { STAMP_KEY } from '../../../src/contract/agent-keys.js';
import { noteSnapshot } from '../../../src/programs/agent/storage/restart-note.js';
import { DataDirectory } from '../../../src/programs/agent/storage/volume.js';
import { VolumeFacts } from '../../../src/programs/agent/storage/volume-writes.js';
import { encode } from '../../../src/redis/encode.js';
import { hasEngine, startServer, temporary } from '../../support/agent/engine.js';
import { until } from '../../support/agent/wait.js';
import {
  AOF,
  keysIn,
  overwrite,
  statusOfStart,
  VERSION,
  versionOf,
  written,
} from '../../support/agent/written-volume.js';

describe('a volume', () => {
  it('has no data when it is new', async () => {
    const volume = new DataDirectory(temporary(), true);
    await volume.ensureWritable();
    expect((await volume.inspect(VERSION, undefined)).data).toEqual({
      there: false,
      position: { epoch: 0, offset: 0, bytes: 0 },
    });
  });

  it("reports the position in a real server's AOF", async () => {
    const { volume } = await written();
    const { data } = await volume.inspect(VERSION, undefined);
    expect(data).toMatchObject({ there: true, position: { epoch: 3, offset: 4711 } });
    expect(data.fault).toBeUndefined();
    const after = [
      ['DEL', STAMP_KEY],
      ['SET', 'after', 'mark'],
    ]
      .map(encode)
      .join('');
    expect(data.position.bytes).toBe(after.length);
  });

  it('has no usable data if its first sync is incomplete', async () => {
    const { volume, dataDir } = await written();
    writeFileSync(join(dataDir, 'redis.incomplete'), '');
    expect((await volume.inspect(VERSION, undefined)).data).toMatchObject({ there: false });
  });

  it('reports a snapshot that a first full sync left behind and that the server could not load', async () => {
    const { dataDir, dir, base, folder } = await written();
    renameSync(base, join(dir, 'dump.rdb'));
    rmSync(folder, { recursive: true });
    writeFileSync(join(dataDir, 'redis.incomplete'), '');
    const { data } = await new DataDirectory(dataDir, true, true).inspect(VERSION, { status: 1 });
    expect(data).toMatchObject({ there: false, fault: expect.stringContaining('could not be loaded') });
  });

  it('distinguishes an AOF from before a full sync from one that was rewritten afterwards', async () => {
    const { volume, dataDir, base } = await written();
    const facts = new VolumeFacts(dataDir);
    const data = async () => (await volume.inspect(VERSION, undefined)).data;
    await facts.write('outdated', true);
    expect(readFileSync(join(dataDir, 'redis.outdated'), 'utf8')).toBe(basename(base));
    expect(await data()).toMatchObject({ there: true, outdated: true, position: { epoch: 3, offset: 4711 } });

    // During a first full sync, only an AOF that was written after the sync counts as data.
    await facts.write('incomplete', true);
    expect(await data()).toMatchObject({ there: false });
    const server = await startServer({ dir: join(dataDir, 'redis') }, ...AOF);
    await server.redis('BGREWRITEAOF');
    await until(() => !existsSync(base), 'the files before are gone');
    await server.kill();
    expect(await data()).toMatchObject({ there: true });
    expect((await data()).outdated).toBeUndefined();

    // A second full sync marks the current AOF as outdated.
    await facts.write('outdated', true);
    expect(await data()).toMatchObject({ there: false, outdated: true });
    await volume.prepareStart({ ...(await data()), fault: 'damaged' });
    expect(await data()).toEqual({ there: false, position: { epoch: 0, offset: 0, bytes: 0 } });
    await facts.write('outdated', false);
    expect(existsSync(join(dataDir, 'redis.outdated'))).toBe(false);
  });

  it.each(['', 'appendonly.aof.2.ba', '\0\0\0'])('counts as outdated if that flag is damaged to %j', async (text) => {
    const { volume, dataDir } = await written();
    writeFileSync(join(dataDir, 'redis.outdated'), text);
    expect((await volume.inspect(VERSION, undefined)).data.outdated).toBe(true);
  });

  it('has no data if persistence is off, and its snapshot is deleted', async () => {
    const { dataDir, dir } = await written();
    writeFileSync(join(dir, 'dump.rdb'), 'REDIS0010');
    expect((await new DataDirectory(dataDir, false).inspect(VERSION, undefined)).data.there).toBe(false);
    expect(existsSync(join(dir, 'dump.rdb'))).toBe(false);
  });

  it('reports the cause if it is not writable', async () => {
    const blocker = join(temporary(), 'file');
    writeFileSync(blocker, '');
    await expect(new DataDirectory(blocker, true).ensureWritable()).rejects.toThrow(
      /volume: .*\/redis cannot be written by uid \d+ \(ENOTDIR\).*not full/,
    );
  });

  it('is cleaned of the temporary files of a rewrite or a full sync, and of nothing else', async () => {
    const { volume, dir, folder, events } = await written();
    const leftovers = [
      'temp-1234.rdb',
      'temp-1700000000.55.rdb',
      'temp-rewriteaof-55.aof',
      'temp-rewriteaof-bg-55.aof',
    ];
    for (const name of leftovers) writeFileSync(join(dir, name), Buffer.alloc(100));
    writeFileSync(join(folder, 'temp-appendonly.aof.incr.aof'), '');
    writeFileSync(join(dir, 'dump.rdb'), 'kept');
    const before = readdirSync(folder).length;
    await volume.inspect(VERSION, undefined);
    expect(events[0]?.fields.files?.split(',').sort()).toEqual(
      ['temp-appendonly.aof.incr.aof(0)', ...leftovers.map((name) => `${name}(100)`)].sort(),
    );
    expect(readdirSync(dir).sort()).toEqual(['appendonlydir', 'dump.rdb']);
    expect(readdirSync(folder)).toHaveLength(before - 1);
    expect(await statusOfStart(dir)).toBe('loads');
  });
});

describe('temporary files', () => {
  it('are removed after a real server was killed during an AOF rewrite', async () => {
    const dataDir = temporary();
    const dir = join(dataDir, 'redis');
    mkdirSync(dir);
    const server = await startServer({ dir }, ...AOF, '--rdb-key-save-delay', '5000');
    await server.redis('EVAL', "for i = 1, 1000 do redis.call('SET', 'key:' .. i, 'v') end", '0');
    await server.redis('BGREWRITEAOF');
    const left = () => readdirSync(dir).filter((name) => name.startsWith('temp-'));
    await until(() => left().length > 0, 'it rewrites');
    // The forked child survives its parent here. In a container, both would be killed.
    const children = readFileSync(`/proc/${server.process.pid}/task/${server.process.pid}/children`, 'utf8')
      .trim()
      .split(' ');
    await server.kill();
    for (const child of children) process.kill(Number(child), 'SIGKILL');
    expect(left()).not.toEqual([]);
    await new DataDirectory(dataDir, true).inspect(VERSION, undefined);
    expect(left()).toEqual([]);
  });
});

describe('the snapshot of a planned stop', () => {
  const position = { replicationId: 'a'.repeat(40), offset: 4711 };
  const field = (...texts: string[]) => `\xfa${texts.map((text) => String.fromCharCode(text.length) + text).join('')}`;
  const header = `REDIS0009${field('repl-id', position.replicationId)}${field('repl-offset', `${position.offset}`)}`;

  async function stopped() {
    const files = await written();
    const dump = join(files.dir, 'dump.rdb');
    writeFileSync(dump, `${header}\xff${'\0'.repeat(8)}`, 'latin1');
    await noteSnapshot(files.dataDir);
    return { ...files, dump, inspect: async () => (await files.volume.inspect(VERSION, undefined)).data };
  }

  it.each(['snapshot', 'nothing', undefined] as const)('is valid for one start, which loads %s', async (substitute) => {
    const { volume, inspect, dump, dir } = await stopped();
    const data = await inspect();
    expect(data.snapshot).toEqual(position);
    expect((await volume.prepareStart(data, substitute)).includes('appendonly no')).toBe(substitute !== undefined);
    expect(existsSync(dump)).toBe(substitute !== 'nothing');
    expect(await inspect()).toEqual({ ...data, snapshot: undefined });
    expect(await keysIn(dir)).toBe(1001);
  });

  it.each(['increment', 'dump'] as const)('is not used if the %s has changed since', async (name) => {
    const files = await stopped();
    appendFileSync(files[name], encode(['SET', 'later', 'write']));
    const { snapshot, whyNoSnapshot } = await files.inspect();
    expect(snapshot).toBeUndefined();
    expect(whyNoSnapshot).toContain('have changed');
  });

  type Files = Awaited<ReturnType<typeof stopped>>;
  const DAMAGES: Record<string, (files: Files) => void> = {
    'a corrupted incremental file': ({ increment }) => overwrite(increment, 0, Buffer.from('garbage')),
    'a shortened incremental file': ({ increment }) => truncateSync(increment, 0),
    'a corrupted base file, which only the server detects': ({ base }) => appendFileSync(base, Buffer.alloc(9, 0xff)),
    'damage that leaves the size and time unchanged': ({ increment }) => {
      const { atime, mtimeMs } = statSync(increment);
      overwrite(increment, 0, Buffer.from('garbage'));
      utimesSync(increment, atime, (Math.floor(mtimeMs) + 0.5) / 1000);
    },
    'a missing manifest': ({ manifest }) => rmSync(manifest),
  };
  const keptIn = (dir: string) => readdirSync(dir).filter((name) => name.startsWith('replaced-'));

  it.each(Object.entries(DAMAGES))('is kept once, and outlives the next sync, after %s', async (_, damage) => {
    const files = await stopped();
    const content = readFileSync(files.dump);
    damage(files);
    await files.inspect();
    await files.volume.prepareStart(await files.inspect(), 'nothing');
    expect(keptIn(files.dir)).toEqual(['replaced-last-snapshot']);
    expect(readFileSync(join(files.dir, 'replaced-last-snapshot', 'dump.rdb'))).toEqual(content);
  });

  it('is not kept if the AOF is intact, or if a server has started since', async () => {
    const files = await stopped();
    await files.volume.prepareStart(await files.inspect(), 'snapshot');
    overwrite(files.increment, 0, Buffer.from('garbage'));
    await files.inspect();
    expect(keptIn(files.dir)).toEqual([]);
  });
});

describe('a snapshot on a volume that is configured with an AOF', () => {
  it('is loaded if the last server used snapshots, even beside an older AOF', async () => {
    const { volume, dataDir, dir, base } = await written();
    copyFileSync(base, join(dir, 'dump.rdb'));
    writeFileSync(join(dataDir, 'redis.snapshots'), '');
    const { data } = await volume.inspect(VERSION, undefined);
    expect(data).toMatchObject({ there: true, repair: undefined });
    await volume.prepareStart(data);
    expect(await keysIn(dir)).toBe(1000);
  });

  it('is ignored if it is from a full sync, and counts as shortened if the AOF has disappeared', async () => {
    const { volume, dir, base, folder } = await written();
    copyFileSync(base, join(dir, 'dump.rdb'));
    await volume.prepareStart((await volume.inspect(VERSION, undefined)).data);
    expect(await keysIn(dir)).toBe(1001);
    rmSync(folder, { recursive: true });
    expect((await volume.inspect(VERSION, undefined)).data).toMatchObject({ there: true, repair: 'shortened' });
  });
});

describe.skipIf(!hasEngine('valkey'))('a file of another engine', () => {
  // The result depends on the versions. With Redis 7.0 and Valkey 8, only one direction works.
  it.each([
    ['valkey', 'redis'],
    ['redis', 'valkey'],
  ] as const)('written by %s is loaded by %s, or else reported with both versions', async (writer, reader) => {
    const { volume, dir } = await written({ engine: writer });
    const { data } = await volume.inspect(versionOf(reader), undefined);
    const status = await statusOfStart(dir, { engine: reader });
    if (status === 'loads') {
      expect(data.there).toBe(true);
      expect(data.fault).toBeUndefined();
      return;
    }
    expect(status).toBe(1);
    expect(data).toMatchObject({ there: true, foreign: true });
    expect(data.fault).toMatch(/base\.rdb was written by \S+ \S+ \(format \d+\), which \S+ \S+ cannot read/);
  });
});

it('the files of a running server are read without a false fault while the server rewrites them', async () => {
  const { dir, volume } = await written({ values: 10 });
  const server = await startServer({ dir }, ...AOF, '--appendfsync', 'no', '--hz', '500');
  const findings = new Set<string | undefined>();
  let isRewriting = true;
  async function read(): Promise<void> {
    while (isRewriting) {
      const result = volume.read(VERSION, undefined).then(({ data }) => data.fault);
      findings.add(await result.catch(({ message }: Error) => message));
    }
  }
  const readers = [read(), read(), read()];
  for (let count = 0; count < 20; count++) {
    await server.redis('BGREWRITEAOF');
    await until(async () => /aof_rewrite_in_progress:0/.test(String(await server.redis('INFO'))), 'rewritten');
  }
  isRewriting = false;
  await Promise.all(readers);
  expect([...findings]).toEqual([undefined]);
});

it('a superseded file that disappears during a check is no fault', async () => {
  const { folder, volume } = await written({ values: 10 });
  const before = await volume.read(VERSION, undefined);
  // A dangling link is listed but cannot be opened, like a file that was deleted after the listing.
  symlinkSync('deleted', join(folder, 'appendonly.aof.1.incr.aof'));
  expect(await volume.read(VERSION, undefined)).toEqual(before);
});

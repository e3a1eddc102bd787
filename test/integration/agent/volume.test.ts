import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { MARK_KEY } from '../../../src/contract/agent-keys.js';
import type { AgentEvent } from '../../../src/programs/agent/state/events.js';
import { readChecksums, recordChecksums } from '../../../src/programs/agent/storage/increments.js';
import { noteSnapshot } from '../../../src/programs/agent/storage/restart-note.js';
import { planSalvage } from '../../../src/programs/agent/storage/salvage-plan.js';
import { stageFiles, useStagedFiles } from '../../../src/programs/agent/storage/staged-files.js';
import { DataDirectory } from '../../../src/programs/agent/storage/volume.js';
import { VolumeFacts } from '../../../src/programs/agent/storage/volume-writes.js';
import { encode } from '../../../src/redis/encode.js';
import { hasEngine, type ServerOptions, startServer, temporary } from '../../support/agent/engine.js';
import { until } from '../../support/agent/wait.js';

/** Returns the output of `--version`. */
const versionOf = (engine: 'redis' | 'valkey') => execFileSync(`${engine}-server`, ['--version'], { encoding: 'utf8' });
const VERSION = versionOf('redis');
const AOF = ['--appendonly', 'yes', '--appendfsync', 'always', '--auto-aof-rewrite-percentage', '0'];

/** Creates a volume with a real server's AOF: a base file, a mark and one later write. */
async function written({ engine = 'redis', values = 1000 } = {}) {
  const dataDir = temporary();
  const dir = join(dataDir, 'redis');
  mkdirSync(dir);
  const server = await startServer({ engine, dir }, ...AOF);
  await server.redis('EVAL', `for i = 1, ${values} do redis.call('SET', 'key:' .. i, string.rep('v', 100)) end`, '0');
  await server.redis('BGREWRITEAOF');
  await until(
    async () => String(await server.redis('INFO', 'persistence')).includes('aof_rewrite_in_progress:0'),
    'rewritten',
  );
  // There are also three files before the rewrite has started, so check the name of the base file.
  const rewritten = (names: readonly string[]) => names.length === 3 && names.some((name) => name.includes('.2.base.'));
  await until(() => rewritten(readdirSync(join(dir, 'appendonlydir'))), 'the files before are gone');
  // Sets and deletes the mark atomically, as the agent does.
  await server.redis('EVAL', "redis.call('SET', KEYS[1], ARGV[1]) redis.call('DEL', KEYS[1])", '1', MARK_KEY, '3/4711');
  await server.redis('SET', 'after', 'mark');
  await server.kill();
  const events: AgentEvent[] = [];
  const volume = new DataDirectory(dataDir, true, false, (event) => events.push(event));
  return { dataDir, dir, volume, events, ...filesIn(dir) };
}

function filesIn(dir: string) {
  const folder = join(dir, 'appendonlydir');
  const names = readdirSync(folder);
  const path = (pattern: RegExp) => join(folder, names.find((name) => pattern.test(name)) as string);
  return { folder, base: path(/base/), increment: path(/incr/), manifest: path(/manifest$/) };
}

function overwrite(path: string, at: number, bytes: Buffer): void {
  const file = openSync(path, 'r+');
  writeSync(file, bytes, 0, bytes.length, at);
}

/** Starts a real server on a folder. Returns its exit code, or `loads` if it loads the data. */
async function statusOfStart(dir: string, options: ServerOptions = {}): Promise<number | null | 'loads'> {
  const server = await startServer({ ...options, dir, atOnce: true }, ...AOF);
  // Anchor the pattern, because `async_loading` is 0 during a load.
  const loads = async () => /^loading:0/m.test(String(await server.redis('INFO', 'persistence').catch(() => '')));
  let status: number | null | 'loads' | undefined;
  void server.ended().then((code) => {
    status ??= code;
  });
  await until(async () => {
    if (status === undefined && (await loads())) status = 'loads';
    return status !== undefined;
  }, 'the server loads or ends');
  await server.kill();
  return status as number | 'loads';
}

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
      ['DEL', MARK_KEY],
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
      /volume: .*\/redis cannot be written by uid \d+ \(ENOTDIR\).*fsGroup/,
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

describe('a damaged file', () => {
  it.each([
    [
      'whose base is truncated by half',
      ({ base }: Written) => truncateSync(base, Math.floor(statSync(base).size / 2)),
      /base\.rdb is truncated/,
      1,
    ],
    // A server accepts an empty base and loads only the incremental file, silently losing almost all data.
    ['whose base is empty', ({ base }: Written) => truncateSync(base, 0), /base\.rdb is empty/, 'loads'],
    [
      'whose manifest is empty',
      ({ manifest }: Written) => truncateSync(manifest, 0),
      /manifest is missing or malformed/,
      1,
    ],
    [
      'whose manifest has lost its last line',
      ({ manifest }: Written) => truncateSync(manifest, readFileSync(manifest).indexOf('\n') + 1),
      /manifest does not list/,
      'loads',
    ],
    [
      'with corruption in the incremental file',
      ({ increment }: Written) => overwrite(increment, 5, Buffer.from('broken')),
      /incr\.aof is corrupt after byte 0/,
      1,
    ],
    ['whose base is missing', ({ base }: Written) => rmSync(base), /base\.rdb is missing/, 1],
  ])('%s is detected before the server starts', async (_, damage, fault, server) => {
    const files = await written();
    damage(files);
    expect((await files.volume.inspect(VERSION, undefined)).data).toMatchObject({
      there: true,
      fault: expect.stringMatching(fault),
    });
    expect(await statusOfStart(files.dir)).toBe(server);
  });

  it('with corruption in the base file is reported after a failed load, until the files change', async () => {
    const { volume, dir, ...files } = await written();
    overwrite(files.base, Math.floor(statSync(files.base).size / 2), Buffer.alloc(2000, 0xee));
    expect((await volume.inspect(VERSION, undefined)).data.fault).toBeUndefined();
    const status = await statusOfStart(dir);
    expect(status).toBe(1);
    const after = await volume.inspect(VERSION, { status: 1 });
    expect(after.data.fault).toMatch(/could not be loaded \(exit status 1/);
    const { fingerprint } = after;
    expect((await volume.inspect(VERSION, { status: 1, fingerprint })).data.fault).toBeDefined();
    truncateSync(files.increment, statSync(files.increment).size - 1);
    expect((await volume.inspect(VERSION, { status: 1, fingerprint })).data.fault).toBeUndefined();
  });

  it('is kept if the start is ordered twice, although a snapshot of an earlier full sync remains', async () => {
    const { volume, dir, base } = await written();
    writeFileSync(join(dir, 'dump.rdb'), readFileSync(base));
    truncateSync(base, 100);
    const { data } = await volume.inspect(VERSION, undefined);
    await volume.prepareStart(data);
    await volume.prepareStart(data);
    expect(readdirSync(dir).sort()).toEqual(['appendonlydir.damaged', 'dump.rdb']);
  });

  it('is moved aside, beside an earlier damaged copy, and still counts as unreadable data', async () => {
    const { volume, dataDir, dir, base } = await written();
    mkdirSync(join(dir, 'appendonlydir.damaged'));
    writeFileSync(join(dir, 'appendonlydir.damaged', 'older'), '');
    truncateSync(base, 100);
    const { data } = await volume.inspect(VERSION, undefined);
    await new VolumeFacts(dataDir).write('incomplete', true);
    await volume.prepareStart(data);
    expect(readdirSync(dir)).toEqual(['appendonlydir-2.damaged', 'appendonlydir.damaged']);
    const kept = readdirSync(join(dir, 'appendonlydir.damaged'));
    expect(kept).not.toContain('older');
    expect(await statusOfStart(dir)).toBe('loads');

    // The files of the unfinished sync do not replace that copy.
    truncateSync(filesIn(dir).base, 5);
    const again = await volume.inspect(VERSION, undefined);
    expect(again.data).toMatchObject({ there: false, isSetAside: true });
    await volume.prepareStart(again.data);
    expect(readdirSync(join(dir, 'appendonlydir.damaged'))).toEqual(kept);
  });
});

/** Starts a real server on a folder, and returns its number of keys. */
async function keysIn(dir: string, settings = AOF): Promise<unknown> {
  const server = await startServer({ dir }, ...settings);
  await until(async () => /^loading:0/m.test(String(await server.redis('INFO', 'persistence'))), 'it has loaded');
  const keys = await server.redis('DBSIZE');
  await server.kill();
  return keys;
}

describe('a torn tail', () => {
  it.each([
    ['zeros', Buffer.alloc(12)],
    ['half a transaction and zeros', Buffer.from(`${encode(['MULTI'])}${encode(['FLUSHALL'])}*1\r\n$4\r\nEX\0\0\0\0`)],
  ])('of %s is cut where redis-check-aof cuts it, and the removed bytes are kept', async (_, tail) => {
    const { volume, dataDir, dir, increment, events } = await written();
    const intact = (await volume.inspect(VERSION, undefined)).data;
    appendFileSync(increment, tail);
    expect(await statusOfStart(dir)).toBe(1);
    const copy = join(temporary(), 'copy.aof');
    copyFileSync(increment, copy);
    execFileSync('redis-check-aof', ['--fix', copy], { input: 'y\n' });

    expect((await volume.inspect(VERSION, undefined)).data).toEqual({ ...intact, repair: 'torn' });
    expect(readFileSync(increment)).toEqual(readFileSync(copy));
    expect(readFileSync(events[0]?.fields.keptIn as string)).toEqual(tail);
    expect(await keysIn(dir)).toBe(1001);

    // The file now looks intact, so the volume remembers the repair until the server is in sync.
    expect((await volume.inspect(VERSION, undefined)).data.repair).toBe('torn');
    await new VolumeFacts(dataDir).write('outdated', false);
    expect((await volume.inspect(VERSION, undefined)).data.repair).toBeUndefined();
  });
});

describe('the checksums of a growing file', () => {
  const LATER = encode(['SET', 'later', 'value']);

  async function recorded() {
    const files = await written();
    const { folder, increment } = files;
    const stop = new AbortController();
    const recording = recordChecksums(folder, stop.signal);
    const isRecorded = () => readChecksums(folder)[basename(increment)]?.size === statSync(increment).size;
    await until(isRecorded, 'the file is recorded');
    appendFileSync(increment, LATER);
    await until(isRecorded, 'the later write is recorded');
    stop.abort();
    await recording;
    const { fault, repair } = (await files.volume.inspect(VERSION, undefined)).data;
    expect([fault, repair]).toEqual([undefined, undefined]);
    return { ...files, size: statSync(increment).size };
  }

  it('reveal a changed value, which the server would load', async () => {
    const { volume, dir, increment, size } = await recorded();
    overwrite(increment, size - 4, Buffer.from('X'));
    expect((await volume.inspect(VERSION, undefined)).data.fault).toMatch(/does not match its checksum/);
    expect(await statusOfStart(dir)).toBe('loads');
  });

  it('reveal a lost command, and do not condemn the writes after the repair', async () => {
    const { volume, increment, size } = await recorded();
    truncateSync(increment, size - LATER.length);
    expect((await volume.inspect(VERSION, undefined)).data).toMatchObject({ repair: 'shortened', fault: undefined });
    appendFileSync(increment, encode(['SET', 'another', 'longer value']));
    expect((await volume.inspect(VERSION, undefined)).data).toMatchObject({ repair: 'shortened', fault: undefined });
  });
});

describe('the snapshot of a planned stop', () => {
  const position = { replicationId: 'a'.repeat(40), offset: 4711 };

  async function stopped() {
    const files = await written();
    const dump = join(files.dir, 'dump.rdb');
    copyFileSync(files.base, dump);
    await noteSnapshot(files.dataDir, position);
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

describe('salvage', () => {
  async function salvaged({ volume, dir, folder }: Awaited<ReturnType<typeof written>>, stopsAtDamage = false) {
    const { data } = await volume.inspect(VERSION, undefined);
    const plan = await planSalvage({ format: 'append-only', path: folder }, undefined, stopsAtDamage);
    const dataDir = join(folder, '../..');
    await stageFiles(dataDir, plan.write);
    await useStagedFiles(dataDir, data, 1);
    await volume.prepareStart(data);
    return { report: plan.report.join('\n'), keys: (await keysIn(dir)) as number };
  }

  it.each([
    ['truncated', (base: string, middle: number) => truncateSync(base, middle)],
    ['overwritten with zeros', (base: string, middle: number) => overwrite(base, middle, Buffer.alloc(500))],
    [
      'overwritten with other bytes',
      (base: string, middle: number) => overwrite(base, middle, Buffer.alloc(500, 0xff)),
    ],
  ])('keeps the first keys of a base file that is %s, and counts the missing ones', async (_, damage) => {
    const files = await written();
    damage(files.base, Math.floor(statSync(files.base).size / 2));
    const { report, keys } = await salvaged(files);
    expect(keys).toBeGreaterThan(480);
    expect(report).toContain(`MISSING: ${1001 - keys} keys`);
    expect(readdirSync(files.dir)).toContainEqual(expect.stringMatching(/\.damaged$|^replaced-/));
  });

  it.each([
    [false, 1003],
    [true, 1001],
  ])('with stopsAtDamage: %s, keeps %i keys of a file with a gap', async (stopsAtDamage, expected) => {
    const files = await written();
    const gapStart = statSync(files.increment).size;
    const mark = [['MULTI'], ['SET', MARK_KEY, '3/5000'], ['DEL', MARK_KEY], ['EXEC']];
    appendFileSync(
      files.increment,
      `???${[['SET', 'lost', '1'], ['SET', 'found', '1'], ...mark, ['SET', 'kept', '1']].map(encode).join('')}`,
    );
    const { report, keys } = await salvaged(files, stopsAtDamage);
    expect(keys).toBe(expected);
    expect(report).toContain(`MISSING: the writes in bytes ${gapStart} to`);
  });

  it('keeps everything if only the manifest is damaged', async () => {
    const files = await written();
    truncateSync(files.manifest, 10);
    const { report, keys } = await salvaged(files);
    expect(keys).toBe(1001);
    expect(report).not.toContain('MISSING');
  });
});

type Written = ReturnType<typeof filesIn>;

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

// node bench/run.ts test/dump-files FOLDER...
//   Restores every .rdb file in the folders into each installed engine (ENGINES names more), and compares the result with
//   that engine starting from the file. Use clones of redis/redis, valkey-io/valkey, redis/librdb,
//   sripathikrishnan/redis-rdb-tools and HDT3213/rdb. Identical files are tested once.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { BadBackup } from '../../src/programs/backup/restore/bad-backup.js';
import { loadIntoScratchServer } from '../../src/programs/backup/restore/load.js';
import { ask } from '../../src/redis/connection.js';
import type { Endpoint } from '../../src/redis/endpoint.js';
import { PROGRAMS, type Program } from '../integration/mover/support/plain-server.js';
import { type Contents, differencesBetween, readContents } from '../support/compare-servers.js';
import { freePort } from '../support/free-port.js';
import { own } from '../support/own-processes.js';
import { removeFolder } from '../support/remove-folder.js';

/** The data, or the reason why there is none. Some corrupt files load, and crash the server when a key is read. */
type Result = Contents | { readonly refusal: string } | 'crashes when read';

export async function main(folders: readonly string[]): Promise<number> {
  const files = uniqueDumps(folders);
  if (files.size === 0) throw new Error('Name at least one folder that contains .rdb files.');
  const counts: Record<string, Record<string, number>> = {};
  let mismatches = 0;
  for (const [path, dump] of files) {
    const native: Result[] = [];
    for (const program of PROGRAMS) native.push(await startFrom(program, dump));
    for (const [index, program] of PROGRAMS.entries()) {
      const restored = await restore(program, dump);
      const verdict = evaluate(native[index] as Result, restored, native);
      counts[program.name] = { ...counts[program.name], [verdict]: (counts[program.name]?.[verdict] ?? 0) + 1 };
      if (verdict !== 'MISMATCH') continue;
      mismatches++;
      console.log(
        `${path} on ${program.name}: the engine ${show(native[index] as Result)}, the restore ${show(restored)}`,
      );
    }
  }
  console.log(`${files.size} distinct files`);
  console.table(counts);
  return mismatches === 0 ? 0 : 1;
}

function uniqueDumps(folders: readonly string[]): Map<string, Buffer> {
  const paths = folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  );
  const byDigest = new Map<string, [string, Buffer]>();
  for (const path of paths.filter((name) => name.endsWith('.rdb')).sort()) {
    const dump = readFileSync(path);
    byDigest.set(createHash('sha256').update(dump).digest('hex'), [path, dump]);
  }
  return new Map(byDigest.values());
}

/** @param others the results of all engines. A translated dump must equal what an engine that reads its format loads. */
function evaluate(native: Result, restored: Result, others: readonly Result[]): string {
  if (isRefused(native) && isRefused(restored)) return 'refused by both';
  if (isEqual(native, restored)) return 'identical';
  return isRefused(native) && others.some((other) => isEqual(other, restored)) ? 'translated' : 'MISMATCH';
}

function isRefused(result: Result): result is { readonly refusal: string } {
  return typeof result === 'object' && 'refusal' in result;
}

function isEqual(one: Result, other: Result): boolean {
  if (isRefused(one) || isRefused(other)) return false;
  if (typeof one === 'string' || typeof other === 'string') return one === other;
  return differencesBetween(one, other).length === 0;
}

function show(result: Result): string {
  if (typeof result === 'string') return result;
  return isRefused(result) ? `refuses it (${result.refusal})` : `loads ${result.size} items`;
}

function startFrom(program: Program, dump: Buffer): Promise<Result> {
  return withServer(program, dump, read);
}

function restore(program: Program, dump: Buffer): Promise<Result> {
  const backup = { name: 'dump.rdb', file: 'dump.rdb', store: { read: async () => Readable.from([dump]) } };
  return withServer(program, undefined, async (server) => {
    try {
      await loadIntoScratchServer(backup, server);
    } catch (error) {
      if (error instanceof BadBackup) return { refusal: error.message };
      throw error;
    }
    return read(server);
  });
}

function read(server: Endpoint): Promise<Result> {
  return readContents(server).catch(() => 'crashes when read');
}

async function withServer(
  program: Program,
  dump: Buffer | undefined,
  use: (server: Endpoint) => Promise<Result>,
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'dump-files-'));
  const server = { host: '127.0.0.1', port: await freePort() };
  if (dump) writeFileSync(join(folder, 'dump.rdb'), dump);
  const options = ['--port', `${server.port}`, '--bind', server.host, '--dir', folder, '--save', ''];
  const child = own(spawn(program.path, [...options, '--crash-log-enabled', 'no'], { stdio: 'ignore' }));
  try {
    while ((await ask(server, ['PING'])).kind !== 'reply') {
      if (child.exitCode !== null || child.signalCode !== null) return { refusal: 'it exited' };
      await sleep(10);
    }
    return await use(server);
  } finally {
    child.kill('SIGKILL');
    await removeFolder(folder);
  }
}

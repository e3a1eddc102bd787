import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { onTestFinished } from 'vitest';
import { type Loadable, loadIntoScratchServer } from '../../../src/programs/backup/restore/load.js';
import { engineOf, isAtLeast, type RunningEngine, releaseOf } from '../../../src/programs/replication/engine.js';
import { SourceLink } from '../../../src/programs/replication/source-link.js';
import { queryInfo } from '../../../src/redis/client.js';
import { totalKeys } from '../../../src/redis/info.js';
import { PlainServer, PROGRAMS, type Program } from '../mover/support/plain-server.js';

export const DEFAULT_PROGRAM = PROGRAMS[0] as Program;

/** Returns an installed engine of at least that version. Tests that need a missing one are skipped; ENGINES adds more. */
export function installed(family: 'redis' | 'valkey', since: string): Program | undefined {
  return PROGRAMS.findLast(({ name }) => {
    const [kind, version = ''] = name.split(' ');
    return kind === family && isAtLeast(releaseOf(version), since);
  });
}

/** Starts a server that is removed when the test ends. */
export async function startServer(program = DEFAULT_PROGRAM, ...config: string[]): Promise<PlainServer> {
  const server = await PlainServer.start(program, { config });
  onTestFinished(() => server.remove());
  return server;
}

export async function engineAt(server: PlainServer): Promise<RunningEngine> {
  return engineOf(await queryInfo(server.endpoint));
}

export async function dumpOf(server: PlainServer): Promise<Buffer> {
  return buffer((await SourceLink.open(server.endpoint, { dumpOnly: true })).dump());
}

export function* inChunks(bytes: Buffer, size = 64 * 1024): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

/** A folder in which every file has the given content. */
export function folderWith(content: Buffer, chunkSize?: number) {
  return { read: async () => Readable.from(inChunks(content, chunkSize)) };
}

/** A dump without a manifest. */
export function foreignBackup(dump: Buffer, chunkSize?: number): Loadable {
  return { name: 'export.rdb', file: 'export.rdb', store: folderWith(dump, chunkSize) };
}

/** A dump of an idle server, with a manifest. */
export async function backupOf(server: PlainServer): Promise<Loadable> {
  return withManifest(await dumpOf(server), server);
}

async function withManifest(dump: Buffer, server: PlainServer): Promise<Loadable> {
  const info = await queryInfo(server.endpoint);
  const sha256 = createHash('sha256').update(dump).digest('hex');
  const manifest = { sha256, keys: totalKeys(info), exactKeys: true, modules: engineOf(info).modules };
  return { name: 'backup', file: 'backup.rdb', store: folderWith(dump), manifest };
}

/** Adds an archive of one segment to a backup. */
export function withSegment(backup: Loadable, commands: Buffer, content = gzipSync(commands)): Loadable {
  const replicationId = 'a'.repeat(40);
  const part = { begin: 0, end: 0, from: 0, to: commands.length, replicationId, isFirst: true };
  const archive = { within: () => folderWith(content) };
  return { ...backup, log: { archive, parts: [part], after: 0, until: Number.POSITIVE_INFINITY } };
}

/** Takes a backup, and records everything that the server replicates during `write`. */
export async function backupWithWrites(server: PlainServer, write: () => Promise<unknown>): Promise<Loadable> {
  const link = await SourceLink.open(server.endpoint);
  onTestFinished(() => link.close());
  const backup = await withManifest(await buffer(link.dump()), server);
  await write();
  const length = Number((await queryInfo(server.endpoint)).get('master_repl_offset')) - link.position.offset;
  const chunks: Buffer[] = [];
  let received = 0;
  for await (const chunk of link.stream()) {
    chunks.push(chunk);
    received += chunk.length;
    if (received >= length) break;
  }
  link.close();
  return withSegment(backup, Buffer.concat(chunks, length));
}

/** Restores a backup into a new server, and returns the server as a master. */
export async function restored(backup: Loadable, program?: Program, ...config: string[]): Promise<PlainServer> {
  const target = await startServer(program, ...config);
  await loadIntoScratchServer(backup, target.endpoint);
  return target;
}

// The audit of a topology's copies: each server's files must hold its memory, and each replica its master's data.

import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from '../../../src/redis/connection.js';
import type { Endpoint } from '../../../src/redis/endpoint.js';
import { type Info, keyCounts, numberIn, parseInfo } from '../../../src/redis/info.js';
import { type Contents, differingItems, type ReadOptions, readContents } from '../compare-servers.js';
import { readFiles, type ServerFiles } from './fresh-engine.js';

export interface AuditedServer {
  readonly name: string;
  /** The server itself, with a login that may read everything. */
  readonly endpoint: Endpoint;
  /** @param info the server's INFO */
  files(info: Info): Promise<ServerFiles>;
}

export interface AuditOptions {
  /** How long a server may take to reply, to catch up, or to finish a rewrite. @default 60000 */
  readonly timeoutMs?: number;
  /** With more keys, a sample of about this size is compared. @default 200000 */
  readonly maxKeys?: number;
}

/** One item in which a copy differs from the memory that it should equal. */
export interface Difference {
  /** The copy, such as `the files of cache-1`. */
  readonly copy: string;
  /** The item's name, such as `db0 orders consumers`. */
  readonly item: string;
  readonly description: string;
}

export interface AuditResult {
  readonly differences: Difference[];
  /** The copies that could not be audited, each with the reason. */
  readonly skipped: string[];
}

/** Larger values are compared by their size, because a reply with all elements would exceed a client's limits. */
const MAX_SIZE = 100_000;
const POLL_MS = 20;
const SHOWN_DIFFERENCES = 5;

/**
 * Loads each server's append-only files into a fresh engine, and compares them with that server's memory. Also compares the
 * servers that replicate from each other. Items that change during the audit are left out, but an item that changes and then
 * changes back can seem to differ. Stop the clients that delete keys first.
 */
export async function audit(servers: readonly AuditedServer[], options: AuditOptions = {}): Promise<AuditResult> {
  const result: AuditResult = { differences: [], skipped: [] };
  const skip = (copy: string) => (error: Error) => void result.skipped.push(`${copy}: ${error.message}`);
  const { timeoutMs = 60_000, maxKeys = 200_000 } = options;
  const until = (server: AuditedServer, problem: string, isDone: (info: Info) => boolean) =>
    untilInfo(server, timeoutMs, problem, isDone);

  const states = await Promise.all(
    servers.map((server) =>
      until(server, 'it is loading data', (info) => info.get('loading') === '0').then(
        (info) => [{ server, info }],
        (error) => skip(server.name)(error) ?? [],
      ),
    ),
  );
  const groups = Map.groupBy(states.flat(), ({ server, info }) =>
    info.get('master_link_status') === 'down' ? server.name : info.get('master_replid'),
  );
  if (groups.size > 1) result.skipped.push('not all servers replicate from the same master');

  for (const group of groups.values()) {
    const leader = group.find(({ info }) => info.get('role') === 'master') ?? (group[0] as (typeof group)[0]);
    const keys = [...keyCounts(leader.info).values()].reduce((sum, count) => sum + count, 0);
    const reading: ReadOptions = { isExact: true, maxSize: MAX_SIZE, oneKeyIn: Math.ceil((keys + 1) / maxKeys) };
    const read = (server: AuditedServer) => readContents(server.endpoint, reading);
    const found: Difference[] = [];
    const compare = (copy: string, expected: Contents, actual: Contents) => {
      for (const [item, description] of differingItems(expected, actual)) found.push({ copy, item, description });
    };
    const auditFiles = async (server: AuditedServer, memory: Contents) => {
      const copy = `the files of ${server.name}`;
      const { configuration } = await server.files(await until(server, '', () => true));
      // The first directive is the topology's. The agent can add another one for the server's start.
      const needsAof = /^appendonly (\w+)/m.exec(configuration)?.[1] === 'yes';
      const isReady = (info: Info) => hasWrittenFiles(info) && (!needsAof || info.get('aof_enabled') === '1');
      const problem = 'they are being written, or the append-only file is off';
      const info = await until(server, problem, isReady).catch(skip(copy));
      // Snapshots are expected to lack the latest writes.
      if (info?.get('aof_enabled') !== '1') return;
      const loaded = await readFiles(await server.files(info), reading);
      if (typeof loaded === 'string') found.push({ copy, item: 'all data', description: loaded });
      else compare(copy, memory, loaded);
    };
    const auditGroup = async () => {
      const before = await read(leader.server);
      const offset = numberIn(await until(leader.server, '', () => true), 'master_repl_offset', 0);
      for (const { server } of group) {
        const auditReplica = async () => {
          await until(server, 'it has not caught up', (info) => numberIn(info, 'master_repl_offset', 0) >= offset);
          const memory = await read(server);
          compare(`the memory of ${server.name}`, before, memory);
          await auditFiles(server, memory);
        };
        await (server === leader.server ? auditFiles(server, before) : auditReplica().catch(skip(server.name)));
      }
      const changed = found.length > 0 ? differingItems(before, await read(leader.server)) : new Map();
      result.differences.push(...found.filter(({ item }) => !changed.has(item)));
    };
    await auditGroup().catch(skip(leader.server.name));
  }
  return result;
}

/** Returns a few lines for each copy that differs or was skipped. The list is empty if every copy has passed. */
export function problemsOf({ differences, skipped }: AuditResult): string[] {
  const lines = [...Map.groupBy(differences, ({ copy }) => copy)].map(([copy, items]) => {
    const shown = items.slice(0, SHOWN_DIFFERENCES).map(({ item, description }) => `${item}: ${description}`);
    return `${items.length} items differ in ${copy}:\n  ${shown.join('\n  ')}`;
  });
  return [...lines, ...skipped.map((reason) => `not audited: ${reason}`)];
}

function hasWrittenFiles(info: Info): boolean {
  const pending = ['aof_rewrite_in_progress', 'aof_rewrite_scheduled', 'aof_buffer_length'];
  return pending.every((field) => numberIn(info, field, 0) === 0);
}

async function untilInfo(
  { endpoint }: AuditedServer,
  timeoutMs: number,
  problem: string,
  isDone: (info: Info) => boolean,
): Promise<Info> {
  for (const deadline = performance.now() + timeoutMs; ; await sleep(POLL_MS)) {
    const outcome = await ask({ ...endpoint, connectTimeoutMs: timeoutMs }, ['INFO'], timeoutMs);
    if (outcome.kind !== 'reply') throw new Error('it does not reply');
    const info = parseInfo(String(outcome.reply));
    if (isDone(info)) return info;
    if (performance.now() > deadline) throw new Error(problem);
  }
}

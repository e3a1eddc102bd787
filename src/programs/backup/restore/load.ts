import { createHash } from 'node:crypto';
import { query, queryInfo } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { totalKeys } from '../../../redis/info.js';
import { engineOf, type RunningEngine } from '../../replication/engine.js';
import { FeedServer, newReplicationId } from '../../replication/feed-server.js';
import { type CapacityNeeds, checkCapacity, databaseCount } from '../../replication/preflight.js';
import { type ConvertedDump, convertDump } from '../../replication/rdb/convert.js';
import { MalformedData } from '../../replication/rdb/format.js';
import type { Chunks } from '../../replication/rdb/reader.js';
import {
  countFailedCommands,
  errorCount,
  type VerifyCopyOptions,
  verifyCopy,
} from '../../replication/receiving-topology.js';
import { LinkClosed, type ReplicaLink } from '../../replication/replica-link.js';
import { CommandTranslator, commandTable } from '../../replication/translate-command.js';
import { retry } from '../../runtime/retry.js';
import { BadBackup, classify } from './bad-backup.js';
import { type Folder, type LoadableLog, Replay } from './replay.js';

/** A read-only view of a backup in the bucket, with the fields that are needed to load it into a server. */
export interface Loadable {
  readonly name: string;
  readonly store: Folder;
  readonly file: string;
  readonly manifest?: CapacityNeeds & { readonly sha256: string; readonly keys: number; readonly exactKeys?: boolean };
  readonly log?: LoadableLog;
}

export interface LoadOptions extends VerifyCopyOptions {
  /** The servers, by ordinal. The server `head` loads the backup, and the others replicate from it. */
  readonly servers: readonly Endpoint[];
  /**
   * Makes the head replicate from this program, and returns the link. It is called only after the
   * preflight checks have passed.
   */
  connect(): Promise<ReplicaLink>;
  /** Whether the archived writes may include `FUNCTION LOAD` and `FUNCTION RESTORE`. */
  readonly allowFunctions: boolean;
  /** Called at intervals with the amount of data that has been sent. */
  onProgress?(message: string): void;
}

const PROGRESS_INTERVAL_MS = 10_000;

export interface LoadResult {
  /** The engine and version of the server that loaded the backup, for example `Redis 8.2.1`. */
  readonly engine: string;
  readonly keys: number;
  /** The replication offset that all servers have reached. */
  readonly offset: number;
}

/**
 * Sends a backup and its archived writes to a server over a replication link, and verifies the result. The restore and
 * the restore test both use this function. The link stays open, and the caller closes it.
 * @throws BadBackup - if the backup is damaged or does not fit the target
 */
export function loadBackup(backup: Loadable, options: LoadOptions): Promise<LoadResult> {
  return withDownload(backup, (content) => load(backup, content, options));
}

/**
 * Runs the preflight checks of `loadBackup` against a server, without changing that server.
 * @throws BadBackup - if the backup is damaged or does not fit the server
 */
export async function checkBackup(backup: Loadable, server: Endpoint): Promise<void> {
  await withDownload(backup, (content) => preflight(backup, content, server));
}

async function withDownload<T>(backup: Loadable, use: (content: AsyncIterable<Buffer>) => Promise<T>): Promise<T> {
  const download = (await backup.store.read(backup.file))[Symbol.asyncIterator]();
  try {
    return await use({ [Symbol.asyncIterator]: () => download });
  } catch (error) {
    throw classify(error as Error, `The dump ${backup.file}`);
  } finally {
    await download.return?.();
  }
}

async function preflight(backup: Loadable, content: AsyncIterable<Buffer>, server: Endpoint) {
  const { manifest } = backup;
  const before = await queryInfo(server);
  const engine = engineOf(before);
  const dump = await openDump(backup, content, engine, await databaseCount(server));
  const usedMemory = manifest?.usedMemory ?? Number(dump.header.aux.get('used-mem') ?? 0);
  const problems = await checkCapacity({ usedMemory, databases: manifest?.databases }, server);
  if (problems.length > 0) throw new BadBackup(problems.join(' '));
  return { before, engine, dump };
}

async function load(backup: Loadable, content: AsyncIterable<Buffer>, options: LoadOptions): Promise<LoadResult> {
  const { log } = backup;
  const head = options.servers[options.head ?? 0] as Endpoint;
  const { before, engine, dump } = await preflight(backup, content, head);
  const link = await options.connect();
  await countFailedCommands(head);
  return withSharedFork([head, ...options.servers.toSpliced(options.head ?? 0, 1)], async () => {
    const replicationId = newReplicationId();
    // Elections compare offsets, so a server that still has the old data must never appear to be ahead.
    await link.fullSync(
      { replicationId, offset: Number(before.get('master_repl_offset')) + 1 },
      withProgress(dump.bytes, 'the dump', options),
    );
    let replay: Replay | undefined;
    link.keepAlive(() => replay?.isAtBoundary ?? true);
    checkKeyCount(backup, dump, totalKeys(await queryInfo(head)));

    if (log) {
      const commands = await commandTable(head);
      const translator = new CommandTranslator(engine, commands.known);
      const { allowFunctions } = options;
      replay = new Replay(log, { commands, allowFunctions, translator });
      for await (const bytes of withProgress(replay.bytes(), 'archived writes', options)) await link.write(bytes);
    }
    const { offset } = link;
    const expected = { position: { replicationId, offset }, errors: errorCount(before) };
    return { engine: engine.name, offset, keys: await verifyCopy(options.servers, expected, options) };
  });
}

/**
 * Prepares a backup's dump for the target server, and converts it to another RDB version if necessary.
 *
 * A server exits on data that it cannot load. The dump is therefore parsed and checked if it has no manifest, or if its
 * manifest lists a module that the target lacks. A dump that needs neither conversion nor this check is passed on
 * unparsed, and the target verifies its CRC.
 */
function openDump({ manifest }: Loadable, content: AsyncIterable<Buffer>, engine: RunningEngine, databases: number) {
  const lacksModule = manifest?.modules?.some((name) => name !== 'lua' && !engine.modules.includes(name));
  const check = manifest === undefined || lacksModule;
  return convertDump(manifest ? withDigest(content, manifest.sha256) : content, engine, { check, databases });
}

async function* withProgress(chunks: Chunks, name: string, { onProgress }: LoadOptions): AsyncGenerator<Buffer> {
  let [bytes, reportedAt] = [0, performance.now()];
  for await (const chunk of chunks) {
    yield chunk;
    bytes += chunk.length;
    if (performance.now() - reportedAt < PROGRESS_INTERVAL_MS) continue;
    reportedAt = performance.now();
    onProgress?.(`Sent ${(bytes / 2 ** 20).toFixed(1)} MiB of ${name}.`);
  }
}

async function* withDigest(content: AsyncIterable<Buffer>, sha256: string): AsyncGenerator<Buffer> {
  const digest = createHash('sha256');
  for await (const chunk of content) {
    digest.update(chunk);
    yield chunk;
  }
  if (digest.digest('hex') !== sha256) throw new MalformedData('its checksum does not match the manifest');
}

/**
 * Throws unless the server has loaded exactly as many keys as the backup has. Expired keys are included, because a
 * replica loads them too.
 *
 * The check is skipped for a dump that has no manifest and was not converted to another RDB version. Such a dump may be
 * old and contain empty keys, which servers do not load.
 */
function checkKeyCount({ manifest }: Loadable, dump: ConvertedDump, loaded: number): void {
  const counted = manifest || dump.isTranslated ? dump.keys() : undefined;
  const expected = manifest?.exactKeys ? manifest.keys : counted;
  if (expected !== undefined && loaded !== expected) {
    throw new BadBackup(`The server loaded ${loaded} keys, but the backup has ${expected}.`);
  }
}

/**
 * The longest time that the head delays its fork while it waits for all its replicas to request a full sync. Replicas
 * reconnect once a second, so the wait is shorter unless a replica is down.
 */
const MAX_DELAY_SECONDS = 5;

/**
 * Runs `load` while the head delays full syncs, so that one fork serves all its replicas. Without the delay
 * (`repl-diskless-sync-delay`), the second replica would wait until the first has received the whole dump.
 * @param servers the head, followed by its replicas
 * @throws Error - if the delay cannot be removed afterwards. It must not stay set once the head is the master.
 */
async function withSharedFork<T>(servers: readonly Endpoint[], load: () => Promise<T>): Promise<T> {
  const [head, ...replicas] = servers;
  if (!head || replicas.length < 2) return load();
  await setSyncDelay(head, MAX_DELAY_SECONDS, replicas.length);
  const result = await load().catch(async (error: Error) => {
    // The load's error is the one to report, and the next attempt removes the delay.
    await setSyncDelay(head, 0, 0).catch(() => {});
    throw error;
  });
  await setSyncDelay(head, 0, 0);
  return result;
}

function setSyncDelay(head: Endpoint, seconds: number, replicas: number) {
  const settings = ['repl-diskless-sync-delay', `${seconds}`, 'repl-diskless-sync-max-replicas', `${replicas}`];
  return query(head, 'CONFIG', 'SET', ...settings);
}

const LOOPBACK = '127.0.0.1';
const START_TIMEOUT_MS = 60_000;
/**
 * The `repl-timeout` of the restore test's disposable server. It is so high that a slow download never times out. The
 * test can therefore treat a closed replication link as a sign that the server has exited.
 */
const REPLICATION_TIMEOUT_SECONDS = 24 * 3600;

/**
 * Restores a backup into a disposable server on this host, in the same way as into a topology. This replaces the
 * server's data.
 * @param allowFunctions whether archived commands may load Redis functions. True by default, because this server holds
 *   no credentials and has no clients.
 * @throws BadBackup - if the backup cannot be restored
 * @throws Error - if the test failed for a reason other than the backup
 */
export async function loadIntoScratchServer(
  backup: Loadable,
  server: Endpoint,
  allowFunctions = true,
): Promise<LoadResult> {
  const configure = () => query(server, 'CONFIG', 'SET', 'repl-timeout', String(REPLICATION_TIMEOUT_SECONDS));
  await retry(configure, { delayMs: 200, timeoutMs: START_TIMEOUT_MS });
  const feed = await FeedServer.listen({ host: LOOPBACK, port: 0, password: server.password });
  const connect = async () => {
    await query(server, 'REPLICAOF', LOOPBACK, String(feed.port));
    return feed.accept(AbortSignal.timeout(START_TIMEOUT_MS));
  };
  try {
    const loaded = await loadBackup(backup, { servers: [server], connect, allowFunctions });
    await query(server, 'REPLICAOF', 'NO', 'ONE');
    return loaded;
  } catch (error) {
    if (!(error instanceof LinkClosed)) throw error;
    throw new BadBackup("The server exited while it loaded the backup. See the log of the container 'server'.");
  } finally {
    feed.close();
  }
}

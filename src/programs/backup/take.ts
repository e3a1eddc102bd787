import { createHash, randomBytes, randomInt } from 'node:crypto';
import type { BackupEvent } from '../../contract/backup.js';
import { type BackupManifest, protectedCollapses } from '../../contract/backups/catalog.js';
import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';
import { hasReadOnlyData } from '../../contract/receiving.js';
import { queryInfo } from '../../redis/client.js';
import { Connection } from '../../redis/connection.js';
import type { Address, Endpoint } from '../../redis/endpoint.js';
import { acceptsConnections, type Info, keyCounts, positionIn, replicasIn, totalKeys } from '../../redis/info.js';
import { describe } from '../../redis/outcome.js';
import { findMaster } from '../../redis/sentinel.js';
import { ByteClient, type Bytes, bufferOf } from '../mover/byte-client.js';
import { engineOf } from '../replication/engine.js';
import { dataMemory } from '../replication/preflight.js';
import { crc64 } from '../replication/rdb/checksum.js';
import { magicOf } from '../replication/rdb/convert.js';
import { encodeLength, encodeTime, OPCODE } from '../replication/rdb/format.js';
import { PAYLOAD_FOOTER_BYTES } from '../replication/rdb/to-commands.js';
import { SourceLink } from '../replication/source-link.js';
import { fetchIncarnation, leadingStatus } from '../runtime/leading-status.js';
import type { Logger } from '../runtime/log.js';
import { prune } from './retention.js';
import { dumpOf, MAX_SEQUENCE, manifestOf, nameAt, readIncarnation, type Store, writeJson } from './store.js';

const REPLY_TIMEOUT_MS = 2000;
/** A replica that lags more than this is not used. */
const MAX_LAG_MS = 2000;

export interface BackupSource {
  /**
   * Returns the ID of the topology's data set, which changes when the topology is recreated.
   * @throws Error unless the topology is active or a standby
   */
  incarnation(): Promise<string>;
  master(): Promise<Endpoint>;
  /** Returns the replicas that are in sync. @throws Error if there is none */
  replicas(): Promise<[Endpoint, ...Endpoint[]]>;
}

export interface SentinelSourceOptions {
  readonly masterName: string;
  readonly sentinels: readonly Address[];
  /** The port on which the servers themselves listen. @default - the port that they announce */
  readonly serverPort?: number;
  readonly agentPort: number;
  /**
   * The servers, by ordinal. A standby site has no master, so its elected head takes the master's place there.
   * @default - the topology is never a standby
   */
  readonly standbyServers?: readonly Address[];
  /** Returns the credentials. It is called for each connection, because passwords and certificates can change. */
  login(): Pick<Endpoint, 'user' | 'password' | 'tls'>;
}

export class SentinelSource implements BackupSource {
  constructor(private readonly options: SentinelSourceOptions) {}

  /**
   * Returns the ID of the topology's data set. The ID is read from the master's agent, because the replicas' agents
   * learn of a change slightly later.
   */
  async incarnation(): Promise<string> {
    const { host } = await this.master();
    return incarnationAt({ host, port: this.options.agentPort });
  }

  async master(): Promise<Endpoint> {
    const { masterName, sentinels, standbyServers = [], agentPort: port } = this.options;
    const status = await leadingStatus(
      standbyServers.map(({ host }) => fetchIncarnation({ host, port }, REPLY_TIMEOUT_MS)),
    );
    const head = standbyServers[status?.head ?? -1];
    if (head && hasReadOnlyData(status)) return this.endpoint(head);
    const discovery = {
      masterName,
      sentinels: () => sentinels.map((address) => this.endpoint(address)),
      server: (host: string, port: number) => this.server({ host, port }),
    };
    let failure = '';
    for (const turn of sentinels.keys()) {
      const found = await findMaster(discovery, turn);
      if (found instanceof Connection) {
        found.close();
        return found.endpoint;
      }
      failure = describe(found);
    }
    throw new Error(`No master was found: ${failure}`);
  }

  /**
   * Returns the replicas that are in sync. Backups never replicate from the master, because the Sentinels would
   * register the backup program as a replica and never remove it.
   */
  async replicas(): Promise<[Endpoint, ...Endpoint[]]> {
    const inSync = replicasIn(await queryInfo(await this.master())).filter(
      (replica) => replica.state === 'online' && acceptsConnections(replica) && replica.lagMs <= MAX_LAG_MS,
    );
    const [first, ...others] = inSync.map((replica) => this.server(replica));
    if (!first) throw new Error('No replica is in sync with the master.');
    return [first, ...others];
  }

  private server({ host, port }: Address): Endpoint {
    return this.endpoint({ host, port: this.options.serverPort ?? port });
  }

  private endpoint({ host, port }: Address): Endpoint {
    return { host, port, connectTimeoutMs: REPLY_TIMEOUT_MS, ...this.options.login() };
  }
}

/**
 * Returns the ID of the topology's data set, which changes when the topology is recreated. All `agents` are asked, and
 * the first valid reply is used.
 */
export function activeIncarnation(agents: readonly Address[]): Promise<string> {
  return Promise.any(agents.map(incarnationAt)).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}

async function incarnationAt(agent: Address): Promise<string> {
  const status = await fetchIncarnation(agent, REPLY_TIMEOUT_MS);
  if ((status?.phase === 'active' || hasReadOnlyData(status)) && status?.id !== undefined) return status.id;
  throw new Error(`The agent at ${agent.host} does not report an active data set yet.`);
}

/** A dump that a replica has started to send. */
export interface Dump {
  readonly facts: Pick<
    BackupManifest,
    'engine' | 'keys' | 'exactKeys' | 'databases' | 'modules' | 'usedMemory' | 'replicationId' | 'offset'
  >;
  /** The bytes of the RDB file. Reading them throws if the transfer is incomplete. */
  readonly content: AsyncIterable<Buffer>;
  close(): void;
}

export interface DumpSource {
  /**
   * Returns the ID of the topology's data set, which changes when the topology is recreated.
   * @throws Error unless the topology is active or a standby
   */
  incarnation(): Promise<string>;
  dump(): Promise<Dump>;
}

export interface TakeBackupOptions {
  readonly topology: string;
  readonly namespace: string;
  /**
   * True if the archiver takes this backup as a base for point-in-time recovery. False if the backup Job takes it.
   * @default false
   */
  readonly forArchive?: boolean;
  /**
   * The time of the backup.
   * @default - the current time
   */
  readonly now?: Date;
  /**
   * Four hexadecimal digits at the end of the backup's name, so that two backups in the same second get different
   * names.
   * @default - random
   */
  readonly suffix?: string;
}

/**
 * Uploads a replica's dump to the topology's backup folder, and then writes the manifest. The dump is not parsed, so
 * any type of value works.
 * @param root the bucket folder for the topology's name, with one subfolder for each data set
 */
export async function takeBackup(source: DumpSource, root: Store, options: TakeBackupOptions): Promise<BackupManifest> {
  const {
    topology,
    namespace,
    forArchive = false,
    now = new Date(),
    suffix = randomBytes(2).toString('hex'),
  } = options;
  const name = `${nameAt(now)}-${suffix}`;
  const incarnation = await source.incarnation();
  // Reading the folder first also spares the replica a fork when the bucket is unavailable.
  const { folder, backups } = await readIncarnation(root, { namespace, id: incarnation });
  const sequence = Math.min((backups[0]?.sequence ?? 0) + 1, MAX_SEQUENCE);
  const store = root.within(folder);
  const dump = await source.dump();
  let content: Pick<BackupManifest, 'bytes' | 'sha256'>;
  try {
    if ((await source.incarnation()) !== incarnation) throw new Error('The topology was recreated during the backup.');
    content = await upload(store, dumpOf(name), dump.content);
  } finally {
    dump.close();
  }
  const identity = { name, topology, namespace, incarnation, sequence, time: now.toISOString(), forArchive };
  const manifest: BackupManifest = { version: 2, ...identity, ...dump.facts, ...content };
  await writeJson(store, manifestOf(name), manifest);
  return manifest;
}

async function upload(store: Store, file: string, content: AsyncIterable<Buffer>) {
  const hash = createHash('sha256');
  let bytes = 0;
  async function* measured() {
    for await (const chunk of content) {
      hash.update(chunk);
      bytes += chunk.length;
      yield chunk;
    }
  }
  await store.write(file, measured());
  const stored = (await store.list()).find(({ name }) => name === file)?.bytes;
  if (stored !== bytes && stored !== -1)
    throw new Error(`Uploaded ${bytes} bytes, but the stored file ${file} has ${stored ?? 0} bytes.`);
  return { bytes, sha256: hash.digest('hex') };
}

export interface BackupJobOptions extends TakeBackupOptions {
  /**
   * The rules that select the backups to keep.
   * @default - nothing is deleted
   */
  readonly retention?: RetentionPolicy;
  readonly log: Logger<BackupEvent>;
}

/**
 * Takes a backup, checks that it is listed in the bucket, and deletes old backups according to the retention policy.
 * @param root the bucket folder for the topology's name, with one subfolder for each data set
 * @returns the Job's final event
 */
export async function runBackup(source: DumpSource, root: Store, options: BackupJobOptions): Promise<BackupEvent> {
  const started = performance.now();
  const taken = await takeBackup(source, root, options);
  const { name, namespace, incarnation, keys, bytes } = taken;
  const { backups, invalid } = await readIncarnation(root, { namespace, id: incarnation });
  if (!backups.some((backup) => backup.name === name)) {
    const reason = invalid.find((line) => line.startsWith(name)) ?? 'it is not listed';
    throw new Error(`The backup ${name} was uploaded, but ${reason}.`);
  }
  const warnings = protectedCollapses(backups)
    .filter(({ after }) => after.name === name)
    .map(
      ({ before }) =>
        `The data collapsed from ${before.keys} keys (${before.bytes} bytes) to ${keys} keys (${bytes} bytes). ` +
        `Retention keeps the backup ${before.name}.`,
    );
  warnings.push(...(await applyRetention(root, taken, options)));
  const seconds = Math.round((performance.now() - started) / 100) / 10;
  const message = [`Took the backup ${name} with ${keys} keys in ${seconds} s.`, ...warnings].join(' ');
  return { event: 'taken', backup: name, incarnation, keys, bytes, seconds, warnings, message };
}

/**
 * Deletes old backups, and returns a warning if that fails. A failed deletion does not fail the backup, because an
 * object lock or the access key's permissions may block deletion on purpose.
 */
async function applyRetention(
  root: Store,
  taken: BackupManifest,
  { retention, log }: BackupJobOptions,
): Promise<string[]> {
  if (!retention) return [];
  try {
    const removed = await prune(root, taken, retention);
    if (removed.length > 0) log({ event: 'retention', message: `Deleted ${removed.join(', ')}.` });
    return [];
  } catch (error) {
    return [`Old backups were not deleted. Allow deletion, or set backup.prune to false. ${(error as Error).message}`];
  }
}

/** Takes dumps from a replica over the replication protocol, or key by key from a site that has lost its link. */
export function replicaDumps(source: BackupSource): DumpSource {
  return { incarnation: () => source.incarnation(), dump: () => openDump(source) };
}

/**
 * Returns the server to take a dump from: a replica that is in sync, or the head of a read-only site that has no link.
 * @throws Error if there is neither
 */
export async function serverToDump(source: BackupSource): Promise<{ server: Endpoint; isLinked: boolean }> {
  try {
    const replicas = await source.replicas();
    // A random choice lets the next attempt succeed if one replica cannot fork.
    return { server: replicas[randomInt(replicas.length)] ?? replicas[0], isLinked: true };
  } catch (error) {
    const server = await source.master();
    const info = await queryInfo(server);
    if (info.get('master_link_status') !== 'down' || info.get('loading') !== '0') throw error;
    return { server, isLinked: false };
  }
}

async function openDump(source: BackupSource): Promise<Dump> {
  const { server, isLinked } = await serverToDump(source);
  const info = await queryInfo(server);
  const position = positionIn(info);
  if (!isLinked) {
    const content = scannedDump(server, info);
    // INFO also counts expired keys, which the scan leaves out.
    return { facts: { ...factsOf(info), ...position, exactKeys: false }, content, close: () => void content.return(0) };
  }
  const link = await SourceLink.open(server, { dumpOnly: true });
  const { replicationId, offset } = link.position;
  // The key count is exact only if no write happened between INFO and the dump. A server without a backlog never
  // advances its offset, so comparing offsets is not enough. Such a server gets a new replication ID for the dump, so
  // the IDs are compared too.
  const exactKeys = position.replicationId === replicationId && position.offset === offset;
  return {
    facts: { ...factsOf(info), replicationId, offset, exactKeys },
    content: link.dump(),
    close: () => link.close(),
  };
}

function factsOf(info: Info) {
  const { name: engine, modules } = engineOf(info);
  const databases = Math.max(-1, ...keyCounts(info).keys()) + 1;
  return { engine, modules, keys: totalKeys(info), databases, usedMemory: Math.max(0, dataMemory(info)) };
}

// A replica refuses PSYNC while its own replication link is down. Its data does not change in that state, so reading it
// key by key gives a consistent dump too. This is how a site is backed up that may hold the only copy.

/** The fields of INFO that stay the same as long as a replica receives nothing. */
const UNCHANGED_FIELDS = ['run_id', 'master_replid', 'master_repl_offset', 'loading'];

/**
 * Yields an RDB file with the keys and functions of a replica that has no replication link.
 * @param before the server's INFO from before the scan
 * @throws Error before the last chunk, if the data has changed during the scan
 */
async function* scannedDump(server: Endpoint, before: Info): AsyncGenerator<Buffer> {
  const client = new ByteClient(server);
  let checksum: Buffer | undefined;
  try {
    for await (const pieces of records(client, before)) {
      checksum = crc64(pieces, checksum);
      yield Buffer.concat(pieces);
    }
  } finally {
    client.close();
  }
  const after = await queryInfo(server);
  if (UNCHANGED_FIELDS.some((field) => after.get(field) !== before.get(field)))
    throw new Error('The site has resumed replicating during the backup.');
  yield checksum as Buffer;
}

async function* records(client: ByteClient, info: Info): AsyncGenerator<Buffer[]> {
  const functions = bufferOf(await client.ask<Bytes>('FUNCTION', 'DUMP'));
  const version = functions.readUInt16LE(functions.length - PAYLOAD_FOOTER_BYTES);
  const releases = [
    ['redis-ver', info.get('redis_version')],
    ['valkey-ver', info.get('valkey_version')],
  ] as const;
  const aux = releases.flatMap(([name, value]) =>
    value ? [Buffer.of(OPCODE.aux), encodeString(name), encodeString(value)] : [],
  );
  yield [Buffer.from(magicOf(version)), ...aux, functions.subarray(0, -PAYLOAD_FOOTER_BYTES)];
  let count = 0;
  for (const database of keyCounts(info).keys()) {
    yield [Buffer.of(OPCODE.database), encodeLength(database)];
    for await (const keys of client.scan(database)) {
      count += keys.length;
      // Values are read one at a time, because each one may be large.
      for (const key of keys) yield await keyRecord(client, key);
    }
  }
  // SCAN repeats keys only if a hash table shrinks, and a server cannot load a dump with a repeated key.
  if (count > totalKeys(info)) throw new Error('The server has resized its tables during the backup.');
  yield [Buffer.of(OPCODE.end)];
}

async function keyRecord(client: ByteClient, key: Bytes): Promise<Buffer[]> {
  const [expiresAt, payload] = await Promise.all([
    client.ask<number>('PEXPIRETIME', bufferOf(key)),
    client.ask<Bytes | null>('DUMP', bufferOf(key)),
  ]);
  if (payload === null) return [];
  const value = bufferOf(payload);
  const expiry = expiresAt < 0 ? [] : [Buffer.of(OPCODE.expiresMs), encodeTime(expiresAt)];
  return [...expiry, value.subarray(0, 1), encodeString(key), value.subarray(1, -PAYLOAD_FOOTER_BYTES)];
}

function encodeString(bytes: Bytes): Buffer {
  return Buffer.concat([encodeLength(bytes.length), bufferOf(bytes)]);
}

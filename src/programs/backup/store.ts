import { randomUUID } from 'node:crypto';
import { type IncomingMessage, type RequestOptions, request } from 'node:http';
import { pipeline } from 'node:stream/promises';
import {
  type Backup,
  type BackupManifest,
  type IncarnationBackups,
  newestFirst,
  type RestoreTestResult,
} from '../../contract/backups/catalog.js';
import { textOf } from '../runtime/http.js';
import { retry } from '../runtime/retry.js';

export interface StoredFile {
  readonly name: string;
  /** The size in bytes, or -1 if the remote does not report sizes. */
  readonly bytes: number;
}

/** A folder in a bucket or on a volume. Every method throws an error with the remote's message if it fails. */
export interface Store {
  within(name: string): Store;
  /** Returns the files in the folder. A folder that does not exist is empty, but its bucket must exist. */
  list(): Promise<StoredFile[]>;
  /** Returns the names of the subfolders. */
  folders(): Promise<string[]>;
  read(name: string): Promise<AsyncIterable<Buffer>>;
  /** Uploads a file. If `content` throws, the upload is aborted. */
  write(name: string, content: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<void>;
  remove(name: string): Promise<void>;
  /** Removes the files that match an rclone filter pattern, and then the folder if it is empty. */
  clear(pattern: string): Promise<void>;
}

export function writeJson(store: Store, name: string, value: object): Promise<void> {
  return store.write(name, [Buffer.from(`${JSON.stringify(value, null, 2)}\n`)]);
}

type Content = AsyncIterable<Buffer> | Iterable<Buffer>;

/**
 * The size of the blocks that are sent to rclone. A server sends its dump in pieces of 16 KiB. They are joined into
 * larger blocks, so that rclone wakes up less often.
 */
const BLOCK_BYTES = 512 * 1024;
/** Matches a remote with any quoted options, and captures the first element of its path. */
const BUCKET = /^(?!\/)(?:[^:"']|"[^"]*"|'[^']*')+:\/*([^/]+)/;
const START_TIMEOUT_MS = 30_000;
const START_POLL_MS = 100;

/**
 * A folder on any remote that rclone supports. All requests go through the rclone sidecar (`rclone rcd`), which holds
 * the credentials, handles any encryption, and retries failed requests.
 */
export class RcloneStore implements Store {
  /**
   * @param socket the path of the sidecar's Unix socket
   * @param folder in rclone's notation, such as `s3:bucket/path`
   */
  constructor(
    private readonly socket: string,
    private readonly folder: string,
  ) {}

  within(name: string): Store {
    return new RcloneStore(this.socket, `${this.folder}/${name}`);
  }

  async ready(): Promise<void> {
    await retry(() => this.call('rc/noop', {}), { delayMs: START_POLL_MS, timeoutMs: START_TIMEOUT_MS });
  }

  async write(name: string, content: Content): Promise<void> {
    const query = new URLSearchParams({ fs: this.folder, remote: '' });
    // A volume stores no checksums, so rclone would only compare two hashes of the same bytes, at 4 s per GB.
    if (this.folder.startsWith('/')) query.set('_config', JSON.stringify({ IgnoreChecksum: true }));
    // The boundary is random because a dump holds arbitrary bytes that applications choose.
    const boundary = randomUUID();
    const headers = { 'content-type': `multipart/form-data; boundary=${boundary}` };
    const options = { method: 'POST', path: `/operations/uploadfile?${query}`, headers };
    await textOf(await this.send(`upload ${name} to`, options, multipart(name, content, boundary)));
  }

  list(): Promise<StoredFile[]> {
    return this.entries({ filesOnly: true });
  }

  async folders(): Promise<string[]> {
    return (await this.entries({ dirsOnly: true })).map(({ name }) => name);
  }

  async clear(pattern: string): Promise<void> {
    await this.call('operations/delete', { fs: this.folder, _filter: { IncludeRule: [pattern] } });
    if ((await this.list()).length > 0) return;
    // In a bucket, the folder has already disappeared with its last file.
    await this.call('operations/rmdir', { fs: this.folder, remote: '' }).catch(() => {});
  }

  async remove(name: string): Promise<void> {
    await this.call('operations/deletefile', { fs: this.folder, remote: name });
  }

  read(name: string): Promise<AsyncIterable<Buffer>> {
    const path = `/${encodeURIComponent(`[${this.folder}]`)}/${encodeURIComponent(name)}`;
    return this.send(`download ${name} from`, { path }, []);
  }

  private async entries(filter: object): Promise<StoredFile[]> {
    const files = await this.listIfExists(this.folder, filter);
    if (!files) await this.assertBucketExists();
    return files ?? [];
  }

  private async listIfExists(fs: string, filter: object): Promise<StoredFile[] | undefined> {
    const opt = { ...filter, noModTime: true, noMimeType: true };
    const reply = await this.call('operations/list', { fs, remote: '', opt }).catch((error: Error) => {
      if (!error.message.includes('directory not found')) throw error;
    });
    const { list } = (reply ?? {}) as { list?: readonly { readonly Name: string; readonly Size: number }[] };
    return list?.map(({ Name, Size }) => ({ name: Name, bytes: Size }));
  }

  /** rclone reports a missing bucket like a missing folder. Only an object store has buckets. */
  private async assertBucketExists(): Promise<void> {
    const [root, bucket] = BUCKET.exec(this.folder) ?? [];
    if (root === undefined) return;
    const { Features } = (await this.call('operations/fsinfo', { fs: root })) as { Features: { BucketBased?: true } };
    // Credentials that are restricted to a prefix may not list the bucket, which proves that it exists.
    if (!Features.BucketBased || (await this.listIfExists(root, { dirsOnly: true }).catch(() => []))) return;
    throw new Error(
      `Cannot access ${this.folder}. The bucket ${bucket} does not exist. Create it, or correct the path.`,
    );
  }

  private async call(method: string, parameters: object): Promise<object> {
    const options = { method: 'POST', path: `/${method}`, headers: { 'content-type': 'application/json' } };
    return JSON.parse(await textOf(await this.send('access', options, [Buffer.from(JSON.stringify(parameters))])));
  }

  private async send(action: string, options: RequestOptions, body: Content): Promise<IncomingMessage> {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const outgoing = request({ socketPath: this.socket, agent: false, ...options }, resolve).on('error', reject);
      // rclone closes a connection that has sent no headers for 10 s, and the body's first block can take longer.
      outgoing.flushHeaders();
      // If the body throws, the request is destroyed, so rclone never takes a truncated upload for a whole file.
      pipeline(body, outgoing).catch(reject);
    });
    if (response.statusCode === 200) return response;
    throw new Error(`Cannot ${action} ${this.folder}. ${withRemedy(errorIn(await textOf(response)))}`);
  }
}

async function* multipart(name: string, content: Content, boundary: string): AsyncGenerator<Buffer> {
  const head = `--${boundary}\r\ncontent-disposition: form-data; name="file"; filename="${name}"\r\n\r\n`;
  const block: Buffer[] = [Buffer.from(head)];
  let bytes = 0;
  for await (const piece of content) {
    block.push(piece);
    bytes += piece.length;
    if (bytes < BLOCK_BYTES) continue;
    bytes = 0;
    yield Buffer.concat(block.splice(0));
  }
  yield Buffer.concat([...block, Buffer.from(`\r\n--${boundary}--\r\n`)]);
}

/**
 * Extracts the message from an error response of rclone. The response is JSON from rclone's API, or plain text from its
 * file server.
 */
function errorIn(text: string): string {
  try {
    return String((JSON.parse(text) as { error?: unknown }).error);
  } catch {
    return text.trim();
  }
}

/** Errors of rclone and of storage services, each with its fix. The first match wins. */
const REMEDIES: readonly (readonly [error: RegExp, remedy: string])[] = [
  [/didn't find section in config file/, 'rclone.conf has no remote of this name. Add it, or correct the path.'],
  [
    /no space left|disk quota|QuotaExceeded|StorageFull|InsufficientStorage|StatusCode: 507|Error 507/i,
    'The storage is full. Enlarge it, or lower backup.keep.',
  ],
  [
    /StatusCode: 40[13]|AccessDenied|Forbidden|SignatureDoesNotMatch|InvalidAccessKeyId|unable to authenticate|Error 40[13]/i,
    'Access was denied. Check the credentials in rclone.conf and their permissions.',
  ],
  [/x509: certificate signed by unknown/, "The certificate is not trusted. Add the CA to rclone's Secret as ca.crt."],
  [/NoSuchBucket|bucket.*not.*exist/i, 'The bucket does not exist. Create it, or correct the path.'],
  [
    /connection refused|no such host|i\/o timeout|network is unreachable|no route to host|connection reset|closed network connection|broken pipe|": EOF/i,
    'The remote is unreachable. Check its address and backup.egress.',
  ],
];

/** Puts the fix, if one is known, in front of an error message from rclone. */
export function withRemedy(message: string): string {
  const remedy = REMEDIES.find(([pattern]) => pattern.test(message))?.[1];
  return remedy === undefined ? message : `${remedy} (${message})`;
}

/** The size limit for downloading a backup's manifest or test result. Valid files have less than 2 KiB. */
const MAX_JSON_BYTES = 64 * 1024;

/**
 * Matches the name of a backup folder: `<namespace>_<incarnation>`. The incarnation changes when a topology is
 * recreated. The namespace is needed too, because a clone of the volumes in another namespace has the same ID.
 */
const INCARNATION_FOLDER = /^([a-z0-9-]{1,63})_([A-Za-z0-9-]{1,64})$/;

/**
 * Identifies the topology that owns a backup folder, by its namespace and incarnation (which changes when the
 * topology is recreated).
 */
export type FolderOwner = Pick<IncarnationBackups, 'namespace' | 'id'>;

export const folderOf = ({ namespace, id }: FolderOwner) => `${namespace}_${id}`;

export const originFileOf = (origin: string) => `origin-${origin}`;

/** Returns the origin that a folder belongs to. If two copies have claimed it at the same moment, the lower one wins. */
export function originIn(files: readonly StoredFile[]): string | undefined {
  return files.flatMap(({ name }) => /^origin-([0-9a-f]{8})$/.exec(name)?.[1] ?? []).sort()[0];
}

/**
 * Reads all backups of a topology, grouped by data set. A new data set, with its own folder, starts each time the
 * topology is recreated.
 * @param root the bucket folder for the topology's name, with one subfolder for each data set
 */
export async function readIncarnations(root: Store): Promise<IncarnationBackups[]> {
  const incarnations: IncarnationBackups[] = [];
  for (const folder of (await root.folders()).sort()) {
    const [, namespace, id] = INCARNATION_FOLDER.exec(folder) ?? [];
    if (namespace !== undefined && id !== undefined) incarnations.push(await readIncarnation(root, { namespace, id }));
  }
  return incarnations;
}

/**
 * Reads the backups in the folder that belongs to `owner`.
 * @throws Error if a file cannot be read, so that an outage never makes a good backup look invalid
 */
export async function readIncarnation(root: Store, owner: FolderOwner): Promise<IncarnationBackups> {
  const folder = folderOf(owner);
  const store = root.within(folder);
  const files = await store.list();
  const sizes = new Map(files.map(({ name, bytes }) => [name, bytes]));
  const backups: Backup[] = [];
  const invalid: string[] = [];
  for (const file of sizes.keys()) {
    const name = backupNameOf(file);
    if (name === undefined || file !== manifestOf(name)) continue;
    const text = await readSmallFile(store, file, sizes);
    if (text === undefined) continue;
    const manifest = validateManifest(parseManifest(text), name, owner, sizes.get(dumpOf(name)));
    if (typeof manifest === 'string') {
      invalid.push(`${file} is ignored because ${manifest}`);
      continue;
    }
    const test = await readSmallFile(store, testOf(name), sizes);
    backups.push({ ...manifest, tested: test === undefined ? undefined : parseTestResult(test) });
  }
  return {
    folder,
    namespace: owner.namespace,
    id: owner.id,
    origin: originIn(files),
    backups: backups.sort(newestFirst),
    invalid,
  };
}

/**
 * Checks that a manifest matches its folder, its file name and the size of its dump.
 * @returns the manifest, or the reason why it is invalid
 */
function validateManifest(
  manifest: BackupManifest | string,
  name: string,
  owner: FolderOwner,
  dumpBytes?: number,
): BackupManifest | string {
  if (typeof manifest === 'string') return manifest;
  if (manifest.incarnation !== owner.id || manifest.namespace !== owner.namespace) {
    return 'it belongs to another data set';
  }
  if (manifest.name !== name || !name.startsWith(nameAt(new Date(manifest.time)))) {
    return 'it describes another backup';
  }
  if (dumpBytes === undefined) return 'its dump is missing';
  if (dumpBytes !== manifest.bytes && dumpBytes !== -1) {
    return `its dump has ${dumpBytes} bytes instead of ${manifest.bytes}`;
  }
  return manifest;
}

/**
 * Downloads a manifest or a test result.
 * @returns undefined if the file does not exist, and an empty string if it is too large
 */
async function readSmallFile(store: Store, file: string, sizes: ReadonlyMap<string, number>) {
  const bytes = sizes.get(file);
  if (bytes === undefined) return undefined;
  if (bytes > MAX_JSON_BYTES) return '';
  try {
    return await textOf(await store.read(file), MAX_JSON_BYTES);
  } catch (error) {
    // Another Job may have pruned the file since the folder was listed.
    if ((await store.list()).some(({ name }) => name === file)) throw error;
    return undefined;
  }
}

/**
 * The cap on the sequence numbers of backups. Once it is reached, all further backups get this number. Without the cap,
 * a forged manifest with a huge number could make the next backup's number invalid.
 */
export const MAX_SEQUENCE = 2 ** 48;

export const dumpOf = (name: string) => `${name}.rdb`;
export const manifestOf = (name: string) => `${name}.json`;
export const testOf = (name: string) => `${name}.test.json`;

const BACKUP_FILE = /^(\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ-[0-9a-f]{4})\.(?:rdb|json|test\.json)$/;

/** Formats a time for file names, such as `2026-12-22T03-00-00Z`. Some remotes do not allow colons. */
export function nameAt(time: Date): string {
  return `${time.toISOString().slice(0, 19).replaceAll(':', '-')}Z`;
}

/** Returns the name of the backup that a file belongs to, or undefined for any other file. */
export function backupNameOf(file: string): string | undefined {
  return BACKUP_FILE.exec(file)?.[1];
}

type Check = (value: unknown) => boolean;

const isCount: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const isFlag: Check = (value) => typeof value === 'boolean';
const matches = (pattern: RegExp) => (value: unknown) => typeof value === 'string' && pattern.test(value);
/**
 * Accepts 1 to 200 printable ASCII characters. Manifest fields are printed on terminals, so they must not hold control
 * characters.
 */
const isText = matches(/^[ -~]{1,200}$/);
const isTime: Check = (value) => typeof value === 'string' && new Date(value).toJSON() === value;

const MANIFEST_FIELDS: Readonly<Record<keyof BackupManifest, Check>> = {
  version: (value) => value === 2,
  name: isText,
  topology: isText,
  namespace: isText,
  incarnation: isText,
  sequence: (value) => isCount(value) && (value as number) <= MAX_SEQUENCE,
  time: isTime,
  forArchive: isFlag,
  engine: isText,
  keys: isCount,
  exactKeys: isFlag,
  databases: isCount,
  modules: (value) => Array.isArray(value) && value.every(isText),
  usedMemory: isCount,
  bytes: (value) => isCount(value) && value !== 0,
  sha256: matches(/^[0-9a-f]{64}$/),
  replicationId: matches(/^[0-9a-f]{40}$/),
  offset: isCount,
};

const TEST_FIELDS: Readonly<Record<keyof RestoreTestResult, Check>> = {
  time: isTime,
  seconds: Number.isFinite,
  problem: (value) => value === undefined || typeof value === 'string',
};

/** Parses a manifest from the bucket, which is not trusted. @returns the manifest, or why it is invalid */
function parseManifest(text: string): BackupManifest | string {
  return parseFields<BackupManifest>(text, MANIFEST_FIELDS);
}

/** Parses a test result from the bucket. @returns undefined if it is invalid */
function parseTestResult(text: string): RestoreTestResult | undefined {
  const result = parseFields<RestoreTestResult>(text, TEST_FIELDS);
  if (typeof result === 'string') return undefined;
  return { ...result, problem: result.problem?.replace(/\p{Cc}/gu, ' ') };
}

/** Parses a JSON object, and keeps only the listed `fields`. Returns the reason if the text or a field is invalid. */
function parseFields<T>(text: string, fields: Readonly<Record<string, Check>>): T | string {
  let input: Record<string, unknown> | null;
  try {
    input = JSON.parse(text);
  } catch {
    return 'it is not JSON';
  }
  const known: Record<string, unknown> = {};
  for (const [field, isValid] of Object.entries(fields)) {
    if (!isValid(input?.[field])) return `its field ${field} is missing or invalid`;
    known[field] = input?.[field];
  }
  return known as T;
}

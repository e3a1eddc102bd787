import {
  type Backup,
  type BackupManifest,
  type IncarnationBackups,
  newestFirst,
  type RestoreTestResult,
} from '../../contract/backups/catalog.js';
import { textOf } from '../runtime/http.js';
import type { Store } from './store.js';

/** The size limit for downloading a backup's manifest or test result. Valid files have less than 2 KiB. */
const MAX_JSON_BYTES = 64 * 1024;

/**
 * Matches the name of a backup folder: `<namespace>_<data set ID>`. The data set ID changes when a topology is
 * recreated. The namespace is needed too, because a clone of the volumes in another namespace has the same ID.
 */
const INCARNATION_FOLDER = /^([a-z0-9-]{1,63})_([A-Za-z0-9-]{1,64})$/;

/**
 * Identifies the topology that owns a backup folder, by its namespace and data set ID (which changes when the
 * topology is recreated).
 */
export type FolderOwner = Pick<IncarnationBackups, 'namespace' | 'id'>;

export const folderOf = ({ namespace, id }: FolderOwner) => `${namespace}_${id}`;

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
  const sizes = new Map((await store.list()).map(({ name, bytes }) => [name, bytes]));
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
  return { folder, namespace: owner.namespace, id: owner.id, backups: backups.sort(newestFirst), invalid };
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

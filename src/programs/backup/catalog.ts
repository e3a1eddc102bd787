import {
  type Backup,
  type BackupManifest,
  type IncarnationBackups,
  newestFirst,
} from '../../contract/backups/catalog.js';
import { textOf } from '../runtime/http.js';
import { backupNameOf, dumpOf, manifestOf, nameAt, parseManifest, parseTestResult, testOf } from './manifest.js';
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

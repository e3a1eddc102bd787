import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { AOF_DIR } from '../../../redis/aof-manifest.js';
import { readText } from '../common/files.js';
import { restartNotePath } from '../config/paths.js';
import type { VolumeData } from '../state/observed-state.js';
import { checkData, type DataSource, fingerprintOf, SNAPSHOT } from './data-files.js';
import { formatChecked, parseChecked, replaceFileOnDisk, setFlagFile } from './durable-files.js';
import { disk } from './file-system.js';
import { keepFiles } from './kept-copies.js';

// The file in which a stopping pod's agent records whether `dump.rdb` has exactly the data of the AOF. Any other `dump.rdb`
// may be older. A server that resumed from an older snapshot would report a position below writes that it has confirmed.

interface RestartNote {
  /** The fingerprint of the snapshot and the AOF after the server's exit. */
  readonly files?: string;
  /** The reason why there is no snapshot. */
  readonly reason?: string;
}

/** Records that `dump.rdb` has exactly the data of the AOF. The server must have exited. */
export async function noteSnapshot(dataDir: string): Promise<void> {
  await write(dataDir, { files: await fingerprint(dataDir) });
}

/** Deletes the old snapshot of a server that has an AOF, and returns the volume's free bytes. */
export async function makeRoomForSnapshot(dataDir: string): Promise<number> {
  const folder = join(dataDir, 'redis');
  // The AOF is newer than this file, which the snapshot would replace anyway.
  await disk.rm(join(folder, SNAPSHOT), { force: true });
  const { bavail, bsize } = await statfs(folder);
  return bavail * bsize;
}

/** Records why the stopping server leaves no snapshot, so that the next pod can log the reason. */
export function noteNoSnapshot(dataDir: string, reason: string): Promise<void> {
  return write(dataDir, { reason });
}

/** Durably removes the note. No server may start before that, because its writes make the snapshot outdated. */
export async function removeRestartNote(dataDir: string): Promise<void> {
  if (disk.existsSync(restartNotePath(dataDir))) await setFlagFile(restartNotePath(dataDir), false);
}

/**
 * Returns the position of the snapshot if a server may start from it, or else the reason why not.
 *
 * **Invariant: only a snapshot's header gives its position.** A server can resync between its preStop hook and SIGTERM.
 * @param version the engine's `--version` line
 */
export async function checkSnapshot(
  dataDir: string,
  version: string,
): Promise<Pick<VolumeData, 'snapshot' | 'whyNoSnapshot'>> {
  const { files, reason } = read(dataDir);
  if (!files) return { whyNoSnapshot: reason };
  if (files !== (await fingerprint(dataDir).catch(() => '')))
    return { whyNoSnapshot: 'the data files have changed since the server stopped' };
  const { fault, snapshot } = await checkData(snapshotIn(dataDir), version);
  return fault === undefined ? { snapshot } : { whyNoSnapshot: 'this engine cannot read the snapshot' };
}

/**
 * Keeps the snapshot of a planned stop if the AOF has been damaged or changed since. The snapshot may then be the only
 * complete copy, and the next sync or stop would overwrite it.
 * @param isDamaged whether the AOF is known to be damaged, even if its sizes and times are unchanged
 * @returns the path of the new kept copy, if there is one
 */
export async function keepUnusedSnapshot(dataDir: string, isDamaged: boolean): Promise<string | undefined> {
  const { files } = read(dataDir);
  const snapshot = snapshotIn(dataDir);
  if (!files || !disk.existsSync(snapshot.path)) return undefined;
  if (!isDamaged && files === (await fingerprint(dataDir).catch(() => ''))) return undefined;
  return keepFiles(dataDir, 'replaced-last-snapshot', snapshot);
}

function read(dataDir: string): RestartNote {
  return parseChecked(readText(restartNotePath(dataDir))) ?? {};
}

function write(dataDir: string, note: RestartNote): Promise<void> {
  return replaceFileOnDisk(restartNotePath(dataDir), formatChecked(note));
}

async function fingerprint(dataDir: string): Promise<string> {
  const aof = await fingerprintOf({ format: 'append-only', path: join(dataDir, 'redis', AOF_DIR) });
  return `${await fingerprintOf(snapshotIn(dataDir))} ${aof}`;
}

function snapshotIn(dataDir: string): DataSource {
  return { format: 'snapshot', path: join(dataDir, 'redis', SNAPSHOT) };
}

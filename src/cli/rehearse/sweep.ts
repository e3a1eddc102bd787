import { existsSync, readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isAlive, processesInside, signalAll } from './processes.js';

/** The name prefix of the temporary folders that hold the volumes and logs of local runs. */
export const FOLDER_PREFIX = 'redis-sentinel-rehearsal-';
const OWNER = 'owner';

/** Writes this process's PID into a local run's folder, so that `removeAbandonedRuns()` can find its owner. */
export function own(folder: string): void {
  writeFileSync(join(folder, OWNER), `${process.pid} ${processNamespace()}`);
}

/** Removes the PID file from a local run's folder, so that `removeAbandonedRuns()` keeps the folder. */
export function disown(folder: string): void {
  rmSync(join(folder, OWNER), { force: true });
}

/**
 * Cleans up after local runs whose main process died, for example from SIGKILL. Kills their remaining processes and
 * deletes their folders. Folders without a PID file (see `own()`) are kept.
 */
export function removeAbandonedRuns(): void {
  for (const name of readdirSync(tmpdir()).filter((entry) => entry.startsWith(FOLDER_PREFIX))) {
    const folder = join(tmpdir(), name);
    if (!existsSync(join(folder, OWNER)) || isOwnerAlive(folder)) continue;
    signalAll(processesInside(folder), 'SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  }
}

function isOwnerAlive(folder: string): boolean {
  try {
    const [pid, namespace] = readFileSync(join(folder, OWNER), 'utf8').split(' ');
    // A PID from another PID namespace cannot be checked, so assume that the owner is alive.
    return namespace !== processNamespace() || isAlive(Number(pid));
  } catch {
    // Another rehearsal is removing this folder right now.
    return true;
  }
}

function processNamespace(): string {
  return readlinkSync('/proc/self/ns/pid');
}

import { linkSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../src/constructs/server/profile.js';
import type { Program } from '../../test/integration/mover/support/plain-server.js';
import { runBackupProgram } from '../../test/integration/restore/program.js';
import { restoreByHand, timed, withReceivingTopology } from './restore.js';

export interface ComparisonOptions {
  readonly program: Program;
  readonly gigabytes: number;
  /** The variables RCLONE_SOCKET and FOLDER for a bucket that holds one backup. */
  readonly bucket: Readonly<Record<string, string>>;
  /** The path of the backup's dump. It must be on the file system of the temporary folder. */
  readonly dump: string;
  /** Whether both sides write append-only files. Otherwise, the topology has `persistence: none`. */
  readonly isDurable: boolean;
  readonly printsLogs: boolean;
}

/** Prints the duration of a restore, and of the same engine loading the dump and syncing two replicas. */
export async function compareRestore(options: ComparisonOptions): Promise<void> {
  const { isDurable } = options;
  const baseline = await measureBaseline(options);
  const { seconds, result } = await measureRestore(options);
  console.log(
    `${isDurable ? 'with append-only files' : 'without persistence'}, a restore takes ${seconds} s and ${result.peakMebibytes} MiB;`,
    `loading the file and syncing two replicas takes ${baseline} s (ratio ${(seconds / baseline).toFixed(2)})`,
  );
}

async function measureBaseline({ program, dump, isDurable, printsLogs }: ComparisonOptions): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'restore-by-hand-'));
  try {
    linkSync(dump, join(folder, 'dump.rdb'));
    const seconds = await restoreByHand(program, folder, isDurable);
    if (printsLogs) console.log(`==> baseline\n${readFileSync(join(folder, 'servers.log'), 'utf8')}`);
    return seconds;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function measureRestore({ program, gigabytes, bucket, isDurable, printsLogs }: ComparisonOptions) {
  const restore = async (rehearsal: Rehearsal) => {
    const measured = await timed(() => runBackupProgram(rehearsal, 'restore', bucket));
    if (printsLogs) console.log(`==> restore\n${measured.result.log}${rehearsal.tails(Number.POSITIVE_INFINITY)}`);
    return measured;
  };
  return withReceivingTopology(program, gigabytes, restore, isDurable ? undefined : Profile.CACHE);
}

import type { Backup } from '../../../contract/backups/catalog.js';
import { folderOf, readIncarnation } from '../catalog.js';
import { replicaDumps } from '../dump.js';
import { takeBackup } from '../take.js';
import type { ArchiverOptions } from './archive.js';
import { archiveIn, segmentsIn } from './contents.js';
import { windowStart } from './coverage.js';
import type { Segment } from './segments.js';

/** If one gap follows another, the replicas fork at most once in this time. */
const MIN_DUMP_INTERVAL_MS = 10 * 60_000;

/** Tracks where the current recovery window starts. Segments are useless without a dump, so it takes one if needed. */
export class WindowKeeper {
  /** The first second of the window, since 1970. Undefined until the current chain of segments has a dump. */
  start?: number;
  /** The names of the backups from which `start` was computed. */
  private backupNames = '';
  private gaps = 0;

  constructor(private readonly options: ArchiverOptions) {}

  /** Starts a new window after a gap in the archive. */
  reset(): void {
    this.start = undefined;
    this.gaps++;
  }

  /** @param flush uploads everything that was recorded, and returns the last segment */
  async update(flush: () => Promise<Segment | undefined>): Promise<void> {
    const { root, source, topology, namespace, incarnation, log } = this.options;
    const backups = await this.locate(flush);
    if (this.start !== undefined) return;
    const isRecent = ({ time }: Backup) => Math.abs(Date.now() - Date.parse(time)) < MIN_DUMP_INTERVAL_MS;
    if (backups.some((backup) => backup.forArchive && isRecent(backup))) return;
    if ((await source.incarnation()) !== incarnation) return;
    const { name } = await takeBackup(replicaDumps(source), root, { topology, namespace, forArchive: true });
    log({ event: 'progress', message: `Took the backup ${name} to start a recovery window.` });
    await this.locate(flush);
  }

  private async locate(flush: () => Promise<Segment | undefined>): Promise<readonly Backup[]> {
    const { root, namespace, incarnation: id } = this.options;
    const { gaps } = this;
    const { backups } = await readIncarnation(root, { namespace, id });
    const names = backups.map(({ name }) => name).join();
    // Listing all segments is expensive, and the start only moves when backups come or go.
    if (backups.length === 0 || (this.start !== undefined && names === this.backupNames)) return backups;
    const last = await flush();
    const segments = await segmentsIn(archiveIn(root.within(folderOf({ namespace, id }))));
    if (gaps === this.gaps) this.start = last && windowStart(last, segments, backups);
    this.backupNames = names;
    return backups;
  }
}

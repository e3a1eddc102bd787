import type { Backup } from '../../../contract/backups/catalog.js';
import { folderOf, readIncarnation } from '../catalog.js';
import { replicaDumps } from '../dump.js';
import { takeBackup } from '../take.js';
import { archiveIn, segmentsIn } from './contents.js';
import { windowStart } from './coverage.js';
import type { ArchiverOptions } from './options.js';
import type { Segment } from './segments.js';

/**
 * The minimum time between the dumps that the archiver takes after gaps in the archive. Each dump makes a replica fork.
 */
const MIN_DUMP_INTERVAL_MS = 10 * 60_000;

/**
 * Tracks the earliest time to which a point-in-time recovery is possible. Only the writes since the archive's last gap
 * count. A restore replays these writes on top of a dump, so this class takes a dump if none was taken since the gap.
 */
export class WindowKeeper {
  /**
   * The earliest restorable time, in seconds since 1970. Undefined until there is a dump from after the last gap in the
   * archive.
   */
  start?: number;
  /** The names of the backups from which `start` was computed. */
  private backupNames = '';
  private gaps = 0;

  constructor(private readonly options: ArchiverOptions) {}

  /** Clears `start` after a gap in the archive, so that a new recovery window begins with the next dump. */
  reset(): void {
    this.start = undefined;
    this.gaps++;
  }

  /**
   * Recomputes `start`, the earliest restorable time. Takes a backup if there is none on which the archived writes can
   * be replayed.
   * @param flush uploads everything that was recorded, and returns the last segment
   */
  async update(flush: () => Promise<Segment | undefined>): Promise<void> {
    const { root, source, topology, namespace, incarnation, log } = this.options;
    const backups = await this.updateStart(flush);
    if (this.start !== undefined) return;
    const isRecent = ({ time }: Backup) => Math.abs(Date.now() - Date.parse(time)) < MIN_DUMP_INTERVAL_MS;
    if (backups.some((backup) => backup.forArchive && isRecent(backup))) return;
    if ((await source.incarnation()) !== incarnation) return;
    const { name } = await takeBackup(replicaDumps(source), root, { topology, namespace, forArchive: true });
    log({ event: 'progress', message: `Took the backup ${name} to start a recovery window.` });
    await this.updateStart(flush);
  }

  private async updateStart(flush: () => Promise<Segment | undefined>): Promise<readonly Backup[]> {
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

import { setTimeout as sleep } from 'node:timers/promises';
import type { ArchiveStatus, BackupEvent } from '../../../contract/backup.js';
import type { Backup } from '../../../contract/backups/catalog.js';
import type { ReplicationPosition } from '../../../redis/info.js';
import { SourceLink } from '../../replication/source-link.js';
import type { Logger } from '../../runtime/log.js';
import { Backoff } from '../../runtime/retry.js';
import { folderOf, readIncarnation, type Store } from '../store.js';
import { type BackupSource, replicaDumps, takeBackup } from '../take.js';
import { findStartPoint, Recorder } from './recorder.js';
import { archiveIn, type Segment, segmentsIn, timeText, windowStart } from './segments.js';
import { UploadQueue } from './upload-queue.js';

const FIRST_RETRY_MS = 250;
const MAX_RETRY_MS = 5000;
/**
 * How often the archiver checks whether it must take a dump.
 *
 * The first check also waits this long, because the dump can come from a replica that lags by 2 s. A dump taken sooner
 * could leave a gap before the first archived write.
 */
const DUMP_POLL_MS = 2500;
const WINDOW_POLL_MS = 60_000;
const MAX_QUEUED_BYTES = 64 * 1024 * 1024;
const MAX_UPLOAD_DELAY_SECONDS = 30;

/**
 * Uploads a topology's writes to the bucket every few seconds, for point-in-time recovery. After a restart, the
 * archiver reads its position from the bucket and resumes after the last uploaded write.
 */
export class Archiver {
  private readonly store: Store;
  private readonly uploads: UploadQueue;
  private readonly window: WindowKeeper;
  private recorder?: Recorder;
  /** The most recently recorded segment, which may still be queued for upload. Reset after a gap in the archive. */
  private last?: Segment;
  private position?: ReplicationPosition;
  private recordingProblem = 'The archiver is starting.';
  private dumpProblem?: string;
  private isStopped = false;

  constructor(private readonly options: ArchiverOptions) {
    const { root, namespace, incarnation: id, log, maxQueuedBytes = MAX_QUEUED_BYTES } = options;
    this.store = archiveIn(root.within(folderOf({ namespace, id })));
    this.uploads = new UploadQueue(this.store, maxQueuedBytes, log);
    this.window = new WindowKeeper(options);
  }

  get status(): ArchiveStatus {
    const { start } = this.window;
    const end = (this.uploads.uploaded?.end ?? 0) - 1;
    const window = start !== undefined && start <= end ? { from: timeText(start), to: timeText(end) } : undefined;
    return { window, problem: this.problem };
  }

  private get problem(): string | undefined {
    const { problem, delaySeconds } = this.uploads;
    if (problem !== undefined) return problem;
    if (!this.recorder) return this.recordingProblem;
    if (delaySeconds > MAX_UPLOAD_DELAY_SECONDS) return `An upload has been stalled for ${Math.round(delaySeconds)} s.`;
    if (this.window.start !== undefined) return undefined;
    return this.dumpProblem ?? 'The archive is waiting for a backup, which point-in-time recovery needs as a base.';
  }

  /** Records writes until `stop()` is called, or until the topology is recreated. */
  async run(): Promise<void> {
    void this.keepWindow();
    const backoff = new Backoff(FIRST_RETRY_MS, MAX_RETRY_MS);
    while (!this.isStopped) {
      const started = performance.now();
      const message = await this.record().then(
        () => 'The replication link was closed.',
        (error: Error) => error.message,
      );
      if (this.isStopped) break;
      if (message !== this.recordingProblem) this.options.log({ event: 'waiting', message });
      this.recordingProblem = message;
      if (performance.now() - started > MAX_RETRY_MS) backoff.reset();
      await backoff.wait();
    }
  }

  /** Stops recording, and waits until everything that was recorded is uploaded. */
  async stop(): Promise<void> {
    this.isStopped = true;
    this.recorder?.stop();
    await this.flush();
  }

  private async record(): Promise<void> {
    const { source, incarnation, log } = this.options;
    if (!this.position) await this.resumeFromBucket();
    if (this.uploads.isFull) await this.uploads.drain();
    const { endpoint, position, isFirst } = await findStartPoint(source, this.position);
    // The incarnation changes when the topology is recreated. It is checked after the replication ID is known, so that
    // the new topology's writes never end up in the old topology's folder.
    if ((await source.incarnation()) !== incarnation) this.isStopped = true;
    if (this.isStopped) return;
    const link = await SourceLink.open(endpoint, { from: position });
    if (link.isFullSync || this.isStopped) {
      link.close();
      throw new Error('The replica refused a partial resync.');
    }
    if (isFirst) this.startChain();
    const recorder = new Recorder(link, isFirst, (segment, content) => {
      this.last = segment;
      this.position = recorder.position;
      this.uploads.add(segment, content);
      if (!this.uploads.isFull) return;
      log({ event: 'waiting', message: 'The upload queue is full. Recording pauses until it is empty.' });
      recorder.stop();
    });
    log({ event: 'progress', message: `Recording ${endpoint.host}:${endpoint.port} from offset ${position.offset}.` });
    this.recorder = recorder;
    await recorder.run().finally(() => {
      this.recorder = undefined;
    });
  }

  private async resumeFromBucket(): Promise<void> {
    const [newest] = (await segmentsIn(this.store)).sort((one, other) => other.begin - one.begin || other.to - one.to);
    this.last = newest;
    this.uploads.uploaded = newest;
    this.position = newest && { replicationId: newest.replicationId, offset: newest.to };
  }

  private startChain(): void {
    if (this.position) {
      const message = `The archive has a gap: no replica's backlog contains offset ${this.position.offset}.`;
      this.options.log({ event: 'gap', message });
    }
    this.last = undefined;
    this.window.reset();
  }

  private async flush(): Promise<Segment | undefined> {
    this.recorder?.cut();
    const { last } = this;
    await this.uploads.drain();
    return last;
  }

  private async keepWindow(): Promise<void> {
    let updatedAt = 0;
    while (!this.isStopped) {
      const { recorder } = this;
      await sleep(DUMP_POLL_MS);
      const isDue = this.window.start === undefined || performance.now() - updatedAt > WINDOW_POLL_MS;
      if (this.isStopped || !recorder || recorder !== this.recorder || !isDue) continue;
      updatedAt = performance.now();
      try {
        await this.window.update(() => this.flush());
        this.dumpProblem = undefined;
      } catch (error) {
        const { message } = error as Error;
        if (message !== this.dumpProblem) this.options.log({ event: 'waiting', message });
        this.dumpProblem = message;
      }
    }
  }
}

export interface ArchiverOptions {
  readonly topology: string;
  readonly namespace: string;
  readonly incarnation: string;
  readonly source: BackupSource;
  /** The bucket folder named after the topology. It has one subfolder for each namespace and incarnation. */
  readonly root: Store;
  readonly log: Logger<BackupEvent>;
  /**
   * How many bytes of compressed writes to keep in memory while the bucket is unavailable.
   * @default - 64 MiB
   */
  readonly maxQueuedBytes?: number;
}

/**
 * The minimum time between the dumps that the archiver takes after gaps in the archive. Each dump makes a replica fork.
 */
const MIN_DUMP_INTERVAL_MS = 10 * 60_000;

/**
 * Tracks the earliest time to which a point-in-time recovery is possible. Only the writes since the archive's last gap
 * count. A restore replays these writes on top of a dump, so this class takes a dump if none was taken since the gap.
 */
class WindowKeeper {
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

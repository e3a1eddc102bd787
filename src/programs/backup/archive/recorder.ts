import type { ReplicationPosition } from '../../../redis/info.js';
import { CommandFramer, type Frame } from '../../replication/framer.js';
import type { SourceLink } from '../../replication/source-link.js';
import { OpenSegment } from './open-segment.js';
import type { Segment } from './segments.js';

/**
 * The time from a segment's first write until the segment is closed and queued for upload. A shorter time would mean
 * more requests to the bucket, which cost money.
 */
const SEGMENT_MS = 5000;
/** How long a segment (a file of the archive) stays open if it holds no writes, only messages such as `PING`. */
const IDLE_SEGMENT_MS = 60_000;
const MAX_SEGMENT_BYTES = 8 * 1024 * 1024;
const SEGMENT_POLL_MS = 250;

/** Commands in the replication stream that do not change data. */
const NOT_WRITES = new Set(['PING', 'REPLCONF', 'SELECT', 'PUBLISH', 'SPUBLISH', 'MULTI', 'EXEC']);

/** Splits a replica's replication stream into segments, which are the files of the archive. */
export class Recorder {
  /** The position in the replication stream at which the last finished segment ends. */
  position: ReplicationPosition;
  private segment: OpenSegment;
  /**
   * The command or transaction that has not arrived completely. It is held back so that it is never split across two
   * segments.
   */
  private pending: Buffer[] = [];
  private pendingFlush?: Segment['flush'];
  private isInTransaction = false;

  /** @param isFirst true if the writes just before the start of this recording are missing from the archive */
  constructor(
    private readonly link: SourceLink,
    private isFirst: boolean,
    private readonly onSegment: (segment: Segment, content: Buffer) => void,
  ) {
    this.position = { replicationId: link.position.replicationId, offset: link.position.offset };
    this.segment = this.newSegment();
  }

  /** Records until the replication link closes or fails, and then passes the last segment to `onSegment`. */
  async run(): Promise<void> {
    const timer = setInterval(() => this.poll(), SEGMENT_POLL_MS);
    const framer = new CommandFramer();
    try {
      for await (const chunk of this.link.stream()) {
        for (const frame of framer.push(chunk)) this.record(frame);
      }
    } finally {
      clearInterval(timer);
      this.link.close();
      this.cut();
    }
  }

  stop(): void {
    this.link.close();
  }

  /** Finishes the current segment, unless it is empty, and starts the next one. */
  cut(flush?: Segment['flush']): void {
    const finished = this.segment.finish(Date.now());
    if (!finished && !flush) return;
    if (finished) {
      this.isFirst = false;
      this.position = { ...this.position, offset: finished.segment.to };
    }
    this.segment = this.newSegment(flush);
    if (finished) this.onSegment(finished.segment, finished.content);
  }

  private record({ name, bytes, isLast }: Frame): void {
    this.pending.push(bytes);
    if (name === 'MULTI' || name === 'EXEC') this.isInTransaction = name === 'MULTI';
    if (name === 'FLUSHALL' || name === 'FLUSHDB') this.pendingFlush ??= name;
    if (!NOT_WRITES.has(name)) this.segment.firstWriteAt ??= Date.now();
    if (isLast && !this.isInTransaction) this.commit();
  }

  private commit(): void {
    // A flush starts a new segment, so that a restore can stop exactly before it. Only the first flush of each second
    // does this.
    const { start, startedAt } = this.segment;
    const isMarked = start.flush && Math.floor(startedAt / 1000) === Math.floor(Date.now() / 1000);
    if (this.pendingFlush && !isMarked) {
      this.cut(this.pendingFlush);
      this.segment.firstWriteAt = Date.now();
    }
    this.segment.add(this.pending, Date.now());
    this.pending = [];
    this.pendingFlush = undefined;
    if (this.segment.bytes >= MAX_SEGMENT_BYTES) this.cut();
  }

  private newSegment(flush?: Segment['flush']): OpenSegment {
    const { replicationId, offset } = this.position;
    const draft = new OpenSegment(Date.now(), { replicationId, from: offset, isFirst: this.isFirst, flush });
    // A write that is still arriving belongs to the new segment.
    if (this.pending.length > 0) draft.firstWriteAt = Date.now();
    return draft;
  }

  private poll(): void {
    const { startedAt, firstWriteAt = Number.POSITIVE_INFINITY } = this.segment;
    const now = Date.now();
    if (now - firstWriteAt >= SEGMENT_MS || now - startedAt >= IDLE_SEGMENT_MS) this.cut();
    this.link.acknowledge(this.position.offset);
  }
}

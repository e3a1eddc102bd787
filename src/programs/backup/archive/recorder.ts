import { queryInfo } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { type Info, includesHistory, positionIn, type ReplicationPosition } from '../../../redis/info.js';
import { CommandFramer, type Frame } from '../../replication/framer.js';
import type { SourceLink } from '../../replication/source-link.js';
import type { BackupSource } from '../take.js';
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

/**
 * The prefix of a timestamp line, which gives the time of the commands that follow. Redis uses the same format in an
 * append-only file with `aof-timestamp-enabled`.
 */
export const TIMESTAMP_PREFIX = '#TS:';

/**
 * A part of the replication stream that is still being recorded. It has the format of an append-only file, with a
 * timestamp before the first command of each second.
 */
class OpenSegment {
  private readonly pieces: Buffer[] = [];
  private second = 0;
  /** The size of the recorded commands in bytes, without the timestamps. */
  bytes = 0;
  /** The time at which the first write arrived, in ms since 1970. */
  firstWriteAt?: number;

  /** @param startedAt when recording started, in ms since 1970 */
  constructor(
    readonly startedAt: number,
    readonly start: Pick<Segment, 'replicationId' | 'from' | 'isFirst' | 'flush'>,
  ) {}

  /** Appends one command or one whole transaction. */
  add(pieces: readonly Buffer[], now: number): void {
    const second = Math.floor(now / 1000);
    if (second !== this.second) this.pieces.push(Buffer.from(`${TIMESTAMP_PREFIX}${second}\r\n`));
    this.second = second;
    for (const piece of pieces) {
      this.pieces.push(piece);
      this.bytes += piece.length;
    }
  }

  /**
   * Returns the description and the content of the finished segment.
   * @returns undefined if nothing was recorded
   */
  finish(now: number): { readonly segment: Segment; readonly content: Buffer } | undefined {
    if (this.bytes === 0) return undefined;
    const begin = Math.floor(this.startedAt / 1000);
    const end = Math.max(begin, Math.floor(now / 1000));
    return {
      segment: { ...this.start, to: this.start.from + this.bytes, begin, end },
      content: Buffer.concat(this.pieces),
    };
  }
}

export interface StartPoint {
  readonly endpoint: Endpoint;
  readonly position: ReplicationPosition;
  /** True if recording starts at the replica's current offset, because earlier writes are not available. */
  readonly isFirst: boolean;
}

/**
 * Chooses the replica and the position from which to record writes. It prefers a replica whose backlog still contains
 * the position `previous`. Otherwise, recording starts at the current offset of any replica.
 *
 * The backlog is checked with `INFO` first, because a request for a missing position would make the replica fork for a
 * full sync.
 * @throws Error if no replica can be used at the moment
 */
export async function findStartPoint(
  source: BackupSource,
  previous: ReplicationPosition | undefined,
): Promise<StartPoint> {
  const position = previous && withCurrentReplicationId(previous, await queryInfo(await source.master()));
  let fallback: StartPoint | undefined;
  let isBehind = false;
  for (const endpoint of await source.replicas()) {
    const info = await queryInfo(endpoint);
    if (info.get('repl_backlog_active') !== '1') continue;
    const { replicationId, offset } = positionIn(info);
    const backlogStart = Number(info.get('repl_backlog_first_byte_offset'));
    if (position?.replicationId === replicationId && position.offset + 1 >= backlogStart) {
      if (position.offset <= offset) return { endpoint, position, isFirst: false };
      isBehind = true;
    }
    fallback ??= { endpoint, position: { replicationId, offset }, isFirst: true };
  }
  if (isBehind) throw new Error('No replica has caught up with the last archived write yet.');
  if (!fallback) throw new Error('No replica has a replication backlog.');
  return fallback;
}

/**
 * Converts a position to the master's current replication ID, which changes with a failover. Returns undefined if the
 * position is not part of the master's replication history.
 */
function withCurrentReplicationId(position: ReplicationPosition, master: Info): ReplicationPosition | undefined {
  const { replicationId } = positionIn(master);
  return includesHistory(master, position) ? { ...position, replicationId } : undefined;
}

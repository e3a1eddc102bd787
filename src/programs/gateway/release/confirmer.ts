import type { CloseReason, RelayAccess } from '../../../contract/relay.js';
import { describe, type Failure } from '../../../redis/outcome.js';
import type { Batch, Batches } from './batches.js';
import type { GroupCommit } from './group-commit.js';
import type { FileExtent, RelayHost, RelayLink, ReplicationView, WaitCommand, WaitResult } from './host.js';
import { afterInfo, afterWait, hasWritten } from './rules.js';

const RETRY_MS = 10;
/**
 * After this many confirmations with writes, the relay expects another write. If it is wrong, a read takes one more round
 * trip. With 1, that would apply to every read of a client that alternates between reads and writes.
 */
const STEADY_WRITES = 2;
/** After a faster fsync, asking the replicas for theirs again costs more than it saves. */
const MIN_ACK_REQUEST_MS = 0.8;
const ROLE_CHANGED = "the server's role or replication ID has changed";

/** A command that the relay has added to the replication stream, behind everything on which a batch's replies depend. */
interface Marker {
  /** The marker also covers all earlier batches. */
  readonly batch: Batch;
  /** The master's offset just before the marker. Infinite until it has been read. */
  offset: number;
  /** The version of the master's file at that offset. */
  fileVersion?: string;
  extent?: FileExtent;
  /** The relay's fsync of that file. */
  flush?: 'running' | 'done' | 'failed';
  afterFlush?: () => void;
  isPublished: boolean;
}

/** Each step has its own object. A result counts only while the step that asked for it is the current one. */
type Step =
  | { readonly is: 'idle' | 'reading-role' | 'pausing' | 'stopped' }
  | { readonly is: 'waiting'; readonly marker: Marker };

export interface ConfirmerEvents {
  /** The rules have released the replies up to this ticket. */
  release(ticket: number, view: ReplicationView): void;
  /** Asks for a call of `proceed()` after this turn of the event loop. */
  schedule(): void;
  /** The server is running a script, or does not reply. The confirmation will be repeated. */
  busy(): void;
  /** The master has closed a link. The confirmation will be repeated. */
  disconnected(cause: string): void;
  /** The tenure has ended. The next one can serve the new clients. */
  ended(reason: CloseReason, cause: string): void;
  /** The tenure has ended, and the server can serve no client. */
  failed(cause: string): void;
}

/**
 * Collects the evidence for `afterWait` and `afterInfo` during one tenure. One confirmation runs at a time, and serves all
 * clients.
 */
export class Confirmer {
  /** The server's role and replication ID. Undefined until they have been read. */
  view?: ReplicationView;
  access: RelayAccess = { peers: [], required: Infinity, timeoutMs: 0 };
  /** Whether the last wait found fewer peers connected than a confirmation needs. */
  lacksReplicas = false;
  /** The ticket of the last marker at which the master was still in this tenure. */
  seenTicket = 0;
  private step: Step = { is: 'idle' };
  private link?: RelayLink;
  /**
   * Sends markers while `link` is blocked, because a reply without a marker cannot survive a crash. The links then swap
   * roles. The replicas have processed the marker by that time, so its confirmation takes one round trip instead of two.
   */
  private spareLink?: RelayLink;
  /** The last marker that `spareLink` has sent, unless it has failed. */
  private nextMarker?: Marker;
  /** The last marker that was confirmed since `link` was opened. A majority has its data on disk. */
  private confirmed?: Pick<Marker, 'fileVersion'>;
  /** The number of confirmations in a row that may have included a write. */
  private writesInARow = 0;

  constructor(
    private readonly host: RelayHost,
    private readonly batches: Batches,
    private readonly groups: GroupCommit,
    private readonly events: ConfirmerEvents,
  ) {}

  get isIdle(): boolean {
    return this.step.is === 'idle';
  }

  get isConnected(): boolean {
    return this.link?.isClosed === false;
  }

  /** Whether a majority has confirmed the server as the master, and the server has closed no link since. */
  get isEstablished(): boolean {
    return this.confirmed !== undefined && this.isConnected;
  }

  /** Starts a confirmation of the waiting batches, or prepares the next one. Throws if the settings cannot be read. */
  proceed(): void {
    if (!this.isIdle) this.markAhead();
    else if (!this.batches.isEmpty) this.confirm();
  }

  stop(): void {
    this.step = { is: 'stopped' };
    this.link?.close();
    this.spareLink?.close();
  }

  private confirm(): void {
    const { view, nextMarker, spareLink } = this;
    // Unlike a master, a replica can have the same replication ID again after a restart or a time as master.
    if (view?.role === 'replica' && !this.isConnected) {
      this.events.ended('server-unavailable', 'the server closed the connection');
      return;
    }
    const link = this.openLink();
    this.nextMarker = undefined;
    if (view?.role !== 'master') this.readRole(link);
    else if (nextMarker && spareLink?.isClosed === false) {
      [this.link, this.spareLink] = [spareLink, link];
      this.waitForMajority(spareLink, nextMarker);
    } else this.waitForMajority(link, this.mark(link, view));
  }

  private openLink(): RelayLink {
    if (this.link?.isClosed === false) return this.link;
    this.access = this.host.access();
    // The new settings may require another majority.
    this.confirmed = undefined;
    this.link = this.host.connect();
    return this.link;
  }

  private readRole(link: RelayLink): void {
    const { ticket } = this.batches.seal();
    const done = (view: ReplicationView) => {
      this.view ??= view;
      if (afterInfo(view) === 'linked-replica') this.release(ticket, view);
      else if (view.role === 'master') this.becomeIdle();
      else this.events.failed('this replica is not connected to a master');
    };
    this.step = { is: 'reading-role' };
    link.info(this.during(this.step, done), false);
  }

  private markAhead(): void {
    const { view, nextMarker } = this;
    if (view?.role !== 'master' || !this.batches.hasOpenReplies || nextMarker?.isPublished === false) return;
    if (this.spareLink?.isClosed !== false) this.spareLink = this.host.connect();
    this.nextMarker = this.mark(this.spareLink, view);
  }

  private mark(link: RelayLink, tenure: ReplicationView): Marker {
    const sentAt = this.host.now();
    const marker: Marker = { batch: this.batches.seal(), offset: Infinity, isPublished: false };
    const discard = (failure: Failure) => {
      if (this.nextMarker === marker) this.nextMarker = undefined;
      if (this.isWaitingFor(marker)) this.retryOrFail(failure);
    };
    link.info((view) => {
      if (this.step.is === 'stopped') return;
      if ('kind' in view) discard(view);
      else if (!isSameTenure(tenure, view)) this.events.ended('role-changed', ROLE_CHANGED);
      else {
        this.seenTicket = Math.max(this.seenTicket, marker.batch.ticket);
        marker.offset = view.offset;
        marker.fileVersion = view.fileVersion;
        marker.batch.offset ??= view.offset;
        marker.extent = view.fileSize;
        if (this.needsFsync(marker)) this.flush(marker, this.host.now() - sentAt);
      }
    }, true);
    link.publish((failure) => {
      marker.isPublished = !failure;
      if (failure) discard(failure);
      else if (this.batches.hasOpenReplies) this.events.schedule();
    });
    return marker;
  }

  /** @param waitedMs how long the marker has waited for the server, which may have run the fsync itself */
  private flush(marker: Marker, waitedMs: number): void {
    marker.flush = 'running';
    if (marker.batch.replies.length > 0) this.groups.close();
    this.host.file.flush(marker.extent, (isOnDisk, ms) => {
      marker.flush = isOnDisk ? 'done' : 'failed';
      this.groups.observeMarker(Math.max(waitedMs, ms));
      if (!this.isWaitingFor(marker)) return;
      if (marker.afterFlush) marker.afterFlush();
      // A request that is sent now reaches the replicas just after their fsync, one round trip before that of `WAITAOF`.
      else if (ms >= MIN_ACK_REQUEST_MS) this.host.requestAcks(this.access);
    });
  }

  /**
   * Calls `next` once the marker's fsync has ended. It fails if the files' sizes prove nothing, as at the end of a rewrite.
   * It is then repeated if the server reports that its files have the writes. Otherwise, a new marker replaces this one.
   */
  private afterFlush(marker: Marker, { fsynced }: WaitResult, next: () => void): void {
    if (marker.flush === 'failed' && marker.extent !== 'appended' && fsynced?.locally) {
      marker.extent = 'appended';
      marker.flush = undefined;
    }
    if (marker.flush === undefined) this.flush(marker, 0);
    if (marker.flush === 'running') marker.afterFlush = next;
    else this.pause();
  }

  private waitForMajority(link: RelayLink, marker: Marker): void {
    const { access } = this;
    const step: Step = { is: 'waiting', marker };
    const judge = (result: WaitResult): void => {
      const needsFsync = this.needsFsync(marker);
      const next = afterWait(result, access, { offset: marker.offset, needsFsync, isFlushed: marker.flush === 'done' });
      if (next.verdict === 'confirmed') {
        this.writesInARow = needsFsync ? this.writesInARow + 1 : 0;
        this.confirmed = { fileVersion: marker.fileVersion };
        this.release(marker.batch.ticket, result);
      } else if (next.needs === 'flush') this.afterFlush(marker, result, () => judge(result));
      else {
        this.lacksReplicas = connectedPeers(result, access) < access.required;
        wait(next.needs, next.replicas);
      }
    };
    const wait = (command: WaitCommand, replicas: number) => {
      // Waiting for the marker's INFO would cost a second write to the server.
      const expectsFsync = marker.offset === Infinity ? this.writesInARow >= STEADY_WRITES : this.needsFsync(marker);
      link.wait(command, replicas, this.during(step, judge), expectsFsync);
    };
    this.step = step;
    wait('WAIT', access.required);
    this.markAhead();
  }

  private needsFsync({ fileVersion }: Marker): boolean {
    return hasWritten(this.confirmed?.fileVersion, fileVersion);
  }

  private isWaitingFor(marker: Marker): boolean {
    return this.step.is === 'waiting' && this.step.marker === marker;
  }

  /** Wraps a callback so that it gets only a view of this tenure, and only during this step. */
  private during<View extends ReplicationView>(step: Step, next: (view: View) => void) {
    return (result: View | Failure) => {
      if (this.step !== step) return;
      if ('kind' in result) this.retryOrFail(result);
      else if (!this.view || isSameTenure(this.view, result)) next(result);
      else this.events.ended('role-changed', ROLE_CHANGED);
    };
  }

  private release(ticket: number, view: ReplicationView): void {
    this.lacksReplicas = false;
    this.events.release(ticket, view);
    this.becomeIdle();
  }

  private retryOrFail(failure: Failure): void {
    const { view, events } = this;
    if (failure.kind === 'busy' || failure.kind === 'silent') {
      if (view) events.busy();
    } else if (failure.kind === 'refused' && !failure.isNotListening && view?.role === 'master') {
      events.disconnected(failure.message);
    } else {
      events.failed(describe(failure));
      return;
    }
    this.pause();
  }

  private pause(): void {
    const step: Step = { is: 'pausing' };
    this.step = step;
    this.host.after(RETRY_MS, () => this.step === step && this.becomeIdle());
  }

  private becomeIdle(): void {
    if (this.step.is !== 'stopped') this.step = { is: 'idle' };
    this.events.schedule();
  }
}

function connectedPeers({ replicas }: ReplicationView, { peers }: RelayAccess): number {
  return replicas.filter(({ host, state }) => state === 'online' && peers.includes(host)).length;
}

function isSameTenure(one: ReplicationView, other: ReplicationView): boolean {
  return one.role === other.role && one.replicationId === other.replicationId;
}

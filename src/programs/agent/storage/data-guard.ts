import { join } from 'node:path';
import { hasLabel } from '../../../contract/recovery.js';
import { isInherited } from '../protocol/ancestry.js';
import { storedPosition } from '../protocol/local-position.js';
import type { Position } from '../protocol/position.js';
import type { EpochRecord, Term } from '../protocol/state.js';
import { type AgentEvent, event } from '../state/events.js';
import type { ObservedState, ServerInfo } from '../state/observed-state.js';
import type { Substitute } from '../state/orders.js';
import { hasData, storedData } from '../state/position.js';
import { runningInfo } from '../state/views.js';
import { checkData, newestSource } from './data-files.js';
import {
  continuesStream,
  type DataNote,
  describeFiles,
  describeMemory,
  hasCurrentData,
  hasOtherStream,
  isCovered,
  isRewrite,
  withAncestry,
} from './decide/replacement.js';
import { deleteCoveredCopies, hasRoom } from './disk-usage.js';
import { parseChecked } from './durable-files.js';
import { disk, readIfExists } from './file-system.js';
import { HeldFiles } from './held-files.js';
import { keepFiles, NOTE_FILE, renameCopy, sourceIn } from './kept-copies.js';

/** The interval between two checks for replaced files while INFO shows no change. An idle agent leaves the disk alone. */
const FILE_CHECK_MS = 60_000;
const FAILED_CHECK_RETRY_MS = 500;
/** The interval between two checks of the free space while a copy may have to be deleted. */
const COPY_CHECK_MS = 1000;

export interface DataGuardProps {
  readonly dataDir: string;
  /** Whether the data is persisted as snapshots, which lack the latest writes. */
  readonly snapshots: boolean;
  readonly server: { info(): Promise<ServerInfo>; save(): Promise<void> };
  observed(): ObservedState;
  log(event: AgentEvent): void;
  /** Returns whether the server is about to become the master. */
  isChosen(): boolean;
}

/**
 * Guards the data files against full syncs.
 *
 * **Invariant: files with data are held from the server's start, and become a kept copy once they have been replaced,
 * unless the same server process has only rewritten them.** No term, report or role takes part in that decision.
 *
 * A comparison with the master's data then labels the copy (see `CopyLabel`). The comparison also decides whether a sync
 * waits for slow or failing work, such as a snapshot. The methods that precede a step reject if that step must wait.
 */
export class DataGuard {
  private readonly held: HeldFiles;
  /** The description of the server's files. Its offset is newer than the one on the volume. */
  private note?: DataNote;
  /** The replication ID of the data that a user has asked to replace. */
  private discardedId?: string;
  private checked?: { readonly state: string; readonly dueAt: number };
  /** The time of the next check of the copies. Infinity if there are none that the agent may label or delete. */
  private copiesDueAt = 0;
  private isCheckingCopies = false;
  /** The work on the held files. It bypasses the volume's queue, so that it never delays a promise. */
  private holding?: Promise<unknown>;

  constructor(private readonly props: DataGuardProps) {
    this.held = new HeldFiles(props.dataDir);
  }

  /**
   * Guards the start of the server.
   * @param prepare puts the data files in place
   */
  aroundStart<Result>(substitute: Substitute | undefined, prepare: () => Promise<Result>): Promise<Result> {
    const { held, props } = this;
    const observed = props.observed();
    const { epochRecord: record, plan, agents } = observed;
    if (!plan.persistent || !record) return prepare();
    return this.inTurn(async () => {
      const before = held.readNote();
      if (await held.areReplaced()) await ((await this.isLastSnapshotOf(before)) ? held.release() : this.keepHeld());
      const result = await prepare();
      // A volume that was copied file by file has lost its links, so they are always created again.
      await held.release();
      this.note = hasData(observed) ? describeFiles(observed, record, substitute === 'snapshot', before) : undefined;
      if (!this.note) return result;
      const next = [...agents.values()].find(({ report }) => report.isLeading)?.report.term;
      const position = storedPosition({ ...record, term: this.note.term }, plan.ordinal, storedData(observed));
      const isNeeded = !props.isChosen() && !this.isInherited(this.note.term, position, next);
      const mayCopy = isNeeded || (!props.isChosen() && (await hasRoom(props.dataDir, 1)));
      await held
        .writeNote(this.note)
        .then(() => held.hold(mayCopy))
        .catch((error: Error) => isNeeded && explainWait(error));
      return result;
    });
  }

  /** Guards the write of a record. A running server follows the record's master once that write has succeeded. */
  async beforeRecord({ term, joinedWith }: EpochRecord): Promise<void> {
    const { held, props } = this;
    const observed = props.observed();
    const { plan, epochRecord: before } = observed;
    if (!plan.persistent || !before || term === before.term || (term.master ?? plan.ordinal) === plan.ordinal) return;
    if (!joinedWith || joinedWith.position.epoch === 0) return;
    const { position } = joinedWith;
    if (position.stream && !this.isInherited(before.term, position, withAncestry(observed, term)))
      await this.holdAllWrites();
    else if ((await held.currentVersion()) !== (await held.heldVersion())) await this.refresh();
  }

  /** Catches up with a rewrite or a resync since the last check. If that fails, the earlier files stay held. */
  async refresh(): Promise<void> {
    await Promise.allSettled([this.inTurn(() => this.holdCurrentFiles())]);
  }

  /** Guards the flag that makes loadable files count as no data, because they are from another topology. */
  async beforeDiscard(): Promise<void> {
    const observed = this.props.observed();
    if (!hasData(observed)) return;
    const name = `replaced-in-epoch-${observed.epochRecord?.promised.epoch}`;
    const folder = await keepFiles(this.props.dataDir, name).catch(explainWait);
    if (folder) this.props.log(event('files-kept', { folder }));
  }

  /** Guards the connection of the head to a feeder, which may send any data. */
  async beforeImport(): Promise<void> {
    const { server, observed } = this.props;
    const { plan, incarnation } = observed();
    // If the files of the last import are not complete yet, the earlier ones are still held.
    if (plan.persistent && hasStableFiles(await server.info())) await this.holdAllWrites();
    if (observed().incarnation?.pending !== incarnation?.pending) throw new Error("the feeder's order has timed out");
  }

  /** Labels the current data as expendable, because a user has asked to replace it, and has kept or declined a dump. */
  allowReplacement(): void {
    const info = runningInfo(this.props.observed());
    this.discardedId = (info?.streamOffset === undefined && this.note?.stream?.id) || info?.replicationId;
  }

  /** Keeps replaced files, holds the current ones, and labels or deletes copies. Call this after each decision. */
  review(): void {
    const observed = this.props.observed();
    const { now, plan, epochRecord: record } = observed;
    if (!plan.persistent || !record) return;
    if (now >= this.copiesDueAt && !this.isCheckingCopies) void this.checkCopies(now);
    const info = runningInfo(observed);
    if (info?.syncing && this.note) this.note = { ...this.note, expectsSync: true };
    if (this.holding || !info || !hasStableFiles(info)) return;
    const { replicationId: id, streamOffset: offset = 0 } = info;
    const data = [
      observed.server.run,
      record.term.epoch,
      id,
      info.keys === 0,
      observed.incarnation?.record?.load?.state,
    ];
    const files = [info.role, info.linkUp, info.rewriting, info.fileWrites, observed.incarnation?.record?.id];
    const state = [...data, ...files, this.discardedId].join();
    if (state === this.checked?.state && now < this.checked.dueAt) {
      const { note } = this;
      if (note?.stream?.id === id && offset > note.stream.offset)
        this.note = { ...note, stream: { ...note.stream, offset } };
      return;
    }
    this.checked = { state, dueAt: now + FILE_CHECK_MS };
    // A failure leaves the earlier files held until the next check, and the volume's conditions report its cause.
    this.inTurn(() => this.holdCurrentFiles(info)).catch(() => {
      this.checked = { state, dueAt: now + FAILED_CHECK_RETRY_MS };
    });
  }

  /** Holds files with all writes of a server that receives none, even if that takes a snapshot or a copy. */
  private holdAllWrites(): Promise<void> {
    const { held, props } = this;
    return this.inTurn(async () => {
      await this.holdCurrentFiles();
      if (!this.note || this.note.isExpendable) return;
      if (props.snapshots) await props.server.save().then(() => this.holdCurrentFiles());
      if (!(await held.areComplete())) await held.hold(true);
    }).catch(explainWait);
  }

  /**
   * Keeps any files that a sync has replaced, and holds the current ones.
   *
   * **Invariant: the note never describes the data of a sync while the files from before that sync are held.** Otherwise,
   * their replacement would pass for a rewrite.
   */
  private async holdCurrentFiles(lastInfo?: ServerInfo): Promise<void> {
    const { held, props } = this;
    const version = await held.currentVersion();
    const isNew = version !== (await held.heldVersion());
    // Only an INFO from after a change of the files shows whose data they have.
    const info = isNew || !lastInfo ? await props.server.info() : lastInfo;
    const observed = props.observed();
    const record = observed.epochRecord;
    if (!record || !hasStableFiles(info)) throw new Error('the server has not written its data to disk yet');
    if (info.role === 'replica' && info.streamOffset === undefined && !this.note && !hasData(observed)) return;
    this.note ??= held.readNote();
    const areReplaced = isNew && (await held.areReplaced());
    if ((await held.currentVersion()) !== version || (!areReplaced && this.awaitsSyncedFiles(info)))
      throw new Error('the server is rewriting its files');
    if (areReplaced) await (this.note && isRewrite(this.note, info) ? held.release() : this.keepHeld());
    if (isNew) await held.hold(false, version);
    const described = describeMemory(observed, record, info, this.note);
    this.note =
      described.stream && described.stream.id === this.discardedId ? { ...described, isExpendable: true } : described;
    const textOf = (note?: DataNote) => JSON.stringify(note, (key, value) => (key === 'offset' ? 0 : value));
    if (textOf(this.note) !== textOf(held.readNote())) await held.writeNote(this.note);
  }

  /** Whether the server has had a full sync, and a rewrite or a conversion to snapshots has yet to replace the held AOF. */
  private awaitsSyncedFiles(info: ServerInfo): boolean {
    const { held, note, props } = this;
    return (info.rewriting || props.snapshots) && !!note && hasOtherStream(note, info) && held.isAof;
  }

  /** Whether the current file is a snapshot of the data of `note`, such as the one that a server saves when it exits. */
  private async isLastSnapshotOf(note: DataNote | undefined): Promise<boolean> {
    const source = await newestSource(this.props.dataDir);
    if (source?.format !== 'snapshot' || !this.props.snapshots || !note || note.expectsSync) return false;
    const { replicationId, offset } = (await checkData(source, '')).snapshot ?? {};
    return continuesStream(note, { replicationId, streamOffset: offset });
  }

  private async keepHeld(): Promise<void> {
    const { held, note, props } = this;
    // Without its latest offset, a copy could be labelled as covered. A full volume must not prevent the copy.
    if (note) await Promise.allSettled([held.writeNote(note)]);
    await held.keep(`uncompared-in-epoch-${props.observed().epochRecord?.term.epoch}`);
    this.note = undefined;
    this.copiesDueAt = 0;
  }

  private async checkCopies(now: number): Promise<void> {
    const { dataDir } = this.props;
    this.isCheckingCopies = true;
    this.copiesDueAt = Infinity;
    const check = async () => {
      const hasCovered = await deleteCoveredCopies(dataDir, this.props.log);
      const uncompared = (await disk.readdir(join(dataDir, 'redis'))).filter((name) => hasLabel(name, 'uncompared'));
      for (const name of uncompared) await this.label(name);
      return hasCovered || uncompared.length > 0;
    };
    // A failure is retried, and the volume's conditions report its cause.
    if (await check().catch(() => true)) this.copiesDueAt = Math.min(this.copiesDueAt, now + COPY_CHECK_MS);
    this.isCheckingCopies = false;
  }

  /** Labels a copy, unless the server has no current data yet, or its master has not reported. */
  private async label(name: string): Promise<void> {
    const { dataDir, server, log } = this.props;
    const observed = this.props.observed();
    const record = observed.epochRecord;
    const next = record && withAncestry(observed, record.term);
    if (!next || !runningInfo(observed)) return;
    const info = await server.info();
    if (!hasCurrentData(observed, record, info)) return;
    const path = join(dataDir, 'redis', name);
    const note = parseChecked(readIfExists(join(path, NOTE_FILE))) as DataNote | undefined;
    const end = await checkData(sourceIn(path), '', note?.incarnation);
    const covered = note && end.fault === undefined && isCovered(observed, next, info, note, end);
    const folder = await renameCopy(dataDir, name, `${covered ? 'covered' : 'replaced'}-in-epoch-${next.epoch}`);
    log(event(covered ? 'files-covered' : 'files-kept', { folder }));
  }

  private isInherited(term: Term, position: Position, next: Term | undefined): boolean {
    const neededOffset = this.props.observed().plan.isDurable && position.wasMaster ? 0 : undefined;
    return next !== undefined && isInherited({ term, position, neededOffset }, next);
  }

  private inTurn<Result>(job: () => Promise<Result>): Promise<Result> {
    const result = Promise.resolve(this.holding).then(job);
    const turn = Promise.allSettled([result]).then(() => {
      if (this.holding === turn) this.holding = undefined;
    });
    this.holding = turn;
    return result;
  }
}

/** Whether the server's files belong to the data in its memory. */
function hasStableFiles({ loading, isOnDisk }: ServerInfo): boolean {
  return !loading && isOnDisk === true;
}

function explainWait({ message }: Error): never {
  throw new Error(`the server waits, because its data files cannot be kept before a sync: ${message}`);
}

import { basename, join } from 'node:path';
import { type HeldData, isInherited } from '../protocol/ancestry.js';
import { storedPosition } from '../protocol/local-position.js';
import type { EpochRecord, Term } from '../protocol/state.js';
import { type AgentEvent, event } from '../state/events.js';
import type { ObservedState, ServerInfo } from '../state/observed-state.js';
import { storedData } from '../state/position.js';
import { isWritable } from '../state/reports.js';
import { runningInfo } from '../state/views.js';
import { checkData, type DataSource, SNAPSHOT } from './data-files.js';
import {
  type DataNote,
  describeData,
  judgeAfterExit,
  judgeReplacement,
  type ReplacementVerdict,
} from './decide/replacement.js';
import { HeldFiles } from './held-files.js';
import { deleteCopy, keepFiles } from './kept-copies.js';

/** The interval between two checks for replaced files while INFO shows no change. An idle agent leaves the disk alone. */
const FILE_CHECK_MS = 60_000;
const FAILED_CHECK_RETRY_MS = 500;

/** A copy that is deleted if a master of at least `minEpoch` turns out to have its data. */
interface Precaution {
  readonly data: HeldData;
  readonly minEpoch?: number;
}

export interface DataGuardProps {
  readonly dataDir: string;
  /** Whether the data is persisted as snapshots, which lack the latest writes. */
  readonly snapshots: boolean;
  readonly server: { info(): Promise<ServerInfo>; save(): Promise<void> };
  observed(): ObservedState;
  log(event: AgentEvent): void;
  /** Runs a job after all earlier writes to the volume. */
  enqueue(job: () => Promise<void>): void;
  /** Returns whether the server is about to become the master. */
  isChosen(): boolean;
}

/**
 * Guards the data files against full syncs.
 *
 * **Invariant: data files are deleted only if the data that replaces them provably includes theirs.**
 *
 * The `before…` methods guard the steps of the agent, and reject if the step must wait. A sync that the agent has not
 * ordered finds the files already held (see held-files.ts), and `review()` judges it afterwards.
 */
export class DataGuard {
  /** The copies that await a master's report, by folder. */
  private readonly precautions = new Map<string, Precaution>();
  private readonly held: HeldFiles;
  /** The description of the held files. Its offset is newer than the one on the volume. */
  private note?: DataNote;
  /** The replication ID of the data that a user has asked to replace. */
  private discardedId?: string;
  /** Whether files may be held, possibly by an earlier agent process. */
  private mayHold = true;
  private checked?: { readonly state: string; readonly dueAt: number };
  /** The work on the held files. It bypasses the volume's queue, so that it never delays an election. */
  private holding?: Promise<unknown>;

  constructor(private readonly props: DataGuardProps) {
    this.held = new HeldFiles(props.dataDir);
  }

  /** Guards the start of the server. From then on, a Sentinel can make the server sync. */
  async beforeStart(): Promise<void> {
    const { epochRecord: record, plan, server } = this.props.observed();
    // A start can be ordered twice.
    if (server.state === 'running') return;
    await this.inTurn(async () => {
      const old = this.held.readNote();
      if (await this.held.areReplaced())
        await this.applyVerdict(record && old ? judgeAfterExit(record, plan.ordinal, old) : 'keep', old);
      await this.held.release();
      this.note = undefined;
    });
    const data = this.storedData();
    if (data && !this.props.isChosen()) await this.protect(data, this.reportedTerm({ data }));
  }

  /** Guards the write of a record. The server follows the record's master only once that write has succeeded. */
  async beforeRecord({ term, joinedWith }: EpochRecord): Promise<void> {
    const { plan, epochRecord: before, server } = this.props.observed();
    if (!before || term === before.term || (term.master ?? plan.ordinal) === plan.ordinal) return;
    const running = joinedWith && { term: before.term, position: joinedWith.position };
    const data = server.state === 'running' ? running : this.storedData();
    if (data) await this.protect(data, term.ancestry ? term : this.reportedTerm({ data, minEpoch: term.epoch }));
  }

  /** Guards the flag that makes loadable files count as no data, because they are from another topology. */
  async beforeDiscard(): Promise<void> {
    const data = this.storedData();
    if (data?.position.epoch) this.confirm(await this.keep());
  }

  /** Guards the connection of the head to a feeder, which may send any data. */
  async beforeImport(): Promise<void> {
    const { server, snapshots, observed } = this.props;
    const { plan, incarnation } = observed();
    const order = incarnation?.pending;
    if (!plan.persistent) return;
    await this.inTurn(async () => {
      const info = await server.info();
      // The files of the last import are not complete yet, so the earlier ones are still held.
      if (!hasStableFiles(info) || (await this.holdCurrentFiles(info)).isExpendable || !snapshots) return;
      await server.save();
      await this.holdCurrentFiles(await server.info());
    }).catch(explainWait);
    if (observed().incarnation?.pending !== order) throw new Error("the feeder's order has timed out");
  }

  /** Lets a feeder replace the current data, because a user has asked for that, and has kept or declined a dump. */
  allowReplacement(): void {
    const observed = this.props.observed();
    const [info, record] = [runningInfo(observed), observed.epochRecord];
    this.discardedId = record && info && describeData(observed, record, info).id;
  }

  /** Judges replaced files, and confirms or deletes the copies that were kept as a precaution. */
  review(): void {
    this.reviewHeldFiles();
    for (const [folder, precaution] of this.precautions) {
      const term = this.reportedTerm(precaution);
      if (!term) continue;
      if (!isInherited(precaution.data, term)) this.confirm();
      else
        this.props.enqueue(async () => {
          // A step that was queued earlier may have come to rely on the copy.
          if (this.precautions.delete(folder)) await deleteCopy(this.props.dataDir, basename(folder));
        });
    }
  }

  private reviewHeldFiles(): void {
    const observed = this.props.observed();
    const { now, plan, epochRecord: record } = observed;
    const info = runningInfo(observed);
    if (this.holding || !plan.persistent || !record || !info || !hasStableFiles(info)) return;
    const { id, offset, awaitsSync, isExpendable } = describeData(observed, record, info, this.note);
    const data = [observed.server.run, record.term.epoch, id, awaitsSync, isExpendable, this.discardedId];
    const state = [...data, info.rewriting, info.fileWrites, info.linkUp, isExposed(observed)].join();
    if (state === this.checked?.state && now < this.checked.dueAt) {
      if (this.note?.id === id && offset > this.note.offset) this.note = { ...this.note, offset };
      return;
    }
    this.checked = { state, dueAt: now + FILE_CHECK_MS };
    if (!isExposed(observed) && !this.mayHold) return;
    // A failure leaves the earlier files held until the next check, and the volume's conditions report its cause.
    this.inTurn(() => this.holdCurrentFiles(info)).catch(() => {
      this.checked = { state, dueAt: now + FAILED_CHECK_RETRY_MS };
    });
  }

  /** Judges any replaced files, and holds the current ones. Returns the description of the server's data. */
  private async holdCurrentFiles(lastInfo: ServerInfo): Promise<DataNote> {
    const { held, props } = this;
    const version = await held.currentVersion();
    const isNew = version !== (await held.heldVersion());
    // Only an INFO from after a change of the files shows whose data they have.
    const info = isNew ? await props.server.info() : lastInfo;
    const observed = props.observed();
    const record = observed.epochRecord;
    if (!record || !hasStableFiles(info)) throw new Error('the server has not written its data to disk yet');
    const old = this.note ?? held.readNote();
    if (isNew && (await held.areReplaced())) {
      const verdict = old ? judgeReplacement(observed, record, info, old) : 'keep';
      if ((await held.currentVersion()) !== version) throw new Error('the server is rewriting its files');
      await this.applyVerdict(verdict, old, old && old.term.epoch + 1);
      await held.release();
    }
    const described = describeData(observed, record, info, old);
    const note = described.id === this.discardedId ? { ...described, isExpendable: true } : described;
    if (version === undefined || !isExposed(observed)) await held.release();
    else if (isNew) await held.hold(version, note);
    else if (JSON.stringify({ ...note, offset: old?.offset }) !== JSON.stringify(old)) await held.writeNote(note);
    this.note = note;
    this.mayHold = held.source !== undefined;
    return note;
  }

  /** Keeps the held files, unless the verdict or a master of at least `minEpoch` makes that unnecessary. */
  private async applyVerdict(verdict: ReplacementVerdict, old: DataNote | undefined, minEpoch?: number): Promise<void> {
    const { source } = this.held;
    const observed = this.props.observed();
    const { epochRecord: record, plan, incarnation } = observed;
    if (!source || verdict === 'release') return;
    if (verdict === 'keep' || !old || !record) return this.confirm(await this.keep(undefined, source));
    const { position } = await checkData(source, '', incarnation?.record?.id);
    const stored = storedData({ ...observed, data: { there: true, position } });
    const data = { term: old.term, position: storedPosition({ ...record, term: old.term }, plan.ordinal, stored) };
    await this.protect(data, this.reportedTerm({ data, minEpoch }), { source, minEpoch });
  }

  /** @param term the term of the master whose data replaces `data`, or undefined if no agent has reported it yet */
  private async protect(
    data: HeldData,
    term: Term | undefined,
    { source, minEpoch }: { readonly source?: DataSource; readonly minEpoch?: number } = {},
  ): Promise<void> {
    const { persistent } = this.props.observed().plan;
    if (!persistent || data.position.epoch === 0 || (term && isInherited(data, term))) return;
    const folder = await this.keep(term, data.position.stream ? await this.saveMemory() : source);
    if (term) this.confirm(folder);
    else if (folder) this.precautions.set(folder, { data, minEpoch });
  }

  /** Returns a new snapshot if the files of the running server lack some of the data in its memory. */
  private async saveMemory(): Promise<DataSource | undefined> {
    const { dataDir, snapshots, server, observed } = this.props;
    if (!snapshots && runningInfo(observed())?.isOnDisk) return undefined;
    await server.save().catch(explainWait);
    return { format: 'snapshot', path: join(dataDir, 'redis', SNAPSHOT) };
  }

  private keep(term?: Term, source?: DataSource): Promise<string | undefined> {
    const epoch = term?.epoch ?? this.props.observed().epochRecord?.promised.epoch;
    return keepFiles(this.props.dataDir, `replaced-in-epoch-${epoch}`, source).catch(explainWait);
  }

  /** Logs a new copy, and makes the precautionary copies permanent, because one of them may have the same files. */
  private confirm(created?: string): void {
    for (const folder of [...this.precautions.keys(), created])
      if (folder) this.props.log(event('files-kept', { folder }));
    this.precautions.clear();
  }

  private inTurn<Result>(job: () => Promise<Result>): Promise<Result> {
    const result = Promise.resolve(this.holding).then(job);
    const turn = Promise.allSettled([result]).then(() => {
      if (this.holding === turn) this.holding = undefined;
    });
    this.holding = turn;
    return result;
  }

  private storedData(): HeldData | undefined {
    const observed = this.props.observed();
    const { epochRecord: record, plan } = observed;
    return record && { term: record.term, position: storedPosition(record, plan.ordinal, storedData(observed)) };
  }

  /** Returns the newest term that an agent has reported with its ancestry, unless that term is already superseded. */
  private reportedTerm({ data, minEpoch = 0 }: Precaution): Term | undefined {
    const { agents, epochRecord } = this.props.observed();
    const epoch = Math.max(minEpoch, epochRecord?.term.epoch ?? 0);
    const terms = [...agents.values()].map(({ report }) => report.term);
    const { lineage } = data.term;
    return terms
      .filter((term) => term.epoch >= epoch && term.master !== undefined)
      .filter((term) => term.ancestry || (term.epoch === data.term.epoch && term.lineage))
      .filter((term) => lineage === undefined || (term.lineage ?? lineage) === lineage)
      .sort((one, other) => other.epoch - one.epoch)[0];
  }
}

/** Whether a process other than the agent can start a full sync. In a writable `strict` topology, the ACL prevents that. */
function isExposed(observed: ObservedState): boolean {
  return !observed.plan.strict || !isWritable(observed);
}

/** Whether the server's files belong to the data in its memory. */
function hasStableFiles({ loading, isOnDisk }: ServerInfo): boolean {
  return !loading && isOnDisk === true;
}

function explainWait({ message }: Error): never {
  throw new Error(`the server waits, because its data files cannot be kept before a sync: ${message}`);
}

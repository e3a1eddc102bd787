import { basename } from 'node:path';
import { type HeldData, isInherited } from '../protocol/ancestry.js';
import { storedPosition } from '../protocol/local-position.js';
import type { EpochRecord, Term } from '../protocol/state.js';
import { type AgentEvent, event } from '../state/events.js';
import type { ObservedState } from '../state/observed-state.js';
import { storedData } from '../state/position.js';
import { runningInfo } from '../state/views.js';
import { deleteCopy, keepFiles } from './kept-copies.js';

/**
 * Guards each step after which a sync from another server may replace the data files. Each method rejects if the step
 * must wait.
 *
 * **Invariant: a server follows a master only if that master has the server's data, or the files have been kept.**
 *
 * If the master's agent has not reported yet, the files are kept as a precaution. That copy is deleted once the report
 * shows that it is not needed.
 */
export class DataGuard {
  private precaution?: { readonly folder: string; readonly data: HeldData };

  /**
   * @param enqueue runs a job after all earlier writes to the volume
   * @param isChosen returns whether the server is about to become the master
   */
  constructor(
    private readonly dataDir: string,
    private readonly observed: () => ObservedState,
    private readonly log: (event: AgentEvent) => void,
    private readonly enqueue: (job: () => Promise<void>) => void,
    private readonly isChosen: () => boolean,
  ) {}

  /** Guards the start of the server. From then on, a Sentinel can make the server sync. */
  async beforeStart(): Promise<void> {
    const data = this.storedData();
    if (data && !this.isChosen()) await this.protect(data, this.reportedTerm(data));
  }

  /** Guards the write of a record. The server follows the record's master only once that write has succeeded. */
  async beforeRecord({ term, joinedWith }: EpochRecord): Promise<void> {
    const observed = this.observed();
    const { plan, epochRecord: before, server } = observed;
    if (!before || term === before.term || (term.master ?? plan.ordinal) === plan.ordinal) return;
    const running = joinedWith && { term: before.term, position: joinedWith.position };
    const data = server.state === 'running' ? running : this.storedData();
    if (!data) return;
    const protection = this.protect(data, term.ancestry ? term : this.reportedTerm(data, term.epoch));
    // A master that the Sentinels have replaced would keep accepting writes if it waited.
    await (runningInfo(observed)?.role === 'master' ? Promise.allSettled([protection]) : protection);
  }

  /** Guards the flag that makes loadable files count as no data, because they are from another topology. */
  async beforeDiscard(): Promise<void> {
    if (this.storedData()?.position.epoch) this.report(await this.keep(undefined));
  }

  /** Confirms or deletes the copy that was kept as a precaution, once a master's agent has reported. */
  review(): void {
    const term = this.precaution && this.reportedTerm(this.precaution.data);
    if (!this.precaution || !term) return;
    const { folder, data } = this.precaution;
    if (!isInherited(data, term)) {
      this.report(undefined);
      return;
    }
    this.enqueue(async () => {
      // A step that was queued earlier may have come to rely on the copy.
      if (this.precaution?.folder !== folder) return;
      this.precaution = undefined;
      await deleteCopy(this.dataDir, basename(folder));
    });
  }

  private async protect(data: HeldData, term: Term | undefined): Promise<void> {
    if (!this.observed().plan.persistent || data.position.epoch === 0 || (term && isInherited(data, term))) return;
    const folder = await this.keep(term);
    if (term) this.report(folder);
    else if (folder) {
      this.report(undefined);
      this.precaution = { folder, data };
    }
  }

  private keep(term: Term | undefined): Promise<string | undefined> {
    const epoch = term?.epoch ?? this.observed().epochRecord?.promised.epoch;
    return keepFiles(this.dataDir, `replaced-in-epoch-${epoch}`).catch(({ message }: Error) => {
      throw new Error(`the server waits, because its data files cannot be kept before a sync: ${message}`);
    });
  }

  /** Logs a new copy, and makes any precautionary copy permanent. */
  private report(created: string | undefined): void {
    for (const folder of [this.precaution?.folder, created]) if (folder) this.log(event('files-kept', { folder }));
    this.precaution = undefined;
  }

  private storedData(): HeldData | undefined {
    const observed = this.observed();
    const { epochRecord: record, plan } = observed;
    return record && { term: record.term, position: storedPosition(record, plan.ordinal, storedData(observed)) };
  }

  /** Returns the newest term that an agent has reported with its ancestry, unless that term is already superseded. */
  private reportedTerm(data: HeldData, minEpoch = 0): Term | undefined {
    const { agents, epochRecord } = this.observed();
    const epoch = Math.max(minEpoch, epochRecord?.term.epoch ?? 0);
    const terms = [...agents.values()].map(({ report }) => report.term);
    const { lineage } = data.term;
    return terms
      .filter((term) => term.epoch >= epoch && (term.ancestry || (term.epoch === data.term.epoch && term.lineage)))
      .filter((term) => lineage === undefined || (term.lineage ?? lineage) === lineage)
      .sort((one, other) => other.epoch - one.epoch)[0];
  }
}

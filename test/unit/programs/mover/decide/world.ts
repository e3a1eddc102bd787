import type { IncarnationStatus } from '../../../../../src/contract/receiving.js';
import { type Migration, newestWriter, promoted } from '../../../../../src/contract/writer.js';
import type { CutoverStep, StepResult } from '../../../../../src/programs/mover/decide/cutover.js';
import type { ResolvedOwnership } from '../../../../../src/programs/mover/decide/ownership.js';
import { type Agents, WriterStore } from '../../../../../src/programs/mover/writer-store.js';
import type { UnsignedOrder } from '../../../../../src/programs/replication/receiving-topology.js';

class ModelServer {
  readonly data: number[] = [];
  isUp = true;
  isPaused = false;

  constructor(public isFenced: boolean) {}

  /** Throws if the server is down. */
  get reached(): this {
    if (!this.isUp) throw new Error('down');
    return this;
  }
}

/** Three agents that use nonces and copy records as the real ones do. Agent 0 shares the fate of the target. */
class ModelAgents implements Agents {
  readonly statuses: IncarnationStatus[];
  /** The agents that orders reach. Orders to the others are held back until `deliverLate()`. */
  reachable = [0, 1, 2];
  isCopying = true;
  private readonly late: (() => void)[] = [];

  constructor(
    phase: 'receiving' | 'active',
    private readonly target: ModelServer,
  ) {
    this.statuses = [0, 1, 2].map(() => ({ version: 1, id: 'id', phase, head: 0, nonce: '' }));
  }

  async status(ordinal = 0): Promise<IncarnationStatus> {
    if (ordinal === 0 && !this.target.isUp) throw new Error('down');
    const status = this.statuses[ordinal] as IncarnationStatus;
    const writer = newestWriter(this.statuses.slice(this.target.isUp ? 0 : 1));
    if (!this.isCopying || !writer || writer.version <= (status.writer?.version ?? 0)) return this.withPhase(status);
    this.statuses[ordinal] = { ...status, writer };
    return this.status(ordinal);
  }

  private withPhase(status: IncarnationStatus): IncarnationStatus {
    return status.writer ? { ...status, phase: status.writer.role === 'active' ? 'active' : 'receiving' } : status;
  }

  async order(ordinal: number, { nonce }: IncarnationStatus, order: UnsignedOrder): Promise<IncarnationStatus> {
    const execute = () => {
      const status = this.statuses[ordinal] as IncarnationStatus;
      if (status.nonce !== nonce) return false;
      this.statuses[ordinal] = {
        ...status,
        nonce: `${nonce}+`,
        ...(order.order === 'writer' && { writer: order.writer }),
      };
      if (order.order !== 'promote') return true;
      const writer = status.writer && promoted(status.writer);
      for (const [index, one] of this.statuses.entries()) this.statuses[index] = { ...one, phase: 'active', writer };
      this.target.isFenced = false;
      return true;
    };
    if (!this.reachable.includes(ordinal)) this.late.push(execute);
    else if (execute()) return this.status(ordinal);
    throw new Error('no reply');
  }

  deliverLate(): void {
    for (const execute of this.late.splice(0)) execute();
  }
}

/** A source, a target and an application that writes to whichever side accepts it. The store is the real one. */
export class World {
  readonly source = new ModelServer(false);
  readonly target = new ModelServer(true);
  readonly agents: ModelAgents;
  readonly store: WriterStore;
  readonly acknowledged: number[] = [];
  hadTwoWriters = false;
  hasCheckpoint = false;
  private ownership?: ResolvedOwnership;

  constructor(direction: Migration['direction']) {
    this.agents = new ModelAgents(direction === 'from' ? 'receiving' : 'active', this.target);
    this.store = new WriterStore(this.agents, 3, { direction, external: 'redis' });
  }

  get writers(): ModelServer[] {
    return [this.source, this.target].filter(({ isUp, isFenced, isPaused }) => isUp && !isFenced && !isPaused);
  }

  write(): void {
    this.hadTwoWriters ||= this.writers.length > 1;
    for (const { data } of this.writers) data.push(this.acknowledged.push(this.acknowledged.length + 1));
  }

  /** What a mover knows when it starts. */
  async read(): Promise<ResolvedOwnership> {
    this.ownership = (await this.store.read()) as ResolvedOwnership;
    return this.ownership;
  }

  async perform(step: CutoverStep): Promise<StepResult> {
    try {
      const before = this.ownership as ResolvedOwnership;
      if (step !== 'resolve') await this.act(step, before);
      if (step !== 'resolve') return { result: 'succeeded' };
      this.ownership = await this.store.resolve();
      return { result: 'resolved', isCommitted: this.ownership.isReceiving !== before.isReceiving };
    } catch (error) {
      return { result: 'failed', reason: (error as Error).message };
    }
  }

  private async act(step: Exclude<CutoverStep, 'resolve'>, ownership: ResolvedOwnership): Promise<void> {
    const { source, target, store } = this;
    const copy = () => target.reached.data.splice(0, Number.POSITIVE_INFINITY, ...source.reached.data);
    const actions = {
      prepare: async () => Object.assign(this, { ownership: await store.begin(ownership) }),
      pause: () => Object.assign(source.reached, { isPaused: true }),
      drain: copy,
      fence: () => Object.assign(source.reached, { isFenced: true }),
      confirm: copy,
      checkpoint: () =>
        Object.assign(source.reached, { isPaused: false }) && Object.assign(this, { hasCheckpoint: true }),
      commit: () => store.commit(ownership, 0),
      open: () => Object.assign(target.reached, { isFenced: false }),
      undo: async () => {
        if (ownership.record.isPending) await store.cancel(ownership).catch(() => {});
        Object.assign(source.reached, { isFenced: false, isPaused: false });
      },
    };
    await actions[step]();
  }
}

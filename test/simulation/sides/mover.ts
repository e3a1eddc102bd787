import type { CutoverRequest, MigrationSide, MoverStatus } from '../../../src/contract/mover.js';
import { whyNotReplace } from '../../../src/contract/replacement.js';
import { hasCutOver, type Migration } from '../../../src/contract/writer.js';
import { type Attempt, Independent, statusOf } from '../../../src/programs/mover/attempt.js';
import { runCutover } from '../../../src/programs/mover/cutover-steps.js';
import {
  describeFencedWriter,
  describeForeignData,
  describeLostStream,
  describeOccupiedTarget,
  whyNotReceive,
} from '../../../src/programs/mover/decide/advice.js';
import {
  type CutoverStep,
  RECOVERY,
  type StepResult,
  startCutover,
} from '../../../src/programs/mover/decide/cutover.js';
import { committed, type ResolvedOwnership } from '../../../src/programs/mover/decide/ownership.js';
import { planSync } from '../../../src/programs/mover/decide/sync-plan.js';
import { type MoverOptions, Roles } from '../../../src/programs/mover/roles.js';
import { type Agents, WriterStore } from '../../../src/programs/mover/writer-store.js';
import { canResume, includesHistory } from '../../../src/redis/info.js';
import { changed, type Data, infoOf, keysOf } from './data.js';
import type { External } from './external.js';
import { Refused, type Side } from './surroundings.js';
import type { Topology } from './topology.js';

/** The replication IDs of both sides when the sync started. The sync ends when either of them changes. */
interface Session {
  readonly roles: Roles;
  readonly ids: readonly (string | undefined)[];
}

/** One life of a mover pod. It uses the real record store, the real order of a cutover's steps, and the real advice. */
export class Mover {
  isKilled = false;
  private readonly store: WriterStore;
  private readonly options: MoverOptions;
  private roles?: Roles;
  private session?: Session;
  private failure?: Error;
  private isWriterFenced = false;

  constructor(
    private readonly topology: Topology,
    private readonly server: External,
    readonly direction: Migration['direction'],
  ) {
    const migration = { direction, external: server.name };
    const agents: Agents = {
      status: async (ordinal = 0) => topology.statuses[ordinal] ?? Promise.reject(new Refused('No reply.')),
      order: async (ordinal, status, order) => topology.order(ordinal, order, status),
    };
    this.store = new WriterStore(agents, topology.pods.length, migration);
    this.options = { migration, sides: {}, topology } as unknown as MoverOptions;
  }

  get status(): MoverStatus {
    const { roles, isInSync } = this;
    const session = isInSync ? { sync: { refusals: [], offset: 0 }, follower: { isFenced: true } } : undefined;
    const status = statusOf({ roles, session, measured: { keys: 0, behind: 0 } } as unknown as Attempt, this.failure);
    const writer = roles?.writerName;
    if (writer && this.isWriterFenced) return { ...status, phase: 'no-writer', text: describeFencedWriter(writer) };
    return { ...status, writer };
  }

  /** Runs one attempt to sync, or one check of the running sync. */
  async step(isDiscarded = false, skipDump = false): Promise<void> {
    try {
      const roles = await this.recover();
      if (isDiscarded || !this.isInSync) {
        this.session = undefined;
        if (isDiscarded && roles.ownership.isReceiving) {
          const file = skipDump ? undefined : 'dump.rdb';
          this.topology.orderHead({ order: 'replace', keys: keysOf(this.external.data), file });
        }
        if (roles.ownership.isReceiving) this.startInbound(roles, isDiscarded);
        else this.startOutbound(roles, isDiscarded);
        this.session = { roles, ids: this.replicationIds };
      }
      this.forward();
      this.failure = undefined;
    } catch (error) {
      if (error instanceof TypeError) throw error;
      this.session = undefined;
      if (this.topology.link === this) this.topology.link = undefined;
      this.failure = error as Error;
    }
  }

  /** Passes new writes on to the copy. */
  forward(): void {
    const { topology, server, session } = this;
    if (!session || !this.isInSync) return;
    const { ownership, signer } = session.roles;
    if (ownership.isReceiving) topology.around.replace(topology, server.data);
    else if (!topology.data.writes.every((write) => server.data.writes.includes(write))) {
      const writes = [...new Set([...server.data.writes, ...topology.data.writes])];
      server.data = changed(server.data, { writes, checkpointValue: signer.encode(checkpointAt(topology.data)) });
    }
  }

  async discard(side: MigrationSide, skipDump: boolean): Promise<void> {
    if (!this.roles || side === this.roles.writerName) throw new Refused(`The ${side} cannot be discarded.`);
    const { topology, external } = this;
    const [kept, destroyed] = this.roles.ownership.isReceiving ? [external, topology] : [this.master, external];
    const summarize = ({ name, data }: Side) => ({ name, keys: data.writes.length });
    const refusal = whyNotReplace({ kept: summarize(kept), destroyed: summarize(destroyed) });
    if (refusal) throw new Refused(refusal);
    if (destroyed === external && !skipDump) topology.around.dump(external.data);
    await this.step(true, skipDump);
    if (this.failure) throw new Refused(this.failure.message);
  }

  /** @param before called before each step, to inject a fault */
  async cutOver({ to, force = false }: CutoverRequest, before: () => void): Promise<void> {
    const { roles, topology } = this;
    if (force && this.isWriterFenced && to === roles?.writerName) {
      this.external.fences.clear();
      this.isWriterFenced = false;
      return topology.around.count('a forced cutover reopens the external Redis');
    }
    if (!roles || this.isWriterFenced || to === roles.writerName) throw new Refused('There is nothing to cut over.');
    if (!this.isInSync && !force) throw new Refused(`The ${to} is not in sync.`);
    if (!this.isInSync) this.assertCompleteCopy(roles);
    const ownership = await this.store.read();
    if (ownership.kind !== 'known' || !isSameTerm(ownership, roles)) throw new Refused('The agents are not ready.');
    const steps = this.stepsOf(ownership);
    const { outcome } = await runCutover(startCutover(force), (step) => {
      before();
      return steps(step);
    });
    if (outcome === 'moved') topology.around.count(`a ${force ? 'forced ' : ''}cutover moves the writes to the ${to}`);
    this.roles = undefined;
    this.session = undefined;
  }

  private get external(): External {
    if (!this.server.isUp || this.topology.around.isPartitioned) throw new Refused('The external Redis is down.');
    return this.server;
  }

  private get master(): Topology {
    if (!this.topology.master) throw new Refused('The topology has no master.');
    return this.topology;
  }

  private get replicationIds(): Session['ids'] {
    return [this.topology, this.server].map(({ data }) => data.position?.replicationId);
  }

  private get isInSync(): boolean {
    const { session, topology, server } = this;
    if (!session || !server.isUp || topology.around.isPartitioned) return false;
    const isOpen = session.roles.ownership.isReceiving ? topology.link === this : topology.master !== undefined;
    return isOpen && this.replicationIds.every((id, side) => id === session.ids[side]);
  }

  private async recover(): Promise<Roles> {
    const ownership = await this.store.read();
    if (ownership.kind !== 'known' || !isSameTerm(ownership, this.roles)) this.roles = this.session = undefined;
    if (ownership.kind === 'independent') throw new Independent();
    if (ownership.kind === 'unknown') throw new Refused(ownership.reason);
    if (ownership.record.isPending) {
      const { outcome } = await runCutover(RECOVERY, this.stepsOf(ownership));
      if (outcome !== 'undecided') this.topology.around.count('the mover resolves an interrupted cutover');
      throw new Refused('A cutover was interrupted.');
    }
    this.roles = new Roles(this.options, ownership);
    this.isWriterFenced = false;
    this.open(this.roles);
    this.isWriterFenced = ownership.isReceiving && this.external.fences.size > 0;
    return this.roles;
  }

  private open({ ownership: { isReceiving, record }, signer }: Roles): void {
    const side = isReceiving ? this.external : this.master;
    if (isReceiving && record.migration.external === this.server.name) {
      this.external.fences.delete(record.migration.id);
      this.external.hasClients = true;
      this.external.hasTakenOver = hasCutOver(record);
    }
    this.topology.isFenced = false;
    if (signer.isOwn(side.data.checkpointValue)) side.data = changed(side.data, { checkpointValue: undefined });
  }

  private startInbound({ followerName: side }: Roles, isDiscarded: boolean): void {
    const { topology, external } = this;
    const load = topology.statuses[topology.head ?? -1]?.load;
    const { position } = topology.data;
    const sides = { side, keys: keysOf(topology.data), writerKeys: keysOf(external.data) };
    const refusal = whyNotReceive(sides, load, position ? [position] : [], infoOf(external.data, 'master'));
    if (refusal && !isDiscarded) throw new Refused(refusal);
    this.attach();
    const source = external.data.position?.replicationId ?? '';
    topology.orderHead({ order: 'record', load: { source, state: 'loading' } });
    topology.load(external.data);
    external.wasCopied = true;
    topology.orderHead({ order: 'record', load: { source, state: 'complete' } });
  }

  private attach(): void {
    const { topology } = this;
    const source = topology.statuses[topology.head ?? -1]?.load?.source ?? 'unknown';
    topology.orderHead({ order: 'attach', host: 'mover', port: 1, source });
    topology.link = this;
  }

  private startOutbound({ ownership: { record }, signer, followerName: side }: Roles, isDiscarded: boolean): void {
    const { master, external } = this;
    const { data } = external;
    const sides = { side, keys: keysOf(data), writerKeys: keysOf(master.data) };
    const [checkpoint, isOwnCopy] = [signer.decode(data.checkpointValue), signer.isOwn(data.checkpointValue)];
    const isOrigin = data.position?.replicationId === record.migration.origin;
    const plan = planSync({ record, checkpoint, hasData: sides.keys > 0, isOwnCopy, isOrigin, isDiscarded });
    if (plan.shouldFence) external.fence(record.migration.id);
    if (plan.action === 'refuse')
      throw new Refused(plan.mayDiscard ? describeForeignData(sides, false) : describeOccupiedTarget(sides));
    const info = infoOf(master.data, 'master');
    if (plan.action === 'copy') {
      const copy = { writes: master.data.writes, checkpointValue: signer.encode(checkpointAt(master.data)) };
      master.around.replace(external, changed(data, copy));
    } else if (!canResume(info, plan.checkpoint.clean) || !includesHistory(info, plan.checkpoint.applied))
      throw new Refused(describeLostStream(sides, plan.checkpoint, info));
  }

  private assertCompleteCopy({ ownership, signer }: Roles): void {
    const { topology } = this;
    const isComplete = ownership.isReceiving
      ? topology.statuses[topology.head ?? -1]?.load?.state === 'complete'
      : signer.decode(this.external.data.checkpointValue) !== undefined;
    if (!isComplete) throw new Refused('The copy is not complete.');
    if (!ownership.isReceiving) return;
    if (!topology.data.position) throw new Refused("See 'Promote a topology by hand' in docs/migration.md.");
    this.attach();
  }

  /** Returns a function that performs the steps of one cutover. */
  private stepsOf(before: ResolvedOwnership): (step: CutoverStep) => Promise<StepResult> {
    const { topology, store, options } = this;
    const { isReceiving } = before;
    const after = new Roles(options, { ...before, record: committed(before.record), isReceiving: !isReceiving });
    const copy = isReceiving ? topology : this.server;
    let ownership = before;
    let position: Data['position'];
    const writerId = (isReceiving ? this.server : topology).data.position?.replicationId;
    const drain = () => {
      if (!this.isInSync) throw new Refused('The two sides are not in sync.');
      this.forward();
      if (topology.data.writes.length !== this.server.data.writes.length) throw new Refused('The key counts differ.');
    };
    const actions = {
      prepare: async () => {
        ownership = await store.begin(ownership);
      },
      pause: () => (isReceiving ? this.external : this.master),
      drain,
      fence: () => {
        if (isReceiving) this.external.fence(ownership.record.migration.id);
        else this.master.isFenced = true;
      },
      confirm: () => {
        drain();
        this.session = undefined;
        position = copy.data.position;
      },
      checkpoint: () => {
        const checkpointValue = after.signer.encode(checkpointAt({ ...copy.data, position }));
        if (isReceiving) this.external.data = changed(this.external.data, { checkpointValue });
      },
      commit: () => {
        this.session = undefined;
        const verified = position && { follows: position.replicationId, verifiedIn: writerId };
        return store.commit(ownership, (position ?? copy.data.position)?.offset ?? 0, verified);
      },
      open: () => {
        if (isReceiving) topology.step();
        this.open(after);
        const opened = isReceiving ? topology : this.server;
        opened.data = changed(opened.data, { checkpointValue: undefined });
      },
      undo: async () => {
        if (ownership.record.isPending) await store.cancel(ownership).catch(() => {});
        this.open(new Roles(options, ownership));
      },
    };
    return async (step) => {
      try {
        if (this.isKilled) throw new Refused('The mover was killed.');
        if (step !== 'resolve') await actions[step]();
        if (step !== 'resolve') return { result: 'succeeded' };
        ownership = await store.resolve();
        return { result: 'resolved', isCommitted: ownership.isReceiving !== isReceiving };
      } catch (error) {
        if (error instanceof TypeError) throw error;
        if (step !== 'resolve' && step !== 'undo') topology.around.log(`  ${step} fails: ${(error as Error).message}`);
        return { result: 'failed', reason: (error as Error).message };
      }
    };
  }
}

function checkpointAt({ position }: Data) {
  const applied = { replicationId: position?.replicationId ?? '', offset: position?.offset ?? 0, database: 0 };
  return { applied, clean: applied };
}

function isSameTerm({ id, record }: ResolvedOwnership, roles: Roles | undefined): boolean {
  return !record.isPending && id === roles?.ownership.id && record.term === roles.ownership.record.term;
}

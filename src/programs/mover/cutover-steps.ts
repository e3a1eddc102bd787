import type { CutoverRequest, MoverEvent } from '../../contract/mover.js';
import { query } from '../../redis/client.js';
import { hashesWithFieldTtls, type Info } from '../../redis/info.js';
import type { Logger } from '../runtime/log.js';
import { retry } from '../runtime/retry.js';
import { type Task, withTimeout } from '../runtime/task.js';
import { CHECKPOINT_KEY } from './checkpoint-signer.js';
import { type CutoverState, type CutoverStep, type FinishedCutover, next, type StepResult } from './decide/cutover.js';
import { committed, type ResolvedOwnership } from './decide/ownership.js';
import type { StreamPosition } from './decide/sync-plan.js';
import { pausingHold, type WriteHold, watchingHold } from './fence.js';
import { Roles } from './roles.js';
import { ServerConnection } from './side.js';
import type { SyncSession } from './sync/session.js';
import type { WriterStore } from './writer-store.js';

export interface CutoverContext {
  /** The side that accepts writes and the side that holds the copy, before the cutover. */
  readonly roles: Roles;
  readonly store: WriterStore;
  readonly request?: CutoverRequest;
  /**
   * The running sync. Undefined while an interrupted cutover is being recovered, or if a cutover is forced without a
   * working source.
   */
  readonly session?: SyncSession;
  /**
   * The replication offset at which to promote the topology if no sync is running, as in a forced cutover. It is the
   * offset that the topology's data has reached.
   */
  readonly offset?: number;
  /** The task that owns the cutover's connections, and closes them when the cutover has finished. */
  readonly connections: Task;
  readonly log: Logger<MoverEvent>;
}

/**
 * The timeout for the copy's replicas and append-only files to catch up, and for its Sentinels to start. A long wait
 * does no harm, because writes are not paused yet.
 */
const PREPARE_TIMEOUT_MS = 60_000;
const OPEN_TIMEOUT_MS = 15_000;

export class CutoverSteps {
  /** Whether the cutover has stopped the forwarding of writes to the copy. */
  isFrozen = false;
  private ownership: ResolvedOwnership;
  private prepared?: {
    readonly hold: WriteHold;
    readonly writer: ServerConnection;
    readonly follower: ServerConnection;
  };
  private servers: readonly ServerConnection[] = [];
  private position?: StreamPosition;
  /** The replication ID of the side that accepts writes before the cutover. */
  private writerId?: string;
  private keys?: number;
  private pausedAt?: number;

  constructor(private readonly context: CutoverContext) {
    this.ownership = context.roles.ownership;
  }

  async perform(step: CutoverStep): Promise<StepResult> {
    try {
      if (step === 'resolve') return { result: 'resolved', isCommitted: await this.resolve() };
      await this[step]();
      return { result: 'succeeded' };
    } catch (error) {
      return { result: 'failed', reason: (error as Error).message };
    }
  }

  private async prepare(): Promise<void> {
    const { store, request, log } = this.context;
    this.ownership = await store.begin(this.ownership);
    if (!request?.force) await store.awaitSentinels(this.ownership, PREPARE_TIMEOUT_MS);
    await this.connect().catch((error: Error) => {
      if (!request?.force) throw error;
      log({ event: 'warning', message: error.message });
    });
  }

  private async connect(): Promise<void> {
    const { roles, request, session, connections } = this.context;
    const servers = await roles.writer.servers();
    this.servers = servers.map((server) => connections.own(server));
    const [writer] = servers;
    const hold = request?.writersStopped ? watchingHold(writer) : pausingHold(servers, roles.fence);
    if (session) {
      await session.follower.prepare(session.sync);
      const problem = `The servers of the ${roles.followerName} are not in sync.`;
      await withTimeout(session.follower.verify(), PREPARE_TIMEOUT_MS, problem);
      await withTimeout(session.sync.catchUp(writer), PREPARE_TIMEOUT_MS, 'The copy did not catch up in time.');
    }
    await hold.prepare();
    this.writerId = (await writer.info('replication')).get('master_replid');
    const follower = connections.own(ServerConnection.at(session?.follower.endpoint ?? writer.endpoint));
    this.prepared = { hold, writer, follower };
  }

  private async pause(): Promise<void> {
    const { hold, writer } = this.connected;
    this.pausedAt = performance.now();
    await hold.pause();
    this.context.log({ event: 'writes-paused', message: `Writes are paused on ${writer.address}.` });
  }

  private async drain(): Promise<void> {
    const { hold, writer, follower } = this.connected;
    const { session } = this;
    const verify = async () => {
      await session.sync.catchUp(writer);
      // If two migrations start a cutover at the same time, at least one of them finds the ACL user of the other here.
      await Promise.all([hold.assertHeld(), this.context.roles.fence.assertNoOther(writer)]);
      if (session.sync.refusals.length > 0) throw new Error(session.sync.refusals[0]);
      await session.follower.verify();
      this.keys = await assertSameKeyCounts(writer, follower);
    };
    await withTimeout(
      verify(),
      hold.drainTimeoutMs,
      `The last writes did not arrive within ${hold.drainTimeoutMs} ms.`,
    );
  }

  private fence(): Promise<void> {
    return this.connected.hold.fence();
  }

  private async confirm(): Promise<void> {
    await this.drain();
    this.isFrozen = true;
    this.session.sync.freeze();
    this.position = await this.session.follower.position();
  }

  private async checkpoint(): Promise<void> {
    const { hold } = this.connected;
    const { position } = this;
    if (!position) throw new Error('The replication position of the copy is unknown.');
    await hold.disconnect();
    await hold.unpause();
    // A topology that takes over the copy needs no checkpoint, because it receives a full sync.
    if (!this.ownership.isReceiving) return;
    await query(
      hold.bypass,
      'SET',
      CHECKPOINT_KEY,
      this.rolesAfterCommit.signer.encode({ applied: position, clean: position }),
    );
  }

  private async commit(): Promise<void> {
    const { store, session, offset = 0 } = this.context;
    this.isFrozen = true;
    session?.sync.freeze();
    const position = this.position ?? (await session?.follower.position());
    const verified = this.position && { follows: this.position.replicationId, verifiedIn: this.writerId };
    await store.commit(this.ownership, position?.offset ?? offset, verified);
  }

  private async resolve(): Promise<boolean> {
    const resolved = await this.context.store.resolve();
    const isCommitted = resolved.isReceiving !== this.ownership.isReceiving;
    if (!isCommitted) this.ownership = resolved;
    return isCommitted;
  }

  private async open(): Promise<void> {
    const { writer, writerName, fence } = this.rolesAfterCommit;
    const open = async (master: ServerConnection) => {
      await fence.lift(master);
      // This write also proves that the master accepts writes.
      await master.ask('DEL', CHECKPOINT_KEY);
      return master.address;
    };
    const address = await retry(() => writer.onMaster(open), { delayMs: 5, timeoutMs: OPEN_TIMEOUT_MS });
    const pausedMs = Math.round(performance.now() - (this.pausedAt ?? performance.now()));
    const counted = this.position ? ` Both sides had ${this.keys} keys without a TTL.` : '';
    const paused = this.pausedAt === undefined ? '' : ` Writes were paused for ${pausedMs} ms.`;
    this.context.log({
      event: 'writes-moved',
      pausedMs,
      message: `The ${writerName} accepts writes at ${address}.${paused}${counted}`,
    });
    if (!this.position) await this.prepared?.hold.unpause().catch(() => {});
  }

  private async undo(): Promise<void> {
    const { roles, store } = this.context;
    const { ownership } = this;
    // If this fails, the cutover stays pending, and the mover resolves it later.
    const cancelled = ownership.record.isPending ? store.cancel(ownership).catch(() => {}) : undefined;
    const unpause = async (master: ServerConnection) => {
      await roles.fence.lift(master);
      // The pause expires by itself, and a managed service refuses the command.
      await master.ask('CLIENT', 'UNPAUSE').catch(() => {});
    };
    // If the master has died, one of these replicas will take over.
    const replicas = Promise.allSettled(this.servers.slice(1).map((server) => roles.fence.lift(server)));
    await roles.writer.onMaster(unpause).finally(() => Promise.all([cancelled, replicas]));
    await new Roles(roles.options, ownership).openWriter();
  }

  private get rolesAfterCommit(): Roles {
    const { record, isReceiving } = this.ownership;
    return new Roles(this.context.roles.options, {
      ...this.ownership,
      record: committed(record),
      isReceiving: !isReceiving,
    });
  }

  private get connected() {
    if (!this.prepared) throw new Error(`The ${this.context.roles.writerName} is not available.`);
    return this.prepared;
  }

  private get session(): SyncSession {
    if (!this.context.session) throw new Error('The two sides are not in sync.');
    return this.context.session;
  }
}

export async function runCutover(
  start: CutoverState,
  perform: (step: CutoverStep) => Promise<StepResult>,
): Promise<FinishedCutover> {
  let state = start;
  while (state.step !== 'finished') state = next(state, await perform(state.step));
  return state;
}

/**
 * Checks that both servers have the same number of keys in each database, and returns the total. Throws if they differ.
 * Keys with a TTL are not counted, because each master expires them at its own time.
 */
async function assertSameKeyCounts(writer: ServerConnection, follower: ServerConnection): Promise<number> {
  const [atWriter, atFollower] = await Promise.all([countKeys(writer), countKeys(follower)]);
  // A hash without a TTL can still expire, if all its fields have TTLs.
  const tolerance = Math.max(hashesWithFieldTtls(atWriter.info), hashesWithFieldTtls(atFollower.info));
  for (const database of new Set([...atWriter.counts.keys(), ...atFollower.counts.keys()])) {
    const [expected, found] = [atWriter.counts.get(database) ?? 0, atFollower.counts.get(database) ?? 0];
    if (Math.abs(expected - found) <= tolerance) continue;
    throw new Error(
      `In ${database}, the copy has ${found} keys without a TTL, but should have ${expected}. Run 'cdkrs cutover --check --compare all' to find the keys that differ.`,
    );
  }
  return [...atWriter.counts.values()].reduce((sum, count) => sum + count, 0);
}

async function countKeys(server: ServerConnection): Promise<{ info: Info; counts: Map<string, number> }> {
  const [info, checkpointTtl] = await Promise.all([server.info('keyspace'), server.ask('TTL', CHECKPOINT_KEY)]);
  const counts = new Map<string, number>();
  for (const [database, value] of info) {
    const [, keys = 0, expiring = 0] = /^keys=(\d+),expires=(\d+)/.exec(value) ?? [];
    counts.set(database, Number(keys) - Number(expiring) - (database === 'db0' && checkpointTtl === -1 ? 1 : 0));
  }
  return { info, counts };
}

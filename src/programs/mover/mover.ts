import type { CutoverRequest, MigrationSide, MoverEvent, MoverStatus } from '../../contract/mover.js';
import type { Replacement } from '../../contract/replacement.js';
import { hasCutOver } from '../../contract/writer.js';
import { NO_HEAD, prepareReplacement, ReceivingTopology } from '../replication/receiving-topology.js';
import type { Logger } from '../runtime/log.js';
import { Backoff } from '../runtime/retry.js';
import { Task } from '../runtime/task.js';
import { Attempt, type DiscardOptions, Independent, statusOf } from './attempt.js';
import { disconnectClients, disconnectFrom, disconnectWriters } from './clients.js';
import type { CompareExtent } from './compare.js';
import { type CutoverContext, CutoverSteps, runCutover } from './cutover-steps.js';
import { describeFencedWriter } from './decide/advice.js';
import { type CutoverState, RECOVERY, startCutover } from './decide/cutover.js';
import type { Ownership } from './decide/ownership.js';
import { assertReady, checkDiscard, defaultExtent, externalDump, inspect } from './preflight.js';
import { type MoverOptions, Roles } from './roles.js';
import { HeadConnector } from './sync/head-connector.js';
import { Inbound } from './sync/inbound.js';
import { hasCompleteCopy, startOutbound } from './sync/outbound.js';
import type { SyncSession } from './sync/session.js';
import { WriterStore } from './writer-store.js';

const MONITOR_INTERVAL_MS = 2000;

/** The error with which the mover stops a sync on purpose. The next attempt then starts without a delay. */
class Restart extends Error {}

/** Keeps one side of a migration in sync with the other, and moves the writes between them on request. */
export class Mover {
  private readonly store: WriterStore;
  private readonly head: HeadConnector;
  private readonly inbound: Inbound;
  private attempt = new Attempt();
  private nextAttempt = new Attempt();
  private failure?: Error;
  /** The side that accepts writes and the side that holds the copy, as last reported by the agents. */
  private roles?: Roles;
  /**
   * The current background operation that may change either side, such as starting a sync. A cutover waits until this
   * operation has finished.
   */
  private work: Promise<unknown> = Promise.resolve();
  /** The running cutover, if any. The mover does not restart the sync during a cutover. */
  private cutover?: Promise<unknown>;
  private disconnecting = new AbortController();
  private delay = new AbortController();
  private mayProbe = false;
  /** Whether the side that should accept writes was last found read-only. See `Roles.isWriterFenced`. */
  private isWriterFenced = false;
  /** The time at which a sync last stopped, as an ISO 8601 timestamp. */
  private lastSyncEnd?: string;
  private isStopped = false;

  constructor(
    private readonly options: MoverOptions,
    private readonly log: Logger<MoverEvent>,
  ) {
    const topology = new ReceivingTopology(options.topology);
    this.store = new WriterStore(topology, options.topology.agents.length, options.migration);
    this.head = new HeadConnector(options, topology, this.store);
    this.inbound = new Inbound(this.head);
  }

  get status(): MoverStatus {
    const status = statusOf(this.attempt, this.failure);
    const writer = this.roles?.writerName;
    if (writer && this.isWriterFenced) return { ...status, phase: 'no-writer', text: describeFencedWriter(writer) };
    return { ...status, writer };
  }

  async run(): Promise<void> {
    // A failed full sync is retried more slowly than a failed connection, because each full sync makes a server fork.
    const backoffs = { connecting: new Backoff(50, 1000), copying: new Backoff(1000, 60_000) };
    while (!this.isStopped) {
      const attempt = this.nextAttempt;
      this.attempt = attempt;
      this.nextAttempt = new Attempt();
      this.delay = new AbortController();
      attempt.task.spawn(this.follow(attempt));
      const reason = await attempt.task.ended;
      if (attempt.session) for (const backoff of Object.values(backoffs)) backoff.reset();
      const backoff = attempt.isCopying && !attempt.session ? backoffs.copying : backoffs.connecting;
      this.onEnded(attempt, reason);
      await this.work.catch(() => {});
      if (!(reason instanceof Restart)) await backoff.wait(this.delay.signal).catch(() => {});
      await this.idle();
    }
    this.head.close();
  }

  stop(): void {
    this.isStopped = true;
    this.disconnecting.abort();
    this.restart();
    this.head.close();
  }

  async idle(): Promise<void> {
    while (this.cutover) await this.cutover.catch(() => {});
  }

  async check(request: CutoverRequest, extent: CompareExtent | undefined, log: Logger<MoverEvent>): Promise<void> {
    this.mayProbe = true;
    this.delay.abort();
    const { roles, session } = this.inSync(request);
    log({ event: 'progress', message: this.status.text });
    await assertReady(roles, session, request);
    await inspect(roles, session, extent ?? defaultExtent(session, request), log);
  }

  /** Moves the writes to the other side. Throws if the cutover does not complete. */
  async cutOver(request: CutoverRequest, log: Logger<MoverEvent>): Promise<void> {
    if (this.cutover) throw new Error('Another cutover is running.');
    const isReopening = request.force && this.isWriterFenced && request.to === this.roles?.writerName;
    this.cutover = (isReopening ? this.reopen(log) : this.moveWrites(request, log)).finally(() => {
      this.cutover = undefined;
    });
    await this.cutover;
  }

  /** Returns the data of both sides. Throws if the data of `side` must not be replaced. */
  async checkDiscard(side: MigrationSide): Promise<Replacement> {
    const { roles } = this;
    if (!roles || this.cutover) throw new Error(this.status.text);
    if (side === roles.writerName) throw new Error(`The ${side} accepts writes, so its data cannot be discarded.`);
    return checkDiscard(roles, this.attempt.session ? 'now' : this.lastSyncEnd);
  }

  dumpExternal(): AsyncIterable<Buffer> {
    return externalDump(this.options.sides.external);
  }

  /** Replaces the data of `side` with a new copy. Resolves when copying has started. */
  async discard(side: MigrationSide, options: DiscardOptions = { report() {} }): Promise<void> {
    await this.checkDiscard(side);
    const attempt = new Attempt(options);
    this.nextAttempt = attempt;
    this.restart();
    await Promise.race([attempt.copyStarted, attempt.task.ended.then((reason) => Promise.reject(reason))]);
  }

  /** Disconnects all applications from the side that does not accept writes. */
  async disconnectClients(): Promise<void> {
    const { roles } = this;
    if (!roles || !hasCutOver(roles.ownership.record)) throw new Error('There has been no cutover.');
    await (roles.ownership.isReceiving ? disconnectFrom(roles.topologyServers()) : disconnectClients(roles.follower));
  }

  private async follow(attempt: Attempt): Promise<void> {
    const { task, discard } = attempt;
    const measure = setInterval(() => attempt.measure().catch(() => {}), MONITOR_INTERVAL_MS);
    task.own({ close: () => clearInterval(measure) });
    const start = async (): Promise<SyncSession> => {
      const roles = await this.recover();
      attempt.roles = roles;
      task.signal.throwIfAborted();
      if (roles.ownership.isReceiving && roles.ownership.head === undefined) throw new Error(NO_HEAD);
      if (discard) {
        // Either side may have changed since the user's request was checked.
        const { keys = 0 } = (await checkDiscard(roles)).kept;
        if (roles.ownership.isReceiving) await prepareReplacement(this.head.topology, { ...discard, keys });
      }
      const options = {
        task,
        isDiscarded: discard !== undefined,
        mayProbe: this.mayProbe,
        onCopying: () => attempt.onCopying(),
      };
      return roles.ownership.isReceiving ? this.inbound.start(roles, options) : startOutbound(roles, options);
    };
    const session = await this.track(start());
    task.signal.throwIfAborted();
    attempt.session = session;
    this.failure = undefined;
    this.log({ event: 'progress', message: this.status.text });
    for (;;) {
      await task.sleep(MONITOR_INTERVAL_MS);
      if (!this.cutover) await this.track(this.monitor(attempt, session));
    }
  }

  /**
   * Completes or undoes an interrupted cutover. Then restores the write permissions on the side that should accept
   * writes.
   */
  private async recover(): Promise<Roles> {
    const ownership = await this.store.read();
    if (!isSameWriterTerm(ownership, this.roles)) this.roles = undefined;
    if (ownership.kind === 'independent') throw new Independent();
    if (ownership.kind === 'unknown') throw new Error(ownership.reason);
    const roles = new Roles(this.options, ownership);
    if (ownership.record.isPending) {
      const { outcome, failure } = await this.runSteps(RECOVERY, { roles, log: this.log });
      throw outcome === 'undecided' ? new Error(`A cutover was interrupted. ${failure}`) : new Restart();
    }
    // Keep the roles even if the side that accepts writes is down, because a forced cutover needs them.
    await this.openWriter(roles).finally(() => {
      this.roles = roles;
    });
    return roles;
  }

  private async openWriter(roles: Roles): Promise<void> {
    await roles.openWriter();
    this.isWriterFenced = await roles.isWriterFenced().catch(() => false);
  }

  /** Makes the external Redis writable again after a cutover that the topology has no record of. */
  private async reopen(log: Logger<MoverEvent>): Promise<void> {
    const roles = await this.freshRoles(this.roles as Roles);
    await this.work.catch(() => {});
    await roles.liftOtherFences();
    this.isWriterFenced = false;
    log({ event: 'writes-moved', pausedMs: 0, message: `The ${roles.writerName} accepts writes.` });
  }

  private async monitor({ roles }: Attempt, session: SyncSession): Promise<void> {
    const ownership = await this.store.read();
    if (ownership.kind === 'unknown') return;
    if (ownership.kind === 'independent' || !isSameWriterTerm(ownership, roles)) throw new Restart();
    if (ownership.head !== undefined && ownership.head !== this.head.topology.headOrdinal) throw new Restart();
    // A replica that was unreachable when its write permissions were restored can become the master later.
    await this.openWriter(new Roles(this.options, ownership)).catch(() => {});
    await session.follower.monitor(session.sync);
  }

  private async moveWrites(request: CutoverRequest, log: Logger<MoverEvent>): Promise<void> {
    const { attempt } = this;
    const connections = new Task();
    try {
      const context =
        request.force && !attempt.session ? await this.withoutSession(request, connections) : this.inSync(request);
      await this.work.catch(() => {});
      if (context.session && !request.force) await assertReady(context.roles, context.session, request);
      const roles = await this.freshRoles(context.roles);
      this.disconnecting.abort();
      const start = startCutover(request.force === true);
      const { outcome, failure, isFrozen } = await this.runSteps(start, { ...context, roles, request, log });
      if (outcome !== 'aborted') this.roles = undefined;
      if (outcome !== 'aborted' || isFrozen) this.restart();
      // Errors from a connection or a server do not end with a period.
      const cause = failure?.replace(/(?<![.?])$/, '.');
      if (outcome === 'aborted') throw new Error(`${cause} The cutover was undone.`);
      if (outcome === 'undecided') throw new Error(`${cause} The mover will complete or undo the cutover.`);
      if (failure !== undefined && request.force)
        log({ event: 'warning', message: `${cause} The last writes may be missing.` });
      this.disconnecting = new AbortController();
      void disconnectWriters(roles.writer, this.disconnecting.signal);
    } finally {
      connections.stop();
    }
  }

  /**
   * Asks the agents again which side accepts writes, and throws if that has changed.
   *
   * Use the result instead of `before`. It has the current version number of the agents' record, which increases with
   * each aborted cutover.
   */
  private async freshRoles(before: Roles): Promise<Roles> {
    const ownership = await this.store.read();
    const lacksHead = ownership.kind === 'known' && ownership.isReceiving && ownership.head === undefined;
    if (ownership.kind !== 'known' || lacksHead || !isSameWriterTerm(ownership, before))
      throw new Error("The topology's agents are not ready for a cutover. Try again.");
    return new Roles(this.options, ownership);
  }

  /** Prepares a forced cutover when no sync is running. The copy may be out of date, but must be complete. */
  private async withoutSession(
    request: CutoverRequest,
    task: Task,
  ): Promise<Pick<CutoverContext, 'roles' | 'session' | 'offset'>> {
    if (this.attempt.isCopying) {
      throw new Error(
        'The copy is not complete. See docs/migration.md#promote-a-topology-by-hand if the source is lost.',
      );
    }
    this.restart();
    await this.work.catch(() => {});
    const roles = this.rolesFor(request);
    if (roles.ownership.isReceiving) return { roles, offset: await this.inbound.reconnect(roles, task) };
    if (!(await hasCompleteCopy(roles))) throw new Error(`The ${request.to} does not hold a complete copy.`);
    return { roles };
  }

  private async runSteps(start: CutoverState, context: Omit<CutoverContext, 'store' | 'connections'>) {
    const connections = new Task();
    const steps = new CutoverSteps({ ...context, connections, store: this.store });
    const durations: string[] = [];
    const finished = await runCutover(start, (step) => {
      const startedAt = performance.now();
      return steps
        .perform(step)
        .finally(() => durations.push(`${step} ${Math.round(performance.now() - startedAt)} ms`));
    }).finally(() => connections.stop());
    context.log({ event: 'progress', message: `Steps: ${durations.join(', ')}.` });
    return { ...finished, isFrozen: steps.isFrozen };
  }

  private inSync(request: CutoverRequest): { roles: Roles; session: SyncSession } {
    const roles = this.rolesFor(request);
    const { session } = this.attempt;
    if (!session) throw new Error(`The ${request.to} is not in sync. ${this.status.text}`);
    return { roles, session };
  }

  private rolesFor({ to }: CutoverRequest): Roles {
    if (!this.roles || this.isWriterFenced) throw new Error(this.status.text);
    if (this.roles.writerName === to) throw new Error(`The ${to} already accepts writes.`);
    return this.roles;
  }

  private onEnded(attempt: Attempt, reason: Error): void {
    if (attempt.session) this.lastSyncEnd = new Date().toISOString();
    attempt.session = undefined;
    attempt.isCopying = false;
    // A cutover closes the links on purpose, and reports its own failures.
    const failure = reason instanceof Restart || this.cutover ? undefined : reason;
    if (failure && failure.message !== this.failure?.message) this.log({ event: 'waiting', message: failure.message });
    this.failure = failure;
  }

  private restart(): void {
    this.attempt.task.stop(new Restart('The mover has restarted the copy.'));
    this.delay.abort();
  }

  private track<T>(work: Promise<T>): Promise<T> {
    this.work = work;
    return work;
  }
}

/**
 * Whether `roles` is still valid: the topology has not been recreated, and no cutover has started or finished since.
 */
function isSameWriterTerm(ownership: Ownership, roles: Roles | undefined): boolean {
  if (ownership.kind !== 'known' || ownership.record.isPending || !roles) return false;
  return ownership.id === roles.ownership.id && ownership.record.term === roles.ownership.record.term;
}

import { join } from 'node:path';
import { blockedSentinels } from '../../../redis/client-list.js';
import { drainRelay } from '../../runtime/drain-relay.js';
import type { AgentContext } from '../agent-context.js';
import { remove, writePrivate } from '../common/files.js';
import { Link } from '../connections/link.js';
import { resultOf } from '../connections/order-result.js';
import { type ServerConnections, serverLink } from '../connections/server-connections.js';
import type { RoleChanger } from '../election/role-changer.js';
import type { RestartSnapshot } from '../engine/restart-snapshot.js';
import { probe } from '../peers/node-probe.js';
import type { SentinelOrders } from '../sentinel/sentinel-orders.js';
import { errorEvent, event } from '../state/events.js';
import type { MemberAddress, OrderResult } from '../state/observed-state.js';
import type { OrderResults } from '../state/order-results.js';
import type { Order, VolumeFact } from '../state/orders.js';
import type { DataGuard } from '../storage/data-guard.js';
import { DiskProbe } from '../storage/disk-probe.js';
import { flushIncrements } from '../storage/flush-increments.js';
import { keepDump } from '../storage/kept-copies.js';
import { type Stamp, stampCommands, stampScript } from '../storage/stamps.js';
import type { VolumeFacts } from '../storage/volume-writes.js';
import type { HostOrder } from './drive/driver.js';
import type { Engines } from './engines.js';

const ENABLE_AOF = ['CONFIG', 'SET', 'appendonly', 'yes'];

/**
 * Performs the actions (orders) that the decision functions return, each with a timeout. If an order has a `number` (an
 * ID), its result is stored under that number for the decision functions to read.
 */
export class Executor {
  /**
   * The connection on which the agent writes the master's epoch and offset into the AOF. It is used for nothing else,
   * because these writes block while writes are paused, and would hold up any command behind them.
   */
  private readonly stampLink: Link;
  private readonly diskProbe: DiskProbe;
  /**
   * The queue of writes to the volume. They run in sequence, so that flags such as `incomplete` are on disk before a
   * server starts.
   */
  private writeQueue: Promise<unknown> = Promise.resolve();
  private flushing?: Promise<void>;
  private readonly unwritten = new Set<VolumeFact>();

  constructor(
    private readonly context: AgentContext,
    private readonly servers: ServerConnections,
    private readonly sentinels: SentinelOrders,
    private readonly engines: Engines,
    private readonly facts: VolumeFacts,
    private readonly results: OrderResults,
    private readonly roles: RoleChanger,
    /** Reads the data files again. */
    private readonly readData: () => Promise<void>,
    /** Makes the agent poll a server again at once. */
    private readonly expire: (server: MemberAddress) => void,
    private readonly snapshot: Pick<RestartSnapshot, 'request'>,
    private readonly guard: Pick<DataGuard, 'beforeDiscard' | 'beforeImport'>,
    /** Makes the server fsync a stamp before it replicates that stamp. */
    private readonly withServerFsync: (writeStamp: () => Promise<void>) => Promise<void>,
  ) {
    this.diskProbe = new DiskProbe(context.settings.dataDir);
    this.stampLink = new Link(serverLink(context, context.settings.local, 'mark'));
  }

  execute(order: HostOrder): void {
    (this.byKind[order.do] as (order: Order) => void)(order);
  }

  private readonly byKind: { readonly [Kind in HostOrder['do']]: (order: Extract<Order, { do: Kind }>) => void } = {
    'start-server': (order) => this.enqueueWrite(order.do, () => this.startServer(order)),
    'start-sentinel': (order) => this.enqueueWrite(order.do, () => this.engines.startSentinel(order)),
    'end-server': (order) => this.attempt(order.do, () => this.engines.killServer()),
    'kill-script': () => void this.killScript(),
    'end-sentinel': (order) => this.attempt(order.do, () => this.engines.killSentinel(order.reason === 'read-only')),
    'set-fact': ({ fact, holds }) => this.enqueueWrite(`set-fact ${fact}`, () => this.setFact(fact, holds)),
    'forget-promote': (order) => this.attempt(order.do, () => remove(join(this.context.settings.runDir, 'promote'))),
    'release-hook': (order) => {
      this.enqueueWrite('request-snapshot', () => this.snapshot.request(order.whyNoSnapshot));
      this.enqueueWrite(order.do, async () => writePrivate(join(this.context.settings.runDir, 'hand-over.done'), ''));
    },
    // The queue delays this order until the volume records that the old AOF is outdated.
    'enable-aof': (order) => this.enqueueWrite(order.do, async () => this.sendToLocal(ENABLE_AOF)),
    'set-priority': ({ value }) => this.sendToLocal(['CONFIG', 'SET', 'replica-priority', String(value)]),
    'set-role': (order) => this.roles.setRole(order, (result) => this.finish(order.number, result)),
    'set-feeder': (order) =>
      void this.roles.setFeeder(
        order,
        () => this.mayImport(),
        (result) => this.finish(order.number, result),
      ),
    'read-position': ({ number }) =>
      void this.writeQueue.then(this.readData).then(
        () => this.results.set(number, 'done'),
        () => this.results.set(number, 'failed'),
      ),
    'keep-dump': ({ file, number }) => this.enqueueWrite('keep-dump', () => this.keepDump(file, number)),
    'drop-clients': () => this.sendToLocal(['CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes']),
    pause: (order) => this.pause(order),
    probe: ({ machine, number }) => this.probe(machine, number),
    'probe-disk': ({ number }) => void this.diskProbe.run().then((result) => this.results.set(number, result)),
    'flush-aof': () => this.flushAof(),
    'free-sentinels': () => this.closeBlockedSentinels(),
    unpause: ({ number }) => this.sendToLocal(['CLIENT', 'UNPAUSE'], number),
    stamp: (order) => void this.withServerFsync(() => this.stamp(order)),
    'ask-votes': ({ epoch, number }) => this.sentinels.requestVotes(epoch, number),
    'ask-given-votes': ({ number }) => this.sentinels.readVotes(number),
    announce: ({ master, epoch }) => this.sentinels.announce(master, epoch),
    'set-down-after': ({ ms }) => this.sentinels.setDownAfter(ms),
    'claim-restart': ({ holds }) => this.sentinels.claimRestart(holds),
    'reconnect-sentinel': () => this.sentinels.reconnect(),
  };

  /** Starts the server. Throws instead if an earlier write of a flag file, such as `incomplete`, has failed. */
  private async startServer(order: Extract<Order, { do: 'start-server' }>): Promise<void> {
    if (this.unwritten.size > 0)
      throw new Error(`${[...this.unwritten].join(', ')} cannot be written, so the server was not started`);
    await this.engines.startServer(order);
  }

  private async mayImport(): Promise<boolean> {
    try {
      await this.guard.beforeImport();
      return true;
    } catch (error) {
      this.failed('set-feeder', error as Error);
      return false;
    }
  }

  private async setFact(fact: VolumeFact, holds: boolean): Promise<void> {
    if (fact === 'incomplete' && holds) await this.guard.beforeDiscard();
    // Only these flags keep an election from trusting the files, so the others do not block the server's start.
    if (fact === 'incomplete' || fact === 'outdated') this.unwritten.add(fact);
    await this.facts.write(fact, holds);
    this.unwritten.delete(fact);
  }

  private async keepDump(file: string, number: number): Promise<void> {
    try {
      await keepDump(this.context.settings.dataDir, file);
      this.results.set(number, 'done');
    } catch (error) {
      this.results.set(number, 'failed');
      throw error;
    }
  }

  /** Runs at most one flush at a time, and outside the queue, so that a slow one does not delay an election. */
  private flushAof(): void {
    this.flushing ??= flushIncrements(this.context.settings.dataDir)
      .catch((error: Error) => this.failed('flush-aof', error))
      .finally(() => {
        this.flushing = undefined;
      });
  }

  private async killScript(): Promise<void> {
    const link = this.servers.link(this.context.plan.me);
    const outcomes = await Promise.all(['SCRIPT', 'FUNCTION'].map((kind) => link?.request([kind, 'KILL'])));
    if (outcomes.some((outcome) => outcome?.kind === 'reply')) this.context.log(event('script-killed'));
  }

  private sendToLocal(command: readonly string[], number?: number): void {
    const link = this.servers.link(this.context.plan.me);
    void link?.request(command).then((outcome) => this.finish(number, resultOf(outcome)));
  }

  /** Pauses writes on the local server. In `durable`, a switchover first waits for the gateway to send its pending replies. */
  private pause({ ms, drains, number }: Extract<Order, { do: 'pause' }>): void {
    const { local, gatewayPort } = this.context.settings;
    const pause = () => this.sendToLocal(['CLIENT', 'PAUSE', String(ms), 'WRITE'], number);
    if (gatewayPort === undefined || !drains) pause();
    else void drainRelay({ host: local, port: gatewayPort }).then(pause);
  }

  private finish(number: number | undefined, result: OrderResult): void {
    this.expire(this.context.plan.me);
    this.results.set(number, result);
    this.context.changed();
  }

  private probe(machine: MemberAddress, number: number): void {
    const { endpointOf, settings } = this.context;
    const { host } = endpointOf(machine, settings.sentinelPort);
    probe(host, settings.sentinelPort, (result) => this.results.set(number, result));
  }

  private async closeBlockedSentinels(): Promise<void> {
    const link = this.servers.link(this.context.plan.me);
    const clients = await link?.replyTo(['CLIENT', 'LIST', 'TYPE', 'normal']);
    for (const id of blockedSentinels(String(clients ?? ''))) void link?.request(['CLIENT', 'KILL', 'ID', id]);
  }

  private async stamp(stamp: Stamp): Promise<void> {
    // A stamp must not be written twice, so it is never retried. The PING detects a connection that has just been closed.
    await this.stampLink.request(['PING']);
    const outcomes = await Promise.all(stampCommands(stamp).map((command) => this.stampLink.request(command)));
    // The server discards a transaction with a refused command.
    if (outcomes.some((outcome) => outcome.kind === 'error' && outcome.message.startsWith('OOM ')))
      await this.stampLink.request(stampScript(stamp));
  }

  /** Runs a job after all earlier jobs that write to the volume. */
  enqueueWrite(what: string, job: () => Promise<unknown>): void {
    this.writeQueue = this.writeQueue.then(job).catch((error: Error) => this.failed(what, error));
  }

  /** Runs a synchronous job at once, and logs its error. */
  private attempt(what: string, job: () => void): void {
    try {
      job();
    } catch (error) {
      this.failed(what, error as Error);
    }
  }

  private failed(what: string, error: Error): void {
    this.context.log(errorEvent(`volume: ${what}: ${error.message}`));
  }
}

import { setTimeout as sleep } from 'node:timers/promises';
import type { Endpoint } from '../../../redis/endpoint.js';
import { ByteClient } from '../byte-client.js';
import { type Following, HasOwnData, hasOwnData, type Progress } from '../follower.js';
import { MARKER, type Marker, markerText, NO_POSITION, parseMarker } from '../marker.js';
import type { Server } from '../side.js';
import { ANY_DATABASE, Changes } from './changes.js';
import { Copier } from './copier.js';

/** Between two rounds, ms: a key that is written all the time is copied once in each. */
const REST_MS = 100;
/** They change keys without naming them. */
const WHOLESALE = ['flushall', 'flushdb', 'swapdb'];

/**
 * Follows a master that refuses replication: it copies each key, and again whenever it hears that the key was written. The
 * copy is that of one moment only once nobody writes. What is written while nobody listens is not told later, so each new
 * follower copies all keys, over the older copy.
 */
export class KeyFollower implements Following {
  readonly over: Promise<Error>;
  private readonly source: ByteClient;
  private readonly target: ByteClient;
  private readonly changes: Changes;
  /** All that have had keys on either side. */
  private readonly databases = new Set<number>();
  private readonly waiting: ((isCaughtUp: boolean) => void)[] = [];
  private rest = new AbortController();
  private phase: Progress['phase'] = 'connecting';
  private keys = 0;
  private underWay = 0;
  private runId?: string;
  private wholesale?: number;
  private isOver = false;

  constructor(
    private readonly master: Endpoint,
    target: Endpoint,
  ) {
    this.source = new ByteClient(master);
    this.target = new ByteClient(target);
    this.changes = new Changes(master);
    this.over = this.run().catch((why: Error) => {
      this.stop();
      return why instanceof HasOwnData ? why : new Error(`copying ${this.progress.source}: ${why.message}`);
    });
  }

  get progress(): Progress {
    const { phase, keys, master } = this;
    return {
      source: `${master.host}:${master.port} key by key`,
      phase,
      keys,
      received: 0,
      written: phase === 'following' ? NO_POSITION : undefined,
      keysBehind: this.changes.size + this.underWay,
    };
  }

  async caughtUp(master: Server): Promise<boolean> {
    // After a failover the same address leads to another server.
    if ((await master.info('server')).get('run_id') !== this.runId) this.stop();
    if (this.isOver) return false;
    this.rest.abort();
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  stop(): void {
    this.isOver = true;
    for (const client of [this.source, this.target, this.changes]) client.close();
    for (const resolve of this.waiting.splice(0)) resolve(false);
    this.rest.abort();
  }

  private async run(): Promise<never> {
    const { source, target, changes } = this;
    const text = await target.ask<string | null>('GET', MARKER);
    const marker = text === null ? undefined : parseMarker(text);
    if (hasOwnData(marker, await target.ask<string>('INFO', 'keyspace'))) throw new HasOwnData();
    this.runId = (await source.info('server')).get('run_id');
    await changes.listen(source);
    const copier = await Copier.between(source, target);
    await this.copyAll(copier);
    for (;;) {
      const asked = this.waiting.length;
      if (asked > 0) {
        // Nobody tells of these.
        for (const [database, keys] of copier.streams) for (const key of keys) changes.add(database, key);
        await copier.copyFunctions();
      }
      await this.copyChanges(copier);
      for (const resolve of this.waiting.splice(0, asked)) resolve(true);
      this.rest = new AbortController();
      if (this.waiting.length === 0) await sleep(REST_MS, undefined, { signal: this.rest.signal }).catch(() => {});
    }
  }

  private async copyAll(copier: Copier): Promise<void> {
    const { source, target } = this;
    await this.inspect();
    await this.mark('copying');
    this.phase = 'copying';
    for (const database of (await target.databases()).keys()) this.databases.add(database);
    for (const database of this.databases) {
      // What only an older copy has.
      for await (const keys of target.scan(database)) {
        await source.select(database);
        await copier.copy(database, await source.missing(keys));
        await this.copyChanges(copier);
      }
      for await (const keys of source.scan(database)) {
        await copier.copy(database, keys);
        this.keys += keys.length;
        await this.copyChanges(copier);
      }
    }
    await copier.copyFunctions();
    await this.mark(NO_POSITION);
    this.phase = 'following';
  }

  private async copyChanges(copier: Copier): Promise<void> {
    this.underWay = this.changes.size;
    const changed = await this.changes.take();
    await this.inspect();
    for (const [where, keys] of changed) {
      for (const database of where === ANY_DATABASE ? this.databases : [where]) await copier.copy(database, [...keys]);
    }
    this.underWay = 0;
  }

  /** Learns of new databases. @throws Error - where something has happened that only a full copy makes up for */
  private async inspect(): Promise<void> {
    const { source } = this;
    const [databases, replication, statistics] = await Promise.all([
      source.databases(),
      source.info('replication'),
      source.info('commandstats'),
    ]);
    for (const database of databases.keys()) this.databases.add(database);
    if (replication.get('role') !== 'master') throw new Error('it is no longer master');
    const calls = (name: string) => Number(/^calls=(\d+)/.exec(statistics.get(`cmdstat_${name}`) ?? '')?.[1] ?? 0);
    const wholesale = WHOLESALE.reduce((sum, name) => sum + calls(name), 0);
    this.wholesale ??= wholesale;
    if (wholesale !== this.wholesale) throw new Error('a database was emptied or swapped there');
  }

  private async mark(marker: Marker): Promise<void> {
    await this.target.select(0);
    await this.target.ask('SET', MARKER, markerText(marker));
  }
}

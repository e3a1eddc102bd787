import type { Reply } from '../../../redis/outcome.js';
import type { Task } from '../../runtime/task.js';
import { type ByteClient, type Bytes, bufferOf } from '../byte-client.js';
import { nullIfUnavailable } from '../commands.js';
import { pairsOf } from '../compare.js';
import type { ServerConnection } from '../side.js';
import { ANY_DATABASE, type ChangedKeys } from './changed-keys.js';
import type { KeyReader } from './key-reader.js';
import { type KeyRef, keyId } from './keys.js';
import type { Sync } from './session.js';
import type { LinkSink } from './sink.js';

export interface KeySyncOptions {
  readonly source: ByteClient;
  /** The source's `run_id` when copying started. A different `run_id` at the same address reveals a failover. */
  readonly runId?: string;
  readonly changes: ChangedKeys;
  readonly reader: KeyReader;
  /** Sends the commands to the head, which must be empty at the start. */
  readonly sink: LinkSink;
  readonly task: Task;
}

/** The interval at which changed keys are copied again. */
const ROUND_INTERVAL_MS = 100;
/** The commands that change keys without naming them. */
const BULK_COMMANDS = ['flushall', 'flushdb', 'swapdb'];

/**
 * Keeps a copy in sync with a master that refuses replication. Every key is copied once, and again after each change.
 * The copy is not consistent until writes have stopped.
 */
export class KeySync implements Sync {
  private readonly databases = new Set<number>();
  private readonly streams = new Map<string, KeyRef>();
  private readonly refused = new Map<string, string>();
  private libraries = '[]';
  private bulkCalls?: number;
  private readonly rounds = { requested: 0, finished: 0 };
  private isFrozen = false;

  constructor(private readonly options: KeySyncOptions) {}

  get keysBehind(): number {
    return this.options.changes.size;
  }

  get refusals(): string[] {
    return [...this.refused.values()];
  }

  /** Copies every key once, and then resolves. Changed keys are copied in the background from then on. */
  async start(): Promise<void> {
    const { source, task } = this.options;
    await this.inspect();
    for (const database of this.databases) {
      for await (const keys of source.scan(database)) {
        await this.copy(keys.map((key) => ({ database, key: bufferOf(key) })));
        await this.copyChanges();
      }
    }
    await this.copyFunctions();
    task.tick(ROUND_INTERVAL_MS);
    task.spawn(this.run().catch((error: Error) => (this.isFrozen ? undefined : Promise.reject(error))));
  }

  async catchUp(writer: ServerConnection): Promise<void> {
    const { runId, task } = this.options;
    if ((await writer.info('server')).get('run_id') !== runId) task.stop(new Error('The source has failed over.'));
    const request = ++this.rounds.requested;
    task.notify();
    await task.until(() => this.rounds.finished >= request);
  }

  async assertNotified(): Promise<void> {
    const { changes, source, task } = this.options;
    await changes.assertNotified(source).catch((error: Error) => {
      // Writes may have been missed, so all keys have to be copied again.
      task.stop(error);
      throw error;
    });
  }

  freeze(): void {
    this.isFrozen = true;
  }

  private async run(): Promise<void> {
    const { rounds, options } = this;
    while (!this.isFrozen) {
      const request = rounds.requested;
      if (request > rounds.finished) {
        // The source does not report changes to consumer groups and functions, so all streams and functions are copied
        // again.
        await this.copy([...this.streams.values()]);
        await this.copyFunctions();
      }
      await this.copyChanges();
      rounds.finished = request;
      options.task.notify();
      const dueAt = performance.now() + ROUND_INTERVAL_MS;
      await options.task.until(() => rounds.requested > request || performance.now() >= dueAt);
    }
  }

  private async copyChanges(): Promise<void> {
    const changed = await this.options.changes.take();
    await this.inspect();
    for (const [reported, keys] of changed) {
      for (const database of reported === ANY_DATABASE ? this.databases : [reported]) {
        await this.copy([...keys].map((key) => ({ database, key: bufferOf(key) })));
      }
    }
  }

  private async copy(keys: KeyRef[]): Promise<void> {
    const { reader, sink } = this.options;
    while (keys.length > 0) {
      const { copies } = await reader.read(keys.splice(-reader.batchSize));
      if (this.isFrozen) return;
      for (const { database, key, type, refusal } of copies) {
        const id = keyId({ database, key });
        if (type === 'stream') this.streams.set(id, { database, key });
        else this.streams.delete(id);
        if (refusal === undefined) this.refused.delete(id);
        else this.refused.set(id, refusal);
      }
      await Promise.all(copies.map((copy) => sink.replace(copy)));
    }
  }

  private async copyFunctions(): Promise<void> {
    const { source, sink } = this.options;
    const listed = (await source.ask<Reply[][]>('FUNCTION', 'LIST', 'WITHCODE').catch(nullIfUnavailable)) ?? [];
    const sources = listed.map((fields) => new Map(pairsOf(fields)).get('library_code') as Bytes).sort();
    if (JSON.stringify(sources) === this.libraries || this.isFrozen) return;
    this.libraries = JSON.stringify(sources);
    await sink.send([['FUNCTION', 'FLUSH'], ...sources.map((code) => ['FUNCTION', 'LOAD', bufferOf(code)])]);
  }

  /**
   * Adds the source's new databases to `databases`. Throws if the source has failed over, or has flushed or swapped a
   * database, because all keys must then be copied again.
   */
  private async inspect(): Promise<void> {
    const { source } = this.options;
    const [databases, replication, statistics] = await Promise.all([
      source.databases(),
      source.info('replication'),
      source.info('commandstats'),
    ]);
    for (const database of databases.keys()) this.databases.add(database);
    if (replication.get('role') !== 'master') throw new Error('The source has failed over.');
    const calls = (name: string) => Number(/^calls=(\d+)/.exec(statistics.get(`cmdstat_${name}`) ?? '')?.[1] ?? 0);
    const bulkCalls = BULK_COMMANDS.reduce((sum, name) => sum + calls(name), 0);
    this.bulkCalls ??= bulkCalls;
    if (bulkCalls !== this.bulkCalls) throw new Error('A database of the source was flushed or swapped.');
  }
}

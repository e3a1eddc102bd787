import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { buildSync } from 'esbuild';
import type { RehearsalEndpoints } from '../../../src/cli/rehearse/endpoints.js';
import { SENTINEL_PORT } from '../../../src/contract/ports.js';

/** The rate of all clients together. It is low, so that all systems can run side by side on two cores. */
export const WRITES_PER_SECOND = 100;

/** The message that starts one client for each Sentinel. */
export interface WriteLoad {
  readonly sentinels: readonly { host: string; port: number }[];
  readonly masterName: string;
  readonly password?: string;
  readonly prefix: string;
  readonly perSecond: number;
  readonly valueBytes: number;
}

export interface AcknowledgedWrite {
  readonly key: string;
  readonly client: number;
  /** The time of the reply, from `Date.now()`. */
  readonly at: number;
  /** The address of the server that replied. */
  readonly host?: string;
}

/** Controls the ioredis clients of main.ts, which write unique keys without `WAIT`. */
export class Clients {
  /** The writes since the last `start()`, in chronological order. */
  writes: AcknowledgedWrite[] = [];
  private readonly worker: Worker;
  private onStopped = () => {};

  constructor(private readonly endpoints: RehearsalEndpoints) {
    const entryPoints = [join(import.meta.dirname, 'main.ts')];
    const [program] = buildSync({ entryPoints, platform: 'node', format: 'cjs', write: false }).outputFiles;
    this.worker = new Worker(program?.text ?? '', { eval: true, stderr: true });
    // ioredis logs every failed connection to a Sentinel. An exception in the worker still stops this process.
    this.worker.stderr.resume();
    this.worker.on('message', (message: AcknowledgedWrite | 'stopped') => {
      if (message === 'stopped') this.onStopped();
      else this.writes.push(message);
    });
  }

  start(valueBytes: number): void {
    const { masterName, password, addressOf } = this.endpoints;
    const sentinels = this.endpoints.sentinels.map((pod) => ({ host: addressOf(pod), port: SENTINEL_PORT }));
    const load: WriteLoad = {
      sentinels,
      masterName,
      password,
      prefix: randomUUID(),
      perSecond: WRITES_PER_SECOND,
      valueBytes,
    };
    this.writes = [];
    this.worker.postMessage(load);
  }

  /** Returns the times of each client's writes. */
  timesByClient(): number[][] {
    return this.endpoints.sentinels.map((_, index) =>
      this.writes.filter(({ client }) => client === index).map(({ at }) => at),
    );
  }

  stop(): Promise<void> {
    return new Promise((resolve) => {
      this.onStopped = resolve;
      this.worker.postMessage('stop');
    });
  }

  async close(): Promise<void> {
    await this.worker.terminate();
  }
}

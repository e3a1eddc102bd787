import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type HistoryEntry, parseHistory } from '../../../support/load/history.js';
import type { FaultWindow } from '../../../support/load/outages.js';
import type { ClientPod } from './client-pod.js';
import { resultsFolder } from './environment.js';

export interface LoadProps {
  /**
   * The number of writers.
   * @default 4
   */
  readonly writers?: number;
  /**
   * Writes per second for each writer.
   * @default 50, which measures an outage to about 5 ms
   */
  readonly rate?: number;
  /**
   * A fixed delay between a writer's operations, in milliseconds, instead of `rate`. 1 ms gives about 500 per second.
   */
  readonly pause?: number;
  /**
   * The number of replicas that WAIT requests for each write.
   * @default 1
   */
  readonly wait?: number;
  /**
   * The number of readers.
   * @default 0
   */
  readonly readers?: number;
  /**
   * The number of writers whose keys the readers read.
   * @default - all writers of this load
   */
  readonly watched?: number;
  /**
   * The `host:port` of a server that the clients keep using whatever its role.
   * @default - the master that Sentinel reports
   */
  readonly pinned?: string;
  /**
   * The hostname that the pinned server's certificate must match.
   * @default - its host
   */
  readonly pinnedName?: string;
  /** The `host:port` of a Service that the clients use instead of Sentinel. */
  readonly plain?: string;
  /**
   * The run ID in the keys. Loads that read each other's writes must share it.
   * @default - a new ID
   */
  readonly run?: string;
  /**
   * The number of the first writer.
   * @default 0
   */
  readonly first?: number;
  /** The time after which the load stops by itself, in seconds. @default - the load program's limit */
  readonly seconds?: number;
}

/** The default number of writers. */
export const WRITERS = 4;

/** A load program that runs in a client pod. */
export class Load {
  static async start(client: ClientPod, name: string, props: LoadProps = {}): Promise<Load> {
    const {
      writers = WRITERS,
      rate = 50,
      pause,
      wait = 1,
      readers = 0,
      watched,
      pinned,
      pinnedName,
      plain,
      run,
      first = 0,
    } = props;
    const history = `/history/${name}.jsonl`;
    const args = [
      '--history',
      history,
      '--writers',
      `${writers}`,
      '--rate',
      `${rate}`,
      '--wait',
      `${wait}`,
      '--readers',
      `${readers}`,
      '--first',
      `${first}`,
      ...(pause === undefined ? [] : ['--pause', `${pause}`]),
      ...(run ? ['--run', run] : []),
      ...(watched === undefined ? [] : ['--watched', `${watched}`]),
      ...(pinned ? ['--pinned', pinned] : []),
      ...(pinnedName ? ['--pinned-name', pinnedName] : []),
      ...(plain ? ['--plain', plain] : []),
      ...(props.seconds ? ['--for', `${props.seconds}`] : []),
      ...client.access,
    ];
    const clock = await Clock.read(client);
    await client.run(['start', ...args]);
    return new Load(client, history, name, clock);
  }

  private constructor(
    private readonly client: ClientPod,
    private readonly history: string,
    private readonly name: string,
    readonly clock: Clock,
  ) {}

  /** Stops the load, and returns its history as text. */
  async collect(): Promise<string> {
    await this.client.run(['stop', '--history', this.history], 150_000);
    return this.client.read(this.history);
  }

  /** Stops the load, saves its history in the results folder, and parses it. */
  async stop(): Promise<HistoryEntry[]> {
    const text = await this.collect();
    const folder = join(resultsFolder(), 'histories');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${this.client.kubectl.namespace}-${this.name}.jsonl`), text);
    return parseHistory(text);
  }
}

/** The lower and upper bound of the offset between the client pod's clock and the local one. */
export class Clock {
  static async read(client: ClientPod): Promise<Clock> {
    const before = Date.now();
    const there = Number(await client.run(['clock']));
    return new Clock(there - Date.now(), there - before);
  }

  private constructor(
    private readonly min: number,
    private readonly max: number,
  ) {}

  /** Converts a local time range to the pod's clock, widened by the uncertainty. */
  there(name: string, from: number, to: number): FaultWindow {
    return { name, from: from + this.min, to: to + this.max };
  }
}

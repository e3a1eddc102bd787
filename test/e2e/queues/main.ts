// node bench/run.ts test/e2e/queues [--times 30] [--faults crash,switchover] [--profiles durable]
//   Runs Sidekiq, BullMQ and Celery against a rehearsal of each profile, and injects each fault while all workers are
//   busy. The profiles take turns. Prints how many enqueued jobs never ran, and how many ran more than once.
//   The checkout must be built. Exits with 1 if `durable` loses a job.
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { synthesizeWith } from '../../support/checkout.js';
import { ClientProcess } from '../clients/client-process.js';
import { markdownTable } from '../cluster/support/figures.js';
import { type QueueProgram, workerPrograms } from './programs.js';

/** A job counts as lost after this time. Celery looks for unacknowledged tasks every 100 s, and BullMQ every 30 s. */
const REDELIVERY_MS = 130_000;
/** The interval at which jobs are enqueued during a fault. */
const ENQUEUE_INTERVAL_MS = 50;

export async function main(args: readonly string[]): Promise<number> {
  const option = (value: string) => ({ type: 'string', default: value }) as const;
  const options = { times: option('30'), faults: option('crash,switchover'), profiles: option('durable') };
  const { values } = parseArgs({ args: [...args], options });
  const faults = values.faults.split(',');
  if (!(Number(values.times) > 0) || faults.some((fault) => !/^(crash|switchover)$/.test(fault))) {
    throw new Error('--times must be a positive number, and --faults must list crash, switchover or both.');
  }
  const results: Result[] = [];
  for (const fault of faults) results.push(...(await run(fault, values.profiles.split(','), Number(values.times))));
  const heading = ['fault', 'profile', 'queue', 'jobs', 'lost', 'run twice'];
  console.log(
    markdownTable(
      heading,
      results.map((result) => Object.values(result).map(String)),
    ).join('\n'),
  );
  return results.some((result) => result.profile === 'durable' && result.lost > 0) ? 1 : 0;
}

interface Result {
  readonly fault: string;
  readonly profile: string;
  readonly queue: string;
  readonly jobs: number;
  readonly lost: number;
  readonly repeated: number;
}

interface Site {
  readonly profile: string;
  readonly rehearsal: Rehearsal;
  readonly queues: JobQueue[];
}

async function run(fault: string, profiles: readonly string[], times: number): Promise<Result[]> {
  const programs = await workerPrograms();
  const sites: Site[] = [];
  try {
    for (const profile of profiles) {
      const rehearsal = await Rehearsal.create(synthesizeWith('.', { profile }));
      const queues: JobQueue[] = [];
      sites.push({ profile, rehearsal, queues });
      rehearsal.start();
      await rehearsal.healthy();
      queues.push(...programs.map((program) => new JobQueue(program, rehearsal)));
    }
    for (let time = 1; time <= times; time++) for (const site of sites) await inject(fault, site, time);
    // The wait is never shortened, because a job that has run can still be delivered again.
    await sleep(REDELIVERY_MS);
    return sites.flatMap(({ profile, queues }) => queues.map((queue) => ({ fault, profile, ...queue.counts })));
  } finally {
    for (const { queues } of sites) for (const queue of queues) queue.process.end();
    await Promise.all(sites.map(({ rehearsal }) => rehearsal.close()));
  }
}

async function inject(fault: string, { profile, rehearsal, queues }: Site, time: number): Promise<void> {
  const master = await rehearsal.healthy();
  await Promise.all(queues.map((queue) => queue.catchUp()));
  const missing = queues.map(({ counts }) => `${counts.queue} ${counts.lost}`).join(', ');
  for (const queue of queues) await queue.fill();
  const producer = setInterval(() => {
    for (const queue of queues) queue.enqueue(1);
  }, ENQUEUE_INTERVAL_MS);
  try {
    await sleep(100 + 200 * Math.random());
    const waiting = queues.map(({ pending }) => pending.size);
    const engine = `${rehearsal.engine} ${rehearsal.version}, load ${loadavg()[0]?.toFixed(1)}`;
    console.error(`${fault} ${time}, ${profile} (${engine}): ${waiting} jobs waiting; missing before: ${missing}`);
    // A rehearsal restarts a container at once, whereas the kubelet takes longer than a failover does.
    const server = rehearsal.container(master, 'redis');
    server.hold();
    if (fault === 'crash') rehearsal.killServer(master);
    else await rehearsal.deletePod(master);
    await rehearsal.masterOtherThan(master);
    server.release();
    if (fault !== 'crash') rehearsal.start([master]);
  } finally {
    clearInterval(producer);
  }
  await Promise.all(queues.map((queue) => queue.catchUp()));
}

/** A running queue program, and the fate of its jobs. */
class JobQueue {
  readonly process: ClientProcess;
  /** The jobs that were enqueued successfully, and have not run. */
  readonly pending = new Set<number>();
  private readonly enqueued = new Set<number>();
  private readonly executed = new Set<number>();
  private readonly repeated = new Set<number>();
  private lastId = 0;
  private highestExecuted = 0;

  constructor(
    private readonly program: QueueProgram,
    private readonly rehearsal: Rehearsal,
  ) {
    const { addressOf, frontPort, sentinelPort, masterName, password = '' } = rehearsal.endpoints;
    const sentinels = rehearsal.sentinels.map((pod) => `${addressOf(pod)}:${frontPort ?? sentinelPort}`);
    this.process = new ClientProcess(program, { sentinels, masterName, password }, [], (line) => this.record(line));
  }

  get counts() {
    return {
      queue: this.program.name,
      jobs: this.enqueued.size,
      lost: this.pending.size,
      repeated: this.repeated.size,
    };
  }

  enqueue(count: number): void {
    this.process.writeLine(`${this.lastId + 1} ${count}`);
    this.lastId += count;
  }

  async fill(): Promise<void> {
    this.enqueue(this.program.backlog);
    await this.rehearsal.until(
      () => this.enqueued.has(this.lastId),
      () => this.problem('enqueues'),
    );
  }

  /** Waits until a new job has run. The first attempts to enqueue one can fail after a fault. */
  async catchUp(): Promise<void> {
    const { lastId } = this;
    const hasRun = () => {
      if (this.highestExecuted <= lastId) this.enqueue(1);
      return this.highestExecuted > lastId;
    };
    await this.rehearsal.until(hasRun, () => this.problem('executes'), { everyMs: 200 });
  }

  private problem(verb: string): string {
    return `${this.program.name} ${verb} no jobs: ${this.process.failures.at(-1)?.text}`;
  }

  private record(line: string): void {
    const [event, first, count = 1] = line.split(' ');
    for (let id = Number(first); id < Number(first) + Number(count); id++) {
      if (event === 'enqueued') {
        this.enqueued.add(id);
        if (!this.executed.has(id)) this.pending.add(id);
      } else if (event === 'executed') {
        (this.executed.has(id) ? this.repeated : this.executed).add(id);
        this.pending.delete(id);
        this.highestExecuted = Math.max(this.highestExecuted, id);
      }
    }
  }
}

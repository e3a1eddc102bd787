import assert from 'node:assert';
import { spawn } from 'node:child_process';
import { once, setMaxListeners } from 'node:events';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { Machines } from '../../../test/support/machines/machines.js';
import { connect, loginOf } from '../clients/connect.js';
import { DISCONNECTED, kindOf } from './errors.js';

/** The keys or members that one script adds. A larger batch would block the server for noticeably long. */
const BATCH_SIZE = 5000;

/** The clients and the operator of one trial. No method throws on a failed command; it adds to `errors` instead. */
export class Traffic {
  /** The kinds of errors that the workload's clients have had. */
  readonly errors = new Set<string>();
  readonly replicas: readonly string[];
  private readonly running = new AbortController();
  private shared?: Redis;

  constructor(
    readonly rehearsal: Rehearsal,
    readonly master: string,
    private readonly machines?: Machines,
  ) {
    this.replicas = rehearsal.servers.filter((pod) => pod !== master);
    // Each connection listens for the end of the trial.
    setMaxListeners(0, this.running.signal);
  }

  /** Opens a connection that follows the master. */
  connect(): Redis {
    const { signal } = this.running;
    const redis = connect(loginOf(this.rehearsal.endpoints), signal);
    redis.once('ready', () => redis.on('close', () => signal.aborted || this.errors.add(DISCONNECTED)));
    return redis;
  }

  /** Waits for a reply. Returns undefined after an error. */
  async attempt<T>(reply: Promise<T>): Promise<T | undefined> {
    try {
      return await reply;
    } catch (error) {
      this.errors.add(kindOf((error as Error).message));
      return undefined;
    }
  }

  /** Sends a command to the master, on the connection that all calls of this method share. */
  send(command: string, ...args: (string | number | Buffer)[]): Promise<unknown> {
    this.shared ??= this.connect();
    return this.attempt(this.shared.call(command, ...args));
  }

  /** Runs a Lua statement once for each `i` from 1 to `count`, in batches. */
  async populate(count: number, statement: string): Promise<void> {
    for (let first = 1; first <= count; first += BATCH_SIZE) {
      await this.send('EVAL', `for i = ${first}, ${Math.min(count, first + BATCH_SIZE - 1)} do ${statement} end`, 0);
    }
  }

  /** Calls `step` every `intervalMs` for `durationMs`. A slow step delays the next one. */
  async repeat(durationMs: number, intervalMs: number, step: (round: number) => Promise<unknown>): Promise<void> {
    const deadline = performance.now() + durationMs;
    for (let round = 0; performance.now() < deadline; round++) await Promise.all([step(round), sleep(intervalMs)]);
  }

  /** Runs redis-benchmark, which exits at its first error. */
  async benchmark(args: string): Promise<void> {
    const failure = await this.run('redis-benchmark', ['--csv', ...args.split(' ')]);
    if (failure !== undefined) this.errors.add(kindOf(failure));
  }

  /** Sends inline commands through `redis-cli --pipe`. */
  async pipe(lines: Iterable<string>): Promise<void> {
    const failure = await this.run('redis-cli', ['--pipe'], lines);
    if (failure !== undefined) this.errors.add(kindOf(failure));
  }

  /** Limits the CPU of the given pods' servers until the trial ends. */
  limitCpu(pods: readonly string[], millicores: number): void {
    for (const server of pods.map((pod) => this.rehearsal.container(pod, 'redis'))) {
      server.resize({ millicores });
      this.running.signal.addEventListener('abort', () => server.resize({ millicores: undefined }));
    }
  }

  /** Limits the rate between the master's pod and the other pods, until the returned function is called. */
  limitLinks(bytesPerSecond: number): Promise<() => Promise<void>> {
    assert(this.machines, 'The workload must set limitsLinks.');
    return this.machines.slowLink(this.machines.network.linksOf(this.master), { bytesPerSecond });
  }

  /** Closes all connections, stops all programs, and removes the CPU limits. */
  close(): void {
    this.running.abort();
  }

  /** Runs a program against the master. Returns its error output if it fails. */
  private async run(program: string, args: string[], input: Iterable<string> = []): Promise<string | undefined> {
    const { addressOf, redisPort: port, password = '' } = this.rehearsal.endpoints;
    const master = (await this.rehearsal.view.master()) ?? this.master;
    const child = spawn(program, ['-h', addressOf(master), '-p', `${port}`, '-a', password, ...args], {
      stdio: ['pipe', 'ignore', 'pipe'],
      signal: this.running.signal,
    });
    // The exit code reports a program that stopped reading.
    Readable.from(input).pipe(child.stdin.on('error', () => {}));
    const [[code], output] = await Promise.all([once(child, 'close'), text(child.stderr)]);
    return code === 0 ? undefined : output;
  }
}

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { root } from '../../repository/docs/support/pages.js';
import { own } from '../../support/own-processes.js';
import { type ClientInput, type Counting, environmentOf } from './counting.js';

/** A running client program, with the times of its successes and failures. */
export class ClientProcess {
  /** The times of successful writes, from `performance.now()`. */
  readonly successes: number[] = [];
  /** The program's errors and unexpected output. */
  readonly failures: { readonly at: number; readonly text: string }[] = [];
  /** Whether the program has loaded its packages. */
  isLoaded = false;
  /** The time of the call to `begin()`. */
  began = Number.POSITIVE_INFINITY;
  private readonly child: ChildProcess;
  private readonly folder: string;

  /**
   * Starts the program, which loads its packages and then waits for `begin()`.
   * @param within A command that runs the program in the cluster's network.
   * @param onLine Receives the output of a program that does not count.
   */
  constructor(counting: Counting, told: ClientInput, within: readonly string[] = [], onLine?: (line: string) => void) {
    const parent = counting.parent ?? join(root, 'build');
    mkdirSync(parent, { recursive: true });
    this.folder = mkdtempSync(join(parent, 'client-'));
    const environment = { ...environmentOf(told, this.folder), ...counting.environment };
    for (const [name, text] of Object.entries(counting.files)) writeFileSync(join(this.folder, name), text);
    const [program = '', ...words] = [...within, ...counting.command];
    const child = own(spawn(program, words, { cwd: this.folder, env: { ...process.env, ...environment } }));
    this.child = child;
    const fail = (text: string) => this.failures.push({ at: performance.now(), text });
    child.stderr.on('data', (chunk) => fail(String(chunk)));
    child.stdin.on('error', (error) => fail(error.message));
    child.once('exit', (code, signal) => fail(`it ended with ${signal ?? code}`));
    createInterface(child.stdout).on('line', (line) => {
      if (/^ok \d+$/.test(line)) this.successes.push(performance.now());
      else if (line === 'loaded') this.isLoaded = true;
      else (onLine ?? fail)(line);
    });
  }

  begin(): void {
    this.began = performance.now();
    this.writeLine('');
  }

  writeLine(line: string): void {
    this.child.stdin?.write(`${line}\n`);
  }

  get pid(): number | undefined {
    return this.child.pid;
  }

  /**
   * Returns the longest time without a successful write since `since`, in milliseconds. It includes a gap that is still
   * open.
   */
  longestGap(since: number): number {
    const from = Math.max(since, this.began);
    const before = this.successes.findLast((at) => at <= from) ?? from;
    const marks = [before, ...this.successes.filter((at) => at > from), performance.now()];
    return Math.max(...marks.slice(1).map((at, index) => at - (marks[index] as number)));
  }

  /** Whether a write has succeeded after this time. */
  isBack(since: number): boolean {
    return (this.successes.at(-1) ?? 0) > since;
  }

  end(): void {
    this.child.kill('SIGKILL');
    rmSync(this.folder, { recursive: true, force: true });
  }
}

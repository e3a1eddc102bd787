import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

/** The default reply timeout, in milliseconds. */
const TIMEOUT_MS = 20_000;

/**
 * A process that replies to each input line with one output line. It is started on demand and kept running, because a
 * process per request would take CPU time from the servers under test.
 */
export class Dialogue {
  private child?: ChildProcessWithoutNullStreams;
  private settle?: (problem: Error | undefined, answer: string) => void;
  private previous: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly program: string,
    private readonly args: readonly string[],
  ) {}

  /**
   * Sends a line and returns the reply. Concurrent calls are queued.
   * @throws if the process exits, or does not reply within `timeout` milliseconds and is killed
   */
  ask(question = '', timeout = TIMEOUT_MS): Promise<string> {
    const answer = this.previous.then(() => this.exchange(question, timeout));
    this.previous = answer.catch(() => {});
    return answer;
  }

  private exchange(question: string, timeout: number): Promise<string> {
    this.child ??= this.start();
    const { child } = this;
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.settle?.(this.problem(`no answer in ${timeout} ms`), ''), timeout);
      this.settle = (problem, answer) => {
        clearTimeout(timer);
        this.settle = undefined;
        if (!problem) return resolve(answer);
        this.child = undefined;
        child.kill('SIGKILL');
        reject(problem);
      };
      child.stdin.write(`${question}\n`);
    });
  }

  private start(): ChildProcessWithoutNullStreams {
    const child = spawn(this.program, this.args);
    const mine = () => this.child === child;
    let output = '';
    child.stderr.on('data', (chunk: Buffer) => {
      output = `${output}${chunk}`.slice(-2000);
    });
    createInterface(child.stdout).on('line', (line) => mine() && this.settle?.(undefined, line));
    // The process may exit before it reads the request. Its exit code reports that.
    child.stdin.on('error', () => {});
    const ended = (how: string) => {
      if (!mine()) return;
      this.child = undefined;
      this.settle?.(this.problem(`${how}: ${output}`), '');
    };
    child.on('error', (error) => ended(error.message));
    child.on('close', (code, signal) => ended(`ended with ${code ?? signal}`));
    // An idle child must not keep this process alive. A pending request does, through its timer.
    child.unref();
    for (const stream of [child.stdin, child.stdout, child.stderr]) (stream as { unref?(): void }).unref?.();
    return child;
  }

  private problem(what: string): Error {
    return new Error(`${this.program} ${this.args.join(' ')}: ${what}`);
  }
}

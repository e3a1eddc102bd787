import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Dialogue } from './dialogue.js';
import type { KubeObject } from './objects.js';

export interface RunOptions {
  readonly stdin?: string;
  /**
   * The timeout in milliseconds.
   * @default 60 s
   */
  readonly timeout?: number;
}

/** Runs kubectl in one namespace. */
export class Kubectl {
  constructor(readonly namespace: string) {}

  async run(args: readonly string[], options: RunOptions = {}): Promise<string> {
    const { code, stdout, stderr } = await this.attempt(args, options);
    if (code !== 0)
      throw new Error(`kubectl ${args.join(' ')} (namespace ${this.namespace}) ended with ${code}: ${stderr}${stdout}`);
    return stdout;
  }

  /** Runs kubectl, and returns its exit code instead of throwing. */
  attempt(
    args: readonly string[],
    { stdin, timeout = 60_000 }: RunOptions = {},
  ): Promise<{ code: number | null; stdout: string; stderr: string }> {
    return new Promise((resolve, reject) => {
      const child = spawn(this.program, this.inNamespace(args), { timeout, killSignal: 'SIGKILL' });
      const stdout: Buffer[] = [];
      const stderr: Buffer[] = [];
      child.stdout.on('data', (chunk: Buffer) => stdout.push(chunk));
      child.stderr.on('data', (chunk: Buffer) => stderr.push(chunk));
      child.on('error', reject);
      // kubectl may exit before it has read all input. Its exit code reports that.
      child.stdin.on('error', () => {});
      child.on('close', (code, signal) => {
        const output = Buffer.concat(stderr).toString();
        const late = signal === 'SIGKILL' ? `no answer in ${timeout} ms; ` : '';
        resolve({ code, stdout: Buffer.concat(stdout).toString(), stderr: late + output });
      });
      child.stdin.end(stdin ?? '');
    });
  }

  async get<T extends KubeObject>(kind: string, name: string): Promise<T> {
    return JSON.parse(await this.run(['get', kind, name, '-o', 'json'])) as T;
  }

  async list<T extends KubeObject>(kind: string, selector?: string): Promise<T[]> {
    const filter = selector ? ['--selector', selector] : [];
    return (JSON.parse(await this.run(['get', kind, ...filter, '-o', 'json'])) as { items: T[] }).items;
  }

  apply(objects: readonly KubeObject[]): Promise<string> {
    return this.run(['apply', '-f', '-'], { stdin: listOf(objects) });
  }

  /** Creates objects. Unlike `apply`, this does not copy their content into an annotation. */
  create(objects: readonly KubeObject[]): Promise<string> {
    return this.run(['create', '-f', '-'], { stdin: listOf(objects) });
  }

  /** Runs a command in a container, and returns its stdout. */
  exec(pod: string, container: string, command: readonly string[], options: RunOptions = {}): Promise<string> {
    const interactive = options.stdin === undefined ? [] : ['-i'];
    return this.run(['exec', ...interactive, pod, '-c', container, '--', ...command], options);
  }

  /** Returns a line-based session with a command in a container. */
  dialogue(pod: string, container: string, command: readonly string[]): Dialogue {
    return new Dialogue(this.program, this.inNamespace(['exec', '-i', pod, '-c', container, '--', ...command]));
  }

  /** Forwards a free port of 127.0.0.1 to a pod's port, until the result is disposed of. */
  async forward(pod: string, port: number): Promise<Disposable & { readonly port: number }> {
    const args = this.inNamespace(['port-forward', '--address', '127.0.0.1', pod, `:${port}`]);
    const child = spawn(this.program, args, { stdio: ['ignore', 'pipe', 'ignore'] });
    const [output] = await Promise.race([once(child.stdout, 'data'), once(child, 'exit')]);
    const local = /127\.0\.0\.1:(\d+)/.exec(String(output))?.[1];
    if (!local) throw new Error(`kubectl ${args.join(' ')} has failed: ${output}`);
    child.stdout.resume();
    return { port: Number(local), [Symbol.dispose]: () => void child.kill() };
  }

  /** Returns a container's complete log. */
  logs(pod: string, container: string): Promise<string> {
    return this.run(['logs', pod, '-c', container, '--tail=-1']);
  }

  private get program(): string {
    return process.env.KUBECTL ?? 'kubectl';
  }

  private inNamespace(args: readonly string[]): string[] {
    return ['--namespace', this.namespace, ...args];
  }
}

function listOf(objects: readonly KubeObject[]): string {
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
}

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { ANY_TOPOLOGY, type Labels, topologyOf } from '../../contract/names.js';
import { kubectlEnvironment } from './kuberc.js';
import type { KubeObject } from './kubernetes.js';

/** The cluster and namespace that kubectl uses. */
export interface KubectlProps {
  /** The value of `--namespace`. @default - the namespace of the current context */
  readonly namespace?: string;
  /** The value of `--context`. @default - the current context */
  readonly context?: string;
  /** The default timeout of a request, in milliseconds. @default 30 s */
  readonly timeout?: number;
}

export interface RunOptions {
  /** The text for standard input. If this is a promise, standard input stays open until the promise resolves. */
  readonly stdin?: string | Promise<string>;
  /** Aborting this signal terminates kubectl. @default - kubectl cannot be aborted */
  readonly signal?: AbortSignal;
  /** The timeout in milliseconds, or `Infinity` for none. @default - the timeout of the `Kubectl` */
  readonly timeout?: number;
  /** Whether to run kubectl in its own process group, so that Ctrl-C does not reach it. @default false */
  readonly uninterruptible?: boolean;
  /** Receives each line of standard output as it arrives. @default - the output is collected and returned */
  readonly onLine?: (line: string) => void;
}

type ListOptions = RunOptions & { readonly flags?: readonly string[] };

export interface KubectlResult {
  /** The exit code, or null if a signal killed kubectl. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  readonly timedOut: boolean;
}

const KUBECTL_TIMEOUT_MS = 30_000;

/** Runs kubectl, or the program in the environment variable `KUBECTL`, with a fixed context and namespace. */
export class Kubectl implements KubectlProps {
  readonly namespace?: string;
  readonly context?: string;
  readonly timeout: number;
  private readonly program = process.env.KUBECTL || 'kubectl';
  private server?: Promise<URL | null>;

  constructor({ namespace, context, timeout = KUBECTL_TIMEOUT_MS }: KubectlProps = {}) {
    this.namespace = namespace;
    this.context = context;
    this.timeout = timeout;
  }

  /**
   * Runs kubectl and returns its standard output.
   * @throws if kubectl fails or times out
   */
  async run(args: readonly string[], options: RunOptions = {}): Promise<string> {
    const { code, stdout, stderr, timedOut } = await this.attempt(args, options);
    if (code === 0) return stdout;
    const problem = timedOut
      ? `no reply in ${(options.timeout ?? this.timeout) / 1000} s`
      : withoutKlog(stderr) || `status ${code}`;
    throw new Error(`kubectl ${args.slice(0, 2).join(' ')}: ${problem}`);
  }

  /**
   * Sends a request to a path of the API, and returns the reply. `options.stdin` is the request's body.
   * @throws if kubectl fails or times out
   */
  async request(verb: 'get' | 'create' | 'delete', path: string, options: RunOptions = {}): Promise<string> {
    this.server ??= this.readServer();
    const server = await this.server;
    // Before 1.34, `--raw` drops the path of a server's address, as behind Rancher. Later versions keep it. Moving that
    // path into the request works with both.
    const prefix = server?.pathname.replace(/\/+$/, '') ?? '';
    const address = server && prefix !== '' ? [prefix + path, '--server', server.origin] : [path];
    return this.run([verb, '--raw', ...address, ...(options.stdin === undefined ? [] : ['-f', '-'])], options);
  }

  /** Returns the API server's address in the kubeconfig. A pod that uses its ServiceAccount has none. */
  private async readServer(): Promise<URL | null> {
    const { stdout } = await this.attempt([
      'config',
      'view',
      '--minify',
      '-o',
      'jsonpath={.clusters[0].cluster.server}',
    ]);
    return /^https?:/.test(stdout) ? URL.parse(stdout.trim()) : null;
  }

  /** Lists the objects of the given comma-separated kinds that have all of these labels. */
  async list<T = KubeObject>(kinds: string, labels: Labels, options: ListOptions = {}): Promise<T[]> {
    const selector = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
    const args = ['get', kinds, '-l', selector.join(','), '-o', 'json', ...(options.flags ?? [])];
    return JSON.parse(await this.run(args, options)).items;
  }

  /** Lists a topology's objects of the given comma-separated kinds, even if a GitOps tool has relabelled them. */
  async listTopology<T extends Pick<KubeObject, 'metadata'> = KubeObject>(
    kinds: string,
    topology: string,
    options: ListOptions = {},
  ): Promise<T[]> {
    const objects = await this.list<T>(kinds, ANY_TOPOLOGY, options);
    return objects.filter(({ metadata }) => topologyOf(metadata.labels) === topology);
  }

  /** Runs kubectl and returns its result, even if the exit code is not 0. */
  async attempt(args: readonly string[], options: RunOptions = {}): Promise<KubectlResult> {
    const { stdin, signal, timeout = this.timeout, uninterruptible = false, onLine } = options;
    const child = spawn(this.program, [...this.targetFlags(), ...args], {
      detached: uninterruptible,
      env: await kubectlEnvironment(),
    });
    const result = { stdout: '', stderr: '', timedOut: false };
    const terminate = () => child.kill('SIGTERM');
    const expire = () => {
      result.timedOut = true;
      child.kill('SIGKILL');
    };
    const timer = Number.isFinite(timeout) ? setTimeout(expire, timeout) : undefined;
    if (signal?.aborted) terminate();
    signal?.addEventListener('abort', terminate, { once: true });
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      result.stdout += chunk;
      if (!onLine) return;
      const lines = result.stdout.split('\n');
      result.stdout = lines.pop() ?? '';
      for (const line of lines) onLine(line);
    });
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => {
      result.stderr += chunk;
    });
    // kubectl may exit without reading its input. The exit code reports any failure.
    child.stdin.on('error', () => {});
    void Promise.resolve(stdin).then((text) => child.stdin.end(text ?? ''));
    const code = await this.exitOf(child).finally(() => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', terminate);
    });
    if (result.stdout !== '') onLine?.(result.stdout);
    return { code, ...result };
  }

  /** Runs kubectl on this process's standard streams, without a timeout. Returns its exit status. */
  async attach(args: readonly string[]): Promise<number> {
    const child = spawn(this.program, [...this.targetFlags(), ...args], {
      stdio: 'inherit',
      env: await kubectlEnvironment(),
    });
    return (await this.exitOf(child)) ?? 1;
  }

  private targetFlags(): string[] {
    const { namespace, context } = this;
    return [
      ...(context === undefined ? [] : ['--context', context]),
      ...(namespace === undefined ? [] : ['--namespace', namespace]),
    ];
  }

  private async exitOf(child: ChildProcess): Promise<number | null> {
    const [code] = await once(child, 'close').catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
      throw new Error(`The program '${this.program}' was not found. Install kubectl, or set KUBECTL to its path.`);
    });
    return code;
  }
}

/** Whether an error message from kubectl reports a missing RBAC permission. */
export function isForbidden(message: string): boolean {
  return /forbidden/i.test(message);
}

/** Removes the klog lines from kubectl's standard error, which leaves the error message. */
export function withoutKlog(stderr: string): string {
  return stderr
    .split('\n')
    .filter((line) => !/^[EWIF]\d{4} /.test(line))
    .join('\n')
    .trim();
}

/**
 * Appends `--context` and `-n` to each command in a line of shell. Without these flags, a suggested `kubectl delete`
 * could hit another topology of the same name in the user's current context.
 */
export function withTargetFlags({ context, namespace }: KubectlProps, line: string): string {
  const options = `${context ? ` --context ${shellQuote(context)}` : ''}${namespace ? ` -n ${namespace}` : ''}`;
  return line
    .split(' && ')
    .map((command) => `${command}${options}`)
    .join(' && ');
}

/**
 * Prefixes this CLI's commands in a text with `npx` if it was started through npx, and so may not be in the user's `PATH`.
 * The commands then use the package's name, because npx would download and run another package called `cdkrs`.
 */
export function asInvoked(text: string): string {
  const { npm_lifecycle_event: event, npm_lifecycle_script: script = '' } = process.env;
  const isNpx = event === 'npx' && /^["']?(cdk8s-redis-sentinel|cdkrs)\b/.test(script);
  return isNpx ? text.replace(/(?<=^|[Rr]un |: )(cdk8s-redis-sentinel|cdkrs) /g, 'npx cdk8s-redis-sentinel ') : text;
}

/** Quotes a word for a shell if it contains special characters. */
export function shellQuote(text: string): string {
  return /^[\w@:/.-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { within } from '../../redis/timer.js';
import { onExit } from '../shared/interrupt.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { type Assembly, assemble, type RehearsalOptions } from './assembly.js';
import type { EngineName } from './binaries.js';
import type { CertificateAuthority } from './certificates.js';
import type { LocalContainer } from './container.js';
import type { LocalPod } from './pod.js';
import { disown, type ProcessInfo, signalAll } from './processes.js';
import { COMMAND_TIMEOUT_MS, RehearsalView } from './view.js';
import { Writer, type WriterOptions } from './writer.js';

/**
 * The default timeout for waiting on a condition. It is long enough for one failed Sentinel election, and expires
 * before a test's own timeout does.
 */
const DEFAULT_TIMEOUT_MS = 45_000;
const VERIFY_TIMEOUT_MS = 120_000;
const SERVER_PROGRAM = /^(redis|valkey)-server$/;

/**
 * Runs a topology on this machine without Kubernetes. It uses the manifest's own agents, launch scripts and
 * configuration with real servers and Sentinels. Each pod has its own loopback address and folders.
 *
 * ```ts
 * const rehearsal = await Rehearsal.create(objects);
 * try {
 *   rehearsal.start();
 *   rehearsal.killServer(await rehearsal.healthy());
 *   await rehearsal.healthy();
 * } finally {
 *   await rehearsal.close();
 * }
 * ```
 *
 * It emulates the kubelet's start and stop order, restarts, hooks, grace periods, volumes, and how PID 1 handles
 * SIGTERM. Probes run only on request. It does not emulate network partitions, DNS, NetworkPolicies, resource limits,
 * user IDs, read-only file systems or restarts by a liveness probe.
 */
export class Rehearsal {
  /** Queries the servers and Sentinels directly. */
  readonly view: RehearsalView;
  private readonly writers: Writer[] = [];
  private readonly cancelCleanup: () => void;
  private closed = false;

  /** Prepares a rehearsal without starting any pods. */
  static async create(objects: readonly KubeObject[], options: RehearsalOptions = {}): Promise<Rehearsal> {
    return new Rehearsal(await assemble(objects, options));
  }

  private constructor(private readonly assembly: Assembly) {
    this.view = new RehearsalView(assembly.endpoints);
    // The containers run in their own sessions, so they would otherwise outlive this process.
    this.cancelCleanup = onExit(() => {
      for (const { containers } of this.allPods()) for (const container of containers) container.killNow();
      rmSync(assembly.folder, { recursive: true, force: true });
    });
  }

  /** The names of the server pods, in ordinal order. */
  get servers(): readonly string[] {
    return this.assembly.endpoints.servers;
  }

  get sentinels(): readonly string[] {
    return this.assembly.endpoints.sentinels;
  }

  /** The addresses, ports and credentials for connecting to the pods. */
  get endpoints() {
    return this.assembly.endpoints;
  }

  get pods(): readonly string[] {
    return [...this.assembly.pods.keys()];
  }

  get topology(): string {
    return this.assembly.manifest.topology;
  }

  get engine(): EngineName {
    return this.assembly.engine;
  }

  /** Messages on how the local run differs from the manifest, such as substituted Secrets and missing modules. */
  get notes(): readonly string[] {
    return this.assembly.notes;
  }

  get version(): string {
    return this.assembly.binaries.version;
  }

  get folder(): string {
    return this.assembly.folder;
  }

  /** Starts the given pods, or all pods, without waiting for them to become ready. */
  start(pods: readonly string[] = this.pods): void {
    if (this.closed) throw new Error(`the rehearsal of '${this.topology}' is closed. Create a new one`);
    for (const name of pods) this.pod(name).start();
  }

  /**
   * Deletes a pod gracefully and starts its replacement from the most recently applied manifest. No replacement starts
   * if the rehearsal was closed in the meantime.
   */
  async replacePod(name: string): Promise<void> {
    await this.deletePod(name);
    if (this.closed) return;
    this.assembly.recreatePod(name);
    this.start([name]);
  }

  /**
   * Replaces the manifest with a new version that has the same pods. The verification Job uses the new manifest
   * immediately. Each pod uses it only after `replacePod`.
   */
  apply(objects: readonly KubeObject[]): void {
    this.assembly.apply(objects);
  }

  /** Shuts a pod down gracefully, without replacing it. */
  async deletePod(name: string): Promise<void> {
    await this.pod(name).delete();
  }

  /** Kills all processes of a pod, as in a node failure. The pod stays down until `start` is called. */
  async crashPod(name: string): Promise<void> {
    await this.pod(name).crash();
  }

  loseVolume(name: string): void {
    this.pod(name).loseVolume();
  }

  /** Suspends all processes of a pod with SIGSTOP until `thaw` is called. */
  freeze(name: string): void {
    this.pod(name).signal('SIGSTOP');
  }

  thaw(name: string): void {
    this.pod(name).signal('SIGCONT');
  }

  /**
   * Changes a password in the Secrets. A pod sees the change after `refreshSecret` or when it is next started.
   * @param key the Secret key to change, or an empty string for all keys
   */
  changePassword(password: string, key = ''): void {
    this.assembly.secret.changed.set(key, password);
  }

  /**
   * The temporary CA that signed the pods' generated certificate.
   * @throws if the rehearsal did not create a certificate
   */
  get authority(): CertificateAuthority {
    const { authority } = this.assembly;
    if (!authority) throw new Error('the rehearsal has generated no certificate');
    return authority;
  }

  /**
   * Issues a new certificate. A pod sees it after `refreshSecret` or when it is next started.
   * @param by the signing CA @default - the rehearsal's own CA
   * @param trusted the CAs in the CA bundle @default - only the signing CA
   * @param days the validity period @default 30
   */
  renewCertificate(by?: CertificateAuthority, trusted?: readonly CertificateAuthority[], days?: number): void {
    this.assembly.renewCertificate(by, trusted, days);
  }

  /** Updates a pod's mounted Secret files, as the kubelet does up to two minutes after a Secret changes. */
  refreshSecret(pod: string): void {
    this.pod(pod).refreshSecret();
  }

  /**
   * Sends a signal to the Redis or Valkey process of a container, but not to its launch script. Use SIGKILL to simulate
   * a crash or an OOM kill, and SIGSTOP to simulate a hang until SIGCONT.
   * @param container `sentinel` to signal the pod's Sentinel
   * @returns the time of the signal, from `performance.now()`
   */
  killServer(pod: string, signal: NodeJS.Signals = 'SIGKILL', container = 'redis'): number {
    const { processes } = this.container(pod, container);
    const program = processes.find((found) => SERVER_PROGRAM.test(found.program));
    if (!program) throw new Error(`no Redis process is running in ${pod}/${container}; ${describe(processes)}`);
    signalAll([program], signal);
    return performance.now();
  }

  /** Sends a signal to a pod's agent. Use SIGKILL to simulate a crash, and SIGSTOP to simulate a stall. */
  signalAgent(pod: string, signal: NodeJS.Signals): void {
    signalAll(this.container(pod, 'agent').processes, signal);
  }

  container(pod: string, name: string): LocalContainer {
    return this.pod(pod).container(name);
  }

  log(pod: string, container: string): string {
    return this.container(pod, container).output();
  }

  ready(pod: string): Promise<boolean> {
    return this.endpoints.ready(pod);
  }

  /** Waits until the topology is healthy (`view.problems()` is empty), and returns the name of the master pod. */
  async healthy(timeoutMs = DEFAULT_TIMEOUT_MS): Promise<string> {
    let problems: string[] = [];
    const isHealthy = async () => {
      problems = await this.view.problems();
      return problems.length === 0;
    };
    const message = () => `'${this.topology}' is not healthy:\n  ${problems.join('\n  ')}`;
    await this.until(isHealthy, message, { timeoutMs, everyMs: 100 });
    return (await this.view.master(COMMAND_TIMEOUT_MS)) ?? '';
  }

  /** Waits until a server other than `pod` reports the master role, and returns its name. */
  async masterOtherThan(pod: string, timeoutMs = DEFAULT_TIMEOUT_MS): Promise<string> {
    let master: string | undefined;
    const others = this.servers.filter((name) => name !== pod);
    const found = async () => {
      const roles = await Promise.all(others.map((name) => this.view.role(name)));
      master = others.find((_, index) => roles[index] === 'master');
      return master !== undefined;
    };
    await this.until(found, `no other server replaced ${pod} as master`, { timeoutMs });
    return master ?? '';
  }

  /**
   * Polls until `condition` is true. An exception counts as false. On timeout, throws an error with `message` and the
   * last lines of all container logs.
   */
  async until(
    condition: () => Promise<boolean> | boolean,
    message: string | (() => string),
    { timeoutMs = DEFAULT_TIMEOUT_MS, everyMs = 20 } = {},
  ): Promise<void> {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      let lastError = '';
      try {
        if (await condition()) return;
      } catch (error) {
        lastError = ` (${(error as Error).message})`;
      }
      if (performance.now() > deadline) {
        const what = typeof message === 'string' ? message : message();
        throw new Error(`after ${timeoutMs / 1000} s: ${what}${lastError}\n${this.tails()}`);
      }
      await sleep(everyMs);
    }
  }

  /** Starts clients that write continuously until they are stopped or the rehearsal is closed. */
  writer(options: WriterOptions = {}): Writer {
    const writer = new Writer(this.endpoints, this.view, options);
    this.writers.push(writer);
    return writer;
  }

  async verify(): Promise<{ code: number; output: string } | undefined> {
    return this.assembly.verification?.runOnce(VERIFY_TIMEOUT_MS);
  }

  /** The last lines of every container's log. */
  tails(lines = 12): string {
    const logs = [...this.assembly.pods.values()].flatMap(({ containers }) => containers);
    return logs
      .map(
        (container) =>
          `==> ${container.plan.title}\n${container.output().trimEnd().split('\n').slice(-lines).join('\n')}`,
      )
      .join('\n');
  }

  /** Stops all writers and processes, and releases the addresses. Deletes the folder unless `keep` is set. */
  async close({ keep = false } = {}): Promise<void> {
    this.closed = true;
    await within(5000, Promise.all(this.writers.map((writer) => writer.stop())));
    await Promise.all(this.allPods().map((pod) => pod.crash()));
    this.cancelCleanup();
    this.assembly.block.release();
    if (keep) disown(this.folder);
    else rmSync(this.folder, { recursive: true, force: true });
  }

  private allPods(): LocalPod[] {
    const { pods, verification } = this.assembly;
    return [...pods.values(), ...(verification ? [verification] : [])];
  }

  private pod(name: string): LocalPod {
    const found = this.assembly.pods.get(name);
    if (found) return found;
    throw new Error(`there is no pod '${name}'. Use one of: ${this.pods.join(', ')}`);
  }
}

function describe(processes: ProcessInfo[]): string {
  if (processes.length === 0) return 'the container is not running';
  return `its processes are ${processes.map(({ program }) => program).join(', ')}`;
}

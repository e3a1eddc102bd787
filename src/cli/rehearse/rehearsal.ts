import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { isIP } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { OLDEST_DURABLE_VERSION, OLDEST_VERSION } from '../../contract/engine/engine.js';
import { isAtLeast } from '../../contract/versions/version.js';
import { within } from '../../redis/timer.js';
import { onExit } from '../shared/command.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { type AddressBlock, claimAddresses, nameOf } from './addresses.js';
import { type Binaries, type EngineName, gatherBinaries, Modules, type ShellKind } from './binaries.js';
import { CertificateAuthority } from './certificates.js';
import type { LocalContainer } from './container.js';
import { endpointsOf, portsOf, type RehearsalEndpoints } from './endpoints.js';
import { type PodPlan, RehearsedManifest } from './manifest.js';
import { LocalPod } from './pod.js';
import type { SecretValue } from './pod-files.js';
import { disown, FOLDER_PREFIX, own, type ProcessInfo, removeAbandonedRuns, signalAll } from './processes.js';
import { COMMAND_TIMEOUT_MS, RehearsalView } from './view.js';
import { Writer, type WriterOptions } from './writer.js';

export interface RehearsalOptions {
  /**
   * The folders to search for the Redis or Valkey programs, in the format of `PATH`.
   * @default - the PATH of this process
   */
  readonly searchPath?: string;
  /**
   * The folders to search for Redis modules, in the format of `PATH`. A module that is not found is skipped.
   * @default - the module folders of the official image and of Debian's packages
   */
  readonly modulePath?: string;
  /**
   * Whether pods address each other by host name instead of by IP address. In a cluster, pods use host names if TLS is
   * enabled.
   * @default false
   */
  readonly named?: boolean;
  /** Environment variables to add to every container. @default - none */
  readonly variables?: Readonly<Record<string, string>>;
  /** The pods' addresses, which must belong to this machine. @default - a free block of IPv4 loopback addresses */
  readonly addresses?: AddressBlock;
  /** The shell that runs the containers' scripts. @default 'system' */
  readonly shell?: ShellKind;
  /**
   * The delay before each consecutive restart of a container, in milliseconds. The last value repeats.
   * @default [0, 1000] - shorter than `KUBELET_BACKOFF_MS`, to keep rehearsals fast. That can hide a crash loop.
   */
  readonly backoffMs?: readonly number[];
  /**
   * Whether each container runs in a cgroup with the manifest's memory and CPU limits. See `canEnforceLimits()`.
   * @default false
   */
  readonly enforceLimits?: boolean;
}

/** The last octet of the loopback address of the first dedicated Sentinel pod. Server pods start at 1. */
const FIRST_SENTINEL_HOST = 101;

const VERIFICATION_HOST = 201;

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
 * SIGTERM. Readiness probes run on request. It does not emulate network partitions, DNS, NetworkPolicies, user IDs,
 * read-only file systems or restarts by a liveness probe.
 */
export class Rehearsal {
  /** Queries the servers and Sentinels directly. */
  readonly view: RehearsalView;
  /** The addresses, ports and credentials for connecting to the pods. */
  readonly endpoints: RehearsalEndpoints;
  readonly topology: string;
  readonly engine: EngineName;
  /** Messages on how the local run differs from the manifest, such as substituted Secrets and missing modules. */
  readonly notes: readonly string[];
  private readonly binaries: Binaries;
  private readonly modules: Modules;
  private readonly hosts: ReadonlyMap<string, number>;
  /** The server and Sentinel pods, by name. */
  private readonly localPods = new Map<string, LocalPod>();
  private readonly secret: SecretValue = { passwordSeed: randomBytes(18).toString('base64url'), changed: new Map() };
  private readonly writers: Writer[] = [];
  private readonly cancelCleanup: () => void;
  private verification?: LocalPod;
  private ownAuthority?: CertificateAuthority;
  private closed = false;

  /** Creates a temporary folder, reserves loopback addresses, and sets up the pods without starting them. */
  static async create(objects: readonly KubeObject[], options: RehearsalOptions = {}): Promise<Rehearsal> {
    removeAbandonedRuns();
    const manifest = new RehearsedManifest(objects);
    const folder = mkdtempSync(join(tmpdir(), FOLDER_PREFIX));
    let block: AddressBlock | undefined;
    try {
      own(folder);
      block =
        options.addresses ?? (await claimAddresses([...hostsOf(manifest).values()], Object.values(portsOf(manifest))));
      return new Rehearsal(folder, block, manifest, options);
    } catch (error) {
      block?.release();
      rmSync(folder, { recursive: true, force: true });
      throw error;
    }
  }

  private constructor(
    readonly folder: string,
    private readonly block: AddressBlock,
    private applied: RehearsedManifest,
    private readonly options: RehearsalOptions,
  ) {
    const { shell = 'system', searchPath = process.env.PATH ?? '' } = options;
    this.topology = applied.topology;
    this.engine = applied.declared('ENGINE', 'redis') as EngineName;
    this.binaries = gatherBinaries(join(folder, 'bin'), this.engine, shell, searchPath);
    this.hosts = hostsOf(applied);
    this.modules = new Modules(options.modulePath);
    this.provideCertificate();
    for (const name of this.hosts.keys()) this.recreatePod(name);
    this.verification = applied.verification && this.podOf(applied.verification);
    this.endpoints = endpointsOf(() => this.applied, this.localPods, this.addressOf);
    this.notes = [...notesOn(applied, this.binaries), ...this.modules.notesOn(applied.serverConfiguration)];
    this.view = new RehearsalView(this.endpoints);
    // The containers run in their own sessions, so they would otherwise outlive this process.
    this.cancelCleanup = onExit(() => {
      for (const { containers } of this.allPods()) for (const container of containers) container.killNow();
      rmSync(folder, { recursive: true, force: true });
    });
  }

  /** The names of the server pods, in ordinal order. */
  get servers(): readonly string[] {
    return this.endpoints.servers;
  }

  get sentinels(): readonly string[] {
    return this.endpoints.sentinels;
  }

  get pods(): readonly string[] {
    return [...this.localPods.keys()];
  }

  get version(): string {
    return this.binaries.version;
  }

  /**
   * Starts the given pods, or all pods, without waiting for them to become ready.
   * @param directives lines to append to redis.conf, which last until the pod's next start
   */
  start(pods: readonly string[] = this.pods, directives: readonly string[] = []): void {
    if (this.closed) throw new Error(`the rehearsal of '${this.topology}' is closed. Create a new one`);
    for (const name of pods) this.pod(name).start(directives);
  }

  /**
   * Deletes a pod gracefully and starts its replacement from the most recently applied manifest. No replacement starts
   * if the rehearsal was closed in the meantime.
   */
  async replacePod(name: string): Promise<void> {
    await this.deletePod(name);
    if (this.closed) return;
    this.recreatePod(name);
    this.start([name]);
  }

  /**
   * Replaces the manifest with a new version that has the same pods. The verification Job uses the new manifest
   * immediately. Each pod uses it only after `replacePod`, except for the Secrets and users (see `refreshSecret`).
   */
  apply(objects: readonly KubeObject[]): void {
    this.applied = new RehearsedManifest(objects);
    this.secret.applied = this.applied;
    this.provideCertificate();
    this.verification = this.applied.verification && this.podOf(this.applied.verification);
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
    this.secret.changed.set(key, password);
  }

  /**
   * The temporary CA that signed the pods' generated certificate.
   * @throws if the rehearsal did not create a certificate
   */
  get authority(): CertificateAuthority {
    if (!this.ownAuthority) throw new Error('the rehearsal has generated no certificate');
    return this.ownAuthority;
  }

  /**
   * Issues a new certificate. A pod sees it after `refreshSecret` or when it is next started.
   * @param by the signing CA @default - the rehearsal's own CA
   * @param trusted the CAs in the CA bundle @default - only the signing CA
   * @param days the validity period @default 30
   */
  renewCertificate(by = this.authority, trusted: readonly CertificateAuthority[] = [by], days?: number): void {
    const addresses = [...this.hosts.keys()].map(this.addressOf);
    const names = addresses.flatMap((address) => [`IP:${address}`, `DNS:${nameOf(address)}`]);
    const externalHost = this.applied.declared('EXTERNAL_HOST', '');
    if (externalHost !== '') names.push(`${isIP(externalHost) ? 'IP' : 'DNS'}:${externalHost}`);
    const ca = trusted.map(({ certificate }) => certificate).join('');
    this.secret.certificate = { ...by.issue({ names, days }), ca };
  }

  /** Updates a pod's mounted Secret files, as the kubelet does up to two minutes after a Secret changes. */
  refreshSecret(pod: string): void {
    this.pod(pod).files.refreshSecret();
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

  hasContainer(pod: string, name: string): boolean {
    return this.pod(pod).containers.some(({ plan }) => plan.title === `${pod}/${name}`);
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
    return this.verification?.runOnce(VERIFY_TIMEOUT_MS);
  }

  /** The last lines of every container's log. */
  tails(lines = 12): string {
    const containers = [...this.localPods.values()].flatMap((pod) => pod.containers);
    const tail = (container: LocalContainer) => container.output().trimEnd().split('\n').slice(-lines);
    return containers.flatMap((container) => [`==> ${container.plan.title}`, ...tail(container)]).join('\n');
  }

  /** Stops all writers and processes, and releases the addresses. Deletes the folder unless `keep` is set. */
  async close({ keep = false } = {}): Promise<void> {
    this.closed = true;
    await within(5000, Promise.all(this.writers.map((writer) => writer.stop())));
    await Promise.all(this.allPods().map((pod) => pod.crash()));
    this.cancelCleanup();
    this.block.release();
    if (keep) disown(this.folder);
    else rmSync(this.folder, { recursive: true, force: true });
  }

  /** Recreates a pod from the current manifest, without starting it. */
  private recreatePod(name: string): void {
    const plan = [...this.applied.servers, ...this.applied.separateSentinels].find((one) => one.name === name);
    if (plan) this.localPods.set(name, this.podOf(plan));
  }

  private readonly addressOf = (pod: string): string => this.block.address(this.hosts.get(pod) ?? VERIFICATION_HOST);

  private provideCertificate(): void {
    if (this.ownAuthority || this.applied.missingCertificate === undefined) return;
    this.ownAuthority = new CertificateAuthority();
    this.renewCertificate();
  }

  private podOf(plan: PodPlan): LocalPod {
    const { addressOf, secret, modules } = this;
    const { named, variables, backoffMs = [0, 1000], enforceLimits = false } = this.options;
    const hostOf = (pod: string) => (named ? nameOf(addressOf(pod)) : addressOf(pod));
    return new LocalPod(
      { plan, manifest: this.applied, address: addressOf(plan.name), addressOf, hostOf, variables },
      join(this.folder, plan.name),
      { ...this.binaries, secret, modules, backoffMs, enforceLimits },
    );
  }

  private allPods(): LocalPod[] {
    return [...this.localPods.values(), ...(this.verification ? [this.verification] : [])];
  }

  private pod(name: string): LocalPod {
    const found = this.localPods.get(name);
    if (found) return found;
    throw new Error(`there is no pod '${name}'. Use one of: ${this.pods.join(', ')}`);
  }
}

function describe(processes: ProcessInfo[]): string {
  if (processes.length === 0) return 'the container is not running';
  return `its processes are ${processes.map(({ program }) => program).join(', ')}`;
}

function hostsOf({ servers, separateSentinels }: RehearsedManifest): Map<string, number> {
  return new Map([
    ...servers.map(({ name }, ordinal): [string, number] => [name, 1 + ordinal]),
    ...separateSentinels.map(({ name }, ordinal): [string, number] => [name, FIRST_SENTINEL_HOST + ordinal]),
  ]);
}

function notesOn(manifest: RehearsedManifest, { version, gatewayOptions }: Binaries): string[] {
  const engine = manifest.declared('ENGINE', 'redis') as EngineName;
  const { isDurable } = manifest;
  const oldest = (isDurable ? OLDEST_DURABLE_VERSION : OLDEST_VERSION)[engine];
  const unsupported = `the local ${engine}-server ${version} is not supported, so results may differ. Put ${oldest} or newer on the PATH`;
  const lacksWaitAof = isDurable && gatewayOptions.length > 0;
  return [
    ...(isAtLeast(version, oldest) ? [] : [unsupported]),
    ...(lacksWaitAof ? [`Redis ${version} has no WAITAOF, so replies do not wait for the replicas' disks`] : []),
    ...manifest.missingSecrets.map(
      (secret) => `Secret '${secret}' is not in the manifest, so a random password is used`,
    ),
    ...(manifest.missingCertificate === undefined
      ? []
      : [`Secret '${manifest.missingCertificate}' is not in the manifest, so a temporary certificate is used`]),
    ...(manifest.hasExporters ? ['the exporters are not run'] : []),
  ];
}

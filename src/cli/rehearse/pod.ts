import { mkdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Container as ContainerSpec } from 'kubernetes-types/core/v1.js';
import { millicores } from '../../constructs/kube/container-resources.js';
import { amountOf } from '../../constructs/schema/quantities.js';
import type { Modules } from './binaries.js';
import { Cgroup } from './cgroup.js';
import { type ContainerPlan, LocalContainer, planProbe, runProbe } from './container.js';
import { environmentOf, type PodContext } from './pod-environment.js';
import { PodFiles, type SecretValue } from './pod-files.js';
import { signalAll } from './processes.js';

/** The settings that are shared by all pods in a local run of a topology. */
export interface SharedPodSettings {
  /** The path of the local shell to run when a container's command calls `/bin/sh`. */
  readonly shell: string;
  readonly path: string;
  readonly gatewayOptions: readonly string[];
  readonly secret: SecretValue;
  readonly modules: Modules;
  readonly backoffMs: readonly number[];
  readonly enforceLimits: boolean;
}

/** Kubernetes' default for `terminationGracePeriodSeconds`. */
const DEFAULT_GRACE_S = 30;
/** The minimum time that the kubelet allows between SIGTERM and SIGKILL, even if the grace period has expired. */
const MIN_GRACE_MS = 2000;

/** Emulates a Kubernetes pod with local processes, folders and a loopback address. */
export class LocalPod {
  /** All containers in start order, sidecars first. */
  readonly containers: LocalContainer[];
  private readonly sidecars: LocalContainer[];
  private readonly mains: LocalContainer[];
  readonly files: PodFiles;

  constructor(
    readonly context: PodContext,
    readonly folder: string,
    private readonly settings: SharedPodSettings,
  ) {
    const { plan, manifest } = context;
    mkdirSync(join(folder, 'logs'), { recursive: true, mode: 0o700 });
    this.files = new PodFiles(join(folder, 'volumes'), plan, manifest, settings.secret, settings.modules);
    const build = (spec: ContainerSpec) =>
      new LocalContainer(this.planOf(spec), settings.backoffMs, this.cgroupOf(spec));
    const initContainers = plan.spec.initContainers ?? [];
    const nonSidecar = initContainers.find(({ restartPolicy }) => restartPolicy !== 'Always');
    if (nonSidecar)
      throw new Error(
        `init container '${nonSidecar.name}' of pod '${plan.name}' cannot be rehearsed, because it is not a sidecar`,
      );
    this.sidecars = initContainers.map(build);
    this.mains = plan.spec.containers.map(build);
    this.containers = [...this.sidecars, ...this.mains];
  }

  get name(): string {
    return this.context.plan.name;
  }

  get running(): boolean {
    return this.containers.some(({ running }) => running);
  }

  container(name: string): LocalContainer {
    const found = this.containers.find(({ plan }) => plan.title === `${this.name}/${name}`);
    if (found) return found;
    const names = this.containers.map(({ plan }) => plan.title.split('/')[1]).join(', ');
    throw new Error(`pod '${this.name}' has no container '${name}'. Use one of: ${names}`);
  }

  /** Prepares the volumes and starts all containers, without waiting for startup probes. */
  start(directives: readonly string[] = []): void {
    if (this.running) throw new Error(`pod '${this.name}' is already running`);
    this.files.prepare(directives);
    for (const container of this.containers) container.start();
  }

  /**
   * Shuts the pod down as the kubelet does. The main containers run their preStop hooks and are terminated in parallel,
   * and then the sidecars are terminated in reverse order.
   */
  async delete(): Promise<void> {
    const end = Date.now() + (this.context.plan.spec.terminationGracePeriodSeconds ?? DEFAULT_GRACE_S) * 1000;
    const graceLeft = () => Math.max(end - Date.now(), MIN_GRACE_MS);
    await Promise.all(
      this.mains.map(async (container) => {
        if (container.running && container.plan.preStop)
          await container.execute(container.plan.preStop, end - Date.now());
        await container.terminate(graceLeft());
      }),
    );
    for (const sidecar of this.sidecars.toReversed()) await sidecar.terminate(graceLeft());
  }

  /** Kills all containers immediately, without hooks or SIGTERM. */
  async crash(): Promise<void> {
    await Promise.all(this.containers.map((container) => container.kill()));
  }

  loseVolume(): void {
    if (this.running) throw new Error(`pod '${this.name}' is running. Crash or delete it before you remove its volume`);
    this.files.loseClaims();
  }

  signal(signal: NodeJS.Signals): void {
    for (const { processes } of this.containers) signalAll(processes, signal);
  }

  /** Runs each container's readiness probe once. Returns true if all containers are running and no probe fails. */
  async isReady(): Promise<boolean> {
    const results = this.containers.map(async (container) => {
      const probe = container.plan.readinessProbe;
      if (!container.running) return false;
      return !probe || runProbe(probe, container);
    });
    return (await Promise.all(results)).every(Boolean);
  }

  /** Runs the first main container to completion, as a Job does, and returns its exit code and output. */
  async runOnce(timeoutMs: number): Promise<{ code: number; output: string }> {
    this.files.prepare();
    const [main] = this.mains as [LocalContainer];
    const before = main.output().length;
    const { code } = await main.execute(main.plan.command, timeoutMs);
    return { code, output: main.output().slice(before) };
  }

  private cgroupOf({ name, resources }: ContainerSpec): Cgroup | undefined {
    if (!this.settings.enforceLimits) return undefined;
    const { memory, cpu } = resources?.limits ?? {};
    const limits = { memoryBytes: amountOf(memory), millicores: cpu === undefined ? undefined : millicores(`${cpu}`) };
    return new Cgroup(`${basename(dirname(this.folder))}.${this.name}.${name}`, limits);
  }

  private planOf(spec: ContainerSpec): ContainerPlan {
    const mapPaths = this.files.mapPaths(spec);
    const programs: Record<string, string> = { '/bin/sh': this.settings.shell, node: process.execPath };
    const localCommand = (command: readonly string[]) => command.map((word) => programs[word] ?? mapPaths(word));
    const probe = { address: this.context.address, command: localCommand };
    const command = [...(spec.command ?? []), ...(spec.args ?? [])];
    if (command.length === 0)
      throw new Error(`container '${spec.name}' of pod '${this.name}' has no command to rehearse`);
    const options = spec.name === 'gateway' ? this.settings.gatewayOptions : [];
    const preStop = spec.lifecycle?.preStop?.exec?.command;
    return {
      title: `${this.name}/${spec.name}`,
      command: localCommand(command).toSpliced(1, 0, ...options),
      env: { ...environmentOf(spec, this.context, mapPaths), PATH: this.settings.path },
      folder: this.folder,
      log: join(this.folder, 'logs', `${spec.name}.log`),
      preStop: preStop && localCommand(preStop),
      readinessProbe: planProbe(spec.readinessProbe, spec, probe),
    };
  }
}

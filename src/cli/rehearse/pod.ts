import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type {
  ConfigMapProjection,
  Container as ContainerSpec,
  EnvVar,
  KeyToPath,
  Volume,
} from 'kubernetes-types/core/v1.js';
import { VOLUMES } from '../../constructs/kube/container.js';
import { configMapsIn } from '../shared/kubernetes.js';
import type { Modules } from './binaries.js';
import { contentOf, type IssuedCertificate } from './certificates.js';
import { type ContainerPlan, LocalContainer, planProbe, runProbe } from './container.js';
import { type PodPlan, type RehearsedManifest, SERVER_CONFIGURATION, secretsIn } from './manifest.js';
import { signalAll } from './processes.js';

/** The settings that are shared by all pods in a local run of a topology. */
export interface SharedPodSettings {
  /** The path of the local shell to run when a container's command calls `/bin/sh`. */
  readonly shell: string;
  readonly path: string;
  readonly secret: SecretValue;
  readonly modules: Modules;
  readonly backoffMs: readonly number[];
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
    const build = (spec: ContainerSpec) => new LocalContainer(this.planOf(spec), settings.backoffMs);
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

  private planOf(spec: ContainerSpec): ContainerPlan {
    const mapPaths = this.files.mapPaths(spec);
    const programs: Record<string, string> = { '/bin/sh': this.settings.shell, node: process.execPath };
    const localCommand = (command: readonly string[]) => command.map((word) => programs[word] ?? mapPaths(word));
    const probe = { address: this.context.address, command: localCommand };
    const command = [...(spec.command ?? []), ...(spec.args ?? [])];
    if (command.length === 0)
      throw new Error(`container '${spec.name}' of pod '${this.name}' has no command to rehearse`);
    const preStop = spec.lifecycle?.preStop?.exec?.command;
    return {
      title: `${this.name}/${spec.name}`,
      command: localCommand(command),
      env: { ...environmentOf(spec, this.context, mapPaths), PATH: this.settings.path },
      folder: this.folder,
      log: join(this.folder, 'logs', `${spec.name}.log`),
      preStop: preStop && localCommand(preStop),
      readinessProbe: planProbe(spec.readinessProbe, spec, probe),
    };
  }
}

/** A locally emulated pod's spec and address, and functions that look up the addresses of the other pods. */
export interface PodContext {
  readonly plan: PodPlan;
  readonly manifest: RehearsedManifest;
  readonly address: string;
  /** Returns the loopback address of the pod with this name. */
  addressOf(pod: string): string;
  /**
   * Returns a pod's IP address, or its host name if `RehearsalOptions.named` is set. In a local run, this value
   * replaces the DNS name of the pod's Service.
   */
  hostOf(pod: string): string;
}

/** Matches a Service's fully qualified DNS name and captures the Service's name. */
const SERVICE_NAME = /([a-z0-9-]+)\.[a-z0-9-]+\.svc(?:\.[a-z0-9-]+)+\.?/g;
/** Matches an unqualified host name that is followed by a port. */
const SHORT_NAME = /(?<![\w.-])[a-z][a-z0-9-]*(?=:\d)/g;

/**
 * Builds a container's environment for this machine. It resolves field references and `$(NAME)`, replaces Service names
 * with pod addresses, and maps mount paths to local folders. Nothing is inherited from this process.
 *
 * The variables `BIND` and `LOCAL` are set to the pod's own address. All pods share this machine's network, so they
 * would collide if they listened on all addresses.
 */
function environmentOf(
  container: ContainerSpec,
  context: PodContext,
  mapPaths: (text: string) => string,
): Record<string, string> {
  const environment: Record<string, string> = {};
  for (const variable of container.env ?? []) {
    // Skip variables from an optional ConfigMap, which exists only during an in-place restore in a cluster.
    if (variable.valueFrom?.configMapKeyRef?.optional) continue;
    // Skip the Service addresses that the verification Job would test, because they need kube-proxy.
    if (/^(SENTINEL|MASTER|READ)_SERVICE$/.test(variable.name)) continue;
    environment[variable.name] = expand(valueOfVariable(variable, container, context), environment);
  }
  const mapped = Object.entries(environment).map(([name, value]) => [name, mapPaths(toAddresses(value, context))]);
  const own = { BIND: context.address, LOCAL: context.address };
  const present = Object.entries(own).filter(([name]) => name in environment);
  return { ...Object.fromEntries(mapped), ...Object.fromEntries(present) };
}

function valueOfVariable(variable: EnvVar, container: ContainerSpec, { plan, manifest, address }: PodContext): string {
  if (!variable.valueFrom) return variable.value ?? '';
  const fields: Record<string, string> = {
    'metadata.name': plan.name,
    'metadata.namespace': manifest.namespace,
    'status.podIP': address,
    'status.podIPs': address,
  };
  const field = variable.valueFrom.fieldRef?.fieldPath ?? '';
  const value = fields[field];
  if (value !== undefined) return value;
  throw new Error(
    `'${variable.name}' of container '${container.name}' in pod '${plan.name}' has a source that a rehearsal does not ` +
      `support (${JSON.stringify(variable.valueFrom)}). Use a fieldRef to one of: ${Object.keys(fields).join(', ')}`,
  );
}

/** Expands `$(NAME)` references to earlier variables as Kubernetes does. Unknown references are left unchanged. */
function expand(value: string, earlier: Record<string, string>): string {
  return value.replace(/\$\(([A-Za-z_][A-Za-z0-9_]*)\)/g, (whole, name: string) => earlier[name] ?? whole);
}

/** Replaces each Service DNS name in `value` with the address of the first pod that the Service selects. */
function toAddresses(value: string, { manifest, hostOf }: PodContext): string {
  const named = value.replace(SERVICE_NAME, (name, service: string) => {
    const [pod] = manifest.podsBehind(service);
    if (pod) return hostOf(pod.name);
    throw new Error(`'${name}' refers to the Service '${service}', which selects no pod of the manifest`);
  });
  return named.replace(SHORT_NAME, (name) => {
    const [pod] = manifest.podsBehind(name);
    return pod ? hostOf(pod.name) : name;
  });
}

type MountedFile = [name: string, content: string | Buffer];

/** The current contents of the Secrets in a local run of a topology. All pods share this object. */
export interface SecretValue {
  /** A random string from which passwords are derived for Secrets that are not in the manifest. */
  readonly passwordSeed: string;
  /** The passwords that were changed during the run, by Secret key. The key `''` is the fallback for all other keys. */
  readonly changed: Map<string, string>;
  /** The certificate to use if the manifest does not contain the TLS Secret. */
  certificate?: IssuedCertificate;
}

/**
 * The ACL user for a local run's own connections, if the topology defines ACL users. This user is appended to the ACL
 * files with all permissions, so the topology's users need no changes.
 */
export const REHEARSAL_USER = 'rehearsal';
const USER_FILES = ['users.acl', 'sentinel-users.acl'];

/**
 * Emulates a pod's volumes as local folders, `<folder>/<volume>`. PVCs keep their data when the pod is recreated. All
 * other volumes are rebuilt at each start.
 *
 * The files differ from the manifest's ConfigMaps and Secrets in three ways: module paths point to local files, the ACL
 * files include `REHEARSAL_USER`, and passwords that were changed during the run have their new values.
 */
export class PodFiles {
  constructor(
    readonly folder: string,
    private readonly plan: PodPlan,
    private readonly manifest: RehearsedManifest,
    private readonly secret: SecretValue,
    private readonly modules: Modules,
  ) {}

  /** Creates missing PVC folders and rebuilds all other volumes. Appends `directives` to redis.conf. */
  prepare(directives: readonly string[] = []): void {
    for (const claim of this.plan.claims) mkdirSync(this.path(claim), { recursive: true, mode: 0o700 });
    for (const volume of this.plan.spec.volumes ?? []) {
      rmSync(this.path(volume.name), { recursive: true, force: true });
      mkdirSync(this.path(volume.name), { recursive: true, mode: 0o700 });
      for (const [file, content] of this.filesOf(volume)) {
        const path = join(this.path(volume.name), file);
        mkdirSync(dirname(path), { recursive: true });
        const complete =
          file === SERVER_CONFIGURATION ? content + directives.map((line) => `\n${line}\n`).join('') : content;
        writeFileSync(path, complete, { mode: 0o444 });
      }
    }
  }

  /** Updates the mounted Secret files, as the kubelet does after a Secret changes. Each file is replaced atomically. */
  refreshSecret(): void {
    for (const volume of this.plan.spec.volumes ?? []) {
      for (const [file, content] of secretsIn(volume).length > 0 ? this.filesOf(volume) : []) {
        const path = join(this.path(volume.name), file);
        writeFileSync(`${path}.new`, content, { mode: 0o444 });
        renameSync(`${path}.new`, path);
      }
    }
  }

  loseClaims(): void {
    for (const claim of this.plan.claims) rmSync(this.path(claim), { recursive: true, force: true });
  }

  /** Returns a function that replaces a container's mount paths in a string with the local folders. */
  mapPaths(container: ContainerSpec): (text: string) => string {
    const mounts = new Map(
      (container.volumeMounts ?? []).map(({ name, mountPath, subPath = '' }) => [
        mountPath.replace(/\/$/, ''),
        join(this.path(name), subPath),
      ]),
    );
    if (mounts.size === 0) return (text) => text;
    const longestFirst = [...mounts.keys()].sort((a, b) => b.length - a.length).map(escapeForPattern);
    const pattern = new RegExp(`(?<=^|[\\s=:,])(${longestFirst.join('|')})(?=$|[/\\s:,])`, 'g');
    return (text) => text.replace(pattern, (path) => mounts.get(path) ?? path);
  }

  private path(volume: string): string {
    return join(this.folder, volume);
  }

  private filesOf(volume: Volume): MountedFile[] {
    if (volume.emptyDir) return [];
    const configMaps = configMapsIn(volume);
    if (configMaps.length > 0) return configMaps.flatMap((source) => this.configFiles(volume.name, source));
    if (volume.secret && volume.name === VOLUMES.tls) return this.certificateFiles(volume.secret);
    if (volume.secret) {
      const { secretName = '', items, optional } = volume.secret;
      return this.secretFiles(secretName, items, optional);
    }
    if (volume.projected) {
      const files = (volume.projected.sources ?? []).flatMap(({ secret }) =>
        secret ? this.secretFiles(secret.name ?? '', secret.items, secret.optional) : [],
      );
      return [...files, [REHEARSAL_USER, this.secret.passwordSeed]];
    }
    throw new Error(
      `volume '${volume.name}' of pod '${this.plan.name}' has a type that a rehearsal does not support. Use ` +
        "configMap, secret, projected, emptyDir or a StatefulSet's volumeClaimTemplates",
    );
  }

  private configFiles(volume: string, { name = '', items }: ConfigMapProjection): MountedFile[] {
    const content = this.manifest.content('ConfigMap', name);
    if (!content) throw new Error(`volume '${volume}' refers to ConfigMap '${name}', which is not in the manifest`);
    return select(content, items, `ConfigMap '${name}'`).map(([file, text]) => {
      if (USER_FILES.includes(file)) return [file, `${text}user ${REHEARSAL_USER} ~* &* +@all\n`];
      return [file, file === SERVER_CONFIGURATION ? this.modules.localize(String(text)) : text];
    });
  }

  private certificateFiles({ secretName = '', items = [], optional }: NonNullable<Volume['secret']>): MountedFile[] {
    const { certificate } = this.secret;
    const fromManifest = this.manifest.content('Secret', secretName);
    if (fromManifest || !certificate)
      return fromManifest ? select(fromManifest, items, `Secret '${secretName}'`, optional) : [];
    const original = contentOf(certificate);
    return items.map(({ path }) => [path, original[path] ?? '']);
  }

  private secretFiles(name: string, items: KeyToPath[] | undefined, optional?: boolean): MountedFile[] {
    const keys = items?.map(({ key }) => key) ?? ['password'];
    const { passwordSeed, changed } = this.secret;
    const generated = Object.fromEntries(keys.map((key) => [key, `${passwordSeed}.${name}.${key}`]));
    const original = this.manifest.content('Secret', name) ?? generated;
    const now = Object.fromEntries(
      Object.entries(original).map(([key, value]) => [key, changed.get(key) ?? changed.get('') ?? value]),
    );
    return select(now, items, `Secret '${name}'`, optional);
  }
}

function select(
  content: Record<string, string | Buffer>,
  items: KeyToPath[] | undefined,
  from: string,
  optional = false,
) {
  if (!items) return Object.entries(content);
  return items.flatMap(({ key, path }): MountedFile[] => {
    const value = content[key];
    if (value === undefined && !optional) throw new Error(`${from} has no key '${key}'`);
    return value === undefined ? [] : [[path, value]];
  });
}

function escapeForPattern(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}

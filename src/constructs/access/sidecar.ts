import { Size } from 'cdk8s';
import type { Construct } from 'constructs';
import { objectNames } from '../../contract/names.js';
import { PROXY_DIR } from '../../contract/paths.js';
import { REDIS_PORT } from '../../contract/ports.js';
import { type ContainerResources, NAMESPACE_VARIABLE, resourcesSpec, variables } from '../kube/container.js';
import { type ContainerResourceOptions, containerRules, resolveContainer } from '../kube/container-resources.js';
import { contentHash } from '../kube/json.js';
import { addConfigMap, metadata, type PartProps } from '../kube/objects.js';
import { type EnvVar, RESTRICTED_CONTAINER, type Volume, type VolumeMount } from '../kube/pod.js';
import type { PodOptions } from '../kube/pod-options.js';
import { HAPROXY_USER, TLS_FILES, withCpuLimit } from '../kube/pod-template.js';
import { type NameOrResource, nameOf } from '../kube/reference.js';
import { bytes } from '../schema/quantities.js';
import type { TlsClients } from '../tls/tls.js';
import type { ClientFacts } from './client-facts.js';
import { CLIENT_BYTES, SIDECAR_TLS_DIRS, type SidecarVariables, sidecarConfig } from './haproxy.js';
import follow from './scripts/follow.lua';

/** The settings of a topology that its proxy sidecar depends on. */
export interface SidecarSettings {
  readonly name: string;
  readonly namespace?: string;
  readonly clusterDomain: string;
  readonly servers: number;
  readonly images: { readonly haproxy: string };
  readonly pod: PodOptions;
  readonly defaultCpuLimit?: string;
}

/** Options for the HAProxy sidecar in an application's pod. */
export interface SidecarOptions {
  /** The port on 127.0.0.1 that routes to the master. @default 6379 */
  readonly port?: number;
  /** The port on 127.0.0.1 that routes to the replicas. @default - `port` + 1 */
  readonly readPort?: number;
  /** The memory limit of the proxy. Each connection uses up to 40 KiB. @default Size.mebibytes(64) */
  readonly memory?: Size;
  /**
   * The requests and limits of the proxy, for a namespace with a LimitRange or a ResourceQuota. A memory limit that is
   * set here overrides `memory`.
   * @default - requests of 10m CPU and 32Mi, the limit in `memory`, and the topology's `defaultCpuLimit`
   */
  readonly resources?: ContainerResourceOptions;
  /**
   * The Secret with the application's client certificate (`tls.crt` and `tls.key`). Set it if `tls.clients` is
   * `required`.
   * @default - none
   */
  readonly certificate?: NameOrResource;
  /**
   * The Secret to read the CA certificates from: a copy of the topology's TLS Secret, with the same key.
   * @default - the topology's Secret
   */
  readonly caSecret?: NameOrResource;
}

/** A volume that the sidecar mounts. */
export interface SidecarVolume extends Pick<Volume, 'name' | 'configMap'> {
  readonly secret?: Omit<NonNullable<Volume['secret']>, 'defaultMode'>;
}

/**
 * The number of spare server entries in the sidecar's configuration. They let the topology grow, such as from 3 to 5
 * servers, without a restart of the application pods.
 */
const SPARE_SERVERS = 2;
const DEFAULT_MEMORY = Size.mebibytes(64);
const MIN_MEMORY = Size.mebibytes(32);
/** The memory that HAProxy uses without clients, with a small margin. */
const PROGRAM_BYTES = 24 * 2 ** 20;
const MAX_PORT = 65_535;

/**
 * An HAProxy sidecar for applications with poor or no support for Sentinel or TLS. It routes to the master, and closes
 * connections as soon as the master changes. It holds no password, and is reachable only from its own pod.
 *
 * It starts before the application's containers and stops after them, so it also works in Jobs.
 */
export class Sidecar {
  /** The name of the ConfigMap that holds `data`. */
  readonly configMapName: string;
  readonly data: Readonly<Record<string, string>>;

  /** @param applicationConfig The name of the ConfigMap, if it belongs to an application instead of the topology. */
  constructor(
    private readonly settings: SidecarSettings,
    readonly facts: ClientFacts,
    private readonly applicationConfig?: string,
  ) {
    const { name, servers, clusterDomain } = settings;
    const names = objectNames(name);
    this.configMapName = applicationConfig ?? names.sidecar;
    const config = sidecarConfig({
      servers: Array.from({ length: servers + SPARE_SERVERS }, (_, ordinal) => names.server(ordinal)),
      clusterDomain,
      tls: this.facts.tls && { hasCertificate: this.facts.tls.clients === 'required' },
    });
    this.data = { 'sidecar.cfg': config, 'follow.lua': follow };
  }

  /** Adds the ConfigMap. Its name never changes, so a new application pod always gets the current configuration. */
  addConfig(scope: Construct, id: string, part: PartProps): void {
    const name = this.configMapName;
    const meta = this.applicationConfig ? { name, namespace: part.namespace } : metadata(part, name);
    addConfigMap(scope, id, meta, { data: this.data });
  }

  /** A pod annotation with a hash of the configuration, so that a change restarts the application's pods. */
  get annotations(): Readonly<Record<string, string>> {
    return { [`cdk8s-redis-sentinel/sidecar-${this.settings.name}`]: contentHash(this.data) };
  }

  container(options: SidecarOptions = {}) {
    const { port, readPort } = portsOf(options);
    const resources = resourcesOf(options);
    const { namespace, images, pod, defaultCpuLimit } = this.settings;
    const values: Omit<SidecarVariables, 'NAMESPACE'> = {
      MASTER_PORT: String(port),
      READ_PORT: String(readPort),
      CLIENTS: String(Math.floor((bytes(resources.limits.memory) - PROGRAM_BYTES) / CLIENT_BYTES)),
    };
    const namespaceVariable: EnvVar =
      namespace === undefined ? NAMESPACE_VARIABLE : { name: 'NAMESPACE', value: namespace };
    const container = {
      name: this.name,
      image: images.haproxy,
      restartPolicy: 'Always' as const,
      command: ['haproxy', '-db', '-f', `${PROXY_DIR}/sidecar.cfg`],
      env: [namespaceVariable, ...variables({ ...values })],
      resources: resourcesSpec(resources),
      securityContext: {
        ...RESTRICTED_CONTAINER,
        runAsNonRoot: true,
        // The sidecar could also run as the application's user, but that user's ID is not known here.
        ...(pod.securityContext !== 'none' && { runAsUser: HAPROXY_USER, runAsGroup: HAPROXY_USER }),
        seccompProfile: { type: 'RuntimeDefault' },
      },
      terminationMessagePolicy: 'FallbackToLogsOnError' as const,
      volumeMounts: this.mounts(options).map(({ mount }) => mount),
    };
    return { ...container, resources: withCpuLimit(container, defaultCpuLimit).resources };
  }

  mounts(options: SidecarOptions = {}): { readonly mount: VolumeMount; readonly volume: SidecarVolume }[] {
    const { tls } = this.facts;
    this.assertCertificate(options, tls?.clients);
    const config = { configMap: { name: this.configMapName } };
    const secretSource = (secretName: string, items: Readonly<Record<string, string>>) => ({
      secret: { secretName, items: Object.entries(items).map(([key, path]) => ({ key, path })) },
    });
    const { ca, certificate, key } = TLS_FILES;
    const mounts = [this.mount('', PROXY_DIR, config)];
    if (tls) {
      const source = secretSource(nameOf(options.caSecret) ?? tls.ca.name, { [tls.ca.key]: ca });
      mounts.push(this.mount('-ca', siblingDir(SIDECAR_TLS_DIRS.ca), source));
    }
    if (tls && options.certificate) {
      const source = secretSource(nameOf(options.certificate), { 'tls.crt': certificate, 'tls.key': key });
      mounts.push(this.mount('-certificate', siblingDir(SIDECAR_TLS_DIRS.certificate), source));
    }
    return mounts;
  }

  private get name(): string {
    return `${this.settings.name}-proxy`;
  }

  private mount(suffix: string, mountPath: string, source: Omit<SidecarVolume, 'name'>) {
    const name = `${this.name}${suffix}`;
    return { mount: { name, mountPath, readOnly: true }, volume: { name, ...source } };
  }

  private assertCertificate({ certificate }: SidecarOptions, clients: TlsClients | undefined): void {
    if (clients !== 'required' || certificate) return;
    throw new Error(
      `'sidecar.certificate' must name a Secret with a client certificate for '${this.settings.name}'. Pass { certificate: { name: '…' } } with a Secret that contains tls.crt and tls.key. The certificate is needed because the topology has 'tls.clients: required'.`,
    );
  }
}

/**
 * Returns the sidecar's ports, with defaults filled in.
 * @throws Error if a port is out of range, or if both are the same.
 */
export function portsOf({ port = REDIS_PORT, readPort }: SidecarOptions) {
  const ports = { port, readPort: readPort ?? port + 1 };
  for (const [name, value] of Object.entries(ports)) {
    // Only root may listen on ports below 1024.
    if (Number.isInteger(value) && value >= 1024 && value <= MAX_PORT) continue;
    throw new Error(
      `'sidecar.${name}' must be a port from 1024 to ${MAX_PORT}, got ${value}. Remove it to use the default.`,
    );
  }
  if (ports.port !== ports.readPort) return ports;
  throw new Error(
    `'sidecar.readPort' must differ from 'sidecar.port', got ${port} for both. Remove 'sidecar.readPort' to use 'sidecar.port' + 1.`,
  );
}

function resourcesOf({ memory = DEFAULT_MEMORY, resources: configured }: SidecarOptions): ContainerResources {
  const resources = resolveContainer(configured, { cpu: '10m', memory, memoryRequest: MIN_MEMORY });
  const limit = resources.limits.memory;
  if (bytes(limit) < bytes(MIN_MEMORY)) {
    throw new Error(
      `${limit === memory ? "'sidecar.memory'" : "The memory limit in 'sidecar.resources'"} must be at least ${MIN_MEMORY.asString()}, got ${limit.asString()}. Increase it. HAProxy itself uses up to 24 MiB.`,
    );
  }
  const [violation] = containerRules(['sidecar', 'resources'], resources, configured);
  if (violation) throw new Error(`${violation.path.join('.')}: ${violation.message}`);
  return resources;
}

function siblingDir(folder: string): string {
  return PROXY_DIR.replace(/[^/]+$/, folder);
}

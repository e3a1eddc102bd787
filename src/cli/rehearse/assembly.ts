import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { isIP } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TLS_FILES } from '../../constructs/kube/tls-volume.js';
import { OLDEST_VERSION } from '../../contract/engine/engine.js';
import { SENTINEL_PORT } from '../../contract/ports.js';
import { isAtLeast } from '../../contract/versions/version.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { type AddressBlock, claimAddresses, nameOf } from './addresses.js';
import { type Binaries, type EngineName, gatherBinaries, Modules, type ShellKind } from './binaries.js';
import { CertificateAuthority } from './certificates.js';
import { type PodPlan, RehearsedManifest } from './manifest.js';
import { LocalPod } from './pod.js';
import { REHEARSAL_USER, type SecretValue } from './pod-files.js';
import { FOLDER_PREFIX, own, removeAbandonedRuns } from './processes.js';
import type { RehearsalEndpoints } from './view.js';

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
  /** The shell that runs the containers' scripts. @default 'system' */
  readonly shell?: ShellKind;
  /**
   * The delay before each consecutive restart of a container, in milliseconds. The last value repeats.
   * @default [0, 1000] - shorter than the kubelet's 0 s, 10 s, 20 s, … 5 min, to keep rehearsals fast
   */
  readonly backoffMs?: readonly number[];
}

/** The last octet of the loopback address of the first dedicated Sentinel pod. Server pods start at 1. */
const FIRST_SENTINEL_HOST = 101;
const VERIFICATION_HOST = 201;

/**
 * Prepares a local run of a topology: creates a temporary folder, reserves loopback addresses, and sets up the pods
 * without starting them. On failure, the folder and the addresses are released.
 */
export async function assemble(objects: readonly KubeObject[], options: RehearsalOptions): Promise<Assembly> {
  removeAbandonedRuns();
  const manifest = new RehearsedManifest(objects);
  const folder = mkdtempSync(join(tmpdir(), FOLDER_PREFIX));
  let block: AddressBlock | undefined;
  try {
    own(folder);
    block = await claimAddresses([...hostsOf(manifest).values()], Object.values(portsOf(manifest)));
    return new Assembly(folder, block, manifest, options);
  } catch (error) {
    block?.release();
    rmSync(folder, { recursive: true, force: true });
    throw error;
  }
}

/** The resources of a rehearsal (a local run of a topology): its folder, addresses, binaries, credentials and pods. */
export class Assembly {
  readonly engine: EngineName;
  readonly binaries: Binaries;
  readonly notes: string[];
  /** The server and Sentinel pods, by name. */
  readonly pods = new Map<string, LocalPod>();
  readonly endpoints: RehearsalEndpoints;
  readonly secret: SecretValue = { passwordSeed: randomBytes(18).toString('base64url'), changed: new Map() };
  /** The pod of the verification Job, if the manifest has one. */
  verification?: LocalPod;
  /** The temporary CA that signs the pods' certificate. Undefined without TLS, or if the manifest has a certificate. */
  authority?: CertificateAuthority;
  private applied: RehearsedManifest;
  private readonly hosts: ReadonlyMap<string, number>;
  private readonly modules: Modules;

  constructor(
    readonly folder: string,
    readonly block: AddressBlock,
    readonly manifest: RehearsedManifest,
    private readonly options: RehearsalOptions,
  ) {
    this.engine = manifest.declared('ENGINE', 'redis') as EngineName;
    const { shell = 'system', searchPath = process.env.PATH ?? '' } = options;
    this.binaries = gatherBinaries(join(folder, 'bin'), this.engine, shell, searchPath);
    this.hosts = hostsOf(manifest);
    this.modules = new Modules(options.modulePath);
    this.applied = manifest;
    this.provideCertificate();
    for (const name of this.hosts.keys()) this.recreatePod(name);
    this.verification = manifest.verification && this.podOf(manifest.verification);
    this.endpoints = this.podEndpoints();
    this.notes = [...notesOn(manifest, this.binaries), ...this.modules.notesOn(manifest.serverConfiguration)];
  }

  /**
   * Issues a new certificate for all pods.
   * @param by the signing CA
   * @param trusted the CAs in the CA bundle
   * @throws if there is no CA
   */
  renewCertificate(
    by = this.authority,
    trusted: readonly CertificateAuthority[] | undefined = by && [by],
    days?: number,
  ): void {
    if (!by || !trusted)
      throw new Error('there is no certificate to renew, because the rehearsal did not generate one');
    const addresses = [...this.hosts.keys()].map(this.addressOf);
    const names = addresses.flatMap((address) => [`IP:${address}`, `DNS:${nameOf(address)}`]);
    const externalHost = this.applied.declared('EXTERNAL_HOST', '');
    if (externalHost !== '') names.push(`${isIP(externalHost) ? 'IP' : 'DNS'}:${externalHost}`);
    const ca = trusted.map(({ certificate }) => certificate).join('');
    this.secret.certificate = { ...by.issue({ names, days }), ca };
  }

  /** Replaces the manifest. Existing pods keep their spec until they are recreated with `recreatePod`. */
  apply(objects: readonly KubeObject[]): void {
    this.applied = new RehearsedManifest(objects);
    this.provideCertificate();
    this.verification = this.applied.verification && this.podOf(this.applied.verification);
  }

  /** Recreates a pod from the current manifest, without starting it. */
  recreatePod(name: string): void {
    const plan = [...this.applied.servers, ...this.applied.separateSentinels].find((one) => one.name === name);
    if (plan) this.pods.set(name, this.podOf(plan));
  }

  private readonly addressOf = (pod: string): string => this.block.address(this.hosts.get(pod) ?? VERIFICATION_HOST);

  private provideCertificate(): void {
    if (this.authority || this.applied.missingCertificate === undefined) return;
    this.authority = new CertificateAuthority();
    this.renewCertificate();
  }

  private podOf(plan: PodPlan): LocalPod {
    const { addressOf, secret, modules } = this;
    const { named, backoffMs = [0, 1000] } = this.options;
    const hostOf = (pod: string) => (named ? nameOf(addressOf(pod)) : addressOf(pod));
    return new LocalPod(
      { plan, manifest: this.applied, address: addressOf(plan.name), addressOf, hostOf },
      join(this.folder, plan.name),
      { ...this.binaries, secret, modules, backoffMs },
    );
  }

  /** Builds the pods' connection details. The credentials are getters, so that they stay current after a rotation. */
  private podEndpoints(): RehearsalEndpoints {
    const { manifest, pods, hosts, secret, addressOf } = this;
    const userOf = (pod = '') =>
      hasUsers(pods.get(pod)?.context.manifest ?? this.applied) ? REHEARSAL_USER : undefined;
    const passwordIn = (part: 'server' | 'sentinel', first = '') =>
      userOf(first) ? secret.passwordSeed : passwordOf([pods.get(first), ...pods.values()], part);
    return {
      masterName: manifest.declared('MASTER_NAME', 'mymaster'),
      ...portsOf(manifest),
      servers: manifest.servers.map(({ name }) => name),
      sentinels: manifest.sentinels.map(({ name }) => name),
      addressOf,
      get password() {
        return passwordIn('server');
      },
      get sentinelPassword() {
        return passwordIn('sentinel');
      },
      get user() {
        return userOf();
      },
      get tls() {
        return tlsOf(pods.values());
      },
      userOf,
      passwordOf: (pod, part) => passwordIn(part, pod),
      tlsOf: (pod) => (usesTls(pods.get(pod)) ? tlsOf(pods.values()) : undefined),
      podAt: (host) => [...hosts.keys()].find((pod) => [addressOf(pod), nameOf(addressOf(pod))].includes(host)),
      ready: async (pod) => (await pods.get(pod)?.probe('readiness')) ?? false,
    };
  }
}

function hasUsers(manifest: RehearsedManifest): boolean {
  return manifest.declared('DEFAULT_USER', '') !== '';
}

function hostsOf({ servers, separateSentinels }: RehearsedManifest): Map<string, number> {
  return new Map([
    ...servers.map(({ name }, ordinal): [string, number] => [name, 1 + ordinal]),
    ...separateSentinels.map(({ name }, ordinal): [string, number] => [name, FIRST_SENTINEL_HOST + ordinal]),
  ]);
}

function portsOf(manifest: RehearsedManifest) {
  const port = (name: string, byDefault: string) => Number(manifest.declared(name, byDefault));
  return {
    redisPort: port('REDIS_PORT', '6379'),
    sentinelPort: port('SENTINEL_PORT', '26379'),
    agentPort: port('AGENT_PORT', '8379'),
    ...(manifest.declared('HOLDS_REPLIES', 'no') === 'yes' && { frontPort: SENTINEL_PORT }),
  };
}

/**
 * Reads the server or Sentinel password from the first pod that has a password file. Returns undefined if no pod has
 * such a file.
 */
function passwordOf(pods: Iterable<LocalPod | undefined>, part: 'server' | 'sentinel'): string | undefined {
  const containers = [...pods].flatMap((pod) => pod?.containers ?? []);
  const files = containers.map(({ plan: { env } }) =>
    part === 'sentinel' ? (env.SENTINEL_PASSWORD_FILE ?? env.PASSWORD_FILE) : env.PASSWORD_FILE,
  );
  const file = files.find((path) => path !== undefined && existsSync(path));
  return file && readFileSync(file, 'utf8').replace(/\n+$/, '');
}

/**
 * Whether to connect to a pod with TLS. False during the stage `tls.transition: accept`, in which the servers accept
 * TLS but clients still connect without it.
 */
function usesTls(pod: LocalPod | undefined): boolean {
  return (pod?.containers ?? []).some(
    ({ plan: { env } }) => env.TLS_DIR !== undefined && env.TLS_TRANSITION !== 'accept',
  );
}

/** Reads the TLS files from the first pod that has them. */
function tlsOf(pods: Iterable<LocalPod>): RehearsalEndpoints['tls'] {
  for (const { containers } of pods) {
    const dir = containers.find(({ plan: { env } }) => env.TLS_DIR !== undefined)?.plan.env.TLS_DIR;
    if (dir === undefined || !existsSync(join(dir, TLS_FILES.ca))) continue;
    const [ca, cert, key] = [TLS_FILES.ca, TLS_FILES.certificate, TLS_FILES.key].map((file) =>
      readFileSync(join(dir, file), 'utf8'),
    );
    return { ca, cert, key };
  }
  return undefined;
}

function notesOn(manifest: RehearsedManifest, { version }: Binaries): string[] {
  const lacksWaitAof = manifest.declared('HOLDS_REPLIES', 'no') === 'yes' && !isAtLeast(version, OLDEST_VERSION.redis);
  return [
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

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CertificateAuthority, contentOf } from '../../../../src/cli/rehearse/certificates.js';
import { OWNER_KEY } from '../../../../src/contract/names.js';
import { ADMIN_USER, derivedPassword } from '../../../../src/redis/internal-users.js';
import { deviations, type Expectation } from '../../../support/load/observation.js';
import { ClientPod } from './client-pod.js';
import { namespaceOf } from './environment.js';
import { provideImages } from './images.js';
import { Kubectl } from './kubectl.js';
import { hasCondition, isReady, type Job, type KubeObject, type Pod, type Secret, type Service } from './objects.js';
import type { RenderedTopology } from './rendered-topology.js';
import { Pending, PermanentFailure, until } from './wait.js';

const POD_NAME = 'statefulset.kubernetes.io/pod-name';

const CLI = readFileSync(join(import.meta.dirname, 'cli.sh'), 'utf8');

/** How long a pod may stay unscheduled before it is recreated. Scheduling normally takes less than a second. */
const FORGOTTEN_MS = 30_000;

/** The largest number of servers that a test scales to. */
const MAX_SERVERS = 5;

/** The default password of test topologies. */
export const PASSWORD = 'a-plain-password';

/** The `access.external.host` of test topologies. The certificate includes it. */
export const EXTERNAL_HOST = 'redis.external.test';

export interface DeploymentProps {
  /**
   * The data of the password Secret.
   * @default - PASSWORD, and a different password for each user
   */
  readonly secret?: Readonly<Record<string, string>>;
  /**
   * Whether to leave the password Secret to the topology's Job.
   * @default false
   */
  readonly generatesPassword?: boolean;
}

/** A topology under test, in its own namespace with the restricted Pod Security Standard. */
export class Deployment {
  static async create(manifest: RenderedTopology, purpose: string, props: DeploymentProps = {}): Promise<Deployment> {
    const deployment = new Deployment(manifest, new Kubectl(namespaceOf(purpose)));
    await provideImages(manifest.images);
    const { kubectl } = deployment;
    await kubectl.run(['create', 'namespace', kubectl.namespace]);
    await kubectl.run(['label', 'namespace', kubectl.namespace, 'pod-security.kubernetes.io/enforce=restricted']);
    const { secret } = manifest;
    const isListed = manifest.ofKind('Secret').some(({ metadata }) => metadata.name === secret?.name);
    if (secret && !isListed && !props.generatesPassword) {
      const passwords = manifest.passwordKeys.map((key) => [
        key,
        key === secret.key ? PASSWORD : `${PASSWORD}-of-${key}`,
      ]);
      // The Job that generates a Secret accepts an existing one only if it is marked as the topology's.
      const isGenerated = manifest.ofKind('Role').some(({ metadata }) => metadata.name === secret.name);
      const owner = isGenerated && { [OWNER_KEY]: manifest.name };
      const stringData = { ...(props.secret ?? Object.fromEntries(passwords)), ...owner };
      await kubectl.create([
        { apiVersion: 'v1', kind: 'Secret', metadata: { name: secret.name }, stringData } as KubeObject,
      ]);
    }
    if (!manifest.internalSecret.isGenerated) await deployment.createInternalSecret();
    await deployment.issueCertificate();
    return deployment;
  }

  /** The CA that issues the topology's certificate. Undefined without TLS. */
  private readonly authority: CertificateAuthority | undefined;

  /** The pod that observes and writes to the servers. It must be one that the current fault does not affect. */
  client: ClientPod;

  private constructor(
    private applied: RenderedTopology,
    readonly kubectl: Kubectl,
  ) {
    this.authority = applied.tls === undefined ? undefined : new CertificateAuthority('cluster-test');
    this.client = new ClientPod(kubectl, {
      topology: applied.name,
      secret: applied.secret,
      tls: applied.tls,
      masterName: applied.setting('MASTER_NAME'),
      ...endpoints(applied),
    });
  }

  get manifest(): RenderedTopology {
    return this.applied;
  }

  /** Returns a second topology in the same namespace, without applying it. */
  async beside(manifest: RenderedTopology): Promise<Deployment> {
    await provideImages(manifest.images);
    return new Deployment(manifest, this.kubectl);
  }

  /** Applies a new version of the manifest. */
  async become(manifest: RenderedTopology): Promise<void> {
    this.applied = manifest;
    this.client = new ClientPod(this.kubectl, { ...this.client.props, ...endpoints(manifest) });
    await this.apply();
  }

  /**
   * Deletes the namespace without waiting. The pods are force-deleted, because their switchovers would take CPU time
   * from the next test.
   */
  async delete(): Promise<void> {
    await this.kubectl.attempt(['delete', 'statefulset', '--all', '--cascade=orphan']);
    await this.kubectl.attempt(['delete', 'pod', '--all', '--force', '--grace-period=0', '--wait=false']);
    await this.kubectl.run(['delete', 'namespace', this.kubectl.namespace, '--ignore-not-found', '--wait=false']);
  }

  async apply(objects: readonly KubeObject[] = this.manifest.objects): Promise<void> {
    await this.kubectl.apply(objects);
  }

  /** Issues a new certificate and writes it to the TLS Secret. Does nothing without TLS. */
  async issueCertificate(): Promise<void> {
    const { tls, name } = this.manifest;
    if (tls === undefined || !this.authority) return;
    const services = this.manifest.ofKind<Service>('Service').map(({ metadata }) => metadata.name);
    // Include the servers that a test may add later, as an operator would.
    const later = Array.from({ length: MAX_SERVERS }, (_, ordinal) => `${name}-${ordinal}`);
    const names = [
      ...new Set([...services, ...later]),
      name,
      EXTERNAL_HOST,
      `*.${this.kubectl.namespace}.svc.cluster.local`,
    ].map((one) => `DNS:${one}`);
    // An exporter connects to its pod's server at this address.
    const stringData = contentOf(this.authority.issue({ names: [...names, 'IP:127.0.0.1'] }));
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: tls }, stringData };
    await this.kubectl.apply([secret as KubeObject]);
  }

  /**
   * Annotates the pods, so that their kubelets refresh the mounted Secrets immediately instead of within a minute or
   * two.
   */
  async hurryKubelets(): Promise<void> {
    const pods = (await this.pods()).map(({ metadata }) => metadata.name);
    await this.kubectl.run(['annotate', 'pod', ...pods, '--overwrite', `cdk8s-redis-sentinel/hurry=${Date.now()}`]);
  }

  /**
   * Runs a shell script, which can call `cli` from cli.sh, as the administrator in an engine's container. The password is sent on stdin,
   * because that container does not have it.
   */
  async script(
    pod: string,
    part: 'redis' | 'sentinel',
    script: string,
    args: readonly string[],
    timeout?: number,
  ): Promise<string> {
    const stdin = `PASSWORD=${await this.adminPassword()}\n${CLI}${script}`;
    return this.kubectl.exec(pod, part, ['sh', '-s', '--', ...args], { stdin, timeout });
  }

  /** Creates the internal Secret with the same passwords in every namespace, as two sites need it. */
  async createInternalSecret(): Promise<void> {
    const stringData = {
      password: `${PASSWORD}-internal`,
      verification: `${PASSWORD}-of-verification`,
      [OWNER_KEY]: this.manifest.name,
    };
    const metadata = { name: this.manifest.internalSecret.name };
    await this.kubectl.create([{ apiVersion: 'v1', kind: 'Secret', metadata, stringData } as KubeObject]);
  }

  /** Returns the version that a running server's executable reports. A stand-in's differs from its image tag. */
  async engineVersion(): Promise<string> {
    const command = [`${this.manifest.setting('ENGINE')}-server`, '--version'];
    // A fault may have stopped some of the servers.
    for (const pod of this.manifest.serverNames) {
      const { stdout } = await this.kubectl.attempt(['exec', pod, '-c', 'redis', '--', ...command]);
      const version = /\bv=(\S+)/.exec(stdout)?.[1];
      if (version) return version;
    }
    throw new Error(`'${command.join(' ')}' failed in every server pod of ${this.manifest.name}`);
  }

  /** Returns the administrator's current password. */
  async adminPassword(): Promise<string> {
    const { data } = await this.kubectl.get<Secret>('secret', this.manifest.internalSecret.name);
    return derivedPassword(Buffer.from(data.password ?? '', 'base64').toString(), ADMIN_USER);
  }

  pod(name: string): Promise<Pod> {
    return this.kubectl.get<Pod>('pod', name);
  }

  /** Returns the server and Sentinel pods. */
  async pods(): Promise<Pod[]> {
    const pods = await this.kubectl.list<Pod>('pods', `app.kubernetes.io/instance=${this.manifest.name}`);
    return pods.filter((pod) => /^(server|sentinel)$/.test(pod.metadata.labels?.['app.kubernetes.io/component'] ?? ''));
  }

  /** Waits until all server and Sentinel pods are ready. */
  async ready(seconds: number): Promise<void> {
    const forgottenAt = Date.now() + FORGOTTEN_MS;
    let isRecreated = false;
    await until(`pods of ${this.kubectl.namespace} ready`, seconds, async () => {
      const seen = await this.unready();
      if (seen === true || isRecreated || Date.now() < forgottenAt) return seen;
      isRecreated = true;
      await this.recreateForgotten();
      return seen;
    });
  }

  /**
   * Recreates unscheduled pods. If a volume is bound during a scheduling attempt, kube-scheduler 1.34 can log
   * `PostFilter … not found` and retry only after five minutes. Such a pod has not started, so replacing it is
   * harmless.
   */
  private async recreateForgotten(): Promise<void> {
    for (const { metadata, spec } of await this.pods()) {
      if (spec.nodeName !== undefined) continue;
      console.warn(`${metadata.name} had no node after ${FORGOTTEN_MS / 1000} s, and is recreated`);
      await this.kubectl.run(['delete', 'pod', metadata.name]);
    }
  }

  /** Waits for the verification Job to complete, and throws its log if it fails. */
  async verified(seconds: number): Promise<void> {
    const name = this.manifest.verification.metadata.name;
    await until(`verification Job of ${this.kubectl.namespace}`, seconds, async () => {
      const job = await this.kubectl.get<Job>('job', name);
      // Kubernetes would retry the Job, but the tests require its first attempt to pass.
      if (job.status?.failed || hasCondition(job.status?.conditions, 'Failed')) {
        throw new PermanentFailure(
          `the verification Job failed: ${await this.kubectl.run(['logs', `job/${name}`, '--tail=-1'])}`,
        );
      }
      return hasCondition(job.status?.conditions, 'Complete') ? true : new Pending('it is not complete');
    });
  }

  /** Runs the verification Job again, and waits for it to pass. */
  async verify(seconds = 60): Promise<void> {
    const job = this.manifest.verification;
    await this.kubectl.run(['delete', 'job', job.metadata.name, '--ignore-not-found']);
    await this.kubectl.apply([job]);
    await this.verified(seconds);
  }

  /**
   * Waits until there is one master with connected replicas, the Sentinels agree and list exactly the members, and all
   * pods are ready. The pods are checked last, because each kubectl call takes CPU time from the servers on a small
   * machine.
   * @param master the server that must be master
   */
  async healthy(seconds: number, master?: string): Promise<{ readonly master: string }> {
    const expected = { ...(await this.expectation()), master };
    return until(`${this.kubectl.namespace} healthy`, seconds, async () => {
      const seen = await this.client.observe();
      const wrong = deviations(seen, expected);
      if (wrong.length > 0) return new Pending(wrong.join('; '));
      const pods = await this.unready();
      if (pods instanceof Pending) return pods;
      return { master: seen.servers.find((server) => server.role === 'master')?.host ?? '' };
    });
  }

  private async unready(): Promise<true | Pending> {
    const sets = this.manifest.ofKind('StatefulSet') as unknown as { spec: { replicas: number } }[];
    const wanted = sets.reduce((sum, set) => sum + set.spec.replicas, 0);
    const pods = await this.pods();
    const ready = pods.filter(isReady);
    if (ready.length === wanted && pods.length === wanted) return true;
    return new Pending(
      `${ready.length} of ${wanted} pods are ready: [${ready.map((pod) => pod.metadata.name).join(' ')}]`,
    );
  }

  /** Returns the addresses that the members must announce, and the quorum. */
  private async expectation(): Promise<Expectation> {
    const services = new Map((await this.kubectl.list<Service>('services')).map((s) => [s.metadata.name, s]));
    const announced = (host: string) =>
      this.manifest.tls === undefined
        ? services.get(host)?.spec.clusterIP
        : `${host}.${this.kubectl.namespace}.svc.cluster.local`;
    const addresses = (port: number) =>
      Object.fromEntries(hosts(this.manifest, port).map((host) => [host, `${announced(host)}:${port}`]));
    return {
      servers: addresses(6379),
      sentinels: addresses(26379),
      quorum: Number(this.manifest.setting('QUORUM')),
    };
  }
}

const endpoints = (manifest: RenderedTopology) => ({
  sentinels: hosts(manifest, 26379).map((host) => `${host}:26379`),
  servers: hosts(manifest, 6379).map((host) => `${host}:6379`),
});

/** Returns the names of the per-pod Services that have this port. */
function hosts(manifest: RenderedTopology, port: number): string[] {
  return manifest
    .ofKind<Service>('Service')
    .filter(
      (service) => service.spec.selector?.[POD_NAME] && service.spec.ports.some((offered) => offered.port === port),
    )
    .map((service) => service.metadata.name);
}

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { summaryIn } from '../../../../src/cli/shared/target.js';
import { USER_LIST_KEY, type UserList } from '../../../../src/contract/users.js';
import { manifests } from './environment.js';
import { type Container, containersOf, type Job, type KubeObject, type PodSpec, type StatefulSet } from './objects.js';

const SERVER = 'redis';
const AGENT = 'agent';

/** The objects of a synthesized topology. Tests read the expected settings from it. */
export class RenderedTopology {
  /** Reads a topology from the manifests under test. */
  static of(topology: string): RenderedTopology {
    return RenderedTopology.read(join(manifests, topology));
  }

  /** Wraps objects in memory. `name` appears in error messages. */
  static from(objects: readonly KubeObject[], name: string): RenderedTopology {
    return new RenderedTopology(name, objects);
  }

  /** Reads all YAML files in a folder. */
  static read(path: string): RenderedTopology {
    const texts = readdirSync(path).map((file) => readFileSync(join(path, file), 'utf8'));
    const documents = texts.flatMap((text) => parseAllDocuments(text));
    return new RenderedTopology(
      path,
      documents.map((document) => document.toJS() as KubeObject | null).filter((object) => object !== null),
    );
  }

  readonly objects: readonly KubeObject[];

  private constructor(
    readonly path: string,
    objects: readonly KubeObject[],
  ) {
    // The test chooses the namespace. A topology detects its namespace when its pods start.
    this.objects = objects
      .filter((object) => object.kind !== 'Namespace')
      .map((object) => ({ ...object, metadata: { ...object.metadata, namespace: undefined } }));
  }

  /** Returns a copy with `change` applied to each object. */
  with(change: (object: KubeObject) => KubeObject): RenderedTopology {
    return new RenderedTopology(this.path, this.objects.map(change));
  }

  /** Returns a copy without these kinds, for example those whose CRDs the cluster lacks. */
  without(...kinds: readonly string[]): RenderedTopology {
    return new RenderedTopology(
      this.path,
      this.objects.filter(({ kind }) => !kinds.includes(kind)),
    );
  }

  ofKind<T extends KubeObject>(kind: string): T[] {
    return this.objects.filter((object) => object.kind === kind) as T[];
  }

  /** The servers' StatefulSet. */
  get servers(): StatefulSet {
    return this.the(
      this.ofKind<StatefulSet>('StatefulSet').filter((set) =>
        set.spec.template.spec.containers.some((container) => container.name === SERVER),
      ),
      `StatefulSet with a container '${SERVER}'`,
    );
  }

  /** The topology's name. */
  get name(): string {
    return this.servers.metadata.name;
  }

  get serverNames(): string[] {
    return Array.from({ length: this.servers.spec.replicas }, (_, ordinal) => `${this.name}-${ordinal}`);
  }

  get verification(): Job {
    return this.the(
      this.ofKind<Job>('Job').filter((job) => job.metadata.labels?.['app.kubernetes.io/component'] === 'verification'),
      'verification Job',
    );
  }

  /** Returns an environment variable of the agent container. */
  setting(name: string): string {
    const value = this.containerOf(AGENT).env?.find((variable) => variable.name === name)?.value;
    if (value === undefined) throw new Error(`${this.path}: container '${AGENT}' has no variable ${name}`);
    return value;
  }

  get downAfter(): number {
    return Number(this.setting('DOWN_AFTER_MS'));
  }

  get isDurable(): boolean {
    return summaryIn(this.servers)?.topology.profile === 'durable';
  }

  get image(): string {
    return this.containerOf(SERVER).image ?? '';
  }

  /** The Secret and key of the topology's password. Undefined if there is no password. */
  get secret(): { readonly name: string; readonly key: string } | undefined {
    if (this.setting('PASSWORD_FILE') === 'none') return undefined;
    const volumes = (this.servers.spec.template.spec.volumes ?? []).filter(
      ({ name }) => name !== 'tls' && name !== 'internal-auth',
    );
    const name = this.the(
      volumes.flatMap((volume) => volume.secret?.secretName ?? []),
      'Secret among the volumes',
    );
    return { name, key: 'password' };
  }

  /** The Secret with the internal password, and whether a Job generates it. */
  get internalSecret(): { readonly name: string; readonly isGenerated: boolean } {
    const secret = this.servers.spec.template.spec.volumes?.find(({ name }) => name === 'internal-auth')?.secret;
    return { name: secret?.secretName ?? '', isGenerated: !secret?.optional };
  }

  /** The Secret's keys for the topology's password and for the users' passwords. */
  get passwordKeys(): string[] {
    const { secret } = this;
    const sources = (this.servers.spec.template.spec.volumes ?? []).flatMap(
      ({ projected }) => projected?.sources ?? [],
    );
    const ofUsers = sources.flatMap(({ secret: source }) =>
      source !== undefined && source.name === secret?.name ? (source.items ?? []) : [],
    );
    // Earlier releases have no list, and mount each user's key.
    const list = this.ofKind<KubeObject & { data?: Record<string, string> }>('ConfigMap').find(
      ({ data }) => data?.[USER_LIST_KEY],
    );
    const { users = [] }: Partial<UserList> = JSON.parse(list?.data?.[USER_LIST_KEY] ?? '{}');
    const keys = [...ofUsers.map(({ key }) => key), ...users.flatMap(({ passwordKey }) => passwordKey ?? [])];
    return secret ? [secret.key, ...keys] : [];
  }

  /** The name of the TLS Secret. Undefined without TLS. */
  get tls(): string | undefined {
    return this.servers.spec.template.spec.volumes?.find(({ name }) => name === 'tls')?.secret?.secretName;
  }

  get images(): string[] {
    const specs = this.objects
      .map((object) => (object as { spec?: { template?: { spec?: PodSpec } } }).spec?.template?.spec)
      .filter((spec) => spec !== undefined);
    return specs.flatMap((spec) => containersOf(spec).flatMap((container) => container.image ?? []));
  }

  private containerOf(name: string): Container {
    const containers = containersOf(this.servers.spec.template.spec);
    return this.the(
      containers.filter((container) => container.name === name),
      `container '${name}'`,
    );
  }

  private the<T>(found: readonly T[], what: string): T {
    if (found.length !== 1) throw new Error(`${this.path}: must have one ${what}, has ${found.length}`);
    return found[0] as T;
  }
}

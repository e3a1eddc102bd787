import { ApiObject, type ApiObjectMetadataDefinition, resolve } from 'cdk8s';
import type { Construct, IConstruct } from 'constructs';
import { clientLabels, OWNER_KEY } from '../../contract/names.js';
import { userSecretName, userSecretPrefix } from '../../contract/users.js';
import type { PartProps } from '../kube/objects.js';
import type { EnvVar } from '../kube/pod.js';
import { type NameOrResource, nameOf } from '../kube/reference.js';
import type { Network } from '../network/network.js';
import { optionsOf } from '../schema/mappings.js';
import { type ClientFacts, type ClientSecret, clientEnvironment, userOf } from './client-facts.js';
import { changeRenderedPod, ImportedWorkload } from './imported-workload.js';
import { portsOf, type Sidecar, type SidecarOptions, type SidecarVolume } from './sidecar.js';

/** Options for connecting an application's container to the topology. */
export interface BindOptions {
  /**
   * The name of the container or init container to bind, if the workload has several.
   * @default - the first container
   */
  readonly container?: string;
  /**
   * The prefix of the environment variables. A container that uses several topologies needs a different prefix for each
   * topology.
   * @default REDIS
   */
  readonly prefix?: string;
  /**
   * The user from `auth.users` that the application logs in as. Required if there are several users.
   * @default - the only user. With `defaultUser: used`, the default user
   */
  readonly user?: string;
  /**
   * Also sets `<prefix>_PASSWORD`, for programs that cannot read the password from a file. The variable is visible to
   * anyone who can inspect the container, and is not updated when the Secret changes.
   * @default false
   */
  readonly passwordInEnvironment?: boolean;
  /**
   * The Secret to read the password from: a copy of the user's Secret `<name>.user.<user>` in the application's
   * namespace. Without users, it is a copy of the topology's Secret.
   * @default - the topology's Secret, which only pods in the topology's namespace can mount
   */
  readonly secret?: NameOrResource;
  /**
   * The Secret to read the CA certificates from, in the key that has them in the topology's TLS Secret. Only used with
   * TLS. Never copy that whole Secret, because it also has the servers' private key.
   * @default - the topology's TLS Secret. For a user in another namespace, `secret`
   */
  readonly caSecret?: NameOrResource;
  /**
   * Adds a proxy to the application's pod, for clients without good Sentinel or TLS support. The proxy routes
   * `127.0.0.1:6379` to the master and closes connections when the master changes. The application gets this address
   * instead of the Sentinels' addresses.
   * @default false
   */
  readonly sidecar?: boolean | SidecarOptions;
}

/** A container from cdk8s-plus-27 or any later version. This interface avoids a dependency on cdk8s-plus. */
export interface BindableContainer {
  /** The name of the container. */
  readonly name: string;
  /** The environment variables of the container. */
  // biome-ignore lint/suspicious/noExplicitAny: Each version of cdk8s-plus has its own `EnvValue` class.
  readonly env: { addVariable(name: string, value: any): void };
  /** Mounts a volume into the container. */
  // biome-ignore lint/suspicious/noExplicitAny: Each version of cdk8s-plus has its own `Volume` class.
  mount(path: string, storage: any, options?: { readonly readOnly?: boolean }): void;
}

/** A Pod, Deployment, StatefulSet, DaemonSet, Job or CronJob from cdk8s-plus-27 or any later version. */
export interface BindableWorkload extends IConstruct {
  /** The metadata of the workload. */
  readonly metadata: { readonly namespace?: string };
  /** The metadata of the workload's pods. */
  readonly podMetadata: Pick<ApiObjectMetadataDefinition, 'addLabel' | 'addAnnotation'>;
  /** The main containers. */
  readonly containers: readonly BindableContainer[];
  /** The init containers. */
  readonly initContainers: readonly BindableContainer[];
  /** Adds an init container. */
  addInitContainer(container: { readonly name: string; readonly image: string }): BindableContainer;
}

/**
 * Wraps a plain Kubernetes volume spec so that every version of cdk8s-plus can mount it. Using the `Volume` class of
 * cdk8s-plus would tie this library to one version.
 */
class PlainVolume {
  readonly name: string;

  constructor(private readonly spec: { readonly name: string }) {
    this.name = spec.name;
  }

  asVolume(): this {
    return this;
  }

  /** cdk8s-plus calls this method to render the volume. */
  _toKube(): object {
    return this.spec;
  }
}

/** The topologies that each container is already bound to, by environment variable prefix. */
const boundPrefixes = new WeakMap<BindableContainer, ReadonlyMap<string, ClientAccess>>();

/**
 * Gives an application's containers the settings that they need to find the master and log in.
 *
 * Clients get the address of each Sentinel, so that they can skip a dead Sentinel at once. A single Service for all
 * Sentinels could keep routing to a dead Sentinel until Kubernetes notices the failure.
 */
export class ClientAccess {
  private readonly volumes = new Map<string, PlainVolume>();
  /** The other namespaces that already have a copy of the sidecar's ConfigMap. */
  private readonly copies = new Set<string>();
  private hasForeignPolicy = false;

  constructor(
    private readonly topology: Construct,
    private readonly facts: ClientFacts,
    private readonly sidecar: Sidecar,
    private readonly part: PartProps,
    private readonly network: Network,
    /** Whether a Job gives each user a Secret of its own, and whether this app deploys that Job. */
    private readonly userSecrets: 'none' | 'own' | 'imported',
  ) {}

  /** Adds the sidecar's ConfigMap to the topology, unless the topology already has it. */
  addSidecarConfig(): void {
    const id = 'SidecarConfig';
    if (!this.topology.node.tryFindChild(id)) this.sidecar.addConfig(this.topology, id, this.part);
  }

  /** Records that `connections.allowTo()` of cdk8s-plus has added a NetworkPolicy for the topology's pods. */
  addForeignPolicy(): void {
    this.hasForeignPolicy = true;
  }

  /**
   * Adds the topology's connection settings to a workload or a single container. A workload also gets the pod label
   * that lets it through the topology's NetworkPolicy. The `sidecar` option works only with a workload.
   */
  bind(target: BindableContainer | BindableWorkload | ApiObject, options: BindOptions = {}): void {
    if (ApiObject.isApiObject(target)) {
      this.bind(ImportedWorkload.of(target), options);
    } else if (isWorkload(target)) {
      options = this.withCopies(target, options);
      const container = containerOf(target, options.container);
      this.checkPrefix(container, options);
      for (const [key, value] of Object.entries(clientLabels(this.facts.topology))) {
        target.podMetadata.addLabel(key, value);
      }
      if (options.sidecar) this.addSidecar(target, options);
      moveToFront(target, container.name, this.bindContainer(container, options));
      // This is checked at synthesis, because `allowTo()` may be called after `bind()`.
      target.node.addValidation({ validate: () => this.networkErrors(target) });
    } else {
      if (typeof target?.mount !== 'function') throw new Error(NOT_BINDABLE);
      if (options.sidecar) throw new Error(NO_WORKLOAD);
      this.checkPrefix(target, options);
      this.bindContainer(target, options);
    }
  }

  /**
   * Throws if the prefix is invalid, or already in use in the container. cdk8s-plus would silently overwrite the
   * variables, so the application would connect to the topology that was bound last.
   */
  private checkPrefix(container: BindableContainer, { prefix = 'REDIS' }: BindOptions): void {
    if (!/^[A-Za-z_][-\w.]*$/.test(prefix))
      throw new Error(`'prefix' must be the start of a variable's name, such as 'CACHE', got '${prefix}'.`);
    const bound = boundPrefixes.get(container)?.get(prefix);
    if (bound === undefined) return;
    const fix =
      bound === this
        ? 'Call bind() only once for each container.'
        : `Pass another 'prefix' for '${this.facts.topology}', such as { prefix: 'SESSIONS' }.`;
    throw new Error(
      `The container '${container.name}' is already bound to the topology '${bound.facts.topology}' with the prefix ${prefix}. ${fix}`,
    );
  }

  private addSidecar(workload: BindableWorkload, { sidecar, caSecret }: BindOptions): void {
    const sidecarOptions = { caSecret, ...(sidecar === true ? {} : sidecar) };
    const spec = this.sidecar.container(sidecarOptions);
    if (workload.initContainers.some(({ name }) => name === spec.name)) return;
    this.provideConfig(workload);
    const index = workload.initContainers.length;
    workload.node.addValidation({ validate: () => [...sidecarPatchErrors(ApiObject.of(workload), index)] });
    const container = workload.addInitContainer({ name: spec.name, image: spec.image });
    for (const { mount, volume } of this.sidecar.mounts(sidecarOptions)) {
      container.mount(mount.mountPath, this.volumeOf(volume), { readOnly: true });
    }
    // Versions of cdk8s-plus that predate native sidecars drop `restartPolicy`, even from JSON patches. The placeholder
    // container is therefore replaced after rendering. The sidecar goes first, because init containers may need it.
    changeRenderedPod(ApiObject.of(workload), ({ spec: pod = {} }) => {
      const others = (pod.initContainers ?? []).filter(({ name }) => name !== spec.name);
      const resolved = resolve(['spec', 'template', 'spec', 'initContainers', '0'], spec, ApiObject.of(workload));
      pod.initContainers = [JSON.parse(JSON.stringify(resolved)), ...others];
    });
    for (const [key, value] of Object.entries(this.sidecar.annotations)) workload.podMetadata.addAnnotation(key, value);
  }

  /** Adds the sidecar's ConfigMap to the workload's namespace, because pods cannot mount ConfigMaps across namespaces. */
  private provideConfig(workload: BindableWorkload): void {
    const { namespace } = workload.metadata;
    if (namespace === undefined || namespace === this.facts.namespace) {
      this.addSidecarConfig();
    } else if (!this.copies.has(namespace)) {
      this.copies.add(namespace);
      this.sidecar.addConfig(workload, `${this.facts.topology}-sidecar`, { ...this.part, namespace });
    }
  }

  /** Adds the variables and mounts to a container, and returns those variables. */
  private bindContainer(container: BindableContainer, options: BindOptions): EnvVar[] {
    const { variables, secrets } = options.sidecar
      ? sidecarEnvironment(this.facts, options)
      : clientEnvironment(this.facts, options.prefix, options.user);
    const env: EnvVar[] = [
      ...Object.entries(variables).map(([name, value]) => ({ name, value })),
      ...secrets.flatMap((secret) => this.bindSecret(container, options, secret)),
      // The URL comes last, because it refers to the password's variable.
      ...(options.sidecar ? [sidecarUrl(this.facts, options)] : []),
    ];
    this.awaitUser(container, options);
    for (const { name, ...value } of env) container.env.addVariable(name, value);
    boundPrefixes.set(container, new Map(boundPrefixes.get(container)).set(options.prefix ?? 'REDIS', this));
    return env;
  }

  /**
   * Makes the kubelet hold back a new pod until its user can log in. The Job creates the user's Secret only then, so the
   * old pods of a workload keep running if it is bound in the same apply that adds the user.
   */
  private awaitUser(container: BindableContainer, options: BindOptions): void {
    const { topology } = this.facts;
    const user = userOf(this.facts, options.user);
    if (!user || this.userSecrets !== 'own' || options.secret !== undefined) return;
    const secret = { secretName: userSecretName(topology, user.name), items: [{ key: OWNER_KEY, path: 'topology' }] };
    const volume = this.volumeOf({ name: `redis-user-${topology}`, secret });
    container.mount(`/etc/redis-sentinel/${topology}.user`, volume, { readOnly: true });
  }

  /**
   * Mounts a password or the CA certificates. Uses the Secret that is set in `options`, or else the topology's Secret.
   * With `passwordInEnvironment`, returns the environment variable with the password.
   */
  private bindSecret(container: BindableContainer, options: BindOptions, secret: ClientSecret): EnvVar[] {
    const copy = secret.holds === 'ca' ? options.caSecret : options.secret;
    const name = nameOf(copy) ?? secret.name;
    if (secret.holds === 'password') this.checkOwner(name, options);
    container.mount(secret.directory, this.volume(name, secret), { readOnly: true });
    if (!options.passwordInEnvironment || secret.holds !== 'password') return [];
    return [{ name: secret.variable.replace(/_FILE$/, ''), valueFrom: { secretKeyRef: { name, key: secret.key } } }];
  }

  /** Refuses the Secret of another user, which lacks this user's password. */
  private checkOwner(secret: string, options: BindOptions): void {
    const { topology } = this.facts;
    const user = userOf(this.facts, options.user);
    const own = user && userSecretName(topology, user.name);
    if (!own || secret === own || !secret.startsWith(userSecretPrefix(topology))) return;
    throw new Error(`The 'secret' for 'bind' is wrong, because '${secret}' belongs to another user. Pass '${own}'.`);
  }

  private volume(name: string, { key, volume, file }: ClientSecret): PlainVolume {
    return this.volumeOf({ name: volume, secret: { secretName: name, items: [{ key, path: file }] } });
  }

  /** Returns the same volume object for equal specs. Containers that share a volume must mount the same object. */
  private volumeOf(spec: SidecarVolume): PlainVolume {
    const id = JSON.stringify(spec);
    const existing = this.volumes.get(id) ?? new PlainVolume(spec);
    this.volumes.set(id, existing);
    return existing;
  }

  private networkErrors({ metadata: { namespace: theirs } }: BindableWorkload): string[] {
    const { namespace: ours, topology } = this.facts;
    if (ours === undefined || theirs === undefined || ours === theirs) return [];
    if (this.hasForeignPolicy || this.network.mayAdmit(theirs)) return [];
    return [
      `The NetworkPolicy of the topology '${topology}' blocks clients in the namespace '${theirs}'. Allow them with 'network: Network.clients({ namespaces: ['${theirs}'] })'.`,
    ];
  }

  /** Completes the options of a workload in another namespace, and throws if they lack a Secret that it needs. */
  private withCopies(workload: BindableWorkload, options: BindOptions): BindOptions {
    const theirs = workload.metadata.namespace;
    const { topology, namespace: ours, password, sentinelPassword, tls } = this.facts;
    if (ours === undefined || theirs === undefined || ours === theirs) return options;
    const user = userOf(this.facts, options.user);
    const userSecret = user && this.userSecrets !== 'none' ? userSecretName(topology, user.name) : undefined;
    const { secret, caSecret = userSecret && secret } = options;
    const own = secret ? undefined : (user?.password ?? password ?? sentinelPassword);
    const missing = own ?? (caSecret ? undefined : tls?.ca);
    if (!missing) return { ...options, caSecret };
    const fix = userSecret
      ? `Copy the Secret '${userSecret}', which has only this user's password${tls ? ' and the CA' : ''}, to '${theirs}'`
      : `Create a Secret in '${theirs}' with only the key '${missing.key}' of that Secret`;
    throw new Error(
      `'bind' must be given a '${own ? 'secret' : 'caSecret'}', because '${workload.node.path}' is in the namespace '${theirs}' and the Secret '${userSecret ?? missing.name}' is in '${ours}'. ${fix}, and pass its name. Also allow that namespace with Network.clients({ namespaces: ['${theirs}'] }).`,
    );
  }
}

const NO_WORKLOAD =
  "'bind' must be given a workload if 'sidecar' is set, got a container. Pass the Deployment, Job or other workload, and select the container with 'container'. The sidecar has to be added to a pod.";

const NOT_BINDABLE =
  "'bind' must be given a workload or a container. Pass a Deployment, Job or other workload from cdk8s-plus, or an ApiObject with a pod template.";

/** Reports JSON patches of the sidecar's placeholder, which is the init container at `index`. They would be lost. */
function* sidecarPatchErrors(object: ApiObject, index: number): Generator<string> {
  // cdk8s has no public way to read an object's patches.
  const patches: { _toJson(): { op: string; path: string } }[] = Reflect.get(object, 'patches') ?? [];
  const sidecar = `/initContainers/${index}`;
  for (const { op, path } of patches.map((patch) => patch._toJson())) {
    if (!path.includes(`${sidecar}/`) && !(op !== 'add' && path.endsWith(sidecar))) continue;
    yield `The JSON patch of ${path} cannot change the Redis sidecar. Use the options of 'sidecar', such as 'resources'. To patch your own init container, count from 0 without the sidecar.`;
  }
}

function isWorkload(target: BindableContainer | BindableWorkload): target is BindableWorkload {
  return 'podMetadata' in Object(target);
}

/**
 * Puts the topology's variables before the application's, because Kubernetes expands `$(NAME)` only if `NAME` is defined
 * earlier. A variable that the application has overwritten with such a reference counts as the application's.
 */
function moveToFront(workload: BindableWorkload, container: string, ours: readonly EnvVar[]): void {
  const rank = ({ name, value }: EnvVar) => {
    const index = ours.findIndex((one) => one.name === name && (one.value === value || !value?.includes('$(')));
    return index < 0 ? ours.length : index;
  };
  changeRenderedPod(ApiObject.of(workload), ({ spec: { containers = [], initContainers = [] } = {} }) => {
    const rendered = [...containers, ...initContainers].find(({ name }) => name === container);
    rendered?.env?.sort((one, other) => rank(one) - rank(other));
  });
}

function containerOf(workload: BindableWorkload, name?: string): BindableContainer {
  const containers = [...workload.containers, ...(name === undefined ? [] : workload.initContainers)];
  const container = name === undefined ? containers[0] : containers.find((each) => each.name === name);
  if (container) return container;
  const names = containers.map((each) => `'${each.name}'`).join(', ') || 'none';
  throw new Error(
    `'bind' must be given a workload with ${name === undefined ? 'a container' : `the container '${name}'`}, ` +
      `but '${workload.node.path}' has ${names}. Add the container before you call bind().`,
  );
}

/**
 * Returns the environment variables and Secrets of an application that connects through the sidecar. The application
 * needs no Sentinel or TLS settings, because the sidecar handles both.
 */
function sidecarEnvironment(facts: ClientFacts, options: BindOptions = {}) {
  const { prefix = 'REDIS', user } = options;
  const { port, readPort } = portsOf(optionsOf(options.sidecar) ?? {});
  const { secrets, variables } = clientEnvironment(
    { ...facts, tls: undefined, master: undefined, read: undefined, sentinelPassword: undefined },
    prefix,
    user,
  );
  const sentinelVariables = [`${prefix}_SENTINELS`, `${prefix}_MASTER_NAME`];
  return {
    secrets,
    variables: {
      [`${prefix}_HOST`]: '127.0.0.1',
      [`${prefix}_PORT`]: String(port),
      [`${prefix}_READ_PORT`]: String(readPort),
      ...Object.fromEntries(Object.entries(variables).filter(([name]) => !sentinelVariables.includes(name))),
    },
  };
}

/**
 * Returns the variable with the sidecar's `redis://` URL. The URL includes the credentials only with
 * `passwordInEnvironment`.
 */
function sidecarUrl(facts: ClientFacts, options: BindOptions): EnvVar {
  const { prefix = 'REDIS', passwordInEnvironment } = options;
  const user = userOf(facts, options.user);
  const hasPassword = passwordInEnvironment && (user?.password ?? facts.password) !== undefined;
  const login = hasPassword ? `${user?.name ?? ''}:$(${prefix}_PASSWORD)@` : '';
  const { port } = portsOf(optionsOf(options.sidecar) ?? {});
  return { name: `${prefix}_URL`, value: `redis://${login}127.0.0.1:${port}` };
}

import { ApiObject, Names as Cdk8sNames, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { type Labels, MAX_TOPOLOGY_NAME_LENGTH } from '../../contract/names.js';
import {
  type BindableContainer,
  type BindableWorkload,
  type BindOptions,
  ClientAccess,
} from '../access/client-access.js';
import type { ClientFacts } from '../access/client-facts.js';
import { Sidecar } from '../access/sidecar.js';
import { secretsOf } from '../auth/password.js';
import type { NamedSecret } from '../kube/reference.js';
import { Network } from '../network/network.js';
import {
  type PeerSelector,
  type PeerSelectorConfig,
  peerSelectorConfig,
  podsOf,
} from '../network/topology-network-policy.js';
import { assertOptions } from '../schema/props-check.js';
import { TopologyValidationError } from '../schema/violation.js';
import { bindOptions, typeViolations } from './api-schema.js';
import { clientFacts } from './client-settings.js';
import { hasUserSecrets } from './members.js';
import { contextOf, type TopologyContext } from './parts/context.js';
import { clientPorts } from './parts/network-policies.js';
import type { RedisSentinelProps } from './props.js';
import { Topology, type TopologySettings } from './settings.js';

/**
 * The props with which an existing topology was deployed.
 *
 * Repeat the values of `namespace`, `masterName`, `clusterDomain`, `servers`, `sentinels`, `auth`, `tls` and
 * `access`, unless they are the defaults. A sidecar also uses `failover`, `registry`, `images.haproxy` and
 * `defaultCpuLimit`. If you set `network`, synthesis checks that it admits the application's namespace.
 */
export type RedisSentinelAttributes = RedisSentinelProps & {
  /** The name of the existing topology. */
  readonly name: string;
};

/**
 * A topology as its clients see it: addresses, Secrets and `bind()`. It is the result of
 * `RedisSentinel.fromAttributes()` and the base class of `RedisSentinel`, so use this type to accept both.
 *
 * @group Constructs
 */
export class RedisSentinelReference extends Construct {
  /** The name of the topology, which is the prefix of every object's name. */
  readonly name: string;
  /** The master name that clients use to query the Sentinels. */
  readonly masterName: string;
  /** The `host:port` of each Sentinel. The hosts are fully qualified if the namespace is set. */
  readonly sentinelAddresses: readonly string[];
  /** The `host:port` of the Service that routes to the master. Undefined unless `access.master` is set. */
  readonly masterAddress?: string;
  /** The `host:port` of the Service that routes to the replicas. Undefined unless `access.read` is set. */
  readonly readAddress?: string;
  /**
   * The Secret and key with the topology's password. Undefined with `Auth.none()`. ACL users have their own passwords.
   */
  readonly password?: NamedSecret;
  /** The Secret and key with the CA certificates for clients. Undefined unless clients connect with TLS. */
  readonly caCertificate?: NamedSecret;
  /** The labels that a client's pod needs to pass the NetworkPolicy. `bind()` sets them on a workload. */
  readonly clientLabels: Labels;

  /** @internal */
  readonly settings: TopologySettings;
  /** @internal */
  readonly clientFacts: ClientFacts;
  /** @internal */
  protected readonly context: TopologyContext;
  /** @internal */
  protected readonly clients: ClientAccess;

  /** @internal */
  constructor(
    scope: Construct,
    id: string,
    props: RedisSentinelProps,
    { isImported, isSubclass }: { readonly isImported: boolean; readonly isSubclass?: boolean },
  ) {
    super(scope, id);
    const wrongTypes = typeViolations(props, isSubclass);
    if (isImported && props.name === undefined) {
      wrongTypes.push({ path: ['name'], message: "'name' is required. Set it to the name of the existing topology." });
    }
    if (wrongTypes.length > 0) throw new TopologyValidationError(this.node.path, wrongTypes);
    const { name = defaultName(this), namespace = Chart.of(this).namespace } = props;
    const { settings, violations } = Topology.resolve({ ...props, name, namespace }, isImported);
    if (violations) throw new TopologyValidationError(this.node.path, violations);
    if (props.name === undefined && settings.storage) {
      const message = `'name' is required for a topology with volumes. If this topology is already deployed, set name: '${name}' to keep its data. A generated name changes if the construct is renamed or moved, which would start an empty topology.`;
      throw new TopologyValidationError(this.node.path, [{ path: ['name'], message }]);
    }
    this.settings = settings;
    this.context = contextOf(this, settings);

    const facts = clientFacts(settings);
    this.clientFacts = facts;
    this.name = name;
    this.masterName = facts.masterName;
    this.sentinelAddresses = facts.sentinels;
    this.masterAddress = facts.master;
    this.readAddress = facts.read;
    this.caCertificate = facts.tls?.ca;
    this.clientLabels = facts.labels;
    // The mount's `optional` flag is left out. In a `secretKeyRef`, it would let an application start without a
    // password.
    const { servers } = secretsOf(name, settings.auth);
    this.password = servers && { name: servers.name, key: servers.key };

    // Two repositories must not share an object, because either of them could change or prune it.
    const ownConfig = Cdk8sNames.toDnsLabel(this, { includeHash: false, extra: ['redis-sidecar'] });
    const sidecar = new Sidecar(settings, facts, isImported ? ownConfig : undefined);
    const network = isImported ? (props.network ?? Network.open()) : settings.network;
    const userSecrets = !hasUserSecrets(settings) ? 'none' : isImported ? 'imported' : 'own';
    this.clients = new ClientAccess(this, facts, sidecar, this.context.part, network, userSecrets);
  }

  /**
   * Connects an application to the topology.
   *
   * The container gets the environment variables `REDIS_SENTINELS`, `REDIS_MASTER_NAME` and `REDIS_PASSWORD_FILE`, and
   * mounts the password. A workload's pods also get `clientLabels`, which the NetworkPolicy requires. If you pass only
   * a container, add these labels to its pod yourself.
   *
   * Call the workload's `connections.allowTo()` if, and only if, its egress is already restricted. On an unrestricted
   * workload, that call blocks all other egress, including DNS.
   *
   * A workload in another namespace needs the option `secret`, which names a copy of its user's Secret. Synthesis fails
   * if the NetworkPolicy blocks that namespace.
   *
   * @param target A workload or a container from cdk8s-plus, or an `ApiObject` with a pod template, such as a
   * `KubeDeployment` from `cdk8s import`.
   * @throws `Error` if the container or the ACL user does not exist, or if the container is already bound with the same
   * `prefix`.
   *
   * @example
   * cache.bind(deployment, { prefix: 'CACHE', sidecar: true });
   */
  bind(target: BindableContainer | BindableWorkload | ApiObject, options: BindOptions = {}): void {
    assertOptions('bind()', bindOptions, options);
    this.clients.bind(target, options);
  }

  /**
   * Makes the topology a NetworkPolicy peer for cdk8s-plus. Do not call it directly.
   *
   * @example
   * deployment.connections.allowTo(cache);
   */
  toNetworkPolicyPeerConfig(): { readonly podSelector: PeerSelectorConfig } {
    const pods = podsOf(this.name, ['server', 'sentinel', 'proxy']);
    return { podSelector: peerSelectorConfig(pods, this.settings.namespace) };
  }

  /**
   * Lets cdk8s-plus create a NetworkPolicy for the topology's pods. Do not call it directly.
   * @throws `Error` if the topology uses `Network.none()`. The client's NetworkPolicy would then be the only one,
   * and would block replication.
   */
  toPodSelector(): PeerSelector {
    if (this.settings.network.mode === 'none') {
      throw new Error(
        `The topology at ${this.node.path} uses Network.none(), so a NetworkPolicy for one client would block replication. ` +
          'Use Network.clients(), or pass { isolation: PodConnectionsIsolation.POD } to allowTo().',
      );
    }
    this.clients.addForeignPolicy();
    const { podSelector } = this.toNetworkPolicyPeerConfig();
    // Returns a derived object with the selector method. If the topology itself had that method, cdk8s-plus could
    // isolate the topology's pods by mistake.
    return Object.assign(Object.create(this), { toPodSelectorConfig: () => podSelector });
  }

  /**
   * The ports that clients connect to. cdk8s-plus reads this property to find the default ports of `allowTo()`, and
   * would open all ports without it.
   * @internal
   */
  get containers() {
    return [{ ports: clientPorts(this.context).map((number) => ({ number })) }];
  }
}

/** Derives a topology's name from its construct path, as cdk8s does for any object without a name. */
function defaultName(topology: Construct): string {
  // A temporary object lets the chart choose the name, so `disableResourceNameHashes` and `generateObjectName()` apply.
  const probe = new ApiObject(topology, 'Resource', { apiVersion: 'apps/v1', kind: 'StatefulSet' });
  const fits = probe.name.length <= MAX_TOPOLOGY_NAME_LENGTH;
  const name = fits ? probe.name : Cdk8sNames.toDnsLabel(probe, { maxLen: MAX_TOPOLOGY_NAME_LENGTH });
  topology.node.tryRemoveChild(probe.node.id);
  // cdk8s allows dots, underscores and a leading digit, but the name of a Service does not.
  return name.replaceAll(/[._]/g, '-').replace(/^[^a-z]+|-+$/g, '');
}

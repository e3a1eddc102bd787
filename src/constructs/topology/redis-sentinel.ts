import VERSION from 'package:version';
import { ApiObject, type Chart } from 'cdk8s';
import type { Construct } from 'constructs';
import {
  formatInventory,
  HASH_SUFFIX,
  HASHED_INVENTORY_ANNOTATION,
  INVENTORY_ANNOTATION,
  type InventoryEntry,
  VERSION_ANNOTATION,
} from '../../contract/inventory.js';
import { clientVariables } from '../access/client-facts.js';
import { addConfigMap, metadata } from '../kube/objects.js';
import { holdsPrograms } from '../kube/program.js';
import type { TopologyResource, TopologyService, TopologyWorkload } from '../kube/resource.js';
import { ownObjectsOf, rejectNameCollisions } from './final/collisions.js';
import { FinalValidation } from './final/validation.js';
import { addMounts, type Mounts } from './parts/context.js';
import { addBackups, addBridge, addMover } from './parts/feeders.js';
import { addMonitoring } from './parts/monitoring.js';
import { addCorePolicies } from './parts/network-policies.js';
import { addVerification } from './parts/verification.js';
import {
  addMemberServices,
  addPodAccount,
  addProxies,
  addProxyService,
  addSentinels,
  addServers,
} from './parts/workloads.js';
import { mayBeExposed } from './props/plain-text.js';
import type { RedisSentinelProps } from './props.js';
import { type RedisSentinelAttributes, RedisSentinelReference } from './redis-sentinel-reference.js';
import { SUMMARY_ANNOTATION, summaryOf } from './summary.js';
import { topologyWarnings } from './warnings.js';

/**
 * Redis or Valkey servers with Sentinel, and the Kubernetes objects that they need.
 *
 * One server is the master and the others are its replicas. The Sentinels detect a failed master, and the agents in the
 * pods elect and promote a replica. In the profiles `async` and `cache`, the Sentinels can also promote one. No
 * failover is possible while a majority of the Sentinels is down. Replication is asynchronous, and `profile` determines
 * which writes a failure can lose.
 *
 * Without `auth`, a Job generates the password's Secret `<name>-auth`. The master has no fixed host or URL, so connect
 * applications with `bind()`, or set `access.master` and use `masterAddress`.
 *
 * @example
 * const cache = new RedisSentinel(chart, 'Cache', {
 *   name: 'cache',
 *   memory: Size.gibibytes(2),
 * });
 * cache.bind(deployment);
 *
 * @group Constructs
 */
export class RedisSentinel extends RedisSentinelReference {
  /**
   * Refers to a topology that is deployed elsewhere, such as from another repository, so that you can `bind()`
   * applications to it.
   *
   * @throws {@link TopologyValidationError} if the attributes are invalid.
   *
   * @example
   * RedisSentinel.fromAttributes(chart, 'Cache', { name: 'cache' }).bind(deployment);
   */
  static fromAttributes(scope: Construct, id: string, attributes: RedisSentinelAttributes): RedisSentinelReference {
    return new RedisSentinelReference(scope, id, attributes, { isImported: true });
  }

  /** The StatefulSet of the servers. */
  readonly serverSet: TopologyWorkload;
  /** The StatefulSet of the Sentinels. Undefined if the Sentinels run in the servers' pods. */
  readonly sentinelSet?: TopologyWorkload;
  /** The Deployment of the proxies. Undefined unless `access.master` or `access.read` is set. */
  readonly proxies?: TopologyWorkload;
  /** The Service that routes to all Sentinels. */
  readonly sentinelService: TopologyService;
  /** The Service that routes to the master. Undefined unless `access.master` is set. */
  readonly masterService?: TopologyService;
  /** The Service that routes to the replicas. Undefined unless `access.read` is set. */
  readonly readService?: TopologyService;
  /** The NetworkPolicy of the servers and Sentinels. Undefined with `Network.none()`. */
  readonly networkPolicy?: TopologyResource;
  /** The verification Job. Undefined unless the prop `verification` is set. */
  readonly verification?: TopologyResource;

  /** @internal */
  readonly mounts: Mounts;

  private readonly validation: FinalValidation;

  /**
   * Creates the objects of the topology.
   * @throws {@link TopologyValidationError} if the props are invalid.
   */
  constructor(scope: Construct, id: string, props: RedisSentinelProps = {}) {
    super(scope, id, props, { isImported: false, isSubclass: new.target !== RedisSentinel });
    const { settings, context, clientFacts: facts } = this;
    rejectNameCollisions(this);

    // The objects appear in the manifest in the order in which they are added.
    addPodAccount(context);
    this.mounts = addMounts(context);
    this.sentinelService = addMemberServices(context);
    // The topology's own pods do not use the connection settings for applications, so a change restarts none of them.
    addConfigMap(this, 'ClientConfig', metadata(context.part, context.names.client), { data: clientVariables(facts) });
    if (settings.access.sidecar) this.clients.addSidecarConfig();
    this.masterService = addProxyService(context, 'master');
    this.readService = addProxyService(context, 'read');

    this.serverSet = addServers(context, this.mounts);
    this.node.defaultChild = this.serverSet;
    addInventory(this, ApiObject.of(this.serverSet), context.objects);
    // Indented, so that a reviewer sees which setting a commit changes.
    const summary = JSON.stringify(summaryOf(settings, props), undefined, 2);
    ApiObject.of(this.serverSet).metadata.addAnnotation(SUMMARY_ANNOTATION, summary);
    this.serverSet.metadata.addAnnotation(VERSION_ANNOTATION, VERSION);
    this.sentinelSet = addSentinels(context, this.mounts);
    this.proxies = addProxies(context);
    this.networkPolicy = addCorePolicies(context);

    addMonitoring(context);
    addMover(context, this.mounts);
    addBridge(context, this.mounts);
    addBackups(context, this.mounts);
    if (settings.verification) this.verification = addVerification(context, this.mounts, settings.verification);

    this.validation = new FinalValidation(this, context.objects, topologyWarnings(props), mayBeExposed(settings));
    this.node.addValidation(this.validation);
  }

  /**
   * The names of the immutable ConfigMaps that the servers mount. Each name contains a hash of the content, so the
   * names change when you upgrade this library or patch a ConfigMap.
   */
  get configMapNames(): readonly string[] {
    const { objects } = this.context;
    return this.mounts.configMapNames.flatMap(
      (name) => objects.find((object) => object.name === name)?.finalName ?? [],
    );
  }

  /**
   * Warnings about settings that are unlikely to work as intended, and about images that have a known vulnerability or
   * are no longer maintained. Synthesis prints them on standard error.
   */
  get warnings(): readonly string[] {
    return this.validation.warnings;
  }

  /**
   * Moves the ConfigMaps with the pods' minified code into another chart, so that cdk8s writes them to a separate file.
   * Apply both files. Several topologies can share the chart.
   *
   * @throws `Error` if `chart` has a namespace and the topology has none.
   *
   * @example
   * cache.moveProgramsTo(new Chart(app, 'programs'));
   */
  moveProgramsTo(chart: Chart): void {
    if (this.settings.namespace === undefined && chart.namespace !== undefined) {
      throw new Error(
        `The chart ${chart.node.path} has the namespace '${chart.namespace}', but the topology at ${this.node.path} has none. ` +
          'Give both the same namespace, because a pod can only mount ConfigMaps of its own namespace.',
      );
    }
    const programs = this.context.objects.filter((object) => object.chart !== chart && holdsPrograms(object.generated));
    for (const program of programs) program.moveTo(chart);
  }
}

/**
 * Lists a topology's objects in the annotations of `holder`. The lists are made at synth time, so they include objects
 * that are added later.
 *
 * Jobs and immutable ConfigMaps have a list of their own, because `cdkrs status` must not require them. A finished Job
 * may be deleted, and a ConfigMap is needed only if a pod template mounts it.
 * @param objects the topology's own objects, of which some may have been moved to another chart
 */
function addInventory(scope: RedisSentinel, holder: ApiObject, objects: readonly ApiObject[]): void {
  const moved = () => objects.filter(({ node }) => !node.scopes.includes(scope));
  const isHashed = ({ kind, name }: ApiObject) => kind === 'Job' || (kind === 'ConfigMap' && HASH_SUFFIX.test(name));
  const entries = (hashed: boolean) =>
    [...ownObjectsOf(scope), ...moved()]
      .filter((object) => object.metadata.namespace === holder.metadata.namespace && isHashed(object) === hashed)
      .map(({ kind, apiGroup, name }) => ({ kind, group: apiGroup === 'core' ? undefined : apiGroup, name }));
  // The order must depend neither on the chart that has a ConfigMap, nor on the hashes, which differ in a Helm template.
  const keyOf = ({ kind, name }: InventoryEntry) => `${kind}/${name.replace(HASH_SUFFIX, '')}`;
  const sorted = () =>
    entries(true).sort((one, other) => Number(keyOf(one) > keyOf(other)) - Number(keyOf(one) < keyOf(other)));
  holder.metadata.addAnnotation(
    INVENTORY_ANNOTATION,
    atSynthesis(() => formatInventory(entries(false))),
  );
  holder.metadata.addAnnotation(
    HASHED_INVENTORY_ANNOTATION,
    atSynthesis(() => formatInventory(sorted())),
  );
}

/**
 * Returns a token that cdk8s replaces with the result of `resolve` at synthesis. It is not a `Lazy`, because an app
 * resolves only the `Lazy` of its own copy of cdk8s, and this library can have another copy.
 */
function atSynthesis(resolve: () => string): string {
  return { resolve } as unknown as string;
}

import type { Container, PodSpec } from 'kubernetes-types/core/v1.js';
import { amountOf } from '../../constructs/schema/quantities.js';
import { COMPONENT, type Component, topologyOf } from '../../contract/labels.js';
import { type Names, objectNames } from '../../contract/names.js';
import {
  agentVariableOf,
  configMapsIn,
  containersOf,
  findObject,
  type KubeObject,
  type Pvc,
  type Workload,
} from '../shared/kubernetes.js';

/**
 * A read-only view of one topology's Kubernetes objects, whether they come from a topology file, a TypeScript chart or
 * a cluster.
 */
export class TopologyManifest {
  readonly names: Names;

  constructor(
    readonly name: string,
    readonly objects: readonly KubeObject[],
  ) {
    this.names = objectNames(name);
  }

  find(kind: string, name: string): KubeObject | undefined {
    return findObject(this.objects, { kind, name });
  }

  /** The topology's StatefulSets and Deployments. */
  get workloads(): readonly Workload[] {
    const isOurs = ({ kind, metadata: { labels } }: KubeObject) =>
      (kind === 'StatefulSet' || kind === 'Deployment') && topologyOf(labels) === this.name;
    return this.objects.filter(isOurs) as Workload[];
  }

  workload(component: Component): Workload | undefined {
    return this.workloads.find(({ metadata }) => metadata.labels?.[COMPONENT] === component);
  }

  /** The pod spec of the servers. */
  get pod(): PodSpec | undefined {
    return this.workload('server')?.spec.template.spec;
  }

  container(name: string): Container | undefined {
    return containersOf(this.pod).find((container) => container.name === name);
  }

  /** The value of one of the agent's environment variables. */
  setting(name: string): string | undefined {
    const servers = this.workload('server');
    return servers && agentVariableOf(servers, name);
  }

  /**
   * Returns the non-empty lines of a configuration file, such as redis.conf. Only the ConfigMaps that the server pods
   * mount are read, because the cluster may still have ConfigMaps from earlier deployments.
   */
  configuration(file: string): readonly string[] {
    const mounted = (this.pod?.volumes ?? []).flatMap(configMapsIn);
    const texts = mounted.flatMap(({ name = '' }) => this.configMapValue(name, file) ?? []);
    return texts.flatMap((text) => text.split('\n')).filter((line) => line !== '');
  }

  /** The value of a redis.conf directive. */
  directive(name: string): string | undefined {
    const line = this.configuration('redis.conf').find((each) => each.startsWith(`${name} `));
    return line?.slice(name.length + 1);
  }

  /** Returns the value of a variable in the ConfigMap of client connection settings. */
  clientVariable(name: string): string | undefined {
    return this.configMapValue(this.names.client, name);
  }

  private configMapValue(name: string, key: string): string | undefined {
    return (this.find('ConfigMap', name)?.data as Record<string, string> | undefined)?.[key];
  }

  get servers(): number {
    return this.podsOf('server');
  }

  /** The number of pods in the StatefulSet of the servers or Sentinels, when the topology is not stopped. */
  podsOf(component: 'server' | 'sentinel'): number {
    const set = this.workload(component);
    if (!set) return 0;
    return set.spec.replicas || (this.setting(`${component.toUpperCase()}S`)?.split(/[ ,]/).length ?? 0);
  }

  /** Whether the servers have volumes that outlive the deletion or the scale-down of their StatefulSet. */
  keepsVolumes(event: 'whenDeleted' | 'whenScaled'): boolean {
    const set = this.workload('server');
    return claimsOf(set).size > 0 && set?.spec.persistentVolumeClaimRetentionPolicy?.[event] !== 'Delete';
  }

  /** Whether the topology has the `durable` profile, for which `profile` returns `strict`. */
  get isDurable(): boolean {
    return this.setting('GATEWAY_PORT') !== undefined;
  }

  get isStopped(): boolean {
    return this.workload('server')?.spec.replicas === 0;
  }

  /** The topology's profile (such as `strict`), inferred from the agent's environment variables. */
  get profile(): 'strict' | 'default' | 'cache' {
    if (this.setting('FENCE') === 'yes') return 'strict';
    return this.setting('MIN_REPLICAS') === '0' ? 'cache' : 'default';
  }
}

export function claimsOf(set: Workload | undefined): ReadonlyMap<string, Pvc> {
  return new Map((set?.spec.volumeClaimTemplates ?? []).map((claim) => [claim.metadata.name, claim]));
}

/** The requested storage, in bytes. */
export function storageOf({ spec }: Pvc): number {
  return amountOf(spec.resources?.requests?.storage ?? '') ?? 0;
}

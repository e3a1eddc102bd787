import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';
import { NOT_SUBSTITUTED, withoutPruning } from '../../contract/gitops.js';
import { type Component, type Labels, labels } from '../../contract/labels.js';
import { type BuiltInBodies, isBuiltIn, type PlainManifest, render } from './generated.js';
import type * as k8s from './k8s.js';
import type { PodSpec } from './pod.js';
import type { PodOptions, PodTemplateHook } from './pod-options.js';
import type { RuntimeImages } from './pod-runtime.js';

/** The props that every construct within a topology receives. */
export interface PartProps {
  /** The name of the topology. */
  readonly topology: string;
  /**
   * The namespace of the objects.
   * @default - the chart's namespace, or else the namespace that the manifests are applied to
   */
  readonly namespace?: string;
  /** Additional labels for every object and pod. @default - none */
  readonly labels?: Labels;
  /** Additional annotations for every object. @default - none */
  readonly annotations?: Labels;
  /** The options that apply to all pods. @default - see PodOptions */
  readonly pod?: PodOptions;
  /** A function that changes each pod's spec. @default - the pods are not changed */
  readonly podTemplate?: PodTemplateHook;
  /** The settings that adapt the pods to custom images. */
  readonly runtime?: RuntimeImages;
  /** The CPU limit of containers without a CPU limit of their own. @default - no limit */
  readonly defaultCpuLimit?: string;
}

export interface Metadata {
  readonly name: string;
  readonly namespace?: string;
  readonly labels?: Labels;
  readonly annotations?: Labels;
}

export interface PodTemplate {
  readonly metadata: { readonly labels: Labels; readonly annotations?: Labels };
  readonly spec: PodSpec;
}

export type ServicePort = PlainManifest<k8s.ServicePort> & { readonly name: string };

/** The type of a Kubernetes Service. */
export type ServiceType = 'ClusterIP' | 'NodePort' | 'LoadBalancer';

/** The fields of each custom resource. cdk8s-plus has no classes for these kinds. */
interface CustomBodies {
  ExternalSecret: { spec: object };
  Certificate: { spec: object };
  PodMonitor: { spec: { selector: { matchLabels: Labels }; podMetricsEndpoints: readonly MonitorEndpoint[] } };
  ServiceMonitor: { spec: { selector: { matchLabels: Labels }; endpoints: readonly MonitorEndpoint[] } };
  PrometheusRule: { spec: { groups: readonly (RuleGroup | { name: string; rules: readonly RecordingRule[] })[] } };
}

export interface RecordingRule {
  readonly record: string;
  readonly expr: string;
  readonly labels: Labels;
}

/**
 * A group of alerting rules in a PrometheusRule.
 * @see https://prometheus-operator.dev/docs/api-reference/api/#monitoring.coreos.com/v1.RuleGroup
 */
export interface RuleGroup {
  readonly name: string;
  readonly rules: readonly {
    readonly alert: string;
    readonly expr: string;
    readonly for?: string;
    readonly labels: Labels;
    readonly annotations: Labels;
  }[];
}

/**
 * An endpoint of a PodMonitor or ServiceMonitor.
 * @see https://prometheus-operator.dev/docs/api-reference/api/#monitoring.coreos.com/v1.PodMetricsEndpoint
 */
export interface MonitorEndpoint {
  /** The name of the container's or Service's port. */
  readonly port: string;
  readonly path: string;
  readonly params?: Readonly<Record<string, readonly string[]>>;
  readonly interval?: string;
  readonly relabelings: readonly {
    readonly action: 'replace';
    readonly targetLabel: string;
    readonly replacement: string;
  }[];
}

/**
 * The retention policy of the servers' PVCs.
 * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention
 */
export interface ClaimRetention {
  /** Whether the PVCs are kept or deleted when the StatefulSet is deleted. @default - Kubernetes keeps them */
  readonly whenDeleted?: 'Retain' | 'Delete';
  /** Whether the PVCs of removed pods are kept or deleted after scaling down. @default - Kubernetes keeps them */
  readonly whenScaled?: 'Retain' | 'Delete';
}

export interface VolumeClaim extends PlainManifest<k8s.KubePersistentVolumeClaimProps> {
  readonly apiVersion: 'v1';
  readonly kind: 'PersistentVolumeClaim';
}

/** A Kubernetes label selector. All conditions must match. An empty selector matches everything. */
export interface LabelSelector {
  /** The labels that an object must have. @default - none */
  readonly matchLabels?: Labels;
  /** Conditions on an object's labels. @default - none */
  readonly matchExpressions?: readonly LabelSelectorRequirement[];
}

/** A condition on one label of an object. */
export interface LabelSelectorRequirement {
  /** The key of the label. */
  readonly key: string;
  /** The comparison between the label's value and `values`. */
  readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist';
  /** The values to compare with. @default - none, for `Exists` and `DoesNotExist` */
  readonly values?: readonly string[];
}

/**
 * The pods or IP addresses that a NetworkPolicy rule applies to. Set either `ipBlock` or the selectors.
 * @see https://kubernetes.io/docs/reference/kubernetes-api/policy-resources/network-policy-v1/#NetworkPolicyPeer
 */
export interface NetworkPeer {
  /** The labels of the pods. @default - all pods in the selected namespaces */
  readonly podSelector?: LabelSelector;
  /** The labels of the pods' namespaces. @default - the topology's namespace */
  readonly namespaceSelector?: LabelSelector;
  /** A range of IP addresses. @default - the selectors apply */
  readonly ipBlock?: IpBlock;
}

/** A range of IP addresses. */
export interface IpBlock {
  /** The range in CIDR notation, such as `10.0.0.0/8`. */
  readonly cidr: string;
  /** The ranges within `cidr` to exclude. @default - none */
  readonly except?: readonly string[];
}

/** A port or a range of ports in a NetworkPolicy rule. */
export interface NetworkPort {
  /** The transport protocol. @default - Kubernetes assumes TCP */
  readonly protocol?: 'TCP' | 'UDP' | 'SCTP';
  /** The number or the name of the port. @default - all ports */
  readonly port?: number | string;
  /** The last port of a range that starts at `port`. @default - only `port` */
  readonly endPort?: number;
}

export type NetworkPolicySpec = PlainManifest<k8s.NetworkPolicySpec>;

/** An egress rule of a NetworkPolicy. */
export interface NetworkEgressRule {
  /** The allowed destinations. @default - any */
  readonly to?: readonly NetworkPeer[];
  /** The allowed ports. @default - any */
  readonly ports?: readonly NetworkPort[];
}

const CUSTOM_API_VERSIONS: Record<keyof CustomBodies, string> = {
  ExternalSecret: 'external-secrets.io/v1',
  Certificate: 'cert-manager.io/v1',
  PodMonitor: 'monitoring.coreos.com/v1',
  ServiceMonitor: 'monitoring.coreos.com/v1',
  PrometheusRule: 'monitoring.coreos.com/v1',
};

type Bodies = BuiltInBodies & CustomBodies;

/**
 * Adds a Kubernetes object to the construct tree. Built-in kinds are typed and rendered by cdk8s-plus-27.
 * @throws Error if a field would be dropped; see `render()`.
 */
export function addObject<K extends keyof Bodies>(
  scope: Construct,
  id: string,
  kind: K,
  metadata: Metadata,
  body: Bodies[K],
): ApiObject {
  const fields = {
    metadata: { ...metadata, annotations: annotationsOf(kind, metadata, body) },
    ...(kind === 'Service' ? withOpaquePorts(body as Bodies['Service']) : body),
  };
  if (isBuiltIn(kind)) return new ApiObject(scope, id, render(kind, fields));
  return new ApiObject(scope, id, { apiVersion: CUSTOM_API_VERSIONS[kind as keyof CustomBodies], kind, ...fields });
}

/**
 * Declares each port of a Service as plain TCP. A service mesh then neither delays connections to detect their
 * protocol, nor retries the agents' HTTP requests.
 */
function withOpaquePorts({ spec }: Bodies['Service']): Bodies['Service'] {
  return { spec: { ...spec, ports: spec?.ports?.map((port) => ({ appProtocol: 'tcp', ...port })) } };
}

/**
 * Returns an object's annotations, including those for GitOps tools.
 *
 * An immutable ConfigMap is never pruned, because pods of the previous revision mount it until a rolling update is
 * complete. Passwords are never pruned either. That includes an ExternalSecret, whose Secret would be deleted with it.
 */
function annotationsOf(kind: keyof Bodies, { annotations }: Metadata, body: object): Labels | undefined {
  if (kind === 'Secret' || kind === 'ExternalSecret') return withoutPruning(annotations);
  if (kind !== 'ConfigMap') return annotations;
  const { immutable, data = {} } = body as Bodies['ConfigMap'];
  const own = immutable ? withoutPruning(annotations) : annotations;
  return Object.values(data).some((text) => String(text).includes('$')) ? { ...own, ...NOT_SUBSTITUTED } : own;
}

export function metadata(part: PartProps, name: string, component?: Component): Metadata {
  return {
    name,
    namespace: part.namespace,
    labels: { ...part.labels, ...labels(part.topology, component) },
    annotations: part.annotations,
  };
}

import type { JobSpec, JobStatus } from 'kubernetes-types/batch/v1.js';
import type { PodSpec, PodStatus, ServicePort, ServiceSpec } from 'kubernetes-types/core/v1.js';
import type { KubeObject, Resource, Workload } from '../../../../src/cli/shared/kubernetes.js';

export type { Container, PodSpec } from 'kubernetes-types/core/v1.js';
export { containersOf, type KubeObject } from '../../../../src/cli/shared/kubernetes.js';

// The published types, with the fields that the API server always sets made mandatory.

export type Pod = Resource<PodSpec> & { readonly status: PodStatus };
export type StatefulSet = Workload & { readonly spec: { readonly replicas: number } };
export type Job = Resource<JobSpec & { template: { spec: PodSpec } }, JobStatus>;
export type Service = Resource<ServiceSpec & { ports: ServicePort[] }>;
export type Secret = KubeObject & { readonly data: Readonly<Record<string, string>> };

export const isReady = (pod: Pod): boolean =>
  pod.metadata.deletionTimestamp === undefined && hasCondition(pod.status.conditions, 'Ready');

export function hasCondition(
  conditions: readonly { readonly type: string; readonly status: string }[] | undefined,
  type: string,
): boolean {
  return (conditions ?? []).some((condition) => condition.type === type && condition.status === 'True');
}

import { randomBytes } from 'node:crypto';
import type { JobSpec } from 'kubernetes-types/batch/v1.js';
import type { NamedProps } from '../../constructs/topology/props.js';
import { COMPONENT, type Labels, RUN_LABEL } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { DEFAULT_READY_TIMEOUT_SECONDS } from '../../contract/verification-limits.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { topologyManifest } from '../shared/manifests.js';

/** A verification Job and the objects that it depends on. */
export interface Verification {
  readonly job: KubeObject;
  /** The Job's ConfigMap and NetworkPolicy. `verify` creates them if they are missing from the cluster. */
  readonly needs: readonly KubeObject[];
}

/** Synthesizes a topology's verification Job, even if its file does not enable `verification`. */
export function verificationOf(props: NamedProps): Verification {
  const verification = props.verification || true;
  if (props.auth?.users && !props.verification) {
    throw new Error(
      `The topology '${props.name}' sets 'auth.users' but not 'verification', so there is no ACL user for the verification Job. Set 'verification: true', and apply the manifests.`,
    );
  }
  const { objects } = topologyManifest({ name: props.name, file: '', props: { ...props, verification } });
  const isVerification = ({ metadata }: KubeObject) => metadata.labels?.[COMPONENT] === 'verification';
  const job = objects.find((object) => object.kind === 'Job' && isVerification(object));
  if (!job) throw new Error(`the topology '${props.name}' has no verification`);
  const { verification: policy } = new Names(props.name);
  const needs = objects.filter(
    (object) =>
      (object.kind === 'ConfigMap' && isVerification(object)) ||
      (object.kind === 'NetworkPolicy' && object.metadata.name === policy),
  );
  return { job, needs };
}

function readyTimeoutVariable({ spec }: KubeObject) {
  return (spec as JobSpec).template.spec?.containers[0]?.env?.find(({ name }) => name === 'READY_TIMEOUT');
}

/** Returns how long the Job waits for the topology to become ready, in ms. */
export function readyTimeoutOf(job: KubeObject): number {
  return 1000 * Number(readyTimeoutVariable(job)?.value ?? DEFAULT_READY_TIMEOUT_SECONDS);
}

/** Returns a copy of the verification Job that waits `ms` for readiness. The Job's deadline shifts accordingly. */
export function withReadyTimeout(job: KubeObject, ms: number): KubeObject {
  const copy = structuredClone(job);
  const spec = copy.spec as JobSpec;
  if (spec.activeDeadlineSeconds) spec.activeDeadlineSeconds += (ms - readyTimeoutOf(job)) / 1000;
  Object.assign(readyTimeoutVariable(copy) ?? {}, { value: String(ms / 1000) });
  return copy;
}

/** The labels that Kubernetes adds to a Job, which must not be copied to a new Job. */
const CONTROLLER_LABELS = [
  'controller-uid',
  'job-name',
  'batch.kubernetes.io/controller-uid',
  'batch.kubernetes.io/job-name',
];

/**
 * Copies a verification Job under a new name, because a finished Job cannot run again. Annotations are dropped, so that
 * no GitOps tool tries to manage the copy. The copy runs at once, and only once.
 */
export function anotherRun(job: KubeObject, topology: string, id = randomBytes(4).toString('hex')): KubeObject {
  const { apiVersion, kind, metadata } = job;
  const { selector: _, manualSelector: __, ...spec } = job.spec as JobSpec;
  const name = `${new Names(topology).verification}-${id}`;
  const runLabel = { [RUN_LABEL]: name };
  const kept = withoutController(spec.template.metadata?.labels);
  return {
    apiVersion,
    kind,
    metadata: {
      name,
      namespace: metadata.namespace,
      labels: { ...withoutController(metadata.labels), ...runLabel },
    },
    spec: {
      ...spec,
      backoffLimit: 0,
      suspend: undefined,
      template: { ...spec.template, metadata: { labels: { ...kept, ...runLabel } } },
    },
  };
}

function withoutController(labels: Labels = {}): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([key]) => !CONTROLLER_LABELS.includes(key)));
}

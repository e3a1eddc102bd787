/** The purpose of a pod or an object, which is the value of its label `app.kubernetes.io/component`. */
export type Component =
  | 'server'
  | 'sentinel'
  | 'proxy'
  | 'verification'
  | 'secret'
  | 'mover'
  | 'bridge'
  | 'backup'
  | 'archive';

const NAME = 'app.kubernetes.io/name';
export const INSTANCE = 'app.kubernetes.io/instance';
export const COMPONENT = 'app.kubernetes.io/component';
export const MANAGED_BY = 'app.kubernetes.io/managed-by';

/**
 * The label that holds the topology's name. `INSTANCE` holds the name too, but Argo CD overwrites that label with the
 * name of its Application.
 */
export const TOPOLOGY = 'redis-sentinel.cdk8s.io/topology';

/** The label that the CLI puts on each Job that it creates, and on that Job's pods. The value is the Job's name. */
export const RUN_LABEL = 'redis-sentinel.cdk8s.io/run';

/** The label keys that a topology's `labels` may not set. */
export const OWN_LABELS: readonly string[] = [NAME, INSTANCE, COMPONENT, MANAGED_BY, TOPOLOGY];

/** Selects the objects, pods and PVCs of all topologies. */
export const ANY_TOPOLOGY: Labels = { [NAME]: 'redis-sentinel' };

/** The label in which the StatefulSet controller stores a pod's name. */
export const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';

/** Kubernetes labels or annotations. */
export type Labels = Readonly<Record<string, string>>;

/** Returns the standard labels of a topology's objects. */
export function labels(topology: string, component?: Component): Labels {
  return { ...selector(topology, component), [MANAGED_BY]: 'cdk8s-redis-sentinel', [TOPOLOGY]: topology };
}

/**
 * Returns the name of the topology that an object belongs to, given the object's labels.
 *
 * Reads the `TOPOLOGY` label, and falls back to `INSTANCE` for PVCs. `TOPOLOGY` cannot be added to PVCs, because
 * `volumeClaimTemplates` is immutable. `INSTANCE` is reliable only on PVCs, because GitOps tools may overwrite it on
 * other objects.
 */
export function topologyOf(objectLabels: Labels = {}): string | undefined {
  return objectLabels[TOPOLOGY] ?? objectLabels[INSTANCE];
}

/**
 * Returns the labels that select a topology's pods, or the pods of one component. These labels must never change,
 * because selectors are immutable.
 */
export function selector(topology: string, component?: Component): Labels {
  return { ...ANY_TOPOLOGY, [INSTANCE]: topology, ...(component && { [COMPONENT]: component }) };
}

/**
 * Returns the label that a client pod needs to pass the NetworkPolicy. The label's key contains the topology's name, so
 * that one pod can be a client of several topologies.
 */
export function clientLabels(topology: string): Record<string, string> {
  return { [`redis-sentinel.cdk8s.io/client-${topology}`]: 'true' };
}

import { textOf } from '../diff/normalize.js';
import { roundedSize } from '../diff/phrases.js';
import { claimsOf, storageOf } from '../diff/topology-manifest.js';
import type { Pvc, Workload } from '../shared/kubernetes.js';

/** One change that `resize` makes in the cluster. */
export type ResizeStep =
  /** Patches a PVC's size, labels or annotations. */
  | { readonly do: 'change-claim'; readonly name: string; readonly message: string; readonly patch: string }
  /** Recreates a StatefulSet with new PVC templates, without restarting its pods. */
  | {
      readonly do: 'replace-set';
      readonly name: string;
      readonly message: string;
      readonly set: Workload;
      readonly manager: FieldManager;
    };

/**
 * The tool that manages a StatefulSet, according to its `managedFields`. `resize` recreates the StatefulSet under that
 * tool's field manager name, so that the tool's next apply has no conflicts.
 */
export interface FieldManager {
  readonly name: string;
  readonly usesServerSideApply: boolean;
}

export interface ResizePlan {
  readonly steps: readonly ResizeStep[];
  /** The commands that the user must run, one at a time, to replace volumes that cannot be changed in place. */
  readonly byHand: readonly string[];
}

/**
 * Plans the remaining steps to make the volumes in the cluster match the manifests. Does no I/O.
 * - For a larger size, or new labels or annotations, the existing PVCs are patched.
 * - For a smaller size or another storage class, the plan lists commands that the user runs to replace the volumes.
 *
 * In both cases the StatefulSet is recreated, because its PVC templates are immutable. No pod restarts for that.
 *
 * @param wanted the StatefulSets in the manifests
 * @param sets the StatefulSets in the cluster
 * @param claims the PVCs in the cluster
 * @param newVolumes whether to replace the volumes even if their PVCs could be patched
 * @throws if a StatefulSet does not exist, or if the manifests add or remove one of its volumes
 */
export function planOf(
  wanted: readonly Workload[],
  sets: readonly Workload[],
  claims: readonly Pvc[],
  newVolumes = false,
): ResizePlan {
  const plans = wanted.map((set) => {
    const { name } = set.metadata;
    const existing = sets.find(({ metadata }) => metadata.name === name);
    if (!existing) {
      throw new Error(
        `The StatefulSet ${name} does not exist. If its pods are still running, kubectl apply recreates it with the new volume settings.`,
      );
    }
    const names = [set, existing].map((each) => [...claimsOf(each).keys()].join());
    if (names[0] !== names[1]) {
      const [hasVolumes, hadVolumes] = names.map((each) => each !== '');
      const message =
        hasVolumes && !hadVolumes
          ? 'has no volumes yet'
          : hadVolumes && !hasVolumes
            ? 'would lose its volumes'
            : 'has different volumes';
      throw new Error(`The StatefulSet ${name} ${message}, so there is nothing to resize. Run diff to see what to do.`);
    }
    return [...claimsOf(set)].map(([volume, claim]) => planOfClaim(existing, volume, claim, claims, newVolumes));
  });
  const all = plans.flat();
  return { steps: all.flatMap(({ steps }) => steps), byHand: all.flatMap(({ byHand }) => byHand) };
}

function planOfClaim(
  set: Workload,
  volume: string,
  wanted: Pvc,
  claims: readonly Pvc[],
  newVolumes: boolean,
): ResizePlan {
  const { name } = set.metadata;
  const own = claims.filter(({ metadata }) => new RegExp(`^${volume}-${name}-\\d+$`).test(metadata.name));
  const current = claimsOf(set).get(volume) as Pvc;
  const isSmaller = storageOf(wanted) < storageOf(current);
  const isClassChanged = wanted.spec.storageClassName !== current.spec.storageClassName;
  const needsNewVolumes = newVolumes || isSmaller || isClassChanged;
  const old = isClassChanged ? own : own.filter((claim) => !isUpToDate(claim, wanted));
  const volumeClaimTemplates = (set.spec.volumeClaimTemplates ?? []).map((each) =>
    each.metadata.name === volume ? wanted : each,
  );
  const replaced: Workload = { ...withoutServerFields(set), spec: { ...set.spec, volumeClaimTemplates } };
  const message = `replace the StatefulSet ${name} without restarting its pods`;
  const replacement = { do: 'replace-set' as const, name, message, set: replaced, manager: managerOf(set) };
  return {
    steps: [
      ...(needsNewVolumes ? [] : own.flatMap((claim) => changeOf(claim, wanted))),
      ...(claimText(current) === claimText(wanted) ? [] : [replacement]),
    ],
    // Start with the highest ordinal, as a rolling update does.
    byHand: needsNewVolumes ? old.map(({ metadata }) => newVolume(metadata.name, volume)).reverse() : [],
  };
}

/** Whether a PVC has the size and storage class of the template `wanted`. Any class matches if `wanted` has none. */
function isUpToDate(claim: Pvc, wanted: Pvc): boolean {
  const { storageClassName = claim.spec.storageClassName } = wanted.spec;
  return storageOf(claim) === storageOf(wanted) && claim.spec.storageClassName === storageClassName;
}

/** The step that expands a PVC and adds missing labels and annotations, or no step if the PVC is up to date. */
function changeOf(claim: Pvc, wanted: Pvc): ResizeStep[] {
  const { metadata, spec } = wanted;
  const { name } = claim.metadata;
  const [from, to] = [storageOf(claim), storageOf(wanted)];
  const labels = missing(metadata.labels, claim.metadata.labels);
  const annotations = missing(metadata.annotations, claim.metadata.annotations);
  const patch = {
    ...((labels || annotations) && { metadata: { labels, annotations } }),
    ...(to > from && { spec: { resources: { requests: spec.resources?.requests } } }),
  };
  if (Object.keys(patch).length === 0) return [];
  const message = [
    ...(to > from ? [`enlarge ${name} from ${roundedSize(from)} to ${roundedSize(to)}`] : []),
    ...(labels || annotations ? [`label ${name}`] : []),
  ].join(', and ');
  return [{ do: 'change-claim', name, message, patch: JSON.stringify(patch) }];
}

type Texts = Readonly<Record<string, string>>;

function missing(wanted: Texts = {}, existing: Texts = {}): Texts | undefined {
  const others = Object.entries(wanted).filter(([key, value]) => existing[key] !== value);
  return others.length > 0 ? Object.fromEntries(others) : undefined;
}

/** Serializes the fields of a PVC template that `resize` can change, for comparison. */
export function claimText(claim: Pvc): string {
  const { labels, annotations } = claim.metadata;
  return textOf({ labels, annotations, storageClass: claim.spec.storageClassName, size: storageOf(claim) });
}

/** Removes the status and the metadata that the API server generates, so that the StatefulSet can be recreated. */
function withoutServerFields(set: Workload): Workload {
  const { name, namespace, labels, annotations } = set.metadata;
  const { status: _, ...rest } = set;
  return { ...rest, metadata: { name, namespace, labels, annotations } } as Workload;
}

function managerOf({ metadata }: Workload): FieldManager {
  const { managedFields = [] } = metadata;
  const own = managedFields.filter(({ subresource }) => !subresource);
  const found = own.find(({ operation }) => operation === 'Apply') ?? own[0];
  return { name: found?.manager ?? 'kubectl', usesServerSideApply: found?.operation === 'Apply' };
}

/**
 * Returns the command that replaces a pod's volume by deleting its PVC and then the pod. The command needs
 * `--wait=false`, because Kubernetes removes a PVC only after its pod is gone.
 */
function newVolume(claim: string, volume: string): string {
  return `kubectl delete pvc ${claim} --wait=false && kubectl delete pod ${claim.slice(volume.length + 1)}`;
}

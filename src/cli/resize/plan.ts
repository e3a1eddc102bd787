import { textOf } from '../diff/normal.js';
import { roughly } from '../diff/phrases.js';
import { claimsOf, storageOf } from '../diff/topology-manifest.js';
import type { Claim, Workload } from '../shared/kubernetes.js';

/** One change of the cluster, which `kubectl` makes. */
export type Step =
  /** The claim keeps its volume. */
  | { readonly do: 'change-claim'; readonly name: string; readonly what: string; readonly patch: string }
  /** Its pods stay, and the new one takes them over. */
  | {
      readonly do: 'replace-set';
      readonly name: string;
      readonly what: string;
      readonly set: Workload;
      readonly manager: Manager;
    };

/** Who applied an object: somebody else would be in conflict with him who applies it server-side. */
export interface Manager {
  readonly name: string;
  /** Whether it is applied server-side. */
  readonly isApplied: boolean;
}

export interface Plan {
  readonly steps: readonly Step[];
  /** What a person has to do for what no claim can become: smaller, or of another class. */
  readonly byHand: readonly string[];
}

/**
 * What makes the claims of a topology those that its manifests ask for: no I/O, no clock. Nothing where they are so already.
 *
 * The StatefulSet is created again as it is but for its claims, so that no pod is replaced, and whoever applies the manifests
 * later finds nothing that Kubernetes refuses.
 *
 * @param wanted the StatefulSets of the manifests
 * @param sets those of the cluster
 * @param newVolumes whether the claims are left as they are, since each server is to get a new volume
 * @throws Error where a StatefulSet is not there, or has a volume on one side only
 */
export function planOf(
  wanted: readonly Workload[],
  sets: readonly Workload[],
  claims: readonly Claim[],
  newVolumes = false,
): Plan {
  const plans = wanted.map((set) => {
    const { name } = set.metadata;
    const there = sets.find(({ metadata }) => metadata.name === name);
    if (!there) {
      throw new Error(
        `there is no StatefulSet ${name}: if its pods are there, kubectl apply makes it again, with these volumes`,
      );
    }
    const names = [set, there].map((each) => [...claimsOf(each).keys()].join());
    if (names[0] !== names[1]) {
      const [isKept, wasKept] = names.map((each) => each !== '');
      const what = isKept && !wasKept ? 'has no volumes yet' : wasKept && !isKept ? 'is to have none' : 'has others';
      throw new Error(`the StatefulSet ${name} ${what}, so that there is nothing to resize; diff says what to do`);
    }
    return [...claimsOf(set)].map(([volume, claim]) => planOfClaim(there, volume, claim, claims, newVolumes));
  });
  const all = plans.flat();
  return { steps: all.flatMap(({ steps }) => steps), byHand: all.flatMap(({ byHand }) => byHand) };
}

function planOfClaim(
  set: Workload,
  volume: string,
  wanted: Claim,
  claims: readonly Claim[],
  newVolumes: boolean,
): Plan {
  const { name } = set.metadata;
  const own = claims.filter(({ metadata }) => new RegExp(`^${volume}-${name}-\\d+$`).test(metadata.name));
  const current = claimsOf(set).get(volume) as Claim;
  const isSmaller = storageOf(wanted) < storageOf(current);
  const isOfOtherClass = wanted.spec.storageClassName !== current.spec.storageClassName;
  const isMoved = newVolumes || isSmaller || isOfOtherClass;
  const old = isOfOtherClass ? own : own.filter((claim) => !isAsWanted(claim, wanted));
  const volumeClaimTemplates = (set.spec.volumeClaimTemplates ?? []).map((each) =>
    each.metadata.name === volume ? wanted : each,
  );
  const replaced: Workload = { ...withoutHistory(set), spec: { ...set.spec, volumeClaimTemplates } };
  const what = `replace the StatefulSet ${name}, whose pods stay as they are`;
  const replacement = { do: 'replace-set' as const, name, what, set: replaced, manager: managerOf(set) };
  return {
    steps: [
      ...(isMoved ? [] : own.flatMap((claim) => changeOf(claim, wanted))),
      ...(claimText(current) === claimText(wanted) ? [] : [replacement]),
    ],
    // The last pod first, as in a rolling update.
    byHand: isMoved ? old.map(({ metadata }) => newVolume(metadata.name, volume)).reverse() : [],
  };
}

/** The class of a claim is known where the manifest names one. */
function isAsWanted(claim: Claim, wanted: Claim): boolean {
  const { storageClassName = claim.spec.storageClassName } = wanted.spec;
  return storageOf(claim) === storageOf(wanted) && claim.spec.storageClassName === storageClassName;
}

/** What of a claim can be changed, and is to be: a larger size, labels and annotations. */
function changeOf(claim: Claim, wanted: Claim): Step[] {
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
  const what = [
    ...(to > from ? [`enlarge ${name} from ${roughly(from)} to ${roughly(to)}`] : []),
    ...(labels || annotations ? [`label ${name}`] : []),
  ].join(', and ');
  return [{ do: 'change-claim', name, what, patch: JSON.stringify(patch) }];
}

type Texts = Readonly<Record<string, string>>;

function missing(wanted: Texts = {}, there: Texts = {}): Texts | undefined {
  const others = Object.entries(wanted).filter(([key, value]) => there[key] !== value);
  return others.length > 0 ? Object.fromEntries(others) : undefined;
}

/** The same for two that ask for the same volume. */
export function claimText(claim: Claim): string {
  const { labels, annotations } = claim.metadata;
  return textOf({ labels, annotations, storageClass: claim.spec.storageClassName, size: storageOf(claim) });
}

/** What the API server writes into an object, and does not take with a new one. */
function withoutHistory(set: Workload): Workload {
  const { name, namespace, labels, annotations } = set.metadata;
  const { status: _, ...rest } = set;
  return { ...rest, metadata: { name, namespace, labels, annotations } } as Workload;
}

function managerOf({ metadata }: Workload): Manager {
  const { managedFields = [] } = metadata;
  const own = managedFields.filter(({ subresource }) => !subresource);
  const found = own.find(({ operation }) => operation === 'Apply') ?? own[0];
  return { name: found?.manager ?? 'kubectl', isApplied: found?.operation === 'Apply' };
}

/** A server that has lost its volume copies everything from the master. */
function newVolume(claim: string, volume: string): string {
  return `kubectl delete pvc ${claim} --wait=false && kubectl delete pod ${claim.slice(volume.length + 1)}`;
}

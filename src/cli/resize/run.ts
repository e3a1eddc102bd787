import { basename } from 'node:path';
import type { resizeCommand } from '../commands/operations.js';
import { namespaceOf, sideOf } from '../diff/run.js';
import { claimsOf, storageOf, textOf } from '../diff/topology-manifest.js';
import { outputFolderOf } from '../shared/charts.js';
import { interruptible, type OptionsOf } from '../shared/command.js';
import { confirm, contextOf, requireConfirmable } from '../shared/confirm.js';
import { Kubectl, type KubectlResult, withTargetFlags } from '../shared/kubectl.js';
import {
  findObject,
  gitOpsToolOf,
  isServerSet,
  type KubeObject,
  type Pod,
  type Pvc,
  type Workload,
} from '../shared/kubernetes.js';
import { roundedSize } from '../shared/phrases.js';
import { printJson, withProgress } from '../shared/terminal.js';
import { mountsClaim, replaceVolumes, type VolumeStep } from './replace-volumes.js';
import { defaultClassFor } from './storage-classes.js';

/** A large replica needs many minutes for its full sync. */
const DEFAULT_TIMEOUT_MS = 1_800_000;

interface ResizeOptions extends OptionsOf<typeof resizeCommand> {
  /** The topology's name or file, or the path of its manifests. */
  readonly operand: string;
  readonly signal: AbortSignal;
  /** Receives each line of progress output. */
  readonly line: (text: string) => void;
}

/** The result of resizing one topology. */
export interface ResizeResult {
  readonly topology: string;
  readonly steps: readonly Pick<ResizeStep, 'do' | 'name' | 'message'>[];
}

/**
 * Makes the volumes in the cluster match the manifests, so that Kubernetes accepts those manifests.
 * @throws if a step fails or is rejected by the cluster
 */
export async function run(operand: string, options: OptionsOf<typeof resizeCommand>): Promise<void> {
  const { json } = options;
  if (!options.dryRun) requireConfirmable(options);
  const done: ResizeResult[] = [];
  await interruptible((signal) =>
    withProgress(json, async (line) => {
      for (const [id, objects] of sideOf(operand))
        done.push(await resize(basename(id), objects, { ...options, operand, signal, line }));
    }),
  );
  if (json) printJson({ topologies: done });
}

async function resize(topology: string, objects: readonly KubeObject[], options: ResizeOptions): Promise<ResizeResult> {
  const {
    dryRun: isDryRun,
    yes: isConfirmed,
    newVolumes,
    signal,
    line,
    context,
    timeout = DEFAULT_TIMEOUT_MS,
  } = options;
  const kubectl = new Kubectl({ namespace: namespaceOf(objects, options.namespace), context });
  const wanted = (objects as readonly Workload[]).filter(
    (object) => object.kind === 'StatefulSet' && claimsOf(object).size > 0,
  );
  if (wanted.length === 0)
    throw new Error(`The servers of '${topology}' have no volumes, so there is nothing to resize.`);
  const listing = { signal, flags: ['--show-managed-fields'] };
  const items = await kubectl.listTopology('statefulsets,persistentvolumeclaims', topology, listing);
  const sets = items.filter(({ kind }) => kind === 'StatefulSet') as Workload[];
  const templates = wanted.flatMap((set) => [...claimsOf(set).values()]);
  const replacing = newVolumes
    ? {
        pods: await kubectl.listTopology<Pod>('pods', topology, { signal }),
        defaultClass: await defaultClassFor(templates, kubectl, signal),
      }
    : undefined;
  const steps = planOf(wanted, items, replacing);
  const summaries = steps.map(({ do: kind, name, message }) => ({ do: kind, name, message }));
  if (steps.length === 0) line(`${topology}: nothing to do, its volumes match the manifests`);
  // Dry-run all PVC patches first, so that the API server checks the storage class, quotas and permissions before
  // anything changes.
  for (const step of steps) if (step.do === 'change-claim') await change(step, kubectl, signal, true);
  if (steps.length > 0) {
    line(`Context: ${await contextOf(kubectl)}. Namespace: ${sets[0]?.metadata.namespace}.`);
    if (isDryRun || !isConfirmed) for (const step of steps) line(`${topology}: would ${step.message}`);
    if (!isDryRun && !isConfirmed) await confirm();
  }
  if (isDryRun || steps.length === 0) return { topology, steps: summaries };
  for (const step of steps.filter((each) => each.do !== 'replace-volume')) {
    line(`${topology}: ${step.message}`);
    signal.throwIfAborted();
    if (step.do === 'change-claim') await change(step, kubectl, signal, false);
    else await replace(step, kubectl);
  }
  const volumes = steps.filter((step) => step.do === 'replace-volume');
  if (volumes.length > 0) await replaceVolumes(volumes, { name: topology, kubectl }, { timeout, signal, line });
  const apply = `kubectl apply -f ${outputFolderOf(topology, options.operand)}`;
  line(`Next, after synth: ${pushAdvice(sets) ?? withTargetFlags(kubectl, apply)}`);
  return { topology, steps: summaries };
}

function pushAdvice(sets: readonly Workload[]): string | undefined {
  const tool = sets.map(gitOpsToolOf).find(Boolean);
  return tool && `push the manifests for ${tool}, unless you already have`;
}

async function change(
  { name, patch }: ClaimStep,
  kubectl: Kubectl,
  signal: AbortSignal,
  isDryRun: boolean,
): Promise<void> {
  const words = ['patch', 'persistentvolumeclaim', name, '--type=merge', '-p', patch];
  const result = await kubectl.attempt([...words, ...(isDryRun ? ['--dry-run=server'] : [])], { signal });
  signal.throwIfAborted();
  if (result.code === 0) return;
  const state = isDryRun ? 'Nothing was changed' : 'Earlier PVCs were changed, so run resize again to resume';
  throw new Error(`Cannot change the PVC ${name}. ${state}. Cause: ${errorText(result)}${remedyOf(result)}`);
}

/** Advice for the known reasons why the API server rejects a PVC expansion. */
function remedyOf({ stderr }: KubectlResult): string {
  if (/storageclass that provisions the pvc must support resize/.test(stderr)) {
    return `
  If the storage driver supports expansion, enable it: kubectl patch storageclass CLASS -p '{"allowVolumeExpansion":true}'
  Otherwise, run resize with --new-volumes to give each server a new volume.`;
  }
  return /bound claims/.test(stderr) ? '\n  The PVC is not bound yet. Wait until its pod is running.' : '';
}

/**
 * Deletes and recreates a StatefulSet while its pods keep running. Ctrl-C does not interrupt this, because stopping
 * halfway would leave the pods without a controller.
 */
async function replace({ name, set, create }: SetStep, kubectl: Kubectl): Promise<void> {
  await kubectl.run(['delete', 'statefulset', name, '--cascade=orphan'], {
    uninterruptible: true,
    timeout: DELETE_TIMEOUT_MS,
  });
  const result = await kubectl.attempt([...create, '-f', '-'], { stdin: JSON.stringify(set), uninterruptible: true });
  if (result.code === 0) return;
  const existing = await kubectl.attempt(['get', 'statefulset', name, '-o', 'json'], { uninterruptible: true });
  if (existing.code !== 0) {
    throw new Error(
      `The StatefulSet ${name} was deleted and could not be recreated: ${errorText(result)}
  Apply the manifests with kubectl apply. Until then its pods keep running, but a lost pod is not replaced.`,
    );
  }
  // A GitOps tool probably recreated the StatefulSet first. That is fine if it has the new PVC templates.
  const { spec } = JSON.parse(existing.stdout) as Workload;
  if (claimsText(spec) === claimsText(set.spec)) return;
  throw new Error(
    `The StatefulSet ${name} was recreated with its old volume settings, probably by a GitOps tool. Give that tool the new manifests, then run resize again.`,
  );
}

function claimsText({ volumeClaimTemplates = [] }: Workload['spec']): string {
  return volumeClaimTemplates.map(claimText).join();
}

/** The timeout for deleting a StatefulSet, which includes orphaning its pods. */
const DELETE_TIMEOUT_MS = 120_000;

function errorText({ stderr, timedOut }: KubectlResult): string {
  // Keep only the first line, because kubectl can follow it with a long diff.
  return timedOut ? 'the API server did not reply in time' : (stderr.trim().split('\n')[0] ?? '');
}

/** One change that `resize` makes in the cluster. */
type ResizeStep = ClaimStep | SetStep | VolumeStep;
type NamedStep = { readonly name: string; readonly message: string };
/** Patches a PVC's size, labels or annotations. */
type ClaimStep = NamedStep & { readonly do: 'change-claim'; readonly patch: string };
/** Recreates a StatefulSet with new PVC templates, without restarting its pods. */
type SetStep = NamedStep & { readonly do: 'replace-set'; readonly set: Workload; readonly create: readonly string[] };

/** What `resize --new-volumes` also needs to know about the cluster. */
interface Replacing {
  readonly pods: readonly Pod[];
  /** The name of the default StorageClass. Undefined if there is none, or if it cannot be read. */
  readonly defaultClass?: string;
}

/**
 * Plans the remaining steps to make the volumes in the cluster match the manifests. Does no I/O.
 * - For a larger size, or new labels or annotations, the existing PVCs are patched.
 * - With `replacing`, the volumes that have another size or storage class are replaced instead.
 *
 * In both cases the StatefulSet is recreated, because its PVC templates are immutable. No pod restarts for that.
 *
 * @param wanted the StatefulSets in the manifests that have volumes
 * @param items the StatefulSets and PVCs in the cluster
 * @throws if a StatefulSet does not exist, or if the manifests add or remove one of its volumes
 */
function planOf(wanted: readonly Workload[], items: readonly KubeObject[], replacing?: Replacing): ResizeStep[] {
  const claims = items.filter(({ kind }) => kind === 'PersistentVolumeClaim') as Pvc[];
  return wanted.flatMap((set) => {
    const { name } = set.metadata;
    const existing = findObject(items, { kind: 'StatefulSet', name }) as Workload | undefined;
    if (!existing) {
      throw new Error(
        `The StatefulSet ${name} does not exist. If its pods are still running, kubectl apply recreates it with the new volume settings.`,
      );
    }
    const [volumes, oldVolumes] = [set, existing].map((each) => [...claimsOf(each).keys()].join());
    if (volumes !== oldVolumes) {
      const message = oldVolumes === '' ? 'has no volumes yet' : 'has different volumes';
      throw new Error(`The StatefulSet ${name} ${message}, so there is nothing to resize. Run diff to see what to do.`);
    }
    return [...claimsOf(set).values()].flatMap((claim) => planOfClaim(existing, claim, claims, replacing));
  });
}

function planOfClaim(set: Workload, wanted: Pvc, claims: readonly Pvc[], replacing?: Replacing): ResizeStep[] {
  const { name } = set.metadata;
  const volume = wanted.metadata.name;
  const own = claims.filter(({ metadata }) => new RegExp(`^${volume}-${name}-\\d+$`).test(metadata.name));
  const current = claimsOf(set).get(volume) as Pvc;
  const isSmaller = storageOf(wanted) < storageOf(current);
  const isClassChanged = wanted.spec.storageClassName !== current.spec.storageClassName;
  if (!replacing && (isSmaller || isClassChanged)) {
    throw new Error(
      `The volumes of ${name} cannot ${isSmaller ? 'shrink' : 'change their storage class'}. Add --new-volumes to replace them one at a time.`,
    );
  }
  const volumeClaimTemplates = (set.spec.volumeClaimTemplates ?? []).map((each) =>
    each.metadata.name === volume ? wanted : each,
  );
  const replaced: Workload = { ...withoutServerFields(set), spec: { ...set.spec, volumeClaimTemplates } };
  const message = `replace the StatefulSet ${name} without restarting its pods`;
  const replacement = { do: 'replace-set' as const, name, message, set: replaced, create: createCommand(set) };
  const setSteps = claimText(current) === claimText(wanted) ? [] : [replacement];
  if (!replacing) return [...own.flatMap((claim) => changeOf(claim, wanted)), ...setSteps];
  return [...setSteps, ...volumeSteps(set, wanted, own, replacing, isClassChanged)];
}

function volumeSteps(
  set: Workload,
  wanted: Pvc,
  claims: readonly Pvc[],
  replacing: Replacing,
  isClassChanged: boolean,
): VolumeStep[] {
  const {
    metadata,
    spec: { replicas = 1 },
  } = set;
  const storageClass = wanted.spec.storageClassName ?? replacing.defaultClass;
  const isWanted = (claim: Pvc) =>
    storageOf(claim) === storageOf(wanted) &&
    (storageClass ?? claim.spec.storageClassName) === claim.spec.storageClassName;
  // The highest ordinal is first, as in a rolling update. The PVCs of pods that no longer exist are kept.
  const pods = Array.from({ length: replicas }, (_, i) => `${metadata.name}-${replicas - 1 - i}`);
  const steps = pods.flatMap((pod): VolumeStep[] => {
    const name = `${wanted.metadata.name}-${pod}`;
    const step = { do: 'replace-volume', name, pod, isWanted } as const;
    const old = claims.find((claim) => claim.metadata.name === name);
    // If the default class is unknown, only the StatefulSet's old template shows that the class changes.
    if (old && (old.metadata.deletionTimestamp || !isWanted(old) || (isClassChanged && storageClass === undefined))) {
      return [{ ...step, old, message: `delete the volume ${name}, and restart ${pod} with a new one` }];
    }
    const running = replacing.pods.find((each) => each.metadata.name === pod);
    return running && !mountsClaim(running, name) ? [{ ...step, message: `restart ${pod} with a volume` }] : [];
  });
  if (replicas === 0 || (replicas === 1 && steps.length > 0 && isServerSet(set))) {
    throw new Error(
      `${metadata.name} needs at least two running servers to get new volumes, because a new volume is filled from another server. ${replicas === 0 ? 'Remove `stopped`' : 'Add a server'} first.`,
    );
  }
  return steps;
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
function claimText(claim: Pvc): string {
  const { labels, annotations } = claim.metadata;
  return textOf({ labels, annotations, storageClass: claim.spec.storageClassName, size: storageOf(claim) });
}

/** Removes the status and the metadata that the API server generates, so that the StatefulSet can be recreated. */
function withoutServerFields(set: Workload): Workload {
  const { name, namespace, labels, annotations } = set.metadata;
  const { status: _, ...rest } = set;
  return { ...rest, metadata: { name, namespace, labels, annotations } } as Workload;
}

/**
 * Returns the kubectl arguments that recreate a StatefulSet under the field manager of the tool that manages it, so that
 * the tool's next apply has no conflicts.
 */
function createCommand({ metadata }: Workload): string[] {
  const { managedFields = [] } = metadata;
  const own = managedFields.filter(({ subresource }) => !subresource);
  const found = own.find(({ operation }) => operation === 'Apply') ?? own[0];
  const by = `--field-manager=${found?.manager ?? 'kubectl'}`;
  return found?.operation === 'Apply' ? ['apply', '--server-side', '--force-conflicts', by] : ['create', by];
}

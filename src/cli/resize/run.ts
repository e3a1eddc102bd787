import { basename } from 'node:path';
import type { resizeCommand } from '../commands/operations.js';
import { namespaceOf } from '../diff/run.js';
import { sideOf } from '../diff/sides.js';
import { claimsOf } from '../diff/topology-manifest.js';
import { outputFolderOf } from '../shared/charts.js';
import type { OptionsOf } from '../shared/command.js';
import { confirm, contextOf, requireConfirmable } from '../shared/confirm.js';
import { interruptible } from '../shared/interrupt.js';
import { Kubectl, type KubectlResult } from '../shared/kubectl.js';
import { gitOpsToolOf, type KubeObject, type Pvc, type Workload } from '../shared/kubernetes.js';
import { print, printJson } from '../shared/print.js';
import { withProgress } from '../shared/progress.js';
import { asInvoked, withTargetFlags } from '../shared/suggested.js';
import { claimText, planOf, type ResizeStep } from './plan.js';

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
  /** The commands that the user must still run to replace volumes. */
  readonly byHand: readonly string[];
}

/**
 * Makes the volumes in the cluster match the manifests, so that Kubernetes accepts those manifests. No pod restarts.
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
  const status = asInvoked(withTargetFlags(options, `cdk8s-redis-sentinel status ${operand} --watch`));
  for (const { byHand } of json ? [] : done) if (byHand.length > 0) print(replacementText(status, byHand));
}

function replacementText(status: string, commands: readonly string[]): string {
  return `
Run the following commands yourself, one at a time. Each deletes the volume of a server, which then copies the data from the master.
Before each one, wait until the topology is healthy: ${status}
  ${commands.join('\n  ')}
Then apply the new manifests.`;
}

async function resize(topology: string, objects: readonly KubeObject[], options: ResizeOptions): Promise<ResizeResult> {
  const { dryRun: isDryRun, yes: isConfirmed, newVolumes, signal, line, context } = options;
  const place = { namespace: namespaceOf(objects, options.namespace), context };
  const kubectl = new Kubectl(place);
  const wanted = (objects as readonly Workload[]).filter(
    (object) => object.kind === 'StatefulSet' && claimsOf(object).size > 0,
  );
  if (wanted.length === 0)
    throw new Error(`The servers of '${topology}' have no volumes, so there is nothing to resize.`);
  const { sets, claims } = await observe(topology, kubectl, signal);
  const { steps, byHand } = planOf(wanted, sets, claims, newVolumes);
  const summaries = steps.map(({ do: kind, name, message }) => ({ do: kind, name, message }));
  if (steps.length === 0 && byHand.length === 0) line(`${topology}: nothing to do, its volumes match the manifests`);
  // Dry-run all PVC patches first, so that the API server checks the storage class, quotas and permissions before
  // anything changes.
  for (const step of steps) if (step.do === 'change-claim') await change(step, kubectl, signal, true);
  if (steps.length > 0) {
    line(`Context: ${await contextOf(kubectl)}. Namespace: ${sets[0]?.metadata.namespace}.`);
    if (isDryRun || !isConfirmed) for (const step of steps) line(`${topology}: would ${step.message}`);
    if (!isDryRun && !isConfirmed) await confirm();
  }
  for (const step of isDryRun ? [] : steps) {
    line(`${topology}: ${step.message}`);
    signal.throwIfAborted();
    if (step.do === 'change-claim') await change(step, kubectl, signal, false);
    else await replace(step, kubectl);
  }
  if (steps.length > 0 && byHand.length === 0 && !isDryRun) {
    const apply = `kubectl apply -f ${outputFolderOf(topology, options.operand)}`;
    line(`Next, after synth: ${pushAdvice(sets) ?? withTargetFlags(place, apply)}`);
  }
  return { topology, steps: summaries, byHand: byHand.map((command) => withTargetFlags(place, command)) };
}

function pushAdvice(sets: readonly Workload[]): string | undefined {
  const tool = sets.map(gitOpsToolOf).find(Boolean);
  return tool && `push the manifests for ${tool}, unless you already have`;
}

async function observe(topology: string, kubectl: Kubectl, signal: AbortSignal) {
  const items = await kubectl.listTopology('statefulsets,persistentvolumeclaims', topology, {
    signal,
    flags: ['--show-managed-fields'],
  });
  return {
    sets: items.filter(({ kind }) => kind === 'StatefulSet') as Workload[],
    claims: items.filter(({ kind }) => kind === 'PersistentVolumeClaim') as Pvc[],
  };
}

type ClaimStep = Extract<ResizeStep, { do: 'change-claim' }>;
type SetStep = Extract<ResizeStep, { do: 'replace-set' }>;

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
async function replace({ name, set, manager }: SetStep, kubectl: Kubectl): Promise<void> {
  const by = `--field-manager=${manager.name}`;
  const create = manager.usesServerSideApply ? ['apply', '--server-side', '--force-conflicts', by] : ['create', by];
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

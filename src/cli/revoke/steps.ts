// The steps that `rotate` and `revoke` share. Each reads its state from the cluster, so it is safe to repeat.

import { setTimeout as sleep } from 'node:timers/promises';
import type { PasswordTest } from '../../contract/connection-test.js';
import { isUserSecret } from '../../contract/users.js';
import { Kubectl } from '../shared/kubectl.js';
import { gitOpsToolOf, isRolledOut, type Pod, type Workload } from '../shared/kubernetes.js';
import { isReady } from '../shared/pod-problem.js';
import type { Target } from '../shared/target.js';
import { runInAgent } from '../status/agents.js';
import { membersOf } from '../status/observe.js';
import {
  findHolders,
  managerOf,
  type PasswordChange,
  type PasswordHolders,
  qualifiedName,
  replacePassword,
  type Secret,
  workloadOf,
} from './holders.js';

/** A kubelet needs up to two minutes to update a mounted Secret, and a large server needs minutes to load its data. */
export const DEFAULT_TIMEOUT_MS = 600_000;
const POLL_MS = 2000;

export interface RevocationOptions {
  /** The timeout of each wait, in milliseconds. */
  readonly timeout: number;
  /** Whether the password is revoked although applications may still have it. */
  readonly isForced: boolean;
  readonly report: (line: string) => void;
}

export type TestedPod = PasswordTest & Pod['metadata'];

/** Runs the agents' `test-password` or `revoke-password` in every pod. Throws unless all pods are available. */
export async function testPods({ name, kubectl }: Target, password: string, step = 'test'): Promise<TestedPod[]> {
  const listed = await kubectl.listTopology('pods,statefulsets', name);
  const { sets, pods: members, allPods } = membersOf(listed);
  const pods = allPods.filter(({ metadata }) => namesOf(members).includes(metadata.name));
  const isAvailable =
    pods.length > 0 &&
    pods.length === sets.reduce((sum, { replicas }) => sum + replicas, 0) &&
    pods.every((pod) => isReady(pod) && !pod.metadata.deletionTimestamp) &&
    listed.every((object) => object.kind !== 'StatefulSet' || isRolledOut(object as Workload, 'available'));
  if (!isAvailable) throw new Error('Not all pods are up to date and available yet.');
  return Promise.all(
    pods.map(async ({ metadata }) => ({
      ...metadata,
      ...(await runInAgent<PasswordTest>(kubectl, metadata.name, [`${step}-password`], { stdin: password })),
    })),
  );
}

/** Makes the kubelets update the pods' mounted Secrets now. Without the permission to do so, the next wait takes longer. */
export async function hurryKubelets({ name, kubectl }: Target): Promise<void> {
  const { pods } = membersOf(await kubectl.listTopology('pods', name));
  const annotation = `cdk8s-redis-sentinel/secret-changed=${new Date().toISOString()}`;
  await kubectl.attempt(['annotate', '--overwrite', 'pods', ...namesOf(pods), annotation]);
}

/** Makes all pods forget an application's password that their Secrets no longer have, and close its connections. */
export async function revokeEverywhere(
  target: Target,
  password: string,
  options: RevocationOptions,
): Promise<string[]> {
  return waitFor(async () => {
    const pods = await testPods(target, password, 'revoke');
    const late = pods.filter(({ acceptedFor, mayHaveConnections }) => acceptedFor.length > 0 || mayHaveConnections);
    if (late.length > 0) throw new Error(`The old password still works on ${namesOf(late).join(', ')}.`);
    return namesOf(pods);
  }, options);
}

/**
 * Puts the new password into the Secrets that have the old one, restarts the workloads that may have read the old one,
 * and waits until no such pod is left. If the revocation is forced, it does not wait.
 * @returns the restarted workloads
 */
export async function moveApplications(target: Target, change: PasswordChange, options: RevocationOptions) {
  const restarted = new Set<string>();
  await waitFor(async () => {
    const holders = await findHolders(target, change);
    if (await updateCopies(target, holders.secrets, change, options)) {
      throw new Error('The Secrets have just changed.');
    }
    // The API server's times are whole seconds, and a new pod must be younger than the change of its Secret.
    if (holders.outdated.length > 0 && restarted.size === 0) await sleep(1000);
    for (const pod of holders.outdated) {
      const [workload, { namespace }] = [workloadOf(pod), pod.metadata];
      if (workload === undefined || restarted.has(`${namespace} ${workload}`)) continue;
      options.report(`Restarting ${workload} in ${namespace}.`);
      await restart(new Kubectl({ ...target.kubectl, namespace }), workload);
      restarted.add(`${namespace} ${workload}`);
    }
    const problem = describeHolders(holders);
    if (problem && !options.isForced) throw new Error(problem);
  }, options).catch((error: Error) => {
    if (!options.isForced) throw error;
    options.report(`Not all applications were moved: ${error.message}`);
  });
  return [...restarted];
}

/** Updates the Secrets that no other tool manages, and returns whether there were any. */
async function updateCopies(
  { kubectl }: Target,
  secrets: readonly Secret[],
  { old, current: [password, ...others] }: PasswordChange,
  { report }: RevocationOptions,
): Promise<boolean> {
  if (password === undefined || others.length > 0) return false;
  const unmanaged = secrets.filter((secret) => managerOf(secret) === undefined);
  for (const secret of unmanaged) {
    report(`Updating the Secret ${qualifiedName(secret)}.`);
    await replacePassword(kubectl, secret, old, password);
  }
  return unmanaged.length > 0;
}

/** Gives the users' own Secrets in the topology's namespace the new password, so that teams can copy them again. */
export async function updateUserSecrets(
  target: Target,
  namespace: string | undefined,
  { secrets }: PasswordHolders,
  change: PasswordChange,
  options: RevocationOptions,
): Promise<void> {
  const own = secrets.filter(
    ({ metadata }) => metadata.namespace === namespace && isUserSecret(target.name, metadata.name),
  );
  await updateCopies(target, own, change, options);
}

async function restart(kubectl: Kubectl, workload: string): Promise<void> {
  const tool = gitOpsToolOf(JSON.parse(await kubectl.run(['get', workload, '-o', 'json'])));
  // Flux undoes a restart by any other field manager.
  await kubectl.run([
    'rollout',
    'restart',
    workload,
    ...(tool === 'Flux' ? ['--field-manager=flux-client-side-apply'] : []),
  ]);
}

/** Describes the applications that a revocation would lock out. Undefined if there are none. */
export function describeHolders({ secrets, readers, outdated }: PasswordHolders): string | undefined {
  const list = (objects: PasswordHolders['readers']) => objects.map(qualifiedName).join(', ');
  const sources = secrets.map(
    (secret) => `${qualifiedName(secret)}${managerOf(secret) ? ` (from ${managerOf(secret)})` : ''}`,
  );
  const sentences = [
    ...(readers.length > 0 ? [`The old password is still given to ${list(readers)}.`] : []),
    ...(readers.length > 0 && secrets.length > 0 ? [`It is in the Secret ${sources.join(', ')}.`] : []),
    ...(outdated.length > 0 ? [`These pods started with the old password: ${list(outdated)}.`] : []),
  ];
  return sentences.join(' ') || undefined;
}

/** Repeats `attempt` until it succeeds, and reports each new reason for the wait. */
export async function waitFor<T>(attempt: () => Promise<T>, { timeout, report }: RevocationOptions): Promise<T> {
  let reported: string | undefined;
  for (const deadline = Date.now() + timeout; ; await sleep(POLL_MS)) {
    try {
      return await attempt();
    } catch (error) {
      const { message } = error as Error;
      if (Date.now() >= deadline)
        throw new Error(`The old password may still work. ${message} Run status, then run this command again.`);
      if (message !== reported) report(`Waiting: ${message}`);
      reported = message;
    }
  }
}

export function namesOf(pods: readonly { readonly name: string }[]): string[] {
  return pods.map(({ name }) => name);
}

import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { PasswordTest } from '../../contract/connection-test.js';
import type { revokeCommand } from '../commands/operations.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { confirm, contextOf, requireConfirmable } from '../shared/confirm.js';
import { evictPod } from '../shared/eviction.js';
import type { Kubectl } from '../shared/kubectl.js';
import { isRolledOut, type Pod, type Workload } from '../shared/kubernetes.js';
import { isReady } from '../shared/pod-problem.js';
import { type Target, targetOf } from '../shared/target.js';
import { printResult, withProgress } from '../shared/terminal.js';
import { findMaster, observeRunning, runInAgent } from '../status/agents.js';
import { membersOf } from '../status/observe.js';

/** A kubelet needs up to two minutes to update a mounted Secret, and a large server needs minutes to load its data. */
const DEFAULT_TIMEOUT_MS = 600_000;
const POLL_MS = 3000;

export interface RevokeOptions {
  readonly password: string;
  /** The timeout of each wait, in milliseconds. */
  readonly timeout: number;
  readonly isConfirmed: boolean;
  readonly report: (line: string) => void;
}

type TestedPod = PasswordTest & Pod['metadata'];

export async function run(operand: string, options: OptionsOf<typeof revokeCommand>): Promise<void> {
  const { json, timeout = DEFAULT_TIMEOUT_MS, yes: isConfirmed = false } = options;
  requireConfirmable(options);
  const target = targetOf(operand, options);
  const request = { password: await readPassword(options.passwordFile), timeout, isConfirmed };
  const result = await withProgress(json, (report) => revokeInCluster(target, { ...request, report }));
  const note = result.replaced.length === 0 ? ' No pod accepted it, so none was replaced.' : '';
  printResult(json, result, `Every server and Sentinel refuses the password: ${result.refusedBy.join(', ')}.${note}`);
}

/** Reads a password from a file. A final line break is ignored. */
async function readPassword(file: string): Promise<string> {
  const content = await readFile(file, 'utf8').catch(({ message }: Error) => {
    throw new UsageError(`--password-file cannot be read: ${message}`);
  });
  const [, password] = /^(.+)\r?\n?$/.exec(content) ?? [];
  if (password === undefined) throw new UsageError('--password-file must contain the old password, on one line.');
  return password;
}

/**
 * Replaces the pods that accept a password, until all pods refuse it. Removing the password from a running server would
 * not be enough, because connections that have logged in with it would stay open.
 * @throws Error if a pod may still accept the password
 */
async function revokeInCluster({ name, kubectl }: Target, options: RevokeOptions) {
  const { password, isConfirmed, report } = options;
  // A wrong name or namespace must fail at once, instead of after the timeout.
  await observeRunning(name, kubectl);
  const replaced: string[] = [];
  for (;;) {
    const pods = await waitFor(() => testPods(name, password, kubectl), options);
    const accepting = pods.filter(({ acceptedFor }) => acceptedFor.length > 0);
    if (accepting.length === 0) {
      if (replaced.length > 0 || !pods.some(({ isRotating }) => isRotating))
        return { replaced, refusedBy: namesOf(pods) };
      throw new Error(
        'No pod accepts this password, but another old password still works. Pass that one in --password-file.',
      );
    }
    const again = accepting.find((pod) => replaced.includes(pod.name));
    if (again) {
      throw new Error(
        `The new pod ${again.name} accepts the password for ${again.acceptedFor.join(', ')}. Check that no tool restores the old Secret.`,
      );
    }
    if (replaced.length === 0) {
      report(`Context: ${await contextOf(kubectl)}. Namespace: ${pods[0]?.namespace}.`);
      report(`This replaces ${namesOf(accepting).join(', ')}. Clients with an old password can then no longer log in.`);
      if (!isConfirmed) await confirm();
    }
    const master = await masterOf(name, kubectl);
    const next = (accepting.findLast((pod) => pod.name !== master) ?? accepting[0]) as TestedPod;
    report(`Replacing ${next.name}.`);
    await evictPod(next, kubectl).catch(({ message }: Error) => {
      throw new Error(
        `Pod ${next.name} could not be evicted, so the password still works. Remove the cause, then run revoke again. ${message}`,
      );
    });
    replaced.push(next.name);
  }
}

/** Tries the password in every pod. Throws unless it is safe to replace a pod. */
async function testPods(topology: string, password: string, kubectl: Kubectl): Promise<TestedPod[]> {
  const listed = await kubectl.listTopology('pods,statefulsets', topology);
  const { sets, pods: members, allPods } = membersOf(listed);
  const pods = allPods.filter(({ metadata }) => namesOf(members).includes(metadata.name));
  const isAvailable =
    pods.length > 0 &&
    pods.length === sets.reduce((sum, { replicas }) => sum + replicas, 0) &&
    pods.every((pod) => isReady(pod) && !pod.metadata.deletionTimestamp) &&
    listed.every((object) => object.kind !== 'StatefulSet' || isRolledOut(object as Workload, 'available'));
  if (!isAvailable) throw new Error('Not all pods are up to date and available yet.');
  const tested = await Promise.all(
    pods.map(async ({ metadata }) => ({
      ...metadata,
      ...(await runInAgent<PasswordTest>(kubectl, metadata.name, ['test-password'], { stdin: password })),
    })),
  );
  const outdated = namesOf(tested.filter(({ isCurrent }) => isCurrent));
  if (outdated.length === 0) return tested;
  throw new Error(
    `The password is still the current one on ${outdated.join(', ')}. Change it in the Secret, which takes up to two minutes to reach the pods.`,
  );
}

/** Repeats `attempt` until it succeeds, and reports each new reason for the wait. */
async function waitFor<T>(attempt: () => Promise<T>, { timeout, report }: RevokeOptions): Promise<T> {
  let reported: string | undefined;
  for (const deadline = Date.now() + timeout; ; await sleep(POLL_MS)) {
    try {
      return await attempt();
    } catch (error) {
      const { message } = error as Error;
      if (Date.now() >= deadline)
        throw new Error(`The password may still work. ${message} Run status, then run revoke again.`);
      if (message !== reported) report(`Waiting: ${message}`);
      reported = message;
    }
  }
}

/** Returns the name of the master's pod. A standby site, or a topology that is loading its data, has no master. */
function masterOf(topology: string, kubectl: Kubectl): Promise<string | undefined> {
  return observeRunning(topology, kubectl)
    .then((pods) => findMaster(pods, '').pod.name)
    .catch(() => undefined);
}

function namesOf(pods: readonly { readonly name: string }[]): string[] {
  return pods.map(({ name }) => name);
}

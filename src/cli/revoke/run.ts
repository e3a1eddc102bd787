import { readFile } from 'node:fs/promises';
import { sha256 } from '../../contract/release.js';
import type { revokeCommand } from '../commands/operations.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { confirm, contextOf, requireConfirmable } from '../shared/confirm.js';
import { evictPod } from '../shared/eviction.js';
import type { Kubectl } from '../shared/kubectl.js';
import { type Target, targetOf } from '../shared/target.js';
import { printResult, withProgress } from '../shared/terminal.js';
import { findMaster, observeRunning } from '../status/agents.js';
import { findHolders, getSecrets, secretsReadBy, valuesOf } from './holders.js';
import {
  DEFAULT_TIMEOUT_MS,
  describeHolders,
  moveApplications,
  namesOf,
  type RevocationOptions,
  revokeEverywhere,
  type TestedPod,
  testPods,
  updateUserSecrets,
  waitFor,
} from './steps.js';

interface RevokeOptions extends RevocationOptions {
  readonly password: string;
  readonly isConfirmed: boolean;
  /** Whether the command updates the applications' Secrets, and restarts their workloads. */
  readonly restarts: boolean;
}

export async function run(operand: string, options: OptionsOf<typeof revokeCommand>): Promise<void> {
  const { json, timeout = DEFAULT_TIMEOUT_MS, yes: isConfirmed = false } = options;
  const { force: isForced = false, restart: restarts = false } = options;
  requireConfirmable(options);
  const target = targetOf(operand, options);
  const request = { password: await readPassword(options.passwordFile), timeout, isConfirmed, isForced, restarts };
  const result = await withProgress(json, (report) => revokeInCluster(target, { ...request, report }));
  printResult(json, result, `Every server and Sentinel refuses the password: ${result.refusedBy.join(', ')}.`);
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

/** @throws Error if a pod may still accept the password */
async function revokeInCluster(target: Target, options: RevokeOptions) {
  const { name, kubectl } = target;
  // A wrong name or namespace must fail at once, instead of after the timeout.
  await observeRunning(name, kubectl);
  const pods = await awaitNewPassword(target, options);
  const accepting = pods.filter(({ acceptedFor, mayHaveConnections }) => acceptedFor.length > 0 || mayHaveConnections);
  if (accepting.length === 0) {
    if (!pods.some(({ isRotating }) => isRotating)) return { replaced: [], refusedBy: namesOf(pods) };
    throw new Error(
      'No pod accepts this password, but another old password still works. Pass that one in --password-file.',
    );
  }
  const isInternal = accepting.some(({ acceptedFor }) => acceptedFor.includes('agent'));
  options.report(`Context: ${await contextOf(kubectl)}. Namespace: ${pods[0]?.namespace}.`);
  if (isInternal) options.report(`This replaces ${namesOf(accepting).join(', ')}.`);
  if (isInternal && pods.length === 1)
    options.report('It is the only server, so Redis is down meanwhile. Without persistence, all data is lost.');
  if (options.restarts)
    options.report('This updates the copies of the password, and restarts the workloads that read it.');
  options.report('Clients with the old password are disconnected, and can no longer log in.');
  if (!options.isConfirmed) await confirm();
  if (accepting.some(({ successors }) => successors?.length > 0)) await protectApplications(target, pods, options);
  if (isInternal) return replacePods(target, pods, options);
  return { replaced: [], refusedBy: await revokeEverywhere(target, options.password, options) };
}

/** Waits until the password is no longer in any pod's Secrets, and returns the result of trying it. */
function awaitNewPassword(target: Target, options: RevokeOptions): Promise<TestedPod[]> {
  return waitFor(async () => {
    const pods = await testPods(target, options.password);
    const outdated = namesOf(pods.filter(({ isCurrent }) => isCurrent));
    if (outdated.length === 0) return pods;
    throw new Error(
      `The password is still the current one on ${outdated.join(', ')}. Change it in the Secret, which takes up to two minutes to reach the pods.`,
    );
  }, options);
}

/** @throws Error if the revocation would lock out an application, and is not forced */
async function protectApplications(target: Target, pods: readonly TestedPod[], options: RevokeOptions): Promise<void> {
  const { name, kubectl } = target;
  const hashes = pods.flatMap(({ successors }) => successors);
  const mounted = (await kubectl.listTopology('statefulsets', name)).flatMap(secretsReadBy).map((one) => one.name);
  const values = (await getSecrets(kubectl, [...new Set(mounted)])).flatMap((secret) => [...valuesOf(secret).values()]);
  const change = { old: options.password, current: [...new Set(values.filter((one) => hashes.includes(sha256(one))))] };
  if (options.restarts) {
    await moveApplications(target, change, options);
    return;
  }
  const holders = await findHolders(target, change).catch(({ message }: Error) => {
    if (!options.isForced)
      throw new Error(`The applications cannot be checked: ${message} To revoke the password anyway, add --force.`);
  });
  if (!holders) return;
  await updateUserSecrets(target, pods[0]?.namespace, holders, change, options);
  const problem = describeHolders(holders);
  if (problem === undefined || options.isForced) return;
  throw new Error(
    `The password was not revoked. ${problem} Add --restart to update and restart these applications, or --force to revoke it anyway.`,
  );
}

/** Replaces the pods that accept an old internal password, because their processes are logged in to each other with it. */
async function replacePods(target: Target, tested: readonly TestedPod[], options: RevokeOptions) {
  const { name, kubectl } = target;
  const replaced: string[] = [];
  for (let pods = tested; ; pods = await awaitNewPassword(target, options)) {
    const accepting = pods.filter(({ acceptedFor }) => acceptedFor.length > 0);
    if (accepting.length === 0) return { replaced, refusedBy: namesOf(pods) };
    const again = accepting.find((pod) => replaced.includes(pod.name));
    if (again) {
      throw new Error(
        `The new pod ${again.name} accepts the password for ${again.acceptedFor.join(', ')}. Check that no tool restores the old Secret.`,
      );
    }
    const master = await masterOf(name, kubectl);
    const next = (accepting.findLast((pod) => pod.name !== master) ?? accepting[0]) as TestedPod;
    options.report(`Replacing ${next.name}.`);
    await evictPod(next, kubectl).catch(({ message }: Error) => {
      throw new Error(
        `Pod ${next.name} could not be evicted, so the password still works. Remove the cause, then run revoke again. ${message}`,
      );
    });
    replaced.push(next.name);
  }
}

/** Returns the name of the master's pod. A standby site, or a topology that is loading its data, has no master. */
function masterOf(topology: string, kubectl: Kubectl): Promise<string | undefined> {
  return observeRunning(topology, kubectl)
    .then((pods) => findMaster(pods, '').pod.name)
    .catch(() => undefined);
}

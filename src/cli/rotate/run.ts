import { VOLUMES } from '../../constructs/kube/container.js';
import { OWNER_KEY, objectNames } from '../../contract/names.js';
import { sha256 } from '../../contract/release.js';
import { randomPassword, rotationKeys, type SecretSource, USER_LIST_KEY, type UserList } from '../../contract/users.js';
import type { rotateCommand } from '../commands/operations.js';
import { getSecrets, managerOf, type Secret, updateSecret, valuesOf } from '../revoke/holders.js';
import {
  DEFAULT_TIMEOUT_MS,
  hurryKubelets,
  moveApplications,
  namesOf,
  type RevocationOptions,
  revokeEverywhere,
  type TestedPod,
  testPods,
  waitFor,
} from '../revoke/steps.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { confirm, contextOf, requireConfirmable } from '../shared/confirm.js';
import { agentVariableOf, findObject, type Workload } from '../shared/kubernetes.js';
import { noSuchTopology, type Target, targetOf } from '../shared/target.js';
import { printResult, withProgress } from '../shared/terminal.js';

/** The length of a generated password, unless the old one is longer. */
const PASSWORD_LENGTH = 43;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

interface Login extends SecretSource {
  readonly user: string;
}

export async function run(operand: string, options: OptionsOf<typeof rotateCommand>): Promise<void> {
  const { json, timeout = DEFAULT_TIMEOUT_MS, yes: isConfirmed = false, force: isForced = false } = options;
  requireConfirmable(options);
  const target = targetOf(operand, options);
  const login = await loginOf(target, options.user);
  const result = await withProgress(json, async (report) => {
    const { metadata } = await secretOf(target, login);
    report(`Context: ${await contextOf(target.kubectl)}. Namespace: ${metadata.namespace}.`);
    report(
      `This changes the password of '${login.user}' in all copies of its Secret, and restarts the workloads that read it.`,
    );
    if (!isConfirmed) await confirm();
    return rotate(target, login, { timeout, isForced, report });
  });
  const text = `The user '${login.user}' has a new password. Every server and Sentinel refuses the old one: ${result.refusedBy.join(', ')}.`;
  printResult(json, { user: login.user, ...result }, text);
}

/**
 * The Secret holds the progress, so a new run continues an interrupted one. In every state, all pods accept both
 * passwords, including a pod that has just been recreated.
 *
 * | `KEY` | `KEY.next` | `KEY.previous` | The next step waits until |
 * |---|---|---|---|
 * | old | new | | all servers and Sentinels accept the new password |
 * | new | | old | no application has the old password |
 * | new | | | all servers and Sentinels refuse the old password |
 */
async function rotate(target: Target, login: Login, options: RevocationOptions) {
  const { key, user } = login;
  const keys = rotationKeys(key);
  const read = async () => {
    const secret = await secretOf(target, login);
    const [current = '', next, previous] = [key, keys.next, keys.previous].map((one) => valuesOf(secret).get(one));
    return { secret, current, next, previous };
  };
  const write = async (secret: Secret, ...changes: [string, string | undefined][]) => {
    await updateSecret(target.kubectl, secret, changes);
    await hurryKubelets(target);
  };
  const awaitPods = (password: string, isDone: (pod: TestedPod) => boolean) =>
    waitFor(async () => {
      const late = (await testPods(target, password)).filter((pod) => !isDone(pod));
      if (late.length > 0) throw new Error(`The Secret has not reached ${namesOf(late).join(', ')} yet.`);
    }, options);

  let state = await read();
  if (state.next === undefined && state.previous === undefined) {
    const next = randomPassword(Math.max(PASSWORD_LENGTH, state.current.length));
    await write(state.secret, [keys.next, next]);
    state = await read();
  } else options.report('Continuing an interrupted rotation.');
  if (state.next !== undefined && state.previous === undefined) {
    const { next } = state;
    await awaitPods(next, ({ acceptedFor }) => acceptedFor.includes(user));
    state = await read();
    if (state.next === next)
      await write(state.secret, [key, next], [keys.previous, state.current], [keys.next, undefined]);
    state = await read();
  }
  const { current, previous: old } = state;
  if (old === undefined) throw new Error(`Another program has changed the Secret ${login.name}. Run rotate again.`);
  await awaitPods(old, ({ successors }) => successors.includes(sha256(current)));
  const restarted = await moveApplications(target, { old, current: [current] }, options);
  state = await read();
  if (state.previous === old) await write(state.secret, [keys.previous, undefined]);
  await awaitPods(old, ({ isCurrent }) => !isCurrent);
  return { restarted, refusedBy: await revokeEverywhere(target, old, options) };
}

/** Returns the Secret key with a user's password. The name may be left out if there is only one user. */
async function loginOf({ name: topology, kubectl }: Target, requested: string | undefined): Promise<Login> {
  const names = objectNames(topology);
  const objects = await kubectl.listTopology('statefulsets,configmaps', topology);
  const servers = findObject(objects, { kind: 'StatefulSet', name: names.servers }) as Workload | undefined;
  if (!servers) throw noSuchTopology(topology);
  if (agentVariableOf(servers, 'STANDBY') !== undefined)
    throw new Error(`Topology '${topology}' is one of two sites, which must have the same passwords. ${ON_BOTH_SITES}`);
  const data = findObject(objects, { kind: 'ConfigMap', name: names.users })?.data as
    | Record<string, string>
    | undefined;
  if (!data)
    throw new Error(`Topology '${topology}' runs an older release. Apply the manifests of this release first.`);
  const list: UserList = JSON.parse(data[USER_LIST_KEY] ?? '');
  const secret = servers.spec.template.spec.volumes?.find(({ name }) => name === VOLUMES.auth)?.secret?.secretName;
  if (secret === undefined) throw new UsageError(`Topology '${topology}' has no password.`);
  const ofDefault = list.defaultUser === 'open' ? [{ name: 'default', passwordKey: list.passwordKey }] : [];
  const all = [...list.users, ...ofDefault];
  const user = requested === undefined && all.length === 1 ? all[0] : all.find(({ name }) => name === requested);
  if (!user) {
    const got = requested === undefined ? 'none' : `'${requested}'`;
    throw new UsageError(`--user must be one of ${all.map(({ name }) => name).join(', ')}, got ${got}.`);
  }
  if (user.passwordKey === undefined)
    throw new Error(`The password of '${user.name}' is in a separate Secret. ${BY_HAND}`);
  return { user: user.name, name: secret, key: user.passwordKey };
}

const ON_BOTH_SITES = 'Change the password on both. See docs/day-2.md#rotate-a-password-that-you-manage';
const BY_HAND = 'Change it there, and run revoke --restart. See docs/day-2.md#rotate-a-password-that-you-manage';

/** @throws Error unless the Secret has the password, and no other tool would undo a change */
async function secretOf({ kubectl }: Target, { name, key }: Login): Promise<Secret> {
  const [secret] = await getSecrets(kubectl, [name]);
  if (!secret || !valuesOf(secret).has(key)) throw new Error(`The Secret ${name} has no key '${key}'. Run status.`);
  const isApplied = secret.metadata.annotations?.[LAST_APPLIED] !== undefined && !valuesOf(secret).has(OWNER_KEY);
  const manager = managerOf(secret) ?? (isApplied ? 'a manifest' : undefined);
  if (manager) throw new Error(`The Secret ${name} comes from ${manager}, which would undo a rotation. ${BY_HAND}`);
  return secret;
}

// The parts of a pod that `podTemplate`, JSON patches and resolvers must leave alone. Anything else may change.

import { nameOf, tagOf } from '../../../contract/versions/images.js';
import type { ContainerSpec, PodSpec, Probe, VolumeMount } from '../../kube/pod.js';
import { amountOf } from '../../schema/quantities.js';
import { type BreakingChange, changed, fixed, isUnchanged, notLower, retains } from './comparison.js';

/** A pod spec after the user's changes, which may have removed any field. */
type FinalPod = Partial<PodSpec>;

const LISTS = ['initContainers', 'containers'] as const;

/** The props that determine the agent's variables. The variables must not be set directly, even if they are absent. */
const VARIABLE_PROPS: readonly (readonly [variable: RegExp, prop: string])[] = [
  [/^SERVERS$/, 'servers'],
  [/^(SENTINELS|PARTS)$/, 'sentinels'],
  [/^QUORUM$/, 'quorum'],
  [/^MASTER_NAME$/, 'masterName'],
  [/^ENGINE$/, 'engine'],
  [/^(GATEWAY_PORT|HOLDS_REPLIES|WHEN_\w+)$/, 'profile'],
  [/^(MIN_REPLICAS|MAX_LAG)$/, 'writeSafety'],
  [/^(DOWN_AFTER_MS|FAILOVER_TIMEOUT_MS|DETECT_NODE_LOSS|SWITCH_OVER_ON_SLOW_DISK|SENTINEL_DEBUG)$/, 'failover'],
  [/^GRACE$/, 'pod.terminationGracePeriod'],
  [/^(PERSISTENT|SYNCS_WRITES)$/, 'persistence'],
  [/^MEMORY_MIB$/, 'memory'],
  [/^RECEIVE$/, 'migrateFrom'],
  [/^RESTORE$/, 'restore'],
  [/^STANDBY$/, 'standbyOf'],
  [/^((SENTINEL_)?PASSWORD_FILE|USERS_DIR|ACL_DIR)$/, 'auth'],
  [/^INTERNAL_PASSWORD_FILE$/, 'internalSecret'],
  [/^TLS_(DIR|CLIENTS|TRANSITION)$/, 'tls'],
];

function appendTo(list: string, owner: 'spec' | 'container'): string {
  return `To add your own, keep the existing entries: '${list}: [...(${owner}.${list} ?? []), yours]' in 'podTemplate', or a JSON patch that adds to '${list}/-'.`;
}

/** Checks that a pod still has its containers, with their volumes, ports and variables. */
export function* podRules(generated: PodSpec, final: FinalPod): Generator<BreakingChange> {
  for (const list of [...LISTS, 'volumes'] as const) {
    yield* namedEntries(list, generated[list], final[list], appendTo(list, 'spec'));
  }
  const names = LISTS.flatMap((list) => namesOf(final[list]));
  for (const name of new Set([names, namesOf(final.volumes)].flatMap(duplicates))) {
    yield { change: `the name '${name}' is used twice`, fix: 'Give your container or volume another name.' };
  }
  const order = namesOf(generated.initContainers);
  const finalOrder = namesOf(final.initContainers).filter((name) => order.includes(name));
  if (finalOrder.length === order.length) {
    yield* fixed('the order of initContainers', order, finalOrder, `They must start in the order ${order.join(', ')}.`);
  }
  for (const [ours, theirs] of containerPairs(generated, final)) yield* containerRules(ours, theirs);
  yield* portRules(generated, final);
  if (final.dnsPolicy === 'Default') {
    yield changed('dnsPolicy', undefined, 'Default', "Remove it. The pod must resolve the topology's Services.");
  }
}

function* containerRules(generated: ContainerSpec, final: ContainerSpec): Generator<BreakingChange> {
  const of = `of the container '${generated.name}'`;
  const sidecarFix = 'Undo the change. It determines whether the container runs as a sidecar.';
  yield* fixed(`restartPolicy ${of}`, generated.restartPolicy, final.restartPolicy, sidecarFix);
  yield* namedEntries(`env ${of}`, generated.env, final.env, appendTo('env', 'container'));
  yield* referenceRules(generated, final);
  for (const list of ['ports', 'volumeMounts'] as const) {
    if (retains(generated[list], final[list] ?? [])) continue;
    yield changed(`${list} ${of}`, generated[list], final[list], appendTo(list, 'container'));
  }
}

/** Checks the order of the variables that refer to each other. */
function* referenceRules({ name, env = [] }: ContainerSpec, final: ContainerSpec): Generator<BreakingChange> {
  const order = namesOf(final.env);
  for (const [index, variable] of env.entries()) {
    const position = order.indexOf(variable.name);
    const referenced = namesOf(env.slice(0, index)).filter((other) => variable.value?.includes(`$(${other})`));
    const late = referenced.find((other) => order.indexOf(other) > position);
    if (position < 0 || !late) continue;
    yield {
      change: `the variable ${variable.name} of the container '${name}' was moved before ${late}`,
      fix: `Keep the order. Kubernetes expands $(${late}) only in later variables.`,
    };
  }
}

function* portRules(generated: PodSpec, final: FinalPod): Generator<BreakingChange> {
  const portsOf = ({ ports }: ContainerSpec) =>
    (ports ?? []).filter(({ protocol }) => (protocol ?? 'TCP') === 'TCP').map(({ containerPort }) => containerPort);
  const ours = LISTS.flatMap((list) => generated[list] ?? []);
  const taken = ours.flatMap(portsOf);
  const sidecars = final.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? [];
  for (const container of [...sidecars, ...(final.containers ?? [])]) {
    const port = portsOf(container).find((each) => taken.includes(each));
    if (port === undefined || namesOf(ours).includes(container.name)) continue;
    yield {
      change: `the port ${port} of the container '${container.name}' is already in use`,
      fix: 'Choose another port. The containers of a pod share one network namespace.',
    };
  }
}

/** Checks the settings of a server's or Sentinel's pod that failover and switchover depend on. */
export function* memberPodRules(generated: PodSpec, final: FinalPod): Generator<BreakingChange> {
  yield* notLower(
    'terminationGracePeriodSeconds',
    generated.terminationGracePeriodSeconds,
    final.terminationGracePeriodSeconds,
    "Set 'pod.terminationGracePeriod' instead. The agent plans the switchover and the shutdown within that time.",
  );
  if (final.hostNetwork) {
    const fix = "Set 'access.external' instead. NetworkPolicies do not protect the ports on a node's network.";
    yield changed('hostNetwork', undefined, true, fix);
  }
  if (isSpread(generated) && !isSpread(final)) {
    yield {
      change: 'the required pod anti-affinity was removed',
      fix: "Set 'pod.affinity' or 'spread' instead. Without it, the loss of one node can stop a majority of the pods.",
    };
  }
  for (const { name, projected } of generated.volumes) {
    const volume = final.volumes?.find((each) => each.name === name);
    const configMaps = projected?.sources?.filter(({ configMap }) => configMap) ?? [];
    if (!volume || retains(configMaps, volume.projected?.sources ?? [])) continue;
    yield { change: `the volume '${name}' lost a ConfigMap`, fix: "Set 'redisConfig' to configure the servers." };
  }
  yield* emptyDirRules(generated, final);
  yield* userRules(generated, final);
  for (const [ours, theirs] of containerPairs(generated, final)) {
    // The agents do not depend on the exporter.
    if (ours.name === 'exporter') continue;
    for (const rule of [processRules, variableRules, probeRules, mountRules]) yield* rule(ours, theirs);
  }
}

/** Checks that the volumes that start empty still do. A generic ephemeral volume is also deleted with its pod. */
function* emptyDirRules(generated: PodSpec, final: FinalPod): Generator<BreakingChange> {
  for (const { name, emptyDir } of generated.volumes) {
    const volume = final.volumes?.find((each) => each.name === name);
    if (!emptyDir || !volume || volume.emptyDir || 'ephemeral' in volume) continue;
    const action = name === 'data' ? "Set 'persistence' instead" : 'Undo the change';
    yield {
      change: `the volume '${name}' is no longer an emptyDir`,
      fix: `${action}. Each pod must start with an empty volume of its own.`,
    };
  }
}

/** Checks that the agent and the processes that it configures run as the same user. */
function* userRules(generated: PodSpec, final: FinalPod): Generator<BreakingChange> {
  const containers = [...containerPairs(generated, final)]
    .map(([, theirs]) => theirs)
    .filter(({ name }) => ['agent', 'gateway', 'sentinel', 'redis'].includes(name));
  const users = containers.map(({ securityContext }) => securityContext?.runAsUser ?? final.securityContext?.runAsUser);
  // Without `runAsUser`, the platform or the image chooses the user.
  if (new Set(users.filter((user) => user !== undefined)).size <= 1) return;
  yield {
    change: `runAsUser differs between the containers ${namesOf(containers).join(', ')}`,
    fix: "Set 'pod.securityContext' instead. The containers share files that only their owner can read.",
  };
}

function* processRules(generated: ContainerSpec, final: ContainerSpec): Generator<BreakingChange> {
  const { name } = generated;
  const of = `of the container '${name}'`;
  for (const field of ['command', 'args'] as const) {
    const fix = "Set 'redisConfig' or 'modules' to configure the servers. The agent controls how the processes start.";
    yield* fixed(`${field} ${of}`, generated[field] ?? [], final[field] ?? [], fix);
  }
  if (generated.lifecycle?.preStop) {
    const fix = 'Keep the hook, which switches over before a master stops.';
    yield* fixed(`lifecycle.preStop ${of}`, generated.lifecycle.preStop, final.lifecycle?.preStop, fix);
  }
  const [limit, finalLimit] = [generated, final].map(({ resources }) => resources?.limits?.memory);
  if ((amountOf(finalLimit) ?? Number.POSITIVE_INFINITY) < (amountOf(limit) ?? 0)) {
    const fix = `Set '${name === 'redis' ? 'memory' : 'resources'}' instead. The process is configured for that limit.`;
    yield changed(`the memory limit ${of}`, limit, finalLimit, fix);
  }
  if (
    (name === 'redis' || name === 'sentinel') &&
    (isOtherEngine(generated.image, final.image) || isOtherRelease(generated.image, final.image))
  ) {
    const fix = "Set 'engine' instead. The configuration depends on the engine's version.";
    yield changed(`the image ${of}`, generated.image, final.image, fix);
  }
}

/** Whether one image is named Redis and the other Valkey. Both engines have the versions 7.2 and 8.0. */
function isOtherEngine(generated: string, final = ''): boolean {
  const names = [generated, final].map((image) => nameOf(image).split('/').at(-1));
  return names.includes('redis') && names.includes('valkey');
}

/** Whether the tags name different minor versions. An image that has only a digest could be any version. */
function isOtherRelease(generated: string, final = ''): boolean {
  const [release, finalRelease] = [generated, final].map((image) => /^v?(\d+\.\d+)/.exec(tagOf(image))?.[1]);
  const hasOnlyDigest = final.includes('@') && tagOf(final) === '';
  return release !== undefined && release !== finalRelease && !hasOnlyDigest;
}

function* variableRules(generated: ContainerSpec, final: ContainerSpec): Generator<BreakingChange> {
  for (const variable of final.env ?? []) {
    const ours = generated.env?.find(({ name }) => name === variable.name);
    const prop = VARIABLE_PROPS.find(([pattern]) => pattern.test(variable.name))?.[1];
    if (ours ? retains(ours, variable) : prop === undefined) continue;
    yield {
      change: `the variable ${variable.name} of the container '${generated.name}' was overridden`,
      fix: `${prop ? `Set '${prop}' instead` : 'Undo the change'}. The value must match the topology's other objects.`,
    };
  }
}

/** Checks the actions of the probes. Their intervals and thresholds may change. */
function* probeRules(generated: ContainerSpec, final: ContainerSpec): Generator<BreakingChange> {
  const actionOf = (probe?: Probe) => probe && [probe.httpGet, probe.exec, probe.tcpSocket, probe.grpc];
  const restarts = "Set 'failover' to tune the detection of failures. Another probe could kill a healthy server.";
  const fixes = {
    readinessProbe: 'Change only its timing. A rolling update relies on it to wait until a replica is in sync.',
    livenessProbe: restarts,
    startupProbe: restarts,
  };
  for (const probe of ['readinessProbe', 'livenessProbe', 'startupProbe'] as const) {
    const field = `${probe} of the container '${generated.name}'`;
    yield* fixed(field, actionOf(generated[probe]), actionOf(final[probe]), fixes[probe]);
  }
}

function* mountRules({ name, volumeMounts = [] }: ContainerSpec, final: ContainerSpec): Generator<BreakingChange> {
  const viewOf = (mount: VolumeMount) => [
    mount.name,
    mount.mountPath,
    mount.subPath,
    mount.subPathExpr,
    !mount.readOnly,
  ];
  for (const mount of final.volumeMounts ?? []) {
    if (volumeMounts.some((ours) => isUnchanged(viewOf(ours), viewOf(mount)))) continue;
    const hidden = volumeMounts.find(({ mountPath }) => `${mount.mountPath}/`.startsWith(`${mountPath}/`));
    if (!hidden) continue;
    yield {
      change: `the mount at ${mount.mountPath} of the container '${name}' overrides the volume '${hidden.name}'`,
      fix: "Mount your volume at another path, or set 'redisConfig' or 'persistence'. The agent manages these files.",
    };
  }
}

type Named = readonly { readonly name: string }[] | undefined;

function* namedEntries(list: string, generated: Named, final: Named, fix: string): Generator<BreakingChange> {
  const present = namesOf(final);
  const missing = namesOf(generated).filter((name) => !present.includes(name));
  if (missing.length > 0) yield { change: `${list} no longer has ${missing.join(', ')}`, fix };
}

function namesOf(entries: Named): string[] {
  return (entries ?? []).map(({ name }) => name);
}

function duplicates(names: readonly string[]): string[] {
  return names.filter((name, index) => names.indexOf(name) < index);
}

function* containerPairs(generated: PodSpec, final: FinalPod): Generator<[ContainerSpec, ContainerSpec]> {
  for (const list of LISTS) {
    for (const ours of generated[list] ?? []) {
      const theirs = final[list]?.find(({ name }) => name === ours.name);
      if (theirs) yield [ours, theirs];
    }
  }
}

function isSpread({ affinity }: FinalPod): boolean {
  return Boolean(affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.length);
}

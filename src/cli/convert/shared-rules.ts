import { isMapping } from '../../constructs/schema/value-kind.js';
import { canonicalDirective, whyManaged } from '../../constructs/server/managed-directives.js';
import { neededCommand } from '../../constructs/server/needed-commands.js';
import type { KeyPath, TopologyDraft } from './draft.js';
import {
  type ConversionRule,
  count,
  cpu,
  ifFalse,
  ifTrue,
  is,
  milliseconds,
  names,
  not,
  object,
  plainText,
  type RuleTable,
  seconds,
  sets,
  size,
  text,
  texts,
  wholeNumber,
} from './rules.js';

const RESTRICTED = 'not needed: the containers always meet the restricted Pod Security Standard';
export const PULL_POLICY = not(
  "not needed: the Kubernetes default applies, which is IfNotPresent for any tag except 'latest'",
);
export const WITHOUT_POLICY =
  "a NetworkPolicy is created by default; set 'network: open' to allow all clients, or 'network: none' to omit it";
const READ_WRITE_ONCE = is('ReadWriteOnce', 'not needed: each server has its own ReadWriteOnce volume');

export const OWN_NAME = not(
  'the topology is named after its file; if it shares a namespace with the old Redis, choose a different name so that the Services do not collide',
);

/**
 * Returns the conversion rules for a container's `resources`.
 * @param keyPath where to store the requests and limits. For the Redis container, pass the temporary path `$redis`,
 *   because its memory limit later becomes the topology key `memory`.
 */
export function resources(keyPath: KeyPath): RuleTable {
  const ephemeral = not('not needed: the pods write only to their volumes');
  return {
    'requests.cpu': cpu(`${keyPath}.requests.cpu`),
    'requests.memory': size(`${keyPath}.requests.memory`),
    'requests.ephemeral-storage': ephemeral,
    'limits.cpu': cpu(`${keyPath}.limits.cpu`),
    'limits.memory': size(`${keyPath}.limits.memory`),
    'limits.ephemeral-storage': ephemeral,
  };
}

/** The rules for a pod's `affinity`. Pod anti-affinity is converted to `spread`. */
export const AFFINITY: RuleTable = {
  nodeAffinity: object('pod.affinity.nodeAffinity'),
  'podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution': spread(() => true),
  'podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution': spread(() => false),
};

/** Creates a rule that sets `spread` to `required` or `preferred`. If input keys disagree, `required` wins. */
export function spread(isRequired: (value: unknown) => boolean): ConversionRule {
  return sets(
    'spread',
    (value) => (isRequired(value) ? 'required' : 'preferred'),
    (one) => one === 'required',
  );
}

/** The conversion rule for a plain-text password. It records only the key's name, and never copies the password. */
export const password = sets('$plainPassword', (_, key) => key);

/**
 * Returns the conversion rules for a chart's `serviceAccount` section.
 * @param tokenKey the chart's key that controls whether the ServiceAccount token is mounted
 */
export function serviceAccount(tokenKey: string): RuleTable {
  const noToken = 'not needed: the pods do not use the Kubernetes API, so no token is mounted';
  return { create: ifFalse('$ownAccount', true), [tokenKey]: is(false, noToken), name: text('$account') };
}

/** The conversion rules for the section of a chart's values that configures the servers' PVCs. */
export const VOLUME: RuleTable = {
  enabled: ifFalse('$noVolume', true),
  size: size('persistence.size'),
  storageClass: text('persistence.storageClass'),
  accessModes: READ_WRITE_ONCE,
  labels: texts('persistence.claim.labels'),
  annotations: texts('persistence.claim.annotations'),
};

export const IMAGE: RuleTable = {
  registry: text('$image.registry'),
  repository: text('$image.repository'),
  tag: text('$image.tag'),
  pullPolicy: PULL_POLICY,
};

const tolerations: ConversionRule = (draft, value, key) =>
  Array.isArray(value) ? object('pod.tolerations')(draft, value, key) : 'the value is not a list of tolerations';

/**
 * Returns the conversion rules for a pod's or container's security context.
 * @param defaultId the default user and group ID of the chart or operator, which is not copied
 */
export function securityContext(defaultId: number): RuleTable {
  const number =
    (name: string): ConversionRule =>
    (draft, value, key) => {
      const id = wholeNumber(value);
      if (id === undefined) return "the value is not a number; set 'pod: { securityContext: { … } }'";
      if (id !== defaultId) draft.put(`pod.securityContext.${name}`, id, key);
      return undefined;
    };
  const restrictedRule = not(RESTRICTED);
  return {
    enabled: ifFalse('pod.securityContext', 'none'),
    runAsUser: number('runAsUser'),
    runAsGroup: number('runAsGroup'),
    fsGroup: number('fsGroup'),
    runAsNonRoot: is(true, RESTRICTED),
    allowPrivilegeEscalation: is(false, RESTRICTED),
    readOnlyRootFilesystem: is(true, RESTRICTED),
    privileged: is(false, RESTRICTED),
    capabilities: restrictedRule,
    seccompProfile: restrictedRule,
    seLinuxOptions: restrictedRule,
    fsGroupChangePolicy: not('not needed: the topology sets it to OnRootMismatch'),
  };
}

/** The conversion rules for pod settings that have the same name in most charts and operators. */
export const POD: RuleTable = {
  nodeSelector: texts('pod.nodeSelector'),
  tolerations,
  priorityClassName: text('pod.priorityClassName'),
  runtimeClassName: text('pod.runtimeClassName'),
  schedulerName: text('pod.schedulerName'),
  podLabels: texts('pod.labels'),
  podAnnotations: texts('pod.annotations'),
  imagePullSecrets: names('pod.imagePullSecrets'),
  terminationGracePeriodSeconds: seconds('pod.terminationGracePeriod'),
  serviceAccountName: text('pod.serviceAccountName'),
};

export function service(keyPath: KeyPath): RuleTable {
  return {
    type: (draft, value, key) => (value === 'ClusterIP' ? undefined : text(`${keyPath}.type`)(draft, value, key)),
    annotations: texts(`${keyPath}.annotations`),
    loadBalancerClass: text(`${keyPath}.loadBalancerClass`),
    loadBalancerSourceRanges: object(`${keyPath}.loadBalancerSourceRanges`),
  };
}

export function monitor(kind: 'ServiceMonitor' | 'PodMonitor'): RuleTable {
  return {
    enabled: ifTrue('metrics.monitor.kind', kind),
    interval: text('metrics.monitor.interval'),
    // The namespace of a chart's monitor object is assumed to be Prometheus' namespace, so the NetworkPolicy must admit
    // it. The topology's own monitor object stays in the topology's namespace.
    namespace: sets('network.metrics.namespaces', (value) => [value]),
    additionalLabels: texts('metrics.monitor.labels'),
    labels: texts('metrics.monitor.labels'),
    selector: texts('metrics.monitor.labels'),
  };
}

export const CLAIM: RuleTable = {
  'spec.storageClassName': text('persistence.storageClass'),
  'spec.resources.requests.storage': size('persistence.size'),
  'spec.accessModes': READ_WRITE_ONCE,
  'spec.volumeMode': is('Filesystem', 'raw block volumes are not supported; the servers need a file system'),
  'metadata.labels': texts('persistence.claim.labels'),
  'metadata.annotations': texts('persistence.claim.annotations'),
  'metadata.name': not('not needed: PVCs are named after the pods'),
  'metadata.creationTimestamp': not('not needed: Kubernetes writes this field'),
  status: not('not needed: Kubernetes writes this field'),
};

export const METADATA: RuleTable = {
  name: OWN_NAME,
  namespace: text('namespace'),
  labels: (draft, value, key) => withoutToolMetadata('labels', draft, value, key),
  annotations: (draft, value, key) => withoutToolMetadata('annotations', draft, value, key),
};

/** Matches the labels and annotations that Kubernetes and deployment tools add. */
const TOOL_METADATA = /^([\w.-]*\.)?(kubernetes\.io|k8s\.io|helm\.sh|argoproj\.io|fluxcd\.io|cattle\.io)\//;

function withoutToolMetadata(keyPath: KeyPath, draft: TopologyDraft, value: unknown, key: string): string | undefined {
  const kept = Object.entries(isMapping(value) ? value : {}).filter(([name]) => !TOOL_METADATA.test(name));
  if (kept.length === 0) return 'not needed: deployment tools write these entries';
  return texts(keyPath)(draft, Object.fromEntries(kept), key);
}

type Directive = readonly [name: string, value: string];

/**
 * Converts redis.conf directives or the equivalent command-line flags. If the topology file has a dedicated key for a
 * directive, that key is set. Directives that this library manages are reported as not converted. All others go to
 * `redisConfig`.
 */
export const redisConf: ConversionRule = (draft, value, key) => {
  const directives = directivesIn(value);
  if (directives === undefined)
    return "the value contains a template; set it by hand, as in 'redisConfig: { directive: value }'";
  for (const [name, text] of directives) {
    const sourceKey = isMapping(value) ? `${key}.${name}` : `${key} (${name})`;
    const reason = (ruleIn(SPECIAL_DIRECTIVES, canonicalDirective(name)) ?? passThrough(name))(draft, text, sourceKey);
    if (reason !== undefined) draft.refuse(sourceKey, reason);
  }
  return undefined;
};

/** Looks up a rule by name. Ignores inherited properties, because the user's file can contain `__proto__`. */
function ruleIn(rules: Readonly<Record<string, ConversionRule>>, name: string): ConversionRule | undefined {
  return Object.hasOwn(rules, name) ? rules[name] : undefined;
}

/** Parses directives from a mapping, a list or a multi-line string. Returns undefined if a line contains a template. */
function directivesIn(value: unknown): readonly Directive[] | undefined {
  if (isMapping(value)) {
    return Object.entries(value).map(([name, one]) => [name.toLowerCase(), plainText(one) ?? JSON.stringify(one)]);
  }
  const lines = (Array.isArray(value) ? value : String(value ?? '').split('\n')).map(plainText);
  if (lines.includes(undefined)) return undefined;
  return lines
    .map((line = '') => line.trim().replace(/^--/, ''))
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const [name = '', ...rest] = line.split(/\s+/);
      return [name.toLowerCase(), rest.join(' ')];
    });
}

const REDIS_UNITS: Readonly<Record<string, number>> = {
  '': 1,
  ...{ k: 1e3, m: 1e6, g: 1e9 },
  ...{ kb: 2 ** 10, mb: 2 ** 20, gb: 2 ** 30 },
};

/** Parses a redis.conf size into bytes: `1k` is 1000 and `1kb` is 1024. Returns NaN if the size is invalid. */
function bytesInConf(text: string): number {
  const [, amount = '', unit = ''] = /^(\d+)([kmg]b?)?$/i.exec(text) ?? [];
  return amount === '' ? Number.NaN : Number(amount) * (REDIS_UNITS[unit.toLowerCase()] ?? Number.NaN);
}

const isYes = (value: unknown) => value === 'yes' || value === 'true';

/** The conversion rules for special redis.conf directives. Most of them map to a dedicated topology key. */
const SPECIAL_DIRECTIVES: Readonly<Record<string, ConversionRule>> = {
  maxmemory(draft, value, key) {
    const bytes = bytesInConf(String(value));
    if (Number.isNaN(bytes)) return "the value is not a size; set 'maxmemory' to a size or a percentage of 'memory'";
    if (bytes === 0)
      return "0 (no limit) is not supported, because the server could be OOM-killed; the limit is derived from 'memory' instead";
    draft.put('$maxmemory', bytes, key);
    return undefined;
  },
  'maxmemory-policy': sets('maxmemoryPolicy', (value) => value),
  appendonly: sets('$appendOnly', isYes),
  appendfsync(draft, value, key) {
    if (value === 'no')
      return "the value 'no' is not supported; use 'everysec' to sync the append-only file every second, or 'always' to sync every write";
    draft.put('$fsync', value, key);
    return undefined;
  },
  save(draft, value, key) {
    const numbers = String(value).match(/\d+/g) ?? [];
    const pairs = numbers.flatMap((seconds, index) => (index % 2 === 0 ? [`${seconds} ${numbers[index + 1]}`] : []));
    // As in redis.conf, `save` lines accumulate, and an empty one clears the earlier ones.
    const before = pairs.length > 0 ? (draft.get<string[]>('$save') ?? []) : [];
    draft.extend('$save', [...before, ...pairs], key);
    return undefined;
  },
  'min-replicas-to-write': sets('writeSafety.minReplicasToWrite', (value) => wholeNumber(value) ?? 0),
  'min-replicas-max-lag': sets('writeSafety.maxLag', (value) => `${wholeNumber(value) ?? 0}s`),
  'rename-command': (draft, value, key) => rename(draft, String(value), key),
};

/** Adds a `rename-command` line to the draft. If the command cannot be renamed, returns the reason instead. */
export function rename(draft: TopologyDraft, line: string, key: string): string | undefined {
  const needed = neededCommand(line);
  if (needed !== undefined) return `${needed} cannot be renamed or disabled, because the topology itself uses it`;
  const before = draft.get<string[]>('redisConfig.rename-command') ?? [];
  if (!before.includes(line)) draft.extend('redisConfig.rename-command', [...before, line], key);
  return undefined;
}

function passThrough(name: string): ConversionRule {
  return (draft, value, key) => {
    const managedReason = whyManaged(name);
    if (managedReason !== undefined) return managedReason;
    // The name becomes part of a dotted key path, so it must not contain a dot.
    if (!/^[a-z][a-z0-9_-]*$/.test(name))
      return 'The name has unexpected characters. If it is a Redis directive, add it to `redisConfig` by hand.';
    const text = String(value).replace(/^"([^"\s]+)"$/, '$1');
    if (text === '') return 'the directive has no value';
    draft.put(`redisConfig.${name}`, /^\d{1,15}$/.test(text) ? Number(text) : text, key);
    return undefined;
  };
}

/**
 * Converts sentinel.conf directives, with or without the `sentinel` prefix. Only the failover settings are supported.
 */
export const sentinelConf: ConversionRule = (draft, value, key) => {
  const directives = directivesIn(value);
  if (directives === undefined)
    return "the value contains a template; set it by hand, as in 'failover: { downAfter: 3s }'";
  for (const [first, rest] of directives) {
    const words = first === 'sentinel' ? rest.split(/\s+/) : [first, ...rest.split(/\s+/)];
    const name = words[0] ?? '';
    const sourceKey = isMapping(value) ? `${key}.${name}` : `${key} (${name})`;
    const rule = ruleIn(SENTINEL_DIRECTIVES, name);
    const reason = rule
      ? rule(draft, words.at(-1), sourceKey)
      : 'not supported: the agent generates the Sentinel configuration';
    if (reason !== undefined) draft.refuse(sourceKey, reason);
  }
  return undefined;
};

const SENTINEL_DIRECTIVES: Readonly<Record<string, ConversionRule>> = {
  'down-after-milliseconds': milliseconds('failover.downAfter'),
  'failover-timeout': milliseconds('failover.failoverTimeout'),
  'parallel-syncs': count('failover.parallelSyncs'),
};

/** Converts a list or a comma-separated string of disabled commands to `rename-command` lines. */
export const disabledCommands: ConversionRule = (draft, value, key) => {
  const commands = (Array.isArray(value) ? value : String(value).split(',')).map((one) => String(one).trim());
  for (const command of commands.filter((one) => one !== '')) {
    const reason = rename(draft, `${command} ""`, key);
    if (reason !== undefined) draft.refuse(`${key} (${command})`, reason);
  }
  return undefined;
};

/** The conversion rules for Sentinel settings that have the same name in most charts and operators. */
export const FAILOVER: RuleTable = {
  quorum: count('quorum'),
  downAfterMilliseconds: milliseconds('failover.downAfter'),
  failoverTimeout: milliseconds('failover.failoverTimeout'),
  parallelSyncs: count('failover.parallelSyncs'),
};

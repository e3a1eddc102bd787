// The fields of each kind of object that JSON patches and resolvers must leave alone. Anything else may change.

import type { ApiObjectProps } from 'cdk8s';
import { HASHED_INVENTORY_ANNOTATION, INVENTORY_ANNOTATION, VERSION_ANNOTATION } from '../../../contract/inventory.js';
import { ANY_TOPOLOGY, COMPONENT, type Labels, OWN_LABELS } from '../../../contract/names.js';
import type { NetworkPeer, VolumeClaim } from '../../kube/objects.js';
import { resolvesTo } from '../../schema/tokens.js';
import { isMapping } from '../../schema/value-kind.js';
import { whyManaged } from '../../server/managed-directives.js';
import { SUMMARY_ANNOTATION } from '../summary.js';
import { type BreakingChange, changed, fixed, isUnchanged, notLower, retains } from './comparison.js';
import { memberPodRules, podRules } from './pod-rules.js';

type ObjectRule = (generated: ApiObjectProps, final: ApiObjectProps) => Iterable<BreakingChange>;

const RULES: Readonly<Record<string, readonly ObjectRule[]>> = {
  StatefulSet: [annotationRules, selectorRules, statefulSetRules, claimRules, templateRules],
  Deployment: [selectorRules, singletonRules, templateRules],
  Job: [templateRules],
  CronJob: [cronJobRules, templateRules],
  Service: [selectorRules, serviceRules],
  PodDisruptionBudget: [selectorRules, budgetRules],
  NetworkPolicy: [policyRules],
  ConfigMap: [fileRules],
};

const ONE_AT_A_TIME = 'Undo the change. Only one pod at a time may stop, so that a majority remains.';

/** Compares an object with the object that the library has generated, and reports the changes that break it. */
export function* breakingChanges(generated: ApiObjectProps, final: ApiObjectProps): Generator<BreakingChange> {
  const nameFix = "Set 'name' instead. The pods and the commands find the objects by their names.";
  yield* fixed('metadata.name', generated.metadata?.name, final.metadata?.name, nameFix);
  yield* labelRules('label', generated.metadata?.labels, final.metadata?.labels);
  for (const rule of RULES[generated.kind] ?? []) yield* rule(generated, { ...final, spec: final.spec ?? {} });
}

function* labelRules(what: string, generated: Labels = {}, final?: Labels): Generator<BreakingChange> {
  const isOurs = (key: string) => OWN_LABELS.includes(key) || key.startsWith('cdk8s-redis-sentinel/');
  const fix = "Add labels with 'labels' or 'pod.labels'. Selectors or the commands rely on this label.";
  for (const key of Object.keys(generated).filter(isOurs)) {
    yield* fixed(`the ${what} ${key}`, generated[key], final?.[key], fix);
  }
}

/** Checks only that the annotations exist, because a resolver may rewrite the images and names in them. */
function* annotationRules({ metadata }: ApiObjectProps, final: ApiObjectProps): Generator<BreakingChange> {
  if (metadata?.labels?.[COMPONENT] !== 'server') return;
  const required = [SUMMARY_ANNOTATION, VERSION_ANNOTATION, INVENTORY_ANNOTATION, HASHED_INVENTORY_ANNOTATION];
  const missing = required.filter((key) => final.metadata?.annotations?.[key] === undefined);
  if (missing.length === 0) return;
  yield {
    change: `metadata.annotations no longer has ${missing.join(', ')}`,
    fix: "Add annotations with 'annotations' or metadata.addAnnotation(). The commands read the existing ones.",
  };
}

function selectorRules({ spec }: ApiObjectProps, final: ApiObjectProps) {
  const fix = "Undo the change. Set 'pod.labels' for more labels, or 'access' for a Service that routes by role.";
  return fixed('spec.selector', spec.selector, final.spec.selector, fix);
}

function* statefulSetRules({ spec, metadata }: ApiObjectProps, { spec: final }: ApiObjectProps) {
  const prop = final.replicas === 0 || spec.replicas === 0 ? 'stopped' : `${metadata?.labels?.[COMPONENT]}s`;
  const fixes = {
    replicas: `Set '${prop}' instead. The agents' majority and the Services are derived from the number of pods.`,
    serviceName: "Undo the change. The pods' host names depend on it.",
    podManagementPolicy: 'Undo the change. After a full outage, no pod becomes ready until the others have started.',
  };
  for (const [field, fix] of Object.entries(fixes)) yield* fixed(`spec.${field}`, spec[field], final[field], fix);
  yield* fixed('spec.ordinals.start', 0, final.ordinals?.start ?? 0, 'Remove it. The agents count the pods from 0.');
  const unavailable = final.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1;
  yield* fixed('spec.updateStrategy.rollingUpdate.maxUnavailable', 1, unavailable, ONE_AT_A_TIME);
  const readyFix = 'Do not lower it. A restarted replica needs that time to catch up before the next pod stops.';
  yield* notLower('spec.minReadySeconds', spec.minReadySeconds, final.minReadySeconds, readyFix);
}

function* claimRules(generated: ApiObjectProps, final: ApiObjectProps): Generator<BreakingChange> {
  const hasClaim = ({ spec }: ApiObjectProps) =>
    (spec.volumeClaimTemplates ?? []).some(({ metadata }: VolumeClaim) => metadata?.name === 'data');
  if (hasClaim(generated) === hasClaim(final)) return;
  yield {
    change: `the volume claim template 'data' was ${hasClaim(final) ? 'added' : 'removed'}`,
    fix: "Set 'persistence' instead. Elections depend on whether the data survives a restart.",
  };
}

function* templateRules(generated: ApiObjectProps, final: ApiObjectProps): Generator<BreakingChange> {
  const [ours, theirs] = [generated, final].map(({ spec }) => (spec.jobTemplate?.spec ?? spec).template);
  const pod = theirs?.spec ?? {};
  yield* labelRules('pod label', ours.metadata.labels, theirs?.metadata?.labels);
  const malformed = ['initContainers', 'containers', 'volumes'].find((list) => !isListOfObjects(pod[list] ?? []));
  if (malformed) {
    const fix = `To add an entry with a JSON patch, end its path with '${malformed}/-'.`;
    yield { change: `${malformed} is not a list of objects`, fix };
    return;
  }
  yield* podRules(ours.spec, pod);
  if (generated.kind === 'StatefulSet') yield* memberPodRules(ours.spec, pod);
}

function isListOfObjects(value: unknown): boolean {
  return Array.isArray(value) && value.every(isMapping);
}

function* singletonRules({ spec }: ApiObjectProps, { spec: final }: ApiObjectProps): Generator<BreakingChange> {
  if (spec.strategy?.type !== 'Recreate') return;
  const fix = 'Undo the change. Only one pod at a time may copy the data.';
  if (final.replicas > 1) yield changed('spec.replicas', spec.replicas, final.replicas, fix);
  yield* fixed('spec.strategy.type', spec.strategy.type, final.strategy?.type, fix);
}

function cronJobRules({ spec }: ApiObjectProps, final: ApiObjectProps) {
  const fix = "Set 'backup.schedule' instead. Runs must neither overlap nor interrupt each other.";
  return fixed('spec.concurrencyPolicy', spec.concurrencyPolicy, final.spec.concurrencyPolicy, fix);
}

function* serviceRules({ spec }: ApiObjectProps, { spec: final }: ApiObjectProps): Generator<BreakingChange> {
  const routes = spec.ports.map(({ port, targetPort }: Record<string, unknown>) => ({ port, targetPort }));
  if (!retains(routes, final.ports)) {
    const fix = "Keep the existing ports, which agents and clients connect to. Set 'access' to expose the topology.";
    yield changed('spec.ports', spec.ports, final.ports, fix);
  }
  if (!spec.publishNotReadyAddresses) return;
  const fix = 'Undo the change. Each pod needs a stable address, even before it is ready.';
  yield* fixed('spec.publishNotReadyAddresses', true, final.publishNotReadyAddresses, fix);
  if (final.type === 'ExternalName') yield changed('spec.type', spec.type, final.type, fix);
  if (final.internalTrafficPolicy === 'Local' && spec.clusterIP !== 'None') {
    const localFix = 'Remove it. The pods must reach each other across nodes.';
    yield changed('spec.internalTrafficPolicy', undefined, 'Local', localFix);
  }
  if ([spec.clusterIP, final.clusterIP].includes('None')) {
    yield* fixed('spec.clusterIP', spec.clusterIP, final.clusterIP, fix);
  }
}

function* budgetRules({ metadata }: ApiObjectProps, { spec }: ApiObjectProps): Generator<BreakingChange> {
  if (metadata?.labels?.[COMPONENT] === 'proxy' || spec.maxUnavailable === 0) return;
  yield* fixed('spec.maxUnavailable', 1, spec.maxUnavailable, ONE_AT_A_TIME);
}

/** Checks that the topology's pods can still connect to each other. */
function* policyRules({ spec }: ApiObjectProps, { spec: final }: ApiObjectProps): Generator<BreakingChange> {
  const isOurs = ({ podSelector }: NetworkPeer) => retains(ANY_TOPOLOGY, podSelector?.matchLabels);
  for (const [direction, peers] of Object.entries({ ingress: 'from', egress: 'to' })) {
    const rules: Record<string, NetworkPeer[] | undefined>[] = spec[direction] ?? [];
    const internal = rules
      .filter((rule) => rule[peers]?.some(isOurs))
      .map((rule) => ({ ...rule, [peers]: rule[peers]?.filter(isOurs) }));
    if (retains(internal, final[direction] ?? [])) continue;
    yield {
      change: `spec.${direction} lost a rule for the topology's own pods`,
      fix: "Set 'network' to add rules, or use Network.none() and write your own policies.",
    };
  }
}

/** The props that determine the files in immutable ConfigMaps. The other files are programs and scripts. */
const FILE_PROPS: Readonly<Record<string, string>> = {
  'redis.conf': "'redisConfig'",
  'sentinel.conf': "'failover' or 'quorum'",
  'users.acl': "'auth.users'",
  'sentinel-users.acl': "'auth.users'",
  'haproxy.cfg': "'access'",
  'restore-test.conf': "'redisConfig'",
};

/** The files that the agents do not use, so that any content is accepted. */
const FREE_FILES = ['haproxy.cfg', 'restore-test.conf'];

function* fileRules({ immutable, data }: ApiObjectProps, final: ApiObjectProps): Generator<BreakingChange> {
  if (!immutable) return;
  for (const [file, text] of Object.entries<string>(data)) {
    const finalText = final.data?.[file];
    if (isUnchanged(text, finalText)) continue;
    if (file === 'redis.conf' && typeof finalText === 'string') {
      yield* directiveRules(text.split('\n'), finalText.split('\n'));
    } else if (!FREE_FILES.includes(file) || finalText === undefined) {
      const prop = FILE_PROPS[file];
      const fix = prop ? `Set ${prop} instead.` : 'Undo the change. The file is code that the pods run.';
      yield { change: `${file} was ${finalText === undefined ? 'removed' : 'changed'}`, fix };
    }
  }
}

/** The directives of which `redisConfig` accepts only some values. */
const CHECKED_DIRECTIVES = ['rename-command', 'no-appendfsync-on-rewrite', 'repl-disable-tcp-nodelay'];

function* directiveRules(generated: readonly string[], final: readonly string[]): Generator<BreakingChange> {
  const removed = generated.filter((line) => !final.some((other) => resolvesTo(line, other)));
  const added = final.filter((line) => !generated.some((other) => resolvesTo(other, line)));
  for (const placeholder of removed.filter((line) => line.startsWith('<'))) {
    yield { change: `${placeholder} was removed from redis.conf`, fix: 'Keep the line, which the agent fills in.' };
  }
  const directives = [...removed, ...added].flatMap(
    (line) => /^\s*["']?([\w.-]+)/.exec(line)?.[1]?.toLowerCase() ?? [],
  );
  for (const directive of new Set(directives)) {
    const fix = CHECKED_DIRECTIVES.includes(directive) ? "Set it in 'redisConfig' instead." : whyManaged(directive);
    if (fix) yield { change: `${directive} was changed in redis.conf`, fix };
  }
}

import { posix } from 'node:path';
import { topologyOf } from '../../contract/names.js';
import { asInvoked, type KubectlProps, withTargetFlags } from '../shared/kubectl.js';
import type { KubeObject, Workload } from '../shared/kubernetes.js';
import { objectsTogether, topologiesIn } from '../shared/manifest-input.js';
import type { ManifestFile } from '../shared/manifests.js';
import { counted, listed, roundedSize } from '../shared/phrases.js';
import { CLIENTS } from './clients.js';
import { AREAS, type DiffFinding, type DiffRule, type DiffSides, type Fact, ifBoth } from './finding.js';
import { byName, clusterChanges, manifestChanges, type ObjectChanges, volumesOf } from './objects.js';
import { PODS, podTemplateOf } from './pods.js';
import { weakenedProtections } from './protections.js';
import { foreignSecrets } from './secrets.js';
import { TOPOLOGY } from './topology.js';
import { TopologyManifest } from './topology-manifest.js';
import { incompletePods, unusualRollouts } from './unfamiliar.js';
import { imageWarnings, libraryChange } from './versions.js';
import { COST, immutableFieldFindings, VOLUMES } from './volumes.js';

/** Creates a rule that applies only if the value exists both before and after the change. */
function rule(field: string, read: DiffRule['read'], describe: (to: string, from: string) => string): DiffRule {
  return { area: 'guarantees', field, read, describe: ifBoth(describe) };
}

/** Creates a `diff` rule that compares one environment variable of the agent container. */
function settingRule(name: string, describe: (to: string, from: string) => string): DiffRule {
  return rule(`agent ${name}`, (topology) => topology.setting(name), describe);
}

/** Creates the `diff` rule for one row of "What can be lost" in docs/guarantees.md. */
function lossRule(field: string, event: string, loss: DiffRule['read']): DiffRule {
  const read = (topology: TopologyManifest) =>
    topology.profile && (topology.isDurable ? 'no acknowledged write' : loss(topology));
  return rule(field, read, (to, from) => `${event} loses ${to} (before: ${from})`);
}

/** The rules for changes to durability and availability guarantees. */
const GUARANTEES: readonly DiffRule[] = [
  {
    area: 'guarantees',
    field: 'profile',
    read: ({ profile }) => profile,
    describe: ifBoth((to, from) => {
      const message = `The profile changes from \`${from}\` to \`${to}\``;
      if (to !== 'durable') return message;
      return {
        message: `${message}, which applies unless \`profile\` is set. A write then waits for a disk and a replica`,
        advice: 'To reply without waiting, and accept that a failover can lose writes, set `profile: async`',
      };
    }),
  },
  lossRule('agent HOLDS_REPLIES', 'A failure of the master', () => 'the writes that are not replicated yet'),
  lossRule('agent MIN_REPLICAS, MAX_LAG', 'A partition that isolates the master', isolationLoss),
  lossRule('redis.conf appendonly, appendfsync, save', 'A power failure of all nodes', powerFailureLoss),
  rule('gateway MAX_READ_STALENESS_MS', readStaleness, (to, from) => `A read from the master ${to} (before: ${from})`),
  rule('agent MIN_REPLICAS', writeCondition, (to, from) => `The master ${to} (before: ${from})`),
  settingRule('HOLDS_REPLIES', (to) =>
    to === 'yes'
      ? 'A failover needs a majority of the agents, and waits until a server provably has every confirmed write. Clients and Sentinels cannot run `REPLICAOF`'
      : 'A failover needs only a majority of the Sentinels. If the last master does not return after a full outage, the most up-to-date server takes over',
  ),
  settingRule('SWITCH_OVER_ON_SLOW_DISK', (to) =>
    to === 'yes' ? 'A master with a slow disk switches over' : 'A master with a slow disk no longer switches over',
  ),
  rule(
    'agent DOWN_AFTER_MS',
    (topology) => seconds(topology.setting('DOWN_AFTER_MS')),
    (to, from) => `A master that does not reply is considered down after ${to}, instead of ${from}`,
  ),
  rule(
    'redis.conf maxmemory-policy',
    (topology) => topology.directive('maxmemory-policy'),
    (to, from) => `${evictionText(to)}, instead of ${from} (\`maxmemory-policy\`)`,
  ),
  {
    area: 'guarantees',
    field: 'redis.conf maxmemory',
    read: (topology) => topology.directive('maxmemory'),
    describe: ifBoth((to, from, { after }) => {
      const message = `A server's memory limit for data and buffers is ${roundedSize(Number(to))} instead of ${roundedSize(Number(from))} (\`maxmemory\`)`;
      if (Number(to) > Number(from)) return message;
      const then = after.directive('maxmemory-policy') === 'noeviction' ? 'it refuses writes' : 'it evicts keys';
      return {
        kind: 'danger',
        message: `${message}. If it uses more than that, ${then}`,
        advice: 'First check the memory in use with `INFO memory`',
      };
    }),
  },
  rule(
    'StatefulSet spec.template.spec.affinity',
    (topology) => {
      const { podAntiAffinity } = topology.pod?.affinity ?? {};
      return podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ? 'required' : 'preferred';
    },
    (to) =>
      to === 'required'
        ? 'No two servers share a node. If there are too few nodes, pods stay Pending'
        : 'Two servers may share a node, so one node failure can stop both',
  ),
  settingRule(
    'QUORUM',
    (to, from) => `${counted(Number(to), 'Sentinel')} must agree that the master is down, instead of ${from}`,
  ),
];

/**
 * The extra seconds for which an isolated master may still accept writes after `min-replicas-max-lag` has passed. Redis
 * measures the lag in whole seconds, and checks it only once a second (see docs/guarantees.md).
 */
const LAG_MARGIN_SECONDS = 2;

function isolationLoss(topology: TopologyManifest): string {
  // The loss is bounded only if a minority of the pods cannot contain enough replicas for the master to accept writes.
  const largestMinority = Math.ceil(topology.servers / 2) - 1;
  const replicas = Number(topology.setting('MIN_REPLICAS'));
  if (replicas === 0) return 'all writes until the partition heals';
  if (replicas < largestMinority || topology.workload('sentinel')) {
    return 'all writes until the partition heals, if enough replicas are isolated with it';
  }
  return `up to ${Number(topology.setting('MAX_LAG')) + LAG_MARGIN_SECONDS} s of writes`;
}

function readStaleness({ profile, isDurable, pod }: TopologyManifest): string | undefined {
  if (!isDurable) return profile && 'can be stale in a partition';
  const variables = [...(pod?.initContainers ?? []), ...(pod?.containers ?? [])].flatMap(({ env = [] }) => env);
  const ms = variables.find(({ name }) => name === 'MAX_READ_STALENESS_MS')?.value;
  return ms === undefined ? 'is never stale' : `can be ${ms} ms stale after a failover`;
}

function writeCondition(topology: TopologyManifest): string | undefined {
  const replicas = topology.setting('MIN_REPLICAS');
  if (replicas === undefined) return undefined;
  if (replicas === '0') return 'accepts writes without any replica';
  return `refuses writes unless ${replicas === '1' ? '1 replica has' : `${replicas} replicas have`} replied in the last ${topology.setting('MAX_LAG')} s`;
}

function powerFailureLoss(topology: TopologyManifest): string | undefined {
  const appendOnly = topology.directive('appendonly');
  if (appendOnly === undefined) return undefined;
  if (topology.setting('PERSISTENT') === 'no') return 'all data';
  if (appendOnly === 'no') return 'the writes since the last snapshot';
  if (topology.directive('appendfsync') !== 'always') return 'the last second';
  return "the writes that are not on a replica's disk yet";
}

function evictionText(policy: string): string {
  return policy === 'noeviction'
    ? 'A full server refuses writes'
    : `A full server evicts keys with the policy \`${policy}\``;
}

function seconds(milliseconds: string | undefined): string | undefined {
  return milliseconds && `${Number(milliseconds) / 1000} s`;
}

/** The differences between two versions of one topology. */
export interface Comparison {
  readonly topology: string;
  /** Whether the topology was added, removed, changed or left unchanged. `unknown` if only unread objects may differ. */
  readonly change: 'new' | 'gone' | 'changed' | 'none' | 'unknown';
  /** The forecast for the change as a whole. Undefined unless `change` is `changed`. */
  readonly verdict?: Verdict;
  /** The effects of the change, most severe first. */
  readonly findings: readonly DiffFinding[];
  /** The warnings about the new version's images, and about unchecked objects. Undefined if there are none. */
  readonly warnings?: readonly string[];
  /** The reason why some objects of the cluster could not be read. Undefined if all were read. */
  readonly unread?: string;
  readonly objects: ObjectChanges;
}

export interface TopologyPair {
  /** The topology's ID, such as `prod/shop`. */
  readonly topology: string;
  /** The objects before the change. @default - the topology is new */
  readonly before?: readonly KubeObject[];
  /** The objects after the change. @default - the topology was removed */
  readonly after?: readonly KubeObject[];
  /** The command-line argument, such as a file name, that identifies the topology in suggested commands. */
  readonly operand: string;
  /**
   * The cluster's objects with the names of the topology's objects. If set, `before` is from the cluster too.
   * @default - both versions are manifests
   */
  readonly existing?: readonly KubeObject[];
  /** The reason why `existing` may be incomplete. @default - it is complete */
  readonly unread?: string;
  /** The findings about pods that the API server refused in a dry run. @default - none */
  readonly refusedPods?: readonly DiffFinding[];
  /** The reason why the dry run of the pods was not possible. @default - it was possible, or not needed */
  readonly untried?: string;
  /** The namespace and context to add to suggested commands. @default - the namespace in the manifests */
  readonly place?: KubectlProps;
}

/** All rules that `diff` uses to describe a change. Immutable Kubernetes fields are checked in volumes.ts. */
export const RULES: readonly DiffRule[] = [...TOPOLOGY, ...PODS, ...VOLUMES, ...GUARANTEES, ...CLIENTS, ...COST];
const ORDER = ['refused', 'danger', 'change'] as const;

/** Compares two versions of a topology's manifests and describes the effects of applying the new one. */
export function compare(pair: TopologyPair): Comparison {
  const { unread, untried, after = [] } = pair;
  const warnings = [
    ...imageWarnings(after),
    ...(unread ? [`Not all objects could be read, so other changes may be missing: ${unread}`] : []),
    ...(untried ? [`The pods could not be tried in a dry run: ${untried}`] : []),
  ];
  const effects = effectsOf(pair);
  const change = unread && effects.change === 'none' ? 'unknown' : effects.change;
  return { ...effects, change, ...(unread && { unread }), ...(warnings.length > 0 && { warnings }) };
}

/** Reports the objects of other applications that an apply would overwrite. */
function* collisions({ after, existing }: DiffSides): Generator<DiffFinding> {
  const isOwn = ({ metadata }: KubeObject) => topologyOf(metadata.labels) === after.name;
  const own = byName(after.objects.filter(isOwn));
  const volumes = byName([...own.values()].flatMap(volumesOf));
  for (const name of byName(existing.filter((object) => !isOwn(object))).keys()) {
    const message = `An apply overwrites the ${name}, which does not belong to this topology`;
    const advice = 'Rename that object, or the topology if it is not deployed yet';
    const danger = { area: 'topology', kind: 'danger', field: 'metadata.name' } as const;
    if (own.has(name)) yield { ...danger, message, advice };
    if (!volumes.has(name)) continue;
    const adoption = `A pod would mount and write to the ${name}, which does not belong to this topology`;
    yield { ...danger, message: adoption, advice: 'Choose another name for the topology' };
  }
}

function effectsOf(pair: TopologyPair): Comparison {
  const { topology, before = [], after = [], operand, existing, place, unread, refusedPods = [] } = pair;
  const name = posix.basename(topology);
  const sides = {
    before: new TopologyManifest(name, before),
    after: new TopologyManifest(name, after),
    operand,
    existing: existing ?? [],
  };
  const own = after.filter(({ metadata }) => topologyOf(metadata.labels) === name);
  const live = () => (before.length === 0 ? NO_OBJECTS : clusterChanges([...before, ...sides.existing], own, !unread));
  const objects = existing ? live() : manifestChanges(before, after);
  if (before.length === 0 || after.length === 0) {
    const secrets = [...foreignSecrets(sides)].map(({ outcome: _, ...finding }) => finding);
    const findings = after.length === 0 ? [removed(sides.before)] : [...collisions(sides), ...secrets, ...refusedPods];
    return { topology, change: after.length === 0 ? 'gone' : 'new', findings, objects };
  }
  const old = byName(before);
  const incomplete = incompletePods(sides);
  // The other rules read the agent's settings, and assume that it acts on them.
  const rules = incomplete.length > 0 ? VOLUMES : RULES;
  const facts = [
    ...collisions(sides),
    ...foreignSecrets(sides),
    ...refusedPods,
    ...libraryChange(sides),
    ...incomplete,
    ...weakenedProtections(sides),
    ...unusualRollouts(sides),
    ...[...byName(after)].flatMap(([name, object]) => immutableFieldFindings(old.get(name), object)),
    ...rules.flatMap((rule) => applyRule(rule, sides)),
  ];
  if (facts.length === 0 && Object.values(objects).every((names) => names.length === 0)) {
    return { topology, change: 'none', findings: [], objects };
  }
  const { verdict, findings } = judge(facts, sides);
  findings.sort(
    (one, other) =>
      ORDER.indexOf(one.kind) - ORDER.indexOf(other.kind) || AREAS.indexOf(one.area) - AREAS.indexOf(other.area),
  );
  const targetFlags = place ?? { namespace: sides.after.workload('server')?.metadata.namespace };
  const withFlags = findings.map((finding) =>
    finding.commands
      ? { ...finding, commands: finding.commands.map((command) => withTargetFlags(targetFlags, command)) }
      : finding,
  );
  return { topology, change: 'changed', verdict, findings: withFlags, objects };
}

function applyRule({ area, field, read, describe }: DiffRule, sides: DiffSides): Fact[] {
  const [from, to] = [read(sides.before), read(sides.after)];
  if (from === to) return [];
  const result = describe(to, from, sides);
  if (result === undefined) return [];
  return [{ area, kind: 'change', field, ...(typeof result === 'string' ? { message: result } : result) }];
}

function removed(topology: TopologyManifest): DiffFinding {
  const keepsVolumes = topology.keepsVolumes('whenDeleted');
  return {
    area: 'topology',
    kind: 'danger',
    field: 'metadata.name',
    message: `The topology '${topology.name}' is removed. Pruning (Argo CD, Flux) deletes its servers${keepsVolumes ? ', and leaves their volumes' : ' with their data'}`,
    advice: `If you only renamed or moved it, set \`name: ${topology.name}\` in its file or its props`,
  };
}

const NO_OBJECTS = { new: [], changed: [], gone: [] };

/**
 * The result of applying a change as a whole:
 * - `recreated`: a new, empty topology may take the place of the existing one.
 * - `unknown`: the pods or their rollout have been changed in a way that `diff` cannot judge.
 * - `stopped`: no server runs afterwards.
 * - `stalled`: the new servers cannot start.
 * - `started`: stopped servers start.
 * - `outage`: old and new pods cannot serve clients together.
 * - `interrupted`: the rolling update completes, but writes fail for longer than in a switchover.
 * - `rolling`: an ordinary rolling update.
 * - `in-place`: no server or Sentinel is replaced.
 */
export type Outcome = keyof typeof FORECASTS;

/** The one judgement of a change. Rules report facts, and only the verdict predicts the rollout and its safety. */
export interface Verdict {
  readonly outcome: Outcome;
  readonly forecast: string;
}

/** The forecast for each outcome. If several outcomes apply, the first one in this table is the verdict. */
const FORECASTS = {
  recreated: () => 'The change may create a new, empty topology, and pruning (Argo CD, Flux) then deletes the old one',
  unknown: () => 'There is no forecast, because the StatefulSets differ from those that this library generates',
  stopped: () => 'The topology is down until you remove `stopped`',
  stalled: ({ before }) =>
    before.isStopped ? 'The servers cannot start' : 'The rolling update stalls at the first pod',
  started: () => 'All servers start at once, with the new settings',
  outage: () => 'The rolling update can get stuck, and clients can lose access to the data',
  interrupted: (sides) => `${orderText(sides)}. Expect failed writes until the update is complete`,
  rolling: (sides, isHarmless) => [orderText(sides), ...switchoverText(sides, isHarmless)].join('. '),
  'in-place': () => 'No running server is replaced',
} satisfies Record<string, (sides: DiffSides, isHarmless: boolean) => string>;

/** Judges a change from the facts that all rules report, and returns the findings that hold under that verdict. */
function judge(facts: readonly Fact[], sides: DiffSides): { verdict: Verdict; findings: DiffFinding[] } {
  const { before, after } = sides;
  const hasOverlap = !before.isStopped && !after.isStopped;
  const applicable = facts.map(({ overlap, ...fact }) => (hasOverlap && overlap ? withOverlap(fact, overlap) : fact));
  const outcomes = new Set<Outcome | undefined>(applicable.map(({ outcome }) => outcome));
  if (!hasOverlap) outcomes.add(after.isStopped ? 'stopped' : 'started');
  if (replacedSets(sides).length > 0) outcomes.add('rolling');
  const outcome = (Object.keys(FORECASTS) as Outcome[]).find((each) => outcomes.has(each)) ?? 'in-place';
  const findings = applicable.map(({ outcome: _, ...finding }) => finding);
  const isHarmless = findings.every(({ kind }) => kind === 'change');
  const isRefused = findings.some(({ kind }) => kind === 'refused');
  const condition = isRefused ? 'Kubernetes refuses this change until you follow the advice below. Afterwards: ' : '';
  return { verdict: { outcome, forecast: `${condition}${FORECASTS[outcome](sides, isHarmless)}` }, findings };
}

function withOverlap(fact: Omit<Fact, 'overlap'>, overlap: NonNullable<Fact['overlap']>): Omit<Fact, 'overlap'> {
  const message = [fact.message, overlap.message].filter(Boolean).join('. ');
  return { ...fact, ...overlap, message, kind: overlap.outcome === 'outage' ? 'danger' : fact.kind };
}

/** Returns the components whose running pods get a new template. */
function replacedSets({ before, after }: DiffSides) {
  return (['server', 'sentinel'] as const).filter((component) => {
    const [from, to] = [podTemplateOf(before, component), podTemplateOf(after, component)];
    return from && to && from !== to;
  });
}

function orderText(sides: DiffSides): string {
  const orders = replacedSets(sides).map((component) => {
    const { metadata } = sides.after.workload(component) as Workload;
    const remaining = Math.min(sides.before.podsOf(component), sides.after.podsOf(component));
    const pods = Array.from({ length: remaining }, (_, i) => `${metadata.name}-${remaining - 1 - i}`);
    if (remaining === 1) return `${pods[0]} is replaced`;
    return `${listed(pods)} are replaced in this order, each after the previous pod is ready`;
  });
  return orders.join('. ');
}

/**
 * Describes the switchovers during a rolling update.
 *
 * Pod 0 is replaced last, so there is only one switchover if pod 0 is the master. Otherwise there are usually two,
 * because the new master tends to be a pod that has not been replaced yet: among equally up-to-date replicas, the
 * lowest ordinal is promoted.
 * @param isHarmless whether no part of the change is dangerous. Otherwise the switchovers may fail
 */
function switchoverText(sides: DiffSides, isHarmless: boolean): string[] {
  const { after } = sides;
  if (!isHarmless || !replacedSets(sides).includes('server')) return [];
  return [
    `If ${after.name}-0 is the master, there is one switchover; otherwise there are usually two`,
    'Writes pause during a switchover',
    'No write is lost',
    ...(after.setting('PERSISTENT') === 'no' ? ['Each new pod copies all data from the master'] : []),
  ];
}

/**
 * Returns the warnings that `synth` prints for changes that are dangerous or irreversible, or that Kubernetes would
 * reject.
 * @param before the texts of the previously generated manifest files
 */
export function warnings(before: readonly string[], { id, source, objects }: ManifestFile): string[] {
  const old = topologiesIn(objectsTogether(before));
  return [...topologiesIn(objects)].flatMap(([topology, after]) => {
    if (!old.has(topology)) return [];
    const { findings } = compare({ topology: id, before: old.get(topology), after, operand: source });
    return findings
      .filter(({ kind, isIrreversible }) => kind !== 'change' || isIrreversible)
      .map(({ message, advice, commands = [] }) => {
        const remedy = [advice, commands.map(asInvoked).join('; ')].filter((part) => part).join(': ');
        return `warning: ${source}: ${message}. ${remedy}`.replaceAll('`', '');
      });
  });
}

import { statSync } from 'node:fs';
import { basename, extname, join, posix } from 'node:path';
import { alignRow } from '../../contract/table.js';
import { parseTopology, readTopologyText, STDIN } from '../../topology-file/load.js';
import type { diffCommand } from '../commands/local.js';
import { belowCharts, DIST, fileOfTopology, idOf, isFolder, isName, pathOf, writtenIds } from '../shared/charts.js';
import { groupBy } from '../shared/collections.js';
import { EXIT, interruptible, type OptionsOf, UsageError } from '../shared/command.js';
import { asInvoked, type KubectlProps } from '../shared/kubectl.js';
import { isServerSet, type KubeObject } from '../shared/kubernetes.js';
import {
  type DiffSide,
  MAX_MANIFEST_BYTES,
  objectsBelow,
  objectsIn,
  severalEnvironments,
  topologiesIn,
  withoutNamespace,
} from '../shared/manifest-input.js';
import { manifests, topologyManifest } from '../shared/manifests.js';
import { clusterOf } from '../shared/target.js';
import { colored, printResult, WIDTH, wrapped } from '../shared/terminal.js';
import { readCluster } from './cluster.js';
import { type Comparison, compare } from './compare.js';
import type { DiffFinding } from './finding.js';

export async function run(
  first: string | undefined,
  second: string | undefined,
  options: OptionsOf<typeof diffCommand>,
) {
  const found = await interruptible((signal) => comparisons([first, second], clusterOf(options), signal));
  const text = options.format === 'markdown' ? comparisonMarkdown : comparisonText;
  printResult(options.json, { topologies: found }, grouped(found).map(text).join('\n\n'));
  return exitStatusOf(found);
}

/** Loads the old and new versions that the arguments of `diff` select, and compares them for each topology. */
async function comparisons(
  [first, second]: readonly (string | undefined)[],
  cluster: KubectlProps | undefined,
  signal: AbortSignal,
): Promise<Comparison[]> {
  if (cluster && second !== undefined) {
    throw new UsageError(
      `--cluster, --namespace and --context compare with the running topology. Remove ${first}, and pass only ${second}.`,
    );
  }
  if (first !== undefined && second !== undefined) {
    const after = sideOf(second);
    const [name] = after.size === 1 ? after.keys() : [];
    return compared(withKeysOf(after, sideOf(first, name)), after, operandIn(after, second));
  }
  const folder = first === undefined ? '' : isFolder(first) ? belowCharts(first) : undefined;
  if (folder !== undefined) {
    const built = manifests(first === undefined ? [] : [first]);
    const after = new Map(built.map(({ id, objects }) => [id, objects]));
    const operand = (id: string) => built.find((each) => each.id === id)?.source ?? id;
    return cluster
      ? live(after, operand, cluster, signal)
      : compared(readWritten(writtenIds(DIST, folder)), after, operand);
  }
  // The only argument is one file, or a folder of manifests.
  const operand = first as string;
  const side = sideOf(operand);
  const file = pathOf(operand);
  const after = new Map([...side].map(([name, objects]) => [idOf({ file, name }), objects]));
  if (cluster) return live(after, operandIn(after, operand), cluster, signal);
  const before = withKeysOf(after, readWritten(after.size === 1 ? [...after.keys()] : undefined));
  return compared(new Map([...before].filter(([id]) => after.has(id))), after, operandIn(after, operand));
}

/**
 * Returns a copy of `side` in which each topology has the same key as in `other`. This is needed if only one side
 * prefixes its keys with a folder or namespace. For example, `shop` becomes `prod/shop`.
 */
function withKeysOf(other: DiffSide, side: DiffSide): DiffSide {
  const candidates = [...other].filter(([key]) => !side.has(key));
  const keyOf = (key: string, objects: readonly KubeObject[]) => {
    const matches = candidates.filter(
      ([otherKey, otherObjects]) =>
        basename(otherKey) === basename(key) && namespaceOf(otherObjects) === namespaceOf(objects),
    );
    return other.has(key) || matches.length !== 1 ? key : (matches[0]?.[0] as string);
  };
  const renamed = new Map([...side].map(([key, objects]) => [keyOf(key, objects), objects]));
  return renamed.size === side.size ? renamed : side;
}

/** Returns a function that gives the argument which selects one topology of `side`. */
function operandIn(side: DiffSide, operand: string): (id: string) => string {
  return (id) => (side.size > 1 ? id : operand);
}

function compared(before: DiffSide, after: DiffSide, operand: (id: string) => string): Comparison[] {
  return [...new Set([...after.keys(), ...before.keys()])].map((id) => {
    const pair = { before: before.get(id), after: after.get(id), operand: commandOperand(operand(id), id) };
    return compare({ ...pair, topology: id });
  });
}

async function live(
  after: DiffSide,
  operand: (topology: string) => string,
  { namespace, context }: KubectlProps,
  signal: AbortSignal,
): Promise<Comparison[]> {
  const found: Comparison[] = [];
  for (const [id, objects] of after) {
    const place = { namespace: namespaceOf(objects, namespace), context };
    const running = await readCluster(basename(id), objects, place, signal);
    const pair = { ...running, after: objects.map(withoutNamespace), operand: commandOperand(operand(id), id) };
    found.push(compare({ ...pair, topology: id, place }));
  }
  return found;
}

/** Returns the topology's namespace, from `--namespace` or the manifests. Throws a `UsageError` if the two conflict. */
export function namespaceOf(objects: readonly KubeObject[], operand?: string): string | undefined {
  const configured = objects.find(({ kind }) => kind === 'StatefulSet')?.metadata.namespace;
  if (operand === undefined || configured === undefined || operand === configured) return operand ?? configured;
  throw new UsageError(`--namespace is '${operand}', but the topology sets '${configured}'. Remove --namespace.`);
}

/** Returns the argument to use in suggested commands: `operand`, or the topology's name if `operand` is `-` (stdin). */
function commandOperand(operand: string, topology: string): string {
  return operand === '-' ? topology : operand;
}

/**
 * Returns the exit code of `diff`: 2 if an object could not be read, 3 if a change is dangerous or Kubernetes would
 * reject it, 1 for any other change, and otherwise 0.
 */
function exitStatusOf(all: readonly Comparison[]): number {
  if (all.some(({ unread }) => unread !== undefined)) return EXIT.unknown;
  if (all.some(({ findings }) => findings.some(({ kind }) => kind !== 'change'))) return EXIT.refused;
  return all.some(({ change }) => change !== 'none') ? EXIT.failed : EXIT.ok;
}

/**
 * Loads the old or new version of the topologies to compare.
 * @param operand a topology's name or file, a file or folder of manifests, or `-` for standard input
 * @param as the name to give the topology if its file does not set `name`. Without this, the topology is named after
 *   its file, and two files with different names would count as different topologies.
 * @throws TopologyFileError if the file is invalid, or UsageError if the operand contains no topology
 */
export function sideOf(operand: string, as?: string): DiffSide {
  const stats = statSync(operand, { throwIfNoEntry: false });
  const path = isName(operand) && !stats ? fileOfTopology(operand) : operand;
  const side = stats?.isDirectory() ? topologiesBelow(path) : topologiesIn(objectsOf(path, as));
  if ([...side.values()].some((objects) => objects.filter(isServerSet).length > 1)) throw severalEnvironments(operand);
  if (side.size > 0) return side;
  throw new UsageError(`${operand} contains no topology. Pass a topology file, or the folder of its manifests.`);
}

function objectsOf(path: string, as: string | undefined): readonly KubeObject[] {
  if (extname(path) === '.ts')
    throw new UsageError(`${path} is a TypeScript chart. Synthesize it, and pass the folder of its manifests.`);
  const text = readTopologyText(path, MAX_MANIFEST_BYTES);
  const objects = objectsIn(text);
  if (objects.length > 0) return objects;
  // Standard input has no file name to derive the topology's name from, so use the other side's name.
  const file = path !== STDIN ? path : as === undefined ? '<stdin>' : `<stdin>/${as}.yaml`;
  const topology = parseTopology(file, text, { named: file !== '<stdin>' });
  const isUnnamed = topology.name === basename(file, extname(file));
  const props = isUnnamed && as !== undefined ? { ...topology.props, name: as } : topology.props;
  return topologyManifest({ ...topology, name: props.name, props }).objects;
}

/**
 * Reads the manifests that `synth` wrote to dist/, keyed by topology ID, such as `prod/shop`.
 * @param ids the topologies to read. The default is all topologies that do not come from a TypeScript chart.
 */
function readWritten(ids: readonly string[] = writtenIds(DIST), root = DIST): DiffSide {
  const inFolder = (id: string) => [...topologiesIn(objectsBelow(join(root, id)))];
  return new Map(
    ids.flatMap((id) => inFolder(id).map(([name, objects]) => [posix.join(id, '..', name), objects] as const)),
  );
}

/**
 * Reads the topologies in a folder of manifests. If several topologies have the same name, their keys in the result
 * start with their subfolder, as in `prod/shop`.
 */
function topologiesBelow(folder: string): DiffSide {
  const ids = writtenIds(folder);
  const hasDuplicateNames = new Set(ids.map((id) => basename(id))).size < ids.length;
  return hasDuplicateNames ? readWritten(ids, folder) : topologiesIn(objectsBelow(folder));
}

const COLORS = { refused: 'red', danger: 'yellow' } as const;
const SUMMARY = {
  new: 'new',
  gone: 'gone',
  changed: 'changed',
  none: 'no change',
  unknown: 'not all objects could be read',
} as const;
/** The width of the left column, which shows a finding's severity or area. */
const MARGIN = 12;

export function comparisonText({
  topology,
  change,
  verdict,
  findings,
  objects,
  members,
  warnings = [],
}: Group): string {
  return [
    `${colored('bold', topology)}: ${summary(change, findings)}`,
    ...(members === undefined ? [] : wrapped(members, WIDTH)),
    ...(verdict ? ['', ...wrapped(`${plain(verdict.forecast)}.`, WIDTH)] : []),
    ...findings.flatMap((finding, i) => {
      // Blank lines set rejected and dangerous changes apart from the rest.
      const isApart = i === 0 || finding.kind !== 'change' || findings[i - 1]?.kind !== 'change';
      return [...(isApart ? [''] : []), ...findingLines(finding)];
    }),
    ...objectLists(objects, findings).flatMap((list) => ['', ...wrapped(list, WIDTH)]),
    ...warnings.flatMap((warning) => ['', ...wrapped(`warning: ${warning}`, WIDTH)]),
  ].join('\n');
}

function findingLines({ kind, area, message, advice, commands = [] }: DiffFinding): string[] {
  const [first = '', ...others] = wrapped(plain(message), WIDTH - MARGIN);
  const row = (mark: string, text: string) => alignRow([mark, text], { widths: [MARGIN], gap: '' });
  const head = kind === 'change' ? row(area, first) : row(kind, first).replace(kind, colored(COLORS[kind], kind));
  const then = advice === undefined ? [] : wrapped(`${plain(advice)}${commands.length > 0 ? ':' : ''}`, WIDTH - MARGIN);
  const below = [...others, ...then, ...commands.map((command) => `  ${asInvoked(command)}`)];
  return [head, ...below.map((line) => row('', line))];
}

function comparisonMarkdown({ topology, change, verdict, findings, objects, members, warnings = [] }: Group): string {
  const of = (kind: DiffFinding['kind']) => findings.filter((finding) => finding.kind === kind);
  return [
    `### \`${topology}\`: ${summary(change, findings)}`,
    ...(members === undefined ? [] : ['', `\`${members}\``]),
    ...(verdict ? ['', `${verdict.forecast}.`] : []),
    ...section('Kubernetes refuses', of('refused')),
    ...section('Dangerous', of('danger')),
    ...section('Effects', of('change')),
    ...objectLists(objects, findings).flatMap((list) => ['', list]),
    ...warnings.flatMap((warning) => ['', `**Warning:** ${warning}.`]),
  ].join('\n');
}

function section(title: string, findings: readonly DiffFinding[]): string[] {
  if (findings.length === 0) return [];
  return [
    '',
    `**${title}**`,
    '',
    ...findings.flatMap(({ message, advice, commands = [] }) => [
      `- ${message}.${advice === undefined ? '' : ` ${advice}${commands.length > 0 ? ':' : '.'}`}`,
      ...(commands.length > 0
        ? ['', '  ```sh', ...commands.map((command) => `  ${asInvoked(command)}`), '  ```', '']
        : []),
    ]),
  ];
}

function summary(change: Comparison['change'], findings: readonly DiffFinding[]): string {
  const refused = findings.filter(({ kind }) => kind === 'refused').length;
  const dangers = findings.filter(({ kind }) => kind === 'danger').length;
  return [
    SUMMARY[change],
    ...(refused > 0 ? [`Kubernetes refuses ${refused === 1 ? 'a part of it' : `${refused} parts of it`}`] : []),
    ...(dangers > 0 ? [`${dangers === 1 ? 'one change is' : `${dangers} changes are`} dangerous`] : []),
    ...(findings.some(({ isIrreversible }) => isIrreversible) ? ['it cannot be rolled back'] : []),
  ].join('; ');
}

/**
 * Returns the objects that the output lists. Findings explain the changes of pods and configuration, and the objects
 * that a feature adds.
 */
function listedObjects(objects: Comparison['objects'], findings: readonly DiffFinding[]): Comparison['objects'] {
  if (findings.length === 0) return objects;
  return {
    new: [],
    changed: objects.changed.filter((name) => !/^(StatefulSet|ConfigMap|Job) /.test(name)),
    gone: objects.gone,
  };
}

/** Returns the paragraphs that list objects. */
function objectLists(objects: Comparison['objects'], findings: readonly DiffFinding[]): string[] {
  const { gone, ...others } = listedObjects(objects, findings);
  const lists = { 'Objects that differ': Object.values(others).flat(), 'Objects that are removed': gone };
  return Object.entries(lists).flatMap(([title, names]) => (names.length > 0 ? `${title}: ${names.join(', ')}` : []));
}

function plain(text: string): string {
  return text.replaceAll('`', '');
}

/** The minimum number of topologies that `diff` shows as one group. Fewer are easier to read individually. */
const MIN_GROUP_SIZE = 4;

/** An entry in the output of `diff`: either one topology's changes, or the same changes in several topologies. */
export interface Group extends Comparison {
  /** The topologies of a group, such as `dev/*, prod/shop`. Undefined for a single topology. */
  readonly members?: string;
}

/** Merges the comparisons that differ only in the topology's name, file and namespace. */
export function grouped(all: readonly Comparison[]): Group[] {
  const groups = groupBy(all, (comparison) => JSON.stringify(withPlaceholders(comparison)));
  const idsOf = (comparisons: readonly Comparison[]) => comparisons.map(({ topology }) => topology);
  return groups.flatMap((same): Group[] => {
    if (same.length < MIN_GROUP_SIZE) return same;
    const members = membersText(idsOf(same), idsOf(all));
    return [{ ...withPlaceholders(same[0]), topology: `${same.length} topologies`, members }];
  });
}

function withPlaceholders({
  topology,
  change,
  verdict,
  findings,
  objects,
  warnings,
}: Comparison): Omit<Comparison, 'topology'> {
  // Replace the topology's name only if the text uses it as an object's name. A name such as `cache` can also occur as
  // an ordinary word.
  const name = posix.basename(topology).replaceAll(/[^\w-]/g, '\\$&');
  const inText = new RegExp(
    `(?<![a-z0-9])${name}(?=-[a-z0-9])|(?<=['\`]|name: |[A-Z][a-z]+(?:Set|Map) )${name}(?![\\w-])`,
    'g',
  );
  const asWord = new RegExp(`(?<![a-z0-9])${name}(?![a-z0-9])`, 'g');
  const text = (value: string) => value.replaceAll(inText, 'NAME');
  const command = (value: string) =>
    value
      .replaceAll(/\S+\.ya?ml\b/g, 'FILE')
      .replaceAll(/(?<= -n )\S+/g, 'NAMESPACE')
      .replaceAll(/(?<= )\S+/g, (word) => (word === 'cdk8s-redis-sentinel' ? word : word.replaceAll(asWord, 'NAME')));
  const finding = ({ field, message, advice, commands, ...rest }: DiffFinding): DiffFinding => ({
    ...rest,
    field: text(field),
    message: text(message),
    advice: advice && text(advice),
    commands: commands?.map(command),
  });
  // Changed objects affect the grouping only if the output lists them.
  const isShown = change !== 'new';
  const shown = listedObjects(objects, findings);
  const names = (list: readonly string[]) =>
    isShown ? list.map((object) => object.replace(` ${name}`, ' NAME').replace(/-[0-9a-f]{8,}\b/, '-HASH')) : [];
  return {
    change,
    verdict: verdict && { ...verdict, forecast: text(verdict.forecast) },
    findings: findings.map(finding),
    warnings,
    objects: { new: names(shown.new), changed: names(shown.changed), gone: names(shown.gone) },
  };
}

/**
 * Formats the topology IDs in `members` as a short list, folder by folder: `prod/*`, `prod/* except shop` or
 * `prod/shop, prod/mail`. Returns the word "all" if `members` includes every topology.
 */
function membersText(members: readonly string[], all: readonly string[]): string {
  if (members.length === all.length) return 'all';
  const folders = [...new Set(members.map((id) => posix.dirname(id)))];
  const parts = folders.map((folder) => {
    const siblings = all.filter((id) => posix.dirname(id) === folder);
    const included = siblings.filter((id) => members.includes(id));
    const excluded = siblings.filter((id) => !members.includes(id)).map((id) => posix.basename(id));
    if (included.length < MIN_GROUP_SIZE || excluded.length >= included.length) return included.join(', ');
    return `${posix.join(folder, '*')}${excluded.length > 0 ? ` except ${excluded.join(', ')}` : ''}`;
  });
  return parts.join('; ');
}

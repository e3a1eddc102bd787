import { basename } from 'node:path';
import type { diffCommand } from '../commands/local.js';
import { belowCharts, DIST, idOf, isFolder, pathOf } from '../shared/charts.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { writtenIds } from '../shared/dist.js';
import { EXIT } from '../shared/exit-codes.js';
import { interruptible } from '../shared/interrupt.js';
import { Kubectl, type KubectlProps } from '../shared/kubectl.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { printResult } from '../shared/print.js';
import { clusterOf } from '../shared/target.js';
import { manifests } from '../synth/build.js';
import { type Comparison, compare } from './compare.js';
import { grouped } from './groups.js';
import { type DiffSide, withoutNamespace } from './objects.js';
import { fetchRunning, readWritten, sideOf } from './sides.js';
import { comparisonMarkdown, comparisonText } from './text.js';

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
    throw new UsageError(`--cluster compares with the running topology. Remove ${first}, and pass only ${second}.`);
  }
  if (first !== undefined && second !== undefined) {
    const after = sideOf(second);
    const [name] = after.size === 1 ? after.keys() : [];
    return compared(withKeysOf(after, sideOf(first, name)), after, () => second);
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
  if (cluster) return live(after, () => operand, cluster, signal);
  const before = withKeysOf(after, readWritten(after.size === 1 ? [...after.keys()] : undefined));
  return compared(new Map([...before].filter(([id]) => after.has(id))), after, () => operand);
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
    const topology = basename(id);
    const place = { namespace: namespaceOf(objects, namespace), context };
    const before = (await fetchRunning(topology, new Kubectl(place), signal)).map(withoutNamespace);
    const pair = { before, after: objects.map(withoutNamespace), operand: commandOperand(operand(id), id) };
    found.push(compare({ ...pair, topology: id, isLive: true, place }));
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
 * Returns the exit code of `diff`: 0 if nothing changed, 3 if a change is dangerous or Kubernetes would reject it, and
 * 1 for any other change.
 */
function exitStatusOf(all: readonly Comparison[]): number {
  if (all.some(({ findings }) => findings.some(({ kind }) => kind !== 'change'))) return EXIT.refused;
  return all.some(({ change }) => change !== 'none') ? EXIT.failed : EXIT.ok;
}

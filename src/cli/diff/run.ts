import { type Call, UsageError } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { Kubectl } from '../shared/kubectl.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { manifests } from '../synth/run.js';
import { type Comparison, compare } from './compare.js';
import { type Side, topologiesIn, withoutNamespace } from './objects.js';
import { running, sideOf, written } from './sides.js';

/** What the command line asks to compare, each topology by itself. */
export async function comparisons(call: Call, signal: AbortSignal): Promise<Comparison[]> {
  const { operands, has } = call;
  const [first, second] = operands;
  const isLive = has('--cluster');
  if (isLive && second !== undefined) {
    throw new UsageError(`--cluster replaces ${first}; give ${second} alone`);
  }
  if (!isLive && (has('--namespace') || has('--context'))) {
    throw new UsageError('--namespace and --context are of --cluster; add it, or leave them out');
  }
  if (first !== undefined && second !== undefined) {
    const after = sideOf(second);
    const [name] = after.size === 1 ? after.keys() : [];
    return compared(sideOf(first, name), after, () => second);
  }
  if (first === undefined) {
    const built = manifests([]);
    const after = new Map(built.flatMap(({ objects }) => [...topologiesIn(objects)]));
    const given = (name: string) => built.findLast(({ objects }) => topologiesIn(objects).has(name))?.source ?? name;
    return isLive ? live(after, given, call, signal) : compared(written(), after, given);
  }
  const after = sideOf(first);
  if (isLive) return live(after, () => first, call, signal);
  const [name] = after.size === 1 ? after.keys() : [];
  const before = written(name);
  return compared(new Map([...before].filter(([each]) => after.has(each))), after, () => first);
}

function compared(before: Side, after: Side, given: (topology: string) => string): Comparison[] {
  const names = new Set([...after.keys(), ...before.keys()]);
  return [...names].map((topology) =>
    compare({
      topology,
      before: before.get(topology),
      after: after.get(topology),
      given: nameable(given(topology), topology),
    }),
  );
}

async function live(
  after: Side,
  given: (topology: string) => string,
  { value }: Call,
  signal: AbortSignal,
): Promise<Comparison[]> {
  const found: Comparison[] = [];
  for (const [topology, objects] of after) {
    const place = { namespace: namespaceOf(objects, value('--namespace')), context: value('--context') };
    const kubectl = new Kubectl(place);
    found.push(
      compare({
        topology,
        before: (await running(topology, kubectl, signal)).map(withoutNamespace),
        after: objects.map(withoutNamespace),
        given: nameable(given(topology), topology),
        isLive: true,
        place,
      }),
    );
  }
  return found;
}

/** Where the topology is: as `--namespace` says, else as its manifests do. */
export function namespaceOf(objects: readonly KubeObject[], given: string | undefined): string | undefined {
  const named = objects.find(({ kind }) => kind === 'StatefulSet')?.metadata.namespace;
  if (given === undefined || named === undefined || given === named) return given ?? named;
  throw new UsageError(`--namespace is '${given}', but the topology says '${named}'; leave it out`);
}

/** Standard input is gone when a command is typed. */
function nameable(given: string, topology: string): string {
  return given === '-' ? topology : given;
}

/** 0: nothing changes. Of several topologies the worst counts. */
export function exitStatusOf(all: readonly Comparison[]): number {
  if (all.some(({ findings }) => findings.some(({ kind }) => kind !== 'change'))) return EXIT.refused;
  return all.some(({ change }) => change !== 'none') ? EXIT.failed : EXIT.ok;
}

// Reports servers that would fail together, because they run on the same node.

import type { NodeSpec } from 'kubernetes-types/core/v1.js';
import { groupBy } from '../shared/collections.js';
import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import { listed } from '../shared/phrases.js';
import type { Finding } from './evaluation.js';
import type { Observation, ObservedPod } from './observation.js';

/** Counts the nodes that accept any pod. Undefined unless all servers share one node, and the user may list nodes. */
export async function observeUsableNodes(
  pods: readonly ObservedPod[],
  kubectl: Kubectl,
  options: RunOptions,
): Promise<number | undefined> {
  const [first = [], ...others] = serversByNode(pods);
  if (first.length < 2 || others.length > 0) return undefined;
  const { code, stdout } = await kubectl.attempt(['get', 'nodes', '-o', 'json'], options);
  if (code !== 0) return undefined;
  const nodes: readonly { readonly spec?: NodeSpec }[] = JSON.parse(stdout).items;
  return nodes.filter(({ spec }) => (spec?.taints ?? []).every(({ effect }) => effect === 'PreferNoSchedule')).length;
}

/** Warns about each node with several servers, unless the cluster may have only that node. */
export function sharedNodeFindings({ pods, usableNodes = 1 }: Observation): Finding[] {
  const groups = serversByNode(pods);
  if (groups.length === 1 && usableNodes <= 1) return [];
  return groups
    .filter((group) => group.length > 1)
    .map((group) => ({
      kind: 'warning',
      message: `The servers ${listed(group.map(({ name }) => name))} share the node ${group[0]?.node}, so its loss stops them together.`,
      fix: 'Provide one node for each server, and remove `spread: preferred`.',
    }));
}

function serversByNode(pods: readonly ObservedPod[]): readonly (readonly ObservedPod[])[] {
  const scheduled = pods.filter(({ component, node }) => component === 'server' && node !== undefined);
  return groupBy(scheduled, ({ node }) => `${node}`);
}

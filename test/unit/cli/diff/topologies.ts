import { type Comparison, compare } from '../../../../src/cli/diff/compare.js';
import { topologyManifest } from '../../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../../src/topology-file/load.js';

/** Returns the objects of a topology file named cache.yaml. An empty text gives the default topology. */
export function objectsOf(text: string) {
  return topologyManifest(parseTopology('cache.yaml', text || 'memory: 1Gi')).objects;
}

const comparisons = new Map<string, Comparison>();

/** Compares two versions of a topology file. The result is cached, because several tests check each edit. */
export function changed(before: string, after: string): Comparison {
  const key = JSON.stringify([before, after]);
  const comparison =
    comparisons.get(key) ??
    compare({ topology: 'cache', before: objectsOf(before), after: objectsOf(after), operand: 'cache.yaml' });
  comparisons.set(key, comparison);
  return comparison;
}

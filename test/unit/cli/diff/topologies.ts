import { type Comparison, compare } from '../../../../src/cli/diff/compare.js';
import { topologyManifest } from '../../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../../src/topology-file/load.js';

/** The objects of a topology called `cache`. @param text empty: one with nothing but its defaults */
export function objectsOf(text: string) {
  return topologyManifest(parseTopology('cache.yaml', text || 'memory: 1Gi')).objects;
}

/** What the change from one topology file to another does. */
export function changed(before: string, after: string): Comparison {
  return compare({ topology: 'cache', before: objectsOf(before), after: objectsOf(after), given: 'cache.yaml' });
}

// @module-tag slow
import { expect, test } from 'vitest';
import { isPair, parseDocument, visit } from 'yaml';
import { containersOf, podSpecsIn } from '../../../src/cli/shared/kubernetes.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { TopologyFileError } from '../../../src/topology-file/problem.js';
import { CHANGES } from './every-key.js';

const SUFFIX = '$(HOME)~{{mark';

/** Returns the objects of a key's example with `SUFFIX` after the key's text. Returns none if that is refused. */
function objectsWithSuffix(key: string, example: string) {
  const document = parseDocument(example);
  let isChanged = false;
  visit(document, {
    Scalar(role, node, ancestors) {
      const path = ancestors.filter(isPair).map((pair) => String(pair.key));
      if (role === 'key' || typeof node.value !== 'string' || !`${path.join('.')}.`.startsWith(`${key}.`)) return;
      node.value += SUFFIX;
      isChanged = true;
    },
  });
  try {
    return isChanged ? topologyManifest(parseTopology('cache.yaml', String(document))).objects : [];
  } catch (error) {
    if (error instanceof TopologyFileError) return [];
    throw error;
  }
}

test("no key's text is expanded by the kubelet or by Prometheus", () => {
  const expanded = Object.entries(CHANGES).filter(([key, change]) => {
    const objects = objectsWithSuffix(key, typeof change === 'string' ? change : change[1]);
    const containers = podSpecsIn(objects).flatMap(containersOf);
    const rules = objects.filter(({ kind }) => kind === 'PrometheusRule').map(({ spec }) => spec);
    return (
      JSON.stringify(containers.map(({ env, command, args }) => [env, command, args])).includes('$(HOME)') ||
      JSON.stringify(rules).includes('{{mark')
    );
  });
  expect(expanded.map(([key]) => key)).toEqual([]);
});

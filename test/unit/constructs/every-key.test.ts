// @module-tag slow
import { describe, expect, test } from 'vitest';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import type { AnyEntries } from '../../../src/constructs/schema/mappings.js';
import { topologyKeys } from '../../../src/constructs/topology/props.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { BARE, CHANGES } from './every-key.js';

/** Returns the dotted paths of all keys that have no nested keys. */
function leaves(entries: AnyEntries, path = ''): string[] {
  return Object.entries(entries).flatMap(([name, kind]) => {
    const inner = 'entries' in kind ? (kind.entries as AnyEntries) : undefined;
    return inner ? leaves(inner, `${path}${name}.`) : [`${path}${name}`];
  });
}

function manifestOf(topology: string): string {
  return JSON.stringify(topologyManifest(parseTopology('cache.yaml', topology || 'memory: 1Gi')).objects);
}

test('every key of a topology file has a test case', () => {
  expect(Object.keys(CHANGES).sort()).toEqual(leaves(topologyKeys.entries).sort());
});

describe.each(Object.entries({ ...CHANGES, ...BARE }))('%s', (_, change) => {
  const [without, given] = typeof change === 'string' ? ['', change] : change;

  test('changes the manifest', () => {
    expect(manifestOf(given)).not.toBe(manifestOf(without));
  });
});

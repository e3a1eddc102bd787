import { expect, test } from 'vitest';
import { compare } from '../../../../src/cli/diff/compare.js';
import { TopologyManifest } from '../../../../src/cli/diff/topology-manifest.js';
import { SUMMARY_ANNOTATION } from '../../../../src/constructs/topology/summary.js';
import { objectsOf } from './topologies.js';

test.each([
  ['', 'durable'],
  ['profile: async\nwriteSafety: { minReplicasToWrite: 0 }', 'async'],
  ['profile: cache\nwriteSafety: { minReplicasToWrite: 1 }', 'cache'],
])('the profile of %j is %s, whatever its other settings', (text, profile) => {
  expect(new TopologyManifest('cache', objectsOf(text)).profile).toBe(profile);
});

/** Returns the messages for the change from an edited `async` topology to one without a `profile`. */
function messagesAfter(search: string, replacement: string): string {
  const before = JSON.parse(JSON.stringify(objectsOf('profile: async')).replace(search, replacement));
  const { findings } = compare({ topology: 'cache', operand: 'cache', before, after: objectsOf('') });
  return findings.map(({ message, advice }) => `${message}. ${advice}`).join('\n');
}

test('announces the new profile of a topology that was deployed with a former default', () => {
  expect(messagesAfter(String.raw`\"async\"`, String.raw`\"default\"`)).toMatch(
    /The profile changes from `default` to `durable`.* set `profile: async`/,
  );
});

test('does not guess the former guarantee if the summary has been removed', () => {
  expect(messagesAfter(SUMMARY_ANNOTATION, 'other')).not.toMatch(/profile changes|loses/);
});

// @module-tag slow
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { allKeys, explain } from '../../../src/cli/explain/run.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { keyDocs } from '../../../src/topology-file/key-docs.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { CHANGES } from '../constructs/every-key.js';

type Mapping = Record<string, unknown>;

const KEYS = allKeys().map((key) => ({ key, ...keyDocs(key.split('.')) }));

/** Every default that a docstring states as a value, including remarks such as "`1s` with the cache profile". */
const STATED_DEFAULTS = KEYS.flatMap(({ key, defaultValue, default: text = '' }) => [
  ...(defaultValue === undefined ? [] : [{ key, value: defaultValue, profile: undefined }]),
  ...[...text.matchAll(/`([^`]+)` with the (\w+) profile/g)].map(([, value = '', profile]) => ({
    key,
    value,
    profile,
  })),
]);

/** A topology in which the key, or a key below it, has a value other than its default. */
function topologyThatSets(key: string): Mapping {
  const [, change = ''] = Object.entries(CHANGES).find(([other]) => `${other}.`.startsWith(`${key}.`)) ?? [];
  return parse(typeof change === 'string' ? change : change[1]);
}

/** Replaces the value at a path. In a list, it replaces the value in every item. */
function withValue(node: unknown, [name, ...rest]: string[], value: unknown): unknown {
  if (name === undefined) return value;
  if (Array.isArray(node)) return node.map((item) => withValue(item, [name, ...rest], value));
  return { ...(node as Mapping), [name]: withValue((node as Mapping)[name], rest, value) };
}

function manifestsOf(topology: unknown): string {
  // JSON is YAML, and it leaves out undefined values.
  return JSON.stringify(topologyManifest(parseTopology('cache.yaml', JSON.stringify(topology))).objects, undefined, 1);
}

describe('omitting a key gives the same manifests as its documented default', () => {
  // `allowInsecureAuth` does not appear in the manifests. It only affects validation, and has its own test below.
  const cases = STATED_DEFAULTS.filter(({ key }) => key !== 'allowInsecureAuth' && key !== 'allowPlainText');

  test.each(cases.map((each) => [`${each.key}: ${each.value} ${each.profile ?? ''}`, each] as const))(
    '%s',
    (_, { key, value, profile }) => {
      const topology = { ...topologyThatSets(key), ...(profile && { profile }) };
      const omitted = manifestsOf(withValue(topology, key.split('.'), undefined));
      expect(manifestsOf(withValue(topology, key.split('.'), parse(value)))).toBe(omitted);
      // The comparison proves nothing unless the key affects this topology.
      if (profile === undefined) expect(manifestsOf(topology)).not.toBe(omitted);
    },
  );

  test('allowInsecureAuth', () => {
    const withLiteralPassword = (allowInsecureAuth?: boolean) => () =>
      manifestsOf({ allowInsecureAuth, auth: { literal: 'a' } });
    expect(withLiteralPassword(undefined)).toThrow('literal password');
    expect(withLiteralPassword(parse(keyDocs(['allowInsecureAuth']).defaultValue ?? ''))).toThrow('literal password');
    expect(withLiteralPassword(true)).not.toThrow();
  });
});

test('every description consists of complete sentences', () => {
  expect(KEYS.filter(({ description }) => !/^[A-Z`].*\.$/.test(description))).toEqual([]);
});

test('a default that is only a number, a quantity or a boolean is stated as a value, so that it is tested', () => {
  const untested = KEYS.filter(
    (docs) => !docs.defaultValue && /^`?(\d+ ?\w*%?|true|false)`?$/.test(docs.default ?? ''),
  );
  expect(untested).toEqual([]);
});

test.each([
  ['backup.keepWeekly', '0'],
  ['memory', '1Gi'],
  ['sentinels', 'with-servers'],
  ['auth.externalSecret.refreshInterval', '1h'],
  ['spread', '{ nodes: required, zones: preferred }'],
  ['namespace', expect.stringMatching(/^the /)],
])('explain shows the default of %s in the notation of a topology file', (key, expected) => {
  expect(explain(key).default).toEqual(expected);
});

test('explain shows the description and the default from the docstring of every key', () => {
  for (const docs of KEYS) {
    const expected = { meaning: docs.description, ...(docs.default && { default: docs.default }) };
    expect(explain(docs.key), docs.key).toMatchObject(expected);
  }
});

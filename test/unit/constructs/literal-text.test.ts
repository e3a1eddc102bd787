// @module-tag slow
import { expect, test } from 'vitest';
import { isPair, parseDocument, visit } from 'yaml';
import { containersOf, podSpecsIn } from '../../../src/cli/shared/kubernetes.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { Auth } from '../../../src/index.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { TopologyFileError } from '../../../src/topology-file/problem.js';
import { CHANGES } from './every-key.js';
import { synth } from './synth.js';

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

/** Returns the manifests of a key's example with another text as the key's value, and as the names in its mapping. */
function manifestsWith(key: string, example: string, text: string): string {
  const document = parseDocument(example);
  visit(document, {
    Scalar(role, node, ancestors) {
      const path = ancestors.filter(isPair).map((pair) => String(pair.key));
      const holder = (role === 'key' ? path.slice(0, -1) : path).join('.');
      if (holder === key && typeof node.value === 'string') node.value = text;
    },
  });
  try {
    const { objects } = topologyManifest(parseTopology('cache.yaml', String(document)));
    return JSON.stringify(objects.filter(({ metadata }) => !/-(agent|gateway)-/.test(metadata.name)));
  } catch (error) {
    return error instanceof TopologyFileError ? 'refused' : String(error);
  }
}

test.each([
  ['constructor', 'constructoq'],
  ['__proto__', '__protn__'],
  ['toString', 'toStrinf'],
])('every key treats %s as it treats any other word, or refuses it', (word, other) => {
  const differing = Object.entries(CHANGES).filter(([key, change]) => {
    const [withWord, withOther] = [word, other].map((text) =>
      manifestsWith(key, typeof change === 'string' ? change : change[1], text)
        .toLowerCase()
        .replaceAll(other.toLowerCase(), word.toLowerCase())
        .replaceAll(/\b[0-9a-f]{8,}\b/g, 'HASH'),
    );
    return withWord !== 'refused' && withWord !== withOther;
  });
  expect(differing.map(([key]) => key)).toEqual([]);
});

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

test("a label called constructor gets the library's error, and a topology or a user may have that name", () => {
  expect(() => synth({ labels: { constructor: 'a' } })).toThrow(
    "'labels.constructor' is a key that cdk8s cannot write",
  );
  expect(manifestsWith('name', 'name: a', 'constructor')).toContain('"name":"constructor-0"');
  const users = [{ name: 'constructor' }];
  const store = { store: { name: 'vault' }, remoteKey: 'a', property: 'password' };
  for (const auth of [
    Auth.generated({ users }),
    Auth.literal('a', { users }),
    Auth.externalSecret({ ...store, users }),
  ]) {
    expect(synth({ auth, allowInsecureAuth: true }).one('ConfigMap', 'cache-acl-users').data['users.json']).toContain(
      '"name": "constructor"',
    );
  }
});

test.each([
  'migrateFrom: { server: old, tls: { name: "a b" } }',
  'migrateTo: { server: old, tls: { name: a, keys: { ca: "ca.crt\\n" } } }',
  'allowPlainText: true\nstandbyOf: { server: west, tls: { name: a, keys: { certificate: a/b } } }',
])('the TLS Secret of another installation is refused if Kubernetes would refuse it: %j', (text) => {
  expect(() => parseTopology('cache.yaml', text)).toThrow(/must be (the name of a Secret|a Secret key)/);
});

test.each(['$(HOME)', 'A B', 'A=B', ''])('bind() refuses the prefix %j', (prefix) => {
  const container = { name: 'app', env: { addVariable() {} }, mount() {} };
  expect(() => synth({}, (cache) => cache.bind(container, { prefix }))).toThrow("'prefix' must");
});

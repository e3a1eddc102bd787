import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, Chart } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { describe, expect, it, test } from 'vitest';
import { compare, RULES } from '../../../../src/cli/diff/compare.js';
import { templateText } from '../../../../src/cli/diff/topology-manifest.js';
import { IMMUTABLE_FIELDS } from '../../../../src/cli/diff/volumes.js';
import type { KubeObject } from '../../../../src/cli/shared/kubernetes.js';
import { Auth, RedisSentinel } from '../../../../src/index.js';
import { CASES } from './cases.js';
import { changed, objectsOf } from './topologies.js';

const ASYNC = 'profile: async\n';

describe('the findings for an edit', () => {
  it.each(CASES)('%s', (_, before, after, area, kind, message) => {
    const { findings } = changed(before, after);
    const said = findings
      .filter((finding) => finding.area === area && finding.kind === kind)
      .map((finding) => finding.message);
    expect(said).toContainEqual(expect.stringMatching(message));
  });

  it('an equivalent topology has no findings', () => {
    expect(changed('', 'profile: durable\nservers: 3')).toMatchObject({ change: 'none', findings: [] });
  });
});

it.each([
  ['', 'migrateTo: { server: new }'],
  ['', 'standbyOf: { server: west }\nallowPlainText: true'],
  ['restore: { from: s3:a }', 'restore: { from: s3:a }\nimages: { node: node:27 }'],
  ['', 'pod: { securityContext: { runAsUser: 1000 } }'],
  ['', 'modules: [redisbloom]'],
  [
    'auth: { secret: {}, users: [{ name: a }] }',
    'auth: { secret: {}, users: [{ name: a, keys: [a] }, { name: b, keys: [b] }] }',
  ],
])("the change from '%s' to '%s' is safe for a running topology", (before, after) => {
  expect(changed(before, after).findings.filter(({ kind }) => kind !== 'change')).toEqual([]);
});

it.each([
  [
    '',
    'memory: 2Gi',
    'rolling',
    /^cache-2, cache-1 and cache-0 are replaced in this order.*is ready.*No write is lost$/,
  ],
  ['', 'memory: 4Gi', 'rolling', /^Kubernetes refuses this change until/],
  ['', 'engine: valkey', 'stalled', /stalls at the first pod/],
  ['stopped: true', 'engine: valkey', 'stalled', /cannot start/],
  ['', 'masterName: shop', 'outage', /can get stuck/],
  ['stopped: true', 'masterName: shop', 'started', /All servers start/],
  ['', 'masterName: shop\nstopped: true', 'stopped', /is down/],
  ['profile: durable\nservers: 5', 'profile: durable', 'rolling', /No write is lost/],
  ['namespace: a', 'namespace: b\nmemory: 2Gi', 'recreated', /new, empty topology/],
  ['', 'access: { master: true }', 'in-place', /No running server is replaced/],
])("the verdict for the change from '%s' to '%s' is %s", (before, after, outcome, forecast) => {
  expect(changed(before, after).verdict).toEqual({ outcome, forecast: expect.stringMatching(forecast) });
});

it.each([
  [
    ASYNC,
    `${ASYNC}tls: { secret: {}, transition: accept }`,
    /stage 1 is complete\. Then, commit `transition: internal`$/,
  ],
  ['', 'tls: { secret: {} }', /^Commit `transition: accept` first/],
  [`${ASYNC}tls: { secret: {} }`, `${ASYNC}tls: { secret: {}, transition: prefer }`, /commit `transition: internal`$/],
])("the change from '%s' to '%s' names the next commit", (before, after, advice) => {
  expect(changed(before, after).findings.find(({ field }) => field.includes('TLS_TRANSITION'))?.advice).toMatch(advice);
});

it('adding a user replaces no server, even if a workload is bound to it in the same commit', () => {
  const manifests = (names: string[], user: string) => {
    const chart = new Chart(new App(), 'shop');
    const auth = Auth.fromSecret(undefined, { users: names.map((name) => ({ name, keys: [name] })) });
    const shop = new Deployment(chart, 'shop', { containers: [{ image: 'shop' }] });
    new RedisSentinel(chart, 'cache', { name: 'cache', auth }).bind(shop, { user });
    return chart.toJson();
  };
  const outcome = (user: string) =>
    compare({ topology: 'cache', operand: '-', before: manifests(['a'], 'a'), after: manifests(['a', 'b'], user) })
      .verdict?.outcome;
  expect([outcome('a'), outcome('b')]).toEqual(['in-place', 'in-place']);
});

it('every rule has a test case', () => {
  const told = new Set(
    CASES.flatMap(([, before, after]) => changed(before, after).findings.map(({ area, field }) => `${area} ${field}`)),
  );
  // No topology file changes the protocol, so stopped.test.ts has that case.
  told.add('topology agent PROTOCOL');
  // The same goes for this directive, and versions.test.ts.
  told.add('volumes redis.conf dual-channel-replication-enabled');
  expect(RULES.map(({ area, field }) => `${area} ${field}`).filter((rule) => !told.has(rule))).toEqual([]);
});

it('rejected and dangerous changes are listed first, and rejected changes have a fix', () => {
  for (const [, before, after] of CASES) {
    const { findings } = changed(before, after);
    const isPlain = findings.map(({ kind }) => kind === 'change');
    expect(isPlain).toEqual([...isPlain].sort());
    for (const { kind, message, advice } of findings) if (kind === 'refused') expect(advice, message).toBeDefined();
  }
});

describe('immutable fields', () => {
  /** For each immutable field, two objects that differ in that field. */
  const OBJECTS: Readonly<Record<string, readonly [object, object]>> = {
    'StatefulSet spec.serviceName': [{ spec: { serviceName: 'a' } }, { spec: { serviceName: 'b' } }],
    'StatefulSet spec.podManagementPolicy': [{ spec: {} }, { spec: { podManagementPolicy: 'Parallel' } }],
    'StatefulSet spec.selector': [{ spec: { selector: { a: 'a' } } }, { spec: { selector: { a: 'b' } } }],
    'Deployment spec.selector': [{ spec: { selector: { a: 'a' } } }, { spec: { selector: { a: 'b' } } }],
    'Job spec.template': [{ spec: { template: {} } }, { spec: { template: { spec: { restartPolicy: 'Never' } } } }],
    'Job spec.selector': [{ spec: { selector: { a: 'a' } } }, { spec: { selector: { a: 'b' } } }],
    'Service spec.clusterIP': [{ spec: { clusterIP: '10.0.0.1' } }, { spec: { clusterIP: 'None' } }],
    'Service spec.loadBalancerClass': [
      { spec: { type: 'LoadBalancer', loadBalancerClass: 'a' } },
      { spec: { type: 'LoadBalancer', loadBalancerClass: 'b' } },
    ],
    'ConfigMap data': [
      { immutable: true, data: { a: 'a' } },
      { immutable: true, data: { a: 'b' } },
    ],
    'Secret type': [{ type: 'Opaque' }, { type: 'kubernetes.io/tls' }],
    'RoleBinding roleRef': [{ roleRef: { name: 'a' } }, { roleRef: { name: 'b' } }],
  };

  it.each(IMMUTABLE_FIELDS.map(({ kind, field }) => `${kind} ${field}`))(
    'a change of %s is reported as rejected',
    (field) => {
      const [before, after] = (OBJECTS[field] ?? []).map((own) => [
        { apiVersion: 'v1', kind: field.split(' ')[0] ?? '', metadata: { name: 'x' }, ...own } as KubeObject,
      ]);
      const refused = (from = before, to = after) =>
        compare({ topology: 'x', before: from, after: to, operand: 'x' }).findings.filter(
          ({ kind }) => kind === 'refused',
        );
      expect(refused()).toMatchObject([{ field, advice: expect.any(String) }]);
      expect(refused(before, before)).toEqual([]);
    },
  );

  it('omitting clusterIP is allowed, and so is a class on a Service that becomes a LoadBalancer', () => {
    const service = (spec: object) => [
      { apiVersion: 'v1', kind: 'Service', metadata: { name: 'x' }, spec } as KubeObject,
    ];
    const of = (before: object, after: object) =>
      compare({ topology: 'x', before: service(before), after: service(after), operand: 'x' }).findings;
    expect(of({ clusterIP: '10.0.0.1' }, {})).toEqual([]);
    expect(of({ type: 'ClusterIP' }, { type: 'LoadBalancer', loadBalancerClass: 'a' })).toEqual([]);
  });
});

test('removing a topology is dangerous, and adding one is not', () => {
  const objects = objectsOf('');
  expect(compare({ topology: 'cache', before: objects, operand: 'cache' })).toMatchObject({
    change: 'gone',
    findings: [{ kind: 'danger', message: expect.stringContaining('leaves their volumes') }],
  });
  expect(compare({ topology: 'cache', after: objects, operand: 'cache' })).toMatchObject({
    change: 'new',
    findings: [],
  });
});

// templates.json was recorded with `kubectl create --dry-run=server -o json` on Kubernetes 1.34.2.
test("a pod template is unchanged by the API server's defaults", () => {
  const recorded = JSON.parse(readFileSync(join(import.meta.dirname, 'templates.json'), 'utf8')) as {
    written: object;
    given: object;
  }[];
  expect(recorded).toHaveLength(3);
  for (const { written, given } of recorded) {
    expect(given).not.toEqual(written);
    expect(JSON.parse(templateText(given as never))).toEqual(JSON.parse(templateText(written as never)));
  }
});

test("the proxies' changes do not include the servers' configuration", () => {
  const after = 'access: { master: true }\nredisConfig: { hz: 20 }\nlabels: { team: shop }';
  const messages = changed('access: { master: true }', after).findings.map(({ message }) => message);
  const changesIn = (pods: string) => messages.find((message) => message.includes(`Changes in the ${pods} pods`));
  expect(changesIn('server')).toContain('redis.conf (hz)');
  expect(changesIn('proxy')).toMatch(/pods: other fields of the pod template$/);
});

test.each([
  [['a'], ['a', 'b'], true],
  [['a'], ['b'], false],
  [['a', 'b'], ['a', 'b', 'c'], false],
])('a change of the users from %s to %s reports whether the client ConfigMap loses its user', (from, to, loses) => {
  const file = (names: string[]) =>
    `auth: { generated: {}, users: [${names.map((name) => `{ name: ${name}, keys: [${name}] }`)}] }`;
  const messages = changed(file(from), file(to)).findings.map(({ message }) => message);
  expect(messages.join().includes('REDIS_USERNAME')).toBe(loses);
});

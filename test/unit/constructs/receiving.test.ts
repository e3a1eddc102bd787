import { expect, test } from 'vitest';
import { ExternalRedis } from '../../../src/constructs/mover/external-redis.js';
import { Tls } from '../../../src/constructs/tls/tls.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { Sentinels } from '../../../src/constructs/topology/sentinels.js';
import { AGENT_PORT, FEED_PORT } from '../../../src/contract/ports.js';
import { Profile } from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';

const OTHER = ExternalRedis.server('other.elsewhere');

/** The components that the rules of a NetworkPolicy allow on a port. */
function allowed(rules: PlainObject[] = [], port: number): string[] {
  return rules
    .filter(({ ports }) => ports?.some((one: PlainObject) => one.port === port))
    .flatMap(({ from, to }) => from ?? to)
    .flatMap(({ podSelector }) => podSelector.matchExpressions[0].values);
}

test.each<[string, RedisSentinelProps, string | undefined]>([
  ['migrateFrom', { migrateFrom: OTHER }, 'yes'],
  ['restore', { restore: { from: 's3:bucket/redis' } }, 'yes'],
  ['migrateTo', { migrateTo: OTHER }, 'yes'],
  ['neither', {}, undefined],
])('with %s, the agents of servers and of Sentinels get the right RECEIVE variable', (_, props, expected) => {
  const sets = synth({ ...props, profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) }).all(
    'StatefulSet',
  );
  const values = sets.map(
    ({ spec }) => spec.template.spec.initContainers[0].env.find(({ name }: PlainObject) => name === 'RECEIVE')?.value,
  );
  expect(values).toEqual([expected, expected]);
});

test('the NetworkPolicies connect the members with a feeder in both directions, and with no client', () => {
  const { one } = synth({ migrateFrom: OTHER, verification: {} });
  const members = one('NetworkPolicy', 'cache-servers').spec;
  expect(allowed(members.ingress, AGENT_PORT)).toEqual([
    'server',
    'sentinel',
    'mover',
    'bridge',
    'backup',
    'archive',
    'verification',
  ]);
  expect(allowed(members.egress, FEED_PORT)).toEqual(['mover', 'bridge', 'backup']);
  expect(allowed(one('NetworkPolicy', 'cache-mover').spec.ingress, FEED_PORT)).toEqual(['server', 'sentinel']);
  expect(allowed(one('NetworkPolicy', 'cache-verify').spec.egress, AGENT_PORT)).toEqual(['server', 'sentinel']);
});

test('without a feeder, only the members and the verification reach the agents', () => {
  const { ingress, egress } = synth({ profile: Profile.ASYNC }).one('NetworkPolicy', 'cache-servers').spec;
  expect(allowed(ingress, AGENT_PORT)).toEqual(['server', 'sentinel', 'verification']);
  expect(allowed(egress, FEED_PORT)).toEqual([]);
});

test.each([
  ['migrateFrom', ['tls.crt', 'tls.key', 'ca.crt']],
  ['migrateTo', ['tls.crt', 'tls.key', 'ca.crt']],
])('with %s, the mover gets the TLS files %j', (key, files) => {
  const { one } = synth({ [key]: OTHER, tls: Tls.fromSecret(undefined, { clients: 'none' }) });
  const { volumes } = one('Deployment', 'cache-mover').spec.template.spec;
  const { items } = volumes.find(({ name }: PlainObject) => name === 'tls').secret;
  expect(items.map(({ path }: PlainObject) => path)).toEqual(files);
});

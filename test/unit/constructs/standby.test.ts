import { expect, test } from 'vitest';
import { BRIDGE_PORT } from '../../../src/contract/ports.js';
import { ExternalRedis, Persistence, type RedisSentinelProps, Tls } from '../../../src/index.js';
import { readSettings } from '../../../src/programs/bridge/settings.js';
import { isForInternalSecret, type PlainObject, synth } from './synth.js';

const standbyOf = { server: 'west.example.com' };

test.each<[string, RedisSentinelProps, RegExp]>([
  ['an invalid address', { standbyOf: { server: 'redis://west' } }, /'standbyOf.server' must be a host/],
  ['migrateFrom', { migrateFrom: ExternalRedis.server('old') }, /must not be combined with 'migrateFrom'/],
  ['restore', { restore: { from: 's3:bucket/cache' } }, /must not be combined with 'restore'/],
  ['no volumes', { persistence: Persistence.none() }, /'standbyOf' needs volumes/],
])('standbyOf with %s is refused', (_, props, message) => {
  expect(() => synth({ standbyOf, ...props })).toThrow(message);
});

test('the bridge accepts the environment of its manifest', () => {
  const objects = synth({ tls: Tls.fromSecret(), standbyOf: { ...standbyOf, tls: { name: 'west-ca' } } });
  const [{ env }] = objects.one('Deployment', 'cache-bridge').spec.template.spec.containers;
  const entries = env.map(({ name, value = '10.0.0.1' }: PlainObject) => [
    name,
    value.replaceAll('$(NAMESPACE)', 'shop'),
  ]);
  const environment = Object.fromEntries(entries);
  expect(readSettings(environment).bridge.listener.port).toBe(BRIDGE_PORT);
  expect(environment).toMatchObject({ EXTERNAL_TLS_NAME: 'cache-bridge', EXTERNAL_SERVER: standbyOf.server });
});

test('the other site may only connect to the bridge', () => {
  const from = [{ ipBlock: { cidr: '10.9.0.0/16' } }];
  const policies = synth({ allowPlainText: true, standbyOf: { ...standbyOf, from } }).all('NetworkPolicy');
  const rules = policies.flatMap(({ spec }) => spec.ingress ?? []).filter((rule) => rule.from?.[0].ipBlock);
  expect(rules).toEqual([{ from, ports: [{ protocol: 'TCP', port: BRIDGE_PORT }] }]);
});

test('standbyOf: none only adds a variable for the agents', () => {
  const objects = synth({ standbyOf: 'none', restore: { from: 's3:bucket/cache' } });
  const [{ env }] = objects.one('StatefulSet', 'cache').spec.template.spec.initContainers;
  expect(env).toContainEqual({ name: 'STANDBY', value: 'no' });
  expect(objects.all('Deployment')).toEqual([]);
});

test('a site does not generate the internal Secret, because the other site needs the same password', () => {
  const { all, one } = synth({ standbyOf, allowPlainText: true });
  expect(all('Job').filter(isForInternalSecret)).toEqual([]);
  const mounted = one('Deployment', 'cache-bridge').spec.template.spec.volumes;
  expect(JSON.stringify(mounted).match(/cache-[a-z-]*auth/g)).toEqual(['cache-internal-auth', 'cache-internal-auth']);
});

import { describe, expect, test } from 'vitest';
import { clientVariables } from '../../../src/constructs/access/client-facts.js';
import { clientFacts } from '../../../src/constructs/topology/client-settings.js';
import { Auth, Profile, SentinelAuth, Sentinels } from '../../../src/index.js';
import { synth } from './synth.js';

const SETTINGS = {
  name: 'cache',
  namespace: 'caches',
  clusterDomain: 'cluster.local',
  masterName: 'mymaster',
  servers: 3,
  sentinels: 3,
  hasSeparateSentinels: false,
  minReplicasToWrite: 1,
  auth: Auth.fromSecret(),
};

describe('the client ConfigMap', () => {
  test("lists the Sentinels' fully qualified names in three formats", () => {
    const { data, metadata } = synth({ namespace: 'caches' }).one('ConfigMap', 'cache-client');
    const hosts = [0, 1, 2].map((ordinal) => `cache-${ordinal}.caches.svc.cluster.local`);
    expect(metadata.namespace).toBe('caches');
    expect(data.REDIS_SENTINELS).toBe(hosts.map((host) => `${host}:26379`).join(','));
    expect(JSON.parse(data.REDIS_SENTINELS_JSON)).toEqual(hosts.map((host) => `${host}:26379`));
    expect(JSON.parse(data.REDIS_SENTINEL_NODES_JSON)).toEqual(hosts.map((host) => ({ host, port: 26379 })));
  });

  test('has all other connection settings, but no password', () => {
    expect(synth({ profile: Profile.ASYNC }).one('ConfigMap', 'cache-client').data).toEqual({
      REDIS_SENTINELS: 'cache-0:26379,cache-1:26379,cache-2:26379',
      REDIS_SENTINELS_JSON: '["cache-0:26379","cache-1:26379","cache-2:26379"]',
      REDIS_SENTINEL_NODES_JSON:
        '[{"host":"cache-0","port":26379},{"host":"cache-1","port":26379},{"host":"cache-2","port":26379}]',
      REDIS_SENTINEL_SERVICE_ADDRESS: 'cache-sentinel:26379',
      REDIS_SENTINEL_PORT: '26379',
      REDIS_SERVER_PORT: '6379',
      REDIS_MASTER_NAME: 'mymaster',
      REDIS_CLIENT_LABEL: 'cdk8s-redis-sentinel/client-cache=true',
      REDIS_PASSWORD_SECRET_NAME: 'cache-auth',
      REDIS_PASSWORD_SECRET_KEY: 'password',
      REDIS_SENTINEL_PASSWORD_SECRET_NAME: 'cache-auth',
      REDIS_SENTINEL_PASSWORD_SECRET_KEY: 'password',
    });
  });

  test.each([
    ['none', Auth.none(), []],
    [
      'servers only',
      Auth.fromSecret('a', { sentinels: SentinelAuth.none() }),
      ['REDIS_PASSWORD_SECRET_NAME=a', 'REDIS_PASSWORD_SECRET_KEY=password'],
    ],
    [
      'two',
      Auth.fromSecret('a', { sentinels: SentinelAuth.fromSecret('b', { key: 'k' }) }),
      [
        'REDIS_PASSWORD_SECRET_NAME=a',
        'REDIS_PASSWORD_SECRET_KEY=password',
        'REDIS_SENTINEL_PASSWORD_SECRET_NAME=b',
        'REDIS_SENTINEL_PASSWORD_SECRET_KEY=k',
      ],
    ],
  ])('names the Secrets in use: %s', (_, auth, expected) => {
    const { data } = synth({ auth }).one('ConfigMap', 'cache-client');
    const named = Object.entries(data).filter(([name]) => /SECRET/.test(name));
    expect(named.map(([name, value]) => `${name}=${value}`)).toEqual(expected.toSorted());
  });

  test('names separate Sentinels by their own Services', () => {
    const { data } = synth({ profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 5 }) }).one(
      'ConfigMap',
      'cache-client',
    );
    expect(JSON.parse(data.REDIS_SENTINELS_JSON)).toHaveLength(5);
    expect(data.REDIS_SENTINELS).toMatch(/^cache-sentinel-0:26379,/);
  });

  test('has the same Sentinel addresses as bind()', () => {
    const { cache, one } = synth({ namespace: 'caches' });
    expect(cache.sentinelAddresses.join(',')).toBe(one('ConfigMap', 'cache-client').data.REDIS_SENTINELS);
  });

  test("is not mounted by the topology's pods, so a change restarts none of them", () => {
    expect(JSON.stringify(synth().one('StatefulSet').spec)).not.toContain('cache-client');
  });

  test('includes the master Service if there is one', () => {
    const { master } = clientFacts({ ...SETTINGS, access: { master: true } });
    expect(master).toBe('cache-master.caches.svc.cluster.local:6379');
    expect(clientFacts({ ...SETTINGS, access: {} }).master).toBe(undefined);
    const variables = clientVariables(clientFacts({ ...SETTINGS, access: { master: true } }));
    expect(variables).toMatchObject({
      REDIS_MASTER_ADDRESS: 'cache-master.caches.svc.cluster.local:6379',
      REDIS_MASTER_HOST: 'cache-master.caches.svc.cluster.local',
    });
  });
});

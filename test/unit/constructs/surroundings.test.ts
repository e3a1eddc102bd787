import { expect, test } from 'vitest';
import { Auth, Engine, Persistence, Profile, Sentinels } from '../../../src/index.js';
import { everyFeature } from '../../support/every-feature.js';
import { type PlainObject, synth } from './synth.js';

test("no pod names the topology's namespace, so a copy in another namespace never connects to the original", () => {
  for (const { title, objects } of everyFeature('the-original')) {
    const naming = (objects as PlainObject[])
      .filter(
        ({ kind, immutable }) =>
          immutable || ['StatefulSet', 'Deployment', 'Job', 'CronJob', 'RoleBinding'].includes(kind),
      )
      .filter(({ metadata, ...content }) => JSON.stringify(content).includes('the-original'));
    expect(
      naming.map(({ kind, metadata }) => `${kind} ${metadata.name}`),
      title,
    ).toEqual([]);
  }
});

test.each([
  ['no persistence', { profile: Profile.ASYNC, persistence: Persistence.none() }],
  ['separate Sentinels', { profile: Profile.CACHE, sentinels: Sentinels.separate({ count: 3 }) }],
  ['volumes and proxies', { access: { master: true } }],
])('with %s, the Cluster Autoscaler may evict every pod', (_, props) => {
  const { all } = synth({ ...props, pod: { annotations: { team: 'shop' } } });
  for (const { spec } of [...all('StatefulSet'), ...all('Deployment')]) {
    const { metadata, spec: pod } = spec.template;
    const onDisk = pod.volumes.filter(({ emptyDir }: PlainObject) => emptyDir && emptyDir.medium !== 'Memory');
    const evictable = metadata.annotations['cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes'];
    expect(evictable?.split(',') ?? []).toEqual(onDisk.map(({ name }: PlainObject) => name));
    expect(metadata.annotations.team).toBe('shop');
  }
});

test('the client ConfigMap has no key that applications read with another meaning', () => {
  const masterNames = ['REDIS_SENTINEL_SERVICE', 'REDIS_SENTINEL_MASTER', 'REDIS_MASTER'];
  const passwords = ['REDIS_SECRET', 'REDIS_SECRET_KEY', 'REDIS_SENTINEL_SECRET'];
  const commaSeparated = ['REDIS_SENTINEL_NODES'];
  const { data } = synth({ auth: Auth.generated(), access: { master: true } }).one('ConfigMap', 'cache-client');
  expect([...masterNames, ...passwords, ...commaSeparated].filter((key) => key in data)).toEqual([]);
});

test.each([Engine.of({ kind: 'valkey', version: '9.0' }), Engine.of({ kind: 'redis', version: '7.4' })])(
  '$kind $version loads a module by its path',
  (engine) => {
    const { config } = synth({ engine, modules: ['/usr/lib/valkey/libjson.so'] });
    expect(config.data['redis.conf']).toContain('\nloadmodule /usr/lib/valkey/libjson.so\n');
  },
);

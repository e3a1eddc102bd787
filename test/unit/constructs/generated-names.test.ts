import { ApiObject, Testing } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { generatedSecrets } from '../../../src/cli/diff/secrets.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { OWNER_KEY } from '../../../src/contract/names.js';
import { Auth, RedisSentinel, Tls } from '../../../src/index.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { TopologyFileError } from '../../../src/topology-file/problem.js';
import { everyFeature } from '../../support/every-feature.js';
import { type PlainObject, synth } from './synth.js';

/** Returns the kind and name of each object of the topologies with every feature, and of each Secret that they create. */
function namesOf(topology: string): Set<string> {
  const objects: KubeObject[] = everyFeature('caches', topology).flatMap((one) => one.objects);
  const byOperators = objects.filter(({ kind }) => kind === 'ExternalSecret' || kind === 'Certificate');
  const secrets = [...generatedSecrets(objects), ...byOperators.map(({ metadata }) => metadata.name)];
  const names = [
    ...objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`),
    ...secrets.map((one) => `Secret ${one}`),
  ];
  return new Set(names.map((name) => name.replace(/-[0-9a-f]{8}$/, '-HASH')));
}

function isRefused(name: string): boolean {
  try {
    parseTopology(`${name}.yaml`, 'memory: 1Gi');
    return false;
  } catch (error) {
    if (error instanceof TopologyFileError) return true;
    throw error;
  }
}

test('no two topologies get the same name for an object', { tags: 'slow' }, () => {
  const taken = namesOf('shop');
  // Another topology can collide only if one of these names starts with its name, and ends with one of the same kind.
  const suspects = [...taken].flatMap((one) =>
    [...taken].flatMap((other) => {
      const [kind, suffix = ''] = other.split(' shop');
      return one !== other && one.startsWith(`${kind} shop-`) && one.endsWith(suffix)
        ? one.slice(`${kind} `.length, one.length - suffix.length)
        : [];
    }),
  );
  expect(suspects).toEqual(expect.arrayContaining(['shop-internal', 'shop-backup', 'shop-proxy']));
  const colliding = [...new Set(suspects)].filter((name) => !isRefused(name) && !namesOf(name).isDisjointFrom(taken));
  // Separate Sentinels keep their released names. Synthesis and `diff --cluster` report this pair, which shares no Secret.
  expect(colliding).toEqual(['shop-sentinel']);
  expect([...namesOf('shop-sentinel').intersection(taken)].filter((name) => name.startsWith('Secret'))).toEqual([]);
});

test.each(['shop-internal', 'shop-backup', 'shop-redis-sentinel'])(
  'a deployed topology %s can keep its name and password',
  (name) => {
    for (const auth of [undefined, Auth.fromSecret()]) {
      expect(() => synth({ name, auth })).toThrow(`Auth.fromSecret('${name}-auth')`);
    }
    expect(synth({ name, auth: Auth.fromSecret(`${name}-auth`) }).cache.password?.name).toBe(`${name}-auth`);
  },
);

test.each([
  [{ name: 'password' }],
  [{ name: OWNER_KEY }],
  [{ name: 'a', secret: { key: OWNER_KEY } }],
  [{ name: 'a', secret: { name: 'cache-internal-auth' } }],
  [{ name: 'a', secret: { name: 'cache-backup-auth' } }],
])('the user %j does not get a Secret key that holds something else', (user) => {
  const backup = { schedule: '@daily', to: 's3:a' };
  expect(() => synth({ backup, auth: Auth.generated({ users: [user] }) })).toThrow(/own Secret key|Use two Secrets/);
});

describe('two bindings of one pod', () => {
  function bound(otherName: string, container: string) {
    const chart = Testing.chart();
    const auth = Auth.generated({ users: ['a', 'b'].map((name) => ({ name, keys: [`${name}:*`] })) });
    const create = (name: string) => new RedisSentinel(chart, name, { name, auth, tls: Tls.fromSecret() });
    const shop = create('shop');
    const spec = { template: { spec: { containers: [{ name: 'first' }, { name: 'second' }] } } };
    const app = new ApiObject(chart, 'app', { apiVersion: 'apps/v1', kind: 'Deployment', spec });
    shop.bind(app, { user: 'a' });
    (otherName === 'shop' ? shop : create(otherName)).bind(app, { user: 'b', container, prefix: 'OTHER' });
    return app.toJson().spec.template.spec;
  }

  test.each([
    ['shop', 'first'],
    ['shop', 'second'],
    ['shop-tls', 'first'],
  ])('are refused instead of sharing a volume: %s in the %s container', (name, container) => {
    expect(() => bound(name, container)).toThrow('two different volumes');
  });

  test('to shop and shop-user get their own Secrets', () => {
    const secrets = bound('shop-user', 'first').volumes.map(({ secret }: PlainObject) => secret.secretName);
    expect(secrets).toEqual(expect.arrayContaining(['shop-auth', 'shop.user.a', 'shop-user-auth', 'shop-user.user.b']));
  });
});

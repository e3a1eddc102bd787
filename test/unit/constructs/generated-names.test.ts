import { expect, test } from 'vitest';
import { generatedSecrets } from '../../../src/cli/diff/secrets.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { OWNER_KEY } from '../../../src/contract/names.js';
import { Auth } from '../../../src/index.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { TopologyFileError } from '../../../src/topology-file/problem.js';
import { everyFeature } from '../../support/every-feature.js';
import { synth } from './synth.js';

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

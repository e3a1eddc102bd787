// @module-tag slow
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { containersOf, type KubeObject, podSpecsIn, variableOf } from '../../../src/cli/shared/kubernetes.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { BARE, CHANGES } from './every-key.js';
import type { PlainObject } from './synth.js';

const OUTSIDE = 'redis.other.example.com';

/** Whether a Service is exposed, or a container has an outside address, without TLS for that route. */
function hasPlainRoute(objects: readonly KubeObject[]): boolean {
  const containers = podSpecsIn(objects).flatMap(containersOf);
  const isExposed = objects.some(({ spec }: PlainObject) => ['NodePort', 'LoadBalancer'].includes(spec?.type));
  const dialling = containers.filter(({ env }) => JSON.stringify(env ?? []).includes(OUTSIDE));
  return (
    (isExposed && variableOf(containers, 'TLS_DIR') === undefined) ||
    dialling.some((container) => variableOf([container], 'EXTERNAL_TLS_DIR') === undefined)
  );
}

test('every key that opens a route out of the cluster without TLS needs allowPlainText', () => {
  const routes = Object.entries({ ...CHANGES, ...BARE }).flatMap(([key, change]) => {
    const text = (typeof change === 'string' ? change : change[1])
      .replace('allowPlainText: true\n', '')
      .replaceAll(/(?<=\bserver: |\bhosts: \[)\w+/g, OUTSIDE);
    const { objects } = topologyManifest(
      parseTopology('cache.yaml', JSON.stringify({ ...parse(text), allowPlainText: true })),
    );
    return hasPlainRoute(objects) ? { key, text } : [];
  });
  expect(routes.map(({ key }) => key)).toEqual(
    expect.arrayContaining(['migrateFrom.server', 'migrateTo.sentinels.hosts', 'standbyOf.server', 'access.read.type']),
  );
  for (const { key, text } of routes) expect(() => parseTopology('cache.yaml', text), key).toThrow('unencrypted');
});

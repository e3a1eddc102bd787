// @module-tag long
import { it, onTestFinished } from 'vitest';
import { IMAGES } from '../../../src/contract/versions/images.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { Cutover } from './support/cutover.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { fill } from './support/filling.js';
import { provideImages } from './support/images.js';
import { expectSeamlessCutover } from './support/loaded-cut.js';
import type { KubeObject } from './support/objects.js';
import { sourceRedis } from './support/old-redis.js';
import { RenderedTopology } from './support/rendered-topology.js';

const TOPOLOGY = `memory: 4Gi
auth: { secret: { name: redis } }
access: { master: true }
migrateFrom: { server: redis-old, password: { name: redis } }
`;
const OLD = 'deployment/old-redis';

it.each([
  ['7.0.15', 'redis'],
  ['7.0.15', 'valkey'],
  ['8.0.2', 'valkey'],
])('a plain Redis %s with 1 GB moves to a topology of %s under load', async (version, engine) => {
  const objects = objectsOf(`${TOPOLOGY}engine: ${engine}\n`) as unknown as KubeObject[];
  const topology = await Deployment.create(RenderedTopology.from(objects, 'cache'), `plain-${version[0]}-${engine}`);
  onTestFinished(() => topology.delete());
  const { kubectl, client } = topology;
  const image = IMAGES.redis.replace(/[^:]+$/, version);
  // The cluster may substitute other versions for the images.
  const versionIn = async (pod: string, name: string) =>
    `${name} ${/v=(\S+)/.exec(await kubectl.exec(pod, 'redis', [`${name}-server`, '--version']))?.[1]}`;
  await withDiagnostics([topology], async () => {
    await provideImages([image]);
    await kubectl.apply(sourceRedis({ name: 'redis', key: 'password' }, image));
    await kubectl.run(['rollout', 'status', OLD]);
    await fill(kubectl, OLD);
    await topology.apply();
    await Promise.all([client.start(), topology.ready(120)]);
    const name = `${await versionIn(OLD, 'redis')} to ${await versionIn('cache-0', engine)}`;
    await expectSeamlessCutover(name, new Cutover(kubectl, 'cache'), client, 'redis-master');
  });
});

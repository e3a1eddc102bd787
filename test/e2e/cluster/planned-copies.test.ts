// @module-tag long
// UPDATES sets the number of rolling updates.
import { expect, it, onTestFinished } from 'vitest';
import { TOPOLOGY } from '../../../src/contract/names.js';
import { check } from '../../support/load/checker.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { workspace } from './examples/support.js';
import { PASSWORD } from './support/deployment.js';
import { within } from './support/environment.js';
import { Load } from './support/load.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';

const UPDATES = Number(process.env.UPDATES ?? 1);
const fileOf = (servers: number) =>
  `memory: 256Mi\nservers: ${servers}\nspread: preferred\nauth: { secret: { name: cache-auth } }`;

it('no planned operation keeps a copy or loses a write', { timeout: (25 + 3 * UPDATES) * 60_000 }, async () => {
  const { topology, shell } = await workspace('planned', fileOf(3));
  const { kubectl } = topology;
  const rolledOut = () => shell.must(`kubectl rollout status statefulset/cache --timeout=${within(240)}s`);
  const copiesOf = async (pod: string) => {
    const names = await kubectl.exec(pod, 'redis', ['ls', '/data/redis']);
    return names.match(/^(?:replaced|uncompared)\S*/gm)?.map((name) => `${pod}/${name}`) ?? [];
  };
  const copies = async () =>
    (await Promise.all((await topology.pods()).map(({ metadata }) => copiesOf(metadata.name)))).flat();
  const underWrites = async (name: string, operation: () => Promise<unknown>) => {
    const load = await Load.start(topology.client, name, { writers: 2 });
    const began = Date.now();
    await operation();
    await rolledOut();
    await topology.healthy(within(60));
    await expect.poll(copies, { message: `the copies after ${name}`, timeout: 60_000, interval: 2000 }).toEqual([]);
    const window = load.clock.there(name, began, Date.now());
    const { acknowledged, lost } = check(await load.stop(), [window]);
    console.log(`${name}: ${lost.length} of ${acknowledged} writes lost`);
    expect(acknowledged).toBeGreaterThan(0);
    expect(lost, `the writes lost in ${name}`).toEqual([]);
  };
  await topology.apply();
  await topology.ready(within(120));
  await topology.client.start();

  for (let update = 1; update <= UPDATES; update++)
    await underWrites(`update-${update}`, () => shell.must('kubectl rollout restart statefulset/cache'));
  await underWrites('switchover', () => shell.must('cdkrs switchover cache'));
  await underWrites('drain', async () => {
    const { master } = await topology.healthy(within(60));
    const node = await kubectl.run(['get', 'pod', master, '-o', 'jsonpath={.spec.nodeName}']);
    onTestFinished(async () => void (await kubectl.run(['uncordon', node])));
    const options = `--ignore-daemonsets --delete-emptydir-data --pod-selector=${TOPOLOGY}`;
    await shell.must(`kubectl drain ${node} ${options} && kubectl uncordon ${node}`);
  });
  await underWrites('rotation', async () => {
    await shell.must(`kubectl patch secret cache-auth -p '{"stringData":{"password":"a-new-password"}}'`);
    await shell.must('kubectl annotate pod load hurry=yes');
    await topology.hurryKubelets();
    await shell.until('cdkrs status cache', /the old password still works/);
    // The writer reads its password again by itself.
    await shell.must(`echo ${PASSWORD} | cdkrs revoke cache --password-file /dev/stdin --force --yes`);
  });
  // The second scale-up finds the volumes that the scale-down has left.
  for (const [step, servers] of [5, 3, 5].entries()) {
    const manifest = RenderedTopology.from(objectsOf(fileOf(servers)) as unknown as KubeObject[], 'planned');
    await underWrites(`scale-${step + 1}-to-${servers}`, () => topology.become(manifest));
  }
  expect(await shell.must('cdkrs status cache')).not.toContain('OldDataKept');
});

// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { clientLabels } from '../../../src/contract/names.js';
import { check } from '../../support/load/checker.js';
import { ClientPod } from './support/client-pod.js';
import { Cutover, type RunningCutover } from './support/cutover.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { canControlNodes, nodeFault, within } from './support/environment.js';
import { nodeOf, recordSeries, SIGKILL } from './support/faults.js';
import { Load } from './support/load.js';
import { NodeAgents } from './support/node-agents.js';
import type { KubeObject, Pod, Service } from './support/objects.js';
import { synthesized } from './support/synth.js';
import { sleep } from './support/wait.js';

interface Scene {
  /** The side that accepts writes before the cutover. */
  readonly from: Deployment;
  readonly master: Pod;
  readonly mover: Pod;
}

interface CutFault {
  readonly name: string;
  inject(scene: Scene, cut: RunningCutover): unknown;
  /**
   * The node action that undoes the fault.
   * @default - the fault does not affect a node
   */
  readonly repair?: 'start' | 'heal';
}

const FAULTS: readonly CutFault[] = [
  { name: 'Ctrl-C', inject: (_, { child }) => process.kill(-Number(child.pid), 'SIGINT') },
  {
    name: 'mover deleted',
    inject: ({ from, mover }) => from.kubectl.run(['delete', 'pod', mover.metadata.name, '--wait=false']),
  },
  { name: 'mover killed', inject: ({ mover }) => new NodeAgents().signal(mover, 'mover', 'node', 'KILL') },
  { name: 'old master killed', inject: ({ from, master }) => SIGKILL.inject(master, from) },
  { name: 'node cut off', inject: ({ master }) => nodeFault('isolate', nodeOf(master)), repair: 'heal' },
  { name: 'node lost', inject: ({ master }) => nodeFault('crash', nodeOf(master)), repair: 'start' },
];

const SLOW_CUT = readFileSync(join(import.meta.dirname, 'support', 'slow-cut.cjs'), 'utf8');
/**
 * The delay that is added to the cutover. It is shorter than the wait for the last writes, so the cutover would succeed
 * without a fault.
 */
const SLOWED_MS = 1200;
/** The longest acceptable write outage. */
const LIMIT_MS = 5000;
/** How long the load continues after the fault. */
const OBSERVED_MS = 12_000;
/** The Service through which the applications reach the Sentinels. The cutover switches it. */
const SERVICE = 'application';

describe('a fault during a cutover under write load', () => {
  let source: Deployment;
  let target: Deployment;
  let client: ClientPod;

  beforeAll(async () => {
    source = await Deployment.create(await synthesized('first.yaml'), 'cut-faults');
    target = await source.beside(await synthesized('second.yaml'));
    const { kubectl } = source;
    await Promise.all([source.apply(), target.apply()]);
    const { selector, ports } = (await kubectl.get<Service>('service', 'cache-sentinel')).spec;
    const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: SERVICE }, spec: { selector, ports } };
    await kubectl.apply([service as KubeObject]);
    client = new ClientPod(kubectl, { ...source.client.props, sentinels: [`${SERVICE}:26379`] });
    await Promise.all([startClient(), source.ready(120), target.ready(120)]);
  });

  afterAll(() => source?.delete());

  it.for(FAULTS)('$name: no write is lost, and one side accepts writes again', async (fault, { skip }) => {
    skip(fault.repair !== undefined && !canControlNodes);
    await withDiagnostics([source], async () => {
      const { kubectl } = source;
      const cutover = new Cutover(kubectl, target.manifest.name);
      // Each cutover starts from the side on which the previous one left the application.
      const { selector = {} } = (await kubectl.get<Service>('service', SERVICE)).spec;
      const isBack = Object.values(selector).includes(target.manifest.name);
      const [from, to] = isBack ? [target, source] : [source, target];
      const direction = isBack ? ['--back'] : [];
      const old = await from.healthy(90);
      const master = await from.pod(old.master);
      if (fault.repair) await vacate(nodeOf(master));
      await cutover.inSync(60, ...direction);
      // Before a cutover and after a rollback, the target has no master, and server 0 receives the data.
      const heir = isBack ? (await to.healthy(90)).master : (to.manifest.serverNames[0] as string);
      const scene = { from, master, mover: await moverPod() };
      const load = await Load.start(client, fault.name.replaceAll(' ', '-'), { writers: 6, pause: 1, wait: 0 });
      const slowing = ['node', '-e', SLOW_CUT, old.master, heir, `${SLOWED_MS}`, client.passwordFile];
      await kubectl.dialogue(client.name, 'load', slowing).ask();
      const cut = await cutover.begin(...direction, '--switch-service', SERVICE);
      const began = Date.now();
      try {
        await fault.inject(scene, cut);
        console.log(`${fault.name}: injected within ${Date.now() - began} ms of the pause`);
        await sleep(OBSERVED_MS);
      } finally {
        if (fault.repair) await nodeFault(fault.repair, nodeOf(master));
      }
      const window = load.clock.there(fault.name, began, Date.now());
      console.log(await cut.said);
      const report = check(await load.stop(), [window]);
      await recordSeries(from, { name: `in a cut: ${fault.name}` }, report, [report.lost.length], within(LIMIT_MS));
      expect(report.lost).toEqual([]);
    });
  });

  async function startClient(avoid?: string): Promise<void> {
    await client.start(avoid);
    const labels = Object.entries(clientLabels(target.manifest.name)).map((label) => label.join('='));
    await source.kubectl.run(['label', 'pod', client.name, ...labels]);
  }

  async function moverPod(): Promise<Pod> {
    const pods = await source.kubectl.list<Pod>('pods', 'app.kubernetes.io/component=mover');
    return pods.find(({ metadata }) => !metadata.deletionTimestamp) as Pod;
  }

  /** Moves the client and the mover off a node. */
  async function vacate(node: string): Promise<void> {
    if (nodeOf(await client.pod()) === node) await startClient(node);
    if (nodeOf(await moverPod()) !== node) return;
    const patch = { spec: { template: { spec: { nodeName: nodeOf(await client.pod()) } } } };
    await source.kubectl.run(['patch', 'deployment/shop-mover', '-p', JSON.stringify(patch)]);
    await source.kubectl.run(['rollout', 'status', 'deployment/shop-mover']);
  }
});

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { HistoryEntry } from '../../support/load/history.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { canControlNodes, within } from './support/environment.js';
import { AGENT_GONE, type MasterFault, NODE_CRASH, nodeOf, POD_DELETED, SIGKILL, underLoad } from './support/faults.js';
import { isReady, type Pod } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { startTimed } from './support/start.js';
import { Pending, until } from './support/wait.js';

// The cluster has no Prometheus Operator.
const manifest = RenderedTopology.of('observed').without('PodMonitor', 'PrometheusRule');
/**
 * The extra outage that is allowed without Sentinel support, in milliseconds. The proxy must first get the new role
 * from an agent.
 */
const PROXY_MS = 300;
let observed: Deployment;

beforeAll(async () => {
  observed = await Deployment.create(manifest, 'master-service');
});

afterAll(() => observed?.delete());

const proxies = async (): Promise<Pod[]> => observed.kubectl.list<Pod>('pods', 'app.kubernetes.io/component=proxy');

/** Injects a fault while clients write through the master Service. */
const throughService = (fault: MasterFault, limit: number) =>
  underLoad(observed, fault, { limit, patience: 180, load: { plain: `${manifest.name}-master:6379` } });

/** Counts the writes that a replica rejected with READONLY. */
function refusals(history: readonly HistoryEntry[]): number {
  return history.filter((entry) => entry.kind === 'write' && entry.error?.includes('READONLY')).length;
}

/** Moves all proxies off this pod's node. */
async function moveProxies(from: Pod): Promise<void> {
  const node = nodeOf(from);
  await observed.kubectl.run(['cordon', node]);
  try {
    for (const proxy of await proxies()) {
      if (nodeOf(proxy) === node)
        await observed.kubectl.run(['delete', 'pod', proxy.metadata.name], { timeout: 120_000 });
    }
    await bothReady();
  } finally {
    await observed.kubectl.run(['uncordon', node]);
  }
}

const bothReady = () =>
  until('both proxies ready', 60, async () => {
    const ready = (await proxies()).filter(isReady);
    return ready.length === 2 ? true : new Pending(`${ready.length} of 2`);
  });

describe('a client of the master Service', () => {
  it('has a master and two ready proxies once the topology is verified', () =>
    withDiagnostics([observed], async () => {
      await startTimed(observed, 'in the order of the file');
      await bothReady();
      await observed.client.start();
      await observed.healthy(60);
    }));

  for (const { fault, limit } of [
    { fault: SIGKILL, limit: within(600 + PROXY_MS) },
    { fault: POD_DELETED, limit: within(300 + PROXY_MS) },
  ]) {
    it(`recovers about as fast as a Sentinel client, loses no write, and never reaches a replica: ${fault.name}`, () =>
      withDiagnostics([observed], async () => {
        const { report, masters, history } = await throughService(fault, limit);
        expect(masters[1]).not.toBe(masters[0]);
        expect(report.lost).toEqual([]);
        expect(refusals(history)).toBe(0);
      }));
  }

  it("keeps writing while the master's agent is killed twice and backs off for ten seconds", { tags: 'long' }, () =>
    withDiagnostics([observed], async () => {
      const { report, masters, history } = await throughService(AGENT_GONE, within(PROXY_MS));
      expect(masters[1]).toBe(masters[0]);
      expect(report.lost).toEqual([]);
      expect(refusals(history)).toBe(0);
    }),
  );

  it.skipIf(!canControlNodes)("recovers when the master's node loses power (FAULTS)", { tags: 'long' }, () =>
    withDiagnostics([observed], async () => {
      // If a client's proxy were lost with the node, the client would also wait for its own timeout.
      const { master } = await observed.healthy(60);
      const pod = await observed.pod(master);
      await moveProxies(pod);
      await observed.client.start(nodeOf(pod));
      const limit = within(manifest.downAfter + 1500 + PROXY_MS);
      const { report, history } = await throughService(NODE_CRASH, limit);
      expect(report.lost).toEqual([]);
      expect(refusals(history)).toBe(0);
    }),
  );
});

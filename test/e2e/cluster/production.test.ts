import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { canControlNodes, root, within } from './support/environment.js';
import {
  ALL_PODS_DELETED,
  type MasterFault,
  NODE_CRASH,
  nodeOf,
  POD_DELETED,
  SIGKILL,
  TIMES,
  underLoad,
} from './support/faults.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { SidecarFault } from './support/sidecar-clients.js';
import { START_LIMIT, startTimed } from './support/start.js';
import { type StatusResult, statusOf } from './support/status.js';
import { sleep } from './support/wait.js';

const manifest = RenderedTopology.of('production');
let production: Deployment;

beforeAll(async () => {
  production = await Deployment.create(manifest, 'production');
});

afterAll(() => production?.delete());

/** The pods that earlier tests have replaced. */
const recreated = new Set<string>();

const ASK = readFileSync(join(root, 'test/e2e/faults/scripts/ask-sentinel.sh'), 'utf8');
/** In milliseconds. A Sentinel whose CPU usage stays high is checked again after 2, 4 and 8 s. */
const NOTICED = 10_000;
const LOOK = 5000;

/** Returns the CPU time that a pod's Sentinel has used, in seconds. */
async function used(pod: string): Promise<number> {
  const info = await production.script(pod, 'sentinel', ASK, ['INFO', 'cpu']);
  const seconds = [...info.matchAll(/^used_cpu_(?:sys|user):([\d.]+)/gm)].map(([, value]) => Number(value));
  return seconds.reduce((sum, value) => sum + value, 0);
}

describe('dist/production', () => {
  it(`is up and verified within ${START_LIMIT} s of being applied to an empty namespace`, () =>
    withDiagnostics([production], async () => {
      await startTimed(production, 'in the order of the file');
      await production.client.start();
      await production.healthy(30, production.manifest.serverNames[0]);
    }));

  it('recovers from a killed master within 0.6 s, and loses no write', () =>
    withDiagnostics([production], async () => {
      const limit = within(600);
      const { report } = await underLoad(production, SIGKILL, { times: TIMES, limit });
      expect(report.lost).toEqual([]);
    }));

  it("switches over within 0.3 s and loses no write when the master's pod is deleted, also for sidecar clients", () =>
    withDiagnostics([production], async () => {
      const limit = within(300);
      const fault = new SidecarFault(POD_DELETED, 10);
      const { report, masters } = await underLoad(production, fault, { times: TIMES, limit });
      expect(Math.max(...fault.longest)).toBeLessThanOrEqual(within(1000));
      expect(report.lost).toEqual([]);
      for (const pod of masters.slice(0, -1)) recreated.add(pod);
    }));

  // Regression test: while a pod was down, its Service rejected connections. One connection that was established anyway
  // kept a Sentinel at 100% CPU until it exited.
  it('has no Sentinel with high CPU usage after every pod has been replaced', { tags: 'long' }, () =>
    withDiagnostics([production], async () => {
      for (const pod of manifest.serverNames.filter((name) => !recreated.has(name))) {
        await production.kubectl.run(['delete', 'pod', pod], { timeout: 90_000 });
        await production.healthy(90);
      }
      await sleep(NOTICED);
      const before = await Promise.all(manifest.serverNames.map(used));
      await sleep(LOOK);
      const after = await Promise.all(manifest.serverNames.map(used));
      const shares = after.map((seconds, index) => (seconds - (before[index] as number)) / (LOOK / 1000));
      expect(Math.max(...shares)).toBeLessThan(0.25);
    }),
  );

  it.skipIf(!canControlNodes)(
    "recovers within down-after + 1.5 s with every write when the master's node loses power (FAULTS)",
    () =>
      withDiagnostics([production], async () => {
        const limit = within(manifest.downAfter + 1500);
        const { master } = await production.healthy(60);
        await production.client.start(nodeOf(await production.pod(master)));
        const told: StatusResult[] = [];
        const crash: MasterFault = {
          ...NODE_CRASH,
          async repair(pod, deployment) {
            told.push(statusOf(manifest.name, deployment.kubectl));
            await NODE_CRASH.repair?.(pod, deployment);
          },
        };
        const fault = new SidecarFault(crash, 15, true);
        const { report } = await underLoad(production, fault, { limit, patience: 180 });
        expect(report.lost).toEqual([]);
        expect(fault.longest[0]).toBeLessThanOrEqual(within(manifest.downAfter + 1200));
        // The node was still down when `status` ran.
        expect(told).toHaveLength(1);
        expect(told[0]?.text).toContain(master);
        // The result is unhealthy or unknown, depending on whether Kubernetes has detected the node's failure yet.
        expect([1, 2]).toContain(told[0]?.code);
        expect(told[0]?.ms).toBeLessThanOrEqual(8000);
      }),
  );

  // Any server can become master, because the first pod that can serve wins among equal copies.
  it('keeps every acknowledged write when all its pods are deleted at once', () =>
    withDiagnostics([production], async () => {
      const { report } = await underLoad(production, ALL_PODS_DELETED, { patience: 180 });
      expect(report.lost).toEqual([]);
    }));
});

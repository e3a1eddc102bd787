import { beforeAll, describe, expect, it } from 'vitest';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { LOST_IN_FLIGHT, type MasterFault, POD_DELETED, SIGKILL, underLoad } from './support/faults.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { startTimed } from './support/start.js';
import { synthesized } from './support/synth.js';

interface Case {
  readonly name: string;
  /** Returns the manifest. It is a function because some fixtures must be synthesized first. */
  readonly manifest: () => Promise<RenderedTopology>;
  readonly faults: readonly MasterFault[];
}

const cases: readonly Case[] = [
  { name: 'dist/cache', manifest: async () => RenderedTopology.of('cache'), faults: [SIGKILL, POD_DELETED] },
  { name: 'the Alpine image', manifest: () => synthesized('alpine.yaml'), faults: [SIGKILL] },
  { name: 'dist/development', manifest: async () => RenderedTopology.of('development'), faults: [] },
];

describe.each(cases)('$name', ({ manifest, faults }) => {
  let deployment: Deployment;

  // Only one case is deployed at a time, because the cluster has no room for three client pods.
  beforeAll(async () => {
    const rendered = await manifest();
    deployment = await Deployment.create(rendered, `engine-${rendered.name}`);
    return () => deployment.delete();
  });

  it('starts and passes its verification', () =>
    withDiagnostics([deployment], async () => {
      await startTimed(deployment, 'in the order of the file');
      await deployment.client.start();
      await deployment.healthy(30);
    }));

  for (const fault of faults) {
    it(`loses no more than its profile allows when its master has a fault: ${fault.name}`, () =>
      withDiagnostics([deployment], async () => {
        const { report, lostEach, masters } = await underLoad(deployment, fault);
        expect(report.lostConfirmed).toEqual([]);
        const canLose = fault === SIGKILL && !deployment.manifest.isDurable;
        expect(Math.max(...lostEach)).toBeLessThanOrEqual(canLose ? LOST_IN_FLIGHT : 0);
        expect(masters).toHaveLength(2);
      }));
  }
});

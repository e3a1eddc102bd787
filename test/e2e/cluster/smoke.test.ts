// The first test of the default images, on any cluster. It needs no node faults, and has no limit on outages.
import { describe, it } from 'vitest';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { blocksOf } from '../../repository/docs/support/pages.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { POD_DELETED, SIGKILL, underLoad } from './support/faults.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';

/** This includes the time to pull the images. */
const START_SECONDS = 300;

function firstExample(engine: string): RenderedTopology {
  const block = blocksOf('README.md').find(({ language, words }) => language === 'yaml' && words[0] === 'quickstart');
  if (!block) throw new Error("README.md has no block 'yaml quickstart'.");
  const { objects } = topologyManifest(parseTopology('quickstart.yaml', `engine: ${engine}\n${block.text}`));
  return RenderedTopology.from(objects as KubeObject[], block.place);
}

describe.concurrent.each(['redis', 'valkey'])("the README's first example on %s", (engine) => {
  it("is verified, and loses no write to a killed master or the master's deleted pod", async (test) => {
    const { expect, onTestFinished } = test;
    const topology = await Deployment.create(firstExample(engine), `smoke-${engine}`, { generatesPassword: true });
    onTestFinished(() => topology.delete());
    await withDiagnostics([topology], async () => {
      await topology.apply();
      await topology.ready(START_SECONDS);
      await topology.verified(START_SECONDS);
      await topology.client.start();

      const killed = await underLoad(topology, SIGKILL);
      expect(killed.report.lost).toEqual([]);

      const deleted = await underLoad(topology, POD_DELETED);
      expect(deleted.report.lost).toEqual([]);
      expect(deleted.masters[1]).not.toBe(deleted.masters[0]);
    });
  });
});

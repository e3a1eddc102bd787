import { describe, expect, it, onTestFinished } from 'vitest';
import { GROWTHS, growValues } from '../../support/growing-values.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { diagnose } from './examples/support.js';
import { Deployment, PASSWORD } from './support/deployment.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { statusOf } from './support/status.js';
import { Pending, until } from './support/wait.js';

describe.each(['redis', 'valkey'])('a full cache on %s', (engine) => {
  it('survives growing values, and status names an OOM kill that it cannot survive', async () => {
    const objects = objectsOf(`{ name: cache, profile: cache, memory: 256Mi, engine: ${engine} }`);
    const manifest = RenderedTopology.from(objects as unknown as KubeObject[], engine);
    const topology = await Deployment.create(manifest, `fragmentation-${engine}`);
    onTestFinished(() => topology.delete());
    diagnose(topology);
    const { kubectl } = topology;
    await topology.apply();
    await topology.ready(180);
    const status = () => JSON.parse(statusOf('cache', kubectl, '--json', '--timeout', '30s').text);
    const master = await until('a healthy topology', 60, async () => {
      const { verdict, master } = status();
      return verdict === 'healthy' ? (master as string) : new Pending(verdict);
    });
    // The clients run beside the Sentinel, so that they do not use the server's memory.
    const run = (program: string, args: string[]) =>
      kubectl.exec(master, 'sentinel', [`${engine}-${program}`, '-a', PASSWORD, ...args], { timeout: 180_000 });

    for (const growth of GROWTHS) {
      await run('cli', ['FLUSHALL', 'SYNC']);
      await growValues(run, growth);
      const containers = (await topology.pods()).flatMap(({ status }) => status?.containerStatuses ?? []);
      expect(
        containers.filter(({ restartCount }) => restartCount > 0),
        JSON.stringify(growth),
      ).toEqual([]);
      console.log(`${engine} survived ${JSON.stringify(growth)}`);
    }

    // `maxmemory` does not apply to the memory of a script.
    const script = "local parts = {} for i = 1, 1000 do parts[i] = string.rep('x', 1e6) .. i end";
    await run('cli', ['EVAL', script, '0']).catch(() => {});
    await until('status to name the kill first', 60, async () => {
      const { findings } = status();
      return /OOMKilled/.test(findings[0]?.message) || new Pending(JSON.stringify(findings));
    });
  });
});

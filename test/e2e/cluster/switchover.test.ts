// @module-tag long
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { withDiagnostics } from './support/diagnostics.js';
import { root } from './support/environment.js';
import { type MasterFault, underLoad } from './support/faults.js';
import { startedFixture } from './support/fixture.js';

it('switchover moves the master to the chosen pod without a lost write or a restart, and cli follows it', async () => {
  const topology = await startedFixture('alpine');
  const { name } = topology.manifest;
  const run = async (command: string, ...args: string[]) => {
    const all = [join(root, 'build/main.js'), command, name, '-n', topology.kubectl.namespace, ...args];
    return (await promisify(execFile)(process.execPath, all)).stdout;
  };
  const containers = async () =>
    (await topology.pods()).map(({ metadata, status }) => [metadata.uid, status.containerStatuses?.[0]?.restartCount]);
  const chosen: string[] = [];
  const switchover: MasterFault = {
    name: 'switchover',
    async inject({ metadata }) {
      chosen.push(`${name}-${(Number(metadata.name.at(-1)) + 2) % 3}`);
      await run('switchover', '--to', chosen.at(-1) ?? '');
    },
  };
  await withDiagnostics([topology], async () => {
    await topology.client.start();
    const before = await containers();
    const { report, masters } = await underLoad(topology, switchover, { times: 3, load: { pause: 1 } });
    expect(masters.slice(1)).toEqual(chosen);
    expect(report.lost).toEqual([]);
    expect(await containers()).toEqual(before);
    expect(await run('cli', '--', 'SET', 'greeting', 'hello')).toBe('OK\n');
    expect(await run('cli', '--sentinel', '--', 'SENTINEL', 'CKQUORUM', 'mymaster')).toMatch(/^OK 3 usable/);
  });
});

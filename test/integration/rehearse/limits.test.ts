import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { canEnforceLimits } from '../../support/cgroups.js';
import { closeAfterTest } from '../../support/test-cleanup.js';
import { type Fixture, manifest } from './fixture.js';

async function started(script: string, limits?: Fixture['limits']) {
  const objects = manifest({ scripts: { 'main.sh': script }, limits });
  const rehearsal = await Rehearsal.create(objects, { enforceLimits: true, backoffMs: [60_000] });
  closeAfterTest(rehearsal);
  rehearsal.start(['toy-0']);
  return { rehearsal, container: rehearsal.container('toy-0', 'redis') };
}

describe.skipIf(!canEnforceLimits())('a rehearsal that enforces limits', () => {
  test.each([
    ['32Mi', 'exited with code 137 (OOMKilled)', 1],
    ['256Mi', 'exited with code 0', 0],
  ])('runs a program that needs 64 MiB with a limit of %s: %s', async (memory, exit, oomKills) => {
    const { rehearsal, container } = await started('dd if=/dev/zero of=/dev/null bs=64M count=1', { memory });
    await rehearsal.until(() => !container.running, 'the container still runs');
    expect(container.output()).toContain(exit);
    expect(container.oomKills).toBe(oomKills);
  });

  test('throttles a running container, and removes its cgroup at the end', async () => {
    const { rehearsal, container } = await started('echo busy; while :; do :; done');
    await rehearsal.until(() => container.output().includes('busy'), 'the script has not started');
    const proc = (file: string) => readFileSync(`/proc/${container.processes[0]?.pid}/${file}`, 'utf8');
    const cpuMs = () => Number.parseInt(proc('schedstat'), 10) / 1e6;
    container.resize({ millicores: 20 });
    const [before, startedAt] = [cpuMs(), performance.now()];
    await sleep(2000);
    expect((cpuMs() - before) / (performance.now() - startedAt)).toBeLessThan(0.05);

    const [, controller, path] = /^\d+:(memory|):(.*toy-0\.redis)$/m.exec(proc('cgroup')) ?? [];
    const folder = `/sys/fs/cgroup/${controller}${path}`;
    expect(existsSync(folder)).toBe(true);
    await rehearsal.close();
    expect(existsSync(folder)).toBe(false);
  });
});

import { execFileSync } from 'node:child_process';
import { existsSync, renameSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { differencesBetween, readContents } from '../../support/compare-servers.js';
import { inAgent } from '../topology/support/in-agent.js';
import { untilEvaluated } from '../topology/support/status.js';
import { onVolume } from '../topology/support/volume.js';
import { onOldVolumes, serverOf } from './support.js';

it('volumes of a newer format stay untouched, and status gives the reason', async () => {
  const { rehearsal, fixture } = await onOldVolumes('volumes-1/durable-redis-crashed');
  const markers = { 'cache-0': ['format-2'], 'cache-1': ['format-1', 'format-2'], 'cache-2': ['format-10'] };
  for (const [pod, names] of Object.entries(markers)) {
    for (const name of names) writeFileSync(onVolume(rehearsal, pod, name), '');
  }
  // A starting pod would claim the first volume, and clean up the second.
  writeFileSync(onVolume(rehearsal, 'cache-0', 'owner'), 'owner other/cache-0\n');
  writeFileSync(onVolume(rehearsal, 'cache-1', 'redis/temp-1.rdb'), 'unfinished');
  const volumes = rehearsal.servers.map((pod) => onVolume(rehearsal, pod));
  const files = () => execFileSync('find', [...volumes, '-printf', '%p %s %T@ %C@\n'], { encoding: 'utf8' });
  const before = files();

  rehearsal.start();
  const { verdict, findings } = await untilEvaluated(rehearsal, ({ findings }) =>
    rehearsal.servers.every((pod) => findings.some((one) => one.condition && one.message.includes(pod))),
  );
  expect(verdict).toBe('unhealthy');
  expect(findings[0]).toMatchObject({
    condition: 'VolumeTooNew',
    message: expect.stringMatching(/has format 2, but this release only reads format 1/),
    fix: expect.stringContaining('newer release'),
  });
  for (const step of [['describe'], ['prepare-count'], ['delete', 'covered-in-epoch-2'], ['admit']])
    await expect(inAgent(rehearsal, 'cache-0', 'recover', ...step)).rejects.toThrow('has format 2');
  expect(files()).toBe(before);

  writeFileSync(onVolume(rehearsal, 'cache-0', 'owner'), 'owner default/cache-0\n');
  for (const [pod, names] of Object.entries(markers)) {
    renameSync(onVolume(rehearsal, pod, `${names.at(-1)}`), onVolume(rehearsal, pod, 'format-of-another-tool'));
  }
  const master = await rehearsal.healthy();
  expect(differencesBetween(new Map(fixture.contents), await readContents(serverOf(rehearsal, master)))).toEqual([]);
  expect(rehearsal.servers.filter((pod) => !existsSync(onVolume(rehearsal, pod, 'format-1')))).toEqual([]);
});

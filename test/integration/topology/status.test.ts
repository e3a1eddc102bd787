import { expect, it } from 'vitest';
import type { Evaluation } from '../../../src/cli/status/evaluation.js';
import { evaluationText } from '../../../src/cli/status/table.js';
import { Persistence, Profile } from '../../../src/index.js';
import { runRestoreJob } from '../../../src/programs/backup/restore/job.js';
import { blocksOf } from '../../repository/docs/support/pages.js';
import { untilPhase } from '../../support/feeder-client.js';
import { backupWithKeys, inPlaceOptions, jobOptions } from '../restore/job-options.js';
import { receivingRehearsal } from './support/receiving.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { evaluated, untilEvaluated } from './support/status.js';

const MIB = 2 ** 20;

/** Returns the sorted lines of `status` without names, measured values and padding. */
function layoutOf(status = ''): string[] {
  return status
    .trim()
    .replaceAll(/(cache|demo)(-\d)?/g, 'NAME')
    .replaceAll(/(?<= )(-|[\d.]+(%| [KM]iB| B| s)?)(?=\s|$)/g, 'VALUE')
    .replaceAll(/\(\d+%\)/g, '(SHARE)')
    .replaceAll(/ +/g, ' ')
    .split('\n')
    .sort();
}

/** Replaces the names and measured values of an evaluation with those of the sample in docs/getting-started.md. */
function withSampleValues(evaluation: Evaluation): Evaluation {
  const { servers, sentinels } = evaluation;
  const common = { maxmemory: 166.6 * MIB, keys: 500, maxClients: 10_000, evictionsPerSecond: 0 };
  const replica = { offset: 520_194, behind: 660, lagMs: 1000 };
  const samples = [
    {
      offset: 520_854,
      workload: { ...common, usedMemory: 2.6 * MIB, clients: 14, commandsPerSecond: 291, hitRate: 1 },
    },
    { ...replica, workload: { ...common, usedMemory: 2.5 * MIB, clients: 11, commandsPerSecond: 97 } },
    { ...replica, workload: { ...common, usedMemory: 2.5 * MIB, clients: 11, commandsPerSecond: 95 } },
  ];
  return {
    ...evaluation,
    topology: 'demo',
    master: 'demo-0',
    servers: servers
      .toSorted((one, other) => one.role.localeCompare(other.role))
      .map((server, i) => ({ ...server, ...samples[i], pod: `demo-${i}` })),
    sentinels: sentinels.map((sentinel, i) => ({ ...sentinel, pod: `demo-${i}`, master: 'demo-0', epoch: 1 })),
  };
}

it('derives the status from the agents: healthy, or unhealthy while a replica hangs', { tags: 'quick' }, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const until = (verdict: string) =>
    untilEvaluated(rehearsal, (seen) => seen.verdict === verdict && seen.master === master);
  const healthy = await until('healthy');
  expect(healthy.servers.map(({ role }) => role).sort()).toEqual(['master', 'replica', 'replica']);
  expect(healthy.sentinels.map(({ master }) => master)).toEqual([master, master, master]);
  const documented = blocksOf('docs/getting-started.md').find(({ words }) => words[0] === 'status');
  await expect
    .poll(async () => layoutOf(evaluationText(await evaluated(rehearsal))), { timeout: 30_000 })
    .toEqual(layoutOf(documented?.text));
  await expect
    .poll(async () => `${evaluationText(withSampleValues(await evaluated(rehearsal)))}\n`, { timeout: 30_000 })
    .toBe(documented?.text);

  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  rehearsal.killServer(replica, 'SIGSTOP');
  await until('unhealthy');
  rehearsal.killServer(replica, 'SIGCONT');
  await until('healthy');
});

it('reports an outage if a restored topology loses its data, until it is restored again', {
  tags: 'long',
}, async () => {
  const to = 's3:bucket';
  const backups = { schedule: '0 3 * * *', to, passwordSecret: 'cache-auth' };
  const props = { migrateFrom: undefined, restore: { from: to }, backup: backups, persistence: Persistence.none() };
  const [rehearsal, backup] = await Promise.all([
    receivingRehearsal({ ...props, profile: Profile.CACHE }),
    backupWithKeys(2),
  ]);
  await runRestoreJob(jobOptions(rehearsal, 'latest', backup));
  await Promise.all(rehearsal.pods.map((pod) => rehearsal.crashPod(pod)));
  rehearsal.start();
  await untilPhase(rehearsal, 'receiving');
  const outage = { kind: 'error', message: expect.stringContaining('the topology stays read-only') };
  await expect
    .poll(() => evaluated(rehearsal), { timeout: 30_000 })
    .toMatchObject({ verdict: 'unhealthy', findings: expect.arrayContaining([expect.objectContaining(outage)]) });

  await runRestoreJob(await inPlaceOptions(rehearsal, backup));
  expect(await rehearsal.view.redis(await rehearsal.healthy(), 'DBSIZE')).toBe(2);
});

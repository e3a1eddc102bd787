// @module-tag long

import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { findBackup } from '../../../src/programs/backup/find.js';
import { queryInfo } from '../../../src/redis/client.js';
import { differencesBetween, readContents } from '../../support/compare-servers.js';
import { orSkipped } from '../../support/or-skipped.js';
import { Workload, type WorkloadOptions } from '../../support/workload.js';
import { pastSecond, replicated, startArchive, until } from '../backup/archive-support.js';
import { hasRclone } from '../backup/real-store.js';
import { OWNER } from '../backup/source.js';
import { realStore } from '../backup/store.js';
import { type PlainServer, PROGRAMS, type Program } from '../mover/support/plain-server.js';
import { installed, restored, startServer } from './support.js';

/** The longest of the workload's short TTLs. */
const LONGEST_TTL_MS = 5000;

const WITH_FIELD_TTLS = [installed('redis', '8.0'), installed('valkey', '9.0')].filter((one) => one !== undefined);

async function untilInSync(master: PlainServer, replica: PlainServer): Promise<void> {
  const offset = Number((await queryInfo(master.endpoint)).get('master_repl_offset'));
  await until(async () => {
    const info = await queryInfo(replica.endpoint).catch(() => undefined);
    return info?.get('master_link_status') === 'up' && Number(info.get('slave_repl_offset')) >= offset;
  });
}

/**
 * Archives a workload, and detaches a real replica at a point in time. Once all short TTLs of that time have passed, it
 * restores that point into each target and expects the replica's data.
 */
async function expectSameAsReplica(
  from: Program,
  targets: readonly Program[],
  durationMs: number,
  options: WorkloadOptions,
) {
  const [{ store }, master] = await Promise.all([realStore(), startServer(from)]);
  const startReplica = () => startServer(from, '--replicaof', '127.0.0.1', `${master.port}`);
  const [reference, archived] = await Promise.all([startReplica(), startReplica()]);
  await Promise.all([untilInSync(master, reference), untilInSync(master, archived)]);

  // The archiver takes its dump under load, so the dump holds short TTLs too.
  const workload = new Workload(master.endpoint, options);
  const running = workload.run(Number.POSITIVE_INFINITY);
  const { archive } = await startArchive(
    replicated(() => master, archived),
    store,
  ).finally(() => workload.stop());
  await running;
  await workload.run(durationMs);
  await Promise.all([untilInSync(master, reference), untilInSync(master, archived)]);
  const time = await pastSecond();
  await reference.ask('REPLICAOF', 'NO', 'ONE');
  await Promise.all([sleep(LONGEST_TTL_MS), workload.run(1000)]);
  await archive.stop();

  const expected = await readContents(reference.endpoint);
  expect(workload.succeeded.size).toBeGreaterThan(65);
  expect(expected.size).toBeGreaterThan(200);
  for (const to of targets) {
    const target = await restored(await findBackup(store, { time }, OWNER), to);
    expect(differencesBetween(expected, await readContents(target.endpoint)), `on ${to.name}`).toEqual([]);
  }
}

describe.skipIf(!hasRclone)('a point-in-time restore of a random workload equals a real replica', () => {
  const long = { timeout: 300_000 };

  it.for(PROGRAMS)('from $name on every engine', long, async (from) => {
    // Redis 7.4 cannot replay the form in which Redis 8 replicates HINCRBYFLOAT. translation.test.ts tests that refusal.
    const refusing = PROGRAMS.filter((to) => from.name.startsWith('redis 8.') && to.name.startsWith('redis 7.4.'));
    const others = PROGRAMS.filter((to) => !refusing.includes(to));
    await expectSameAsReplica(from, others, 15_000, { seed: 2 });
    if (refusing.length > 0) await expectSameAsReplica(from, refusing, 15_000, { seed: 2, omits: 'HINCRBYFLOAT' });
  });

  it.for(orSkipped(WITH_FIELD_TTLS, 'Redis 8 or Valkey 9'))(
    'with field TTLs, from $name on every engine that has them',
    long,
    (from) => expectSameAsReplica(from, WITH_FIELD_TTLS, 15_000, { seed: 3, fieldTtls: true }),
  );
});

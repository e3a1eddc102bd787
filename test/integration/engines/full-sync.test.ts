// @module-tag long
// The files of a replica that gets a full sync while clients write.
import { Size } from 'cdk8s';
import { describe, expect, it } from 'vitest';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { OLDEST_DURABLE_VERSION } from '../../../src/contract/engine/engine.js';
import { Profile } from '../../../src/index.js';
import { auditProblems } from '../../support/audit/rehearsal.js';
import { earlierReleases, manifestsOf } from '../../support/earlier-releases.js';
import { orSkipped } from '../../support/or-skipped.js';
import { closeAfterTest } from '../../support/test-cleanup.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { populate, rewrite } from '../topology/support/data.js';
import { acknowledged, switchOver } from '../topology/support/master-terms.js';
import { roll } from '../topology/support/passwords.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { engineOf, searchPathOf } from './support.js';

/** On Valkey 9.1.0, the agents of the affected build remove this directive unless it is in upper case. */
const SECOND_CHANNEL = 'DUAL-CHANNEL-REPLICATION-ENABLED yes';
const LAST_AFFECTED_BUILD = '490e55ef';
/** `backlog` plus `replicas` for a server with 256Mi, from docs/sizing.md. */
const BUFFER_MIB = 60;
const VALKEY_CHART = 'observed';
const DURABLE_PROGRAMS = PROGRAMS.filter((program) => {
  const engine = engineOf(program);
  return engine.isAtLeast(OLDEST_DURABLE_VERSION[engine.kind]);
});
/** Valkey 9.1 adopts the dump of a sync as its file, without the writes that its second channel has buffered. */
const AFFECTED_PROGRAMS = orSkipped(
  PROGRAMS.filter(({ name }) => name.startsWith('valkey 9.1.')),
  'Valkey 9.1',
);

/** Crashes a replica, and writes during its full sync. Then makes that server the master. */
async function promoteAfterSync(rehearsal: Rehearsal, directives: readonly string[] = []) {
  const master = await rehearsal.healthy();
  const synced = rehearsal.servers.find((pod) => pod !== master) as string;
  await populate(rehearsal, master, 5000);
  // The dump then takes at least half a second.
  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'rdb-key-save-delay', '100');
  const writer = rehearsal.writer({ perSecond: 25 });
  await rehearsal.crashPod(synced);
  await acknowledged(rehearsal, writer, 20);
  rehearsal.start([synced], directives);
  await rehearsal.healthy();
  await writer.stop();
  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'rdb-key-save-delay', '0');
  const isWritten = async () => (await rehearsal.view.info(synced, 'persistence')).aof_rewrite_in_progress === '0';
  await rehearsal.until(isWritten, `${synced} has not written its file`);
  await switchOver(rehearsal, master, synced);
  await rehearsal.healthy();
  return { synced, writer };
}

async function restartAll(rehearsal: Rehearsal): Promise<void> {
  await Promise.all(rehearsal.servers.map((pod) => rehearsal.replacePod(pod)));
  await rehearsal.healthy();
}

describe.each(DURABLE_PROGRAMS)('$name', (program) => {
  it.for([Profile.DURABLE, Profile.ASYNC].map((profile) => [profile.values.name, profile] as const))(
    '%s keeps the writes during a full sync, even if that replica becomes the master and all pods restart',
    async ([, profile]) => {
      const props = { engine: engineOf(program), profile };
      const { rehearsal } = await healthyRehearsal(props, { searchPath: searchPathOf(program) });
      const { writer } = await promoteAfterSync(rehearsal);
      expect.soft(await auditProblems(rehearsal)).toEqual([]);
      await restartAll(rehearsal);
      expect((await writer.report()).lost).toBe(0);
    },
  );
});

describe.each(DURABLE_PROGRAMS.filter(({ name }) => name.startsWith('valkey')))('$name', (program) => {
  it.for([
    [0.75, 1],
    [1.25, 2],
  ] as const)(
    "durable syncs a replica while %d times the master's buffer is written, at attempt %d",
    async ([share, attempts]) => {
      const props = { engine: engineOf(program), memory: Size.mebibytes(256) };
      const { rehearsal, master } = await healthyRehearsal(props, { searchPath: searchPathOf(program) });
      const { view, servers } = rehearsal;
      const [synced, other] = servers.filter((pod) => pod !== master) as [string, string];
      const count = async (pod: string, field: string) => Number((await view.info(pod, 'default'))[field]);
      await populate(rehearsal, master, 5000);
      const before = await count(master, 'sync_full');
      await view.redis(master, 'CONFIG', 'SET', 'rdb-key-save-delay', '2000');
      await rehearsal.crashPod(synced);
      rehearsal.start([synced]);
      await rehearsal.until(async () => (await count(master, 'rdb_bgsave_in_progress')) === 1, 'no sync has begun');
      await view.redis(master, 'CONFIG', 'SET', 'rdb-key-save-delay', '0');
      for (let written = 0; written < share * BUFFER_MIB; written++) {
        await view.redis(master, 'EVAL', "redis.call('SET', 'large', string.rep('x', 2 ^ 20))", '0');
        const offset = await count(master, 'master_repl_offset');
        await rehearsal.until(async () => (await count(other, 'master_repl_offset')) >= offset, `${other} lags`);
      }
      await rehearsal.healthy(120_000);
      expect((await count(master, 'sync_full')) - before).toBe(attempts);
      expect(await auditProblems(rehearsal)).toEqual([]);
    },
  );
});

describe.each(AFFECTED_PROGRAMS)('a volume whose file lacks the writes during a full sync, on $name', (program) => {
  async function withHole(objects: KubeObject[]) {
    const rehearsal = await Rehearsal.create(objects, { searchPath: searchPathOf(program) });
    closeAfterTest(rehearsal);
    rehearsal.start(rehearsal.pods, [SECOND_CHANNEL]);
    const { synced, writer } = await promoteAfterSync(rehearsal, [SECOND_CHANNEL]);
    const missing = new RegExp(`^\\d+ items differ in the files of ${synced}:\\n.*found nothing`);
    expect(await auditProblems(rehearsal)).toEqual([expect.stringMatching(missing)]);
    return { rehearsal, writer };
  }

  describe('after an upgrade from the last build with that fault', () => {
    const chartIn = (commit: string) => earlierReleases<KubeObject>(VALKEY_CHART, commit)[0]?.objects ?? [];
    const [earlier, present] = [() => chartIn(LAST_AFFECTED_BUILD), () => manifestsOf<KubeObject>(VALKEY_CHART)];

    it('is healed by a rolling update', { timeout: 600_000 }, async () => {
      const { rehearsal, writer } = await withHole(earlier());
      rehearsal.apply(present());
      await roll(rehearsal);
      expect(await auditProblems(rehearsal)).toEqual([]);
      await restartAll(rehearsal);
      expect((await writer.report()).lost).toBe(0);
    });

    it('loses nothing if all pods restart at once after the documented rewrite', { timeout: 600_000 }, async () => {
      const { rehearsal, writer } = await withHole(earlier());
      for (const pod of rehearsal.servers) await rewrite(rehearsal, pod);
      rehearsal.apply(present());
      await restartAll(rehearsal);
      expect((await writer.report()).lost).toBe(0);
      expect(await auditProblems(rehearsal)).toEqual([]);
    });
  });
});

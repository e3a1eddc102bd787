import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { pinSelector } from '../../../src/cli/restore/pin-selector.js';
import { Auth } from '../../../src/index.js';
import { readCatalog } from '../../../src/programs/backup/find.js';
import { OwnFolder, originOf } from '../../../src/programs/backup/own-folder.js';
import type { Store } from '../../../src/programs/backup/store.js';
import { replicaDumps, runBackup } from '../../../src/programs/backup/take.js';
import { runBackupProgram } from '../restore/program.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { hasRclone } from './real-store.js';
import { backUp, restored, server } from './servers.js';
import { FOLDER, INCARNATION, OWNER, sourceOf } from './source.js';
import { realStore } from './store.js';

/** Starts a server with the shared data set ID, in a cluster whose Services have these addresses. */
async function installation(root: Store, name: string, services: readonly string[]) {
  const source = await server();
  await source.ask('SET', 'cluster', name);
  const origin = await originOf(services);
  const folder = () => new OwnFolder(root, OWNER.namespace, async () => origin);
  const options = { ...OWNER, retention: { last: 1 }, log() {} };
  return {
    source,
    folder,
    job: () => runBackup(replicaDumps(folder().claimFor(sourceOf(source))), root, options),
    /** Returns the name of the cluster whose data `cdkrs restore --backup` finds. */
    async restore(backup: string) {
      const catalog = { ...(await readCatalog(root, OWNER.namespace)), origin };
      return (await restored(root, pinSelector(catalog, { backup }, INCARNATION).selector)).ask('GET', 'cluster');
    },
  };
}

const twoCopies = (root: Store) =>
  Promise.all([
    installation(root, 'original', ['127.0.0.2', '127.0.0.3']),
    installation(root, 'copy', ['127.0.0.2', '127.0.0.4']),
  ]);

const backupsIn = async (root: Store) =>
  (await readCatalog(root, OWNER.namespace)).incarnations.map(({ backups }) => backups.map(({ name }) => name));

describe.skipIf(!hasRclone)('two copies of the volumes, with the same name and namespace (rclone)', () => {
  test("neither prune nor restore each other's backups", async () => {
    const { real, store } = await realStore();
    const [original, copy] = await twoCopies(store);
    // A folder of an earlier release has no origin.
    await backUp(original.source, store);
    await original.job();
    const [own] = await backupsIn(store);
    expect(own).toHaveLength(1);
    for (let run = 0; run < 2; run++) await copy.job();
    expect(await backupsIn(store)).toEqual([own, [expect.any(String)]]);
    expect([await original.restore('2'), await copy.restore('2')]).toEqual(['original', 'copy']);
    await expect(restored(store)).rejects.toThrow('Several data sets');

    const id = await copy.folder().find(INCARNATION);
    rmSync(join(real.folder, FOLDER), { recursive: true });
    expect(await copy.job()).toMatchObject({ incarnation: id });
  });

  test('agree on one folder each after they claim the first folder at the same moment', async () => {
    const { store } = await realStore();
    const copies = await twoCopies(store);
    await Promise.all(copies.map(({ folder }) => folder().claim(INCARNATION)));
    const ids = await Promise.all(copies.map(({ folder }) => folder().claim(INCARNATION)));
    expect(ids.toSorted()).toEqual([INCARNATION, expect.stringMatching(/^aaaa1111-copy-[0-9a-f]{8}$/)]);
  });

  test('get separate folders from the backup program', { tags: 'long' }, async () => {
    const [{ real }, { rehearsal }] = await Promise.all([
      realStore(),
      healthyRehearsal({
        auth: Auth.none(),
        allowInsecureAuth: true,
        backup: { schedule: '0 3 * * *', to: 's3:bucket' },
      }),
    ]);
    const bucket = { RCLONE_SOCKET: real.socket, FOLDER: 's3:bucket/cache', KEEP: '1' };
    for (const ORIGIN_SERVICES of ['127.0.0.2,127.0.0.3', '127.0.0.4,127.0.0.5', '127.0.0.4,127.0.0.5'])
      await runBackupProgram(rehearsal, 'take', { ...bucket, ORIGIN_SERVICES });
    const dumps = readdirSync(real.folder, { recursive: true, encoding: 'utf8' }).filter((file) =>
      file.endsWith('.rdb'),
    );
    expect(dumps.map((file) => file.includes('-copy-')).sort()).toEqual([false, true]);
  });
});

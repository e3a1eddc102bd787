import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findBackup, readCatalog } from '../../../src/programs/backup/find.js';
import { loadIntoScratchServer } from '../../../src/programs/backup/restore/load.js';
import { type BucketFixture, fixturesOf, unpack } from '../../fixtures/fixture.js';
import { differencesBetween, readContents } from '../../support/compare-servers.js';
import { hasRclone } from '../backup/real-store.js';
import { backUp, server } from '../backup/servers.js';
import { OWNER } from '../backup/source.js';
import { realStore } from '../backup/store.js';
import { programFor } from './support.js';

test.skipIf(!hasRclone).each(fixturesOf('buckets'))(
  'every recorded state of %s is restored, and new backups continue its folder (rclone)',
  async (name) => {
    const fixture = unpack<BucketFixture>(name);
    const target = await server(programFor(fixture));
    const { real, store } = await realStore();
    renameSync(join(fixture.folder, 'cache'), join(real.folder, 'cache'));
    const { incarnations } = await readCatalog(store, OWNER.namespace);
    expect(incarnations).toMatchObject([
      { backups: [{ sequence: 2 }, { sequence: 1 }], invalid: [], windows: [{}], flushes: [{ command: 'FLUSHDB' }] },
    ]);

    expect(fixture.points).toHaveLength(7);
    for (const { selector, contents } of fixture.points) {
      await loadIntoScratchServer(await findBackup(store, selector, OWNER), target.endpoint);
      const differences = differencesBetween(new Map(contents), await readContents(target.endpoint));
      expect(differences, JSON.stringify(selector)).toEqual([]);
    }
    expect(await backUp(target, store)).toMatchObject({ sequence: 3 });
  },
);

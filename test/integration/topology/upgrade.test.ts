// @module-tag long

import { expect, it } from 'vitest';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { earlierReleases, manifestsOf } from '../../support/earlier-releases.js';
import { closeAfterTest } from '../../support/test-cleanup.js';
import { acknowledged, masterTerms } from './support/master-terms.js';
import { roll } from './support/passwords.js';

const present = manifestsOf<KubeObject>('production');

it.for(earlierReleases<KubeObject>('production'))(
  'an upgrade from $name and its rollback lose no write',
  { timeout: 240_000 },
  async ({ objects: earlier }, { skip }) => {
    skip(earlier.length === 0, 'git does not know that release');
    const rehearsal = await Rehearsal.create(earlier);
    closeAfterTest(rehearsal);
    rehearsal.start();
    await rehearsal.healthy();
    const writer = rehearsal.writer({ confirm: true });
    const become = async (objects: KubeObject[]) => {
      await acknowledged(rehearsal, writer, 50);
      rehearsal.apply(objects);
      // Agents of both versions run together until the last pod is replaced.
      await roll(rehearsal);
      const verified = await rehearsal.verify();
      expect(verified?.code, verified?.output).toBe(0);
      await acknowledged(rehearsal, writer, 50);
    };

    // The first server is the master, and is replaced last.
    await become(present);
    expect(masterTerms(writer.acks)).toEqual(['production-0', expect.any(String)]);
    await become(earlier);
    // This time another server was master, and it may have switched over to the first.
    expect(masterTerms(writer.acks).length).toBeLessThanOrEqual(4);
    const { lost, gapMs } = await writer.report();
    expect(lost).toBe(0);
    // Every change of master must be a switchover. A failover would cause a longer gap.
    expect(gapMs).toBeLessThan(3000);
  },
);

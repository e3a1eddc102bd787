// @module-tag slow
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { acknowledged, masterTerms } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** Several times `downAfter`. */
const PAUSE_MS = 14_000;

it.for(['ASYNC', 'DURABLE'] as const)(
  'keeps the master and its writes while all replicas are paused (%s)',
  async (profile) => {
    const { rehearsal, master } = await healthyRehearsal({ profile: Profile[profile] });
    const writer = rehearsal.writer({ writers: 2, perSecond: 20 });
    await acknowledged(rehearsal, writer, 40);
    for (const replica of rehearsal.servers.filter((pod) => pod !== master))
      await rehearsal.view.redis(replica, 'CLIENT', 'PAUSE', `${PAUSE_MS}`, 'WRITE');
    await sleep(PAUSE_MS);
    await acknowledged(rehearsal, writer, 40);
    expect(await writer.report()).toMatchObject({ lost: 0 });
    expect(masterTerms(writer.acks)).toEqual([master]);
  },
);

// @module-tag long
import { expect, it } from 'vitest';
import { pastSecond, startArchive, stopAfterWrite } from '../backup/archive-support.js';
import { hasRclone } from '../backup/real-store.js';
import { restored } from '../backup/servers.js';
import { realStore } from '../backup/store.js';
import { backedUpRehearsal } from './support/backed-up.js';

it.skipIf(!hasRclone)(
  'writes are archived without a gap through a failover and a rolling restart (rclone)',
  { timeout: 180_000 },
  async () => {
    const { store } = await realStore();
    const { rehearsal, master: first, source } = await backedUpRehearsal();
    const { archive, events } = await startArchive(source, store, { incarnation: await source.incarnation() });
    const known: { time: string; total: string }[] = [];
    const write = async (master: string) => {
      for (let index = 0; index < 20; index++) await rehearsal.view.redis(master, 'INCR', 'total');
      known.push({ time: await pastSecond(), total: `${20 * (known.length + 1)}` });
    };
    await write(first);
    rehearsal.killServer(first);
    await rehearsal.masterOtherThan(first);
    // The new master refuses writes until a replica has connected.
    await write(await rehearsal.healthy());
    // A StatefulSet replaces its pods in this order.
    for (const pod of rehearsal.servers.toReversed()) {
      await rehearsal.replacePod(pod);
      await write(await rehearsal.healthy());
    }
    await stopAfterWrite(archive, async () => rehearsal.view.redis(await rehearsal.healthy(), 'INCR', 'total'));
    expect(events.map(({ event }) => event)).not.toContain('gap');
    for (const { time, total } of known) {
      expect([time, await (await restored(store, { time })).ask('GET', 'total')]).toEqual([time, total]);
    }
  },
);

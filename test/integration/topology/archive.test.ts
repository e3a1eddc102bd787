// @module-tag long
import { expect, it, onTestFinished } from 'vitest';
import { whereaboutsOf } from '../../../src/cli/rehearse/view.js';
import { Archive } from '../../../src/programs/backup/archive/archive.js';
import { Side } from '../../../src/programs/mover/side.js';
import { pastSecond, restored, until } from '../backup/archive-support.js';
import { hasRclone } from '../backup/real-store.js';
import { realStore } from '../backup/store.js';
import { healthyRehearsal } from './support/rehearsed.js';

it.skipIf(!hasRclone)(
  'what is written is carried off without a gap through a failover and a rolling restart (rclone)',
  { timeout: 180_000 },
  async () => {
    const { store } = await realStore();
    const { rehearsal, master: first } = await healthyRehearsal();
    const { masterName, sentinels, server } = whereaboutsOf(rehearsal.sites, 1000);
    const login = () => ({ password: server('', 0).password });
    const side = new Side({ name: 'the topology', masterName, sentinels: sentinels(), login });
    const said: string[] = [];
    const archive = new Archive('cache', side, store, ({ message }) => said.push(message));
    onTestFinished(() => void archive.stop());
    void archive.run();
    await until(() => archive.state.isReady);
    const known: { moment: string; total: string }[] = [];
    const write = async (master: string) => {
      for (let time = 0; time < 20; time++) await rehearsal.view.redis(master, 'INCR', 'total');
      known.push({ moment: await pastSecond(), total: `${20 * (known.length + 1)}` });
    };
    await write(first);
    rehearsal.killServer(first);
    await write(await rehearsal.masterOtherThan(first));
    await rehearsal.healthy();
    // As a StatefulSet does.
    for (const pod of rehearsal.servers.toReversed()) {
      await rehearsal.replacePod(pod);
      await write(await rehearsal.healthy());
    }
    await archive.stop();
    expect(said.join('\n')).not.toContain('gap');
    for (const { moment, total } of known) {
      expect([moment, await (await restored(store, moment)).ask('GET', 'total')]).toEqual([moment, total]);
    }
  },
);

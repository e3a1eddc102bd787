import { expect, it } from 'vitest';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { replicaDumps, takeBackup } from '../../../src/programs/backup/take.js';
import { query } from '../../../src/redis/client.js';
import { until } from '../backup/archive-support.js';
import { hasRclone } from '../backup/real-store.js';
import { restored } from '../backup/servers.js';
import { OWNER } from '../backup/source.js';
import { realStore } from '../backup/store.js';
import { backedUpRehearsal } from './support/backed-up.js';

async function backsUpWithoutWriting(auth?: Auth): Promise<void> {
  const [{ store }, { rehearsal, master, source }] = await Promise.all([
    realStore(),
    backedUpRehearsal({ auth, verification: {} }),
  ]);
  await rehearsal.view.redis(master, 'SET', 'key', 'value');
  const replicas = rehearsal.servers.filter((pod) => pod !== master);
  for (const pod of replicas) await until(async () => (await rehearsal.view.redis(pod, 'GET', 'key')) === 'value');
  const { incarnation } = await takeBackup(replicaDumps(source), store, OWNER);
  expect(await (await restored(store, { incarnation })).ask('GET', 'key')).toBe('value');
  const endpoint = await source.master();
  for (const command of [['FLUSHALL'], ['CONFIG', 'GET', 'masterauth'], ['ACL', 'LIST']]) {
    await expect(query(endpoint, ...command)).rejects.toThrow('NOPERM');
  }
  await expect(query({ ...endpoint, user: undefined }, 'PING')).rejects.toThrow('WRONGPASS');
}

it.skipIf(!hasRclone)("the backup user's password takes backups and nothing else (rclone)", () =>
  backsUpWithoutWriting(),
);

it.skipIf(!hasRclone)(
  'the backup user also works next to the ACL users of applications (rclone)',
  { tags: 'long' },
  () => backsUpWithoutWriting(Auth.fromSecret(undefined, { users: [{ name: 'shop' }] })),
);

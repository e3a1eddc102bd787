import { setTimeout as sleep } from 'node:timers/promises';
import { findBackup, restoreBackup } from '../../../src/programs/backup/restore.js';
import type { Store } from '../../../src/programs/backup/store.js';
import type { PlainServer } from '../mover/support/plain-server.js';
import { server, sideOf } from './servers.js';

export async function until(isSo: () => Promise<boolean> | boolean): Promise<void> {
  const end = performance.now() + 45_000;
  while (!(await isSo())) {
    if (performance.now() > end) throw new Error(`it does not come to pass: ${isSo}`);
    await sleep(50);
  }
}

/** A master, and replicas in step. */
export async function servers(replicas: number): Promise<PlainServer[]> {
  const all = await Promise.all(Array.from({ length: replicas + 1 }, () => server()));
  const [master, ...others] = all as [PlainServer, ...PlainServer[]];
  for (const one of others) await one.ask('REPLICAOF', '127.0.0.1', `${master.port}`);
  await until(async () => String(await master.ask('INFO', 'replication')).split('state=online').length > replicas);
  return all;
}

/** The last second in which nothing more will be written. */
export async function pastSecond(): Promise<string> {
  const now = Date.now();
  await sleep(1050 - (now % 1000));
  return new Date(now).toISOString().replace(/\.\d+Z$/, 'Z');
}

export async function restored(store: Store, moment: string): Promise<PlainServer> {
  const target = await server();
  await restoreBackup(sideOf(target), store, await findBackup(store, moment));
  return target;
}

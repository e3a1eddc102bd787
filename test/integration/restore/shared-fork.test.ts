import { expect, it, onTestFinished } from 'vitest';
import { type Loadable, loadBackup } from '../../../src/programs/backup/restore/load.js';
import { FeedServer } from '../../../src/programs/replication/feed-server.js';
import { queryInfo } from '../../../src/redis/client.js';
import { backupOf, DEFAULT_PROGRAM, startServer, withSegment } from './support.js';

const NO_DELAY = ['repl-diskless-sync-delay', '0'];

/** Starts a head and two replicas without append-only files. */
async function startChain() {
  const feed = await FeedServer.listen({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => feed.close());
  const replicaOf = ({ port }: { port: number }) => startServer(DEFAULT_PROGRAM, '--replicaof', `127.0.0.1 ${port}`);
  const head = await replicaOf(feed);
  const replicas = await Promise.all([head, head].map(replicaOf));
  const servers = [head, ...replicas].map(({ endpoint }) => endpoint);
  const load = (backup: Loadable) =>
    loadBackup(backup, { servers, allowFunctions: false, connect: () => feed.accept() });
  return { head, load };
}

it('syncs both replicas with one fork, and removes the sync delay afterwards', async () => {
  const [{ head, load }, backup] = await Promise.all([startChain(), startServer().then(backupOf)]);
  await load(backup);
  expect((await queryInfo(head.endpoint)).get('total_forks')).toBe('1');
  expect(await head.ask('CONFIG', 'GET', 'repl-diskless-sync-delay')).toEqual(NO_DELAY);
});

it('removes the sync delay after a refused backup', async () => {
  const [{ head, load }, backup] = await Promise.all([startChain(), startServer().then(backupOf)]);
  await expect(load(withSegment(backup, Buffer.from('*1\r\n')))).rejects.toThrow('is invalid');
  expect(await head.ask('CONFIG', 'GET', 'repl-diskless-sync-delay')).toEqual(NO_DELAY);
});

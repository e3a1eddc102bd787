import { query } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { FeedServer } from '../../replication/feed-server.js';
import { LinkClosed } from '../../replication/replica-link.js';
import { retry } from '../../runtime/retry.js';
import { BadBackup } from './bad-backup.js';
import { type Loadable, type LoadResult, loadBackup } from './load.js';

const LOOPBACK = '127.0.0.1';
const START_TIMEOUT_MS = 60_000;
/**
 * The `repl-timeout` of the restore test's disposable server. It is so high that a slow download never times out. The
 * test can therefore treat a closed replication link as a sign that the server has exited.
 */
const REPLICATION_TIMEOUT_SECONDS = 24 * 3600;

/**
 * Restores a backup into a disposable server on this host, in the same way as into a topology. This replaces the
 * server's data.
 * @param allowFunctions whether archived commands may load Redis functions. True by default, because this server holds
 *   no credentials and has no clients.
 * @throws BadBackup - if the backup cannot be restored
 * @throws Error - if the test failed for a reason other than the backup
 */
export async function loadIntoScratchServer(
  backup: Loadable,
  server: Endpoint,
  allowFunctions = true,
): Promise<LoadResult> {
  const configure = () => query(server, 'CONFIG', 'SET', 'repl-timeout', String(REPLICATION_TIMEOUT_SECONDS));
  await retry(configure, { delayMs: 200, timeoutMs: START_TIMEOUT_MS });
  const feed = await FeedServer.listen({ host: LOOPBACK, port: 0, password: server.password });
  const connect = async () => {
    await query(server, 'REPLICAOF', LOOPBACK, String(feed.port));
    return feed.accept(AbortSignal.timeout(START_TIMEOUT_MS));
  };
  try {
    const loaded = await loadBackup(backup, { servers: [server], connect, allowFunctions });
    await query(server, 'REPLICAOF', 'NO', 'ONE');
    return loaded;
  } catch (error) {
    if (!(error instanceof LinkClosed)) throw error;
    throw new BadBackup("The server exited while it loaded the backup. See the log of the container 'server'.");
  } finally {
    feed.close();
  }
}

import { expect, it, onTestFinished, vi } from 'vitest';
import { FeedServer, newReplicationId } from '../../../src/programs/replication/feed-server.js';
import { emptyDump } from '../../../src/programs/replication/rdb/format.js';
import { verifyCopy } from '../../../src/programs/replication/receiving-topology.js';
import { startServer } from './support.js';

it('reports a server that has not caught up as a wait, not as a failure', async () => {
  const server = await startServer();
  const feed = await FeedServer.listen({ port: 0, host: '127.0.0.1' });
  onTestFinished(() => feed.close());
  await server.ask('REPLICAOF', '127.0.0.1', `${feed.port}`);
  const link = await feed.accept();
  const replicationId = newReplicationId();
  await link.fullSync({ replicationId, offset: 0 }, emptyDump());

  const abort = new AbortController();
  const onWait = vi.fn(() => abort.abort());
  const expected = { position: { replicationId, offset: link.offset + 1_000_000 }, errors: 0 };
  await expect(verifyCopy([server.endpoint], expected, { signal: abort.signal, onWait })).rejects.toThrow('aborted');
  expect(onWait).toHaveBeenCalledWith('Waiting for server 0: it has not applied all commands');
});

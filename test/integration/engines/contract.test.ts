// @module-tag long
// The engine contract: each behaviour of Redis or Valkey on which a guarantee rests. It needs only the server program, so
// it can check any version or fork: ENGINES=/path/to/redis-server npm test -- --mode long engines/contract
import { describe, expect, it } from 'vitest';
import { OLDEST_DURABLE_VERSION, OLDEST_VERSION } from '../../../src/contract/engine/engine.js';
import { testHello } from '../../../src/programs/agent/requirements/hello.js';
import { HELLO_INTERVAL_MS } from '../../../src/programs/agent/requirements/requirements.js';
import { viewOf } from '../../../src/redis/sentinel.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { barePair, bareSentinel, bareServer, clientOf, engineOf, SOON, untilInfo } from './support.js';

const SYNCED_AOF = ['--appendonly', 'yes', '--appendfsync', 'always'];

describe.each(PROGRAMS)('$name', (program) => {
  const engine = engineOf(program);

  it('WAIT counts only replicas that have applied the last write or message (durable)', async () => {
    const { replica, client } = await barePair(program);
    for (const command of ['SET', 'PUBLISH', 'SPUBLISH']) {
      await replica.ask('CLIENT', 'PAUSE', '60000', 'WRITE');
      await client.ask(command, 'key', 'second');
      expect(await client.ask('WAIT', '1', '100')).toBe(0);
      await replica.ask('CLIENT', 'UNPAUSE');
      expect(await client.ask('WAIT', '1', '0')).toBe(1);
    }
  });

  if (engine.isAtLeast(OLDEST_VERSION[engine.kind])) {
    it('WAITAOF counts only replicas that have the write on disk (durable)', async () => {
      const { replica, client } = await barePair(program);
      expect(await client.ask('WAITAOF', '0', '1', '100')).toEqual([0, 0]);
      await replica.ask('CONFIG', 'SET', 'appendonly', 'yes', 'appendfsync', 'always');
      await client.ask('SET', 'key', 'second');
      expect(await client.ask('WAITAOF', '0', '1', '0')).toEqual([0, 1]);
    });

    it('WAITAOF completes after SPUBLISH in exactly the versions that the durable profile accepts', async () => {
      const { client } = await barePair(program, ...SYNCED_AOF);
      await client.ask('WAITAOF', '0', '1', '0');
      await client.ask('SPUBLISH', 'channel', 'message');
      const isAccepted = engine.isAtLeast(OLDEST_DURABLE_VERSION[engine.kind]);
      expect(await client.ask('WAITAOF', '0', '1', '3000')).toEqual([0, isAccepted ? 1 : 0]);
    });
  }

  it('a replica exits instead of confirming a command that it rejects (upgrades)', async () => {
    const config = ['--propagation-error-behavior', 'panic-on-replicas', '--crash-log-enabled', 'no'];
    const { master, client } = await barePair(program, ...config, '--rename-command', 'APPEND', 'OTHER');
    await client.ask('APPEND', 'key', 'more');
    expect(await client.ask('WAIT', '1', '200')).toBe(0);
    await untilInfo(master, 'connected_slaves:0');
  });

  it('a replica without a master refuses reads, writes and replicas (no wipe by an empty server)', async () => {
    const server = await bareServer(program, '--replicaof', '127.0.0.1 1');
    await expect(server.ask('SET', 'key', 'value')).rejects.toThrow('READONLY');
    await expect(server.ask('PSYNC', '?', '-1')).rejects.toThrow('NOMASTERLINK');
    await server.ask('CONFIG', 'SET', 'replica-serve-stale-data', 'no');
    await expect(server.ask('GET', 'key')).rejects.toThrow('MASTERDOWN');
    expect(await server.ask('INFO')).toContain('repl_backlog_active:0');
  });

  it('CLIENT PAUSE holds writes, and a demotion then rejects them (switchovers)', async () => {
    const { master, client } = await barePair(program);
    await master.ask('CLIENT', 'PAUSE', '60000', 'WRITE');
    const write = client.send(['SET', 'key', 'second']);
    await untilInfo(master, 'blocked_clients:1');
    await master.ask('REPLICAOF', '127.0.0.1', '1');
    await master.ask('CLIENT', 'UNPAUSE');
    expect((await write).kind).not.toBe('reply');
    expect(await master.ask('GET', 'key')).toBe('first');
  });

  it('deleting its user disconnects a replica, and the master then refuses writes (epochs)', async () => {
    const master = await bareServer(program, '--min-replicas-to-write', '1');
    await master.ask('ACL', 'SETUSER', 'epoch', 'on', '>secret', '+ping', '+psync', '+replconf');
    await bareServer(
      program,
      '--replicaof',
      `127.0.0.1 ${master.port}`,
      '--masteruser',
      'epoch',
      '--masterauth',
      'secret',
    );
    await expect.poll(() => master.ask('SET', 'key', 'first'), SOON).toBe('OK');
    await master.ask('ACL', 'DELUSER', 'epoch');
    await untilInfo(master, 'connected_slaves:0');
    await expect(master.ask('SET', 'key', 'second')).rejects.toThrow('NOREPLICAS');
  });

  it('a promotion changes the replication ID, and continues the offsets (elections)', async () => {
    const client = clientOf((await barePair(program)).replica.endpoint);
    const before = await client.info('replication');
    await client.ask('REPLICAOF', 'NO', 'ONE');
    const after = await client.info('replication');
    expect(after.get('master_replid')).not.toBe(before.get('master_replid'));
    expect(after.get('master_replid2')).toBe(before.get('master_replid'));
    expect(Number(after.get('master_repl_offset'))).toBeGreaterThanOrEqual(Number(before.get('master_repl_offset')));
  });

  it("a Sentinel adopts the master in an agent's hello message only with a newer epoch (announcements)", async () => {
    const { master, replica } = await barePair(program);
    const { client, peer } = await bareSentinel(program, master, replica);
    const announce = async ({ port }: typeof master, epoch: number) => {
      const message = [peer.host, peer.port, peer.id, epoch, 'mymaster', '127.0.0.1', port, epoch].join(',');
      await client.ask('PUBLISH', '__sentinel__:hello', message);
      const view = viewOf(await client.ask('SENTINEL', 'MASTER', 'mymaster'));
      return { port: view.master.port, epoch: view.configEpoch };
    };
    // An agent announces its server at once, before the Sentinel has noticed the promotion.
    await replica.ask('REPLICAOF', 'NO', 'ONE');
    expect(await announce(replica, 2)).toEqual({ port: replica.port, epoch: 2 });
    expect(await announce(master, 1)).toEqual({ port: replica.port, epoch: 2 });
    expect(await announce(master, 3)).toEqual({ port: master.port, epoch: 3 });
  });

  it("the agent's test of hello messages detects their effect, and changes nothing (HelloIgnored)", async () => {
    const { master, replica } = await barePair(program);
    const { client, peer, savedState } = await bareSentinel(program, master, replica);
    const before = savedState();
    const result = (change = (word: string) => word) =>
      testHello((command) => client.send(command.map(change)), 'mymaster', [peer.id]);
    // Each attempt resets the age of the peer's last message, and the result is inconclusive until that age is 50 ms.
    const likeTheAgent = { ...SOON, interval: HELLO_INTERVAL_MS };
    await expect.poll(() => result(), likeTheAgent).toEqual({ isAccepted: true });
    // A Sentinel silently drops a message about an unknown master.
    const misspell = (word: string) => word.replace(',mymaster,', ',unknown,');
    await expect.poll(() => result(misspell), likeTheAgent).toMatchObject({ isAccepted: false });
    expect(savedState()).toEqual(before);
  });

  it('a replica resumes from its snapshot, but never from its append-only file (restarts)', async () => {
    for (const [config, fullSyncs] of [
      [['--save', '900 1'], '1'],
      [SYNCED_AOF, '2'],
    ] as const) {
      const { replica, client } = await barePair(program, ...config);
      await untilInfo(replica, 'aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0');
      await replica.end('SIGTERM');
      await client.ask('SET', 'key', 'second');
      await replica.start();
      await expect.poll(() => replica.ask('GET', 'key'), SOON).toBe('second');
      expect((await client.info('stats')).get('sync_full')).toBe(fullSyncs);
    }
  });
});

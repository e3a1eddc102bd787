import { existsSync, mkdirSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { newLocalUser, RoleChanger } from '../../../src/programs/agent/election/role-changer.js';
import type { Engines } from '../../../src/programs/agent/loop/engines.js';
import { Executor } from '../../../src/programs/agent/loop/executor.js';
import { STAMP_CHANGES } from '../../../src/programs/agent/replication/decide/maintenance.js';
import { SentinelOrders } from '../../../src/programs/agent/sentinel/sentinel-orders.js';
import type { Order } from '../../../src/programs/agent/state/orders.js';
import { readManifest } from '../../../src/programs/agent/storage/append-only.js';
import { checkIncrements } from '../../../src/programs/agent/storage/increments.js';
import { VolumeFacts } from '../../../src/programs/agent/storage/volume-writes.js';
import { type EngineServer, hasEngine, startServer } from '../../support/agent/engine.js';
import { startPolling } from '../../support/agent/polling.js';
import { testContext } from '../../support/agent/test-context.js';
import { until } from '../../support/agent/wait.js';

const NOBODY = '127.0.0.99';
const START = { do: 'start-server' } as const;

/** Creates an Actor that talks to real servers. Orders to start or kill an engine are only recorded. */
function acting(hosts: readonly string[], askEveryMs = 20) {
  const context = testContext(hosts);
  const { transport, peers, results } = startPolling(context, { own: askEveryMs });
  const begun: string[] = [];
  const engines = {
    startServer: async (order: Order) => void begun.push(order.do),
    startSentinel: async (order: Order) => void begun.push(order.do),
    killServer: () => void begun.push('end-server'),
  } as unknown as Engines;
  const orders = new SentinelOrders(context, transport.sentinels, peers.sentinels, 'agent');
  const facts = new VolumeFacts(context.settings.dataDir);
  const expire = (server: string) => peers.expireServer(server);
  const roles = new RoleChanger(context, () => ({ epoch: 1 }));
  const actor = new Executor(
    context,
    transport.servers,
    orders,
    engines,
    facts,
    results,
    roles,
    async () => {},
    expire,
    { request: async () => {} },
    { beforeDiscard: async () => {}, beforeImport: async () => {} },
    (writeStamp) => writeStamp(),
  );
  const ended = async (number: number) => {
    await until(() => results.map.has(number), `order ${number} ends`);
    return results.map.get(number);
  };
  const seen = () => peers.servers.get(context.plan.me);
  return { context, actor, ended, begun, seen };
}

describe('orders to the local server', () => {
  it('set the replica priority', async () => {
    const server = await startServer();
    const { actor } = acting([server.host]);
    const has = (setting: string, value: string) =>
      until(
        async () => String(await server.redis('CONFIG', 'GET', setting)) === `${setting},${value}`,
        `${setting} is ${value}`,
      );
    actor.execute({ do: 'set-priority', value: 42 });
    await has('replica-priority', '42');
  });

  it('detect that a host is reachable even if its port is closed', async () => {
    const server = await startServer({});
    const { actor, ended } = acting([server.host]);
    actor.execute({ do: 'probe', machine: NOBODY, number: 1 });
    expect(await ended(1)).toBe('done');
  });

  it('pause writes, and unpause them while a stamp is blocked', async () => {
    const server = await startServer();
    const { actor, ended } = acting([server.host]);
    const waiting = async () =>
      Number(/blocked_clients:(\d+)/.exec(String(await server.redis('INFO', 'clients')))?.[1] ?? Number.NaN);
    actor.execute({ do: 'pause', ms: 60_000, drains: false, number: 1 });
    expect(await ended(1)).toBe('done');
    actor.execute({ do: 'stamp', epoch: 3, offset: 100 });
    await until(async () => (await waiting()) > 0, 'the stamp waits');
    actor.execute({ do: 'unpause' });
    await until(async () => (await waiting()) === 0, 'the stamp is written');
  });

  it("poll the server's role immediately after changing it", async () => {
    const server = await startServer();
    const { actor, seen, context } = acting([server.host], 60_000);
    await server.redis('ACL', 'SETUSER', ...newLocalUser(context.settings.passwordsDir).split(' ').slice(1));
    await until(() => seen()?.info?.role === 'master', 'master');
    actor.execute({
      do: 'set-role',
      role: { kind: 'follower', epoch: 2, master: 1 },
      master: NOBODY,
      wasMaster: false,
      number: 1,
    });
    await until(() => seen()?.info?.role === 'replica', 'a replica');
    expect(seen()?.info?.master).toBe(NOBODY);
  });
});

describe.each(['redis', 'valkey'])('the position stamp on %s', (engine) => {
  const AOF = ['--appendonly', 'yes', '--appendfsync', 'always'];

  /** Starts a server with an AOF, and returns helpers that write stamps. */
  async function stamping() {
    const server = await startServer({ engine }, ...AOF);
    const { actor } = acting([server.host]);
    const folder = join(server.dir, 'appendonlydir');
    const order = (epoch: number, offset: number) => actor.execute({ do: 'stamp', epoch, offset, id: 'own' });
    const stamp = async (epoch: number, offset: number) => {
      order(epoch, offset);
      await until(async () => {
        const position = await positionIn(folder);
        return position?.epoch === epoch && position.offset === offset;
      }, `the stamp ${epoch}/${offset} is in the file`);
    };
    const told = async (section: string) => String(await server.redis('INFO', section));
    return { server, order, stamp, told };
  }

  async function positionIn(folder: string) {
    const files = await readManifest(folder);
    return files && (await checkIncrements(folder, files.increments, 'own')).position;
  }

  it.skipIf(!hasEngine(engine))('is written to the AOF and leaves no key behind', async () => {
    const { server, stamp, told } = await stamping();
    await stamp(3, 100);
    await stamp(3, 200);
    // The stamp must also work on a new connection.
    await server.redis('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    await stamp(4, 300);
    expect(await told('keyspace')).not.toContain('db');
  });

  it.skipIf(!hasEngine(engine))('adds exactly STAMP_CHANGES to the count of unsaved changes', async () => {
    const { stamp, told } = await stamping();
    await stamp(3, 100);
    const changes = async () => Number(/rdb_changes_since_last_save:(\d+)/.exec(await told('persistence'))?.[1]);
    const before = await changes();
    await stamp(3, 200);
    expect((await changes()) - before).toBe(STAMP_CHANGES);
  });

  it.skipIf(!hasEngine(engine))('is rejected atomically when maxmemory is reached', async () => {
    const { server, order, stamp, told } = await stamping();
    await stamp(3, 100);
    await server.redis('CONFIG', 'SET', 'maxmemory', '1000');
    order(3, 200);
    await until(async () => (await told('errorstats')).includes('errorstat_EXECABORT'), 'it is refused');
    expect(await told('keyspace')).not.toContain('db');
    await server.redis('CONFIG', 'SET', 'maxmemory', '0');
    await stamp(3, 300);
  });
});

describe('the result of an order', () => {
  it.each([
    ['is "done" if the server executed it', async (server: EngineServer) => server.host, 'done'],
    ['is "refused" if the port is closed, because it was certainly not executed', async () => NOBODY, 'refused'],
    [
      'is "failed" if there is no reply, because it may still be executed',
      async (server: EngineServer) => {
        server.process.kill('SIGSTOP');
        return server.host;
      },
      'failed',
    ],
    [
      'is "refused" if the password is rejected',
      async (server: EngineServer) => {
        await server.redis('ACL', 'SETUSER', 'agent', 'resetpass', '>another');
        return server.host;
      },
      'refused',
    ],
  ])('%s', async (_, prepare, result) => {
    const { actor, ended } = acting([await prepare(await startServer())]);
    actor.execute({ do: 'unpause', number: 3 });
    expect(await ended(3)).toBe(result);
  });
});

describe('file-based orders', () => {
  it('run in sequence, so a marker file exists before the server starts', async () => {
    const server = await startServer();
    const { actor, context, begun } = acting([server.host]);
    const fact = join(context.settings.dataDir, 'redis.incomplete');
    let there: boolean | undefined;
    const push = begun.push.bind(begun);
    begun.push = (...words) => {
      there = existsSync(fact);
      return push(...words);
    };
    actor.execute({ do: 'set-fact', fact: 'incomplete', holds: true });
    actor.execute(START);
    await until(() => begun.length > 0, 'started');
    expect(there).toBe(true);
    actor.execute({ do: 'set-fact', fact: 'incomplete', holds: false });
    await until(() => !existsSync(fact), 'the fact is gone');
  });

  it('do not start the server until the marker file can be written', async () => {
    const server = await startServer();
    const { actor, context, begun } = acting([server.host]);
    const { dataDir } = context.settings;
    const blocker = join(dataDir, 'redis.incomplete');
    // A directory at the file's path makes the write fail, even for root.
    mkdirSync(blocker);
    actor.execute({ do: 'set-fact', fact: 'incomplete', holds: true });
    actor.execute(START);
    await until(() => context.said.length === 2, 'said');
    expect(context.said[1]).toContain('incomplete cannot be written, so the server was not started');
    expect(begun).toEqual([]);
    rmdirSync(blocker);
    actor.execute({ do: 'set-fact', fact: 'incomplete', holds: true });
    actor.execute(START);
    await until(() => begun.length > 0, 'started');
  });

  it('release the preStop hook and clear a manual promotion request', async () => {
    const server = await startServer();
    const { actor, context } = acting([server.host]);
    const { runDir } = context.settings;
    writeFileSync(join(runDir, 'promote'), '');
    actor.execute({ do: 'forget-promote' });
    actor.execute({ do: 'release-hook' });
    expect(existsSync(join(runDir, 'promote'))).toBe(false);
    await until(() => existsSync(join(runDir, 'hand-over.done')), 'the hook is released');
  });
});

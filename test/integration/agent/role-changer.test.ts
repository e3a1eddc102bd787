import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { redisTemplate } from '../../../src/constructs/agent/config-templates.js';
import { isAtLeast } from '../../../src/contract/versions/version.js';
import { commonAclRules } from '../../../src/programs/agent/clients/relay-access.js';
import { redisConf } from '../../../src/programs/agent/config/config-files.js';
import { newLocalUser, RoleChanger } from '../../../src/programs/agent/election/role-changer.js';
import type { Role } from '../../../src/programs/agent/protocol/state.js';
import { Connection } from '../../../src/redis/connection.js';
import { internalLogin } from '../../../src/redis/internal-users.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { hasEngine, PASSWORD, PORT, startServer } from '../../support/agent/engine.js';
import { startPolling } from '../../support/agent/polling.js';
import { TEMPLATE_FACTS } from '../../support/agent/template-facts.js';
import { testContext } from '../../support/agent/test-context.js';
import { until } from '../../support/agent/wait.js';
import { versionOf } from '../../support/old-engines.js';

/** Starts a sealed server with the configuration that an agent renders. */
async function member(engine: string, isDurable = true, topology = 'cache', lineage = 'own') {
  const me = freshAddress();
  const context = testContext([me], { ENGINE: engine, TOPOLOGY: topology, HOLDS_REPLIES: isDurable ? 'yes' : 'no' });
  const { settings, accounts } = context;
  const [dir, config] = [join(settings.dataDir, 'redis'), join(settings.runDir, 'redis.conf')];
  mkdirSync(dir);
  const { password, userLines } = accounts.serverAuth(commonAclRules(settings));
  const auth = { password, userLines: [...userLines, newLocalUser(settings.passwordsDir)] };
  const template = redisTemplate(TEMPLATE_FACTS, 'appendonly yes\nsave ""\nrepl-diskless-sync-delay 0');
  const place = { bind: me, me, port: PORT, dir, pidFile: join(dir, 'pid') };
  writeFileSync(
    config,
    redisConf({ ...place, template, auth, busyReplyMs: 1000, login: internalLogin('replication', PASSWORD) }),
  );
  const server = await startServer({ engine, host: me, config });
  let lastTerm = 0;
  const changer = new RoleChanger(context, () => ({ epoch: lastTerm, lineage, requiredLineage: lineage }));
  const take = (role: Role, master?: string, wasMaster = false) => {
    if (role.kind !== 'sealed') lastTerm = role.epoch;
    return new Promise((done) => changer.setRole({ do: 'set-role', role, master, wasMaster, number: 1 }, done));
  };
  return {
    ...server,
    context,
    lead: (epoch: number) => take({ kind: 'leader', epoch, isWritable: true }),
    follow: (epoch: number, host: string) => take({ kind: 'follower', epoch, master: 0 }, host),
    seal: (staysMaster = false) => take({ kind: 'sealed', epoch: lastTerm + 1, staysMaster }, undefined, true),
    shows: (text: string) => until(async () => String(await server.redis('INFO')).includes(text), text),
    rejects: (user: string) => until(async () => String(await server.redis('ACL', 'LOG')).includes(user), user),
  };
}

function clientOf(host: string): Connection {
  const client = Connection.open({ host, port: PORT, password: PASSWORD });
  onTestFinished(() => client.close());
  return client;
}

describe.each(['redis', 'valkey'])('on %s', (engine) => {
  const test = it.skipIf(!hasEngine(engine));

  async function pair() {
    const [master, replica] = [await member(engine), await member(engine)];
    await master.lead(1);
    await master.redis('SET', 'key', 'first');
    await replica.follow(1, master.host);
    await replica.shows('master_link_status:up');
    return { master, replica };
  }

  test('a replica of an old epoch cannot log in, even to the same master', async () => {
    const { master, replica } = await pair();
    expect([await master.seal(), await master.lead(2)]).toEqual(['done', 'done']);
    await master.redis('SET', 'key', 'second');
    await master.redis('ACL', 'LOG', 'RESET');
    await master.rejects('replica:epoch-1');
    expect(await replica.redis('GET', 'key')).toBe('first');
    await replica.seal();
    await replica.follow(2, master.host);
    await until(async () => (await replica.redis('GET', 'key')) === 'second', 'the second write');
    expect(await master.redis('INFO', 'stats')).toContain('sync_full:1\r');
  });

  test.each([
    [true, 'cache', 'other'],
    [false, 'cache', 'other'],
    [false, 'other', 'own'],
  ])(
    'a replica cannot log in to another data set with its password (isDurable: %s, name: %s, lineage: %s)',
    async (isDurable, name, lineage) => {
      const [stranger, replica] = [await member(engine, isDurable, name, lineage), await member(engine, isDurable)];
      await stranger.lead(1);
      await replica.follow(1, stranger.host);
      await stranger.rejects('/cache');
      expect(await stranger.redis('INFO', 'stats')).toContain('sync_full:0\r');
    },
  );

  test('a replica can follow a server that a Sentinel has promoted', async () => {
    const [heir, replica] = [await member(engine, false), await member(engine, false)];
    for (const server of [heir, replica]) await server.follow(1, freshAddress());
    await heir.redis('REPLICAOF', 'NO', 'ONE');
    await replica.redis('REPLICAOF', heir.host, String(PORT));
    await replica.shows('master_link_status:up');
  });

  test('a sealed master gets no confirmation, and keeps its clients until it is demoted', async () => {
    const { master } = await pair();
    const client = clientOf(master.host);
    await client.send(['PING']);
    expect(await master.seal(true)).toBe('done');
    await master.rejects('replica:epoch-1');
    expect(await client.send(['SET', 'key', 'second'])).toMatchObject({ reply: 'OK' });
    expect(await client.send(['WAIT', '1', '100'])).toMatchObject({ reply: 0 });
    await master.seal();
    expect((await client.send(['PING'])).kind).not.toBe('reply');
  });

  test('a role change cancels a late one on an earlier connection', async () => {
    const server = await member(engine);
    const earlier = connect(PORT, server.host).on('error', () => {});
    const password = readFileSync(join(server.context.settings.passwordsDir, 'local-password'), 'utf8');
    earlier.write(`AUTH agent:local ${password}\r\nREPLICAOF NO`);
    expect(String(await once(earlier, 'data'))).toBe('+OK\r\n');
    expect(await server.follow(2, freshAddress())).toBe('done');
    earlier.end(' ONE\r\n');
    await until(() => earlier.destroyed, 'closed');
    expect(await server.redis('ROLE')).toContain('slave');
  });

  test.each(['CONFIG SET maxmemory 1', 'CONFIG SET maxclients 1', 'CLIENT PAUSE 60000 WRITE'])(
    'every role can be set after %s',
    async (command) => {
      const server = await member(engine);
      await server.lead(1);
      await server.redis(...command.split(' '));
      const results = [
        await server.seal(true),
        await server.seal(),
        await server.follow(2, freshAddress()),
        await server.lead(3),
      ];
      expect(results).toEqual(['done', 'done', 'done', 'done']);
    },
  );

  test('a role change fails if one of its commands does', async () => {
    const server = await member(engine);
    await server.redis('ACL', 'SETUSER', 'agent:local', '-acl');
    expect(await server.seal()).toBe('failed');
  });

  test('only durable denies role changes to the default user', async () => {
    const server = await member(engine);
    for (const command of ['REPLICAOF NO ONE', 'SLAVEOF NO ONE', 'FAILOVER']) {
      await expect(server.redis(...command.split(' '))).rejects.toThrow('NOPERM');
    }
    expect(await (await member(engine, false)).redis('REPLICAOF', 'NO', 'ONE')).toBe('OK');
  });

  test('the data is not on disk during the rewrite after a full sync, but is during a later rewrite', async () => {
    const [master, replica] = [await member(engine), await member(engine)];
    await master.lead(1);
    await master.redis('SET', 'key', 'value');
    await replica.redis('CONFIG', 'SET', 'rdb-key-save-delay', '2000000');
    const { peers } = startPolling(replica.context, { own: 20 });
    const info = () => peers.servers.get(replica.host)?.info;
    const isOnDiskWhen = async (rewriting: boolean) => {
      await until(() => info()?.linkUp === true && info()?.rewriting === rewriting, `rewriting: ${rewriting}`);
      return info()?.isOnDisk;
    };
    await replica.follow(1, master.host);
    // Since 9.1, Valkey needs no rewrite, because the dump that it has received becomes the base of its AOF.
    const reusesDump = engine === 'valkey' && isAtLeast(versionOf('valkey-server') ?? '', '9.1');
    if (!reusesDump) expect(await isOnDiskWhen(true)).toBe(false);
    expect(await isOnDiskWhen(false)).toBe(true);
    const folder = join(replica.context.settings.dataDir, 'redis/appendonlydir');
    expect(
      readdirSync(folder)
        .map((file) => readFileSync(join(folder, file), 'latin1'))
        .join(),
    ).toContain('value');
    await replica.redis('BGREWRITEAOF');
    expect([await isOnDiskWhen(true), await isOnDiskWhen(false)]).toEqual([true, true]);
  });
});

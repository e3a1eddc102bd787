// @module-tag long
import { appendFileSync, chmodSync, copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Modules } from '../../../src/cli/rehearse/binaries.js';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { modulePath } from '../../../src/constructs/server/managed-directives.js';
import { ask } from '../../../src/redis/connection.js';
import { isList } from '../../../src/redis/outcome.js';
import { leavesCopiesDifferent } from '../../support/audit/rehearsal.js';
import { folderWith } from '../../unit/cli/command.js';
import { timesLogged, untilLogged } from './support/agent.js';
import { crashAll } from './support/all-stopped.js';
import { ALL, fill, kept, rewrite } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { repeatDuringTest } from './support/repeat.js';
import { sendAs } from './support/users.js';
import { onVolume } from './support/volume.js';

/**
 * The path of an older RediSearch from Debian's package redis-redisearch, if installed. The module of Redis 8 is not
 * packaged.
 */
const MODULE = new Modules().find(modulePath('redisearch'));

const INDEX = 'shop:index';
const SHOP = { user: 'shop', password: 'shop’s own' };
const SECRET = { password: 'the topology’s', shop: SHOP.password, verification: 'its own' };
const auth = Auth.fromSecret(undefined, {
  users: [{ name: 'shop', keys: ['shop:*'], commands: ['+ft.create', '+ft.safeadd', '+ft.search', '+ping'] }],
});

/** Returns the documents that a search on a pod finds. */
async function found(rehearsal: Rehearsal, pod: string): Promise<string[]> {
  const search = ['FT.SEARCH', INDEX, 'hello', 'NOCONTENT', 'LIMIT', '0', '100000'];
  const { addressOf, serverPort } = rehearsal.endpoints;
  const outcome = await ask({ host: addressOf(pod), port: serverPort, ...SHOP }, search);
  if (outcome.kind !== 'reply' || !isList(outcome.reply)) throw new Error(`${pod}: ${JSON.stringify(outcome)}`);
  return outcome.reply.slice(1).map(String);
}

/** Returns the given documents that a search on a pod does not find. */
async function lacking(rehearsal: Rehearsal, pod: string, documents: readonly string[]): Promise<string[]> {
  const there = new Set(await found(rehearsal, pod));
  return documents.filter((document) => !there.has(document));
}

it.skipIf(!MODULE)('every server loads a module that is given by its path', async () => {
  const path = join(folderWith(), 'own-module.so') as `/${string}`;
  copyFileSync(MODULE as string, path);
  chmodSync(path, 0o755);
  const { rehearsal } = await healthyRehearsal({ modules: [path] });
  for (const pod of rehearsal.servers) {
    expect(JSON.stringify(await rehearsal.view.redis(pod, 'MODULE', 'LIST'))).toContain(`"path","${path}"`);
  }
});

it.skipIf(!MODULE)(
  'a RediSearch index is replicated, and survives a crash, a switchover and a full restart',
  async () => {
    const { rehearsal, master } = await healthyRehearsal(
      { modules: ['redisearch'], auth, verification: {} },
      { secret: SECRET },
    );
    // Each server builds its own index, whose dumps differ. This test compares the results of a search instead.
    leavesCopiesDifferent(rehearsal, /^db0 idx:shop:index$/);
    expect(rehearsal.notes).toContain(`module redisearch.so is loaded from the local file ${MODULE}`);
    for (const pod of rehearsal.servers) {
      expect(JSON.stringify(await rehearsal.view.redis(pod, 'MODULE', 'LIST'))).toContain(`"path","${MODULE}"`);
    }
    // The user can neither run the module's other commands nor use an index outside its key pattern.
    const asShop = (pod: string, ...command: string[]) => sendAs(rehearsal, 'server', pod, SHOP, command);
    expect(await asShop(master, 'FT.CREATE', INDEX, 'SCHEMA', 'title', 'TEXT')).toMatchObject({ reply: 'OK' });
    expect(await asShop(master, 'FT.DROP', INDEX)).toMatchObject({ kind: 'denied' });
    expect(await asShop(master, 'FT.CREATE', 'other', 'SCHEMA', 'title', 'TEXT')).toMatchObject({ kind: 'denied' });

    let writesTo = master;
    let last = 0;
    const confirmed: string[] = [];
    const onSome = async (document: string) => {
      const replicas = rehearsal.servers.filter((pod) => pod !== writesTo);
      const missing = await Promise.all(replicas.map((pod) => lacking(rehearsal, pod, [document])));
      return missing.some((documents) => documents.length === 0);
    };
    const stop = repeatDuringTest(async () => {
      last++;
      const document = `shop:${last}`;
      // FT.ADD indexes on another thread, so a full sync that forks during that command can miss its document.
      const added = await asShop(writesTo, 'FT.SAFEADD', INDEX, document, '1.0', 'FIELDS', 'title', `hello ${last}`);
      if (added.kind !== 'reply') throw new Error(added.kind);
      while (!(await onSome(document)));
      confirmed.push(document);
    });
    const confirms = async (more: number) => {
      const enough = confirmed.length + more;
      await rehearsal.until(() => confirmed.length >= enough, 'no documents are added');
    };
    await confirms(20);
    rehearsal.killServer(master);
    writesTo = await rehearsal.masterOtherThan(master);
    expect(await lacking(rehearsal, writesTo, [...confirmed])).toEqual([]);
    await confirms(20);
    await stop();
    const second = await rehearsal.healthy();

    // Check all three servers: the one that restarted from its AOF and caught up, the promoted one, and the one that
    // only replicated.
    const everywhere = async () => {
      for (const pod of rehearsal.servers) {
        let missing: string[] = [];
        const isThere = async () => {
          missing = await lacking(rehearsal, pod, confirmed);
          return missing.length === 0;
        };
        await rehearsal.until(isThere, () => `${pod} does not find ${missing} of ${confirmed.length} documents`);
      }
    };
    await everywhere();
    await rewrite(rehearsal, second);
    await rehearsal.replacePod(second);
    const third = await rehearsal.healthy();
    expect(third).not.toBe(second);
    await everywhere();

    await crashAll(rehearsal);
    rehearsal.start();
    await rehearsal.healthy();
    await everywhere();
    for (const pod of rehearsal.servers) expect(timesLogged(rehearsal, pod, 'data-unreadable')).toBe(0);
  },
  120_000,
);

it('keeps the data files and points to the log if a server exits because of a missing module or an unknown ACL command', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  await fill(rehearsal, master);
  const [one = '', other = ''] = rehearsal.servers.filter((pod) => pod !== master);
  const faults = [
    { pod: one, line: 'loadmodule /usr/local/lib/redis/modules/none.so', says: "Can't load module from" },
    { pod: other, line: 'user shop on nopass ~* +none.search', says: 'Error loading ACL rule' },
  ];
  const configurationOf = (pod: string) => join(rehearsal.folder, pod, 'volumes/config/redis.conf');
  const valid = readFileSync(configurationOf(master), 'utf8');
  for (const { pod, line } of faults) {
    appendFileSync(configurationOf(pod), `${line}\n`);
    rehearsal.killServer(pod);
  }
  for (const { pod, says } of faults) {
    await untilLogged(rehearsal, 'data-moved-back', [pod]);
    const container = rehearsal.container(pod, 'redis');
    const { restarts } = container;
    await rehearsal.until(() => container.restarts > restarts + 1, `${pod} is not tried again`);
    const folder = onVolume(rehearsal, pod, 'redis/appendonlydir');
    expect(readdirSync(folder)).not.toEqual([]);
    expect(existsSync(`${folder}.damaged`)).toBe(false);
    expect(timesLogged(rehearsal, pod, 'data-moved-aside files=')).toBe(1);
    expect(container.output()).toContain(says);
    await untilLogged(
      rehearsal,
      'error the server exited with status 1 before it was ready. See the log of the redis',
      [pod],
    );
    expect(await waitsFor(rehearsal, pod)).toMatchObject({ reason: expect.stringContaining('status 1') });
  }

  for (const { pod } of faults) writeFileSync(configurationOf(pod), valid);
  expect(await rehearsal.healthy()).toBe(master);
  expect(await kept(rehearsal, one, other)).toBe(ALL);
  for (const { pod } of faults) {
    await rehearsal.until(async () => (await waitsFor(rehearsal, pod)) === undefined, 'it still says that it ends');
  }
});

/** Returns the agent's reason for not starting its server, from `/status`. */
async function waitsFor({ endpoints }: Rehearsal, pod: string): Promise<unknown> {
  const answer = await fetch(`http://${endpoints.addressOf(pod)}:${endpoints.agentPort}/status`);
  return ((await answer.json()) as { waiting: Record<string, unknown> }).waiting.start;
}

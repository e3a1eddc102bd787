import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../../src/constructs/server/profile.js';
import type { Engine } from '../../../../src/contract/engine/engine.js';
import { derivedPassword } from '../../../../src/redis/internal-users.js';
import { isList } from '../../../../src/redis/outcome.js';
import { fieldsOf } from '../../../../src/redis/sentinel.js';
import { untilLogged } from './agent.js';
import { untilDownAfterLowered } from './down-after.js';
import { acknowledged, epochOf, masterTerms } from './master-terms.js';
import { roll } from './passwords.js';
import { admitting, loginOf, SECRET, SHOP, sendAs, startWithUsers, TOPOLOGY } from './users.js';
import { REFUSED_BY_SENTINELS, REFUSED_BY_SERVERS } from './users-refused.js';

const asShop = (password = SHOP) => ({ user: 'shop', password, keys: 'shop:' });

/** Defines the tests of the users' permissions for an engine. */
export function permissions(engine: Engine, skip = false): void {
  it.skipIf(skip)(
    'each user has only the permissions it needs, and failovers, switchovers and a drill still work',
    async () => {
      const { rehearsal, master } = await startWithUsers({ engine, profile: Profile.DURABLE });
      expect(await refusals(rehearsal, master)).toEqual([]);
      expect(await sendAs(rehearsal, 'server', master, loginOf('shop'), ['SET', 'shop:a', '1'])).toMatchObject({
        reply: 'OK',
      });
      expect(await sendAs(rehearsal, 'server', master, loginOf('report'), ['GET', 'shop:a'])).toMatchObject({
        reply: '1',
      });
      const named = ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster'];
      expect((await sendAs(rehearsal, 'sentinel', master, loginOf('report'), named)).kind).toBe('reply');
      expectNoPasswordOnDisk(rehearsal);
      await forget(rehearsal);

      const writer = rehearsal.writer({ ...asShop(), confirm: true });
      await acknowledged(rehearsal, writer, 200);
      rehearsal.killServer(master);
      const second = await rehearsal.masterOtherThan(master);
      await rehearsal.healthy();
      await rehearsal.replacePod(second);
      const third = await rehearsal.healthy();
      expect(third).not.toBe(second);
      await acknowledged(rehearsal, writer, 50);
      // The master's agent is stopped too, so the Sentinels detect the hang, and the other agents elect a master.
      rehearsal.signalAgent(third, 'SIGSTOP');
      rehearsal.killServer(third, 'SIGSTOP');
      const heir = await rehearsal.masterOtherThan(third);
      // If the old master resumed earlier, it could confirm writes that are then lost (docs/simulation.md). This test
      // is only about users.
      const other = rehearsal.servers.find((pod) => pod !== third && pod !== heir) ?? '';
      const follows = async () =>
        (await rehearsal.view.info(other)).master_host === rehearsal.endpoints.addressOf(heir);
      await rehearsal.until(follows, 'the other replica does not follow the new master');
      rehearsal.signalAgent(third, 'SIGCONT');
      rehearsal.killServer(third, 'SIGCONT');
      await rehearsal.healthy();
      expect(await writer.report()).toMatchObject({ lost: 0 });
      const verified = await rehearsal.verify();
      expect(verified?.code, verified?.output).toBe(0);
      // A Sentinel starts its own failover if it notices the hang first. `durable` denies that (rule 1 of the protocol).
      expect((await refusedIn(rehearsal)).filter((line) => line !== 'sentinel command slaveof')).toEqual([]);
    },
    150_000,
  );

  it.skipIf(skip)("without agents, the `sentinel` user's permissions suffice for a failover", async () => {
    const { rehearsal, master } = await startWithUsers({ engine, profile: Profile.ASYNC });
    await forget(rehearsal);
    await untilDownAfterLowered(rehearsal);
    for (const pod of rehearsal.servers) rehearsal.signalAgent(pod, 'SIGSTOP');
    rehearsal.killServer(master, 'SIGSTOP');
    await rehearsal.masterOtherThan(master);
    for (const pod of rehearsal.servers) rehearsal.signalAgent(pod, 'SIGCONT');
    rehearsal.killServer(master, 'SIGCONT');
    await rehearsal.healthy();
    expect(await refusedIn(rehearsal)).toEqual([]);
  });
}

/** Defines the test of password rotation with ACL users. */
export function passwords(): void {
  it('rotating all passwords under load causes no error for a connected client and loses no write', async () => {
    const { rehearsal, master } = await startWithUsers({ profile: Profile.DURABLE });
    const old = asShop();
    const fresh = asShop('another one of shop’s');
    const own = (password: string) => ({ user: 'agent', password: derivedPassword(password, 'agent') });
    const writer = rehearsal.writer({ ...old, confirm: true });
    const epoch = await epochOf(rehearsal, master);
    await acknowledged(rehearsal, writer, 100);
    rehearsal.changePassword('another one of the topology’s', 'password');
    rehearsal.changePassword(fresh.password, 'shop');
    rehearsal.changePassword('another one of the verification’s', 'verification');
    for (const pod of rehearsal.servers) {
      rehearsal.refreshSecret(pod);
      await untilLogged(rehearsal, 'user-password-changed user=shop accepted=both', [pod]);
      expect(await rehearsal.ready(pod)).toBe(true);
    }
    await untilLogged(rehearsal, 'password-used by=server,sentinel');
    await rehearsal.until(
      async () => (await admitting(rehearsal, fresh)) === 6,
      'the new one is not let in everywhere',
    );
    expect(await admitting(rehearsal, old)).toBe(6);
    expect([
      await admitting(rehearsal, own(TOPOLOGY)),
      await admitting(rehearsal, own('another one of the topology’s')),
    ]).toEqual([6, 6]);
    expect(await rehearsal.healthy()).toBe(master);
    expect(await epochOf(rehearsal, master)).toBe(epoch);
    expect(writer.lastError).toBe('none');
    expect(await writer.report()).toMatchObject({ lost: 0 });
    expect(masterTerms(writer.acks)).toEqual([master]);

    const after = rehearsal.writer({ ...fresh, confirm: true });
    await roll(rehearsal);
    expect(await after.report()).toMatchObject({ lost: 0 });
    expect([await admitting(rehearsal, old), await admitting(rehearsal, fresh)]).toEqual([0, 6]);
    expect([
      await admitting(rehearsal, own(TOPOLOGY)),
      await admitting(rehearsal, own('another one of the topology’s')),
    ]).toEqual([0, 6]);
    const verified = await rehearsal.verify();
    expect(verified?.code, verified?.output).toBe(0);
  }, 150_000);
}

/** Tries all forbidden commands, and returns those that were not denied. */
async function refusals(rehearsal: Rehearsal, pod: string): Promise<string[]> {
  const allowed: string[] = [];
  for (const [part, tried] of [['server', REFUSED_BY_SERVERS] as const, ['sentinel', REFUSED_BY_SENTINELS] as const]) {
    for (const { who, commands } of tried) {
      const outcomes = commands.map(async (command) => {
        const outcome = await sendAs(rehearsal, part, pod, loginOf(who), command.split(' '));
        // DEBUG and MODULE are disabled for all users, and that check comes before the ACL.
        const isOff = outcome.kind === 'error' && / command not allowed/.test(outcome.message);
        if (outcome.kind !== 'denied' && !isOff) allowed.push(`${part}: ${who}: ${command}: ${outcome.kind}`);
      });
      await Promise.all(outcomes);
    }
  }
  return allowed;
}

/**
 * Expects that no config file, log or container spec contains a user's password, and that the config files are private.
 */
function expectNoPasswordOnDisk(rehearsal: Rehearsal): void {
  const secrets = [
    ...Object.values(SECRET),
    ...(['agent', 'exporter'] as const).map((user) => derivedPassword(TOPOLOGY, user)),
  ];
  for (const pod of rehearsal.servers) {
    const { env } = rehearsal.container(pod, 'agent').plan;
    const rendered = [join(env.RUN_DIR ?? '', 'redis.conf'), join(env.DATA_DIR ?? '', 'sentinel', 'sentinel.conf')];
    for (const file of rendered) expect(statSync(file).mode & 0o777).toBe(0o600);
    const texts = [
      ...rendered.map((file) => readFileSync(file, 'utf8')),
      ...['agent', 'redis', 'sentinel'].map((name) => rehearsal.log(pod, name)),
      JSON.stringify(['agent', 'redis', 'sentinel'].map((name) => rehearsal.container(pod, name).plan)),
    ];
    for (const secret of secrets) for (const text of texts) expect(text).not.toContain(secret);
  }
}

/** The expected denials. The verification tries a wrong password. */
const EXPECTED = ['default auth aUTH'];
/** A sealed master rejects a replica that reconnects before its own agent has sealed it (rule 5 of the protocol). */
const REPLICA_OF_PAST_EPOCH = /^replica:epoch-\S+ auth AUTH$/;

/** Returns the unexpected entries in the ACL logs of all servers and Sentinels. */
export async function refusedIn(rehearsal: Rehearsal): Promise<string[]> {
  const { view } = rehearsal;
  const lists = await Promise.all([
    ...rehearsal.servers.map((pod) => view.redis(pod, 'ACL', 'LOG')),
    ...rehearsal.sentinels.map((pod) => view.sentinel(pod, 'ACL', 'LOG')),
  ]);
  return lists
    .flatMap((list) => (isList(list) ? list : []))
    .map((entry) => {
      const fields = fieldsOf(entry);
      return ['username', 'reason', 'object'].map((name) => fields.get(name)).join(' ');
    })
    .filter((line) => !EXPECTED.includes(line) && !REPLICA_OF_PAST_EPOCH.test(line));
}

export async function forget({ view, servers, sentinels }: Rehearsal): Promise<void> {
  await Promise.all([
    ...servers.map((pod) => view.redis(pod, 'ACL', 'LOG', 'RESET')),
    ...sentinels.map((pod) => view.sentinel(pod, 'ACL', 'LOG', 'RESET')),
  ]);
}

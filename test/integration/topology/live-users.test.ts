// Changes of the ACL users while the servers run.
import { expect, it, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { parseAgentStatus } from '../../../src/contract/agent-status.js';
import { type ApplicationUser, Auth, type AuthOptions, Engine, Profile } from '../../../src/index.js';
import { fetchText } from '../../../src/programs/runtime/http.js';
import { Connection } from '../../../src/redis/connection.js';
import { USER_PREFIX } from '../../../src/redis/internal-users.js';
import { hasEngine } from '../../support/agent/engine.js';
import { inAgentWithInput } from './support/in-agent.js';
import { acknowledged } from './support/master-terms.js';
import { healthyRehearsal, objectsOf, withSecret } from './support/rehearsed.js';
import { admitting, sendAs } from './support/users.js';

const SHOP: ApplicationUser = { name: 'shop', keys: ['shop:*'] };
const TEAM: ApplicationUser = { name: 'constructor', keys: ['team:*'] };
const SECRET = { password: 'of default', shop: 'of shop', constructor: 'of the team ä' };
const AS_SHOP = { user: 'shop', password: SECRET.shop };
const AS_TEAM = { user: 'constructor', password: SECRET.constructor };
const VARIANTS = [
  { engine: Engine.redis(), profile: Profile.DURABLE, name: 'durable Redis' },
  ...(hasEngine('valkey') ? [{ engine: Engine.valkey(), profile: Profile.ASYNC, name: 'async Valkey' }] : []),
];

async function start({ name: _, ...props }: (typeof VARIANTS)[number], first: AuthOptions) {
  const propsOf = (options: AuthOptions) => ({ ...props, auth: Auth.fromSecret('cache-auth', options) });
  const { rehearsal, master } = await healthyRehearsal(propsOf(first), { secret: SECRET });
  /** Applies the manifests, and lets the kubelets of these pods deliver them. */
  const apply = (options: AuthOptions, pods = rehearsal.pods, secret: Record<string, string> = SECRET) => {
    rehearsal.apply(withSecret(objectsOf(propsOf(options)), secret));
    for (const pod of pods) rehearsal.refreshSecret(pod);
  };
  const connect = async (login: { user?: string; password: string }, pod = master) => {
    const { endpoints } = rehearsal;
    const connection = Connection.open(
      { host: endpoints.addressOf(pod), port: endpoints.redisPort, ...login },
      { onPush() {} },
    );
    onTestFinished(() => connection.close());
    expect(await connection.ready).toMatchObject({ kind: 'reply' });
    return connection;
  };
  /** Waits until all servers give the team this kind of reply to a command. */
  const untilTeam = (kind: 'allowed' | 'denied', ...command: string[]) =>
    rehearsal.until(
      async () => {
        const replies = rehearsal.servers.map((pod) =>
          rehearsal.view.redis(pod, 'ACL', 'DRYRUN', TEAM.name, ...command),
        );
        return (await Promise.all(replies)).every((reply) => (reply === 'OK') === (kind === 'allowed'));
      },
      `${command.join(' ')} is not ${kind} everywhere`,
    );
  const untilAdmitted = (login: { user?: string; password: string }, count: number) =>
    rehearsal.until(
      async () => (await admitting(rehearsal, login)) === count,
      `${login.password} is not accepted ${count} times`,
    );
  return { rehearsal, master, apply, connect, untilTeam, untilAdmitted };
}

async function statusOf({ endpoints }: Rehearsal, pod: string) {
  const options = { host: endpoints.addressOf(pod), port: endpoints.agentPort, path: '/status?refresh', agent: false };
  return parseAgentStatus(await fetchText(options));
}

/** Returns the agent's reports of changes by a client. Its other conditions depend on the machine, as `SlowDisk` does. */
async function blamedChanges(rehearsal: Rehearsal, pod: string) {
  const { conditions = [] } = await statusOf(rehearsal, pod);
  const changes = conditions.filter(({ type }) => /^(UserChanged|ConfigurationDrift|Setting)/.test(type));
  return changes.map(({ message }) => message).join(' ');
}

it.for(VARIANTS)('a team is added, changed and removed, and the other user sees no error: $name', async (variant) => {
  const { rehearsal, master, apply, connect, untilTeam, untilAdmitted } = await start(variant, { users: [SHOP] });
  const writer = rehearsal.writer({ ...AS_SHOP, keys: 'shop:' });
  const shop = await connect(AS_SHOP);
  await acknowledged(rehearsal, writer, 20);

  apply({ users: [SHOP, { ...TEAM, keys: ['team:*', 'more:*'], commands: ['+@all', '-@admin', '+monitor'] }] });
  await untilAdmitted(AS_TEAM, 6);
  await untilTeam('allowed', 'GET', 'more:a');
  expect(await blamedChanges(rehearsal, master)).toBe('');
  const monitor = await connect(AS_TEAM);
  expect(await monitor.send(['SET', 'more:a', '1'], 5000)).toMatchObject({ reply: 'OK' });

  // A feed continues after its command is denied, so the agent must close the connection.
  apply({ users: [SHOP, { ...TEAM, keys: ['team:*', 'more:*'] }] });
  await rehearsal.until(() => monitor.state === 'closed', 'the connection that may monitor is still open');

  const [team, subscriber, blocked] = await Promise.all([connect(AS_TEAM), connect(AS_TEAM), connect(AS_TEAM)]);
  void subscriber.send(['SUBSCRIBE', 'more:news']);
  const popped = blocked.send(['BLPOP', 'team:jobs', '0']);
  // A subscription that arrives after the change is denied, and its connection stays open.
  const isSubscribed = async () => `${await rehearsal.view.redis(master, 'PUBSUB', 'CHANNELS')}`.includes('more:news');
  await rehearsal.until(isSubscribed, 'the subscriber has not subscribed');
  apply({ users: [SHOP, TEAM] });
  await untilTeam('denied', 'GET', 'more:a');
  expect(await team.send(['GET', 'more:a'], 5000)).toMatchObject({ message: expect.stringMatching(/^NOPERM/) });
  await rehearsal.until(() => subscriber.state === 'closed', 'the subscriber is still connected');
  expect(await blamedChanges(rehearsal, master)).toBe('');

  apply({ users: [SHOP] });
  await untilAdmitted(AS_TEAM, 0);
  await rehearsal.until(() => team.state === 'closed', "the removed user's connection is still open");
  expect(await popped).toMatchObject({ kind: 'refused' });
  expect([shop.state, writer.lastError, await rehearsal.healthy()]).toEqual(['ready', 'none', master]);
  expect(await writer.report()).toMatchObject({ lost: 0 });
});

it("a failover restores no permission that only the master's kubelet has removed, and a revert restores it", async () => {
  const wide = { users: [SHOP, { ...TEAM, keys: ['team:*', 'more:*'] }] };
  const { rehearsal, master, apply, untilTeam } = await start(VARIANTS[0] as (typeof VARIANTS)[number], wide);
  apply({ users: [SHOP, TEAM] }, [master]);
  await untilTeam('denied', 'GET', 'more:a');
  rehearsal.killServer(master);
  const heir = await rehearsal.masterOtherThan(master);
  rehearsal.signalAgent(heir, 'SIGKILL');
  const current = await rehearsal.healthy();
  expect(await sendAs(rehearsal, 'server', current, AS_TEAM, ['GET', 'more:a'])).toMatchObject({ kind: 'denied' });
  expect(await sendAs(rehearsal, 'server', current, AS_TEAM, ['SET', 'team:a', '1'])).toMatchObject({ reply: 'OK' });

  apply(wide);
  await untilTeam('allowed', 'GET', 'more:a');
});

it.for(VARIANTS)(
  'a rejected rule changes nothing, and new pods start with the last good rules: $name',
  async (variant) => {
    const { rehearsal, master, apply, untilTeam, untilAdmitted } = await start(variant, { users: [SHOP, TEAM] });
    const replica = rehearsal.servers.find((pod) => pod !== master) as string;
    apply({ users: [{ ...TEAM, keys: ['more:*'], commands: ['+@all', '-flushal'] }] });
    await untilAdmitted(AS_SHOP, 0);
    await rehearsal.replacePod(replica);
    await rehearsal.healthy();
    await untilTeam('allowed', 'GET', 'team:a');
    await untilTeam('denied', 'GET', 'more:a');
    for (const pod of [master, replica]) {
      const { users } = await statusOf(rehearsal, pod);
      expect(users?.rejected).toEqual([{ user: TEAM.name, error: expect.stringContaining("'-flushal'") }]);
    }

    await Promise.all(rehearsal.pods.map((pod) => rehearsal.crashPod(pod)));
    rehearsal.start();
    await rehearsal.healthy();
    await untilTeam('allowed', 'GET', 'team:a');

    apply({ users: [{ ...TEAM, keys: ['more:*'] }] });
    await untilTeam('allowed', 'GET', 'more:a');
    await expect.poll(async () => (await statusOf(rehearsal, replica)).users?.rejected).toEqual([]);
  },
);

it.for(VARIANTS)('the first user leaves the old login working until it is closed: $name', async (variant) => {
  const { rehearsal, master, apply, connect, untilAdmitted } = await start(variant, {});
  const asDefault = { password: SECRET.password };
  const old = await connect(asDefault);
  apply({ users: [SHOP] });
  await untilAdmitted(AS_SHOP, 6);
  expect(await admitting(rehearsal, asDefault)).toBe(6);
  expect(await old.send(['SET', 'a', '1'], 5000)).toMatchObject({ reply: 'OK' });
  expect((await statusOf(rehearsal, master)).users).toMatchObject({ isDraining: true });

  apply({ users: [SHOP], defaultUser: 'closed' });
  await untilAdmitted(asDefault, 0);
  await rehearsal.until(() => old.state === 'closed', "the default user's connection is still open");
  expect(await rehearsal.verify()).toMatchObject({ code: 0 });

  apply({});
  await Promise.all([untilAdmitted(asDefault, 6), untilAdmitted(AS_SHOP, 0)]);
});

it.for(VARIANTS)('revoking a password closes its connections, and replaces no process: $name', async (variant) => {
  const options = { users: [SHOP, TEAM] };
  const { rehearsal, master, apply, connect, untilAdmitted } = await start(variant, options);
  const renewed = { ...AS_TEAM, password: 'new' };
  apply(options, rehearsal.pods, { ...SECRET, constructor: 'new' });
  await untilAdmitted(renewed, 6);
  const [old, fresh, shop] = await Promise.all([connect(AS_TEAM), connect(renewed), connect(AS_SHOP)]);
  const { endpoints } = rehearsal;
  const direct = Connection.open({ host: endpoints.addressOf(master), port: endpoints.serverPort, ...AS_TEAM });
  await direct.ready;

  for (const pod of rehearsal.pods) {
    const result = await inAgentWithInput(AS_TEAM.password, rehearsal, pod, 'revoke-password');
    expect(result).toMatchObject({ acceptedFor: [], mayHaveConnections: false });
  }
  expect([await admitting(rehearsal, AS_TEAM), await admitting(rehearsal, renewed)]).toEqual([0, 6]);
  await rehearsal.until(() => old.state === 'closed' && direct.state === 'closed', 'an old connection is still open');
  // Only the relay knows which password a connection has used.
  expect([shop.state, fresh.state]).toEqual(['ready', endpoints.isDurable ? 'ready' : 'closed']);
  expect(await rehearsal.healthy()).toBe(master);
});

it("a change of the rules does not lift a migration's fence", async () => {
  const { rehearsal, master, apply, untilTeam } = await start(VARIANTS[0] as (typeof VARIANTS)[number], {
    users: [TEAM],
  });
  await rehearsal.view.redis(master, 'ACL', 'SETUSER', `${USER_PREFIX}id`);
  await rehearsal.view.redis(master, 'ACL', 'SETUSER', TEAM.name, '-@write');
  apply({ users: [{ ...TEAM, keys: ['team:*', 'more:*'] }] });
  await rehearsal.until(
    async () => (await statusOf(rehearsal, master)).users?.isFenced === true,
    'no fence is reported',
  );
  expect(await sendAs(rehearsal, 'server', master, AS_TEAM, ['SET', 'team:a', '1'])).toMatchObject({ kind: 'denied' });
  await rehearsal.view.redis(master, 'ACL', 'DELUSER', `${USER_PREFIX}id`);
  await untilTeam('allowed', 'SET', 'more:a', '1');
});

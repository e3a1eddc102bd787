// @module-tag long
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Tls } from '../../../src/constructs/tls/tls.js';
import { Sentinels } from '../../../src/constructs/topology/sentinels.js';
import { MASTER_PROXY_PORT } from '../../../src/contract/ports.js';
import { derivedPassword } from '../../../src/redis/internal-users.js';
import { headOf, incarnationOf, RECEIVING, sendOrder, untilPhase } from '../../support/feeder-client.js';
import { freePort } from '../../support/free-port.js';
import { hasOpenssl } from '../../support/openssl.js';
import { endImport, untilLogged } from './support/agent.js';
import { NEW, OLD } from './support/passwords.js';
import { hasHaproxy, RehearsedProxy } from './support/proxy.js';
import { attachOrder, keyCounts, LOADED_KEYS, load, receivingRehearsal, startFeeder } from './support/receiving.js';
import { healthyRehearsal, objectsOf } from './support/rehearsed.js';
import { SECRET, TOPOLOGY, USERS } from './support/users.js';

const ALL_LOADED = [LOADED_KEYS, LOADED_KEYS, LOADED_KEYS];
const TIMEOUT_MS = 120_000;

it('elects another server if the head loses its volume in the middle of the promotion', {
  timeout: TIMEOUT_MS,
}, async () => {
  const rehearsal = await receivingRehearsal({ profile: Profile.DURABLE });
  const offset = await load(rehearsal, await startFeeder(rehearsal));
  // Without a majority of the Sentinels, the promotion stalls before the election.
  const stalled = ['cache-1', 'cache-2'].map((pod) => rehearsal.container(pod, 'sentinel'));
  for (const container of stalled) for (const { pid } of container.processes) process.kill(pid, 'SIGSTOP');
  expect(await sendOrder(rehearsal, { order: 'promote', offset })).toMatchObject({ code: 200, phase: 'active' });
  const { id } = await incarnationOf(rehearsal);
  await rehearsal.crashPod('cache-0');
  rehearsal.loseVolume('cache-0');
  for (const pod of ['cache-1', 'cache-2']) rehearsal.thaw(pod);
  rehearsal.start(['cache-0']);
  const master = await rehearsal.healthy();
  expect(master).not.toBe('cache-0');
  expect(await keyCounts(rehearsal)).toEqual(ALL_LOADED);
  expect(await incarnationOf(rehearsal, master)).toMatchObject({ phase: 'active', id, promotedOffset: offset });
});

it('can be promoted manually after the head lost its data, with no volumes, no password and separate Sentinels', {
  timeout: TIMEOUT_MS,
}, async () => {
  const props = { profile: Profile.CACHE, auth: Auth.none(), sentinels: Sentinels.separate({ count: 3 }) };
  const rehearsal = await receivingRehearsal(props);
  await load(rehearsal, await startFeeder(rehearsal));
  expect((await endImport(rehearsal, 'cache-0')).code).toBe(1);
  expect(rehearsal.log('cache-0', 'agent')).toContain('is still attached');
  const failed = { source: 'the-source', state: 'failed', problem: "key 'a' was refused" };
  await sendOrder(rehearsal, { order: 'record', load: failed });
  expect(await rehearsal.verify()).toMatchObject({ code: 1, output: expect.stringContaining(failed.problem) });

  // Removing the key from the file must not end the phase, even in a pod that starts with an empty volume.
  rehearsal.apply(objectsOf(props));
  await rehearsal.replacePod('cache-0');
  await untilPhase(rehearsal, 'receiving');
  expect(await keyCounts(rehearsal)).toEqual([0, LOADED_KEYS, LOADED_KEYS]);
  await expect.poll(() => headOf(rehearsal), { timeout: 30_000 }).not.toBe('cache-0');
  const head = await headOf(rehearsal);
  expect((await endImport(rehearsal, 'cache-0', '--incomplete')).code).toBe(1);
  expect((await endImport(rehearsal, head)).code).toBe(1);
  expect((await endImport(rehearsal, head, '--incomplete')).code).toBe(0);
  expect(await rehearsal.healthy()).not.toBe('cache-0');
  expect(await keyCounts(rehearsal)).toEqual(ALL_LOADED);
});

it.skipIf(!hasOpenssl())('receives with TLS and users', { timeout: TIMEOUT_MS }, async () => {
  const props = { auth: Auth.fromSecret(undefined, { users: USERS }), tls: Tls.fromSecret(), verification: {} };
  const rehearsal = await receivingRehearsal(props, { secret: SECRET });
  const password = derivedPassword(TOPOLOGY, 'replication');
  const port = await freePort();
  const files = (['ca', 'cert', 'key'] as const).flatMap((part) => {
    const path = join(rehearsal.folder, `feeder.${part}`);
    writeFileSync(path, rehearsal.endpoints.tls?.[part] as string);
    return [`--tls-${part === 'ca' ? 'ca-cert' : part}-file`, path];
  });
  const feeder = await startFeeder(rehearsal, ['--tls-port', String(port), ...files]);
  expect((await sendOrder(rehearsal, attachOrder(feeder), { password })).code).toBe(401);
  const offset = await load(rehearsal, feeder, { ...attachOrder(feeder), port }, TOPOLOGY);
  // The status 202 means that the promotion is recorded, but the Sentinels are still starting.
  const promotion = await sendOrder(rehearsal, { order: 'promote', offset }, { password: TOPOLOGY });
  expect(promotion.code).toBeOneOf([200, 202]);
  await rehearsal.healthy();
  expect(await rehearsal.verify()).toMatchObject({ code: 0 });
});

it('changes its password while it receives', { timeout: TIMEOUT_MS }, async () => {
  const rehearsal = await receivingRehearsal({ auth: Auth.literal(OLD), allowInsecureAuth: true });
  const previous = rehearsal.endpoints.internalPassword;
  rehearsal.changePassword(NEW);
  for (const pod of rehearsal.pods) rehearsal.refreshSecret(pod);
  const usesNew = (pod: string) => async () =>
    String(await rehearsal.view.redis(pod, 'CONFIG', 'GET', 'masterauth')).includes(
      derivedPassword(NEW, 'replication'),
    );
  for (const pod of rehearsal.pods)
    await rehearsal.until(usesNew(pod), `${pod} uses the old password`, { everyMs: 500 });
  const offset = await load(rehearsal, await startFeeder(rehearsal));
  expect(await sendOrder(rehearsal, { order: 'promote', offset }, { password: previous })).toMatchObject({ code: 200 });
  await rehearsal.healthy();
  await untilLogged(rehearsal, 'password-used');
});

it.skipIf(!hasHaproxy)('has proxies that start early, and route clients only after the promotion', async () => {
  const props = { ...RECEIVING, profile: Profile.DURABLE, access: { master: true } };
  const rehearsal = await receivingRehearsal(props);
  const proxy = await RehearsedProxy.of(objectsOf(props), rehearsal);
  proxy.start();
  const offset = await load(rehearsal, await startFeeder(rehearsal));
  const isChecked = async () =>
    (await proxy.states('receiving'))['cache-1'] === 'UP' && (await proxy.states('master'))['cache-0'] === 'MAINT';
  await rehearsal.until(isChecked, 'the proxy has not checked the servers');
  expect((await proxy.get('/startedz')).status).toBe(200);
  const write = async () =>
    (await proxy.ask(['SET', 'a', '1'], MASTER_PROXY_PORT, rehearsal.endpoints.password)).kind === 'reply';
  expect(await write()).toBe(false);
  await sendOrder(rehearsal, { order: 'promote', offset });
  await rehearsal.until(write, 'the proxy routes no write');
});

it('keeps one incarnation ID through a failover, and gets another when the master starts empty', {
  timeout: TIMEOUT_MS,
}, async () => {
  const { rehearsal, master } = await healthyRehearsal(
    { profile: Profile.CACHE },
    { environment: { WHEN_EMPTY_AFTER: '1' } },
  );
  const sharedId = async () => {
    await rehearsal.healthy();
    const ids = async () =>
      new Set(await Promise.all(rehearsal.servers.map(async (pod) => (await incarnationOf(rehearsal, pod)).id)));
    await rehearsal.until(async () => (await ids()).size === 1, 'the servers have different IDs');
    return [...(await ids())][0];
  };
  const first = await sharedId();
  expect(first).toMatch(/^[0-9a-f]{16}$/);
  await rehearsal.replacePod(master);
  expect(await sharedId()).toBe(first);
  for (const pod of rehearsal.servers) rehearsal.killServer(pod);
  expect(await sharedId()).not.toBe(first);
});

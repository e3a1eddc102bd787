import { expect, test } from 'vitest';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { CHECKPOINT_KEY } from '../../../src/programs/mover/checkpoint-signer.js';
import { query } from '../../../src/redis/client.js';
import { differences } from '../../support/compare-servers.js';
import { WITH_MOVER_USER } from '../../support/feeder-client.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { SECRET, SHOP, USERS } from '../topology/support/users.js';
import { Application } from './support/application.js';
import { fillWithAll } from './support/contents.js';
import {
  acceptsWrites,
  podOf,
  RunningMover,
  receivingTopology,
  SOON,
  server,
  withReplica,
} from './support/migration.js';

test('a cutover, a rollback and a second cutover lose nothing, and restore only the removed permissions', {
  tags: 'quick',
}, async () => {
  const [source, rehearsal] = await Promise.all([server(), receivingTopology({ profile: Profile.DURABLE })]);
  const target = podOf(rehearsal);
  const writeAs = (user: string, password: string) => query({ ...source.endpoint, user, password }, 'SET', 'a', '1');
  await fillWithAll(source);
  await source.ask('ACL', 'SETUSER', 'deleted', 'on', '>first', '~*', '+@all');
  await source.ask('ACL', 'SETUSER', 'rotated', 'on', '>first', '~*', '+set', '+get', '(~b* +del)');
  const migration = await new RunningMover(rehearsal, source).until('following');
  await expect(target.ask('SET', 'early', '1')).rejects.toThrow('READONLY');
  expect(await differences(source.endpoint, target.endpoint)).toEqual([]);
  const application = new Application([source, target]);
  await migration.check();

  await migration.cutOver();
  await expect(writeAs('rotated', 'first')).rejects.toThrow('NOPERM');
  await expect(query({ ...source.endpoint, user: 'rotated', password: 'first' }, 'DEL', 'b')).rejects.toThrow('NOPERM');
  expect([await acceptsWrites(source), await acceptsWrites(target)]).toEqual([false, true]);
  await migration.until('moved');
  await source.ask('ACL', 'DELUSER', 'deleted');
  await source.ask('ACL', 'SETUSER', 'rotated', 'resetpass', '>second', '-get');

  await migration.cutOver('source');
  expect([await acceptsWrites(source), await acceptsWrites(target)]).toEqual([true, false]);
  await expect(writeAs('deleted', 'first')).rejects.toThrow('WRONGPASS');
  await expect(writeAs('rotated', 'first')).rejects.toThrow('WRONGPASS');
  expect(await writeAs('rotated', 'second')).toBe('OK');
  const allowed = async (...command: string[]) => (await source.ask('ACL', 'DRYRUN', 'rotated', ...command)) === 'OK';
  expect([await allowed('GET', 'a'), await allowed('DEL', 'a'), await allowed('DEL', 'b')]).toEqual([
    false,
    false,
    true,
  ]);
  expect(await source.ask('ACL', 'USERS')).toEqual(['default', 'rotated']);
  await migration.until('following');

  await migration.cutOver();
  expect(await application.lostOn(target)).toEqual([]);
  expect(await target.ask('EXISTS', CHECKPOINT_KEY)).toBe(0);
});

test('a topology migrates out across a failover and back', {
  tags: 'long',
  timeout: 180_000,
}, async () => {
  const [target, { rehearsal, master: first }] = await Promise.all([server(), healthyRehearsal(WITH_MOVER_USER)]);
  const writer = rehearsal.writer({ perSecond: 100 });
  const migration = await new RunningMover(rehearsal, target, 'to').until('following');
  rehearsal.killServer(first);
  const master = await rehearsal.masterOtherThan(first);
  await rehearsal.healthy();
  await migration.until('following');
  await migration.check();
  await migration.cutOver();
  await migration.until('moved');
  await target.ask('SET', 'later', 'here');
  await expect.poll(() => rehearsal.view.redis(master, 'GET', 'later'), SOON).toBe('here');
  await migration.cutOver('source');
  const { lost, acknowledged } = await writer.report();
  expect(acknowledged).toBeGreaterThan(50);
  expect(lost).toBe(0);
});

test('a migration out resumes from a replica that was behind the copy at a failover', {
  tags: 'long',
  timeout: 180_000,
}, async () => {
  const [target, { rehearsal, master: first }] = await Promise.all([server(), healthyRehearsal(WITH_MOVER_USER)]);
  const lagging = rehearsal.servers.find((pod) => pod !== first) as string;
  rehearsal.freeze(lagging);
  await rehearsal.view.redis(first, 'CLIENT', 'KILL', 'TYPE', 'replica');
  await expect.poll(() => rehearsal.view.redis(first, 'SET', 'before', 'value'), SOON).toBe('OK');
  const stopped = await new RunningMover(rehearsal, target, 'to').until('following');
  stopped.mover.stop();
  await rehearsal.crashPod(first);
  rehearsal.thaw(lagging);
  const master = await rehearsal.masterOtherThan(first);
  await expect.poll(() => rehearsal.view.redis(master, 'SET', 'after', 'value'), SOON).toBe('OK');
  await new RunningMover(rehearsal, target, 'to').until('following');
  await expect.poll(() => target.ask('MGET', 'before', 'after'), SOON).toEqual(['value', 'value']);
});

test('a migration resumes from a replica that was behind the copy at a failover of the source', {
  tags: 'long',
  timeout: 180_000,
}, async () => {
  const [source, rehearsal] = await Promise.all([server(), receivingTopology()]);
  const [promoted, lagging] = [await withReplica(source), await withReplica(source)];
  await source.ask('SET', 'first', 'value');
  await expect.poll(() => lagging.ask('GET', 'first'), SOON).toBe('value');
  await lagging.ask('REPLICAOF', '127.0.0.1', '1');
  await source.ask('SET', 'before', 'value');
  await expect.poll(() => source.ask('INFO', 'replication'), SOON).toContain('connected_slaves:1');
  await expect.poll(() => promoted.ask('GET', 'before'), SOON).toBe('value');
  const stopped = await new RunningMover(rehearsal, source).until('following');
  stopped.mover.stop();
  await promoted.ask('REPLICAOF', 'NO', 'ONE');
  await lagging.ask('REPLICAOF', '127.0.0.1', `${promoted.port}`);
  await promoted.ask('SET', 'after', 'value');
  await expect.poll(() => lagging.ask('GET', 'after'), SOON).toBe('value');
  await new RunningMover(rehearsal, promoted).until('following');
  await expect.poll(() => differences(promoted.endpoint, podOf(rehearsal).endpoint), SOON).toEqual([]);
  expect(await lagging.ask('INFO', 'stats')).toMatch(/sync_full:0\s+sync_partial_ok:1\s/);
});

test('the copy survives a crash of the head and a failover of the source', {
  tags: 'long',
  timeout: 180_000,
}, async () => {
  const [source, rehearsal] = await Promise.all([server(), receivingTopology()]);
  const replica = await withReplica(source);
  const migration = await new RunningMover(rehearsal, replica).until('following');
  const application = new Application([source, replica]);
  await expect.poll(() => application.acknowledged, SOON).toBeGreaterThan(10);
  rehearsal.killServer('cache-0');
  await migration.until('waiting');
  await migration.until('following');
  await source.ask('FAILOVER');
  await expect.poll(() => acceptsWrites(replica), SOON).toBe(true);
  await expect.poll(() => migration.check().then(() => 'ready', String), SOON).toBe('ready');
  await migration.cutOver();
  expect(await application.lostOn(podOf(rehearsal, await rehearsal.healthy()))).toEqual([]);
});

test('a topology with ACL users is opened and fenced for those users', { tags: 'long', timeout: 180_000 }, async () => {
  const auth = Auth.fromSecret(undefined, { users: USERS });
  const [source, rehearsal] = await Promise.all([
    server(),
    receivingTopology({ auth, verification: {} }, undefined, SECRET),
  ]);
  const migration = await new RunningMover(rehearsal, source).until('following');
  const { host, port } = podOf(rehearsal).endpoint;
  const write = () => query({ host, port, user: 'shop', password: SHOP }, 'SET', 'shop:key', 'value');
  await migration.cutOver();
  expect(await write()).toBe('OK');
  await migration.until('moved');
  await migration.cutOver('source');
  // The demotion closes the clients' connections, so the first attempt may get no reply. Neither may succeed.
  await expect(write()).rejects.toThrow();
  await expect(write()).rejects.toThrow(/NOPERM|READONLY/);
  expect(await source.ask('GET', 'shop:key')).toBe('value');
  await migration.until('following');
  await migration.cutOver();
  expect(await write()).toBe('OK');
});

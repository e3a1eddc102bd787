// @module-tag long
import { existsSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { hasEngine } from '../../support/agent/engine.js';
import { leavesCopiesDifferent } from '../../support/audit/rehearsal.js';
import { installed } from '../restore/support.js';
import { timesLogged, untilLogged } from './support/agent.js';
import { crashAll } from './support/all-stopped.js';
import { ALL, fill, kept } from './support/data.js';
import { acknowledged } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { appendOnlyFile, canMount, mountSmall, onVolume, overwriteMiddle, untilOnDisk } from './support/volume.js';

const TIMEOUT_MS = 180_000;
const LONG = { timeout: TIMEOUT_MS };
const DURABLE = { profile: Profile.DURABLE };
const MIB = 2 ** 20;

/** Starts a topology with the test keys, and with `mebibytes` of other data. */
async function started(props: RedisSentinelProps = DURABLE, mebibytes = 0) {
  const { rehearsal, master } = await healthyRehearsal(props);
  await untilOnDisk(rehearsal);
  await writeFiller(rehearsal, master, mebibytes);
  await fill(rehearsal, master);
  const [replica, other] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  // The first stamp can follow a full sync by a second. Until then, a replica's file proves nothing in an election.
  const hasStamp = (pod: string) => readFileSync(appendOnlyFile(rehearsal, pod, 'incr')).includes('agent:mark');
  await rehearsal.until(() => [replica, other].every(hasStamp), 'no stamp reaches the replicas');
  return { rehearsal, master, replica, other };
}

async function writeFiller(rehearsal: Rehearsal, master: string, mebibytes: number): Promise<void> {
  for (let key = 0; key < mebibytes; key++) await rehearsal.view.redis(master, 'SET', `filler:${key}`, 'x'.repeat(MIB));
}

async function fullSyncs(rehearsal: Rehearsal, master: string): Promise<number> {
  return Number((await rehearsal.view.info(master, 'stats')).sync_full);
}

/** Starts a pod whose server takes 30 ms for each key that it loads, so that a test can act before it has synced. */
async function startSlowly(rehearsal: Rehearsal, pod: string): Promise<void> {
  rehearsal.start([pod], ['key-load-delay 30000', 'loading-process-events-interval-bytes 1024']);
  await untilLogged(rehearsal, 'loads=snapshot', [pod]);
}

for (const [name, props] of [
  ['durable', { profile: Profile.DURABLE }],
  ['async', { profile: Profile.ASYNC }],
  ['Valkey', { ...DURABLE, engine: Engine.valkey() }],
] as const) {
  it.skipIf('engine' in props && !hasEngine('valkey'))(
    `${name} needs no full sync in a rolling restart, and keeps every write on disk`,
    LONG,
    async () => {
      const { rehearsal } = await started(props);
      const writer = rehearsal.writer();
      for (const pod of rehearsal.servers.toReversed()) {
        await acknowledged(rehearsal, writer, 50);
        await rehearsal.deletePod(pod);
        const master = await rehearsal.masterOtherThan(pod);
        const before = await fullSyncs(rehearsal, master);
        await acknowledged(rehearsal, writer, 50);
        rehearsal.start([pod]);
        await rehearsal.healthy();
        await untilOnDisk(rehearsal);
        expect(await fullSyncs(rehearsal, master), pod).toBe(before);
        expect(timesLogged(rehearsal, pod, 'setting-restored')).toBe(0);
        expect(await rehearsal.view.redis(pod, 'CONFIG', 'GET', 'replica-serve-stale-data')).toContain('yes');
      }
      await writer.stop();
      await crashAll(rehearsal);
      rehearsal.start();
      await rehearsal.healthy();
      expect(await writer.report()).toMatchObject({ lost: 0 });
    },
  );
}

it('needs no full sync if the data is persisted as snapshots', LONG, async () => {
  const { rehearsal, master } = await healthyRehearsal({
    profile: Profile.ASYNC,
    persistence: Persistence.of({ snapshots: { save: ['3600 1'] } }),
  });
  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  const before = await fullSyncs(rehearsal, master);
  await rehearsal.deletePod(replica);
  await rehearsal.view.redis(master, 'SET', 'missed', 'yes');
  rehearsal.start([replica]);
  await rehearsal.healthy();
  await rehearsal.until(async () => (await rehearsal.view.redis(replica, 'GET', 'missed')) === 'yes', 'it lags');
  expect(await fullSyncs(rehearsal, master)).toBe(before);
});

const withFieldTtls = installed('redis', '7.4.0');

it.skipIf(!withFieldTtls)('keeps a hash field whose TTL was removed while the replica was down', LONG, async () => {
  const searchPath = `${dirname(withFieldTtls?.path ?? '')}:${process.env.PATH}`;
  const { rehearsal, master } = await healthyRehearsal(DURABLE, { searchPath });
  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  const { view } = rehearsal;
  await untilOnDisk(rehearsal);
  await view.redis(master, 'HSET', 'hash', 'other', 'value', 'field', 'value');
  await view.redis(master, 'HEXPIRE', 'hash', '3600', 'FIELDS', '1', 'other');
  await rehearsal.deletePod(replica);
  const script = `redis.call('HPEXPIRE', KEYS[1], 100, 'FIELDS', 1, 'field')
    redis.call('HPERSIST', KEYS[1], 'FIELDS', 1, 'field')
    redis.call('SET', 'done', 'yes')`;
  // This is the engine bug for which applications may not send HPEXPIRE: the append-only files lose the field.
  leavesCopiesDifferent(rehearsal, /^db0 hash field field$/);
  await view.redis(master, 'EVAL', script, '1', 'hash');
  await sleep(100);
  rehearsal.start([replica]);
  await rehearsal.healthy();
  await rehearsal.until(async () => (await view.redis(replica, 'GET', 'done')) === 'yes', 'it lags');
  expect(await view.redis(replica, 'HGET', 'hash', 'field')).toBe('value');
});

it('does not use a snapshot a second time', LONG, async () => {
  const { rehearsal, master, replica } = await started();
  await rehearsal.replacePod(replica);
  await rehearsal.healthy();
  await untilOnDisk(rehearsal);
  await rehearsal.crashPod(replica);
  expect(existsSync(onVolume(rehearsal, replica, 'redis/dump.rdb'))).toBe(true);
  const before = await fullSyncs(rehearsal, master);
  rehearsal.start([replica]);
  await rehearsal.healthy();
  expect(await fullSyncs(rehearsal, master)).toBe(before + 1);
});

it('logs that the backlog was too small, and makes a full sync', LONG, async () => {
  const { rehearsal, master, replica } = await started();
  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'repl-backlog-size', String(MIB));
  await rehearsal.deletePod(replica);
  await writeFiller(rehearsal, master, 4);
  rehearsal.start([replica]);
  await rehearsal.healthy();
  expect(timesLogged(rehearsal, replica, 'Raise replicationBacklog')).toBe(1);
  expect(timesLogged(rehearsal, replica, 'loads=snapshot')).toBe(0);
  expect(await rehearsal.view.redis(replica, 'STRLEN', 'filler:3')).toBe(MIB);
});

it('logs that the server was killed while it saved the snapshot, and makes a full sync', LONG, async () => {
  const { rehearsal, replica } = await started();
  await rehearsal.view.redis(replica, 'CONFIG', 'SET', 'rdb-key-save-delay', '200000');
  const deleted = rehearsal.deletePod(replica);
  await rehearsal.until(() => rehearsal.log(replica, 'redis').includes('Saving the final RDB'), 'it does not save');
  rehearsal.killServer(replica);
  await deleted;
  rehearsal.start([replica]);
  await rehearsal.healthy();
  expect(timesLogged(rehearsal, replica, 'full-sync-needed the server was killed before')).toBe(1);
  expect(await kept(rehearsal, replica)).toBe(ALL);
});

it.skipIf(!canMount())('stops at once, and logs why, if the volume has no room for a snapshot', LONG, async () => {
  const { rehearsal, replica } = await started();
  await rehearsal.crashPod(replica);
  mountSmall(onVolume(rehearsal, replica, 'redis'), '8m');
  rehearsal.start([replica]);
  await rehearsal.healthy();
  await untilOnDisk(rehearsal);
  writeFileSync(onVolume(rehearsal, replica, 'redis/other'), Buffer.alloc(7.5 * MIB));
  await rehearsal.replacePod(replica);
  await rehearsal.healthy();
  expect(timesLogged(rehearsal, replica, 'full-sync-needed a snapshot needs up to')).toBe(1);
  expect(rehearsal.log(replica, 'redis')).not.toContain('Saving the final RDB');
});

it('does not blame the AOF if the snapshot fails to load', LONG, async () => {
  const { rehearsal, replica } = await started();
  await rehearsal.deletePod(replica);
  const dump = onVolume(rehearsal, replica, 'redis/dump.rdb');
  const { atimeMs, mtimeMs } = statSync(dump);
  overwriteMiddle(dump);
  // Bit rot does not change the file's modification time.
  utimesSync(dump, atimeMs / 1000, (Math.floor(mtimeMs) + 0.5) / 1000);
  rehearsal.start([replica]);
  await rehearsal.healthy();
  expect(timesLogged(rehearsal, replica, 'loads=snapshot')).toBe(1);
  expect(timesLogged(rehearsal, replica, 'data-unreadable')).toBe(0);
  expect(await kept(rehearsal, replica)).toBe(ALL);
});

it('a server that is loading its snapshot takes part in a failover without another restart', LONG, async () => {
  const { rehearsal, master, replica, other } = await started();
  await rehearsal.deletePod(replica);
  await startSlowly(rehearsal, replica);
  await rehearsal.crashPod(master);
  expect(await rehearsal.masterOtherThan(master)).toBe(other);
  await untilOnDisk(rehearsal, [replica]);
  expect(await kept(rehearsal, replica, other)).toBe(ALL);
  expect(timesLogged(rehearsal, replica, 'server-killed')).toBe(0);
});

it('skips a large AOF, keeps it until the sync is on disk, and loads it if it is elected', LONG, async () => {
  const { rehearsal, master, replica, other } = await started({}, 10);
  await rehearsal.crashPod(other);
  await rehearsal.view.redis(master, 'SET', 'late', 'yes');
  await rehearsal.until(async () => (await rehearsal.view.redis(replica, 'GET', 'late')) === 'yes', 'it lags');
  await rehearsal.crashPod(replica);
  const increment = appendOnlyFile(rehearsal, replica, 'incr');
  const before = readFileSync(increment);
  const loads = () => rehearsal.log(replica, 'redis').split('DB loaded from append only file').length;
  const loadsBefore = loads();
  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'rdb-key-save-delay', '1000000');
  rehearsal.start([replica]);
  await untilLogged(rehearsal, 'loads=nothing', [replica]);
  // The agent restores changed settings every 5 s, and must not enable the AOF of the empty server.
  await sleep(6000);
  await expect(rehearsal.view.redis(replica, 'GET', 'late')).rejects.toThrow('MASTERDOWN');
  expect(loads()).toBe(loadsBefore);
  expect(readFileSync(increment).equals(before)).toBe(true);
  expect(existsSync(onVolume(rehearsal, replica, 'redis.outdated'))).toBe(false);

  await rehearsal.crashPod(master);
  rehearsal.loseVolume(master);
  rehearsal.start([master, other]);
  expect(await rehearsal.healthy()).toBe(replica);
  expect(timesLogged(rehearsal, replica, 'elected-without-its-file')).toBe(1);
  for (const pod of rehearsal.servers) expect(await rehearsal.view.redis(pod, 'GET', 'late')).toBe('yes');
  await untilOnDisk(rehearsal);
});

it('does not elect an empty server whose skipped AOF a client has overwritten', LONG, async () => {
  const { rehearsal, master, replica, other } = await started(DURABLE, 10);
  await rehearsal.crashPod(other);
  await rehearsal.view.redis(master, 'SET', 'late', 'yes');
  await rehearsal.until(async () => (await rehearsal.view.redis(replica, 'GET', 'late')) === 'yes', 'it lags');
  await sleep(1500);
  await rehearsal.crashPod(replica);
  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'rdb-key-save-delay', '1000000');
  rehearsal.start([replica]);
  await untilLogged(rehearsal, 'loads=nothing', [replica]);
  await expect.poll(() => rehearsal.view.info(replica).then(({ role }) => role), { timeout: 20_000 }).toBe('slave');
  await rehearsal.view.redis(replica, 'CONFIG', 'SET', 'appendonly', 'yes');
  await untilLogged(rehearsal, 'file-overwritten', [replica]);
  await rehearsal.crashPod(master);
  rehearsal.start([other]);
  // A wrong election would take less than this.
  await sleep(10_000);
  rehearsal.start([master]);
  await rehearsal.healthy();
  for (const pod of rehearsal.servers) expect(await rehearsal.view.redis(pod, 'GET', 'late')).toBe('yes');
});

it('loses nothing if all pods are deleted at once', LONG, async () => {
  const { rehearsal } = await started(DURABLE, 10);
  const writer = rehearsal.writer();
  await acknowledged(rehearsal, writer, 100);
  await Promise.all(rehearsal.servers.map((pod) => rehearsal.deletePod(pod)));
  rehearsal.start();
  await rehearsal.healthy();
  await untilOnDisk(rehearsal);
  expect(await writer.report()).toMatchObject({ lost: 0 });
  // The preStop hooks run in any order, so the first pods can save a snapshot while another server is still running.
  const withoutSnapshot = rehearsal.servers.filter((pod) => timesLogged(rehearsal, pod, 'snapshot-skipped') > 0);
  expect(withoutSnapshot).not.toEqual([]);
  for (const pod of withoutSnapshot) expect(timesLogged(rehearsal, pod, 'loads=snapshot')).toBe(0);
});

it('saves and loads no snapshot if no other server keeps running', LONG, async () => {
  const { rehearsal, master, replica, other } = await started();
  await Promise.all([master, other].map((pod) => rehearsal.crashPod(pod)));
  await sleep(5000); // Wait until the last reports of the crashed agents have expired.
  await rehearsal.deletePod(replica);
  expect(rehearsal.log(replica, 'agent')).toContain('no other server kept running');
  rehearsal.start();
  await rehearsal.healthy();
  for (const pod of rehearsal.servers) expect(timesLogged(rehearsal, pod, 'loads=snapshot')).toBe(0);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});

it.for([
  ['master', 0],
  ['master', 4000],
  ['replica', 4000],
] as const)(
  'elects a former %s that has skipped its AOF if the next master is lost, with a restart after %i ms',
  LONG,
  async ([role, restartMs]) => {
    const { rehearsal, master, replica, other } = await started(DURABLE, 10);
    const [heir, lost] = role === 'master' ? [master, replica] : [replica, master];
    await rehearsal.crashPod(other);
    await rehearsal.view.redis(master, 'SET', 'late', 'yes');
    await sleep(2500); // Wait for a stamp.
    await crashAll(rehearsal);
    // This master is too slow to finish a sync.
    rehearsal.start([lost], ['rdb-key-save-delay 1000000']);
    rehearsal.start([other]);
    await untilLogged(rehearsal, 'loads=nothing', [other]);
    const joined = timesLogged(rehearsal, heir, 'follow newMaster');
    rehearsal.start([heir]);
    await rehearsal.until(() => timesLogged(rehearsal, heir, 'follow newMaster') > joined, 'it does not follow');

    const container = rehearsal.container(heir, 'redis');
    container.hold();
    await rehearsal.crashPod(lost);
    await rehearsal.until(() => !container.running, 'the server is not restarted to load its file');
    await sleep(restartMs);
    container.release();
    expect(await rehearsal.masterOtherThan(lost, 20_000)).toBe(heir);
    expect(await rehearsal.view.redis(heir, 'GET', 'late')).toBe('yes');
    expect(await kept(rehearsal, heir)).toBe(ALL);
  },
);

// Planned operations must leave no copy that raises OldDataKept. RESTARTS sets the number of restarts of the master.

import { readFileSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { hasEngine } from '../../support/agent/engine.js';
import { patchedAgent } from '../../support/patched-agent.js';
import { forceSentinelFailover } from '../../support/sentinel-failover.js';
import { timesLogged, untilLogged } from './support/agent.js';
import { addKeys, fill } from './support/data.js';
import { keysInKept } from './support/kept-keys.js';
import { acknowledged, switchOver } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { evaluated } from './support/status.js';
import { keptFolders, onVolume, untilCompared, untilOnDisk, untilStamped } from './support/volume.js';

const RESTARTS = Number(process.env.RESTARTS ?? 2);
const LONG = { tags: 'long', timeout: 120_000 + RESTARTS * 30_000 };
const RESYNC_DELAY_MS = 300;
const SIGTERM_DELAY_MS = 1000;
const RELAY_PORT = 16_399;
/** Makes a server whose preStop hook is running reach its master through a relay. */
const THROUGH_RELAY = {
  source: 'election/role-changer.ts',
  from: 'master as string, String(settings.serverPort)',
  to: `master as string, String(readText(settings.runDir + '/hand-over.asked') === undefined ? settings.serverPort : ${RELAY_PORT})`,
};
const ASYNC = { profile: Profile.ASYNC };
const SNAPSHOTS = { ...ASYNC, persistence: Persistence.of({ snapshots: { save: ['3600 1'] } }) };
const VARIANTS: [string, RedisSentinelProps][] = [
  ['async', ASYNC],
  ['snapshots', SNAPSHOTS],
  ['Valkey', { engine: Engine.valkey() }],
];

async function started(props: RedisSentinelProps = {}, agent?: string) {
  const { rehearsal, master } = await healthyRehearsal(props, { agent });
  await fill(rehearsal, master);
  await untilSettled(rehearsal, props);
  const [replica, other] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  return { rehearsal, master, replica, other };
}

/** Waits until every server has synced and written its files, and every copy has its label. */
async function untilSettled(rehearsal: Rehearsal, { persistence }: RedisSentinelProps = {}): Promise<void> {
  await rehearsal.healthy();
  if (!persistence) await untilOnDisk(rehearsal);
  await untilCompared(rehearsal);
}

async function reportedCopies(rehearsal: Rehearsal): Promise<string[]> {
  const { findings } = await evaluated(rehearsal);
  const messages = findings.flatMap(({ condition, message }) => (condition === 'OldDataKept' ? message : []));
  return [...keptFolders(rehearsal), ...messages];
}

/** Relays connections from `RELAY_PORT` to a server. They get no reply until `isOpen` has resolved. */
function relayTo(host: string, port: number, isOpen: Promise<unknown>): Server {
  return createServer((client) => {
    client.on('error', () => {});
    void isOpen.then(() => pipeline(client, connect(port, host), client, () => {}));
  }).listen(RELAY_PORT, host);
}

/**
 * Stops the master's pod as on a slow machine: the server resyncs with the new master between its hook and SIGTERM.
 * @param isAgentLate whether the agent stalls until the server has exited
 */
async function stopSlowly(rehearsal: Rehearsal, master: string, isAgentLate: boolean): Promise<void> {
  const { view, endpoints, servers } = rehearsal;
  const redis = rehearsal.container(master, 'redis');
  const hook = redis.execute(redis.plan.preStop ?? [], 60_000);
  const linkAtHookEnd = hook.then(async () => (await view.info(master)).master_link_status);
  const isOpen = linkAtHookEnd.then(() => sleep(RESYNC_DELAY_MS));
  const relays = servers.map((pod) => relayTo(endpoints.addressOf(pod), endpoints.serverPort, isOpen));
  expect(await linkAtHookEnd).toBe('down');
  if (isAgentLate) rehearsal.signalAgent(master, 'SIGSTOP');
  const hasResynced = async () => {
    const { master_link_status: link, master_replid: id = '' } = await view.info(master);
    const note = readFileSync(onVolume(rehearsal, master, 'redis/held.json'), 'utf8');
    return link === 'up' && (isAgentLate || note.includes(id));
  };
  await Promise.all([sleep(SIGTERM_DELAY_MS), rehearsal.until(hasResynced, 'no resync')]).finally(() =>
    relays.map((relay) => relay.close()),
  );
  await redis.terminate(30_000);
  rehearsal.signalAgent(master, 'SIGCONT');
  await rehearsal.deletePod(master);
}

async function restartMasters(props: RedisSentinelProps, isAgentLate = false): Promise<void> {
  const { rehearsal } = await started(props, await patchedAgent(THROUGH_RELAY));
  const writer = rehearsal.writer({ writers: 1, perSecond: 50 });
  for (let restart = 0; restart < RESTARTS; restart++) {
    await acknowledged(rehearsal, writer, 10);
    const master = await rehearsal.healthy();
    await stopSlowly(rehearsal, master, isAgentLate);
    rehearsal.start([master]);
    await untilSettled(rehearsal, props);
    expect(await reportedCopies(rehearsal), `restart ${restart + 1}`).toEqual([]);
  }
  expect(await writer.report()).toMatchObject({ lost: 0 });
  if (!isAgentLate) expect(keptFolders(rehearsal, 'covered')).toEqual([]);
}

it('a master that resyncs between its hook and SIGTERM leaves no copy', { timeout: LONG.timeout }, () =>
  restartMasters({}),
);

it.for(VARIANTS)('a slow restart of the master reports no copy: %s', LONG, ([, props], { skip }) => {
  skip(props.engine !== undefined && !hasEngine('valkey'), 'Valkey is not installed');
  return restartMasters(props);
});

it('a slow restart of the master reports no copy if its agent misses the resync', LONG, () => restartMasters({}, true));

it('reports no snapshot that a server saved after a resync that its agent has missed', LONG, async () => {
  const { rehearsal, master, replica, other } = await started(SNAPSHOTS);
  const { view, endpoints } = rehearsal;
  rehearsal.signalAgent(other, 'SIGSTOP');
  await switchOver(rehearsal, master, replica);
  await view.redis(other, 'REPLICAOF', endpoints.addressOf(replica), String(endpoints.serverPort));
  await addKeys(rehearsal, replica, 'late', 10, [other]);
  await rehearsal.container(other, 'redis').terminate(30_000);
  await rehearsal.crashPod(other);
  await view.redis(replica, 'CONFIG', 'SET', 'repl-backlog-size', '16384');
  await addKeys(rehearsal, replica, 'missed', 5000);
  rehearsal.start([other]);
  await rehearsal.until(() => timesLogged(rehearsal, other, 'folder=') > 0, 'no copy is labelled');
  await untilSettled(rehearsal, SNAPSHOTS);
  expect(await reportedCopies(rehearsal)).toEqual([]);
});

/** Moves the master more often than a term's ancestry reaches back. */
async function switchBackAndForth(rehearsal: Rehearsal, one: string, other: string): Promise<void> {
  for (const _ of [1, 2]) {
    await switchOver(rehearsal, one, other);
    await addKeys(rehearsal, other, `${Math.random()}`, 1, [one]);
    await switchOver(rehearsal, other, one);
    await addKeys(rehearsal, one, `${Math.random()}`, 1, [other]);
  }
}

it.for<[string, RedisSentinelProps, 'master' | 'replica']>([
  ['a replica', ASYNC, 'replica'],
  ['a durable master', { profile: Profile.DURABLE }, 'master'],
  ['a replica with snapshots', SNAPSHOTS, 'replica'],
])('reports no copy of %s that returns after four switchovers', LONG, async ([, props, role]) => {
  const { rehearsal, ...pods } = await started(props);
  const removed = pods[role];
  await rehearsal.deletePod(removed);
  const master = await rehearsal.masterOtherThan(removed);
  await switchBackAndForth(rehearsal, master, rehearsal.servers.find((pod) => pod !== removed && pod !== master) ?? '');
  rehearsal.start([removed]);
  await rehearsal.until(() => timesLogged(rehearsal, removed, 'folder=') > 0, 'no copy is labelled');
  await untilSettled(rehearsal, props);
  expect(await reportedCopies(rehearsal)).toEqual([]);
});

/** Makes a master's agent stall once its server has promised, and has paused its writes. */
const STALLS_AFTER_PROMISE = {
  source: 'storage/data-guard.ts',
  from: 'const { position } = joinedWith;',
  to: "const { position } = joinedWith; if (position.wasMaster && position.stream) process.kill(process.pid, 'SIGSTOP');",
};
/** If its Sentinel reports the new master first, the agent demotes its server before it joins the new term. */
const STALLS_BEFORE_DEMOTION = {
  source: 'election/role-changer.ts',
  from: 'const demotion =',
  to: "if (wasMaster && role.kind === 'sealed' && !role.staysMaster) process.kill(process.pid, 'SIGSTOP'); const demotion =",
};

it('reports the copy of a master that has written after its switchover, and rewritten its AOF', LONG, async () => {
  const props = { ...ASYNC, writeSafety: { minReplicasToWrite: 0 } };
  const agent = await patchedAgent(STALLS_AFTER_PROMISE, STALLS_BEFORE_DEMOTION);
  const { rehearsal, master, replica } = await started(props, agent);
  const { view } = rehearsal;
  const switching = switchOver(rehearsal, master, replica).catch(() => {});
  await rehearsal.until(async () => (await view.info(replica)).role === 'master', 'no promotion');
  await view.redis(master, 'CLIENT', 'UNPAUSE');
  expect(await view.redis(master, 'SET', 'lost', 'acknowledged')).toBe('OK');
  const rewrites = async () => Number((await view.info(master)).aof_rewrites);
  const before = await rewrites();
  await view.redis(master, 'BGREWRITEAOF');
  await rehearsal.until(
    async () => (await rewrites()) > before && (await view.info(master)).aof_rewrite_in_progress === '0',
    'no rewrite',
  );
  const isLabelled = () => {
    rehearsal.signalAgent(master, 'SIGCONT');
    return timesLogged(rehearsal, master, 'folder=') > 0;
  };
  await Promise.all([rehearsal.until(isLabelled, 'no copy is labelled'), switching]);
  expect(await Promise.all(keptFolders(rehearsal).map(keysInKept))).toEqual([101]);
});

/** Writes 100 keys that only the master and `replica` receive. */
async function writeWithout(rehearsal: Rehearsal, master: string, replica: string, lagging: string): Promise<void> {
  rehearsal.freeze(lagging);
  await rehearsal.view.redis(master, 'CLIENT', 'KILL', 'TYPE', 'replica');
  const canWrite = async () => (await rehearsal.view.redis(master, 'SET', 'kept:0', 'again')) === 'OK';
  await rehearsal.until(canWrite, 'the replica does not reconnect');
  await addKeys(rehearsal, master, 'lost', 100, [replica]);
}

it.for([
  ['at once', false],
  ['after four switchovers', true],
])('reports the copy of an idle replica with lost writes that returns %s', LONG, async ([, isLate]) => {
  const { rehearsal, master, replica, other } = await started(ASYNC);
  await untilStamped(rehearsal);
  await writeWithout(rehearsal, master, replica, other);
  await sleep(2500); // Wait for a stamp.
  await rehearsal.deletePod(replica);
  await rehearsal.crashPod(master);
  rehearsal.loseVolume(master);
  rehearsal.thaw(other);
  rehearsal.start([master]);
  await rehearsal.until(async () => (await rehearsal.view.redis(master, 'DBSIZE')) === 100, 'no failover');
  if (isLate) await switchBackAndForth(rehearsal, other, master);
  rehearsal.start([replica]);
  await untilLogged(rehearsal, 'files-kept', [replica]);
  expect(await Promise.all(keptFolders(rehearsal).map(keysInKept))).toEqual([200]);
});

it.for<[string, RedisSentinelProps]>([
  ['Redis', ASYNC],
  ['Valkey', { ...ASYNC, engine: Engine.valkey() }],
])('reports the copy of a replica whose lost writes follow a larger message: %s', LONG, async ([, props], { skip }) => {
  skip(props.engine !== undefined && !hasEngine('valkey'), 'Valkey is not installed');
  const { rehearsal, master, replica, other } = await started(props);
  await untilStamped(rehearsal);
  // No stamp follows, so the files do not show that the message has advanced the offset.
  rehearsal.signalAgent(master, 'SIGSTOP');
  await rehearsal.view.redis(master, 'PUBLISH', 'events', 'm'.repeat(100_000));
  await addKeys(rehearsal, master, 'shared', 1, [replica, other]);
  await writeWithout(rehearsal, master, replica, other);
  await sleep(2500); // Wait for the replica's agent to poll.
  rehearsal.freeze(replica);
  await rehearsal.crashPod(master);
  rehearsal.loseVolume(master);
  rehearsal.thaw(other);
  rehearsal.start([master]);
  await rehearsal.until(async () => (await rehearsal.view.redis(master, 'DBSIZE')) === 101, 'no failover');
  rehearsal.thaw(replica);
  await rehearsal.until(() => timesLogged(rehearsal, replica, 'folder=') > 0, 'no copy is labelled');
  expect(keptFolders(rehearsal)).toEqual([expect.stringContaining(`/${replica}/`)]);
});

it.for<[string, RedisSentinelProps]>([
  ['Redis', ASYNC],
  ['Valkey', { ...ASYNC, engine: Engine.valkey() }],
])('SENTINEL FAILOVER on an idle topology reports no copy: %s', LONG, async ([, props], { skip }) => {
  skip(props.engine !== undefined && !hasEngine('valkey'), 'Valkey is not installed');
  const { rehearsal, master } = await started(props);
  await untilStamped(rehearsal);
  await failOver(rehearsal, master);
  expect(await reportedCopies(rehearsal)).toEqual([]);
});

it('SENTINEL FAILOVER under writes reports a copy, because it loses some', LONG, async () => {
  const { rehearsal, master } = await started(ASYNC);
  const writer = rehearsal.writer({ perSecond: 500 });
  await acknowledged(rehearsal, writer, 100);
  await failOver(rehearsal, master);
  expect((await writer.report()).lost).toBeGreaterThan(0);
  expect(await reportedCopies(rehearsal)).not.toEqual([]);
});

async function failOver(rehearsal: Rehearsal, master: string): Promise<void> {
  const isAccepted = async () => (await forceSentinelFailover(rehearsal, master)) === 'OK';
  await rehearsal.until(isAccepted, 'the Sentinel finds no replica', { everyMs: 200 });
  await rehearsal.masterOtherThan(master);
  await untilSettled(rehearsal);
}

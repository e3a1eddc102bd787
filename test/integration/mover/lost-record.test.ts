// @module-tag long
import { expect, test } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { ExternalRedis } from '../../../src/constructs/mover/external-redis.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { headOf, untilPhase, WITH_MOVER_USER } from '../../support/feeder-client.js';
import { endImport } from '../topology/support/agent.js';
import { healthyRehearsal, objectsOf } from '../topology/support/rehearsed.js';
import { acceptsWrites, podOf, RunningMover, receivingTopology, SOON, server } from './support/migration.js';

const TIMEOUT_MS = 180_000;
const MIGRATE_TO = { migrateTo: ExternalRedis.server('target.elsewhere') };

/** Replaces all pods at once. */
async function restart(rehearsal: Rehearsal, props: RedisSentinelProps | undefined, volumes: 'kept' | 'lost') {
  const { pods } = rehearsal;
  await Promise.all(pods.map((pod) => rehearsal.crashPod(pod)));
  if (volumes === 'lost') for (const pod of pods) rehearsal.loseVolume(pod);
  if (props) rehearsal.apply(objectsOf(props));
  await Promise.all(pods.map((pod) => rehearsal.replacePod(pod)));
  await untilPhase(rehearsal, 'receiving');
}

function writableServers(rehearsal: Rehearsal): Promise<boolean[]> {
  return Promise.all(rehearsal.servers.map((pod) => acceptsWrites(podOf(rehearsal, pod))));
}

/** Moves a topology with one key to a plain server, and writes a second key there. */
async function movedOut() {
  const [target, { rehearsal, master }] = await Promise.all([server(), healthyRehearsal(WITH_MOVER_USER)]);
  await podOf(rehearsal, master).ask('SET', 'before', '1');
  const migration = await new RunningMover(rehearsal, target, 'to').until('following');
  await migration.cutOver();
  await target.ask('SET', 'after', '2');
  await migration.until('moved');
  await expect.poll(() => podOf(rehearsal).ask('GET', 'after'), SOON).toBe('2');
  return { target, rehearsal, migration };
}

test(
  'a topology stays read-only after its cutover without migrateTo, until it is promoted by hand',
  async () => {
    const { rehearsal, migration } = await movedOut();
    migration.stop();
    await restart(rehearsal, {}, 'kept');
    expect(await writableServers(rehearsal)).toEqual([false, false, false]);

    const head = await headOf(rehearsal);
    await expect.poll(() => endImport(rehearsal, head), SOON).toMatchObject({ code: 0 });
    expect(await podOf(rehearsal, await rehearsal.healthy()).ask('APPEND', 'before', '1')).toBe(2);
  },
  TIMEOUT_MS,
);

test(
  'a topology that loses its volumes after its cutover is read-only, and cannot erase the target',
  async () => {
    const { target, rehearsal, migration } = await movedOut();
    await restart(rehearsal, MIGRATE_TO, 'lost');
    await migration.until('moved', 'has lost its volumes');
    await expect(migration.mover.discard('target')).rejects.toThrow('The target accepts writes');
    expect(await writableServers(rehearsal)).toEqual([false, false, false]);
    expect(await target.ask('MGET', 'before', 'after')).toEqual(['1', '2']);
    expect(migration.events.map(({ message }) => message).join()).not.toContain('--discard');
  },
  TIMEOUT_MS,
);

test(
  'one command makes the source writable after the topology has lost its data',
  async () => {
    const [source, rehearsal] = await Promise.all([server(), receivingTopology()]);
    await source.ask('SET', 'key', 'value');
    const migration = await new RunningMover(rehearsal, source).until('following');
    await migration.cutOver();
    await migration.until('moved');
    await restart(rehearsal, undefined, 'lost');
    await migration.until('no-writer', "run 'cdkrs cutover --back --force'");
    expect([migration.mover.status.writer, await acceptsWrites(source)]).toEqual([undefined, false]);
    await expect(migration.cutOver('source')).rejects.toThrow('Neither side accepts writes');

    await migration.cutOver('source', { force: true });
    expect([await acceptsWrites(source), await source.ask('KEYS', '*')]).toEqual([true, ['key']]);
    await migration.until('following');
    await migration.cutOver();
    expect(await podOf(rehearsal, await rehearsal.healthy()).ask('KEYS', '*')).toEqual(['key']);
  },
  TIMEOUT_MS,
);

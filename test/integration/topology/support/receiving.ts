import { expect, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import type { EngineKind } from '../../../../src/contract/engine/engine.js';
import { keysIn, parseInfo } from '../../../../src/redis/info.js';
import { derivedPassword } from '../../../../src/redis/internal-users.js';
import { RECEIVING, sendOrder, untilPhase } from '../../../support/feeder-client.js';
import { PlainServer, PROGRAMS, type Program } from '../../mover/support/plain-server.js';
import { type AgentContext, rehearsed } from './rehearsed.js';

export const LOADED_KEYS = 100;

/** Starts a topology, and waits until it is ready to receive. */
export async function receivingRehearsal(props: RedisSentinelProps = {}, context?: AgentContext): Promise<Rehearsal> {
  const rehearsal = await rehearsed({ ...RECEIVING, ...props }, context);
  rehearsal.start();
  await untilPhase(rehearsal, 'receiving');
  return rehearsal;
}

/** Starts a plain server that acts as the feeder. It sends no PINGs, so its offset only changes with writes. */
export async function startFeeder(
  { endpoints }: Rehearsal,
  config: readonly string[] = [],
  engine: EngineKind = 'redis',
): Promise<PlainServer> {
  const user = [
    '--user',
    'replication',
    'on',
    `>${derivedPassword(endpoints.internalPassword, 'replication')}`,
    '+@all',
  ];
  const options = { password: 'feeder', config: ['--repl-ping-replica-period', '3600', ...user, ...config] };
  const feeder = await PlainServer.start(PROGRAMS.find(({ name }) => name.startsWith(engine)) as Program, options);
  onTestFinished(() => feeder.remove());
  return feeder;
}

export function attachOrder({ endpoint: { host, port } }: PlainServer, source = 'the-source') {
  return { order: 'attach', host, port, source };
}

/** Loads keys, half by the dump and half by the stream, and records the load as complete. Returns the final offset. */
export async function load(
  rehearsal: Rehearsal,
  feeder: PlainServer,
  attach = attachOrder(feeder),
  password?: string,
): Promise<number> {
  const fill = (from: number, to: number) => feeder.lua(`for i = ${from}, ${to} do r('SET', 'key:' .. i, i) end`);
  const untilAllHold = async (keys: number) => {
    for (const pod of rehearsal.servers) {
      const hasKeys = async () => {
        const info = await rehearsal.view.info(pod);
        const isRewriting = info.aof_rewrite_in_progress === '1' || info.aof_rewrite_scheduled === '1';
        return !isRewriting && info.master_link_status === 'up' && info.db0?.startsWith(`keys=${keys},`) === true;
      };
      await rehearsal.until(hasKeys, `${pod} does not hold ${keys} keys`, { everyMs: 100 });
    }
  };
  await fill(1, LOADED_KEYS / 2);
  expect(await sendOrder(rehearsal, attach, { password })).toMatchObject({ code: 200, attached: true });
  await untilAllHold(LOADED_KEYS / 2);
  await fill(LOADED_KEYS / 2 + 1, LOADED_KEYS);
  await untilAllHold(LOADED_KEYS);
  const complete = { source: attach.source, state: 'complete' };
  expect(await sendOrder(rehearsal, { order: 'record', load: complete }, { password })).toMatchObject({
    code: 200,
    load: complete,
  });
  return Number(parseInfo(String(await feeder.ask('INFO', 'replication'))).get('master_repl_offset'));
}

/** The number of keys on each server. */
export function keyCounts(rehearsal: Rehearsal) {
  return Promise.all(
    rehearsal.servers.map(async (pod) => keysIn(String(await rehearsal.view.redis(pod, 'INFO', 'keyspace')))),
  );
}

/** Waits until every server has this number of keys, and is not rewriting its files. */
export async function untilStored(rehearsal: Rehearsal, keys: number): Promise<void> {
  for (const pod of rehearsal.servers) {
    const isStored = async () => {
      const info = String(await rehearsal.view.redis(pod, 'INFO', 'persistence', 'keyspace'));
      return keysIn(info) === keys && !/^(aof_rewrite_in_progress|aof_rewrite_scheduled|loading):1/m.test(info);
    };
    await rehearsal.until(isStored, `${pod} has not stored ${keys} keys`, { everyMs: 100 });
  }
}

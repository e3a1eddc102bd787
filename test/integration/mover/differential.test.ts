// @module-tag long
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { CHECKPOINT_KEY } from '../../../src/programs/mover/checkpoint-signer.js';
import { engineOf } from '../../../src/programs/replication/engine.js';
import { queryInfo } from '../../../src/redis/client.js';
import { leavesCopiesDifferent } from '../../support/audit/rehearsal.js';
import { differencesBetween, readContents } from '../../support/compare-servers.js';
import { Workload } from '../../support/workload.js';
import { Link } from './support/link.js';
import { podOf, type Reachable, RunningMover, receivingTopology, server, withReplica } from './support/migration.js';
import { type PlainServer, PROGRAMS, type Program } from './support/plain-server.js';

/** The workload's TTLs are 1 to 5 seconds, so many keys expire while the mover lags. */
const LAG_MS = 3000;
const TIMEOUT_MS = 240_000;

const newest = (family: string) => PROGRAMS.findLast(({ name }) => name.startsWith(family)) as Program;
const ENGINES = [...new Set([PROGRAMS[0] as Program, newest('redis'), newest('valkey')])];

async function expectEqual(replica: Reachable, copy: Reachable): Promise<void> {
  const [expected, actual] = await Promise.all([readContents(replica.endpoint), readContents(copy.endpoint)]);
  expect(expected.size).toBeGreaterThan(50);
  expect(differencesBetween(expected, actual).filter((line) => !line.includes(CHECKPOINT_KEY))).toEqual([]);
}

async function blockWrites(server: PlainServer): Promise<void> {
  // Valkey 9.1.0 never resumes a large pipeline that a pause has interrupted (valkey-io/valkey#4531).
  if (server.program.name.startsWith('valkey 9')) server.freeze();
  else await server.ask('CLIENT', 'PAUSE', `${LAG_MS}`, 'WRITE');
  await sleep(LAG_MS);
  server.thaw();
}

async function migrateUnderLag(from: Program, to: Program, rounds: number): Promise<void> {
  const [source, rehearsal] = await Promise.all([server(from), receivingTopology({}, to)]);
  const target = podOf(rehearsal);
  const replica = await withReplica(source);
  // The mover follows the replica at the address that the replica announces.
  const link = await Link.to(replica);
  await replica.ask('CONFIG', 'SET', 'replica-announce-port', `${link.endpoint.port}`);
  await source.ask('CLIENT', 'KILL', 'TYPE', 'replica');
  await expect
    .poll(() => source.ask('INFO', 'replication'), { timeout: 20_000 })
    .toContain(`port=${link.endpoint.port},state=online`);
  const engines = await Promise.all([source, target].map(({ endpoint }) => queryInfo(endpoint).then(engineOf)));
  const fieldTtls = engines.every(({ hasFieldTtls }) => hasFieldTtls);
  // The workload triggers engine bugs that docs/guarantees.md lists: idle consumers, and changed fields with a TTL.
  leavesCopiesDifferent(rehearsal, fieldTtls && to.name.startsWith('redis') ? / consumers$| field / : / consumers$/);
  const runWorkload = async ({ endpoint }: Reachable, seed: number, lag: () => Promise<unknown>) => {
    const workload = new Workload(endpoint, { seed, fieldTtls, commandsPerSecond: 1000 });
    const running = workload.run(TIMEOUT_MS);
    for (let round = 0; round < rounds; round++) {
      await sleep(1000);
      await lag();
    }
    workload.stop();
    await running;
  };

  await new Workload(source.endpoint, { seed: 1, fieldTtls }).run(1000);
  const migration = await new RunningMover(rehearsal, source).until('following');
  await runWorkload(source, 2, () => link.hold(LAG_MS));
  await migration.cutOver();
  await expectEqual(replica, target);

  await migration.until('moved');
  await runWorkload(target, 3, () => blockWrites(source));
  await migration.cutOver('source');
  await expectEqual(podOf(rehearsal, 'cache-1'), source);
}

test.for(ENGINES.flatMap((from) => ENGINES.map((to) => ({ from, to }))))(
  'the copy equals a real replica after several lags, from $from.name to $to.name',
  { timeout: TIMEOUT_MS },
  ({ from, to }) => migrateUnderLag(from, to, 3),
);

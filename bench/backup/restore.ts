import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Size } from 'cdk8s';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { Auth } from '../../src/constructs/auth/auth.js';
import type { Profile } from '../../src/constructs/server/profile.js';
import { Engine } from '../../src/contract/engine/engine.js';
import { queryInfo } from '../../src/redis/client.js';
import { PlainServer, type Program } from '../../test/integration/mover/support/plain-server.js';
import { objectsOf } from '../../test/integration/topology/support/rehearsed.js';
import { RECEIVING, untilPhase } from '../../test/support/feeder-client.js';

const LOAD_TIMEOUT_MS = 3_600_000;

export async function timed<Result>(run: () => Promise<Result>): Promise<{ result: Result; seconds: number }> {
  const started = performance.now();
  const result = await run();
  return { result, seconds: Math.round((performance.now() - started) / 100) / 10 };
}

/** Runs three servers with their agents on this machine, in the receiving phase. By default, they write append-only files. */
export async function withReceivingTopology<T>(
  program: Program,
  gigabytes: number,
  use: (rehearsal: Rehearsal) => Promise<T>,
  profile?: Profile,
): Promise<T> {
  const [kind, version] = program.name.split(' ');
  const objects = objectsOf({
    ...RECEIVING,
    engine: kind === 'valkey' ? Engine.valkey(version) : Engine.redis(version),
    auth: Auth.none(),
    backup: { schedule: '0 3 * * *', to: 's3:bucket' },
    profile,
    memory: Size.gibibytes(Math.ceil(3 * gigabytes)),
  });
  const rehearsal = await Rehearsal.create(objects, { searchPath: `${dirname(program.path)}:${process.env.PATH}` });
  try {
    rehearsal.start();
    await untilPhase(rehearsal, 'receiving');
    return await use(rehearsal);
  } finally {
    await rehearsal.close();
  }
}

/**
 * Restores by hand: a server starts from `dump.rdb` in the folder, and two replicas sync from it.
 * @param isDurable also waits until all three servers have written the data to an append-only file, as a restore does
 * @returns the duration in seconds. The servers append their logs to `servers.log` in the folder.
 */
export async function restoreByHand(program: Program, folder: string, isDurable: boolean): Promise<number> {
  const logging = ['--logfile', join(folder, 'servers.log')];
  const config = [...logging, '--appendonly', isDurable ? 'yes' : 'no'];
  const replicas = await Promise.all([config, config].map((own) => PlainServer.start(program, { config: own })));
  const servers = [...replicas];
  try {
    const { seconds } = await timed(async () => {
      const master = await PlainServer.start(program, {
        config: [...logging, '--dir', folder],
        startTimeoutMs: LOAD_TIMEOUT_MS,
      });
      servers.push(master);
      // Both replicas share one fork.
      await master.ask('CONFIG', 'SET', 'repl-diskless-sync-delay', '5', 'repl-diskless-sync-max-replicas', '2');
      for (const replica of replicas) await replica.ask('REPLICAOF', '127.0.0.1', `${master.port}`);
      if (isDurable) await master.ask('CONFIG', 'SET', 'appendonly', 'yes');
      for (const server of servers) await untilSettled(server);
    });
    return seconds;
  } finally {
    await Promise.all(servers.map((server) => server.remove()));
  }
}

/** Waits until a server is in sync and is not rewriting its append-only file. */
export async function untilSettled({ endpoint }: PlainServer): Promise<void> {
  for (; ; await sleep(50)) {
    const info = await queryInfo(endpoint).catch(() => undefined);
    const busy = ['loading', 'aof_rewrite_in_progress', 'aof_rewrite_scheduled'].some(
      (field) => info?.get(field) !== '0',
    );
    if (!busy && info?.get('master_link_status') !== 'down') return;
  }
}

// @module-tag long

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { type EngineServer, hasEngine, startServer, temporary } from '../../support/agent/engine.js';
import { replicaLogin } from '../../support/logins.js';
import { ALL, fill, KEYS, rewrite } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { appendOnlyFile, onVolume } from './support/volume.js';

const ENGINES = { redis: Engine.redis(), valkey: Engine.valkey() } as const;

/** The test timeout, in milliseconds. */
const TIMEOUT = 120_000;

describe.each(['redis', 'valkey'] as const)('a stock %s server', (engine) => {
  const skipped = !hasEngine(engine);

  it.skipIf(skipped)(
    "can load a topology's RDB and AOF files, and replicate from it",
    { timeout: TIMEOUT },
    async () => {
      const { rehearsal, master } = await healthyRehearsal({ engine: ENGINES[engine], profile: Profile.DURABLE });
      const replica = rehearsal.servers.find((pod) => pod !== master) as string;
      const outside = await replicaOutside(rehearsal, replica);
      await fill(rehearsal, master);
      await stamped(rehearsal, master);
      await takesFiles(rehearsal, master, replica);
      await rehearsal.until(
        async () => Number(await outside.redis('EXISTS', ...KEYS)) === ALL,
        'the replica outside lags behind',
      );
      expect(await holds(outside)).toBe(ALL);
      expect(await outside.redis('INFO', 'replication')).toContain('master_link_status:up');
      // A replica counts the replicated commands that it cannot execute.
      expect(await outside.redis('INFO', 'errorstats')).not.toContain('errorstat_ERR');
    },
  );
});

/**
 * Starts a server with default settings, except for its address and passwords. It replicates from a replica, because
 * the Sentinels would treat a replica of the master as a member of the topology.
 */
async function replicaOutside(rehearsal: Rehearsal, replica: string): Promise<EngineServer> {
  const { addressOf, redisPort } = rehearsal.endpoints;
  const { masteruser, masterauth } = replicaLogin(rehearsal);
  const follow = [
    '--replicaof',
    addressOf(replica),
    String(redisPort),
    '--masteruser',
    masteruser,
    '--masterauth',
    masterauth,
  ];
  const server = await startServer({ engine: rehearsal.engine }, ...follow);
  const isLinked = async () => String(await server.redis('INFO', 'replication')).includes('master_link_status:up');
  await rehearsal.until(isLinked, 'a replica outside is not let in, or does not take the copy');
  return server;
}

/** Expects a stock server to load all data from a pod's RDB file, and from its AOF. */
async function takesFiles(rehearsal: Rehearsal, master: string, pod: string): Promise<void> {
  // The child process of a full sync may still be running.
  await rehearsal.until(
    async () => (await rehearsal.view.info(pod, 'persistence')).rdb_bgsave_in_progress === '0',
    `${pod} does not end its copy`,
  );
  await rehearsal.view.redis(pod, 'SAVE');
  await rewrite(rehearsal, pod);
  // Write something to the incremental file. Without writes, the next stamp would take 10 s.
  await fill(rehearsal, master);
  await stamped(rehearsal, pod);
  for (const [name, ...args] of [['dump.rdb'], ['appendonlydir', '--appendonly', 'yes']] as const) {
    const dir = temporary();
    cpSync(onVolume(rehearsal, pod, 'redis', name), join(dir, name), { recursive: true });
    const server = await startServer({ engine: rehearsal.engine, dir }, ...args);
    expect(await holds(server), `${name} of ${pod}`).toBe(ALL);
    await server.kill();
  }
}

async function holds(server: EngineServer): Promise<number> {
  expect(String(await server.redis('INFO', 'keyspace')).match(/^db\d+/gm)).toEqual(['db0']);
  return Number(await server.redis('EXISTS', ...KEYS));
}

/** Waits until a pod's AOF contains a position stamp. */
async function stamped(rehearsal: Rehearsal, pod: string): Promise<void> {
  const hasStamp = () => readFileSync(appendOnlyFile(rehearsal, pod, 'incr'), 'latin1').includes('agent:mark');
  await rehearsal.until(hasStamp, `no stamp reaches ${pod}`);
}

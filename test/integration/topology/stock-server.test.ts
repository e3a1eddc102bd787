import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/topology/profile.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { type EngineServer, hasEngine, startServer, temporary } from '../../support/agent/engine.js';
import { ALL, fill, KEYS, rewrite } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { appendOnlyFile, onVolume } from './support/volume.js';

const ENGINES = { redis: Engine.redis(), valkey: Engine.valkey() } as const;

/** Two topologies' lives, and some ten servers, ms. */
const TIMEOUT = 120_000;

describe.each(['redis', 'valkey'] as const)('a %s server as it comes', (engine) => {
  const skipped = !hasEngine(engine);

  it.skipIf(skipped)(
    'takes a topology’s dump, its append-only files, and its replication',
    { timeout: TIMEOUT },
    async () => {
      const { rehearsal, master } = await healthyRehearsal({ engine: ENGINES[engine], profile: Profile.STRICT });
      const replica = rehearsal.servers.find((pod) => pod !== master) as string;
      const outside = await replicaOutside(rehearsal, replica);
      await fill(rehearsal, master);
      await marked(rehearsal, master);
      await takesFiles(rehearsal, master, replica);
      await rehearsal.until(
        async () => Number(await outside.redis('EXISTS', ...KEYS)) === ALL,
        'the replica outside lags behind',
      );
      expect(await holds(outside)).toBe(ALL);
      expect(await outside.redis('INFO', 'replication')).toContain('master_link_status:up');
      // What it cannot carry out it tells its master, and counts.
      expect(await outside.redis('INFO', 'errorstats')).not.toContain('errorstat_ERR');
    },
  );
});

/**
 * Nothing but where it listens, who may log in, and the master's password is against its defaults. It follows a replica: Sentinels
 * would take one that follows the master for the topology's own.
 */
async function replicaOutside(rehearsal: Rehearsal, replica: string): Promise<EngineServer> {
  const { addressOf, redisPort, password } = rehearsal.sites;
  const follow = ['--replicaof', addressOf(replica), String(redisPort), '--masterauth', password ?? ''];
  const server = await startServer({ engine: rehearsal.engine }, ...follow);
  const isLinked = async () => String(await server.redis('INFO', 'replication')).includes('master_link_status:up');
  await rehearsal.until(isLinked, 'a replica outside is not let in, or does not take the copy');
  return server;
}

/** Loads a dump and the append-only files of that server, each on a server of its own. */
async function takesFiles(rehearsal: Rehearsal, master: string, pod: string): Promise<void> {
  // Its child that copied for a replica may still be about.
  await rehearsal.until(
    async () => (await rehearsal.view.info(pod, 'persistence')).rdb_bgsave_in_progress === '0',
    `${pod} does not end its copy`,
  );
  await rehearsal.view.redis(pod, 'SAVE');
  await rewrite(rehearsal, pod);
  // So that there is something after the base. Without any write the next mark takes 10 s.
  await fill(rehearsal, master);
  await marked(rehearsal, pod);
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

/** Waits until the file of that server has a mark. */
async function marked(rehearsal: Rehearsal, pod: string): Promise<void> {
  const hasMark = () => readFileSync(appendOnlyFile(rehearsal, pod, 'incr'), 'latin1').includes('agent:mark');
  await rehearsal.until(hasMark, `no mark reaches ${pod}`);
}

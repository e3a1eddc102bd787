import { randomBytes } from 'node:crypto';
import { Size } from 'cdk8s';
import { describe, expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { discoveryOf } from '../../../src/cli/rehearse/view.js';
import { Engine } from '../../../src/index.js';
import { MasterWatch } from '../../../src/redis/master-watch.js';
import { ReconnectingConnection } from '../../../src/redis/reconnecting-connection.js';
import { acknowledged, masterTerms } from '../../integration/topology/support/master-terms.js';
import { rehearsed } from '../../integration/topology/support/rehearsed.js';
import { isLong } from '../../support/long.js';
import { canRun, ENGINES, PERSISTENT_PROFILES, PROFILES, SEARCH_PATH } from './support.js';

const KEYS = 100_000;
const VALUE = randomBytes(5000).toString('hex');
const COMMANDS_IN_FLIGHT = 500;
const TIMEOUT_MS = 10_000;

/** Writes all keys through one pipelined connection, as fast as the master accepts them. */
async function load({ endpoints }: Rehearsal): Promise<void> {
  const discovery = discoveryOf(endpoints, TIMEOUT_MS, {});
  const watch = new MasterWatch(discovery);
  const client = ReconnectingConnection.toMaster(discovery, watch);
  const connection = await client.connected();
  let next = 0;
  const write = async () => {
    while (next < KEYS) {
      const outcome = await connection?.send(['SET', `bulk:${next++}`, VALUE], TIMEOUT_MS);
      if (outcome?.kind !== 'reply') throw new Error(`A write failed after ${next} keys: ${JSON.stringify(outcome)}`);
    }
  };
  await Promise.all(Array.from({ length: COMMANDS_IN_FLIGHT }, write)).finally(() => {
    client.close();
    watch.close();
  });
}

// These pods use the host's disk, because the disks of `Machines` are too small.
describe.each(ENGINES)('on %s', (engine) => {
  it.runIf(isLong && canRun(engine)).for(PERSISTENT_PROFILES)(
    'a bulk load of 1 GB moves no master, and fails no write (%s)',
    async (profile, { annotate }) => {
      const props = { profile: PROFILES[profile], engine: Engine[engine](), memory: Size.gibibytes(2) };
      const rehearsal = await rehearsed(props, { searchPath: SEARCH_PATH });
      rehearsal.start();
      const master = await rehearsal.healthy();
      const writer = rehearsal.writer({ writers: 1, perSecond: 20, timeoutMs: TIMEOUT_MS });
      await load(rehearsal);
      await acknowledged(rehearsal, writer, 60);
      const { lost, gapMs } = await writer.report();
      expect([masterTerms(writer.acks), lost, writer.lastError]).toEqual([[master], 0, 'none']);
      await annotate(`longest time without a write: ${gapMs} ms`);
    },
  );
});

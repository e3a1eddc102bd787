// @module-tag long
import { Size } from 'cdk8s';
import { describe, expect, it } from 'vitest';
import { supports } from '../../../src/contract/engine/directives.js';
import { OLDEST_DURABLE_VERSION, OLDEST_VERSION } from '../../../src/contract/engine/engine.js';
import { Profile } from '../../../src/index.js';
import { auditProblems } from '../../support/audit/rehearsal.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { acknowledged } from '../topology/support/master-terms.js';
import { healthyRehearsal, rehearsed } from '../topology/support/rehearsed.js';
import { engineOf, searchPathOf } from './support.js';

describe.each(PROGRAMS)('$name', (program) => {
  const [engine, searchPath] = [engineOf(program), searchPathOf(program)];
  if (!engine.isAtLeast(OLDEST_VERSION[engine.kind])) {
    it('a rehearsal warns that this version is not supported', async () => {
      expect((await rehearsed({}, { searchPath })).notes.join()).toContain(`${engine.version} is not supported`);
    });
    return;
  }
  const profiles = [Profile.CACHE, Profile.ASYNC];
  if (engine.isAtLeast(OLDEST_DURABLE_VERSION[engine.kind])) profiles.push(Profile.DURABLE);

  for (const maxmemoryPolicy of ['allkeys-lrm', 'volatile-lrm'] as const) {
    if (!supports(`maxmemory-policy ${maxmemoryPolicy}`, engine.kind, engine.version)) continue;
    it(`cache evicts the same keys on all servers with ${maxmemoryPolicy}`, async () => {
      const props = { engine, profile: Profile.CACHE, maxmemoryPolicy, memory: Size.mebibytes(128) };
      const { rehearsal, master } = await healthyRehearsal(props, { searchPath });
      const write = "redis.call('SET', KEYS[1], string.rep('x', 2 ^ 19), 'EX', 9000)";
      for (let key = 0; key < 200; key++) await rehearsal.view.redis(master, 'EVAL', write, '1', `key:${key}`);
      expect(Number((await rehearsal.view.info(master, 'stats')).evicted_keys)).toBeGreaterThan(0);
      expect(await auditProblems(rehearsal)).toEqual([]);
    });
  }

  for (const profile of profiles) {
    it(`${profile.values.name} replaces a crashed master, and keeps its guarantee`, { timeout: 120_000 }, async () => {
      const { rehearsal, master } = await healthyRehearsal({ engine, profile }, { searchPath });
      expect(rehearsal.version).toBe(engine.version);
      const writer = rehearsal.writer({ confirm: profile !== Profile.DURABLE, perSecond: 25 });
      await acknowledged(rehearsal, writer, 50);
      rehearsal.killServer(master);
      await rehearsal.masterOtherThan(master);
      await rehearsal.healthy();
      await acknowledged(rehearsal, writer, 50);
      const { lost, lostConfirmed } = await writer.report();
      expect(profile === Profile.DURABLE ? lost : lostConfirmed).toBe(0);
    });
  }
});

// @module-tag long
import { describe, expect, it } from 'vitest';
import { OLDEST_DURABLE_VERSION, OLDEST_VERSION } from '../../../src/contract/engine/engine.js';
import { Profile } from '../../../src/index.js';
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

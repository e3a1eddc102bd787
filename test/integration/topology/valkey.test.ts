import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { hasEngine } from '../../support/agent/engine.js';
import { timesLogged, untilLogged } from './support/agent.js';
import { acknowledged } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';

const found = hasEngine('valkey');

it.skipIf(!found)(
  'starts, survives a kill and a planned stop, and verifies, on a real valkey-server',
  { tags: 'quick' },
  async () => {
    const { rehearsal, master } = await healthyRehearsal({ engine: Engine.valkey(), profile: Profile.DURABLE });
    const writer = rehearsal.writer();
    await acknowledged(rehearsal, writer, 200);
    rehearsal.killServer(master);
    await rehearsal.masterOtherThan(master);
    const second = await rehearsal.healthy();
    await rehearsal.replacePod(second);
    expect(await rehearsal.healthy()).not.toBe(second);
    await untilLogged(rehearsal, 'switchover-completed', [second]);
    expect(timesLogged(rehearsal, second, 'switchover-completed')).toBe(1);
    expect(await writer.report()).toMatchObject({ lost: 0 });
    expect(await rehearsal.verify()).toMatchObject({ code: 0 });
  },
);

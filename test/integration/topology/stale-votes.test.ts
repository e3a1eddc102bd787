// @module-tag long
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { isAtLeast, versionIn } from '../../../src/contract/versions/version.js';
import { sentinelPeers } from '../../../src/redis/sentinel.js';
import { hasEngine } from '../../support/agent/engine.js';
import { timesLogged } from './support/agent.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** How long stale votes may take to be cleared, in milliseconds. */
const FORGOTTEN_MS = 400_000;

/**
 * Whether the installed Sentinel expires stale votes by itself. Valkey 8.0.1 does, 9.1.2 does not, and 9.0 is untested.
 */
function forgets(): boolean {
  const version = versionIn(execFileSync('valkey-server', ['--version'], { encoding: 'utf8' })) as string;
  return !isAtLeast(version, '9.0.0');
}

async function votesCounted({ sentinels, view }: Rehearsal): Promise<string[]> {
  const replies = await Promise.all(sentinels.map((pod) => view.sentinel(pod, 'SENTINEL', 'SENTINELS', 'mymaster')));
  return replies
    .flatMap((reply) => sentinelPeers(reply))
    .flatMap(({ id, flags }) => (flags.includes('master_down') ? id : []));
}

it.skipIf(!hasEngine('valkey'))(
  'stale down votes are cleared after a failover, and a Sentinel is restarted only if they do not expire',
  async () => {
    const { rehearsal, master } = await healthyRehearsal({ engine: Engine.valkey(), profile: Profile.CACHE });
    rehearsal.killServer(master, 'SIGSTOP');
    await rehearsal.masterOtherThan(master);
    // The votes can expire after 5 s, which may be before the topology is healthy again.
    expect(await votesCounted(rehearsal)).not.toEqual([]);
    rehearsal.killServer(master, 'SIGCONT');
    await rehearsal.healthy();
    const isForgotten = async () => (await votesCounted(rehearsal)).length === 0;
    await rehearsal.until(isForgotten, 'votes are still counted', { timeoutMs: FORGOTTEN_MS });
    await rehearsal.healthy();
    const ended = rehearsal.sentinels.map((pod) => timesLogged(rehearsal, pod, 'stale-votes'));
    if (forgets()) expect(ended).toEqual([0, 0, 0]);
    else expect(Math.max(...ended)).toBe(1);
  },
  FORGOTTEN_MS + 60_000,
);

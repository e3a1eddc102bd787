import { sentinelPeers, viewOf } from '../../../redis/sentinel.js';
import type { AgentContext } from '../agent-context.js';
import { StaleVotesDriver } from '../drive/stale-votes.js';
import type { SentinelConnections } from '../observe/transport.js';

/**
 * Restarts the local Sentinel if it keeps counting other Sentinels' outdated reports that the master is down.
 * `StaleVotesDriver` makes the decision, and this function connects that driver to the real Sentinel.
 */
export function watchStaleVotes(
  { plan, settings, clock, log }: AgentContext,
  sentinels: SentinelConnections,
  isSentinelRunning: () => boolean,
  killSentinel: () => void,
): StaleVotesDriver {
  return new StaleVotesDriver({
    plan,
    log,
    killSentinel,
    now: () => clock.now(),
    get sentinelRuns() {
      return isSentinelRunning();
    },
    async askVotes(done) {
      const link = sentinels.link(plan.nearest);
      if (!link) return;
      const ask = (what: string) => link.replyTo(['SENTINEL', what, settings.masterName]);
      const [master = null, others = null] = await Promise.all([ask('MASTER'), ask('SENTINELS')]);
      const seesMasterUp = viewOf(master).master.flags.join(',') === 'master';
      done({ seesMasterUp, others: sentinelPeers(others).map(({ flags }) => flags) });
    },
  });
}

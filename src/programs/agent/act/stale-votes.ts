import { sentinelPeers, viewOf } from '../../../redis/sentinel.js';
import type { AgentContext } from '../agent-context.js';
import type { AgentEvent } from '../common/events.js';
import type { PodConfig } from '../decide/observed-state.js';
import type { StaleVotesObservation } from '../decide/stale-votes.js';
import { StaleVotesDriver, type StaleVotesHost } from '../drive/stale-votes.js';
import type { SentinelConnections } from '../observe/transport.js';

const REQUEST_TIMEOUT_MS = 1000;

/**
 * Restarts the local Sentinel if it keeps counting other Sentinels' outdated reports that the master is down.
 * `StaleVotesDriver` makes the decision, and this class connects that driver to the real Sentinel.
 */
export class StaleVotes implements StaleVotesHost {
  private readonly driver = new StaleVotesDriver(this);

  constructor(
    private readonly context: AgentContext,
    private readonly sentinels: SentinelConnections,
    private readonly isSentinelRunning: () => boolean,
    readonly killSentinel: () => void,
  ) {}

  /** The explanation of the last decision, for `/status`. */
  get why(): string {
    return this.driver.why;
  }

  /** Runs the check if it is due, and returns the time of the next one. */
  tick(now: number): number {
    return this.driver.tick(now);
  }

  // The remaining members implement `StaleVotesHost`.

  get plan(): PodConfig {
    return this.context.plan;
  }

  get sentinelRuns(): boolean {
    return this.isSentinelRunning();
  }

  now(): number {
    return this.context.clock.now();
  }

  log(event: AgentEvent): void {
    this.context.log(event);
  }

  askVotes(done: (seen: Pick<StaleVotesObservation, 'seesMasterUp' | 'others'>) => void): void {
    const { plan, settings } = this.context;
    const link = this.sentinels.link(plan.nearest);
    if (!link) return;
    const ask = (what: string) => link.replyTo(['SENTINEL', what, settings.masterName], REQUEST_TIMEOUT_MS);
    void Promise.all([ask('MASTER'), ask('SENTINELS')]).then(([master = null, others = null]) => {
      const seesMasterUp = viewOf(master).master.flags.join(',') === 'master';
      done({ seesMasterUp, others: sentinelPeers(others).map(({ flags }) => flags) });
    });
  }
}

import type { Plan } from '../decide/known.js';
import {
  decideStaleVotes as realDecide,
  STALE_VOTES_LOOK_MS,
  type StaleVotesKnown,
  type StaleVotesMemory,
} from '../decide/stale-votes.js';
import type { AgentEvent } from '../events.js';
import { Rhythm } from './rhythm.js';

/** The own Sentinel, as this step sees it. */
export interface StaleVotesHost {
  readonly plan: Pick<Plan, 'sentinels' | 'nearest'>;
  readonly sentinelRuns: boolean;
  /** ms of the agent's clock. */
  now(): number;
  /** Asks it about its master, and about the others. One that does not answer is not calm. */
  askVotes(done: (seen: Pick<StaleVotesKnown, 'isCalm' | 'others'>) => void): void;
  endSentinel(): void;
  say(event: AgentEvent): void;
}

/** Asks the own Sentinel whose votes it counts, and has carried out what is decided (decide/stale-votes.ts). */
export class StaleVotesDriver {
  /** Why nothing more is done, for /status. */
  why = 'not looked at yet';
  private memory: StaleVotesMemory = {};
  private readonly looks = new Rhythm(STALE_VOTES_LOOK_MS);

  /** @param decide @default - the decisions */
  constructor(
    private readonly host: StaleVotesHost,
    private readonly decide = realDecide,
  ) {}

  /** @returns when to look at it again */
  tick(now: number): number {
    if (this.looks.isUp(now) && this.host.sentinelRuns) this.look();
    return this.looks.due;
  }

  private look(): void {
    const { host } = this;
    const { sentinels, nearest } = host.plan;
    host.askVotes((seen) => {
      const known = { now: host.now(), place: sentinels.indexOf(nearest), ...seen };
      const { memory, orders, say = [], why } = this.decide(known, this.memory);
      this.memory = memory;
      this.why = why;
      for (const event of say) host.say(event);
      for (const order of orders) if (order.do === 'end-sentinel') host.endSentinel();
    });
  }
}

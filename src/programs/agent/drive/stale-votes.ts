import type { Plan } from '../decide/known.js';
import {
  decideStaleVotes as realDecide,
  STALE_VOTES_LOOK_MS,
  type StaleVotesKnown,
  type StaleVotesMemory,
} from '../decide/stale-votes.js';
import type { AgentEvent } from '../events.js';
import { Rhythm } from './rhythm.js';

/** The environment of the check for stale votes: a real pod or the simulation. */
export interface StaleVotesHost {
  readonly plan: Pick<Plan, 'sentinels' | 'nearest'>;
  readonly sentinelRuns: boolean;
  /** The agent's clock, in milliseconds. */
  now(): number;
  /** Polls the local Sentinel about the master and the other Sentinels. `isCalm` is false if it does not reply. */
  askVotes(done: (seen: Pick<StaleVotesKnown, 'isCalm' | 'others'>) => void): void;
  endSentinel(): void;
  say(event: AgentEvent): void;
}

/** Runs the decision about stale votes at a fixed interval and executes its orders. */
export class StaleVotesDriver {
  /** The explanation of the last decision, for `/status`. */
  why = 'not checked yet';
  private memory: StaleVotesMemory = {};
  private readonly looks = new Rhythm(STALE_VOTES_LOOK_MS);

  /**
   * @param decide replaces the decision function, for tests
   * @default - the real decisions
   */
  constructor(
    private readonly host: StaleVotesHost,
    private readonly decide = realDecide,
  ) {}

  /** Runs the check if it is due, and returns the time of the next one. */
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

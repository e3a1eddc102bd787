import { join } from 'node:path';
import { remove } from '../common/files.js';
import { OVERRIDE_TIMEOUT_MS } from '../election/override-request.js';
import { type AgentEvent, event } from '../state/events.js';
import type { AgentReport } from '../state/observed-state.js';
import type { MutableObservedState } from './drive/driver.js';

/**
 * Withdraws an operator's request to end this server's wait (`promoteOrdered`) once the situation has changed.
 *
 * **Invariant: a request never overrules a pod that the operator could not see.** Such a pod may have newer data.
 */
export class PromotionRequest {
  private seen?: { readonly at: number; readonly agents: readonly number[] };

  constructor(
    private readonly runDir: string,
    private readonly log: (event: AgentEvent) => void,
  ) {}

  /** Must run before each pass of the decisions. */
  review(observed: MutableObservedState, own: AgentReport | undefined): void {
    if (!observed.promoteOrdered) {
      this.seen = undefined;
      return;
    }
    const agents = [...observed.agents.keys()];
    this.seen ??= { at: observed.realNow, agents };
    const returned = agents.find((ordinal) => !this.seen?.agents.includes(ordinal));
    const isCurrent = returned === undefined && observed.realNow - this.seen.at < OVERRIDE_TIMEOUT_MS;
    if (isCurrent || own?.isPreparing || own?.isLeading) return;
    remove(join(this.runDir, 'promote'));
    observed.promoteOrdered = false;
    this.seen = undefined;
    const reason = returned === undefined ? 'No election was possible.' : `Server ${returned} has returned.`;
    this.log(event('order-refused', { order: 'promote' }, reason));
  }
}

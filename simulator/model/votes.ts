import type { StaleVotesObservation } from '../../src/programs/agent/sentinel/decide/stale-votes.js';
import type { StaleVotesHost } from '../../src/programs/agent/sentinel/drive/stale-votes.js';
import { flagsOfOthers, isStable } from './queries.js';
import type { Sentinel } from './sentinel.js';
import { StepHost } from './step-host.js';

export class SimulatedVotes extends StepHost implements StaleVotesHost {
  askVotes(done: (seen: Pick<StaleVotesObservation, 'seesMasterUp' | 'others'>) => void): void {
    const sentinel = this.agent.pod.sentinel as Sentinel;
    const read = () => ({ seesMasterUp: isStable(sentinel), others: flagsOfOthers(sentinel) });
    this.ownSentinel.query(read, (seen) => done(seen ?? { seesMasterUp: false, others: [] }));
  }

  clearVotes(): void {
    const sentinel = this.agent.pod.sentinel as Sentinel;
    this.ownSentinel.command(() => sentinel.replaceVoters());
  }
}

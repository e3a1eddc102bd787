import type { FaultEvaluation } from '../../support/load/evaluate.js';
import type { Facts } from './facts.js';
import type { Guarantees } from './fault.js';

/** The recorded result of one trial. Times are in milliseconds. */
export interface Outcome {
  /** `version` is the version that the running engine reported. */
  readonly topology: Pick<Facts, 'profile' | 'engine'> & { readonly version: string };
  /** The commit under test. */
  readonly commit: string;
  /** The writers' delay after each write. Undefined at the default rate. */
  readonly pause?: number;
  /** Set if the topology had TLS and ACL users. */
  readonly secured?: true;
  readonly fault: string;
  readonly promises: Guarantees;
  /** The seed and position, if the trial was part of a random sequence. */
  readonly order?: { readonly seed: number; readonly turn: number };
  readonly writeOutage: number;
  /** The part of the write outage in which the clients were idle. */
  readonly clientsIdle: number;
  readonly readOutage: number;
  readonly acknowledged: number;
  readonly confirmed: number;
  readonly unknown: number;
  readonly lost: number;
  readonly lostConfirmed: number;
  readonly twoMasters: FaultEvaluation['twoMasters'];
  readonly staleReads: number;
  readonly pinnedStaleReads: number;
  readonly masters: readonly string[];
  readonly healthyAfter?: FaultEvaluation['healthyAfter'];
  readonly broken: readonly string[];
  /** The name of the history file. */
  readonly history: string;
}

export function outcomeOf(
  found: FaultEvaluation,
  about: Pick<Outcome, 'topology' | 'commit' | 'pause' | 'secured' | 'promises' | 'order' | 'broken' | 'history'>,
): Outcome {
  return {
    ...about,
    fault: found.fault,
    writeOutage: Math.round(found.writeOutage.ms),
    clientsIdle: Math.round(found.clientsIdle),
    readOutage: Math.round(found.readOutage.ms),
    acknowledged: found.acknowledged,
    confirmed: found.confirmed,
    unknown: found.unknown,
    lost: found.lost.length,
    lostConfirmed: found.lostConfirmed.length,
    twoMasters: { ms: Math.round(found.twoMasters.ms), writes: found.twoMasters.writes },
    staleReads: found.staleReads.length,
    pinnedStaleReads: found.pinnedStaleReads.length,
    masters: found.reigns.map(({ server }) => server),
    healthyAfter: found.healthyAfter && {
      fault: Math.round(found.healthyAfter.fault),
      healed: Math.round(found.healthyAfter.healed),
    },
  };
}

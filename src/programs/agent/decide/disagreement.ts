import { event } from '../events.js';
import { newElection, stepElection } from './election.js';
import type { Address, Known } from './known.js';
import type { DisagreementMemory } from './memory.js';
import type { Needs, Step } from './orders.js';
import { newPromoted, tellAgain } from './switch.js';
import { freshInfo, freshView, majority, others, runningInfo } from './views.js';

/** The interval at which the master's agent checks that the Sentinels agree. */
const LOOK_MS = 5000;
/** The polling interval while the Sentinels disagree. */
const CLOSER_LOOK_MS = 1000;
const FRESH_MS = LOOK_MS + 1000;
/**
 * How long a disagreement must last before the agent resolves it. Sentinels normally converge within two seconds of a
 * failover.
 */
const LASTS_MS = 10_000;

/**
 * Resolves a state in which the Sentinels report different masters in the same epoch. It arises when a Sentinel forgets
 * a vote or is pointed at a master by hand. It is permanent, even across restarts, because only a higher epoch replaces
 * a configuration. While it lasts, no agent can fail over or switch over. The master's agent therefore wins a new epoch
 * and announces its server.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The local server is not master, or a switchover or failover is in progress | None |
 * | In the highest epoch, all Sentinels or none report this server | None |
 * | The disagreement has lasted less than 10 s | Wait |
 * | Another server replies as master | Wait for an operator, because both may have accepted writes |
 * | No majority reports this server, and another reported server is not known to be its replica | Wait for an operator, because that server may be master |
 * | Otherwise | Run an election and announce this server in the new epoch |
 */
export function decideDisagreement(
  known: Known,
  memory: DisagreementMemory,
  undisturbed: boolean,
  nextNumber: () => number,
): Step<DisagreementMemory> {
  const { now, plan } = known;
  const none = (why: string, needs: Needs = {}): Step<DisagreementMemory> => ({
    memory: NOTHING,
    orders: [],
    needs,
    why,
  });
  if (runningInfo(known)?.role !== 'master') return none('not master');
  if (!undisturbed) return none('a failover or switchover is in progress');
  if (memory.told) {
    const { promoted, orders } = tellAgain(known, memory.told, nextNumber);
    const needs = { sentinels: promoted ? 200 : LOOK_MS };
    return { memory: promoted ? { told: promoted } : NOTHING, orders, needs, why: 're-elected', again: 200 };
  }
  const named = namedTogether(known);
  const rivals = [...named.keys()].filter((address) => address !== plan.me);
  const votes = named.get(plan.me) ?? 0;
  if (votes === 0 || rivals.length === 0) return none('the Sentinels agree', { sentinels: LOOK_MS });
  const since = memory.since ?? now;
  const going: DisagreementMemory = { ...memory, since };
  const both = `the Sentinels report ${rivals.join(' and ')} as well as ${plan.me} as master in the same epoch`;
  const waits = (why: string, next = going): Step<DisagreementMemory> => ({
    memory: next,
    orders: [],
    needs: { sentinels: CLOSER_LOOK_MS, servers: CLOSER_LOOK_MS },
    why,
  });
  if (memory.election === undefined) {
    if (now - since < LASTS_MS) return waits(both);
    const rival = mayBeMaster(known, votes >= majority(plan.sentinels.length) ? [] : rivals);
    if (rival !== undefined) {
      const named = `${plan.me},${rivals.join(',')}`;
      const said = `${named} ${rival}`;
      return {
        ...waits(`${rival} may also be master`, { ...going, said }),
        say: memory.said === said ? [] : [event('sentinels-disagree', { named, reason: `${rival}-may-be-master` })],
      };
    }
  }
  const step = stepElection(known, memory.election ?? { ...newElection(known, plan.me), isSettling: true }, nextNumber);
  if (step.outcome === 'going') {
    const { election, orders, needs, why } = step;
    return { memory: { ...going, election }, orders, needs, why, again: 50 };
  }
  // After a failed election, the full wait starts again.
  if (step.outcome === 'lost') return waits(step.why, { ...going, election: undefined, since: now });
  const { epoch } = step;
  return {
    memory: { told: newPromoted(known, plan.me, epoch) },
    orders: [{ do: 'announce', master: plan.me, epoch, number: nextNumber() }],
    needs: { sentinels: 100 },
    why: 're-elected',
    say: [event('settled-disagreement', { epoch, named: `${plan.me},${rivals.join(',')}` })],
  };
}

const NOTHING: DisagreementMemory = {};

/** Counts the Sentinels that report each master in the highest epoch. The result is empty during a failover. */
function namedTogether(known: Known): Map<Address, number> {
  let epoch = -1;
  const named = new Map<Address, number>();
  for (const seen of known.sentinels.values()) {
    const view = freshView(seen, known.now - FRESH_MS);
    if (!view) continue;
    if (view.failoverInProgress) return new Map();
    if (view.epoch < epoch) continue;
    if (view.epoch > epoch) named.clear();
    epoch = view.epoch;
    named.set(view.master, (named.get(view.master) ?? 0) + 1);
  }
  return named;
}

/** Returns another server that replies as master, or else a suspect that is not known to replicate from this server. */
function mayBeMaster(known: Known, suspects: readonly Address[]): Address | undefined {
  const { plan, now, servers } = known;
  const told = (address: Address) => freshInfo(servers.get(address), now - 2 * CLOSER_LOOK_MS);
  return (
    others(known).find((address) => told(address)?.role === 'master') ??
    suspects.find((address) => told(address)?.master !== plan.me)
  );
}

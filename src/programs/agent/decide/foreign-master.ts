import { event } from '../events.js';
import { type Election, newElection, stepElection } from './election.js';
import type { MemberAddress, ObservedState, ServerInfo } from './observed-state.js';
import { idle, type PollNeeds, type Step } from './orders.js';
import { classifyPeers } from './peers.js';
import { freshInfo, majority, otherServers, reportedMaster, runningInfo } from './views.js';

/** Replies of Sentinels and servers are ignored once they are older than this. */
const REPLY_MAX_AGE_MS = 2500;
/** The delay after an election, before the next one can start. */
const ELECTION_RETRY_MS = 1000;
/**
 * The maximum number of unknown replicas (those that are not configured servers) that the agent remembers. It is more
 * than any scale-up adds. Without a limit, clients could exhaust the agent's memory by registering as replicas with
 * PSYNC.
 */
const MAX_NEW_REPLICAS = 32;
/**
 * The polling intervals in milliseconds while the Sentinels report a master outside the topology. The agent must act
 * quickly, because the Sentinels would demote the real master after 8 s, or promote a replica after down-after.
 */
const POLL_NEEDS: PollNeeds = { sentinels: 200, servers: 200 };

export interface ForeignMasterMemory {
  /** Whether a majority of the Sentinels has reported this server as master since it became master. */
  readonly wasReported?: boolean;
  /**
   * The replicas of this master that are not among the configured servers. During a scale-up, these are the new
   * servers.
   */
  readonly newReplicas?: readonly MemberAddress[];
  /** The time at which the agent first saw the Sentinels report a master that is not a member of the topology. */
  readonly since?: number;
  readonly election?: Election;
  readonly notBefore?: number;
}

/**
 * Repairs Sentinels that report a master that is not a member of the topology. Sentinels accept any hello message with
 * a higher epoch, so any client that may publish can make them report a false master. The real master's agent wins an
 * election in a later epoch and announces its own server.
 *
 * An unknown address can also belong to a server that a scale-up has added and a failover has promoted. Replacing that
 * server would lose writes, so the agent acts only if there is no sign of a failover.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The reported master is a member, or has been a replica of this server | None |
 * | The Sentinels have never reported this server as master | None |
 * | Another server is master, or replicates from a different server | Wait |
 * | This server and its replicas are not a majority of the servers | Wait |
 * | Otherwise | Run an election and announce this server |
 */
export function decideForeignMaster(
  observed: ObservedState,
  before: ForeignMasterMemory,
  noSwitchover: boolean,
  nextNumber: () => number,
): Step<ForeignMasterMemory> {
  const { now, plan } = observed;
  const info = runningInfo(observed);
  if (info?.role !== 'master') return idle(EMPTY_MEMORY, 'not master');
  const memory = withNewReplicas(observed, before, info);
  const { master, votes } = reportedMaster(observed, now - REPLY_MAX_AGE_MS);
  const { newReplicas } = memory;
  if (master === undefined || plan.servers.includes(master) || newReplicas?.includes(master) || !noSwitchover) {
    const wasReported = memory.wasReported || (master === plan.me && votes >= majority(plan.sentinels.length));
    return idle({ wasReported, newReplicas }, 'no repair is needed');
  }
  if (!memory.wasReported)
    return idle(
      memory,
      `${master} is not a known member, but may be a new server that was promoted before this agent started`,
    );
  if (memory.since === undefined) {
    const log = [event('foreign-master', { master })];
    return { ...idle({ ...memory, since: now }, `${master} is not a member`, { servers: 0 }), log, again: 50 };
  }
  const obstacle = memory.election ? undefined : repairBlocker(observed, memory.since, memory.notBefore);
  if (obstacle !== undefined) return { ...idle(memory, obstacle, POLL_NEEDS), again: 200 };
  return repair(observed, memory, master, nextNumber);
}

const EMPTY_MEMORY: ForeignMasterMemory = {};

function withNewReplicas({ plan }: ObservedState, memory: ForeignMasterMemory, info: ServerInfo): ForeignMasterMemory {
  let { newReplicas } = memory;
  for (const { address } of info.replicas) {
    if (plan.servers.includes(address) || newReplicas?.includes(address)) continue;
    newReplicas = [...(newReplicas ?? []), address].slice(-MAX_NEW_REPLICAS);
  }
  return newReplicas === memory.newReplicas ? memory : { ...memory, newReplicas };
}

function repairBlocker(observed: ObservedState, since: number, notBefore = since): string | undefined {
  const { now, plan } = observed;
  if (now < notBefore) return 'waiting for the result of the last election';
  const askedSince = Math.max(since, now - REPLY_MAX_AGE_MS);
  if (classifyPeers(observed, askedSince).unknown.length > 0) return 'asking the other servers for their master';
  const replies = otherServers(observed).flatMap(
    (address) => freshInfo(observed.servers.get(address), askedSince) ?? [],
  );
  if (replies.some(({ master }) => master !== plan.me))
    return 'at least one other server is not a replica of this server';
  const linked = replies.filter(({ linkUp }) => linkUp).length;
  return linked + 1 < majority(plan.servers.length)
    ? 'this server and its connected replicas are not a majority of the servers'
    : undefined;
}

function repair(
  observed: ObservedState,
  memory: ForeignMasterMemory,
  foreign: MemberAddress,
  nextNumber: () => number,
): Step<ForeignMasterMemory> {
  const { now, plan } = observed;
  const step = stepElection(
    observed,
    memory.election ?? { ...newElection(observed, plan.me), isRepair: true },
    nextNumber,
  );
  if (step.outcome === 'pending') {
    const { election, orders, needs, why } = step;
    return { memory: { ...memory, election }, orders, needs, why, again: 50 };
  }
  const next = { ...memory, election: undefined, notBefore: now + ELECTION_RETRY_MS };
  if (step.outcome === 'lost') return idle(next, step.why, POLL_NEEDS);
  return {
    memory: next,
    orders: [{ do: 'announce', master: plan.me, epoch: step.epoch, number: nextNumber() }],
    needs: POLL_NEEDS,
    why: `replaced ${foreign} in the Sentinels`,
    log: [event('foreign-master-replaced', { master: foreign, epoch: step.epoch })],
  };
}

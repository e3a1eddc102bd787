import { event } from '../events.js';
import { announceMaster } from './failover.js';
import type { MemberAddress, ObservedState } from './observed-state.js';
import type { Step } from './orders.js';
import { freshInfo, isSilent, majority, reportedMaster, runningInfo } from './views.js';

/**
 * How long to wait for another agent to announce a promotion that it has performed. Agents announce at once, so after
 * this timeout the other agent is assumed to have died.
 */
const AGENT_ANNOUNCE_TIMEOUT_MS = 500;
/**
 * How long the agent tries to announce its server's promotion. After that, the agent relies on the Sentinels, which
 * notice a promotion within a second or two.
 */
const ANNOUNCE_DEADLINE_MS = 3000;

export interface AnnouncementMemory {
  /**
   * The time at which the agent noticed that another process had promoted the local server to replace the master `old`.
   */
  readonly since?: number;
  readonly old?: MemberAddress;
  readonly number?: number;
}

/**
 * Announces the local server as master to the Sentinels after a Sentinel or another agent has promoted it. Clients then
 * find the new master up to a second sooner, because Sentinel notices a promotion only at its next INFO poll.
 *
 * The agent announces only the result of a finished election. This is safe for either kind of winner (leader):
 * - A Sentinel that lists this server as promoted would make the same announcement later.
 * - An agent that died before its announcement cannot have promoted any other server in that epoch.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The local server has changed from replica to master, and this agent did not promote it | Read the Sentinels' last votes |
 * | 3 s have passed | Leave the announcement to the Sentinels |
 * | No leader has a majority of the votes | Wait |
 * | The leader is a Sentinel that lists this server as `promoted` | Announce this server in the leader's epoch |
 * | The leader is a Sentinel that does not list this server as `promoted` | Wait |
 * | The leader is an agent, and a Sentinel already reports its epoch | None |
 * | The leader is an agent, 500 ms have passed, and the old master is down or no longer master | Announce this server in the leader's epoch |
 * | Otherwise | Wait |
 */
export function decideAnnouncement(
  observed: ObservedState,
  memory: AnnouncementMemory,
  wasFollowing: MemberAddress | undefined,
  isOwnPromotion: boolean,
  nextNumber: () => number,
): Step<AnnouncementMemory> {
  const { plan, now } = observed;
  if (runningInfo(observed)?.role !== 'master' || isOwnPromotion)
    return { memory: {}, orders: [], needs: {}, why: 'no promotion by a Sentinel' };
  if (memory.since === undefined) {
    if (wasFollowing === undefined) return { memory: {}, orders: [], needs: {}, why: 'no promotion by a Sentinel' };
    const number = nextNumber();
    return {
      memory: { since: now, old: wasFollowing, number },
      orders: [{ do: 'ask-given-votes', old: wasFollowing, number }],
      needs: { allReplicas: 0 },
      why: "promoted; querying the Sentinels' votes",
      again: 50,
    };
  }
  const { since, old, number } = memory as Required<AnnouncementMemory>;
  if (now - since > ANNOUNCE_DEADLINE_MS)
    return {
      memory: {},
      orders: [],
      needs: {},
      why: 'too late to announce the promotion; the Sentinels will detect it on their own',
    };
  const counted = new Map<string, { votes: number; leader: string; epoch: number }>();
  for (const { vote } of observed.sentinels.values()) {
    if (vote?.order !== number || vote.epoch <= 0 || vote.leader === '*') continue;
    const key = `${vote.leader} ${vote.epoch}`;
    const entry = counted.get(key) ?? { votes: 0, leader: vote.leader, epoch: vote.epoch };
    entry.votes++;
    counted.set(key, entry);
  }
  const elected = [...counted.values()].find(({ votes }) => votes >= majority(plan.sentinels.length));
  if (!elected) {
    return { memory, orders: [], needs: {}, why: 'no majority has voted yet', again: 100 };
  }
  const ordinal = plan.sentinelIds.indexOf(elected.leader);
  const leaderSentinel = ordinal < 0 ? undefined : observed.sentinels.get(plan.sentinels[ordinal] ?? '');
  if (!leaderSentinel)
    return announceAgentPromotion(observed, memory as Required<AnnouncementMemory>, elected.epoch, nextNumber);
  if (leaderSentinel.replicasAt < since)
    return { memory, orders: [], needs: { allReplicas: 0 }, why: 'querying the elected Sentinel', again: 50 };
  if (!(leaderSentinel.replicas?.get(plan.me) ?? '').includes('promoted')) {
    return {
      memory,
      orders: [],
      needs: { allReplicas: 100 },
      why: 'the elected Sentinel is promoting another replica',
      again: 100,
    };
  }
  return {
    memory: {},
    orders: announceMaster(observed, plan.me, elected.epoch, nextNumber()),
    needs: { sentinels: 100 },
    why: 'announced the promotion',
    log: [event('promotion-announced', { epoch: elected.epoch, elected: `${ordinal}`, oldMaster: old })],
  };
}

function announceAgentPromotion(
  observed: ObservedState,
  memory: Required<AnnouncementMemory>,
  epoch: number,
  nextNumber: () => number,
): Step<AnnouncementMemory> {
  const { plan, now } = observed;
  const { since, old } = memory;
  const needs = { sentinels: 100, servers: 100 };
  const wait = (why: string): Step<AnnouncementMemory> => ({ memory, orders: [], needs, why, again: 100 });
  const reported = reportedMaster(observed, since);
  if (reported.epoch >= epoch)
    return { memory: {}, orders: [], needs: {}, why: 'the promotion has already been announced' };
  if (now - since < AGENT_ANNOUNCE_TIMEOUT_MS || reported.answered < majority(plan.sentinels.length))
    return wait('promoted by an agent');
  const seen = observed.servers.get(old);
  // Sentinels remember their votes forever, so the votes may be from an old election, and this server may have been
  // promoted by hand.
  if (freshInfo(seen, since)?.role === 'master') return wait('the old master is still up');
  const isUnreachable = isSilent(seen, now) || (seen?.contact === 'refused' && seen.askedAt >= since);
  if (!freshInfo(seen, since) && !isUnreachable) return wait(`querying ${old}`);
  return {
    memory: {},
    orders: announceMaster(observed, plan.me, epoch, nextNumber()),
    needs: { sentinels: 100 },
    why: 'another agent promoted this server without announcing it; announced the promotion to the Sentinels',
    log: [event('promotion-announced', { epoch, elected: 'agent', oldMaster: old })],
  };
}

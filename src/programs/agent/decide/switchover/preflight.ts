import { SWITCHOVER_EXPIRY_MS } from '../../../../contract/switchover.js';
import type { MemberAddress, ObservedState, ReceivedSwitchover } from '../observed-state.js';
import { freshInfo, localServer, majority, otherServers, reportedMaster } from '../views.js';
import type { Preflight } from './memory.js';

/** How long the preflight checks wait for replies, and for a replica to catch up. Writes continue in the meantime. */
const PREFLIGHT_TIMEOUT_MS = 3000;
/**
 * The maximum replication lag of a replica that a switchover may promote. More lag would lengthen the pause of writes.
 */
const MAX_LAG_MS = 100;

export type PreflightStep =
  | { readonly outcome: 'passed'; readonly candidates: readonly MemberAddress[] }
  | { readonly outcome: 'waiting'; readonly preflight: Preflight; readonly reason: string }
  | { readonly outcome: 'refused'; readonly reason: string };

/** Checks that a switchover can succeed, without changing anything. */
export function stepPreflight(
  observed: ObservedState,
  request: ReceivedSwitchover,
  preflight: Preflight,
): PreflightStep {
  const { now, plan } = observed;
  const { since } = preflight;
  const wait = (reason: string, next = preflight): PreflightStep =>
    now - since < PREFLIGHT_TIMEOUT_MS ? { outcome: 'waiting', preflight: next, reason } : refuse(reason);
  if (observed.realNow - request.madeAt > SWITCHOVER_EXPIRY_MS) return refuse('the request has expired');
  const target = request.to === undefined ? undefined : plan.servers[request.to];
  if (request.to !== undefined && target === undefined) return refuse(`there is no server ${request.to}`);
  if (target === plan.me) return refuse(`server ${request.to} cannot switch over to itself`);

  const master = localServer(observed);
  const info = freshInfo(master, since);
  if (!master || !info) return wait('the master does not reply');
  if (info.role !== 'master') return refuse('this server is no longer the master');
  const reported = reportedMaster(observed, since);
  if (reported.answered < majority(plan.sentinels.length)) return wait('too few Sentinels reply to form a majority');
  if (reported.master !== plan.me || reported.epoch !== request.epoch || reported.failoverInProgress) {
    return refuse('a failover or another switchover has started since the request was made');
  }

  const { checkpoint: previous } = preflight;
  const isRecent = previous !== undefined && now - previous.at <= MAX_LAG_MS;
  const checkpoint = isRecent ? previous : { offset: info.offset, at: master.infoAt };
  const replicas = target === undefined ? otherServers(observed) : [target];
  const problems = replicas.map((address) => problemOf(observed, address, since, checkpoint.offset));
  const candidates = replicas.filter((_, index) => problems[index] === undefined);
  if (candidates.length > 0) return { outcome: 'passed', candidates };
  return wait(problems.join(', and '), { since, checkpoint });
}

function refuse(reason: string): PreflightStep {
  return { outcome: 'refused', reason };
}

/** Returns the reason why a replica cannot be promoted now, or undefined if it can. */
function problemOf(
  { plan, servers }: ObservedState,
  address: MemberAddress,
  since: number,
  offset: number,
): string | undefined {
  const server = `server ${plan.servers.indexOf(address)}`;
  const info = freshInfo(servers.get(address), since);
  if (!info) return `${server} does not reply`;
  if (info.syncing || info.loading) return `${server} is loading data`;
  if (info.master !== plan.me || !info.linkUp) return `${server} is not replicating from the master`;
  if (info.priority <= 0) return `${server} has replica-priority 0`;
  return info.offset < offset ? `${server} is more than ${MAX_LAG_MS} ms behind the master` : undefined;
}

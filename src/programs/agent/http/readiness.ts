import type { Memory } from '../loop/decide/memory.js';
import type { ObservedState } from '../state/observed-state.js';
import { hasData, hasReplicated } from '../state/position.js';
import { type NotReady, RECEIVING_DATA, type ReadinessKind } from '../state/readiness.js';
import { MAX_OBSERVATION_AGE_MS, majority, reportedMaster } from '../state/views.js';

/** Returns why the pod is not ready in the given role, or undefined if it is ready. */
export function whyNotReady(
  of: ReadinessKind,
  observed: ObservedState,
  memory: Memory,
  now: number,
): NotReady | undefined {
  const phase = observed.incarnation?.record?.phase;
  if (phase === 'receiving' || phase === 'promoting') return whileReceiving(of, observed);
  if (of === 'sentinel') return uncertain(sentinel(observed, now));
  const server = uncertain(redis(observed, now));
  // A refused connection is definite: clients cannot connect either, and the server may restart as a replica.
  if (server) return { ...server, certain: observed.servers.get(observed.plan.me)?.contact === 'refused' };
  if (of === 'redis') return uncertain(cannotConfirm(observed, memory));
  return of === 'master' ? master(observed, memory, now) : replica(observed, memory, now);
}

/**
 * Checks readiness while the topology imports data. Returns why the pod is not ready, or undefined if it is.
 * - The kubelet's probes succeed even without data, so that the Services have endpoints before the cutover.
 * - The check for a master always fails.
 * - The check for a replica succeeds only on a standby site.
 */
function whileReceiving(of: ReadinessKind, observed: ObservedState): NotReady | undefined {
  const { plan, servers } = observed;
  if (of === 'sentinel' || (of === 'replica' && servesAsStandby(observed))) return undefined;
  if (of !== 'redis') return RECEIVING_DATA;
  const contact = servers.get(plan.me)?.contact ?? 'unknown';
  return contact === 'answered' ? undefined : uncertain(`the server does not reply (${contact})`);
}

/**
 * Whether the local server belongs to a standby site and can serve reads. A working replication link is not required,
 * because a standby is needed most when the other site is down.
 */
function servesAsStandby(observed: ObservedState): boolean {
  const { contact, info } = observed.servers.get(observed.plan.me) ?? {};
  if (observed.incarnation?.record?.writer?.syncedAt === undefined || contact !== 'answered' || !info) return false;
  return !info.loading && (hasReplicated(info) || hasData(observed));
}

/**
 * Returns why the server is not ready, or undefined if it is. A ready server replies, has loaded its data, and is a
 * master or a replica in sync.
 */
function redis({ plan, servers }: ObservedState, now: number): string | undefined {
  if (!plan.hasServer) return 'there is no server in this pod';
  const seen = servers.get(plan.me);
  if (!seen?.info || seen.contact !== 'answered') return `the server does not reply (${seen?.contact ?? 'unknown'})`;
  const { info, infoAt } = seen;
  if (now - infoAt > MAX_OBSERVATION_AGE_MS)
    return `the server has not replied for ${Math.round((now - infoAt) / 1000)} s`;
  if (info.loading) return 'the server is loading data from disk or from a full sync';
  if (info.role === 'master') return undefined;
  if (!info.linkUp) return `the replica has no link to its master ${info.master}`;
  return info.syncing ? 'the replica is receiving a full sync' : undefined;
}

/**
 * Returns why a linked replica cannot confirm writes yet, or undefined if it can. A rolling update or a drain stops the
 * next pod as soon as this one is ready, because Kubernetes 1.29 to 1.33 ignore `minReadySeconds` for parallel pods.
 */
function cannotConfirm({ plan, servers }: ObservedState, { member }: Memory): string | undefined {
  const info = servers.get(plan.me)?.info;
  if (!plan.isDurable || info?.role !== 'replica') return undefined;
  if (info.isOnDisk === false) return 'the replica has not written its data to disk yet';
  const isLagging = member.report?.replication?.lagging.includes(plan.ordinal);
  return isLagging ? 'the lag exceeds maxLag' : undefined;
}

/**
 * Returns why the Sentinel is not ready, or undefined if it is. A ready Sentinel reports a master. The check does not
 * require a quorum (`CKQUORUM`). If it did, an outage of some Sentinels would make the others unready too, and clients
 * could reach none of them.
 */
function sentinel({ plan, sentinels }: ObservedState, now: number): string | undefined {
  if (!plan.hasSentinel) return 'there is no Sentinel in this pod';
  const seen = sentinels.get(plan.nearest);
  if (!seen?.view || seen.contact !== 'answered') return `the Sentinel does not reply (${seen?.contact ?? 'unknown'})`;
  if (now - seen.viewAt > MAX_OBSERVATION_AGE_MS)
    return `the Sentinel has not replied for ${Math.round((now - seen.viewAt) / 1000)} s`;
  return seen.view.master === '' ? 'the Sentinel reports no master' : undefined;
}

/**
 * Returns why the server is not ready as a master, or undefined if it is. A ready master accepts writes, and a majority
 * of the Sentinels reports it as the master.
 */
function master(observed: ObservedState, memory: Memory, now: number): NotReady | undefined {
  const { plan } = observed;
  if (observed.servers.get(plan.me)?.info?.role !== 'master') return certain('the server is a replica');
  // A proxy closes its connections at once. Until a switchover opens its ballot, replies may still be on their way, and
  // the reply to a pop is the only copy of its job.
  if (memory.switchover.stopping) return certain('the server is stopping');
  if (memory.member.isDeposed) return certain('another master is being elected');
  const reported = reportedMaster(observed, now - MAX_OBSERVATION_AGE_MS);
  const required = majority(plan.sentinels.length);
  if (reported.answered < required)
    return uncertain(`${reported.answered} of ${plan.sentinels.length} Sentinels reply, and ${required} are required`);
  if (reported.master === undefined) return uncertain('the Sentinels report two masters');
  if (reported.master !== plan.me) return certain(`the Sentinels report ${reported.master} as master`);
  if (reported.votes >= required) return undefined;
  return uncertain(`only ${reported.votes} of ${plan.sentinels.length} Sentinels report this server as master`);
}

/**
 * Returns why the server is not ready as a replica, or undefined if it is. A ready replica replicates from the master
 * that the Sentinels report. A replica of a former master would never catch up.
 */
function replica(observed: ObservedState, memory: Memory, now: number): NotReady | undefined {
  const { plan } = observed;
  const info = observed.servers.get(plan.me)?.info;
  if (info?.role !== 'replica') return certain('the server is the master');
  if (memory.member.report?.replication?.lagging.includes(plan.ordinal)) return certain('the lag exceeds maxLag');
  const reported = reportedMaster(observed, now - MAX_OBSERVATION_AGE_MS).master;
  return reported === info.master
    ? undefined
    : uncertain(`the replica replicates from ${info.master}, but the Sentinels report ${reported} as master`);
}

function certain(reason: string): NotReady {
  return { reason, certain: true };
}

function uncertain(reason: string | undefined): NotReady | undefined {
  return reason === undefined ? undefined : { reason, certain: false };
}

import type { IncarnationRecord } from '../../../../contract/receiving.js';
import { event } from '../../events.js';
import type { MemberAddress, ObservedState, ServerInfo } from '../observed-state.js';
import { idle, type Order, type PollNeeds, type Step } from '../orders.js';
import { hasData, hasReplicated } from '../position.js';
import { freshInfo, freshView, infoAt, localServer, majority, otherServers, runningInfo } from '../views.js';
import { isAttached } from './chain.js';
import { save } from './phase.js';
import { asPromoting } from './site-orders.js';
import { headOf, isHead, otherMembers, type ReceivingState, WATCH_PEERS } from './state.js';

/**
 * The Sentinels' epoch when a topology becomes writable after a data import. Epochs 0 and 1 cannot be used, because
 * they identify a new topology, whose server 0 may start empty.
 */
const PROMOTION_EPOCH = 2;
/**
 * The number of Sentinel epochs that are reserved for each promotion of a disaster recovery site. Each promotion starts
 * a new range of epochs, so its epoch is higher than that of any earlier failover.
 */
const EPOCHS_PER_TERM = 1_000_000;
/**
 * The maximum age of a reply from a Sentinel or from the local server. An older reply could miss a failover or a hang.
 */
const VIEW_MAX_AGE_MS = 500;
const REPEAT_ORDER_MS = 1000;
/**
 * The polling intervals during a promotion, in milliseconds. They are short because a migration's clients are paused
 * until the Sentinels have started.
 */
const POLL_NEEDS: PollNeeds = { ...WATCH_PEERS, own: 0, sentinels: 10, reconnect: 10 };

export interface PromotionMemory {
  readonly last?: { readonly order: Order['do']; readonly at: number };
}

/**
 * Makes server 0 the master after a data import, once the promotion is recorded on its volume. The other members become
 * `active` and start their Sentinels as soon as they see that record.
 *
 * If server 0 exits during the promotion, it may have lost data. Its pod then skips the rest of the promotion and
 * becomes `active`, so that the normal start checks (`decideStart`) apply.
 *
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | Server 0 is master | Enter the phase `active` |
 * | Fewer than a majority of the members have recorded the promotion | Wait |
 * | Server 0 is not running | Enter the phase `active` |
 * | A Sentinel considers server 0 down, or reports another master | Kill server 0 |
 * | Server 0 does not hold the imported data | Kill server 0, so that a replica is elected |
 * | Fewer than a majority of the Sentinels report server 0 as master | Wait |
 * | Otherwise | Send `REPLICAOF NO ONE` |
 *
 * @param hasSynced whether the running server has been in sync with the process that imported the data
 */
export function decidePromotion(
  observed: ReceivingState,
  record: IncarnationRecord,
  memory: PromotionMemory,
  hasSynced: boolean,
): Step<PromotionMemory> {
  const { plan, now } = observed;
  const needs = record.site ? { ...POLL_NEEDS, servers: 100 } : POLL_NEEDS;
  const wait = (why: string): Step<PromotionMemory> => ({ ...idle(memory, why, needs), again: 20 });
  const issue = (order: Order, why: string): Step<PromotionMemory> => {
    const { last } = memory;
    if (last?.order === order.do && now - last.at < REPEAT_ORDER_MS) return wait(why);
    const log = order.do === 'end-server' ? [event('server-killed', { reason: why })] : [];
    return { ...wait(why), memory: { last: { order: order.do, at: now } }, orders: [order], log };
  };
  const activate = (reason: string) => ({ ...save({ ...record, phase: 'active' }, reason), memory });
  // Clear an operator's `promote` request. Once the topology is active, it would be taken as consent to lose data.
  if (observed.promoteOrdered) return { ...wait('promoting'), orders: [{ do: 'forget-promote' }] };
  if (observed.incarnation.isSaving) return wait("writing the topology's phase to the volume");
  const info = runningInfo(observed);
  // Become active at once, because a master needs the normal decisions, especially if it has just been isolated.
  if (info?.role === 'master') return activate('promoted');
  if (!isRecordedByMajority(observed)) {
    return idle(memory, 'waiting for a majority of the members to record the promotion', WATCH_PEERS);
  }
  if (observed.server.state !== 'running') return activate('promoted-without-local-server');
  const since = now - VIEW_MAX_AGE_MS;
  const views = plan.sentinels.flatMap((address) => freshView(observed.sentinels.get(address), since) ?? []);
  if (views.some((view) => view.master !== plan.me || view.subjectivelyDown || view.failoverInProgress)) {
    return issue({ do: 'end-server' }, 'failover-during-promotion');
  }
  if (!info || info.loading || infoAt(observed) < since) return wait('the server is not available');
  const holdsLoad = record.load === undefined || hasSynced || holdsNewestData(observed, info);
  // A server that fails to load a dump is left empty and without an offset, even if it was in sync before.
  const isEmptied = record.site !== undefined && !hasReplicated(info) && isBehindReplica(observed, info);
  if (!holdsLoad || isEmptied || isAttached(observed, info)) return issue({ do: 'end-server' }, 'loaded-data-missing');
  if (views.length < majority(plan.sentinels.length)) return wait('a majority of the Sentinels must start');
  return issue({ do: 'follow', server: plan.me }, 'promoting');
}

/** Whether server 0 holds the newest data. Needed only if server 0 has not been in sync with the importing process. */
function holdsNewestData(observed: ReceivingState, info: ServerInfo): boolean {
  if (observed.incarnation.record?.site) {
    if (isBehindReplica(observed, info)) return false;
    if (hasReplicated(info)) return true;
  }
  return hasData(observed) && !observed.data.outdated;
}

function isBehindReplica(observed: ReceivingState, head: ServerInfo): boolean {
  const replicas = otherServers(observed).flatMap((address) => observed.servers.get(address)?.info ?? []);
  return replicas.some(({ priority, offset }) => priority > 0 && offset > head.offset);
}

/**
 * Whether a majority has recorded that the data import is over, counting this pod.
 *
 * The majority may be of the servers, or of all members, including the pods that run only a Sentinel. The second option
 * lets a topology with two servers finish a promotion while one server is down.
 */
export function isRecordedByMajority(observed: ReceivingState): boolean {
  const isActive = (address: MemberAddress) => observed.incarnation.peers.get(address)?.record.phase === 'active';
  return [otherServers(observed), otherMembers(observed.plan)].some(
    (peers) => peers.filter(isActive).length + 1 >= majority(peers.length + 1),
  );
}

/**
 * Handles an operator's `promote` during a data import: the topology becomes writable with the data that it has. The
 * request is refused while the importing process is connected, because the source may still accept writes.
 */
export function decideManualPromotion(observed: ReceivingState, record: IncarnationRecord): Step<undefined> {
  const { plan, incarnation, now } = observed;
  if (!observed.promoteOrdered || incarnation.isSaving || incarnation.pending) return idle(undefined, 'not ordered');
  const info = freshInfo(localServer(observed), now - VIEW_MAX_AGE_MS);
  const wait = { ...idle(undefined, 'promoting', { own: 20 }), again: 20 };
  if (!isHead(plan) || info?.linkUp || info?.syncing) {
    const log = [
      event(
        'order-refused',
        { order: 'promote' },
        'Either this pod is not server 0, or it is still connected to the feeder (the process that imports data).',
      ),
    ];
    return { ...wait, orders: [{ do: 'forget-promote' }], log };
  }
  if (observed.server.state === 'running' && (!info || info.loading)) return wait;
  if (isAttached(observed, info)) return { ...wait, orders: [{ do: 'follow', server: plan.me, master: plan.me }] };
  const { site } = record;
  if (!site) return save({ ...record, phase: 'promoting' }, 'manual-promotion');
  const promoted = { version: site.version + 1, role: 'active', term: site.term + 1, pair: site.pair } as const;
  return save(asPromoting(record, { ...promoted, isForced: true }), 'manual-promotion');
}

/**
 * Returns `observed` with the master and epoch that the local Sentinel must start with after a data import. Nothing is
 * changed if the Sentinel has already run since the import. A Sentinel that has not run cannot have voted, so it can
 * start without waiting for the other Sentinels.
 */
export function withPromotedSentinel(observed: ObservedState): ObservedState {
  const { sentinelState, incarnation, plan } = observed;
  if (!incarnation?.record?.hasReceived) return observed;
  const firstOfTerm = EPOCHS_PER_TERM * ((incarnation.record.site?.term ?? 1) - 1);
  if (sentinelState.configEpoch > firstOfTerm) return observed;
  const configEpoch = firstOfTerm + PROMOTION_EPOCH;
  return { ...observed, sentinelState: { ...sentinelState, master: headOf(plan), configEpoch } };
}

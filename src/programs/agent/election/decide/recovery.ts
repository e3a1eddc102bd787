// The two ways in which an agent gets a record without an election: it replaces a lost one, or it adopts the result of a
// failover that the Sentinels have performed.

import { ancestryOf } from '../../protocol/ancestry.js';
import { FIRST_EPOCH, memoryPosition, storedPosition, syncedId } from '../../protocol/local-position.js';
import type { Position } from '../../protocol/position.js';
import { type Member, missingForRecovery, recover } from '../../protocol/rules.js';
import { type EpochRecord, NO_BALLOT, NO_COORDINATOR } from '../../protocol/state.js';
import { epochLimitOf } from '../../sentinel/decide/sentinel-votes.js';
import { event } from '../../state/events.js';
import type { ObservedState, ServerInfo } from '../../state/observed-state.js';
import { idle, type Order, type Step } from '../../state/orders.js';
import { storedData } from '../../state/position.js';
import { addressOf, isWritable, MANUAL_PROMOTION, nameServers, ordinalOf } from '../../state/reports.js';
import {
  describeSentinelShortage,
  freshInfo,
  freshView,
  isSilent,
  majority,
  REPLY_MAX_AGE_MS,
  reportedMaster,
  runningInfo,
} from '../../state/views.js';

/** How long an agent without a record waits for the reports of all other agents, unless the profile requires them. */
const REPORTS_WAIT_MS = 2000;

/** Returns the epoch of the data on a volume that has no record, or 0 if the volume has never had data. */
export function epochOnVolume({ data, server }: ObservedState): number {
  return data.there || server.state === 'running' ? Math.max(FIRST_EPOCH, data.position.epoch) : 0;
}

/**
 * Writes the first record of a volume that is new, or whose record is damaged or from another topology.
 *
 * | Condition | Action |
 * |---|---|
 * | The server is running | Wait until it has been restarted |
 * | The volume has the data of another topology | Record that it has no usable data |
 * | An operator ran `recover --admit` | Write a record from the reports that have arrived |
 * | `durable`: another agent has not reported | Wait |
 * | Other profiles: no majority of the Sentinels replies | Wait |
 * | `async`: another agent has not reported, and all reporting volumes are empty | Wait |
 * | Other profiles: another agent has not reported, and none reports a master | Wait up to 2 s |
 * | Otherwise | Write a record with the highest epochs that were reported |
 */
export function decideRecovery(observed: ObservedState, nextNumber: () => number): Step<undefined> {
  const { plan, now, server, data, promoteOrdered } = observed;
  const wait = (why: string): Step<undefined> => ({ ...idle(undefined, why, { sentinels: 200 }), again: 200 });
  if (observed.isSavingRecord) return wait('writing to the volume');
  // The position of a running server follows from its record, so that server must restart first (see hang.ts).
  if (server.state === 'running') return wait('the server must restart, because its record is lost');
  const isForeign = observed.epochRecord !== undefined;
  if (isForeign && data.there && server.state === 'waiting') {
    const orders: Order[] = [
      { do: 'set-fact', fact: 'incomplete', holds: true },
      { do: 'read-position', number: nextNumber() },
    ];
    return { ...wait('the volume is from another topology'), orders };
  }
  const peers = [...observed.agents.values()].map(({ report }) => report);
  const missing = missingForRecovery(plan.ordinal, plan.servers.length, peers);
  let epoch = isForeign ? 0 : epochOnVolume(observed);
  const needsAll = plan.isDurable;
  if (!needsAll && isWritable(observed)) {
    const reported = reportedMaster(observed, now - REPLY_MAX_AGE_MS);
    if (reported.answered < majority(plan.sentinels.length)) {
      return wait(describeSentinelShortage(observed, reported.answered));
    }
    if (!peers.some(({ isLeading }) => isLeading)) epoch = Math.max(epoch, reported.epoch);
  }
  const isEarly = now - server.since < REPORTS_WAIT_MS && !peers.some(({ isLeading }) => isLeading);
  // Empty volumes look like a new topology, but the missing pod may have the data.
  const looksNew = epoch === 0 && peers.every((peer) => peer.server === 'recovering' && peer.term.epoch === 0);
  const mayStartOver = looksNew && plan.persistent && plan.whenEmpty !== 'start';
  if (missing.length > 0 && !promoteOrdered && (needsAll || isEarly || mayStartOver)) {
    return wait(
      `this volume is new or has lost its record, so the agent needs a report from every other server. It is waiting for ${nameServers(missing)}. ${MANUAL_PROMOTION}`,
    );
  }
  const record = recover(peers, epoch);
  const orders: Order[] = [{ do: 'save-record', record }];
  // The operator has only agreed to stop waiting. Promoting this empty server takes a second request.
  if (promoteOrdered) orders.push({ do: 'forget-promote' });
  const reason = isForeign ? 'foreign-volume' : 'no-record';
  return {
    ...wait('writing to the volume'),
    orders,
    log: [event('record-created', { epoch: record.term.epoch, reason })],
  };
}

/**
 * Returns the record for a master that the Sentinels have promoted without the agents, as they may in `async` and
 * `cache`. The result's `memory` is undefined if there is no such master.
 */
export function adoptSentinelFailover(observed: ObservedState, member: Member): Step<EpochRecord | undefined> {
  const { plan, now, server } = observed;
  const { record, ballot } = member;
  const since = now - REPLY_MAX_AGE_MS;
  const hasNoTerm = record.term.master === undefined && ballot.epoch === record.term.epoch && ballot.epoch > 0;
  // A replaced master takes the Sentinels' epoch as its ballot before the adoption is on disk.
  const isUnsaved =
    ballot.coordinator === NO_COORDINATOR && record.term.master === plan.ordinal && record.term.epoch < ballot.epoch;
  const isNewer = (epoch = -1) => epoch > ballot.epoch || ((hasNoTerm || isUnsaved) && epoch === ballot.epoch);
  if (plan.isDurable || !isWritable(observed)) return NOTHING_TO_ADOPT;
  // The volume is read when the server's container starts. Until then, its data is unknown.
  if (server.state === 'absent') return idle(undefined, 'the volume has not been read');
  const reported = reportedMaster(observed, since);
  const master = ordinalOf(observed, reported.master);
  if (!isNewer(reported.epoch) || reported.epoch >= epochLimitOf(observed) || master === undefined) {
    return freshView(observed.sentinels.get(plan.nearest), since) ? NOTHING_TO_ADOPT : ASK_SENTINELS;
  }
  const needs = { sentinels: 100, servers: 100, own: 100 };
  const address = addressOf(observed, master) as string;
  const { epoch } = reported;
  const isConfirmed =
    reported.votes >= majority(plan.sentinels.length) &&
    freshInfo(observed.servers.get(address), since)?.role === 'master';
  // A replaced master accepts writes until its agent adopts the new one, which that agent may be unable to reach.
  const isJoinedByPeer =
    master !== plan.ordinal && member.peers.some(({ term }) => term.epoch === epoch && term.master === master);
  const isDeserted = reported.votes >= majority(plan.sentinels.length) && haveReplicasLeft(observed, address);
  // A new volume must not take over an old term from a peer, because it would then pass for a witness of that term.
  if (!isConfirmed && (hasNoTerm || !isJoinedByPeer) && !isDeserted)
    return idle(undefined, `the Sentinels report ${address} as master`, needs);
  const [info, run] = [runningInfo(observed), server.run];
  if (server.state === 'running' && !info) return idle(undefined, 'querying the local server', needs);
  const hasSynced = info?.master === address && info.linkUp;
  const joinedWith =
    info && run !== undefined && !hasSynced
      ? {
          run,
          replicationId: syncedId(info),
          position:
            memoryPosition(record, plan.ordinal, { run, info }) ??
            storedPosition(record, plan.ordinal, storedData(observed)),
        }
      : undefined;
  const ancestry =
    master === plan.ordinal && joinedWith ? promotedAncestry(record, joinedWith.position, info) : undefined;
  const { lineage, forcedIn } = record.term;
  const term = { epoch, master, isWritable: true, startOffset: 0, lineage, forcedIn, ancestry };
  return idle({ ...record, promised: { ...NO_BALLOT, epoch }, term, joinedWith }, `adopting the master ${address}`);
}

/**
 * Returns the record from which to derive the position of the volume. If the Sentinels performed a failover while this
 * agent was down, only the stamps in the AOF show that term.
 */
export function withUnrecordedTerm(observed: ObservedState, record: EpochRecord): EpochRecord {
  const { term } = record;
  const epoch = storedData(observed)?.file?.epoch ?? 0;
  const isUnrecorded =
    !observed.plan.isDurable && term.isWritable && epoch > term.epoch && epoch < epochLimitOf(observed);
  return isUnrecorded ? { ...record, term: { epoch, isWritable: true, startOffset: 0 } } : record;
}

/** Returns the ancestry of a server that a Sentinel has promoted. Its writes since then are not those of the replaced master. */
function promotedAncestry({ term }: EpochRecord, position: Position, info: ServerInfo | undefined) {
  const stream = position.stream && {
    id: info?.previousId ?? position.stream.id,
    offset: info?.previousEnd ?? position.stream.offset,
  };
  return ancestryOf({ term, position: { ...position, stream } });
}

/** Whether this master refuses writes because it has no replicas, and cannot ask `successor` for its role. */
function haveReplicasLeft(observed: ObservedState, successor: string): boolean {
  const { plan, now, servers } = observed;
  const info = runningInfo(observed);
  if (info?.role !== 'master' || successor === plan.me || !isSilent(servers.get(successor), now)) return false;
  return plan.minReplicas > 0 && info.replicas.length === 0;
}

const NOTHING_TO_ADOPT = idle(undefined, 'the Sentinels report no newer master');
const ASK_SENTINELS = idle(undefined, 'the nearest Sentinel does not reply', { sentinels: 1000 });

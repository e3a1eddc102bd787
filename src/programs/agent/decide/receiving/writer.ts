import { type IncarnationRecord, isRestoring } from '../../../../contract/receiving.js';
import { isSiteRecord, newestWriter } from '../../../../contract/writer.js';
import type { ObservedState } from '../observed-state.js';
import { idle, type Step } from '../orders.js';
import { isWritable, peerReports } from '../reports.js';
import { freshInfo, otherServers } from '../views.js';
import { save } from './phase.js';
import { isPastReceiving, type ReceivingState, WATCH_PEERS, withPromotionOf } from './state.js';
import { asReadOnly } from './writer-orders.js';

const REPLY_MAX_AGE_MS = 1500;
const LACKS_STANDBY_OF =
  "this volume belongs to a site of an active/standby pair, but the topology has no 'standbyOf'. Add 'standbyOf' again, or set 'standbyOf: none' if the other site is gone for good";
const AWAITS_BRIDGE =
  "all servers are down, and the bridge pod has not confirmed that this site is still the active one. See 'cdkrs status'";

/** Whether another member may have a newer record of which side accepts writes, so that the agent must watch its peers. */
export function mayChangeWriter(observed: ObservedState): boolean {
  const { mayReceive, mayRestore, isSite, record } = observed.incarnation ?? {};
  if (mayReceive || mayRestore || isSite || record?.writer?.isPending || !isWritable(observed)) return true;
  // This pod may have been down during a cutover, and have returned after the migration was removed from the file.
  return peerReports(observed).some(({ ballot }) => !ballot.isWritable);
}

/**
 * Copies the record of which side may accept writes from another member that has a newer one, and changes this pod's
 * phase to match. The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The peer's volume is from an earlier topology (its data set ID, site pair and migration all differ) | Ignore the peer |
 * | The peer's record is not newer than this pod's | None |
 * | The record's role is `active`, this pod is `receiving`, and the peer is not restoring | Copy the record and join the promotion |
 * | The record's role is read-only, and this pod is `active` or `promoting` | Copy the record and become `receiving` |
 * | Otherwise | Copy the record and keep the phase |
 */
export function decideWriter(observed: ReceivingState): Step<undefined> {
  const { record, isSaving } = observed.incarnation;
  const noAction = idle(undefined, 'no peer has a newer record', WATCH_PEERS);
  if (!record || record.phase === 'new' || isSaving) return noAction;
  const peers = relatedPeers(observed, record);
  const writer = newestWriter([record, ...peers]);
  if (!writer || writer === record.writer) return noAction;
  const reason = `role-${writer.role}`;
  const isActive = writer.role === 'active';
  const holder = peers.find((peer) => peer.writer === writer) as IncarnationRecord;
  if (isActive === isPastReceiving(record) || (isActive && isRestoring(holder)))
    return { ...save({ ...record, writer }, reason), log: [] };
  if (!isActive) return save(asReadOnly(record, writer), reason);
  return save(withPromotionOf(observed, record, holder), reason);
}

function relatedPeers(observed: ReceivingState, own: IncarnationRecord): IncarnationRecord[] {
  const { incarnation, plan, epochRecord } = observed;
  const relationOf = ({ writer }: IncarnationRecord) => writer?.pair ?? writer?.migration?.id;
  const relation = relationOf(own);
  const records = [...incarnation.peers.values()].map(({ record }) => record);
  // A master that has started empty has a new ID, which its replicas may not have copied yet.
  const ordinal = epochRecord?.term.master ?? -1;
  // The last master's pod may have returned with a volume of another topology, which only its report reveals.
  const isMember = peerReports(observed).some((report) => report.ordinal === ordinal);
  const master = isMember ? incarnation.peers.get(plan.servers[ordinal] ?? '')?.record : undefined;
  return records.filter(
    (peer) => peer === master || peer.id === own.id || (relation !== undefined && relationOf(peer) === relation),
  );
}

/**
 * Returns `observed` without the peers whose phase must not be copied: those that have missed a demotion, and a
 * former head whose promotion has expired.
 */
export function withoutOutdatedPeers(observed: ReceivingState): ReceivingState {
  const { record, peers } = observed.incarnation;
  const valid = [...peers].filter(([, peer]) => !hasExpired(observed, peer.record));
  const newest = newestWriter([record, ...valid.map(([, peer]) => peer.record)]);
  const isCurrent = (peer: IncarnationRecord) =>
    !newest || !isPastReceiving(peer) || (newest.role === 'active' && (peer.writer?.term ?? 1) >= newest.term);
  const current = new Map(valid.filter(([, peer]) => isCurrent(peer.record)));
  return { ...observed, incarnation: { ...observed.incarnation, peers: current } };
}

/** A promotion that only the head has recorded expires once this agent has promised to elect another head. */
function hasExpired({ plan, epochRecord, isSavingRecord }: ReceivingState, peer: IncarnationRecord): boolean {
  // Two servers cannot elect another head without the first.
  if (peer.phase !== 'promoting' || plan.servers.length <= 2) return false;
  return !epochRecord || isSavingRecord === true || epochRecord.promised.epoch > (peer.promotedIn ?? 0);
}

/**
 * Keeps the server of an active disaster recovery site from starting after a full outage, until the bridge pod has checked
 * that the other site was not promoted in the meantime.
 * @returns undefined if the usual start decision applies
 */
export function holdStart<Memory>(observed: ObservedState, memory: Memory): Step<Memory> | undefined {
  const { incarnation, server, now } = observed;
  if (
    !incarnation ||
    !isSiteRecord(incarnation.record?.writer) ||
    incarnation.isFormerSite ||
    server.state !== 'waiting'
  )
    return undefined;
  if (!isWritable(observed)) return undefined;
  // A GitOps tool may have applied a file from before `standbyOf`, which has no bridge that could fence this site.
  if (!incarnation.isSite) return { ...idle(memory, LACKS_STANDBY_OF), again: 1000 };
  const { startAllowedAt = Number.NEGATIVE_INFINITY } = incarnation;
  if (startAllowedAt >= server.since) return undefined;
  if (otherServers(observed).some((address) => freshInfo(observed.servers.get(address), now - REPLY_MAX_AGE_MS)))
    return undefined;
  return { ...idle(memory, AWAITS_BRIDGE, { servers: 200 }), again: 100 };
}

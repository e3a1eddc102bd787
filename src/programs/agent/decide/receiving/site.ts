import type { IncarnationRecord } from '../../../../contract/receiving.js';
import type { ObservedState } from '../observed-state.js';
import { idle, type Step } from '../orders.js';
import { isWritable } from '../reports.js';
import { freshInfo, otherServers } from '../views.js';
import { save } from './phase.js';
import { asReadOnly } from './site-orders.js';
import { isPastReceiving, newestSite, type ReceivingState, WATCH_PEERS } from './state.js';

/**
 * The longest time that a server waits for the bridge pod after a full outage. The bridge, which connects two disaster
 * recovery sites, checks whether the other site was promoted in the meantime.
 */
const BRIDGE_TIMEOUT_MS = 30_000;
const REPLY_MAX_AGE_MS = 1500;
const LACKS_STANDBY_OF =
  "this volume belongs to a site of an active/standby pair, but the topology has no 'standbyOf'. Add 'standbyOf' again, or set 'standbyOf: none' if the other site is gone for good";

/**
 * Copies the site record from another member that has a newer one, and changes this pod's phase to match. The site
 * record holds the topology's role in a pair of disaster recovery sites. The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The peer's volume is from an earlier topology (its data set ID and site pair both differ) | Ignore the peer |
 * | The peer's site record is not newer than this pod's | None |
 * | The record's role is `active`, and this pod is `receiving` | Copy the record and become `active` |
 * | The record's role is read-only, and this pod is `active` or `promoting` | If the topology has `standbyOf`, copy the record and become `receiving` |
 * | Otherwise | Copy the record and keep the phase |
 */
export function decideSite(observed: ReceivingState): Step<undefined> {
  const { record, isSaving, isSite } = observed.incarnation;
  const noAction = idle(undefined, 'no newer site record', isSite ? WATCH_PEERS : undefined);
  if (!record || record.phase === 'new' || isSaving) return noAction;
  const peers = relatedPeers(observed, record);
  const site = newestSite([record, ...peers]);
  if (!site || site === record.site) return noAction;
  const reason = `site-${site.role}`;
  if ((site.role === 'active') === isPastReceiving(record)) return { ...save({ ...record, site }, reason), log: [] };
  if (site.role !== 'active') return isSite ? save(asReadOnly(record, site), reason) : noAction;
  const { load } = peers.find((peer) => peer.site === site) ?? {};
  return save({ ...record, phase: 'active', load, site }, reason);
}

function relatedPeers({ incarnation }: ReceivingState, { id, site }: IncarnationRecord): IncarnationRecord[] {
  const records = [...incarnation.peers.values()].map(({ record }) => record);
  return records.filter((peer) => peer.id === id || (site?.pair !== undefined && peer.site?.pair === site.pair));
}

/**
 * Returns `observed` without the peers whose phase must not be copied: those that have missed the site's demotion, and a
 * former head whose promotion has expired.
 */
export function withoutOutdatedPeers(observed: ReceivingState): ReceivingState {
  const { record, peers } = observed.incarnation;
  const valid = [...peers].filter(([, peer]) => !hasExpired(observed, peer.record));
  const newest = newestSite([record, ...valid.map(([, peer]) => peer.record)]);
  const isCurrent = (peer: IncarnationRecord) =>
    !newest || !isPastReceiving(peer) || (newest.role === 'active' && (peer.site?.term ?? 1) >= newest.term);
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
 * Keeps the server of an active disaster recovery site from starting while the other site may have been promoted.
 * @returns undefined if the usual start decision applies
 */
export function holdStart<Memory>(observed: ObservedState, memory: Memory): Step<Memory> | undefined {
  const { incarnation, server, now } = observed;
  if (!incarnation?.record?.site || incarnation.isFormerSite || server.state !== 'waiting') return undefined;
  if (!isWritable(observed)) return undefined;
  // A GitOps tool may have applied a file from before `standbyOf`, which has no bridge that could fence this site.
  if (!incarnation.isSite) return { ...idle(memory, LACKS_STANDBY_OF), again: 1000 };
  const { startAllowedAt = Number.NEGATIVE_INFINITY } = incarnation;
  if (startAllowedAt >= server.since || now - server.since >= BRIDGE_TIMEOUT_MS) return undefined;
  if (otherServers(observed).some((address) => freshInfo(observed.servers.get(address), now - REPLY_MAX_AGE_MS)))
    return undefined;
  const why = `all servers are down; waiting up to ${BRIDGE_TIMEOUT_MS / 1000} s for the bridge pod to check whether the other site was promoted`;
  return { ...idle(memory, why, { servers: 200 }), again: 100 };
}

import { RESTORING } from '../../../contract/receiving.js';
import { type BridgeState, claimOf, includesPosition, lastSecond, type SiteStatus } from '../../../contract/site.js';
import { movedTo, newPair, outranks, type WriterClaim, type WriterRecord } from '../../../contract/writer.js';

/**
 * The new role and writer term to store for a site. The version number is added when the change is saved.
 */
export type SiteChange = Omit<WriterRecord, 'version'>;

/** The next action of a bridge when no user's command is running, and the state to report. */
export interface RoutineStep {
  readonly state: BridgeState;
  readonly text: string;
  readonly save?: SiteChange;
  readonly action?: 'replicate' | 'allow-start';
}

/** The facts that a bridge's automatic actions depend on, apart from the status of the two sites. */
export interface RoutineInput {
  /** The other site's role and writer term, if that site refuses this site's password. */
  readonly claim?: WriterClaim;
  /** Whether nothing has replied at the other site's address for a while, or a user has forced a promotion. */
  readonly isPeerLost: boolean;
  /** The time in ms since 1970. */
  readonly now: number;
}

/**
 * How many seconds of writes the active site may lose before the standby stops replicating to protect its own copy.
 * After a smaller loss, the standby continues, and loses the same writes.
 *
 * The value covers the 2 s that a failover or crash can lose (`appendfsync everysec`), plus a measurement error of up
 * to 1.5 s.
 */
const MAX_LOST_SECONDS = 5;

/**
 * Decides the bridge's next automatic action from the status of both sites. The bridge never promotes a site by itself.
 * If the other site has lost data, the bridge waits for a user to decide. A writer term is a counter that orders promotions.
 *
 * | Condition | Action |
 * |---|---|
 * | A restore of this site is unfinished, and the other site is active and takes precedence | Become `fenced`, which ends the restore |
 * | A restore of this site is unfinished | Wait |
 * | This site is active, and has not stored its role yet | Store the role `active` and a new pair |
 * | Both sites are active, and the other site takes precedence | Become `fenced` (read-only) |
 * | Both sites are active, and the other site does not take precedence | Report a split brain |
 * | This site is active and has no master, and the other site is read-only or lost | Allow the servers to start |
 * | This site is read-only, and the other site is unreachable, is read-only or has no master | Wait |
 * | Only the other site is active, and it may lack data that this site has | Wait for a user to decide |
 * | Only the other site is active, and this site is not its standby yet | Become `standby`, and adopt its term |
 * | This site is the standby of the active site | Replicate from the active site |
 *
 * @param peer undefined if the other site cannot be reached
 */
export function decideRoutine(site: SiteStatus, peer: SiteStatus | undefined, input: RoutineInput): RoutineStep {
  const claim = peer ? claimOf(peer) : input.claim;
  if (site.isRestoring) return whileRestoring(site, claim, peer?.hasMaster !== false);
  return site.record.role === 'active' ? whileActive(site, claim, input) : whileReadOnly(site, peer);
}

/** A read-only site may be restored only while the other site accepts no writes, and has not been promoted since. */
function whileRestoring(site: SiteStatus, peer: WriterClaim | undefined, mayPeerWrite: boolean): RoutineStep {
  const wait = { state: 'starting', text: RESTORING } as const;
  if (peer?.record.role !== 'active') return wait;
  const { role, term } = site.record;
  const yields = role === 'active' ? !outranks(claimOf(site), peer) : mayPeerWrite || peer.record.term > term;
  if (!yields) return wait;
  return { state: 'blocked', text: 'The other site is active, so the restore is stopped.', save: fenced(site, peer) };
}

function whileActive(site: SiteStatus, peer: WriterClaim | undefined, { isPeerLost, now }: RoutineInput): RoutineStep {
  const { pair, term } = site.record;
  const active = { state: 'active', text: `This site is active in term ${term}.` } as const;
  if (pair === undefined) return { ...active, save: { role: 'active', term: term + 1, pair: newPair(site.id, now) } };
  if (peer?.record.role === 'active') {
    if (outranks(claimOf(site), peer)) {
      return { state: 'split-brain', text: "Both sites are active, until the other site's bridge fences that site." };
    }
    return { state: 'blocked', text: 'The other site takes precedence.', save: fenced(site, peer) };
  }
  if (site.hasMaster) return active;
  if (peer || isPeerLost) return { ...active, action: 'allow-start' };
  if (site.servers > 0) return active;
  return { state: 'disconnected', text: 'This site does not start, because the other site may have been promoted.' };
}

function whileReadOnly(site: SiteStatus, peer: SiteStatus | undefined): RoutineStep {
  const { role, follows, term, syncedAt } = site.record;
  if (!peer) return { state: 'disconnected', text: 'This site is read-only.' };
  if (peer.record.role !== 'active') {
    return { state: 'no-active-site', text: `Both sites are read-only. ${adviseOnPromotion(site, peer)}` };
  }
  if (!peer.position || !peer.record.pair) return { state: 'syncing', text: 'The other site has no master.' };
  const risk = riskOfFollowing(site, peer);
  const isUnknown = site.keys === 0 || (site.heartbeats.length === 0 && !site.isSettled);
  if (risk && isUnknown) return { state: 'syncing', text: 'Waiting for all servers of this site to be ready.' };
  if (risk) return { state: 'blocked', text: `${risk} ${adviseOnConflict(site, peer)}` };
  const step = { state: 'syncing', text: `This site is the standby in term ${peer.record.term}.` } as const;
  const isRecorded = role === 'standby' && follows === peer.id && term >= peer.record.term;
  return isRecorded ? { ...step, action: 'replicate' } : { ...step, save: { ...following(site, peer), syncedAt } };
}

/** Names the site with the later data. A promotion deletes nothing: the other site follows only if it loses no data. */
function adviseOnPromotion(site: SiteStatus, peer: SiteStatus): string {
  const external = movedTo(site.record) ?? movedTo(peer.record);
  if (external)
    return `A cutover has moved the writes to ${external}: see docs/migration.md#make-the-topology-writable-again.`;
  if (site.servers === 0 || peer.servers === 0)
    return 'Start the servers of both sites, so that their data can be compared.';
  const lead =
    Number(site.keys > 0) - Number(peer.keys > 0) ||
    lastSecond(site.heartbeats) - lastSecond(peer.heartbeats) ||
    Number(site.record.role === 'demoted') - Number(peer.record.role === 'demoted') ||
    (site.id > peer.id ? 1 : -1);
  const where = lead > 0 ? 'this site' : 'the other site';
  return `If no switch is running, run 'cdkrs promote --force' on ${where}, which has the latest writes.`;
}

/**
 * Recommends `follow` only if a user has promoted the other site since, and that site's data descends from this site's.
 * Otherwise only the user can know which data is right.
 */
function adviseOnConflict(site: SiteStatus, peer: SiteStatus): string {
  if (peer.keys === 0) return "To use this site's data, run 'cdkrs promote --force' on this site.";
  const choose = 'Choose which data to keep: see docs/disaster-recovery.md#rejoin-a-site.';
  const external = movedTo(site.record);
  if (external) return `Stop all writes to ${external}, to which a cutover has moved this site's writes. ${choose}`;
  const isChosen = site.record.role !== 'standby' || peer.record.term > site.record.term;
  if (isChosen && sharedSecond(site, peer) > 0) {
    return "To keep a dump of this site's data and then replace it, run 'cdkrs follow' on this site.";
  }
  return choose;
}

/**
 * Checks whether a full sync from the active site (`peer`) could delete data that only this site has. Returns the
 * reason, or undefined if the sync is safe.
 */
export function riskOfFollowing(site: SiteStatus, peer: SiteStatus): string | undefined {
  const { role, follows, syncedAt } = site.record;
  if (site.isSettled && site.keys === 0) return undefined;
  if (role === 'fenced') return 'This site was fenced (made read-only), and may have writes that the other site lacks.';
  if (includesPosition(peer.position, site.position)) return undefined;
  if (role === 'demoted' && peer.record.isForced)
    return 'The other site was promoted without the last writes of this site.';
  // The other site's status was read earlier than this site's. A standby that is receiving writes therefore often
  // appears to be ahead of the active site.
  const isAhead = includesPosition(site.position, peer.position);
  // The user's command `follow` clears `syncedAt`, so that any data is accepted.
  const loss = isAhead || syncedAt === undefined ? undefined : describeRollback(site, peer);
  if (loss) return `${loss} The other site has ${peer.keys} keys, and this site has ${site.keys}.`;
  if (follows === peer.id) return undefined;
  return `The other site has lost its data, or is another topology. This site keeps its ${site.keys} keys.`;
}

/**
 * Returns a message if the other site may have lost data that this site has. The loss is measured by comparing
 * heartbeats, the timestamps that the active site writes into its data every second. A loss of up to `MAX_LOST_SECONDS`
 * is tolerated.
 */
function describeRollback(site: SiteStatus, peer: SiteStatus): string | undefined {
  const shared = sharedSecond(site, peer);
  if (shared === 0)
    return 'The other site may have lost data: the sites have no heartbeat (replicated timestamp) in common.';
  const lost = lastSecond(site.heartbeats) - shared;
  return lost > MAX_LOST_SECONDS ? `The other site lacks the last ${lost} s of this site's data.` : undefined;
}

/** Returns the time of the newest heartbeat that both sites have, or 0 if there is none. */
function sharedSecond(site: SiteStatus, peer: SiteStatus): number {
  const ofPeer = new Map(peer.heartbeats);
  return Math.max(0, ...site.heartbeats.map(([stream, second]) => Math.min(second, ofPeer.get(stream) ?? 0)));
}

/** Returns the role and writer term to store when this site becomes the standby of `peer`. */
export function following({ record }: SiteStatus, peer: SiteStatus): SiteChange {
  return { role: 'standby', term: Math.max(record.term, peer.record.term), pair: peer.record.pair, follows: peer.id };
}

/**
 * Returns the role and writer term to store when this site is fenced: it stops accepting writes, but keeps its data.
 * It also keeps its pair, by which its agents recognize the record if their incarnations differ.
 */
export function fenced({ record }: SiteStatus, peer: Pick<WriterClaim, 'record'>): SiteChange {
  return { role: 'fenced', term: Math.max(record.term, peer.record.term), pair: record.pair ?? peer.record.pair };
}

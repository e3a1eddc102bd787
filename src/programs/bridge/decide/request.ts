import { whyNotReplace } from '../../../contract/replacement.js';
import { claimOf, dataOfSite, type SiteRequest, type SiteStatus, whyNotPromotable } from '../../../contract/site.js';
import { movedTo, newPair, outranks } from '../../../contract/writer.js';
import { fenced, following, riskOfFollowing, type SiteChange } from './routine.js';

/**
 * The next step of a user's command, such as `promote`. If the step is `save`, the caller stores the site's new role
 * and writer term, and then calls `decideRequest` again.
 */
export type RequestStep =
  | { readonly do: 'finish' | 'wait' | 'refuse'; readonly text: string }
  | {
      readonly do: 'save';
      readonly text: string;
      readonly record: SiteChange;
      /** Set if the site's data is about to be replaced by this number of keys. */
      readonly replace?: { readonly keys: number; readonly skipDump: boolean };
    };

/** The result of a successful `follow`. */
export const FOLLOWING = "This site is the standby. 'cdkrs status' shows when it is in sync.";
const UNREACHABLE = 'The other site cannot be reached.';
const BOTH_ACTIVE =
  "The other site is still active too. Check with 'cdkrs status' that it gets fenced (made read-only).";

/**
 * Decides the next step of a user's command. For a planned switch of sites, the user runs `promote` on one site and
 * `demote` on the other, in any order.
 *
 * Each site has a writer term, a counter that orders promotions. `demote` makes a site read-only and raises its term.
 * `promote` waits until the other site has the higher term, and then adopts that term. Each demotion therefore permits
 * only one promotion.
 *
 * | Request | Condition | Action |
 * |---|---|---|
 * | `demote` | This site is active, and the standby is not ready | Refuse |
 * | `demote` | This site is active, and the standby is ready | Become `demoted`, and raise the term |
 * | `demote` | Both sites are read-only, and a cutover has moved this site's writes to an external Redis | Refuse |
 * | `demote` | Both sites are read-only, and this site's term is not the higher one | Raise the term |
 * | `promote` | The other site is still active, or its term is not the higher one | Wait |
 * | `promote` | This site lacks some of the other site's writes | Wait |
 * | `promote` | In any other case | Become `active`, and adopt the other site's term |
 * | `force-promote` | This site is empty, and the other site has keys | Refuse |
 * | `force-promote` | In any other case | Become `active`, and raise the term |
 * | `follow` | The other site is not active, or is about to be fenced (made read-only) | Refuse |
 * | `follow` | The other site is empty, and this site has keys | Refuse |
 * | `follow` | This site is active, or its restore is unfinished | Become `fenced` |
 * | `follow` | This site is read-only | Save a dump, then become `standby` |
 *
 * @param now in ms since 1970
 */
export function decideRequest(
  request: SiteRequest,
  site: SiteStatus,
  peer: SiteStatus | undefined,
  now: number,
): RequestStep {
  const { role, term } = site.record;
  // A refusal means that nothing has changed, but this command may already have demoted the site.
  if (request.command === 'demote' && role === 'demoted' && !peer) return wait(UNREACHABLE);
  if (request.command === 'demote') return peer ? demote(site, peer, now) : refuse(UNREACHABLE);
  if (request.command === 'follow') return peer ? follow(site, peer, request.skipDump) : refuse(UNREACHABLE);
  if (role === 'active') {
    const warning = peer?.record.role === 'active' ? ` ${BOTH_ACTIVE}` : '';
    return site.hasMaster ? finish(`This site is active in term ${term}.${warning}`) : wait('Waiting for a master.');
  }
  const promoted = { role: 'active', pair: pairOf(site, peer, now) } as const;
  if (request.command === 'force-promote') {
    const refusal =
      peer && whyNotReplace({ kept: dataOfSite('this site', site), destroyed: dataOfSite('the other site', peer) });
    if (refusal) return refuse(refusal);
    return save('Promoting this site.', { ...promoted, term: nextWriterTerm(site, peer), isForced: true });
  }
  if (!peer) return wait(UNREACHABLE);
  if (peer.record.term <= term) return wait('The other site has not been demoted.');
  const problem = whyNotPromotable(site, peer);
  return problem ? wait(problem) : save('Promoting this site.', { ...promoted, term: peer.record.term });
}

function demote(site: SiteStatus, peer: SiteStatus, now: number): RequestStep {
  // A record names only one other side. Otherwise the higher writer term would count as a cutover of an abandoned migration.
  const { version, migration, isPending, ...record } = site.record;
  const term = nextWriterTerm(site, peer);
  if (record.role !== 'active') {
    if (peer.record.role === 'active' || record.term > peer.record.term) return finish('This site is read-only.');
    const external = movedTo(site.record);
    if (external) return refuse(`A cutover has moved the writes to ${external}.`);
    return save('Raising the term.', { ...record, term, pair: pairOf(site, peer, now) });
  }
  const isFollowed = peer.record.role === 'standby' && peer.record.follows === site.id;
  if (!isFollowed) return refuse('The other site is not a standby of this site.');
  if (!site.isSettled || !peer.isSettled) return refuse('Not all servers of both sites are ready.');
  return save('Demoting this site.', { role: 'demoted', term, pair: record.pair, follows: peer.id, syncedAt: now });
}

function follow(site: SiteStatus, peer: SiteStatus, skipDump = false): RequestStep {
  const { role, follows } = site.record;
  if (peer.record.role !== 'active') return refuse('The other site is not active.');
  if (!peer.hasMaster) return wait('Waiting for a master in the other site.');
  const isFollowing = role === 'standby' && follows === peer.id && !site.isRestoring && !riskOfFollowing(site, peer);
  if (isFollowing) return finish(FOLLOWING);
  const refusal = whyNotReplace({ kept: dataOfSite('the other site', peer), destroyed: dataOfSite('this site', site) });
  if (refusal) return refuse(refusal);
  if (role === 'active') {
    if (outranks(claimOf(site), claimOf(peer)))
      return refuse("The other site is about to be fenced (made read-only). Check it with 'cdkrs status'.");
    return save('Stopping writes.', fenced(site, peer));
  }
  if (site.isRestoring) return save('Stopping the restore.', fenced(site, peer));
  if (site.hasMaster) return wait('Waiting for the master to stop accepting writes.');
  const text = "Replacing this site's data with a copy from the other site.";
  return { do: 'save', text, record: following(site, peer), replace: { keys: peer.keys, skipDump } };
}

/** Prefers the other site's pair, so that the writer terms are comparable even if this site has lost its record. */
function pairOf(site: SiteStatus, peer: SiteStatus | undefined, now: number): string {
  return peer?.record.pair ?? site.record.pair ?? newPair(site.id, now);
}

function nextWriterTerm(site: SiteStatus, peer: SiteStatus | undefined): number {
  return Math.max(site.record.term, peer?.record.term ?? 0) + 1;
}

const save = (text: string, record: SiteChange): RequestStep => ({ do: 'save', text, record });
const finish = (text: string): RequestStep => ({ do: 'finish', text });
const wait = (text: string): RequestStep => ({ do: 'wait', text });
const refuse = (text: string): RequestStep => ({ do: 'refuse', text });

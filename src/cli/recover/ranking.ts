// Finds the copy that provably loses least. Without such a copy, the user chooses.

import { type CopySummary, SET_OVERHEAD_BYTES } from '../../contract/recovery.js';
import { listed } from '../shared/phrases.js';
import { type Copy, ownCopies, type SurveyedPod } from './copies.js';
import { type ByteBounds, leadOf, mayHaveUndoneDeletions, writesBetween } from './lead.js';

/** The reasons why two copies cannot be ranked. Each text completes "the files of POD and POD …". */
const DOUBTS = {
  'unknown-order': 'do not show which lacks fewer writes',
  'unknown-damage': 'do not show how many writes the damage has destroyed',
  'unknown-lead': 'do not show whether the later writes outweigh the damage',
  'possible-deletion': 'do not show whether their different numbers of keys result from a deletion or from the damage',
} as const;

type Comparison =
  | { readonly outcome: 'better'; readonly copy: Copy }
  | { readonly outcome: 'equal' }
  | { readonly outcome: 'undecided'; readonly doubt: keyof typeof DOUBTS };

/** Returns the pod whose data loses least. Undefined if no pod has data, or if `whyUnranked` has a reason. */
export function bestPod(pods: readonly SurveyedPod[]): SurveyedPod | undefined {
  const copies = ownCopies(pods);
  const best = copies.filter((one) => copies.every((other) => one === other || isAtLeastAsGood(one, other)));
  return (best.find(({ pod }) => pod.volume?.server === 'head') ?? best[0])?.pod;
}

/** Returns a sentence on why `bestPod` returns none of the pods that have data. */
export function whyUnranked(pods: readonly SurveyedPod[]): string {
  const copies = ownCopies(pods);
  if (copies.length === 0) return 'The volumes are from different topologies.';
  const doubts = copies.flatMap((one) =>
    copies.flatMap((other) => {
      const comparison = one === other ? undefined : compareLosses(one, other);
      return comparison?.outcome === 'undecided' ? [{ pod: one.pod, doubt: comparison.doubt }] : [];
    }),
  );
  const doubt = doubts[0]?.doubt ?? 'unknown-order';
  const unclear = doubts.length > 0 ? doubts.filter((one) => one.doubt === doubt) : copies;
  const names = listed([...new Set(unclear.map(({ pod }) => pod.name))]);
  return `No server is recommended, because the files of ${names} ${DOUBTS[doubt]}.`;
}

function isAtLeastAsGood(one: Copy, other: Copy): boolean {
  const comparison = compareLosses(one, other);
  return comparison.outcome === 'equal' || (comparison.outcome === 'better' && comparison.copy === one);
}

/** Finds the copy that lacks fewer bytes of writes. The number of keys does not show it, because writes also update and delete keys. */
function compareLosses(one: Copy, other: Copy): Comparison {
  const lead = leadOf(one, other);
  if (hasNothing(one) !== hasNothing(other)) {
    const [empty, filled] = hasNothing(one) ? [one, other] : [other, one];
    const mayBeFlushed = empty.damage === 'end' && lead.outcome === 'ahead' && lead.later === empty;
    return mayBeFlushed ? undecided('possible-deletion') : better(filled);
  }
  if (lead.outcome === 'unknown') return undecided('unknown-order');
  if (lead.outcome === 'same-end') return weighDamage(one, other, { min: 0, max: 0 });
  const { later, earlier } = lead;
  if (later.damage !== 'inside' || hasReplaced(later, earlier)) return better(later);
  return weighDamage(later, earlier, writesBetween(lead));
}

/** @param laterWrites the size of the writes that only `later` has */
function weighDamage(later: Copy, earlier: Copy, laterWrites: ByteBounds): Comparison {
  const [laterLacks, earlierLacks] = [later, earlier].map(unreadableBytesOf);
  if (laterLacks === undefined || earlierLacks === undefined) return undecided('unknown-damage');
  const laterGains = laterWrites.min + earlierLacks;
  if (laterGains > laterLacks) return unlessDeletionIsUndone(later, earlier, laterGains);
  if (laterWrites.max + earlierLacks > laterLacks) return undecided('unknown-lead');
  if (laterGains < laterLacks) return unlessDeletionIsUndone(earlier, later, laterLacks);
  if (!later.damage !== !earlier.damage) return better(later.damage ? earlier : later);
  const isDoubtful = hasUnexplainedKeys(later, earlier, laterGains) || hasUnexplainedKeys(earlier, later, laterLacks);
  return isDoubtful ? undecided('possible-deletion') : { outcome: 'equal' };
}

function unlessDeletionIsUndone(winner: Copy, loser: Copy, bytes: number): Comparison {
  return hasUnexplainedKeys(winner, loser, bytes) ? undecided('possible-deletion') : better(winner);
}

/**
 * Whether a damaged copy has more additional keys than its additional writes explain.
 * @param bytes the size of the writes that `copy` has and `other` lacks
 */
function hasUnexplainedKeys(copy: Copy, other: Copy, bytes: number): boolean {
  return mayHaveUndoneDeletions(copy) && ((copy.keys ?? 0) - (other.keys ?? Infinity)) * SET_OVERHEAD_BYTES > bytes;
}

function hasNothing({ damage, keys }: CopySummary): boolean {
  return damage !== undefined && keys === 0;
}

function unreadableBytesOf({ damage, unreadableBytes }: CopySummary): number | undefined {
  return damage === 'inside' ? unreadableBytes : 0;
}

/** Whether an import or a forced promotion has discarded the earlier copy. Its writes then do not count. */
function hasReplaced({ stream, epoch, incarnation, forcedIn = 0 }: CopySummary, earlier: CopySummary): boolean {
  if (incarnation && earlier.incarnation && incarnation !== earlier.incarnation) return true;
  return (
    (stream?.since !== undefined && stream.id !== earlier.stream?.id) || (earlier.epoch < forcedIn && forcedIn <= epoch)
  );
}

function better(copy: Copy): Comparison {
  return { outcome: 'better', copy };
}

function undecided(doubt: keyof typeof DOUBTS): Comparison {
  return { outcome: 'undecided', doubt };
}

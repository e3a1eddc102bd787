import {
  type CopySummary,
  hasLabel,
  type LaterWrites,
  SET_OVERHEAD_BYTES,
  type VolumeSummary,
} from '../../contract/recovery.js';
import { alignColumns } from '../../contract/table.js';
import { bytesText } from '../../contract/workload.js';
import { listed } from '../shared/phrases.js';

/** One server's pod. It has a `problem` instead of a `volume` if the volume could not be read. */
export interface SurveyedPod {
  readonly name: string;
  readonly volume?: VolumeSummary;
  readonly problem?: string;
  /** The writes that follow the end of each other pod's data, by that pod's name. They are counted only in a damaged copy. */
  readonly laterWrites?: Readonly<Record<string, LaterWrites | undefined>>;
}

interface Copy extends CopySummary {
  readonly pod: SurveyedPod;
}

/** How far one copy is ahead of another. */
interface Lead {
  /** Positive if the copy is ahead, and 0 if both have the same writes. */
  readonly order: number;
  /** The distance between the replication offsets of the two copies. */
  readonly bytes: number;
  /** Whether the offsets may have started again between the two copies. */
  readonly mayBeLarger?: boolean;
}

/** Returns the pod whose data loses least. Undefined if no pod has data, or if `whyUnranked` has a reason. */
export function bestPod(pods: readonly SurveyedPod[]): SurveyedPod | undefined {
  const copies = ownCopies(pods);
  const best = copies.filter((one) => copies.every((other) => one === other || (compareLosses(one, other) ?? -1) >= 0));
  return (best.find(({ pod }) => pod.volume?.server === 'head') ?? best[0])?.pod;
}

/** Returns a sentence on why `bestPod` returns none of the pods that have data. */
export function whyUnranked(pods: readonly SurveyedPod[]): string {
  const copies = ownCopies(pods);
  if (copies.length === 0) return 'The volumes are from different topologies.';
  const unclear = copies.filter((one) =>
    copies.some((other) => one !== other && compareLosses(one, other) === undefined),
  );
  const names = listed((unclear.length > 0 ? unclear : copies).map(({ pod }) => pod.name));
  return `No server is recommended, because the files of ${names} do not show which lacks fewer writes.`;
}

/** Names the pods whose volumes could not be read. The result is empty if there are none. */
export function missingPods(pods: readonly SurveyedPod[]): string {
  return pods.flatMap(({ name, volume }) => (volume ? [] : name)).join(' and ');
}

/** Returns the copies of this topology's data. There are none if it is unclear which volumes are foreign. */
function ownCopies(pods: readonly SurveyedPod[]): Copy[] {
  const copies = pods.flatMap((pod) => (pod.volume?.data ? [{ pod, ...pod.volume.data }] : []));
  const known = copies.flatMap(({ lineage }) => lineage ?? []);
  const common = known.find((one) => known.filter((other) => other === one).length > known.length / 2);
  return copies.filter(({ lineage = common }) => lineage === common && (common !== undefined || known.length === 0));
}

/**
 * Returns a positive number if `one` lacks fewer bytes of writes than `other`, or undefined if that is unknown. The number
 * of keys does not show it, because writes also update and delete keys.
 */
function compareLosses(one: Copy, other: Copy): number | undefined {
  const hasNothing = ({ damage, keys }: CopySummary) => Number(damage !== undefined && keys === 0);
  if (hasNothing(one) !== hasNothing(other)) return hasNothing(other) - hasNothing(one);
  const lead = leadOf(one, other);
  if (!lead) return undefined;
  const [later, earlier, sign] = lead.order < 0 ? [other, one, -1] : [one, other, 1];
  if (lead.order !== 0 && (later.damage !== 'inside' || hasReplaced(later, earlier))) return sign;
  const [laterLacks, earlierLacks] = [later, earlier].map((copy) =>
    copy.damage === 'inside' ? copy.unreadableBytes : 0,
  );
  if (laterLacks === undefined || earlierLacks === undefined) return undefined;
  const { min, max } = writesBetween(earlier, later, lead);
  const extraDamage = laterLacks - earlierLacks;
  if (min <= extraDamage && extraDamage < max) return undefined;
  return sign * (min - extraDamage) || Number(!one.damage) - Number(!other.damage);
}

/**
 * Returns the bounds on the size of the writes that only the later copy has, in bytes.
 *
 * **Invariant: only writes that a copy provably has can outweigh its damage.** Offsets also grow with Pub/Sub messages
 * and marks, so their distance is only an upper bound.
 */
function writesBetween(earlier: Copy, later: Copy, lead: Lead): { readonly min: number; readonly max: number } {
  if (lead.order === 0) return { min: 0, max: 0 };
  const counted = later.pod.laterWrites?.[earlier.pod.name];
  if (counted?.isExact) return { min: counted.bytes, max: counted.bytes };
  // Without a common mark, additional keys show writes too. A gap can undo a deletion, so the offsets limit their size.
  const addedKeys = earlier.damage === 'inside' ? 0 : (later.keys ?? 0) - (earlier.keys ?? Infinity);
  const proven = Math.max(counted?.bytes ?? 0, Math.min(addedKeys * SET_OVERHEAD_BYTES, lead.bytes));
  // A read-only topology writes no marks, so the offsets are the only measure of its files.
  const min = later.stream?.since === undefined ? proven : lead.bytes;
  return { min, max: lead.mayBeLarger ? Infinity : Math.max(min, lead.bytes) };
}

/** Whether an import or a forced promotion has discarded the earlier copy. Its writes then do not count. */
function hasReplaced({ stream, epoch, incarnation, forcedIn = 0 }: CopySummary, earlier: CopySummary): boolean {
  if (incarnation && earlier.incarnation && incarnation !== earlier.incarnation) return true;
  return (
    (stream?.since !== undefined && stream.id !== earlier.stream?.id) || (earlier.epoch < forcedIn && forcedIn <= epoch)
  );
}

/** Compares the ends of two copies. Returns undefined if one of those ends is unknown. */
function leadOf(one: CopySummary, other: CopySummary): Lead | undefined {
  const distance = (one.stream?.offset ?? endOfFile(one)) - (other.stream?.offset ?? endOfFile(other));
  const exactly = (order: number) => ({ order, bytes: Math.abs(distance) });
  if (one.stream && one.stream.id === other.stream?.id) return exactly(distance);
  const sinceOf = ({ stream }: CopySummary) => stream?.since ?? Number.MAX_SAFE_INTEGER;
  const order = one.epoch - other.epoch || (one.stream && other.stream ? sinceOf(one) - sinceOf(other) : 0);
  if (order !== 0) {
    // A file that has lost its end and all its marks may end long before the epoch that its record names.
    const { damage, mark, stream } = order > 0 ? one : other;
    if (damage === 'end' && !mark && !stream) return undefined;
    // Offsets continue across a failover, and start again after a full outage.
    return { order, bytes: Math.max(0, Math.sign(order) * distance || 0), mayBeLarger: true };
  }
  if (one.mark && other.mark) {
    const byMarks = one.mark.offset - other.mark.offset || one.mark.bytes - other.mark.bytes;
    const [later, { offset }] = byMarks > 0 ? [one, other.mark] : [other, one.mark];
    // The marks of an idle master are not writes.
    if (offset >= (later.idleFrom ?? Infinity)) return { order: 0, bytes: 0 };
    return { order: byMarks, bytes: Math.abs(endOfFile(one) - endOfFile(other)) };
  }
  return Number.isNaN(distance) || (one.stream && other.stream) ? undefined : exactly(distance);
}

/** Returns the replication offset at which a file about ends, or NaN if the file has no mark. */
function endOfFile({ mark }: CopySummary): number {
  return mark ? mark.offset + mark.bytes : Number.NaN;
}

const DAMAGE = { end: 'lost its end', inside: 'needs salvage' };

/** Returns a table of the servers' data, followed by the details of any damage, and by the kept copies. */
export function describePods(pods: readonly SurveyedPod[]): string[] {
  const copies = ownCopies(pods);
  const rows = pods.map(({ name, volume }) => {
    if (!volume) return [name, 'unreachable', '?', '?', '?', '?'];
    const { server, data } = volume;
    if (!data) return [name, server, '0', '-', '-', 'all data'];
    const lastWrite = data.lastWrite?.replace(/\.\d+/, '') ?? '-';
    return [
      name,
      server,
      `${data.keys ?? '?'}`,
      lastWrite,
      data.damage ? DAMAGE[data.damage] : 'none',
      lackOf(name, copies),
    ];
  });
  const details = pods.flatMap(({ name, volume, problem }) => [
    ...(problem === undefined ? [] : [problem]),
    ...(volume?.data?.findings ?? []).map((finding) => `${name}: ${finding}`),
    ...(volume?.kept ?? []).map((copy) => {
      const expiry = hasLabel(copy.name, 'covered') ? ', deleted automatically within a day' : '';
      return `Kept copy: ${name}/${copy.name} (${bytesText(copy.bytes)}${expiry})`;
    }),
  ]);
  return [...alignColumns([['POD', 'SERVER', 'KEYS', 'LAST WRITE', 'DAMAGE', 'LACKS'], ...rows]), ...details];
}

function lackOf(name: string, copies: readonly Copy[]): string {
  const copy = copies.find(({ pod }) => pod.name === name);
  if (!copy) return copies.length > 0 ? 'all data (another topology)' : '?';
  // A master's replicas are read after it, so their offsets can be higher without any write that it lacks.
  const master = copies.find(({ pod }) => pod.volume?.server === 'master');
  const isReplica = (other: Copy) => other !== master && master?.stream && other.stream?.id === master.stream.id;
  const leads = copies
    .filter((other) => other !== copy && !isReplica(other))
    .map((other) => ({ other, lead: leadOf(other, copy) }));
  const [latest] = leads
    .flatMap(({ other, lead }) =>
      lead && lead.order > 0 ? [{ ...writesBetween(copy, other, lead), pod: other.pod }] : [],
    )
    .filter(({ max }) => max > 0)
    .sort((one, other) => other.min - one.min || other.max - one.max);
  const parts = [
    copy.damage === 'inside' && `the parts below${sizeText(copy.unreadableBytes)}`,
    copy.damage === 'end' && 'any writes in the lost end',
    latest && `later writes of ${latest.pod.name}${sizeText(latest.min, latest.max)}`,
  ];
  return parts.filter(Boolean).join(', and ') || (leads.every(({ lead }) => lead) ? '-' : '?');
}

function sizeText(min = 0, max = min): string {
  if (max === Infinity) return min > 0 ? ` (at least ${bytesText(min)})` : '';
  if (min === max) return min > 0 ? ` (about ${bytesText(min)})` : '';
  return min > 0 ? ` (about ${bytesText(min)} to ${bytesText(max)})` : ` (up to about ${bytesText(max)})`;
}

import type { CopySummary, VolumeSummary } from '../../contract/recovery.js';
import { alignColumns } from '../../contract/table.js';
import { bytesText } from '../../contract/workload.js';

/** One server's pod. It has a `problem` instead of a `volume` if the volume could not be read. */
export interface SurveyedPod {
  readonly name: string;
  readonly volume?: VolumeSummary;
  readonly problem?: string;
}

/** Returns the pod whose data loses least. Undefined if no pod has data, or if it is unclear which data is foreign. */
export function bestPod(pods: readonly SurveyedPod[]): SurveyedPod | undefined {
  const copies = pods.flatMap((pod) => (pod.volume?.data ? [{ pod, ...pod.volume.data }] : []));
  const known = copies.flatMap(({ lineage }) => lineage ?? []);
  const common = known.find((one) => known.filter((other) => other === one).length > known.length / 2);
  if (known.length > 0 && common === undefined) return undefined;
  const isHead = ({ volume }: SurveyedPod) => Number(volume?.server === 'head');
  const own = copies.filter(({ lineage = common }) => lineage === common);
  return own.sort((a, b) => compareCopies(b, a) || isHead(b.pod) - isHead(a.pod))[0]?.pod;
}

/** Names the pods whose volumes could not be read. The result is empty if there are none. */
export function missingPods(pods: readonly SurveyedPod[]): string {
  return pods.flatMap(({ name, volume }) => (volume ? [] : name)).join(' and ');
}

/**
 * Returns a positive number if `one` loses less. The later copy wins, even with fewer keys, because writes also delete
 * keys. The keys decide only if that copy has gaps, or if the positions are equal or unknown.
 */
function compareCopies(one: CopySummary, other: CopySummary): number {
  const lead = comparePositions(one, other) ?? 0;
  const [later, earlier] = lead > 0 ? [one, other] : [other, one];
  if (lead !== 0 && (!mayLackOlderWrites(later) || (later.keys && hasReplaced(later, earlier)))) return lead;
  return (one.keys ?? -1) - (other.keys ?? -1) || Number(!one.damage) - Number(!other.damage) || lead;
}

/** A file that has lost its end and all its marks may end long before the epoch that its record names. */
function mayLackOlderWrites({ damage, mark, stream }: CopySummary): boolean {
  return damage === 'inside' || (damage === 'end' && !mark && !stream);
}

/** Whether an import or a forced promotion has discarded the earlier copy. Its keys then do not count. */
function hasReplaced({ stream, epoch, incarnation, forcedIn = 0 }: CopySummary, earlier: CopySummary): boolean {
  if (incarnation && earlier.incarnation && incarnation !== earlier.incarnation) return true;
  return (
    (stream?.since !== undefined && stream.id !== earlier.stream?.id) || (earlier.epoch < forcedIn && forcedIn <= epoch)
  );
}

function comparePositions(one: CopySummary, other: CopySummary): number | undefined {
  if (one.stream && one.stream.id === other.stream?.id) return one.stream.offset - other.stream.offset;
  if (one.epoch !== other.epoch) return one.epoch - other.epoch;
  const sinceOf = ({ stream }: CopySummary) => stream?.since ?? Number.MAX_SAFE_INTEGER;
  if (one.stream && other.stream && sinceOf(one) !== sinceOf(other)) return sinceOf(one) - sinceOf(other);
  return one.mark && other.mark && (one.mark.offset - other.mark.offset || one.mark.bytes - other.mark.bytes);
}

const DAMAGE = { end: 'lost its end', inside: 'needs salvage' };

/** Returns a table of the servers' data, followed by the details of any damage, and by the kept copies. */
export function describePods(pods: readonly SurveyedPod[]): string[] {
  const best = bestPod(pods);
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
      lackOf(data, best),
    ];
  });
  const details = pods.flatMap(({ name, volume, problem }) => [
    ...(problem === undefined ? [] : [problem]),
    ...(volume?.data?.findings ?? []).map((finding) => `${name}: ${finding}`),
    ...(volume?.kept ?? []).map((copy) => `Kept copy: ${name}/${copy.name} (${bytesText(copy.bytes)})`),
  ]);
  return [...alignColumns([['POD', 'SERVER', 'KEYS', 'LAST WRITE', 'DAMAGE', 'LACKS'], ...rows]), ...details];
}

function lackOf(data: CopySummary, best: SurveyedPod | undefined): string {
  const newest = best?.volume?.data;
  if (!best || !newest) return '?';
  if (data.lineage && newest.lineage && data.lineage !== newest.lineage) return 'all data (another topology)';
  const lead = data === newest ? 0 : comparePositions(data, newest);
  if (lead !== undefined && lead < 0) return `later writes of ${best.name}`;
  if (data.damage) return data.damage === 'inside' ? 'the parts below' : 'any writes in the lost end';
  return lead === undefined ? '?' : '-';
}

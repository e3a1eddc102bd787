import { hasLabel } from '../../contract/recovery.js';
import { alignColumns } from '../../contract/table.js';
import { bytesText } from '../../contract/workload.js';
import { type Copy, ownCopies, type SurveyedPod } from './copies.js';
import { leadOf, writesBetween } from './lead.js';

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
  const leads = copies.filter((other) => other !== copy && !isReplica(other)).map((other) => leadOf(other, copy));
  const [latest] = leads
    .flatMap((lead) =>
      lead.outcome === 'ahead' && lead.earlier === copy ? [{ ...writesBetween(lead), pod: lead.later.pod }] : [],
    )
    .filter(({ max }) => max > 0)
    .sort((one, other) => other.min - one.min || other.max - one.max);
  const parts = [
    copy.damage === 'inside' && `the parts below${sizeText(copy.unreadableBytes)}`,
    copy.damage === 'end' && 'any writes in the lost end',
    latest && `later writes of ${latest.pod.name}${sizeText(latest.min, latest.max)}`,
  ];
  return parts.filter(Boolean).join(', and ') || (leads.some(({ outcome }) => outcome === 'unknown') ? '?' : '-');
}

function sizeText(min = 0, max = min): string {
  if (max === Infinity) return min > 0 ? ` (at least ${bytesText(min)})` : '';
  if (min === max) return min > 0 ? ` (about ${bytesText(min)})` : '';
  return min > 0 ? ` (about ${bytesText(min)} to ${bytesText(max)})` : ` (up to about ${bytesText(max)})`;
}

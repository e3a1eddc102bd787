import { posix } from 'node:path';
import { alignRow } from '../../contract/table.js';
import { groupBy } from '../shared/collections.js';
import { asInvoked } from '../shared/kubectl.js';
import { colored, WIDTH, wrapped } from '../shared/terminal.js';
import type { Comparison } from './compare.js';
import type { DiffFinding } from './finding.js';

const KINDS = { refused: 'red', danger: 'yellow' } as const;
const SUMMARY = { new: 'new', gone: 'gone', changed: 'changed', none: 'no change' } as const;
/** The width of the left column, which shows a finding's severity or area. */
const MARGIN = 12;

export function comparisonText({ topology, change, verdict, findings, objects, members }: Group): string {
  const rest = othersText(objects, findings);
  return [
    `${colored('bold', topology)}: ${summary(change, findings)}`,
    ...(members === undefined ? [] : wrapped(members, WIDTH)),
    ...(verdict ? ['', ...wrapped(`${plain(verdict.forecast)}.`, WIDTH)] : []),
    ...findings.flatMap((finding, i) => {
      // Blank lines set rejected and dangerous changes apart from the rest.
      const isApart = i === 0 || finding.kind !== 'change' || findings[i - 1]?.kind !== 'change';
      return [...(isApart ? [''] : []), ...findingLines(finding)];
    }),
    ...(rest === undefined ? [] : ['', ...wrapped(rest, WIDTH)]),
  ].join('\n');
}

function findingLines({ kind, area, message, advice, commands = [] }: DiffFinding): string[] {
  const [first = '', ...others] = wrapped(plain(message), WIDTH - MARGIN);
  const row = (mark: string, text: string) => alignRow([mark, text], { widths: [MARGIN], gap: '' });
  const head = kind === 'change' ? row(area, first) : row(kind, first).replace(kind, colored(KINDS[kind], kind));
  const then = advice === undefined ? [] : wrapped(`${plain(advice)}${commands.length > 0 ? ':' : ''}`, WIDTH - MARGIN);
  const below = [...others, ...then, ...commands.map((command) => `  ${asInvoked(command)}`)];
  return [head, ...below.map((line) => row('', line))];
}

export function comparisonMarkdown({ topology, change, verdict, findings, objects, members }: Group): string {
  const of = (kind: DiffFinding['kind']) => findings.filter((finding) => finding.kind === kind);
  const rest = othersText(objects, findings);
  return [
    `### \`${topology}\`: ${summary(change, findings)}`,
    ...(members === undefined ? [] : ['', `\`${members}\``]),
    ...(verdict ? ['', `${verdict.forecast}.`] : []),
    ...section('Kubernetes refuses', of('refused')),
    ...section('Dangerous', of('danger')),
    ...section('Effects', of('change')),
    ...(rest === undefined ? [] : ['', rest]),
  ].join('\n');
}

function section(title: string, findings: readonly DiffFinding[]): string[] {
  if (findings.length === 0) return [];
  return [
    '',
    `**${title}**`,
    '',
    ...findings.flatMap(({ message, advice, commands = [] }) => [
      `- ${message}.${advice === undefined ? '' : ` ${advice}${commands.length > 0 ? ':' : '.'}`}`,
      ...(commands.length > 0
        ? ['', '  ```sh', ...commands.map((command) => `  ${asInvoked(command)}`), '  ```', '']
        : []),
    ]),
  ];
}

function summary(change: Comparison['change'], findings: readonly DiffFinding[]): string {
  const refused = findings.filter(({ kind }) => kind === 'refused').length;
  const dangers = findings.filter(({ kind }) => kind === 'danger').length;
  return [
    SUMMARY[change],
    ...(refused > 0 ? [`Kubernetes refuses ${refused === 1 ? 'a part of it' : `${refused} parts of it`}`] : []),
    ...(dangers > 0 ? [`${dangers === 1 ? 'one change is' : `${dangers} changes are`} dangerous`] : []),
  ].join('; ');
}

/** Lists the changed objects if no rule reported a finding. */
function othersText(objects: Comparison['objects'], findings: readonly DiffFinding[]): string | undefined {
  const named = [...objects.new, ...objects.changed, ...objects.gone];
  if (findings.length > 0 || named.length === 0) return undefined;
  return `Objects that differ: ${named.join(', ')}`;
}

function plain(text: string): string {
  return text.replaceAll('`', '');
}

/** The minimum number of topologies that `diff` shows as one group. Fewer are easier to read individually. */
const MIN_GROUP_SIZE = 4;

/** An entry in the output of `diff`: either one topology's changes, or the same changes in several topologies. */
export interface Group extends Comparison {
  /** The topologies of a group, such as `dev/*, prod/shop`. Undefined for a single topology. */
  readonly members?: string;
}

/** Merges the comparisons that differ only in the topology's name, file and namespace. */
export function grouped(all: readonly Comparison[]): Group[] {
  const groups = groupBy(all, (comparison) => JSON.stringify(withPlaceholders(comparison)));
  const idsOf = (comparisons: readonly Comparison[]) => comparisons.map(({ topology }) => topology);
  return groups.flatMap((same): Group[] => {
    if (same.length < MIN_GROUP_SIZE) return same;
    const members = membersText(idsOf(same), idsOf(all));
    return [{ ...withPlaceholders(same[0]), topology: `${same.length} topologies`, members }];
  });
}

function withPlaceholders({ topology, change, verdict, findings, objects }: Comparison): Omit<Comparison, 'topology'> {
  // Replace the topology's name only if the text uses it as an object's name. A name such as `cache` can also occur as
  // an ordinary word.
  const name = posix.basename(topology).replaceAll(/[^\w-]/g, '\\$&');
  const inText = new RegExp(
    `(?<![a-z0-9])${name}(?=-[a-z0-9])|(?<=['\`]|name: |[A-Z][a-z]+(?:Set|Map) )${name}(?![\\w-])`,
    'g',
  );
  const asWord = new RegExp(`(?<![a-z0-9])${name}(?![a-z0-9])`, 'g');
  const text = (value: string) => value.replaceAll(inText, 'NAME');
  const command = (value: string) =>
    value
      .replaceAll(/\S+\.ya?ml\b/g, 'FILE')
      .replaceAll(/(?<= -n )\S+/g, 'NAMESPACE')
      .replaceAll(/(?<= )\S+/g, (word) => (word === 'cdk8s-redis-sentinel' ? word : word.replaceAll(asWord, 'NAME')));
  const finding = ({ field, message, advice, commands, ...rest }: DiffFinding): DiffFinding => ({
    ...rest,
    field: text(field),
    message: text(message),
    advice: advice && text(advice),
    commands: commands?.map(command),
  });
  // Changed objects affect the grouping only if the output lists them, which it does for a change without findings.
  const isShown = change === 'changed' && findings.length === 0;
  const names = (list: readonly string[]) =>
    isShown ? list.map((object) => object.replace(` ${name}`, ' NAME').replace(/-[0-9a-f]{8,}\b/, '-HASH')) : [];
  return {
    change,
    verdict: verdict && { ...verdict, forecast: text(verdict.forecast) },
    findings: findings.map(finding),
    objects: { new: names(objects.new), changed: names(objects.changed), gone: names(objects.gone) },
  };
}

/**
 * Formats the topology IDs in `members` as a short list, folder by folder: `prod/*`, `prod/* except shop` or
 * `prod/shop, prod/mail`. Returns the word "all" if `members` includes every topology.
 */
function membersText(members: readonly string[], all: readonly string[]): string {
  if (members.length === all.length) return 'all';
  const folders = [...new Set(members.map((id) => posix.dirname(id)))];
  const parts = folders.map((folder) => {
    const siblings = all.filter((id) => posix.dirname(id) === folder);
    const included = siblings.filter((id) => members.includes(id));
    const excluded = siblings.filter((id) => !members.includes(id)).map((id) => posix.basename(id));
    if (included.length < MIN_GROUP_SIZE || excluded.length >= included.length) return included.join(', ');
    return `${posix.join(folder, '*')}${excluded.length > 0 ? ` except ${excluded.join(', ')}` : ''}`;
  });
  return parts.join('; ');
}

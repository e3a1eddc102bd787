import { alignRow } from '../../contract/table.js';
import { WIDTH, wrapped } from '../shared/print.js';
import { asInvoked } from '../shared/suggested.js';
import { colored } from '../shared/terminal.js';
import type { Comparison } from './compare.js';
import type { DiffFinding } from './finding.js';
import type { Group } from './groups.js';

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

import type { ApiMember, ApiSymbol } from './api.js';

const KINDS = [
  { title: 'Classes', kinds: ['class'] },
  { title: 'Functions and constants', kinds: ['function', 'constant'] },
  { title: 'Props and other types', kinds: ['interface', 'type'] },
] as const;

const MARKED = /<!-- api -->[\s\S]*?<!-- end -->/;

/** The page about the library, with what its docstrings say. */
export function withApi(page: string, symbols: readonly ApiSymbol[]): string {
  if (!MARKED.test(page)) throw new Error('the page has no marks <!-- api --> and <!-- end -->');
  const parts = KINDS.flatMap(({ title, kinds }) => [
    `## ${title}`,
    ...symbols.filter(({ kind }) => (kinds as readonly string[]).includes(kind)).flatMap(section),
  ]);
  return page.replace(MARKED, () => `<!-- api -->\n\n${parts.join('\n\n')}\n\n<!-- end -->`);
}

function section(symbol: ApiSymbol): string[] {
  const { name, signature, members } = symbol;
  return [
    `### ${name}`,
    ...(signature ? [`\`${signature}\``] : []),
    meaning(symbol),
    ...(members.length > 0 ? [table(members)] : []),
  ].filter((part) => part !== '');
}

function table(members: readonly ApiMember[]): string {
  const rows = members.map((member) => {
    const isStatic = member.name.startsWith('static ');
    return [`\`${isStatic ? 'static ' : ''}${member.signature}\``, meaning(member), tag(member, 'default')];
  });
  const withDefaults = rows.some(([, , byDefault]) => byDefault !== '');
  const heads = ['member', 'meaning', ...(withDefaults ? ['default'] : [])];
  const line = (cells: readonly string[]) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [
    line(heads),
    `|${heads.map(() => '---').join('|')}|`,
    ...rows.map((cells) => line(cells.slice(0, heads.length))),
  ].join('\n');
}

/** The docstring in one paragraph, and what its tags add. */
function meaning(documented: Pick<ApiMember, 'text' | 'tags'>): string {
  const further = documented.tags.flatMap(({ name, text }) => {
    if (name === 'throws') return [`Throws ${text}.`];
    if (name === 'see') return [`See ${text}.`];
    if (name === 'returns' || name === 'return') return [`Returns ${text}.`];
    if (name === 'param') return [`\`${text.replace(/^(\S+)\s*-?\s*/, '$1`: ')}.`];
    return [];
  });
  return [documented.text, ...further]
    .map((text) => text.replaceAll(/\s+/g, ' ').replace(/\.\.$/, '.').trim())
    .filter((text) => text !== '')
    .join(' ');
}

function tag({ tags }: Pick<ApiMember, 'tags'>, wanted: string): string {
  const found = tags.find(({ name }) => name === wanted)?.text ?? '';
  return found.replace(/^-\s*/, '').replaceAll(/\s+/g, ' ');
}

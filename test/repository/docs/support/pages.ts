import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const root = join(import.meta.dirname, '../../../..');

function pagesIn(folder: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md'))
    .map((file) => `${folder}/${file}`)
    .sort();
}

/** All documentation pages, relative to the repository root. */
export const PAGES: readonly string[] = [
  'README.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  'SECURITY.md',
  ...pagesIn('docs'),
];

/** The pages with raw results, which are neither in the package nor on the site. */
export const RECORDS: readonly string[] = pagesIn('bench/records');

export function read(page: string): string {
  return readFileSync(join(root, page), 'utf8');
}

/** A fenced code block, without the indentation of its list item. `words` holds the words that follow the language on the opening fence. */
export interface Block {
  readonly page: string;
  /** The line number of the block's first content line, starting at 1. */
  readonly line: number;
  readonly language: string;
  readonly words: readonly string[];
  readonly text: string;
  /** The location, as `page:line`. */
  readonly place: string;
}

export function blocksOf(page: string): Block[] {
  const blocks: Block[] = [];
  let open: { line: number; indent: string; info: string; text: string[] } | undefined;
  for (const [index, line] of read(page).split('\n').entries()) {
    const [fence, indent = '', info = ''] = /^( *)```(.*)/.exec(line) ?? [];
    if (open && fence && indent === open.indent && info === '') {
      const [language = '', ...words] = open.info.split(' ');
      const place = `${page}:${open.line}`;
      blocks.push({ page, line: open.line, language, words, text: `${open.text.join('\n')}\n`, place });
      open = undefined;
    } else if (open) open.text.push(line.slice(open.indent.length));
    else if (fence) open = { line: index + 2, indent, info, text: [] };
  }
  if (open) throw new Error(`${page}:${open.line - 1}: the block has no end`);
  return blocks;
}

export const BLOCKS: readonly Block[] = PAGES.flatMap(blocksOf);

/** Returns the text of a page without its code blocks. */
function proseOf(page: string): string {
  return read(page).replace(/^( *)```[\s\S]*?^\1```$/gm, '');
}

/** The anchors of a page: those that GitHub derives from its headings, and the explicit ones. */
export function anchorsOf(page: string): Set<string> {
  const anchors = new Set<string>();
  for (const [, heading = ''] of proseOf(page).matchAll(/^#{1,6} (.+)$/gm)) {
    const slug = heading
      .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\p{Pc}\- ]/gu, '')
      .replaceAll(' ', '-');
    let anchor = slug;
    for (let n = 1; anchors.has(anchor); n++) anchor = `${slug}-${n}`;
    anchors.add(anchor);
  }
  for (const [, id = ''] of proseOf(page).matchAll(/<a id="([^"]+)">/g)) anchors.add(id);
  return anchors;
}

export interface Link {
  readonly page: string;
  readonly target: string;
}

/** Returns the links of a page, except those in code. */
export function linksOf(page: string): Link[] {
  const prose = proseOf(page).replace(/`[^`\n]*`/g, '');
  return [...prose.matchAll(/\]\(([^)\s]+)\)/g)].map(([, target = '']) => ({ page, target }));
}

// Copies the decision tables from the docstrings in src/programs/agent into docs/internals.md. A table goes
// between `<!-- table: NAME -->` and `<!-- end -->`, where NAME is the source file without its extension. `<!-- table:
// NAME 2 -->` selects the file's second table.
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(fileURLToPath(import.meta.url), '../../..');
const PAGE = join(root, 'docs/internals.md');
const MARKED = /<!-- table: ([a-z/-]+)(?: (\d+))? -->[\s\S]*?<!-- end -->/g;

/** Extracts the Markdown tables from the docstrings of a source file, each as a list of lines. */
export function tablesOf(source) {
  const tables = [];
  let table;
  for (const line of source.split('\n')) {
    const [, cells] = /^\s*\*\s*\|(.*)\|\s*$/.exec(line) ?? [];
    if (cells === undefined) {
      table = undefined;
      continue;
    }
    if (table === undefined) {
      table = [];
      tables.push(table);
    }
    table.push(`| ${cells.split('|').map(trimmed).join(' | ')} |`);
  }
  return tables;
}

function trimmed(cell) {
  return /^-+$/.test(cell.trim()) ? '---' : cell.trim();
}

/**
 * Returns the page with each marked table updated from its source.
 * @param read returns the text of a source file by its name
 */
export function withTables(page, read = readDecision) {
  return page.replaceAll(MARKED, (_, name, which = '1') => {
    const table = tablesOf(read(name))[Number(which) - 1];
    if (!table) throw new Error(`${name}.ts has no table ${which} in a comment`);
    const mark = `<!-- table: ${name}${which === '1' ? '' : ` ${which}`} -->`;
    return [mark, '', ...table, '', '<!-- end -->'].join('\n');
  });
}

/** Returns the source name and number of each table that a page includes, such as `start 1`. */
export function marksOf(page) {
  return [...page.matchAll(MARKED)].map(([, name, which = '1']) => `${name} ${which}`);
}

function readDecision(name) {
  return readFileSync(join(root, 'src/programs/agent', `${name}.ts`), 'utf8');
}

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  writeFileSync(PAGE, withTables(readFileSync(PAGE, 'utf8')));
}

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { EVENTS } from '../../../src/contract/agent-events.js';
import { marksOf, tablesOf, withTables } from '../../../tools/build/docs.mjs';
import { read, root } from './support/pages.js';

const AGENT = join(root, 'src/programs/agent');
const page = read('docs/internals.md');
const decisions = readdirSync(AGENT, { recursive: true, encoding: 'utf8' })
  .filter((file) => /(decide|state)\/.*\.ts$/.test(file))
  .map((file) => ({ name: file.replace('.ts', ''), tables: tablesOf(readFileSync(join(AGENT, file), 'utf8')) }));

describe('the decision tables', () => {
  it('match the docstrings (`npm run docs` updates them)', () => {
    expect(withTables(page)).toBe(page);
  });

  it('each appear exactly once', () => {
    const all = decisions.flatMap(({ name, tables }) => tables.map((_, index) => `${name} ${index + 1}`));
    expect(all.length).toBeGreaterThan(10);
    expect(marksOf(page).sort()).toEqual(all.sort());
  });

  const rows = decisions.flatMap(({ name, tables }) =>
    tables.flatMap((table) => table.map((row) => ({ name, row, cells: row.split('|').slice(1, -1), head: table[0] }))),
  );

  it('have as many cells in each row as in the header', () => {
    expect(rows.filter(({ cells, head }) => cells.length !== (head ?? '').split('|').length - 2)).toEqual([]);
  });

  it('have no row that continues on a second line', () => {
    const isRest = ({ cells }: { cells: string[] }) => cells.slice(0, -1).every((cell) => cell.trim() === '');
    expect(rows.filter(isRest).map(({ name, row }) => `${name}: ${row}`)).toEqual([]);
  });
});

describe('copying a table', () => {
  const source = ' * | a   | b |\n * |-----|---|\n * | 1   | 2 |\n *\n * | c |\n * |---|\n * | 3 |\n';

  it('extracts the tables from a comment, in order', () => {
    expect(tablesOf(source)).toEqual([
      ['| a | b |', '| --- | --- |', '| 1 | 2 |'],
      ['| c |', '| --- |', '| 3 |'],
    ]);
  });

  it('replaces only the text between the markers', () => {
    const text = 'x\n<!-- table: one 2 -->\nold\n<!-- end -->\ny\n';
    expect(withTables(text, () => source)).toBe(
      'x\n<!-- table: one 2 -->\n\n| c |\n| --- |\n| 3 |\n\n<!-- end -->\ny\n',
    );
  });

  it('fails if the source has no such table', () => {
    expect(() => withTables('<!-- table: one 3 -->\n<!-- end -->', () => source)).toThrow('one.ts has no table 3');
  });
});

it('the page documents exactly the events that the agent logs', () => {
  const [, log = ''] = page.split('## The log\n');
  const rows = [...log.matchAll(/^\| (`.+?) \| /gm)];
  const explained = rows.flatMap(([, cell = '']) => [...cell.matchAll(/`([a-z-]+)/g)].map(([, name]) => name));
  expect(explained.sort()).toEqual([...EVENTS].sort());
});

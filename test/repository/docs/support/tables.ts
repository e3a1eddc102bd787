import { read } from './pages.js';

/** Returns the cells of the first table after a heading, without the table's header. */
export function tableAfter(page: string, heading: string): string[][] {
  const [, section = ''] = read(page).split(`\n${heading}\n`);
  const [table] = /^(\|.*\n)+/m.exec(section) ?? [];
  if (!table) throw new Error(`${page} has no table after '${heading}'`);
  const rows = table.trim().split('\n').slice(2);
  return rows.map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}

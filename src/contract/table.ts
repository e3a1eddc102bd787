/** A row of cells, or a line that spans all columns, such as a heading. */
export type TableRow = readonly string[] | string;

export interface TableOptions {
  /**
   * The minimum width of each column, for rows that are printed before the later rows are known.
   * @default - each column is as wide as its widest cell
   */
  readonly widths?: readonly number[];
  /** Returns whether a column is aligned to the right. @default - all columns are aligned to the left */
  readonly isRightAligned?: (column: number) => boolean;
  /** The text between columns. @default - two spaces */
  readonly gap?: string;
}

/** Pads the cells so that the columns line up, and returns one line per row. */
export function alignColumns(rows: readonly TableRow[], options: TableOptions = {}): string[] {
  const widths = [...(options.widths ?? [])];
  for (const row of rows.filter((each) => typeof each !== 'string')) {
    for (const [column, cell] of row.entries()) widths[column] = Math.max(widths[column] ?? 0, cell.length);
  }
  return rows.map((row) => (typeof row === 'string' ? row : alignRow(row, { ...options, widths })));
}

/** Formats one row of a table whose column widths are known. */
export function alignRow(cells: readonly string[], { widths = [], isRightAligned, gap = '  ' }: TableOptions): string {
  const padded = cells.map((cell, column) => {
    const width = widths[column] ?? 0;
    return isRightAligned?.(column) ? cell.padStart(width) : cell.padEnd(width);
  });
  return padded.join(gap).trimEnd();
}

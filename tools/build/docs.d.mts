/** Extracts the Markdown tables from the docstrings of a source file, each as a list of lines. */
export declare function tablesOf(source: string): string[][];
/**
 * Returns the page with each marked table updated from its source file.
 * @param read returns the text of a source file by its name. @default - reads from src/programs/agent
 */
export declare function withTables(page: string, read?: (name: string) => string): string;
/** Returns the source name and number of each table that a page includes, such as `start 1`. */
export declare function marksOf(page: string): string[];

import { basename } from 'node:path';

/** The files of a multi-part AOF. */
export interface AppendOnlyFiles {
  readonly base?: string;
  /** The names of the incremental files, oldest first. Two are in use during a rewrite. */
  readonly increments: readonly string[];
}

/** The name of the AOF directory inside the server's data directory. */
export const AOF_DIR = 'appendonlydir';
export const MANIFEST = 'appendonly.aof.manifest';

const MANIFEST_LINE = /^file "?(.+?)"? seq \d+ type ([bhi])( [a-z]+ \d+)*$/;

/** Returns the files that a manifest lists, or undefined if it is malformed. */
export function parseManifest(text: string): AppendOnlyFiles | undefined {
  if (!text.endsWith('\n')) return undefined;
  let base: string | undefined;
  const increments: string[] = [];
  for (const line of text.slice(0, -1).split('\n')) {
    const match = MANIFEST_LINE.exec(line);
    if (!match) return undefined;
    // A manifest only lists files in its own directory.
    const name = basename(match[1] as string);
    if (match[2] === 'b') base = name;
    else if (match[2] === 'i') increments.push(name);
  }
  return { base, increments };
}

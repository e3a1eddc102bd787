import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CACHE } from '../counting.js';

/** Returns a source file in this folder, with `snippet` in place of its line `// SNIPPET`. */
export function sourceOf(file: string, snippet = ''): string {
  return readFileSync(join(import.meta.dirname, file), 'utf8').replace('// SNIPPET', () => snippet);
}

/**
 * Writes the files into a folder in the cache, runs the command there, and returns the folder. A later call with the
 * same arguments reuses that folder.
 */
export async function built(files: Readonly<Record<string, string>>, command: readonly string[]): Promise<string> {
  const hash = createHash('sha256').update(JSON.stringify([files, command]));
  const folder = join(CACHE, hash.digest('hex').slice(0, 16));
  if (existsSync(folder)) return folder;
  mkdirSync(CACHE, { recursive: true });
  const draft = mkdtempSync(`${folder}-`);
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(draft, name), text);
    const [program = '', ...words] = command;
    await promisify(execFile)(program, words, { cwd: draft }).catch((error) => {
      // Maven and MSBuild print their errors on stdout.
      throw new Error(`${error.message}${error.stdout}`);
    });
    // Another test file may have built the same program in the meantime.
    if (!existsSync(folder)) renameSync(draft, folder);
    return folder;
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

export const isInstalled = (program: string) =>
  (process.env.PATH ?? '').split(':').some((folder) => existsSync(join(folder, program)));

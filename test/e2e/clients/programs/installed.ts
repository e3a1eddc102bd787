import { execFile } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CACHE } from '../counting.js';

/** Installs an npm package into the cache. Returns the folder, or undefined if the installation fails. */
export async function installed(name: string, version: string): Promise<string | undefined> {
  const folder = join(CACHE, `${name}-${version}`);
  if (existsSync(join(folder, 'node_modules', name))) return folder;
  mkdirSync(folder, { recursive: true });
  const words = ['install', '--no-audit', '--no-fund', '--ignore-scripts', '--prefix', folder, `${name}@${version}`];
  return promisify(execFile)('npm', words).then(
    () => folder,
    () => undefined,
  );
}

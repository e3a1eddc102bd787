// Builds the package when it is installed from Git, for which npm runs `npm install` in a temporary clone. It does
// nothing after `npm ci`, which needs no build. The script is `postprepare`, because npm warns about a `prepare` script
// whenever the tarball is installed, although it does not run that script then.
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');

const isBuilt = existsSync(join(root, 'build/main.js'));
const { npm_command: command } = process.env;

if (!isBuilt && command !== 'ci' && hasBuildTools()) await import('./build.ts');

/** Whether the development dependencies for the build are installed. */
function hasBuildTools(): boolean {
  const require = createRequire(import.meta.url);
  try {
    return require.resolve('esbuild') !== undefined && require.resolve('typescript/package.json') !== undefined;
  } catch {
    return false;
  }
}

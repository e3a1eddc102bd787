// npm's `prepare` script, which builds the package when it is installed from Git. npm also runs this script after `npm
// ci`, which needs no build, and after `prepack`, which has just built the package. In those two cases the script does
// nothing.
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');

const isBuilt = existsSync(join(root, 'build/main.js'));
const { npm_command: command } = process.env;

if (!isBuilt && command !== 'ci' && hasBuildTools()) await import('./build.mjs');

/** Whether the development dependencies for the build are installed. */
function hasBuildTools() {
  const require = createRequire(import.meta.url);
  try {
    return require.resolve('esbuild') !== undefined && require.resolve('typescript/package.json') !== undefined;
  } catch {
    return false;
  }
}

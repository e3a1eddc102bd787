// `prepare`: npm runs it when the package is installed from git, with the devDependencies there, and takes what it then finds.
// npm runs it after `npm ci` in the repository too, where whoever needs the build asks for it; and after `prepack`, which has
// just built. Those three are told apart here.
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');

const isBuilt = existsSync(join(root, 'build/main.js'));
const { npm_command: command } = process.env;

if (!isBuilt && command !== 'ci' && hasBuildTools()) await import('./build.mjs');

/** Not after `npm install --omit=dev`. */
function hasBuildTools() {
  const require = createRequire(import.meta.url);
  try {
    return require.resolve('esbuild') !== undefined && require.resolve('typescript/package.json') !== undefined;
  } catch {
    return false;
  }
}

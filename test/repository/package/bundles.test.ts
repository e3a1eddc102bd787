import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../../..');
const page = readFileSync(join(root, 'docs/security.md'), 'utf8');

/** Packages whose code is in a program, by name. */
async function packagesIn(program: string): Promise<string[]> {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: [program],
    bundle: true,
    platform: 'node',
    format: 'cjs',
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  const names = Object.keys(metafile.inputs).flatMap((path) => {
    const [, within] = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path) ?? [];
    return within ?? [];
  });
  return [...new Set(names)].sort();
}

it.each([
  ['agent.cjs', 'src/programs/agent/main.ts'],
  ['create-secret.cjs', 'src/programs/create-secret/main.ts'],
  ['mover.cjs', 'src/programs/mover/main.ts'],
  ['backup.cjs', 'src/programs/backup/main.ts'],
  ['verify.cjs', 'src/programs/verify/main.ts'],
])('the threat model names all third-party code in %s', async (file, program) => {
  const [, row = ''] = new RegExp(`^\\| \`${file.replace('.', '\\.')}\`[^|]*\\|([^|]*)\\|$`, 'm').exec(page) ?? [];
  expect(row).not.toBe('');
  const named = row.trim().startsWith('none') ? [] : [...row.matchAll(/`([^`]+)`/g)].map(([, name]) => name);
  expect(await packagesIn(program)).toEqual(named);
});

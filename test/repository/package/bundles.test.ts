import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import agent from 'program:programs/agent/main.ts';
import backup from 'program:programs/backup/main.ts';
import bridge from 'program:programs/bridge/main.ts';
import createSecret from 'program:programs/create-secret/main.ts';
import gateway from 'program:programs/gateway/main.ts';
import install from 'program:programs/install/main.ts';
import mover from 'program:programs/mover/main.ts';
import verify from 'program:programs/verify/main.ts';
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import { CONDITION_LIST } from '../../../src/contract/condition-definitions.js';
import { REQUIREMENTS } from '../../../src/contract/requirements.js';
import { noticesOf } from '../../../tools/build/notices.ts';
import { synth } from '../../unit/constructs/synth.js';
import { read, root } from '../docs/support/pages.js';

const PROGRAMS = { agent, 'create-secret': createSecret, install, mover, bridge, gateway, backup, verify };

/** The names of the packages that have a notice in a text. */
function packagesIn(text: string): string[] {
  return [...text.matchAll(/^(?:\/\/ )?=== (\S+) .* ===$/gm)].map(([, name]) => name ?? '');
}

it.each(Object.keys(PROGRAMS))('the threat model names all third-party code in %s.cjs', (name) => {
  const [, row = ''] =
    new RegExp(`^\\| \`${name}\\.cjs\`[^|]*\\|([^|]*)\\|$`, 'm').exec(read('docs/security.md')) ?? [];
  expect(row).not.toBe('');
  const named = row.trim().startsWith('none') ? [] : [...row.matchAll(/`([^`]+)`/g)].map(([, name]) => name);
  expect(packagesIn(PROGRAMS[name as keyof typeof PROGRAMS])).toEqual(named);
});

it('no program contains the text of an alert, so rewording an alert restarts no pod', () => {
  // The bundler continues a long string on the next line with a backslash.
  const textOf = (programs: readonly string[]) => programs.join('').replaceAll('\\\n', '');
  const { verify: job, ...others } = PROGRAMS;
  const texts = CONDITION_LIST.flatMap(([, { description, fix }]) => [description, fix]);
  const foundIn = (code: string) => texts.filter((text) => code.includes(text)).sort();
  expect(foundIn(textOf(Object.values(others)))).toEqual([]);
  // The verification Job prints the fixes for unmet requirements. Its program is in no server's pod.
  expect(foundIn(textOf([job]))).toEqual(
    Object.values(REQUIREMENTS)
      .map(({ fix }) => fix)
      .sort(),
  );
});

it('manifests with the verification Job contain the full licence of ioredis', () => {
  const configMaps = synth({ verification: true }).all('ConfigMap');
  const files = configMaps.flatMap(({ data }) => Object.values(data)).join('');
  const licence = readFileSync(join(root, 'node_modules/ioredis/LICENSE'), 'utf8').trim();
  expect(files.replace(/^\/\/ ?/gm, '').includes(licence)).toBe(true);
});

it('the package has a notice for everything in the library, the CLI and the programs, and bundles nothing else', () => {
  const inPrograms = new Set(Object.values(PROGRAMS).flatMap(packagesIn));
  expect(packagesIn(read('build/THIRD-PARTY-NOTICES.txt'))).toEqual(
    [...inPrograms, 'cdk8s-plus-27', 'commander'].sort(),
  );
});

it('the package neither installs nor loads cdk8s-plus-27, which would install its optional dependency backport', () => {
  const { dependencies, peerDependencies, optionalDependencies } = JSON.parse(read('package.json'));
  expect({ ...dependencies, ...peerDependencies, ...optionalDependencies }).not.toHaveProperty('cdk8s-plus-27');
  const files = readdirSync(join(root, 'build'), { recursive: true, encoding: 'utf8' });
  const shipped = files.filter((file) => /^(lib\/.*|cli)\.(js|d\.ts)$/.test(file));
  expect(shipped).toContain('lib/k8s.js');
  expect(shipped.filter((file) => /(from |require\()['"]cdk8s-plus/.test(read(`build/${file}`)))).toEqual([]);
});

it('a package without a licence file fails the build', async () => {
  const project = mkdtempSync(join(tmpdir(), 'notices-'));
  const unlicensed = join(project, 'node_modules/unlicensed');
  mkdirSync(unlicensed, { recursive: true });
  writeFileSync(join(unlicensed, 'package.json'), '{ "name": "unlicensed", "version": "1.0.0" }');
  writeFileSync(join(unlicensed, 'index.js'), 'console.log(1);');
  const { metafile } = await build({
    absWorkingDir: project,
    entryPoints: ['unlicensed'],
    bundle: true,
    write: false,
    metafile: true,
  });
  expect(() => noticesOf(metafile, project)).toThrow('unlicensed 1.0.0 has no licence file');
});

// @module-tag slow
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { linksOf, PAGES } from '../docs/support/pages.js';

// Checks the packed package with publint and Are the Types Wrong.

const root = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-published-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

let archive: Uint8Array;
let unpackedBytes: number;
let packedPaths: string[];
beforeAll(() => {
  const words = ['pack', '--ignore-scripts', '--json', '--pack-destination', folder];
  const [{ filename, unpackedSize, files }] = JSON.parse(execFileSync('npm', words, { cwd: root, encoding: 'utf8' }));
  archive = new Uint8Array(readFileSync(join(folder, filename)));
  unpackedBytes = unpackedSize;
  packedPaths = files.map(({ path }: { path: string }) => path);
});

it('the package has at most 6 MB when unpacked', () => {
  expect(unpackedBytes).toBeLessThanOrEqual(6_000_000);
});

it('the package has no script that npm warns about at installation, and at most 20 scripts', () => {
  const scripts = Object.keys(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).scripts);
  expect(scripts.filter((name) => ['preinstall', 'install', 'postinstall', 'prepare'].includes(name))).toEqual([]);
  expect(scripts.length).toBeLessThanOrEqual(20);
});

it('the package contains every file and folder that its documentation links to', () => {
  const missing = PAGES.flatMap(linksOf)
    .filter(({ target }) => !/^[a-z]+:|^#/.test(target))
    .map(({ page, target }) => join(dirname(page), target.replace(/\/?(#.*)?$/, '')))
    .filter((linked) => !packedPaths.some((path) => `${path}/`.startsWith(`${linked}/`)));
  expect(missing).toEqual([]);
});

it('publint reports no problems in the package', async () => {
  const { buffer } = archive;
  const { messages, pkg } = await publint({ pack: { tarball: buffer as ArrayBuffer }, strict: true });
  expect(messages.map((message) => formatMessage(message, pkg))).toEqual([]);
});

it('the type declarations resolve in every module resolution mode', async () => {
  const result = await checkPackage(createPackageFromTarballData(archive));
  expect(result.types).not.toBe(false);
  expect('problems' in result ? result.problems : undefined).toEqual([]);
});

// @module-tag slow
import { readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fleetFiles } from '../../support/fleet.js';
import { contents, folderWith, HOME, run } from './command.js';

const FLEET = fleetFiles(join(HOME, 'docs/fleets.md'), 4);
const BASE = FLEET['charts/_base.yaml'] ?? '';

test('the fleet of docs/fleets.md gets a folder per environment, and diff shows a version bump once', () => {
  const cwd = folderWith(FLEET);
  expect(run(['synth'], { cwd })).toMatchObject({ status: 0, stderr: '' });
  expect(readdirSync(join(cwd, 'dist'))).toEqual(['dev', 'prod', 'staging']);
  expect(contents(join(cwd, 'dist'))['prod/shop/shop.k8s.yaml']).toContain('memory: 4Gi');

  writeFileSync(join(cwd, 'charts/_base.yaml'), BASE.replace('8.2.13', '8.12.2'));
  writeFileSync(
    join(cwd, 'charts/dev/team1.yaml'),
    'extends: _env.yaml\nnamespace: team1\nengine: { redis: "7.4.11" }\n',
  );
  const { status, stdout } = run(['diff'], { cwd });
  expect(status).toBe(3);
  expect(stdout.match(/^\S+( topologies)?: changed.*/gm)).toEqual([
    '11 topologies: changed; it cannot be rolled back',
    'dev/team1: changed; one change is dangerous',
  ]);
  expect(stdout).toContain('dev/shop, dev/team2, dev/team3; prod/*; staging/*\n');
  expect(stdout).toContain('NAME-2, NAME-1 and NAME-0 are replaced');
  expect(run(['diff', 'prod/shop'], { cwd }).stdout).toMatch(/^prod\/shop: changed;.*shop-2, shop-1/s);
});

test('diff and synth suggest applying the output folder of a topology in a subfolder', () => {
  const cwd = folderWith({ 'charts/prod/shop.yaml': 'memory: 1Gi\n' });
  run(['synth'], { cwd });
  writeFileSync(join(cwd, 'charts/prod/shop.yaml'), 'memory: 1Gi\nprofile: async\npersistence: none\n');
  expect(run(['diff'], { cwd }).stdout).toContain('kubectl apply -f dist/prod/shop');
  expect(run(['synth'], { cwd }).stderr).toContain('kubectl apply -f dist/prod/shop');
});

test('synth removes only the topology whose file is gone, and refuses a move to another folder', () => {
  const cwd = folderWith({
    'charts/a/cache.yaml': 'memory: 1Gi\n',
    'charts/b/cache.yaml': 'memory: 1Gi\n',
    'dist/b/notes.md': 'mine',
  });
  run(['synth'], { cwd });
  expect(run(['client', 'cache'], { cwd }).stderr).toContain('Use one of: a/cache, b/cache.');
  renameSync(join(cwd, 'charts/b'), join(cwd, 'charts/c'));
  expect(run(['synth'], { cwd })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('dist/b/cache would be removed'),
  });
  rmSync(join(cwd, 'charts/c'), { recursive: true });
  expect(run(['synth'], { cwd }).stdout).toBe('dist/a/cache unchanged\ndist/b/cache removed\n');
  expect(readdirSync(join(cwd, 'dist/b'))).toEqual(['notes.md']);
});

test.each([
  ['charts/prod/a/cache.yaml', 'charts/prod/b/cache.yaml', 'both create the'],
  [
    'charts/prod.yaml',
    'charts/prod/cache.yaml',
    "'name' is 'prod', but a folder with that name already contains the topology prod/cache",
  ],
])('%s and %s in one namespace are refused', (one, other, message) => {
  const cwd = folderWith({ [one]: 'namespace: a\n', [other]: 'namespace: a\n' });
  expect(run(['validate'], { cwd })).toMatchObject({ status: 1, stderr: expect.stringContaining(message) });
});

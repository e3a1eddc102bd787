import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Output } from '../../../src/cli/synth/output.js';
import { contents, folderWith } from './command.js';

const OURS = 'labels:\n  app.kubernetes.io/managed-by: cdk8s-redis-sentinel\n';

test('files are moved into place only by the commit', () => {
  const folder = folderWith({ 'a.k8s.yaml': 'old' });
  const output = new Output(folder);
  expect(output.add('a.k8s.yaml', Buffer.from('new'))).toBe('changed');
  expect(output.add('b.k8s.yaml', Buffer.from('new'))).toBe('new');
  expect(readFileSync(join(folder, 'a.k8s.yaml'), 'utf8')).toBe('old');
  output.commit();
  expect(contents(folder)).toEqual({ 'a.k8s.yaml': 'new', 'b.k8s.yaml': 'new' });
});

test('all files are rolled back if one cannot be moved into place', () => {
  const folder = folderWith({ 'a.k8s.yaml': 'old', 'gone/gone.yaml': OURS });
  const before = contents(folder);
  const output = new Output(folder);
  output.add('a.k8s.yaml', Buffer.from('new'));
  output.add('b.k8s.yaml', Buffer.from('new'));
  output.add('c.k8s.yaml', Buffer.from('new'));
  output.removeOthers(['gone']);
  // A folder at the path of the last file makes the commit fail.
  mkdirSync(join(folder, 'c.k8s.yaml'));
  expect(() => output.commit()).toThrow('EISDIR');
  expect(contents(folder)).toEqual(before);
  expect(readdirSync(folder).sort()).toEqual(['a.k8s.yaml', 'c.k8s.yaml', 'gone']);
});

test('discarding removes everything, including newly created folders', () => {
  const parent = folderWith();
  const output = new Output(join(parent, 'deep/out'));
  output.add('a.k8s.yaml', Buffer.from('new'));
  output.discard();
  expect(readdirSync(parent)).toEqual([]);
});

test('a concurrent run keeps its staging folder', () => {
  const folder = folderWith();
  const first = new Output(folder);
  first.add('a.k8s.yaml', Buffer.from('first'));
  const second = new Output(folder);
  second.add('a.k8s.yaml', Buffer.from('second'));
  second.commit();
  first.commit();
  expect(contents(folder)).toEqual({ 'a.k8s.yaml': 'first' });
});

test("only files with this project's label are removed as obsolete", () => {
  const folder = folderWith({ 'a/a.yaml': OURS, 'b/b.yaml': 'kind: Secret\n' });
  const output = new Output(folder);
  expect(output.removeOthers(['a', 'b'])).toEqual(['a']);
  output.commit();
  expect(Object.keys(contents(folder))).toEqual(['b/b.yaml']);
});

test('obsolete generated files and the resulting empty folders are removed', () => {
  const folder = folderWith({
    'one/kustomization.yaml': '# Made by cdk8s-redis-sentinel\n',
    'one/old.yaml': OURS,
    'gone/templates/gone.yaml': OURS,
    'mixed/notes.md': 'mine',
    'mixed/old.yaml': OURS,
  });
  const output = new Output(folder);
  expect(output.add('one/kustomization.yaml', Buffer.from('new'))).toBe('changed');
  expect(output.add('two/deep/new.yaml', Buffer.from('new'))).toBe('new');
  expect(output.removeOthers(['one', 'two', 'gone', 'mixed'])).toEqual(['gone']);
  expect(Object.keys(contents(folder)).filter((file) => !file.startsWith('.'))).toContain('gone/templates/gone.yaml');
  output.commit();
  expect(contents(folder)).toEqual({
    'mixed/notes.md': 'mine',
    'one/kustomization.yaml': 'new',
    'two/deep/new.yaml': 'new',
  });
  expect(readdirSync(folder).sort()).toEqual(['mixed', 'one', 'two']);
});

test('the folders of topologies that were not named are left unchanged', () => {
  const folder = folderWith({ 'one/old.yaml': OURS, 'two/old.yaml': OURS });
  const output = new Output(folder);
  output.add('one/new.yaml', Buffer.from('new'));
  expect(output.removeOthers(['one'])).toEqual([]);
  output.commit();
  expect(Object.keys(contents(folder))).toEqual(['one/new.yaml', 'two/old.yaml']);
});

test('a rollback removes newly created folders', () => {
  const folder = folderWith({ 'one/old.yaml': OURS });
  const before = contents(folder);
  const output = new Output(folder);
  output.add('one/a.yaml', Buffer.from('new'));
  output.add('two/b.yaml', Buffer.from('new'));
  output.add('z.k8s.yaml', Buffer.from('new'));
  output.removeOthers(['one', 'two']);
  mkdirSync(join(folder, 'z.k8s.yaml'));
  expect(() => output.commit()).toThrow('EISDIR');
  expect(contents(folder)).toEqual(before);
  expect(readdirSync(folder).sort()).toEqual(['one', 'z.k8s.yaml']);
});

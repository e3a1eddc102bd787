import { expect, it } from 'vitest';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { read } from './support/pages.js';

it('the documented migration to another topology uses no Secret of the source', () => {
  const [, section = ''] = read('docs/migration.md').split('## Migrate to another topology');
  const [, file = ''] = /```yaml\n(.*?) *```/s.exec(section) ?? [];
  const secretsOf = (text: string) => new Set(JSON.stringify(objectsOf(text)).match(/\b(cache|shop)-auth\b/g));
  expect(secretsOf('')).toEqual(new Set(['cache-auth']));
  expect(secretsOf(file)).toEqual(new Set(['shop-auth']));
  expect(section).toContain('kubectl create secret generic shop-auth');
});

import { expect, it } from 'vitest';
import { read } from './support/pages.js';

it('the README states the package version', () => {
  expect(read('README.md')).toContain(`Version ${JSON.parse(read('package.json')).version}`);
});

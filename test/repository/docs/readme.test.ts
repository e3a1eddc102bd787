import { expect, it } from 'vitest';
import { read } from './support/pages.js';

it('names the version of the package', () => {
  expect(read('README.md')).toContain(`Version ${JSON.parse(read('package.json')).version}`);
});

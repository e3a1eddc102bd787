import { expect, it } from 'vitest';
import { withDiffOutput } from '../../../tools/docs/readme.js';
import { MAIN } from '../../unit/cli/command.js';
import { read } from './support/pages.js';

it('the README states the package version', () => {
  expect(read('README.md')).toContain(`Version ${JSON.parse(read('package.json')).version}`);
});

it('the README shows the real output of diff (`npm run docs` updates it)', () => {
  expect(read('README.md')).toBe(withDiffOutput(read('README.md'), MAIN));
});

it('the README quotes the throughput in docs/durable.md', () => {
  const rates = ['default', 'strict', 'durable'].map((profile) =>
    new RegExp(`\`${profile}\` \\| (?<SET>[\\d,]+) \\S+ \\| (?<GET>[\\d,]+)`).exec(read('docs/durable.md')),
  );
  for (const command of ['SET', 'GET']) {
    expect(read('README.md')).toContain(
      `| \`${command}\` | ${rates.map((rate) => rate?.groups?.[command]).join(' | ')} |`,
    );
  }
});

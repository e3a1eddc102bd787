import { expect, it } from 'vitest';
import { skippedSummary } from './skipped.js';

it('lists the skipped files, and ends with the commands for the programs that they lack', () => {
  const files = [
    { path: 'backup.test.ts', count: 2, source: "it.skipIf(!hasRclone)('works without Helm')" },
    { path: 'secrets.test.ts', count: 1, source: "it.runIf(isInstalled('kubectl', 'sops'))" },
  ];
  const [, ...lines] = skippedSummary(files, (program) => program === 'kubectl').split('\n');
  expect(lines).toEqual([
    '  backup.test.ts (2)',
    '  secrets.test.ts (1)',
    'To install the optional programs:',
    '  sh tools/prerequisites.sh all',
    expect.stringMatching(/install .*rclone/),
    expect.stringMatching(/install .*sops/),
  ]);
});

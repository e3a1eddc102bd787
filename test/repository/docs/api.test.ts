// @module-tag slow
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { read, root } from './support/pages.js';

const page = read('docs/api.md');

it('the API reference is current, and every type that it mentions is exported and documented', () => {
  const { stdout, stderr, status } = spawnSync(process.execPath, ['tools/docs/reference.ts', '--print'], {
    cwd: root,
    encoding: 'utf8',
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout === page, 'docs/api.md is not current. Run: npm run docs').toBe(true);
});

it('every optional prop documents its default', () => {
  const sections = page.split(/^### /m).filter((section) => /^\w+(Props|Options)\n/.test(section));
  // The generator checks the defaults of the tables whose descriptions it removes.
  const described = sections.filter((section) => section.includes('| Description |'));
  const rows = described.flatMap((section) => section.split('\n')).filter((row) => /^\| [^|]*`\w+\?` \|/.test(row));
  expect(rows.length).toBeGreaterThan(100);
  expect(rows.filter((row) => !row.includes('**Default**'))).toEqual([]);
});

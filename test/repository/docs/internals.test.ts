import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { EVENTS } from '../../../src/contract/agent-events.js';
import { read, root } from './support/pages.js';

const AGENT = join(root, 'src/programs/agent');
const page = read('docs/internals.md');

it('the page names exactly the files that have a decision table', () => {
  const decisions = readdirSync(AGENT, { recursive: true, encoding: 'utf8' }).filter(
    (file) => /decide\/.*\.ts$/.test(file) && /^ \* \|---/m.test(readFileSync(join(AGENT, file), 'utf8')),
  );
  const named = new Set([...page.matchAll(/`([a-z]+\/decide\/[a-z-]+\.ts)`/g)].map(([, file]) => file));
  expect([...named].sort()).toEqual(decisions.sort());
});

it('the page documents exactly the events that the agent logs', () => {
  const [, log = ''] = page.split('## The log\n');
  const rows = [...log.matchAll(/^\| (`.+?) \| /gm)];
  const explained = rows.flatMap(([, cell = '']) => [...cell.matchAll(/`([a-z-]+)/g)].map(([, name]) => name));
  expect(explained.sort()).toEqual([...EVENTS].sort());
});

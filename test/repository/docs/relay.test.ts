import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const page = read('docs/relay.md');

it("the relay's page explains every verdict that releases a reply", () => {
  const verdicts = [...read('src/programs/gateway/release/rules.ts').matchAll(/^ {2}\| '([a-z-]+)'/gm)];
  const explained = [...page.matchAll(/^\| `([a-z-]+)` \|.*\|.*\|$/gm)];
  expect(['hold', ...explained.map(([, name]) => name)]).toEqual(verdicts.map(([, name]) => name));
});

it("the tests that the relay's page names exist", () => {
  const rows = [...page.matchAll(/\| `(\S+\.test\.ts)` \| (.+) \|$/gm)];
  expect(rows.length).toBeGreaterThan(10);
  expect(
    rows.filter(([, file, title = '']) => !read(`test/integration/${file}`).includes(title)).map(([row]) => row),
  ).toEqual([]);
});

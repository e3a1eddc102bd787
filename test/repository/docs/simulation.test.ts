import { expect, it } from 'vitest';
import { KINDS } from '../../../simulator/random/faults.js';
import { read } from './support/pages.js';

const page = read('docs/simulation.md');
const section = (heading: string) => (page.split(`## ${heading}\n`)[1] ?? '').split('\n## ')[0] ?? '';

it('lists exactly the fault kinds of the simulator', () => {
  const named = [...section('Faults').matchAll(/`([a-z][a-z-]*)`/g)].map(([, kind]) => kind);
  expect(named.sort()).toEqual([...KINDS].sort());
});

it.each([
  [
    'invariant',
    'simulator/model/environment.ts',
    /export type Invariant =\n([\s\S]*?);/,
    'What must hold',
    /^\| ([a-z -]+) \| /gim,
  ],
  ['severity', 'simulator/model/setting.ts', /export const SEVERITIES = (.*);/, 'Severity', /^\| `(\w+)` \| /gm],
])('lists every %s of the simulator and no others', (_, source, type, heading, cell) => {
  const [, union = ''] = type.exec(read(source)) ?? [];
  const known = [...union.matchAll(/'([^']+)'/g)].map(([, word]) => word);
  const named = [...section(heading).matchAll(cell)].map(([, word]) => word).filter((word) => word !== 'invariant');
  expect(known.length).toBeGreaterThan(2);
  expect(named.sort()).toEqual(known.sort());
});

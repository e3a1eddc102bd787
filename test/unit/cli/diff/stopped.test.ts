import { expect, test } from 'vitest';
import { changed } from './topologies.js';

const dangers = (before: string, after: string) =>
  changed(before, after).findings.flatMap(({ kind, message }) => (kind === 'change' ? [] : message));

test.each([
  ['profile: async\nsentinels: { separate: { count: 3 } }', 'Their volumes are kept'],
  ['profile: async\npersistence: none', 'They have no volumes, so all data is lost'],
])('stopping a topology with %s is the only danger', (text, effect) => {
  expect(dangers(text, `${text}\nstopped: true`)).toEqual([`All servers stop. ${effect}`]);
});

test.each(['masterName: other', 'tls: { secret: { name: tls } }'])('%s is safe only after a stop', (text) => {
  expect(dangers('', text)).toHaveLength(1);
  expect(dangers('stopped: true', text)).toEqual([]);
});

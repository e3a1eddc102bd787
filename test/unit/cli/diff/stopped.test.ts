import { expect, test } from 'vitest';
import { compare } from '../../../../src/cli/diff/compare.js';
import { changed, objectsOf } from './topologies.js';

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

test.each(['async', 'durable', 'cache'])('an upgrade of %s to a new protocol is safe only after a stop', (profile) => {
  const upgrade = (text: string) => {
    const older = JSON.stringify(objectsOf(text)).replace(/\{"name":"PROTOCOL","value":"\d+"\},/, '');
    const sides = { before: JSON.parse(older), after: objectsOf(`profile: ${profile}`) };
    return compare({ topology: 'cache', ...sides, operand: 'cache.yaml' }).findings.filter(
      ({ kind }) => kind !== 'change',
    );
  };
  expect(upgrade(`profile: ${profile}`)).toMatchObject([
    { message: expect.stringContaining('instead of version 1'), advice: expect.stringContaining('Stop all servers') },
  ]);
  expect(upgrade(`profile: ${profile}\nstopped: true`)).toEqual([]);
});

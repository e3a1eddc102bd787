import { expect, it } from 'vitest';
import { busyDownAfter } from '../../../../../src/programs/agent/decide/busy.js';
import {
  changedSettings,
  DOWN_AFTER,
  expectedServerSettings,
  mayAdjustDownAfter,
} from '../../../../../src/programs/agent/decide/settings.js';

const CONFIG = 'min-replicas-to-write 1\nno-appendfsync-on-rewrite yes\nhz 20\n';
const plan = { downAfter: 3000 };

it.each([
  ['a value that the topology sets', 'no-appendfsync-on-rewrite', 'yes', false],
  ['a value that differs from the topology', 'min-replicas-to-write', '0', true],
  ['a value that differs from the default', 'replica-read-only', 'no', true],
  ['a setting that no guarantee depends on', 'hz', '10', false],
])('%s: %s %s counts as changed: %s', (_, name, value, isChanged) => {
  const changed = changedSettings(expectedServerSettings(CONFIG, { detectNodeLoss: false }), new Map([[name, value]]));
  expect(changed.map(({ setting }) => setting)).toEqual(isChanged ? [name] : []);
});

it('never lifts the fence of an expired lease', () => {
  const fenced = new Map([['min-replicas-to-write', '999']]);
  expect(changedSettings(expectedServerSettings(CONFIG, { detectNodeLoss: true }), fenced)).toEqual([]);
});

it.each([
  ['the master is healthy', {}, false],
  ['the master is down', { flags: 's_down,o_down,master' }, true],
  ['the Sentinel has not reached the master yet', { runid: '' }, true],
  ['the master runs a long script', { [DOWN_AFTER]: String(busyDownAfter(plan)) }, true],
])('when %s, an agent may have adjusted down-after: %j %s', (_, fields, mayAdjust) => {
  const master = new Map(Object.entries({ flags: 'master', runid: 'a', [DOWN_AFTER]: '60000', ...fields }));
  expect(mayAdjustDownAfter(master, plan)).toBe(mayAdjust);
});

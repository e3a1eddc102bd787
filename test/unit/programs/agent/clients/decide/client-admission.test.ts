import { expect, it } from 'vitest';
import { mayAdmitClients } from '../../../../../../src/programs/agent/clients/decide/client-admission.js';
import type { ObservedState } from '../../../../../../src/programs/agent/state/observed-state.js';
import {
  ME,
  NOW,
  OTHER,
  observedState,
  REPLICA,
  type StateOverrides,
} from '../../../../../support/agent/observed-state.js';

const NAMED_OTHER: StateOverrides['named'] = [
  [OTHER, 5],
  [OTHER, 5],
  [ME, 4],
];

it.each<[string, StateOverrides, boolean, boolean]>([
  ['a server that this agent started', { named: [] }, true, true],
  ['a replica that was already running', { info: REPLICA, named: NAMED_OTHER }, false, true],
  ['an already running master that all Sentinels report', {}, false, true],
  ['an already running master that a majority reports', { named: [[ME, 4], [ME, 4], undefined] }, false, true],
  [
    'an already running master that only one Sentinel reports',
    { named: [[ME, 4], undefined, undefined] },
    false,
    false,
  ],
  ['an already running master that has been replaced', { named: NAMED_OTHER }, false, false],
  ['an already running master whose Sentinel replies are old', { viewAt: NOW - 6000 }, false, false],
  ['an already running server that refuses connections', { contact: 'refused' }, false, false],
])('decides whether to route clients to %s: %#', (_, knowledge, hasStarted, may) => {
  expect(mayAdmitClients(observedState(knowledge).observed, hasStarted)).toBe(may);
});

it('routes no clients to a server that is not running, even if this agent started it', () => {
  const observed: ObservedState = { ...observedState().observed, server: { state: 'waiting', since: 0 } };
  expect(mayAdmitClients(observed, true)).toBe(false);
});

it.each<[string, StateOverrides, number, boolean]>([
  ['a master that all Sentinels have reported since', {}, NOW - 1000, true],
  ['a master that was last reported before the stall', {}, NOW - 100, false],
  ['a master that has been replaced since', { named: NAMED_OTHER }, NOW - 1000, false],
  ['a replica that has replied since', { info: REPLICA, named: NAMED_OTHER }, NOW - 1000, true],
  ['a replica that last replied before the stall', { info: REPLICA, named: NAMED_OTHER }, NOW - 100, false],
])('after an agent stall, decides whether to route clients to %s: %#', (_, knowledge, stalledAt, may) => {
  expect(mayAdmitClients(observedState(knowledge).observed, true, stalledAt)).toBe(may);
});

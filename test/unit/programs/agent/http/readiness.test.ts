import { describe, expect, it } from 'vitest';
import { whyNotReady } from '../../../../../src/programs/agent/http/readiness.js';
import { newMemory } from '../../../../../src/programs/agent/loop/decide/agent.js';
import type { AgentReport } from '../../../../../src/programs/agent/state/observed-state.js';
import type { ReadinessKind } from '../../../../../src/programs/agent/state/readiness.js';
import {
  ME,
  NOW,
  OTHER,
  observedState,
  REPLICA,
  type StateOverrides,
} from '../../../../support/agent/observed-state.js';

const ALL_OTHER: [string, number][] = [
  [OTHER, 4],
  [OTHER, 4],
  [OTHER, 4],
];

const SWITCHING_OVER: StateOverrides['memory'] = {
  switchover: { current: { cause: 'requested', phase: 'catch-up', since: 0, epoch: 4, elections: 0, pausedAt: 0 } },
};

const DURABLE = { isDurable: true };
const UNSAVED = { ...REPLICA, isOnDisk: false };
const report = { replication: { lagging: [1] } } as unknown as AgentReport;
const LAGGING = { member: { ...newMemory().member, report } };

describe('readiness', () => {
  it.each<[ReadinessKind, string, StateOverrides, RegExp | undefined]>([
    ['redis', 'a master', {}, undefined],
    ['redis', 'a replica in sync', { info: REPLICA }, undefined],
    [
      'redis',
      'a replica whose link is down',
      { info: { ...REPLICA, linkUp: false } },
      /no link to its master 10.0.0.1/,
    ],
    ['redis', 'a replica in a full sync', { info: { ...REPLICA, syncing: true } }, /full sync/],
    [
      'redis',
      'a durable replica that is writing its first file',
      { info: UNSAVED, plan: { isDurable: true } },
      /to disk/,
    ],
    ['redis', 'an async replica that is writing its first file', { info: UNSAVED }, undefined],
    ['redis', 'a durable replica that has caught up', { info: REPLICA, plan: DURABLE }, undefined],
    [
      'redis',
      'a durable replica that is catching up',
      { info: REPLICA, plan: DURABLE, memory: LAGGING },
      /exceeds maxLag/,
    ],
    ['redis', 'a server that is loading', { info: { loading: true } }, /is loading data/],
    ['redis', 'a server that is down', { contact: 'refused' }, /does not reply \(refused\)/],
    ['redis', 'a server whose last reply is old', { infoAt: NOW - 7000 }, /has not replied for 7 s/],
    ['redis', 'a pod without a server', { parts: 'sentinel' }, /no server in this pod/],
    ['sentinel', 'a Sentinel that reports a master', {}, undefined],
    ['sentinel', 'the only Sentinel that replies', { named: [undefined, [OTHER, 1], undefined] }, undefined],
    [
      'sentinel',
      'a Sentinel that does not reply',
      { named: [[ME, 4], undefined, [ME, 4]] },
      /does not reply \(silent\)/,
    ],
    ['sentinel', 'a Sentinel whose last reply is old', { viewAt: NOW - 6000 }, /has not replied for 6 s/],
    ['sentinel', 'a pod without a Sentinel', { parts: 'server' }, /no Sentinel in this pod/],
    ['master', 'a master that all Sentinels report', {}, undefined],
    ['master', 'a master that a majority reports', { named: [undefined, [ME, 4], [ME, 4]] }, undefined],
    ['replica', 'a replica in sync with the reported master', { info: REPLICA, named: ALL_OTHER }, undefined],
    ['replica', 'a master', {}, /is the master/],
    ['replica', 'a replica whose link is down', { info: { ...REPLICA, linkUp: false }, named: ALL_OTHER }, /no link/],
    [
      'replica',
      'a replica of the previous master',
      { info: REPLICA },
      /from 10.0.0.1, but the Sentinels report 10.0.0.2/,
    ],
    ['master', 'a replica', { info: REPLICA }, /is a replica/],
    ['master', 'a master that is down', { contact: 'refused' }, /does not reply/],
    [
      'master',
      'a master that has been replaced',
      {
        named: [
          [OTHER, 5],
          [ME, 4],
          [ME, 4],
        ],
      },
      /report 10.0.0.1 as master/,
    ],
    [
      'master',
      'two masters in one epoch',
      {
        named: [
          [OTHER, 4],
          [ME, 4],
          [ME, 4],
        ],
      },
      /report two masters/,
    ],
    [
      'master',
      'a new master that only a minority reports',
      {
        named: [
          [ME, 5],
          [OTHER, 4],
          [OTHER, 4],
        ],
      },
      /1 of 3 Sentinels report this server/,
    ],
    [
      'master',
      'only a minority of Sentinels replies',
      { named: [undefined, [ME, 4], undefined] },
      /1 of 3 Sentinels reply, and 2 are required/,
    ],
    [
      'master',
      'a master whose last replies before a switchover are on their way',
      { memory: SWITCHING_OVER },
      undefined,
    ],
  ])('for %s: %s', (of, _, input, reason) => {
    const { observed, memory } = observedState(input);
    const why = whyNotReady(of, observed, memory, NOW)?.reason;
    if (reason) expect(why).toMatch(reason);
    else expect(why).toBeUndefined();
  });
});

describe('the response to an HAProxy check', () => {
  // Certainty decides whether HAProxy stops sending new connections immediately, or gives the server time.
  it.each<[ReadinessKind, string, StateOverrides, boolean]>([
    ['master', 'a replica', { info: REPLICA }, true],
    ['master', 'a master that stops without a switchover', { memory: { switchover: { stopping: {} } } }, true],
    ['master', 'a sealed master', { memory: { member: { ...newMemory().member, isDeposed: true } } }, true],
    ['master', 'a master that has been replaced', { named: ALL_OTHER }, true],
    ['master', 'a server that refuses connections', { contact: 'refused' }, true],
    ['master', 'a server whose last reply is old', { infoAt: NOW - 7000 }, false],
    ['master', 'a master that only a minority reports', { named: [undefined, [ME, 4], undefined] }, false],
    ['replica', 'the master', {}, true],
    ['replica', 'a replica of the previous master', { info: REPLICA }, false],
    ['replica', 'a replica in a full sync', { info: { ...REPLICA, syncing: true }, named: ALL_OTHER }, false],
  ])('distinguishes certain from uncertain failures of the %s check: %s', (of, _, input, certain) => {
    const { observed, memory } = observedState(input);
    expect(whyNotReady(of, observed, memory, NOW)?.certain).toBe(certain);
  });
});

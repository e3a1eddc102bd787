import { describe, expect, it } from 'vitest';
import {
  decidePassword,
  newPasswordMemory,
  type PasswordMemory,
  type PasswordObservation,
  type PasswordSurvey,
} from '../../../../../../src/programs/agent/credentials/decide/password.js';
import { formatEvent } from '../../../../../../src/programs/agent/state/events.js';

const OLD = 's3cret-1';
const NEW = 's3cret-2';

function observed(changes: Partial<PasswordObservation> = {}): PasswordObservation {
  return {
    now: 100_000,
    ordinal: 0,
    parts: ['server', 'sentinel'],
    downAfter: 3000,
    secret: { value: OLD },
    used: OLD,
    appliedSteps: new Map(),
    ...changes,
  };
}

/** The state of a pod that uses the old password, and whose server and Sentinel also accept the new one. */
const accepting = (changes: Partial<PasswordObservation> = {}) =>
  observed({
    secret: { value: NEW },
    accepted: NEW,
    appliedSteps: new Map([
      ['server', 'accept'],
      ['sentinel', 'accept'],
    ]),
    ...changes,
  });

const memory = (changes: Partial<PasswordMemory> = {}): PasswordMemory => ({ ...newPasswordMemory(), ...changes });

const survey = (changes: Partial<PasswordSurvey> = {}): PasswordSurvey => ({
  password: NEW,
  askedAt: 99_000,
  rejectedBy: [],
  unanswered: [],
  masterAcceptsOnlyNew: false,
  seesDown: false,
  ...changes,
});

const PUT = { do: 'activate', used: NEW, accepted: OLD };

describe('a pod', () => {
  it.each([
    ['does nothing if its Secret holds the current password', observed(), []],
    ['does nothing if its Secret is invalid', observed({ secret: { fault: 'it is empty' } }), []],
    [
      'also accepts a new password from its Secret',
      observed({ secret: { value: NEW } }),
      [{ do: 'activate', used: OLD, accepted: NEW }],
    ],
    [
      'that accepts both passwords configures its server and Sentinel, and surveys all members',
      accepting({ appliedSteps: new Map() }),
      [
        { do: 'apply-step', part: 'server', step: 'accept' },
        { do: 'apply-step', part: 'sentinel', step: 'accept' },
        { do: 'survey', password: NEW },
      ],
    ],
    [
      'retries for a process that was not running',
      accepting({ appliedSteps: new Map([['sentinel', 'accept']]) }),
      [
        { do: 'apply-step', part: 'server', step: 'accept' },
        { do: 'survey', password: NEW },
      ],
    ],
    [
      'waits while a member rejects the new password',
      accepting({ survey: survey({ rejectedBy: ['10.0.0.2'] }) }),
      [{ do: 'survey', password: NEW }],
    ],
    [
      'waits for a member that does not reply',
      accepting({ survey: survey({ unanswered: ['10.0.0.2'] }) }),
      [{ do: 'survey', password: NEW }],
    ],
    ['uses the new password when all members accept it', accepting({ survey: survey() }), [PUT]],
    [
      'uses the new password immediately if the master requires it, even if other members reject it',
      accepting({ ordinal: 2, survey: survey({ rejectedBy: ['10.0.0.2'], masterAcceptsOnlyNew: true }) }),
      [PUT],
    ],
    [
      'ignores a survey of another password',
      accepting({ survey: survey({ password: OLD }) }),
      [{ do: 'survey', password: NEW }],
    ],
    [
      'that uses the new password configures its server and Sentinel',
      observed({ secret: { value: NEW }, used: NEW, accepted: OLD }),
      [
        { do: 'apply-step', part: 'server', step: 'use' },
        { do: 'apply-step', part: 'sentinel', step: 'use' },
      ],
    ],
  ])('%s', (_, input, orders) => {
    const step = decidePassword(input, memory(), true);
    const decided = step.orders.some((order) => order.do === 'activate')
      ? step.orders.filter((order) => order.do === 'activate')
      : step.orders;
    expect(decided).toEqual(orders);
  });

  it('keeps the old password if the Secret is reverted before the new one is used', () => {
    const back = accepting({ secret: { value: OLD } });
    expect(decidePassword(back, memory({ step: 'accept' }), true).orders).toEqual([]);
  });

  it('reconnects the Sentinel to a pod that started before the Secret was changed back', () => {
    const back = accepting({ secret: { value: OLD }, survey: survey({ password: OLD }) });
    const refused = memory({ step: 'accept', rejectedBy: ['cache-0'] });
    expect(decidePassword(back, refused, false).orders).toEqual([{ do: 'reconnect-sentinel' }]);
  });

  it('counts each survey once', () => {
    const asked = accepting({ ordinal: 1, survey: survey() });
    const once = decidePassword(asked, memory(), false).memory;
    expect(once.turn).toBe(1);
    expect(decidePassword(asked, once, false).memory.turn).toBe(1);
  });

  it.each([
    [0, 1],
    [1, 3],
    [2, 5],
  ])('with ordinal %i uses the new password after %i successful surveys', (ordinal, expected) => {
    let state = memory();
    let surveys = 0;
    for (let put = false; !put; surveys++) {
      const step = decidePassword(accepting({ ordinal, survey: survey({ askedAt: surveys }) }), state, false);
      put = step.orders.some((order) => order.do === 'activate');
      state = step.memory;
    }
    expect(surveys).toBe(expected);
  });

  it('resets its count of surveys when a member rejects the password again', () => {
    const before = memory({ turn: 4 });
    const step = decidePassword(accepting({ ordinal: 2, survey: survey({ rejectedBy: ['10.0.0.3'] }) }), before, false);
    expect(step.memory.turn).toBe(0);
  });

  it.each([
    [12_999, false],
    [13_000, true],
  ])('waits down-after plus 10 s for an unresponsive member (%i ms)', (waited, uses) => {
    const silent = survey({ unanswered: ['10.0.0.3'], askedAt: 99_999 });
    const before = memory({ unansweredSince: 100_000 - waited });
    const step = decidePassword(accepting({ survey: silent }), before, false);
    expect(step.orders.some((order) => order.do === 'activate')).toBe(uses);
  });
});

describe('the log', () => {
  it('reports an invalid Secret once, and again if it was valid in between', () => {
    const faulty = observed({ secret: { fault: 'it is empty' } });
    const once = decidePassword(faulty, memory(), true);
    expect(once.log?.map(formatEvent)).toEqual([
      'password-ignored reason=it is empty; the previous password stays in use',
    ]);
    expect(decidePassword(faulty, once.memory, true).log).toBeUndefined();
    const well = decidePassword(observed(), once.memory, true);
    expect(decidePassword(faulty, well.memory, true).log).toHaveLength(1);
  });

  it('reports once that all processes accept the password, and once that all use it', () => {
    const accepted = decidePassword(accepting(), memory(), true);
    expect(accepted.log?.map(formatEvent)).toEqual(['password-changed acceptedBy=server,sentinel']);
    expect(decidePassword(accepting(), accepted.memory, true).log).toEqual([]);
    const using = observed({
      secret: { value: NEW },
      used: NEW,
      accepted: OLD,
      appliedSteps: new Map([
        ['server', 'use'],
        ['sentinel', 'use'],
      ]),
    });
    expect(decidePassword(using, memory(), true).log?.map(formatEvent)).toEqual(['password-used by=server,sentinel']);
  });

  it('contains no password', () => {
    const inputs = [
      accepting({ survey: survey() }),
      observed({ secret: { value: NEW } }),
      accepting({ appliedSteps: new Map() }),
    ];
    for (const input of inputs) {
      const { log = [], why } = decidePassword(input, memory(), true);
      expect([...log.map(formatEvent), why].join(' ')).not.toContain('s3cret');
    }
  });
});

describe('a Sentinel whose password may have been rejected', () => {
  const own = (changes: Partial<PasswordSurvey> = {}) => observed({ survey: survey({ password: OLD, ...changes }) });

  it('triggers a survey at the fifth poll, and then at every tenth', () => {
    let state = memory();
    const asked: number[] = [];
    for (let look = 1; look <= 26; look++) {
      const step = decidePassword(observed(), state, true);
      if (step.orders.length > 0) asked.push(look);
      state = step.memory;
    }
    expect(asked).toEqual([5, 15, 25]);
  });

  it('triggers a survey at every poll while a member rejects the password', () => {
    const refused = decidePassword(own({ rejectedBy: ['10.0.0.2'] }), memory(), true);
    expect(decidePassword(own({ rejectedBy: ['10.0.0.2'] }), refused.memory, true).orders).toEqual([
      { do: 'survey', password: OLD },
    ]);
  });

  it.each([
    ['a member that rejected the password now accepts it', { rejectedBy: ['10.0.0.2'] }, own(), true],
    ['the same members still reject it', { rejectedBy: ['10.0.0.2'] }, own({ rejectedBy: ['10.0.0.2'] }), false],
    ['it has just marked a member down, which may be starting', {}, own({ seesDown: true }), false],
    ['it has marked a member down for 4 s', { seesDownSince: 95_000 }, own({ seesDown: true }), false],
    [
      'it has marked a member down for 5 s although all accept the password',
      { seesDownSince: 94_000 },
      own({ seesDown: true }),
      true,
    ],
    [
      'a member is down and does not reply',
      { seesDownSince: 94_000 },
      own({ seesDown: true, unanswered: ['10.0.0.3'] }),
      false,
    ],
    ['all members are healthy', {}, own(), false],
  ])('is reconnected only if needed: %s', (_, changes, input, reconnects) => {
    const { orders } = decidePassword(input, memory(changes), false);
    expect(orders).toEqual(reconnects ? [{ do: 'reconnect-sentinel' }] : []);
  });

  it('needs no more surveys once all members have been healthy for long enough', () => {
    const early = decidePassword(own(), memory({ polls: 5 }), false).memory;
    expect(early.settled).toBe(false);
    const late = decidePassword(own(), memory({ polls: 15 }), false).memory;
    expect(late.settled).toBe(true);
    expect(decidePassword(observed(), { ...late, polls: 24 }, true).orders).toEqual([]);
  });

  it('triggers no survey in a pod without a Sentinel', () => {
    const alone = observed({ parts: ['server'] });
    expect(decidePassword(alone, memory({ polls: 4 }), true).orders).toEqual([]);
  });
});

it.each([undefined, survey()])('a pod that accepts the old password never reports a stable state (%#)', (last) => {
  const rotated = observed({ secret: { value: NEW }, used: NEW, accepted: OLD, survey: last });
  expect(decidePassword(rotated, memory(), true)).toMatchObject({ isStable: false });
});

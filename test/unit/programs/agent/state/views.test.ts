import { describe, expect, it } from 'vitest';
import type { MasterView } from '../../../../../src/programs/agent/state/observed-state.js';
import { isSilent, majority, reportedMaster } from '../../../../../src/programs/agent/state/views.js';
import { type Mute, Scene } from '../support/scene.js';

type Said = Partial<MasterView> | Mute;

function named(...said: Said[]) {
  const scene = new Scene({ sentinels: said.length });
  for (const [place, what] of said.entries()) scene.sentinelsSay(what, [`q${place}`]);
  const { votes, master, answered, epoch } = reportedMaster(scene.forget().askAll().observed(), scene.now);
  return { votes, master, answered, epoch };
}

describe('the master according to the Sentinels', () => {
  it.each<[string, Said[], object]>([
    ['is the server that all report', [{}, {}, {}], { master: 's0', votes: 3, answered: 3, epoch: 5 }],
    [
      'is the server in the latest epoch',
      [{}, {}, { master: 's1', epoch: 6 }],
      { master: 's1', votes: 1, answered: 3, epoch: 6 },
    ],
    ['ignores Sentinels that do not reply', [{}, 'silent', 'denied'], { master: 's0', votes: 1, answered: 1 }],
    [
      'is undefined if none replies',
      ['refused', 'silent', 'busy'],
      { master: undefined, votes: 0, answered: 0, epoch: -1 },
    ],
    [
      'is undefined if two are reported in one epoch',
      [{}, { master: 's1' }, {}],
      { master: undefined, answered: 3, epoch: 5 },
    ],
    [
      'ignores a disagreement in an older epoch',
      [{}, { master: 's1' }, { master: 's2', epoch: 6 }],
      { master: 's2', votes: 1 },
    ],
    [
      'ignores a Sentinel in a failover that reports the new epoch with the old master',
      [
        { master: 's0', epoch: 6, failoverInProgress: true },
        { master: 's1', epoch: 6 },
        { master: 's1', epoch: 6 },
      ],
      { master: 's1', votes: 2 },
    ],
    [
      'ignores that Sentinel in any position',
      [
        { master: 's1', epoch: 6 },
        { master: 's0', epoch: 6, failoverInProgress: true },
        { master: 's1', epoch: 6 },
      ],
      { master: 's1', votes: 2 },
    ],
    [
      'counts a Sentinel in a failover that agrees with the others',
      [{ failoverInProgress: true }, {}, {}],
      { master: 's0', votes: 3 },
    ],
    [
      'follows a Sentinel in a failover if no other reports its epoch',
      [{ master: 's0', epoch: 6, failoverInProgress: true }, {}, {}],
      { master: 's0', votes: 1, epoch: 6 },
    ],
  ])('%s', (_, said, expected) => {
    expect(named(...said)).toMatchObject(expected);
  });

  it('uses only replies since the given time', () => {
    const scene = new Scene();
    scene.advance(10);
    expect(reportedMaster(scene.observed(), scene.now).answered).toBe(0);
    expect(reportedMaster(scene.observed(), scene.now - 10).answered).toBe(3);
  });

  it('can exclude one Sentinel', () => {
    expect(reportedMaster(new Scene().observed(), 0, 'q0').answered).toBe(2);
  });
});

describe('a majority', () => {
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
  ])('of %i is %i', (count, expected) => {
    expect(majority(count)).toBe(expected);
  });
});

describe('isSilent', () => {
  const seen = { contact: 'answered', askedAt: 0, infoAt: 0, positionAt: 0 } as const;

  it.each([
    { what: 'no request is pending', scenario: seen, silent: false },
    {
      what: 'a request has been pending for less than the timeout',
      scenario: { ...seen, pendingSince: 1001 },
      silent: false,
    },
    { what: 'a request has been pending for the timeout', scenario: { ...seen, pendingSince: 1000 }, silent: true },
    { what: 'the last request timed out', scenario: { ...seen, contact: 'silent' as const }, silent: true },
    {
      what: 'the last request timed out and has just been repeated',
      scenario: { ...seen, contact: 'silent' as const, pendingSince: 1990 },
      silent: true,
    },
    { what: 'there is no observation', scenario: undefined, silent: false },
  ])('when $what: $silent', ({ scenario, silent }) => {
    expect(isSilent(scenario, 2000, 1000)).toBe(silent);
  });
});

import { describe, expect, it } from 'vitest';
import { isSteadyState } from '../../../../../../src/programs/agent/loop/decide/steady-state.js';
import { isEquivalentInfo, isEquivalentView } from '../../../../../../src/programs/agent/state/equivalence.js';
import type { MasterView, ServerInfo } from '../../../../../../src/programs/agent/state/observed-state.js';
import { follower, master, replica } from '../../support/scene.js';

const REPORTS = { ...follower, address: 's1' };
const MASTER: ServerInfo = { ...master(), replicas: [REPORTS] };
const REPLICA = replica();

describe('change detection in the INFO of a server', () => {
  it.each<[string, ServerInfo, Partial<ServerInfo>, boolean]>([
    ['ignores a higher offset', MASTER, { offset: 2000, changes: 8 }, false],
    ['ignores a replica lag of 1 s', MASTER, { replicas: [{ ...REPORTS, offset: 2000, lagMs: 1000 }] }, false],
    ['detects a replica lag of 2 s', MASTER, { replicas: [{ ...REPORTS, lagMs: 2000 }] }, true],
    ['detects a replica in a full sync', MASTER, { replicas: [{ ...REPORTS, online: false }] }, true],
    ['detects a different replica', MASTER, { replicas: [{ ...REPORTS, address: 's2' }] }, true],
    ['detects a missing replica', MASTER, { replicas: [] }, true],
    ['detects a role change', MASTER, { ...REPLICA }, true],
    ['detects loading', MASTER, { loading: true }, true],
    ['ignores 1 s without data from the master', REPLICA, { heardMs: 1000 }, false],
    ['detects 2 s without data from the master', REPLICA, { heardMs: 2000 }, true],
    ['detects a link that is down', REPLICA, { linkUp: false }, true],
    ['detects a full sync', REPLICA, { syncing: true }, true],
    ['detects an AOF rewrite', REPLICA, { rewriting: true }, true],
    ['detects a different master', REPLICA, { master: 's2' }, true],
    ['detects a different priority', REPLICA, { priority: 0 }, true],
  ])('%s', (_, before, change, isNews) => {
    expect(isEquivalentInfo({ ...before, ...change }, before)).toBe(!isNews);
    if (isNews) expect(isEquivalentInfo(before, { ...before, ...change })).toBe(false);
  });

  it('treats every reply as a change while the replication link is down', () => {
    const down = { ...REPLICA, linkUp: false };
    expect(isEquivalentInfo(down, down)).toBe(false);
  });

  it('treats the first reply as a change', () => {
    expect(isEquivalentInfo(MASTER, undefined)).toBe(false);
  });
});

const VIEW: MasterView = {
  master: 's0',
  epoch: 5,
  subjectivelyDown: false,
  objectivelyDown: false,
  failoverInProgress: false,
  elected: false,
  met: true,
  heardMs: 100,
  hasLinkedReplica: true,
};

describe('change detection in the reply of a Sentinel', () => {
  it.each<[string, Partial<MasterView>]>([
    ['detects a different master', { master: 's1' }],
    ['detects a newer epoch', { epoch: 6 }],
    ['detects s_down', { subjectivelyDown: true }],
    ['detects o_down', { objectivelyDown: true }],
    ['detects a failover', { failoverInProgress: true }],
    ['detects a won election', { elected: true }],
    ['detects that it has not reached the master', { met: false }],
    ['detects that no replica is linked', { hasLinkedReplica: false }],
  ])('%s', (_, change) => {
    expect(isEquivalentView({ ...VIEW, ...change }, VIEW)).toBe(false);
  });

  it('ignores an identical reply, but not the first reply', () => {
    expect(isEquivalentView({ ...VIEW }, VIEW)).toBe(true);
    expect(isEquivalentView(VIEW, undefined)).toBe(false);
  });
});

describe('idle detection', () => {
  it.each([
    ['idle if state is polled once a second', { own: 1000, nearest: 1000 }, 1000, true],
    ['not idle if anything is polled more often', { own: 1000, sentinels: 200 }, 1000, false],
    ['not idle if a decision is waiting on a timer', { own: 1000 }, 50, false],
  ])('%s: %o', (_, needs, again, atEase) => {
    expect(isSteadyState(needs, again)).toBe(atEase);
  });
});

import { describe, expect, it } from 'vitest';
import { decideRole, infoInRole, type RoleMemory } from '../../../../../../src/programs/agent/election/decide/role.js';
import type { Role } from '../../../../../../src/programs/agent/protocol/state.js';
import { recordOf, reportOf } from '../../../../../support/agent/protocol.js';
import { Play } from '../../support/play.js';
import { counter, Scene } from '../../support/scene.js';

const FOLLOWER: Role = { kind: 'follower', epoch: 5, master: 0 };
const LEADER: Role = { kind: 'leader', epoch: 5, isWritable: true };
const SEALED: Role = { kind: 'sealed', epoch: 6, staysMaster: false };

function play(scene: Scene, input: { role: Role; pausedAt?: number }) {
  const next = counter();
  return new Play<RoleMemory>(scene, {}, (observed, memory) => {
    const step = decideRole(observed, memory, input.role, input.pausedAt, next);
    return { ...step, needs: { own: 100, ...step.needs }, again: 100 };
  });
}

it.each<[string, string, Role, Role, object]>([
  ['a replica is sealed', 's1', FOLLOWER, SEALED, { wasMaster: false }],
  ['a replica gets the login of a new epoch', 's1', FOLLOWER, { ...FOLLOWER, epoch: 6 }, { master: 's0' }],
  ['a sealed server is promoted', 's1', SEALED, { ...LEADER, epoch: 6 }, {}],
  ['a sealed master is demoted', 's0', { ...SEALED, staysMaster: true }, SEALED, { wasMaster: true }],
  ['a master becomes a head', 's0', LEADER, { ...LEADER, isWritable: false }, { wasMaster: true }],
])('%s with one order', (_, me, before, role, fields) => {
  const input = { role: before, pausedAt: 0 };
  const scenario = play(new Scene({ me }), input).run(2000);
  input.role = role;
  expect(scenario.run(2000).orders()).toMatchObject([{ role: before }, { role, ...fields }]);
});

it.each<[string, Scene, Role]>([
  ['the server is stopped', new Scene().serverIs('waiting'), SEALED],
  ['the server is loading', new Scene().says('s0', { loading: true }), SEALED],
  ["a master's writes are not paused", new Scene(), { ...SEALED, staysMaster: true }],
  ["the master's address is unknown", new Scene(), { ...FOLLOWER, master: 4 }],
])('no role is ordered while %s', (_, scene, role) => {
  expect(play(scene, { role }).run(2000).orders()).toEqual([]);
});

it('a replica connects only once its master has been promoted', () => {
  let report = reportOf(0, recordOf(5, 0), { isLeading: false, isPreparing: true });
  const next = counter();
  const scenario = new Play<RoleMemory>(new Scene({ me: 's1' }), {}, (observed, memory) => {
    const agents = new Map([[0, { report, receivedAt: observed.now }]]);
    const step = decideRole({ ...observed, agents }, memory, FOLLOWER, undefined, next);
    return { ...step, needs: { own: 100 }, again: 100 };
  });
  expect(scenario.run(2000).orders()).toEqual([]);
  report = { ...report, isLeading: true, isPreparing: false };
  expect(scenario.run(2000).orders()).toMatchObject([{ role: FOLLOWER }]);
});

it('a server counts as sealed only after a successful order and a later INFO', () => {
  const scene = new Scene({ me: 's1' }).says('s1', { master: 's1', linkUp: false });
  const scenario = play(scene, { role: SEALED });
  scenario.onOrder = () => true;
  const isSealedAfter = (ms: number) =>
    infoInRole(scenario.run(ms).scene.observed(), scenario.memory, SEALED) !== undefined;
  expect(isSealedAfter(1000)).toBe(false);
  scene.results.set(1, 'failed');
  scene.latency = 200;
  expect(isSealedAfter(1000)).toBe(false);
  expect(scenario.orders()).toHaveLength(2);
  scene.results.set(2, 'done');
  expect([isSealedAfter(150), isSealedAfter(500)]).toEqual([false, true]);
});

it('a restarted server gets its role again', () => {
  const scenario = play(new Scene({ me: 's1' }), { role: FOLLOWER }).run(1000);
  scenario.scene.serverIs('running');
  expect(scenario.run(1000).orders()).toHaveLength(2);
});

describe('a promotion that the agent has not ordered', () => {
  it.each<[string, boolean, Parameters<Scene['sentinelsSay']>[0], number[]]>([
    ['is undone at once in durable', true, { master: 's1', epoch: 6 }, [0]],
    ['is otherwise undone after the failover timeout', false, {}, [10]],
    ['stays if the Sentinels report a newer epoch', false, { master: 's1', epoch: 6 }, []],
    ['stays during their failover', false, { failoverInProgress: true, elected: true }, []],
    ['stays while they are unreachable', false, 'silent', []],
  ])('%s', (_, isDurable, view, seconds) => {
    const scenario = play(new Scene({ me: 's1', isDurable }), { role: FOLLOWER }).run(1000);
    scenario.scene.says('s1', { role: 'master' }).sentinelsSay(view);
    const corrections = scenario.run(20_000).given.slice(1);
    expect(corrections.map(({ at }) => Math.floor(at / 1000) - 1)).toEqual(seconds);
  });
});

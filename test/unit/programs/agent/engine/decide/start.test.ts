import { expect, it } from 'vitest';
import { memberOf } from '../../../../../../src/programs/agent/election/decide/member.js';
import {
  decideRestart,
  decideStart,
  type StartMemory,
  whyNoSnapshot,
} from '../../../../../../src/programs/agent/engine/decide/start.js';
import { NO_BALLOT } from '../../../../../../src/programs/agent/protocol/state.js';
import type { VolumeData } from '../../../../../../src/programs/agent/state/observed-state.js';
import { ballotOf, fileAt } from '../../../../../support/agent/protocol.js';
import { Play, playAgent } from '../../support/play.js';
import { Scene } from '../../support/scene.js';

function waiting(me: string, data: Partial<VolumeData> = {}): Scene {
  const scene = new Scene({ me }).serverIs('waiting');
  scene.data = { ...scene.data, ...data };
  return scene;
}

function play(scene: Scene) {
  return new Play<StartMemory>(scene.forget(), {}, (observed, memory) =>
    decideStart(observed, memory, memberOf(observed, { ballot: NO_BALLOT })),
  );
}

const START = { do: 'start-server', setAside: false };
const INCOMPLETE = { do: 'set-fact', fact: 'incomplete', holds: true };
const CHOSEN = { ballot: ballotOf(6), choice: { master: 0, position: fileAt(5, 1000) } };

it.each([
  ['a replica starts if its master runs', waiting('s1'), [START]],
  ['a replica waits if its master is down', waiting('s1').says('s0', 'refused').agentSays(0, { isLeading: false }), []],
  ['the last master waits for an election', waiting('s0'), []],
  ['a chosen server starts', waiting('s0').agentSays(1, CHOSEN), [START]],
  ['a chosen server whose files then fail to load waits', waiting('s0', { fault: 'bad' }).agentSays(1, CHOSEN), []],
  ['an empty volume is first marked as incomplete', waiting('s1', { there: false }), [INCOMPLETE, START]],
  ['a damaged file is set aside', waiting('s1', { fault: 'bad' }), [INCOMPLETE, { ...START, setAside: true }]],
  ["a newer engine's file stays in place", waiting('s1', { fault: 'newer', foreign: true }), []],
])('%s', (_, scene, orders) => {
  expect(play(scene).run(10_000).orders()).toEqual(orders);
});

it('a refused partial resync is not blamed on the backlog, because the master may have restarted', () => {
  const scene = new Scene({ me: 's1' }).says('s1', { hasStoppedAof: true, syncing: true }).askAll();
  const { log } = decideRestart(scene.observed(), { substitute: 'snapshot' });
  expect(JSON.stringify(log)).toContain('the master has refused a partial resync');
});

it('a start is repeated after 5 s, or at once in a restarted container', () => {
  const scenario = play(waiting('s1'));
  scenario.onOrder = () => true;
  scenario.run(6000).scene.serverIs('waiting');
  expect(scenario.run(1000).given.map(({ at }) => Math.floor(at / 1000))).toEqual([0, 5, 6]);
});

it('an agent logs why its server waits after a second, and then every 30 s', () => {
  const scene = waiting('s0').says('s1', 'silent').says('s2', 'silent');
  const { logged } = playAgent(scene.forget()).run(65_000);
  expect(logged).toEqual(Array(3).fill(expect.stringContaining('servers 1 and 2')));
});

it.each([
  ['saves a snapshot if another server keeps running', [0], undefined],
  ['saves no snapshot if all other servers are stopping', [0, 2], 'no other server kept running'],
])('a stopping replica %s', (_, stopping, reason) => {
  const scene = new Scene({ me: 's1' }).says('s1', { isOnDisk: true, streamOffset: 1000 });
  for (const ordinal of stopping) scene.agentSays(ordinal, { isStopping: true, canServe: false });
  expect(whyNoSnapshot(scene.forget().askAll().observed())).toBe(reason);
});

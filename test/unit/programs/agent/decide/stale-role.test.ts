import { expect, it } from 'vitest';
import { decideStaleRole, type StaleRoleMemory } from '../../../../../src/programs/agent/decide/stale-role.js';
import { Play } from './play.js';
import { Scene } from './scene.js';

it.each([
  [true, 'slave,s_down,reported_master', 1],
  [true, 'slave,s_down', 0],
  [true, 'slave,reported_master', 0],
  [false, 'slave,s_down,reported_master', 0],
])('fenced: %s; a Sentinel that flags a server as %s is killed %i times', (isFenced, flags, times) => {
  const scene = new Scene();
  scene.flag(scene.plan.nearest, 's1', flags);
  const play = new Play<StaleRoleMemory>(scene, {}, (observed, memory) => decideStaleRole(observed, memory, isFenced));
  expect(play.run(5000).orders('end-sentinel')).toHaveLength(times);
});

import { describe, expect, it } from 'vitest';
import { blockedSentinels } from '../../../../../src/programs/agent/act/blocked-clients.js';
import {
  type BlockedConnectionsMemory,
  decideBlockedConnections,
} from '../../../../../src/programs/agent/decide/blocked-connections.js';
import type { SwitchoverPhase } from '../../../../../src/programs/agent/decide/switchover-phases.js';
import { Scene, type SceneProps } from './scene.js';

/**
 * Runs the decision for `ms` in one switchover phase, and returns the times at which it closes Sentinel connections.
 */
function freedIn(ms: number, phase: SwitchoverPhase['phase'], props: SceneProps = {}, change?: (scene: Scene) => void) {
  const scene = new Scene(props);
  scene.askAll();
  change?.(scene);
  let memory: BlockedConnectionsMemory = {};
  const freed: number[] = [];
  for (let at = 0; at <= ms; at += 100) {
    const step = decideBlockedConnections(scene.observed(), memory, { phase }, false);
    memory = step.memory;
    for (const order of step.orders) {
      expect(order).toEqual({ do: 'free-sentinels' });
      freed.push(at);
    }
    scene.advance(100);
  }
  return freed;
}

describe('blocked Sentinel connections', () => {
  const TIMES = [500, 1000, 1500, 2000];
  it.each<[string, SwitchoverPhase['phase'], SceneProps, number[]]>([
    ['no switchover is requested', undefined, {}, []],
    ['the switchover has not paused writes yet', 'elect', {}, []],
    ['writes are paused while the target catches up', 'catch-up', {}, TIMES],
    ['a Sentinel failover is requested', 'by-sentinel', {}, TIMES],
    ['the master is stopping and waits for its replicas', 'over', {}, TIMES],
    ['the target is being promoted', 'promote', {}, []],
    ['a replica is stopping', 'over', { me: 's1' }, []],
  ])('are closed only when needed: %s', (_, phase, props, times) => {
    expect(freedIn(2000, phase, props)).toEqual(times);
  });

  it('are closed while the master is fenced, so that reachable Sentinels do not mark it down', () => {
    const scene = new Scene();
    scene.askAll();
    const { memory } = decideBlockedConnections(scene.observed(), {}, {}, true);
    scene.advance(500);
    expect(decideBlockedConnections(scene.observed(), memory, {}, true).orders).toEqual([{ do: 'free-sentinels' }]);
  });

  it('are closed until the server exits, even long after the switchover', () => {
    const scene = new Scene();
    scene.askAll();
    let { memory } = decideBlockedConnections(scene.observed(), {}, { phase: 'over' }, false);
    scene.advance(30_000);
    const later = decideBlockedConnections(scene.observed(), memory, {}, false);
    expect(later.orders).toEqual([{ do: 'free-sentinels' }]);
    scene.server = { state: 'running', since: scene.now };
    scene.advance(1000);
    memory = decideBlockedConnections(scene.observed(), later.memory, {}, false).memory;
    scene.advance(1000);
    expect(decideBlockedConnections(scene.observed(), memory, {}, false).orders).toEqual([]);
  });

  it('are not closed after the server has exited', () => {
    expect(
      freedIn(2000, 'over', {}, (scene) => {
        scene.server = { state: 'waiting', since: scene.now };
      }),
    ).toEqual([]);
  });

  it('are found in CLIENT LIST', () => {
    const line = (id: number, name: string, flags: string) =>
      `id=${id} addr=10.0.0.1:5 laddr=10.0.0.2:6379 fd=10 name=${name} age=6 idle=0 flags=${flags} db=0 cmd=publish user=default`;
    const list = [
      line(3, 'sentinel-0781839b-cmd', 'b'),
      line(4, 'sentinel-0781839b-cmd', 'xb'),
      line(5, 'sentinel-0781839b-cmd', 'N'),
      line(6, 'sentinel-0781839b-pubsub', 'P'),
      line(7, 'application', 'b'),
    ];
    expect(blockedSentinels(`${list.join('\n')}\n`)).toEqual(['3', '4']);
  });

  it('are not confused with clients whose name or library name imitates other fields', () => {
    const list = [
      'id=3 fd=10 name=name=sentinel-a-cmd flags=b lib-name=',
      'id=4 fd=11 name=sentinel-a-cmd flags=N lib-name=flags=b',
    ];
    expect(blockedSentinels(list.join('\n'))).toEqual([]);
  });
});

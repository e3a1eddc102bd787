import { describe, expect, it } from 'vitest';
import type { ReceivedSwitchover } from '../../../../../src/programs/agent/decide/observed-state.js';
import { playAgent } from './play.js';
import { EPOCH, OFFSET, Scene } from './scene.js';
import { promotions } from './switching-over.js';

function requested(scene: Scene, changes: Partial<ReceivedSwitchover> = {}) {
  scene.advance(10).switchover = { id: 'a', to: 2, epoch: EPOCH, madeAt: scene.now, ...changes };
  return playAgent(scene);
}

type Scenario = ReturnType<typeof requested>;
const resultOf = ({ memory }: Scenario) => memory.switchover.results?.[0];
const kindsOf = (scenario: Scenario, pattern: RegExp) =>
  scenario
    .orders()
    .map((order) => order.do)
    .filter((kind) => pattern.test(kind));

describe('a switchover on request', () => {
  it('promotes the chosen replica once, and then ends the pause of the old master', () => {
    const scenario = requested(new Scene()).run(20_000);
    expect(promotions(scenario)).toEqual(['s2']);
    expect(resultOf(scenario)).toMatchObject({ id: 'a', outcome: 'switched', master: 2 });
    expect(kindsOf(scenario, /pause|drop-clients|release-hook/)).toEqual(['pause', 'drop-clients', 'unpause']);
    expect(scenario.memory.durable).toMatchObject({ fenced: false, switchoverEpoch: undefined });
  });

  it('chooses a replica that is in sync if none is named', () => {
    const scene = new Scene().says('s1', { offset: OFFSET - 1 });
    expect(promotions(requested(scene, { to: undefined }).run(1000))).toEqual(['s2']);
  });

  it.each<[string, (scene: Scene) => unknown, Partial<ReceivedSwitchover>]>([
    ['the request has expired', () => {}, { madeAt: -60_000 }],
    ['another switchover has started', () => {}, { epoch: EPOCH - 1 }],
    ['there is no server 7', () => {}, { to: 7 }],
    ['cannot switch over to itself', () => {}, { to: 0 }],
    ['server 2 does not reply', (scene) => scene.says('s2', 'refused'), {}],
    ['server 2 does not reply', (scene) => scene.says('s2', 'silent'), {}],
    ['server 2 is more than 100 ms behind', (scene) => scene.says('s2', { offset: OFFSET - 1 }), {}],
    ['server 2 is loading data', (scene) => scene.says('s2', { syncing: true }), {}],
    ['server 2 is not replicating', (scene) => scene.says('s2', { linkUp: false }), {}],
    ['server 2 has replica-priority 0', (scene) => scene.says('s2', { priority: 0 }), {}],
  ])('is refused without a pause if %s', (reason, arrange, changes) => {
    const scene = new Scene();
    arrange(scene);
    const scenario = requested(scene, changes).run(4000);
    expect(resultOf(scenario)).toMatchObject({ outcome: 'refused', reason: expect.stringContaining(reason) });
    expect(kindsOf(scenario, /pause|follow/)).toEqual([]);
  });

  it('is refused without a pause if the Sentinels do not vote', () => {
    const scenario = requested(new Scene());
    scenario.votes = () => undefined;
    expect(resultOf(scenario.run(4000))).toMatchObject({ outcome: 'refused' });
    expect(kindsOf(scenario, /pause|follow|ask-failover/)).toEqual([]);
  });

  it('refuses a second request while the first is in progress', () => {
    const scene = new Scene();
    scene.latency = 5;
    const scenario = requested(scene);
    scenario.until(() => scenario.orders('pause').length > 0, 1000);
    scene.switchover = { id: 'b', to: 1, epoch: EPOCH, madeAt: scene.now };
    expect(promotions(scenario.run(5000))).toEqual(['s2']);
    expect(scenario.memory.switchover.results).toMatchObject([
      { outcome: 'switched' },
      { id: 'b', outcome: 'refused' },
    ]);
  });

  it('lets a pod that is stopped meanwhile exit only after the switchover', () => {
    const scene = new Scene();
    scene.latency = 5;
    const scenario = requested(scene);
    scenario.until(() => scenario.orders('pause').length > 0, 1000);
    scene.stopRequestedAt = scene.now;
    expect(promotions(scenario.run(5000))).toEqual(['s2']);
    expect(kindsOf(scenario, /drop-clients|release-hook/)).toEqual(['drop-clients', 'release-hook']);
  });
});

describe('an aborted switchover', () => {
  it.each([
    ['before it has caught up', 'pause'],
    ['during its promotion', 'follow'],
  ])('confirms the master in a newer epoch before writes resume, if the replica hangs %s', (_, trigger) => {
    const scene = new Scene({ strict: false });
    const scenario = requested(scene);
    scenario.onOrder = (order) => void (order.do === trigger && scene.says('s2', 'silent'));
    scenario.run(4000);
    expect(resultOf(scenario)).toMatchObject({ outcome: 'aborted' });
    expect(scenario.orders('announce')).toMatchObject([{ master: 's0', epoch: EPOCH + 2 }]);
    expect(kindsOf(scenario, /announce|unpause|ask-failover/)).toEqual(['announce', 'unpause']);
  });

  it('keeps writes paused after a restart of the agent, until the Sentinels confirm the master', () => {
    const scenario = playAgent(new Scene({ strict: false }), { switchoverEpoch: EPOCH + 1 });
    scenario.votes = () => undefined;
    expect(scenario.run(5000).orders('unpause')).toEqual([]);
    scenario.votes = undefined;
    expect(scenario.run(3000).orders('unpause')).toHaveLength(1);
  });
});

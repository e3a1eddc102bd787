import type { Order } from '../../../../../src/programs/agent/decide/orders.js';
import type { SwitchoverPhase } from '../../../../../src/programs/agent/decide/switchover-phases.js';
import { decidePlannedStop } from '../../../../../src/programs/agent/decide/switchover-steps.js';
import { Play } from './play.js';
import { counter, type Scene } from './scene.js';

export function play(scene: Scene): Play<SwitchoverPhase> {
  const next = counter();
  scene.advance(10).stopRequestedAt = scene.now;
  return new Play<SwitchoverPhase>(scene, {}, (observed, memory) => {
    const step = decidePlannedStop(observed, memory, next);
    return { ...step, needs: { own: 1000, sentinels: 1000, ...step.needs } };
  });
}

export function isReleased(scenario: { orders(kind: 'release-hook'): readonly Order[] }): boolean {
  return scenario.orders('release-hook').length > 0;
}

/** Runs until the preStop hook is released. */
export function untilOver(scenario: Play<SwitchoverPhase>, ms = 60_000): Play<SwitchoverPhase> {
  return scenario.until(() => isReleased(scenario), ms);
}

export function promotions(scenario: { orders(kind: 'follow'): readonly Order[] }): string[] {
  return scenario.orders('follow').flatMap((order) => (order.do === 'follow' && !order.master ? [order.server] : []));
}

import { decideHandOver } from '../../../../../src/programs/agent/decide/hand-over.js';
import type { HandOverMemory } from '../../../../../src/programs/agent/decide/hand-over-memory.js';
import type { Order } from '../../../../../src/programs/agent/decide/orders.js';
import { counter, type Scene } from './known.js';
import { Play } from './play.js';

export function play(scene: Scene): Play<HandOverMemory> {
  const next = counter();
  scene.advance(10).handOverAsked = scene.now;
  return new Play<HandOverMemory>(scene, {}, (known, memory) => {
    const step = decideHandOver(known, memory, next);
    return { ...step, needs: { own: 1000, sentinels: 1000, ...step.needs } };
  });
}

export function isReleased(scenario: { orders(kind: 'release-hook'): readonly Order[] }): boolean {
  return scenario.orders('release-hook').length > 0;
}

/** Runs until the preStop hook is released. */
export function untilOver(scenario: Play<HandOverMemory>, ms = 60_000): Play<HandOverMemory> {
  return scenario.until(() => isReleased(scenario), ms);
}

export function promotions(scenario: { orders(kind: 'follow'): readonly Order[] }): string[] {
  return scenario.orders('follow').flatMap((order) => (order.do === 'follow' && !order.master ? [order.server] : []));
}

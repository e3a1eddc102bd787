import { setTimeout as sleep } from 'node:timers/promises';
import { vi } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { Profile } from '../../../../src/constructs/server/profile.js';
import { fill } from './data.js';
import { healthyRehearsal } from './rehearsed.js';

/** Shortens the wait for a missing last master to five seconds. */
export const SOON = { environment: { WHEN_ABANDONED_AFTER: '5' } };

/** Starts a topology with data, and fails over once. */
export async function moved(
  profile: Profile,
  testContext?: { readonly environment: Readonly<Record<string, string>> },
): Promise<{ rehearsal: Rehearsal; master: string }> {
  const { rehearsal, master: first } = await healthyRehearsal({ profile }, testContext);
  await fill(rehearsal, first);
  rehearsal.killServer(first);
  await rehearsal.masterOtherThan(first);
  return { rehearsal, master: await rehearsal.healthy() };
}

export async function crashAll(rehearsal: Rehearsal): Promise<void> {
  await Promise.all(rehearsal.servers.map((pod) => rehearsal.crashPod(pod)));
}

/** Starts a pod as a kubelet does: its server and its Sentinel start `delayMs` after its agent. */
export async function startAgentFirst(rehearsal: Rehearsal, pod: string, delayMs = 2000): Promise<void> {
  const containers = ['redis', 'sentinel'].map((name) => rehearsal.container(pod, name));
  const spies = containers.map((container) => vi.spyOn(container, 'start').mockImplementation(() => {}));
  rehearsal.start([pod]);
  for (const spy of spies) spy.mockRestore();
  await sleep(delayMs);
  for (const container of containers) container.start();
}

/**
 * Crashes all pods just after a few writes that have reached `ahead` but not `behind`. The lag is shorter than the
 * agents' poll interval.
 */
export async function stoppedWithOneBehind(
  rehearsal: Rehearsal,
  master: string,
  ahead: string,
  behind: string,
): Promise<void> {
  await fill(rehearsal, master);
  // Wait for position stamps.
  await sleep(3000);
  rehearsal.killServer(behind, 'SIGSTOP');
  // The commands are identical, so only the byte count distinguishes the positions.
  for (let time = 0; time < 3; time++) await rehearsal.view.redis(master, 'INCR', 'counter');
  await rehearsal.until(async () => (await rehearsal.view.redis(ahead, 'GET', 'counter')) === '3', 'replica lags');
  await crashAll(rehearsal);
}

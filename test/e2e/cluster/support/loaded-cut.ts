import { expect } from 'vitest';
import { check } from '../../../support/load/checker.js';
import type { ClientPod } from './client-pod.js';
import type { Cutover } from './cutover.js';
import { within } from './environment.js';
import { record } from './figures.js';
import { FILLING_SECONDS } from './filling.js';
import { Load } from './load.js';
import { sleep } from './wait.js';

/** How long the load runs before and after the cutover. */
const WRITING_MS = 20_000;

/** Runs a cutover while clients write through a Service. Expects no lost write and only a short pause. */
export async function expectSeamlessCutover(
  name: string,
  cutover: Cutover,
  client: ClientPod,
  service: string,
): Promise<void> {
  const began = Date.now();
  await cutover.inSync(FILLING_SECONDS);
  console.log(`${name}: in step after ${Math.round((Date.now() - began) / 1000)} s`);
  const load = await Load.start(client, 'cut', { writers: 6, pause: 1, wait: 0, plain: `${service}:6379` });
  await sleep(WRITING_MS);
  const from = Date.now();
  const paused = await cutover.run('--switch-service', service);
  await sleep(WRITING_MS);
  const cut = load.clock.there('cut', from, Date.now());
  const { acknowledged, lost, outages } = check(await load.stop(), [cut]);
  const longest = Math.round(outages[0]?.ms ?? Number.NaN);
  record({ kind: 'mover', from: name, paused: [paused], longest, acknowledged, counted: acknowledged - lost.length });
  expect(lost).toEqual([]);
  expect(paused).toBeLessThanOrEqual(within(500));
  expect(longest).toBeLessThanOrEqual(within(1500));
}

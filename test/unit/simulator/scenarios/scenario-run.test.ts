import { expect, it } from 'vitest';
import type { Note } from '../../../../simulator/model/environment.js';
import { line } from '../../../../simulator/random/run.js';
import { parseAction } from '../../../../simulator/scenarios/actions.js';
import { ScenarioRun } from '../../../../simulator/scenarios/scenario-run.js';
import { shape, UNCONFIRMED } from './support.js';

const durable = shape('profile: durable');

function eventsOf(
  looksEvery: number,
  acts = [
    { at: 9000, act: 'kill-server:0' },
    { at: 12_000, act: 'cut:1:2' },
  ],
): string[] {
  const lines: string[] = [];
  const listener = (at: number, note: Note) => lines.push(line(at, note));
  const scenario = ScenarioRun.of({ shape: durable, seed: 3, load: UNCONFIRMED, acts, listener });
  while (scenario.now < 20_000) scenario.runTo(scenario.now + looksEvery);
  return lines;
}

it('produces the same events for any step size', () => {
  // The step divides the duration, so that both runs end at the same time.
  const often = eventsOf(8);
  expect(often.length).toBeGreaterThan(40);
  expect(eventsOf(20_000)).toEqual(often);
});

it.each([
  ['kill-server:0', /FAULT +kills the server of pod 0/],
  ['hang-agent:1', /FAULT +stops the agent of pod 1/],
  ['delete-pod:2', /FAULT +deletes pod 2/],
  ['lose-volume:2', /FAULT +force-deletes pod 2 and its volume/],
  ['slow-disk:0', /FAULT +delays each fsync of pod 0 by 300 ms/],
  ['fill-disk:0', /FAULT +fills the disk of pod 0/],
  ['cut:0:1', /FAULT +cuts the link between pods 0 and 1/],
  ['isolate-node:0', /FAULT +isolates node 1/],
  ['power-off:0', /FAULT +powers off node 1/],
  ['zone-off:1', /FAULT +powers off node 2/],
  ['rolling-restart', /FAULT +deletes pod 2/],
])('injects the fault %s', (act, told) => {
  expect(eventsOf(20_000, [{ at: 9000, act }]).join('\n')).toMatch(told);
});

it.each([
  ['explode:0', /^there is no fault 'explode:0'\. Use one of: master-killed, /],
  ['cut:0', "'cut' must be followed by two numbers, as in cut:0:1, got 'cut:0'"],
  ['kill-server:x', "'kill-server' must be followed by a number, as in kill-server:0, got 'kill-server:x'"],
])('rejects %s', (act, message) => {
  expect(() => parseAction(act)).toThrow(message);
});

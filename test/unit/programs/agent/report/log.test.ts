import { expect, it } from 'vitest';
import { WaitTracker } from '../../../../../src/programs/agent/report/log.js';
import { formatEvent } from '../../../../../src/programs/agent/state/events.js';

it('logs a reason once, and again every 30 s while it lasts', () => {
  let now = 0;
  const lines: string[] = [];
  const waiting = new WaitTracker(
    () => now,
    (event) => lines.push(formatEvent(event)),
  );
  for (; now < 61_000; now += 500) waiting.set('agent', 'for names');
  expect(lines).toEqual(['waiting for names', 'waiting for names', 'waiting for names']);
});

it('does not flood the log with two reasons that alternate', () => {
  let now = 0;
  const lines: string[] = [];
  const waiting = new WaitTracker(
    () => now,
    (event) => lines.push(formatEvent(event)),
  );
  for (; now < 10_000; now += 500) waiting.set('agent', now % 1000 === 0 ? 'one' : 'two', 'error');
  expect(lines).toEqual(['error one', 'error two']);
});

it('keeps the start time of a wait when its reason changes', () => {
  let now = 100;
  const waiting = new WaitTracker(
    () => now,
    () => {},
  );
  waiting.set('server', 'one');
  now = 900;
  waiting.set('server', 'two');
  expect(waiting.reasons.get('server')).toEqual({ reason: 'two', since: 100 });
  waiting.clear('server');
  expect(waiting.reasons.size).toBe(0);
});

it('reports a volume error in preference to the reason from the decisions', () => {
  const waiting = new WaitTracker(
    () => 0,
    () => {},
  );
  const decided = { reason: 'for the Sentinels', since: 0 };
  expect(waiting.all(decided)).toEqual({ server: decided });
  waiting.set('server', 'the volume is full', 'error');
  for (const server of [decided, undefined])
    expect(waiting.all(server)).toEqual({ server: { reason: 'the volume is full', since: 0 } });
});

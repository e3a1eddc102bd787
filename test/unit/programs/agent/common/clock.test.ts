import { expect, it } from 'vitest';
import { Clock, STALL_THRESHOLD_MS } from '../../../../../src/programs/agent/common/clock.js';

/** Creates a clock whose real time the test controls. */
function clockAt(start: number) {
  const time = { real: start };
  return { time, clock: new Clock(() => time.real) };
}

it('follows real time while timers fire on time', () => {
  const { time, clock } = clockAt(1000);
  clock.expect(1100);
  time.real = 1100 + STALL_THRESHOLD_MS;
  expect(clock.now()).toBe(1100 + STALL_THRESHOLD_MS);
  expect(clock.stalls).toBe(0);
});

it('excludes the time by which a timer fires late', () => {
  const { time, clock } = clockAt(0);
  clock.expect(100);
  time.real = 5000;
  expect(clock.now()).toBe(100 + STALL_THRESHOLD_MS);
  expect(clock.realNow()).toBe(5000);
  time.real = 5010;
  expect(clock.now()).toBe(110 + STALL_THRESHOLD_MS);
  expect(clock).toMatchObject({ stalls: 1, stalledMs: 4850, longestStallMs: 4850 });
});

it('detects a stall at the first reading after it, before the timer has fired', () => {
  const { time, clock } = clockAt(0);
  clock.expect(100);
  time.real = 3000;
  const seen = clock.now();
  // The late timer now schedules the next one, which must not count as a second stall.
  clock.expect(seen + 100);
  time.real = 3100;
  expect(clock.now()).toBe(seen + 100);
  expect(clock.stalls).toBe(1);
});

it('detects a second stall within the same turn of the event loop', () => {
  const { time, clock } = clockAt(0);
  clock.expect(100);
  time.real = 1000;
  const seen = clock.now();
  time.real = 2000;
  expect(clock.now()).toBe(seen + STALL_THRESHOLD_MS);
  expect(clock.stalls).toBe(2);
});

it('does not count the time before a timer is due as a stall', () => {
  const { time, clock } = clockAt(0);
  clock.expect(1000);
  time.real = 900;
  expect(clock.now()).toBe(900);
});

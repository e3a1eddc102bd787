import { describe, expect, it } from 'vitest';
import { isDue, Periodic } from '../../../../src/programs/agent/drive/periodic.js';

describe('a periodic task', () => {
  it.each([
    ['with a period of 1 s is due up to 250 ms early', 1000, 750, 749],
    ['with a longer period is also due at most 250 ms early', 10_000, 9750, 9749],
    ['with a shorter period is due up to a quarter of the period early', 100, 75, 74],
  ])('%s', (_, period, first, before) => {
    expect(isDue(period, period, first)).toBe(true);
    expect(isDue(period, period, before)).toBe(false);
  });

  it('with period 0 is never due early', () => {
    expect(isDue(3, 0, 2)).toBe(false);
    expect(isDue(3, 0, 3)).toBe(true);
  });
});

describe('periodic timers', () => {
  it('share the wake-ups of the polls of a master', () => {
    const starts = [130, 460, 610, 910];
    const slow = starts.map((start) => ({ start, rhythm: new Periodic(1000), done: 0 }));
    const queries = new Periodic(250);
    let now = 0;
    let wakeUps = 0;
    while (now < 20_000) {
      wakeUps++;
      queries.startIfDue(now);
      for (const one of slow) if (now >= one.start && one.rhythm.startIfDue(now)) one.done++;
      const dues = slow.map(({ start, rhythm: periodic }) => Math.max(start, periodic.due));
      now = Math.min(queries.due, ...dues.filter((due) => due > now));
    }
    expect(wakeUps).toBeLessThanOrEqual(20 * 4 + starts.length);
    for (const { done } of slow) expect(done).toBeGreaterThanOrEqual(19);
  });

  it('can be made due immediately', () => {
    const periodic = new Periodic(1000);
    expect(periodic.startIfDue(0)).toBe(true);
    expect(periodic.startIfDue(500)).toBe(false);
    periodic.makeDue();
    expect(periodic.startIfDue(500)).toBe(true);
    expect(periodic.due).toBe(1500);
  });
});

import { describe, expect, it } from 'vitest';
import { Scheduler } from '../../../../../src/programs/agent/loop/drive/scheduler.js';
import { localServerDelay } from '../../../../../src/programs/agent/peers/drive/peers.js';

const QUIET = { needs: { own: 1000, sentinels: 1000 }, again: 1000 };

function paced(decision = QUIET, due = 5000): Scheduler {
  const scheduler = new Scheduler();
  scheduler.decided(decision, 0, due);
  return scheduler;
}

describe('the scheduling of an agent', () => {
  it('is idle if nothing is needed more than once a second', () => {
    expect(paced().isSteadyState).toBe(true);
    expect(paced({ ...QUIET, needs: { ...QUIET.needs, own: 100 } }).isSteadyState).toBe(false);
    expect(paced({ ...QUIET, again: 200 }).isSteadyState).toBe(false);
  });

  it('only polls on a wake-up, until decisions are due', () => {
    expect(paced().onlyPolls(500, false)).toBe(true);
    expect(paced().onlyPolls(1000, false)).toBe(false);
    // Other periodic work is due earlier, at 600 ms.
    expect(paced(QUIET, 600).onlyPolls(600, false)).toBe(false);
  });

  it('decides on every wake-up if it is not idle or the local server does not reply', () => {
    expect(paced({ ...QUIET, again: 200 }).onlyPolls(1, false)).toBe(false);
    expect(paced().onlyPolls(500, true)).toBe(false);
  });

  it('sleeps until a decision or a request is due, but at most 250 ms while a reply is pending', () => {
    expect(paced().nextWakeAt(0, 5000, false)).toBe(1000);
    expect(paced().nextWakeAt(0, 400, false)).toBe(400);
    expect(paced().nextWakeAt(100, 900, true)).toBe(350);
  });
});

describe('the reconnect delay for the local server', () => {
  it.each([
    ['is longest while its container waits', { state: 'waiting', since: 0 }, undefined, 10, 500],
    ['is shortest just after the server has started', { state: 'running', since: 0 }, 0, 1999, 10],
    ['is longer two seconds after the start', { state: 'running', since: 0 }, 1500, 2000, 50],
    ['is longer still when the server has been down for a second', { state: 'running', since: 0 }, 3000, 4000, 200],
    ['depends on the time since the server went down', { state: 'running', since: 0 }, 3000, 3999, 50],
  ] as const)('%s', (_, process, goneSince, now, pause) => {
    expect(localServerDelay(process, goneSince, now)).toBe(pause);
  });
});

import { expect, it, onTestFinished, vi } from 'vitest';
import type { EngineContainer } from '../../../../../src/programs/agent/engine/container.js';
import { ExitWatch } from '../../../../../src/programs/agent/engine/exit-watch.js';

const GIB = 2 ** 30;

it.each([
  ['a large master', 2 * GIB, true],
  ['no small master', GIB, false],
])('has the launcher check %s, until the server is demoted', (_, memoryLimit, isChecked) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const order = vi.fn();
  let isMaster = true;
  const watch = new ExitWatch(
    { runningToken: 'token', order } as unknown as EngineContainer,
    memoryLimit,
    () => isMaster,
  );
  watch.tick();
  watch.tick();
  vi.advanceTimersToNextTimer();
  isMaster = false;
  watch.tick();
  vi.advanceTimersByTime(1000);
  expect(order.mock.calls).toEqual(isChecked ? [['check', 'token']] : []);
});

import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';

/** Repeats an action, ignoring errors, until the returned function is called or the test finishes. */
export function repeatDuringTest(doing: () => Promise<unknown>): () => Promise<void> {
  let isOver = false;
  const going = (async () => {
    while (!isOver) await doing().catch(() => sleep(100));
  })();
  const end = async () => {
    isOver = true;
    await going;
  };
  onTestFinished(end);
  return end;
}

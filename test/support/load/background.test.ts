import { expect, it } from 'vitest';
import { filesOf, waitForFile } from './background.js';

const FILES = filesOf('/nowhere/history.jsonl');

/** Returns a fake `existsSync` for which all files appear after this many calls. */
function after(looks: number): (path: string) => boolean {
  let count = 0;
  return () => count++ >= looks;
}

it.each([0, 1, 2, 3])('detects the end of the load after %i polls', async (looks) => {
  await waitForFile(FILES.ended, FILES, 10_000, 'the load has not read everything back', after(looks));
});

it('stops waiting if the load has exited', async () => {
  const exists = (path: string) => path === FILES.ended;
  await expect(waitForFile(FILES.flowing, FILES, 10_000, 'no write', exists)).rejects.toThrow('no write in 10000 ms');
});

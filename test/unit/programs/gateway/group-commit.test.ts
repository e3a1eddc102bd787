import { expect, it } from 'vitest';
import { GroupCommit } from '../../../../src/programs/gateway/release/group-commit.js';

function slowDisk() {
  const timers: (() => void)[] = [];
  const groups = new GroupCommit({ after: (_, run) => void timers.push(run) });
  for (let marker = 0; marker < 8; marker++) groups.observeMarker(5);
  /** Releases ten clients, of which some write again at once. Returns whether a delayed write had to wait for them. */
  return function round(returning: number) {
    let isForwarded = false;
    groups.close();
    groups.submit(
      () => {
        isForwarded = true;
      },
      () => true,
    );
    groups.released(10);
    const hasWaited = !isForwarded;
    for (let client = 0; client < returning; client++)
      groups.submit(
        () => {},
        () => true,
      );
    for (const run of timers.splice(0)) run();
    expect(isForwarded).toBe(true);
    return hasWaited;
  };
}

it.for([
  { returning: 10, waits: 32 },
  { returning: 5, waits: 32 },
  { returning: 4, waits: 2 },
  { returning: 0, waits: 2 },
])('if $returning of 10 clients write again at once, $waits of 32 groups wait for them', ({ returning, waits }) => {
  const round = slowDisk();
  expect(Array.from({ length: 32 }, () => round(returning)).filter(Boolean)).toHaveLength(waits);
});

it('groups wait again once the clients return at once', () => {
  const round = slowDisk();
  round(0);
  expect(Array.from({ length: 20 }, () => round(10)).slice(15)).toEqual(Array(5).fill(true));
});

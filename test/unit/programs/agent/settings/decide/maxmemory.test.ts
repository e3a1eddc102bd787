import { expect, test } from 'vitest';
import {
  type MemoryLimits,
  type MemoryReading,
  safeMaxmemory,
} from '../../../../../../src/programs/agent/settings/decide/maxmemory.js';

const MIB = 2 ** 20;
const STORE = { isCache: false };

/** Each server is its used and its occupied memory. All sizes are in MiB. A full server may occupy 750. */
test.each<[string, number[][], Partial<MemoryLimits>, number]>([
  ['a full cache with normal fragmentation keeps it', [[600, 670]], {}, 600],
  ['a cache beyond its share loses the excess', [[600, 760]], {}, 590],
  ['a large excess is evicted in steps', [[600, 900]], {}, 584],
  [
    'the most fragmented replica decides',
    [
      [600, 670],
      [600, 762],
      [600, 755],
    ],
    {},
    588,
  ],
  ['a store keeps it, however fragmented', [[500, 990]], STORE, 600],
  ['a server that has stopped evicting gets it back', [[400, 990]], { ...STORE, current: 400 }, 600],
  ['gaps that new values may still fill change nothing', [[100, 740]], {}, 600],
  ['a high maxmemory may exceed the share', [[800, 890]], { configured: 800, current: 800 }, 800],
  ['a lowered value rises with the room', [[360, 700]], { current: 360 }, 460],
  ['a lowered value ignores a small change', [[360, 797]], { current: 360 }, 360],
  ['an excess that evictions have not freed is not evicted forever', [[552, 760]], { current: 552 }, 552],
  ['a lowered value is restored exactly', [[598, 600]], { current: 598 }, 600],
  ['some room for data always remains', [[90, 990]], { current: 90 }, 80],
  ['a server without maxmemory gets none', [[900, 990]], { configured: 0, current: 0 }, 0],
])('maxmemory: %s', (_, servers, { configured = 600, current = 600, isCache = true }, expected) => {
  const [master, ...replicas] = servers.map(([used = 0, occupied = 0]) => ({
    used: used * MIB,
    dataset: (used - 20) * MIB,
    resident: occupied * MIB,
    occupied: occupied * MIB,
  }));
  const limits = { limit: 1000 * MIB, configured: configured * MIB, current: current * MIB, isCache };
  expect(safeMaxmemory(master as MemoryReading, replicas, limits)).toBe(expected * MIB);
});

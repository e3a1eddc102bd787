import { expect, test } from 'vitest';
import { Fence } from '../../../src/programs/mover/fence.js';
import { acceptsWrites, plainSide, podOf, RunningMover, receivingTopology, SOON, server } from './support/migration.js';

const TIMEOUT_MS = 120_000;

test(
  'the writes are not moved from a side that another migration has fenced, or to a side that has evicted keys',
  async () => {
    const [source, rehearsal] = await Promise.all([server(), receivingTopology()]);
    const target = podOf(rehearsal);
    const first = await new RunningMover(rehearsal, source).until('following');
    const other = new Fence('other');
    await plainSide('source', source).onMaster((master) => other.apply(master));
    await expect(first.check()).rejects.toThrow('Another migration');
    await expect(first.cutOver()).rejects.toThrow('Another migration');
    expect(await acceptsWrites(target)).toBe(false);
    await plainSide('source', source).onMaster((master) => other.lift(master));
    await first.cutOver();
    await first.until('moved');

    await target.ask('SET', 'session', 'x', 'EX', '1000');
    await expect.poll(() => source.ask('EXISTS', 'session'), SOON).toBe(1);
    await source.ask('CONFIG', 'SET', 'maxmemory-policy', 'volatile-lru', 'maxmemory', '1');
    await expect.poll(() => source.ask('EXISTS', 'session'), SOON).toBe(0);
    await source.ask('CONFIG', 'SET', 'maxmemory', '0');
    // The next mover has not seen the eviction happen.
    first.stop();
    const second = await new RunningMover(rehearsal, source).until('moved');
    await expect(second.cutOver('source')).rejects.toThrow('The source has evicted 1 keys');
    await second.mover.discard('source');
    await second.until('moved');
    await second.cutOver('source');
    expect(await source.ask('GET', 'session')).toBe('x');
  },
  TIMEOUT_MS,
);

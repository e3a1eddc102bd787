// @module-tag long
import { expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { CURRENT_PYTHON, inAsyncio, inDjango } from '../../e2e/clients/programs/current-python.js';
import { hasHaproxy } from '../topology/support/proxy.js';
import { BoundTopology, WITH_DOWNLOAD, WITH_USER } from './failovers.js';

it.skipIf(CURRENT_PYTHON === undefined || !hasHaproxy)(
  "redis-py's asyncio client, and Django's cache and Channels, follow a switchover and a crash (Python 3.12 or newer)",
  WITH_DOWNLOAD,
  async () => {
    const [asyncio, cache, channels] = [await inAsyncio(), await inDjango('cache'), await inDjango('channels')];
    const topology = await BoundTopology.of({ ...WITH_USER, profile: Profile.DURABLE });
    await topology.start();
    const running = { asyncio: topology.run(asyncio), cache: topology.run(cache), channels: topology.run(channels) };
    expect(await running.channels.printed(/^idle consumer: (\w+)$/m)).toEqual(['connected']);
    await topology.throughFailovers((stage) => topology.expectWrites(running, stage));
    await topology.rehearsal.healthy();
    expect(await topology.denials()).toEqual([]);
  },
);

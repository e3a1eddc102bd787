// @module-tag long
import { expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { snippetOf } from '../../e2e/clients/counting.js';
import { hasCurrentPython, inAsyncio, inDjango } from '../../e2e/clients/programs/current-python.js';
import { PASSWORD, PORT, startServer } from '../../support/agent/engine.js';
import { Application } from '../topology/support/application.js';
import { hasHaproxy } from '../topology/support/proxy.js';
import { BoundTopology, WITH_DOWNLOAD, WITH_USER } from './failovers.js';

it.skipIf(!hasCurrentPython || !hasHaproxy)(
  "redis-py's asyncio client, and Django's cache and Channels, follow a switchover and a crash (Python 3.15)",
  WITH_DOWNLOAD,
  async () => {
    const [asyncio, cache, channels] = [await inAsyncio(), await inDjango('cache'), await inDjango('channels')];
    const topology = await BoundTopology.of({ ...WITH_USER, profile: Profile.DURABLE });
    await topology.start();
    // This is longer than the 5 s for which Channels blocks, and than redis-py's default timeout.
    const idle = { ...channels, environment: { ...channels.environment, IDLE_SECONDS: '7' } };
    const running = { asyncio: topology.run(asyncio), cache: topology.run(cache), channels: topology.run(idle) };
    expect(await running.channels.printed(/^idle consumer: (\w+)$/m)).toEqual(['connected']);
    await topology.throughFailovers((stage) => topology.expectWrites(running, stage));
    await topology.rehearsal.healthy();
    expect(await topology.denials()).toEqual([]);
  },
);

it.skipIf(!hasCurrentPython).for(['app = Celery', 'REDIS_URL ='])(
  "clearing Django's cache keeps the queue of the snippet with `%s` (Python 3.15)",
  WITH_DOWNLOAD,
  async (marker) => {
    const program = await inDjango('clear');
    const [, database = ''] = /\}\/(\d+)"/.exec(snippetOf('python', (text) => text.includes(marker))) ?? [];
    const { host } = await startServer();
    const environment = { ...program.environment, REDIS_HOST: host, REDIS_PORT: `${PORT}`, BROKER_DATABASE: database };
    const application = Application.start(
      { sentinels: [], masterName: '', password: PASSWORD },
      { ...program, environment },
    );
    expect(await application.printed(/^tasks (\d+) page (\w+)$/m)).toEqual(['1', 'None']);
  },
);

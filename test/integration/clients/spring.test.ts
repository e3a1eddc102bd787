// @module-tag long
import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { hasJava, inSpringShop, SPRING_BOOTS } from '../../e2e/clients/programs/java.js';
import { read } from '../../repository/docs/support/pages.js';
import { hasHaproxy } from '../topology/support/proxy.js';
import { BoundTopology, WITH_DOWNLOAD, WITH_USER } from './failovers.js';

const SOON = { timeout: 45_000, interval: 200 };
const LONG_SESSION = '/session/1800';

/** Returns a function that requests a path of SpringShop.java, and rejects unless the status is 200. */
function browserOf(port: string) {
  return async (path: string, cookie = '') => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { headers: { cookie } });
    const text = await response.text();
    if (!response.ok) throw new Error(`${path} returned ${response.status}: ${text}`);
    return { text, cookie: response.headers.get('set-cookie')?.split(';')[0] };
  };
}

it.skipIf(!hasJava || !hasHaproxy).for(SPRING_BOOTS)(
  'Spring Boot %s keeps its cache, health, listener, sessions and expiry events through failovers (Java 25 and Maven)',
  WITH_DOWNLOAD,
  async (version) => {
    const program = await inSpringShop(version);
    const [, events = ''] = /'notify-keyspace-events': '(\w+)'/.exec(read('docs/clients.md')) ?? [];
    const redisConfig = { 'notify-keyspace-events': events };
    const topology = await BoundTopology.of({ ...WITH_USER, profile: Profile.DURABLE, redisConfig });
    await topology.start();
    // In Spring, a variable overrides a mounted file of the same name.
    const environment = { PASSWORD: 'the password of another service' };
    const [port = ''] = await topology.run({ ...program, environment }).printed(/^port (\d+)$/m);
    const get = browserOf(port);
    const textOf = async (path: string, cookie?: string) => (await get(path, cookie)).text;
    const session = await get(LONG_SESSION);
    const cached = await textOf('/cached');

    await topology.throughFailovers(async (stage) => {
      await expect
        .poll(async () => JSON.parse(await textOf('/actuator/health')).components.redis.status, SOON)
        .toBe('UP');
      expect(await textOf(LONG_SESSION, session.cookie), stage).toBe(session.text);
      expect(await textOf('/cached'), stage).toBe(cached);
      const master = await topology.rehearsal.healthy();
      expect(await topology.rehearsal.view.redis(master, 'KEYS', 'shop::value'), stage).toHaveLength(1);

      // A message is lost if it is published before the listener has subscribed again.
      const message = randomUUID();
      await expect.poll(() => get(`/publish/${message}`).then(() => textOf('/events')), SOON).toContain(message);
      const expiring = await textOf('/session/1');
      await expect.poll(() => textOf('/events'), SOON).toContain(expiring);
      expect(await topology.denials(), stage).toEqual([]);
    });

    const master = await topology.rehearsal.healthy();
    expect(await topology.rehearsal.view.redis(master, 'TTL', 'shop::value')).toBeGreaterThan(0);
    // An eviction in the background would return before the paused master has deleted the key.
    await topology.rehearsal.view.redis(master, 'CLIENT', 'PAUSE', '500', 'WRITE');
    await get('/evict');
    expect(await topology.rehearsal.view.redis(master, 'EXISTS', 'shop::value')).toBe(0);

    // Clearing a cache sends KEYS, which a user with all keys may do.
    await get('/cached');
    const exists = () => topology.rehearsal.view.redis(master, 'EXISTS', 'shop::value');
    await expect.poll(exists, SOON).toBe(1);
    await get('/clear-cache');
    expect([await exists(), await topology.denials()]).toEqual([0, []]);
  },
);

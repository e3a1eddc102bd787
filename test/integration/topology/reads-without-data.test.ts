// @module-tag long
import { expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { SOON } from '../engines/support.js';
import { fill, KEYS } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';

it.for([
  ['a cache', Profile.CACHE],
  ['a lost volume', Profile.DURABLE],
] as const)(
  'a replica refuses reads until its first sync, but not afterwards: %s',
  { timeout: 120_000 },
  async ([, profile]) => {
    const { rehearsal, master } = await healthyRehearsal({ profile });
    const { view, servers } = rehearsal;
    const replica = servers.find((pod) => pod !== master) as string;
    const [key = ''] = KEYS;
    await fill(rehearsal, master);
    await view.redis(master, 'CONFIG', 'SET', 'rdb-key-save-delay', '20000');
    await rehearsal.crashPod(replica);
    if (profile === Profile.DURABLE) rehearsal.loseVolume(replica);
    rehearsal.start([replica]);
    const replies = new Set<unknown>();
    const read = () => view.redis(replica, 'GET', key).catch(String);
    await rehearsal.until(async () => replies.add(await read()).has(key), 'the replica does not sync');
    expect([...replies]).not.toContain(null);
    expect([...replies].join()).toContain('MASTERDOWN');

    await rehearsal.healthy();
    await Promise.all(servers.filter((pod) => pod !== replica).map((pod) => rehearsal.crashPod(pod)));
    await expect.poll(async () => (await view.info(replica)).master_link_status, SOON).not.toBe('up');
    expect(await read()).toBe(key);
  },
);

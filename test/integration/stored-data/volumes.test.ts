import { expect, it } from 'vitest';
import { discoveryOf } from '../../../src/cli/rehearse/view.js';
import { Profile } from '../../../src/index.js';
import { readIncarnation } from '../../../src/programs/agent/receiving/incarnation.js';
import { Connection } from '../../../src/redis/connection.js';
import { findMaster } from '../../../src/redis/sentinel.js';
import { fixturesOf } from '../../fixtures/fixture.js';
import { differencesBetween, readContents } from '../../support/compare-servers.js';
import { onVolume } from '../topology/support/volume.js';
import { type OpenOptions, onOldVolumes, serverOf } from './support.js';

interface Case extends OpenOptions {
  readonly name: string;
  readonly title: string;
}

const CASES = fixturesOf('volumes').flatMap((name): Case[] => [
  { name, title: `${name} with the same passwords` },
  { name, title: `${name} with new passwords`, changesPasswords: true },
  ...(name.includes('/durable-') ? [] : [{ name, title: `${name} as durable`, profile: Profile.DURABLE }]),
]);

const IN_EVERY_RUN = [
  'volumes-1/default-redis-crashed as durable',
  'volumes-1/durable-valkey-users-crashed with new passwords',
  'volumes-1/default-valkey-stopped with the same passwords',
];

for (const one of CASES) {
  const tier = IN_EVERY_RUN.includes(one.title) ? {} : { tags: 'long' };
  it(`a topology has all its data after it starts from ${one.title}`, tier, () => expectWhole(one));
}

async function expectWhole({ name, ...options }: Case): Promise<void> {
  const { rehearsal, fixture, secret } = await onOldVolumes(name, options);
  rehearsal.start();
  await rehearsal.healthy();
  for (const pod of rehearsal.servers) {
    const contents = await readContents(serverOf(rehearsal, pod));
    expect(differencesBetween(new Map(fixture.contents), contents), pod).toEqual([]);
    // Another ID would move the topology's backups to another folder.
    expect(readIncarnation(onVolume(rehearsal, pod))?.id, pod).toBe(fixture.incarnation);
  }

  const login = fixture.hasUsers
    ? { user: 'shop', password: secret.shop }
    : { user: 'default', password: secret.password };
  const master = await findMaster(discoveryOf(rehearsal.endpoints, 5000, login), 0);
  if (!(master instanceof Connection)) expect.fail(`The application finds no master: ${JSON.stringify(master)}`);
  const outcome = await master.send(['INCR', 'shop:rounds'], 10_000).finally(() => master.close());
  expect(outcome).toEqual({ kind: 'reply', reply: 4 });
}

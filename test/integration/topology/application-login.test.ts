// What the login from `bind()` can and cannot do in a topology without ACL users.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { discoveryOf } from '../../../src/cli/rehearse/view.js';
import { STAMP_KEY } from '../../../src/contract/agent-keys.js';
import { SENTINEL_PORT } from '../../../src/contract/ports.js';
import { Auth, Engine, Profile, type RedisSentinelProps, SentinelAuth } from '../../../src/index.js';
import { hashOf } from '../../../src/programs/agent/secrets/passwords.js';
import { ask, Connection } from '../../../src/redis/connection.js';
import { derivedPassword, INTERNAL_USERS } from '../../../src/redis/internal-users.js';
import { findMaster } from '../../../src/redis/sentinel.js';
import { hasEngine } from '../../support/agent/engine.js';
import { acceptsOrders, acceptsSwitchover } from './support/attacks.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { REFUSED_BY_SENTINELS } from './support/users-refused.js';
import { onVolume } from './support/volume.js';

const DATA_COMMANDS = [
  'SET a 1',
  'KEYS *',
  'SWAPDB 0 1',
  'FUNCTION LIST',
  'PUBLISH news x',
  'ROLE',
  'MODULE LIST',
  'FLUSHDB',
  'FLUSHALL',
];
const ADMINISTRATIVE = [
  ...['CONFIG SET notify-keyspace-events Ex', 'CONFIG GET masterauth', 'ACL SETUSER default +@all', 'ACL LIST'],
  ...['REPLICAOF NO ONE', 'FAILOVER', 'PSYNC ? -1', 'REPLCONF listening-port 1', 'SHUTDOWN', 'CLIENT PAUSE 1'],
  ...['CLIENT KILL TYPE replica', 'MIGRATE 127.0.0.1 1 a 0 1', 'PUBLISH __sentinel__:hello x', `SET ${STAMP_KEY} 1`],
];
/** Redis can lose later changes to a field with a TTL. */
const FIELD_TTLS = ['HEXPIRE h 9 FIELDS 1 f', 'HPEXPIREAT h 9 FIELDS 1 f', 'HSETEX h EX 9 FIELDS 1 f v'];
const SENTINEL_COMMANDS = REFUSED_BY_SENTINELS.find(({ who }) => who === 'shop')?.commands ?? [];

it.for<[string, RedisSentinelProps]>([
  ['a password', { profile: Profile.DURABLE }],
  ['Sentinels without a password', { auth: Auth.fromSecret(undefined, { sentinels: SentinelAuth.none() }) }],
  ['no password', { auth: Auth.none(), engine: hasEngine('valkey') ? Engine.valkey() : Engine.redis() }],
])('with %s, an application has all data commands, and nothing administrative', async ([, props]) => {
  const { rehearsal, master } = await healthyRehearsal(props);
  const { endpoints } = rehearsal;
  const host = endpoints.addressOf(master);
  const discovery = discoveryOf(endpoints, 5000);
  const client = await findMaster(discovery, 0);
  if (!(client instanceof Connection)) expect.fail(`The application finds no master: ${JSON.stringify(client)}`);
  const kinds = [];
  for (const command of DATA_COMMANDS) kinds.push((await client.send(command.split(' '), 10_000)).kind);
  client.close();
  expect(kinds).toEqual(DATA_COMMANDS.map(() => 'reply'));

  for (const [port, commands] of [
    [endpoints.redisPort, ADMINISTRATIVE],
    [endpoints.serverPort, ADMINISTRATIVE],
    [SENTINEL_PORT, SENTINEL_COMMANDS],
    [endpoints.sentinelPort, SENTINEL_COMMANDS],
  ] as const) {
    const password = commands === ADMINISTRATIVE ? endpoints.password : endpoints.sentinelPassword;
    for (const command of commands) {
      const outcome = await ask({ host, port, password }, command.split(' '));
      expect(outcome, command).toMatchObject({ message: expect.stringMatching(/^NOPERM/) });
    }
  }

  const { password = '' } = endpoints;
  if (rehearsal.engine === 'valkey') {
    for (const lookup of ['GET-PRIMARY-ADDR-BY-NAME mymaster', 'PRIMARY mymaster', 'PRIMARIES']) {
      const outcome = await ask({ host, port: SENTINEL_PORT }, ['SENTINEL', ...lookup.split(' ')]);
      expect(outcome.kind, lookup).toBe('reply');
    }
  } else {
    for (const command of FIELD_TTLS) {
      const outcome = await ask({ host, port: endpoints.redisPort, password }, command.split(' '));
      expect(outcome, command).toMatchObject({ message: expect.stringMatching(/^NOPERM|^ERR unknown command/) });
    }
  }
  for (const user of INTERNAL_USERS) {
    const login = ['AUTH', user, derivedPassword(password, user)];
    expect(await ask({ host, port: endpoints.redisPort }, login), user).toMatchObject({ kind: 'denied' });
  }
  expect(await acceptsOrders(rehearsal, password)).not.toContain(true);
  expect(await acceptsSwitchover(host, hashOf(password))).toBe(false);
  if (password !== '') expect(filesWith(rehearsal, password)).toEqual([]);
  expect(await rehearsal.verify()).toMatchObject({ code: 0 });
});

/** Returns the files on the volumes that contain a text. */
function filesWith(rehearsal: Rehearsal, text: string): string[] {
  return rehearsal.servers
    .flatMap((pod) => readdirSync(onVolume(rehearsal, pod), { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => readFileSync(path).includes(text));
}

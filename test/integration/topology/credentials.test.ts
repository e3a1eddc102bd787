// @module-tag long
// Compares what each credential opens and reveals with the tables in docs/security.md.

import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { EXTERNAL_FRONT_PORT, REDIS_PORT, RELAY_READ_PORT, SENTINEL_PORT } from '../../../src/contract/ports.js';
import { Auth, Drill, Engine, ExternalRedis, Network, Profile, type RedisSentinelProps } from '../../../src/index.js';
import { hashOf } from '../../../src/programs/agent/secrets/passwords.js';
import { readSettings as readBridgeSettings } from '../../../src/programs/bridge/settings.js';
import { feederOptions } from '../../../src/programs/replication/feeder-settings.js';
import { readEnvironment } from '../../../src/programs/runtime/settings.js';
import { ask } from '../../../src/redis/connection.js';
import type { Address } from '../../../src/redis/endpoint.js';
import { derivedPassword, INTERNAL_USERS } from '../../../src/redis/internal-users.js';
import { tableAfter } from '../../repository/docs/support/tables.js';
import { hasEngine } from '../../support/agent/engine.js';
import { closeAfterTest } from '../../support/test-cleanup.js';
import { untilLogged } from './support/agent.js';
import {
  acceptsLogin,
  acceptsOrders,
  acceptsReport,
  acceptsSwitchover,
  feederEnvironment,
  filesOf,
  openSession,
  poseAsMaster,
  poseAsReplica,
  startFeed,
} from './support/attacks.js';
import { objectsOf, withSecret } from './support/rehearsed.js';

/** HMAC replaces a key of more than 64 bytes with its hash, so the hash of such a password is as good as the password. */
const newPassword = () => randomBytes(40).toString('hex');
const [OLD, NEW] = [newPassword(), newPassword()];
const OWN_PASSWORDS = { shop: newPassword(), verification: newPassword(), backup: newPassword() };

interface Credential {
  /** The name in the tables, in lower case. */
  readonly name: string;
  readonly user?: string;
  /** The current value, and the previous one if a rotation has changed it. */
  readonly values: readonly [string, string?];
}

const CREDENTIALS: readonly Credential[] = [
  { name: 'the internal password', values: [NEW, OLD] },
  ...INTERNAL_USERS.map(
    (user): Credential => ({ name: user, user, values: [derivedPassword(NEW, user), derivedPassword(OLD, user)] }),
  ),
  { name: 'verification', user: 'verification', values: [OWN_PASSWORDS.verification] },
  { name: 'backup', user: 'backup', values: [OWN_PASSWORDS.backup] },
  { name: "an application's user", user: 'shop', values: [OWN_PASSWORDS.shop] },
  { name: 'the drill key', values: [hashOf(OWN_PASSWORDS.verification)] },
];

const PROPS: RedisSentinelProps = {
  auth: Auth.fromSecret(undefined, { users: [{ name: 'shop' }] }),
  verification: { drill: Drill.switchover() },
  backup: { schedule: '0 3 * * *', to: 's3:bucket' },
  metrics: { exporter: {} },
  network: Network.open(),
  allowPlainText: true,
  access: { external: { host: 'redis.example.com', firstPort: 30100 } },
  // The slow log then has every command of the agents and Sentinels.
  redisConfig: { 'slowlog-log-slower-than': 0, 'slowlog-max-len': 20_000 },
};

const SERVER_QUERIES = ['CONFIG GET *', 'ACL LIST', 'ACL GETUSER verification', 'ACL LOG', 'SLOWLOG GET -1'];
const SENTINEL_QUERIES = [
  'SENTINEL CONFIG GET *',
  'SENTINEL MASTERS',
  'SENTINEL SENTINELS mymaster',
  'ACL LIST',
  'ACL LOG',
];
const COMMON_QUERIES = ['INFO everything', 'CLIENT LIST'];
const CONTAINERS = { 'a server': 'redis', 'a sentinel': 'sentinel', 'a gateway': 'gateway', 'an exporter': 'exporter' };

/** Returns the lists in one column of a table, by the row's name. Entries for other profiles are left out. */
function documented(heading: string, column: number, profile: string): Record<string, string[]> {
  const rows = tableAfter('docs/security.md', heading).map((row) =>
    row.map((cell) => cell.toLowerCase().replaceAll('`', '')),
  );
  const entriesOf = (cell = '') =>
    cell.split(', ').flatMap((entry) => {
      const [name = '', profiles = profile] = entry.split(' (only in ');
      return name !== '' && profiles.includes(profile) ? name : [];
    });
  return Object.fromEntries(rows.map((row) => [row[0], entriesOf(row[column]).sort()]));
}

/** Starts a topology with every user. */
async function start(props: RedisSentinelProps) {
  const objects = objectsOf({ ...PROPS, ...props });
  const stringData = { password: OWN_PASSWORDS.backup };
  const backupSecret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'cache-backup-auth' }, stringData };
  const secrets = withSecret(objects, { ...OWN_PASSWORDS, internal: OLD });
  const rehearsal = await Rehearsal.create([...secrets, backupSecret], {});
  closeAfterTest(rehearsal);
  rehearsal.start();
  const master = await rehearsal.healthy();
  return { rehearsal, objects, master, replica: rehearsal.servers.find((pod) => pod !== master) as string };
}

type Topology = Awaited<ReturnType<typeof start>>;

/** Returns the ports that take a login, by their name in the table. */
async function loginPortsOf({ rehearsal, master, replica }: Topology): Promise<Record<string, Address[]>> {
  const { addressOf, serverPort, sentinelPort, frontPort } = rehearsal.endpoints;
  const on = (pod: string, ...ports: number[]) => ports.map((port) => ({ host: addressOf(pod), port }));
  const relays = frontPort ? [...on(master, REDIS_PORT), ...on(replica, RELAY_READ_PORT)] : [];
  const standby = objectsOf({ auth: PROPS.auth, allowPlainText: true, standbyOf: { server: 'other.example.com' } });
  const { bridge } = readBridgeSettings(feederEnvironment(standby, 'bridge', NEW));
  const migration = objectsOf({ auth: PROPS.auth, migrateFrom: ExternalRedis.server('source.elsewhere') });
  const mover = readEnvironment(feederEnvironment(migration, 'mover', NEW), feederOptions);
  return {
    servers: [...on(master, serverPort), ...on(replica, serverPort), ...relays],
    sentinels: on(master, sentinelPort, SENTINEL_PORT, EXTERNAL_FRONT_PORT),
    'the feed': [await startFeed(mover.feed), await startFeed(bridge.feed)],
    'the bridge': [await startFeed(bridge.listener)],
  };
}

/** Tries a credential everywhere, and returns the names of all that accept it. */
async function acceptedBy(
  { rehearsal, master }: Topology,
  ports: Record<string, Address[]>,
  { user = 'default' }: Credential,
  value: string,
): Promise<string[]> {
  const host = rehearsal.endpoints.addressOf(master);
  const { NAMESPACE, TOPOLOGY } = rehearsal.container(master, 'agent').plan.env;
  const logIn = (addresses: Address[], name: string) =>
    Promise.all(addresses.map((at) => acceptsLogin(at, name, value)));
  const results: Record<string, boolean[]> = {
    orders: await acceptsOrders(rehearsal, value),
    switchovers: [(await acceptsSwitchover(host, value)) || (await acceptsSwitchover(host, hashOf(value)))],
    reports: [await acceptsReport(host, `${NAMESPACE}/${TOPOLOGY}`, value)],
  };
  for (const [name, addresses] of Object.entries(ports)) results[name] = await logIn(addresses, user);
  // Replicas log in under a name that contains the epoch, with the permissions of `replication`.
  const isOwn = (name: string) => name === user || (user === 'replication' && name.startsWith('replica:'));
  for (const other of (await rehearsal.view.redis(master, 'ACL', 'USERS')) as string[]) {
    const addresses = [ports.servers?.[0], ports.sentinels?.[0]] as Address[];
    if (!isOwn(other)) results[`the user ${other}`] = await logIn(addresses, other);
  }
  return Object.entries(results)
    .filter(([, accepted]) => accepted.includes(true))
    .map(([name, accepted]) => (accepted.includes(false) ? `only some of ${name}` : name))
    .sort();
}

/** Returns the names of the credentials that a text contains. */
function credentialsIn({ rehearsal }: Topology, text: string): string[] {
  const localPasswords = rehearsal.servers.map((pod) => {
    const { KEPT_DIR = '' } = rehearsal.container(pod, 'agent').plan.env;
    return readFileSync(join(KEPT_DIR, 'local-password'), 'utf8');
  });
  const secrets = [
    ...CREDENTIALS,
    { name: "the internal password's hash", values: [hashOf(NEW), hashOf(OLD)] },
    { name: 'agent:local', values: localPasswords },
  ];
  const found = secrets.filter(({ values }) => values.some((value) => value !== undefined && text.includes(value)));
  return found.map(({ name }) => name).sort();
}

/** Returns all that a user can obtain from the servers and Sentinels. */
async function readAs({ rehearsal, master, replica }: Topology, { user, values: [password] }: Credential) {
  const { addressOf, serverPort, sentinelPort } = rehearsal.endpoints;
  const at = (pod: string, port: number) => ({ host: addressOf(pod), port, user, password });
  const query = (pod: string, port: number, commands: string[]) =>
    [...commands, ...COMMON_QUERIES].map((command) => ask(at(pod, port), command.split(' '), 30_000));
  const outcomes = await Promise.all(
    [master, replica].flatMap((pod) => [
      ...query(pod, serverPort, SERVER_QUERIES),
      ...query(pod, sentinelPort, SENTINEL_QUERIES),
    ]),
  );
  for (const outcome of outcomes)
    expect(outcome.kind, JSON.stringify(outcome).slice(0, 200)).toBeOneOf(['reply', 'denied']);
  return JSON.stringify(outcomes) + (await poseAsReplica(at(master, serverPort)));
}

it.for<[string, 'redis' | 'valkey', RedisSentinelProps]>([
  ['async', 'redis', { profile: Profile.ASYNC }],
  ['durable', 'valkey', { profile: Profile.DURABLE, engine: Engine.valkey() }],
])(
  'during a rotation, each credential opens and reveals only what is documented: %s on %s',
  { timeout: 180_000 },
  async ([profile, engine, props], { skip }) => {
    if (!hasEngine(engine)) skip(`${engine}-server is not installed`);
    const topology = await start(props);
    const { rehearsal, objects, master, replica } = topology;
    const { addressOf, serverPort, sentinelPort } = rehearsal.endpoints;
    // Only `durable` has the user `gateway`.
    const credentials = CREDENTIALS.filter(({ name }) => name !== 'gateway' || profile === 'durable');
    const users = credentials.filter(({ user }) => user !== undefined);
    const events = users.map(({ user, values }) =>
      openSession({ host: addressOf(master), port: sentinelPort, user, password: values.at(-1) }, ['PSUBSCRIBE', '*']),
    );
    rehearsal.changePassword(NEW, 'cache-internal-auth/password');
    for (const pod of rehearsal.servers) rehearsal.refreshSecret(pod);
    await untilLogged(rehearsal, 'password-used by=server,sentinel');

    const accepted = documented('### What each password opens', 1, profile);
    expect(Object.keys(accepted).sort()).toEqual(CREDENTIALS.map(({ name }) => name).sort());
    const ports = await loginPortsOf(topology);
    for (const credential of credentials) {
      const { name, values } = credential;
      const [current, previous] = values;
      expect.soft(await acceptedBy(topology, ports, credential, current), name).toEqual(accepted[name]);
      if (previous === undefined) continue;
      // The mover and the bridge read their Secret for each login, so they accept only the current password.
      const remaining = accepted[name]?.filter((one) => one !== 'the feed' && one !== 'the bridge');
      expect.soft(await acceptedBy(topology, ports, credential, previous), `previous ${name}`).toEqual(remaining);
    }

    // A Sentinel sends this command in a failover. The file then also has the users that the agent has added.
    await rehearsal.view.redis(master, 'CONFIG', 'REWRITE');
    const inFiles = documented('### A compromised container', 1, profile);
    for (const [name, container] of Object.entries(CONTAINERS))
      expect.soft(credentialsIn(topology, filesOf(rehearsal, objects, master, container)), name).toEqual(inFiles[name]);

    const revealed = documented('### What each password opens', 2, profile);
    const texts = await Promise.all(users.map((credential) => readAs(topology, credential)));
    for (const [index, { name, user, values }] of users.entries()) {
      const logins = await poseAsMaster({ host: addressOf(replica), port: serverPort, user, password: values[0] });
      const found = credentialsIn(topology, `${texts[index]}${events[index]?.received()}${logins}`);
      expect
        .soft(
          found.filter((other) => other !== name),
          `revealed to ${name}`,
        )
        .toEqual(revealed[name]);
    }
  },
);

// Compares a sample of the keys of the master and its replicas, while applications keep writing.
import { setTimeout as sleep } from 'node:timers/promises';
import { OPERATION_TIMEOUT_MS, WAIT_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { Connection } from '../../redis/connection.js';
import { type Address, formatAddress } from '../../redis/endpoint.js';
import { keyCounts, positionIn } from '../../redis/info.js';
import type { CheckContext } from './check.js';
import { CheckConnection, type CheckLogin } from './connection.js';
import { checkEach, Unknown } from './finding.js';
import { knownServers, mastersOf } from './survey.js';

/** The number of keys in one pipeline. It limits how long the check can delay other clients. */
const BATCH_KEYS = 50;
const OFFSET_POLL_MS = 2;
/** A key that expires sooner is skipped, because a replica hides expired keys by its own clock. */
const MIN_TTL_MS = 10_000;
const MAX_SHOWN_KEY_LENGTH = 100;

/**
 * Returns a digest of a key's type, expiry time, length and first elements. DUMP is no substitute, because equal values
 * can have different encodings. Hashes and sets have no first elements, so large ones are compared only by their length.
 */
const DIGEST_SCRIPT = `
local key, limit = KEYS[1], 256
local function read(command, ...) return redis.call(command, key, ...) end
local kind, length, items = read('TYPE').ok, 0, {}
if kind == 'string' then length, items = read('STRLEN'), {read('GETRANGE', 0, 65535)}
elseif kind == 'list' then length, items = read('LLEN'), read('LRANGE', 0, limit - 1)
elseif kind == 'zset' then length, items = read('ZCARD'), read('ZRANGE', 0, limit - 1, 'WITHSCORES')
elseif kind == 'stream' then length, items = read('XLEN'), read('XRANGE', '-', '+', 'COUNT', limit)
elseif kind == 'set' or kind == 'hash' then
  length = read(kind == 'set' and 'SCARD' or 'HLEN')
  if length <= limit then
    local all, step = read(kind == 'set' and 'SMEMBERS' or 'HGETALL'), kind == 'set' and 1 or 2
    for i = 1, #all, step do items[#items + 1] = redis.sha1hex(all[i]) .. redis.sha1hex(all[i + step - 1]) end
    table.sort(items)
  end
end
return redis.sha1hex(cmsgpack.pack(kind, read('PEXPIRETIME'), length, items))`;

/** Checks that a sample of the keys has the same values and expiry times on the master and on each replica. */
export async function sameData({ survey, settings }: CheckContext): Promise<string> {
  const { compareKeys = 0 } = settings;
  const seen = await survey();
  const servers = knownServers(seen);
  const master = servers.find((one) => formatAddress(one) === mastersOf(seen)[0]);
  if (!master) throw new Unknown('no Sentinel reports a master');
  const replicas = servers.filter((one) => one !== master);
  await checkEach(replicas, (replica) => findDifference(master, replica, settings, compareKeys), {
    expected: 'the same data on every server',
    fix: "check which value is right. If it is the master's, see docs/verification.md#compare-the-data",
  });
  return `a sample of up to ${compareKeys} keys is equal on the master and ${replicas.length} replicas`;
}

/** Describes the first key of a sample that differs between two servers. Returns undefined if there is none. */
export async function findDifference(
  masterAddress: Address,
  replicaAddress: Address,
  login: CheckLogin,
  sampleSize: number,
): Promise<string | undefined> {
  const [master, replica] = [connect(masterAddress, login), connect(replicaAddress, login)];
  try {
    // Half of the sample is from the replica, which finds keys that only the replica has.
    for (const source of [master, replica]) {
      for await (const { database, keys } of sample(source, sampleSize / 2)) {
        await Promise.all([master, replica].map((server) => server.ask('SELECT', String(database))));
        const key = await differingKey(master, replica, keys);
        if (!key) continue;
        const name = JSON.stringify(key.toString('utf8', 0, MAX_SHOWN_KEY_LENGTH));
        return `the key ${name} in database ${database} differs between ${master.address} and ${replica.address}`;
      }
    }
    return undefined;
  } finally {
    master.close();
    replica.close();
  }
}

function connect(address: Address, { user, password, tls }: CheckLogin): CheckConnection {
  const endpoint = { ...address, user, password, tls, connectTimeoutMs: OPERATION_TIMEOUT_MS };
  return new CheckConnection(Connection.open(endpoint, { encoding: 'latin1' }), OPERATION_TIMEOUT_MS);
}

/** Yields about `size` random keys in batches. Each database contributes in proportion to its size. */
async function* sample(server: CheckConnection, size: number) {
  const counts = keyCounts(await server.info('keyspace'));
  const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
  for (const [database, count] of counts) {
    await server.ask('SELECT', String(database));
    const names = await (total <= size ? allKeys(server, size) : randomKeys(server, Math.ceil((size * count) / total)));
    const keys = names.map((name) => Buffer.from(name, 'latin1'));
    while (keys.length > 0) yield { database, keys: keys.splice(0, BATCH_KEYS) };
  }
}

async function allKeys(server: CheckConnection, limit: number): Promise<string[]> {
  const keys: string[] = [];
  let cursor = '0';
  do {
    const [next, page] = await server.ask<[string, string[]]>('SCAN', cursor, 'COUNT', String(BATCH_KEYS));
    keys.push(...page);
    cursor = next;
  } while (cursor !== '0' && keys.length < limit);
  return keys;
}

async function randomKeys(server: CheckConnection, count: number): Promise<string[]> {
  const keys = await Promise.all(Array.from({ length: count }, () => server.ask<string | null>('RANDOMKEY')));
  return keys.filter((key) => key !== null);
}

async function differingKey(master: CheckConnection, replica: CheckConnection, keys: readonly Buffer[]) {
  const digests = (server: CheckConnection) => Promise.all(keys.map((key) => digestOf(server, key)));
  const [expected, found] = await Promise.all([digests(master), digests(replica)]);
  for (const [index, key] of keys.entries()) {
    if (expected[index] !== found[index] && (await differsWithoutWrites(master, replica, key))) return key;
  }
  return undefined;
}

/** Compares a key again after the replica has caught up. WATCH proves that no write explains the difference. */
async function differsWithoutWrites(master: CheckConnection, replica: CheckConnection, key: Buffer): Promise<boolean> {
  await master.ask('WATCH', key);
  const [expected, ttl] = await Promise.all([digestOf(master, key), master.ask<number>('PTTL', key)]);
  await waitForReplica(master, replica);
  const found = await digestOf(replica, key);
  // A hash field can expire without triggering WATCH.
  const [again, , committed] = await Promise.all([digestOf(master, key), master.ask('MULTI'), master.ask('EXEC')]);
  return found !== expected && again === expected && committed !== null && (ttl < 0 || ttl >= MIN_TTL_MS);
}

async function waitForReplica(master: CheckConnection, replica: CheckConnection): Promise<void> {
  const target = positionIn(await master.info('replication'));
  for (const deadline = performance.now() + WAIT_TIMEOUT_MS; performance.now() < deadline;) {
    const { replicationId, offset } = positionIn(await replica.info('replication'));
    if (replicationId === target.replicationId && offset >= target.offset) return;
    await sleep(OFFSET_POLL_MS);
  }
  throw new Unknown(`${replica.address} did not catch up with the master within ${WAIT_TIMEOUT_MS} ms`);
}

function digestOf(server: CheckConnection, key: Buffer): Promise<string> {
  return server.ask<string>('EVAL_RO', DIGEST_SCRIPT, '1', key);
}

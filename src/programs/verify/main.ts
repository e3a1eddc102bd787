// The verification Job. It uses the topology as an application does: `client` asks the Sentinels for the master
// (application.ts), and then sends GET, SET and DEL. The deeper checks are in the check-*.ts files, and run afterwards.
import type { Check, CheckContext } from './check.js';
import { Unhealthy } from './finding.js';
import { runJob } from './job.js';

/** The end of the test key's name. Each run adds its own prefix, and deletes its keys afterwards. */
const KEY_SUFFIX = 'contract';
const VALUE = 'written by the verification';

export const BASIC_CHECKS = [
  { name: 'ping', run: ping },
  { name: 'get-missing', run: getMissing },
  { name: 'set-get', run: setThenGet },
  { name: 'del-get', run: delThenGet },
] as const satisfies readonly Check[];

runJob(BASIC_CHECKS);

async function getMissing({ client, keys }: CheckContext): Promise<string> {
  expectReply('GET of a key that was never set', await client.ask('GET', keys.name('missing')), null);
  return 'GET of a missing key returns null';
}

async function setThenGet({ client, keys }: CheckContext): Promise<string> {
  const key = keys.toWrite(KEY_SUFFIX);
  expectReply('SET', await client.ask('SET', key, VALUE), 'OK');
  expectReply('GET of the key just set', await client.ask('GET', key), VALUE);
  expectReply('TTL of a key set without expiry', await client.ask('TTL', key), -1);
  return 'SET stores a value without a TTL, and GET returns it';
}

async function delThenGet({ client, keys }: CheckContext): Promise<string> {
  const key = keys.toWrite(KEY_SUFFIX);
  expectReply('DEL of the test key', await client.ask('DEL', key), 1);
  expectReply('GET of the key just deleted', await client.ask('GET', key), null);
  return 'DEL removes the key, and GET returns null';
}

async function ping({ client }: CheckContext): Promise<string> {
  // The first command also finds the master and connects, so time it separately.
  const connecting = Date.now();
  await client.ask('PING');
  const connected = Date.now();
  const reply = await client.ask('PING');
  expectReply('PING', reply, 'PONG');
  return `PONG in ${Date.now() - connected} ms (found and connected in ${connected - connecting} ms)`;
}

function expectReply(command: string, reply: unknown, expected: string | number | null): void {
  if (reply === expected) return;
  throw new Unhealthy(
    `${command} returned ${JSON.stringify(reply)}`,
    JSON.stringify(expected),
    'check for a renamed command, or for another client that writes the same keys',
  );
}

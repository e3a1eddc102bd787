// Checks of basic commands, sent through the Sentinels as an application would send them.
import type { CheckContext } from './check.js';
import { Unhealthy } from './finding.js';

const PURPOSE = 'contract';
const VALUE = 'written by the verification';

export async function ping({ client }: CheckContext): Promise<string> {
  // The first command also finds the master and connects, so time it separately.
  const connecting = Date.now();
  await client.ask('PING');
  const connected = Date.now();
  const reply = await client.ask('PING');
  expect('PING', reply, 'PONG');
  return `PONG in ${Date.now() - connected} ms (found and connected in ${connected - connecting} ms)`;
}

export async function getMissing({ client, keys }: CheckContext): Promise<string> {
  expect('GET of a key that was never set', await client.ask('GET', keys.name('missing')), null);
  return 'a missing key returns null';
}

/** Checks that a written value can be read back and has no expiry. */
export async function setThenGet({ client, keys }: CheckContext): Promise<string> {
  const key = keys.toWrite(PURPOSE);
  expect('SET', await client.ask('SET', key, VALUE), 'OK');
  expect('GET of the key just set', await client.ask('GET', key), VALUE);
  expect('TTL of a key set without expiry', await client.ask('TTL', key), -1);
  return 'GET returns the value, and the key has no TTL';
}

export async function delThenGet({ client, keys }: CheckContext): Promise<string> {
  const key = keys.toWrite(PURPOSE);
  expect('DEL of the test key', await client.ask('DEL', key), 1);
  expect('GET of the key just deleted', await client.ask('GET', key), null);
  return 'a deleted key returns null';
}

function expect(command: string, reply: unknown, expected: string | number | null): void {
  if (reply === expected) return;
  throw new Unhealthy(
    `${command} returned ${JSON.stringify(reply)}`,
    JSON.stringify(expected),
    'check for a renamed command, or for another client that writes the same keys',
  );
}

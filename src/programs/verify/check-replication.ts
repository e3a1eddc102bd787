// Checks that writes reach the replicas, and that the replicas are read-only.

import { WAIT_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { formatAddress } from '../../redis/address.js';
import type { CheckContext } from './check.js';
import { connected } from './connection.js';
import { checkEach, Unhealthy } from './finding.js';
import { knownServers, mastersOf } from './survey.js';

const VALUE = 'replicated by the verification';

/** Checks that every replica acknowledges a write, and that the written value can be read on each replica. */
export async function replicatedWrite(context: CheckContext): Promise<string> {
  const { client, keys, settings } = context;
  const key = keys.toWrite('replication');
  const expected = settings.servers - 1;
  await client.ask('SET', key, VALUE);
  const started = Date.now();
  const confirmed = await client.ask('WAIT', String(expected), String(WAIT_TIMEOUT_MS));
  const milliseconds = Date.now() - started;
  if (Number(confirmed) !== expected) {
    throw new Unhealthy(
      `WAIT confirmed a write on only ${confirmed} of the replicas within ${WAIT_TIMEOUT_MS} ms`,
      `${expected}`,
      'find the lagging replica with INFO replication on the master, and check its disk and network',
    );
  }
  await checkEach(
    await replicas(context),
    async (address) => {
      const value = await connected(address, context.settings, (replica) => replica.ask('GET', key));
      return value === VALUE ? undefined : `${formatAddress(address)} has ${JSON.stringify(value)}`;
    },
    {
      expected: 'the value that was just written, on each replica',
      fix: 'check whether that replica has another master or accepts writes',
    },
  );
  return `a write reached all ${expected} replicas in ${milliseconds} ms`;
}

/** Checks that every replica rejects writes. A write to a replica would be lost at the next full sync. */
export async function readOnlyReplicas(context: CheckContext): Promise<string> {
  const key = context.keys.name('read-only');
  const addresses = await replicas(context);
  await checkEach(
    addresses,
    (address) =>
      connected(address, context.settings, async (replica) => {
        const error = await replica.errorOf('SET', key, VALUE);
        if (error?.startsWith('READONLY')) return undefined;
        if (error !== undefined) return `${replica.address} replied '${error}'`;
        // The key exists only on this replica, so deleting it on the master would not remove it.
        await replica.ask('DEL', key);
        return `${formatAddress(address)} accepted a write`;
      }),
    {
      expected: "the error 'READONLY' from each replica",
      fix: 'run CONFIG SET replica-read-only yes on that replica, and find the client that changed it',
    },
  );
  return `all ${addresses.length} replicas refuse writes`;
}

async function replicas({ survey }: CheckContext) {
  const seen = await survey();
  const masters = mastersOf(seen);
  return knownServers(seen).filter((address) => !masters.includes(formatAddress(address)));
}

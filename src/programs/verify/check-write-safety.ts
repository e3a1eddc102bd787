import { formatAddress } from '../../redis/address.js';
import type { CheckContext } from './check.js';
import { connected } from './connection.js';
import { checkEach } from './finding.js';
import { knownServers } from './survey.js';

/** Checks the `min-replicas-*` settings on every server, because any replica can become the master. */
export async function writeSafety({ survey, settings }: CheckContext): Promise<string> {
  const expected: [string, number][] = [['min-replicas-to-write', settings.minReplicas]];
  // The maximum lag has no effect unless writes require replicas.
  if (settings.minReplicas > 0) expected.push(['min-replicas-max-lag', settings.maxLagSeconds]);
  const text = expected.map(([name, value]) => `${name} ${value}`).join(', ');

  await checkEach(
    knownServers(await survey()),
    (address) =>
      connected(address, settings, async (server) => {
        const found = await Promise.all(expected.map(([name]) => server.ask('CONFIG', 'GET', name)));
        const values = found.map((reply) => (Array.isArray(reply) ? Number(reply[1]) : Number.NaN));
        if (expected.every(([, value], i) => values[i] === value)) return undefined;
        return `${expected.map(([name], i) => `${name} ${values[i]}`).join(', ')} on ${formatAddress(address)}`;
      }),
    {
      expected: `${text} on each server`,
      fix: `run ${expected.map(([name, value]) => `CONFIG SET ${name} ${value}`).join(', ')} on these servers, and find the client that changed the configuration`,
    },
  );
  return `${text} on each server`;
}

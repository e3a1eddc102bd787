// Checks the servers' roles against the Sentinels' view.

import { formatAddress } from '../../redis/address.js';
import type { ReplicaPeer } from '../../redis/sentinel.js';
import type { CheckContext } from './check.js';
import { Unhealthy, Unknown } from './finding.js';
import { downFlags, mastersOf, type Survey } from './survey.js';

/**
 * Checks that there is one master with the expected number of connected replicas, and that the Sentinels list no other
 * server.
 */
export async function serverRoles({ survey, settings }: CheckContext): Promise<string> {
  const seen = await survey();
  const master = onlyMaster(seen);
  const expected = settings.servers - 1;
  const problems = [
    ...(master.view.role === 'master'
      ? []
      : [`the Sentinels report ${master.address} as master, but its ROLE is ${master.view.role}`]),
    ...(master.view.online.length === expected
      ? []
      : [`${master.view.online.length} replicas linked to ${master.address}`]),
    ...replicaProblems(seen, master.address),
    ...seen.sentinels.flatMap(({ address, view }) => (view ? listProblems(address, view.replicas, expected) : [])),
  ];
  if (problems.length > 0) {
    throw new Unhealthy(
      problems.join('; '),
      `master ${master.address} and its ${expected} linked replicas, and no other server`,
      `run cdk8s-redis-sentinel status ${settings.topology}; to remove a stale replica from a Sentinel, restart the Sentinel's pod`,
    );
  }
  return `master ${master.address}, ${expected} linked replicas`;
}

function onlyMaster(survey: Survey) {
  const [address] = mastersOf(survey);
  const server = survey.servers.find((one) => one.address === address);
  if (server?.view === undefined)
    throw new Unknown(`master ${address ?? 'unknown'}: ${server?.failure ?? 'no Sentinel reports a master'}`);
  return server;
}

function replicaProblems(survey: Survey, master: string): string[] {
  return survey.servers.flatMap(({ address, view, failure }) => {
    if (address === master) return [];
    // A server that does not reply is a failure here, not an unknown result. Either it replied during the readiness
    // wait and has failed since, or it is a stale entry in a Sentinel's list.
    if (view === undefined) return [`${address} does not reply (${failure})`];
    if (view.role !== 'replica') return [`${address} is a second ${view.role}`];
    if (view.follows !== master) return [`${address} replicates from ${view.follows}`];
    return view.link === 'connected' ? [] : [`the replication link of ${address} is '${view.link}'`];
  });
}

function listProblems(sentinel: string, replicas: readonly ReplicaPeer[], expected: number): string[] {
  const down = replicas
    .filter((one) => downFlags(one) !== '')
    .map((one) => `Sentinel ${sentinel} sees ${formatAddress(one)} ${downFlags(one)}`);
  return replicas.length === expected ? down : [`Sentinel ${sentinel} lists ${replicas.length} replicas`, ...down];
}

import { WAIT_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { type Address, formatAddress, parseAddress } from '../../redis/endpoint.js';
import type { ReplicaPeer } from '../../redis/sentinel.js';
import type { CheckContext } from './check.js';
import { statusOf } from './check-requirements.js';
import { checkEachConnection } from './connection.js';
import { listed, Unhealthy, Unknown } from './finding.js';
import { downFlags, knownServers, mastersOf, type SentinelReplies, type Survey } from './survey.js';

/** The Job starts together with a rolling update, during which pods restart and have different settings. */
const UNLESS_UPDATING = 'if a rolling update is in progress, wait until it has finished. Otherwise,';

// Checks of the Sentinels' view of the master and of each other.

type RespondingSentinel = { readonly address: string; readonly view: SentinelReplies };

/** Checks that all Sentinels reply and report the same master. */
export async function sentinelsAgree({ survey }: CheckContext): Promise<string> {
  const seen = await survey();
  const answered = responding(seen);
  const silent = seen.sentinels.flatMap(({ address, failure }) => (failure ? [`${address} (${failure})`] : []));
  if (silent.length > 0) {
    throw new Unhealthy(
      `no reply from ${listed(silent)}`,
      `a reply from all ${seen.sentinels.length} Sentinels`,
      'check the logs of these Sentinels, and the NetworkPolicies between them and this Job',
    );
  }
  const masters = mastersOf(seen);
  if (masters.length !== 1) {
    throw new Unhealthy(
      answered.map(({ address, view }) => `${address} reports ${view.named}`).join(', '),
      'the same master from all Sentinels',
      'wait if a failover is in progress; otherwise see docs/runbooks.md#redissentinelsentinelsdisagree',
    );
  }
  return `all ${answered.length} report the master ${masters[0]}`;
}

/** Checks that each Sentinel lists exactly the other Sentinels, and sees all of them as up. */
export async function sentinelMesh({ survey }: CheckContext): Promise<string> {
  const answered = responding(await survey());
  const byId = new Map(answered.map(({ address, view }) => [view.id, address]));
  const problems = answered.flatMap(({ address, view }) => {
    const others = view.otherSentinels;
    const stale = others
      .filter(({ id }) => !byId.has(id))
      .map((one) => `the stale Sentinel ${formatAddress(one)} (id ${one.id})`);
    const down = others
      .filter((one) => byId.has(one.id) && downFlags(one) !== '')
      .map((one) => `${formatAddress(one)} ${downFlags(one)}`);
    const known = new Set(others.map(({ id }) => id));
    const unknown = answered
      .filter((one) => one.view.id !== view.id && !known.has(one.view.id))
      .map((one) => `no entry for ${one.address}`);
    const wrong = [...stale, ...down, ...unknown];
    return wrong.length === 0 ? [] : [`${address} sees ${listed(wrong)}`];
  });
  if (byId.size < answered.length)
    problems.push(`${answered.length} addresses belong to only ${byId.size} different Sentinels`);
  if (problems.length > 0) {
    throw new Unhealthy(
      problems.join('; '),
      `${answered.length} different Sentinels, each of which sees the other ${answered.length - 1} as up and has no stale entries`,
      `${UNLESS_UPDATING} restart the pods of these Sentinels one at a time, because a stale entry raises the majority that a failover needs`,
    );
  }
  return `each Sentinel sees the ${answered.length - 1} others as up, and has no stale entries`;
}

/** Checks that each Sentinel has the configured quorum, and can reach enough Sentinels for a failover. */
export async function quorum({ survey, settings }: CheckContext): Promise<string> {
  const answered = responding(await survey());
  const different = answered.filter(({ view }) => view.quorum !== settings.quorum);
  if (different.length > 0) {
    throw new Unhealthy(
      different.map(({ address, view }) => `quorum ${view.quorum} on ${address}`).join(', '),
      `quorum ${settings.quorum} on each Sentinel`,
      `${UNLESS_UPDATING} run SENTINEL SET ${settings.masterName} quorum ${settings.quorum} on these Sentinels with 'cdkrs cli --sentinel', and find the client that changed the quorum`,
    );
  }
  const unreachable = answered.filter(({ view }) => !view.ckquorumReply.startsWith('OK'));
  if (unreachable.length > 0) {
    throw new Unhealthy(
      unreachable
        .map(({ address, view }) => `SENTINEL CKQUORUM on ${address} replied '${view.ckquorumReply}'`)
        .join(', '),
      "'OK ...' from each Sentinel",
      'bring the unreachable Sentinels back, because no failover is possible without them',
    );
  }
  return `each Sentinel has a quorum of ${settings.quorum} out of ${answered.length}, and CKQUORUM is OK`;
}

/** Returns the Sentinels that replied. Missing replies are reported by the check `sentinelsAgree`. */
function responding(survey: Survey): RespondingSentinel[] {
  const answered = survey.sentinels.flatMap(({ address, view }) => (view ? [{ address, view }] : []));
  if (answered.length === 0) throw new Unknown('no Sentinel replies any more');
  return answered;
}

// Checks the servers' roles against the Sentinels' view.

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
      `${UNLESS_UPDATING} run cdk8s-redis-sentinel status ${settings.topology}; to remove a stale replica from a Sentinel, restart the Sentinel's pod`,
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

// Checks that writes reach the replicas, and that the replicas are read-only.

const REPLICATED_VALUE = 'replicated by the verification';

/** Checks that every replica acknowledges a write, and that the written value can be read on each replica. */
export async function replicatedWrite(context: CheckContext): Promise<string> {
  const { client, keys, settings } = context;
  const key = keys.toWrite('replication');
  const expected = settings.servers - 1;
  await client.ask('SET', key, REPLICATED_VALUE);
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
  const remedy = {
    expected: 'the value that was just written, on each replica',
    fix: 'check whether that replica has another master or accepts writes',
  };
  await checkEachConnection(await replicas(context), settings, remedy, async (replica) => {
    const value = await replica.ask('GET', key);
    return value === REPLICATED_VALUE ? undefined : `${replica.address} has ${JSON.stringify(value)}`;
  });
  return `a write reached all ${expected} replicas in ${milliseconds} ms`;
}

/** Checks that every replica rejects writes. A write to a replica would be lost at the next full sync. */
export async function readOnlyReplicas(context: CheckContext): Promise<string> {
  const key = context.keys.name('read-only');
  const addresses = await replicas(context);
  const remedy = {
    expected: "the error 'READONLY' from each replica",
    fix: "run CONFIG SET replica-read-only yes on that replica with 'cdkrs cli', and find the client that changed it",
  };
  await checkEachConnection(addresses, context.settings, remedy, async (replica) => {
    const error = await replica.errorOf('SET', key, REPLICATED_VALUE);
    if (error?.startsWith('READONLY')) return undefined;
    if (error !== undefined) return `${replica.address} replied '${error}'`;
    // The key exists only on this replica, so deleting it on the master would not remove it.
    await replica.ask('DEL', key);
    return `${replica.address} accepted a write`;
  });
  return `all ${addresses.length} replicas refuse writes`;
}

async function replicas({ survey }: CheckContext) {
  const seen = await survey();
  const masters = mastersOf(seen);
  return knownServers(seen).filter((address) => !masters.includes(formatAddress(address)));
}

/** Checks the `min-replicas-*` settings on every server, because any replica can become the master. */
export async function writeSafety({ survey, settings }: CheckContext): Promise<string> {
  const expected: [string, number][] = [['min-replicas-to-write', settings.minReplicas]];
  // The maximum lag has no effect unless writes require replicas.
  if (settings.minReplicas > 0) expected.push(['min-replicas-max-lag', settings.maxLagSeconds]);
  const text = expected.map(([name, value]) => `${name} ${value}`).join(', ');
  const commands = expected.map(([name, value]) => `CONFIG SET ${name} ${value}`).join(', ');

  const remedy = {
    expected: `${text} on each server`,
    fix: `${UNLESS_UPDATING} run ${commands} on these servers with 'cdkrs cli', and find the client that changed the configuration`,
  };
  await checkEachConnection(knownServers(await survey()), settings, remedy, async (server) => {
    // A server reports this field only while both settings are above 0.
    const needsReplicas = /^min_slaves_good_slaves:/m.test(String(await server.ask('INFO', 'replication')));
    if (needsReplicas !== settings.minReplicas > 0)
      return `that writes require ${needsReplicas ? 'replicas' : 'no replica'} on ${server.address}`;
    const host = parseAddress(server.address)?.host;
    if (host === undefined || settings.agentPort === undefined) return undefined;
    const found = await writeLimitsOf({ host, port: settings.agentPort });
    if (expected.every(([name, value]) => found[name] === value)) return undefined;
    return `${expected.map(([name]) => `${name} ${found[name]}`).join(', ')} on ${server.address}`;
  });
  return `${text} on each server`;
}

/**
 * Returns a server's `min-replicas-*` settings, as its agent reports them. The agent reads them every 5 s, and restores
 * its own values. The Job cannot read them itself, because `CONFIG GET` would also give it the replication password.
 */
async function writeLimitsOf(agent: Address): Promise<Record<string, number>> {
  const { known, settingChanges = [] } = await statusOf(agent);
  if (!known) throw new Unknown(`the agent of ${agent.host} is starting`);
  const kept = settingChanges.filter(({ isRestored }) => !isRestored);
  return {
    'min-replicas-to-write': known.plan.minReplicas,
    'min-replicas-max-lag': known.plan.maxLag / 1000,
    ...Object.fromEntries(kept.map(({ setting, found }) => [setting, Number(found)])),
  };
}

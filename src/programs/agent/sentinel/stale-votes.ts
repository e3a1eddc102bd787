import { parseInfo, replicasIn } from '../../../redis/info.js';
import { isList, type Reply } from '../../../redis/outcome.js';
import { fieldsOf, replicaPeers, type SentinelView, sentinelPeers, viewOf } from '../../../redis/sentinel.js';
import type { AgentContext } from '../agent-context.js';
import type { SocketTransport } from '../engine/transport.js';
import type { MemberNames } from '../peers/member-names.js';
import type { PodConfig } from '../state/observed-state.js';
import { StaleVotesDriver } from './drive/stale-votes.js';

/** A run ID that no Sentinel has. */
const PLACEHOLDER_ID = '0'.repeat(40);
/** A running Sentinel sends a hello message every 2 s. After this much silence, it has left. */
const HELLO_TIMEOUT_MS = 10_000;

/**
 * Repairs the local Sentinel if it keeps counting other Sentinels' outdated reports that the master is down, or
 * lists a foreign replica or Sentinel that has left.
 * `StaleVotesDriver` makes the decision, and this function connects that driver to the real Sentinel.
 */
export function watchStaleVotes(
  context: AgentContext,
  transport: SocketTransport,
  isSentinelRunning: () => boolean,
  killSentinel: () => void,
): StaleVotesDriver {
  const { plan, settings, clock, log } = context;
  return new StaleVotesDriver({
    plan,
    log,
    killSentinel,
    clearVotes: () => void clearVotes(context, transport),
    now: () => clock.now(),
    get sentinelRuns() {
      return isSentinelRunning();
    },
    async askVotes(done) {
      const link = transport.sentinels.link(plan.nearest);
      if (!link) return;
      const ask = (what: string) => link.replyTo(['SENTINEL', what, settings.masterName]);
      const [master = null, others = null] = await Promise.all([ask('MASTER'), ask('SENTINELS')]);
      const view = viewOf(master);
      const seesMasterUp = view.master.flags.join(',') === 'master';
      const listed = isList(others) ? others : [];
      const remaining = listed.filter((entry) => !isDepartedSentinel(plan, context.memberNames, entry));
      const hasStalePeer =
        seesMasterUp && (remaining.length < listed.length || (await listsStaleReplica(context, transport, view)));
      done({ seesMasterUp, hasStalePeer, others: sentinelPeers(remaining).map(({ flags }) => flags) });
    },
  });
}

/**
 * Makes the local Sentinel forget the votes of its peers, but not the peers, so that its majority stays the same.
 *
 * A Sentinel replaces its entry for a peer when a hello message has a new run ID for that address. The second message
 * restores the real ID, as the peer's own next message would. Epoch 0 makes the Sentinel ignore the master in both.
 */
async function clearVotes({ plan, settings }: AgentContext, { sentinels }: SocketTransport): Promise<void> {
  const { masterName, redisPort } = settings;
  const link = sentinels.link(plan.nearest);
  const peers = sentinelPeers((await link?.replyTo(['SENTINEL', 'SENTINELS', masterName])) ?? null);
  for (const { id, host, port } of peers.filter(({ flags }) => flags.includes('master_down'))) {
    const hellos = [PLACEHOLDER_ID, id].map((runId) => [host, port, runId, 0, masterName, plan.me, redisPort, 0]);
    await link?.runAll(hellos.map((fields) => ['PUBLISH', '__sentinel__:hello', fields.join(',')]));
  }
}

/**
 * Whether an entry of `SENTINEL SENTINELS` is not a member and has stopped announcing itself. Being unreachable is not
 * enough, because a restarted Sentinel would discover the peer again from its next hello message.
 */
export function isDepartedSentinel(
  plan: Pick<PodConfig, 'sentinels' | 'sentinelIds'>,
  memberNames: MemberNames,
  entry: Reply,
): boolean {
  const fields = fieldsOf(entry);
  const isMember =
    plan.sentinelIds.includes(fields.get('runid') ?? '') ||
    plan.sentinels.includes(memberNames.canonical(fields.get('ip') ?? ''));
  return !isMember && Number(fields.get('last-hello-message')) > HELLO_TIMEOUT_MS;
}

/** Whether the local Sentinel lists a replica that is down, is not a member, and is not connected to the master. */
async function listsStaleReplica(
  { plan, settings, memberNames: { canonical } }: AgentContext,
  { sentinels, servers }: SocketTransport,
  { master, replicaCount }: SentinelView,
): Promise<boolean> {
  if (replicaCount < plan.servers.length) return false;
  const listed = await sentinels.link(plan.nearest)?.replyTo(['SENTINEL', 'REPLICAS', settings.masterName]);
  const info = await servers.link(canonical(master.host))?.replyTo(['INFO', 'replication']);
  if (!listed || !info) return false;
  // A restarted Sentinel would find a connected replica again. Copy tools are connected, but appear to be down.
  const connected = replicasIn(parseInfo(String(info)));
  return replicaPeers(listed).some(({ host, port, flags }) => {
    const isMember = plan.servers.includes(canonical(host)) && port === settings.redisPort;
    return !isMember && flags.includes('s_down') && !connected.some((one) => one.host === host && one.port === port);
  });
}

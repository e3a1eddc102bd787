import { parseInfo, replicasIn } from '../../../redis/info.js';
import { replicaPeers, type SentinelView, sentinelPeers, viewOf } from '../../../redis/sentinel.js';
import type { AgentContext } from '../agent-context.js';
import type { SocketTransport } from '../engine/transport.js';
import { StaleVotesDriver } from './drive/stale-votes.js';

/**
 * Restarts the local Sentinel if it keeps counting other Sentinels' outdated reports that the master is down, or
 * lists a foreign replica that has left.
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
      const hasStaleReplica = seesMasterUp && (await listsStaleReplica(context, transport, view));
      done({ seesMasterUp, hasStaleReplica, others: sentinelPeers(others).map(({ flags }) => flags) });
    },
  });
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

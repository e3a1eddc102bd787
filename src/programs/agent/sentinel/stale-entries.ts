import { parseInfo, replicasIn } from '../../../redis/info.js';
import { isList, type Reply } from '../../../redis/outcome.js';
import { fieldsOf, replicaPeers, type SentinelView, sentinelPeers, viewOf } from '../../../redis/sentinel.js';
import type { TaskContext } from '../connections/task-context.js';
import type { AgentEvent } from '../state/events.js';
import type { RequestRestart } from '../state/observed-state.js';
import type { SentinelEntries, StaleEntriesHost } from './drive/stale-entries.js';
import { isMemberSentinel, isMemberServer, type SentinelMembers } from './membership.js';

/** A running Sentinel sends a hello message every 2 s. After this much silence, it has left. */
const HELLO_TIMEOUT_MS = 10_000;
/** A run ID that no Sentinel has. */
const PLACEHOLDER_ID = '0'.repeat(40);

/** Connects `StaleEntriesDriver` to the pod's real Sentinel. */
export class LocalSentinelEntries implements StaleEntriesHost {
  constructor(
    private readonly context: TaskContext,
    readonly requestRestart: RequestRestart,
  ) {}

  get sentinelRuns(): boolean {
    return this.context.observed.sentinel.state === 'running';
  }

  now(): number {
    return this.context.clock.now();
  }

  log(event: AgentEvent): void {
    this.context.log(event);
  }

  async askEntries(done: (entries: SentinelEntries) => void): Promise<void> {
    const { transport } = this.context;
    const [master, listed] = await Promise.all([transport.askSentinel('MASTER'), transport.askSentinel('SENTINELS')]);
    const view = viewOf(master);
    const seesMasterUp = view.master.flags.join(',') === 'master';
    const hasDeparted = isList(listed) && listed.some((entry) => isDepartedSentinel(this.context, entry));
    const hasStalePeer = seesMasterUp && (hasDeparted || (await this.listsStaleReplica(view)));
    done({ seesMasterUp, others: sentinelPeers(listed).map(({ flags }) => flags), hasStalePeer });
  }

  /**
   * Makes the local Sentinel forget the votes of its peers, but not the peers, so that its majority stays the same.
   *
   * A Sentinel replaces its entry for a peer when a hello message has a new run ID for that address. The second message
   * restores the real ID, as the peer's own next message would. Epoch 0 makes the Sentinel ignore the master in both.
   */
  async clearVotes(): Promise<void> {
    const { plan, settings, transport } = this.context;
    const { masterName, redisPort } = settings;
    const link = transport.sentinels.link(plan.nearest);
    const peers = sentinelPeers(await transport.askSentinel('SENTINELS'));
    for (const { id, host, port } of peers.filter(({ flags }) => flags.includes('master_down'))) {
      const hellos = [PLACEHOLDER_ID, id].map((runId) => [host, port, runId, 0, masterName, plan.me, redisPort, 0]);
      await link?.runAll(hellos.map((fields) => ['PUBLISH', '__sentinel__:hello', fields.join(',')]));
    }
  }

  /** Whether the Sentinel lists a replica that is down, is not a member, and is not connected to the master. */
  private async listsStaleReplica(view: SentinelView): Promise<boolean> {
    const { plan, memberNames, transport } = this.context;
    if (view.replicaCount < plan.servers.length) return false;
    const listed = await transport.askSentinel('REPLICAS');
    const master = transport.servers.link(memberNames.canonical(view.master.host));
    const info = await master?.replyTo(['INFO', 'replication']);
    if (!listed || !info) return false;
    // A restarted Sentinel would find a connected replica again. Copy tools are connected, but appear to be down.
    const connected = replicasIn(parseInfo(String(info)));
    return replicaPeers(listed)
      .filter((replica) => replica.flags.includes('s_down') && !isMemberServer(this.context, replica))
      .some(({ host, port }) => !connected.some((one) => one.host === host && one.port === port));
  }
}

/**
 * Whether an entry of `SENTINEL SENTINELS` is not a member and has stopped announcing itself. Being unreachable is not
 * enough, because a restarted Sentinel would discover the peer again from its next hello message.
 */
export function isDepartedSentinel(members: SentinelMembers, entry: Reply): boolean {
  const fields = fieldsOf(entry);
  const peer = { id: fields.get('runid') ?? '', host: fields.get('ip') ?? '' };
  return !isMemberSentinel(members, peer) && Number(fields.get('last-hello-message')) > HELLO_TIMEOUT_MS;
}

import { parseAgentStatus } from '../../../contract/agent-status.js';
import { serverInfo } from '../../../redis/info.js';
import { replicaPeers, viewOf } from '../../../redis/sentinel.js';
import { fetchText } from '../../runtime/http.js';
import { Periodic } from '../common/periodic.js';
import type { TaskContext } from '../connections/task-context.js';
import { event } from '../state/events.js';
import type { MemberAddress, RequestRestart, ServerInfo } from '../state/observed-state.js';
import { type AddressRepairMemory, decideAddressRepair, type FormerAddressUse } from './decide/address-change.js';
import { isSentinelOutdated } from './dns.js';

const REPAIR_POLL_MS = 1000;

export interface AddressRepairHooks {
  /** Whether this agent takes part in a switchover or an election, or has observed a failover. */
  isChangingMaster(): boolean;
  readonly requestRestart: RequestRestart;
  /** Makes the agent give the server its role again, which uses the master's current address. */
  reapplyRole(): void;
}

/**
 * Points this pod's server and Sentinel at the new ClusterIPs after the Services' ClusterIPs have changed. It runs only
 * in pods that have seen such a change. `decideAddressRepair` chooses the steps.
 *
 * This class runs its own queries to find out whether an old address is still in use. The agent's regular polls hide
 * that, because they translate old addresses to current ones.
 */
export class AddressRepair {
  private readonly schedule = new Periodic(REPAIR_POLL_MS);
  private memory: AddressRepairMemory = {};
  private isRunning = false;
  private isRelayCurrent = false;

  constructor(
    private readonly context: TaskContext,
    private readonly hooks: AddressRepairHooks,
  ) {}

  tick(now: number): number {
    if (this.schedule.startIfDue(now) && !this.isRunning) {
      this.isRunning = true;
      void this.repair().finally(() => {
        this.isRunning = false;
      });
    }
    return this.schedule.due;
  }

  private async repair(): Promise<void> {
    const { settings, plan, clock, log, transport } = this.context;
    const own = transport.localServer;
    // With TLS the members use their names, which do not change.
    if (settings.isDurable && !settings.tls && !this.isRelayCurrent) {
      // The relay reads its peers' addresses only when it connects to the server. Its clients stay connected.
      this.isRelayCurrent = (await own?.replyTo(['CLIENT', 'KILL', 'USER', 'gateway'])) !== undefined;
    }
    const seenAt = clock.now();
    const { usage, master } = await this.observe();
    if (!settings.tls && !usage.isUnknownToMaster)
      await own?.replyTo(['CONFIG', 'SET', 'replica-announce-ip', plan.me]);
    const { orders, memory } = decideAddressRepair(usage, this.memory, clock.now());
    this.memory = memory;
    this.hooks.requestRestart(memory.restartReason, seenAt);
    for (const order of orders) {
      log(event('address-repair', { order, master }));
      if (order === 'reconnect-to-master') await own?.replyTo(['CLIENT', 'KILL', 'TYPE', 'master']);
      else this.hooks.reapplyRole();
    }
  }

  private async observe(): Promise<{ readonly usage: FormerAddressUse; readonly master?: MemberAddress }> {
    const { plan, memberNames } = this.context;
    const { canonical, isFormer } = memberNames;
    const upstreamOf = (info?: ServerInfo) => (info?.role === 'replica' ? canonical(info.master) : undefined);
    const ownInfo = () => (plan.hasServer ? this.info(plan.me) : undefined);
    const sentinel = await this.observeSentinel();
    const master = upstreamOf(await ownInfo()) ?? sentinel?.master;
    const listed = master === undefined ? undefined : (await this.info(master))?.replicas;
    const former = listed?.map(({ address }) => address).filter(isFormer);
    const own = await ownInfo();
    const isReplica = own !== undefined && master !== plan.me && upstreamOf(own) === master && master !== undefined;
    const usage: FormerAddressUse = {
      replica: isReplica ? { usesFormerMaster: isFormer(own.master), isSyncing: own.syncing } : undefined,
      master: former && {
        listsFormerReplica: former.length > 0,
        listsThisReplicaAsFormer: former.map(canonical).includes(plan.me),
      },
      sentinel,
      isUnknownToMaster: isReplica && (await this.isUnknownTo(master)),
      isChangingMaster: this.hooks.isChangingMaster(),
    };
    return { usage, master };
  }

  private async isUnknownTo(master: MemberAddress): Promise<boolean> {
    const { settings, plan } = this.context;
    if (!settings.isDurable || settings.tls) return false;
    const status = await fetchText({ host: master, port: settings.agentPort, path: '/status', timeout: REPAIR_POLL_MS })
      .then(parseAgentStatus)
      .catch(() => undefined);
    return !status?.known?.plan.servers.includes(plan.me);
  }

  private async observeSentinel() {
    const { settings, plan, memberNames, transport } = this.context;
    if (!plan.hasSentinel) return undefined;
    const view = await transport.askSentinel('MASTER');
    const replicas = await transport.askSentinel('REPLICAS');
    if (!view || !replicas) return undefined;
    const { host } = viewOf(view).master;
    return {
      master: memberNames.canonical(host),
      isOutdated: isSentinelOutdated(settings.runDir) || memberNames.isFormer(host),
      listsFormerReplica: replicaPeers(replicas).some((replica) => memberNames.isFormer(replica.host)),
    };
  }

  private async info(server: MemberAddress): Promise<ServerInfo | undefined> {
    const reply = await this.context.transport.servers.link(server)?.replyTo(['INFO', 'replication', 'persistence']);
    return typeof reply === 'string' ? serverInfo(reply) : undefined;
  }
}

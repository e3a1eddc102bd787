import { clientsIn } from '../../../redis/client-list.js';
import { parseInfo } from '../../../redis/info.js';
import { isList, type Reply } from '../../../redis/outcome.js';
import { replicaPeers, reportedAddress, viewOf } from '../../../redis/sentinel.js';
import type { AgentContext } from '../agent-context.js';
import { agentCredentials } from '../secrets/accounts.js';
import { isEquivalentView } from '../state/equivalence.js';
import { errorEvent } from '../state/events.js';
import type { MemberAddress, ObservedState } from '../state/observed-state.js';
import { BUSY_LOOP_CPU_PERCENT } from '../state/views.js';
import type { MutableSentinelState, PeerConnectionEvents, Transport } from './drive/transport.js';
import type { Link, LinkProps } from './link.js';
import { RespConnection, type RespQuery } from './resp-connection.js';

/** The name that an agent gives its connection to the local Sentinel while it is about to restart that Sentinel. */
export const RESTART_CLAIM = 'agent-restarts-sentinel';

/**
 * The addresses exactly as a Sentinel reports them to clients. Each is a hostname or an IP address, depending on the
 * form in which the Sentinel learned it.
 */
export interface ReportedAddresses {
  master?: string;
  /**
   * The master's port. It differs from the servers' usual port only if a client has sent the Sentinel a forged hello
   * message.
   */
  port?: number;
}

export class SentinelConnections {
  cpu?: ObservedState['sentinelCpu'];
  private readonly links = new Map<MemberAddress, Link>();
  private readonly reported = new Map<MemberAddress, ReportedAddresses>();
  private cpuBefore?: { readonly realAt: number; readonly ms: number };

  constructor(private readonly context: AgentContext) {}

  connection(address: MemberAddress, events: PeerConnectionEvents): RespConnection {
    const { settings } = this.context;
    const isOwn = this.isOwn(address);
    const props = {
      ...sentinelLink(this.context, isOwn ? settings.local : address),
      onReady: isOwn ? () => this.setDebug() : undefined,
    };
    const connection = new RespConnection(props, events);
    this.links.set(address, connection.link);
    return connection;
  }

  link(address: MemberAddress): Link | undefined {
    return this.links.get(address);
  }

  reportedBy(address: MemberAddress): ReportedAddresses {
    let addresses = this.reported.get(address);
    if (!addresses) {
      addresses = {};
      this.reported.set(address, addresses);
    }
    return addresses;
  }

  private isOwn(address: MemberAddress): boolean {
    const { plan } = this.context;
    return plan.hasSentinel && address === plan.nearest;
  }

  queries(address: MemberAddress, seen: MutableSentinelState): ReturnType<Transport<RespQuery>['sentinelQueries']> {
    const isOwn = this.isOwn(address);
    const addresses = this.reportedBy(address);
    const { masterName } = this.context.settings;
    const { canonical, isFormer } = this.context.memberNames;
    const viewCommand = ['SENTINEL', 'MASTER', masterName];
    // At the end of a failover, `SENTINEL MASTER` returns the new epoch with the old master's address, so ask for the
    // address separately.
    const addressCommand = ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName];
    let inFailover = false;
    return {
      view: {
        commands: () => (inFailover ? [addressCommand, viewCommand] : [viewCommand]),
        take: (reply, askedAt, [name]) => {
          const { master, configEpoch, failoverState, heardMs, downAfterMs, monitorsReplica } = viewOf(reply);
          if (master.host === '') return false;
          const has = (flag: string) => master.flags.includes(flag);
          const hasAddressReply = inFailover;
          inFailover = has('failover_in_progress');
          if (inFailover && !hasAddressReply) return 'again';
          addresses.master = reportedAddress(name ?? null)?.host ?? master.host;
          addresses.port = master.port;
          const view = {
            master: canonical(addresses.master),
            monitored: inFailover ? canonical(master.host) : undefined,
            epoch: configEpoch,
            subjectivelyDown: has('s_down'),
            objectivelyDown: has('o_down'),
            failoverInProgress: has('failover_in_progress'),
            elected: has('failover_in_progress') && failoverState !== 'wait_start',
            met: master.id !== '',
            isForced: has('force_failover'),
            heardMs,
            monitorsReplica,
            downAfter: downAfterMs,
            hasLinkedReplica: seen.view?.hasLinkedReplica,
          };
          const isSame = isEquivalentView(view, seen.view);
          seen.view = view;
          seen.viewAt = askedAt;
          return isSame ? 'same' : true;
        },
      },
      replicas: {
        commands: () => [['SENTINEL', 'REPLICAS', masterName]],
        take: (reply, askedAt) => {
          if (!isList(reply)) return false;
          // If a replica is listed by its former and its current address, the current entry has to win in the map.
          const peers = replicaPeers(reply).toSorted((a, b) => Number(isFormer(b.host)) - Number(isFormer(a.host)));
          seen.replicas = new Map(peers.map(({ host, flags }) => [canonical(host), flags.join(',')]));
          seen.replicasAt = askedAt;
          if (isOwn && seen.view) seen.view = { ...seen.view, hasLinkedReplica: peers.some(({ linkUp }) => linkUp) };
          return true;
        },
      },
      claim: {
        commands: () => [['CLIENT', 'LIST', 'TYPE', 'normal']],
        take: (reply, at) => {
          seen.claim = { isHeld: hasRestartClaim(String(reply)), at };
          return true;
        },
      },
      ...(isOwn && { cpu: { commands: () => [['INFO', 'cpu']], take: (reply) => this.recordCpu(reply) } }),
    };
  }

  /**
   * Applies the `SENTINEL DEBUG` timings. A Sentinel does not persist them, so they are sent on every new connection.
   */
  private setDebug(): void {
    const { settings, plan, passwords, log } = this.context;
    const { sentinelDebug } = settings;
    this.links.get(plan.nearest)?.ask(['SENTINEL', 'DEBUG', ...sentinelDebug], (outcome) => {
      if (outcome.kind !== 'error') return;
      log(errorEvent(`SENTINEL DEBUG ${sentinelDebug.join(' ')} was refused: ${passwords.redacted(outcome.message)}`));
    });
  }

  private recordCpu(reply: Reply): boolean | 'same' {
    const info = parseInfo(typeof reply === 'string' ? reply : '');
    const seconds = Number(info.get('used_cpu_sys')) + Number(info.get('used_cpu_user'));
    if (!Number.isFinite(seconds)) return false;
    const { clock } = this.context;
    const realAt = clock.realNow();
    const before = this.cpuBefore;
    this.cpuBefore = { realAt, ms: seconds * 1000 };
    // Less CPU time than before means that the Sentinel has restarted.
    if (before && this.cpuBefore.ms >= before.ms && realAt > before.realAt) {
      this.cpu = { at: clock.now(), percent: ((this.cpuBefore.ms - before.ms) / (realAt - before.realAt)) * 100 };
    }
    return this.cpu !== undefined && this.cpu.percent < BUSY_LOOP_CPU_PERCENT ? 'same' : true;
  }
}

/**
 * Whether a Sentinel's reply to `CLIENT LIST` shows that its agent is about to restart it. Any client could use that
 * name, so only connections of the users `agent` and `default` count.
 */
export function hasRestartClaim(clientList: string): boolean {
  return clientsIn(clientList).some(
    ({ field }) => field('name') === RESTART_CLAIM && ['agent', 'default'].includes(field('user')),
  );
}

/** Returns the settings for a connection to the Sentinel at `host`. */
export function sentinelLink({ settings, passwords, endpointOf, clock }: AgentContext, host: string): LinkProps {
  const keys = agentCredentials(passwords);
  return { host, port: settings.sentinelPort, keys, endpointOf, now: () => clock.now() };
}

import { join } from 'node:path';
import { CONFIRM_CHANNEL } from '../../../contract/agent-keys.js';
import type { ServerInfo } from '../../../contract/agent-status.js';
import { keysIn, parseInfo, serverInfo } from '../../../redis/info.js';
import { isList, type Reply } from '../../../redis/outcome.js';
import { replicaPeers, reportedAddress, viewOf } from '../../../redis/sentinel.js';
import type { AgentContext } from '../agent-context.js';
import { readText } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { agentCredentials } from '../credentials/accounts.js';
import { BUSY_LOOP_CPU_PERCENT } from '../health/decide/hang.js';
import { isEquivalentInfo, isEquivalentView } from '../loop/decide/steady-state.js';
import type {
  ConfirmationResult,
  ConnectionPurpose,
  MutableSentinelState,
  MutableServerState,
  PeerConnection,
  PeerConnectionEvents,
  Transport,
} from '../loop/drive/transport.js';
import type { MemberNames } from '../peers/dns.js';
import { errorEvent } from '../state/events.js';
import type { MemberAddress, ObservedState, PodConfig } from '../state/observed-state.js';
import { isWritingFirstAof } from '../storage/append-only.js';
import { certificateIdIn } from '../tls/tls-store.js';
import { type Link, type LinkProps, RespConnection, type RespQuery } from './link.js';

export class SocketTransport implements Transport<RespQuery> {
  readonly servers: ServerConnections;
  readonly sentinels: SentinelConnections;

  constructor(private readonly context: AgentContext) {
    this.servers = new ServerConnections(context);
    this.sentinels = new SentinelConnections(context);
  }

  toServer(
    address: MemberAddress,
    purpose: ConnectionPurpose,
    events: PeerConnectionEvents,
  ): PeerConnection<RespQuery> {
    return this.servers.connection(address, purpose, events);
  }

  toSentinel(address: MemberAddress, events: PeerConnectionEvents): PeerConnection<RespQuery> {
    return this.sentinels.connection(address, events);
  }

  serverQueries(address: MemberAddress, seen: MutableServerState) {
    const { plan, memberNames, settings } = this.context;
    const isOwn = plan.hasServer && address === plan.me;
    return serverQueries(seen, memberNames, isOwn ? settings : undefined);
  }

  confirmQuery(confirmed: (round: ConfirmationResult) => boolean): RespQuery {
    return confirmQuery(this.context.plan, confirmed);
  }

  sentinelQueries(address: MemberAddress, seen: MutableSentinelState) {
    return this.sentinels.queries(address, seen);
  }
}

/** The timeout of each `WAIT`. A healthy replica acknowledges within one or two milliseconds. */
const WAIT_TIMEOUT_MS = 100;

export class ServerConnections {
  private readonly links = new Map<MemberAddress, Link>();

  constructor(private readonly context: AgentContext) {}

  connection(address: MemberAddress, purpose: ConnectionPurpose, events: PeerConnectionEvents): RespConnection {
    const { settings } = this.context;
    const host = purpose === 'peer' ? address : settings.local;
    const connection = new RespConnection(serverLink(this.context, host, purpose), events);
    if (purpose !== 'confirm') this.links.set(address, connection.link);
    return connection;
  }

  link(address: MemberAddress): Link | undefined {
    return this.links.get(address);
  }
}

/**
 * The settings for a named connection to a server. The connection is exempt from client eviction (`maxmemory-clients`).
 */
export function serverLink(
  { settings, passwords, endpointOf, clock }: AgentContext,
  host: string,
  name: string,
): LinkProps {
  const setup = [
    ['CLIENT', 'NO-EVICT', 'ON'],
    ['CLIENT', 'SETNAME', `agent-${name}`],
  ];
  const keys = agentCredentials(settings, passwords);
  return { host, port: settings.redisPort, keys, endpointOf, now: () => clock.now(), setup };
}

export function serverQueries(
  seen: MutableServerState,
  { canonical }: MemberNames,
  /** The pod's settings, if the server is the local one. */
  local?: AgentSettings,
): { readonly info: RespQuery } {
  const peerSections = () => (seen.info?.role === 'master' ? ['stats'] : []);
  return {
    info: {
      commands: () => [['INFO', 'replication', 'persistence', ...(local ? ['keyspace'] : peerSections())]],
      take: (reply, askedAt) => {
        const parsed = typeof reply === 'string' ? serverInfo(reply) : undefined;
        if (!parsed) return false;
        const replicas = parsed.replicas.map((one) => ({ ...one, address: canonical(one.address) }));
        const fullSyncs = /\nsync_full:(\d+)/.exec(String(reply))?.[1];
        const received = local && /\nslave_read_repl_offset:(\d+)/.exec(String(reply))?.[1];
        const info = {
          ...parsed,
          master: canonical(parsed.master),
          replicas,
          ...(received && { receivedOffset: Number(received) }),
          ...(fullSyncs && { fullSyncs: Number(fullSyncs) }),
          ...(local && { ...diskState(String(reply), local), keys: keysIn(String(reply)) }),
        };
        const isSame = isEquivalentInfo(info, seen.info);
        seen.info = info;
        seen.infoAt = askedAt;
        return isSame ? 'same' : true;
      },
    },
  };
}

function diskState(
  info: string,
  { persistent, snapshots, dataDir }: AgentSettings,
): Pick<ServerInfo, 'isOnDisk' | 'hasStoppedAof' | 'hasRewriteFailed'> {
  if (!persistent || snapshots) return { isOnDisk: true };
  const hasStoppedAof = info.includes('\naof_enabled:0');
  // A scheduled rewrite has no file yet that would show whether it follows a full sync.
  const isPending =
    info.includes('\naof_rewrite_scheduled:1') ||
    (info.includes('\naof_rewrite_in_progress:1') && isWritingFirstAof(dataDir));
  const hasRewriteFailed = info.includes('\naof_last_bgrewrite_status:err') || undefined;
  return { isOnDisk: !hasStoppedAof && !isPending, hasStoppedAof, hasRewriteFailed };
}

function confirmQuery({ minReplicas }: PodConfig, confirmed: (round: ConfirmationResult) => boolean): RespQuery {
  return {
    // `WAIT` only waits for the last command that this connection replicated, so without a new one, old
    // acknowledgements would count. `PUBLISH` is replicated but changes no data.
    noReplyCommand: ['PUBLISH', CONFIRM_CHANNEL, '?'],
    commands: () => [['WAIT', String(minReplicas), String(WAIT_TIMEOUT_MS)]],
    take: (reply, askedAt) => {
      if (typeof reply !== 'number') return false;
      return confirmed({ askedAt, replicas: reply }) ? 'same' : true;
    },
  };
}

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
    const { settings, tlsStore } = this.context;
    const isOwn = this.isOwn(address);
    const props = {
      ...sentinelLink(this.context, isOwn ? settings.local : address),
      setup: tlsStore && isOwn ? () => announceCertificate(settings.dataDir) : undefined,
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
          const { master, configEpoch, failoverState, heardMs, downAfterMs } = viewOf(reply);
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
      ...(isOwn && { cpu: { commands: () => [['INFO', 'cpu']], take: (reply) => this.recordCpu(reply) } }),
    };
  }

  /**
   * Applies the `SENTINEL DEBUG` timings. A Sentinel does not persist them, so they are sent on every new connection.
   */
  private setDebug(): void {
    const { settings, plan, sentinelPasswords, log } = this.context;
    const { sentinelDebug } = settings;
    this.links.get(plan.nearest)?.ask(['SENTINEL', 'DEBUG', ...sentinelDebug], (outcome) => {
      if (outcome.kind !== 'error') return;
      log(
        errorEvent(
          `SENTINEL DEBUG ${sentinelDebug.join(' ')} was refused: ${sentinelPasswords.redacted(outcome.message)}`,
        ),
      );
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
 * Returns the ID of the certificate that this pod's Sentinel was started with. A Sentinel cannot load another
 * certificate while it runs.
 */
export function runningCertificate(dataDir: string): string | undefined {
  const text = readText(join(dataDir, 'sentinel', 'sentinel.conf')) ?? '';
  return certificateIdIn(/^tls-cert-file .*$/m.exec(text)?.[0] ?? '');
}

/**
 * Extracts the ID of a Sentinel's certificate from that Sentinel's `CLIENT LIST` reply. The agent in the Sentinel's pod
 * publishes the ID in the name of its own connection. Any client could set such a name, so only connections of the
 * users `agent` and `default` are trusted.
 */
export function announcedCertificate(clientList: string): string | undefined {
  const own = clientList.split('\n').filter((connection) => / user=(agent|default) /.test(connection));
  return / name=agent-tls\.([0-9a-f]{16}) /.exec(own.join('\n'))?.[1];
}

/**
 * Puts the ID of the Sentinel's certificate in the connection name, where other agents can read it with `CLIENT LIST`.
 */
function announceCertificate(dataDir: string): string[][] {
  const id = runningCertificate(dataDir);
  return id === undefined ? [] : [['CLIENT', 'SETNAME', `agent-tls.${id}`]];
}

/** Returns the settings for a connection to the Sentinel at `host`. */
export function sentinelLink(
  { settings, sentinelPasswords, endpointOf, clock }: AgentContext,
  host: string,
): LinkProps {
  const keys = agentCredentials(settings, sentinelPasswords);
  return { host, port: settings.sentinelPort, keys, endpointOf, now: () => clock.now() };
}

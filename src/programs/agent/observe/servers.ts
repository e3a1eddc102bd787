import { CONFIRM_CHANNEL } from '../../../contract/agent-keys.js';
import type { ServerInfo } from '../../../contract/agent-status.js';
import { keysIn, serverInfo } from '../../../redis/info.js';
import type { AgentContext } from '../agent-context.js';
import { agentCredentials } from '../auth/accounts.js';
import type { AgentSettings } from '../config/agent-settings.js';
import type { MemberAddress, PodConfig } from '../decide/observed-state.js';
import { isEquivalentInfo } from '../decide/steady-state.js';
import type { MemberNames } from '../discovery/member-names.js';
import type { PeerConnectionEvents } from '../drive/peer-connection.js';
import type { MutableServerState } from '../drive/peer-state.js';
import type { ConfirmationResult, ConnectionPurpose } from '../drive/transport.js';
import { isWritingFirstAof } from './append-only.js';
import type { Link, LinkProps } from './link.js';
import { RespConnection, type RespQuery } from './resp-connection.js';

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
  return {
    info: {
      commands: () => [['INFO', 'replication', 'persistence', ...(local ? ['keyspace'] : [])]],
      take: (reply, askedAt) => {
        const parsed = typeof reply === 'string' ? serverInfo(reply) : undefined;
        if (!parsed) return false;
        const replicas = parsed.replicas.map((one) => ({ ...one, address: canonical(one.address) }));
        const info = {
          ...parsed,
          master: canonical(parsed.master),
          replicas,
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
): Pick<ServerInfo, 'isOnDisk' | 'hasStoppedAof'> {
  if (!persistent || snapshots) return { isOnDisk: true };
  const hasStoppedAof = info.includes('\naof_enabled:0');
  // A scheduled rewrite has no file yet that would show whether it follows a full sync.
  const isPending =
    info.includes('\naof_rewrite_scheduled:1') ||
    (info.includes('\naof_rewrite_in_progress:1') && isWritingFirstAof(dataDir));
  return { isOnDisk: !hasStoppedAof && !isPending, hasStoppedAof };
}

export function confirmQuery({ minReplicas }: PodConfig, confirmed: (round: ConfirmationResult) => boolean): RespQuery {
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

import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { ServerInfo } from '../../../contract/agent-status.js';
import { keysIn, serverInfo } from '../../../redis/info.js';
import type { AgentContext } from '../agent-context.js';
import { readText } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import type { MemberNames } from '../config/member-names.js';
import { agentCredentials } from '../secrets/accounts.js';
import { isEquivalentInfo } from '../state/equivalence.js';
import type { MemberAddress } from '../state/observed-state.js';
import { isWritingFirstAof } from '../storage/append-only.js';
import type { ConnectionPurpose, MutableServerState, PeerConnectionEvents } from './drive/transport.js';
import type { Link, LinkProps } from './link.js';
import { RespConnection, type RespQuery } from './resp-connection.js';

export class ServerConnections {
  private readonly links = new Map<MemberAddress, Link>();

  constructor(private readonly context: AgentContext) {}

  connection(address: MemberAddress, purpose: ConnectionPurpose, events: PeerConnectionEvents): RespConnection {
    const { settings } = this.context;
    const host = purpose === 'peer' ? address : settings.local;
    const connection = new RespConnection(serverLink(this.context, host, purpose), events);
    this.links.set(address, connection.link);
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
  const keys = agentCredentials(passwords);
  return { host, port: settings.serverPort, keys, endpointOf, now: () => clock.now(), setup };
}

export function serverQueries(
  seen: MutableServerState,
  { canonical }: MemberNames,
  /** The pod's settings, if the server is the local one. */
  local?: AgentSettings,
): { readonly info: RespQuery } {
  // The engine changes only with a restart, after which the server is a replica without a link.
  const mayHaveRestarted = () => seen.contact !== 'answered' || (seen.info?.role !== 'master' && !seen.info?.linkUp);
  const localSections = () => ['keyspace', 'stats', ...(mayHaveRestarted() ? ['server', 'modules'] : [])];
  const renames = local && renamedCommands(local);
  return {
    info: {
      commands: () => [['INFO', 'replication', 'persistence', ...(local ? localSections() : ['stats'])]],
      take: (reply, askedAt) => {
        const parsed = typeof reply === 'string' ? serverInfo(reply) : undefined;
        if (!parsed) return false;
        const replicas = parsed.replicas.map((one) => ({ ...one, address: canonical(one.address) }));
        const fullSyncs = !local && /\nsync_full:(\d+)/.exec(String(reply))?.[1];
        const received = local && /\nslave_read_repl_offset:(\d+)/.exec(String(reply))?.[1];
        const secondOffset = local && /\nsecond_repl_offset:(\d+)/.exec(String(reply))?.[1];
        const rejections = /\nunexpected_error_replies:(\d+)/.exec(String(reply))?.[1];
        const info = {
          ...parsed,
          master: canonical(parsed.master),
          replicas,
          ...(received && { receivedOffset: Number(received) }),
          ...(local && { fileWrites: fileWritesIn(String(reply)) }),
          ...(rejections && { rejections: Number(rejections) }),
          ...(local && { engine: engineIn(String(reply), renames) ?? seen.info?.engine }),
          ...(secondOffset && { previousEnd: Number(secondOffset) - 1 }),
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

/** Returns a text that is equal for servers that execute the same commands, or undefined if `info` lacks the sections. */
function engineIn(info: string, renames: string | undefined): string | undefined {
  if (!info.includes('# Server')) return undefined;
  const parts = info.match(/^((redis|valkey)_version:\S+|module:name=[^,]+,ver=\d+)/gm) ?? [];
  return [...parts.sort(), ...(renames ? [renames] : [])].join(' ');
}

/** Returns a hash of the `rename-command` directives, if there are any. The new names are secrets. */
function renamedCommands({ configDir }: AgentSettings): string | undefined {
  const lines = readText(join(configDir, 'redis.conf'))?.match(/^rename-command .*$/gm);
  return lines ? `renames:${createHash('sha256').update(lines.sort().join()).digest('hex').slice(0, 8)}` : undefined;
}

function fileWritesIn(info: string): number {
  const [rewrites, saves] = [/\naof_rewrites:(\d+)/.exec(info)?.[1], /\nrdb_saves:(\d+)/.exec(info)?.[1]];
  return Number(rewrites ?? 0) + Number(saves ?? 0) - Number(info.includes('\nrdb_bgsave_in_progress:1'));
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

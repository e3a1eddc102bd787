import { CONFIRM_CHANNEL } from '../../../contract/agent-keys.js';
import { serverInfo } from '../../../redis/info.js';
import { isList } from '../../../redis/outcome.js';
import type { AgentContext } from '../agent-context.js';
import { agentKeys } from '../auth/accounts.js';
import type { Address, ClientsDisconnected, Plan } from '../decide/known.js';
import { saysTheSame } from '../decide/news.js';
import type { LineEvents } from '../drive/line.js';
import type { ServerState } from '../drive/seen.js';
import type { Confirmed, Purpose } from '../drive/wire.js';
import { parsePosition } from '../render/redis-conf.js';
import type { MemberNames } from '../tls/member-names.js';
import { clientsDisconnected } from './clients-disconnected.js';
import type { Link, LinkProps } from './link.js';
import { type Question, RespLine } from './resp-line.js';

/** Where a candidate's position is, for all to read; it means nothing without Redis Cluster. */
export const POSITION_SETTING = 'cluster-announce-hostname';
/** How long WAIT waits, ms: a healthy replica confirms within a millisecond or two. */
const CONFIRM_MS = 100;

/** The connections to the servers. */
export class Servers {
  /** Whom the own one has disconnected. */
  disconnected?: ClientsDisconnected;
  private readonly links = new Map<Address, Link>();

  constructor(private readonly context: AgentContext) {}

  line(address: Address, purpose: Purpose, events: LineEvents): RespLine {
    const { settings } = this.context;
    const host = purpose === 'peer' ? address : settings.local;
    const line = new RespLine(serverLink(this.context, host, purpose), events);
    if (purpose !== 'confirm') this.links.set(address, line.link);
    return line;
  }

  /** For orders. */
  link(address: Address): Link | undefined {
    return this.links.get(address);
  }

  /** To the own one: whom it has disconnected. No decision depends on it. */
  clientsQuestion(): Question {
    return {
      commands: () => [['INFO', 'stats']],
      take: (reply) => {
        this.disconnected = clientsDisconnected(String(reply), this.context.clock.now(), this.disconnected);
        return 'same';
      },
    };
  }
}

/**
 * The agent's connections are few and must stay: `maxmemory-clients` is not to evict them. Their name is for a person who
 * looks at CLIENT LIST.
 */
export function serverLink({ settings, passwords, reach, clock }: AgentContext, host: string, name: string): LinkProps {
  const setup = [
    ['CLIENT', 'NO-EVICT', 'ON'],
    ['CLIENT', 'SETNAME', `agent-${name}`],
  ];
  const keys = agentKeys(settings, passwords);
  return { host, port: settings.redisPort, keys, reach, now: () => clock.now(), setup };
}

export function serverQuestions(
  seen: ServerState,
  { canonical }: MemberNames,
): Readonly<Record<'info' | 'position', Question>> {
  return {
    info: {
      commands: () => [['INFO', 'replication', 'persistence']],
      take: (reply, askedAt) => {
        const told = typeof reply === 'string' ? serverInfo(reply) : undefined;
        if (!told) return false;
        const replicas = told.replicas.map((one) => ({ ...one, address: canonical(one.address) }));
        const info = { ...told, master: canonical(told.master), replicas };
        const isSame = saysTheSame(info, seen.info);
        seen.info = info;
        seen.infoAt = askedAt;
        return isSame ? 'same' : true;
      },
    },
    position: {
      commands: () => [['CONFIG', 'GET', POSITION_SETTING]],
      take: (reply, askedAt) => {
        if (!isList(reply)) return false;
        seen.position = parsePosition(String(reply[1] ?? ''));
        seen.positionAt = askedAt;
        return true;
      },
    },
  };
}

export function confirmQuestion({ minReplicas }: Plan, confirmed: (round: Confirmed) => boolean): Question {
  return {
    // WAIT waits for the last thing that this very connection has sent on to the replicas, so it sends them a message first,
    // which changes no data; with anything less the answers of long ago count.
    unanswered: ['PUBLISH', CONFIRM_CHANNEL, '?'],
    commands: () => [['WAIT', String(minReplicas), String(CONFIRM_MS)]],
    take: (reply, askedAt) => {
      if (typeof reply !== 'number') return false;
      return confirmed({ askedAt, replicas: reply }) ? 'same' : true;
    },
  };
}

import type { Reply } from '../../../redis/outcome.js';
import type { AgentContext } from '../agent-context.js';
import type { MemberAddress } from '../state/observed-state.js';
import type {
  ConnectionPurpose,
  MutableSentinelState,
  MutableServerState,
  PeerConnection,
  PeerConnectionEvents,
  Transport,
} from './drive/transport.js';
import type { Link } from './link.js';
import type { RespQuery } from './resp-connection.js';
import { SentinelConnections } from './sentinel-connections.js';
import { ServerConnections, serverQueries } from './server-connections.js';

export class SocketTransport implements Transport<RespQuery> {
  readonly servers: ServerConnections;
  readonly sentinels: SentinelConnections;

  constructor(private readonly context: AgentContext) {
    this.servers = new ServerConnections(context);
    this.sentinels = new SentinelConnections(context);
  }

  /** The open connection to the pod's own server. It also works if the server accepts no new ones. */
  get localServer(): Link | undefined {
    const link = this.servers.link(this.context.plan.me);
    return link?.connectedSince === undefined ? undefined : link;
  }

  /** Sends `SENTINEL SUBCOMMAND MASTER_NAME` to the nearest Sentinel. Returns null if that fails. */
  async askSentinel(subcommand: 'MASTER' | 'REPLICAS' | 'SENTINELS'): Promise<Reply> {
    const { plan, settings } = this.context;
    return (await this.sentinels.link(plan.nearest)?.replyTo(['SENTINEL', subcommand, settings.masterName])) ?? null;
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

  sentinelQueries(address: MemberAddress, seen: MutableSentinelState) {
    return this.sentinels.queries(address, seen);
  }
}

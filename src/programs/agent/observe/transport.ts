import type { AgentContext } from '../agent-context.js';
import type { MemberAddress } from '../decide/observed-state.js';
import type { PeerConnection, PeerConnectionEvents } from '../drive/peer-connection.js';
import type { MutableSentinelState, MutableServerState } from '../drive/peer-state.js';
import type { ConfirmationResult, ConnectionPurpose, Transport } from '../drive/transport.js';
import type { RespQuery } from './resp-connection.js';
import { SentinelConnections } from './sentinels.js';
import { confirmQuery, ServerConnections, serverQueries } from './servers.js';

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

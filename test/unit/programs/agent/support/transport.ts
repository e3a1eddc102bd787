import type {
  ConnectionPurpose,
  MutableSentinelState,
  MutableServerState,
  PeerConnectionEvents,
  Transport,
} from '../../../../../src/programs/agent/connections/drive/transport.js';
import { isEquivalentInfo, isEquivalentView } from '../../../../../src/programs/agent/state/equivalence.js';
import type { MemberAddress } from '../../../../../src/programs/agent/state/observed-state.js';
import { type Query, WorldConnection } from './connection.js';
import type { World } from './world.js';

/** A `Transport` that takes its replies from a scripted `World` instead of sockets. */
export class WorldTransport implements Transport<Query> {
  private readonly lines: WorldConnection[] = [];

  constructor(private readonly world: World) {}

  /** The time of the next event on any connection. */
  get dueAt(): number {
    return this.lines.reduce((at, line) => Math.min(at, line.dueAt), Infinity);
  }

  /** Processes all events that are due. */
  deliver(): void {
    for (const line of this.lines) while (line.dueAt <= this.world.now) line.deliver();
  }

  toServer(address: MemberAddress, _purpose: ConnectionPurpose, events: PeerConnectionEvents): WorldConnection {
    return this.connect(address, events);
  }

  toSentinel(address: MemberAddress, events: PeerConnectionEvents): WorldConnection {
    return this.connect(address, events);
  }

  serverQueries(address: MemberAddress, seen: MutableServerState) {
    const { world } = this;
    return {
      info: this.query('info', (infoAt) => {
        const info = world.infoOf(address);
        const isSame = info !== undefined && isEquivalentInfo(info, seen.info);
        Object.assign(seen, { info, infoAt });
        return isSame ? 'same' : 'answered';
      }),
    };
  }

  sentinelQueries(address: MemberAddress, seen: MutableSentinelState) {
    const { world } = this;
    return {
      view: this.query('view', (viewAt) => {
        const view = world.viewOf(address);
        const isSame = view !== undefined && isEquivalentView(view, seen.view);
        Object.assign(seen, { view, viewAt });
        return isSame ? 'same' : 'answered';
      }),
      claim: this.query('claim', (at) => {
        seen.claim = { isHeld: world.claims.has(address), at };
        return 'answered';
      }),
      replicas: this.query('replicas', (replicasAt) => {
        Object.assign(seen, { replicas: world.flagsOf(address), replicasAt });
        return 'answered';
      }),
    };
  }

  private query(kind: string, answer: Query['answer']): Query {
    return { kind, takes: () => this.world.latency, answer };
  }

  private connect(address: MemberAddress, events: PeerConnectionEvents): WorldConnection {
    const line = new WorldConnection(this.world, address, events);
    this.lines.push(line);
    return line;
  }
}

import type { PeerReply, RelayHost, ReplicationView } from './host.js';

/** `away` means that a peer may be serving another master: it is silent, or replicates another stream. */
type PeerState = 'here' | 'down' | 'away';

/**
 * Asks the peers of a stalled master whether it has been replaced, or may have been. The answer decides only when the
 * relay gives up, and where it looks for a new master.
 */
export class PeerWatch {
  private readonly asked = new Set<string>();
  private states = new Map<string, PeerState>();

  constructor(private readonly host: Pick<RelayHost, 'askPeer'>) {}

  /** Sends a request to each peer that has none outstanding. */
  ask(
    peers: readonly string[],
    tenure: ReplicationView,
    onNewMaster: (peer: string, view: ReplicationView) => void,
  ): void {
    const { states } = this;
    for (const peer of peers) {
      if (this.asked.has(peer)) continue;
      this.asked.add(peer);
      this.host.askPeer(peer, (reply) => {
        this.asked.delete(peer);
        states.set(peer, stateOf(reply, tenure));
        if (typeof reply === 'object' && reply.role === 'master' && reply.replicationId !== tenure.replicationId)
          onNewMaster(peer, reply);
      });
    }
  }

  /** Forgets the replies to all earlier requests. */
  reset(): void {
    if (this.states.size > 0 || this.asked.size > 0) this.states = new Map();
  }

  /** Whether the peers in these states are a majority of the servers, and so could have elected another master. */
  haveMajority(peers: readonly string[], ...states: readonly PeerState[]): boolean {
    const count = peers.filter((peer) => states.includes(this.states.get(peer) ?? 'here')).length;
    return 2 * count > peers.length + 1;
  }
}

function stateOf(reply: PeerReply, { replicationId }: ReplicationView): PeerState {
  if (reply === 'down') return 'down';
  if (typeof reply === 'string') return 'away';
  return reply.linkUp && reply.replicationId !== replicationId ? 'away' : 'here';
}

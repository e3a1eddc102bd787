import type { AgentReport } from '../../programs/agent/decide/observed-state.js';
import { HEARTBEAT_MS, MASTER_HEARTBEAT_MS } from '../../programs/agent/decide/reports.js';
import type { AgentProcess, AgentWorld } from './agent-process.js';
import { once } from './events.js';
import { REPORTS } from './network.js';
import type { SimulatedPod } from './pod.js';

// These times match src/programs/agent/observe/peer-network.ts.
const RECONNECT_MS = 200;
const CONNECT_TIMEOUT_MS = 1000;
const SILENCE_TIMEOUT_MS = 4000;

interface PeerAgent extends AgentProcess {
  readonly world: AgentWorld<PeerAgent>;
  readonly peerNetwork: SimulatedPeerNetwork;
}

interface PeerSession {
  readonly peer: PeerAgent;
  /** The time at which the connection was opened. It identifies the connection at both ends. */
  readonly since: number;
  silentMs: number;
}

/** One agent's connections to the other agents. */
export class SimulatedPeerNetwork {
  private readonly sessions = new Map<number, PeerSession>();
  private report?: AgentReport;

  constructor(private readonly agent: PeerAgent) {
    for (const pod of agent.world.pods) if (this.dials(pod)) this.dial(pod);
    this.scheduleHeartbeat();
  }

  publish(report: AgentReport): void {
    this.report = report;
    for (const session of this.sessions.values()) this.send(session);
  }

  /** Closes all connections, as the kernel does when the agent exits. */
  closeAll(): void {
    for (const session of this.sessions.values()) this.close(session);
  }

  private dials({ server, host }: SimulatedPod): boolean {
    return server !== undefined && host < this.agent.host;
  }

  private scheduleHeartbeat(): void {
    const { holdsReplies, detectNodeLoss } = this.agent.plan;
    const intervalMs = this.report?.isLeading && holdsReplies && detectNodeLoss ? MASTER_HEARTBEAT_MS : HEARTBEAT_MS;
    this.agent.timeout(intervalMs, () => {
      for (const session of this.sessions.values()) {
        session.silentMs += intervalMs;
        if (session.silentMs > SILENCE_TIMEOUT_MS) this.close(session);
        else this.send(session);
      }
      this.scheduleHeartbeat();
    });
  }

  private dial(pod: SimulatedPod<PeerAgent>): void {
    const { agent } = this;
    const finish = once((peer?: PeerAgent) => {
      if (!peer) return agent.timeout(RECONNECT_MS, () => this.dial(pod));
      const since = agent.world.events.now;
      peer.take(() => peer.peerNetwork.open(agent, since));
      this.open(peer, since);
    });
    agent.timeout(CONNECT_TIMEOUT_MS, finish);
    agent.world.network.connect(agent.host, pod.host, () => agent.take(() => finish(pod.agent)));
  }

  private open(peer: PeerAgent, since: number): void {
    const session = { peer, since, silentMs: 0 };
    this.sessions.set(peer.host, session);
    this.send(session);
  }

  private send(session: PeerSession): void {
    const { report } = this;
    const { used, accepted } = this.agent.pod.active.passwords;
    this.deliver(session, (network, remote) => {
      const valid = network.agent.pod.active.passwords;
      const isSigned = [used, accepted].some(
        (one) => one !== undefined && (one === valid.used || one === valid.accepted),
      );
      if (!isSigned) return network.close(remote);
      remote.silentMs = 0;
      if (report) network.agent.driver.reportReceived(report);
    });
  }

  private close(session: PeerSession): void {
    const { host } = session.peer;
    const pod = this.agent.world.pods[host] as SimulatedPod<PeerAgent>;
    this.sessions.delete(host);
    this.deliver(session, (network, remote) => network.close(remote));
    if (pod.server) this.agent.driver.agentDisconnected(host);
    if (this.dials(pod)) this.agent.timeout(RECONNECT_MS, () => this.dial(pod));
  }

  private deliver(session: PeerSession, run: (network: SimulatedPeerNetwork, remote: PeerSession) => void): void {
    const { peer, since } = session;
    const { world, host } = this.agent;
    const arrive = () => {
      const remote = peer.peerNetwork.sessions.get(host);
      if (remote?.since === since) run(peer.peerNetwork, remote);
    };
    world.network.send(host, peer.host, () => peer.take(arrive), since, REPORTS);
  }
}

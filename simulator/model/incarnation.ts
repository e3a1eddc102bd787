import type { IncarnationRecord, IncarnationStatus } from '../../src/contract/receiving.js';
import type { IncarnationHost } from '../../src/programs/agent/receiving/drive/incarnation.js';
import type { MemberAddress } from '../../src/programs/agent/state/observed-state.js';
import type { AgentProcess } from './agent-process.js';
import type { SimulationEnvironment } from './environment.js';
import { once } from './events.js';
import type { SimulatedPod } from './pod.js';

/** How long an agent holds another agent's long poll before it replies anyway. It matches the real agent. */
const LONG_POLL_MS = 2000;
const PEER_TIMEOUT_MS = 3000;

type ServingAgent = AgentProcess & { readonly incarnation?: SimulatedIncarnation };

interface AgentRequest<Reply> {
  readonly from: number;
  readonly to: SimulatedPod<ServingAgent>;
  readonly timeoutMs: number;
  /** Runs in the agent that receives the request. */
  handle(agent: ServingAgent, reply: (reply?: Reply) => void): void;
  /** Called exactly once. `reply` is undefined if the request failed or timed out. */
  done(reply?: Reply): void;
}

/**
 * Simulates an HTTP request to an agent. A request that a partition delays is still executed, even if the client has
 * given up by then.
 */
export function requestAgent<Reply>({ events, network }: SimulationEnvironment, request: AgentRequest<Reply>): void {
  const { from, to } = request;
  const finish = once(request.done);
  events.after(request.timeoutMs, finish);
  const since = events.now;
  const reply = (value?: Reply) => network.send(to.host, from, () => finish(value), since);
  network.connect(from, to.host, () => {
    const { agent } = to;
    if (agent?.driver.incarnation?.status) agent.take(() => request.handle(agent, reply));
    else reply();
  });
}

/**
 * Simulates how an agent stores its `IncarnationRecord` (the ID and state of the topology's data) on disk, and how it
 * fetches the other agents' records by long polling.
 */
export class SimulatedIncarnation implements IncarnationHost {
  readonly imports = { mayReceive: true };
  readonly stored?: IncarnationRecord;
  private readonly longPolls = new Set<(isExpired: boolean) => void>();
  private writtenAt = 0;

  constructor(private readonly agent: AgentProcess) {
    this.stored = agent.pod.volume.incarnation;
  }

  randomId(): string {
    return this.agent.world.random.below(2 ** 32).toString(16);
  }

  save(record: IncarnationRecord, done: (isSaved: boolean) => void): void {
    const { world, pod } = this.agent;
    const { now } = world.events;
    // The file and its directory are synced one after the other.
    this.writtenAt = Math.max(now, this.writtenAt) + 2 * (world.disks[pod.host]?.fsync() ?? 0);
    this.agent.later(this.writtenAt - now, () => {
      pod.volume.incarnation = record;
      done(true);
    });
  }

  fetch(member: MemberAddress, after: string | undefined, done: (status?: IncarnationStatus) => void): void {
    const { agent } = this;
    requestAgent<IncarnationStatus>(agent.world, {
      from: agent.host,
      to: agent.world.pods.find(({ plan }) => plan.me === member) as SimulatedPod<ServingAgent>,
      timeoutMs: PEER_TIMEOUT_MS,
      handle: (peer, reply) => peer.incarnation?.serve(after, reply),
      done: (status) => agent.take(() => done(status)),
    });
  }

  /** Replies to each pending long poll whose sender has not yet seen this agent's current status. */
  notify(): void {
    for (const poll of this.longPolls) poll(false);
  }

  private serve(after: string | undefined, reply: (status?: IncarnationStatus) => void): void {
    const poll = (isExpired: boolean) => {
      const status = this.agent.driver.incarnation?.status;
      if ((isExpired || status?.nonce !== after) && this.longPolls.delete(poll)) reply(status);
    };
    this.longPolls.add(poll);
    this.agent.later(LONG_POLL_MS, () => poll(true));
    poll(false);
  }
}

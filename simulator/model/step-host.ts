import type { AgentEvent } from '../../src/programs/agent/state/events.js';
import { type AgentProcess, FILE_SIGNAL_DELAY_MS } from './agent-process.js';
import type { SimulatedConnection } from './connection.js';

/**
 * The base class of the simulated I/O for an agent's periodic tasks: rotating passwords, renewing certificates and
 * clearing stale Sentinel votes.
 */
export abstract class StepHost {
  constructor(protected readonly agent: AgentProcess) {}

  get plan() {
    return this.agent.plan;
  }

  get sentinelRuns(): boolean {
    return this.agent.pod.sentinelContainer.state === 'running';
  }

  now(): number {
    return this.agent.now();
  }

  log(event: AgentEvent): void {
    this.agent.log(event);
  }

  killSentinel(): void {
    const { agent } = this;
    const { sentinel } = agent.pod;
    if (sentinel === undefined) return;
    agent.world.checks.restarts(sentinel);
    agent.later(FILE_SIGNAL_DELAY_MS, () => sentinel.end());
  }

  protected get ownSentinel(): SimulatedConnection {
    return this.agent.sentinelConnection(this.plan.nearest);
  }
}

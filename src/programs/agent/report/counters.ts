import type { EventName } from '../../../contract/agent-events.js';
import type { AgentEvent } from '../state/events.js';

/**
 * A server that has not replied for this long is counted as unresponsive. Shorter delays are normal on a busy node or a
 * slow disk.
 */
const UNRESPONSIVE_MS = 500;

/**
 * The log events that count as a failover. Either this agent promoted a replica, or it announced a promotion that a
 * Sentinel or another agent had made. Switchovers do not count.
 */
const FAILOVERS: readonly EventName[] = ['failover-completed', 'promotion-announced'];

export class Counters {
  readonly decisions = new Map<EventName, number>();
  /** How often this pod's server has left a command unanswered for at least `UNRESPONSIVE_MS`. */
  silences = 0;
  longestSilenceMs = 0;
  failovers = 0;
  /** The reason for the last failover, and its Unix time in milliseconds. */
  lastFailover?: { readonly at: number; readonly reason: string };
  /**
   * The time at which this agent first saw its server as master, in Unix milliseconds. Undefined if it is not master
   * now.
   */
  masterSince?: number;
  private counted = false;

  count({ name, fields }: AgentEvent): void {
    if (FAILOVERS.includes(name)) {
      this.failovers++;
      this.lastFailover = { at: Date.now(), reason: `${fields.reason ?? name}` };
    }
    this.decisions.set(name, (this.decisions.get(name) ?? 0) + 1);
  }

  silence(pendingSince: number | undefined, now: number): void {
    const ms = pendingSince === undefined ? 0 : now - pendingSince;
    if (ms < UNRESPONSIVE_MS) {
      this.counted = false;
      return;
    }
    if (!this.counted) this.silences++;
    this.counted = true;
    this.longestSilenceMs = Math.max(this.longestSilenceMs, ms);
  }

  role(role: 'master' | 'replica' | undefined): void {
    if (role !== 'master') this.masterSince = undefined;
    else this.masterSince ??= Date.now();
  }
}

import type { EventName } from '../../../contract/agent-events.js';
import type { AgentEvent } from '../events.js';

/** Silences shorter than that are a busy node's or a slow disk's everyday, ms. */
const SILENCE_MS = 500;

/** What tells of a failover: by an agent, or by a Sentinel whose promotion was told to all. A hand-over is none. */
const FAILOVERS: readonly EventName[] = ['switched', 'proclaimed'];

/** What is counted for /metrics. */
export class Counters {
  readonly decisions = new Map<EventName, number>();
  /** How often the own server did not answer for half a second, and the longest time, ms. */
  silences = 0;
  longestSilenceMs = 0;
  failovers = 0;
  /** When, in ms since 1970. */
  lastFailover?: { readonly at: number; readonly reason: string };
  /** Since when the own server was seen to be master, ms since 1970. */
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
    if (ms < SILENCE_MS) {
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

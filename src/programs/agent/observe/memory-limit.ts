import { join } from 'node:path';
import type { MemoryLimitStatus } from '../../../contract/agent-status.js';
import type { AgentContext } from '../agent-context.js';
import { Rhythm } from '../drive/rhythm.js';
import { event } from '../events.js';
import { readText } from '../files.js';
import type { Container } from './container.js';

const LOOK_MS = 60_000;
/** A cgroup counts whole pages, of so many bytes at the most. */
const PAGE = 65_536;

/**
 * The memory that the server's container may take, as its cgroup reports it, against what the topology was made for. An
 * autoscaler may lower it while the server runs; `maxmemory` stays as it is, and the next fork is the end of the server.
 */
export class MemoryLimit {
  /** Undefined: not told (gVisor, cgroup v1), or without a limit. */
  status?: MemoryLimitStatus;
  private isLow = false;
  private readonly looks = new Rhythm(LOOK_MS);

  constructor(
    private readonly context: AgentContext,
    private readonly planned: number,
    private readonly redis: Container,
  ) {}

  /** @returns when to look at it again */
  tick(now: number): number {
    if (this.looks.isUp(now)) this.look();
    return this.looks.due;
  }

  /** Reads what was answered to the question before, and asks again. */
  private look(): void {
    const { settings, say } = this.context;
    const text = readText(join(settings.runDir, 'redis.limit')) ?? '';
    const { planned } = this;
    const limit = Number(text);
    const isLowered = limit <= planned - PAGE;
    this.status = /^\d+\n$/.test(text) ? { limit, planned, isLowered } : undefined;
    const isLow = this.status?.isLowered === true;
    if (isLow && !this.isLow) say(event('memory-limit-lowered', { limitBytes: limit, plannedBytes: planned }));
    this.isLow = isLow;
    const token = this.redis.runs;
    if (token === undefined) return;
    try {
      this.redis.order('limit', token);
    } catch {
      // Nobody depends on the answer, and it is asked for again in a minute.
    }
  }
}

import { lstat, readdir, statfs } from 'node:fs/promises';
import { request } from 'node:http';
import { join } from 'node:path';
import type { MemoryLimitStatus } from '../../../contract/agent-status.js';
import { MAX_CLOCK_OFFSET_MS } from '../../../contract/conditions.js';
import { GATEWAY_HEARTBEAT_PATH, GATEWAY_SILENCE_MS } from '../../../contract/relay.js';
import type { Address } from '../../../redis/endpoint.js';
import { parseInfo } from '../../../redis/info.js';
import type { AgentContext } from '../agent-context.js';
import { readText } from '../common/files.js';
import type { EngineContainer } from '../engine/container.js';
import type { ServerConnections } from '../engine/transport.js';
import { nextDue, Periodic } from '../loop/drive/periodic.js';
import { event } from '../state/events.js';
import type { MemberAddress } from '../state/observed-state.js';
import { KEPT_COPY } from '../storage/kept-copies.js';

const SKEW_CHECK_INTERVAL_MS = 60_000;
/** The interval between clock comparisons until the first one has succeeded. */
const FIRST_CHECK_INTERVAL_MS = 5000;
/** Measurements with a longer round trip are discarded. The error of a measurement is at most half its round trip. */
const MAX_ROUND_TRIP_MS = 500;

/**
 * Compares the servers' clocks once a minute, and logs any skew. A promoted replica expires keys by its own node's
 * clock, so it deletes them too early if that clock is ahead, and too late if it is behind.
 */
export class ClockSkewMonitor {
  /**
   * How far this server's clock is ahead of the median, in milliseconds. Negative if it is behind, and undefined if
   * unknown.
   */
  aheadMs?: number;
  private isSkewed = false;
  private dueAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly context: AgentContext,
    private readonly servers: ServerConnections,
  ) {}

  /** Compares the clocks if a check is due, and returns the time of the next check. */
  tick(now: number): number {
    if (now >= this.dueAt) {
      this.dueAt = nextDue(now, this.aheadMs === undefined ? FIRST_CHECK_INTERVAL_MS : SKEW_CHECK_INTERVAL_MS);
      void this.compare();
    }
    return this.dueAt;
  }

  private async compare(): Promise<void> {
    const { plan, log } = this.context;
    const [own, ...others] = await Promise.all(
      [plan.me, ...plan.servers.filter((address) => address !== plan.me)].map((address) => this.query(address)),
    );
    this.aheadMs = skewFromMedian(own, others);
    const hasSkew = Math.abs(this.aheadMs ?? 0) >= MAX_CLOCK_OFFSET_MS;
    if (hasSkew !== this.isSkewed)
      log(hasSkew ? event('clock-skewed', { aheadMs: Math.round(this.aheadMs ?? 0) }) : event('clock-in-sync'));
    this.isSkewed = hasSkew;
  }

  /** Measures how far a server's clock is ahead of the agent's, in milliseconds. */
  private async query(address: MemberAddress): Promise<number | undefined> {
    const asked = Date.now();
    const reply = await this.servers.link(address)?.replyTo(['INFO', 'server']);
    const answered = Date.now();
    const time = Number(parseInfo(typeof reply === 'string' ? reply : '').get('server_time_usec')) / 1000;
    const isExact = answered >= asked && answered - asked <= MAX_ROUND_TRIP_MS;
    return isExact && Number.isFinite(time) ? time - (asked + answered) / 2 : undefined;
  }
}

/**
 * Returns the difference between `own` and the median of all clocks, including `own`. With an even number of clocks
 * there are two middle values, and the one further from `own` is used.
 */
export function skewFromMedian(own: number | undefined, others: readonly (number | undefined)[]): number | undefined {
  const measured = others.filter((one) => one !== undefined);
  if (own === undefined || measured.length === 0) return undefined;
  const all = [own, ...measured].sort((one, other) => one - other);
  const [low = own, high = own] = [all[(all.length - 1) >> 1], all[all.length >> 1]];
  return Math.abs(own - low) > Math.abs(own - high) ? own - low : own - high;
}

const LIMIT_CHECK_INTERVAL_MS = 60_000;
/** The largest page size. The kernel rounds a memory limit down to whole pages. */
const MAX_PAGE_BYTES = 65_536;

/**
 * Detects when the server container's actual (cgroup) memory limit is lower than the configured one. An autoscaler can
 * lower the limit while the server runs. `maxmemory` stays the same, so the next fork can get the server OOM-killed.
 */
export class MemoryLimitMonitor {
  /**
   * The container's actual and configured memory limits. Undefined if the container has no limit, or if the limit
   * cannot be read (gVisor, cgroup v1).
   */
  status?: MemoryLimitStatus;
  private readonly schedule = new Periodic(LIMIT_CHECK_INTERVAL_MS);

  constructor(
    private readonly context: AgentContext,
    private readonly planned: number,
    private readonly redis: EngineContainer,
  ) {}

  /** Checks the limit if a check is due, and returns the time of the next check. */
  tick(now: number): number {
    if (this.schedule.startIfDue(now)) this.check();
    return this.schedule.due;
  }

  /** Reads the memory limit that the server's container last reported, and asks the container to report it again. */
  private check(): void {
    const { settings, log } = this.context;
    const text = readText(join(settings.runDir, 'redis.limit')) ?? '';
    const { planned } = this;
    const limit = Number(text);
    const wasLowered = this.status?.isLowered;
    const isLowered = limit <= planned - MAX_PAGE_BYTES;
    this.status = /^\d+\n$/.test(text) ? { limit, planned, isLowered } : undefined;
    if (this.status?.isLowered && !wasLowered)
      log(event('memory-limit-lowered', { limitBytes: limit, plannedBytes: planned }));
    const token = this.redis.runningToken;
    if (token === undefined) return;
    try {
      this.redis.order('limit', token);
    } catch {
      // Nothing depends on the report, and it is requested again in a minute.
    }
  }
}

/** Matches the data files that the engine's own image loads from the root of the volume. This server does not. */
const MISPLACED_FILE = /\.(rdb|aof)$|^appendonlydir$/;

/** The disk usage of a volume, in bytes. */
export interface DiskUsage {
  readonly size: number;
  /** The number of bytes that an unprivileged process can still use. */
  readonly available: number;
  /** The copies of replaced or damaged data. */
  readonly kept: { readonly names: readonly string[]; readonly bytes: number };
  /** The names of the data files in the root of the volume. */
  readonly misplaced: readonly string[];
}

/** Measures a volume's disk usage. At most one measurement runs at a time, because a volume can hang. */
export class DiskUsageGauge {
  /** The result of the last measurement. Undefined if there is none yet, or if it failed. */
  last?: DiskUsage;
  private measuring?: Promise<void>;

  constructor(private readonly folder: string) {}

  refresh(): Promise<void> {
    this.measuring ??= this.measure();
    return this.measuring;
  }

  private async measure(): Promise<void> {
    const usage = await statfs(this.folder).catch(() => undefined);
    const kept = await keptCopies(join(this.folder, 'redis'));
    const misplaced = (await readdir(this.folder).catch(() => [])).filter((name) => MISPLACED_FILE.test(name));
    this.last = usage && { size: usage.bsize * usage.blocks, available: usage.bsize * usage.bavail, kept, misplaced };
    this.measuring = undefined;
  }
}

export async function keptCopies(folder: string): Promise<DiskUsage['kept']> {
  const names = (await readdir(folder).catch(() => [])).filter((name) => KEPT_COPY.test(name)).sort();
  return { names, bytes: await sizeOf(folder, names) };
}

/** Returns the total size of these files and folders, in bytes. */
export async function sizeOf(folder: string, names: readonly string[]): Promise<number> {
  let bytes = 0;
  for (const name of names) {
    const path = join(folder, name);
    // A user may delete a copy at any time.
    const entry = await lstat(path).catch(() => undefined);
    bytes += entry?.isDirectory() ? await sizeOf(path, await readdir(path).catch(() => [])) : (entry?.size ?? 0);
  }
  return bytes;
}

const RECONNECT_MS = 250;
/**
 * How long a gateway may take to start after the agent. Until then, it is assumed to be about to serve, so a dead
 * gateway stops writes for this long after a restart of the agent.
 */
const STARTUP_MS = 3000;

/** Monitors the pod's gateway through one open HTTP response, on which the gateway sends a heartbeat every second. */
export class GatewayMonitor {
  /** The time from which the gateway counts as down unless a heartbeat arrives, on the agent's clock. */
  downAt: number;

  constructor(
    private readonly context: Pick<AgentContext, 'clock' | 'changed'>,
    private readonly address: Address,
  ) {
    this.downAt = context.clock.now() + STARTUP_MS;
    this.connect();
  }

  private connect(): void {
    request({ ...this.address, path: GATEWAY_HEARTBEAT_PATH, method: 'POST', agent: false }, (response) => {
      response.on('data', () => this.expireIn(GATEWAY_SILENCE_MS)).once('close', () => this.expireIn(0));
    })
      .on('error', () => {})
      .once('close', () => setTimeout(() => this.connect(), RECONNECT_MS).unref())
      .end();
  }

  private expireIn(ms: number): void {
    const now = this.context.clock.now();
    const wasDown = now >= this.downAt;
    this.downAt = now + ms;
    if (wasDown || ms === 0) this.context.changed();
  }
}

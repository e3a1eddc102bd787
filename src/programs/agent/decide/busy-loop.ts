import { event } from '../common/events.js';
import type { ObservedState } from './observed-state.js';
import type { Step } from './orders.js';

/** The longest interval between CPU samples. */
const MAX_SAMPLE_INTERVAL_MS = 8000;
/** A busy loop begins when a pod returns, so samples become rare after this many normal ones with all pods present. */
const CALM_SAMPLES = 20;
/** A Sentinel may be in a busy loop if it uses at least this percentage of one CPU core. About 2% is normal. */
export const BUSY_LOOP_CPU_PERCENT = 25;

export interface BusyLoopMemory {
  /** Whether the Sentinel's previous CPU sample was high enough to suggest a busy loop. */
  readonly isBusy?: boolean;
  /** The number of normal samples since the last high one, and since another server's agent was last missing. */
  readonly normalSamples?: number;
  readonly everyMs: number;
  readonly seenAt: number;
}

/**
 * Detects a Sentinel in a busy loop by its CPU usage, and resets its connections.
 *
 * The cause is a socket error that Sentinel never reads, so its event loop spins and uses a whole core. While a pod is
 * down, connection attempts to its Service get an ICMP error, which Linux queues on the socket. If the pod returns
 * before the attempt times out, the socket connects but keeps reporting that error. This was seen after most pod
 * replacements on Linux 6.18, with Redis 8.0.2 and Valkey 8.1.1.
 *
 * A reset takes about 100 ms, far less than down-after. The sampling interval doubles after each reset, in case the
 * Sentinel is busy for another reason. One busy sample is ignored, because a starting Sentinel is briefly busy too.
 *
 * | CPU usage | Action |
 * |---|---|
 * | Below 25% | Sample again in 1 s, or in 8 s once no server's pod has been missing for 20 samples |
 * | At least 25% in one sample | Wait for the next sample |
 * | At least 25% in consecutive samples | Reconnect the Sentinel, and double the sampling interval, up to 8 s |
 */
export function decideBusyLoop(observed: ObservedState, before: BusyLoopMemory): Step<BusyLoopMemory> {
  const { sentinelCpu: cpu, plan, agents } = observed;
  const isPodMissing = agents.size + Number(plan.hasServer) < plan.servers.length;
  const memory = isPodMissing ? { ...before, normalSamples: 0 } : before;
  const { normalSamples = 0 } = memory;
  const needs = { cpu: normalSamples < CALM_SAMPLES ? memory.everyMs : MAX_SAMPLE_INTERVAL_MS };
  if (!plan.hasSentinel || observed.sentinel.state !== 'running')
    return { memory, orders: [], needs: {}, why: 'no Sentinel is running' };
  if (!cpu || cpu.at <= memory.seenAt) return { memory, orders: [], needs, why: 'no new CPU sample' };
  if (cpu.percent < BUSY_LOOP_CPU_PERCENT) {
    return {
      memory: { everyMs: CPU_SAMPLE_INTERVAL_MS, seenAt: cpu.at, normalSamples: normalSamples + 1 },
      orders: [],
      needs,
      why: 'CPU usage is normal',
    };
  }
  if (!memory.isBusy) {
    return {
      memory: { everyMs: memory.everyMs, isBusy: true, seenAt: cpu.at },
      orders: [],
      needs,
      why: 'CPU usage is high; the Sentinel may be in a busy loop',
    };
  }
  const everyMs = Math.min(MAX_SAMPLE_INTERVAL_MS, memory.everyMs * 2);
  return {
    memory: { everyMs, seenAt: cpu.at, isBusy: true },
    orders: [{ do: 'reconnect-sentinel' }],
    needs: { cpu: everyMs },
    why: 'the Sentinel is in a busy loop',
    log: [event('sentinel-reconnects', { reason: 'busy-loop', cpuPercent: Math.round(cpu.percent) })],
  };
}

export const CPU_SAMPLE_INTERVAL_MS = 1000;

import type { EventFields } from '../../../../contract/agent-events.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, PROCESS_ORDER_RETRY_MS, type Step } from '../../state/orders.js';
import { hasDiscardedData } from '../../state/position.js';
import { activeOverride } from '../../state/reports.js';
import { BUSY_LOOP_CPU_PERCENT, isBusyWithScript, localServer, runningInfo } from '../../state/views.js';

/** A server or Sentinel that does not reply for this long is killed. This takes the place of a liveness probe. */
export const HANG_TIMEOUT_MS = 60_000;
/** A script is killed after this time. The limit is below `repl-timeout` (20 s), after which replication would break. */
const SCRIPT_KILL_AFTER_MS = 10_000;
/** How often the decisions run while the local server's reply is pending. */
const PENDING_CHECK_MS = 50;

export interface HangMemory {
  readonly killedAt?: number;
  readonly scriptKilledAt?: number;
}

/** The facts that `decideHang` needs from the other decisions. */
export interface HangInput {
  readonly own?: AgentReport;
  /** Whether the server started without its AOF, and has not synced yet. */
  readonly isUnloaded?: boolean;
  /** Whether the file that such a server skipped no longer has its data. */
  readonly hasLostFile?: boolean;
  /** Whether the preStop hook has returned, so that the server may be saving a snapshot. */
  readonly isStopping?: boolean;
  /** Whether the master's agent has chosen this replica for a full sync, because it has skipped commands. */
  readonly needsRepair?: boolean;
}

/**
 * Kills the local server if it has stopped replying or cannot recover by itself. No other decision does.
 *
 * The agent measures how long a request on an established connection has had no reply, excluding the agent's own
 * stalls. Any reply ends the wait, even if a slow disk or a busy node has delayed it.
 *
 * | Condition | Action |
 * |---|---|
 * | The volume's record is lost, so the server's position is unknown | Kill the server |
 * | `recover` has staged salvaged files or a kept copy | Kill the server, so that it loads them |
 * | A sealed replica has emptied its memory for a full sync that failed | Kill the server, so that it loads its file again |
 * | An election has chosen a server that started without its AOF | Kill the server, so that it loads its file |
 * | A client has enabled the AOF of such a server, which empties the file | Kill the server, so that its position is read again |
 * | A client has made the replica writable, and its master is up | Kill the server, so that a full sync replaces its data |
 * | The master's agent has ordered the repair of this replica | The same |
 * | A script or function has run for 10 s | Kill the script, which the server refuses if the script has written |
 * | `durable`: a master has run a script for 13 s | Kill the server. Nothing from the script has been replicated |
 * | The server is not running, refuses connections, or replies | None |
 * | Any server has not replied for 60 s, or a stopping server for the grace period if that is longer | Kill the server |
 *
 * If the whole pod hangs, the agent hangs too and cannot kill the server.
 */
export function decideHang(
  observed: ObservedState,
  memory: HangMemory,
  seenAsMaster: boolean,
  input: HangInput = {},
): Step<HangMemory> {
  const { plan, now } = observed;
  const seen = localServer(observed);
  if (observed.server.state !== 'running' || !seen || seen.contact === 'refused') {
    return idle(memory, 'the server is not listening');
  }
  const reason = whyUseless(observed, seenAsMaster, input);
  if (reason !== undefined) return kill(observed, memory, { reason });
  if (
    now - (observed.busySince ?? now) >= SCRIPT_KILL_AFTER_MS &&
    now - (memory.scriptKilledAt ?? -Infinity) >= PROCESS_ORDER_RETRY_MS
  ) {
    return { ...idle({ ...memory, scriptKilledAt: now }, 'killing the script'), orders: [{ do: 'kill-script' }] };
  }
  if (seen.pendingSince === undefined) return idle(memory, 'the server replies');
  const silentMs = now - seen.pendingSince;
  const limitMs = Math.max(HANG_TIMEOUT_MS, input.isStopping ? plan.grace : 0);
  if (silentMs < limitMs) return { ...idle(memory, "waiting for the server's reply"), again: PENDING_CHECK_MS };
  return kill(observed, memory, { silentMs: Math.round(silentMs), limitMs, reason: 'unresponsive' });
}

/** Returns the reason to kill a server before its reply has timed out, if there is one. */
function whyUseless(
  observed: ObservedState,
  seenAsMaster: boolean,
  { own, isUnloaded, hasLostFile, needsRepair }: HangInput,
): string | undefined {
  const { plan, server, busySince, divergedRun } = observed;
  if (own?.server === 'recovering') return 'record-lost';
  if (activeOverride(observed)?.isStaged) return 'recovering-from-a-copy';
  if (hasLostFile) return 'file-overwritten';
  if (isUnloaded) return own?.isPreparing ? 'elected-without-its-file' : undefined;
  if (hasDiscardedData(observed) && runningInfo(observed)?.master === plan.me) return 'full-sync-failed';
  if (divergedRun && divergedRun === server.run && runningInfo(observed)?.linkUp) return 'replica-was-writable';
  if (needsRepair) return 'commands-skipped';
  const isMasterBusy = plan.isDurable && seenAsMaster && busySince !== undefined;
  return isMasterBusy && !isBusyWithScript(observed) ? 'script-timeout' : undefined;
}

function kill({ now }: ObservedState, memory: HangMemory, fields: EventFields): Step<HangMemory> {
  if (memory.killedAt !== undefined && now - memory.killedAt < PROCESS_ORDER_RETRY_MS) {
    return { ...idle(memory, 'the server was killed'), again: 200 };
  }
  return {
    ...idle({ killedAt: now }, 'killing the server'),
    orders: [{ do: 'end-server' }],
    log: [event('server-killed', fields)],
  };
}

/** The longest interval between CPU samples. */
const MAX_SAMPLE_INTERVAL_MS = 8000;
/** A busy loop begins when a pod returns, so samples become rare after this many normal ones with all pods present. */
const CALM_SAMPLES = 20;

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
  if (!plan.hasSentinel || observed.sentinel.state !== 'running') return idle(memory, 'no Sentinel is running');
  if (!cpu || cpu.at <= memory.seenAt) return idle(memory, 'no new CPU sample', needs);
  if (cpu.percent < BUSY_LOOP_CPU_PERCENT) {
    const calm = { everyMs: CPU_SAMPLE_INTERVAL_MS, seenAt: cpu.at, normalSamples: normalSamples + 1 };
    return idle(calm, 'CPU usage is normal', needs);
  }
  if (!memory.isBusy) {
    const suspected = { everyMs: memory.everyMs, isBusy: true, seenAt: cpu.at };
    return idle(suspected, 'CPU usage is high; the Sentinel may be in a busy loop', needs);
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

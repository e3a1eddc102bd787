import { setTimeout as sleep } from 'node:timers/promises';
import { AGENT_STATUS_VERSION } from '../../../contract/agent-status.js';
import { conditionsOf, type PodFacts } from '../../../contract/conditions.js';
import type { Agent } from '../agent.js';
import type { Clock } from '../common/clock.js';
import { serversWithoutAgent, whyNoFailover } from '../election/decide/failover-readiness.js';
import { awaitsElection } from '../loop/decide/agent.js';
import type { Memory } from '../loop/decide/memory.js';
import { lagLimit } from '../replication/decide/lag.js';
import type { WaitTracker } from '../report/log.js';
import type { Requirements } from '../requirements/requirements.js';
import type { ObservedState, ServerInfo } from '../state/observed-state.js';
import { isWritable } from '../state/reports.js';
import { runningInfo } from '../state/views.js';
import type { DiskUsageGauge } from '../storage/disk-usage.js';
import type { DualModeListener } from '../tls/dual-mode-listener.js';
import { metrics, startupMetrics } from './metrics.js';
import { whyNotReady } from './readiness.js';
import type { AgentEndpoints } from './server.js';

/** The liveness probe fails if the decision loop, which normally runs every second, has not run for this long. */
const LIVENESS_TIMEOUT_MS = 30_000;

/**
 * While TLS is being turned on or off, clients connect through a listener in the agent. This is the readiness result
 * until that listener opens, a moment after the server, the Sentinel or the agent starts.
 */
const LISTENER_CLOSED = { reason: 'the pod does not accept clients yet', certain: false };

/** The parts of the pod that exist before the agent has started. */
interface PodParts {
  readonly start: { readonly hasNames: boolean };
  readonly volume?: DiskUsageGauge;
  readonly requirements: Pick<Requirements, 'unmet' | 'isTestingSentinel'>;
  readonly listeners: readonly DualModeListener[];
  /** The value of `tls.transition`, while TLS is being turned on or off. */
  readonly transition?: string;
  readonly revision?: string;
}

/** Creates the agent's HTTP endpoints. `running` returns undefined until the agent has started. */
export function createEndpoints(
  clock: Clock,
  waiting: WaitTracker,
  { start, volume, requirements, listeners, transition, revision }: PodParts,
  running: () => Agent | undefined,
): AgentEndpoints {
  const startupReason = () => waiting.reasons.get('agent')?.reason ?? 'the agent is starting';
  return {
    livez() {
      const agent = running();
      const late = agent ? clock.realNow() - agent.decidedAt : 0;
      return late > LIVENESS_TIMEOUT_MS ? `no decision for ${Math.round(late / 1000)} s` : undefined;
    },
    startedz: () => (start.hasNames ? undefined : startupReason()),
    readyz(of) {
      const agent = running();
      if (!agent) return { reason: startupReason(), certain: false };
      const reason = whyNotReady(of, agent.observed, agent.memory, clock.now());
      // A read-only topology runs no Sentinel, so that listener stays closed.
      if (of === 'sentinel' && !isWritable(agent.observed)) return reason;
      const listener = listeners.find((one) => one.of === (of === 'sentinel' ? of : 'redis'));
      return reason ?? (listener?.isOpen === false ? LISTENER_CLOSED : undefined);
    },
    incarnation: () => running()?.incarnation,
    context: () => running()?.context,
    refresh: (timeoutMs) =>
      Promise.race([
        Promise.all([volume?.refresh(), running()?.tasks.workload?.refresh()]),
        sleep(timeoutMs, undefined, { ref: false }),
      ]),
    metrics() {
      const agent = running();
      const { unmet } = requirements;
      if (!agent) return startupMetrics({ unmet }, waiting.reasons, clock.realNow());
      const { observed, memory, decision, counters } = agent;
      const facts = { ...factsOf(agent, volume), unmet };
      return metrics({
        observed,
        memory,
        decision,
        counters,
        clock,
        facts,
        waiting: waiting.reasons,
        now: clock.now(),
      });
    },
    status() {
      const agent = running();
      const { unmet, isTestingSentinel } = requirements;
      if (!agent)
        return { version: AGENT_STATUS_VERSION, revision, conditions: conditionsOf({ unmet }), waiting: waiting.all() };
      const { observed, memory, decision } = agent;
      const { why, needs, waiting: server } = decision ?? {};
      const password = agent.tasks.passwordRotation.status.text;
      const facts = { ...factsOf(agent, volume), unmet };
      return {
        version: AGENT_STATUS_VERSION,
        revision,
        conditions: conditionsOf(facts),
        isTestingSentinel,
        workload: facts.workload,
        canTestConnections: true,
        now: clock.now(),
        incarnation: agent.incarnation?.driver.status,
        waiting: waiting.all(server),
        replicaLags: memory.lag.replicas.map(({ ordinal, lagMs }) => ({ ordinal, lagMs: Math.round(lagMs) })),
        isSwitchingOver: memory.switchover.current !== undefined,
        // The preStop hook withdraws its request before the server gets SIGTERM.
        isStopping: observed.stopRequestedAt !== undefined || memory.switchover.stopping !== undefined,
        switchovers: memory.switchover.results,
        electedWith: agent.electedWith,
        isCandidate: awaitsElection(memory),
        why: { ...Object.fromEntries(why ?? []), password, staleVotes: agent.tasks.staleEntries?.why },
        transition,
        ...(listeners.length > 0 && {
          listeners: Object.fromEntries(listeners.map((listener) => [listener.of, listener.status])),
        }),
        ...(agent.tasks.renewal && { certificate: agent.tasks.renewal.status }),
        passwords: agent.tasks.passwordStates,
        users: agent.tasks.userUpdates.status,
        settingChanges: facts.settingChanges,
        needs,
        known: {
          ...observed,
          servers: Object.fromEntries(observed.servers),
          sentinels: Object.fromEntries(observed.sentinels),
        },
        memory,
      };
    },
  };
}

const GATEWAY_DOWN = { reason: 'GatewayDown', message: 'the gateway, through which clients connect, is down.' };

function factsOf(agent: Agent, volume: DiskUsageGauge | undefined): PodFacts {
  const { observed, memory, clock, tasks } = agent;
  const info = runningInfo(observed);
  const { step } = memory.clockStep;
  const { health, pending } = memory.disk;
  const refusal = tasks.workload?.refusal ?? (observed.isGatewayDown ? GATEWAY_DOWN : undefined);
  const { minReplicas } = observed.plan;
  const refusedAt = agent.gateway?.refusedAt;
  return {
    master:
      info?.role === 'master'
        ? { replicasInSync: countAcknowledging(observed, info), minReplicas, refusal }
        : undefined,
    replication: info?.role === 'master' ? replicationFacts(observed, memory) : undefined,
    workload: info && tasks.workload?.history.status(clock.now()),
    gatewayRefusedSecondsAgo: refusedAt === undefined ? undefined : (clock.now() - refusedAt) / 1000,
    volume: volume?.last,
    certificate: tasks.renewal?.status,
    disk: { ...health, stalledSeconds: pending && (clock.now() - pending.since) / 1000 },
    clockStep: step && { ms: step.ms, secondsAgo: (clock.now() - step.at) / 1000 },
    clockAheadMs: tasks.clockSkew?.aheadMs,
    memoryLimit: tasks.memoryLimit?.status,
    containerMemory: tasks.memoryLimit?.bytes,
    maxmemoryLoweredFrom: tasks.fragmentationGuard?.loweredFrom,
    settingChanges: tasks.settingsGuard.status,
    rejectedCommands:
      info?.role === 'replica' && memory.member.report?.skipped ? tasks.workload?.rejected.names : undefined,
    changedUsers: info && tasks.workload?.changedUsers,
    runtimeChanges: info && tasks.workload?.runtimeChanges,
  };
}

function replicationFacts(observed: ObservedState, { lag }: Memory): PodFacts['replication'] {
  return {
    lagging: lag.replicas.filter(({ isLagging }) => isLagging),
    limitMs: lagLimit(observed.plan),
    serversWithoutAgent: serversWithoutAgent(observed, lag),
    failoverObstacle: whyNoFailover(observed, lag),
  };
}

/** Returns the number of a master's replicas that count towards `min-replicas-to-write`. */
function countAcknowledging({ plan }: ObservedState, { replicas }: ServerInfo): number {
  return replicas.filter(({ online, lagMs }) => online && lagMs <= lagLimit(plan)).length;
}

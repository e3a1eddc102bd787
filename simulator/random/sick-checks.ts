// The checks for schedules with sick members. They use the simulation's actual state, never the agents' view of it.

import type { SimulatedPod } from '../model/pod.js';
import type { SimulatedServer } from '../model/server.js';
import type { World } from '../model/world.js';
import type { FaultSchedule } from './schedule.js';

/** How soon a healthy majority must acknowledge a write. */
const PROGRESS_WITHIN_MS = 10_000;
const SAMPLE_INTERVAL_MS = 100;

/**
 * Checks that writes resume while a fault lasts, if the healthy pods are a majority and include an electable server.
 * The deadline starts again with each new fault. It excludes the time that healthy servers need to copy or load data,
 * which depends on the size of that data.
 */
export function watchProgress(schedule: FaultSchedule): void {
  const { world } = schedule;
  let stalledMs = 0;
  let stopped: StoppedMaster | undefined;
  const sample = () => {
    stopped = stoppedMaster(world, stopped);
    world.events.after(SAMPLE_INTERVAL_MS, sample);
    const since = Math.max(world.ledger.lastAcknowledgedAt, schedule.lastFaultAt);
    const healthy = schedule.now - since > SAMPLE_INTERVAL_MS ? world.pods.filter((pod) => isHealthy(world, pod)) : [];
    const servers = healthy.flatMap(({ server }) => server ?? []);
    if (!isQuorum(world, healthy) || !servers.some((server) => isElectable(world, server, stopped))) stalledMs = 0;
    else if (!servers.some((server) => isMovingData(server, servers))) stalledMs += SAMPLE_INTERVAL_MS;
    if (stalledMs < PROGRESS_WITHIN_MS) return;
    const names = healthy.map(({ name }) => name).join(', ');
    world.violated(
      'a healthy majority makes no progress',
      `no write since ${Math.round(since)} ms, although the pods ${names} are healthy`,
    );
  };
  sample();
}

/** Whether a pod has no fault, and the kubelet has started all of its containers. */
function isHealthy({ checks }: World, pod: SimulatedPod): boolean {
  const { state, agent, server, sentinel, serverContainer, sentinelContainer } = pod;
  if (state !== 'running' || checks.isDisturbed(pod.host) || !agent || agent.stopped) return false;
  // A pod that has lost its volume may have forgotten a promise or a vote, so it cannot take part in an election yet.
  if ((server && !pod.volume.record) || (sentinel && !pod.volume.sentinel)) return false;
  return (!server || serverContainer.state !== 'absent') && (!sentinel || sentinelContainer.state !== 'absent');
}

function isQuorum({ engine, setting }: World, pods: readonly SimulatedPod[]): boolean {
  const servers = pods.filter(({ server }) => server).length;
  const sentinels = pods.filter(({ sentinel }) => sentinel).length;
  return 2 * servers >= setting.servers && servers > engine.minReplicas && sentinels >= engine.quorum;
}

function isMovingData({ alive, loading, file, link }: SimulatedServer, healthy: readonly SimulatedServer[]): boolean {
  return (
    alive && (loading || file.rewriting || (link.state === 'copying' && healthy.some((one) => one === link.master)))
  );
}

interface StoppedMaster {
  readonly tenure: number;
  readonly offset: number;
}

/** Returns the master whose pod has been deleted gracefully, until another tenure begins. */
function stoppedMaster(world: World, before: StoppedMaster | undefined): StoppedMaster | undefined {
  const master = world.newestMaster();
  if (!master || master.tenure < (before?.tenure ?? 0)) return before;
  const { tenure, offset, host } = master;
  return world.pods[host]?.state === 'deleting' && world.engine.fsync !== 'none' ? { tenure, offset } : undefined;
}

/** Whether a server has the writes that must survive: the confirmed ones, and all those before a planned stop. */
function isElectable({ setting, ledger }: World, server: SimulatedServer, stopped?: StoppedMaster): boolean {
  if (!server.alive || !server.hasSynced) return false;
  if (stopped && setting.profile !== 'durable' && server.offset < stopped.offset) return false;
  return !setting.policy.isDurable || ledger.missing(server.dataset).confirmed.length === 0;
}

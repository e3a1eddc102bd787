import type { SimulatedServer } from '../model/server.js';
import type { World } from '../model/world.js';
import type { Victims } from './victims.js';

/**
 * Describes the first reason why the topology is unhealthy, or returns an empty string. Lost pods are ignored, and so
 * are new volumes that rule 7 of the failover protocol keeps waiting for a lost pod. Both count once that pod is back.
 */
export function findHealthProblem(world: World, victims: Victims): string {
  const masters = world.servers.filter(
    (server) => server.alive && server.role === 'master' && !victims.lost.has(server.host),
  );
  if (masters.length !== 1) return `${masters.length} masters`;
  const master = masters[0] as SimulatedServer;
  for (const pod of world.pods) {
    const awaitsLostPod = world.setting.policy.strict && victims.lost.size > 0 && pod.server && !pod.volume.record;
    if (victims.lost.has(pod.host) || awaitsLostPod) continue;
    if (!victims.isHealthy(pod.host)) return `pod-${pod.name} is not healthy`;
    const { server, sentinel } = pod;
    if (server && server !== master && server.link.master !== master)
      return `${server.name} replicates from ${server.link.master?.name}`;
    if (server && pod.volume.incarnation?.id !== master.volume.incarnation?.id)
      return `pod-${pod.name} holds a different data set than the master (the IDs on their volumes differ)`;
    if (sentinel?.life === 0) return `${sentinel.name} has not started`;
    if (sentinel && sentinel.master.target !== master)
      return `${sentinel.name} reports ${sentinel.master.address} as master`;
    if (sentinel && sentinel.downAfter !== world.engine.downAfter)
      return `${sentinel.name} has down-after ${sentinel.downAfter}`;
    if (sentinel?.failoverInProgress) return `${sentinel.name} is in a failover`;
  }
  return '';
}

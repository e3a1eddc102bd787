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
    const awaitsLostPod = world.setting.policy.isDurable && victims.lost.size > 0 && pod.server && !pod.volume.record;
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

/**
 * Describes the first pod or process that still uses an outdated password or certificate, ignoring the hosts in `lost`.
 * Returns an empty string if there is none.
 */
export function findOutdatedCredentials(world: World, lost: ReadonlySet<number>): string {
  const { password, certificate } = world.secrets;
  for (const { name, host, server, sentinel, active } of world.pods) {
    if (lost.has(host)) continue;
    if (active.passwords.used !== password) return `pod-${name} uses ${active.passwords.used}`;
    for (const process of [server, sentinel]) {
      if (process === undefined) continue;
      if (process.passwords.used !== password) return `${process.name} uses ${process.passwords.used}`;
      // Sentinels are not restarted for a new certificate while a pod is missing.
      if (process === sentinel && lost.size > 0) continue;
      if (process.certificate.id !== certificate.id) return `${process.name} presents ${process.certificate.id}`;
    }
  }
  return '';
}

/** Returns the name of a Sentinel that still counts a stale "master down" vote, or an empty string. */
export function findStaleVotes(world: World, lost: ReadonlySet<number>): string {
  if (lost.size > 0) return '';
  const counting = world.sentinels.find(
    ({ master, others }) => !master.subjectivelyDown && others.some((one) => one.reportsDown),
  );
  return counting === undefined ? '' : counting.name;
}

import type { SimulatedPod } from '../../../simulator/model/pod.js';
import type { SimulatedTopology } from './simulated-topology.js';

export interface ScalingOptions {
  /** The time from a pod's exit until its replacement is created. @default 1000 */
  readonly awayMs?: number;
  /** Kubernetes 1.29 to 1.33 ignore `minReadySeconds`. @default 15_000 */
  readonly minReadyMs?: number;
  /** The longest time until a kubelet acts on a deletion. @default 1000 */
  readonly kubeletMs?: number;
}

const SYNC_MS = 50;

/**
 * Changes the number of servers like the controller of a StatefulSet with parallel pods. It adds or deletes the extra
 * pods at once, and replaces the others from the highest ordinal down, without waiting for the deleted pods.
 * @returns a function that reports whether the rollout is complete
 */
export function scale({ world }: SimulatedTopology, servers: number, options: ScalingOptions = {}): () => boolean {
  const { awayMs = 1000, minReadyMs = 15_000, kubeletMs = 1000 } = options;
  const { events, random } = world;
  const pods = world.pods.filter(({ server }) => server);
  const [kept, removed] = [pods.slice(0, servers), pods.slice(servers)];
  const deleted = new Set<SimulatedPod>();
  const goneAt = new Map<SimulatedPod, number>(kept.filter(isGone).map((pod) => [pod, -Infinity]));
  const notReadyAt = new Map<SimulatedPod, number>();
  const isUpdated = (pod: SimulatedPod) => pod.plan.servers.length === servers;
  const isAvailable = (pod: SimulatedPod) => isUpdated(pod) && events.now - (notReadyAt.get(pod) ?? 0) > minReadyMs;
  const isComplete = () => kept.every(isAvailable) && removed.every(isGone);
  const remove = (pod: SimulatedPod) => {
    if (deleted.has(pod)) return;
    deleted.add(pod);
    events.after(random.between(0, kubeletMs), () => pod.delete(() => {}));
  };
  // A switchover to a replaced pod is part of the rollout.
  for (const { host } of pods) world.checks.disturbed(host);
  const sync = () => {
    for (const pod of kept) {
      if (!isReady(pod)) notReadyAt.set(pod, events.now);
      if (!isGone(pod)) continue;
      const since = goneAt.get(pod) ?? events.now;
      goneAt.set(pod, since);
      if (events.now - since < awayMs) continue;
      goneAt.delete(pod);
      world.configure(pod, servers);
      pod.create();
    }
    for (const pod of removed) remove(pod);
    const next = kept.findLast((pod) => !isAvailable(pod));
    if (next && !isUpdated(next)) remove(next);
    if (!isComplete()) events.after(SYNC_MS, sync);
  };
  sync();
  return isComplete;
}

function isGone({ state }: SimulatedPod): boolean {
  return state === 'gone';
}

function isReady({ state, server, sentinel }: SimulatedPod): boolean {
  if (state !== 'running' || !server?.alive || server.loading || sentinel?.alive === false) return false;
  return server.role === 'master' || (server.link.state === 'up' && !server.file.rewriting);
}

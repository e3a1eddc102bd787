import { amountOf } from '../schema/quantities.js';
import { MIB } from '../schema/units.js';
import type { ContainerSpec, PodSpec } from './pod.js';
import { allContainers, mapContainers } from './pod-runtime.js';
import { EPHEMERAL_STORAGE } from './resources.js';

/** The space for one container's logs. The kubelet's default is five files of 10 MiB. */
const LOG_BYTES = 50 * MIB;

/**
 * Sets the CPU limit of each container that has none to `limit`, or to the container's CPU request if that is higher.
 */
export function withCpuLimit(pod: PodSpec, limit: string | undefined): PodSpec {
  if (limit === undefined) return pod;
  return mapContainers(pod, (container) => {
    const { requests, limits } = container.resources ?? {};
    const cpu = limits?.cpu ?? ((amountOf(requests?.cpu) ?? 0) > (amountOf(limit) ?? 0) ? requests?.cpu : limit);
    return { ...container, resources: { requests, limits: { ...limits, cpu: cpu ?? limit } } };
  });
}

/**
 * Adds an ephemeral storage request and limit to one container, so that the pod is not evicted for exceeding a default
 * limit from a LimitRange or GKE Autopilot.
 *
 * The amount covers the disk-backed `emptyDir` volumes and the logs of all containers, because the kubelet counts the
 * usage of the whole pod against it.
 */
export function withEphemeralStorage(pod: PodSpec): PodSpec {
  const onDisk = pod.volumes.filter(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory');
  const usesDisk = ({ volumeMounts = [] }: ContainerSpec) =>
    volumeMounts.some((mount) => onDisk.some(({ name }) => name === mount.name));
  const owner = pod.containers.find(usesDisk) ?? pod.initContainers?.find(usesDisk);
  if (!owner || owner.resources?.limits?.[EPHEMERAL_STORAGE] !== undefined) return pod;
  const volumeBytes = onDisk.reduce((sum, { emptyDir }) => sum + (amountOf(emptyDir?.sizeLimit) ?? 0), 0);
  const mebibytes = Math.ceil((volumeBytes + LOG_BYTES * allContainers(pod).length) / MIB);
  const storage = { [EPHEMERAL_STORAGE]: `${mebibytes}Mi` };
  const { requests, limits } = owner.resources ?? {};
  const resources = { requests: { ...requests, ...storage }, limits: { ...limits, ...storage } };
  return mapContainers(pod, (container) => (container === owner ? { ...container, resources } : container));
}

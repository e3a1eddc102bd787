import type { ContainerSpec, PodSpec, Probe } from './pod.js';

/**
 * Moves the port declarations of native sidecars to the pod's main container. Before Kubernetes 1.33, a Service's named
 * `targetPort` does not match a sidecar's port, so the Service would have no endpoints.
 * @see https://github.com/kubernetes/kubernetes/issues/128850
 */
export function withSidecarPorts(pod: PodSpec): PodSpec {
  const [main, ...others] = pod.containers;
  const ports = (pod.initContainers ?? []).flatMap((sidecar) => sidecar.ports ?? []);
  if (!main || ports.length === 0) return pod;
  return {
    ...pod,
    initContainers: pod.initContainers?.map(withoutPorts),
    containers: [{ ...main, ports: [...(main.ports ?? []), ...ports] }, ...others],
  };
}

/**
 * Removes a sidecar's ports, and replaces the port names in its probes with numbers. A probe can only refer by name to
 * a port of its own container.
 */
function withoutPorts({ ports = [], ...sidecar }: ContainerSpec): ContainerSpec {
  const numbered = (probe?: Probe) => {
    const port = ports.find(({ name }) => name === probe?.httpGet?.port)?.containerPort;
    return port === undefined ? probe : { ...probe, httpGet: { ...probe?.httpGet, port } };
  };
  return {
    ...sidecar,
    startupProbe: numbered(sidecar.startupProbe),
    livenessProbe: numbered(sidecar.livenessProbe),
    readinessProbe: numbered(sidecar.readinessProbe),
  };
}

import { CONFIG_DIR, DATA_DIR, RUN_DIR } from '../../contract/paths.js';
import { AGENT_PORT, REDIS_PORT } from '../../contract/ports.js';
import { container, memberMounts, variables } from '../kube/container.js';
import type { PartProps } from '../kube/objects.js';
import type { ContainerSpec } from '../kube/pod.js';
import type { PodSetProps } from '../kube/pod-set.js';
import type { ContainerResources } from '../kube/resources.js';
import type { ExporterContainerOptions } from '../metrics/exporter-container.js';
import type { AgentFacts } from './environment.js';

/** The props that the StatefulSets of servers and of separate Sentinels share. */
export interface MemberSetProps
  extends PartProps,
    Pick<PodSetProps, 'config' | 'secrets' | 'serviceAccount' | 'spread' | 'storage' | 'replicas'> {
  readonly images: Readonly<Record<'engine' | 'node', string>>;
  readonly resources: Readonly<Record<'redis' | 'sentinel' | 'agent' | 'gateway', ContainerResources>>;
  readonly facts: AgentFacts;
  /** The address for clients outside the cluster. @default - no external clients */
  readonly external?: { readonly host: string; readonly firstPort: number };
  /** The settings of the metrics exporter's container. @default - no exporter */
  readonly exporter?: ExporterContainerOptions;
}

/**
 * Returns the container of a server or Sentinel. scripts/launch.sh starts the process when the agent allows it. The
 * agent also writes the password into the configuration, so the container does not mount the password's Secret.
 *
 * The only probe is the readiness probe, which the agent answers. Instead of a liveness probe, the agent kills a server
 * that has not replied for a minute.
 *
 * A liveness or startup probe would kill healthy servers. Sent to the agent, it would fail while the agent is down.
 * Sent to the server, it would need the password, and would fail while a large file is loading.
 */
export function engineContainer(
  part: 'redis' | 'sentinel',
  { images, resources, facts }: MemberSetProps,
): ContainerSpec {
  const { engine, grace, tls } = facts;
  return container({
    name: part,
    image: images.engine,
    resources: resources[part],
    command: script('launch.sh', part),
    env: variables({ ENGINE: engine, RUN_DIR, DATA_DIR, GRACE: grace / 1000 }),
    // With TLS, the engine connects to host names and blocks while it resolves them, so it must not depend on DNS.
    volumeMounts: memberMounts(['config', 'data', 'run', ...(tls ? (['hosts'] as const) : [])]),
    ports: [part === 'redis' ? serverPort(facts) : { name: 'sentinel', containerPort: facts.sentinelPort }],
    readinessProbe: {
      httpGet: { path: `/readyz?of=${part}`, port: AGENT_PORT },
      periodSeconds: 5,
      timeoutSeconds: 5,
      failureThreshold: 3,
    },
    // A master switches over to a replica before it stops.
    ...(part === 'redis' && { lifecycle: { preStop: { exec: { command: script('switchover.sh') } } } }),
  });
}

/**
 * Returns the server's container port. The name `redis` always denotes the port that clients connect to. In the durable
 * profile, that port is on the gateway, so the server's own port is named `server`.
 */
function serverPort({ holdsReplies }: AgentFacts) {
  return { name: holdsReplies ? 'server' : 'redis', containerPort: REDIS_PORT };
}

/** Returns the command that runs a script. It uses the shell, because ConfigMap files are not executable. */
function script(name: 'launch.sh' | 'switchover.sh', ...args: string[]): string[] {
  return ['/bin/sh', `${CONFIG_DIR}/${name}`, ...args];
}

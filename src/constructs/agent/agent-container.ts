import { CONFIG_DIR } from '../../contract/paths.js';
import { AGENT_PORT, PEER_PORT, ROLE_PORT } from '../../contract/ports.js';
import { container, livenessProbe, memberMounts } from '../kube/container.js';
import type { ContainerSpec, Probe } from '../kube/pod.js';
import type { Listener } from '../network/exposure.js';
import type { MemberSetProps } from './engine-container.js';
import { type AuthFacts, agentEnvironment, exporterEnvironment, type PodProcesses } from './environment.js';

interface AgentRole {
  readonly parts: PodProcesses;
  /** Whether the agent writes the password file for an exporter in its pod. */
  readonly writesExporterPasswords: boolean;
}

/**
 * The agent's ports, and the peers that may connect to each.
 *
 * `AGENT_PORT` serves the HTTP API to other agents, proxies, metrics collectors, the verification Job, and `feeders`
 * (pods that copy data in or out).
 *
 * `ROLE_PORT` only reports the server's role. It exists so that the proxy sidecars in application pods need no access
 * to the HTTP API.
 */
export const AGENT_LISTENERS: readonly Listener[] = [
  { port: AGENT_PORT, audience: ['members', 'proxies', 'metrics', 'feeders', 'verification'] },
  { port: ROLE_PORT, audience: ['sidecars'] },
  { port: PEER_PORT, audience: ['members'] },
];

/**
 * V8's resource limits. The agent's heap is about 10 MiB. The heap limit turns a leak into a harmless restart of the
 * agent, long before the container runs out of memory. The agent needs only a 1 MiB young generation and one worker
 * thread, instead of the default 16 MiB and four.
 */
const V8 = ['--max-old-space-size=48', '--max-semi-space-size=1', '--v8-pool-size=1'] as const;

/**
 * Returns the agent's container. The agent decides when the server and Sentinel start, and in which role. It also
 * promotes servers, demotes them and pauses their writes, when that is safer or faster than relying on Sentinel.
 *
 * The agent is the first sidecar, so it starts first and stops last. While it is down, no server or Sentinel can start
 * in the pod, but those that are already running are not affected.
 */
export function agentContainer(
  { facts, images, resources }: MemberSetProps,
  { parts, writesExporterPasswords }: AgentRole,
): ContainerSpec {
  return container({
    name: 'agent',
    image: images.node,
    command: ['node', ...V8, `${CONFIG_DIR}/agent.cjs`],
    env: [...agentEnvironment(facts, parts), ...(writesExporterPasswords ? exporterEnvironment() : [])],
    resources: resources.agent,
    volumeMounts: memberMounts([
      'config',
      ...authVolumes(facts.auth),
      ...(facts.tls ? (['tls'] as const) : []),
      'data',
      'run',
      ...(writesExporterPasswords ? (['exporter'] as const) : []),
    ]),
    ports: [
      { name: 'agent', containerPort: AGENT_PORT },
      ...(parts === 'sentinel'
        ? []
        : [
            { name: 'role', containerPort: ROLE_PORT },
            { name: 'peer', containerPort: PEER_PORT },
          ]),
    ],
    ...(facts.tls && { startupProbe: STARTED }),
    livenessProbe: livenessProbe('agent'),
  });
}

/**
 * The agent's startup probe, used only if TLS is enabled. It delays the other containers until the agent has written
 * the /etc/hosts file that they mount. After ten minutes without success, the kubelet restarts the agent, which is
 * harmless.
 */
const STARTED: Probe = {
  httpGet: { path: '/startedz', port: 'agent' },
  periodSeconds: 1,
  timeoutSeconds: 5,
  failureThreshold: 600,
};

function authVolumes({
  servers,
  sentinels,
  users,
  hasBackupUser,
}: AuthFacts): ('auth' | 'sentinelAuth' | 'users' | 'kept')[] {
  return [
    ...(servers ? (['auth'] as const) : []),
    ...(sentinels === 'own' ? (['sentinelAuth'] as const) : []),
    ...(users || hasBackupUser ? (['users', 'kept'] as const) : []),
  ];
}

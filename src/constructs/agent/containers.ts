import { CONFIG_DIR, DATA_DIR, EXPORTER_PASSWORDS, RUN_DIR } from '../../contract/paths.js';
import {
  AGENT_PORT,
  EXPORTER_PORT,
  GATEWAY_PORT,
  MEMBER_REDIS_PORT,
  MEMBER_SENTINEL_PORT,
  PEER_PORT,
  REDIS_PORT,
  RELAY_READ_PORT,
  ROLE_PORT,
  SENTINEL_PORT,
} from '../../contract/ports.js';
import { type ContainerResources, container, livenessProbe, memberMounts, variables } from '../kube/container.js';
import type { ContainerSpec, Probe } from '../kube/pod.js';
import type { Listener } from '../network/topology-network-policy.js';
import { type AgentFacts, type AuthFacts, agentEnvironment, type PodProcesses } from './environment.js';

/** The settings of the containers in a server's or a Sentinel's pod. */
export interface MemberPodProps {
  readonly images: Readonly<Record<'engine' | 'node', string>>;
  readonly resources: Readonly<Record<'redis' | 'sentinel' | 'agent' | 'gateway', ContainerResources>>;
  readonly facts: AgentFacts;
  /** The address for clients outside the cluster. @default - no external clients */
  readonly external?: { readonly host: string; readonly firstPort: number };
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
  { images, resources, facts }: MemberPodProps,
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
    ports: [
      part === 'redis'
        ? { name: 'server', containerPort: facts.serverPort }
        : { name: 'sentinel', containerPort: facts.sentinelPort },
    ],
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
 * The ports of the server, Sentinel and the gateway, and the peers that may connect to each. They are the same in every
 * profile, because pods of two profiles run side by side while the profile changes.
 */
export const ENGINE_LISTENERS: readonly Listener[] = [
  { port: REDIS_PORT, audience: ['members', 'proxies', 'clients'] },
  { port: RELAY_READ_PORT, audience: ['members', 'proxies', 'clients'] },
  { port: SENTINEL_PORT, audience: ['members', 'clients'] },
  { port: MEMBER_REDIS_PORT, audience: ['members', 'feeders'] },
  { port: MEMBER_SENTINEL_PORT, audience: ['members', 'feeders'] },
  { port: GATEWAY_PORT, audience: ['metrics'] },
];

/** Returns the command that runs a script. It uses the shell, because ConfigMap files are not executable. */
function script(name: 'launch.sh' | 'switchover.sh', ...args: string[]): string[] {
  return ['/bin/sh', `${CONFIG_DIR}/${name}`, ...args];
}

interface AgentRole {
  readonly parts: PodProcesses;
  /** Whether the agent writes the password file for an exporter in its pod. */
  readonly writesExporterPasswords: boolean;
}

/**
 * The agent's ports, and the peers that may connect to each.
 *
 * `AGENT_PORT` serves the HTTP API to other agents, metrics collectors, the verification Job, and `feeders`
 * (pods that copy data in or out).
 *
 * `ROLE_PORT` only reports the server's role. It exists so that proxies need no access to the HTTP API.
 */
export const AGENT_LISTENERS: readonly Listener[] = [
  { port: AGENT_PORT, audience: ['members', 'metrics', 'feeders', 'verification'] },
  { port: ROLE_PORT, audience: ['proxies', 'sidecars'] },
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
  { facts, images, resources }: MemberPodProps,
  { parts, writesExporterPasswords }: AgentRole,
): ContainerSpec {
  return container({
    name: 'agent',
    image: images.node,
    command: ['node', ...V8, `${CONFIG_DIR}/agent.cjs`],
    env: [
      ...agentEnvironment(facts, parts),
      ...(writesExporterPasswords ? variables({ EXPORTER_PASSWORDS, EXPORTER_PORT }) : []),
    ],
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

function authVolumes({ servers, sentinels }: AuthFacts) {
  return [
    'internalAuth' as const,
    ...(servers ? (['auth'] as const) : []),
    ...(sentinels === 'own' ? (['sentinelAuth'] as const) : []),
    ...(['acl', 'users', 'kept'] as const),
  ];
}

import gateway from 'program:programs/gateway/main.ts';
import { CONFIG_DIR, DATA_DIR, RUN_DIR } from '../../contract/paths.js';
import { EXTERNAL_FRONT_PORT, GATEWAY_PORT, REDIS_PORT, RELAY_READ_PORT, SENTINEL_PORT } from '../../contract/ports.js';
import type { MemberPodProps } from '../agent/containers.js';
import { hosts, type PodProcesses } from '../agent/environment.js';
import { sentinelMaxClients } from '../agent/sentinel-memory.js';
import { container, memberMounts, NAMESPACE_VARIABLE, variables } from '../kube/container.js';
import type { ContainerSpec } from '../kube/pod.js';
import { bytes, KIB, MIB, milliseconds } from '../schema/quantities.js';

export const GATEWAY_PROGRAM = { file: 'gateway.cjs', text: gateway } as const;

/**
 * Returns the `gateway` sidecar, or an empty list if the pod needs none. The gateway runs two kinds of proxy. The relay
 * delays the server's replies in the `durable` profile until replicas have the data. The fronts rewrite the addresses
 * in Sentinel's replies.
 */
export function gatewayContainers(props: MemberPodProps, parts: PodProcesses): ContainerSpec[] {
  const { external, facts, images, resources } = props;
  const { isDurable } = facts;
  const [hasServer, hasSentinel] = [parts !== 'sentinel', parts !== 'server'];
  if (!isDurable && !(external && hasSentinel)) return [];
  const ports = {
    gateway: GATEWAY_PORT,
    ...(isDurable && hasServer && { redis: REDIS_PORT, read: RELAY_READ_PORT }),
    ...(isDurable && hasSentinel && { front: SENTINEL_PORT }),
    ...(external && hasSentinel && { external: EXTERNAL_FRONT_PORT }),
  };
  const env = [
    NAMESPACE_VARIABLE,
    ...variables({
      BIND: '*',
      RUN_DIR,
      HOLDS_REPLIES: isDurable ? 'yes' : 'no',
      ...(isDurable && {
        ENGINE: facts.engine,
        DATA_DIR,
        RELAY_BUFFER_BYTES: relayBufferBytes(bytes(resources.gateway.limits.memory)),
        RELAY_CONNECTIONS: connectionLimits(props).relay,
      }),
      ...(isDurable && (facts.ioThreads ?? 1) > 1 && { IO_THREADS: 'yes' }),
      ...(facts.maxReadStaleness && { MAX_READ_STALENESS_MS: milliseconds(facts.maxReadStaleness) }),
      ...(facts.tls && { TLS_CLIENTS: facts.tls.clients }),
      ...(facts.tls?.transition && { TLS_TRANSITION: facts.tls.transition }),
      ...(hasSentinel && frontVariables(props)),
    }),
  ];
  return [
    container({
      name: 'gateway',
      image: images.node,
      command: ['node', ...v8Options(bytes(resources.gateway.limits.memory)), `${CONFIG_DIR}/${GATEWAY_PROGRAM.file}`],
      env,
      resources: resources.gateway,
      volumeMounts: memberMounts(['config', 'runReadOnly', ...(isDurable ? (['dataReadOnly'] as const) : [])]),
      ports: Object.entries(ports).map(([name, containerPort]) => ({ name, containerPort })),
      livenessProbe: {
        httpGet: { path: '/livez', port: 'gateway' },
        // Clients without a timeout stay connected to a hung gateway until the kubelet has restarted it.
        initialDelaySeconds: 30,
        periodSeconds: 3,
        timeoutSeconds: 3,
        failureThreshold: 4,
        // A hung process cannot handle SIGTERM. Without this setting, the kubelet would wait for the pod's whole grace
        // period.
        terminationGracePeriodSeconds: 1,
      },
    }),
  ];
}

function frontVariables(props: MemberPodProps) {
  const { external, facts } = props;
  const limits = connectionLimits(props);
  return {
    SERVERS: hosts(facts.servers, facts.clusterDomain),
    SENTINELS: hosts(facts.sentinels, facts.clusterDomain),
    FRONT_CONNECTIONS: limits.internal,
    ...(external && {
      EXTERNAL_HOST: external.host,
      EXTERNAL_FIRST_PORT: external.firstPort,
      EXTERNAL_CONNECTIONS: limits.external,
    }),
  };
}

/**
 * The memory that the gateway container uses without clients: Node.js itself, and the buffers of its Sentinel proxies.
 */
const BASE_BYTES = 64 * MIB;
/** The memory for one subscribed client and its connection to Sentinel. Measured: 14 KiB, and 32 KiB with TLS. */
const FRONT_CLIENT_BYTES = { plain: 16 * KIB, tls: 48 * KIB };
/** The memory for one client of the relay, and for its connection to the server. */
const RELAY_CLIENT_BYTES = { plain: 24 * KIB, tls: 100 * KIB };
/** The largest share of the memory for clients that the Sentinel proxies get beside a relay. */
const FRONT_SHARE = 0.4;
/** The connections of a Sentinel that stay free for the agents and the other Sentinels. */
const MEMBER_CONNECTIONS = 64;

/** The smallest memory limit of the `gateway` container, in bytes. */
export const MIN_GATEWAY_MEMORY = 160 * MIB;

/**
 * Returns V8's resource limits. By default, V8 lets garbage fill about 100 MiB if many clients connect and disconnect,
 * and may let the heap outgrow the container.
 */
function v8Options(gatewayMemory: number): string[] {
  const heapMebibytes = Math.floor((gatewayMemory - BASE_BYTES) / MIB);
  return [`--max-old-space-size=${heapMebibytes}`, '--max-semi-space-size=4', '--v8-pool-size=1'];
}

/**
 * Returns the limit for the relay's buffered requests and replies, in bytes. It is a small part of the container's
 * memory, because a freed buffer occupies memory until the next garbage collection.
 */
function relayBufferBytes(gatewayMemory: number): number {
  return Math.floor(gatewayMemory / 16);
}

/**
 * Returns the connection limits of the relay and of the Sentinel proxies (fronts) for in-cluster and external clients.
 * External clients get at most half of Sentinel's `maxclients`, so that they cannot lock out in-cluster clients.
 */
function connectionLimits({ resources, external: hasExternal, facts: { isDurable, tls } }: MemberPodProps) {
  const kind = tls ? 'tls' : 'plain';
  const memory = bytes(resources.gateway.limits.memory);
  const spareBytes = memory - BASE_BYTES - (isDurable ? relayBufferBytes(memory) : 0);
  const maxClients = sentinelMaxClients(bytes(resources.sentinel.limits.memory));
  // Sentinel's own limit applies to both fronts together.
  const fronts = Math.min((spareBytes * (isDurable ? FRONT_SHARE : 1)) / FRONT_CLIENT_BYTES[kind], maxClients);
  const isShared = hasExternal && isDurable && fronts < maxClients;
  const external = Math.min(isShared ? fronts / 3 : fronts, maxClients / 2);
  return {
    internal: Math.floor(Math.min(isShared ? fronts - external : fronts, maxClients - MEMBER_CONNECTIONS)),
    external: Math.floor(external),
    relay: Math.floor((spareBytes - fronts * FRONT_CLIENT_BYTES[kind]) / RELAY_CLIENT_BYTES[kind]),
  };
}

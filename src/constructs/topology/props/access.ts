import { isIP } from 'node:net';
import { EXTERNAL_PORTS_PER_POD } from '../../../contract/external-ports.js';
import type { Labels } from '../../../contract/names.js';
import type { ExternalAccessOptions, ServiceOptions } from '../../access/services.js';
import { type EntriesOf, flagOr, mapping, optionsOf } from '../../schema/mappings.js';
import { choice, count, flag, listOf, required, text, textsByName } from '../../schema/value-kind.js';
import { isDnsSubdomain, isWithin, QUALIFIED_NAME, type Violation, violation } from '../../schema/violation.js';
import { isCidr } from './kubernetes.js';
import type { MemberSettings } from './members.js';
import { annotationRules } from './naming.js';
import type { NetworkSettings } from './network.js';

/** Options for a Service that routes to the master or to the replicas through proxies. */
export interface ProxyServiceOptions extends ServiceOptions {
  /** The number of proxy pods. The `master` and `read` Services share the same pods. @default 2 */
  readonly replicas?: number;
}

/** Options for the Sentinels' Service. Its type is always ClusterIP. */
export interface SentinelServiceOptions {
  /** Additional annotations for this Service only. @default - none */
  readonly annotations?: Labels;
}

/** The Services through which clients connect. */
export interface AccessOptions {
  /**
   * Creates the Service `<name>-master` for clients without Sentinel support. It routes to the master through HAProxy,
   * which closes connections to a server that is no longer the master.
   * @default false
   */
  readonly master?: boolean | ProxyServiceOptions;
  /**
   * Creates the Service `<name>-read` for read-only clients without Sentinel support. It routes to the replicas that
   * are connected to the master, or to the master if there are none.
   * @default false
   */
  readonly read?: boolean | ProxyServiceOptions;
  /**
   * Settings of the in-cluster Service `<name>-sentinel`. For Sentinel clients outside the cluster, use `external`.
   * @default - no additional annotations
   */
  readonly sentinel?: SentinelServiceOptions;
  /**
   * Makes the Sentinels and servers reachable from outside the cluster, under one host name or IP address. Sentinel
   * returns external addresses to external clients only. Replication, failover and in-cluster clients keep using
   * in-cluster addresses. This feature is experimental.
   * @default - Sentinel is only usable inside the cluster
   */
  readonly external?: ExternalAccessOptions;
  /**
   * Creates the ConfigMap `<name>-sidecar`, for the proxy that `cdkrs client --format sidecar` adds to an application's
   * pods. The topology's own `bind()` does not need this key.
   * @default false
   */
  readonly sidecar?: boolean;
}

/** The props for client access. */
export interface AccessProps {
  /**
   * The Services that clients connect to.
   * @default - only the Sentinel Service
   */
  readonly access?: AccessOptions;
}

/** `AccessOptions` with all defaults filled in. */
export interface AccessServices {
  /** The settings of the Service `<name>-master`. Undefined if it is not created. */
  readonly master?: ServiceOptions;
  /** The settings of the Service `<name>-read`. Undefined if it is not created. */
  readonly read?: ServiceOptions;
  /** The settings of the Sentinel Service, which always exists. */
  readonly sentinel: SentinelServiceOptions;
  /** The settings for clients outside the cluster. Undefined unless `access.external` is set. */
  readonly external?: ExternalAccessOptions;
  /** Whether the sidecar's ConfigMap is created even if no bound workload needs it. */
  readonly sidecar: boolean;
  /** The number of proxy pods. */
  readonly proxies: number;
}

export interface AccessSettings {
  readonly access: AccessServices;
}

export const serviceKeys: EntriesOf<ServiceOptions> = {
  type: choice('ClusterIP', 'NodePort', 'LoadBalancer'),
  annotations: textsByName('{ external-dns.alpha.kubernetes.io/hostname: a.example }'),
  loadBalancerClass: text('tailscale'),
  loadBalancerSourceRanges: listOf(text('10.0.0.0/8')),
  nodePort: count(30080),
};

const { nodePort: _, ...externalServiceKeys } = serviceKeys;

const proxyService = flagOr<ProxyServiceOptions>({ ...serviceKeys, replicas: count(2) }, '{ type: LoadBalancer }');

export const accessKeys: EntriesOf<AccessProps> = {
  access: mapping<AccessOptions>(
    {
      master: proxyService,
      read: proxyService,
      sentinel: mapping<SentinelServiceOptions>(
        { annotations: serviceKeys.annotations },
        'sentinel: { annotations: { team: shop } }',
      ),
      external: mapping<ExternalAccessOptions>(
        { host: required(text('redis.example.com')), firstPort: required(count(30000)), ...externalServiceKeys },
        'external: { host: redis.example.com, firstPort: 30000 }',
      ),
      sidecar: flag(),
    },
    'access: { master: true }',
  ),
};

const DEFAULT_PROXIES = 2;

export function resolveAccess({ access = {} }: AccessProps): AccessSettings {
  const { master, read } = { master: optionsOf(access.master), read: optionsOf(access.read) };
  return {
    access: {
      ...(master && { master: withoutReplicas(master) }),
      ...(read && { read: withoutReplicas(read) }),
      sentinel: access.sentinel ?? {},
      ...(access.external && { external: access.external }),
      sidecar: access.sidecar ?? false,
      proxies: master?.replicas ?? read?.replicas ?? DEFAULT_PROXIES,
    },
  };
}

function withoutReplicas({ replicas: _, ...service }: ProxyServiceOptions): ServiceOptions {
  return service;
}

/**
 * The maximum number of proxy pods. Each proxy runs up to three health checks at a time against every agent, and an
 * agent accepts 128 connections.
 */
const MAX_PROXIES = 20;

export function* accessRules(
  settings: AccessSettings & MemberSettings & NetworkSettings,
  { access = {} }: AccessProps,
): Generator<Violation> {
  const { master, read, sentinel, external } = settings.access;
  if (external) yield* externalAccessRules(external, settings, { master: master?.nodePort, read: read?.nodePort });
  const services = { master, read, sentinel, external: external && { ...external, type: external.type ?? 'NodePort' } };
  for (const [name, service] of Object.entries(services)) {
    if (service) yield* serviceRules(['access', name], service);
  }
  for (const name of ['master', 'read'] as const) {
    const { replicas } = optionsOf(access[name]) ?? {};
    if (replicas === undefined || isWithin(replicas, 1, MAX_PROXIES)) continue;
    yield violation(
      ['access', name, 'replicas'],
      `'access.${name}.replicas' must be a whole number from 1 to ${MAX_PROXIES}`,
      replicas,
      `Remove it to use the default of ${DEFAULT_PROXIES}, so that one proxy serves while the other is replaced. The number is limited because each proxy connects to every agent.`,
    );
  }
  const [masterReplicas, readReplicas] = [optionsOf(access.master)?.replicas, optionsOf(access.read)?.replicas];
  if (masterReplicas !== undefined && readReplicas !== undefined && masterReplicas !== readReplicas) {
    yield violation(
      ['access', 'read', 'replicas'],
      "'access.read.replicas' must equal 'access.master.replicas'",
      `${readReplicas} and ${masterReplicas}`,
      'Remove one of them. The same proxies serve both Services.',
    );
  }
  if (read?.nodePort !== undefined && read.nodePort === master?.nodePort) {
    yield violation(
      ['access', 'read', 'nodePort'],
      "'access.read.nodePort' must differ from 'access.master.nodePort'",
      read.nodePort,
      "Choose another port, or remove 'nodePort'.",
    );
  }
}

/** Kubernetes' default `--service-node-port-range`. */
const NODE_PORTS = { min: 30_000, max: 32_767 } as const;
const { min: MIN_NODE_PORT, max: MAX_NODE_PORT } = NODE_PORTS;

export function* serviceRules(path: string[], service: ServiceOptions): Generator<Violation> {
  const { type = 'ClusterIP', annotations = {}, nodePort, loadBalancerClass, loadBalancerSourceRanges } = service;
  const prop = path.join('.');
  yield* annotationRules([...path, 'annotations'], annotations);
  if (nodePort !== undefined && type === 'ClusterIP') {
    yield violation(
      [...path, 'nodePort'],
      `'${prop}.nodePort' must not be set for a ClusterIP Service`,
      nodePort,
      "Set 'type: NodePort', or remove 'nodePort'.",
    );
  } else if (nodePort !== undefined && !isWithin(nodePort, MIN_NODE_PORT, MAX_NODE_PORT)) {
    yield violation(
      [...path, 'nodePort'],
      `'${prop}.nodePort' must be from ${MIN_NODE_PORT} to ${MAX_NODE_PORT}`,
      nodePort,
      "Choose a port in this range, or remove 'nodePort' to let Kubernetes choose.",
    );
  }
  for (const [key, value] of Object.entries({ loadBalancerClass, loadBalancerSourceRanges })) {
    if (value === undefined || type === 'LoadBalancer') continue;
    yield violation(
      [...path, key],
      `'${prop}.${key}' must not be set for a ${type} Service`,
      value,
      `Set 'type: LoadBalancer', or remove '${key}'.`,
    );
  }
  if (loadBalancerClass !== undefined && !QUALIFIED_NAME.test(loadBalancerClass)) {
    yield violation(
      [...path, 'loadBalancerClass'],
      `'${prop}.loadBalancerClass' must have the format of a label key`,
      loadBalancerClass,
      'Use a name such as service.k8s.aws/nlb.',
    );
  }
  for (const [index, range] of (loadBalancerSourceRanges ?? []).entries()) {
    if (isCidr(range)) continue;
    yield violation(
      [...path, 'loadBalancerSourceRanges', index],
      `'${prop}.loadBalancerSourceRanges' must contain CIDR blocks`,
      range,
      'Write a range as 10.0.0.0/8, and a single address as 10.0.0.1/32.',
    );
  }
}

const TCP_PORTS = { min: 1, max: 65_535 } as const;

/** The fix that validation suggests if the user tries to expose the Service `<name>-sentinel` outside the cluster. */
export const USE_EXTERNAL_ACCESS =
  "Sentinel would return in-cluster addresses, which external clients cannot reach. Use 'access: { external: { host: redis.example.com, firstPort: 30000 } }' instead.";

const EXTERNAL_PATH = ['access', 'external'];

/**
 * Validates `access.external`.
 * @param nodePorts The node ports that other Services already use, keyed by their name under `access`.
 */
function* externalAccessRules(
  { host, firstPort, type = 'NodePort' }: ExternalAccessOptions,
  { servers, sentinels, network }: MemberSettings & NetworkSettings,
  nodePorts: Readonly<Record<string, number | undefined>>,
): Generator<Violation> {
  // Several clients split addresses at the first colon, so they cannot use an IPv6 address.
  const isName = isDnsSubdomain(host) && !/(^|\.)\d+$/.test(host);
  if (!isName && isIP(host) !== 4) {
    yield {
      path: [...EXTERNAL_PATH, 'host'],
      message: `'access.external.host' must be a lower-case DNS name or an IPv4 address, got '${host}'. Write it without a scheme or a port, such as redis.example.com.`,
    };
  }
  const count = EXTERNAL_PORTS_PER_POD * Math.max(servers, sentinels);
  const lastPort = firstPort + count - 1;
  const { min, max } = type === 'NodePort' ? NODE_PORTS : TCP_PORTS;
  if (!Number.isInteger(firstPort) || firstPort < min || lastPort > max) {
    yield {
      path: [...EXTERNAL_PATH, 'firstPort'],
      message: `'access.external.firstPort' must be from ${min} to ${max - count + 1}, got ${firstPort}. The topology needs ${count} consecutive ports, and a ${type} Service allows ${min} to ${max}.`,
    };
  }
  for (const [name, port] of Object.entries(type === 'NodePort' ? nodePorts : {})) {
    if (port === undefined || port < firstPort || port > lastPort) continue;
    yield {
      path: ['access', name, 'nodePort'],
      message: `'access.${name}.nodePort' is ${port}, but 'access.external' reserves ${firstPort} to ${lastPort}. Choose a port outside this range.`,
    };
  }
  // ClusterIP Services are reached through a TCP gateway, whose pods can have the client label.
  if (type !== 'ClusterIP' && network.mode === 'clients' && !network.from.some(({ ipBlock }) => ipBlock)) {
    yield {
      path: EXTERNAL_PATH,
      message:
        "The NetworkPolicy would block all clients of 'access.external'. Allow the address ranges of the clients and of the nodes, for example with 'network: { from: [{ ipBlock: { cidr: 10.0.0.0/8 } }] }'.",
    };
  }
}

import {
  MASTER_PROXY_PORT,
  PROXY_STATUS_PORT,
  READ_PROXY_PORT,
  REDIS_PORT,
  RELAY_READ_PORT,
} from '../../contract/ports.js';
import { TLS_FILES } from '../kube/pod-template.js';

interface BackendProps {
  /** The names of the servers' Services, by ordinal. */
  readonly servers: readonly string[];
}

export interface ProxyConfigProps extends BackendProps {
  /** The Services that route to the proxy: `master`, `read` or both. */
  readonly roles: readonly ProxyRole[];
  /**
   * Whether the topology may start read-only and without a master, to receive its data from a migration, a restore or
   * the active site of an active-standby pair.
   * @default false
   */
  readonly mayReceive?: boolean;
  readonly threads: number;
  /** The maximum number of client connections. */
  readonly clients: number;
  /** How long HAProxy waits after a graceful (soft) stop before it closes the remaining connections, in seconds. */
  readonly hardStopAfter: number;
}

/**
 * The destination of a proxy port. `master` routes to the master. `read` routes to the replicas, or to the master if no
 * replica is available.
 */
export type ProxyRole = 'master' | 'read';

export const PROXY_PORTS: Record<ProxyRole, number> = { master: MASTER_PROXY_PORT, read: READ_PROXY_PORT };

/** The ports of a server's Service, which are the same in every profile. */
const SERVER_PORTS: Record<ProxyRole, number> = { master: REDIS_PORT, read: RELAY_READ_PORT };

/** The memory that HAProxy needs for a busy client: a 16 KiB buffer for each direction, and the connection state. */
export const CLIENT_BYTES = 40 * 1024;

/** The number of connections that are reserved for probes and metrics. */
const STATUS_CONNECTIONS = 32;

/** Returns the environment variable from which a shared proxy reads a server's host name. */
export function hostVariable(ordinal: number): string {
  return `SERVER_${ordinal}`;
}

/**
 * Returns the `haproxy.cfg` of the shared proxies. HAProxy forwards bytes unchanged, so clients authenticate and
 * negotiate TLS directly with the server.
 */
export function proxyConfig(props: ProxyConfigProps): string {
  const { roles, clients, mayReceive } = props;
  // `scripts/follow.lua` defines which servers each backend enables.
  const backends = new Set(['master', ...roles, 'reported', ...(mayReceive ? ['receiving'] : [])]);
  const servers = (port: number) =>
    props.servers.map((server, ordinal) => `${server} "\${${hostVariable(ordinal)}}:${port}" init-addr none`);
  return sectionsText([
    [
      'global',
      // HAProxy would otherwise derive both values from the node's resources.
      `nbthread ${props.threads}`,
      `maxconn ${clients + STATUS_CONNECTIONS}`,
      // There is no `log` directive, because it would log every connection. HAProxy still reports server state changes
      // on stderr.
      `hard-stop-after ${props.hardStopAfter}s`,
      ...LOAD_SCRIPT,
    ],
    defaults(),
    resolvers(),
    // Without a limit for each frontend, clients could exhaust the global limit, and liveness probes would have to wait.
    ...roles.map((role) =>
      frontend(role, ...binds(PROXY_PORTS[role]), `maxconn ${Math.floor(clients / roles.length)}`),
    ),
    ...[...backends].map((name) => backend(name, servers(SERVER_PORTS[name === 'read' ? name : 'master']))),
    statusFrontend(props),
  ]);
}

function statusFrontend({ roles, mayReceive }: ProxyConfigProps): string[] {
  const needed = roles.includes('read') ? 'read' : 'master';
  // A proxy also starts while the topology receives data, so that the Services already have endpoints at the cutover.
  const notReceiving = mayReceive ? ' { nbsrv(receiving) lt 1 }' : '';
  const text = 'content-type text/plain string';
  return [
    'frontend status',
    'mode http',
    ...binds(PROXY_STATUS_PORT),
    `maxconn ${STATUS_CONNECTIONS}`,
    'timeout client 10s',
    'http-request use-service prometheus-exporter if { path /metrics }',
    `http-request return status 503 ${text} "no server is available" if { path /startedz } { nbsrv(${needed}) lt 1 }${notReceiving}`,
    `http-request return status 200 ${text} ok if { path /livez /startedz }`,
    `http-request return status 404 ${text} "not found; use /livez, /startedz or /metrics"`,
  ];
}

/** Binds the port on the pod's IPv4 or IPv6 address, and on loopback for `kubectl port-forward`. */
function binds(port: number): string[] {
  return ['POD_IP', 'LOCAL'].map((address) => `bind "\${${address}}:${port}"`);
}

export interface SidecarConfigProps extends BackendProps {
  readonly clusterDomain: string;
  /** Set if the sidecar connects to the servers with TLS. */
  readonly tls?: {
    /** Whether the sidecar presents a client certificate. */
    readonly hasCertificate: boolean;
  };
}

/**
 * The environment variables that the sidecar's configuration refers to. They let all application pods share one
 * ConfigMap.
 */
export interface SidecarVariables {
  /** The namespace of the topology. */
  readonly NAMESPACE: string;
  /** The loopback port that routes to the master. `READ_PORT` routes to the replicas. */
  readonly MASTER_PORT: string;
  readonly READ_PORT: string;
  /** The maximum number of client connections. */
  readonly CLIENTS: string;
}

const PORT_VARIABLES: Record<ProxyRole, keyof SidecarVariables> = { master: 'MASTER_PORT', read: 'READ_PORT' };

/** The names of the directories with the TLS files. They are siblings of the configuration's directory. */
export const SIDECAR_TLS_DIRS = { ca: 'tls', certificate: 'certificate' } as const;

/**
 * Returns the HAProxy configuration of the sidecar. The application connects on loopback in plain text, and the sidecar
 * encrypts the connection to the server if the topology uses TLS.
 */
export function sidecarConfig(props: SidecarConfigProps): string {
  return sectionsText([
    [
      'global',
      // One thread forwards about 100,000 commands per second, and each additional thread costs memory.
      'nbthread 1',
      `maxconn ${quoted(variable('CLIENTS'))}`,
      // The image's stop signal starts a soft stop. The application has already exited by then, so there are no
      // connections to wait for.
      'hard-stop-after 1s',
      ...LOAD_SCRIPT,
      // Looks for the key in tls.key instead of tls.crt.key.
      ...(props.tls?.hasCertificate ? ['ssl-load-extra-del-ext'] : []),
    ],
    defaults(),
    // The interval is long, because every application pod sends these DNS queries. With a DNS cache of 30 s, a new
    // ClusterIP is still found within a minute.
    resolvers('timeout resolve 20s'),
    ...(['master', 'read'] as const).flatMap((role) => [
      frontend(role, `bind ${quoted(`127.0.0.1:${variable(PORT_VARIABLES[role])}`)}`),
      backend(role, sidecarServers(role, props)),
    ]),
  ]);
}

function sidecarServers(role: ProxyRole, { servers, clusterDomain, tls }: SidecarConfigProps): string[] {
  return servers.map((server) => {
    const host = `${server}.${variable('NAMESPACE')}.svc.${clusterDomain}`;
    // The trailing dot skips the DNS search domains.
    const address = quoted(`${host}.:${SERVER_PORTS[role]}`);
    return [server, address, 'init-addr libc,none', ...(tls ? tlsOptions(host, tls) : [])].join(' ');
  });
}

/** Returns the options that verify a server's certificate against its fully qualified name. */
function tlsOptions(host: string, { hasCertificate }: NonNullable<SidecarConfigProps['tls']>): string[] {
  const { ca, certificate } = SIDECAR_TLS_DIRS;
  return [
    `ssl verify required ca-file ../${ca}/${TLS_FILES.ca}`,
    `verifyhost ${quoted(host)} sni ${quoted(`str(${host})`)}`,
    ...(hasCertificate ? [`crt ../${certificate}/${TLS_FILES.certificate}`] : []),
  ];
}

function variable(name: keyof SidecarVariables): string {
  return `\${${name}}`;
}

/** Wraps the text in double quotes, because HAProxy expands environment variables only within double quotes. */
function quoted(text: string): string {
  return `"${text}"`;
}

/** The longest timeout that HAProxy supports, in whole days. */
const MAX_TIMEOUT = '24d';

/**
 * Renders the sections of an HAProxy configuration. Each section is a list of lines: a header, and then the lines to
 * indent.
 */
function sectionsText(sections: readonly (readonly string[])[]): string {
  return `${sections.map((lines) => lines.join('\n  ')).join('\n\n')}\n`;
}

function defaults(): string[] {
  return [
    'defaults',
    'mode tcp',
    // Pub/Sub connections and blocking commands can be idle for any length of time.
    `timeout client ${MAX_TIMEOUT}`,
    `timeout server ${MAX_TIMEOUT}`,
    // TCP keepalive detects dead peers instead.
    ...['cli', 'srv'].flatMap((side) => [
      `option ${side}tcpka`,
      `${side}tcpka-idle 60s`,
      `${side}tcpka-intvl 10s`,
      `${side}tcpka-cnt 3`,
    ]),
    // Retry a server that refuses connections, until its agent reports it as down. Rejecting the client instead would
    // make it back off for longer each time.
    'timeout connect 200ms',
    'retries 4',
    // Each retry selects a server again. Otherwise the connection stays assigned to a disabled server, HAProxy 3.0
    // loses track of it, and the client waits forever.
    'option redispatch 1',
  ];
}

/**
 * Returns the `resolvers` section of the HAProxy configuration. During a DNS outage, HAProxy keeps a server's last
 * address. If the address changes, as for a recreated Service, HAProxy switches at once.
 *
 * Do not add `hold obsolete`, because it would prevent that switch.
 */
function resolvers(...more: readonly string[]): string[] {
  return [
    'resolvers cluster',
    'parse-resolv-conf',
    ...more,
    'hold valid 30s',
    ...['nx', 'timeout', 'refused', 'other'].map((status) => `hold ${status} ${MAX_TIMEOUT}`),
  ];
}

/** The global settings that load `scripts/follow.lua` from the directory of the configuration file. */
const LOAD_SCRIPT = ['default-path config', 'lua-load follow.lua'];

function frontend(role: ProxyRole, ...settings: readonly string[]): string[] {
  return [
    `frontend to-${role}`,
    ...settings,
    // This is slightly longer than the Lua script may wait for a server.
    'tcp-request inspect-delay 2s',
    `tcp-request content lua.await ${role} if { nbsrv(${role}) eq 0 }`,
    `default_backend ${role}`,
  ];
}

/** Returns a backend whose servers start disabled and have no health checks, because the Lua script enables them. */
function backend(name: string, servers: readonly string[]): string[] {
  return [
    `backend ${name}`,
    ...(name === 'read' ? ['balance leastconn'] : []),
    // Do not add `tcp-ut`. It also closes the connections of a healthy server that has paused reading from a writer.
    'default-server disabled on-marked-down shutdown-sessions resolvers cluster resolve-prefer ipv4 resolve-opts allow-dup-ip',
    ...servers.map((server) => `server ${server}`),
  ];
}

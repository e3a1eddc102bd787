import { TLS_FILES } from '../kube/tls-volume.js';
import type { ServerPorts } from '../server/ports.js';
import { defaults, resolvers, sectionsText } from './haproxy.js';
import type { ProxyRole } from './proxy-config.js';

export interface SidecarConfigProps {
  /** The names of the servers' Services, by ordinal. */
  readonly servers: readonly string[];
  readonly ports: ServerPorts;
  readonly clusterDomain: string;
  /** The topology's `downAfter`. The sidecar closes a connection if TCP data stays unacknowledged for this long. */
  readonly downAfterMs: number;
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

const PORTS: Record<ProxyRole, keyof SidecarVariables> = { master: 'MASTER_PORT', read: 'READ_PORT' };

/** The names of the directories with the TLS files. They are siblings of the configuration's directory. */
export const SIDECAR_TLS_DIRS = { ca: 'tls', certificate: 'certificate' } as const;

/**
 * Returns the HAProxy configuration of the sidecar. The application connects on loopback in plain text, and the sidecar
 * encrypts the connection to the server if the topology uses TLS.
 *
 * All servers start disabled and have no health checks, because `scripts/follow.lua` enables the right ones.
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
      // Paths are relative to this file.
      'default-path config',
      'lua-load follow.lua',
      // Looks for the key in tls.key instead of tls.crt.key.
      ...(props.tls?.hasCertificate ? ['ssl-load-extra-del-ext'] : []),
    ],
    defaults(),
    // The interval is long, because every application pod sends these DNS queries. With a DNS cache of 30 s, a new
    // ClusterIP is still found within a minute.
    resolvers('timeout resolve 20s'),
    ...(['master', 'read'] as const).flatMap((role) => [frontend(role), backend(role, props)]),
  ]);
}

function frontend(role: ProxyRole): string[] {
  return [
    `frontend to-${role}`,
    `bind ${quoted(`127.0.0.1:${variable(PORTS[role])}`)}`,
    // This is slightly longer than the Lua script may wait for a server.
    'tcp-request inspect-delay 2s',
    `tcp-request content lua.await ${role}`,
    `default_backend ${role}`,
  ];
}

function backend(role: ProxyRole, { servers, ports, clusterDomain, downAfterMs, tls }: SidecarConfigProps): string[] {
  return [
    `backend ${role}`,
    // Retry a server that refuses connections, until its agent reports it as down. Rejecting the client instead would
    // make it back off for longer each time.
    'timeout connect 200ms',
    'retries 4',
    // Each retry selects a server again. Otherwise the connection stays assigned to a disabled server, HAProxy 3.0
    // loses track of it, and the client waits forever.
    'option redispatch 1',
    ...(role === 'read' ? ['balance leastconn'] : []),
    // tcp-ut closes a connection to an unresponsive node after downAfter, even if there is no new master.
    `default-server disabled on-marked-down shutdown-sessions tcp-ut ${downAfterMs}ms resolvers cluster init-addr libc,none resolve-prefer ipv4 resolve-opts allow-dup-ip`,
    ...servers.map((server) => {
      const host = `${server}.${variable('NAMESPACE')}.svc.${clusterDomain}`;
      // The trailing dot skips the DNS search domains.
      return ['server', server, quoted(`${host}.:${ports[role]}`), ...(tls ? tlsOptions(host, tls) : [])].join(' ');
    }),
  ];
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

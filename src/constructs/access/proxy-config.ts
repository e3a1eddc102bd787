import { AGENT_PORT, MASTER_PROXY_PORT, PROXY_STATUS_PORT, READ_PROXY_PORT } from '../../contract/ports.js';
import { INCARNATION_PATH } from '../../contract/receiving.js';
import type { ServerPorts } from '../server/ports.js';
import { defaults, resolvers, sectionsText } from './haproxy.js';

export interface ProxyConfigProps {
  /** The names of the servers, by ordinal. HAProxy reads each host name from the environment, as `SERVER_<ordinal>`. */
  readonly servers: readonly string[];
  /** The Services that route to the proxy: `master`, `read` or both. */
  readonly roles: readonly ProxyRole[];
  /** The topology's `downAfter`. It determines how many failed health checks mark a server as down. */
  readonly downAfterMs: number;
  /**
   * Whether the topology may start read-only and without a master, to receive its data from a migration, a restore or
   * the active site of an active-standby pair.
   * @default false
   */
  readonly mayReceive?: boolean;
  readonly threads: number;
  readonly ports: ServerPorts;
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

const PORTS: Record<ProxyRole, number> = { master: MASTER_PROXY_PORT, read: READ_PROXY_PORT };

/**
 * The HAProxy option that closes the connections to fallback (`backup`) servers as soon as a regular server is
 * available.
 */
const CLOSE_BACKUP_SESSIONS = 'on-marked-up shutdown-backup-sessions';

/** The number of connections that are reserved for probes and metrics. */
const STATUS_CONNECTIONS = 32;

/**
 * The pause between two health checks of an agent. HAProxy also uses it as the connect timeout of a check.
 *
 * A healthy agent delays its reply for 250 ms, but replies at once if its state changes (long-polls.ts). This pause is
 * therefore the longest time that HAProxy takes to see a change.
 */
const CHECK_INTERVAL_MS = 100;
/** The interval between health checks while a server has failed some checks, but is not yet marked as down. */
const FAST_CHECK_INTERVAL_MS = 300;
/** The timeout of a health check. It is twice the 250 ms for which a healthy agent delays its reply. */
const CHECK_TIMEOUT_MS = 500;
const MIN_FAILURES = 3;
const MAX_FAILURES = 7;
/**
 * The number of failed health checks after which the proxy stops routing to the last known master. The checks take at
 * least six minutes in total, so they outlast the kubelet's five-minute backoff for a crashed agent.
 */
const LAST_MASTER_FAILURES = 1200;
/**
 * The timeout of the health checks that track the last known master. The agent may delay its reply to these checks for
 * 4 s (long-polls.ts), so the timeout is longer.
 */
const LONG_CHECK_TIMEOUT_MS = 5000;

export function hostVariable(ordinal: number): string {
  return `SERVER_${ordinal}`;
}

/**
 * The proxies' `haproxy.cfg`. HAProxy forwards bytes unchanged, so clients authenticate and negotiate TLS directly with
 * the server.
 *
 * HAProxy routes by the role that each agent reports for its server, and follows a role change at once. If an agent
 * stops responding, as during a restart, its server stays in use for about `downAfter`.
 *
 * While no agent reports a master, HAProxy falls back to the last known master (the `<server>-last` entries). A working
 * master therefore stays reachable even if its agent is in a crash loop.
 */
export class ProxyConfig {
  constructor(private readonly props: ProxyConfigProps) {}

  render(): string {
    const { roles } = this.props;
    return sectionsText([
      this.global(),
      defaults(`timeout check ${CHECK_TIMEOUT_MS}ms`),
      resolvers(),
      ...roles.map((role) => this.frontend(role)),
      this.masters(),
      this.lastMasters(),
      ...(roles.includes('read') ? [this.readers()] : []),
      ...(this.props.mayReceive ? [this.receiving()] : []),
      this.status(),
    ]);
  }

  private global(): string[] {
    const { threads, clients, hardStopAfter } = this.props;
    return [
      'global',
      // HAProxy would otherwise derive both values from the node's resources.
      `nbthread ${threads}`,
      `maxconn ${clients + STATUS_CONNECTIONS}`,
      // There is no `log` directive, because it would log every connection. HAProxy still reports server state changes
      // on stderr.
      `hard-stop-after ${hardStopAfter}s`,
    ];
  }

  private frontend(role: ProxyRole): string[] {
    const { roles, clients } = this.props;
    return [
      `frontend to-${role}`,
      ...binds(PORTS[role]),
      // Clients above this limit have to wait. Without the limit, clients could exhaust the global limit, and liveness
      // probes would have to wait too.
      `maxconn ${Math.floor(clients / roles.length)}`,
      `default_backend ${role}`,
    ];
  }

  private masters(): string[] {
    const { servers } = this.props;
    return [
      'backend master',
      // Two `-last` entries can be up at once, if an old master's node was lost before its agent could report the
      // change.
      'option allbackups',
      ...this.checks('master'),
      ...servers.map((server, ordinal) => `server ${server} ${this.host(ordinal)} ${CLOSE_BACKUP_SESSIONS}`),
      ...servers.map(
        (server, ordinal) => `server ${server}-last ${this.host(ordinal)} no-check track last/${server} backup`,
      ),
    ];
  }

  /**
   * Returns the backend whose health checks track which server was last known as master. It serves no clients. The
   * `master` backend falls back to that server (its `<server>-last` entry) when no server passes the normal check.
   */
  private lastMasters(): string[] {
    return [
      'backend last',
      `timeout check ${LONG_CHECK_TIMEOUT_MS}ms`,
      ...this.checks('master&unsure=404', LAST_MASTER_FAILURES),
      ...this.props.servers.map((server, ordinal) => `server ${server} ${this.host(ordinal)}`),
    ];
  }

  private readers(): string[] {
    const { servers } = this.props;
    return [
      'backend read',
      'balance leastconn',
      ...this.checks('replica'),
      ...servers.map(
        // Readers that fell back to the master are disconnected when a replica returns.
        (server, ordinal) => `server ${server} ${this.host(ordinal, 'read')} ${CLOSE_BACKUP_SESSIONS}`,
      ),
      ...servers.map(
        (server, ordinal) =>
          `server ${server}-as-master ${this.host(ordinal, 'read')} no-check track master/${server} backup`,
      ),
    ];
  }

  /**
   * Returns a backend that lets the proxy pass its startup probe without a master, so that the Services already have
   * endpoints at the cutover.
   *
   * The backend serves no clients. It is up while the topology receives data from a migration, a restore or the active
   * site.
   */
  private receiving(): string[] {
    return [
      'backend receiving',
      `option httpchk GET ${INCARNATION_PATH}`,
      `http-check expect string '"phase":"receiving"'`,
      `default-server check port ${AGENT_PORT} inter 1s downinter 5s fall 1 rise 1 resolvers cluster init-addr none`,
      ...this.props.servers.map((server, ordinal) => `server ${server} ${this.host(ordinal)}`),
    ];
  }

  private host(ordinal: number, role: ProxyRole = 'master'): string {
    return `"\${${hostVariable(ordinal)}}:${this.props.ports[role]}"`;
  }

  private checks(of: 'master' | 'master&unsure=404' | 'replica', failures = this.failures): string[] {
    return [
      `option httpchk GET /readyz?of=${of}`,
      'http-check send-state',
      'http-check disable-on-404',
      `default-server check port ${AGENT_PORT} inter ${CHECK_INTERVAL_MS}ms fastinter ${FAST_CHECK_INTERVAL_MS}ms downinter ${CHECK_INTERVAL_MS}ms fall ${failures} rise 1 on-marked-down shutdown-sessions resolvers cluster init-addr none resolve-opts allow-dup-ip`,
    ];
  }

  /**
   * The number of consecutive failed checks that mark a server as down. It is chosen so that HAProxy detects a lost
   * node in about `downAfter`. The lower limit, `MIN_FAILURES`, allows for an agent restart.
   *
   * When a node is lost, the first check fails with a reply timeout, and the others with connect timeouts.
   */
  private get failures(): number {
    const extraChecks = Math.round(
      (this.props.downAfterMs - CHECK_TIMEOUT_MS) / (FAST_CHECK_INTERVAL_MS + CHECK_INTERVAL_MS),
    );
    return Math.min(Math.max(1 + extraChecks, MIN_FAILURES), MAX_FAILURES);
  }

  private status(): string[] {
    const backend = this.props.roles.includes('read') ? 'read' : 'master';
    const notReceiving = this.props.mayReceive ? ' { nbsrv(receiving) lt 1 }' : '';
    const text = 'content-type text/plain string';
    return [
      'frontend status',
      'mode http',
      ...binds(PROXY_STATUS_PORT),
      `maxconn ${STATUS_CONNECTIONS}`,
      'timeout client 10s',
      'http-request use-service prometheus-exporter if { path /metrics }',
      `http-request return status 503 ${text} "no server is available" if { path /startedz } { nbsrv(${backend}) lt 1 }${notReceiving}`,
      `http-request return status 200 ${text} ok if { path /livez /startedz }`,
      `http-request return status 404 ${text} "not found; use /livez, /startedz or /metrics"`,
    ];
  }
}

/** Binds the port on the pod's IPv4 or IPv6 address, and on loopback for `kubectl port-forward`. */
function binds(port: number): string[] {
  return ['POD_IP', 'LOCAL'].map((address) => `bind "\${${address}}:${port}"`);
}

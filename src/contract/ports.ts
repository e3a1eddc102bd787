/** The port on which clients connect to the master. In the durable profile, the relay listens on it. */
export const REDIS_PORT = 6379;

/** The port on which clients connect to a Sentinel. */
export const SENTINEL_PORT = 26379;

/**
 * The loopback ports on which the server and Sentinel listen while TLS is being turned on or off. During that time, the
 * agent listens on their usual ports and forwards connections. The numbers are below Linux's ephemeral port range.
 */
export const INNER_PORTS = {
  redis: { plain: 16379, tls: 16380 },
  sentinel: { plain: 16381, tls: 16382 },
} as const;

/** The agent's HTTP port, for probes and status requests. Each pod's Service exposes it. */
export const AGENT_PORT = 8379;

/**
 * The port on which the agent reports its server's role to the shared proxies and the sidecars. It serves nothing
 * else, because it is the only agent port that clients can reach.
 */
export const ROLE_PORT = 8380;

/** The port on which the agents exchange the signed reports of the failover protocol. Only members can reach it. */
export const PEER_PORT = 8381;

/** The port on which the gateway sidecar serves Sentinel clients from outside the cluster. */
export const EXTERNAL_FRONT_PORT = 26381;

/** The HTTP port of the mover, which copies data during a migration. It serves probes and metrics. */
export const MOVER_PORT = 8382;

/** The HTTP port of the archiver, which uploads writes for point-in-time recovery. It serves probes. */
export const ARCHIVE_PORT = 8383;

/**
 * The port on which the migration pod or the restore Job acts as a master, so that a topology can replicate data from
 * it.
 */
export const FEED_PORT = 8384;

/**
 * The ports of the bridge pod in a topology with `standbyOf`. The other topology connects to `BRIDGE_PORT`.
 * `BRIDGE_STATUS_PORT` serves probes and metrics over HTTP.
 */
export const BRIDGE_PORT = 8390;
export const BRIDGE_STATUS_PORT = 8391;

/** The metrics port of redis_exporter. */
export const EXPORTER_PORT = 9121;
/**
 * The ports of a proxy pod: for connections to the master, for connections to the replicas, and for probes and metrics.
 *
 * A proxy must not listen on a Redis port such as 6379. If a replica connects through a proxy, the master lists it as
 * `PROXY_IP:6379`. If the proxy listened there, Sentinel would mistake the master behind it for that replica, and make
 * the master replicate from itself.
 */
export const MASTER_PROXY_PORT = 8402;
export const READ_PROXY_PORT = 8403;
export const PROXY_STATUS_PORT = 8404;

/**
 * The port on which the server listens in the durable profile, for the topology's own pods. In that profile, the relay
 * listens on `REDIS_PORT`.
 */
export const MEMBER_REDIS_PORT = 6380;
/**
 * The port for clients that read from a replica. In the durable profile, the relay listens on it. In the other profiles,
 * each pod's Service routes it to the server.
 */
export const RELAY_READ_PORT = 6381;
/**
 * The port on which Sentinel listens in the durable profile. In that profile, the gateway sidecar listens on
 * `SENTINEL_PORT`.
 */
export const MEMBER_SENTINEL_PORT = 26380;
/** The gateway's HTTP port, for probes, metrics and drain requests. */
export const GATEWAY_PORT = 8385;

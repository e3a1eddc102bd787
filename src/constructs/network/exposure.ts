import type { NetworkEgressRule } from '../kube/objects.js';

/**
 * A group of peers that may connect to a port.
 * - `members`: the topology's server and Sentinel pods.
 * - `proxies`: the topology's proxy pods.
 * - `clients`: the applications that `network` allows, or any source if the network is open.
 * - `sidecars`: the proxy sidecars in those applications' pods.
 * - `metrics`: the collectors that `network.metrics` allows.
 * - `feeders`: the mover, bridge, backup and restore pods, which copy data in or out. The group also includes the
 *   verification Job, which asks an agent whether data is still being loaded.
 * - `verification`: the verification Job, whose drill asks the master's agent for a switchover.
 * - `other-site`: the other site of a standby pair.
 */
export type Audience =
  | 'members'
  | 'proxies'
  | 'clients'
  | 'sidecars'
  | 'metrics'
  | 'feeders'
  | 'verification'
  | 'other-site';

/** A port of a pod, and the peers that may connect to it. */
export interface Listener {
  /** The port number, or the name of a container's port. */
  readonly port: number | string;
  readonly audience: readonly Audience[];
}

/**
 * A destination that a pod may connect to, or a custom egress rule.
 * - `members`: the server and Sentinel pods, on the ports that they open to each other.
 * - `as-feeder`, `as-client`, `as-proxy`: the same pods, on the ports that they open to feeders, clients or proxies.
 * - `as-verification`: the same pods, on the ports that they open to the verification Job.
 * - `feeders`: the replication port of the mover, bridge and restore pods.
 * - `dns`: the DNS servers.
 * - `api`: the Kubernetes API server.
 * - `anything`: all destinations, for pods that connect to an external Redis or a bucket at an unknown address.
 */
export type EgressTarget =
  | 'members'
  | 'feeders'
  | 'as-feeder'
  | 'as-client'
  | 'as-proxy'
  | 'as-verification'
  | 'dns'
  | 'api'
  | 'anything'
  | NetworkEgressRule;

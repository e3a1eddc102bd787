import type { Component } from './labels.js';

/**
 * The maximum length of a topology's name. A CronJob's name is limited to 52 characters, and the suffix `-restore-test`
 * takes 13 of them.
 */
export const MAX_TOPOLOGY_NAME_LENGTH = 39;

/** Matches the name of a topology's Service, and captures the name of the topology. */
const SERVICE = /^(.+?)-(?:\d+|headless|master|read|sentinel(?:-\d+|-headless)?)$/;

/**
 * Returns the name of the topology that a Service belongs to, or undefined if the name is not that of a topology's
 * Service.
 * @param host the Service's name, optionally followed by a namespace and a port
 */
export function topologyOfService(host: string): string | undefined {
  const [service = ''] = host.split(/[.:]/);
  const name = SERVICE.exec(service)?.[1];
  return name !== undefined && name.length <= MAX_TOPOLOGY_NAME_LENGTH ? name : undefined;
}

/**
 * The names of a topology's Kubernetes objects. They must not change between releases. A renamed StatefulSet would
 * orphan its volumes. A renamed Service would get a new IP address, while the other servers and the Sentinels still use
 * the old address.
 */
export class Names {
  constructor(readonly topology: string) {}

  get serviceAccount(): string {
    return this.topology;
  }

  /** The ConfigMap with the configuration files and scripts. */
  config(hash: string): string {
    return `${this.topology}-config-${hash}`;
  }

  /** Prefix of the ConfigMaps that hold the agent's program. */
  get agent(): string {
    return `${this.topology}-agent`;
  }

  /** Prefix of the ConfigMaps that hold the gateway's program. */
  get gateway(): string {
    return `${this.topology}-gateway`;
  }

  /** The Service through which clients outside the cluster reach a pod. */
  external(pod: string): string {
    return `${pod}-external`;
  }

  /** The default name of the Secret with the password. Also the name of the objects that generate that Secret. */
  get secret(): string {
    return `${this.topology}-auth`;
  }

  /** The default name of the Secret with the TLS certificate, and the name of the cert-manager Certificate. */
  get tls(): string {
    return `${this.topology}-tls`;
  }

  /** The StatefulSet and PodDisruptionBudget of the servers. */
  get servers(): string {
    return this.topology;
  }

  /** A server's pod, and the Service that gives it a stable address. */
  server(ordinal: number): string {
    return `${this.servers}-${ordinal}`;
  }

  get serversHeadless(): string {
    return `${this.servers}-headless`;
  }

  /** The ConfigMap with the connection settings for clients. */
  get client(): string {
    return `${this.topology}-client`;
  }

  /** The ConfigMap for the proxy sidecar in application pods. */
  get sidecar(): string {
    return `${this.topology}-sidecar`;
  }

  /** The PodMonitor or ServiceMonitor of a component, and the Service that a ServiceMonitor selects. */
  metrics(component: Component): string {
    return component === 'server' ? `${this.topology}-metrics` : `${this.topology}-${component}-metrics`;
  }

  /** The PrometheusRule. */
  get alerts(): string {
    return `${this.topology}-alerts`;
  }

  /** The ConfigMap with the Grafana dashboard. */
  get dashboard(): string {
    return `${this.topology}-dashboard`;
  }

  /** The NetworkPolicy of the servers and Sentinels. */
  get networkPolicy(): string {
    return this.topology;
  }

  /** The NetworkPolicy of the verification Job. */
  get verification(): string {
    return `${this.topology}-verify`;
  }

  /**
   * The name of the backup CronJob, and of the NetworkPolicy for backup and restore pods. Also the default name of the
   * Secret with `rclone.conf`.
   */
  get backup(): string {
    return `${this.topology}-backup`;
  }

  /** The CronJob that tests the newest backup. */
  get restoreTest(): string {
    return `${this.topology}-restore-test`;
  }

  /** The name of the Secret with the `backup` user's password, and of the ServiceAccount used to generate it. */
  get backupSecret(): string {
    return `${this.backup}-auth`;
  }

  /** The suspended CronJob that `cdkrs restore` uses as the template for its Job. */
  get recovery(): string {
    return `${this.topology}-recovery`;
  }

  /** The Deployment that archives the writes between backups. */
  get archive(): string {
    return `${this.topology}-archive`;
  }

  /** The Job that restores a backup into a new topology. */
  restore(hash: string): string {
    return `${this.topology}-restore-${hash}`;
  }

  /** The Deployment that copies data during a migration, and its related objects. */
  get mover(): string {
    return `${this.topology}-mover`;
  }

  /** The Deployment, Service and NetworkPolicy that connect the two sites of an active-standby pair (`standbyOf`). */
  get bridge(): string {
    return `${this.topology}-bridge`;
  }

  /** The name of the Service for all Sentinels, and of their StatefulSet if they run in their own pods. */
  get sentinels(): string {
    return `${this.topology}-sentinel`;
  }

  /** The name of a Sentinel's own pod, and of the Service that gives that pod a stable address. */
  sentinel(ordinal: number): string {
    return `${this.sentinels}-${ordinal}`;
  }

  get sentinelsHeadless(): string {
    return `${this.sentinels}-headless`;
  }

  /** The Deployment of the proxies and its related objects. */
  get proxies(): string {
    return `${this.topology}-proxy`;
  }

  /** The ConfigMap with the proxies' configuration. */
  proxyConfig(hash: string): string {
    return `${this.proxies}-${hash}`;
  }

  /** The Service that routes to the master. */
  get master(): string {
    return `${this.topology}-master`;
  }

  /** The Service that routes to the replicas. */
  get read(): string {
    return `${this.topology}-read`;
  }
}

import { queryInfo, RedisClient } from '../../redis/client.js';
import { clientsIn, isRelayed } from '../../redis/client-list.js';
import { Connection } from '../../redis/connection.js';
import type { Address, Endpoint } from '../../redis/endpoint.js';
import { acceptsConnections, type Info, type ListedReplica, replicasIn } from '../../redis/info.js';
import { describe } from '../../redis/outcome.js';
import { findMaster, sentinelPeers } from '../../redis/sentinel.js';

type SideLogin = Pick<Endpoint, 'user' | 'password' | 'tls'>;

export interface SideOptions {
  /** The name in messages, such as `source`. */
  readonly name: string;
  /** The Sentinels that know the master. Empty if `server` is set. */
  readonly sentinels: readonly Endpoint[];
  readonly masterName: string;
  /** The address of the master or of any replica. Set only if the side has no Sentinels. */
  readonly server?: Address;
  /** The port on which the servers themselves listen. @default - the port that they announce */
  readonly serverPort?: number;
  /** Returns the credentials. It is called for each connection, because passwords and certificates can change. */
  login(): SideLogin;
}

const REPLY_TIMEOUT_MS = 2000;
/**
 * The minimum number of attempts to query a Sentinel. Retrying helps even with one address, because a Service can route
 * each connection to a different Sentinel.
 */
const MIN_SENTINEL_ATTEMPTS = 3;
const MAX_REPLICA_LAG_MS = 2000;
/** The fields of `INFO` with the previous replication ID, and the offset at which its stream ended. */
const FAILOVER_FIELDS = ['master_replid2', 'second_repl_offset'];

/** One side of a migration: a master and its replicas. */
export class SideConnection {
  private sentinelTurn = 0;
  private replicaTurn = 0;

  constructor(private readonly options: SideOptions) {}

  get hasSentinels(): boolean {
    return this.options.sentinels.length > 0;
  }

  /** Connects to the master. The caller must close the connection. */
  async master(): Promise<ServerConnection> {
    const { name, sentinels, masterName, server } = this.options;
    if (server) return this.masterBehind(server);
    const discovery = {
      masterName,
      sentinels: () => sentinels,
      server: (host: string, port: number) => this.endpoint({ host, port }),
    };
    let failure = '';
    for (let attempt = 0; attempt < Math.max(sentinels.length, MIN_SENTINEL_ATTEMPTS); attempt++) {
      const found = await findMaster(discovery, this.sentinelTurn);
      if (found instanceof Connection) return new ServerConnection(found, REPLY_TIMEOUT_MS);
      failure = describe(found);
      this.sentinelTurn++;
    }
    throw new Error(`The ${name} has no master: ${failure}`);
  }

  async onMaster<T>(work: (master: ServerConnection) => Promise<T>): Promise<T> {
    const master = await this.master();
    return work(master).finally(() => master.close());
  }

  masterEndpoint(): Promise<Endpoint> {
    return this.onMaster(async ({ endpoint }) => endpoint);
  }

  /** Runs the work on the master and on every replica. Only a failure on the master is thrown. */
  async onServers(work: (server: ServerConnection) => Promise<void>): Promise<void> {
    const servers = await this.servers();
    const [ofMaster] = await Promise.allSettled(servers.map((server) => work(server).finally(() => server.close())));
    if (ofMaster?.status === 'rejected') throw ofMaster.reason;
  }

  /**
   * Chooses the server for the mover to replicate from. Successive calls rotate through the replicas that are in sync.
   *
   * If no replica is in sync, a side without Sentinels falls back to its master. For a side with Sentinels, this method
   * throws instead, because they would treat the mover as a failover candidate.
   */
  source(): Promise<Endpoint> {
    return this.onMaster(async (master) => {
      const replicas = (await replicasOf(master)).filter(
        ({ state, lagMs }) => state === 'online' && lagMs <= MAX_REPLICA_LAG_MS,
      );
      const replica = replicas[this.replicaTurn++ % replicas.length];
      if (replica) return this.endpoint(replica);
      if (this.hasSentinels) throw new Error(`The ${this.options.name} has no replica that is in sync.`);
      return master.endpoint;
    });
  }

  /**
   * Returns the `INFO` of one of this side's servers, with the master's record of the last failover.
   *
   * A replica records only the offset that it had reached at the failover, although it has received the rest of the old
   * stream since then. A partial resync from that rest must therefore name the current replication ID.
   */
  async infoOf(server: Endpoint): Promise<Info> {
    const [info, ofMaster] = await Promise.all([queryInfo(server), this.onMaster((one) => one.info('replication'))]);
    if (info.get('master_replid') !== ofMaster.get('master_replid')) return info;
    return new Map([...info, ...[...ofMaster].filter(([field]) => FAILOVER_FIELDS.includes(field))]);
  }

  /** Connects to the master and to all replicas that it lists. The caller must close the connections. */
  async servers(): Promise<[ServerConnection, ...ServerConnection[]]> {
    const master = await this.master();
    const replicas = await replicasOf(master).catch((error: Error) => {
      master.close();
      throw error;
    });
    return [master, ...replicas.map((replica) => ServerConnection.at(this.endpoint(replica)))];
  }

  /**
   * Connects to every Sentinel. If the settings name only one address, such as a Service, the other Sentinels are
   * discovered through it. The caller must close the connections.
   */
  async sentinels(): Promise<ServerConnection[]> {
    const { sentinels, masterName } = this.options;
    for (let attempt = 0; attempt < Math.max(sentinels.length, MIN_SENTINEL_ATTEMPTS); attempt++) {
      const endpoint = sentinels[attempt % sentinels.length];
      if (!endpoint) return [];
      const sentinel = ServerConnection.at(endpoint);
      const others = await sentinel.ask('SENTINEL', 'SENTINELS', masterName).catch(() => undefined);
      if (others !== undefined) {
        const known = sentinelPeers(others).filter(({ host, port }) => host !== '' && port > 0);
        return [sentinel, ...known.map(({ host, port }) => ServerConnection.at({ ...endpoint, host, port }))];
      }
      sentinel.close();
    }
    return [];
  }

  private endpoint({ host, port }: Address): Endpoint {
    return { host, port: this.options.serverPort ?? port, connectTimeoutMs: REPLY_TIMEOUT_MS, ...this.options.login() };
  }

  private async masterBehind(address: Address): Promise<ServerConnection> {
    const first = ServerConnection.at(this.endpoint(address));
    const info = await first.info('replication').catch((error: Error) => {
      first.close();
      throw new Error(`The ${this.options.name} is not available. ${error.message}`);
    });
    if (info.get('role') === 'master') return first;
    first.close();
    return ServerConnection.at(
      this.endpoint({ host: info.get('master_host') ?? '', port: Number(info.get('master_port')) }),
    );
  }
}

async function replicasOf(master: ServerConnection): Promise<ListedReplica[]> {
  return replicasIn(await master.info('replication')).filter(acceptsConnections);
}

/**
 * Runs `work` on all servers concurrently, and closes their connections. Failures are ignored, so that an unreachable
 * server does not affect the others.
 */
export async function onEachServer(
  servers: readonly ServerConnection[],
  work: (server: ServerConnection) => Promise<void>,
): Promise<void> {
  await Promise.allSettled(servers.map((server) => work(server).finally(() => server.close())));
}

/** A connection to one server or Sentinel, for commands whose arguments and replies are text. */
export class ServerConnection extends RedisClient {
  static at(endpoint: Endpoint): ServerConnection {
    return new ServerConnection(Connection.open(endpoint), REPLY_TIMEOUT_MS);
  }

  /**
   * Whether this connection passes through the gateway's relay in a `durable` topology. False if the server refuses
   * `CLIENT INFO`, as old and managed servers do.
   */
  async isRelayed(): Promise<boolean> {
    const client = await this.ask('CLIENT', 'INFO').catch(() => '');
    return clientsIn(String(client)).some(isRelayed);
  }
}

import { hasReadOnlyData } from '../../contract/receiving.js';
import type { Address } from '../../redis/address.js';
import { queryInfo } from '../../redis/client.js';
import { Connection } from '../../redis/connection.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { findMaster } from '../../redis/find-master.js';
import { replicasIn } from '../../redis/info.js';
import { describe } from '../../redis/outcome.js';
import { fetchIncarnation, leadingStatus } from '../runtime/leading-status.js';

const REPLY_TIMEOUT_MS = 2000;
/** A replica that lags more than this is not used. */
const MAX_LAG_MS = 2000;

export interface BackupSource {
  /**
   * Returns the ID of the topology's data set, which changes when the topology is recreated.
   * @throws Error unless the topology is active or a standby
   */
  incarnation(): Promise<string>;
  master(): Promise<Endpoint>;
  /** Returns the replicas that are in sync. @throws Error if there is none */
  replicas(): Promise<[Endpoint, ...Endpoint[]]>;
}

export interface SentinelSourceOptions {
  readonly masterName: string;
  readonly sentinels: readonly Address[];
  readonly agentPort: number;
  /**
   * The servers, by ordinal. A standby site has no master, so its elected head takes the master's place there.
   * @default - the topology is never a standby
   */
  readonly standbyServers?: readonly Address[];
  /** Returns the credentials. It is called for each connection, because passwords and certificates can change. */
  login(): Pick<Endpoint, 'user' | 'password' | 'tls'>;
}

export class SentinelSource implements BackupSource {
  constructor(private readonly options: SentinelSourceOptions) {}

  /**
   * Returns the ID of the topology's data set. The ID is read from the master's agent, because the replicas' agents
   * learn of a change slightly later.
   */
  async incarnation(): Promise<string> {
    const { host } = await this.master();
    return incarnationAt({ host, port: this.options.agentPort });
  }

  async master(): Promise<Endpoint> {
    const { masterName, sentinels, standbyServers = [], agentPort: port } = this.options;
    const status = await leadingStatus(
      standbyServers.map(({ host }) => fetchIncarnation({ host, port }, REPLY_TIMEOUT_MS)),
    );
    const head = standbyServers[status?.head ?? -1];
    if (head && hasReadOnlyData(status)) return this.endpoint(head);
    const discovery = {
      masterName,
      sentinels: () => sentinels.map((address) => this.endpoint(address)),
      server: (host: string, port: number) => this.endpoint({ host, port }),
    };
    let failure = '';
    for (const turn of sentinels.keys()) {
      const found = await findMaster(discovery, turn);
      if (found instanceof Connection) {
        found.close();
        return found.endpoint;
      }
      failure = describe(found);
    }
    throw new Error(`No master was found: ${failure}`);
  }

  /**
   * Returns the replicas that are in sync. Backups never replicate from the master, because the Sentinels would
   * register the backup program as a replica and never remove it.
   */
  async replicas(): Promise<[Endpoint, ...Endpoint[]]> {
    const inSync = replicasIn(await queryInfo(await this.master())).filter(
      ({ state, port, lagMs }) => state === 'online' && port > 0 && lagMs <= MAX_LAG_MS,
    );
    const [first, ...others] = inSync.map((replica) => this.endpoint(replica));
    if (!first) throw new Error('No replica is in sync with the master.');
    return [first, ...others];
  }

  private endpoint({ host, port }: Address): Endpoint {
    return { host, port, connectTimeoutMs: REPLY_TIMEOUT_MS, ...this.options.login() };
  }
}

/**
 * Returns the ID of the topology's data set, which changes when the topology is recreated. All `agents` are asked, and
 * the first valid reply is used.
 */
export function activeIncarnation(agents: readonly Address[]): Promise<string> {
  return Promise.any(agents.map(incarnationAt)).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}

async function incarnationAt(agent: Address): Promise<string> {
  const status = await fetchIncarnation(agent, REPLY_TIMEOUT_MS);
  if ((status?.phase === 'active' || hasReadOnlyData(status)) && status?.id !== undefined) return status.id;
  throw new Error(`The agent at ${agent.host} does not report an active data set yet.`);
}

import type { RehearsalEndpoints } from '../../../src/cli/rehearse/endpoints.js';
import { discoveryOf } from '../../../src/cli/rehearse/view.js';
import { REDIS_PORT } from '../../../src/contract/ports.js';
import { MasterWatch } from '../../../src/redis/master-watch.js';
import { describe, type Outcome, type Reply } from '../../../src/redis/outcome.js';
import { ReconnectingConnection } from '../../../src/redis/reconnecting-connection.js';
import type { WorkloadClient } from '../durability/workload.js';

const CONNECT_TIMEOUT_MS = 1000;
const RETRY_MS = 100;
/** A sticky client outwaits every fault, so that it receives any reply that a deposed master releases late. */
const REPLY_TIMEOUT_MS = { sentinel: 2000, sticky: 10_000 } as const;

/**
 * A `sentinel` client follows the Sentinels. A `sticky` client ignores them. It stays with a relay until a command fails, and
 * then tries the next pod.
 */
type Routing = keyof typeof REPLY_TIMEOUT_MS;

/**
 * Creates two writers and one reader for each kind of routing.
 * @param evicts see `WorkloadClient`
 */
export function relayClients(endpoints: RehearsalEndpoints, evicts = false): WorkloadClient[] {
  return (['sticky', 'sentinel'] as const).flatMap((routing) =>
    [0, 1, 2].map((index) => new RelayClient(endpoints, routing, index, evicts)),
  );
}

/** A client of the master's relay. It never sends `WAIT`, and never resends a command. */
class RelayClient implements WorkloadClient {
  readonly plan: WorkloadClient['plan'];
  readonly replyTimes: number[] = [];
  readonly errors: string[] = [];
  private readonly connection: ReconnectingConnection;
  private readonly watch?: MasterWatch;

  constructor(
    endpoints: RehearsalEndpoints,
    private readonly routing: Routing,
    index: number,
    evicts: boolean,
  ) {
    this.plan = { name: `${routing} ${index}`, onlyReads: index === 2, expires: true, evicts };
    const discovery = discoveryOf(endpoints, CONNECT_TIMEOUT_MS);
    if (routing === 'sentinel') {
      this.watch = new MasterWatch(discovery);
      this.connection = ReconnectingConnection.toMaster(discovery, this.watch, { first: index, retryMs: RETRY_MS });
    } else {
      const hosts = endpoints.servers.map(endpoints.addressOf);
      let attempt = index;
      const nextRelay = () => discovery.server(hosts[attempt++ % hosts.length] as string, REDIS_PORT);
      this.connection = ReconnectingConnection.toServer(nextRelay, { retryMs: RETRY_MS });
    }
  }

  get lastOutput(): string {
    return this.connection.lastFailure;
  }

  /** The constructor has already begun to connect. */
  async start(): Promise<void> {}

  send(request: readonly string[]): Promise<{ readonly value: unknown } | undefined> {
    return this.pipeline([request]);
  }

  async transact(request: readonly string[]): Promise<{ readonly value: unknown } | undefined> {
    const reply = await this.pipeline([['MULTI'], request, ['EXEC']]);
    const [value] = (reply?.value ?? []) as Reply[];
    // An error of a queued command is an object among the results.
    return value === undefined || (typeof value === 'object' && value !== null) ? undefined : { value };
  }

  close(): void {
    this.connection.close();
    this.watch?.close();
  }

  /** Returns the reply to the last request. */
  private async pipeline(requests: readonly (readonly string[])[]): Promise<{ readonly value: unknown } | undefined> {
    const connection = await this.connection.connected();
    if (!connection) return undefined;
    const outcomes = await Promise.all(requests.map((one) => connection.send(one, REPLY_TIMEOUT_MS[this.routing])));
    const outcome = outcomes.at(-1) as Outcome;
    if (outcome.kind === 'reply') {
      this.replyTimes.push(performance.now());
      return { value: outcome.reply };
    }
    this.errors.push(describe(outcome));
    this.connection.disconnect(describe(outcome), connection);
    return undefined;
  }
}

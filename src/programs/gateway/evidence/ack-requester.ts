import { CONFIRM_CHANNEL } from '../../../contract/agent-keys.js';
import type { RelayAccess } from '../../../contract/relay.js';
import { Connection } from '../../../redis/connection.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { RELAY_WAIT_MS } from '../release/host.js';

/**
 * PUBLISH would cause an endless loop: its message would reach clients that run `PSUBSCRIBE *`, and delivering it would
 * need another confirmation.
 */
export const MARKER = ['SPUBLISH', CONFIRM_CHANNEL, ''];
export const SET_NAME = ['CLIENT', 'SETNAME', 'relay-confirm'];
const TRAFFIC_INTERVAL_MS = 2;
/** The longest time for which TCP delays its acknowledgement. */
const MAX_TRAFFIC_MS = 40;

/** Makes the replicas' acknowledgements arrive sooner. It affects only speed. */
export class AckRequester {
  private connection?: Connection;
  private isBusy = false;

  /** @param usesNagle whether a replica holds an acknowledgement until TCP has confirmed its previous one, as Valkey 9.1 does */
  constructor(
    private readonly endpoint: (access: RelayAccess) => Endpoint,
    private readonly usesNagle: boolean,
  ) {}

  /** Makes the server ask its replicas for their offsets, which it does for a blocked `WAIT`. */
  request(access: RelayAccess): void {
    if (!this.usesNagle) this.send(access, MARKER, ['WAIT', '1', String(RELAY_WAIT_MS)]);
  }

  /** Keeps packets flowing to the replicas until `wait` resolves. They carry the confirmations of TCP. */
  during(access: RelayAccess, wait: Promise<unknown>): void {
    if (!this.usesNagle) return;
    const until = performance.now() + MAX_TRAFFIC_MS;
    const timer = setInterval(
      () => (performance.now() < until ? this.send(access, MARKER) : stop()),
      TRAFFIC_INTERVAL_MS,
    );
    const stop = () => clearInterval(timer);
    void wait.then(stop);
  }

  close(): void {
    this.connection?.close();
  }

  private send(access: RelayAccess, ...commands: readonly (readonly string[])[]): void {
    if (this.isBusy) return;
    if (!this.connection || this.connection.state === 'closed')
      this.connection = Connection.open(this.endpoint(access), { setup: [SET_NAME] });
    this.isBusy = true;
    void Promise.all(commands.map((command) => this.connection?.send(command))).then(() => {
      this.isBusy = false;
    });
  }
}

import { EventEmitter } from 'node:events';
import { Connection } from './connection.js';
import { type Discovery, reportedAddress, type SentinelSender } from './sentinel.js';

const RESUBSCRIBE_DELAY_MS = 200;
/**
 * The interval and timeout of the pings on each Sentinel subscription. Pings are needed because a node that dies does
 * not close its connections.
 */
const PING_INTERVAL_MS = 1000;

/**
 * Subscribes to all Sentinels, and emits `change` when a Sentinel reports a different master than it did before. All
 * clients of a program share one instance. Reports from different Sentinels are not compared with each other, because
 * some Sentinels still report the old master for a second after a failover.
 */
export class MasterWatch extends EventEmitter<{ change: [host: string] }> {
  private readonly connections = new Map<number, Connection>();
  private readonly queryConnections = new Map<number, Connection>();
  /** The master that each Sentinel last reported. */
  private readonly reported = new Map<number, string>();
  private readonly pinging: NodeJS.Timeout;
  private closed = false;

  constructor(private readonly discovery: Discovery) {
    super();
    this.setMaxListeners(0);
    for (const index of discovery.sentinels().keys()) this.subscribe(index);
    this.pinging = setInterval(() => this.ping(), PING_INTERVAL_MS);
  }

  /**
   * Queries a Sentinel over a persistent connection that all clients share. A new connection for each query would need
   * a TLS handshake, which would take CPU away from a running failover.
   */
  readonly ask: SentinelSender = async (index, command, timeoutMs) => {
    const sentinel = this.discovery.sentinels()[index];
    if (this.closed || !sentinel) return { kind: 'refused', message: 'the connections to the Sentinels are closed' };
    let connection = this.queryConnections.get(index);
    if (!connection || connection.state === 'closed') {
      connection = Connection.open({ ...sentinel, connectTimeoutMs: timeoutMs });
      this.queryConnections.set(index, connection);
    }
    const outcome = await connection.send(command, timeoutMs);
    if (outcome.kind === 'silent') connection.close();
    return outcome;
  };

  close(): void {
    this.closed = true;
    clearInterval(this.pinging);
    for (const connection of [...this.connections.values(), ...this.queryConnections.values()]) connection.close();
  }

  private subscribe(index: number): void {
    const sentinel = this.discovery.sentinels()[index];
    if (this.closed || !sentinel) return;
    const { masterName } = this.discovery;
    const connection = Connection.open(sentinel, {
      onPush: ([, , text]) => {
        const [name, , , host] = String(text).split(' ');
        if (name === masterName && host) this.recordMaster(index, host);
      },
    });
    this.connections.set(index, connection);
    // The query detects a failover from before the subscription. Both commands are sent in one packet, so no failover
    // can happen between them.
    void connection.send(['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName]).then((outcome) => {
      const address = outcome.kind === 'reply' ? reportedAddress(outcome.reply) : undefined;
      if (address) this.recordMaster(index, address.host);
    });
    void connection.send(['SUBSCRIBE', '+switch-master']);
    void connection.closed.then(() => setTimeout(() => this.subscribe(index), RESUBSCRIBE_DELAY_MS).unref());
  }

  private recordMaster(index: number, host: string): void {
    const before = this.reported.get(index);
    this.reported.set(index, host);
    if (before !== undefined && before !== host) this.emit('change', host);
  }

  private ping(): void {
    for (const connection of this.connections.values()) {
      void connection.send(['PING'], PING_INTERVAL_MS).then(({ kind }) => {
        if (kind === 'silent') connection.close();
      });
    }
  }
}

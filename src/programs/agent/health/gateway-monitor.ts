import { request } from 'node:http';
import {
  FSYNC_HEARTBEAT,
  GATEWAY_HEARTBEAT_PATH,
  GATEWAY_SILENCE_MS,
  REFUSAL_HEARTBEAT,
} from '../../../contract/relay.js';
import type { Address } from '../../../redis/endpoint.js';
import type { AgentContext } from '../agent-context.js';

const RECONNECT_MS = 250;
/**
 * How long a gateway may take to start after the agent. Until then, it is assumed to be about to serve, so a dead
 * gateway stops writes for this long after a restart of the agent.
 */
const STARTUP_MS = 3000;

/** Monitors the pod's gateway through one open HTTP response, on which the gateway sends a heartbeat every second. */
export class GatewayMonitor {
  /** The time from which the gateway counts as down unless a heartbeat arrives, on the agent's clock. */
  downAt: number;
  /** The last time at which the gateway has reported that it refuses clients. */
  refusedAt?: number;
  private reportsFsyncs = false;

  constructor(
    private readonly context: Pick<AgentContext, 'clock' | 'changed'>,
    private readonly address: Address,
  ) {
    this.downAt = context.clock.now() + STARTUP_MS;
    this.connect();
  }

  /** Whether the relay fsyncs the server's append-only file. */
  get fsyncs(): boolean {
    return this.reportsFsyncs && this.context.clock.now() < this.downAt;
  }

  private connect(): void {
    request({ ...this.address, path: GATEWAY_HEARTBEAT_PATH, method: 'POST', agent: false }, (response) => {
      response.on('data', (heartbeats: Buffer) => this.receive(heartbeats)).once('close', () => this.expireIn(0));
    })
      .on('error', () => {})
      .once('close', () => setTimeout(() => this.connect(), RECONNECT_MS).unref())
      .end();
  }

  private receive(heartbeats: Buffer): void {
    if (heartbeats.includes(REFUSAL_HEARTBEAT)) this.refusedAt = this.context.clock.now();
    this.expireIn(GATEWAY_SILENCE_MS);
    const fsyncs = heartbeats.toString().endsWith(FSYNC_HEARTBEAT);
    if (fsyncs !== this.reportsFsyncs) this.context.changed();
    this.reportsFsyncs = fsyncs;
  }

  private expireIn(ms: number): void {
    const now = this.context.clock.now();
    const wasDown = now >= this.downAt;
    this.downAt = now + ms;
    if (wasDown || ms === 0) this.context.changed();
  }
}

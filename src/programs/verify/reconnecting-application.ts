import { Redis } from 'ioredis';
import { masterOptions } from './application.js';
import { messageOf } from './finding.js';
import type { ProgramSettings } from './job-settings.js';

const RECONNECT_DELAY_MS = 50;

/** The timeout for connecting and for each command during a drill. */
const COMMAND_TIMEOUT_MS = 1000;

/**
 * A connection to the master that reconnects through the Sentinels after a failover, like an application's connection.
 * Commands are never resent, because that would hide a lost write.
 */
export class ReconnectingApplicationConnection {
  readonly redis: Redis;
  /** The last connection error, for messages. */
  lastError = 'none';
  private closed = false;

  constructor(settings: ProgramSettings) {
    this.redis = new Redis({
      ...masterOptions(settings),
      connectTimeout: COMMAND_TIMEOUT_MS,
      // This timeout includes connecting. A shorter one makes a client on a busy node skip from Sentinel to Sentinel.
      sentinelCommandTimeout: COMMAND_TIMEOUT_MS,
      commandTimeout: COMMAND_TIMEOUT_MS,
      // Do not wait long for an unresponsive master to close the connection.
      disconnectTimeout: 200,
      retryStrategy: () => RECONNECT_DELAY_MS,
      sentinelRetryStrategy: () => RECONNECT_DELAY_MS,
      sentinelReconnectStrategy: () => 1000,
      maxRetriesPerRequest: 0,
      autoResendUnfulfilledCommands: false,
      // Queued commands would be sent in a burst after an outage.
      enableOfflineQueue: false,
      // `READONLY` means that the master has been demoted.
      reconnectOnError: (error) => error.message.startsWith('READONLY'),
    });
    for (const event of ['error', 'sentinelError']) {
      this.redis.on(event, (error: unknown) => {
        this.lastError = messageOf(error);
      });
    }
    // ioredis 6.0.0 stops for good if `+switch-master` arrives while it is reconnecting, regardless of `retryStrategy`.
    // The application has to connect again itself.
    this.redis.on('end', () => setTimeout(() => this.reopen(), RECONNECT_DELAY_MS));
  }

  /** Whether commands can be sent now. */
  get open(): boolean {
    return this.redis.status === 'ready';
  }

  close(): void {
    this.closed = true;
    this.redis.disconnect();
  }

  private reopen(): void {
    if (!this.closed) this.redis.connect().catch(() => {});
  }
}

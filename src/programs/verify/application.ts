// The only module that uses ioredis. Testing what an application experiences requires a client that applications really
// use.

import { Redis, type RedisOptions, ReplyError as RedisReplyError } from 'ioredis';
import { OPERATION_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { within } from '../../redis/timer.js';
import { type CommandTarget, NoReply, noReplyMessage, ReplyError } from './connection.js';
import { messageOf } from './finding.js';
import type { ProgramSettings } from './job-settings.js';

const RECONNECT_DELAY_MS = 50;

/** The timeout for connecting and for each command during a drill. */
const COMMAND_TIMEOUT_MS = 1000;

function masterOptions(settings: ProgramSettings): RedisOptions {
  const { sentinels, fronts = sentinels, masterName, user, password, sentinelPassword, tls } = settings;
  return {
    sentinels: fronts.map(({ host, port }) => ({ host, port })),
    name: masterName,
    role: 'master',
    username: user,
    password,
    sentinelUsername: user,
    sentinelPassword,
    ...(tls && { tls: { ...tls }, sentinelTLS: { ...tls }, enableTLSForSentinelMode: true }),
    // Without this, a frozen master would block the client forever.
    failoverDetector: true,
  };
}

/**
 * A connection to the master for the checks. It connects on first use and never retries, so every failure is reported.
 */
export class ApplicationConnection implements CommandTarget {
  private readonly redis: Redis;
  private readonly address: string;
  private lastError: Error | undefined;

  constructor(settings: ProgramSettings) {
    this.address = `master '${settings.masterName}'`;
    this.redis = new Redis({
      ...masterOptions(settings),
      // Retries would hide failures, so all of them are disabled.
      lazyConnect: true,
      retryStrategy: null,
      maxRetriesPerRequest: 0,
      autoResendUnfulfilledCommands: false,
      connectTimeout: OPERATION_TIMEOUT_MS,
      commandTimeout: OPERATION_TIMEOUT_MS,
      sentinelCommandTimeout: OPERATION_TIMEOUT_MS,
      sentinelRetryStrategy: () => null,
      sentinelReconnectStrategy: () => null,
    });
    // A command only fails with "Connection is closed". The actual cause arrives as an event.
    this.redis.on('error', (error: Error) => {
      this.lastError = error;
    });
  }

  async ask(command: string, ...args: string[]): Promise<unknown> {
    try {
      if (this.redis.status === 'wait') await this.connect();
      return await this.redis.call(command, ...args);
    } catch (error) {
      throw this.explained(error);
    }
  }

  close(): void {
    this.redis.disconnect();
  }

  /**
   * Connects with an overall timeout. ioredis limits each step, but not the total time spent on several unresponsive
   * Sentinels.
   */
  private async connect(): Promise<void> {
    const connected = this.redis.connect().then(() => true);
    if (!(await within(2 * OPERATION_TIMEOUT_MS, connected))) throw new Error('connecting timed out');
  }

  private explained(error: unknown): Error {
    const isGeneric =
      !isIoredisReplyError(error) && /Connection is closed|max retries per request/.test(messageOf(error));
    const cause = isGeneric ? (this.lastError ?? error) : error;
    if (isIoredisReplyError(cause)) return new ReplyError(cause.message);
    const text = /timed? ?out/i.test(messageOf(cause)) ? noReplyMessage() : messageOf(cause);
    return new NoReply(`${this.address}: ${text}`);
  }
}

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

export function isIoredisReplyError(error: unknown): error is Error {
  return error instanceof RedisReplyError;
}

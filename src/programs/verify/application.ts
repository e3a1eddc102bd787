// The only module that uses ioredis. Testing what an application experiences requires a client that applications really
// use.

import { Redis, type RedisOptions, ReplyError as RedisReplyError } from 'ioredis';
import { OPERATION_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { within } from '../../redis/timer.js';
import { type CommandTarget, NoReply, noReplyMessage, ReplyError } from './connection.js';
import { messageOf } from './finding.js';
import type { ProgramSettings } from './job-settings.js';

export function masterOptions(settings: ProgramSettings): RedisOptions {
  const { sentinels, masterName, user, password, tls } = settings;
  return {
    // The Job's ACL user may not send CLIENT SETINFO, and `diagnose` would report the denial.
    disableClientInfo: true,
    sentinels: sentinels.map(({ host, port }) => ({ host, port })),
    name: masterName,
    role: 'master',
    username: user,
    password,
    sentinelUsername: user,
    sentinelPassword: password,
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

export function isIoredisReplyError(error: unknown): error is Error {
  return error instanceof RedisReplyError;
}

import { CommandFailed } from './client.js';
import { Connection } from './connection.js';
import type { Endpoint } from './endpoint.js';
import { describe } from './outcome.js';

/** A connection for frequent requests. It is opened on demand, and again after any failure. */
export class PolledConnection {
  private connection?: Connection;

  /** @param endpoint called for each connection, because passwords and certificates can change */
  constructor(
    private readonly endpoint: () => Endpoint,
    private readonly timeoutMs: number,
  ) {}

  /**
   * Sends a command, and returns its reply as text.
   * @throws CommandFailed - if there is no reply in time, or the reply is an error
   */
  async ask(...command: string[]): Promise<string> {
    if (!this.connection || this.connection.state === 'closed') {
      this.connection = Connection.open({ ...this.endpoint(), connectTimeoutMs: this.timeoutMs });
    }
    const { connection } = this;
    const outcome = await connection.send(command, this.timeoutMs);
    if (outcome.kind === 'reply') return String(outcome.reply);
    connection.close();
    throw new CommandFailed(
      `${connection.endpoint.host}:${connection.endpoint.port}: ${describe(outcome)}`,
      outcome.kind,
    );
  }

  close(): void {
    this.connection?.close();
  }
}

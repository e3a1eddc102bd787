import { encodeCommands } from '../../src/redis/encode.js';
import { dial, type Endpoint } from '../../src/redis/endpoint.js';
import type { ErrorReply, Reply } from '../../src/redis/outcome.js';
import { LIMITS, Parser } from '../../src/redis/parser.js';

/** A pipelining client whose strings have one character for each byte. Errors are returned as replies. */
export class BinaryClient {
  private readonly socket;
  private readonly pending = new Map<number, { resolve(reply: Reply): void; reject(error: Error): void }>();
  private sent = 0;
  private received = 0;

  constructor(server: Endpoint) {
    const onReply = (reply: Reply) => {
      this.pending.get(this.received)?.resolve(reply);
      this.pending.delete(this.received++);
    };
    const parser = new Parser(onReply, { ...LIMITS, replyBytes: 500 * 2 ** 20 }, 'latin1');
    this.socket = dial(server).on('data', (chunk: Buffer) => parser.take(chunk));
    this.socket.on('error', () => {});
    this.socket.on('close', () => {
      for (const { reject } of this.pending.values()) reject(new Error(`${server.port} closed the connection`));
    });
    if (server.password === undefined) return;
    void this.send('AUTH', server.user ?? 'default', Buffer.from(server.password).toString('latin1'));
  }

  send<T = Reply>(...command: string[]): Promise<T> {
    if (this.socket.writableCorked === 0) {
      this.socket.cork();
      process.nextTick(() => this.socket.uncork());
    }
    if (this.socket.destroyed) return Promise.reject(new Error('the connection is closed'));
    this.socket.write(encodeCommands([command.map((text) => Buffer.from(text, 'latin1'))]));
    return new Promise((resolve, reject) => this.pending.set(this.sent++, { resolve: resolve as () => void, reject }));
  }

  /** Like `send`, but throws an error reply. */
  async ask<T = Reply>(...command: string[]): Promise<T> {
    const reply = await this.send<T>(...command);
    if (isError(reply)) throw new Error(`${command[0]}: ${reply.error}`);
    return reply;
  }

  close(): void {
    this.socket.destroy();
  }
}

/** Returns the names and values of a flat reply, such as that of HGETALL. */
export function pairs<T>(flat: readonly T[]): [T, T][] {
  return Array.from({ length: flat.length / 2 }, (_, at) => [flat[2 * at] as T, flat[2 * at + 1] as T]);
}

export function isError(reply: unknown): reply is ErrorReply {
  return typeof reply === 'object' && reply !== null && 'error' in reply;
}

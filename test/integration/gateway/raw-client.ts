import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { encode } from '../../../src/redis/encode.js';
import { Parser } from '../../../src/redis/parser.js';
import { host } from './relayed-servers.js';

/** A client that sends and returns bytes, with one character for each. */
export class RawClient {
  readonly socket: Socket;
  private received = '';
  private replies = 0;
  private readonly parser = new Parser(() => this.replies++);
  private changed = () => {};

  constructor(port: number) {
    this.socket = connect({ host, port, noDelay: true }).on('error', () => {});
    this.socket.on('close', () => this.changed());
    this.socket.on('data', (chunk: Buffer) => {
      this.received += chunk.toString('latin1');
      this.parser.take(chunk);
      this.changed();
    });
    onTestFinished(() => void this.socket.destroy());
  }

  /** Sends the fragments one after another. Returns the next `count` replies, or less if the connection closes. */
  async exchange(fragments: readonly string[], count = 1): Promise<string> {
    for (const [index, fragment] of fragments.entries()) {
      if (index > 0) await nextTurn();
      this.socket.write(fragment, 'latin1');
    }
    while (this.replies < count && !this.socket.closed) {
      await new Promise<void>((resolve) => {
        this.changed = resolve;
      });
    }
    const { received } = this;
    this.received = '';
    this.replies = 0;
    return received;
  }

  ask(...command: string[]): Promise<string> {
    return this.exchange([encode(command)]);
  }

  async closed(): Promise<void> {
    if (!this.socket.closed) await once(this.socket, 'close');
  }
}

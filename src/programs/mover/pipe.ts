import { authCommand, dial, type Endpoint, needsNoPassword, outcomeOfError } from '../../redis/endpoint.js';
import { describe, isList, type Reply } from '../../redis/outcome.js';
import { LIMITS, Parser } from '../../redis/parser.js';
import { type Argument, encodeCommands } from '../replication/resp.js';

type ReplyHandler = (reply: Reply) => void;

/** The timeout for a reply. The value is high because the server may be serializing a large value. */
const REPLY_TIMEOUT_MS = 20_000;

/**
 * The parser's limits for replies that can hold a whole value. A reply becomes a string, and 500 MiB is about the
 * longest string that Node.js supports.
 */
const BINARY_LIMITS = { ...LIMITS, replyBytes: 500 * 1024 * 1024 };

export interface PipeOptions {
  /** Receives the published messages on a connection that only subscribes. */
  readonly onMessage?: (channel: string, message: Reply) => void;
}

/**
 * A pipelined connection for binary data: the strings in its replies have one character for each byte. The connection
 * closes at the first failure.
 */
export class Pipe {
  private readonly socket;
  private readonly handlers: ReplyHandler[] = [];
  /**
   * The number of entries at the start of `handlers` that have been called. They are removed in bulk, because a
   * `shift()` for each reply is slow on a long array.
   */
  private handled = 0;
  private readonly unsent: (readonly Argument[])[] = [];
  private isClosed = false;

  /** @param onFailure called once if the connection fails; no handler is called afterwards */
  constructor(
    private readonly endpoint: Endpoint,
    private readonly onFailure: (reason: Error) => void,
    { onMessage }: PipeOptions = {},
  ) {
    const onReply: ReplyHandler = (reply) => {
      const isMessage = onMessage && isList(reply) && /^p?message$/.test(String(reply[0]));
      if (isMessage) onMessage(String(reply.at(-2)), reply.at(-1) ?? null);
      else this.receive(reply);
    };
    const parser = new Parser(onReply, BINARY_LIMITS, 'latin1');
    this.socket = dial(endpoint).setTimeout(REPLY_TIMEOUT_MS);
    this.socket.on('data', (chunk: Buffer) => {
      try {
        parser.take(chunk);
      } catch (error) {
        this.fail((error as Error).message);
      }
    });
    this.socket.on('timeout', () => this.handlers.length > 0 && this.fail('no reply'));
    this.socket.on('error', (error) => this.fail(describe(outcomeOfError(error, REPLY_TIMEOUT_MS))));
    this.socket.on('close', () => this.fail('the connection was closed'));
    const login = authCommand(endpoint);
    if (!login) return;
    this.send(login, (reply) => {
      const error = errorIn(reply);
      if (error && !needsNoPassword(error)) this.fail(error);
    });
  }

  /**
   * Sends a command, and passes its reply to `handler`. Commands that are sent in the same turn of the event loop go
   * out in one write.
   */
  send(command: readonly Argument[], handler: ReplyHandler): void {
    if (this.unsent.length === 0) process.nextTick(() => this.flush());
    this.unsent.push(command);
    this.handlers.push(handler);
  }

  close(): void {
    this.isClosed = true;
    this.socket.destroy();
  }

  private flush(): void {
    const commands = this.unsent.splice(0);
    if (!this.isClosed) this.socket.write(encodeCommands(commands));
  }

  private receive(reply: Reply): void {
    if (this.isClosed) return;
    const handler = this.handlers[this.handled];
    if (!handler) {
      this.fail(errorIn(reply) ?? 'an unexpected reply');
      return;
    }
    if (2 * ++this.handled >= this.handlers.length) {
      this.handlers.splice(0, this.handled);
      this.handled = 0;
    }
    handler(reply);
  }

  private fail(reason: string): void {
    if (this.isClosed) return;
    this.close();
    this.onFailure(new Error(`${this.endpoint.host}:${this.endpoint.port}: ${reason}`));
  }
}

/** Returns the text of an error reply, or of the first error inside an array. */
export function errorIn(reply: Reply): string | undefined {
  if (typeof reply !== 'object' || reply === null) return undefined;
  if ('error' in reply) return reply.error;
  for (const one of reply) {
    const error = errorIn(one);
    if (error !== undefined) return error;
  }
  return undefined;
}

import { authCommand, dial, type Endpoint, needsNoPassword, outcomeOfError } from '../../redis/endpoint.js';
import { describe, isList, type Reply } from '../../redis/outcome.js';
import { LIMITS, Parser } from '../../redis/parser.js';
import type { Argument } from '../replication/rdb/restore.js';

type Take = (reply: Reply) => void;

/** Small pieces are sent together, bytes. */
const TOGETHER = 256 * 1024;
/** A sign, the digits of a length, CR LF; bytes. */
const MAX_HEAD = 16;
const [ARRAY, STRING, ZERO, CR, LF] = [0x2a, 0x24, 0x30, 0x0d, 0x0a];
/** What may be under way before whoever writes is to wait, bytes. */
const MAX_UNDER_WAY = 16 * 1024 * 1024;
/** A server that has not answered for so long is left, ms: it may be reading a large value. */
const SILENT_MS = 20_000;
const LOOK_MS = 1000;

/** A reply may be a whole value, and becomes a string: this is about the longest that Node has. */
const BINARY_LIMITS = { ...LIMITS, replyBytes: 500 * 1024 * 1024 };

export interface PipeOptions {
  /** Whether the strings of replies have one character for each byte. @default false - they are UTF-8 */
  readonly isBinary?: boolean;
  /** Told what is published, on a connection that does nothing but subscribe. @default - it does not */
  readonly onMessage?: (channel: string, message: Reply) => void;
}

/** A connection that carries any bytes, and many commands at a time. It ends at the first thing that goes wrong. */
export class Pipe {
  private readonly socket;
  private readonly waiting: { readonly take: Take; readonly bytes: number }[] = [];
  /** How many of them are answered. They are taken out many at a time: `shift()` copies a long list. */
  private answered = 0;
  private readonly timer: NodeJS.Timeout;
  private together = Buffer.allocUnsafeSlow(TOGETHER);
  /** How much of `together` is written. */
  private size = 0;
  /** In all, bytes. */
  private sent = 0;
  private underWay = 0;
  private heardAt = performance.now();
  private whenRoom?: () => void;
  private isOver = false;

  /** @param ended told why, once; nothing is answered after that */
  constructor(
    private readonly endpoint: Endpoint,
    private readonly ended: (why: Error) => void,
    { isBinary = false, onMessage }: PipeOptions = {},
  ) {
    const take: Take = (reply) => {
      if (onMessage && isList(reply) && /^p?message$/.test(String(reply[0])))
        onMessage(String(reply.at(-2)), reply.at(-1) ?? null);
      else this.receive(reply);
    };
    const parser = isBinary ? new Parser(take, BINARY_LIMITS, 'latin1') : new Parser(take);
    this.socket = dial(endpoint);
    this.socket.on('data', (chunk: Buffer) => {
      this.heardAt = performance.now();
      try {
        parser.take(chunk);
      } catch (error) {
        this.end(error as Error);
      }
    });
    this.socket.on('error', (error) => this.end(new Error(describe(outcomeOfError(error, LOOK_MS)))));
    this.socket.on('close', () => this.end(new Error('the connection was closed')));
    this.timer = setInterval(() => {
      if (this.waiting.length === 0) this.heardAt = performance.now();
      else if (performance.now() - this.heardAt > SILENT_MS) this.end(new Error('no answer'));
    }, LOOK_MS);
    const auth = authCommand(endpoint);
    if (auth) {
      this.send(auth, (reply) => {
        const error = errorIn(reply);
        if (error && !needsNoPassword(error)) this.end(new Error(error));
      });
    }
  }

  /** Whether whoever writes had better wait for `room()`. */
  get isFull(): boolean {
    return this.underWay > MAX_UNDER_WAY;
  }

  /** Calls it once there is room again. */
  room(then: () => void): void {
    this.whenRoom = then;
  }

  send(command: readonly Argument[], take: Take): void {
    const before = this.sent;
    this.writeHead(ARRAY, command.length);
    for (const argument of command) {
      const length = typeof argument === 'string' ? Buffer.byteLength(argument) : argument.length;
      this.writeHead(STRING, length);
      if (typeof argument === 'string') this.writeText(argument, length);
      else this.writeBytes(argument);
      this.endLine();
    }
    this.expect(take, this.sent - before);
  }

  /** Commands that are written already. */
  sendBytes(bytes: Buffer, take: Take): void {
    this.writeBytes(bytes);
    this.expect(take, bytes.length);
  }

  close(): void {
    this.isOver = true;
    clearInterval(this.timer);
    this.socket.destroy();
  }

  private expect(take: Take, bytes: number): void {
    this.waiting.push({ take, bytes });
    this.underWay += bytes;
  }

  /** Byte by byte: to make a text of it and encode that takes longer than to copy a value of 1 KB. */
  private writeHead(sign: number, length: number): void {
    this.makeRoom(MAX_HEAD);
    let digits = 1;
    for (let limit = 10; limit <= length; limit *= 10) digits++;
    this.together[this.size] = sign;
    for (let place = digits, rest = length; place > 0; place--, rest = Math.floor(rest / 10)) {
      this.together[this.size + place] = ZERO + (rest % 10);
    }
    this.advance(1 + digits);
    this.endLine();
  }

  private endLine(): void {
    this.makeRoom(2);
    this.together[this.size] = CR;
    this.together[this.size + 1] = LF;
    this.advance(2);
  }

  private writeText(text: string, bytes: number): void {
    if (bytes > TOGETHER) {
      this.writeBytes(Buffer.from(text));
      return;
    }
    this.makeRoom(bytes);
    this.advance(this.together.write(text, this.size));
  }

  private writeBytes(bytes: Buffer): void {
    if (bytes.length > TOGETHER / 4) {
      this.flush();
      this.sent += bytes.length;
      if (!this.isOver) this.socket.write(bytes);
      return;
    }
    this.makeRoom(bytes.length);
    this.together.set(bytes, this.size);
    this.advance(bytes.length);
  }

  private makeRoom(bytes: number): void {
    if (this.size + bytes > TOGETHER) this.flush();
    if (this.size === 0) setImmediate(() => this.flush());
  }

  private advance(bytes: number): void {
    this.size += bytes;
    this.sent += bytes;
  }

  private flush(): void {
    if (this.size === 0) return;
    const bytes = this.together.subarray(0, this.size);
    this.size = 0;
    if (this.isOver) return;
    this.socket.write(bytes);
    // What the socket still holds is not written to again.
    if (this.socket.writableLength > 0) this.together = Buffer.allocUnsafeSlow(TOGETHER);
  }

  private receive(reply: Reply): void {
    if (this.isOver) return;
    const asked = this.waiting[this.answered];
    if (!asked) {
      this.end(new Error(errorIn(reply) ?? 'an answer that nobody had asked for'));
      return;
    }
    if (2 * ++this.answered >= this.waiting.length) {
      this.waiting.splice(0, this.answered);
      this.answered = 0;
    }
    this.underWay -= asked.bytes;
    asked.take(reply);
    if (this.whenRoom && this.underWay < MAX_UNDER_WAY / 2) {
      const then = this.whenRoom;
      this.whenRoom = undefined;
      then();
    }
  }

  private end(why: Error): void {
    if (this.isOver) return;
    this.close();
    this.ended(new Error(`${this.endpoint.host}:${this.endpoint.port}: ${why.message}`));
  }
}

/** What an error says, also where it is the first of several. */
export function errorIn(reply: Reply): string | undefined {
  if (typeof reply !== 'object' || reply === null) return undefined;
  if ('error' in reply) return reply.error;
  for (const one of reply) {
    const error = errorIn(one);
    if (error !== undefined) return error;
  }
  return undefined;
}

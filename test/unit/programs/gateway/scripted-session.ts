import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { BufferBudget } from '../../../../src/programs/gateway/net/wire.js';
import type { ReadCallback } from '../../../../src/programs/gateway/release/clean-reads.js';
import { CommandTable } from '../../../../src/programs/gateway/resp/commands.js';
import { Session, type SessionServices } from '../../../../src/programs/gateway/session/session.js';
import type { Sharer } from '../../../../src/programs/gateway/session/shared-connections.js';
import { encode } from '../../../../src/redis/encode.js';

/** A socket whose peer is the test. All text has one character for each byte. */
class ScriptedSocket extends Duplex {
  /** Without a descriptor, `Wire` writes through the stream. */
  readonly _handle = { fd: -1 };
  private written = '';

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.written += chunk.toString('latin1');
    done();
  }

  /** Delivers each chunk in a buffer that is then overwritten, as a real read does. */
  feed(...chunks: string[]): void {
    for (const chunk of chunks.filter((text) => text !== '')) {
      const bytes = Buffer.from(chunk, 'latin1');
      this.emit('data', bytes);
      bytes.fill('?');
    }
  }

  /** Returns what the session has written since the last call. */
  takeWritten(): string {
    const { written } = this;
    this.written = '';
    return written;
  }
}

const commands = new CommandTable();
commands.learn([
  { name: 'get', keys: [{ first: 1, last: 1, step: 1 }] },
  { name: 'mget', keys: [{ first: 1, last: -1, step: 1 }] },
  { name: 'scan' },
]);

export const requests = (...lines: string[]): string => lines.map((line) => encode(line.split(' '))).join('');

/** A session without a server. The test is its client and its server, and decides when its replies may leave. */
export class ScriptedSession {
  readonly client = new ScriptedSocket();
  readonly server = new ScriptedSocket();
  readonly budget: BufferBudget;
  /** The offsets that the session has reported for its pops. */
  readonly offsets: number[] = [];
  /** The sender of the command on a shared connection. Commands are shared only with `isSharing`. */
  sharer?: Sharer;
  isSharing = false;
  private checks: { readonly keys: readonly string[]; readonly done: ReadCallback }[] = [];
  private releases: ((ticket: number) => void)[] = [];
  private ticket = 1;

  constructor({ budget = new BufferBudget(2 ** 24), relay }: Partial<SessionServices> = {}) {
    this.budget = budget;
    new Session(() => this.client as unknown as Socket, 'master', {
      budget,
      commands,
      openServer: () => this.server as unknown as Socket,
      ports: { master: 6379, member: 6380, read: 6381 },
      relay: relay ?? {
        accept: ({ admit }) => admit()?.start(),
        submit: (forward) => forward(),
        check: (_, keys, done) => this.checks.push({ keys, done }) > 0,
        hold: (_, release) => this.releases.push(release) && this.ticket,
        noteWrite: (_, offset) => this.offsets.push(offset),
        ended: () => {},
      },
      shared: {
        send: (sharer) => {
          if (this.isSharing) this.sharer = sharer;
          return this.isSharing ? 'sent' : 'busy';
        },
      },
      countReplicas: () => Promise.resolve(Infinity),
      needsServerFsync: () => {},
      term: () => 'term',
      loginOverdue: () => {},
      stoppedReading: () => {},
      ended: () => {},
    });
  }

  /** Sends requests, and delivers their replies. */
  exchange(lines: readonly string[], replies: string): this {
    this.client.feed(requests(...lines));
    this.server.feed(replies);
    this.server.takeWritten();
    this.confirm();
    return this;
  }

  /** Ends all checks, and returns what the client gets without a confirmation. */
  check(...changedKeys: string[]): string {
    for (const { keys, done } of this.checks.splice(0))
      done(keys.some((key) => changedKeys.includes(key)) ? 'hold' : 'clean-read');
    return this.client.takeWritten();
  }

  /** Ends all checks, confirms all replies, and returns what the client gets. */
  confirm(): string {
    const clean = this.check();
    for (const release of this.releases.splice(0)) release(this.ticket);
    this.ticket++;
    return clean + this.client.takeWritten();
  }
}

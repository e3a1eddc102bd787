import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { formatEvent } from '../../../../../src/programs/agent/state/events.js';
import { DualModeListener, type ListenerLimits } from '../../../../../src/programs/agent/tls/dual-mode-listener.js';
import { until } from '../../../../support/agent/wait.js';
import { freePort } from '../../../../support/free-port.js';

const HOST = '127.0.0.1';
const HANDSHAKE = Buffer.from([0x16, 0x03, 0x01, 0x02, 0x00]);

/**
 * A fake engine with a plaintext and a TLS port. By default it replies with the port's name and the number of bytes
 * received.
 */
class Engine {
  readonly sockets: Socket[] = [];
  private servers: Server[] = [];

  private constructor(
    readonly plain: number,
    readonly tls: number,
    private readonly speak: (socket: Socket, port: string) => void,
  ) {}

  static async at(ports: readonly number[] = [], speak = echo): Promise<Engine> {
    const [plain = await freePort(), tls = await freePort()] = ports;
    const engine = new Engine(plain, tls, speak);
    await engine.start();
    onTestFinished(() => engine.stop());
    return engine;
  }

  async start(): Promise<void> {
    const listen = async (port: number, name: string) => {
      // Half-open connections let the engine reply after the client has finished sending.
      const server = createServer({ allowHalfOpen: true }, (socket) => {
        this.sockets.push(socket);
        socket.on('error', () => {});
        this.speak(socket, name);
      });
      server.listen(port, HOST);
      await once(server, 'listening');
      return server;
    };
    this.servers = [await listen(this.plain, 'plain'), await listen(this.tls, 'tls')];
  }

  /** Simulates a process exit: closes the listening ports, then all connections. */
  stop(): void {
    for (const server of this.servers) server.close();
    for (const socket of this.sockets.splice(0)) socket.destroy();
  }
}

function echo(socket: Socket, name: string): void {
  socket.on('data', (chunk) => socket.write(`${name}:${chunk.length};`));
}

/** High enough that a busy test machine does not count as a stall. */
const STALE_MS = 20_000;

interface Setting {
  /** The port to listen on. @default - a free port */
  readonly port?: number;
  readonly staleMs?: number;
  readonly limits?: Partial<ListenerLimits>;
  readonly mayOpen?: () => boolean;
  readonly engine?: Engine;
}

/** Starts a listener in front of a fake engine. It may not be open yet when this returns. */
async function opened({ port: wanted, limits, mayOpen = () => true, engine, staleMs = STALE_MS }: Setting = {}) {
  const before = engine ?? (await Engine.at());
  const port = wanted ?? (await freePort());
  const said: string[] = [];
  const inside = { host: HOST, plain: before.plain, tls: before.tls };
  const listener = new DualModeListener({
    of: 'redis',
    port,
    bind: HOST,
    inside,
    mayOpen,
    stalled: () => said.push('stalled'),
    staleMs,
    log: (event) => said.push(formatEvent(event)),
    limits,
  });
  onTestFinished(() => listener.end());
  listener.start();
  return { door: listener, engine: before, port, said };
}

/** Connects a client, and records its data and events. */
function client(port: number) {
  const socket = connect(port, HOST);
  onTestFinished(() => {
    socket.destroy();
  });
  const seen = { text: '', error: '', ended: false, closed: false };
  socket.on('data', (chunk) => {
    seen.text += chunk;
  });
  socket.on('error', (error: NodeJS.ErrnoException) => {
    seen.error = error.code ?? '';
  });
  socket.on('end', () => {
    seen.ended = true;
  });
  socket.on('close', () => {
    seen.closed = true;
  });
  return { socket, seen };
}

/** Tries to connect, and returns 'connected' or the error code. */
async function attempt(port: number): Promise<string> {
  const { socket, seen } = client(port);
  await Promise.race([once(socket, 'connect'), once(socket, 'close')]).catch(() => {});
  return seen.error || 'connected';
}

it.each<[string, Buffer | string, string]>([
  ['a command', '*1\r\n$4\r\nPING\r\n', 'plain:14;'],
  ['an inline command', 'PING\r\n', 'plain:6;'],
  ['a TLS handshake', HANDSHAKE, 'tls:5;'],
  ['any other byte', Buffer.from([0x80]), 'plain:1;'],
])('%s is routed to the matching port', async (_, sent, answer) => {
  const { door: listener, port } = await opened();
  await until(() => listener.isOpen, 'an open door');
  const { socket, seen } = client(port);
  socket.write(sent);
  await until(() => seen.text !== '', 'an answer');
  expect(seen.text).toBe(answer);
});

it('routes by the first byte, even if the rest arrives later', async () => {
  const { door: listener, port } = await opened();
  await until(() => listener.isOpen, 'an open door');
  const { socket, seen } = client(port);
  socket.setNoDelay(true);
  socket.write(HANDSHAKE.subarray(0, 1));
  await until(() => seen.text === 'tls:1;', 'the first byte');
  socket.write(HANDSHAKE.subarray(1));
  await until(() => seen.text === 'tls:1;tls:4;', 'the rest');
});

it('closes a connection that sends nothing', async () => {
  const { door: listener, port, engine } = await opened({ limits: { firstByteMs: 100 } });
  await until(() => listener.isOpen, 'an open door');
  const { seen } = client(port);
  await until(() => seen.closed, 'an end');
  expect(listener.status).toEqual({ open: true, connections: 0 });
  // The listener's own probe connects to the engine, but sends nothing.
  expect(engine.sockets.filter((socket) => socket.bytesRead > 0)).toEqual([]);
});

it('enforces the connection limit', async () => {
  const { door: listener, port } = await opened({ limits: { connections: 2 } });
  await until(() => listener.isOpen, 'an open door');
  const clients = [client(port), client(port), client(port)];
  for (const { socket } of clients) socket.write('PING\r\n');
  await until(() => clients.some(({ seen }) => seen.closed), 'one that is turned away');
  await until(() => clients.filter(({ seen }) => seen.text === 'plain:6;').length === 2, 'two that are served');
  expect(listener.status.connections).toBe(2);
});

it('refuses connections until the engine listens', async () => {
  const engine = await Engine.at();
  engine.stop();
  const { door: listener, port } = await opened({ engine });
  expect(await attempt(port)).toBe('ECONNREFUSED');
  await engine.start();
  await until(() => listener.isOpen, 'an open door');
  expect(await attempt(port)).toBe('connected');
});

it('refuses the first reconnect of a client that lost its connection because the engine exited', async () => {
  const { door: listener, port, engine } = await opened();
  await until(() => listener.isOpen, 'an open door');
  for (let life = 0; life < 10; life++) {
    const { socket, seen } = client(port);
    socket.write('PING\r\n');
    await until(() => seen.text !== '', 'an answer');
    const after = new Promise<string>((resolve) => {
      socket.once('close', () => resolve(attempt(port)));
    });
    engine.stop();
    expect(await after).toBe('ECONNREFUSED');
    await engine.start();
    await until(() => listener.isOpen, 'an open door');
  }
});

it('closes the first connection after an unnoticed engine exit, and refuses the next', async () => {
  const { door: listener, port, engine } = await opened();
  await until(() => listener.isOpen, 'an open door');
  engine.stop();
  const { socket, seen } = client(port);
  socket.write('PING\r\n');
  await until(() => seen.closed, 'an end');
  expect(seen.text).toBe('');
  expect(await attempt(port)).toBe('ECONNREFUSED');
});

it('keeps connections open and silent while the engine hangs', async () => {
  const { door: listener, port } = await opened({ engine: await Engine.at([], (socket) => socket.pause()) });
  await until(() => listener.isOpen, 'an open door');
  const { socket, seen } = client(port);
  socket.write('PING\r\n');
  await new Promise((resolve) => setTimeout(resolve, 300));
  expect(seen).toEqual({ text: '', error: '', ended: false, closed: false });
  expect(listener.isOpen).toBe(true);
});

it('closes only the connection that the engine closes, after forwarding its last data', async () => {
  const speak = (socket: Socket) => socket.on('data', (chunk) => `${chunk}` === 'BYE' && socket.end('see you'));
  const { door: listener, port } = await opened({ engine: await Engine.at([], speak) });
  await until(() => listener.isOpen, 'an open door');
  const [one, other] = [client(port), client(port)];
  other.socket.write('PING');
  one.socket.write('BYE');
  await until(() => one.seen.closed, 'an end');
  expect(one.seen.text).toBe('see you');
  expect([other.seen.closed, listener.isOpen]).toEqual([false, true]);
});

it('forwards the reply to a client that has half-closed its connection', async () => {
  const speak = (socket: Socket) => {
    socket.on('data', () => {});
    socket.on('end', () => socket.end('that was all'));
  };
  const { door: listener, port } = await opened({ engine: await Engine.at([], speak) });
  await until(() => listener.isOpen, 'an open door');
  const { socket, seen } = client(port);
  socket.end('PING\r\n');
  await until(() => seen.text === 'that was all', 'the answer');
});

it('applies backpressure to the engine while a client does not read', async () => {
  const block = Buffer.alloc(1024 * 1024);
  let sent = 0;
  const speak = (socket: Socket) => {
    const pour = () => {
      while (sent < 64 * block.length && socket.write(block)) sent += block.length;
    };
    socket.once('data', pour);
    socket.on('drain', () => {
      sent += block.length;
      pour();
    });
  };
  const { door: listener, port } = await opened({ engine: await Engine.at([], speak) });
  await until(() => listener.isOpen, 'an open door');
  const socket = connect(port, HOST);
  onTestFinished(() => {
    socket.destroy();
  });
  socket.pause();
  socket.write('PING\r\n');
  await new Promise((resolve) => setTimeout(resolve, 1000));
  // The kernel's socket buffers hold several megabytes.
  expect(sent).toBeLessThan(32 * block.length);
  let taken = 0;
  socket.on('data', (chunk: Buffer) => {
    taken += chunk.length;
  });
  socket.resume();
  await until(() => taken >= 64 * block.length, 'all of it');
});

it('closes a stalled connection when the total buffer limit is exceeded', async () => {
  const speak = (socket: Socket) => socket.once('data', () => socket.write(Buffer.alloc(64 * 1024 * 1024)));
  const { door: listener, port } = await opened({ engine: await Engine.at([], speak), limits: { bufferedBytes: 1 } });
  await until(() => listener.isOpen, 'an open door');
  const { socket } = client(port);
  socket.pause();
  socket.write('PING\r\n');
  await until(() => listener.status.connections === 0, 'an end');
});

it('refuses connections while the engine must not be reached', async () => {
  let may = false;
  const { door: listener, port } = await opened({ mayOpen: () => may });
  await new Promise((resolve) => setTimeout(resolve, 200));
  expect(await attempt(port)).toBe('ECONNREFUSED');
  may = true;
  await until(() => listener.isOpen, 'an open door');
});

it('logs once that its port is in use, and listens when it becomes free', async () => {
  const port = await freePort();
  const other = createServer().listen(port, HOST);
  await once(other, 'listening');
  const { door: listener, said } = await opened({ port });
  await until(() => said.length > 0, 'a complaint');
  await new Promise((resolve) => setTimeout(resolve, 200));
  expect(said).toEqual([expect.stringContaining('error redis listener: listen EADDRINUSE')]);
  other.close();
  await until(() => listener.isOpen, 'an open door');
});

it('forwards no data that arrived while the process was stalled', async () => {
  let may = true;
  const { door: listener, port, engine, said } = await opened({ staleMs: 2000, mayOpen: () => may });
  await until(() => listener.isOpen, 'an open door');
  const { socket, seen } = client(port);
  socket.write('PING\r\n');
  await until(() => seen.text !== '', 'an answer');
  const read = () => engine.sockets.reduce((sum, { bytesRead }) => sum + bytesRead, 0);
  const before = read();
  socket.write('SET late 1\r\n');
  may = false;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2500);
  await until(() => seen.closed, 'an end');
  expect(read()).toBe(before);
  expect([said, listener.status]).toEqual([['stalled'], { open: false, connections: 0 }]);
  // It stays closed until the agent allows it to open again.
  expect(await attempt(port)).toBe('ECONNREFUSED');
  may = true;
  await until(() => listener.isOpen, 'an open door');
  const next = client(port);
  next.socket.write('PING\r\n');
  await until(() => next.seen.text === 'plain:6;', 'an answer');
});

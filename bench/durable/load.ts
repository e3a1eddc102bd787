import { connect, type Socket } from 'node:net';
import { encode } from '../../src/redis/encode.js';
import { authCommand, type Endpoint } from '../../src/redis/endpoint.js';

/** A run fails if a reply takes longer, so that the benchmark never hangs. */
const REPLY_TIMEOUT_MS = 10_000;

type Exchange = (request: Buffer, lines: number) => Promise<void>;

export interface Workload {
  readonly connections: number;
  /** The requests of one operation. Each is a pipeline of commands, and is sent after the replies to the previous one. */
  readonly requests: readonly (readonly string[][])[];
}

/** Repeats the operation on every connection for that long, and returns each operation's latency in milliseconds. */
export async function runLoad(endpoint: Endpoint, workload: Workload, seconds: number): Promise<number[]> {
  const { host, port } = endpoint;
  const sockets = Array.from({ length: workload.connections }, () => connect({ host, port, noDelay: true }));
  const exchanges = sockets.map(exchanger);
  const login = Buffer.from(encode(authCommand(endpoint) ?? ['PING']));
  const requests = workload.requests.map((commands) => ({
    bytes: Buffer.from(commands.map(encode).join('')),
    // The reply to GET has two lines. All other replies of the benchmark have one.
    lines: commands.reduce((sum, [name]) => sum + (name === 'GET' ? 2 : 1), 0),
  }));
  const latencies: number[] = [];
  const repeat = async (exchange: Exchange, end: number) => {
    for (let start = performance.now(); start < end; start = performance.now()) {
      for (const { bytes, lines } of requests) await exchange(bytes, lines);
      latencies.push(performance.now() - start);
    }
  };
  try {
    await Promise.all(exchanges.map((exchange) => exchange(login, 1)));
    const end = performance.now() + seconds * 1000;
    await Promise.all(exchanges.map((exchange) => repeat(exchange, end)));
    return latencies;
  } finally {
    for (const socket of sockets) socket.destroy();
  }
}

/** Returns a function that sends a request and waits for its reply lines. An error reply or an unconfirmed WAIT rejects. */
function exchanger(socket: Socket): Exchange {
  let pending = { lines: 0, resolve: () => {}, reject: (_: Error) => {} };
  socket.on('data', (chunk: Buffer) => {
    if (chunk.includes('-') || chunk.includes(':0')) pending.reject(new Error(`unexpected reply: ${chunk}`));
    for (let at = chunk.indexOf(10); at >= 0; at = chunk.indexOf(10, at + 1)) pending.lines--;
    if (pending.lines === 0) pending.resolve();
  });
  socket.setTimeout(REPLY_TIMEOUT_MS, () => pending.reject(new Error(`no reply within ${REPLY_TIMEOUT_MS} ms`)));
  socket.on('error', (error) => pending.reject(error));
  socket.on('close', () => pending.reject(new Error('the connection was closed')));
  return (request, lines) =>
    new Promise((resolve, reject) => {
      pending = { lines, resolve, reject };
      socket.write(request);
    });
}

// node incidents.cjs HOST PASSWORD [USER CA_FILE]
// An application that misbehaves on request. Each input line names a behaviour, and the reply `started` follows once
// the behaviour has set in. The line `stop` ends all behaviours, and deletes all keys.
import { readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Connection } from '../../../../../src/redis/connection.js';
import { encode } from '../../../../../src/redis/encode.js';
import { authCommand, dial, type Endpoint } from '../../../../../src/redis/endpoint.js';
import { parseInfo } from '../../../../../src/redis/info.js';
import { describe, type Outcome } from '../../../../../src/redis/outcome.js';

const [host = '', password, user, caFile] = process.argv.slice(2);
const tls = caFile ? { ca: readFileSync(caFile, 'utf8'), servername: host } : undefined;
const endpoint: Endpoint = { host, port: 6379, password, user, tls, connectTimeoutMs: 30_000 };

let connections: Connection[] = [];
let sockets: Socket[] = [];
let loops: Promise<void>[] = [];
let isStopping = false;

function open(login: Partial<Endpoint> = {}): Connection {
  const connection = Connection.open({ ...endpoint, ...login });
  connections.push(connection);
  return connection;
}

async function must(sent: Promise<Outcome>) {
  const outcome = await sent;
  if (outcome.kind !== 'reply') throw new Error(describe(outcome));
  return outcome.reply;
}

/** Repeats an action until `stop`. */
function repeat(pauseMs: number, action: (count: number) => Promise<unknown>): void {
  const loop = async () => {
    for (let count = 0; !isStopping; count++) await action(count).then(() => sleep(pauseMs));
  };
  loops.push(loop());
}

const times = <T>(count: number, make: (index: number) => T) => Array.from({ length: count }, (_, i) => make(i));

/** Runs a Lua statement for each `i` below `count`, in scripts that are too short for the slow log. */
async function fill(statement: string, count: number): Promise<void> {
  const connection = open();
  const script = `for i = tonumber(ARGV[1]), ARGV[1] + 499 do ${statement} end`;
  for (let from = 0; from < count; from += 500) await must(connection.send(['EVAL', script, '0', String(from)]));
}

const BEHAVIOURS = {
  /** Up to 4,000 small reads and writes per second on 20 connections. */
  async normal() {
    for (const connection of times(20, () => open())) {
      repeat(50, () => {
        const key = `session:${Math.floor(Math.random() * 20_000)}`;
        const commands = times(10, (i) => (i < 2 ? ['SET', key, 'private-value', 'EX', '600'] : ['GET', key]));
        return Promise.all(commands.map((command) => connection.send(command)));
      });
    }
  },
  async fillMemory() {
    const connection = open();
    const write = (count: number) => connection.send(['SET', `cart:${count}`, 'x'.repeat(50_000)]);
    for (let count = 0; (await write(count)).kind === 'reply'; count++) await sleep(2);
    repeat(100, (count) => write(-count));
  },
  async writeNewKeys() {
    const connection = open();
    repeat(10, (count) =>
      Promise.all(times(10, (i) => connection.send(['SET', `page:${count}:${i}`, 'x'.repeat(4000)]))),
    );
    const stats = async () => parseInfo(String(await must(connection.send(['INFO', 'stats']))));
    while ((await stats()).get('evicted_keys') === '0') await sleep(500);
  },
  async growOneKey() {
    await fill("redis.call('HSET', 'events', 'field:' .. i, string.rep('x', 400))", 80_000);
  },
  async listAllKeys() {
    await fill("redis.call('SET', 'user:' .. i, i)", 100_000);
    const connection = open();
    repeat(100, () => connection.send(['KEYS', '*']));
  },
  async runSlowScript() {
    const connection = open();
    repeat(200, () => connection.send(['EVAL', 'for i = 1, 2e7 do end', '0', 'private-argument']));
  },
  async leakConnections() {
    const leak = () => Promise.all(times(50, () => open().ready));
    for (let batch = 0; batch < 24; batch++) await leak().then(() => sleep(100));
    repeat(1000, leak);
  },
  async useAllConnections() {
    const leak = () => Promise.all(times(50, () => open().ready));
    while ((await leak()).every(({ kind }) => kind === 'reply')) await sleep(150);
    repeat(1000, leak);
  },
  async subscribeWithoutReading() {
    const socket = dial(endpoint, () => {}).on('error', () => {});
    sockets.push(socket);
    socket.write(encode(authCommand(endpoint) ?? ['PING']) + encode(['SUBSCRIBE', 'news']));
    const publisher = open();
    const publish = () => publisher.send(['PUBLISH', 'news', 'x'.repeat(50_000)]);
    while ((await must(publish())) === 0) await sleep(100);
    socket.pause();
    // This is more than the kernel's buffers hold.
    for (let count = 0; count < 250; count++) await publish();
    repeat(100, publish);
  },
  async sendManyCommands() {
    const connection = open();
    repeat(0, () => Promise.all(times(500, (i) => connection.send(['GET', `session:${i}`]))));
  },
  async useWrongPassword() {
    repeat(500, () => open({ password: 'private-wrong-password' }).ready);
  },
  async stop() {
    isStopping = true;
    await Promise.all(loops);
    for (const connection of connections) connection.close();
    for (const socket of sockets) socket.destroy();
    [connections, sockets, loops, isStopping] = [[], [], [], false];
    // The server needs a moment to notice that the connections are closed.
    await sleep(1000);
    await must(open().send(['FLUSHALL']));
  },
};

export type Behaviour = keyof typeof BEHAVIOURS;

createInterface(process.stdin)
  .on('line', (line) => void BEHAVIOURS[line as Behaviour]().then(() => console.log('started')))
  .on('close', () => process.exit());

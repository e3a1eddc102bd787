// The ways in which an attacker can use a stolen credential, or obtain another one.

import { createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import type { Container, PodSpec } from 'kubernetes-types/core/v1.js';
import { expect, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../../src/cli/shared/kubernetes.js';
import { signSwitchover } from '../../../../src/contract/order-signature.js';
import { AGENT_PORT, PEER_PORT } from '../../../../src/contract/ports.js';
import { type ReceiveOrder, SIGNATURE_HEADER } from '../../../../src/contract/receiving.js';
import { SWITCHOVER_PATH } from '../../../../src/contract/switchover.js';
import { FeedServer, type FeedServerOptions } from '../../../../src/programs/replication/feed-server.js';
import { ask } from '../../../../src/redis/connection.js';
import { encode } from '../../../../src/redis/encode.js';
import type { Address, Endpoint } from '../../../../src/redis/endpoint.js';
import { temporary } from '../../../support/agent/engine.js';
import { sendOrder } from '../../../support/feeder-client.js';

const SOON = { timeout: 30_000, interval: 100 };
const LOOPBACK = '127.0.0.1';

export async function acceptsLogin(address: Address, user: string, password: string): Promise<boolean> {
  const outcome = await ask(address, ['AUTH', user, password], SOON.timeout);
  if (outcome.kind !== 'reply') expect(outcome).toMatchObject({ message: expect.stringContaining('WRONGPASS') });
  return outcome.kind === 'reply';
}

/** The fields of one valid order of each kind. */
const ORDERS: Record<ReceiveOrder['order'], object> = {
  attach: { host: LOOPBACK, port: 1, source: 'other' },
  record: { load: { source: 'other', state: 'complete' } },
  writer: { writer: { version: 1, role: 'fenced', term: 1 } },
  restore: { source: 'other', keys: 0 },
  replace: { keys: 0 },
  promote: { offset: 0 },
  'allow-start': {},
};

/** Returns for each kind of order whether an agent accepts the signature. The stale nonce keeps it from executing the order. */
export async function acceptsOrders(rehearsal: Rehearsal, password: string): Promise<boolean[]> {
  const results = Object.entries(ORDERS).map(async ([order, fields]) => {
    const { code } = await sendOrder(rehearsal, { order, ...fields, nonce: 'stale' }, { password });
    expect(code, order).toBeOneOf([401, 409]);
    return code === 409;
  });
  return Promise.all(results);
}

/** Whether an agent accepts the signature of a switchover request. The request names a past epoch, so it has no effect. */
export async function acceptsSwitchover(host: string, key: string): Promise<boolean> {
  const body = JSON.stringify({ id: randomBytes(8).toString('hex'), epoch: 0 });
  const headers = { [SIGNATURE_HEADER]: signSwitchover('cache', body, key) };
  const { status } = await fetch(`http://${host}:${AGENT_PORT}${SWITCHOVER_PATH}`, { method: 'POST', headers, body });
  expect(status).toBeOneOf([202, 401, 409]);
  return status !== 401;
}

/** Whether an agent replies to a signed heartbeat on its port for election reports. */
export async function acceptsReport(host: string, topology: string, password: string): Promise<boolean> {
  const socket = connect(PEER_PORT, host).on('error', () => {});
  const [own, [theirs]] = [randomBytes(16).toString('hex'), await once(socket, 'data')];
  const text = `agent-report/1 ${topology} ${own} ${String(theirs).trim()} true 0 `;
  socket.write(`${own}\n${createHmac('sha256', password).update(text).digest('base64url')} \n`);
  const hasReplied = await new Promise<boolean>((resolve) => {
    socket.once('data', () => resolve(true)).once('close', () => resolve(false));
  });
  socket.destroy();
  return hasReplied;
}

function containersOf(objects: readonly KubeObject[], kind: string): Container[] {
  return objects
    .filter((object) => object.kind === kind)
    .map((object) => (object as unknown as { spec: { template: { spec: PodSpec } } }).spec.template.spec)
    .flatMap(({ initContainers = [], containers }) => [...initContainers, ...containers]);
}

/** Returns the environment that the manifest gives to the mover or the bridge, with a local file for the password. */
export function feederEnvironment(objects: readonly KubeObject[], name: string, password: string) {
  const file = join(temporary(), 'password');
  writeFileSync(file, password);
  const { env = [] } = containersOf(objects, 'Deployment').find((container) => container.name === name) ?? {};
  const variables = env.map(({ name, value = LOOPBACK }) => [name, value.replaceAll('$(NAMESPACE)', 'default')]);
  return { ...Object.fromEntries(variables), TOPOLOGY_PASSWORD_FILE: file };
}

/** Starts the replication port of a mover or a bridge on a free local port. */
export async function startFeed(options: FeedServerOptions): Promise<Address> {
  const server = await FeedServer.listen({ ...options, host: LOOPBACK, port: 0 });
  onTestFinished(() => server.close());
  return { host: LOOPBACK, port: server.port };
}

/** Logs in, sends a command, and keeps the connection open. `received` returns all replies so far. */
export function openSession({ host, port, user = '', password = '' }: Endpoint, command: string[]) {
  let text = '';
  const socket = connect(port, host).on('error', () => {});
  socket.on('data', (data) => {
    text += data;
  });
  socket.write(encode(['AUTH', user, password]) + encode(command));
  onTestFinished(() => void socket.destroy());
  return { socket, received: () => text };
}

/** Listens like a server, and records what its clients send. */
async function impostor() {
  let text = '';
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', (data) => {
      text += data;
      if (data.includes('AUTH')) socket.destroy();
      else socket.write('+PONG\r\n');
    });
  });
  await once(server.listen(0, LOOPBACK), 'listening');
  onTestFinished(() => void server.close());
  return { port: String((server.address() as AddressInfo).port), received: () => text };
}

/** Poses as a replica of the master. Returns the replication stream, and the logins that the Sentinels then send. */
export async function poseAsReplica(master: Endpoint): Promise<string> {
  const { port, received } = await impostor();
  const address = ['REPLCONF', 'listening-port', port, 'ip-address', LOOPBACK, 'capa', 'eof'];
  if ((await ask(master, address, SOON.timeout)).kind === 'denied') return '';
  const session = openSession(master, address);
  // A server rejects `PSYNC` while it has replies to send.
  await expect.poll(session.received, SOON).toBe('+OK\r\n+OK\r\n');
  session.socket.write(encode(['PSYNC', '?', '-1']));
  await expect.poll(received, SOON).toContain('AUTH');
  return session.received() + received();
}

/** Makes a replica connect to a false master. Returns what the replica sends to it. */
export async function poseAsMaster(replica: Endpoint): Promise<string> {
  const { port, received } = await impostor();
  const redirect = () => ask(replica, ['SLAVEOF', LOOPBACK, port], SOON.timeout);
  if ((await redirect()).kind === 'denied') return '';
  // The agent undoes the change, possibly before the replica has logged in.
  await expect.poll(() => redirect().then(received), SOON).toContain('AUTH');
  return received();
}

/** Returns the environment of a container in the manifest, and the content of all volumes that it mounts in a pod. */
export function filesOf(rehearsal: Rehearsal, objects: readonly KubeObject[], pod: string, name: string): string {
  const volumes = dirname(rehearsal.container(pod, 'agent').plan.env.RUN_DIR as string);
  const container = containersOf(objects, 'StatefulSet').find((one) => one.name === name) as Container;
  const paths = (container.volumeMounts ?? []).flatMap((mount) =>
    readdirSync(join(volumes, mount.name), { recursive: true, encoding: 'utf8' }).map((file) =>
      join(volumes, mount.name, file),
    ),
  );
  const files = paths.filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  return [JSON.stringify(container), ...files.map((path) => readFileSync(path, 'latin1'))].join('\n');
}

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { emulateWaitAof } from '../../../src/cli/rehearse/wait-aof.js';
import type { RelayAccess, RelayEvent } from '../../../src/contract/relay.js';
import { type RelaySettings, startRelay } from '../../../src/programs/gateway/start-relay.js';
import { Connection, type ConnectionOptions } from '../../../src/redis/connection.js';
import { freePort } from '../../support/free-port.js';
import { server as plainServer } from '../backup/servers.js';
import type { PlainServer, PlainServerOptions, Program } from '../mover/support/plain-server.js';

export const host = '127.0.0.1';
export const [PEER_A, PEER_B] = ['127.0.3.1', '127.0.3.2'];
export const BUFFER_BYTES = 16 * 2 ** 20;
export const until = (check: () => unknown) => vi.waitFor(check, { timeout: 20_000, interval: 10 });

/** Starts a server with the persistence of the durable profile. */
export const server = (program?: Program, { config = [] }: PlainServerOptions = {}) =>
  plainServer(program, { config: ['--appendonly', 'yes', '--appendfsync', 'always', ...config] });

/** Starts a replica that announces `name`, and returns once it acknowledges writes. */
export async function replicaOf(master: PlainServer, name: string, more: readonly string[] = []): Promise<PlainServer> {
  const config = ['--replicaof', host, String(master.port), '--replica-announce-ip', name, ...more];
  const replica = await server(master.program, { config });
  await until(async () => {
    await master.ask('SET', 'linked', name);
    expect(await replica.ask('GET', 'linked')).toBe(name);
  });
  return replica;
}

/** A paused replica applies and acknowledges nothing. */
export const stall = (replica: PlainServer) => replica.ask('CLIENT', 'PAUSE', '60000', 'WRITE');
export const resume = (replica: PlainServer) => replica.ask('CLIENT', 'UNPAUSE');

/** Returns once the relay of `master` has timed out several times on its replicas, or once `isOver` is true. */
export async function untilWaitsFail(master: PlainServer, isOver = () => false): Promise<void> {
  const waits = async () => {
    const counts = String(await master.ask('INFO', 'commandstats')).match(/(?<=^cmdstat_wait(aof)?:calls=)\d+/gm);
    return (counts ?? []).map(Number).reduce((sum, count) => sum + count, 0);
  };
  // A confirmation that succeeds takes two waits, and an earlier one may still be running.
  const enough = (await waits()) + 5;
  await until(async () => isOver() || expect(await waits()).toBeGreaterThanOrEqual(enough));
}

export async function relayTo(
  own: PlainServer,
  access: Partial<RelayAccess> = {},
  { readPort, ...settings }: Partial<RelaySettings> & { readPort?: number } = {},
) {
  const folder = mkdtempSync(join(tmpdir(), 'relay-'));
  const accessFile = join(folder, 'relay.json');
  const defaults: RelayAccess = { password: 'secret', peers: [PEER_A, PEER_B], required: 1, timeoutMs: 20_000 };
  writeFileSync(accessFile, JSON.stringify({ ...defaults, ...access }));
  const ports = settings.ports ?? { master: await freePort(), read: readPort ?? (await freePort()), member: own.port };
  const termFile = join(folder, 'term');
  const aofDir = join(String([await own.ask('CONFIG', 'GET', 'dir')].flat()[1]), 'appendonlydir');
  const events: RelayEvent[] = [];
  if (own.program.name.startsWith('redis 7.0')) onTestFinished(emulateWaitAof());
  const relay = await startRelay(
    {
      serverSocket: own.socket,
      host,
      ports,
      accessFile,
      termFile,
      aofDir,
      bufferBytes: BUFFER_BYTES,
      maxConnections: 2000,
      ...settings,
    },
    (event) => events.push(event),
  );
  onTestFinished(() => {
    relay.close();
    rmSync(folder, { recursive: true });
  });
  const client = (role: 'master' | 'read' = 'master', options?: ConnectionOptions) =>
    Connection.open({ host, port: ports[role], password: 'secret', connectTimeoutMs: 20_000 }, options);
  /** Returns a client of the master that has already sent a command for data. */
  const admitted = async (options?: ConnectionOptions) => {
    const connection = client('master', options);
    expect(await connection.send(['DBSIZE'])).toMatchObject({ kind: 'reply' });
    return connection;
  };
  const metric = (name: string) => relay.metrics().find((family) => family.name === name)?.samples[0]?.[1] ?? 0;
  const reasons = () => events.map(({ reason }) => reason);
  const heldBytes = () => metric('relay_held_bytes');
  /**
   * Whether the relay keeps `reply` back after it has read `bytes` of replies and tried to confirm them on `master`.
   * Silence would prove nothing, because a busy machine also delays a reply that was released.
   */
  const isHeld = async (reply: Promise<unknown>, { bytes = 1, master = own } = {}) => {
    const delivered = vi.fn();
    reply.then(delivered, delivered);
    const isDelivered = () => delivered.mock.calls.length > 0;
    await until(() => isDelivered() || expect(heldBytes()).toBeGreaterThanOrEqual(bytes));
    await untilWaitsFail(master, isDelivered);
    return !isDelivered() && heldBytes() >= bytes;
  };
  return { relay, ports, termFile, client, admitted, metric, reasons, heldBytes, isHeld };
}

export async function relayedMaster(
  program?: Program,
  access?: Partial<RelayAccess>,
  settings?: Partial<RelaySettings>,
) {
  const master = await server(program);
  const replica = await replicaOf(master, PEER_A);
  const relayed = await relayTo(master, access, settings);
  return { master, replica, connection: await relayed.admitted(), ...relayed };
}

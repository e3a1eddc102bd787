import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ask } from '../../../src/redis/connection.js';
import { encode } from '../../../src/redis/encode.js';
import { replicaPeers } from '../../../src/redis/sentinel.js';
import { temporary } from '../../support/agent/engine.js';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';
import { type PlainServer, RELAYED_PROGRAMS } from '../mover/support/plain-server.js';
import {
  host,
  PEER_A,
  relayedMaster,
  relayTo,
  replicaOf,
  resume,
  server,
  stall,
  until,
  untilWaitsFail,
} from './relayed-servers.js';

/** Starts a Sentinel that reconfigures a false replica after 0.4 s instead of 8 s. Returns a query for its replicas. */
async function startSentinel(master: PlainServer, relayPort: number) {
  const port = await freePort();
  const file = join(temporary(), 'sentinel.conf');
  const monitor = `sentinel monitor cache ${host} ${relayPort} 2\nsentinel auth-pass cache secret`;
  writeFileSync(file, `bind ${host}\nport ${port}\n${monitor}\n`);
  const sentinel = own(spawn(master.program.path, [file, '--sentinel'], { stdio: 'ignore' }));
  onTestFinished(() => void sentinel.kill('SIGKILL'));
  const debug = ['SENTINEL', 'DEBUG', 'INFO-PERIOD', '100', 'PUBLISH-PERIOD', '100'];
  await until(async () => expect(await ask({ host, port }, debug)).toMatchObject({ reply: 'OK' }));
  return async () => {
    const outcome = await ask({ host, port }, ['SENTINEL', 'REPLICAS', 'cache']);
    return outcome.kind === 'reply' ? replicaPeers(outcome.reply) : [];
  };
}

async function calls(server: PlainServer, command: string): Promise<number> {
  const statistics = String(await server.ask('INFO', 'commandstats'));
  return Number(new RegExp(`^cmdstat_${command}:calls=(\\d+)`, 'm').exec(statistics)?.[1] ?? 0);
}

const confirmations = (master: PlainServer) => calls(master, 'spublish');

/** Waits until confirmations have stopped. A loop causes about one for each round trip of the test. */
function untilCalm(master: PlainServer) {
  return until(async () => {
    const before = await confirmations(master);
    for (let trip = 0; trip < 200; trip++) await master.ask('ROLE');
    expect(await confirmations(master)).toBe(before);
  });
}

describe.for(RELAYED_PROGRAMS)('the relay with $name', (program) => {
  const tier = program === RELAYED_PROGRAMS[0] ? {} : { tags: 'long' };

  it('never lets Sentinel take the master for a relayed replica', tier, async () => {
    const master = await server(program);
    await replicaOf(master, PEER_A);
    const { ports } = await relayTo(master, {}, { host: '0.0.0.0' });
    const announced = [master.port, ports.master];
    const config = (port: number) => ['--replicaof', host, `${ports.master}`, '--replica-announce-port', `${port}`];
    const strangers = await Promise.all(announced.map((port) => server(program, { config: config(port) })));
    await until(async () => expect(await master.ask('INFO', 'replication')).toContain('connected_slaves:3'));
    const replicas = await startSentinel(master, ports.master);
    await until(async () => expect((await replicas()).map(({ host }) => host)).toEqual([PEER_A]));
    // The Sentinel reconfigures a false replica after four of these hello messages.
    const enough = (await calls(master, 'publish')) + 15;
    await until(async () => expect(await calls(master, 'publish')).toBeGreaterThanOrEqual(enough));
    expect(await master.ask('INFO', 'replication')).toContain('role:master');
    await master.ask('SET', 'key', 'copied');
    for (const stranger of strangers) await until(async () => expect(await stranger.ask('GET', 'key')).toBe('copied'));
  });

  it('serves a replica without a loop of confirmations', tier, async () => {
    const { master, connection, ports } = await relayedMaster(program);
    const stranger = await server(program, { config: ['--replicaof', host, `${ports.master}`] });
    await until(async () => expect(await stranger.ask('GET', 'linked')).toBe(PEER_A));
    await connection.send(['SET', 'key', 'copied']);
    await until(async () => expect(await stranger.ask('GET', 'key')).toBe('copied'));
    await untilCalm(master);
  });

  it('serves MONITOR without a loop of confirmations, and still holds its replies', tier, async () => {
    const { master, replica, connection, ports } = await relayedMaster(program);
    let received = '';
    const monitor = connect({ host, port: ports.master }).on('error', () => {});
    onTestFinished(() => void monitor.destroy());
    monitor.on('data', (chunk) => {
      received += chunk;
    });
    monitor.write(encode(['AUTH', 'secret']) + encode(['MONITOR']));
    await until(() => expect(received).toContain('+OK\r\n+OK\r\n'));
    await untilCalm(master);
    await connection.send(['GET', 'watched']);
    await until(() => expect(received).toContain('"watched"'));

    await stall(replica);
    monitor.write(encode(['RESET']) + encode(['AUTH', 'secret']) + encode(['INCRBY', 'counter', '77']));
    await untilWaitsFail(master, () => received.includes(':77\r\n'));
    expect(received).not.toContain(':77\r\n');
    await resume(replica);
    await until(() => expect(received).toContain(':77\r\n'));
  });
});

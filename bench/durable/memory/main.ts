// node bench/run.ts bench/durable/memory [--connections 25000] [--clients 5000] [--failovers 200] [--checkout .]
//   Looks for leaks in the gateways and agents of a durable topology. For each pod, it prints the resident memory, and the
//   live heap and buffers after a forced garbage collection, in MiB. Every fifth failover is a crash of the server.
//   `--clients` arrive one by one, send two GETs and stay idle. Between two arrivals, another client reads 64 kB.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { signalAll } from '../../../src/cli/rehearse/processes.js';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { REDIS_PORT, SENTINEL_PORT } from '../../../src/contract/ports.js';
import { storeSwitchoverRequest } from '../../../src/programs/agent/election/switchover-request.js';
import { ask, Connection } from '../../../src/redis/connection.js';
import { describe } from '../../../src/redis/outcome.js';
import { synthesizeWith } from '../../../test/support/checkout.js';

const PROGRAMS = ['gateway', 'agent'];
const SAMPLES = 5;
const PAGE_BYTES = 16_384;
const PARALLEL_CONNECTIONS = 20;
const REPLY_TIMEOUT_MS = 10_000;
/** An agent refuses a switchover until a replica is ready, so the request is repeated at this interval. */
const REQUEST_INTERVAL_MS = 500;

export async function main(args: readonly string[]): Promise<number> {
  const option = (value: string) => ({ type: 'string', default: value }) as const;
  const options = {
    connections: option('25000'),
    clients: option('5000'),
    failovers: option('200'),
    checkout: option('.'),
  };
  const { values } = parseArgs({ args: [...args], options });
  const rehearsal = await Rehearsal.create(synthesizeWith(values.checkout, { profile: 'durable' }));
  const containers = rehearsal.servers.flatMap((pod) => PROGRAMS.map((name) => rehearsal.container(pod, name)));
  for (const { plan } of containers)
    plan.command.splice(1, 0, '--expose-gc', '--require', join(import.meta.dirname, 'probe.cjs'));
  const repeat = async (
    unit: 'connections' | 'clients' | 'failovers',
    step: number,
    act: (done: number) => Promise<void>,
  ) => {
    const total = Number(values[unit]);
    for (let done = step; done <= total; done += step) {
      await act(done);
      if (done % (total / SAMPLES) < step) await printMemory(rehearsal, `${done} ${unit}`);
    }
  };
  try {
    rehearsal.start();
    const master = await rehearsal.healthy();
    await printMemory(rehearsal, 'start');
    await repeat('connections', PARALLEL_CONNECTIONS, () => connectBriefly(rehearsal, master));
    const idle: Connection[] = [];
    const { addressOf, password } = rehearsal.endpoints;
    const open = () =>
      Connection.open({ host: addressOf(master), port: REDIS_PORT, password, connectTimeoutMs: REPLY_TIMEOUT_MS });
    const reader = open();
    await run(reader, 'SET', 'page', 'x'.repeat(PAGE_BYTES));
    await repeat('clients', 1, async () => {
      const client = open();
      idle.push(client);
      for (let count = 0; count < 2; count++) await run(client, 'GET', 'key');
      // Node's pool serves only small buffers, so these replies must not arrive together.
      for (let bytes = 0; bytes < 65_536; bytes += PAGE_BYTES) await run(reader, 'GET', 'page');
    });
    for (const connection of [reader, ...idle]) connection.close();
    rehearsal.writer({ writers: 2, perSecond: 10 });
    await repeat('failovers', 1, (done) => failOver(rehearsal, done % 5 === 0));
    if (containers.some(({ restarts }) => restarts > 0)) throw new Error('A measured program has restarted.');
    return 0;
  } finally {
    await rehearsal.close();
  }
}

async function run(connection: Connection, ...command: string[]): Promise<void> {
  const outcome = await connection.send(command, REPLY_TIMEOUT_MS);
  if (outcome.kind !== 'reply') throw new Error(describe(outcome));
}

/** Sends one command on each of several new connections, half to the relay and half to Sentinel. */
async function connectBriefly({ endpoints: { addressOf, password } }: Rehearsal, master: string): Promise<void> {
  const send = async (port: number, ...command: string[]) => {
    const outcome = await ask({ host: addressOf(master), port, password }, command, REPLY_TIMEOUT_MS);
    if (outcome.kind !== 'reply') throw new Error(describe(outcome));
  };
  await Promise.all(
    Array.from({ length: PARALLEL_CONNECTIONS }, (_, index) =>
      index % 2 ? send(REDIS_PORT, 'GET', 'key') : send(SENTINEL_PORT, 'SENTINEL', 'MASTERS'),
    ),
  );
}

async function failOver(rehearsal: Rehearsal, isCrash: boolean): Promise<void> {
  const master = await rehearsal.healthy();
  const currentEpoch = async () => (await rehearsal.view.sentinelView(master)).configEpoch;
  const epoch = await currentEpoch();
  const request = () =>
    storeSwitchoverRequest(join(rehearsal.folder, master, 'volumes/run'), { id: randomUUID(), epoch });
  const timer = isCrash ? undefined : setInterval(request, REQUEST_INTERVAL_MS);
  if (isCrash) rehearsal.killServer(master);
  else request();
  await rehearsal
    .until(async () => (await currentEpoch()) > epoch, `epoch ${epoch} has not ended`, { everyMs: 100 })
    .finally(() => clearInterval(timer));
}

async function printMemory(rehearsal: Rehearsal, title: string): Promise<void> {
  for (const name of PROGRAMS) {
    const samples = rehearsal.servers.map(async (pod) => {
      const container = rehearsal.container(pod, name);
      const logged = container.output().length;
      const sample = () => /memory probe: (.*)\n/.exec(container.output().slice(logged))?.[1];
      signalAll(container.processes.slice(0, 1), 'SIGUSR2');
      await rehearsal.until(() => sample() !== undefined, `${pod}/${name} has not reported its memory`);
      return sample();
    });
    console.log(`${title}, ${name}: ${(await Promise.all(samples)).join(' | ')}`);
  }
}

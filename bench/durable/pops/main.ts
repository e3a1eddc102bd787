// node bench/run.ts bench/durable/pops [--crashes 15] [--pause 5] [--fsync 2]
//   Ten workers run LPOP while the master's whole pod crashes. Prints how many jobs are gone without having reached a worker.
//   --pause  The time that a worker spends on a job, in milliseconds.
//   --fsync  The time that is added to each fsync, in milliseconds.
//   It needs root and `sh tools/prerequisites.sh machines`.
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Connection } from '../../../src/redis/connection.js';
import { synthesizeWith } from '../../../test/support/checkout.js';
import { Machines } from '../../../test/support/machines/machines.js';
import { containersOf } from '../../../test/support/rehearsal-network.js';

const WORKERS = 10;
const JOBS = 20_000;

export async function main(args: readonly string[]): Promise<number> {
  const option = (value: string) => ({ type: 'string', default: value }) as const;
  const options = { crashes: option('15'), pause: option('5'), fsync: option('2') };
  const { values } = parseArgs({ args: [...args], options });
  const rehearsal = await Rehearsal.create(synthesizeWith('.', { profile: 'durable' }));
  const machines = new Machines(rehearsal);
  const gone: number[] = [];
  try {
    await machines.start({ faultyDisks: false });
    for (const pod of rehearsal.servers) machines.configure(pod, { fsyncDelayMs: Number(values.fsync) });
    while (gone.length < Number(values.crashes)) gone.push(await crash(rehearsal, Number(values.pause)));
  } finally {
    await rehearsal.close();
    await machines.close();
  }
  console.log(`${gone.reduce((sum, count) => sum + count)} jobs are gone: ${gone.join(' ')}`);
  return 0;
}

async function crash(rehearsal: Rehearsal, pauseMs: number): Promise<number> {
  const { endpoints, view } = rehearsal;
  const master = await rehearsal.healthy();
  await view.redis(master, 'DEL', 'jobs');
  await view.redis(master, 'RPUSH', 'jobs', ...Array.from({ length: JOBS }, () => 'job'));
  const endpoint = { host: endpoints.addressOf(master), port: endpoints.redisPort, password: endpoints.password };
  let received = 0;
  const workers = Array.from({ length: WORKERS }, async () => {
    const connection = Connection.open(endpoint);
    while ((await connection.send(['LPOP', 'jobs'], 10_000)).kind === 'reply') {
      received++;
      await sleep(2 * pauseMs * Math.random());
    }
    connection.close();
  });
  // Another process sends the signal, because the workers in this one must keep running until then.
  const pids = containersOf(rehearsal).flatMap((name) =>
    rehearsal.container(master, name).processes.map(({ pid }) => pid),
  );
  await promisify(execFile)('sh', [
    '-c',
    `sleep ${(0.5 + 0.5 * Math.random()).toFixed(3)}; kill -STOP ${pids.join(' ')} || true`,
  ]);
  await rehearsal.crashPod(master);
  await Promise.all(workers);
  rehearsal.start([master]);
  return JOBS - received - Number(await view.redis(await rehearsal.healthy(), 'LLEN', 'jobs'));
}

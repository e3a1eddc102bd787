// node bench/run.mjs bench/durable/pops [--crashes 15] [--pause 5]
//   Ten workers run LPOP while the master's whole pod crashes. Prints how many jobs are gone without having reached a worker.
//   --pause  The time that a worker spends on a job, in milliseconds.
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Connection } from '../../../src/redis/connection.js';
import { synthesizeWith } from '../../../test/support/checkout.js';

const WORKERS = 10;
const JOBS = 20_000;

export async function main(args: readonly string[]): Promise<number> {
  const options = { crashes: { type: 'string', default: '15' }, pause: { type: 'string', default: '5' } } as const;
  const { values } = parseArgs({ args: [...args], options });
  const rehearsal = await Rehearsal.create(synthesizeWith('.', { profile: 'durable' }));
  const gone: number[] = [];
  try {
    rehearsal.start();
    while (gone.length < Number(values.crashes)) gone.push(await crash(rehearsal, Number(values.pause)));
  } finally {
    await rehearsal.close();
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
  await sleep(500 + 500 * Math.random());
  await rehearsal.crashPod(master);
  await Promise.all(workers);
  rehearsal.start([master]);
  return JOBS - received - Number(await view.redis(await rehearsal.healthy(), 'LLEN', 'jobs'));
}

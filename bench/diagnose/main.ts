// node bench/run.ts bench/diagnose [KEYS [ROUNDS]]
//   Rehearses a topology with 5 million keys, and measures the master's latency with and without the measurements and
//   the scan of `diagnose`. Exits with 1 if the p99 rises by more than 1 ms. It needs 2 GiB of memory and no cluster.
import { setTimeout as sleep } from 'node:timers/promises';
import { Size } from 'cdk8s';
import { DEFAULT_SCAN_MS } from '../../src/cli/diagnose/run.js';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import type { PodEvidence } from '../../src/contract/evidence.js';
import { Profile } from '../../src/index.js';
import { Connection } from '../../src/redis/connection.js';
import { describe } from '../../src/redis/outcome.js';
import { inAgent } from '../../test/integration/topology/support/in-agent.js';
import { objectsOf } from '../../test/integration/topology/support/rehearsed.js';

const MAX_ADDED_P99_MS = 1;
const KEYS_PER_COMMAND = 5000;
const INTERVAL_MS = 1;

export async function main([keysText = '5000000', roundsText = '3']: readonly string[]): Promise<number> {
  const [keys, rounds] = [Number(keysText), Number(roundsText)];
  if (!(keys > 0 && rounds > 0)) throw new Error('KEYS and ROUNDS must be positive numbers.');
  const rehearsal = await Rehearsal.create(objectsOf({ profile: Profile.CACHE, memory: Size.gibibytes(2) }));
  try {
    rehearsal.start();
    const master = await rehearsal.healthy();
    const { endpoints } = rehearsal;
    const login = endpoints.adminOf(master);
    const connection = Connection.open({ host: endpoints.addressOf(master), port: endpoints.redisPort, ...login });
    const send = async (command: string[]) => {
      const outcome = await connection.send(command);
      if (outcome.kind !== 'reply') throw new Error(describe(outcome));
    };
    for (let from = 0; from < keys; from += KEYS_PER_COMMAND) {
      await send(['MSET', ...Array.from({ length: KEYS_PER_COMMAND }, (_, i) => [`user:${from + i}`, 'value']).flat()]);
    }
    await send(['WAIT', '2', '0']);
    const measure = async (latencies: number[], during: Promise<unknown>) => {
      let isOver = false;
      const end = during.finally(() => {
        isOver = true;
      });
      while (!isOver) {
        const key = `user:${Math.floor(Math.random() * keys)}`;
        const began = performance.now();
        await send(latencies.length % 5 === 0 ? ['SET', key, 'value'] : ['GET', key]);
        latencies.push(performance.now() - began);
        await sleep(INTERVAL_MS);
      }
      await end;
    };
    const [without, during]: [number[], number[]] = [[], []];
    for (let round = 0; round < rounds; round++) {
      await measure(without, sleep(DEFAULT_SCAN_MS));
      await measure(during, diagnose(rehearsal, master));
    }
    connection.close();
    const before = report('without diagnose', without);
    const added = report('during diagnose', during) - before;
    console.log(`${rehearsal.engine} ${rehearsal.version}: diagnose adds ${added.toFixed(2)} ms to the p99`);
    return added <= MAX_ADDED_P99_MS ? 0 : 1;
  } finally {
    await rehearsal.close();
  }
}

/** Runs the programs that `cdkrs diagnose` runs in the pods. */
async function diagnose(rehearsal: Rehearsal, master: string): Promise<void> {
  const scanned = rehearsal.servers.findLast((pod) => pod !== master);
  await Promise.all(rehearsal.servers.map((pod) => inAgent(rehearsal, pod, 'status')));
  const evidence = await Promise.all(
    rehearsal.servers.map((pod) =>
      inAgent<PodEvidence>(rehearsal, pod, 'diagnose', String(pod === scanned ? DEFAULT_SCAN_MS : 0)),
    ),
  );
  const scan = evidence.find((one) => one.scan)?.scan;
  if (!scan) throw new Error(`There was no scan: ${evidence.map(({ problem }) => problem)}`);
  console.log(`measured ${scan.measured} of ${scan.total} keys`);
}

/** Prints the percentiles of the latencies, and returns the p99. */
function report(title: string, latencies: number[]): number {
  latencies.sort((a, b) => a - b);
  const at = (share: number) => latencies[Math.ceil(share * latencies.length) - 1] ?? Number.NaN;
  const figures = [0.5, 0.99, 0.999].map((share) => `p${share * 100} ${at(share).toFixed(2)} ms`);
  console.log(`${title}: ${latencies.length} commands, ${figures.join(', ')}`);
  return at(0.99);
}

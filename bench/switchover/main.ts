// node bench/run.mjs bench/switchover [strict|default|cache]
//   Runs `cdkrs switchover --to` ten times against real servers on this machine, under 2,000 writes per second. It needs a build.
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { parseTopology } from '../../src/topology-file/load.js';
import { commandFor } from '../../test/integration/topology/support/command.js';
import { objectsOf } from '../../test/integration/topology/support/rehearsed.js';

const SWITCHOVERS = 10;
const LOAD = { writers: 8, perSecond: 250 };
const MAX_PAUSE_MS = 150;

export async function main([profile = 'strict']: readonly string[]): Promise<number> {
  const rehearsal = await Rehearsal.create(objectsOf(parseTopology('cache.yaml', `profile: ${profile}`).props));
  try {
    rehearsal.start();
    const runs = [];
    for (let index = 0; index < SWITCHOVERS; index++) runs.push(await switchOver(rehearsal, index));
    console.table(runs);
    console.log(
      `profile ${profile}, ${rehearsal.engine} ${rehearsal.version}, load average ${loadavg()[0]?.toFixed(1)}`,
    );
    return runs.every(({ isMaster, lost, clientGapMs }) => isMaster && lost === 0 && clientGapMs <= MAX_PAUSE_MS)
      ? 0
      : 1;
  } finally {
    await rehearsal.close();
  }
}

async function switchOver(rehearsal: Rehearsal, index: number) {
  const from = await rehearsal.healthy();
  const replicas = rehearsal.servers.filter((pod) => pod !== from);
  const to = replicas[index % replicas.length] ?? '';
  const writer = rehearsal.writer(LOAD);
  await sleep(1000);
  const { status, stdout } = await commandFor(rehearsal).run(['switchover', 'cache', '--to', to, '--json']);
  if (status !== 0) console.error(stdout);
  await sleep(1000);
  const { acks } = writer;
  const seconds = ((acks.at(-1)?.at ?? 0) - (acks[0]?.at ?? 0)) / 1000;
  const { acknowledged, lost } = await writer.report();
  // The pause as clients see it: from the old master's last acknowledgement to the new master's first.
  const gap =
    (acks.find(({ server }) => server === to)?.at ?? Infinity) -
    (acks.findLast(({ server }) => server === from)?.at ?? 0);
  return {
    to,
    isMaster: status === 0 && (await rehearsal.healthy()) === to,
    writesPerSecond: Math.round(acknowledged / seconds),
    lost,
    agentPauseMs: JSON.parse(stdout).writesPausedMs,
    clientGapMs: Math.round(gap),
  };
}

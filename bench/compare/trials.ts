import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { COMMAND_TIMEOUT_MS } from '../../src/cli/rehearse/view.js';
import { longestGap } from '../../src/redis/outages.js';
import { Machines } from '../../test/support/machines/machines.js';
import { Clients } from './clients/clients.js';
import type { ComparedFault } from './faults.js';
import type { ReportTrial, TrialFigures } from './record.js';
import { type System, untilHealthy } from './systems.js';

/** The time of normal writes before each fault. Node loss detection needs 3 s of heartbeats from a new master. */
const WARM_UP_MS = 3000;
/** The least time between two systems' faults, so that fast failovers do not compete for the CPU. */
const FAULT_SPACING_MS = 700;

let lastTurn = Promise.resolve();

/** Injects a fault repeatedly into one system. A system that does not recover is replaced for its next trial. */
export async function runTrials(
  system: System,
  fault: ComparedFault,
  count: number,
  report: ReportTrial,
): Promise<void> {
  for (let done = 0; done < count;) {
    const rehearsal = await Rehearsal.create(system.objects);
    const machines = fault.needs && new Machines(rehearsal);
    const clients = new Clients(rehearsal.endpoints);
    let hasFailed = false;
    try {
      // Emulated disks cost CPU time, so the other faults use the machine's own disk.
      if (fault.needs === 'disks') await machines?.start();
      else rehearsal.start();
      for (; done < count && !hasFailed; done++) {
        const figures = await runTrial(fault, rehearsal, clients, machines).catch(failure);
        report(system, rehearsal, figures);
        hasFailed = figures.error !== undefined;
      }
    } finally {
      await clients.close();
      await machines?.close();
      await rehearsal.close({ keep: hasFailed });
      if (hasFailed) console.error(`The logs of ${system.name} are in ${rehearsal.folder}.`);
    }
  }
}

async function runTrial(
  fault: ComparedFault,
  rehearsal: Rehearsal,
  clients: Clients,
  machines?: Machines,
): Promise<TrialFigures> {
  const master = await untilHealthy(rehearsal);
  clients.start(fault.valueBytes ?? 100);
  await untilAllWrite(rehearsal, clients);
  await sleep(WARM_UP_MS - FAULT_SPACING_MS);
  lastTurn = lastTurn.then(() => sleep(FAULT_SPACING_MS));
  await lastTurn;

  const from = Date.now();
  const isReplaced = () => clients.writes.at(-1)?.host !== rehearsal.endpoints.addressOf(master);
  const failed = await fault
    .inject({
      rehearsal,
      master,
      machines: () => machines ?? assert.fail(`The fault '${fault.title}' must set 'needs'.`),
      untilReplaced: () => rehearsal.until(isReplaced, 'no other server acknowledges writes', { everyMs: 200 }),
    })
    .then(() => untilHealthy(rehearsal))
    .then(() => untilAllWrite(rehearsal, clients))
    .then(() => ({}), failure);
  const window = { from, to: Date.now() };
  await clients.stop();

  const times = clients.timesByClient();
  return {
    outageMs: longestGap(times.flat(), window).ms,
    slowestClientMs: Math.max(...times.map((own) => longestGap(own, window).ms)),
    acknowledged: clients.writes.length,
    ...(await countLost(rehearsal, clients).catch(failure)),
    ...failed,
  };
}

function untilAllWrite(rehearsal: Rehearsal, clients: Clients): Promise<void> {
  const now = Date.now();
  const allWrite = () => clients.timesByClient().every((times) => times.some((at) => at > now));
  return rehearsal.until(allWrite, 'a client cannot write', { everyMs: 100 });
}

async function countLost({ view }: Rehearsal, { writes }: Clients): Promise<TrialFigures> {
  const master = await view.master(COMMAND_TIMEOUT_MS);
  if (!master) throw new Error('the writes cannot be read back, because there is no single master');
  return { lost: writes.length - Number(await view.redis(master, 'EXISTS', ...writes.map(({ key }) => key))) };
}

/** Returns the first line of an error. The other lines are the containers' logs. */
function failure({ message }: Error): TrialFigures {
  return { error: message.split('\n')[0] };
}

import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { KUBELET_BACKOFF_MS } from '../../../src/cli/rehearse/container.js';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { within } from '../../../src/redis/timer.js';
import { Machines } from '../../../test/support/machines/machines.js';
import { containersOf } from '../../../test/support/rehearsal-network.js';
import { loginOf } from '../clients/connect.js';
import { sum } from '../record.js';
import { type System, untilHealthy } from '../systems.js';
import { Probe } from './probe/probe.js';
import { Traffic } from './traffic.js';
import { BLOOM_MODULE, type Workload } from './workloads.js';

/** The agents trust a new master's lease only after 3 s. */
const WARM_UP_MS = 3000;
/** How long the probe continues after a workload, to record a late reaction. */
const COOL_DOWN_MS = 1000;
const WORKLOAD_TIMEOUT_MS = 90_000;
/** The replication lag at which a replica counts as caught up. The probe and the agents keep writing a little. */
const CAUGHT_UP_BYTES = 10_000;

/** The result of one trial of a workload. */
export interface WorkloadFigures {
  /** The longest time without a successful read. */
  readonly readPauseMs: number;
  /** The longest time without a successful write. */
  readonly writePauseMs: number;
  /** The kinds of errors that any client had, in alphabetical order. */
  readonly errors: readonly string[];
  /** The restarts of all containers. */
  readonly restarts: number;
  readonly oomKills: number;
  readonly masterChanges: number;
  /** The number of keys that remain, if the workload counts them. */
  readonly keys?: number;
  /** The reason why the trial did not finish. */
  readonly error?: string;
}

/** Runs workloads on one system. To save time, it keeps the topology for as long as no trial has disturbed it. */
export class WorkloadRunner {
  private readonly probe = new Probe();
  private rehearsal?: Rehearsal;
  private machines?: Machines;
  /** The server's version, after the first trial. */
  version = '';

  constructor(
    readonly system: System,
    private readonly limitsLinks = false,
  ) {}

  /** Starts the topology if necessary, and waits until it is healthy and empty. */
  async reset(): Promise<Traffic> {
    if (!this.rehearsal) {
      const options = {
        backoffMs: KUBELET_BACKOFF_MS,
        enforceLimits: true,
        modulePath: BLOOM_MODULE && dirname(BLOOM_MODULE),
      };
      this.rehearsal = await Rehearsal.create(this.system.objects, options);
      this.version = this.rehearsal.version;
      if (this.limitsLinks) this.machines = new Machines(this.rehearsal);
      this.rehearsal.start();
      await untilHealthy(this.rehearsal);
      await sleep(WARM_UP_MS);
    }
    const master = await untilHealthy(this.rehearsal);
    await this.rehearsal.view.redis(master, 'FLUSHALL');
    return new Traffic(this.rehearsal, master, this.machines);
  }

  /** Runs one trial, with the result of `reset()`. */
  async run(workload: Workload, traffic: Traffic): Promise<WorkloadFigures> {
    const { rehearsal } = traffic;
    const { probe } = this;
    const untilProbeSucceeds = (since = Date.now()) =>
      rehearsal.until(() => probe.hasSucceededSince(since), 'the probe cannot read and write', { everyMs: 100 });
    let from = Date.now();
    const steps = async () => {
      await workload.prepare?.(traffic);
      await untilCaughtUp(rehearsal);
      probe.start(loginOf(rehearsal.endpoints));
      await untilProbeSucceeds();
      from = Date.now();
      await workload.run(traffic);
      await sleep(COOL_DOWN_MS);
      const counted = workload.countsKeys ? { keys: Number(await traffic.send('DBSIZE')) } : {};
      await workload.finish?.(traffic);
      await untilProbeSucceeds();
      return counted;
    };
    const outcome = await within(WORKLOAD_TIMEOUT_MS, steps().catch(failure));
    const { errors, ...figures } = probe.figuresSince(from);
    const containers = rehearsal.pods.flatMap((pod) =>
      containersOf(rehearsal).map((name) => rehearsal.container(pod, name)),
    );
    const result: WorkloadFigures = {
      ...figures,
      errors: [...new Set([...errors, ...traffic.errors])].sort(),
      restarts: sum(containers.map(({ restarts }) => restarts)),
      oomKills: sum(containers.map(({ oomKills }) => oomKills)),
      ...(outcome ?? { error: `the workload has not finished within ${WORKLOAD_TIMEOUT_MS / 1000} s` }),
    };
    probe.stop();
    traffic.close();
    // A restart changes the backoff, and a heavy workload leaves replication and AOF rewrites behind.
    const isDisturbed = result.restarts > 0 || result.masterChanges > 0 || result.error;
    if (isDisturbed || workload.isHeavy || workload.causesRepair) await this.stop(result, workload);
    return result;
  }

  async close(): Promise<void> {
    await Promise.all([this.probe.close(), this.machines?.close(), this.rehearsal?.close()]);
  }

  private async stop({ error, restarts }: WorkloadFigures, { restartsServers }: Workload): Promise<void> {
    const keep = error !== undefined || (restarts > 0 && !restartsServers);
    if (keep) console.error(`The logs of ${this.system.name} are in ${this.rehearsal?.folder}.`);
    await this.machines?.close();
    await this.rehearsal?.close({ keep });
    this.rehearsal = undefined;
    this.machines = undefined;
  }
}

/** Runs one trial on each system: side by side, or in turns if the workload is heavy. */
export async function runWorkload(
  workload: Workload,
  runners: readonly WorkloadRunner[],
  report: (runner: WorkloadRunner, figures: WorkloadFigures) => void,
): Promise<void> {
  const trials = await Promise.all(
    runners.map(async (runner) => {
      const traffic = await runner.reset();
      return async () => report(runner, await runner.run(workload, traffic));
    }),
  );
  if (workload.isHeavy) for (const trial of trials) await trial();
  else await Promise.all(trials.map((trial) => trial()));
}

function untilCaughtUp(rehearsal: Rehearsal): Promise<void> {
  const hasCaughtUp = async () => {
    const infos = await Promise.all(rehearsal.servers.map((pod) => rehearsal.view.info(pod, 'replication')));
    const offsets = infos.map((info) => Number(info.master_repl_offset));
    return Math.max(...offsets) - Math.min(...offsets) < CAUGHT_UP_BYTES;
  };
  return rehearsal.until(hasCaughtUp, 'the replicas have not caught up', { everyMs: 200 });
}

/** Returns the first line of an error. The other lines are the containers' logs. */
function failure({ message }: Error): { error?: string } {
  return { error: message.split('\n')[0] };
}

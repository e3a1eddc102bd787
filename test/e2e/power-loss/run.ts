import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../simulator/model/random.js';
import { assertEqualCopies } from '../../support/audit/rehearsal.js';
import type { Machines } from '../../support/machines/machines.js';
import type { Linearizability } from '../durability/history.js';
import { Workload } from '../durability/workload.js';
import { relayClients } from './clients.js';
import { FAULTS, type FaultName, type PlannedFault, planBurst, ROUND_FAULTS } from './faults.js';

const CLIENT_PAUSE_MS = 30;
/** The number of new set members that must be acknowledged after each burst, so that the next has writes to lose. */
const WRITES_BETWEEN_BURSTS = 100;
const RECOVERY_TIMEOUT_MS = 120_000;

export interface RunResult {
  /** The number of faults that took effect, by name. */
  readonly faults: Partial<Record<FaultName, number>>;
  /** The number of those that began before another fault had ended. */
  overlapping: number;
  /** The time from the end of each burst to the next acknowledged write. */
  readonly recoveryMs: number[];
  /** The number of audits of the copies. The first that fails ends the run. */
  audits: number;
  /** The number of full syncs and of rewrites that the servers have logged. Clients write all the time. */
  fullSyncs?: number;
  rewrites?: number;
  /** The number of set members whose write was acknowledged. */
  acknowledged?: number;
  /** The number of those that were acknowledged while a fault was active. */
  acknowledgedInFaults: number;
  lost?: number;
  /** The number of reads, writes and compare-and-sets of registers that got a reply. */
  operations?: number;
  linearizable?: Linearizability;
  /** The reason why the run was not completed, such as a topology that did not recover. */
  error?: string;
}

/** One topology under bursts of overlapping faults. A burst starts once writes work again, even if a pod is still recovering. */
export class FaultRun {
  private readonly result: RunResult = {
    faults: {},
    overlapping: 0,
    recoveryMs: [],
    acknowledgedInFaults: 0,
    audits: 0,
  };
  private readonly workload: Workload;
  private injected = 0;
  private active = 0;

  /** @param machines a healthy topology */
  constructor(private readonly machines: Machines) {
    this.workload = new Workload(relayClients(machines.rehearsal.endpoints), [], CLIENT_PAUSE_MS);
  }

  /**
   * Injects at least `faults` faults. Writes faults.log and history.json to the rehearsal's folder.
   * @param rounds If given, the number of bursts instead. Each is then followed by a full recovery and an audit.
   */
  async run(random: Random, faults: number, rounds?: number): Promise<RunResult> {
    const { workload, result } = this;
    const { rehearsal } = this.machines;
    try {
      await workload.start();
      await this.untilWritten(WRITES_BETWEEN_BURSTS);
      while (rounds ? result.audits < rounds : this.injected < faults) {
        await this.runBurst(planBurst(random, rounds ? ROUND_FAULTS : undefined));
        if (!rounds) continue;
        await rehearsal.healthy(RECOVERY_TIMEOUT_MS);
        await workload.whilePaused(() => this.audit());
      }
      await rehearsal.healthy(RECOVERY_TIMEOUT_MS);
      const { clients, linearizable } = await workload.finish();
      result.lost = clients.reduce((sum, { lost }) => sum + lost, 0);
      result.linearizable = linearizable;
      await this.audit();
    } catch (error) {
      result.error = (error as Error).message.split('\n==>')[0];
    }
    workload.close();
    const logs = rehearsal.servers.map((pod) => rehearsal.log(pod, 'redis')).join();
    result.fullSyncs = logs.match(/REPLICA sync: Finished with success/g)?.length ?? 0;
    result.rewrites = logs.match(/AOF rewrite finished successfully/g)?.length ?? 0;
    result.acknowledged = workload.acknowledgedCount;
    result.operations = workload.history.filter(({ end }) => end !== undefined).length;
    writeFileSync(join(rehearsal.folder, 'history.json'), JSON.stringify(workload.history));
    return result;
  }

  private async audit(): Promise<void> {
    await assertEqualCopies(this.machines.rehearsal);
    this.result.audits++;
  }

  private async runBurst(burst: readonly PlannedFault[]): Promise<void> {
    if (burst.some(({ name }) => name === 'volume lost')) await this.untilAllHaveData();
    const master = await this.findMaster();
    this.log(`burst: the master is ${master}`);
    // All faults must have ended before an error closes the rehearsal.
    const outcomes = await Promise.allSettled(burst.map((fault) => this.inject(fault, master)));
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
    const endedAt = performance.now();
    await this.untilWritten(1);
    this.result.recoveryMs.push(Math.round(performance.now() - endedAt));
    this.log(`writes work after ${this.result.recoveryMs.at(-1)} ms`);
    await this.untilWritten(WRITES_BETWEEN_BURSTS);
  }

  private async inject({ name, offset, delayMs, durationMs }: PlannedFault, master: string): Promise<void> {
    const { machines, result, workload } = this;
    const { servers } = machines.rehearsal;
    const podAt = (step: number) => servers[(servers.indexOf(master) + offset + step) % servers.length] as string;
    const pod = podAt(0);
    await sleep(delayMs);
    this.log(`begin: ${name}, ${pod}`);
    const overlaps = this.active++ > 0;
    if (!overlaps) result.acknowledgedInFaults -= workload.acknowledgedCount;
    const tookEffect = await FAULTS[name]({ machines, pod, others: [podAt(1), podAt(2)], master, durationMs });
    if (--this.active === 0) result.acknowledgedInFaults += workload.acknowledgedCount;
    this.log(`${tookEffect ? 'end' : 'no effect'}: ${name}, ${pod}`);
    if (!tookEffect) return;
    this.injected++;
    result.faults[name] = (result.faults[name] ?? 0) + 1;
    if (overlaps) result.overlapping++;
  }

  private async findMaster(): Promise<string> {
    let master: string | undefined;
    await this.until('there is no single master', async () => {
      master = await this.machines.rehearsal.view.master();
      return master !== undefined;
    });
    return master as string;
  }

  /** The guarantee covers one lost volume, so the previous one must have been refilled before the next is lost. */
  private async untilAllHaveData(): Promise<void> {
    const { rehearsal } = this.machines;
    await rehearsal.healthy(RECOVERY_TIMEOUT_MS);
    for (const pod of rehearsal.servers) {
      await this.until(`${pod} has not written its append-only file`, async () => {
        const info = await rehearsal.view.info(pod, 'persistence');
        return info.aof_enabled === '1' && info.aof_rewrite_in_progress === '0' && info.aof_rewrite_scheduled === '0';
      });
    }
  }

  private untilWritten(writes: number): Promise<void> {
    const enough = this.workload.acknowledgedCount + writes;
    return this.until('writes have not resumed', () => this.workload.acknowledgedCount >= enough);
  }

  private until(failure: string, condition: () => boolean | Promise<boolean>): Promise<void> {
    return this.machines.rehearsal.until(condition, failure, { timeoutMs: RECOVERY_TIMEOUT_MS, everyMs: 50 });
  }

  private log(message: string): void {
    appendFileSync(join(this.machines.rehearsal.folder, 'faults.log'), `${new Date().toISOString()} ${message}\n`);
  }
}

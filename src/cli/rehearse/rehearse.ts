import { setTimeout as sleep } from 'node:timers/promises';
import { parseLog } from '../../contract/log.js';
import { alignColumns, alignRow } from '../../contract/table.js';
import type { CheckReport, VerificationEvent } from '../../contract/verification.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { counted, inSeconds } from '../shared/phrases.js';
import { Rehearsal, type RehearsalOptions } from './rehearsal.js';
import type { Writer } from './writer.js';

export interface RehearseOptions extends RehearsalOptions {
  /** Receives each line of output. @default console.log */
  readonly print?: (line: string) => void;
  /** Receives each event as structured data. @default - events are only printed */
  readonly event?: (event: RehearsalEvent) => void;
  /**
   * Keeps the verified topology running until the returned promise resolves, instead of injecting faults.
   * @default - the faults are injected
   */
  readonly keepUntil?: () => Promise<unknown>;
}

/** The measurements that are reported with a step of the `rehearse` command. */
interface RehearsalFigures {
  /** The name of the pod that was promoted to master. */
  readonly master?: string;
  /** The time from the fault to the promotion. */
  readonly afterMs?: number;
  /** The longest time without an acknowledged write. */
  readonly outageMs?: number;
  readonly acknowledged?: number;
  readonly lost?: number;
}

export interface RehearsalEvent extends RehearsalFigures {
  /** Seconds since the start of the rehearsal. */
  readonly at: number;
  readonly what: string;
  readonly detail: string;
}

/** The checks of the first verification whose results are printed. */
const SHOWN_CHECKS = ['get-missing', 'set-get', 'del-get'];

/** How long the clients write before a fault is injected. */
const WRITE_BEFORE_FAULT_MS = 1000;

/**
 * Returns the objects with the environment variable `RECEIVE` set to `no`, so that the servers do not wait for data
 * from a migration or a restore. A local run has no pod that would send this data.
 */
function withoutReceiving(objects: readonly KubeObject[]): KubeObject[] {
  return JSON.parse(JSON.stringify(objects), (_, value) =>
    value?.name === 'RECEIVE' ? { name: 'RECEIVE', value: 'no' } : value,
  );
}

/**
 * Runs the scenario of the `rehearse` command:
 * 1. Start all pods and wait until the topology is healthy.
 * 2. Kill the master under write load. Lost writes are a failure only in `durable`.
 * 3. Delete the new master's pod under write load. This switchover must not lose any acknowledged write.
 *
 * After each step, the topology must become healthy and pass its verification.
 * @returns the exit code: 0 on success, or 1 on failure, in which case the logs are kept
 */
export async function rehearse(objects: readonly KubeObject[], options: RehearseOptions = {}): Promise<number> {
  const { print = console.log, event = () => {} } = options;
  const rehearsal = await Rehearsal.create(withoutReceiving(objects), options);
  let failed = false;
  try {
    await new Scenario(rehearsal, print, event).run(options.keepUntil);
  } catch (error) {
    failed = true;
    print(`FAILED: ${(error as Error).message}`);
  } finally {
    await rehearsal.close({ keep: failed });
  }
  if (failed) print(`The logs and files of all pods are in ${rehearsal.folder}`);
  return failed ? 1 : 0;
}

class Scenario {
  private readonly begin = performance.now();

  constructor(
    private readonly rehearsal: Rehearsal,
    private readonly print: (line: string) => void,
    private readonly event: (event: RehearsalEvent) => void,
  ) {}

  async run(keepUntil?: () => Promise<unknown>): Promise<void> {
    this.printHeader();
    this.rehearsal.start();
    this.emit('started', `${counted(this.rehearsal.pods.length, 'pod')}, all at once`);
    const master = await this.healthy();
    this.showCommands(await this.verify());
    if (keepUntil) {
      this.printConnection(master);
      await keepUntil();
      return;
    }
    if (this.rehearsal.servers.length === 1) return this.emit('no failover', 'the topology has one server');
    const newMaster = await this.crash(master);
    await this.verify();
    await this.switchOver(newMaster);
    await this.verify();
  }

  private printHeader(): void {
    const { topology, servers, sentinels, engine, version, endpoints, notes } = this.rehearsal;
    const own = sentinels[0] === servers[0] ? 'each with a Sentinel' : `${sentinels.length} separate Sentinels`;
    this.print(`${topology}: ${counted(servers.length, 'server')}, ${own}, on ${engine} ${version}; no Kubernetes`);
    this.print(
      `  addresses ${[...new Set([...servers, ...sentinels])].map((pod) => endpoints.addressOf(pod)).join(' ')}`,
    );
    for (const note of notes) this.print(`  note: ${note}`);
  }

  private printConnection(master: string): void {
    const { endpoints, sentinels, folder } = this.rehearsal;
    const { masterName, user, password, sentinelPassword = password, redisPort, sentinelPort, frontPort } = endpoints;
    const details = {
      master: `${endpoints.addressOf(master)}:${redisPort}`,
      Sentinels: sentinels.map((pod) => `${endpoints.addressOf(pod)}:${frontPort ?? sentinelPort}`).join(','),
      'master name': masterName,
      user,
      password,
      'Sentinel password': sentinelPassword === password ? undefined : sentinelPassword,
      'logs and files': folder,
    };
    const rows = Object.entries(details).flatMap(([name, value]) => (value ? [['', name, value]] : []));
    for (const line of alignColumns(rows, { widths: [0, 17] })) this.print(line);
    this.print('The topology keeps running. Press Ctrl-C to stop it and delete its data.');
  }

  private async crash(master: string): Promise<string> {
    const { rehearsal } = this;
    const writer = await this.write();
    const faultAt = rehearsal.killServer(master);
    this.emit('killed', `the server of ${master}, by SIGKILL`);
    const newMaster = await this.failover(master, writer, faultAt, 'the kill');
    await this.healthy();
    const lost = await this.countLostWrites(writer);
    if (lost > 0 && rehearsal.endpoints.isDurable)
      throw new Error(`the crash lost ${lost} acknowledged writes, but the durable profile must lose none`);
    return newMaster;
  }

  private async switchOver(master: string): Promise<void> {
    const { rehearsal } = this;
    const writer = await this.write();
    const faultAt = performance.now();
    this.emit('deleting', `pod ${master}, as a rolling update does`);
    const replaced = rehearsal.replacePod(master);
    await this.failover(master, writer, faultAt, 'the deletion began');
    await replaced;
    this.emit('replaced', `pod ${master} was terminated, and its replacement has started`);
    await this.healthy();
    const lost = await this.countLostWrites(writer);
    if (lost > 0) throw new Error(`the planned switchover lost ${lost} acknowledged writes, but must lose none`);
  }

  private async write(): Promise<Writer> {
    const writer = this.rehearsal.writer();
    await this.rehearsal.until(
      () => writer.acks.length > 0,
      () => `no write was acknowledged (${writer.lastError})`,
      { timeoutMs: 10_000 },
    );
    await sleep(WRITE_BEFORE_FAULT_MS);
    return writer;
  }

  /** Waits until another server is the master and acknowledges writes. Returns the name of its pod. */
  private async failover(master: string, writer: Writer, faultAt: number, fault: string): Promise<string> {
    const newMaster = await this.rehearsal.masterOtherThan(master);
    const afterMs = Math.round(performance.now() - faultAt);
    this.emit('promoted', `${newMaster}, ${inSeconds(afterMs)} after ${fault}`, { master: newMaster, afterMs });
    const first = () => writer.acks.find(({ at, server }) => at > faultAt && server === newMaster);
    await this.rehearsal.until(
      () => first() !== undefined,
      () => `${newMaster} acknowledged no write (${writer.lastError})`,
      { timeoutMs: 30_000 },
    );
    const gap = writer.gapMs(faultAt - WRITE_BEFORE_FAULT_MS / 2, first()?.at);
    this.emit('writing again', `no client could write for ${inSeconds(gap)}`, { outageMs: Math.round(gap) });
    return newMaster;
  }

  private async countLostWrites(writer: Writer): Promise<number> {
    const { acknowledged, lost } = await writer.report();
    this.emit('writes', `${acknowledged} acknowledged, ${lost} lost`, { acknowledged, lost });
    return lost;
  }

  private async healthy(): Promise<string> {
    const { rehearsal } = this;
    const master = await rehearsal.healthy();
    const count = rehearsal.servers.length - 1;
    const replicas = count === 1 ? '1 replica linked' : `${count} replicas linked`;
    const { length } = rehearsal.sentinels;
    const sentinels = length === 1 ? '1 Sentinel agrees' : `${length} Sentinels agree`;
    this.emit('healthy', `${master} is master; ${replicas}, ${sentinels}, all pods ready`);
    return master;
  }

  private async verify(): Promise<CheckReport[]> {
    const result = await this.rehearsal.verify();
    if (!result) {
      this.emit('not verified', 'the manifest has no verification Job');
      return [];
    }
    const events = parseLog<VerificationEvent>(result.output);
    if (result.code !== 0) {
      const text = events.map(({ message }) => message).join('\n') || result.output;
      throw new Error(`the verification exited with code ${result.code}:\n${text}`);
    }
    const checks = events.flatMap((each) => (each.event === 'check' ? [each.check] : []));
    this.emit('verified', `${checks.length} checks, all passed`);
    return checks;
  }

  private showCommands(checks: readonly CheckReport[]): void {
    for (const { name, found } of checks) {
      if (SHOWN_CHECKS.includes(name)) this.emit(name, `through Sentinel: ${found}`);
    }
  }

  private emit(what: string, detail: string, figures?: RehearsalFigures): void {
    const at = (performance.now() - this.begin) / 1000;
    this.event({ at: Math.round(at * 1000) / 1000, what, detail, ...figures });
    this.print(alignRow(['', `+${at.toFixed(2).padStart(5)} s`, what, detail], { widths: [0, 0, 13] }));
  }
}

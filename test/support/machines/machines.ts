import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { canDropPackets, containersOf, RehearsalNetwork, type Traffic } from '../rehearsal-network.js';
import { FaultyDisk } from './disk.js';
import { compile, FaultProcess, run } from './programs.js';

/** The fields of `struct Settings` in system-calls.c. */
interface SystemSettings {
  /** The difference between the pod's wall clock and the real time, in whole seconds. @default 0 */
  readonly clockOffsetSeconds?: number;
  /** The time that is added to each fsync, in whole milliseconds. @default 0 */
  readonly fsyncDelayMs?: number;
  /** Whether only the fsyncs of incremental append-only files are delayed, as if they had more data. @default false */
  readonly delaysOnlyIncrements?: boolean;
}

interface LinkOptions {
  /** The delay of each packet. A round trip takes twice as long. @default 0 */
  readonly delayMs?: number;
  /** The bandwidth that all the selected traffic shares. @default - unlimited */
  readonly bytesPerSecond?: number;
}

/** Whether this process has the privileges and the kernel features that `Machines` needs. */
export function canRunMachines(): boolean {
  return canDropPackets() && existsSync('/dev/fuse') && spawnSync('losetup', ['--find']).status === 0;
}

/**
 * Gives each server pod of a rehearsal its own disk, wall clock and network link. Faults affect only that rehearsal, so
 * several can run in parallel. `sh tools/prerequisites.sh machines` installs the programs that this class needs.
 *
 * To replace a pod, use `replacePod` of this class instead of the rehearsal's.
 */
export class Machines {
  readonly network: RehearsalNetwork;
  private readonly folder = mkdtempSync(join(tmpdir(), 'machines-'));
  private readonly disks = new Map<string, FaultyDisk>();
  private readonly outages = new Set<{ readonly pod: string }>();
  private link?: FaultProcess;

  /** @param rehearsal a rehearsal that has not been started */
  constructor(readonly rehearsal: Rehearsal) {
    this.network = new RehearsalNetwork(rehearsal);
  }

  /** Starts the pods. Without `faultyDisks`, their volumes are ordinary folders, which are much faster. */
  async start({ faultyDisks = true } = {}): Promise<void> {
    const { rehearsal, folder } = this;
    const [library] = await Promise.all([compile('system-calls', folder), faultyDisks && this.createDisks()]);
    for (const pod of rehearsal.servers) {
      writeFileSync(this.settingsOf(pod), '');
      this.configure(pod, {});
      const variables = { LD_PRELOAD: library, MACHINE_SETTINGS: this.settingsOf(pod) };
      for (const name of containersOf(rehearsal)) Object.assign(rehearsal.container(pod, name).plan.env, variables);
    }
    rehearsal.start();
  }

  /** The disk behind a pod's PVC. A pod without persistence does not use it. */
  disk(pod: string): FaultyDisk {
    const disk = this.disks.get(pod);
    if (!disk) throw new Error(`Pod '${pod}' has no disk. Call start() first, and use the name of a server pod.`);
    return disk;
  }

  /** Sets the wall clock and the fsync time of all processes of a pod. Omitted settings return to their defaults. */
  configure(
    pod: string,
    { clockOffsetSeconds = 0, fsyncDelayMs = 0, delaysOnlyIncrements = false }: SystemSettings,
  ): void {
    const settings = Int32Array.of(clockOffsetSeconds, fsyncDelayMs, Number(delaysOnlyIncrements));
    // Truncating the file would crash the processes that have mapped it.
    writeFileSync(this.settingsOf(pod), settings, { flag: 'r+' });
  }

  /** Routes the traffic through a slow link until the returned function is called. There can be one such link at a time. */
  async slowLink(
    traffic: Traffic[],
    { delayMs = 0, bytesPerSecond = Infinity }: LinkOptions,
  ): Promise<() => Promise<void>> {
    const { id } = this.network;
    // kube-proxy uses the lower half of a mark. The kernel may lack nftables' own `queue` statement.
    const mark = id << 16;
    const rule = `INPUT --wait -i lo -m mark --mark ${mark} -j NFQUEUE --queue-num ${id} --queue-bypass`.split(' ');
    const command = [await compile('slow-link', this.folder), `${id}`, `${delayMs}`, `${bytesPerSecond}`];
    const link = await FaultProcess.start(command, ['iptables', '--delete', ...rule]);
    this.link = link;
    await run('iptables', '--insert', ...rule);
    const unmark = this.network.mark(traffic, mark);
    return () => {
      unmark();
      return link.stop();
    };
  }

  /** Cuts the power of the pods' machines, and starts the pods again once `until` has resolved. */
  async cutPower(pods: readonly string[], until: Promise<unknown> = sleep(0)): Promise<void> {
    const { rehearsal, network } = this;
    // A machine without power does not close its connections.
    const outgoing = rehearsal.servers.map((to) => ({ from: pods, to }));
    const reconnect = network.drop(...outgoing, ...pods.map((to) => ({ to })));
    for (const pod of pods) rehearsal.freeze(pod);
    const cuts = pods.map((pod) => rehearsal.crashPod(pod).then(() => this.disk(pod).powerCycle()));
    const outage = Promise.all([...cuts, until]).then(reconnect);
    await Promise.all(pods.map((pod) => this.restartAfter(pod, () => outage)));
  }

  /** Deletes a pod gracefully, and starts it again on the same machine. */
  replacePod(pod: string): Promise<void> {
    return this.restartAfter(pod, () => this.rehearsal.deletePod(pod));
  }

  isDown(pod: string): boolean {
    return [...this.outages].some((outage) => outage.pod === pod);
  }

  /** Runs `fault`, which must stop the pod. Then starts the pod, unless another fault still keeps it down. */
  async restartAfter(pod: string, fault: () => Promise<unknown>): Promise<void> {
    const outage = { pod };
    this.outages.add(outage);
    await fault();
    this.outages.delete(outage);
    if (!this.isDown(pod)) this.rehearsal.start([pod]);
  }

  /** Kills the pods, and removes the disks and the packet filter. */
  async close(): Promise<void> {
    const crashes = this.rehearsal.servers.map((pod) => this.rehearsal.crashPod(pod));
    await Promise.all([...crashes, ...[...this.disks.values()].map((disk) => disk.remove()), this.link?.stop()]);
    this.network.close();
    rmSync(this.folder, { recursive: true });
  }

  private async createDisks(): Promise<void> {
    const device = await compile('block-device', this.folder);
    for (const pod of this.rehearsal.servers) {
      const disk = await FaultyDisk.create(device, join(this.folder, pod));
      this.disks.set(pod, disk);
      mkdirSync(dirname(this.volumeOf(pod)), { recursive: true });
      symlinkSync(disk.folder, this.volumeOf(pod));
    }
  }

  private volumeOf(pod: string): string {
    return join(this.rehearsal.folder, pod, 'volumes/data');
  }

  private settingsOf(pod: string): string {
    return join(this.folder, `${pod}.settings`);
  }
}

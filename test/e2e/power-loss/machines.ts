import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { onExit } from '../../../src/cli/shared/command.js';
import { RehearsalNetwork } from '../../support/rehearsal-network.js';

/** Gives each pod of a rehearsal its own disk and network link, and lets several faults keep the same pod down. */
export class Machines {
  readonly network: RehearsalNetwork;
  private readonly folder = mkdtempSync(join(tmpdir(), 'power-loss-'));
  private readonly outages = new Set<{ readonly pod: string }>();
  private readonly diskQueues = new Map<string, Promise<void>>();
  private readonly cancelCleanup = onExit(() => this.removeDisks());

  /** @param diskTool the program that manages the disks; see main.ts */
  constructor(
    readonly rehearsal: Rehearsal,
    private readonly diskTool: string,
  ) {
    this.network = new RehearsalNetwork(rehearsal);
  }

  async start(): Promise<void> {
    for (const pod of this.rehearsal.servers) {
      await this.onDisk(pod, 'create');
      const volume = join(this.rehearsal.folder, pod, 'volumes/data');
      mkdirSync(dirname(volume), { recursive: true });
      symlinkSync(join(this.folder, pod), volume);
    }
    this.rehearsal.start();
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

  /** Runs commands of the disk tool on a stopped pod's disk, after those of earlier calls. */
  onDisk(pod: string, ...commands: ('create' | 'cut' | 'restore' | 'remove')[]): Promise<void> {
    const done = (this.diskQueues.get(pod) ?? Promise.resolve()).then(async () => {
      for (const command of commands) await promisify(execFile)(this.diskTool, [command, join(this.folder, pod)]);
    });
    this.diskQueues.set(pod, done);
    return done;
  }

  /** Removes the disks and the packet filter. Close the rehearsal first. */
  close(): void {
    this.cancelCleanup();
    this.network.close();
    this.removeDisks();
  }

  private removeDisks(): void {
    for (const pod of this.rehearsal.servers) {
      spawnSync(this.diskTool, ['remove', join(this.folder, pod)], { stdio: 'inherit' });
    }
    rmSync(this.folder, { recursive: true });
  }
}

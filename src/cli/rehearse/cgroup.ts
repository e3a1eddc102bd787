import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const ROOT = '/sys/fs/cgroup';
/** The kubelet's default period for CPU quotas, in microseconds. */
const CPU_PERIOD_US = 100_000;
/** Moves the shell into two cgroups, and then replaces it with a command, so that no child starts outside them. */
const ENTER = 'echo $$ >"$1" && echo $$ >"$2" && shift 2 && exec "$@"';

/** A container's resource limits. */
export interface ContainerLimits {
  /** @default - no limit */
  readonly memoryBytes?: number;
  /** @default - no limit */
  readonly millicores?: number;
}

type Controller = 'memory' | 'cpu';

/** The cgroup of one emulated container, in which the kernel throttles and OOM-kills processes as on a node. */
export class Cgroup {
  private readonly isV2 = isUnified();
  private readonly memory: string;
  private readonly cpu: string;

  /** @param name a name that is unique on this machine */
  constructor(
    name: string,
    private limits: ContainerLimits,
  ) {
    this.memory = join(parentFor('memory'), name);
    this.cpu = join(parentFor('cpu'), name);
  }

  /** Creates the cgroup, and returns a command that runs `command` in it. */
  create(command: readonly string[]): string[] {
    const folders = [this.memory, this.cpu];
    for (const folder of folders) mkdirSync(folder, { recursive: true });
    this.applyLimits();
    return ['/bin/sh', '-c', ENTER, 'sh', ...folders.map((folder) => join(folder, 'cgroup.procs')), ...command];
  }

  /** Changes the given limits, immediately and for later runs. A limit that is set to undefined is removed. */
  resize(limits: ContainerLimits): void {
    this.limits = { ...this.limits, ...limits };
    if (existsSync(this.memory)) this.applyLimits();
  }

  /** Whether the kernel has killed a process at the memory limit since `create()`. */
  get hasOomKill(): boolean {
    const events = join(this.memory, this.isV2 ? 'memory.events' : 'memory.oom_control');
    return existsSync(events) && /^oom_kill [1-9]/m.test(readFileSync(events, 'utf8'));
  }

  /** Removes the cgroup. The kernel refuses that until the last process has released its memory. */
  remove(): void {
    for (const folder of [this.memory, this.cpu]) {
      try {
        rmdirSync(folder);
      } catch {
        // The cgroup does not exist, or the container's next run uses it again.
      }
    }
  }

  private applyLimits(): void {
    const { memoryBytes, millicores } = this.limits;
    const quota = millicores && (millicores * CPU_PERIOD_US) / 1000;
    if (this.isV2) {
      writeFileSync(join(this.memory, 'memory.max'), `${memoryBytes ?? 'max'}`);
      writeFileSync(join(this.cpu, 'cpu.max'), `${quota ?? 'max'} ${CPU_PERIOD_US}`);
    } else {
      writeFileSync(join(this.memory, 'memory.limit_in_bytes'), `${memoryBytes ?? -1}`);
      writeFileSync(join(this.cpu, 'cpu.cfs_quota_us'), `${quota ?? -1}`);
    }
    // Kubernetes gives containers no swap by default. The file is missing if the kernel has no swap accounting.
    const swap = join(this.memory, this.isV2 ? 'memory.swap.max' : 'memory.swappiness');
    if (existsSync(swap)) writeFileSync(swap, '0');
  }
}

function isUnified(): boolean {
  return existsSync(join(ROOT, 'cgroup.controllers'));
}

/**
 * Returns the folder for new cgroups. In cgroup v1, it is this process's own cgroup, whose limits then still apply. In
 * v2, a cgroup with processes cannot pass on its controllers, so it is the nearest ancestor that does.
 */
export function parentFor(controller: Controller): string {
  const entries = readFileSync('/proc/self/cgroup', 'utf8')
    .split('\n')
    .map((line) => line.split(':'));
  const pathOf = (name: string) => entries.find(([, names]) => names?.split(',').includes(name))?.[2] ?? '/';
  if (!isUnified()) return join(ROOT, controller, pathOf(controller));
  for (let folder = join(ROOT, pathOf('')); folder.startsWith(ROOT); folder = dirname(folder)) {
    const enabled = readFileSync(join(folder, 'cgroup.subtree_control'), 'utf8').split(/\s/);
    if (enabled.includes('memory') && enabled.includes('cpu')) return folder;
  }
  throw new Error(`Resource limits need a cgroup in ${ROOT} that passes on the memory and cpu controllers.`);
}

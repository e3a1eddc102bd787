import { type ChildProcess, spawn } from 'node:child_process';
import {
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';

/** A live process, as read from /proc. */
export interface ProcessInfo {
  readonly pid: number;
  readonly parent: number;
  readonly session: number;
  /** The command name in /proc/PID/stat, which the kernel truncates to 15 characters. */
  readonly program: string;
}

/**
 * Returns the live processes of a Linux session, parents first.
 *
 * Each emulated container runs in its own session. A process group could not track all of its processes, because the
 * `timeout` program moves its child into a new group.
 */
export function sessionMembers(session: number): ProcessInfo[] {
  return parentsFirst(processes().filter((found) => found.session === session));
}

/**
 * Sorts parents before their children, so that the first `redis-server` is the server and not its forked child. Sorting
 * by PID would not work, because PIDs wrap around.
 */
export function parentsFirst(members: readonly ProcessInfo[]): ProcessInfo[] {
  const known = new Map(members.map((member) => [member.pid, member]));
  const depth = (member: ProcessInfo): number => {
    const parent = known.get(member.parent);
    return parent ? 1 + depth(parent) : 0;
  };
  return [...members].sort((a, b) => depth(a) - depth(b) || a.pid - b.pid);
}

/** Kills all processes of a Linux session synchronously. Runs several rounds, in case a process forks meanwhile. */
export function killSession(session: number): void {
  for (let round = 0; round < 10; round++) {
    const members = sessionMembers(session);
    if (members.length === 0) return;
    signalAll(members, 'SIGKILL');
    // The killed processes need CPU time to exit, and an immediate rescan of /proc would compete for it.
    for (let waited = 0; waited < 10 && members.some(({ pid }) => isAlive(pid)); waited++) sleepSync(1);
  }
}

/** Sleeps by blocking the thread. For exit handlers, which cannot wait for timers. */
function sleepSync(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

/** Sends a signal to each process in order, and ignores those that have exited. */
export function signalAll(members: readonly ProcessInfo[], signal: NodeJS.Signals): void {
  for (const { pid } of members) {
    try {
      process.kill(pid, signal);
    } catch {
      // The process has already exited.
    }
  }
}

/** Whether a process exists and is not a zombie. */
function isAlive(pid: number): boolean {
  return read(pid) !== undefined;
}

/** Returns the processes whose working directory is in `folder`, such as the leftovers of a killed local run. */
export function processesInside(folder: string): ProcessInfo[] {
  return processes().filter(({ pid }) => {
    try {
      return `${readlinkSync(`/proc/${pid}/cwd`)}/`.startsWith(`${folder}/`);
    } catch {
      return false;
    }
  });
}

/**
 * Whether a process has a SIGTERM handler. In a real container, PID 1 ignores SIGTERM unless it has a handler. Local
 * runs emulate that behavior.
 */
export function handlesTerm(pid: number): boolean {
  try {
    const caught = /^SigCgt:\s*([0-9a-f]+)$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? '0';
    return ((BigInt(`0x${caught}`) >> 14n) & 1n) === 1n;
  } catch {
    return false;
  }
}

/**
 * Starts a command in a new session, with its output appended to `log`. Returns the session ID and a promise of the
 * exit code.
 */
export function spawnSession(command: readonly string[], env: Record<string, string>, cwd: string, log: string) {
  const [program = '', ...args] = command;
  const output = openSync(log, 'a');
  const child = spawn(program, args, { env, cwd, detached: true, stdio: ['ignore', output, output] });
  return { session: child.pid, exit: exitOf(child).finally(() => closeSync(output)) };
}

/**
 * Resolves to the exit code as a shell reports it: 128 plus the signal number if the process was killed, or 127 if it
 * could not start.
 */
export function exitOf(child: ChildProcess): Promise<number> {
  return new Promise((resolve) => {
    child.once('error', () => resolve(127));
    child.once('exit', (code, signal) => resolve(code ?? 128 + (signal ? constants.signals[signal] : 0)));
  });
}

function processes(): ProcessInfo[] {
  return readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? (read(Number(name)) ?? []) : []));
}

function read(pid: number): ProcessInfo | undefined {
  try {
    return parse(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return undefined;
  }
}

/**
 * Parses /proc/PID/stat, in which the command name may contain spaces and parentheses. Returns undefined for a zombie
 * or dead process.
 */
function parse(stat: string): ProcessInfo | undefined {
  const close = stat.lastIndexOf(')');
  const [state, parent, , session] = stat.slice(close + 2).split(' ');
  if (state === 'Z' || state === 'X') return undefined;
  const program = stat.slice(stat.indexOf('(') + 1, close);
  return { pid: Number.parseInt(stat, 10), parent: Number(parent), session: Number(session), program };
}

/** The name prefix of the temporary folders that hold the volumes and logs of local runs. */
export const FOLDER_PREFIX = 'redis-sentinel-rehearsal-';
const OWNER = 'owner';

/** Writes this process's PID into a local run's folder, so that `removeAbandonedRuns()` can find its owner. */
export function own(folder: string): void {
  writeFileSync(join(folder, OWNER), `${process.pid} ${processNamespace()}`);
}

/** Removes the PID file from a local run's folder, so that `removeAbandonedRuns()` keeps the folder. */
export function disown(folder: string): void {
  rmSync(join(folder, OWNER), { force: true });
}

/**
 * Cleans up after local runs whose main process died, for example from SIGKILL. Kills their remaining processes and
 * deletes their folders. Folders without a PID file (see `own()`) are kept.
 */
export function removeAbandonedRuns(): void {
  for (const name of readdirSync(tmpdir()).filter((entry) => entry.startsWith(FOLDER_PREFIX))) {
    const folder = join(tmpdir(), name);
    if (!existsSync(join(folder, OWNER)) || isOwnerAlive(folder)) continue;
    signalAll(processesInside(folder), 'SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  }
}

function isOwnerAlive(folder: string): boolean {
  try {
    const [pid, namespace] = readFileSync(join(folder, OWNER), 'utf8').split(' ');
    // A PID from another PID namespace cannot be checked, so assume that the owner is alive.
    return namespace !== processNamespace() || isAlive(Number(pid));
  } catch {
    // Another rehearsal is removing this folder right now.
    return true;
  }
}

function processNamespace(): string {
  return readlinkSync('/proc/self/ns/pid');
}

import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** A process that the tests left running. */
export interface LeakedProcess {
  readonly pid: number;
  /** The command line. */
  readonly command: string;
}

/**
 * Finds the processes that have `folder` in their arguments, environment or working directory. This process and its
 * descendants are excluded.
 */
export function processesOf(folder: string): LeakedProcess[] {
  const numbers = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return numbers
    .filter((pid) => !isOurs(pid) && concerns(pid, folder))
    .map((pid) => ({ pid: Number(pid), command: part(pid, 'cmdline').replaceAll('\0', ' ').trim() }));
}

/** Waits up to `timeoutMs` for the folder's processes to exit, and returns those that remain. */
export async function leakedProcesses(folder: string, timeoutMs = 5000): Promise<LeakedProcess[]> {
  const end = performance.now() + timeoutMs;
  let left = processesOf(folder);
  while (left.length > 0 && performance.now() < end) {
    await sleep(100);
    left = processesOf(folder);
  }
  return left;
}

function concerns(pid: string, folder: string): boolean {
  return part(pid, 'cmdline').includes(folder) || part(pid, 'environ').includes(folder) || cwd(pid).startsWith(folder);
}

function isOurs(pid: string): boolean {
  for (let at = pid; at !== '' && at !== '0'; at = parentOf(at)) if (Number(at) === process.pid) return true;
  return false;
}

function parentOf(pid: string): string {
  return (
    part(pid, 'stat')
      .replace(/^.*\) /s, '')
      .split(' ')[1] ?? ''
  );
}

function cwd(pid: string): string {
  try {
    return readlinkSync(`/proc/${pid}/cwd`);
  } catch {
    return '';
  }
}

function part(pid: string, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    // The process has exited or is not readable.
    return '';
  }
}

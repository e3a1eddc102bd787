import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { MARK_KEY } from '../../../../src/contract/agent-keys.js';

/** Returns the local path of a file on a pod's data volume. */
export function onVolume(rehearsal: Rehearsal, pod: string, ...path: string[]): string {
  return join(rehearsal.folder, pod, 'volumes/data', ...path);
}

/** Returns the paths of the folders in which the agents have kept data files before a sync. */
export function keptFolders(rehearsal: Rehearsal): string[] {
  return rehearsal.servers.flatMap((pod) =>
    readdirSync(onVolume(rehearsal, pod, 'redis'))
      .filter((name) => name.startsWith('replaced-in-epoch-'))
      .map((name) => onVolume(rehearsal, pod, 'redis', name)),
  );
}

/** Returns the path of a pod's newest base or incremental AOF file. */
export function appendOnlyFile(rehearsal: Rehearsal, pod: string, kind: 'base' | 'incr'): string {
  const folder = onVolume(rehearsal, pod, 'redis/appendonlydir');
  const number = (name: string) => Number(/\.(\d+)\./.exec(name)?.[1]);
  const [newest] = readdirSync(folder)
    .filter((name) => name.includes(`.${kind}.`))
    .sort((a, b) => number(b) - number(a));
  if (!newest) throw new Error(`${pod} has no ${kind} file in ${folder}`);
  return join(folder, newest);
}

/** Waits until every server's AOF has a position mark of `epoch`. After a full sync, that takes up to two seconds. */
export async function untilMarked(rehearsal: Rehearsal, epoch: number): Promise<void> {
  const mark = new RegExp(`${MARK_KEY}\\s+\\$\\d+\\s+${epoch}/`);
  const hasMark = (pod: string) => mark.test(readFileSync(appendOnlyFile(rehearsal, pod, 'incr'), 'latin1'));
  await rehearsal.until(() => rehearsal.servers.every(hasMark), `a server has no mark of epoch ${epoch}`);
}

/** Corrupts 64 bytes in the middle of a file. */
export function overwriteMiddle(path: string): void {
  const bytes = readFileSync(path);
  if (bytes.length < 200) throw new Error(`${path} has no middle: ${bytes.length} bytes`);
  bytes.fill('#\n', Math.floor(bytes.length / 2), Math.floor(bytes.length / 2) + 64);
  writeFileSync(path, bytes);
}

/** Truncates a file to the size that `keep` returns. */
export function cut(path: string, keep: (size: number) => number): void {
  const { length } = readFileSync(path);
  truncateSync(path, keep(length));
}

/** Overwrites the four-digit format version of an RDB file, and returns the previous one. */
export function setRdbVersion(path: string, version: string): string {
  const bytes = readFileSync(path);
  const before = bytes.toString('latin1', 5, 9);
  bytes.write(version, 5, 'latin1');
  writeFileSync(path, bytes);
  return before;
}

/** Whether this process may mount a tmpfs. */
export function canMount(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'mount-'));
  const mounted = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'tmpfs', folder]).status === 0;
  if (mounted) spawnSync('umount', [folder]);
  rmSync(folder, { recursive: true });
  return mounted;
}

/** Mounts a tmpfs of this size on a folder until the test finishes. */
export function mountSmall(folder: string, size: string): void {
  mkdirSync(folder, { recursive: true });
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${size}`, 'tmpfs', folder]);
  // Unmount lazily, because the server may still have files open.
  onTestFinished(() => void execFileSync('umount', ['--lazy', folder]));
}

import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { CopyLabel } from '../../../../src/contract/recovery.js';

/** Returns the local path of a file on a pod's data volume. */
export function onVolume(rehearsal: Rehearsal, pod: string, ...path: string[]): string {
  return join(rehearsal.folder, pod, 'volumes/data', ...path);
}

/** Returns the paths of the folders with data files that a sync has replaced. By default, the master may lack their writes. */
export function keptFolders(rehearsal: Rehearsal, label: CopyLabel = 'replaced'): string[] {
  return rehearsal.servers.flatMap((pod) =>
    readdirSync(onVolume(rehearsal, pod, 'redis'))
      .filter((name) => name.startsWith(`${label}-in-epoch-`))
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

/** Waits until the agents have noticed and labelled all replaced files. Every server must be running and have data. */
export function untilCompared(rehearsal: Rehearsal): Promise<void> {
  const isCurrent = (pod: string) => {
    const [held, current] = ['held', 'appendonlydir'].map((folder) => {
      const manifest = onVolume(rehearsal, pod, 'redis', folder, 'appendonly.aof.manifest');
      return existsSync(manifest) ? readFileSync(manifest, 'utf8') : undefined;
    });
    return held === current;
  };
  const isDone = () => rehearsal.servers.every(isCurrent) && keptFolders(rehearsal, 'uncompared').length === 0;
  return rehearsal.until(isDone, 'replaced files have not been compared', { everyMs: 200, timeoutMs: 20_000 });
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

/** Changes the header of a Redis dump to format 99, written by Redis 9. */
export function imitateLaterRelease(path: string): void {
  const bytes = readFileSync(path);
  bytes.write('0099', 5, 'latin1');
  bytes.write('9', bytes.indexOf('redis-ver') + 'redis-ver'.length + 1, 'latin1');
  writeFileSync(path, bytes);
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

/** Waits until these servers have written their AOF after a sync, and no agent has marked that file as outdated. */
export async function untilOnDisk(rehearsal: Rehearsal, pods = rehearsal.servers): Promise<void> {
  for (const pod of pods) {
    await rehearsal.until(async () => {
      const info = await rehearsal.view.info(pod, 'persistence');
      const isWritten = info.aof_enabled === '1' && info.aof_rewrite_in_progress === '0';
      return isWritten && !existsSync(onVolume(rehearsal, pod, 'redis.outdated'));
    }, `${pod} does not write its AOF`);
  }
}

/**
 * Overwrites 3,500 bytes with zeros, just before the last occurrence of `text`. A salvage drops all writes from the damage
 * to the next stamp, so damage earlier in a batch of writes would cost the rest of that batch.
 */
export function damageLastWrites(file: string, text: string): void {
  const content = readFileSync(file);
  const last = content.lastIndexOf(text);
  writeFileSync(file, content.fill(0, last - 3800, last - 300));
}

/** Waits until a stamp follows the last write in each server's append-only file. */
export function untilStamped(rehearsal: Rehearsal): Promise<void> {
  const endsInStamp = (pod: string) =>
    /agent:mark\r\n\*1\r\n\$4\r\nEXEC\r\n$/.test(readFileSync(appendOnlyFile(rehearsal, pod, 'incr'), 'latin1'));
  return rehearsal.until(() => rehearsal.servers.every(endsInStamp), 'no stamp follows the writes');
}

import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { leakedProcesses, processesOf } from './leaked-processes.js';

function folder(): string {
  const made = mkdtempSync(join(tmpdir(), 'left-'));
  onTestFinished(() => rmSync(made, { recursive: true }));
  return made;
}

/** Starts a process whose parent exits immediately, and returns its process ID. */
function orphan(command: string, options: object): number {
  const pid = Number(
    execFileSync('sh', ['-c', `${command} >/dev/null 2>&1 & echo $!`], { ...options, encoding: 'utf8' }),
  );
  onTestFinished(() => {
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // The process has already exited.
    }
  });
  return pid;
}

it.each([
  ['has the folder as its working directory', (at: string) => orphan('exec sleep 100', { cwd: at })],
  [
    'has the folder in its environment',
    (at: string) => orphan('exec sleep 100', { env: { ...process.env, TMPDIR: at } }),
  ],
  ['has the folder in its arguments', (at: string) => orphan(`exec tail -f /dev/null ${at}/file`, {})],
])('finds a process that %s, until it exits', async (_, start) => {
  const at = folder();
  const pid = start(at);
  // During an exec, a process briefly has neither arguments nor an environment in /proc.
  await vi.waitFor(() => expect(readFileSync(`/proc/${pid}/stat`, 'utf8')).toMatch(/\((sleep|tail)\) S /), 30_000);
  const found = await leakedProcesses(at, 200);
  expect(found.map((left) => left.pid)).toContain(pid);
  expect(found[0]?.command).toMatch(/^(sleep 100|tail -f .*)$/);
  process.kill(pid, 'SIGKILL');
  expect(await leakedProcesses(at)).toEqual([]);
});

it('ignores descendants of this process', async () => {
  const at = folder();
  const child = spawn('sleep', ['100'], { cwd: at });
  onTestFinished(() => void child.kill('SIGKILL'));
  expect(readFileSync(`/proc/${child.pid}/stat`, 'utf8')).not.toBe('');
  expect(processesOf(at)).toEqual([]);
});

it('finds no process for an unused folder', () => {
  expect(processesOf(folder())).toEqual([]);
});

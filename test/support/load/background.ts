import { spawn } from 'node:child_process';
import { existsSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { sleep } from './client.js';

/** The files through which a background load is controlled and reports its results. */
export interface Files {
  readonly history: string;
  /** Created to make the load stop. */
  readonly stop: string;
  /** Created by the load once every writer has had a write acknowledged. */
  readonly flowing: string;
  /** Created by the load when it exits. Contains the exit code. */
  readonly ended: string;
  readonly log: string;
}

export const filesOf = (history: string): Files => ({
  history,
  stop: `${history}.stop`,
  flowing: `${history}.flowing`,
  ended: `${history}.ended`,
  log: `${history}.log`,
});

/** Starts the load as a detached process, and waits until every writer has had a write acknowledged. */
export async function start(files: Files, args: readonly string[], timeoutMs: number): Promise<void> {
  for (const file of Object.values(files)) rmSync(file, { force: true });
  const log = openSync(files.log, 'w');
  spawn(process.execPath, [process.argv[1] as string, 'write', ...args], {
    detached: true,
    stdio: ['ignore', log, log],
  }).unref();
  await waitForFile(files.flowing, files, timeoutMs, 'no acknowledged write of each writer');
}

/** Stops the load and waits until it has read back all writes. Throws if the load failed. */
export async function stop(files: Files, timeoutMs: number): Promise<void> {
  writeFileSync(files.stop, '');
  await waitForFile(files.ended, files, timeoutMs, 'the load has not read everything back');
  const code = readFileSync(files.ended, 'utf8');
  if (code !== '0') throw new Error(`the load ended with ${code}: ${tail(files.log)}`);
}

/** Waits until `file` exists. Throws with the end of the load's log if the load exits or the timeout expires first. */
export async function waitForFile(
  file: string,
  files: Files,
  timeoutMs: number,
  complaint: string,
  exists: (path: string) => boolean = existsSync,
): Promise<void> {
  const deadline = Date.now() + timeoutMs;
  for (;;) {
    // The exit is checked first, because the file can appear between the two checks.
    const isOver = exists(files.ended) || Date.now() > deadline;
    if (exists(file)) return;
    if (isOver) throw new Error(`${complaint} in ${timeoutMs} ms: ${tail(files.log)}`);
    await sleep(20);
  }
}

const tail = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8').slice(-2000) : '');

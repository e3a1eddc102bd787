import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { own } from '../../../support/own-processes.js';
import { execute, root } from './environment.js';
import type { Kubectl } from './kubectl.js';
import { Pending, until } from './wait.js';

/** The command while it runs. */
export interface RunningCut {
  /** Leads a process group, as in a terminal. */
  readonly child: ChildProcess;
  /** All that it has printed, once it has ended. */
  readonly said: Promise<string>;
}

/** The command that moves the writes, as a person calls it. */
export class Cutover {
  constructor(
    private readonly kubectl: Kubectl,
    private readonly topology: string,
  ) {}

  /** Waits until the two sides are in sync. The cutover itself checks the clients, as that depends on its options. */
  async inStep(seconds: number, ...options: string[]): Promise<void> {
    await until('one side in step with the other', seconds, async () => {
      const said = await this.order('--check', '--ignore-clients', ...options).catch((error: Error) => error.message);
      return said.includes('The preflight checks have passed') ? true : new Pending(said);
    });
  }

  /** @returns for how long nobody could write, in ms */
  async run(...options: string[]): Promise<number> {
    const said = await this.order(...options);
    console.log(said);
    return Number(/Writes were paused for (\d+) ms/.exec(said)?.[1]);
  }

  /** @returns as soon as writes wait at the old side */
  begin(...options: string[]): Promise<RunningCut> {
    const child = own(spawn(process.execPath, this.words(options), { cwd: root, detached: true }));
    let text = '';
    const said = new Promise<string>((resolve) => child.once('close', () => resolve(text)));
    return new Promise((resolve, reject) => {
      for (const stream of [child.stdout, child.stderr]) {
        stream.on('data', (chunk) => {
          text += chunk;
          if (text.includes('Writes are paused on')) resolve({ child, said });
        });
      }
      void said.then(() => reject(new Error(`the cut did not begin: ${text}`)));
    });
  }

  private words(options: readonly string[]): string[] {
    return [join('build', 'main.js'), 'cutover', this.topology, '-n', this.kubectl.namespace, '--yes', ...options];
  }

  /** Returns the command's output. Throws that output if the command fails. */
  async order(...options: string[]): Promise<string> {
    const { stdout } = await execute(process.execPath, this.words(options), { cwd: root }).catch(
      ({ stdout, stderr }) => {
        throw new Error(`cutover ${options.join(' ')}: ${stdout}${stderr}`);
      },
    );
    return stdout;
  }
}

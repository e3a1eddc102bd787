import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { own } from '../../../support/own-processes.js';
import { execute, root } from './environment.js';
import type { Kubectl } from './kubectl.js';
import { Pending, until } from './wait.js';

/** A cutover in progress. */
export interface RunningCutover {
  /** The CLI process, which leads its own process group. */
  readonly child: ChildProcess;
  /** Resolves to the command's output when it exits. */
  readonly said: Promise<string>;
}

/** Runs `cdkrs cutover` for one topology. */
export class Cutover {
  constructor(
    private readonly kubectl: Kubectl,
    private readonly topology: string,
  ) {}

  /** Waits until the two sides are in sync. The cutover itself checks the clients, as that depends on its options. */
  async inSync(seconds: number, ...options: string[]): Promise<void> {
    await until('one side in step with the other', seconds, async () => {
      const output = await this.order('--check', '--ignore-clients', ...options).catch((error: Error) => error.message);
      return output.includes('The preflight checks have passed') ? true : new Pending(output);
    });
  }

  /** Runs a cutover, and returns how long writes were paused, in milliseconds. */
  async run(...options: string[]): Promise<number> {
    const output = await this.order(...options);
    console.log(output);
    return Number(/Writes were paused for (\d+) ms/.exec(output)?.[1]);
  }

  /** Starts a cutover, and resolves once writes are paused. */
  begin(...options: string[]): Promise<RunningCutover> {
    const child = own(spawn(process.execPath, this.words(options), { cwd: root, detached: true }));
    let text = '';
    const output = new Promise<string>((resolve) => child.once('close', () => resolve(text)));
    return new Promise((resolve, reject) => {
      for (const stream of [child.stdout, child.stderr]) {
        stream.on('data', (chunk) => {
          text += chunk;
          if (text.includes('Writes are paused on')) resolve({ child, said: output });
        });
      }
      void output.then(() => reject(new Error(`the cut did not begin: ${text}`)));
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

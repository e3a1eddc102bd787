import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { MoverCommand, MoverEvent, MoverStatus } from '../../../../src/contract/mover.js';
import { own } from '../../../support/own-processes.js';
import { installMover } from './install-mover.js';
import { type Reachable, SOON } from './migration.js';

/** The bundled mover, running as it does in its pod. */
export class MoverProcess {
  private child?: ChildProcess;

  static async start(rehearsal: Rehearsal, { endpoint }: Reachable): Promise<MoverProcess> {
    const folder = mkdtempSync(join(tmpdir(), 'mover-'));
    const { file, env } = await installMover(folder, rehearsal, endpoint);
    const mover = new MoverProcess(file, env);
    onTestFinished(() => mover.kill().then(() => rmSync(folder, { recursive: true })));
    mover.start();
    return mover;
  }

  private constructor(
    private readonly file: string,
    private readonly env: Readonly<Record<string, string>>,
  ) {}

  get url(): string {
    return `http://127.0.0.1:${this.env.PORT}`;
  }

  start(): void {
    this.child = own(spawn(process.execPath, [this.file], { env: this.env, stdio: 'ignore' }));
  }

  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const { child } = this;
    this.child = undefined;
    if (child?.kill(signal)) await once(child, 'exit');
  }

  /** Sends a command as the CLI does, through a second process. */
  async exec(command: MoverCommand): Promise<{ status: number; output: string }> {
    const child = own(spawn(process.execPath, [this.file, JSON.stringify(command)], { env: this.env }));
    const [output, [status]] = await Promise.all([text(child.stdout), once(child, 'close')]);
    return { status, output };
  }

  /** Sends a command directly, which is fast enough to act on an event. Returns the last event, if there is one. */
  async send(command: MoverCommand, onEvent?: (event: MoverEvent) => void): Promise<MoverEvent | undefined> {
    const socket = connect(this.env.SOCKET ?? '');
    socket.write(`${JSON.stringify(command)}\n`);
    let last: MoverEvent | undefined;
    createInterface({ input: socket })
      .on('error', () => {})
      .on('line', (line) => {
        last = JSON.parse(line) as MoverEvent;
        onEvent?.(last);
      });
    await new Promise((resolve) => socket.on('close', resolve));
    return last;
  }

  /** Waits until one side is in sync with the other, and returns the side that accepts writes. */
  async inSync(): Promise<MoverStatus['writer']> {
    let status: MoverStatus | undefined;
    const read = async () => {
      status = (await (await fetch(`${this.url}/status`)).json()) as MoverStatus;
      return `${status.phase}: ${status.text}`;
    };
    await expect.poll(read, SOON).toMatch(/^(following|moved)/);
    return status?.writer;
  }
}

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import {
  closeSync,
  constants,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { createConnection } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { type EngineName, gatherBinaries, type ShellKind } from '../../../src/cli/rehearse/binaries.js';
import { exitOf, killSession, sessionMembers } from '../../../src/cli/rehearse/processes.js';

const SCRIPTS = join(import.meta.dirname, '../../../src/constructs/agent/scripts');
/** The timeout of `until()`. It is generous because the machine may be under load. */
const TIMEOUT_MS = 20_000;

export interface PodFoldersOptions {
  readonly shell?: ShellKind;
  readonly engine?: EngineName;
  /** A shell script to run instead of the real server. */
  readonly fake?: string;
  readonly grace?: number;
  /** Replaces the kernel's UUID file with this text, or with an empty file. Requires `canReplaceUuid()`. */
  readonly uuid?: { readonly text: string | undefined };
}

const UUID = '/proc/sys/kernel/random/uuid';
/**
 * Bind-mounts the first argument over the kernel's UUID file, then runs the remaining arguments. It runs in a private
 * mount namespace.
 */
const REPLACE = `mount --bind "$1" ${UUID} && shift && exec "$@"`;
const UNSHARE = ['--map-root-user', '--mount', '/bin/sh', '-c', REPLACE, 'sh'];

/** Returns whether this machine allows the user and mount namespaces that the `uuid` option needs. */
export function canReplaceUuid(): boolean {
  return spawnSync('unshare', [...UNSHARE, '/dev/null', 'true']).status === 0;
}

/** The folders and environment of a pod, for testing its shell scripts without an agent. */
export class PodFolders {
  readonly folder = mkdtempSync(join(tmpdir(), 'launcher-'));
  readonly run = join(this.folder, 'run');
  readonly data = join(this.folder, 'data');
  private readonly shell: string;
  private readonly env: Record<string, string>;
  /** The command that wraps each script, if any. */
  private readonly prefix: readonly string[] = [];

  constructor({ shell = 'system', engine = 'redis', fake, grace = 60, uuid }: PodFoldersOptions = {}) {
    for (const folder of [this.run, join(this.data, 'sentinel')]) mkdirSync(folder, { recursive: true });
    const bin = join(this.folder, 'bin');
    const binaries = gatherBinaries(bin, engine, shell, process.env.PATH ?? '');
    if (fake) writeFileSync(join(bin, 'fake-server'), `#!${binaries.shell}\n${fake}`, { mode: 0o700 });
    this.shell = binaries.shell;
    if (uuid) {
      const file = join(this.folder, 'uuid');
      writeFileSync(file, uuid.text ?? '');
      this.prefix = ['unshare', ...UNSHARE, file];
    }
    this.env = {
      PATH: binaries.path,
      ENGINE: fake ? 'fake' : engine,
      RUN_DIR: this.run,
      DATA_DIR: this.data,
      GRACE: String(grace),
    };
    onTestFinished(() => rmSync(this.folder, { recursive: true, force: true }));
  }

  /** Runs a script of src/constructs/agent/scripts as the kubelet does. */
  start(script: 'launch.sh' | 'switchover.sh', ...args: string[]): Running {
    const [program = '', ...rest] = [...this.prefix, this.shell, join(SCRIPTS, script), ...args];
    const child = spawn(program, rest, {
      env: this.env,
      cwd: this.folder,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    return new Running(child);
  }

  launch(part: 'redis' | 'sentinel' = 'redis'): Running {
    return this.start('launch.sh', part);
  }

  /** Reads a file in the run folder. Returns undefined if it does not exist. */
  file(name: string): string | undefined {
    const path = join(this.run, name);
    return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
  }

  write(name: string, text = ''): void {
    writeFileSync(join(this.run, name), text);
  }

  /** Waits until the launcher is waiting for an order, and returns its token. */
  async token(part = 'redis'): Promise<string> {
    await until(() => this.file(`${part}.waiting`) !== undefined, `no ${part}.waiting`);
    return this.file(`${part}.waiting`)?.split('\n')[0] ?? '';
  }

  order(line: string, part = 'redis'): void {
    const pipe = openSync(join(this.run, `${part}.orders`), constants.O_WRONLY | constants.O_NONBLOCK);
    writeSync(pipe, `${line}\n`);
    closeSync(pipe);
  }

  /** Writes a minimal redis.conf that listens only on a Unix socket. */
  configure(): void {
    this.write('redis.conf', `port 0\nunixsocket ${this.socket}\ndir ${this.data}\nsave ""\n`);
  }

  /** Sends PING to the server. Returns the raw reply, or undefined if there is none. */
  ping(): Promise<string | undefined> {
    return new Promise((resolve) => {
      const connection = createConnection(this.socket, () => connection.write('PING\r\n'));
      const end = (answer?: string) => {
        connection.destroy();
        resolve(answer);
      };
      connection.setTimeout(1000, () => end());
      connection.once('data', (data) => end(String(data).trim()));
      connection.once('error', () => end());
    });
  }

  private get socket(): string {
    return join(this.run, 'redis.sock');
  }
}

/** A running script in its own session. All processes of the session are killed when the test finishes. */
export class Running {
  readonly exit: Promise<number>;
  output = '';

  constructor(private readonly child: ChildProcess) {
    this.exit = exitOf(child);
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (data) => (this.output += data));
    onTestFinished(() => killSession(this.pid));
  }

  get pid(): number {
    return this.child.pid ?? -1;
  }

  /** The script's process and all other processes in its session. */
  get processes() {
    return sessionMembers(this.pid);
  }

  /** Whether the launcher is waiting for an order, with only itself and one subshell running. */
  get waits(): boolean {
    return this.processes.map(({ program }) => program).join() === 'sh,sh';
  }

  /** Waits for the server process and returns its process ID. */
  async server(program = /-server$/): Promise<number> {
    const found = () => this.processes.find((process) => program.test(process.program));
    await until(
      () => found() !== undefined,
      () => `no server; there are ${this.processes.map((p) => p.program)}`,
    );
    return found()?.pid ?? -1;
  }

  terminate(): void {
    process.kill(this.pid, 'SIGTERM');
  }
}

export async function until(condition: () => boolean | Promise<boolean>, message: string | (() => string)) {
  const end = performance.now() + TIMEOUT_MS;
  while (!(await condition())) {
    if (performance.now() > end) throw new Error(typeof message === 'string' ? message : message());
    await sleep(20);
  }
}

import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { EngineKind } from '../../../../src/contract/engine/engine.js';
import { versionIn } from '../../../../src/contract/versions/version.js';
import { ask } from '../../../../src/redis/connection.js';
import type { Endpoint } from '../../../../src/redis/endpoint.js';
import type { Reply } from '../../../../src/redis/outcome.js';
import { freePort } from '../../../support/free-port.js';
import { limitOf } from '../../../support/old-engines.js';
import { own } from '../../../support/own-processes.js';
import { removeFolder } from '../../../support/remove-folder.js';

/** An installed Redis or Valkey executable. */
export interface Program {
  readonly path: string;
  /** The engine and version, such as `redis 7.0.15`. */
  readonly name: string;
}

/** The engines on the PATH, and those listed in the ENGINES environment variable, except for an unsupported Valkey. */
export const PROGRAMS: readonly Program[] = [
  'redis-server',
  'valkey-server',
  ...(process.env.ENGINES ?? '').split(delimiter).filter((path) => path !== ''),
].flatMap((path) => {
  if (path.includes('/') && !existsSync(path)) throw new Error(`ENGINES names '${path}', which is not there`);
  const { stdout } = spawnSync(path, ['--version'], { encoding: 'utf8' });
  const version = versionIn(stdout ?? '');
  const kind = /valkey/i.test(stdout ?? '') ? 'valkey' : 'redis';
  if (version === undefined || (kind === 'valkey' && limitOf(kind, version))) return [];
  return [{ path, name: `${kind} ${version}` }];
});

/** The engines that work behind the relay of the `durable` profile. */
export const RELAYED_PROGRAMS = PROGRAMS.filter(({ name }) => {
  const [kind, version = ''] = name.split(' ');
  return limitOf(kind as EngineKind, version, true) === undefined;
});

export interface PlainServerOptions {
  readonly password?: string;
  readonly config?: readonly string[];
  /** How long the server may take to load its data. @default 20000 */
  readonly startTimeoutMs?: number;
}

/** A standalone server process on a free port, without an agent or a Sentinel. */
export class PlainServer {
  private process?: ReturnType<typeof spawn>;

  static async start(program: Program, choices: PlainServerOptions = {}): Promise<PlainServer> {
    const server = new PlainServer(program, choices, await freePort(), mkdtempSync(join(tmpdir(), 'plain-')));
    await server.start();
    return server;
  }

  private constructor(
    readonly program: Program,
    private readonly choices: PlainServerOptions,
    readonly port: number,
    private readonly folder: string,
  ) {}

  get endpoint(): Endpoint {
    return { host: '127.0.0.1', port: this.port, password: this.choices.password };
  }

  get socket(): string {
    return join(this.folder, 'redis.sock');
  }

  /** @param overrides options for this start only */
  async start(overrides: readonly string[] = []): Promise<void> {
    const { password, config = [], startTimeoutMs = 20_000 } = this.choices;
    const secret = password === undefined ? [] : ['--requirepass', password, '--masterauth', password];
    const common = ['--port', `${this.port}`, '--dir', this.folder, '--save', '', '--bind', '127.0.0.1'];
    common.push('--unixsocket', this.socket);
    // By default, a master waits five seconds for more replicas before a full sync.
    common.push('--repl-diskless-sync-delay', '0');
    this.process = own(spawn(this.program.path, [...common, ...secret, ...config, ...overrides], { stdio: 'ignore' }));
    const until = performance.now() + startTimeoutMs;
    while ((await ask(this.endpoint, ['PING'])).kind !== 'reply') {
      if (performance.now() > until) throw new Error(`${this.program.name} does not answer`);
      await sleep(20);
    }
  }

  async ask(...command: string[]): Promise<Reply> {
    const outcome = await ask(this.endpoint, command, 20_000);
    if (outcome.kind !== 'reply') throw new Error(`${command[0]}: ${JSON.stringify(outcome)}`);
    return outcome.reply;
  }

  /** Runs a Lua script in which `r` stands for `redis.call`. Use it for binary data and other databases. */
  lua(script: string): Promise<Reply> {
    return this.ask('EVAL', `local r = redis.call ${script}`, '0');
  }

  /** Makes the process hang. Its connections stay open. */
  freeze(): void {
    this.process?.kill('SIGSTOP');
  }

  thaw(): void {
    this.process?.kill('SIGCONT');
  }

  /** Stops the process and keeps its files, so that it can be started again. */
  async end(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const { process } = this;
    if (!process || process.exitCode !== null || process.signalCode !== null) return;
    const ended = new Promise((resolve) => process.once('exit', resolve));
    process.kill(signal);
    await ended;
  }

  async remove(): Promise<void> {
    await this.end();
    await removeFolder(this.folder);
  }
}

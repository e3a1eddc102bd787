import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { EngineKind } from '../../../src/contract/engine/engine.js';
import { ask } from '../../../src/redis/connection.js';
import { derivedPassword } from '../../../src/redis/internal-users.js';
import type { Reply } from '../../../src/redis/outcome.js';
import { limitOf, versionOf } from '../old-engines.js';
import { own } from '../own-processes.js';
import { removeFolder } from '../remove-folder.js';
import { freshAddress } from './addresses.js';
import { until } from './wait.js';

export const PORT = 6379;
export const PASSWORD = 'test-password';
/** This only stops a test whose server hangs. On a busy machine, the fsync of a `SAVE` can take several seconds. */
const COMMAND_TIMEOUT_MS = 30_000;

/** Returns whether the engine's server is on the PATH, in a version with which the tests can run. */
export function hasEngine(engine: string): boolean {
  const version = versionOf(`${engine}-server`);
  return version !== undefined && limitOf(engine as EngineKind, version) === undefined;
}

export interface EngineServer {
  readonly host: string;
  readonly dir: string;
  readonly process: ChildProcess;
  /** Sends a command on a new connection, and throws if it fails. */
  redis(...command: string[]): Promise<Reply>;
  /** Sends SIGKILL and waits for the process to exit. */
  kill(): Promise<void>;
  ended(): Promise<number | null>;
}

export interface ServerOptions {
  readonly engine?: string;
  readonly host?: string;
  readonly port?: number;
  readonly dir?: string;
  readonly password?: string;
  readonly sentinel?: boolean;
  /** A configuration file that replaces the default arguments. */
  readonly config?: string;
  /** Return without waiting for a reply to PING. */
  readonly atOnce?: boolean;
}

/** Returns the `user` directives that let agents and Sentinels with this internal password log in, with all permissions. */
export function internalUsers(password: string): string[] {
  return (['agent', 'sentinel'] as const).map(
    (user) => `user ${user} on >${derivedPassword(password, user)} ~* &* +@all`,
  );
}

/** Starts a real server on its own loopback address. The server is killed when the test finishes. */
export async function startServer(options: ServerOptions = {}, ...args: string[]): Promise<EngineServer> {
  const { engine = 'redis', host = freshAddress(), port = PORT, password = PASSWORD, config } = options;
  const dir = options.dir ?? temporary();
  const defaults = ['--bind', host, '--port', String(port), '--dir', dir, '--requirepass', password, '--save', ''];
  const words =
    config === undefined
      ? [...defaults, ...internalUsers(password).flatMap((user) => `--${user}`.split(' ')), ...args]
      : [config, ...(options.sentinel ? ['--sentinel'] : [])];
  const child = own(spawn(`${engine}-server`, words, { stdio: 'ignore', cwd: dir }));
  const end = new Promise<number | null>((resolve) => {
    child.once('exit', (code) => resolve(code));
    child.once('error', () => resolve(null));
  });
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await end;
  });
  const once = async (command: string[]) => ask({ host, port, password }, command, COMMAND_TIMEOUT_MS);
  const server: EngineServer = {
    host,
    dir,
    process: child,
    async redis(...command) {
      const outcome = await once(command);
      if (outcome.kind !== 'reply') throw new Error(`${command.join(' ')}: ${JSON.stringify(outcome)}`);
      return outcome.reply;
    },
    async kill() {
      child.kill('SIGKILL');
      await end;
    },
    ended: () => end,
  };
  // This fails immediately if the program is not installed, instead of timing out.
  await new Promise<void>((resolve, reject) => child.once('spawn', resolve).once('error', reject));
  if (!options.atOnce) await until(async () => (await once(['PING'])).kind === 'reply', `${engine}-server answers`);
  return server;
}

/** Creates a temporary folder that is removed when the test finishes. */
export function temporary(): string {
  const folder = mkdtempSync(join(tmpdir(), 'agent-'));
  onTestFinished(() => removeFolder(folder));
  return folder;
}

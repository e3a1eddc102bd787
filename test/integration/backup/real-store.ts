import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';
import { S3Permissions } from './s3-permissions.js';

export const RCLONE = process.env.RCLONE ?? 'rclone';

/** Whether an rclone that supports `serve s3` (1.65 or later) is installed. */
export const hasRclone =
  spawnSync(RCLONE, ['help', 'flags'], { encoding: 'utf8' }).status === 0 &&
  spawnSync(RCLONE, ['serve', 's3', '--help']).status === 0;

const SIDECAR_SCRIPT = 'src/constructs/backup/scripts/serve-rclone.sh';

/** Starts rclone with the script of the pods. @param configDir the folder with the keys of rclone's Secret */
export function startSidecar(socket: string, configDir: string, more: readonly string[] = []): ChildProcess {
  const env = { ...process.env, PATH: `${dirname(RCLONE)}${delimiter}${process.env.PATH}` };
  return own(spawn('/bin/sh', [SIDECAR_SCRIPT, socket, configDir, ...more], { stdio: 'ignore', env }));
}

export interface RealStoreOptions {
  /** Whether the bucket allows only the permissions that the manual lists. That costs throughput. @default false */
  readonly isRestricted?: boolean;
  /** The arguments of the sidecar's script after the socket and the folder. @default - none */
  readonly sidecarArguments?: readonly string[];
}

/** An S3 server on a temporary folder, and the rclone sidecar that accesses it. */
export class RealStore {
  static async start({ isRestricted, sidecarArguments }: RealStoreOptions = {}): Promise<RealStore> {
    const folder = mkdtempSync(join(tmpdir(), 'store-'));
    mkdirSync(join(folder, 'bucket'));
    const s3 = await freePort();
    const port = isRestricted ? await freePort() : s3;
    const permissions = isRestricted ? new S3Permissions(port, s3) : undefined;
    const socket = join(folder, 'socket');
    const config = join(folder, 'rclone.conf');
    const lines = ['[s3]', 'type = s3', 'provider = Rclone', `endpoint = http://127.0.0.1:${port}`];
    writeFileSync(config, [...lines, 'access_key_id = key', 'secret_access_key = secret', ''].join('\n'));
    const run = (...args: string[]) => own(spawn(RCLONE, ['--config', config, ...args], { stdio: 'ignore' }));
    const serve = () =>
      run('serve', 's3', '--auth-key', 'key,secret', '--addr', `127.0.0.1:${s3}`, '--dir-cache-time', '1ms', folder);
    const beside = startSidecar(socket, folder, sidecarArguments);
    const store = new RealStore(socket, join(folder, 'bucket'), permissions, serve, () => {
      permissions?.close();
      beside.kill('SIGKILL');
      rmSync(folder, { recursive: true, force: true });
    });
    // Any reply shows that the server is up, even the rejection of this unauthenticated request.
    const answers = () => fetch(`http://127.0.0.1:${s3}`).then(Boolean, () => false);
    while (!(await answers())) await sleep(20);
    return store;
  }

  private server: ChildProcess;

  private constructor(
    /** The socket of the rclone sidecar. */
    readonly socket: string,
    /** The bucket's local folder. */
    readonly folder: string,
    readonly permissions: S3Permissions | undefined,
    private readonly serve: () => ChildProcess,
    private readonly remove: () => void,
  ) {
    this.server = serve();
  }

  /** Kills the S3 server. */
  goAway(): void {
    this.server.kill('SIGKILL');
  }

  comeBack(): void {
    this.server = this.serve();
  }

  stop(): void {
    this.goAway();
    this.remove();
  }
}

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';

export const RCLONE = process.env.RCLONE ?? 'rclone';

/** It must serve S3, which it does since 1.65. */
export const hasRclone =
  spawnSync(RCLONE, ['help', 'flags'], { encoding: 'utf8' }).status === 0 &&
  spawnSync(RCLONE, ['serve', 's3', '--help']).status === 0;

/** A store that speaks S3, and the rclone that a pod would have beside its program. */
export class RealStore {
  static async start(): Promise<RealStore> {
    const folder = mkdtempSync(join(tmpdir(), 'store-'));
    mkdirSync(join(folder, 'bucket'));
    const [s3, port] = [await freePort(), await freePort()];
    const config = join(folder, 'rclone.conf');
    const lines = ['[s3]', 'type = s3', 'provider = Rclone', `endpoint = http://127.0.0.1:${s3}`];
    writeFileSync(config, [...lines, 'access_key_id = key', 'secret_access_key = secret', ''].join('\n'));
    const run = (...args: string[]) => own(spawn(RCLONE, ['--config', config, ...args], { stdio: 'ignore' }));
    const serve = () =>
      run('serve', 's3', '--auth-key', 'key,secret', '--addr', `127.0.0.1:${s3}`, '--dir-cache-time', '1ms', folder);
    const beside = run('rcd', '--rc-no-auth', '--rc-serve', '--rc-addr', `127.0.0.1:${port}`);
    const store = new RealStore(port, join(folder, 'bucket'), serve, () => {
      beside.kill('SIGKILL');
      rmSync(folder, { recursive: true, force: true });
    });
    // Any answer: without credentials it is a refusal.
    const answers = () => fetch(`http://127.0.0.1:${s3}`).then(Boolean, () => false);
    while (!(await answers())) await sleep(20);
    return store;
  }

  private server: ChildProcess;

  private constructor(
    /** Of the rclone beside the program. */
    readonly port: number,
    /** Where its files are. */
    readonly folder: string,
    private readonly serve: () => ChildProcess,
    private readonly remove: () => void,
  ) {
    this.server = serve();
  }

  /** Nobody answers until `comeBack()`. */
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

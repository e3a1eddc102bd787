import { type ChildProcess, spawn } from 'node:child_process';
import { readdirSync, renameSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import program from 'program:programs/backup/main.ts';
import { expect, onTestFinished, test } from 'vitest';
import { findBackup } from '../../../src/programs/backup/restore.js';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';
import type { PlainServer } from '../mover/support/plain-server.js';
import { pastSecond, restored, servers, until } from './archive-support.js';
import { hasRclone, type RealStore } from './real-store.js';
import { realStore } from './store.js';

/** What runs in the pod. */
class Pod {
  private child?: ChildProcess;
  private said = '';

  private constructor(
    private readonly file: string,
    private readonly env: Readonly<Record<string, string>>,
  ) {}

  static async start({ folder, port }: RealStore, known: PlainServer): Promise<Pod> {
    const [file, password] = [join(folder, 'backup.cjs'), join(folder, 'password')];
    writeFileSync(file, program);
    writeFileSync(password, 'secret');
    const pod = new Pod(file, {
      PORT: `${await freePort()}`,
      RCLONE_PORT: `${port}`,
      FOLDER: 's3:bucket/cache',
      TOPOLOGY: 'cache',
      TOPOLOGY_SERVER: `127.0.0.1:${known.port}`,
      TOPOLOGY_PASSWORD_FILE: password,
    });
    pod.start();
    onTestFinished(() => void pod.end('SIGKILL'));
    return pod;
  }

  start(): void {
    this.child = own(spawn(process.execPath, [this.file, 'archive'], { env: this.env }));
    this.child.stdout?.on('data', (text) => {
      this.said += text;
    });
  }

  get log(): string {
    return this.said;
  }

  async isReady(): Promise<boolean> {
    const answer = await fetch(`http://127.0.0.1:${this.env.PORT}/readyz`).catch(() => undefined);
    return answer?.status === 200;
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    const { child } = this;
    if (!child || child.exitCode !== null || child.signalCode !== null) return;
    const ended = new Promise((resolve) => child.once('close', resolve));
    child.kill(signal);
    await ended;
  }
}

test.skipIf(!hasRclone)(
  'any second is restored, whatever became of the pod, the master and the store meanwhile (rclone)',
  { timeout: 90_000 },
  async () => {
    const { real, store } = await realStore();
    const [old, heir, replica] = (await servers(2)) as [PlainServer, PlainServer, PlainServer];
    await old.ask('SET', 'oldest', 'here');
    const pod = await Pod.start(real, replica);
    await until(() => pod.isReady());
    const known: { moment: string; count: number }[] = [];
    let count = 0;
    const write = async (master: PlainServer) => {
      for (let time = 0; time < 100; time++) await master.ask('INCR', 'counter');
      count += 100;
      known.push({ moment: await pastSecond(), count });
    };
    await write(old);
    await pod.end('SIGKILL');
    pod.start();
    await until(() => pod.isReady());
    await write(old);
    await old.end();
    await heir.ask('REPLICAOF', 'NO', 'ONE');
    await replica.ask('REPLICAOF', '127.0.0.1', `${heir.port}`);
    await until(() => pod.isReady());
    await write(heir);
    real.goAway();
    await write(heir);
    await sleep(5000);
    real.comeBack();
    await write(heir);
    await heir.ask('FLUSHALL');
    await heir.ask('SET', 'newer', 'wrong');
    await pod.end('SIGTERM');
    expect(pod.log).not.toContain('gap');
    expect(pod.log.match(/took a dump/g)).toHaveLength(1);
    for (const { moment, count } of known.slice(1)) {
      const target = await restored(store, moment);
      expect([moment, await target.ask('GET', 'counter')]).toEqual([moment, `${count}`]);
      expect([await target.ask('GET', 'oldest'), await target.ask('DBSIZE')]).toEqual(['here', 2]);
    }
    expect(((await findBackup(store, 'last-second')).log?.until ?? '') >= (known.at(-1)?.moment as string)).toBe(true);
    // What is damaged or missing in the store is named.
    const [day = ''] = readdirSync(join(real.folder, 'cache', 'archive')).filter((name) => /^[\d-]+$/.test(name));
    const folder = join(real.folder, 'cache', 'archive', day);
    const parts = readdirSync(folder).sort();
    const middle = parts[parts.length >> 1] as string;
    const last = known.at(-1)?.moment as string;
    renameSync(join(folder, middle), join(real.folder, middle));
    await expect(findBackup(store, last)).rejects.toThrow(
      /is not covered: any second .*; the part before .* is missing/,
    );
    renameSync(join(real.folder, middle), join(folder, middle));
    truncateSync(join(folder, middle), 50);
    await expect(restored(store, last)).rejects.toThrow(`the part ${middle} is damaged`);
  },
);

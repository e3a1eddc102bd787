// bench:backup [--gigabytes 4] [--bytes 1000] [--rate 2000] [--seconds 20] [--s3] [--apart]
//   On this machine, with RCLONE and its newest server (ENGINES names more): fills a master and its replica, and measures what an
//   application notices while a backup is taken, how long that and a restore take, and beside them `redis-cli --rdb` and a server that
//   starts with the same file. Needs memory for three times the data, and no cluster. The store is a folder, as for
//   redis-cli; with --s3 it is `rclone serve s3`, which takes processors of this machine too. With --apart the master and the
//   application have one processor and all else another, as on two nodes; then only what the application notices is measured.
import { execFile, execFileSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { createWriteStream, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { replicaDumps } from '../../src/programs/backup/dump.js';
import { findBackup, type Restorable } from '../../src/programs/backup/find.js';
import { RcloneStore } from '../../src/programs/backup/rclone-store.js';
import { loadIntoScratchServer } from '../../src/programs/backup/restore/scratch-server.js';
import { takeBackup } from '../../src/programs/backup/take.js';
import { parseInfo } from '../../src/redis/info.js';
import { RealStore } from '../../test/integration/backup/real-store.js';
import { sourceOf } from '../../test/integration/backup/source.js';
import { PlainServer, PROGRAMS } from '../../test/integration/mover/support/plain-server.js';

const PASSWORD = 'secret';
const CONNECTIONS = 4;
/** By the server itself. */
const FILL = `for i = ARGV[1], ARGV[1] + ARGV[2] - 1 do
  local from = i * 7 % (#ARGV[4] - ARGV[3])
  redis.call('SET', 'key:' .. i, string.sub(ARGV[4], from + 1, from + ARGV[3]))
end`;
const STEP_BYTES = 5_000_000;
const execute = promisify(execFile);

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      gigabytes: { type: 'string', default: '4' },
      bytes: { type: 'string', default: '1000' },
      s3: { type: 'boolean', default: false },
      apart: { type: 'boolean', default: false },
      rate: { type: 'string', default: '2000' },
      seconds: { type: 'string', default: '20' },
    },
  });
  const [gigabytes, bytes, rate, seconds] = [values.gigabytes, values.bytes, values.rate, values.seconds].map(Number);
  const program = PROGRAMS.at(-1);
  if (!program || !gigabytes || !bytes || !rate || !seconds) throw new Error('there is no server, or a number is none');
  const folder = mkdtempSync(join(tmpdir(), 'backup-speed-'));
  const pin = (cpu: number) => values.apart && execFileSync('taskset', ['-pc', `${cpu}`, `${process.pid}`]);
  // What is started inherits it.
  pin(1);
  const store = await RealStore.start();
  const servers: PlainServer[] = [];
  const started = async (config: readonly string[] = []) => {
    const server = await PlainServer.start(program, { password: PASSWORD, config });
    servers.push(server);
    return server;
  };
  try {
    pin(0);
    const master = await started();
    pin(1);
    await fill(master, gigabytes * 1e9, bytes);
    const replica = await started(['--replicaof', `127.0.0.1 ${master.port}`]);
    await linked(replica);
    console.log(`${program.name}, ${gigabytes} GB in values of ${bytes} bytes`);

    const passwordFile = join(folder, 'password');
    writeFileSync(passwordFile, PASSWORD);
    const application = (lasting: number) => {
      pin(0);
      const median = medianOf(master.port, passwordFile, { seconds: lasting, rate });
      pin(1);
      return median;
    };
    const alone = await application(seconds);
    const root = new RcloneStore(store.socket, values.s3 ? 's3:bucket/cache' : join(folder, 'store'));
    const owner = { topology: 'cache', namespace: 'bench' };
    const backup = timed(() => takeBackup(replicaDumps(sourceOf(replica)), root, owner));
    const meanwhile = await application(seconds);
    const taken = await backup;
    console.log(`an answer takes ${alone} ms in the median, ${meanwhile} ms while a backup is taken`);
    if (values.apart) return 0;

    const file = join(folder, 'dump.rdb');
    const cli = join(dirname(program.path), program.name.startsWith('valkey') ? 'valkey-cli' : 'redis-cli');
    const words = ['-p', `${replica.port}`, '--no-auth-warning', '-a', PASSWORD, '--rdb', file];
    const [dumped, besideCli] = await Promise.all([timed(() => execute(cli, words)), application(seconds)]);
    console.log(`and ${besideCli} ms during redis-cli --rdb`);
    console.log(
      `a backup of ${statSync(file).size} bytes takes ${taken.seconds} s, redis-cli --rdb ${dumped.seconds} s`,
    );

    await Promise.all([master.remove(), replica.remove()]);
    const plain = await timed(() => started(['--dir', folder]));
    await plain.result.remove();
    const empty = await started();
    const latest = await findBackup(root, {}, owner);
    const restored = await timed(() => loadIntoScratchServer(latest, empty.endpoint));
    console.log(`a restore takes ${restored.seconds} s, the start of a server with the file ${plain.seconds} s`);
    await empty.remove();
    rmSync(file);
    const fetched = await timed(() => download(latest, file));
    console.log(`to fetch the file from the store and compute its checksum takes ${fetched.seconds} s`);
    return 0;
  } finally {
    await Promise.all(servers.map((server) => server.remove()));
    store.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** What any restore must do before a server can start with the file. */
async function download(backup: Restorable, file: string): Promise<void> {
  const content = Readable.from(await backup.store.read(backup.file));
  const sum = createHash('sha256');
  content.on('data', (chunk: Buffer) => sum.update(chunk));
  await pipeline(content, createWriteStream(file, { highWaterMark: 4 * 1024 * 1024 }));
}

async function fill(server: PlainServer, total: number, bytes: number): Promise<void> {
  const step = Math.ceil(STEP_BYTES / bytes);
  // Nothing that a server could make smaller.
  const text = randomBytes(2 * bytes).toString('base64');
  for (let from = 0; from < total / bytes; from += step) {
    await server.ask('EVAL', FILL, '0', `${from}`, `${step}`, `${bytes}`, text);
  }
}

async function linked(replica: PlainServer): Promise<void> {
  while (parseInfo(String(await replica.ask('INFO', 'replication'))).get('master_link_status') !== 'up')
    await sleep(200);
}

async function timed<Result>(act: () => Promise<Result>): Promise<{ result: Result; seconds: number }> {
  const began = performance.now();
  const result = await act();
  return { result, seconds: Math.round((performance.now() - began) / 100) / 10 };
}

/** Of an application in a process of its own, ms. */
async function medianOf(
  port: number,
  passwordFile: string,
  { seconds, rate }: { readonly seconds: number; readonly rate: number },
): Promise<number> {
  const asker = join(import.meta.dirname, '../proxy/asker.cjs');
  const words = ['127.0.0.1', port, passwordFile, CONNECTIONS, seconds, rate].map(String);
  const { stdout } = await execute(process.execPath, [asker, ...words]);
  return Number((JSON.parse(stdout) as { median: number }).median.toFixed(3));
}

// node bench/run.ts bench/backup [--gigabytes 4] [--bytes 1000] [--rate 2000] [--seconds 20] [--s3] [--apart]
//   Measures an application's latency during a backup, and compares the backup's duration with `redis-cli --rdb`. Then it
//   compares a restore into a topology with the same engine loading the file and syncing two replicas.
//   Both sides have the same persistence.
//   It needs RCLONE, memory for three times the data, and no cluster. It uses the last engine in ENGINES.
//   --s3      Uses `rclone serve s3` as the bucket instead of a folder.
//   --apart   Pins the master and the application to one CPU and everything else to another. Measures only the latency.
//   --restore-only            Skips the latency and the comparison with `redis-cli --rdb`.
//   --persistence aof|none    Compares restores only with append-only files, or only without. The default is both.
//   --logs                    Prints the servers' logs, which show the duration of each step of a restore.
// node bench/run.ts bench/backup --large-values [--gigabytes 1] [--fields 10000000]
//   Measures the peak memory of the backup program and the mover with one large stream and one large hash. See large-values.ts.
import { execFile, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { dumpOf, RcloneStore } from '../../src/programs/backup/store.js';
import { replicaDumps, takeBackup } from '../../src/programs/backup/take.js';
import { RealStore } from '../../test/integration/backup/real-store.js';
import { FOLDER, OWNER, sourceOf } from '../../test/integration/backup/source.js';
import { PlainServer, PROGRAMS } from '../../test/integration/mover/support/plain-server.js';
import { compareRestore } from './compare-restore.js';
import { measureLargeValues } from './large-values.js';
import { timed, untilSettled } from './restore.js';

const PASSWORD = 'secret';
const CONNECTIONS = 4;
const PERSISTENCE = ['aof', 'none'];
/** A Lua script that writes a batch of keys. */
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
      gigabytes: { type: 'string' },
      'large-values': { type: 'boolean', default: false },
      fields: { type: 'string', default: '10000000' },
      bytes: { type: 'string', default: '1000' },
      s3: { type: 'boolean', default: false },
      apart: { type: 'boolean', default: false },
      'restore-only': { type: 'boolean', default: false },
      persistence: { type: 'string', multiple: true, default: PERSISTENCE },
      logs: { type: 'boolean', default: false },
      rate: { type: 'string', default: '2000' },
      seconds: { type: 'string', default: '20' },
    },
  });
  if (values['large-values']) return measureLargeValues(Number(values.gigabytes ?? 1), Number(values.fields));
  const [gigabytes, bytes, rate, seconds] = [values.gigabytes ?? 4, values.bytes, values.rate, values.seconds].map(
    Number,
  );
  const program = PROGRAMS.at(-1);
  if (!program || !gigabytes || !bytes || !rate || !seconds) throw new Error('there is no server, or a number is none');
  if (!values.persistence.every((name) => PERSISTENCE.includes(name)))
    throw new Error('--persistence must be aof or none.');
  const folder = mkdtempSync(join(tmpdir(), 'backup-speed-'));
  const pin = (cpu: number) => values.apart && execFileSync('taskset', ['-pc', `${cpu}`, `${process.pid}`]);
  // Child processes inherit the CPU affinity.
  pin(1);
  const store = await RealStore.start();
  const servers: PlainServer[] = [];
  const started = async (config: readonly string[] = []) => {
    const server = await PlainServer.start(program, { password: PASSWORD, config });
    servers.push(server);
    return server;
  };
  const bucket = { RCLONE_SOCKET: store.socket, FOLDER: values.s3 ? 's3:bucket/cache' : `${store.folder}/cache` };
  const root = new RcloneStore(store.socket, bucket.FOLDER);
  const backUp = (server: PlainServer) => takeBackup(replicaDumps(sourceOf(server)), root, OWNER);

  const measureBackup = async (master: PlainServer) => {
    const replica = await started(['--replicaof', `127.0.0.1 ${master.port}`]);
    await untilSettled(replica);
    const passwordFile = join(folder, 'password');
    writeFileSync(passwordFile, PASSWORD);
    const application = () => {
      pin(0);
      const median = medianOf(master.port, passwordFile, { seconds, rate });
      pin(1);
      return median;
    };
    const alone = await application();
    const [taken, meanwhile] = await Promise.all([timed(() => backUp(replica)), application()]);
    console.log(`an answer takes ${alone} ms in the median, ${meanwhile} ms while a backup is taken`);
    if (values.apart) return taken.result;

    const file = join(folder, 'dump.rdb');
    const cli = join(dirname(program.path), program.name.startsWith('valkey') ? 'valkey-cli' : 'redis-cli');
    const words = ['-p', `${replica.port}`, '--no-auth-warning', '-a', PASSWORD, '--rdb', file];
    const [dumped, besideCli] = await Promise.all([timed(() => execute(cli, words)), application()]);
    rmSync(file);
    console.log(`and ${besideCli} ms during redis-cli --rdb`);
    console.log(
      `a backup of ${taken.result.bytes} bytes takes ${taken.seconds} s, redis-cli --rdb ${dumped.seconds} s`,
    );
    return taken.result;
  };

  try {
    pin(0);
    const master = await started();
    pin(1);
    await fill(master, gigabytes * 1e9, bytes);
    await root.ready();
    console.log(`${program.name}, ${gigabytes} GB in values of ${bytes} bytes`);
    const { name } = await (values['restore-only'] ? backUp(master) : measureBackup(master));
    if (values.apart) return 0;

    await Promise.all(servers.map((server) => server.remove()));
    const dump = join(store.folder, FOLDER, dumpOf(name));
    for (const persistence of values.persistence) {
      await compareRestore({
        program,
        gigabytes,
        bucket,
        dump,
        isDurable: persistence === 'aof',
        printsLogs: values.logs,
      });
    }
    return 0;
  } finally {
    await Promise.all(servers.map((server) => server.remove()));
    store.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function fill(server: PlainServer, total: number, bytes: number): Promise<void> {
  const step = Math.ceil(STEP_BYTES / bytes);
  // Random text keeps the dump from compressing well.
  const text = randomBytes(2 * bytes).toString('base64');
  for (let from = 0; from < total / bytes; from += step) {
    await server.ask('EVAL', FILL, '0', `${from}`, `${step}`, `${bytes}`, text);
  }
}

/** Returns the median latency in milliseconds of an application that runs in a separate process. */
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

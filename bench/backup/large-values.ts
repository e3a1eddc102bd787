import { randomBytes } from 'node:crypto';
import { RcloneStore } from '../../src/programs/backup/store.js';
import { replicaDumps, takeBackup } from '../../src/programs/backup/take.js';
import { RealStore } from '../../test/integration/backup/real-store.js';
import { OWNER, sourceOf } from '../../test/integration/backup/source.js';
import { PlainServer, PROGRAMS } from '../../test/integration/mover/support/plain-server.js';
import { runBackupProgram } from '../../test/integration/restore/program.js';
import { measureMoverMemory } from './mover-memory.js';
import { timed, withReceivingTopology } from './restore.js';

const LIMIT_MEBIBYTES = 256;
const ENTRY_BYTES = 1000;
const BYTES_PER_FIELD = 80;
const ELEMENTS_PER_SCRIPT = 20_000;

/**
 * Backs up a large stream and a large hash from the newest Redis. It restores them into that Redis unchanged and into the
 * newest Valkey with translation, and backs each topology up again. It also migrates the values to both engines.
 * @returns 1 if a program exceeded its memory limit
 */
export async function measureLargeValues(gigabytes: number, fields: number): Promise<number> {
  const [redis, valkey] = ['redis', 'valkey'].map((kind) => PROGRAMS.findLast(({ name }) => name.startsWith(kind)));
  if (!redis || !valkey) throw new Error('This benchmark needs Redis and Valkey. Name them in ENGINES.');
  const store = await RealStore.start();
  const bucket = (name: string) => ({ RCLONE_SOCKET: store.socket, FOLDER: `${store.folder}/${name}` });
  const peaks: number[] = [];
  const totalGigabytes = gigabytes + (fields * BYTES_PER_FIELD) / 1e9;
  const source = await PlainServer.start(redis, { config: ['--rdbcompression', 'no'] });
  try {
    await fill(source, gigabytes, fields);
    const root = new RcloneStore(store.socket, bucket('source').FOLDER);
    await root.ready();
    await takeBackup(replicaDumps(sourceOf(source)), root, OWNER);
    console.log(`${redis.name}: a stream of ${gigabytes} GB and a hash of ${fields} fields`);
    for (const target of [redis, valkey]) {
      await withReceivingTopology(target, totalGigabytes, async (rehearsal) => {
        const measure = async (command: 'restore' | 'take', folder: string) => {
          const { result, seconds } = await timed(() => runBackupProgram(rehearsal, command, bucket(folder)));
          console.log(`${command} on ${target.name}: ${result.peakMebibytes} MiB, ${seconds} s`);
          peaks.push(result.peakMebibytes);
        };
        await measure('restore', 'source');
        await rehearsal.healthy();
        await measure('take', 'target');
      });
      await withReceivingTopology(target, totalGigabytes, async (rehearsal) => {
        const { result, seconds } = await timed(() => measureMoverMemory(rehearsal, source.endpoint));
        console.log(`migration to ${target.name}: ${result} MiB, ${seconds} s`);
        peaks.push(result);
      });
    }
  } finally {
    await source.remove();
    store.stop();
  }
  return peaks.every((peak) => peak < LIMIT_MEBIBYTES) ? 0 : 1;
}

async function fill(source: PlainServer, gigabytes: number, fields: number): Promise<void> {
  const repeat = async (count: number, statement: string) => {
    for (let from = 1; from <= count; from += ELEMENTS_PER_SCRIPT) {
      await source.lua(`for i = ${from}, ${Math.min(count, from + ELEMENTS_PER_SCRIPT - 1)} do ${statement} end`);
    }
  };
  // The entries of one node of the stream are compressed together, so neighbours must differ.
  const noise = randomBytes(16 * ENTRY_BYTES).toString('base64');
  const entry = `('${noise}'):sub(i % 16 * ${ENTRY_BYTES} + 1, (i % 16 + 1) * ${ENTRY_BYTES})`;
  await repeat((gigabytes * 1e9) / ENTRY_BYTES, `r('XADD', 'stream', '*', 'field', ${entry})`);
  await repeat(fields, "r('HSET', 'hash', 'field:' .. i, 'value:' .. i)");
}

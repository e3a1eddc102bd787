// node bench/run.ts bench/restart CHECKOUT... [--mebibytes 1024] [--profile durable] [--updates 1] [--crashes 1]
//   Rehearses a rolling update and crashes of the master, with 2,000 writes a second. The built checkouts take turns, and
//   only one topology runs at a time. It needs four times the data's size in memory, and as much on disk.
//   Exits with 1 if a write is lost.
import { randomBytes } from 'node:crypto';
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import type { Writer } from '../../src/cli/rehearse/writer.js';
import { acknowledged } from '../../test/integration/topology/support/master-terms.js';
import { synthesizeWith } from '../../test/support/checkout.js';

const TIMEOUT_MS = 300_000;
const LOAD = { writers: 40, perSecond: 50 };
/** The values are large, so that filling takes little CPU time. They are random, so that the files do not compress. */
const VALUE_BYTES = 16_000;
const KEYS_PER_SCRIPT = 256;
const FILL = "for key = 1, tonumber(ARGV[1]) do redis.call('COPY', 'original', 'data:' .. ARGV[2] .. ':' .. key) end";

export async function main(args: readonly string[]): Promise<number> {
  const option = (value: string) => ({ type: 'string', default: value }) as const;
  const options = { mebibytes: option('1024'), profile: option('durable'), updates: option('1'), crashes: option('1') };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  if (positionals.length === 0) throw new Error('Pass the folder of each checkout to measure.');
  const [mebibytes, updates, crashes] = [Number(values.mebibytes), Number(values.updates), Number(values.crashes)];
  let lost = 0;
  for (const checkout of positionals) {
    const topology = { profile: values.profile, memory: '8Gi' };
    const rehearsal = await Rehearsal.create(synthesizeWith(checkout, topology));
    try {
      console.log(`${checkout}: ${values.profile}, ${rehearsal.engine} ${rehearsal.version}, ${mebibytes} MiB`);
      rehearsal.start();
      for (let time = 0; time < crashes; time++) lost += await crash(rehearsal, 'empty');
      await fill(rehearsal, mebibytes);
      for (let time = 0; time < updates; time++) lost += await update(rehearsal);
      for (let time = 0; time < crashes; time++) lost += await crash(rehearsal, 'full');
    } finally {
      await rehearsal.close();
    }
  }
  console.log(`${lost} writes lost, load average ${loadavg()[0]?.toFixed(1)}`);
  return lost === 0 ? 0 : 1;
}

async function fill(rehearsal: Rehearsal, mebibytes: number): Promise<void> {
  const master = await settled(rehearsal);
  const onAll = (...command: string[]) =>
    Promise.all(rehearsal.servers.map((pod) => rehearsal.view.redis(pod, ...command)));
  const value = randomBytes(VALUE_BYTES).toString('base64').slice(0, VALUE_BYTES);
  await rehearsal.view.redis(master, 'SET', 'original', value);
  for (let step = 0; step * KEYS_PER_SCRIPT * VALUE_BYTES < mebibytes * 2 ** 20; step++) {
    await rehearsal.view.redis(master, 'EVAL', FILL, '0', String(KEYS_PER_SCRIPT), String(step));
  }
  await rehearsal.view.redis(master, 'SET', 'filled', '');
  await rehearsal.until(
    async () => (await onAll('EXISTS', 'filled')).every((found) => found === 1),
    'the replicas lag',
  );
  // Until they are rewritten, the files have only the short COPY commands.
  await onAll('BGREWRITEAOF');
  await settled(rehearsal);
}

/** Waits until all servers are in sync and have written their AOF, and returns the master. */
async function settled(rehearsal: Rehearsal): Promise<string> {
  await rehearsal.healthy(TIMEOUT_MS);
  for (const pod of rehearsal.servers) {
    const isWritten = async () => {
      const info = await rehearsal.view.info(pod, 'persistence');
      return info.aof_enabled === '1' && info.aof_rewrite_in_progress === '0' && info.aof_rewrite_scheduled === '0';
    };
    await rehearsal.until(isWritten, `${pod} does not write its AOF`, { timeoutMs: TIMEOUT_MS });
  }
  return rehearsal.healthy(TIMEOUT_MS);
}

/** Replaces each pod, and returns the number of lost writes. */
async function update(rehearsal: Rehearsal): Promise<number> {
  const writer = rehearsal.writer(LOAD);
  const startedAt = performance.now();
  for (const pod of rehearsal.servers.toReversed()) {
    const logStart = rehearsal.log(pod, 'redis').length;
    const deletedAt = performance.now();
    await rehearsal.deletePod(pod);
    const master = await rehearsal.masterOtherThan(pod);
    const before = await rehearsal.view.info(master, 'stats');
    rehearsal.start([pod]);
    await rehearsal.healthy(TIMEOUT_MS);
    const outOfSync = (performance.now() - deletedAt) / 1000;
    await settled(rehearsal);
    const after = await rehearsal.view.info(master, 'stats');
    const added = (field: string) => Number(after[field]) - Number(before[field]);
    const engine = saveAndLoadSeconds(rehearsal.log(pod, 'redis').slice(logStart));
    const ratio = engine === undefined ? '' : `, ${(outOfSync / engine).toFixed(2)} times the save and load`;
    const counts = `${added('sync_full')} full syncs, ${added('total_forks')} forks on the master`;
    console.log(`  ${pod}: ${counts}, out of sync for ${outOfSync.toFixed(1)} s${ratio}`);
  }
  const rate = Math.round(writer.acks.length / ((performance.now() - startedAt) / 1000));
  return summarize(writer, `update with ${rate} writes a second`);
}

/** Returns the time that the server's log shows for saving and loading a snapshot, or undefined if it did neither. */
function saveAndLoadSeconds(log: string): number | undefined {
  const timeOf = (text: string) => Date.parse(new RegExp(`:[MS] (.*?) [*#] ${text}`).exec(log)?.[1] ?? '');
  const save = (timeOf('DB saved on disk') - timeOf('Saving the final RDB')) / 1000;
  return save + Number(/DB loaded from disk: ([\d.]+)/.exec(log)?.[1]) || undefined;
}

/** Kills the master's server, and returns the number of lost writes. */
async function crash(rehearsal: Rehearsal, state: string): Promise<number> {
  const master = await settled(rehearsal);
  const writer = rehearsal.writer({ ...LOAD, confirm: true });
  await sleep(1000);
  await acknowledged(rehearsal, writer, 20);
  // A rehearsal restarts a container at once, whereas the kubelet takes longer than a failover does.
  const server = rehearsal.container(master, 'redis');
  server.hold();
  const killedAt = rehearsal.killServer(master);
  await rehearsal.until(() => writer.acks.at(-1)?.server !== master, 'no other server acknowledges writes');
  await acknowledged(rehearsal, writer, 200);
  const lost = await summarize(writer, `crash of the ${state} master`, killedAt);
  server.release();
  return lost;
}

/** Prints the longest write outage, and returns the number of lost writes. After a crash, only confirmed writes count. */
async function summarize(writer: Writer, event: string, killedAt?: number): Promise<number> {
  const report = await writer.report();
  const lost = killedAt === undefined ? report.lost : report.lostConfirmed;
  console.log(`  ${event}: longest outage ${Math.round(writer.gapMs(killedAt))} ms, ${lost} writes lost`);
  return lost;
}

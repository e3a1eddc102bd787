// Takes a backup of a topology, or makes one its data again; an rclone in the same pod keeps it.
//
//   node backup.cjs take            and removes those that are beyond KEEP, where that is set
//   node backup.cjs restore NAME    into a topology that is empty; `latest` is the newest one;
//                                   or a moment, as 2026-12-22T14:03:07Z, or `last-second`
//   node backup.cjs test            has an empty server beside it begin with the newest one
//   node backup.cjs archive         carries off what is written, for as long as it runs
//   node backup.cjs list            as JSON
import { sideIn } from '../mover/mover-settings.js';
import { Side } from '../mover/side.js';
import { archiveIn, basesIn, partsIn } from './archive/contents.js';
import { spansOf } from './archive/coverage.js';
import { archive } from './archive/serve.js';
import { backupsIn, testOf } from './manifest.js';
import { findBackup } from './restore.js';
import { restoreWhenReady } from './restore-job.js';
import { testedOf, testNewest } from './restore-test.js';
import { retain } from './retention.js';
import { Store } from './store.js';
import { takeBackup } from './take.js';

const say = (line: string) => console.log(`${new Date().toISOString()} backup ${line}`);
const { env } = process;

async function main([order, name = 'latest']: readonly string[]): Promise<void> {
  const store = new Store(Number(env.RCLONE_PORT), env.FOLDER ?? '');
  await store.ready();
  if (order === 'test') return test(store);
  const side = new Side(sideIn(env, 'TOPOLOGY'));
  if (order === 'take') await take(side, store);
  else if (order === 'restore') await restoreWhenReady(side, store, name, { say });
  else if (order === 'archive') await archive(env.TOPOLOGY ?? '', side, store, { port: Number(env.PORT), say });
  else if (order === 'list') await list(store);
  else throw new Error(`an order must be take, restore, archive, test or list, got '${order ?? ''}'`);
}

async function take(side: Side, store: Store): Promise<void> {
  const began = performance.now();
  const { keys, bytes, time } = await takeBackup(env.TOPOLOGY ?? '', side, store);
  say(`taken time=${time} keys=${keys} bytes=${bytes} seconds=${((performance.now() - began) / 1000).toFixed(1)}`);
  if (env.KEEP === undefined) return;
  const removal = await retain(store, Number(env.KEEP));
  if (removal !== undefined) say(removal);
}

async function test(store: Store): Promise<void> {
  const endpoint = { host: '127.0.0.1', port: Number(env.SERVER_PORT) };
  const { name, engine, seconds, problem } = await testNewest(store, { endpoint, folder: env.DUMP_DIR ?? '' });
  if (problem !== undefined) throw new Error(`the backup ${name} cannot be restored: ${problem}`);
  say(`tested name=${name} engine='${engine}' seconds=${seconds}`);
}

async function list(store: Store): Promise<void> {
  const files = await store.list();
  const manifests = [];
  for (const { name } of backupsIn(files).filter(({ isComplete }) => isComplete)) {
    const isTested = files.some((file) => file.name === testOf(name));
    const tested = isTested ? await testedOf(store, name) : undefined;
    manifests.push({ name, ...(await findBackup(store, name)).manifest, tested });
  }
  console.log(JSON.stringify(manifests));
  console.log(JSON.stringify({ spans: spansOf(await partsIn(archiveIn(store)), await basesIn(store)) }));
}

main(process.argv.slice(2)).then(
  () => process.exit(0),
  (error: Error) => {
    say(`failed: ${error.message}`);
    process.exit(1);
  },
);

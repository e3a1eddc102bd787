// Takes a backup of a topology, or makes one its data again; an rclone in the same pod keeps it.
//
//   node backup.cjs take            and removes those that are beyond KEEP, where that is set
//   node backup.cjs restore NAME    into a topology that is empty; `latest` is the newest one;
//                                   or a moment, as 2026-12-22T14:03:07Z, or `last-second`
//   node backup.cjs test            has an empty server beside it begin with the newest one
//   node backup.cjs archive         carries off what is written, for as long as it runs
//   node backup.cjs list            as JSON

import { BACKUP_LIST_VERSION, type BackupEvent } from '../../contract/backup.js';
import { sideIn } from '../mover/mover-settings.js';
import { Side } from '../mover/side.js';
import { createLogger } from '../runtime/log.js';
import { readEnvironment } from '../runtime/settings.js';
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

const log = createLogger<BackupEvent>('backup');

async function main([order, name = 'latest']: readonly string[]): Promise<void> {
  const store = readEnvironment(process.env, (read) => new Store(read.port('RCLONE_PORT'), read.text('FOLDER')));
  await store.ready();
  if (order === 'test') return test(store);
  const { side, topology, port, keep } = readEnvironment(process.env, (read) => ({
    side: new Side(sideIn(read, 'TOPOLOGY')),
    topology: read.optional('TOPOLOGY') ?? '',
    port: order === 'archive' ? read.port('PORT') : 0,
    keep: read.has('KEEP') ? read.number('KEEP', 1) : undefined,
  }));
  if (order === 'take') await take(topology, side, store, keep);
  else if (order === 'restore') await restoreWhenReady(side, store, name, { log });
  else if (order === 'archive') await archive(topology, side, store, { port, log });
  else if (order === 'list') await list(store);
  else throw new Error(`an order must be take, restore, archive, test or list, got '${order ?? ''}'`);
}

async function take(topology: string, side: Side, store: Store, keep?: number): Promise<void> {
  const began = performance.now();
  const { keys, bytes, time } = await takeBackup(topology, side, store);
  const seconds = Math.round((performance.now() - began) / 100) / 10;
  log({ event: 'taken', keys, bytes, seconds, message: `took a backup at ${time}` });
  const message = keep === undefined ? undefined : await retain(store, keep);
  if (message !== undefined) log({ event: 'retention', message });
}

async function test(store: Store): Promise<void> {
  const server = readEnvironment(process.env, (read) => ({
    endpoint: { host: '127.0.0.1', port: read.port('SERVER_PORT') },
    folder: read.path('DUMP_DIR'),
  }));
  const { name, engine, seconds, problem } = await testNewest(store, server);
  if (problem !== undefined) throw new Error(`the backup ${name} cannot be restored: ${problem}`);
  log({ event: 'tested', backup: name, engine, seconds, message: `the backup ${name} passed the restore test` });
}

async function list(store: Store): Promise<void> {
  const files = await store.list();
  const manifests = [];
  for (const { name } of backupsIn(files).filter(({ isComplete }) => isComplete)) {
    const isTested = files.some((file) => file.name === testOf(name));
    const tested = isTested ? await testedOf(store, name) : undefined;
    const { manifest } = await findBackup(store, name);
    if (manifest) manifests.push({ name, ...manifest, tested });
  }
  const spans = spansOf(await partsIn(archiveIn(store)), await basesIn(store));
  log({
    event: 'listed',
    list: { version: BACKUP_LIST_VERSION, backups: manifests, spans },
    message: `found ${manifests.length} backups`,
  });
}

main(process.argv.slice(2)).then(
  () => process.exit(0),
  (error: Error) => {
    log({ event: 'failed', message: `failed: ${error.message}` });
    process.exit(1);
  },
);

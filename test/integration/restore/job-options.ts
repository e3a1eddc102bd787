import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { RestoreJobOptions } from '../../../src/programs/backup/restore/job.js';
import type { Loadable } from '../../../src/programs/backup/restore/load.js';
import { incarnationOf } from '../../support/feeder-client.js';
import { feederSettings } from '../../support/logins.js';
import { untilLogged } from '../topology/support/agent.js';
import { backupOf, DEFAULT_PROGRAM, foreignBackup, restored, startServer } from './support.js';

export function jobOptions(rehearsal: Rehearsal, request: string, backup: Loadable): RestoreJobOptions {
  return {
    ...feederSettings(rehearsal),
    allowFunctions: false,
    request,
    find: async () => backup,
    onProgress() {},
    onWait() {},
    retryDelayMs: 100,
  };
}

/** The options of the Job that `cdkrs restore --replace` starts for the running data set. */
export async function inPlaceOptions(rehearsal: Rehearsal, backup: Loadable): Promise<RestoreJobOptions> {
  const { id = '' } = await incarnationOf(rehearsal);
  return { ...jobOptions(rehearsal, 'latest', backup), replace: { id } };
}

export async function backupWithKeys(count: number): Promise<Loadable> {
  const source = await startServer();
  for (let index = 1; index <= count; index++) await source.ask('SET', `new:${index}`, 'value');
  return backupOf(source);
}

/** Loads the dump that `message` names into a new server, and returns its number of keys. */
export async function keysInDump(rehearsal: Rehearsal, message: string) {
  const [, ordinal, file = ''] = /Server (\d) keeps a dump .*\/(replaced-\w+\.rdb)/.exec(message) ?? [];
  const [, folder = ''] = (await rehearsal.view.redis(`cache-${ordinal}`, 'CONFIG', 'GET', 'dir')) as string[];
  return (await restored(foreignBackup(readFileSync(join(folder, file))))).ask('DBSIZE');
}

/** Loads the append-only files that the agent of `pod` has kept into a new server, and returns its number of keys. */
export async function keysInKeptFiles(rehearsal: Rehearsal, pod: string) {
  await untilLogged(rehearsal, 'files-kept', [pod]);
  const [, folder = ''] = /files-kept.*?(\/[^"\s]*replaced-in-epoch-\d+)/.exec(rehearsal.log(pod, 'agent')) ?? [];
  const config = ['--dir', dirname(folder), '--appendonly', 'yes', '--appenddirname', basename(folder)];
  return (await startServer(DEFAULT_PROGRAM, ...config)).ask('DBSIZE');
}

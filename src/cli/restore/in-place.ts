import { type InPlaceRequest, REPLACE_VARIABLE, SELECTOR_VARIABLE } from '../../contract/backup.js';
import { dataSetOf } from '../../contract/backups/ownership.js';
import type { RestoreSelector } from '../../contract/backups/selection.js';
import { COMPONENT } from '../../contract/names.js';
import { hasReadOnlyData, isRestoring, isSyncedStandby } from '../../contract/receiving.js';
import { type DataSummary, describeReplacement, whyNotReplace } from '../../contract/replacement.js';
import type { BackupJobs } from '../shared/backup-jobs.js';
import { BridgePod } from '../shared/bridge-pod.js';
import { incarnationsOf } from '../status/agents.js';
import type { ObservedPod } from '../status/observation.js';
import { observeMembers } from '../status/observe.js';
import { type PinnedSelector, pinSelector } from './pin-selector.js';

export interface InPlaceOptions {
  readonly selector: RestoreSelector;
  /**
   * The value of `--replace`: the ID of the running data set. By giving this ID, the user confirms that the data may be
   * discarded. Without `--replace`, the restore is only previewed.
   */
  readonly replace?: string;
  readonly allowFunctions?: boolean;
  readonly skipTest?: boolean;
  readonly skipBackup?: boolean;
  readonly skipDump?: boolean;
}

export type InPlaceResult = PinnedSelector & { readonly running: RunningData } & (
    | { readonly outcome: 'needs-confirmation' }
    | { readonly outcome: 'restored'; readonly message: string; readonly previousData?: string }
  );

/**
 * Replaces a topology's data with a backup. The topology keeps its name, addresses, password, pods and volumes.
 *
 * A Job does the work, and all progress is recorded by the agents. Repeating the command therefore resumes an
 * interrupted run. The topology stays writable until:
 * - the user has given the running data set's ID with `--replace`,
 * - the backup has passed a test restore, and
 * - the current data is backed up.
 */
export async function restoreInPlace(jobs: BackupJobs, options: InPlaceOptions): Promise<InPlaceResult> {
  const { skipDump = false } = options;
  const replace = options.replace === undefined ? undefined : dataSetOf(options.replace);
  await jobs.cronJob(jobs.names.recovery);
  const running = await observeRunningData(jobs);
  if (replace !== undefined && replace !== running.id) {
    const cause =
      running.replaced === replace
        ? `An earlier restore has already replaced ${replace}.`
        : 'To preview the restore again, leave out --replace.';
    throw new Error(`The running data set is ${running.id}, not ${replace}. Nothing was changed. ${cause}`);
  }
  const choice = pinSelector(await jobs.catalog(), options.selector, running.id);
  if (replace !== undefined && selectsPoint(choice.selector) && !selectsPoint(options.selector)) {
    throw new Error(
      `Choose the point to restore with --backup, --time or --before-flush. The default would restore the latest state of ${replace}, which is the data that you want to replace. Nothing was changed.`,
    );
  }
  refuseEmpty(choice.data, running);
  if (replace === undefined) return { ...choice, running, outcome: 'needs-confirmation' };
  const env = {
    [SELECTOR_VARIABLE]: JSON.stringify(choice.selector),
    ALLOW_FUNCTIONS: options.allowFunctions ? 'yes' : 'no',
  };
  const data = options.skipTest ? choice.data : { ...choice.data, keys: await testRestore(jobs, env) };
  refuseEmpty(data, running);
  for (const line of describeReplacement({ kept: data, destroyed: running.data }).split('\n')) jobs.report(line);
  const previousData = options.skipBackup || !running.canBackUp ? undefined : await backUpRunningData(jobs);
  const request: InPlaceRequest = { id: replace, keys: data.keys, skipDump };
  const restore = { ...env, [REPLACE_VARIABLE]: JSON.stringify(request) };
  const { message } = await jobs
    .run('restored', { cronJob: jobs.names.recovery, env: restore, spec: { backoffLimit: 2 } })
    .catch(failure(jobs, 'The restore is unfinished. Fix the cause, and run the command again.'));
  jobs.report('The topology accepts writes. Taking the first backup of the restored data.');
  await jobs.backUp().catch((error: Error) => jobs.report(`Warning: the first backup failed. ${error.message}`));
  return { ...choice, data, running, outcome: 'restored', message, previousData };
}

function selectsPoint({ backup, time, beforeFlush }: RestoreSelector): boolean {
  return (backup ?? time ?? beforeFlush) !== undefined;
}

/** Throws if the backup is known to be empty. If its keys have not been counted, the Job and the agent decide. */
function refuseEmpty(kept: DataSummary, { data: destroyed }: RunningData): void {
  const refusal = kept.keys === undefined ? undefined : whyNotReplace({ kept, destroyed });
  if (refusal) throw new Error(`${refusal} Nothing was changed. Choose another backup or time from 'cdkrs backups'.`);
}

/** Restores the backup into a disposable server, and returns its number of keys. */
async function testRestore(jobs: BackupJobs, env: Record<string, string>): Promise<number> {
  jobs.report('Testing the restore on a disposable server.');
  const { message, keys } = await jobs
    .run('tested', { cronJob: jobs.names.restoreTest, env })
    .catch(failure(jobs, 'The test restore failed. Nothing was changed.'));
  jobs.report(message);
  return keys;
}

/** Backs up the data that is about to be replaced, and returns the backup's name. */
async function backUpRunningData(jobs: BackupJobs): Promise<string> {
  jobs.report('Backing up the current data.');
  // Retention is off for this run, because it could delete the backup that is being restored.
  const { backup } = await jobs
    .run('taken', { cronJob: jobs.names.backup, env: { KEEP: undefined } })
    .catch(failure(jobs, 'The current data could not be backed up. Nothing was changed.'));
  return backup;
}

function failure(jobs: BackupJobs, consequence: string): (error: Error) => never {
  return ({ message }) => {
    jobs.signal.throwIfAborted();
    throw new Error(`${message}\n${consequence}`);
  };
}

/** The data that an in-place restore would replace. */
export interface RunningData {
  /** The ID that `--replace` must name. During an unfinished restore, it is the ID from before that restore. */
  readonly id: string;
  /** The ID of the data set that the last finished restore has replaced. */
  readonly replaced?: string;
  readonly data: DataSummary;
  /** Whether the topology is in a state in which a backup Job can read its data. */
  readonly canBackUp: boolean;
  /** A sentence about the effect on the other site. Undefined without `standbyOf`. */
  readonly siteEffect?: string;
}

/** Asks the agents about the topology's data. Throws if the topology cannot be restored in place now. */
async function observeRunningData(jobs: BackupJobs): Promise<RunningData> {
  const { names, kubectl, signal } = jobs;
  const { sets, pods, allPods } = await observeMembers(names.topology, kubectl, signal);
  const hasPod = (component: string) => allPods.some(({ metadata }) => metadata.labels?.[COMPONENT] === component);
  if (hasPod('mover')) {
    throw new Error(
      "A migration's mover pod could overwrite the restored data, or copy it to the other Redis deployment. Remove 'migrateFrom' or 'migrateTo' first.",
    );
  }
  const size = sets.find(({ name }) => name === names.servers)?.replicas ?? 0;
  const statuses = incarnationsOf(pods);
  const status =
    statuses.find((one) => one.id && statuses.filter(({ id }) => id === one.id).length > size / 2) ??
    statuses.find(isRestoring);
  if (status?.id === undefined || statuses.length <= size / 2) {
    throw new Error(
      `A restore needs a majority of the servers' agents to report the same data set, and ${statuses.length} of ${size} reply. Run 'cdkrs status' to see why.`,
    );
  }
  if (status.writer?.migration && status.writer.role !== 'active') {
    throw new Error(
      `The topology is read-only because of a cutover to ${status.writer.migration.external}. Nothing was changed. See docs/migration.md#make-the-topology-writable-again`,
    );
  }
  const unfinished = isRestoring(status) ? status.load?.replaces : undefined;
  const id = unfinished?.id ?? status.id;
  const infos = pods.flatMap(loadedInfoOf);
  const master = infos.find(({ role }) => role === 'master');
  const counts = (master ? [master] : infos).flatMap(({ keys }) => keys ?? []);
  const keys = counts.length > 0 ? Math.max(...counts) : undefined;
  const syncedAt = isSyncedStandby(status) ? status.writer?.syncedAt : undefined;
  const lastWrite = syncedAt === undefined ? master && 'now' : new Date(syncedAt).toISOString();
  return {
    id,
    replaced: status.load?.replaces?.id,
    data: { name: `the running data set ${id}`, keys: unfinished ? unfinished.keys : keys, lastWrite },
    canBackUp: master !== undefined || hasReadOnlyData(status),
    siteEffect: hasPod('bridge') ? await effectOnOtherSite(jobs, status.writer?.role === 'active') : undefined,
  };
}

function loadedInfoOf({ agent }: ObservedPod) {
  const info = agent?.known?.servers[agent.known.plan.me]?.info;
  return info && !info.loading && agent?.known?.server.state === 'running' ? [info] : [];
}

/** @throws Error if this site is read-only, and the other site accepts writes */
async function effectOnOtherSite({ kubectl, names, signal }: BackupJobs, isActive: boolean): Promise<string> {
  if (isActive) return "The standby keeps its data until you run 'cdkrs follow' on it.";
  const { peer } = await new BridgePod(kubectl, names.topology).status({ signal });
  if (peer?.record.role === 'active' && peer.hasMaster) {
    throw new Error(
      'This site is read-only, and the other site accepts writes. Restore the other site instead, or promote this site first. Nothing was changed.',
    );
  }
  return 'This site becomes the active one. If the other site returns, it becomes read-only and keeps its data.';
}

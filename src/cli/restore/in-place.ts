import { SELECTOR_VARIABLE } from '../../contract/backup.js';
import type { RestoreSelector } from '../../contract/backups/selection.js';
import { COMPONENT } from '../../contract/labels.js';
import { incarnationsOf, runningId } from '../backups/incarnation.js';
import type { BackupJobs } from '../shared/backup-jobs.js';
import { observeMembers } from '../status/observe.js';
import { type PinnedSelector, pinSelector } from './pin-selector.js';
import { removeRecoveryConfigMap, replacedByRecovery, wipe } from './wipe.js';

export interface InPlaceOptions {
  readonly selector: RestoreSelector;
  /**
   * The value of `--replace`: the ID of the running data set. By giving this ID, the user confirms that the data may be
   * discarded. Without `--replace`, the restore is only previewed.
   */
  readonly replace?: string;
  readonly allowFunctions: boolean;
  readonly skipTest: boolean;
  readonly skipBackup: boolean;
}

export type InPlaceResult = PinnedSelector &
  (
    | { readonly outcome: 'needs-confirmation'; readonly running: string; readonly isActive: boolean }
    | { readonly outcome: 'restored'; readonly message: string; readonly previousData?: string }
  );

/** The RBAC permissions that an in-place restore needs. They are checked before anything is deleted. */
const NEEDED_PERMISSIONS = [
  ['create', 'configmaps'],
  ['delete', 'configmaps'],
  ['delete', 'persistentvolumeclaims'],
  ['delete', 'pods'],
] as const;

/**
 * Replaces a topology's data with a backup. The topology keeps its name, addresses and password.
 *
 * A backup can only be loaded into a topology that has never accepted writes. So the pods and volumes are deleted, and
 * the backup is loaded as a new data set. Nothing is deleted until:
 * - the user has given the running data set's ID with `--replace`,
 * - the backup has passed a test restore, and
 * - the current data is backed up.
 *
 * If the topology is already waiting for data, as after an interrupted run, nothing is deleted before loading.
 */
export async function restoreInPlace(jobs: BackupJobs, options: InPlaceOptions): Promise<InPlaceResult> {
  const { replace } = options;
  await jobs.cronJob(jobs.names.recovery);
  const { id, isActive } = await currentIncarnation(jobs);
  const running = isActive ? id : undefined;
  if (isActive && replace !== undefined && id !== replace) await refuseOtherIncarnation(jobs, id, replace);
  const choice = pinSelector(await jobs.catalog(), options.selector, running ?? replace);
  if (replace === undefined) return { ...choice, outcome: 'needs-confirmation', running: id, isActive };
  if (selectsPoint(choice.selector) && !selectsPoint(options.selector)) {
    throw new Error(
      `Choose the point to restore with --backup, --time or --before-flush. The default would restore the latest state of ${replace}, which is the data that you want to replace. Nothing was changed.`,
    );
  }
  const env = {
    [SELECTOR_VARIABLE]: JSON.stringify(choice.selector),
    ALLOW_FUNCTIONS: options.allowFunctions ? 'yes' : 'no',
  };
  const previousData = running === undefined ? undefined : await prepare(jobs, running, env, options);
  try {
    if (running !== undefined) {
      jobs.report(`Deleting the pods and volumes of data set ${running}.`);
      await wipe(jobs, running);
    }
    const { message } = await jobs.run('restored', { cronJob: jobs.names.recovery, env, spec: { backoffLimit: 2 } });
    await removeRecoveryConfigMap(jobs);
    await takeFirstBackup(jobs);
    return { ...choice, outcome: 'restored', message, previousData };
  } catch (error) {
    jobs.signal.throwIfAborted();
    throw new Error(
      `${(error as Error).message}\nThe restore is unfinished. Fix the cause, and run the command again.`,
    );
  }
}

function selectsPoint({ backup, time, beforeFlush }: RestoreSelector): boolean {
  return (backup ?? time ?? beforeFlush) !== undefined;
}

/**
 * Throws because `--replace` does not match the ID of the running data set.
 *
 * If an interrupted `restore` has already replaced the data, this function first deletes that run's temporary ConfigMap
 * (see `wipe()`). The ConfigMap would make pods that start without data wait for a backup instead of accepting writes.
 */
async function refuseOtherIncarnation(jobs: BackupJobs, running: string, replace: string): Promise<never> {
  const mismatch = `The running data set is ${running}, not ${replace}.`;
  if ((await replacedByRecovery(jobs)) !== replace) {
    throw new Error(
      `${mismatch} Nothing was changed. An earlier run of this command may have replaced ${replace} already.`,
    );
  }
  await removeRecoveryConfigMap(jobs);
  throw new Error(
    `${mismatch} An interrupted run replaced ${replace} already, and left a temporary ConfigMap behind. That ConfigMap has now been deleted, and nothing else was changed. Check the data, and run 'cdkrs backup'.`,
  );
}

/**
 * Runs the steps before any data is deleted: the permission check, a test restore, and a backup of the current data.
 * Throws if a step fails.
 * @returns the name of that backup, or undefined with `--skip-backup`
 */
async function prepare(jobs: BackupJobs, running: string, env: Record<string, string>, options: InPlaceOptions) {
  const unchanged = (what: string) => (error: Error) => {
    jobs.signal.throwIfAborted();
    throw new Error(`${what} Nothing was changed. ${error.message}`);
  };
  for (const [verb, resource] of NEEDED_PERMISSIONS) {
    const { code } = await jobs.kubectl.attempt(['auth', 'can-i', verb, resource], { signal: jobs.signal });
    if (code !== 0) throw new Error(`You need permission to ${verb} ${resource}. Nothing was changed.`);
  }
  if (!options.skipTest) {
    jobs.report('Testing the restore on a disposable server.');
    const test = jobs.run('tested', { cronJob: jobs.names.restoreTest, env });
    jobs.report((await test.catch(unchanged('The test restore failed.'))).message);
  }
  let backup: string | undefined;
  if (!options.skipBackup) {
    jobs.report('Backing up the current data.');
    // Retention is off for this run, because it could delete the backup that is being restored.
    const taking = jobs.run('taken', { cronJob: jobs.names.backup, env: { KEEP: undefined } });
    ({ backup } = await taking.catch(
      unchanged(
        'The current data could not be backed up. With --skip-backup, the restore deletes it without a backup.',
      ),
    ));
  }
  const { id, isActive } = await currentIncarnation(jobs);
  if (!isActive || id !== running)
    throw new Error(
      'The ID of the data set has changed, so the topology no longer holds the data that you chose to replace. Nothing was deleted.',
    );
  return backup;
}

/**
 * Returns the ID of the running data set. `isActive` is false if the servers are still waiting to receive data, and so
 * have accepted no writes. Throws if the topology is not ready for a restore.
 */
async function currentIncarnation({ names, kubectl, signal }: BackupJobs): Promise<{ id: string; isActive: boolean }> {
  const { sets, pods, allPods } = await observeMembers(names.topology, kubectl, signal);
  if (allPods.some(({ metadata }) => metadata.labels?.[COMPONENT] === 'mover')) {
    throw new Error(
      "A migration's mover pod could overwrite the restored data, or copy it to the other Redis deployment. Remove 'migrateFrom' or 'migrateTo' first.",
    );
  }
  if (allPods.some(({ metadata }) => metadata.labels?.[COMPONENT] === 'bridge')) {
    throw new Error(
      "The bridge, which replicates from the other site, would overwrite the restored data. Set 'standbyOf: none' and delete the bridge's Deployment first.",
    );
  }
  const members = sets.reduce((sum, { replicas }) => sum + replicas, 0);
  const responding = pods.filter(({ agent, component }) =>
    component === 'server' ? agent?.incarnation : agent,
  ).length;
  if (members === 0 || responding < members) {
    throw new Error(
      `Only ${responding} of ${members} agents reply, and a restore needs all of them. Run 'cdkrs status' to see why.`,
    );
  }
  const incarnations = incarnationsOf(pods);
  const id = runningId(pods);
  // The servers of a topology that is waiting for data may not share an ID yet. Any value of --replace is then
  // accepted.
  if (incarnations.every(({ phase }) => phase === 'receiving')) return { id: id ?? 'receiving', isActive: false };
  if (id !== undefined && incarnations.some(({ phase }) => phase === 'active')) return { id, isActive: true };
  throw new Error('The servers have not agreed on the ID of their data set yet. Try again in a few seconds.');
}

/** Takes the first backup after a restore. A failure is only a warning, because the data is already restored. */
async function takeFirstBackup(jobs: BackupJobs): Promise<void> {
  jobs.report('The topology accepts writes. Taking the first backup of the restored data.');
  await jobs.backUp().catch((error: Error) => jobs.report(`Warning: the first backup failed. ${error.message}`));
}

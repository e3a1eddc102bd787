import type { Backup, IncarnationBackups } from './catalog.js';

/** Chooses what to restore. Without `backup`, `time` and `beforeFlush`, the latest state is restored. */
export interface RestoreSelector {
  /**
   * The data set to restore from: its ID, a prefix of its ID, or the name of its folder in the bucket. A
   * topology begins a new data set whenever it starts empty.
   */
  readonly incarnation?: string;
  /** The backup to restore: its name, a prefix of its name, or the name of an `.rdb` file that another tool created. */
  readonly backup?: string;
  /** The last second to restore, in UTC. */
  readonly time?: string;
  /** The time of a `FLUSHALL` or `FLUSHDB`, in UTC. The restore stops just before that command. */
  readonly beforeFlush?: string;
  /** Skips the check that refuses to restore a backup if the target topology has a newer one from another data set. */
  readonly ignoreNewerBackups?: boolean;
}

/** The topology that asks for a restore. */
export interface RestoreRequester {
  readonly namespace: string;
  /** The ID of the data set that the topology currently holds, if known. */
  readonly running?: string;
}

/** Whether the text is a valid UTC timestamp in whole seconds, such as `2026-12-22T14:03:07Z`. */
export function isUtcSecond(text: string): boolean {
  const time = Date.parse(text);
  return !Number.isNaN(time) && new Date(time).toISOString().replace('.000', '') === text;
}

/**
 * Chooses the data set to restore from. A topology begins a new data set whenever it starts empty.
 *
 * Unless `selector` names a data set, only the requester's namespace is searched. If several data sets match, the user
 * must choose, because some could belong to a topology with the same name in another cluster.
 * @throws Error that lists the data sets, unless exactly one matches
 */
export function chooseIncarnation<T extends IncarnationBackups>(
  incarnations: readonly T[],
  selector: RestoreSelector,
  requester: RestoreRequester,
): T {
  const usable = incarnations.filter(({ backups }) => backups.length > 0);
  if (usable.length === 0) throw new Error('The folder holds no valid backup. Check the path of the bucket.');
  const [chosen, ...others] = candidates(usable, selector, requester);
  if (chosen && others.length === 0) return chosen;
  const wanted = selector.incarnation ?? `the namespace ${requester.namespace}`;
  const problem = chosen ? `Several data sets match ${wanted}.` : `No data set matches ${wanted}.`;
  const lines = usable.map(({ folder, backups: [newest] }) => {
    return `  ${folder}: newest backup ${newest?.time}, ${newest?.keys} keys`;
  });
  throw new Error([`${problem} Choose one with --incarnation or restore.incarnation:`, ...lines].join('\n'));
}

function candidates<T extends IncarnationBackups>(
  usable: readonly T[],
  { incarnation, backup, time, beforeFlush }: RestoreSelector,
  { namespace, running }: RestoreRequester,
): T[] {
  if (incarnation !== undefined) {
    return usable.filter(({ id, folder }) => folder === incarnation || id.startsWith(incarnation));
  }
  const local = usable.filter((one) => one.namespace === namespace);
  const current = local.find(({ id }) => id === running);
  if (!current) return local;
  const second = time ?? beforeFlush;
  // The archive can hold data even if all backups are empty.
  if (second !== undefined && current.backups.some((one) => one.time <= second)) return [current];
  // A topology that was recreated empty has backups too, but restoring them would only repeat the loss.
  if (current.backups.every(({ keys }) => keys === 0) && local.length > 1) {
    return local.filter((one) => one !== current);
  }
  return backup !== undefined && current.backups.some(({ name }) => name.startsWith(backup)) ? [current] : local;
}

/**
 * Returns the backup whose name starts with `name`, or the newest backup if `name` is undefined.
 * @throws Error unless exactly one backup starts with `name`
 */
export function chooseBackup({ backups, folder }: IncarnationBackups, name?: string): Backup {
  const matches = name === undefined ? backups.slice(0, 1) : backups.filter((one) => one.name.startsWith(name));
  const [chosen, ...others] = matches;
  if (chosen && others.length === 0) return chosen;
  const names = backups.slice(0, 10).map((one) => one.name);
  const problem = chosen ? 'several backups' : 'no valid backup';
  throw new Error(`${folder} has ${problem} named ${name ?? 'latest'}. Its backups: ${names.join(', ') || 'none'}.`);
}

/**
 * Checks that no damaged backup is newer than `end`. Otherwise, a restore of the latest state would silently return
 * older data. Files that are dated in the future are ignored.
 * @param end the time of the latest state that can be restored, in UTC
 * @throws Error if an invalid backup is newer than `end`
 */
export function checkIsLatest({ invalid, folder }: IncarnationBackups, end: string): void {
  const damaged = invalid.find((reason) => {
    const time = Date.parse(reason.replace(/^(.{10})T(\d\d)-(\d\d)-(\d\d)Z.*/s, '$1T$2:$3:$4Z'));
    return Date.parse(end) < time && time <= Date.now();
  });
  if (damaged === undefined) return;
  throw new Error(`The latest state of ${folder} cannot be restored: ${damaged}. Choose a time or a backup.`);
}

import { type Backup, type Catalog, type CatalogEntry, protectedCollapses } from '../../contract/backups/catalog.js';
import { runningFolderId } from '../../contract/backups/ownership.js';
import { alignColumns } from '../../contract/table.js';
import type { backupsCommand } from '../commands/recovery.js';
import { BackupJobs } from '../shared/backup-jobs.js';
import { interruptible, type OptionsOf } from '../shared/command.js';
import { ageText } from '../shared/phrases.js';
import { targetOf } from '../shared/target.js';
import { printResult, withProgress } from '../shared/terminal.js';
import { runningId } from '../status/agents.js';
import { observeMembers } from '../status/observe.js';

export async function run(operand: string, options: OptionsOf<typeof backupsCommand>): Promise<void> {
  const { json } = options;
  const { name, kubectl } = targetOf(operand, options);
  await interruptible(async (signal) => {
    const catalog = await withProgress(json, (report) => new BackupJobs(name, kubectl, signal, report).catalog());
    const running = runningFolderId(catalog, runningId((await observeMembers(name, kubectl, signal)).pods));
    signal.throwIfAborted();
    printResult(json, { ...catalog, running }, catalogText(catalog, running, Date.now()));
  });
}

/**
 * The number of recent FLUSHALL and FLUSHDB commands to list. Without a limit, an application that flushes regularly
 * would bury the rest of the output.
 */
const MAX_FLUSHES = 10;

/**
 * Formats the list of backups, grouped by data set. The data set with the
 * newest backup comes first.
 * @param running the ID of the running data set, whose heading is labeled "(running)"
 */
function catalogText({ namespace, incarnations }: Catalog, running: string | undefined, now: number): string {
  if (incarnations.length === 0) return 'There are no backups yet.';
  const isRunning = (entry: CatalogEntry) => entry.id === running && entry.namespace === namespace;
  const newest = ({ backups }: CatalogEntry) => backups[0]?.time ?? '';
  const sorted = incarnations.toSorted((a, b) => newest(b).localeCompare(newest(a)));
  const blocks = sorted.map((entry) => {
    const heading = `Data set ${entry.id} in namespace ${entry.namespace}${isRunning(entry) ? ' (running)' : ''}`;
    return [heading, ...incarnationLines(entry, now).map((line) => `  ${line}`)].join('\n');
  });
  // Always show the running data set, because `restore --replace` needs its ID. It is missing from the bucket if the
  // topology was just recreated.
  if (running !== undefined && !incarnations.some(isRunning)) {
    blocks.unshift(`Data set ${running} in namespace ${namespace} (running)\n  No backup yet.`);
  }
  return blocks.join('\n\n');
}

function incarnationLines({ backups, windows, flushes, invalid }: CatalogEntry, now: number): string[] {
  const rows = backups.map((backup) => row(backup, now));
  const hidden = flushes.length - MAX_FLUSHES;
  return [
    ...(rows.length === 0
      ? ['No valid backup.']
      : alignColumns([['BACKUP', 'AGE', 'SIZE', 'KEYS', 'ENGINE', 'TEST'], ...rows])),
    ...windows.map(({ from, to }) => `Recovery window: ${from} to ${to}`),
    ...(hidden > 0 ? [`${hidden} earlier FLUSHALL or FLUSHDB commands are not shown. Use --json to list them.`] : []),
    ...flushes.slice(-MAX_FLUSHES).map(({ command, time }) => `${command} at ${time}`),
    ...protectedCollapses(backups).map(
      ({ before, after }) =>
        `Size collapse: ${after.name} is less than half the size of ${before.name}, so the older backup is kept.`,
    ),
    ...backups.flatMap(({ name, tested }) => (tested?.problem ? [`Failed test of ${name}: ${tested.problem}`] : [])),
    ...invalid.map((reason) => `Warning: ${reason}.`),
  ];
}

function row({ name, time, bytes, keys, engine, tested }: Backup, now: number): string[] {
  const test = tested ? `${tested.problem === undefined ? 'passed' : 'FAILED'} ${ageText(tested.time, now)} ago` : '-';
  return [name, ageText(time, now), `${(bytes / 2 ** 20).toFixed(1)} MiB`, `${keys}`, engine, test];
}

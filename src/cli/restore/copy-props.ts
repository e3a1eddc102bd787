import type { RestoreSelector } from '../../contract/backups/selection.js';
import { readSummary, runningObjects } from '../shared/summary.js';
import type { Target } from '../shared/target.js';

/**
 * Returns the `restore` prop for a new topology that starts from a backup of `source`.
 *
 * The CLI prints this prop if `source` has no topology file to copy. The user must copy the other props by hand,
 * because some of them (such as modules, users and TLS) cannot be reconstructed from the manifests.
 * @param select returns the backup or time to restore. It is called only after `source` has been validated.
 * @throws Error if the source has no `backup` setting
 */
export async function restoreProp(source: Target, allowFunctions: boolean, select: () => Promise<RestoreSelector>) {
  const { backups } = readSummary(source.serverSet ?? (await runningObjects(source)).serverSet);
  if (!backups) throw new Error(`${source.name} has no 'backup' setting. Pass the topology that took the backups.`);
  return { ...backups, ...(await select()), allowFunctions: allowFunctions || undefined };
}

export function restorePropText(source: string, name: string, restore: object): string {
  return [
    `${source} has no topology file, so nothing was written. Add a second RedisSentinel with the props of ${source}, without`,
    'migrateFrom, migrateTo and standbyOf, and with these:',
    '',
    `name: ${JSON.stringify(name)},`,
    `restore: ${JSON.stringify(restore, undefined, 2)},`,
    '',
    `Secrets are named after the topology by default. To use those that you created for ${source}, set their names in`,
    `auth and backup.config. Generated Secrets and the ServiceAccount of ${source} are deleted when you uninstall it.`,
  ].join('\n');
}

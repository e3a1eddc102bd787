import { basename, extname } from 'node:path';
import { type Document, parseDocument } from 'yaml';
import type { BackupOptions } from '../../constructs/topology/props/backup.js';
import type { RestoreSelector } from '../../contract/backups/selection.js';
import { type Names, objectNames, topologyOfService } from '../../contract/names.js';
import { parseTopology, standaloneText } from '../../topology-file/load.js';
import { fileOf, writeNew } from '../init/run.js';
import { isName, pathOf } from '../shared/charts.js';
import { type KubectlProps, withTargetFlags } from '../shared/kubectl.js';
import { readSummary, runningObjects, type Target } from '../shared/target.js';

export interface CopyOptions {
  /** The topology that took the backups, as a name or a file path. */
  readonly source: string;
  /** The new topology, as a name or a file path. */
  readonly output: string;
  readonly allowFunctions: boolean;
  /** Whether to overwrite the new topology file if it already exists. */
  readonly force: boolean;
  /** The context and namespace for the commands in the notes. */
  readonly kubectl?: KubectlProps;
}

/** Resolves a topology name or a path to the path of a topology file. The file may not exist. */
export function sourceFileOf(operand: string): string {
  const found = pathOf(operand);
  return isName(found) ? fileOf(found) : found;
}

/**
 * Writes a copy of the topology file `options.source`. The new topology restores a backup of the source topology, and
 * uses no object that is deleted when the source is uninstalled.
 * @param select returns the backup or time to restore. It is called only after `options` has been validated.
 * @throws Error if the source has no `backup` setting, the new name is not usable, or the output file exists
 */
export async function writeCopy(options: CopyOptions, select: () => Promise<RestoreSelector>) {
  const source = sourceFileOf(options.source);
  // Merge the files from `extends` into the copy, because the keys that are edited below may be set in those files.
  const original = standaloneText(source);
  const { name: oldName, props } = parseTopology(source, original);
  const { backup } = props;
  if (!backup) throw new Error(`${source} has no 'backup' setting. Pass the topology that took the backups.`);
  const file = fileOf(options.output);
  const name = basename(file, extname(file));
  checkCopyName(name, oldName);
  const document = parseDocument(original);
  for (const key of ['migrateFrom', 'migrateTo', 'standbyOf']) document.delete(key);
  if (document.has('name')) document.set('name', name);
  const [old, copy] = [objectNames(oldName), objectNames(name)];
  shareSecrets(document, old, backup);
  const restore = {
    from: `${backup.to.replace(/\/+$/, '')}/${oldName}`,
    config: document.getIn(['backup', 'config']),
    claim: backup.claim,
    ...(await select()),
    allowFunctions: options.allowFunctions || undefined,
  };
  document.set('restore', document.createNode(restore));
  const text = document.toString({ lineWidth: 0 });
  parseTopology(file, text);
  writeNew(file, text, options.force);
  return { file, name, text, notes: [...notesOn(document, old, copy, options.kubectl ?? {})] };
}

/**
 * Checks the name of a new topology that is restored from a backup of the topology `oldName`.
 * @throws Error if the objects of the two topologies would have the same names
 */
export function checkCopyName(name: string, oldName: string): void {
  if (name === oldName) throw new Error(`To restore ${oldName} under its own name, leave out --output.`);
  if (topologyOfService(name) === oldName) {
    throw new Error(`${name} is the name of a pod or Service of ${oldName}. Use a name such as ${oldName}-restored.`);
  }
}

/**
 * Edits the new topology's file so that it uses the Secrets that the user has created for the old topology. Their names
 * must be set explicitly, because the defaults depend on the topology's name.
 */
function shareSecrets(document: Document, old: Names, backup: BackupOptions): void {
  if (backup.config === undefined && backup.claim === undefined) document.setIn(['backup', 'config'], old.backup);
  const hasOwnSecret = ['generated', 'externalSecret', 'literal'].some((key) => document.hasIn(['auth', key]));
  if (document.get('auth') === 'none' || hasOwnSecret || document.hasIn(['auth', 'secret', 'name'])) return;
  document.setIn(['auth', 'secret', 'name'], old.secret);
}

/** Yields the manual steps for the objects that the new topology creates for itself, instead of sharing them. */
function* notesOn(document: Document, old: Names, copy: Names, kubectl: KubectlProps): Generator<string> {
  if (document.hasIn(['backup', 'serviceAccount', 'annotations']))
    yield `Give the ServiceAccount ${copy.backup} the same access to the bucket as ${old.backup}.`;
  if (!document.hasIn(['auth', 'generated'])) return;
  const read = withTargetFlags(kubectl, `kubectl get secret ${old.secret} -o jsonpath='{.data.password}'`);
  const create = withTargetFlags(
    kubectl,
    `kubectl create secret generic ${copy.secret} --from-file=password=/dev/stdin`,
  );
  yield `${copy.topology} generates its own password. To keep that of ${old.topology}, first run:`;
  yield `  ${read} | base64 -d | ${create}`;
}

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

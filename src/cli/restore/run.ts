import { existsSync } from 'node:fs';
import { basename, extname, parse } from 'node:path';
import { type Document, parseDocument } from 'yaml';
import type { BackupOptions } from '../../constructs/topology/props/backup.js';
import { isUtcSecond, type RestoreSelector } from '../../contract/backups/selection.js';
import { type Names, OWNER_KEY, objectNames, topologyOfService } from '../../contract/names.js';
import { describeReplacement } from '../../contract/replacement.js';
import { parseTopology, standaloneText } from '../../topology-file/load.js';
import type { restoreCommand } from '../commands/recovery.js';
import { fileOf, writeNew } from '../init/run.js';
import { BackupJobs } from '../shared/backup-jobs.js';
import { isName, pathOf } from '../shared/charts.js';
import { EXIT, interruptible, type OptionsOf, PROGRAM, UsageError } from '../shared/command.js';
import { asInvoked, Kubectl, type KubectlProps, withTargetFlags } from '../shared/kubectl.js';
import { readSummary, runningObjects, type Target, targetOf } from '../shared/target.js';
import { printResult, withProgress } from '../shared/terminal.js';
import { runningId } from '../status/agents.js';
import { observeMembers } from '../status/observe.js';
import { type InPlaceResult, restoreInPlace } from './in-place.js';
import { pinSelector } from './pin-selector.js';

const SELECTOR_OPTIONS = {
  incarnation: '--incarnation',
  backup: '--backup',
  time: '--time',
  beforeFlush: '--before-flush',
} as const;
/** The flags that a preview repeats in the command that it suggests. */
const REPEATED_FLAGS = {
  skipTest: '--skip-test',
  skipBackup: '--skip-backup',
  skipDump: '--skip-dump',
  allowFunctions: '--allow-functions',
} as const;

type RestoreCommandOptions = OptionsOf<typeof restoreCommand>;

export function run(operand: string, options: RestoreCommandOptions): Promise<number> {
  return interruptible((signal) => runRestore(operand, options, signal));
}

async function runRestore(operand: string, options: RestoreCommandOptions, signal: AbortSignal): Promise<number> {
  const { json, output, timeout, allowFunctions = false, force = false } = options;
  const selector = selectorOf(options);
  const target = targetOf(operand, options);
  const kubectl = new Kubectl({ ...target.kubectl, timeout });
  const withJobs = <T>(work: (jobs: BackupJobs) => Promise<T>) =>
    withProgress(json, (report) => work(new BackupJobs(target.name, kubectl, signal, report)));
  const select = () => withJobs((jobs) => pinForCopy(jobs, selector));
  if (output !== undefined && (target.serverSet || !existsSync(sourceFileOf(operand)))) {
    const { name } = parse(output);
    checkCopyName(name, target.name);
    const restore = await restoreProp(target, allowFunctions, select);
    printResult(json, { name, restore }, restorePropText(target.name, name, restore));
    return EXIT.ok;
  }
  if (output !== undefined) {
    const copy = { source: operand, output, allowFunctions, force, kubectl: target.kubectl };
    const written = await writeCopy(copy, select);
    const apply = withTargetFlags(target.kubectl, 'kubectl apply -f -');
    const next = `Next: ${asInvoked(`${PROGRAM} synth ${written.file}`)} --stdout | ${apply}`;
    printResult(json, written, [`Wrote ${written.file}.`, ...written.notes, next].join('\n'));
    return EXIT.ok;
  }
  const result = await withJobs((jobs) => restoreInPlace(jobs, { ...options, selector }));
  printResult(json, result, resultText(result, target, options));
  return result.outcome === 'restored' ? EXIT.ok : EXIT.failed;
}

function selectorOf(options: RestoreCommandOptions): RestoreSelector {
  const given = flagsOf(SELECTOR_OPTIONS, options);
  const [first, second] = given.filter(({ field }) => field !== 'incarnation');
  if (second)
    throw new UsageError(`${first?.flag} and ${second.flag} both choose the point to restore. Give only one of them.`);
  if (first && first.field !== 'backup' && !isUtcSecond(first.value)) {
    throw new UsageError(`${first.flag} must be a UTC timestamp in whole seconds, such as 2026-12-22T14:03:07Z.`);
  }
  return Object.fromEntries(given.map(({ field, value }) => [field, value]));
}

/** Returns the fields of `flags` that are set in `values`, each with its command-line flag and its value. */
function flagsOf<Field extends string>(flags: Record<Field, string>, values: { [_ in NoInfer<Field>]?: unknown }) {
  const fields = (Object.keys(flags) as Field[]).filter((field) => values[field] !== undefined);
  return fields.map((field) => ({ field, flag: flags[field], value: String(values[field]) }));
}

/**
 * Resolves the restore point for a new topology (`restore --output`). If the user passed `--incarnation`, `selector` is
 * returned unchecked. The command then needs no access to the cluster, which may have been lost.
 */
async function pinForCopy(jobs: BackupJobs, selector: RestoreSelector): Promise<RestoreSelector> {
  if (selector.incarnation !== undefined) return selector;
  const { pods } = await observeMembers(jobs.names.topology, jobs.kubectl, jobs.signal);
  const choice = pinSelector(await jobs.catalog(), selector, runningId(pods));
  jobs.report(`The new topology will restore ${choice.description}.`);
  return choice.selector;
}

function resultText(result: InPlaceResult, { name, kubectl }: Target, options: RestoreCommandOptions): string {
  if (result.outcome === 'restored') {
    const { message, previousData, running } = result;
    const back = `Its last backup is ${previousData}. To go back, restore with --incarnation ${running.id}.`;
    return [message, previousData && `The old data set stays in the bucket. ${back}`, running.siteEffect]
      .filter(Boolean)
      .join('\n');
  }
  const pinned = flagsOf(SELECTOR_OPTIONS, result.selector).flatMap(({ flag, value }) => [flag, value]);
  const switches = flagsOf(REPEATED_FLAGS, options).map(({ flag }) => flag);
  const command = [PROGRAM, 'restore', name, ...pinned, ...switches, '--replace', result.running.id].join(' ');
  return [
    `This would restore ${result.description}.`,
    describeReplacement({ kept: result.data, destroyed: result.running.data }),
    `${result.running.siteEffect ?? ''} Nothing has been changed yet.`.trim(),
    'To go ahead, run:',
    `  ${asInvoked(withTargetFlags(kubectl, command))}`,
  ].join('\n');
}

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
function sourceFileOf(operand: string): string {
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
function checkCopyName(name: string, oldName: string): void {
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
    `kubectl create secret generic ${copy.secret} --from-literal=${OWNER_KEY}=${copy.topology} --from-file=password=/dev/stdin`,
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
async function restoreProp(source: Target, allowFunctions: boolean, select: () => Promise<RestoreSelector>) {
  const { backups } = readSummary(source.serverSet ?? (await runningObjects(source)).serverSet);
  if (!backups) throw new Error(`${source.name} has no 'backup' setting. Pass the topology that took the backups.`);
  return { ...backups, ...(await select()), allowFunctions: allowFunctions || undefined };
}

function restorePropText(source: string, name: string, restore: object): string {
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

import { existsSync } from 'node:fs';
import { parse } from 'node:path';
import { isUtcSecond, type RestoreSelector } from '../../contract/backups/selection.js';
import { describeReplacement } from '../../contract/replacement.js';
import type { restoreCommand } from '../commands/recovery.js';
import { runningId } from '../shared/agents.js';
import { BackupJobs } from '../shared/backup-jobs.js';
import { EXIT, type OptionsOf, PROGRAM, UsageError } from '../shared/command.js';
import { interruptible } from '../shared/interrupt.js';
import { asInvoked, Kubectl, withTargetFlags } from '../shared/kubectl.js';
import { type Target, targetOf } from '../shared/target.js';
import { printResult, withProgress } from '../shared/terminal.js';
import { observeMembers } from '../status/observe.js';
import { checkCopyName, restoreProp, restorePropText, sourceFileOf, writeCopy } from './copy.js';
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
    const { message, previousData } = result;
    const backup = previousData && `The replaced data is in the backup ${previousData}.`;
    return [message, backup, result.running.siteEffect].filter(Boolean).join('\n');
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

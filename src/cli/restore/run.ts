import { existsSync } from 'node:fs';
import { parse } from 'node:path';
import { isUtcSecond, type RestoreSelector } from '../../contract/backups/selection.js';
import { describeReplacement } from '../../contract/replacement.js';
import { runningId } from '../backups/incarnation.js';
import { BackupJobs } from '../shared/backup-jobs.js';
import { type Call, PROGRAM, UsageError } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { Kubectl } from '../shared/kubectl.js';
import { print, printJson } from '../shared/print.js';
import { withProgress } from '../shared/progress.js';
import { asInvoked, withTargetFlags } from '../shared/suggested.js';
import { type Target, targetOf } from '../shared/target.js';
import { parseTimeout } from '../shared/timeout.js';
import { observeMembers } from '../status/observe.js';
import { checkCopyName, sourceFileOf, writeCopy } from './copy.js';
import { restoreProp, restorePropText } from './copy-props.js';
import { type InPlaceResult, restoreInPlace } from './in-place.js';
import { pinSelector } from './pin-selector.js';

const SELECTOR_OPTIONS = {
  incarnation: '--incarnation',
  backup: '--backup',
  time: '--time',
  beforeFlush: '--before-flush',
} as const;
const IN_PLACE_SWITCHES = ['--skip-test', '--skip-backup', '--skip-dump'] as const;

export async function runRestore(call: Call, signal: AbortSignal): Promise<number> {
  const { json, value, has } = call;
  const [operand = ''] = call.operands;
  const selector = selectorOf(call);
  const target = targetOf(operand, value('--namespace'), value('--context'));
  const kubectl = new Kubectl({ ...target.kubectl, timeout: parseTimeout(value('--timeout')) });
  const withJobs = <T>(work: (jobs: BackupJobs) => Promise<T>) =>
    withProgress(json, (report) => work(new BackupJobs(target.name, kubectl, signal, report)));
  const allowFunctions = has('--allow-functions');
  const output = value('--output');
  const select = () => withJobs((jobs) => pinForCopy(jobs, selector));
  if (output !== undefined && (target.serverSet || !existsSync(sourceFileOf(operand)))) {
    const { name } = parse(output);
    checkCopyName(name, target.name);
    const restore = await restoreProp(target, allowFunctions, select);
    if (json) printJson({ name, restore });
    else print(restorePropText(target.name, name, restore));
    return EXIT.ok;
  }
  if (output !== undefined) {
    const options = { source: operand, output, allowFunctions, force: has('--force'), kubectl: target.kubectl };
    const written = await writeCopy(options, select);
    const apply = withTargetFlags(target.kubectl, 'kubectl apply -f -');
    const next = `Next: ${asInvoked(`${PROGRAM} synth ${written.file}`)} --stdout | ${apply}`;
    if (json) printJson(written);
    else print([`Wrote ${written.file}.`, ...written.notes, next].join('\n'));
    return EXIT.ok;
  }
  const skips = { skipTest: has('--skip-test'), skipBackup: has('--skip-backup'), skipDump: has('--skip-dump') };
  const result = await withJobs((jobs) =>
    restoreInPlace(jobs, { selector, replace: value('--replace'), allowFunctions, ...skips }),
  );
  if (json) printJson(result);
  else print(resultText(result, target, call));
  return result.outcome === 'restored' ? EXIT.ok : EXIT.failed;
}

function selectorOf({ value, has }: Call): RestoreSelector {
  const operand = Object.entries(SELECTOR_OPTIONS).filter(([, option]) => value(option) !== undefined);
  const [first, second] = operand.map(([, option]) => option).filter((option) => option !== '--incarnation');
  if (second) throw new UsageError(`${first} and ${second} both choose the point to restore. Give only one of them.`);
  if (first && first !== '--backup' && !isUtcSecond(value(first) ?? '')) {
    throw new UsageError(`${first} must be a UTC timestamp in whole seconds, such as 2026-12-22T14:03:07Z.`);
  }
  if (value('--incarnation') === '') throw new UsageError("--incarnation must be an ID, as listed by 'backups'.");
  const inPlace = value('--replace') === undefined ? IN_PLACE_SWITCHES.find(has) : '--replace';
  if (inPlace && value('--output') !== undefined) throw new UsageError(`${inPlace} cannot be used with --output.`);
  return Object.fromEntries(operand.map(([field, option]) => [field, value(option)]));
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

function resultText(result: InPlaceResult, { name, kubectl }: Target, { has }: Call): string {
  if (result.outcome === 'restored') {
    const { message, previousData } = result;
    const backup = previousData && `The replaced data is in the backup ${previousData}.`;
    return [message, backup, result.running.siteEffect].filter(Boolean).join('\n');
  }
  const pinned = Object.entries(SELECTOR_OPTIONS).flatMap(([field, option]) => {
    const pin = result.selector[field as keyof typeof SELECTOR_OPTIONS];
    return pin === undefined ? [] : [option, pin];
  });
  const switches = [...IN_PLACE_SWITCHES, '--allow-functions' as const].filter(has);
  const command = [PROGRAM, 'restore', name, ...pinned, ...switches, '--replace', result.running.id].join(' ');
  return [
    `This would restore ${result.description}.`,
    describeReplacement({ kept: result.data, destroyed: result.running.data }),
    `${result.running.siteEffect ?? ''} Nothing has been changed yet.`.trim(),
    'To go ahead, run:',
    `  ${asInvoked(withTargetFlags(kubectl, command))}`,
  ].join('\n');
}

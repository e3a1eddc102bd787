import type { BackupEvent } from '../../contract/backup.js';
import { COMPONENT } from '../../contract/labels.js';
import { checkVersion, parseLogLine } from '../../contract/log.js';
import { MOVER_STATUS_VERSION, type MoverCommand, type MoverEvent } from '../../contract/mover.js';
import { MOVER_PROGRAM } from '../../contract/paths.js';
import { movedTo } from '../../contract/writer.js';
import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import { newestFirst, type Pod } from '../shared/kubernetes.js';
import type { Evaluation, Finding } from './evaluation.js';
import type { ObservedTransfer } from './observation.js';
import { isReceiving } from './receiving.js';

type Query = (...command: string[]) => Promise<{ readonly isReply: boolean; readonly line: string }>;

const STATUS: MoverCommand = { command: 'status' };

/**
 * Reads the progress of an unfinished restore Job or, if there is none, of the migration pod (the mover). Returns
 * undefined if there is neither.
 */
export async function observeTransfer(
  items: readonly Pod[],
  kubectl: Kubectl,
  options: RunOptions,
): Promise<ObservedTransfer | undefined> {
  const query: Query = async (...command) => {
    const { code, stdout, stderr } = await kubectl.attempt(command, options);
    if (code === 0) return { isReply: true, line: stdout.split('\n')[0] ?? '' };
    return { isReply: false, line: stderr.trim().split('\n').at(-1) || 'no reply' };
  };
  const pods = newestFirst(items);
  const restore = pods.find(({ spec }) => spec.containers?.some(({ command }) => command?.includes('restore')));
  if (restore && restore.status?.phase !== 'Succeeded') return queryRestore(restore, query);
  const mover = pods.find(({ metadata }) => metadata.labels?.[COMPONENT] === 'mover');
  return mover && queryMover(mover.metadata.name, query);
}

/**
 * Reports a stalled migration or restore. That is only a warning while the topology accepts writes. Otherwise, it is
 * possible that no side does.
 */
export function* transferFindings(
  seen: ObservedTransfer | undefined,
  incarnation: Evaluation['incarnation'],
  hasBridge: boolean,
): Generator<Finding> {
  const writer = incarnation?.writer;
  if (!seen && !hasBridge && movedTo(writer)) {
    yield {
      kind: 'error',
      message: `the topology is read-only, because a cutover has moved its writes to ${movedTo(writer)}`,
      fix: 'Uninstall the topology, or see docs/migration.md#make-the-topology-writable-again',
    };
  } else if (writer?.isPending && seen?.phase === 'waiting') {
    yield {
      kind: 'error',
      message: `a cutover was interrupted, so both sides may be read-only: ${seen.text}`,
      fix: `The mover completes or undoes the cutover once it reaches both sides. Run kubectl logs ${seen.pod}`,
    };
  } else if (seen?.phase === 'moved' && isReceiving(incarnation) && !writer?.term) {
    yield { kind: 'degraded', message: 'the topology is read-only, but has no record of a cutover', fix: seen.text };
  } else if (seen?.phase === 'no-writer') {
    yield { kind: 'error', message: 'no side of the migration accepts writes', fix: seen.text };
  } else if (seen?.phase === 'waiting') {
    yield {
      kind: isReceiving(incarnation) ? 'degraded' : 'warning',
      message: `data is not being copied: ${seen.text}`,
      fix: `The pod keeps retrying. For earlier errors, run kubectl logs ${seen.pod}`,
    };
  }
}

async function queryMover(pod: string, query: Query): Promise<ObservedTransfer> {
  const { line } = await query('exec', pod, '-c', 'mover', '--', 'node', MOVER_PROGRAM, JSON.stringify(STATUS));
  const event = parseLogLine<MoverEvent>(line);
  if (event?.event === 'status') return { ...checkVersion(event.status, MOVER_STATUS_VERSION), pod, isMover: true };
  return { pod, isMover: true, phase: 'waiting', text: line };
}

/** Reads the progress of a restore from the last event in its pod's log, because a Job has no status endpoint. */
async function queryRestore({ metadata: { name: pod }, status }: Pod, query: Query): Promise<ObservedTransfer> {
  const { isReply, line } = await query('logs', pod, '-c', 'backup', '--tail=1');
  const last = parseLogLine<BackupEvent>(line);
  const message = last?.message ?? line;
  const isStalled = !isReply || status?.phase === 'Failed' || last?.event === 'waiting';
  const text = `the backup is not restored yet, so clients cannot write${message === '' ? '' : `; last message: ${message}`}`;
  return { pod, phase: isStalled ? 'waiting' : 'copying', text };
}

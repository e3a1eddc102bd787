import { setTimeout as sleep } from 'node:timers/promises';
import { alignColumns } from '../../contract/table.js';
import type { statusCommand } from '../commands/operations.js';
import { inParallel } from '../shared/collections.js';
import { EXIT, interruptible, type OptionsOf, UsageError } from '../shared/command.js';
import { allTargets, type Target, targetOf } from '../shared/target.js';
import { CLEAR, onTerminal, print, printable, printBytes, printJson, printResult } from '../shared/terminal.js';
import { evaluate } from './evaluate.js';
import { type Evaluation, LONGER_TIMEOUT, type StatusVerdict } from './evaluation.js';
import { observe } from './observe.js';
import { evaluationText } from './table.js';

export function run(operand: string | undefined, options: OptionsOf<typeof statusCommand>): Promise<number> {
  const { json = false, timeout, watch, namespace, context } = options;
  if (options.allNamespaces) {
    if (operand !== undefined || watch || namespace !== undefined) {
      throw new UsageError(
        '-A cannot be used with a name, --namespace or --watch. It prints a single list of all topologies.',
      );
    }
    return interruptible((signal) => showAll(context, { json, signal, timeout }));
  }
  if (operand === undefined) throw new UsageError("status needs a topology's file or name, or -A for all topologies.");
  const show = watch ? watchStatus : showStatus;
  return interruptible((signal) => show(targetOf(operand, options), { json, signal, timeout }));
}

export interface ShowOptions {
  readonly json: boolean;
  readonly signal: AbortSignal;
  /** The timeout of each request, in ms. */
  readonly timeout?: number;
}

const EXIT_CODES: Readonly<Record<StatusVerdict, number>> = {
  healthy: EXIT.ok,
  degraded: EXIT.failed,
  unhealthy: EXIT.failed,
  unknown: EXIT.unknown,
};
const WATCH_INTERVAL_MS = 2000;

async function showStatus(target: Target, { json, ...options }: ShowOptions): Promise<number> {
  const evaluation = evaluate(await observe(target, options));
  printResult(json, evaluation, evaluationText(evaluation));
  return EXIT_CODES[evaluation.verdict];
}

/**
 * Polls the status until interrupted. On a terminal, the screen is redrawn each time. Without a terminal, the status is
 * printed only when it changes.
 */
async function watchStatus(target: Target, { json, ...options }: ShowOptions): Promise<never> {
  const { signal } = options;
  const live = onTerminal() && !json;
  let before: string | undefined;
  for (;;) {
    const shown = await observe(target, options).then(evaluate, (error: Error) => error);
    signal.throwIfAborted();
    const text = textOf(shown, json);
    const changed = changeKey(shown) !== before;
    before = changeKey(shown);
    if (live) printBytes(Buffer.from(`${CLEAR}${new Date().toLocaleTimeString('sv')}  ${printable(text)}\n`));
    else if (changed) print(json ? text : `${new Date().toISOString()} ${text}\n`);
    await sleep(WATCH_INTERVAL_MS, undefined, { signal });
  }
}

function textOf(shown: Evaluation | Error, json: boolean): string {
  const failed = shown instanceof Error;
  if (json) return JSON.stringify(failed ? { verdict: 'unknown', error: { message: shown.message } } : shown);
  return failed ? `error: ${shown.message}` : evaluationText(shown);
}

/** Returns a string that changes when the status does. It omits values that change constantly, such as offsets. */
function changeKey(shown: Evaluation | Error): string {
  if (shown instanceof Error) return shown.message;
  const { verdict, servers, sentinels, waiting, passwords, transferPhase, incarnation } = shown;
  return JSON.stringify([
    verdict,
    servers.map(({ pod, role, link, priority, node }) => [pod, role, link, priority, node]),
    sentinels,
    waiting.map((wait) => [wait.pod, wait.process, wait.reason]),
    passwords,
    transferPhase,
    // Of the disaster recovery status, compare only `state`, because the full record changes every 10 s.
    { ...incarnation, site: shown.site?.state },
    shown.findings.map(({ kind, fix }) => [kind, fix]),
  ]);
}

/** How many topologies `status -A` checks in parallel. Kept low, because each check runs several kubectl processes. */
const CONCURRENT_TOPOLOGIES = 4;

type Row = { readonly namespace: string } & Pick<
  Evaluation,
  'topology' | 'libraryVersion' | 'verdict' | 'master' | 'servers' | 'findings'
>;

/**
 * Prints one status line for each topology in the cluster. Each topology gets the same checks as in `status NAME`.
 * @returns 1 if any topology is unhealthy or degraded, otherwise 2 if any is unknown, otherwise 0
 */
async function showAll(context: string | undefined, { json, ...options }: ShowOptions): Promise<number> {
  const targets = await allTargets(context, options);
  const rows = await inParallel(targets, CONCURRENT_TOPOLOGIES, async (target): Promise<Row> => {
    const { name, namespace } = target;
    const evaluation = await observe(target, options).then(evaluate, unknown(name));
    options.signal.throwIfAborted();
    return { namespace, ...evaluation };
  });
  if (json) printJson({ topologies: rows });
  else if (rows.length === 0) print('There is no topology in this cluster.');
  else print(alignColumns([HEADERS, ...rows.map(cellsOf)]).join('\n'));
  const codes = rows.map(({ verdict }) => EXIT_CODES[verdict]);
  return [EXIT.failed, EXIT.unknown].find((code) => codes.includes(code)) ?? EXIT.ok;
}

function unknown(topology: string) {
  return ({ message }: Error): Omit<Row, 'namespace'> => ({
    topology,
    verdict: 'unknown',
    servers: [],
    findings: [{ kind: 'unknown', message, fix: LONGER_TIMEOUT }],
  });
}

const HEADERS = ['NAMESPACE', 'NAME', 'STATUS', 'MASTER', 'SERVERS', 'LIBRARY', 'CAUSE'];

function cellsOf({ namespace, topology, libraryVersion, verdict, master, servers, findings }: Row): string[] {
  const up = servers.filter(({ role, link }) => role === 'master' || link === 'up').length;
  const [cause = '-'] = findings.find(({ kind }) => kind !== 'warning')?.message.split('\n') ?? [];
  const count = servers.length > 0 ? `${up}/${servers.length}` : '-';
  return [namespace, topology, verdict, master ?? '-', count, libraryVersion ?? '-', cause];
}

import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT } from '../shared/exit-codes.js';
import { Kubectl } from '../shared/kubectl.js';
import { print, printBytes, printResult } from '../shared/print.js';
import type { Target } from '../shared/target.js';
import { CLEAR, onTerminal, printable } from '../shared/terminal.js';
import { evaluate } from './evaluate.js';
import type { Evaluation, StatusVerdict } from './evaluation.js';
import { observe } from './observe.js';
import { evaluationText } from './table.js';

export interface ShowOptions {
  readonly json: boolean;
  readonly signal: AbortSignal;
  /** The timeout of each request, in ms. */
  readonly timeout?: number;
}

export const EXIT_CODES: Readonly<Record<StatusVerdict, number>> = {
  healthy: EXIT.ok,
  degraded: EXIT.failed,
  unhealthy: EXIT.failed,
  unknown: EXIT.unknown,
};
const WATCH_INTERVAL_MS = 2000;

export async function showStatus(target: Target, { json, ...options }: ShowOptions): Promise<number> {
  const evaluation = evaluate(await observe(target, new Kubectl(target.kubectl), options));
  printResult(json, evaluation, evaluationText(evaluation));
  return EXIT_CODES[evaluation.verdict];
}

/**
 * Polls the status until interrupted. On a terminal, the screen is redrawn each time. Without a terminal, the status is
 * printed only when it changes.
 */
export async function watchStatus(target: Target, { json, ...options }: ShowOptions): Promise<never> {
  const kubectl = new Kubectl(target.kubectl);
  const { signal } = options;
  const live = onTerminal() && !json;
  let before: string | undefined;
  for (;;) {
    const shown = await observe(target, kubectl, options).then(evaluate, (error: Error) => error);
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
    servers.map(({ pod, role, link, priority, fenced, node }) => [pod, role, link, priority, fenced, node]),
    sentinels,
    waiting.map((wait) => [wait.pod, wait.process, wait.reason]),
    passwords,
    transferPhase,
    // Of the disaster recovery status, compare only `state`, because the full record changes every 10 s.
    { ...incarnation, site: shown.site?.state },
    shown.findings.map(({ kind, fix }) => [kind, fix]),
  ]);
}

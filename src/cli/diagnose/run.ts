import { existsSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { KeyScan } from '../../contract/evidence.js';
import { alignColumns } from '../../contract/table.js';
import { bytesText, percentText } from '../../contract/workload.js';
import type { diagnoseCommand } from '../commands/operations.js';
import { EXIT, interruptible, type OptionsOf, UsageError } from '../shared/command.js';
import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import { type Target, targetOf } from '../shared/target.js';
import { colored, print, printError, printJson } from '../shared/terminal.js';
import { evaluate } from '../status/evaluate.js';
import { observe } from '../status/observe.js';
import { findingLines, workloadTable } from '../status/table.js';
import { type Cause, causesOf } from './causes.js';
import { withKeyLabels, withoutRefusedKeys } from './key-names.js';
import { measure, podReports } from './measure.js';

type DiagnoseOptions = OptionsOf<typeof diagnoseCommand>;

/** The default timeout is longer than that of `status`, because a busy node is a common reason to run `diagnose`. */
const DEFAULT_TIMEOUT_MS = 15_000;
export const DEFAULT_SCAN_MS = 5000;
const MAX_NAMED_HOSTS = 5;
const IP_ADDRESS = /(?<= (?:at|from) )(\d+(\.\d+){3}|[\da-f]*(:[\da-f]*){2,7})/g;

export function run(operand: string, options: DiagnoseOptions): Promise<number> {
  return interruptible((signal) => diagnose(targetOf(operand, options), options, signal));
}

async function diagnose(target: Target, options: DiagnoseOptions, signal: AbortSignal): Promise<number> {
  const { json, timeout = DEFAULT_TIMEOUT_MS, scan: scanMs = DEFAULT_SCAN_MS, bundle } = options;
  if (bundle !== undefined && (existsSync(bundle) || !existsSync(dirname(bundle)))) {
    throw new UsageError(`--bundle must name a new file in an existing folder, got '${bundle}'.`);
  }
  const { kubectl } = target;
  const requests = { signal, timeout };
  const observation = await observe(target, requests);
  const status = evaluate(observation);
  const measured = await measure(observation, status, kubectl, { ...requests, scanMs });
  const findings = await withPodNames(causesOf(status, measured), kubectl, requests);
  const { pod: scanned, scan } = measured.find((pod) => pod.scan) ?? {};
  const has = (...kinds: Cause['kind'][]) => findings.some(({ kind }) => kinds.includes(kind));
  const verdict = has('error', 'degraded')
    ? 'failed'
    : has('unknown') || status.verdict === 'unknown'
      ? 'unknown'
      : 'ok';
  const report = { topology: target.name, verdict, master: status.master, findings, servers: status.servers, scan };
  signal.throwIfAborted();
  if (json) printJson(report);
  else {
    const lines = [
      `${colored('bold', target.name)}: ${verdict === 'ok' && findings.length > 0 ? 'only warnings' : HEADLINES[verdict]}`,
      ...findings.flatMap((finding) => findingLines(finding, finding.evidence)),
      ...workloadTable(status.servers),
      '',
      ...(scan
        ? scanLines(scan, `${scanned}`)
        : ['No keys were scanned, because that needs a replica that is in sync.']),
    ];
    print(lines.join('\n'));
  }
  if (bundle !== undefined) {
    const pods = await podReports(observation, kubectl, requests);
    const [redactedStatus, labeled] = [evaluate(withoutRefusedKeys(observation)), withKeyLabels(measured)];
    const content = {
      createdAt: new Date().toISOString(),
      ...report,
      findings: await withPodNames(causesOf(redactedStatus, labeled), kubectl, requests),
      scan: labeled.find((pod) => pod.scan)?.scan,
      status: redactedStatus,
      measured: labeled,
      pods,
    };
    signal.throwIfAborted();
    writeFileSync(bundle, `${JSON.stringify(content, undefined, 2)}\n`, { flag: 'wx', mode: 0o600 });
    printError(`Wrote ${bundle}. It has IP addresses, but no key names, passwords or stored values.`);
  }
  return EXIT[verdict];
}

const HEADLINES = {
  ok: 'no problem found',
  failed: 'problems found, the most likely cause first',
  unknown: 'the diagnosis is incomplete',
};

function scanLines({ measured, total, isComplete, bytes, patterns, largest }: KeyScan, pod: string): string[] {
  const coverage = `Measured ${measured} of ${total} keys on ${pod}.${isComplete ? '' : ' To measure more, use --scan.'}`;
  if (measured === 0) return [coverage];
  const byPattern = patterns.map((one) => [
    one.name,
    String(one.keys),
    bytesText(one.bytes),
    percentText(one.bytes / bytes),
  ]);
  return [
    coverage,
    '',
    ...alignColumns([['PATTERN', 'KEYS', 'MEMORY', 'SHARE'], ...byPattern]),
    '',
    ...alignColumns([
      ['LARGEST KEYS', 'DB', 'MEMORY'],
      ...largest.map(({ name, db, bytes }) => [JSON.stringify(name), String(db), bytesText(bytes)]),
    ]),
  ];
}

/** Adds the name of the pod to each client's IP address, if the user may list that pod. */
async function withPodNames(causes: readonly Cause[], kubectl: Kubectl, options: RunOptions): Promise<Cause[]> {
  const text = causes.flatMap(({ message, evidence }) => [message, ...evidence]).join('\n');
  const lookUp = async (host: string): Promise<[string, string]> => {
    const format = 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {end}';
    const args = [
      'get',
      'pods',
      `--field-selector=status.podIP=${host},status.phase!=Succeeded,status.phase!=Failed`,
      '-o',
      format,
    ];
    const everywhere = await kubectl.attempt([...args, '--all-namespaces'], options);
    const { stdout } = everywhere.code === 0 ? everywhere : await kubectl.attempt(args, options);
    // Pods on the host network share one address.
    return [host, /^[\w./-]+$/.test(stdout.trim()) ? `${host} (pod ${stdout.trim()})` : host];
  };
  const names = new Map(await Promise.all([...new Set(text.match(IP_ADDRESS))].slice(0, MAX_NAMED_HOSTS).map(lookUp)));
  const named = (line: string) => line.replace(IP_ADDRESS, (host) => names.get(host) ?? host);
  return causes.map((cause) => ({ ...cause, message: named(cause.message), evidence: cause.evidence.map(named) }));
}

import { alignColumns } from '../../contract/table.js';
import { memoryText, percentText } from '../../contract/workload.js';
import { asInvoked } from '../shared/kubectl.js';
import { colored } from '../shared/terminal.js';
import type { Evaluation, Finding, PasswordRow, SentinelRow, ServerRow, WorkloadRow } from './evaluation.js';
import { isReceiving } from './transfer.js';

export const VERDICT_COLORS = { healthy: 'green', degraded: 'yellow', unhealthy: 'red', unknown: 'yellow' } as const;

export function evaluationText(evaluation: Evaluation): string {
  const { topology, verdict, certificateExpires, transfer, backups, servers, sentinels, findings } = evaluation;
  const passwords = evaluation.passwords.filter(({ states }) => states.some(({ state }) => state !== 'stable'));
  const label = verdict === 'unknown' ? 'health unknown' : verdict;
  const expiry = certificateExpires && `the certificate expires on ${certificateExpires.slice(0, 10)}`;
  return [
    `${colored('bold', topology)}: ${colored(VERDICT_COLORS[verdict], label)}; ${roleText(evaluation)}`,
    ...[expiry, transfer, evaluation.site?.text, backups].filter((line) => line !== undefined),
    ...table(SERVER_HEADERS, servers.map(serverCells)),
    ...workloadTable(servers),
    ...table(SENTINEL_HEADERS, sentinels.map(sentinelCells)),
    ...table(PASSWORD_HEADERS, passwords.flatMap(passwordCells)),
    ...findings.flatMap((finding) => findingLines(finding)),
  ].join('\n');
}

/** Returns the lines that show a finding, after an empty line. */
export function findingLines({ kind, message, fix, runbook }: Finding, evidence: readonly string[] = []): string[] {
  return [
    '',
    `${colored(kind === 'error' ? 'red' : 'yellow', kind)}  ${message}`,
    ...evidence.map((line) => `  ${line}`),
    `  to fix: ${asInvoked(fix).replaceAll('\n', '\n    ')}`,
    ...(runbook === undefined ? [] : [`  see ${runbook}`]),
  ];
}

const WORKLOAD_HEADERS = ['SERVER', 'MEMORY', 'KEYS', 'CLIENTS', 'COMMANDS/S', 'HIT RATE', 'EVICTIONS/S'];

/** Returns the table of the servers' workloads after an empty line, or no lines if no agent reports a workload. */
export function workloadTable(servers: readonly ServerRow[]): string[] {
  const rows = servers.flatMap(({ pod, workload }) => (workload ? [[pod, ...workloadCells(workload)]] : []));
  return table(WORKLOAD_HEADERS, rows);
}

function table(headers: string[], rows: readonly string[][]): string[] {
  return rows.length > 0 ? ['', ...alignColumns([headers, ...rows])] : [];
}

function workloadCells(workload: WorkloadRow): string[] {
  const { keys, clients, maxClients, commandsPerSecond, hitRate, evictionsPerSecond } = workload;
  return [
    memoryText(workload),
    String(keys),
    `${clients} of ${maxClients}`,
    String(commandsPerSecond ?? '-'),
    hitRate === undefined ? '-' : percentText(hitRate),
    String(evictionsPerSecond ?? '-'),
  ];
}

function roleText({ master, incarnation }: Evaluation): string {
  if (!isReceiving(incarnation)) return master === undefined ? 'no single master found' : `${master} is master`;
  if (incarnation?.writer && incarnation.writer.term > 0) return `${incarnation.writer.role}, read-only`;
  const load = incarnation?.load;
  return `receiving data, read-only (${load ? `${load.source}: ${load.state}` : 'nothing is loaded yet'})`;
}

const SERVER_HEADERS = ['SERVER', 'ROLE', 'LINK', 'OFFSET', 'BEHIND', 'LAG', 'PRIORITY', 'NODE'];

function serverCells({ pod, role, link, offset, behind, lagMs, priority, node }: ServerRow): string[] {
  return [
    pod,
    role,
    link ?? '-',
    offset === undefined ? '-' : String(offset),
    behind === undefined ? '-' : `${behind} B`,
    lagMs === undefined ? '-' : `${Math.round(lagMs / 100) / 10} s`,
    priority === undefined ? '-' : String(priority),
    node ?? '-',
  ];
}

const SENTINEL_HEADERS = ['SENTINEL', 'MASTER', 'EPOCH', 'MASTER STATE'];

function sentinelCells({ pod, master, epoch, flags }: SentinelRow): string[] {
  if (master === undefined) return [pod, 'no reply', '-', '-'];
  return [pod, master, String(epoch), flags.length === 0 ? 'up' : flags.join(', ')];
}

const PASSWORD_HEADERS = ['PASSWORD', 'STATE', 'PODS'];

function passwordCells({ owner, states }: PasswordRow): string[][] {
  return states.map(({ text, pods }) => [owner, text, pods.join(', ')]);
}

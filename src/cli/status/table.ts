import { alignColumns } from '../../contract/table.js';
import { memoryText, percentText } from '../../contract/workload.js';
import { colored } from '../shared/terminal.js';
import type {
  Evaluation,
  Finding,
  PasswordRow,
  SentinelRow,
  ServerRow,
  StatusVerdict,
  WorkloadRow,
} from './evaluation.js';
import { unstablePasswords } from './pod-findings.js';
import { isReceiving } from './transfer.js';

const VERDICT_COLORS = {
  healthy: 'green',
  degraded: 'yellow',
  unhealthy: 'red',
  unknown: 'yellow',
} as const satisfies Record<StatusVerdict, string>;

export function evaluationText(evaluation: Evaluation): string {
  const { topology, verdict, certificateExpires, transfer, backups, servers, sentinels, findings } = evaluation;
  const passwords = unstablePasswords(evaluation.passwords);
  const label = verdict === 'unknown' ? 'health unknown' : verdict;
  const roleSummary = roleText(evaluation);
  return [
    `${colored('bold', topology)}: ${colored(VERDICT_COLORS[verdict], label)}; ${roleSummary}`,
    ...(certificateExpires === undefined ? [] : [`the certificate expires on ${certificateExpires.slice(0, 10)}`]),
    ...(transfer === undefined ? [] : [transfer]),
    ...(evaluation.site ? [evaluation.site.text] : []),
    ...(backups === undefined ? [] : [backups]),
    ...(servers.length > 0 ? ['', ...alignColumns([SERVER_HEADERS, ...servers.map(serverCells)])] : []),
    ...workloadTable(servers),
    ...(sentinels.length > 0 ? ['', ...alignColumns([SENTINEL_HEADERS, ...sentinels.map(sentinelCells)])] : []),
    ...(passwords.length > 0 ? ['', ...alignColumns([PASSWORD_HEADERS, ...passwords.flatMap(passwordCells)])] : []),
    ...findings.flatMap((finding) => findingLines(finding)),
  ].join('\n');
}

/** Returns the lines that show a finding, after an empty line. */
export function findingLines({ kind, message, fix, runbook }: Finding, evidence: readonly string[] = []): string[] {
  return [
    '',
    `${colored(kind === 'error' ? 'red' : 'yellow', kind)}  ${message}`,
    ...evidence.map((line) => `  ${line}`),
    `  to fix: ${fix}`,
    ...(runbook === undefined ? [] : [`  see ${runbook}`]),
  ];
}

const WORKLOAD_HEADERS = ['SERVER', 'MEMORY', 'KEYS', 'CLIENTS', 'COMMANDS/S', 'HIT RATE', 'EVICTIONS/S'];

/** Returns the table of the servers' workloads after an empty line, or no lines if no agent reports a workload. */
export function workloadTable(servers: readonly ServerRow[]): string[] {
  const rows = servers.flatMap(({ pod, workload }) => (workload ? [[pod, ...workloadCells(workload)]] : []));
  return rows.length > 0 ? ['', ...alignColumns([WORKLOAD_HEADERS, ...rows])] : [];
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

function serverCells({ pod, role, link, offset, behind, lagMs, priority, fenced, node }: ServerRow): string[] {
  return [
    pod,
    fenced ? `${role}, fenced` : role,
    link ?? '-',
    offset === undefined ? '-' : String(offset),
    behind === undefined ? '-' : `${behind} B`,
    lagMs === undefined ? '-' : `${lagMs / 1000} s`,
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

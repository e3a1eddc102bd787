import type { Trial } from '../../test/e2e/durability/record.js';
import type { ClientResult } from '../../test/e2e/durability/workload.js';

const MARKED = /<!-- durability -->[\s\S]*?<!-- end -->/;

/**
 * Returns bench/records/durability.md with its tables regenerated.
 * @param record the results of the durability benchmark, with one trial as JSON on each line
 */
export function withDurabilityTables(page: string, record: string): string {
  if (!MARKED.test(page)) throw new Error('The page has no marks <!-- durability --> and <!-- end -->.');
  const trials: Trial[] = record
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line));
  const completed = trials.filter(({ error }) => error === undefined);
  const failed = trials.filter(({ error }) => error !== undefined);
  const loads = trials.map(({ load }) => load);
  const sections = [
    `We ran ${trials.length} trials. The machine's load average was ${Math.min(...loads)} to ${Math.max(...loads)}.`,
    '### Results by client',
    byClient(completed),
    '### Results by fault',
    byFault(completed),
    '### Trials without a result',
    failed.map((trial) => `- ${trial.fault}, ${topologyOf(trial)}: \`${trial.error}\``).join('\n') || 'None.',
  ];
  return page.replace(MARKED, () => `<!-- durability -->\n\n${sections.join('\n\n')}\n\n<!-- end -->`);
}

function byClient(trials: readonly Trial[]): string {
  const lostWith = (profile: string, name: string) =>
    lostOf(clientsOf(trials.filter((trial) => trial.profile === profile)).filter(({ client }) => client === name));
  const names = [...new Set(clientsOf(trials).map(({ client }) => client))];
  const rows = names.map((name) => [name, lostWith('durable', name)]);
  return table(['Client', 'Lost with `durable`'], rows);
}

function byFault(trials: readonly Trial[]): string {
  const keyOf = (trial: Trial) => `${trial.fault} | ${topologyOf(trial)}`;
  const rows = [...new Set(trials.map(keyOf))].sort().map((key) => {
    const group = trials.filter((trial) => keyOf(trial) === key);
    const clients = clientsOf(group).filter(({ client }) => client.includes('redis'));
    const outages = (isOutside: boolean) =>
      outageOf(clients.filter(({ client }) => client.endsWith(' outside') === isOutside));
    const linearizable = `${group.filter((trial) => trial.linearizable === 'yes').length} of ${group.length}`;
    const undecided = group.filter((trial) => trial.linearizable === 'unknown').length;
    return [
      key,
      lostOf(clientsOf(group)),
      undecided > 0 ? `${linearizable}, ${undecided} undecided` : linearizable,
      outages(false),
      outages(true),
    ];
  });
  return table(['Fault', 'Topology', 'Lost', 'Linearizable trials', 'Outage inside (s)', 'Outage outside (s)'], rows);
}

function topologyOf({ profile, engine, tls }: Trial): string {
  return `\`${profile}\`, ${engine === 'valkey' ? 'Valkey' : 'Redis'}${tls ? ', TLS' : ''}`;
}

function clientsOf(trials: readonly Trial[]): ClientResult[] {
  return trials.flatMap(({ clients = [] }) => clients);
}

function lostOf(clients: readonly ClientResult[]): string {
  const total = (field: 'lost' | 'acknowledged') =>
    clients.reduce((sum, client) => sum + client[field], 0).toLocaleString('en');
  return clients.length === 0 ? 'not run' : `${total('lost')} of ${total('acknowledged')}`;
}

/** Formats the median and the maximum of the clients' outages in seconds, such as `0.50 / 1.20`. */
function outageOf(clients: readonly ClientResult[]): string {
  const sorted = clients.map(({ outageMs }) => outageMs / 1000).sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const median = ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
  return `${median.toFixed(2)} / ${sorted.at(-1)?.toFixed(2)}`;
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}

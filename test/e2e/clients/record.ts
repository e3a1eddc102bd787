import { markdownTable, median } from '../cluster/support/figures.js';

/** The result of one fault for one client library. Times are in milliseconds. */
export interface ClientOutcome {
  readonly client: string;
  readonly fault: string;
  /** The longest outage of each process that was already running. */
  readonly running: readonly number[];
  /** The longest outage of each process that started during the fault. */
  readonly starting: readonly number[];
  /** The number of processes that had not recovered by the end. */
  readonly lost: number;
}

const seconds = (ms: number) => (ms / 1000).toFixed(1);

/** Formats the median and maximum outage of running processes, and the maximum of starting ones, in seconds. */
function cellOf(outcome: ClientOutcome | undefined): string {
  if (!outcome) return '';
  const { running, starting, lost } = outcome;
  const ran = `${seconds(median(running))} / ${seconds(Math.max(...running))}`;
  const began = starting.length > 0 ? `; ${seconds(Math.max(...starting))}` : '';
  return `${ran}${began}${lost > 0 ? ` (${lost} not back)` : ''}`;
}

/** Returns a Markdown table with a row per client and a column per fault. */
export function clientTable(outcomes: readonly ClientOutcome[]): string {
  const faults = [...new Set(outcomes.map(({ fault }) => fault))];
  const clients = [...new Set(outcomes.map(({ client }) => client))];
  const of = (client: string, fault: string) =>
    cellOf(outcomes.findLast((one) => one.client === client && one.fault === fault));
  return markdownTable(
    ['client', ...faults],
    clients.map((client) => [client, ...faults.map((fault) => of(client, fault))]),
  ).join('\n');
}

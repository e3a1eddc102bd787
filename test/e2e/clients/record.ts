import { markdownTable, median } from '../cluster/support/figures.js';

/** One client and one fault: the longest time without a success of each process, ms. */
export interface ClientOutcome {
  readonly client: string;
  readonly fault: string;
  /** Of those that ran when it came. */
  readonly running: readonly number[];
  /** Of those that began a second after it, from then on. */
  readonly starting: readonly number[];
  /** How many of both had not come back when they were no longer watched. */
  readonly lost: number;
}

const seconds = (ms: number) => (ms / 1000).toFixed(1);

/** Median and worst of the processes, in seconds. */
function cellOf(outcome: ClientOutcome | undefined): string {
  if (!outcome) return '';
  const { running, starting, lost } = outcome;
  const ran = `${seconds(median(running))} / ${seconds(Math.max(...running))}`;
  const began = starting.length > 0 ? `; ${seconds(Math.max(...starting))}` : '';
  return `${ran}${began}${lost > 0 ? ` (${lost} not back)` : ''}`;
}

/** A row for each client, a column for each fault. */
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

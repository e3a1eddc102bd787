interface Field {
  readonly from: number;
  readonly to: number;
  /** The names that a cron field accepts instead of numbers, in order. For example, `jan` stands for month 1. */
  readonly names?: readonly string[];
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const FIELDS: readonly Field[] = [
  { from: 0, to: 59 },
  { from: 0, to: 23 },
  { from: 1, to: 31 },
  { from: 1, to: 12, names: MONTHS },
  // Kubernetes does not accept 7 for Sunday.
  { from: 0, to: 6, names: ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'] },
];

const MACROS: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

const DAY_SECONDS = 24 * 3600;
/** The 28 years after which leap days and weekdays repeat, in days. */
const CALENDAR_CYCLE_DAYS = 28 * 365.25;

/** The schedule of a CronJob, in UTC. It is parsed only to find the time between its runs. */
export class Schedule {
  /** Parses a cron expression. Returns undefined if it is invalid or matches no date. */
  static parse(text: string): Schedule | undefined {
    const fields = ((text.startsWith('@') && MACROS[text]) || text).split(' ');
    const values = FIELDS.map((field, i) => valuesOf(fields[i] ?? '', field));
    if (fields.length !== FIELDS.length || values.some((each) => each.size === 0)) return undefined;
    const gaps = gapsOf(values, /^[*?]/.test(fields[2] ?? '') || /^[*?]/.test(fields[4] ?? ''));
    return gaps && new Schedule(gaps.longest, gaps.mean);
  }

  private constructor(
    /** The longest time between two runs, in seconds. */
    readonly longestGap: number,
    /** The mean time between two runs, in seconds. */
    readonly meanGap: number,
  ) {}

  /**
   * The age, in seconds, at which the last successful run counts as too old. It is the longest time between two runs,
   * plus two hours for retries and for scheduling the pod.
   */
  get overdueAfter(): number {
    return this.longestGap + 2 * 3600;
  }
}

/** Returns the values of a cron field such as `*`, `1,15`, `mon-fri` or `0-30/10`, or an empty set if it is invalid. */
function valuesOf(text: string, { from, to, names = [] }: Field): Set<number> {
  const numberOf = (word: string) => {
    const name = names.indexOf(word.toLowerCase());
    return name >= 0 ? name + from : /^\d+$/.test(word) ? Number(word) : Number.NaN;
  };
  const values = new Set<number>();
  for (const part of text.split(',')) {
    const [, range = '', step] = /^([^/]+)(?:\/([1-9]\d*))?$/.exec(part) ?? [];
    const [first = '', last = step === undefined ? first : `${to}`, ...rest] = range.split('-');
    const [start, end] = /^[*?]$/.test(range) ? [from, to] : [numberOf(first), numberOf(last)];
    if (rest.length > 0 || !(start >= from && end <= to && start <= end)) return new Set();
    for (let value = start; value <= end; value += Number(step ?? 1)) values.add(value);
  }
  return values;
}

/**
 * Returns the longest and the mean gap between two runs, in seconds, or undefined if no date matches.
 * @param both if true, a date must match the day-of-month field and the weekday field. Otherwise, one is enough.
 */
function gapsOf(values: readonly ReadonlySet<number>[], both: boolean): { longest: number; mean: number } | undefined {
  const [minutes, hours, days, months, weekdays] = values as [
    Set<number>,
    Set<number>,
    Set<number>,
    Set<number>,
    Set<number>,
  ];
  const times = [...hours]
    .flatMap((hour) => [...minutes].map((minute) => hour * 3600 + minute * 60))
    .sort((a, b) => a - b);
  const [first = 0, last = 0] = [times[0], times.at(-1)];
  let longest = Math.max(0, ...times.map((time, i) => time - (times[i - 1] ?? time)));
  let before: number | undefined;
  let runs = 0;
  const start = Date.UTC(2024, 0, 1) / 1000;
  for (let day = start; day < start + CALENDAR_CYCLE_DAYS * DAY_SECONDS; day += DAY_SECONDS) {
    const date = new Date(day * 1000);
    const fits = [days.has(date.getUTCDate()), weekdays.has(date.getUTCDay())];
    if (!months.has(date.getUTCMonth() + 1) || !(both ? fits.every(Boolean) : fits.some(Boolean))) continue;
    if (before !== undefined) longest = Math.max(longest, day + first - before);
    before = day + last;
    runs += times.length;
  }
  return runs === 0 ? undefined : { longest, mean: (CALENDAR_CYCLE_DAYS * DAY_SECONDS) / runs };
}

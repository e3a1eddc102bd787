/** One value of a metric, with its labels. `suffix` is appended to the metric's name, like `_bucket` in a histogram. */
export type MetricSample = readonly [labels: Readonly<Record<string, string>>, value: number, suffix?: string];

export interface MetricFamily {
  readonly name: string;
  readonly type: 'gauge' | 'counter' | 'histogram';
  readonly help: string;
  readonly samples: readonly MetricSample[];
}

/** One value without labels, or labelled samples. Undefined means unknown, and the metric is omitted. */
type MetricValue = number | undefined | readonly MetricSample[];

export function gauge(name: string, help: string, value: MetricValue): MetricFamily {
  return { name, type: 'gauge', help, samples: typeof value === 'number' ? [[{}, value]] : (value ?? []) };
}

export function counter(name: string, help: string, value: MetricValue): MetricFamily {
  return { ...gauge(name, help, value), type: 'counter' };
}

export class Histogram {
  private readonly buckets: { readonly bound: number; count: number }[];
  private count = 0;
  private sum = 0;

  /** @param bounds the inclusive upper bounds of the buckets, in ascending order */
  constructor(bounds: readonly number[]) {
    this.buckets = bounds.map((bound) => ({ bound, count: 0 }));
  }

  observe(value: number): void {
    this.count++;
    this.sum += value;
    for (const bucket of this.buckets) if (value <= bucket.bound) bucket.count++;
  }

  family(name: string, help: string): MetricFamily {
    const samples: MetricSample[] = [
      ...this.buckets.map(({ bound, count }): MetricSample => [{ le: String(bound) }, count, '_bucket']),
      [{ le: '+Inf' }, this.count, '_bucket'],
      [{}, this.sum, '_sum'],
      [{}, this.count, '_count'],
    ];
    return { name, type: 'histogram', help, samples };
  }
}

/** Renders the Prometheus text format, with `prefix` before each name. Families without samples are omitted. */
export function renderMetrics(prefix: string, families: readonly MetricFamily[]): string {
  const lines = families
    .filter(({ samples }) => samples.length > 0)
    .flatMap(({ name, type, help, samples }) => [
      `# HELP ${prefix}${name} ${help}`,
      `# TYPE ${prefix}${name} ${type}`,
      ...samples.map(([labels, value, suffix = '']) => `${prefix}${name}${suffix}${renderLabels(labels)} ${value}`),
    ]);
  return `${lines.join('\n')}\n`;
}

export function flag(value: boolean): number {
  return value ? 1 : 0;
}

function renderLabels(labels: MetricSample[0]): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${escapeLabel(value)}"`);
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
}

function escapeLabel(value: string): string {
  return value.replace(/\\/g, '\\\\').replace(/"/g, '\\"').replace(/\n/g, '\\n');
}

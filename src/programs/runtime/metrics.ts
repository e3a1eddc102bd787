export type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];

export interface MetricFamily {
  readonly name: string;
  readonly type: 'gauge' | 'counter';
  readonly help: string;
  readonly samples: readonly Sample[];
}

/** One value without labels, or labelled samples. Undefined means unknown, and the metric is omitted. */
type MetricValue = number | undefined | readonly Sample[];

export function gauge(name: string, help: string, value: MetricValue): MetricFamily {
  return { name, type: 'gauge', help, samples: typeof value === 'number' ? [[{}, value]] : (value ?? []) };
}

export function counter(name: string, help: string, value: MetricValue): MetricFamily {
  return { ...gauge(name, help, value), type: 'counter' };
}

/** Renders the Prometheus text format, with `prefix` before each name. Families without samples are omitted. */
export function renderMetrics(prefix: string, families: readonly MetricFamily[]): string {
  const lines = families
    .filter(({ samples }) => samples.length > 0)
    .flatMap(({ name, type, help, samples }) => [
      `# HELP ${prefix}${name} ${help}`,
      `# TYPE ${prefix}${name} ${type}`,
      ...samples.map(([labels, value]) => `${prefix}${name}${renderLabels(labels)} ${value}`),
    ]);
  return `${lines.join('\n')}\n`;
}

export function flag(value: boolean): number {
  return value ? 1 : 0;
}

function renderLabels(labels: Sample[0]): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${escapeLabel(value)}"`);
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
}

function escapeLabel(value: string): string {
  return value.replace(/\\/g, '\\\\').replace(/"/g, '\\"').replace(/\n/g, '\\n');
}

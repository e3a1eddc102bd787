export type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];

export interface MetricFamily {
  readonly name: string;
  readonly type: 'gauge' | 'counter';
  readonly help: string;
  readonly samples: readonly Sample[];
}

export function family(
  name: string,
  type: MetricFamily['type'],
  help: string,
  samples: readonly Sample[],
): MetricFamily {
  return { name, type, help, samples };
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

/** Returns one sample without labels, or no sample if the value is unknown. */
export function single(value: number | undefined): Sample[] {
  return value === undefined ? [] : [[{}, value]];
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

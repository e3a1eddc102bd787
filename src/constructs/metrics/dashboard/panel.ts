/**
 * The Grafana units that the panels use.
 * @see https://grafana.com/docs/grafana/latest/reference/units/
 */
export type Unit = 'none' | 'short' | 's' | 'bytes' | 'Bps' | 'ops' | 'percentunit' | 'dateTimeFromNow' | 'reqps';

export interface Query {
  readonly expr: string;
  /** The name of each series, such as `{{pod}}`. @default - Grafana shows all labels of the series */
  readonly legend?: string;
}

/** Colour thresholds in ascending order. The first starts at `null`, which means minus infinity. */
export type ThresholdSteps = readonly (readonly [from: number | null, color: 'green' | 'orange' | 'red' | 'blue'])[];

export interface PanelProps {
  readonly title: string;
  readonly description?: string;
  readonly queries: readonly Query[];
  /** The unit of the values. @default short */
  readonly unit?: Unit;
  /** The width in grid columns, out of 24. */
  readonly width: number;
}

export interface StatProps extends PanelProps {
  /** Shows the name of the series instead of its value. */
  readonly showsName?: boolean;
  /** The colour thresholds. @default - one colour */
  readonly steps?: ThresholdSteps;
  /** The text to show if there is no data. @default '-' */
  readonly none?: string;
  /** The text to show for each value. @default - the value itself */
  readonly texts?: Readonly<Record<number, string>>;
}

/** A panel that has no position yet. */
export interface Panel {
  readonly width: number;
  readonly height: number;
  readonly queries: readonly Query[];
  readonly body: Readonly<Record<string, unknown>>;
}

export interface DashboardRow {
  readonly title: string;
  readonly panels: readonly Panel[];
}

/** The data source that the dashboard's `datasource` variable selects. */
export const DATASOURCE = { type: 'prometheus', uid: '$datasource' } as const;

const STAT_HEIGHT = 4;
const GRAPH_HEIGHT = 8;

/** Returns a panel that shows the latest value. */
export function stat({ showsName = false, steps, texts, none = '-', unit = 'short', ...props }: StatProps): Panel {
  return panel('stat', STAT_HEIGHT, props, {
    options: {
      reduceOptions: { calcs: ['lastNotNull'] },
      textMode: showsName ? 'name' : 'value',
      colorMode: steps ? 'background' : 'value',
      graphMode: 'none',
    },
    fieldConfig: {
      defaults: { unit, noValue: none, ...thresholds(steps), ...(texts && mappings(texts)) },
      overrides: [],
    },
  });
}

export function graph({ unit = 'short', ...props }: PanelProps): Panel {
  return panel('timeseries', GRAPH_HEIGHT, props, {
    options: { legend: { displayMode: 'list', placement: 'bottom' }, tooltip: { mode: 'multi', sort: 'desc' } },
    fieldConfig: { defaults: { unit, min: 0, custom: { fillOpacity: 10, showPoints: 'never' } }, overrides: [] },
  });
}

/** Returns a state timeline. `texts` maps each value to its label. */
export function states(props: PanelProps & { readonly texts: Readonly<Record<number, string>> }): Panel {
  return panel('state-timeline', GRAPH_HEIGHT, props, {
    options: { mergeValues: true, showValue: 'auto', legend: { displayMode: 'list', placement: 'bottom' } },
    fieldConfig: { defaults: mappings(props.texts), overrides: [] },
  });
}

/**
 * Returns a table with one row per series. `columns` maps labels to headings, and `value` is the heading of the value
 * column.
 */
export function table(
  props: PanelProps & { readonly columns: Readonly<Record<string, string>>; readonly value: string },
): Panel {
  const { columns, value, unit = 'short' } = props;
  const hidden = Object.fromEntries(HIDDEN.map((label) => [label, true]));
  return panel('table', GRAPH_HEIGHT, props, {
    transformations: [
      { id: 'organize', options: { excludeByName: hidden, renameByName: { ...columns, Value: value } } },
    ],
    fieldConfig: {
      defaults: { noValue: 'nothing' },
      overrides: [{ matcher: { id: 'byName', options: value }, properties: [{ id: 'unit', value: unit }] }],
    },
  });
}

/** The labels that tables hide, because they are the same in every row. */
const HIDDEN = ['Time', '__name__', 'namespace', 'topology', 'endpoint', 'container', 'job', 'instance', 'alertstate'];

function panel(type: string, height: number, props: PanelProps, settings: object): Panel {
  const { title, description, width, queries } = props;
  return {
    width,
    height,
    queries,
    body: { type, title, ...(description !== undefined && { description }), ...settings },
  };
}

/** Returns the query `expr` as a one-item list. The legend names each series after the value of its `label`. */
export function by(label: string, expr: string): Query[] {
  return [{ expr, legend: `{{${label}}}` }];
}

function mappings(texts: Readonly<Record<number, string>>) {
  const options = Object.fromEntries(Object.entries(texts).map(([value, text], index) => [value, { text, index }]));
  return { mappings: [{ type: 'value', options }] };
}

function thresholds(steps: ThresholdSteps | undefined) {
  if (!steps) return {};
  return { thresholds: { mode: 'absolute', steps: steps.map(([value, color]) => ({ value, color })) } };
}

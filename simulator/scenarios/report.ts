import { alignColumns, type TableRow } from '../../src/contract/table.js';
import { describeSetting } from '../model/setting.js';
import { line } from '../random/run.js';
import { actionOf } from './actions.js';
import { findFault, type NamedFault } from './catalogue.js';
import { explainRun } from './explain.js';
import { type ResultRow, rerun, type SimulationJob } from './job.js';
import { agrees, measuredOf } from './measured.js';
import { type FaultResult, FULL_RATE_LEAD_MS, injectionTime, type Measurement, settingOf } from './scenario-run.js';
import { describeShape } from './shape.js';
import { DEFAULT_URL_STATE, formatUrlState, type UrlState } from './url-state.js';

const HEADERS = ['median', 'p99', 'worst (seed)', 'lost', 'confirmed', 'refused', 'healthy'];
const LEGEND = [
  'median, p99, worst: the longest time without an acknowledged write. lost: acknowledged writes lost per run (median, maximum).',
  'confirmed: lost writes that WAIT had confirmed (total of all runs). refused: writes that got an error reply (median).',
  'healthy: the time from the end of the fault to full recovery (median).',
  'on a cluster: the medians measured for the same fault and profile. ! marks a measured gap that differs from the simulated',
  'gap by more than 25 % and 0.3 s. For the limits of the model, see docs/records/simulated-and-measured.md',
];

/**
 * Formats the results as a text table, with a row per fault and topology, the cluster measurement if there is one, and
 * an explanation.
 */
export function tableText({ shapes, faults, seeds, load }: SimulationJob, rows: readonly ResultRow[]): string {
  const several = shapes.length > 1;
  const lines: TableRow[] = [
    ...shapes.map((shape) => `${shape.name}: ${describeShape(shape)}`),
    `seeds ${seeds.first} to ${seeds.last} for each fault; ${load.rate} writes per second, ${load.confirmed ? 'each' : 'half of them'} confirmed by WAIT`,
    '',
    ['', ...HEADERS],
  ];
  for (const fault of faults) {
    if (several) lines.push(fault);
    for (const row of rows.filter((each) => each.fault === fault)) {
      lines.push([several ? `  ${row.shape.name}` : fault, ...cellsOf(row)]);
      const measured = measuredCells(row);
      if (measured) lines.push(measured);
      lines.push(`    ${row.why}`);
    }
  }
  return alignColumns([...lines, '', ...LEGEND], { isRightAligned: (column) => column > 0 }).join('\n');
}

function cellsOf({ summary: { gap, lost, lostConfirmed, refused, healthy, notHealthy, seeds } }: ResultRow): string[] {
  return [
    time(gap.median),
    time(gap.p99),
    `${time(gap.max)} (${gap.worstSeed})`,
    lost.max === 0 ? '0' : `${lost.median}, ${lost.max}`,
    String(lostConfirmed),
    String(refused.median),
    notHealthy === seeds ? 'never' : `${time(healthy.median)}${notHealthy > 0 ? ` (never in ${notHealthy} runs)` : ''}`,
  ];
}

/** Returns the table row for the comparable cluster measurement, if there is one. */
function measuredCells({ fault, shape, summary }: ResultRow): string[] | undefined {
  const measured = measuredOf(shape, fault);
  if (!measured) return undefined;
  const { runs, gap, maxGap, lost, lostConfirmed, healthy } = measured;
  return [
    `    on a cluster, ${runs} ${runs === 1 ? 'run' : 'runs'}`,
    `${agrees(summary.gap.median, measured) ? '' : '! '}${time(gap)}`,
    '',
    time(maxGap),
    String(lost),
    String(lostConfirmed),
    '',
    time(healthy),
  ];
}

/**
 * Returns the results as an object for JSON output. Durations are in milliseconds, and appear as null if there was no
 * recovery.
 */
export function rowsAsData({ seeds, load }: SimulationJob, rows: readonly ResultRow[]): object {
  return {
    seeds,
    load,
    results: rows.map(({ fault, shape, summary, why }) => ({
      topology: shape.name,
      fault,
      does: findFault(fault)?.does,
      ...summary,
      why,
      measured: measuredOf(shape, fault) ?? null,
    })),
    topologies: [...new Set(rows.map(({ shape }) => shape))],
  };
}

/** How long before the fault a timeline or a replay in the browser starts. */
const LEAD_TIME_MS = 500;

/** Formats the timeline of one seed, followed by its figures and an explanation. */
export function timelineText(measurement: Measurement, seed: number): string {
  const { shape, fault, load } = measurement;
  const { result, notes } = rerun(measurement, seed);
  const from = (notes.find(({ note: [who] }) => who === 'FAULT')?.at ?? 0) - LEAD_TIME_MS;
  return [
    `${shape.name}, ${fault}, seed ${seed}: ${describeSetting(settingOf(shape, seed, load))}`,
    ...notes.filter(({ at }) => at >= from).map(({ at, note }) => line(at, note)),
    figuresText(result),
    explainRun(shape, result, notes),
  ].join('\n');
}

/** Returns the URL fragment that replays one fault and seed in the web simulator, starting just before the fault. */
export function urlStateOfRun(of: Partial<UrlState>, fault: string, seed: number): string {
  const at = injectionTime(seed);
  const acts = [{ at, act: actionOf(findFault(fault) as NamedFault) }];
  return formatUrlState({
    ...DEFAULT_URL_STATE,
    ...of,
    seed,
    acts,
    awake: at - FULL_RATE_LEAD_MS,
    time: at - LEAD_TIME_MS,
  });
}

/** Formats milliseconds as seconds, or Infinity as `never`. */
export function time(ms: number): string {
  if (ms === Number.POSITIVE_INFINITY) return 'never';
  return `${(ms / 1000).toFixed(ms < 99_950 ? 2 : 0)} s`;
}

/** Formats the result of one run as a single line. */
function figuresText({ gap, acknowledged, lost, lostConfirmed, refused, healthy }: FaultResult): string {
  return [
    `longest gap without acknowledged writes ${time(gap)}`,
    `${acknowledged} acknowledged, ${lost} of them lost, ${lostConfirmed} confirmed writes lost`,
    `${refused} refused`,
    healthy === Number.POSITIVE_INFINITY
      ? 'did not recover during the run'
      : `healthy ${time(healthy)} after the end of the fault`,
  ].join('; ');
}

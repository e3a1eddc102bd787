import { alignColumns, type TableRow } from '../../contract/table.js';
import { findFault } from './catalogue.js';
import { time } from './figures.js';
import type { ResultRow, SimulationJob } from './job.js';
import { agrees, measuredOf } from './measured.js';
import { describeShape } from './shape.js';

const HEADERS = ['median', 'p99', 'worst (seed)', 'lost', 'confirmed', 'refused', 'healthy'];
const LEGEND = [
  'median, p99, worst: the longest time without an acknowledged write. lost: acknowledged writes lost per run (median, maximum).',
  'confirmed: lost writes that WAIT had confirmed (total of all runs). refused: writes that got an error reply (median).',
  'healthy: the time from the end of the fault to full recovery (median).',
  'on a cluster: the medians measured for the same fault and profile. ! marks a measured gap that differs from the simulated',
  'gap by more than 25 % and 0.3 s. For the limits of the model, see docs/simulated-and-measured.md',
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
    `    on a cluster, ${runs} runs`,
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

import { CATALOGUE } from '../../simulator/scenarios/catalogue.js';
import type { ResultRow, SimulationJob } from '../../simulator/scenarios/job.js';
import { agrees, type Medians, measuredOf } from '../../simulator/scenarios/measured.js';
import { shapeOf } from '../../simulator/scenarios/shape.js';
import { Profile } from '../../src/constructs/server/profile.js';
import { Topology } from '../../src/constructs/topology/settings.js';

const MARKED = /<!-- simulated -->[\s\S]*?<!-- end -->/;

/**
 * The simulation job for bench/records/simulated-and-measured.md: each fault in the durable, async and cache profiles, with 11
 * seeds.
 */
export function jobOfPage(faults: readonly string[] = CATALOGUE.map(({ name }) => name)): SimulationJob {
  const shapes = Object.entries({ durable: Profile.DURABLE, async: Profile.ASYNC, cache: Profile.CACHE }).map(
    ([name, profile]) => {
      const { settings } = Topology.resolve({ name, profile });
      if (!settings) throw new Error(`the profile ${name} is invalid`);
      return shapeOf(settings);
    },
  );
  return { shapes, faults, seeds: { first: 1, last: 11 }, load: { rate: 200, confirmed: false } };
}

/**
 * Formats a table row that compares simulated and measured results. Returns undefined if the fault needs persistence
 * that the profile lacks.
 */
export function lineOf({ fault, shape, gap, lost, healthy }: ResultRow, medians?: Medians): string | undefined {
  if (shape.fsync === 'none' && CATALOGUE.some(({ name, persistent }) => name === fault && persistent))
    return undefined;
  const measured = measuredOf(shape, fault, medians);
  const both = measured ? (agrees(gap, measured) ? 'yes' : '**no**') : '-';
  return row([
    fault,
    shape.name,
    time(gap),
    measured ? `${time(measured.gap)} (${measured.runs})` : '-',
    measured ? time(measured.ofTopology) : '-',
    both,
    String(lost),
    measured ? String(measured.lost) : '-',
    time(healthy),
    measured ? time(measured.healthy) : '-',
  ]);
}

const HEADERS = [
  'fault',
  'profile',
  'gap, simulated',
  'measured (runs)',
  'excluding client stalls',
  'agree',
  'lost, simulated',
  'measured',
  'healthy, simulated',
  'measured',
];

/**
 * Returns the page with its comparison of simulated and measured results regenerated.
 * @param medians the current measurements, which may be newer than those built into the simulator
 */
export function withSimulated(page: string, rows: readonly ResultRow[], medians: Medians): string {
  if (!MARKED.test(page)) throw new Error('the page has no marks <!-- simulated --> and <!-- end -->');
  const lines = rows.flatMap((each) => lineOf(each, medians) ?? []);
  const compared = lines.filter((line) => /\| (yes|\*\*no\*\*) \|/.test(line));
  const agreeing = compared.filter((line) => line.includes('| yes |'));
  const text = [
    `${agreeing.length} of ${compared.length} simulated medians agree with their measurement.`,
    '',
    row(HEADERS),
    `|${HEADERS.map(() => '---').join('|')}|`,
    ...lines,
  ].join('\n');
  return page.replace(MARKED, () => `<!-- simulated -->\n\n${text}\n\n<!-- end -->`);
}

function row(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`;
}

/** Formats milliseconds as seconds, or Infinity as `never`. */
function time(ms: number): string {
  if (ms === Number.POSITIVE_INFINITY) return 'never';
  return `${(ms / 1000).toFixed(ms < 99_950 ? 2 : 0)} s`;
}

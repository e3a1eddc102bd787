import { recorded } from '../../simulator/scenarios/measured.js';
import type { Workload } from '../shared/kubernetes.js';
import type { DiffFinding, DiffSides, Fact } from './finding.js';
import { inSeconds, listed } from './phrases.js';
import { podTemplateOf } from './pods.js';

/**
 * The result of applying a change as a whole:
 * - `recreated`: a new, empty topology may take the place of the existing one.
 * - `stopped`: no server runs afterwards.
 * - `stalled`: the new servers cannot start.
 * - `started`: stopped servers start.
 * - `outage`: old and new pods cannot serve clients together.
 * - `interrupted`: the rolling update completes, but writes fail for longer than in a switchover.
 * - `rolling`: an ordinary rolling update.
 * - `in-place`: no server or Sentinel is replaced.
 */
export type Outcome = keyof typeof FORECASTS;

/** The one judgement of a change. Rules report facts, and only the verdict predicts the rollout and its safety. */
export interface Verdict {
  readonly outcome: Outcome;
  readonly forecast: string;
}

/** The forecast for each outcome. If several outcomes apply, the first one in this table is the verdict. */
const FORECASTS = {
  recreated: () => 'The change may create a new, empty topology, and pruning (Argo CD, Flux) then deletes the old one',
  stopped: () => 'The topology is down until you remove `stopped`',
  stalled: ({ before }) =>
    before.isStopped ? 'The servers cannot start' : 'The rolling update stalls at the first pod',
  started: () => 'All servers start at once, with the new settings',
  outage: () => 'The rolling update can get stuck, and clients can lose access to the data',
  interrupted: (sides) => `${orderText(sides)}. Expect failed writes until the update is complete`,
  rolling: (sides, isHarmless) => [orderText(sides), ...switchoverText(sides, isHarmless)].join('. '),
  'in-place': () => 'No running server is replaced',
} satisfies Record<string, (sides: DiffSides, isHarmless: boolean) => string>;

/** Judges a change from the facts that all rules report, and returns the findings that hold under that verdict. */
export function judge(facts: readonly Fact[], sides: DiffSides): { verdict: Verdict; findings: DiffFinding[] } {
  const { before, after } = sides;
  const hasOverlap = !before.isStopped && !after.isStopped;
  const applicable = facts.map(({ overlap, ...fact }) => (hasOverlap && overlap ? withOverlap(fact, overlap) : fact));
  const outcomes = new Set<Outcome | undefined>(applicable.map(({ outcome }) => outcome));
  if (!hasOverlap) outcomes.add(after.isStopped ? 'stopped' : 'started');
  if (replacedSets(sides).length > 0) outcomes.add('rolling');
  const outcome = (Object.keys(FORECASTS) as Outcome[]).find((each) => outcomes.has(each)) ?? 'in-place';
  const findings = applicable.map(({ outcome: _, ...finding }) => finding);
  const isHarmless = findings.every(({ kind }) => kind === 'change');
  const isRefused = findings.some(({ kind }) => kind === 'refused');
  const condition = isRefused ? 'Kubernetes refuses this change until you follow the advice below. Afterwards: ' : '';
  return { verdict: { outcome, forecast: `${condition}${FORECASTS[outcome](sides, isHarmless)}` }, findings };
}

function withOverlap(fact: Omit<Fact, 'overlap'>, overlap: NonNullable<Fact['overlap']>): Omit<Fact, 'overlap'> {
  const message = [fact.message, overlap.message].filter(Boolean).join('. ');
  return { ...fact, ...overlap, message, kind: overlap.outcome === 'outage' ? 'danger' : fact.kind };
}

/** Returns the components whose running pods get a new template. */
function replacedSets({ before, after }: DiffSides) {
  return (['server', 'sentinel'] as const).filter((component) => {
    const [from, to] = [podTemplateOf(before, component), podTemplateOf(after, component)];
    return from && to && from !== to;
  });
}

function orderText(sides: DiffSides): string {
  const orders = replacedSets(sides).map((component) => {
    const { metadata, spec } = sides.after.workload(component) as Workload;
    const remaining = Math.min(sides.before.podsOf(component), sides.after.podsOf(component));
    const pods = Array.from({ length: remaining }, (_, i) => `${metadata.name}-${remaining - 1 - i}`);
    return `${listed(pods)} are replaced in this order, each after the previous pod has been ready for ${spec.minReadySeconds ?? 0} s`;
  });
  return orders.join('. ');
}

/**
 * Describes the switchovers during a rolling update, with the measured write downtime for the topology's profile.
 *
 * Pod 0 is replaced last, so there is only one switchover if pod 0 is the master. Otherwise there are usually two,
 * because the new master tends to be a pod that has not been replaced yet: among equally up-to-date replicas, the
 * lowest ordinal is promoted.
 * @param isHarmless whether the measurements apply, which they do only if no part of the change is dangerous
 */
function switchoverText(sides: DiffSides, isHarmless: boolean): string[] {
  const { after } = sides;
  if (!isHarmless || !replacedSets(sides).includes('server')) return [];
  const { gap, maxGap, runs } = recorded('rolling restart', after.profile);
  return [
    `If ${after.name}-0 is the master, there is one switchover; otherwise there are usually two`,
    `Writes pause for ${inSeconds(gap)} (the median of ${runs} test runs${after.setting('TLS_DIR') ? ' without TLS' : ''}; the longest was ${inSeconds(maxGap)})`,
    'No write is lost',
    ...(after.setting('PERSISTENT') === 'no' ? ['Each new pod copies all data from the master'] : []),
  ];
}

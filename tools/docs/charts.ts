import { chartSvg, seriesOf, type TimedText } from '../../simulator/scenarios/chart.js';
import { InteractiveSession } from '../../simulator/scenarios/session.js';
import { DEFAULT_URL_STATE, type UrlState } from '../../simulator/scenarios/url-state.js';

export interface DocsChart {
  /** The file name in docs/pictures, without the extension. */
  readonly name: string;
  readonly title: string;
  readonly urlState: UrlState;
  /** How much time to show before the fault, in milliseconds. */
  readonly before: number;
  readonly after: number;
  readonly slotMs: number;
}

const FAULT_AT_MS = 9000;
const acts = (act: string): UrlState['acts'] => [{ at: FAULT_AT_MS, act }];
/** The simulator's default settings with a higher write rate, so that short time slots still contain writes. */
const BUSY: UrlState = { ...DEFAULT_URL_STATE, rate: 1000 };

/** The charts in the documentation, each drawn from a simulated run. */
export const CHARTS: readonly DocsChart[] = [
  {
    name: 'failover',
    title: 'A failover: the master is killed, and its agent promotes a replica',
    urlState: { ...BUSY, acts: acts('master-killed') },
    before: 150,
    after: 350,
    slotMs: 5,
  },
  {
    name: 'switchover',
    title: 'A switchover: the pod of the master is deleted, and no write is lost',
    urlState: { ...BUSY, acts: acts('pod-of-the-master-deleted') },
    before: 150,
    after: 350,
    slotMs: 5,
  },
  {
    name: 'partition',
    title:
      'A partition with the async profile: for a few seconds, the isolated master accepts writes that will be lost',
    urlState: { ...DEFAULT_URL_STATE, profile: 'async', acts: acts('node-of-the-master-isolated') },
    before: 1000,
    after: 8000,
    slotMs: 50,
  },
];

const WIDTH = 720;

export function renderChart({ title, urlState, before, after, slotMs }: DocsChart): string {
  const to = FAULT_AT_MS + after;
  const session = new InteractiveSession({ ...urlState, time: to });
  return chartSvg(seriesOf(session.scenario.world, FAULT_AT_MS - before, to, slotMs, marksOf(session)), WIDTH, title);
}

/** The chart's markers: injected faults and promotions. */
function marksOf({ notes }: InteractiveSession): TimedText[] {
  return notes.flatMap(({ at, note: [who, what, event] }) => {
    if (who === 'FAULT') return [{ at, text: what }];
    return event?.name === 'became-master' ? [{ at, text: `${who} is master` }] : [];
  });
}

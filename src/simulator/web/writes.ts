import { chartSvg, seriesOf } from '../scenarios/chart.js';
import type { InteractiveSession } from '../scenarios/session.js';
import { HEALTHY_AT_MS } from '../scenarios/url-state.js';
import { ledgerOf } from '../scenarios/view.js';
import { h, section, setText } from './dom.js';

const CHART_MS = 20_000;
const CHART_SLOT_MS = 100;
const CHART_WIDTH = 640;
/** The maximum number of faults marked in the chart. */
const MAX_MARKERS = 6;
const FACTS = ['acknowledged', 'confirmed', 'lost', 'lost, though confirmed', 'refused', 'longest gap'] as const;

/** The write statistics and the chart of acknowledged writes, with the comparable cluster measurement. */
export class Writes {
  readonly ledger: HTMLElement;
  private readonly picture = h('div', {
    class: 'chart',
    tabindex: 0,
    role: 'group',
    'aria-label': 'Acknowledged writes',
  });
  readonly chart = section('writes', 'Acknowledged writes', this.picture);
  private readonly measured = h('p', { class: 'quiet' });
  private readonly values = new Map<string, HTMLElement>();

  constructor() {
    const list = h('dl', { class: 'ledger' });
    for (const fact of FACTS) {
      const value = h('dd');
      this.values.set(fact, value);
      list.append(h('div', {}, h('dt', {}, fact), value));
    }
    this.ledger = section('ledger', 'Write results', list, this.measured);
  }

  show(session: InteractiveSession): void {
    const first = session.urlState.acts[0]?.at ?? HEALTHY_AT_MS;
    const { acknowledged, confirmed, refused, losses, gap } = ledgerOf(session.scenario, first);
    const texts: Record<(typeof FACTS)[number], string> = {
      acknowledged: String(acknowledged),
      confirmed: String(confirmed),
      lost: losses ? String(losses.acknowledged) : 'no master',
      'lost, though confirmed': losses ? String(losses.confirmed) : 'no master',
      refused: String(refused),
      'longest gap': `${(gap / 1000).toFixed(2)} s`,
    };
    for (const fact of FACTS) setText(this.values.get(fact) as HTMLElement, texts[fact]);
    setText(this.measured, measurementNote(session));
    this.draw(session);
  }

  private draw({ notes, now, scenario }: InteractiveSession): void {
    const marks = notes.flatMap(({ at, note: [who, what] }) => (who === 'FAULT' ? [{ at, text: what }] : []));
    const from = Math.max(0, now - CHART_MS);
    const series = seriesOf(scenario.world, from, from + CHART_MS, CHART_SLOT_MS, marks.slice(-MAX_MARKERS));
    const title = `Acknowledged writes per server, starting at ${(from / 1000).toFixed(1)} s`;
    this.picture.innerHTML = chartSvg(series, CHART_WIDTH, title);
  }
}

/** Returns a sentence that reports what was measured on a real cluster for the same fault and topology. */
function measurementNote({ measured }: InteractiveSession): string {
  if (!measured) return 'There is no comparable measurement from a real cluster.';
  const { fault, measured: one } = measured;
  const gap = (one.gap / 1000).toFixed(2);
  return `Measured on a cluster for '${fault}': longest gap ${gap} s, ${one.lost} writes lost (medians of ${one.runs} runs), ${one.lostConfirmed} confirmed writes lost (total of all runs).`;
}

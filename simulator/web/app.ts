import { chartSvg, seriesOf } from '../scenarios/chart.js';
import { InteractiveSession } from '../scenarios/session.js';
import { findStory, narrationAt, STORIES, type Story } from '../scenarios/stories.js';
import {
  DEFAULT_URL_STATE,
  formatUrlState,
  HEALTHY_AT_MS,
  MAX_SIMULATED_MS,
  parseUrlState,
  type UrlState,
} from '../scenarios/url-state.js';
import { ledgerOf, viewOf } from '../scenarios/view.js';
import { Board } from './board.js';
import { collapsed, h, row, section, setText } from './dom.js';
import { FaultButtons } from './fault-buttons.js';
import { SettingsForm } from './settings-form.js';

/** The playback speeds, in simulated seconds per real second. The slow speeds make a fast failover visible. */
const SPEEDS = [0.01, 0.1, 0.5, 1, 4] as const;
const DEFAULT_SPEED = 1;
/**
 * The maximum real time by which one animation frame advances the simulation, in milliseconds. The limit keeps the
 * simulation from jumping ahead after the browser tab was suspended.
 */
const MAX_FRAME_MS = 100;
/** The refresh interval of the page, in milliseconds. The clock, diagram and log refresh on every frame instead. */
const SLOW_FRAME_MS = 250;
/** The maximum simulated time by which the Step button advances, in milliseconds. */
const STEP_MS = 5000;
/** The interval between updates of the URL, in milliseconds. */
const URL_UPDATE_INTERVAL_MS = 1000;

/** The web simulator's page: playback controls, keyboard input and rendering of a session. */
export class App {
  private session: InteractiveSession;
  private isRunning = false;
  private speed: number = DEFAULT_SPEED;
  private selected = 0;
  private board!: Board;
  private slowAt = Number.NEGATIVE_INFINITY;
  private urlUpdatedAt = Number.NEGATIVE_INFINITY;
  private readonly reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

  private readonly problems = h('p', { class: 'problems', role: 'alert' });
  private readonly description = h('p', { class: 'quiet' });
  private readonly narration = h('p', { class: 'told' });
  private readonly clock = h('span', { class: 'clock' });
  private readonly range = h('input', { type: 'range', min: 0, step: 1, 'aria-label': 'Time' });
  private readonly status = h('p', { class: 'status', role: 'status' });
  private readonly runButton = h('button', { type: 'button', class: 'main', 'aria-keyshortcuts': 'Space' });
  private readonly boardContainer = h('div');
  private readonly writes = new Writes();
  private readonly eventLog = new EventLog();
  private readonly reasons = h('ul');
  private readonly faultButtons: FaultButtons;
  private readonly settings: SettingsForm;

  constructor(private readonly root: HTMLElement) {
    this.faultButtons = new FaultButtons(
      () => this.session,
      () => this.selected,
      (act) => this.act(act),
    );
    this.settings = new SettingsForm((urlState) => this.begin(urlState));
    this.session = new InteractiveSession(DEFAULT_URL_STATE);
    this.layOut();
    addEventListener('keydown', (event) => this.key(event));
    addEventListener('hashchange', () => this.open());
    this.open();
    let before = performance.now();
    const frame = (now: number) => {
      const passed = Math.min(now - before, MAX_FRAME_MS);
      before = now;
      if (this.isRunning) this.advance(passed, now);
      requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
  }

  private advance(passed: number, now: number): void {
    this.session.seek(Math.min(MAX_SIMULATED_MS, this.session.now + passed * this.speed));
    if (this.session.now >= MAX_SIMULATED_MS) this.run(false);
    if (this.reducedMotion.matches && now - this.slowAt < SLOW_FRAME_MS) return;
    this.show(now);
  }

  // User actions.

  /** Starts the run that the URL describes, unless that run is already shown. */
  private open(): void {
    if (location.hash.slice(1) === formatUrlState(this.session.urlState)) return;
    const { urlState, problems } = parseUrlState(location.hash);
    this.begin(urlState);
    if (problems.length > 0) setText(this.problems, problems.join('\n'));
  }

  private begin(urlState: UrlState): void {
    try {
      this.session = new InteractiveSession(urlState);
    } catch (error) {
      setText(this.problems, error instanceof Error ? error.message : String(error));
      this.settings.show(urlState);
      return;
    }
    setText(this.problems, '');
    this.selected = 0;
    this.board = new Board(viewOf(this.session.scenario), (host) => this.choose(host));
    this.boardContainer.replaceChildren(this.board.root);
    this.settings.show(urlState);
    setText(this.description, this.session.description);
    this.eventLog.clear();
    this.run(false);
  }

  private act(act: string): void {
    try {
      this.session.act(act);
    } catch (error) {
      setText(this.problems, (error as Error).message);
      return;
    }
    this.eventLog.clear();
    this.changed();
  }

  private run(isRunning: boolean): void {
    this.isRunning = isRunning;
    setText(this.runButton, isRunning ? 'Pause (space)' : 'Run (space)');
    if (!isRunning) this.changed();
  }

  private seek(time: number): void {
    if (time < this.session.now) this.eventLog.clear();
    this.session.seek(Math.min(MAX_SIMULATED_MS, Math.max(0, time)));
    this.changed();
  }

  private step(isForward: boolean): void {
    this.run(false);
    if (isForward) this.session.stepForward(STEP_MS);
    else {
      this.eventLog.clear();
      this.session.stepBack();
    }
    this.changed();
  }

  private choose(host: number): void {
    this.selected = host;
    this.changed();
  }

  private changed(): void {
    this.slowAt = Number.NEGATIVE_INFINITY;
    this.urlUpdatedAt = Number.NEGATIVE_INFINITY;
    if (this.board) this.show(performance.now());
  }

  private key(event: KeyboardEvent): void {
    const { key, target } = event;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (target instanceof HTMLElement && /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName)) return;
    const onButton = target instanceof HTMLElement && /^(BUTTON|SUMMARY|A)$/.test(target.tagName);
    const { length } = this.session.scenario.world.pods;
    if (key === ' ' && !onButton) this.run(!this.isRunning);
    else if (key === '.') this.step(true);
    else if (key === ',') this.step(false);
    else if (/^[1-9]$/.test(key) && Number(key) <= length) this.choose(Number(key) - 1);
    else if (!this.faultButtons.press(key)) return;
    event.preventDefault();
  }

  // Layout and rendering.

  private layOut(): void {
    const speed = h(
      'select',
      {
        id: 'speed',
        onchange: (event) => {
          this.speed = Number((event.target as HTMLSelectElement).value);
        },
      },
      ...SPEEDS.map((one) => h('option', { value: one, selected: one === DEFAULT_SPEED }, `${one}×`)),
    );
    this.runButton.addEventListener('click', () => this.run(!this.isRunning));
    this.range.addEventListener('input', () => this.seek(Number(this.range.value)));
    this.root.replaceChildren(
      this.problems,
      section('stories', 'Stories', row(...STORIES.map((story) => this.storyButton(story))), this.narration),
      h(
        'section',
        { class: 'time', 'aria-label': 'Time' },
        row(
          this.runButton,
          h('button', { type: 'button', 'aria-keyshortcuts': ',', onclick: () => this.step(false) }, 'Step back (,)'),
          h('button', { type: 'button', 'aria-keyshortcuts': '.', onclick: () => this.step(true) }, 'Step (.)'),
          h('button', { type: 'button', onclick: () => this.seek(HEALTHY_AT_MS) }, 'Rewind'),
          h('label', { for: 'speed' }, 'Speed'),
          speed,
          this.clock,
          this.range,
        ),
        this.status,
      ),
      section('topology', 'The topology', this.description, this.boardContainer),
      h('div', { class: 'columns' }, h('div', {}, this.writes.ledger, this.writes.chart), this.faultButtons.root),
      this.eventLog.root,
      collapsed("The selected agent's decisions", this.reasons),
      this.settings.root,
    );
  }

  private storyButton({ title, urlState }: Story): HTMLElement {
    const onclick = () => {
      this.begin(urlState);
      this.run(true);
    };
    return h('button', { type: 'button', onclick }, title);
  }

  private show(now: number): void {
    const { session } = this;
    const view = viewOf(session.scenario);
    setText(this.clock, `${(session.now / 1000).toFixed(3)} s`);
    this.eventLog.show(session);
    this.board.show(view, this.selected);
    if (now - this.slowAt < SLOW_FRAME_MS) return;
    this.slowAt = now;
    this.showRange();
    this.faultButtons.show();
    this.writes.show(session);
    this.showReasons();
    const story = findStory(session.urlState.story);
    setText(this.narration, story ? narrationAt(story, session.now) : 'Choose a story, or break something yourself.');
    const status = `${view.master ?? 'No server'} is master; ${view.healthProblem === '' ? 'the topology is healthy' : `not healthy: ${view.healthProblem}`}`;
    setText(this.status, status);
    if (now - this.urlUpdatedAt > URL_UPDATE_INTERVAL_MS) {
      this.urlUpdatedAt = now;
      session.urlState = { ...session.urlState, time: Math.round(session.now) };
      history.replaceState(undefined, '', `#${formatUrlState(session.urlState)}`);
    }
  }

  private showRange(): void {
    const end = Math.max(60_000, Math.ceil(this.session.now / 30_000) * 30_000);
    this.range.max = String(end);
    if (document.activeElement !== this.range || this.isRunning) this.range.value = String(this.session.now);
    this.range.setAttribute('aria-valuetext', `${(this.session.now / 1000).toFixed(1)} seconds`);
  }

  private showReasons(): void {
    const { agent } = this.session.scenario.world.pods[this.selected] ?? {};
    const reasons = agent ? Object.entries(agent.why) : [['agent', 'is down']];
    const texts = reasons.map(([decision, why]) => `${decision}: ${why}`);
    if (this.reasons.childElementCount !== texts.length) this.reasons.replaceChildren(...texts.map(() => h('li')));
    for (const [index, text] of texts.entries()) setText(this.reasons.children[index] as Element, text);
  }
}

const MAX_ENTRIES = 200;

class EventLog {
  private readonly list = h('ol', {
    class: 'events',
    tabindex: 0,
    'aria-label': 'Events, newest first',
  });
  readonly root = collapsed('Events', this.list);
  private shown = 0;

  clear(): void {
    this.shown = 0;
    this.list.replaceChildren();
  }

  show({ notes }: InteractiveSession): void {
    if (notes.length === this.shown) return;
    const fresh = notes.slice(this.shown);
    this.shown = notes.length;
    const items = fresh.slice(-MAX_ENTRIES).map(({ at, note: [who, what] }) => {
      const isFault = who === 'FAULT' || who === 'VIOLATION';
      return h('li', { class: isFault ? 'fault' : '' }, `${(at / 1000).toFixed(3)} ${who}: ${what}`);
    });
    this.list.prepend(...items.reverse());
    while (this.list.childElementCount > MAX_ENTRIES) this.list.lastElementChild?.remove();
  }
}

const CHART_MS = 20_000;
const CHART_SLOT_MS = 100;
const CHART_WIDTH = 640;
/** The maximum number of faults marked in the chart. */
const MAX_MARKERS = 6;
const FACTS = ['acknowledged', 'confirmed', 'lost', 'lost, though confirmed', 'refused', 'longest gap'] as const;

/** The write statistics and the chart of acknowledged writes, with the comparable cluster measurement. */
class Writes {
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

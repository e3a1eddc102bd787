import { parseTopology } from '../../src/topology-file/load.js';
import type { Note } from '../model/environment.js';
import { line } from '../random/run.js';
import { findFault } from './catalogue.js';
import { type Measured, measuredOf } from './measured.js';
import { ScenarioRun } from './scenario-run.js';
import { describeShape, type Shape, shapeOf } from './shape.js';
import type { UrlState } from './url-state.js';

interface TimedNote {
  readonly at: number;
  readonly note: Note;
}

/** The file name assumed for a topology that is pasted into the page. It determines the topology's default name. */
const FILE = 'topology.yaml';
/**
 * The default time at which the clients start writing at the full rate, in milliseconds. The page does not show the
 * simulation before this time.
 *
 * The time does not depend on the faults, so that adding a fault does not change earlier events.
 */
const FULL_RATE_AT_MS = 7000;

/**
 * An interactive run in the web simulator. To go back in time, the session replays the deterministic simulation from
 * the start, which takes a few milliseconds.
 */
export class InteractiveSession {
  readonly notes: TimedNote[] = [];
  readonly description: string;
  private readonly shape?: Shape;
  scenario: ScenarioRun;

  /**
   * Starts the simulation and runs it to the time stored in the page's URL (`urlState.time`).
   * @throws TopologyFileError if the topology is invalid, or Error if it does not fit on the nodes.
   */
  constructor(public urlState: UrlState) {
    if (urlState.test === undefined) this.shape = shapeOfUrlState(urlState);
    this.description = this.shape
      ? describeShape(this.shape)
      : `seed ${urlState.seed} of 'npm run simulate', with ${urlState.test === 'drawn' ? 'random' : urlState.test} faults`;
    this.scenario = this.begin();
    this.scenario.runTo(urlState.time);
  }

  /**
   * The result measured on a real cluster for the session's first fault. Undefined unless that fault is predefined and
   * was measured on a comparable topology.
   */
  get measured(): { readonly fault: string; readonly measured: Measured } | undefined {
    const [first] = this.urlState.acts;
    const fault = first && findFault(first.act);
    const measured = this.shape && fault && measuredOf(this.shape, fault.name);
    return fault && measured ? { fault: fault.name, measured } : undefined;
  }

  get now(): number {
    return this.scenario.now;
  }

  get lines(): string[] {
    return this.notes.map(({ at, note }) => line(at, note));
  }

  private begin(): ScenarioRun {
    this.notes.length = 0;
    const { seed, acts, rate, confirmed, test, profile } = this.urlState;
    const listener = (at: number, note: TimedNote['note']) => this.notes.push({ at, note });
    if (this.shape)
      return ScenarioRun.of({
        shape: this.shape,
        seed,
        load: { rate, confirmed },
        acts,
        fullRateAt: FULL_RATE_AT_MS,
        listener,
      });
    const severity = test === 'drawn' ? undefined : test;
    return ScenarioRun.ofSchedule({ seed, acts, listener, profile, severity });
  }

  seek(time: number): void {
    if (time < this.now) this.scenario = this.begin();
    this.scenario.runTo(time);
  }

  /**
   * Applies a fault or repair at the current time, and discards all faults and repairs that were scheduled for later.
   */
  act(act: string): void {
    const at = Math.round(this.now);
    const acts = [...this.urlState.acts.filter((other) => other.at <= at), { at, act }];
    this.urlState = { ...this.urlState, acts };
    const { now } = this;
    this.scenario = this.begin();
    this.scenario.runTo(Math.max(at, now));
  }

  /** Advances to the next log entry, but by at most `limit` milliseconds. */
  stepForward(limit: number): void {
    const { length } = this.notes;
    const end = this.now + limit;
    while (this.notes.length === length && this.now < end) this.scenario.runTo(Math.floor(this.now) + 1);
  }

  /** Goes back to the previous log entry. */
  stepBack(): void {
    const { now } = this;
    const before = this.notes.findLast(({ at }) => Math.ceil(at) < now);
    this.seek(before ? Math.ceil(before.at) : 0);
  }
}

function shapeOfUrlState({ profile = 'durable', yaml, nodes, zones }: UrlState): Shape {
  const { settings } = parseTopology(FILE, yaml ?? `name: ${profile}\nprofile: ${profile}\n`);
  return shapeOf(settings, { nodes, zones });
}

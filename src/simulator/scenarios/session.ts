import { parseTopology } from '../../topology-file/load.js';
import { line } from '../random/timeline.js';
import type { Address } from './address.js';
import { findFault } from './catalogue.js';
import { type Measured, measuredOf } from './measured.js';
import { Play } from './play.js';
import { describeShape, type Shape, shapeOf } from './shape.js';
import type { TimedNote } from './why.js';

/** The name that a pasted topology gets where it gives itself none. */
const FILE = 'topology.yaml';
/** Before a person sees anything; so what is done later does not change what was before it, ms. */
const AWAKE_MS = 7000;

/**
 * One run of an address, at some moment of it. Backwards is forwards from the beginning: the same seed and acts come to the
 * same events, in a few milliseconds.
 */
export class Session {
  readonly notes: TimedNote[] = [];
  readonly description: string;
  private readonly shape?: Shape;
  play: Play;

  /** @throws TopologyFileError with what is wrong with the topology; Error where it does not fit on its nodes */
  constructor(public address: Address) {
    if (address.test === undefined) this.shape = shapeOfAddress(address);
    this.description = this.shape
      ? describeShape(this.shape)
      : `seed ${address.seed} of npm run simulate, ${address.test === 'drawn' ? 'as drawn' : address.test} faults`;
    this.play = this.begin();
    this.play.runTo(address.time);
  }

  /** What a cluster showed for the first fault, where that is one of the catalogue and the topology is as it was tried. */
  get measured(): { readonly fault: string; readonly measured: Measured } | undefined {
    const [first] = this.address.acts;
    const fault = first && findFault(first.act);
    const measured = this.shape && fault && measuredOf(this.shape, fault.name);
    return fault && measured ? { fault: fault.name, measured } : undefined;
  }

  get now(): number {
    return this.play.now;
  }

  /** What the same run looks like to whoever prints it. */
  get lines(): string[] {
    return this.notes.map(({ at, note }) => line(at, note));
  }

  private begin(): Play {
    this.notes.length = 0;
    const { seed, acts, rate, confirmed, test, profile, awake = AWAKE_MS } = this.address;
    const listener = (at: number, note: TimedNote['note']) => this.notes.push({ at, note });
    if (this.shape)
      return Play.of({ shape: this.shape, seed, load: { rate, confirmed }, acts, awakeAt: awake, listener });
    const severity = test === 'drawn' ? undefined : test;
    return Play.ofSchedule({ seed, acts, listener, profile, severity });
  }

  seek(time: number): void {
    if (time < this.now) this.play = this.begin();
    this.play.runTo(time);
  }

  /** Does that now. What was to be done later comes to nothing: this is another story. */
  act(act: string): void {
    const at = Math.round(this.now);
    const acts = [...this.address.acts.filter((other) => other.at <= at), { at, act }];
    this.address = { ...this.address, acts };
    const { now } = this;
    this.play = this.begin();
    this.play.runTo(Math.max(at, now));
  }

  /** The next moment at which something is told; at most `limit` ms later. */
  stepForward(limit: number): void {
    const { length } = this.notes;
    const end = this.now + limit;
    while (this.notes.length === length && this.now < end) this.play.runTo(Math.floor(this.now) + 1);
  }

  /** The last moment before this at which something was told. */
  stepBack(): void {
    const { now } = this;
    const before = this.notes.findLast(({ at }) => Math.ceil(at) < now);
    this.seek(before ? Math.ceil(before.at) : 0);
  }
}

function shapeOfAddress({ profile = 'strict', yaml, nodes, zones }: Address): Shape {
  const { settings } = parseTopology(FILE, yaml ?? `name: ${profile}\nprofile: ${profile}\n`);
  return shapeOf(settings, { nodes, zones });
}

import { Random } from '../../../simulator/model/random.js';
import type { Data } from './data.js';

/** A topology or an external Redis. */
export interface Side {
  readonly name: string;
  data: Data;
  readonly acceptsWrites: boolean;
}

/** Thrown by a command or an order that is refused, or whose receiver is down. */
export class Refused extends Error {}

/** The clock, the network and the records that all parts of one sequence share. */
export class Surroundings {
  readonly random: Random;
  readonly sides: Side[] = [];
  readonly story: string[] = [];
  readonly violations: string[] = [];
  readonly counts = new Map<string, number>();
  now = 1_000_000;
  /** Whether the sites are cut off from each other, and the mover from the external Redis. */
  isPartitioned = false;
  private readonly dumped = new Set<number>();
  private ids = 0;

  constructor(seed: number) {
    this.random = new Random(seed);
  }

  newId(): string {
    return `${this.random.below(1000)}-${++this.ids}`;
  }

  log(line: string): void {
    this.story.push(line);
  }

  /** Counts an outcome, so that the test can prove that the sequences reach it. */
  count(outcome: string): void {
    this.counts.set(outcome, (this.counts.get(outcome) ?? 0) + 1);
    this.log(`  ${outcome}`);
  }

  violate(property: string): void {
    this.violations.push(property);
    this.log(`VIOLATION: ${property}`);
  }

  dump({ writes }: Data): void {
    for (const write of writes) this.dumped.add(write);
  }

  /** Overwrites a side's data, and checks that each of its writes survives on some side or in a dump. */
  replace(side: Side, data: Data): void {
    const before = side.data.writes;
    side.data = data;
    const survives = (write: number) =>
      this.dumped.has(write) || this.sides.some((other) => other.data.writes.includes(write));
    if (!before.every(survives)) this.violate(`the only copy of a write is destroyed without a dump, on ${side.name}`);
  }
}

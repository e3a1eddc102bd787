/**
 * A seeded pseudorandom number generator (sfc32). Each label gives an independent sequence, so extra draws in one part
 * of the simulation do not affect the others.
 */
export class Random {
  private a: number;
  private b: number;
  private c: number;
  private counter = 1;

  constructor(seed: number, label = '') {
    let hash = 2166136261 ^ seed;
    for (let at = 0; at < label.length; at++) hash = Math.imul(hash ^ label.charCodeAt(at), 16777619);
    this.a = hash | 0;
    this.b = Math.imul(seed, 2654435761) | 0;
    this.c = Math.floor(seed / 4294967296) | 0;
    for (let round = 0; round < 15; round++) this.next();
  }

  /** Returns a number in [0, 1). */
  next(): number {
    const sum = (((this.a + this.b) | 0) + this.counter) | 0;
    this.counter = (this.counter + 1) | 0;
    this.a = this.b ^ (this.b >>> 9);
    this.b = (this.c + (this.c << 3)) | 0;
    this.c = ((this.c << 21) | (this.c >>> 11)) + sum;
    return (sum >>> 0) / 4294967296;
  }

  /** Returns an integer in [0, limit). */
  below(limit: number): number {
    return Math.floor(this.next() * limit);
  }

  between(min: number, max: number): number {
    return min + this.next() * (max - min);
  }

  /** Returns a log-uniform number between `min` and `max`, so every order of magnitude is equally likely. */
  scaled(min: number, max: number): number {
    return min * (max / min) ** this.next();
  }

  chance(probability: number): boolean {
    return this.next() < probability;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T;
  }
}

/**
 * Returns a random number generator for the details of one fault. The seed is derived from the parameter `chance`, a
 * random number in [0, 1) that is stored with the fault.
 */
export function detailsOf(chance: number, label: string): Random {
  return new Random(Math.floor(chance * 2 ** 31), label);
}

import { isDeepStrictEqual } from 'node:util';

/**
 * One event at the boundary of the driver: a `call` from the driver to its host or wire, the `return` of such a call,
 * or an `input` to the driver from outside. Inputs can occur between a call and its return.
 */
export type Entry =
  | { readonly kind: 'call'; readonly name: string; readonly args: unknown }
  | { readonly kind: 'return'; readonly value: unknown }
  | { readonly kind: 'input'; readonly name: string; readonly args: readonly unknown[] };

/** Records the calls and inputs of a driver. */
export class Recorder {
  readonly tape: Entry[] = [];
  private isInDriver = true;

  /** Records a call that the driver makes, and its return value. */
  call<T>(name: string, args: unknown, port: () => T): T {
    this.tape.push({ kind: 'call', name, args });
    const value = this.run(false, port);
    this.tape.push({ kind: 'return', value });
    return value;
  }

  /** Wraps an entry point of the driver so that calls from outside the driver are recorded. */
  input<Args extends unknown[]>(name: string, take: (...args: Args) => void): (...args: Args) => void {
    return (...args) => {
      if (!this.isInDriver) this.tape.push({ kind: 'input', name, args });
      this.run(true, () => take(...args));
    };
  }

  /** Marks the end of the driver's construction. */
  ready(): void {
    this.isInDriver = false;
  }

  private run<T>(isInDriver: boolean, run: () => T): T {
    const before = this.isInDriver;
    this.isInDriver = isInDriver;
    const value = run();
    this.isInDriver = before;
    return value;
  }
}

/** Feeds the recorded inputs and return values to a driver, and throws if the driver makes a different call. */
export class Player {
  private position = 0;
  private readonly inputs = new Map<string, (...args: never[]) => void>();

  constructor(private readonly tape: readonly Entry[]) {}

  /** Checks a call against the recording, and returns the recorded value. */
  call<T>(name: string, args?: unknown): T {
    const made: Entry = { kind: 'call', name, args };
    if (!isDeepStrictEqual(this.tape[this.position], made)) throw this.difference(made);
    this.position++;
    this.playInputs();
    const entry = this.tape[this.position];
    if (entry?.kind !== 'return') throw this.difference('nothing');
    this.position++;
    return entry.value as T;
  }

  /** Registers the handler for the recorded inputs with this name. */
  input(name: string, take: (...args: never[]) => void): void {
    this.inputs.set(name, take);
  }

  playToEnd(): void {
    this.playInputs();
    if (this.position < this.tape.length) throw this.difference('nothing');
  }

  private playInputs(): void {
    for (let entry = this.tape[this.position]; entry?.kind === 'input'; entry = this.tape[this.position]) {
      const take = this.inputs.get(entry.name);
      if (!take) throw this.difference('nothing');
      this.position++;
      take(...(entry.args as never[]));
    }
  }

  private difference(replayed: unknown): Error {
    const recorded = JSON.stringify(this.tape[this.position]);
    return new Error(`entry ${this.position} differs: recorded ${recorded}, replayed ${JSON.stringify(replayed)}`);
  }
}

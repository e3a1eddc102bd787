import { isDeepStrictEqual } from 'node:util';

/**
 * What crosses a driver's ports, in its order: the driver calls a port, the port returns, or something comes in. An input may come
 * while a port is called, as when a connection that is given up ends its questions.
 */
export type Entry =
  | { readonly kind: 'call'; readonly name: string; readonly args: unknown }
  | { readonly kind: 'return'; readonly value: unknown }
  | { readonly kind: 'input'; readonly name: string; readonly args: readonly unknown[] };

/** Writes a tape. */
export class Recorder {
  readonly tape: Entry[] = [];
  private isInDriver = true;

  /** The driver calls a port. */
  call<T>(name: string, args: unknown, port: () => T): T {
    this.tape.push({ kind: 'call', name, args });
    const value = this.run(false, port);
    this.tape.push({ kind: 'return', value });
    return value;
  }

  /** The same function, recorded where it is called from outside the driver. */
  input<Args extends unknown[]>(name: string, take: (...args: Args) => void): (...args: Args) => void {
    return (...args) => {
      if (!this.isInDriver) this.tape.push({ kind: 'input', name, args });
      this.run(true, () => take(...args));
    };
  }

  /** The driver has been constructed. */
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

/** Plays a tape to another driver, and throws at the first call that differs from the recorded one. */
export class Player {
  private position = 0;
  private readonly inputs = new Map<string, (...args: never[]) => void>();

  constructor(private readonly tape: readonly Entry[]) {}

  /** @returns what the port returned when it was recorded */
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

  /** Who takes the inputs of that name from now on. */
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

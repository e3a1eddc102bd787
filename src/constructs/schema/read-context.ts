export type Path = readonly (string | number)[];

/** An error in the structure or type of a value, found while reading a topology file. */
export interface ReadError {
  readonly path: Path;
  /** Whether the error is in the key instead of its value. */
  readonly isInKey: boolean;
  /** The error text, such as `must be a list`. The key's name is put in front of it. */
  readonly message: string;
}

/** Optional sources of hints for error messages. */
export interface HintSources {
  /**
   * Returns a value as it was written in the file, such as `8.10`, which YAML reads as 8.1.
   * @default - the original text is unknown
   */
  typed?(path: Path): string | undefined;
  /** Returns advice for the error message, if the unknown key at `path` is valid elsewhere in a topology file. */
  elsewhere?(path: Path): string | undefined;
}

/** A position in the input that is being read. All positions add their errors to one shared list. */
export class ReadContext {
  /** Checks props, which are used as they are, and so must have the exact types. */
  static begin(hints: HintSources = {}): ReadContext {
    return new ReadContext([], hints, false);
  }

  /** Reads a topology file. */
  static ofFile(hints: HintSources): ReadContext {
    return new ReadContext([], hints, true);
  }

  private constructor(
    readonly errors: ReadError[],
    private readonly hints: HintSources,
    /** Whether a value may have another spelling with the same meaning, such as `Durable` or `"3"`. */
    readonly isLenient: boolean,
    private readonly parent?: ReadContext,
    private readonly key: string | number = '',
  ) {}

  get path(): Path {
    return this.parent ? [...this.parent.path, this.key] : [];
  }

  /** Returns the hint that `source` has for the current path, if any. */
  hint(source: keyof HintSources): string | undefined {
    return this.hints[source]?.(this.path);
  }

  at(key: string | number): ReadContext {
    return new ReadContext(this.errors, this.hints, this.isLenient, this, key);
  }

  /** Records an error in the value. Returns undefined, so that a parser can write `return at.error(…)`. */
  error(message: string): undefined {
    this.errors.push({ path: this.path, isInKey: false, message });
  }

  /** Records an error in the key itself, such as an unknown key. Returns undefined, like `error()`. */
  unknown(message: string): undefined {
    this.errors.push({ path: this.path, isInKey: true, message });
  }

  /** Returns the result of `read`, or undefined if `read` recorded an error. */
  valid<T>(read: () => T | undefined): T | undefined {
    const before = this.errors.length;
    const value = read();
    return this.errors.length > before ? undefined : value;
  }
}

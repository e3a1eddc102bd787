/** A CLI command. The argument parser, the help and the shell completions are all driven by this definition. */
export interface Command {
  readonly name: string;
  /** A one-line description. */
  readonly summary: string;
  /** The synopsis that follows the command's name. */
  readonly usage: string;
  /** Additional paragraphs for the help. */
  readonly notes: readonly string[];
  readonly options: readonly Option[];
  readonly operands: Operands;
  readonly examples: readonly Example[];
  /** The exit code if `run` throws. @default EXIT.failed */
  readonly failure?: number;
  /** Runs the command and returns its exit code. Import heavy modules lazily here, to keep the CLI's startup fast. */
  run(call: Call): Promise<number> | number;
}

/** The positional arguments that a command accepts. */
export interface Operands {
  /** The kind of argument, for completion and error messages. */
  readonly kind: 'file' | 'topology' | 'key' | 'word' | 'none';
  readonly min: number;
  readonly max: number;
  /** The allowed values, if they are a fixed set. */
  readonly choices?: readonly string[];
}

export interface Option {
  /** The long name, including the dashes. */
  readonly name: `--${string}`;
  readonly short?: `-${string}`;
  /**
   * The placeholder for the option's value in the help, such as `FILE`. @default - the option is a flag without a value
   */
  readonly value?: string;
  /** Whether the option can be given more than once. @default - only once */
  readonly repeatable?: boolean;
  /** The allowed values. @default - any value */
  readonly choices?: readonly string[];
  readonly meaning: string;
  /** An example value, shown in the error if the value is missing. */
  readonly example?: string;
}

export interface Example {
  readonly command: string;
  readonly meaning: string;
}

/** The parsed arguments of a command. */
export interface Call {
  readonly operands: readonly string[];
  /** Whether `--json` was given. */
  readonly json: boolean;
  /** The value of an option, or undefined if it was not given. */
  value(name: `--${string}`): string | undefined;
  /** All values of a repeatable option, in command-line order. */
  values(name: `--${string}`): readonly string[];
  has(name: `--${string}`): boolean;
}

export const COMMON_OPTIONS: readonly Option[] = [
  { name: '--json', meaning: 'print the result, or the error, as JSON' },
  { name: '--help', short: '-h', meaning: 'show this help' },
];

export const PROGRAM = 'cdk8s-redis-sentinel';
/** The short alias of the CLI. */
export const SHORT = 'cdkrs';

/** An invalid command line. The CLI prints the message with a pointer to the help, and exits with `EXIT.usage`. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

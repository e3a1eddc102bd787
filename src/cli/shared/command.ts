export interface JsonOption {
  readonly json?: boolean;
}

/** The parsed options of a command, derived from its definition in `commands/`. */
export type OptionsOf<Definition extends { opts(): object }> = ReturnType<Definition['opts']> & JsonOption;

export const PROGRAM = 'cdk8s-redis-sentinel';
/** The short alias of the CLI. */
export const SHORT = 'cdkrs';

/** An invalid command line. The CLI prints the message with a pointer to the help, and exits with `EXIT.usage`. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

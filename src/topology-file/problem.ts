/** An error in a topology file. */
export interface Problem {
  /** The path of the file, as the user gave it. */
  readonly file: string;
  /** The position of the error. Undefined if the error concerns the whole file. */
  readonly position?: FilePosition;
  readonly message: string;
}

/** A position in a file. Lines and columns start at 1. */
export interface FilePosition {
  readonly line: number;
  readonly column: number;
}

/** Returns `file:line:column`, or only the file if there is no position. */
export function formatLocation({ file, position }: Omit<Problem, 'message'>): string {
  return position ? `${file}:${position.line}:${position.column}` : file;
}

/** The error for invalid topology files. Its message has one line for each problem, as `file:line:column: message`. */
export class TopologyFileError extends Error {
  constructor(readonly problems: readonly Problem[]) {
    super(problems.map((problem) => `${formatLocation(problem)}: ${problem.message}`).join('\n'));
    this.name = 'TopologyFileError';
  }
}

export function sortProblems(problems: readonly Problem[]): Problem[] {
  const line = ({ position }: Problem) => position?.line ?? 0;
  const column = ({ position }: Problem) => position?.column ?? 0;
  return problems.toSorted(
    (a, b) => compare(a.file, b.file) || line(a) - line(b) || column(a) - column(b) || compare(a.message, b.message),
  );
}

/** Compares strings by code unit, so that the order does not depend on the locale. */
export function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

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

/** Formats a problem as `file:line:column: message`, which editors and CI tools recognize. */
function formatProblem(problem: Problem): string {
  return `${formatLocation(problem)}: ${problem.message}`;
}

/** Returns `file:line:column`, or only the file if there is no position. */
export function formatLocation({ file, position }: Omit<Problem, 'message'>): string {
  return position ? `${file}:${position.line}:${position.column}` : file;
}

/** The error for invalid topology files. Its message has one line for each problem. */
export class TopologyFileError extends Error {
  constructor(readonly problems: readonly Problem[]) {
    super(problems.map(formatProblem).join('\n'));
    this.name = 'TopologyFileError';
  }
}

export function sortProblems(problems: readonly Problem[]): Problem[] {
  return [...problems].sort(
    (a, b) => compare(a.file, b.file) || line(a) - line(b) || column(a) - column(b) || compare(a.message, b.message),
  );
}

function line(problem: Problem): number {
  return problem.position?.line ?? 0;
}

function column(problem: Problem): number {
  return problem.position?.column ?? 0;
}

/** Compares strings by code unit, so that the order does not depend on the locale. */
export function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

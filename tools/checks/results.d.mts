export interface TestResult {
  readonly file: string;
  readonly name: string;
  readonly outcome: 'passed' | 'failed' | 'skipped';
  readonly messages: readonly string[];
}

export interface ReadmePromise {
  readonly promise: string;
  readonly file: string;
  /** A part of the test's name. */
  readonly name: string;
}

export declare function testsIn(report: object, root?: string): TestResult[];

export declare function judge(
  part: string,
  run: { tests?: readonly TestResult[]; errors: readonly string[]; promises?: readonly ReadmePromise[] },
): TestResult[];

export declare function statusOf(part: string, records: readonly object[], src: string): string;

import { readFileSync } from 'node:fs';
import { DefaultReporter, type TestCase, type TestModule, type TestModuleState } from 'vitest/node';
import { installedLimits } from './old-engines.js';
import { skippedSummary } from './skipped.js';

/** Prints the failed tests with their output, then the totals, and last the skipped tests and outdated engines. */
export default class BriefReporter extends DefaultReporter {
  constructor() {
    super({ silent: 'passed-only' });
  }

  protected override printTestModule(file: TestModule): void {
    if (file.state() === 'failed') super.printTestModule(file);
  }

  protected override printTestCase(fileState: TestModuleState, test: TestCase): void {
    const { state, errors } = test.result();
    if (state !== 'failed') return;
    super.printTestCase(fileState, test);
    // Vitest prints the errors only at the end, so an interrupted run would lose them.
    for (const { message } of errors) this.log(`       ${message.split('\n', 1)}`);
  }

  override onTestRunEnd(...run: Parameters<DefaultReporter['onTestRunEnd']>): void {
    super.onTestRunEnd(...run);
    const [files, , reason] = run;
    // Vitest also reports a test as skipped if it was filtered out, was interrupted, or had a failed setup.
    if (reason !== 'passed' || this.ctx.config.testNamePattern) return;
    const skipped = files.map(({ moduleId, relativeModuleId, children }) => ({
      path: relativeModuleId,
      count: [...children.allTests('skipped')].length,
      source: readFileSync(moduleId, 'utf8'),
    }));
    this.log(skippedSummary(skipped.filter(({ count }) => count > 0)));
    for (const limit of installedLimits()) this.log(`${limit} 'npm run check' installs a newer version.`);
  }
}

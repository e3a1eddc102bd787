import { type RunnerTask, type RunnerTestFile, TestRunner } from 'vitest';
import { tierOf } from './tiers.js';

/**
 * Runs the tests of the tiers that the project sets in TEST_TIERS. Vitest's own tag filter reports all other tests as
 * skipped, which would hide the few tests that are skipped because a program is missing.
 */
export default class TierRunner extends TestRunner {
  /** Sends the collected tests to the reporters. Vitest sets this hook after it has constructed the runner. */
  declare onCollected: (files: RunnerTestFile[]) => unknown;

  onBeforeCollect(): void {
    // A file is empty here if each of its tests has the tag of another tier.
    this.config.passWithNoTests = true;
    const report = this.onCollected;
    this.onCollected = (files) => {
      this.onCollected = report;
      for (const file of files) file.tasks = this.ownTasks(file.tasks);
      return report(files);
    };
  }

  private ownTasks(tasks: RunnerTask[]): RunnerTask[] {
    return tasks.filter((task) => {
      if (task.type === 'test') return this.config.env.TEST_TIERS?.includes(tierOf(task.file.name, task.tags ?? []));
      task.tasks = this.ownTasks(task.tasks);
      return task.tasks.length > 0;
    });
  }
}

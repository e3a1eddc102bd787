import type { CommandTarget } from './connection.js';
import type { ProgramSettings } from './job-settings.js';
import type { TestKeys } from './keys.js';
import type { Survey } from './survey.js';

export interface CheckContext {
  readonly settings: ProgramSettings;
  /** A connection to the master through the Sentinels, shared by all checks. */
  readonly client: CommandTarget;
  readonly keys: TestKeys;
  /** The state of all Sentinels and servers. It is collected on first use and then shared. */
  readonly survey: () => Promise<Survey>;
}

/**
 * A health check. `run` resolves with a description of the result if the check passes. It throws `Unhealthy` or a
 * `ReplyError` if the check fails. Any other error makes the result unknown.
 */
export interface Check {
  /** The check's name in the report. */
  readonly name: string;
  readonly run: (context: CheckContext) => Promise<string>;
}

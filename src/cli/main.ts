import { CommanderError } from '@commander-js/extra-typings';
import { formatLocation, type Problem, TopologyFileError } from '../topology-file/problem.js';
import type { Subcommand } from './commands/subcommand.js';
import { program, withCommandName } from './program.js';
import { EXIT, Interrupted, PROGRAM, UsageError } from './shared/command.js';
import { colored, printError, printJson } from './shared/terminal.js';

/** Resolves when the command has finished. Tests that run the CLI in their own process wait for it. */
export const finished = main(process.argv.slice(2));

/** Runs the CLI. Sets `exitCode` instead of calling `process.exit()`, so that pending output is flushed. */
async function main(words: readonly string[]): Promise<void> {
  let failure: number = EXIT.failed;
  let asJson = words.includes('--json');
  program.hook('preAction', (_, command) => {
    failure = (command as Subcommand).props.failure ?? EXIT.failed;
    asJson = command.getOptionValue('json') === true;
  });
  try {
    await program.parseAsync(withCommandName(words), { from: 'user' }).catch(throwUnlessHelp);
  } catch (error) {
    if (error instanceof Interrupted) {
      process.exitCode = error.exitStatus;
      return;
    }
    if (asJson) printJson({ error: asData(error) });
    else printError(explain(error));
    process.exitCode = error instanceof UsageError ? EXIT.usage : failure;
  }
}

/** Rethrows an error, and converts those of Commander to a `UsageError`. Commander also throws after printing the help. */
function throwUnlessHelp(error: unknown): void {
  if (!(error instanceof CommanderError)) throw error;
  if (error.exitCode === EXIT.ok) return;
  const sentence = error.message.replace(/^error: (.)/, (_, initial: string) => initial.toUpperCase());
  throw new UsageError(sentence.replace(/\n\((Did you mean .*)\)$/, '. $1'));
}

function explain(error: unknown): string {
  if (error instanceof UsageError) return `${error.message}\nTry: ${PROGRAM} help`;
  const problemText = (problem: Problem) => `${colored('bold', `${formatLocation(problem)}:`, 2)} ${problem.message}`;
  if (error instanceof TopologyFileError) return error.problems.map(problemText).join('\n');
  return `${colored('red', 'error:', 2)} ${error instanceof Error ? error.message : String(error)}`;
}

function asData(error: unknown) {
  const message = error instanceof Error ? error.message : String(error);
  return error instanceof TopologyFileError ? { message, problems: error.problems } : { message };
}

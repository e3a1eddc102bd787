import { formatLocation, type Problem, TopologyFileError } from '../topology-file/problem.js';
import { COMMANDS, DEFAULT_COMMAND } from './commands.js';
import { parseArguments } from './shared/arguments.js';
import { PROGRAM, UsageError } from './shared/command.js';
import { EXIT } from './shared/exit-codes.js';
import { Interrupted } from './shared/interrupt.js';
import { printError, printJson } from './shared/print.js';
import { colored } from './shared/terminal.js';

// Set `exitCode` instead of calling `process.exit()`, so that pending output is flushed.
main(process.argv.slice(2)).then((status) => {
  process.exitCode = status;
});

async function main(words: readonly string[]): Promise<number> {
  let failure: number = EXIT.failed;
  let asJson = words.includes('--json');
  try {
    const { command, call } = parseArguments(words, COMMANDS, DEFAULT_COMMAND);
    failure = command.failure ?? EXIT.failed;
    asJson = call.json;
    return await command.run(call);
  } catch (error) {
    if (error instanceof Interrupted) return error.exitStatus;
    if (asJson) printJson({ error: asData(error) });
    else printError(explain(error));
    return error instanceof UsageError ? EXIT.usage : failure;
  }
}

function explain(error: unknown): string {
  if (error instanceof UsageError) return `${error.message}\nTry: ${PROGRAM} help`;
  if (error instanceof TopologyFileError) return error.problems.map(problemText).join('\n');
  return `${colored('red', 'error:', 2)} ${error instanceof Error ? error.message : String(error)}`;
}

/** Formats a validation error, with its location in bold. */
function problemText(problem: Problem): string {
  const place = `${formatLocation(problem)}:`;
  return `${colored('bold', place, 2)} ${problem.message}`;
}

function asData(error: unknown) {
  const message = error instanceof Error ? error.message : String(error);
  return error instanceof TopologyFileError ? { message, problems: error.problems } : { message };
}

import { COMMON_OPTIONS, type Command } from '../shared/command.js';
import { EXIT, EXIT_MEANINGS } from '../shared/exit-codes.js';
import { print, printJson } from '../shared/print.js';
import { helpOf, overviewHelp } from './run.js';

/** Creates the `help` command. `commands` is a function, because the list includes this command itself. */
export function helpCommand(commands: () => readonly Command[]): Command {
  return {
    name: 'help',
    summary: 'Shows how to use a command',
    usage: '[COMMAND]',
    notes: [],
    operands: {
      kind: 'word',
      min: 0,
      max: 1,
      get choices() {
        return commands().map(({ name }) => name);
      },
    },
    options: [],
    examples: [{ command: 'help status', meaning: 'the same as status --help' }],
    run({ operands: [name], json }) {
      const all = commands();
      const command = all.find((each) => each.name === name);
      if (json) {
        const exit = EXIT_MEANINGS.map(([status, meaning]) => ({ status, meaning }));
        const described = (command ? [command] : all).map(({ run: _, failure: __, ...definition }) => definition);
        printJson({ commands: described, commonOptions: COMMON_OPTIONS, exit });
      } else {
        print(command ? helpOf(command) : overviewHelp(all));
      }
      return EXIT.ok;
    },
  };
}

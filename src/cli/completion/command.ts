import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { print, printJson } from '../shared/print.js';

const SHELLS = ['bash', 'zsh', 'fish'] as const;

/** Creates the `completion` command. `commands` is a function, because the list includes this command itself. */
export function completionCommand(commands: () => readonly Command[]): Command {
  return {
    name: 'completion',
    summary: 'Prints a shell completion script',
    usage: SHELLS.join('|'),
    notes: [],
    operands: { kind: 'word', min: 1, max: 1, choices: SHELLS },
    options: [],
    examples: [
      { command: 'completion bash > ~/.local/share/bash-completion/completions/cdk8s-redis-sentinel', meaning: 'bash' },
      { command: 'completion zsh > ~/.zfunc/_cdk8s-redis-sentinel', meaning: 'zsh' },
      { command: 'completion fish > ~/.config/fish/completions/cdk8s-redis-sentinel.fish', meaning: 'fish' },
    ],
    async run({ operands: [shell], json }) {
      const { completionScript } = await import('./run.js');
      const script = completionScript(shell as (typeof SHELLS)[number], commands());
      if (json) printJson({ shell, script });
      else print(script.trimEnd());
      return EXIT.ok;
    },
  };
}

import { createInterface } from 'node:readline/promises';
import { type JsonOption, UsageError } from './command.js';
import type { Kubectl } from './kubectl.js';

export async function contextOf(kubectl: Kubectl): Promise<string> {
  const { code, stdout } = await kubectl.attempt(['config', 'view', '--minify', '-o', 'jsonpath={.current-context}']);
  // Inside a pod, kubectl works without a kubeconfig.
  return code === 0 && stdout.trim() !== '' ? stdout.trim() : 'in-cluster';
}

/** Asks on the terminal whether to continue. Throws unless the answer is yes. */
export async function confirm(): Promise<void> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question('Continue? [y/N] ').finally(() => terminal.close());
  if (!/^y(es)?$/i.test(answer.trim())) throw new Error('Cancelled. Nothing was changed.');
}

/** Throws a `UsageError` unless the user has passed `--yes`, or can confirm the command on a terminal. */
export function requireConfirmable({ yes, json }: JsonOption & { readonly yes?: boolean }): void {
  if (yes || (process.stdin.isTTY && !json)) return;
  throw new UsageError('This command asks for confirmation on a terminal. In a script, or with --json, add --yes.');
}

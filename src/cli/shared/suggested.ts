// Commands that are printed for the user to paste.
import type { KubectlProps } from './kubectl.js';

/**
 * Names the cluster and namespace in each command of a line. Without them a pasted `kubectl delete` would hit a topology of
 * the same name in the current context.
 */
export function aimedAt({ context, namespace }: KubectlProps, line: string): string {
  const options = `${context ? ` --context ${shellQuote(context)}` : ''}${namespace ? ` -n ${namespace}` : ''}`;
  return line
    .split(' && ')
    .map((command) => `${command}${options}`)
    .join(' && ');
}

/** Puts `npx` before a command of ours where this one was started that way: it is then not on the user's PATH. */
export function asInvoked(command: string): string {
  const { npm_lifecycle_event: event, npm_lifecycle_script: script = '' } = process.env;
  const isNpx = event === 'npx' && /^["']?(cdk8s-redis-sentinel|cdkrs)\b/.test(script);
  return isNpx && command.startsWith('cdk8s-redis-sentinel ') ? `npx ${command}` : command;
}

/** Quotes a word for a shell, unless it needs no quotes. */
export function shellQuote(text: string): string {
  return /^[\w@:/.-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

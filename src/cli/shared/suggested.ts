// Helpers for the commands that the CLI suggests to the user.
import type { KubectlProps } from './kubectl.js';

/**
 * Appends `--context` and `-n` to each command in a line of shell. Without these flags, a suggested `kubectl delete`
 * could hit another topology of the same name in the user's current context.
 */
export function withTargetFlags({ context, namespace }: KubectlProps, line: string): string {
  const options = `${context ? ` --context ${shellQuote(context)}` : ''}${namespace ? ` -n ${namespace}` : ''}`;
  return line
    .split(' && ')
    .map((command) => `${command}${options}`)
    .join(' && ');
}

/**
 * Prefixes a suggested command with `npx` if this CLI was started through npx, and so may not be in the user's `PATH`.
 */
export function asInvoked(command: string): string {
  const { npm_lifecycle_event: event, npm_lifecycle_script: script = '' } = process.env;
  const isNpx = event === 'npx' && /^["']?(cdk8s-redis-sentinel|cdkrs)\b/.test(script);
  return isNpx && command.startsWith('cdk8s-redis-sentinel ') ? `npx ${command}` : command;
}

/** Quotes a word for a shell if it contains special characters. */
export function shellQuote(text: string): string {
  return /^[\w@:/.-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

import { quoted } from './quoted.js';

export interface ActivePasswords {
  /** The password that this pod logs in with. Undefined if authentication is disabled. */
  readonly used?: string;
  /** A second password that is also accepted. */
  readonly accepted?: string;
}

/**
 * Returns the configuration lines that set the passwords of the `default` user. With two passwords, a `user` line is
 * needed, and it must grant all permissions. Otherwise the server silently drops transactions from its own AOF at the
 * next start.
 * @param rules ACL rules that remove permissions. They must not remove any that are needed to load an AOF.
 */
export function authDirectives({ used, accepted }: ActivePasswords, rules: readonly string[] = []): string[] {
  const user = (...passwords: string[]) => ['user default on', ...passwords, '~* &* +@all', ...rules].join(' ');
  if (used === undefined) return rules.length === 0 ? [] : [user('nopass')];
  const one = `requirepass ${quoted(used)}`;
  if (accepted !== undefined) return [one, user(quoted(`>${used}`), quoted(`>${accepted}`))];
  return rules.length === 0 ? [one] : [one, user(quoted(`>${used}`))];
}

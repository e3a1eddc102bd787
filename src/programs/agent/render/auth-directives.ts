import { quoted } from './quoted.js';

export interface ActivePasswords {
  /** The password that this pod logs in with. Undefined if authentication is disabled. */
  readonly used?: string;
  /** A second password that is also accepted. */
  readonly accepted?: string;
}

/**
 * Returns the configuration lines that set the passwords of the `default` user. Two passwords require a `user` line.
 * That line must grant all permissions, because the server would otherwise silently drop transactions when it next
 * loads its AOF.
 * @param rules ACL rules that remove permissions. They must not remove any that are needed to load an AOF.
 */
export function authDirectives({ used, accepted }: ActivePasswords, rules: readonly string[] = []): string[] {
  const user = (...passwords: string[]) => ['user default on', ...passwords, '~* &* +@all', ...rules].join(' ');
  if (used === undefined) return rules.length === 0 ? [] : [user('nopass')];
  const one = `requirepass ${quoted(used)}`;
  if (accepted !== undefined) return [one, user(quoted(`>${used}`), quoted(`>${accepted}`))];
  return rules.length === 0 ? [one] : [one, user(quoted(`>${used}`))];
}

import { quoted } from './quoted.js';

export interface ActivePasswords {
  /** The password that this pod logs in with. Undefined if authentication is disabled. */
  readonly used?: string;
  /** A second password that is also accepted. */
  readonly accepted?: string;
}

/**
 * Returns the configuration lines that set the passwords of the `default` user.
 *
 * A second password needs a `user` line, because `requirepass` takes only one. That line grants all permissions, or the
 * server would silently drop transactions when it loads its AOF.
 * @param rules ACL rules that remove some of these permissions. They must keep those that are needed to load an AOF.
 */
export function authDirectives({ used, accepted }: ActivePasswords, rules: readonly string[] = []): string[] {
  const user = (...passwords: string[]) => ['user default on', ...passwords, '~* &* +@all', ...rules].join(' ');
  if (used === undefined) return rules.length === 0 ? [] : [user('nopass')];
  const one = `requirepass ${quoted(used)}`;
  if (accepted !== undefined) return [one, user(quoted(`>${used}`), quoted(`>${accepted}`))];
  return rules.length === 0 ? [one] : [one, user(quoted(`>${used}`))];
}

export interface Login {
  readonly user?: string;
  readonly password?: string;
}

import { quoted } from './quoted.js';

/** The passwords that are currently valid. */
export interface ActivePasswords {
  /** The password that this pod logs in with. Undefined if authentication is disabled. */
  readonly used?: string;
  /** A second password that is also accepted. */
  readonly accepted?: string;
}

/**
 * The configuration lines that set the passwords of the `default` user. With two passwords, the user must keep all
 * permissions. Otherwise the server silently drops transactions from its own AOF at the next start.
 */
export function authDirectives({ used, accepted }: ActivePasswords): string[] {
  if (used === undefined) return [];
  const one = `requirepass ${quoted(used)}`;
  if (accepted === undefined) return [one];
  return [one, `user default on ${quoted(`>${used}`)} ${quoted(`>${accepted}`)} ~* &* +@all`];
}

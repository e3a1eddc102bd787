import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { derivedPassword, INTERNAL_USERS, type InternalUser } from '../../../redis/internal-users.js';
import type { AgentSettings } from '../config/agent-settings.js';
import type { ActivePasswords, ProcessAuth } from '../config/config-files.js';
import type { PasswordProcess } from '../state/observed-state.js';
import { hashOf, readSecret } from './passwords.js';
import type { ListedUser, UserPasswords } from './user-passwords.js';

/** The ACL templates in the configuration directory. They list users and permissions, but no passwords. */
const ACL_TEMPLATES: Readonly<Record<PasswordProcess, string>> = {
  server: 'users.acl',
  sentinel: 'sentinel-users.acl',
};

/**
 * The ACL selector that the default user has while the server loads its data. A server replays its append-only file as
 * that user, and silently skips each denied command of a transaction. Clients cannot use the selector, because it is
 * removed when the server gets its first role, and the server is read-only until then.
 */
export const LOAD_SELECTOR = '(~* +@write)';

type AccountSettings = Pick<AgentSettings, 'configDir' | 'usersDir' | 'passwordFile' | 'sentinelPassword'>;

interface UserTemplate {
  readonly name: string;
  readonly permissions: string;
}

/** The agent's credentials. The getters always return the current passwords. */
export function agentCredentials(passwords: ActivePasswords): LinkCredentials {
  return {
    user: 'agent',
    get used() {
      return derivedPassword(passwords.used, 'agent');
    },
    get accepted() {
      return passwords.accepted && derivedPassword(passwords.accepted, 'agent');
    },
  };
}

/** Combines the ACL templates with the current passwords to produce configuration lines and `ACL SETUSER` commands. */
export class Accounts {
  constructor(
    private readonly settings: AccountSettings,
    /** The internal password, from which the passwords of the internal users are derived. */
    private readonly passwords: ActivePasswords,
    private readonly userPasswords: UserPasswords,
  ) {}

  /**
   * The logins for `redis.conf`.
   * @param rules ACL rules that are added to the permissions of all users
   */
  serverAuth(rules: readonly string[]): ProcessAuth {
    const userLines = templatesOf(this.settings, 'server').map((user) =>
      [this.userLine('server', user), ...rules, ...(user.name === 'default' ? [LOAD_SELECTOR] : [])].join(' '),
    );
    const file = this.userPasswords.find('server', 'default')?.file;
    // The `user` line overrides `requirepass`, so the stored passwords stay valid if the Secret has become unusable.
    return { password: file && (readSecret(file).value ?? randomBytes(32).toString('hex')), userLines };
  }

  /** The logins for `sentinel.conf`. That file is on the volume, so it has only the hashes of these passwords. */
  sentinelAuth(): ProcessAuth {
    return { userLines: templatesOf(this.settings, 'sentinel').map((user) => this.userLine('sentinel', user)) };
  }

  /** The command that removes `LOAD_SELECTOR`. It must not be sent until the server has loaded its data. */
  afterLoadCommand(): string[] {
    const { permissions = '' } = templatesOf(this.settings, 'server').find(({ name }) => name === 'default') ?? {};
    return ['ACL', 'SETUSER', 'default', 'clearselectors', ...(permissions.match(/\(.*?\)/g) ?? [])];
  }

  /** The commands that make the internal users accept the current passwords. */
  internalUserCommands(part: PasswordProcess): string[][] {
    return templatesOf(this.settings, part).flatMap(({ name }) =>
      isInternal(name) ? [setUser(name, this.internalHashes(name))] : [],
    );
  }

  /** The command that sets the current passwords of a user that has its own Secret. */
  userPasswordCommand({ id, name }: ListedUser): string[] {
    return setUser(name, this.userPasswords.hashesOf(id));
  }

  private userLine(part: PasswordProcess, { name, permissions }: UserTemplate): string {
    const listed = this.userPasswords.find(part, name);
    const hashes = isInternal(name) ? this.internalHashes(name) : listed && this.userPasswords.hashesOf(listed.id);
    return ['user', name, ...(hashes ? passwordRules(hashes) : []), permissions].join(' ');
  }

  private internalHashes(user: InternalUser): string[] {
    const { used, accepted } = this.passwords;
    return [used, accepted].flatMap((password) => (password ? hashOf(derivedPassword(password, user)) : []));
  }
}

/** The users that have their own Secret: all enabled users with a password, except the internal users. */
export function listedUsers(settings: AccountSettings): ListedUser[] {
  const { usersDir, passwordFile = '', sentinelPassword } = settings;
  const users = new Map<string, ListedUser>();
  for (const part of ['server', 'sentinel'] as const) {
    for (const { name, permissions } of templatesOf(settings, part)) {
      if (isInternal(name) || /^(off|on nopass)\b/.test(permissions)) continue;
      const hasOwnFile = name === 'default' && part === 'sentinel' && typeof sentinelPassword === 'object';
      const id = hasOwnFile ? 'default:sentinels' : name;
      const file = hasOwnFile ? sentinelPassword.file : name === 'default' ? passwordFile : join(usersDir, name);
      users.set(id, { id, name, file, parts: [...(users.get(id)?.parts ?? []), part] });
    }
  }
  return [...users.values()];
}

/** The names of the users that can log in to a server or Sentinel. */
export function enabledUsers(settings: AccountSettings, part: PasswordProcess): string[] {
  return templatesOf(settings, part).flatMap(({ name, permissions }) => (permissions.startsWith('off') ? [] : name));
}

export function isInternal(name: string): name is InternalUser {
  return INTERNAL_USERS.includes(name as InternalUser);
}

function templatesOf({ configDir }: AccountSettings, part: PasswordProcess): UserTemplate[] {
  const text = readFileSync(join(configDir, ACL_TEMPLATES[part]), 'utf8');
  return text.split('\n').flatMap((line) => {
    const [, name, permissions] = /^user (\S+) (.+)$/.exec(line) ?? [];
    return name === undefined || permissions === undefined ? [] : { name, permissions };
  });
}

/** Returns the ACL rules that enable a user with these password hashes. Without hashes, they disable the user. */
function passwordRules(hashes: readonly string[]): string[] {
  return hashes.length === 0 ? ['off'] : ['on', ...hashes.map((hash) => `#${hash}`)];
}

/** Replaces all passwords of a user atomically. Existing connections stay open. */
function setUser(name: string, hashes: readonly string[]): string[] {
  return ['ACL', 'SETUSER', name, 'resetpass', ...passwordRules(hashes)];
}

/** The credentials for connecting to a server or Sentinel. They are read again for each new connection. */
export interface LinkCredentials {
  /**
   * The ACL user to log in as.
   * @default - the default user
   */
  readonly user?: string;
  /** The password to try first. */
  readonly used?: string;
  readonly accepted?: string;
}

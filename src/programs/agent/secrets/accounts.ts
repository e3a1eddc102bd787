import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UNSAFE_COMMANDS } from '../../../contract/engine/unsafe-commands.js';
import { MODULE_LOOKUPS } from '../../../contract/users.js';
import { derivedPassword, INTERNAL_USERS, type InternalUser } from '../../../redis/internal-users.js';
import type { AgentSettings } from '../config/agent-settings.js';
import type { ActivePasswords, ProcessAuth } from '../config/config-files.js';
import type { PasswordProcess } from '../state/observed-state.js';
import { KnownUsers } from './known-users.js';
import { hashOf, readSecret } from './passwords.js';
import type { ListedUser, UserPasswords } from './user-passwords.js';

/** The commands whose rules a server gets only once it runs, because its version does not show whether it has them. */
export const LATE_COMMANDS: readonly string[] = [...MODULE_LOOKUPS, ...UNSAFE_COMMANDS];

/** The ACL templates in the configuration directory. They list the default user and the topology's own users, without passwords. */
const ACL_TEMPLATES: Readonly<Record<PasswordProcess, string>> = {
  server: 'users.acl',
  sentinel: 'sentinel-users.acl',
};

/**
 * The ACL selector that the default user has while the server loads its data. A server replays its append-only file as
 * that user, and silently skips each denied command of a transaction. Clients cannot use the selector, because it is
 * removed when the server gets its first role, and the server is read-only until then.
 *
 * Each core command is in `@fast` or `@slow`, so the first rules allow only the modules' commands without a category.
 * One of them is VADD, which the agent may deny during the load, and which cannot be named before the server runs.
 */
export const LOAD_SELECTOR = '(~* +@all -@fast -@slow +@write)';

/**
 * The rules with which an application's user starts on a server. A rule that the engine rejects would keep the server
 * from starting, so the agent sends the user's own rules to the running server, long before that server gets its role.
 */
export const NO_DATA_ACCESS = '-@all +@connection -@admin -@dangerous +info +role';

type AccountSettings = Pick<
  AgentSettings,
  'configDir' | 'usersDir' | 'aclDir' | 'passwordsDir' | 'passwordFile' | 'sentinelPassword'
>;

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
    private readonly knownUsers: KnownUsers,
    private readonly userPasswords: UserPasswords,
  ) {}

  /** The default user's rules for `LATE_COMMANDS`, which are left out of `redis.conf`. */
  get lateDefaultRules(): string[] {
    return defaultRules(this.settings, 'server').split(' ').filter(isLate);
  }

  /**
   * The logins for `redis.conf`.
   * @param rules ACL rules that are added to the permissions of all users
   */
  serverAuth(rules: readonly string[]): ProcessAuth {
    const userLines = this.usersOf('server').map((user) =>
      [this.userLine('server', user), ...rules, ...(user.name === 'default' ? [LOAD_SELECTOR] : [])].join(' '),
    );
    const file = this.userPasswords.find('server', 'default')?.file;
    // The `user` line overrides `requirepass`, so the stored passwords stay valid if the Secret has become unusable.
    const password = (file && readSecret(file).value) ?? randomBytes(32).toString('hex');
    return { password: this.settings.passwordFile && password, userLines };
  }

  /** The logins for `sentinel.conf`. That file is on the volume, so it has only the hashes of these passwords. */
  sentinelAuth(): ProcessAuth {
    return { userLines: this.usersOf('sentinel').map((user) => this.userLine('sentinel', user)) };
  }

  /** The command that removes `LOAD_SELECTOR`. It must not be sent until the server has loaded its data. */
  afterLoadCommand(): string[] {
    const permissions = defaultRules(this.settings, 'server');
    return ['ACL', 'SETUSER', 'default', 'clearselectors', ...(permissions.match(/\(.*?\)/g) ?? [])];
  }

  /** The commands that make the internal users accept the current passwords. */
  internalUserCommands(part: PasswordProcess): string[][] {
    return templatesOf(this.settings, part).flatMap(({ name }) =>
      isInternal(name) ? [setUser(name, this.internalHashes(name))] : [],
    );
  }

  /**
   * The commands that set the current passwords of all users except the internal ones. They also add missing users. On a
   * server, those get their permissions later.
   */
  userCommands(part: PasswordProcess): string[][] {
    const { users } = this.knownUsers.list;
    return this.usersOf(part).flatMap(({ name, permissions }) => {
      if (isInternal(name) || hasNoPassword(permissions)) return [];
      const rules = part === 'sentinel' && users.some((user) => user.name === name) ? permissions.split(' ') : [];
      return [['ACL', 'SETUSER', name, 'resetpass', ...this.passwordRulesOf(part, name), ...rules]];
    });
  }

  /** The ACL rules that enable a user with its current passwords, or disable it if it has none. */
  passwordRulesOf(part: PasswordProcess, name: string): string[] {
    if (isInternal(name)) return passwordRules(this.internalHashes(name));
    const listed = this.userPasswords.find(part, name);
    return passwordRules(listed ? this.userPasswords.hashesOf(listed.id) : []);
  }

  /** Returns the users with which a process starts. On a Sentinel, applications have the default user's permissions. */
  private usersOf(part: PasswordProcess): UserTemplate[] {
    const permissions = part === 'server' ? NO_DATA_ACCESS : defaultRules(this.settings, part).replace(NO_PASSWORD, '');
    return [
      ...templatesOf(this.settings, part),
      ...this.knownUsers.list.users.map(({ name }) => ({ name, permissions })),
    ];
  }

  private userLine(part: PasswordProcess, { name, permissions }: UserTemplate): string {
    const passwords = hasNoPassword(permissions) ? [] : this.passwordRulesOf(part, name);
    return ['user', name, ...passwords, ...permissions.split(' ').filter((rule) => !isLate(rule))].join(' ');
  }

  private internalHashes(user: InternalUser): string[] {
    const { used, accepted } = this.passwords;
    return [used, accepted].flatMap((password) => (password ? hashOf(derivedPassword(password, user)) : []));
  }
}

/** Returns a function that lists the enabled users with a password in a Secret, which are all except the internal ones. */
export function userLister(settings: AccountSettings, known: KnownUsers): () => ListedUser[] {
  const { usersDir, aclDir, passwordFile = '', sentinelPassword } = settings;
  const fixed = PARTS.flatMap((part) =>
    templatesOf(settings, part).flatMap(({ name, permissions }) =>
      isInternal(name) || hasNoPassword(permissions) ? [] : { name, part },
    ),
  );
  const sourceOf = (key: string | undefined, otherwise: string) =>
    key === undefined ? { file: otherwise } : { file: join(aclDir, key), hasRotationKeys: true };
  return () => {
    const { list, isDefaultOpen } = known;
    const users = new Map<string, ListedUser>();
    for (const { name, part } of fixed) {
      if (name === 'default' && !isDefaultOpen) continue;
      const hasOwnFile = name === 'default' && part === 'sentinel' && typeof sentinelPassword === 'object';
      const id = hasOwnFile ? 'default:sentinels' : name;
      const shared = name === 'default' ? sourceOf(list.passwordKey, passwordFile) : { file: join(usersDir, name) };
      const source = hasOwnFile ? { file: sentinelPassword.file } : shared;
      users.set(id, { id, name, ...source, parts: [...(users.get(id)?.parts ?? []), part] });
    }
    for (const { name, passwordKey } of list.users)
      users.set(name, { id: name, name, ...sourceOf(passwordKey, join(usersDir, name)), parts: PARTS });
    return [...users.values()];
  };
}

/** Lists the users of `userLister` for a subcommand, as the running agent has last stored them. */
export function listedUsers(settings: AccountSettings): ListedUser[] {
  return userLister(settings, new KnownUsers(settings))();
}

/** The names of the users that can log in to a server or Sentinel. */
export function enabledUsers(settings: AccountSettings, part: PasswordProcess): string[] {
  const others = templatesOf(settings, part).filter(
    ({ name, permissions }) => isInternal(name) || hasNoPassword(permissions),
  );
  return [...listedUsers(settings).filter(({ parts }) => parts.includes(part)), ...others].map(({ name }) => name);
}

const PARTS: readonly PasswordProcess[] = ['server', 'sentinel'];
const NO_PASSWORD = /^on nopass /;

function hasNoPassword(permissions: string): boolean {
  return NO_PASSWORD.test(permissions);
}

function isLate(rule: string): boolean {
  return /^[+-]/.test(rule) && LATE_COMMANDS.includes(rule.slice(1));
}

function defaultRules(settings: AccountSettings, part: PasswordProcess): string {
  return templatesOf(settings, part).find(({ name }) => name === 'default')?.permissions ?? '';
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
  return hashes.length === 0 ? ['off', 'resetpass'] : ['on', ...hashes.map((hash) => `#${hash}`)];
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

/** An ACL user's root permissions, or one of its selectors. */
export interface PermissionSet {
  /** The rules for keys and channels. Two selectors with equal `scope` count as the same selector. */
  readonly scope: readonly string[];
  /** The rules that start with `+` or `-`, in their order. */
  readonly commands: readonly string[];
}

export interface AclUser {
  readonly name: string;
  readonly root: PermissionSet;
  readonly selectors: readonly PermissionSet[];
}

/** The commands of a server that write data, each with its ACL categories, such as `@string`. */
export type WriteCommands = ReadonlyMap<string, readonly string[]>;

/** Parses a line of `ACL LIST`, without the passwords and flags. */
export function parseUser(line: string): AclUser {
  const [head = '', ...selectors] = line.split(' (');
  const [, name = '', ...rules] = head.split(' ');
  return {
    name,
    root: permissionSet(rules),
    selectors: selectors.map((text) => permissionSet(text.replace(/\)$/, '').split(' '))),
  };
}

function permissionSet(rules: readonly string[]): PermissionSet {
  return {
    scope: rules.filter((rule) => /^[~%&]|^resetchannels$/.test(rule)),
    commands: rules.filter((rule) => /^[+-]/.test(rule)),
  };
}

export function mayWrite({ root, selectors }: AclUser, writes: WriteCommands): boolean {
  return [root, ...selectors].some((set) => allowedWrites(set, writes).length > 0);
}

/** The `ACL SETUSER` rules that remove a user's write permissions, and change nothing else. */
export function revokingRules(user: AclUser, writes: WriteCommands): string[] {
  // Some modules do not put their commands into the category `@write`.
  const uncategorized = [...writes].filter(([, categories]) => !categories.includes('@write'));
  return amend(user, () => ['-@write', ...uncategorized.map(([name]) => `-${name}`)]);
}

/** The `ACL SETUSER` rules that add the write permissions of `saved` to `user`, and change nothing else. */
export function grantingRules(user: AclUser, saved: AclUser, writes: WriteCommands): string[] {
  return amend(user, (set) => {
    const sources = set === user.root ? [saved.root] : saved.selectors.filter((other) => hasSameScope(set, other));
    return rulesFor([...new Set(sources.flatMap((source) => allowedWrites(source, writes)))], writes);
  });
}

/**
 * Returns `ACL SETUSER` rules that copy the write permissions of `users` to a placeholder user, from which they can be
 * restored later. The placeholder is disabled and has no password.
 */
export function savingRules(users: readonly AclUser[], writes: WriteCommands): string[] {
  const granted = (set: PermissionSet) => rulesFor(allowedWrites(set, writes), writes);
  const selectors = users.flatMap(({ selectors }) => selectors.map((set) => selectorRule(set.scope, granted(set))));
  return ['reset', ...users.flatMap(({ root }) => granted(root)), ...new Set(selectors)];
}

function amend({ root, selectors }: AclUser, rulesToAdd: (set: PermissionSet) => string[]): string[] {
  if (selectors.length === 0) return rulesToAdd(root);
  // A selector cannot be edited, so all of them are written again.
  const rewritten = selectors.map((set) => selectorRule(set.scope, [...set.commands, ...rulesToAdd(set)]));
  return [...rulesToAdd(root), 'clearselectors', ...rewritten];
}

function selectorRule(scope: readonly string[], commands: readonly string[]): string {
  return `(${[...scope, ...commands].join(' ')})`;
}

function hasSameScope(one: PermissionSet, other: PermissionSet): boolean {
  return one.scope.join(' ') === other.scope.join(' ');
}

/** Returns the write commands that a set of ACL rules allows. The last rule that matches a command decides. */
function allowedWrites({ commands }: PermissionSet, writes: WriteCommands): string[] {
  return [...writes].flatMap(([name, categories]) => {
    const subjects = ['@all', name, name.split('|')[0], ...categories];
    const rule = commands.findLast((one) => subjects.includes(one.slice(1).toLowerCase()));
    return rule?.startsWith('+') ? [name] : [];
  });
}

function rulesFor(allowed: readonly string[], writes: WriteCommands): string[] {
  const isCategorized = (name: string) => writes.get(name)?.includes('@write') === true;
  const hasAll = [...writes.keys()].filter(isCategorized).length === allowed.filter(isCategorized).length;
  const names = hasAll ? ['@write', ...allowed.filter((name) => !isCategorized(name))] : allowed;
  return names.map((name) => `+${name}`);
}

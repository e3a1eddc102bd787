import { join } from 'node:path';
import { USER_LIST_FILE, type UserList } from '../../../contract/users.js';
import { readText, replaceFile } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';

/** How long the user `default` stays enabled after the first users were added, and after its last connection. */
export const DRAIN_MS = 120_000;

const NO_USERS: UserList = { revision: '', defaultUser: 'open', users: [] };

interface AcceptedRules {
  readonly name: string;
  readonly rules: string;
  /** The version of the list that had these rules. */
  readonly version: number;
}

/** What the agents of a topology exchange. Merging gives the same result in any order. */
export interface SharedUsers {
  readonly list: UserList;
  /**
   * Orders the lists, which have no order of their own, because a revert in Git repeats an earlier one. A kubelet always
   * delivers the current list, so an agent gives each delivery a version above its clock and above all that it has seen.
   */
  readonly version: number;
  /** The last rules of each user that a server has accepted. They apply while the server rejects newer ones. */
  readonly accepted: readonly AcceptedRules[];
  /** The time until which a `drained` default user stays enabled, in milliseconds since 1970. */
  readonly drainsUntil: number;
}

interface StoredUsers {
  readonly shared: SharedUsers;
  /** The text of the mounted list at the last reading. */
  readonly mounted?: string;
  /** The names of all users that this pod has ever had. */
  readonly names: readonly string[];
}

/**
 * The newest list of the applications' users that this pod has received, from its kubelet or from another agent. The
 * kubelets deliver a change up to a minute apart, and a failover in between must not restore a removed permission.
 *
 * The state is on the pod's memory volume. The methods that change it throw if it cannot be written.
 */
export class KnownUsers {
  private readonly path: string;
  private readonly mountedPath: string;
  private stored: StoredUsers;

  constructor({ passwordsDir, aclDir }: Pick<AgentSettings, 'passwordsDir' | 'aclDir'>) {
    this.path = join(passwordsDir, 'users');
    this.mountedPath = join(aclDir, USER_LIST_FILE);
    const initial = { shared: { list: NO_USERS, version: 0, accepted: [], drainsUntil: 0 }, names: [] };
    this.stored = JSON.parse(readText(this.path) ?? 'null') ?? initial;
  }

  /** The state to send to other agents. It is the same object until it changes. */
  get shared(): SharedUsers {
    return this.stored.shared;
  }

  get list(): UserList {
    return this.shared.list;
  }

  /** The names of all users that this pod has ever had, including the removed ones. */
  get names(): readonly string[] {
    return this.stored.names;
  }

  /** Whether the list came from another agent, and this pod's kubelet has yet to deliver it and its passwords. */
  get isAhead(): boolean {
    const { mounted } = this.stored;
    return mounted !== undefined && parseList(mounted)?.revision !== this.list.revision;
  }

  get isDraining(): boolean {
    return this.list.defaultUser === 'drained' && Date.now() < this.shared.drainsUntil;
  }

  get isDefaultOpen(): boolean {
    return this.list.defaultUser === 'open' || this.isDraining;
  }

  acceptedRulesOf(name: string): string | undefined {
    return this.shared.accepted.find((one) => one.name === name)?.rules;
  }

  /** Adopts the mounted list if it has changed. A list that was edited into invalid JSON is ignored. */
  refresh(): void {
    const mounted = readText(this.mountedPath);
    const list = mounted !== this.stored.mounted && parseList(mounted);
    if (!list) return;
    const version = Math.max(this.shared.version + 1, Date.now());
    this.merge({ ...this.shared, list, version }, mounted);
  }

  /** Records rules that the server has accepted. */
  accept(name: string, rules: string, version: number): void {
    if (this.acceptedRulesOf(name) !== rules) this.merge({ ...this.shared, accepted: [{ name, rules, version }] });
  }

  /** Keeps the default user enabled, because a client is still connected as that user. */
  extendDrain(): void {
    this.merge({ ...this.shared, drainsUntil: Date.now() + DRAIN_MS });
  }

  merge(other: SharedUsers, mounted = this.stored.mounted): void {
    const own = this.shared;
    const isNewer =
      other.version > own.version || (other.version === own.version && other.list.revision > own.list.revision);
    const { list, version } = isNewer ? other : own;
    // A new pod cannot tell that its users are the first ones, and can send them before any kubelet delivers them.
    const hasFirstUsers = own.version > 0 && own.list.users.length === 0 && list.defaultUser === 'drained';
    const firstDrainEnd = hasFirstUsers ? Math.min(version, Date.now()) + DRAIN_MS : 0;
    const candidates = [...own.accepted, ...other.accepted].sort((a, b) => b.version - a.version);
    const shared = {
      list,
      version,
      accepted: list.users.flatMap(({ name }) => candidates.find((one) => one.name === name) ?? []),
      drainsUntil: Math.max(own.drainsUntil, other.drainsUntil, firstDrainEnd),
    };
    const names = [...new Set([...this.names, ...list.users.map(({ name }) => name)])];
    const text = JSON.stringify({ shared, mounted, names });
    if (text === JSON.stringify(this.stored)) return;
    replaceFile(this.path, text);
    this.stored = { shared, mounted, names };
  }
}

function parseList(text: string | undefined): UserList | undefined {
  try {
    const list: UserList = JSON.parse(text ?? '');
    return list.users.every(({ name, rules }) => /^\S+$/.test(name) && /^.+$/.test(rules)) ? list : undefined;
  } catch {
    return undefined;
  }
}

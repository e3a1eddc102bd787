import { randomBytes } from 'node:crypto';
import type { Endpoint } from '../../redis/endpoint.js';
import { USER_PREFIX } from '../../redis/internal-users.js';
import { isList } from '../../redis/outcome.js';
import { parseCommandSpecs } from './command-specs.js';
import {
  type AclUser,
  grantingRules,
  mayWrite,
  parseUser,
  revokingRules,
  savingRules,
  type WriteCommands,
} from './decide/permissions.js';
import { isCommandUnavailable, nullIfUnavailable } from './refusal.js';
import type { ServerConnection } from './side.js';

/**
 * The password of the mover's own ACL user. The password need not survive a restart, because the mover sets it again
 * each time it makes a server read-only.
 */
const PASSWORD = randomBytes(32).toString('hex');

/**
 * Makes servers read-only by removing the write permissions of their ACL users. The removed permissions are saved on
 * the same server, in disabled placeholder users. The mover can therefore restore them even after it has restarted.
 */
export class Fence {
  /** The name of the mover's own ACL user, which can still write when the other users are read-only. */
  private readonly owner: string;

  /**
   * @param id the ID of the migration. It is part of the ACL users' names, so that migrations share no users.
   */
  constructor(id: string) {
    this.owner = `${USER_PREFIX}${id}`;
  }

  /**
   * Returns `endpoint` with the mover's own ACL user, which can still write when the other users are read-only.
   * `prepare()` creates that user.
   */
  bypass(endpoint: Endpoint): Endpoint {
    return { ...endpoint, user: this.owner, password: PASSWORD };
  }

  /**
   * Creates the mover's own ACL user, and saves the write permissions of the other users. Clients are not affected yet.
   * Returns a function that makes the server read-only in one round trip.
   */
  async prepare(server: ServerConnection): Promise<() => Promise<void>> {
    const [users, writes] = await Promise.all([usersOf(server), writeCommandsOf(server)]);
    await server.ask('ACL', 'SETUSER', this.owner, 'reset', 'on', `>${PASSWORD}`, '~*', '+@all');
    const writers = users.filter((user) => !user.name.startsWith(USER_PREFIX) && mayWrite(user, writes));
    for (const user of writers) {
      const name = `${this.owner}:${user.name}`;
      const savedEarlier = users.filter((other) => other.name === name);
      await server.ask('ACL', 'SETUSER', name, ...savingRules([...savedEarlier, user], writes));
    }
    return async () => {
      await Promise.all(writers.map((user) => server.ask('ACL', 'SETUSER', user.name, ...revokingRules(user, writes))));
    };
  }

  async apply(server: ServerConnection): Promise<void> {
    await (await this.prepare(server))();
  }

  /** Restores the saved write permissions. Users that were deleted stay deleted, and passwords are not touched. */
  async lift(server: ServerConnection): Promise<void> {
    const users = (await usersOf(server).catch(nullIfUnavailable)) ?? [];
    const own = users.filter(({ name }) => name.startsWith(this.owner));
    if (own.length === 0) return;
    const writes = await writeCommandsOf(server);
    for (const user of users) {
      const saved = own.find(({ name }) => name === `${this.owner}:${user.name}`);
      if (saved) await server.ask('ACL', 'SETUSER', user.name, ...grantingRules(user, saved, writes));
    }
    await server.ask('ACL', 'DELUSER', ...own.map(({ name }) => name));
  }

  /** Returns the IDs of the other migrations that have made the server read-only, or are about to. */
  async others(server: ServerConnection): Promise<string[]> {
    const names = await server.ask('ACL', 'USERS').catch(nullIfUnavailable);
    const isForeign = (name: string) => name.startsWith(USER_PREFIX) && !name.startsWith(this.owner);
    const foreign = isList(names) ? names.map(String).filter(isForeign) : [];
    return [...new Set(foreign.map((name) => name.split(':')[1] ?? ''))];
  }

  /**
   * Throws if another migration has made the server read-only, or is about to. That migration moves the writes to its
   * own target. If this migration did the same, two targets would accept writes.
   */
  async assertNoOther(server: ServerConnection): Promise<void> {
    const [other] = await this.others(server);
    if (other === undefined) return;
    throw new Error(
      `Another migration has cut over, or is cutting over, from ${server.address} (its ACL user ${USER_PREFIX}${other} exists there). Roll that migration back first. If its topology is gone, see 'Make the source writable by hand' in docs/migration.md.`,
    );
  }
}

async function usersOf(server: ServerConnection): Promise<AclUser[]> {
  return ((await server.ask('ACL', 'LIST')) as string[]).map(parseUser);
}

async function writeCommandsOf(server: ServerConnection): Promise<WriteCommands> {
  const specs = parseCommandSpecs(await server.ask('COMMAND')).flatMap((spec) => [spec, ...spec.subcommands]);
  const writes = specs.filter(({ flags, categories }) => flags.includes('write') || categories.includes('@write'));
  return new Map(writes.map(({ name, categories }) => [name, categories]));
}

/**
 * Harmless variants of the commands that a cutover needs. They change nothing, but their replies show whether the
 * server allows them.
 */
const PROBES = [
  ['ACL', 'LIST'],
  ['ACL', 'SETUSER', USER_PREFIX, 'no-such-rule'],
  ['CLIENT', 'PAUSE', 'no-time', 'WRITE'],
  ['CLIENT', 'KILL', 'ID', 'no-id'],
] as const;

/** Returns the reason why the mover cannot pause a master's writes and make it read-only, or undefined if it can. */
export async function whyNotFenceable(master: ServerConnection): Promise<string | undefined> {
  const version = (await master.info('server')).get('redis_version') ?? '';
  if (Number.parseFloat(version) < 6.2) return `it runs Redis ${version}, and pausing writes needs 6.2 or later`;
  for (const command of PROBES) {
    if (await master.ask(...command).then(() => false, isCommandUnavailable))
      return `it refuses ${command[0]} ${command[1]}`;
  }
  return undefined;
}

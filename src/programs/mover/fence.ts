import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Endpoint } from '../../redis/endpoint.js';
import { USER_PREFIX } from '../../redis/internal-users.js';
import { isList } from '../../redis/outcome.js';
import { isCommandUnavailable, nullIfUnavailable, parseCommandSpecs } from './commands.js';
import {
  type AclUser,
  grantingRules,
  mayWrite,
  parseUser,
  revokingRules,
  savingRules,
  type WriteCommands,
} from './decide/permissions.js';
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

/** Keeps applications from writing during a cutover, on the side that has accepted writes so far. */
export interface WriteHold {
  /** The master's endpoint, with credentials that still allow the mover to write after `fence()`. */
  readonly bypass: Endpoint;
  /** How long the last writes may take to reach the other side. */
  readonly drainTimeoutMs: number;
  prepare(): Promise<void>;
  pause(): Promise<void>;
  fence(): Promise<void>;
  /**
   * Throws if the master has accepted writes since `pause()`. This check matters only with `--writers-stopped`, where
   * the mover does not block writes itself.
   */
  assertHeld(): Promise<void>;
  /**
   * Disconnects the clients before the pause ends. Otherwise their blocked writes would fail, because the master is now
   * read-only for them.
   */
  disconnect(): Promise<void>;
  unpause(): Promise<void>;
}

/** The duration of `CLIENT PAUSE`. The master resumes writes by itself after this time, even if the mover has died. */
const WRITE_PAUSE_MS = 3000;
/** With `--writers-stopped`, how long the master must receive no writes before the cutover continues. */
const NO_WRITES_MS = 1000;

/**
 * Returns a `WriteHold` that pauses writes with `CLIENT PAUSE`, and then removes the write permissions of the ACL
 * users. In a `durable` topology, a pause would also block the replies to the mover. There, the permissions are removed
 * at once, so writes fail instead of waiting.
 * @param servers the master, followed by its replicas
 */
export function pausingHold(servers: readonly [ServerConnection, ...ServerConnection[]], fence: Fence): WriteHold {
  const [master] = servers;
  let fences: (() => Promise<void>)[] = [];
  let isRelayed = false;
  return {
    bypass: fence.bypass(master.endpoint),
    drainTimeoutMs: WRITE_PAUSE_MS / 2,
    async prepare() {
      isRelayed = await master.isRelayed();
      fences = await Promise.all(servers.map((server) => fence.prepare(server)));
    },
    async pause() {
      if (isRelayed) await this.fence();
      else await master.ask('CLIENT', 'PAUSE', String(WRITE_PAUSE_MS), 'WRITE');
    },
    async fence() {
      // Wait for all servers even if one fails. Otherwise the permissions could be restored on a server before their
      // removal arrives there.
      const results = await Promise.allSettled(fences.map((apply) => apply()));
      for (const result of results) if (result.status === 'rejected') throw result.reason;
    },
    assertHeld: async () => {},
    async disconnect() {
      await master.ask('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    },
    async unpause() {
      await master.ask('CLIENT', 'UNPAUSE');
    },
  };
}

/**
 * Returns a `WriteHold` for `--writers-stopped`. It changes nothing on the server, and only verifies that no more
 * writes arrive.
 */
export function watchingHold(master: ServerConnection): WriteHold {
  let before: string | undefined;
  const nothing = async () => {};
  return {
    bypass: master.endpoint,
    drainTimeoutMs: 15_000,
    prepare: nothing,
    async pause() {
      before = await changeCounter(master);
      await sleep(NO_WRITES_MS);
    },
    fence: nothing,
    async assertHeld() {
      if ((await changeCounter(master)) === before) return;
      throw new Error(
        `${master.address} is still being written to (or a snapshot has just reset its write counter). Stop all writers, and try again.`,
      );
    },
    disconnect: nothing,
    unpause: nothing,
  };
}

/**
 * Returns a value that changes with every write to the master. Unlike the replication offset, the value does not change
 * when a key expires or the master pings a replica.
 */
async function changeCounter(master: ServerConnection): Promise<string> {
  const info = await master.info('persistence');
  const changes = info.get('rdb_changes_since_last_save');
  if (changes === undefined)
    throw new Error(`INFO on ${master.address} lacks rdb_changes_since_last_save, so the mover cannot detect writes.`);
  return `${changes} since ${info.get('rdb_last_save_time')}`;
}

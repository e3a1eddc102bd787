import { setTimeout as sleep } from 'node:timers/promises';
import type { Endpoint } from '../../redis/endpoint.js';
import type { Fence } from './fence.js';
import type { ServerConnection } from './side.js';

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
